/* Signing in through the organization's identity provider.
 *
 * A cookie has the sign-in's seed, and the secret of a welcome link if there is one.  So the answer
 * counts only in the browser that asked. */
#include "pages/areas.h"

#include "base/mem.h"
#include "call/say.h"
#include "web/visit.h"

#include "tl/security.h"
#include "tl/staff.h"

#define PATH       "/sign-in/provider"
#define SEED_BYTES 16u
#define SEED_LEN   ((size_t)2 * SEED_BYTES)
#define LIFE_S     600

struct attempt {
    char cookie_name[48];
    char cookie[SEED_LEN + TL_SESSION_TEXT];
    char redirect[TL_STAFF_URL_TEXT + 32u];
    struct tl_openid_sign_in sign_in;
};

/* False: it has answered. */
static bool prepare(struct tl_page *page, struct attempt *a)
{
    const struct tl_openid_provider *provider = &page->visit->web->config.settings->provider;
    char url[TL_STAFF_URL_TEXT] = "";
    struct tl_why why = {0};

    if (provider->issuer == NULL || tl_staff_url(page->ws, url, &why) != TL_OK)
        return tl_page_fail(page, TL_ERR_NOT_FOUND, &why);
    *a = (struct attempt){.sign_in = {provider, a->redirect, a->cookie}};
    TL_FORMAT(a->cookie_name, "%s_state", page->visit->web->cookie);
    TL_FORMAT(a->redirect, "%s" PATH "/return", url);
    page->visit->secure = tl_begins_with(url, "https://");
    return true;
}

static void set_cookie(struct tl_page *page, const struct attempt *a, int life_s)
{
    TL_FORMAT(page->visit->set_cookie[1],
              "%s=%s; Path=/sign-in; HttpOnly; SameSite=Lax; Max-Age=%d%s", a->cookie_name,
              life_s > 0 ? a->cookie : "", life_s, page->visit->secure ? "; Secure" : "");
}

/* The cause may name files, and this client has not shown who it is. */
static void refuse(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    tl_warning("single sign-on has failed: %s", why->text);
    (void)tl_page_refuse(page, tl_status_fault(status) == TL_FAULT_ENV ? 503 : 403,
                         "your organization's sign-in did not work.  Start again from the sign-in "
                         "page or your link.  The server's log has the cause");
}

static void leave(struct tl_page *page)
{
    const char *secret = tl_page_value(page, "secret");
    struct tl_why why = {0};
    struct attempt a;
    char *link = NULL;
    enum tl_status status;

    if (!prepare(page, &a) ||
        (secret != NULL &&
         !tl_page_is_ok(
             page, tl_staff_link_find(page->ws, secret, &(struct tl_staff_member){0}, &why), &why)))
        return;
    tl_random_hex(a.cookie, SEED_BYTES);
    TL_FORMAT_INTO(a.cookie + SEED_LEN, TL_SESSION_TEXT, "%s", secret != NULL ? secret : "");
    status = tl_openid_link(&a.sign_in, &link, &why);
    if (status == TL_OK) {
        set_cookie(page, &a, LIFE_S);
        tl_page_leave(page, link);
    } else {
        refuse(page, status, &why);
    }
    tl_mem_free(link);
}

/* The claims name only an account that has no name yet.  They never choose one. */
static void admit(struct tl_page *page, const struct attempt *a, const struct tl_json *claims)
{
    const char *email = tl_json_get_chars(claims, "email");
    const char *login = email != NULL ? email : tl_json_get_chars(claims, "preferred_username");
    const char *name = tl_json_get_chars(claims, "name");
    const struct tl_staff_credentials person = {.login = login,
                                                .name = name != NULL ? name : login,
                                                .issuer = a->sign_in.provider->issuer,
                                                .subject = tl_json_get_str(claims, "sub")};
    const char *secret = a->cookie + SEED_LEN;
    char session[TL_SESSION_TEXT];
    struct tl_why why = {0};
    const enum tl_status status = secret[0] != '\0'
                                      ? tl_staff_welcome(page->ws, secret, &person, session, &why)
                                      : tl_staff_sign_in(page->ws, &person, session, &why);

    if (status == TL_OK) {
        /* After a redirect from another site, a browser would keep the session's cookie back. */
        tl_page_sign_in(page, session);
        tl_page_show(page, "staff/signed-in", "Signed in");
        tl_visit_refresh(page, "/");
    } else if (why.field != NULL && strcmp(why.field, "records") != 0) {
        (void)tl_page_refuse(page, 403, "%s", why.text);
    } else {
        refuse(page, status, &why);
    }
}

static void come_back(struct tl_page *page)
{
    struct tl_json *claims = NULL;
    struct tl_why why = {0};
    struct attempt a;
    enum tl_status status;

    if (!prepare(page, &a))
        return;
    tl_visit_cookie(page, a.cookie_name, a.cookie, sizeof a.cookie);
    set_cookie(page, &a, 0);
    status =
        strlen(a.cookie) >= SEED_LEN
            ? tl_openid_finish(&a.sign_in, page->ask->target, &claims, &why)
            : tl_why_set(&why, TL_ERR_DENIED, "the browser began no sign-in at %s", a.redirect);
    if (status == TL_OK) {
        admit(page, &a, claims);
    } else {
        (void)!tl_security_record(page->ws, "sign_in_failed", "by single sign-on", NULL);
        refuse(page, status, &why);
    }
    tl_json_free(claims);
}

const struct tl_page_route tl_provider_sign_in_routes[] = {
    {"GET", PATH, leave, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"GET", PATH "/return", come_back, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"GET", "/welcome/{secret}/provider", leave, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {.method = NULL}};
