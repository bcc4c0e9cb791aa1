/* Compares the addresses in two versions of personal data, and reads the result back. */
#include "address_marks.h"

#include "billed_to.h"
#include "messages.h"

#include "base/words.h"

#include "tl/file.h"

#define PREFIX       "addr-"
#define CONSENT_TEXT "use"
#define CHANGES      (TL_DEBTORS_MAX * TL_USES)

/* As people/person.c and people/joint.c read them. */
static const char *const prefixes[TL_DEBTORS_MAX] = {"", "joint_", "joint2_", "joint3_"};
static const char *const names[2][TL_ADDRESS_FIELDS] = {
    {"phone", "telephone", "mobile", "cell"},
    {TL_BILLED_PREFIX "email", "email", "e_mail", "mail"}};

void tl_address_field_name(char out[TL_VAULT_NAME_MAX + 1u], uint8_t debtor, bool email)
{
    TL_FORMAT_INTO(out, TL_VAULT_NAME_MAX + 1u, "%s%s", prefixes[debtor],
                   email ? "email" : "phone");
}

/* TL_ADDRESS_FIELDS: the field is not one of this debtor's for that kind of address. */
static size_t place_of(struct tl_bytes name, uint8_t debtor, bool email)
{
    const struct tl_bytes prefix = tl_bytes_str(prefixes[debtor]);

    if (name.len <= prefix.len || !tl_word_same(tl_bytes(name.ptr, prefix.len), prefix))
        return TL_ADDRESS_FIELDS;
    name = tl_bytes(name.ptr + prefix.len, name.len - prefix.len);
    for (size_t i = 0; i < TL_ADDRESS_FIELDS && names[email][i] != NULL; i++)
        if (tl_word_same(name, tl_bytes_str(names[email][i])))
            return i;
    return TL_ADDRESS_FIELDS;
}

struct tl_bytes tl_address_field(struct tl_list stored, uint8_t debtor, bool email)
{
    struct tl_bytes value[TL_ADDRESS_FIELDS + 1u] = {{0}};
    bool seen[TL_ADDRESS_FIELDS + 1u] = {false};
    struct tl_personal_field field;

    while (tl_list_next(&stored, &tl_personal_field_record, &field)) {
        const size_t i = place_of(field.name, debtor, email);

        value[i] = seen[i] ? value[i] : field.value;
        seen[i] = true;
    }
    for (size_t i = 0; i < TL_ADDRESS_FIELDS; i++)
        if (value[i].len > 0)
            return value[i];
    return tl_bytes_str("");
}

/* An alias is the same however the address is written.  These are only compared, so any key does.
 */
static uint64_t hash_of(struct tl_bytes value)
{
    static const struct tl_records keyless;
    char text[320];
    struct tl_alias alias;

    if (value.len == 0)
        return 0;
    /* Stored marks were made from this much of a value, which is more than any address has. */
    TL_FORMAT(text, "%.*s", (int)tl_lesser((int64_t)value.len, sizeof text - 1u),
              (const char *)value.ptr);
    alias = tl_address_alias(&keyless, text);
    tl_wipe(text, sizeof text);
    alias.text[16] = '\0';
    return strtoull(alias.text, NULL, 16) | 1u;
}

/* The first text of a name counts. */
static void note(struct tl_address_fields *fields, const struct tl_vault_text *text, uint8_t debtor,
                 bool email)
{
    const size_t i = place_of(text->name, debtor, email);

    if (i == TL_ADDRESS_FIELDS || fields->seen[i])
        return;
    fields->seen[i] = true;
    fields->hash[i] = hash_of(text->value);
}

static uint64_t address_of(const struct tl_address_fields *fields)
{
    for (size_t i = 0; i < TL_ADDRESS_FIELDS; i++)
        if (fields->hash[i] != 0)
            return fields->hash[i];
    return 0;
}

/* ---- consents in a file ---- */

static enum tl_use use_of(const struct tl_entry *entry, const union tl_body *body)
{
    if (entry->type == TL_ENTRY_CONSENT)
        return body->consent.scope == TL_CONSENT_SMS        ? TL_USE_TEXTS
               : body->consent.scope == TL_CONSENT_AUTODIAL ? TL_USE_VOICE
               : body->consent.scope == TL_CONSENT_EMAIL    ? TL_USE_EMAIL
                                                            : TL_USES;
    if (entry->type != TL_ENTRY_ADDRESS || body->address.basis == TL_ADDRESS_WRONG)
        return TL_USES;
    return body->address.channel == TL_CHANNEL_SMS     ? TL_USE_TEXTS
           : body->address.channel == TL_CHANNEL_EMAIL ? TL_USE_EMAIL
                                                       : TL_USES;
}

