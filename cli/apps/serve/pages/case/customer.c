/* The page of a customer. */
#include "private.h"

#include "tl/case_list.h"
#include "tl/customers.h"
#include "tl/offers.h"

#include "base/among.h"
#include "base/today.h"
#include "reporting/receivables.h"
#include "web/words.h"

static struct tl_json *balances_of(const struct tl_json *customer)
{
    struct tl_json *items = tl_json_array();

    TL_EACH_ITEM (row, tl_json_get(customer, "balances")) {
        struct tl_json *item = TL_OBJECT(TL_TREE("net", tl_say_row_amount(row, "net_minor")));
        int32_t due_on;

        tl_json_set(item, "open",
                    tl_say_count(tl_json_get_int(row, "open"), "open case", "open cases"));
        tl_json_set(item, "past_due", tl_say_row_amount(row, "past_due_minor"));
        if (tl_date_parse(tl_bytes_str(tl_json_get_str(row, "oldest_due_on")), &due_on))
            tl_json_set(item, "oldest",
                        tl_say_count(tl_days_late(due_on, tl_today()), "day", "days"));
        tl_json_set(item, "disputed", tl_say_row_amount(row, "disputed_minor"));
        tl_json_set(item, "credit", tl_say_row_amount(row, "credit_left_minor"));
        if (tl_json_get_int(row, "owed_minor") > tl_json_get_int(row, "net_owed_minor"))
            tl_json_set(item, "covered",
                        tl_say_money(tl_json_get_int(row, "owed_minor") -
                                         tl_json_get_int(row, "net_owed_minor"),
                                     tl_json_get_int(row, "currency")));
        tl_json_add(items, item);
    }
    return items;
}

static struct tl_json *tags_of(struct tl_page *page, const struct tl_json *invoice,
                               const struct tl_json *arrangements)
{
    struct tl_json *tags = tl_json_array();

    if (!tl_json_has_str(invoice, "stage", "resolution") ||
        tl_json_find(arrangements, "case", tl_json_get_str(invoice, "case")) == NULL)
        tl_json_add(tags, tl_case_stage_tag(page, invoice, false));
    TL_EACH_ITEM (arrangement, arrangements) {
        const char *kind = tl_json_get_str(arrangement, "kind");

        if (strcmp(tl_json_get_str(arrangement, "case"), tl_json_get_str(invoice, "case")) != 0)
            continue;
        tl_json_add(
            tags, TL_OBJECT(TL_TREE("text", tl_say_label(kind)),
                            TL_STR("tone", strstr("hold dispute", kind) != NULL ? "bad" : "good")));
    }
    return tags;
}

static struct tl_json *invoice_of(struct tl_page *page, const struct tl_json *row,
                                  const struct tl_json *arrangements)
{
    struct tl_json *item =
        TL_OBJECT(TL_TREE("number", tl_case_number(row)),
                  TL_TREE("link", tl_say("/cases/%s", tl_json_get_str(row, "case"))),
                  TL_TREE("due", tl_say_date(tl_json_get(row, "due_on"))),
                  TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
                  TL_TREE("balance", tl_say_row_amount(row, "net_minor")));

    if (tl_json_get_int(row, "net_minor") > 0)
        tl_json_set(item, "prediction", tl_case_prediction(page, tl_json_get_str(row, "case")));
    tl_json_set(item, "tags", tags_of(page, row, arrangements));
    return item;
}

/* Those with a balance come first. */
static void add_invoices(struct tl_page *page, const char *path, const struct tl_json *customer)
{
    const struct tl_json *rows = tl_json_get(customer, "invoices");
    const size_t count = tl_json_count(rows);
    const size_t first = (size_t)tl_page_number(page, "first", 0);
    struct tl_json *items = tl_json_array();
    size_t place = 0;

    tl_case_list_add_written_off(page->ws, rows);
    for (size_t i = 0; i < 2u * count; i++) {
        const struct tl_json *row = tl_json_at(rows, i < count ? i : 2u * count - 1u - i);

        if ((tl_json_get_int(row, "net_minor") > 0) == (i < count) && place++ >= first &&
            tl_json_count(items) < TL_PAGE_ROWS)
            tl_json_add(items, invoice_of(page, row, tl_json_get(customer, "arrangements")));
    }
    if (first < count && count - first > TL_PAGE_ROWS)
        tl_json_set(page->data, "more_invoices",
                    tl_say("%s?first=%zu", path, first + TL_PAGE_ROWS));
    tl_json_set(page->data, "invoices", items);
}

