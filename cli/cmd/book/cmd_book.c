/* The book: a member's own cases in a local database, for its reports and other programs. */
#include "call/old_book.h"

#include "call/old.h"
#include "commands.h"
#include "tl/json.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const struct tl_opt options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

/* ---- a view ---- */

/* Columns are called as the view calls them; of an amount the unit is in the kind. */
struct shown {
    struct tl_json *rows;
    struct tl_column column[TL_OUT_COLUMNS_MAX + 1];
    char key[TL_OUT_COLUMNS_MAX][64];
    char title[TL_OUT_COLUMNS_MAX][64];
    size_t columns;
};

static struct tl_json *value_of(const struct tl_cell *cell)
{
    if (cell->kind == TL_CELL_INT)
        return tl_json_int(cell->number);
    if (cell->kind == TL_CELL_NONE)
        return NULL;
    return cell->kind == TL_CELL_TEXT ? tl_json_text(cell->bytes) : tl_json_hex(cell->bytes);
}

static void name_columns(struct shown *shown, const struct tl_db_row *row)
{
    for (size_t i = 0; i < row->count && i < TL_OUT_COLUMNS_MAX; i++) {
        size_t len = strlen(row->name[i]);
        bool money = len > 6 && strcmp(row->name[i] + len - 6, "_minor") == 0;
        enum tl_column_kind kind =
            row->cell[i].kind == TL_CELL_INT ? TL_COLUMN_NUMBER : TL_COLUMN_TEXT;

        (void)snprintf(shown->key[i], sizeof shown->key[i], "%s", row->name[i]);
        (void)snprintf(shown->title[i], sizeof shown->title[i], "%.*s",
                       (int)(money ? len - 6 : len), row->name[i]);
        for (char *at = shown->title[i]; *at != '\0'; at++)
            *at = *at == '_' ? ' ' : *at;
        shown->column[i] =
            (struct tl_column){.key = shown->key[i],
                               .title = shown->title[i],
                               .kind = money                                   ? TL_COLUMN_MONEY
                                       : strcmp(row->name[i], "currency") == 0 ? TL_COLUMN_CURRENCY
                                                                               : kind};
        shown->columns = i + 1;
    }
}

static bool add_row(void *host, const struct tl_db_row *row)
{
    struct shown *shown = host;
    struct tl_json *object = tl_json_object();

    if (shown->columns == 0)
        name_columns(shown, row);
    for (size_t i = 0; i < row->count; i++)
        tl_json_set(object, row->name[i], value_of(&row->cell[i]));
    tl_json_add(shown->rows, object);
    return true;
}

/* What a narrow terminal keeps of the wide views. */
static const char *kept_of(const char *view)
{
    static const char *const kept[][2] = {
        {"cases", "number owed_minor stage days_past_due customer holder paid_minor due_on"},
        {"work_today", "kind number owed_minor due_on case_id customer"},
        {"vintage", "month agency collected_minor recovery_bp placed_minor cases"},
        {"held", "case_id why what since"}};

    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++)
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

struct views {
    const char *asked;
    bool found;
    char names[1024];
};

static bool add_view(void *host, const struct tl_db_row *row)
{
    struct views *views = host;
    struct tl_bytes name = row->cell[0].bytes;
    size_t len = strlen(views->names);

    views->found = views->found || tl_bytes_eq(name, tl_bytes_str(views->asked));
    (void)snprintf(views->names + len, sizeof views->names - len, "%s%.*s", len == 0 ? "" : ", ",
                   (int)name.len, (const char *)name.ptr);
    return true;
}

static enum tl_status show_view(const struct tl_call *call, struct tl_casebook *book,
                                const char *view)
{
    char sql[128];
    struct views views = {.asked = view};
    struct shown shown = {.rows = NULL};
    struct tl_why why = {0};
    enum tl_status status;

    tl_db_views(book->db, &(struct tl_db_visitor){add_view, &views});
    if (!views.found && tl_db_status(book->db, &why) == TL_OK) {
        (void)tl_fail(TL_ERR_USAGE, NULL, "the book has %s, not '%s'", views.names, view);
        return TL_ERR_USAGE;
    }
    (void)snprintf(sql, sizeof sql, "SELECT * FROM \"%s\"", view);
    shown.rows = tl_json_array();
    tl_db_each(book->db, sql, NULL, 0, &(struct tl_db_visitor){add_row, &shown});
    for (size_t i = 0; i < shown.columns; i++)
        shown.column[i].rank = place_among(shown.column[i].key, kept_of(view));
    status = tl_db_status(book->db, &why);
    if (status == TL_OK && shown.columns == 0 && call->out.format == TL_OUT_TABLE)
        tl_note("%s has no row", view);
    else if (status == TL_OK)
        tl_out_rows(&call->out, shown.column, shown.rows);
    else
        (void)tl_fail(status, NULL, "cannot read the book: %s", why.text);
    tl_json_free(shown.rows);
    return status;
}