bool tl_file_consent_text(char out[8], struct tl_bytes entry)
{
    struct tl_entry decoded;
    union tl_body body;
    uint8_t debtor;

    if (tl_entry_decode(&decoded, &body, NULL, entry) != TL_OK ||
        use_of(&decoded, &body) == TL_USES)
        return false;
    debtor = decoded.type == TL_ENTRY_CONSENT ? body.consent.debtor : body.address.debtor;
    TL_FORMAT_INTO(out, 8, CONSENT_TEXT "%c%c", '0' + debtor, '0' + use_of(&decoded, &body));
    return true;
}

bool tl_file_consents_take(struct tl_file_consents *file, const struct tl_vault_text *text)
{
    const size_t len = strlen(CONSENT_TEXT);

    if (text->name.len == 0 && text->value.len == len + 2u &&
        memcmp(text->value.ptr, CONSENT_TEXT, len) == 0) {
        file->any = file->has[text->value.ptr[len] - '0'][text->value.ptr[len + 1u] - '0'] = true;
        return true;
    }
    for (uint8_t debtor = 0; file->any && debtor < TL_DEBTORS_MAX; debtor++)
        for (size_t use = 0; use < TL_USES; use++)
            if (file->has[debtor][use])
                note(&file->then[debtor][use], text, debtor, use == TL_USE_EMAIL);
    return false;
}

/* ---- marks ---- */

struct version {
    struct tl_address_fields of[TL_DEBTORS_MAX][2];
};

static void note_all(struct version *version, const struct tl_vault_text *text)
{
    for (uint8_t debtor = 0; debtor < TL_DEBTORS_MAX; debtor++) {
        note(&version->of[debtor][0], text, debtor, false);
        note(&version->of[debtor][1], text, debtor, true);
    }
}

static struct version version_of(struct tl_list texts)
{
    struct version version = {0};
    struct tl_vault_text text;

    while (tl_list_next(&texts, &tl_vault_text_record, &text))
        note_all(&version, &text);
    return version;
}

static bool is_empty(const struct version *version)
{
    for (size_t debtor = 0; debtor < TL_DEBTORS_MAX; debtor++)
        if (address_of(&version->of[debtor][0]) != 0 || address_of(&version->of[debtor][1]) != 0)
            return false;
    return true;
}

bool tl_has_address(struct tl_list texts)
{
    const struct version version = version_of(texts);

    return !is_empty(&version);
}

/* The address as of the consent's row; without one so far, the first that the debt gets. */
static uint64_t consented(struct tl_address_fields then, const struct tl_address_fields *before,
                          uint64_t after)
{
    for (size_t i = 0; i < TL_ADDRESS_FIELDS; i++)
        then.hash[i] = then.seen[i] ? then.hash[i] : before->hash[i];
    return address_of(&then) != 0 ? address_of(&then) : after;
}

static char change_of(const struct tl_address_comparison *c, const struct version versions[2],
                      size_t debtor, size_t use)
{
    const struct tl_address_fields *before = &versions[0].of[debtor][use == TL_USE_EMAIL];
    const uint64_t after = address_of(&versions[1].of[debtor][use == TL_USE_EMAIL]);
    const bool kept = c->version == 0 || address_of(before) == after;

    if (c->file == NULL || !c->file->has[debtor][use])
        return kept ? TL_MARK_KEPT : TL_MARK_CHANGED;
    if (consented(c->file->then[debtor][use], before, after) == after)
        return kept ? TL_MARK_KEPT : TL_MARK_CHANGED_TO_FILES;
    return kept ? TL_MARK_KEPT_NOT_FILES : TL_MARK_CHANGED;
}

bool tl_address_mark_make(struct tl_vault_mark *out, const struct tl_address_comparison *c)
{
    struct version versions[2] = {0};
    struct tl_list before = c->before;
    struct tl_personal_field field;
    char changes[CHANGES + 1u] = "";
    bool disowns;

    *out = (struct tl_vault_mark){.after = c->version};
    if (c->version == 0 && (c->file == NULL || !c->file->any))
        return false;
    while (tl_list_next(&before, &tl_personal_field_record, &field))
        note_all(&versions[0], &(struct tl_vault_text){field.name, field.value});
    versions[1] = version_of(c->after);
    for (size_t i = 0; i < CHANGES; i++)
        changes[i] = change_of(c, versions, i / TL_USES, i % TL_USES);
    disowns = strchr(changes, TL_MARK_KEPT_NOT_FILES) != NULL;
    if (disowns || (c->version != 0 && !is_empty(&versions[1])))
        TL_FORMAT(out->text, PREFIX "%s-%" PRIx64, changes, c->file_leaf);
    return disowns;
}

bool tl_address_mark_read(struct tl_address_mark *out, const char *ref)
{
    char *end;

    if (strncmp(ref, PREFIX, strlen(PREFIX)) != 0)
        return false;
    ref += strlen(PREFIX);
    if (strspn(ref, "kxcn") != CHANGES || ref[CHANGES] != '-')
        return false;
    (void)memcpy(out->change, ref, CHANGES);
    out->file_leaf = strtoull(ref + CHANGES + 1u, &end, 16);
    return *end == '-';
}
