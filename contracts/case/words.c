/* The words of cases, policies and books, and their records. */
#include "tl/books.h"
#include "tl/next_step.h"
#include "tl/policy.h"
#include "tl/record_unrolled.h"

#define WORDS(name, ...)                                                                           \
    static const char *const name##_words[] = {__VA_ARGS__};                                       \
    const struct tl_names name##_names = {name##_words,                                            \
                                          sizeof name##_words / sizeof name##_words[0]};

WORDS(tl_open_regime, "contract", "fdcpa", "fcra_direct", "fcra_acdv", "fcba", "commercial",
      "appeal", "fcba_told")
WORDS(tl_placement, "none", "offered", "placed")
WORDS(tl_deal, "none", "settlement_offered", "plan_offered", "settlement", "plan")
WORDS(tl_deal_step, "week", "fortnight", "month", "listed")
WORDS(tl_legal, "none", "released", "filed", "judged", "satisfied", "dismissed")
WORDS(tl_aside, "none", "policy", "all")
WORDS(tl_reporting, "none", "eligible", "furnished")
WORDS(tl_class, "contact", "escalate", "place", "sell", "sue", "furnish", "interest", "charge_off",
      "fee", "none", "erase")
WORDS(tl_trigger, "timer", "facts", "both", "asked")
WORDS(tl_again, "false", "last", "true")
WORDS(tl_op, "<", "<=", "=", "!=", ">=", ">")
WORDS(tl_action, "set_stage", "assess_fee", "action_due", "offer_placement", "recall_placement",
      "furnish_eligible", "charge_off", "alert", "permit_suit", "permit_settlement", "permit_plan",
      "permit_erasure", "score", "announce_recall")
WORDS(tl_next, "none", "task", "placement", "recall_notice", "recall", "charge_off")
WORDS(tl_next_owner, "member", "person", "contract")
WORDS(tl_wait_reason, "none", "ended", "dispute", "hold", "promise", "plan", "settlement", "task",
      "deadline", "agency_answer", "with_agency", "suit", "blocked", "below_minimum", "no_due_date",
      "installment", "no_rule", "set_aside", "payment_on_way", "credit", "books")
WORDS(tl_fee, "flat", "percent", "tariff")
WORDS(tl_commission_kind, "flat", "tiers", "brackets")
WORDS(tl_account, NULL, "receivable", "cash", "unapplied", "principal", "interest", "fee", "cost",
      "tax", "adjustment", "loss", "recovery", "memo", "memo_contra", "sold", "due_from", "trust",
      "commission_expense", "payable", "agency_due", "commission_income", "advanced", "unexplained",
      "customer_credit", "credit_in_transit")

#define X(code, word, kind) word,
WORDS(tl_feature, TL_FEATURE_TABLE(X))
#undef X

TL_DEFINE_RECORD(tl_segment, TL_SEGMENT_FIELDS)
TL_DEFINE_RECORD(tl_credit, TL_CREDIT_FIELDS)
TL_DEFINE_RECORD(tl_movement, TL_MOVEMENT_FIELDS)
TL_DEFINE_RECORD(tl_list_row, TL_LIST_ROW_FIELDS)
TL_DEFINE_RECORD(tl_transit, TL_TRANSIT_FIELDS)
TL_DEFINE_RECORD(tl_statement, TL_STATEMENT_FIELDS)
TL_DEFINE_RECORD(tl_open_dispute, TL_OPEN_DISPUTE_FIELDS)
TL_DEFINE_UNROLLED_RECORD(tl_rule_use, TL_RULE_USE_FIELDS)
TL_DEFINE_RECORD(tl_placed, TL_PLACED_FIELDS)
/* NOLINTNEXTLINE(readability-function-size): a statement for each field */
TL_DEFINE_UNROLLED_RECORD(tl_case, TL_CASE_FIELDS)
TL_DEFINE_RECORD(tl_case_stood, TL_CASE_STOOD_FIELDS)
TL_DEFINE_RECORD(tl_clock, TL_CLOCK_FIELDS)
TL_DEFINE_RECORD(tl_paid, TL_PAID_FIELDS)
TL_DEFINE_RECORD(tl_debt, TL_DEBT_FIELDS)
TL_DEFINE_RECORD(tl_span, TL_SPAN_FIELDS)
TL_DEFINE_RECORD(tl_standing, TL_STANDING_FIELDS)
TL_DEFINE_RECORD(tl_deal_shift, TL_DEAL_SHIFT_FIELDS)
TL_DEFINE_RECORD(tl_started, TL_STARTED_FIELDS)
TL_DEFINE_RECORD(tl_deal_part, TL_DEAL_PART_FIELDS)
TL_DEFINE_RECORD(tl_deal_parts, TL_DEAL_PARTS_FIELDS)
TL_DEFINE_RECORD(tl_trace, TL_TRACE_FIELDS)
TL_DEFINE_RECORD(tl_traces, TL_TRACES_FIELDS)
TL_DEFINE_RECORD(tl_account, TL_ACCOUNT_FIELDS)
TL_DEFINE_RECORD(tl_inventory, TL_INVENTORY_FIELDS)
TL_DEFINE_RECORD(tl_kpi, TL_KPI_COUNTS)
TL_DEFINE_RECORD(tl_coming_policy, TL_COMING_POLICY_FIELDS)
TL_DEFINE_RECORD(tl_coming, TL_COMING_FIELDS)
TL_DEFINE_RECORD(tl_licence, TL_LICENCE_FIELDS)
TL_DEFINE_RECORD(tl_licences, TL_LICENCES_FIELDS)
