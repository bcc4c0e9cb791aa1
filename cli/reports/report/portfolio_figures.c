/* The figures of the portfolio report; docs/reference/reports.md says what they count.  The SQL is
 * for SQLite and PostgreSQL.  Each query reads one table in order and finds the rest by index. */
#include "private.h"

#include "reporting/signers.h"
#include "reporting/table.h"

#include "tl/portfolio.h"

/* clang-format off */
#define IF(test, value)  " CASE WHEN " test " THEN " value " ELSE 0 END"
#define ONE_IF(test)     IF(test, "1")
#define IN_PERIOD(day)   day " BETWEEN a.since_day AND a.until_day"
#define OWNED            "(c.party <> 0 AND c.owner = a.me)"
#define OPEN_DEBT        "c.party <> 0 AND a.me IN (c.owner, c.holder) AND c.ended = 0 AND c.owed_minor > 0"
/* A case brings its past to an agency or a buyer.  Those records have no height. */
#define IN_OUR_TIME(id)  "EXISTS (SELECT 1 FROM leaf k WHERE k.leaf = " id " AND k.height IS NOT NULL)"
#define SOLD_BY(member) \
    "EXISTS (SELECT 1 FROM leaf k WHERE k.case_id = c.case_id AND k.type = 'DEBT_SALE' AND" \
    " k.void = 0 AND k.author = " member ")"
#define OWNED_ONCE       "(" OWNED " OR " SOLD_BY("a.me") ")"
/* Of a case that has left an agency, the agency has only the days. */
#define LAST_DAY(column, test) \
    "(SELECT d." column " FROM day d WHERE d.case_id = c.case_id" test " ORDER BY d.day DESC LIMIT 1)"

static const char asked[] =
    "WITH a AS MATERIALIZED (SELECT CAST(? AS TEXT) AS since, CAST(? AS TEXT) AS until,"
    " CAST(? AS BIGINT) AS since_day, CAST(? AS BIGINT) AS until_day, member AS me FROM progress)";

/* The member's payments in the period.  Others collect for an owner too, such as a processor. */
static const char ours[] =
    ", ours AS NOT MATERIALIZED (SELECT p.*, c.currency, c.strategy, c.owner, a.me, a.since_day,"
    " CASE WHEN c.party <> 0 THEN c.stage ELSE " LAST_DAY("stage", "") " END AS stage"
    " FROM a CROSS JOIN payment p JOIN case_now c ON c.case_id = p.case_id"
    " WHERE p.amount_minor <> 0 AND " IN_PERIOD("p.paid_day")
    " AND (a.me IN (p.agency, p.received_by) OR ((p.agency IS NOT NULL OR p.received_by IS NULL"
    " OR (" OWNED " AND NOT " SOLD_BY("p.received_by") "))"
    " AND " IN_OUR_TIME("p.entry") " AND " OWNED_ONCE ")))";

#define NOT_BY_PORTAL " AND NOT EXISTS (SELECT 1 FROM self_service s WHERE s.leaf = t.leaf)"
/* Dates decide, and not the order of recording: a reversal then counts where its payment did.  A
 * settlement that an agency has asked for is recorded by the owner who approves it. */
#define TOOK_STAFF \
    "EXISTS (SELECT 1 FROM contact t WHERE t.case_id = p.case_id AND t.author = p.me AND t.day <=" \
    " p.paid_day AND (" TL_BOOK_BY_A_PERSON " OR t.kind = 'legal notice')" NOT_BY_PORTAL ")" \
    " OR EXISTS (SELECT 1 FROM promise t WHERE t.case_id = p.case_id AND (t.party = p.me OR" \
    " (t.leaf > p.placement AND t.party = p.owner)) AND" \
    " CASE WHEN t.kind = 'promise' THEN t.made_on ELSE t.accepted_on END <= p.paid_on" \
    NOT_BY_PORTAL ")" \
    " OR EXISTS (SELECT 1 FROM dispute t WHERE t.case_id = p.case_id AND t.opened_day <=" \
    " p.paid_day AND t.leaf > coalesce(p.placement, -1))" \
    " OR (p.placement IS NULL AND EXISTS (SELECT 1 FROM placement t WHERE t.case_id = p.case_id" \
    " AND t.placed_day <= p.paid_day))" \
    " OR EXISTS (SELECT 1 FROM day t WHERE t.case_id = p.case_id AND t.day <= p.paid_day AND" \
    " t.stage = 'legal')"
