/* tl/case.h -- everything the contract knows about one debt.
 *
 * A case is one record under an authenticated state key; what a node shows,
 * what a rule's guard compares and what an explanation prints are all fields of
 * it.  A stage says how far collection has gone; beside it stand facets: holds
 * and disputes, placement (who has custody), reporting (what a bureau may be
 * told).  Balances are kept by bucket, in minor units of one currency.
 *
 * Features are the integers a rule may compare: plain fields, sums of fields
 * and distances in days from the day of judgement.  A feature whose date is not
 * set is unknown, and a comparison with something unknown does not hold.
 *
 * Pure.  A decoded case borrows the bytes it came from. */
#ifndef TL_CASE_H
#define TL_CASE_H

#include "tl/case_features.h"
#include "tl/facets.h"
#include "tl/interest.h"
#include "tl/overlay.h"

#define TL_CASE_DISPUTES_MAX 16u
#define TL_CASE_REF_BYTES    8u
#define TL_CASE_BYTES_MAX    (TL_CASE_ENTRIES_MAX * TL_CASE_REF_BYTES + 23296u)
#define TL_CASE_GUESTS_MAX   16u /* that hold one debt in turn */
#define TL_RULES_MAX         64u
/* A timer is looked at so often since its anchor date was last moved. */
#define TL_RULE_REVIEWS_MAX 1000u
/* Timers that a case may run at one go: twice what the most rules use with all their reviews. */
#define TL_CASE_ROUNDS_MAX (1u << 17)

enum tl_placement {
    TL_PLACEMENT_NONE = 0,
    TL_PLACEMENT_OFFERED = 1, /* the owner still has custody */
    TL_PLACEMENT_PLACED = 2   /* the agency has custody */
};
enum tl_reporting { TL_REPORTING_NONE = 0, TL_REPORTING_ELIGIBLE = 1, TL_REPORTING_FURNISHED = 2 };
/* A suit, from a person's release to its end. */
enum tl_legal {
    TL_LEGAL_NONE = 0,
    TL_LEGAL_RELEASED = 1,
    TL_LEGAL_FILED = 2,
    TL_LEGAL_JUDGED = 3,
    TL_LEGAL_SATISFIED = 4,
    TL_LEGAL_DISMISSED = 5
};
/* What debtor and creditor have agreed, beside the contract. */
enum tl_deal {
    TL_DEAL_NONE = 0,
    TL_DEAL_SETTLEMENT_OFFERED = 1,
    TL_DEAL_PLAN_OFFERED = 2,
    TL_DEAL_SETTLEMENT = 3, /* accepted: less, by a day, is enough */
    TL_DEAL_PLAN = 4        /* accepted: in parts */
};
/* What rests in a case that is set aside, until a POLICY_MOVE brings it back. */
enum tl_aside {
    TL_ASIDE_NONE = 0,
    TL_ASIDE_POLICY = 1, /* the policy's rules; installments, deals and legal deadlines go on */
    TL_ASIDE_ALL = 2     /* every timer */
};
extern const struct tl_names tl_aside_names;
/* How far a deal's parts are apart, or that each has its own day (tl_deal_parts). */
#define TL_STEP_LISTED (TL_STEP_MONTH + 1)
extern const struct tl_names tl_deal_step_names;
extern const struct tl_names tl_deal_names;
extern const struct tl_names tl_legal_names;
extern const struct tl_names tl_placement_names;
extern const struct tl_names tl_reporting_names;

/* A billing error (TL_REGIME_FCBA) whose notice was acknowledged, 12 CFR 1026.13(c)(1). */
#define TL_REGIME_FCBA_TOLD (TL_REGIME_APPEAL + 1)
extern const struct tl_names tl_open_regime_names;

/* One open dispute.  `name` is the first eight bytes of its name's hash. */
#define TL_OPEN_DISPUTE_FIELDS(FIELD, T)                                                           \
    FIELD(T, U64, name, UINT64_MAX, NULL)                                                          \
    FIELD(T, ENUM, regime, TL_REGIME_FCBA_TOLD, &tl_open_regime_names)                             \
    FIELD(T, ENUM, reason, TL_DISPUTE_SERVICE, &tl_dispute_reason_names)                           \
    FIELD(T, ENUM, hold, TL_HOLDS - 1u, &tl_hold_names)                                            \
    FIELD(T, I32, opened_on, 0, NULL)                                                              \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, BOOL, extended, 0, NULL) /* there is more time to answer, 15 USC 1681i(a)(1)(B) */    \
    FIELD(T, I64, disputed_minor, 0, NULL, 14, 0)          /* 0: all */                            \
    FIELD(T, I32, statement_on, 0, NULL, 14, TL_DATE_NONE) /* that showed the billing error */     \
    FIELD(T, U32, answerer, TL_PARTY_LAST, NULL, 15, UINT8_MAX) /* 255: not known */               \
    /* another member recorded it late: no answer is due before that day */                        \
    FIELD(T, I32, grace_on, 0, NULL, 16, TL_DATE_NONE)                                             \
    FIELD(T, U32, bureau, UINT32_MAX, NULL, 18, 0) /* the bit of the bureau that asks; or 0 */     \
    FIELD(T, BOOL, lapsed, 0, NULL, 18, 0)         /* a bureau's, and not answered in time */

/* What a rule of the policy has done to this case so far.  `reviews` counts
 * since the anchor date was last moved; a step that was not taken since then has
 * `taken` 0.  While it never fired, `fired_on` is the day it was judged, since rules 14. */
#define TL_RULE_USE_FIELDS(FIELD, T)                                                               \
    FIELD(T, U8, rule, TL_RULES_MAX - 1u, NULL) /* index in the policy */                          \
    FIELD(T, U16, reviews, UINT16_MAX, NULL)                                                       \
    FIELD(T, U16, fires, UINT16_MAX, NULL)                                                         \
    FIELD(T, I32, anchor, 0, NULL)                                                                 \
    FIELD(T, I32, fired_on, 0, NULL)                                                               \
    FIELD(T, U32, taken, UINT32_MAX, NULL, 14) /* 1 + the days it was late */                      \
    FIELD(T, BOOL, waits, 0, NULL, 14)         /* a fact calls for it, and the day was taken */    \
    FIELD(T, I32, deadline_on, 0, NULL, 17, 0) /* it waits for the books to reach it; 0: no */

/* From that day on this principal earned at this rate a year, but never more
 * than the cap (a hold on interest, 50 USC 3937, a waiver).  One day's change of
 * principal, rate or cap is one segment. */
#define TL_SEGMENTS_MAX 64u
#define TL_CAP_NONE     TL_RATE_BP_MAX
#define TL_SEGMENT_FIELDS(FIELD, T)                                                                \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I64, principal_minor, 0, NULL)                                                        \
    FIELD(T, U32, rate_bp, TL_RATE_BP_MAX, NULL)                                                   \
    FIELD(T, U32, cap_bp, TL_CAP_NONE, NULL)

/* Money that was over and paid principal from that day on. */
#define TL_CREDITS_MAX 16u
#define TL_CREDIT_FIELDS(FIELD, T)                                                                 \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I64, principal_minor, 0, NULL)

/* An entry changed the net balance by so much on that day: the owner's lists will show it. */
#define TL_MOVEMENTS_MAX 10u
#define TL_MOVEMENT_FIELDS(FIELD, T)                                                               \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, I64, amount_minor, 0, NULL)                                                           \
    FIELD(T, U8, loss, 4, NULL, 16, 0) /* enum tl_loss_kind (tl/loss.h) */

/* A LISTED entry (tl/listing.h). */
#define TL_LIST_ROWS_MAX 8u
#define TL_LIST_ROW_FIELDS(FIELD, T)                                                               \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, I64, open_minor, 0, NULL)                                                             \
    FIELD(T, I32, complete_on, 0, NULL)                                                            \
    FIELD(T, BOOL, with_credits, 0, NULL)                                                          \
    FIELD(T, I64, own_minor, 0, NULL)         /* the ledger's own changes since the row before */  \
    FIELD(T, I64, unexplained_minor, 0, NULL) /* as it is posted */                                \
    FIELD(T, I32, due_before_on, 0, NULL)     /* the due date it replaced; or none */              \
    FIELD(T, I64, reopened_minor, 0, NULL, 16, 0) /* of `unexplained`: it took back a write-off */

/* An installment of the plan, counted from 1, was moved to that day; without a day it was missed,
 * and moved to the end. */
#define TL_DEAL_SHIFTS_MAX 32u
#define TL_DEAL_SHIFT_FIELDS(FIELD, T)                                                             \
    FIELD(T, U16, number, TL_DEAL_PARTS_MAX, NULL)                                                 \
    FIELD(T, I32, due_on, 0, NULL)

