/* Finds the customers of a list, and which debts lack their name and address.
 *
 * Beside the customers' records (records.c), the member's records hold keyed hashes of what a list
 * last said for each case.  They tell a renamed customer from another, and a repeated invoice from
 * a changed one. */
#include "plan.h"

#include "base/mem.h"
#include "base/tell.h"

static struct tl_list_customer customer_from(const struct tl_reconcile *r,
                                             const struct tl_open_customer *row)
{
    const char *const address[TL_LISTED_ADDRESS_TEXTS] = {row->street,   row->city,    row->state,
                                                          row->postcode, row->country, row->email,
                                                          row->phone,    row->language};
    const int64_t name = tl_person_hash(r->records, (const char *[]){row->number, row->name}, 2);

    return (struct tl_list_customer){.key = tl_list_customer_key(row),
                                     .row = row,
                                     .name_hash = name,
                                     .name_wanted = name,
                                     .address_hash = tl_listed_address_hash(r->records, address),
                                     .state = row->state,
                                     .postcode = row->postcode,
                                     .country = row->country};
}

struct tl_hash tl_list_subject(const struct tl_reconcile *r,
                               const struct tl_list_customer *customer)
{
    struct tl_hash subject;

    tl_map_commit(&subject, tl_bytes(r->map->salt, r->map->salt_len), "subject",
                  tl_bytes_str(customer->key));
    return subject;
}

TL_ORDER(by_key, struct tl_list_customer, TL_ASC(key));

static struct tl_list_customer *find(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer key = {
        .key = debt->item != NULL ? tl_list_customer_key(&r->list.customers[debt->item->customer])
                                  : debt->customer};

    if (debt->item == NULL && (debt->source != NULL || key.key[0] == '\0'))
        return NULL;
    return TL_FIND(r->customer, r->list.customer_count, by_key, &key);
}

/* A customer that got a new number has left the old one, and did not have the new one before. */
bool tl_list_has_both_customers(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer former = {.key = debt->customer};
    const struct tl_list_customer *customer = find(r, debt);

    if (debt->source == NULL &&
        TL_FIND(r->customer, r->list.customer_count, by_key, &former) != NULL)
        return true;
    return customer->named && debt->stored.address != 0 && customer->address_hash != 0;
}

const struct tl_list_customer *tl_list_customer_of(const struct tl_reconcile *r,
                                                   const struct tl_list_debt *debt)
{
    return find(r, debt);
}

struct tl_list_customer *tl_list_any_customer_of(const struct tl_reconcile *r,
                                                 const struct tl_list_debt *debt)
{
    const struct tl_list_customer key = {.key = debt->customer};
    struct tl_list_customer *listed = find(r, debt);

    if (listed != NULL || debt->source != NULL)
        return listed;
    return TL_FIND(r->customer + r->list.customer_count, r->list.unlisted_count, by_key, &key);
}

void tl_list_customers_recall(struct tl_reconcile *r)
{
    for (size_t i = 0; i < r->list.customer_count + r->list.unlisted_count; i++) {
        r->customer[i].addressed = NULL;
        r->customer[i].named = false;
    }
    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        struct tl_list_customer *customer = tl_list_any_customer_of(r, debt);

        if (customer == NULL || customer->key[0] == '\0' || debt->erased ||
            debt->stored.name == TL_NAME_FORMER || strcmp(debt->customer, customer->key) != 0)
            continue;
        if (debt->stored.address != 0 &&
            (customer->addressed == NULL ||
             debt->stored.address_run > customer->addressed->stored.address_run))
            customer->addressed = debt;
        customer->named =
            customer->named || (debt->open && debt->stored.name == customer->name_hash);
    }
}

void tl_list_customers_find(struct tl_reconcile *r)
{
    const struct tl_open_list *list = &r->list;
    struct tl_list_customer *unlisted;

    tl_mem_free(r->customer);
    r->customer = tl_mem_new(list->customer_count + list->unlisted_count + 1u, sizeof *r->customer);
    unlisted = r->customer + list->customer_count;
    for (size_t i = 0; i < list->customer_count; i++)
        r->customer[i] = customer_from(r, &list->customers[i]);
    for (size_t i = 0; i < list->unlisted_count; i++) {
        unlisted[i] = customer_from(r, &list->unlisted[i]);
        unlisted[i].unlisted = true;
    }
    TL_SORT(r->customer, list->customer_count, by_key);
    TL_SORT(unlisted, list->unlisted_count, by_key);
    tl_list_customers_recall(r);
}

