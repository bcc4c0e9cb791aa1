/* A table in text: what parts its cells, and where it begins. */
#include "private.h"

#include "tl/basics.h"

#include <string.h>
#include <sys/stat.h>

struct text_start {
    struct tl_bytes text;
};

static enum tl_status beginning_read(void *context, void *into, size_t *len)
{
    struct text_start *b = context;

    *len = *len < b->text.len ? *len : b->text.len;
    if (*len > 0)
        (void)memcpy(into, b->text.ptr, *len);
    b->text = tl_bytes(b->text.ptr + *len, b->text.len - *len);
    return TL_OK;
}

/* Excel's own first line: it says what parts cells. */
static char sep_line(struct tl_bytes text)
{
    return text.len > 5 && memcmp(text.ptr, "sep=", 4) == 0 &&
                   (text.ptr[5] == '\r' || text.ptr[5] == '\n')
               ? (char)text.ptr[4]
               : '\0';
}

static void find_beginning(struct tl_bytes text, const struct tl_table_wants *wants,
                           struct tl_table_found *found)
{
    char sep = sep_line(text);
    char likely = sep != '\0' ? sep : wants->delimiter != '\0' ? wants->delimiter : ',';
    const char delimiters[] = {likely, ',', ';', '\t', '|'};
    size_t most = 0;

    found->delimiter = likely;
    for (size_t i = 0; i < sizeof delimiters; i++) {
        struct tl_table_search search = {.wants = wants};
        struct text_start b = {text};
        const struct tl_csv_source source = {beginning_read, &b};
        const struct tl_csv_sink sink = {tl_table_search_row, tl_table_search_bad, &search};
        enum tl_status status = tl_csv_stream(&source, delimiters[i], &sink);

        if ((status == TL_OK || status == TL_ERR_EARLY) && search.most > most) {
            most = search.most;
            found->delimiter = delimiters[i];
            found->header_line = search.line;
        }
    }
    if (wants->headless)
        found->header_line = sep != '\0' ? 2 : 1;
}

/* ---- limits ---- */

static size_t line_ends(const uint8_t *text, size_t len)
{
    size_t count = 0;

    for (const uint8_t *at = text; (at = memchr(at, '\n', len - (size_t)(at - text))) != NULL; at++)
        count++;
    return count;
}

/* Counting lines is many times faster than taking rows, so a refusal comes in seconds. */
enum tl_status tl_table_measure(const char *path, const struct tl_table_wants *wants,
                                struct tl_why *why)
{
    uint8_t piece[16384];
    struct tl_why own = {0};
    struct tl_text *text;
    struct stat about;
    size_t lines = 0;
    size_t got = 1;
    enum tl_status status;

    if (stat(path, &about) != 0 || !S_ISREG(about.st_mode))
        return TL_OK;
    status = tl_text_open(&text, path, wants->encoding, wants->usual_encoding, &own);
    while (status == TL_OK && got > 0) {
        got = sizeof piece;
        status = tl_text_read(text, piece, &got);
        lines += line_ends(piece, got);
        if (status == TL_OK && got > 0)
            status = tl_table_lines_check(wants, lines + (piece[got - 1u] != '\n'), &own);
    }
    tl_text_close(text);
    return status == TL_ERR_LIMIT || status == TL_ERR_ENCODING
               ? tl_why_field(why, status, own.field, "%s", own.text)
               : TL_OK;
}

/* ---- the rows ---- */

static enum tl_status text_read(void *context, void *into, size_t *len)
{
    return tl_text_read(context, into, len);
}

enum tl_status tl_table_text(struct tl_text *text, struct tl_table_rows *rows, struct tl_why *why)
{
    struct tl_bytes beginning = tl_text_peek(text);
    const char *other = tl_format_text(beginning);
    const struct tl_csv_sink sink = {tl_table_rows_row, tl_table_rows_bad, rows};
    const struct tl_csv_source source = {text_read, text};
    enum tl_status status;

    if (other != NULL && strncmp(other, TL_FORMAT_OF_BANK, strlen(TL_FORMAT_OF_BANK)) == 0)
        return tl_why_field(why, TL_ERR_ENCODING, "bank_file", "it is %s", other);
    if (other != NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "it is %s", other);
    rows->text = text;
    find_beginning(beginning, rows->wants, rows->found);
    status = tl_csv_stream(&source, rows->found->delimiter, &sink);
    TL_COPY(rows->found->encoding, tl_text_encoding(text));
    return status;
}
