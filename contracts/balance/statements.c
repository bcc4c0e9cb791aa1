/* Between members: what an agency earns, what it holds, how a month is settled.
 *
 * A payment is booked into the statement of the month in which it was recorded,
 * so a month that is over stays as it is; its reversal goes into the month of
 * the reversal, at the payment's own rate.  The exception is a check or debit that comes back
 * while it clears: its month is not settled until then, and takes the reversal too. */
#include "balance.h"
#include "placed.h"
#include "refund_line.h"
#include "restate.h"
#include "run/guest_terms.h"
#include "run/mandate_terms.h"

#include "tl/check.h"
#include "tl/commission.h"
#include "tl/statement_line.h"
#include "tl/tiers.h"

static_assert(TL_COMMISSION_STEPS_MAX <= TL_COMMISSION_ROWS_MAX, "terms are tables");

/* ---- terms ------------------------------------------------------------- */

uint8_t tl_commission_terms_of(const struct run *r, const struct work *w,
                               const struct tl_rule *rule, uint32_t agency, struct tl_bytes name)
{
    if (tl_is_guest(agency) || tl_is_guest(w->c.owner)) /* a guest has terms of its own */
        return 0;
    for (uint32_t i = 0; name.len != 0 && i < w->policy->commission_count; i++) {
        if (tl_bytes_eq(tl_bytes_str(w->policy->commission[i].name), name))
            return (uint8_t)(i + 1);
    }
    return tl_rule_commission(w->policy, rule, r->k->member[agency].id);
}

/* False: the placement was between members. */
static bool guest_terms(struct run *r, const struct tl_case *c, const struct tl_placed *placed,
                        struct tl_guest_terms *terms)
{
    const uint32_t guest = tl_is_guest(c->owner) ? c->owner : placed->agency;

    return placed->number != 0 && tl_is_guest(guest) &&
           tl_guest_terms_of(r, guest, placed->placed_on, terms);
}

static void powers_set(struct run *r, struct work *w)
{
    const struct tl_mandate_terms mandate = tl_mandate_of_case(r, &w->c);
    const struct tl_placed last = tl_placed_last(&w->c);
    struct tl_guest_terms terms;

    w->c.no_reports = mandate.active && !mandate.reports;
    if (mandate.active)
        w->c.settle_percent = mandate.settle_percent;
    else
        w->c.settle_percent = guest_terms(r, &w->c, &last, &terms) ? terms.settle_percent : 0;
}

void tl_powers_follow(struct run *r, struct work *w)
{
    if (tl_run_has(r, FIX_MANDATES) && w->c.placement == TL_PLACEMENT_PLACED)
        powers_set(r, w);
}

void tl_commission_begin(struct run *r, struct work *w)
{
    w->c.commission = w->c.terms_offered;
    w->c.earner = w->c.agency;
    w->c.collected_minor = 0;
    w->c.advanced_minor = 0;
    w->c.taken_off_minor = w->c.legal_costs_minor = 0;
    w->c.legal_commission_bp = w->c.attorney_fee_bp = 0;
    w->c.forwarded = w->c.agent_stays = false;
    w->c.counsel = 0;
    w->c.earns_until_on = w->c.collects_until_on = w->c.forwarded_on = 0;
    powers_set(r, w);
    TL_INVARIANT(w->c.commission <= w->policy->commission_count && w->c.earner != w->c.owner);
}

/* A guest's terms are put into `room`. */
static const struct tl_commission_terms *terms_of(struct run *r, const struct work *w,
                                                  const struct tl_placed *placed,
                                                  struct tl_commission_terms *room)
{
    struct tl_guest_terms terms;

    if (guest_terms(r, &w->c, placed, &terms)) {
        *room = (struct tl_commission_terms){.kind = TL_COMMISSION_FLAT,
                                             .mode = terms.mode,
                                             .tail_days = terms.tail_days,
                                             .costs_first = true,
                                             .steps = 1,
                                             .rate_bp = {terms.commission_bp}};
        return room;
    }
    if (placed->commission == 0 || placed->commission > w->policy->commission_count)
        return NULL;
    return &w->policy->commission[placed->commission - 1u];
}

static const struct tl_commission_terms *terms_now(struct run *r, const struct work *w,
                                                   struct tl_commission_terms *room)
{
    const struct tl_placed last = tl_placed_last(&w->c);

