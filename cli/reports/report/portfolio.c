/* The portfolio report: adds up a figure's facts, and gives rates and totals. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "db/db_json.h"
#include "reporting/signers.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/portfolio.h"
#include "tl/staff.h"

#include <stdckdint.h>

#define SPAN_DAYS_MAX 36600 /* by week or month, every period has a row */

/* ---- dates ---- */

static int32_t today_of(struct tl_casebook *book)
{
    const int64_t paid = tl_db_number(
        book->db, "SELECT coalesce(max(paid_day), -9999999) FROM payment", NULL, 0, -9999999);
    int64_t today = (int64_t)book->closed_on + 1;

    today = paid > today ? paid : today;
    return today < TL_DATE_MAX ? (int32_t)today : TL_DATE_MAX;
}

enum tl_status tl_portfolio_today(struct tl_workspace *ws, int32_t *today, struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    *today = today_of(book);
    return tl_casebook_status(book, why);
}

static int32_t first_of_month(int32_t day)
{
    return day - tl_date_to_civil(day).day + 1;
}

static int32_t default_since(enum tl_figure_days days, int32_t until)
{
    int32_t since = until - (days == TL_FIGURE_30_DAYS ? 29 : days == TL_FIGURE_12_WEEKS ? 83 : 0);

    for (int i = 0; days == TL_FIGURE_12_MONTHS && i < 12 && since > TL_DATE_MIN; i++)
        since = first_of_month(i == 0 ? since : since - 1);
    return since > TL_DATE_MIN ? since : TL_DATE_MIN;
}

static bool is_over_time(const struct tl_report_figure *figure)
{
    return figure->by == TL_REPORT_BY_WEEK || figure->by == TL_REPORT_BY_MONTH;
}

static enum tl_status settle_days(struct tl_figure_run *run, const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    const bool closed = run->figure->by == TL_REPORT_BY_MOVE || run->figure->days == TL_FIGURE_NOW;

    run->until = request->has_until ? request->until
                 : closed           ? run->book->closed_on
                                    : today_of(run->book);
    run->since = request->has_since ? request->since : default_since(run->figure->days, run->until);
    if (closed && run->until > run->book->closed_on)
        return tl_why_field(job->why, TL_ERR_NOT_FOUND, "until",
                            "roll rates compare closed business days, and that one is not closed");
    if (run->since > run->until)
        return tl_why_field(job->why, TL_ERR_USAGE, "since",
                            "the start date is after the last day that the report counts");
    if (is_over_time(run->figure) && run->until - run->since > SPAN_DAYS_MAX)
        return tl_why_field(job->why, TL_ERR_USAGE, "since", "the period is over 100 years");
    return TL_OK;
}

/* ---- a run ---- */

static enum tl_status find_signers(const struct tl_figure_run *run, struct tl_why *why)
{
    const enum tl_report_by by = run->figure->by;

    if (by == TL_REPORT_BY_WEEK || by == TL_REPORT_BY_MONTH || by == TL_REPORT_BY_STRATEGY)
        return tl_book_self_service(run->book, why);
    return by == TL_REPORT_BY_COLLECTOR ? tl_book_signers(run->book, why) : TL_OK;
}

enum tl_status tl_figure_begin(struct tl_figure_run *run, const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    enum tl_status status;

    *run = (struct tl_figure_run){.figure = tl_figure_by(request->by)};
    if (run->figure->days == TL_FIGURE_NOW && (request->has_since || request->has_until)) {
        (void)tl_why_field(job->why, TL_ERR_USAGE, request->has_since ? "since" : "until",
                           "the portfolio by age takes no dates; the aging report does");
        return TL_ERR_USAGE;
    }
    status = tl_report_receivables(job, &run->book);
    if (status == TL_OK)
        status = settle_days(run, job);
    if (status == TL_OK)
        status = find_signers(run, job->why);
    if (status != TL_OK)
        return status;
    tl_date_text(run->date[0], run->since);
    tl_date_text(run->date[1], run->until);
    run->cell[0] = tl_cell_text(run->date[0]);
    run->cell[1] = tl_cell_text(run->date[1]);
    run->cell[2] = tl_cell_int(run->since);
    run->cell[3] = tl_cell_int(run->until);
    run->sql = tl_mem_stream(&run->text, &run->len);
    for (const char *const *piece = tl_figure_prelude; *piece != NULL; piece++)
        (void)fputs(*piece, run->sql);
    return TL_OK;
}

const char *tl_figure_text(struct tl_figure_run *run)
{
    if (fflush(run->sql) != 0)
        tl_mem_out();
    return run->text;
}

void tl_figure_end(struct tl_figure_run *run)
{
    (void)fclose(run->sql);
    free(run->text);
}

