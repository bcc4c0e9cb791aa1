/* Accepts invitations, and keeps staff and guests signed in. */
#include "staff_visit.h"

#include "html.h"

#define PASSWORD "a long simulated password"

static const char *url_of(const struct site_user *user, const char *path)
{
    return format(STAFF_URL "%s%s", user->guest ? "/guest" : "", path);
}

static void join(struct site_user *user, const char *email, const char *link)
{
    const char *path = strstr(link, "/welcome/");
    const struct page *page;

    expect(path != NULL, "'%s' is not an invitation", link);
    (void)snprintf(user->email, sizeof user->email, "%s", email);
    page = page_submit(browser_get(&user->browser, url_of(user, path)), "and sign in",
                       TYPED("login", email, "name", "Pat Lane", "password", PASSWORD,
                             "password_again", PASSWORD, "accept", "on"));
    expect(page_ok(page), "%s cannot accept the invitation: %s", email, page_text(page));
}

void staff_join(struct site_user *user, const char *email)
{
    *user = (struct site_user){.guest = false};
    join(user, email, text(tally("staff add %s --role admin", email), "link"));
}

void guest_join(struct site_user *user, const char *email, const char *link)
{
    const char *code;

    *user = (struct site_user){.guest = true};
    join(user, email, link);
    code = between(format("%s\n", page_text(user_get(user, "/"))), "organization code: ", "\n");
    expect(code != NULL, "the guest's overview has no organization code");
    (void)snprintf(user->organization, sizeof user->organization, "%s", code);
}

const struct page *user_get(struct site_user *user, const char *path)
{
    const struct page *page = browser_get(&user->browser, url_of(user, path));

    if (strstr(page->url, "/sign-in") == NULL)
        return page;
    return page_submit(
        page, "Sign in",
        TYPED("organization", user->organization, "login", user->email, "password", PASSWORD));
}

const struct page *guest_upload(struct site_user *user, const char *path)
{
    return page_submit(user_get(user, "/upload"), "Place the accounts", TYPED("file", path));
}
