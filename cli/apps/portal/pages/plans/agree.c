/* Words an offer, records the agreement, and confirms it. */
#include "plan_pages.h"

#include "base/among.h"

static struct tl_json *payment_words(struct tl_page *page, const struct tl_offer *offer,
                                     uint16_t currency)
{
    struct tl_json *rows = tl_json_array();

    for (uint32_t i = 0; i < offer->parts; i++) {
        const struct tl_plan_part part = tl_offer_part(offer, i);

        tl_json_add(rows, TL_OBJECT(TL_TREE("date", tl_portal_day(page, part.due_on)),
                                    TL_TREE("amount", tl_say_money(part.amount_minor, currency))));
    }
    return rows;
}

struct tl_json *tl_plan_page_offer(struct tl_page *page, const struct tl_offer *offer,
                                   uint16_t currency, bool dates)
{
    const char *every = tl_name_of(&tl_step_names, offer->step);
    struct tl_json *words = tl_json_object();

    tl_json_set_bool(words,
                     offer->settles                  ? "settles"
                     : offer->extras.second_day != 0 ? "half_month"
                                                     : every,
                     true);
    tl_json_set_int(words, "second_day", offer->extras.second_day);
    if (offer->extras.down_minor != 0)
        TL_SET(words, TL_INT("down_minor", offer->extras.down_minor),
               TL_TREE("down", tl_say_money(offer->extras.down_minor, currency)),
               TL_TREE("then", tl_portal_day(page, offer->extras.then_on)),
               TL_TREE("then_iso", tl_plan_page_iso(offer->extras.then_on)));
    TL_SET(words, TL_STR("every", every), TL_INT("count", offer->parts),
           TL_INT("part_minor", offer->part_minor), TL_INT("total_minor", offer->total_minor),
           TL_TREE("part", tl_say_money(offer->part_minor, currency)));
    if (offer->last_minor != offer->part_minor)
        tl_json_set(words, "last", tl_say_money(offer->last_minor, currency));
    TL_SET(words, TL_TREE("total", tl_say_money(offer->total_minor, currency)),
           TL_TREE("forgiven", tl_say_money(offer->forgiven_minor, currency)),
           TL_TREE("first", tl_portal_day(page, offer->first_on)),
           TL_TREE("first_iso", tl_plan_page_iso(offer->first_on)));
    if (dates)
        tl_json_set(words, "payments", payment_words(page, offer, currency));
    return words;
}

static void set_count(struct tl_json *words, const char *one, const char *many, uint32_t count)
{
    tl_json_set_bool(words, one, count == 1);
    tl_json_set_int(words, many, count > 1 ? count : 0);
}

struct tl_json *tl_plan_page_terms(uint32_t grace_days, uint32_t spare_misses, uint32_t moves)
{
    struct tl_json *words = tl_json_object();

    set_count(words, "grace_day", "grace_days", grace_days);
    set_count(words, "one_miss", "misses", spare_misses);
    set_count(words, "one_move", "moves", moves);
    return words;
}

/* ---- the agreement ---- */

static struct tl_offer_request request_of(struct tl_page *page)
{
    const bool settle = tl_page_value(page, "settle") != NULL;
    uint8_t step = TL_STEP_MONTH + 1;

    if (!tl_name_find(&tl_step_names, tl_bytes_str(tl_page_exact(page, "every")), &step))
        step = TL_STEP_MONTH + 1; /* the library refuses it */
    return (struct tl_offer_request){
        .target = tl_plan_page_target(page),
        .settle = settle,
        .change = tl_page_number(page, "turn", 0) > 0,
        .amount = {.minor = settle ? 0 : tl_page_number(page, "part", 0)},
        .step = (enum tl_step)step,
        .first_on = tl_plan_page_date(page, "date"),
        .down.minor = tl_page_number(page, "down", 0),
        .then_on = tl_plan_page_date(page, "then"),
        .second_day = (uint8_t)tl_page_number(page, "second", 0),
        .total_minor = tl_page_number(page, "total", -1)};
}

void tl_plan_page_agree(struct tl_page *page)
{
    const struct tl_offer_request request = request_of(page);
    struct tl_offers offers;
    struct tl_json *facts;

    if (!tl_plan_page_offers(page, &offers) ||
        !tl_plan_page_record(page, &(struct tl_agreement){.offer = &request}, offers.currency))
        return;
    facts = tl_offer_receipt(&request, &offers);
    tl_portal_done(page, (struct tl_deed){.kind = request.settle   ? "settlement"
                                                  : request.change ? "plan_change"
                                                                   : "plan",
                                          .amount_minor = request.total_minor,
                                          .currency = offers.currency,
                                          .facts = facts});
    tl_json_free(facts);
}

static struct tl_offer offer_of(const struct tl_json *deed)
{
    const int64_t part = tl_plan_page_fact(deed, "part_minor");
    const int64_t total = tl_plan_page_fact(deed, "total_minor");
    struct tl_offer offer = tl_offer_plan((struct tl_plan_terms){
        total,
        part != 0 ? part : total,
        (enum tl_step)tl_plan_page_fact(deed, "step"),
        (int32_t)tl_plan_page_fact(deed, "first_on"),
        {tl_plan_page_fact(deed, "down_minor"), (int32_t)tl_plan_page_fact(deed, "then_on"),
         (uint8_t)tl_plan_page_fact(deed, "second_day")}});

    offer.settles = part == 0;
    offer.forgiven_minor = tl_plan_page_fact(deed, "forgiven_minor");
    return offer;
}

void tl_plan_page_agreed(struct tl_page *page, const struct tl_json *deed)
{
    const struct tl_json *covers = tl_json_get(tl_json_get(deed, "facts"), "covers");
    struct tl_json *accounts = tl_json_array();
    int64_t currency = 0;

    TL_EACH_ITEM (debt, tl_portal_debts(page))
        if (tl_json_holds(covers, tl_json_get_str(debt, "case")))
            tl_json_add(accounts, TL_OBJECT(TL_TREE("account", tl_portal_debt_words(page, debt))));
    TL_SET(page->data, TL_TREE("accounts", accounts), TL_BOOL("whole", covers != NULL));
    if (tl_plan_page_fact(deed, "total_minor") > 0 &&
        tl_json_number(tl_json_get(deed, "currency"), &currency)) {
        const struct tl_offer offer = offer_of(deed);

        tl_plan_page_offer_autopay(page, currency);
        tl_json_set(page->data, "offer",
                    tl_plan_page_offer(page, &offer, (uint16_t)currency, true));
        tl_json_set(page->data, "terms",
                    tl_plan_page_terms((uint32_t)tl_plan_page_fact(deed, "grace_days"),
                                       (uint32_t)tl_plan_page_fact(deed, "spare_misses"),
                                       (uint32_t)tl_plan_page_fact(deed, "moves")));
    }
    tl_page_show(page, "plans/agreed",
                 strcmp(tl_json_get_chars(deed, "kind"), "settlement") == 0
                     ? TL_IN(page, "Your settlement is agreed", "Su acuerdo está aceptado")
                     : TL_IN(page, "Your plan is set up", "Su plan está listo"));
}
