/* Writes the fields of an entry out of words, by the tables of records. */
#include "entry_text.h"

#include "base/decimal.h"
#include "base/number_words.h"
#include "base/zone_names.h"
#include "mapping/entry_needs.h"

#include <strings.h>

enum { LIST_BYTES = 32768 }; /* more than an entry holds in lists */

/* Dates nobody states are unset, everything else is zero. */
static void dates_unset(const struct tl_record *record, void *base)
{
    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];

        if (field->kind == TL_FIELD_I32)
            *(int32_t *)(void *)((uint8_t *)base + field->offset) = TL_DATE_NONE;
    }
}

enum tl_status tl_type_typed(const char *text, const struct tl_type_info **out, struct tl_why *why)
{
    *out = NULL;
    for (size_t i = 0; text != NULL && *out == NULL && tl_type_at(i) != NULL; i++)
        if (strcasecmp(tl_type_at(i)->name, text) == 0)
            *out = tl_type_at(i);
    if (text != NULL && *out == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "type",
                            "'%s' is not a type of record, such as PAYMENT or VIOLATION",
                            TL_BRIEF(64, text));
    return TL_OK;
}

enum tl_status tl_entry_text_init(struct tl_entry_text *text, const char *type, struct tl_why *why)
{
    *text = (struct tl_entry_text){.type = tl_type_named(tl_bytes_str(type))};
    if (text->type == NULL || text->type->derived)
        return tl_why_set(why, TL_ERR_USAGE, "an entry's type is a word like PAYMENT, not \"%s\"",
                          type);
    text->entry.type = text->type->code;
    text->entry.value_date = TL_DATE_NONE;
    tl_arena_init(&text->arena, text->memory, sizeof text->memory);
    dates_unset(text->type->body, &text->body);
    return TL_OK;
}

static bool set_hex(struct tl_entry_text *text, const struct tl_field *field, void *at,
                    struct tl_bytes value)
{
    char hex[2u * 4096u + 1u];
    size_t len = value.len / 2u;
    struct tl_bytes bytes;
    uint8_t out[4096];

    if (value.len % 2u != 0 || value.len >= sizeof hex)
        return false;
    (void)memcpy(hex, value.ptr, value.len);
    hex[value.len] = '\0';
    if (!tl_unhex(out, len, hex))
        return false;
    if (field->kind == TL_FIELD_BIN)
        return len <= field->max && tl_arena_copy(&text->arena, tl_bytes(out, len), &bytes) &&
               (memcpy(at, &bytes, sizeof bytes), true);
    if (len != (field->kind == TL_FIELD_ID ? TL_ID_BYTES : TL_HASH_BYTES))
        return false;
    (void)memcpy(at, out, len);
    return true;
}

/* America/Chicago,-05:00; hex as any other bytes, too. */
static bool set_zones(struct tl_entry_text *text, const struct tl_field *field, void *at,
                      struct tl_bytes value)
{
    uint8_t room[64];
    struct tl_buf out = tl_buf(room, field->max < sizeof room ? field->max : sizeof room);
    struct tl_bytes bytes;

    return value.len > 0 && tl_zones_read(value, &out) &&
           tl_arena_copy(&text->arena, tl_buf_bytes(&out), &bytes) &&
           (memcpy(at, &bytes, sizeof bytes), true);
}

static bool set_number(const struct tl_field *field, void *at, struct tl_bytes value)
{
    const struct tl_decimal_style whole = {.point = '.', .minor = field->kind == TL_FIELD_I64};
    int64_t number;

    if (!tl_number_word(field, value, &number) && tl_decimal_parse(value, &whole, &number) != TL_OK)
        return false;
    if (field->kind == TL_FIELD_I64) {
        *(int64_t *)at = number;
        return true;
    }
    if (number < 0 || (uint64_t)number > field->max)
        return false;
    if (field->kind == TL_FIELD_U8)
        *(uint8_t *)at = (uint8_t)number;
    else if (field->kind == TL_FIELD_U16)
        *(uint16_t *)at = (uint16_t)number;
    else if (field->kind == TL_FIELD_U32)
        *(uint32_t *)at = (uint32_t)number;
    else
        *(uint64_t *)at = (uint64_t)number;
    return true;
}

static bool set_truth(void *at, struct tl_bytes value)
{
    bool yes = tl_bytes_eq(value, tl_bytes_str("true"));

    if (!yes && !tl_bytes_eq(value, tl_bytes_str("false")))
        return false;
    *(bool *)at = yes;
    return true;
}

static bool set_list(struct tl_entry_text *text, const struct tl_field *field, void *at,
                     struct tl_bytes value);

