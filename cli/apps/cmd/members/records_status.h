/* records_status.h -- whether the member's records are lost, for `tally status`. */
#ifndef TL_MEMBERS_RECORDS_STATUS_H
#define TL_MEMBERS_RECORDS_STATUS_H

#include "tl/json.h"
#include "tl/workspace.h"

/* Sets `records_problems` in the row if they are.  Its rows are like those of routine_status.h. */
void tl_records_status(struct tl_json *row, struct tl_workspace *ws);

#endif
