/* Reports on past days: delinquency as of one day, and roll rates and cure between two. */
#include "private.h"

#include "base/tell.h"
#include "reporting/made.h"
#include "workspace/inside.h"

static enum tl_status gather(const struct tl_report_job *job, struct tl_shadow_history *history)
{
    struct tl_past_source past;
    enum tl_status status = tl_workspace_past(job->ws, &job->request->source, &past, job->why);

    return status == TL_OK ? tl_shadow_gather(history, &past, job->why) : status;
}

/* ---- delinquency ---- */

/* The view of today's delinquency reads case_now, so the day's cases go there. */
static enum tl_status send_delinquency(const struct tl_report_job *job, struct tl_casebook *stood,
                                       int32_t day)
{
    enum tl_status status;

    tl_db_script(stood->db,
                 "INSERT INTO case_now (party, case_id, currency, ended, charged_off, owed_minor,"
                 " principal_minor, days_past_due) SELECT 1, case_id, currency, ended, charged_off,"
                 " owed_minor, principal_minor, days_past_due FROM stood");
    status = tl_book_scratch_commit(stood, job->why);
    if (status == TL_OK)
        status = tl_report_ask(job, stood);
    if (status == TL_OK)
        tl_inform(tl_workspace_listener(job->ws), NULL, "as of the end of %s", TL_DATE(day));
    return status;
}

static enum tl_status closed_day(const struct tl_report_job *job, int32_t day, int32_t closed_on)
{
    char date[2][11];

    if (day <= closed_on)
        return TL_OK;
    tl_date_text(date[0], day);
    tl_date_text(date[1], closed_on);
    return tl_why_field(job->why, TL_ERR_NOT_FOUND, "until",
                        "the business day %s is not closed yet; the last closed day is %s", date[0],
                        date[1]);
}

static enum tl_status delinquency_by_replay(const struct tl_report_job *job,
                                            struct tl_casebook *stood)
{
    int32_t day = job->request->until;
    struct tl_shadow_history history;
    enum tl_status status = gather(job, &history);

    if (status != TL_OK)
        return status;
    status = closed_day(job, day, history.closed_on);
    tl_db_script(stood->db, "DELETE FROM stood");
    if (status == TL_OK)
        status = tl_stood_replay(stood, &history, &day, 1, job->why);
    tl_shadow_history_free(&history);
    return status == TL_OK ? send_delinquency(job, stood, day) : status;
}

/* This report is as the ledger knew the day. */
static void warn_of_backdated(const struct tl_report_job *job, struct tl_casebook *book)
{
    int64_t cases = tl_db_number(
        book->db,
        "SELECT count(DISTINCT p.case_id) FROM posting p WHERE p.day <= ? AND p.kind <> 'accrual'"
        " AND p.leaf > (SELECT coalesce(max(d.leaf), -1) FROM day d WHERE d.case_id = p.case_id AND"
        " d.day <= ?) AND EXISTS (SELECT 1 FROM day e WHERE e.case_id = p.case_id AND e.leaf >="
        " p.leaf)",
        TL_VALUES(job->request->until, job->request->until), 0);

    if (cases > 0)
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "%" PRId64 " %s entries that were recorded after that day but dated on or before "
                "it; only the aging report includes them",
                cases, cases == 1 ? "case has" : "cases have");
}

/* The database is quick, but only a replay has the interest that accrued between a case's changes.
 */
static enum tl_status delinquency_on_day(const struct tl_report_job *job, struct tl_casebook *stood)
{
    const struct tl_report_request *request = job->request;
    struct tl_casebook *book = NULL;
    int64_t accruing = 0;
    bool all = false;
    enum tl_status status = tl_report_is_of_past(job) ? TL_OK : tl_report_own_book(job, &book);

    if (status != TL_OK)
        return status;
    if (book == NULL)
        return delinquency_by_replay(job, stood);
    status = closed_day(job, request->until, book->closed_on);
    if (status == TL_OK)
        status = tl_report_may_read_all(job, &all);
    if (status == TL_OK && (!all || request->book))
        status = tl_report_no_memory(job);
    if (status == TL_OK)
        status = tl_stood_copy(stood, book, request->until, all, &accruing, job->why);
    if (status != TL_OK)
        return status;
    warn_of_backdated(job, book);
    if (accruing > 0 && all && !request->book)
        return delinquency_by_replay(job, stood);
    if (accruing > 0)
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "%" PRId64 " %s interest only up to the last change before that day; the exact "
                "amount needs the whole ledger and a key with the audit right",
                accruing, accruing == 1 ? "balance includes" : "balances include");
    return send_delinquency(job, stood, request->until);
}

