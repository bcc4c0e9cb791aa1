/* column.h -- a column by its name, as people write names.
 *
 * The name as it stands wins.  Otherwise letter case, blanks, underscores and the like do not
 * count: "Case ID" is case_id.  Where several columns would do, none is taken. */
#ifndef TL_COLUMN_H
#define TL_COLUMN_H

#include "base/csv_rows.h"

/* tl_column_find gives the place in the header row, or -1. */
int tl_column_find(const struct tl_csv_row *header, struct tl_bytes name);

#endif
