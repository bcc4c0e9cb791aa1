/* db_spool.h -- the rows of a long answer, kept in a temporary file until they are shown.
 *
 * Begin with {.owner = db}; a failure is recorded there.  One thread. */
#ifndef TL_DB_SPOOL_H
#define TL_DB_SPOOL_H

#include "db.h"

struct tl_db_spool {
    struct tl_db *owner;
    struct tl_db *file; /* NULL: no row yet */
    char *name[TL_DB_COLUMNS_MAX];
    char insert[32 + 3 * TL_DB_COLUMNS_MAX];
};

/* tl_db_spool_add is a visitor whose host is the spool. */
bool tl_db_spool_add(void *host, const struct tl_db_row *row);
/* For tl_db_rows_next and tl_db_rows_close.  The rows have no names but those in `name`. */
const struct tl_db_row *tl_db_spool_open(struct tl_db_spool *spool);
/* tl_db_spool_show shows the rows in their order, unless the owner has failed, and frees them. */
void tl_db_spool_show(struct tl_db_spool *spool, const struct tl_db_visitor *visitor);
/* tl_db_spool_free frees rows that were not shown, if any. */
void tl_db_spool_free(struct tl_db_spool *spool);

#endif
