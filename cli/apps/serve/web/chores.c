/* Runs the chores in turn. */
#include "chores.h"

#include "base/mem.h"
#include "call/say.h"
#include "client/requests.h"
#include "threads/monitor.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#define PAUSE_MS 5000u
#define REST_MS  900000u /* without a visitor or an entry */
#define FIRST_MS 45000u  /* longer than a node that is down takes to fail */
#define AWAKE_MS (UINT64_C(4) * 24u * 60u * 60u * 1000u) /* over a long weekend */

struct tl_chores {
    struct tl_workspace *ws;
    const struct tl_chore *list;
    uint32_t large_from;
    pthread_t thread;
    uint64_t log_size; /* at its last round */
    uint64_t rests_until_ms;
    struct tl_monitor monitor; /* guards what follows */
    uint64_t awake_until_ms;
    uint64_t woken_ms; /* for the first time */
    bool followed;     /* the reporting database has been brought up to date once */
    bool large;
    bool visited; /* since the last round */
    bool stopped;
    struct tl_errand *errand; /* oldest first */
    size_t errands;
    size_t errands_cap;
};

/* After a large import, no page should have to catch up.  A page reports a failure. */
static void follow_ledger(struct tl_chores *chores)
{
    struct tl_casebook *book;
    const bool large = tl_workspace_book(chores->ws, &book, &(struct tl_why){0}) == TL_OK &&
                       !tl_chores_find_large(chores) &&
                       tl_db_number(book->db, "SELECT 1 FROM case_now LIMIT 1 OFFSET ?",
                                    TL_VALUES((int64_t)chores->large_from - 1), 0) != 0;

    tl_monitor_enter(&chores->monitor);
    chores->large = chores->large || large;
    chores->followed = true;
    tl_monitor_wake(&chores->monitor);
    tl_monitor_leave(&chores->monitor);
}

static bool run_all(struct tl_chores *chores)
{
    bool more = false;

    follow_ledger(chores);
    for (const struct tl_chore *chore = chores->list; chore->run != NULL; chore++)
        more = chore->run(chores->ws) || more;
    return more;
}

/* The staff's chores follow the ledger and the records.  The records change without the ledger when
 * somebody works, and some chores wait for a day. */
static bool run_if_due(struct tl_chores *chores, bool visited)
{
    const uint64_t now_ms = tl_clock_mono_ms();
    struct tl_node_status node = {.log_size = 0};

    if (tl_workspace_connect(chores->ws, &(struct tl_why){0}) == TL_OK &&
        tl_ask_status(chores->ws->client, &node, &(struct tl_why){0}) == TL_OK && !visited &&
        node.log_size == chores->log_size && now_ms < chores->rests_until_ms)
        return false;
    chores->log_size = node.log_size;
    chores->rests_until_ms = now_ms + REST_MS;
    if (!run_all(chores))
        return false;
    chores->rests_until_ms = 0;
    return true;
}

static void log_warning(void *host, const struct tl_message *message)
{
    (void)host;
    if (message->warning)
        tl_warning("%s", message->text);
}

/* Inside the monitor, which it leaves meanwhile. */
static void run_errand(struct tl_chores *chores)
{
    const struct tl_errand errand = chores->errand[0];
    struct tl_workspace_config config = *errand.config;
    struct tl_workspace *ws;

    (void)memmove(chores->errand, chores->errand + 1, --chores->errands * sizeof errand);
    tl_monitor_leave(&chores->monitor);
    config.listener = (struct tl_listener){.message = log_warning};
    ws = tl_workspace_new(&config);
    ws->impatient = true;
    errand.run(ws, errand.args);
    tl_workspace_free(ws);
    tl_json_free(errand.args);
    tl_monitor_enter(&chores->monitor);
}

