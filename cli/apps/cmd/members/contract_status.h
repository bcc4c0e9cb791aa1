/* contract_status.h -- what `tally status` says of days and of debts that are set aside. */
#ifndef TL_CONTRACT_STATUS_H
#define TL_CONTRACT_STATUS_H

#include "tl/json.h"

/* Reads the row's "counters".  Sets "next_day_over" on a ledger of several members, and
 * "contract_problems", an array of {text, command}, if there are any. */
void tl_contract_status(struct tl_json *row);

#endif
