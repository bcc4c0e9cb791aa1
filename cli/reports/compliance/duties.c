/* Lists and counts violations, deadlines and complaints. */
#include "tl/compliance.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "records/complaints.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/law.h"

#define SOON_DAYS 7
#define YEAR_DAYS 365

#define CASE_COLUMNS                                                                               \
    TL_COLUMN("case", "case", CASE, .rank = 1),                                                    \
        TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA)
#define RULE_COLUMNS TL_COLUMN("rule", "rule", TEXT), TL_COLUMN("citation", "source", TEXT)

static const struct tl_column violation_columns[] = {
    TL_COLUMN("date", "date", DATE, .rank = 1), CASE_COLUMNS, TL_COLUMN("member", "by", MEMBER),
    TL_COLUMN("about", "about", WORD),          RULE_COLUMNS, TL_COLUMN("why", "why", TEXT),
    TL_COLUMN("leaf", "record", LEAF),          TL_COLUMN_END};
static const struct tl_shape tl_violations_shape = {
    "compliance.violations", "Violations", {{.list = true, .columns = violation_columns}}};

static const struct tl_column deadline_columns[] = {
    TL_COLUMN("deadline_on", "deadline", DATE, .rank = 1),
    TL_COLUMN("days_left", "days left", NUMBER),
    CASE_COLUMNS,
    TL_COLUMN("kind", "what", WORD),
    RULE_COLUMNS,
    TL_COLUMN_END};
static const struct tl_shape tl_deadlines_shape = {
    "compliance.deadlines", "Deadlines", {{.list = true, .columns = deadline_columns}}};

static const struct tl_column complaint_columns[] = {
    TL_COLUMN("deadline_on", "answer by", DATE, .rank = 1),
    TL_COLUMN("days_left", "days left", NUMBER),
    CASE_COLUMNS,
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("from", "from", WORD),
    TL_COLUMN("received_on", "received", DATE),
    TL_COLUMN("ref", "reference", TEXT),
    TL_COLUMN_END};
static const struct tl_shape tl_open_complaints_shape = {
    "compliance.complaints", "Open complaints", {{.list = true, .columns = complaint_columns}}};

static const struct tl_column total_columns[] = {
    TL_COLUMN("violations_month", "violations this month", NUMBER),
    TL_COLUMN("violations_year", "in 12 months", NUMBER),
    TL_COLUMN("misfits", "entries that did not fit, in 12 months", NUMBER),
    TL_COLUMN("month_from", "the month began", DATE),
    TL_COLUMN("year_from", "the 12 months began", DATE),
    TL_COLUMN("deadlines", "deadlines ahead", NUMBER),
    TL_COLUMN("deadlines_soon", "within 7 days", NUMBER),
    TL_COLUMN("deadlines_passed", "passed", NUMBER),
    TL_COLUMN("complaints", "open complaints", NUMBER),
    TL_COLUMN("complaints_late", "late", NUMBER),
    TL_COLUMN_END};
static const struct tl_column rule_columns[] = {RULE_COLUMNS, TL_COLUMN("why", "why", TEXT),
                                                TL_COLUMN("violations", "violations", NUMBER),
                                                TL_COLUMN_END};
static const struct tl_shape tl_compliance_totals_shape = {
    "compliance.totals",
    "Compliance",
    {{.columns = total_columns}, {.key = "rules", .list = true, .columns = rule_columns}}};

/* The query's columns have the keys of the shape. */
static struct tl_json *row_of(const struct tl_db_row *from)
{
    struct tl_json *row = tl_json_object();
    const char *text;
    int32_t day;
    uint8_t law;

    for (size_t i = 0; i < from->count; i++) {
        if (from->cell[i].kind == TL_CELL_INT)
            tl_json_set_int(row, from->name[i], from->cell[i].number);
        else if (from->cell[i].kind == TL_CELL_TEXT && from->cell[i].bytes.len > 0)
            tl_json_set(row, from->name[i], tl_json_text(from->cell[i].bytes));
    }
    text = tl_json_get_chars(row, "rule");
    if (text != NULL && tl_law_find(tl_bytes_str(text), &law))
        tl_json_set_str(row, "citation", tl_law_rule((enum tl_law)law)->citation);
    text = tl_json_get_chars(row, "deadline_on");
    if (text != NULL && tl_date_parse(tl_bytes_str(text), &day))
        tl_json_set_int(row, "days_left", day - tl_today());
    return row;
}

