/* Reading a mapping file. */

#include "tl/file.h"

#include "base/mem.h"
#include "base/personal_lint.h"
#include "base/zone_names.h"
#include "entry_needs.h"
#include "intake/encoding.h"
#include "intake/yaml_file.h"
#include "map_open.h"
#include "private.h"

static bool text_is(const struct tl_yaml_node *node, const char *word)
{
    return node != NULL && node->kind == TL_YAML_SCALAR &&
           tl_bytes_eq(node->text, tl_bytes_str(word));
}

/* Splits "a {column} b" into its parts. */
static enum tl_status parts_read(struct tl_map *map, const struct tl_yaml_node *node,
                                 struct tl_map_value *value, struct tl_why *why)
{
    struct tl_bytes rest = node->text;

    while (rest.len > 0) {
        struct tl_map_part *part = &value->part[value->parts];
        const uint8_t *open = memchr(rest.ptr, '{', rest.len);
        size_t before = open != NULL ? (size_t)(open - rest.ptr) : rest.len;

        if (value->parts + 2u > TL_MAP_PARTS_MAX)
            return tl_yaml_fail(&map->doc, node, TL_ERR_LIMIT, why,
                                "text has too many {columns}: the limit is %u columns and pieces "
                                "of text together; join some in the file",
                                TL_MAP_PARTS_MAX);
        if (before > 0) {
            *part = (struct tl_map_part){.literal = tl_bytes(rest.ptr, before), .column = -1};
            value->parts++;
            part++;
        }
        rest = tl_bytes(rest.ptr + before, rest.len - before);
        if (open == NULL)
            break;
        const uint8_t *close = memchr(rest.ptr, '}', rest.len);

        if (close == NULL)
            return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why, "\"{\" without \"}\"");
        *part = (struct tl_map_part){
            .name = tl_bytes(rest.ptr + 1, (size_t)(close - rest.ptr) - 1u), .column = -1};
        value->parts++;
        rest = tl_bytes(close + 1, rest.len - (size_t)(close - rest.ptr) - 1u);
    }
    return TL_OK;
}

/* One character that stands between digits. */
static enum tl_status mark_read(const struct tl_map *map, const struct tl_yaml_node *style,
                                const char *key, char *mark, struct tl_why *why)
{
    const struct tl_yaml_node *node = tl_yaml_get(style, key);

    if (node == NULL)
        return TL_OK;
    *mark = node->kind == TL_YAML_SCALAR ? tl_decimal_mark(node->text) : (char)0;
    return *mark != 0 ? TL_OK
                      : tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                                     "\"%s\" is one character, like \",\" or \".\"", key);
}

/* What nobody says the column shows (map_column.h).  In minor units there is no point to
 * tell thousands from.  A value's own "money" has the marks of the file's. */
static void style_marks(struct tl_decimal_style *style, struct tl_decimal_style said,
                        bool was_minor)
{
    if (said.point != 0 || said.group != 0 || (was_minor && style->group == 0)) {
        style->point = said.point;
        style->group = said.group;
    }
    if (style->point == 0 && (style->minor || (style->group != 0 && style->group != TL_GROUP_ANY)))
        style->point = (char)(style->group == '.' ? ',' : '.');
    if (style->group == 0)
        style->group = TL_GROUP_ANY;
}

static enum tl_status style_read(const struct tl_map *map, const struct tl_yaml_node *node,
                                 struct tl_decimal_style *style, struct tl_why *why)
{
    static const char *const keys[] = {"unit", "decimals", "point", "group", NULL};
    const struct tl_yaml_node *unit = node;
    const struct tl_yaml_node *more;
    struct tl_decimal_style mark = {0};
    bool was_minor;
    int64_t decimals = 2;

