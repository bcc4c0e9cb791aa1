/* Finds out who asks, and from where, and logs whose data they saw. */
#include "visit.h"

#include "base/mem.h"
#include "call/say.h"

#include "tl/check.h"

#include <string.h>
#include <strings.h>

/* ---- the cookie ---- */

void tl_visit_read_cookie(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    const size_t name_len = strlen(visit->web->cookie);

    for (const char *at = page->ask->header(page->ask, "Cookie"); at != NULL && *at != '\0';) {
        const size_t len = strcspn(at, ";");

        if (strncmp(at, visit->web->cookie, name_len) == 0 && at[name_len] == '=')
            (void)snprintf(visit->session, sizeof visit->session, "%.*s",
                           (int)(len - name_len - 1u), at + name_len + 1);
        at += len + strspn(at + len, "; ");
    }
}

/* The server speaks plain HTTP, so only the browser's Origin tells of a proxy with TLS. */
static void set_cookie(struct tl_page *page, const char *secret, const char *life)
{
    const char *origin = page->ask->header(page->ask, "Origin");
    const bool secure = origin != NULL && strncmp(origin, "https://", 8) == 0;
    struct tl_visit *visit = page->visit;

    (void)snprintf(visit->set_cookie, sizeof visit->set_cookie,
                   "%s=%s; Path=/; HttpOnly; SameSite=Strict%s%s", visit->web->cookie, secret,
                   secure ? "; Secure" : "", life);
}

void tl_page_sign_in(struct tl_page *page, const char *secret)
{
    set_cookie(page, secret, "");
    (void)snprintf(page->visit->session, sizeof page->visit->session, "%s", secret);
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

enum tl_status tl_visit_find_person(struct tl_page *page, struct tl_why *why)
{
    struct tl_visit *visit = page->visit;
    struct tl_lease *lease;
    enum tl_status status =
        visit->session[0] == '\0'
            ? TL_ERR_NOT_FOUND
            : tl_pool_take(tl_keys_own(visit->web->sessions), NULL, &lease, why);

    if (status != TL_OK)
        return status;
    status = tl_session_find(lease->ws, visit->session, &page->me, why);
    tl_pool_give_back(lease);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_warning("cannot check a session: %s", why->text);
    visit->signed_in = status == TL_OK;
    page->can = visit->signed_in ? tl_staff_abilities(page->me.role) : 0;
    return status;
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

/* ---- reads of personal data ---- */

void tl_page_saw(struct tl_page *page, const char *case_id)
{
    struct tl_visit *visit = page->visit;
    struct tl_id id;

    visit->personal = true;
    if (case_id == NULL || !tl_unhex(id.b, TL_ID_BYTES, case_id))
        return;
    /* Rows of one case stand together, and a file can have very many. */
    for (size_t back = 1; back <= visit->seen_count && back <= TL_PAGE_ROWS; back++)
        if (memcmp(visit->seen[visit->seen_count - back].b, id.b, TL_ID_BYTES) == 0)
            return;
    visit->seen = tl_mem_grow(visit->seen, &visit->seen_cap, visit->seen_count + 1u, sizeof id);
    visit->seen[visit->seen_count++] = id;
}

void tl_visit_log_reads(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    const struct tl_staff_read read = {.staff = page->me.id,
                                       .page = visit->route->path,
                                       .cases = visit->seen,
                                       .case_count = visit->seen_count};
    struct tl_why why = {0};

    if (!visit->personal)
        return;
    if ((page->can & TL_CAN_PERSONAL) == 0)
        (void)tl_page_refuse(page, 403, "your role does not allow you to see personal data");
    else if (tl_staff_log_read(page->ws, &read, &why) != TL_OK)
        (void)tl_page_refuse(page, 503, "cannot log this view of personal data: %s", why.text);
}
