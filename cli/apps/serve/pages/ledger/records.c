/* Lists records: all of them, and the four kinds that auditors look at first. */
#include "ledger.h"

#include "timeline/told.h"

#define FILTERS "case member type rule since until"

static const struct record_list {
    const char *only; /* also the end of its path */
    const char *title;
    const char *about;
    const char *empty;
} lists[] = {
    {"violations", "Violations",
     "Acts that broke a rule, and deadlines that were missed. The member is the one that had the "
     "duty.",
     "No violation is on record"},
    {"denied", "Denied entries",
     "Entries that a member signed and the rules refused. They stay on the ledger and have no "
     "effect.",
     "No entry was denied"},
    {"backdated", "Backdated entries",
     "Entries dated on a business day that was already closed when they were recorded.",
     "No entry was backdated"},
    {"membership", "Member changes",
     "Each change of members, keys or rules begins a new epoch. Below are the proposals, the "
     "approvals, and the keys that members granted.",
     "No record changes the members"},
    {NULL, "Records",
     "The entries that members signed, and the decisions that the rules made from them.",
     "No record is on the ledger"}};

static struct tl_json *item_of(struct tl_page *page, const struct tl_json *row)
{
    const int64_t days = tl_json_get_int(row, "backdated_days");
    const bool told = tl_json_get(row, "title") != NULL;
    const char *member = tl_json_get(row, "person") != NULL
                             ? tl_json_get_str(row, "person")
                             : tl_page_member(page, tl_json_get_chars(row, "member"));
    const bool by_rule =
        tl_json_has_str(row, "kind", "decision") && !tl_json_has_str(row, "type", "VIOLATION");

    return TL_OBJECT(
        TL_TREE("leaf", tl_explorer_number(row, "leaf")),
        TL_TREE("title", told ? tl_json_keep(tl_json_get(row, "title"))
                              : tl_explorer_type(tl_json_get_str(row, "type"))),
        TL_FILLED("detail", tl_json_get_str(row, told ? "detail" : "what")),
        TL_TREE("no_effect", tl_say_label(tl_json_get_chars(row, "no_effect"))),
        TL_FILLED("why_not",
                  tl_json_get(row, "no_effect") != NULL ? tl_json_get_str(row, "why_not") : ""),
        TL_TREE("backdated", days > 0 ? tl_say_count(days, "day", "days") : NULL),
        TL_TREE("date", tl_explorer_date(row, "date")), TL_TREE("case", tl_explorer_case(row)),
        TL_FILLED("member", by_rule ? "the rules" : member));
}

struct tl_json *tl_explorer_records(struct tl_page *page, const struct tl_json *rows)
{
    struct tl_json *told = tl_json_array();
    struct tl_json *list = NULL;
    struct tl_why why = {0};

    if (tl_page_is_ok(page, tl_records_tell(page->ws, rows, false, told, &why), &why)) {
        struct tl_json *items = tl_json_array();

        TL_EACH_ITEM (row, told)
            tl_json_add(items, item_of(page, row));
        list = TL_OBJECT(TL_BOOL("has_rows", tl_json_count(told) > 0), TL_TREE("rows", items));
    }
    tl_json_free(told);
    return list;
}

static const struct record_list *list_asked(const struct tl_page *page)
{
    const char *name = page->ask->target + strlen("/ledger/");
    const struct record_list *list = lists;

    while (list->only != NULL && strncmp(name, list->only, strlen(list->only)) != 0)
        list++;
    return list;
}

void tl_explore_records(struct tl_page *page)
{
    const struct record_list *list = list_asked(page);
    const bool changes = list->only != NULL && strcmp(list->only, "membership") == 0;
    const struct tl_json *result;
    struct tl_json *args = tl_page_args(page, &tl_op_records, FILTERS);
    const bool filtered = tl_json_pair_first(args).key != NULL;
    struct tl_json *csv;

    /* A filter can pass over most of the ledger before it has filled a page. */
    if ((list->only != NULL || filtered) && tl_page_defer(page)) {
        tl_json_free(args);
        return;
    }
    TL_SET(args, TL_FILLED("only", list->only), TL_INT("limit", TL_PAGE_ROWS),
           TL_FILLED("cursor", tl_page_value(page, "cursor")));
    result = tl_explorer_filter(page, &tl_op_records, args);
    if (result == NULL || !tl_explorer_choices(page) ||
        (changes && !tl_explorer_membership(page, SIZE_MAX)))
        return;
    tl_json_set(page->data, "records", tl_explorer_records(page, tl_json_get(result, "data")));
    if (tl_json_get(page->data, "records") == NULL)
        return;
    TL_TEXT(path, "/ledger/%s", list->only != NULL ? list->only : "records");
    tl_explorer_pager(page, tl_page_link_keeping(page, path, FILTERS, NULL, NULL),
                      tl_json_get_chars(result, "next_cursor"));
    csv = TL_LINK("/ledger/records.csv", "only", list->only, "amounts", "decimal");
    TL_SET(page->data, TL_STR("path", path), TL_STR("about", list->about),
           TL_STR("empty", list->empty), TL_BOOL("filtered", filtered),
           TL_TREE("csv", tl_page_link_keeping(page, tl_json_chars(csv), FILTERS, NULL, NULL)));
    tl_json_free(csv);
    tl_explorer_show(page, "ledger/records", list->title);
}

void tl_explore_records_csv(struct tl_page *page)
{
    const char *only = tl_page_value(page, "only");
    struct tl_json *args = tl_page_args(page, &tl_op_records, FILTERS);
    char file[40];

    tl_json_set_filled(args, "only", only);
    TL_FORMAT(file, "%.20s.csv", only != NULL ? only : "records");
    if (tl_explorer_download(page, &tl_op_records, args, file))
        tl_page_saw(page, NULL); /* a member's own file has its account numbers */
}
