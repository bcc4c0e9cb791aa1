/* Runs one HTTP request on a handle of its own. */
#include "http_client.h"

#include "base/mem.h"
#include "base/url.h"
#include "curl_library.h"
#include "outside_dates.h"

#include "tl/entry.h"

#include <strings.h>

/* What the response's headers say of the time. */
struct response_reader {
    const struct tl_http_request *request;
    int64_t date_s; /* 0 or less: nothing */
    bool cached;
};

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
    list = tl_curl.slist_append(list, header);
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

/* Without POSTFIELDS, libcurl would read the body from standard input. */
static bool set_body(CURL *handle, struct tl_bytes body)
{
    return TL_CURL_SET(POSTFIELDSIZE_LARGE, (curl_off_t)body.len) &&
           TL_CURL_SET(POSTFIELDS, body.len > 0 ? (const char *)body.ptr : "");
}

static int on_progress(void *host, curl_off_t to_read, curl_off_t read, curl_off_t to_send,
                       curl_off_t sent)
{
    const struct tl_http_request *request = host;

    (void)to_read;
    (void)read;
    (void)to_send;
    (void)sent;
    return request->go_on(request->host) ? 0 : 1;
}

static bool set_progress(CURL *handle, const struct tl_http_request *request)
{
    return request->go_on == NULL ||
           (TL_CURL_SET(XFERINFOFUNCTION, on_progress) && TL_CURL_SET(XFERINFODATA, request) &&
            TL_CURL_SET(NOPROGRESS, 0L));
}

static void time_hear(struct response_reader *hearing, struct tl_bytes name, struct tl_bytes value)
{
    char text[64];

    if (name.len == 3 && strncasecmp((const char *)name.ptr, "age", 3) == 0)
        hearing->cached = !tl_bytes_eq(value, tl_bytes_str("0"));
    if (name.len != 4 || strncasecmp((const char *)name.ptr, "date", 4) != 0 ||
        value.len >= sizeof text)
        return;
    TL_FORMAT(text, "%.*s", (int)value.len, (const char *)value.ptr);
    hearing->date_s = tl_curl.getdate(text, NULL);
}

static size_t on_header(char *line, size_t size, size_t count, void *host)
{
    struct response_reader *hearing = host;
    const struct tl_http_request *request = hearing->request;
    const char *colon = memchr(line, ':', size * count);
    const char *end = line + size * count;
    const char *value;

    if (colon == NULL)
        return size * count;
    for (value = colon + 1; value < end && (*value == ' ' || *value == '\t');)
        value++;
    while (end > value && (unsigned char)end[-1] <= ' ')
        end--;
    const struct tl_bytes name = tl_bytes(line, (size_t)(colon - line));
    const struct tl_bytes text = tl_bytes(value, (size_t)(end - value));

    time_hear(hearing, name, text);
    if (request->on_header != NULL)
        request->on_header(request->host, name, text);
    return size * count;
}

static bool set_extras(CURL *handle, struct response_reader *hearing)
{
    const char *method = hearing->request->method;

    return (method == NULL || TL_CURL_SET(CUSTOMREQUEST, method)) &&
           TL_CURL_SET(HEADERFUNCTION, on_header) && TL_CURL_SET(HEADERDATA, hearing);
}

static uint32_t retry_after_s(CURL *handle)
{
    curl_off_t seconds = 0;

    if (tl_curl.easy_getinfo(handle, CURLINFO_RETRY_AFTER, &seconds) != CURLE_OK || seconds < 0)
        return 0;
    return seconds < INT32_MAX ? (uint32_t)seconds : INT32_MAX;
}

static CURLcode exchange(CURL *handle, struct response_reader *hearing,
                         struct tl_http_response *response)
{
    const struct tl_http_request *request = hearing->request;
    struct curl_slist *headers = headers_of(request);
    CURLcode result = CURLE_NOT_BUILT_IN;
    long code = 0;
    long sent_bytes = 0;

