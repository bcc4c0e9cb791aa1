/* The sender, the mail server and the mode: what is in force, and what a person may ask for. */
#include "checks.h"
#include "forms.h"

#include "base/email_address.h"
#include "client/own_zone.h"
#include "records/backup_state.h"
#include "workspace/inside.h"

#define URL_TEXT   520u
#define HOST_BYTES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:[]"

/* ---- servers ---- */

static const char *scheme_of(const char *key)
{
    return strcmp(key, "smtp") == 0 ? "smtp" : strcmp(key, "mailbox") == 0 ? "imap" : NULL;
}

#define PORT_NONE (-1)

/* The port of HOST:PORT/FOLDER, or PORT_NONE.  0: what follows the host is no port. */
static long port_of(const char *server)
{
    const char *host_end = server[0] == '[' ? server + strcspn(server, "]/") : server;
    const char *colon = host_end + strcspn(host_end, ":/");
    long port;

    if (*colon != ':')
        return PORT_NONE;
    port = strtol(colon + 1, NULL, 10);
    return strspn(colon + 1, "0123456789") == strcspn(colon + 1, "/") && port <= UINT16_MAX ? port
                                                                                            : 0;
}

/* Ports 465 and 993 begin with TLS (RFC 8314); on others, the client asks for it. */
static const char *url_of(char out[URL_TEXT], const char *scheme, const char *typed)
{
    const long port = port_of(typed);
    const bool at_once = port == PORT_NONE || port == (scheme[0] == 's' ? 465 : 993);

    if (typed[0] == '\0' || strstr(typed, "://") != NULL || strncmp(typed, "maildir:", 8) == 0)
        return typed;
    TL_FORMAT_INTO(out, URL_TEXT, "%s%s://%s", scheme, at_once ? "s" : "", typed);
    return out;
}

/* The shortest text that means the URL. */
static const char *typed_of(const char *scheme, const char *url)
{
    const char *mark = strstr(url, "://");
    char again[URL_TEXT];

    return mark != NULL && strcmp(url_of(again, scheme, mark + 3), url) == 0 ? mark + 3 : url;
}

/* A folder is no server: staff must not choose where the routine writes. */
static bool is_server(const char *scheme, const char *url)
{
    const char *host = strstr(url, "://");

    if (host == NULL || strncmp(url, scheme, 4) != 0 || host != url + (url[4] == 's' ? 5 : 4))
        return false;
    host += 3;
    return strspn(host, HOST_BYTES) > 0 && strspn(host, HOST_BYTES) == strcspn(host, "/") &&
           port_of(host) != 0;
}

/* ---- what is in force ---- */

static void values_take(struct tl_json *into, enum tl_setting setting, const struct tl_json *from)
{
    static const char *const sender[] = {"name", "address", "phone", "pay", NULL};

    for (const char *const *key = setting == TL_SETTING_FORM ? sender : tl_setting_keys(setting);
         *key != NULL; key++) {
        const char *text = tl_json_get_chars(from, *key);

        if (text != NULL && strstr(*key, "password") == NULL)
            tl_json_set_str(into, *key,
                            scheme_of(*key) != NULL ? typed_of(scheme_of(*key), text) : text);
    }
}

static struct tl_json *values_of(const struct tl_json *copy)
{
    struct tl_json *values = TL_OBJECT(TL_STR("mode", "list"));

    values_take(values, TL_SETTING_FORM, tl_json_get(copy, "sender"));
    values_take(values, TL_SETTING_MAIL, copy);
    values_take(values, TL_SETTING_LOGIN, copy);
    values_take(values, TL_SETTING_MODE, copy);
    return values;
}

static void values_clear(struct tl_json *values, enum tl_setting setting)
{
    for (const char *const *key = tl_setting_keys(setting); *key != NULL; key++)
        if (strstr(*key, "password") == NULL)
            tl_json_set_str(values, *key, "");
}

