/* Reads the section `provider`: the user's account, and the description of its API. */
#include "private.h"

#include "base/mem.h"
#include "base/url.h"
#include "office_settings/values.h"

#include <glib.h>

static void read_base_url(struct tl_fields *fields, const struct tl_yaml_node *map,
                          struct tl_provider *provider)
{
    const struct tl_yaml_node *node = tl_yaml_get(map, "base_url");
    const char *url = "";
    struct tl_url parts;
    size_t len;

    tl_fields_need(fields, map, "base_url");
    tl_fields_text(fields, map, "base_url", &url);
    (void)tl_url_read(&parts, url);
    for (len = strlen(url); len > 0 && url[len - 1u] == '/';)
        len--;
    provider->base_url = tl_mem_copy(url, len);
    provider->host = tl_mem_copy((const char *)parts.server.ptr, parts.server.len);
    if (provider->host[0] == '\0' || strpbrk(url, "@?#\\ {") != NULL)
        tl_fields_fail(fields, node,
                       "'base_url' must be like https://api.example.com, with no login or query");
    else if (!tl_url_is_private(&parts))
        tl_fields_fail(fields, node,
                       "'base_url' must begin with https://, unless its host is 127.0.0.1");
}

static void read_value(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                       struct tl_json *values)
{
    const char *text = NULL;

    tl_fields_text(fields, map, key, &text);
    if (text != NULL)
        tl_json_set_str(values, key, text);
}

static void read_own_values(struct tl_fields *fields, const struct tl_yaml_node *map,
                            struct tl_json *values)
{
    static const char *const ours[] = {"account",    "from",       "to",       "text",
                                       "id",         "language",   "tracking", "next",
                                       "since_date", "since_time", NULL};

    if (map == NULL)
        return;
    if (map->kind != TL_YAML_MAP)
        tl_fields_fail(fields, map, "'values' must be a map of names and texts");
    for (const struct tl_yaml_node *at = map->first; at != NULL && fields->status == TL_OK;
         at = at->next) {
        char *key = tl_mem_copy((const char *)at->key.ptr, at->key.len);

        if (g_strv_contains(ours, key))
            tl_fields_fail(fields, at, "{%s} is built in, so 'values' cannot set it", key);
        read_value(fields, map, key, values);
        tl_mem_free(key);
    }
}

/* Spelled any other way, the number could match no incoming text, and hide every STOP. */
static void check_from(struct tl_fields *fields, const struct tl_yaml_node *map, const char *from)
{
    const bool plus = from[0] == '+';
    const size_t digits = strspn(from + (plus ? 1 : 0), "0123456789");

    if (from[digits + (plus ? 1 : 0)] != '\0' || digits < (plus ? 8 : 5) ||
        digits > (plus ? 15 : 6))
        tl_fields_fail(fields, tl_yaml_get(map, "from"),
                       "'from' must be a number like +12025550100, or a short code");
}

static bool has_number(const struct tl_provider *provider)
{
    return provider->use.texts || provider->use.calls;
}

static void read_account(struct tl_fields *fields, const struct tl_yaml_node *map,
                         struct tl_provider *provider)
{
    read_base_url(fields, map, provider);
    if (has_number(provider))
        tl_fields_need(fields, map, "from");
    read_value(fields, map, "from", provider->values);
    if (fields->status == TL_OK && has_number(provider))
        check_from(fields, map, tl_json_get_chars(provider->values, "from"));
    read_value(fields, map, "account", provider->values);
    read_own_values(fields, tl_fields_at(map, "values"), provider->values);
    tl_fields_text(fields, map, "account", &provider->user);
    tl_fields_text(fields, map, "user", &provider->user);
    tl_fields_need(fields, map, "secret_file");
    tl_fields_path(fields, map, "secret_file", &provider->secret_file);
    tl_fields_path(fields, map, "ca_file", &provider->ca_file);
    provider->timeout_s = tl_setting_number(fields, provider->use.timeout_key);
}

static void read_description(struct tl_fields *fields, const struct tl_yaml_node *map,
                             struct tl_provider *provider)
{
    const struct tl_yaml_node *node = tl_yaml_get(map, "description");
    struct tl_fields *file = &provider->file;
    const char *path = NULL;

