/* senders.h -- a thread and a workspace for each webhook, so that none waits for another. */
#ifndef TL_SERVE_SENDERS_H
#define TL_SERVE_SENDERS_H

#include "watch.h"

#include "tl/webhooks.h"

struct tl_senders;

/* The watch and what the webhooks point to must outlive the senders.  When it returns, each new
 * webhook has its starting point, unless the node is down.  The listener hears of failures, on the
 * senders' threads. */
struct tl_senders *tl_senders_new(const struct tl_workspace_config *config, struct tl_watch *watch,
                                  const struct tl_webhook *hooks, size_t count);
/* Stop the watch first: that ends the threads, and cuts short a request that is under way. */
void tl_senders_free(struct tl_senders *senders);

#endif
