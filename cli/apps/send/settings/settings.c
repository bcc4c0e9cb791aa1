/* Reads send.yaml, and checks that its parts fit together. */
#include "settings.h"

#include "rules.h"

#include "base/ascii.h"
#include "base/fnv.h"
#include "office_settings/values.h"
#include "pipeline/ways.h"
#include "records/wording.h"
#include "workspace/inside.h"

#define FILE_BYTES_MAX (1u << 20)
#define ZONE_FOLDER    "/usr/share/zoneinfo"
#define PORTAL_MAX     80u
#define DIGITS         "0123456789"
#define HOST_LETTERS   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

enum tl_status tl_send_settings_path(char out[TL_PATH_MAX], const struct tl_call *call,
                                     struct tl_why *why)
{
    const char *named = tl_opt_value(&call->args, "config");
    const char *genesis = call->ws->config.genesis;
    const char *slash = genesis != NULL ? strrchr(genesis, '/') : NULL;
    int len;

    if (named == NULL && genesis == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "genesis", "a genesis file is needed");
    len = named != NULL ? snprintf(out, TL_PATH_MAX, "%s", named)
                        : snprintf(out, TL_PATH_MAX, "%.*s" TL_SEND_SETTINGS_FILE,
                                   slash != NULL ? (int)(slash - genesis) + 1 : 0, genesis);
    if (len < 0 || len >= (int)TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the settings is too long");
    return TL_OK;
}

/* The C library takes a name that it does not know for UTC. */
static void read_zone(struct tl_send_settings *settings)
{
    struct tl_fields *fields = &settings->fields;
    char path[TL_PATH_MAX];
    char magic[4] = "";
    FILE *file = NULL;

    tl_fields_text(fields, fields->doc.root, "time_zone", &settings->time_zone);
    if (settings->time_zone == NULL)
        return;
    if (strchr(settings->time_zone, '.') == NULL &&
        tl_path_join(path, sizeof path, ZONE_FOLDER, settings->time_zone))
        file = fopen(path, "rbe");
    if (file == NULL || fread(magic, 1, 4, file) != 4 || memcmp(magic, "TZif", 4) != 0)
        tl_fields_fail(fields, tl_yaml_get(fields->doc.root, "time_zone"),
                       "unknown time zone '%s': write it like America/Chicago",
                       settings->time_zone);
    if (file != NULL)
        (void)fclose(file);
}

static void read_sender(struct tl_sender *sender, struct tl_fields *fields)
{
    static const char *const languages[] = {"en", "es", NULL};
    const struct tl_yaml_node *map = tl_setting_section(fields, "sender");
    uint32_t language = 0;

    sender->name = tl_setting_text(fields, "sender.name");
    sender->address = tl_setting_text(fields, "sender.address");
    sender->phone = tl_setting_text(fields, "sender.phone");
    sender->email = tl_setting_text(fields, "sender.email");
    sender->hours = tl_setting_text(fields, "sender.hours");
    sender->contact = tl_setting_text(fields, "sender.contact");
    sender->pay = tl_setting_text(fields, "sender.pay");
    sender->pay_url = tl_setting_text(fields, "sender.pay_url");
    tl_fields_word(fields, map, "language", languages, &language);
    sender->language = languages[language];
    if (sender->pay_url != NULL &&
        (strncmp(sender->pay_url, "https://", 8) != 0 || strchr(sender->pay_url, ' ') != NULL))
        tl_fields_fail(fields, tl_yaml_get(map, "pay_url"),
                       "'pay_url' must begin with https:// and have no spaces");
}

/* The portal serves from the root of its host.  Plain HTTP is for trials on one machine. */
static bool is_portal_url(const char *url)
{
    static const char *const starts[] = {"https://", "http://127.0.0.1:", "http://localhost:"};
    static const char *const rests[] = {HOST_LETTERS DIGITS ".-:", DIGITS, DIGITS};

    for (size_t i = 0; i < TL_COUNT(starts); i++) {
        const size_t len = strlen(starts[i]);

        if (strncmp(url, starts[i], len) == 0)
            return url[len] != '\0' && url[len + strspn(url + len, rests[i])] == '\0';
    }
    return false;
}

bool tl_send_portal_fits(const char *url)
{
    const struct tl_bytes bare = tl_trimmed(tl_bytes_str(url), "", "/");
    TL_TEXT(text, "%.*s", (int)bare.len, url);

    return strlen(url) <= PORTAL_MAX && strlen(url) <= bare.len + 1u && is_portal_url(text);
}

static void read_portal(struct tl_send_settings *settings)
{
    struct tl_fields *fields = &settings->fields;
    const char *url = NULL;
    struct tl_json *kept;

    tl_fields_text(fields, fields->doc.root, "portal", &url);
    if (url == NULL)
        return;
    kept = tl_json_text(tl_trimmed(tl_bytes_str(url), "", "/"));
    tl_json_add(fields->kept, kept);
    settings->sender.portal = tl_json_chars(kept);
    if (strlen(url) > PORTAL_MAX || !is_portal_url(settings->sender.portal))
        tl_fields_fail(fields, tl_yaml_get(fields->doc.root, "portal"),
                       "'portal' must be an address such as https://pay.example.com, without a"
                       " path and of at most %u characters",
                       PORTAL_MAX);
}

static void read_assistant(struct tl_send_settings *settings)
{
    struct tl_fields *fields = &settings->fields;
    const struct tl_yaml_node *map = tl_setting_section(fields, "assistant");
    const bool enabled = tl_setting_flag(fields, "assistant.enabled");
    const bool at_once = tl_setting_flag(fields, "assistant.crisis_line_at_once");

    settings->rules.assistant = (struct tl_assistant_rules){
        .off = !enabled, .safety_waits = !at_once, .templates = settings->templates};
    tl_fields_path(fields, map, "w9", &settings->w9);
    if (map != NULL && enabled && settings->sender.portal == NULL)
        tl_fields_fail(fields, map, "the assistant answers with links, so it needs 'portal'");
}

static void read_test_address(struct tl_send_settings *settings)
{
    struct tl_fields *fields = &settings->fields;
    const struct tl_yaml_node *node = tl_yaml_get(fields->doc.root, "test_address");

    tl_fields_text(fields, fields->doc.root, "test_address", &settings->test_address);
    if (settings->test_address == NULL)
        return;
    if (!tl_email_is_address(settings->test_address))
        tl_fields_fail(fields, node, "'test_address' must be one email address");
    if (settings->email.from == NULL)
        tl_fields_fail(fields, node, "a test address needs the section 'email'");
}

struct tl_provider *tl_send_provider(const struct tl_send_settings *settings, enum tl_way way)
{
    return way == TL_WAY_PUSH     ? settings->push
           : way == TL_WAY_SOCIAL ? settings->social
                                  : settings->provider;
}

static uint32_t ways_of(const struct tl_send_settings *settings)
{
    uint32_t ways = (uint32_t)(settings->email.from != NULL) << TL_WAY_EMAIL |
                    (uint32_t)(settings->letters.folder != NULL) << TL_WAY_LETTERS;

    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        ways |= (uint32_t)tl_provider_has(tl_send_provider(settings, way), way) << way;
    return ways;
}

enum tl_status tl_send_settings_read(struct tl_send_settings *settings, struct tl_why *why)
{
    struct tl_fields *fields = &settings->fields;
    const struct tl_yaml_node *root = fields->doc.root;

