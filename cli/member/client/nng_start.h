/* nng_start.h -- sets nng up once for the process, and closes a socket that may hang. */
#ifndef TL_NNG_START_H
#define TL_NNG_START_H

#include <stdint.h>

/* Any thread calls it before its first use of nng.  If it fails, that use reports the cause. */
void tl_nng_start(void);
/* After a request got no answer in time, nng 1.5 may never finish closing its socket.  This waits
 * for about two seconds, so the socket must have no callbacks left. */
void tl_nng_close_in_time(uint32_t socket_id);

#endif
