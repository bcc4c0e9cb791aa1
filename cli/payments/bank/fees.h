/* fees.h -- a credit that is worth more to the debts than arrived, or is in another currency.
 * No I/O. */
#ifndef TL_BANK_FEES_H
#define TL_BANK_FEES_H

#include "items.h"

/* A rate has up to this many decimals. */
#define TL_RATE_DECIMALS 9u

/* What `minor` of one currency is in another at a rate in units of 10^-TL_RATE_DECIMALS, rounded
 * half up.  0: it is nothing, or more than TL_AMOUNT_MAX.  Both currencies are known. */
int64_t tl_fee_convert(int64_t minor, uint32_t from, uint32_t to, int64_t rate);
/* minor * part / whole, rounded half up.  `whole` is above 0, and the others are not below. */
int64_t tl_fee_part(int64_t minor, int64_t part, int64_t whole);

/* The credit is a wire that leaves about a bank's fee open on the debts of `choice`. */
bool tl_fee_is_likely(const struct tl_bank_items *all, const struct tl_bank_item *item,
                      const struct tl_choice *choice);
/* Offers to pay the debts in full, if a named customer's waiting credit is short by so little. */
void tl_fee_offer(struct tl_bank_items *all, struct tl_bank_item *item);

#endif