    if (node->kind == TL_YAML_MAP) {
        if (tl_yaml_only(&map->doc, node, keys, why) != TL_OK)
            return TL_ERR_ENCODING;
        unit = tl_yaml_get(node, "unit");
        more = tl_yaml_get(node, "decimals");
        if (more != NULL && tl_yaml_int(&map->doc, more, 0, 4, &decimals, why) != TL_OK)
            return TL_ERR_ENCODING;
        if (mark_read(map, node, "point", &mark.point, why) != TL_OK ||
            mark_read(map, node, "group", &mark.group, why) != TL_OK)
            return TL_ERR_ENCODING;
    }
    if (!text_is(unit, "minor") && !text_is(unit, "major"))
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                            "money is in \"minor\" or in \"major\" units");
    if (mark.point != 0 && mark.point == mark.group)
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                            "\"point\" and \"group\" are the same character");
    was_minor = style->minor;
    style->minor = text_is(unit, "minor");
    style->exponent = style->minor ? 0 : (uint32_t)decimals;
    style_marks(style, mark, was_minor);
    return TL_OK;
}

static enum tl_status words_find(const struct tl_map *map, const struct tl_yaml_node *node,
                                 const struct tl_yaml_node **out, struct tl_why *why)
{
    const struct tl_yaml_node *lists = tl_yaml_get(map->doc.root, "words");

    *out = node;
    if (node->kind == TL_YAML_SCALAR && lists != NULL)
        *out = tl_yaml_get(lists, (const char *)node->text.ptr);
    if (*out == NULL || (*out)->kind != TL_YAML_MAP)
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                            "\"map\" is a list of words here or the name of one under \"words\"");
    return TL_OK;
}

static enum tl_status join_read(const struct tl_map *map, const struct tl_yaml_node *node,
                                struct tl_map_value *value, struct tl_why *why)
{
    if (node->kind != TL_YAML_LIST || node->first == NULL)
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why, "\"join\" is a list of columns");
    for (const struct tl_yaml_node *at = node->first; at != NULL; at = at->next) {
        if (at->kind != TL_YAML_SCALAR)
            return tl_yaml_kind_is(&map->doc, at, TL_YAML_SCALAR, why);
        if (value->parts == TL_MAP_PARTS_MAX)
            return tl_yaml_fail(&map->doc, node, TL_ERR_LIMIT, why,
                                "a value has at most %u columns, and \"%s\" is one more",
                                TL_MAP_PARTS_MAX, TL_BRIEF(60, (const char *)at->text.ptr));
        value->part[value->parts++] = (struct tl_map_part){.name = at->text, .column = -1};
        value->joined++;
    }
    return TL_OK;
}

/* Where a value of the long form comes from. */
static enum tl_status source_read(struct tl_map *map, const struct tl_yaml_node *node,
                                  struct tl_map_value *value, struct tl_why *why)
{
    const struct tl_yaml_node *column = tl_yaml_get(node, "column");
    const struct tl_yaml_node *text = tl_yaml_get(node, "text");
    const struct tl_yaml_node *join = tl_yaml_get(node, "join");

    if ((column == NULL && join == NULL) == (text == NULL))
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                            join != NULL ? "a value has either \"join\" or \"text\""
                                         : "a value has either \"column\" or \"text\"");
    if (text != NULL)
        return parts_read(map, text, value, why);
    if (column != NULL && column->kind != TL_YAML_SCALAR)
        return tl_yaml_kind_is(&map->doc, column, TL_YAML_SCALAR, why);
    if (column != NULL)
        value->part[value->parts++] = (struct tl_map_part){.name = column->text, .column = -1};
    return join != NULL ? join_read(map, join, value, why) : TL_OK;
}

/* The long form of a value: where from, and how it is to be read. */
static enum tl_status value_read_map(struct tl_map *map, const struct tl_yaml_node *node,
                                     struct tl_map_value *value, struct tl_why *why)
{
    static const char *const keys[] = {"column",    "text",  "empty",  "map",
                                       "otherwise", "money", "format", "plus_days",
                                       "hashed",    "join",  NULL};
    const struct tl_yaml_node *more;
    int64_t days = 0;