static enum tl_status show_progress(const struct tl_call *call, struct tl_casebook *book)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("cases", "cases", NUMBER), TL_COLUMN("leaves", "leaves", NUMBER),
        TL_COLUMN("next", "next leaf", NUMBER), TL_COLUMN("height", "as of height", NUMBER),
        TL_COLUMN_END};
    struct tl_json *row = tl_json_object();
    struct tl_why why = {0};
    enum tl_status status;

    tl_json_set_int(
        row, "cases",
        tl_db_number(book->db, "SELECT count(*) FROM case_now WHERE party <> 0", NULL, 0, 0));
    tl_json_set_int(row, "leaves", tl_db_number(book->db, "SELECT count(*) FROM leaf", NULL, 0, 0));
    tl_json_set_int(row, "next", tl_db_number(book->db, "SELECT next FROM progress", NULL, 0, 0));
    tl_json_set_int(row, "height",
                    tl_db_number(book->db, "SELECT height FROM progress", NULL, 0, 0));
    status = tl_db_status(book->db, &why);
    if (status == TL_OK)
        tl_out_one(&call->out, columns, row);
    else
        (void)tl_fail(status, NULL, "cannot read the book: %s", why.text);
    tl_json_free(row);
    return status;
}

static int run_book(struct tl_call *call)
{
    struct tl_own_book own;
    enum tl_status status = tl_cmd_words(call, 0, 1, "VIEW");

    if (status == TL_OK)
        status = tl_own_book_read(&own, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    if (call->args.words == 1)
        status = show_view(call, &own.book, call->args.word[0]);
    else
        status = show_progress(call, &own.book);
    tl_own_book_close(&own);
    return tl_status_exit(status);
}

/* ---- check ---- */

static int run_check(struct tl_call *call)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("cases", "cases", NUMBER),
        TL_COLUMN("differ", "  not as at the node", NUMBER),
        TL_COLUMN("payments_minor", "payments", MONEY),
        TL_COLUMN("payments_differ", "  cases with other sums", NUMBER),
        TL_COLUMN("refunded", "  cases with refunds, left out", NUMBER),
        TL_COLUMN("accounts_height", "accounts, as of height", NUMBER),
        TL_COLUMN_END};
    struct tl_own_book own;
    struct tl_casebook_checked checked;
    struct tl_why why = {0};
    struct tl_json *row;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_own_book_open(&own, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_casebook_check(&own.book, &checked, &why);
    tl_own_book_warn(&own);
    tl_own_book_close(&own);
    if (status != TL_OK)
        return tl_fail(status, NULL, "cannot check the book: %s", why.text);
    row = tl_json_object();
    tl_json_set_int(row, "cases", checked.cases);
    tl_json_set_int(row, "differ", checked.differ);
    tl_json_set_int(row, "payments_minor", checked.payments_minor);
    tl_json_set_int(row, "payments_differ", checked.payments_differ);
    tl_json_set_int(row, "refunded", checked.refunded);
    if (checked.accounts_height >= 0)
        tl_json_set_int(row, "accounts_height", checked.accounts_height);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return checked.differ + checked.payments_differ == 0 ? 0 : tl_status_exit(TL_ERR_PARTIAL);
}

const struct tl_cmd tl_cmd_book = {
    .name = "book",
    .usage = "[VIEW]",
    .summary = "your own cases in a local database, brought up to date",
    .more =
        "The book is an SQLite file on your side; without --book there is one for each ledger and\n"
        "key.  Each call first brings it up to date with the ledger.  With a VIEW its rows are\n"
        "printed: ageing, promises, work_today and more.  Other programs can ask it more; one "
        "that\n"
        "is lost is made anew.\n"
        "  sqlite3 mine.db 'select * from work_today limit 20'\n"
        "Several people and programs can share one in PostgreSQL, in the schema tallystick.\n\n"
        "It has what your key may see; people's data stay in the vault.",
    .example = "tally book ageing\ntally book --book mine.db\n"
               "tally book --book postgresql://tally@db.example/ledger",
    .options = options,
    .run = run_book};

const struct tl_cmd tl_cmd_book_check = {
    .name = "book check",
    .usage = "",
    .summary = "hold the book to what your node has of every case",
    .more = "Each case is compared byte by byte, and the payments of each with their sum on the\n"
            "ledger.  Ends with 8 when something differs: remove the file, and it is made anew.",
    .example = "tally book check",
    .options = options,
    .run = run_check};
