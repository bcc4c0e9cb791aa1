/* result_columns.h -- which columns of a file of results say what.
 *
 * Courts read what is made of them, so none is guessed: a column is taken when an option names it,
 * or when its heading is a known one and no other may mean the same.  One thread. */
#ifndef TL_WORK_RESULT_COLUMNS_H
#define TL_WORK_RESULT_COLUMNS_H

#include "mapping/headings.h"

#include "tl/listener.h"
#include "tl/why.h"

struct tl_result_columns {
    size_t at[TL_RESULT_ROLES]; /* or TL_NO_COLUMN */
    bool own;                   /* a list as it was given out, with at most date and time added */
    bool asks_back;             /* the result says yes or no to "returned" */
    bool date_sent;             /* the date is that of sending, whatever the result */
    bool date_back;             /* it is that of the return */
};

/* tl_result_columns_count says how many of the four a row may name.  `named` are the headings that
 * options give: NULL where none does, "none" for no column. */
size_t tl_result_columns_count(const struct tl_csv_row *row, const char *const *named);
/* tl_result_columns_find settles them, and tells the listener.  TL_ERR_ENCODING: one is missing or
 * ambiguous. */
TL_MUST_USE enum tl_status tl_result_columns_find(struct tl_result_columns *out,
                                                  const struct tl_csv_row *row,
                                                  const char *const *named,
                                                  const struct tl_listener *listener,
                                                  struct tl_why *why);

#endif
