/* Replaces a plan that covers several invoices (ADR 193).
 *
 * PLAN_CHANGE would hold each share to the policy's menu by itself.  So every share is ended, and
 * gets its part of the new installment under one new reference. */
#include "offers.h"

#include "actions/collectible.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"

#include "tl/policy.h"

/* The contract's bounds for a share's installment.  A smaller one would leave a rest when the plan
 * is complete, and a larger one would pay the share off before the last installment. */
static int64_t least_of(const struct tl_act_debt *debt, int64_t parts)
{
    const int64_t least = tl_case_balance(&debt->c) / parts;

    return least > 0 ? least : 1;
}

static int64_t most_of(const struct tl_act_debt *debt, int64_t parts)
{
    return (tl_case_balance(&debt->c) - 1) / (parts - 1);
}

/* Sets each debt's `share`, so that they add up to the installment.  What is above their least goes
 * to the oldest first. */
static void divide(struct tl_action_session *a, const struct tl_offer *terms)
{
    int64_t rest = terms->part_minor;

    for (size_t i = 0; i < a->debts; i++) {
        a->debt[i].share = least_of(&a->debt[i], terms->parts);
        rest -= a->debt[i].share;
        if (a->debt[i].share > most_of(&a->debt[i], terms->parts))
            tl_act_fail(a, TL_ERR_REFUSED, "amount",
                        "too little is left on '%s' for %u installments; have it paid or written "
                        "off first",
                        a->debt[i].number, terms->parts);
    }
    for (size_t i = 0; i < a->debts && rest > 0 && a->status == TL_OK; i++) {
        const int64_t room = most_of(&a->debt[i], terms->parts) - a->debt[i].share;
        const int64_t more = room < rest ? room : rest;

        a->debt[i].share += more;
        rest -= more;
    }
    if (rest != 0)
        tl_act_fail(a, TL_ERR_REFUSED, "amount",
                    "that would leave a last installment too small to divide among the invoices; "
                    "choose a slightly larger amount");
}

/* The ledger cannot try an offer while the old plan runs, so this asks what it would ask. */
static void check_share(struct tl_offer_session *o, const struct tl_act_debt *debt,
                        int32_t first_on)
{
    const struct tl_outlook_case law = tl_outlook_of(o->outlook, &debt->c);
    struct tl_case asked = debt->c;
    enum tl_menu_closed barrier;

    if (law.policy == NULL) {
        tl_act_fail(&o->a, TL_ERR_CORRUPT, NULL, "the node does not have the debt's policy");
        return;
    }
    barrier = tl_menu_barrier(law.policy, &debt->c, law.facets, o->today);
    if (barrier != TL_MENU_OPEN)
        tl_act_fail(&o->a, TL_ERR_REFUSED, NULL, "the plan cannot change because of '%s': %s",
                    debt->number, tl_menu_closed_text(barrier));
    if (debt->c.segments.count != 0)
        tl_act_fail(&o->a, TL_ERR_REFUSED, NULL,
                    "interest runs on '%s', so fixed installments would not add up to it",
                    debt->number);
    asked.deal = TL_DEAL_NONE;
    asked.deal_minor = debt->share;
    asked.deal_due_on = first_on;
    if (debt->c.owner != o->a.self && tl_policy_permit(law.policy, TL_ACTION_PERMIT_PLAN, &asked,
                                                       o->a.book->closed_on + 1) == NULL)
        tl_act_fail(&o->a, TL_ERR_REFUSED, NULL, "the policy does not let you offer that on '%s'",
                    debt->number);
    tl_act_check_collectible(&o->a, debt);
}

static struct tl_offer terms_for(struct tl_action_session *a,
                                 const struct tl_offer_request *request)
{
    struct tl_offer terms = tl_offer_of_request(request);
    int64_t parts;

    terms.total_minor = 0;
    for (size_t i = 0; i < a->debts; i++)
        terms.total_minor += tl_case_balance(&a->debt[i].c);
    if (request->total_minor != 0 && request->total_minor != terms.total_minor)
        tl_act_fail(a, TL_ERR_REFUSED, "menu", "the plan's invoices now add up to %s",
                    TL_MONEY(terms.total_minor, a->currency, TL_MONEY_FULL));
    parts = (terms.total_minor + terms.part_minor - 1) / terms.part_minor;
    if (parts < 2 || parts > TL_DEAL_PARTS_MAX)
        tl_act_fail(a, TL_ERR_REFUSED, "amount", "a plan has 2 to %u installments, and %s is owed",
                    TL_DEAL_PARTS_MAX, TL_MONEY(terms.total_minor, a->currency, TL_MONEY_FULL));
    if (terms.first_on < a->on)
        tl_act_fail(a, TL_ERR_USAGE, "first_on",
                    "the first installment needs a date that is not in the past");
    terms.parts = (uint32_t)parts;
    return terms;
}

/* The shares of the new plan have the request's reference, and together its terms. */
static bool is_repeat(struct tl_action_session *a, const struct tl_offer_request *request)
{
    const struct tl_case *first = &a->debt[0].c;
    int64_t part_minor = 0;

    if (a->target->ref == NULL || !tl_act_has_ref(a, 0, TL_ENTRY_PLAN_ACCEPT, a->ref))
        return false;
    for (size_t i = 0; i < a->debts; i++) {
        part_minor += a->debt[i].c.deal_minor;
        tl_act_add(a, (struct tl_act_step){i, TL_ENTRY_PLAN_OFFER, .what = "plan change"}, NULL);
    }
    if (part_minor != request->amount.minor || first->deal_due_on != request->first_on.days ||
        first->deal_step != request->step)
        tl_act_fail(a, TL_ERR_CONFLICT, "ref",
                    "reference '%s' is already recorded, with other terms", a->ref);
    return true;
}

void tl_joint_plan_change(struct tl_offer_session *o, const struct tl_offer_request *request)
{
    struct tl_action_session *a = &o->a;
    struct tl_offer terms;

    tl_act_name(a, "plan", request->amount.minor + request->first_on.days);
    if (is_repeat(a, request))
        return;
    terms = terms_for(a, request);
    if (a->status == TL_OK)
        divide(a, &terms);
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++) {
        const struct tl_case *c = &a->debt[i].c;
        const struct tl_body_plan body = {a->debt[i].share,    (uint16_t)terms.parts,
                                          (uint8_t)terms.step, c->deal_grace_days,
                                          terms.first_on,      TL_DATE_NONE};

        check_share(o, &a->debt[i], terms.first_on);
        if (a->on < tl_today() && a->on < c->paid_on) /* it would count for the plan too */
            tl_act_fail(a, TL_ERR_USAGE, "on", "'%s' has a payment after that day",
                        a->debt[i].number);
        tl_act_add(a, (struct tl_act_step){.debt = i, .type = TL_ENTRY_PLAN_END},
                   &(union tl_body){0});
        tl_act_add(a,
                   (struct tl_act_step){i, TL_ENTRY_PLAN_OFFER, "plan change",
                                        .amount_minor = tl_case_balance(c),
                                        .due = request->first_on},
                   &body);
        tl_act_add(a, (struct tl_act_step){.debt = i, .type = TL_ENTRY_PLAN_ACCEPT},
                   &(union tl_body){0});
    }
    if (a->status == TL_OK)
        tl_offer_list_installments(a, &terms);
}
