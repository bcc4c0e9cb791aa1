/* The job that gives the day's accounts to collectors. */
#include "private.h"

#include "tl/collectors.h"

void tl_job_collectors(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_why why = {0};

    tl_routine_job_read(round->records, TL_JOB_COLLECTORS, &job);
    if ((job.period == round->today && !round->once) || tl_job_rests(round, &job) ||
        !tl_collectors_are_in_use(round->ws))
        return;
    if (tl_collectors_assign(round->ws, NULL, &why) == TL_OK) {
        tl_round_done(round, TL_JOB_COLLECTORS, round->today);
    } else {
        tl_db_reset(round->records->db);
        tl_round_fail(round, TL_JOB_COLLECTORS, NULL, "cannot assign collectors: %s", why.text);
    }
}
