/* Reading a value's text from a row. */
#include "private.h"

#include "tl/basics.h"

#include "base/words.h"
#include "intake/column.h"

#include <stdio.h>

enum tl_status tl_map_refuse(struct work *w, const struct tl_map_value *value,
                             enum tl_status status, const char *reason, struct tl_bytes text)
{
    char *column = w->result->column_name;

    column[0] = '\0';
    w->result->column = column;
    for (uint32_t i = 0; value != NULL && i < value->parts && column[0] == '\0'; i++)
        if (value->part[i].name.ptr != NULL)
            tl_shorten(column, sizeof w->result->column_name, "%.*s", (int)value->part[i].name.len,
                       (const char *)value->part[i].name.ptr);
    return tl_why_set(&w->result->why, status, "%s: \"%.*s\"", reason,
                      (int)(text.len < 64 ? text.len : 64),
                      text.len > 0 ? (const char *)text.ptr : "");
}

static const struct tl_yaml_node *word_find(const struct tl_yaml_node *words, struct tl_bytes text)
{
    for (const struct tl_yaml_node *at = words->first; at != NULL; at = at->next)
        if (tl_bytes_eq(at->key, text))
            return at;
    for (const struct tl_yaml_node *at = words->first; at != NULL; at = at->next)
        if (tl_word_same(at->key, text))
            return at;
    return NULL;
}

static enum tl_status part_put(struct work *w, const struct tl_map_value *value,
                               const struct tl_map_part *part)
{
    struct tl_buf *buf = &w->result->text;
    struct tl_bytes cell;

    if (part->column < 0) {
        if (part->literal.len > 0)
            tl_buf_put(buf, part->literal.ptr, part->literal.len);
        return TL_OK;
    }
    w->constant = false;
    cell = w->row->field[part->column];
    if (value->words == NULL && tl_cell_error(cell) != NULL)
        return tl_map_refuse(w, value, TL_ERR_ENCODING, tl_cell_error(cell), cell);
    if (!tl_cell_is_cut(tl_word_clean(buf, cell)) || w->number)
        return TL_OK;
    w->result->damaged = true;
    return tl_map_refuse(
        w, value, TL_ERR_ENCODING,
        "a spreadsheet has cut this number: save the file again with the column as text", cell);
}

/* One blank stands between two cells, and none for a cell that is empty. */
static enum tl_status joined_put(struct work *w, const struct tl_map_value *value)
{
    struct tl_buf *buf = &w->result->text;
    const size_t start = buf->len;
    enum tl_status status = TL_OK;

    for (uint32_t i = value->parts - value->joined; i < value->parts && status == TL_OK; i++) {
        const size_t before = buf->len;

        if (before > start)
            tl_buf_byte(buf, value->of_fact ? TL_INTAKE_BETWEEN : ' ');
        status = part_put(w, value, &value->part[i]);
        if (before > start && buf->len == before + 1u)
            buf->len = before;
    }
    return status;
}

enum tl_status tl_map_text(struct work *w, const struct tl_map_value *value, struct tl_bytes *out)
{
    struct tl_buf *buf = &w->result->text;
    size_t start = buf->len;
    const struct tl_yaml_node *word;
    enum tl_status status = TL_OK;

    w->constant = true;
    for (uint32_t i = 0; i < value->parts - value->joined && status == TL_OK; i++)
        status = part_put(w, value, &value->part[i]);
    if (status == TL_OK && buf->len == start)
        status = joined_put(w, value);
    if (status != TL_OK)
        return status;
    *out = tl_bytes(buf->ptr + start, buf->len - start);
    if (buf->full)
        return tl_map_refuse(w, value, TL_ERR_LIMIT, "value is too long", TL_BYTES_NONE);
    if (out->len == 0 && value->has_empty) {
        *out = value->empty;
        w->constant = true;
        return TL_OK;
    }
    if (value->words == NULL)
        return TL_OK;
    word = word_find(value->words, *out);
    if (word == NULL && !value->has_otherwise)
        return tl_map_refuse(w, value, TL_ERR_ENCODING, "the mapping has no word for", *out);
    *out = word != NULL ? word->text : value->otherwise;
    w->constant = true;
    return TL_OK;
}
