/* row_index.h -- finds a row's steps by case and by customer number.
 *
 * One customer can have thousands of invoices in one letter.  The index borrows the steps, so it
 * must be freed before tl_outgoing_tidy, and before the row changes.  One thread. */
#ifndef TL_WORK_ROW_INDEX_H
#define TL_WORK_ROW_INDEX_H

#include "outgoing.h"

struct tl_row_step {
    const struct tl_due *due;
    size_t at; /* in the row */
};

struct tl_row_index {
    struct tl_row_step *by_case;
    size_t count;
    struct tl_row_step *by_customer; /* only steps that have a customer number */
    size_t numbered;
};

struct tl_row_index tl_row_index(const struct tl_outgoing *o, const struct tl_outgoing_row *row);
void tl_row_index_free(struct tl_row_index *index);

/* The place in the row of the case's first step; SIZE_MAX if the row lacks the case. */
size_t tl_row_first_of_case(const struct tl_row_index *index, const struct tl_id *id);
/* The *count steps with the customer number of `due`, if it has one, in the row's order. */
const struct tl_row_step *tl_row_of_customer(const struct tl_row_index *index,
                                             const struct tl_due *due, size_t *count);
/* The customer's number of a step, unless an earlier one of the person has the same. */
const char *tl_row_new_customer(const struct tl_row_index *index, const struct tl_due *due);

#endif
