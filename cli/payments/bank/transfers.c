/* Sets aside a processor's transfer to the bank, when the processor's export has the payments. */
#include "private.h"

/* A transfer takes up to five business days, and is of payments of the days before it. */
#define TRANSFER_DAYS 8
#define GATHER_DAYS   14

static const char arrived[] = "the processor's transfer, which your bank has booked";
static const char is_payout[] = "a processor's transfer of payments that its export has";

static bool is_processors(const struct tl_bank_item *item)
{
    return strcmp(item->format, TL_BANK_PROCESSOR) == 0;
}

/* An instant transfer arrives less its fee, whichever amount the export calls its own. */
static bool is_transfer_of(const struct tl_bank_item *item, const struct tl_bank_line *line)
{
    const int64_t gross = -tl_bank_line_gross(&item->line);

    return item->state == TL_ITEM_ASIDE && strcmp(item->chosen.reason, tl_item_transfer) == 0 &&
           item->line.booked_on >= line->booked_on - TRANSFER_DAYS &&
           (line->amount_minor == gross || line->amount_minor == gross - item->line.fee_minor);
}

/* Some exports have no transfers.  Theirs are the net amounts of one or more days in a row. */
static bool is_sum_of_days(const int64_t *day, int64_t minor)
{
    for (size_t from = 0; from <= TRANSFER_DAYS; from++) {
        int64_t sum = 0;

        for (size_t to = from; to <= GATHER_DAYS; to++)
            if ((sum += day[to]) == minor)
                return true;
    }
    return false;
}

/* The items are in the order of their days, and `last` is the last one of the credit's. */
static bool is_explained(const struct tl_bank_items *all, const struct tl_bank_line *line,
                         size_t last)
{
    int64_t day[GATHER_DAYS + 1] = {0};

    for (size_t i = last + 1u;
         i-- > 0 && all->item[i]->line.booked_on >= line->booked_on - GATHER_DAYS;) {
        struct tl_bank_item *item = all->item[i];
        int64_t *sum = &day[line->booked_on - item->line.booked_on];

        if (!is_processors(item) || item->line.currency != line->currency)
            continue;
        if (is_transfer_of(item, line)) {
            tl_item_end(item, TL_ITEM_ASIDE, arrived);
            return true;
        }
        if (item->state != TL_ITEM_ASIDE && *sum<TL_AMOUNT_MAX && * sum> - TL_AMOUNT_MAX)
            *sum += item->line.amount_minor;
    }
    return is_sum_of_days(day, line->amount_minor);
}

void tl_bank_run_transfers(struct tl_bank_run *run)
{
    const struct tl_bank_items *all = &run->b.all;
    bool any = false;

    for (size_t i = 0; i < all->count && !any; i++)
        any = is_processors(all->item[i]);
    for (size_t i = 0, last = 0; i < all->count && any; i++) {
        struct tl_bank_item *item = all->item[i];

        while (last + 1u < all->count &&
               all->item[last + 1u]->line.booked_on <= item->line.booked_on)
            last++;
        if (item->state != TL_ITEM_WAITING || item->manual || item->line.amount_minor <= 0 ||
            is_processors(item) || !tl_clues_processor(&item->line) ||
            !is_explained(all, &item->line, last))
            continue;
        item->candidates = 0;
        tl_item_end(item, TL_ITEM_ASIDE, is_payout);
    }
}
