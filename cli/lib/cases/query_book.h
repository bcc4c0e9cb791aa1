/* query_book.h -- the cases of a member's book that a filter takes, in any order. */
#ifndef TL_QUERY_BOOK_H
#define TL_QUERY_BOOK_H

#include "call/old.h"
#include "tl/api.h"

#include "book/casebook.h"
#include "call/out.h"

struct tl_query {
    const struct tl_scan_query *filter;
    const char *sort; /* case, stage, owed, days or opened */
    bool reverse;
    int64_t offset;
    int64_t limit;
};

/* tl_query_book prints them as they come; *found is how many there are, printed or not.  Says why
 * on failure. */
TL_MUST_USE enum tl_status tl_query_book(const struct tl_query *query, struct tl_casebook *book,
                                         struct tl_out_stream *stream, uint64_t *found);

#endif
