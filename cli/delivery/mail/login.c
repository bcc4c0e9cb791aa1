/* Knows the providers' addresses and limits, and reads the keys that change them. */
#include "login.h"

#include "server.h"

#define TOKEN_FILE   "email.token"
#define TENANT_BYTES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"

struct tl_email_provider {
    const char *authorize_url; /* with `tenant_url`, what follows the tenant */
    const char *token_url;
    const char *tenant_url; /* NULL: it has no tenants */
    const char *scope;
    const char *more;
    const char *redirect_host;
    const char *smtp;
    const char *mailbox;
    bool needs_secret;
    struct tl_email_limits limits;
    uint32_t connections;
};

static const char *const names[] = {"password", "microsoft", "google", NULL};
/* Microsoft's portal registers http://localhost, for any port, but not http://127.0.0.1.  Google
 * gives a refresh token only when it asks for consent. */
static const struct tl_email_provider providers[] = {
    [1] = {.tenant_url = "https://login.microsoftonline.com/",
           .authorize_url = "/oauth2/v2.0/authorize",
           .token_url = "/oauth2/v2.0/token",
           .scope = "https://outlook.office.com/IMAP.AccessAsUser.All "
                    "https://outlook.office.com/SMTP.Send offline_access",
           .more = "prompt=select_account",
           .redirect_host = "localhost",
           .smtp = "smtp://smtp.office365.com:587",
           .mailbox = "imaps://outlook.office365.com",
           .limits = {.per_minute = 30, .per_day = 10000},
           .connections = 1},
    [2] = {.authorize_url = "https://accounts.google.com/o/oauth2/v2/auth",
           .token_url = "https://oauth2.googleapis.com/token",
           .scope = "https://mail.google.com/",
           .more = "access_type=offline&prompt=consent",
           .redirect_host = "127.0.0.1",
           .smtp = "smtps://smtp.gmail.com",
           .mailbox = "imaps://imap.gmail.com",
           .needs_secret = true,
           .limits = {.per_day = 2000},
           .connections = 4}};

static const char *joined(struct tl_fields *fields, const char *a, const char *b, const char *c)
{
    struct tl_json *kept;
    TL_TEXT(text, "%s%s%s", a, b, c);

    kept = tl_json_str(text);
    tl_json_add(fields->kept, kept);
    return tl_json_chars(kept);
}

static void refuse_keys(struct tl_fields *fields, const struct tl_yaml_node *map,
                        const char *const *keys, const char *cause)
{
    for (; *keys != NULL; keys++)
        if (tl_yaml_get(map, *keys) != NULL)
            tl_fields_fail(fields, tl_yaml_get(map, *keys), "'%s' %s", *keys, cause);
}

static void read_url(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                     const char **out)
{
    tl_fields_need(fields, map, key);
    tl_fields_text(fields, map, key, out);
    if (*out != NULL && (strpbrk(*out, " #@\\") != NULL || !tl_url_is_safe(*out)))
        tl_fields_fail(
            fields, tl_yaml_get(map, key),
            "'%s' must be an https:// address without a user, or http:// on this machine", key);
}

/* Tokens of another sign-in server are not for the provider's own mail servers. */
static void read_own_urls(struct tl_email_settings *settings, struct tl_fields *fields,
                          const struct tl_yaml_node *map)
{
    struct tl_oauth_app *app = &settings->smtp_access.oauth;

    read_url(fields, map, "authorize_url", &app->authorize_url);
    read_url(fields, map, "token_url", &app->token_url);
    tl_fields_need(fields, map, "smtp");
    app->ca_file = settings->smtp_access.ca_file;
}

