/* Lists cases from the reporting database, or from a temporary one that the node's cases fill. */
#include "tl/query.h"

#include "base/tell.h"
#include "client/any_case.h"
#include "client/names.h"
#include "client/requests.h"
#include "db/db_json.h"
#include "import/scan.h"
#include "reporting/made.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "show/entry_text.h"
#include "show/outlook.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/parties.h"

#include "tl/policy.h"

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("stage", "stage", WORD, .rank = 3),
    TL_COLUMN("holder", "holder", MEMBER),
    TL_COLUMN("opened_on", "opened", DATE),
    TL_COLUMN("days_past_due", "days", NUMBER, .rank = 4),
    TL_COLUMN("principal_minor", "principal", MONEY),
    TL_COLUMN("fee_minor", "fees", MONEY),
    TL_COLUMN("cost_minor", "costs", MONEY),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
    TL_COLUMN("paid_minor", "paid", MONEY, .rank = 7),
    TL_COLUMN("number", "client account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .rank = 6, .personal = true),
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 5),
    TL_TIME_BARRED_COLUMN,
    TL_EXTINGUISHED_COLUMN,
    TL_COLUMN("placement_agency", "placed with", MEMBER, .sparse = true),
    TL_COLUMN("placement_on", "placed", DATE, .rank = 2, .sparse = true),
    TL_COLUMN("placement_minor", "owed then", MONEY, .rank = 4, .sparse = true),
    TL_COLUMN("placement_leaf", "placed by record", LEAF, .in = TL_IN_DATA),
    TL_COLUMN_END};

const struct tl_shape tl_query_shape = {
    "query", "Cases", {{.list = true, .columns = columns, .record = &tl_case_record}}};

/* ---- the request ---- */

static const struct {
    const char *name;
    const char *column;
} sorts[] = {[TL_QUERY_BY_CASE] = {"case", "case_id"},
             [TL_QUERY_BY_STAGE] = {"stage", "stage"},
             [TL_QUERY_BY_OWED] = {"owed", "owed_minor"},
             [TL_QUERY_BY_DAYS] = {"days", "days_past_due"},
             [TL_QUERY_BY_OPENED] = {"opened", "opened_on"}};

const char *tl_query_sort_word(size_t sort)
{
    return sorts[sort].name;
}

enum tl_status tl_query_sort_by(struct tl_query_request *request, const char *name,
                                struct tl_why *why)
{
    for (size_t i = 0; i < TL_COUNT(sorts); i++) {
        if (strcmp(sorts[i].name, name) == 0) {
            request->sort = (enum tl_query_sort)i;
            return TL_OK;
        }
    }
    return tl_why_field(why, TL_ERR_USAGE, "sort",
                        "cannot sort by '%s': use case, stage, owed, days or opened", name);
}

#define STAGE_LIST 512u

static void stage_list(char out[STAGE_LIST], uint32_t stages, const char *quote)
{
    out[0] = '\0';
    for (uint32_t stage = 0; stage <= UINT8_MAX; stage++)
        if ((stages & tl_stage_bit((enum tl_stage)stage)) != 0)
            TL_FORMAT_MORE(out, STAGE_LIST, "%s%s%s%s", out[0] == '\0' ? "" : ", ", quote,
                           tl_name_of(&tl_stage_names, (uint8_t)stage), quote);
}

enum tl_status tl_query_add_stage(struct tl_query_request *request, const char *name,
                                  struct tl_why *why)
{
    char all[STAGE_LIST];
    uint8_t stage;

    if (tl_name_find(&tl_stage_names, tl_bytes_str(name), &stage) &&
        tl_stage_bit((enum tl_stage)stage) != 0) {
        request->stages |= tl_stage_bit((enum tl_stage)stage);
        return TL_OK;
    }
    stage_list(all, TL_STAGES_ALL, "");
    return tl_why_field(why, TL_ERR_USAGE, "stages", "there is no stage '%s': use %s", name, all);
}

static bool is_date(bool given, int64_t day)
{
    return !given || (day >= TL_DATE_MIN && day <= TL_DATE_MAX);
}

static enum tl_status check(const struct tl_query_request *request, struct tl_why *why)
{
    const struct tl_query_range *opened = &request->opened;
    const struct tl_query_range *placed = &request->placed;

