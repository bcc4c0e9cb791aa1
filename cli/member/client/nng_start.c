/* Two races of nng, at its first use and when a socket closes.  See nng_start.h. */
#define _GNU_SOURCE /* pthread_tryjoin_np */
#include "nng_start.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <nng/nng.h>
#include <nng/protocol/reqrep0/req.h>
#include <pthread.h>

#define CLOSE_MS 2000u

/* nng sets itself up at its first use, behind a flag that it reads without a lock. */
static void start(void)
{
    nng_socket socket;

    if (nng_req0_open(&socket) == 0)
        (void)nng_close(socket);
}

void tl_nng_start(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, start) == 0);
}

static void *close_socket(void *id)
{
    (void)nng_close((nng_socket){(uint32_t)(uintptr_t)id});
    return NULL;
}

void tl_nng_close_in_time(uint32_t socket_id)
{
    void *id = (void *)(uintptr_t)socket_id;
    pthread_t thread;

    if (pthread_create(&thread, NULL, close_socket, id) != 0) {
        (void)close_socket(id);
        return;
    }
    for (uint32_t waited_ms = 0; waited_ms < CLOSE_MS; waited_ms++) {
        if (pthread_tryjoin_np(thread, NULL) == 0)
            return;
        tl_clock_sleep_ms(1);
    }
    (void)pthread_detach(thread);
}
