/* watch.h -- one thread waits in the node for new records, for all who wait in this server.
 *
 * It asks the node only while somebody waits.  Take the count of news first, then read events, and
 * then wait for the count to change: no event is missed that way.  Any thread may call. */
#ifndef TL_SERVE_WATCH_H
#define TL_SERVE_WATCH_H

#include "tl/workspace.h"

#include <stdbool.h>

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

#endif