    if ((size_t)request->sort >= TL_COUNT(sorts))
        return tl_why_field(why, TL_ERR_USAGE, "sort", "unknown sort order");
    if ((request->stages & ~TL_STAGES_ALL) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "stages", "unknown stage");
    if (!is_date(opened->has_min, opened->min) || !is_date(opened->has_max, opened->max))
        return tl_why_field(why, TL_ERR_USAGE, "opened", "the opening date is out of range");
    if (!is_date(placed->has_min, placed->min) || !is_date(placed->has_max, placed->max))
        return tl_why_field(why, TL_ERR_USAGE, "placed", "the placement's date is out of range");
    if (placed->has_min && placed->has_max && placed->min > placed->max)
        return tl_why_field(why, TL_ERR_USAGE, "placed", "the last day is before the first");
    if (request->offset < 0 || (request->has_limit && request->limit < 0))
        return tl_why_field(why, TL_ERR_USAGE, request->offset < 0 ? "offset" : "limit",
                            "the offset and the limit cannot be negative");
    return TL_OK;
}

struct query_lister {
    struct tl_workspace *ws;
    const struct tl_query_request *request;
    struct tl_casebook *book;
    struct tl_outlook *outlook;
    struct tl_named_party holder; /* number UINT8_MAX: any */
    struct tl_named_party owner;
    struct tl_named_party agency;
    const struct tl_type_info *type; /* NULL: any */
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status; /* the sink's */
    int64_t sent;
    char where[STAGE_LIST + 1024];
    struct tl_cell cell[16]; /* one for each filter and end of a range, the limit and the offset */
    size_t cells;
    char day[2][11];
};

static enum tl_status names_find(struct query_lister *l)
{
    const struct tl_query_request *request = l->request;
    const struct {
        const char *field;
        const char *text;
        struct tl_named_party *party;
    } parties[] = {{"holder", request->holder, &l->holder},
                   {"owner", request->owner, &l->owner},
                   {"agency", request->agency, &l->agency}};

    l->holder.number = UINT8_MAX;
    for (size_t i = 0; i < TL_COUNT(parties); i++)
        if (parties[i].text != NULL &&
            !tl_party_named(l->ws, tl_bytes_str(parties[i].text), parties[i].party))
            return tl_why_field(l->why, TL_ERR_USAGE, parties[i].field, "unknown member '%s'",
                                parties[i].text);
    return tl_type_typed(request->type, &l->type, l->why);
}

static bool asks_about_placements(const struct tl_query_request *request)
{
    return request->agency != NULL || request->placed.has_min || request->placed.has_max;
}

static bool asks_about_records(const struct tl_query_request *request)
{
    return request->type != NULL || request->rule != NULL;
}

/* ---- the filter as SQL ---- */

/* A condition on the table placement, and its three values.  An agency is not told who had a case
 * before it. */
#define IS_PLACEMENT                                                                               \
    "coalesce(agency, '') = coalesce(?, agency, '') AND placed_day BETWEEN ? AND ?"                \
    " AND (agency = (SELECT member FROM progress) OR EXISTS (SELECT 1 FROM leaf k WHERE k.leaf ="  \
    " placement.leaf AND k.height IS NOT NULL))"

static void placement_cells(const struct query_lister *l, struct tl_cell out[3])
{
    const struct tl_query_range *placed = &l->request->placed;

    out[0] = tl_cell_text(l->request->agency != NULL ? l->agency.id : NULL);
    out[1] = tl_cell_int(placed->has_min ? placed->min : TL_DATE_MIN);
    out[2] = tl_cell_int(placed->has_max ? placed->max : TL_DATE_MAX);
}

static void say(struct query_lister *l, const char *sql)
{
    const size_t len = strlen(l->where);

    TL_FORMAT_INTO(l->where + len, sizeof l->where - len, "%s", sql);
}

static void require(struct query_lister *l, const char *column, const char *relation,
                    struct tl_cell value)
{
    size_t len = strlen(l->where);

    TL_FORMAT_INTO(l->where + len, sizeof l->where - len, " AND %s %s ?", column, relation);
    l->cell[l->cells++] = value;
}

static void require_range(struct query_lister *l, const char *column,
                          const struct tl_query_range *range)
{
    if (range->has_min)
        require(l, column, ">=", tl_cell_int(range->min));
    if (range->has_max)
        require(l, column, "<=", tl_cell_int(range->max));
}

static struct tl_cell day_cell(char room[11], int64_t day)
{
    tl_date_text(room, (int32_t)day);
    return tl_cell_text(room);
}

