/* Draws up offers within the limits that the contract will check. */
#include "offers.h"

struct tl_offer tl_offer_plan(struct tl_plan_terms terms)
{
    const int64_t parts = tl_plan_terms_parts(&terms);

    return (struct tl_offer){.step = terms.step,
                             .parts = (uint32_t)parts,
                             .part_minor = terms.part_minor,
                             .last_minor = terms.total_minor - tl_plan_terms_sum(&terms, parts - 1),
                             .total_minor = terms.total_minor,
                             .first_on = terms.first_on,
                             .extras = terms.extras};
}

static struct tl_plan_terms terms_of(const struct tl_offer *offer)
{
    return (struct tl_plan_terms){offer->total_minor, offer->part_minor, offer->step,
                                  offer->first_on, offer->extras};
}

const char *tl_plan_period_text(enum tl_step step, struct tl_plan_extras extras)
{
    static const char *const texts[] = {[TL_STEP_WEEK] = "a week",
                                        [TL_STEP_FORTNIGHT] = "every two weeks",
                                        [TL_STEP_MONTH] = "a month"};

    return extras.second_day != 0 ? "twice a month" : texts[step];
}

static struct tl_plan_terms plan_of(const struct tl_offers *offers, int64_t part_minor,
                                    enum tl_step step)
{
    return (struct tl_plan_terms){
        offers->owed_minor, part_minor, step, offers->first_until_on, {0}};
}

static void list_plans(struct tl_offers *offers)
{
    const enum tl_step step = tl_menu_step(&offers->terms);
    const int64_t least = offers->least_minor[step];
    int64_t before = 0;

    for (uint32_t i = offers->terms.installment_count; least > 0 && i-- > 0;) {
        const int64_t part = (offers->owed_minor - 1) / offers->terms.installments[i] + 1;

        if (part >= least && part != before)
            offers->offer[offers->count++] = tl_offer_plan(plan_of(offers, part, step));
        before = part;
    }
}

static void list_offers(struct tl_offers *offers, const struct tl_menu_limits *limits)
{
    for (uint32_t step = 0; step <= TL_STEP_MONTH; step++)
        offers->least_minor[step] =
            tl_menu_least(limits, (enum tl_step)step, (struct tl_plan_extras){0});
    list_plans(offers);
    if (limits->settle_minor > 0)
        offers->offer[offers->count++] =
            (struct tl_offer){.settles = true,
                              .parts = 1,
                              .part_minor = limits->settle_minor,
                              .last_minor = limits->settle_minor,
                              .total_minor = limits->settle_minor,
                              .forgiven_minor = limits->owed_minor - limits->settle_minor,
                              .first_on = limits->settle_until_on};
}

void tl_offers_within(struct tl_offers *offers, const struct tl_menu_limits *limits)
{
    *offers = (struct tl_offers){.closed = limits->closed,
                                 .today = limits->on,
                                 .first_until_on = limits->first_until_on,
                                 .owed_minor = limits->owed_minor,
                                 .terms = *limits->menu};
    if (limits->closed == TL_MENU_OPEN)
        list_offers(offers, limits);
}

void tl_offers_draw(struct tl_offers *offers, const struct tl_outlook_case *law,
                    const struct tl_case *c, int32_t today)
{
    const bool change = c->deal == TL_DEAL_PLAN;
    const struct tl_menu_limits limits =
        tl_menu_limits_of(law->policy, c, law->facets, today, change);

    tl_offers_within(offers, &limits);
    offers->change = change;
    offers->currency = c->currency;
    if (limits.closed != TL_MENU_OPEN)
        return;
    if (change && c->deal_total_minor != 0)
        offers->terms.misses = (uint8_t)(c->deal_spare + 1u);
    if (change)
        offers->terms.moves = (uint8_t)(offers->terms.moves - c->deal_moves - 1);
}

/* The installment that is closest to the wish, and leaves a last one that a card can pay. */
static struct tl_offer closest_to(struct tl_plan_terms wish, int64_t least)
{
    const int64_t down = wish.extras.down_minor;
    const int64_t rest = wish.total_minor - down;
    struct tl_offer offer;
    int64_t parts;

    if (wish.part_minor >= rest)
        wish.part_minor = down != 0 ? rest : (rest + 1) / 2;
    wish.part_minor = wish.part_minor > least ? wish.part_minor : least;
    offer = tl_offer_plan(wish);
    if (offer.last_minor >= TL_LAST_LEAST_MINOR)
        return offer;
    parts = offer.parts - (down != 0);
    wish.part_minor = parts > 2 ? (rest - 1) / (parts - 1) + 1 : rest - TL_LAST_LEAST_MINOR;
    return wish.part_minor >= least ? tl_offer_plan(wish) : offer;
}

bool tl_offers_own(const struct tl_offers *offers, int64_t wish_minor, enum tl_step step,
                   struct tl_offer *offer)
{
    const int64_t least = step <= TL_STEP_MONTH ? offers->least_minor[step] : 0;

    if (least != 0)
        *offer = closest_to(plan_of(offers, wish_minor, step), least);
    return least != 0;
}

/* Wages come on the 1st and 15th, or on days that are 15 apart. */
static uint8_t other_day_of(int32_t date)
{
    const int32_t day = tl_date_to_civil(date).day;

    return (uint8_t)(day == 1 || day == 31 ? 15 : day > 15 ? day - 15 : day + 15);
}

struct tl_plan_extras tl_plan_usual_days(struct tl_plan_terms plan)
{
    struct tl_plan_extras x = plan.extras;

