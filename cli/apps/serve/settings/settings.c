/* Reads serve.yaml. */
#include "settings.h"

#include "tl/staff.h"

#include "base/tree.h"
#include "base/url.h"
#include "office_settings/values.h"

#include <strings.h>

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._"

/* The length of the name in NAME, NAME:PORT or [IPV6]:PORT; 0: it is none of these. */
static size_t name_length(const char *text)
{
    size_t len = strspn(text, HOST_CHARACTERS);

    if (text[0] == '[') {
        len = 1u + strspn(text + 1, "0123456789abcdefABCDEF:.");
        len = text[len] == ']' ? len + 1u : 0;
    }
    if (text[len] == ':')
        return text[len + 1u + strspn(text + len + 1, "0123456789")] == '\0' ? len : 0;
    return text[len] == '\0' ? len : 0;
}

static bool same_name(const char *one, const char *other)
{
    const size_t len = name_length(one);

    return len > 0 && name_length(other) == len && strncasecmp(one, other, len) == 0;
}

bool tl_serve_host_is_known(const struct tl_serve_settings *settings, const char *header)
{
    const char *listen = settings->http.listen;
    bool known =
        same_name(header, "localhost") || same_name(header, "127.0.0.1") ||
        same_name(header, "[::1]") ||
        (same_name(header, listen) && !same_name(listen, "0.0.0.0") && !same_name(listen, "[::]"));

    for (size_t i = 0; i < settings->hosts; i++)
        known = known || same_name(header, settings->host[i]);
    return known && strlen(header) < 256u; /* links are made from it, with its port */
}

static void read_hosts(struct tl_serve_settings *settings)
{
    struct tl_fields *fields = &settings->fields;
    const struct tl_yaml_node *list = tl_fields_at(fields->doc.root, "hosts");

    if (list == NULL)
        return;
    if (list->kind != TL_YAML_LIST || list->count > TL_SERVE_HOSTS_MAX) {
        tl_fields_fail(fields, list, "'hosts' must be a list of at most %u names: [ledger.example]",
                       TL_SERVE_HOSTS_MAX);
        return;
    }
    for (const struct tl_yaml_node *node = list->first; node != NULL; node = node->next) {
        const char *name = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";

        if (name_length(name) == 0)
            tl_fields_fail(fields, node, "write a host's name alone, like ledger.example");
        settings->host[settings->hosts++] = name;
    }
}

static void read_limits(struct tl_serve_settings *settings)
{
    struct tl_fields *fields = &settings->fields;
    struct tl_http_options *http = &settings->http;

    (void)tl_setting_section(fields, "serve.yaml:limits");
    http->connections = tl_setting_number(fields, "serve.yaml:limits.connections");
    settings->requests_per_second =
        tl_setting_number(fields, "serve.yaml:limits.requests_per_second");
    http->request_ms = tl_setting_number(fields, "serve.yaml:limits.request_seconds") * 1000u;
    http->idle_ms = tl_setting_number(fields, "serve.yaml:limits.idle_seconds") * 1000u;
    settings->workers = tl_setting_number(fields, "serve.yaml:limits.workers");
}

static void read_provider(struct tl_serve_settings *settings, const struct tl_yaml_node *map)
{
    struct tl_fields *fields = &settings->fields;
    struct tl_openid_provider *provider = &settings->provider;

    tl_fields_need(fields, map, "issuer");
    tl_fields_need(fields, map, "client_id");
    tl_fields_need(fields, map, "secret_file");
    tl_fields_text(fields, map, "issuer", &provider->issuer);
    tl_fields_text(fields, map, "client_id", &provider->client_id);
    tl_fields_path(fields, map, "secret_file", &provider->secret_file);
    tl_fields_path(fields, map, "ca_file", &provider->ca_file);
    settings->no_passwords = !tl_setting_flag(fields, "serve.yaml:single_sign_on.passwords");
    if (provider->issuer != NULL && !tl_url_is_safe(provider->issuer))
        tl_fields_fail(fields, map, "'issuer' must begin with https://");
    if (settings->second_factor &&
        !tl_setting_flag(fields, "serve.yaml:single_sign_on.second_factor"))
        tl_fields_fail(fields, map,
                       "a second factor is required: have the provider ask for one, and add "
                       "'second_factor: true' to 'single_sign_on'");
}

static void read_sign_in(struct tl_serve_settings *settings)
{
    static const char *const words[] = {"optional", "required", NULL};
    struct tl_fields *fields = &settings->fields;
    const struct tl_yaml_node *map = tl_setting_section(fields, "serve.yaml:single_sign_on");
    uint32_t required = 0;

    tl_fields_word(fields, fields->doc.root, "second_factor", words, &required);
    settings->second_factor = required != 0;
    if (map != NULL)
        read_provider(settings, map);
}

enum tl_status tl_serve_settings_open(struct tl_serve_settings *settings, const char *named,
                                      const char *genesis, const char *usual, struct tl_why *why)
{
    TL_TEXT(beside, "%.*s%s", tl_folder_len(genesis), genesis, usual);

    return named != NULL || tl_file_exists(beside)
               ? tl_fields_open(&settings->fields, named != NULL ? named : beside, why)
               : TL_OK;
}

enum tl_status tl_serve_settings_read(struct tl_serve_settings *settings, struct tl_why *why)
{
    return tl_serve_settings_read_as(settings, "serve.yaml:", TL_STAFF_LISTEN, why);
}

enum tl_status tl_serve_settings_read_as(struct tl_serve_settings *settings, const char *file,
                                         const char *listen, struct tl_why *why)
{
    struct tl_fields *fields = &settings->fields;
    const struct tl_yaml_node *root = tl_setting_section(fields, file);

    settings->http = (struct tl_http_options){.listen = listen};
    settings->large_from = tl_setting_number(fields, "serve.yaml:large_from");
    read_limits(settings);
    if (root != NULL) {
        tl_fields_text(fields, root, "listen", &settings->http.listen);
        read_hosts(settings);
        read_sign_in(settings);
        tl_webhook_list_read(fields, &settings->webhooks);
    }
    return fields->status == TL_OK ? TL_OK : tl_why_set(why, TL_ERR_USAGE, "%s", fields->why.text);
}

void tl_serve_settings_close(struct tl_serve_settings *settings)
{
    tl_wipe(&settings->webhooks, sizeof settings->webhooks);
    tl_fields_close(&settings->fields);
}
