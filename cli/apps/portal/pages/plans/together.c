/* Lets a debtor choose, review and agree on one plan for several debts. */
#include "plan_pages.h"

#include "base/among.h"
#include "offers/together.h"

struct joint_choice {
    struct tl_together all;    /* the debts that could share a plan */
    struct tl_together chosen; /* of those */
    struct tl_offers offers;   /* for the chosen ones */
};

/* The visitor's own debts that may be asked for; with `names`, only those whose ids are among them.
 * A debt with an agreement is named only by a form that is sent again. */
static struct tl_together debts_of(struct tl_page *page, const struct tl_json *names)
{
    struct tl_together together = {.debts = 0};

    TL_EACH_ITEM (debt, tl_portal_debts(page)) {
        const char *hex = tl_json_get_str(debt, "case");

        if (together.debts < TL_TOGETHER_MAX && tl_json_get_bool(debt, "may_prompt") &&
            (names != NULL ? tl_json_holds(names, hex) : tl_json_get(debt, "deal") == NULL) &&
            tl_unhex(together.debt[together.debts].b, TL_ID_BYTES, hex))
            together.debts++;
    }
    return together;
}

void tl_plan_together_offer(struct tl_page *page)
{
    struct tl_together all = debts_of(page, NULL);
    const char *named = tl_page_value(page, "debt");
    struct tl_offers offers;
    struct tl_id id;

    /* The page is worth showing without this. */
    if (tl_together_offers(page->ws, &all, &offers, &(struct tl_why){0}) != TL_OK)
        return;
    tl_json_set_bool(page->data, "may_join",
                     offers.count > 0 &&
                         (named == NULL || (tl_unhex(id.b, TL_ID_BYTES, named) &&
                                            tl_id_is_among(&id, all.debt, all.debts))));
}

/* False: it has answered. */
static bool read_choice(struct tl_page *page, struct joint_choice *c)
{
    struct tl_why why = {0};
    enum tl_status status;

    c->all = debts_of(page, NULL);
    status = tl_together_offers(page->ws, &c->all, &c->offers, &why);
    c->chosen = c->all;
    if (status == TL_OK && tl_page_value(page, "chose") != NULL) {
        const struct tl_json *names = tl_page_values(page, "with");

        c->chosen = names != NULL ? debts_of(page, names) : (struct tl_together){.debts = 0};
        status = tl_together_offers(page->ws, &c->chosen, &c->offers, &why);
    }
    if (status == TL_OK && c->all.debts < 2)
        tl_page_go(page, "/account");
    return tl_page_is_ok(page, status, &why) && c->all.debts > 1;
}

/* The debts of `listed`, for a template. */
static struct tl_json *debt_words(struct tl_page *page, const struct tl_together *listed,
                                  const struct tl_together *chosen)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < listed->debts; i++) {
        struct tl_json *row = tl_portal_debt_words(
            page, tl_json_find(tl_portal_debts(page), "case", TL_ID_TEXT(&listed->debt[i])));

        tl_json_add(rows, TL_OBJECT(TL_TREE("account", row),
                                    TL_BOOL("chosen", tl_id_is_among(&listed->debt[i], chosen->debt,
                                                                     chosen->debts))));
    }
    return rows;
}

static void show_menu(struct tl_page *page, const struct joint_choice *c)
{
    const struct tl_offers *offers = &c->offers;
    struct tl_json *list = tl_json_array();

    for (uint32_t i = 0; i < offers->count; i++) {
        struct tl_json *words =
            tl_plan_page_offer(page, &offers->offer[i], offers->currency, false);

        tl_json_set_bool(words, "checked",
                         tl_page_number(page, "plan", 0) == offers->offer[i].parts);
        tl_json_add(list, words);
    }
    TL_SET(page->data, TL_TREE("offers", list),
           TL_TREE("accounts", debt_words(page, &c->all, &c->chosen)));
    if (offers->count > 0)
        tl_plan_page_days(page, (struct tl_days){offers->today, offers->first_until_on});
    tl_portal_credit_show(page);
    tl_page_show(page, "plans/together",
                 TL_IN(page, "One plan for several accounts", "Un solo plan para varias cuentas"));
}

static void choose(struct tl_page *page)
{
    struct joint_choice c;

    if (read_choice(page, &c))
        show_menu(page, &c);
}

