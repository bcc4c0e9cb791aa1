/* blame.h -- how far a failed email is our fault, and what staff can do about it.  Pure. */
#ifndef TL_SEND_MAIL_BLAME_H
#define TL_SEND_MAIL_BLAME_H

#include "cause.h"

#include "tl/messages.h"

/* Never CERTAIN, because any recipient's server can write such words. */
struct tl_blame tl_mail_blame(const struct tl_mail_failure *failure);
/* The same of a bounce, from its kind and detail. */
struct tl_blame tl_mail_event_blame(const struct tl_inbound *event);

#endif