    return terms_of(r, w, &last, room);
}

static enum tl_remit_mode mode_now(struct run *r, const struct work *w)
{
    struct tl_commission_terms room;
    const struct tl_commission_terms *terms = terms_now(r, w, &room);

    return terms != NULL ? (enum tl_remit_mode)terms->mode : TL_REMIT_NET;
}

/* Older rules counted a payment that was dated ahead from the open day. */
static int32_t day_of(const struct run *r, const struct tl_paid *paid)
{
    return tl_run_has(r, FIX_SAME_COMMISSION) ? later(paid->paid_on, paid->dated_on)
                                              : paid->paid_on;
}

/* What the agency itself has received under a placement stays that placement's, and what was
 * recorded before a placement never becomes its. */
static bool placement_has(struct run *r, const struct work *w, const struct tl_placed *placed,
                          const struct tl_paid *paid)
{
    const int32_t on = day_of(r, paid);
    struct tl_commission_terms room;
    const struct tl_commission_terms *terms = terms_of(r, w, placed, &room);

    if (tl_run_has(r, FIX_SAME_COMMISSION) && !r->rerun && paid->leaf < r->entry_leaf &&
        paid->leaf < placed->leaf)
        return false;
    if (paid->receiver == placed->agency &&
        (paid->placement == placed->number ||
         (on >= placed->placed_on && on <= placed->collects_until_on)))
        return true;
    return tl_commission_earns(placed->placed_on, placed->until_on,
                               terms != NULL ? terms->tail_days : 0, on);
}

/* The placement under which money came: the newest whose custody or tail has that day.  Money that
 * reached an earlier agency during its tail is that agency's, so no payment earns twice.  A suit's
 * rates are left out for a payment from before the debt was forwarded. */
static bool placement_on(struct run *r, const struct work *w, const struct tl_paid *paid,
                         struct tl_placed *out)
{
    struct tl_placed all[TL_EARLIER_MAX + 1u];
    const uint32_t count = w->c.placements == 0 ? 0 : tl_placed_all(&w->c, all);
    bool found = false;

    for (const struct tl_placed *p = all; p < all + count; p++) {
        if (!placement_has(r, w, p, paid))
            continue;
        if (!found || p->agency == paid->receiver)
            *out = *p;
        found = true;
        if (p->agency == paid->receiver)
            break;
    }
    if (found && day_of(r, paid) < out->forwarded_on)
        out->legal_commission_bp = out->attorney_fee_bp = 0;
    return found;
}

/* Costs the agency of a placed case pays in advance. */
void tl_commission_advance(struct run *r, struct work *w, int64_t amount)
{
    struct tl_commission_terms room;
    const struct tl_commission_terms *terms = terms_now(r, w, &room);

    if (terms != NULL && terms->costs_first && w->c.placement == TL_PLACEMENT_PLACED &&
        r->author.member == w->c.earner)
        w->c.advanced_minor += amount;
}

static int64_t brackets_step(const struct tl_commission_terms *terms, int64_t collected,
                             int64_t earning)
{
    struct tl_commission_bracket row[TL_COMMISSION_STEPS_MAX];
    int64_t amount;

    TL_CHECK(terms->steps > 0 && terms->steps <= TL_COMMISSION_STEPS_MAX);
    for (uint32_t i = 0; i < terms->steps; i++)
        row[i] = (struct tl_commission_bracket){terms->up_to[i], terms->rate_bp[i]};
    row[terms->steps - 1u].up_to_minor = INT64_MAX;
    return tl_commission_step(&amount, row, terms->steps, collected, earning) == TL_OK ? amount : 0;
}

static uint32_t tier_rate(const struct tl_commission_terms *terms, int32_t days)
{
    struct tl_commission_tier row[TL_COMMISSION_STEPS_MAX];
    uint32_t rate;

    TL_CHECK(terms->steps > 0 && terms->steps <= TL_COMMISSION_STEPS_MAX);
    for (uint32_t i = 0; i < terms->steps; i++)
        row[i] = (struct tl_commission_tier){(int32_t)terms->up_to[i], terms->rate_bp[i]};
    row[terms->steps - 1u].max_days = INT32_MAX;
    return tl_commission_tier_rate(&rate, row, terms->steps, days) == TL_OK ? rate : 0;
}

