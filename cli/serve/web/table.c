/* Turns rows into cells. */
#include "table.h"

#include "words.h"

#include "result/emit.h"

#include "tl/check.h"

#include <string.h>

#define COLUMNS_MAX 32u

struct columns {
    const struct tl_column *at[COLUMNS_MAX];
    size_t count;
};

static const struct tl_column *column_named(const struct tl_section *section, struct tl_bytes key)
{
    const struct tl_column *column = section->columns;

    while (column->key != NULL && !tl_bytes_eq(tl_bytes_str(column->key), key))
        column++;
    TL_CHECK(column->key != NULL);
    return column;
}

static bool has_values(const struct tl_json *rows, const struct tl_column *column)
{
    char room[TL_CELL_WORDS];

    for (size_t i = 0; i < tl_json_count(rows); i++)
        if (tl_cell_raw(room, tl_json_get(tl_json_at(rows, i), column->key))[0] != '\0')
            return true;
    return false;
}

static struct columns columns_of(const struct tl_table_request *request)
{
    struct columns columns = {.count = 0};

    for (const char *at = request->keys;
         at != NULL && *at != '\0' && columns.count < COLUMNS_MAX;) {
        const size_t len = strcspn(at, " ");

        columns.at[columns.count++] = column_named(request->section, tl_bytes(at, len));
        at += len + strspn(at + len, " ");
    }
    for (const struct tl_column *c = request->section->columns;
         request->keys == NULL && c->key != NULL && columns.count < COLUMNS_MAX; c++)
        if (tl_column_in(c, TL_IN_TABLE) && c->kind != TL_COLUMN_CURRENCY &&
            c->kind != TL_COLUMN_TREE && (!c->sparse || has_values(request->rows, c)))
            columns.at[columns.count++] = c;
    return columns;
}

static struct tl_json *text_of(const struct tl_section *section, const struct tl_column *column,
                               const struct tl_json *row)
{
    const struct tl_json *value = tl_json_get(row, column->key);
    char room[TL_CELL_WORDS];
    const char *words = tl_cell_words(room, section, column, row);
    int64_t number;

    if (column->kind == TL_COLUMN_MONEY)
        return tl_say_amount(
            value, tl_json_get(row, column->currency != NULL ? column->currency : "currency"));
    if (column->kind == TL_COLUMN_NUMBER && tl_json_number(value, &number))
        return tl_say_number(number);
    if (column->kind == TL_COLUMN_RATE && tl_json_number(value, &number))
        return tl_say_rate(number);
    if (column->kind == TL_COLUMN_DATE || column->kind == TL_COLUMN_TIME)
        return tl_say_date(value);
    if (column->kind == TL_COLUMN_WORD || column->kind == TL_COLUMN_FLAG)
        return tl_say_label(words);
    if (column->kind == TL_COLUMN_CASE && words == tl_json_chars(value) && strlen(words) > 12u)
        return tl_say("%.12s…", words);
    return tl_json_str(words);
}

static struct tl_json *heading_of(const struct tl_column *column)
{
    struct tl_json *cell = tl_json_object();

    tl_json_set(cell, "label", tl_say_label(column->title));
    tl_json_set(cell, "figure", tl_json_bool(tl_column_is_figure(column)));
    return cell;
}

static struct tl_json *cell_of(const struct tl_section *section, const struct tl_column *column,
                               const struct tl_json *row)
{
    const char *id = tl_json_chars(tl_json_get(row, column->key));
    struct tl_json *text = text_of(section, column, row);
    struct tl_json *cell = heading_of(column);

    tl_json_set(cell, "text", text != NULL ? text : tl_json_str(""));
    if (column->kind == TL_COLUMN_CASE && id != NULL && id[0] != '\0')
        tl_json_set(cell, "link", tl_say("/cases/%s", id));
    return cell;
}

static struct tl_json *row_of(const struct tl_section *section, const struct columns *columns,
                              const struct tl_json *row)
{
    struct tl_json *out = tl_json_object();
    struct tl_json *cells = tl_json_array();

    tl_json_set(out, "head", cell_of(section, columns->at[0], row));
    for (size_t i = 1; i < columns->count; i++)
        tl_json_add(cells, cell_of(section, columns->at[i], row));
    tl_json_set(out, "cells", cells);
    return out;
}

struct tl_json *tl_table_of(const struct tl_table_request *request)
{
    const struct columns columns = columns_of(request);
    const char *empty = request->empty != NULL ? request->empty : request->section->empty;
    struct tl_json *table = tl_json_object();
    struct tl_json *headings = tl_json_array();
    struct tl_json *rows = tl_json_array();

    TL_CHECK(columns.count > 0);
    for (size_t i = 0; i < columns.count; i++)
        tl_json_add(headings, heading_of(columns.at[i]));
    for (size_t i = 0; i < tl_json_count(request->rows); i++)
        tl_json_add(rows, row_of(request->section, &columns, tl_json_at(request->rows, i)));
    tl_json_set_str(table, "caption", request->caption != NULL ? request->caption : "");
    tl_json_set(table, "empty", tl_say_sentence(empty != NULL ? empty : "none"));
    tl_json_set(table, "has_rows", tl_json_bool(tl_json_count(rows) > 0));
    tl_json_set(table, "headings", headings);
    tl_json_set(table, "rows", rows);
    return table;
}
