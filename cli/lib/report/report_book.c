/* The reports that a book gives: what it is asked, and how the answer is called.
 *
 * Each figure is defined in book/figures.sql, once. */
#include "report.h"

static const struct tl_column ageing_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("band", "days past due", TEXT),
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("principal_minor", "principal", MONEY),
    TL_COLUMN("charged_off", "charged off", NUMBER),
    TL_COLUMN("charged_off_minor", "owed of these", MONEY),
    TL_COLUMN_END};

static const struct tl_question ageing_questions[] = {{NULL, "SELECT * FROM ageing", false},
                                                      {NULL, NULL, false}};

const struct tl_report tl_report_ageing = {"ageing", "what is owed, by days past due",
                                           ageing_columns, ageing_questions, NULL};

static const struct tl_column vintage_columns[] = {
    TL_COLUMN("month", "placed in", TEXT, .rank = 1),
    TL_COLUMN("agency", "agency", TEXT, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("cases", "cases", NUMBER, .rank = 6),
    TL_COLUMN("paying", "that paid", NUMBER),
    TL_COLUMN("recalled", "recalled", NUMBER),
    TL_COLUMN("placed_minor", "placed", MONEY, .rank = 5),
    TL_COLUMN("within_30_minor", "in 30 days", MONEY),
    TL_COLUMN("within_60_minor", "in 60", MONEY),
    TL_COLUMN("within_90_minor", "in 90", MONEY),
    TL_COLUMN("within_180_minor", "in 180", MONEY),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 3),
    TL_COLUMN("recovery_bp", "recovery, bp", NUMBER, .rank = 4),
    TL_COLUMN_END};

static const struct tl_question vintage_questions[] = {{NULL, "SELECT * FROM vintage", false},
                                                       {NULL, NULL, false}};

const struct tl_report tl_report_vintage = {"vintage",
                                            "what agencies recovered, by month of placement",
                                            vintage_columns, vintage_questions, NULL};

static const struct tl_column times_columns[] = {
    TL_COLUMN("debt_class", "debt class", TEXT),
    TL_COLUMN("product", "product", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY),
    TL_COLUMN("average_days", "days after due, by amount", NUMBER),
    TL_COLUMN("paying_cases", "paying cases", NUMBER),
    TL_COLUMN("first_payment_days", "days to first payment", NUMBER),
    TL_COLUMN_END};

static const struct tl_question collection_time_questions[] = {
    {NULL, "SELECT * FROM collection_time", false}, {NULL, NULL, false}};

const struct tl_report tl_report_collection_time = {"collection-time",
                                                    "days from due to paid, weighted by amount",
                                                    times_columns, collection_time_questions, NULL};

static const struct tl_column promises_columns[] = {
    TL_COLUMN("kind", "kind", TEXT, .rank = 1),
    TL_COLUMN("party", "taken or offered by", TEXT, .rank = 2),
    TL_COLUMN("made", "made", NUMBER, .rank = 3),
    TL_COLUMN("accepted", "accepted", NUMBER),
    TL_COLUMN("kept", "kept", NUMBER, .rank = 4),
    TL_COLUMN("broken", "broken", NUMBER, .rank = 5),
    TL_COLUMN("open", "open", NUMBER),
    TL_COLUMN("kept_bp", "kept, bp", NUMBER, .rank = 7),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 6),
    TL_COLUMN_END};

static const struct tl_question promises_questions[] = {{NULL, "SELECT * FROM promises", false},
                                                        {NULL, NULL, false}};

const struct tl_report tl_report_promises = {"promises",
                                             "promises, settlements and plans: made, kept, broken",
                                             promises_columns, promises_questions, NULL};

static const struct tl_column disputes_columns[] = {
    TL_COLUMN("regime", "regime", TEXT),
    TL_COLUMN("reason", "reason", TEXT, .rank = 1),
    TL_COLUMN("opened", "opened", NUMBER, .rank = 2),
    TL_COLUMN("open", "open", NUMBER, .rank = 3),
    TL_COLUMN("open_7", "to 7 days", NUMBER),
    TL_COLUMN("open_30", "to 30", NUMBER),
    TL_COLUMN("open_over_30", "over 30", NUMBER),
    TL_COLUMN("oldest_days", "oldest, days", NUMBER, .rank = 4),
    TL_COLUMN("answered", "answered", NUMBER, .rank = 5),
    TL_COLUMN("rejected", "rejected", NUMBER),
    TL_COLUMN("upheld_part", "in part", NUMBER),
    TL_COLUMN("upheld_full", "upheld", NUMBER),
    TL_COLUMN("withdrawn", "withdrawn", NUMBER),
    TL_COLUMN("average_days", "days to answer", NUMBER, .rank = 6),
    TL_COLUMN_END};

