/* Keeps each customer's name and address in the vault, for all of that customer's open debts.
 *
 * The records hold keyed hashes of what each case was last given.  So what is unchanged costs no
 * request, and a list does not overwrite a correction until its own address changes. */
#include "plan.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "client/requests.h"
#include "import/own_data.h"
#include "lists/texts.h"
#include "records/customer_keys.h"
#include "records/labels.h"
#include "requests/request.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#define MOVES_NAMED 50u

#define AT(member) offsetof(struct tl_open_customer, member)

/* The vault's names are those that work lists prefer. */
static const struct {
    const char *name;
    size_t at;
    bool postal;
} parts[] = {{"street", AT(street), true},   {"city", AT(city), true},
             {"state", AT(state), true},     {"zip", AT(postcode), true},
             {"country", AT(country), true}, {"email", AT(email), false},
             {"phone", AT(phone), false},    {"language", AT(language), false}};
#define PARTS (sizeof parts / sizeof parts[0])

static const char *part_of(const struct tl_open_customer *customer, size_t part)
{
    const char *text;

    (void)memcpy(&text, (const char *)customer + parts[part].at, sizeof text);
    return text;
}

/* 0: all are empty. */
static int64_t hash_of(const struct tl_reconcile *r, const char *const *texts, size_t count)
{
    return tl_person_hash(r->records, texts, count);
}

static struct tl_list_customer customer_from(const struct tl_reconcile *r,
                                             const struct tl_open_customer *row)
{
    const char *address[PARTS];
    size_t parts_stated = PARTS - 1u;

    for (size_t i = 0; i < PARTS; i++)
        address[i] = part_of(row, i);
    /* A language alone is not an address, so the debt still gets its customer's address. */
    if (address[PARTS - 1u][0] != '\0' && hash_of(r, address, parts_stated) != 0)
        parts_stated++;
    return (struct tl_list_customer){.key = tl_list_customer_key(row),
                                     .row = row,
                                     .name_hash =
                                         hash_of(r, (const char *[]){row->number, row->name}, 2),
                                     .address_hash = hash_of(r, address, parts_stated)};
}

bool tl_list_customer_is_known(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_open_customer *row = &r->list.customers[debt->item->customer];
    const struct tl_stored_person *was = debt->lost ? &debt->given : &debt->stored;

    return (row->name[0] != '\0' &&
            was->name == hash_of(r, (const char *[]){debt->customer, row->name}, 2)) ||
           (was->address != 0 && was->address == customer_from(r, row).address_hash);
}

static int by_key(const void *a, const void *b)
{
    const struct tl_list_customer *x = a;
    const struct tl_list_customer *y = b;

    return strcmp(x->key, y->key);
}

static struct tl_list_customer *find(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer key = {
        .key = debt->item != NULL ? tl_list_customer_key(&r->list.customers[debt->item->customer])
                                  : debt->customer};

    if (debt->item == NULL && (debt->source != NULL || key.key[0] == '\0'))
        return NULL;
    return bsearch(&key, r->customer, r->list.customer_count, sizeof key, by_key);
}

const struct tl_list_customer *tl_list_customer_of(const struct tl_reconcile *r,
                                                   const struct tl_list_debt *debt)
{
    return find(r, debt);
}

/* A new name goes to the debts that are open. */
static bool is_fresher(const struct tl_list_debt *debt, const struct tl_list_debt *than)
{
    return debt->open != than->open ? debt->open : debt->opened_leaf > than->opened_leaf;
}

void tl_list_customers_find(struct tl_reconcile *r)
{
    tl_mem_free(r->customer);
    r->customer = tl_mem_new(r->list.customer_count + 1u, sizeof *r->customer);
    for (size_t i = 0; i < r->list.customer_count; i++)
        r->customer[i] = customer_from(r, &r->list.customers[i]);
    qsort(r->customer, r->list.customer_count, sizeof *r->customer, by_key);
    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        struct tl_list_customer *customer = find(r, debt);

        if (customer == NULL || customer->key[0] == '\0' || debt->erased ||
            debt->stored.name == TL_NAME_FORMER || strcmp(debt->customer, customer->key) != 0)
            continue;
        if (debt->stored.address != 0 &&
            (customer->addressed == NULL ||
             debt->stored.address_run > customer->addressed->stored.address_run))
            customer->addressed = debt;
        if (customer->row->name[0] == '\0' && debt->stored.name != 0 &&
            debt->stored.name != customer->name_hash &&
            (customer->named == NULL || is_fresher(debt, customer->named)))
            customer->named = debt;
    }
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

