/* Tells items from headings, notes and sums, and reads their amounts and dates. */
#include "reader.h"

#include "intake/column.h"

#include <string.h>

const char *tl_rows_total_label(const struct tl_cells_row *row, struct tl_bytes *of)
{
    for (size_t c = 0; c < row->count; c++)
        if (tl_says_total(tl_cell(row, c), of))
            return tl_cell(row, c);
    *of = TL_BYTES_NONE;
    return NULL;
}

static size_t filled(const struct tl_cells_row *row)
{
    size_t count = 0;

    for (size_t c = 0; c < row->count; c++)
        count += tl_cell(row, c)[0] != '\0';
    return count;
}

/* A printed report repeats its titles and column headings on each page. */
static bool is_repeated(const struct tl_cells *cells, const struct tl_cells_row *row)
{
    for (size_t i = 0; i <= cells->titles; i++) {
        size_t c = 0;

        while (cells->all[i].count == row->count && c < row->count &&
               strcmp(tl_cell(&cells->all[i], c), tl_cell(row, c)) == 0)
            c++;
        if (c == row->count)
            return true;
    }
    return false;
}

static bool has_date(const struct tl_open_reader *r, size_t row)
{
    return r->cells.rows[row].dated &&
           (tl_is_date(tl_bytes_str(tl_open_cell(r, row, TL_LIST_ISSUED_ON))) ||
            tl_is_date(tl_bytes_str(tl_open_cell(r, row, TL_LIST_DUE_ON))));
}

/* A customer may be called "Total Wine", so a label alone does not make a sum. */
static bool is_item(const struct tl_open_reader *r, size_t row)
{
    const char *number = tl_open_cell(r, row, TL_LIST_REFERENCE);
    struct tl_bytes of;
    bool numbered = strpbrk(number, "0123456789") != NULL && !tl_says_total(number, &of);
    bool dated = has_date(r, row);
    const char *label = dated && numbered ? NULL : tl_rows_total_label(&r->cells.rows[row], &of);

    if (dated)
        return label == NULL || (of.len > 0 && !tl_name_only_words(of, "grand|report"));
    if (label != NULL || filled(&r->cells.rows[row]) < 2)
        return false;
    return (numbered && strchr(number, ' ') == NULL) ||
           (numbered && r->cells.of[TL_LIST_REFERENCE] > 0) ||
           (r->cells.of[TL_LIST_KIND] > 0 &&
            tl_says_type(tl_open_cell(r, row, TL_LIST_KIND)) != TL_TYPE_UNKNOWN);
}

/* 1.23457E+11: a spreadsheet has rounded the number, so different invoices may now share it. */
static bool is_rounded(const char *number)
{
    size_t len = strspn(number, "0123456789.,");

    return len > 0 && (number[len] == 'E' || number[len] == 'e') && number[len + 1u] == '+';
}

static enum tl_status cell_check(struct tl_open_reader *r, const struct tl_cells_row *row,
                                 size_t column)
{
    const char *fault = tl_cell_error(tl_bytes_str(tl_cell(row, column)));

    return fault == NULL ? TL_OK
                         : tl_why_set(r->why, TL_ERR_ENCODING, "line %u, column \"%s\": %s",
                                      row->line, r->cells.column[column].name, fault);
}

static enum tl_status errors_check(struct tl_open_reader *r, const struct tl_cells_row *row)
{
    const struct tl_name_columns *name = &r->cells.name;
    enum tl_status status = TL_OK;

    for (size_t role = 0; role < TL_LIST_ALL_ROLES && status == TL_OK; role++)
        if (role < TL_LIST_EMAIL || role > TL_LIST_STATE)
            status = cell_check(r, row, r->cells.of[role]);
    if (tl_cell(row, name->whole)[0] == '\0')
        for (size_t i = 0; i < name->parts && status == TL_OK; i++)
            status = cell_check(r, row, name->part[i]);
    return status;
}

