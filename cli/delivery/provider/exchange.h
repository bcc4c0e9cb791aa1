/* exchange.h -- a provider's account, and the requests made with it.  For this folder and its
 * tests.
 *
 * Every request goes to the base URL, so the secret reaches no other host.  The secret is read for
 * each request and wiped after it.  One thread.  Messages name the host only. */
#ifndef TL_SEND_EXCHANGE_H
#define TL_SEND_EXCHANGE_H

#include "description.h"
#include "provider.h"

#include "http/http_client.h"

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
    uint8_t *room; /* for an answer; made on first use */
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

struct tl_item_taker {
    enum tl_status (*take)(void *host, const struct tl_json *item, struct tl_why *why);
    void *host;
};
/* Shows each item of each page.  It adds the field `next` to `more`. */
TL_MUST_USE enum tl_status tl_exchange_list(struct tl_provider *provider,
                                            const struct tl_api_list *list, struct tl_json *more,
                                            const struct tl_item_taker *taker, struct tl_why *why);

#endif