static struct tl_json *payments_of(const struct tl_arranged *plan)
{
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < plan->count; i++)
        tl_json_add(
            rows,
            TL_OBJECT(
                TL_TREE("due", tl_say_day(plan->payment[i].due_on)),
                TL_TREE("amount", tl_say_money(plan->payment[i].amount_minor, plan->currency)),
                TL_TREE("open", tl_say_money(plan->payment[i].open_minor, plan->currency))));
    return rows;
}

/* Each plan that covers several invoices, once. */
static enum tl_status add_plans(struct tl_page *page, const struct tl_json *arrangements,
                                struct tl_why *why)
{
    struct tl_json *plans = tl_json_array();
    enum tl_status status = TL_OK;

    tl_json_set(page->data, "plans", plans);
    for (size_t i = 0; i < tl_json_count(arrangements) && status == TL_OK; i++) {
        const struct tl_json *row = tl_json_at(arrangements, i);
        struct tl_arranged whole;
        struct tl_json *shares;
        struct tl_id id;

        if (!tl_json_has_str(row, "kind", "plan") || tl_json_get_int(row, "whole_minor") == 0 ||
            !tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(row, "case")))
            continue;
        status = tl_arranged_whole_of(page->ws, &id, &whole, &shares, why);
        tl_json_free(shares);
        if (status != TL_OK)
            break;
        tl_json_add(plans, TL_OBJECT(TL_STR("numbers", tl_json_get_str(row, "whole_numbers")),
                                     TL_STR("case", tl_json_get_str(row, "case")),
                                     TL_TREE("payments", payments_of(&whole))));
    }
    return status;
}

/* Without a record, the page has the details of the case. */
static void show_with_cases(struct tl_page *page, const char *id, const struct tl_json *record)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_open_case c;
    struct tl_why why = {0};
    enum tl_status status;

    if (!tl_case_open_customer_of(&c, page, id, record != NULL ? TL_CASE_ANONYMOUS : TL_CASE_BRIEF))
        return;
    status = tl_customer_show(
        page->ws,
        &(struct tl_customer_show_request){.customer.text = c.id, .reader.anonymous = true}, sink,
        &why);
    TL_TEXT(path, "/customers/%s", c.id);
    if (status == TL_OK)
        status = add_plans(page, tl_json_get(tl_sink_tree_value(sink), "arrangements"), &why);
    if (status == TL_OK) {
        tl_json_set(page->data, "balances", balances_of(tl_sink_tree_value(sink)));
        add_invoices(page, path, tl_sink_tree_value(sink));
        tl_json_set(page->data, "habit", tl_case_habit(page, c.id));
        tl_json_share_given(page->data, c.standing, "person");
        tl_json_share_given(page->data, c.standing, "customer");
        tl_json_share_given(page->data, c.standing, "customer_holds");
        tl_case_offer_forms(&c, "customer");
        if (tl_json_get(record, "name") != NULL)
            tl_json_set(page->data, "called", tl_customer_title(record));
    }
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if (tl_case_history(&c, path, true))
        tl_page_show(page, "case/customer", "Customer");
}

/* The path names a record, or one of its cases. */
void tl_customer_page(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_customer_record_open(page, sink, &why);
    const struct tl_json *record = status == TL_OK ? tl_sink_tree_value(sink) : NULL;
    const char *id = record != NULL ? tl_json_get_chars(record, "case") : tl_page_value(page, "id");

    if (tl_json_get_bool(record, "apart"))
        record = NULL;
    if (record != NULL)
        tl_customer_record_add(page, record);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED &&
        status != TL_ERR_USAGE) {
        (void)tl_page_fail(page, status, &why);
    } else if (record == NULL || id != NULL) {
        show_with_cases(page, id, record);
    } else {
        tl_json_set(page->data, "called",
                    tl_customer_title((page->can & TL_CAN_PERSONAL) != 0 ? record : NULL));
        tl_page_show(page, "case/customer", "Customer");
    }
}