/* A payment that is on its way (tl/started.h).  `name` is the first eight bytes of its name's hash.
 */
#define TL_STARTED_MAX 8u
#define TL_STARTED_FIELDS(FIELD, T)                                                                \
    FIELD(T, U64, name, UINT64_MAX, NULL)                                                          \
    FIELD(T, I64, amount_minor, 0, NULL)                                                           \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, I32, until_on, 0, NULL)

/* A case's arm in the experiment of that leaf, for those days (tl/experiment.h). */
#define TL_ENROLLMENT_FIELDS(FIELD, T)                                                             \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, ENUM, varies, TL_VARIES_CALLS, &tl_varies_names)                                      \
    FIELD(T, U8, arm, TL_ARMS_MAX - 1u, NULL)                                                      \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)

/* A placement that another has followed: money can still come under it.  `number` counts the case's
 * placements from 1, and the other fields are those that the case has for its last one. */
#define TL_EARLIER_MAX  4u
#define TL_DECLINED_MAX 16u
#define TL_PLACED_FIELDS(FIELD, T)                                                                 \
    FIELD(T, U32, number, UINT32_MAX, NULL)                                                        \
    FIELD(T, U32, agency, TL_PARTY_LAST, NULL)                                                     \
    FIELD(T, U8, commission, UINT8_MAX, NULL)                                                      \
    FIELD(T, I32, placed_on, 0, NULL)                                                              \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, I64, collected_minor, 0, NULL)                                                        \
    FIELD(T, I64, advanced_minor, 0, NULL)                                                         \
    FIELD(T, U16, legal_commission_bp, 10000, NULL)                                                \
    FIELD(T, U16, attorney_fee_bp, 10000, NULL)                                                    \
    FIELD(T, U64, tier, UINT64_MAX, NULL)                                                          \
    FIELD(T, U32, month, UINT32_MAX, NULL)                                                         \
    FIELD(T, I32, collects_until_on, 0, NULL)                                                      \
    FIELD(T, I32, forwarded_on, 0, NULL)

