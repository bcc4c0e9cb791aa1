/* Reads the debt and the fields that all pages about plans have. */
#include "plan_pages.h"

#include "autopay/originator.h"
#include "base/date_read.h"
#include "base/money_text.h"
#include "workspace/inside.h"

#include "tl/cards.h"
#include "tl/entry.h"
#include "tl/requests.h"

static bool may_prompt(struct tl_page *page, struct tl_id *id)
{
    const char *named = tl_page_value(page, "debt");

    if (tl_json_get(tl_portal_debt(page), "may_prompt") != NULL &&
        tl_unhex(id->b, TL_ID_BYTES, named))
        return true;
    tl_page_go(page, "/debts/%s", named);
    return false;
}

bool tl_plan_page_offers(struct tl_page *page, struct tl_offers *offers)
{
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_id id;

    if (!may_prompt(page, &id))
        return false;
    status = tl_offers_of(page->ws, &id, offers, &why);
    return tl_page_is_ok(page, status, &why);
}

bool tl_plan_page_arranged(struct tl_page *page, struct tl_arranged *arranged)
{
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_id id;

    if (!may_prompt(page, &id))
        return false;
    status = tl_arranged_of(page->ws, &id, arranged, &why);
    return tl_page_is_ok(page, status, &why);
}

bool tl_plan_page_whole(struct tl_page *page, struct tl_whole_plan *plan)
{
    struct tl_why why = {0};
    enum tl_status status;
    struct tl_id id;

    if (!may_prompt(page, &id))
        return false;
    status = tl_whole_plan_read(plan, page, tl_portal_debt(page), &why);
    return tl_page_is_ok(page, status, &why);
}

void tl_plan_page_restart(struct tl_page *page)
{
    if (tl_page_value(page, "debt") != NULL)
        tl_page_go(page, "/debts/%s/plan", tl_page_value(page, "debt"));
    else
        tl_page_go(page, "/plan");
}

struct tl_target tl_plan_page_target(struct tl_page *page)
{
    return (struct tl_target){
        .name = tl_page_value(page, "debt"), .ref = tl_page_ref(page), .not_personal = true};
}

bool tl_plan_page_has_failed(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    if (status == TL_ERR_REFUSED || status == TL_ERR_USAGE) {
        tl_page_warn(page, "%s",
                     TL_IN(page,
                           "Your account or the date has changed since that page, so we saved "
                           "nothing. This is where things stand now.",
                           "Su cuenta o la fecha cambió desde esa página, así que no guardamos "
                           "nada. Esta es la situación actual."));
        tl_plan_page_restart(page);
    } else if (status != TL_OK) {
        (void)tl_page_fail(page, status, why);
    }
    return status != TL_OK;
}

bool tl_plan_page_try(struct tl_page *page, const struct tl_agreement *agreement)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_agreement_try(page->ws, agreement, &why);

    if (status != TL_ERR_REFUSED)
        return status == TL_OK || tl_page_fail(page, status, &why);
    tl_page_warn(page, "%s",
                 TL_IN(page,
                       "We cannot offer those terms on this site. You can choose others, or ask to "
                       "talk to a person.",
                       "No podemos ofrecer esas condiciones en este sitio. Puede elegir otras o "
                       "pedir hablar con una persona."));
    tl_plan_page_restart(page);
    return false;
}

/* For staff, so in English. */
static struct tl_json *wish_words(const struct tl_agreement *agreement, uint16_t currency,
                                  bool several)
{
    const struct tl_offer_request *offer = agreement->offer;
    char money[TL_MONEY_TEXT];
    char day[TL_DATE_TEXT];

    if (agreement->move != NULL) {
        tl_date_text(day, agreement->move->due_on.days);
        return tl_say("Asked on the portal to move the next payment to %s.", day);
    }
    tl_date_text(day, offer != NULL ? offer->first_on.days : agreement->promise->pay_by.days);
    (void)tl_money_text(money,
                        offer == NULL   ? agreement->promise->amount.minor
                        : offer->settle ? offer->total_minor
                                        : offer->amount.minor,
                        currency, TL_MONEY_FULL);
    if (offer == NULL || offer->settle)
        return tl_say("Asked on the portal to %s %s by %s.", offer == NULL ? "pay" : "settle for",
                      money, day);
    return tl_say("Asked on the portal for a plan of %s %s, from %s%s.", money,
                  offer->second_day != 0         ? "twice a month"
                  : offer->step == TL_STEP_WEEK  ? "every week"
                  : offer->step == TL_STEP_MONTH ? "every month"
                                                 : "every two weeks",
                  day,
                  several                  ? ", for several debts together"
                  : offer->down.minor != 0 ? ", with a down payment"
                                           : "");
}

