/* Lists the entries that wait for the owner's review, in the words of a case's history. */
#include "line.h"

#include "base/today.h"
#include "db/db_json.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/reviews.h"

#include <ctype.h>

static const struct tl_column columns[] = {
    TL_COLUMN("record", "record", LEAF, .rank = 1),
    TL_COLUMN("case", "invoice", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("member", "by", MEMBER, .rank = 1),
    TL_COLUMN("type", "type", WORD, .in = TL_IN_DATA),
    TL_COLUMN("what", "what", TEXT, .rank = 1),
    TL_COLUMN("detail", "detail", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("date", "dated", DATE, .rank = 2),
    TL_COLUMN("recorded", "recorded", TIME, .rank = 3),
    TL_COLUMN("undoable", "can be undone", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("owner", "owner", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("undone_on", "undone", DATE, .rank = 2, .sparse = true),
    TL_COLUMN("reason", "reason", TEXT, .rank = 1, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_reviews_shape = {
    "reviews", "Entries by other parties", {{.list = true, .columns = columns}}};

#define WAITING "v.answer IS NULL AND v.owner = ?"
#define UNDONE  "v.answer = 'undone' AND v.member = ? AND v.answered_on >= ? AND v.owner <> v.member"

struct selection {
    const char *condition;
    struct tl_cell cell[5];
    size_t cells;
    char since[11];
};

static void select_by(struct selection *s, const struct tl_workspace *ws, bool undone)
{
    tl_date_text(s->since, tl_today() - TL_REVIEW_UNDONE_DAYS);
    s->condition = undone ? UNDONE : WAITING;
    s->cell[0] = tl_cell_text(ws->key.member);
    s->cell[1] = tl_cell_text(s->since);
    s->cells = undone ? 2 : 1;
}

enum { RECORD, UNDOABLE = 10, BODY, CURRENCY };

static void put_type(struct tl_line *line, const char *type)
{
    tl_line_word(line, type);
    for (char *at = line->text; *at != '\0'; at++)
        *at = (char)tolower((unsigned char)*at);
}

static void describe(struct tl_json *to, const struct tl_json *body, int64_t currency)
{
    const char *type = tl_json_get_str(to, "type");
    static const struct tl_sentence replaced = {
        "VAULT_PUT", NULL, TL_TOPIC_OTHER, "Personal data or notes changed",
        "Check the name and address. If they are wrong, enter them again before you accept."};
    const struct tl_sentence *sentence =
        strcmp(type, replaced.type) == 0 ? &replaced : tl_sentence_of(type, body);
    struct tl_line line = {.currency = currency};

    if (sentence != NULL) {
        tl_line_fill(&line, sentence->title, body);
    } else {
        put_type(&line, type);
    }
    tl_line_set(&line, to, "what");
    tl_line_fill(&line, sentence != NULL ? sentence->detail : NULL, body);
    tl_line_set(&line, to, "detail");
}

enum tl_status tl_reviews(struct tl_workspace *ws, const struct tl_reviews_request *request,
                          struct tl_sink *sink, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    enum tl_status status = TL_OK;
    struct selection s;
    TL_EMPTY_TEXT(sql);

    status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_reviews_shape, why);
    if (status != TL_OK)
        return status;
    select_by(&s, ws, request->undone);
    if (request->owner != NULL)
        s.cell[0] = tl_cell_text(request->owner);
    if (request->debt != NULL)
        s.cell[s.cells++] = tl_cell_text(request->debt);
    s.cell[s.cells++] = tl_cell_int(request->count != 0 ? (int64_t)request->count : INT32_MAX);
    s.cell[s.cells++] = tl_cell_int((int64_t)request->from);
    tl_text_set(
        &sql,
        "SELECT v.leaf AS record, v.case_id AS \"case\", n.number, v.member, v.type, l.date,"
        " l.recorded, v.owner, v.answered_on AS undone_on, v.reason, v.undoable, l.body, c.currency"
        " FROM review v LEFT JOIN leaf l ON l.leaf = v.leaf LEFT JOIN name n ON n.case_id ="
        " v.case_id LEFT JOIN case_now c ON c.case_id = v.case_id WHERE %s%s ORDER BY CASE WHEN"
        " v.type IN ('PAYMENT', 'PAYMENT_SHARE') THEN 1 ELSE 0 END, v.leaf LIMIT ? OFFSET ?",
        s.condition, request->debt != NULL ? " AND v.case_id = ?" : "");
    TL_EACH_ROW (row, book->db, sql, s.cell, s.cells) {
        struct tl_json *to = tl_db_json(&(struct tl_db_row){UNDOABLE, row->name, row->cell});
        struct tl_json *body = row->cell[BODY].kind == TL_CELL_NONE
                                   ? tl_json_object()
                                   : tl_book_body(book, &row->cell[BODY], row->cell[RECORD].number);

        tl_json_set_bool(to, "undoable", row->cell[UNDOABLE].number != 0);
        describe(to, body, row->cell[CURRENCY].number);
        tl_json_free(body);
        status = tl_emit_row(sink, 0, to, why);
        if (status != TL_OK)
            break;
    }
    if (status == TL_OK)
        status = tl_casebook_status(book, why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

enum tl_status tl_reviews_count(struct tl_workspace *ws, bool undone, int64_t *out,
                                struct tl_why *why)
{
    struct tl_casebook *book;
    struct selection s;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    select_by(&s, ws, undone);
    TL_TEXT(sql, "SELECT count(*) FROM review v WHERE %s", s.condition);
    *out = tl_db_number(book->db, sql, s.cell, s.cells, 0);
    return tl_casebook_status(book, why);
}
