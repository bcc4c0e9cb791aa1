/* open.h -- the member's own book, for every command that reads it.
 *
 * Which one: --book, TALLY_BOOK or what a context names; else a file of its own for each ledger
 * and key, in $XDG_DATA_HOME/tallystick or ~/.local/share/tallystick, which only its owner can
 * read.  It is made when it is not there. */
#ifndef TL_BOOK_OPEN_H
#define TL_BOOK_OPEN_H

#include "call/connect.h"

#include "book/casebook.h"

struct tl_own_book {
    struct tl_connection connection;
    struct tl_casebook book;
    bool named; /* somebody said which one */
    char path[TL_PATH_MAX];
};

/* tl_own_book_open opens it as it is; says why on failure. */
TL_MUST_USE enum tl_status tl_own_book_open(struct tl_own_book *own, const struct tl_args *args);
/* tl_own_book_read also brings it up to date. */
TL_MUST_USE enum tl_status tl_own_book_read(struct tl_own_book *own, const struct tl_args *args);
/* tl_own_book_try is for who can do without: where the member's own book cannot be had, as with no
 * room for it or a node that lacks the ledger's beginning, `why` says so, book.db is NULL, and the
 * connection is there all the same. */
TL_MUST_USE enum tl_status tl_own_book_try(struct tl_own_book *own, const struct tl_args *args,
                                           struct tl_why *why);
/* tl_own_book_warn says what the last update found; the two above call it. */
void tl_own_book_warn(const struct tl_own_book *own);
void tl_own_book_close(struct tl_own_book *own);

#endif
