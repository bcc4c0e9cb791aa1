/* Collects what looks like a slip, and asks about it first or warns of it afterward. */
#include "act.h"

#include "base/tell.h"

#include <stdarg.h>

void tl_act_doubt(struct tl_action_session *a, const char *format, ...)
{
    const size_t len = strlen(a->doubts);
    char text[TL_ACT_DOUBTS];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    tl_shorten_more(a->doubts, sizeof a->doubts, "%s%s", len > 0 ? "; " : "", text);
}

void tl_act_doubt_closed(struct tl_action_session *a)
{
    if (a->status == TL_OK && !a->whole && tl_case_ended(&a->debt[0].c))
        tl_act_doubt(a, "this case is closed");
}

void tl_act_ask(struct tl_action_session *a)
{
    if (a->doubts[0] != '\0' && a->target->doubts == TL_DOUBTS_ASK)
        tl_act_fail(a, TL_ERR_USAGE, "sure", "%s.  Correct this, or confirm it", a->doubts);
}

void tl_act_warn(const struct tl_action_session *a)
{
    if (a->doubts[0] != '\0' && a->target->doubts == TL_DOUBTS_WARN)
        tl_warn(tl_workspace_listener(a->ws), NULL, "recorded, but check it: %s", a->doubts);
}