bool tl_figure_facts_have(const struct tl_figure_facts *facts, const char *number)
{
    return tl_book_is(number, facts->number);
}

void tl_figure_add(const struct tl_figure_run *run, int64_t *sum, int64_t more)
{
    if (ckd_add(sum, *sum, more))
        tl_db_fail(run->book->db, TL_ERR_RANGE, "a sum is too large for 64 bits");
}

/* ---- the query ---- */

static bool is_number(const struct tl_column *column)
{
    return column->kind == TL_COLUMN_NUMBER || column->kind == TL_COLUMN_MONEY;
}

static const struct tl_column *columns_of(const struct tl_figure_run *run)
{
    return run->figure->question.shape->section[0].columns;
}

static void write_facts(struct tl_figure_run *run, const struct tl_figure_facts *facts)
{
    (void)fputs("SELECT currency, grp, place", run->sql);
    for (const struct tl_column *c = columns_of(run); c->key != NULL; c++)
        if (is_number(c))
            (void)fprintf(run->sql, ", %s AS %s",
                          tl_figure_facts_have(facts, c->key) ? c->key : "0", c->key);
    (void)fprintf(run->sql, " FROM (%s) f", facts->sql);
}

static struct tl_json *sums_of(struct tl_figure_run *run)
{
    (void)fprintf(run->sql, " SELECT grp AS \"%s\", currency", columns_of(run)->key);
    for (const struct tl_column *c = columns_of(run); c->key != NULL; c++)
        if (is_number(c))
            (void)fprintf(run->sql, ", CAST(sum(%s) AS BIGINT) AS %s", c->key, c->key);
    for (size_t i = 0; i < TL_FIGURE_FACTS && run->figure->facts[i].sql != NULL; i++) {
        (void)fputs(i == 0 ? " FROM (" : " UNION ALL ", run->sql);
        write_facts(run, &run->figure->facts[i]);
    }
    (void)fputs(") u GROUP BY currency, grp ORDER BY currency, min(place), grp", run->sql);
    return tl_db_json_rows(run->book->db, tl_figure_text(run), run->cell, TL_FIGURE_CELLS);
}

/* ---- rows ---- */

struct table {
    struct tl_figure_run run;
    struct tl_workspace *ws;
    struct tl_json *sums;
    size_t next; /* of the sums */
    int64_t currency;
    struct tl_json *total; /* of that currency */
    struct tl_json *rows;
};

static int64_t basis_points(int64_t part, int64_t whole)
{
    const long double exact = (long double)part * 10000 / (long double)whole;

    if (part < INT64_MAX / 10000 && part > INT64_MIN / 10000)
        return part * 10000 / whole;
    return exact > 1e18L ? INT64_MAX : exact < -1e18L ? INT64_MIN : (int64_t)exact;
}

static void finish_row(struct table *t, struct tl_json *row, int32_t since, int32_t until)
{
    for (const struct tl_figure_rate *rate = t->run.figure->rates;
         rate != NULL && rate->key != NULL; rate++) {
        int64_t whole = tl_json_get_int(row, rate->whole);

        tl_figure_add(&t->run, &whole, rate->more != NULL ? tl_json_get_int(row, rate->more) : 0);
        if (whole > 0)
            tl_json_set_int(row, rate->key, basis_points(tl_json_get_int(row, rate->part), whole));
    }
    tl_json_set_int(row, "currency", t->currency);
    tl_json_set_day(row, "since", since);
    tl_json_set_day(row, "until", until);
    tl_json_set_bool(row, "total", row == t->total);
    tl_json_add(t->rows, row);
}

/* `sums` may be NULL, for a row of zeros. */
static struct tl_json *row_of(struct table *t, const char *name, const struct tl_json *sums)
{
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, columns_of(&t->run)->key, name);
    for (const struct tl_column *c = columns_of(&t->run); c->key != NULL; c++) {
        int64_t total = tl_json_get_int(t->total, c->key);

        if (!is_number(c))
            continue;
        tl_json_set_int(row, c->key, tl_json_get_int(sums, c->key));
        tl_figure_add(&t->run, &total, tl_json_get_int(sums, c->key));
        tl_json_set_int(t->total, c->key, total);
    }
    return row;
}

/* The name of the next row of sums; NULL at the end of the currency. */
static const char *next_name(const struct table *t)
{
    const struct tl_json *sums = tl_json_at(t->sums, t->next);
    const char *name = tl_json_get_chars(sums, columns_of(&t->run)->key);

    if (sums == NULL || tl_json_get_int(sums, "currency") != t->currency)
        return NULL;
    return name != NULL ? name : TL_PORTFOLIO_UNKNOWN;
}

