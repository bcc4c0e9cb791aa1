/* Makes requests with the account's login, and pages through lists. */
#include "private.h"

#include "base/mem.h"

#include "tl/base64.h"

#include <stdlib.h>

#define ANSWER_BYTES_MAX (8u << 20)
#define PAGES_MAX        2000u
#define LOGIN_BYTES      8400u /* a user of 2,000 bytes and a secret of 4,096, in base64 */

/* A client's credentials go to `token_url` as a basic login: RFC 6749, section 2.3.1. */
static void put_login(const struct tl_provider *provider, const char *secret, struct tl_buf *out)
{
    const bool bearer =
        provider->api.bearer && (provider->api.token_url == NULL || provider->token != NULL);
    const char *start = bearer ? "Authorization: Bearer " : "Authorization: Basic ";
    char pair[LOGIN_BYTES];

    tl_buf_put(out, start, strlen(start));
    if (bearer) {
        secret =
            provider->token != NULL ? tl_json_get_str(provider->token, "access_token") : secret;
        tl_buf_put(out, secret, strlen(secret));
        return;
    }
    TL_FORMAT(pair, "%s:%s", provider->user, secret);
    tl_base64_write(out, tl_bytes_str(pair));
    tl_wipe(pair, sizeof pair);
}

static enum tl_status login_of(const struct tl_provider *provider, struct tl_buf *out,
                               struct tl_why *why)
{
    struct tl_file_bytes secret = {0};
    const enum tl_status status = tl_secret_read(provider->secret_file, &secret, why);

    if (status != TL_OK)
        return status;
    put_login(provider, secret.text, out);
    tl_file_bytes_free(&secret);
    return TL_OK;
}

enum tl_status tl_provider_check_secret(const struct tl_provider *provider, struct tl_why *why)
{
    struct tl_file_bytes secret = {0};
    const enum tl_status status = tl_secret_read(provider->secret_file, &secret, why);

    if (status == TL_OK)
        tl_file_bytes_free(&secret);
    return status;
}

static enum tl_status perform(struct tl_provider *provider, const struct tl_provider_request *how,
                              const struct tl_filled *filled, struct tl_provider_exchange *out,
                              struct tl_why *why)
{
    char login[LOGIN_BYTES] = "";
    struct tl_buf login_buf = tl_buf(login, sizeof login - 1u);
    char *url = tl_text_print("%s%s", provider->base_url, filled->url);
    const char *const headers[] = {login, "Accept: application/json", filled->content_type, NULL};
    const struct tl_http_request request = {
        .url = url,
        .get = how->get,
        .method = how->patch ? "PATCH" : NULL,
        .body = tl_bytes_str(filled->body != NULL ? filled->body : ""),
        .headers = headers,
        .ca_file = provider->ca_file,
        .tells_date = true,
        .timeout_ms = provider->timeout_s * 1000u};
    struct tl_http_response response = {0};
    enum tl_status status = login_of(provider, &login_buf, why);

    if (provider->room == NULL)
        provider->room = tl_mem_new(ANSWER_BYTES_MAX, 1);
    response.body = tl_buf(provider->room, ANSWER_BYTES_MAX);
    if (status == TL_OK)
        status = provider->http(&request, &response, why);
    tl_wipe(login, sizeof login);
    tl_mem_free(url);
    *out = (struct tl_provider_exchange){response.sent, response.code,
                                         status == TL_OK ? tl_answer_parse(&response.body) : NULL};
    return status;
}

enum tl_status tl_exchange(struct tl_provider *provider, const struct tl_provider_request *request,
                           const struct tl_json *more, struct tl_provider_exchange *out,
                           struct tl_why *why)
{
    struct tl_request_values filling = {
        .values = provider->values, .more = more, .nulls = request->nulls};
    struct tl_filled filled;
    enum tl_status status;

