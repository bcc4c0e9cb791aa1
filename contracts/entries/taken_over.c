/* A debt comes to the ledger with its past: what was paid, the step it stands at, who has it.
 *
 * The past is stated once, right after the AGREEMENT, and as a whole: what does not fit
 * together is denied.  From there on the policy acts.  Its steps that the stated one has
 * behind it are taken, on the day that is stated, so that the next keeps its distance; a
 * charge that fell due before is not made again. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"

#include "tl/check.h"

/* ---- is it so? ---------------------------------------------------------- */

/* Nothing was said yet but that there is the debt, and no day has passed over it.  What a rule
 * that watches facts made of the agreement does not stand in the way. */
static bool is_new(const struct work *w)
{
    const struct tl_case *c = &w->c;
    bool acted = false;

    for (uint32_t i = 0; i < w->policy->rule_count; i++)
        acted = acted || (w->policy->rule[i].trigger != TL_TRIGGER_FACTS && w->use[i].fires != 0);
    return !acted && !c->taken_over && c->payments == 0 && c->notices == 0 && c->contacts == 0 &&
           c->disputes_opened == 0 && c->placement == TL_PLACEMENT_NONE &&
           c->deal == TL_DEAL_NONE && c->adjusted_minor == 0 &&
           tl_case_balance(c) == c->principal_charged_minor;
}

/* A day of the past: unknown, or between the agreement and the day of the take-over. */
static bool past_day(const struct work *w, const struct tl_entry *e, int32_t day)
{
    return day == TL_DATE_NONE || (day >= w->c.opened_on && day <= e->value_date);
}

static const char *days_fault(const struct work *w, const struct tl_entry *e,
                              const struct tl_body_taken_over *b)
{
    if (!past_day(w, e, b->paid_on) || !past_day(w, e, b->commenced_on) ||
        !past_day(w, e, b->step_on) || !past_day(w, e, b->charged_off_on))
        return "a day of its past is not between the agreement and the take-over";
    if (b->commenced_on != TL_DATE_NONE && b->charged_off_on != TL_DATE_NONE &&
        b->charged_off_on < b->commenced_on)
        return "it was charged off before it was late";
    if (b->demand_until_on != TL_DATE_NONE &&
        (b->step_on == TL_DATE_NONE || b->demand_until_on < b->step_on))
        return "a demand's deadline needs the day of the demand before it";
    return NULL;
}

static const char *past_fault(const struct run *r, const struct work *w, const struct tl_entry *e,
                              const struct tl_body_taken_over *b)
{
    if (!is_new(w))
        return "a debt is taken over before anything else is said of it";
    if (e->value_date > tl_day_before(r->block->time_ms) + 2) /* as of a day that is closed */
        return "that day has not come yet";
    if (b->paid_minor + b->owed_minor != w->c.principal_charged_minor)
        return "paid and owed do not come to the agreement's principal";
    if (b->stage == TL_STAGE_RESOLUTION)
        return "a dispute or a deal is an entry of its own";
    if (b->owed_minor == 0 && (b->agency.len != 0 || b->charged_off_on != TL_DATE_NONE))
        return "nothing is owed that an agency has or that was charged off";
    return days_fault(w, e, b);
}

/* ---- what the policy has behind it -------------------------------------- */

/* An act that belongs to no stage beyond the one the debt stands at. */
static bool act_behind(const struct tl_rule *rule, const struct tl_body_taken_over *b,
                       uint32_t *reminders)
{
    uint32_t up_to = (tl_stage_bit((enum tl_stage)b->stage) << 1) - 1u;

    if (b->stage < TL_STAGE_OVERDUE || (rule->from_stages & ~up_to) != 0)
        return false;
    if (rule->kind != TL_DUE_REMINDER || b->stage > TL_STAGE_REMINDING)
        return true;
    return (*reminders)++ < b->reminders;
}

static bool charge_behind(const struct work *w, const struct tl_rule *rule)
{
    int64_t anchor;

    return rule->trigger != TL_TRIGGER_FACTS &&
           tl_case_feature(&w->c, (enum tl_feature)rule->anchor, 0, &anchor) &&
           anchor + rule->days < w->c.came_on;
}

