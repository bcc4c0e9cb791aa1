/* blob_pack.h -- many blobs in one file, because a file costs far more than its blob.
 *
 *   blobs/HH/pack-HHHHHHHH = (length u32be, blob)*, with zeros where a blob was erased
 *
 * A pack takes the blobs between two syncs, and never grows afterward.  It has no index: the slot
 * of a blob's key holds the place.  One thread.  Private to this room. */
#ifndef TL_BLOB_PACK_H
#define TL_BLOB_PACK_H

#include "blob_sync.h"

#include "tl/vault_keys.h"

/* Begins as zeros, except `sync`, which it borrows. */
struct tl_packs {
    struct tl_blob_sync *sync;
    struct tl_vault_place next; /* in the pack being written; its number is 0 until one is open */
    int write_fd;
    uint32_t read_pack; /* that read_fd has open; 0: none */
    int read_fd;
};

TL_MUST_USE bool tl_packs_path(const struct tl_packs *packs, uint32_t pack, char out[TL_PATH_MAX]);
TL_MUST_USE enum tl_status tl_packs_add(struct tl_packs *packs, struct tl_bytes blob,
                                        struct tl_vault_place *place);
/* tl_packs_end closes all files, and hands the written one to `sync`. */
TL_MUST_USE enum tl_status tl_packs_end(struct tl_packs *packs);
/* tl_packs_read uses `room`, and *blob borrows it.  TL_ERR_NOT_FOUND: missing, torn or erased. */
TL_MUST_USE enum tl_status tl_packs_read(struct tl_packs *packs, struct tl_vault_place place,
                                         struct tl_buf room, struct tl_bytes *blob);
/* tl_packs_expect has the disk fetch a blob meanwhile. */
void tl_packs_expect(struct tl_packs *packs, struct tl_vault_place place);
/* tl_packs_erase overwrites a blob of `len` bytes, and removes a pack that has no other.  The pack
 * keeps its modification time, and other links to it keep their content. */
TL_MUST_USE enum tl_status tl_packs_erase(struct tl_packs *packs, struct tl_vault_place place,
                                          size_t len);
/* tl_packs_clean removes the copy that an interrupted erasure left. */
void tl_packs_clean(const struct tl_packs *packs);

#endif
