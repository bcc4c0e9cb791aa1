/* Lists every open debt with its next step or its reason to wait. */
#include "list.h"

#include "base/tell.h"
#include "records/labels.h"
#include "reporting/money_waits.h"
#include "reporting/says_paid.h"
#include "result/emit.h"
#include "workspace/customer_holds.h"
#include "workspace/inside.h"

/* In the order of the query. */
static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 6),
    TL_COLUMN("next_step", "next step", WORD, .rank = 3),
    TL_COLUMN("next_step_on", "on", DATE, .rank = 4),
    TL_COLUMN("next_step_owner", "taken by", WORD, .in = TL_IN_DATA),
    TL_COLUMN("member", "member", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("rule", "rule", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("waits_for", "waits for", WORD, .rank = 5),
    TL_COLUMN("waits_until", "until", DATE, .rank = 7),
    TL_COLUMN("waits_detail", "detail", TEXT, .in = TL_IN_DATA),
    TL_TIME_BARRED_COLUMN,
    TL_EXTINGUISHED_COLUMN,
    TL_COLUMN_END};
const struct tl_shape tl_work_next_shape = {
    "work.next", "Next steps", {{.list = true, .empty = "No debt is open.", .columns = columns}}};

#define OPEN                                                                                       \
    " FROM next_step x JOIN case_now c ON c.case_id = x.case_id CROSS JOIN progress p"             \
    " LEFT JOIN name n ON n.case_id = x.case_id"                                                   \
    " WHERE c.party <> 0 AND p.member IN (c.owner, c.holder)"
#define PAUSED "x.says_paid_until > p.closed_on AND x.waits_for IS DISTINCT FROM 'dispute'"
#define ON_WAY "coalesce(x.waits_for, 'task') = 'task' AND " TL_BOOK_MONEY_ON_WAY("x.case_id")
#define MONEY_WAITS                                                                                \
    "coalesce(x.waits_for, 'task') IN ('task', 'payment_on_way') AND " TL_BOOK_MONEY_WAITS(        \
        "x.case_id", "n.customer")

static void tell_gaps(const struct tl_listener *listener, struct tl_casebook *book)
{
    int64_t gaps =
        tl_db_number(book->db, "SELECT count(*)" OPEN " AND x.waits_for = 'no_rule'", NULL, 0, 0);
    int64_t aside =
        tl_db_number(book->db, "SELECT count(*)" OPEN " AND x.waits_for = 'set_aside'", NULL, 0, 0);

    if (gaps > 0)
        tl_warn(listener, "no_rule",
                "the policy has no further step for %" PRId64 " of these debts", gaps);
    if (aside > 0)
        tl_warn(listener, "set_aside",
                "the ledger has set aside %" PRId64
                " of these debts: their timers kept falling due",
                aside);
}

enum tl_status tl_work_next(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_hold_gaps gaps = {0};
    struct tl_outlook *outlook;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_work_next_shape, why);
    if (status != TL_OK)
        return status;
    outlook = tl_outlook_with_facts(ws);
    tl_hold_gaps_open_in(&gaps, ws, book);
    TL_EACH_ROW (
        row, book->db,
        "SELECT x.case_id, n.number, n.customer, c.currency, c.owed_minor, x.step, x.due_on,"
        " x.owner, x.member, x.rule, CASE WHEN " PAUSED " THEN '" TL_SAYS_PAID_ACT
        "' WHEN " MONEY_WAITS " THEN 'bank_inbox' WHEN " ON_WAY " THEN 'payment_on_way' ELSE"
        " x.waits_for END AS waits_for, CASE WHEN " PAUSED " THEN x.says_paid_until ELSE"
        " x.until_on END AS until_on, x.detail, c.record" OPEN
        " ORDER BY x.due_on IS NULL, x.due_on, c.owed_minor DESC, x.case_id",
        NULL, 0) {
        struct tl_id id;

        if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
            tl_hold_gaps_count(&gaps, tl_row_cell(row, "customer"), tl_row_cell(row, "number"),
                               &id);
        status = tl_emit_row(sink, 0, tl_work_case_row(book, outlook, columns, row), why);
        if (status != TL_OK)
            break;
    }
    if (status == TL_OK)
        status = tl_outlook_status(outlook, why);
    tl_outlook_free(outlook);
    tl_hold_gaps_warn(&gaps, tl_workspace_listener(ws));
    tl_hold_gaps_close(&gaps);
    if (status != TL_OK)
        return status;
    tell_gaps(tl_workspace_listener(ws), book);
    tl_work_tell_day(tl_workspace_listener(ws), book);
    status = tl_why_wrap(why, tl_db_status(book->db, why), "cannot read the reporting database");
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}