#define TL_CASE_FIELDS(FIELD, T)                                                                   \
    FIELD(T, ID, id, 0, NULL)                                                                      \
    FIELD(T, ID, debt_id, 0, NULL)                                                                 \
    FIELD(T, U32, owner, TL_PARTY_LAST, NULL)  /* a party */                                       \
    FIELD(T, U32, holder, TL_PARTY_LAST, NULL) /* has custody: owner or agency */                  \
    FIELD(T, BOOL, lent, 0, NULL)              /* the owner is a lender, not a buyer */            \
    FIELD(T, ENUM, debt_class, TL_DEBT_PUBLIC, &tl_debt_class_names)                               \
    FIELD(T, STR, product, 32, NULL)                                                               \
    FIELD(T, STR, jurisdiction, 8, NULL)                                                           \
    FIELD(T, U16, currency, 999, NULL)                                                             \
    FIELD(T, STR, policy_name, TL_POLICY_NAME_MAX, NULL)                                           \
    FIELD(T, HASH, policy, 0, NULL)                                                                \
    FIELD(T, ENUM, stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names)                                 \
    FIELD(T, ENUM, resume_stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names) /* after RESOLUTION */   \
    FIELD(T, ENUM, reopen_stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names) /* after PAID */         \
    FIELD(T, BOOL, charged_off, 0, NULL)                                                           \
    FIELD(T, U32, holds, (1u << TL_HOLDS) - 1u, NULL)        /* bit per tl_hold */                 \
    FIELD(T, U32, manual_holds, (1u << TL_HOLDS) - 1u, NULL) /* those set by HOLD_SET */           \
    FIELD(T, U32, fact_holds, (1u << TL_HOLDS) - 1u, NULL)   /* those set by facts of law */       \
    /* dates */                                                                                    \
    FIELD(T, I32, opened_on, 0, NULL)                                                              \
    FIELD(T, I32, due_on, 0, NULL) /* of the oldest demand for money */                            \
    FIELD(T, I32, sent_on, 0, NULL)                                                                \
    FIELD(T, I32, notified_on, 0, NULL) /* first service of a notice */                            \
    FIELD(T, I32, reminded_on, 0, NULL)                                                            \
    FIELD(T, I32, demanded_on, 0, NULL)                                                            \
    FIELD(T, I32, stage_on, 0, NULL)                                                               \
    FIELD(T, I32, penalty_on, 0, NULL) /* last fee assessed by a rule */                           \
    FIELD(T, I32, paid_on, 0, NULL)    /* last payment */                                          \
    FIELD(T, I32, disputed_on, 0, NULL)                                                            \
    FIELD(T, I32, resolved_on, 0, NULL)                                                            \
    FIELD(T, I32, offered_on, 0, NULL)                                                             \
    FIELD(T, I32, placed_on, 0, NULL)                                                              \
    FIELD(T, I32, recalled_on, 0, NULL)                                                            \
    FIELD(T, I32, commenced_on, 0, NULL) /* of the delinquency; never moves later */               \
    FIELD(T, I32, eligible_on, 0, NULL)                                                            \
    FIELD(T, I32, furnished_on, 0, NULL)                                                           \
    FIELD(T, I32, charged_off_on, 0, NULL)                                                         \
    FIELD(T, I32, floor_on, 0, NULL) /* nothing derived now is dated before */                     \
    /* owed now, by bucket */                                                                      \
    FIELD(T, I64, principal_minor, 0, NULL)                                                        \
    FIELD(T, I64, interest_minor, 0, NULL)                                                         \
    FIELD(T, I64, fee_minor, 0, NULL)                                                              \
    FIELD(T, I64, cost_minor, 0, NULL)                                                             \
    FIELD(T, I64, tax_minor, 0, NULL)                                                              \
    /* ever charged, by bucket */                                                                  \
    FIELD(T, I64, principal_charged_minor, 0, NULL)                                                \
    FIELD(T, I64, interest_charged_minor, 0, NULL)                                                 \
    FIELD(T, I64, fee_charged_minor, 0, NULL)                                                      \
    FIELD(T, I64, cost_charged_minor, 0, NULL)                                                     \
    FIELD(T, I64, tax_charged_minor, 0, NULL)                                                      \
    /* paid and applied, by bucket: owed = charged + adjusted - paid */                            \
    FIELD(T, I64, principal_paid_minor, 0, NULL)                                                   \
    FIELD(T, I64, interest_paid_minor, 0, NULL)                                                    \
    FIELD(T, I64, fee_paid_minor, 0, NULL)                                                         \
    FIELD(T, I64, cost_paid_minor, 0, NULL)                                                        \
    FIELD(T, I64, tax_paid_minor, 0, NULL)                                                         \
    FIELD(T, I64, paid_minor, 0, NULL) /* received less taken back */                              \
    FIELD(T, I64, unapplied_minor, 0, NULL)                                                        \
    FIELD(T, I64, adjusted_minor, 0, NULL)  /* net; negative: in the debtor's favour */            \
    FIELD(T, I64, recovered_minor, 0, NULL) /* paid after charge-off */                            \
    FIELD(T, I64, placed_minor, 0, NULL)                                                           \
    FIELD(T, I64, furnished_minor, 0, NULL)                                                        \
    FIELD(T, I64, charged_off_minor, 0, NULL)                                                      \
    /* counts */                                                                                   \
    FIELD(T, U32, entries, UINT32_MAX, NULL)                                                       \
    FIELD(T, U32, payments, UINT32_MAX, NULL)                                                      \
    FIELD(T, U32, reversals, UINT32_MAX, NULL)                                                     \
    FIELD(T, U32, notices, UINT32_MAX, NULL)                                                       \
    FIELD(T, U32, fees, UINT32_MAX, NULL)                                                          \
    FIELD(T, U32, disputes_opened, UINT32_MAX, NULL)                                               \
    FIELD(T, U32, disputes_upheld, UINT32_MAX, NULL)                                               \
    FIELD(T, U32, placements, UINT32_MAX, NULL)                                                    \
    FIELD(T, U32, recalls, UINT32_MAX, NULL)                                                       \
    FIELD(T, U32, violations, UINT32_MAX, NULL)                                                    \
    FIELD(T, U32, denials, UINT32_MAX, NULL)                                                       \
    FIELD(T, U32, duplicates, UINT32_MAX, NULL)                                                    \
    FIELD(T, U32, records, UINT32_MAX, NULL)                                                       \
    /* facets */                                                                                   \
    FIELD(T, ENUM, placement, TL_PLACEMENT_PLACED, &tl_placement_names)                            \
    FIELD(T, U32, agency, TL_PARTY_LAST, NULL) /* offered to, placed with, or last */              \
    FIELD(T, U8, tier, UINT8_MAX, NULL)                                                            \
    FIELD(T, ENUM, reporting, TL_REPORTING_FURNISHED, &tl_reporting_names)                         \
    FIELD(T, U8, account_status, 99, NULL)                                                         \
    FIELD(T, ENUM, legal, TL_LEGAL_DISMISSED, &tl_legal_names)                                     \
    FIELD(T, BOOL, suit_barred, 0, NULL) /* dismissed with prejudice */                            \
    FIELD(T, U32, judgment_rate_bp, 1000000, NULL)                                                 \
    FIELD(T, I32, released_on, 0, NULL)                                                            \
    FIELD(T, I32, filed_on, 0, NULL)                                                               \
    FIELD(T, I32, judged_on, 0, NULL)                                                              \
    FIELD(T, I32, scra_checked_on, 0, NULL) /* the register was asked */                           \
    FIELD(T, I32, sue_until_on, 0, NULL)    /* as the release states it */                         \
    FIELD(T, U8, bankruptcy, 15, NULL)      /* chapter */                                          \
    FIELD(T, I32, bankruptcy_on, 0, NULL)   /* since then all who owe it are bankrupt */           \
    FIELD(T, I32, deceased_on, 0, NULL)                                                            \
    FIELD(T, I32, idtheft_on, 0, NULL)                                                             \
    FIELD(T, I32, ceased_on, 0, NULL)                                                              \
    FIELD(T, ENUM, deal, TL_DEAL_PLAN, &tl_deal_names)                                             \
    FIELD(T, I64, deal_minor, 0, NULL) /* all of a settlement, one part of a plan */               \
    FIELD(T, U16, deal_parts, TL_DEAL_PARTS_MAX, NULL)                                             \
    FIELD(T, U16, deal_done, TL_DEAL_PARTS_MAX, NULL) /* parts judged */                           \
    FIELD(T, ENUM, deal_step, TL_STEP_LISTED, &tl_deal_step_names)                                 \
    FIELD(T, U8, deal_grace_days, UINT8_MAX, NULL)                                                 \
    FIELD(T, I32, deal_due_on, 0, NULL) /* of all, of the first part */                            \
    FIELD(T, I32, deal_expires_on, 0, NULL)                                                        \
    FIELD(T, I32, deal_next_on, 0, NULL)    /* when it is judged next */                           \
    FIELD(T, I64, deal_base_minor, 0, NULL) /* paid before acceptance */                           \
    FIELD(T, I64, promise_minor, 0, NULL)                                                          \
    FIELD(T, I32, promise_on, 0, NULL)                                                             \
    FIELD(T, I64, promise_base_minor, 0, NULL)                                                     \
    FIELD(T, U32, promises, UINT32_MAX, NULL)                                                      \
    FIELD(T, U32, promises_kept, UINT32_MAX, NULL)                                                 \
    FIELD(T, U32, promises_broken, UINT32_MAX, NULL)                                               \
    FIELD(T, U32, deals_broken, UINT32_MAX, NULL)                                                  \
    FIELD(T, I64, principal_forgiven_minor, 0, NULL) /* by a settlement, to be restored */         \
    FIELD(T, I64, interest_forgiven_minor, 0, NULL)                                                \
    FIELD(T, I64, fee_forgiven_minor, 0, NULL)                                                     \
    FIELD(T, I64, cost_forgiven_minor, 0, NULL)                                                    \
    FIELD(T, I64, tax_forgiven_minor, 0, NULL)                                                     \
    FIELD(T, U32, contacts, UINT32_MAX, NULL) /* attempts */                                       \
    FIELD(T, U32, conversations, UINT32_MAX, NULL)                                                 \
    FIELD(T, U32, inbound, UINT32_MAX, NULL)                                                       \
    FIELD(T, I32, contacted_on, 0, NULL)                                                           \
    FIELD(T, I32, talked_on, 0, NULL)                                                              \
    FIELD(T, BOOL, for_sale, 0, NULL) /* offered to the member sale_to */                          \
    FIELD(T, U8, sale_to, TL_MEMBERS_MAX - 1u, NULL)                                               \
    FIELD(T, I32, sold_on, 0, NULL)                                                                \
    FIELD(T, I64, sold_minor, 0, NULL)                                                             \
    FIELD(T, BOOL, sale_back, 0, NULL) /* offered to whoever sold it */                            \
    /* interest by agreement: what the segments come to is what has been booked */                 \
    FIELD(T, LIST, segments, TL_SEGMENTS_MAX, &tl_segment_record)                                  \
    FIELD(T, ENUM, daycount, TL_DAYCOUNT_30E_360, &tl_daycount_names)                              \
    FIELD(T, I32, accrued_on, 0, NULL)            /* booked up to it, this day not counted */      \
    FIELD(T, I64, interest_booked_minor, 0, NULL) /* since the segments began */                   \
    FIELD(T, I64, folded_minor, 0, NULL)          /* of segments too old to be kept */             \
    FIELD(T, I64, folded_part, 0, NULL)                                                            \
    FIELD(T, I32, waived_on, 0, NULL) /* no interest from then on, for good */                     \
    /* out of money that was over, by bucket: where a reversal finds it again */                   \
    FIELD(T, I64, principal_credited_minor, 0, NULL)                                               \
    FIELD(T, I64, interest_credited_minor, 0, NULL)                                                \
    FIELD(T, I64, fee_credited_minor, 0, NULL)                                                     \
    FIELD(T, I64, cost_credited_minor, 0, NULL)                                                    \
    FIELD(T, I64, tax_credited_minor, 0, NULL)                                                     \
    FIELD(T, LIST, credits, TL_CREDITS_MAX, &tl_credit_record)                                     \
    /* instalments: tl_key_schedule holds them */                                                  \
    FIELD(T, U16, instalments, TL_SCHEDULE_ROWS_MAX, NULL)                                         \
    FIELD(T, U16, instalments_due, TL_SCHEDULE_ROWS_MAX, NULL)                                     \
    FIELD(T, I32, instalment_on, 0, NULL)      /* of the next one */                               \
    FIELD(T, I64, advance_minor, 0, NULL)      /* principal of those not due yet */                \
    FIELD(T, U8, commission, UINT8_MAX, NULL)  /* the policy's terms, from 1; 0: none */           \
    FIELD(T, U32, earner, TL_PARTY_LAST, NULL) /* the agency they are for */                       \
    FIELD(T, U8, terms_offered, UINT8_MAX, NULL)                                                   \
    FIELD(T, I32, forgiven_on, 0, NULL)         /* by a settlement */                              \
    FIELD(T, U64, terms_leaf, UINT64_MAX, NULL) /* of interest or instalments */                   \
    FIELD(T, I64, collected_minor, 0, NULL)     /* that earned commission */                       \
    FIELD(T, I64, advanced_minor, 0, NULL)      /* costs the agency has yet to get back */         \
    FIELD(T, I32, custody_until_on, 0, NULL)    /* when the last agency's ended */                 \
    FIELD(T, U32, receivers, UINT32_MAX, NULL)  /* bit per member that received money on it */     \
    FIELD(T, HASH, paid_name, 0, NULL)          /* of the payment of paid_on; zero: it has none */ \
    FIELD(T, I32, deal_debit_on, 0,                                                                \
          NULL) /* a part is billed or debited: the day before it is due */                        \
    FIELD(T, I32, demand_until_on, 0, NULL)     /* the formal demand's deadline */                 \
    FIELD(T, I32, recall_notice_on, 0, NULL)    /* the agency may object for a while */            \
    FIELD(T, I32, validation_until_on, 0, NULL) /* last day of the validation period */            \
    FIELD(T, I32, score, 0, NULL)               /* by the card adopted for the policy */           \
    FIELD(T, U8, band, UINT8_MAX, NULL)         /* of that card; 255: never scored */              \
    FIELD(T, I32, scored_on, 0, NULL)                                                              \
    FIELD(T, LIST, facets, 1, &tl_facet_record) /* what the law remembers; tl/facets.h */          \
    FIELD(T, LIST, disputes, TL_CASE_DISPUTES_MAX, &tl_open_dispute_record)                        \
    FIELD(T, LIST, rules, TL_RULES_MAX, &tl_rule_use_record)                                       \
    /* where the evidence is */                                                                    \
    FIELD(T, U64, opened_leaf, UINT64_MAX, NULL)                                                   \
    FIELD(T, U64, notified_leaf, UINT64_MAX, NULL)                                                 \
    FIELD(T, U64, paid_leaf, UINT64_MAX, NULL)                                                     \
    FIELD(T, U64, disputed_leaf, UINT64_MAX, NULL)                                                 \
    FIELD(T, U64, penalty_leaf, UINT64_MAX, NULL)                                                  \
    FIELD(T, U64, placed_leaf, UINT64_MAX, NULL)                                                   \
    FIELD(T, U64, legal_leaf, UINT64_MAX, NULL) /* last step of the suit */                        \
    FIELD(T, U64, deal_leaf, UINT64_MAX, NULL)                                                     \
    FIELD(T, U64, promise_leaf, UINT64_MAX, NULL)                                                  \
    FIELD(T, U64, last_leaf, UINT64_MAX, NULL) /* head of the case's history */                    \
    FIELD(T, U32, leaves, UINT32_MAX, NULL)                                                        \
    FIELD(T, HASH, history, 0, NULL) /* over all of them: tl_case_history_add */                   \
    FIELD(T, I32, next_due, 0, NULL)                                                               \
    FIELD(T, BIN, refs, TL_CASE_ENTRIES_MAX *TL_CASE_REF_BYTES, NULL)                              \
    /* the last day the policy turned to the debtor or an agency; a demand's deadline; since       \
     * when nothing is owed, once that was so */                                                   \
    FIELD(T, I32, outward_on, 0, NULL, 14, TL_DATE_NONE)                                           \
    FIELD(T, I32, rest_until_on, 0, NULL, 14, TL_DATE_NONE)                                        \
    FIELD(T, I32, paid_up_on, 0, NULL, 14, TL_DATE_NONE)                                           \
    /* the day the debt came to the ledger: nothing is derived for days before */                  \
    FIELD(T, I32, came_on, 0, NULL, 14, TL_DATE_NONE)                                              \
    FIELD(T, BOOL, taken_over, 0, NULL, 14) /* with its past */                                    \
    /* in a judgment besides principal, and earning as it does: found, left */                     \
    FIELD(T, I64, judged_minor, 0, NULL, 14, 0)                                                    \
    FIELD(T, I64, judged_left_minor, 0, NULL, 14, 0)                                               \
    /* the day of the last promise, if it was kept; the decision; by how much more was paid */     \
    FIELD(T, I32, promise_kept_on, 0, NULL, 14, TL_DATE_NONE)                                      \
    FIELD(T, U64, promise_kept_leaf, UINT64_MAX, NULL, 14, 0)                                      \
    FIELD(T, I64, promise_over_minor, 0, NULL, 14, 0)                                              \
    FIELD(T, U32, agreed_bp, TL_RATE_BP_MAX, NULL, 14, 0) /* before a judgment */                  \
    /* the last deal, if it was broken, and promise: until when money would have kept them */      \
    FIELD(T, ENUM, broken_deal, TL_DEAL_PLAN, &tl_deal_names, 14, 0)                               \
    FIELD(T, I32, broken_deal_on, 0, NULL, 14, TL_DATE_NONE)                                       \
    FIELD(T, I32, broken_promise_on, 0, NULL, 14, TL_DATE_NONE)                                    \
    /* the customer's credit that is not money received; what lists changed without explanation */ \
    FIELD(T, I64, credit_minor, 0, NULL, 15, 0)                                                    \
    FIELD(T, I64, unexplained_minor, 0, NULL, 15, 0)                                               \
    /* lists of open items: read them with tl/listing.h */                                         \
    FIELD(T, BOOL, list_begun, 0, NULL, 15)                                                        \
    FIELD(T, I32, list_due_on, 0, NULL, 15, TL_DATE_NONE)                                          \
    FIELD(T, I32, list_base_on, 0, NULL, 15, TL_DATE_NONE)                                         \
    FIELD(T, I64, list_base_minor, 0, NULL, 15, 0)                                                 \
    FIELD(T, I64, list_own_minor, 0, NULL, 15, 0)                                                  \
    FIELD(T, LIST, movements, TL_MOVEMENTS_MAX, &tl_movement_record, 15)                           \
    FIELD(T, LIST, list_rows, TL_LIST_ROWS_MAX, &tl_list_row_record, 15)                           \
    FIELD(T, LIST, voided, TL_BUCKETS, &tl_body_fee_record, 15) /* what a void took off */         \
    FIELD(T, BOOL, undone, 0, NULL, 15) /* its AGREEMENT: another may follow */                    \
    /* Under a waiting policy: the last task it asked for (tl/next_step.h reads all of this) */    \
    FIELD(T, ENUM, task, TL_DUE_LAST, &tl_action_kind_names, 15, 0)                                \
    FIELD(T, I32, task_on, 0, NULL, 15, TL_DATE_NONE)                                              \
    FIELD(T, BOOL, task_open, 0, NULL, 15, 0)                                                      \
    FIELD(T, BOOL, task_again, 0, NULL, 15, 0) /* to be asked for once more */                     \
    FIELD(T, U8, task_rule, UINT8_MAX, NULL, 15, UINT8_MAX)                                        \
    FIELD(T, ENUM, task_stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names, 15, 0)                     \
    FIELD(T, U32, task_holder, TL_PARTY_LAST, NULL, 15, 0)                                         \
    /* when a task was last done, and each kind of work, asked for or not */                       \
    FIELD(T, I32, worked_on, 0, NULL, 15, TL_DATE_NONE)                                            \
    FIELD(T, I32, reminder_done_on, 0, NULL, 15, TL_DATE_NONE)                                     \
    FIELD(T, I32, call_done_on, 0, NULL, 15, TL_DATE_NONE)                                         \
    FIELD(T, I32, demand_done_on, 0, NULL, 15, TL_DATE_NONE)                                       \
    FIELD(T, I32, notice_done_on, 0, NULL, 15, TL_DATE_NONE)                                       \
    FIELD(T, I32, review_done_on, 0, NULL, 15, TL_DATE_NONE)                                       \
    /* the last letter and the last demand, should they come back; 0: none */                      \
    FIELD(T, ENUM, letter, TL_DUE_LAST, &tl_action_kind_names, 15, 0)                              \
    FIELD(T, U8, letter_channel, UINT8_MAX, NULL, 15, UINT8_MAX)                                   \
    FIELD(T, U64, letter_item, UINT64_MAX, NULL, 15, 0)                                            \
    FIELD(T, U64, demand_item, UINT64_MAX, NULL, 15, 0)                                            \
    /* bit per member: its tradeline stands at the bureaus; as paid, rightly (tl/tradeline.h) */   \
    FIELD(T, U32, tradelines, UINT32_MAX, NULL, 15, 0)                                             \
    FIELD(T, U32, tradelines_closed, UINT32_MAX, NULL, 15, 0)                                      \
    /* of a debt that arrived late: the policy's day for the step at which it joined */            \
    FIELD(T, I32, joined_on, 0, NULL, 15, TL_DATE_NONE)                                            \
    FIELD(T, BOOL, no_calls, 0, NULL, 15) /* all who owe it have refused calls */                  \
    /* charged besides the installments, and not covered by money beyond them */                   \
    FIELD(T, I64, unscheduled_minor, 0, NULL, 15, 0)                                               \
    /* Read a plan with tl/menu.h.  Of a chosen one: its sum, and the misses that it survives. */  \
    FIELD(T, I64, deal_total_minor, 0, NULL, 15, 0)                                                \
    FIELD(T, U8, deal_spare, UINT8_MAX, NULL, 15, 0)                                               \
    FIELD(T, U8, deal_moves, UINT8_MAX, NULL, 15, 0) /* moves and changes so far */                \
    FIELD(T, LIST, deal_shifts, TL_DEAL_SHIFTS_MAX, &tl_deal_shift_record, 15)                     \
    /* `voided` is what a discharge or another member's answer to a dispute took off */            \
    FIELD(T, BOOL, voided_by_fact, 0, NULL, 16, 0)                                                 \
    /* bit per member: it has had custody (tl/authority.h); it reported the block that stands */   \
    FIELD(T, U32, holders, UINT32_MAX, NULL, 16, 0)                                                \
    FIELD(T, U32, idtheft_by, UINT32_MAX, NULL, 16, 0)                                             \
    FIELD(T, U32, trafficking_by, UINT32_MAX, NULL, 16, 0)                                         \
    /* Its timers passed the bound on their work: since when, and the rule reviewed last */        \
    FIELD(T, ENUM, aside, TL_ASIDE_ALL, &tl_aside_names, 16, 0)                                    \
    FIELD(T, I32, aside_on, 0, NULL, 16, 0)                                                        \
    FIELD(T, U8, aside_rule, UINT8_MAX, NULL, 16, 0) /* from 1; 0: none */                         \
    FIELD(T, LIST, started, TL_STARTED_MAX, &tl_started_record, 16)                                \
    FIELD(T, I32, promise_wait_on, 0, NULL, 16, TL_DATE_NONE) /* not judged before: money comes */ \
    FIELD(T, BOOL, unconfirmed, 0, NULL, 16, 0) /* another owner's report stops contact */         \
    /* Write-offs and forgiven amounts: tl/loss.h says what these are */                           \
    FIELD(T, I64, lost_minor, 0, NULL, 16, 0)                                                      \
    FIELD(T, I64, written_off_minor, 0, NULL, 16, 0)                                               \
    FIELD(T, I64, written_back_minor, 0, NULL, 16, 0)                                              \
    FIELD(T, I64, written_spare_minor, 0, NULL, 16, 0)                                             \
    FIELD(T, I32, written_off_on, 0, NULL, 16, 0)                                                  \
    FIELD(T, BOOL, rest_forgiven, 0, NULL, 16, 0)                                                  \
    /* The guests that have had custody, each u32be: they have no bit in `holders`. */             \
    FIELD(T, BIN, guest_holders, TL_CASE_GUESTS_MAX * 4u, NULL, 16)                                \
    /* While it is placed under a guest's terms: the least that the holder settles for; else 0 */  \
    FIELD(T, U8, settle_percent, 100, NULL, 16, 0)                                                 \
    /* Its band, and its place in the holder's experiment: both end when it changes hands */       \
    FIELD(T, ENUM, risk, TL_RISK_HIGH, &tl_risk_names, 16, 0)                                      \
    FIELD(T, LIST, enrollment, 1, &tl_enrollment_record, 16)                                       \
    /* The holder's last CONFIRMED, and the day that a deal waits for: read tl/deadlines.h */      \
    FIELD(T, I32, confirmed_on, 0, NULL, 17, TL_DATE_NONE)                                         \
    FIELD(T, I64, covered_minor, 0, NULL, 17, 0)                                                   \
    FIELD(T, I64, shared_minor, 0, NULL, 17, 0)                                                    \
    FIELD(T, I32, deal_deadline_on, 0, NULL, 17, TL_DATE_NONE)                                     \
    /* What lists have taken off since the deal or the promise began, and no entry explains */     \
    FIELD(T, I64, deal_listed_minor, 0, NULL, 17, 0)                                               \
    FIELD(T, I64, promise_listed_minor, 0, NULL, 17, 0)                                            \
    FIELD(T, I64, deal_rest_minor, 0, NULL, 17, 0) /* of rounding: a plan's last part has it */    \
    /* A settlement offer that a plan has replaced, and that one payment can still accept */       \
    FIELD(T, I64, standing_offer_minor, 0, NULL, 17, 0)                                            \
    FIELD(T, I32, standing_offer_from_on, 0, NULL, 17, TL_DATE_NONE)                               \
    FIELD(T, I32, standing_offer_until_on, 0, NULL, 17, TL_DATE_NONE)                              \
    /* From DEBT_FACTS; read them with tl/debt_facts.h.  `_since`: the day it was recorded */      \
    FIELD(T, ENUM, stated_kind, TL_DEBT_KIND_OTHER, &tl_debt_kind_names, 17, 0)                    \
    FIELD(T, ENUM, stated_kind_by, TL_GIVEN_BY_ANSWER, &tl_given_by_names, 17, 0)                  \
    FIELD(T, I32, stated_kind_since, 0, NULL, 17, 0)                                               \
    FIELD(T, I32, stated_delinquent_on, 0, NULL, 17, 0)                                            \
    FIELD(T, ENUM, stated_delinquent_by, TL_GIVEN_BY_ANSWER, &tl_given_by_names, 17, 0)            \
    FIELD(T, I32, stated_delinquent_since, 0, NULL, 17, 0)                                         \
    FIELD(T, I32, stated_incurred_on, 0, NULL, 17, 0)                                              \
    FIELD(T, ENUM, stated_incurred_by, TL_GIVEN_BY_ANSWER, &tl_given_by_names, 17, 0)              \
    FIELD(T, I32, stated_incurred_since, 0, NULL, 17, 0)                                           \
    FIELD(T, I32, stated_paid_on, 0, NULL, 17, 0)                                                  \
    FIELD(T, ENUM, stated_paid_by, TL_GIVEN_BY_ANSWER, &tl_given_by_names, 17, 0)                  \
    FIELD(T, I32, stated_paid_since, 0, NULL, 17, 0)                                               \
    FIELD(T, I32, stated_charged_off_on, 0, NULL, 17, 0)                                           \
    FIELD(T, ENUM, stated_charged_off_by, TL_GIVEN_BY_ANSWER, &tl_given_by_names, 17, 0)           \
    FIELD(T, I32, stated_charged_off_since, 0, NULL, 17, 0)                                        \
    FIELD(T, BOOL, commenced_known, 0, NULL, 17, 0) /* by TAKEN_OVER, or to the seller */          \
    /* Bureaus have a delinquency that commenced then, so no statement moves it later; 0: none */  \
    FIELD(T, I32, commenced_by_on, 0, NULL, 17, 0)                                                 \
    /* Of the last placement (tl/mandate.h).  A payoff ended it, and its agency still answers. */  \
    FIELD(T, BOOL, agent_stays, 0, NULL, 17, 0)                                                    \
    FIELD(T, BOOL, no_reports, 0, NULL, 17, 0)     /* the mandate allows no credit report */       \
    FIELD(T, I64, taken_off_minor, 0, NULL, 17, 0) /* without money, and without a review */       \
    FIELD(T, I64, in_trust_minor, 0, NULL, 17,                                                     \
          0) /* overpaid: the agency keeps it for the debtor */                                    \
    FIELD(T, BOOL, forwarded, 0, NULL, 17,                                                         \
          0) /* to `counsel`; the agency stands for an outside firm */                             \
    FIELD(T, U32, counsel, TL_PARTY_LAST, NULL, 17, 0)                                             \
    FIELD(T, U16, legal_commission_bp, 10000, NULL, 17, 0)                                         \
    FIELD(T, U16, attorney_fee_bp, 10000, NULL, 17, 0)                                             \
    FIELD(T, I64, legal_costs_minor, 0, NULL, 17, 0) /* by COST_ADVANCED, repaid or not */         \
    /* Of a plan from PLAN_CUSTOM: read them with tl/menu.h */                                     \
    FIELD(T, I64, deal_down_minor, 0, NULL, 17, 0)                                                 \
    FIELD(T, I32, deal_then_on, 0, NULL, 17, 0)                                                    \
    FIELD(T, U8, deal_second_day, 31, NULL, 17, 0)                                                 \
    /* A bureau's dispute deleted the item: these members must certify it before they report. */   \
    FIELD(T, U32, barred, UINT32_MAX, NULL, 18, 0)                                                 \
    FIELD(T, U32, fraud_by, UINT32_MAX, NULL, 18, 0) /* those that answered delete_fraud */        \
    FIELD(T, I32, fraud_on, 0, NULL, 18, 0)          /* the first such answer; 0: none stands */   \
    /* The tiers of the last offer and placement, and the month it counts in (tl/tiers.h) */       \
    FIELD(T, U64, offered_tier, UINT64_MAX, NULL, 18, 0)                                           \
    FIELD(T, U64, placed_tier, UINT64_MAX, NULL, 18, 0)                                            \
    FIELD(T, U32, placed_month, UINT32_MAX, NULL, 18, 0)                                           \
    FIELD(T, LIST, earlier, TL_EARLIER_MAX, &tl_placed_record, 18) /* the newest first */          \
    /* The agencies that declined an offer or let it lapse, each u32be */                          \
    FIELD(T, BIN, declined, TL_DECLINED_MAX * 4u, NULL, 18)                                        \
    /* Of the last placement, once it has ended: the last day that earns before its tail, and the  \
     * last on which money that reaches the agency itself does.  0: it was not noted. */           \
    FIELD(T, I32, earns_until_on, 0, NULL, 18, 0)                                                  \
    FIELD(T, I32, collects_until_on, 0, NULL, 18, 0)                                               \
    FIELD(T, I32, forwarded_on, 0, NULL, 18, 0)  /* a suit's rates apply from that day */          \
    FIELD(T, BOOL, hosts_policy, 0, NULL, 18, 0) /* a guest owns it, under its host's policy */

