/* Lists the security log. */
#include "tl/security.h"

#include "result/emit.h"
#include "tokens/tables.h"
#include "workspace/inside.h"

#include "tl/basics.h"

static const struct tl_column columns[] = {TL_COLUMN("time", "time", TIME, .rank = 1),
                                           TL_COLUMN("act", "event", WORD, .rank = 1),
                                           TL_COLUMN("subject", "about", TEXT, .rank = 1),
                                           TL_COLUMN("actor", "by", TEXT, .rank = 1),
                                           TL_COLUMN("address", "from", TEXT, .rank = 2),
                                           TL_COLUMN("cursor", "cursor", TEXT, .in = TL_IN_JSON),
                                           TL_COLUMN_END};
static const struct tl_shape shape = {
    "staff.security", "Security log", {{.list = true, .empty = "No events.", .columns = columns}}};

static struct tl_json *row_of(const struct tl_db_row *row)
{
    struct tl_json *event = tl_json_object();

    tl_token_set_time(event, "time", tl_row_int(row, "time_ms") / 1000);
    TL_SET(event, TL_BYTES("act", tl_row_bytes(row, "act")),
           TL_BYTES("subject", tl_row_bytes(row, "subject")),
           TL_BYTES("actor", tl_row_bytes(row, "actor")),
           TL_BYTES("address", tl_row_bytes(row, "address")),
           TL_BYTES("cursor", tl_row_bytes(row, "id")));
    return event;
}

enum tl_status tl_security_log(struct tl_workspace *ws,
                               const struct tl_security_log_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    const int64_t day_ms = (int64_t)TL_DAY_S * 1000;
    const char *before = request->before != NULL ? request->before : "~";
    int64_t end_ms = request->until.given ? (request->until.days + 1) * day_ms - 1 : INT64_MAX;
    struct tl_records *records;
    struct tl_json *rows;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    end_ms = tl_db_number(records->db, "SELECT time_ms FROM security_event WHERE id = ?",
                          TL_VALUES(before), end_ms);
    TL_EACH_ROW (row, records->db,
                 "SELECT * FROM security_event WHERE time_ms BETWEEN ? AND ? AND (time_ms < ? OR"
                 " id < ? OR ? = '~') ORDER BY time_ms DESC, id DESC LIMIT ?",
                 TL_VALUES(request->since.given ? request->since.days * day_ms : 0, end_ms, end_ms,
                           before, before, request->limit != 0 ? request->limit : INT64_MAX))
        tl_json_add(rows, row_of(row));
    return tl_emit_if_ok(tl_db_status(records->db, why), sink, &shape, &rows, why);
}
