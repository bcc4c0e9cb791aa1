/* Says what is odd about a payment that a person has typed. */
#include "timeline.h"

#include "base/date_read.h"
#include "base/today.h"
#include "db/db_json.h"

#define OF_CASE "case_now c%s WHERE c.case_id = ?"
#define OF_CUSTOMER                                                                                \
    "name n CROSS JOIN case_now c%s WHERE c.case_id = n.case_id AND c.party <> 0 AND n.customer "  \
    "= ?"

struct doubting {
    struct tl_timeline t;
    const struct tl_doubts_request *request;
    struct tl_line line;
};

/* The first cell is left for the case or the customer, and the second for the currency. */
static struct tl_json *rows_of(const struct doubting *d, const char *columns, const char *join,
                               const char *rest, struct tl_cell *cells, size_t count)
{
    const bool whole = d->request->customer && d->t.customer != NULL && !d->t.shared;
    char from[200];
    char sql[700];

    cells[0] = tl_cell_text(whole ? d->t.customer : d->t.hex);
    cells[1] = tl_cell_int(d->t.c.currency);
    (void)snprintf(from, sizeof from, whole ? OF_CUSTOMER : OF_CASE, join);
    (void)snprintf(sql, sizeof sql, "SELECT %s FROM %s AND c.currency = ?%s", columns, from, rest);
    return tl_db_json_rows(d->t.book->db, sql, cells, count);
}

static void doubt_by_debts(struct doubting *d)
{
    struct tl_cell cells[2];
    struct tl_json *rows = rows_of(d,
                                   "CAST(sum(CASE WHEN c.ended = 0 THEN c.owed_minor ELSE 0 END) AS"
                                   " BIGINT) AS owed_minor, min(c.opened_on) AS opened_on",
                                   "", "", cells, 2);
    const struct tl_json *debts = tl_json_at(rows, 0);
    int32_t opened_on;

    if (d->request->amount_minor > tl_json_get_int(debts, "owed_minor")) {
        tl_line_money(&d->line, d->request->amount_minor);
        tl_line_fill(&d->line, " is more than the {owed_minor} that is owed. ", debts);
    }
    if (tl_date_parse(tl_bytes_str(tl_json_get_str(debts, "opened_on")), &opened_on) &&
        d->request->paid_on < opened_on) {
        tl_line_day(&d->line, d->request->paid_on);
        tl_line_fill(&d->line, " is before the invoice date, {opened_on}. ", debts);
    }
    tl_json_free(rows);
}

/* False: it is a repeat of a payment that stands. */
static bool doubt_by_payments(struct doubting *d)
{
    char paid_on[TL_DATE_TEXT];
    char today[TL_DATE_TEXT];
    struct tl_cell cells[4];
    struct tl_json *rows;
    bool is_new = true;

    tl_date_text(paid_on, d->request->paid_on);
    tl_date_text(today, tl_today());
    cells[2] = tl_cell_text(paid_on);
    cells[3] = tl_cell_text(today);
    rows = rows_of(d,
                   "p.payment, p.paid_on, CAST(sum(p.amount_minor) AS BIGINT) AS"
                   " amount_minor",
                   " CROSS JOIN payment p CROSS JOIN leaf l",
                   " AND p.case_id = c.case_id AND l.leaf = p.leaf GROUP BY p.payment, p.paid_on"
                   " HAVING sum(p.amount_minor) > 0 AND (p.paid_on = ? OR max(l.recorded) >= ?)"
                   " ORDER BY max(p.leaf) DESC",
                   cells, 4);
    for (size_t i = 0; d->request->ref != NULL && i < tl_json_count(rows); i++)
        is_new =
            is_new && !tl_bytes_eq(tl_bytes_str(tl_json_get_str(tl_json_at(rows, i), "payment")),
                                   tl_bytes_str(d->request->ref));
    if (tl_json_count(rows) > 0)
        tl_line_fill(&d->line,
                     "A payment of {amount_minor} on {paid_on} is already recorded. This one would "
                     "be added to it; to correct that one, have it reversed. ",
                     tl_json_at(rows, 0));
    tl_json_free(rows);
    return is_new;
}

enum tl_status tl_payment_doubts(struct tl_workspace *ws, const struct tl_doubts_request *request,
                                 struct tl_why *why)
{
    struct doubting d = {.request = request};
    enum tl_status status = tl_timeline_open(&d.t, ws, &request->name, why);
    bool is_new = false;

    if (status == TL_OK) {
        d.line.currency = d.t.c.currency;
        doubt_by_debts(&d);
        is_new = doubt_by_payments(&d);
    }
    status = tl_timeline_close(&d.t, status, why);
    if (status != TL_OK || !is_new || d.line.text[0] == '\0')
        return status;
    return tl_why_field(why, TL_ERR_USAGE, "sure", "%sCorrect this payment, or confirm it below",
                        d.line.text);
}
