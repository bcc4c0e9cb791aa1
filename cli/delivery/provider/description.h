/* description.h -- an HTTP API for messages, as YAML describes it
 * (docs/reference/providers.md).
 *
 * Everything is borrowed from the reader, which also keeps the first failure.  A "path" names a
 * value in a JSON answer, as answer.h reads it; an optional one may be NULL.  One thread. */
#ifndef TL_SEND_DESCRIPTION_H
#define TL_SEND_DESCRIPTION_H

#include "fields/fields.h"

#include "tl/messages.h"

struct tl_provider_request {
    const struct tl_yaml_node *node; /* NULL: not described */
    bool get;
    const char *url; /* a template, after the base URL */
    const struct tl_yaml_node *form;
    const struct tl_yaml_node *json;
};

struct tl_api_list {
    struct tl_provider_request request;
    const char *items;    /* path; NULL: the answer is the list */
    const char *next;     /* path of the next page's link or token */
    const char *next_url; /* a template with {next}, if that is a token */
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

struct tl_provider_api {
    bool bearer;
    const char *english;
    const char *spanish;
    const char *error_code;
    const struct tl_yaml_node *errors; /* meaning: [code, ...] */
    struct tl_api_channel texts;
    struct tl_api_channel calls;
    struct tl_api_channel push; /* its `result` is optional */
    struct tl_api_replies replies;
    struct tl_api_keys keys;
};

/* `values` holds the user's own fields.  A channel that is not used may name others. */
struct tl_api_use {
    const struct tl_json *values;
    bool texts;
    bool calls;
    bool push;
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

#endif
