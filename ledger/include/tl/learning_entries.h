/* tl/learning_entries.h -- bodies of the entries for risk bands and experiments (ADR 133).
 *
 * Included by tl/law_entries.h, never by itself.  Pure. */
#ifndef TL_LEARNING_ENTRIES_H
#define TL_LEARNING_ENTRIES_H

#include "tl/record.h"

/* A policy compares these numbers as `risk`. */
enum tl_risk { TL_RISK_NONE = 0, TL_RISK_LOW = 1, TL_RISK_MEDIUM = 2, TL_RISK_HIGH = 3 };
enum tl_varies {
    TL_VARIES_HOUR = 0,
    TL_VARIES_CHANNEL = 1,
    TL_VARIES_WORDING = 2,
    TL_VARIES_TIMING = 3,
    TL_VARIES_CALLS = 4
};
/* For each customer, the share of the balance at the start that is paid in the measured days. */
enum tl_measure { TL_MEASURE_PAID_SHARE = 0 };
extern const struct tl_names tl_risk_names;
extern const struct tl_names tl_varies_names;
extern const struct tl_names tl_measure_names;

/* How likely the debt is to be paid late, by the model with that hash.  The band stands until the
 * next such entry, or until the debt changes hands. */
#define TL_BODY_RISK_BAND_FIELDS(FIELD, T)                                                         \
    FIELD(T, ENUM, band, TL_RISK_HIGH, &tl_risk_names)                                             \
    FIELD(T, HASH, model, 0, NULL)

#define TL_ARMS_MAX            4u
#define TL_ARM_LABEL_MAX       64u
#define TL_EXPERIMENT_NAME_MAX 48u
#define TL_EXPERIMENT_DAYS_MAX 366
#define TL_ARM_FIELDS(FIELD, T)                                                                    \
    FIELD(T, STR, label, TL_ARM_LABEL_MAX, NULL)                                                   \
    FIELD(T, U16, share_bp, 10000, NULL)
TL_DECLARE_RECORD(tl_arm, TL_ARM_FIELDS)

/* The plan of an experiment (tl/experiment.h).  The first arm is the present practice, and the
 * shares add up to the whole.  Its texts name no person. */
#define TL_BODY_EXPERIMENT_FIELDS(FIELD, T)                                                        \
    FIELD(T, STR, name, TL_EXPERIMENT_NAME_MAX, NULL)                                              \
    FIELD(T, ENUM, varies, TL_VARIES_CALLS, &tl_varies_names)                                      \
    FIELD(T, LIST, arms, TL_ARMS_MAX, &tl_arm_record)                                              \
    FIELD(T, HASH, details, 0, NULL)      /* of a wording; or zero */                              \
    FIELD(T, HASH, population, 0, NULL)   /* tl_experiment_population */                           \
    FIELD(T, U32, size, UINT32_MAX, NULL) /* customers in it */                                    \
    FIELD(T, ENUM, measure, TL_MEASURE_PAID_SHARE, &tl_measure_names)                              \
    FIELD(T, U16, measure_days, 365, NULL)                                                         \
    FIELD(T, I32, ends_on, 0, NULL) /* its last day */
/* The author stops the experiment of that leaf before its last day. */
#define TL_BODY_EXPERIMENT_END_FIELDS(FIELD, T) FIELD(T, U64, entry_leaf, UINT64_MAX, NULL)

#endif
