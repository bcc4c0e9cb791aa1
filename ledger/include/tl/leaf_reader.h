/* tl/leaf_reader.h -- final leaves for whoever wants many, in ascending order.
 *
 * A store gives the next key of a scan several times as fast as a key that it has to find.  So
 * leaves are read ahead and copied here, where other reads of the chain leave them alone.  Pure. */
#ifndef TL_LEAF_READER_H
#define TL_LEAF_READER_H

#include "tl/chain.h"

#define TL_LEAF_READER_LEAVES 1024u
#define TL_LEAF_READER_BYTES  (TL_LEAF_BYTES_MAX + (64u << 10))

struct tl_leaf_reader {
    uint64_t first;
    uint32_t count;
    uint32_t at[TL_LEAF_READER_LEAVES + 1u]; /* where each begins, and the last one ends */
    uint8_t bytes[TL_LEAF_READER_BYTES];
};

/* tl_leaf_reader_init makes an empty one; so does setting all of it to zero. */
void tl_leaf_reader_init(struct tl_leaf_reader *reader);
/* tl_leaf_reader_get gives a leaf, which lives until the next call with this reader.  If it has to
 * be read, those after it are too, below `end` and as far as there is room.  Fails as
 * tl_chain_leaf does, and only for the leaf that was asked for. */
TL_MUST_USE enum tl_status tl_leaf_reader_get(struct tl_leaf_reader *reader, struct tl_chain *chain,
                                              uint64_t index, uint64_t end, struct tl_bytes *leaf);

#endif
