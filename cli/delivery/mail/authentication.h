/* authentication.h -- what our email server found out about a sender (RFC 8601).  Pure. */
#ifndef TL_SEND_MAIL_AUTHENTICATION_H
#define TL_SEND_MAIL_AUTHENTICATION_H

#include "tl/bytes.h"

/* Whether the first Authentication-Results header has a pass of DMARC or DKIM for the domain of
 * `address`.  Later ones came with the email.  So may the first, if our server adds none. */
bool tl_mail_is_authenticated(struct tl_bytes headers, const char *address);

#endif
