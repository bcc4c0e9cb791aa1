/* runs.h -- which entries each import or reconciled list sent, in the member's records.
 *
 * A run notes the hashes of its entries before it sends them, so a crash loses none.  Only the
 * ledger says which took effect.  Hashes, unlike record numbers, survive a restore.  An entry that
 * a later run sends again becomes that run's. */
#ifndef TL_IMPORT_RUNS_H
#define TL_IMPORT_RUNS_H

#include "batch.h"
#include "records/run_states.h"

#define TL_RUN_IMPORT    "import"
#define TL_RUN_RECONCILE "reconcile"

struct tl_import_run {
    struct tl_records *records;
    const char *kind;
    const char *source; /* "": the default one */
    const char *path;
    struct tl_hash file_hash;
    int32_t list_on; /* or TL_DATE_NONE */
    int64_t number;  /* 0: not begun */
};

/* tl_run_hash_file is false for what is not a regular, readable file. */
TL_MUST_USE bool tl_run_hash_file(struct tl_hash *out, const char *path);
/* In a transaction, tl_run_begin gives the run its number: that of a run of the same file which it
 * continues, or a new one.  Failures stay in the database. */
void tl_run_begin(struct tl_import_run *run);
/* tl_run_note notes the entries that are not known yet, and begins the run if there are any. */
TL_MUST_USE enum tl_status tl_run_note(struct tl_import_run *run, const struct tl_batch *batch,
                                       struct tl_why *why);
/* tl_run_end marks the run as recorded, also one of the same file that a crash left unfinished. */
TL_MUST_USE enum tl_status tl_run_end(const struct tl_import_run *run, struct tl_why *why);
/* The member reconciles lists of open items, and they speak for the case, whose id is in hex. */
bool tl_runs_have_listed(struct tl_records *records, const struct tl_cell *case_id);
/* The number of an unfinished run that no later one of its source follows; 0 if none. */
int64_t tl_runs_unfinished(struct tl_records *records);
TL_MUST_USE enum tl_status tl_run_mark(struct tl_records *records, int64_t number,
                                       const char *state, struct tl_why *why);

#endif
