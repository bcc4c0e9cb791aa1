/* understood.h -- what a file was taken to say, before anything is sent. */
#ifndef TL_UNDERSTOOD_H
#define TL_UNDERSTOOD_H

#include "batch.h"
#include "call/out.h"
#include "tl/json.h"

/* tl_understood sets in `answer` what would be recorded: first_day and last_day, "sums" for
 * each type of entry and currency, and "examples", three entries in words. */
void tl_understood(struct tl_json *answer, const struct tl_batch *batch);
/* The tables of it, for people. */
void tl_understood_print(const struct tl_out *out, const struct tl_json *answer);

#endif
