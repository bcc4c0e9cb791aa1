/* The list of all that is due. */
#include "today.h"

static void add_filter(struct tl_json *filters, const char *kind, int64_t count, const char *chosen)
{
    if (count == 0 && kind != NULL)
        return;
    tl_json_add(
        filters,
        TL_OBJECT(TL_STR("label", kind != NULL ? tl_desk_kind(kind)->many : "All"),
                  TL_TREE("count", tl_say_number(count)),
                  TL_TREE("link", TL_LINK("/work", "kind", kind)),
                  TL_BOOL("current", kind == NULL ? chosen == NULL
                                                  : chosen != NULL && strcmp(chosen, kind) == 0)));
}

static void add_filters(struct tl_page *page, const struct tl_json *survey, int64_t complaints)
{
    const struct tl_json *kinds = tl_json_get(survey, "kinds");
    const char *chosen = tl_page_value(page, "kind");
    struct tl_json *filters = tl_json_array();
    int64_t all = complaints;

    TL_EACH_ITEM (kind, kinds)
        all += tl_json_get_int(kind, "count");
    if (all > 0)
        add_filter(filters, NULL, all, chosen);
    add_filter(filters, "complaint", complaints, chosen);
    TL_EACH_ITEM (item, kinds)
        add_filter(filters, tl_json_get_str(item, "kind"), tl_json_get_int(item, "count"), chosen);
    tl_json_set(page->data, "filters", filters);
}

/* Complaints come first, and are not in the survey. */
static bool add_rows(struct tl_page *page, struct tl_today_part part,
                     const struct tl_json *complaints)
{
    const uint64_t first = tl_json_count(complaints);
    struct tl_json *rows = tl_json_array();
    struct tl_why why = {0};
    struct tl_json *work;
    bool went_well;

    for (; part.from < first && part.count > 0; part.from++, part.count--)
        tl_json_add(rows, tl_json_keep(tl_json_at(complaints, part.from)));
    part.from -= part.from < first ? part.from : first;
    went_well = tl_page_is_ok(page, tl_today_work(page->ws, &part, &work, &why), &why);
    TL_EACH_ITEM (row, tl_json_get(work, "rows"))
        tl_json_add(rows, tl_json_keep(row));
    tl_json_set(page->data, "rows", tl_desk_rows(page, rows, tl_desk_fill_work));
    tl_page_pager(page,
                  &(struct tl_page_list){.path = "/work",
                                         .keeps = "kind",
                                         .total = (int64_t)first + tl_json_get_int(work, "total")});
    tl_json_free(work);
    tl_json_free(rows);
    return went_well;
}

void tl_desk_work(struct tl_page *page)
{
    const struct tl_today_part part = {.survey = tl_desk_survey(page),
                                       .of = tl_page_value(page, "kind"),
                                       .from = tl_page_offset(page),
                                       .count = TL_PAGE_ROWS};
    struct tl_json *complaints;
    struct tl_why why = {0};

    if (part.of != NULL && tl_desk_kind(part.of)->kind[0] == '\0') {
        (void)tl_page_refuse(page, 404, "this link does not name a kind of work");
        return;
    }
    if (!tl_page_is_ok(page, tl_today_complaints(page->ws, &complaints, &why), &why))
        return;
    add_filters(page, part.survey, (int64_t)tl_json_count(complaints));
    tl_json_set_bool(page->data, "filtered", part.of != NULL || part.from > 0);
    tl_json_set_bool(page->data, "counted", part.survey != NULL);
    if (add_rows(page, part,
                 part.of == NULL || strcmp(part.of, "complaint") == 0 ? complaints : NULL))
        tl_desk_show(page, "work", "work", "Work list");
    tl_json_free(complaints);
}
