/* finding.h -- what a report says about one recipient.  Pure. */
#ifndef TL_SEND_MAIL_FINDING_H
#define TL_SEND_MAIL_FINDING_H

#include "cause.h"

#include "tl/messages.h"

#define TL_REPORT_RECIPIENTS_MAX 20u

struct tl_mail_finding {
    enum tl_inbound_kind kind;
    char address[256]; /* may be empty */
    char detail[TL_MESSAGE_DETAIL];
    char subject[500]; /* of the message that came back; empty if unknown or too long */
};

static inline bool tl_mail_is_failure(enum tl_inbound_kind kind)
{
    return kind == TL_INBOUND_BOUNCE || kind == TL_INBOUND_FAILED || kind == TL_INBOUND_REFUSED;
}

/* tl_mail_finding_fail sets the kind and the detail. */
void tl_mail_finding_fail(struct tl_mail_finding *out, const struct tl_mail_failure *failure);

#endif
