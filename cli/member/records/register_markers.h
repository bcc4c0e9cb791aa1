/* register_markers.h -- the reasons of the bank register by which later runs know what became of an
 * entry.
 *
 * Each is a code that the register stores in place of a sentence.  An entry whose reason is no
 * longer known could be posted twice, so changing a code takes a migration (tables/migrations.c).
 * Show a reason to people only through tl_item_reason_words. */
#ifndef TL_RECORDS_REGISTER_MARKERS_H
#define TL_RECORDS_REGISTER_MARKERS_H

#define REASON(name, words) extern const char tl_item_##name[];
#include "register_markers.def"
#undef REASON

/* Any reason as people read it. */
const char *tl_item_reason_words(const char *reason);

#endif
