/* Checks the %-escapes of a URL. */
#include "url.h"

#include <string.h>

static bool is_hex(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

/* A host may have a % of its own (fe80::1%eth0), which is nobody's escape. */
bool tl_url_escapes_ok(const char *url)
{
    const char *host = strstr(url, "://");
    const char *at = host != NULL ? host + 3 : url;

    at += strcspn(at, "/?#");
    while ((at = strchr(at, '%')) != NULL) {
        if (!is_hex(at[1]) || !is_hex(at[2]))
            return false;
        at += 3;
    }
    return true;
}
