/* probe.h -- runs a look at the member's health for any number of callers.
 *
 * The look runs on a thread and a workspace of its own, only when somebody asks, and at most once a
 * second.  So callers can neither load the node nor hang with it.  Any thread may call. */
#ifndef TL_SERVE_PROBE_H
#define TL_SERVE_PROBE_H

#include "tl/workspace.h"

#include <stdio.h>

#define TL_PROBE_WAIT_MS 5000u

struct tl_probe;

struct tl_probe *tl_probe_new(const struct tl_workspace_config *config,
                              void (*look)(struct tl_workspace *ws, FILE *to));
/* Nobody may be asking. */
void tl_probe_free(struct tl_probe *probe);
/* tl_probe_ask gives the caller what the look wrote (tl_mem_free).  NULL: it has taken longer than
 * TL_PROBE_WAIT_MS; further callers then get NULL at once, until it ends. */
char *tl_probe_ask(struct tl_probe *probe);
/* The same of the last look that has ended, however old, without waiting.  NULL: none has. */
char *tl_probe_last(struct tl_probe *probe);

#endif
