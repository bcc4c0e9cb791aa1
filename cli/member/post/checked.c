/* The checks that every posted entry passes before it is signed. */
#include "checked.h"

#include "base/personal_lint.h"
#include "client/entry_guard.h"
#include "client/rules_needed.h"
#include "mapping/entry_needs.h"

static struct tl_bytes text_at(const struct tl_field *field, const void *body)
{
    struct tl_bytes text;

    (void)memcpy(&text, (const uint8_t *)body + field->offset, sizeof text);
    return text;
}

/* Only text and numbers can be required. */
static bool has_value(const struct tl_field *field, const void *body)
{
    static const uint8_t zero[sizeof(int64_t)];
    size_t size = field->kind == TL_FIELD_I64   ? sizeof(int64_t)
                  : field->kind == TL_FIELD_U16 ? sizeof(uint16_t)
                                                : 0;

    if (field->kind == TL_FIELD_STR)
        return text_at(field, body).len > 0;
    return memcmp((const uint8_t *)body + field->offset, zero, size) != 0;
}

/* A forgotten field would be zero forever. */
static enum tl_status check_required(const struct tl_typed_entry *typed,
                                     const struct tl_type_info *type, struct tl_why *why)
{
    uint64_t given = typed->given;
    const char *lacks;

    for (size_t i = 0; i < type->body->count; i++)
        if (has_value(&type->body->fields[i], typed->body))
            given |= tl_entry_bit(type, &type->body->fields[i]);
    lacks = tl_entry_lacks(type, given);
    if (lacks == NULL)
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, "fields", "%s needs \"%s\"", type->name, lacks);
}

static enum tl_status check_text(const struct tl_field *field, struct tl_bytes text, bool declared,
                                 struct tl_why *why)
{
    const char *what = tl_lint_typed(field, text, declared);

    if (what == NULL)
        return TL_OK;
    return tl_why_field(why, TL_ERR_REFUSED,
                        tl_lint_typed(field, text, true) == NULL ? "not_personal" : "personal_data",
                        "%s is %s, and the ledger would keep it forever, unencrypted",
                        field != NULL ? field->name : "ref", what);
}

static enum tl_status check_personal(const struct tl_typed_entry *typed,
                                     const struct tl_record *record, struct tl_why *why)
{
    enum tl_status status = check_text(NULL, typed->entry.ext_ref, typed->not_personal, why);

    for (size_t i = 0; status == TL_OK && i < record->count; i++)
        if (record->fields[i].kind == TL_FIELD_STR)
            status = check_text(&record->fields[i], text_at(&record->fields[i], typed->body),
                                typed->not_personal, why);
    return status;
}

enum tl_status tl_post_encode_offline(const struct tl_typed_entry *typed, struct tl_buf *out,
                                      struct tl_why *why)
{
    const struct tl_type_info *type = tl_type_find(typed->entry.type);
    enum tl_status status;

    if (type == NULL || type->derived)
        return tl_why_field(why, TL_ERR_USAGE, "type", "%u is not a type of entry",
                            (unsigned)typed->entry.type);
    status = check_required(typed, type, why);
    if (status == TL_OK)
        status = check_personal(typed, type->body, why);
    if (status != TL_OK)
        return status;
    if (!tl_entry_encode(out, &typed->entry, typed->body))
        return tl_why_field(why, TL_ERR_LIMIT, "entry", "the entry is too long");
    status = tl_entry_decode(&(struct tl_entry){0}, NULL, NULL, tl_buf_bytes(out));
    if (status == TL_OK) /* the submitter's guard would stop a whole envelope */
        return tl_entry_guard(tl_buf_bytes(out), why);
    return tl_why_field(why, status == TL_ERR_RANGE ? TL_ERR_USAGE : status, "entry",
                        "a date, amount, reference or case of the %s is missing or out of range",
                        type->name);
}

enum tl_status tl_post_encode(struct tl_client *client, const struct tl_typed_entry *typed,
                              struct tl_buf *out, struct tl_why *why)
{
    enum tl_status status = tl_post_encode_offline(typed, out, why);

    return status == TL_OK ? tl_rules_admit(client, tl_buf_bytes(out), TL_ENTRY_OF_OFFICE, why)
                           : status;
}
