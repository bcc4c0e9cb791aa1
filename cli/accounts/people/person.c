/* Reads a person from the vault, and says what tells one person from another. */
#include "person.h"

#include "contacts.h"

#include "tl/hash.h"
#include "tl/vault_record.h"

#include "base/ascii.h"
#include "base/fillers.h"
#include "base/words.h"
#include "client/requests.h"
#include "import/own_data.h"
#include "mapping/opening_mark.h"
#include "records/labels.h"
#include "vault/invoice_fields.h"

#define FIELD(member)                                                                              \
    offsetof(struct tl_work_person, member), sizeof((struct tl_work_person *)0)->member

/* The first name that the vault has counts. */
static const struct {
    size_t at;
    size_t cap;
    const char *names[5];
} fields[] = {
    {FIELD(name), {"name", "full_name", "company"}},
    {FIELD(street), {"street", "address", "address1", "address_line_1"}},
    {FIELD(street2), {"street2", "address2", "address_line_2", "street_2", "unit"}},
    {FIELD(original_creditor), {"original_creditor"}},
    {FIELD(postcode), {"zip", "postcode", "postal_code", "zipcode"}},
    {FIELD(city), {"city", "town"}},
    {FIELD(state), {"state", "province"}},
    {FIELD(country), {"country"}},
    {FIELD(phone), {"phone", "telephone", "mobile", "cell"}},
    {FIELD(language), {"language", "preferred_language"}},
    {FIELD(email), {"email", "e_mail", "mail"}},
    {FIELD(contact), {TL_FIELD_CONTACT_NAME}},
};

const char *tl_work_person_field_alias(const char *field, size_t index)
{
    for (size_t i = 0; i < TL_COUNT(fields) && index < 5; i++)
        if (strcmp(field, fields[i].names[0]) == 0)
            return fields[i].names[index];
    return NULL;
}

const char *tl_work_person_field(const char *field)
{
    for (size_t i = 0; i < TL_COUNT(fields); i++)
        for (size_t k = 0; k < 5 && fields[i].names[k] != NULL; k++)
            if (tl_word_same(tl_bytes_str(field), tl_bytes_str(fields[i].names[k])))
                return fields[i].names[0];
    return field;
}

bool tl_work_person_has(const char *field)
{
    for (size_t i = 0; i < TL_COUNT(fields); i++)
        for (size_t k = 0; k < 5 && fields[i].names[k] != NULL; k++)
            if (tl_word_same(tl_bytes_str(field), tl_bytes_str(fields[i].names[k])))
                return true;
    return strcmp(field, "first_name") == 0 || strcmp(field, "surname") == 0;
}

/* A person's fields, decoded once for the many names that are looked up. */
struct values {
    struct tl_personal_field field[TL_VAULT_FIELDS_MAX];
    uint8_t initial[TL_VAULT_FIELDS_MAX]; /* of its name, small; 0: that is no plain letter */
    size_t count;
};

static uint8_t initial_of(struct tl_bytes name)
{
    const uint8_t small = name.len > 0 ? name.ptr[0] | 0x20 : 0;

    return small >= 'a' && small <= 'z' ? small : 0;
}

static struct tl_bytes value_of(const struct values *data, const char *name)
{
    const struct tl_bytes wanted = tl_bytes_str(name);

    for (size_t i = 0; i < data->count; i++)
        if ((data->initial[i] == 0 || data->initial[i] == wanted.ptr[0]) &&
            tl_word_same(data->field[i].name, wanted))
            return data->field[i].value;
    return TL_BYTES_NONE;
}

/* False: there is no room for all of it. */
static bool take(char *out, size_t cap, struct tl_bytes value)
{
    const size_t len = value.len < cap ? value.len : cap - 1u;

    if (value.len > 0)
        (void)memcpy(out, value.ptr, len);
    out[len] = '\0';
    return value.len < cap;
}

/* ---- one person ---- */

#define PLAIN_MAX 400u

