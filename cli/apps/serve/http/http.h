/* http.h -- an HTTP server: whole requests in, whole answers out.  The adapter to libmicrohttpd.
 *
 * Each connection has a thread, so a site may block, and must be thread safe.  The server bounds
 * the size of a request and the time that a client has to send it and to read the answer.  When it
 * has too many connections it closes the one that has been idle or slow for longest.  Uploads wait
 * in line, so that no more than the largest one is in memory. */
#ifndef TL_SERVE_HTTP_H
#define TL_SERVE_HTTP_H

#include "client_address.h"

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_HTTP_BODY_MAX    (1u << 20)
#define TL_HTTP_UPLOAD_MAX  (65u << 20) /* of a body that the site admits as an upload */
#define TL_HTTP_HEADERS_MAX 8192u       /* bytes, with the request line */

/* What the server finds wrong before a site sees the request.  The site words the answer. */
enum tl_http_flaw {
    TL_HTTP_SOUND,
    TL_HTTP_BODY_TOO_LARGE,
    TL_HTTP_HEADERS_TOO_LARGE,
    TL_HTTP_AMBIGUOUS, /* a header that counts is there twice */
    TL_HTTP_CROWDED    /* every connection is at work */
};

/* A piece of a field of a multipart/form-data body, borrowed for the call. */
struct tl_http_piece {
    const char *name;
    const char *file; /* the file's name; NULL: the field is not a file */
    bool first;       /* of its field */
    struct tl_bytes bytes;
};
struct tl_http_piece_taker {
    bool (*take)(void *host, const struct tl_http_piece *piece); /* false: stop */
    void *host;
};

/* All of it is borrowed until the site returns. */
struct tl_http_ask {
    enum tl_http_flaw flaw;
    const char *method;
    const char *target; /* path and query, as they were sent */
    struct tl_bytes body;
    /* NULL: the request lacks it. */
    const char *(*header)(const struct tl_http_ask *ask, const char *name);
    /* The client has closed the connection, so a site that waits can stop. */
    bool (*has_left)(const struct tl_http_ask *ask);
    /* Splits a multipart/form-data body.  False: it is not one, or the taker stopped. */
    bool (*pieces)(const struct tl_http_ask *ask, struct tl_http_piece_taker taker);
    struct tl_client_address (*client)(const struct tl_http_ask *ask);
    void *connection;
};

#define TL_HTTP_ANSWER_HEADERS 6u
struct tl_http_answer {
    unsigned code;
    const char *type; /* static */
    char *body;       /* the server frees it (tl_mem_free) */
    size_t len;
    struct {
        const char *name; /* static; NULL ends the list */
        char value[1024];
    } header[TL_HTTP_ANSWER_HEADERS + 1u];
    bool lasting; /* it never changes and is public, so a browser may keep it */
    bool known;   /* the client has shown who it is, so strangers' connections are closed first */
};

struct tl_http_site {
    void (*serve)(void *host, const struct tl_http_ask *ask, struct tl_http_answer *answer);
    /* Asked, before the body is read, about a request that states more than TL_HTTP_BODY_MAX.  An
     * admitted upload also gets more time. */
    bool (*admits_upload)(void *host, const struct tl_http_ask *ask);
    void *host;
};

struct tl_http_options {
    const char *listen; /* IP:PORT, with brackets for IPv6; port 0: any free one */
    uint32_t connections;
    uint32_t request_ms; /* to send a request, and to read an answer */
    uint32_t idle_ms;    /* between requests */
};

#define TL_HTTP_ADDRESS_TEXT 64u
struct tl_httpd;
struct tl_http_bound {
    char address[TL_HTTP_ADDRESS_TEXT]; /* IP:PORT */
    bool loopback;
};
/* TL_ERR_USAGE: `listen` is not an address.  TL_ERR_IO: it cannot be used. */
TL_MUST_USE enum tl_status tl_httpd_start(struct tl_httpd **out,
                                          const struct tl_http_options *options,
                                          struct tl_http_site site, struct tl_http_bound *bound,
                                          struct tl_why *why);
/* Takes no more connections, lets the requests that are at work get their answers, and frees the
 * server.  Accepts NULL. */
void tl_httpd_stop(struct tl_httpd *server);

#endif
