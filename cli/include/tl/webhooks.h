/* tl/webhooks.h -- sends events (tl/events.h) to an address, by Standard Webhooks 1.0.
 *
 * Delivery is at least once and in order.  A webhook's position is in the member's records, and
 * moves past an event only after the receiver answered 2xx.  Any number of programs may run one
 * webhook: they take turns.  No message or stored text holds a secret or more of a URL than its
 * host.  tl/workspace.h has the rules for errors, ownership and threads; ADR 57 has the reasons. */
#ifndef TL_WEBHOOKS_H
#define TL_WEBHOOKS_H

#include "tl/events.h"
#include "tl/stored_values.h"

#define TL_WEBHOOK_TIMEOUT_MS 15000u

/* ---- secrets ---- */

struct tl_webhook_secret {
    uint8_t key[64];
    size_t len; /* 0: none */
};
/* The file holds whsec_ and 24 to 64 bytes in base64, and only its owner can read it. */
TL_MUST_USE enum tl_status tl_webhook_secret_read(struct tl_webhook_secret *secret,
                                                  const char *path, struct tl_why *why);
/* Writes a random secret to a new file.  TL_ERR_CONFLICT: the file exists. */
TL_MUST_USE enum tl_status tl_webhook_secret_make(const char *path, struct tl_why *why);

/* ---- sending ---- */

struct tl_webhook {
    const char *name;
    const char *url;
    const char *ca_file;                /* NULL: the system's authorities */
    struct tl_webhook_secret secret[2]; /* the second is optional, for a rotation */
    const struct tl_json *types;        /* an array of event types; NULL: all */
    struct tl_event_cursor start;       /* counts only for a name that the records do not have */
    /* Asked between events, and each second of a request.  False ends the step.  Required. */
    bool (*go_on)(void *host);
    void *host;
};

/* tl_webhook_begin stores where a new webhook starts.  Steps do so too, if it has not succeeded. */
TL_MUST_USE enum tl_status tl_webhook_begin(struct tl_workspace *ws, const struct tl_webhook *hook,
                                            struct tl_why *why);

/* What one program remembers between steps.  Begin with all zero. */
struct tl_webhook_run {
    bool news;  /* the caller sets it when there may be new events (tl_events_wait) */
    bool again; /* the step sets it: call the next one at once */
    /* The rest is private. */
    int64_t version;
    uint64_t version_ms;
    uint64_t read_ms;
    bool level;
};
/* tl_webhook_step delivers up to one page of events, if any is due.  Call it about once a second
 * and when there is news; an idle step reads one row of the records.  A receiver's failure is no
 * failure of the step: it is stored, and the listener hears of each change. */
TL_MUST_USE enum tl_status tl_webhook_step(struct tl_workspace *ws, const struct tl_webhook *hook,
                                           struct tl_webhook_run *run, struct tl_why *why);

/* ---- for staff ---- */

/* A row for each webhook that a server has run.  `state` is ok, failing, stopped, or inactive when
 * no server has run it for five minutes.  It needs no node. */
TL_MUST_USE enum tl_status tl_webhooks_list(struct tl_workspace *ws, struct tl_sink *sink,
                                            struct tl_why *why);

struct tl_replay_request {
    const char *name;
    const char *from; /* the first event to send, "beginning" or "now"; NULL: where it is */
};
/* tl_webhook_replay ends a stop or a pause, and shows the webhook's row.  TL_ERR_NOT_FOUND: there
 * is no such webhook.  For `from` it fails as tl_events_read. */
TL_MUST_USE enum tl_status tl_webhook_replay(struct tl_workspace *ws,
                                             const struct tl_replay_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

#endif
