/* events.h -- GET /v1/events, and the threads that follow the ledger for it and for webhooks. */
#ifndef TL_SERVE_EVENTS_H
#define TL_SERVE_EVENTS_H

#include "request/request.h"

struct tl_followers *tl_followers_new(const struct tl_workspace_config *config,
                                      const struct tl_serve_settings *settings);
/* Starts the webhooks, which must outlive the followers. */
void tl_followers_send(struct tl_followers *followers, const struct tl_workspace_config *config,
                       const struct tl_webhook_list *webhooks);
/* Answers the requests that wait, and ends the webhooks' threads.  Both accept NULL. */
void tl_followers_stop(struct tl_followers *followers);
/* No request may be at work. */
void tl_followers_free(struct tl_followers *followers);
/* The requests that wait now.  Any thread may call. */
uint32_t tl_followers_waiting(struct tl_followers *followers);

extern const struct tl_operation tl_op_events;
void tl_events_handle(struct tl_api_request *r);
void tl_events_describe(struct tl_json *operation, struct tl_json *document);

#endif
