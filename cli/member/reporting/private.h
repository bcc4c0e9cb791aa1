/* private.h -- what only the files of member/reporting share. */
#ifndef TL_MEMBER_BOOK_PRIVATE_H
#define TL_MEMBER_BOOK_PRIVATE_H

#include "casebook.h"
#include "rows.h"

#include "tl/api.h"

/* casebook.c: fails if the book may not take what the node shows its key under book->names. */
TL_MUST_USE enum tl_status tl_book_sight_check(struct tl_casebook *book, struct tl_why *why);

/* ---- lineage.c ----
 * Which history a book follows.
 *
 * `progress` holds a mark (client/history.h), and everything in the book comes from the history up
 * to that block.  Each transaction that stores what a node said begins with tl_book_begin, which
 * keeps that true, also when the node is restored meanwhile or other programs write the book. */

/* tl_book_read_progress reads how far the book is, and its mark. */
void tl_book_read_progress(struct tl_casebook *book);

enum tl_book_is {
    TL_BOOK_FOLLOWS, /* the node has the book's history */
    TL_BOOK_AHEAD,   /* the node has a part of it, and may catch up */
    TL_BOOK_ASTRAY   /* the book has what the ledger does not */
};
/* compare.c: tl_book_compare starts an update.  TL_ERR_PRUNED: the book is astray, and this node
 * lacks the leaves to rebuild it.  TL_ERR_STALE: the node is behind a book that is not complete. */
TL_MUST_USE enum tl_status tl_book_compare(struct tl_casebook *book, enum tl_book_is *is,
                                           struct tl_why *why);

/* tl_book_confirm checks that the node's answers since the last check are of the same history.
 * TL_ERR_FORK: they may not be, and the update has to start again. */
TL_MUST_USE enum tl_status tl_book_confirm(struct tl_casebook *book, struct tl_why *why);
/* tl_book_begin confirms, begins a transaction and reads the progress in it.  The client's last
 * answer is gone.  Fails as tl_book_confirm, with no transaction open. */
TL_MUST_USE enum tl_status tl_book_begin(struct tl_casebook *book, struct tl_why *why);
/* tl_book_long: the transaction should end, as others wait for it. */
bool tl_book_long(const struct tl_casebook *book);
/* tl_book_commit stores the mark and commits. */
TL_MUST_USE enum tl_status tl_book_commit(struct tl_casebook *book, struct tl_why *why);

/* ---- pending ----
 * Table case_pending: what is left to do for a case once the book is level.
 *
 * A task is stored in the transaction that causes it and deleted in the one that does it, so any
 * program finishes what another one began.  The table is empty after an update, but for cases whose
 * record is ahead of the leaves.  A task may be there several times.  Failures stay in the book's
 * database (db.h). */

/* Stored, and written as numbers in SQL. */
enum tl_book_task {
    TL_BOOK_COUNT = 0, /* its record has changed: batch.h */
    TL_BOOK_ANEW = 1   /* a leaf has turned out to be void: tl_book_make_anew */
};

void tl_book_pend(struct tl_casebook *book, enum tl_book_task task, const struct tl_id *id);
/* tl_book_pend_uncounted notes every case whose counted_on is NULL. */
void tl_book_pend_uncounted(struct tl_casebook *book);
void tl_book_unpend(struct tl_casebook *book, enum tl_book_task task, const struct tl_cell *id);

/* ---- batch.c ----
 * Takes cases whose record has changed through the tables (table.h), many at a time.
 *
 * Every function but the first and the last runs in a transaction of the book's, and leaves its
 * failure in the database (db.h).  One thread. */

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

/* ---- stop.c ----
 * Where an update may stop while the ledger goes on growing.
 *
 * A page has each case as it is now, which may include leaves of later pages.  So the book is as of
 * one height at the end of the ledger, and after any block that no stored record goes beyond.  An
 * import touches each case a few times, so such a block comes soon, however long the import lasts.
 *
 * It owns nothing and cannot fail.  One thread. */

struct tl_book_stop {
    uint64_t needed;      /* the book must have the leaves before this one */
    uint64_t last_height; /* of the last leaf stored; 0: not known */
    /* The first leaf of a block, which follows the current page.  Height 0 means none. */
    uint64_t leaf;
    uint64_t height;
};

/* tl_book_stop_find looks in a page that is not stored yet for the last place where the update
 * might stop.  True: the caller cuts the page to its first *leaves, which may be none. */
bool tl_book_stop_find(struct tl_book_stop *stop, const struct tl_feed_page *page,
                       uint32_t *leaves);
/* tl_book_stop_need takes what tl_book_put_case gave for a case of this page. */
void tl_book_stop_need(struct tl_book_stop *stop, const struct tl_feed_page *page, uint64_t needed);
/* tl_book_stop_after takes a page that is stored.  It gives the height that the book is as of; 0:
 * the update has to go on. */
uint64_t tl_book_stop_after(struct tl_book_stop *stop, const struct tl_feed_page *page);

#endif
