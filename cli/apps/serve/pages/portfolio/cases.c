/* The cases behind one figure of the Portfolio page. */
#include "portfolio.h"

#include "web/words.h"

#include "tl/case_list.h"
#include "tl/case_names.h"
#include "tl/case_timeline.h"
#include "tl/staff.h"

/* The list stays in memory, so it has only the largest.  The CSV file has all. */
#define LISTED_MAX 1000u
#define ROW_MAX    200u /* bytes of a row's name */

static const char *const asked[] = {"figure", "column", "row", "since", "until", "currency"};

/* ---- the request ---- */

static bool read_day(const char *text, bool *given, int32_t *day)
{
    *given = text != NULL;
    return text == NULL || tl_date_parse(tl_bytes_str(text), day);
}

/* The request borrows from `args`. */
static bool request_of(const struct tl_json *args, struct tl_portfolio_cases_request *request)
{
    const struct tl_view *view = tl_view_named(tl_json_get_chars(args, "figure"));
    const struct tl_view_column *column =
        view != NULL ? tl_view_column(view, tl_json_get_chars(args, "column")) : NULL;
    const char *currency = tl_json_get_chars(args, "currency");
    struct tl_report_request *report = &request->report;

    if (column == NULL || column->behind != NULL || currency == NULL || strlen(currency) != 3 ||
        strspn(currency, "0123456789") != 3)
        return false;
    *request = (struct tl_portfolio_cases_request){
        .report = {.report = TL_REPORT_PORTFOLIO, .by = view->by, .book = true},
        .currency = (uint16_t)strtol(currency, NULL, 10),
        .row = tl_json_get_chars(args, "row"),
        .column = column->key};
    return (request->row == NULL || strlen(request->row) <= ROW_MAX) &&
           read_day(tl_json_get_chars(args, "since"), &report->has_since, &report->since) &&
           read_day(tl_json_get_chars(args, "until"), &report->has_until, &report->until);
}

/* NULL: the page has refused. */
static struct tl_json *args_of(struct tl_page *page, struct tl_portfolio_cases_request *request)
{
    struct tl_json *args = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(asked); i++)
        if (tl_page_value(page, asked[i]) != NULL)
            tl_json_set_str(args, asked[i], tl_page_value(page, asked[i]));
    if (request_of(args, request))
        return args;
    tl_json_free(args);
    (void)tl_page_refuse(page, 404, "This link does not name a figure of the portfolio.");
    return NULL;
}

static enum tl_status count_cases(struct tl_workspace *ws, const struct tl_json *args,
                                  struct tl_json **out, struct tl_why *why)
{
    struct tl_portfolio_cases_request request;
    struct tl_sink *sink;
    enum tl_status status;

    if (!request_of(args, &request))
        return tl_why_set(why, TL_ERR_USAGE, "this link does not name a figure of the portfolio");
    request.limit = LISTED_MAX;
    sink = tl_sink_tree();
    status = tl_portfolio_cases(ws, &request, sink, why);
    *out = tl_json_keep(tl_sink_tree_value(sink));
    tl_sink_free(sink);
    return status;
}

/* ---- the list ---- */

struct list {
    struct tl_page *page;
    struct tl_portfolio_cases_request request;
    const struct tl_view *view;
    const char *label;
    const struct tl_json *cases;
    const struct tl_json *sums;
    bool money;
    bool names;
    bool own_column; /* false: each case's part is its balance, or 1 */
};

static struct tl_json *link_to(const struct list *l, const char *path, size_t from)
{
    struct tl_page *page = l->page;
    char number[24];

    TL_FORMAT(number, "%zu", from);
    return TL_LINK(path, "figure", tl_page_value(page, "figure"), "column", l->request.column,
                   "row", l->request.row, "since", tl_page_value(page, "since"), "until",
                   tl_page_value(page, "until"), "currency", tl_page_value(page, "currency"),
                   "period", tl_page_value(page, "period"), "from", from != 0 ? number : NULL,
                   "amounts", strstr(path, ".csv") != NULL ? "plain" : NULL);
}

static struct tl_json *part_of(const struct list *l, const struct tl_json *row)
{
    return l->money ? tl_say_money(tl_json_get_int(row, "amount_minor"), l->request.currency)
                    : tl_say_number(tl_json_get_int(row, "count"));
}

/* Without a row, the cells are headings, or empty but for the figure's own. */
static struct tl_json *cells_of(const struct list *l, const struct tl_json *row,
                                struct tl_json *part)
{
    const bool ours = tl_json_get_chars(row, "stage") != NULL;
    const bool late =
        tl_json_get_int(row, "days_past_due") > 0 && tl_json_get_int(row, "owed_minor") > 0;
    struct tl_json *cells = tl_json_array();
    struct tl_json *owed =
        tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency"));