static bool has_brackets(const struct tl_commission_terms *terms, const struct tl_placed *placed)
{
    return terms->kind == TL_COMMISSION_BRACKETS && placed->legal_commission_bp == 0;
}

static uint32_t rate_of(const struct tl_commission_terms *terms, const struct tl_placed *placed,
                        int32_t paid_on)
{
    if (placed->legal_commission_bp != 0 || terms->kind == TL_COMMISSION_BRACKETS)
        return placed->legal_commission_bp;
    return terms->kind == TL_COMMISSION_TIERS ? tier_rate(terms, paid_on - placed->placed_on)
                                              : terms->rate_bp[0];
}

static int64_t commission_of(const struct tl_commission_terms *terms,
                             const struct tl_placed *placed, int32_t paid_on, int64_t earning)
{
    int64_t amount;

    TL_CHECK(earning >= 0);
    if (has_brackets(terms, placed))
        return brackets_step(terms, placed->collected_minor, earning);
    return tl_commission_of(&amount, earning, rate_of(terms, placed, paid_on)) == TL_OK ? amount
                                                                                        : 0;
}

/* ---- statements -------------------------------------------------------- */

/* The month the ledger is in, yyyymm. */
uint32_t tl_period_now(const struct run *r)
{
    struct tl_civil today = tl_date_to_civil(r->clock.closed_on + 1);

    return (uint32_t)(today.year * 100 + today.month);
}

bool tl_statement_load(struct run *r, const struct tl_state_key *key, struct tl_statement *out)
{
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(key), &value);

    *out = (struct tl_statement){0};
    if (status == TL_ERR_NOT_FOUND)
        return false;
    if (status == TL_OK && tl_record_decode(&tl_statement_record, out, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_OK)
        tl_run_fail(r, status);
    return status == TL_OK;
}

struct tl_remittance tl_remittance_of(const struct tl_statement *s)
{
    return (struct tl_remittance){
        s->held_minor,  s->direct_minor, s->held_commission_minor, s->direct_commission_minor,
        s->costs_minor, s->payments};
}

/* A refund is the only money that goes back without a payment of its own. */
static enum tl_line_kind line_kind(const struct tl_paid *paid, int64_t sign)
{
    if (sign > 0)
        return paid->leaf == TL_LEAF_NONE ? TL_LINE_REFUND : TL_LINE_PAYMENT;
    return paid->reversed ? TL_LINE_REVERSAL : TL_LINE_REFUND;
}

/* What a line moves: for the owner, and for the debtor. */
struct money {
    int64_t amount;
    int64_t in_trust;
};

static bool is_clearing(const struct run *r, const struct tl_paid *paid)
{
    return paid->period != 0 && r->clock.closed_on < paid->clears_on;
}

/* It cannot overflow: amounts of an entry are at most 10^12 and a month has fewer than 2^22 of
 * them, but what would is left out rather than wrapped. */
static void line_add(struct run *r, const struct tl_state_key *key,
                     const struct tl_statement_line *line)
{
    struct tl_statement statement;
    struct tl_remittance sums;

    (void)tl_statement_load(r, key, &statement);
    sums = tl_remittance_of(&statement);
    if (tl_remittance_add(&sums, line->direct ? TL_COLLECTED_BY_CREDITOR : TL_COLLECTED_BY_AGENCY,
                          line->amount_minor, line->commission_minor, line->costs_minor) != TL_OK)
        return;
    if (tl_run_has(r, FIX_STATEMENT_LINES)) {
        const struct tl_state_key line_key = tl_key_statement_line(key, statement.payments);

        tl_run_put(r, &line_key, &tl_statement_line_record, line);
    }
    statement = (struct tl_statement){.held_minor = sums.held_minor,
                                      .direct_minor = sums.direct_minor,
                                      .held_commission_minor = sums.held_commission_minor,
                                      .direct_commission_minor = sums.direct_commission_minor,
                                      .costs_minor = sums.costs_minor,
                                      .payments = sums.payments,
                                      .trust_minor = statement.trust_minor + line->trust_minor,
                                      .clears_on = later(statement.clears_on, line->clears_on)};
    tl_run_put(r, key, &tl_statement_record, &statement);
}

