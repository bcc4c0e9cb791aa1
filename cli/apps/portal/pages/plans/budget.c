/* Suggests a plan that a debtor's budget allows.  The figures come by POST, and are not kept. */
#include "plan_pages.h"

#include "base/money_text.h"

/* A plan gets half of what is left, so that one surprise does not break it. */
#define SHARE_OF_LEFT 2
#define ROUND_MINOR   100

/* An empty field is 0.  False sets an error. */
static bool read_field(struct tl_page *page, const char *name, uint16_t currency, int64_t *minor)
{
    const char *text = tl_page_value(page, name);

    *minor = 0;
    if (text == NULL || text[strspn(text, "$0.")] == '\0' ||
        tl_offers_amount(text, currency, minor))
        return true;
    tl_page_error(page, name, "%s",
                  TL_IN(page, "Enter an amount like 50 or 52.50, or leave it empty.",
                        "Escriba un monto como 50 o 52.50, o déjelo vacío."));
    return false;
}

static bool read_left(struct tl_page *page, uint16_t currency, int64_t *left)
{
    static const char *const costs[] = {"home", "food", "transport", "health", "other"};
    int64_t cost;

    if (!read_field(page, "income", currency, left))
        return false;
    for (size_t i = 0; i < TL_COUNT(costs); i++) {
        if (!read_field(page, costs[i], currency, &cost))
            return false;
        *left -= cost;
    }
    return true;
}

static void suggest(struct tl_page *page, const struct tl_offers *offers, int64_t left)
{
    const enum tl_step step = tl_menu_step(&offers->terms);
    const int64_t most =
        left / SHARE_OF_LEFT * 12 / tl_step_periods(step) / ROUND_MINOR * ROUND_MINOR;
    char amount[TL_MONEY_TEXT];
    struct tl_offer offer;

    tl_json_set_bool(page->data, "worked_out", true);
    if (left > 0)
        tl_json_set(page->data, "left", tl_say_money(left, offers->currency));
    if (most < offers->least_minor[step] || !tl_offers_own(offers, most, step, &offer) ||
        offer.part_minor > most + ROUND_MINOR)
        return;
    (void)tl_money_text(amount, offer.part_minor, offers->currency, TL_MONEY_PLAIN);
    TL_SET(page->data, TL_TREE("offer", tl_plan_page_offer(page, &offer, offers->currency, false)),
           TL_STR("amount", amount), TL_INT("turn", offers->change ? 1 + offers->terms.moves : 0));
    tl_plan_page_days(page, (struct tl_days){offers->today, offers->first_until_on});
}

void tl_plan_page_budget(struct tl_page *page)
{
    struct tl_offers offers;
    int64_t left;

    if (!tl_plan_page_offers(page, &offers))
        return;
    if (offers.closed != TL_MENU_OPEN || offers.least_minor[tl_menu_step(&offers.terms)] == 0) {
        tl_plan_page_restart(page);
        return;
    }
    if (tl_page_value(page, "suggest") != NULL && read_left(page, offers.currency, &left))
        suggest(page, &offers, left);
    tl_page_show(page, "plans/budget", TL_IN(page, "What can you afford?", "¿Cuánto puede pagar?"));
}
