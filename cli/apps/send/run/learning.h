/* learning.h -- the job that trains and predicts, in a child that no round waits for. */
#ifndef TL_RUN_LEARNING_H
#define TL_RUN_LEARNING_H

#include "round.h"

#include <sys/types.h>

#define TL_JOB_LEARN "learn"

/* Zero at first.  It lasts from round to round, and the child ends with the routine. */
struct tl_learner {
    pid_t child;
    uint64_t deadline_ms;
};

/* Notes how the last child ended, and starts one if the predictions are stale.  A routine that runs
 * only once waits for it, so call this after sending. */
void tl_job_learn(const struct tl_round *round, struct tl_learner *learner);

#endif
