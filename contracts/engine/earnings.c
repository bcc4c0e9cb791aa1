/* The same facts earn the same commission in any order of entry.
 *
 * A payment earns at once, on what it pays of the debt as the ledger knows it then.  A backdated
 * credit or a returned payment changes how much of it was an overpayment.  So after such an entry
 * the timeline is rerun, only to learn that of each payment.  Who earns comes from the case itself,
 * because custody is a fact that no rerun changes. */
#include "earnings.h"

#include "balance/balance.h"
#include "balance/restate.h"
#include "engine.h"
#include "run/mandate_terms.h"
#include "timeline.h"

#define UNCHECKED                                                                                  \
    "not recalculated, check the commission: the entry changes how much was overpaid, and the "    \
    "case cannot repeat the payments that it concerns"

static bool is_payment(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_SHARE;
}

/* Whatever its own date, it changes what followed an earlier entry. */
static bool takes_back(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT_REVERSAL || type == TL_ENTRY_UNDO || type == TL_ENTRY_OVERRULE;
}

static bool is_money(uint16_t type)
{
    return is_payment(type) || type == TL_ENTRY_CHARGE || type == TL_ENTRY_ADJUSTMENT ||
           type == TL_ENTRY_LISTED || type == TL_ENTRY_PAYMENT_REVERSAL ||
           type == TL_ENTRY_REFUND_PAID;
}

static bool ends_custody(uint16_t type)
{
    return type == TL_ENTRY_PLACEMENT_RECALL || type == TL_ENTRY_PLACEMENT_RETURN;
}

static int64_t surplus_of(const struct tl_case *c)
{
    return c->unapplied_minor + c->credit_minor;
}

struct earnings_before tl_earnings_begin(const struct work *w)
{
    return (struct earnings_before){.placed = w->c.placement == TL_PLACEMENT_PLACED,
                                    .ended = tl_case_ended(&w->c),
                                    .agent_stays = w->c.agent_stays,
                                    .refusals = w->c.denials + w->c.duplicates,
                                    .surplus_minor = surplus_of(&w->c)};
}

/* ---- until when a placement earns ---------------------------------------- */

/* The day on which custody ends depends on which entries came first, and on how far days are
 * closed, so commission goes by days of its own.  A recall counts from its date, but a backdated
 * one takes nothing from what the agency has collected by now.  A payoff may still come back, and
 * whoever replaces it may pay the agency again.
 *
 * A mandate may resume the placement after such a return.  It does not if the replacement was
 * recorded first, so the agency then earns as if it had: until that replacement, or a recall. */
void tl_earnings_note_days(struct run *r, struct work *w, const struct tl_entry *e,
                           const struct earnings_before *before)
{
    struct tl_case *c = &w->c;
    const int32_t dated_on = sooner(e->value_date, tl_day_before(r->block->time_ms) + 2);
    const int32_t known_on = later(dated_on, r->clock.closed_on + 1);
    const bool paid_off = is_money(e->type) || takes_back(e->type) || c->stage == TL_STAGE_PAID ||
                          c->stage == TL_STAGE_SETTLED;

    if (c->placement == TL_PLACEMENT_PLACED)
        return;
    if (before->placed && ends_custody(e->type)) {
        c->earns_until_on = later(dated_on, c->placed_on);
        c->collects_until_on = known_on;
    } else if (before->placed) {
        c->earns_until_on = paid_off ? known_on : later(dated_on, c->custody_until_on);
        c->collects_until_on = paid_off ? TL_DATE_MAX : known_on;
    } else if (c->collects_until_on != TL_DATE_MAX) {
        return;
    } else if (ends_custody(e->type) && before->agent_stays && !c->agent_stays) {
        c->collects_until_on = known_on;
        if (tl_mandate_of_case(r, c).refunds)
            c->earns_until_on = later(dated_on, c->placed_on);
    } else if (e->type == TL_ENTRY_PAYMENT_REVERSAL && before->ended) {
        c->earns_until_on = later(c->earns_until_on, dated_on);
        if (c->agent_stays && tl_mandate_of_case(r, c).refunds)
            c->earns_until_on = later(c->earns_until_on, c->paid_on);
    }
}

/* ---- the order of the rerun ---------------------------------------------- */

/* On one day, whatever changes the debt comes before the payments.  A list goes last on a day on
 * which money went back, because the payments alone would not explain it.  An entry that is no
 * money stays before or after that day's payments. */
enum rank { RANK_FIRST, RANK_CHANGE, RANK_LIST, RANK_PAYMENT, RANK_BACK, RANK_LAST };

struct place {
    int32_t on;
    enum rank rank;
    struct tl_bytes money; /* the body of such an entry */
};

static bool goes_back(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT_REVERSAL || type == TL_ENTRY_REFUND_PAID;
}

