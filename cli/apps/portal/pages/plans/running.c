/* Shows the running plan, moves a payment, and takes a promise; and lists the area's routes. */
#include "plan_pages.h"

/* ---- the running plan ---- */

static struct tl_json *payment_words(struct tl_page *page, const struct tl_arranged *plan)
{
    static const char *const states[] = {"paid", "coming", "late", "deferred"};
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < plan->count; i++) {
        const struct tl_arranged_payment *payment = &plan->payment[i];
        struct tl_json *row =
            TL_OBJECT(TL_TREE("date", tl_portal_day(page, payment->due_on)),
                      TL_TREE("amount", tl_say_money(payment->amount_minor, plan->currency)));

        tl_json_set_bool(row, states[payment->state], true);
        tl_json_set_bool(row, "in_pause", payment->paused);
        if (payment->open_minor > 0 && payment->open_minor < payment->amount_minor)
            tl_json_set(row, "open", tl_say_money(payment->open_minor, plan->currency));
        tl_json_add(rows, row);
    }
    return rows;
}

static void set_next(struct tl_page *page, const struct tl_arranged *plan)
{
    if (plan->next == plan->count)
        return;
    tl_json_set(page->data, "next",
                TL_OBJECT(TL_TREE("amount", tl_say_money(plan->next_minor, plan->currency)),
                          TL_TREE("date", tl_portal_day(page, plan->next_on)),
                          TL_BOOL("late", plan->next_on < plan->today),
                          TL_BOOL("in_pause", plan->payment[plan->next].paused)));
}

static void show_running(struct tl_page *page, const struct tl_whole_plan *whole)
{
    const struct tl_arranged *plan = &whole->arranged;
    const bool settles = plan->kind == TL_ARRANGED_SETTLEMENT;

    set_next(page, plan);
    tl_plan_page_offer_autopay(page, plan->currency);
    tl_json_set_bool(page->data, "settles", settles);
    tl_json_set_bool(page->data, "taken",
                     tl_whole_plan_is_taken(page, tl_portal_debt(page), whole));
    tl_json_set_bool(page->data, "has_resting", whole->has_resting);
    tl_json_set_bool(page->data, "excused", plan->excused);
    TL_SET(page->data, TL_TREE("payments", payment_words(page, plan)),
           TL_TREE("paid_so_far", tl_say_money(plan->paid_minor, plan->currency)),
           TL_BOOL("may_move", plan->move_until_on != TL_DATE_NONE),
           TL_BOOL("may_change", plan->moves_left > 0 && whole->debts < 2));
    tl_json_set(page->data, "whole", tl_whole_plan_words(page, whole));
    tl_json_set(page->data, "terms",
                tl_plan_page_terms(plan->grace_days, plan->spare_misses, plan->moves_left));
    tl_page_show(page, "plans/running",
                 settles ? TL_IN(page, "Your settlement", "Su acuerdo")
                         : TL_IN(page, "Your plan", "Su plan"));
}

static void show_plan(struct tl_page *page)
{
    struct tl_whole_plan plan;

    if (!tl_plan_page_whole(page, &plan))
        return;
    tl_json_set(page->data, "failed", tl_portal_failure_words(page, tl_portal_debt(page)));
    if (plan.arranged.kind == TL_ARRANGED_NONE)
        tl_plan_page_menu(page);
    else
        show_running(page, &plan);
}

/* ---- a payment on a day: a move or a promise ---- */

static void set_chosen(struct tl_page *page, int32_t day, int64_t minor, int64_t currency)
{
    tl_json_set(
        page->data, "chosen",
        TL_OBJECT(TL_TREE("date", tl_portal_day(page, day)), TL_TREE("iso", tl_plan_page_iso(day)),
                  TL_TREE("amount", tl_say_money(minor, currency)), TL_INT("minor", minor)));
}

static void done(struct tl_page *page, struct tl_deed deed, struct tl_day day)
{
    struct tl_json *facts = TL_OBJECT(TL_INT("on", day.days));

    deed.facts = facts;
    tl_portal_done(page, deed);
    tl_json_free(facts);
}

static void show_done(struct tl_page *page, const struct tl_json *deed)
{
    const bool moved = strcmp(tl_json_get_chars(deed, "kind"), "plan_move") == 0;
    const int64_t day = tl_plan_page_fact(deed, "on");

    if (day != 0)
        tl_json_set(page->data, "day", tl_portal_day(page, (int32_t)day));
    tl_json_set_bool(page->data, "moved", moved);
    tl_page_show(page, "plans/dated",
                 moved ? TL_IN(page, "Your payment is moved", "Su pago cambió de fecha")
                       : TL_IN(page, "We noted your promise", "Anotamos su promesa"));
}

