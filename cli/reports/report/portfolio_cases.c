/* The cases behind a figure of the portfolio report: the figure's own facts, added up by case. */
#include "private.h"

#include "db/db_json.h"
#include "result/emit.h"

#include "tl/portfolio.h"

static const struct tl_column case_columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "client account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("stage", "stage", WORD),
    TL_COLUMN("days_past_due", "days past due", NUMBER),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("owed_minor", "owed now", MONEY, .rank = 3),
    TL_COLUMN("count", "count", NUMBER, .rank = 2, .sparse = true),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 2, .sparse = true),
    TL_COLUMN_END};
static const struct tl_column sum_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("count", "count", NUMBER),
    TL_COLUMN("amount_minor", "amount", MONEY),
    TL_COLUMN("unlisted_cases", "cases not listed", NUMBER),
    TL_COLUMN("unlisted_count", "their count", NUMBER),
    TL_COLUMN("unlisted_amount_minor", "their amount", MONEY),
    TL_COLUMN_END};

static const struct tl_shape tl_portfolio_cases_shape = {
    "portfolio.cases",
    "The cases behind a figure",
    {{.key = "cases", .list = true, .columns = case_columns},
     {.key = "sums", .columns = sum_columns}}};

struct case_lister {
    struct tl_figure_run run;
    const struct tl_portfolio_cases_request *request;
    const struct tl_report_job *job;
    bool money;
    enum tl_status status;
    int64_t cases[2]; /* all, and those not listed */
    int64_t sum[2];
};

static const struct tl_figure_facts *facts_with(const struct tl_report_figure *figure,
                                                const char *column)
{
    for (size_t i = 0; column != NULL && i < TL_FIGURE_FACTS; i++)
        if (tl_figure_facts_have(&figure->facts[i], column))
            return &figure->facts[i];
    return NULL;
}

/* The column's name is the figure's own by now, so it is safe in SQL. */
static void walk(struct case_lister *l, const struct tl_figure_facts *facts)
{
    const char *column = l->request->column;
    const bool one_row = l->request->row != NULL;

    l->run.cell[TL_FIGURE_CELLS] = tl_cell_int(l->request->currency);
    l->run.cell[TL_FIGURE_CELLS + 1] = tl_cell_text(l->request->row);
    (void)fprintf(l->run.sql,
                  " SELECT s.case_id AS \"case\", s.part AS %s, c.stage, c.days_past_due,"
                  " c.owed_minor FROM (SELECT case_id, CAST(sum(%s) AS BIGINT) AS part FROM (%s) f"
                  " WHERE currency = ?%s GROUP BY case_id) s LEFT JOIN case_now c ON c.case_id ="
                  " s.case_id AND c.party <> 0 WHERE s.part <> 0"
                  " ORDER BY s.part DESC, coalesce(c.owed_minor, 0) DESC, s.case_id",
                  l->money ? "amount_minor" : "count", column, facts->sql,
                  one_row ? " AND grp = ?" : "");
    TL_EACH_ROW (found, l->run.book->db, tl_figure_text(&l->run), l->run.cell,
                 TL_FIGURE_CELLS + (one_row ? 2u : 1u)) {
        const bool listed = l->request->limit == 0 || l->cases[0] < l->request->limit;
        struct tl_json *row;

        for (size_t i = 0; i < (listed ? 1u : 2u); i++) {
            l->cases[i]++;
            tl_figure_add(&l->run, &l->sum[i], found->cell[1].number);
        }
        if (!listed)
            continue;
        row = tl_db_json(found);
        tl_json_set_int(row, "currency", l->request->currency);
        tl_casebook_own(l->run.book, row);
        l->status = tl_emit_row(l->job->sink, 0, row, l->job->why);
        if (l->status != TL_OK)
            break;
    }
}

static struct tl_json *sums_of(const struct case_lister *l)
{
    struct tl_json *sums = tl_json_object();

    tl_json_set_int(sums, "currency", l->request->currency);
    tl_json_set_int(sums, "cases", l->cases[0]);
    tl_json_set_int(sums, l->money ? "amount_minor" : "count", l->sum[0]);
    tl_json_set_int(sums, "unlisted_cases", l->cases[1]);
    tl_json_set_int(sums, l->money ? "unlisted_amount_minor" : "unlisted_count", l->sum[1]);
    return sums;
}

static enum tl_status list(struct case_lister *l, const struct tl_figure_facts *facts)
{
    const struct tl_report_job *job = l->job;

    l->status = tl_emit_begin(job->sink, &tl_portfolio_cases_shape, job->why);
    if (l->status == TL_OK)
        walk(l, facts);
    if (l->status == TL_OK)
        l->status = tl_casebook_status(l->run.book, job->why);
    if (l->status == TL_OK)
        l->status = tl_emit_row(job->sink, 1, sums_of(l), job->why);
    return l->status == TL_OK ? tl_emit_end(job->sink, job->why) : l->status;
}

enum tl_status tl_portfolio_cases(struct tl_workspace *ws,
                                  const struct tl_portfolio_cases_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_report_figure *figure = tl_figure_by(request->report.by);
    const struct tl_report_job job = {
        ws, &request->report, figure != NULL ? &figure->question : NULL, sink, why, NULL, false};
    const struct tl_figure_facts *facts =
        figure != NULL ? facts_with(figure, request->column) : NULL;
    struct case_lister l = {.request = request, .job = &job};
    enum tl_status status;

    if (request->report.report != TL_REPORT_PORTFOLIO || facts == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "column", "the portfolio has no such figure");
    if (request->row != NULL &&
        (figure->by == TL_REPORT_BY_WEEK || figure->by == TL_REPORT_BY_MONTH))
        return tl_why_field(why, TL_ERR_USAGE, "row", "a week or a month is chosen by its dates");
    status = tl_report_check(&job);
    if (status == TL_OK)
        status = tl_figure_begin(&l.run, &job);
    if (status != TL_OK)
        return status;
    l.money = strstr(request->column, "_minor") != NULL;
    status = list(&l, facts);
    tl_figure_end(&l.run);
    return status;
}