static bool goes_back_on(const struct timeline *t, int32_t on)
{
    struct told told;

    for (uint32_t i = 0; i < t->count; i++) {
        tl_timeline_read(&t->row[i], &told);
        if (goes_back(told.e.type) && told.e.value_date == on)
            return true;
    }
    return false;
}

/* `paid_on`: the day of the last payment before the row. */
static struct place place_of(const struct timeline *t, const struct tl_timeline_row *row,
                             int32_t paid_on)
{
    struct told told;
    enum rank rank = RANK_CHANGE;

    tl_timeline_read(row, &told);
    if (!is_money(told.e.type))
        return (struct place){row->on, row->on == paid_on ? RANK_LAST : RANK_FIRST, TL_BYTES_NONE};
    if (is_payment(told.e.type))
        rank = RANK_PAYMENT;
    else if (goes_back(told.e.type))
        rank = RANK_BACK;
    else if (told.e.type == TL_ENTRY_LISTED)
        rank = goes_back_on(t, told.e.value_date) ? RANK_LAST : RANK_LIST;
    return (struct place){told.e.value_date, rank, told.e.body};
}

/* Of two lists of one day the later one counts, so they keep their order. */
static bool comes_after(const struct place *a, const struct place *b)
{
    if (a->on != b->on)
        return a->on > b->on;
    if (a->rank != b->rank)
        return a->rank > b->rank;
    return (a->rank == RANK_PAYMENT || a->rank == RANK_BACK) &&
           tl_bytes_cmp(a->money, b->money) > 0;
}

/* A timeline keeps most entries of one day as they were entered, and counts those that are dated
 * ahead from the open day.  Neither may decide a commission. */
static void rows_sort(const struct run *r, struct timeline *t)
{
    struct place place[TL_TIMELINE_ROWS_MAX];
    int32_t paid_on = TL_DATE_NONE;

    for (uint32_t i = 0; i < t->count; i++) {
        struct tl_timeline_row row = t->row[i];
        const struct place own = place_of(t, &row, paid_on);
        uint32_t at = i;

        paid_on = own.rank == RANK_PAYMENT ? own.on : paid_on;
        row.on = sooner(own.on, r->clock.closed_on + 1);
        for (; at > 0 && comes_after(&place[at - 1u], &own); at--) {
            place[at] = place[at - 1u];
            t->row[at] = t->row[at - 1u];
        }
        place[at] = own;
        t->row[at] = row;
    }
}

/* ---- what each payment has paid ------------------------------------------ */

/* Leaves in `over` what each payment was too much, and 0 for other rows.  When a payment comes
 * back, the excess of those that stand pays in its place, the oldest first.  So it does when a
 * payment explains what a list had taken off. */
static void excess_follow(const struct timeline *t, int64_t over[TL_TIMELINE_ROWS_MAX])
{
    for (uint32_t i = 0; i < t->count; i++) {
        int64_t freed = -over[i];
        struct told told;
        uint32_t returned = i;

        tl_timeline_read(&t->row[i], &told);
        if (!is_payment(told.e.type) || over[i] < 0)
            over[i] = 0;
        if (told.e.type == TL_ENTRY_PAYMENT_REVERSAL)
            returned = tl_timeline_payment(t, told.b.reversal.payment);
        else if (!is_payment(told.e.type))
            continue;
        if (returned < i) {
            freed -= over[returned];
            over[returned] = 0;
        }
        for (uint32_t k = 0; k < i && freed > 0; k++) {
            const int64_t part = lesser(freed, over[k]);

            over[k] -= part;
            freed -= part;
        }
    }
}

static bool payment_stands(struct run *r, const struct told *told, struct tl_state_key *key,
                           struct tl_paid *paid)
{
    return tl_told_payment(told, key) && tl_paid_load(r, key, paid) == TL_OK && !paid->reversed;
}

/* What the row advanced under the last placement. */
static int64_t advanced_by(const struct work *w, const struct tl_timeline_row *row,
                           const struct told *told)
{
    if (row->leaf < w->c.placed_leaf)
        return 0;
    if (told->e.type == TL_ENTRY_COST_ADVANCED)
        return told->b.amount.amount_minor;
    return told->e.type == TL_ENTRY_CHARGE && told->b.charge.bucket == TL_BUCKET_COST &&
                   row->member == w->c.earner
               ? told->b.charge.amount_minor
               : 0;
}

/* A payment repays only costs that were advanced before it. */
struct costs {
    int64_t open_minor;    /* that the timeline's payments can repay */
    int64_t to_come_minor; /* of those: advanced by rows that are still ahead */
};

static struct costs costs_of(struct run *r, const struct work *w, const struct timeline *t)
{
    struct costs costs = {.open_minor = w->c.advanced_minor};

    for (uint32_t i = 0; i < t->count; i++) {
        struct tl_state_key key;
        struct tl_paid paid;
        struct told told;

        tl_timeline_read(&t->row[i], &told);
        costs.to_come_minor += advanced_by(w, &t->row[i], &told);
        if (payment_stands(r, &told, &key, &paid) && paid.placement == w->c.placements)
            costs.open_minor += paid.costs_minor;
    }
    return costs;
}

