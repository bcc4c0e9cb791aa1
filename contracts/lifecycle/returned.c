/* A payment came back: the case goes on where it stood when it was paid.
 *
 * While the payment stood, the debtor was not late with what it paid.  Those days do not
 * count: not as days past due, not for a step or a charge-off, not for a demand's deadline.  A
 * debt that was paid in time and is owed again is due on the day the money was taken back.
 *
 * Under a waiting policy (rules 15) an invoice keeps its due date instead: its steps come one at a
 * time anyway, each as long after the one before as the policy says. */
#include "lifecycle.h"

#include "tl/check.h"

struct standing tl_standing(const struct work *w, const struct tl_paid *paid)
{
    bool ended = tl_case_ended(&w->c) && w->c.paid_up_on != TL_DATE_NONE;

    return (struct standing){ended, w->c.due_on, ended ? w->c.paid_up_on : paid->paid_on};
}

/* What was judged while the payment stood was judged as if it were there; it is judged anew.
 * A hold may have kept it until then.  What was done before stays done. */
static void uses_follow(struct work *w, const struct standing *was, int32_t first, int32_t to)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        struct tl_rule_use *use = &w->use[i];
        int64_t due = (int64_t)use->anchor + rule->days;
        bool stood = due >= was->since_on || use->fired_on >= was->since_on;

        if (use->reviews == 0)
            continue;
        if (stood && rule->every_days == 0 && use->taken == 0)
            use->reviews = 0;
        else if (rule->anchor == TL_FEATURE_DUE_ON &&
                 (use->anchor == first || use->anchor == was->due_on))
            use->anchor = to;
    }
}

void tl_standing_resume(struct run *r, struct work *w, const struct standing *was)
{
    int32_t first = w->c.due_on; /* as if the payment had never been */
    int32_t to;

    if (!tl_run_has(r, FIX_STEP_DISTANCE) || w->c.charged_off || tl_case_ended(&w->c) ||
        first == TL_DATE_NONE)
        return;
    to = w->on - later(was->since_on - first, 0);
    if (!was->ended)
        to = sooner(to, was->due_on); /* late already with what came after */
    to = w->policy->waiting && w->c.instalments == 0 ? first : later(to, first);
    uses_follow(w, was, first, to);
    w->c.due_on = to;
    if (w->c.instalments != 0)
        tl_work_facets(w)->f.returned_to_on = to;
    if (w->c.rest_until_on != TL_DATE_NONE && w->c.rest_until_on >= was->since_on && was->ended)
        w->c.rest_until_on += later(w->on - later(was->since_on, w->c.demanded_on), 0);
    TL_INVARIANT(w->c.due_on >= first);
}
