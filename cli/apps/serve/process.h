/* process.h -- what a program that serves HTTP does at its start, and until its end. */
#ifndef TL_SERVE_PROCESS_H
#define TL_SERVE_PROCESS_H

#include "call/cmd.h"
#include "http/http.h"

/* Call it before any thread starts, so that only this one gets signals. */
void tl_process_prepare(void);
/* Prints the address, and warns if other machines reach it without TLS. */
void tl_process_announce(const struct tl_call *call, const struct tl_http_bound *bound);
/* Waits for SIGINT or SIGTERM, for a second at most.  False: none came. */
bool tl_process_signal_came(void);

#endif
