/* total.h -- rows between and below those of a table that are none of its own. */
#ifndef TL_TOTAL_H
#define TL_TOTAL_H

#include "base/csv_rows.h"

/* tl_total_blank: no letter and no digit. */
bool tl_total_blank(const struct tl_csv_row *row);
/* tl_total_row: a total, a note or the end of a page.  A debtor may be called Total, too: so
 * something that the reader wants must be missing, and nothing but amounts be there beside the
 * word, unless the table is so narrow that a total fills it. */
struct tl_total_table {
    size_t columns;
    bool wanted[TL_CSV_FIELDS_MAX]; /* by the reader */
};
bool tl_total_row(const struct tl_csv_row *row, const struct tl_total_table *table);

#endif
