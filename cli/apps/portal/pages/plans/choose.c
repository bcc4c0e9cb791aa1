/* Shows the menu, takes a debtor's own amount, and shows a choice for review. */
#include "plan_pages.h"

#define HALF_MONTH "half_month"

static bool is(const char *value, const char *word)
{
    return value != NULL && strcmp(value, word) == 0;
}

static bool read_step(struct tl_page *page, enum tl_step *step)
{
    uint8_t found = TL_STEP_MONTH;
    const bool known =
        tl_name_find(&tl_step_names, tl_bytes_str(tl_page_exact(page, "every")), &found);

    *step = known ? (enum tl_step)found : TL_STEP_MONTH;
    return known || is(tl_page_value(page, "every"), HALF_MONTH);
}

/* It differs after each agreement, so that Back does not offer the same change again. */
static int64_t turn_of(const struct tl_offers *offers)
{
    return offers->change ? 1 + offers->terms.moves : 0;
}

static bool read_turn(struct tl_page *page, struct tl_offers *offers)
{
    if (!tl_plan_page_offers(page, offers))
        return false;
    if (offers->closed == TL_MENU_OPEN && tl_page_number(page, "turn", 0) == turn_of(offers))
        return true;
    tl_plan_page_restart(page);
    return false;
}

static void set_common(struct tl_page *page, const struct tl_offers *offers)
{
    const struct tl_menu *terms = &offers->terms;

    TL_SET(
        page->data, TL_BOOL("change", offers->change), TL_INT("turn", turn_of(offers)),
        TL_TREE("terms", tl_plan_page_terms(terms->grace_days, terms->misses - 1u, terms->moves)));
    tl_plan_page_days(page, (struct tl_days){offers->today, offers->first_until_on});
    tl_portal_credit_show(page);
}

/* ---- the menu ---- */

static struct tl_json *period_words(struct tl_page *page, const struct tl_offers *offers)
{
    struct tl_json *periods = tl_json_array();
    struct tl_offer least;

    for (uint32_t step = 0; step <= TL_STEP_MONTH; step++) {
        const char *name = tl_name_of(&tl_step_names, step);
        struct tl_json *words;

        if (!tl_offers_own(offers, 0, (enum tl_step)step, &least))
            continue;
        words = tl_plan_page_offer(page, &least, offers->currency, false);
        tl_json_set_bool(words, "checked", is(tl_page_value(page, "every"), name));
        tl_json_add(periods, words);
    }
    if (tl_offers_custom(offers,
                         (struct tl_plan_terms){.step = TL_STEP_MONTH,
                                                .first_on = offers->today,
                                                .extras.second_day = 1},
                         &least)) {
        struct tl_json *words = tl_plan_page_offer(page, &least, offers->currency, false);

        tl_json_set_str(words, "every", HALF_MONTH);
        tl_json_set_bool(words, "checked", is(tl_page_value(page, "every"), HALF_MONTH));
        tl_json_add(periods, words);
    }
    return periods;
}

/* The assistant links here with the amount that the debtor named. */
static const struct tl_offer *closest_of(struct tl_page *page, const struct tl_offers *offers)
{
    enum tl_step step;
    int64_t wish;

    if (!tl_offers_amount(tl_page_value(page, "amount"), offers->currency, &wish))
        return NULL;
    (void)read_step(page, &step);
    tl_json_set(page->data, "wish", tl_say_money(wish, offers->currency));
    return tl_offers_closest(offers, wish, step);
}

static struct tl_json *value_of(const struct tl_offer *offer)
{
    return offer->settles ? tl_say("settle") : tl_say("%u", (unsigned)offer->parts);
}

static bool is_chosen(struct tl_page *page, const struct tl_offer *offer)
{
    return offer->settles ? is(tl_page_value(page, "plan"), "settle")
                          : tl_page_number(page, "plan", 0) == offer->parts;
}

static void show_menu(struct tl_page *page, const struct tl_offers *offers)
{
    const struct tl_offer *closest = closest_of(page, offers);
    struct tl_json *periods = period_words(page, offers);
    const bool own = tl_json_count(periods) > 0;
    struct tl_json *list;

    tl_json_free(periods);
    if (offers->count == 0 && !own) {
        tl_page_show(page, "plans/none", TL_IN(page, "Payment plans", "Planes de pago"));
        return;
    }
    list = tl_json_array();
    for (uint32_t i = 0; i < offers->count; i++) {
        const struct tl_offer *offer = &offers->offer[i];
        struct tl_json *words = tl_plan_page_offer(page, offer, offers->currency, false);

        TL_SET(words, TL_TREE("value", value_of(offer)), TL_BOOL("checked", is_chosen(page, offer)),
               TL_BOOL("closest", offer == closest));
        tl_json_set_bool(page->data, "may_settle", offer->settles);
        tl_json_add(list, words);
    }
    set_common(page, offers);
    tl_plan_together_offer(page);
    tl_json_set(page->data, "offers", list);
    tl_json_set_bool(page->data, "own", own);
    tl_page_show(page, "plans/menu",
                 offers->change ? TL_IN(page, "Change your plan", "Cambiar su plan")
                                : TL_IN(page, "Choose a plan", "Elija un plan"));
}

