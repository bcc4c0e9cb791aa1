/* The reports that a book gives: what it is asked, and how the answer is called.
 *
 * Each figure is defined in book/figures.sql, once. */
#include "report.h"

static const struct tl_column ageing_columns[] = {
    {"currency", "currency", TL_COLUMN_TEXT},
    {"band", "days past due", TL_COLUMN_TEXT},
    {"cases", "cases", TL_COLUMN_NUMBER},
    {"owed_minor", "owed", TL_COLUMN_MONEY},
    {"principal_minor", "principal", TL_COLUMN_MONEY},
    {"charged_off", "charged off", TL_COLUMN_NUMBER},
    {"charged_off_minor", "owed of these", TL_COLUMN_MONEY},
    TL_COLUMN_END};

static const struct tl_question ageing_questions[] = {{NULL, "SELECT * FROM ageing", false},
                                                      {NULL, NULL, false}};

const struct tl_report tl_report_ageing = {"ageing", "what is owed, by days past due",
                                           ageing_columns, ageing_questions, NULL};

static const struct tl_column vintage_columns[] = {
    {"month", "placed in", TL_COLUMN_TEXT},
    {"agency", "agency", TL_COLUMN_TEXT},
    {"currency", "currency", TL_COLUMN_TEXT},
    {"cases", "cases", TL_COLUMN_NUMBER},
    {"paying", "that paid", TL_COLUMN_NUMBER},
    {"recalled", "recalled", TL_COLUMN_NUMBER},
    {"placed_minor", "placed", TL_COLUMN_MONEY},
    {"within_30_minor", "in 30 days", TL_COLUMN_MONEY},
    {"within_60_minor", "in 60", TL_COLUMN_MONEY},
    {"within_90_minor", "in 90", TL_COLUMN_MONEY},
    {"within_180_minor", "in 180", TL_COLUMN_MONEY},
    {"collected_minor", "collected", TL_COLUMN_MONEY},
    {"recovery_bp", "recovery, bp", TL_COLUMN_NUMBER},
    TL_COLUMN_END_KEEP("month agency collected_minor recovery_bp placed_minor cases")};

static const struct tl_question vintage_questions[] = {{NULL, "SELECT * FROM vintage", false},
                                                       {NULL, NULL, false}};

const struct tl_report tl_report_vintage = {"vintage",
                                            "what agencies recovered, by month of placement",
                                            vintage_columns, vintage_questions, NULL};

static const struct tl_column times_columns[] = {
    {"debt_class", "debt class", TL_COLUMN_TEXT},
    {"product", "product", TL_COLUMN_TEXT},
    {"currency", "currency", TL_COLUMN_TEXT},
    {"payments", "payments", TL_COLUMN_NUMBER},
    {"collected_minor", "collected", TL_COLUMN_MONEY},
    {"average_days", "days after due, by amount", TL_COLUMN_NUMBER},
    {"paying_cases", "paying cases", TL_COLUMN_NUMBER},
    {"first_payment_days", "days to first payment", TL_COLUMN_NUMBER},
    TL_COLUMN_END};

static const struct tl_question collection_time_questions[] = {
    {NULL, "SELECT * FROM collection_time", false}, {NULL, NULL, false}};

const struct tl_report tl_report_collection_time = {"collection-time",
                                                    "days from due to paid, weighted by amount",
                                                    times_columns, collection_time_questions, NULL};

static const struct tl_column promises_columns[] = {
    {"kind", "kind", TL_COLUMN_TEXT},
    {"party", "taken or offered by", TL_COLUMN_TEXT},
    {"made", "made", TL_COLUMN_NUMBER},
    {"accepted", "accepted", TL_COLUMN_NUMBER},
    {"kept", "kept", TL_COLUMN_NUMBER},
    {"broken", "broken", TL_COLUMN_NUMBER},
    {"open", "open", TL_COLUMN_NUMBER},
    {"kept_bp", "kept, bp", TL_COLUMN_NUMBER},
    {"amount_minor", "amount", TL_COLUMN_MONEY},
    TL_COLUMN_END_KEEP("kind party made kept broken amount_minor kept_bp")};

static const struct tl_question promises_questions[] = {{NULL, "SELECT * FROM promises", false},
                                                        {NULL, NULL, false}};

const struct tl_report tl_report_promises = {"promises",
                                             "promises, settlements and plans: made, kept, broken",
                                             promises_columns, promises_questions, NULL};

static const struct tl_column disputes_columns[] = {
    {"regime", "regime", TL_COLUMN_TEXT},
    {"reason", "reason", TL_COLUMN_TEXT},
    {"opened", "opened", TL_COLUMN_NUMBER},
    {"open", "open", TL_COLUMN_NUMBER},
    {"open_7", "to 7 days", TL_COLUMN_NUMBER},
    {"open_30", "to 30", TL_COLUMN_NUMBER},
    {"open_over_30", "over 30", TL_COLUMN_NUMBER},
    {"oldest_days", "oldest, days", TL_COLUMN_NUMBER},
    {"answered", "answered", TL_COLUMN_NUMBER},
    {"rejected", "rejected", TL_COLUMN_NUMBER},
    {"upheld_part", "in part", TL_COLUMN_NUMBER},
    {"upheld_full", "upheld", TL_COLUMN_NUMBER},
    {"withdrawn", "withdrawn", TL_COLUMN_NUMBER},
    {"average_days", "days to answer", TL_COLUMN_NUMBER},
    TL_COLUMN_END_KEEP("reason opened open oldest_days answered average_days")};

