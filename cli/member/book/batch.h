/* batch.h -- takes cases whose record has changed through the tables (table.h), many at a time.
 *
 * Every function but the first and the last runs in a transaction of the book's, and leaves its
 * failure in the database (db.h).  One thread. */
#ifndef TL_BOOK_BATCH_H
#define TL_BOOK_BATCH_H

#include "rows.h"

#define TL_BOOK_PUT_OFF_MAX 1024u

/* A case whose past or policy the book lacks.  It waits until the node has been asked. */
struct tl_book_put_off {
    struct tl_id id;
    bool gap;
    struct tl_book_past past; /* the caller's */
};

struct tl_book_batched; /* batch.c */

/* The caller sets `book` in one that is zeroed, takes cases off `off`, and clears `lacks_policy`.
 */
struct tl_book_batch {
    struct tl_casebook *book;
    struct tl_book_put_off off[TL_BOOK_PUT_OFF_MAX];
    size_t offs;
    bool lacks_policy;
    uint64_t cases; /* so far */
    /* The rest is batch.c's. */
    char after[2 * TL_ID_BYTES + 1]; /* where the next batch begins */
    char last[2 * TL_ID_BYTES + 1];  /* the case before, in this batch */
    bool late;
    struct tl_book_batched *item;
    size_t count;
    size_t cap;
    size_t bytes;
};

/* The node has to be asked before the next batch. */
bool tl_book_batch_waits(const struct tl_book_batch *batch);
/* tl_book_batch_next does the next batch, in the order of the ids.  False: no case was left. */
bool tl_book_batch_next(struct tl_book_batch *batch);
/* tl_book_batch_late does one case that was put off, with what the book has now. */
void tl_book_batch_late(struct tl_book_batch *batch, const struct tl_id *id);
void tl_book_batch_fini(struct tl_book_batch *batch);

#endif