/* How a case stood at the end of a business day; 32 bytes of it are noted with the last leaf that
 * changed it (notes.h). */
#define TL_CASE_STOOD_FIELDS(FIELD, T)                                                             \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, ENUM, stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names)                                 \
    FIELD(T, ENUM, placement, TL_PLACEMENT_PLACED, &tl_placement_names)                            \
    FIELD(T, U32, holder, TL_PARTY_LAST, NULL)                                                     \
    FIELD(T, BOOL, charged_off, 0, NULL)                                                           \
    FIELD(T, I32, due_on, 0, NULL) /* of the oldest demand for money */                            \
    FIELD(T, I64, owed_minor, 0, NULL)                                                             \
    FIELD(T, I64, principal_minor, 0, NULL)                                                        \
    FIELD(T, U16, currency, 999, NULL) /* whose record is gone knows it from here */

TL_DECLARE_RECORD(tl_case_stood, TL_CASE_STOOD_FIELDS)
TL_DECLARE_RECORD(tl_segment, TL_SEGMENT_FIELDS)
TL_DECLARE_RECORD(tl_credit, TL_CREDIT_FIELDS)
TL_DECLARE_RECORD(tl_movement, TL_MOVEMENT_FIELDS)
TL_DECLARE_RECORD(tl_list_row, TL_LIST_ROW_FIELDS)
TL_DECLARE_RECORD(tl_deal_shift, TL_DEAL_SHIFT_FIELDS)
TL_DECLARE_RECORD(tl_started, TL_STARTED_FIELDS)
TL_DECLARE_RECORD(tl_enrollment, TL_ENROLLMENT_FIELDS)
TL_DECLARE_RECORD(tl_open_dispute, TL_OPEN_DISPUTE_FIELDS)
TL_DECLARE_RECORD(tl_placed, TL_PLACED_FIELDS)
TL_DECLARE_RECORD(tl_rule_use, TL_RULE_USE_FIELDS)
TL_DECLARE_RECORD(tl_case, TL_CASE_FIELDS)

