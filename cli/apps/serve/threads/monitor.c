/* A lock and a condition of POSIX threads. */
#include "monitor.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <time.h>

#define EARLY_PAUSE_MS 10u

void tl_monitor_init(struct tl_monitor *monitor)
{
    pthread_condattr_t attributes;

    TL_CHECK(pthread_mutex_init(&monitor->lock, NULL) == 0);
    TL_CHECK(pthread_condattr_init(&attributes) == 0);
    TL_CHECK(pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC) == 0);
    TL_CHECK(pthread_cond_init(&monitor->changed, &attributes) == 0);
    (void)pthread_condattr_destroy(&attributes);
}

void tl_monitor_fini(struct tl_monitor *monitor)
{
    (void)pthread_cond_destroy(&monitor->changed);
    (void)pthread_mutex_destroy(&monitor->lock);
}

void tl_monitor_enter(struct tl_monitor *monitor)
{
    TL_CHECK(pthread_mutex_lock(&monitor->lock) == 0);
}

void tl_monitor_leave(struct tl_monitor *monitor)
{
    TL_CHECK(pthread_mutex_unlock(&monitor->lock) == 0);
}

bool tl_monitor_wait(struct tl_monitor *monitor, uint64_t until_ms)
{
    const struct timespec until = {.tv_sec = (time_t)(until_ms / 1000u),
                                   .tv_nsec = (long)(until_ms % 1000u) * 1000000L};

    if (until_ms == TL_MONITOR_FOREVER)
        return pthread_cond_wait(&monitor->changed, &monitor->lock) == 0;
    if (pthread_cond_timedwait(&monitor->changed, &monitor->lock, &until) == 0)
        return true;
    if (tl_clock_mono_ms() >= until_ms)
        return false;
    /* Under a preloaded clock, the wait can count by another one than ours, and end at once. */
    tl_monitor_leave(monitor);
    tl_clock_sleep_ms(EARLY_PAUSE_MS);
    tl_monitor_enter(monitor);
    return true;
}

void tl_monitor_wake(struct tl_monitor *monitor)
{
    (void)pthread_cond_broadcast(&monitor->changed);
}

pthread_t tl_thread_start(void *(*run)(void *host), void *host)
{
    pthread_t thread;

    if (pthread_create(&thread, NULL, run, host) != 0)
        tl_mem_out();
    return thread;
}
