/* login.h -- signing in to Microsoft 365 or Google in the place of passwords.  One thread. */
#ifndef TL_SEND_MAIL_LOGIN_H
#define TL_SEND_MAIL_LOGIN_H

#include "email.h"

/* tl_email_login_read reads `login` and its keys, and fills in what the settings leave to the
 * provider.  Call it after the addresses, servers and users are read. */
void tl_email_login_read(struct tl_email_settings *settings, struct tl_fields *fields,
                         const struct tl_yaml_node *map);
/* tl_email_login_begin starts a sign-in whose browser ends on that port of its own machine. */
TL_MUST_USE enum tl_status tl_email_login_begin(const struct tl_email_settings *settings,
                                                uint16_t port, struct tl_why *why);

#endif