/* Canonical decode of a stored case. */
TL_MUST_USE enum tl_status tl_case_decode(struct tl_case *c, struct tl_bytes bytes);
/* tl_case_load reads a case from state.  TL_ERR_NOT_FOUND: there is none.  The
 * case borrows the overlay's bytes: until the next call on it. */
TL_MUST_USE enum tl_status tl_case_load(struct tl_case *c, struct tl_overlay *state,
                                        const struct tl_id *id);
/* tl_case_balance is what the books say is owed; interest since accrued_on is not
 * in it. */
int64_t tl_case_balance(const struct tl_case *c);
/* tl_case_net is the balance less the customer's credit, unapplied money included: below zero
 * when the owner owes the customer. */
int64_t tl_case_net(const struct tl_case *c);
/* tl_case_history_add moves a case's history on by one of its leaves; before the
 * first it is all zero:
 *
 *   history = SHA-256("tallystick/history/v1\0" ‖ history ‖ index u64be ‖ leaf hash)
 *
 * Being in the case's record, it is under the state root: who shows leaves that
 * lead to it has shown all of them, in order. */
void tl_case_history_add(struct tl_hash *history, uint64_t index, const struct tl_hash *leaf);
/* tl_case_interest gives what the segments come to up to a day that is not
 * counted, exactly; TL_ERR_RANGE: it does not fit.  Nothing is rounded off
 * between days, so it does not matter how often anybody asks. */