void tl_plan_page_refer(struct tl_page *page, const struct tl_agreement *agreement,
                        uint16_t currency, const struct tl_id *debt)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);
    struct tl_json *words = wish_words(agreement, currency, tl_page_value(page, "debt") == NULL);
    struct tl_debtor_request request = {.kind = TL_REQUEST_PERSON,
                                        .case_id = *debt,
                                        .debtor = who->debtor,
                                        .ref = tl_page_ref(page),
                                        .message = who->message[0] != '\0' ? who->message : NULL,
                                        .words = tl_json_chars(words)};
    struct tl_request_outcome outcome;
    struct tl_why why = {0};
    const enum tl_status status = tl_request_make(page->ws, &request, &outcome, &why);

    tl_json_free(words);
    if (!tl_page_is_ok(page, status, &why))
        return;
    tl_page_warn(page, "%s",
                 TL_IN(page,
                       "We cannot set this up right now, so nothing is agreed yet. We have passed "
                       "your request to our staff, who will get in touch.",
                       "Ahora no podemos hacerlo, así que todavía no hay un acuerdo. Pasamos su "
                       "solicitud a nuestro personal, que se comunicará con usted."));
    tl_page_go(page, "/debts/%s", TL_ID_TEXT(debt));
}

/* A form can be forged, and staff get only terms that the ledger would take. */
bool tl_plan_page_record(struct tl_page *page, const struct tl_agreement *agreement,
                         uint16_t currency)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_agreement_record(page->ws, agreement, &why);
    struct tl_id id;

    if (!tl_agreement_is_held(status, &why))
        return !tl_plan_page_has_failed(page, status, &why);
    if (tl_plan_page_try(page, agreement) && may_prompt(page, &id))
        tl_plan_page_refer(page, agreement, currency, &id);
    return false;
}

void tl_plan_page_offer_autopay(struct tl_page *page, int64_t currency)
{
    struct tl_originator bank = {.set = false};
    enum tl_scheme scheme;

    if (tl_scheme_of(&scheme, currency))
        tl_originator_load(&bank, page->ws->records.db, scheme);
    tl_json_set_bool(page->data, "may_automate",
                     bank.set || (tl_portal_settings(page)->processor != NULL &&
                                  tl_card_takes((uint16_t)currency)));
}

struct tl_json *tl_plan_page_iso(int32_t day)
{
    return tl_json_str(TL_DATE(day));
}

void tl_plan_page_days(struct tl_page *page, struct tl_days days)
{
    struct tl_json *words = TL_OBJECT(TL_TREE("min", tl_plan_page_iso(days.from_on)));

    tl_json_set(words, "max", tl_plan_page_iso(days.until_on));
    tl_json_set(words, "from", tl_portal_day(page, days.from_on));
    tl_json_set(words, "until", tl_portal_day(page, days.until_on));
    tl_json_set(page->data, "days", words);
}

struct tl_day tl_plan_page_date(struct tl_page *page, const char *field)
{
    const char *text = tl_page_value(page, field);
    struct tl_day day = {.given = false};

    day.given = text != NULL && tl_date_parse(tl_bytes_str(text), &day.days);
    return day;
}

bool tl_plan_page_date_in(struct tl_page *page, struct tl_days days, int32_t *day)
{
    const struct tl_day date = tl_plan_page_date(page, "date");
    struct tl_json *from;
    struct tl_json *until;

    *day = date.days;
    if (date.given && date.days >= days.from_on && date.days <= days.until_on)
        return true;
    from = tl_portal_day(page, days.from_on);
    until = tl_portal_day(page, days.until_on);
    tl_page_error(
        page, "date",
        TL_IN(page, "Choose a date from %s to %s.", "Elija una fecha entre el %s y el %s."),
        tl_json_chars(from), tl_json_chars(until));
    tl_json_free(from);
    tl_json_free(until);
    return false;
}

bool tl_plan_page_amount(struct tl_page *page, uint16_t currency, int64_t *minor)
{
    if (tl_offers_amount(tl_page_value(page, "amount"), currency, minor))
        return true;
    tl_page_error(page, "amount", "%s",
                  TL_IN(page, "Enter an amount like 50 or 52.50.",
                        "Escriba un monto como 50 o 52.50, con punto para los centavos."));
    return false;
}

int64_t tl_plan_page_fact(const struct tl_json *deed, const char *key)
{
    int64_t number = 0;

    return tl_json_number(tl_json_get(tl_json_get(deed, "facts"), key), &number) ? number : 0;
}
