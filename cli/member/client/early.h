/* early.h -- a request that is sent early, so that the node works while the caller does.
 *
 * Several may be under way on one client, beside its calls and submitters.  Nothing is repeated
 * here: a caller that gets no answer asks in the ordinary way, so the request must be one that may
 * arrive twice.  Begin with a zeroed struct, and end before the client is closed.  One thread. */
#ifndef TL_CLIENT_EARLY_H
#define TL_CLIENT_EARLY_H

#include "client.h"

struct tl_early {
    struct tl_client *client; /* NULL: nothing is under way */
    uint32_t slot;
};

/* tl_early_send sends the exchange's question, unless too many are under way already. */
void tl_early_send(struct tl_early *early, struct tl_client *client,
                   const struct tl_exchange *exchange);
/* tl_early_take ends as tl_client_call does, and makes that call if there is no answer.  The
 * exchange must have the same question.  The answer lives until the client's next request. */
TL_MUST_USE enum tl_status tl_early_take(struct tl_early *early, struct tl_client *client,
                                         const struct tl_exchange *exchange, struct tl_why *why);
/* tl_early_drop gives up a request that may be under way. */
void tl_early_drop(struct tl_early *early);

#endif