struct duty_lister {
    struct tl_sink *sink;
    const struct tl_shape *shape;
    struct tl_why *why;
    enum tl_status status;
};

static enum tl_status list(struct tl_workspace *ws, struct duty_lister *l, const char *sql,
                           const struct tl_cell *cells, size_t count)
{
    struct tl_casebook *book;

    l->status = tl_workspace_book(ws, &book, l->why);
    if (l->status == TL_OK)
        l->status = tl_emit_begin(l->sink, l->shape, l->why);
    if (l->status == TL_OK)
        TL_EACH_ROW (row, book->db, sql, cells, count) {
            l->status = tl_emit_row(l->sink, 0, row_of(row), l->why);
            if (l->status != TL_OK)
                break;
        }
    if (l->status == TL_OK)
        l->status = tl_casebook_status(book, l->why);
    return l->status == TL_OK ? tl_emit_end(l->sink, l->why) : l->status;
}

static struct tl_cell limit_cell(uint32_t limit)
{
    return tl_cell_int(limit != 0 ? (int64_t)limit : INT64_MAX);
}

static struct tl_cell date_cell(char room[TL_DATE_TEXT], int32_t day)
{
    tl_date_text(room, day);
    return tl_cell_text(room);
}

/* What an agency did is for it and for the case's owner, not for the next agency. */
#define NO_RIVALS                                                                                  \
    " NOT EXISTS (SELECT 1 FROM placement p JOIN case_now o ON o.case_id = p.case_id CROSS JOIN"   \
    " progress g WHERE p.case_id = v.case_id AND p.agency = v.party AND g.member <> p.agency AND"  \
    " g.member IS DISTINCT FROM o.owner)"
#define VIOLATIONS(RULE)                                                                           \
    "SELECT v.date, v.case_id AS \"case\", n.number, v.party AS member, lower(v.about) AS about,"  \
    " v.rule, v.why, v.leaf FROM violation v LEFT JOIN name n ON n.case_id = v.case_id"            \
    " WHERE" NO_RIVALS " AND v.kind " RULE                                                         \
    " ? AND v.date BETWEEN ? AND ? AND v.leaf < ? ORDER BY v.leaf DESC"                            \
    " LIMIT ?"

enum tl_status tl_violations(struct tl_workspace *ws, const struct tl_violations_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    char since[TL_DATE_TEXT];
    char until[TL_DATE_TEXT];

    return list(ws, &(struct duty_lister){sink, &tl_violations_shape, why, TL_OK},
                request->rule != NULL ? VIOLATIONS("=") : VIOLATIONS("<>"),
                TL_VALUES(request->rule != NULL ? request->rule : TL_RULE_OF_MISFITS,
                          request->since.given ? date_cell(since, request->since.days)
                                               : tl_cell_text("0001-01-01"),
                          request->until.given ? date_cell(until, request->until.days)
                                               : tl_cell_text("9999-12-31"),
                          request->before > 0 ? request->before : INT64_MAX,
                          limit_cell(request->limit)));
}

/* The monthly file meets most updates to bureaus; they count from the day the work list has them.
 */
#define DEADLINES                                                                                  \
    " FROM deadline d JOIN case_now c ON c.case_id = d.case_id CROSS JOIN progress p"              \
    " LEFT JOIN name n ON n.case_id = d.case_id WHERE c.party <> 0 AND d.member = p.member"        \
    " AND (d.kind <> 'bureau_update' OR d.due_on <= p.closed_on) AND d.deadline_on <= ?"

enum tl_status tl_deadlines(struct tl_workspace *ws, const struct tl_duties_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    char last[TL_DATE_TEXT];

    return list(ws, &(struct duty_lister){sink, &tl_deadlines_shape, why, TL_OK},
                "SELECT d.deadline_on, d.case_id AS \"case\", n.number, d.kind, d.rule" DEADLINES
                " ORDER BY d.deadline_on, d.case_id, d.kind, d.leaf LIMIT ? OFFSET ?",
                TL_VALUES(date_cell(last, tl_today() + TL_DEADLINE_DAYS),
                          limit_cell(request->limit), request->offset));
}

/* ---- complaints ---- */

static enum tl_status read_complaints(struct tl_workspace *ws, struct tl_complaints *out,
                                      struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    *out = (struct tl_complaints){.item = NULL};
    if (status != TL_OK)
        return status;
    *out = tl_complaints_read(records, NULL);
    return tl_db_status(records->db, why);
}

