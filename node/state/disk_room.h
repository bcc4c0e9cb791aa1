/* disk_room.h -- how much room is left on the disks of a member's directories.
 *
 * A node pauses when its disk is full, so it says so before: once when room becomes
 * scarce, by a plain figure or by how fast the last days used it up, and once more
 * when hardly any is left.  Looked at every minute, on the thread for tasks: a disk
 * that hangs does not keep the loop. */
#ifndef TL_NODE_ROOM_H
#define TL_NODE_ROOM_H

#include "tl/logline.h"

#include <stdint.h>

#define TL_DISKS_MAX 6u

#define TL_DISK_SCARCE_BYTES (UINT64_C(2) << 30)
#define TL_DISK_LAST_BYTES   (UINT64_C(512) << 20)
#define TL_DISK_SCARCE_DAYS  14u
#define TL_DISK_LAST_DAYS    3u

/* What was free, and when. */
struct tl_disk_mark {
    uint64_t free_bytes;
    uint64_t at_ms;
};

/* A file system, named for the first of our directories on it. */
struct tl_disk {
    const char *name;
    uint64_t free_bytes;
    uint64_t days_left;          /* as the last days went; UINT64_MAX: no end in sight */
    struct tl_disk_mark mark[2]; /* some days ago, and since; at_ms 0: none yet */
    uint64_t at_ms;              /* of the last look */
    enum tl_log_level said;      /* TL_LOG_INFO: nothing */
};

struct tl_room {
    struct tl_disk disk[TL_DISKS_MAX];
    uint32_t disks;
    uint64_t look_ms; /* monotonic: when they are looked at next */
    bool looking;
    uint64_t backup_s; /* Unix time of the last backup; 0: none */
};

/* tl_disk_look takes in what is free now (at_ms: monotonic, above 0) and gives the level
 * at which something is to be said; TL_LOG_INFO: nothing new. */
enum tl_log_level tl_disk_look(struct tl_disk *disk, uint64_t free_bytes, uint64_t at_ms);

struct tl_node;
void tl_room_tick(struct tl_node *node, uint64_t now_ms);

#endif