static void steps_taken(struct work *w, const struct tl_body_taken_over *b, int32_t on)
{
    uint32_t reminders = 0;

    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        struct tl_rule_use *use = &w->use[i];
        int64_t anchor;
        bool taken = false;

        if (tl_rule_is_targeted(rule) && !tl_rule_guard_holds(rule, &w->c, on))
            continue; /* it was none of the reminders that were sent */
        if (rule->action == TL_ACTION_ACTION_DUE)
            taken = act_behind(rule, b, &reminders);
        else if (rule->action == TL_ACTION_ASSESS_FEE)
            taken = charge_behind(w, rule);
        if (!taken || !tl_case_feature(&w->c, (enum tl_feature)rule->anchor, 0, &anchor))
            continue;
        use->reviews = use->fires = 1;
        use->anchor = (int32_t)anchor;
        use->fired_on = on;
        use->taken = 1u + (uint32_t)later(0, on - (int32_t)anchor - rule->days);
        if (tl_rule_is_outward(rule)) /* the day is taken */
            w->c.outward_on = later(w->c.outward_on, on);
    }
}

void tl_past_charges_pass(struct work *w, int32_t on)
{
    steps_taken(w, &(struct tl_body_taken_over){.stage = TL_STAGE_CURRENT}, on);
}

/* ---- what follows ------------------------------------------------------- */

/* Received by the owner before; the entry's reference names it, should it come back. */
static void paid_before(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_taken_over *b)
{
    const struct tl_body_payment payment = {TL_BYTES_NONE, b->paid_minor, TL_PAY_OTHER};
    struct tl_entry entry = *e;
    int32_t now = w->on;

    if (b->paid_minor == 0)
        return;
    entry.value_date = b->paid_on == TL_DATE_NONE ? w->c.opened_on : b->paid_on;
    w->on = entry.value_date;
    tl_apply_payment(r, w, &entry, &payment);
    w->on = now;
}

static void stands_at(struct run *r, struct work *w, const struct tl_body_taken_over *b,
                      const struct why *why)
{
    int32_t on = b->step_on == TL_DATE_NONE ? why->date : b->step_on;

    if (b->stage > w->c.stage)
        tl_stage_set(r, w, (enum tl_stage)b->stage, why);
    w->c.stage_on = on;
    if (b->reminders != 0)
        w->c.reminded_on = on;
    if (b->stage >= TL_STAGE_DEMAND)
        w->c.demanded_on = on;
    w->c.demand_until_on = w->c.rest_until_on = b->demand_until_on;
    steps_taken(w, b, on);
}

static void charged_off_before(struct run *r, struct work *w, const struct tl_body_taken_over *b,
                               const struct why *why)
{
    if (b->charged_off_on != TL_DATE_NONE && tl_case_charge_off(r, w, why))
        w->c.charged_off_on = b->charged_off_on;
}

/* An offer like any other: who accepts whatever it is offered has it, others may object. */
static void agency_has_it(struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_taken_over *b, struct why *why)
{
    uint32_t agency;

    if (b->agency.len == 0)
        return;
    if (!tl_run_party_find(r, b->agency, &agency))
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "not placed: no member of that name");
    else if (tl_run_has(r, FIX_ONE_PERSON) && w->facets.debtor[0].d.ties.count != 0 &&
             tl_policy_blocked(w->policy, &w->c, TL_CLASS_PLACE)) /* the owner may not have known */
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "not placed, because of a hold: tell the agency to stop");
    else if (!tl_law_allows(r, w, TL_ACT_PLACE, agency, why->date))
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "not placed: a rule of law forbids it");
    else if (!tl_placement_offer(r, w, agency, TL_BYTES_NONE, why))
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type,
                   "not placed: that member is not an agency");
}

void tl_apply_taken_over(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_taken_over *b)
{
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.taken_over", "the debt as it was taken over");
    const char *fault = past_fault(r, w, e, b);

    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    w->c.taken_over = true;
    w->c.came_on = later(w->c.came_on, e->value_date); /* days may be closed later than they end */
    paid_before(r, w, e, b);
    if (b->commenced_on != TL_DATE_NONE)
        w->c.commenced_on = b->commenced_on;
    w->c.commenced_known = b->commenced_on != TL_DATE_NONE && tl_run_has(r, FIX_DEBT_FACTS);
    if (b->owed_minor == 0)
        return;
    stands_at(r, w, b, &why);
    charged_off_before(r, w, b, &why);
    agency_has_it(r, w, e, b, &why);
    TL_INVARIANT(tl_case_balance(&w->c) == b->owed_minor);
}