/* Letters and digits, small: "12 Elm St." and "12 ELM ST" are one place. */
static size_t plain_of(char out[PLAIN_MAX], const char *text)
{
    size_t len = 0;

    for (; *text != '\0' && len < PLAIN_MAX; text++) {
        unsigned char c = (unsigned char)*text;

        if (c >= 'A' && c <= 'Z')
            out[len++] = (char)(c - 'A' + 'a');
        else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c >= 0x80)
            out[len++] = (char)c;
    }
    return len;
}

#define NAME_WORDS 16u

TL_ORDER(by_hash, struct tl_hash, TL_COMPARE(*a, *b));

/* "Able, Ann" is Ann Able: the words count in any order.  */
static void hash_name(struct tl_work_person *person)
{
    struct tl_hash words[NAME_WORDS];
    char word[sizeof person->name];
    char plain[PLAIN_MAX];
    size_t count = 0;

    for (const char *at = person->name; *at != '\0' && count < NAME_WORDS;) {
        const size_t span = count + 1u < NAME_WORDS ? strcspn(at, " ,-\t") : strlen(at);
        size_t len;

        (void)take(word, sizeof word, tl_bytes(at, span));
        len = plain_of(plain, word);
        if (len > 0)
            tl_hash_domain(&words[count++], "name", tl_bytes(plain, len));
        at += span + (at[span] != '\0');
    }
    if (count > 0) {
        TL_SORT(words, count, by_hash);
        tl_hash_domain(&person->called, "names", tl_bytes(words, count * sizeof words[0]));
    }
    tl_wipe(word, sizeof word);
    tl_wipe(plain, sizeof plain);
}

static struct tl_hash called_of(struct tl_bytes name)
{
    struct tl_work_person person = {.name = ""};
    struct tl_hash called;

    (void)take(person.name, sizeof person.name, name);
    hash_name(&person);
    called = person.called;
    tl_wipe(person.name, sizeof person.name);
    return called;
}

struct tl_hash tl_work_person_called(const char *name)
{
    return called_of(tl_bytes_str(name));
}

/* Accounting systems write a job as "Acme:Warehouse". */
static struct tl_hash family_of(const struct tl_work_person *person, const struct values *data)
{
    const struct tl_bytes parent = value_of(data, TL_FIELD_PARENT_NAME);
    const size_t len = strcspn(person->name, ":");

    if (parent.len > 0)
        return called_of(parent);
    return len > 0 && person->name[len] == ':' ? called_of(tl_bytes(person->name, len))
                                               : person->called;
}

static int32_t born_on(const struct values *data)
{
    static const char *const names[] = {"born", "date_of_birth", "birth_date", "birthdate", "dob"};
    int32_t day;

    for (size_t i = 0; i < TL_COUNT(names); i++)
        if (tl_birth_read(value_of(data, names[i]), &day))
            return day;
    return TL_DATE_NONE;
}

bool tl_identities_differ(const struct tl_identity *a, const struct tl_identity *b)
{
    static const struct tl_hash none = {{0}};

    return (!tl_hash_eq(&a->number, &none) && !tl_hash_eq(&b->number, &none) &&
            !tl_hash_eq(&a->number, &b->number)) ||
           (a->born_on != TL_DATE_NONE && b->born_on != TL_DATE_NONE && a->born_on != b->born_on);
}

/* The consortium's key is made of this hash, so its bytes never change. */
static void hash_number(struct tl_hash *out, const char *number)
{
    static const struct tl_hash none = {{0}};
    struct tl_hasher hasher;
    char plain[PLAIN_MAX];
    const size_t len = plain_of(plain, number);

    if (len > 0) {
        tl_hasher_init(&hasher);
        tl_hasher_u64(&hasher, 0);
        tl_hasher_put(&hasher, tl_bytes(none.b, TL_HASH_BYTES));
        tl_hasher_put(&hasher, tl_bytes(plain, len));
        tl_hasher_done(&hasher, out);
    }
    tl_wipe(plain, sizeof plain);
}

