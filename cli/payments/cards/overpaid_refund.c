/* Gives an overpayment back the way it came. */
#include "private.h"

#include "result/emit.h"
#include "tables/stored_numbers.h"

/* Gives the debt's row, or NULL after a failure. */
static struct tl_json *row_to_refund(struct tl_card_session *k,
                                     const struct tl_overpayment_refund_request *request)
{
    struct tl_action_session a;
    struct tl_json *rows;
    struct tl_json *row;
    char hex[TL_ACT_HEX] = "";
    int64_t seen;
    bool posting;

    tl_act_begin(&a, k->ws, &request->target, TL_TARGET_INVOICE, k->why);
    seen = tl_act_amount(&a, &request->amount, false);
    if (a.status == TL_OK)
        (void)tl_act_hex(hex, &a.debt[0]);
    k->status = tl_act_free(&a);
    /* Read before the credit, so that a refund that is posted meanwhile is not made again. */
    posting =
        tl_db_number(k->db, TL_CARDS_OF_DEBT("c.state = " SQL_COURSE_PAID " AND c.due <> c.done"),
                     TL_VALUES(hex), 0) > 0;
    rows = tl_overpayments_find(k, hex, &(struct tl_overpayments_request){.all = true});
    row = tl_json_keep(tl_json_at(rows, 0));
    tl_json_free(rows);
    if (row == NULL)
        tl_card_session_fail(k, TL_ERR_REFUSED, NULL,
                             "this debt has no overpayment; it may have been refunded already");
    if (posting && !tl_json_has_str(row, "refund", "refunding"))
        tl_card_session_fail(k, TL_ERR_CONFLICT, NULL,
                             "a card payment on this debt is being posted; try again in a minute");
    if (tl_card_session_ok(k) && seen != 0 && seen != tl_json_get_int(row, "amount_minor"))
        k->status =
            tl_why_field(k->why, TL_ERR_STALE, "amount", "the amount to refund is now %s",
                         TL_MONEY(tl_json_get_int(row, "amount_minor"),
                                  (uint16_t)tl_json_get_int(row, "currency"), TL_MONEY_FULL));
    if (k->status == TL_OK)
        return row;
    tl_json_free(row);
    return NULL;
}

static enum tl_status give_back(struct tl_workspace *ws, const struct tl_target *target,
                                struct tl_json *row, struct tl_why *why)
{
    const struct tl_amount amount = {.minor = tl_json_get_int(row, "amount_minor")};
    const bool by_card = tl_json_has_str(row, "refund", "card");
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status =
        by_card ? tl_card_refund(ws, tl_json_get_str(row, "payment"), &amount, sink, why)
                : tl_refund_credit(ws,
                                   &(struct tl_credit_use_request){.target = *target,
                                                                   .amount = amount,
                                                                   .again = target->ref == NULL},
                                   sink, why);
    const struct tl_json *entry = tl_json_at(tl_json_get(tl_sink_tree_value(sink), "entries"), 0);

    if (status != TL_OK && why->text[0] == '\0')
        (void)tl_why_set(why, status, "the contract did not accept the refund: %s",
                         tl_json_get_str(entry, "reason"));
    tl_json_set_str(row, "refund", by_card ? "refunding" : "recorded");
    tl_sink_free(sink);
    return status;
}

enum tl_status tl_overpayment_refund(struct tl_workspace *ws,
                                     const struct tl_overpayment_refund_request *request,
                                     struct tl_sink *sink, struct tl_why *why)
{
    struct tl_card_session k;
    struct tl_json *row;

    tl_card_session_open(&k, ws, NULL, why);
    row = k.status == TL_OK ? row_to_refund(&k, request) : NULL;
    if (row != NULL && !tl_json_has_str(row, "refund", "refunding"))
        k.status = give_back(ws, &request->target, row, why);
    return tl_emit_if_ok(k.status, sink, &tl_overpayment_shape, &row, why);
}
