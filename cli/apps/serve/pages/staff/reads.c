/* Who read whose data. */
#include "pages/areas.h"
#include "pages/case/case.h"
#include "rows.h"
#include "web/words.h"

#include "tl/compliance.h"
#include "tl/staff.h"
#include "tl/tokens.h"

#define PATH  "/compliance/reads"
#define TOKEN "token:" /* a reader is this and a token's name, or an account's id */

/* The log has the route's path.  The first beginning that fits counts. */
static struct tl_json *say_page(const char *path)
{
    static const char *const pages[][2] = {{"/bureau/tradelines/", "Tradeline"},
                                           {"/bureau/disputes/", "Dispute"},
                                           {"/bureau/search", "Tradelines"},
                                           {"/bureau/files/", "Received file"},
                                           {"/compliance/bureaus", "Credit reporting"},
                                           {"/cases/{", "Case"},
                                           {"/cases", "List of cases"},
                                           {"/customers/", "Customer"},
                                           {"/customers", "List of customers"},
                                           {"/files", "Closed file"},
                                           {"/search", "Search"},
                                           {"/next", "Next account"},
                                           {"/work", "Work list"},
                                           {"/sending", "Messages"},
                                           {"/outbox", "Outbox"},
                                           {"/settings", "Preview of a message"}};
    const char *last = strrchr(path, '/');

    for (size_t i = 0; i < TL_COUNT(pages); i++) {
        if (strncmp(path, pages[i][0], strlen(pages[i][0])) != 0)
            continue;
        return last != path && last[1] != '{' ? tl_say("%s: %s", pages[i][1], last + 1)
                                              : tl_json_str(pages[i][1]);
    }
    path += strspn(path, "/");
    TL_TEXT(word, "%.*s", (int)strcspn(path, "/"), path);
    return tl_say_label(word[0] != '\0' ? word : "the page Today");
}

static struct tl_json *worded(const struct tl_json *row, bool one_case)
{
    const bool api = tl_json_has_str(row, "through", "api");
    const int64_t others = tl_json_get_int(row, "cases") - 1;
    struct tl_json *out = tl_staff_row_copy(row);

    TL_SET(out, TL_TREE("time", tl_say_date(tl_json_get(row, "time"))), TL_BOOL("api", api),
           TL_TREE("what", (api ? tl_say_label : say_page)(tl_json_get_str(row, "what"))));
    if (tl_json_get(row, "purpose") != NULL)
        tl_json_set(out, "purpose", tl_say_label(tl_json_get_str(row, "purpose")));
    tl_json_set(out, "number", tl_case_number(row));
    if (others > 0 && !one_case)
        tl_json_set(out, "others", tl_say_count(others, "other case", "other cases"));
    return out;
}

static void add_reader(struct tl_page *page, struct tl_json *readers, struct tl_json *take_value,
                       struct tl_json *take_label)
{
    tl_json_add(readers, TL_OBJECT(TL_BOOL("chosen", strcmp(tl_json_chars(take_value),
                                                            tl_page_exact(page, "reader")) == 0),
                                   TL_TREE("value", take_value), TL_TREE("label", take_label)));
}

static enum tl_status add_readers(struct tl_page *page, struct tl_why *why)
{
    struct tl_sink *sinks[] = {tl_page_sink(page), tl_page_sink(page)};
    struct tl_json *readers = tl_json_array();
    const struct tl_json *rows;
    enum tl_status status = tl_staff_list(page->ws, sinks[0], why);

    if (status == TL_OK)
        status = tl_token_list(page->ws, sinks[1], why);
    rows = tl_sink_tree_value(sinks[0]);
    TL_EACH_ITEM (row, rows)
        if (tl_json_get(row, "signed_in_at") != NULL)
            add_reader(page, readers, tl_say("%lld", (long long)tl_json_get_int(row, "id")),
                       tl_say("%s%s", tl_json_get_str(row, "name"),
                              tl_json_has_str(row, "state", "removed") ? " (removed)" : ""));
    rows = tl_sink_tree_value(sinks[1]);
    for (size_t i = 0; i < tl_json_count(rows); i++) {
        const char *name = tl_json_get_str(tl_json_at(rows, i), "name");

        if (i == 0 || !tl_json_has_str(tl_json_at(rows, i - 1u), "name", name))
            add_reader(page, readers, tl_say(TOKEN "%s", name), tl_say("%s (program)", name));
    }
    tl_json_set(page->data, "readers", readers);
    return status;
}

static bool read_filters(struct tl_page *page, struct tl_reads_request *request)
{
    const char *reader = tl_page_value(page, "reader");

    request->case_name = tl_page_value(page, "case");
    if (reader != NULL && strncmp(reader, TOKEN, strlen(TOKEN)) == 0)
        request->token = reader + strlen(TOKEN);
    else
        request->staff = tl_page_number(page, "reader", 0);
    if (reader != NULL && request->token == NULL && request->staff == 0) {
        tl_page_error(page, "reader", "choose a reader from the list");
        return false;
    }
    return tl_staff_page_day(page, "since", &request->since) &&
           tl_staff_page_day(page, "until", &request->until);
}

static struct tl_json *link_of(struct tl_page *page, const char *name, const char *value)
{
    return tl_page_link_keeping(page, PATH, "case reader since until", name, value);
}

static void add_rows(struct tl_page *page, const struct tl_reads_request *request,
                     const struct tl_json *rows)
{
    struct tl_json *list = tl_json_object();
    struct tl_json *shown = tl_json_array();

    for (size_t i = 0; i < tl_json_count(rows) && i < TL_PAGE_ROWS; i++)
        tl_json_add(shown, worded(tl_json_at(rows, i), request->case_name != NULL));
    tl_json_set_bool(list, "has_rows", tl_json_count(rows) > 0);
    tl_json_set(list, "rows", shown);
    tl_json_set(page->data, "list", list);
    if (request->before != NULL)
        tl_json_set(page->data, "first", link_of(page, "from", NULL));
    if (tl_json_count(rows) > TL_PAGE_ROWS)
        tl_json_set(
            page->data, "next",
            link_of(page, "from", tl_json_get_str(tl_json_at(rows, TL_PAGE_ROWS - 1u), "cursor")));
}

/* True: the answer is the file. */
static bool find_reads(struct tl_page *page, struct tl_reads_request *request)
{
    const bool csv = strcmp(tl_page_exact(page, "format"), "csv") == 0;
    struct tl_sink *tree = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status;

    request->each_case = csv;
    request->limit = csv ? 0 : TL_PAGE_ROWS + 1u;
    request->before = csv ? NULL : tl_page_value(page, "from");
    status = tl_reads(page->ws, request, csv ? tl_page_csv(page, "reads.csv") : tree, &why);
    if (status != TL_OK && why.field != NULL && strcmp(why.field, "case") == 0)
        tl_page_error(page, "case", "no single case has that account number");
    else if (status != TL_OK)
        tl_page_error_of(page, status, &why);
    else if (!csv)
        add_rows(page, request, tl_sink_tree_value(tree));
    return csv && status == TL_OK;
}

static void show_reads(struct tl_page *page)
{
    struct tl_reads_request request = {.limit = 0};
    struct tl_why why = {0};
    enum tl_status status;

    if (read_filters(page, &request) && find_reads(page, &request))
        return;
    status = add_readers(page, &why);
    tl_json_set(page->data, "csv", link_of(page, "format", "csv"));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "staff/reads", "Who read whose data");
}

const struct tl_page_route tl_reads_routes[] = {{"GET", PATH, show_reads, TL_CAN_OVERSEE, 0},
                                                {.method = NULL}};
