/* Claims a SimpleFIN token, and asks for accounts within the daily limit. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/url.h"
#include "connectors/exact_json.h"
#include "http/http_client.h"

#include "tl/base64.h"
#include "tl/basics.h"

#define SLOT_REQUESTS "requests"
#define REQUESTS_MAX  24u
#define ANSWER_MAX    (32u << 20)

/* An access URL has its credentials before the host. */
static bool is_safe(const char *url)
{
    struct tl_url parts;

    return strpbrk(url, "\\ \t\r\n?#") == NULL && tl_url_read(&parts, url) &&
           tl_url_is_private(&parts);
}

enum tl_status tl_simplefin_token_read(char url[TL_SIMPLEFIN_URL], const char *token,
                                       struct tl_why *why)
{
    size_t len = 0;

    (void)memset(url, 0, TL_SIMPLEFIN_URL);
    token += strspn(token, " ");
    if (!tl_base64_read((uint8_t *)url, TL_SIMPLEFIN_URL - 1u, tl_bytes(token, strcspn(token, " ")),
                        &len) ||
        len != strlen(url) || !is_safe(url))
        return tl_why_field(why, TL_ERR_USAGE, "secret",
                            "this is no setup token for an https:// server; copy all of it");
    return TL_OK;
}

enum tl_status tl_simplefin_access(char access[TL_SIMPLEFIN_URL], const char *url,
                                   uint32_t timeout_ms, struct tl_why *why)
{
    struct tl_http_response response = {.body = tl_buf(access, TL_SIMPLEFIN_URL - 1u)};
    enum tl_status status;

    (void)memset(access, 0, TL_SIMPLEFIN_URL);
    status = tl_http_send(&(struct tl_http_request){.url = url, .timeout_ms = timeout_ms},
                          &response, why);
    access[strcspn(access, " \r\n")] = '\0';
    if (status == TL_OK && response.code == 403)
        return tl_why_field(why, TL_ERR_REFUSED, "secret",
                            "SimpleFIN refuses the setup token, which works only once; if you "
                            "have not used it, someone else may have, so disable it at "
                            "SimpleFIN, and make a new one");
    if (status == TL_OK && (response.code != 200 || !is_safe(access)))
        return tl_why_set(why, TL_ERR_UNREACHABLE,
                          "SimpleFIN answers with the code %u, and no https:// access URL",
                          response.code);
    return status;
}

enum tl_status tl_simplefin_claim(struct tl_bank_feed *feed, const char *token, struct tl_why *why)
{
    char url[TL_SIMPLEFIN_URL];
    char access[TL_SIMPLEFIN_URL];
    char hash[TL_FEED_KEY_TEXT];
    enum tl_status status = tl_simplefin_token_read(url, token, why);

    if (status != TL_OK)
        return status;
    tl_bank_feed_key(hash, tl_bytes_str(url));
    if (tl_json_has_str(feed->settings, "token_hash", hash))
        return TL_OK;
    /* The token is spent only once the records have proved writable. */
    status = tl_connection_slot_write(feed->records, feed->name, TL_SLOT_DRAFT, NULL, why);
    if (status == TL_OK)
        status = tl_simplefin_access(access, url, TL_SIMPLEFIN_TIMEOUT_MS, why);
    if (status == TL_OK) {
        tl_json_set_str(feed->settings, "secret", access);
        tl_json_set_str(feed->settings, "token_hash", hash);
        status = tl_bank_feed_store(feed, tl_json_get_bool(feed->settings, "ready"), why);
    }
    tl_wipe(access, sizeof access);
    return status;
}

/* A request is counted before it goes out, so that a crash cannot hide one. */
static enum tl_status request_count(struct tl_bank_feed *feed, struct tl_why *why)
{
    struct tl_json *before = tl_connection_slot_read(feed->records, feed->name, SLOT_REQUESTS);
    struct tl_json *times = tl_json_array();
    enum tl_status status;

    TL_EACH_ITEM (item, before) {
        int64_t at_s = 0;

        if (tl_json_number(item, &at_s) && at_s > tl_now_s() - TL_DAY_S &&
            at_s < tl_now_s() + TL_DAY_S)
            tl_json_add(times, tl_json_int(at_s));
    }
    tl_json_add(times, tl_json_int(tl_now_s()));
    if (tl_json_count(times) > REQUESTS_MAX)
        status = tl_why_set(why, TL_ERR_LIMIT,
                            "SimpleFIN allows %u requests in 24 hours, and they are used up",
                            REQUESTS_MAX);
    else
        status = tl_connection_slot_write(feed->records, feed->name, SLOT_REQUESTS, times, why);
    tl_json_free(before);
    tl_json_free(times);
    return status;
}

