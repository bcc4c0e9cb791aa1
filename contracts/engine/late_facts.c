/* What came about for want of a fact.
 *
 * A fact that comes late may show that a late charge, a loss, an offer to an agency or a stage
 * only came about because nobody had told of it.  So a rule that acts leaves a step: what was
 * owed at that moment.  When a fact of that day or an earlier one comes, the step is judged once
 * more, as if the fact had come in time, and what differs is put right.
 *
 * What has left the ledger, a letter or a placement, cannot be undone here: the debtor is told,
 * the restatement names the rule, a bureau gets what is owed now. */
#include "balance/balance.h"
#include "engine.h"
#include "lifecycle/lifecycle.h"
#include "policy/rules.h"

#include "tl/check.h"

#define CITATION "as if the fact had come on its day"

static_assert(TL_TRACES_MAX <= 32 && 2u * TL_TRACES_MAX < EFFECT_LEAVES_MAX,
              "all are put right by one entry");

struct steps {
    struct tl_trace at[TL_TRACES_MAX];
    uint32_t count;
};

/* Rules that leave a step; what a letter said is told in another way. */
static bool leaves_step(const struct run *r, const struct tl_rule *rule)
{
    return tl_run_has(r, FIX_LATE_FACTS) && !r->rerun &&
           (rule->action == TL_ACTION_SET_STAGE || rule->action == TL_ACTION_ASSESS_FEE ||
            rule->action == TL_ACTION_OFFER_PLACEMENT || rule->action == TL_ACTION_CHARGE_OFF);
}

static int64_t *owed_then(struct tl_trace *s, enum tl_bucket bucket)
{
    int64_t *const at[TL_BUCKETS] = {&s->principal_minor, &s->interest_minor, &s->fee_minor,
                                     &s->cost_minor, &s->tax_minor};

    TL_CHECK(bucket < TL_BUCKETS);
    return at[bucket];
}

/* ---- the steps of a case ------------------------------------------------ */

static void steps_load(struct run *r, const struct work *w, struct steps *steps)
{
    struct tl_state_key key = tl_key_traces(&w->c.id);
    struct tl_traces record;
    struct tl_bytes value;
    enum tl_status status = /* in a rerun nothing comes late */
        r->rerun ? TL_ERR_NOT_FOUND : tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    steps->count = 0;
    if (status == TL_ERR_NOT_FOUND)
        return;
    if (status == TL_OK && tl_record_decode(&tl_traces_record, &record, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_OK)
        tl_run_fail(r, status);
    while (status == TL_OK && steps->count < TL_TRACES_MAX &&
           tl_list_next(&record.traces, &tl_trace_record, &steps->at[steps->count]))
        steps->count++;
}

static void steps_store(struct run *r, const struct work *w, const struct steps *steps)
{
    const size_t half = sizeof r->k->schedule / 2;
    struct tl_buf rows = tl_buf_by(r->rules, r->k->schedule, half);
    struct tl_buf out = tl_buf_by(r->rules, r->k->schedule + half, half);
    struct tl_state_key key = tl_key_traces(&w->c.id);
    struct tl_traces record = {{TL_BYTES_NONE, 0}};

    for (uint32_t i = 0; i < steps->count; i++)
        tl_list_add(&record.traces, &rows, &tl_trace_record, &steps->at[i]);
    tl_record_write(&tl_traces_record, &record, &out);
    TL_CHECK(!rows.full && !out.full);
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
}

static void steps_append(struct tl_trace at[TL_TRACES_MAX], uint32_t *count,
                         const struct tl_trace *step)
{
    if (*count == TL_TRACES_MAX) { /* the oldest stands as it is */
        --*count;
        for (uint32_t i = 0; i < *count; i++)
            at[i] = at[i + 1];
    }
    at[(*count)++] = *step;
}

void tl_traces_move(struct run *r, const struct work *w, const uint8_t place[TL_RULES_MAX])
{
    struct steps steps;
    uint32_t count;

    steps_load(r, w, &steps);
    count = steps.count;
    steps.count = 0;
    for (uint32_t i = 0; i < count; i++) {
        steps.at[i].rule = place[steps.at[i].rule];
        if (steps.at[i].rule < TL_RULES_MAX)
            steps.at[steps.count++] = steps.at[i];
    }
    if (count != 0)
        steps_store(r, w, &steps);
}

struct tl_trace tl_trace_begin(const struct run *r, const struct work *w, uint32_t index,
                               int32_t on)
{
    const struct tl_rule *rule = &w->policy->rule[index];
    const struct tl_case *c = &w->c;

    if (!leaves_step(r, rule))
        return (struct tl_trace){0};
    return (struct tl_trace){.rule = (uint8_t)index,
                             .on = on,
                             /* A dispute or deal may be over when the step is taken back. */
                             .stage = c->stage == TL_STAGE_RESOLUTION ? c->resume_stage : c->stage,
                             .due_on = c->due_on,
                             .amount_minor = rule->action == TL_ACTION_ASSESS_FEE
                                                 ? tl_late_fee_amount(w->policy, rule, c, on)
                                                 : 0,
                             .principal_minor = c->principal_minor,
                             .interest_minor = c->interest_minor + tl_case_pending(c, on),
                             .fee_minor = c->fee_minor,
                             .cost_minor = c->cost_minor,
                             .tax_minor = c->tax_minor,
                             .paid_minor = c->paid_minor,
                             .advance_minor = c->advance_minor,
                             .parts = c->instalments,
                             .parts_due = c->instalments_due,
                             .unscheduled_minor = c->unscheduled_minor};
}

static bool sums_money(const uint8_t *terms, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (tl_feature_kind((enum tl_feature)terms[i]) == TL_FEATURE_IS_MONEY ||
            terms[i] == TL_FEATURE_DAYS_PAST_DUE)
            return true;
    }
    return false;
}

