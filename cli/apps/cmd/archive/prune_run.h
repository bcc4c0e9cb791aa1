/* prune_run.h -- a stopped member's ledger without its old bodies (prune.h).
 *
 * First everything that can refuse: nothing is certified that far, the archive is
 * not this ledger's or ends before.  Then headers and the mark, durably; only then
 * are bodies and leaves dropped, and the room they took is given back.  Whatever it
 * was cut off by, running it again does what is left. */
#ifndef TL_PRUNE_RUN_H
#define TL_PRUNE_RUN_H

#include "tl/status.h"
#include "tl/why.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct tl_prune_request {
    const char *dir;
    const char *archive; /* NULL: the operator answers for it that there is a copy */
    const char *where;   /* what is told to who asks for what is gone */
    uint64_t keep;       /* so many newest blocks stay whole */
    bool dry;            /* only say what would go */
};

struct tl_prune_outcome {
    uint64_t height; /* bodies from here on are there */
    uint64_t leaf;   /* leaves from here on */
    uint64_t held_cases;
    uint64_t held_blocks;
    uint64_t held_leaves;
    uint64_t bytes_before; /* of the store's files */
    uint64_t bytes_after;
};

/* TL_ERR_RANGE: nothing is certified that far, or the archive ends before. */
TL_MUST_USE enum tl_status tl_prune_run(const struct tl_prune_request *request,
                                        struct tl_prune_outcome *outcome, struct tl_why *why);

#endif
