/* The parts of a deal: what is due on which day, and until when it is paid in time.
 *
 * Equal parts a step apart follow from the case itself.  Parts that each have a day
 * of their own lie beside it (tl_key_deal), drawn up when the deal is offered. */
#include "balance.h"

#include "tl/allocation.h"
#include "tl/arrangement.h"
#include "tl/check.h"
#include "tl/law.h"
#include "tl/menu.h"
#include "tl/reg_f.h"

/* ---- parts that are listed --------------------------------------------- */

/* The half of the scratch that parts are gathered in; records are written to the other. */
static struct tl_buf gather(struct run *r)
{
    return tl_buf_by(r->rules, r->k->schedule, sizeof r->k->schedule / 2);
}

static void list_keep(struct run *r, const struct work *w, const struct tl_deal_parts *listed)
{
    const size_t half = sizeof r->k->schedule / 2;
    struct tl_buf out = tl_buf_by(r->rules, r->k->schedule + half, half);
    struct tl_state_key key = tl_key_deal(&w->c.id);

    tl_record_write(&tl_deal_parts_record, listed, &out);
    TL_CHECK(!out.full);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
}

void tl_parts_list(struct run *r, const struct work *w, int64_t total, struct tl_list days)
{
    struct tl_deal_parts listed = {.billed = 0};
    struct tl_buf room = gather(r);
    uint32_t count = days.count;
    struct tl_deal_day day;

    TL_CHECK(total >= 0 && count <= TL_DEAL_PARTS_MAX);
    while (tl_list_next(&days, &tl_deal_day_record, &day)) {
        const struct tl_deal_part part = {day.due_on,
                                          tl_equal_part(total, count, listed.parts.count), 0};

        tl_list_add(&listed.parts, &room, &tl_deal_part_record, &part);
    }
    TL_CHECK(!room.full && listed.parts.count == count);
    list_keep(r, w, &listed);
}

/* False: the store failed. */
static bool list_load(struct run *r, const struct work *w, struct tl_deal_parts *listed)
{
    struct tl_state_key key = tl_key_deal(&w->c.id);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status == TL_OK)
        status = tl_record_decode(&tl_deal_parts_record, listed, value);
    if (status == TL_OK && listed->parts.count != w->c.deal_parts)
        status = TL_ERR_CORRUPT;
    if (status != TL_OK)
        tl_run_fail(r, status == TL_ERR_NOT_FOUND ? TL_ERR_CORRUPT : status);
    return status == TL_OK;
}

static struct part listed_at(struct run *r, const struct work *w, uint32_t index)
{
    struct tl_deal_parts listed;
    struct tl_deal_part row;
    struct part part = {0};

    if (!list_load(r, w, &listed))
        return part;
    for (uint32_t i = 0; i <= index; i++) {
        bool found = tl_list_next(&listed.parts, &tl_deal_part_record, &row);

        TL_CHECK(found);
        part = (struct part){row.due_on, row.amount_minor, part.sum_minor + row.amount_minor,
                             i < listed.billed ? 0 : row.interest_minor};
    }
    part.due_on = tl_plan_moved_on(&w->c, index, part.due_on);
    return part;
}

/* ---- any part ---------------------------------------------------------- */

static int32_t period_due_on(int32_t first_on, uint32_t periods, uint32_t index)
{
    int32_t due_on;

    TL_CHECK(index < TL_DEAL_PARTS_MAX);
    /* A day past the calendar's end never comes. */
    if (tl_plan_due_on(&due_on, first_on, periods, index) != TL_OK)
        return TL_DATE_MAX;
    return due_on;
}

static bool in_one(const struct tl_case *c)
{
    return c->deal == TL_DEAL_SETTLEMENT && c->deal_step != TL_STEP_LISTED;
}

struct part tl_part_at(struct run *r, const struct work *w, uint32_t index)
{
    struct tl_plan_part part;

    if (w->c.deal_step == TL_STEP_LISTED)
        return listed_at(r, w, index);
    if (in_one(&w->c))
        return (struct part){w->c.deal_due_on, w->c.deal_minor, w->c.deal_minor, 0};
    part = tl_plan_part_at(&w->c, index);
    return (struct part){part.due_on, part.amount_minor, part.sum_minor, 0};
}

/* What is to be paid on a Saturday, Sunday or holiday may be paid on the next business
 * day, N.Y. Gen. Constr. Law 25(1); a day on which a holiday is observed is one, too. */
int32_t tl_part_until(struct run *r, const struct work *w, uint32_t index)
{
    struct tl_business_days week = tl_law_business(w->policy, true);
    int32_t until_on = tl_part_at(r, w, index).due_on;
    int32_t open_on;

    if (!in_one(&w->c))
        until_on += w->c.deal_grace_days;
    if (!tl_run_has(r, FIX_PAID_ON_BUSINESS_DAY) ||
        tl_business_day_from(&open_on, &week, until_on) != TL_OK)
        return until_on;
    return open_on;
}

/* ---- parts with interest ----------------------------------------------- */

struct tl_body_plan_terms tl_parts_level(struct run *r, const struct work *w, struct tl_plan plan)
{
    struct tl_body_plan_terms terms = {plan.principal_minor, tl_plan_interest(&plan), plan.parts,
                                       plan.level_minor, 0};
    struct tl_deal_parts listed = {.rate_bp = plan.rate_bp, .periods = plan.periods};
    struct tl_buf room = gather(r);
    struct tl_plan_row row;

