/* The job that records risk bands after each refresh of the predictions. */
#include "private.h"

#include "workspace/risk_bands.h"

/* The rest waits for the next round, so that the first day delays no message. */
#define ROUND_BANDS_MAX 5000u

void tl_job_bands(const struct tl_round *round)
{
    const int32_t day = tl_predictions_day(round->records);
    struct tl_routine_job job;
    int64_t refresh;
    struct tl_why why = {0};
    bool more = false;

    if (day == TL_DATE_NONE)
        return;
    /* New debts bring further refreshes on the same day. */
    tl_routine_job_read(round->records, TL_JOB_LEARN, &job);
    refresh = job.at_s + day;
    tl_routine_job_read(round->records, TL_JOB_BANDS, &job);
    if ((job.period == refresh && !round->once) || tl_job_rests(round, &job))
        return;
    if (tl_risk_bands_record(round->ws, round->once ? SIZE_MAX : ROUND_BANDS_MAX, &more, &why) !=
        TL_OK)
        tl_round_fail(round, TL_JOB_BANDS, "", "%s", why.text);
    else
        tl_round_done(round, TL_JOB_BANDS, more ? 0 : refresh);
}