    if (tl_yaml_only(&map->doc, node, keys, why) != TL_OK)
        return TL_ERR_ENCODING;
    if (source_read(map, node, value, why) != TL_OK)
        return TL_ERR_ENCODING;
    more = tl_yaml_get(node, "empty");
    value->has_empty = more != NULL;
    value->empty = more != NULL ? more->text : TL_BYTES_NONE;
    more = tl_yaml_get(node, "otherwise");
    value->has_otherwise = more != NULL;
    value->otherwise = more != NULL ? more->text : TL_BYTES_NONE;
    more = tl_yaml_get(node, "map");
    if (more != NULL && words_find(map, more, &value->words, why) != TL_OK)
        return TL_ERR_ENCODING;
    more = tl_yaml_get(node, "format");
    if (more != NULL && tl_yaml_kind_is(&map->doc, more, TL_YAML_SCALAR, why) != TL_OK)
        return TL_ERR_ENCODING;
    if (more != NULL)
        value->date = (const char *)more->text.ptr;
    more = tl_yaml_get(node, "plus_days");
    if (more != NULL && tl_yaml_int(&map->doc, more, -36500, 36500, &days, why) != TL_OK)
        return TL_ERR_ENCODING;
    value->plus_days = (int32_t)days;
    more = tl_yaml_get(node, "hashed");
    if (more != NULL && tl_yaml_bool(&map->doc, more, &value->hashed, why) != TL_OK)
        return TL_ERR_ENCODING;
    more = tl_yaml_get(node, "money");
    return more != NULL ? style_read(map, more, &value->money, why) : TL_OK;
}

static enum tl_status value_read(struct tl_map *map, const struct tl_yaml_node *node,
                                 struct tl_map_value *value, struct tl_why *why)
{
    *value =
        (struct tl_map_value){.money = map->money, .date = map->date_format, .line = node->line};
    if (node->kind == TL_YAML_SCALAR)
        return parts_read(map, node, value, why);
    if (node->kind == TL_YAML_MAP)
        return value_read_map(map, node, value, why);
    return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                        "a value is text or a mapping, not a list");
}

/* A credit pays a debt, and makes less of any other amount. */
static struct tl_decimal_style money_of(const struct tl_map *map, const struct tl_type_info *type)
{
    struct tl_decimal_style style = map->money;

    style.credit = type->code == TL_ENTRY_PAYMENT || type->code == TL_ENTRY_PAYMENT_SHARE;
    return style;
}

static enum tl_status when_read(struct tl_map *map, const struct tl_yaml_node *node,
                                struct tl_map_entry *entry, struct tl_why *why)
{
    for (const struct tl_yaml_node *at = node->first; at != NULL; at = at->next) {
        struct tl_map_when *when = &entry->when[entry->whens];
        const struct tl_yaml_node *not = NULL;
        const struct tl_yaml_node *above = NULL;

        if (entry->whens == TL_MAP_WHEN_MAX)
            return tl_yaml_fail(&map->doc, at, TL_ERR_LIMIT, why, "at most %u conditions",
                                TL_MAP_WHEN_MAX);
        *when = (struct tl_map_when){.test = TL_MAP_IN, .words = at};
        if (at->kind == TL_YAML_MAP) {
            static const char *const keys[] = {"not", "above", NULL};

            if (tl_yaml_only(&map->doc, at, keys, why) != TL_OK)
                return TL_ERR_ENCODING;
            not = tl_yaml_get(at, "not");
            above = tl_yaml_get(at, "above");
            if ((not == NULL) == (above == NULL))
                return tl_yaml_fail(&map->doc, at, TL_ERR_ENCODING, why,
                                    "a condition is a word, a list, {not: ...} or {above: ...}");
        }
        if (not != NULL) {
            when->test = TL_MAP_NOT_IN;
            when->words = not ;
        }
        if (above != NULL) {
            when->test = TL_MAP_ABOVE;
            when->money = money_of(map, entry->type);
            if (tl_yaml_int(&map->doc, above, INT64_MIN, INT64_MAX, &when->above, why) != TL_OK)
                return TL_ERR_ENCODING;
        }
        entry->whens++;
    }
    return TL_OK;
}

/* ---- what must not go onto the ledger ---- */

bool tl_map_declared(const struct tl_map *map, struct tl_bytes column)
{
    if (map->not_personal == NULL)
        return false;
    for (const struct tl_yaml_node *at = map->not_personal->first; at != NULL; at = at->next) {
        if (tl_bytes_eq(at->text, column))
            return true;
    }
    return false;
}

