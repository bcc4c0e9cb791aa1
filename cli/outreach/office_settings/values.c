/* Reads a file of settings by the rows of setting_list.c. */
#include "values.h"

#include "forms.h"

#include "tl/check.h"

#define KEY_TEXT         64u
#define SECTION_KEYS_MAX 48u

struct row_place {
    const struct tl_setting_form *form;
    const struct tl_setting_field *row;
};

/* Every row in turn.  Begin with zeros. */
static const struct tl_setting_field *next_row(struct row_place *place)
{
    place->row = place->row == NULL ? tl_settings_without_form : place->row + 1;
    while (place->row->key == NULL) {
        place->form = place->form == NULL ? tl_setting_forms : place->form + 1;
        if (place->form->name == NULL)
            return NULL;
        place->row = place->form->fields;
    }
    return place->row;
}

static const struct tl_setting_field *row_of(const char *key)
{
    struct row_place place = {0};

    while (next_row(&place) != NULL)
        if (strcmp(place.row->key, key) == 0)
            return place.row;
    tl_panic(__FILE__, __LINE__, key);
}

static const char *without_file(const char *key)
{
    return strchr(key, ':') != NULL ? strchr(key, ':') + 1 : key;
}

/* The map that has the key, or NULL; `name` gets the key's last part. */
static const struct tl_yaml_node *map_of(const struct tl_fields *fields, const char *key,
                                         const char **name)
{
    const char *path = without_file(key);
    const char *dot = strrchr(path, '.');
    const struct tl_yaml_node *map;
    TL_TEXT(section, "%.*s", dot != NULL ? (int)(dot - path) : 0, path);

    *name = dot != NULL ? dot + 1 : path;
    map = tl_fields_at(fields->doc.root, section);
    return map != NULL && map->kind == TL_YAML_MAP ? map : NULL;
}

uint32_t tl_setting_number_or(struct tl_fields *fields, const char *key, uint32_t otherwise)
{
    const struct tl_setting_field *row = row_of(key);
    uint32_t value = row->preset != NULL ? (uint32_t)strtoul(row->preset, NULL, 10) : otherwise;
    const char *name;
    const struct tl_yaml_node *map = map_of(fields, key, &name);

    TL_CHECK(row->kind == TL_ENTER_NUMBER);
    tl_fields_number(fields, map, name, (struct tl_field_range){row->least, row->most}, &value);
    return value;
}

uint32_t tl_setting_number(struct tl_fields *fields, const char *key)
{
    return tl_setting_number_or(fields, key, 0);
}

bool tl_setting_flag(struct tl_fields *fields, const char *key)
{
    const struct tl_setting_field *row = row_of(key);
    bool value = row->preset != NULL && strcmp(row->preset, "true") == 0;
    const char *name;
    const struct tl_yaml_node *map = map_of(fields, key, &name);

    TL_CHECK(row->kind == TL_ENTER_FLAG);
    tl_fields_flag(fields, map, name, &value);
    return value;
}

const char *tl_setting_text(struct tl_fields *fields, const char *key)
{
    const struct tl_setting_field *row = row_of(key);
    const char *value = row->preset;
    const char *name;
    const struct tl_yaml_node *map = map_of(fields, key, &name);

    (row->kind == TL_ENTER_LINES ? tl_fields_lines : tl_fields_text)(fields, map, name, &value);
    return value;
}

/* ---- sections ---- */

/* What follows the section in a key; NULL if the key is not in it. */
static const char *within(const char *key, const char *section)
{
    const char *rest = tl_begins_with(key, section) ? key + strlen(section) : NULL;

    if (rest == NULL || without_file(section)[0] == '\0')
        return rest != NULL && strchr(rest, ':') == NULL ? rest : NULL;
    return rest[0] == '.' ? rest + 1 : NULL;
}

struct key_list {
    const char *key[SECTION_KEYS_MAX + 1u];
    char text[SECTION_KEYS_MAX][KEY_TEXT];
    size_t count;
};

static void add_first_part(struct key_list *list, const char *path)
{
    TL_CHECK(list->count < SECTION_KEYS_MAX);
    TL_FORMAT(list->text[list->count], "%.*s", (int)strcspn(path, "."), path);
    for (size_t i = 0; i < list->count; i++)
        if (strcmp(list->key[i], list->text[list->count]) == 0)
            return;
    list->key[list->count] = list->text[list->count];
    list->count++;
}

void tl_setting_item_check(struct tl_fields *fields, const char *key,
                           const struct tl_yaml_node *map)
{
    struct key_list list = {.count = 0};
    struct row_place place = {0};

    while (next_row(&place) != NULL)
        if (within(place.row->key, key) != NULL)
            add_first_part(&list, within(place.row->key, key));
    TL_CHECK(list.count > 0);
    if (strcmp(key, TL_IN_PORTAL_FILE) == 0)
        add_first_part(&list, "limits"); /* by the rows of serve.yaml */
    if (fields->status == TL_OK)
        fields->status = tl_yaml_kind_is(&fields->doc, map, TL_YAML_MAP, &fields->why);
    if (fields->status == TL_OK)
        fields->status = tl_yaml_only(&fields->doc, map, list.key, &fields->why);
}

const struct tl_yaml_node *tl_setting_section(struct tl_fields *fields, const char *key)
{
    const char *name;
    const struct tl_yaml_node *above = map_of(fields, key, &name);
    const struct tl_yaml_node *map =
        name[0] == '\0' ? fields->doc.root : tl_fields_node(fields, above, name);
    struct row_place place = {0};

    if (map == NULL)
        return NULL;
    tl_setting_item_check(fields, key, map);
    while (next_row(&place) != NULL) {
        const char *rest = within(place.row->key, key);

        if (rest == NULL || strchr(rest, '.') != NULL)
            continue;
        if (place.row->kind == TL_ENTER_NUMBER)
            (void)tl_setting_number(fields, place.row->key);
        else if (place.row->kind == TL_ENTER_FLAG)
            (void)tl_setting_flag(fields, place.row->key);
    }
    return fields->status == TL_OK ? map : NULL;
}