    *out = (struct tl_provider_exchange){0};
    status = tl_template_fill(&filling, request, &filled)
                 ? perform(provider, request, &filled, out, why)
                 : tl_why_set(why, TL_ERR_USAGE, "%s", filling.why.text);
    tl_template_free(&filled);
    return status;
}

/* The provider's own sentence is left out, because it often quotes the phone number. */
enum tl_status tl_exchange_refusal(const struct tl_provider *provider,
                                   const struct tl_provider_exchange *exchange, struct tl_why *why)
{
    const struct tl_answer_word code = tl_answer_word(exchange->answer, provider->api.error_code);
    const bool denied = exchange->code == 401 || exchange->code == 403;
    const enum tl_status other = exchange->code == 404 ? TL_ERR_NOT_FOUND : TL_ERR_UNREACHABLE;

    return tl_why_set(why, denied ? TL_ERR_DENIED : other, "%s answered HTTP %u, error code %s%s",
                      provider->host, exchange->code, tl_answer_shown(&code),
                      exchange->code == 401 ? "; check the account and the secret" : "");
}

static enum tl_status accept_answer(const struct tl_provider *provider,
                                    const struct tl_provider_exchange *exchange,
                                    struct tl_json **out, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (exchange->code / 100 != 2)
        status = tl_exchange_refusal(provider, exchange, why);
    else if (exchange->answer == NULL)
        status = tl_why_set(why, TL_ERR_ENCODING, "the answer from %s is not JSON", provider->host);
    if (status == TL_OK)
        *out = exchange->answer;
    else
        tl_json_free(exchange->answer);
    return status;
}

enum tl_status tl_exchange_get(struct tl_provider *provider,
                               const struct tl_provider_request *request,
                               const struct tl_json *more, struct tl_json **out, struct tl_why *why)
{
    struct tl_provider_exchange exchange;
    const enum tl_status status = tl_exchange(provider, request, more, &exchange, why);

    return status == TL_OK ? accept_answer(provider, &exchange, out, why) : status;
}

enum tl_status tl_exchange_sign_in(struct tl_provider *provider, struct tl_why *why)
{
    static const char grant[] = "grant_type=client_credentials";
    const char *url = provider->api.token_url;
    struct tl_filled filled = {.content_type = "Content-Type: application/x-www-form-urlencoded"};
    struct tl_provider_exchange exchange;
    struct tl_answer_word error;
    enum tl_status status;

    tl_json_free(provider->token);
    provider->token = NULL;
    if (url == NULL)
        return TL_OK;
    filled.url = tl_mem_copy(url, strlen(url));
    filled.body = tl_mem_copy(grant, strlen(grant));
    status =
        perform(provider, &(struct tl_provider_request){.get = false}, &filled, &exchange, why);
    tl_template_free(&filled);
    if (status != TL_OK)
        return status;
    /* A token server names its refusal as RFC 6749, section 5.2 says, whatever the API does. */
    error = tl_answer_word(exchange.answer, "error");
    if (exchange.code / 100 != 4 || exchange.code == 429 || error.text[0] == '\0')
        return accept_answer(provider, &exchange, &provider->token, why);
    tl_json_free(exchange.answer);
    return tl_why_set(why, TL_ERR_DENIED,
                      "%s answered HTTP %u to the sign-in, error code %s; check the account and "
                      "the secret",
                      provider->host, exchange.code, tl_answer_shown(&error));
}

/* ---- pages ---- */

/* What follows the base URL in a link, or NULL if the link leads elsewhere. */
static const char *below_base(const struct tl_provider *provider, const char *link)
{
    const char *base = provider->base_url;
    const char *dots = strstr(link, "/..");

    if (link[0] == '/' && link[1] != '/')
        base = strstr(base, "://") + 3 + strlen(provider->host);
    if (strncmp(link, base, strlen(base)) != 0 || link[strlen(base)] != '/')
        return NULL;
    return dots != NULL && dots < link + strcspn(link, "?") ? NULL : link + strlen(base);
}