static const struct tl_question disputes_questions[] = {{NULL, "SELECT * FROM disputes", false},
                                                        {NULL, NULL, false}};

const struct tl_report tl_report_disputes = {"disputes",
                                             "disputes open, by age, and how they were answered",
                                             disputes_columns, disputes_questions, NULL};

static const struct tl_column violations_columns[] = {
    TL_COLUMN("rule", "rule", TEXT, .rank = 1),
    TL_COLUMN("party", "party", TEXT, .rank = 2),
    TL_COLUMN("about", "by an entry", TEXT),
    TL_COLUMN("violations", "violations", NUMBER, .rank = 3),
    TL_COLUMN("contacts", "its contacts", NUMBER),
    TL_COLUMN("per_10000_contacts", "per 10,000", NUMBER),
    TL_COLUMN("first_on", "first", TEXT),
    TL_COLUMN("last_on", "last", TEXT),
    TL_COLUMN("why", "why", TEXT, .rank = 4),
    TL_COLUMN_END};

static const struct tl_question violations_questions[] = {{NULL, "SELECT * FROM violations", false},
                                                          {NULL, NULL, false}};

const struct tl_report tl_report_violations = {"violations", "violations by rule and party",
                                               violations_columns, violations_questions, NULL};

static const struct tl_column productivity_columns[] = {
    TL_COLUMN("actor", "actor", TEXT),
    TL_COLUMN("agency", "agency", TEXT),
    TL_COLUMN("strategy", "strategy", TEXT),
    TL_COLUMN("segment", "segment", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("entries", "entries", NUMBER),
    TL_COLUMN("contacts", "contacts", NUMBER),
    TL_COLUMN("conversations", "right person", NUMBER),
    TL_COLUMN("inbound", "inbound", NUMBER),
    TL_COLUMN("promises", "promises", NUMBER),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("received_minor", "received", MONEY),
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("charged_minor", "charged", MONEY),
    TL_COLUMN("paid_minor", "paid", MONEY),
    TL_COLUMN("liquidation_bp", "paid, bp", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("paid_cases", "paid up", NUMBER),
    TL_COLUMN("settled", "settled", NUMBER),
    TL_COLUMN("charged_off", "charged off", NUMBER),
    TL_COLUMN("disputed_bp", "disputed, bp", NUMBER),
    TL_COLUMN("violations", "violations", NUMBER),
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
    TL_COLUMN("due_on", "due on", TEXT, .rank = 1), TL_COLUMN("in_days", "in days", NUMBER),
    TL_COLUMN("case", "case", TEXT, .rank = 2),     TL_COLUMN("what", "what", TEXT, .rank = 3),
    TL_COLUMN("citation", "because of", TEXT),      TL_COLUMN_END};

static const struct tl_question timers_questions[] = {
    {NULL,
     "SELECT due_on, in_days, case_id AS \"case\", what, citation FROM timers WHERE due_on <= ?",
     true},
    {NULL, NULL, false}};

const struct tl_report tl_report_timers = {"timers",
                                           "what falls due in the next days, case by case",
                                           timers_columns, timers_questions, NULL};

static const struct tl_column held_columns[] = {TL_COLUMN("since", "since", TEXT, .rank = 4),
                                                TL_COLUMN("case", "case", TEXT, .rank = 1),
                                                TL_COLUMN("place", "place", TEXT),
                                                TL_COLUMN("what", "held back", TEXT, .rank = 3),
                                                TL_COLUMN("law", "law", TEXT),
                                                TL_COLUMN("why", "why", TEXT, .rank = 2),
                                                TL_COLUMN("tried", "last tried", TEXT),
                                                TL_COLUMN("state", "state", TEXT),
                                                TL_COLUMN_END};

static const struct tl_question held_questions[] = {
    {NULL, "SELECT since, case_id AS \"case\", place, what, law, why, tried, state FROM held",
     false},
    {NULL, NULL, false}};

const struct tl_report tl_report_held = {"held", "what was due and is held back, and by what",
                                         held_columns, held_questions, NULL};
