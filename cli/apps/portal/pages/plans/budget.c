/* Suggests a plan that a debtor's budget allows.  The figures come by POST, and are not kept. */
#include "plan_pages.h"

#include "base/money_text.h"

#include "tl/bank_feeds.h"

/* A plan gets half of what is left, so that one surprise does not break it. */
#define SHARE_OF_LEFT 2
#define ROUND_MINOR   100

/* No page repeats a field whose name has "password". */
#define TOKEN "bank_password"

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
    struct tl_offer offer;

    tl_json_set_bool(page->data, "worked_out", true);
    if (left > 0)
        tl_json_set(page->data, "left", tl_say_money(left, offers->currency));
    if (most < offers->least_minor[step] || !tl_offers_own(offers, most, step, &offer) ||
        offer.part_minor > most + ROUND_MINOR)
        return;
    TL_SET(page->data, TL_TREE("offer", tl_plan_page_offer(page, &offer, offers->currency, false)),
           TL_STR("amount", TL_MONEY(offer.part_minor, offers->currency, TL_MONEY_PLAIN)),
           TL_INT("turn", offers->change ? 1 + offers->terms.moves : 0));
    tl_plan_page_days(page, (struct tl_days){offers->today, offers->first_until_on});
}

static const char *say_failure(struct tl_page *page, enum tl_status status)
{
    if (status == TL_ERR_USAGE)
        return TL_IN(page, "We cannot use that token. Copy all of it, from a service named here.",
                     "No podemos usar ese código. Cópielo entero, de un servicio indicado aquí.");
    if (status == TL_ERR_REFUSED)
        return TL_IN(page, "That token was used already. Disable it, and make a new one.",
                     "Ese código ya se usó. Desactívelo y cree uno nuevo.");
    return TL_IN(page, "We could not read all of your accounts. Enter your figures yourself.",
                 "No pudimos leer todas sus cuentas. Escriba usted sus cifras.");
}

static void fill_from_bank(struct tl_page *page, const char *hosts, uint16_t currency)
{
    struct tl_monthly_flow flow;
    const enum tl_status status = tl_simplefin_monthly_flow(tl_page_value(page, TOKEN), hosts,
                                                            currency, &flow, &(struct tl_why){0});

    if (status != TL_OK)
        tl_page_error(page, TOKEN, "%s", say_failure(page, status));
    else
        tl_json_set(
            page->data, "bank",
            TL_OBJECT(TL_STR("income", TL_MONEY(flow.income_minor, currency, TL_MONEY_PLAIN)),
                      TL_STR("spending", TL_MONEY(flow.spending_minor, currency, TL_MONEY_PLAIN))));
}

void tl_plan_page_budget(struct tl_page *page)
{
    const char *hosts = tl_portal_settings(page)->budget_hosts;
    struct tl_offers offers;
    int64_t left;

    if (!tl_plan_page_offers(page, &offers))
        return;
    if (offers.closed != TL_MENU_OPEN || offers.least_minor[tl_menu_step(&offers.terms)] == 0) {
        tl_plan_page_restart(page);
        return;
    }
    tl_json_set(page->data, "bank_hosts", hosts != NULL ? tl_say("%s", hosts) : NULL);
    if (hosts != NULL && tl_page_is_post(page) && tl_page_value(page, TOKEN) != NULL)
        fill_from_bank(page, hosts, offers.currency);
    else if (tl_page_value(page, "suggest") != NULL && read_left(page, offers.currency, &left))
        suggest(page, &offers, left);
    tl_page_show(page, "plans/budget", TL_IN(page, "What can you afford?", "¿Cuánto puede pagar?"));
}
