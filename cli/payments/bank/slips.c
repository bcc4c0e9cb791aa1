/* Looks for whole days of typed checks that would be a deposit, if one amount were corrected. */
#include "private.h"

#include "base/money_text.h"

#define CHECKS_MOST 64u /* among more, some slip fits by chance */
#define CENTS_MOST  100

/* The cents or one digit are wrong, or two neighboring digits have changed places. */
static bool is_slip(int64_t typed, int64_t meant, bool *swapped)
{
    const bool cents = llabs(typed - meant) < CENTS_MOST;

    *swapped = false;
    if (meant <= 0 || meant == typed)
        return false;
    while (typed % 10 == meant % 10) {
        typed /= 10;
        meant /= 10;
    }
    *swapped = typed / 100 == meant / 100 && typed % 10 == meant / 10 % 10 &&
               meant % 10 == typed / 10 % 10 && typed > 9 && meant > 9;
    return cents || *swapped || typed / 10 == meant / 10;
}

TL_ORDER(by_day, struct tl_known_payment, TL_ASC(on), TL_ASC(order));

/* Leaves them in `known`, oldest first. */
static size_t gather_checks(struct tl_bank_items *all, const struct tl_bank_line *line)
{
    struct tl_seen_payments *seen = all->seen;
    size_t count = 0;

    seen->knowns = 0;
    tl_seen_gather(all, line, TL_NO_DEBT, line->amount_minor);
    for (size_t i = 0; i < seen->knowns; i++) {
        const struct tl_known_payment k = seen->known[i];

        if (k.kind == TL_KNOWN_RECORDED && k.returned_on == 0 &&
            (k.routes >> TL_ROUTE_BANK & 1u) == 0 && abs(k.on - line->booked_on) <= TL_LAG_DAYS &&
            (k.method == TL_PAY_CHECK || k.method == TL_PAY_CASH || k.method == TL_PAY_OTHER))
            seen->known[count++] = k;
    }
    seen->knowns = 0;
    TL_SORT(seen->known, count, by_day);
    return count;
}

/* `off` is what the deposit has beyond the checks.  False: no slip explains that. */
static bool hint(struct tl_bank_items *all, struct tl_bank_item *item,
                 const struct tl_known_payment *check, size_t count, int64_t off)
{
    const uint32_t currency = item->line.currency;
    char money[2][TL_MONEY_TEXT];
    char text[256] = "";
    char day[11];
    bool swapped = false;

    for (size_t i = 0; i < count && !swapped; i++) {
        if (!is_slip(check[i].minor, check[i].minor + off, &swapped))
            continue;
        tl_date_text(day, check[swapped ? i : 0].on);
        if (swapped)
            TL_FORMAT(text, "it would match if the payment of %s on %s were %s; was that mistyped?",
                      tl_money_text(money[0], check[i].minor, currency, TL_MONEY_FULL), day,
                      tl_money_text(money[1], check[i].minor + off, currency, TL_MONEY_FULL));
        else if (count > 1 && llabs(off) <= item->line.amount_minor / 10)
            TL_FORMAT(text, "it is %s %s than %zu payments from %s on; was one mistyped?",
                      tl_money_text(money[0], llabs(off), currency, TL_MONEY_FULL),
                      off > 0 ? "more" : "less", count, day);
    }
    if (text[0] != '\0')
        item->chosen.reason = tl_texts_keep(&all->debts.pool, tl_bytes_str(text));
    return text[0] != '\0';
}

static bool has_other_lead(const struct tl_bank_item *item)
{
    for (size_t i = 0; i < item->candidates; i++)
        if (!tl_seen_is_known(&item->candidate[i]))
            return true;
    return false;
}

void tl_slip_hint(struct tl_bank_items *all, struct tl_bank_item *item,
                  const struct tl_clues *clues)
{
    const struct tl_known_payment *check = all->seen->known;
    size_t count;

    if (item->state != TL_ITEM_WAITING || item->manual || !all->seen->recorded ||
        !clues->nameless || item->line.doubt[0] != '\0' || has_other_lead(item))
        return;
    count = gather_checks(all, &item->line);
    for (size_t from = 0; from < count && count <= CHECKS_MOST; from++) {
        int64_t off = item->line.amount_minor;

        if (from > 0 && check[from].on == check[from - 1u].on)
            continue;
        for (size_t to = from + 1u; to <= count && off > 0; to++) {
            off -= check[to - 1u].minor;
            if ((to == count || check[to].on != check[to - 1u].on) &&
                hint(all, item, check + from, to - from, off))
                return;
        }
    }
}