/* A value the ledger would keep for ever in clear. */
static enum tl_status value_lint(const struct tl_map *map, const struct tl_yaml_node *node,
                                 const struct tl_map_value *value, struct tl_why *why)
{
    for (uint32_t i = 0; i < value->parts; i++) {
        struct tl_bytes name = value->part[i].name;
        const char *what = name.ptr == NULL ? NULL : tl_lint_column(name);

        if (what != NULL && !tl_map_declared(map, name))
            return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                                "column \"%.*s\" sounds like %s, and the ledger takes no personal "
                                "data; map it under \"vault\", or list it under \"not_personal\"",
                                (int)name.len, (const char *)name.ptr, what);
    }
    return TL_OK;
}

static bool from_column(const struct tl_map_value *value)
{
    for (uint32_t i = 0; i < value->parts; i++) {
        if (value->part[i].name.ptr != NULL)
            return value->words == NULL;
    }
    return false;
}

/* Commitments are salted hashes.  Free text goes to the vault, unless its columns
 * are known to hold none. */
static enum tl_status field_lint(const struct tl_map *map, const struct tl_yaml_node *node,
                                 const struct tl_map_entry *entry, struct tl_map_field *field,
                                 struct tl_why *why)
{
    enum tl_field_kind kind = field->field->kind;

    if (kind == TL_FIELD_ID || kind == TL_FIELD_HASH ||
        (kind == TL_FIELD_BIN && !tl_field_is_zones(field->field)))
        return TL_OK;
    if (!tl_lint_free(field->field) || !from_column(&field->value))
        return value_lint(map, node, &field->value, why);
    for (uint32_t i = 0; i < field->value.parts; i++) {
        if (field->value.part[i].name.ptr != NULL &&
            !tl_map_declared(map, field->value.part[i].name))
            TL_FORMAT(field->vault, "%.20s.%s", entry->type->name, field->field->name);
    }
    return TL_OK;
}

static enum tl_status vault_read(struct tl_map *map, struct tl_why *why)
{
    const struct tl_yaml_node *vault = tl_yaml_get(map->doc.root, "vault");
    enum tl_status status =
        vault == NULL ? TL_OK : tl_yaml_kind_is(&map->doc, vault, TL_YAML_MAP, why);

    if (vault == NULL || status != TL_OK)
        return status;
    for (const struct tl_yaml_node *at = vault->first; at != NULL; at = at->next) {
        struct tl_map_vault *one = &map->vault[map->vaults];

        if (map->vaults == TL_MAP_VAULT_MAX || at->key.len > TL_VAULT_NAME_MAX)
            return tl_yaml_fail(&map->doc, at, TL_ERR_LIMIT, why,
                                "at most %u fields with names of %u bytes", TL_MAP_VAULT_MAX,
                                TL_VAULT_NAME_MAX);
        one->name = at->key;
        if (value_read(map, at, &one->value, why) != TL_OK)
            return TL_ERR_ENCODING;
        one->value.of_fact = one->value.words == NULL &&
                             tl_intake_field_named(at->key) < TL_INTAKE_FIELDS &&
                             tl_intake_field_named(at->key) != TL_INTAKE_CREDITOR;
        map->vaults++;
    }
    return TL_OK;
}

static enum tl_status personal_read(struct tl_map *map, struct tl_why *why)
{
    const struct tl_yaml_node *list = tl_yaml_get(map->doc.root, "not_personal");
    const struct tl_yaml_node *ref = tl_yaml_get(map->doc.root, "ref");
    enum tl_status status =
        list == NULL ? TL_OK : tl_yaml_kind_is(&map->doc, list, TL_YAML_LIST, why);

    if (status != TL_OK)
        return status;
    map->not_personal = list;
    if (ref != NULL)
        status = value_lint(map, ref, &map->ref, why);
    return status == TL_OK ? vault_read(map, why) : status;
}

