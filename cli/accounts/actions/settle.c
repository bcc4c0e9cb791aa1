/* Records a settlement that the consumer agreed to. */
#include "collectible.h"

#include "base/mem.h"
#include "client/findings.h"

#include "tl/agency.h"

static bool is_denied(const struct tl_action_session *a)
{
    return a->steps > 0 && a->step[0].outcome == TL_STEP_DENIED;
}

/* The contract's reason has no date. */
static void add_first_day(char *reason, size_t cap, const struct tl_case *c)
{
    if (tl_contract_says(reason, TL_SAYS_OFFER_TOO_SHORT))
        tl_shorten_more(reason, cap, "; choose %s or later, and the customer may pay sooner",
                        TL_DATE(c->validation_until_on));
}

static void name_first_day(struct tl_act_step *step, const struct tl_case *c)
{
    char text[TL_WHY_MAX];

    TL_SHORTEN(text, "%s", step->reason != NULL ? step->reason : "");
    add_first_day(text, sizeof text, c);
    tl_mem_free(step->reason);
    step->reason = tl_text_copy(text);
}

/* Alone, so that a denied offer does not leave an older one accepted. */
static void offer(struct tl_action_session *a, struct tl_act_step step)
{
    const struct tl_body_settlement body = {step.amount_minor, step.due.days, step.due.days};

    step.type = TL_ENTRY_SETTLEMENT_OFFER;
    step.what = NULL;
    tl_act_check_collectible(a, &a->debt[0]);
    tl_act_add(a, step, &body);
    tl_act_send(a);
    if (is_denied(a))
        name_first_day(&a->step[0], &a->debt[0].c);
    if (a->status == TL_OK && !is_denied(a)) {
        tl_mem_free(a->step[0].bytes);
        tl_mem_free(a->step[0].reason);
        a->steps = 0;
    }
}

enum tl_status tl_settle(struct tl_workspace *ws, const struct tl_settle_request *request,
                         struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {
        .type = TL_ENTRY_SETTLEMENT_ACCEPT, .what = "settlement", .due = request->pay_by};
    const struct tl_case *c;
    struct tl_action_session a;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    step.amount_minor = tl_act_amount(&a, &request->amount, request->pay_by.given);
    if (step.amount_minor != 0 && (!step.due.given || step.due.days < a.on))
        tl_act_fail(&a, TL_ERR_USAGE, "pay_by",
                    "a settlement needs a date that is not in the past");
    if (a.status != TL_OK)
        return tl_act_free(&a);
    c = &a.debt[0].c;
    tl_act_name(&a, "settle", step.amount_minor);
    if (step.amount_minor != 0) {
        offer(&a, step);
    } else if (c->deal == TL_DEAL_SETTLEMENT_OFFERED || tl_act_has_ref(&a, 0, step.type, a.ref)) {
        step.amount_minor = c->deal_minor;
        step.due = (struct tl_day){.given = true, .days = c->deal_due_on};
    } else {
        tl_act_fail(&a, TL_ERR_NOT_FOUND, "amount",
                    "'%s' has no open settlement offer; give an amount and a date",
                    a.debt[0].number);
    }
    if (!is_denied(&a)) {
        tl_act_add(&a, step, &(struct tl_body_answer){TL_BYTES_NONE});
        tl_act_send(&a);
    }
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}

enum tl_status tl_settle_try(struct tl_workspace *ws, const struct tl_settle_request *request,
                             struct tl_why *why)
{
    const int32_t pay_by = request->pay_by.days;
    struct tl_action_session a;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    tl_act_name(&a, "settle", request->amount.minor);
    tl_act_check_collectible(&a, &a.debt[0]);
    tl_act_add(&a, (struct tl_act_step){.type = TL_ENTRY_SETTLEMENT_OFFER},
               &(struct tl_body_settlement){request->amount.minor, pay_by, pay_by});
    tl_act_try(&a);
    if (a.status == TL_ERR_REFUSED)
        add_first_day(why->text, sizeof why->text, &a.debt[0].c);
    return tl_act_free(&a);
}
