/* dossier_index.h -- finds rows of a dossier by a leaf number, without a pass over the case.
 *
 * Add all rows, sort once, then look up.  An index starts as all zero and borrows its rows.
 * One thread per index.  Ownership: tl_dossier_index_free. */
#ifndef TL_DOSSIER_INDEX_H
#define TL_DOSSIER_INDEX_H

#include "tl/json.h"

struct tl_dossier_key {
    int64_t leaf;
    size_t order;
    const struct tl_json *row;
};

struct tl_dossier_index {
    struct tl_dossier_key *key;
    size_t count;
    size_t cap;
};

void tl_dossier_index_add(struct tl_dossier_index *index, int64_t leaf, const struct tl_json *row);
void tl_dossier_index_sort(struct tl_dossier_index *index);
/* tl_dossier_index_at returns the `nth` row (from 0) that was added under `leaf`, or NULL. */
const struct tl_json *tl_dossier_index_at(const struct tl_dossier_index *index, int64_t leaf,
                                          size_t nth);
void tl_dossier_index_free(struct tl_dossier_index *index);

#endif
