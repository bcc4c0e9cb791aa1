/* Lists a view of the reporting database.  The names of its columns say what kind they are. */
#include "tl/basics.h"
#include "tl/reports.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "result/emit.h"
#include "workspace/inside.h"

#define NAME_BYTES 128u

struct book_view_lister {
    const char *view;
    struct tl_casebook *book;
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status; /* the sink's */
    bool begun;
    bool lacks_currency; /* it has amounts and cases, so each case's currency is looked up */
    struct tl_shape shape;
    struct tl_column column[TL_DB_COLUMNS_MAX + 2];
    char key[TL_DB_COLUMNS_MAX][NAME_BYTES];
    char title[TL_DB_COLUMNS_MAX][NAME_BYTES];
    char empty[NAME_BYTES + 16];
};

/* ---- the shape ---- */

/* What a narrow terminal keeps of the wide views. */
static const char *kept_of(const char *view)
{
    static const char *const kept[][2] = {
        {"cases",
         "number owed_minor stage days_past_due currency customer holder paid_minor due_on"},
        {"work_today", "kind number owed_minor due_on case_id customer"},
        {"vintage", "month agency collected_minor recovery_bp placed_minor cases"},
        {"held", "case_id why what since"}};

    for (size_t i = 0; i < TL_COUNT(kept); i++)
        if (strcmp(kept[i][0], view) == 0)
            return kept[i][1];
    return NULL;
}

/* Which of the words it is, from 1; 0: none. */
static unsigned place_among(const char *key, const char *words)
{
    for (unsigned place = 1; words != NULL && *words != '\0'; place++) {
        size_t len = strcspn(words, " ");

        if (len == strlen(key) && memcmp(words, key, len) == 0)
            return place;
        words += len + strspn(words + len, " ");
    }
    return 0;
}

static bool has(const struct tl_db_row *row, const char *name)
{
    for (size_t i = 0; i < row->count; i++)
        if (strcmp(row->name[i], name) == 0)
            return true;
    return false;
}

static enum tl_column_kind kind_of(const struct tl_db_row *row, size_t i)
{
    const char *name = row->name[i];
    bool text = row->cell[i].kind == TL_CELL_TEXT;

    if (strcmp(name, "currency") == 0)
        return TL_COLUMN_CURRENCY;
    if (tl_ends_with(name, "_minor"))
        return TL_COLUMN_MONEY;
    if (!text && tl_ends_with(name, "_bp"))
        return TL_COLUMN_RATE;
    if (!text && strcmp(name, "leaf") == 0)
        return TL_COLUMN_LEAF;
    if (tl_ends_with(name, "_on") || strcmp(name, "date") == 0)
        return TL_COLUMN_DATE;
    if (strcmp(name, "case_id") == 0 && !has(row, "number"))
        return TL_COLUMN_CASE;
    return row->cell[i].kind == TL_CELL_INT ? TL_COLUMN_NUMBER : TL_COLUMN_TEXT;
}

static void describe(struct book_view_lister *l, const struct tl_db_row *row, size_t i)
{
    const char *name = row->name[i];
    enum tl_column_kind kind = kind_of(row, i);
    size_t unit = kind == TL_COLUMN_MONEY  ? strlen("_minor")
                  : kind == TL_COLUMN_RATE ? strlen("_bp")
                                           : 0;

    TL_FORMAT_INTO(l->key[i], NAME_BYTES, "%s", name);
    TL_FORMAT_INTO(l->title[i], NAME_BYTES, "%.*s%s", (int)(strlen(name) - unit), name,
                   kind == TL_COLUMN_RATE ? " rate" : "");
    for (char *at = strchr(l->title[i], '_'); at != NULL; at = strchr(at, '_'))
        *at = ' ';
    l->column[i] = (struct tl_column){.key = l->key[i],
                                      .title = l->title[i],
                                      .kind = kind,
                                      .rank = place_among(name, kept_of(l->view)),
                                      .personal = place_among(name, "number customer") != 0};
    if (kind == TL_COLUMN_MONEY && !has(row, "currency") && has(row, "case_id"))
        l->lacks_currency = true;
}

static bool begin(struct book_view_lister *l, const struct tl_db_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        describe(l, row, i);
    l->lacks_currency = l->lacks_currency && row->count < TL_DB_COLUMNS_MAX;
    if (l->lacks_currency)
        l->column[row->count] =
            (struct tl_column)TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_TABLE);
    TL_SHORTEN(l->empty, "%s has no rows", l->view);
    l->shape = (struct tl_shape){
        "book.view", l->view, {{.list = true, .empty = l->empty, .columns = l->column}}};
    l->begun = true;
    l->status = tl_emit_begin(l->sink, &l->shape, l->why);
    return l->status == TL_OK;
}

/* ---- the rows ---- */

static void add_currency(struct tl_casebook *book, struct tl_json *row)
{
    int64_t currency = tl_db_number(book->db, "SELECT currency FROM case_now WHERE case_id = ?",
                                    TL_VALUES(tl_json_get_chars(row, "case_id")), 0);

    tl_json_set_nonzero(row, "currency", currency);
}

static enum tl_status list(struct book_view_lister *l)
{
    enum tl_status status;
    TL_TEXT(sql, "SELECT * FROM \"%s\"", l->view);

    TL_EACH_ROW (found, l->book->db, sql, NULL, 0) {
        struct tl_json *row;

        if (!l->begun && !begin(l, found))
            break;
        row = tl_db_json(found);
        if (l->lacks_currency)
            add_currency(l->book, row);
        l->status = tl_emit_row(l->sink, 0, row, l->why);
        if (l->status != TL_OK)
            break;
    }
    if (!l->begun) { /* one row of nulls gives the names of the columns */
        tl_text_set(
            &sql,
            "SELECT v.* FROM (SELECT 1) o LEFT JOIN (SELECT * FROM \"%s\" LIMIT 0) v ON 1 = 1",
            l->view);
        TL_FEW_ROWS (row, l->book->db, sql, NULL, 0)
            if (!begin(l, row))
                break;
    }
    status = l->status != TL_OK ? l->status : tl_casebook_status(l->book, l->why);
    return status == TL_OK ? tl_emit_end(l->sink, l->why) : status;
}

/* ---- which view ---- */

enum tl_status tl_book_view(struct tl_workspace *ws, const struct tl_book_view_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    char names[TL_WHY_MAX] = "";
    bool found = false;
    struct tl_casebook *book;
    struct book_view_lister *l;
    enum tl_status status;

    if (request->view == NULL || strlen(request->view) >= NAME_BYTES ||
        strchr(request->view, '"') != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "view",
                            "a view's name is needed, under %u bytes and without double quotes",
                            NAME_BYTES);
    status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, book->db, tl_db_views(book->db), NULL, 0) {
        found = found || tl_cell_is(&row->cell[0], request->view);
        tl_shorten_more(names, sizeof names, "%s%s", names[0] == '\0' ? "" : ", ",
                        tl_cell_chars(&row->cell[0]));
    }
    status = tl_casebook_status(book, why);
    if (status != TL_OK)
        return status;
    if (!found)
        return tl_why_field(why, TL_ERR_USAGE, "view", "there is no view '%s': use %s",
                            request->view, names);
    l = tl_mem_new(1, sizeof *l);
    *l = (struct book_view_lister){.view = request->view, .book = book, .sink = sink, .why = why};
    status = list(l);
    tl_mem_free(l);
    return status;
}
