/* Records a choice from the menu, a move, the end of a plan, and a debtor's promise. */
#include "offers.h"

#include "actions/collectible.h"
#include "base/among.h"
#include "base/tell.h"
#include "reporting/table.h"

#include "tl/facets.h"

static enum tl_status finish(struct tl_offer_session *o, struct tl_sink *sink)
{
    if (o->a.debts > 1)
        tl_act_try(&o->a);
    tl_act_send(&o->a);
    tl_act_report(&o->a, sink);
    return tl_offer_session_free(o);
}

/* ---- repeats ---- */

/* What a request asks for, by the fields of its entry.  A NULL key or period is not compared. */
struct terms {
    const char *day_key;
    int32_t day;
    const char *amount_key;
    int64_t amount_minor;
    const char *period;
    int64_t down_minor;
    int64_t second_day;
};

static void check_repeat(struct tl_action_session *a, uint16_t type, const struct terms *terms)
{
    bool same = false;

    TL_FIRST_ROW (
        row, a->book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND ref = ? AND type = ? AND author ="
        " ? ORDER BY void, leaf",
        TL_VALUES(TL_ID_TEXT(&a->debt[0].c.id), a->target->ref, tl_type_find(type)->name,
                  tl_workspace_self(a->ws))) {
        struct tl_json *body =
            tl_book_body(a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const char *period = tl_json_get_chars(body, "step");
        int64_t amount = 0;

        same = (terms->day_key == NULL ||
                tl_book_date(tl_book_word(body, terms->day_key), TL_DATE_NONE) == terms->day) &&
               (terms->amount_key == NULL ||
                (tl_json_number(tl_json_get(body, terms->amount_key), &amount) &&
                 amount == terms->amount_minor)) &&
               (terms->period == NULL || (period != NULL && strcmp(period, terms->period) == 0)) &&
               tl_json_get_int(body, "down_minor") == terms->down_minor &&
               tl_json_get_int(body, "second_day") == terms->second_day;
        tl_json_free(body);
    }
    if (a->status == TL_OK)
        a->status = tl_casebook_status(a->book, a->why);
    if (!same)
        tl_act_fail(a, TL_ERR_CONFLICT, "ref",
                    "reference '%s' is already recorded, with other terms", a->target->ref);
}

/* The first time changed the debt, so a repeat cannot be checked against the menu again. */
static bool is_repeat(struct tl_offer_session *o, struct tl_act_step step, struct terms terms)
{
    const char *ref = o->a.target->ref;

    if (ref == NULL || !tl_act_has_ref(&o->a, 0, step.type, ref))
        return false;
    check_repeat(&o->a, step.type, &terms);
    tl_act_add(&o->a, step, NULL);
    return true;
}

/* ---- choosing ---- */

static void check_request(struct tl_action_session *a, const struct tl_offer_request *request)
{
    if (!request->first_on.given)
        tl_act_fail(a, TL_ERR_USAGE, "first_on", "the first payment needs a date");
    if (request->step > TL_STEP_MONTH)
        tl_act_fail(a, TL_ERR_USAGE, "step", "there is no such period");
    if (request->settle &&
        (request->change || request->amount.text != NULL || request->amount.minor != 0))
        tl_act_fail(a, TL_ERR_USAGE, "settle",
                    "the policy sets a settlement's amount, and it replaces no plan");
}

static void choose(struct tl_offer_session *o, const struct tl_offer_request *request,
                   struct tl_act_step step)
{
    const struct tl_menu_limits limits =
        tl_menu_limits_of(o->law.policy, o->c, o->law.facets, o->today, request->change);
    struct tl_offer offer = tl_offer_of_request(request);
    struct tl_plan_terms plan;
    union tl_body body = {0};
    const char *fault;

    if (offer.total_minor == 0)
        offer.total_minor = offer.settles ? limits.settle_minor : limits.owed_minor;
    plan = tl_plan_terms_of(tl_offer_entry(&offer, request->change, &body), &body);
    fault = offer.settles ? tl_menu_settlement_fault(&limits, &body.promise)
                          : tl_menu_plan_fault(&limits, &plan);
    if (fault != NULL) {
        tl_act_fail(&o->a, TL_ERR_REFUSED, "menu", "%s", fault);
        return;
    }
    tl_act_check_collectible(&o->a, &o->a.debt[0]);
    offer.parts = offer.settles ? 1u : (uint32_t)tl_plan_terms_parts(&plan);
    tl_offer_list_installments(&o->a, &offer);
    step.amount_minor = offer.total_minor;
    step.due = request->first_on;
    tl_act_name(&o->a, offer.settles ? "settle" : "plan", offer.part_minor + offer.first_on);
    tl_act_add(&o->a, step, &body);
}

static struct terms terms_of(const struct tl_offer_request *request)
{
    if (request->settle)
        return (struct terms){.day_key = "pay_by_on", .day = request->first_on.days};
    return (struct terms){"first_on",
                          request->first_on.days,
                          "part_minor",
                          request->amount.minor,
                          tl_name_of(&tl_step_names, request->step),
                          request->down.minor,
                          request->second_day};
}

static bool has_down_payment(const struct tl_offer_request *request)
{
    return request->down.text != NULL || request->down.minor != 0;
}

static void check_extras(struct tl_action_session *a, const struct tl_offer_request *request)
{
    if (has_down_payment(request) != request->then_on.given)
        tl_act_fail(a, TL_ERR_USAGE, "then_on",
                    "a down payment and the day of the first installment go together");
    if (!has_down_payment(request) && request->second_day == 0)
        return;
    if (request->settle || request->change)
        tl_act_fail(a, TL_ERR_USAGE, "down",
                    "only a new plan can have a down payment, or two payments a month");
}

static struct tl_act_step step_of(const struct tl_offer_request *request)
{
    if (request->settle)
        return (struct tl_act_step){.type = TL_ENTRY_SETTLEMENT_CHOSEN, .what = "settlement"};
    if (request->change)
        return (struct tl_act_step){.type = TL_ENTRY_PLAN_CHANGE, .what = "plan change"};
    return (struct tl_act_step){.type = has_down_payment(request) || request->second_day != 0
                                            ? TL_ENTRY_PLAN_CUSTOM
                                            : TL_ENTRY_PLAN_CHOSEN,
                                .what = "plan"};
}

/* An authorization does not outlast the end of its plan. */
static void warn_of_autopay(const struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++) {
        struct tl_list facets = a->debt[i].c.facets;
        struct tl_facet facet;

        if (tl_list_next(&facets, &tl_facet_record, &facet) && facet.autopay) {
            tl_warn(tl_workspace_listener(a->ws), NULL,
                    "automatic payments stop until the customer authorizes them for the new plan");
            return;
        }
    }
}

