/* Derives the references of an entry's counterpart, and of its return. */
#include "counterparts.h"

#include "batch.h"

#define STEM_BYTES 12u

uint16_t tl_counterpart_type(uint16_t type)
{
    switch (type) {
    case TL_ENTRY_DUE_DATE:
    case TL_ENTRY_CREDIT_MOVED:
        return type;
    case TL_ENTRY_HOLD_SET:
        return TL_ENTRY_HOLD_RELEASE;
    case TL_ENTRY_DISPUTE_OPENED:
        return TL_ENTRY_DISPUTE_RESOLVED;
    case TL_ENTRY_PLACEMENT_OFFER:
        return TL_ENTRY_PLACEMENT_RECALL;
    default:
        return 0;
    }
}

struct tl_counterpart_refs tl_counterpart_refs(const struct tl_entry *entry)
{
    struct tl_counterpart_refs refs;
    char stem[2u * STEM_BYTES + 1u];
    struct tl_hash hash;

    tl_batch_ref(&hash, entry->type, &entry->case_id, entry->ext_ref);
    tl_hex(stem, tl_bytes(hash.b, STEM_BYTES));
    TL_FORMAT(refs.undo, TL_UNDO_REF "%s/", stem);
    TL_FORMAT(refs.again, "again/%s", stem);
    return refs;
}