/* The conditions about money, or all others: of these only today's answer is known. */
static bool conditions_hold(const struct work *w, const struct tl_rule *rule, int32_t on,
                            bool money)
{
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        const struct tl_clause *clause = &rule->guard[i];
        bool about = sums_money(clause->left, clause->left_count) ||
                     sums_money(clause->right, clause->right_count);

        if (about == money && !tl_clause_holds(clause, &w->c, on))
            return false;
    }
    return true;
}

/* A charge that only failed for what was paid is kept, too: the payment may be taken back. */
void tl_trace_keep(struct run *r, struct work *w, struct tl_trace *step, bool done)
{
    const struct tl_rule *rule = &w->policy->rule[step->rule];

    if (step->on == 0 || !leaves_step(r, rule) ||
        (!done &&
         (rule->action != TL_ACTION_ASSESS_FEE || !conditions_hold(w, rule, step->on, false))))
        return;
    step->done = done;
    if (!done)
        step->amount_minor = 0;
    steps_append(r->traced, &r->traced_count, step);
}

void tl_traces_flush(struct run *r, const struct work *w)
{
    struct steps steps;

    if (r->traced_count == 0)
        return;
    steps_load(r, w, &steps);
    for (uint32_t i = 0; i < r->traced_count; i++)
        steps_append(steps.at, &steps.count, &r->traced[i]);
    r->traced_count = 0;
    steps_store(r, w, &steps);
}

/* ---- a fact that came late ---------------------------------------------- */

struct fact {
    int32_t on; /* what was decided on that day or later did not know it */
    const struct tl_entry *e;
    const union tl_body *b;
    const struct late *before;
};

struct late tl_late_begin(const struct work *w)
{
    return (struct late){w->c.paid_minor, w->c.adjusted_minor, w->c.holds};
}

static void lower(const struct work *w, struct tl_trace *s, int64_t amount)
{
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        int64_t *owed = owed_then(s, (enum tl_bucket)w->policy->allocation[i]);
        int64_t part = lesser(amount, *owed);

        *owed -= part;
        amount -= part;
    }
}

