/* private.h -- what only the files of apps/serve/events share. */
#ifndef TL_SERVE_EVENTS_PRIVATE_H
#define TL_SERVE_EVENTS_PRIVATE_H

#include "tl/webhooks.h"
#include "tl/workspace.h"

/* ---- watch.c ----
 * One thread waits in the node for new records, for all who wait in this server.
 *
 * It asks the node only while somebody waits.  Take the count of news first, then read events, and
 * then wait for the count to change: no event is missed that way.  Any thread may call. */

struct tl_watch;

struct tl_watch *tl_watch_new(const struct tl_workspace_config *config);
/* Ends every wait, now and later. */
void tl_watch_stop(struct tl_watch *watch);
bool tl_watch_is_stopped(struct tl_watch *watch);
/* Nobody may be waiting. */
void tl_watch_free(struct tl_watch *watch);

uint64_t tl_watch_count(struct tl_watch *watch);
/* False: the time is over, or the watch is stopped. */
bool tl_watch_wait(struct tl_watch *watch, uint64_t count, uint32_t wait_ms);

/* senders.c: a thread and a workspace for each webhook, so that none waits for another. */

struct tl_senders;

/* The watch and what the webhooks point to must outlive the senders.  When it returns, each new
 * webhook has its starting point, unless the node is down.  The listener hears of failures, on the
 * senders' threads. */
struct tl_senders *tl_senders_new(const struct tl_workspace_config *config, struct tl_watch *watch,
                                  const struct tl_webhook *hooks, size_t count);
/* Stop the watch first: that ends the threads, and cuts short a request that is under way. */
void tl_senders_free(struct tl_senders *senders);

#endif