static void use_preset_urls(struct tl_email_settings *settings, struct tl_fields *fields,
                            const struct tl_yaml_node *map)
{
    const struct tl_email_provider *provider = settings->provider;
    struct tl_oauth_app *app = &settings->smtp_access.oauth;
    const char *tenant = settings->tenant;

    if (provider->needs_secret)
        tl_fields_need(fields, map, "client_secret_file");
    app->authorize_url = provider->authorize_url;
    app->token_url = provider->token_url;
    if (provider->tenant_url == NULL)
        return;
    if (tenant == NULL)
        tenant = strchr(settings->from, '@') + 1;
    app->authorize_url = joined(fields, provider->tenant_url, tenant, provider->authorize_url);
    app->token_url = joined(fields, provider->tenant_url, tenant, provider->token_url);
}

static void read_app(struct tl_email_settings *settings, struct tl_fields *fields,
                     const struct tl_yaml_node *map)
{
    const struct tl_email_provider *provider = settings->provider;
    struct tl_oauth_app *app = &settings->smtp_access.oauth;

    *app = (struct tl_oauth_app){.scope = provider->scope,
                                 .more = provider->more,
                                 .account = settings->smtp_access.user,
                                 .store = joined(fields, fields->folder, "/", TOKEN_FILE)};
    tl_fields_need(fields, map, "client_id");
    tl_fields_text(fields, map, "client_id", &app->client_id);
    tl_fields_path(fields, map, "client_secret_file", &app->secret_file);
    tl_fields_text(fields, map, "scope", &app->scope);
    tl_fields_text(fields, map, "tenant", &settings->tenant);
    if (provider->tenant_url == NULL)
        refuse_keys(fields, map, (const char *const[]){"tenant", NULL}, "is only for Microsoft");
    if (settings->tenant != NULL && (strlen(settings->tenant) > 253 ||
                                     settings->tenant[strspn(settings->tenant, TENANT_BYTES)] != 0))
        tl_fields_fail(fields, tl_yaml_get(map, "tenant"),
                       "'tenant' must be the directory's ID or a domain such as example.com");
    if (tl_yaml_get(map, "authorize_url") != NULL || tl_yaml_get(map, "token_url") != NULL)
        read_own_urls(settings, fields, map);
    else
        use_preset_urls(settings, fields, map);
}

void tl_email_login_read(struct tl_email_settings *settings, struct tl_fields *fields,
                         const struct tl_yaml_node *map)
{
    static const char *const own[] = {
        "client_id", "client_secret_file", "tenant", "authorize_url", "token_url", "scope", NULL};
    static const char *const passwords[] = {"password_file", "mailbox_password_file", NULL};
    uint32_t login = 0;

    tl_fields_word(fields, map, "login", names, &login);
    if (map == NULL || fields->status != TL_OK)
        return;
    if (login == 0) {
        refuse_keys(fields, map, own, "needs 'login: microsoft' or 'login: google'");
        return;
    }
    refuse_keys(fields, map, passwords, "has no use with this 'login'; remove it");
    settings->login = names[login];
    settings->provider = &providers[login];
    settings->limits = settings->provider->limits;
    settings->connections = settings->provider->connections;
    if (settings->smtp_access.user == NULL)
        settings->smtp_access.user = settings->from;
    if (settings->mailbox_access.user == NULL)
        settings->mailbox_access.user = settings->smtp_access.user;
    if (settings->smtp == NULL && settings->mailbox == NULL)
        settings->mailbox = settings->provider->mailbox;
    if (settings->smtp == NULL)
        settings->smtp = settings->provider->smtp;
    read_app(settings, fields, map);
    settings->mailbox_access.oauth = settings->smtp_access.oauth;
}

enum tl_status tl_email_login_begin(const struct tl_email_settings *settings, uint16_t port,
                                    struct tl_why *why)
{
    if (settings->provider == NULL)
        return tl_why_set(why, TL_ERR_USAGE,
                          "the settings need 'login: microsoft' or 'login: google' under 'email'");
    TL_TEXT(uri, "http://%s:%u/", settings->provider->redirect_host, port);
    return tl_oauth_begin(&settings->smtp_access.oauth, uri, why);
}