TL_MUST_USE enum tl_status tl_case_interest(const struct tl_case *c, int32_t to,
                                            struct tl_exact *out);
/* tl_case_pending is the interest of whole minor units that is not booked yet;
 * negative if too much was. */
int64_t tl_case_pending(const struct tl_case *c, int32_t today);
/* tl_case_owed is what pays the debt on the day after `closed_on`, the last that is over: the
 * balance, and the interest that has run until then, booked or not. */
int64_t tl_case_owed(const struct tl_case *c, int32_t closed_on);
/* tl_case_past_due is what is owed less what is not due yet. */
int64_t tl_case_past_due(const struct tl_case *c);
/* tl_case_fault tells what contradicts itself in a case, NULL if nothing does:
 * custody with exactly one party, owed = charged + adjusted - paid, holds that
 * are the union of their causes, a stage that fits its facets. */
const char *tl_case_fault(const struct tl_case *c);
bool tl_case_ended(const struct tl_case *c);

/* tl_case_ref is what `refs` holds for an entry: first eight bytes of
 * SHA-256("tallystick/ref/v1\0" ‖ party (tl_party_put) ‖ type u16be ‖ ext_ref). */
void tl_case_ref(uint8_t out[TL_CASE_REF_BYTES], uint32_t member, uint16_t type,
                 struct tl_bytes ext_ref);
bool tl_case_has_ref(const struct tl_case *c, const uint8_t ref[TL_CASE_REF_BYTES]);

/* ---- features ---------------------------------------------------------- */

/* tl_case_feature gives a feature's value on a day.  False: unknown (a date
 * that is not set).  DAYS_PAST_DUE is 0 while nothing is owed or due. */
TL_MUST_USE bool tl_case_feature(const struct tl_case *c, enum tl_feature feature, int32_t today,
                                 int64_t *value);

/* ---- state keys -------------------------------------------------------- */

/* Authenticated keys begin with a letter, derivable ones at 0x80. */
enum tl_state_prefix {
    TL_STATE_DOCUMENTS = 'D',   /* case id -> tl_documents, once it has one */
    TL_STATE_ENGAGEMENT = 'E',  /* tl/engagement.h */
    TL_STATE_GUEST = 'G',       /* tl/guest.h */
    TL_STATE_RECOVERY = 'V',    /* tl/tiers.h */
    TL_STATE_MANDATE = 'M',     /* tl/mandate.h */
    TL_STATE_EXPERIMENTS = 'X', /* tl/experiment.h */
    TL_STATE_LINE = 'R',        /* a statement's key, number u32be -> tl_statement_line */
    TL_STATE_PERSON = 'P',      /* tl/person.h */
    TL_STATE_PERSON_DEBT = 'Q',
    TL_STATE_TIMELINE = 'L',     /* case id, 0 or 1 -> the base and the rows of its timeline */
    TL_STATE_TRANSIT = 'T',      /* case id -> tl_transit, while credit waits for it */
    TL_STATE_REVIEW = 'U',       /* case id, a leaf or a protection: entries/review.h */
    TL_STATE_KNOWN = 'K',        /* case id -> who changed what and when: engine/known_since.c */
    TL_STATE_TRAIL = 'Y',        /* case id, furnisher u8, bureau u8 -> tl_trail */
    TL_STATE_AUTHOR = 'a',       /* author key -> last sequence u64be */
    TL_STATE_DAY = 'b',          /* member u8 -> tl_member_day */
    TL_STATE_CASE = 'c',         /* case id -> tl_case */
    TL_STATE_DEBT = 'd',         /* debt id -> tl_debt, once sold */
    TL_STATE_EPOCH = 'e',        /* epoch.h: the mark, and the plan of each epoch */
    TL_STATE_GUILT = 'f',        /* evidence kind, epoch, view, member -> leaf u64be */
    TL_STATE_MOTION = 'g',       /* member u8; bit 7: a policy, bit 6: tables of law -> tl_motion */
    TL_STATE_POLICY = 'h',       /* policy hash -> policy bytes */
    TL_STATE_CARD = 'q',         /* policy name, shadow -> scorecard bytes */
    TL_STATE_SCHEDULE = 'i',     /* case id -> tl_body_schedule */
    TL_STATE_LICENCE = 'j',      /* party -> tl_licences */
    TL_STATE_CLOCK = 'k',        /* -> tl_clock */
    TL_STATE_LEDGER = 'l',       /* currency, account, member -> tl_account */
    TL_STATE_NAME = 'n',         /* policy name -> hash of the version that members share */
    TL_STATE_CHOICE = 'N',       /* tl/policy_choice.h */
    TL_STATE_PUBLISHER = 'H',    /* policy hash, member u8 -> leaf u64be */
    TL_STATE_ADOPTED = 'o',      /* policy name -> leaf u64be of its last adoption */
    TL_STATE_COMING = 'w',       /* -> tl_coming */
    TL_STATE_TABLE = 't',        /* -> tl_law_book; hash -> bytes of a table of law */
    TL_STATE_PAYMENT = 'p',      /* case id, payment -> tl_paid */
    TL_STATE_STATEMENT = 'r',    /* currency, receiver, owner, mode, period -> tl_statement */
    TL_STATE_STANDING = 's',     /* agency -> tl_standing */
    TL_STATE_DEAL = 'm',         /* case id -> tl_deal_parts, of a deal that lists them */
    TL_STATE_KPI = 'u',          /* -> tl_kpi */
    TL_STATE_INVENTORY = 'x',    /* currency, owner, agency, who says so -> tl_inventory */
    TL_STATE_VAULT = 'v',        /* case id -> tl_vault, once it has personal data */
    TL_STATE_TRACES = 'z',       /* case id -> tl_traces, once a rule acted */
    TL_STATE_KEY = 'y',          /* writing key -> tl_key_word, once an entry named it */
    TL_STATE_DUE = 0x80,         /* date, case id -> 01 */
    TL_STATE_HISTORY = 0x81,     /* leaf u64be -> previous leaf of the case u64be */
    TL_STATE_VAULT_EVENT = 0x84, /* leaf u64be -> case id */
    TL_STATE_ERASURE = 0x85      /* leaf u64be of the order -> case id, while incomplete */
};
struct tl_state_key {
    uint8_t b[TL_STATE_KEY_MAX];
    uint8_t len;
};
struct tl_bytes tl_state_key_bytes(const struct tl_state_key *key);
/* tl_state_expect is tl_overlay_expect for such a key. */
void tl_state_expect(const struct tl_overlay *state, struct tl_state_key key);
struct tl_state_key tl_key_case(const struct tl_id *id);
struct tl_state_key tl_key_debt(const struct tl_id *debt_id);
struct tl_state_key tl_key_author(const struct tl_pubkey *author);
struct tl_state_key tl_key_policy(const struct tl_hash *hash);
struct tl_state_key tl_key_policy_adopted(struct tl_bytes name);
struct tl_state_key tl_key_policies_coming(void);
struct tl_state_key tl_key_law_book(void);
struct tl_state_key tl_key_law_table(const struct tl_hash *hash);
struct tl_state_key tl_key_kpi(void);
struct tl_state_key tl_key_inventory(uint16_t currency, uint8_t owner, uint8_t agency, uint8_t by);
struct tl_state_key tl_key_policy_name(struct tl_bytes name);
struct tl_state_key tl_key_card(struct tl_bytes policy, bool shadow);
struct tl_state_key tl_key_clock(void);
struct tl_state_key tl_key_motion(uint32_t slot);
struct tl_state_key tl_key_guilt(uint8_t kind, uint64_t epoch, uint64_t view, uint8_t member);
struct tl_state_key tl_key_standing(uint32_t member);
struct tl_state_key tl_key_licence(uint32_t member);
/* A payment goes by the hash of its name, SHA-256("tallystick/payment/v1\0" ‖ name). */
void tl_payment_name(struct tl_hash *out, struct tl_bytes payment);
struct tl_state_key tl_key_payment(const struct tl_id *id, const struct tl_hash *name);
struct tl_state_key tl_key_schedule(const struct tl_id *id);
struct tl_state_key tl_key_deal(const struct tl_id *id);
struct tl_state_key tl_key_traces(const struct tl_id *id);
struct tl_state_key tl_key_transit(const struct tl_id *id);
/* period is yyyymm. */
struct tl_state_key tl_key_statement(uint16_t currency, uint32_t receiver, uint32_t owner,
                                     enum tl_remit_mode mode, uint32_t period);
