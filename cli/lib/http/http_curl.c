/* Loads libcurl on first use, and runs one request on a handle of its own. */
#include "http_client.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/shared_library.h"

#include <curl/curl.h>
#include <pthread.h>
#include <string.h>
#include <strings.h>

/* clang-format off */
#define FUNCTIONS(X) \
    X(global_init) X(easy_init) X(easy_setopt) X(easy_perform) X(easy_getinfo) X(easy_strerror) \
    X(easy_cleanup) X(slist_append) X(slist_free_all)
/* clang-format on */

static struct {
#define POINTER(name) __typeof__(curl_##name) *(name);
    FUNCTIONS(POINTER)
} curl;

static enum tl_status load_status;
static struct tl_why load_why;

static void load_once(void)
{
#define ROW(name) {"curl_" #name, &curl.name},
    static const struct tl_shared_function functions[] = {FUNCTIONS(ROW)};
    const struct tl_shared_library library = {"curl", TL_LIBCURL_FILE, functions,
                                              sizeof functions / sizeof functions[0]};

    load_status = tl_shared_library_load(&library, &load_why);
    if (load_status == TL_OK && curl.global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
        load_status = tl_why_set(&load_why, TL_ERR_IO, "cannot initialize the curl library");
}

static enum tl_status load(struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, load_once) == 0);
    return load_status == TL_OK ? TL_OK : tl_why_set(why, load_status, "%s", load_why.text);
}

/* ---- the request ---- */

static enum tl_status check(const struct tl_http_request *request, struct tl_why *why)
{
    if (strncasecmp(request->url, "http://", 7) != 0 &&
        strncasecmp(request->url, "https://", 8) != 0)
        return tl_why_set(why, TL_ERR_USAGE, "the URL must begin with http:// or https://");
    if (request->timeout_ms == 0 || request->timeout_ms > INT32_MAX)
        return tl_why_set(why, TL_ERR_USAGE, "an HTTP request needs a timeout of 1 ms to 24 days");
    for (const char *const *header = request->headers; header != NULL && *header != NULL; header++)
        if (strpbrk(*header, "\r\n") != NULL || strchr(*header, ':') == NULL)
            return tl_why_set(why, TL_ERR_USAGE, "an HTTP header must be one line, 'Name: value'");
    return TL_OK;
}

static struct curl_slist *add_header(struct curl_slist *list, const char *header)
{
    list = curl.slist_append(list, header);
    if (list == NULL)
        tl_mem_out();
    return list;
}

/* A header without a value removes libcurl's own: a form's content type, and 100-continue. */
static struct curl_slist *headers_of(const struct tl_http_request *request)
{
    struct curl_slist *list = NULL;

    for (const char *const *header = request->headers; header != NULL && *header != NULL; header++)
        list = add_header(list, *header);
    return add_header(add_header(list, "Content-Type:"), "Expect:");
}

static size_t on_body(char *data, size_t size, size_t count, void *host)
{
    struct tl_buf *body = host;

    tl_buf_put(body, data, size * count);
    return body->full ? 0 : size * count;
}

#define SET(option, value) (curl.easy_setopt(handle, CURLOPT_##option, value) == CURLE_OK)

/* An empty proxy overrides http_proxy and the like. */
static bool set_limits(CURL *handle, const struct tl_http_request *request)
{
    return SET(PROTOCOLS_STR, "http,https") && SET(FOLLOWLOCATION, 0L) && SET(PROXY, "") &&
           SET(NOSIGNAL, 1L) && SET(TIMEOUT_MS, (long)request->timeout_ms) &&
           SET(SSL_VERIFYPEER, 1L) && SET(SSL_VERIFYHOST, 2L) &&
           SET(SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) &&
           (request->ca_file == NULL ||
            (SET(CAINFO, request->ca_file) && SET(CAPATH, (const char *)NULL)));
}