static void statement_add(struct run *r, const struct work *w, const struct tl_paid *paid,
                          enum tl_collector collector, struct money money, int64_t sign)
{
    bool held = collector == TL_COLLECTED_BY_AGENCY;
    bool earner = !held || paid->receiver == paid->earner;
    uint32_t member = held ? paid->receiver : paid->earner;
    const enum tl_remit_mode others = money.in_trust != 0 ? mode_now(r, w) : TL_REMIT_NET;
    struct tl_state_key key = tl_key_statement(
        w->c.currency, member, w->c.owner, earner ? (enum tl_remit_mode)paid->mode : others,
        is_clearing(r, paid) ? paid->period : tl_period_now(r));
    struct tl_statement_line line = {.case_id = w->c.id,
                                     .leaf = r->entry_leaf,
                                     .on = w->on,
                                     .kind = (uint8_t)line_kind(paid, sign),
                                     .direct = !held,
                                     .amount_minor = sign * money.amount,
                                     .trust_minor = sign * money.in_trust,
                                     .rate_bp = earner ? paid->rate_bp : 0,
                                     .commission_minor = earner ? sign * paid->commission_minor : 0,
                                     .costs_minor = earner ? sign * paid->costs_minor : 0,
                                     .clears_on = is_clearing(r, paid) ? paid->clears_on : 0};

    TL_CHECK(money.amount >= 0 && (sign == 1 || sign == -1));
    line_add(r, &key, &line);
    if (!earner || paid->attorney_fee_minor == 0)
        return;
    line.kind = TL_LINE_ATTORNEY_FEE;
    line.amount_minor = line.commission_minor = line.trust_minor = 0;
    line.rate_bp = tl_placed_of(&w->c, paid).attorney_fee_bp;
    line.costs_minor = sign * paid->attorney_fee_minor;
    line_add(r, &key, &line);
}

static bool has_earned(const struct tl_paid *paid)
{
    return paid->commission_minor != 0 || paid->costs_minor != 0 || paid->attorney_fee_minor != 0;
}

static void statement_lines(struct run *r, const struct work *w, const struct tl_paid *paid,
                            struct money money, int64_t sign)
{
    if (paid->receiver != w->c.owner)
        statement_add(r, w, paid, TL_COLLECTED_BY_AGENCY, money, sign);
    if (has_earned(paid) && paid->receiver != paid->earner)
        statement_add(r, w, paid, TL_COLLECTED_BY_CREDITOR, money, sign);
}

/* ---- the debtor's money in trust --------------------------------------- */

/* The last agency keeps what is overpaid to it, and does not remit it. */
static bool keeps_in_trust(const struct run *r, const struct work *w, uint32_t receiver)
{
    return tl_run_has(r, FIX_MANDATES) && w->c.placements != 0 && receiver == w->c.earner &&
           receiver != w->c.owner;
}

/* Money that goes back comes from the trust first: after a bounce, no excess is left.  The part
 * that earned commission goes back on the statement, where that commission does. */
static struct money trust_take(const struct run *r, struct work *w, const struct tl_paid *paid,
                               int64_t amount)
{
    const bool earned = tl_run_has(r, FIX_SAME_COMMISSION) && paid->earner != w->c.owner;
    const int64_t most = amount - (earned ? paid->earning_minor + paid->costs_minor : 0);
    const int64_t part =
        keeps_in_trust(r, w, paid->receiver) ? lesser(w->c.in_trust_minor, most) : 0;

    w->c.in_trust_minor -= part;
    return (struct money){amount - part, part};
}

static struct money trust_add(const struct run *r, struct work *w, uint32_t receiver,
                              int64_t amount, int64_t over)
{
    const int64_t part = keeps_in_trust(r, w, receiver) ? over : 0;

    w->c.in_trust_minor += part;
    return (struct money){amount - part, part};
}

void tl_trust_release(struct run *r, struct work *w, int64_t kept)
{
    const struct tl_paid rest = {.receiver = w->c.earner, .earner = w->c.owner};

    if (w->c.in_trust_minor <= kept)
        return;
    statement_lines(r, w, &rest,
                    (struct money){w->c.in_trust_minor - kept, kept - w->c.in_trust_minor}, 1);
    w->c.in_trust_minor = kept;
}

