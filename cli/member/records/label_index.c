/* Sorted arrays of the labels' marks and case ids. */
#include "label_index.h"

#include "base/mem.h"

#include "tl/pages.h"

#define LOOKUPS_MIN 2048u
/* A lookup costs about as much as loading this many labels. */
#define LABELS_A_LOOKUP 16u

struct tl_label_pair {
    uint64_t mark;
    uint64_t id;
};

TL_ORDER(by_mark, struct tl_label_pair, TL_ASC(mark));

static void load(struct tl_label_index *index, struct tl_db *db)
{
    TL_EACH_ROW (row, db, "SELECT mark, case_id FROM label WHERE mark IS NOT NULL", NULL, 0) {
        struct tl_id id;

        if (tl_row_bytes(row, "mark").len < sizeof(uint64_t) ||
            !tl_cell_to_case(&id, tl_row_cell(row, "case_id"))) {
            tl_db_fail(db, TL_ERR_CORRUPT, "an account number in the records is damaged");
            break;
        }
        TL_APPEND(index->pair, index->count, index->cap,
                  (struct tl_label_pair){tl_get_u64be(tl_row_bytes(row, "mark").ptr),
                                         tl_get_u64be(id.b)});
    }
    TL_SORT(index->pair, index->count, by_mark);
    index->loaded = tl_db_status(db, NULL) == TL_OK;
}

/* Counts a lookup, and is true for one of them. */
static bool is_load_due(struct tl_label_lookups *lookups, struct tl_db *db)
{
    if (++lookups->asked == LOOKUPS_MIN)
        lookups->labels = (size_t)tl_db_number(db, "SELECT count(*) FROM label", NULL, 0, 0);
    return lookups->asked == LOOKUPS_MIN + lookups->labels / LABELS_A_LOOKUP;
}

/* The first pair whose mark is not below this one. */
static size_t first_from(const struct tl_label_index *index, uint64_t mark)
{
    return TL_FIRST_FROM(index->pair, index->count, by_mark, &(struct tl_label_pair){.mark = mark});
}

bool tl_label_index_alone(struct tl_label_index *index, struct tl_records *records,
                          struct tl_bytes number, const struct tl_id *id)
{
    struct tl_hash hash;
    uint64_t mark;

    if (is_load_due(&index->lookups, records->db))
        load(index, records->db);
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

/* ---- cases ---- */

/* In pages of their own: after freeing so large a block, the C library keeps more for reuse. */
static void load_ids(struct tl_labeled *labeled, struct tl_db *db)
{
    labeled->cap = labeled->lookups.labels + 1u;
    labeled->id = tl_pages_new(labeled->cap * sizeof *labeled->id);
    if (labeled->id != NULL)
        TL_EACH_ROW (row, db, "SELECT case_id FROM label ORDER BY case_id", NULL, 0) {
            labeled->count +=
                tl_cell_to_case(&labeled->id[labeled->count], tl_row_cell(row, "case_id"));
            if (labeled->count >= labeled->cap)
                break;
        }
}

/* The records are asked about any id that is not found, so a server's collation cannot mislead. */
bool tl_labeled_has(struct tl_labeled *labeled, struct tl_records *records, const struct tl_id *id)
{
    if (is_load_due(&labeled->lookups, records->db))
        load_ids(labeled, records->db);
    return TL_FIND(labeled->id, labeled->count, tl_id_order, id) != NULL ||
           tl_label_is_there(records, id);
}

void tl_labeled_free(struct tl_labeled *labeled)
{
    tl_pages_free(labeled->id, labeled->cap * sizeof *labeled->id);
    *labeled = (struct tl_labeled){0};
}
