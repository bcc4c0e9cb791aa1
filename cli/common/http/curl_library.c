/* Loads libcurl on first use. */
#include "curl_library.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/shared_library.h"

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
