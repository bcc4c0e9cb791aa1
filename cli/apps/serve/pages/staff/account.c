/* A person's own account: the password, and codes of an authenticator app. */
#include "base/qr.h"
#include "pages/areas.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "tl/staff.h"

static void show_account(struct tl_page *page)
{
    TL_SET(page->data, TL_STR("login", page->me.login), TL_BOOL("has_codes", page->me.has_codes),
           TL_BOOL("required", tl_page_requires_codes(page)),
           TL_BOOL("by_provider", page->me.by_provider), TL_INT("least", TL_STAFF_PASSWORD_MIN));
    tl_page_show(page, "staff/account", "Your account");
}

/* The label's characters are those of a login and a member's id; of these only + needs escaping. */
static struct tl_json *app_link(const struct tl_page *page, const char *key)
{
    char login[3u * TL_STAFF_LOGIN_TEXT];
    size_t len = 0;

    login[0] = '\0';
    for (const char *at = page->me.login; *at != '\0'; at++)
        len += (size_t)(*at == '+' ? snprintf(login + len, sizeof login - len, "%%2B")
                                   : snprintf(login + len, sizeof login - len, "%c", *at));
    return tl_say("otpauth://totp/Tallystick%%20%s:%s?secret=%s&issuer=Tallystick%%20%s",
                  page->ws->key.member, login, key, page->ws->key.member);
}

static void show_key(struct tl_page *page, const char *key)
{
    struct tl_json *link = app_link(page, key);
    struct tl_json *groups = tl_json_array();

    for (size_t at = 0; at < strlen(key); at += 4)
        tl_json_add(groups, tl_say("%.4s", key + at));
    TL_SET(page->data, TL_STR("key", key), TL_TREE("groups", groups),
           TL_BOOL("first", tl_page_requires_codes(page) && !page->me.has_codes),
           TL_TREE("qr", tl_qr_of(tl_json_chars(link))));
    tl_json_free(link);
    tl_page_show(page, "staff/codes", "Set up an authenticator app");
}

/* The key is stored only when the person has shown that the app has it. */
static void show_codes(struct tl_page *page)
{
    char key[TL_STAFF_TOTP_TEXT];

    tl_staff_totp_new(key);
    show_key(page, key);
}

static bool change(struct tl_page *page, struct tl_staff_change *what, const char *done)
{
    struct tl_why why = {0};
    enum tl_status status;

    what->staff = page->me.id;
    what->session = tl_page_session(page);
    what->password = tl_page_exact(page, "password");
    status = tl_staff_change(page->ws, what, &why);
    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        return false;
    }
    tl_page_notice(page, "%s  You are signed out everywhere else", done);
    tl_page_go(page, "/account");
    return true;
}

static void change_password(struct tl_page *page)
{
    struct tl_staff_change what = {.kind = TL_STAFF_NEW_PASSWORD,
                                   .new_password = tl_page_exact(page, "new_password")};

    if (strcmp(what.new_password, tl_page_exact(page, "new_password_again")) != 0)
        tl_page_error(page, "new_password", "the two new passwords differ");
    else if (change(page, &what, "Your password is changed."))
        return;
    show_account(page);
}

static void turn_codes_on(struct tl_page *page)
{
    struct tl_staff_change what = {.kind = TL_STAFF_CODES_ON,
                                   .totp_key = tl_page_exact(page, "key"),
                                   .code = tl_page_value(page, "code")};

    if (strlen(what.totp_key) != TL_STAFF_TOTP_TEXT - 1u)
        tl_page_go(page, "/account/codes");
    else if (!change(page, &what, "Signing in now takes a code from your app."))
        show_key(page, what.totp_key);
}

static void turn_codes_off(struct tl_page *page)
{
    if (tl_page_requires_codes(page)) {
        (void)tl_page_refuse(page, 403, "codes are required of everybody here");
        return;
    }
    /* Both forms of the page have a field named password. */
    tl_json_set_bool(page->data, "turning_off", true);
    if (!change(page, &(struct tl_staff_change){.kind = TL_STAFF_CODES_OFF},
                "Signing in no longer takes a code."))
        show_account(page);
}

const struct tl_page_route tl_account_routes[] = {
    {"GET", "/account", show_account, 0, 0},
    {"POST", "/account/password", change_password, 0, 0},
    {"GET", "/account/codes", show_codes, 0, 0},
    {"POST", "/account/codes", turn_codes_on, 0, 0},
    {"POST", "/account/codes/off", turn_codes_off, 0, 0},
    {.method = NULL}};
