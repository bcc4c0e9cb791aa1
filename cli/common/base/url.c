/* Checks the %-escapes of a URL. */
#include "url.h"

#include "base/ascii.h"
#include "base/draft.h"
#include "tl/basics.h"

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

void tl_url_add_value(struct tl_draft *url, const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        const uint8_t c = (uint8_t)*at;
        const bool plain =
            tl_is_digit(c) || tl_is_upper(c) || tl_is_lower(c) || tl_is_one_of(c, "-._~");
        char escape[4];

        TL_FORMAT(escape, "%%%02X", c);
        tl_draft_put(url, plain ? at : escape, plain ? 1u : 3u);
    }
}