static void take_identity(struct tl_work_person *person, const struct values *data)
{
    static const char *const numbers[] = {"ssn", "social_security_number", "tax_id"};
    char number[64] = "";

    for (size_t i = 0; i < TL_COUNT(numbers) && number[0] == '\0'; i++)
        (void)take(number, sizeof number, value_of(data, numbers[i]));
    hash_name(person);
    person->identity = (struct tl_identity){.born_on = born_on(data)};
    if (!tl_filler_tax_number(tl_bytes_str(number)))
        hash_number(&person->identity.number, number);
    tl_wipe(number, sizeof number);
}

void tl_work_person_address(struct tl_hash *out, const struct tl_work_person *person, bool mail)
{
    const char *const parts[] = {person->street, person->street2, person->postcode,
                                 person->city,   person->state,   person->country};
    struct tl_hasher hasher;
    char plain[PLAIN_MAX];

    tl_hasher_domain(&hasher, "address");
    if (mail) /* where a dot counts */
        tl_hasher_put(&hasher, tl_bytes_str(person->email));
    for (size_t i = 0; !mail && i < TL_COUNT(parts); i++)
        tl_hasher_put(&hasher, tl_bytes(plain, plain_of(plain, parts[i])));
    tl_hasher_done(&hasher, out);
    tl_wipe(plain, sizeof plain);
}

/* ---- fillers ---- */

/* `field` is one of the person's. */
static bool drop_filler(struct tl_work_person *person, char *field)
{
    const struct tl_bytes text = tl_bytes_str(field);

    if (field == person->street && tl_filler_street(text))
        person->filler_street = true;
    else if (field == person->phone && tl_filler_phone(text))
        person->filler_phone = true;
    else if (field == person->email && tl_filler_email(text))
        person->filler_email = true;
    else
        return false;
    field[0] = '\0';
    return true;
}

/* A note can stand in any line, also above a street under another name.  The town stays, because it
 * says which law and hours apply. */
static void heed_notes(struct tl_work_person *person)
{
    person->filler_street = person->filler_street ||
                            tl_filler_note(tl_bytes_str(person->street2)) ||
                            tl_filler_note(tl_bytes_str(person->city));
    if (person->filler_street)
        person->street[0] = person->street2[0] = '\0';
}

void tl_work_person_drop_fillers(struct tl_work_person *person)
{
    person->filler_street = false;
    (void)drop_filler(person, person->street);
    (void)drop_filler(person, person->phone);
    (void)drop_filler(person, person->email);
    heed_notes(person);
}

/* ---- reading ---- */

static void take_name_parts(struct tl_work_person *person, const struct values *data)
{
    char first[90];
    char last[90];

    person->cut = !take(first, sizeof first, value_of(data, "first_name")) || person->cut;
    person->cut = !take(last, sizeof last, value_of(data, "surname")) || person->cut;
    if (last[0] == '\0')
        person->cut = !take(last, sizeof last, value_of(data, "last_name")) || person->cut;
    TL_FORMAT(person->name, "%s%s%s", first, first[0] != '\0' && last[0] != '\0' ? " " : "", last);
    tl_wipe(first, sizeof first);
    tl_wipe(last, sizeof last);
}

static void take_values(struct tl_work_person *person, const struct values *data)
{
    *person = (struct tl_work_person){.name = ""};
    for (size_t i = 0; i < TL_COUNT(fields); i++) {
        char *out = (char *)person + fields[i].at;

        for (size_t n = 0; n < 5 && fields[i].names[n] != NULL && out[0] == '\0'; n++) {
            const bool whole = take(out, fields[i].cap, value_of(data, fields[i].names[n]));

            if (out[0] != '\0' && !drop_filler(person, out))
                person->cut = !whole || person->cut;
        }
    }
    /* The debtor gave the whole address, so a unit under another name is that of the old one. */
    if (person->street2[0] != '\0' && value_of(data, "street" TL_OWN_MARK).len > 0)
        (void)take(person->street2, sizeof person->street2, value_of(data, "street2"));
    heed_notes(person);
    if (person->name[0] == '\0')
        take_name_parts(person, data);
    take_identity(person, data);
    person->family = family_of(person, data);
    if (value_of(data, TL_LABEL_CREDITOR).len > 0)
        person->client = called_of(value_of(data, TL_LABEL_CREDITOR));
    person->more_contacts = value_of(data, TL_FIELD_CONTACTS).len > 0 ||
                            strchr(person->email, '@') != strrchr(person->email, '@');
}

