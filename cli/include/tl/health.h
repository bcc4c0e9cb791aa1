/* tl/health.h -- whether a member can work, as checks and as metrics in Prometheus's text format.
 *
 * No check or metric fails: what cannot be read is a failed check, or a metric `..._up` that is 0.
 * Each call costs the node at most two small requests, and takes no longer for a large ledger.  No
 * text names a case, a person or a secret.  Threads: tl/workspace.h. */
#ifndef TL_HEALTH_H
#define TL_HEALTH_H

#include "tl/api.h"
#include "tl/api_health.h"
#include "tl/bytes.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* The node's own finding, which every signal shows.  Nothing here judges again. */
struct tl_node_health {
    enum tl_trouble cause; /* TL_TROUBLE_NONE: it can record an entry now */
    bool up;               /* it has answered, and the rest is set */
    bool estimated;        /* it is too old to have a finding */
    bool can_stop;
    uint32_t may_stop;
    uint32_t quorum;
    uint64_t damage; /* tl_damage_alarm */
    struct tl_member_health member[TL_MEMBERS_MAX];
    struct tl_node_status status; /* borrows from the client until its next request */
};
/* A failure sets `cause` too. */
TL_MUST_USE enum tl_status tl_node_health_ask(struct tl_workspace *ws, struct tl_node_health *node,
                                              struct tl_why *why);
/* Sets "healthy", "health" and, if there is one, "remedy". */
void tl_node_health_show(const struct tl_node_health *node, struct tl_json *row);
/* Sets "state", "root" and, if there are any, "reason" and "link". */
void tl_member_health_show(struct tl_member_health member, struct tl_json *row);

/* A cause's kind, as the Node page has it: up, down, slow, no_quorum, stopped, behind or blocked.
 */
const char *tl_trouble_kind(enum tl_trouble cause);

struct tl_health {
    enum tl_trouble cause;
    bool node_up;
    bool records_up;  /* the member's records can be read */
    uint32_t members; /* 0: the node does not answer */
    uint32_t members_up;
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
