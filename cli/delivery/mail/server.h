/* server.h -- the addresses of mail servers and Maildirs in the settings.  One thread. */
#ifndef TL_SEND_MAIL_SERVER_H
#define TL_SEND_MAIL_SERVER_H

#include "email.h"

#include "base/url.h"
#include "http/mail_client.h"

/* tl_maildir_of gives the PATH of maildir:PATH, or NULL. */
const char *tl_maildir_of(const char *url);
/* tl_server_client reads the password and makes a client, which has not connected yet.  The client
 * borrows `access`. */
TL_MUST_USE enum tl_status tl_server_client(struct tl_mail_client **out, const char *url,
                                            const struct tl_email_access *access,
                                            uint32_t timeout_s, struct tl_why *why);
/* tl_mailbox_check logs in to the mailbox's server and opens its folder, and reads no email. */
TL_MUST_USE enum tl_status tl_mailbox_check(const struct tl_email_settings *settings,
                                            struct tl_why *why);

#endif