/* Without POSTFIELDS, libcurl would read the body from standard input. */
static bool set_body(CURL *handle, struct tl_bytes body)
{
    return SET(POSTFIELDSIZE_LARGE, (curl_off_t)body.len) &&
           SET(POSTFIELDS, body.len > 0 ? (const char *)body.ptr : "");
}

static CURLcode exchange(CURL *handle, const struct tl_http_request *request,
                         struct tl_http_response *response)
{
    struct curl_slist *headers = headers_of(request);
    CURLcode result = CURLE_NOT_BUILT_IN;
    long code = 0;
    long sent_bytes = 0;

    if (set_limits(handle, request) && SET(URL, request->url) && SET(HTTPHEADER, headers) &&
        SET(WRITEFUNCTION, on_body) && SET(WRITEDATA, &response->body) &&
        (request->get || set_body(handle, request->body)))
        result = curl.easy_perform(handle);
    if (curl.easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &code) == CURLE_OK)
        response->code = (uint16_t)code;
    response->sent =
        curl.easy_getinfo(handle, CURLINFO_REQUEST_SIZE, &sent_bytes) != CURLE_OK || sent_bytes > 0;
    curl.slist_free_all(headers);
    return result;
}

/* ---- failures ---- */

static enum tl_status status_of(CURLcode result)
{
    static const struct {
        CURLcode result;
        enum tl_status status;
    } known[] = {{CURLE_OPERATION_TIMEDOUT, TL_ERR_TIMEOUT},
                 {CURLE_URL_MALFORMAT, TL_ERR_USAGE},
                 {CURLE_SSL_CACERT_BADFILE, TL_ERR_USAGE},
                 {CURLE_UNSUPPORTED_PROTOCOL, TL_ERR_ENCODING}, /* a reply without a status line */
                 {CURLE_WEIRD_SERVER_REPLY, TL_ERR_ENCODING},
                 {CURLE_BAD_CONTENT_ENCODING, TL_ERR_ENCODING},
                 {CURLE_PARTIAL_FILE, TL_ERR_ENCODING},
                 {CURLE_NOT_BUILT_IN, TL_ERR_IO}};

    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        if (known[i].result == result)
            return known[i].status;
    return TL_ERR_UNREACHABLE;
}

/* Host and port, without a user and password before them. */
static struct tl_bytes host_of(const char *url)
{
    const char *start = strstr(url, "://") + 3;
    const char *end = start + strcspn(start, "/?#");

    for (const char *at = start; at < end; at++)
        if (*at == '@')
            start = at + 1;
    return tl_bytes(start, (size_t)(end - start));
}

static enum tl_status failed(CURLcode result, const char *url,
                             const struct tl_http_response *response, struct tl_why *why)
{
    const struct tl_bytes host = host_of(url);

    if (response->body.full)
        return tl_why_set(why, TL_ERR_LIMIT, "the response from %.*s is longer than %zu bytes",
                          (int)host.len, (const char *)host.ptr, response->body.cap);
    /* libcurl reports malformed chunks as a failure to receive. */
    return tl_why_set(why,
                      result == CURLE_RECV_ERROR && response->code != 0 ? TL_ERR_ENCODING
                                                                        : status_of(result),
                      "the request to %.*s failed: %s", (int)host.len, (const char *)host.ptr,
                      curl.easy_strerror(result));
}

enum tl_status tl_http_send(const struct tl_http_request *request,
                            struct tl_http_response *response, struct tl_why *why)
{
    enum tl_status status = check(request, why);
    CURLcode result;
    CURL *handle;

    *response = (struct tl_http_response){.body = tl_buf(response->body.ptr, response->body.cap)};
    if (status == TL_OK)
        status = load(why);
    if (status != TL_OK)
        return status;
    handle = curl.easy_init();
    if (handle == NULL)
        tl_mem_out();
    result = exchange(handle, request, response);
    curl.easy_cleanup(handle);
    return result == CURLE_OK ? TL_OK : failed(result, request->url, response, why);
}
