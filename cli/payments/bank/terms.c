/* Reads the fee and the rate of an assignment. */
#include "private.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "records/sightings.h"

#define FLAT_MOST 6000 /* a bank's flat fee may be most of a small wire */

bool tl_terms_given(const struct tl_bank_assign_request *request)
{
    return request->fee.text != NULL || request->fee.minor != 0 || request->rate != NULL ||
           request->currency != NULL;
}

const char *tl_terms_currency(const struct tl_bank_decision_session *d,
                              const struct tl_bank_assign_request *request,
                              const struct tl_bank_target *target)
{
    const struct tl_currency *currency = tl_currency_numbered(d->key.currency);

    if (request->currency != NULL)
        return request->currency;
    /* An amount that names its currency is found in that one. */
    if (request->rate != NULL || currency == NULL ||
        (target->amount != NULL &&
         target->amount[strspn(target->amount, "0123456789.,$ ")] != '\0'))
        return NULL;
    return currency->code;
}

int64_t tl_terms_fee(struct tl_bank_decision_session *d, const struct tl_amount *fee)
{
    const struct tl_bank_line *line = &d->item->line;
    const struct tl_currency *currency = tl_currency_numbered(line->currency);
    int64_t minor = fee->minor;

    if (fee->text == NULL && minor == 0)
        return line->fee_minor;
    if (fee->text != NULL &&
        tl_amount_typed(fee->text, (uint16_t)line->currency, &minor, NULL) != TL_OK)
        tl_deciding_fail(d, TL_ERR_USAGE, "fee", "the fee '%s' is not an amount of %s like 25.00",
                         TL_BRIEF(40, fee->text), currency->code);
    else if (minor < 0 ||
             (minor > llabs(line->amount_minor) && (line->amount_minor < 0 || minor > FLAT_MOST)) ||
             minor > TL_AMOUNT_MAX - line->amount_minor)
        tl_deciding_fail(d, TL_ERR_USAGE, "fee", "a fee is not more than the entry");
    return d->status == TL_OK ? minor : 0;
}

/* ---- a rate that may be upside down ---- */

static const char *code_of(uint32_t currency)
{
    return tl_currency_numbered(currency)->code;
}

/* By how much the larger exceeds the smaller, as a share of that. */
static double distance(double a, double b)
{
    return a > b ? a / b - 1 : b / a - 1;
}

/* `worth` is what the entry comes to at `rate`.  True: the inverse gives about what was expected,
 * and the rate itself clearly does not. */
static bool inverse_fits(double worth, double rate, double expected)
{
    const double off = distance(worth, expected);
    const double inverse_off = distance(worth / rate / rate, expected);

    return inverse_off <= 0.05 && off > 0.01 && off > 3 * inverse_off;
}

/* What the last such conversion gave for one minor unit; or 0. */
static double last_conversion(struct tl_bank_decision_session *d, uint32_t to)
{
    double unit = 0;

    TL_SIGHTINGS_WHERE (s, d->b.records->db,
                        "received_currency = ? AND currency = ? AND received_minor > 0 AND"
                        " gross_minor > 0 ORDER BY day DESC LIMIT 1",
                        TL_VALUES(d->item->line.currency, to))
        unit = (double)s->gross_minor / (double)s->received_minor;
    return unit;
}

/* The earlier conversion may have been the wrong one, so that only warns. */
static void check_direction(struct tl_bank_decision_session *d, const char *text, int64_t minor,
                            struct tl_payout_terms terms, int64_t owed_minor)
{
    const char *from = code_of(d->item->line.currency);
    const double rate = strtod(text, NULL);
    const double worth = (double)terms.gross_minor;
    const double earlier = last_conversion(d, terms.currency) * (double)minor;
    char money[2][TL_MONEY_TEXT];

    if (owed_minor > 0 && inverse_fits(worth, rate, (double)owed_minor))
        tl_deciding_fail(d, TL_ERR_USAGE, "rate",
                         "%s seems inverted: it gives %s, while its inverse fits the %s that is "
                         "owed; give what 1 %s buys in %s, or each invoice's amount and no rate",
                         text,
                         tl_money_text(money[0], terms.gross_minor, terms.currency, TL_MONEY_FULL),
                         tl_money_text(money[1], owed_minor, terms.currency, TL_MONEY_FULL), from,
                         code_of(terms.currency));
    else if (earlier > 0 && inverse_fits(worth, rate, earlier))
        tl_warn(
            tl_workspace_listener(d->b.ws), NULL,
            "%s is about the inverse of your last rate from %s to %s; undo the one that is wrong",
            text, from, code_of(terms.currency));
}

/* ---- the terms ---- */

static int64_t converted(struct tl_bank_decision_session *d, const char *text, int64_t minor,
                         uint32_t to)
{
    const struct tl_decimal_style style = {.point = '.', .exponent = TL_RATE_DECIMALS};
    const uint32_t from = d->item->line.currency;
    char money[2][TL_MONEY_TEXT];
    int64_t rate = 0;
    int64_t result;

    if (text[strspn(text, "0123456789.")] != '\0' ||
        tl_decimal_parse(tl_bytes_str(text), &style, &rate) != TL_OK || rate <= 0) {
        tl_deciding_fail(d, TL_ERR_USAGE, "rate",
                         "'%s' is not a rate like 1.0842, above zero and with at most %u decimals",
                         TL_BRIEF(40, text), TL_RATE_DECIMALS);
        return 0;
    }
    result = tl_fee_convert(minor, from, to, rate);
    if (result == 0)
        tl_deciding_fail(d, TL_ERR_USAGE, "rate",
                         "at that rate the entry is worth nothing, or too much");
    else
        tl_inform(tl_workspace_listener(d->b.ws), NULL, "%s at %s is %s, so 1 %s buys %s %s",
                  tl_money_text(money[0], minor, from, TL_MONEY_FULL), text,
                  tl_money_text(money[1], result, to, TL_MONEY_FULL), code_of(from), text,
                  code_of(to));
    return result;
}

struct tl_payout_terms tl_terms_of(struct tl_bank_decision_session *d,
                                   const struct tl_bank_assign_request *request, uint32_t currency,
                                   int64_t stated_minor, int64_t owed_minor)
{
    const struct tl_bank_line *line = &d->item->line;
    const int64_t fee = tl_terms_fee(d, &request->fee);
    const int64_t gross = line->amount_minor + fee;
    struct tl_payout_terms terms = {currency, gross, fee};

    if (currency == line->currency) {
        if (request->rate != NULL)
            tl_deciding_fail(d, TL_ERR_USAGE, "rate",
                             "the debt is in the entry's currency, and needs no rate");
        return terms;
    }
    if (tl_currency_numbered(currency) == NULL)
        tl_deciding_fail(d, TL_ERR_USAGE, "rate",
                         "the decimals of the debt's currency are not known");
    if (request->rate == NULL && (stated_minor == 0 || request->rest_aside))
        tl_deciding_fail(d, TL_ERR_USAGE, "rate",
                         "without a rate, the amounts must say what the whole entry is worth");
    if (d->status != TL_OK)
        return terms;
    terms.gross_minor =
        request->rate != NULL ? converted(d, request->rate, gross, currency) : stated_minor;
    if (request->rate != NULL && d->status == TL_OK)
        check_direction(d, request->rate, gross, terms, stated_minor == 0 ? owed_minor : 0);
    terms.fee_minor = tl_fee_part(terms.gross_minor, fee, gross);
    return terms;
}
