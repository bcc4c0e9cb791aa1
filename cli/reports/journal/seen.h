/* seen.h -- what the member's routes know of a payment beyond the ledger: its fee, its deposit and
 * who saw it.  Failures stay in records->db. */
#ifndef TL_JOURNAL_SEEN_H
#define TL_JOURNAL_SEEN_H

#include "journal.h"

struct tl_seen;
struct tl_seen *tl_seen_load(struct tl_records *records);
void tl_seen_free(struct tl_seen *seen);

/* tl_seen_describe fills in a line of money whose `reference` is the ledger's name for it.  The
 * texts are lent until the next call.  It returns the day of the last sighting, or TL_DATE_NONE. */
int32_t tl_seen_describe(struct tl_seen *seen, struct tl_journal_line *line);

#endif
