/* tl/trail.h -- the list of all records about one tradeline (rules 18, ADR 181).
 *
 * A tradeline is one furnisher's account at one bureau.  Its trail names each report, each step of
 * a dispute and each block that took effect, and says how the contract judged each report.  The
 * trail is under the state root, so a proof of it shows that none of these was left out.  A proof
 * of the case would show that too, but also everything about collection, which a bureau may not
 * see.
 *
 * Records borrow the bytes they came from.  Pure. */
#ifndef TL_TRAIL_H
#define TL_TRAIL_H

#include "tl/case.h"

/* Seven years of monthly reports and their receipts take about 170. */
#define TL_TRAIL_STEPS_MAX 1024u

#define TL_TRAIL_STEP_FIELDS(FIELD, T)                                                             \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, BOOL, judged, 0, NULL)            /* it is a report, and the fields below apply */    \
    FIELD(T, U8, violations, UINT8_MAX, NULL)  /* of the policy or the law */                      \
    FIELD(T, I32, eligible_on, 0, NULL)        /* since when the policy allowed reports */         \
    FIELD(T, BIN, policy, TL_HASH_BYTES, NULL) /* its hash; empty: that of the last report */
#define TL_TRAIL_FIELDS(FIELD, T)                                                                  \
    FIELD(T, BOOL, began_late, 0, NULL)      /* the debt was reported under earlier rules */       \
    FIELD(T, U32, omitted, UINT32_MAX, NULL) /* later steps for which the list had no room */      \
    FIELD(T, LIST, steps, TL_TRAIL_STEPS_MAX, &tl_trail_step_record)
TL_DECLARE_RECORD(tl_trail_step, TL_TRAIL_STEP_FIELDS)
TL_DECLARE_RECORD(tl_trail, TL_TRAIL_FIELDS)

/* In place of a bureau: all that are no members.  The furnisher records what these do. */
#define TL_TRAIL_OUTSIDE TL_MEMBERS_MAX

/* The two members of a tradeline, by their places. */
struct tl_trail_pair {
    uint8_t furnisher;
    uint8_t bureau;
};

/* A receipt's claim has both in one number (tl/case_receipt.h). */
static inline uint16_t tl_trail_pair_number(struct tl_trail_pair pair)
{
    return (uint16_t)(pair.furnisher << 8 | pair.bureau);
}

static inline struct tl_trail_pair tl_trail_pair_of(uint16_t number)
{
    return (struct tl_trail_pair){(uint8_t)(number >> 8), (uint8_t)number};
}

struct tl_state_key tl_key_trail(const struct tl_id *id, struct tl_trail_pair pair);
/* TL_ERR_NOT_FOUND: the tradeline has none, and *out is an empty trail. */
TL_MUST_USE enum tl_status tl_trail_load(struct tl_trail *out, struct tl_overlay *state,
                                         const struct tl_id *id, struct tl_trail_pair pair);

#endif
