/* records.h -- a member's working records: one database for all its people and programs.
 *
 * It is SQLite or PostgreSQL, so write SQL that both take (db/db.h).  A module that adds tables
 * describes them as a tl_records_part and calls tl_records_need before it uses them.  Use only
 * INTEGER, TEXT and BLOB columns.  One thread. */
#ifndef TL_RECORDS_H
#define TL_RECORDS_H

#include "db/db.h"

struct tl_records {
    struct tl_db *db;
    /* The member's records are out of reach, and this is a file of this user alone. */
    bool apart;
};

/* Step N is the script that takes the part from version N to N + 1.  Never change a released step;
 * add one. */
struct tl_records_part {
    const char *name;
    const char *const *step;
    size_t steps;
};

/* tl_records_need runs the steps that the database lacks, in one transaction of its own.
 * TL_ERR_ENCODING: a later release has changed the part. */
TL_MUST_USE enum tl_status tl_records_need(struct tl_records *records,
                                           const struct tl_records_part *part, struct tl_why *why);

#endif
