/* cut.h -- notices a text table that ends in the middle of its last row.
 *
 * Many whole files lack the last line end, so that alone says nothing.  The row must also differ
 * from all rows above it: it has fewer cells, or its last amount or date stops early.  A cut
 * between two rows cannot be seen here. */
#ifndef TL_INTAKE_CUT_H
#define TL_INTAKE_CUT_H

#include "base/csv_rows.h"

/* How a cell ends: "1,250.75" with '.' and two digits.  No mark: not like an amount or date. */
struct tl_cell_end {
    uint8_t mark;
    size_t digits;
};

/* Zeroed at first. */
struct tl_cut {
    size_t rows;
    bool ragged;            /* a row had fewer cells than the header */
    struct tl_cell_end end; /* that all last cells share */
};

/* tl_cut_see takes each row below the header, in order.  True: this one looks cut off. */
bool tl_cut_see(struct tl_cut *cut, const struct tl_csv_row *row, size_t columns);

#endif
