/* Describes the entries that the API takes, and holds requests to that description. */
#include "private.h"

#include "base/number_words.h"
#include "base/zone_names.h"
#include "mapping/entry_needs.h"
#include "request/describe.h"

#include "tl/entry.h"

#include <ctype.h>

#define NAME_TEXT 96u

enum form { NONE, NUMBER, NUMBER_OR_WORDS, FLAG, TEXT, LIST };

static enum form form_of(const struct tl_field *field)
{
    switch (field->kind) {
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        return tl_number_has_words(field) ? NUMBER_OR_WORDS : NUMBER;
    case TL_FIELD_BOOL:
        return FLAG;
    case TL_FIELD_I32:
    case TL_FIELD_ENUM:
    case TL_FIELD_ID:
    case TL_FIELD_HASH:
    case TL_FIELD_STR:
    case TL_FIELD_BIN:
        return TEXT;
    case TL_FIELD_LIST:
        return LIST;
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_RAW:
        break;
    }
    return NONE;
}

static bool is_offered(const struct tl_type_info *type)
{
    return !type->derived && type->right == TL_RIGHT_SUBMIT;
}

/* ---- checking ---- */

static bool has_form(enum form form, const struct tl_json *value)
{
    int64_t number;
    bool truth;

    if (tl_json_number(value, &number))
        return form == NUMBER || form == NUMBER_OR_WORDS;
    if (tl_json_chars(value) != NULL)
        return form == TEXT || form == NUMBER_OR_WORDS;
    return tl_json_truth(value, &truth) ? form == FLAG : form == LIST && tl_json_is_array(value);
}

/* tl_post names the fields that are unknown or missing.
 * NOLINTNEXTLINE(misc-no-recursion): a list's elements hold no lists */
static enum tl_status check_record(const struct tl_record *record, const struct tl_json *object,
                                   struct tl_why *why)
{
    static const char *const words[] = {[NONE] = "left out",
                                        [NUMBER] = "a whole number, without quotes",
                                        [NUMBER_OR_WORDS] = "text or a whole number",
                                        [FLAG] = "true or false",
                                        [TEXT] = "text, in quotes",
                                        [LIST] = "a list of objects"};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < record->count && status == TL_OK; i++) {
        const struct tl_field *field = &record->fields[i];
        const struct tl_json *value = tl_json_get(object, field->name);

        if (!tl_json_is_null(value) && !has_form(form_of(field), value))
            return tl_why_field(why, TL_ERR_USAGE, "body", "\"%s\" must be %s%s", field->name,
                                words[form_of(field)],
                                strstr(field->name, "_minor") != NULL ? ": 1250 is 12.50" : "");
        for (size_t k = 0; k < tl_json_count(value) && status == TL_OK; k++)
            status = check_record(field->aux, tl_json_at(value, k), why);
    }
    return status;
}

enum tl_status tl_entry_schema_check(const struct tl_post_request *request, struct tl_why *why)
{
    const struct tl_type_info *type =
        request->type != NULL ? tl_type_named(tl_bytes_str(request->type)) : NULL;

    if (type == NULL || type->derived)
        return TL_OK;
    if (!is_offered(type))
        return tl_why_field(why, TL_ERR_DENIED, "type",
                            "no token may write %s; use the command line", type->name);
    if (!type->about_case && request->case_name.name != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "case", "%s is not about a case", type->name);
    return check_record(type->body, request->body, why);
}

/* ---- describing ---- */

/* "PROMISE_TO_PAY" and "Entry" make PromiseToPayEntry. */
static const char *schema_name(char out[NAME_TEXT], const char *name, const char *ending)
{
    size_t len = 0;

    for (const char *at = name; *at != '\0' && len < NAME_TEXT / 2u; at++)
        if (*at != '_')
            out[len++] = (char)(at == name || at[-1] == '_' ? toupper(*at) : tolower(*at));
    TL_FORMAT_INTO(out + len, NAME_TEXT - len, "%s", ending);
    return out;
}

static struct tl_json *number_schema(const struct tl_field *field)
{
    struct tl_json *schema = tl_doc_literal("{'type': 'integer', 'format': 'int64'}");

    if (field->kind != TL_FIELD_I64)
        tl_json_set_int(schema, "minimum", 0);
    if (field->kind != TL_FIELD_I64 && field->max <= UINT32_MAX)
        tl_json_set_int(schema, "maximum", (int64_t)field->max);
    return schema;
}

static struct tl_json *word_list(const struct tl_names *names)
{
    struct tl_json *words = tl_json_array();

    for (size_t i = 0; i < names->count; i++)
        if (names->at[i] != NULL)
            tl_json_add(words, tl_json_str(names->at[i]));
    return words;
}

static struct tl_json *text_schema(const struct tl_field *field)
{
    struct tl_json *schema = tl_doc_literal("{'type': 'string'}");

