/* Cuts a stream of JSON into rows. */
#include "rows.h"

#include "base/mem.h"

static void put(struct tl_rows *rows, struct tl_rows_text *text, char byte)
{
    if (text->len == TL_ROWS_BYTES_MAX) {
        rows->broken = true;
        return;
    }
    if (text->len == text->cap)
        text->ptr = tl_mem_grow(text->ptr, &text->cap, text->len + 1u, 1);
    text->ptr[text->len++] = byte;
}

static struct tl_json *parse(const struct tl_rows_text *text)
{
    return tl_json_try(tl_bytes(text->ptr, text->len));
}

/* The row is wrapped in an array, because the parser takes no bare value. */
static void row_end(struct tl_rows *rows)
{
    struct tl_json *wrapped;

    put(rows, &rows->row, ']');
    wrapped = parse(&rows->row);
    rows->row.len = 1;
    if (wrapped == NULL)
        rows->broken = true;
    else if (tl_json_count(wrapped) > 0 && rows->visitor.visit != NULL)
        rows->visitor.visit(rows->visitor.host, rows->key, tl_json_at(wrapped, 0));
    tl_json_free(wrapped);
}

/* The last string before an array is its key. */
static void string_byte(struct tl_rows *rows, char byte)
{
    put(rows, rows->depth > 0 ? &rows->row : &rows->rest, byte);
    rows->in_string = rows->escaped || byte != '"';
    rows->escaped = !rows->escaped && byte == '\\';
    if (rows->depth == 0 && rows->in_string && rows->key_len + 1u < sizeof rows->key) {
        rows->key[rows->key_len++] = byte;
        rows->key[rows->key_len] = '\0';
    }
}

static void outer_byte(struct tl_rows *rows, char byte)
{
    put(rows, &rows->rest, byte);
    if (byte == '"') {
        rows->in_string = true;
        rows->key_len = 0;
        rows->key[0] = '\0';
    } else if (byte == '[') {
        rows->depth = 1;
        rows->row.len = 0;
        put(rows, &rows->row, '[');
    }
}

static void inner_byte(struct tl_rows *rows, char byte)
{
    if (rows->depth == 1 && (byte == ',' || byte == ']' || byte == '}')) {
        row_end(rows);
        if (byte != ',') {
            rows->depth = 0;
            put(rows, &rows->rest, byte);
        }
        return;
    }
    put(rows, &rows->row, byte);
    if (byte == '"')
        rows->in_string = true;
    else if (byte == '[' || byte == '{')
        rows->depth++;
    else if (byte == ']' || byte == '}')
        rows->depth--;
}

void tl_rows_feed(struct tl_rows *rows, struct tl_bytes piece)
{
    for (size_t i = 0; i < piece.len && !rows->broken; i++) {
        const char byte = (char)piece.ptr[i];

        if (rows->in_string)
            string_byte(rows, byte);
        else if (rows->depth == 0)
            outer_byte(rows, byte);
        else
            inner_byte(rows, byte);
    }
}

struct tl_json *tl_rows_end(struct tl_rows *rows)
{
    struct tl_json *rest = rows->broken || rows->rest.len == 0 ? NULL : parse(&rows->rest);

    tl_mem_free(rows->rest.ptr);
    tl_mem_free(rows->row.ptr);
    *rows = (struct tl_rows){.broken = true};
    return rest;
}
