/* private.h -- what only the files of delivery/provider share. */
#ifndef TL_DELIVERY_PROVIDER_PRIVATE_H
#define TL_DELIVERY_PROVIDER_PRIVATE_H

#include "provider.h"

#include "fields/fields.h"
#include "http/http_client.h"

#include "tl/json.h"
#include "tl/messages.h"

/* ---- answer.c ----
 * Values in a provider's JSON answer, which may hold anything.
 *
 * A path is names and list positions with dots between them: data.0.id.  A * is an object's first
 * member.  Every function accepts NULL for the answer and the path, and then finds nothing. Results
 * are borrowed from the answer.
 */

/* NULL if the body is not JSON.  It may change the body. */
struct tl_json *tl_answer_parse(struct tl_buf *body);
const struct tl_json *tl_answer_at(const struct tl_json *answer, const char *path);

/* An id, status, code or key: a whole number, or printable ASCII.  Empty: absent or not that. */
struct tl_answer_word {
    char text[TL_MESSAGE_TRACKING];
};
struct tl_answer_word tl_answer_word(const struct tl_json *answer, const char *path);
/* The word for a message: "none", or "unreadable" if it could be a phone number or a sentence. */
const char *tl_answer_shown(const struct tl_answer_word *word);
/* Unix time, from RFC 2822, RFC 3339 or seconds; 0 if it is none of these. */
int64_t tl_answer_time(const struct tl_json *answer, const char *path);

/* ---- description.c ----
 * An HTTP API for messages, as YAML describes it
 * (docs/reference/providers.md).
 *
 * Everything is borrowed from the reader, which also keeps the first failure.  A "path" names a
 * value in a JSON answer, as answer.h reads it; an optional one may be NULL.  One thread. */

struct tl_provider_request {
    const struct tl_yaml_node *node; /* NULL: not described */
    bool get;
    bool patch;
    bool nulls;      /* an empty text in its JSON is null */
    const char *url; /* a template, after the base URL */
    const struct tl_yaml_node *form;
    const struct tl_yaml_node *json;
};

struct tl_api_list {
    struct tl_provider_request request;
    const char *items;    /* path; NULL: the answer is the list */
    const char *next;     /* path of the next page's link or token */
    const char *next_url; /* a template with {next}, if that is a token */
    bool counts;          /* {next} is the number of items so far, and an empty page is the last */
};

struct tl_api_channel {
    struct tl_provider_request send;
    const char *id;
    struct tl_provider_request result;
    const char *status;
    const char *code;
    const char *time;
    const struct tl_yaml_node *statuses; /* meaning: [status, ...] */
};

struct tl_api_replies {
    struct tl_api_list list;
    const char *id;
    const char *from;
    const char *text;
    const char *time;
    const char *direction;
    const struct tl_yaml_node *outgoing; /* the directions to pass over */
};

struct tl_api_keys {
    struct tl_api_list list;
    const char *key;
    uint32_t wait_minutes; /* after a call's end, until the list is complete */
    bool never_empty;      /* an empty list is one that is not ready */
};

struct tl_api_crm {
    struct tl_api_list accounts;
    const char *id;
    const char *customer;
    const char *email;
    const char *phone;
    struct tl_provider_request update;
};

struct tl_provider_api {
    bool bearer;
    const char *token_url; /* where a client's credentials get the bearer token; or NULL */
    const char *english;
    const char *spanish;
    const char *error_code;
    const struct tl_yaml_node *errors; /* meaning: [code, ...] */
    struct tl_api_channel texts;
    struct tl_api_channel calls;
    struct tl_api_channel push; /* its `result` is optional */
    struct tl_api_replies replies;
    struct tl_api_keys keys;
    struct tl_api_crm crm;
};

/* `values` holds the user's own fields.  A channel that is not used may name others. */
struct tl_api_use {
    const char *timeout_key; /* in the settings */
    const struct tl_json *values;
    enum tl_way texts_way;
    bool texts;
    bool calls;
    bool push;
    bool crm;
};
void tl_api_read(struct tl_fields *fields, const struct tl_yaml_node *map,
                 const struct tl_api_use *use, struct tl_provider_api *out);

