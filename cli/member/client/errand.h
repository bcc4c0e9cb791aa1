/* errand.h -- does on a thread of its own what a callback of nng must not do itself.
 *
 * Closing a dialer waits for other callbacks.  nng has few threads for them, so a program with as
 * many clients would wait forever.  Zero-initialize an errand.  One thread at a time calls these.
 */
#ifndef TL_CLIENT_ERRAND_H
#define TL_CLIENT_ERRAND_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

struct tl_background_call {
    pthread_t thread;
    bool started;
    atomic_bool running;
    void (*work)(void *host);
    void *host;
};

/* It does nothing while the last errand is still running. */
void tl_errand_start(struct tl_background_call *errand, void (*work)(void *host), void *host);
void tl_errand_wait(struct tl_background_call *errand);

#endif
