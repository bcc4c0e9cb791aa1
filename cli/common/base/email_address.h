/* email_address.h -- which email addresses the sender accepts. */
#ifndef TL_EMAIL_ADDRESS_H
#define TL_EMAIL_ADDRESS_H

/* tl_email_is_address: one plain address that SMTP can carry.  Accepts NULL. */
bool tl_email_is_address(const char *text);
/* Both have one domain, which is not a public provider's.  Either may be NULL. */
bool tl_email_same_organization(const char *address, const char *other);

#endif
