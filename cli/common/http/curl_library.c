/* Loads libcurl on first use, and makes its handles. */
#include "curl_library.h"

#include "base/url.h"

#include "outbound.h"

#include "base/mem.h"
#include "tl/basics.h"
#include "tl/check.h"
#include "tl/shared_library.h"

#include <netinet/in.h>
#include <pthread.h>

struct tl_curl_functions tl_curl;

static enum tl_status load_status;
static struct tl_why load_why;

static void load_once(void)
{
#define ROW(name) {"curl_" #name, &tl_curl.name},
    static const struct tl_shared_function functions[] = {TL_CURL_FUNCTIONS(ROW)};
    const struct tl_shared_library library = {"curl", TL_LIBCURL_FILE, functions,
                                              TL_COUNT(functions)};

    load_status = tl_shared_library_load(&library, &load_why);
    if (load_status == TL_OK && tl_curl.global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
        load_status = tl_why_set(&load_why, TL_ERR_IO, "cannot initialize the curl library");
}

enum tl_status tl_curl_load(struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, load_once) == 0);
    return load_status == TL_OK ? TL_OK : tl_why_set(why, load_status, "%s", load_why.text);
}

/* ---- handles ---- */

static thread_local struct tl_why refusal;

static void name_read(char out[256], CURL *handle)
{
    const char *url = NULL;
    const char *host;

    (void)tl_curl.easy_getinfo(handle, CURLINFO_EFFECTIVE_URL, &url);
    host = (const char *)tl_server_of(url != NULL ? url : "").ptr;
    tl_shorten(out, 256, "%.*s",
               (int)(host[0] == '[' ? strcspn(host, "]") + 1u : strcspn(host, ":/?#")), host);
}

static curl_socket_t open_socket(void *handle, curlsocktype purpose, struct curl_sockaddr *peer)
{
    char name[256];
    struct tl_destination to = {.name = name, .address = {[10] = 0xff, [11] = 0xff}};
    struct sockaddr_in6 six = {0};
    struct sockaddr_in four = {0};

    (void)purpose;
    name_read(name, handle);
    /* libcurl has room for the longer address behind this structure. */
    if (peer->family == AF_INET6) {
        (void)memcpy(&six, (const char *)peer + offsetof(struct curl_sockaddr, addr), sizeof six);
        (void)memcpy(to.address, &six.sin6_addr, 16);
    } else {
        (void)memcpy(&four, &peer->addr, sizeof four);
        (void)memcpy(to.address + 12, &four.sin_addr, 4);
    }
    to.port = ntohs(peer->family == AF_INET6 ? six.sin6_port : four.sin_port);
    refusal = (struct tl_why){0};
    if (tl_outbound_check(&to, &refusal) != TL_OK)
        return CURL_SOCKET_BAD;
    return socket(peer->family, peer->socktype | SOCK_CLOEXEC, peer->protocol);
}

CURL *tl_curl_handle_new(void)
{
    CURL *handle = tl_curl.easy_init();

    if (handle == NULL)
        tl_mem_out();
    TL_CHECK(TL_CURL_SET(OPENSOCKETFUNCTION, open_socket) && TL_CURL_SET(OPENSOCKETDATA, handle));
    return handle;
}

/* An empty proxy overrides http_proxy and the like. */
bool tl_curl_confine(CURL *handle, const char *protocols)
{
    return TL_CURL_SET(PROTOCOLS_STR, protocols) && TL_CURL_SET(FOLLOWLOCATION, 0L) &&
           TL_CURL_SET(PROXY, "") && TL_CURL_SET(NOSIGNAL, 1L);
}

bool tl_curl_verify(CURL *handle, const char *ca_file)
{
    return TL_CURL_SET(SSL_VERIFYPEER, 1L) && TL_CURL_SET(SSL_VERIFYHOST, 2L) &&
           TL_CURL_SET(SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) &&
           (ca_file == NULL ||
            (TL_CURL_SET(CAINFO, ca_file) && TL_CURL_SET(CAPATH, (const char *)NULL)));
}

size_t tl_curl_fill(char *data, size_t size, size_t count, void *out)
{
    struct tl_buf *buf = out;

    tl_buf_put(buf, data, size * count);
    return buf->full ? 0 : size * count;
}

const char *tl_curl_cause(CURLcode result)
{
    return result == CURLE_COULDNT_CONNECT && refusal.text[0] != '\0'
               ? refusal.text
               : tl_curl.easy_strerror(result);
}
