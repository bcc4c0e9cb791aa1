/* Names the invoices that an act covers, and adds up what is owed on them. */
#include "covered.h"

#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "result/currency_codes.h"
#include "workspace/agreement.h"

/* Adds count, numbers and owed, for the debts that are marked in `covered`. */
static void describe(struct tl_json *out, const struct tl_action_session *a, const bool *covered)
{
    struct tl_shared_agreement named = {.share = NULL};
    struct tl_json *sums = tl_json_object();
    char owed[200] = "";

    for (size_t i = 0; i < a->debts; i++) {
        const struct tl_case *c = &a->debt[i].c;
        char currency[8];

        if (!covered[i])
            continue;
        TL_APPEND(named.share, named.count, named.cap,
                  ((struct tl_agreement_share){.case_id = c->id}));
        TL_FORMAT(currency, "%u", c->currency);
        tl_json_raise(sums, currency, tl_case_owed(c, a->book->closed_on));
    }
    for (size_t i = 0; i < a->debts; i++) {
        char currency[8];

        TL_FORMAT(currency, "%u", a->debt[i].c.currency);
        if (!covered[i] || tl_json_get_int(sums, currency) < 0)
            continue;
        tl_shorten_more(
            owed, sizeof owed, "%s%s", owed[0] != '\0' ? " and " : "",
            TL_MONEY(tl_json_get_int(sums, currency), a->debt[i].c.currency, TL_MONEY_FULL));
        tl_json_set_int(sums, currency, -1); /* it has been said */
    }
    TL_SET(out, TL_INT("count", (int64_t)named.count),
           TL_TREE("numbers", tl_shared_numbers(a->book, &named)), TL_STR("owed", owed));
    tl_json_free(sums);
    tl_mem_free(named.share);
}

static void add_credit(struct tl_json *out, const struct tl_action_session *a, const char *currency)
{
    int64_t credit_minor = 0;
    uint16_t found = 0;

    for (size_t i = 0; currency != NULL && i < a->debts; i++) {
        const struct tl_case *c = &a->debt[i].c;

        if (tl_case_net(c) < 0 && strcmp(currency, TL_CURRENCY(c->currency)) == 0) {
            credit_minor -= tl_case_net(c);
            found = c->currency;
        }
    }
    if (credit_minor > 0)
        tl_json_set_str(out, "credit", TL_MONEY(credit_minor, found, TL_MONEY_FULL));
}

enum tl_status tl_unit_describe(struct tl_workspace *ws, const struct tl_target *target,
                                enum tl_unit unit, struct tl_json **out, struct tl_why *why)
{
    struct tl_action_session a;
    bool *covered;

    *out = tl_json_object();
    tl_act_begin_unit(&a, ws, target, unit, why);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    covered = tl_mem_new(a.debts + 1u, sizeof *covered);
    for (size_t i = 0; i < a.debts; i++)
        covered[i] = tl_act_owes(&a.debt[i]) &&
                     (unit != TL_UNIT_AGREEMENT || a.whole || a.debt[i].c.deal == TL_DEAL_PLAN) &&
                     (target->currency == NULL ||
                      strcmp(target->currency, TL_CURRENCY(a.debt[i].c.currency)) == 0);
    describe(*out, &a, covered);
    add_credit(*out, &a, target->currency);
    tl_json_set_filled(*out, "apart", a.apart);
    tl_mem_free(covered);
    a.status = tl_casebook_status(a.book, why);
    return tl_act_free(&a);
}

void tl_act_tell_covered(const struct tl_action_session *a)
{
    bool *covered = tl_mem_new(a->debts + 1u, sizeof *covered);
    struct tl_json *said = tl_json_object();

    for (size_t i = 0; i < a->steps; i++)
        covered[a->step[i].debt] |= a->step[i].outcome == TL_STEP_RECORDED;
    describe(said, a, covered);
    if (tl_json_get_int(said, "count") > 1 && a->unit == TL_UNIT_RECEIPT)
        tl_inform(tl_workspace_listener(a->ws), NULL, "this covers %s",
                  tl_json_get_str(said, "numbers"));
    else if (tl_json_get_int(said, "count") > 1)
        tl_inform(tl_workspace_listener(a->ws), NULL, "this covers %s, with %s owed in all",
                  tl_json_get_str(said, "numbers"), tl_json_get_str(said, "owed"));
    tl_json_free(said);
    tl_mem_free(covered);
}
