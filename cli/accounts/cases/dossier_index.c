/* A sorted array of leaf numbers with their rows. */
#include "private.h"

#include "base/mem.h"

void tl_dossier_index_add(struct tl_dossier_index *index, int64_t leaf, const struct tl_json *row)
{
    index->key = tl_mem_grow(index->key, &index->cap, index->count + 1u, sizeof *index->key);
    index->key[index->count] = (struct tl_dossier_key){leaf, index->count, row};
    index->count++;
}

static int by_leaf(const void *left, const void *right)
{
    const struct tl_dossier_key *a = left;
    const struct tl_dossier_key *b = right;

    if (a->leaf != b->leaf)
        return a->leaf < b->leaf ? -1 : 1;
    return (a->order > b->order) - (a->order < b->order);
}

void tl_dossier_index_sort(struct tl_dossier_index *index)
{
    if (index->count > 1)
        qsort(index->key, index->count, sizeof *index->key, by_leaf);
}

const struct tl_json *tl_dossier_index_at(const struct tl_dossier_index *index, int64_t leaf,
                                          size_t nth)
{
    size_t low = 0;
    size_t high = index->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2u;

        if (index->key[middle].leaf < leaf)
            low = middle + 1u;
        else
            high = middle;
    }
    return nth < index->count - low && index->key[low + nth].leaf == leaf
               ? index->key[low + nth].row
               : NULL;
}

void tl_dossier_index_free(struct tl_dossier_index *index)
{
    tl_mem_free(index->key);
    *index = (struct tl_dossier_index){0};
}
