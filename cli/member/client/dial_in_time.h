/* dial_in_time.h -- a dial with a time limit.  nng waits as long as the kernel does, which is
 * minutes. */
#ifndef TL_CLIENT_DIAL_IN_TIME_H
#define TL_CLIENT_DIAL_IN_TIME_H

#include <nng/nng.h>

/* Starts the dialer and waits for its connection.  Gives 0 or nng's error; after NNG_ETIMEDOUT the
 * dialer is closed. */
int tl_dial_in_time(nng_dialer dialer, uint32_t timeout_ms);

#endif
