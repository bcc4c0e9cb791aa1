/* The list of cases, and the search. */
#include "private.h"

#include "workspace/retention.h"

#include "tl/case_list.h"
#include "tl/case_names.h"
#include "tl/search.h"

/* The first five have no control on the page: other pages link with them. */
static const char *const filters[][2] = {{"holder", "Held by"},
                                         {"agency", "Placed with"},
                                         {"placed_month", "Placed in"},
                                         {"strategy", "Strategy"},
                                         {"currency", "Currency"},
                                         {"stage", NULL},
                                         {"creditor", NULL},
                                         {"past_due_min", NULL},
                                         {"past_due_max", NULL},
                                         {"sort", NULL}};
#define MEMBER_FILTERS 2u /* the first */
#define FILTERS        TL_COUNT(filters)

/* A link to the cases behind a figure about placements or strategies means closed ones too. */
static const char *stage_of(struct tl_page *page)
{
    const char *stage = tl_page_value(page, "stage");

    if (stage != NULL)
        return stage;
    return tl_page_value(page, "agency") != NULL || tl_page_value(page, "placed_month") != NULL ||
                   tl_page_value(page, "strategy") != NULL
               ? "all"
               : "open";
}

static enum tl_status read_days(struct tl_page *page, const char *name, bool *has, int64_t *days,
                                struct tl_why *why)
{
    *has = tl_page_value(page, name) != NULL;
    *days = tl_page_number(page, name, -1);
    return *has && *days < 0
               ? tl_why_field(why, TL_ERR_USAGE, name, "days past due are a whole number, like 30")
               : TL_OK;
}

static enum tl_status list(struct tl_page *page, size_t limit, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_case_list_request r = {.stage = stage_of(page),
                                     .holder = tl_page_value(page, "holder"),
                                     .creditor = tl_page_value(page, "creditor"),
                                     .currency = tl_page_value(page, "currency"),
                                     .placed_month = tl_page_value(page, "placed_month"),
                                     .agency = tl_page_value(page, "agency"),
                                     .strategy = tl_page_value(page, "strategy"),
                                     .sort = tl_page_value(page, "sort"),
                                     .after = limit != 0 ? tl_page_value(page, "after") : NULL,
                                     .limit = limit,
                                     .anonymous = (page->can & TL_CAN_PERSONAL) == 0};
    enum tl_status status =
        read_days(page, "past_due_min", &r.past_due.has_min, &r.past_due.min, why);

    if (status == TL_OK)
        status = read_days(page, "past_due_max", &r.past_due.has_max, &r.past_due.max, why);
    return status == TL_OK ? tl_case_list(page->ws, &r, sink, why) : status;
}

/* With the page's filters, but for one. */
static struct tl_json *link_to(struct tl_page *page, const char *path, const char *without,
                               const char *after)
{
    const char *pairs[2u * FILTERS + 3u] = {"after", after};

    for (size_t i = 0; i < FILTERS; i++) {
        pairs[2u * i + 2u] = filters[i][0];
        if (strcmp(filters[i][0], without) != 0)
            pairs[2u * i + 3u] = tl_page_value(page, filters[i][0]);
    }
    return tl_page_link(path, pairs);
}

static void add_stage(struct tl_json *stages, const char *value, const char *text,
                      const char *chosen)
{
    tl_json_add(stages, TL_OBJECT(TL_STR("value", value), TL_STR("text", text),
                                  TL_BOOL("chosen", strcmp(value, chosen) == 0)));
}

static void add_controls(struct tl_page *page)
{
    const char *sort = tl_page_value(page, "sort");
    struct tl_json *stages = tl_json_array();
    struct tl_json *chips = tl_json_array();
    bool filtered = false;

    add_stage(stages, "open", "All open cases", stage_of(page));
    add_stage(stages, "ended", "All closed cases", stage_of(page));
    add_stage(stages, "all", "Open and closed", stage_of(page));
    for (size_t i = 0; i < tl_stage_names.count; i++)
        if (tl_stage_names.at[i] != NULL && (i != TL_STAGE_PLACED || !tl_page_is_alone(page)))
            add_stage(stages, tl_stage_names.at[i], tl_stage_title(tl_stage_names.at[i]),
                      stage_of(page));
    for (size_t i = 0; i < FILTERS; i++) {
        const char *value = tl_page_value(page, filters[i][0]);
        struct tl_json *chip;

        filtered = filtered || value != NULL;
        if (value == NULL || filters[i][1] == NULL)
            continue;
        chip = TL_OBJECT(TL_STR("name", filters[i][0]), TL_STR("label", filters[i][1]),
                         TL_STR("value", value),
                         TL_STR("text", i < MEMBER_FILTERS ? tl_page_member(page, value) : value));
        tl_json_set(chip, "without", link_to(page, "/cases", filters[i][0], NULL));
        tl_json_add(chips, chip);
    }
    TL_SET(page->data, TL_TREE("stages", stages), TL_TREE("chips", chips),
           TL_BOOL("filtered", filtered),
           TL_BOOL("by_days", sort != NULL && strcmp(sort, "days") == 0));
}

/* Of a row of either list. */
static struct tl_json *item_of(struct tl_page *page, const struct tl_json *row)
{
    const char *name = tl_json_get_str(row, tl_json_get(row, "name") != NULL ? "name" : "customer");
    const int64_t cases = tl_json_get_int(row, "cases");
    const int64_t days = tl_json_get_int(row, "days_past_due");
    struct tl_json *item = tl_json_object();