    plan.extras =
        (struct tl_plan_extras){.second_day = x.second_day != 0 ? other_day_of(plan.first_on) : 0};
    if (x.down_minor == 0)
        x.then_on = 0;
    else if (x.then_on <= plan.first_on || x.then_on > plan.first_on + TL_MENU_THEN_DAYS)
        x.then_on = tl_plan_terms_day(&plan, 1);
    plan.first_on = x.down_minor != 0 ? x.then_on : plan.first_on;
    if (x.second_day != 0 &&
        (x.second_day > 31 ||
         !tl_plan_days_alternate(tl_date_to_civil(plan.first_on).day, x.second_day)))
        x.second_day = other_day_of(plan.first_on);
    return x;
}

bool tl_offers_custom(const struct tl_offers *offers, struct tl_plan_terms wish,
                      struct tl_offer *offer)
{
    const struct tl_menu_limits limits = {.menu = &offers->terms,
                                          .closed = offers->closed,
                                          .owed_minor = offers->owed_minor,
                                          .plans = offers->least_minor[wish.step] != 0};
    const int64_t least = tl_menu_least(&limits, wish.step, wish.extras);

    if (least == 0 || (tl_plan_is_custom(wish.extras) && offers->change))
        return false;
    wish.total_minor = offers->owed_minor;
    wish.extras = tl_plan_usual_days(wish);
    *offer = closest_to(wish, least);
    return wish.extras.down_minor == 0 || wish.extras.down_minor >= offer->part_minor;
}

const struct tl_offer *tl_offers_closest(const struct tl_offers *offers, int64_t wish_minor,
                                         enum tl_step step)
{
    const int64_t wish = wish_minor < 0               ? 0
                         : wish_minor < TL_AMOUNT_MAX ? wish_minor
                                                      : TL_AMOUNT_MAX;
    const struct tl_offer *closest = NULL;
    int64_t best = INT64_MAX;

    for (uint32_t i = 0; i < offers->count && !offers->offer[i].settles; i++) {
        const struct tl_offer *offer = &offers->offer[i];
        const int64_t apart =
            llabs(offer->part_minor * tl_step_periods(offer->step) - wish * tl_step_periods(step));

        if (apart < best) {
            best = apart;
            closest = offer;
        }
    }
    return closest;
}

struct tl_plan_part tl_offer_part(const struct tl_offer *offer, uint32_t index)
{
    const struct tl_plan_terms terms = terms_of(offer);
    const int64_t sum =
        index + 1u >= offer->parts ? offer->total_minor : tl_plan_terms_sum(&terms, index + 1);

    return (struct tl_plan_part){.due_on = tl_plan_terms_day(&terms, index),
                                 .amount_minor = sum - tl_plan_terms_sum(&terms, index),
                                 .sum_minor = sum};
}

struct tl_offer_request tl_offer_request_of(struct tl_target target, const struct tl_offer *offer,
                                            bool change)
{
    const struct tl_plan_extras x = offer->extras;

    return (struct tl_offer_request){.target = target,
                                     .settle = offer->settles,
                                     .change = change && !offer->settles,
                                     .amount.minor = offer->settles ? 0 : offer->part_minor,
                                     .step = offer->step,
                                     .first_on = {.given = true, .days = offer->first_on},
                                     .down.minor = x.down_minor,
                                     .then_on = {.given = x.down_minor != 0, .days = x.then_on},
                                     .second_day = x.second_day,
                                     .total_minor = offer->total_minor};
}

struct tl_json *tl_offer_receipt(const struct tl_offer_request *request,
                                 const struct tl_offers *offers)
{
    return TL_OBJECT(
        TL_INT("part_minor", request->amount.minor), TL_INT("total_minor", request->total_minor),
        TL_INT("forgiven_minor", offers->owed_minor - request->total_minor),
        TL_INT("step", request->step), TL_INT("first_on", request->first_on.days),
        TL_INT("down_minor", request->down.minor), TL_INT("then_on", request->then_on.days),
        TL_INT("second_day", request->second_day), TL_INT("grace_days", offers->terms.grace_days),
        TL_INT("spare_misses", offers->terms.misses > 0 ? offers->terms.misses - 1 : 0),
        TL_INT("moves", offers->terms.moves));
}

struct tl_offer tl_offer_of_request(const struct tl_offer_request *request)
{
    return (struct tl_offer){
        .settles = request->settle,
        .step = request->step,
        .part_minor = request->amount.minor,
        .total_minor = request->total_minor,
        .first_on = request->first_on.days,
        .extras = {request->down.minor, request->then_on.days, request->second_day}};
}

uint16_t tl_offer_entry(const struct tl_offer *offer, bool change, union tl_body *body)
{
    const struct tl_plan_extras x = offer->extras;

    if (offer->settles) {
        body->promise = (struct tl_body_promise){offer->total_minor, offer->first_on};
        return TL_ENTRY_SETTLEMENT_CHOSEN;
    }
    if (tl_plan_is_custom(x)) {
        body->plan_custom = (struct tl_body_plan_custom){
            offer->total_minor, offer->part_minor, (uint8_t)offer->step,
            offer->first_on,    x.down_minor,      x.down_minor != 0 ? x.then_on : TL_DATE_NONE,
            x.second_day};
        return TL_ENTRY_PLAN_CUSTOM;
    }
    body->plan_choice = (struct tl_body_plan_choice){offer->total_minor, offer->part_minor,
                                                     (uint8_t)offer->step, offer->first_on};
    return change ? TL_ENTRY_PLAN_CHANGE : TL_ENTRY_PLAN_CHOSEN;
}
