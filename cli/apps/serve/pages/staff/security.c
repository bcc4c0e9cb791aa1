/* The security log, for admins and compliance officers. */
#include "pages/areas.h"
#include "rows.h"
#include "web/words.h"

#include "tl/security.h"

#define PATH "/compliance/security"

static struct tl_json *link_of(struct tl_page *page, const char *name, const char *value)
{
    return TL_LINK(PATH, "since", tl_page_value(page, "since"), "until",
                   tl_page_value(page, "until"), name, value);
}

static void add_rows(struct tl_page *page, const struct tl_json *rows)
{
    struct tl_json *shown = tl_json_array();

    for (size_t i = 0; i < tl_json_count(rows) && i < TL_PAGE_ROWS; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        struct tl_json *event = tl_staff_row_copy(row);

        TL_SET(event, TL_TREE("time", tl_say_date(tl_json_get(row, "time"))),
               TL_TREE("act", tl_say_label(tl_json_get_str(row, "act"))));
        tl_json_add(shown, event);
    }
    tl_json_set(page->data, "list",
                TL_OBJECT(TL_BOOL("has_rows", tl_json_count(rows) > 0), TL_TREE("rows", shown)));
    if (tl_page_value(page, "from") != NULL)
        tl_json_set(page->data, "first", link_of(page, "from", NULL));
    if (tl_json_count(rows) > TL_PAGE_ROWS)
        tl_json_set(
            page->data, "next",
            link_of(page, "from", tl_json_get_str(tl_json_at(rows, TL_PAGE_ROWS - 1u), "cursor")));
}

static void show_log(struct tl_page *page)
{
    const bool csv = strcmp(tl_page_exact(page, "format"), "csv") == 0;
    struct tl_security_log_request request = {.limit = csv ? 0 : TL_PAGE_ROWS + 1u,
                                              .before = tl_page_value(page, "from")};
    struct tl_why why = {0};

    if (tl_staff_page_day(page, "since", &request.since) &&
        tl_staff_page_day(page, "until", &request.until)) {
        struct tl_sink *sink = csv ? tl_page_csv(page, "security.csv") : tl_page_sink(page);

        if (!tl_page_is_ok(page, tl_security_log(page->ws, &request, sink, &why), &why) || csv)
            return;
        add_rows(page, tl_sink_tree_value(sink));
    }
    tl_json_set(page->data, "csv", link_of(page, "format", "csv"));
    tl_page_show(page, "staff/security", "Security log");
}

const struct tl_page_route tl_security_routes[] = {{"GET", PATH, show_log, TL_CAN_OVERSEE, 0},
                                                   {.method = NULL}};