struct tl_state_key tl_key_account(uint16_t currency, uint8_t account, uint8_t member);
struct tl_state_key tl_key_due(int32_t date, const struct tl_id *id);
/* tl_key_due_case is the case a key of tl_key_due is about; gives its day. */
int32_t tl_key_due_case(struct tl_id *id, struct tl_bytes key);
struct tl_state_key tl_key_history(uint64_t leaf);
/* tl_case_parties says who is a party to a case, one bit for each member: its owner, whoever holds
 * it, the agency it is offered to, the buyer it is offered or sold to, and all `bureaus` once it
 * was furnished; also a former furnisher while it needs the case (tl/tradeline.h), and whom a
 * mandate adds (tl/mandate.h).  A guest has its host's bit. */
uint32_t tl_case_parties(const struct tl_case *c, uint32_t bureaus);
/* History values: the leaf before, TL_LEAF_NONE at the first. */
#define TL_LEAF_NONE UINT64_MAX

/* What is not agreed on yet, one of each member at a time: a plan (epoch.h), or a
 * policy (tl_body_policy_propose). */
#define TL_MOTION_FIELDS(FIELD, T)                                                                 \
    FIELD(T, HASH, hash, 0, NULL)                                                                  \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)      /* of the proposal */                               \
    FIELD(T, U32, approvals, UINT32_MAX, NULL) /* bitmap of members */                             \
    FIELD(T, BIN, plan, TL_POLICY_BYTES_MAX, NULL)
TL_DECLARE_RECORD(tl_motion, TL_MOTION_FIELDS)

/* Policies that were adopted and are not in force yet. */
#define TL_COMING_MAX 32u
#define TL_COMING_POLICY_FIELDS(FIELD, T)                                                          \
    FIELD(T, HASH, policy, 0, NULL)                                                                \
    FIELD(T, U64, from_height, UINT64_MAX, NULL)
#define TL_COMING_FIELDS(FIELD, T) FIELD(T, LIST, policies, TL_COMING_MAX, &tl_coming_policy_record)
TL_DECLARE_RECORD(tl_coming_policy, TL_COMING_POLICY_FIELDS)
TL_DECLARE_RECORD(tl_coming, TL_COMING_FIELDS)

/* The ledger's calendar: closed_on is the last day that is over. */
#define TL_CLOCK_FIELDS(FIELD, T)                                                                  \
    FIELD(T, I32, closed_on, 0, NULL)                                                              \
    FIELD(T, I32, worked_on, 0, NULL)     /* all timers due up to it have run */                   \
    FIELD(T, BOOL, work_left, 0, NULL)    /* some due timers have not run yet */                   \
    FIELD(T, U64, leaf, UINT64_MAX, NULL) /* of the last DAY_CLOSE, or TL_LEAF_NONE */             \
    FIELD(T, U64, cases, UINT64_MAX, NULL)                                                         \
    FIELD(T, I32, slice_on, 0, NULL)  /* how far slices of the day have come ... */                \
    FIELD(T, ID, slice_case, 0, NULL) /* ... in the timer index */                                 \
    /* A table of law, a licence or an acceptance came: once the day is over, what the law held    \
     * back is tried.  Those cases are due up to wake_until_on; the next one is wake_case. */      \
    FIELD(T, BOOL, woken, 0, NULL, 14)                                                             \
    FIELD(T, I32, wake_until_on, 0, NULL, 14, TL_DATE_NONE)                                        \
    FIELD(T, I32, wake_on, 0, NULL, 14)                                                            \
    FIELD(T, ID, wake_case, 0, NULL, 14)
TL_DECLARE_RECORD(tl_clock, TL_CLOCK_FIELDS)

/* A payment as it was allocated, so that it can be taken back exactly. */
#define TL_PAID_FIELDS(FIELD, T)                                                                   \
    FIELD(T, I64, principal_minor, 0, NULL)                                                        \
    FIELD(T, I64, interest_minor, 0, NULL)                                                         \
    FIELD(T, I64, fee_minor, 0, NULL)                                                              \
    FIELD(T, I64, cost_minor, 0, NULL)                                                             \
    FIELD(T, I64, tax_minor, 0, NULL)                                                              \
    FIELD(T, I64, unapplied_minor, 0, NULL)                                                        \
    FIELD(T, U32, receiver, TL_PARTY_LAST, NULL)                                                   \
    FIELD(T, BOOL, after_charge_off, 0, NULL)                                                      \
    FIELD(T, BOOL, reversed, 0, NULL)                                                              \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, I32, paid_on, 0, NULL) /* the day it counts from */                                   \
    FIELD(T, U32, earner, TL_PARTY_LAST, NULL)                                                     \
    FIELD(T, ENUM, mode, TL_REMIT_COMBINED, &tl_remit_mode_names)                                  \
    FIELD(T, I64, earning_minor, 0, NULL)                                                          \
    FIELD(T, I64, costs_minor, 0, NULL)                                                            \
    FIELD(T, I64, commission_minor, 0, NULL)                                                       \
    FIELD(T, I32, before_on, 0, NULL) /* the last payment before it: day, leaf, name */            \
    FIELD(T, U64, before_leaf, UINT64_MAX, NULL)                                                   \
    FIELD(T, HASH, before_name, 0, NULL)                                                           \
    /* by its entry: the ledger's day may lag */                                                   \
    FIELD(T, I32, dated_on, 0, NULL, 15, TL_DATE_NONE)                                             \
    FIELD(T, BOOL, not_debit, 0, NULL, 15, 0) /* older rules did not note the method */            \
    FIELD(T, BOOL, by_portal, 0, NULL, 15, 0)                                                      \
    FIELD(T, U32, rate_bp, 10000, NULL, 17, 0)                                                     \
    FIELD(T, I64, attorney_fee_minor, 0, NULL, 17, 0)                                              \
    /* The last day on which it has not cleared, and the month of its statement; 0: it needs none  \
     */                                                                                            \
    FIELD(T, I32, clears_on, 0, NULL, 17, 0)                                                       \
    FIELD(T, U32, period, 999912, NULL, 17, 0)                                                     \
    FIELD(T, U32, placement, UINT32_MAX, NULL, 18, 0) /* the number of the one it came under */    \
    /* What it adds to an agency's recovery (tl/tiers.h); without a tier it adds nothing */        \
    FIELD(T, U64, tier, UINT64_MAX, NULL, 18, 0)                                                   \
    FIELD(T, U32, tier_agency, TL_PARTY_LAST, NULL, 18, 0)                                         \
    FIELD(T, U32, placed_month, UINT32_MAX, NULL, 18, 0)                                           \
    FIELD(T, U32, counted_month, UINT32_MAX, NULL, 18, 0)                                          \
    FIELD(T, I64, counted_minor, 0, NULL, 18, 0)                                                   \
    FIELD(T, U16, attorney_fee_bp, 10000, NULL, 18, 0)
