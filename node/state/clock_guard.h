/* clock_guard.h -- whether the machine's clock can be believed.  The loop's thread only. */
#ifndef TL_NODE_CLOCK_GUARD_H
#define TL_NODE_CLOCK_GUARD_H

#include "tl/why.h"

#include <stddef.h>
#include <stdint.h>

struct tl_node;

struct tl_clock_guard {
    uint64_t mark_ms;   /* the latest Unix time that was believed */
    uint64_t reread_ms; /* monotonic: when the file is read again, while the clock is doubted */
    bool logged;        /* the log's last word on the clock is that it is wrong */
};

/* tl_clock_guard_open reads the mark, or writes the first one.  Errors of tl_clock_mark_read. */
TL_MUST_USE enum tl_status tl_clock_guard_open(struct tl_node *node, struct tl_why *why);
void tl_clock_guard_tick(struct tl_node *node, uint64_t now_ms);
/* tl_clock_guard_believes: whether a reading of the wall clock may go into a block. */
bool tl_clock_guard_believes(const struct tl_node *node, uint64_t wall_ms);
/* tl_clock_guard_trouble says what is wrong with the clock, for an operator.  False: nothing. */
bool tl_clock_guard_trouble(const struct tl_node *node, char *text, size_t cap);

#endif