void tl_refund_line_undo(struct run *r, struct work *w, uint32_t member, int64_t amount)
{
    const struct tl_paid refund = {.receiver = member, .earner = w->c.owner, .leaf = TL_LEAF_NONE};

    statement_lines(r, w, &refund, trust_add(r, w, member, amount, amount), 1);
}

/* ---- earning ----------------------------------------------------------- */

static void commission_decide(struct run *r, struct work *w, const struct tl_body_commission *body,
                              struct why why)
{
    const struct side expense = {TL_ACCOUNT_COMMISSION_EXPENSE, w->c.owner};
    const struct side costs = {TL_ACCOUNT_COST, w->c.owner};
    const struct side payable = {TL_ACCOUNT_PAYABLE, w->c.owner};
    const struct side due = {TL_ACCOUNT_AGENCY_DUE, body->agency};

    tl_books_post(r, w->c.currency, expense, payable, body->commission_minor);
    tl_books_post(r, w->c.currency, due, (struct side){TL_ACCOUNT_COMMISSION_INCOME, body->agency},
                  body->commission_minor);
    tl_books_post(r, w->c.currency, costs, payable, body->costs_minor);
    tl_books_post(r, w->c.currency, due, (struct side){TL_ACCOUNT_ADVANCED, body->agency},
                  body->costs_minor);
    tl_why_add(&why, w->c.placed_leaf);
    tl_decide(r, w, TL_DECISION_COMMISSION_DUE, &why, body);
}

static void commission_post(struct run *r, struct work *w, const struct tl_paid *paid,
                            const struct why *why, int64_t sign)
{
    const struct tl_body_commission body = {
        paid->earner, paid->receiver != paid->earner, sign * paid->earning_minor,
        sign * (paid->costs_minor + paid->attorney_fee_minor), sign * paid->commission_minor};
    struct why reason = *why;

    TL_CHECK(paid->commission_minor >= 0 && paid->costs_minor >= 0);
    reason.rule = "engine.commission";
    reason.citation = "the terms of the placement";
    if (has_earned(paid))
        commission_decide(r, w, &body, reason);
}

static int64_t attorney_fee_of(const struct tl_placed *placed, const struct tl_paid *paid)
{
    int64_t fee;

    return tl_commission_of(&fee, paid->earning_minor, placed->attorney_fee_bp) == TL_OK
               ? lesser(fee, paid->earning_minor - paid->commission_minor)
               : 0;
}

void tl_clearing_begin(struct run *r, const struct work *w, struct tl_paid *paid, uint8_t method)
{
    int32_t days;

    if ((method != TL_PAY_CHECK && method != TL_PAY_DIRECT_DEBIT) ||
        !keeps_in_trust(r, w, paid->receiver))
        return;
    days = tl_mandate_of_case(r, &w->c).clearing_days;
    if (days == 0 || paid->paid_on + days <= r->clock.closed_on)
        return;
    paid->clears_on = paid->paid_on + days;
    paid->period = tl_period_now(r);
}

void tl_costs_invoice(struct run *r, struct work *w, const struct why *why)
{
    struct tl_paid rest = {.receiver = w->c.owner,
                           .earner = w->c.earner,
                           .costs_minor = lesser(w->c.advanced_minor, w->c.legal_costs_minor)};
    struct tl_state_key key;

    if (rest.costs_minor == 0)
        return;
    key =
        tl_key_statement(w->c.currency, w->c.earner, w->c.owner, mode_now(r, w), tl_period_now(r));
    commission_post(r, w, &rest, why, 1);
    line_add(r, &key,
             &(struct tl_statement_line){.case_id = w->c.id,
                                         .leaf = w->c.last_leaf,
                                         .on = why->date,
                                         .kind = TL_LINE_COSTS,
                                         .direct = true,
                                         .costs_minor = rest.costs_minor});
    w->c.advanced_minor -= rest.costs_minor;
}

/* Notes in `paid` what it earns under that placement, and adds it to the placement's sums. */
static void earn(struct run *r, struct work *w, struct tl_paid *paid, struct tl_placed *placed,
                 struct payment_share share)
{
    struct tl_commission_terms room;
    const struct tl_commission_terms *terms = terms_of(r, w, placed, &room);

