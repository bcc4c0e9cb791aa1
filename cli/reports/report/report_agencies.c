/* Agencies side by side: what each was given, what it did, what it recovered, and its violations.
 */
#include "private.h"

static const struct tl_column columns[] = {
    TL_COLUMN("agency", "agency", MEMBER, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("placed", "placed", NUMBER, .rank = 7),
    TL_COLUMN("returned", "ended", NUMBER),
    TL_COLUMN("held", "held", NUMBER, .rank = 8),
    TL_COLUMN("worked_minor", "balance worked", MONEY),
    TL_COLUMN("notices", "notices", NUMBER),
    TL_COLUMN("contacts", "contacts", NUMBER, .rank = 4),
    TL_COLUMN("conversations", "right party", NUMBER, .rank = 6),
    TL_COLUMN("promises", "promises", NUMBER),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("recovered_minor", "recovered", MONEY, .rank = 2),
    TL_COLUMN("recovery_bp", "recovery", RATE, .rank = 5),
    TL_COLUMN("disputes", "disputes", NUMBER),
    TL_COLUMN("violations", "violations", NUMBER, .rank = 3),
    TL_COLUMN_END};

#define IN_PERIOD(date) date " BETWEEN a.since AND a.until"
#define ONE_IF(test)    "CASE WHEN " test " THEN 1 ELSE 0 END"
#define SUM(name)       "CAST(sum(e." name ") AS BIGINT) AS " name
#define AGENCY(member)  member " IN (SELECT agency FROM placement)"

/* Each part gives a member, a case and twelve counts.  Work and violations count for the member
 * that is responsible, and money and disputes for the agency that had the case. */
/* clang-format off */
#define PLACEMENTS \
    "SELECT p.agency, p.case_id, " ONE_IF("p.placed_on >= a.since") " AS placed, " \
    ONE_IF("p.ended_on <= a.until") " AS returned, " \
    ONE_IF("p.ended_on IS NULL OR p.ended_on > a.until") " AS held," \
    " coalesce(p.placed_minor, 0) AS worked_minor, 0 AS notices, 0 AS contacts," \
    " 0 AS conversations, 0 AS promises, 0 AS payments, 0 AS recovered_minor, 0 AS disputes," \
    " 0 AS violations FROM placement p CROSS JOIN asked a" \
    " WHERE p.placed_on <= a.until AND (p.ended_on IS NULL OR p.ended_on >= a.since)"
#define CONTACTS \
    "SELECT t.author, t.case_id, 0, 0, 0, 0, " \
    ONE_IF("t.kind NOT IN ('attempt', 'inbound', 'location call')") ", " \
    ONE_IF("t.kind = 'attempt'") ", " \
    ONE_IF("t.outcome = 'conversation' AND t.person = 'debtor'") ", 0, 0, 0, 0, 0" \
    " FROM contact t CROSS JOIN asked a WHERE " IN_PERIOD("t.date") " AND " AGENCY("t.author")
#define PROMISES \
    "SELECT t.party, t.case_id, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0 FROM promise t" \
    " CROSS JOIN asked a WHERE t.kind = 'promise' AND " IN_PERIOD("t.made_on") \
    " AND " AGENCY("t.party")
/* One receipt counts once, however many of a customer's debts it paid. */
#define PAYMENTS \
    "SELECT t.agency, min(t.case_id), 0, 0, 0, 0, 0, 0, 0, 0, " ONE_IF("sum(t.amount_minor) > 0") "," \
    " sum(" TL_RECOVERED("t") "), 0, 0 FROM payment t JOIN case_now o ON o.case_id = t.case_id" \
    " LEFT JOIN name n ON n.case_id = t.case_id CROSS JOIN asked a" \
    " WHERE t.agency IS NOT NULL AND t.earlier_minor = 0 AND " IN_PERIOD("t.paid_on") \
    " GROUP BY t.agency, o.owner, o.currency, coalesce(n.customer, t.case_id), t.receipt"
#define DISPUTES \
    "SELECT p.agency, t.case_id, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0 FROM dispute t" \
    " JOIN placement p ON p.case_id = t.case_id AND t.leaf > p.leaf" \
    " AND (p.ended_leaf IS NULL OR t.leaf < p.ended_leaf)" \
    " CROSS JOIN asked a WHERE " IN_PERIOD("t.opened_on")
#define VIOLATIONS \
    "SELECT t.party, t.case_id, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1 FROM violation t" \
    " CROSS JOIN asked a WHERE " IN_PERIOD("t.date") " AND " AGENCY("t.party")

static const char sql[] =
    "SELECT e.agency, c.currency, "
    SUM("placed") ", " SUM("returned") ", " SUM("held") ", " SUM("worked_minor") ", "
    SUM("notices") ", " SUM("contacts") ", " SUM("conversations") ", " SUM("promises") ", "
    SUM("payments") ", " SUM("recovered_minor") ","
    " coalesce(CAST(sum(e.recovered_minor) AS BIGINT) * 10000"
    " / nullif(CAST(sum(e.worked_minor) AS BIGINT), 0), 0) AS recovery_bp, "
    SUM("disputes") ", " SUM("violations")
    " FROM (" PLACEMENTS " UNION ALL " CONTACTS " UNION ALL " PROMISES " UNION ALL " PAYMENTS
    " UNION ALL " DISPUTES " UNION ALL " VIOLATIONS ") e"
    " JOIN case_now c ON c.case_id = e.case_id"
    " GROUP BY e.agency, c.currency ORDER BY c.currency, e.agency";
/* clang-format on */

static const struct tl_shape shape = TL_REPORT_SHAPE("agencies", "Agencies", columns);
static const struct tl_report_query question = {sql, &shape};

const struct tl_report tl_report_agencies = {
    {"agencies", "activity, recoveries and violations of each agency",
     TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    &question,
    tl_report_from_book};
