/* bank_world.h -- debts and bank lines in memory, for the tests of matching. */
#ifndef TL_TEST_BANK_WORLD_H
#define TL_TEST_BANK_WORLD_H

#include "bank/items.h"

#include <stdio.h>
#include <string.h>

#define USD   840u
#define TODAY 20000

static inline struct tl_bank_items world_new(void)
{
    return (struct tl_bank_items){.today = TODAY,
                                  .first_on = TODAY - 100,
                                  .debts = {.first_list_on = TL_DATE_NONE,
                                            .last_list_on = TL_DATE_NONE,
                                            .complete_on = TL_DATE_NONE}};
}

/* Debts keep the order in which they are added. */
static inline struct tl_bank_debt *world_debt(struct tl_bank_items *all, const char *number,
                                              const char *customer, const char *name, int64_t open)
{
    const size_t place = all->debts.count;
    const struct tl_id id = {{(uint8_t)(place >> 8), (uint8_t)place}};
    struct tl_bank_debt *debt = tl_bank_debt_add(&all->debts, &id);

    debt->number = tl_texts_keep(&all->debts.pool, tl_bytes_str(number));
    debt->customer = tl_texts_keep(&all->debts.pool, tl_bytes_str(customer));
    debt->name = tl_texts_keep(&all->debts.pool, tl_bytes_str(name));
    debt->currency = USD;
    debt->opened_on = debt->due_on = TODAY - 1000 + (int32_t)(place % 500);
    debt->open_minor = open;
    return debt;
}

static inline struct tl_bank_item *world_line(struct tl_bank_items *all, const char *text,
                                              int64_t minor, int32_t days_ago)
{
    struct tl_bank_item *item = tl_item_add(all);

    (void)snprintf(item->id, sizeof item->id, "%020zu", all->count);
    item->line.text = tl_texts_keep(&all->debts.pool, tl_bytes_str(text));
    item->line.kind = minor < 0 ? TL_LINE_RETURN : TL_LINE_MONEY;
    item->line.amount_minor = item->line.entry_minor = minor;
    item->line.booked_on = TODAY - days_ago;
    item->line.currency = USD;
    return item;
}

static inline void world_match(struct tl_bank_items *all)
{
    tl_bank_debts_index(&all->debts);
    tl_items_index(all);
    tl_items_match(all);
}

#endif
