/* Asks the token server, and judges its answer (RFC 6749, section 5). */
#include "parts.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/today.h"
#include "fields/fields.h"
#include "http/http_client.h"

#include "tl/base64.h"
#include "tl/clock.h"

#include <strings.h>

#define ANSWER_MAX (64u << 10)
#define TIMEOUT_MS 20000u
#define TRIES      3u
#define PAUSE_MS   300u
#define USUAL_S    3600
#define LONGEST_S  (366 * 86400)

/* A server's text can repeat what it was sent, so only these words are shown. */
const char *tl_oauth_error_name(const char *error)
{
    static const char *const names[] = {
        "access_denied",       "admin_policy_enforced",  "consent_required",
        "deleted_client",      "interaction_required",   "invalid_client",
        "invalid_grant",       "invalid_request",        "invalid_scope",
        "login_required",      "server_error",           "temporarily_unavailable",
        "unauthorized_client", "unsupported_grant_type", "unsupported_response_type"};

    for (size_t i = 0; i < TL_COUNT(names); i++)
        if (strcmp(names[i], error) == 0)
            return names[i];
    return "unknown error";
}

static bool may_pass(uint16_t code)
{
    return code >= 500 || code == 429 || code == 408;
}

/* The header of a client's login, whose two parts are encoded as in a form (section 2.3.1). */
static char *basic_login(const char *id, const char *secret)
{
    static const char start[] = "Authorization: Basic ";
    char *pair = tl_query_write("", &(struct tl_query_pair){id, secret}, 1);
    const size_t cap = sizeof start + 2u * strlen(pair) + 4u;
    struct tl_buf out = tl_buf(tl_mem_new(cap, 1), cap);

    pair[strcspn(pair, "=")] = ':';
    tl_buf_put(&out, start, strlen(start));
    tl_base64_write(&out, tl_bytes_str(pair));
    tl_mem_free_secret(pair);
    return (char *)out.ptr;
}

/* `login` is a header, or NULL. */
static enum tl_status post(const struct tl_oauth_app *app, const char *login, const char *form,
                           struct tl_http_response *response, struct tl_why *why)
{
    const char *const headers[] = {"Content-Type: application/x-www-form-urlencoded",
                                   "Accept: application/json", login, NULL};
    const struct tl_http_request request = {.url = app->token_url,
                                            .body = tl_bytes_str(form),
                                            .headers = headers,
                                            .ca_file = app->ca_file,
                                            .tells_date = true,
                                            .timeout_ms = TIMEOUT_MS};

    for (unsigned tries = 1;; tries++) {
        enum tl_status status = tl_http_send(&request, response, why);

        if (status == TL_OK && may_pass(response->code))
            status = tl_why_set(why, TL_ERR_UNREACHABLE, "it answered %u", response->code);
        if (status == TL_OK || status == TL_ERR_USAGE || status == TL_ERR_IO)
            return status;
        if (tries == TRIES || response->retry_after_s > 1)
            return tl_why_wrap(why, TL_ERR_UNREACHABLE, "the sign-in server is not available");
        tl_clock_sleep_ms((response->retry_after_s == 1 ? 1000u : PAUSE_MS) * tries);
    }
}

static enum tl_status refusal(uint16_t code, const struct tl_json *answer, struct tl_why *why)
{
    const char *error = tl_oauth_error_name(tl_json_get_str(answer, "error"));
    int64_t number = 0;
    TL_EMPTY_TEXT(cause);

    /* Microsoft's number is what its help pages are found by. */
    if (tl_json_number(tl_json_at(tl_json_get(answer, "error_codes"), 0), &number))
        tl_text_set(&cause, "%s, AADSTS%" PRId64, error, number);
    else
        tl_text_set(&cause, "%s", error);
    if (tl_json_get(answer, "error") == NULL)
        return tl_why_set(why, TL_ERR_UNREACHABLE,
                          "the sign-in server answered %u without a usable token", code);
    if (strcmp(error, "invalid_grant") == 0 || strstr(error, "_required") != NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "the sign-in is not valid (%s)", cause);
    return tl_why_set(why, TL_ERR_DENIED,
                      "the application is refused (%s); check its registration, ID and secret",
                      cause);
}

