/* label_index.h -- says whether an account number may belong to a second case, for many numbers.
 *
 * A file's numbers are spread over the records' index, so each lookup reads pages of its own.  Once
 * the lookups have cost about as much as reading all labels, the index does that and answers from
 * memory, at 16 bytes a label.  From then on it does not see what is stored later.  One thread;
 * failures stay in records->db. */
#ifndef TL_RECORDS_LABEL_INDEX_H
#define TL_RECORDS_LABEL_INDEX_H

#include "labels.h"

/* Zero at first. */
struct tl_label_index {
    uint64_t asked;
    uint64_t load_at; /* 0: not worked out yet */
    bool loaded;
    struct tl_label_pair *pair;
    size_t count;
    size_t cap;
};

/* True: no case but `id` has this number.  False: tl_labels_numbered must say. */
bool tl_label_index_alone(struct tl_label_index *index, struct tl_records *records,
                          struct tl_bytes number, const struct tl_id *id);
void tl_label_index_free(struct tl_label_index *index);

#endif
