/* The providers' presets, as text only, and the parameters of a sign-in's address. */
#include "mail/email.h"

#include "base/mem.h"
#include "oauth/query.h"
#include "run/changes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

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
        tl_mem_free_secret(value);
    }
}

static void rewritten(const struct tl_round *round, enum tl_setting setting, const char *values,
                      const char *expected)
{
    struct tl_why why = {0};
    struct tl_setting_change change = {
        .setting = setting,
        .values = tl_json_parse(tl_bytes_str(values), why.text, sizeof why.text)};
    struct tl_file_bytes file;

    if (tl_settings_rewrite(round, &change, &why) != TL_OK)
        fail_msg("%s", why.text);
    assert_int_equal(tl_file_read(round->config, 4096, &file, NULL), TL_OK);
    assert_string_equal(file.text, expected);
    tl_file_bytes_free(&file);
    tl_json_free(change.values);
}

static void a_login_from_the_pages_replaces_the_servers(void **state)
{
    static const char before[] =
        "email:\n  from: a@example.com\n  smtp: smtps://mail.example.com\n  user: a\n"
        "  password_file: p\n  ca_file: c\n  mailbox: imaps://mail.example.com\n  mailbox_user: "
        "a\n  mailbox_password_file: p\n";
    char folder[] = "/tmp/tally-login-XXXXXX";
    char config[TL_PATH_MAX];
    char database[TL_PATH_MAX];
    struct tl_records records = {0};
    const struct tl_round round = {.records = &records, .config = config};

    (void)state;
    assert_true(tl_path_join(config, sizeof config, mkdtemp(folder), "send.yaml"));
    assert_true(tl_path_join(database, sizeof database, folder, "records.db"));
    assert_int_equal(tl_records_connect(&records.db, database, NULL), TL_OK);
    assert_int_equal(tl_file_write(config, tl_bytes_str(before), TL_FILE_SECRET, NULL), TL_OK);
    rewritten(&round, TL_SETTING_LOGIN,
              "{\"login\": \"microsoft\", \"account\": \"b@example.com\", \"client_id\": \"c\"}",
              "email:\n  from: \"b@example.com\"\n  login: \"microsoft\"\n  client_id: \"c\"\n");
    rewritten(&round, TL_SETTING_MAIL, "{\"smtp\": \"smtp://127.0.0.1:1\"}",
              "email:\n  from: \"b@example.com\"\n  smtp: \"smtp://127.0.0.1:1\"\n");
    tl_records_close(&records);
    assert_true(unlink(config) == 0 && unlink(database) == 0 && rmdir(folder) == 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_provider_presets_servers_and_limits),
        cmocka_unit_test(settings_that_do_not_fit_are_refused),
        cmocka_unit_test(a_login_from_the_pages_replaces_the_servers),
        cmocka_unit_test(a_parameter_is_read_only_if_it_is_plain)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
