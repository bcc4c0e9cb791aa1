/* fee_twin.h -- finds a late fee that the books have billed too, apart from its invoice.
 *
 * The customer may then owe it twice, and only a person can tell.  Failures stay in book->db.  One
 * thread. */
#ifndef TL_WORKSPACE_FEE_TWIN_H
#define TL_WORKSPACE_FEE_TWIN_H

#include "reporting/casebook.h"

/* The subject of its hold, position_doubt. */
#define TL_DOUBT_FEE "fee"

struct tl_fee_twin {
    int64_t minor;   /* 0: the debt's fees are not in doubt */
    char number[80]; /* of the customer's invoice that is new or has risen by as much */
};
struct tl_fee_twin tl_fee_twin_of(struct tl_casebook *book, const struct tl_id *case_id);

#endif
