/* Sets a server's limits and signals. */
#include "process.h"

#include "call/say.h"

#include <malloc.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>

/* Each connection, listing and workspace takes descriptors. */
static void allow_many_files(void)
{
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        (void)setrlimit(RLIMIT_NOFILE, &limit);
    }
}

/* Every connection's thread runs large operations.  By default each of up to eight heaps for a
 * processor would grow to the largest of them, and stay so. */
static void bound_heaps(void)
{
    (void)mallopt(M_ARENA_MAX, 4);
    (void)mallopt(M_MMAP_THRESHOLD, 256 << 10);
}

static sigset_t last_signals(void)
{
    sigset_t signals;

    (void)sigemptyset(&signals);
    (void)sigaddset(&signals, SIGINT);
    (void)sigaddset(&signals, SIGTERM);
    return signals;
}

void tl_process_prepare(void)
{
    const sigset_t signals = last_signals();

    (void)pthread_sigmask(SIG_BLOCK, &signals, NULL);
    (void)signal(SIGPIPE, SIG_IGN);
    bound_heaps();
    allow_many_files();
}

void tl_process_announce(const struct tl_call *call, const struct tl_http_bound *bound)
{
    if (!bound->loopback)
        tl_warning("%s has no TLS: tokens and personal data cross the network in the clear",
                   bound->address);
    (void)printf(call->out.format == TL_OUT_JSON ? "{\"url\": \"http://%s\"}\n"
                                                 : "listening on http://%s\n",
                 bound->address);
    (void)fflush(stdout);
}

bool tl_process_signal_came(void)
{
    const sigset_t signals = last_signals();

    return sigtimedwait(&signals, NULL, &(struct timespec){.tv_sec = 1}) > 0;
}
