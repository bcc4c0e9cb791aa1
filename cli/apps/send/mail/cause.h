/* cause.h -- why a mail server did not deliver, from its answer or its bounce (RFC 3463).  Pure. */
#ifndef TL_SEND_MAIL_CAUSE_H
#define TL_SEND_MAIL_CAUSE_H

#include "tl/bytes.h"

enum tl_mail_cause {
    TL_CAUSE_UNKNOWN,
    TL_CAUSE_NO_ADDRESS, /* the recipient does not exist */
    TL_CAUSE_FULL,
    TL_CAUSE_POLICY, /* a filter or a block list */
    TL_CAUSE_SENDER  /* our address, login or right to relay */
};

struct tl_mail_failure {
    enum tl_mail_cause cause;
    char status[10];   /* such as 5.1.1; may be empty */
    const char *words; /* the cause, as static text */
};

/* It reads the first 4 KiB.  A temporary status is never NO_ADDRESS. */
struct tl_mail_failure tl_mail_failure_of(struct tl_bytes answer);

#endif
