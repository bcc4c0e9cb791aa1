/* tl/experiment.h -- experiments, and the arm that a customer is in (ADR 133).
 *
 * An EXPERIMENT entry fixes the plan.  The hash of the block that holds it then draws the arms:
 *
 *   draw = first 8 bytes as u64be, modulo 10000, of
 *          SHA-256("tallystick/experiment/v1\0" ‖ block hash ‖ subject)
 *   arm  = the first whose share, added to those before it, is above the draw
 *
 * A member runs one experiment at a time.  The state keeps each member's last one under 'X'.
 * Pure: any thread, nothing is allocated. */
#ifndef TL_EXPERIMENT_H
#define TL_EXPERIMENT_H

#include "tl/case.h"

/* `shares` has a u16be for each arm.  `block` is zero until the next block has learned it. */
#define TL_EXPERIMENT_STATE_FIELDS(FIELD, T)                                                       \
    FIELD(T, U8, member, TL_MEMBERS_MAX - 1u, NULL)                                                \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, ENUM, varies, TL_VARIES_CALLS, &tl_varies_names)                                      \
    FIELD(T, BIN, shares, TL_ARMS_MAX * 2u, NULL)                                                  \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, BOOL, drawn, 0, NULL)                                                                 \
    FIELD(T, HASH, block, 0, NULL)
#define TL_EXPERIMENT_STATES_FIELDS(FIELD, T)                                                      \
    FIELD(T, LIST, experiments, TL_MEMBERS_MAX, &tl_experiment_state_record)
TL_DECLARE_RECORD(tl_experiment_state, TL_EXPERIMENT_STATE_FIELDS)
TL_DECLARE_RECORD(tl_experiment_states, TL_EXPERIMENT_STATES_FIELDS)

struct tl_state_key tl_key_experiments(void);

/* tl_experiment_arm counts from 0.  `arms` is at least 1, and their shares add up to 10000. */
uint32_t tl_experiment_arm(const struct tl_hash *block, const struct tl_hash *subject,
                           const uint16_t share_bp[], uint32_t arms);
/* SHA-256("tallystick/population/v1\0" ‖ subjects), which ascend without repeats. */
void tl_experiment_population(struct tl_hash *out, const struct tl_hash *subjects, size_t count);
/* tl_case_subject gives the first key of the first debtor: the subject of the AGREEMENT, unless a
 * PERSON_MATCH has separated it.  False: the case has none. */
TL_MUST_USE bool tl_case_subject(const struct tl_case *c, struct tl_hash *out);
/* tl_case_arm is the case's arm on that day in an experiment that varies this; else 0.  Only
 * experiments on timing and calls are noted in cases, and only once a case is next stored. */
uint32_t tl_case_arm(const struct tl_case *c, enum tl_varies varies, int32_t on);

#endif
