/* migrations.h -- moves into a member's records what earlier releases kept in a user's folder.
 *
 * Each file is removed only after its rows are committed, and taking it twice changes nothing, so a
 * crash loses nothing.  Programs of one user take turns by a lock on the folder. */
#ifndef TL_RECORDS_MIGRATIONS_H
#define TL_RECORDS_MIGRATIONS_H

#include "records.h"

struct tl_home_migration {
    struct tl_records *records;
    const struct tl_records_owner *owner;
    const char *home;   /* the user's folder for data */
    const char *folder; /* the member's, for reporting databases; NULL: they stay */
    /* Files that the user has named stay where they are.  Each may be NULL. */
    const char *named_book;
    const char *named_records;
};

TL_MUST_USE enum tl_status tl_home_migrate(const struct tl_home_migration *plan,
                                           struct tl_why *why);

#endif
