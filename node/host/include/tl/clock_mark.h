/* tl/clock_mark.h -- the latest time that a member's node believed.
 *
 * A block's time never goes back, so one block made by a clock that is a year ahead would move
 * the ledger's time for a year.  The node therefore keeps the time in DIR/clock-mark, and does
 * not believe a clock that is more than TL_CLOCK_JUMP_DAYS past it.  The file holds Unix
 * milliseconds in decimal.  It is in no backup: a restored member trusts its clock.
 *
 * No state; thread safe.  Nothing is kept of the arguments. */
#ifndef TL_CLOCK_MARK_H
#define TL_CLOCK_MARK_H

#include "tl/why.h"

#include <stdint.h>

/* A machine may be off over a holiday and start unattended. */
#define TL_CLOCK_JUMP_DAYS 14u

/* tl_clock_mark_read sets *time_ms, to 0 if the member has no mark yet.  TL_ERR_CORRUPT: the file
 * holds no time; TL_ERR_IO, TL_ERR_LIMIT. */
TL_MUST_USE enum tl_status tl_clock_mark_read(const char *dir, uint64_t *time_ms,
                                              struct tl_why *why);
/* tl_clock_mark_write replaces the mark, durably.  TL_ERR_IO, TL_ERR_LIMIT. */
TL_MUST_USE enum tl_status tl_clock_mark_write(const char *dir, uint64_t time_ms,
                                               struct tl_why *why);

#endif
