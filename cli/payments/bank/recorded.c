/* Notices a credit that the ledger has already: typed by hand, or imported with a mapping. */
#include "items.h"

#include <string.h>

/* A clerk may date a payment by the check or by the day of typing. */
#define NEAR_DAYS 7
#define LOOK_MOST 64u

const char tl_item_is_earlier[] = "this payment on the ledger; posts nothing";

struct tl_choice tl_recorded_choice(const struct tl_item *foreign, const char *reason, bool named)
{
    struct tl_choice choice = foreign->chosen;

    choice.reason = reason;
    choice.named = named;
    return choice;
}

void tl_recorded_claim(struct tl_item *item, struct tl_item *foreign)
{
    item->chosen = tl_recorded_choice(foreign, "", true);
    item->candidates = 0;
    item->reversed = foreign->reversed;
    tl_item_end(item, TL_ITEM_RECORDED, "the ledger has this payment already");
    foreign->state = TL_ITEM_OUT;
}

static bool is_free(const struct tl_item *foreign)
{
    return foreign->state == TL_ITEM_FOREIGN;
}

/* Only a person can tell the deposit of a cash payment from a second payment by transfer.  The same
 * holds for an own debit: what is certain about those has been settled before. */
static bool came_alike(const struct tl_item *item, const struct tl_item *foreign)
{
    return foreign->line.booked_on == item->line.booked_on && !foreign->own_debit &&
           (foreign->line.method != TL_PAY_CASH || item->line.method == TL_PAY_CASH);
}

/* The text names other invoices than those that the payment went to, or it may. */
static bool is_elsewhere(const struct tl_items *all, const struct tl_clues *clues,
                         const struct tl_item *foreign)
{
    for (size_t i = 0; i < foreign->chosen.count; i++)
        if (tl_clues_shared(clues, &all->debts, foreign->chosen.share[i].debt))
            return true;
    for (size_t i = 0; i < foreign->chosen.count; i++)
        if (tl_clues_mention(clues, foreign->chosen.share[i].debt))
            return false;
    return clues->strong || clues->strangers;
}

static void look_at(struct tl_items *all, struct tl_item *item, const struct tl_clues *clues,
                    uint32_t party)
{
    const struct tl_places span = tl_items_foreign(all, &item->line, party, NEAR_DAYS);

    for (size_t i = span.from; i < span.to && i < span.from + LOOK_MOST; i++) {
        struct tl_item *foreign = all->foreign[i];

        if (!is_free(foreign) || item->state != TL_ITEM_WAITING)
            continue;
        if (came_alike(item, foreign) && !item->manual && !is_elsewhere(all, clues, foreign) &&
            (clues->strong || clues->payers == 1))
            tl_recorded_claim(item, foreign);
        else if (!foreign->reversed)
            tl_item_suggest(item, tl_recorded_choice(foreign, tl_item_is_earlier, true));
    }
}

static void look_at_amount(struct tl_items *all, struct tl_item *item)
{
    const struct tl_bank_line *line = &item->line;
    const struct tl_places span = tl_items_credits(
        all, line, line->amount_minor, line->booked_on - NEAR_DAYS, line->booked_on + NEAR_DAYS);

    for (size_t i = span.from; i < span.to && i < span.from + LOOK_MOST; i++)
        if (is_free(all->credit[i]) && !all->credit[i]->reversed)
            tl_item_suggest(item, tl_recorded_choice(all->credit[i], tl_item_is_earlier, false));
}

bool tl_recorded_check(struct tl_items *all, struct tl_item *item, const struct tl_clues *clues)
{
    if (all->foreigns == 0)
        return false;
    for (size_t i = 0; i < clues->mentions; i++)
        for (size_t k = 0; k < clues->mention[i].options; k++)
            look_at(all, item, clues, all->debts.debt[clues->mention[i].option[k]].party);
    for (size_t i = 0; i < clues->payers; i++)
        look_at(all, item, clues, clues->payer[i].party);
    if (clues->payers == 0 && !clues->strong && item->state == TL_ITEM_WAITING)
        look_at_amount(all, item);
    return item->state != TL_ITEM_WAITING || item->candidates > 0;
}
