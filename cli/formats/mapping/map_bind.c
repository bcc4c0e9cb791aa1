/* Finds the columns that a mapping names in the file at hand. */
#include "map.h"

#include "tl/check.h"

#include "intake/column.h"

struct columns {
    const struct tl_csv_row *header;
    const struct tl_yaml_node *list;
    size_t *named; /* counts what is there, and misses nothing; or NULL */
    size_t *used;  /* columns up to the last one that is read; or NULL */
};

static int column_find(const struct columns *columns, struct tl_bytes name)
{
    int i = 0;

    if (columns->header != NULL)
        return tl_column_find(columns->header, name);
    TL_CHECK(columns->list != NULL);
    for (const struct tl_yaml_node *at = columns->list->first; at != NULL; at = at->next, i++)
        if (tl_bytes_eq(at->text, name))
            return i;
    return -1;
}

static enum tl_status no_column(const struct tl_map *map, uint32_t line, struct tl_bytes name,
                                struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_NOT_FOUND, "%s:%u: the file has no column \"%.*s\"",
                      map->doc.name, line, (int)name.len, (const char *)name.ptr);
}

/* A column must be there, and only once. */
static enum tl_status column_check(const struct tl_map *map, const struct columns *columns,
                                   struct tl_map_place place, struct tl_why *why)
{
    const struct tl_csv_row *header = columns->header;
    size_t next = (size_t)place.column + 1u;

    if (columns->named != NULL) {
        *columns->named += place.column >= 0;
        return TL_OK;
    }
    if (place.column < 0)
        return no_column(map, (uint32_t)place.line, place.name, why);
    *columns->used = next > *columns->used ? next : *columns->used;
    for (size_t i = next; header != NULL && i < header->count; i++)
        if (tl_bytes_eq(header->field[i], place.name))
            return tl_why_set(
                why, TL_ERR_ENCODING,
                "%s:%zu: columns %zu and %zu are both called \"%.*s\"; rename one in the file",
                map->doc.name, place.line, next, i + 1u, (int)place.name.len,
                (const char *)place.name.ptr);
    return TL_OK;
}

static enum tl_status value_bind(const struct tl_map *map, struct tl_map_value *value,
                                 const struct columns *columns, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (uint32_t i = 0; i < value->parts && status == TL_OK; i++) {
        struct tl_map_part *part = &value->part[i];

        if (part->name.ptr == NULL)
            continue;
        part->column = column_find(columns, part->name);
        status = column_check(map, columns,
                              (struct tl_map_place){part->column, part->name, value->line}, why);
    }
    return status;
}

/* The condition's column is the key of its node. */
static enum tl_status when_bind(const struct tl_map *map, struct tl_map_when *when,
                                const struct tl_yaml_node *at, const struct columns *columns,
                                struct tl_why *why)
{
    TL_CHECK(at != NULL);
    when->column = column_find(columns, at->key);
    return column_check(map, columns, (struct tl_map_place){when->column, at->key, at->key_line},
                        why);
}

/* A workbook's date cells have no format, so they come in the one that their column is read by. */
static void format_note(struct tl_map *map, const struct tl_map_value *value)
{
    if (value->parts == 1 && value->part[0].name.ptr != NULL && value->part[0].column >= 0 &&
        value->part[0].column < (int)TL_CSV_FIELDS_MAX && value->date != map->date_format)
        map->column_format[value->part[0].column] = value->date;
}

static void formats_note(struct tl_map *map, const struct tl_map_entry *entry)
{
    format_note(map, &entry->date);
    for (uint32_t i = 0; i < entry->fields; i++)
        if (entry->field[i].field->kind == TL_FIELD_I32)
            format_note(map, &entry->field[i].value);
}

static enum tl_status entry_bind(struct tl_map *map, struct tl_map_entry *entry,
                                 const struct tl_yaml_node *node, const struct columns *columns,
                                 struct tl_why *why)
{
    const struct tl_yaml_node *when = tl_yaml_get(node, "when");
    const struct tl_yaml_node *at = when != NULL ? when->first : NULL;
    enum tl_status status = value_bind(map, &entry->ref, columns, why);

    if (status == TL_OK)
        status = value_bind(map, &entry->date, columns, why);
    for (uint32_t i = 0; i < entry->whens && status == TL_OK; i++, at = at->next)
        status = when_bind(map, &entry->when[i], at, columns, why);
    for (uint32_t i = 0; i < entry->fields && status == TL_OK; i++)
        status = value_bind(map, &entry->field[i].value, columns, why);
    if (status == TL_OK && columns->named == NULL)
        formats_note(map, entry);
    return status;
}

static enum tl_status events_bind(struct tl_map *map, const struct columns *columns,
                                  struct tl_why *why)
{
    const struct tl_yaml_node *node = tl_yaml_get(map->doc.root, "events")->first;
    enum tl_status status = TL_OK;

    for (uint32_t i = 0; i < map->event_count; i++, node = node->next) {
        const struct tl_yaml_node *at = node->first;

        for (uint32_t e = 0; e < map->events[i].entries && status == TL_OK; e++, at = at->next)
            status = entry_bind(map, &map->events[i].entry[e], at, columns, why);
    }
    return status;
}

static enum tl_status all_bind(struct tl_map *map, const struct columns *columns,
                               struct tl_why *why)
{
    enum tl_status status = value_bind(map, &map->event, columns, why);

    if (status == TL_OK)
        status = value_bind(map, &map->case_from, columns, why);
    if (status == TL_OK)
        status = value_bind(map, &map->date, columns, why);
    if (status == TL_OK)
        status = value_bind(map, &map->time, columns, why);
    if (status == TL_OK && columns->named == NULL)
        format_note(map, &map->time);
    if (status == TL_OK)
        status = value_bind(map, &map->zone, columns, why);
    if (status == TL_OK)
        status = value_bind(map, &map->ref, columns, why);
    for (uint32_t i = 0; i < map->vaults && status == TL_OK; i++)
        status = value_bind(map, &map->vault[i].value, columns, why);
    return status == TL_OK ? events_bind(map, columns, why) : status;
}

enum tl_status tl_map_bind(struct tl_map *map, const struct tl_csv_row *header, struct tl_why *why)
{
    struct columns columns = {header, map->columns, NULL, &map->columns_used};

    map->columns_used = 0;
    map->column_count = header != NULL ? header->count : map->columns->count;
    return all_bind(map, &columns, why);
}

size_t tl_map_names(void *map, const struct tl_csv_row *row)
{
    struct tl_map *m = map;
    size_t count = 0;
    struct columns columns = {row, NULL, &count, NULL};

    if (!m->header)
        return row->count == m->columns->count;
    (void)all_bind(m, &columns, NULL);
    return count;
}
