/* server.h -- the addresses of mail servers and Maildirs in the settings.  One thread. */
#ifndef TL_SEND_MAIL_SERVER_H
#define TL_SEND_MAIL_SERVER_H

#include "email.h"

#include "http/mail_client.h"

/* tl_maildir_of gives the PATH of maildir:PATH, or NULL. */
const char *tl_maildir_of(const char *url);
/* tl_server_of gives host and port of SCHEME://HOST:PORT/PATH, or nothing. */
struct tl_bytes tl_server_of(const char *url);
bool tl_server_is_loopback(const char *url);
/* tl_server_client reads the password and makes a client, which has not connected yet. */
TL_MUST_USE enum tl_status tl_server_client(struct tl_mail_client **out, const char *url,
                                            const struct tl_email_access *access,
                                            uint32_t timeout_s, struct tl_why *why);

#endif
