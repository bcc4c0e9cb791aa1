/* entry_guard.h -- the last check before an entry is signed, whichever operation made it.
 *
 * The ledger cannot forget, so no path may put an email address or a Social Security number on it.
 * Checks that can be wrong about a text (names, phone numbers) run earlier, where the user can
 * overrule or mend them.  Pure. */
#ifndef TL_ENTRY_GUARD_H
#define TL_ENTRY_GUARD_H

#include "tl/bytes.h"
#include "tl/why.h"

/* TL_ERR_REFUSED: the reference or a text field of an entry about a case holds such data; the
 * sentence names the field, never its value.  An entry that does not decode passes: the node
 * refuses it, with the reason. */
TL_MUST_USE enum tl_status tl_entry_guard(struct tl_bytes entry, struct tl_why *why);

#endif
