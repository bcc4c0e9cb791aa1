/* A sorted array with the start of each label's mark and case id. */
#include "label_index.h"

#include "base/mem.h"

#include <stdlib.h>

#define LOOKUPS_MIN 2048u
/* A lookup costs about as much as loading this many labels. */
#define LABELS_A_LOOKUP 16u

struct tl_label_pair {
    uint64_t mark;
    uint64_t id;
};

struct loading {
    struct tl_label_index *index;
    struct tl_db *db;
};

static bool take_pair(void *host, const struct tl_db_row *row)
{
    const struct loading *l = host;
    struct tl_label_index *index = l->index;
    struct tl_id id;

    if (row->cell[0].bytes.len < sizeof(uint64_t) || !tl_cell_to_case(&id, &row->cell[1])) {
        tl_db_fail(l->db, TL_ERR_CORRUPT, "an account number in the records is damaged");
        return false;
    }
    index->pair = tl_mem_grow(index->pair, &index->cap, index->count + 1u, sizeof *index->pair);
    index->pair[index->count++] =
        (struct tl_label_pair){tl_get_u64be(row->cell[0].bytes.ptr), tl_get_u64be(id.b)};
    return true;
}

static int by_mark(const void *left, const void *right)
{
    const struct tl_label_pair *a = left;
    const struct tl_label_pair *b = right;

    return (a->mark > b->mark) - (a->mark < b->mark);
}

static void load(struct tl_label_index *index, struct tl_db *db)
{
    tl_db_each(db, "SELECT mark, case_id FROM label WHERE mark IS NOT NULL", NULL, 0,
               &(struct tl_db_visitor){take_pair, &(struct loading){index, db}});
    if (index->count > 1)
        qsort(index->pair, index->count, sizeof *index->pair, by_mark);
    index->loaded = tl_db_status(db, NULL) == TL_OK;
}

static void load_if_due(struct tl_label_index *index, struct tl_db *db)
{
    if (++index->asked == LOOKUPS_MIN)
        index->load_at =
            LOOKUPS_MIN +
            (uint64_t)tl_db_number(db, "SELECT count(*) FROM label", NULL, 0, 0) / LABELS_A_LOOKUP;
    if (index->asked == index->load_at)
        load(index, db);
}

/* The first pair whose mark is not below this one. */
static size_t first_from(const struct tl_label_index *index, uint64_t mark)
{
    size_t low = 0;

    for (size_t high = index->count; low < high;) {
        const size_t middle = low + (high - low) / 2u;

        if (index->pair[middle].mark < mark)
            low = middle + 1u;
        else
            high = middle;
    }
    return low;
}

bool tl_label_index_alone(struct tl_label_index *index, struct tl_records *records,
                          struct tl_bytes number, const struct tl_id *id)
{
    struct tl_hash hash;
    uint64_t mark;

    load_if_due(index, records->db);
    if (!index->loaded)
        return false;
    mark = tl_get_u64be(tl_label_mark(&hash, records, number).bytes.ptr);
    for (size_t i = first_from(index, mark); i < index->count && index->pair[i].mark == mark; i++)
        if (index->pair[i].id != tl_get_u64be(id->b))
            return false;
    return true;
}

void tl_label_index_free(struct tl_label_index *index)
{
    tl_mem_free(index->pair);
    *index = (struct tl_label_index){0};
}
