/* incoming.h -- turns an email that came in into events.  One thread. */
#ifndef TL_SEND_MAIL_INCOMING_H
#define TL_SEND_MAIL_INCOMING_H

#include "email.h"

#define TL_EMAIL_BYTES_MAX (10u << 20)
#define TL_EMAIL_BODY_MAX  (128u << 10) /* of the text of an event */
/* Stands for the sender of a message that names none. */
#define TL_EMAIL_NOBODY "unknown@sender.invalid"

/* tl_email_take shows at least one event for any bytes, and fails only if the taker does.  Of a
 * message over the limit, pass one byte more than the limit.  `only_if_ours` is for email from
 * a junk, archive or trash folder: see struct tl_inbound. */
TL_MUST_USE enum tl_status tl_email_take(const struct tl_email_settings *settings,
                                         struct tl_bytes raw, int64_t time_s, bool only_if_ours,
                                         const struct tl_inbound_taker *taker, struct tl_why *why);

#endif