/* ---- what is due ---- */

/* A debt of a list without addresses gets the one that its customer's other debts have. */
static int64_t address_wanted(const struct tl_list_customer *customer)
{
    if (customer->address_hash != 0 || customer->addressed == NULL)
        return customer->address_hash;
    return customer->addressed->stored.address;
}

static bool address_is_due(const struct tl_list_customer *customer, const struct tl_list_debt *debt)
{
    return address_wanted(customer) != 0 && address_wanted(customer) != debt->stored.address;
}

struct tl_list_news tl_list_news_for(const struct tl_list_customer *customer,
                                     const struct tl_list_debt *debt)
{
    const struct tl_stored_person *was = debt->lost ? &debt->given : &debt->stored;
    const int64_t address = address_wanted(customer);

    return (struct tl_list_news){customer->name_wanted != 0 && customer->name_wanted != was->name,
                                 address != 0 && address != was->address};
}

static bool stays_open(const struct tl_list_debt *debt)
{
    const struct tl_difference *d = &debt->difference;

    if (debt->item != NULL)
        return tl_list_debt_is_named(debt) &&
               (d->kind != TL_CHANGE_NEW || debt->fault == NULL || debt->flagged);
    return debt->open && d->kind != TL_CHANGE_OUTSIDE &&
           (tl_list_debt_is_blocked(debt) || d->net_minor + d->change_minor != 0);
}

bool tl_list_person_is_due(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer *customer = stays_open(debt) ? find(r, debt) : NULL;
    struct tl_list_news news;

    if (customer == NULL || debt->erased || tl_list_customer_waits(r, customer))
        return false;
    news = tl_list_news_for(customer, debt);
    /* Without the record, the name that a row lacks is not known. */
    if (!r->has_records)
        return (news.name && (customer->row->name[0] != '\0' || debt->stored.name == 0)) ||
               news.address;
    if (debt->copy.state == TL_COPY_APART)
        return news.name && customer->row->name[0] != '\0';
    return news.name || news.address || debt->lost || debt->renamed ||
           (customer->key[0] != '\0' && debt->copy.revision < customer->revision);
}

const struct tl_list_customer *tl_list_new_address_of(const struct tl_reconcile *r,
                                                      const struct tl_list_debt *debt)
{
    const struct tl_list_customer *customer = tl_list_person_is_due(r, debt) ? find(r, debt) : NULL;

    return customer != NULL && address_is_due(customer, debt) ? customer : NULL;
}

/* ---- what the list said ---- */

/* It orders one customer's addresses, also those of single invoices, which are in no run. */
static int64_t address_turn(const struct tl_reconcile *r, const struct tl_list_customer *customer)
{
    const int64_t last = customer->addressed != NULL ? customer->addressed->stored.address_run : 0;

    return r->run.number > last ? r->run.number : last + 1;
}

static void note_stored(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer *customer = find(r, debt);
    const bool moved = address_is_due(customer, debt);

    tl_db_put(r->records->db,
              "INSERT INTO list_case VALUES (?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET"
              " name_hash = excluded.name_hash, address_hash = excluded.address_hash,"
              " address_run = excluded.address_run",
              TL_VALUES(TL_ID_TEXT(&debt->id), customer->name_wanted,
                        moved ? address_wanted(customer) : debt->stored.address,
                        moved ? address_turn(r, customer) : debt->stored.address_run));
}

enum tl_status tl_list_people_note(struct tl_reconcile *r, struct tl_why *why)
{
    tl_db_begin(r->records->db);
    for (size_t i = 0; i < r->debts; i++)
        if (tl_list_person_is_due(r, &r->debt[i]))
            note_stored(r, &r->debt[i]);
    if (!tl_list_is_partial(r))
        tl_db_script(r->records->db,
                     "UPDATE list_case SET name_hash = 0, address_hash = 0 WHERE case_id IN"
                     " (SELECT case_id FROM label WHERE sealed IS NULL)");
    return tl_records_commit(r->records->db, why);
}
