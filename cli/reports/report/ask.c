/* Runs a report's SQL on a reporting database, and sends the rows. */
#include "report.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "reporting/schema.h"
#include "result/emit.h"

#define WITHIN_DAYS 30u

/* Puts the views of figures.sql before a question, as common table expressions that hide them.
 * `asked` alone differs: its two days are the statement's first values.  To be freed. */
static char *over_days(const char *sql)
{
    static const char make[] = "CREATE VIEW ";
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);

    (void)fputs("WITH asked AS NOT MATERIALIZED (SELECT CAST(? AS TEXT) AS since,"
                " CAST(? AS TEXT) AS until)",
                to);
    for (const char *at = strstr(tl_book_figures, make); at != NULL; at = strstr(at + 1, make)) {
        const char *name = at + strlen(make);
        const char *query = strstr(name, " AS ") + strlen(" AS ");

        if (strncmp(name, "asked ", 6) != 0)
            (void)fprintf(to, ", %.*sNOT MATERIALIZED (%.*s)", (int)(query - name), name,
                          (int)strcspn(query, ";"), query);
    }
    (void)fprintf(to, " %s", sql);
    if (fclose(to) != 0)
        tl_mem_out();
    return text;
}

static int32_t last_day(const struct tl_report_request *request, int32_t closed_on)
{
    int64_t day = (int64_t)closed_on + (request->has_within ? request->within : WITHIN_DAYS);

    if (request->has_until)
        return request->until;
    return request->report == TL_REPORT_TIMERS && day < TL_DATE_MAX ? (int32_t)day : TL_DATE_MAX;
}

static void amend(void *host, struct tl_json *row)
{
    tl_casebook_own(host, row);
}

static bool names_no_rival(const void *rule, const struct tl_json *row)
{
    const struct tl_report_job *job = rule;

    for (const struct tl_column *c = job->question->shape->section[0].columns; c->key != NULL;
         c++) {
        const char *id = tl_json_get_chars(row, c->key);

        for (size_t i = 0;
             c->kind == TL_COLUMN_MEMBER && id != NULL && i < tl_json_count(job->rivals); i++)
            if (strcmp(id, tl_json_get_chars(tl_json_at(job->rivals, i), "agency")) == 0)
                return false;
    }
    return true;
}

enum tl_status tl_report_ask(const struct tl_report_job *job, struct tl_casebook *book)
{
    const struct tl_report_request *request = job->request;
    int32_t since = request->has_since ? request->since : TL_DATE_MIN;
    int32_t until = last_day(request, book->closed_on);
    struct tl_db_emit emit = {.sql = job->question->sql,
                              .sink = job->sink,
                              .amend = amend,
                              .host = book,
                              .admits = names_no_rival,
                              .rule = job};
    char day[2][11];
    struct tl_cell cells[2];
    char *ranged = NULL;
    enum tl_status status;

    if (since != TL_DATE_MIN || until != TL_DATE_MAX) {
        tl_date_text(day[0], since);
        tl_date_text(day[1], until);
        cells[0] = tl_cell_text(day[0]);
        cells[1] = tl_cell_text(day[1]);
        emit.sql = ranged = over_days(job->question->sql);
        emit.cells = cells;
        emit.count = 2;
    }
    tl_db_reset(book->db);
    status = tl_emit_begin(job->sink, job->question->shape, job->why);
    if (status == TL_OK)
        status = tl_db_emit(book->db, &emit, job->why);
    free(ranged);
    return status == TL_OK ? tl_emit_end(job->sink, job->why) : status;
}
