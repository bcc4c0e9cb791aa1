/* Collects cases' ids, and hands them to queries in batches. */
#include "case_ids.h"

#include "base/mem.h"

#include <stdlib.h>

void tl_case_ids_add(struct tl_case_ids *ids, const struct tl_id *id)
{
    TL_APPEND(ids->at, ids->count, ids->cap, *id);
}

void tl_case_ids_select(struct tl_case_ids *ids, struct tl_db *db, const char *sql,
                        const struct tl_cell *cells, size_t count)
{
    TL_EACH_ROW (row, db, sql, cells, count) {
        struct tl_id id;

        if (tl_cell_to_case(&id, &row->cell[0]))
            tl_case_ids_add(ids, &id);
    }
}

void tl_case_ids_sort(struct tl_case_ids *ids)
{
    size_t kept = 0;

    TL_SORT(ids->at, ids->count, tl_id_order);
    for (size_t i = 0; i < ids->count; i++)
        if (kept == 0 || tl_id_order(&ids->at[kept - 1u], &ids->at[i]) != 0)
            ids->at[kept++] = ids->at[i];
    ids->count = kept;
}

bool tl_case_batch_next(struct tl_case_batch *batch)
{
    if (batch->next == batch->ids->count)
        return false;
    for (size_t i = 0; i < TL_DB_LIST_COUNT; i++)
        batch->cell[i] = batch->next < batch->ids->count
                             ? tl_cell_case(batch->hex[i], &batch->ids->at[batch->next++])
                             : batch->cell[0];
    return true;
}