/* What lists that came before the step now change otherwise: rises, or falls. */
static void step_relists(const struct work *w, struct tl_trace *s, bool rises)
{
    for (uint32_t i = 0; i < w->relisted_count; i++) {
        const struct tl_movement *m = &w->relisted[i];
        int64_t principal = lesser(-m->amount_minor, s->principal_minor);

        if ((m->amount_minor > 0) != rises || m->on > s->on)
            continue;
        s->principal_minor -= principal;
        lower(w, s, -m->amount_minor - principal);
    }
}

static int64_t relisted_sum(const struct work *w)
{
    int64_t sum = 0;

    for (uint32_t i = 0; i < w->relisted_count; i++)
        sum += w->relisted[i].amount_minor;
    return sum;
}

/* What was owed then, had the fact been known. */
static void step_learns(const struct work *w, struct tl_trace *s, const struct fact *fact)
{
    const struct tl_entry *e = fact->e;
    const struct tl_body_charge *charge = &fact->b->charge;
    int64_t paid = w->c.paid_minor - fact->before->paid_minor;
    int64_t adjusted = w->c.adjusted_minor - fact->before->adjusted_minor - relisted_sum(w);

    step_relists(w, s, true);
    if (e->type == TL_ENTRY_CHARGE) {
        *owed_then(s, (enum tl_bucket)charge->bucket) += charge->amount_minor;
    } else if (e->type == TL_ENTRY_PAYMENT || e->type == TL_ENTRY_PAYMENT_SHARE) {
        s->paid_minor += paid;
        lower(w, s, paid);
    } else if (e->type == TL_ENTRY_PAYMENT_REVERSAL) {
        s->paid_minor += paid;
        s->principal_minor -= paid;
    } else if (e->type == TL_ENTRY_ADJUSTMENT || e->type == TL_ENTRY_DISPUTE_RESOLVED ||
               e->type == TL_ENTRY_ACDV_ANSWER || e->type == TL_ENTRY_CREDIT_MOVED) {
        if (adjusted > 0)
            s->principal_minor += adjusted;
        else
            lower(w, s, -adjusted);
    }
    step_relists(w, s, false);
}

/* The case as it was, with what is known now. */
static void go_back(struct run *r, struct work *w, const struct tl_trace *s)
{
    struct tl_case *c = &w->c;
    bool known;

    c->segments = (struct tl_list){TL_BYTES_NONE, 0}; /* its interest is in the step */
    c->principal_minor = s->principal_minor;
    c->interest_minor = s->interest_minor;
    c->fee_minor = s->fee_minor;
    c->cost_minor = s->cost_minor;
    c->tax_minor = s->tax_minor;
    c->paid_minor = s->paid_minor;
    c->unapplied_minor = 0;
    c->due_on = s->due_on;
    c->advance_minor = s->advance_minor;
    c->unscheduled_minor = s->unscheduled_minor;
    known = s->parts != 0 && s->parts == c->instalments && tl_schedule_load(r, w);
    c->instalments = s->parts;
    c->instalments_due = s->parts_due;
    if (!known)
        return; /* a court or another schedule has ended that one */
    c->instalment_on = s->parts_due < s->parts ? r->k->row[s->parts_due].due_on : TL_DATE_NONE;
    tl_schedule_follow(r, w);
}

/* Whether a rule would have acted, as far as money decides it; what it would have charged. */
struct answer {
    bool acts;
    int64_t charge;
    int32_t due_on;
};

static struct answer answer_of(struct run *r, struct work *w, const struct tl_trace *s)
{
    const struct tl_rule *rule = &w->policy->rule[s->rule];
    const struct tl_case now = w->c;
    struct answer answer = {false, 0, TL_DATE_NONE};

