/* tl/return_codes.h -- what a bank's reason for returning a debit means (docs/guides/debits.md).
 *
 * The codes are Nacha's (R01) and those of ISO 20022 that SEPA uses (AM04).  Pure. */
#ifndef TL_RETURN_CODES_H
#define TL_RETURN_CODES_H

#include "tl/entry.h"

enum tl_return_class {
    TL_RETURN_OTHER,         /* also an unknown code: no debit until the cause is mended */
    TL_RETURN_FUNDS,         /* the only class that may be tried again */
    TL_RETURN_UNAUTHORIZED,  /* ends the authorization */
    TL_RETURN_NOT_AS_AGREED, /* authorized, but not this amount or day */
    TL_RETURN_REFUND,        /* the debtor asked for the money back */
    TL_RETURN_DEATH,
    TL_RETURN_BETWEEN_BANKS /* the banks dispute a return: it reverses nothing */
};

enum tl_return_class tl_return_class(struct tl_bytes code);
/* tl_return_reason is the reason that the reversal of such a return gives. */
enum tl_reversal_reason tl_return_reason(enum tl_return_class kind);

#endif
