/* A case takes over how far the policy's own stages had come in a rerun, and when.
 *
 * Fees keep their distance to those stages.  The case's timers cannot be left to catch up: a hold
 * may stand by now, or the due date may have moved on. */
#include "lifecycle/lifecycle.h"
#include "timeline.h"

/* From PLACED on, a stage stands for something that happened outside the ledger. */
static bool sets_early_stage(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_SET_STAGE && rule->stage < TL_STAGE_PLACED;
}

bool tl_stages_agree(const struct work *a, const struct work *b)
{
    for (uint32_t i = 0; a->c.stage != b->c.stage && i < a->policy->rule_count; i++) {
        if (sets_early_stage(&a->policy->rule[i]) && a->use[i].fires != b->use[i].fires)
            return false;
    }
    return true;
}

/* Where collection is, or goes on once the case is owed again and nothing is left to resolve. */
static uint8_t *course_of(struct tl_case *c)
{
    bool paid = c->stage == TL_STAGE_PAID || c->stage == TL_STAGE_SETTLED;
    uint8_t *stage = paid ? &c->reopen_stage : &c->stage;

    return *stage == TL_STAGE_RESOLUTION ? &c->resume_stage : stage;
}

bool tl_course_is_overdue(struct tl_case *c)
{
    return *course_of(c) >= TL_STAGE_OVERDUE;
}

/* Whether the case would pass by a letter, a call or an offer that only the rerun has made. */
static bool skips_a_step(const struct work *w, const struct work *to, enum tl_stage stage)
{
    const uint32_t bit = tl_stage_bit(stage);

    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];

        if (rule->action != TL_ACTION_SET_STAGE && to->use[i].fires > w->use[i].fires &&
            (rule->from_stages & bit) == 0 && (rule->from_stages & (bit - 1u)) != 0)
            return true;
    }
    return false;
}

/* The rerun may have made no placement, and a recalled debt does not start its reminders over
 * unless this entry shows that it was never overdue. */
static bool is_back_from_agency(const struct work *w, struct work *to, uint32_t dates)
{
    return w->c.recalls > to->c.recalls &&
           (tl_course_is_overdue(&to->c) || (dates & CORRECT_OVERDUE) == 0);
}

static uint8_t course_wanted(struct work *w, struct work *to, uint32_t dates)
{
    const uint8_t goal = *course_of(&to->c);
    uint8_t stage = *course_of(&w->c);

    if (stage < TL_STAGE_PLACED && goal < stage)
        return is_back_from_agency(w, to, dates) ? stage : goal;
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];

        if (sets_early_stage(rule) && to->use[i].fires != 0 && rule->stage > stage &&
            rule->stage <= goal && !skips_a_step(w, to, (enum tl_stage)rule->stage))
            stage = rule->stage;
    }
    return stage;
}

static void course_set(struct run *r, struct work *w, const struct work *to, uint8_t stage,
                       const struct why *why)
{
    const int32_t commenced_on = w->c.commenced_on;
    bool rests = stage >= TL_STAGE_OVERDUE && (tl_deal_runs(&w->c) || w->c.disputes.count != 0) &&
                 (w->c.stage == TL_STAGE_RESOLUTION || to->c.stage == TL_STAGE_RESOLUTION);

    if (tl_case_ended(&w->c)) {
        *course_of(&w->c) = stage;
    } else if (rests) {
        w->c.resume_stage = stage;
        tl_stage_set(r, w, TL_STAGE_RESOLUTION, why);
        w->c.commenced_on = commenced_on; /* as in tl_stage_reach */
    } else {
        tl_stage_set(r, w, (enum tl_stage)stage, why);
    }
}

void tl_correct_stage(struct run *r, struct work *w, struct work *to, uint32_t dates,
                      const struct why *why)
{
    const uint8_t stage = course_wanted(w, to, dates);

    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];

        if (sets_early_stage(rule) && (rule->stage <= stage || to->use[i].fires <= w->use[i].fires))
            w->use[i] = to->use[i];
    }
    if (stage < TL_STAGE_PLACED)
        course_set(r, w, to, stage, why);
}
