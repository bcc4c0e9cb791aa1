/* Makes a connector's requests: signs in, repeats what may be repeated, and obeys rate limits. */
#include "books_session.h"

#include "connector.h"
#include "exact_json.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/url.h"
#include "http/http_client.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <glib.h>
#include <strings.h>

#define ANSWER_MAX    (64u << 20)
#define TIMEOUT_MS    120000u
#define TRIES         4u
#define PAUSE_MS      250u
#define WAIT_MAX_S    65u /* for a limit by the minute; a longer one ends the poll */
#define HEADERS_MAX   8u
#define REDIRECTS_MAX 4u
#define URL_MAX       4096u

/* One request with its repeats. */
struct exchange {
    struct tl_books_session *session;
    struct tl_http_request request;
    struct tl_http_response response;
    bool writes;
    char location[URL_MAX];
};

static bool is_named(struct tl_bytes name, const char *wanted)
{
    return name.len == strlen(wanted) && strncasecmp((const char *)name.ptr, wanted, name.len) == 0;
}

static void on_header(void *host, struct tl_bytes name, struct tl_bytes value)
{
    struct exchange *exchange = host;

    if (is_named(name, "date") && exchange->session->first_answer_s == 0)
        exchange->session->first_answer_s = tl_header_time_s(value);
    if (is_named(name, "location") && value.len < URL_MAX)
        TL_FORMAT_INTO(exchange->location, URL_MAX, "%.*s", (int)value.len,
                       (const char *)value.ptr);
}

static struct exchange *exchange_new(struct tl_books_session *session, const char *url)
{
    struct exchange *exchange = tl_mem_new(1, sizeof *exchange);

    exchange->session = session;
    exchange->request = (struct tl_http_request){.url = url,
                                                 .get = true,
                                                 .ca_file = session->ca_file,
                                                 .timeout_ms = TIMEOUT_MS,
                                                 .on_header = on_header,
                                                 .host = exchange};
    exchange->response.body = tl_buf(tl_mem_reserve(ANSWER_MAX), ANSWER_MAX);
    return exchange;
}

static void exchange_free(struct exchange *exchange)
{
    tl_mem_release(exchange->response.body.ptr, ANSWER_MAX);
    tl_mem_free(exchange);
}

/* A vendor that answers 429 has not carried out the request. */
static bool may_repeat(const struct exchange *exchange)
{
    const struct tl_http_response *response = &exchange->response;

    return response->retry_after_s <= WAIT_MAX_S &&
           (!exchange->writes || !response->sent || response->code == 429);
}

static enum tl_status exchange_run(struct exchange *exchange, struct tl_why *why)
{
    struct tl_books_session *session = exchange->session;
    struct tl_http_response *response = &exchange->response;

    for (unsigned tries = 1;; tries++) {
        enum tl_status status = tl_http_send(&exchange->request, response, why);
        const bool timed_out = status == TL_ERR_TIMEOUT;

        session->requests++;
        if (status == TL_OK && response->code == 429)
            status = tl_why_set(why, TL_ERR_UNREACHABLE, "its limit of requests is used up");
        else if (status == TL_OK && (response->code >= 500 || response->code == 408))
            status = tl_why_set(why, TL_ERR_UNREACHABLE, "it answered %u", response->code);
        if (status == TL_OK || status == TL_ERR_USAGE || status == TL_ERR_IO ||
            status == TL_ERR_LIMIT)
            return status;
        if (tries == TRIES || timed_out || !may_repeat(exchange)) {
            session->resume_s = tl_now_s() + response->retry_after_s;
            return tl_why_wrap(why, TL_ERR_UNREACHABLE, "%s is not available",
                               session->connector->title);
        }
        tl_clock_sleep_ms(response->retry_after_s > 0 ? response->retry_after_s * 1000u
                                                      : PAUSE_MS * tries);
    }
}

static size_t pairs_count(const struct tl_query_pair *pairs)
{
    size_t count = 0;

    while (pairs != NULL && pairs[count].name != NULL)
        count++;
    return count;
}

/* NULL: the call is a GET. */
static char *body_of(const struct tl_books_call *call)
{
    if (call->json != NULL)
        return tl_exact_json_dump(call->json, call->numbers);
    return call->form != NULL ? tl_query_write("", call->form, pairs_count(call->form)) : NULL;
}