/* It goes into headers and logins, where a control character would end it. */
static bool is_token(const char *text)
{
    return text[0] != '\0' && tl_is_printable(text);
}

/* Some servers write the number as a text. */
static int64_t lifetime_s(const struct tl_json *answer)
{
    const char *text = tl_json_get_chars(answer, "expires_in");
    const int64_t seconds =
        text != NULL ? strtoll(text, NULL, 10) : tl_json_get_int_or(answer, "expires_in", USUAL_S);

    return seconds < 0 ? 0 : seconds > LONGEST_S ? LONGEST_S : seconds;
}

/* Google states an end for an application that is in testing, and for access that a person limited.
 */
static void end_take(const struct tl_json *answer, struct tl_json *tokens)
{
    const int64_t seconds = tl_json_get_int(answer, "refresh_token_expires_in");

    if (seconds > 0 && seconds <= INT32_MAX)
        tl_json_set_int(tokens, "ends_s", tl_now_s() + seconds);
    else if (tl_json_get(answer, "refresh_token") != NULL)
        tl_json_set_int(tokens, "ends_s", 0);
}

static enum tl_status answer_take(const struct tl_oauth_app *app,
                                  const struct tl_http_response *response, struct tl_json *tokens,
                                  struct tl_why *why)
{
    struct tl_json *answer = tl_json_try(tl_buf_bytes(&response->body));
    const char *type = tl_json_get_chars(answer, "token_type");
    enum tl_status status = TL_OK;

    if (response->code == 200 && is_token(tl_json_get_str(answer, "access_token")) &&
        (type == NULL || strcasecmp(type, "bearer") == 0)) {
        tl_json_set_str(tokens, "access", tl_json_get_str(answer, "access_token"));
        tl_json_set_int(tokens, "expires_s", tl_now_s() + lifetime_s(answer));
        end_take(answer, tokens);
        if (app->identifies)
            tl_json_set_str(tokens, "id", tl_json_get_str(answer, "id_token"));
        if (is_token(tl_json_get_str(answer, "refresh_token")))
            tl_json_set_str(tokens, "refresh", tl_json_get_str(answer, "refresh_token"));
    } else {
        status = refusal(response->code, answer, why);
    }
    tl_json_free(answer);
    return status;
}

enum tl_status tl_oauth_grant(const struct tl_oauth_app *app, const struct tl_query_pair *pairs,
                              size_t count, struct tl_json *tokens, struct tl_why *why)
{
    struct tl_file_bytes secret = {NULL, 0};
    struct tl_http_response response = {.code = 0};
    enum tl_status status =
        app->secret_file != NULL ? tl_secret_read(app->secret_file, &secret, why) : TL_OK;
    const struct tl_query_pair client[] = {
        {"client_id", app->client_id},
        {"client_secret", app->secret != NULL ? app->secret : secret.text}};
    const bool basic = app->basic && client[1].value != NULL;
    char *login;
    char *start;
    char *form;

    if (status != TL_OK)
        return status;
    login = basic ? basic_login(client[0].value, client[1].value) : NULL;
    start = tl_query_write("", client, basic ? 0 : 2);
    form = tl_query_write(start, pairs, count);
    response.body = tl_buf(tl_mem_new(ANSWER_MAX, 1), ANSWER_MAX);
    status = post(app, login, form, &response, why);
    if (status == TL_OK)
        status = answer_take(app, &response, tokens, why);
    tl_mem_free_wiped(response.body.ptr, ANSWER_MAX);
    tl_mem_free_secret(form);
    tl_mem_free_secret(start);
    tl_mem_free_secret(login);
    tl_file_bytes_free(&secret);
    return status;
}
