/* tl/records_witness.h -- remembers, outside a member's records, how far they have come (ADR 95).
 *
 *   DIR/records/witness   for every program that can reach the records' folder
 *   DIR/records-witness   survives that folder; the node keeps the two alike
 *
 * A witness is raised only after the records have the count on disk, so no crash leaves it ahead of
 * them.  RECORDS with a tl_blob of a mark's text, which may be empty, raises the node's witness and
 * gives it back in the same form.  No state; any thread.  Failure: as in tl/file.h. */
#ifndef TL_RECORDS_WITNESS_H
#define TL_RECORDS_WITNESS_H

#include "tl/file.h"

#define TL_WITNESS_INNER     "witness"
#define TL_WITNESS_OUTER     "records-witness"
#define TL_RECORDS_MARK_TEXT 39u
/* The id of records that are known only to have existed. */
#define TL_RECORDS_MARK_UNKNOWN "0000000000000000"

/* With that id, the node's answer while a file in its folder has yet to join the server's records.
 */
#define TL_RECORDS_MARK_MOVING 2u
/* The beginning of the name of an opt-out that waits in that folder.  In place of a mark it asks
 * the node for those, and comes back if there is one. */
#define TL_RECORDS_STOP_FILE "stop-"

struct tl_records_mark {
    char id[17];    /* 16 hex digits; empty: no records are known */
    uint64_t count; /* of their transactions */
};

/* The text is empty for a mark without an id. */
void tl_records_mark_text(char out[TL_RECORDS_MARK_TEXT], const struct tl_records_mark *mark);
/* Anything but such a text gives a mark without an id. */
struct tl_records_mark tl_records_mark_of(struct tl_bytes text);

struct tl_records_witness {
    char inner[TL_PATH_MAX + 32u];
    char outer[TL_PATH_MAX + 32u];
};
void tl_records_witness_init(struct tl_records_witness *out, const char *folder);
/* It gives the outer mark if that is of other records or further on.  A file that is missing or
 * damaged knows nothing, and so does an outer one that this user cannot reach. */
TL_MUST_USE enum tl_status tl_records_witness_read(const struct tl_records_witness *witness,
                                                   struct tl_records_mark *out, struct tl_why *why);

enum tl_witness_write {
    TL_WITNESS_RAISE,   /* unless it has other records or a higher count; waits for the disk */
    TL_WITNESS_NOTE,    /* the same, without waiting */
    TL_WITNESS_REPLACE, /* whatever it has; waits for the disk */
};
/* It creates no file, and leaves out an outer one that this user cannot reach. */
TL_MUST_USE enum tl_status tl_records_witness_write(const struct tl_records_witness *witness,
                                                    const struct tl_records_mark *mark,
                                                    enum tl_witness_write how, struct tl_why *why);
/* For the node: whether the folder has a file of records, and whether it has a waiting opt-out. */
bool tl_records_file_waits(const char *folder);
bool tl_records_stop_waits(const char *folder);
/* For the node: creates the outer file if it is missing, and gives both the same mark. */
TL_MUST_USE enum tl_status tl_records_witness_make(const char *folder, struct tl_why *why);

#endif
