/* blob_sync.h -- makes the blobs durable that were written or removed since the last time.
 *
 * A few are synced one by one, with their folders.  For many, one sync of their file system is far
 * quicker, though it also writes what other programs left there.  One thread.  Private to this
 * room. */
#ifndef TL_BLOB_SYNC_H
#define TL_BLOB_SYNC_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_BLOB_SYNC_FILES 64u

struct tl_blob_sync {
    const char *blobs; /* NULL: not open */
    int whole;         /* that folder, if its file system can be synced; else -1 */
    bool many;         /* only that will do */
    uint32_t count;
    int file[TL_BLOB_SYNC_FILES];
    bool folder[256];
};

/* `blobs` exists, and its path outlives this. */
void tl_blob_sync_open(struct tl_blob_sync *sync, const char *blobs);
/* Also for one that is all zeros. */
void tl_blob_sync_close(struct tl_blob_sync *sync);
/* tl_blob_sync_add takes the descriptor of a written file in folder blobs/HH, also when it fails.
 */
TL_MUST_USE enum tl_status tl_blob_sync_add(struct tl_blob_sync *sync, int fd, uint8_t folder);
void tl_blob_sync_folder(struct tl_blob_sync *sync, uint8_t folder);
TL_MUST_USE enum tl_status tl_blob_sync_all(struct tl_blob_sync *sync);

#endif
