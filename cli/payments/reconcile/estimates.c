/* Reads the list payer by payer (workspace/payer_books.h), and stores its rows as they came. */
#include "plan.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "import/books_follow.h"
#include "records/payers.h"
#include "records/restores.h"

#define NAMED_MAX 10u /* in warnings; one more counts the rest */

/* ---- what the list states ---- */

/* The list speaks for the debt, and its row can be used. */
static bool states(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                   const struct tl_case *c)
{
    return tl_list_debt_in_scope(r, debt) && !debt->ambiguous && c->owner == r->self &&
           !tl_list_debt_is_newer(r, debt, c) &&
           (debt->item == NULL ||
            (tl_list_item_fits(debt->item) && debt->item->currency == c->currency));
}

static void state_new(struct tl_list_debt *debt)
{
    const struct tl_open_item *item = debt->item;

    debt->is_stated = item != NULL && tl_list_item_fits(item);
    debt->is_busy = false;
    debt->estimate = (struct tl_list_estimate){.decides = false};
    debt->row = (struct tl_stated_row){.case_id = debt->id, .settled_on = TL_DATE_NONE};
    debt->row.explained = debt->closed != NULL && (debt->closed->reason == TL_SKIP_VOID ||
                                                   debt->closed->reason == TL_SKIP_WRITTEN_OFF);
    if (item == NULL)
        return;
    debt->row.line = item->line;
    debt->row.open_minor = item->open_minor;
    debt->row.explained = item->written_off_minor != 0;
    debt->row.is_memo = item->kind == TL_OPEN_CREDIT_MEMO;
    debt->row.is_new = true;
    debt->row.opened_on = item->issued_on;
    if (item->kind == TL_OPEN_INVOICE)
        debt->row.billed_minor = tl_greater(item->original_minor, item->open_minor);
}

static void state_case(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    const struct tl_listing_sums sums = tl_listing_sums(c);
    const bool doubted = tl_json_get(r->doubted, TL_ID_TEXT(&debt->id)) != NULL;

    if (c->undone)
        return;
    debt->is_stated = states(r, debt, c);
    debt->row.is_new = false;
    debt->row.settled_on = r->run.list_on - 1;
    if (sums.ahead_on != TL_DATE_NONE && sums.ahead_on <= r->run.list_on)
        debt->row.settled_on = sums.ahead_on - 1;
    debt->has_moves = tl_case_has_moves(c) || doubted;
    debt->is_busy = sums.listed_minor != debt->row.open_minor || sums.ahead_on != TL_DATE_NONE ||
                    sums.own_minor < 0 || doubted || r->live != NULL;
}

/* ---- payer by payer ---- */

struct payer_row {
    struct tl_list_debt *debt;
    const char *payer;
    uint32_t currency;
};

TL_ORDER(by_payer, struct payer_row, TL_ASC(currency), TL_ASC(payer),
         a->payer[0] == '\0' ? TL_ASC(debt->id) : 0);
TL_ORDER(in_order, struct payer_row, by_payer(a, b), TL_ASC(debt->id));

static struct tl_stated_list stated_list(const struct tl_reconcile *r)
{
    return (struct tl_stated_list){r->run.source,
                                   r->run.number,
                                   r->restores,
                                   r->run.list_on,
                                   (int32_t)r->terms.lag_days,
                                   r->terms.with_credits,
                                   .live = r->live != NULL};
}

static void estimates_take(struct tl_reconcile *r, const struct payer_row *row, size_t count,
                           const struct tl_payer_books *b)
{
    const struct tl_list_debt *memo = NULL;

    for (size_t i = 0; i < count; i++) {
        const size_t place = tl_payer_books_find(b, &row[i].debt->id);
        struct tl_list_estimate *e = &row[i].debt->estimate;

        if (place == TL_READING_NOWHERE)
            continue;
        e->account = b->reading.account[place];
        e->decides = tl_payer_books_decide(b, place);
        if (row[i].debt->row.is_new && e->account.is_memo && e->account.figure_minor < 0)
            memo = row[i].debt;
        if (e->account.booked_on != TL_READING_NOWHERE)
            e->booked_on = tl_list_debt_find(r, &b->item[e->account.booked_on].case_id);
    }
    for (size_t i = 0; i < count; i++)
        row[i].debt->estimate.memo = memo;
    for (size_t i = 0; i < b->reading.moves; i++) {
        const struct tl_reading_move *m = &b->reading.move[i];

        if (m->new_id)
            TL_APPEND(r->answer, r->answers, r->answer_cap,
                      (struct tl_list_answer){b->item[m->account].case_id, m->on, m->minor,
                                              TL_BOOKS_HAVE_BY_ID, r->run.list_on});
    }
}

/* The contract reads the rows by itself if the ledger has no movement for the payer, and nothing is
 * to be read if the payer is as it was.  A poll may leave out the debts that have movements. */
static void payer_read(struct tl_reconcile *r, const struct payer_row *row, size_t count,
                       struct tl_stated_row *stated)
{
    struct tl_stated_list list = stated_list(r);
    const struct tl_list_debt *known = NULL;
    struct tl_payer_books *books;
    bool has_moves = tl_list_is_partial(r);
    bool busy = false;
    bool falls = false;

