/* tl/delivery.h -- how the ledger's state knows a Metro 2 file on its way (rules 18, ADR 179).
 *
 * A file is about many cases, so it has an id of its own, which no case can have.  Its parts are
 * the documents of that id (tl/documents.h).  Their readers are the furnisher and each bureau that
 * has not yet recorded METRO2_RECEIVED.  After the last one they count as withdrawn, and every
 * vault destroys them.  Pure. */
#ifndef TL_DELIVERY_H
#define TL_DELIVERY_H

#include "tl/entry.h"
#include "tl/metro2.h"

#include <string.h>

/* The parts of a file are a run of these items.  The first has the header and no case.  Each other
 * has a tradeline's bytes, its case, and the salt of its hash on the ledger.  The trailer does not
 * travel, because it follows from the rest. */
#define TL_METRO2_ITEM_FIELDS(FIELD, T)                                                            \
    FIELD(T, ID, case_id, 0, NULL)                                                                 \
    FIELD(T, HASH, salt, 0, NULL)                                                                  \
    FIELD(T, BIN, bytes, TL_METRO2_RECORD_MAX, NULL)
TL_DECLARE_RECORD(tl_metro2_item, TL_METRO2_ITEM_FIELDS)

/* A file's id has these bytes, then the furnisher's place among the members, then random ones. */
#define TL_FILE_ID_PREFIX "metro2"
#define TL_FILE_ID_SENDER (sizeof TL_FILE_ID_PREFIX - 1u)

static inline bool tl_id_is_file(const struct tl_id *id)
{
    return memcmp(id->b, TL_FILE_ID_PREFIX, TL_FILE_ID_SENDER) == 0 &&
           id->b[TL_FILE_ID_SENDER] < TL_MEMBERS_MAX;
}

static inline uint32_t tl_file_sender(const struct tl_id *id)
{
    return id->b[TL_FILE_ID_SENDER];
}

/* The bureaus that a report, a correction or a deletion names, one bit each.  0: it is for every
 * bureau, or the entry is none of the three. */
static inline uint32_t tl_bureaus_named(uint16_t type, const union tl_body *body)
{
    if (type == TL_ENTRY_FURNISHED || type == TL_ENTRY_FURNISH_CORRECT)
        return body->furnished.bureaus;
    return type == TL_ENTRY_FURNISH_DELETE ? body->furnish_delete.bureaus : 0;
}

#endif
