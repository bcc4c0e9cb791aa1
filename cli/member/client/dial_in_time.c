/* Puts a time limit on a dial.  See dial_in_time.h. */
#include "dial_in_time.h"

#include "private.h"

#include <stdatomic.h>

/* Ends a connection that neither comes about nor fails, as behind a firewall that drops. */
struct client_dialer {
    nng_dialer dialer;
    nng_aio *timer;
    atomic_bool late;
    struct tl_background_call errand;
};

static void give_up(void *context)
{
    const struct client_dialer *d = context;

    (void)nng_dialer_close(d->dialer);
}

static void on_late(void *context)
{
    struct client_dialer *d = context;

    if (nng_aio_result(d->timer) != 0)
        return; /* it was there in time */
    atomic_store(&d->late, true);
    tl_errand_start(&d->errand, give_up, d);
}

int tl_dial_in_time(nng_dialer dialer, uint32_t timeout_ms)
{
    struct client_dialer d = {.dialer = dialer};
    int error = nng_aio_alloc(&d.timer, on_late, &d);

    if (error != 0)
        return error;
    nng_sleep_aio((nng_duration)timeout_ms, d.timer);
    error = nng_dialer_start(dialer, 0);
    nng_aio_stop(d.timer);
    nng_aio_free(d.timer);
    tl_errand_wait(&d.errand);
    return atomic_load(&d.late) ? NNG_ETIMEDOUT : error;
}