static enum tl_status take_offer(struct tl_workspace *ws, const struct tl_offer_request *request,
                                 bool by_staff, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_step step = step_of(request);
    struct tl_offer_request read = *request; /* with its amounts in minor units */
    struct tl_offer_session o;

    if (tl_offer_session_begin(&o, ws, &request->target, why)) {
        check_request(&o.a, request);
        check_extras(&o.a, request);
    }
    if (!request->settle)
        read.amount.minor = tl_act_amount(&o.a, &request->amount, true);
    if (has_down_payment(request))
        read.down.minor = tl_act_amount(&o.a, &request->down, true);
    if (request->change)
        tl_offer_session_widen(&o);
    if (o.a.debts > 1 && !by_staff) /* no menu limits such a change */
        tl_act_fail(&o.a, TL_ERR_REFUSED, "menu",
                    "only staff can change a plan for several invoices");
    if (o.a.status == TL_OK && o.a.debts > 1) {
        tl_joint_plan_change(&o, &read);
        warn_of_autopay(&o.a);
    } else if (o.a.status == TL_OK && !is_repeat(&o, step, terms_of(&read))) {
        choose(&o, &read, step);
    }
    return finish(&o, sink);
}

enum tl_status tl_offer_take(struct tl_workspace *ws, const struct tl_offer_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    return take_offer(ws, request, true, sink, why);
}

enum tl_status tl_offer_take_as_debtor(struct tl_workspace *ws,
                                       const struct tl_offer_request *request, struct tl_sink *sink,
                                       struct tl_why *why)
{
    return take_offer(ws, request, false, sink, why);
}

/* ---- a running plan ---- */

