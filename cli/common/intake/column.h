/* column.h -- a column by its name, as people write names.
 *
 * The name as it stands wins.  Otherwise letter case, blanks, underscores and the like do not
 * count: "Case ID" is case_id.  Where several columns would do, none is taken. */
#ifndef TL_COLUMN_H
#define TL_COLUMN_H

#include "base/csv_rows.h"

/* tl_column_find gives the place in the header row, or -1. */
int tl_column_find(const struct tl_csv_row *header, struct tl_bytes name);

/* What a workbook's cell reads as when its formula was never computed. */
#define TL_CELL_UNCOMPUTED "#UNCOMPUTED"
/* tl_cell_error says how to mend a cell that holds a spreadsheet's error, such as #N/A; NULL: it
 * holds none.  Such a cell is at fault only where it is read. */
const char *tl_cell_error(struct tl_bytes cell);
/* 45694, or 45694.5 with a time: how a spreadsheet keeps 2025-02-06. */
bool tl_cell_is_day_number(struct tl_bytes text);
#define TL_DAY_NUMBER_FAULT "is a spreadsheet's day number; give the column a date format"
/* A ZIP code or phone number without the ".0" of a program that took it for a quantity. */
struct tl_bytes tl_cell_code(struct tl_bytes text);
/* 4.92E+15: a long number as a spreadsheet shows it.  Its last digits are gone. */
bool tl_cell_is_cut(struct tl_bytes text);

#endif