static void waiting_take(void *asked, const struct tl_setting_change *change)
{
    if (change->setting == TL_SETTING_MAIL)
        values_clear(asked, TL_SETTING_LOGIN);
    if (change->setting == TL_SETTING_LOGIN) {
        values_clear(asked, TL_SETTING_MAIL);
        tl_json_set_str(asked, "from", tl_json_get_str(change->values, "account"));
    }
    if (change->setting == TL_SETTING_MAIL || change->setting == TL_SETTING_MODE ||
        change->setting == TL_SETTING_LOGIN ||
        tl_change_form(change) == tl_setting_form_named("sender"))
        values_take(asked, change->setting, change->values);
}

static struct tl_json *asked_of(struct tl_records *records, const struct tl_json *copy)
{
    struct tl_json *asked = values_of(copy);

    tl_changes_waiting(records, waiting_take, asked);
    return asked;
}

enum tl_status tl_settings_show(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_backup_risk risk;
    struct tl_json *copy;
    struct tl_json *shown;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    copy = tl_settings_copy(records, TL_COPY_SENDING);
    shown = values_of(copy);
    tl_json_set(shown, "asked", asked_of(records, copy));
    tl_json_set_bool(shown, "known", copy != NULL);
    tl_json_set_bool(shown, "runs", tl_routine_runs(records));
    tl_json_share(shown, copy,
                  "problem has_password letters texts voice hours days signed_in link lacks");
    risk = tl_backup_risk_of(tl_backup_state_read(records));
    if (risk.loss != NULL)
        tl_json_set(shown, "backup_risk",
                    TL_OBJECT(TL_STR("loss", risk.loss), TL_STR("remedy", risk.remedy)));
    tl_json_free(copy);
    return tl_settings_result(records, shown, out, why);
}

/* ---- what is asked ---- */

static bool is_empty(const struct tl_json *values, const char *key)
{
    return tl_json_get_str(values, key)[0] == '\0';
}

static bool changes(const struct tl_settings_check *c, const char *key)
{
    return tl_json_get(c->change->values, key) != NULL;
}

static const char *noun_of(const char *key)
{
    static const char *const nouns[][2] = {{"from", "sending address"},
                                           {"smtp", "mail server"},
                                           {"user", "user name"},
                                           {"mailbox_user", "mailbox user name"},
                                           {"mailbox_password", "mailbox password"}};

    for (size_t i = 0; i < TL_COUNT(nouns); i++)
        if (strcmp(nouns[i][0], key) == 0)
            return nouns[i][1];
    return key;
}

/* Only what differs is asked for, so that an operator's recent edit of another key stays. */
static void differences_take(const struct tl_settings_check *c, const struct tl_json *asked)
{
    char *what = c->change->what;

    for (const char *const *key = tl_setting_keys(c->change->setting); *key != NULL; key++) {
        const char *scheme = scheme_of(*key);
        const char *now = tl_json_get_str(c->typed, *key);
        const char *was = tl_json_get_str(asked, *key);
        char urls[2][URL_TEXT];

        now = scheme != NULL ? url_of(urls[0], scheme, now) : now;
        was = scheme != NULL ? url_of(urls[1], scheme, was) : was;
        if (strcmp(now, was) == 0)
            continue;
        tl_json_set_str(c->change->values, *key, now);
        tl_shorten_more(what, TL_CHANGE_TEXT, "%s%s",
                        what[0] != '\0' ? ", " : "Changed: ", noun_of(*key));
    }
}

static enum tl_status need_address(const struct tl_settings_check *c, const char *key,
                                   struct tl_why *why)
{
    if (tl_email_is_address(tl_json_get_str(c->typed, key)))
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, key,
                        "enter one email address without a name, such as billing@example.com");
}

static enum tl_status mailbox_login_check(const struct tl_settings_check *c, struct tl_why *why)
{
    const struct tl_json *typed = c->typed;
    const bool own_login = !is_empty(typed, "mailbox_user");
    const char *mailbox_password = own_login ? "mailbox_password" : "password";

