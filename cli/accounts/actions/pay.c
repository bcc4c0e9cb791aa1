/* Records a payment, and reverses one. */
#include "private.h"

#include "booked.h"
#include "move_payment.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/names.h"
#include "customer/copies.h"
#include "records/gate_holds.h"
#include "workspace/customer_holds.h"

#include "tl/contract.h"
#include "tl/stored_values.h"

/* ---- paying ---- */

static void divide(struct tl_action_session *a, int64_t amount)
{
    const int64_t left = a->whole ? tl_act_recover(a, tl_act_divide(a, amount)) : amount;
    size_t last = a->debts - 1u;

    while (a->whole && last > 0 && a->debt[last].share == 0)
        last--;
    if (a->whole && a->debt[last].share == 0)
        last = tl_act_credit_case(a, NULL);
    if (a->status == TL_OK)
        a->debt[last].share += left;
}

static void doubt_date(struct tl_action_session *a)
{
    int32_t opened_on = a->debt[0].c.opened_on;
    char day[2][11];

    for (size_t i = 1; i < a->debts; i++)
        opened_on = a->debt[i].c.opened_on < opened_on ? a->debt[i].c.opened_on : opened_on;
    if (a->on >= opened_on)
        return;
    tl_date_text(day[0], a->on);
    tl_date_text(day[1], opened_on);
    tl_act_doubt(a, "%s is before the invoice date, %s", day[0], day[1]);
}

/* The member may not read the debt, so nothing is checked against its balance.  Its history no
 * longer tells two payments apart either, so the reference follows from the member's own. */
static void pay_late(struct tl_action_session *a, const struct tl_pay_request *request,
                     int64_t amount)
{
    const struct tl_act_entries earlier = tl_act_entries(a, TL_ENTRY_PAYMENT);

    if (request->listed == TL_PAY_LISTED_YES)
        tl_act_fail(a, TL_ERR_USAGE, "listed",
                    "the debt is no longer with you, and neither are its lists");
    tl_act_name(a, "pay", amount + (int64_t)earlier.count * (TL_AMOUNT_MAX + 1));
    tl_mem_free(earlier.item);
    a->debt[0].share = amount;
    tl_act_doubt(a, "%s has left you, so its owner may review this payment", a->debt[0].number);
}

static void plan(struct tl_action_session *a, const struct tl_pay_request *request,
                 struct tl_act_step step)
{
    const int64_t amount = step.amount_minor;

    if (a->debt[0].former) {
        pay_late(a, request, amount);
    } else if (!tl_act_is_listed(a, &step, request->listed) && a->status == TL_OK) {
        tl_act_doubt_excess(a, amount);
        doubt_date(a);
        divide(a, amount);
        tl_act_check_unlisted(a, &step, request->listed);
    }
    for (step.debt = 0; step.debt < a->debts; step.debt++) {
        step.amount_minor = a->debt[step.debt].share;
        if (step.amount_minor > 0)
            tl_act_add(a, step,
                       &(struct tl_body_payment){.amount_minor = step.amount_minor,
                                                 .method = (uint8_t)request->method});
    }
}

enum tl_status tl_pay(struct tl_workspace *ws, const struct tl_pay_request *request,
                      struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_PAYMENT, .what = "payment"};
    struct tl_act_sighted sighted = {.count = 0};
    struct tl_action_session a;

    tl_act_open(&a, ws, &request->target, why);
    a.former = a.money = true;
    tl_act_find_payer(&a);
    step.amount_minor = tl_act_amount(&a, &request->amount, true);
    tl_act_name(&a, "pay", step.amount_minor);
    if (a.status == TL_OK)
        tl_act_sighted_open(&sighted, &a, request, step.amount_minor);
    if (a.status == TL_OK && (sighted.repeat || tl_act_is_new(&a, step, request->again))) {
        step.amount_minor = tl_act_sight(&sighted);
        if (step.amount_minor > 0)
            plan(&a, request, step);
        tl_act_sighted_keep(&sighted);
    }
    tl_act_send(&a);
    tl_act_follow_retyped(&a, sighted.report.minor, sighted.report.check);
    tl_act_report(&a, sink);
    if (a.status == TL_OK && !a.whole && sighted.linked_minor == 0 && !sighted.repeat)
        tl_move_payment_aside(ws, &a.debt[0].c.id);
    tl_act_sighted_free(&sighted);
    return tl_act_free(&a);
}

/* ---- reversing ---- */

/* One check may have paid several invoices.  On another day, its number may be another check's. */
static bool is_same(const struct tl_act_entry *one, const struct tl_act_entry *other)
{
    return one->on == other->on && strcmp(one->name, other->name) == 0;
}

