/* report_files.h -- the credit reporting files that the routine has written, for a download.
 *
 * A month is counted from the year 0.  It has one file, unless a run was cut off: then the files of
 * those runs come first, and a bureau must load all parts in their order.
 * tl/workspace.h has the rules for errors and threads. */
#ifndef TL_SETTINGS_REPORT_FILES_H
#define TL_SETTINGS_REPORT_FILES_H

#include "records/records.h"

#include "tl/file.h"
#include "tl/workspace.h"

/* How far back the routine looks for a file. */
#define TL_METRO2_MONTHS_BACK 24
/* After a month's file name: a folder with the runs that were cut off, by number. */
#define TL_METRO2_EARLIER ".earlier"

#define TL_REPORT_COPY_TASK "metro2-copy"

/* Sets the path of a part, counted from 1, in the folder of these files.  True: another follows. */
bool tl_report_file_path(char out[TL_PATH_MAX], const char *folder, int64_t month, unsigned part);

/* Gives the caller that part.  Where this program cannot open the routine's folder, it asks the
 * routine (handover.h).  TL_ERR_NOT_FOUND: there is no such file. */
TL_MUST_USE enum tl_status tl_report_file_read(struct tl_workspace *ws, int64_t month,
                                               unsigned part, struct tl_file_bytes *content,
                                               struct tl_why *why);
/* The routine's side of that: `out` is its folder run.out, and `value` is the task's. */
TL_MUST_USE enum tl_status tl_report_file_hand_over(struct tl_records *records, const char *out,
                                                    const char *value, struct tl_why *why);

#endif
