/* Writes statements and rows as PostgreSQL reads them. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"

#include <glib.h>

/* ---- the same SQL ---- */

/* What SQLite's words are called here.  Texts compare as bytes, as they do there. */
static const char *translated(const char *schema, const char *word, size_t len, bool after_as)
{
    if (len == 10 && strncmp(word, "OUR_SCHEMA", len) == 0)
        return schema;
    if (len == 7 && strncmp(word, "INTEGER", len) == 0)
        return "BIGINT";
    if ((len == 7 && strncmp(word, "WITHOUT", len) == 0) ||
        (len == 5 && strncmp(word, "ROWID", len) == 0))
        return "";
    if (len == 4 && strncmp(word, "BLOB", len) == 0)
        return "BYTEA";
    if (len == 4 && strncmp(word, "TEXT", len) == 0 && !after_as)
        return "TEXT COLLATE \"C\"";
    return NULL;
}

/* Length of what stands together at *sql: a word, a comment, a text in quotes, or one character. */
static size_t token(const char *sql)
{
    size_t len = strspn(sql, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_0123456789");

    if (strncmp(sql, "--", 2) == 0)
        return strcspn(sql, "\n");
    if (*sql == '\'' || *sql == '"') {
        const char *end = strchr(sql + 1, *sql);

        return end == NULL ? strlen(sql) : (size_t)(end - sql) + 1;
    }
    return len == 0 ? 1 : len;
}

char *tl_pg_sql(const char *schema, const char *before, const char *sql)
{
    struct tl_draft out = {0};
    unsigned values = 0;
    bool after_as = false;

    tl_draft_add(&out, before);
    while (*sql != '\0') {
        size_t len = token(sql);
        const char *word = translated(schema, sql, len, after_as);

        if (*sql == '?')
            tl_draft_print(&out, "$%u", ++values);
        else
            tl_draft_put(&out, word != NULL ? word : sql, word != NULL ? strlen(word) : len);
        if (*sql != ' ')
            after_as = len == 2 && strncmp(sql, "AS", 2) == 0;
        sql += len;
    }
    return out.text;
}

/* E'...' reads the same whatever standard_conforming_strings says. */
char *tl_pg_literal(const char *name)
{
    GString *literal = g_string_new(name);

    (void)g_string_replace(literal, "\\", "\\\\", 0);
    (void)g_string_replace(literal, "'", "''", 0);
    return g_string_free(g_string_append(g_string_prepend(literal, "E'"), "'"), false);
}

/* ---- COPY ---- */

static char *room_for(struct tl_pg_line *line, size_t more)
{
    line->text = tl_mem_grow(line->text, &line->cap, line->len + more, 1);
    return line->text + line->len;
}

/* How a letter is written behind a backslash; 0: as it is. */
static char escaped(uint8_t letter)
{
    switch (letter) {
    case '\\':
        return '\\';
    case '\n':
        return 'n';
    case '\r':
        return 'r';
    case '\t':
        return 't';
    default:
        return 0;
    }
}

static void add_text(struct tl_pg_line *line, struct tl_bytes text)
{
    char *at = room_for(line, 2 * text.len);

    for (size_t i = 0; i < text.len; i++) {
        char other = escaped(text.ptr[i]);

        if (other != 0)
            *at++ = '\\';
        *at++ = other != 0 ? other : (char)text.ptr[i];
    }
    line->len = (size_t)(at - line->text);
}

static void add_cell(struct tl_pg_line *line, const struct tl_cell *cell)
{
    char *at = room_for(line, 2 * cell->bytes.len + 32);

    switch (cell->kind) {
    case TL_CELL_NONE:
        line->len += (size_t)snprintf(at, 32, "\\N");
        break;
    case TL_CELL_INT:
        line->len += (size_t)snprintf(at, 32, "%" PRId64, cell->number);
        break;
    case TL_CELL_TEXT:
        add_text(line, cell->bytes);
        break;
    case TL_CELL_BLOB:
        line->len += (size_t)snprintf(at, 32, "\\\\x");
        tl_hex(line->text + line->len, cell->bytes);
        line->len += 2 * cell->bytes.len;
        break;
    }
}

void tl_pg_line_set(struct tl_pg_line *line, const struct tl_db_row *row)
{
    line->len = 0;
    for (size_t i = 0; i < row->count; i++) {
        add_cell(line, &row->cell[i]);
        *room_for(line, 1) = i + 1 == row->count ? '\n' : '\t';
        line->len++;
    }
}