static int64_t whole_of(const struct tl_act_entries *entries, const struct tl_act_entry *one)
{
    int64_t sum = 0;

    for (size_t i = 0; i < entries->count; i++)
        sum += is_same(&entries->item[i], one) ? entries->item[i].amount_minor : 0;
    return sum;
}

static bool is_meant(const struct tl_action_session *a,
                     const struct tl_pay_reverse_request *request,
                     const struct tl_act_entries *entries, const struct tl_act_entry *one,
                     int64_t amount)
{
    /* A named invoice must have a share of the payment, whose amount also tells which it is. */
    return one->name[0] != '\0' && (a->whole || one->debt == tl_act_named(a)) &&
           (request->target.ref == NULL || tl_act_goes_by_ref(a, entries, one)) &&
           (!request->paid_on.given || one->on == request->paid_on.days) &&
           (amount == 0 || whole_of(entries, one) == amount ||
            (!a->whole && one->amount_minor == amount));
}

/* A payment for several invoices has an entry on each, and is listed once. */
static bool is_listed(const struct tl_action_session *a, const struct tl_act_entries *entries,
                      size_t at)
{
    for (size_t i = at + 1u; a->whole && i < entries->count; i++)
        if (is_same(&entries->item[i], &entries->item[at]))
            return true;
    return false;
}

/* A part of a payment may have been reversed alone. */
static const char *state_of(const struct tl_act_entries *entries, const struct tl_act_entry *one)
{
    for (size_t i = 0; i < entries->count; i++)
        if (entries->item[i].reversed != one->reversed && is_same(&entries->item[i], one))
            return ", partly reversed";
    return one->reversed ? ", reversed" : "";
}

/* A payment stays on its invoice when that moves to another customer. */
static void refuse_unknown_payment(struct tl_action_session *a, const char *ref)
{
    bool waits = false;

    for (size_t i = 0; i < a->debts; i++)
        TL_HOLDS_OF_DEBT (hold, a->records, &a->debt[i].c.id)
            waits = waits || hold->cause == TL_CAUSE_FACT_WAITS;
    if (ref != NULL && !waits)
        TL_FEW_ROWS (row, a->book->db,
                     "SELECT min(n.number) AS number FROM payment p JOIN name n ON n.case_id ="
                     " p.case_id WHERE p.payment = ? HAVING count(DISTINCT p.case_id) = 1",
                     TL_VALUES(ref))
            tl_act_fail(a, TL_ERR_NOT_FOUND, NULL,
                        "'%s' has no such payment; '%.*s' has one with that reference",
                        tl_act_target_name(a), (int)tl_row_bytes(row, "number").len,
                        (const char *)tl_row_bytes(row, "number").ptr);
    tl_act_fail(
        a, TL_ERR_NOT_FOUND, NULL, "'%s' has no such payment%s", tl_act_target_name(a),
        waits ? " yet; an entry for it waits for the ledger, so try again once that is final" : "");
}

/* Reversed payments count too: otherwise a repeat would reverse the next one. */
static const struct tl_act_entry *choose(struct tl_action_session *a,
                                         const struct tl_pay_reverse_request *request,
                                         const struct tl_act_entries *entries, int64_t amount)
{
    const struct tl_act_entry *found = NULL;
    char choices[400] = "";
    bool several = false;

    for (size_t i = entries->count; i-- > 0;) {
        const struct tl_act_entry *one = &entries->item[i];
        const size_t len = strlen(choices);
        char money[TL_MONEY_TEXT];

        if (!is_meant(a, request, entries, one, amount))
            continue;
        several = several || (found != NULL && !is_same(found, one));
        found = one;
        if (is_listed(a, entries, i))
            continue;
        tl_shorten_more(choices, sizeof choices, "%s%s (%s on %s%s)", len > 0 ? ", " : "",
                        one->name, tl_act_money(money, a, whole_of(entries, one)), TL_DATE(one->on),
                        state_of(entries, one));
    }
    if (found == NULL && a->status == TL_OK)
        refuse_unknown_payment(a, request->target.ref);
    if (several)
        tl_act_fail(a, TL_ERR_USAGE, "payment", "several payments fit: %s", choices);
    return a->status == TL_OK ? found : NULL;
}