const struct tl_api_channel *tl_api_channel_of(const struct tl_provider_api *api, enum tl_way way);

/* Whether the list, which may be NULL, has the word. */
bool tl_api_lists(const struct tl_yaml_node *list, const char *word);
/* Whether `statuses` or `errors`, which may be NULL, gives the word that meaning. */
bool tl_api_means(const struct tl_yaml_node *map, const char *word, const char *meaning);

/* The fault of ours that an error code stands for.  If it is none, the blame is UNKNOWN. */
struct tl_api_fault {
    const char *words; /* static; NULL: none */
    struct tl_blame blame;
};
struct tl_api_fault tl_api_fault_of(const struct tl_provider_api *api, const char *code);

/* ---- exchange.c ----
 * A provider's account, and the requests made with it.  For this folder and its
 * tests.
 *
 * Every request goes to the base URL, so the secret reaches no other host.  The secret is read for
 * each request and wiped after it.  One thread.  Messages name the host only. */

struct tl_provider {
    struct tl_provider_api api;
    struct tl_fields file; /* of the description, if it has its own */
    struct tl_api_use use;
    struct tl_json *values;
    char *base_url;   /* without a final slash */
    char *host;       /* and port */
    const char *user; /* of a basic login */
    const char *secret_file;
    const char *ca_file;
    uint32_t timeout_s;
    struct tl_json *token; /* the answer from `token_url`, of the last sign-in */
    uint8_t *room;         /* for an answer; made on first use */
    enum tl_status (*http)(const struct tl_http_request *request, struct tl_http_response *response,
                           struct tl_why *why);
};

struct tl_provider_exchange {
    bool sent; /* false: the server cannot have seen the request */
    uint16_t code;
    struct tl_json *answer; /* the caller's to free; NULL if the body is not JSON */
};
/* TL_OK for any complete response.  `more` has the fields of this one request. */
TL_MUST_USE enum tl_status tl_exchange(struct tl_provider *provider,
                                       const struct tl_provider_request *request,
                                       const struct tl_json *more, struct tl_provider_exchange *out,
                                       struct tl_why *why);
/* Describes a failed response.  TL_ERR_DENIED, TL_ERR_NOT_FOUND or TL_ERR_UNREACHABLE. */
enum tl_status tl_exchange_refusal(const struct tl_provider *provider,
                                   const struct tl_provider_exchange *exchange, struct tl_why *why);
/* The JSON of a successful response, the caller's to free. */
TL_MUST_USE enum tl_status tl_exchange_get(struct tl_provider *provider,
                                           const struct tl_provider_request *request,
                                           const struct tl_json *more, struct tl_json **out,
                                           struct tl_why *why);

/* Gets a new token, if the login needs one. */
TL_MUST_USE enum tl_status tl_exchange_sign_in(struct tl_provider *provider, struct tl_why *why);

struct tl_item_taker {
    enum tl_status (*take)(void *host, const struct tl_json *item, struct tl_why *why);
    void *host;
};
/* Shows each item of each page.  It adds the field `next` to `more`. */
TL_MUST_USE enum tl_status tl_exchange_list(struct tl_provider *provider,
                                            const struct tl_api_list *list, struct tl_json *more,
                                            const struct tl_item_taker *taker, struct tl_why *why);

/* ---- template.c ----
 * Fills the {fields} of a request, each escaped for where it stands.
 *
 * A value of a body that begins with < is XML, and one that begins with {{" is JSON; its fields
 * are escaped for that first.  {{ is a brace.  A field's own text is never searched for fields. One
 * thread. */

struct tl_request_values {
    const struct tl_json *values; /* name: text */
    const struct tl_json *more;   /* likewise */
    struct tl_json *used;         /* gets the name of each field that was filled; optional */
    bool nulls;
    bool failed;
    struct tl_why why;
};

struct tl_filled {
    char *url;
    char *body;               /* NULL: none */
    const char *content_type; /* the whole header; NULL without a body */
};

/* False, with the cause in `filling`, for a field without a value.  Free *out in either case. */
TL_MUST_USE bool tl_template_fill(struct tl_request_values *filling,
                                  const struct tl_provider_request *request, struct tl_filled *out);
void tl_template_free(struct tl_filled *filled);

#endif
