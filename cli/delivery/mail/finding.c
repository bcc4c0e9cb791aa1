/* Turns the cause of a failure into a finding. */
#include "private.h"

void tl_mail_finding_fail(struct tl_mail_finding *out, const struct tl_mail_failure *failure)
{
    out->kind = TL_INBOUND_FAILED;
    if (failure->cause == TL_CAUSE_NO_ADDRESS)
        out->kind = TL_INBOUND_BOUNCE;
    else if (failure->cause == TL_CAUSE_SENDER)
        out->kind = TL_INBOUND_REFUSED;
    TL_SHORTEN(out->detail, "%s%s%s", failure->status, failure->status[0] != '\0' ? " " : "",
               failure->words);
}
