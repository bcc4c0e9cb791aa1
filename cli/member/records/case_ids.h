/* case_ids.h -- a list of cases' ids, and queries about all of them.
 *
 * Start with a zeroed list.  Failures stay in the database's handle.  One thread. */
#ifndef TL_RECORDS_CASE_IDS_H
#define TL_RECORDS_CASE_IDS_H

#include "labels.h"

struct tl_case_ids {
    struct tl_id *at; /* tl_mem_free */
    size_t count;
    size_t cap;
};

void tl_case_ids_add(struct tl_case_ids *ids, const struct tl_id *id);
/* Adds the ids in the first column of a query. */
void tl_case_ids_select(struct tl_case_ids *ids, struct tl_db *db, const char *sql,
                        const struct tl_cell *cells, size_t count);
/* Orders the ids, and keeps each once. */
void tl_case_ids_sort(struct tl_case_ids *ids);

/* Loops over the rows of a query whose only values are one TL_DB_LIST, for all the ids.  ORDER BY
 * and `break` apply to each batch of ids apart. */
#define TL_ROWS_OF_CASES(row, db, sql, list)                                                       \
    for (struct tl_case_batch row##_batch = {.ids = (list)}; tl_case_batch_next(&row##_batch);)    \
        TL_FEW_ROWS (row, db, sql, row##_batch.cell, TL_DB_LIST_COUNT)
struct tl_case_batch {
    const struct tl_case_ids *ids;
    size_t next;
    struct tl_cell cell[TL_DB_LIST_COUNT];
    char hex[TL_DB_LIST_COUNT][TL_ID_TEXT_BYTES];
};
bool tl_case_batch_next(struct tl_case_batch *batch);

#endif