/* The first charge of a debt may stand in its agreement or in an entry of its own. */
static bool charges(const struct tl_map *map)
{
    const struct tl_yaml_node *events = tl_yaml_get(map->doc.root, "events");

    for (const struct tl_yaml_node *event = events->first; event != NULL; event = event->next) {
        if (event->kind != TL_YAML_LIST)
            continue;
        for (const struct tl_yaml_node *at = event->first; at != NULL; at = at->next)
            if (at->kind == TL_YAML_MAP && (text_is(tl_yaml_get(at, "entry"), "CHARGE") ||
                                            text_is(tl_yaml_get(at, "entry"), "SCHEDULE")))
                return true;
    }
    return false;
}

static enum tl_status needs_check(const struct tl_map *map, const struct tl_yaml_node *node,
                                  const struct tl_map_entry *entry, uint64_t given,
                                  struct tl_why *why)
{
    const char *lacks = tl_entry_lacks(entry->type, given);

    if (lacks == NULL && entry->type->code == TL_ENTRY_AGREEMENT && !charges(map)) {
        const struct tl_field *field =
            tl_record_field(entry->type->body, tl_bytes_str("principal_minor"));

        lacks = (given & tl_entry_bit(entry->type, field)) == 0 ? field->name : NULL;
    }
    return lacks == NULL ? TL_OK
                         : tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                                        "%s needs \"%s\" in its body", entry->type->name, lacks);
}

static bool is_american(const struct tl_yaml_node *body)
{
    const struct tl_yaml_node *where = tl_yaml_get(body, "jurisdiction");

    return where != NULL && where->kind == TL_YAML_SCALAR && where->text.len >= 2 &&
           memcmp(where->text.ptr, "US", 2) == 0;
}

static enum tl_status body_read(struct tl_map *map, const struct tl_yaml_node *node,
                                struct tl_map_entry *entry, struct tl_why *why)
{
    uint64_t given = 0;

    for (const struct tl_yaml_node *at = node->first; at != NULL; at = at->next) {
        struct tl_map_field *field = &entry->field[entry->fields];

        if (entry->fields == TL_MAP_FIELDS_MAX)
            return tl_yaml_fail(&map->doc, at, TL_ERR_LIMIT, why, "at most %u fields",
                                TL_MAP_FIELDS_MAX);
        field->field = tl_record_field(entry->type->body, at->key);
        if (field->field == NULL)
            return tl_yaml_fail(&map->doc, at, TL_ERR_ENCODING, why, "%s has no field \"%.*s\"",
                                entry->type->name, (int)at->key.len, (const char *)at->key.ptr);
        if (value_read(map, at, &field->value, why) != TL_OK ||
            field_lint(map, at, entry, field, why) != TL_OK)
            return TL_ERR_ENCODING;
        field->value.money.credit = money_of(map, entry->type).credit;
        given |= tl_entry_bit(entry->type, field->field);
        entry->fields++;
    }
    map->american = map->american || map->cities || is_american(node);
    return needs_check(map, node, entry, given, why);
}

static enum tl_status entry_read(struct tl_map *map, const struct tl_yaml_node *node,
                                 struct tl_map_entry *entry, struct tl_why *why)
{
    static const char *const keys[] = {"entry", "when", "ref", "date", "body", NULL};
    const struct tl_yaml_node *type;
    const struct tl_yaml_node *more;
    enum tl_status status = tl_yaml_kind_is(&map->doc, node, TL_YAML_MAP, why);

    if (status == TL_OK)
        status = tl_yaml_only(&map->doc, node, keys, why);
    if (status == TL_OK)
        status = tl_yaml_need(&map->doc, node, "entry", &type, why);
    if (status != TL_OK)
        return status;
    entry->type = tl_type_named(type->text);
    if (entry->type == NULL || entry->type->derived)
        return tl_yaml_fail(
            &map->doc, type, TL_ERR_ENCODING, why,
            "an entry's type is a word like PAYMENT (docs/reference/records.md), not \"%.*s\"",
            (int)type->text.len, (const char *)type->text.ptr);
    entry->ref = map->ref;
    entry->date = map->date;
    if ((more = tl_yaml_get(node, "ref")) != NULL)
        status = value_read(map, more, &entry->ref, why);
    if (status == TL_OK && more != NULL)
        status = value_lint(map, more, &entry->ref, why);
    if (status == TL_OK && (more = tl_yaml_get(node, "date")) != NULL)
        status = value_read(map, more, &entry->date, why);
    if (status == TL_OK && (more = tl_yaml_get(node, "when")) != NULL)
        status = when_read(map, more, entry, why);
    more = tl_yaml_get(node, "body");
    if (status == TL_OK)
        status =
            more != NULL ? body_read(map, more, entry, why) : needs_check(map, node, entry, 0, why);
    if (status == TL_OK && entry->ref.parts == 0)
        status =
            tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                         "no \"ref\": without one a second import could not recognize the row");
    return status;
}

