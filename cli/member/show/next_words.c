/* Names a case's next step and its reason to wait. */
#include "next_words.h"

#include "tl/basics.h"
#include "tl/entry.h"
#include "tl/law.h"

const char *tl_hold_word(uint32_t hold)
{
    return hold == TL_HOLDS ? TL_UNCONFIRMED_WORD : tl_name_of(&tl_hold_names, hold);
}

static void aside_detail(struct tl_next_words *out, const struct tl_policy *policy,
                         const struct tl_case *c)
{
    if (c->aside == TL_ASIDE_POLICY && c->aside_rule != 0 && c->aside_rule <= policy->rule_count)
        TL_SHORTEN(out->detail,
                   "its policy's rules kept falling due, last '%s'; correct the policy, then "
                   "run 'tally policy move'",
                   policy->rule[c->aside_rule - 1u].id);
    else
        TL_FORMAT(
            out->detail,
            "its installments or deadlines kept falling due; run 'tally policy move' to try again");
}

void tl_next_words(struct tl_next_words *out, const struct tl_next_step *next,
                   const struct tl_policy *policy, const struct tl_case *c)
{
    struct tl_buf detail;

    *out = (struct tl_next_words){.owner = tl_name_of(&tl_next_owner_names, next->owner)};
    detail = tl_buf(out->detail, sizeof out->detail - 1u);
    if (next->step == TL_NEXT_TASK)
        out->step = tl_name_of(&tl_action_kind_names, next->kind);
    else if (next->step != TL_NEXT_NONE)
        out->step = tl_name_of(&tl_next_names, next->step);
    if (next->rule < policy->rule_count)
        out->rule = policy->rule[next->rule].id;
    if (next->wait != TL_REASON_NONE)
        out->wait = tl_name_of(&tl_wait_reason_names, next->wait);
    if (next->wait == TL_REASON_HOLD)
        TL_COPY(out->detail, tl_hold_word(next->hold));
    else if (next->wait == TL_REASON_BLOCKED)
        tl_held_reason(&detail, next->law, next->why, c->jurisdiction);
    else if (next->wait == TL_REASON_SET_ASIDE)
        aside_detail(out, policy, c);
}