    go_back(r, w, s);
    answer.due_on = w->c.due_on;
    answer.acts = conditions_hold(w, rule, s->on, true);
    if (answer.acts && rule->action == TL_ACTION_ASSESS_FEE)
        answer.charge = tl_late_fee_amount(w->policy, rule, &w->c, s->on);
    w->c = now;
    return answer;
}

/* ---- putting it right --------------------------------------------------- */

/* What is being put right: the steps, the one at hand, why. */
struct healing {
    struct steps steps;
    struct steps before; /* the same without the fact */
    uint32_t at;
    struct why why;
    int32_t back;    /* the stage before those that were none; -1: all stand */
    bool never_late; /* the first day of the delinquency was none */
    bool changed;
};

static int64_t take_off(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount)
{
    int64_t owed = lesser(amount, w->c.principal_minor);

    if (bucket != TL_BUCKET_PRINCIPAL)
        return tl_charge_reverse(r, w, bucket, amount);
    tl_bucket_adjust(r, w, bucket, -owed);
    return owed + tl_credit_lower(r, w, amount - owed);
}

/* The last charge of a rule that stands, now that `step` does or does not. */
static void penalty_follow(struct work *w, const struct steps *steps, const struct tl_trace *step,
                           bool acts)
{
    w->c.penalty_on = acts ? later(w->c.penalty_on, step->on) : TL_DATE_NONE;
    for (uint32_t i = 0; i < steps->count && !acts; i++) {
        const struct tl_trace *s = &steps->at[i];

        if (s != step && s->done && w->policy->rule[s->rule].action == TL_ACTION_ASSESS_FEE)
            w->c.penalty_on = later(w->c.penalty_on, s->on);
    }
}

static void heal_charge(struct run *r, struct work *w, struct healing *h, bool acts, int64_t charge)
{
    struct tl_trace *s = &h->steps.at[h->at];
    const struct tl_rule *rule = &w->policy->rule[s->rule];
    enum tl_bucket bucket = (enum tl_bucket)rule->bucket;
    struct tl_body_fee body = {rule->bucket, charge - s->amount_minor};
    int32_t on = w->on;

    if (body.amount_minor == 0 && acts == s->done)
        return;
    w->on = s->on;
    if (body.amount_minor > 0)
        tl_charge_add(r, w, bucket, body.amount_minor);
    else
        body.amount_minor = -take_off(r, w, bucket, -body.amount_minor);
    w->on = on;
    w->c.fees += (uint32_t)acts - (uint32_t)s->done;
    if (s->done != acts && (acts || w->c.penalty_on == s->on))
        penalty_follow(w, &h->steps, s, acts);
    tl_decide(r, w, TL_DECISION_FEE_ASSESSED, &h->why, &body);
    for (uint32_t i = h->at + 1; i < h->steps.count; i++)
        *owed_then(&h->steps.at[i], bucket) += body.amount_minor;
    s->amount_minor = charge;
    h->changed = true;
}

static void heal_stage(struct work *w, struct healing *h, bool acts)
{
    const struct tl_trace *s = &h->steps.at[h->at];

    if (acts) {
        if (h->never_late)
            w->c.commenced_on = s->due_on;
        h->never_late = false;
        h->back = -1;
    } else if (s->done) {
        h->never_late = h->never_late || w->c.commenced_on == s->due_on;
        h->back = h->back < 0 ? s->stage : h->back;
    }
}

/* What a rule did besides charging, and should not have. */
static void heal_act(struct run *r, struct work *w, struct healing *h)
{
    const struct tl_trace *s = &h->steps.at[h->at];
    enum tl_action action = (enum tl_action)w->policy->rule[s->rule].action;

    if (action == TL_ACTION_OFFER_PLACEMENT && w->c.placement == TL_PLACEMENT_OFFERED &&
        w->c.offered_on == s->on)
        tl_placement_end(r, w, &h->why);
    else if (action == TL_ACTION_CHARGE_OFF && w->c.charged_off && w->c.charged_off_on == s->on)
        tl_charge_off_undo(r, w, (enum tl_stage)s->stage, &h->why);
}