    if (l->names)
        tl_json_add(cells,
                    tl_portfolio_cell("Name", false, tl_json_keep(tl_json_get(row, "name")), NULL));
    tl_json_add(cells, tl_portfolio_cell("Stage", false,
                                         ours || row == NULL
                                             ? tl_say_label(tl_stage_title(tl_page_stage(row)))
                                             : tl_say("No longer with you"),
                                         NULL));
    tl_json_add(
        cells, tl_portfolio_cell("Days past due at last close", true,
                                 late ? tl_say_number(tl_json_get_int(row, "days_past_due")) : NULL,
                                 NULL));
    if (l->own_column)
        tl_json_add(cells, tl_portfolio_cell("Owed now", true, tl_json_keep(owed), NULL));
    tl_json_add(cells, tl_portfolio_cell(l->label, true, part, NULL));
    tl_json_free(owed);
    return cells;
}

static struct tl_json *row_of(struct tl_json *head, struct tl_json *cells)
{
    return TL_OBJECT(TL_TREE("head", head), TL_TREE("cells", cells));
}

static struct tl_json *case_row(const struct list *l, const struct tl_json *row)
{
    const char *id = tl_json_get_chars(row, "case");
    const char *number = tl_json_get_chars(row, "number");

    if (tl_json_get(row, "name") != NULL)
        tl_page_saw(l->page, id);
    return row_of(tl_portfolio_cell(
                      "Case", false, number != NULL ? tl_page_account(number) : tl_say("%.8s", id),
                      tl_json_get_chars(row, "stage") != NULL ? tl_say("/cases/%s", id) : NULL),
                  cells_of(l, row, part_of(l, row)));
}

static struct tl_json *table_of(const struct list *l, const struct tl_json *shown)
{
    struct tl_json *table = tl_json_object();
    struct tl_json *headings = tl_json_array();
    struct tl_json *cells = cells_of(l, NULL, part_of(l, l->sums));
    struct tl_json *rows = tl_json_array();
    struct tl_json *sums = tl_json_object();

    tl_json_add(headings, tl_portfolio_cell("Case", false, NULL, NULL));
    TL_EACH_ITEM (cell, cells)
        tl_json_add(headings, tl_json_keep(cell));
    tl_json_add(rows, row_of(tl_portfolio_cell("", false, tl_say("All"), NULL), cells));
    tl_json_set(sums, "rows", rows);
    rows = tl_json_array();
    tl_case_list_add_written_off(l->page->ws, shown);
    TL_EACH_ITEM (item, shown)
        tl_json_add(rows, case_row(l, item));
    TL_SET(table, TL_STR("caption", "Cases behind this figure"),
           TL_TREE("csv", link_to(l, "/portfolio/cases.csv", 0)), TL_TREE("headings", headings),
           TL_TREE("rows", rows), TL_TREE("sums", sums));
    return table;
}

static void set_pager(const struct list *l, size_t from, size_t to)
{
    const size_t count = tl_json_count(l->cases);
    struct tl_json *pager;

    tl_json_set(l->page->data, "shown", tl_say("%zu to %zu, the largest first", from + 1, to));
    if (count <= TL_PAGE_ROWS)
        return;
    pager = tl_json_object();
    if (from > 0)
        tl_json_set(pager, "previous", link_to(l, "/portfolio/cases", from - TL_PAGE_ROWS));
    if (to < count)
        tl_json_set(pager, "next", link_to(l, "/portfolio/cases", to));
    if (tl_json_get_int(l->sums, "unlisted_cases") > 0)
        tl_json_set_str(pager, "beyond",
                        "These pages list the 1,000 largest. The CSV file has all.");
    tl_json_set(l->page->data, "pager", pager);
}

/* False: the page has failed. */
static bool set_list(struct list *l)
{
    const size_t count = tl_json_count(l->cases);
    const uint64_t wanted = (uint64_t)tl_page_number(l->page, "from", 0);
    const size_t from = (wanted < count ? (size_t)wanted : count - 1) / TL_PAGE_ROWS * TL_PAGE_ROWS;
    const size_t to = from + TL_PAGE_ROWS < count ? from + TL_PAGE_ROWS : count;
    struct tl_json *shown = tl_json_array();
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    for (size_t i = from; i < to; i++)
        tl_json_add(shown, tl_json_keep(tl_json_at(l->cases, i)));
    if ((l->page->can & TL_CAN_PERSONAL) != 0)
        status = tl_case_names_add(l->page->ws, shown, "portfolio", &why);
    TL_EACH_ITEM (item, shown)
        l->names = l->names || tl_json_get(item, "name") != NULL;
    if (status == TL_OK) {
        tl_json_set(l->page->data, "table", table_of(l, shown));
        set_pager(l, from, to);
    }
    tl_json_free(shown);
    return tl_page_is_ok(l->page, status, &why);
}

