/* private.h -- what only the files of apps/cmd/members share. */
#ifndef TL_CMD_MEMBERS_PRIVATE_H
#define TL_CMD_MEMBERS_PRIVATE_H

#include "tl/json.h"
#include "tl/workspace.h"

/* contract_status.c: what `tally status` says of days, of debts that are set aside, and of policies
 * that cannot act. */

/* Reads the row's "counters".  Sets "next_day_over" on a ledger of several members, and
 * "contract_problems", an array of {text, command}, if there are any. */
void tl_contract_status(struct tl_json *row, struct tl_workspace *ws);

/* records_status.c: whether the member's records are lost, for `tally status`. */

/* Sets `records_problems` in the row if they are.  Its rows are like those of routine_status.h. */
void tl_records_status(struct tl_json *row, struct tl_workspace *ws);

#endif