#define TO_DEBT(p) \
    p ".principal_minor + " p ".interest_minor + " p ".fee_minor + " p ".cost_minor + " p ".tax_minor"
#define REVERSAL(test) \
    "EXISTS (SELECT 1 FROM payment r WHERE r.case_id = q.case_id AND r.leaf > q.leaf AND" \
    " r.amount_minor + r.earlier_minor < 0 AND " test ")"
/* The last payment by date that stands and went to the debt.  An overpayment resolves a debt only by
 * taking the place of a payment that was reversed after it. */
#define RESOLVES \
    "p.amount_minor > 0 AND p.stage IN ('paid', 'settled') AND p.leaf = (SELECT q.leaf FROM" \
    " payment q WHERE q.case_id = p.case_id AND q.amount_minor + q.earlier_minor > 0" \
    " AND NOT " REVERSAL("r.entry = q.entry") \
    " AND (" TO_DEBT("q") " <> 0 OR " REVERSAL(TO_DEBT("r") " <> 0") ")" \
    " ORDER BY q.paid_day DESC, q.leaf DESC LIMIT 1)"

static const char paid[] =
    ", paid AS MATERIALIZED (SELECT p.case_id, p.currency, p.strategy, p.paid_on, p.amount_minor,"
    " (p.paid_day - p.since_day) / 7 AS nth_week,"
    " CASE WHEN p.agency <> p.me THEN 'agency' WHEN " TOOK_STAFF " THEN 'staff' ELSE 'alone' END"
    " AS way, " ONE_IF(RESOLVES) " AS resolved FROM ours p)";

/* The member's placements, as the creditor or as the agency. */
static const char placed[] =
    ", placed AS NOT MATERIALIZED (SELECT l.*, a.*, c.currency, a.until_day - l.placed_day AS age,"
    " CASE WHEN c.party <> 0 THEN c.owner ELSE"
    " coalesce(" LAST_DAY("holder", " AND d.placement <> 'placed'") ", c.owner) END AS creditor,"
    IF("l.ended_leaf IS NULL AND " OPEN_DEBT, "c.owed_minor") " AS owed_minor"
    " FROM a CROSS JOIN placement l JOIN case_now c ON c.case_id = l.case_id"
    " WHERE l.agency = a.me OR (" IN_OUR_TIME("l.leaf") " AND " OWNED_ONCE "))";

const char *const tl_figure_prelude[] = {asked, ours, paid, placed, NULL};

#define CURRENCY_COLUMN TL_COLUMN("currency", "currency", CURRENCY)
#define LAST_COLUMNS \
    TL_COLUMN("since", "from", DATE, .in = TL_IN_DATA), \
    TL_COLUMN("until", "through", DATE, .in = TL_IN_DATA), \
    TL_COLUMN("total", "total", FLAG, .in = TL_IN_DATA), TL_COLUMN_END
#define SHAPE(NAME, TITLE, COLUMNS) \
    {NULL, &(const struct tl_shape)TL_REPORT_SHAPE("portfolio." NAME, TITLE, COLUMNS)}

/* ---- by age, and from one age to another ---- */

/* The bands of the delinquency report, numbered from the best to the worst. */
#define BAND(days) \
    "CASE WHEN coalesce(" days ", 0) < 1 THEN 0 WHEN " days " >= 180 THEN 7 ELSE 1 + (" days ") / 30 END"
