/* takeover.h -- moves what lies elsewhere into a member's records.
 *
 * Each file is removed only after its rows are committed, and taking it twice changes nothing, so a
 * crash loses nothing.  Programs of one user take turns by a lock on the folder. */
#ifndef TL_RECORDS_TAKEOVER_H
#define TL_RECORDS_TAKEOVER_H

#include "records.h"

#include "tl/file.h"

struct tl_takeover {
    struct tl_records *records;
    const struct tl_records_owner *owner;
    const char *home;   /* a user's folder for data */
    const char *folder; /* the member's, for reporting databases; NULL: they stay */
    const char *spare;  /* a reporting database that the user has named; may be NULL */
};

/* tl_takeover_apart_path is where a user's records lie while the member's are out of reach. */
TL_MUST_USE bool tl_takeover_apart_path(char out[TL_PATH_MAX], const char *home,
                                        const struct tl_records_owner *owner);
/* tl_takeover_is_due: the user's folder has a file of this ledger. */
bool tl_takeover_is_due(const char *home, const struct tl_hash *ledger);
/* tl_takeover_home takes the files of release 0.2.0, and records that were kept apart. */
TL_MUST_USE enum tl_status tl_takeover_home(const struct tl_takeover *plan, struct tl_why *why);
/* tl_takeover_file merges the records in a file, if it is there, and removes it. */
TL_MUST_USE enum tl_status tl_takeover_file(const struct tl_takeover *plan, const char *path,
                                            struct tl_why *why);

#endif
