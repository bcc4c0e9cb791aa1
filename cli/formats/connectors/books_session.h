/* books_session.h -- requests to one company's books, with sign-in, repeats and rate limits.
 *
 * The session borrows its texts.  Zero it, fill in the first group of fields, and end it with
 * tl_books_session_fini.  One thread.  connector.h lists the errors. */
#ifndef TL_BOOKS_SESSION_H
#define TL_BOOKS_SESSION_H

#include "books_record.h"

#include "oauth/oauth.h"
#include "oauth/query.h"

struct tl_connector;
struct tl_listener;

struct tl_books_session {
    const struct tl_connector *connector;
    const char *address;    /* of the API, without a slash at its end */
    const char *ca_file;    /* NULL: the system's authorities */
    const char *company_id; /* "" until one is chosen */
    const char *user;       /* of TL_BOOKS_PASSWORD */
    const char *secret;     /* the key or the password */
    const struct tl_oauth_app *oauth;
    const struct tl_listener *listener; /* for warnings; optional */

    struct tl_json *notes;  /* an object in which the connector keeps what it has looked up */
    struct tl_json *found;  /* the records of the call in progress */
    uint64_t requests;      /* so far, with repeats */
    int64_t first_answer_s; /* by the vendor's clock; 0: it has not said */
    int64_t resume_s;       /* the vendor asked for no request before this Unix time */
};

struct tl_books_call {
    const char *path;                  /* follows the address; its parts are already encoded */
    const char *what;                  /* names it if it is denied; NULL: the path does */
    const struct tl_query_pair *query; /* ends with a NULL name, as does `form` */
    const struct tl_query_pair *form;  /* a body; with neither this nor `json`, the call is a GET */
    const struct tl_json *json;        /* a body */
    const char *numbers;               /* keys of `json` whose texts go out as numbers: "A B" */
    const char *method;                /* for a body; NULL: POST */
    const char *const *headers;        /* up to eight, ending with NULL */
    const char *authorization;         /* the header's value; NULL: the token or key as a bearer */
    const char *accept;                /* NULL: JSON, which is then parsed */
    bool writes;                       /* so it is not repeated once the vendor may have seen it */
};

struct tl_books_answer {
    uint16_t code;
    /* NULL if the body is not JSON, which only a code from 400 may have.  A number with a fraction
     * or an exponent is a text here, so that no amount passes through floating point. */
    struct tl_json *json;
    uint8_t *bytes; /* of a call with `accept` */
    size_t len;
};

/* TL_OK for a code from 200 to 499, except those that it handles: 401, 403, 408 and 429.  Free the
 * answer, whatever this returns.  Never call it inside a transaction of the records, because it may
 * store a new token. */
TL_MUST_USE enum tl_status tl_books_call(struct tl_books_session *session,
                                         const struct tl_books_call *call,
                                         struct tl_books_answer *answer, struct tl_why *why);
/* tl_books_download gets a file from an address that the vendor gave, and follows redirects.  It
 * sends no credential, and takes only https:// or the session's own server. */
TL_MUST_USE enum tl_status tl_books_download(struct tl_books_session *session, const char *url,
                                             struct tl_books_answer *answer, struct tl_why *why);
void tl_books_answer_free(struct tl_books_answer *answer);
/* The failure for a right that is missing. */
enum tl_status tl_books_denied(const struct tl_books_session *session, bool writes,
                               const char *what, struct tl_why *why);
/* The failure for an answer that the connector did not expect.  `code` is the vendor's own short
 * name or number for the error, and is left out unless it looks like one. */
enum tl_status tl_books_unexpected(const struct tl_books_session *session,
                                   const struct tl_books_answer *answer, const char *code,
                                   struct tl_why *why);

/* tl_books_found adds a copy of a record to the result of the call in progress.  One that has a
 * `fault`, or fails its checks, becomes TL_BOOKS_UNREADABLE.  TL_ERR_ENCODING: it has no id. */
TL_MUST_USE enum tl_status tl_books_found(struct tl_books_session *session,
                                          const struct tl_books_record *record, struct tl_why *why);
/* session->notes, made on first use. */
struct tl_json *tl_books_notes(struct tl_books_session *session);
void tl_books_session_fini(struct tl_books_session *session);

#endif
