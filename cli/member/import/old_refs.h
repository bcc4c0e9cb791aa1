/* old_refs.h -- the references of a case that has more than it remembers.
 *
 * A case keeps its last TL_CASE_ENTRIES_MAX references.  The earlier ones are read from its
 * history, so that a file with more rows for one debt can also be imported again.  One thread. */
#ifndef TL_IMPORT_OLD_REFS_H
#define TL_IMPORT_OLD_REFS_H

#include "client/client.h"

struct tl_old_refs {
    uint64_t *ref; /* each tl_case_ref as a big-endian number, ascending */
    size_t count;
    size_t cap;
};

/* Reads the references of the entries that took effect and were not undone.  A leaf does not name
 * its member, so all count as those of `member`.  What the node has pruned, or does not show to the
 * client's key, is left out.  Otherwise it fails as tl_client_call does. */
TL_MUST_USE enum tl_status tl_old_refs_read(struct tl_old_refs *out, struct tl_client *client,
                                            const struct tl_id *case_id, uint32_t member,
                                            struct tl_why *why);
bool tl_old_refs_have(const struct tl_old_refs *refs, uint64_t ref);
void tl_old_refs_free(struct tl_old_refs *refs);

#endif