static enum tl_status send_as(struct exchange *exchange, const struct tl_books_call *call,
                              const char *bearer, struct tl_why *why)
{
    char *authorization = call->authorization != NULL
                              ? g_strconcat("Authorization: ", call->authorization, NULL)
                              : g_strconcat("Authorization: Bearer ", bearer, NULL);
    TL_TEXT(accept, "Accept: %s", call->accept != NULL ? call->accept : "application/json");
    const char *headers[HEADERS_MAX + 4u] = {authorization, accept};
    size_t count = 2;
    enum tl_status status;

    if (!exchange->request.get)
        headers[count++] = call->json != NULL ? "Content-Type: application/json"
                                              : "Content-Type: application/x-www-form-urlencoded";
    for (size_t i = 0; call->headers != NULL && call->headers[i] != NULL; i++) {
        TL_CHECK(i < HEADERS_MAX);
        headers[count++] = call->headers[i];
    }
    exchange->request.headers = headers;
    status = exchange_run(exchange, why);
    exchange->request.headers = NULL;
    tl_mem_free_secret(authorization);
    return status;
}

/* A token can end before its time, so a refused one is renewed once. */
static enum tl_status send_with_token(struct exchange *exchange, const struct tl_books_call *call,
                                      struct tl_why *why)
{
    const struct tl_oauth_app *app = exchange->session->oauth;
    char *token = NULL;
    char *renewed = NULL;
    enum tl_status status = tl_oauth_token(app, NULL, &token, why);

    if (status == TL_OK)
        status = send_as(exchange, call, token, why);
    if (status == TL_OK && exchange->response.code == 401) {
        status = tl_oauth_token(app, token, &renewed, why);
        if (status == TL_OK)
            status = send_as(exchange, call, renewed, why);
    }
    tl_mem_free_secret(token);
    tl_mem_free_secret(renewed);
    return status;
}

static void bytes_take(const struct tl_http_response *response, struct tl_books_answer *answer)
{
    answer->bytes = (uint8_t *)tl_mem_copy((const char *)response->body.ptr, response->body.len);
    answer->len = response->body.len;
}

enum tl_status tl_books_denied(const struct tl_books_session *session, bool writes,
                               const char *what, struct tl_why *why)
{
    static const char *const remedies[] = {
        [TL_BOOKS_OAUTH] = "sign in again as a user who has that right",
        [TL_BOOKS_KEY] = "give the key that permission",
        [TL_BOOKS_PASSWORD] = "check that the user is in the group Account, or Accounting"};

    return tl_why_set(why, TL_ERR_DENIED, "%s denies access to %s %s; %s",
                      session->connector->title, writes ? "write" : "read", what,
                      remedies[session->connector->sign_in]);
}

static enum tl_status answer_take(const struct exchange *exchange, const struct tl_books_call *call,
                                  struct tl_books_answer *answer, struct tl_why *why)
{
    const struct tl_http_response *response = &exchange->response;
    const char *title = exchange->session->connector->title;
    const char *what = call->what != NULL ? call->what : call->path;

    answer->code = response->code;
    if (response->code == 401)
        return tl_why_set(why, TL_ERR_REFUSED, "%s no longer accepts the sign-in (for %s)", title,
                          what);
    if (response->code == 403)
        return tl_books_denied(exchange->session, call->writes, what, why);
    if (call->accept != NULL && response->code == 200) {
        bytes_take(response, answer);
        return TL_OK;
    }
    answer->json = tl_exact_json_parse(tl_buf_bytes(&response->body));
    if (answer->json == NULL && response->code < 400 && response->code != 304)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "%s answered %u with something other than JSON; check the address", title,
                          response->code);
    return TL_OK;
}

enum tl_status tl_books_call(struct tl_books_session *session, const struct tl_books_call *call,
                             struct tl_books_answer *answer, struct tl_why *why)
{
    TL_TEXT(start, "%s%s%s", session->address, call->path, pairs_count(call->query) > 0 ? "?" : "");
    char *url = tl_query_write(start, call->query, pairs_count(call->query));
    char *body = body_of(call);
    struct exchange *exchange = exchange_new(session, url);
    enum tl_status status;

