/* Reads portal.yaml. */
#include "portal_settings.h"

#include "base/mem.h"
#include "base/url.h"
#include "office_settings/values.h"
#include "records/messages.h"

#include "tl/cards.h"

#define LISTEN "127.0.0.1:7490"

const char *const tl_portal_languages[TL_PORTAL_LANGUAGES + 1] = {"en", "es", NULL};

/* Its host is one that the server answers to. */
static void read_url(struct tl_portal_settings *settings)
{
    struct tl_serve_settings *server = &settings->server;
    struct tl_fields *fields = &server->fields;
    const char *url = NULL;
    size_t len;

    tl_fields_text(fields, fields->doc.root, "url", &url);
    if (url == NULL)
        return;
    len = tl_url_origin_len(url);
    if (len == 0 || len >= sizeof settings->url_text || server->hosts == TL_SERVE_HOSTS_MAX) {
        tl_fields_fail(fields, tl_yaml_get(fields->doc.root, "url"),
                       "write 'url' without a path, like https://pay.example.com");
        return;
    }
    TL_FORMAT(settings->url_text, "%.*s", (int)len, url);
    settings->url = settings->url_text;
    server->host[server->hosts++] = (const char *)tl_server_of(settings->url).ptr;
}

static void read_calls(struct tl_portal_settings *settings)
{
    struct tl_fields *fields = &settings->server.fields;
    const struct tl_yaml_node *map = tl_setting_section(fields, "portal.yaml:calls");
    struct tl_portal_calls *calls = &settings->calls;
    const char *phone = NULL;

    tl_fields_need(fields, map, "secret_file");
    tl_fields_path(fields, map, "secret_file", &calls->secret_file);
    calls->texts = tl_setting_flag(fields, "portal.yaml:calls.link_by_text");
    calls->speech = tl_setting_flag(fields, "portal.yaml:calls.speech");
    tl_fields_text(fields, map, "staff_phone", &phone);
    if (phone != NULL && !tl_phone_dialable(calls->staff_phone, phone))
        tl_fields_fail(fields, tl_yaml_get(map, "staff_phone"),
                       "'staff_phone' must be a number with its area code");
    if (map != NULL && settings->url == NULL)
        tl_fields_fail(fields, map, "'calls' needs 'url', which the provider signs");
}

enum tl_status tl_portal_settings_read(struct tl_portal_settings *settings, struct tl_why *why)
{
    struct tl_fields *fields = &settings->server.fields;
    const struct tl_yaml_node *root = fields->doc.root;
    const enum tl_status status =
        tl_serve_settings_read_as(&settings->server, "portal.yaml:", LISTEN, why);

    if (status != TL_OK || root == NULL)
        return status;
    read_url(settings);
    settings->name = tl_setting_text(fields, "portal.yaml:name");
    settings->address = tl_setting_text(fields, "portal.yaml:address");
    settings->phone = tl_setting_text(fields, "portal.yaml:phone");
    tl_fields_text(fields, root, "hours", &settings->hours[TL_PORTAL_ENGLISH]);
    settings->hours[TL_PORTAL_SPANISH] = settings->hours[TL_PORTAL_ENGLISH];
    tl_fields_text(fields, root, "hours_es", &settings->hours[TL_PORTAL_SPANISH]);
    tl_fields_word(fields, root, "language", tl_portal_languages, &settings->language);
    tl_fields_text(fields, root, "budget_hosts", &settings->budget_hosts);
    read_calls(settings);
    return fields->status == TL_OK ? TL_OK : tl_why_set(why, TL_ERR_USAGE, "%s", fields->why.text);
}

static void read_calls_secret(struct tl_portal_settings *settings, const struct tl_json *held)
{
    struct tl_fields *fields = &settings->server.fields;
    struct tl_portal_calls *calls = &settings->calls;
    const struct tl_yaml_node *node = tl_fields_at(fields->doc.root, "calls.secret_file");
    struct tl_why fault = {0};
    const char *secret;

    if (calls->secret_file == NULL)
        return;
    secret = tl_json_get_str(held, (const char *)node->text.ptr);
    if (secret[0] != '\0')
        calls->secret = (struct tl_file_bytes){tl_mem_copy(secret, strlen(secret)), strlen(secret)};
    else if (tl_secret_read(calls->secret_file, &calls->secret, &fault) != TL_OK)
        tl_fields_fail(fields, node, "%s", fault.text);
}

enum tl_status tl_portal_settings_secrets(struct tl_portal_settings *settings,
                                          const struct tl_json *held, struct tl_why *why)
{
    struct tl_fields *fields = &settings->server.fields;
    struct tl_why fault = {0};
    enum tl_status status;

    settings->processor = tl_processor_parse(fields);
    if (settings->processor != NULL)
        TL_EACH_MEMBER (member, held) {
            if (tl_json_chars(member.value) != NULL)
                tl_processor_hold(settings->processor, member.key, tl_json_chars(member.value));
        }
    status = settings->processor != NULL ? tl_processor_check(settings->processor, &fault) : TL_OK;
    if (status ==
        TL_ERR_REFUSED) { /* a test key must not keep debtors from disputing or opting out */
        tl_processor_free(settings->processor);
        settings->processor = NULL;
    } else if (status != TL_OK) {
        tl_fields_fail(fields, tl_yaml_get(fields->doc.root, "cards"), "%s", fault.text);
    }
    read_calls_secret(settings, held);
    return fields->status == TL_OK
               ? TL_OK
               : tl_why_set(why, TL_ERR_USAGE, "cannot use the settings: %s", fields->why.text);
}

void tl_portal_settings_close(struct tl_portal_settings *settings)
{
    tl_processor_free(settings->processor);
    tl_file_bytes_free(&settings->calls.secret);
    tl_serve_settings_close(&settings->server);
}
