/* The page of a month's statements between agency and creditor. */
#include "money.h"

#include "pages/areas.h"
#include "workspace/inside.h"

#include "tl/remittance.h"

static void add_statement(struct tl_page *page, const struct tl_json *row, const char *own)
{
    static const char *const amounts[][2] = {{"collected", "collected_minor"},
                                             {"commission", "commission_minor"},
                                             {"remitted", "remitted_minor"},
                                             {"unpaid", "open_minor"}};
    const char *other =
        tl_json_get_str(row, tl_json_has_str(row, "agency", own) ? "creditor" : "agency");
    struct tl_json *item = tl_money_add(page->data, "rows");
    char currency[TL_CELL_WORDS];

    tl_money_copy(item, row, "month");
    tl_json_set_str(item, "other", tl_page_member(page, other));
    tl_json_set(item, "state", tl_say_label(tl_json_get_str(row, "state")));
    for (size_t i = 0; i < sizeof amounts / sizeof amounts[0]; i++)
        tl_json_set(item, amounts[i][0], tl_money_amount(row, amounts[i][1]));
    tl_json_set(
        item, "record",
        TL_LINK("/forms/remittance", "with", other, "month", tl_json_get_str(row, "month"),
                "currency",
                tl_cell_words(currency, &tl_remittance_shape.section[0],
                              &(struct tl_column)TL_COLUMN("currency", "", CURRENCY), row)));
}

void tl_money_remittances(struct tl_page *page)
{
    const struct tl_remittance_request request = {.month = tl_page_value(page, "month")};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};
    const enum tl_status status = tl_remittance(page->ws, &request, sink, &why);
    const struct tl_json *rows =
        status == TL_OK ? tl_json_get(tl_sink_tree_value(sink), "statements") : NULL;

    for (size_t i = 0; i < tl_json_count(rows); i++)
        add_statement(page, tl_json_at(rows, i), page->ws->key.member);
    tl_json_set(page->data, "has_rows", tl_json_bool(tl_json_count(rows) > 0));
    tl_json_set(page->data, "csv", TL_LINK("/money/remittances.csv", "month", request.month));
    if (status == TL_ERR_USAGE)
        tl_page_error(page, "month", "%s", why.text);
    if (status == TL_OK || status == TL_ERR_USAGE)
        tl_page_show(page, "money/remittances", "Remittances");
    else
        (void)tl_page_fail(page, status, &why);
    tl_sink_free(sink);
}

void tl_money_remittances_file(struct tl_page *page)
{
    const struct tl_remittance_request request = {.month = tl_page_value(page, "month")};
    struct tl_why why = {0};
    enum tl_status status;

    tl_page_saw(page, NULL);
    status = tl_remittance(page->ws, &request, tl_page_csv(page, "remittance.csv"), &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}
