/* Shares one look at the member's health among all who ask at about the same time. */
#include "probe.h"

#include "base/mem.h"
#include "threads/monitor.h"

#include "tl/clock.h"

#define FRESH_MS   1000u
#define TIMEOUT_MS 2000u /* of the node: two of them fit into TL_PROBE_WAIT_MS */

struct tl_probe {
    struct tl_workspace *ws;
    void (*look)(struct tl_workspace *ws, FILE *to);
    pthread_t thread;
    struct tl_monitor monitor; /* guards what follows */
    char *text;                /* of open_memstream */
    size_t len;
    uint64_t ended_ms;
    uint64_t due_ms; /* of the look that is under way; 0: none is */
    bool stopped;
};

/* Inside the monitor, which it leaves meanwhile. */
static void look_once(struct tl_probe *probe)
{
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);

    tl_monitor_leave(&probe->monitor);
    probe->look(probe->ws, to);
    if (fclose(to) != 0)
        tl_mem_out();
    tl_monitor_enter(&probe->monitor);
    free(probe->text);
    probe->text = text;
    probe->len = len;
    probe->ended_ms = tl_clock_mono_ms();
    probe->due_ms = 0;
    tl_monitor_wake(&probe->monitor);
}

static void *serve(void *host)
{
    struct tl_probe *probe = host;

    tl_monitor_enter(&probe->monitor);
    while (!probe->stopped) {
        if (probe->due_ms != 0)
            look_once(probe);
        else
            (void)tl_monitor_wait(&probe->monitor, TL_MONITOR_FOREVER);
    }
    tl_monitor_leave(&probe->monitor);
    return NULL;
}

struct tl_probe *tl_probe_new(const struct tl_workspace_config *config,
                              void (*look)(struct tl_workspace *ws, FILE *to))
{
    struct tl_probe *probe = tl_mem_new(1, sizeof *probe);
    struct tl_workspace_config own = *config;

    own.timeout_ms = TIMEOUT_MS;
    probe->ws = tl_workspace_new(&own);
    probe->look = look;
    tl_monitor_init(&probe->monitor);
    probe->thread = tl_thread_start(serve, probe);
    return probe;
}

void tl_probe_free(struct tl_probe *probe)
{
    tl_monitor_enter(&probe->monitor);
    probe->stopped = true;
    tl_monitor_wake(&probe->monitor);
    tl_monitor_leave(&probe->monitor);
    (void)pthread_join(probe->thread, NULL);
    tl_monitor_fini(&probe->monitor);
    tl_workspace_free(probe->ws);
    free(probe->text);
    tl_mem_free(probe);
}

char *tl_probe_ask(struct tl_probe *probe)
{
    const uint64_t now_ms = tl_clock_mono_ms();
    bool in_time = true;
    char *text = NULL;
    uint64_t ended_ms;

    tl_monitor_enter(&probe->monitor);
    ended_ms = probe->ended_ms;
    if (probe->due_ms == 0 && (probe->text == NULL || now_ms >= ended_ms + FRESH_MS)) {
        probe->due_ms = now_ms + TL_PROBE_WAIT_MS;
        tl_monitor_wake(&probe->monitor);
    }
    while (in_time && probe->due_ms != 0 && probe->ended_ms == ended_ms)
        in_time = tl_monitor_wait(&probe->monitor, probe->due_ms);
    if (in_time)
        text = tl_mem_copy(probe->text, probe->len);
    tl_monitor_leave(&probe->monitor);
    return text;
}

char *tl_probe_last(struct tl_probe *probe)
{
    char *text;

    tl_monitor_enter(&probe->monitor);
    text = probe->text != NULL ? tl_mem_copy(probe->text, probe->len) : NULL;
    tl_monitor_leave(&probe->monitor);
    return text;
}
