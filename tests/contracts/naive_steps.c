/* When the next step may be taken, said once more and more simply. */
#include "naive_steps.h"

#include "rig_show.h"

#include "script.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { CASES_MAX = 4096 };
enum { LATE, REMIND_1, REMIND_2, CONTACT, CALL, DEMAND, LETTER, INTERNAL, PLACE, LOSS };

static const struct {
    const char *id;
    int32_t days; /* past due */
    enum tl_action action;
    uint8_t stage; /* it leads to */
    uint8_t kind;
    uint8_t from[2];
    bool outward;
} step[NAIVE_STEPS] = {
    [LATE] = {"late", 1, TL_ACTION_SET_STAGE, TL_STAGE_OVERDUE, 0, {TL_STAGE_CURRENT}, false},
    [REMIND_1] =
        {"remind-1", 5, TL_ACTION_ACTION_DUE, 0, TL_DUE_REMINDER, {TL_STAGE_OVERDUE}, true},
    [REMIND_2] =
        {"remind-2", 15, TL_ACTION_ACTION_DUE, 0, TL_DUE_REMINDER, {TL_STAGE_OVERDUE}, true},
    [CONTACT] =
        {"contact", 25, TL_ACTION_SET_STAGE, TL_STAGE_CONTACT, 0, {TL_STAGE_OVERDUE}, false},
    [CALL] = {"call",
              25,
              TL_ACTION_ACTION_DUE,
              0,
              TL_DUE_CALL,
              {TL_STAGE_CONTACT, TL_STAGE_DEMAND},
              true},
    [DEMAND] = {"demand", 35, TL_ACTION_SET_STAGE, TL_STAGE_DEMAND, 0, {TL_STAGE_CONTACT}, false},
    [LETTER] = {"letter", 35, TL_ACTION_ACTION_DUE, 0, TL_DUE_DEMAND, {TL_STAGE_DEMAND}, true},
    [INTERNAL] = {"internal",
                  35 + NAIVE_DEMAND_DAYS,
                  TL_ACTION_SET_STAGE,
                  TL_STAGE_INTERNAL,
                  0,
                  {TL_STAGE_DEMAND},
                  false},
    [PLACE] = {"place", 60, TL_ACTION_OFFER_PLACEMENT, 0, 0, {TL_STAGE_INTERNAL}, true},
    [LOSS] = {"loss", 180, TL_ACTION_CHARGE_OFF, 0, 0, {0}, false},
};

struct followed {
    struct tl_id id;
    bool used;
    int32_t taken_on[NAIVE_STEPS]; /* TL_DATE_NONE: never */
    int32_t outward_on;
    int32_t until_on;  /* the last deadline somebody wrote to the debtor */
    int32_t paid_on;   /* nothing is owed since then */
    int32_t told_on;   /* the day of the last fact */
    int32_t free_days; /* that nothing was owed, after the debt was due */
    int32_t money_on;  /* the latest day of a payment or reversal */
    int32_t unsure;    /* free_days may be off by as many: money was entered out of order */
    bool moved;        /* by hand: a letter of the creditor's own */
};

struct naive_steps {
    const struct script *script;
    int32_t due_on;
    uint32_t count[NAIVE_STEPS];
    struct followed at[CASES_MAX];
};

struct naive_steps *naive_steps_new(const struct script *script)
{
    struct naive_steps *steps = calloc(1, sizeof *steps);

    assert_non_null(steps);
    steps->script = script;
    steps->due_on = SCRIPT_DUE;
    return steps;
}

void naive_steps_free(struct naive_steps *steps)
{
    free(steps);
}

uint32_t naive_steps_count(const struct naive_steps *steps, uint32_t number)
{
    return steps->count[number];
}

void naive_steps_rules(struct tl_policy *policy)
{
    for (uint32_t i = 0; i < NAIVE_STEPS; i++) {
        struct tl_rule *rule = rig_rule(policy, step[i].id, step[i].action);

        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = step[i].days;
        rule->times = i == PLACE ? 1 : 5; /* who rejected it is not asked again */
        rule->stage = step[i].stage;
        rule->kind = step[i].kind;
        rule->trigger = i == PLACE ? TL_TRIGGER_BOTH : TL_TRIGGER_TIMER;
        if (i != LOSS)
            rule->from_stages = tl_stage_bit((enum tl_stage)step[i].from[0]) |
                                tl_stage_bit((enum tl_stage)step[i].from[step[i].from[1] != 0]);
        rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_GT, TL_FEATURE_NONE, 0);
    }
}

static struct followed *case_of(struct naive_steps *steps, const struct tl_id *id)
{
    uint32_t at = ((uint32_t)id->b[0] << 8 | id->b[1]) % CASES_MAX;

    while (steps->at[at].used && memcmp(steps->at[at].id.b, id->b, sizeof id->b) != 0)
        at = (at + 1) % CASES_MAX;
    if (steps->at[at].used)
        return &steps->at[at];
    steps->at[at] = (struct followed){.id = *id,
                                      .used = true,
                                      .outward_on = TL_DATE_NONE,
                                      .until_on = TL_DATE_NONE,
                                      .paid_on = TL_DATE_NONE};
    for (uint32_t i = 0; i < NAIVE_STEPS; i++)
        steps->at[at].taken_on[i] = TL_DATE_NONE;
    return &steps->at[at];
}

