/* Compares the runs with a backup's. */
#include "run_states.h"

enum tl_status tl_runs_note_restore(struct tl_records *records, const char *path,
                                    struct tl_why *why)
{
    struct tl_cell last = tl_cell_int(0);
    struct tl_db *backup;
    enum tl_status status;

    status = tl_db_open(&backup, path, why);
    if (status != TL_OK)
        return status;
    last.number = tl_db_number(backup, "SELECT coalesce(max(number), 0) FROM run", NULL, 0, 0);
    TL_EACH_ROW (row, backup, "SELECT number FROM run WHERE state = '" TL_RUN_UNFINISHED "'", NULL,
                 0)
        (void)tl_db_run(records->db,
                        "UPDATE run SET state = '" TL_RUN_UNFINISHED
                        "' WHERE number = ? AND " TL_RUN_STANDS,
                        row->cell, 1);
    status = tl_db_status(backup, why);
    tl_db_close(backup);
    if (status == TL_OK)
        (void)tl_db_run(records->db,
                        "UPDATE run SET state = '" TL_RUN_NOT_RESTORED
                        "' WHERE number > ? AND " TL_RUN_STANDS,
                        &last, 1);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}
