/* Converts a credit at a rate, and suspects a bank's fee where a transfer is a little short. */
#include "private.h"

#include "base/currency.h"
#include "base/money_text.h"
#include "workspace/payment_sums.h"

/* The banks on a wire's way keep up to about this many dollars or euros between them. */
#define FEE_UNITS_MOST 60
#define DEBTS_MOST     1000u

__extension__ typedef unsigned __int128 product;

static int64_t ten_to(uint32_t exponent)
{
    int64_t power = 1;

    while (exponent-- > 0)
        power *= 10;
    return power;
}

static int64_t rounded(product value, product by)
{
    const product result = (value + by / 2u) / by;

    return result <= (product)TL_AMOUNT_MAX ? (int64_t)result : 0;
}

int64_t tl_fee_convert(int64_t minor, uint32_t from, uint32_t to, int64_t rate)
{
    /* No currency has as many decimals as a rate. */
    const uint32_t exponent = TL_RATE_DECIMALS + tl_currency_numbered(from)->decimals -
                              tl_currency_numbered(to)->decimals;

    return rounded((product)minor * (product)rate, (product)ten_to(exponent));
}

int64_t tl_fee_part(int64_t minor, int64_t part, int64_t whole)
{
    return rounded((product)minor * (product)part, (product)whole);
}

/* ---- a transfer that is short ---- */

static bool is_wire(const struct tl_bank_line *line)
{
    struct tl_tokens t;

    tl_tokens_read(&t, line->text);
    for (size_t i = 0; i < t.count; i++)
        if (tl_token_is_among(&t, i, " WIRE FEDWIRE SWIFT CHIPS WT AUSLANDSZAHLUNG "))
            return true;
    return false;
}

/* A flat fee is a large part of a small wire. */
static bool may_be_fee(const struct tl_bank_line *line, int64_t owed)
{
    const struct tl_currency *currency = tl_currency_numbered(line->currency);
    const int64_t lacks = owed - line->amount_minor;

    return currency != NULL && line->fee_minor == 0 && lacks > 0 &&
           lacks <= FEE_UNITS_MOST * ten_to(currency->decimals > 2 ? currency->decimals : 2u) &&
           (lacks <= owed / 10 || (tl_payment_is_fee(owed, line->amount_minor) && is_wire(line)));
}

/* What lists took off since the booking day is what the payment was worth to the books. */
static int64_t worth_of(const struct tl_bank_debt *debt, int32_t on)
{
    const int64_t fall = tl_bank_debt_fall(debt, on);

    return fall > 0 ? fall : debt->open_minor;
}

static int64_t owed_on(const struct tl_bank_items *all, const struct tl_choice *choice, int32_t on)
{
    int64_t owed = 0;

    for (size_t i = 0; i < choice->count && owed < TL_AMOUNT_MAX; i++) {
        const uint32_t place = choice->share[i].debt;

        if (place == TL_NO_DEBT || choice->share[i].payment[0] != '\0')
            return 0;
        owed += worth_of(&all->debts.debt[place], on);
    }
    return owed;
}

static bool is_a_decrease(const struct tl_bank_debt *debt, int64_t minor, int32_t on)
{
    for (size_t i = 0; i < TL_FALLS; i++)
        if (tl_bank_debt_fall_at(debt, i, on) == minor && debt->open_minor > 0)
            return true;
    return false;
}

bool tl_fee_is_likely(const struct tl_bank_items *all, const struct tl_bank_item *item,
                      const struct tl_choice *choice)
{
    const struct tl_bank_line *line = &item->line;
    size_t as_billed = 0;
    int64_t owed;

    for (size_t i = 0; i < choice->count; i++) {
        const struct tl_bank_debt *debt = &all->debts.debt[choice->share[i].debt];

        if (choice->share[i].minor == debt->part_minor ||
            (choice->count == 1 && choice->share[i].minor == debt->past_due_minor) ||
            is_a_decrease(debt, choice->share[i].minor, line->booked_on))
            return false;
        as_billed += choice->share[i].minor == tl_fit_billed(debt, line->booked_on);
    }
    owed = as_billed < choice->count ? owed_on(all, choice, line->booked_on) : 0;
    /* Of a wire that pays a part or too much, only the payer knows how much was sent. */
    return line->fee_minor == 0 && owed > 0 && owed != line->amount_minor && is_wire(line);
}

static struct tl_choice in_full(struct tl_bank_items *all, const struct tl_bank_item *item,
                                const struct tl_choice *of)
{
    struct tl_choice choice = tl_choice_new(all, of->count, "", true);
    char text[64u + TL_MONEY_TEXT];

    for (size_t i = 0; i < of->count; i++) {
        const struct tl_bank_debt *debt = &all->debts.debt[of->share[i].debt];

        tl_choice_give(&choice, all, debt, worth_of(debt, item->line.booked_on));
    }
    choice.fee_minor = tl_choice_sum(&choice) - item->line.amount_minor;
    TL_FORMAT(text, "paid in full; the rest is a bank fee of %s",
              TL_MONEY(choice.fee_minor, item->line.currency, TL_MONEY_FULL));
    choice.reason = tl_texts_keep(&all->debts.pool, tl_bytes_str(text));
    return choice;
}

/* The customer's one debt of which the credit is a little short; or TL_NO_DEBT. */
static uint32_t nearly_paid(const struct tl_bank_items *all, const struct tl_bank_line *line,
                            uint32_t party)
{
    const struct tl_bank_debts *d = &all->debts;
    uint32_t found = TL_NO_DEBT;

    for (size_t i = 0; i < d->party[party].live && d->party[party].live <= DEBTS_MOST; i++) {
        const struct tl_bank_debt *debt = tl_bank_party_debt(d, party, i);

        if (debt->currency != line->currency || debt->opened_on > line->booked_on ||
            !may_be_fee(line, worth_of(debt, line->booked_on)))
            continue;
        if (found != TL_NO_DEBT)
            return TL_NO_DEBT;
        found = (uint32_t)(debt - d->debt);
    }
    return found;
}

void tl_fee_offer(struct tl_bank_items *all, struct tl_bank_item *item)
{
    const struct tl_bank_line *line = &item->line;
    const struct tl_choice *first = &item->candidate[0];
    struct tl_choice one = {.share = &(struct tl_share){.payment = ""}, .count = 1};

    if (item->state != TL_ITEM_WAITING || item->candidates == 0 || !first->named ||
        first->listed_on != 0 || first->count == 0 || first->share[0].debt == TL_NO_DEBT ||
        (line->method != TL_PAY_TRANSFER && !is_wire(line)))
        return;
    if (may_be_fee(line, owed_on(all, first, line->booked_on))) {
        tl_item_suggest(item, in_full(all, item, first));
        return;
    }
    one.share->debt = nearly_paid(all, line, all->debts.debt[first->share[0].debt].party);
    if (one.share->debt != TL_NO_DEBT)
        tl_item_suggest(item, in_full(all, item, &one));
}