void naive_steps_entry(void *host, const struct tl_entry *entry, const union tl_body *body)
{
    struct followed *c = case_of(host, &entry->case_id);

    if (entry->type == TL_ENTRY_DEMAND_LETTER) {
        c->until_on = body->demand.deadline_on;
        c->moved = true;
    }
    c->told_on = entry->value_date;
    if (entry->type != TL_ENTRY_PAYMENT && entry->type != TL_ENTRY_PAYMENT_REVERSAL)
        return;
    if (entry->value_date < c->money_on)
        c->unsure += c->money_on - entry->value_date;
    else
        c->money_on = entry->value_date;
}

/* ---- what is judged ---------------------------------------------------- */

static void tell(const struct naive_steps *steps, const struct tl_id *case_id)
{
    for (uint32_t no = 0; no < steps->script->cases; no++) {
        struct tl_id id = rig_id(no);

        if (memcmp(id.b, case_id->b, sizeof id.b) == 0)
            script_tell(steps->script, no);
    }
}

static void wrong(const struct naive_steps *steps, const struct tl_decision *d, const char *why,
                  int32_t days)
{
    tell(steps, &d->case_id);
    fail_msg("case %u, step %.*s of day %d: %s (%d days)", rig_number_of(&d->case_id),
             (int)d->rule.len, (const char *)d->rule.ptr, (int)d->date - SCRIPT_START, why,
             (int)days);
}

static void keeps_distance(const struct naive_steps *steps, const struct followed *c,
                           uint32_t number, const struct tl_decision *d)
{
    for (uint32_t i = 0; i < number; i++) {
        int32_t days = d->date - c->taken_on[i];

        if (c->taken_on[i] != TL_DATE_NONE && days < step[number].days - step[i].days)
            wrong(steps, d, step[i].id, days);
        if (i != LATE && c->taken_on[i] == TL_DATE_NONE && !c->moved)
            wrong(steps, d, "one before it never came", 0);
    }
    if (number >= INTERNAL && c->until_on != TL_DATE_NONE && d->date <= c->until_on)
        wrong(steps, d, "the debtor was given more time", c->until_on - d->date);
}

static void step_taken(struct naive_steps *steps, struct followed *c, uint32_t number,
                       const struct tl_decision *d)
{
    if (c->taken_on[number] != TL_DATE_NONE)
        wrong(steps, d, "taken already", d->date - c->taken_on[number]);
    if (step[number].outward && d->date <= c->outward_on)
        wrong(steps, d, "the debtor heard on that day or later", d->date - c->outward_on);
    if (d->date - steps->due_on - c->free_days + c->unsure < step[number].days)
        wrong(steps, d, "so many days past due", d->date - steps->due_on - c->free_days);
    if (number != LOSS)
        keeps_distance(steps, c, number, d);
    c->taken_on[number] = d->date;
    if (step[number].outward)
        c->outward_on = d->date;
    steps->count[number]++;
}

/* Days without a debt are counted from the day it was due. */
static void owed_again(struct naive_steps *steps, struct followed *c, int32_t on)
{
    int32_t from = steps->due_on + c->free_days;

    if (c->paid_on > from)
        from = c->paid_on;
    if (on > from)
        c->free_days += on - from;
    c->paid_on = TL_DATE_NONE;
}

/* A fact that comes late may take a stage back: what led there is still to come.  What the
 * debtor has heard is not. */
static void stage_is(struct followed *c, uint8_t stage)
{
    for (uint32_t i = 0; i < NAIVE_STEPS; i++) {
        if (stage != TL_STAGE_RESOLUTION && step[i].action == TL_ACTION_SET_STAGE &&
            step[i].stage > stage)
            c->taken_on[i] = TL_DATE_NONE;
    }
}

void naive_steps_decision(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    struct naive_steps *steps = host;
    struct followed *c = case_of(steps, &decision->case_id);

    if (decision->type == TL_DECISION_STAGE_CHANGED && body->stage.to == TL_STAGE_PAID)
        c->paid_on = c->told_on;
    else if (decision->type == TL_DECISION_STAGE_CHANGED && body->stage.from == TL_STAGE_PAID)
        owed_again(steps, c, c->told_on);
    if (decision->type == TL_DECISION_STAGE_CHANGED)
        stage_is(c, body->stage.to);
    if (decision->type == TL_DECISION_PLACEMENT_RECALLED)
        c->taken_on[PLACE] = TL_DATE_NONE;
    if (tl_bytes_eq(decision->rule, tl_bytes_str("engine.loss_undone")))
        c->taken_on[LOSS] = TL_DATE_NONE;
    for (uint32_t i = 0; i < NAIVE_STEPS; i++) {
        bool accepted = decision->type == TL_DECISION_PLACEMENT_ACCEPTED;

        if (tl_bytes_eq(decision->rule, tl_bytes_str(step[i].id)) && !accepted &&
            (i != LOSS || decision->type == TL_DECISION_CHARGED_OFF))
            step_taken(steps, c, i, decision);
    }
}

void naive_steps_end(struct naive_steps *steps, const struct tl_case *c, int32_t closed_on)
{
    const struct followed *f = case_of(steps, &c->id);
    int32_t late = closed_on - steps->due_on - f->free_days - f->unsure;

    if (tl_case_ended(c) || c->charged_off || c->holds != 0 || c->stage == TL_STAGE_RESOLUTION ||
        c->placement != TL_PLACEMENT_NONE || late < 1)
        return;
    if (late >= step[LOSS].days || c->next_due == TL_DATE_NONE)
        tell(steps, &c->id);
    if (late >= step[LOSS].days)
        fail_msg("%d days past due, and not charged off", (int)late);
    if (c->next_due == TL_DATE_NONE)
        fail_msg("a case in stage %s waits for nothing, %d days past due",
                 tl_name_of(&tl_stage_names, c->stage), (int)late);
}
