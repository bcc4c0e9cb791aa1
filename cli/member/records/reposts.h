/* reposts.h -- results that a restore may have taken off the ledger, while a server kept the
 * records.
 *
 * The journal of messages has them as recorded, so their steps would wait forever.  Posting one
 * again adds nothing to a ledger that has it.  One thread. */
#ifndef TL_RECORDS_REPOSTS_H
#define TL_RECORDS_REPOSTS_H

#include "records.h"

/* Notes the messages that were recorded after the backup, whose records are the file at `path`. */
TL_MUST_USE enum tl_status tl_reposts_note(struct tl_records *records, const char *path,
                                           struct tl_why *why);
bool tl_reposts_wait(struct tl_records *records);
/* Marks them and their opt-outs as not recorded.  One whose debt the reporting database lacks waits
 * until that is loaded again. */
TL_MUST_USE enum tl_status tl_reposts_release(struct tl_records *records, struct tl_db *book,
                                              struct tl_why *why);

#endif
