/* Records a payment, and reverses one. */
#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/names.h"
#include "workspace/customer_holds.h"

#include "tl/contract.h"

#include <string.h>

/* ---- paying ---- */

static void divide(struct tl_acting *a, int64_t amount)
{
    const int64_t left = a->whole ? tl_act_divide(a, amount) : amount;
    size_t last = a->debts - 1u;

    while (a->whole && last > 0 && a->debt[last].share == 0)
        last--;
    if (a->whole && a->debt[last].share == 0)
        last = tl_act_credit_case(a, NULL);
    if (a->status == TL_OK)
        a->debt[last].share += left;
}

enum tl_status tl_pay(struct tl_workspace *ws, const struct tl_pay_request *request,
                      struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_PAYMENT, .what = "payment"};
    struct tl_acting a;
    int64_t amount;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_EITHER, why);
    amount = step.amount_minor = tl_act_amount(&a, &request->amount, true);
    tl_act_name(&a, "pay", amount);
    if (!tl_act_is_new(&a, step, request->again))
        return tl_act_end(&a, sink);
    if (!tl_act_is_listed(&a, &step, request->listed) && a.status == TL_OK) {
        divide(&a, amount);
        tl_act_check_unlisted(&a, &step);
    }
    for (step.debt = 0; step.debt < a.debts; step.debt++) {
        step.amount_minor = a.debt[step.debt].share;
        if (step.amount_minor > 0)
            tl_act_add(&a, step,
                       &(struct tl_body_payment){.amount_minor = step.amount_minor,
                                                 .method = (uint8_t)request->method});
    }
    return tl_act_end(&a, sink);
}

/* ---- reversing ---- */

static bool is_meant(const struct tl_pay_reverse_request *request,
                     const struct tl_act_entries *entries, const struct tl_act_entry *one,
                     int64_t amount)
{
    return one->name[0] != '\0' &&
           (request->target.ref == NULL || strcmp(one->name, request->target.ref) == 0) &&
           (!request->paid_on.given || one->on == request->paid_on.days) &&
           (amount == 0 || tl_act_entries_sum(entries, one) == amount);
}

/* A payment for several invoices has an entry on each, and is listed once. */
static bool is_listed(const char *choices, const char *name)
{
    const size_t len = strlen(name);

    for (const char *at = choices; len != 0 && (at = strstr(at, name)) != NULL; at++) {
        if ((at == choices || at[-1] == ' ') && strncmp(at + len, " (", 2) == 0)
            return true;
    }
    return false;
}

/* One check may have paid several invoices, and a part of it may have been reversed alone. */
static const char *state_of(const struct tl_act_entries *entries, const struct tl_act_entry *one)
{
    for (size_t i = 0; i < entries->count; i++)
        if (entries->item[i].reversed != one->reversed &&
            strcmp(entries->item[i].name, one->name) == 0)
            return ", partly reversed";
    return one->reversed ? ", reversed" : "";
}

/* Reversed payments count too: otherwise a repeat would reverse the next one. */
static const struct tl_act_entry *choose(struct tl_acting *a,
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
        char day[11];

        if (!is_meant(request, entries, one, amount))
            continue;
        several = several || (found != NULL && strcmp(found->name, one->name) != 0);
        found = one;
        if (is_listed(choices, one->name))
            continue;
        tl_date_text(day, one->on);
        (void)snprintf(choices + len, sizeof choices - len, "%s%s (%s on %s%s)",
                       len > 0 ? ", " : "", one->name,
                       tl_act_money(money, a, tl_act_entries_sum(entries, one)), day,
                       state_of(entries, one));
    }
    if (found == NULL)
        tl_act_fail(a, TL_ERR_NOT_FOUND, NULL, "'%s' has no such payment", a->target->name);
    if (several)
        tl_act_fail(a, TL_ERR_USAGE, "payment", "several payments fit: %s", choices);
    return a->status == TL_OK ? found : NULL;
}

/* `name` is the payment that was reversed on one invoice. */
static void warn_of_rest(const struct tl_acting *a, const char *name)
{
    struct tl_why why = {0};
    struct tl_acting all = {.ws = a->ws, .book = a->book, .why = &why, .self = a->self};
    struct tl_act_entries entries;

    tl_act_load(&all, "n.customer = ?", a->customer);
    entries = tl_act_entries(&all, TL_ENTRY_PAYMENT);
    for (size_t i = 0; i < entries.count; i++) {
        const struct tl_act_entry *one = &entries.item[i];
        const char *number = all.debt[one->debt].number;

        if (!one->reversed && strcmp(one->name, name) == 0 &&
            strcmp(number, a->debt[0].number) != 0)
            tl_warn(tl_workspace_listener(a->ws), NULL,
                    "payment '%s' still stands on %s; to reverse all of it, name the customer, %s",
                    name, number, a->customer);
    }
    tl_mem_free(entries.item);
    (void)tl_act_free(&all);
}

enum tl_status tl_pay_reverse(struct tl_workspace *ws, const struct tl_pay_reverse_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_entry *meant;
    struct tl_act_entries entries;
    struct tl_acting a;
    int64_t amount;

    tl_act_open(&a, ws, &request->target, why);
    /* An agency without custody sees what its reversal did since the rules with return codes. */
    a.former =
        a.status == TL_OK && tl_rules_have_type(tl_names(ws->client)->rules, TL_ENTRY_RETURN_CODE);
    tl_act_find(&a, TL_TARGET_EITHER);
    amount = tl_act_amount(&a, &request->amount, false);
    entries = tl_act_entries(&a, TL_ENTRY_PAYMENT);
    meant = choose(&a, request, &entries, amount);
    if (meant != NULL && a.on < meant->on)
        tl_act_fail(&a, TL_ERR_USAGE, "on", "a reversal cannot be dated before its payment");
    for (size_t i = 0; meant != NULL && i < entries.count; i++) {
        const struct tl_act_entry *one = &entries.item[i];
        struct tl_act_step step = {one->debt, TL_ENTRY_PAYMENT_REVERSAL, "reversal",
                                   .amount_minor = one->amount_minor};
        const struct tl_body_reversal body = {.payment = tl_bytes_str(one->name),
                                              .reason = (uint8_t)request->reason};

        (void)memcpy(step.ref, one->name, sizeof step.ref);
        if (strcmp(one->name, meant->name) == 0)
            tl_act_add(&a, step, one->reversed ? NULL : &body);
    }
    tl_act_send(&a);
    if (a.status == TL_OK && meant != NULL && meant->name[0] != '\0' && !a.whole &&
        a.customer != NULL)
        warn_of_rest(&a, meant->name);
    tl_mem_free(entries.item);
    if (a.status == TL_OK) /* a paid invoice may be open again */
        tl_customer_holds_extend(ws);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}
