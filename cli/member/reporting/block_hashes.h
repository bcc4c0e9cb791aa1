/* block_hashes.h -- finds a block by its hash, which a node cannot be asked for.
 *
 * The table block_hash is made by the first search, and each search adds the blocks that came
 * since.  It is no part of the database's format.  One thread. */
#ifndef TL_BOOK_BLOCK_HASHES_H
#define TL_BOOK_BLOCK_HASHES_H

#include "casebook.h"

/* *height is 0 if the node has no such block. */
TL_MUST_USE enum tl_status tl_book_block_height(struct tl_casebook *book,
                                                const struct tl_hash *hash, uint64_t *height,
                                                struct tl_why *why);

#endif