/* ---- the heading ---- */

static struct tl_json *row_name(const struct list *l)
{
    char name[TL_STAFF_NAME_TEXT];
    struct tl_pubkey key;

    if (l->view->by != TL_REPORT_BY_COLLECTOR || !tl_unhex(key.b, sizeof key.b, l->request.row))
        return tl_view_row_name(l->view, l->page, l->request.row);
    if (tl_staff_of_key(l->page->ws, &key, name, &(struct tl_why){0}) != TL_OK)
        TL_FORMAT(name, "(key %.8s)", l->request.row);
    return tl_view_row_name(l->view, l->page, name);
}

static void set_heading(const struct list *l)
{
    struct tl_page *page = l->page;
    struct tl_json *name = l->request.row != NULL ? row_name(l) : NULL;

    TL_SET(page->data,
           TL_TREE("back", TL_LINK("/portfolio", "period", tl_page_value(page, "period"),
                                   "currency", tl_page_value(page, "currency"))),
           TL_STR("figure_title", l->view->title),
           TL_TREE("heading", name != NULL ? tl_say("%s: %s", l->label, tl_json_chars(name))
                                           : tl_json_str(l->label)));
    tl_json_free(name);
}

/* What is open now, and the first 90 days, do not depend on the period. */
static bool has_period(const struct list *l)
{
    const char *key = l->request.column;
    const bool now = strcmp(key, "cases") == 0 || strcmp(key, "owed_minor") == 0;

    return l->request.report.has_since && l->request.report.has_until &&
           (l->view->by == TL_REPORT_BY_MOVE ||
            (l->view->by != TL_REPORT_BY_PLACEMENT && !now && strstr(key, "_90_") == NULL));
}

static void set_about(const struct list *l)
{
    const int64_t cases = tl_json_get_int(l->sums, "cases");
    const bool plain = !l->money && tl_json_get_int(l->sums, "count") == cases;
    const bool dated = has_period(l);
    struct tl_json *text[] = {part_of(l, l->sums), tl_say_count(cases, "case", "cases"),
                              tl_say_day(l->request.report.since),
                              tl_say_day(l->request.report.until)};

    tl_json_set(l->page->data, "about",
                tl_say("%s%s%s%s%s%s%s", plain ? "" : tl_json_chars(text[0]), plain ? "" : " in ",
                       tl_json_chars(text[1]), dated ? ", " : "",
                       dated ? tl_json_chars(text[2]) : "", dated ? " to " : "",
                       dated ? tl_json_chars(text[3]) : ""));
    for (size_t i = 0; i < TL_COUNT(text); i++)
        tl_json_free(text[i]);
}

void tl_portfolio_show_cases(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {"portfolio cases", count_cases};
    struct list l = {.page = page};
    struct tl_json *args = args_of(page, &l.request);
    const struct tl_json *found;

    if (args == NULL)
        return;
    l.view = tl_view_by(l.request.report.by);
    l.label = tl_view_column(l.view, l.request.column)->label;
    l.money = strstr(l.request.column, "_minor") != NULL;
    l.own_column = l.view->by == TL_REPORT_BY_MOVE || strcmp(l.request.column, "owed_minor") != 0;
    found = tl_page_figures(page, &kind, tl_json_keep(args));
    l.cases = tl_json_get(found, "cases");
    l.sums = tl_json_get(found, "sums");
    set_heading(&l);
    if (found != NULL)
        set_about(&l);
    if (tl_json_count(l.cases) == 0 || set_list(&l))
        tl_page_show(page, "portfolio/cases", "Cases behind a figure");
    tl_json_free(args);
}

void tl_portfolio_send_cases(struct tl_page *page)
{
    struct tl_portfolio_cases_request request;
    struct tl_json *args = args_of(page, &request);
    struct tl_why why = {0};
    enum tl_status status;

    if (args == NULL)
        return;
    tl_page_saw(page, NULL);
    status = tl_portfolio_cases(page->ws, &request, tl_page_csv(page, "portfolio-cases.csv"), &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    tl_json_free(args);
}
