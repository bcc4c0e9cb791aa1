/* map_column.h -- a column is read as a whole before any of its rows is taken.
 *
 * 1.250 is a thousand and more in one file and one and a quarter in another, and 03/11 is
 * in March or in November: one value cannot say, but the others of its column can.  So a
 * file's rows are first looked at (map.h, tl_map_result.columns), and each amount and day
 * that would be used is told here:
 *
 *   amounts  how the decimal point is written; what the mapping says holds for all
 *   days     that none of them fits only when day and month change places; and that all have the
 *            form the mapping says, or all one other (day_form.h)
 *
 * What is found to contradict itself, or could be read both ways, ends the import before
 * anything is sent.  Memory: some bytes a column. */
#ifndef TL_MAP_COLUMN_H
#define TL_MAP_COLUMN_H

#include "base/date_read.h"
#include "base/decimal.h"
#include "tl/listener.h"
#include "tl/why.h"

struct tl_map_column;

struct tl_map_columns {
    const struct tl_listener *listener; /* set it after tl_columns_init; may be NULL */
    struct tl_map_column *column;
    size_t count;
    struct tl_why why; /* set: this ends the import */
};

/* A value in its place. */
struct tl_map_place {
    int column;
    struct tl_bytes name; /* of the column */
    size_t line;
};

void tl_columns_init(struct tl_map_columns *columns, size_t count);
void tl_columns_free(struct tl_map_columns *columns);

/* An amount that is read by `style`; its point is 0 where the mapping does not say. */
void tl_columns_amount(struct tl_map_columns *columns, const struct tl_map_place *place,
                       const struct tl_decimal_style *style, struct tl_bytes text);
/* A day that is read by `format`. */
void tl_columns_day(struct tl_map_columns *columns, const struct tl_map_place *place,
                    const char *format, struct tl_bytes text);

/* tl_columns_settle writes each column's decimal point to `points`, and the form of its days to
 * `forms` (a format, or an empty text for the mapping's; NULL: there are none).
 * TL_ERR_ENCODING: the import ends, *why says the cause. */
TL_MUST_USE enum tl_status tl_columns_settle(const struct tl_map_columns *columns, char *points,
                                             char (*forms)[TL_DATE_FORMAT], struct tl_why *why);

#endif