/* Likewise for a row that has only the customer's number. */
static int64_t name_wanted(const struct tl_list_customer *customer)
{
    return customer->named != NULL ? customer->named->stored.name : customer->name_hash;
}

static bool name_is_due(const struct tl_list_customer *customer, const struct tl_list_debt *debt)
{
    return name_wanted(customer) != 0 && name_wanted(customer) != debt->stored.name;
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

    return customer != NULL && !debt->erased &&
           (name_is_due(customer, debt) || address_is_due(customer, debt));
}

static bool leaves_its_state(const struct tl_reconcile *r, const struct tl_list_customer *customer,
                             const struct tl_list_debt *debt)
{
    char listed[TL_JURISDICTION_TEXT];

    if (!debt->open || debt->erased || !address_is_due(customer, debt) ||
        customer->row->state[0] == '\0')
        return false;
    tl_list_jurisdiction(listed, r, customer);
    return strncmp(listed, "US-", 3) == 0 && strcmp(listed, debt->jurisdiction) != 0;
}

/* A mailing address need not be where the debtor lives, so a person decides.  The next list does
 * not say it again, so it names many customers. */
void tl_list_moves_warn(const struct tl_reconcile *r)
{
    size_t *debts = tl_mem_new(r->list.customer_count + 1u, sizeof *debts);
    size_t customers = 0;

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        const struct tl_list_customer *customer = stays_open(debt) ? find(r, debt) : NULL;

        if (customer != NULL && leaves_its_state(r, customer, debt))
            debts[customer - r->customer]++;
    }
    for (size_t i = 0; i < r->list.customer_count; i++)
        if (debts[i] > 0 && customers++ < MOVES_NAMED)
            tl_warn(tl_workspace_listener(r->ws), "moved",
                    "debts whose new address is outside their jurisdiction: %zu, of '%s'; the old "
                    "place's rules apply until you record the move",
                    debts[i], r->customer[i].key);
    if (customers > MOVES_NAMED)
        tl_warn(tl_workspace_listener(r->ws), "moved", "and debts of %zu more customers",
                customers - MOVES_NAMED);
    tl_mem_free(debts);
}

/* ---- sending ---- */

/* Where a debt's name, or its address, goes. */
struct part_sink {
    struct tl_people *people;
    const struct tl_list_debt *debt;
    bool repeats; /* it is due only because the vault lost it */
};

static void add(const struct part_sink *to, const char *name, struct tl_bytes value)
{
    const struct tl_vault_text text = {tl_bytes_str(name), value};

    if (to->repeats)
        tl_people_repeat(to->people, &to->debt->id, &text);
    else
        tl_people_add(to->people, &to->debt->id, &text);
}

static void add_listed(const struct part_sink *to, const struct tl_open_customer *row)
{
    /* No part of the old address may stay in the new one. */
    const bool had =
        to->debt->stored.address != 0 || (to->debt->given.address != 0 && !to->repeats);
    const bool moves = had && row->street[0] != '\0';

    for (size_t i = 0; i < PARTS; i++)
        if (part_of(row, i)[0] != '\0' || (moves && parts[i].postal))
            add(to, parts[i].name, tl_bytes_str(part_of(row, i)));
}

static const char *as_name(struct tl_bytes field)
{
    return tl_bytes_eq(field, tl_bytes_str("name")) ? "name" : NULL;
}

static const char *as_part(struct tl_bytes field)
{
    for (size_t i = 0; i < PARTS; i++)
        if (tl_bytes_eq(field, tl_bytes_str(parts[i].name)))
            return parts[i].name;
    return NULL;
}

/* Another member has stored a version since the last one that the owner accepted.  The owner's own
 * later versions do not count, because they may have kept that member's fields. */
static bool others_wrote(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    char hex[2u * TL_ID_BYTES + 1u];
    const struct tl_cell id = tl_cell_case(hex, &debt->id);

    return tl_db_number(r->book->db,
                        "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT' AND"
                        " void = 0 AND author <> ? AND leaf > (SELECT coalesce(max(v.leaf), 0) FROM"
                        " review v WHERE v.case_id = ? AND v.type = 'VAULT_PUT' AND v.answer ="
                        " 'accepted')",
                        (const struct tl_cell[]){id, tl_cell_text(r->ws->key.member), id}, 3,
                        1) != 0;
}