#define BAND_NAME \
    "CASE place WHEN 0 THEN 'current' WHEN 1 THEN '1-29' WHEN 2 THEN '30-59' WHEN 3 THEN '60-89'" \
    " WHEN 4 THEN '90-119' WHEN 5 THEN '120-149' WHEN 6 THEN '150-179' WHEN 7 THEN '180+'" \
    " ELSE 'charged off' END"

static const struct tl_column age_columns[] = {
    TL_COLUMN("band", "days past due", TEXT, .rank = 1), CURRENCY_COLUMN,
    TL_COLUMN("cases", "cases", NUMBER, .rank = 3),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 2),
    TL_COLUMN("share_bp", "share", RATE, .rank = 4),
    TL_COLUMN("past_due_minor", "past due", MONEY),
    TL_COLUMN("charged_off_minor", "charged off", MONEY), LAST_COLUMNS};

static const struct tl_report_figure by_age = {
    .by = TL_REPORT_BY_AGE,
    .question = SHAPE("age", "Owed, by days past due", age_columns),
    .days = TL_FIGURE_NOW,
    .facts = {{"SELECT t.*, " BAND_NAME " AS grp FROM (SELECT c.case_id, c.currency,"
               BAND("c.days_past_due") " AS place, 1 AS cases, c.owed_minor,"
               IF("c.days_past_due > 0", "c.owed_minor") " AS past_due_minor,"
               " c.charged_off * c.owed_minor AS charged_off_minor"
               " FROM a CROSS JOIN case_now c WHERE " OPEN_DEBT ") t",
               {"cases", "owed_minor", "past_due_minor", "charged_off_minor"}}}};

#define ENDED "('paid', 'settled', 'sold', 'discharged', 'cancelled', 'uncollectible')"
#define PLACED_ON(test) \
    "EXISTS (SELECT 1 FROM placement l WHERE l.case_id = c.case_id AND l.agency = a.me AND" \
    " l.placed_day < a.since_day AND (l.ended_on IS NULL OR l.ended_on " test "))"
#define DAY_OF(name, on) \
    " JOIN day " name " ON " name ".case_id = c.case_id AND " name ".day = (SELECT max(d.day) FROM" \
    " day d WHERE d.case_id = c.case_id AND d.day <= " on ")"

static const struct tl_column move_columns[] = {
    TL_COLUMN("band", "days past due", TEXT, .rank = 1), CURRENCY_COLUMN,
    TL_COLUMN("cases", "cases", NUMBER, .rank = 2),
    TL_COLUMN("owed_minor", "owed at start", MONEY),
    TL_COLUMN("paid", "paid", NUMBER, .rank = 4),
    TL_COLUMN("better", "better", NUMBER, .rank = 6),
    TL_COLUMN("same", "same", NUMBER, .rank = 7),
    TL_COLUMN("worse", "worse", NUMBER, .rank = 5),
    TL_COLUMN("ended", "ended", NUMBER, .rank = 8),
    TL_COLUMN("roll_bp", "roll rate", RATE, .rank = 3), LAST_COLUMNS};

