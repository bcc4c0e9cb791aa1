/* db_load.h -- adds many rows to a table, and builds its indexes afterward.
 *
 * That pays if the new rows are many, and more than the table has.  Otherwise, and on a server,
 * both calls do nothing.  They belong to one transaction, so no other program misses an index, and
 * a rollback restores them.  Unique indexes stay; a query that needs another one is slow meanwhile.
 * A failure is left in the database (db.h).  One thread, and not from a visitor of this database.
 */
#ifndef TL_DB_LOAD_H
#define TL_DB_LOAD_H

#include "db.h"

#define TL_DB_LOAD_ROWS_MIN 4096u

struct tl_db_load {
    struct tl_db *db;
    struct tl_db_load_index *index; /* owned */
    size_t count;
    size_t cap;
};

/* `table` is a name of ours.  tl_db_load_end must follow, before the commit. */
struct tl_db_load tl_db_load_begin(struct tl_db *db, const char *table, uint64_t rows);
void tl_db_load_end(struct tl_db_load *load);

#endif
