/* headers.h -- the headers of an outgoing email (RFC 5322, RFC 2047, RFC 8058).  Pure. */
#ifndef TL_SEND_MAIL_HEADERS_H
#define TL_SEND_MAIL_HEADERS_H

#include "email.h"
#include "text.h"

/* tl_email_headers appends all but Date and the MIME headers, in ASCII with CRLF.  In names and the
 * subject, each run of spaces and control characters becomes one space.  TL_ERR_USAGE: an address,
 * the id or the language cannot stand in a header. */
TL_MUST_USE enum tl_status tl_email_headers(struct tl_mail_text *out,
                                            const struct tl_email_settings *settings,
                                            const struct tl_email *email, struct tl_why *why);

#endif