static void use_follow(struct work *w, struct tl_trace *s, bool acts)
{
    struct tl_rule_use *use = &w->use[s->rule];

    if (s->done && !acts)
        use->taken = 0;
    if (s->done && !acts && w->policy->rule[s->rule].action != TL_ACTION_ASSESS_FEE)
        use->reviews = 0; /* judged anew: what is known now may change again */
    if (s->done && !acts && use->fires > 0)
        use->fires--;
    else if (!s->done && acts && use->fires < UINT16_MAX)
        use->fires++;
    s->done = acts;
}

/* A deal rests only a debt that is late.  One that stayed in resolution could not become overdue
 * again, and its fees would not keep their distance to that day. */
static bool rests_for_nothing(const struct run *r, const struct work *w, int32_t back)
{
    return tl_run_has(r, FIX_SAME_FACTS) && w->c.stage == TL_STAGE_RESOLUTION &&
           w->c.disputes.count == 0 && back < TL_STAGE_OVERDUE;
}

/* The stages that were none are left, unless a later one stands or something else holds it. */
static void stage_back(struct run *r, struct work *w, const struct healing *h)
{
    if (h->back < 0 || (h->back >= TL_STAGE_CHARGED_OFF && !w->c.charged_off))
        return; /* with the loss the stages after it are gone */
    if (w->c.stage == TL_STAGE_PAID)
        w->c.reopen_stage = (uint8_t)h->back;
    else if (w->c.stage == TL_STAGE_RESOLUTION && !rests_for_nothing(r, w, h->back))
        w->c.resume_stage = (uint8_t)h->back;
    else if (w->c.stage < TL_STAGE_PLACED)
        tl_stage_set(r, w, (enum tl_stage)h->back, &h->why);
}

/* A hold of that day had kept the rule from acting; it does when the hold goes. */
static bool held_back(struct work *w, const struct tl_trace *s, const struct late *before)
{
    const struct tl_rule *rule = &w->policy->rule[s->rule];
    uint32_t holds = w->c.holds;
    bool held = tl_policy_blocked(w->policy, &w->c, (enum tl_class)rule->action_class);

    w->c.holds = before->holds;
    held = held && !tl_policy_blocked(w->policy, &w->c, (enum tl_class)rule->action_class);
    w->c.holds = holds;
    if (held && s->done)
        w->use[s->rule].reviews = 0;
    return held;
}

static int64_t charge_now(const struct tl_trace *s, const struct answer *before,
                          const struct answer *after)
{
    int64_t charge = s->amount_minor + after->charge - before->charge;

    return charge < 0 ? 0 : lesser(charge, TL_AMOUNT_MAX);
}

/* What a rule was kept from may come now: a charge that is not waived and was not made as often
 * as the policy says, of a debt somebody still owes.  All else comes again by its timer. */
static bool may_come(const struct work *w, const struct tl_trace *s)
{
    const struct tl_rule *rule = &w->policy->rule[s->rule];

    return rule->action == TL_ACTION_ASSESS_FEE && !tl_rule_spent(rule, &w->use[s->rule]) &&
           (!tl_case_ended(&w->c) || w->c.stage == TL_STAGE_PAID);
}

/* One step, as if the fact had come on its day; true: what the rule did was none.  Only what the
 * fact itself changes counts: not all that was known on that day is known any more. */