static enum tl_status event_read(struct tl_map *map, const struct tl_yaml_node *node,
                                 struct tl_map_event *event, struct tl_why *why)
{
    event->name = node->key;
    if (text_is(node, "skip")) {
        event->skip = true;
        return TL_OK;
    }
    if (node->kind != TL_YAML_LIST || node->count == 0 || node->count > TL_MAP_MADE_MAX)
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                            "an event is a list of 1 to %u entries, or \"skip\"", TL_MAP_MADE_MAX);
    event->entry = tl_mem_new(node->count, sizeof *event->entry);
    for (const struct tl_yaml_node *at = node->first; at != NULL; at = at->next) {
        enum tl_status status = entry_read(map, at, &event->entry[event->entries], why);

        if (status != TL_OK)
            return status;
        event->entries++;
    }
    return TL_OK;
}

static enum tl_status events_read(struct tl_map *map, struct tl_why *why)
{
    const struct tl_yaml_node *events;
    enum tl_status status = tl_yaml_need(&map->doc, map->doc.root, "events", &events, why);

    if (status == TL_OK)
        status = tl_yaml_kind_is(&map->doc, events, TL_YAML_MAP, why);
    if (status != TL_OK)
        return status;
    map->events = tl_mem_new(events->count, sizeof *map->events);
    for (const struct tl_yaml_node *at = events->first; at != NULL && status == TL_OK;
         at = at->next)
        status = event_read(map, at, &map->events[map->event_count++], why);
    return status;
}

/* The salt keeps case ids from being guessed out of the source's numbers. */
static enum tl_status salt_read(struct tl_map *map, const struct tl_yaml_node *node,
                                struct tl_why *why)
{
    const struct tl_yaml_node *text = tl_yaml_get(node, "salt");
    const struct tl_yaml_node *file = tl_yaml_get(node, "salt_file");
    struct tl_file_bytes bytes;
    enum tl_status status;

    map->own_salt = text != NULL || file != NULL;
    if (!map->own_salt)
        return TL_OK;
    if (text != NULL && file != NULL)
        return tl_yaml_fail(&map->doc, node, TL_ERR_ENCODING, why,
                            "give \"salt\" or \"salt_file\", not both");
    if (text != NULL) {
        map->salt = (uint8_t *)tl_mem_copy((const char *)text->text.ptr, text->text.len);
        map->salt_len = text->text.len;
        return TL_OK;
    }
    status = tl_file_read_secret((const char *)file->text.ptr, 4096, &bytes, why);
    if (status != TL_OK)
        return status;
    map->salt = (uint8_t *)tl_mem_copy(bytes.text, bytes.len);
    map->salt_len = bytes.len;
    tl_file_bytes_free(&bytes);
    return TL_OK;
}

static enum tl_status case_read(struct tl_map *map, struct tl_why *why)
{
    static const char *const keys[] = {"column", "find", "salt", "salt_file", "source", NULL};
    const struct tl_yaml_node *node;
    const struct tl_yaml_node *column;
    enum tl_status status = tl_yaml_need(&map->doc, map->doc.root, "case", &node, why);

