/* The reports that are views of the reporting database; reporting/figures.sql defines their
 * figures. */
#include "report.h"

#define DAYS (TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK)

static const struct tl_column delinquency_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("band", "days past due", WORD, .rank = 1),
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
    TL_COLUMN("principal_minor", "principal", MONEY),
    TL_COLUMN("charged_off", "charged off", NUMBER),
    TL_COLUMN("charged_off_minor", "charged-off balance", MONEY),
    TL_COLUMN_END};

static const struct tl_shape delinquency_shape =
    TL_REPORT_SHAPE("delinquency", "Delinquency", delinquency_columns);
static const struct tl_report_query delinquency = {"SELECT * FROM ageing", &delinquency_shape};
const struct tl_report tl_report_delinquency = {
    {"delinquency", "open debts in the bands of roll rates and credit reports",
     TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    &delinquency,
    tl_report_run_delinquency};

static const struct tl_column collected_columns[] = {
    TL_COLUMN("month", "month", TEXT, .rank = 1),
    TL_COLUMN("received_by", "received by", MEMBER, .rank = 3),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 2),
    TL_COLUMN("reversed_minor", "returned", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("refunded_minor", "refunded", MONEY),
    TL_COLUMN("unexplained_decrease_minor", "unexplained decrease", MONEY, .rank = 4),
    TL_COLUMN("unexplained_increase_minor", "increase", MONEY),
    TL_COLUMN_END};

static const struct tl_shape collected_shape =
    TL_REPORT_SHAPE("collected", "Money collected", collected_columns);
static const struct tl_report_query collected = {"SELECT * FROM collected", &collected_shape};
const struct tl_report tl_report_collected = {
    {"collected", "money collected by month and by who received it", DAYS},
    &collected,
    tl_report_from_book};

static const struct tl_column vintage_columns[] = {
    TL_COLUMN("month", "placed in", TEXT, .rank = 1),
    TL_COLUMN("agency", "agency", MEMBER, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("cases", "cases", NUMBER, .rank = 6),
    TL_COLUMN("paying", "paying", NUMBER),
    TL_COLUMN("recalled", "recalled", NUMBER),
    TL_COLUMN("placed_minor", "placed", MONEY, .rank = 5),
    TL_COLUMN("within_30_minor", "in 30 days", MONEY),
    TL_COLUMN("within_60_minor", "in 60", MONEY),
    TL_COLUMN("within_90_minor", "in 90", MONEY),
    TL_COLUMN("within_180_minor", "in 180", MONEY),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 3),
    TL_COLUMN("recovery_bp", "recovery", RATE, .rank = 4),
    TL_COLUMN_END};

static const struct tl_shape vintage_shape =
    TL_REPORT_SHAPE("vintage", "Recovery by placement month", vintage_columns);
static const struct tl_report_query vintage = {"SELECT * FROM vintage", &vintage_shape};
const struct tl_report tl_report_vintage = {
    {"vintage", "agency recoveries by placement month", DAYS}, &vintage, tl_report_from_book};

static const struct tl_column collection_time_columns[] = {
    TL_COLUMN("debt_class", "debt class", WORD),
    TL_COLUMN("product", "product", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY),
    TL_COLUMN("average_days", "weighted days to pay", NUMBER),
    TL_COLUMN("paying_cases", "paying cases", NUMBER),
    TL_COLUMN("first_payment_days", "days to first payment", NUMBER),
    TL_COLUMN_END};

static const struct tl_shape collection_time_shape =
    TL_REPORT_SHAPE("collection-time", "Collection time", collection_time_columns);
static const struct tl_report_query collection_time = {"SELECT * FROM collection_time",
                                                       &collection_time_shape};
const struct tl_report tl_report_collection_time = {
    {"collection-time", "days from due date to payment", DAYS},
    &collection_time,
    tl_report_from_book};

static const struct tl_column promises_columns[] = {
    TL_COLUMN("kind", "type", WORD, .rank = 1),
    TL_COLUMN("party", "taken or offered by", MEMBER, .rank = 2),
    TL_COLUMN("made", "made", NUMBER, .rank = 3),
    TL_COLUMN("accepted", "accepted", NUMBER),
    TL_COLUMN("kept", "kept", NUMBER, .rank = 4),
    TL_COLUMN("broken", "broken", NUMBER, .rank = 5),
    TL_COLUMN("open", "open", NUMBER),
    TL_COLUMN("kept_bp", "kept rate", RATE, .rank = 7),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 6),
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 8),
    TL_COLUMN_END};