static bool heal_step(struct run *r, struct work *w, struct healing *h, const struct fact *fact)
{
    struct tl_trace *s = &h->steps.at[h->at];
    const struct tl_rule *rule = &w->policy->rule[s->rule];
    bool fee = rule->action == TL_ACTION_ASSESS_FEE;
    struct answer before = answer_of(r, w, &h->before.at[h->at]);
    struct answer after;
    bool done = s->done;
    bool acts = done;

    step_learns(w, s, fact);
    after = answer_of(r, w, s);
    if (rule->anchor == TL_FEATURE_DUE_ON && after.due_on != before.due_on)
        after = (struct answer){false, 0, after.due_on};
    if (held_back(w, s, fact->before) ||
        (fee && tl_charge_waived(r, w, (enum tl_bucket)rule->bucket, s->on)))
        after.acts = false;
    if (after.acts != before.acts)
        acts = after.acts && (done || may_come(w, s));
    if (fee)
        heal_charge(r, w, h, acts, acts ? charge_now(s, &before, &after) : 0);
    else if (rule->action == TL_ACTION_SET_STAGE)
        heal_stage(w, h, acts);
    use_follow(w, s, acts);
    return done && !acts;
}

void tl_late_kept(struct run *r, struct work *w, const struct tl_entry *e, const struct why *why)
{
    if (e->type != TL_ENTRY_PAYMENT && e->type != TL_ENTRY_PAYMENT_SHARE)
        return;
    tl_promise_late(r, w, e->value_date, why);
    tl_deals_late(r, w, e->value_date, why);
}

/* The day from which the entry changes days that are over; TL_DATE_MAX: it changes none. */
static int32_t late_since(const struct run *r, const struct work *w, const struct tl_entry *e)
{
    bool waived = e->type == TL_ENTRY_INTEREST_WAIVED; /* from a day that it names */
    int32_t on = waived ? w->c.waived_on : e->value_date;

    if (!tl_run_has(r, FIX_LATE_FACTS) || on > r->clock.closed_on || tl_case_sold(r, w) ||
        (tl_type_find(e->type)->act && !waived))
        return TL_DATE_MAX;
    return on;
}

void tl_late_letters(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct late *before)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.correction",
                                  "a letter said what a fact that came late has changed");
    int32_t sent_on = later(w->c.sent_on, later(w->c.reminded_on, w->c.demanded_on));
    int64_t paid = w->c.paid_minor - before->paid_minor;
    int64_t adjusted = w->c.adjusted_minor - before->adjusted_minor;
    int32_t on = late_since(r, w, e);

    if (w->relisted_count != 0 && paid == adjusted) /* it only explains a list */
        return;
    if (on == TL_DATE_MAX || sent_on == TL_DATE_NONE || sent_on < on ||
        (paid == 0 && adjusted == 0) || tl_policy_blocked(w->policy, &w->c, TL_CLASS_CONTACT))
        return;
    tl_decide(r, w, TL_DECISION_ACTION_DUE, &why,
              &(struct tl_body_action){TL_DUE_NOTICE, tl_schedule_asked(r, w)});
}

void tl_late_heal(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                  const struct late *before)
{
    int32_t on = late_since(r, w, e);
    const struct fact fact = {on, e, b, before};
    struct healing h = {.back = -1,
                        .why = tl_why_entry(r, w->c.floor_on, "engine.late_fact", CITATION)};
    uint32_t none = 0; /* a set of steps */

    if (on == TL_DATE_MAX)
        return;
    steps_load(r, w, &h.steps);
    h.before = h.steps;
    for (; h.at < h.steps.count && r->status == TL_OK; h.at++) {
        const struct tl_trace *s = &h.steps.at[h.at];

        if (s->on >= on && s->rule < w->policy->rule_count)
            none |= (uint32_t)heal_step(r, w, &h, &fact) << h.at;
    }
    if (h.changed)
        tl_case_settle(r, w, &h.why);
    for (h.at = 0; h.at < h.steps.count; h.at++) {
        if ((none >> h.at & 1u) != 0)
            heal_act(r, w, &h);
    }
    if (h.steps.count != 0)
        steps_store(r, w, &h.steps);
    stage_back(r, w, &h);
    if (h.never_late)
        w->c.commenced_on = TL_DATE_NONE;
    if (!w->provisional)
        tl_late_kept(r, w, e, &h.why);
    TL_INVARIANT(tl_work_ok(w));
}
