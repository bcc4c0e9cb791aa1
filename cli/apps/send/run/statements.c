/* The job that writes the monthly statements. */
#include "private.h"

#include "base/today.h"
#include "records/restores.h"

#include "tl/customer_roll.h"
#include "tl/entry.h"

static void tell(const struct tl_round *round, const char *month, const char *text)
{
    TL_TEXT(key, "statements %s", month);

    tl_routine_event_add(round->records,
                         &(struct tl_routine_event){key, TL_JOB_STATEMENTS, tl_now_s(),
                                                    TL_ROUTINE_WENT_OUT, text, NULL});
}

static void tell_written(const struct tl_round *round, const struct tl_statement_run *run)
{
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text, "monthly statements in the outbox: %" PRId64, run->written);
    if (run->refused > 0)
        tl_run_append(text, "; refused: %" PRId64 ", the first because %s", run->refused,
                      run->refusal.text);
    tell(round, run->month, text);
}

/* A restore on or after their day may have lost the record of them. */
static bool may_have_gone_out(const struct tl_round *round, int32_t due_on)
{
    const int64_t restored_s = tl_restores_point(round->records).time_s;

    return restored_s != 0 &&
           restored_s + tl_local_offset_min(restored_s) * 60 >= (int64_t)due_on * 86400;
}

void tl_job_statements(const struct tl_round *round)
{
    const int32_t day = (int32_t)tl_date_to_civil(round->today).day;
    const int32_t first_on = round->today - day + 1;
    const int32_t wanted = (int32_t)round->plan->statement_day;
    char month[sizeof "2027-10"];
    struct tl_statement_run run = {.month = month, .stops = tl_stop_asked};
    struct tl_routine_job job;
    struct tl_why why = {0};

    tl_routine_job_read(round->records, TL_JOB_STATEMENTS, &job);
    if (wanted == 0 || !round->settings->live) {
        if (job.at_s != 0)
            tl_round_drop(round, TL_JOB_STATEMENTS);
        return;
    }
    if (job.at_s == 0 && day != wanted) { /* it was just turned on, and makes up for no month */
        tl_round_done(round, TL_JOB_STATEMENTS, day > wanted ? first_on : 0);
        return;
    }
    if (job.period == first_on || day < wanted || tl_job_rests(round, &job) ||
        tl_round_is_held(round, TL_GATE_ASK))
        return;
    TL_FORMAT(month, "%.7s", TL_DATE(round->today));
    if (may_have_gone_out(round, first_on + wanted - 1)) {
        tell(round, month,
             "no monthly statements this month: they may have gone out before the restore");
        tl_round_done(round, TL_JOB_STATEMENTS, first_on);
    } else if (tl_statements_write(round->ws, &run, &why) == TL_OK) {
        tell_written(round, &run);
        tl_round_done(round, TL_JOB_STATEMENTS, first_on);
    } else if (!tl_stop_asked()) {
        tl_db_reset(round->records->db);
        tl_round_fail(round, TL_JOB_STATEMENTS, NULL, "cannot write the monthly statements: %s",
                      why.text);
    }
}
