/* Reads and writes addresses with GLib's GUri. */
#include "url.h"

#include "base/draft.h"
#include "base/mem.h"

#include <arpa/inet.h>
#include <glib.h>

struct tl_bytes tl_server_of(const char *text)
{
    const char *mark = strstr(text, "://");
    const char *start = mark != NULL ? mark + 3 : "";
    const char *end = start + strcspn(start, "/?#");
    const char *login_end = g_strrstr_len(start, end - start, "@");

    start = login_end != NULL ? login_end + 1 : start;
    return tl_bytes(start, (size_t)(end - start));
}

/* GUri sees only the scheme and the server.  The login and the query may hold secrets, and GLib
 * does not wipe its copies. */
bool tl_url_read(struct tl_url *out, const char *text)
{
    const struct tl_bytes server = tl_server_of(text);
    const char *start = (const char *)server.ptr;
    const size_t scheme_len = strcspn(text, ":/?#@");
    struct tl_url url = {.server = server, .rest = start + server.len};
    g_autofree char *scheme = NULL;
    g_autofree char *host = NULL;
    struct in_addr four;

    *out = (struct tl_url){.rest = ""};
    if (server.len == 0 || !tl_begins_with(text + scheme_len, "://"))
        return false;
    /* Readers disagree about a second @, a backslash, a blank and an escape in the host. */
    for (const char *at = text + scheme_len + 3; at < url.rest; at++)
        if ((uint8_t)*at <= ' ' || *at == '\\' || (*at == '@' && at + 1 != start) ||
            (*at == '%' && at >= start))
            return false;
    TL_TEXT(origin, "%.*s://%.*s", (int)scheme_len, text, (int)server.len, start);
    if (!g_uri_split(origin, G_URI_FLAGS_NON_DNS, &scheme, NULL, &host, NULL, NULL, NULL, NULL,
                     NULL) ||
        scheme == NULL || !tl_is_filled(host) || !TL_FITS(url.scheme, "%s", scheme) ||
        !TL_FITS(url.host, "%s", host))
        return false;
    url.has_login = start != text + scheme_len + 3;
    url.is_loopback = g_ascii_strcasecmp(host, "localhost") == 0 ||
                      (start[0] == '[' && strcmp(host, "::1") == 0) ||
                      (inet_pton(AF_INET, host, &four) == 1 && ntohl(four.s_addr) >> 24 == 127);
    *out = url;
    return true;
}

bool tl_url_is_private(const struct tl_url *url)
{
    return strcmp(url->scheme, "https") == 0 ||
           (strcmp(url->scheme, "http") == 0 && url->is_loopback);
}

bool tl_url_is_safe(const char *text)
{
    struct tl_url url;

    return tl_url_read(&url, text) && !url.has_login && tl_url_is_private(&url);
}

size_t tl_url_origin_len(const char *text)
{
    struct tl_url url;

    if ((!tl_begins_with(text, "https://") && !tl_begins_with(text, "http://")) ||
        !tl_url_read(&url, text) || url.has_login || url.rest[url.rest[0] == '/'] != '\0')
        return 0;
    return (size_t)(url.rest - text);
}

bool tl_server_is_loopback(const char *text)
{
    struct tl_url url;

    return tl_url_read(&url, text) && url.is_loopback;
}

/* A host may have a % of its own (fe80::1%eth0), which is no escape. */
bool tl_url_escapes_ok(const char *text)
{
    const char *mark = strstr(text, "://");
    const char *rest = strpbrk(mark != NULL ? mark + 3 : text, "/?#");
    g_autofree char *plain = g_uri_unescape_string(rest != NULL ? rest : "", NULL);

    return plain != NULL;
}

void tl_url_add_value(struct tl_draft *url, const char *text)
{
    char *escaped = g_uri_escape_string(text, NULL, false);

    tl_draft_add(url, escaped);
    tl_mem_free_secret(escaped);
}
