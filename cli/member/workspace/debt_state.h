/* debt_state.h -- the part of a position (position.h) that follows from one case alone.  Pure. */
#ifndef TL_WORKSPACE_DEBT_STATE_H
#define TL_WORKSPACE_DEBT_STATE_H

#include "tl/case.h"

enum tl_debt_end {
    TL_DEBT_OPEN,
    TL_DEBT_PAID,    /* by recorded money; also a case that only ever held credit */
    TL_DEBT_CLEARED, /* by the books, which do not say whether it was paid, credited or voided */
    TL_DEBT_SETTLED,
    TL_DEBT_WRITTEN_OFF, /* wholly or in part; it still exists */
    TL_DEBT_CLOSED       /* in another way, such as a void or a credit for all of it */
};
/* The stage "paid" only means that nothing is owed. */
enum tl_debt_end tl_debt_end_of(const struct tl_case *c);
/* What the open disputes leave of an amount. */
int64_t tl_undisputed(const struct tl_case *c, int64_t amount);
/* The fees in a business's balance, if the policy has charged a late fee; else 0. */
int64_t tl_late_fees_of(const struct tl_case *c);

#endif