TL_DECLARE_RECORD(tl_paid, TL_PAID_FIELDS)

/* What was owed when a rule charged, escalated, offered or wrote off, or when only money kept it
 * from charging (done: no): a fact that comes late is judged by it.  The last ones are kept. */
#define TL_TRACES_MAX 16u
#define TL_TRACE_FIELDS(FIELD, T)                                                                  \
    FIELD(T, U8, rule, TL_RULES_MAX - 1u, NULL)                                                    \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, BOOL, done, 0, NULL)                                                                  \
    FIELD(T, ENUM, stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names) /* before it */                 \
    FIELD(T, I32, due_on, 0, NULL)                                                                 \
    FIELD(T, I64, amount_minor, 0, NULL) /* what it charged */                                     \
    FIELD(T, I64, principal_minor, 0, NULL)                                                        \
    FIELD(T, I64, interest_minor, 0, NULL)                                                         \
    FIELD(T, I64, fee_minor, 0, NULL)                                                              \
    FIELD(T, I64, cost_minor, 0, NULL)                                                             \
    FIELD(T, I64, tax_minor, 0, NULL)                                                              \
    FIELD(T, I64, paid_minor, 0, NULL)                                                             \
    FIELD(T, I64, advance_minor, 0, NULL)                                                          \
    FIELD(T, U16, parts, TL_SCHEDULE_ROWS_MAX, NULL)                                               \
    FIELD(T, U16, parts_due, TL_SCHEDULE_ROWS_MAX, NULL)                                           \
    FIELD(T, I64, unscheduled_minor, 0, NULL, 15, 0)
#define TL_TRACES_FIELDS(FIELD, T) FIELD(T, LIST, traces, TL_TRACES_MAX, &tl_trace_record)
TL_DECLARE_RECORD(tl_trace, TL_TRACE_FIELDS)
TL_DECLARE_RECORD(tl_traces, TL_TRACES_FIELDS)

/* Credit that other cases gave and this one has not taken yet. */
#define TL_TRANSIT_FIELDS(FIELD, T)                                                                \
    FIELD(T, U16, currency, 999, NULL)                                                             \
    FIELD(T, I64, amount_minor, 0, NULL)
TL_DECLARE_RECORD(tl_transit, TL_TRANSIT_FIELDS)

/* A month between whoever received money and the debts' owner. */
#define TL_STATEMENT_FIELDS(FIELD, T)                                                              \
    FIELD(T, I64, held_minor, 0, NULL)                                                             \
    FIELD(T, I64, direct_minor, 0, NULL)                                                           \
    FIELD(T, I64, held_commission_minor, 0, NULL)                                                  \
    FIELD(T, I64, direct_commission_minor, 0, NULL)                                                \
    FIELD(T, I64, costs_minor, 0, NULL)                                                            \
    FIELD(T, U32, payments, UINT32_MAX, NULL)                                                      \
    FIELD(T, BOOL, settled, 0, NULL)                                                               \
    FIELD(T, I64, invoice_minor, 0, NULL) /* the creditor's debt when it was settled */            \
    FIELD(T, I64, invoice_paid_minor, 0, NULL)                                                     \
    FIELD(T, BOOL, received, 0, NULL, 15)      /* the owner has confirmed the remittance */        \
    FIELD(T, I64, trust_minor, 0, NULL, 17, 0) /* what it adds to the money kept for debtors */    \
    FIELD(T, I32, clears_on, 0, NULL, 17, 0) /* it is not settled until that day is over; 0: none  \
                                              */
TL_DECLARE_RECORD(tl_statement, TL_STATEMENT_FIELDS)

/* A debt that was sold: what its next case may not forget. */
#define TL_DEBT_BYTES_MAX 1024u
#define TL_SALES_MAX      32u /* of one debt, buybacks included */
#define TL_DEBT_FIELDS(FIELD, T)                                                                   \
    FIELD(T, ID, case_id, 0, NULL) /* the seller's */                                              \
    FIELD(T, U8, seller, TL_MEMBERS_MAX - 1u, NULL)                                                \
    FIELD(T, U8, buyer, TL_MEMBERS_MAX - 1u, NULL)                                                 \
    FIELD(T, I32, commenced_on, 0, NULL)                                                           \
    FIELD(T, I64, balance_minor, 0, NULL)                                                          \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, I32, waived_on, 0, NULL) /* 12 CFR 1026.5(b)(2)(i) binds a buyer too */               \
    FIELD(T, BOOL, suit_barred, 0, NULL)                                                           \
    FIELD(T, BOOL, opened, 0, NULL) /* the buyer has its case */                                   \
    /* The balance by bucket, as tl_body_fee; empty if older rules sold the debt */                \
    FIELD(T, LIST, buckets, TL_BUCKETS, &tl_body_fee_record, 18)                                   \
    FIELD(T, I32, accrued_on, 0, NULL, 18, TL_DATE_NONE) /* the seller booked interest up to it */ \
    FIELD(T, I32, due_on, 0, NULL, 18, TL_DATE_NONE)                                               \
    FIELD(T, I64, judged_left_minor, 0, NULL, 18, 0)                                               \
    FIELD(T, I64, unscheduled_minor, 0, NULL, 18, 0)                                               \
    /* The ids of the cases that were sold before `case_id`, oldest first */                       \
    FIELD(T, BIN, earlier, (TL_SALES_MAX - 1u) * TL_ID_BYTES, NULL, 18)                            \
    FIELD(T, ID, bought_case, 0, NULL, 18) /* the buyer's; zero until it is opened */
TL_DECLARE_RECORD(tl_debt, TL_DEBT_FIELDS)

/* An agency's standing acceptance: the spans of days it holds for. */
#define TL_SPAN_FIELDS(FIELD, T)                                                                   \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL) /* last day; TL_DATE_MAX: open */                             \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)
#define TL_STANDING_FIELDS(FIELD, T) FIELD(T, LIST, spans, 64, &tl_span_record)
TL_DECLARE_RECORD(tl_span, TL_SPAN_FIELDS)
TL_DECLARE_RECORD(tl_standing, TL_STANDING_FIELDS)

/* The parts of a deal that are listed, in order.  Of the interest in them that of the
 * first `billed` parts has been charged; it runs at rate_bp, so many periods a year. */
#define TL_DEAL_PART_FIELDS(FIELD, T)                                                              \
    FIELD(T, I32, due_on, 0, NULL)                                                                 \
    FIELD(T, I64, amount_minor, 0, NULL)                                                           \
    FIELD(T, I64, interest_minor, 0, NULL) /* in it */
#define TL_DEAL_PARTS_FIELDS(FIELD, T)                                                             \
    FIELD(T, U16, billed, TL_DEAL_PARTS_MAX, NULL)                                                 \
    FIELD(T, U32, rate_bp, 1000000, NULL)                                                          \
    FIELD(T, U16, periods, 366, NULL)                                                              \
    FIELD(T, LIST, parts, TL_DEAL_PARTS_MAX, &tl_deal_part_record)
TL_DECLARE_RECORD(tl_deal_part, TL_DEAL_PART_FIELDS)
TL_DECLARE_RECORD(tl_deal_parts, TL_DEAL_PARTS_FIELDS)

/* Where a member is licensed to collect, and until when. */
#define TL_LICENCES_MAX 64u
#define TL_LICENCE_FIELDS(FIELD, T)                                                                \
    FIELD(T, STR, area, 8, NULL)                                                                   \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)
#define TL_LICENCES_FIELDS(FIELD, T) FIELD(T, LIST, licences, TL_LICENCES_MAX, &tl_licence_record)
/* The last statement of what one member has placed with another, by one of them. */
#define TL_INVENTORY_FIELDS(FIELD, T)                                                              \
    FIELD(T, I32, on, 0, NULL)                                                                     \
    FIELD(T, U32, cases, UINT32_MAX, NULL)                                                         \
    FIELD(T, I64, total_minor, 0, NULL)                                                            \
    FIELD(T, HASH, root, 0, NULL)
TL_DECLARE_RECORD(tl_inventory, TL_INVENTORY_FIELDS)
/* What is counted; `month` is the last that was said in a KPI_SNAPSHOT. */
TL_DECLARE_RECORD(tl_kpi, TL_KPI_COUNTS)
TL_DECLARE_RECORD(tl_licence, TL_LICENCE_FIELDS)
TL_DECLARE_RECORD(tl_licences, TL_LICENCES_FIELDS)

#endif
