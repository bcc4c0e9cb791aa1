/* Reads the webhooks of serve.yaml.  No message repeats a URL, whose path can be a secret. */
#include "webhooks.h"

#include "base/url.h"
#include "office_settings/values.h"

static void name_read(struct tl_fields *fields, const struct tl_yaml_node *map,
                      const struct tl_webhook_list *list, const char **name)
{
    tl_fields_need(fields, map, "name");
    tl_fields_text(fields, map, "name", name);
    if (fields->status != TL_OK)
        return;
    if (strlen(*name) > TL_WEBHOOK_NAME_MAX || (*name)[0] == '-' ||
        (*name)[strspn(*name, "abcdefghijklmnopqrstuvwxyz0123456789-_")] != '\0')
        tl_fields_fail(fields, tl_yaml_get(map, "name"),
                       "a webhook's name has up to %u lowercase letters, digits, - and _, and does "
                       "not begin with -",
                       TL_WEBHOOK_NAME_MAX);
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->item[i].name, *name) == 0)
            tl_fields_fail(fields, tl_yaml_get(map, "name"), "two webhooks have the name '%s'",
                           *name);
}

static void url_read(struct tl_fields *fields, const struct tl_yaml_node *map, const char **url)
{
    struct tl_url parts;

    tl_fields_need(fields, map, "url");
    tl_fields_text(fields, map, "url", url);
    if (fields->status != TL_OK)
        return;
    if ((strncmp(*url, "http://", 7) != 0 && strncmp(*url, "https://", 8) != 0) ||
        !tl_url_read(&parts, *url) || strchr(*url, ' ') != NULL)
        tl_fields_fail(fields, tl_yaml_get(map, "url"),
                       "'url' must begin with https:// or http:// and a host, and have no space");
}

static void secret_read(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                        struct tl_webhook_secret *secret)
{
    const char *path = NULL;
    struct tl_why why = {0};

    tl_fields_path(fields, map, key, &path);
    if (path != NULL && strstr(path, "/whsec_") != NULL)
        tl_fields_fail(fields, tl_yaml_get(map, key), "'%s' must name a file, not hold the secret",
                       key);
    else if (path != NULL && tl_webhook_secret_read(secret, path, &why) != TL_OK)
        tl_fields_fail(fields, tl_yaml_get(map, key), "%s", why.text);
}

static void types_read(struct tl_fields *fields, const struct tl_yaml_node *list,
                       const struct tl_json **out)
{
    struct tl_json *types;

    if (list == NULL || fields->status != TL_OK)
        return;
    if (list->kind != TL_YAML_LIST || list->count == 0) {
        tl_fields_fail(fields, list, "'types' must be a list such as [tallystick.payment]");
        return;
    }
    types = tl_json_array();
    for (const struct tl_yaml_node *node = list->first; node != NULL; node = node->next) {
        const char *type = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";

        if (tl_event_type_exists(type))
            tl_json_add(types, tl_json_str(type));
        else
            tl_fields_fail(fields, node,
                           "'%s' is not an event type; write " TL_EVENT_TYPE_PREFIX
                           " and a record's type in lowercase, as in tallystick.payment",
                           TL_BRIEF(60, type));
    }
    *out = types;
    tl_json_add(fields->kept, types);
}

static void webhook_read(struct tl_fields *fields, const struct tl_yaml_node *map,
                         struct tl_webhook_list *list)
{
    struct tl_webhook *hook = &list->item[list->count];
    const char *start = TL_EVENTS_NOW;
    struct tl_why why = {0};

    tl_setting_item_check(fields, "serve.yaml:webhooks", map);
    name_read(fields, map, list, &hook->name);
    url_read(fields, map, &hook->url);
    tl_fields_need(fields, map, "secret_file");
    secret_read(fields, map, "secret_file", &hook->secret[0]);
    secret_read(fields, map, "old_secret_file", &hook->secret[1]);
    tl_fields_path(fields, map, "ca_file", &hook->ca_file);
    if (hook->ca_file != NULL && !tl_file_exists(hook->ca_file))
        tl_fields_fail(fields, tl_yaml_get(map, "ca_file"), "there is no file '%s'", hook->ca_file);
    types_read(fields, tl_fields_node(fields, map, "types"), &hook->types);
    tl_fields_text(fields, map, "start", &start);
    if (tl_event_cursor_read(&hook->start, start, &why) != TL_OK)
        tl_fields_fail(fields, tl_yaml_get(map, "start"), "%s", why.text);
    list->count++;
}

void tl_webhook_list_read(struct tl_fields *fields, struct tl_webhook_list *list)
{
    const struct tl_yaml_node *node = tl_fields_node(fields, fields->doc.root, "webhooks");

    if (node == NULL)
        return;
    if (node->kind != TL_YAML_LIST || node->count > TL_WEBHOOKS_MAX)
        tl_fields_fail(fields, node, "'webhooks' must be a list of at most %u", TL_WEBHOOKS_MAX);
    for (node = node->first; node != NULL && fields->status == TL_OK; node = node->next)
        webhook_read(fields, node, list);
}
