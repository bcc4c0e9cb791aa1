/* table.h -- the rows of any result (tl/result.h) as the tree of templates/parts/table.html. */
#ifndef TL_SERVE_TABLE_H
#define TL_SERVE_TABLE_H

#include "tl/result.h"

struct tl_table_request {
    const struct tl_section *section;
    const struct tl_json *rows; /* an array */
    /* The columns' keys, between blanks; NULL: those that a table shows.  The first one heads its
     * row.  Amounts carry their currency, and a case links to its page. */
    const char *keys;
    const char *caption; /* for screen readers */
    const char *empty;   /* instead of a table without rows; NULL: the section's */
};
/* The tree is the caller's. */
struct tl_json *tl_table_of(const struct tl_table_request *request);

#endif
