/* stop.h -- where an update may stop while the ledger goes on growing.
 *
 * A page has each case as it is now, which may include leaves of later pages.  So the book is as of
 * one height at the end of the ledger, and after any block that no stored record goes beyond.  An
 * import touches each case a few times, so such a block comes soon, however long the import lasts.
 *
 * It owns nothing and cannot fail.  One thread. */
#ifndef TL_BOOK_STOP_H
#define TL_BOOK_STOP_H

#include "tl/api.h"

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
