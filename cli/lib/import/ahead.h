/* ahead.h -- what a policy does next with the debts that a list takes over.
 *
 * The ledger is played in memory with the entries of the list behind it, and with the days
 * after (shadow.h): the same contract says what will happen that would say it on the day.
 * Nothing is sent. */
#ifndef TL_AHEAD_H
#define TL_AHEAD_H

#include "batch.h"
#include "call/opt.h"
#include "call/out.h"
#include "tl/json.h"

/* tl_ahead gives rows of date, what, rule and cases (how many of the batch's) for seven days
 * from `from_on` on; NULL where nothing can be said: no node is named, or days end by the clock.
 * An error is that of reading the ledger, and was said. */
TL_MUST_USE enum tl_status tl_ahead(struct tl_json **rows, const struct tl_args *args,
                                    const struct tl_batch *batch, int32_t from_on);
/* For a person, a line each; as a table. */
void tl_ahead_note(const struct tl_json *rows);
void tl_ahead_print(const struct tl_out *out, const struct tl_json *rows);

#endif
