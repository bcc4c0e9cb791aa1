/* Runs the steps of each webhook until the server stops. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "threads/monitor.h"

#define STEP_MS    1000u
#define TIMEOUT_MS 10000u /* of the node; a shutdown may wait that long */

struct sender {
    struct tl_webhook hook;
    struct tl_workspace *ws;
    struct tl_watch *watch;
    struct tl_listener listener;
    struct tl_why told; /* the last failure, which is not repeated in the log */
    pthread_t thread;
};

struct tl_senders {
    struct sender *item;
    size_t count;
};

static bool go_on(void *watch)
{
    return !tl_watch_is_stopped(watch);
}

static void tell(struct sender *sender, enum tl_status status, const struct tl_why *why)
{
    if (status != TL_OK && strcmp(sender->told.text, why->text) != 0)
        tl_warn(&sender->listener, NULL, "cannot send webhook '%s': %s", sender->hook.name,
                why->text);
    sender->told = status != TL_OK ? *why : (struct tl_why){0};
}

static void *send_all(void *host)
{
    struct sender *sender = host;
    struct tl_webhook_run run = {.news = true};
    uint64_t seen = 0;

    while (go_on(sender->watch)) {
        const uint64_t count = tl_watch_count(sender->watch);
        struct tl_why why = {0};

        run.news = run.news || count != seen;
        seen = count;
        tell(sender, tl_webhook_step(sender->ws, &sender->hook, &run, &why), &why);
        if (!run.again)
            (void)tl_watch_wait(sender->watch, seen, STEP_MS);
    }
    return NULL;
}

struct tl_senders *tl_senders_new(const struct tl_workspace_config *config, struct tl_watch *watch,
                                  const struct tl_webhook *hooks, size_t count)
{
    struct tl_senders *senders = tl_mem_new(1, sizeof *senders);
    struct tl_workspace_config own = *config;

    own.timeout_ms = TIMEOUT_MS;
    *senders = (struct tl_senders){tl_mem_new(count + 1u, sizeof *senders->item), count};
    for (size_t i = 0; i < count; i++) {
        struct sender *sender = &senders->item[i];
        struct tl_why why = {0};

        *sender = (struct sender){.hook = hooks[i],
                                  .ws = tl_workspace_new(&own),
                                  .watch = watch,
                                  .listener = config->listener};
        sender->hook.go_on = go_on;
        sender->hook.host = watch;
        tell(sender, tl_webhook_begin(sender->ws, &sender->hook, &why), &why);
        sender->thread = tl_thread_start(send_all, sender);
    }
    return senders;
}

void tl_senders_free(struct tl_senders *senders)
{
    for (size_t i = 0; i < senders->count; i++) {
        (void)pthread_join(senders->item[i].thread, NULL);
        tl_workspace_free(senders->item[i].ws);
    }
    tl_mem_free_wiped(senders->item, senders->count * sizeof *senders->item);
    tl_mem_free(senders);
}
