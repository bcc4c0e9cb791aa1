/* Tells whether a table ends in the middle of a row. */
#include "private.h"

#include "bank_files/reading.h"

#define HEAD_BYTES 4096u

static bool is_table(struct tl_bytes file)
{
    const struct tl_bytes head = tl_bank_part(file, 0, HEAD_BYTES);

    return file.len > 0 && memchr(head.ptr, 0, head.len) == NULL &&
           !tl_bank_begins(head, "PK\x03") && !tl_bank_begins(head, "\x1f\x8b") &&
           file.ptr[file.len - 1u] != '>' && !tl_ofx_is(head) && !tl_bai2_is(head) &&
           !tl_nacha_is(head) && !tl_mt940_is(head);
}

static bool is_line_end(uint8_t c)
{
    return c == '\n' || c == '\r';
}

/* Takes the last line that is not empty from the text. */
static struct tl_bytes line_take(struct tl_bytes *text)
{
    size_t end;

    while (text->len > 0 && is_line_end(text->ptr[text->len - 1u]))
        text->len--;
    for (end = text->len; text->len > 0 && !is_line_end(text->ptr[text->len - 1u]);)
        text->len--;
    return tl_bytes(text->ptr + text->len, end - text->len);
}

/* SIZE_MAX: a quote stays open. */
static size_t separators(struct tl_bytes line, uint8_t separator)
{
    bool quoted = false;
    size_t count = 0;

    for (size_t i = 0; i < line.len; i++) {
        quoted = quoted != (line.ptr[i] == '"');
        count += !quoted && line.ptr[i] == separator;
    }
    return quoted ? SIZE_MAX : count;
}

static bool ends_in_cents(struct tl_bytes line)
{
    const uint8_t *end = line.ptr + line.len;

    return line.len > 3 && tl_is_digit(end[-1]) && tl_is_digit(end[-2]) &&
           (end[-3] == '.' || end[-3] == ',');
}

enum tl_table_end tl_table_end_of(struct tl_bytes file)
{
    struct tl_bytes last;
    struct tl_bytes before;
    uint8_t separator = ',';

    if (!is_table(file))
        return TL_END_OTHER;
    if (is_line_end(file.ptr[file.len - 1u]))
        return TL_END_LINE;
    last = line_take(&file);
    before = line_take(&file);
    for (const char *other = ";\t|"; *other != '\0'; other++)
        if (separators(before, (uint8_t)*other) >= separators(before, separator))
            separator = (uint8_t)*other;
    return separators(last, separator) != separators(before, separator) ||
                   (ends_in_cents(before) && !ends_in_cents(last))
               ? TL_END_CUT
               : TL_END_OPEN;
}
