/* parts.h -- the sources of tl/health.h. */
#ifndef TL_HEALTH_PARTS_H
#define TL_HEALTH_PARTS_H

#include "workspace/inside.h"

#include "tl/health.h"

/* tl_node_health_ask for those who need no sentence. */
struct tl_node_health tl_node_health(struct tl_workspace *ws);
void tl_node_metrics(const struct tl_node_health *node, FILE *to);

/* Failures stay in records->db. */
void tl_records_metrics(struct tl_records *records, FILE *to);

#endif
