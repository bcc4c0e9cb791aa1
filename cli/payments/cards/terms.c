/* The words of an authorization (12 CFR 1005.10(b) to (d)).  Each authorization keeps its own. */
#include "private.h"

#include "wording/phrases.h"

static_assert(TL_MANDATE_LATE_DAYS == 3, "the text says three days");

/* As the pages write an amount. */
static const char *money_words(char out[TL_MONEY_TEXT + 1u], int64_t minor, uint16_t currency)
{
    out[0] = '$';
    (void)tl_money_text(out + (currency == TL_USD), minor, currency,
                        currency == TL_USD ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    return out;
}

void tl_autopay_words(struct tl_autopay *terms, const struct tl_autopay_request *request)
{
    const bool spanish = strcmp(request->language, "es") == 0;
    const char *phone = request->phone != NULL ? request->phone : "";
    const char *by_phone = phone[0] == '\0' ? "" : spanish ? " o llamando al " : " or by calling ";
    char day[TL_DATE_WORDS] = "";
    char first[TL_MONEY_TEXT + 1u];
    char most[TL_MONEY_TEXT + 1u];

    (void)tl_date_words(day, TL_DATE(terms->next_on), spanish ? TL_SPANISH : TL_ENGLISH, false);
    TL_FORMAT(
        terms->text,
        spanish
            ? "Autorizo a %.200s a cobrar cada pago de mi plan a la tarjeta que voy a ingresar, el "
              "día en que vence o hasta tres días después. El primer cobro es de %s, el %s. Si "
              "cambio el plan, los cobros siguen las nuevas fechas. Terminan cuando termina el "
              "plan. Si un aviso que exige la ley se retrasa, el cobro lo espera.\nCada cobro es "
              "de ese pago según mi plan, menos lo que yo ya haya pagado de él, y nunca de más de "
              "%s. Un cobro "
              "mayor necesita una nueva autorización mía.\nNo hay ningún cargo por este servicio, "
              "y puedo pagar "
              "mi "
              "plan de otra manera. Puedo suspender los cobros en cualquier momento en este sitio "
              "web%s%.60s. También puedo pedirle a mi banco que detenga un cobro, al menos tres "
              "días hábiles antes."
            : "I authorize %.200s to charge each payment of my plan to the card that I am about to "
              "enter, on the day it is due or up to three days later. The first charge is %s on "
              "%s. If I change the plan, the charges follow its new dates. They end when the plan "
              "ends. If a notice that the law requires is late, the charge waits for it.\nEach "
              "charge is that payment as my plan states it, less what I have already paid of it, "
              "and never more than %s. "
              "A larger charge needs a new authorization from me.\nThere is no fee, and I "
              "can pay my plan in another way. I can stop the charges at any time on this "
              "website%s%.60s. I can also tell my bank to stop a charge, at least three business "
              "days before it.",
        request->payee, money_words(first, terms->next_minor, terms->currency), day,
        money_words(most, terms->most_minor, terms->currency), by_phone, phone);
}
