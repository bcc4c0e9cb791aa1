/* Lists the reads of personal data by people and by tokens, as one log. */
#include "tl/basics.h"
#include "tl/compliance.h"

#include "base/today.h"
#include "result/emit.h"
#include "staff/account.h"
#include "tokens/tables.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#define ID_BYTES 16u

static const struct tl_column columns[] = {
    TL_COLUMN("time", "time", TIME, .rank = 1),
    TL_COLUMN("reader", "reader", TEXT, .rank = 1),
    TL_COLUMN("login", "login", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("through", "through", WORD, .rank = 4), /* page or api */
    TL_COLUMN("what", "what", TEXT, .rank = 2),
    TL_COLUMN("purpose", "purpose", WORD, .sparse = true),
    TL_COLUMN("refused", "refused", FLAG, .sparse = true),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("cases", "cases in view", NUMBER, .rank = 3),
    TL_COLUMN("cursor", "cursor", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape tl_reads_shape = {
    "compliance.reads",
    "Reads of personal data",
    {{.list = true, .empty = "No reads.", .columns = columns}}};
enum { TIME, ID, READER, LOGIN, THROUGH, WHAT, PURPOSE, CODE, CASE, CASES };

struct query {
    const struct tl_reads_request *request;
    char sql[2048];
    struct tl_cell cell[20];
    size_t cells;
    int64_t from_ms;
    int64_t before_ms; /* with before_id, the first read that is too new */
    uint8_t before_id[ID_BYTES];
    char case_id[TL_ID_TEXT_BYTES];
};

static void add(struct query *q, const char *sql)
{
    const size_t len = strlen(q->sql);

    TL_FORMAT_INTO(q->sql + len, sizeof q->sql - len, "%s", sql);
}

static void add_with(struct query *q, const char *sql, struct tl_cell cell)
{
    add(q, sql);
    q->cell[q->cells++] = cell;
}

static void add_order(struct query *q)
{
    add_with(q, " ORDER BY 1 DESC, 2 DESC LIMIT ?",
             tl_cell_int(q->request->limit != 0 ? (int64_t)q->request->limit : INT64_MAX));
}

/* Each log is cut to the limit by its own index, before the two are merged. */
static void add_bounds(struct query *q)
{
    if (q->case_id[0] != '\0')
        add_with(q, " AND r.case_id = ?", tl_cell_text(q->case_id));
    add_with(q, " AND r.time_ms >= ?", tl_cell_int(q->from_ms));
    add_with(q, " AND r.time_ms <= ?", tl_cell_int(q->before_ms));
    add_with(q, " AND (r.time_ms < ?", tl_cell_int(q->before_ms));
    add_with(q, " OR r.id < ?)", tl_cell_blob(tl_bytes(q->before_id, ID_BYTES)));
    add_order(q);
}

static void add_people(struct query *q)
{
    add(q,
        "SELECT * FROM (SELECT r.time_ms, r.id, s.name, s.login, CAST('page' AS TEXT) AS through,"
        " r.page, CAST(NULL AS TEXT) AS purpose, 0 AS code, r.case_id, r.cases FROM staff_read r"
        " LEFT JOIN ");
    add(q, "(SELECT id, name, login FROM staff UNION ALL SELECT id, name,"
           " seat || '/' || login FROM guest_staff)");
    add(q, " s ON s.id = r.staff WHERE ");
    add(q, q->request->each_case || q->case_id[0] != '\0' ? "r.place >= 0" : "r.place = 0");
    if (q->request->staff != 0)
        add_with(q, " AND r.staff = ?", tl_cell_int(q->request->staff));
    add_bounds(q);
    add(q, ") people");
}

static void add_tokens(struct query *q)
{
    add(q, "SELECT * FROM (SELECT r.time_ms, r.id, r.name, CAST(NULL AS TEXT) AS login,"
           " CAST('api' AS TEXT) AS through, r.operation, r.purpose, r.code, r.case_id,"
           " CASE WHEN r.case_id IS NULL THEN 0 ELSE 1 END AS cases FROM token_read r WHERE 1 = 1");
    if (q->request->token != NULL)
        add_with(q, " AND r.name = ?", tl_cell_text(q->request->token));
    add_bounds(q);
    add(q, ") tokens");
}

static int64_t midnight_ms(int32_t day)
{
    const int64_t utc_s = (int64_t)day * TL_DAY_S;
    const int64_t near_s = utc_s - 60 * (int64_t)tl_local_offset_min(utc_s);

    return (utc_s - 60 * (int64_t)tl_local_offset_min(near_s)) * 1000;
}

static enum tl_status read_request(struct query *q, struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_reads_request *request = q->request;
    struct tl_id id;
    char *end;
    enum tl_status status;

    q->from_ms = request->since.given ? midnight_ms(request->since.days) : 0;
    q->before_ms = request->until.given ? midnight_ms(request->until.days + 1) : INT64_MAX;
    if (request->staff != 0 && request->token != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "token", "name a person or a token, not both");
    if (request->before != NULL) {
        q->before_ms = strtoll(request->before, &end, 10);
        if (*end != '.' || !tl_unhex(q->before_id, ID_BYTES, end + 1))
            return tl_why_field(why, TL_ERR_USAGE, "before", "the log does not have that position");
    }
    if (request->case_name == NULL)
        return TL_OK;
    status = tl_workspace_case(ws, &(struct tl_case_name){.name = request->case_name}, &id, why);
    if (status == TL_OK)
        tl_hex(q->case_id, tl_bytes(id.b, TL_ID_BYTES));
    else if (status == TL_ERR_USAGE || status == TL_ERR_NOT_FOUND)
        why->field = "case";
    return status;
}

static void set_text(struct tl_json *row, const char *key, const struct tl_cell *cell)
{
    if (cell->kind == TL_CELL_TEXT)
        tl_json_set(row, key, tl_json_text(cell->bytes));
}

static void take_read(struct tl_json *rows, const struct tl_db_row *from)
{
    struct tl_json *row = tl_json_object();
    char id[2u * ID_BYTES + 1u] = "";
    char cursor[64];

    if (from->cell[ID].bytes.len == ID_BYTES)
        tl_hex(id, from->cell[ID].bytes);
    TL_FORMAT(cursor, "%lld.%s", (long long)from->cell[TIME].number, id);
    tl_token_set_time(row, "time", from->cell[TIME].number / 1000);
    set_text(row, "reader", &from->cell[READER]);
    set_text(row, "login", &from->cell[LOGIN]);
    set_text(row, "through", &from->cell[THROUGH]);
    set_text(row, "what", &from->cell[WHAT]);
    set_text(row, "purpose", &from->cell[PURPOSE]);
    tl_json_set_flag(row, "refused", from->cell[CODE].number >= 400);
    set_text(row, "case", &from->cell[CASE]);
    tl_json_set_int(row, "cases", from->cell[CASES].number);
    tl_json_set_str(row, "cursor", cursor);
    tl_json_add(rows, row);
}

/* Finding a number starts an operation on the records, so it cannot be done during the query. */
static enum tl_status emit_named(struct tl_workspace *ws, const struct tl_json *rows,
                                 struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = tl_emit_begin(sink, &tl_reads_shape, why);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        const char *hex = tl_json_get_chars(tl_json_at(rows, i), "case");
        struct tl_json *row = tl_json_object();
        struct tl_id id;

        tl_json_merge(row, tl_json_at(rows, i));
        if (hex != NULL && tl_unhex(id.b, TL_ID_BYTES, hex))
            tl_workspace_add_numbers(ws, &id, row);
        status = tl_emit_row(sink, 0, row, why);
    }
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

static enum tl_status ask(struct query *q, struct tl_db *db, struct tl_json *rows,
                          struct tl_why *why)
{
    const struct tl_reads_request *request = q->request;

    if (request->token == NULL)
        add_people(q);
    if (request->token == NULL && request->staff == 0)
        add(q, " UNION ALL ");
    if (request->staff == 0)
        add_tokens(q);
    add_order(q);
    TL_EACH_ROW (from, db, q->sql, q->cell, q->cells)
        take_read(rows, from);
    return tl_db_status(db, why);
}

enum tl_status tl_reads(struct tl_workspace *ws, const struct tl_reads_request *request,
                        struct tl_sink *sink, struct tl_why *why)
{
    struct tl_reads_request bounded = *request;
    struct query q = {.request = &bounded};
    struct tl_json *rows = tl_json_array();
    struct tl_records *records;
    struct tl_staff_directory roster;
    enum tl_status status = read_request(&q, ws, why);

    if (bounded.limit == 0)
        bounded.limit = TL_READS_MAX + 1u;
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK)
        status = tl_roster_open(&roster, ws, why);
    if (status == TL_OK)
        status = ask(&q, roster.db, rows, why);
    if (status == TL_OK && tl_json_count(rows) > TL_READS_MAX)
        status = tl_why_field(why, TL_ERR_LIMIT, "since",
                              "there are more than %u reads; choose fewer days", TL_READS_MAX);
    if (status == TL_OK)
        status = emit_named(ws, rows, sink, why);
    tl_json_free(rows);
    return status;
}