/* `later` is 8 for charged off, 9 for paid or settled, and 10 for any other end. */
static const struct tl_report_figure by_move = {
    .by = TL_REPORT_BY_MOVE,
    .question = SHAPE("move", "Roll rates", move_columns),
    .days = TL_FIGURE_30_DAYS,
    .facts = {{"WITH moved AS MATERIALIZED (SELECT c.case_id, c.currency, s.owed_minor,"
               " CASE WHEN s.charged_off <> 0 THEN 8 ELSE " BAND("a.since_day - 1 - s.due_day") " END AS place,"
               " CASE WHEN e.stage IN ('paid', 'settled') THEN 9 WHEN e.stage IN " ENDED " OR NOT"
               " (coalesce(" OWNED ", false) OR " PLACED_ON("> a.until") ") THEN 10"
               " WHEN e.charged_off <> 0 THEN 8 ELSE " BAND("a.until_day - e.due_day") " END AS later"
               " FROM a CROSS JOIN case_now c" DAY_OF("s", "a.since_day - 1") DAY_OF("e", "a.until_day")
               " WHERE coalesce(c.undone, 0) = 0 AND s.stage NOT IN " ENDED
               " AND " TL_BOOK_OF_THIS_DEBT("s")
               " AND (" OWNED " OR " PLACED_ON(">= a.since") "))"
               " SELECT moved.*, " BAND_NAME " AS grp, 1 AS cases, " ONE_IF("later = 9") " AS paid,"
               ONE_IF("later < place") " AS better, " ONE_IF("later = place") " AS same,"
               ONE_IF("later > place AND later <= 8") " AS worse, " ONE_IF("later = 10") " AS ended"
               " FROM moved",
               {"cases", "owed_minor", "paid", "better", "same", "worse", "ended"}}},
    .rates = (const struct tl_figure_rate[]){{"roll_bp", "worse", "cases", NULL}, {NULL, NULL, NULL, NULL}}};

/* ---- money over time, and by strategy ---- */

#define PAID_BY(grp, place) \
    "SELECT case_id, currency, " grp " AS grp, " place " AS place, amount_minor AS collected_minor," \
    IF("way = 'alone'", "amount_minor") " AS without_staff_minor," \
    IF("way = 'staff'", "amount_minor") " AS with_staff_minor," \
    IF("way = 'agency'", "amount_minor") " AS by_agencies_minor, resolved," \
    IF("way = 'alone'", "resolved") " AS resolved_without_staff FROM paid"
#define PAID_NUMBERS \
    {"collected_minor", "without_staff_minor", "with_staff_minor", "by_agencies_minor", "resolved", \
     "resolved_without_staff"}
#define RESOLVED_COLUMNS \
    TL_COLUMN("resolved", "resolved", NUMBER, .rank = 3), \
    TL_COLUMN("resolved_without_staff", "resolved without staff", NUMBER, .in = TL_IN_DATA), \
    TL_COLUMN("without_staff_bp", "without staff", RATE, .rank = 4)
#define RESOLVED_RATE {"without_staff_bp", "resolved_without_staff", "resolved", NULL}

static const struct tl_column time_columns[] = {
    TL_COLUMN("period", "period", TEXT, .rank = 1), CURRENCY_COLUMN,
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 2),
    TL_COLUMN("without_staff_minor", "no staff", MONEY),
    TL_COLUMN("with_staff_minor", "with staff", MONEY),
    TL_COLUMN("by_agencies_minor", "by agencies", MONEY), RESOLVED_COLUMNS, LAST_COLUMNS};
static const struct tl_figure_rate time_rates[] = {RESOLVED_RATE, {NULL, NULL, NULL, NULL}};

static const struct tl_report_figure by_week = {
    .by = TL_REPORT_BY_WEEK,
    .question = SHAPE("week", "Collected each week", time_columns),
    .days = TL_FIGURE_12_WEEKS,
    .facts = {{PAID_BY("CAST(nth_week AS TEXT)", "nth_week"), PAID_NUMBERS}},
    .rates = time_rates};

static const struct tl_report_figure by_month = {
    .by = TL_REPORT_BY_MONTH,
    .question = SHAPE("month", "Collected each month", time_columns),
    .days = TL_FIGURE_12_MONTHS,
    .facts = {{PAID_BY("substr(paid_on, 1, 7)", "0"), PAID_NUMBERS}},
    .rates = time_rates};

static const struct tl_column strategy_columns[] = {
    TL_COLUMN("strategy", "strategy", TEXT, .rank = 1), CURRENCY_COLUMN,
    TL_COLUMN("cases", "open cases", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 6),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 2),
    TL_COLUMN("collected_bp", "rate", RATE, .rank = 5), RESOLVED_COLUMNS, LAST_COLUMNS};