static enum tl_status item_read(struct tl_open_reader *r, size_t row)
{
    const struct tl_cells_row *cells = &r->cells.rows[row];
    enum tl_status status;

    if (cells->count > r->cells.columns)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %u has %u cells, but there are %zu columns; put quotes around text "
                          "that has a separator in it",
                          cells->line, cells->count, r->cells.columns);
    status = errors_check(r, cells);
    if (status != TL_OK)
        return status;
    if (is_rounded(tl_open_cell(r, row, TL_LIST_REFERENCE)) ||
        is_rounded(tl_open_cell(r, row, TL_LIST_CUSTOMER_NUMBER)))
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %u: a spreadsheet has rounded a long number, as in 1.2E+11; export "
                          "the list again and do not save it from a spreadsheet",
                          cells->line);
    status = tl_forms_amount(r, row);
    if (status == TL_OK && !r->entries[row].has_amount && cells->width < r->cells.columns &&
        cells->dated)
        return tl_why_set(r->why, TL_ERR_ENCODING,
                          "line %u ends before its amount; the file may be cut off", cells->line);
    return status == TL_OK && (r->entries[row].has_amount || has_date(r, row))
               ? tl_forms_item(r, row)
               : status;
}

static void set_aside(struct tl_entry_row *entry, enum tl_row_class class, enum tl_open_skip reason)
{
    entry->class = class;
    entry->skipped = true;
    entry->reason = reason;
}

/* Text may stand where items have amounts: "100.00%", or a phone number in a heading. */
static void other_read(struct tl_open_reader *r, size_t row)
{
    struct tl_entry_row *entry = &r->entries[row];
    struct tl_why *why = r->why;

    r->why = NULL;
    if (tl_forms_amount(r, row) != TL_OK)
        *entry = (struct tl_entry_row){0};
    r->why = why;
    if (entry->has_amount)
        set_aside(entry, TL_IS_SUM, TL_SKIP_SUBTOTAL);
    else if (tl_open_cell(r, row, TL_LIST_LINE_AMOUNT)[0] != '\0')
        set_aside(entry, TL_IS_NOTE, TL_SKIP_LINE_ITEM);
    else
        set_aside(entry, TL_IS_HEADING, TL_SKIP_HEADING);
}

/* A sum may stand above its rows, beside the customer's name.  It does when the rows above it are
 * already summed, and those below it are items. */
static void leading_find(struct tl_open_reader *r)
{
    bool loose = false; /* items since the last sum, and no leading sum above them */
    bool led = false;

    for (size_t i = 0; i < r->cells.count; i++) {
        struct tl_entry_row *entry = &r->entries[i];
        struct tl_bytes of;

        if (entry->class == TL_IS_ITEM)
            loose = !led;
        if (entry->class != TL_IS_SUM)
            continue;
        led = !loose && i + 1u < r->cells.count && r->entries[i + 1u].class == TL_IS_ITEM &&
              (led || i == 0 || r->entries[i - 1u].class != TL_IS_SUM || i == 1) &&
              tl_rows_total_label(&r->cells.rows[i], &of) == NULL;
        entry->class = led ? TL_IS_LEADING_SUM : TL_IS_SUM;
        loose = false;
    }
}

enum tl_status tl_rows_classify(struct tl_open_reader *r)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < r->cells.count && status == TL_OK; i++) {
        if (is_repeated(&r->cells, &r->cells.rows[i])) {
            set_aside(&r->entries[i], TL_IS_NOTE, TL_SKIP_HEADING);
        } else if (is_item(r, i)) {
            status = item_read(r, i);
            /* A heading may have a customer's number where items have their own. */
            if (status == TL_OK && !r->entries[i].has_amount && !has_date(r, i))
                other_read(r, i);
        } else {
            other_read(r, i);
        }
    }
    if (status == TL_OK)
        leading_find(r);
    return status;
}
