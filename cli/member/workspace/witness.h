/* witness.h -- holds the member's open records to their witness (ADR 95).
 *
 * tl_workspace_records checks at the start of each operation, and tl_records_commit in each
 * transaction, so nothing is claimed or sent from records that have lost something.  Records that
 * a user has named have no witness.  One thread for each workspace. */
#ifndef TL_WORKSPACE_WITNESS_H
#define TL_WORKSPACE_WITNESS_H

#include "inside.h"

#include "db/db_watch.h"

#include "tl/records_witness.h"

#include <sys/stat.h>

/* The watch of the records' handle. */
struct tl_witnessed {
    struct tl_db_watch watch; /* first: the two are one */
    struct tl_workspace *ws;
    char location[TL_PATH_MAX];
    struct tl_records_mark mark; /* the furthest that it has seen */
    struct stat file;            /* as it was last seen, unless a server has the records */
    bool examined;               /* every page of that file was found whole */
    bool failed;                 /* the last check: the next one opens the records again */
};

/* Says what happened to the records and how to recover.  It gives TL_ERR_CORRUPT, with the field
 * TL_LOST_RECORDS. */
#define TL_LOST_RECORDS "lost_records"
enum tl_status tl_records_lost(struct tl_why *why, const char *format, ...) TL_PRINTF(2, 3);
bool tl_records_are_lost(const struct tl_why *why);

/* From the files, or else from the node.  Read it before the records, which are then never behind
 * it by right. */
TL_MUST_USE enum tl_status tl_witness_read(struct tl_workspace *ws, struct tl_records_mark *out,
                                           struct tl_why *why);
TL_MUST_USE enum tl_status tl_witness_write(struct tl_workspace *ws,
                                            const struct tl_records_mark *mark,
                                            enum tl_witness_write how, struct tl_why *why);
/* Compares the records that were just opened with `known`, and watches them from then on.  If the
 * witness knows none, they become the member's. */
TL_MUST_USE enum tl_status tl_witness_attach(struct tl_workspace *ws, const char *location,
                                             const struct tl_records_mark *known,
                                             struct tl_why *why);
/* NULL: the open records have no witness. */
struct tl_witnessed *tl_witnessed_of(const struct tl_workspace *ws);
/* Whether the open records are still the file at their path, and have all that the witness knows.
 */
bool tl_witness_agrees(struct tl_witnessed *witnessed);

#endif
