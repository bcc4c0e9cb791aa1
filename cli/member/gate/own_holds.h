/* own_holds.h -- the causes that an act finds anew at each try, and that are stored only to be
 * seen.
 *
 * Failures stay in records->db.  Call these outside a transaction.  One thread. */
#ifndef TL_GATE_OWN_HOLDS_H
#define TL_GATE_OWN_HOLDS_H

#include "records/gate_holds.h"

#include "tl/json.h"

/* The subjects of entry_denied. */
#define TL_DENIED_OFFER     "offer"
#define TL_DENIED_AGREEMENT "agreement"

/* Whether the records differ from what was found.  A NULL text: the cause does not apply.  This one
 * only reads, so it may be in a transaction. */
bool tl_own_hold_is_news(struct tl_records *records, const struct tl_stored_hold *found);
/* Stores the hold, or ends it. */
void tl_own_hold_keep(struct tl_records *records, const struct tl_stored_hold *found);

/* Makes these the holds of a cause that has no subjects: an object with a text under each debt's
 * id.
 */
TL_MUST_USE enum tl_status tl_own_holds_set(struct tl_records *records, enum tl_cause cause,
                                            const struct tl_json *texts, struct tl_why *why);

/* The same for one subject of a cause. */
TL_MUST_USE enum tl_status tl_own_holds_set_of(struct tl_records *records, enum tl_cause cause,
                                               const char *subject, const struct tl_json *texts,
                                               struct tl_why *why);

/* The holds of a cause, as copies without their texts, so that the caller can write meanwhile. */
struct tl_debt_hold {
    struct tl_id debt;
    char subject[48];
    int64_t age_days;
};
struct tl_debt_holds {
    struct tl_debt_hold *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
struct tl_debt_holds tl_debt_holds_of(struct tl_records *records, enum tl_cause cause);

#endif
