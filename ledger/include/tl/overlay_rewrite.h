/* tl/overlay_rewrite.h -- a value that one block writes many times.
 *
 * An overlay keeps every value that was put until its arena is reset.  What it takes from the arena
 * is a rule of the ledger, so the contract rewrites only under rules that say so.  Pure. */
#ifndef TL_OVERLAY_REWRITE_H
#define TL_OVERLAY_REWRITE_H

#include "tl/overlay.h"

/* As tl_overlay_put, but in the memory of the key's last value where the new one fits.  So no view
 * of the old value may be in use, and `value` may not be one. */
TL_MUST_USE enum tl_status tl_overlay_rewrite(struct tl_overlay *overlay, struct tl_bytes key,
                                              struct tl_bytes value);

#endif
