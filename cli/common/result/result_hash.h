/* result_hash.h -- a sink that only hashes a result, to tell whether two results are the same. */
#ifndef TL_RESULT_HASH_H
#define TL_RESULT_HASH_H

#include "tl/hash.h"
#include "tl/result.h"

/* End each one that was begun.  A row is added as tl_json_dump gives it. */
struct tl_result_hash {
    struct tl_sink sink;
    struct tl_hasher hasher;
};
void tl_result_hash_begin(struct tl_result_hash *hash);
void tl_result_hash_add(struct tl_result_hash *hash, size_t section, const char *row);
void tl_result_hash_end(struct tl_result_hash *hash, struct tl_hash *out);
/* Ends it.  `shown` is the status of the operation that filled it.  TL_ERR_STALE with the field
 * "expected": it is another result. */
TL_MUST_USE enum tl_status tl_result_hash_expect(struct tl_result_hash *hash, enum tl_status shown,
                                                 const struct tl_hash *expected,
                                                 struct tl_why *why);

#endif
