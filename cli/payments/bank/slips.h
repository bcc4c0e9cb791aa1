/* slips.h -- a hint for a deposit that is off by one mistyped check.  No I/O; one thread. */
#ifndef TL_BANK_SLIPS_H
#define TL_BANK_SLIPS_H

#include "items.h"

/* It changes only the reason of a waiting credit that names nobody. */
void tl_slip_hint(struct tl_bank_items *all, struct tl_bank_item *item,
                  const struct tl_clues *clues);

#endif
