/* tl/health.h -- whether a member can work, as checks and as metrics in Prometheus's text format.
 *
 * No check or metric fails: what cannot be read is a failed check, or a metric `..._up` that is 0.
 * Each call costs the node at most two small requests, and takes no longer for a large ledger.  No
 * text names a case, a person or a secret.  Threads: tl/workspace.h. */
#ifndef TL_HEALTH_H
#define TL_HEALTH_H

#include "tl/bytes.h"
#include "tl/result.h"
#include "tl/workspace.h"

enum tl_health_check {
    TL_HEALTH_NODE,    /* it answers */
    TL_HEALTH_QUORUM,  /* it reaches enough members */
    TL_HEALTH_VOTING,  /* no alarm has stopped it */
    TL_HEALTH_CURRENT, /* it is neither catching up nor stuck */
    TL_HEALTH_RECORDS  /* the member's records can be read */
};
#define TL_HEALTH_CHECKS 5u
const char *tl_health_check_name(enum tl_health_check check);

struct tl_health {
    bool passed[TL_HEALTH_CHECKS];
    uint32_t members; /* 0: the node does not answer */
    uint32_t members_up;
    bool late; /* it did not answer in time, or was too busy; it may still record entries */
};
struct tl_health tl_health_check(struct tl_workspace *ws);

/* Of the node, the key's reporting database, the routine, the sender, the bank inbox and the
 * webhooks.  docs/reference/node.md lists them. */
void tl_health_metrics(struct tl_workspace *ws, FILE *to);

/* The node's state, its members, its last backup, and the failures that the ledger tolerates.  If
 * the node is down, the result says so and lists the members of the genesis file.  It fails only if
 * that file or the key cannot be read. */
TL_MUST_USE enum tl_status tl_node_overview(struct tl_workspace *ws, struct tl_sink *sink,
                                            struct tl_why *why);

/* ---- writing metrics ----  A name that ends in _total is a counter, and any other a gauge. */

/* Begins a family.  Its samples must follow before the next one. */
void tl_metric_begin(FILE *to, const char *name, const char *help);
/* A sample with one label, whose value is escaped. */
void tl_metric_sample(FILE *to, const char *name, const char *label, struct tl_bytes label_value,
                      double value);
/* A family of one sample without labels. */
void tl_metric(FILE *to, const char *name, const char *help, double value);

#endif
