/* tl/feed.h -- the ledger as it grows: the new records of the member's cases, page by page.
 *
 * A record's number is final, and the same on every node.  A program that stores the position in
 * one transaction with what it made of a page processes each record exactly once.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_FEED_H
#define TL_FEED_H

#include "tl/result.h"
#include "tl/workspace.h"

/* All zero: the beginning. */
#define TL_FEED_BLOCK_TEXT 88u
struct tl_feed_position {
    uint64_t next;                  /* the first record not seen yet */
    char block[TL_FEED_BLOCK_TEXT]; /* HEIGHT:HASH of the history that `next` counts in, or "" */
};

/* A record's `event` is its number, a dash, and so many bytes of a hash in hex (tl/events.h). */
#define TL_FEED_EVENT_BYTES 8u
#define TL_FEED_EVENT_TEXT  (22u + 2u * TL_FEED_EVENT_BYTES)

#define TL_FEED_WAIT_FOREVER UINT64_MAX
struct tl_feed_request {
    uint32_t limit;   /* of records; 0: 1,000 */
    uint64_t wait_ms; /* for a new record; forever also waits for a node that is behind */
};

/* tl_feed_read sends one page and moves the position past it; on failure the position stays.
 * TL_ERR_ROLLBACK, TL_ERR_FORK: the ledger no longer has the position's block, as after a restore.
 * TL_ERR_STALE, TL_ERR_PRUNED: this node does not have that block yet, or anymore. */
TL_MUST_USE enum tl_status tl_feed_read(struct tl_workspace *ws,
                                        const struct tl_feed_request *request,
                                        struct tl_feed_position *position, struct tl_sink *sink,
                                        struct tl_why *why);

#endif
