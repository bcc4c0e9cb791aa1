/* ahead.h -- what a policy does next with the debts that a list takes over.
 *
 * The ledger is played in memory with the entries of the list behind it, and with the days
 * after (shadow.h): the same contract says what will happen that would say it on the day.
 * Nothing is sent. */
#ifndef TL_AHEAD_H
#define TL_AHEAD_H

#include "batch.h"

#include "tl/json.h"
#include "tl/workspace.h"

/* tl_ahead gives rows of date, what, rule and cases (how many of the batch's) for seven days from
 * `from_on`.  *rows is NULL if the workspace names no ledger, days end by the clock, or the key
 * lacks the audit right.  An error is that of reading the ledger. */
TL_MUST_USE enum tl_status tl_ahead(struct tl_json **rows, struct tl_workspace *ws,
                                    const struct tl_batch *batch, int32_t from_on,
                                    struct tl_why *why);
/* A note for each row. */
void tl_ahead_note(const struct tl_json *rows, const struct tl_listener *listener);

#endif