    while (tl_plan_next(&plan, &row)) {
        const struct tl_deal_part part = {
            period_due_on(w->c.deal_due_on, plan.periods, row.number - 1), row.payment_minor,
            row.interest_minor};

        tl_list_add(&listed.parts, &room, &tl_deal_part_record, &part);
        terms.last_minor = row.payment_minor;
    }
    TL_CHECK(!room.full && listed.parts.count == terms.parts);
    list_keep(r, w, &listed);
    return terms;
}

bool tl_parts_interest(struct run *r, const struct work *w)
{
    struct tl_deal_parts listed;

    return (w->c.deal == TL_DEAL_PLAN_OFFERED || w->c.deal == TL_DEAL_PLAN) &&
           w->c.deal_step == TL_STEP_LISTED && list_load(r, w, &listed) && listed.rate_bp != 0;
}

void tl_parts_judged(struct run *r, const struct work *w)
{
    struct tl_deal_parts listed;

    if (!tl_parts_interest(r, w) || !list_load(r, w, &listed))
        return;
    listed.billed = (uint16_t)listed.parts.count;
    list_keep(r, w, &listed);
}

/* Whoever has paid ahead owes interest on what is left only. */
void tl_part_bill(struct run *r, struct work *w, uint32_t index, const struct why *why)
{
    struct part part = tl_part_at(r, w, index);
    struct tl_deal_parts listed;
    struct tl_body_due body;
    int64_t most;

    if (part.interest_minor == 0 || !list_load(r, w, &listed))
        return;
    if (tl_plan_period(&most, tl_case_balance(&w->c), listed.rate_bp, listed.periods) == TL_OK &&
        most < part.interest_minor)
        part.interest_minor = most;
    listed.billed = (uint16_t)(index + 1);
    list_keep(r, w, &listed);
    body = (struct tl_body_due){
        listed.billed, part.due_on, part.amount_minor - part.interest_minor, 0, 0, 0};
    tl_part_charge(r, w, TL_BUCKET_INTEREST, TL_CLASS_INTEREST, &part.interest_minor);
    body.interest_minor = part.interest_minor;
    body.past_due_minor = tl_case_past_due(&w->c);
    tl_decide(r, w, TL_DECISION_INSTALMENT_DUE, why, &body);
}

void tl_part_charge(struct run *r, struct work *w, enum tl_bucket bucket, enum tl_class what,
                    int64_t *amount)
{
    TL_CHECK(*amount >= 0);
    if (tl_amount_out_of_range(&w->c) || tl_policy_blocked(w->policy, &w->c, what) ||
        (w->c.waived_on != TL_DATE_NONE && w->c.waived_on <= w->on))
        *amount = 0;
    tl_charge_add(r, w, bucket, *amount);
    tl_schedule_besides(r, w, -*amount); /* it is the installment's own */
}

/* False: the store failed. */
bool tl_part_falls_due(struct run *r, struct work *w, const struct why *why)
{
    struct tl_schedule_row row;
    struct tl_body_due body;

    if (!tl_schedule_load(r, w))
        return false;
    TL_CHECK(w->c.instalments_due < w->c.instalments);
    row = r->k->row[w->c.instalments_due++];
    w->c.instalment_on = w->c.instalments_due < w->c.instalments
                             ? r->k->row[w->c.instalments_due].due_on
                             : TL_DATE_NONE;
    w->c.advance_minor -= row.principal_minor;
    TL_CHECK(w->c.advance_minor >= 0);
    tl_part_charge(r, w, TL_BUCKET_INTEREST, TL_CLASS_INTEREST, &row.interest_minor);
    tl_part_charge(r, w, TL_BUCKET_FEE, TL_CLASS_FEE, &row.fee_minor);
    body = (struct tl_body_due){w->c.instalments_due, row.due_on,    row.principal_minor,
                                row.interest_minor,   row.fee_minor, tl_case_past_due(&w->c)};
    tl_decide(r, w, TL_DECISION_INSTALMENT_DUE, why, &body);
    return true;
}

/* Whoever pays a part on its day pays its interest, too: else the last part's would be
 * over, and never charged once nothing is owed. */
bool tl_schedule_reached(struct run *r, struct work *w)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.instalment", "the schedule agreed on");

    if (!tl_run_has(r, FIX_PART_ON_ITS_DAY) || tl_case_ended(&w->c) ||
        w->c.instalment_on == TL_DATE_NONE || w->c.instalment_on > w->on)
        return false;
    tl_why_add(&why, w->c.terms_leaf);
    return tl_part_falls_due(r, w, &why);
}

void tl_debit_due(struct run *r, struct work *w, int64_t amount, const struct why *why)
{
    const struct tl_facet *f = &w->facets.f;
    struct tl_body_action body = {TL_DUE_DEBIT, amount};
    struct tl_case held = w->c;

    held.unconfirmed = false; /* another owner's word must not break an arrangement */
    if (!f->autopay || amount <= 0 || tl_policy_blocked(w->policy, &held, TL_CLASS_CONTACT))
        return;
    if (!f->autopay_varies && body.balance_minor > f->autopay_minor)
        body.balance_minor = f->autopay_minor;
    tl_decide(r, w, TL_DECISION_ACTION_DUE, why, &body);
}
