/* A customer's one name and address, from the vault. */
#include "details.h"
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "people/first_party.h"
#include "people/person.h"
#include "workspace/inside.h"

#include "tl/file.h"

/* Each try is a logged read. */
#define TRIES 8u

/* Open cases first, as an ended one may have lost its data; then the newest. */
TL_POINTER_ORDER(by_preference, struct tl_case, TL_COMPARE(tl_case_ended(a), tl_case_ended(b)),
                 TL_DESC(opened_leaf));

static const char *between(const char *before, const char *mark, const char *after)
{
    return before[0] != '\0' && after[0] != '\0' ? mark : "";
}

static void set_person(struct tl_json *row, const struct tl_work_person *p)
{
    char region[sizeof p->state + sizeof p->postcode];
    char city[sizeof p->city + sizeof region + 2u];

    TL_FORMAT(region, "%s%s%s", p->state, between(p->state, " ", p->postcode), p->postcode);
    TL_FORMAT(city, "%s%s%s", p->city, between(p->city, ", ", region), region);
    TL_SET(row, TL_FILLED("name", p->name), TL_FILLED("street", p->street),
           TL_FILLED("locality", city), TL_FILLED("country", p->country),
           TL_FILLED("phone", p->phone), TL_FILLED("email", p->email));
    tl_wipe(region, sizeof region);
    tl_wipe(city, sizeof city);
}

#define TAKE(MEMBER, FIELD)                                                                        \
    TL_FORMAT_INTO(person->MEMBER, sizeof person->MEMBER, "%s", tl_draft_text(&d, FIELD))

/* A paid invoice keeps the details that it had last. */
static void catch_up(struct tl_records *records, const struct tl_id *id,
                     struct tl_work_person *person)
{
    struct tl_customer_copy copy;
    struct tl_customer_draft d;

    copy = tl_customer_copy_of(records, id);
    tl_draft_open(&d, records, &copy.customer);
    if (copy.state == TL_COPY_KNOWN && d.record.stored && copy.revision < d.record.revision) {
        TAKE(name, "name");
        TAKE(street, "street");
        TAKE(city, "city");
        TAKE(state, "state");
        TAKE(postcode, "zip");
        TAKE(country, "country");
        TAKE(phone, "phone");
        TAKE(email, "email");
        tl_work_person_drop_fillers(person);
    }
    tl_draft_fini(&d);
}

/* The first party's cases, then those that a link brought. */
static enum tl_status put_in_order(struct tl_workspace *ws, const struct tl_customer *customer,
                                   const struct tl_case **order, struct tl_why *why)
{
    struct tl_records *records;
    size_t own = 0;
    size_t linked = customer->count;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < customer->count; i++) {
        const struct tl_case *c = &customer->item[i].c;

        order[tl_is_linked(records, &c->id, customer->number) ? --linked : own++] = c;
    }
    TL_SORT(order, own, by_preference);
    TL_SORT(order + own, customer->count - own, by_preference);
    return tl_db_status(records->db, why);
}

enum tl_status tl_customer_address(struct tl_workspace *ws, struct tl_casebook *book,
                                   const struct tl_customer *customer, const char *purpose,
                                   struct tl_json *row, struct tl_why *why)
{
    const struct tl_case **order = tl_mem_new(customer->count + 1u, sizeof(const struct tl_case *));
    struct tl_work_person person[2] = {{.name = ""}, {.name = ""}}; /* the best, the last */
    struct tl_why cause = {0};
    enum tl_status status = put_in_order(ws, customer, order, &cause);
    bool found = false;

    for (size_t i = 0;
         status == TL_OK && i < customer->count && i < TRIES && person[0].street[0] == '\0'; i++) {
        cause = (struct tl_why){0};
        status = tl_work_person_read(&person[1], book->client, &order[i]->id, purpose, &cause);
        if (status == TL_OK)
            catch_up(&ws->records, &order[i]->id, &person[1]);
        if (status == TL_OK && (!found || person[1].street[0] != '\0'))
            person[0] = person[1];
        found = found || status == TL_OK;
        if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
            break;
        status = TL_OK;
    }
    set_person(row, &person[0]);
    if (person[0].cut)
        tl_warn(tl_client_listener(book->client), NULL,
                "the name or address is too long, and is cut");
    tl_wipe(person, sizeof person);
    tl_mem_free((void *)order);
    if (status != TL_OK)
        return tl_why_set(why, status, "cannot read the customer's address: %s", cause.text);
    if (!found)
        tl_inform(tl_client_listener(book->client), NULL, "the name and address are left out: %s",
                  cause.text);
    return TL_OK;
}
