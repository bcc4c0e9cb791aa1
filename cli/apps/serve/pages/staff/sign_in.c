/* Signing in, with a password or a link, and signing out.
 *
 * These pages are open, so they share the lobby's few workspaces.  That bounds the memory that
 * parallel guesses can take. */
#include "pages/areas.h"

#include "call/say.h"
#include "web/visit.h"

#include "tl/staff.h"

/* The cause may name files, and this client has not shown who it is. */
static void refuse(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    if (status == TL_ERR_NOT_FOUND) {
        (void)tl_page_refuse(page, 404,
                             "this link was used or has expired.  If you have chosen your "
                             "password, sign in.  Otherwise ask an admin for a new link");
        return;
    }
    tl_warning("cannot sign a person in: %s", why->text);
    (void)tl_page_refuse(page, 503, "the server cannot read its records now");
}

/* True: the person can mend it, so the form is to be shown again. */
static bool tell_error(struct tl_page *page, enum tl_status status, const struct tl_why *why)
{
    const bool typed = why->field != NULL &&
                       (strcmp(why->field, "login") == 0 || strcmp(why->field, "name") == 0 ||
                        strcmp(why->field, "password") == 0);

    if (typed)
        tl_page_error(page, why->field, "%s", why->text);
    else
        refuse(page, status, why);
    return typed;
}

static struct tl_staff_credentials typed_in(struct tl_page *page)
{
    return (struct tl_staff_credentials){.login = tl_page_value(page, "login"),
                                         .name = tl_page_value(page, "name"),
                                         .password = tl_page_exact(page, "password"),
                                         .code = tl_page_value(page, "code")};
}

/* Single sign-on is for the member's own staff, and not for its guests. */
static bool has_provider(const struct tl_page *page)
{
    return page->visit->web->config.settings->provider.issuer != NULL &&
           tl_workspace_guest(page->ws) == 0;
}

static bool takes_password(struct tl_page *page)
{
    return !has_provider(page) || !page->visit->web->config.settings->no_passwords ||
           (strstr(page->visit->route->path, "{secret}") != NULL &&
            tl_staff_link_is_operators(tl_page_value(page, "secret")));
}

static enum tl_status refuse_password(struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_DENIED, "password",
                        "passwords are turned off; sign in through your organization");
}

static void show_sign_in(struct tl_page *page)
{
    TL_SET(page->data, TL_BOOL("provider", has_provider(page)),
           TL_BOOL("passwords", takes_password(page)));
    tl_json_set_str(page->data, "next", tl_page_next(page));
    tl_page_show(page, "staff/sign-in", "Sign in");
}

static void sign_in(struct tl_page *page)
{
    const struct tl_staff_credentials given = typed_in(page);
    char session[TL_SESSION_TEXT];
    struct tl_why why = {0};
    const enum tl_status status = takes_password(page)
                                      ? tl_staff_sign_in(page->ws, &given, session, &why)
                                      : refuse_password(&why);

    if (status == TL_OK) {
        tl_page_sign_in(page, session);
        tl_page_go(page, "%s", tl_page_next(page));
    } else if (tell_error(page, status, &why)) {
        show_sign_in(page);
    }
}

static void show_welcome(struct tl_page *page)
{
    struct tl_staff_member person;
    struct tl_why why = {0};
    const enum tl_status status =
        tl_staff_link_find(page->ws, tl_page_value(page, "secret"), &person, &why);

    if (status != TL_OK) {
        refuse(page, status, &why);
        return;
    }
    TL_SET(page->data, TL_STR("login", person.login), TL_STR("name", person.name),
           TL_STR("role", tl_staff_role_words.at[person.role]),
           TL_INT("least", TL_STAFF_PASSWORD_MIN), TL_BOOL("passwords", takes_password(page)));
    if (has_provider(page))
        tl_json_set_str(page->data, "provider", tl_page_value(page, "secret"));
    tl_page_show(page, "staff/welcome", "Welcome");
}

static void welcome(struct tl_page *page)
{
    const struct tl_staff_credentials chosen = typed_in(page);
    char session[TL_SESSION_TEXT];
    struct tl_why why = {0};
    const char *again = tl_page_exact(page, "password_again");
    const enum tl_status status =
        !takes_password(page) ? refuse_password(&why)
        : again[0] != '\0' && strcmp(again, chosen.password) != 0
            ? tl_why_field(&why, TL_ERR_USAGE, "password", "the two passwords differ")
            : tl_staff_welcome(page->ws, tl_page_value(page, "secret"), &chosen, session, &why);

    if (status == TL_OK) {
        tl_page_sign_in(page, session);
        tl_page_go(page, "/");
    } else if (tell_error(page, status, &why)) {
        show_welcome(page);
    }
}

static void sign_out(struct tl_page *page)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_session_end(page->ws, tl_page_session(page), &why);

    if (status != TL_OK) {
        (void)tl_page_refuse(page, 503,
                             "you are still signed in, because the server is busy.  Try again");
        return;
    }
    tl_page_sign_out(page);
    tl_page_go(page, "/sign-in");
}

const struct tl_page_route tl_sign_in_routes[] = {
    {"GET", "/sign-in", show_sign_in, 0, TL_PAGE_OPEN},
    {"POST", "/sign-in", sign_in, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"GET", "/welcome/{secret}", show_welcome, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"POST", "/welcome/{secret}", welcome, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"POST", "/sign-out", sign_out, 0, TL_PAGE_OPEN},
    {.method = NULL}};
