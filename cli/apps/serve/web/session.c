/* Reads and sets the session's cookie, and finds out where a request comes from. */
#include "visit.h"

#include <strings.h>

/* ---- the cookie ---- */

void tl_visit_cookie(const struct tl_page *page, const char *name, char *out, size_t cap)
{
    const size_t name_len = strlen(name);

    for (const char *at = page->ask->header(page->ask, "Cookie"); at != NULL && *at != '\0';) {
        const size_t len = strcspn(at, ";");

        if (strncmp(at, name, name_len) == 0 && at[name_len] == '=')
            (void)tl_fits(out, cap, "%.*s", (int)(len - name_len - 1u), at + name_len + 1);
        at += len + strspn(at + len, "; ");
    }
}

/* The server speaks plain HTTP, so only the browser's Origin tells of a proxy with TLS. */
static void set_cookie(struct tl_page *page, const char *secret, const char *life)
{
    const char *origin = page->ask->header(page->ask, "Origin");
    const bool secure =
        page->visit->secure || (origin != NULL && strncmp(origin, "https://", 8) == 0);
    struct tl_visit *visit = page->visit;
    const struct tl_web_gate *gate = visit->web->config.pages->gate;

    TL_FORMAT(visit->set_cookie[0], "%s=%s; Path=%s; HttpOnly; SameSite=%s%s%s", visit->web->cookie,
              secret, gate->root != NULL ? gate->root : "/", gate->same_site,
              secure ? "; Secure" : "", life);
}

void tl_page_sign_in(struct tl_page *page, const char *secret)
{
    set_cookie(page, secret, "");
    TL_COPY(page->visit->session, secret);
}

void tl_page_sign_out(struct tl_page *page)
{
    set_cookie(page, "", "; Max-Age=0");
}

const char *tl_page_session(const struct tl_page *page)
{
    return page->visit->session[0] != '\0' ? page->visit->session : NULL;
}

const char *tl_page_next(struct tl_page *page)
{
    const char *next = tl_page_value(page, "next");
    bool ours = next != NULL && next[0] == '/' && next[1] != '/' && strlen(next) < 900u;

    /* Browsers drop control characters from a URL, and read a backslash as a slash. */
    for (const char *at = next; ours && *at != '\0'; at++)
        ours = *at > ' ' && *at < 0x7f && *at != '\\';
    return ours ? next : "/";
}

/* ---- the origin ---- */

/* Browsers send Sec-Fetch-Site to HTTPS and loopback addresses, and Origin with every POST.  A
 * request with neither is not a browser's, so it does not carry someone else's cookie. */
bool tl_visit_is_same_origin(const struct tl_http_ask *ask)
{
    const char *site = ask->header(ask, "Sec-Fetch-Site");
    const char *origin = ask->header(ask, "Origin");
    const char *host = ask->header(ask, "Host");
    const char *name = origin != NULL ? strstr(origin, "://") : NULL;

    if (site != NULL)
        return strcmp(site, "same-origin") == 0 || strcmp(site, "none") == 0;
    return origin == NULL || (name != NULL && host != NULL && strcasecmp(name + 3, host) == 0);
}