    for (size_t i = 0; i < count; i++) {
        const struct tl_list_debt *debt = row[i].debt;

        stated[list.rows++] = debt->row;
        known = known == NULL && !debt->row.is_new ? debt : known;
        has_moves = has_moves || debt->has_moves;
        busy = busy || debt->is_busy || debt->row.is_new;
        falls = falls || debt->row.open_minor <
                             (debt->row.is_new ? debt->row.billed_minor : debt->bought_minor);
    }
    for (size_t i = 0; i < count; i++)
        row[i].debt->estimate.payer_falls = falls;
    if (!busy || !has_moves)
        return;
    tl_json_set_int(r->settled, TL_ID_TEXT(known != NULL ? &known->id : &row->debt->id), 1);
    if (known == NULL)
        return;
    list.row = stated;
    books = tl_payer_books_read(r->records, r->book, &known->id, &list);
    estimates_take(r, row, count, books);
    tl_payer_books_free(books);
    for (size_t i = 0; i < count; i++) {
        row[i].debt->estimate.payer = known;
        if (tl_json_get(r->doubted, TL_ID_TEXT(&row[i].debt->id)) != NULL)
            tl_json_set_int(r->settled, TL_ID_TEXT(&row[i].debt->id), 0);
    }
    tl_json_set_int(r->settled, TL_ID_TEXT(&known->id), 1);
}

static void payers_read(struct tl_reconcile *r)
{
    struct tl_json *payers = tl_payers_load(r->records, NULL);
    struct payer_row *row = tl_mem_new(r->debts + 1u, sizeof *row);
    struct tl_stated_row *stated = tl_mem_new(r->debts + 1u, sizeof *stated);
    size_t rows = 0;

    for (struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++) {
        const struct tl_open_item *item = debt->item;

        if (debt->is_stated && !tl_list_debt_moves(debt))
            row[rows++] = (struct payer_row){
                debt,
                tl_payer_of(payers, item != NULL
                                        ? tl_list_customer_key(&r->list.customers[item->customer])
                                        : debt->customer),
                item != NULL ? item->currency : debt->currency};
    }
    TL_SORT(row, rows, in_order);
    for (size_t from = 0, to = 0; from < rows; from = to) {
        while (to < rows && by_payer(&row[from], &row[to]) == 0)
            to++;
        payer_read(r, &row[from], to - from, stated);
    }
    tl_mem_free(stated);
    tl_mem_free(row);
    tl_json_free(payers);
}

enum tl_status tl_list_estimates_find(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status;

    tl_json_free(r->doubted);
    tl_json_free(r->settled);
    r->doubted = tl_books_doubted_cases(r->records);
    r->settled = tl_json_object();
    r->answers = 0;
    r->restores = tl_restores_count(r->records);
    for (size_t i = 0; i < r->debts; i++)
        state_new(&r->debt[i]);
    status = tl_list_cases_each(r, state_case, why);
    if (status == TL_OK)
        payers_read(r);
    return status == TL_OK ? tl_databases_status(r->book, r->records->db, why) : status;
}

/* ---- recording ---- */

static bool is_recorded(const struct tl_list_debt *debt)
{
    return debt->is_stated && !tl_list_debt_is_blocked(debt) && !debt->denied &&
           !debt->difference.too_old;
}

void tl_list_rows_keep(struct tl_reconcile *r)
{
    const struct tl_stated_list list = stated_list(r);

    for (const struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++)
        if (is_recorded(debt))
            tl_stated_row_keep(r->records, &list, r->book_next, &debt->row);
        else if (debt->estimate.payer != NULL) /* a correction would record it all the same */
            tl_json_set_int(r->settled, TL_ID_TEXT(&debt->estimate.payer->id), 0);
    /* A debt that moves can be read with its new customer's only afterward. */
    for (const struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++)
        if (debt->has_moves && tl_list_debt_moves(debt) && is_recorded(debt))
            tl_json_set_int(r->settled, TL_ID_TEXT(&debt->id), 1);
    for (size_t i = 0; i < r->answers; i++)
        if (is_recorded(tl_list_debt_find(r, &r->answer[i].case_id)))
            tl_list_answer_keep(r->records, &r->answer[i]);
}

enum tl_status tl_list_payers_settle(struct tl_reconcile *r, struct tl_why *why)
{
    return tl_books_settle(r->ws, r->settled, why);
}

/* ---- what the bookkeeper has to do ---- */

void tl_list_estimates_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    size_t count = 0;

    for (const struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++) {
        const struct tl_reading_account *a = &debt->estimate.account;

        if (a->ask[TL_ASK_PAYMENT].minor > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "your books seem to lack %s that was paid on '%s' on %s; it is not asked for "
                    "again, so enter it there, or answer the question about it",
                    TL_MONEY(a->ask[TL_ASK_PAYMENT].minor, debt->currency, TL_MONEY_FULL),
                    debt->number, TL_DATE(a->ask[TL_ASK_PAYMENT].on));
        if (a->ask[TL_ASK_RETURN].minor > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "your books still lack %s that was refunded or came back on '%s' on %s; enter "
                    "it there, and do not refund it twice",
                    TL_MONEY(a->ask[TL_ASK_RETURN].minor, debt->currency, TL_MONEY_FULL),
                    debt->number, TL_DATE(a->ask[TL_ASK_RETURN].on));
        if (a->income_minor > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "%s that the list has as unapplied paid for a write-off, or for fees or "
                    "interest, on '%s'; it is not the customer's credit, so book it as income",
                    TL_MONEY(a->income_minor, debt->currency, TL_MONEY_FULL), debt->number);
        if (a->kept_minor < 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "the list still has %s on '%s' that an agency collected and kept; it is not "
                    "asked for again, so book the commission in the accounting system",
                    TL_MONEY(-a->kept_minor, debt->currency, TL_MONEY_FULL), debt->number);
    }
    if (count > NAMED_MAX)
        tl_warn(listener, NULL, "more amounts that your books lack: %zu", count - NAMED_MAX);
}
