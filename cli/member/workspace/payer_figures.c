/* Divides each balance into what is past due, disputed, not due or covered, and adds those up. */
#include "payer_figures.h"

#include "certain.h"
#include "private.h"

#include "records/gate_holds.h"

/* ---- one case ---- */

/* Covers as much of a part as it can, and returns the credit that remains. */
static int64_t cover_part(int64_t *part_minor, int64_t credit_minor)
{
    const int64_t share = tl_lesser(*part_minor, credit_minor);

    *part_minor -= share;
    return credit_minor - share;
}

/* `offset_minor` is the credit that covers a debt, or below zero what a credit has covered.  It
 * goes to the parts of a balance in the order of enum tl_owed_part. */
static struct tl_payer_figures figures_of(const struct tl_receivable *item, int64_t offset_minor,
                                          int64_t pending_minor)
{
    struct tl_payer_figures f = {.currency = item->c.currency, .balance_minor = item->net_minor};
    int64_t undisputed_minor;

    if (item->net_minor <= 0) {
        f.credit_minor = -item->net_minor;
        (void)cover_part(&f.credit_minor, offset_minor < 0 ? -offset_minor : 0);
        return f;
    }
    f.open = 1;
    f.invoices_minor = item->net_minor;
    f.disputed_minor = tl_receivable_disputed(item);
    undisputed_minor = item->net_minor - f.disputed_minor;
    if (item->days_past_due > 0 && !tl_case_ended(&item->c) &&
        undisputed_minor > item->c.advance_minor)
        f.past_due_minor = undisputed_minor - item->c.advance_minor;
    f.not_due_minor = undisputed_minor - f.past_due_minor;
    offset_minor = cover_part(&f.past_due_minor, offset_minor > 0 ? offset_minor : 0);
    offset_minor = cover_part(&f.not_due_minor, offset_minor);
    (void)cover_part(&f.disputed_minor, offset_minor);
    f.owed_minor = f.past_due_minor + f.not_due_minor + f.disputed_minor;
    f.pending_minor = tl_lesser(pending_minor, f.owed_minor);
    if (f.past_due_minor > 0) {
        f.due_on = item->due_on;
        f.days_past_due = item->days_past_due;
    }
    return f;
}

struct tl_payer_figures tl_figures_of_case(struct tl_positions *all,
                                           const struct tl_receivable *item)
{
    struct tl_position position = {.owed_minor = 0};

    if (item->net_minor != 0)
        position = tl_position_of(all, &item->c.id);
    return figures_of(item, position.covered_minor - position.applied_minor,
                      tl_pending_of(all, &item->c.id));
}

/* ---- sums ---- */

void tl_figures_add(struct tl_payer_figures *sum, const struct tl_payer_figures *more)
{
    sum->currency = more->currency;
    sum->open += more->open;
    sum->invoices_minor += more->invoices_minor;
    sum->balance_minor += more->balance_minor;
    sum->credit_minor += more->credit_minor;
    sum->owed_minor += more->owed_minor;
    sum->past_due_minor += more->past_due_minor;
    sum->disputed_minor += more->disputed_minor;
    sum->not_due_minor += more->not_due_minor;
    sum->pending_minor += more->pending_minor;
    if (more->days_past_due > sum->days_past_due) {
        sum->due_on = more->due_on;
        sum->days_past_due = more->days_past_due;
    }
}

int32_t tl_figures_days_late(const struct tl_payer_figures *figures, int32_t day)
{
    const int32_t days = figures->days_past_due > 0 ? tl_days_late(figures->due_on, day) : 0;

    return days > figures->days_past_due ? days : figures->days_past_due;
}

struct payer_adder {
    struct tl_positions *all;
    const struct tl_payer_debts *payer;
    const struct tl_payer_debt *asked;
    struct tl_payer_figures sum;
};

static bool add_if_shared(void *host, const struct tl_receivable *item)
{
    struct payer_adder *a = host;
    const struct tl_payer_debt *debt =
        TL_FIND(a->payer->item, a->payer->count, tl_id_order, &item->c.id);

    if (debt != NULL && tl_payer_debts_share(a->asked, debt)) {
        const struct tl_payer_figures one =
            figures_of(item, debt->position.covered_minor - debt->position.applied_minor,
                       tl_pending_of(a->all, &item->c.id));

        tl_figures_add(&a->sum, &one);
    }
    return true;
}

