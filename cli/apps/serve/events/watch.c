/* Waits for new records on a workspace of its own, and wakes those who wait for them. */
#include "private.h"

#include "base/mem.h"
#include "threads/monitor.h"

#include "tl/clock.h"
#include "tl/events.h"

/* A request to the node cannot be cut short, so these bound the time that a shutdown takes. */
#define WAIT_MS    1000u
#define TIMEOUT_MS 5000u
#define RETRY_MS   500u

struct tl_watch {
    struct tl_workspace *ws;
    pthread_t thread;
    struct tl_monitor monitor; /* guards what follows */
    uint64_t count;
    uint32_t waiting;
    bool stopped;
};

static void *follow(void *host)
{
    struct tl_watch *watch = host;
    struct tl_events_watch place = {.known = false};

    tl_monitor_enter(&watch->monitor);
    while (!watch->stopped) {
        struct tl_why ignored = {0}; /* readers meet the same failure, and report it */
        enum tl_status status;
        bool news = false;

        if (watch->waiting == 0) {
            (void)tl_monitor_wait(&watch->monitor, TL_MONITOR_FOREVER);
            continue;
        }
        tl_monitor_leave(&watch->monitor);
        status = tl_events_wait(watch->ws, &place, WAIT_MS, &news, &ignored);
        if (status != TL_OK)
            tl_clock_sleep_ms(RETRY_MS);
        tl_monitor_enter(&watch->monitor);
        watch->count += news;
        if (news)
            tl_monitor_wake(&watch->monitor);
    }
    tl_monitor_leave(&watch->monitor);
    return NULL;
}

struct tl_watch *tl_watch_new(const struct tl_workspace_config *config)
{
    struct tl_watch *watch = tl_mem_new(1, sizeof *watch);
    struct tl_workspace_config own = *config;

    own.timeout_ms = TIMEOUT_MS;
    watch->ws = tl_workspace_new(&own);
    tl_monitor_init(&watch->monitor);
    watch->thread = tl_thread_start(follow, watch);
    return watch;
}

void tl_watch_stop(struct tl_watch *watch)
{
    tl_monitor_enter(&watch->monitor);
    watch->stopped = true;
    tl_monitor_wake(&watch->monitor);
    tl_monitor_leave(&watch->monitor);
}

bool tl_watch_is_stopped(struct tl_watch *watch)
{
    bool stopped;

    tl_monitor_enter(&watch->monitor);
    stopped = watch->stopped;
    tl_monitor_leave(&watch->monitor);
    return stopped;
}

void tl_watch_free(struct tl_watch *watch)
{
    tl_watch_stop(watch);
    (void)pthread_join(watch->thread, NULL);
    tl_monitor_fini(&watch->monitor);
    tl_workspace_free(watch->ws);
    tl_mem_free(watch);
}

uint64_t tl_watch_count(struct tl_watch *watch)
{
    uint64_t count;

    tl_monitor_enter(&watch->monitor);
    count = watch->count;
    tl_monitor_leave(&watch->monitor);
    return count;
}

bool tl_watch_wait(struct tl_watch *watch, uint64_t count, uint32_t wait_ms)
{
    const uint64_t until_ms = tl_clock_mono_ms() + wait_ms;
    bool in_time = true;
    bool news;

    tl_monitor_enter(&watch->monitor);
    if (watch->waiting++ == 0)
        tl_monitor_wake(&watch->monitor);
    while (in_time && !watch->stopped && watch->count == count)
        in_time = tl_monitor_wait(&watch->monitor, until_ms);
    watch->waiting--;
    news = !watch->stopped && watch->count != count;
    tl_monitor_leave(&watch->monitor);
    return news;
}