static void where_make(struct query_lister *l)
{
    const struct tl_query_request *request = l->request;
    char stages[STAGE_LIST];

    stage_list(stages, request->stages, "'");
    if (request->stages == 0)
        TL_FORMAT(l->where, "FROM case_now WHERE party <> 0");
    else
        TL_FORMAT(l->where, "FROM case_now WHERE party <> 0 AND stage IN (%s)", stages);
    if (request->holder != NULL)
        require(l, "holder", "=", tl_cell_text(l->holder.id));
    require_range(l, "owed_minor", &request->owed);
    require_range(l, "days_past_due", &request->past_due);
    if (request->opened.has_min)
        require(l, "opened_on", ">=", day_cell(l->day[0], request->opened.min));
    if (request->opened.has_max)
        require(l, "opened_on", "<=", day_cell(l->day[1], request->opened.max));
    if (request->owner != NULL)
        require(l, "owner", "=", tl_cell_text(l->owner.id));
    if (asks_about_placements(request)) {
        say(l, " AND case_id IN (SELECT case_id FROM placement WHERE " IS_PLACEMENT ")");
        placement_cells(l, &l->cell[l->cells]);
        l->cells += 3;
    }
    if (asks_about_records(request)) {
        say(l, " AND case_id IN (SELECT case_id FROM leaf WHERE void = 0");
        if (l->type != NULL)
            require(l, "type", "=", tl_cell_text(l->type->name));
        if (request->rule != NULL)
            require(l, "rule", "=", tl_cell_text(request->rule));
        say(l, ")");
    }
}

/* ---- rows ---- */

/* The listed columns only: tl_show_case converts every field, which takes longer than all else. */
static struct tl_json *short_row(const struct tl_casebook *book, const struct tl_case *c)
{
    struct tl_json *row = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(c->id.b, TL_ID_BYTES))),
                                    TL_STR("stage", tl_name_of(&tl_stage_names, c->stage)),
                                    TL_TREE("holder", tl_show_member(book->names, c->holder)),
                                    TL_DAY("opened_on", c->opened_on));
    int64_t days;

    if (tl_case_feature(c, TL_FEATURE_DAYS_PAST_DUE, book->closed_on, &days))
        tl_json_set_int(row, "days_past_due", days);
    TL_SET(row, TL_INT("currency", c->currency), TL_INT("principal_minor", c->principal_minor),
           TL_INT("fee_minor", c->fee_minor), TL_INT("cost_minor", c->cost_minor),
           TL_INT("owed_minor", tl_case_owed(c, book->closed_on)),
           TL_INT("paid_minor", c->paid_minor));
    return row;
}

static void add_placement(const struct query_lister *l, struct tl_json *row, struct tl_cell case_id)
{
    struct tl_cell cells[4] = {case_id};

    placement_cells(l, &cells[1]);
    TL_FIRST_ROW (found, l->book->db,
                  "SELECT agency AS placement_agency, placed_on AS placement_on, placed_minor AS"
                  " placement_minor, leaf AS placement_leaf FROM placement WHERE case_id = ? AND"
                  " " IS_PLACEMENT " ORDER BY leaf LIMIT 1",
                  cells, TL_COUNT(cells)) {
        struct tl_json *placement = tl_db_json(found);

        tl_json_merge(row, placement);
        tl_json_free(placement);
    }
}

static bool send_case(struct query_lister *l, const struct tl_db_row *found)
{
    struct tl_casebook *book = l->book;
    struct tl_bytes record = found->cell[0].bytes;
    struct tl_json *row;
    struct tl_case c;

    if (tl_case_decode(&c, record) != TL_OK) {
        tl_book_damaged(book, "case", found->cell[1].bytes);
        return false;
    }
    row = l->request->all_fields ? tl_show_case(book->names, record, book->closed_on)
                                 : short_row(book, &c);
    if (book->client != NULL)
        tl_casebook_own(book, row);
    else
        tl_workspace_add_numbers(l->ws, &c.id, row);
    tl_outlook_mark(l->outlook, row, &c, book->closed_on + 1);
    if (asks_about_placements(l->request))
        add_placement(l, row, found->cell[1]);
    l->sent++;
    l->status = tl_emit_row(l->sink, 0, row, l->why);
    return l->status == TL_OK;
}

/* Records are long, so the sort reads only the keys. */
static void send_cases(struct query_lister *l)
{
    const struct tl_query_request *request = l->request;
    const char *way = request->reverse ? " DESC" : "";
    TL_EMPTY_TEXT(sql);

    if (request->offset == 0 && !request->has_limit && request->sort == TL_QUERY_BY_CASE) {
        tl_text_set(&sql, "SELECT record, case_id %s ORDER BY case_id%s", l->where, way);
    } else {
        tl_text_set(
            &sql,
            "SELECT c.record, c.case_id FROM (SELECT case_id, %s AS place %s ORDER BY place%s,"
            " case_id%s LIMIT ? OFFSET ?) s JOIN case_now c ON c.case_id = s.case_id"
            " ORDER BY s.place%s, s.case_id%s",
            sorts[request->sort].column, l->where, way, way, way, way);
        l->cell[l->cells++] = tl_cell_int(request->has_limit ? request->limit : INT64_MAX);
        l->cell[l->cells++] = tl_cell_int(request->offset);
    }
    TL_EACH_ROW (found, l->book->db, sql, l->cell, l->cells)
        if (!send_case(l, found))
            break;
}

static enum tl_status list(struct query_lister *l)
{
    char count[sizeof l->where + 32];
    int64_t found;
    enum tl_status status;