static void review(struct tl_page *page)
{
    struct tl_offer offer = {.parts = 0};
    struct joint_choice c;
    const struct tl_menu *terms = &c.offers.terms;

    if (!read_choice(page, &c))
        return;
    for (uint32_t i = 0; i < c.offers.count; i++)
        if (c.offers.offer[i].parts == tl_page_number(page, "plan", 0))
            offer = c.offers.offer[i];
    if (offer.parts == 0)
        tl_page_error(page, "plan", "%s",
                      TL_IN(page, "Choose how you would like to pay.", "Elija cómo desea pagar."));
    if (offer.parts == 0 ||
        !tl_plan_page_date_in(page, (struct tl_days){c.offers.today, offer.first_on},
                              &offer.first_on)) {
        show_menu(page, &c);
        return;
    }
    TL_SET(
        page->data, TL_TREE("accounts", debt_words(page, &c.chosen, &c.chosen)),
        TL_TREE("offer", tl_plan_page_offer(page, &offer, c.offers.currency, true)),
        TL_BOOL("whole", true),
        TL_TREE("terms", tl_plan_page_terms(terms->grace_days, terms->misses - 1u, terms->moves)));
    tl_portal_credit_show(page);
    tl_page_show(page, "plans/together_review", TL_IN(page, "Review your plan", "Revise su plan"));
}

/* ---- agreeing ---- */

static struct tl_offer offer_of(struct tl_page *page)
{
    uint8_t step = TL_STEP_MONTH;

    if (!tl_name_find(&tl_step_names, tl_bytes_str(tl_page_exact(page, "every")), &step))
        step = TL_STEP_MONTH + 1; /* the library refuses it */
    return (struct tl_offer){.step = (enum tl_step)step,
                             .parts = (uint32_t)tl_page_number(page, "plan", 0),
                             .part_minor = tl_page_number(page, "part", 0),
                             .total_minor = tl_page_number(page, "total", 0),
                             .first_on = tl_plan_page_date(page, "date").days};
}

static void confirm(struct tl_page *page, const struct tl_together *chosen,
                    const struct tl_offer *offer, const struct tl_offers *offers,
                    const struct tl_json *result)
{
    const struct tl_offer_request request =
        tl_offer_request_of((struct tl_target){0}, offer, false);
    struct tl_json *facts = tl_offer_receipt(&request, offers);
    struct tl_json *covers = tl_json_array();

    for (size_t i = 0; i < chosen->debts; i++)
        tl_json_add(covers, tl_json_str(TL_ID_TEXT(&chosen->debt[i])));
    tl_json_set(facts, "covers", covers);
    tl_portal_done(page, (struct tl_deed){.kind = "plan",
                                          .case_id = chosen->debt[0],
                                          .amount_minor = offer->total_minor,
                                          .currency = offers->currency,
                                          .result = result,
                                          .facts = facts});
    tl_json_free(facts);
}

static void agree(struct tl_page *page)
{
    const struct tl_json *names = tl_page_values(page, "with");
    const struct tl_together chosen =
        names != NULL ? debts_of(page, names) : (struct tl_together){.debts = 0};
    const struct tl_offer offer = offer_of(page);
    struct tl_sink *sink = tl_sink_tree();
    struct tl_together still = chosen;
    struct tl_why why = {0};
    struct tl_offers offers;
    enum tl_status status = tl_together_offers(page->ws, &still, &offers, &why);

    if (status == TL_OK)
        status = tl_together_take(page->ws, &chosen, &offer, tl_page_ref(page), sink, &why);
    if (status == TL_OK) {
        confirm(page, &chosen, &offer, &offers, tl_sink_tree_value(sink));
    } else if (tl_agreement_is_held(status, &why)) {
        const struct tl_offer_request request = tl_offer_request_of(
            (struct tl_target){.name = TL_ID_TEXT(&chosen.debt[0])}, &offer, false);

        tl_plan_page_refer(page, &(struct tl_agreement){.offer = &request}, offers.currency,
                           &chosen.debt[0]);
    } else {
        (void)tl_plan_page_has_failed(page, status, &why);
    }
    tl_sink_free(sink);
}

const struct tl_page_route tl_together_routes[] = {{"GET", "/plan", choose, 0, 0},
                                                   {"GET", "/plan/review", review, 0, 0},
                                                   {"POST", "/plan/agree", agree, 0, 0},
                                                   {.method = NULL}};