static void move(struct tl_offer_session *o, struct tl_act_step step)
{
    struct tl_arranged plan;
    struct tl_json *shares = tl_arranged_read_whole(o, &plan);

    if (plan.kind != TL_ARRANGED_PLAN)
        tl_act_fail(&o->a, TL_ERR_REFUSED, NULL, "%s", tl_menu_closed_text(TL_MENU_NO_PLAN));
    else if (plan.move_until_on == TL_DATE_NONE)
        tl_act_fail(&o->a, TL_ERR_REFUSED, "menu", "the policy lets the next payment move no more");
    else if (step.due.days < plan.move_from_on || step.due.days > plan.move_until_on)
        tl_act_fail(&o->a, TL_ERR_REFUSED, "due_on",
                    "the next payment can move to a day from %s to %s", TL_DATE(plan.move_from_on),
                    TL_DATE(plan.move_until_on));
    tl_act_name(&o->a, "move", step.due.days);
    for (; step.debt < o->a.debts && o->a.status == TL_OK; step.debt++) {
        const struct tl_json *share =
            tl_json_find(shares, "case", TL_ID_TEXT(&o->a.debt[step.debt].c.id));

        step.amount_minor = share != NULL ? tl_json_get_int(share, "next_minor")
                                          : plan.payment[plan.next].open_minor;
        tl_act_add(&o->a, step,
                   &(struct tl_body_plan_move){(uint16_t)(plan.next + 1u), step.due.days});
    }
    tl_json_free(shares);
}

enum tl_status tl_plan_move(struct tl_workspace *ws, const struct tl_plan_move_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_step step = {
        .type = TL_ENTRY_PLAN_MOVE, .what = "move", .due = request->due_on};
    struct tl_offer_session o;

    if (tl_offer_session_begin(&o, ws, &request->target, why) && !request->due_on.given)
        tl_act_fail(&o.a, TL_ERR_USAGE, "due_on", "the payment needs a new date");
    tl_offer_session_widen(&o);
    if (o.a.status == TL_OK &&
        !is_repeat(&o, step, (struct terms){.day_key = "due_on", .day = step.due.days}))
        move(&o, step);
    return finish(&o, sink);
}

enum tl_status tl_plan_end(struct tl_workspace *ws, const struct tl_target *target,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_PLAN_END, .what = "plan end"};
    struct tl_offer_session o;

    if (tl_offer_session_begin(&o, ws, target, why))
        tl_offer_session_widen(&o);
    if (o.a.status == TL_OK && !is_repeat(&o, step, (struct terms){0})) {
        if (o.c->deal != TL_DEAL_PLAN)
            tl_act_fail(&o.a, TL_ERR_REFUSED, NULL, "%s", tl_menu_closed_text(TL_MENU_NO_PLAN));
        tl_act_name(&o.a, "end", 0);
        for (; step.debt < o.a.debts; step.debt++)
            tl_act_add(&o.a, step, &(union tl_body){0});
    }
    return finish(&o, sink);
}

/* ---- a promise ---- */

enum tl_status tl_offer_promise(struct tl_workspace *ws,
                                const struct tl_promise_to_pay_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_step step = {.type = TL_ENTRY_PROMISE_TO_PAY, .what = "promise"};
    struct terms terms = {
        .day_key = "pay_by_on", .day = request->pay_by.days, .amount_key = "amount_minor"};
    struct tl_arranged now;
    struct tl_offer_session o;
    enum tl_status status;

    if (tl_offer_session_begin(&o, ws, &request->target, why))
        terms.amount_minor = tl_act_amount(&o.a, &request->amount, true);
    if (o.a.status != TL_OK || is_repeat(&o, step, terms))
        return finish(&o, sink);
    tl_arranged_read(&o, &now);
    if (now.barrier != TL_MENU_OPEN)
        tl_act_fail(&o.a, TL_ERR_REFUSED, NULL, "%s", tl_menu_closed_text(now.barrier));
    if (now.kind != TL_ARRANGED_NONE || request->pay_by.days > now.promise_until_on)
        tl_act_fail(&o.a, TL_ERR_REFUSED, "pay_by", "the debtor may not promise that day");
    status = tl_offer_session_free(&o);
    return status == TL_OK ? tl_promise_to_pay(ws, request, sink, why) : status;
}