    if (name[0] != '\0') {
        tl_json_set_str(item, "name", name);
        tl_page_saw(page, tl_json_get_chars(row, "case"));
    }
    tl_json_set(item, "number",
                cases > 1
                    ? tl_say_count(cases, "case", tl_page_is_alone(page) ? "invoices" : "cases")
                    : tl_case_number(row));
    tl_json_set(item, "link",
                tl_say("/%s/%s", cases > 1 ? "customers" : "cases", tl_json_get_str(row, "case")));
    if (tl_json_get(row, "record") != NULL) {
        tl_json_set_str(item, "number", "No invoice");
        tl_json_set(item, "link", tl_say("/customers/%s", tl_json_get_str(row, "record")));
    }
    if (tl_json_get_str(row, "stage")[0] != '\0')
        tl_json_set(item, "stage", tl_case_stage_tag(page, row, true));
    TL_SET(item, TL_TREE("days", days > 0 ? tl_say_count(days, "day", "days") : NULL),
           TL_TREE("owed",
                   tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency"))),
           TL_STR("holder", tl_page_member(page, tl_json_get_str(row, "holder"))));
    if (tl_json_get(row, "creditor") != NULL &&
        !tl_json_has_str(row, "creditor", page->ws->key.member))
        tl_json_set_str(item, "client", tl_page_member(page, tl_json_get_str(row, "creditor")));
    tl_json_share_given(item, row, "city");
    return item;
}

static void add_items(struct tl_page *page, const struct tl_json *rows)
{
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (row, rows)
        tl_json_add(items, item_of(page, row));
    tl_json_set(page->data, "rows", items);
}

void tl_cases_page(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status = list(page, TL_PAGE_ROWS, sink, &why);
    const struct tl_json *result = status == TL_OK ? tl_sink_tree_value(sink) : NULL;
    struct tl_json *rows = tl_json_keep(tl_json_get(result, "cases"));

    if (status == TL_OK && (page->can & TL_CAN_PERSONAL) != 0)
        status = tl_case_names_add(page->ws, rows, "case-list", &why);
    if (status == TL_ERR_USAGE)
        tl_page_error_of(page, status, &why);
    if (status == TL_OK || status == TL_ERR_USAGE) {
        add_controls(page);
        add_items(page, rows);
        tl_json_set(page->data, "csv", link_to(page, "/cases.csv?amounts=plain", "", NULL));
        if (tl_json_get(result, "next") != NULL)
            tl_json_set(page->data, "next",
                        link_to(page, "/cases", "", tl_json_get_str(result, "next")));
        if (tl_page_value(page, "after") != NULL)
            tl_json_set(page->data, "first", link_to(page, "/cases", "", NULL));
        tl_json_set_bool(page->data, "keeps_files", tl_workspace_keeps_files(page->ws));
        tl_page_show(page, "case/list", "Cases");
    } else {
        (void)tl_page_fail(page, status, &why);
    }
    tl_json_free(rows);
}

void tl_cases_file(struct tl_page *page)
{
    struct tl_why why = {0};
    const enum tl_status status = list(page, 0, tl_page_csv(page, "cases.csv"), &why);

    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if ((page->can & TL_CAN_PERSONAL) != 0)
        tl_page_saw(page, NULL);
}

/* A person is the only match once all are indexed, and unless closed files are searched too. */
static bool open_hit(struct tl_page *page, const struct tl_json *result, const struct tl_json *hit)
{
    const char *record = tl_json_get_chars(hit, "record");

    if (tl_json_has_str(hit, "matched", "account"))
        tl_page_go(page, "/cases/%s", tl_json_get_str(hit, "case"));
    else if (tl_json_get_bool(result, "complete") && !tl_workspace_keeps_files(page->ws))
        tl_page_go(page, "/customers/%s", record != NULL ? record : tl_json_get_str(hit, "case"));
    else
        return false;
    return true;
}

static void show_hits(struct tl_page *page, const struct tl_json *result)
{
    const struct tl_json *hits = tl_json_get(result, "hits");
    const int64_t waiting = tl_json_get_int(result, "waiting");

    if (tl_json_count(hits) == 1 && open_hit(page, result, tl_json_at(hits, 0)))
        return;
    tl_case_list_add_written_off(page->ws, hits);
    add_items(page, hits);
    tl_json_share_given(page->data, result, "more");
    tl_json_set_bool(page->data, "asked", true);
    tl_json_set_bool(page->data, "incomplete", !tl_json_get_bool(result, "complete"));
    if (waiting > 0)
        tl_json_set(page->data, "waiting", tl_say_count(waiting, "case is", "cases are"));
    if (!tl_workspace_keeps_files(page->ws) ||
        tl_closed_files_add(page, tl_page_value(page, "q"), 0))
        tl_page_show(page, "case/search", "Search");
}

void tl_search_page(struct tl_page *page)
{
    const struct tl_search_request request = {.text = tl_page_value(page, "q"),
                                              .purpose = tl_case_purpose(page, "search")};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        request.text != NULL ? tl_search(page->ws, &request, sink, &why) : TL_ERR_USAGE;

    if (status == TL_ERR_USAGE && request.text != NULL)
        tl_page_error_of(page, status, &why);
    if (status == TL_OK)
        show_hits(page, tl_sink_tree_value(sink));
    else if (status == TL_ERR_USAGE)
        tl_page_show(page, "case/search", "Search");
    else
        (void)tl_page_fail(page, status, &why);
}
