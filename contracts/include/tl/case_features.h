/* tl/case_features.h -- the names of what a policy's rules may compare; tl/case.h gives the values.
 *
 * Pure: constants only, for any thread; nothing fails. */
#ifndef TL_CASE_FEATURES_H
#define TL_CASE_FEATURES_H

#include "tl/entry.h"

/* Their numbers are in published policies: append only.
 * X(code, word, kind): MONEY, COUNT, FLAG, DATE or DAYS (since a date). */
#define TL_FEATURE_TABLE(X)                                                                        \
    X(NONE, "none", COUNT)                                                                         \
    X(BALANCE, "balance", MONEY)                                                                   \
    X(PRINCIPAL, "principal", MONEY)                                                               \
    X(INTEREST, "interest", MONEY)                                                                 \
    X(FEE, "fee", MONEY)                                                                           \
    X(COST, "cost", MONEY)                                                                         \
    X(TAX, "tax", MONEY)                                                                           \
    X(CHARGED, "charged", MONEY)                                                                   \
    X(PRINCIPAL_CHARGED, "principal_charged", MONEY)                                               \
    X(INTEREST_CHARGED, "interest_charged", MONEY)                                                 \
    X(FEE_CHARGED, "fee_charged", MONEY)                                                           \
    X(COST_CHARGED, "cost_charged", MONEY)                                                         \
    X(TAX_CHARGED, "tax_charged", MONEY)                                                           \
    X(PRINCIPAL_PAID, "principal_paid", MONEY)                                                     \
    X(INTEREST_PAID, "interest_paid", MONEY)                                                       \
    X(FEE_PAID, "fee_paid", MONEY)                                                                 \
    X(COST_PAID, "cost_paid", MONEY)                                                               \
    X(TAX_PAID, "tax_paid", MONEY)                                                                 \
    X(PAID, "paid", MONEY)                                                                         \
    X(UNAPPLIED, "unapplied", MONEY)                                                               \
    X(ADJUSTED, "adjusted", MONEY)                                                                 \
    X(RECOVERED, "recovered", MONEY)                                                               \
    X(PLACED_AMOUNT, "placed_amount", MONEY)                                                       \
    X(PAYMENTS, "payments", COUNT)                                                                 \
    X(REVERSALS, "reversals", COUNT)                                                               \
    X(NOTICES, "notices", COUNT)                                                                   \
    X(FEES, "fees", COUNT)                                                                         \
    X(DISPUTES_OPENED, "disputes_opened", COUNT)                                                   \
    X(DISPUTES_OPEN, "disputes_open", COUNT)                                                       \
    X(DISPUTES_UPHELD, "disputes_upheld", COUNT)                                                   \
    X(PLACEMENTS, "placements", COUNT)                                                             \
    X(RECALLS, "recalls", COUNT)                                                                   \
    X(VIOLATIONS, "violations", COUNT)                                                             \
    X(RECORDS, "records", COUNT)                                                                   \
    X(HOLDS, "holds", COUNT)                                                                       \
    X(STAGE, "stage", COUNT)                                                                       \
    X(DEBT_CLASS, "debt_class", COUNT)                                                             \
    X(CANCELLED, "cancelled", FLAG)                                                                \
    X(IS_PLACED, "is_placed", FLAG)                                                                \
    X(IS_OFFERED, "is_offered", FLAG)                                                              \
    X(IS_FURNISHED, "is_furnished", FLAG)                                                          \
    X(IS_CHARGED_OFF, "is_charged_off", FLAG)                                                      \
    X(TODAY, "today", DATE)                                                                        \
    X(OPENED_ON, "opened_on", DATE)                                                                \
    X(DUE_ON, "due_on", DATE)                                                                      \
    X(SENT_ON, "sent_on", DATE)                                                                    \
    X(NOTIFIED_ON, "notified_on", DATE)                                                            \
    X(REMINDED_ON, "reminded_on", DATE)                                                            \
    X(DEMANDED_ON, "demanded_on", DATE)                                                            \
    X(STAGE_ON, "stage_on", DATE)                                                                  \
    X(PENALTY_ON, "penalty_on", DATE)                                                              \
    X(PAID_ON, "paid_on", DATE)                                                                    \
    X(DISPUTED_ON, "disputed_on", DATE)                                                            \
    X(RESOLVED_ON, "resolved_on", DATE)                                                            \
    X(OFFERED_ON, "offered_on", DATE)                                                              \
    X(PLACED_ON, "placed_on", DATE)                                                                \
    X(RECALLED_ON, "recalled_on", DATE)                                                            \
    X(COMMENCED_ON, "commenced_on", DATE)                                                          \
    X(FURNISHED_ON, "furnished_on", DATE)                                                          \
    X(CHARGED_OFF_ON, "charged_off_on", DATE)                                                      \
    X(DAYS_PAST_DUE, "days_past_due", DAYS)                                                        \
    X(DAYS_IN_STAGE, "days_in_stage", DAYS)                                                        \
    X(IS_RELEASED, "is_released", FLAG)                                                            \
    X(IS_SUED, "is_sued", FLAG)                                                                    \
    X(IS_JUDGED, "is_judged", FLAG)                                                                \
    X(RELEASED_ON, "released_on", DATE)                                                            \
    X(FILED_ON, "filed_on", DATE)                                                                  \
    X(JUDGED_ON, "judged_on", DATE)                                                                \
    X(SCRA_CHECKED_ON, "scra_checked_on", DATE)                                                    \
    X(SUE_UNTIL_ON, "sue_until_on", DATE)                                                          \
    X(DEAL_AMOUNT, "deal_amount", MONEY)                                                           \
    X(PROMISES, "promises", COUNT)                                                                 \
    X(PROMISES_KEPT, "promises_kept", COUNT)                                                       \
    X(PROMISES_BROKEN, "promises_broken", COUNT)                                                   \
    X(DEALS_BROKEN, "deals_broken", COUNT)                                                         \
    X(IN_DEAL, "in_deal", FLAG)                                                                    \
    X(BANKRUPTCY_ON, "bankruptcy_on", DATE)                                                        \
    X(DECEASED_ON, "deceased_on", DATE)                                                            \
    X(IDTHEFT_ON, "idtheft_on", DATE)                                                              \
    X(CEASED_ON, "ceased_on", DATE)                                                                \
    X(DEAL_DUE_ON, "deal_due_on", DATE)                                                            \
    X(PROMISE_ON, "promise_on", DATE)                                                              \
    X(CONTACTS, "contacts", COUNT)                                                                 \
    X(CONVERSATIONS, "conversations", COUNT)                                                       \
    X(INBOUND, "inbound", COUNT)                                                                   \
    X(CONTACTED_ON, "contacted_on", DATE)                                                          \
    X(TALKED_ON, "talked_on", DATE)                                                                \
    X(ACTIVITY_ON, "activity_on", DATE)                                                            \
    X(PAST_DUE, "past_due", MONEY)                                                                 \
    X(FORGIVEN, "forgiven", MONEY)                                                                 \
    X(CHARGED_OFF_AMOUNT, "charged_off_amount", MONEY)                                             \
    X(RATE, "rate", COUNT) /* basis points a year, capped */                                       \
    X(INSTALMENTS_LEFT, "instalments_left", COUNT)                                                 \
    X(DEMAND_UNTIL_ON, "demand_until_on", DATE)                                                    \
    X(RECALL_NOTICE_ON, "recall_notice_on", DATE)                                                  \
    X(VALIDATION_UNTIL_ON, "validation_until_on", DATE)                                            \
    X(SCORE, "score", COUNT)                                                                       \
    X(BAND, "band", COUNT) /* 255: never scored */                                                 \
    X(SCORED_ON, "scored_on", DATE)                                                                \
    X(ARM, "arm", COUNT)           /* 0..99 by the case's id: champion and challengers */          \
    X(RESPONSE, "response", COUNT) /* of 60 days: 2 talked, 1 paid in part, 0 silent */            \
    X(DAYS_SINCE_PAID, "days_since_paid", DAYS) /* since opening when nothing was */               \
    X(PAID_PERMILLE, "paid_permille", COUNT)    /* of all that was charged, cut */                 \
    X(INSTALMENTS, "instalments", COUNT)        /* of its schedule; 0: not agreed in parts */      \
    X(WORKED_ON, "worked_on", DATE)             /* last task, letter or stage; or due date */      \
    X(PROMISE_BROKEN_ON, "promise_broken_on", DATE)                                                \
    X(AGENCY_WORKED_ON, "agency_worked_on", DATE) /* worked_on, while an agency has it */          \
    X(IS_REACHED, "is_reached", FLAG)             /* the last call was a conversation */           \
    X(RISK, "risk", COUNT) /* enum tl_risk; these three are for targeted rules (tl/policy.h) */    \
    X(TIMING_ARM, "timing_arm", COUNT) /* in the holder's experiment on timing; else 0 */          \
    X(CALL_ARM, "call_arm", COUNT)     /* the same for calls */

enum tl_feature {
#define X(code, word, kind) TL_FEATURE_##code,
    TL_FEATURE_TABLE(X)
#undef X
        TL_FEATURE_COUNT
};
enum tl_feature_kind {
    TL_FEATURE_IS_MONEY,
    TL_FEATURE_IS_COUNT,
    TL_FEATURE_IS_FLAG,
    TL_FEATURE_IS_DATE,
    TL_FEATURE_IS_DAYS
};
extern const struct tl_names tl_feature_names;
/* tl_feature_kind: `feature` is below TL_FEATURE_COUNT. */
enum tl_feature_kind tl_feature_kind(enum tl_feature feature);
/* tl_feature_targets: a model or an experiment sets it. */
static inline bool tl_feature_targets(uint32_t feature)
{
    return feature >= TL_FEATURE_RISK && feature <= TL_FEATURE_CALL_ARM;
}

#endif
