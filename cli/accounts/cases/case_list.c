/* Lists cases page by page. */
#include "tl/case_list.h"

#include "base/currency.h"
#include "base/date_read.h"
#include "base/today.h"
#include "db/db_json.h"
#include "reporting/former.h"
#include "reporting/receivables.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/parties.h"

#include <errno.h>

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("stage", "stage", WORD, .rank = 3),
    TL_COLUMN("holder", "holder", MEMBER),
    TL_COLUMN("due_on", "due", DATE),
    TL_COLUMN("days_past_due", "days past due", NUMBER, .rank = 4),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("strategy", "strategy", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("written_off_minor", "written off", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("creditor", "creditor", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column end_columns[] = {TL_COLUMN("next", "next page", TEXT), TL_COLUMN_END};
static const struct tl_shape tl_case_list_shape = {
    "case.list",
    "Cases",
    {{.key = "cases", .list = true, .empty = "No case matches.", .columns = columns},
     {.in = TL_IN_JSON, .columns = end_columns}}};

struct case_lister {
    struct tl_workspace *ws;
    const struct tl_case_list_request *request;
    struct tl_casebook *book;
    bool by_days;
    int32_t today;
    int64_t lag; /* from the last closed day, to which the database counts, to today */
    char due_on[2][TL_DATE_TEXT];
    char sql[1400];
    struct tl_named_party holder;
    struct tl_named_party creditor;
    struct tl_named_party agency;
    struct tl_cell cell[19];
    size_t cells;
    size_t rows;
    char last[TL_CASE_LIST_CURSOR];
    bool more;
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
};

static void say(struct case_lister *l, const char *sql)
{
    const size_t len = strlen(l->sql);

    TL_FORMAT_INTO(l->sql + len, sizeof l->sql - len, "%s", sql);
}

/* A cell without a value adds nothing. */
static void filter(struct case_lister *l, const char *sql, struct tl_cell cell)
{
    if (cell.kind == TL_CELL_NONE)
        return;
    say(l, sql);
    l->cell[l->cells++] = cell;
}

static void refuse(struct case_lister *l, const char *field, const char *text, const char *what)
{
    if (l->status == TL_OK)
        l->status =
            tl_why_field(l->why, TL_ERR_USAGE, field, "'%s' is not %s", TL_BRIEF(60, text), what);
}

/* NULL: there is no such filter. */
static const char *party_id(struct case_lister *l, const char *field, const char *text,
                            struct tl_named_party *party)
{
    if (text == NULL)
        return NULL;
    if (!tl_party_named(l->ws, tl_bytes_str(text), party))
        refuse(l, field, text, "a member, or the name of a guest");
    return party->id;
}

/* The second condition chooses the index of clients' debts, since a client has few of all. */
static void filter_creditor(struct case_lister *l, const char *text)
{
    filter(l, " AND c.owner = ?", tl_cell_text(party_id(l, "creditor", text, &l->creditor)));
    if (tl_is_guest(l->creditor.number))
        say(l, " AND " TL_BOOK_IS_GUEST("c.owner"));
}

static void filter_stage(struct case_lister *l, const char *stage)
{
    uint8_t known;

    if (stage == NULL || strcmp(stage, "all") == 0)
        return;
    if (strcmp(stage, "open") == 0)
        say(l, " AND c.ended = 0");
    else if (strcmp(stage, "ended") == 0) /* the condition of its indexes */
        say(l, " AND c.ended = 1");
    else if (tl_name_find(&tl_stage_names, tl_bytes_str(stage), &known))
        filter(l, l->by_days ? " AND c.stage || '' = ?" : " AND c.stage = ?", tl_cell_text(stage));
    else
        refuse(l, "stage", stage, "a stage");
}

static void filter_placed(struct case_lister *l, const char *month, const char *agency)
{
    char first[16];
    int32_t day = 0;

    if (month == NULL && agency == NULL)
        return;
    TL_FORMAT(first, "%.8s-01", month != NULL ? month : "");
    if (month != NULL && !tl_date_parse(tl_bytes_str(first), &day))
        refuse(l, "placed_month", month, "a month like 2026-03");
    /* A month has few placements, and an agency may have most of the cases. */
    say(l, month != NULL ? " AND c.case_id IN (SELECT p.case_id FROM placement p WHERE 1 = 1"
                         : " AND EXISTS (SELECT 1 FROM placement p WHERE p.case_id = c.case_id");
    if (month != NULL) {
        filter(l, " AND p.placed_day >= ?", tl_cell_int(day));
        filter(l, " AND p.placed_day < ?", tl_cell_int(day + 31));
        filter(l, " AND substr(p.placed_on, 1, 7) = ?", tl_cell_text(month));
    }
    filter(l, " AND p.agency = ?", tl_cell_text(agency));
    say(l, ")");
}

static void filter_after(struct case_lister *l, const char *after)
{
    struct tl_id id;
    long long value;
    char *end;

    if (after == NULL)
        return;
    errno = 0;
    value = strtoll(after, &end, 10);
    if (errno != 0 || end == after || *end != '.' || !tl_unhex(id.b, sizeof id.b, end + 1)) {
        refuse(l, "after", after, "a place in this list");
        return;
    }
    filter(l,
           l->by_days ? " AND (c.days_past_due, c.case_id) < (?,"
                      : " AND (c.owed_minor, c.case_id) < (?,",
           tl_cell_int(value));
    filter(l, " ?)", tl_cell_text(end + 1));
}

/* The stored count is 0 for a case that fell late after the last closed day: its date decides. */
static void filter_days(struct case_lister *l, const struct tl_query_range *days)
{
    if (days->has_min && days->min > l->lag) {
        filter(l, l->by_days ? " AND c.days_past_due >= ?" : " AND c.days_past_due + 0 >= ?",
               tl_cell_int(days->min - l->lag));
    } else if (days->has_min && days->min > 0) {
        tl_date_text(l->due_on[0], l->today - (int32_t)days->min);
        filter(l, " AND (c.days_past_due > 0 OR (c.owed_minor > 0 AND c.due_on <= ?))",
               tl_cell_text(l->due_on[0]));
    }
    if (days->has_max)
        filter(l, l->by_days ? " AND c.days_past_due <= ?" : " AND c.days_past_due + 0 <= ?",
               tl_cell_int(days->max >= l->lag ? days->max - l->lag
                           : days->max < 0     ? -1
                                               : 0));
    if (days->has_max && days->max >= 0 && days->max < l->lag) {
        tl_date_text(l->due_on[1], l->today - (int32_t)days->max);
        filter(l, " AND (c.owed_minor <= 0 OR c.due_on IS NULL OR c.due_on >= ?)",
               tl_cell_text(l->due_on[1]));
    }
}

/* `party = 1` chooses the indexes that are made for this list.  A filter on an expression makes
 * the database walk the order's index, instead of sorting all that passes the filter. */
static void plan(struct case_lister *l, const struct tl_case_list_request *r)
{
    const struct tl_currency *currency =
        r->currency != NULL ? tl_currency_find(tl_bytes_str(r->currency)) : NULL;

    l->by_days = r->sort != NULL && strcmp(r->sort, "days") == 0;
    if (r->sort != NULL && !l->by_days && strcmp(r->sort, "owed") != 0)
        refuse(l, "sort", r->sort, "an order: owed or days");
    if (r->currency != NULL && currency == NULL)
        refuse(l, "currency", r->currency, "a currency");
    say(l, "SELECT c.case_id AS \"case\", c.owed_minor, c.days_past_due, n.number, c.stage,"
           " c.holder, c.due_on, c.currency, c.strategy, c.owner AS creditor");
    say(l, r->anonymous ? "" : ", n.customer");
    say(l, " FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE c.party = 1 AND"
           " c.undone = 0");
    filter_stage(l, r->stage);
    filter(l, " AND c.holder = ?", tl_cell_text(party_id(l, "holder", r->holder, &l->holder)));
    filter_creditor(l, r->creditor);
    filter(l, " AND c.strategy = ?", tl_cell_text(r->strategy));
    if (currency != NULL)
        filter(l, " AND c.currency = ?", tl_cell_int(currency->number));
    filter_days(l, &r->past_due);
    filter_placed(l, r->placed_month, party_id(l, "agency", r->agency, &l->agency));
    filter_after(l, r->after);
    say(l, l->by_days ? " ORDER BY c.days_past_due DESC, c.case_id DESC"
                      : " ORDER BY c.owed_minor DESC, c.case_id DESC");
    if (r->limit != 0)
        filter(l, " LIMIT ?", tl_cell_int((int64_t)r->limit + 1));
}

static void add_written_off(struct tl_casebook *book, struct tl_json *row)
{
    const int64_t minor = tl_json_has_str(row, "stage", "paid")
                              ? tl_receivable_written_off(book, tl_json_get_str(row, "case"))
                              : 0;

    if (minor > 0)
        tl_json_set_int(row, "written_off_minor", minor);
}

void tl_case_list_add_written_off(struct tl_workspace *ws, const struct tl_json *rows)
{
    struct tl_casebook *book;

    if (tl_json_count(rows) == 0 || tl_workspace_book(ws, &book, &(struct tl_why){0}) != TL_OK)
        return;
    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_keep(item);

        add_written_off(book, row);
        tl_json_free(row);
    }
}

static struct tl_json *row_of_today(const struct case_lister *l, const struct tl_db_row *row)
{
    enum { OWED = 1, DAYS = 2, DUE = 6 };
    struct tl_json *json = tl_db_json(row);
    int32_t due_on;

    add_written_off(l->book, json);
    if (row->cell[DAYS].number > 0)
        tl_json_set_int(json, "days_past_due", row->cell[DAYS].number + l->lag);
    else if (row->cell[OWED].number > 0 && tl_date_parse(row->cell[DUE].bytes, &due_on) &&
             due_on < l->today)
        tl_json_set_int(json, "days_past_due", l->today - due_on);
    return json;
}

enum tl_status tl_case_list(struct tl_workspace *ws, const struct tl_case_list_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct case_lister l = {.ws = ws, .request = request, .sink = sink, .why = why};
    struct tl_casebook *book = NULL;

    l.status = tl_workspace_book(ws, &book, why);
    if (l.status != TL_OK)
        return l.status;
    l.book = book;
    l.today = tl_today();
    l.lag = tl_casebook_lag(book);
    plan(&l, request);
    if (l.status == TL_OK)
        l.status = tl_emit_begin(sink, &tl_case_list_shape, why);
    if (l.status != TL_OK)
        return l.status;
    TL_EACH_ROW (found, book->db, l.sql, l.cell, l.cells) {
        l.more = l.request->limit != 0 && l.rows++ == l.request->limit;
        if (l.more)
            break;
        TL_FORMAT(l.last, "%" PRId64 ".%.*s", found->cell[l.by_days ? 2 : 1].number,
                  (int)found->cell[0].bytes.len, (const char *)found->cell[0].bytes.ptr);
        l.status = tl_emit_row(l.sink, 0, row_of_today(&l, found), l.why);
        if (l.status != TL_OK)
            break;
    }
    if (l.status == TL_OK)
        l.status = tl_casebook_status(book, why);
    if (l.status == TL_OK && l.more) {
        struct tl_json *row = TL_OBJECT(TL_STR("next", l.last));

        l.status = tl_emit_row(sink, 1, row, why);
    }
    return l.status == TL_OK ? tl_emit_end(sink, why) : l.status;
}
