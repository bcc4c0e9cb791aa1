/* http_server.h -- the witness's HTTP server: it answers POSTs to one path.
 *
 * The size of a request is checked before it is read into memory.  A server that unauthenticated
 * clients can reach belongs behind a proxy that limits their time and rate.  The handler is called
 * by one thread at a time, which is not the caller's. */
#ifndef TL_HTTP_SERVER_H
#define TL_HTTP_SERVER_H

#include "tl/bytes.h"
#include "tl/status.h"
#include "tl/why.h"

/* An answer; `type` is its media type, a static text. */
struct tl_audit_answer {
    uint16_t code;
    const char *type;
    struct tl_buf body; /* room is given */
};

struct tl_http_server;

struct tl_http_service {
    const char *url;  /* http://host:port */
    const char *path; /* the one that is answered; all others are 404 */
    size_t body_max;  /* longer requests are refused with 413 */
    size_t answer_max;
    void (*post)(void *host, struct tl_bytes body, struct tl_audit_answer *answer);
    void *host;
};
/* tl_http_serve starts to answer; `service` is copied, what it names outlives the
 * server.  TL_ERR_USAGE: not such a URL; TL_ERR_IO. */
TL_MUST_USE enum tl_status tl_http_serve(struct tl_http_server **out,
                                         const struct tl_http_service *service, struct tl_why *why);
/* tl_http_stop waits for the request at hand. */
void tl_http_stop(struct tl_http_server *server);

#endif