/* The usual currency is that of the open debts, but a payment may have closed its debt. */
static void check_one_currency(struct tl_action_session *a,
                               const struct tl_pay_reverse_request *request)
{
    struct tl_act_entries entries;
    uint16_t found = 0;
    bool several = false;

    for (size_t i = 1; i < a->debts; i++)
        several = several || a->debt[i].c.currency != a->debt[0].c.currency;
    if (!several || request->target.currency != NULL || request->amount.text != NULL ||
        request->amount.minor != 0)
        return;
    entries = tl_act_entries(a, TL_ENTRY_PAYMENT);
    for (size_t i = 0; i < entries.count; i++) {
        const uint16_t currency = a->debt[entries.item[i].debt].c.currency;

        if (!is_meant(a, request, &entries, &entries.item[i], 0))
            continue;
        if (found != 0 && found != currency)
            tl_act_fail(a, TL_ERR_USAGE, "currency", "payments in several currencies fit");
        found = currency;
    }
    tl_mem_free(entries.item);
}

static void warn_of_other_days(const struct tl_action_session *a,
                               const struct tl_act_entries *entries,
                               const struct tl_act_entry *meant)
{
    for (size_t i = 0; i < entries->count; i++) {
        const struct tl_act_entry *one = &entries->item[i];

        if (one->reversed || one->on == meant->on || strcmp(one->name, meant->name) != 0)
            continue;
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "a payment '%s' of another day, %s, still stands on %s", one->name,
                TL_DATE(one->on), a->debt[one->debt].number);
    }
}

/* The bank may have reversed it already, and the portal would do so when the processor reports. */
static void check_reversal(struct tl_action_session *a,
                           const struct tl_pay_reverse_request *request,
                           const struct tl_act_entries *entries, const struct tl_act_entry *meant)
{
    if (a->on < meant->on)
        tl_act_fail(a, TL_ERR_USAGE, "on", "a reversal cannot be dated before its payment");
    if (a->status != TL_OK || meant->reversed || request->again)
        return;
    if (tl_route_of_name(meant->name) == TL_ROUTE_CARD) {
        const char *id = meant->name + strlen(TL_CARD_PREFIX);

        if (tl_db_number(a->records->db, "SELECT 1 FROM card_checkout WHERE id = ?",
                         TL_VALUES(tl_cell_bytes(tl_bytes(id, strcspn(id, ".")))), 0) != 0)
            tl_act_fail(a, TL_ERR_CONFLICT, "by_card",
                        "nothing was recorded, because '%s' was paid on the portal; refund it at "
                        "the card processor, whose refunds and chargebacks are recorded for you",
                        meant->name);
    }
    if (request->reason != TL_REVERSAL_ERROR)
        tl_act_check_returned(a, meant, whole_of(entries, meant));
}

enum tl_status tl_pay_reverse(struct tl_workspace *ws, const struct tl_pay_reverse_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_entry *meant;
    struct tl_act_entries entries;
    struct tl_action_session a;
    int64_t amount;

    tl_act_open(&a, ws, &request->target, why);
    /* An agency without custody sees what its reversal did since the rules with return codes. */
    a.former =
        a.status == TL_OK && tl_rules_have_type(tl_names(ws->client)->rules, TL_ENTRY_RETURN_CODE);
    a.money = true;
    tl_act_find_payer(&a);
    check_one_currency(&a, request);
    amount = tl_act_amount(&a, &request->amount, false);
    tl_act_widen(&a, TL_UNIT_RECEIPT);
    entries = tl_act_entries(&a, TL_ENTRY_PAYMENT);
    meant = choose(&a, request, &entries, amount);
    if (meant != NULL)
        check_reversal(&a, request, &entries, meant);
    for (size_t i = 0; meant != NULL && i < entries.count; i++) {
        const struct tl_act_entry *one = &entries.item[i];
        struct tl_act_step step = {one->debt, TL_ENTRY_PAYMENT_REVERSAL, "reversal",
                                   .amount_minor = one->amount_minor};
        const struct tl_body_reversal body = {.payment = tl_bytes_str(one->name),
                                              .reason = (uint8_t)request->reason};

        (void)memcpy(step.ref, one->name, sizeof step.ref);
        if (is_same(one, meant))
            tl_act_add(&a, step, one->reversed ? NULL : &body);
    }
    tl_act_send(&a);
    tl_act_note_went_back(&a, TL_ENTRY_PAYMENT_REVERSAL);
    if (a.status == TL_OK && meant != NULL)
        warn_of_other_days(&a, &entries, meant);
    tl_mem_free(entries.item);
    if (a.status == TL_OK) /* a paid invoice may be open again */
        tl_customer_holds_extend(ws);
    tl_act_report(&a, sink);
    if (a.status == TL_OK)
        tl_customers_follow_reopened(ws);
    return tl_act_free(&a);
}
