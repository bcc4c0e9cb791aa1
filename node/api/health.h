/* health.h -- the one definition of health: whether this node can record an entry now (ADR 189).
 *
 * STATUS carries the result, and every check, metric and page shows it.  The loop's thread only. */
#ifndef TL_NODE_HEALTH_H
#define TL_NODE_HEALTH_H

#include "tl/api.h"
#include "tl/api_health.h"

struct tl_node;

struct tl_health_finding {
    enum tl_trouble cause;
    /* What the ledger waits for.  A healthy node may have a warning here. */
    char text[TL_API_REASON_MAX];
    uint32_t may_stop; /* so many more voters */
    bool can_stop;     /* this member, now */
    struct tl_member_health member[TL_MEMBERS_MAX];
};

void tl_health_judge(struct tl_node *node, struct tl_health_finding *out);

#endif
