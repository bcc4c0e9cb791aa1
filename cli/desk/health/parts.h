/* parts.h -- the sources of tl/health.h. */
#ifndef TL_HEALTH_PARTS_H
#define TL_HEALTH_PARTS_H

#include "workspace/inside.h"

#include "tl/health.h"

/* `status` borrows from the client until its next request. */
struct tl_node_health {
    bool up;
    bool late; /* it is not up, but something listens at its address */
    uint32_t quorum;
    uint32_t reachable;
    struct tl_node_status status;
};
struct tl_node_health tl_node_health(struct tl_workspace *ws);
void tl_node_checks(const struct tl_node_health *node, struct tl_health *health);
void tl_node_metrics(const struct tl_node_health *node, FILE *to);

/* Failures stay in records->db. */
void tl_records_metrics(struct tl_records *records, FILE *to);

#endif
