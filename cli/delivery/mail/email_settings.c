/* Reads and checks the section `email`. */
#include "domain_check.h"
#include "login.h"
#include "server.h"

#include "office_settings/values.h"

#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define CONNECTIONS  8u
#define LINK_MAX     800u /* a header line holds 998 bytes, and a link cannot be folded */

static void read_address(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                         const char **out)
{
    tl_fields_text(fields, map, key, out);
    if (*out != NULL && !tl_email_is_address(*out))
        tl_fields_fail(fields, tl_yaml_get(map, key),
                       "'%s' must be one address without a name, such as billing@example.com", key);
}

static void keep_maildir(struct tl_fields *fields, const struct tl_yaml_node *node,
                         const char **url)
{
    const char *path = tl_maildir_of(*url);
    char whole[TL_PATH_MAX];
    struct tl_json *kept;
    const int len = snprintf(whole, sizeof whole, "maildir:%s%s%s",
                             path[0] == '/' ? "" : fields->folder, path[0] == '/' ? "" : "/", path);

    if (path[0] == '\0' || path[0] == ' ' || len < 0 || (size_t)len >= sizeof whole / 2u) {
        tl_fields_fail(fields, node, "a path of at most 500 bytes must follow 'maildir:' directly");
        return;
    }
    kept = tl_json_str(whole);
    tl_json_add(fields->kept, kept);
    *url = tl_json_chars(kept);
}

/* Only an IMAP address has a path, which names the folder. */
static bool is_server(const char *url, const char *scheme)
{
    struct tl_url parts;
    const char *rest;

    if (strlen(url) > 500 || strncmp(url, scheme, 4) != 0 ||
        (strncmp(url + 4, "://", 3) != 0 && strncmp(url + 4, "s://", 4) != 0) ||
        !tl_url_read(&parts, url) || parts.has_login ||
        strspn((const char *)parts.server.ptr, ALPHANUMERIC ".-_:[]") != parts.server.len)
        return false;
    rest = parts.rest + (parts.rest[0] == '/');
    return rest[scheme[0] == 'i' ? strspn(rest, ALPHANUMERIC "/.-_%&") : 0] == '\0';
}

static void read_server(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                        const char *scheme, const char **out)
{
    tl_fields_text(fields, map, key, out);
    if (*out != NULL && tl_maildir_of(*out) != NULL)
        keep_maildir(fields, tl_yaml_get(map, key), out);
    else if (*out != NULL && !is_server(*out, scheme))
        tl_fields_fail(fields, tl_yaml_get(map, key),
                       "'%s' must be %s://HOST:PORT, %ss://HOST:PORT or maildir:PATH, without a "
                       "user or password",
                       key, scheme, scheme);
}

/* `keys` are those of the user, the password file, the authorities and TLS. */
static void read_access(struct tl_fields *fields, const struct tl_yaml_node *map,
                        const char *const keys[4], struct tl_email_access *out)
{
    tl_fields_text(fields, map, keys[0], &out->user);
    tl_fields_path(fields, map, keys[1], &out->password_file);
    tl_fields_path(fields, map, keys[2], &out->ca_file);
    tl_fields_word(fields, map, keys[3], (const char *const[]){"auto", "required", "none", NULL},
                   &out->tls);
}

static void check_access(struct tl_fields *fields, const struct tl_yaml_node *map,
                         const char *const keys[4], const struct tl_email_access *out)
{
    if (out->user == NULL && out->password_file == NULL)
        return;
    if (out->oauth.store == NULL) {
        tl_fields_need(fields, map, keys[0]);
        tl_fields_need(fields, map, keys[1]);
    }
    if (out->tls == TL_TLS_NONE)
        tl_fields_fail(fields, tl_yaml_get(map, keys[3]),
                       "a password never travels without TLS: remove '%s' or the login", keys[3]);
}

static void read_link(struct tl_fields *fields, const struct tl_yaml_node *map, const char **out)
{
    const char *id;

    tl_fields_text(fields, map, "unsubscribe_url", out);
    if (*out == NULL)
        return;
    id = strstr(*out, "{id}");
    if (strncmp(*out, "https://", 8) != 0 || id == NULL || strlen(*out) > LINK_MAX ||
        strstr(*out, "=?") != NULL ||
        *out + strspn(*out, ALPHANUMERIC "-._~:/?#@!$&'()*+;=%") != id ||
        id[4 + strspn(id + 4, ALPHANUMERIC "-._~:/?#@!$&'()*+;=%")] != '\0')
        tl_fields_fail(fields, tl_yaml_get(map, "unsubscribe_url"),
                       "'unsubscribe_url' must be an https:// link of at most %u characters, "
                       "with {id} once, and without spaces or commas",
                       LINK_MAX);
}

void tl_email_settings_read(struct tl_email_settings *out, struct tl_fields *fields)
{
    static const char *const smtp[] = {"user", "password_file", "ca_file", "tls"};
    static const char *const mailbox[] = {"mailbox_user", "mailbox_password_file",
                                          "mailbox_ca_file", "mailbox_tls"};
    const struct tl_yaml_node *map = tl_setting_section(fields, "email");

    *out = (struct tl_email_settings){.attach = TL_ATTACH_STATEMENT, .connections = CONNECTIONS};
    tl_fields_need(fields, map, "from");
    read_address(fields, map, "from", &out->from);
    read_address(fields, map, "reply_to", &out->reply_to);
    read_address(fields, map, "return_path", &out->return_path);
    tl_fields_text(fields, map, "from_name", &out->from_name);
    read_server(fields, map, "smtp", "smtp", &out->smtp);
    read_server(fields, map, "mailbox", "imap", &out->mailbox);
    read_access(fields, map, smtp, &out->smtp_access);
    read_access(fields, map, mailbox, &out->mailbox_access);
    tl_email_login_read(out, fields, map);
    if (out->smtp == NULL)
        tl_fields_need(fields, map, "smtp");
    check_access(fields, map, smtp, &out->smtp_access);
    check_access(fields, map, mailbox, &out->mailbox_access);
    out->limits.per_minute =
        tl_setting_number_or(fields, "email.per_minute", out->limits.per_minute);
    out->limits.per_day = tl_setting_number_or(fields, "email.per_day", out->limits.per_day);
    out->connections = tl_setting_number_or(fields, "email.connections", out->connections);
    read_link(fields, map, &out->unsubscribe_url);
    tl_domain_settings_read(out, fields, map);
    tl_fields_word(fields, map, "attach",
                   (const char *const[]){"statement", "invoices", "nothing", NULL}, &out->attach);
    out->timeout_s = tl_setting_number(fields, "email.timeout_seconds");
    if (out->mailbox == NULL)
        return;
    if (tl_maildir_of(out->mailbox) == NULL && out->login == NULL)
        tl_fields_need(fields, map, "mailbox_user");
    if (out->smtp != NULL && strcmp(out->mailbox, out->smtp) == 0)
        tl_fields_fail(fields, tl_yaml_get(map, "mailbox"),
                       "'mailbox' must be another folder than 'smtp'");
}
