/* Asks for the permissions of a page of debts, and then for their people. */
#include "reached.h"

#include "joint.h"
#include "outgoing.h"

#include "base/mem.h"

#include "tl/check.h"

size_t tl_reached_add(struct tl_reached *r, const struct tl_due *due)
{
    r->debt = tl_mem_grow(r->debt, &r->cap, r->count + 1u, sizeof *r->debt);
    r->debt[r->count] = (struct tl_permission_of){.due = due};
    return r->count++;
}

enum tl_status tl_reached_ask(struct tl_reached *r, struct tl_outgoing *o, struct tl_why *why)
{
    const struct tl_bytes purpose = tl_bytes_str(tl_ways[o->request.way].purpose);
    const struct tl_permission_when when = tl_outgoing_when(o);
    const enum tl_status status = tl_permission_ask_each(r->debt, r->count, o->client, &when, why);

    if (status != TL_OK)
        return status;
    r->data.method = TL_METHOD_VAULT_GET;
    r->number = tl_mem_new(r->count + 1u, sizeof *r->number);
    for (size_t i = 0; i < r->count; i++)
        if (r->debt[i].permission.allowed)
            r->number[i] = tl_asks_add(&r->data, &tl_vault_query_record,
                                       &(struct tl_vault_query){r->debt[i].due->case_id, purpose});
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
    if (status != TL_OK)
        return status;
    tl_work_debtor_take(out, &data, due->debtor);
    return tl_outgoing_first_party(o, due, out, why);
}

void tl_reached_clear(struct tl_reached *r)
{
    tl_asks_clear(&r->data);
    tl_mem_free(r->number);
    tl_mem_free(r->debt);
    *r = (struct tl_reached){.count = 0};
}