    paid->placement = tl_run_has(r, FIX_TIERS) ? placed->number : 0;
    if (paid->tier == 0)
        tl_recovery_tie(r, paid, placed);
    tl_recovery_count(r, w, paid, share.applied_minor);
    if (terms == NULL)
        return;
    paid->earner = placed->agency;
    paid->mode = terms->mode;
    if (tl_commission_costs_first(share.applied_minor, share.costs_minor, &paid->costs_minor,
                                  &paid->earning_minor) == TL_OK)
        paid->commission_minor = commission_of(terms, placed, day_of(r, paid), paid->earning_minor);
    paid->rate_bp = tl_run_has(r, FIX_MANDATES) ? rate_of(terms, placed, day_of(r, paid)) : 0;
    paid->attorney_fee_bp = tl_run_has(r, FIX_SAME_COMMISSION) ? placed->attorney_fee_bp : 0;
    paid->attorney_fee_minor = attorney_fee_of(placed, paid);
    placed->advanced_minor -= paid->costs_minor;
    placed->collected_minor += paid->earning_minor;
    tl_placed_keep(w, placed);
}

void tl_commission_earn(struct run *r, struct work *w, struct tl_paid *paid, int64_t amount,
                        const struct why *why)
{
    const int64_t applied = amount - paid->unapplied_minor;
    struct tl_placed placed;

    paid->earner = w->c.owner;
    if (placement_on(r, w, paid, &placed))
        earn(r, w, paid, &placed, (struct payment_share){applied, placed.advanced_minor});
    TL_INVARIANT(paid->costs_minor + paid->earning_minor <= applied && w->c.advanced_minor >= 0);
    statement_lines(r, w, paid, trust_add(r, w, paid->receiver, amount, paid->unapplied_minor), 1);
    commission_post(r, w, paid, why, 1);
}

/* A placement that came after is none of this payment's: only its own counts.  Of what is left
 * as much is earned as if the payment had never come: by brackets, the highest goes first. */
void tl_commission_back(struct run *r, struct work *w, const struct tl_paid *paid, int64_t amount,
                        const struct why *why)
{
    struct tl_commission_terms room;
    struct tl_placed placed = tl_placed_of(&w->c, paid);
    const struct tl_commission_terms *terms = terms_of(r, w, &placed, &room);
    const bool its_own =
        paid->placement != 0 ? paid->placement == placed.number : paid->leaf > placed.leaf;
    struct tl_paid back = *paid;

    if ((placed.commission != 0 || terms != NULL) && paid->earner == placed.agency && its_own &&
        paid->earning_minor <= placed.collected_minor) {
        placed.collected_minor -= paid->earning_minor;
        placed.advanced_minor += paid->costs_minor;
        tl_placed_keep(w, &placed);
        if (tl_run_has(r, FIX_MONEY) && terms != NULL && has_brackets(terms, &placed))
            back.commission_minor =
                brackets_step(terms, placed.collected_minor, paid->earning_minor);
    }
    TL_INVARIANT(w->c.collected_minor >= 0 && w->c.advanced_minor >= 0);
    statement_lines(r, w, &back, trust_take(r, w, paid, amount), -1);
    commission_post(r, w, &back, why, -1);
}

/* ---- corrections ------------------------------------------------------- */

static void restated_add(struct restatement *all, const struct tl_paid *paid, int64_t sign)
{
    const bool direct = paid->receiver != paid->earner;
    struct restated *sum = all->sum;

    if (!has_earned(paid))
        return;
    /* There is one for each placement that the case remembers, and each kind of receiver. */
    while (sum->placement != 0 && (sum->placement != paid->placement || sum->direct != direct))
        sum++;
    sum->placement = paid->placement;
    sum->agency = paid->earner;
    sum->mode = paid->mode;
    sum->direct = direct;
    sum->direct_minor += direct ? sign * tl_paid_total(paid) : 0;
    sum->earning_minor += sign * paid->earning_minor;
    sum->costs_minor += sign * (paid->costs_minor + paid->attorney_fee_minor);
    sum->commission_minor += sign * paid->commission_minor;
}

/* Takes a payment out of its placement's sums.  By brackets it has earned the highest part, as in
 * a reversal. */