    if (field->kind == TL_FIELD_I32)
        tl_json_set_str(schema, "format", "date");
    else if (field->kind == TL_FIELD_ENUM)
        tl_json_set(schema, "enum", word_list(field->aux));
    else if (field->kind == TL_FIELD_STR)
        tl_json_set_int(schema, "maxLength", (int64_t)field->max);
    else if (tl_field_is_zones(field))
        tl_json_set_str(schema, "description", "time zones, such as America/Chicago,-05:00");
    else
        tl_json_set_str(schema, "pattern",
                        field->kind == TL_FIELD_ID     ? "^[0-9a-fA-F]{32}$"
                        : field->kind == TL_FIELD_HASH ? "^[0-9a-fA-F]{64}$"
                                                       : "^([0-9a-fA-F]{2})*$");
    return schema;
}

static struct tl_json *or_null(struct tl_json *take)
{
    struct tl_json *schema = tl_json_object();
    struct tl_json *either = tl_json_array();

    tl_json_add(either, take);
    tl_json_add(either, tl_doc_literal("{'type': 'null'}"));
    tl_json_set(schema, "anyOf", either);
    return schema;
}

static struct tl_json *record_schema(const struct tl_record *record,
                                     const struct tl_type_info *type);

/* NOLINTNEXTLINE(misc-no-recursion): a list's elements hold no lists */
static struct tl_json *field_schema(const struct tl_field *field)
{
    const enum form form = form_of(field);
    struct tl_json *list;

    if (form == NUMBER || form == TEXT)
        return form == NUMBER ? number_schema(field) : text_schema(field);
    if (form != LIST)
        return tl_doc_literal(form == FLAG ? "{'type': 'boolean'}"
                                           : "{'type': ['string', 'integer']}");
    list = tl_doc_literal("{'type': 'array'}");
    tl_json_set_int(list, "maxItems", (int64_t)field->max);
    tl_json_set(list, "items", record_schema(field->aux, NULL));
    return list;
}

/* Without `type` it is a list's element, which needs all its fields.
 * NOLINTNEXTLINE(misc-no-recursion): a list's elements hold no lists */
static struct tl_json *record_schema(const struct tl_record *record,
                                     const struct tl_type_info *type)
{
    struct tl_json *schema = tl_doc_literal("{'type': 'object', 'additionalProperties': false}");
    struct tl_json *properties = tl_json_object();
    struct tl_json *required = tl_json_array();

    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];
        const bool needed =
            type == NULL || tl_entry_lacks(type, ~tl_entry_bit(type, field)) != NULL;

        if (form_of(field) == NONE)
            continue;
        tl_json_set(properties, field->name,
                    needed ? field_schema(field) : or_null(field_schema(field)));
        if (needed)
            tl_json_add(required, tl_json_str(field->name));
    }
    tl_json_set(schema, "properties", properties);
    tl_json_set(schema, "required", required);
    return schema;
}

static const char head[] =
    "{'type': 'object', 'additionalProperties': false, 'properties': {"
    " 'type': {'type': 'string'},"
    " 'date': {'type': ['string', 'null'], 'format': 'date',"
    "  'description': 'the day it happened; give this or `at`'},"
    " 'at': {'type': ['string', 'null'], 'description': 'local time: 2026-09-01T10:00-05:00'},"
    " 'ref': {'type': ['string', 'null'], 'description': 'your reference, which goes on the "
    "ledger'},"
    " 'not_personal': {'type': ['boolean', 'null']}}}";

static struct tl_json *type_schema(const struct tl_type_info *type, struct tl_json *document)
{
    const bool needs_body = tl_entry_lacks(type, 0) != NULL;
    struct tl_json *schema = tl_doc_literal(head);
    struct tl_json *required = tl_doc_literal("['type']");
    char name[NAME_TEXT];
    struct tl_json *body = tl_doc_schema(document, schema_name(name, type->name, "EntryFields"),
                                         record_schema(type->body, type));

    tl_doc_put(schema, "properties type enum", word_list(&(struct tl_names){&type->name, 1}));
    tl_doc_put(schema, "properties ref maxLength", tl_json_int(TL_EXT_REF_MAX));
    tl_doc_put(schema, "properties case",
               tl_doc_literal(type->about_case
                                  ? "{'type': 'string', 'description': 'account number or case id'}"
                                  : "{'type': 'null'}"));
    tl_doc_put(schema, "properties body", needs_body ? body : or_null(body));
    if (type->about_case)
        tl_json_add(required, tl_json_str("case"));
    if (needs_body)
        tl_json_add(required, tl_json_str("body"));
    tl_json_set(schema, "required", required);
    return tl_doc_schema(document, schema_name(name, type->name, "Entry"), schema);
}

struct tl_json *tl_entry_schema(struct tl_json *document)
{
    struct tl_json *schema = tl_doc_literal("{'discriminator': {'propertyName': 'type'}}");
    struct tl_json *mapping = tl_json_object();
    struct tl_json *types = tl_json_array();

    for (size_t i = 0; tl_type_at(i) != NULL; i++) {
        struct tl_json *reference;

        if (!is_offered(tl_type_at(i)))
            continue;
        reference = type_schema(tl_type_at(i), document);
        tl_json_set(mapping, tl_type_at(i)->name, tl_json_keep(tl_json_get(reference, "$ref")));
        tl_json_add(types, reference);
    }
    tl_doc_put(schema, "discriminator mapping", mapping);
    tl_json_set(schema, "oneOf", types);
    return tl_doc_schema(document, "Entry", schema);
}
