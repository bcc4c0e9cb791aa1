/* entry_notes.h -- the entries that an import has seen take effect, in the member's records.
 *
 * Comparing an entry with the ledger reads its case's whole history, and a daily list repeats most
 * of yesterday's entries.  The ledger only grows, so an entry that it has once with this content
 * needs no second look.  Each note names a block, and counts only while the node has that block: a
 * restore can take an entry away.  A missing note costs a comparison, and nothing else.
 *
 * Records on a database server get no notes, since a lookup there saves nothing.  One thread. */
#ifndef TL_IMPORT_ENTRY_NOTES_H
#define TL_IMPORT_ENTRY_NOTES_H

#include "batch.h"
#include "client/history.h"
#include "records/records.h"

/* A zeroed struct knows nothing and notes nothing. */
struct tl_entry_notes {
    struct tl_records *records;
    struct tl_client *client;
    struct tl_block_mark began;
    struct tl_noted_block *block; /* that the node was asked for */
    size_t blocks;
    size_t cap;
    bool silent; /* the node did not say, so it is not asked again */
};

/* Call tl_entry_notes_open before the node is asked about any entry.  Errors are those of the
 * records. */
TL_MUST_USE enum tl_status tl_entry_notes_open(struct tl_entry_notes *notes,
                                               struct tl_records *records, struct tl_client *client,
                                               struct tl_why *why);
/* tl_entry_notes_find sets TL_BATCH_NOTED on the entries on the ledger that have a valid note. */
TL_MUST_USE enum tl_status tl_entry_notes_find(struct tl_entry_notes *notes, struct tl_batch *batch,
                                               const uint32_t *by_case, struct tl_why *why);
/* tl_entry_notes_keep notes the entries that are TL_BATCH_SEEN, all in blocks up to `height`. */
TL_MUST_USE enum tl_status tl_entry_notes_keep(struct tl_entry_notes *notes,
                                               const struct tl_batch *batch, uint64_t height,
                                               struct tl_why *why);
void tl_entry_notes_free(struct tl_entry_notes *notes);

#endif
