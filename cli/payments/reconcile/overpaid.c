/* Finds the new credit rows that the ledger has already: overpayments, and what staff took off.
 *
 * Such a row gets no case.  Its amount counts as the row of the debts that were overpaid, so the
 * money stays where it can be refunded, and a refund that the list lacks stands for the lag.  A
 * credit memo for a reduction likewise counts as part of its invoice's row (ADR 100).  One that
 * has a case counts so only for a void invoice, and that case is then left with nothing. */
#include "plan.h"

#include "base/mem.h"
#include "records/payers.h"
#include "records/sightings.h"
#include "reporting/commissions.h"

#include <stdlib.h>

/* The most combinations of a customer's overpayments that are tried for one row. */
#define TRIES_MAX 4096u
/* How far a row's date may be from its payment's. */
#define PAYMENT_DAYS 3

static bool is_new_credit(const struct tl_list_debt *debt)
{
    return debt->item != NULL && debt->item->open_minor < 0 && !debt->exists;
}

static bool is_known_memo(const struct tl_list_debt *debt)
{
    return debt->item != NULL && debt->item->open_minor < 0 && debt->exists && debt->is_credit &&
           debt->item->kind == TL_OPEN_CREDIT_MEMO;
}

/* The list may have an invoice that is void here. */
static bool has_closed_row(const struct tl_reconcile *r)
{
    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].exists && !r->debt[i].open && r->debt[i].item != NULL &&
            r->debt[i].item->open_minor > 0)
            return true;
    return false;
}

static void keep(struct tl_reconcile *r, struct tl_list_credit credit)
{
    credit.payer = tl_payer_of(r->payers, credit.customer);
    TL_APPEND(r->credit, r->credits, r->credit_cap, credit);
}

static bool explains(const struct tl_reconcile *r, const struct tl_case *c, int64_t open_minor)
{
    const struct tl_body_listed row = {
        .open_minor = open_minor, .due_on = TL_DATE_NONE, .complete_on = TL_DATE_NONE};
    const struct tl_listing_plan plan =
        tl_listing_plan(c, r->run.list_on + tl_list_days_to_payment(r, c, row), row);

    return plan.what != TL_LISTING_TOO_OLD && plan.change_minor == 0;
}

/* A void leaves what was paid as credit.  Such a debt keeps no movements, so the reporting database
 * gives the refunds that the list may lack. */
static void take_ended(struct tl_reconcile *r, struct tl_list_credit credit,
                       const struct tl_case *c)
{
    const int64_t net = tl_case_net(c);
    const int64_t refunded =
        tl_db_number(r->book->db,
                     "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM posting WHERE"
                     " case_id = ? AND day > ? AND kind = 'refund'",
                     TL_VALUES(TL_ID_TEXT(&c->id), r->as_of - (int32_t)r->terms.lag_days), 0);

    if (net < 0)
        credit.minor[credit.amounts++] = net;
    if (refunded > 0 && net <= 0)
        credit.minor[credit.amounts++] = net - refunded;
    if (credit.amounts > 0)
        keep(r, credit);
}

/* elsewhere.c gives a credit note back to its invoice, and the memo gets a case.  That cannot be
 * done for a dispute, which is no movement, nor beside the ledger's own charges, which the contract
 * would take the rise to show. */
static void take_reductions(struct tl_reconcile *r, struct tl_list_credit credit,
                            const struct tl_case *c)
{
    const struct tl_listing_sums sums = tl_listing_sums(c);

    credit.amounts = 1;
    credit.reduction = true;
    if ((c->disputes_upheld > 0 || sums.own_minor > 0) &&
        (credit.debt->item != NULL || sums.listed_minor != 0))
        TL_FEW_ROWS (row, r->book->db,
                     "SELECT p.amount_minor FROM posting p JOIN leaf l ON l.leaf = p.leaf WHERE"
                     " p.case_id = ? AND p.amount_minor < 0 AND l.void = 0 AND l.type IN"
                     " ('ADJUSTMENT', 'DISPUTE_RESOLVED') ORDER BY p.leaf",
                     TL_VALUES(TL_ID_TEXT(&c->id))) {
            credit.minor[0] = tl_row_int(row, "amount_minor");
            keep(r, credit);
        }
}

/* The debt was voided, settled or disputed in full, and the books still have its row. */
static void take_ended_row(struct tl_reconcile *r, struct tl_list_credit credit,
                           const struct tl_case *c)
{
    const int64_t open = credit.debt->item->open_minor;

    credit.reduction = true;
    credit.is_void = c->stage == TL_STAGE_CANCELLED;
    credit.minor[credit.amounts++] = -open;
    if (tl_case_net(c) < 0)
        credit.minor[credit.amounts++] = tl_case_net(c) - open;
    keep(r, credit);
}