static void unearn(struct run *r, struct work *w, struct tl_paid *paid, struct tl_placed *placed)
{
    struct tl_commission_terms room;
    const struct tl_commission_terms *terms = terms_of(r, w, placed, &room);

    placed->collected_minor -= lesser(paid->earning_minor, placed->collected_minor);
    placed->advanced_minor += paid->costs_minor;
    tl_placed_keep(w, placed);
    if (terms != NULL && terms->kind == TL_COMMISSION_BRACKETS && paid->rate_bp == 0)
        paid->commission_minor = brackets_step(terms, placed->collected_minor, paid->earning_minor);
}

/* Older rules did not note a payment's placement, and the case forgets old ones and their terms. */
static bool has_its_terms(struct run *r, const struct work *w, const struct tl_paid *paid,
                          const struct tl_placed *placed)
{
    struct tl_commission_terms room;

    if (paid->placement != placed->number)
        return paid->placement == 0 && paid->earner == w->c.owner;
    return paid->earner == w->c.owner || terms_of(r, w, placed, &room) != NULL;
}

bool tl_commission_restate(struct run *r, struct work *w, struct tl_paid *paid,
                           struct payment_share share, struct restatement *all)
{
    struct tl_placed old = tl_placed_of(&w->c, paid);
    struct tl_paid was = *paid;
    struct tl_placed placed = {0};
    bool earns;

    if (!has_its_terms(r, w, paid, &old))
        return false;
    earns = placement_on(r, w, paid, &placed);
    if (placed.number != w->c.placements)
        share.costs_minor = placed.number == was.placement ? was.costs_minor : 0;
    if (placed.number == was.placement &&
        (!earns || (share.applied_minor == was.costs_minor + was.earning_minor &&
                    lesser(share.applied_minor, share.costs_minor) == was.costs_minor)))
        return false;
    if (was.placement != 0)
        unearn(r, w, &was, &old);
    if (placed.number == was.placement) { /* it keeps its rates */
        placed = old;
        placed.legal_commission_bp = (uint16_t)was.rate_bp;
        placed.attorney_fee_bp = was.attorney_fee_bp;
    } else {
        tl_recovery_count(r, w, paid, 0);
        paid->tier = 0;
    }
    paid->placement = 0;
    paid->earner = w->c.owner;
    paid->earning_minor = paid->costs_minor = paid->commission_minor = paid->attorney_fee_minor = 0;
    if (earns)
        earn(r, w, paid, &placed, share);
    restated_add(all, &was, -1);
    restated_add(all, paid, 1);
    return true;
}

/* An excess that the agency kept in trust, and that now pays the debt, comes onto the statement as
 * a payment, together with what it earns. */
static void restated_post(struct run *r, struct work *w, const struct restated *sum)
{
    const struct tl_state_key key = tl_key_statement(
        w->c.currency, sum->agency, w->c.owner, (enum tl_remit_mode)sum->mode, tl_period_now(r));
    const int64_t released = w->c.in_trust_minor - w->c.unapplied_minor;
    struct tl_statement_line line = {.case_id = w->c.id,
                                     .leaf = r->entry_leaf,
                                     .on = r->clock.closed_on + 1,
                                     .kind = TL_LINE_CORRECTION,
                                     .direct = sum->direct,
                                     .amount_minor = sum->direct_minor,
                                     .commission_minor = sum->commission_minor,
                                     .costs_minor = sum->costs_minor};

    if (!sum->direct && sum->agency == w->c.earner && sum->earning_minor > 0 && released > 0) {
        line.kind = TL_LINE_PAYMENT;
        line.on = w->on;
        line.amount_minor = released;
        line.trust_minor = -released;
        w->c.in_trust_minor -= released;
    }
    line_add(r, &key, &line);
    commission_decide(
        r, w,
        &(struct tl_body_commission){sum->agency, sum->direct, sum->earning_minor, sum->costs_minor,
                                     sum->commission_minor},
        tl_why_entry(r, w->c.floor_on, "engine.commission_corrected",
                     "what the payments earn with all entries in the order of their dates"));
}

void tl_restatement_post(struct run *r, struct work *w, const struct restatement *all)
{
    TL_INVARIANT(w->c.advanced_minor >= 0 && w->c.collected_minor >= 0);
    for (size_t i = 0; i < sizeof all->sum / sizeof all->sum[0]; i++) {
        const struct restated *sum = &all->sum[i];

        if (sum->commission_minor != 0 || sum->costs_minor != 0 || sum->direct_minor != 0)
            restated_post(r, w, sum);
    }
}
