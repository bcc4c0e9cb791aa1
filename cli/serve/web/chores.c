/* Runs the chores in turn. */
#include "chores.h"

#include "base/mem.h"
#include "threads/monitor.h"

#include "tl/clock.h"

#define PAUSE_MS 5000u
#define AWAKE_MS (UINT64_C(4) * 24u * 60u * 60u * 1000u) /* over a long weekend */

struct tl_chores {
    struct tl_workspace *ws;
    const struct tl_chore *list;
    pthread_t thread;
    struct tl_monitor monitor; /* guards what follows */
    uint64_t awake_until_ms;
    bool stopped;
};

static bool run_all(const struct tl_chores *chores)
{
    bool more = false;

    for (const struct tl_chore *chore = chores->list; chore->run != NULL; chore++)
        more = chore->run(chores->ws) || more;
    return more;
}

static void *work(void *host)
{
    struct tl_chores *chores = host;
    uint64_t due_ms = 0;

    tl_monitor_enter(&chores->monitor);
    while (!chores->stopped) {
        const uint64_t now_ms = tl_clock_mono_ms();

        if (now_ms >= chores->awake_until_ms) {
            (void)tl_monitor_wait(&chores->monitor, TL_MONITOR_FOREVER);
        } else if (now_ms < due_ms) {
            (void)tl_monitor_wait(&chores->monitor, due_ms);
        } else {
            tl_monitor_leave(&chores->monitor);
            due_ms = run_all(chores) ? 0 : tl_clock_mono_ms() + PAUSE_MS;
            tl_monitor_enter(&chores->monitor);
        }
    }
    tl_monitor_leave(&chores->monitor);
    return NULL;
}

struct tl_chores *tl_chores_new(const struct tl_workspace_config *config,
                                const struct tl_chore *list)
{
    struct tl_chores *chores = tl_mem_new(1, sizeof *chores);

    chores->ws = tl_workspace_new(config);
    chores->list = list;
    tl_monitor_init(&chores->monitor);
    chores->thread = tl_thread_start(work, chores);
    return chores;
}

void tl_chores_free(struct tl_chores *chores)
{
    tl_monitor_enter(&chores->monitor);
    chores->stopped = true;
    tl_monitor_wake(&chores->monitor);
    tl_monitor_leave(&chores->monitor);
    (void)pthread_join(chores->thread, NULL);
    tl_monitor_fini(&chores->monitor);
    tl_workspace_free(chores->ws);
    tl_mem_free(chores);
}

void tl_chores_wake(struct tl_chores *chores)
{
    tl_monitor_enter(&chores->monitor);
    chores->awake_until_ms = tl_clock_mono_ms() + AWAKE_MS;
    tl_monitor_wake(&chores->monitor);
    tl_monitor_leave(&chores->monitor);
}
