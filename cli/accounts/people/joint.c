/* Reads one of a debt's debtors as messages reach them, and the names of the others. */
#include "joint.h"

#include "base/mem.h"
#include "base/words.h"
#include "client/requests.h"
#include "records/billed_to.h"

#include "tl/hash.h"

static const char *const prefixes[TL_DEBTORS_MAX] = {"", "joint_", "joint2_", "joint3_"};

const char *tl_work_debtor_prefix(uint8_t debtor)
{
    return prefixes[debtor];
}

/* The fields with the prefix are read as if they had none. */
static void take_prefixed(struct tl_work_person *out, const struct tl_personal *data,
                          const char *start)
{
    const struct tl_bytes prefix = tl_bytes_str(start);
    const size_t cap = data->fields.raw.len + 1u;
    uint8_t *memory = tl_mem_new(cap, 1);
    struct tl_buf buf = tl_buf(memory, cap);
    struct tl_personal theirs = *data;
    struct tl_list fields = data->fields;
    struct tl_personal_field field;

    theirs.fields = (struct tl_list){TL_BYTES_NONE, 0};
    while (tl_list_next(&fields, &tl_personal_field_record, &field)) {
        if (field.name.len <= prefix.len ||
            !tl_word_same(tl_bytes(field.name.ptr, prefix.len), prefix))
            continue;
        field.name = tl_bytes(field.name.ptr + prefix.len, field.name.len - prefix.len);
        tl_list_add(&theirs.fields, &buf, &tl_personal_field_record, &field);
    }
    tl_work_person_take(out, &theirs);
    tl_mem_free_wiped(memory, cap);
}

#define COPY(to, from, field) (void)memcpy((to)->field, (from)->field, sizeof(to)->field)

static void take_postal(struct tl_work_person *to, const struct tl_work_person *from)
{
    COPY(to, from, street);
    COPY(to, from, street2);
    COPY(to, from, postcode);
    COPY(to, from, city);
    COPY(to, from, state);
    COPY(to, from, country);
    to->filler_street = from->filler_street;
    to->cut = to->cut || from->cut;
}

static void share_with_first(struct tl_work_person *joint, const struct tl_work_person *first)
{
    COPY(joint, first, original_creditor);
    joint->itemization = first->itemization;
    joint->client = first->client;
    if (joint->street[0] == '\0' && !joint->filler_street)
        take_postal(joint, first);
}

static bool has_field(struct tl_list fields, const char *start)
{
    const struct tl_bytes stem = tl_bytes_str(start);
    struct tl_personal_field field;

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (field.name.len >= stem.len && tl_word_same(tl_bytes(field.name.ptr, stem.len), stem))
            return true;
    return false;
}

/* An import may give the addresses without naming their party. */
static void hash_billed(struct tl_work_person *out, const struct tl_work_person *party,
                        struct tl_list fields)
{
    struct tl_personal_field field;

    if (out->billed_email || out->billed_postal)
        tl_work_person_address(&out->billed, party, out->billed_email);
    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (field.value.len > 0 && tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_BILLED_TO)))
            tl_hash_domain(&out->billed, "billed to", field.value);
}

/* What tells who the debtor is stays the customer's. */
static void take_billed(struct tl_work_person *out, const struct tl_personal *data)
{
    struct tl_work_person party;

    take_prefixed(&party, data, TL_BILLED_PREFIX);
    out->billed_email = strchr(party.email, '@') != NULL;
    out->billed_postal = party.street[0] != '\0';
    if (out->billed_email) {
        COPY(out, &party, email);
        COPY(out, &party, contact);
        out->more_contacts = party.more_contacts;
        out->cut = out->cut || party.cut;
    }
    if (out->billed_postal)
        take_postal(out, &party);
    hash_billed(out, &party, data->fields);
    tl_wipe(&party, sizeof party);
}

static void take_joint(struct tl_work_person *out, const struct tl_personal *data, uint8_t debtor)
{
    struct tl_work_person all[TL_DEBTORS_MAX];

    tl_work_person_take(&all[0], data);
    for (uint8_t i = 1; i < TL_DEBTORS_MAX; i++)
        take_prefixed(&all[i], data, prefixes[i]);
    *out = all[debtor];
    if (debtor != 0)
        share_with_first(out, &all[0]);
    for (uint8_t i = 0; i < TL_DEBTORS_MAX; i++) {
        const size_t len = strlen(out->joint);

        if (i != debtor && all[i].name[0] != '\0')
            TL_FORMAT_INTO(out->joint + len, sizeof out->joint - len, "%s%.199s",
                           len > 0 ? "; " : "", all[i].name);
    }
    tl_wipe(all, sizeof all);
}

void tl_work_debtor_take(struct tl_work_person *out, const struct tl_personal *data, uint8_t debtor)
{
    if (debtor != 0 || has_field(data->fields, "joint"))
        take_joint(out, data, debtor);
    else
        tl_work_person_take(out, data);
    if (debtor == 0 && has_field(data->fields, TL_FIELD_BILLED_TO))
        take_billed(out, data);
}

enum tl_status tl_work_debtor_read(struct tl_work_person *out, struct tl_client *client,
                                   const struct tl_vault_query *query, uint8_t debtor,
                                   struct tl_why *why)
{
    struct tl_personal data;
    const enum tl_status status = tl_ask_vault_get(client, query, &data, why);

    *out = (struct tl_work_person){.name = ""};
    if (status == TL_OK)
        tl_work_debtor_take(out, &data, debtor);
    return status;
}
