/* monitor.h -- a lock with one condition, whose waits go by the monotonic clock. */
#ifndef TL_SERVE_MONITOR_H
#define TL_SERVE_MONITOR_H

#include <pthread.h>
#include <stdint.h>

struct tl_monitor {
    pthread_mutex_t lock;
    pthread_cond_t changed;
};
void tl_monitor_init(struct tl_monitor *monitor);
void tl_monitor_fini(struct tl_monitor *monitor);
void tl_monitor_enter(struct tl_monitor *monitor);
void tl_monitor_leave(struct tl_monitor *monitor);
/* Inside the monitor.  `until_ms` is a time of tl_clock_mono_ms; false: it has come. */
#define TL_MONITOR_FOREVER UINT64_MAX
bool tl_monitor_wait(struct tl_monitor *monitor, uint64_t until_ms);
/* Wakes all who wait. */
void tl_monitor_wake(struct tl_monitor *monitor);

/* A failure ends the process, as running out of memory does. */
pthread_t tl_thread_start(void *(*run)(void *host), void *host);

#endif