void tl_plan_page_menu(struct tl_page *page)
{
    struct tl_offers offers;

    if (tl_plan_page_offers(page, &offers))
        show_menu(page, &offers);
}

/* ---- the debtor's own amount ---- */

static void show_own(struct tl_page *page, const struct tl_offers *offers)
{
    set_common(page, offers);
    tl_json_set_bool(page->data, "custom", !offers->change);
    tl_json_set(page->data, "periods", period_words(page, offers));
    tl_page_show(page, "plans/own", TL_IN(page, "Your own plan", "Su propio plan"));
}

/* The assistant's link also has the days that the debtor named. */
static bool read_extras(struct tl_page *page, uint16_t currency, struct tl_plan_extras *extras)
{
    const char *down = tl_page_value(page, "down");
    const int64_t second = tl_page_number(page, "second", 0);

    if (is(tl_page_value(page, "every"), HALF_MONTH))
        extras->second_day = second >= 1 && second <= 31 ? (uint8_t)second : UINT8_MAX;
    extras->then_on = tl_plan_page_date(page, "then").days;
    return down == NULL || tl_offers_amount(down, currency, &extras->down_minor);
}

static bool read_own(struct tl_page *page, const struct tl_offers *offers, struct tl_offer *offer)
{
    struct tl_plan_terms wish = {0};

    if (!tl_plan_page_amount(page, offers->currency, &wish.part_minor))
        return false;
    if (!read_step(page, &wish.step) || !tl_offers_own(offers, wish.part_minor, wish.step, offer)) {
        tl_page_error(page, "every", "%s",
                      TL_IN(page, "Choose how often you pay.", "Elija con qué frecuencia paga."));
        return false;
    }
    if (!tl_plan_page_date_in(page, (struct tl_days){offers->today, offer->first_on},
                              &wish.first_on))
        return false;
    if (!read_extras(page, offers->currency, &wish.extras) ||
        !tl_offers_custom(offers, wish, offer)) {
        tl_page_error(
            page, "down", "%s",
            TL_IN(page, "A down payment is at least one installment, and less than your balance.",
                  "Un pago inicial es de al menos una cuota, y menor que su saldo."));
        return false;
    }
    if (offer->part_minor != wish.part_minor)
        tl_json_set(page->data, "wish", tl_say_money(wish.part_minor, offers->currency));
    return true;
}

/* ---- review ---- */

static bool read_listed(struct tl_page *page, const struct tl_offers *offers,
                        struct tl_offer *offer)
{
    for (uint32_t i = 0; i < offers->count; i++) {
        *offer = offers->offer[i];
        if (is_chosen(page, offer))
            return true;
    }
    tl_page_error(page, "plan", "%s",
                  TL_IN(page, "Choose how you would like to pay.", "Elija cómo desea pagar."));
    return false;
}

static bool read_first(struct tl_page *page, const struct tl_offers *offers, struct tl_offer *offer)
{
    return tl_plan_page_date_in(page, (struct tl_days){offers->today, offer->first_on},
                                &offer->first_on);
}

static void show_review(struct tl_page *page, const struct tl_offers *offers,
                        const struct tl_offer *offer)
{
    const struct tl_offer_request request = tl_offer_request_of(
        (struct tl_target){.name = tl_page_value(page, "debt")}, offer, offers->change);
    struct tl_arranged before;

    if (!tl_plan_page_arranged(page, &before) ||
        !tl_plan_page_try(page, &(struct tl_agreement){.offer = &request}))
        return;
    set_common(page, offers);
    TL_SET(page->data, TL_TREE("offer", tl_plan_page_offer(page, offer, offers->currency, true)),
           TL_BOOL("debits", before.autopay_minor > 0), TL_BOOL("by_card", before.autopay_by_card),
           TL_BOOL("lapsed", before.autopay_lapsed));
    if (before.autopay_minor > 0 && before.autopay_minor < tl_offer_part(offer, 0).amount_minor)
        tl_json_set(page->data, "debit_cap", tl_say_money(before.autopay_minor, offers->currency));
    tl_page_show(page, "plans/review",
                 offer->settles ? TL_IN(page, "Review your settlement", "Revise su acuerdo")
                                : TL_IN(page, "Review your plan", "Revise su plan"));
}

void tl_plan_page_review(struct tl_page *page)
{
    struct tl_offers offers;
    struct tl_offer offer;

    if (!read_turn(page, &offers))
        return;
    if (is(tl_page_value(page, "plan"), "own"))
        show_own(page, &offers);
    else if (read_listed(page, &offers, &offer) && read_first(page, &offers, &offer))
        show_review(page, &offers, &offer);
    else
        show_menu(page, &offers);
}

void tl_plan_page_own(struct tl_page *page)
{
    struct tl_offers offers;
    struct tl_offer offer;

    if (!read_turn(page, &offers))
        return;
    if (read_own(page, &offers, &offer))
        show_review(page, &offers, &offer);
    else
        show_own(page, &offers);
}
