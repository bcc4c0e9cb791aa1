/* lineage.h -- the records' own side of their witness: an id, and a count of transactions (ADR 95).
 *
 * The id goes along when the records move to a server or come back from a backup, unlike that of
 * the database.  Failures stay in the handle, where no status is returned.  One thread. */
#ifndef TL_RECORDS_LINEAGE_H
#define TL_RECORDS_LINEAGE_H

#include "records.h"

#include "tl/records_witness.h"

/* tl_records_prepare is the rest of tl_records_open, for records that are connected. */
TL_MUST_USE enum tl_status tl_records_prepare(struct tl_records *records,
                                              const struct tl_records_owner *owner,
                                              struct tl_why *why);

struct tl_lineage {
    struct tl_records_mark mark; /* without an id: the records do not have it */
    uint64_t anchor;             /* the count at the last tl_lineage_anchor; 0: there was none */
    bool mixed;                  /* an older file lies under a newer write-ahead log */
};
/* The one with that id, or for "" the first. */
struct tl_lineage tl_lineage_read(struct tl_db *db, const char *id);
bool tl_lineage_exists(struct tl_db *db);
/* Gives the records an id unless they have one.  With `anew` they lose every earlier one. */
TL_MUST_USE enum tl_status tl_lineage_begin(struct tl_records *records, bool anew,
                                            struct tl_why *why);
/* Counts the open transaction. */
void tl_lineage_count(struct tl_db *db);
/* The count's page is always in the log, so it hides an older file that was copied under it.  This
 * puts the count on a page that only the file has. */
TL_MUST_USE enum tl_status tl_lineage_anchor(struct tl_db *db, struct tl_why *why);

#endif