static const struct tl_question disputes_questions[] = {{NULL, "SELECT * FROM disputes", false},
                                                        {NULL, NULL, false}};

const struct tl_report tl_report_disputes = {"disputes",
                                             "disputes open, by age, and how they were answered",
                                             disputes_columns, disputes_questions, NULL};

static const struct tl_column violations_columns[] = {
    {"rule", "rule", TL_COLUMN_TEXT},
    {"party", "party", TL_COLUMN_TEXT},
    {"about", "by an entry", TL_COLUMN_TEXT},
    {"violations", "violations", TL_COLUMN_NUMBER},
    {"contacts", "its contacts", TL_COLUMN_NUMBER},
    {"per_10000_contacts", "per 10,000", TL_COLUMN_NUMBER},
    {"first_on", "first", TL_COLUMN_TEXT},
    {"last_on", "last", TL_COLUMN_TEXT},
    {"why", "why", TL_COLUMN_TEXT},
    TL_COLUMN_END_KEEP("rule party violations why")};

static const struct tl_question violations_questions[] = {{NULL, "SELECT * FROM violations", false},
                                                          {NULL, NULL, false}};

const struct tl_report tl_report_violations = {"violations", "violations by rule and party",
                                               violations_columns, violations_questions, NULL};

static const struct tl_column productivity_columns[] = {
    {"actor", "actor", TL_COLUMN_TEXT},
    {"agency", "agency", TL_COLUMN_TEXT},
    {"strategy", "strategy", TL_COLUMN_TEXT},
    {"segment", "segment", TL_COLUMN_TEXT},
    {"currency", "currency", TL_COLUMN_TEXT},
    {"entries", "entries", TL_COLUMN_NUMBER},
    {"contacts", "contacts", TL_COLUMN_NUMBER},
    {"conversations", "right person", TL_COLUMN_NUMBER},
    {"inbound", "inbound", TL_COLUMN_NUMBER},
    {"promises", "promises", TL_COLUMN_NUMBER},
    {"payments", "payments", TL_COLUMN_NUMBER},
    {"received_minor", "received", TL_COLUMN_MONEY},
    {"cases", "cases", TL_COLUMN_NUMBER},
    {"charged_minor", "charged", TL_COLUMN_MONEY},
    {"paid_minor", "paid", TL_COLUMN_MONEY},
    {"liquidation_bp", "paid, bp", TL_COLUMN_NUMBER},
    {"owed_minor", "owed", TL_COLUMN_MONEY},
    {"paid_cases", "paid up", TL_COLUMN_NUMBER},
    {"settled", "settled", TL_COLUMN_NUMBER},
    {"charged_off", "charged off", TL_COLUMN_NUMBER},
    {"disputed_bp", "disputed, bp", TL_COLUMN_NUMBER},
    {"violations", "violations", TL_COLUMN_NUMBER},
    TL_COLUMN_END};

static const struct tl_question productivity_questions[] = {
    {"actor", "SELECT * FROM productivity", false},
    {"agency", "SELECT * FROM productivity_by_agency", false},
    {"strategy", "SELECT * FROM productivity_by_strategy", false},
    {"segment", "SELECT * FROM productivity_by_segment", false},
    {NULL, NULL, false}};

const struct tl_report tl_report_productivity = {
    "productivity", "what was done and what came in, --by actor, agency or strategy",
    productivity_columns, productivity_questions, NULL};

static const struct tl_column timers_columns[] = {
    {"due_on", "due on", TL_COLUMN_TEXT},       {"in_days", "in days", TL_COLUMN_NUMBER},
    {"case", "case", TL_COLUMN_TEXT},           {"what", "what", TL_COLUMN_TEXT},
    {"citation", "because of", TL_COLUMN_TEXT}, TL_COLUMN_END_KEEP("due_on case what")};

static const struct tl_question timers_questions[] = {
    {NULL,
     "SELECT due_on, in_days, case_id AS \"case\", what, citation FROM timers WHERE due_on <= ?",
     true},
    {NULL, NULL, false}};

const struct tl_report tl_report_timers = {"timers",
                                           "what falls due in the next days, case by case",
                                           timers_columns, timers_questions, NULL};

static const struct tl_column held_columns[] = {
    {"since", "since", TL_COLUMN_TEXT},       {"case", "case", TL_COLUMN_TEXT},
    {"place", "place", TL_COLUMN_TEXT},       {"what", "held back", TL_COLUMN_TEXT},
    {"law", "law", TL_COLUMN_TEXT},           {"why", "why", TL_COLUMN_TEXT},
    {"tried", "last tried", TL_COLUMN_TEXT},  {"state", "state", TL_COLUMN_TEXT},
    TL_COLUMN_END_KEEP("case why what since")};

static const struct tl_question held_questions[] = {
    {NULL, "SELECT since, case_id AS \"case\", place, what, law, why, tried, state FROM held",
     false},
    {NULL, NULL, false}};

const struct tl_report tl_report_held = {"held", "what was due and is held back, and by what",
                                         held_columns, held_questions, NULL};
