/* payouts.h -- what a card processor has sent to the member's bank account.
 *
 * Its payments are on the ledger already, so the bank's line for it must not be posted. */
#ifndef TL_RECORDS_PAYOUTS_H
#define TL_RECORDS_PAYOUTS_H

#include "records.h"

struct tl_payout {
    const char *id;
    const char *processor;
    const char *words; /* that the statement should show; or "" */
    int64_t amount_minor;
    uint32_t currency;
    int32_t arrives_on;
};

/* Not in a transaction. */
TL_MUST_USE enum tl_status tl_payout_keep(struct tl_records *records,
                                          const struct tl_payout *payout, struct tl_why *why);

#endif
