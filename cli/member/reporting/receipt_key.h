/* receipt_key.h -- tells which rows of the table `payment` are one receipt (ADR 193).
 *
 * One check that pays three invoices has three rows.  They are one receipt if they have the same
 * owner, payer, currency and `payment.receipt`, which holds the day and the reference.  A reversal
 * has the key of its payment. */
#ifndef TL_BOOK_RECEIPT_KEY_H
#define TL_BOOK_RECEIPT_KEY_H

#include "tl/entry.h"

#define TL_RECEIPT_KEY (TL_EXT_REF_MAX + 32u)

/* Writes `payment.receipt`.  A payment without a name goes by the leaf of its entry. */
const char *tl_receipt_key(char out[TL_RECEIPT_KEY], int32_t paid_on, struct tl_bytes name,
                           int64_t entry);

#endif