/* The books may not have applied an agency's remittance.  elsewhere.c finds a gross one. */
static void take_remittances(struct tl_reconcile *r, struct tl_list_credit credit,
                             const struct tl_case *c)
{
    const struct tl_commissions all = tl_commissions_of_case(r->book, &c->id);

    credit.amounts = 1;
    for (size_t i = 0; i < all.count; i++) {
        credit.minor[0] = -all.net_minor[i];
        if (all.minor[i] > 0 && all.net_minor[i] > 0 &&
            all.net_minor[i] < credit.debt->item->open_minor)
            keep(r, credit);
    }
}

static void take_listed(struct tl_reconcile *r, struct tl_list_credit credit,
                        const struct tl_case *c)
{
    const struct tl_list_debt *debt = credit.debt;

    if (debt->item->open_minor <= 0 || debt->item->currency != c->currency || debt->ambiguous ||
        c->undone || c->owner != r->self || !tl_list_debt_in_scope(r, debt) ||
        tl_list_debt_is_newer(r, debt, c))
        return;
    (tl_listing_follows(c) ? take_reductions : take_ended_row)(r, credit, c);
    if (c->placements != 0 && tl_listing_follows(c))
        take_remittances(r, credit, c);
}

/* The books apply no more than is owed.  So their payments overpay a debt only until its row is
 * recorded, and an equal credit row is other money. */
static bool is_paid_by_books(const struct tl_reconcile *r, const struct tl_case *c)
{
    return r->live != NULL && c->payments > 0 &&
           tl_db_number(
               r->book->db,
               "SELECT 1 FROM leaf WHERE case_id = ? AND type = 'PAYMENT' AND coalesce(ref, '')"
               " NOT LIKE '" TL_BOOKS_PREFIX "%' LIMIT 1",
               TL_VALUES(TL_ID_TEXT(&c->id)), 0) == 0;
}

/* Beside a credit memo, the excess of a payment that closed the debt is not known here. */
static void take_payments(struct tl_reconcile *r, struct tl_list_credit credit,
                          const struct tl_case *c, const struct tl_listing *listing)
{
    const struct tl_listing_sums sums = tl_listing_sums(c);

    credit.amounts = 1;
    for (uint32_t i = 0; i < listing->movements && sums.listed_minor > 0; i++) {
        credit.paid = listing->movement[i];
        if (sums.ahead_on != TL_DATE_NONE && credit.paid.on >= sums.ahead_on &&
            credit.paid.amount_minor < 0 && credit.paid.loss == 0 &&
            credit.paid.on <= r->run.list_on)
            keep(r, credit);
    }
}

/* The list may have the debt's credit as it is now, or as it was before its last movements. */
static void take_debt(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    struct tl_list_credit credit = {.debt = debt,
                                    .customer = debt->customer,
                                    .currency = debt->currency,
                                    .net_minor = tl_case_net(c)};
    struct tl_listing listing;
    int64_t net = tl_case_net(c);

    if (debt->customer[0] == '\0')
        return;
    if (debt->item != NULL)
        take_listed(r, credit, c);
    if (is_paid_by_books(r, c))
        return;
    if (!tl_listing_follows(c) && debt->item == NULL && tl_list_debt_in_scope(r, debt))
        take_ended(r, credit, c);
    if (!tl_list_debt_is_gone(r, debt, c))
        return;
    tl_listing_read(&listing, c);
    for (uint32_t i = listing.movements + 1u; i-- > 0;) {
        /* Credit for no invoice moves to its row, unless some of it was paid out. */
        if (net < (debt->is_credit ? tl_case_net(c) : 0) && net < 0 && explains(r, c, net))
            credit.minor[credit.amounts++] = net;
        net -= i > 0 ? listing.movement[i - 1u].amount_minor : 0;
    }
    if (credit.amounts > 0) {
        keep(r, credit);
        return;
    }
    take_reductions(r, credit, c);
    take_payments(r, credit, c, &listing);
}

TL_ORDER(by_payer, struct tl_list_credit, TL_ASC(currency), TL_ASC(payer));

/* A payer's debts come before the rows. */
TL_ORDER(in_order, struct tl_list_credit, by_payer(a, b),
         TL_COMPARE(a->amounts == 0, b->amounts == 0),
         a->debt != b->debt ? tl_list_debt_order(a->debt, b->debt) : TL_ASC(minor[0]));

struct group {
    struct tl_list_credit *debt;
    size_t debts;
};

static bool may_be(const struct tl_list_credit *one, const struct tl_open_item *row)
{
    return !one->taken && one->paid.amount_minor == 0 &&
           (!one->reduction || row->kind == TL_OPEN_CREDIT_MEMO);
}

static void take_part(struct tl_list_credit *one, int64_t minor)
{
    one->debt->kept_minor += minor;
    one->taken = one->taken || minor != 0;
}

/* In the order in which they are tried.  Credit that stands comes before an equal one that was
 * refunded. */
enum evidence { BY_NUMBER, BY_STANDING_CREDIT, BY_AMOUNT };