    if (status == TL_OK)
        status = tl_yaml_kind_is(&map->doc, node, TL_YAML_MAP, why);
    if (status == TL_OK)
        status = tl_yaml_only(&map->doc, node, keys, why);
    if (status == TL_OK)
        status = tl_yaml_need(&map->doc, node, "column", &column, why);
    if (status != TL_OK)
        return status;
    map->case_from.part[map->case_from.parts++] =
        (struct tl_map_part){.name = column->text, .column = -1};
    column = tl_yaml_get(node, "find");
    if (column != NULL && (column->kind != TL_YAML_SCALAR || column->text.len < 3 ||
                           memchr(column->text.ptr, '#', column->text.len) == NULL))
        return tl_yaml_fail(&map->doc, column, TL_ERR_ENCODING, why,
                            "\"find\" is what a number looks like, with # for each digit: "
                            "\"RE-26-####\"");
    map->case_find = column != NULL ? column->text : TL_BYTES_NONE;
    column = tl_yaml_get(node, "source");
    if (column != NULL && (column->kind != TL_YAML_SCALAR || column->text.len == 0))
        return tl_yaml_fail(&map->doc, column, TL_ERR_ENCODING, why,
                            "\"source\" is a name for the creditor or system that the account "
                            "numbers come from");
    map->source = column != NULL ? column->text : TL_BYTES_NONE;
    return salt_read(map, node, why);
}

static enum tl_status csv_read(struct tl_map *map, struct tl_why *why)
{
    static const char *const keys[] = {"delimiter", "header", "columns", "sheet", "encoding", NULL};
    const struct tl_yaml_node *csv = tl_yaml_get(map->doc.root, "csv");
    const struct tl_yaml_node *more;

    if (csv == NULL)
        return TL_OK;
    if (tl_yaml_only(&map->doc, csv, keys, why) != TL_OK)
        return TL_ERR_ENCODING;
    more = tl_yaml_get(csv, "delimiter");
    if (more != NULL && text_is(more, "tab"))
        map->delimiter = '\t';
    else if (more != NULL && more->text.len != 1)
        return tl_yaml_fail(&map->doc, more, TL_ERR_ENCODING, why,
                            "the delimiter is one character, or \"tab\"");
    else if (more != NULL)
        map->delimiter = (char)more->text.ptr[0];
    map->columns = tl_yaml_get(csv, "columns");
    more = tl_yaml_get(csv, "sheet");
    if (more != NULL)
        map->sheet = (const char *)more->text.ptr;
    more = tl_yaml_get(csv, "encoding");
    if (more != NULL)
        map->encoding = (const char *)more->text.ptr;
    if (tl_encoding_check(map->encoding, NULL) != TL_OK)
        return tl_yaml_fail(&map->doc, more, TL_ERR_ENCODING, why,
                            "the encoding is a name such as Windows-1252");
    more = tl_yaml_get(csv, "header");
    if (more != NULL && tl_yaml_bool(&map->doc, more, &map->header, why) != TL_OK)
        return TL_ERR_ENCODING;
    if (!map->header && map->columns == NULL)
        return tl_yaml_fail(&map->doc, csv, TL_ERR_ENCODING, why,
                            "without a header the mapping must name the columns");
    return TL_OK;
}

static enum tl_status calendar_read(struct tl_map *map, struct tl_why *why)
{
    const struct tl_yaml_node *calendar = tl_yaml_get(map->doc.root, "calendar");
    const struct tl_yaml_node *until = tl_yaml_get(map->doc.root, "until");

    map->close_days = text_is(calendar, "close");
    if (calendar != NULL && !map->close_days && !text_is(calendar, "none"))
        return tl_yaml_fail(&map->doc, calendar, TL_ERR_ENCODING, why,
                            "calendar is \"close\" or \"none\"");
    map->has_until = until != NULL;
    if (until != NULL && !tl_date_parse(until->text, &map->until))
        return tl_yaml_fail(&map->doc, until, TL_ERR_ENCODING, why,
                            "until is a date like 2013-12-31");
    return TL_OK;
}

/* The time of day, and where its clock is unless it says so itself. */
static enum tl_status time_read(struct tl_map *map, struct tl_why *why)
{
    const struct tl_yaml_node *time = tl_yaml_get(map->doc.root, "time");
    const struct tl_yaml_node *zone = tl_yaml_get(map->doc.root, "zone");
    enum tl_status status = time == NULL ? TL_OK : value_read(map, time, &map->time, why);