    tl_fields_need(fields, map, "description");
    if (node != NULL && node->kind == TL_YAML_MAP) {
        tl_api_read(fields, node, &provider->use, &provider->api);
        return;
    }
    tl_fields_path(fields, map, "description", &path);
    if (fields->status == TL_OK)
        fields->status = tl_fields_open(file, path, &fields->why);
    if (fields->status != TL_OK)
        return;
    tl_api_read(file, file->doc.root, &provider->use, &provider->api);
    fields->status = file->status;
    fields->why = file->why;
}

static void check_together(struct tl_fields *fields, const struct tl_yaml_node *map,
                           const struct tl_provider *provider)
{
    if (provider->use.push && !tl_provider_has(provider, TL_WAY_PUSH))
        tl_fields_fail(fields, map, "the description lacks 'push'");
    if (has_number(provider) && !tl_provider_has(provider, provider->use.texts_way) &&
        !tl_provider_has(provider, TL_WAY_VOICE))
        tl_fields_fail(fields, map, "'use' names a channel that the description lacks");
    if (provider->api.bearer && tl_yaml_get(map, "user") != NULL)
        tl_fields_fail(fields, map, "a bearer login has no 'user'; remove it");
    if (provider->api.token_url != NULL && provider->user == NULL)
        tl_fields_fail(fields, map, "this login needs the client's id as 'account'");
    if (!provider->api.bearer && provider->user == NULL)
        tl_fields_fail(fields, map, "a basic login needs 'account' or 'user'");
}

static struct tl_provider *read_section(struct tl_fields *fields, const struct tl_yaml_node *map,
                                        struct tl_api_use use)
{
    struct tl_provider *provider;

    if (map == NULL)
        return NULL;
    provider = tl_mem_new(1, sizeof *provider);
    use.values = provider->values = tl_json_object();
    provider->use = use;
    provider->http = tl_http_send;
    read_account(fields, map, provider);
    read_description(fields, map, provider);
    check_together(fields, map, provider);
    if (fields->status == TL_OK)
        return provider;
    tl_provider_free(provider);
    return NULL;
}

struct tl_provider *tl_provider_read(struct tl_fields *fields)
{
    static const char *const uses[] = {"all", "texts", "calls", NULL};
    const struct tl_yaml_node *map = tl_setting_section(fields, "provider");
    uint32_t use = 0;

    tl_fields_word(fields, map, "use", uses, &use);
    return read_section(fields, map,
                        (struct tl_api_use){"provider.timeout_seconds", .texts_way = TL_WAY_TEXTS,
                                            .texts = use != 2, .calls = use != 1});
}

struct tl_provider *tl_provider_read_push(struct tl_fields *fields)
{
    return read_section(fields, tl_setting_section(fields, "push"),
                        (struct tl_api_use){"push.timeout_seconds", .push = true});
}

struct tl_provider *tl_provider_read_social(struct tl_fields *fields)
{
    return read_section(
        fields, tl_setting_section(fields, "whatsapp"),
        (struct tl_api_use){"whatsapp.timeout_seconds", .texts_way = TL_WAY_SOCIAL, .texts = true});
}

struct tl_provider *tl_provider_read_crm(struct tl_fields *fields)
{
    return read_section(fields, tl_setting_section(fields, "crm"),
                        (struct tl_api_use){"crm.timeout_seconds", .crm = true});
}

void tl_provider_free(struct tl_provider *provider)
{
    if (provider == NULL)
        return;
    tl_fields_close(&provider->file);
    tl_json_free(provider->token);
    tl_json_free(provider->values);
    tl_mem_free(provider->base_url);
    tl_mem_free(provider->host);
    tl_mem_free(provider->room);
    tl_mem_free(provider);
}

bool tl_provider_has(const struct tl_provider *provider, enum tl_way way)
{
    if (provider == NULL)
        return false;
    if (way == TL_WAY_PUSH)
        return provider->use.push && provider->api.push.send.node != NULL;
    if (way == provider->use.texts_way)
        return provider->use.texts && provider->api.texts.send.node != NULL;
    return way == TL_WAY_VOICE && provider->use.calls && provider->api.calls.send.node != NULL;
}
