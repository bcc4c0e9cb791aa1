/* Finds those cases among a batch's conflicts, and goes through its names and people once. */
#include "private.h"

#include "base/mem.h"

struct cases {
    struct tl_id *id; /* in order */
    size_t count;
};

static bool is_among(const void *host, const struct tl_id *id)
{
    const struct cases *cases = host;

    return bsearch(id, cases->id, cases->count, sizeof *id, tl_id_order) != NULL;
}

void tl_other_debtors_drop(struct tl_batch *batch)
{
    struct cases cases = {tl_mem_new(batch->changes + 1u, sizeof *cases.id), 0};

    for (size_t i = 0; i < batch->changes; i++)
        if (batch->change[i].other_debtor)
            cases.id[cases.count++] = batch->change[i].case_id;
    if (cases.count > 0) {
        qsort(cases.id, cases.count, sizeof *cases.id, tl_id_order);
        for (size_t i = 0; i < batch->names.count; i++)
            batch->names.item[i].doubtful = is_among(&cases, &batch->names.item[i].case_id);
        tl_people_drop(&batch->people, is_among, &cases);
    }
    tl_mem_free(cases.id);
}
