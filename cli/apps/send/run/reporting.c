/* The nightly job that compares the reporting database with the node, and rebuilds it if they
 * differ.
 */
#include "private.h"

#include "workspace/book_repair.h"

/* Its `period` is the number of differences that the last rebuild left. */
#define LEFT_JOB "reporting differences"
/* The check runs in the routine's own process, which gives no sign of life meanwhile. */
#define LIMIT_S 3600

void tl_job_reporting(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_routine_job left;
    struct tl_why why = {0};
    bool rebuilt = false;
    enum tl_status status = TL_OK;

    if (!tl_job_is_due(round, TL_JOB_REPORTING, round->plan->backup.hour, &job) ||
        tl_job_rests(round, &job))
        return;
    tl_routine_job_read(round->records, LEFT_JOB, &left);
    if (job.period != 0) { /* on the routine's first day, the database is new */
        tl_round_pulse(round, LIMIT_S);
        status = tl_workspace_book_repair(round->ws, &left.period, &rebuilt, &why);
    }
    if (status != TL_OK) {
        tl_round_fail(round, TL_JOB_REPORTING, "tally book check", "%s", why.text);
        return;
    }
    tl_round_done(round, TL_JOB_REPORTING, round->today);
    if (!rebuilt)
        return;
    tl_routine_job_write(round->records, LEFT_JOB, &left);
    TL_TEXT(key, "reporting %d", (int)round->today);
    tl_round_tell(round,
                  (struct tl_routine_event){
                      .key = key,
                      .job = TL_JOB_REPORTING,
                      .topic = TL_ROUTINE_FAILURE,
                      .text = "the reporting database differed from the ledger, and was rebuilt"});
}