enum tl_status tl_report_run_delinquency(const struct tl_report_job *job)
{
    struct tl_casebook stood;
    enum tl_status status;

    if (!job->request->has_until)
        return tl_report_from_book(job);
    status = tl_stood_open(&stood, job->ws->config.temp_dir, job->why);
    if (status == TL_OK)
        status = delinquency_on_day(job, &stood);
    tl_casebook_close(&stood);
    return status;
}

/* ---- two days ---- */

/* Buckets are numbered from the best to the worst; those after 8 have ended. */
static const char moves_schema[] =
    "CREATE TABLE bucket (place INTEGER PRIMARY KEY, name TEXT);"
    "INSERT INTO bucket VALUES (0, 'current'), (1, '1-29'), (2, '30-59'), (3, '60-89'),"
    " (4, '90-119'), (5, '120-149'), (6, '150-179'), (7, '180+'), (8, 'charged off'),"
    " (9, 'paid'), (10, 'settled'), (11, 'ended');"
    "CREATE VIEW bucketed AS SELECT date, case_id, opened_leaf, currency, owed_minor,"
    " CASE WHEN stage = 'paid' THEN 9 WHEN stage = 'settled' THEN 10 WHEN ended <> 0 THEN 11"
    " WHEN charged_off <> 0 THEN 8 WHEN days_past_due < 1 THEN 0"
    " ELSE min(7, 1 + days_past_due / 30) END AS place FROM stood;";

#define MOVES                                                                                      \
    "(SELECT since, until, a.currency, a.place AS was, b.place AS now, a.owed_minor,"              \
    " b.owed_minor AS left_minor FROM asked JOIN bucketed a ON a.date = since"                     \
    " JOIN bucketed b ON b.date = until AND b.case_id = a.case_id AND b.opened_leaf ="             \
    " a.opened_leaf)"

/* The same day of the month before, or its last. */
static int32_t month_before(int32_t on)
{
    struct tl_civil day = tl_date_to_civil(on);
    struct tl_civil first = {day.year, day.month, 1};
    struct tl_civil before = tl_date_to_civil(tl_date_from_civil(first) - 1);

    if (day.day < before.day && tl_date_to_civil(on + 1).day != 1)
        before.day = day.day;
    return tl_date_from_civil(before);
}

static enum tl_status send_moves(const struct tl_report_job *job,
                                 const struct tl_shadow_history *history)
{
    const int32_t days[] = {job->request->since, job->request->until};
    struct tl_casebook stood;
    enum tl_status status = closed_day(job, days[1], history->closed_on);

    if (status != TL_OK)
        return status;
    if (days[0] >= days[1])
        return tl_why_field(job->why, TL_ERR_USAGE, "since",
                            "the start date must be before the end date");
    status = tl_stood_open(&stood, job->ws->config.temp_dir, job->why);
    if (status != TL_OK)
        return status;
    tl_db_script(stood.db, moves_schema);
    status = tl_stood_replay(&stood, history, days, 2, job->why);
    if (status == TL_OK)
        status = tl_book_scratch_commit(&stood, job->why);
    if (status == TL_OK)
        status = tl_report_ask(job, &stood);
    tl_casebook_close(&stood);
    return status;
}

/* A ledger that is younger than a month is compared with its first day. */
static int32_t usual_start(const struct tl_shadow_history *history, int32_t until)
{
    const int32_t first_on = tl_shadow_first_day(history);
    const int32_t start = month_before(until);

    return start < first_on && first_on < until ? first_on : start;
}

static void warn_if_before_start(const struct tl_report_job *job,
                                 const struct tl_shadow_history *history)
{
    if (job->request->since >= tl_shadow_first_day(history))
        return;
    tl_warn(tl_workspace_listener(job->ws), NULL,
            "the ledger had no cases on the start date; its first day is %s",
            TL_DATE(tl_shadow_first_day(history)));
}

