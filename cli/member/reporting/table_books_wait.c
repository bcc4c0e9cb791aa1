/* Table books_wait: the member's open debts whose deadlines depend on how far its books reach. */
#include "policies.h"
#include "table.h"

#include "tl/basics.h"
#include "tl/deadlines.h"

static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db, "DELETE FROM books_wait WHERE " TL_BOOK_IN_BATCH, batch, 2);
}

/* The last day on which a deadline went against the debtor without waiting for the books. */
static int32_t judged_on(const struct tl_policy *policy, const struct tl_case *c)
{
    const int32_t day =
        tl_later(c->broken_promise_on, c->fee_minor > 0 ? c->penalty_on : TL_DATE_NONE);

    if (policy->confirm_days != 0 && c->confirmed_on != TL_DATE_NONE)
        return TL_DATE_NONE;
    return tl_later(day, c->broken_deal != TL_DEAL_NONE ? c->broken_deal_on : TL_DATE_NONE);
}

static int32_t agreed_on(const struct tl_case *c)
{
    return c->deal == TL_DEAL_PLAN ? c->deal_next_on : c->promise_on;
}

static struct tl_cell day_cell(int32_t day)
{
    return day == TL_DATE_NONE ? tl_cell_text(NULL) : tl_cell_int(day);
}

static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);
    const bool asks = tl_settlement_is_in_doubt(c) ||
                      (c->broken_deal != TL_DEAL_NONE && c->unexplained_minor < 0);
    const bool watched = asks || c->covered_minor > 0 || c->shared_minor != 0;
    int32_t next_on;

    if (policy == NULL || tl_case_ended(c))
        return;
    next_on = tl_deadlines_of(policy, c).next_on;
    if (next_on != TL_DATE_NONE || judged_on(policy, c) != TL_DATE_NONE || watched)
        tl_db_put(book->db,
                  "INSERT INTO books_wait (case_id, next_on, judged_on, confirmed, watched, "
                  "agreed_on) VALUES"
                  " (?, ?, ?, ?, ?, ?)",
                  TL_VALUES(*case_id, day_cell(next_on), day_cell(judged_on(policy, c)),
                            c->confirmed_on != TL_DATE_NONE, watched, day_cell(agreed_on(c))));
}

const struct tl_table tl_table_books_wait = {
    /* next_on: its first deadline that is not confirmed.  confirmed: the ledger has a day for its
     * books.  watched: it has cover, or a decrease that may be an agreed payment.  agreed_on: its
     * plan or promise is judged next. */
    .tables = "CREATE TABLE IF NOT EXISTS books_wait (case_id TEXT PRIMARY KEY, next_on INTEGER,"
              " judged_on INTEGER, confirmed INTEGER NOT NULL, watched INTEGER NOT NULL, agreed_on "
              "INTEGER);",
    .renew = renew,
    .stand = stand};