    if (is_empty(typed, "mailbox") && (own_login || !is_empty(typed, "mailbox_password")))
        return tl_why_field(why, TL_ERR_USAGE, "mailbox", "the mailbox's login needs its server");
    if (is_empty(typed, "mailbox") || (!changes(c, "mailbox") && !changes(c, "mailbox_user")))
        return TL_OK;
    if (!own_login && is_empty(typed, "user"))
        return tl_why_field(why, TL_ERR_USAGE, "user", "the mailbox needs a user name");
    if (is_empty(typed, mailbox_password) && is_empty(typed, "mailbox_password"))
        return tl_why_field(why, TL_ERR_USAGE, mailbox_password,
                            "enter the password: a saved one is never used for another mailbox");
    return TL_OK;
}

static enum tl_status mail_check(const struct tl_settings_check *c, struct tl_why *why)
{
    const struct tl_json *typed = c->typed;

    if (need_address(c, "from", why) != TL_OK)
        return TL_ERR_USAGE;
    if (is_empty(typed, "smtp") ||
        (changes(c, "smtp") && !is_server("smtp", tl_json_get_str(c->change->values, "smtp"))))
        return tl_why_field(why, TL_ERR_USAGE, "smtp",
                            "enter the mail server like smtp.example.com or smtp.example.com:587");
    if (changes(c, "mailbox") && !is_empty(typed, "mailbox") &&
        !is_server("imap", tl_json_get_str(c->change->values, "mailbox")))
        return tl_why_field(why, TL_ERR_USAGE, "mailbox",
                            "enter the mailbox's server like imap.example.com");
    if (is_empty(typed, "user") && !is_empty(typed, "password"))
        return tl_why_field(why, TL_ERR_USAGE, "user", "a password needs a user name");
    if (!is_empty(typed, "user") && is_empty(typed, "password") &&
        (changes(c, "smtp") || changes(c, "user")))
        return tl_why_field(why, TL_ERR_USAGE, "password",
                            "enter the password: a saved one is never used for another server or "
                            "user name");
    return mailbox_login_check(c, why);
}

/* All of it is asked for, also if nothing differs, because it begins a new sign-in. */
static enum tl_status login_check(const struct tl_settings_check *c, const struct tl_json *asked,
                                  struct tl_why *why)
{
    const struct tl_json *typed = c->typed;
    const bool google = tl_json_has_str(typed, "login", "google");
    const bool same_app = tl_json_has_str(asked, "login", tl_json_get_str(typed, "login")) &&
                          tl_json_has_str(asked, "client_id", tl_json_get_str(typed, "client_id"));

    if (!google && !tl_json_has_str(typed, "login", "microsoft"))
        return tl_why_field(why, TL_ERR_USAGE, "login", "choose Microsoft 365 or Google");
    if (need_address(c, "account", why) != TL_OK)
        return TL_ERR_USAGE;
    if (is_empty(typed, "client_id"))
        return tl_why_field(why, TL_ERR_USAGE, "client_id", "enter your application's client ID");
    if (google && !is_empty(typed, "tenant"))
        return tl_why_field(why, TL_ERR_USAGE, "tenant", "leave the tenant empty for Google");
    if (google && !same_app && is_empty(typed, "client_password"))
        return tl_why_field(why, TL_ERR_USAGE, "client_password",
                            "enter the client secret, which Google needs");
    for (const char *const *key = tl_setting_keys(TL_SETTING_LOGIN); *key != NULL; key++)
        tl_json_set_str(c->change->values, *key, tl_json_get_str(typed, *key));
    tl_shorten(c->change->what, TL_CHANGE_TEXT, "Began to sign in to %s as %s",
               google ? "Google" : "Microsoft 365", tl_json_get_str(typed, "account"));
    return TL_OK;
}

static enum tl_status sign_in_check(const struct tl_settings_check *c, struct tl_why *why)
{
    const char *address = tl_json_get_str(c->typed, "ended_on");

    if (strchr(address, '?') == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "ended_on",
                            "paste the whole address from the browser's address bar");
    tl_json_set_str(c->change->values, "ended_on", address);
    TL_FORMAT_INTO(c->change->what, TL_CHANGE_TEXT, "Sign-in to the mailbox");
    return TL_OK;
}

