/* machines.h -- what machines that share a server's records must know of each other (ADR 135).
 *
 * Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_MACHINES_H
#define TL_RECORDS_MACHINES_H

#include "records.h"

/* ---- a folder of dropped files that holds messages; `folder` is its id ---- */

void tl_folder_hold_set(struct tl_records *records, const char *folder, const char *words);
void tl_folder_hold_end(struct tl_records *records, const char *folder);
/* False: no folder but that one has a hold. */
bool tl_folder_hold_other(struct tl_records *records, const char *folder, char out[TL_WHY_MAX]);
/* Ends the holds that nobody has renewed for this long, because their machine may be gone. */
#define TL_FOLDER_HOLD_SILENT_MIN 10
void tl_folder_holds_end_silent(struct tl_records *records);

/* ---- the routine on the node's machine ---- */

struct tl_home_routine {
    bool known;
    struct tl_hash settings; /* of the file that it last used */
};
void tl_home_routine_set(struct tl_records *records, const struct tl_hash *settings);
struct tl_home_routine tl_home_routine_get(struct tl_records *records);
/* Forgets it if it has not run for three days. */
void tl_home_routine_end_silent(struct tl_records *records);

#endif
