/* Forgives an invoice's fees. */
#include "act.h"

#include "client/rules_needed.h"

#include "tl/listing.h"
#include "tl/loss.h"
#include "tl/write_off.h"

static void check(struct tl_action_session *a, int64_t amount)
{
    const struct tl_case *c = &a->debt[0].c;
    char money[TL_MONEY_TEXT];

    if (a->status == TL_OK)
        a->status = tl_rules_need(a->ws->client, TL_RULES_OFFICE, a->why);
    if (c->owner != a->self)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "only the creditor can waive a fee");
    if (c->fee_minor == 0 || tl_case_ended(c))
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "no fee is owed on '%s'", a->debt[0].number);
    if (amount > c->fee_minor)
        tl_act_fail(a, TL_ERR_USAGE, "amount", "the fees that are owed come to only %s",
                    tl_act_money(money, a, c->fee_minor));
}

enum tl_status tl_fee_waive(struct tl_workspace *ws, const struct tl_fee_waiver *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_ADJUSTMENT, .what = "fee waived"};
    struct tl_action_session a;
    int64_t unlisted;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    step.amount_minor = tl_act_amount(&a, &request->amount, false);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    tl_act_name(&a, "waiver", step.amount_minor);
    if (request->target.ref != NULL && !tl_act_is_new(&a, step, false))
        return tl_act_end(&a, sink);
    check(&a, step.amount_minor);
    if (step.amount_minor == 0)
        step.amount_minor = a.debt[0].c.fee_minor;
    unlisted = tl_listing_sums(&a.debt[0].c).own_minor;
    if (unlisted > 0 && unlisted < step.amount_minor)
        tl_act_fail(&a, TL_ERR_USAGE, "amount",
                    "your lists have only a part of these fees; first waive the %s that they lack",
                    tl_act_money((char[TL_MONEY_TEXT]){0}, &a, unlisted));
    tl_act_add(
        &a, step,
        &(struct tl_body_adjustment){.reason = TL_ADJUST_WAIVER,
                                     .bucket = TL_BUCKET_FEE,
                                     .amount_minor = -step.amount_minor,
                                     .note = tl_bytes_str(unlisted > 0 ? TL_OWN_FEE_NOTE : "")});
    tl_act_send(&a);
    if (unlisted <= 0)
        tl_act_remind_to_book(&a, 0);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}
