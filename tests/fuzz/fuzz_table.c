/* A table that people sent may be any bytes: its rows come in order, and text gives the same rows
 * whether it was saved as UTF-8 or as UTF-16. */
#include "fuzz.h"

#include "intake/table.h"

#include "tl/check.h"
#include "tl/codec.h"
#include "tl/hash.h"

#include <string.h>
#include <unistd.h>

struct reading {
    struct tl_hasher rows;
    size_t line;
};

static void take(struct reading *r, const struct tl_csv_row *row)
{
    TL_CHECK(row->line > r->line);
    r->line = row->line;
    tl_hasher_u64(&r->rows, row->line);
    for (size_t i = 0; i < row->count; i++) {
        tl_hasher_u64(&r->rows, row->field[i].len);
        tl_hasher_put(&r->rows, row->field[i]);
    }
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    TL_CHECK(row->count >= 1 && row->count <= TL_CSV_FIELDS_MAX);
    take(context, row);
    return TL_OK;
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *why)
{
    TL_CHECK(why != NULL && why[0] != '\0');
    take(context, row);
    return TL_OK;
}

static enum tl_status read_table(struct tl_bytes bytes, struct tl_hash *rows)
{
    const char *names[] = {"case", "balance", NULL};
    const struct tl_table_wants wants = {.encoding = bytes.len % 4u == 1 ? "Windows-1252" : NULL,
                                         .usual_encoding =
                                             bytes.len % 2u == 0 ? "Windows-1252" : NULL,
                                         .quiet = true,
                                         .names = tl_table_names_any,
                                         .context = names};
    struct reading r = {.line = 0};
    const struct tl_csv_sink sink = {on_row, on_bad, &r};
    struct tl_why why = {0};
    char path[64];
    int fd = fuzz_file(bytes, path);
    enum tl_status status;

    tl_hasher_init(&r.rows);
    status = tl_table_read(path, &wants, &sink, NULL, &why);
    tl_hasher_done(&r.rows, rows);
    TL_CHECK(status == TL_OK || why.text[0] != '\0');
    (void)close(fd);
    return status;
}

/* UTF-16, low byte first, behind its mark. */
static size_t widen(uint8_t *out, struct tl_bytes text)
{
    size_t len = 0;

    out[len++] = 0xff;
    out[len++] = 0xfe;
    for (size_t i = 0; i < text.len; i++) {
        out[len++] = text.ptr[i];
        out[len++] = 0;
    }
    return len;
}

static bool is_ascii(struct tl_bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] == 0 || text.ptr[i] >= 0x80)
            return false;
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static uint8_t wide[2 * 8192 + 2];
    struct tl_bytes text = tl_bytes(data, size);
    struct tl_hash rows;
    struct tl_hash again;

    if (size == 0 || size > 8192 || data[0] == 0x1f) /* compressed files are zlib's to read */
        return 0;
    if (read_table(text, &rows) != TL_OK || !is_ascii(text))
        return 0;
    TL_CHECK(read_table(tl_bytes(wide, widen(wide, text)), &again) == TL_OK);
    TL_CHECK(tl_hash_eq(&rows, &again));
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const pieces[] = {
        "case;balance\n", "Total;", "x",        "\"", ";",    "\n", "\r\n",
        "1,50",           "\xe4",   "\xc3\xa4", "\r", "\x1a", ",",  "sep=;\n"};
    size_t len = 0;

    for (uint64_t i = 0; i < 40; i++) {
        const char *piece = pieces[gen_below(gen, sizeof pieces / sizeof pieces[0])];

        TL_CHECK(len + strlen(piece) <= cap);
        memcpy(out + len, piece, strlen(piece));
        len += strlen(piece);
    }
    return len;
}
