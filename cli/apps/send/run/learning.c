/* Runs `tally learn` beside the rounds, at a lower priority. */
#define _DEFAULT_SOURCE /* nice */

#include "private.h"

#include "forecast/refresh.h"

#include "tl/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define TYPED "tally learn --if-due"
#define WHAT  "cannot refresh the forecast"
/* New debts wait at most so long for their predictions. */
#define NEW_DEBTS_S 3600
#define NICENESS    10
#define LIMIT_MS    (6u * 3600u * 1000u)

/* Its errors go to the routine's log. */
static pid_t start(const char *tally)
{
    const pid_t parent = getpid();
    const pid_t child = fork();
    int null;

    if (child != 0)
        return child;
    null = open("/dev/null", O_RDWR);
    errno = 0;
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent && null >= 0 &&
        dup2(null, STDIN_FILENO) >= 0 && dup2(null, STDOUT_FILENO) >= 0 &&
        (nice(NICENESS) != -1 || errno == 0 || errno == EPERM))
        (void)execl(tally, tally, "learn", "--if-due", "--quiet", (char *)NULL);
    _exit(127);
}

/* False: it is still at work. */
static bool reap(const struct tl_round *round, struct tl_learner *learner)
{
    int code = 0;

    if (waitpid(learner->child, &code, WNOHANG) == 0) {
        if (tl_clock_mono_ms() >= learner->deadline_ms)
            (void)kill(learner->child, SIGKILL);
        return false;
    }
    learner->child = 0;
    if (code == 0)
        tl_round_done(round, TL_JOB_LEARN, round->today);
    else if (WIFEXITED(code))
        tl_round_fail(round, TL_JOB_LEARN, TYPED, WHAT " (exit status %d)", WEXITSTATUS(code));
    else
        tl_round_fail(round, TL_JOB_LEARN, TYPED, WHAT ": the command ended with signal %d",
                      WTERMSIG(code));
    return true;
}

static void wait_for_it(const struct tl_round *round)
{
    struct tl_run_words words = tl_run_words_of("learn --if-due");
    struct tl_run_result *result = tl_round_call(round, &words, TL_RUN_NO_ROWS);

    if (tl_result_is_whole(result))
        tl_round_done(round, TL_JOB_LEARN, round->today);
    else
        tl_round_failed(round, TL_JOB_LEARN, WHAT, result);
    tl_result_free(result);
}

void tl_job_learn(const struct tl_round *round, struct tl_learner *learner)
{
    struct tl_routine_job job;

    if (learner->child != 0 && !reap(round, learner))
        return;
    tl_routine_job_read(round->records, TL_JOB_LEARN, &job);
    if (tl_job_rests(round, &job) ||
        (job.state == TL_ROUTINE_OK && !tl_forecast_is_stale(round->records, NEW_DEBTS_S)))
        return;
    if (round->once) {
        wait_for_it(round);
        return;
    }
    learner->deadline_ms = tl_clock_mono_ms() + LIMIT_MS;
    learner->child = start(round->tally);
    if (learner->child < 0) {
        learner->child = 0;
        tl_round_fail(round, TL_JOB_LEARN, TYPED, WHAT ": %s", strerror(errno));
    }
}
