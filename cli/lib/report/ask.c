/* Asks a book for a report and prints the answer row by row. */
#include "report.h"

#include "base/mem.h"
#include "base/spool.h"
#include "book/schema.h"
#include "call/old.h"
#include "call/say.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- what is asked ---- */

/* Puts the views of figures.sql before a question, as common table expressions that hide them.
 * `asked` alone differs: its two days are the statement's first values.  To be freed. */
static char *over_days(const char *sql)
{
    static const char make[] = "CREATE VIEW ";
    char *text = NULL;
    size_t len = 0;
    FILE *to = open_memstream(&text, &len);

    if (to == NULL)
        tl_mem_out();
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

/* The last day of --within. */
static int32_t within(const struct tl_report_call *call, int32_t closed_on)
{
    return call->within_days < TL_DATE_MAX - closed_on ? closed_on + (int32_t)call->within_days
                                                       : TL_DATE_MAX;
}

static void ask(const struct tl_report_call *call, const struct tl_question *question,
                struct tl_casebook *book, const struct tl_db_visitor *visitor)
{
    size_t own = question->within ? 1 : 0;
    char day[3][11];
    struct tl_cell cells[3];
    char *sql;

    tl_date_text(day[0], call->has_since ? call->since : TL_DATE_MIN);
    tl_date_text(day[1], call->has_until ? call->until : TL_DATE_MAX);
    tl_date_text(day[2], within(call, book->closed_on));
    for (size_t i = 0; i < 3; i++)
        cells[i] = tl_cell_text(day[i]);
    if (!call->has_since && !call->has_until) {
        tl_db_each(book->db, question->sql, &cells[2], own, visitor);
        return;
    }
    sql = over_days(question->sql);
    tl_db_each(book->db, sql, cells, 2 + own, visitor);
    free(sql);
}

static const struct tl_question *question_by(const struct tl_report *report, const char *by)
{
    const struct tl_question *question = report->questions;
    char all[128] = "";

    if (question->by == NULL) /* of one that counts by nothing --by says nothing */
        return question;
    if (by == NULL)
        return question;
    for (; question->sql != NULL; question++) {
        if (strcmp(question->by, by) == 0)
            return question;
        (void)snprintf(all + strlen(all), sizeof all - strlen(all), "%s%s",
                       all[0] == '\0' ? "" : ", ", question->by);
    }
    (void)tl_fail(TL_ERR_USAGE, all, "cannot count by '%s'", by);
    return NULL;
}

/* ---- what is answered ---- */

struct answer {
    const struct tl_report *report;
    struct tl_out_stream stream;
    const struct tl_out *out;
    struct tl_column column[TL_OUT_COLUMNS_MAX + 1];
    struct tl_casebook *book;
    bool begun;
    bool failed;
};

static bool has(const struct tl_db_row *row, const char *name)
{
    for (size_t i = 0; i < row->count; i++)
        if (strcmp(row->name[i], name) == 0)
            return true;
    return false;
}

/* Only the columns that are answered: a report may count by several things.  Of no rows: all. */
static void begin(struct answer *answer, const struct tl_db_row *row)
{
    const struct tl_column *column = answer->report->columns;
    size_t count = 0;

    for (; column->key != NULL; column++)
        if (count < TL_OUT_COLUMNS_MAX && (row == NULL || has(row, column->key)))
            answer->column[count++] = *column;
    answer->column[count] = *column;
    answer->begun = true;
    answer->failed = !tl_out_begin(&answer->stream, answer->out, answer->column);
}

static struct tl_json *field(const char *name, const struct tl_cell *cell)
{
    char code[24];

    if (cell->kind == TL_CELL_INT && strcmp(name, "currency") == 0) {
        (void)snprintf(code, sizeof code, "%03d", (int)cell->number);
        return tl_json_str(code);
    }
    return cell->kind == TL_CELL_INT ? tl_json_int(cell->number) : tl_json_text(cell->bytes);
}

static bool add_row(void *host, const struct tl_db_row *row)
{
    struct answer *answer = host;
    struct tl_json *object;

    if (!answer->begun)
        begin(answer, row);
    if (answer->failed)
        return false;
    object = tl_json_object();
    for (size_t i = 0; i < row->count; i++)
        if (row->cell[i].kind != TL_CELL_NONE)
            tl_json_set(object, row->name[i], field(row->name[i], &row->cell[i]));
    if (answer->out->format == TL_OUT_TABLE)
        tl_casebook_own(answer->book, object, true);
    tl_out_row(&answer->stream, object);
    tl_json_free(object);
    return true;
}

static enum tl_status end(struct answer *answer, struct tl_casebook *book)
{
    struct tl_why why = {0};
    enum tl_status status = tl_db_status(book->db, &why);

    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot read the book: %s", why.text);
        return status;
    }
    if (!answer->begun)
        begin(answer, NULL);
    if (!answer->failed && tl_out_end(&answer->stream))
        return TL_OK;
    (void)tl_fail(TL_ERR_IO, "give TMPDIR a folder with room", "cannot keep the rows in \"%s\": %s",
                  tl_temp_dir(), strerror(errno));
    return TL_ERR_IO;
}

enum tl_status tl_report_ask(const struct tl_report_call *call, const struct tl_report *report,
                             const struct tl_out *out, struct tl_casebook *book)
{
    const struct tl_question *question = question_by(report, call->by);
    struct answer *answer;
    enum tl_status status;

    if (question == NULL)
        return TL_ERR_USAGE;
    tl_db_reset(book->db);
    answer = tl_mem_new(1, sizeof *answer);
    *answer = (struct answer){.report = report, .out = out, .book = book};
    ask(call, question, book, &(struct tl_db_visitor){add_row, answer});
    status = end(answer, book);
    tl_mem_free(answer);
    return status;
}