static enum tl_status sender_need(const struct tl_json *asked, struct tl_why *why)
{
    if (is_empty(asked, "name") || is_empty(asked, "address"))
        return tl_why_field(
            why, TL_ERR_USAGE, is_empty(asked, "name") ? "name" : "address",
            "messages need your business's name and postal address; save them first");
    return TL_OK;
}

static enum tl_status mode_check(const struct tl_settings_check *c, const struct tl_json *asked,
                                 struct tl_why *why)
{
    const char *mode = tl_json_get_str(c->typed, "mode");
    const char *to = tl_json_get_str(c->typed, "test_address");
    const bool test = strcmp(mode, "test") == 0;
    const bool live = strcmp(mode, "live") == 0;

    if (!test && !live && strcmp(mode, "list") != 0)
        return tl_why_field(why, TL_ERR_USAGE, "mode", "choose off, test or live");
    if (test && need_address(c, "test_address", why) != TL_OK)
        return TL_ERR_USAGE;
    if ((test || live) && sender_need(asked, why) != TL_OK)
        return TL_ERR_USAGE;
    if (test && is_empty(asked, "from"))
        return tl_why_set(why, TL_ERR_USAGE, "test messages need a mail server; set it up first");
    if (live && !is_empty(c->typed, "time_zone"))
        tl_json_set_str(c->change->values, "time_zone", tl_json_get_str(c->typed, "time_zone"));
    else if (live && !tl_own_zone_find(tl_json_get_chars(asked, "time_zone"),
                                       tl_json_get_chars(asked, "address"))
                          .known)
        return tl_why_field(why, TL_ERR_USAGE, "time_zone",
                            "enter your time zone, so that no message goes out at night");
    /* Always asked for: the copy may be older than an operator's edit, and `off` must work. */
    tl_json_set_str(c->change->values, "mode", mode);
    tl_json_set_str(c->change->values, "test_address", test ? to : "");
    tl_shorten(c->change->what, TL_CHANGE_TEXT, "%s%s",
               test   ? "Set sending to test, to "
               : live ? "Set sending to live"
                      : "Turned sending off",
               test ? to : "");
    return TL_OK;
}

static enum tl_status test_check(const struct tl_settings_check *c, const struct tl_json *asked,
                                 struct tl_why *why)
{
    const char *to = tl_json_get_str(c->typed, "to");

    if (is_empty(asked, "from"))
        return tl_why_set(why, TL_ERR_USAGE, "a test email needs a mail server; set it up first");
    tl_json_set_str(c->change->values, "to", to);
    tl_shorten(c->change->what, TL_CHANGE_TEXT, "Test email to %s", to);
    return need_address(c, "to", why);
}

static enum tl_status check_against(const struct tl_settings_check *c, const struct tl_json *asked,
                                    struct tl_why *why)
{
    const enum tl_setting setting = c->change->setting;

    if (setting == TL_SETTING_MODE)
        return mode_check(c, asked, why);
    if (setting == TL_SETTING_LOGIN)
        return login_check(c, asked, why);
    if (setting == TL_SETTING_SIGN_IN)
        return sign_in_check(c, why);
    if (setting == TL_SETTING_TEST_EMAIL)
        return test_check(c, asked, why);
    if (setting == TL_SETTING_COUNT) {
        TL_FORMAT_INTO(c->change->what, TL_CHANGE_TEXT, "Counted today's messages");
        return sender_need(asked, why);
    }
    if (setting == TL_SETTING_MAIL) {
        differences_take(c, asked);
        return mail_check(c, why);
    }
    if (changes(c, "address") && is_empty(c->change->values, "address") &&
        strcmp(tl_json_get_str(asked, "mode"), "live") == 0)
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "enter your postal address: sending is live, and messages need it");
    return TL_OK;
}

enum tl_status tl_sending_check(const struct tl_settings_check *c, struct tl_why *why)
{
    struct tl_json *copy = tl_settings_copy(c->records, TL_COPY_SENDING);
    struct tl_json *asked = asked_of(c->records, copy);
    const enum tl_status status = check_against(c, asked, why);

    tl_json_free(asked);
    tl_json_free(copy);
    return status;
}