    if (status == TL_OK && zone != NULL)
        status = value_read(map, zone, &map->zone, why);
    if (time == NULL || status != TL_OK)
        return status;
    if (map->time.date == map->date_format)
        map->time.date = "%H:%M"; /* none was stated */
    if (zone == NULL && strstr(map->time.date, "%z") == NULL)
        status = tl_yaml_fail(
            &map->doc, time, TL_ERR_ENCODING, why,
            "name the time zone: \"zone: America/Chicago\", or %%z in the format of \"time\"");
    return status;
}

static enum tl_status defaults_read(struct tl_map *map, struct tl_why *why)
{
    static const char *const keys[] = {"format",       "name",        "csv",    "case",   "ref",
                                       "date",         "time",        "zone",   "event",  "money",
                                       "words",        "calendar",    "until",  "events", "vault",
                                       "not_personal", "hide_number", "cities", "ignore", NULL};
    const struct tl_yaml_node *node;
    enum tl_status status = tl_yaml_kind_is(&map->doc, map->doc.root, TL_YAML_MAP, why);

    if (status == TL_OK)
        status = tl_yaml_only(&map->doc, map->doc.root, keys, why);
    if (status == TL_OK && (node = tl_yaml_get(map->doc.root, "ignore")) != NULL)
        status = tl_yaml_kind_is(&map->doc, node, TL_YAML_LIST, why);
    if (status == TL_OK && (node = tl_yaml_get(map->doc.root, "money")) != NULL)
        status = style_read(map, node, &map->money, why);
    if (status == TL_OK)
        status = tl_yaml_need(&map->doc, map->doc.root, "date", &node, why);
    if (status == TL_OK)
        status = value_read(map, node, &map->date, why);
    if (status == TL_OK)
        map->date_format = map->date.date;
    if (status == TL_OK)
        status = time_read(map, why);
    if (status == TL_OK && (node = tl_yaml_get(map->doc.root, "ref")) != NULL)
        status = value_read(map, node, &map->ref, why);
    if (status == TL_OK && (node = tl_yaml_get(map->doc.root, "hide_number")) != NULL)
        status = tl_yaml_bool(&map->doc, node, &map->hide_number, why);
    if (status == TL_OK && (node = tl_yaml_get(map->doc.root, "cities")) != NULL)
        status = tl_yaml_bool(&map->doc, node, &map->cities, why);
    if (status == TL_OK)
        status = tl_yaml_need(&map->doc, map->doc.root, "event", &node, why);
    if (status == TL_OK)
        status = value_read(map, node, &map->event, why);
    return status;
}

enum tl_status tl_map_load(struct tl_map *map, const char *path, struct tl_why *why)
{
    enum tl_status status;

    *map = (struct tl_map){.delimiter = ',',
                           .header = true,
                           .latest = INT32_MAX,
                           .money = {.point = '.', .minor = true},
                           .date_format = "%Y-%m-%d"};
    status = tl_yaml_file(&map->doc, path, why);
    if (status != TL_OK)
        return status;
    status = tl_map_filled(&map->doc, why);
    if (status == TL_OK)
        status = defaults_read(map, why);
    if (status == TL_OK)
        status = csv_read(map, why);
    if (status == TL_OK)
        status = case_read(map, why);
    if (status == TL_OK)
        status = calendar_read(map, why);
    if (status == TL_OK)
        status = personal_read(map, why);
    if (status == TL_OK)
        status = events_read(map, why);
    if (status != TL_OK)
        tl_map_free(map);
    return status;
}

void tl_map_free(struct tl_map *map)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        tl_mem_free(map->events[i].entry);
    tl_mem_free(map->events);
    tl_mem_free(map->salt);
    tl_mem_free(map->known.host);
    tl_mem_free(map->point);
    tl_mem_free(map->day_form);
    tl_yaml_free(&map->doc);
    *map = (struct tl_map){0};
}

enum tl_status tl_map_settled(struct tl_map *map, const struct tl_map_columns *columns,
                              struct tl_why *why)
{
    tl_mem_free(map->point);
    tl_mem_free(map->day_form);
    map->point = tl_mem_new(columns->count + 1u, 1);
    map->day_form = tl_mem_new(columns->count + 1u, sizeof *map->day_form);
    return tl_columns_settle(columns, map->point, map->day_form, why);
}
