/* health.h -- /livez, /readyz and /metrics, and the counts of the server's own requests.
 *
 * Any thread may call. */
#ifndef TL_SERVE_HEALTH_H
#define TL_SERVE_HEALTH_H

#include "request/request.h"

struct tl_gauges *tl_gauges_new(const struct tl_workspace_config *config);
/* No request may be at work.  Accepts NULL. */
void tl_gauges_free(struct tl_gauges *gauges);
/* Counts a request that has its answer. */
void tl_gauges_count(const struct tl_api_request *r, uint64_t took_us);

extern const struct tl_operation tl_op_live, tl_op_ready, tl_op_metrics;
void tl_live_handle(struct tl_api_request *r);
void tl_ready_handle(struct tl_api_request *r);
void tl_ready_describe(struct tl_json *operation, struct tl_json *document);
void tl_metrics_handle(struct tl_api_request *r);
/* Unlike other operations, it answers while the node is down. */
void tl_doctor_handle(struct tl_api_request *r);

#endif
