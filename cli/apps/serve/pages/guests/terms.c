/* Puts the terms between a client and its agency into words, and marks what a proposal changes. */
#include "terms.h"

#include "base/currency.h"
#include "web/words.h"

/* A rate elsewhere is rounded, and this one is a contract's. */
struct tl_json *tl_say_exact_rate(int64_t rate)
{
    return rate % 100 == 0  ? tl_say("%d%%", (int)(rate / 100))
           : rate % 10 == 0 ? tl_say("%d.%d%%", (int)(rate / 100), (int)(rate % 100 / 10))
                            : tl_say("%d.%02d%%", (int)(rate / 100), (int)(rate % 100));
}

enum form { RATE, LEAST, WEIGHT, REMIT, TAIL, DAYS, POWER, LEGAL_RATE, AMOUNT };

static const struct term {
    const char *key;
    const char *label;
    enum form form;
    bool of_suits; /* it means nothing without the power to forward one */
} terms[] = {{"commission_bp", "Commission", RATE, false},
             {"settle_percent", "Settles without approval", LEAST, false},
             {"share", "Share of placements", WEIGHT, false},
             {"remit", "Remittance", REMIT, false},
             {"tail_days", "Commission after a placement ends", TAIL, false},
             {"reports", "Reports debtors to credit bureaus", POWER, false},
             {"corrects", "Lowers a balance that is wrong", POWER, false},
             {"refunds", "Refunds without a review, and resumes after a bounce", POWER, false},
             {"sues", "Gives an approved suit to an attorney", POWER, false},
             {"legal_commission_bp", "Commission in a suit", LEGAL_RATE, true},
             {"attorney_fee_bp", "Attorney’s fee", RATE, true},
             {"cost_limit_minor", "Most costs that it advances on one account", AMOUNT, true},
             {"clearing_days", "Wait for a check or debit to clear", DAYS, false}};

const char *tl_remit_words(const char *mode)
{
    return strcmp(mode, "gross") == 0
               ? "The agency sends all that it collects, and invoices its commission"
           : strcmp(mode, "combined") == 0
               ? "The agency keeps its commission, and invoices that on direct payments"
               : "The agency keeps its commission, and sends the rest";
}

/* NULL: the row lacks that term. */
static struct tl_json *value_of(const struct term *term, const struct tl_json *row)
{
    const int64_t number = tl_json_get_int(row, term->key);

    if (tl_json_get(row, term->key) == NULL || (term->of_suits && !tl_json_get_bool(row, "sues")))
        return NULL;
    switch (term->form) {
    case LEAST:
        return number < 100 ? tl_say("For %d%% of the balance or more", (int)number)
                            : tl_json_str("Never");
    case WEIGHT:
        return number > 0 ? tl_say("A weight of %d", (int)number)
                          : tl_json_str("None: each account is placed by hand");
    case REMIT:
        return tl_json_str(tl_remit_words(tl_json_get_str(row, term->key)));
    case TAIL:
        return number > 0 ? tl_say_count(number, "day", "days")
                          : tl_json_str("Only on what is paid by the end of that day");
    case DAYS:
        return number > 0 ? tl_say_count(number, "day", "days") : tl_json_str("None");
    case POWER:
        return tl_json_str(tl_json_get_bool(row, term->key) ? "Yes" : "No");
    case AMOUNT:
        return tl_say_money(number, TL_USD);
    case LEGAL_RATE:
        return number == 0 ? tl_json_str("As usual") : tl_say_exact_rate(number);
    case RATE:
        break;
    }
    return tl_say_exact_rate(number);
}

struct tl_json *tl_say_terms(const struct tl_json *row, const struct tl_json *agreed)
{
    struct tl_json *lines;

    if (tl_json_is_null(row))
        return NULL;
    lines = tl_json_array();
    for (const struct term *term = terms; term < terms + TL_COUNT(terms); term++) {
        struct tl_json *value = value_of(term, row);
        struct tl_json *was = value_of(term, agreed);

        if (value != NULL) {
            const bool changed =
                was != NULL && strcmp(tl_json_chars(value), tl_json_chars(was)) != 0;

            tl_json_add(lines, TL_OBJECT(TL_STR("label", term->label), TL_TREE("value", value),
                                         TL_TREE("was", changed ? tl_json_keep(was) : NULL)));
        }
        tl_json_free(was);
    }
    return TL_OBJECT(TL_TREE("lines", lines));
}
