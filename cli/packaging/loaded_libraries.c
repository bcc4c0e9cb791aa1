/* Links the libraries that tally and tallyd load on first use, so that dpkg-shlibdeps adds them to
 * the packages' dependencies.  Never installed or run.  Each function is the newest that we call of
 * its library, which sets the lowest version. */
#include <curl/curl.h>
#include <libpq-fe.h>
#include <linear.h>
#include <rocksdb/c.h>
#include <stddef.h>
#include <zip.h>

int main(void)
{
    return rocksdb_lru_cache_options_create() != NULL && PQenterPipelineMode(NULL) != 0 &&
           curl_easy_init() != NULL && zip_open_from_source(NULL, 0, NULL) != NULL &&
           train(NULL, NULL) != NULL;
}
