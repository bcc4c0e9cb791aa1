/* tl/packing.h -- bytes made shorter for another member or a temporary file, and whole again.
 *
 * What is packed is one LZ4 block (lz4.org, "LZ4 Block Format Description"); its size
 * when whole is not in it and travels beside it.  State of cases shrinks to a sixth, at
 * a speed that costs less than encrypting what was saved.
 *
 * tl_pack and tl_unpack may run on any thread, and keep nothing. */
#ifndef TL_PACKING_H
#define TL_PACKING_H

#include "tl/bytes.h"
#include "tl/codec.h"
#include "tl/status.h"

/* tl_pack adds `bytes` to `out`, packed.  What does not shrink grows a little: by one
 * byte in 255 and 16 more.  TL_ERR_LIMIT: `out` has no room for that much, or there are
 * more than 2 GiB. */
TL_MUST_USE enum tl_status tl_pack(struct tl_bytes bytes, struct tl_buf *out);
/* tl_unpack puts back exactly `size` bytes and never writes beyond them, whatever
 * `packed` holds.  TL_ERR_ENCODING: it is no block of so many bytes. */
TL_MUST_USE enum tl_status tl_unpack(struct tl_bytes packed, uint8_t *out, size_t size);

/* A short record shrinks much further beside a sample that resembles it.  Only the same sample
 * unpacks it.  One thread at a time. */
struct tl_pack_sample;
/* It copies `bytes`, of at most 64 KiB.  NULL: no memory.  Freeing takes NULL too. */
struct tl_pack_sample *tl_pack_sample_new(struct tl_bytes bytes);
void tl_pack_sample_free(struct tl_pack_sample *sample);
/* These two fail as tl_pack and tl_unpack do.  Without a sample (NULL), they are the same. */
TL_MUST_USE enum tl_status tl_pack_like(struct tl_pack_sample *sample, struct tl_bytes bytes,
                                        struct tl_buf *out);
TL_MUST_USE enum tl_status tl_unpack_like(const struct tl_pack_sample *sample,
                                          struct tl_bytes packed, uint8_t *out, size_t size);

#endif
