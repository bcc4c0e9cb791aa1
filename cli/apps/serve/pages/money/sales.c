/* Sales of debts: what the member has offered and bought, and the buttons that answer. */
#include "money.h"

#include "web/operations.h"
#include "web/words.h"
#include "workspace/inside.h"

#define LEFT_OUT_SHOWN 200u

static struct tl_json *sale_row(const struct tl_page *page, const struct tl_json *row)
{
    const bool sells = tl_json_has_str(row, "seller", tl_workspace_self(page->ws));
    const char *with = tl_json_get_str(row, sells ? "buyer" : "seller");
    const bool offered =
        tl_json_has_str(row, "state", "offered") || tl_json_has_str(row, "state", "closed_since");

    return TL_OBJECT(TL_STR("sale", tl_json_get_str(row, "sale")), TL_STR("with", with),
                     TL_BOOL("sells", sells),
                     TL_TREE("date", tl_say_date(tl_json_get(row, "offered_on"))),
                     TL_TREE("state", tl_say_label(tl_json_get_str(row, "state"))),
                     TL_TREE("count", tl_say("%" PRId64, tl_json_get_int(row, "debts"))),
                     TL_TREE("debts", tl_say_count(tl_json_get_int(row, "debts"), "debt", "debts")),
                     TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
                     TL_TREE("held", tl_say_row_amount(row, "held_minor")),
                     TL_TREE("held_minor", tl_say("%" PRId64, tl_json_get_int(row, "held_minor"))),
                     TL_TREE("csv", TL_LINK("/sales/debts.csv", "sale",
                                            tl_json_get_str(row, "sale"), "with", with)),
                     TL_BOOL("may_accept", tl_json_has_str(row, "next", "accept")),
                     TL_BOOL("may_open", tl_json_has_str(row, "next", "open")),
                     TL_BOOL("may_forward", tl_json_has_str(row, "next", "forward")),
                     TL_BOOL("may_withdraw", sells && offered));
}

void tl_sales_page(struct tl_page *page)
{
    const struct tl_json *sales = tl_page_ask(page, &tl_op_sales, NULL);
    struct tl_json *rows;

    if (sales == NULL)
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (row, sales)
        tl_json_add(rows, sale_row(page, row));
    TL_SET(page->data, TL_BOOL("has_rows", tl_json_count(rows) > 0), TL_TREE("rows", rows));
    tl_page_show(page, "money/sales", "Sales of debts");
}

void tl_sales_file(struct tl_page *page)
{
    tl_page_saw(page, NULL);
    (void)tl_page_download(page, &tl_op_sale, tl_page_args(page, &tl_op_sale, "sale with"),
                           "debts.csv");
}

/* A result that leaves debts out, or that was only a trial, stays on the page. */
static void show_result(struct tl_page *page, const struct tl_json *result, bool trial)
{
    const struct tl_json *left = tl_json_get(result, "left_out");
    struct tl_json *rows = tl_json_array();
    struct tl_json *sums = tl_json_array();

    for (size_t i = 0; i < tl_json_count(left) && i < LEFT_OUT_SHOWN; i++) {
        const struct tl_json *row = tl_json_at(left, i);

        tl_json_add(rows,
                    TL_OBJECT(TL_STR("debt", tl_json_get_str(row, "debt")),
                              TL_TREE("reason", tl_say_sentence(tl_json_get_str(row, "reason")))));
    }
    TL_EACH_ITEM (row, tl_json_get(result, "sales"))
        tl_json_add(sums, sale_row(page, row));
    tl_json_set(page->data, "result",
                TL_OBJECT(TL_BOOL("trial", trial), TL_TREE("sums", sums), TL_TREE("left", rows),
                          TL_TREE("left_count", tl_json_count(left) == 0
                                                    ? NULL
                                                    : tl_say_count((int64_t)tl_json_count(left),
                                                                   "debt is", "debts are")),
                          TL_BOOL("cut", tl_json_count(left) > LEFT_OUT_SHOWN)));
    tl_sales_page(page);
}

static void change(struct tl_page *page, const struct tl_operation *operation, const char *names,
                   const char *done)
{
    struct tl_json *args = tl_page_args(page, operation, names);
    const bool trial = tl_json_get_bool(args, "dry_run");
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_page_run(page, operation, args, sink, &why);

    if (status == TL_OK && !trial) {
        tl_page_notice(page, "%s", done);
        tl_page_go(page, "/sales");
    } else if (why.text[0] == '\0' && tl_sink_tree_value(sink) != NULL) {
        show_result(page, tl_sink_tree_value(sink), trial);
    } else {
        tl_page_error_of(page, status, &why);
        tl_sales_page(page);
    }
}

void tl_sales_offer(struct tl_page *page)
{
    change(page, &tl_op_sale_offer, "buyer cases file sale dry_run", "the debts are offered");
}

void tl_sales_accept(struct tl_page *page)
{
    change(page, &tl_op_sale_accept, "sale with policy debts", "the debts are now yours");
}

void tl_sales_decline(struct tl_page *page)
{
    change(page, &tl_op_sale_decline, "sale with", "the offer is declined");
}

void tl_sales_withdraw(struct tl_page *page)
{
    change(page, &tl_op_sale_withdraw, "sale with", "the offer is withdrawn");
}

void tl_sales_forward(struct tl_page *page)
{
    change(page, &tl_op_sale_forward, "sale with held_minor", "the money is recorded as passed on");
}