static void *work(void *host)
{
    struct tl_chores *chores = host;
    uint64_t due_ms = 0;

    tl_monitor_enter(&chores->monitor);
    while (!chores->stopped || chores->errands > 0) {
        const uint64_t now_ms = tl_clock_mono_ms();

        if (chores->errands > 0) {
            run_errand(chores);
        } else if (now_ms >= chores->awake_until_ms) {
            (void)tl_monitor_wait(&chores->monitor, TL_MONITOR_FOREVER);
        } else if (now_ms < due_ms) {
            (void)tl_monitor_wait(&chores->monitor, due_ms);
        } else {
            const bool visited = chores->visited || chores->awake_until_ms == UINT64_MAX;

            chores->visited = false;
            tl_monitor_leave(&chores->monitor);
            due_ms = run_if_due(chores, visited) ? 0 : tl_clock_mono_ms() + PAUSE_MS;
            tl_monitor_enter(&chores->monitor);
        }
    }
    tl_monitor_leave(&chores->monitor);
    return NULL;
}

void tl_chores_step(struct tl_chores *chores)
{
    tl_monitor_enter(&chores->monitor);
    while (chores->errands > 0)
        run_errand(chores);
    tl_monitor_leave(&chores->monitor);
    while (run_all(chores))
        continue;
}

struct tl_chores *tl_chores_new(const struct tl_workspace_config *config,
                                const struct tl_chore *list, uint32_t large_from)
{
    struct tl_chores *chores = tl_mem_new(1, sizeof *chores);

    chores->ws = tl_workspace_new(config);
    chores->ws->impatient = true; /* the first page waits for it, and so does a stop */
    chores->list = list;
    chores->large_from = large_from;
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
    tl_mem_free(chores->errand);
    tl_mem_free(chores);
}

static void wake_until(struct tl_chores *chores, uint64_t until_ms)
{
    tl_monitor_enter(&chores->monitor);
    if (until_ms > chores->awake_until_ms)
        chores->awake_until_ms = until_ms;
    chores->visited = true;
    if (chores->woken_ms == 0)
        chores->woken_ms = tl_clock_mono_ms();
    tl_monitor_wake(&chores->monitor);
    tl_monitor_leave(&chores->monitor);
}

void tl_chores_wake(struct tl_chores *chores)
{
    wake_until(chores, tl_clock_mono_ms() + AWAKE_MS);
}

void tl_chores_keep_awake(struct tl_chores *chores)
{
    wake_until(chores, UINT64_MAX);
}

bool tl_chores_await_book(struct tl_chores *chores)
{
    bool followed;

    tl_monitor_enter(&chores->monitor);
    while (!chores->followed && tl_monitor_wait(&chores->monitor, chores->woken_ms + FIRST_MS))
        continue;
    followed = chores->followed;
    tl_monitor_leave(&chores->monitor);
    return followed;
}

bool tl_chores_find_large(struct tl_chores *chores)
{
    bool large;

    tl_monitor_enter(&chores->monitor);
    large = chores->large;
    tl_monitor_leave(&chores->monitor);
    return large;
}

static bool are_equal(const struct tl_errand *a, const struct tl_errand *b)
{
    char *one = tl_json_dump_sorted(a->args);
    char *other = tl_json_dump_sorted(b->args);
    const bool equal = a->run == b->run && a->config == b->config && strcmp(one, other) == 0;

    tl_mem_free(one);
    tl_mem_free(other);
    return equal;
}

void tl_chores_add(struct tl_chores *chores, struct tl_errand errand)
{
    size_t at = 0;

    tl_monitor_enter(&chores->monitor);
    while (at < chores->errands && !are_equal(&chores->errand[at], &errand))
        at++;
    if (at < chores->errands) {
        tl_json_free(errand.args);
    } else {
        chores->errand = tl_mem_grow(chores->errand, &chores->errands_cap, at + 1u, sizeof errand);
        chores->errand[chores->errands++] = errand;
    }
    tl_monitor_wake(&chores->monitor);
    tl_monitor_leave(&chores->monitor);
}
