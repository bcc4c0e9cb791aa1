/* Does the work of the web servers' threads inside the request, and leaves out their delays.
 *
 * The real code keeps the node's health by the machine's clock, so what a page shows
 * would depend on the machine's speed. */
#include "replace.h"

#include "base/mem.h"
#include "threads/monitor.h"
#include "web/visit.h"
#include "workspace/inside.h"

#include "tl/check.h"

#include <stdlib.h>

static void *end_at_once(void *host)
{
    return host;
}

static thread_local bool starts_counters;

/* A page waits for the threads that count its figures, so those are real. */
REPLACE(void *, tl_figures_new, (const struct tl_workspace_config *config))
{
    void *figures;

    starts_counters = true;
    figures = __real_tl_figures_new(config);
    starts_counters = false;
    return figures;
}

/* Its owner still has a thread to join.  Only a ledger of 10,000 debts would have page jobs. */
REPLACE(pthread_t, tl_thread_start, (void *(*run)(void *host), void *host))
{
    return __real_tl_thread_start(starts_counters ? run : end_at_once, host);
}

/* ---- the node's health ---- */

typedef void health_look(struct tl_workspace *ws, FILE *to);

struct inline_probe {
    struct tl_workspace *ws;
    health_look *look;
};

REPLACE(void *, tl_probe_new, (const struct tl_workspace_config *config, health_look *look))
{
    struct inline_probe *probe = tl_mem_new(1, sizeof *probe);

    *probe = (struct inline_probe){tl_workspace_new(config), look};
    return probe;
}

REPLACE(void, tl_probe_free, (struct inline_probe * probe))
{
    tl_workspace_free(probe->ws);
    tl_mem_free(probe);
}

REPLACE(char *, tl_probe_ask, (struct inline_probe * probe))
{
    char *written = NULL;
    size_t len = 0;
    FILE *to = open_memstream(&written, &len);
    char *copy;

    TL_CHECK(to != NULL);
    probe->look(probe->ws, to);
    TL_CHECK(fclose(to) == 0);
    copy = tl_mem_copy(written, len);
    free(written);
    return copy;
}

/* ---- delays against guessing ---- */

REPLACE(void, tl_portal_slow, (struct tl_page * page))
{
    (void)page;
}
