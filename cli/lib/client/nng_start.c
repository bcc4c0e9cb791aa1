/* nng sets itself up at its first use, behind a flag that it reads without a lock. */
#include "nng_start.h"

#include "tl/check.h"

#include <nng/nng.h>
#include <nng/protocol/reqrep0/req.h>
#include <pthread.h>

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