void tl_simplefin_errors(char out[TL_SIMPLEFIN_ERRORS_TEXT], const struct tl_json *set)
{
    const struct tl_json *list = tl_json_get(set, "errlist");

    if (tl_json_count(list) == 0)
        list = tl_json_get(set, "errors");
    out[0] = '\0';
    for (size_t i = 0; i < tl_json_count(list); i++) {
        const struct tl_json *error = tl_json_at(list, i);
        const char *text = tl_json_chars(error);

        /* The protocol's own examples use both keys. */
        text = text != NULL ? text : tl_json_get_chars(error, "msg");
        text = text != NULL ? text : tl_json_get_str(error, "message");
        tl_shorten_more(out, TL_SIMPLEFIN_ERRORS_TEXT, "%s\"%s\"", i > 0 ? ", " : "", text);
    }
    for (char *at = out; *at != '\0'; at++)
        if ((unsigned char)*at < ' ' || (unsigned char)*at > '~')
            *at = '?';
}

/* Version 1 does not say which account an error is about; a recent balance then clears one. */
bool tl_simplefin_is_sound(const struct tl_json *set, const struct tl_json *account)
{
    const struct tl_json *list = tl_json_get(set, "errlist");

    TL_EACH_ITEM (error, list) {
        const char *of_account = tl_json_get_chars(error, "account_id");
        const char *of_bank = tl_json_get_chars(error, "conn_id");

        if (of_account != NULL ? tl_json_has_str(account, "id", of_account)
            : of_bank != NULL  ? tl_json_has_str(account, "conn_id", of_bank)
                               : !tl_json_has_str(error, "code", "gen.api"))
            return false;
    }
    return tl_json_count(list) > 0 || tl_json_count(tl_json_get(set, "errors")) == 0 ||
           tl_json_get_int(account, "balance-date") > tl_now_s() - TL_DAY_S;
}

static enum tl_status answer_check(uint16_t code, const struct tl_json *set, struct tl_why *why)
{
    char errors[TL_SIMPLEFIN_ERRORS_TEXT];

    tl_simplefin_errors(errors, set);
    if (code == 401 || code == 403)
        return tl_why_set(why, TL_ERR_REFUSED, "SimpleFIN has revoked the access");
    if (code == 402)
        return tl_why_set(why, TL_ERR_DENIED, "SimpleFIN asks for payment");
    if (code != 200 || !tl_json_is_array(tl_json_get(set, "accounts")))
        return tl_why_set(why, TL_ERR_UNREACHABLE,
                          "SimpleFIN answers with the code %u, and no accounts%s%s", code,
                          errors[0] != '\0' ? ": " : "", errors);
    return TL_OK;
}

enum tl_status tl_simplefin_get(const char *access, const char *query, uint32_t timeout_ms,
                                struct tl_json **set, struct tl_why *why)
{
    const size_t len = strlen(access);
    struct tl_http_response response = {.body = tl_buf(tl_mem_new(ANSWER_MAX, 1), ANSWER_MAX)};
    char url[TL_SIMPLEFIN_URL + 100u];
    enum tl_status status;

    TL_FORMAT(url, "%s%saccounts?%s", access, len > 0 && access[len - 1u] == '/' ? "" : "/", query);
    status = tl_http_send(
        &(struct tl_http_request){
            .url = url, .get = true, .timeout_ms = timeout_ms, .tells_date = true},
        &response, why);
    *set = status == TL_OK ? tl_exact_json_parse(tl_buf_bytes(&response.body)) : NULL;
    if (status == TL_OK)
        status = answer_check(response.code, *set, why);
    if (status != TL_OK) {
        tl_json_free(*set);
        *set = NULL;
    }
    tl_wipe(url, sizeof url);
    tl_mem_free_wiped(response.body.ptr, response.body.len);
    return status;
}

enum tl_status tl_simplefin_accounts(struct tl_bank_feed *feed, const char *query,
                                     struct tl_json **set, struct tl_why *why)
{
    enum tl_status status = request_count(feed, why);

    *set = NULL;
    if (status != TL_OK)
        return status;
    status = tl_simplefin_get(tl_json_get_str(feed->settings, "secret"), query,
                              TL_SIMPLEFIN_TIMEOUT_MS, set, why);
    if (status == TL_ERR_REFUSED)
        feed->advice = "make a new setup token at SimpleFIN, and connect again with it";
    if (status == TL_ERR_DENIED)
        feed->advice = "renew your subscription at SimpleFIN";
    return status;
}

const struct tl_json *tl_simplefin_account(const struct tl_json *set, const char *name)
{
    const struct tl_json *accounts = tl_json_get(set, "accounts");
    const struct tl_json *found = NULL;
    size_t count = 0;

    TL_EACH_ITEM (account, accounts)
        if (tl_json_has_str(account, "id", name) || tl_json_has_str(account, "name", name)) {
            found = account;
            count++;
        }
    return count == 1 ? found : NULL;
}
