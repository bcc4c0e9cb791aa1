/* lineage.h -- which history a book follows.
 *
 * `progress` holds a mark (client/history.h), and everything in the book comes from the history up
 * to that block.  Each transaction that stores what a node said begins with tl_book_begin, which
 * keeps that true, also when the node is restored meanwhile or other programs write the book. */
#ifndef TL_BOOK_LINEAGE_H
#define TL_BOOK_LINEAGE_H

#include "casebook.h"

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

#endif
