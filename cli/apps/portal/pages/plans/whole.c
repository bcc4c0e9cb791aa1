/* Reads and words a plan that covers several debts. */
#include "whole.h"

#include "base/among.h"
#include "base/mem.h"
#include "web/words.h"

/* Takes the shares that the visitor may be asked to pay, and gives the caller the others' ids. */
static struct tl_json *take_shares(struct tl_whole_plan *plan, struct tl_page *page,
                                   const struct tl_json *shares)
{
    struct tl_json *left_out = tl_json_array();

    plan->debts = 0;
    TL_EACH_ITEM (share, shares) {
        const char *hex = tl_json_get_str(share, "case");
        const struct tl_json *debt = tl_json_find(tl_portal_debts(page), "case", hex);

        if (tl_json_get_bool(debt, "may_prompt") && plan->debts < TL_DEBTOR_DEBTS_MAX) {
            plan->debt[plan->debts] = debt;
            plan->next_minor[plan->debts++] = tl_json_get_int(share, "next_minor");
        } else {
            tl_json_add(left_out, tl_json_str(hex));
            plan->has_resting = plan->has_resting || debt != NULL;
        }
    }
    return left_out;
}

enum tl_status tl_whole_plan_read(struct tl_whole_plan *plan, struct tl_page *page,
                                  const struct tl_json *debt, struct tl_why *why)
{
    struct tl_json *left_out;
    struct tl_json *shares;
    enum tl_status status;
    struct tl_id id;

    plan->debts = 0;
    plan->partial = plan->has_resting = false;
    if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "case")))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such debt");
    status = tl_arranged_whole_of(page->ws, &id, &plan->arranged, &shares, why);
    left_out = take_shares(plan, page, shares);
    tl_json_free(shares);
    plan->partial = status == TL_OK && tl_json_count(left_out) > 0;
    if (plan->partial && tl_json_holds(left_out, tl_json_get_str(debt, "case"))) {
        plan->debts = 0;
        status = tl_arranged_of(page->ws, &id, &plan->arranged, why);
        /* A move would change the other debts too. */
        plan->arranged.move_from_on = plan->arranged.move_until_on = TL_DATE_NONE;
    } else if (plan->partial) {
        status = tl_arranged_rest_of(page->ws, &id, left_out, &plan->arranged, &shares, why);
        tl_json_free(take_shares(plan, page, shares));
        tl_json_free(shares);
    }
    tl_json_free(left_out);
    return status;
}

static bool is_automatic(struct tl_page *page, const struct tl_json *debt, int32_t due_on)
{
    struct tl_json *failed = tl_portal_failure_words(page, debt);
    const bool is = failed == NULL && tl_portal_pays_automatically(debt) &&
                    !tl_json_get_bool(debt, "paused") &&
                    strcmp(tl_json_get_str(debt, "autopay_from"), TL_DATE(due_on)) <= 0;

    tl_json_free(failed);
    return is;
}

bool tl_whole_plan_is_taken(struct tl_page *page, const struct tl_json *debt,
                            const struct tl_whole_plan *plan)
{
    const struct tl_arranged *next = &plan->arranged;
    bool taken = next->next_minor > 0 && next->next_on >= next->today &&
                 is_automatic(page, debt, next->next_on) &&
                 (plan->debts > 1 || next->next_minor <= next->autopay_minor);

    for (size_t i = 0; taken && i < plan->debts; i++)
        taken = is_automatic(page, plan->debt[i], next->next_on);
    return taken;
}

struct tl_json *tl_whole_plan_words(struct tl_page *page, const struct tl_whole_plan *plan)
{
    const struct tl_arranged *whole = &plan->arranged;
    struct tl_json *words;
    struct tl_json *covers;

    if (plan->debts == 0)
        return NULL;
    words = tl_json_object();
    covers = tl_json_array();
    for (size_t i = 0; i < plan->debts; i++)
        tl_json_add(covers, tl_portal_debt_words(page, plan->debt[i]));
    TL_SET(words, TL_TREE("accounts", covers),
           TL_STR("first", tl_json_get_str(plan->debt[0], "case")),
           TL_BOOL("taken", tl_whole_plan_is_taken(page, plan->debt[0], plan)),
           TL_BOOL("has_resting", plan->has_resting),
           TL_TREE("balance", tl_say_money(whole->owed_minor, whole->currency)));
    if (whole->next_minor > 0) {
        tl_json_set(words, "payment", tl_say_money(whole->next_minor, whole->currency));
        tl_json_set(words, "payment_on", tl_portal_day(page, whole->next_on));
    }
    return words;
}

void tl_whole_plans_show(struct tl_page *page)
{
    const struct tl_json *all = tl_portal_debts(page);
    struct tl_whole_plan *plan = tl_mem_new(1, sizeof *plan);
    struct tl_json *shown = tl_json_object();
    struct tl_json *plans = tl_json_array();

    TL_EACH_ITEM (debt, all) {
        if (!tl_json_has_str(debt, "deal", "plan") || !tl_json_get_bool(debt, "may_prompt") ||
            tl_json_get_bool(shown, tl_json_get_str(debt, "case")) ||
            tl_whole_plan_read(plan, page, debt, &(struct tl_why){0}) != TL_OK || plan->debts == 0)
            continue;
        for (size_t at = 0; at < plan->debts; at++)
            tl_json_set_bool(shown, tl_json_get_str(plan->debt[at], "case"), true);
        tl_json_add(plans, tl_whole_plan_words(page, plan));
    }
    tl_json_set(page->data, "plans", plans);
    tl_json_free(shown);
    tl_mem_free(plan);
}
