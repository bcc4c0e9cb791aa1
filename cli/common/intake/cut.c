/* Compares a last row that has no line end with the rows above it. */
#include "private.h"

#include "base/ascii.h"

/* One row sets no pattern. */
#define PATTERN_ROWS 2u

static bool is_mark(uint8_t c)
{
    return c == '.' || c == ',' || c == '/' || c == '-';
}

static struct tl_cell_end end_of(struct tl_bytes cell)
{
    size_t at = cell.len;

    while (at > 0 && tl_is_digit(cell.ptr[at - 1u]))
        at--;
    if (at == cell.len || at < 2 || !is_mark(cell.ptr[at - 1u]) || !tl_is_digit(cell.ptr[at - 2u]))
        return (struct tl_cell_end){0, 0};
    return (struct tl_cell_end){cell.ptr[at - 1u], cell.len - at};
}

/* "(5.00)" and "5.00-" end otherwise than "5.00", and are whole. */
static bool stops_early(struct tl_bytes cell, struct tl_cell_end usual)
{
    const struct tl_cell_end end = end_of(cell);
    const uint8_t last = cell.len > 0 ? cell.ptr[cell.len - 1u] : '0';

    if (end.mark == usual.mark)
        return end.digits < usual.digits;
    return tl_is_digit(last) || last == usual.mark || (is_mark(last) && last != '-');
}

bool tl_cut_see(struct tl_cut *cut, const struct tl_csv_row *row, size_t columns)
{
    const bool is_short = row->count < columns;
    const struct tl_bytes cell = is_short ? TL_BYTES_NONE : row->field[columns - 1u];
    const struct tl_cell_end end = end_of(cell);

    if (row->unended && is_short)
        return cut->rows > 0 && !cut->ragged;
    if (row->unended)
        return cut->rows >= PATTERN_ROWS && cut->end.mark != 0 && stops_early(cell, cut->end);
    cut->ragged = cut->ragged || is_short;
    if (cut->rows++ == 0)
        cut->end = end;
    else if (end.mark != cut->end.mark || end.digits != cut->end.digits)
        cut->end.mark = 0;
    return false;
}