struct tl_payer_figures tl_figures(struct tl_positions *all, const struct tl_id *case_id)
{
    struct payer_adder a = {.all = all, .asked = tl_position_debt(all, case_id)};
    struct tl_receivables_query query = {.nonzero = true};

    if (a.asked == NULL)
        return a.sum;
    a.payer = all->payer;
    if (tl_json_count(a.payer->customers) == 0)
        tl_receivables_each(all->book,
                            &(struct tl_receivables_query){.case_id = TL_ID_TEXT(case_id)},
                            add_if_shared, &a);
    TL_EACH_ITEM (customer, a.payer->customers) {
        query.customer = tl_json_chars(customer);
        tl_receivables_each(all->book, &query, add_if_shared, &a);
    }
    return a.sum;
}

/* ---- all cases ---- */

struct figures_walk {
    struct tl_json *offsets;
    struct tl_json *pending;
    tl_figures_visit *visit;
    void *host;
};

static bool show_figures(void *host, const struct tl_receivable *item)
{
    const struct figures_walk *walk = host;
    const struct tl_payer_figures figures =
        figures_of(item, tl_json_get_int(walk->offsets, item->case_id),
                   tl_json_get_int(walk->pending, item->case_id));

    return walk->visit(walk->host, item, &figures);
}

void tl_figures_each(struct tl_casebook *book, struct tl_records *records,
                     const struct tl_receivables_query *query, tl_figures_visit *visit, void *host)
{
    struct tl_positions positions = {.records = records, .book = book};
    struct figures_walk walk = {tl_positions_offsets(&positions), tl_json_object(), visit, host};
    struct tl_receivables_query cases = *query;

    /* An overpayment ends an agency's placement.  While that credit lowers what is owed on another
     * account, it needs a row, or the totals would not add up. */
    cases.with_credit = tl_json_pair_first(walk.offsets).key != NULL ? walk.offsets : NULL;
    if (records != NULL && records->db != NULL)
        TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_BOOKS_DOUBT)
            tl_json_set_int(walk.pending, TL_ID_TEXT(hold->debt),
                            tl_pending_of(&positions, hold->debt));
    tl_positions_free(&positions);
    tl_receivables_each(book, &cases, show_figures, &walk);
    tl_json_free(walk.offsets);
    tl_json_free(walk.pending);
}

void tl_figures_set(struct tl_json *row, const struct tl_payer_figures *figures)
{
    TL_SET(row, TL_INT("currency", figures->currency), TL_INT("open", figures->open),
           TL_INT("net_minor", figures->balance_minor),
           TL_INT("past_due_minor", figures->past_due_minor),
           TL_INT("disputed_minor", figures->disputed_minor),
           TL_INT("net_owed_minor", figures->owed_minor),
           TL_INT("not_due_minor", figures->not_due_minor),
           TL_INT("pending_minor", figures->pending_minor),
           TL_INT("credit_left_minor", figures->credit_minor));
}

/* ---- the last contact ---- */

/* The ledger lacks a message on the debts that it only mentions, so the records are asked too. */
int32_t tl_last_contact(struct tl_casebook *book, struct tl_records *records, const char *case_id)
{
    const int64_t recorded = tl_db_number(
        book->db,
        "SELECT day FROM contact WHERE case_id = ? AND outcome IS DISTINCT FROM 'bounced' AND about"
        " IS DISTINCT FROM 'undeliverable' ORDER BY day DESC LIMIT 1",
        TL_VALUES(case_id), TL_DATE_NONE);

    if (records == NULL || records->db == NULL)
        return (int32_t)recorded;
    return (int32_t)tl_db_number(
        records->db,
        "SELECT m.day FROM message_case c CROSS JOIN message m WHERE c.case_id = ? AND m.id ="
        " c.message AND m.state = 'sent' AND m.day > ? ORDER BY m.day DESC LIMIT 1",
        TL_VALUES(case_id, recorded), recorded);
}