static struct tl_json *complaint_row(struct tl_workspace *ws, const struct tl_complaint *complaint)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("deadline_on", TL_DATE(complaint->deadline_on)),
                  TL_INT("days_left", complaint->deadline_on - tl_today()),
                  TL_TREE("case", tl_json_hex(tl_bytes(complaint->case_id.b, TL_ID_BYTES))));

    tl_workspace_add_numbers(ws, &complaint->case_id, row);
    TL_SET(row, TL_STR("from", complaint->source),
           TL_STR("received_on", TL_DATE(complaint->received_on)), TL_STR("ref", complaint->ref));
    return row;
}

enum tl_status tl_open_complaints(struct tl_workspace *ws, const struct tl_duties_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_complaints open;
    struct tl_json *rows = NULL;
    const enum tl_status status = read_complaints(ws, &open, why);

    if (status == TL_OK)
        rows = tl_json_array();
    for (size_t i = (size_t)request->offset;
         rows != NULL && i < open.count &&
         (request->limit == 0 || tl_json_count(rows) < request->limit);
         i++)
        tl_json_add(rows, complaint_row(ws, &open.item[i]));
    tl_mem_free(open.item);
    return status == TL_OK ? tl_emit(sink, &tl_open_complaints_shape, &rows, why) : status;
}

/* ---- totals ---- */

static int64_t count_by(struct tl_db *db, const char *sql, int32_t day)
{
    char text[TL_DATE_TEXT];

    return tl_db_number(db, sql, TL_VALUES(date_cell(text, day)), 0);
}

#define COUNT_VIOLATIONS(RULE)                                                                     \
    "SELECT count(*) FROM violation v WHERE" NO_RIVALS " AND date >= ? AND kind " RULE             \
    " '" TL_RULE_OF_MISFITS "'"

static void count_book(struct tl_db *db, struct tl_json *totals, struct tl_json *rules)
{
    const int32_t today = tl_today();
    const int32_t month = today - (int32_t)tl_date_to_civil(today).day + 1;
    const int32_t year = today - YEAR_DAYS + 1;
    const int64_t passed = count_by(db, "SELECT count(*)" DEADLINES, today - 1);
    char text[TL_DATE_TEXT];
    struct tl_cell cell;

    tl_date_text(text, month);
    tl_json_set_str(totals, "month_from", text);
    cell = date_cell(text, year);
    tl_json_set_str(totals, "year_from", text);
    tl_json_set_int(totals, "violations_month", count_by(db, COUNT_VIOLATIONS("<>"), month));
    tl_json_set_int(totals, "violations_year", count_by(db, COUNT_VIOLATIONS("<>"), year));
    tl_json_set_int(totals, "misfits", count_by(db, COUNT_VIOLATIONS("="), year));
    tl_json_set_int(totals, "deadlines_passed", passed);
    tl_json_set_int(totals, "deadlines_soon",
                    count_by(db, "SELECT count(*)" DEADLINES, today + SOON_DAYS) - passed);
    tl_json_set_int(totals, "deadlines",
                    count_by(db, "SELECT count(*)" DEADLINES, today + TL_DEADLINE_DAYS) - passed);
    TL_EACH_ROW (row, db,
                 "SELECT kind AS rule, min(why) AS why, count(*) AS violations FROM violation v"
                 " WHERE date >= ? AND" NO_RIVALS " AND kind <> '" TL_RULE_OF_MISFITS
                 "' GROUP BY kind ORDER BY 3 DESC, 1",
                 &cell, 1)
        tl_json_add(rules, row_of(row));
}

enum tl_status tl_compliance_totals(struct tl_workspace *ws, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct tl_json *const take[] = {tl_json_object(), tl_json_array()};
    struct tl_casebook *book;
    struct tl_complaints open;
    int64_t late = 0;
    enum tl_status status = read_complaints(ws, &open, why);

    for (size_t i = 0; i < open.count; i++)
        late += open.item[i].deadline_on < tl_today();
    tl_json_set_int(take[0], "complaints", (int64_t)open.count);
    tl_json_set_int(take[0], "complaints_late", late);
    tl_mem_free(open.item);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK) {
        count_book(book->db, take[0], take[1]);
        status = tl_casebook_status(book, why);
    }
    return tl_emit_if_ok(status, sink, &tl_compliance_totals_shape, take, why);
}
