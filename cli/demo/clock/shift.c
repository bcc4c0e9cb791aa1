/* shift.c -- lets the demo's days pass.  The demo preloads it into the programs that it starts; it
 * is never installed.
 *
 * TALLY_DEMO_CLOCK names a file with one int64_t: the seconds to add to the wall clock.  With
 * libfaketime instead, a round of the routine took over ten seconds. */
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define EXPORTED __attribute__((visibility("default")))
/* A condition variable does not tell its clock, but no monotonic deadline is 30 years away. */
#define MONOTONIC_MAX_S 1000000000

static const volatile int64_t *shared;

__attribute__((constructor)) static void map_clock(void)
{
    const char *path = getenv("TALLY_DEMO_CLOCK");
    const int fd = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
    void *map;

    if (fd < 0)
        return;
    map = mmap(NULL, sizeof *shared, PROT_READ, MAP_SHARED, fd, 0);
    (void)close(fd);
    if (map != MAP_FAILED)
        shared = map;
}

static time_t shift_s(void)
{
    return shared != NULL ? (time_t)*shared : 0;
}

EXPORTED int clock_gettime(clockid_t which, struct timespec *now)
{
    static typeof(clock_gettime) *real;
    int result;

    if (real == NULL)
        real = __extension__(typeof(clock_gettime) *) dlsym(RTLD_NEXT, "clock_gettime");
    result = real(which, now);
    if (result == 0 && which == CLOCK_REALTIME)
        now->tv_sec += shift_s();
    return result;
}

EXPORTED time_t time(time_t *out)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_REALTIME, &now);
    if (out != NULL)
        *out = now.tv_sec;
    return now.tv_sec;
}

/* RocksDB takes its deadlines from here.  Unshifted, they would look long past, and it would spin.
 */
EXPORTED int gettimeofday(struct timeval *restrict out, void *restrict zone)
{
    struct timespec now = {0};
    const int result = clock_gettime(CLOCK_REALTIME, &now);

    (void)zone;
    *out = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
    return result;
}

/* nng takes its deadlines from the shifted clock, and the kernel waits by the real one. */
EXPORTED int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex,
                                    const struct timespec *deadline)
{
    if (deadline->tv_sec < MONOTONIC_MAX_S)
        return pthread_cond_clockwait(cond, mutex, CLOCK_MONOTONIC, deadline);
    return pthread_cond_clockwait(
        cond, mutex, CLOCK_REALTIME,
        &(struct timespec){deadline->tv_sec - shift_s(), deadline->tv_nsec});
}
