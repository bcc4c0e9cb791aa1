/* A sorted array of leaf numbers with their rows. */
#include "private.h"

#include "base/mem.h"

void tl_dossier_index_add(struct tl_dossier_index *index, int64_t leaf, const struct tl_json *row)
{
    index->key = tl_mem_grow(index->key, &index->cap, index->count + 1u, sizeof *index->key);
    index->key[index->count] = (struct tl_dossier_key){leaf, index->count, row};
    index->count++;
}

TL_ORDER(by_leaf, struct tl_dossier_key, TL_ASC(leaf), TL_ASC(order));

void tl_dossier_index_sort(struct tl_dossier_index *index)
{
    TL_SORT(index->key, index->count, by_leaf);
}

const struct tl_json *tl_dossier_index_at(const struct tl_dossier_index *index, int64_t leaf,
                                          size_t nth)
{
    const size_t first =
        TL_FIRST_FROM(index->key, index->count, by_leaf, &(struct tl_dossier_key){.leaf = leaf});

    return nth < index->count - first && index->key[first + nth].leaf == leaf
               ? index->key[first + nth].row
               : NULL;
}

void tl_dossier_index_free(struct tl_dossier_index *index)
{
    tl_mem_free(index->key);
    *index = (struct tl_dossier_index){0};
}