    tl_db_reset(l->book->db);
    where_make(l);
    TL_FORMAT(count, "SELECT count(*) %s", l->where);
    found = tl_db_number(l->book->db, count, l->cell, l->cells, 0);
    status = tl_casebook_status(l->book, l->why);
    if (status == TL_OK)
        status = tl_emit_begin(l->sink, &tl_query_shape, l->why);
    if (status != TL_OK)
        return status;
    send_cases(l);
    status = l->status != TL_OK ? l->status : tl_casebook_status(l->book, l->why);
    if (status == TL_OK)
        status = tl_outlook_status(l->outlook, l->why);
    if (status == TL_OK)
        status = tl_emit_end(l->sink, l->why);
    if (status == TL_OK && l->sent < found)
        tl_inform(tl_workspace_listener(l->ws), NULL, "%" PRId64 " of %" PRId64 " cases shown",
                  l->sent, found);
    return status;
}

/* ---- without a reporting database ---- */

/* Only the columns that filters and sorts read. */
static void keep_case(void *host, const struct tl_scanned *found)
{
    struct tl_casebook *book = host;
    char opened[11];
    struct tl_cell cells[8];
    struct tl_case c;
    int64_t days;

    book->closed_on = found->today;
    if (tl_case_decode(&c, found->value) != TL_OK) {
        tl_book_unreadable(book, "a", "case");
        return;
    }
    cells[0] = tl_cell_text(TL_ID_TEXT(&c.id));
    cells[1] = tl_cell_text(tl_name_of(&tl_stage_names, c.stage));
    cells[2] = tl_book_member(book, c.holder);
    cells[3] = day_cell(opened, c.opened_on);
    cells[4] = tl_cell_int(
        tl_case_feature(&c, TL_FEATURE_DAYS_PAST_DUE, book->closed_on, &days) ? days : 0);
    cells[5] = tl_cell_int(tl_case_owed(&c, book->closed_on));
    cells[6] = tl_cell_blob(found->value);
    cells[7] = tl_book_member(book, c.owner);
    TL_BOOK_RUN(book,
                "INSERT INTO case_now (party, case_id, stage, holder, opened_on, days_past_due,"
                " owed_minor, record, owner) VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
}

static int32_t narrow(int64_t value)
{
    return value < INT32_MIN ? INT32_MIN : value > INT32_MAX ? INT32_MAX : (int32_t)value;
}

static void scan_filter(const struct query_lister *l, struct tl_scan_query *filter)
{
    const struct tl_query_request *request = l->request;

    tl_scan_any(filter);
    filter->stages = request->stages;
    filter->holder = l->holder.number;
    if (request->owed.has_min)
        filter->owed_min = request->owed.min;
    if (request->owed.has_max)
        filter->owed_max = request->owed.max;
    if (request->past_due.has_min)
        filter->past_due_min = narrow(request->past_due.min);
    if (request->past_due.has_max)
        filter->past_due_max = narrow(request->past_due.max);
    if (request->opened.has_min)
        filter->opened_from = narrow(request->opened.min);
    if (request->opened.has_max)
        filter->opened_to = narrow(request->opened.max);
}

static enum tl_status from_node(struct query_lister *l, struct tl_client *client)
{
    struct tl_casebook scratch;
    struct tl_scan_query filter;
    enum tl_status status = tl_book_scratch(&scratch, l->ws->config.temp_dir, l->why);

    if (status != TL_OK)
        return status;
    scratch.names = tl_names(client);
    l->book = &scratch;
    scan_filter(l, &filter);
    status = tl_scan_each(client, &filter, keep_case, &scratch, l->why);
    if (status == TL_OK)
        status = tl_book_scratch_commit(&scratch, l->why);
    if (status == TL_OK)
        status = list(l);
    l->book = NULL;
    tl_casebook_close(&scratch);
    return status;
}

enum tl_status tl_query_cases(struct tl_workspace *ws, const struct tl_query_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct query_lister l = {.ws = ws, .request = request, .sink = sink, .why = why};
    struct tl_why absent = {0};
    struct tl_client *client = NULL;
    enum tl_status status = check(request, why);

    if (status == TL_OK)
        status = tl_workspace_client(ws, &client, why);
    if (status == TL_OK)
        status = asks_about_placements(request) || asks_about_records(request)
                     ? tl_workspace_book(ws, &l.book, why)
                     : tl_workspace_book_if_any(ws, &l.book, &absent, why);
    if (status == TL_OK)
        status = names_find(&l);
    if (status != TL_OK)
        return status;
    l.outlook = tl_outlook_with_facts(ws);
    status = l.book != NULL ? list(&l) : from_node(&l, client);
    tl_outlook_free(l.outlook);
    return status;
}