static const char *value_of(struct tl_texts **texts, struct tl_list fields, const char *name)
{
    struct tl_personal_field field;

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (field.value.len > 0 && tl_bytes_eq(field.name, tl_bytes_str(name)))
            return tl_texts_copy(texts, (const char *)field.value.ptr, field.value.len);
    return "";
}

/* The vault still has the name, or the address, that the owner gave it. */
static bool is_as_given(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                        struct tl_list fields, bool name)
{
    struct tl_texts *texts = NULL;
    struct tl_open_customer row = {.number = value_of(&texts, fields, TL_LABEL_CUSTOMER),
                                   .name = value_of(&texts, fields, "name")};
    struct tl_list_customer now;

    for (size_t i = 0; i < PARTS; i++) {
        const char *text = value_of(&texts, fields, parts[i].name);

        (void)memcpy((char *)&row + parts[i].at, &text, sizeof text);
    }
    now = customer_from(r, &row);
    tl_texts_free(texts);
    return name ? now.name_hash == debt->stored.name : now.address_hash == debt->stored.address;
}

/* Copies the fields that `wanted` has a name for, unless another member may have written them. */
static enum tl_status add_known(struct tl_reconcile *r, const struct part_sink *to,
                                const struct tl_list_debt *from,
                                const char *(*wanted)(struct tl_bytes field), bool *withheld,
                                struct tl_why *why)
{
    const struct tl_vault_query query = {from->id, tl_bytes_str("import")};
    struct tl_personal known;
    struct tl_personal_field field;
    const enum tl_status status = tl_ask_vault_get(r->ws->client, &query, &known, why);

    *withheld = status == TL_OK && others_wrote(r, from) &&
                !is_as_given(r, from, known.fields, wanted == as_name);
    while (status == TL_OK && !*withheld &&
           tl_list_next(&known.fields, &tl_personal_field_record, &field))
        if (wanted(field.name) != NULL)
            add(to, wanted(field.name), field.value);
    if (status == TL_ERR_NOT_FOUND)
        why->field = "customers";
    return tl_why_wrap(why, status, "cannot read a customer's details from the vault");
}

static void find_corrected(struct tl_reconcile *r)
{
    struct tl_json *times = tl_request_corrections(r->records);
    int64_t *newest = tl_mem_new(r->list.customer_count + 1u, sizeof *newest);

    for (size_t i = 0; i < r->debts && times != NULL; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        struct tl_list_customer *customer = find(r, debt);
        char hex[2u * TL_ID_BYTES + 1u];
        int64_t time_s;

        tl_hex(hex, tl_bytes(debt->id.b, TL_ID_BYTES));
        if (customer == NULL || debt->erased || debt->lost || debt->stored.name == TL_NAME_FORMER ||
            strcmp(debt->customer, customer->key) != 0 ||
            !tl_json_number(tl_json_get(times, hex), &time_s) ||
            time_s < newest[customer - r->customer])
            continue;
        newest[customer - r->customer] = time_s;
        customer->corrected = debt;
    }
    tl_mem_free(newest);
    tl_json_free(times);
}

static bool is_joint(struct tl_bytes field)
{
    return field.len > 5 && memcmp(field.ptr, "joint", 5) == 0;
}

/* A new invoice must not bring back the address that the debtor has replaced. */
static enum tl_status add_debtors_own(struct tl_reconcile *r, struct tl_people *people,
                                      struct tl_list_debt *debt, struct tl_why *why)
{
    const struct tl_list_debt *from = find(r, debt)->corrected;
    struct tl_personal_field field;
    struct tl_personal known;
    enum tl_status status;