static enum tl_status run_moves(const struct tl_report_job *job)
{
    struct tl_report_request request = *job->request;
    struct tl_report_job dated = *job;
    struct tl_shadow_history history;
    enum tl_status status = gather(job, &history);

    if (status != TL_OK)
        return tl_report_instead(job, status, "the portfolio report by move, and the aging report");
    if (!request.has_until)
        request.until = history.closed_on;
    if (!request.has_since)
        request.since = usual_start(&history, request.until);
    request.has_since = request.has_until = true;
    dated.request = &request;
    status = send_moves(&dated, &history);
    if (status == TL_OK)
        warn_if_before_start(&dated, &history);
    if (status == TL_OK)
        tl_report_as_of(job, history.height, history.closed_on);
    tl_shadow_history_free(&history);
    return status;
}

#define TWO_DAYS (TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL)

static const struct tl_column roll_columns[] = {
    TL_COLUMN("since", "start", DATE),
    TL_COLUMN("until", "end", DATE),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("from", "from", WORD, .rank = 1),
    TL_COLUMN("to", "to", WORD, .rank = 2),
    TL_COLUMN("cases", "cases", NUMBER, .rank = 3),
    TL_COLUMN("cases_bp", "of cases", RATE, .rank = 4),
    TL_COLUMN("owed_minor", "owed at start", MONEY, .rank = 5),
    TL_COLUMN("owed_bp", "of balance", RATE, .rank = 6),
    TL_COLUMN_END};

static const struct tl_shape roll_shape = TL_REPORT_SHAPE("roll-rates", "Roll rates", roll_columns);

/* Above 9e14 minor units the product overflows, and SQLite continues in floating point. */
static const struct tl_report_query roll_rates = {
    "SELECT since, until, currency, f.name AS \"from\", t.name AS \"to\", cases,"
    " cases * 10000 / sum(cases) OVER start AS cases_bp, owed_minor,"
    " coalesce(CAST(owed_minor * 10000 / sum(owed_minor) OVER start AS INTEGER), 0) AS owed_bp"
    " FROM (SELECT since, until, currency, was, now, count(*) AS cases, sum(owed_minor) AS"
    " owed_minor FROM " MOVES " GROUP BY currency, was, now)"
    " JOIN bucket f ON f.place = was JOIN bucket t ON t.place = now"
    " WINDOW start AS (PARTITION BY currency, was) ORDER BY currency, was, now",
    &roll_shape};

const struct tl_report tl_report_roll_rates = {
    {"roll-rates", "how cases moved between aging buckets", TWO_DAYS}, &roll_rates, run_moves};

static const struct tl_column cure_columns[] = {
    TL_COLUMN("since", "start", DATE),
    TL_COLUMN("until", "end", DATE),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("from", "days past due", WORD, .rank = 1),
    TL_COLUMN("cases", "cases", NUMBER, .rank = 2),
    TL_COLUMN("current", "current", NUMBER),
    TL_COLUMN("paid", "paid", NUMBER),
    TL_COLUMN("better", "better", NUMBER),
    TL_COLUMN("same", "same", NUMBER),
    TL_COLUMN("worse", "worse", NUMBER),
    TL_COLUMN("cure_bp", "cured", RATE, .rank = 3),
    TL_COLUMN("owed_minor", "owed at start", MONEY, .rank = 4),
    TL_COLUMN("left_minor", "owed at end", MONEY, .rank = 5),
    TL_COLUMN_END};

static const struct tl_shape cure_shape = TL_REPORT_SHAPE("cure", "Cure rates", cure_columns);

static const struct tl_report_query cure = {
    "SELECT since, until, currency, name AS \"from\", count(*) AS cases,"
    " sum(now = 0) AS \"current\", sum(now IN (9, 10)) AS paid,"
    " sum(now > 0 AND now < was) AS better, sum(now = was) AS same,"
    " sum(now > was AND now <= 8) AS worse, sum(now IN (0, 9, 10)) * 10000 / count(*) AS cure_bp,"
    " sum(owed_minor) AS owed_minor, sum(left_minor) AS left_minor"
    " FROM " MOVES " JOIN bucket ON place = was WHERE was BETWEEN 1 AND 8"
    " GROUP BY currency, was ORDER BY currency, was",
    &cure_shape};

const struct tl_report tl_report_cure = {
    {"cure", "past-due cases that became current or were paid", TWO_DAYS}, &cure, run_moves};
