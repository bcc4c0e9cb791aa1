/* Debts that were paid twice or too much, each with a button that refunds it. */
#include "today.h"

#include "tl/operations.h"
#include "tl/overpayments.h"

static void fill(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const struct tl_json *currency = tl_json_get(row, "currency");

    /* A case that only holds credit has no name, and a customer's number may be one. */
    if ((page->can & TL_CAN_PERSONAL) != 0 && tl_json_get(tl_json_get(to, "who"), "number") == NULL)
        tl_json_share(to, row, "customer");
    tl_json_share(to, row, "case");
    tl_desk_date(to, row, "paid_on");
    TL_SET(to, TL_TREE("minor", tl_say("%lld", (long long)tl_json_get_int(row, "amount_minor"))),
           TL_TREE("amount", tl_say_amount(tl_json_get(row, "amount_minor"), currency)),
           TL_TREE("excess", tl_say_amount(tl_json_get(row, "overpaid_minor"), currency)),
           TL_TREE("others", tl_say_amount(tl_json_get(row, "other_debts_minor"), currency)),
           TL_BOOL("by_card", tl_json_has_str(row, "refund", "card")),
           TL_BOOL("by_other", tl_json_has_str(row, "refund", "other")),
           TL_BOOL("refunding", tl_json_has_str(row, "refund", "refunding")));
}

/* Returns how many there are in all; -1 after a refusal. */
static int64_t add_rows(struct tl_page *page, struct tl_overpayments_request request)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status;
    int64_t total = 0;

    request.total = &total;
    status = tl_overpayments(page->ws, &request, sink, &why);
    if (status == TL_OK && total > 0)
        tl_json_set(page->data, "overpayments", tl_desk_rows(page, tl_sink_tree_value(sink), fill));
    tl_json_set(page->data, "overpaid", tl_desk_count(total, "overpayment", "overpayments"));
    return tl_page_is_ok(page, status, &why) ? total : -1;
}

void tl_desk_overpayments(struct tl_page *page)
{
    const int64_t total =
        add_rows(page, (struct tl_overpayments_request){
                           .all = true, .from = tl_page_offset(page), .count = TL_PAGE_ROWS});

    if (total < 0)
        return;
    tl_page_pager(page, &(struct tl_page_list){.path = "/overpayments", .total = total});
    tl_desk_show(page, "today", "overpayments", "Paid twice or too much");
}

void tl_desk_overpayment_refund(struct tl_page *page)
{
    /* The amount is never left out, because without it any amount would be refunded. */
    const struct tl_json *result =
        tl_page_change(page, &tl_op_overpayment_refund,
                       TL_OBJECT(TL_STR("case", tl_page_exact(page, "case")),
                                 TL_INT("amount_minor", tl_page_number(page, "amount_minor", 0))));

    if (result == NULL) {
        tl_desk_overpayments(page);
        return;
    }
    tl_page_notice(page, "%s",
                   tl_json_has_str(result, "refund", "recorded")
                       ? "the refund is recorded"
                       : "the refund is on its way to the card");
    tl_page_go(page, "/overpayments");
}
