/* db_watch.h -- for a database whose file can be replaced while it is open.  One thread. */
#ifndef TL_DB_WATCH_H
#define TL_DB_WATCH_H

#include "db.h"

/* Code that ends a transaction calls these around its COMMIT.  `before` can fail it. */
struct tl_db_watch {
    void (*before)(struct tl_db_watch *watch, struct tl_db *db);
    void (*after)(struct tl_db_watch *watch);
};
/* The handle takes the watch, and frees it with tl_mem_free when it closes. */
void tl_db_watch_take(struct tl_db *db, struct tl_db_watch *watch);
/* NULL: it has none. */
struct tl_db_watch *tl_db_watch_of(const struct tl_db *db);

/* tl_db_reopen turns an SQLite handle to the file that has the path now, so that copies of the
 * pointer stay valid.  If there is none, the handle has failed, and has no tables.  Not from a
 * visitor. */
void tl_db_reopen(struct tl_db *db, const char *path);
/* tl_db_replace keeps a handle whose data has moved until `db` closes, so that copies of its
 * pointer stay valid.  The old handle has failed. */
void tl_db_replace(struct tl_db *db, struct tl_db *take);

/* From now on, a write returns only when it is on disk, also outside a transaction. */
void tl_db_durable(struct tl_db *db);

#endif
