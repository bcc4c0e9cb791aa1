/* attempts.h -- limits how often one client may fail to sign in (ADR 138).  Thread safe.
 *
 * A client has TL_ATTEMPTS_BURST attempts, and regains one every TL_ATTEMPT_MS.  An attempt is
 * taken before it is checked, so that parallel ones gain nothing, and is given back if it did not
 * fail. Memory is fixed: a new client may push out the one that has used the fewest attempts. */
#ifndef TL_SERVE_ATTEMPTS_H
#define TL_SERVE_ATTEMPTS_H

#include "http/client_address.h"

#define TL_ATTEMPTS_BURST 20u
#define TL_ATTEMPT_MS     30000u

struct tl_attempts;
struct tl_attempts *tl_attempts_new(void);
/* Accepts NULL. */
void tl_attempts_free(struct tl_attempts *all);

/* 0: go on.  Otherwise the seconds to wait.  An unknown client always goes on, because all clients
 * of a proxy would otherwise be shut out together.  `now_ms` is of tl_clock_mono_ms. */
uint32_t tl_attempt_take(struct tl_attempts *all, const struct tl_client_address *client,
                         uint64_t now_ms);
void tl_attempt_give_back(struct tl_attempts *all, const struct tl_client_address *client);

#endif
