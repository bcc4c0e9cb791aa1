/* snapshot_file.h -- the chunks of a snapshot in one nameless file.  The caller frees it. */
#ifndef TL_NODE_SNAPSHOT_FILE_H
#define TL_NODE_SNAPSHOT_FILE_H

#include "tl/snapshot.h"
#include "tl/store.h"

struct tl_snapshot_piece; /* where some bytes of a chunk lie */
struct tl_snapshot_file {
    int fd;
    uint32_t chunk_bits;
    uint64_t bytes; /* of all chunks */
    struct tl_snapshot_piece *piece;
    uint32_t pieces;
    uint32_t piece_cap;
    struct {
        uint32_t bytes;
        uint32_t pairs;
        uint32_t first; /* its pieces, from 1; 0: none */
        uint32_t last;
    } chunk[TL_SNAPSHOT_CHUNKS_MAX];
};
/* tl_snapshot_file_make sorts the state of `view` into chunks; any thread that owns
 * the view.  `beside` names the file until it is open. */
TL_MUST_USE enum tl_status tl_snapshot_file_make(struct tl_snapshot_file **out,
                                                 struct tl_store *view, uint32_t chunk_bits,
                                                 const char *beside);
/* tl_snapshot_file_read puts a chunk's encoded pairs into `out`. */
TL_MUST_USE enum tl_status tl_snapshot_file_read(const struct tl_snapshot_file *file,
                                                 uint32_t chunk, struct tl_list *pairs,
                                                 struct tl_buf *out);
void tl_snapshot_file_free(struct tl_snapshot_file *file);

#endif
