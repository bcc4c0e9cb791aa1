/* bundles.h -- a share of a deposit that may be several checks (ADR 98).
 *
 * A deposit posts one payment on each invoice, however many checks paid it.  When one of them comes
 * back, that payment is divided in two, whose names have "-a" and "-b" more.  No I/O, and the rules
 * of items.h apply. */
#ifndef TL_BANK_BUNDLES_H
#define TL_BANK_BUNDLES_H

#include "items.h"

/* The most equal checks of a customer that a deposit is taken to have, if only amounts tell. */
#define TL_BUNDLED_MOST 4

/* The credit's own record of a share that it has posted without knowing the payer; or NULL. */
const struct tl_share *tl_bundle_of(const struct tl_bank_items *all,
                                    const struct tl_bank_item *credit,
                                    const struct tl_share *share);
/* Intends to replace such a share by a part of `minor`, which it gives, and the rest, which follows
 * it.  NULL: the names would be too long, and nothing has changed. */
struct tl_share *tl_bundle_divide(struct tl_bank_items *all, struct tl_bank_item *credit,
                                  const struct tl_share *bundle, int64_t minor);
/* The payment is a part of a divided one. */
bool tl_bundle_is_part(const char *payment);
/* If the share is the first part of a divided payment, it gets that payment's name.  Repeated for
 * each share of a credit, this finds once each payment that was divided. */
bool tl_bundle_step_back(struct tl_bank_items *all, struct tl_share *share);

#endif
