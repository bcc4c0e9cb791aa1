/* Loads all rows of a bank's table, with the titles above its header. */
#include "private.h"

#include "base/mem.h"
#include "intake/table.h"

struct cell_loader {
    struct tl_bank_table *t;
    struct tl_table_found found;
    size_t bytes;
    bool has_header;
};

static size_t names(void *context, const struct tl_csv_row *row)
{
    struct cell_loader *l = context;
    struct tl_bank_reading *r = l->t->r;
    const size_t named = tl_bank_columns_named(row);
    const size_t advised = tl_advice_columns_named(r, row);

    return advised > named ? advised : named;
}

/* Banks write ="00123" or '00123 so that a spreadsheet keeps the zeros. */
static struct tl_bytes bare(struct tl_bytes cell)
{
    cell = tl_bank_trim(cell);
    if (tl_bank_begins(cell, "=\""))
        return tl_trimmed(cell, "=\"", "\"");
    return tl_bank_begins(cell, "'") && tl_bank_digits(tl_trimmed(cell, "'+-", "")) > 0
               ? tl_trimmed(cell, "'", "'")
               : cell;
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct cell_loader *l = context;
    struct tl_bank_table *t = l->t;
    const char **cell = tl_texts_room(&t->texts, row->count * sizeof *cell);

    for (size_t i = 0; i < row->count; i++) {
        cell[i] = tl_bank_text(t->r, bare(row->field[i]));
        l->bytes += row->field[i].len + sizeof *cell;
    }
    if (row->line == l->found.header_line && names(l, row) > 1) {
        l->has_header = true;
        t->first = t->rows + 1u;
    }
    TL_APPEND(t->row, t->rows, t->row_cap, (struct tl_bank_row){cell, row->count, row->line});
    tl_bank_limit(t->r, l->bytes >> 20, TL_BANK_BYTES_MAX >> 20, "MiB of cells");
    return t->r->status;
}

/* Some banks do not double the quotes inside a quoted cell.  Such a cell ends at a quote that
 * stands before a delimiter. */
static size_t split_loosely(struct tl_bytes raw, char delimiter, struct tl_bytes *field)
{
    const char ends[] = {'"', delimiter, '\0'};
    size_t count = 0;

    for (bool more = true; more; count++) {
        const bool quoted = tl_bank_begins(raw, "\"");
        const struct tl_bytes rest = tl_bank_from(raw, quoted);
        const size_t end = tl_bank_find(rest, quoted ? ends : ends + 1);

        more = end < rest.len;
        if (count == TL_CSV_FIELDS_MAX ||
            (quoted && !more && (end == 0 || rest.ptr[end - 1u] != '"')))
            return 0;
        field[count] = tl_bank_part(rest, 0, end - (quoted && !more));
        raw = tl_bank_from(rest, end + 1u + quoted);
    }
    return count;
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *why)
{
    struct cell_loader *l = context;
    struct tl_bank_table *t = l->t;
    struct tl_bytes field[TL_CSV_FIELDS_MAX];
    struct tl_csv_row mended = {.line = row->line, .field = field, .raw = row->raw};

    if (why != tl_csv_too_long && tl_bank_find(row->raw, "\n") == row->raw.len)
        mended.count = split_loosely(tl_bank_trim(row->raw), l->found.delimiter, field);
    if (t->rows > 0 && mended.count == t->row[t->rows - 1u].count)
        return on_row(l, &mended);
    t->r->at = row->line;
    tl_bank_refuse(t->r, "%s", why);
    return t->r->status;
}

static void load(struct cell_loader *l, const char *path, bool headless)
{
    struct tl_bank_reading *r = l->t->r;
    const struct tl_table_wants wants = {.sheet = r->request->sheet,
                                         .encoding = r->request->encoding,
                                         .usual_encoding = r->request->usual_encoding,
                                         .lines_max = TL_BANK_LINES_MAX,
                                         .headless = headless,
                                         .whole = true,
                                         .quiet = true,
                                         .names = names,
                                         .context = l};
    const struct tl_csv_sink sink = {on_row, on_bad, l};

    l->t->rows = l->bytes = 0;
    r->why->field = NULL;
    r->status = tl_table_read(path, &wants, &sink, &l->found, r->why);
    l->t->cut = l->found.cut;
    if (r->status == TL_ERR_NOT_FOUND && r->request->sheet != NULL)
        r->why->field = "sheet";
    if (r->status == TL_OK || r->why->field == NULL || tl_encoding_is_asked(r->why))
        return;
    if (strcmp(r->why->field, "sheet") == 0) {
        r->status = TL_ERR_USAGE;
        return;
    }
    r->why->field = NULL;
    r->status = tl_why_set(r->why, TL_ERR_ENCODING,
                           "it begins like a bank's file, but is cut off or damaged; get it again");
}

void tl_bank_cells_load(struct tl_bank_table *t, const char *path)
{
    struct cell_loader l = {.t = t};
    bool is_text;

    load(&l, path, false);
    is_text = l.found.sheet[0] == '\0';
    if (t->r->status == TL_OK && is_text && t->r->request->sheet != NULL)
        tl_bank_ask(t->r, "sheet", "it is not a workbook, and so has no sheets");
    if (t->r->status == TL_OK && l.found.header_line == 0) {
        /* The format tells a caller who asked for advice that the file was read, and is none. */
        if (t->r->request->kind == TL_AS_ADVICE)
            t->r->file->format = TL_BANK_ADVICE;
        tl_bank_refuse(t->r, "it is not a bank's file in a known format: no row names a date and "
                             "an amount, or holds them");
    }
    /* Broken rows above a header are dropped, but without a header they would be entries. */
    if (t->r->status == TL_OK && !l.has_header && is_text && l.found.header_line > 1)
        load(&l, path, true);
    t->header = l.has_header ? &t->row[t->first - 1u] : NULL;
    for (size_t c = 0; t->header != NULL && c < t->header->count; c++)
        t->r->file->layout = t->r->file->layout * 31u + tl_digest_of(t->header->cell[c], "").high;
}
