/* page_copy.h -- copies an SQLite file page for page, while others write to it.  One thread. */
#ifndef TL_DB_PAGE_COPY_H
#define TL_DB_PAGE_COPY_H

#include "tl/why.h"

struct tl_page_copy {
    const char *from;
    const char *to;      /* an empty file */
    const char *emptied; /* a table whose rows the copy must not have, if it exists */
};
/* The copy is of one moment, and a page that has not changed is as in the last copy. */
TL_MUST_USE enum tl_status tl_db_copy_pages(struct tl_page_copy copy, struct tl_why *why);

#endif