static const struct tl_report_figure by_strategy = {
    .by = TL_REPORT_BY_STRATEGY,
    .question = SHAPE("strategy", "Strategies", strategy_columns),
    .days = TL_FIGURE_12_WEEKS,
    .facts = {{"SELECT c.case_id, c.currency, c.strategy AS grp, 0 AS place, 1 AS cases,"
               " c.owed_minor FROM a CROSS JOIN case_now c WHERE " OPEN_DEBT,
               {"cases", "owed_minor"}},
              {PAID_BY("coalesce(strategy, '" TL_PORTFOLIO_UNKNOWN "')", "0"),
               {"collected_minor", "resolved", "resolved_without_staff"}}},
    .rates = (const struct tl_figure_rate[]){
        {"collected_bp", "collected_minor", "collected_minor", "owed_minor"}, RESOLVED_RATE,
        {NULL, NULL, NULL, NULL}}};

/* ---- placements ---- */

/* Only placements that are old enough count toward a rate after so many days. */
#define BASE(days)   IF("l.age >= " #days, "coalesce(l.placed_minor, 0)") " AS base_" #days "_minor"
#define WITHIN(days) \
    IF("l.age >= " #days " AND p.paid_day - l.placed_day <= " #days, TL_RECOVERED("p")) \
    " AS within_" #days "_minor"
#define AFTER_COLUMNS(days, IN) \
    TL_COLUMN("base_" #days "_minor", "placed " #days " days ago or more", MONEY, .in = TL_IN_DATA), \
    TL_COLUMN("within_" #days "_minor", "recovered in " #days " days", MONEY, .in = TL_IN_DATA), \
    TL_COLUMN("recovery_" #days "_bp", #days " days", RATE, .in = (IN), .rank = 5)
#define AFTER_RATE(days) \
    {"recovery_" #days "_bp", "within_" #days "_minor", "base_" #days "_minor", NULL}
#define PAYMENTS_OF_PLACED " FROM placed l JOIN payment p ON p.placement = l.leaf"
#define IN_MONTH "SELECT l.case_id, l.currency, substr(l.placed_on, 1, 7) AS grp, 0 AS place,"
#define PLACED_IN_PERIOD " WHERE l.placed_day BETWEEN l.since_day AND l.until_day"

static const struct tl_column placement_columns[] = {
    TL_COLUMN("month", "placed in", TEXT, .rank = 1), CURRENCY_COLUMN,
    TL_COLUMN("placements", "accounts", NUMBER),
    TL_COLUMN("placed_minor", "placed", MONEY, .rank = 3),
    AFTER_COLUMNS(30, 0), AFTER_COLUMNS(60, 0), AFTER_COLUMNS(90, 0), AFTER_COLUMNS(120, TL_IN_DATA),
    AFTER_COLUMNS(150, TL_IN_DATA), AFTER_COLUMNS(180, 0),
    TL_COLUMN("recovered_minor", "recovered", MONEY, .rank = 4),
    TL_COLUMN("recovery_bp", "so far", RATE, .rank = 2), LAST_COLUMNS};

static const struct tl_report_figure by_placement = {
    .by = TL_REPORT_BY_PLACEMENT,
    .question = SHAPE("placement", "Recovery by month of placement", placement_columns),
    .days = TL_FIGURE_12_MONTHS,
    .facts = {{IN_MONTH " 1 AS placements, coalesce(l.placed_minor, 0) AS placed_minor,"
               BASE(30) "," BASE(60) "," BASE(90) "," BASE(120) "," BASE(150) "," BASE(180)
               " FROM placed l" PLACED_IN_PERIOD,
               {"placements", "placed_minor", "base_30_minor", "base_60_minor", "base_90_minor",
                "base_120_minor", "base_150_minor", "base_180_minor"}},
              {IN_MONTH " " TL_RECOVERED("p") " AS recovered_minor," WITHIN(30) "," WITHIN(60) ","
               WITHIN(90) "," WITHIN(120) "," WITHIN(150) "," WITHIN(180)
               PAYMENTS_OF_PLACED PLACED_IN_PERIOD " AND p.paid_day <= l.until_day",
               {"recovered_minor", "within_30_minor", "within_60_minor", "within_90_minor",
                "within_120_minor", "within_150_minor", "within_180_minor"}}},
    .rates = (const struct tl_figure_rate[]){
        AFTER_RATE(30), AFTER_RATE(60), AFTER_RATE(90), AFTER_RATE(120), AFTER_RATE(150),
        AFTER_RATE(180), {"recovery_bp", "recovered_minor", "placed_minor", NULL},
        {NULL, NULL, NULL, NULL}}};

#define WORKED "l.age >= 0 AND (l.ended_on IS NULL OR l.ended_on >= l.since)"
#define PARTNER_COLUMNS \
    CURRENCY_COLUMN, TL_COLUMN("cases", "open cases", NUMBER), TL_COLUMN("owed_minor", "owed", MONEY), \
    TL_COLUMN("worked", "worked", NUMBER), \
    TL_COLUMN("worked_minor", "balance worked", MONEY, .rank = 4), \
    TL_COLUMN("recovered_minor", "recovered", MONEY, .rank = 3), \
    TL_COLUMN("recovery_bp", "recovery", RATE, .rank = 2), AFTER_COLUMNS(90, 0), LAST_COLUMNS
#define PARTNER_FACTS(grp, test) \
    {{"SELECT l.case_id, l.currency, " grp " AS grp, 0 AS place, l.owed_minor," \
      ONE_IF("l.owed_minor > 0") " AS cases," ONE_IF(WORKED) " AS worked," \
      IF(WORKED, "coalesce(l.placed_minor, 0)") " AS worked_minor," BASE(90) \
      " FROM placed l WHERE " test, \
      {"cases", "owed_minor", "worked", "worked_minor", "base_90_minor"}}, \
     {"SELECT l.case_id, l.currency, " grp " AS grp, 0 AS place," \
      IF("p.paid_day BETWEEN l.since_day AND l.until_day", TL_RECOVERED("p")) " AS recovered_minor," \
      WITHIN(90) PAYMENTS_OF_PLACED " WHERE " test, \
      {"recovered_minor", "within_90_minor"}}}

static const struct tl_figure_rate partner_rates[] = {
    {"recovery_bp", "recovered_minor", "worked_minor", NULL}, AFTER_RATE(90), {NULL, NULL, NULL, NULL}};
static const struct tl_column agency_columns[] = {
    TL_COLUMN("agency", "agency", TEXT, .rank = 1), PARTNER_COLUMNS};
static const struct tl_column creditor_columns[] = {
    TL_COLUMN("creditor", "creditor", TEXT, .rank = 1), PARTNER_COLUMNS};

static const struct tl_report_figure by_agency = {
    .by = TL_REPORT_BY_AGENCY,
    .question = SHAPE("agency", "Agencies", agency_columns),
    .days = TL_FIGURE_12_WEEKS,
    .facts = PARTNER_FACTS("l.agency", "l.agency <> l.me"),
    .rates = partner_rates};

static const struct tl_report_figure by_creditor = {
    .by = TL_REPORT_BY_CREDITOR,
    .question = SHAPE("creditor", "Creditors", creditor_columns),
    .days = TL_FIGURE_12_WEEKS,
    .facts = PARTNER_FACTS("coalesce(l.creditor, '" TL_PORTFOLIO_UNKNOWN "')", "l.agency = l.me"),
    .rates = partner_rates};

/* ---- the member's own people ---- */

#define BY_SIGNER "SELECT t.case_id, c.currency, g.key AS grp, 0 AS place,"
#define SPOKE     "t.outcome = 'conversation' AND t.person = 'debtor'"
#define ENDED_AS(outcome) \
    ONE_IF("t.outcome = '" outcome "' AND t.ended_on BETWEEN a.since AND a.until") " AS " outcome
/* The promise that was open on the day of the payment, or else the last conversation before it. */
#define EARNED_BY \
    "coalesce((SELECT max(t.leaf) FROM promise t WHERE t.case_id = p.case_id AND t.kind =" \
    " 'promise' AND t.party = p.me AND p.paid_on BETWEEN t.made_on AND coalesce(t.ended_on," \
    " t.pay_by_on)), (SELECT t.leaf FROM contact t WHERE t.case_id = p.case_id AND t.author = p.me" \
    " AND " TL_BOOK_BY_A_PERSON " AND " SPOKE " AND t.day BETWEEN p.paid_day - 30 AND p.paid_day" \
    " ORDER BY t.day DESC, t.leaf DESC LIMIT 1))"

static const struct tl_column collector_columns[] = {
    TL_COLUMN("key", "key", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("collector", "collector", TEXT, .rank = 1), CURRENCY_COLUMN,
    TL_COLUMN("contacts", "contacts", NUMBER, .rank = 3),
    TL_COLUMN("conversations", "right party", NUMBER, .rank = 6),
    TL_COLUMN("promises", "promises", NUMBER, .rank = 4),
    TL_COLUMN("kept", "kept", NUMBER), TL_COLUMN("broken", "broken", NUMBER),
    TL_COLUMN("kept_bp", "kept rate", RATE, .rank = 5),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 2), LAST_COLUMNS};

static const struct tl_report_figure by_collector = {
    .by = TL_REPORT_BY_COLLECTOR,
    .question = SHAPE("collector", "Collectors", collector_columns),
    .days = TL_FIGURE_12_WEEKS,
    .facts = {{BY_SIGNER " 1 AS contacts," ONE_IF(SPOKE) " AS conversations"
               " FROM a CROSS JOIN signer g JOIN contact t ON t.leaf = g.leaf"
               " JOIN case_now c ON c.case_id = t.case_id WHERE " IN_PERIOD("t.day"),
               {"contacts", "conversations"}},
              {BY_SIGNER ONE_IF("t.made_on BETWEEN a.since AND a.until") " AS promises,"
               ENDED_AS("kept") "," ENDED_AS("broken")
               " FROM a CROSS JOIN promise_now t JOIN signer g ON g.leaf = t.leaf"
               " JOIN case_now c ON c.case_id = t.case_id WHERE t.kind = 'promise' AND"
               " (t.made_on BETWEEN a.since AND a.until OR t.ended_on BETWEEN a.since AND a.until)",
               {"promises", "kept", "broken"}},
              {"SELECT p.case_id, p.currency, g.key AS grp, 0 AS place, p.amount_minor AS"
               " collected_minor FROM ours p JOIN signer g ON g.leaf = " EARNED_BY
               " WHERE coalesce(p.agency, p.me) = p.me",
               {"collected_minor"}}},
    .rates = (const struct tl_figure_rate[]){{"kept_bp", "kept", "kept", "broken"}, {NULL, NULL, NULL, NULL}}};
/* clang-format on */

const struct tl_report_figure *tl_figure_by(enum tl_report_by by)
{
    static const struct tl_report_figure *const figures[] = {
        &by_age,       &by_move,   &by_week,     &by_month,    &by_strategy,
        &by_placement, &by_agency, &by_creditor, &by_collector};

    for (size_t i = 0; i < TL_COUNT(figures); i++)
        if (figures[i]->by == (by == TL_REPORT_BY_DEFAULT ? TL_REPORT_BY_WEEK : by))
            return figures[i];
    return NULL;
}
