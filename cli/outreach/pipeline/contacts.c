/* Reads a debt's contacts from the vault, and keeps them to the stop list. */
#include "contacts.h"

#include "base/email_address.h"
#include "base/fillers.h"
#include "client/requests.h"
#include "customer/details.h"
#include "people/joint.h"
#include "records/billed_to.h"

#include "tl/file.h"

static bool has_several(const struct tl_outgoing *o, const struct tl_due *due,
                        const struct tl_work_person *person)
{
    return o->request.way == TL_WAY_EMAIL && due->business && due->debtor == 0 &&
           person->more_contacts;
}

static bool is_open(struct tl_outgoing *o, const char *email)
{
    const struct tl_alias alias = tl_address_alias(o->records, email);

    return email[0] != '\0' && !tl_filler_email(tl_email_first(email)) &&
           (!o->obeys_stops ||
            tl_address_stopped(o->records, &alias, TL_WAY_EMAIL) == TL_STOP_NONE);
}

/* The customer's other contacts get nothing about a debt that was billed to somebody else. */
static void take_billed_contacts(struct tl_json *details, const struct tl_work_person *person,
                                 struct tl_list fields)
{
    struct tl_personal_field field;

    tl_json_set_str(details, "email", person->email);
    tl_json_set_str(details, TL_FIELD_CONTACTS, "");
    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (tl_bytes_eq(field.name, tl_bytes_str(TL_BILLED_PREFIX TL_FIELD_CONTACTS)))
            tl_json_set(details, TL_FIELD_CONTACTS, tl_json_text(field.value));
    (void)tl_details_split_email(details);
}

struct tl_json *tl_reached_details(const struct tl_personal *data,
                                   const struct tl_work_person *person)
{
    struct tl_json *details = tl_details_of_vault(data, person, true);

    if (person->billed_email)
        take_billed_contacts(details, person, data->fields);
    return details;
}

static enum tl_status read_all(struct tl_outgoing *o, const struct tl_due *due,
                               struct tl_contact_list *out, struct tl_why *why)
{
    const struct tl_vault_query query = {due->case_id, tl_bytes_str(tl_ways[TL_WAY_EMAIL].purpose)};
    struct tl_work_person person;
    struct tl_personal data;
    struct tl_json *details;
    const enum tl_status status = tl_ask_vault_get(o->client, &query, &data, why);

    out->count = 0;
    if (status != TL_OK)
        return status;
    tl_work_debtor_take(&person, &data, 0);
    details = tl_reached_details(&data, &person);
    tl_details_contacts(details, out);
    tl_json_free(details);
    tl_wipe(&person, sizeof person);
    return TL_OK;
}

static enum tl_status read_open(struct tl_outgoing *o, const struct tl_due *due, bool escalated,
                                struct tl_contact_list *out, struct tl_why *why)
{
    const enum tl_status status = read_all(o, due, out, why);
    size_t kept = 0;

    for (size_t i = 0; i < out->count; i++)
        if ((escalated || out->at[i].role != TL_WRITE_ESCALATION) &&
            tl_email_is_address(out->at[i].email) && is_open(o, out->at[i].email) &&
            tl_outgoing_doubt(o, due, out->at[i].email) == TL_DELAY_OTHER)
            out->at[kept++] = out->at[i];
    out->count = kept;
    return status;
}

static void take_contact(struct tl_work_person *person, const struct tl_contact_person *contact)
{
    (void)memcpy(person->email, contact->email, sizeof person->email);
    (void)memcpy(person->contact, contact->name, sizeof person->contact);
}

enum tl_status tl_outgoing_find_contact(struct tl_outgoing *o, const struct tl_due *due,
                                        const struct tl_alias *address,
                                        struct tl_work_person *person, struct tl_why *why)
{
    struct tl_contact_list list;
    enum tl_status status;

    if (!has_several(o, due, person) || address->text[0] == '\0')
        return TL_OK;
    status = read_all(o, due, &list, why);
    for (size_t i = 0; i < list.count; i++)
        if (strcmp(tl_address_alias(o->records, list.at[i].email).text, address->text) == 0)
            take_contact(person, &list.at[i]);
    tl_wipe(&list, sizeof list);
    return status;
}

enum tl_status tl_outgoing_choose_contact(struct tl_outgoing *o, const struct tl_due *due,
                                          struct tl_work_person *person, struct tl_why *why)
{
    struct tl_contact_list list;
    size_t best = 0;
    enum tl_status status;

    if (!has_several(o, due, person) || is_open(o, person->email))
        return TL_OK;
    status = read_open(o, due, false, &list, why);
    for (size_t i = 1; i < list.count; i++)
        best = list.at[i].role < list.at[best].role ? i : best;
    if (list.count > 0)
        take_contact(person, &list.at[best]);
    tl_wipe(&list, sizeof list);
    return status;
}

enum tl_status tl_outgoing_other_contacts(struct tl_outgoing *o, const struct tl_due *due,
                                          const struct tl_work_person *person, bool escalated,
                                          struct tl_contact_list *out, struct tl_why *why)
{
    const struct tl_alias own = tl_address_alias(o->records, person->email);
    size_t kept = 0;
    enum tl_status status = TL_OK;

    out->count = 0;
    if (has_several(o, due, person))
        status = read_open(o, due, escalated, out, why);
    for (size_t i = 0; i < out->count; i++)
        if (strcmp(tl_address_alias(o->records, out->at[i].email).text, own.text) != 0)
            out->at[kept++] = out->at[i];
    out->count = kept;
    return status;
}
