/* Counts what followed the messages of a period. */
#include "tl/funnel.h"

#include "debtor/activity.h"

#include "base/today.h"
#include "journal.h"
#include "pipeline/ways.h"
#include "result/emit.h"

static const struct tl_column columns[] = {TL_COLUMN("channel", "by", WORD, .rank = 1),
                                           TL_COLUMN("step", "what", WORD, .rank = 2),
                                           TL_COLUMN("messages", "messages", NUMBER),
                                           TL_COLUMN("customers", "sent to", NUMBER, .rank = 3),
                                           TL_COLUMN("signed_in", "signed in", NUMBER, .rank = 5),
                                           TL_COLUMN("agreed", "agreed", NUMBER, .rank = 6),
                                           TL_COLUMN("paid", "paid", NUMBER, .rank = 4),
                                           TL_COLUMN("disputed", "disputed", NUMBER, .rank = 7),
                                           TL_COLUMN("opted_out", "opted out", NUMBER, .rank = 8),
                                           TL_COLUMN_END};
#define FIRST_FIGURE 2u
const struct tl_shape tl_funnel_shape = {
    "send.funnel",
    "From message to payment",
    {{.list = true,
      .columns = columns,
      .empty = "No message with a link went out in those days."}}};

#define WHO(CONDITION, NAME) ", count(DISTINCT CASE WHEN " CONDITION " THEN customer END) AS " NAME
#define DID(KINDS)           "id IN (SELECT message FROM debtor_deed WHERE kind IN (" KINDS "))"
/* In the order of the columns. */
/* clang-format off */
#define FIGURES \
    "count(*) AS messages, count(DISTINCT customer) AS customers" \
    WHO(DID("'" TL_DEED_SIGN_IN "'"), "signed_in") \
    WHO(DID("'plan', 'settlement'"), "agreed") \
    WHO(DID("'payment'"), "paid") \
    WHO(DID("'dispute'"), "disputed") \
    WHO("id IN (SELECT message FROM inbound WHERE kind IN (?, ?))", "opted_out") \
    " FROM message WHERE day >= ? AND day <= ? AND state = '" TL_SENT "' AND" \
    " id IN (SELECT message FROM debtor_link)"
/* clang-format on */

/* way or -1, step, and the figures */
static void take_row(struct tl_json *rows, const struct tl_db_row *row)
{
    const int64_t way = tl_row_int(row, "way");
    struct tl_json *out =
        TL_OBJECT(TL_STR("channel", way < 0 ? "all" : tl_ways[(uint64_t)way % TL_ALL_WAYS].word));

    if (way >= 0)
        tl_json_set(out, "step", tl_json_text(tl_row_bytes(row, "step")));
    for (size_t i = FIRST_FIGURE; columns[i].key != NULL; i++)
        tl_json_set_int(out, columns[i].key, row->cell[i].number);
    tl_json_add(rows, out);
}

enum tl_status tl_funnel(struct tl_workspace *ws, const struct tl_funnel_request *request,
                         struct tl_sink *sink, struct tl_why *why)
{
    const int32_t until = request->until.given ? request->until.days : tl_today();
    const int32_t since = request->since.given ? request->since.days : until - TL_FUNNEL_DAYS + 1;
    const struct tl_cell cells[] = {tl_cell_int(TL_INBOUND_OPT_OUT),
                                    tl_cell_int(TL_INBOUND_WRONG_PERSON), tl_cell_int(since),
                                    tl_cell_int(until)};
    struct tl_records *records;
    struct tl_json *rows;
    enum tl_status status;

    if (since > until)
        return tl_why_field(why, TL_ERR_USAGE, "since", "the first day is after the last");
    status = tl_messages_open(ws, NULL, &records, why);
    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    TL_EACH_ROW (row, records->db,
                 "SELECT way, step, " FIGURES " GROUP BY way, step ORDER BY 3 DESC, 1, 2", cells, 4)
        take_row(rows, row);
    if (tl_json_count(rows) > 0)
        TL_FEW_ROWS (row, records->db, "SELECT -1 AS way, '' AS step, " FIGURES, cells, 4)
            take_row(rows, row);
    status = tl_db_status(records->db, why);
    return tl_emit_if_ok(status, sink, &tl_funnel_shape, &rows, why);
}
