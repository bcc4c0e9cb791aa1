/* counterparts.h -- the references around an entry that is undone by another kind than UNDO.
 *
 * A case keeps the reference of a hold that was released, or a dispute that was withdrawn.  So the
 * counterpart's reference is made from the entry's.  The case's references alone then tell an
 * import that the entry is undone, and it sends the entry under the next one. */
#ifndef TL_IMPORT_COUNTERPARTS_H
#define TL_IMPORT_COUNTERPARTS_H

#include "tl/entry.h"

#define TL_UNDO_REF "undo/"

struct tl_counterpart_refs {
    char undo[TL_EXT_REF_MAX];  /* the number of failed attempts follows it */
    char again[TL_EXT_REF_MAX]; /* of the entry, when it is imported after that */
};

/* The type that undoes an entry of `type`; 0: UNDO, or none. */
uint16_t tl_counterpart_type(uint16_t type);
struct tl_counterpart_refs tl_counterpart_refs(const struct tl_entry *entry);

#endif