    (void)tl_setting_section(fields, "");
    settings->live = tl_setting_flag(fields, "live");
    read_zone(settings);
    tl_fields_path(fields, root, "templates", &settings->templates);
    tl_fields_path(fields, root, "invoices", &settings->invoices);
    read_sender(&settings->sender, fields);
    read_portal(settings);
    tl_email_settings_read(&settings->email, fields);
    tl_letter_settings_read(&settings->letters, fields);
    settings->provider = tl_provider_read(fields);
    settings->push = tl_provider_read_push(fields);
    settings->social = tl_provider_read_social(fields);
    settings->crm = tl_provider_read_crm(fields);
    settings->crm_consumers = tl_setting_flag(fields, "crm.consumers");
    if (settings->push != NULL && settings->sender.portal == NULL)
        tl_fields_fail(fields, tl_yaml_get(root, "push"),
                       "a push notification leads to the portal, so set that up first");
    read_test_address(settings);
    if ((settings->email.attach == TL_ATTACH_INVOICES) != (settings->invoices != NULL))
        tl_fields_fail(fields, root,
                       "'invoices' and 'attach: invoices' in 'email' need each other");
    tl_send_rules_read(&settings->rules, fields, ways_of(settings));
    settings->rules.social = settings->social != NULL;
    settings->rules.email_limits = settings->email.limits;
    settings->letters.links = settings->rules.links = settings->sender.portal != NULL;
    read_assistant(settings);
    if (fields->status == TL_OK)
        return TL_OK;
    *why = fields->why;
    return fields->status;
}

enum tl_status tl_send_settings_open(struct tl_send_settings *settings, const char *path,
                                     struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    enum tl_status status = tl_file_read(path, FILE_BYTES_MAX, &file, why);

    *settings =
        (struct tl_send_settings){.stamp = tl_fnv(TL_FNV_START, tl_bytes(file.text, file.len))};
    tl_file_bytes_free(&file);
    if (status == TL_ERR_NOT_FOUND)
        return tl_why_field(why, TL_ERR_USAGE, "config", "there are no settings in '%s'", path);
    if (status == TL_OK)
        status = tl_fields_open(&settings->fields, path, why);
    if (status == TL_OK)
        status = tl_send_settings_read(settings, why);
    if (status != TL_OK)
        tl_send_settings_close(settings);
    return status;
}

void tl_send_settings_close(struct tl_send_settings *settings)
{
    tl_provider_free(settings->provider);
    tl_provider_free(settings->push);
    tl_provider_free(settings->social);
    tl_provider_free(settings->crm);
    settings->provider = settings->push = settings->social = settings->crm = NULL;
    tl_fields_close(&settings->fields);
}

struct tl_json *tl_sender_stated(const struct tl_sender *sender)
{
    return TL_OBJECT(TL_FILLED("name", sender->name), TL_FILLED("address", sender->address),
                     TL_FILLED("phone", sender->phone), TL_FILLED("pay", sender->pay),
                     TL_FILLED("pay_url", sender->pay_url));
}

struct tl_json *tl_sender_complete(struct tl_sender *sender, struct tl_records *records)
{
    struct tl_json *texts = tl_wording_with(records, tl_sender_stated(sender));

    sender->name = tl_json_get_chars(texts, "name");
    sender->address = tl_json_get_chars(texts, "address");
    return texts;
}

struct tl_own_zone tl_send_settings_zone(const struct tl_send_settings *settings,
                                         struct tl_records *records)
{
    struct tl_sender sender = settings->sender;
    struct tl_json *letterhead = records != NULL ? tl_sender_complete(&sender, records) : NULL;
    const struct tl_own_zone zone = tl_own_zone_find(settings->time_zone, sender.address);

    tl_json_free(letterhead);
    return zone;
}

struct tl_json *tl_send_settings_lacks(const struct tl_send_settings *settings,
                                       struct tl_records *records)
{
    return TL_OBJECT(
        TL_BOOL("time_zone", !tl_send_settings_zone(settings, records).known),
        TL_BOOL("mailbox", settings->email.from != NULL && settings->email.mailbox == NULL),
        TL_BOOL("letters", !settings->rules.letters));
}
