/* The page of a month's statements between agency and creditor. */
#include "money.h"

#include "pages/areas.h"
#include "result/currency_codes.h"
#include "web/words.h"
#include "workspace/retention.h"

#include "tl/remittance.h"

static void add_statement(struct tl_page *page, const struct tl_json *row, int64_t reversed)
{
    static const char *const amounts[][2] = {{"direct", "direct_minor"},
                                             {"commission", "commission_minor"},
                                             {"remitted", "remitted_minor"},
                                             {"unpaid", "open_minor"}};
    const char *other = tl_json_get_str(
        row, tl_json_has_str(row, "agency", page->ws->key.member) ? "creditor" : "agency");
    struct tl_json *item = tl_money_add(page->data, "rows");
    struct tl_json *sums = tl_json_object();
    const char *currency = TL_CURRENCY(tl_json_get_int(row, "currency"));

    tl_json_share(item, row, "month");
    tl_json_set_str(item, "other", tl_page_member(page, other));
    tl_json_set(item, "state", tl_say_label(tl_json_get_str(row, "state")));
    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        tl_json_set(item, amounts[i][0], tl_say_row_amount(row, amounts[i][1]));
    tl_json_share(sums, row, "currency");
    tl_json_set_int(sums, "received", tl_json_get_int(row, "collected_minor") - reversed);
    tl_json_set_int(sums, "reversed", reversed);
    tl_json_set(item, "collected", tl_say_row_amount(sums, "received"));
    tl_json_set(item, "reversed", tl_say_row_amount(sums, "reversed"));
    tl_json_free(sums);
    tl_json_set(item, "record",
                TL_LINK("/forms/remittance", "with", other, "month", tl_json_get_str(row, "month"),
                        "currency", currency));
    tl_json_set(item, "pdf",
                TL_LINK("/money/remittances.pdf", "with", other, "month",
                        tl_json_get_str(row, "month"), "currency", currency));
}

static struct tl_json *link_from(const struct tl_remittance_request *request, size_t offset)
{
    char from[24];

    TL_FORMAT(from, "%zu", offset);
    return TL_LINK("/money/remittances", "month", request->month, "with", request->with, "from",
                   from);
}

/* The result has one statement more than a page, if there are more. */
static void add_statements(struct tl_page *page, const struct tl_remittance_request *request,
                           const struct tl_json *result)
{
    const struct tl_json *rows = tl_json_get(result, "statements");
    const char *month = tl_json_get_chars(tl_json_at(rows, 0), "month");
    struct tl_money_payments span = {0};

    for (size_t i = 0; i < tl_json_count(rows) && i < TL_PAGE_ROWS; i++) {
        tl_money_next_payments(&span, result, tl_json_at(rows, i));
        add_statement(page, tl_json_at(rows, i), span.reversed);
    }
    if (tl_json_count(rows) > TL_PAGE_ROWS)
        tl_json_set(page->data, "next", link_from(request, request->offset + TL_PAGE_ROWS));
    if (request->offset > 0)
        tl_json_set(page->data, "first", link_from(request, 0));
    if (request->with == NULL && tl_json_count(rows) > 1) {
        tl_json_set(page->data, "print_all",
                    TL_LINK("/money/remittances.pdf", "with", "all", "month", month));
        tl_json_set(page->data, "record_all",
                    TL_LINK("/forms/remittance", "with", "all", "month", month));
    }
}

void tl_money_remittances(struct tl_page *page)
{
    const int64_t from = tl_page_number(page, "from", 0);
    const struct tl_remittance_request request = {.month = tl_page_value(page, "month"),
                                                  .with = tl_page_value(page, "with"),
                                                  .offset = from > 0 ? (size_t)from : 0,
                                                  .limit = TL_PAGE_ROWS + 1u};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_remittance(page->ws, &request, sink, &why);

    if (status == TL_OK)
        add_statements(page, &request, tl_sink_tree_value(sink));
    if (tl_workspace_keeps_files(page->ws))
        tl_json_set(page->data, "trust", TL_LINK("/money/trust", "month", request.month));
    tl_json_set(page->data, "csv",
                TL_LINK("/money/remittances.csv", "month", request.month, "with", request.with));
    if (status == TL_ERR_USAGE)
        tl_page_error_of(page, status, &why);
    if (status == TL_OK || status == TL_ERR_USAGE)
        tl_page_show(page, "money/remittances", "Remittances");
    else
        (void)tl_page_fail(page, status, &why);
}

void tl_money_remittances_file(struct tl_page *page)
{
    tl_page_saw(page, NULL);
    (void)tl_page_download(page, &tl_op_remittances,
                           tl_page_args(page, &tl_op_remittances, "month with"), "remittance.csv");
}
