/* expansion.h -- the limit on what a small file may unpack to (tl/input_limits.h).
 *
 * It applies to gzip and to the cells of a workbook, where shared strings and empty columns cost
 * almost nothing in the file.  No state; any thread. */
#ifndef TL_EXPANSION_H
#define TL_EXPANSION_H

#include "tl/status.h"
#include "tl/why.h"

#include <stdint.h>

/* tl_expansion_check returns TL_ERR_LIMIT when `packed` bytes (0: unknown) have grown to too many
 * `unpacked` ones.  `remedy` ends the message about the ratio. */
TL_MUST_USE enum tl_status tl_expansion_check(uint64_t packed, uint64_t unpacked,
                                              const char *remedy, struct tl_why *why);

#endif
