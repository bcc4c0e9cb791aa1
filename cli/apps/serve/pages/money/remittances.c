/* The page of a month's statements between agency and creditor. */
#include "money.h"

#include "pages/areas.h"
#include "result/currency_codes.h"
#include "web/picker.h"
#include "web/words.h"
#include "workspace/retention.h"

#include "tl/remittance.h"

/* The words of the link to the form.  NULL: this side has nothing to record now. */
static const char *to_record(const struct tl_json *row, bool agency)
{
    if (tl_json_has_str(row, "state", "running") || tl_json_get(row, "clears_on") != NULL)
        return NULL;
    if (agency ? tl_json_has_str(row, "state", "due") : !tl_json_get_bool(row, "received"))
        return "Record the remittance";
    return agency && tl_json_get_int(row, "open_minor") != 0 ? "Record payment of the invoice"
                                                             : NULL;
}

/* Names the last payment of the statement that has yet to clear. */
static struct tl_json *say_uncleared(const struct tl_json *row, const struct tl_json *result,
                                     const struct tl_money_payments *span)
{
    for (size_t i = span->from; tl_json_get(row, "clears_on") != NULL && i < span->to; i++) {
        const struct tl_json *line = tl_json_at(tl_json_get(result, "payments"), i);

        if (tl_json_has_str(line, "clears_on", tl_json_get_str(row, "clears_on")))
            return TL_OBJECT(TL_TREE("amount", tl_say_row_amount(line, "collected_minor")),
                             TL_TREE("number", tl_page_account(tl_json_get_str(line, "number"))),
                             TL_TREE("day", tl_say_date(tl_json_get(row, "clears_on"))));
    }
    return NULL;
}

static void add_statement(struct tl_page *page, const struct tl_json *row,
                          const struct tl_json *result, const struct tl_money_payments *span)
{
    static const char *const amounts[][2] = {
        {"collected", "collected_minor"},   {"direct", "direct_minor"},
        {"commission", "commission_minor"}, {"costs", "costs_minor"},
        {"remitted", "remitted_minor"},     {"unpaid", "open_minor"}};
    const bool agency = tl_json_has_str(row, "agency", page->ws->key.member);
    const char *other = tl_json_get_str(row, agency ? "creditor" : "agency");
    struct tl_json *item = tl_money_add(page->data, "rows");
    const char *currency = TL_CURRENCY(tl_json_get_int(row, "currency"));

    TL_SET(item, TL_TREE("month", tl_say_date(tl_json_get(row, "month"))),
           TL_STR("other", tl_page_member(page, other)),
           TL_TREE("state", tl_say_label(tl_json_get_str(row, "state"))),
           TL_TREE("uncleared", say_uncleared(row, result, span)));
    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        tl_json_set(item, amounts[i][0], tl_say_row_amount(row, amounts[i][1]));
    if (span->reversed != 0)
        tl_json_set(item, "reversed",
                    tl_say_money(-span->reversed, tl_json_get_int(row, "currency")));
    tl_json_set_given(item, "to_record", to_record(row, agency));
    tl_json_set(item, "record",
                TL_LINK("/forms/remittance", "with", tl_page_member(page, other), "month",
                        tl_json_get_str(row, "month"), "currency", currency));
    tl_json_set(item, "pdf",
                TL_LINK("/money/remittances.pdf", "with", other, "month",
                        tl_json_get_str(row, "month"), "currency", currency));
}

static struct tl_json *link_from(struct tl_page *page, size_t offset)
{
    char from[24];

    TL_FORMAT(from, "%zu", offset);
    return TL_LINK("/money/remittances", "month", tl_page_value(page, "month"), "with",
                   tl_page_value(page, "with"), "from", from);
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
        add_statement(page, tl_json_at(rows, i), result, &span);
    }
    if (tl_json_count(rows) > TL_PAGE_ROWS)
        tl_json_set(page->data, "next", link_from(page, request->offset + TL_PAGE_ROWS));
    if (request->offset > 0)
        tl_json_set(page->data, "first", link_from(page, 0));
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
    const char *typed = tl_page_value(page, "with");
    struct tl_remittance_request request = {.month = tl_page_value(page, "month"),
                                            .offset = from > 0 ? (size_t)from : 0,
                                            .limit = TL_PAGE_ROWS + 1u};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_json *party = NULL;
    struct tl_why why = {0};
    enum tl_status status =
        typed != NULL ? tl_picker_read(page, TL_PICK_PARTY, typed, &party, &why) : TL_OK;

    tl_picker_offer(page, TL_PICK_PARTY);
    request.with = tl_json_chars(party);
    if (status == TL_OK)
        status = tl_remittance(page->ws, &request, sink, &why);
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
    tl_json_free(party);
}

void tl_money_remittances_file(struct tl_page *page)
{
    tl_page_saw(page, NULL);
    (void)tl_page_download(page, &tl_op_remittances,
                           tl_page_args(page, &tl_op_remittances, "month with"), "remittance.csv");
}
