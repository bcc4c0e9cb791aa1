/* Runs one GET on a handle of its own, and reads the certificate's dates. */
#include "site_probe.h"

#include "base/mem.h"
#include "curl_library.h"

#include "tl/bytes.h"

#include <strings.h>

#define PAGE_BYTES ((size_t)256 << 10)

static size_t on_body(char *data, size_t size, size_t count, void *host)
{
    tl_buf_put(host, data, size * count);
    return size * count;
}

static size_t on_header(char *line, size_t size, size_t count, void *host)
{
    static const char name[] = "Strict-Transport-Security:";
    struct tl_site_answer *answer = host;

    if (size * count > strlen(name) && strncasecmp(line, name, strlen(name)) == 0)
        answer->has_hsts = true;
    return size * count;
}

/* The first certificate is the site's own.  Each TLS library words a date in its own way. */
static int64_t date_of(const struct curl_certinfo *chain, const char *label)
{
    for (const struct curl_slist *at = chain->certinfo[0]; at != NULL; at = at->next)
        if (strncasecmp(at->data, label, strlen(label)) == 0) {
            const time_t time_s = tl_curl.getdate(at->data + strlen(label), NULL);

            return time_s > 0 ? (int64_t)time_s : 0;
        }
    return 0;
}

static void facts_read(CURL *handle, struct tl_site_answer *answer)
{
    struct curl_certinfo *chain = NULL;
    long code = 0;

    if (tl_curl.easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &code) == CURLE_OK)
        answer->code = (uint16_t)code;
    if (tl_curl.easy_getinfo(handle, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain == NULL ||
        chain->num_of_certs < 1)
        return;
    answer->valid_from_s = date_of(chain, "Start date:");
    answer->valid_until_s = date_of(chain, "Expire date:");
}

static bool options_set(CURL *handle, const struct tl_site_question *question)
{
    return tl_curl_confine(handle, "http,https") && tl_curl_verify(handle, question->ca_file) &&
           TL_CURL_SET(TIMEOUT_MS, (long)question->timeout_ms) && TL_CURL_SET(CERTINFO, 1L) &&
           TL_CURL_SET(URL, question->url);
}

static enum tl_probe_end end_of(CURLcode result)
{
    static const struct {
        CURLcode result;
        enum tl_probe_end end;
    } known[] = {{CURLE_OK, TL_PROBE_ANSWERED},
                 {CURLE_NOT_BUILT_IN, TL_PROBE_NOT_TRIED},
                 {CURLE_URL_MALFORMAT, TL_PROBE_NOT_TRIED},
                 {CURLE_SSL_CACERT_BADFILE, TL_PROBE_NOT_TRIED},
                 {CURLE_COULDNT_RESOLVE_HOST, TL_PROBE_NO_NAME},
                 {CURLE_SSL_CONNECT_ERROR, TL_PROBE_NO_TLS},
                 {CURLE_PEER_FAILED_VERIFICATION, TL_PROBE_NOT_TRUSTED}};

    for (size_t i = 0; i < TL_COUNT(known); i++)
        if (known[i].result == result)
            return known[i].end;
    return TL_PROBE_NO_CONNECTION;
}

void tl_site_probe(const struct tl_site_question *question, struct tl_site_answer *answer)
{
    struct tl_why why = {0};
    CURLcode result = CURLE_NOT_BUILT_IN;
    CURL *handle;
    struct tl_buf page;

    *answer = (struct tl_site_answer){.end = TL_PROBE_NOT_TRIED};
    if (tl_curl_load(&why) != TL_OK) {
        TL_SHORTEN(answer->cause, "%s", why.text);
        return;
    }
    handle = tl_curl_handle_new();
    page = tl_buf(tl_mem_new(PAGE_BYTES + 1u, 1), PAGE_BYTES);
    if (options_set(handle, question) && TL_CURL_SET(WRITEFUNCTION, on_body) &&
        TL_CURL_SET(WRITEDATA, &page) && TL_CURL_SET(HEADERFUNCTION, on_header) &&
        TL_CURL_SET(HEADERDATA, answer))
        result = tl_curl.easy_perform(handle);
    facts_read(handle, answer);
    answer->end = end_of(result);
    answer->has_mark = strstr((const char *)page.ptr, question->mark) != NULL;
    if (result != CURLE_OK)
        TL_SHORTEN(answer->cause, "%s", tl_curl_cause(result));
    tl_curl.easy_cleanup(handle);
    tl_mem_free(page.ptr);
}
