/* The page of payments that earlier releases may have counted twice. */
#include "money.h"

#include "tl/reports.h"

#include "web/words.h"

static void side_set(struct tl_json *item, const struct tl_json *row, const char *side)
{
    struct tl_json *one = tl_money_add(item, "payments");
    char key[16];

    tl_json_set_str(one, "name", tl_json_get_str(row, side));
    TL_FORMAT(key, "%s_route", side);
    tl_json_set_str(one, "route", tl_json_get_str(row, key));
    TL_FORMAT(key, "%s_on", side);
    tl_json_set(one, "day", tl_say_date(tl_json_get(row, key)));
    TL_FORMAT(key, "%s_minor", side);
    tl_json_set(one, "amount", tl_say_row_amount(row, key));
}

static void rows_set(struct tl_page *page, const struct tl_json *rows)
{
    for (size_t i = 0; i < tl_json_count(rows) && i < TL_PAGE_ROWS; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        struct tl_json *item = tl_money_add(page->data, "rows");

        tl_page_saw(page, tl_json_get_str(row, "case"));
        tl_json_share(item, row, "case invoice remedy");
        side_set(item, row, "first");
        side_set(item, row, "second");
    }
    tl_json_set_bool(page->data, "has_rows", tl_json_count(rows) > 0);
    tl_json_set_bool(page->data, "cut", tl_json_count(rows) > TL_PAGE_ROWS);
}

static const struct tl_report_request request = {.report = TL_REPORT_DOUBLE_PAYMENTS};

void tl_money_doubles(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_report(page->ws, &request, sink, &why);

    if (tl_page_is_ok(page, status, &why)) {
        rows_set(page, tl_sink_tree_value(sink));
        tl_page_show(page, "money/doubles", "Payments that may count twice");
    }
}

void tl_money_doubles_file(struct tl_page *page)
{
    struct tl_why why = {0};
    enum tl_status status;

    tl_page_saw(page, NULL);
    status = tl_report(page->ws, &request, tl_page_csv(page, "double-payments.csv"), &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}