/* `customer` is the one whose debts are tried, or NULL for all of the payer's. */
static void match_one(const struct group *g, struct tl_list_debt *row, enum evidence by,
                      const char *customer)
{
    for (struct tl_list_credit *one = g->debt; one < g->debt + g->debts && !row->kept; one++) {
        if (!may_be(one, row->item) || (customer != NULL && strcmp(one->customer, customer) != 0) ||
            (by == BY_NUMBER && strcmp(one->debt->number, row->item->number) != 0) ||
            (by == BY_STANDING_CREDIT && one->net_minor != row->item->open_minor))
            continue;
        for (uint32_t i = 0; i < one->amounts; i++)
            row->kept = row->kept || one->minor[i] == row->item->open_minor;
        take_part(one, row->kept ? row->item->open_minor : 0);
    }
}

/* What the combination `tried` takes of the next debt.  The first takes all credit as it is now. */
static int64_t part_of(const struct tl_list_credit *one, const struct tl_open_item *row,
                       uint32_t *tried)
{
    const uint32_t choice = *tried % (one->amounts + 1u);

    if (!may_be(one, row))
        return 0;
    *tried /= one->amounts + 1u;
    return choice < one->amounts ? one->minor[choice] : 0;
}

/* One payment can be too much for several debts. */
static void match_sum(const struct group *g, struct tl_list_debt *row)
{
    for (uint32_t tried = 0; tried < TRIES_MAX && !row->kept; tried++) {
        int64_t left = row->item->open_minor;
        uint32_t rest = tried;

        for (size_t i = 0; i < g->debts && left <= 0; i++)
            left -= part_of(&g->debt[i], row->item, &rest);
        row->kept = left == 0;
        rest = tried;
        for (size_t i = 0; i < g->debts && row->kept; i++)
            take_part(&g->debt[i], part_of(&g->debt[i], row->item, &rest));
    }
}

/* A row that has part of a payment left names that payment by its amount and day. */
static void match_payment(const struct group *g, struct tl_list_debt *row)
{
    const struct tl_open_item *item = row->item;

    if (item->kind != TL_OPEN_PAYMENT || item->original_minor >= item->open_minor ||
        item->issued_on == TL_DATE_NONE)
        return;
    for (struct tl_list_credit *one = g->debt; one < g->debt + g->debts && !row->kept; one++) {
        row->kept = !one->taken && one->debt->kept_minor == 0 &&
                    one->paid.amount_minor == item->original_minor &&
                    abs(one->paid.on - item->issued_on) <= PAYMENT_DAYS;
        take_part(one, row->kept ? item->open_minor : 0);
    }
}

/* After the new rows, since the void may have had a memo of its own. */
static void match_known_memo(const struct group *g, struct tl_list_debt *memo)
{
    for (struct tl_list_credit *one = g->debt; one < g->debt + g->debts; one++)
        for (uint32_t i = 0; i < one->amounts && one->is_void && !one->taken; i++)
            if (one->minor[i] == memo->item->open_minor) {
                take_part(one, one->minor[i]);
                memo->kept_minor = -one->minor[i];
                return;
            }
}

static void match_new_rows(struct group *g, size_t count, enum evidence by, bool relatives)
{
    for (size_t i = g->debts; i < count; i++)
        if (!g->debt[i].debt->exists)
            match_one(g, g->debt[i].debt, by, relatives ? NULL : g->debt[i].customer);
}

/* A row's own customer comes first, so that a parent's row cannot take its job's equal credit. */
static void match_payer(struct tl_list_credit *all, size_t count)
{
    struct group g = {.debt = all};

    while (g.debts < count && all[g.debts].amounts > 0)
        g.debts++;
    for (int relatives = 0; relatives <= 1; relatives++)
        for (int by = BY_NUMBER; by <= BY_AMOUNT; by++)
            match_new_rows(&g, count, (enum evidence)by, relatives != 0);
    for (size_t i = g.debts; i < count && g.debts > 1; i++)
        if (!all[i].debt->exists)
            match_sum(&g, all[i].debt);
    for (size_t i = g.debts; i < count; i++)
        if (all[i].debt->exists)
            match_known_memo(&g, all[i].debt);
        else
            match_payment(&g, all[i].debt);
}

enum tl_status tl_list_overpaid_match(struct tl_reconcile *r, struct tl_why *why)
{
    const bool voids = has_closed_row(r);
    enum tl_status status;

    r->credits = 0;
    tl_list_income_find(r);
    for (size_t i = 0; i < r->debts; i++) {
        struct tl_list_debt *debt = &r->debt[i];

        debt->kept_minor = 0;
        if (is_new_credit(debt) || (voids && is_known_memo(debt)))
            keep(r, (struct tl_list_credit){
                        .debt = debt,
                        .customer = tl_list_customer_key(&r->list.customers[debt->item->customer]),
                        .currency = debt->item->currency});
    }
    if (r->credits == 0)
        return TL_OK;
    status = tl_list_cases_each(r, take_debt, why);
    TL_SORT(r->credit, r->credits, in_order);
    for (size_t from = 0, to = 0; from < r->credits; from = to) {
        while (to < r->credits && by_payer(&r->credit[from], &r->credit[to]) == 0)
            to++;
        match_payer(&r->credit[from], to - from);
    }
    return status;
}
