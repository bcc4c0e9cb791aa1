/* request.h -- one request to the API, as a route's handler sees it, and the ways to answer it.
 *
 * Before a handler runs, the server has checked the host, the token, its rate and rights, and the
 * arguments, and has dealt with an Idempotency-Key.  A handler answers exactly once.  A request
 * belongs to its connection's thread. */
#ifndef TL_SERVE_REQUEST_H
#define TL_SERVE_REQUEST_H

#include "http/http.h"
#include "http/target.h"
#include "keys/desk.h"
#include "keys/keys.h"
#include "settings/settings.h"

#include "tl/operations.h"

/* What all requests share.  Each part is thread safe. */
struct tl_api {
    struct tl_serve_settings settings;
    struct tl_keys *keys;
    struct tl_desk *desk;
    struct tl_listings *listings;
    struct tl_followers *followers;
    struct tl_gauges *gauges;
    char *openapi;
    char *guest_openapi;
};

struct tl_api_request;
enum {
    TL_ROUTE_OPEN = 1,     /* it needs no token */
    TL_ROUTE_PAGED = 2,    /* the result's first list comes in pages */
    TL_ROUTE_OWN_BODY = 4, /* the handler checks the body, which can be any JSON */
    TL_ROUTE_GUEST = 8 /* it is for guests' tokens alone, and every other route is closed to them */
};
struct tl_route {
    const char *method;
    const char *path; /* with {name} for a parameter */
    const char *tag;  /* its subject in the OpenAPI document */
    const struct tl_operation *operation;
    unsigned flags;
    void (*handle)(struct tl_api_request *r); /* NULL: run the operation */
    /* Amends the route's Operation Object, and the whole OpenAPI document; optional. */
    void (*describe)(struct tl_json *operation, struct tl_json *document);
};

struct tl_api_request {
    struct tl_api *api;
    const struct tl_http_ask *ask;
    struct tl_http_answer *answer;
    struct tl_http_target target;
    const struct tl_route *route; /* NULL: none fits */
    struct tl_token token;
    struct tl_workspace_pool *pool; /* of the token's key */
    struct tl_json *body;           /* NULL: a GET */
    struct tl_json *args;           /* from the path, and the query or body */
    struct tl_json *page;           /* "limit" and "cursor" */
    struct tl_arguments in;
    struct tl_json *warnings;           /* an array of texts, which the answer carries */
    char case_id[2u * TL_ID_BYTES + 1]; /* for the log of reads, if it is known */
    bool settled; /* the outcome is final, so a repeat of the request gets this answer again */
};

/* Each has its HTTP status, and its name in the problem's `type` (docs/integrate/api.md). */
enum tl_problem {
    TL_PROBLEM_MALFORMED,
    TL_PROBLEM_UNAUTHORIZED,
    TL_PROBLEM_FORBIDDEN,
    TL_PROBLEM_NOT_FOUND,
    TL_PROBLEM_METHOD,
    TL_PROBLEM_UNDER_WAY,
    TL_PROBLEM_GONE,
    TL_PROBLEM_OTHER_HISTORY,
    TL_PROBLEM_TOO_LARGE,
    TL_PROBLEM_MEDIA_TYPE,
    TL_PROBLEM_MISDIRECTED,
    TL_PROBLEM_INVALID,
    TL_PROBLEM_DENIED,
    TL_PROBLEM_CONFLICT,
    TL_PROBLEM_KEY_REUSED,
    TL_PROBLEM_RATE,
    TL_PROBLEM_HEADERS,
    TL_PROBLEM_FAULT,
    TL_PROBLEM_UNAVAILABLE
};

/* Sets r->token from the member's records as they are now.  False: it has answered. */
bool tl_api_token_is_valid(struct tl_api_request *r);

/* An answer replaces an earlier one.  These two take the body. */
void tl_api_send(struct tl_api_request *r, unsigned code, const char *type, char *take, size_t len);
void tl_api_send_json(struct tl_api_request *r, unsigned code, struct tl_json *take);
/* Call it after the answer is set. */
void tl_api_header(struct tl_api_request *r, const char *name, const char *format, ...)
    TL_PRINTF(3, 4);
/* tl_api_refuse and tl_api_fail return false, for a step that says whether to go on. */
bool tl_api_refuse(struct tl_api_request *r, enum tl_problem problem, const char *format, ...)
    TL_PRINTF(3, 4);
bool tl_api_fail(struct tl_api_request *r, enum tl_status status, const struct tl_why *why);
/* tl_api_conclude answers with what an operation gave.  `result` is NULL after a failure that is
 * not a verdict. */
void tl_api_conclude(struct tl_api_request *r, enum tl_status status, const struct tl_why *why,
                     const struct tl_json *result);

/* These give the caller a problem (RFC 9457), for a handler that answers several things at once. */
struct tl_json *tl_problem_new(enum tl_problem problem, const char *detail);
struct tl_json *tl_problem_of(enum tl_status status, const struct tl_why *why,
                              const struct tl_json *result);
/* Answers with the problem's own status. */
void tl_api_send_problem(struct tl_api_request *r, struct tl_json *take);

#endif
