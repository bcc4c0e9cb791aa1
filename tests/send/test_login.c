/* The providers' presets, as text only, and the parameters of a sign-in's address. */
#include "mail/email.h"

#include "oauth/query.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static struct tl_fields fields;
static struct tl_email_settings email;

static const char *fault_of(const char *keys)
{
    char text[400];

    (void)snprintf(text, sizeof text, "email: {from: a@example.com, %s}\n", keys);
    tl_fields_close(&fields);
    assert_int_equal(tl_fields_parse(&fields, tl_bytes_str(text), "/acme", NULL), TL_OK);
    tl_email_settings_read(&email, &fields);
    return fields.status == TL_OK ? "" : fields.why.text;
}

static void a_provider_presets_servers_and_limits(void **state)
{
    const struct tl_oauth_app *app = &email.mailbox_access.oauth;

    (void)state;
    assert_string_equal(fault_of("login: microsoft, client_id: c"), "");
    assert_string_equal(app->token_url,
                        "https://login.microsoftonline.com/example.com/oauth2/v2.0/token");
    assert_non_null(strstr(app->scope, "SMTP.Send offline_access"));
    assert_string_equal(email.smtp, "smtp://smtp.office365.com:587");
    assert_string_equal(email.mailbox, "imaps://outlook.office365.com");
    assert_string_equal(email.mailbox_access.user, "a@example.com");
    assert_true(email.limits.per_minute == 30 && email.limits.per_day == 10000);

    assert_string_equal(fault_of("login: google, client_id: c, client_secret_file: s"), "");
    assert_string_equal(app->token_url, "https://oauth2.googleapis.com/token");
    assert_string_equal(app->secret_file, "/acme/s");
    assert_true(email.limits.per_minute == 0 && email.limits.per_day == 2000);

    assert_string_equal(
        fault_of("login: microsoft, client_id: c, per_day: 0, smtp: 'smtp://127.0.0.1:1'"), "");
    assert_true(email.mailbox == NULL && email.limits.per_day == 0);
    tl_fields_close(&fields);
}

static void settings_that_do_not_fit_are_refused(void **state)
{
    static const char *const cases[][2] = {
        {"login: microsoft", "client_id"},
        {"login: google, client_id: c", "client_secret_file"},
        {"login: google, client_id: c, client_secret_file: s, tenant: t", "only for Microsoft"},
        {"login: microsoft, client_id: c, tenant: a/b", "'tenant' must"},
        {"login: microsoft, client_id: c, password_file: p", "no use"},
        {"login: microsoft, client_id: c, tls: none", "without TLS"},
        {"login: microsoft, client_id: c, token_url: 'https://a.example'", "authorize_url"},
        {"login: microsoft, client_id: c, authorize_url: 'https://a.example', token_url: "
         "'https://a.example'",
         "smtp"},
        {"login: microsoft, client_id: c, authorize_url: 'http://a.example'", "https://"},
        {"login: microsoft, client_id: c, authorize_url: 'http://localhost:1@a.example'",
         "https://"},
        {"smtp: 'smtp://127.0.0.1:1', client_id: c", "needs 'login"}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        if (strstr(fault_of(cases[i][0]), cases[i][1]) == NULL)
            fail_msg("%s: %s", cases[i][0], fields.why.text);
    tl_fields_close(&fields);
}

static void a_parameter_is_read_only_if_it_is_plain(void **state)
{
    static const char *const cases[][2] = {{"http://h/?code=4%2f0+A%25#x", "4/0 A%"},
                                           {"/?xcode=1&code=2&code_x=3", "2"},
                                           {"/?code=1&code=2", NULL},
                                           {"/#a?code=1", NULL},
                                           {"/?code=", NULL},
                                           {"/?code=%4", NULL},
                                           {"/?code=a%00", NULL},
                                           {"/?code=%0d%0a", NULL},
                                           {"code=1", NULL},
                                           {"", NULL}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char *value = tl_query_value(cases[i][0], "code");

        assert_string_equal(value != NULL ? value : "-", cases[i][1] != NULL ? cases[i][1] : "-");
        tl_query_free(value);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_provider_presets_servers_and_limits),
                                       cmocka_unit_test(settings_that_do_not_fit_are_refused),
                                       cmocka_unit_test(a_parameter_is_read_only_if_it_is_plain)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
