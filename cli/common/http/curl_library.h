/* curl_library.h -- the functions of libcurl, for the adapters in this folder alone.
 *
 * Threads: any number may call at once. */
#ifndef TL_CURL_LIBRARY_H
#define TL_CURL_LIBRARY_H

#include "tl/why.h"

#include <curl/curl.h>

/* clang-format off */
#define TL_CURL_FUNCTIONS(X) \
    X(global_init) X(easy_init) X(easy_setopt) X(easy_perform) X(easy_getinfo) X(easy_strerror) \
    X(easy_cleanup) X(slist_append) X(slist_free_all) X(getdate)
/* clang-format on */

struct tl_curl_functions {
#define TL_CURL_POINTER(name) typeof(curl_##name) *(name);
    TL_CURL_FUNCTIONS(TL_CURL_POINTER)
};
extern struct tl_curl_functions tl_curl;

/* tl_curl_load fills tl_curl on its first call.  TL_ERR_IO: libcurl is not installed. */
TL_MUST_USE enum tl_status tl_curl_load(struct tl_why *why);

/* A handle that connects only where outbound.h allows. */
CURL *tl_curl_handle_new(void);
/* Limits a handle to those protocols, without a proxy.  False: this libcurl lacks an option. */
bool tl_curl_confine(CURL *handle, const char *protocols);
/* Demands TLS 1.2 and a valid certificate, from the authority in `ca_file` unless that is NULL. */
bool tl_curl_verify(CURL *handle, const char *ca_file);
/* A write function that fills the struct tl_buf `out`, and ends the transfer if that is full. */
size_t tl_curl_fill(char *data, size_t size, size_t count, void *out);
/* Why this thread's last transfer failed.  It is lent until its next one. */
const char *tl_curl_cause(CURLcode result);

/* Sets an option of the variable `handle`; false if this libcurl lacks it. */
#define TL_CURL_SET(option, value)                                                                 \
    (tl_curl.easy_setopt(handle, CURLOPT_##option, value) == CURLE_OK)

#endif
