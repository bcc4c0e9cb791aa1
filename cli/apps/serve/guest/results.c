/* Runs a guest's operation for a page, and turns its result into tables and facts. */
#include "guest.h"

#include "web/visit.h"
#include "web/words.h"
#include "wording/state_areas.h"

#include "tl/check.h"

const struct tl_json *tl_guest_look_up(struct tl_page *page, const struct tl_operation *operation,
                                       const char *names)
{
    return tl_page_ask(page, operation, tl_page_args(page, operation, names));
}

void tl_guest_download(struct tl_page *page, const struct tl_operation *operation,
                       const char *names, const char *file_name)
{
    if (tl_page_download(page, operation, tl_page_args(page, operation, names), file_name))
        tl_page_saw(page, tl_page_value(page, "case"));
}

/* ---- values ---- */

/* The next of the keys.  NULL: there is none. */
static const struct tl_column *next_column(const struct tl_section *section, const char **keys)
{
    const size_t len = strcspn(*keys, " ");
    const struct tl_column *column = section->columns;

    if (len == 0)
        return NULL;
    while (column->key != NULL && !tl_bytes_eq(tl_bytes(*keys, len), tl_bytes_str(column->key)))
        column++;
    TL_CHECK(column->key != NULL);
    *keys += len + strspn(*keys + len, " ");
    return column;
}

static struct tl_json *words_of(const struct tl_section *section, const struct tl_column *column,
                                const struct tl_json *row)
{
    const struct tl_json *value = tl_json_get(row, column->key);
    char room[TL_CELL_WORDS];

    if (tl_json_is_null(value))
        return NULL;
    if (column->kind == TL_COLUMN_MONEY && tl_json_get(row, "currency") != NULL)
        return tl_say_amount(value, tl_json_get(row, "currency"));
    if (column->kind == TL_COLUMN_DATE || strcmp(column->key, "month") == 0)
        return tl_say_date(value);
    if (strcmp(column->key, "jurisdiction") == 0 ||
        (strcmp(column->key, "state") == 0 && column->kind == TL_COLUMN_TEXT))
        return tl_json_str(tl_area_name((char[TL_AREA_NAME_TEXT]){0}, tl_json_chars(value)));
    if (strcmp(column->key, "paid_to") == 0 && !tl_json_has_str(row, "paid_to", "you"))
        return tl_json_str(tl_json_get_bool(row, "to_agency") ? "The agency" : "The creditor");
    if (column->kind == TL_COLUMN_WORD)
        return tl_say_label(tl_json_chars(value));
    return tl_json_str(tl_cell_words(room, section, column, row));
}

static const char *tone_of(const char *state)
{
    static const struct {
        const char *state;
        const char *tone;
    } tones[] = {{"open", "info"},    {"waiting", "warn"},  {"paid", "good"},
                 {"settled", "good"}, {"approved", "good"}, {"declined", "bad"}};

    for (size_t i = 0; i < TL_COUNT(tones); i++)
        if (strcmp(state, tones[i].state) == 0)
            return tones[i].tone;
    return "plain";
}

static bool is_figure(const struct tl_column *column)
{
    return column->kind == TL_COLUMN_MONEY || column->kind == TL_COLUMN_NUMBER;
}

static struct tl_json *cell_of(const struct tl_section *section, const struct tl_column *column,
                               const struct tl_json *row)
{
    struct tl_json *cell = TL_OBJECT(TL_TREE("label", tl_say_label(column->title)),
                                     TL_TREE("text", words_of(section, column, row)),
                                     TL_BOOL("figure", is_figure(column)));

    if (column->kind == TL_COLUMN_WORD && strcmp(column->key, "state") == 0)
        tl_json_set_str(cell, "tone", tone_of(tl_json_get_str(row, "state")));
    return cell;
}

struct tl_json *tl_guest_facts(const struct tl_section *section, const struct tl_json *record,
                               const char *keys)
{
    struct tl_json *facts = tl_json_array();

    for (const struct tl_column *c = next_column(section, &keys); c != NULL;
         c = next_column(section, &keys))
        if (!tl_json_is_null(tl_json_get(record, c->key)))
            tl_json_add(facts, cell_of(section, c, record));
    return facts;
}

/* ---- tables ---- */

static bool has_values(const struct tl_json *rows, const struct tl_column *column)
{
    TL_EACH_ITEM (row, rows)
        if (!tl_json_is_null(tl_json_get(row, column->key)))
            return true;
    return false;
}

static struct tl_json *link_of(const struct tl_column *first, const struct tl_json *row)
{
    if (first->kind == TL_COLUMN_CASE)
        return tl_say("/accounts/%s", tl_json_get_str(row, "case"));
    return strcmp(first->key, "month") == 0
               ? tl_say("/statements/%s", tl_json_get_str(row, "month"))
               : NULL;
}

static struct tl_json *row_of(const struct tl_section *section, const struct tl_json *row,
                              const struct tl_column *const *columns, size_t count)
{
    struct tl_json *tree = TL_OBJECT(TL_TREE("head", words_of(section, columns[0], row)));
    struct tl_json *cells = tl_json_array();

    tl_json_set(tree, "link", link_of(columns[0], row));
    for (size_t i = 1; i < count; i++)
        tl_json_add(cells, cell_of(section, columns[i], row));
    tl_json_set(tree, "cells", cells);
    return tree;
}

#define COLUMNS_MAX 10u

struct tl_json *tl_guest_table(struct tl_page *page, const struct tl_shape *shape,
                               const char *section, const struct tl_json *result, const char *keys)
{
    const struct tl_json *rows = section != NULL ? tl_json_get(result, section) : result;
    const struct tl_section *s = shape->section;
    const struct tl_column *columns[COLUMNS_MAX];
    struct tl_json *table;
    struct tl_json *heads;
    struct tl_json *body;
    size_t count = 0;

    if (tl_json_count(rows) == 0)
        return NULL;
    while (section != NULL && s->columns != NULL &&
           (s->key == NULL || strcmp(s->key, section) != 0))
        s++;
    TL_CHECK(s->columns != NULL);
    for (const struct tl_column *c = next_column(s, &keys); c != NULL; c = next_column(s, &keys))
        if (count < COLUMNS_MAX && (count == 0 || has_values(rows, c)))
            columns[count++] = c;
    TL_CHECK(count > 0);
    table = tl_json_object();
    heads = tl_json_array();
    body = tl_json_array();
    for (size_t i = 0; i < count; i++)
        tl_json_add(heads, cell_of(s, columns[i], NULL));
    TL_EACH_ITEM (row, rows) {
        tl_json_add(body, row_of(s, row, columns, count));
        if (columns[0]->kind == TL_COLUMN_CASE)
            tl_page_saw(page, tl_json_get_chars(row, "case"));
    }
    tl_json_set(table, "heads", heads);
    tl_json_set(table, "rows", body);
    return table;
}
