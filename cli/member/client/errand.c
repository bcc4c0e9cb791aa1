/* Runs one function on a short-lived thread. */
#include "private.h"

#include "base/mem.h"

static void *run(void *context)
{
    struct tl_background_call *errand = context;

    errand->work(errand->host);
    atomic_store(&errand->running, false);
    return NULL;
}

void tl_errand_start(struct tl_background_call *errand, void (*work)(void *host), void *host)
{
    if (atomic_load(&errand->running))
        return;
    tl_errand_wait(errand);
    errand->work = work;
    errand->host = host;
    errand->started = true;
    atomic_store(&errand->running, true);
    if (pthread_create(&errand->thread, NULL, run, errand) != 0)
        tl_mem_out();
}

void tl_errand_wait(struct tl_background_call *errand)
{
    if (errand->started)
        (void)pthread_join(errand->thread, NULL);
    errand->started = false;
}
