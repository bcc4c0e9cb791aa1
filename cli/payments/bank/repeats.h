/* repeats.h -- receipts that a bank reports again in a way that gives them no twin (ADR 47). */
#ifndef TL_BANK_REPEATS_H
#define TL_BANK_REPEATS_H

#include "items.h"

/* Makes `item` wait, because it may be `known`. */
void tl_repeat_doubt(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_bank_item *known);
/* The items from `first_new` on are the new ones of one file.  Such a receipt waits if another
 * statement has its payer, amount and a reference within a few days. */
void tl_repeats_find(struct tl_bank_items *all, size_t first_new);

#endif
