/* The job that takes an experiment to its verdict. */
#include "private.h"

#include "tl/experiments.h"

void tl_job_experiments(const struct tl_round *round, bool payments_are_in)
{
    struct tl_why why = {0};

    if (tl_experiments_follow(round->ws, payments_are_in, &why) == TL_OK) {
        tl_round_drop(round, TL_JOB_TRIALS);
        return;
    }
    tl_db_reset(round->records->db);
    tl_round_fail(round, TL_JOB_TRIALS, NULL, "cannot follow the experiment: %s", why.text);
}
