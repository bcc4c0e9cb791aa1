/* Asks a book for cases.  Their records are shown as the node's are. */
#include "query_book.h"

#include "tl/policy.h"

#include "base/mem.h"
#include "book/table.h"
#include "call/old.h"
#include "call/say.h"
#include "show/show.h"

#include <stdio.h>
#include <string.h>

#define VALUES_MAX 12u

/* A filter says nothing where it would take every case. */
struct question {
    char where[1024];
    struct tl_cell cell[VALUES_MAX];
    size_t cells;
    char day[2][11];
};

static void ask(struct question *q, const char *condition, struct tl_cell value)
{
    size_t len = strlen(q->where);

    (void)snprintf(q->where + len, sizeof q->where - len, " AND %s ?", condition);
    q->cell[q->cells++] = value;
}

static void ask_stages(struct question *q, uint32_t stages)
{
    const char *between = " AND stage IN ('";
    size_t len;

    if (stages == 0)
        return;
    for (uint32_t stage = 0; stage <= UINT8_MAX; stage++) {
        if ((stages & tl_stage_bit((enum tl_stage)stage)) == 0)
            continue;
        len = strlen(q->where);
        (void)snprintf(q->where + len, sizeof q->where - len, "%s%s", between,
                       tl_name_of(&tl_stage_names, (uint8_t)stage));
        between = "', '";
    }
    len = strlen(q->where);
    (void)snprintf(q->where + len, sizeof q->where - len, "')");
}

static void ask_days(struct question *q, const struct tl_scan_query *filter)
{
    if (filter->opened_from != INT32_MIN) {
        tl_date_text(q->day[0], filter->opened_from);
        ask(q, "opened_on >=", tl_cell_text(q->day[0]));
    }
    if (filter->opened_to != INT32_MAX) {
        tl_date_text(q->day[1], filter->opened_to);
        ask(q, "opened_on <=", tl_cell_text(q->day[1]));
    }
    if (filter->past_due_min != INT32_MIN)
        ask(q, "days_past_due >=", tl_cell_int(filter->past_due_min));
    if (filter->past_due_max != INT32_MAX)
        ask(q, "days_past_due <=", tl_cell_int(filter->past_due_max));
}

static void ask_all(struct question *q, const struct tl_scan_query *filter,
                    const struct tl_genesis *names)
{
    struct tl_member holder;

    (void)snprintf(q->where, sizeof q->where, "FROM case_now WHERE party <> 0");
    ask_stages(q, filter->stages);
    if (filter->holder != UINT8_MAX && tl_genesis_member(names, filter->holder, &holder))
        ask(q, "holder =", tl_cell_bytes(holder.id));
    if (filter->owed_min != INT64_MIN)
        ask(q, "owed_minor >=", tl_cell_int(filter->owed_min));
    if (filter->owed_max != INT64_MAX)
        ask(q, "owed_minor <=", tl_cell_int(filter->owed_max));
    ask_days(q, filter);
}

static const char *column_of(const char *sort)
{
    static const char *const columns[][2] = {{"stage", "stage"},
                                             {"owed", "owed_minor"},
                                             {"days", "days_past_due"},
                                             {"opened", "opened_on"}};

    for (size_t i = 0; i < sizeof columns / sizeof columns[0]; i++)
        if (strcmp(sort, columns[i][0]) == 0)
            return columns[i][1];
    return "case_id";
}

/* ---- what is answered ---- */

struct answer {
    struct tl_casebook *book;
    struct tl_out_stream *stream;
};

/* What the columns of a list have, as tl_show_case says it, which puts all fields of a record into
 * words: that takes longer than all else. */
static struct tl_json *show_columns(const struct tl_casebook *book, struct tl_bytes record)
{
    struct tl_json *row;
    struct tl_case c;
    char opened[11];
    int64_t days;

    if (tl_case_decode(&c, record) != TL_OK)
        return NULL;
    row = tl_json_object();
    tl_json_set(row, "case", tl_json_hex(tl_bytes(c.id.b, TL_ID_BYTES)));
    tl_json_set_str(row, "stage", tl_name_of(&tl_stage_names, c.stage));
    tl_json_set(row, "holder", tl_show_member(book->names, c.holder));
    tl_date_text(opened, c.opened_on);
    if (c.opened_on != TL_DATE_NONE)
        tl_json_set_str(row, "opened_on", opened);
    if (tl_case_feature(&c, TL_FEATURE_DAYS_PAST_DUE, book->closed_on, &days))
        tl_json_set_int(row, "days_past_due", days);
    tl_json_set_int(row, "principal_minor", c.principal_minor);
    tl_json_set_int(row, "fee_minor", c.fee_minor);
    tl_json_set_int(row, "cost_minor", c.cost_minor);
    tl_json_set_int(row, "owed_minor", tl_case_owed(&c, book->closed_on));
    tl_json_set_int(row, "paid_minor", c.paid_minor);
    return row;
}

static bool show(void *host, const struct tl_db_row *row)
{
    struct answer *answer = host;
    struct tl_bytes record = row->cell[0].bytes;
    struct tl_json *shown = answer->stream->out->format == TL_OUT_JSON
                                ? tl_show_case(answer->book->names, record, answer->book->closed_on)
                                : show_columns(answer->book, record);

    if (shown == NULL) {
        tl_book_damaged(answer->book, "case", row->cell[1].bytes);
        return false;
    }
    tl_casebook_own(answer->book, shown, answer->stream->out->format == TL_OUT_TABLE);
    tl_out_row(answer->stream, shown);
    tl_json_free(shown);
    return true;
}

/* Records are long: only those that are shown are read, once the others have their places. */
static void list(const struct tl_query *query, struct question *q, struct answer *answer)
{
    char sql[2048];
    const char *way = query->reverse ? " DESC" : "";
    bool whole = query->offset == 0 && query->limit == INT64_MAX;

    if (whole && strcmp(query->sort, "case") == 0) {
        (void)snprintf(sql, sizeof sql, "SELECT record, case_id %s ORDER BY case_id%s", q->where,
                       way);
    } else {
        (void)snprintf(
            sql, sizeof sql,
            "SELECT c.record, c.case_id FROM (SELECT case_id, %s AS place %s ORDER BY place%s,"
            " case_id%s LIMIT ? OFFSET ?) s JOIN case_now c ON c.case_id = s.case_id"
            " ORDER BY s.place%s, s.case_id%s",
            column_of(query->sort), q->where, way, way, way, way);
        q->cell[q->cells++] = tl_cell_int(query->limit);
        q->cell[q->cells++] = tl_cell_int(query->offset);
    }
    tl_db_each(answer->book->db, sql, q->cell, q->cells, &(struct tl_db_visitor){show, answer});
}

enum tl_status tl_query_book(const struct tl_query *query, struct tl_casebook *book,
                             struct tl_out_stream *stream, uint64_t *found)
{
    char count[1100];
    struct question *q = tl_mem_new(1, sizeof *q);
    struct answer answer = {book, stream};
    struct tl_why why = {0};
    enum tl_status status;

    tl_db_reset(book->db);
    ask_all(q, query->filter, book->names);
    (void)snprintf(count, sizeof count, "SELECT count(*) %s", q->where);
    *found = (uint64_t)tl_db_number(book->db, count, q->cell, q->cells, 0);
    list(query, q, &answer);
    tl_mem_free(q);
    status = tl_db_status(book->db, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read the book: %s", why.text);
    return status;
}