static void show_move(struct tl_page *page)
{
    struct tl_whole_plan whole;
    const struct tl_arranged *plan = &whole.arranged;
    struct tl_days days;
    int32_t day;

    if (!tl_plan_page_whole(page, &whole))
        return;
    if (plan->move_until_on == TL_DATE_NONE) {
        tl_plan_page_restart(page);
        return;
    }
    days = (struct tl_days){plan->move_from_on, plan->move_until_on};
    set_next(page, plan);
    tl_plan_page_days(page, days);
    tl_json_set_bool(page->data, "whole", whole.debts > 1);
    tl_json_set(page->data, "terms", tl_plan_page_terms(0, 0, plan->moves_left - 1u));
    if (tl_page_value(page, "review") != NULL && tl_plan_page_date_in(page, days, &day)) {
        const struct tl_plan_move_request request = {{.name = tl_page_value(page, "debt")},
                                                     tl_plan_page_date(page, "date")};

        if (!tl_plan_page_try(page, &(struct tl_agreement){.move = &request}))
            return;
        set_chosen(page, day, plan->payment[plan->next].open_minor, plan->currency);
    }
    tl_page_show(page, "plans/move", TL_IN(page, "Move a payment", "Cambiar la fecha de un pago"));
}

static void move(struct tl_page *page)
{
    const struct tl_plan_move_request request = {tl_plan_page_target(page),
                                                 tl_plan_page_date(page, "date")};
    struct tl_whole_plan whole;
    const struct tl_arranged *plan = &whole.arranged;

    if (!tl_plan_page_whole(page, &whole))
        return;
    if (tl_plan_page_record(page, &(struct tl_agreement){.move = &request}, plan->currency))
        done(page,
             (struct tl_deed){.kind = "plan_move",
                              .amount_minor = plan->next < plan->count
                                                  ? plan->payment[plan->next].open_minor
                                                  : 0,
                              .currency = plan->currency},
             request.due_on);
}

/* False: it has answered. */
static bool review_promise(struct tl_page *page, const struct tl_arranged *plan,
                           struct tl_days days)
{
    struct tl_promise_to_pay_request request = {.target.name = tl_page_value(page, "debt"),
                                                .pay_by.given = true};

    if (!tl_plan_page_amount(page, plan->currency, &request.amount.minor))
        return true;
    if (request.amount.minor > plan->owed_minor) {
        tl_page_error(page, "amount", "%s",
                      TL_IN(page, "That is more than your balance.", "Eso es más que su saldo."));
    } else if (tl_plan_page_date_in(page, days, &request.pay_by.days)) {
        if (!tl_plan_page_try(page, &(struct tl_agreement){.promise = &request}))
            return false;
        set_chosen(page, request.pay_by.days, request.amount.minor, plan->currency);
    }
    return true;
}

static void show_promise(struct tl_page *page)
{
    struct tl_arranged plan;

    if (!tl_plan_page_arranged(page, &plan))
        return;
    if (plan.kind != TL_ARRANGED_NONE) {
        tl_plan_page_restart(page);
        return;
    }
    if (plan.promise_on != TL_DATE_NONE) {
        set_chosen(page, plan.promise_on, plan.promise_minor, plan.currency);
    } else if (plan.promise_until_on != TL_DATE_NONE) {
        const struct tl_days days = {plan.today, plan.promise_until_on};

        tl_plan_page_days(page, days);
        tl_json_set_bool(page->data, "debits", plan.autopay_minor > 0);
        if (tl_page_value(page, "review") != NULL && !review_promise(page, &plan, days))
            return;
    }
    tl_page_show(page, "plans/promise", TL_IN(page, "Pay on a later day", "Pagar otro día"));
}

static void promise(struct tl_page *page)
{
    const struct tl_promise_to_pay_request request = {
        .target = tl_plan_page_target(page),
        .amount = {.minor = tl_page_number(page, "minor", 0)},
        .pay_by = tl_plan_page_date(page, "date")};
    struct tl_arranged plan;

    if (!tl_plan_page_arranged(page, &plan))
        return;
    if (tl_plan_page_record(page, &(struct tl_agreement){.promise = &request}, plan.currency))
        done(page,
             (struct tl_deed){.kind = "promise",
                              .amount_minor = request.amount.minor,
                              .currency = plan.currency},
             request.pay_by);
}

const struct tl_page_route tl_plan_routes[] = {
    {"GET", "/debts/{debt}/plan", show_plan, 0, 0},
    {"GET", "/debts/{debt}/plan/change", tl_plan_page_menu, 0, 0},
    {"GET", "/debts/{debt}/plan/review", tl_plan_page_review, 0, 0},
    {"GET", "/debts/{debt}/plan/own", tl_plan_page_own, 0, 0},
    {"POST", "/debts/{debt}/plan/agree", tl_plan_page_agree, 0, 0},
    {"GET", "/debts/{debt}/budget", tl_plan_page_budget, 0, 0},
    {"POST", "/debts/{debt}/budget", tl_plan_page_budget, 0, 0},
    {"GET", "/debts/{debt}/plan/move", show_move, 0, 0},
    {"POST", "/debts/{debt}/plan/move", move, 0, 0},
    {"GET", "/debts/{debt}/promise", show_promise, 0, 0},
    {"POST", "/debts/{debt}/promise", promise, 0, 0},
    {.method = NULL}};

const struct tl_deed_kind tl_plan_deeds[] = {
    {"plan", {"Payment plan", "Plan de pagos"}, tl_plan_page_agreed},
    {"plan_change", {"Changed payment plan", "Cambio del plan de pagos"}, tl_plan_page_agreed},
    {"settlement", {"Settlement", "Acuerdo de liquidación"}, tl_plan_page_agreed},
    {"plan_move", {"Moved payment", "Cambio de fecha de un pago"}, show_done},
    {"promise", {"Promise to pay", "Promesa de pago"}, show_done},
    {.kind = NULL}};