    *answer = (struct tl_books_answer){.code = 0};
    exchange->writes = call->writes;
    exchange->request.tells_date = true;
    if (body != NULL) {
        exchange->request.get = false;
        exchange->request.method = call->method;
        exchange->request.body = tl_bytes_str(body);
    }
    if (!tl_url_is_safe(url))
        status = tl_why_field(why, TL_ERR_USAGE, "address", "the address must begin with https://");
    else if (session->oauth != NULL && call->authorization == NULL)
        status = send_with_token(exchange, call, why);
    else
        status = send_as(exchange, call, session->secret != NULL ? session->secret : "", why);
    if (status == TL_OK)
        status = answer_take(exchange, call, answer, why);
    exchange_free(exchange);
    tl_mem_free_secret(body);
    tl_mem_free_secret(url);
    return status;
}

static bool may_download(const struct tl_books_session *session, const char *url)
{
    return tl_url_is_safe(url) &&
           (strncasecmp(url, "https://", 8) == 0 ||
            (strncasecmp(session->address, "http://", 7) == 0 &&
             tl_bytes_eq(tl_server_of(url), tl_server_of(session->address))));
}

enum tl_status tl_books_download(struct tl_books_session *session, const char *url,
                                 struct tl_books_answer *answer, struct tl_why *why)
{
    char now[URL_MAX] = "";
    struct exchange *exchange = exchange_new(session, now);
    enum tl_status status = TL_OK;

    *answer = (struct tl_books_answer){.code = 0};
    if (!tl_fits(exchange->location, URL_MAX, "%s", url))
        status = tl_why_set(why, TL_ERR_ENCODING, "the books sent a link that is too long");
    for (unsigned hops = 0; status == TL_OK && hops <= REDIRECTS_MAX; hops++) {
        memcpy(now, exchange->location, URL_MAX);
        exchange->location[0] = '\0';
        status = may_download(session, now)
                     ? exchange_run(exchange, why)
                     : tl_why_set(why, TL_ERR_ENCODING, "%s gave a file's address without https://",
                                  session->connector->title);
        answer->code = exchange->response.code;
        if (answer->code / 100 != 3)
            break;
    }
    if (status == TL_OK && answer->code != 200)
        status = tl_books_unexpected(session, answer, NULL, why);
    if (status == TL_OK)
        bytes_take(&exchange->response, answer);
    exchange_free(exchange);
    return status;
}

void tl_books_answer_free(struct tl_books_answer *answer)
{
    tl_json_free(answer->json);
    tl_mem_free(answer->bytes);
    *answer = (struct tl_books_answer){.code = 0};
}

enum tl_status tl_books_unexpected(const struct tl_books_session *session,
                                   const struct tl_books_answer *answer, const char *code,
                                   struct tl_why *why)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";
    const bool shown = code != NULL && code[0] != '\0' && strlen(code) <= 40 &&
                       code[strspn(code, allowed)] == '\0';

    return tl_why_set(why, TL_ERR_ENCODING, "%s sent an unexpected answer (HTTP %u%s%s)",
                      session->connector->title, answer->code, shown ? ", error " : "",
                      shown ? code : "");
}

static struct tl_books_record set_aside(const struct tl_books_record *record, const char *fault)
{
    struct tl_books_record aside = tl_books_record_of(record->kind, record->id);

    aside.state = TL_BOOKS_UNREADABLE;
    aside.fault = fault;
    aside.number = record->number;
    aside.customer_id = tl_books_is_id(record->customer_id) ? record->customer_id : NULL;
    aside.shares = record->shares;
    return aside;
}

enum tl_status tl_books_found(struct tl_books_session *session,
                              const struct tl_books_record *record, struct tl_why *why)
{
    const char *fault = record->fault != NULL && record->fault[0] != '\0'
                            ? record->fault
                            : tl_books_record_fault(record);
    const struct tl_books_record found = fault != NULL ? set_aside(record, fault) : *record;

    if (!tl_books_is_id(record->id))
        return tl_why_set(why, TL_ERR_ENCODING, "the books sent a %s without a usable id",
                          tl_books_kind_word(record->kind));
    if (session->found == NULL)
        session->found = tl_json_array();
    tl_json_add(session->found, tl_books_record_write(&found));
    return TL_OK;
}

struct tl_json *tl_books_notes(struct tl_books_session *session)
{
    if (session->notes == NULL)
        session->notes = tl_json_object();
    return session->notes;
}

void tl_books_session_fini(struct tl_books_session *session)
{
    tl_json_free(session->notes);
    tl_json_free(session->found);
    session->notes = NULL;
    session->found = NULL;
}
