/* Starts a child, reads both of its outputs, and ends it if it must. */
#define _GNU_SOURCE /* pipe2 */

#include "child.h"

#include "tl/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define LOOK_MS  200u
#define GRACE_MS 20000u /* to finish the message that is on its way */

static volatile sig_atomic_t stop_asked;

static void on_signal(int number)
{
    (void)number;
    stop_asked = 1;
}

void tl_stop_listen(void)
{
    const struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};

    (void)sigaction(SIGTERM, &action, NULL);
    (void)sigaction(SIGINT, &action, NULL);
    (void)sigaction(SIGHUP, &action, NULL);
    (void)signal(SIGCHLD, SIG_DFL);
}

bool tl_stop_asked(void)
{
    return stop_asked != 0;
}

void tl_stop_wait(uint64_t time_ms)
{
    const uint64_t until = tl_clock_mono_ms() + time_ms;

    for (uint64_t now = tl_clock_mono_ms(); now < until && !tl_stop_asked();
         now = tl_clock_mono_ms())
        (void)poll(NULL, 0, (int)(until - now < LOOK_MS ? until - now : LOOK_MS));
}

struct watch {
    struct tl_child *child;
    struct tl_rows rows;
    struct pollfd pipe[2]; /* standard output, standard error */
    pid_t pid;
    uint64_t deadline_ms;
    bool signaled;
};

/* Only calls that are safe after fork.  A group of its own keeps Ctrl-C from reaching the child a
 * second time. */
static void become(const struct tl_child_plan *plan, int out, int err, pid_t parent)
{
    const int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);

    (void)signal(SIGTERM, SIG_DFL);
    (void)setpgid(0, 0);
    if (prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 && getppid() == parent &&
        dup2(nothing, STDIN_FILENO) >= 0 && dup2(out, STDOUT_FILENO) >= 0 &&
        dup2(err, STDERR_FILENO) >= 0 &&
        (plan->lock_fd < 0 || fcntl(plan->lock_fd, F_SETFD, 0) == 0))
        (void)execv(plan->argv[0], (char *const *)(uintptr_t)plan->argv);
    _exit(127);
}

static void close_end(int *fd)
{
    if (*fd >= 0)
        (void)close(*fd);
    *fd = -1;
}

static bool start(struct watch *w, const struct tl_child_plan *plan)
{
    const pid_t parent = getpid();
    int out[2] = {-1, -1};
    int err[2] = {-1, -1};

    w->pid = -1;
    if (access(plan->argv[0], X_OK) == 0 && pipe2(out, O_CLOEXEC) == 0 &&
        pipe2(err, O_CLOEXEC) == 0)
        w->pid = fork();
    if (w->pid == 0)
        become(plan, out[1], err[1], parent);
    w->child->code = errno;
    close_end(&out[1]);
    close_end(&err[1]);
    w->pipe[0] = (struct pollfd){.fd = out[0], .events = POLLIN};
    w->pipe[1] = (struct pollfd){.fd = err[0], .events = POLLIN};
    return w->pid > 0;
}

static void read_pipe(struct watch *w, size_t which)
{
    char piece[65536];
    const ssize_t len = read(w->pipe[which].fd, piece, sizeof piece);

    if (len == 0 || (len < 0 && errno != EINTR))
        close_end(&w->pipe[which].fd);
    else if (len > 0 && which == 0)
        tl_rows_feed(&w->rows, tl_bytes(piece, (size_t)len));
    else if (len > 0)
        tl_shorten_more(w->child->warnings, TL_CHILD_WARNINGS, "%.*s", (int)len, piece);
}

/* False: nothing came in that time. */
static bool read_some(struct watch *w, int wait_ms)
{
    if (poll(w->pipe, 2, wait_ms) <= 0)
        return false;
    for (size_t i = 0; i < 2; i++)
        if (w->pipe[i].fd >= 0 && w->pipe[i].revents != 0)
            read_pipe(w, i);
    return true;
}

static void end_if_due(struct watch *w)
{
    const bool late = tl_clock_mono_ms() >= w->deadline_ms;

    if (w->signaled && late) {
        (void)kill(w->pid, SIGKILL);
    } else if (!w->signaled && (late || tl_stop_asked())) {
        (void)kill(w->pid, SIGTERM);
        w->child->end = late ? TL_CHILD_TOO_SLOW : TL_CHILD_INTERRUPTED;
        w->deadline_ms = tl_clock_mono_ms() + GRACE_MS;
        w->signaled = true;
    }
}

static void judge(struct watch *w, int status)
{
    struct tl_child *child = w->child;

    child->code = WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status);
    if (w->signaled)
        return;
    if (WIFEXITED(status))
        child->end = TL_CHILD_EXITED;
    else if (child->code == SIGKILL || child->code == SIGTERM)
        child->end = TL_CHILD_INTERRUPTED;
    else
        child->end = TL_CHILD_CRASHED;
}

void tl_child_run(struct tl_child *child, const struct tl_child_plan *plan)
{
    struct watch w = {.child = child,
                      .rows = {.visitor = plan->visitor},
                      .deadline_ms = tl_clock_mono_ms() + plan->limit_ms};
    int status = 0;

    *child = (struct tl_child){.end = TL_CHILD_NOT_STARTED};
    if (start(&w, plan)) {
        while (waitpid(w.pid, &status, WNOHANG) == 0) {
            (void)read_some(&w, w.pipe[0].fd < 0 && w.pipe[1].fd < 0 ? 2 : (int)LOOK_MS);
            end_if_due(&w);
        }
        while (read_some(&w, 0))
            continue;
        judge(&w, status);
    }
    close_end(&w.pipe[0].fd);
    close_end(&w.pipe[1].fd);
    child->result = tl_rows_end(&w.rows);
}
