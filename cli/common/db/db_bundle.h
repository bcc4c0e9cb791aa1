/* db_bundle.h -- joins queued rows of a table into one INSERT, which SQLite runs much faster.
 *
 * Only an INSERT of one row of plain values waits for more.  It reads no other table, so rows of
 * different tables may pass each other.  A table's rows keep their order, and any other statement
 * comes after all that wait.  Keywords must be in capitals.  One thread at a time. */
#ifndef TL_DB_BUNDLE_H
#define TL_DB_BUNDLE_H

#include "db_inside.h"

/* The rows that wait for one statement. */
struct tl_db_bundle;

/* NULL: the statement is no such INSERT.  It borrows `sql`. */
struct tl_db_bundle *tl_db_bundle_new(const char *sql);
/* No row may wait in it.  It takes NULL too. */
void tl_db_bundle_free(struct tl_db_bundle *bundle);

/* The caller sets `run` and `host` in one that is zeroed. */
struct tl_db_bundles {
    void (*run)(void *host, const struct tl_db_question *question);
    void *host;
    struct tl_db_bundle *waiting;
};
/* tl_db_bundles_put runs the statement now, or by the next flush.  The bytes of its values must
 * live until then.  `bundle` is what tl_db_bundle_new gave for its text. */
void tl_db_bundles_put(struct tl_db_bundles *all, struct tl_db_bundle *bundle,
                       const struct tl_db_question *question);
void tl_db_bundles_flush(struct tl_db_bundles *all);

#endif