/* An import may have stored more, which must not keep a message from going out. */
static void take_start(char *out, size_t cap, struct tl_bytes value)
{
    size_t len = value.len < cap ? value.len : cap - 1u;

    while (len > 0 && len < value.len && (value.ptr[len] & 0xc0u) == 0x80u)
        len--;
    (void)take(out, cap, tl_bytes(value.ptr, len));
}

/* A part that is too long must not be read as its beginning. */
static void take_itemization(struct tl_stated_itemization *out, const struct values *data)
{
    static const char *const names[TL_STATED_PARTS] = {TL_STATED_FIELD_NAMES};

    for (size_t i = 0; i < TL_STATED_PARTS; i++)
        if (!take(out->part[i], TL_STATED_TEXT, tl_trimmed(value_of(data, names[i]), " ", " ")))
            (void)take(out->part[i], TL_STATED_TEXT, tl_bytes_str("?"));
    if (out->part[TL_STATED_DATE][0] == '\0' && out->part[TL_STATED_BALANCE][0] == '\0' &&
        tl_bytes_eq(value_of(data, TL_FIELD_OPENING), tl_bytes_str(TL_OPENING_UNKNOWN)))
        (void)take(out->part[TL_STATED_TYPE], TL_STATED_TEXT, tl_bytes_str(TL_OPENING_UNKNOWN));
}

void tl_work_person_take(struct tl_work_person *person, const struct tl_personal *data)
{
    struct tl_list list = data->fields;
    struct values values;

    values.count = 0;
    while (values.count < TL_VAULT_FIELDS_MAX &&
           tl_list_next(&list, &tl_personal_field_record, &values.field[values.count])) {
        values.initial[values.count] = initial_of(values.field[values.count].name);
        values.count++;
    }
    take_values(person, &values);
    take_start(person->po_number, sizeof person->po_number, value_of(&values, TL_FIELD_PO_NUMBER));
    take_start(person->description, sizeof person->description,
               value_of(&values, TL_FIELD_DESCRIPTION));
    take_itemization(&person->itemization, &values);
    tl_wipe(values.field, values.count * sizeof values.field[0]); /* the salts */
}

enum tl_status tl_work_person_read(struct tl_work_person *out, struct tl_client *client,
                                   const struct tl_id *case_id, const char *purpose,
                                   struct tl_why *why)
{
    struct tl_vault_query query = {*case_id, tl_bytes_str(purpose)};
    struct tl_personal data;
    enum tl_status status = tl_ask_vault_get(client, &query, &data, why);

    *out = (struct tl_work_person){.identity.born_on = TL_DATE_NONE};
    if (status == TL_OK)
        tl_work_person_take(out, &data);
    return status;
}

const char *tl_work_person_language(const struct tl_work_person *person)
{
    static const char *const names[][2] = {{"es", "es"},      {"spa", "es"},     {"spanish", "es"},
                                           {"español", "es"}, {"espanol", "es"}, {"inglés", "en"},
                                           {"en", "en"},      {"eng", "en"},     {"english", "en"}};
    const struct tl_bytes first = tl_bytes(person->language, strcspn(person->language, "-_("));

    for (size_t i = 0; i < TL_COUNT(names); i++)
        if (tl_word_same(first, tl_bytes_str(names[i][0])))
            return names[i][1];
    return NULL;
}