static void payments_restate(struct run *r, struct work *w, const struct timeline *t,
                             const int64_t over[TL_TIMELINE_ROWS_MAX])
{
    struct costs costs = costs_of(r, w, t);
    struct restatement all = {0};

    for (uint32_t i = 0; i < t->count && r->status == TL_OK; i++) {
        struct payment_share share;
        struct tl_state_key key;
        struct tl_paid paid;
        struct told told;

        tl_timeline_read(&t->row[i], &told);
        costs.to_come_minor -= advanced_by(w, &t->row[i], &told);
        if (!payment_stands(r, &told, &key, &paid))
            continue;
        share.applied_minor = tl_paid_total(&paid) - lesser(over[i], tl_paid_total(&paid));
        share.costs_minor = costs.open_minor - lesser(costs.to_come_minor, costs.open_minor);
        if (tl_commission_restate(r, w, &paid, share, &all))
            tl_run_put(r, &key, &tl_paid_record, &paid);
        costs.open_minor -= paid.placement == w->c.placements ? paid.costs_minor : 0;
    }
    tl_restatement_post(r, w, &all);
}

/* ---- when to look again -------------------------------------------------- */

static int64_t net_of(const struct run *r, const struct tl_case *c)
{
    return tl_case_net(c) + tl_case_pending(c, r->clock.closed_on + 1);
}

/* A rerun that ends with another balance still serves where nobody overpaid in either. */
static bool rerun_serves(const struct run *r, const struct work *w, const struct timeline *t,
                         const struct rerun *rerun)
{
    bool overpaid = surplus_of(&w->c) != 0;

    for (uint32_t i = 0; i < t->count; i++)
        overpaid = overpaid || rerun->over[i] != 0;
    return !overpaid || net_of(r, &w->c) == net_of(r, &rerun->w->c);
}

bool tl_earnings_restate(struct run *r, struct work *w, const struct timeline *t,
                         struct rerun *rerun)
{
    excess_follow(t, rerun->over);
    if (!rerun_serves(r, w, t, rerun))
        return false;
    payments_restate(r, w, t, rerun->over);
    return true;
}

static bool has_payments(const struct timeline *t)
{
    struct told told;

    for (uint32_t i = 0; i < t->count; i++) {
        tl_timeline_read(&t->row[i], &told);
        if (is_payment(told.e.type))
            return true;
    }
    return false;
}

/* Whether payments that the timeline no longer has may have paid more or less. */
static bool reaches_base(const struct timeline *t, const struct tl_entry *e, const union tl_body *b)
{
    if (t->base.from_on == TL_DATE_NONE)
        return false;
    if (e->type == TL_ENTRY_PAYMENT_REVERSAL)
        return tl_timeline_payment(t, b->reversal.payment) == t->count;
    return e->value_date < t->base.from_on;
}

/* The order of one day's payments matters only for which of them repays costs. */
static bool is_last(const struct run *r, const struct work *w, const struct timeline *t)
{
    const uint32_t at = tl_timeline_row_at(t, r->entry_leaf);

    return at + 1u == t->count ||
           (at < t->count && w->c.cost_charged_minor == 0 && w->c.legal_costs_minor == 0 &&
            tl_timeline_only_payments(t, at, t->row[at].on));
}

/* The last entry in that order needs no rerun, unless the debt is overpaid: the case may have put
 * the excess on another payment. */
bool tl_earnings_order(const struct run *r, const struct work *w, const struct tl_entry *e,
                       const struct earnings_before *before, struct timeline *t)
{
    const bool overpaid = before->surplus_minor + surplus_of(&w->c) != 0;

    if (!has_payments(t))
        return false;
    rows_sort(r, t);
    return overpaid || takes_back(e->type) || ends_custody(e->type) || !is_last(r, w, t);
}

/* An entry that is dated after the last payment, or that only pays credit out, changes none. */
static bool changes_excess(const struct work *w, const struct tl_entry *e,
                           const struct earnings_before *before)
{
    if (surplus_of(&w->c) == before->surplus_minor || w->c.paid_on == TL_DATE_NONE ||
        e->type == TL_ENTRY_CREDIT_MOVED || e->type == TL_ENTRY_REFUND_PAID)
        return false;
    return takes_back(e->type) ||
           (is_payment(e->type) ? e->value_date < w->c.paid_on : e->value_date <= w->c.paid_on);
}

void tl_earnings_doubt(struct run *r, struct work *w, const struct tl_entry *e,
                       const union tl_body *b, const struct earnings_before *before,
                       const struct timeline *followed)
{
    if ((followed == NULL || reaches_base(followed, e, b)) && changes_excess(w, e, before))
        tl_finding(r, w, TL_DECISION_ALERT, e->type, UNCHECKED);
}