/* `base` is the record the field is of: the body, or an element of a list in it. */
/* NOLINTNEXTLINE(misc-no-recursion): lists of entries hold no lists */
static bool set(struct tl_entry_text *text, const struct tl_field *field, void *base,
                struct tl_bytes value)
{
    void *at = (uint8_t *)base + field->offset;

    switch (field->kind) {
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        return set_number(field, at, value);
    case TL_FIELD_I32:
        return tl_date_parse(value, at);
    case TL_FIELD_ENUM:
        return tl_name_find(field->aux, value, at);
    case TL_FIELD_BOOL:
        return set_truth(at, value);
    case TL_FIELD_STR:
        *(struct tl_bytes *)at = value;
        return value.len <= field->max && tl_utf8_ok(value);
    case TL_FIELD_ID:
    case TL_FIELD_HASH:
    case TL_FIELD_BIN:
        return (tl_field_is_zones(field) && set_zones(text, field, at, value)) ||
               set_hex(text, field, at, value);
    case TL_FIELD_LIST:
        return set_list(text, field, at, value);
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_RAW:
        break;
    }
    return false;
}

/* What stands before `mark`, which is taken off the text with it. */
static struct tl_bytes part_take(struct tl_bytes *rest, char mark)
{
    const uint8_t *end = rest->len == 0 ? NULL : memchr(rest->ptr, mark, rest->len);
    struct tl_bytes part = *rest;

    if (end == NULL) {
        *rest = TL_BYTES_NONE;
        return part;
    }
    part.len = (size_t)(end - rest->ptr);
    *rest = tl_bytes(end + 1, rest->len - part.len - 1);
    return part;
}

/* One element: its fields in the table's order. */
/* NOLINTNEXTLINE(misc-no-recursion): as set */
static bool set_element(struct tl_entry_text *text, const struct tl_record *record, void *element,
                        struct tl_bytes value)
{
    size_t count = 0;

    (void)memset(element, 0, record->size);
    dates_unset(record, element);
    for (; value.len > 0; count++) {
        struct tl_bytes part = part_take(&value, ',');

        if (count == record->count || !set(text, &record->fields[count], element, part))
            return false;
    }
    return count > 0;
}

/* NOLINTNEXTLINE(misc-no-recursion): as set */
static bool set_list(struct tl_entry_text *text, const struct tl_field *field, void *at,
                     struct tl_bytes value)
{
    union {
        uint64_t aligned;
        uint8_t bytes[256];
    } element;
    struct tl_list list = {TL_BYTES_NONE, 0};
    struct tl_buf out = tl_buf(tl_arena_take(&text->arena, LIST_BYTES), LIST_BYTES);

    if (out.ptr == NULL || field->aux == NULL ||
        ((const struct tl_record *)field->aux)->size > sizeof element)
        return false;
    while (value.len > 0) {
        if (list.count == field->max ||
            !set_element(text, field->aux, &element, part_take(&value, ';')))
            return false;
        tl_list_add(&list, &out, field->aux, &element);
    }
    (void)memcpy(at, &list, sizeof list);
    return !out.full;
}

enum tl_status tl_entry_text_set(struct tl_entry_text *text, struct tl_bytes name,
                                 struct tl_bytes value, struct tl_why *why)
{
    const struct tl_field *field = tl_record_field(text->type->body, name);

    if (field == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "%s has no field \"%.*s\"", text->type->name,
                          (int)name.len, (const char *)name.ptr);
    if (!set(text, field, &text->body, value))
        return tl_why_set(
            why, TL_ERR_USAGE, "\"%.*s\" is not a valid value for field \"%s\"%s", (int)value.len,
            value.len > 0 ? (const char *)value.ptr : "", field->name,
            field->kind == TL_FIELD_I64 ? ", which takes whole cents: 1250 is 12.50"
            : tl_field_is_zones(field)
                ? ", which takes up to four time zones, such as America/Chicago or -05:00"
                : tl_number_hint(field));
    text->given |= tl_entry_bit(text->type, field);
    return TL_OK;
}

enum tl_status tl_entry_text_write(struct tl_entry_text *text, struct tl_buf *out,
                                   struct tl_why *why)
{
    enum tl_status status;

    if (!tl_entry_encode(out, &text->entry, &text->body))
        return tl_why_set(why, TL_ERR_LIMIT, "the entry is too long");
    status = tl_entry_decode(&text->entry, NULL, NULL, tl_buf_bytes(out));
    if (status != TL_OK)
        return tl_why_set(why, status,
                          "a date, amount or case of the %s is missing or out of range",
                          text->type->name);
    return TL_OK;
}
