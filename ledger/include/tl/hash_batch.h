/* tl/hash_batch.h -- many hashes that do not depend on each other.
 *
 * Some processors compute them side by side.  The results are those of hash.h on all of them.
 * Pure, and no failure.  A batch belongs to one thread. */
#ifndef TL_HASH_BATCH_H
#define TL_HASH_BATCH_H

#include "tl/hash.h"

#define TL_HASH_BATCH 64u

/* *out = SHA-256(domain ‖ 0x00 ‖ first ‖ second) */
struct tl_hash_job {
    struct tl_hash *out;
    const char *domain;
    struct tl_bytes first;
    struct tl_bytes second;
};

/* Begins with `count` 0. */
struct tl_hash_batch {
    size_t count;
    struct tl_hash_job job[TL_HASH_BATCH];
};

/* tl_hash_batch_add borrows all that the job points to until tl_hash_batch_end.  No job may read
 * the result of another. */
void tl_hash_batch_add(struct tl_hash_batch *batch, const struct tl_hash_job *job);
/* tl_hash_batch_end writes the results that are still missing, and empties the batch. */
void tl_hash_batch_end(struct tl_hash_batch *batch);

#endif
