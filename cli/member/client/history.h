/* history.h -- whether a node still has the history that a reader has followed.
 *
 * A restore of an older backup gives heights and leaf numbers to other records.  So a reader that
 * keeps such a number also keeps a mark: the newest block when it read, whose hash covers all
 * before it.  What a node answered between two successful calls of tl_history_find belongs to the
 * history of the second mark.
 *
 * Each call asks the node, so the client's last answer is gone.  Failure: as tl_client_call. */
#ifndef TL_CLIENT_HISTORY_H
#define TL_CLIENT_HISTORY_H

#include "client.h"

/* Height 0 is in every history. */
struct tl_block_mark {
    uint64_t height;
    struct tl_hash hash;
};

enum tl_history_is {
    TL_HISTORY_SAME,    /* the node has that block */
    TL_HISTORY_OTHER,   /* it has another block at that height */
    TL_HISTORY_LOST,    /* it ends before that height, and so does every other member */
    TL_HISTORY_BEHIND,  /* it ends before that height, and may catch up */
    TL_HISTORY_UNKNOWN, /* it began later, from a snapshot */
};

struct tl_history {
    enum tl_history_is is;
    struct tl_block_mark tip;
    uint64_t log_size;
    uint64_t leaves_from; /* the first leaf that the node keeps */
    int32_t closed_on;
    bool rejoining; /* it was restored, and the other members have not confirmed its history */
};

/* tl_history_find looks for the mark at the client's node.  It gives a node that is behind a second
 * to catch up. */
TL_MUST_USE enum tl_status tl_history_find(struct tl_client *client,
                                           const struct tl_block_mark *mark, struct tl_history *out,
                                           struct tl_why *why);
bool tl_block_mark_eq(const struct tl_block_mark *a, const struct tl_block_mark *b);

#endif
