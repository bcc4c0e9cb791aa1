/* Counts what each reactivation campaign brought. */
#include "db/db_json.h"
#include "reporting/campaign_rows.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/campaigns.h"

static const struct tl_column columns[] = {
    TL_COLUMN("campaign", "campaign", TEXT, .rank = 1),
    TL_COLUMN("started_on", "started", DATE, .rank = 3),
    TL_COLUMN("percent", "offer %", NUMBER, .rank = 3, .sparse = true),
    TL_COLUMN("debts", "debts", NUMBER, .rank = 1),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 1),
    TL_COLUMN("offers", "offers", NUMBER, .rank = 2),
    TL_COLUMN("waiting", "to come", NUMBER, .rank = 2),
    TL_COLUMN("paying", "paid", NUMBER, .rank = 2),
    TL_COLUMN("recovered_minor", "recovered", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 1),
    TL_COLUMN_END};
const struct tl_shape tl_campaigns_shape = {
    "campaigns",
    "Reactivation campaigns",
    {{.list = true, .empty = "No campaign has started.", .columns = columns}}};

/* A payment counts by the day it was made, so a reversal goes with it.  What an agency collects is
 * the agency's. */
/* clang-format off */
#define NO_LATER(before)                                                                           \
    " AND NOT EXISTS (SELECT 1 FROM campaign l WHERE l.case_id = m.case_id AND l.leaf > m.leaf"    \
    " AND l.offers > 0 AND " before " AND " TL_CAMPAIGN_COUNTS("l") ")"
static const char results[] =
    "SELECT name AS campaign, min(date) AS started_on, nullif(max(percent), 0) AS percent,"
    " count(*) AS debts, CAST(sum(balance_minor) AS INTEGER) AS balance_minor,"
    " CAST(sum(sent) AS INTEGER) AS offers, CAST(sum(waits) AS INTEGER) AS waiting,"
    " CAST(sum(CASE WHEN paid > 0 THEN 1 ELSE 0 END) AS INTEGER) AS paying,"
    " CAST(sum(paid) AS INTEGER) AS recovered_minor, currency FROM"
    " (SELECT m.name, m.date, m.percent, m.balance_minor, c.currency,"
    " CASE WHEN m.until_on >= g.closed_on THEN 1 ELSE 0 END AS waits,"
    " (SELECT count(*) FROM leaf t WHERE t.case_id = m.case_id AND t.leaf > m.leaf AND t.void = 0"
    " AND t.type = 'SETTLEMENT_OFFER' AND t.author = c.owner" NO_LATER("l.leaf < t.leaf") ") AS sent,"
    " (SELECT coalesce(sum(p.amount_minor), 0) FROM payment p WHERE p.case_id = m.case_id AND"
    " p.placement IS NULL AND p.paid_day > m.day AND p.paid_day <= m.day + "
    TL_CAMPAIGN_SQL(TL_CAMPAIGN_DAYS) NO_LATER("l.day < p.paid_day") ") AS paid"
    " FROM campaign m JOIN case_now c ON c.case_id = m.case_id CROSS JOIN progress g WHERE"
    " c.owner = g.member AND m.offers > 0 AND " TL_CAMPAIGN_COUNTS("m") ") r"
    " GROUP BY name, currency ORDER BY 2 DESC, 1, currency";
/* clang-format on */

enum tl_status tl_campaigns_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);
    struct tl_json *rows;

    if (status != TL_OK)
        return status;
    rows = tl_db_json_rows(book->db, results, NULL, 0);
    status = tl_casebook_status(book, why);
    return tl_emit_if_ok(status, sink, &tl_campaigns_shape, &rows, why);
}