static void add_periods(struct table *t)
{
    const bool weeks = t->run.figure->by == TL_REPORT_BY_WEEK;

    for (int32_t since = t->run.since, until = 0; since <= t->run.until; since = until + 1) {
        const char *next = next_name(t);
        char name[11];
        char grp[16];

        until = weeks ? since + 6 : first_of_month(first_of_month(since) + 31) - 1;
        until = until < t->run.until ? until : t->run.until;
        tl_date_text(name, since);
        name[weeks ? 10 : 7] = '\0';
        TL_FORMAT(grp, "%d", (int)(since - t->run.since) / 7);
        next = next != NULL && strcmp(next, weeks ? grp : name) == 0 ? next : NULL;
        finish_row(t, row_of(t, name, next != NULL ? tl_json_at(t->sums, t->next++) : NULL), since,
                   until);
    }
}

enum tl_status tl_portfolio_keep_up(struct tl_workspace *ws, bool *more, struct tl_why *why)
{
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    *more = false;
    return status == TL_OK ? tl_book_signers_step(book, more, why) : status;
}

/* A key that no person holds or held is a program's, or the command line's. */
static enum tl_status name_collector(struct table *t, struct tl_json *row, const char *hex,
                                     struct tl_why *why)
{
    char name[TL_STAFF_NAME_TEXT] = TL_PORTFOLIO_UNKNOWN;
    struct tl_pubkey key;
    struct tl_author author;
    const bool known = tl_unhex(key.b, sizeof key.b, hex);
    enum tl_status status = TL_OK;

    if (known && tl_genesis_author(t->run.book->names, &key, &author) &&
        (author.rights & TL_RIGHT_PORTAL) != 0)
        TL_FORMAT(name, "(customers, on the portal)");
    else if (known)
        status = tl_staff_of_key(t->ws, &key, name, why);
    if (status == TL_ERR_NOT_FOUND)
        TL_FORMAT(name, "(key %.8s)", hex);
    tl_json_set_str(row, "collector", name);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

/* The one rate whose whole is in another row. */
static void set_shares(struct table *t, size_t first)
{
    const int64_t whole = tl_json_get_int(t->total, "owed_minor");

    for (size_t i = first; whole > 0 && i < tl_json_count(t->rows); i++) {
        struct tl_json *row = tl_json_keep(tl_json_at(t->rows, i));

        tl_json_set_int(row, "share_bp", basis_points(tl_json_get_int(row, "owed_minor"), whole));
        tl_json_free(row);
    }
}

static enum tl_status add_currency(struct table *t, struct tl_why *why)
{
    const bool people = t->run.figure->by == TL_REPORT_BY_COLLECTOR;
    const size_t first = tl_json_count(t->rows);
    enum tl_status status = TL_OK;

    t->currency = tl_json_get_int(tl_json_at(t->sums, t->next), "currency");
    t->total = tl_json_object();
    tl_json_set_str(t->total, people ? "collector" : columns_of(&t->run)->key, "Total");
    if (is_over_time(t->run.figure))
        add_periods(t);
    for (const char *name = next_name(t); status == TL_OK && name != NULL; name = next_name(t)) {
        struct tl_json *row = row_of(t, name, tl_json_at(t->sums, t->next++));

        if (people)
            status = name_collector(t, row, name, why);
        finish_row(t, row, t->run.since, t->run.until);
    }
    finish_row(t, t->total, t->run.since, t->run.until);
    if (t->run.figure->by == TL_REPORT_BY_AGE)
        set_shares(t, first);
    return status;
}

static enum tl_status run_portfolio(const struct tl_report_job *job)
{
    struct table t = {.ws = job->ws};
    enum tl_status status = tl_figure_begin(&t.run, job);

    if (status != TL_OK)
        return status;
    t.sums = sums_of(&t.run);
    t.rows = tl_json_array();
    while (status == TL_OK && t.next < tl_json_count(t.sums))
        status = add_currency(&t, job->why);
    if (status == TL_OK)
        status = tl_casebook_status(t.run.book, job->why);
    if (status == TL_OK)
        status = tl_emit(job->sink, job->question->shape, &t.rows, job->why);
    else
        tl_json_free(t.rows);
    if (status == TL_OK)
        tl_report_warn_of_gone(job, t.run.book);
    if (status == TL_OK && t.run.figure->days != TL_FIGURE_NOW)
        tl_inform(tl_workspace_listener(job->ws), NULL, "from %s through %s", t.run.date[0],
                  t.run.date[1]);
    else if (status == TL_OK)
        tl_report_as_of_book(job, t.run.book);
    tl_json_free(t.sums);
    tl_figure_end(&t.run);
    return status;
}

const struct tl_report tl_report_portfolio = {
    {"portfolio", "the figures of the Portfolio page, chosen with a grouping",
     TL_REPORT_TAKES_BY | TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    NULL,
    run_portfolio};
