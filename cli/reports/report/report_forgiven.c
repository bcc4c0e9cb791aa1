/* The amounts that a creditor may have to report on Form 1099-C (26 CFR 1.6050P-1). */
#include "report.h"

#include "base/tell.h"
#include "reporting/posting.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {
    TL_COLUMN("date", "date", DATE, .rank = 3),
    TL_COLUMN("owner", "creditor", MEMBER),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("event", "event", WORD, .rank = 4),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("forgiven_minor", "forgiven", MONEY, .rank = 2),
    TL_COLUMN_END};
static const struct tl_shape shape = TL_REPORT_SHAPE("forgiven", "Forgiven amounts", columns);

/* A settlement or discharge that was taken back never happened, whatever the year of that.  A debt
 * that was canceled for fraud was never the person's. */
#define POSTED                                                                                     \
    "SELECT case_id, event, max(CASE WHEN amount_minor < 0 THEN date END) AS date,"                \
    " CAST(-sum(amount_minor) AS BIGINT) AS forgiven_minor FROM (SELECT p.case_id, p.date,"        \
    " p.amount_minor, CASE WHEN p.ref = '" TL_POSTING_FORGIVEN "' THEN 'waiver' ELSE p.kind END"   \
    " AS event FROM posting p LEFT JOIN leaf l ON l.leaf = p.leaf WHERE p.kind IN ('settlement',"  \
    " 'discharge') OR p.ref = '" TL_POSTING_FORGIVEN "' OR (p.kind = 'cancellation' AND"           \
    " coalesce(l.body, '') NOT LIKE '%\"fraud\"%')) e GROUP BY case_id, event,"                    \
    " CASE WHEN event = 'waiver' THEN substr(date, 1, 4) ELSE '' END"
/* Its balance stays on the books, so it has no posting. */
#define GIVEN_UP                                                                                   \
    "SELECT u.case_id, 'uncollectible', (SELECT max(l.date) FROM leaf l WHERE l.case_id ="         \
    " u.case_id AND l.type = 'STAGE_CHANGED'), u.owed_minor FROM case_now u WHERE u.stage ="       \
    " 'uncollectible'"
static const struct tl_report_query question = {
    "SELECT f.date, c.owner, f.case_id AS \"case\", f.event, c.currency, f.forgiven_minor FROM"
    " (" POSTED " UNION ALL " GIVEN_UP ") f JOIN case_now c ON c.case_id = f.case_id CROSS JOIN"
    " asked a WHERE f.forgiven_minor > 0 AND f.date BETWEEN a.since AND a.until AND"
    " coalesce(c.undone, 0) = 0 ORDER BY c.owner, f.date, f.case_id, f.event",
    &shape};

static enum tl_status run(const struct tl_report_job *job)
{
    const enum tl_status status = tl_report_from_book(job);

    if (status == TL_OK)
        tl_inform(tl_workspace_listener(job->ws), NULL,
                  "Form 1099-C is due for $600 or more from a bank, a credit union, a federal "
                  "agency or a business that lends or buys loans; not from a seller that only "
                  "bills its customers, nor from a collection agency (26 CFR 1.6050P-1, -2)");
    return status;
}

const struct tl_report tl_report_forgiven = {
    {"forgiven", "settled, canceled and forgiven amounts, for Form 1099-C",
     TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    &question,
    run};