static enum tl_status next_page(struct tl_provider *provider, const struct tl_api_list *list,
                                const struct tl_json *more, struct tl_json **out,
                                struct tl_why *why)
{
    const struct tl_provider_request by_token = {.get = true, .url = list->next_url};
    const char *rest;
    struct tl_filled filled = {0};
    struct tl_provider_exchange exchange;
    enum tl_status status;

    if (list->next_url != NULL)
        return tl_exchange_get(provider, &by_token, more, out, why);
    rest = below_base(provider, tl_json_get_chars(more, "next"));
    if (rest == NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "%s links to a next page outside 'base_url'",
                          provider->host);
    filled.url = tl_mem_copy(rest, strlen(rest));
    status = perform(provider, &by_token, &filled, &exchange, why);
    tl_template_free(&filled);
    return status == TL_OK ? accept_answer(provider, &exchange, out, why) : status;
}

static const struct tl_json *items_of(const struct tl_api_list *list, const struct tl_json *page)
{
    return list->items != NULL ? tl_answer_at(page, list->items) : page;
}

static void count_on(size_t items, struct tl_json *more, bool *last)
{
    char digits[24];

    TL_FORMAT(digits, "%llu", strtoull(tl_json_get_str(more, "next"), NULL, 10) + items);
    tl_json_set_str(more, "next", digits);
    *last = items == 0;
}

static enum tl_status show_items(const struct tl_provider *provider, const struct tl_api_list *list,
                                 const struct tl_json *page, const struct tl_item_taker *taker,
                                 struct tl_why *why)
{
    const struct tl_json *items = items_of(list, page);
    enum tl_status status = TL_OK;

    if (!tl_json_is_array(items))
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the answer from %s has no list where the description's 'list' says",
                          provider->host);
    for (size_t i = 0; i < tl_json_count(items) && status == TL_OK; i++)
        status = taker->take(taker->host, tl_json_at(items, i), why);
    return status;
}

/* Sets the field `next` in `more`, or *last. */
static enum tl_status find_next(const struct tl_provider *provider, const struct tl_json *value,
                                struct tl_json *more, bool *last, struct tl_why *why)
{
    const char *before = tl_json_get_chars(more, "next");
    const char *next = tl_json_chars(value);
    char digits[24];
    int64_t number;

    if (tl_json_number(value, &number)) {
        TL_FORMAT(digits, "%lld", (long long)number);
        next = digits;
    }
    if (tl_json_is_object(value) || tl_json_is_array(value))
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the answer from %s has no link where the description's 'next' says",
                          provider->host);
    *last = next == NULL || next[0] == '\0';
    if (!*last && before != NULL && strcmp(before, next) == 0)
        return tl_why_set(why, TL_ERR_ENCODING, "%s gives the same page again", provider->host);
    if (!*last)
        tl_json_set_str(more, "next", next);
    return TL_OK;
}

enum tl_status tl_exchange_list(struct tl_provider *provider, const struct tl_api_list *list,
                                struct tl_json *more, const struct tl_item_taker *taker,
                                struct tl_why *why)
{
    for (uint32_t count = 0; count < PAGES_MAX; count++) {
        struct tl_json *page = NULL;
        bool last = false;
        enum tl_status status = count == 0
                                    ? tl_exchange_get(provider, &list->request, more, &page, why)
                                    : next_page(provider, list, more, &page, why);

        if (status == TL_OK)
            status = show_items(provider, list, page, taker, why);
        if (status == TL_OK && list->counts)
            count_on(tl_json_count(items_of(list, page)), more, &last);
        else if (status == TL_OK)
            status = find_next(provider, tl_answer_at(page, list->next), more, &last, why);
        tl_json_free(page);
        if (status != TL_OK || last)
            return status;
    }
    return tl_why_set(why, TL_ERR_LIMIT, "the list from %s has more than %u pages", provider->host,
                      PAGES_MAX);
}