static const struct tl_shape promises_shape =
    TL_REPORT_SHAPE("promises", "Promises and arrangements", promises_columns);
static const struct tl_report_query promises = {"SELECT * FROM promises", &promises_shape};
const struct tl_report tl_report_promises = {
    {"promises", "promises, settlements and plans: made, kept, broken", DAYS},
    &promises,
    tl_report_from_book};

static const struct tl_column disputes_columns[] = {
    TL_COLUMN("regime", "regime", WORD),
    TL_COLUMN("reason", "reason", TEXT, .rank = 1),
    TL_COLUMN("opened", "opened", NUMBER, .rank = 2),
    TL_COLUMN("open", "open", NUMBER, .rank = 3),
    TL_COLUMN("open_7", "0-7 days", NUMBER),
    TL_COLUMN("open_30", "8-30", NUMBER),
    TL_COLUMN("open_over_30", "over 30", NUMBER),
    TL_COLUMN("oldest_days", "oldest, days", NUMBER, .rank = 4),
    TL_COLUMN("answered", "answered", NUMBER, .rank = 5),
    TL_COLUMN("rejected", "rejected", NUMBER),
    TL_COLUMN("upheld_part", "partly upheld", NUMBER),
    TL_COLUMN("upheld_full", "upheld", NUMBER),
    TL_COLUMN("withdrawn", "withdrawn", NUMBER),
    TL_COLUMN("average_days", "days to answer", NUMBER, .rank = 6),
    TL_COLUMN("verified", "verified", NUMBER),
    TL_COLUMN("modified", "modified", NUMBER),
    TL_COLUMN("deleted", "deleted", NUMBER),
    TL_COLUMN("deleted_fraud", "as fraud", NUMBER),
    TL_COLUMN("unverified", "not in time", NUMBER),
    TL_COLUMN_END};

static const struct tl_shape disputes_shape =
    TL_REPORT_SHAPE("disputes", "Disputes", disputes_columns);
static const struct tl_report_query disputes = {"SELECT * FROM disputes", &disputes_shape};
const struct tl_report tl_report_disputes = {
    {"disputes", "open disputes by age, and outcomes", DAYS}, &disputes, tl_report_from_book};

static const struct tl_column violations_columns[] = {
    TL_COLUMN("rule", "rule", TEXT, .rank = 1),
    TL_COLUMN("party", "party", MEMBER, .rank = 2),
    TL_COLUMN("about", "entry type", WORD),
    TL_COLUMN("violations", "violations", NUMBER, .rank = 3),
    TL_COLUMN("contacts", "contacts", NUMBER),
    TL_COLUMN("per_10000_contacts", "per 10,000", NUMBER),
    TL_COLUMN("first_on", "first", DATE),
    TL_COLUMN("last_on", "last", DATE),
    TL_COLUMN("why", "reason", TEXT, .rank = 4),
    TL_COLUMN_END};

static const struct tl_shape violations_shape =
    TL_REPORT_SHAPE("violations", "Violations", violations_columns);
static const struct tl_report_query violations = {"SELECT * FROM violations", &violations_shape};
const struct tl_report tl_report_violations = {
    {"violations", "violations by rule and party", DAYS}, &violations, tl_report_from_book};

