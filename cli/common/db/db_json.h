/* db_json.h -- a row from the database as a result row (tl/result.h). */
#ifndef TL_DB_JSON_H
#define TL_DB_JSON_H

#include "db.h"

#include "tl/json.h"
#include "tl/result.h"

/* tl_db_json makes an object with a member for each column that has a value, under the column's
 * name.  A blob becomes hex digits.  The caller frees it. */
struct tl_json *tl_db_json(const struct tl_db_row *row);
/* tl_db_json_rows gives all rows of a query as an array; ask tl_db_status afterward. */
struct tl_json *tl_db_json_rows(struct tl_db *db, const char *sql, const struct tl_cell *cells,
                                size_t count);

/* A query whose rows go to a section of a sink, which has begun. */
struct tl_db_emit {
    const char *sql;
    const struct tl_cell *cells;
    size_t count;
    struct tl_sink *sink;
    size_t section;
    /* Optional: changes each row before it is sent, and may run other statements. */
    void (*amend)(void *host, struct tl_json *row);
    void *host;
    /* Optional: a row is sent only if this is true of it. */
    bool (*admits)(const void *rule, const struct tl_json *row);
    const void *rule;
};
/* tl_db_emit returns the sink's failure, or else the database's. */
TL_MUST_USE enum tl_status tl_db_emit(struct tl_db *db, const struct tl_db_emit *emit,
                                      struct tl_why *why);

#endif
