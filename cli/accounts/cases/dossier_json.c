/* The text of dossier.json.  Records gain fields with new rules, but a directory that an earlier
 * release wrote is compared to the byte, so each edition has only the fields of its own time. */
#include "dossier.h"

#include "base/mem.h"

/* An object in the making, from the members of another. */
struct copy {
    enum tl_edition edition;
    const struct tl_record *record; /* of the object, or of a leaf's body */
    struct tl_json *to;
};

static uint32_t newest_rules(enum tl_edition edition)
{
    static const uint32_t rules[TL_EDITIONS] = {[TL_EDITION_NOW] = 15,
                                                [TL_EDITION_THIRD] = 14,
                                                [TL_EDITION_SECOND] = 13,
                                                [TL_EDITION_FIRST] = 13};

    return rules[edition];
}

typedef void member_copier(void *context, const char *key, const struct tl_json *value);

static struct tl_json *copy_of(const struct tl_json *object, member_copier *member,
                               const struct tl_record *record, enum tl_edition edition)
{
    struct copy copy = {edition, record, tl_json_object()};

    TL_EACH_MEMBER (each, object)
        member(&copy, each.key, each.value);
    return copy.to;
}

static struct tl_json *copies_of(const struct tl_json *array, member_copier *member,
                                 const struct tl_record *record, enum tl_edition edition)
{
    struct tl_json *copies = tl_json_array();

    TL_EACH_ITEM (item, array)
        tl_json_add(copies, copy_of(item, member, record, edition));
    return copies;
}

static const struct tl_field *field_named(const struct tl_record *record, const char *name)
{
    for (size_t i = 0; i < record->count; i++)
        if (strcmp(record->fields[i].name, name) == 0)
            return &record->fields[i];
    return NULL;
}

/* Recurses as deep as the field tables, which are fixed. */
static void record_member(void *context, const char *key, const struct tl_json *value)
{
    const struct copy *copy = context;
    const struct tl_field *field = field_named(copy->record, key);

    if (field != NULL && field->since > newest_rules(copy->edition))
        return;
    if (field != NULL && field->kind == TL_FIELD_LIST)
        tl_json_set(copy->to, key, copies_of(value, record_member, field->aux, copy->edition));
    else
        tl_json_set(copy->to, key, tl_json_keep(value));
}

/* A leaf's type comes before its body.  Release 0.1.0 did not show the time of an entry. */
static void leaf_member(void *context, const char *key, const struct tl_json *value)
{
    struct copy *copy = context;

    if (strcmp(key, "type") == 0) {
        const struct tl_type_info *type = tl_type_named(tl_bytes_str(tl_json_chars(value)));

        copy->record = type != NULL ? type->body : NULL;
    }
    if (strcmp(key, "body") == 0 && copy->record != NULL)
        tl_json_set(copy->to, key, copy_of(value, record_member, copy->record, copy->edition));
    else if (strcmp(key, "at") != 0 || !tl_edition_is_early(copy->edition))
        tl_json_set(copy->to, key, tl_json_keep(value));
}

static void model_member(void *context, const char *key, const struct tl_json *value)
{
    const struct copy *copy = context;

    if (strcmp(key, "record") == 0)
        tl_json_set(copy->to, key, copy_of(value, record_member, &tl_case_record, copy->edition));
    else if (strcmp(key, "leaves") == 0)
        tl_json_set(copy->to, key, copies_of(value, leaf_member, NULL, copy->edition));
    else
        tl_json_set(copy->to, key, tl_json_keep(value));
}

struct tl_dossier_text tl_dossier_json(const struct tl_json *model, enum tl_edition edition)
{
    struct tl_json *written = copy_of(model, model_member, NULL, edition);
    struct tl_dossier_text page = {NULL, 0};
    FILE *to = tl_mem_stream(&page.text, &page.len);

    tl_json_print(written, to);
    tl_json_free(written);
    if (fclose(to) != 0)
        tl_mem_out();
    return page;
}