    if (from == NULL || (debt->stored.name != 0 && debt->stored.name != TL_NAME_FORMER) ||
        debt->stored.address != 0)
        return TL_OK;
    debt->own_withheld = others_wrote(r, from);
    if (debt->own_withheld)
        return TL_OK;
    status = tl_ask_vault_get(
        r->ws->client, &(struct tl_vault_query){from->id, tl_bytes_str("import")}, &known, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read a customer's details from the vault");
    for (struct tl_list left = known.fields;
         tl_list_next(&left, &tl_personal_field_record, &field);)
        if (tl_own_data_has(known.fields, field.name) && !is_joint(field.name))
            tl_people_add(people, &debt->id, &(struct tl_vault_text){field.name, field.value});
    return TL_OK;
}

static enum tl_status gather(struct tl_reconcile *r, struct tl_people *people,
                             struct tl_list_debt *debt, struct tl_why *why)
{
    const struct tl_list_customer *customer = find(r, debt);
    const struct tl_open_customer *row = customer->row;
    const struct part_sink name = {people, debt, name_wanted(customer) == debt->given.name};
    const struct part_sink address = {people, debt,
                                      address_wanted(customer) == debt->given.address};
    enum tl_status status = TL_OK;

    if (debt->stored.name == TL_NAME_FORMER)
        tl_people_renew(people, &debt->id);
    if (name_is_due(customer, debt) && customer->named != NULL)
        status = add_known(r, &name, customer->named, as_name, &debt->name_withheld, why);
    if (name_is_due(customer, debt) && row->name[0] != '\0')
        add(&name, "name", tl_bytes_str(row->name));
    if (name_is_due(customer, debt) && row->number[0] != '\0')
        add(&name, TL_LABEL_CUSTOMER, tl_bytes_str(row->number));
    if (status != TL_OK || !address_is_due(customer, debt))
        return status;
    if (customer->address_hash == 0)
        return add_known(r, &address, customer->addressed, as_part, &debt->address_withheld, why);
    add_listed(&address, row);
    return TL_OK;
}

/* It orders one customer's addresses, also those of single invoices, which are in no run. */
static int64_t address_turn(const struct tl_reconcile *r, const struct tl_list_customer *customer)
{
    const int64_t last = customer->addressed != NULL ? customer->addressed->stored.address_run : 0;

    return r->run.number > last ? r->run.number : last + 1;
}

static void note_stored(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer *customer = find(r, debt);
    const bool moved = address_is_due(customer, debt) && !debt->address_withheld;
    const bool had_name = debt->stored.name != 0 && debt->stored.name != TL_NAME_FORMER;
    const int64_t old_name = had_name ? debt->stored.name : customer->name_hash;
    char hex[2u * TL_ID_BYTES + 1u];
    const struct tl_cell cells[] = {
        tl_cell_case(hex, &debt->id),
        tl_cell_int(debt->name_withheld ? old_name : name_wanted(customer)),
        tl_cell_int(moved ? address_wanted(customer) : debt->stored.address),
        tl_cell_int(moved ? address_turn(r, customer) : debt->stored.address_run)};

    tl_db_put(r->records->db,
              "INSERT INTO list_case VALUES (?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET"
              " name_hash = excluded.name_hash, address_hash = excluded.address_hash,"
              " address_run = excluded.address_run",
              cells, 4);
}

static void warn_of_withheld(const struct tl_reconcile *r)
{
    const char *example = NULL;
    size_t count = 0;

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];

        if ((debt->name_withheld || debt->address_withheld || debt->own_withheld) && count++ == 0)
            example = debt->item != NULL ? debt->item->number : debt->number;
    }
    if (count > 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "debts that did not get their customer's name or address, because another member "
                "changed the personal data: %zu, such as %s; review that change, "
                "and give these debts the right details",
                count, example);
}

enum tl_status tl_list_people_send(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_people people = {0};
    enum tl_status status = TL_OK;

    find_corrected(r);
    for (size_t i = 0; i < r->debts && status == TL_OK; i++) {
        if (!tl_list_person_is_due(r, &r->debt[i]))
            continue;
        status = gather(r, &people, &r->debt[i], why);
        if (status == TL_OK)
            status = add_debtors_own(r, &people, &r->debt[i], why);
    }
    if (status == TL_OK)
        status = tl_people_send(&people, r->ws->client, &r->people, why);
    tl_people_free(&people);
    if (status != TL_OK)
        return status;
    warn_of_withheld(r);
    tl_db_begin(r->records->db);
    for (size_t i = 0; i < r->debts; i++)
        if (tl_list_person_is_due(r, &r->debt[i]))
            note_stored(r, &r->debt[i]);
    if (!r->single)
        tl_db_script(r->records->db,
                     "UPDATE list_case SET name_hash = 0, address_hash = 0 WHERE case_id IN"
                     " (SELECT case_id FROM label WHERE sealed IS NULL)");
    return tl_records_commit(r->records->db, why);
}
