/* pending.h -- table case_pending: what is left to do for a case once the book is level.
 *
 * A task is stored in the transaction that causes it and deleted in the one that does it, so any
 * program finishes what another one began.  The table is empty after an update, but for cases whose
 * record is ahead of the leaves.  A task may be there several times.  Failures stay in the book's
 * database (db.h). */
#ifndef TL_BOOK_PENDING_H
#define TL_BOOK_PENDING_H

#include "casebook.h"

/* Stored, and written as numbers in SQL. */
enum tl_book_task {
    TL_BOOK_COUNT = 0, /* its record has changed: batch.h */
    TL_BOOK_ANEW = 1   /* a leaf has turned out to be void: tl_book_make_anew */
};

void tl_book_pend(struct tl_casebook *book, enum tl_book_task task, const struct tl_id *id);
/* tl_book_pend_uncounted notes every case whose counted_on is NULL. */
void tl_book_pend_uncounted(struct tl_casebook *book);
void tl_book_unpend(struct tl_casebook *book, enum tl_book_task task, const struct tl_cell *id);

#endif
