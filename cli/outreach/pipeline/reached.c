/* Asks for the permissions of a page of debts, and then for their people. */
#include "reached.h"

#include "people/first_party.h"
#include "private.h"

#include "base/mem.h"
#include "people/joint.h"
#include "records/devices.h"

#include "tl/check.h"

struct tl_permission_when tl_outgoing_when(const struct tl_outgoing *o)
{
    return (struct tl_permission_when){.way = o->request.way,
                                       .day = o->day,
                                       .timed = o->now_s != 0 && o->request.way != TL_WAY_LETTERS,
                                       .time_s = o->now_s};
}

static enum tl_status unless_missing(enum tl_status status, struct tl_why *why)
{
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

enum tl_status tl_outgoing_read_if_any(struct tl_outgoing *o, const struct tl_id *id,
                                       struct tl_work_person *out, struct tl_why *why)
{
    const struct tl_vault_query query = {*id, tl_bytes_str(tl_ways[o->request.way].purpose)};

    return unless_missing(tl_work_debtor_read(out, o->client, &query, 0, why), why);
}

/* The phone number and email address stay: consent and calling hours are on record for those. */
static enum tl_status take_first_party(struct tl_outgoing *o, const struct tl_due *due,
                                       struct tl_work_person *out, struct tl_why *why)
{
    struct tl_work_person first;
    struct tl_id id;
    enum tl_status status;

    if (due->debtor != 0 || o->unlinked ||
        !tl_is_linked(o->records, &due->case_id, due->customer) ||
        !tl_first_party(o->records, o->book, due->customer, &due->case_id, &id))
        return TL_OK;
    status = unless_missing(
        tl_work_person_read(&first, o->client, &id, tl_ways[o->request.way].purpose, why), why);
    if (first.name[0] != '\0' && first.street[0] != '\0' && !out->billed_postal) {
        (void)memcpy(first.phone, out->phone, sizeof first.phone);
        (void)memcpy(first.email, out->email, sizeof first.email);
        (void)memcpy(first.contact, out->contact, sizeof first.contact);
        first.more_contacts = out->more_contacts;
        (void)memcpy(first.language, out->language, sizeof first.language);
        (void)memcpy(first.joint, out->joint, sizeof first.joint);
        (void)memcpy(first.original_creditor, out->original_creditor,
                     sizeof first.original_creditor);
        first.itemization = out->itemization;
        first.client = out->client;
        first.billed = out->billed;
        first.billed_email = out->billed_email;
        first.cut = first.cut || out->cut;
        *out = first;
    } else if (first.name[0] != '\0') {
        (void)memcpy(out->name, first.name, sizeof out->name);
        out->called = first.called;
        out->family = first.family;
    }
    tl_wipe(&first, sizeof first);
    return status;
}

enum tl_status tl_outgoing_complete(struct tl_outgoing *o, const struct tl_due *due,
                                    struct tl_work_person *out, struct tl_why *why)
{
    enum tl_status status;

    tl_former_person_catch_up(out, o->records, due);
    status = take_first_party(o, due, out, why);

    if (tl_ways[o->request.way].address == TL_AT_DEVICE)
        tl_device_find(
            o->records,
            &(struct tl_address_key){
                .case_id = due->case_id,
                .debtor = due->debtor,
                .customer = tl_address_owner(o->records, due->owner, due->debtor, due->customer)},
            tl_ways[o->request.way].use, out->device, sizeof out->device);
    return status;
}

/* ---- a page ---- */

size_t tl_reached_add(struct tl_reached *r, const struct tl_due *due)
{
    r->debt = tl_mem_grow(r->debt, &r->cap, r->count + 1u, sizeof *r->debt);
    r->debt[r->count] = (struct tl_permission_of){.due = due};
    return r->count++;
}

void tl_reached_begin(struct tl_reached *r, struct tl_outgoing *o)
{
    const struct tl_permission_when when = tl_outgoing_when(o);

    r->round = tl_permission_begin(r->debt, r->count, o->client, &when);
}

enum tl_status tl_reached_start(struct tl_reached *r, struct tl_outgoing *o, struct tl_why *why)
{
    const struct tl_bytes purpose = tl_bytes_str(tl_ways[o->request.way].purpose);
    enum tl_status status;

    if (r->round == NULL)
        tl_reached_begin(r, o);
    status = tl_permission_finish(r->round, why);
    if (status != TL_OK)
        return status;
    r->data.method = TL_METHOD_VAULT_GET;
    r->number = tl_mem_new(r->count + 1u, sizeof *r->number);
    for (size_t i = 0; i < r->count; i++)
        if (r->debt[i].permission.allowed)
            r->number[i] = tl_asks_add(&r->data, &tl_vault_query_record,
                                       &(struct tl_vault_query){r->debt[i].due->case_id, purpose});
    tl_asks_start(&r->data, o->client);
    return TL_OK;
}

enum tl_status tl_reached_wait(struct tl_reached *r, struct tl_outgoing *o, struct tl_why *why)
{
    return tl_asks_send(&r->data, o->client, why);
}

enum tl_status tl_reached_person(const struct tl_reached *r, struct tl_outgoing *o, size_t place,
                                 struct tl_work_person *out, struct tl_why *why)
{
    const struct tl_due *due = r->debt[place].due;
    struct tl_personal data;
    enum tl_status status;

    TL_CHECK(r->debt[place].permission.allowed);
    *out = (struct tl_work_person){.name = ""};
    status = tl_asks_take(&r->data, r->number[place], &tl_personal_record, &data, why);
    if ((status == TL_ERR_DENIED || status == TL_ERR_NOT_FOUND) && tl_due_is_off_ledger(due) &&
        tl_former_person_read(out, o->records, due)) {
        *why = (struct tl_why){0};
        return TL_OK;
    }
    if (status != TL_OK)
        return status;
    tl_work_debtor_take(out, &data, due->debtor);
    return tl_outgoing_complete(o, due, out, why);
}

void tl_reached_clear(struct tl_reached *r)
{
    tl_permission_round_free(r->round);
    tl_asks_clear(&r->data);
    tl_mem_free(r->number);
    tl_mem_free(r->debt);
    *r = (struct tl_reached){.count = 0};
}
