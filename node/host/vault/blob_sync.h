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
    bool failed;       /* an early sync, of blobs that other jobs wrote */
    uint32_t count;
    int file[TL_BLOB_SYNC_FILES];
    bool folder[256];
};

/* tl_blob_create opens a file to write, and makes its folder if needed.  -1: it cannot. */
int tl_blob_create(const char *path, int more_flags);

/* `blobs` exists, and its path outlives this. */
void tl_blob_sync_open(struct tl_blob_sync *sync, const char *blobs);
/* Also for one that is all zeros. */
void tl_blob_sync_close(struct tl_blob_sync *sync);
/* tl_blob_sync_add takes the descriptor of a written file in folder blobs/HH, also when it fails.
 */
TL_MUST_USE enum tl_status tl_blob_sync_add(struct tl_blob_sync *sync, int fd, uint8_t folder);
/* tl_blob_sync_remove removes a file of that folder, if it is there. */
TL_MUST_USE enum tl_status tl_blob_sync_remove(struct tl_blob_sync *sync, const char *path,
                                               uint8_t folder);
/* tl_blob_sync_all also fails if a sync has failed since it last ran. */
TL_MUST_USE enum tl_status tl_blob_sync_all(struct tl_blob_sync *sync);

#endif
