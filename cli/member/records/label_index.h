/* label_index.h -- answers one question about labels for many account numbers or cases.
 *
 * Those are spread over the records' indexes, so each lookup reads pages of its own.  Once the
 * lookups have cost about as much as reading all labels, these do that and answer from memory, at
 * 16 bytes a label.  Both are zero at first.  One thread; failures stay in records->db. */
#ifndef TL_RECORDS_LABEL_INDEX_H
#define TL_RECORDS_LABEL_INDEX_H

#include "labels.h"

struct tl_label_lookups {
    uint64_t asked;
    size_t labels; /* counted after the first lookups */
};

/* Once it is loaded, it does not see what is stored later. */
struct tl_label_index {
    struct tl_label_lookups lookups;
    bool loaded;
    struct tl_label_pair *pair;
    size_t count;
    size_t cap;
};

/* True: no case but `id` has this number.  False: TL_LABELS_NUMBERED must say. */
bool tl_label_index_alone(struct tl_label_index *index, struct tl_records *records,
                          struct tl_bytes number, const struct tl_id *id);
void tl_label_index_free(struct tl_label_index *index);

struct tl_labeled {
    struct tl_label_lookups lookups;
    struct tl_id *id;
    size_t count;
    size_t cap;
};

/* tl_label_is_there, for a case on the ledger: such a label is never deleted. */
bool tl_labeled_has(struct tl_labeled *labeled, struct tl_records *records, const struct tl_id *id);
void tl_labeled_free(struct tl_labeled *labeled);

#endif