static const struct tl_column timers_columns[] = {
    TL_COLUMN("due_on", "due on", DATE, .rank = 1),
    TL_COLUMN("in_days", "in days", NUMBER),
    TL_COLUMN("case", "case", CASE, .rank = 2),
    TL_COLUMN("what", "what", TEXT, .rank = 3),
    TL_COLUMN("citation", "citation", TEXT),
    TL_COLUMN("number", "client account number", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN_END};

static const struct tl_shape timers_shape = TL_REPORT_SHAPE("timers", "Timers", timers_columns);
static const struct tl_report_query timers = {
    "SELECT due_on, in_days, case_id AS \"case\", what, citation FROM timers WHERE due_on BETWEEN"
    " (SELECT since FROM asked) AND (SELECT until FROM asked) ORDER BY due_on, case_id, what",
    &timers_shape};
const struct tl_report tl_report_timers = {
    {"timers", "what falls due soon, case by case", DAYS | TL_REPORT_TAKES_WITHIN},
    &timers,
    tl_report_from_book};

static const struct tl_column held_columns[] = {
    TL_COLUMN("since", "since", DATE, .rank = 4),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("place", "jurisdiction", TEXT),
    TL_COLUMN("what", "blocked step", TEXT, .rank = 3),
    TL_COLUMN("law", "rule", TEXT),
    TL_COLUMN("why", "reason", TEXT, .rank = 2),
    TL_COLUMN("tried", "last tried", DATE),
    TL_COLUMN("state", "status", TEXT),
    TL_COLUMN("number", "client account number", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN_END};

static const struct tl_shape held_shape = TL_REPORT_SHAPE("held", "Blocked steps", held_columns);
static const struct tl_report_query held = {
    "SELECT since, case_id AS \"case\", place, what, law, why, tried, state FROM held",
    &held_shape};
const struct tl_report tl_report_held = {
    {"held", "policy steps that a compliance rule blocks", TL_REPORT_TAKES_BOOK},
    &held,
    tl_report_from_book};

/* ---- productivity ---- */

#define ACTIVITY_COLUMNS                                                                           \
    TL_COLUMN("currency", "currency", CURRENCY), TL_COLUMN("entries", "entries", NUMBER),          \
        TL_COLUMN("contacts", "contacts", NUMBER, .rank = 3),                                      \
        TL_COLUMN("conversations", "right party", NUMBER),                                         \
        TL_COLUMN("inbound", "inbound", NUMBER), TL_COLUMN("promises", "promises", NUMBER),        \
        TL_COLUMN("payments", "payments", NUMBER),                                                 \
        TL_COLUMN("received_minor", "received", MONEY, .rank = 2),                                 \
        TL_COLUMN("violations", "violations", NUMBER), TL_COLUMN_END

#define OUTCOME_COLUMNS                                                                            \
    TL_COLUMN("currency", "currency", CURRENCY), TL_COLUMN("cases", "cases", NUMBER, .rank = 3),   \
        TL_COLUMN("charged_minor", "charged", MONEY),                                              \
        TL_COLUMN("paid_minor", "paid", MONEY, .rank = 4),                                         \
        TL_COLUMN("liquidation_bp", "liquidation", RATE, .rank = 5),                               \
        TL_COLUMN("owed_minor", "owed", MONEY), TL_COLUMN("paid_cases", "paid in full", NUMBER),   \
        TL_COLUMN("settled", "settled", NUMBER), TL_COLUMN("charged_off", "charged off", NUMBER),  \
        TL_COLUMN("disputed", "disputed cases", NUMBER, .in = TL_IN_JSON),                         \
        TL_COLUMN("disputed_bp", "disputed", RATE), TL_COLUMN("violations", "violations", NUMBER), \
        TL_COLUMN_END

static const struct tl_column actor_columns[] = {TL_COLUMN("actor", "actor", MEMBER, .rank = 1),
                                                 ACTIVITY_COLUMNS};
static const struct tl_column agency_columns[] = {TL_COLUMN("agency", "agency", MEMBER, .rank = 1),
                                                  ACTIVITY_COLUMNS};
static const struct tl_column strategy_columns[] = {
    TL_COLUMN("strategy", "strategy", TEXT, .rank = 1), OUTCOME_COLUMNS};
static const struct tl_column segment_columns[] = {
    TL_COLUMN("strategy", "strategy", TEXT, .rank = 1),
    TL_COLUMN("segment", "segment", TEXT, .rank = 2), OUTCOME_COLUMNS};

static const struct tl_shape productivity_shapes[] = {
    TL_REPORT_SHAPE("productivity.actor", "Productivity by actor", actor_columns),
    TL_REPORT_SHAPE("productivity.agency", "Productivity by agency", agency_columns),
    TL_REPORT_SHAPE("productivity.strategy", "Productivity by strategy", strategy_columns),
    TL_REPORT_SHAPE("productivity.segment", "Productivity by segment", segment_columns),
};

static const struct tl_report_query productivity[] = {
    {"SELECT * FROM productivity", &productivity_shapes[0]},
    {"SELECT * FROM productivity_by_agency", &productivity_shapes[1]},
    {"SELECT * FROM productivity_by_strategy", &productivity_shapes[2]},
    {"SELECT * FROM productivity_by_segment", &productivity_shapes[3]}};

const struct tl_report tl_report_productivity = {
    {"productivity", "work done and money received", DAYS | TL_REPORT_TAKES_BY},
    productivity,
    tl_report_from_book};
