/* The sender, the mail server, a test email and the mode. */
#include "private.h"

#include "base/email_address.h"

#define HERE "/settings/sending"

/* After an error, the form that was sent has what was typed.  No password is ever shown. */
static struct tl_json *form_of(struct tl_page *page, const struct tl_json *asked, int sent)
{
    static const enum tl_setting shown[] = {TL_SETTING_MAIL, TL_SETTING_LOGIN, TL_SETTING_MODE};
    struct tl_json *form = tl_json_object();
    const char *mode =
        sent == TL_SETTING_MODE ? tl_page_exact(page, "mode") : tl_json_get_str(asked, "mode");

    for (size_t i = 0; i < TL_COUNT(shown); i++)
        for (const char *const *key = tl_setting_keys(shown[i]); *key != NULL; key++)
            if (strstr(*key, "password") == NULL)
                tl_json_set_str(form, *key,
                                (int)shown[i] == sent ? tl_page_exact(page, *key)
                                                      : tl_json_get_str(asked, *key));
    tl_json_set_bool(form, "microsoft", tl_json_has_str(form, "login", "microsoft"));
    tl_json_set_bool(form, "google", tl_json_has_str(form, "login", "google"));
    tl_json_set_bool(form, "login_open",
                     sent == TL_SETTING_LOGIN || !tl_json_has_str(form, "login", ""));
    tl_json_set_bool(form, "mail_open",
                     sent == TL_SETTING_MAIL || tl_json_has_str(form, "login", ""));
    if (tl_json_get_str(form, "test_address")[0] == '\0' && tl_email_is_address(page->me.login))
        tl_json_set_str(form, "test_address", page->me.login);
    /* A mode that nobody has read yet is not shown as `off`. */
    if (strcmp(mode, "live") == 0 || strcmp(mode, "test") == 0)
        tl_json_set_bool(form, mode, true);
    else
        tl_json_set(form, "list",
                    tl_json_keep(tl_json_get(tl_json_get(page->data, "routine"), "known")));
    return form;
}

static struct tl_json *minute_of(const char *text)
{
    return tl_say_minute((int32_t)(strtol(text, NULL, 10) * 60 + strtol(text + 3, NULL, 10)));
}

static void state_set(struct tl_page *page, const struct tl_json *shown)
{
    const char *hours = tl_json_get_str(shown, "hours");

    tl_json_set(page->data, "now", tl_json_keep(shown));
    tl_json_share(page->data, shown, "time_zone lacks backup_risk");
    tl_json_set_bool(page->data, tl_json_get_str(shown, "mode"), true);
    if (strlen(hours) == 11) {
        tl_json_set(page->data, "opens", minute_of(hours));
        tl_json_set(page->data, "closes", minute_of(hours + 6));
    }
}

static void show(struct tl_page *page, int sent)
{
    const struct tl_json *shown = tl_settings_frame(page);

    if (shown == NULL)
        return;
    state_set(page, shown);
    tl_json_set(page->data, "form", form_of(page, tl_json_get(shown, "asked"), sent));
    if (tl_email_is_address(page->me.login))
        tl_json_set_str(page->data, "my_address", page->me.login);
    if (tl_declared_forms_set(page, "sending") &&
        tl_last_change_set(page, "last_mail", TL_SETTING_MAIL, NULL) &&
        tl_last_change_set(page, "last_sign_in", TL_SETTING_SIGN_IN, NULL) &&
        tl_last_change_set(page, "last_login", TL_SETTING_LOGIN, NULL) &&
        tl_last_change_set(page, "last_test", TL_SETTING_TEST_EMAIL, NULL) &&
        tl_last_change_set(page, "last_mode", TL_SETTING_MODE, NULL))
        tl_page_show(page, "settings/sending", "Sending settings");
}

void tl_sending_page(struct tl_page *page)
{
    show(page, -1);
}

static void post(struct tl_page *page, enum tl_setting setting, struct tl_json *take_values,
                 const char *done)
{
    if (tl_change_tell(page, setting, take_values, done))
        tl_page_go(page, HERE);
    else
        show(page, (int)setting);
}

void tl_mail_post(struct tl_page *page)
{
    post(page, TL_SETTING_MAIL, tl_form_values(page, TL_SETTING_MAIL),
         "The mail server is saved. Send a test email to try it.");
}

void tl_mail_login_post(struct tl_page *page)
{
    post(page, TL_SETTING_LOGIN, tl_form_values(page, TL_SETTING_LOGIN),
         "The application is saved. Now open the sign-in link under Mail server.");
}

void tl_mail_sign_in_post(struct tl_page *page)
{
    post(page, TL_SETTING_SIGN_IN, tl_form_values(page, TL_SETTING_SIGN_IN),
         "You are signed in. Send a test email to try it.");
}

void tl_test_email_post(struct tl_page *page)
{
    struct tl_json *values = tl_form_values(page, TL_SETTING_TEST_EMAIL);

    if (tl_email_is_address(page->me.login))
        tl_json_set_str(values, "to", page->me.login);
    post(page, TL_SETTING_TEST_EMAIL, values, "The test email is on its way.");
}

static void live_offer(struct tl_page *page)
{
    struct tl_json *count = NULL;
    const struct tl_json *shown;

    if (!tl_change_ask(page, TL_SETTING_COUNT, tl_json_object(), &count)) {
        show(page, TL_SETTING_MODE);
        return;
    }
    shown = tl_settings_frame(page);
    if (shown != NULL) {
        state_set(page, shown);
        tl_json_set(page->data, "count", tl_json_keep(tl_json_get(count, "outcome")));
        tl_page_show(page, "settings/live", "Go live");
    }
    tl_json_free(count);
}

void tl_mode_post(struct tl_page *page)
{
    const char *mode = tl_page_value(page, "mode");
    const bool live = mode != NULL && strcmp(mode, "live") == 0;

    if (!live)
        post(page, TL_SETTING_MODE, tl_form_values(page, TL_SETTING_MODE),
             mode != NULL && strcmp(mode, "test") == 0
                 ? "Every message now goes to the test address."
                 : "Sending is off.");
    else if (tl_page_value(page, "confirm") != NULL &&
             tl_change_tell(page, TL_SETTING_MODE, tl_form_values(page, TL_SETTING_MODE),
                            "Sending is live. Customers get messages as they fall due."))
        tl_page_go(page, HERE);
    else
        live_offer(page);
}