    if (tl_curl_confine(handle, "http,https") && tl_curl_verify(handle, request->ca_file) &&
        TL_CURL_SET(TIMEOUT_MS, (long)request->timeout_ms) && TL_CURL_SET(URL, request->url) &&
        TL_CURL_SET(HTTPHEADER, headers) && TL_CURL_SET(WRITEFUNCTION, tl_curl_fill) &&
        TL_CURL_SET(WRITEDATA, &response->body) && set_progress(handle, request) &&
        set_extras(handle, hearing) && (request->get || set_body(handle, request->body)))
        result = tl_curl.easy_perform(handle);
    if (tl_curl.easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &code) == CURLE_OK)
        response->code = (uint16_t)code;
    response->sent = tl_curl.easy_getinfo(handle, CURLINFO_REQUEST_SIZE, &sent_bytes) != CURLE_OK ||
                     sent_bytes > 0;
    response->retry_after_s = retry_after_s(handle);
    tl_curl.slist_free_all(headers);
    return result;
}

/* ---- failures ---- */

static enum tl_status status_of(CURLcode result)
{
    static const struct {
        CURLcode result;
        enum tl_status status;
    } known[] = {{CURLE_OPERATION_TIMEDOUT, TL_ERR_TIMEOUT},
                 {CURLE_ABORTED_BY_CALLBACK, TL_ERR_TIMEOUT},
                 {CURLE_URL_MALFORMAT, TL_ERR_USAGE},
                 {CURLE_SSL_CACERT_BADFILE, TL_ERR_USAGE},
                 {CURLE_UNSUPPORTED_PROTOCOL, TL_ERR_ENCODING}, /* a reply without a status line */
                 {CURLE_WEIRD_SERVER_REPLY, TL_ERR_ENCODING},
                 {CURLE_BAD_CONTENT_ENCODING, TL_ERR_ENCODING},
                 {CURLE_PARTIAL_FILE, TL_ERR_ENCODING},
                 {CURLE_NOT_BUILT_IN, TL_ERR_IO}};

    for (size_t i = 0; i < TL_COUNT(known); i++)
        if (known[i].result == result)
            return known[i].status;
    return TL_ERR_UNREACHABLE;
}

static enum tl_status failed(CURLcode result, const char *url,
                             const struct tl_http_response *response, struct tl_why *why)
{
    const struct tl_bytes host = tl_server_of(url);

    if (response->body.full)
        return tl_why_set(why, TL_ERR_LIMIT, "the response from %.*s is longer than %zu bytes",
                          (int)host.len, (const char *)host.ptr, response->body.cap);
    /* libcurl reports malformed chunks as a failure to receive. */
    return tl_why_set(why,
                      result == CURLE_RECV_ERROR && response->code != 0 ? TL_ERR_ENCODING
                                                                        : status_of(result),
                      "the request to %.*s failed: %s", (int)host.len, (const char *)host.ptr,
                      tl_curl_cause(result));
}

/* A server on this machine shares our clock, and a cache repeats an old date. */
static void date_pass_on(CURL *handle, const struct response_reader *hearing)
{
    const char *url = hearing->request->url;
    const struct tl_bytes host = tl_server_of(url);
    char server[TL_OUTSIDE_SERVER_TEXT];
    const char *theirs = NULL;
    const char *ours = NULL;

    if (!hearing->request->tells_date || hearing->cached || hearing->date_s <= 0 ||
        hearing->date_s > (int64_t)TL_DATE_MAX * TL_DAY_S ||
        tl_curl.easy_getinfo(handle, CURLINFO_PRIMARY_IP, &theirs) != CURLE_OK ||
        tl_curl.easy_getinfo(handle, CURLINFO_LOCAL_IP, &ours) != CURLE_OK || theirs == NULL ||
        ours == NULL || strcmp(theirs, ours) == 0 || tl_address_is_own(theirs))
        return;
    if (snprintf(server, sizeof server, "%s://%.*s", url[4] == ':' ? "http" : "https",
                 (int)host.len, (const char *)host.ptr) < (int)sizeof server)
        tl_outside_date_heard(server, hearing->date_s);
}

enum tl_status tl_http_send(const struct tl_http_request *request,
                            struct tl_http_response *response, struct tl_why *why)
{
    struct response_reader hearing = {.request = request};
    enum tl_status status = check(request, why);
    CURLcode result;
    CURL *handle;

    *response = (struct tl_http_response){.body = tl_buf(response->body.ptr, response->body.cap)};
    if (status == TL_OK)
        status = tl_curl_load(why);
    if (status != TL_OK)
        return status;
    handle = tl_curl_handle_new();
    result = exchange(handle, &hearing, response);
    date_pass_on(handle, &hearing);
    tl_curl.easy_cleanup(handle);
    return result == CURLE_OK ? TL_OK : failed(result, request->url, response, why);
}
