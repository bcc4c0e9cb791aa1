/* email_address.h -- which email addresses the sender accepts. */
#ifndef TL_EMAIL_ADDRESS_H
#define TL_EMAIL_ADDRESS_H

#include <stdbool.h>

/* tl_email_is_address: one plain address that SMTP can carry.  Accepts NULL. */
bool tl_email_is_address(const char *text);

#endif
