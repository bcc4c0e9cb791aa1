/* Names of columns, compared as people write them. */
#include "column.h"

#include "base/among.h"
#include "base/ascii.h"
#include "base/words.h"

#include "tl/basics.h"

#define NAME_MAX_BYTES 200u

/* The name without what parts its words. */
static struct tl_bytes joined(uint8_t out[NAME_MAX_BYTES], struct tl_bytes name)
{
    size_t len = 0;

    if (name.len > NAME_MAX_BYTES)
        return name;
    for (size_t i = 0; i < name.len; i++)
        if (name.ptr[i] != ' ' && name.ptr[i] != '_' && name.ptr[i] != '-' && name.ptr[i] != '.')
            out[len++] = name.ptr[i];
    return tl_bytes(out, len);
}

int tl_column_find(const struct tl_csv_row *header, struct tl_bytes name)
{
    uint8_t wanted[NAME_MAX_BYTES];
    uint8_t heading[NAME_MAX_BYTES];
    int found = -1;

    for (size_t i = 0; i < header->count; i++)
        if (tl_bytes_eq(header->field[i], name))
            return (int)i;
    name = joined(wanted, name);
    for (size_t i = 0; i < header->count; i++) {
        if (header->field[i].len == 0 || !tl_word_same(joined(heading, header->field[i]), name))
            continue;
        if (found >= 0)
            return -1;
        found = (int)i;
    }
    return found;
}

const char *tl_cell_error(struct tl_bytes cell)
{
    static const char *const errors[] = {"#N/A",   "#REF!",   "#VALUE!", "#DIV/0!", "#NAME?",
                                         "#NUM!",  "#NULL!",  "#SPILL!", "#CALC!",  "#NV",
                                         "#WERT!", "#BEZUG!", "#ERROR!"};

    if (cell.len < 3 || cell.ptr[0] != '#')
        return NULL;
    if (tl_bytes_eq(cell, tl_bytes_str(TL_CELL_UNCOMPUTED)))
        return "a formula was never computed: open the workbook, save it and try again";
    if (TL_IS_AMONG(cell, errors))
        return "the cell holds a spreadsheet's error: correct its formula";
    return NULL;
}

/* How many digits it begins with, if only a point or comma and some of `decimals` follow; or 0. */
static size_t whole_digits(struct tl_bytes text, const char *decimals)
{
    size_t len = 0;

    while (len < text.len && tl_is_digit(text.ptr[len]))
        len++;
    for (size_t i = len; i < text.len; i++)
        if (!tl_is_one_of(text.ptr[i], i == len ? ".," : decimals))
            return 0;
    return len;
}

bool tl_cell_is_day_number(struct tl_bytes text)
{
    return whole_digits(text, "0123456789") == 5;
}

struct tl_bytes tl_cell_code(struct tl_bytes text)
{
    const size_t len = whole_digits(text, "0");

    /* "555.0000" is a phone number. */
    return len >= 3 && text.len <= len + 3u ? tl_bytes(text.ptr, len) : text;
}

bool tl_cell_is_cut(struct tl_bytes text)
{
    size_t i = 0;

    while (i < text.len &&
           (text.ptr[i] == '.' || text.ptr[i] == ',' || (text.ptr[i] >= '0' && text.ptr[i] <= '9')))
        i++;
    if (i == 0 || text.len < i + 4u || text.ptr[i] != 'E' || text.ptr[i + 1u] != '+')
        return false;
    for (i += 2u; i < text.len; i++)
        if (text.ptr[i] < '0' || text.ptr[i] > '9')
            return false;
    return true;
}
