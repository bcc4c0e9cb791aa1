/* Gathers the signs of each row whose number is known, and acts on the verdict
 * (import/row_match.h).
 *
 * A row that uses a number again opens a case of its own, and the earlier one keeps its number and
 * its history.  A row that would replace a person waits for consent, and so do the other rows of a
 * customer whose number now stands for somebody else. */
#include "plan.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "client/vault_read.h"
#include "customer/details.h"
#include "mapping/identity_columns.h"
#include "workspace/follow.h"

#include "tl/file.h"

static void debtor_set(struct tl_row_debtor *debtor, const char *field, const char *text)
{
    tl_row_debtor_take(debtor, tl_bytes_str(field), tl_bytes_str(text));
}

/* `item` may be NULL. */
static struct tl_row_debtor debtor_of_row(const struct tl_open_customer *row,
                                          const struct tl_open_item *item)
{
    const char *const texts[][2] = {{"name", row->name},
                                    {"street", row->street},
                                    {"zip", row->postcode},
                                    {"email", row->email},
                                    {"phone", row->phone}};
    const char *const *const identities[] = {item != NULL ? item->identity : NULL, row->identity};
    struct tl_row_debtor debtor = {.name = ""};

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        debtor_set(&debtor, texts[i][0], texts[i][1]);
    for (size_t i = 0; i < TL_COUNT(identities); i++)
        for (size_t part = 0; part < TL_IDENTITY_PARTS && identities[i] != NULL; part++)
            debtor_set(&debtor, tl_identity_fields[part], identities[i][part]);
    return debtor;
}

/* ---- a row and its debt ---- */

/* A debt that a list has closed ended with that list, and one that was paid with its payment. */
struct tl_row_days tl_list_days_of(const struct tl_case *c)
{
    struct tl_row_days days = {c->opened_on, c->list_begun ? c->list_due_on : c->due_on,
                               TL_DATE_NONE};
    struct tl_listing listing;
    int32_t last_on = c->paid_on;

    if (!tl_case_ended(c))
        return days;
    tl_listing_read(&listing, c);
    if (last_on == TL_DATE_NONE || c->unexplained_minor != 0)
        last_on = listing.rows > 0 ? listing.row[listing.rows - 1u].on : c->list_base_on;
    days.ended_on = last_on != TL_DATE_NONE && last_on > c->stage_on ? last_on : c->stage_on;
    return days;
}

static const struct tl_open_customer *row_customer(const struct tl_reconcile *r,
                                                   const struct tl_list_debt *debt)
{
    return &r->list.customers[debt->item->customer];
}

static bool keeps_key(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const char *key = tl_list_customer_key(row_customer(r, debt));

    return debt->trusted || debt->number[0] == '\0' || key[0] == '\0' ||
           tl_text_same(debt->customer, key);
}

/* The vault may have a correction, so what the last list said counts too. */
static void add_listed_signs(struct tl_row_signs *signs, const struct tl_reconcile *r,
                             const struct tl_list_debt *debt)
{
    const struct tl_list_customer *customer = tl_list_customer_of(r, debt);
    const struct tl_open_customer *row = row_customer(r, debt);

    if (debt->customer[0] != '\0' && tl_text_same(debt->customer, row->name))
        signs->name = TL_SIGN_SAME;
    else if (debt->customer[0] != '\0' && (debt->stored.name != 0 || row->number[0] != '\0'))
        signs->customer = TL_SIGN_OTHER;
    if (row->name[0] != '\0' &&
        debt->stored.name ==
            tl_person_hash(r->records, (const char *[]){debt->customer, row->name}, 2))
        signs->name = TL_SIGN_SAME;
    if ((row->street[0] | row->email[0] | row->phone[0]) != 0 &&
        debt->stored.address == customer->address_hash)
        signs->address = TL_SIGN_SAME;
    signs->both_exist = signs->customer == TL_SIGN_OTHER && tl_list_has_both_customers(r, debt);
}

/* `known` is NULL for a row with the debt's own customer. */
static void row_judge(const struct tl_reconcile *r, struct tl_list_debt *debt,
                      const struct tl_row_debtor *known)
{
    const struct tl_open_item *item = debt->item;
    struct tl_row_signs signs = {.customer = TL_SIGN_SAME, .vouched = debt->trusted};

    if (known != NULL) {
        struct tl_row_debtor row = debtor_of_row(row_customer(r, debt), item);

        signs = tl_row_signs_of(known, &row);
        add_listed_signs(&signs, r, debt);
        tl_wipe(&row, sizeof row);
    }
    /* The seller's number for the customer says nothing about the buyer's. */
    if (known != NULL && debt->bought && !debt->listed)
        signs.customer = TL_SIGN_UNKNOWN;
    /* An undone debt keeps its vault only for somebody who is known to be the same. */
    if (known != NULL && !debt->exists && signs.name == TL_SIGN_UNKNOWN)
        signs.customer = TL_SIGN_OTHER;
    signs.consumer = debt->exists ? debt->consumer : r->debt_class == TL_DEBT_CONSUMER;
    /* In connected books, the record's id says which debt it is. */
    if (r->live == NULL && debt->exists && item->kind == TL_OPEN_INVOICE)
        tl_row_signs_date(&signs, debt->days,
                          (struct tl_row_days){item->issued_on, item->due_on, TL_DATE_NONE});
    debt->verdict = tl_row_judge(&signs);
}

struct doubted_debts {
    struct tl_reconcile *r;
    size_t *place;
    struct tl_id *id;
    size_t count;
};

static void vault_judge(void *host, size_t index, const struct tl_answer *answer)
{
    const struct doubted_debts *d = host;
    struct tl_row_debtor known = {.name = ""};
    struct tl_personal data;

    if (answer->status == TL_OK &&
        tl_record_decode(&tl_personal_record, &data, answer->body) == TL_OK)
        tl_row_debtor_take_all(&known, data.fields);
    row_judge(d->r, &d->r->debt[d->place[index]], &known);
    tl_wipe(&known, sizeof known);
}

/* Each look at the vault is in the read log, so it is only for rows under another customer. */
enum tl_status tl_list_rows_judge(struct tl_reconcile *r, struct tl_why *why)
{
    const bool may_look = tl_workspace_may(r->ws, TL_RIGHT_VAULT);
    struct doubted_debts d = {r, tl_mem_new(r->debts + 1u, sizeof *d.place),
                              tl_mem_new(r->debts + 1u, sizeof *d.id), 0};
    enum tl_status status;

    for (size_t i = 0; i < r->debts; i++) {
        struct tl_list_debt *debt = &r->debt[i];

        if (debt->item == NULL || debt->ambiguous)
            continue;
        if (keeps_key(r, debt) || !may_look) {
            row_judge(r, debt, keeps_key(r, debt) ? NULL : &(struct tl_row_debtor){.name = ""});
        } else {
            d.place[d.count] = i;
            d.id[d.count++] = debt->id;
        }
    }
    status = tl_vault_read_each(
        r->ws->client, &(struct tl_vault_reading){d.id, d.count, "import", vault_judge, &d}, why);
    tl_mem_free(d.place);
    tl_mem_free(d.id);
    return status;
}

/* ---- a customer and its record ---- */

/* Only a name that the last file did not have can be somebody else's. */
bool tl_list_customer_is_other(const struct tl_reconcile *r, const struct tl_open_customer *row,
                               const struct tl_customer_draft *d)
{
    struct tl_json *named;
    struct tl_row_debtor debtor[2];
    struct tl_row_signs signs;
    bool repeated;

    if (!d->record.stored || row->name[0] == '\0' ||
        strcmp(row->name, tl_draft_text(d, "name")) == 0)
        return false;
    named = TL_OBJECT(TL_STR("name", row->name));
    repeated = tl_details_hash(r->records, named, TL_DETAIL_NAME) == d->given[TL_DETAIL_NAME];
    tl_json_free(named);
    debtor[0] = (struct tl_row_debtor){.name = ""};
    debtor[1] = debtor_of_row(row, NULL);
    TL_EACH_MEMBER (member, d->record.details)
        debtor_set(&debtor[0], member.key, tl_json_get_str(d->record.details, member.key));
    signs = tl_row_signs_of(&debtor[0], &debtor[1]);
    tl_wipe(debtor, sizeof debtor);
    signs.customer = TL_SIGN_SAME;
    signs.consumer = r->debt_class == TL_DEBT_CONSUMER;
    signs.vouched = r->live != NULL;
    return !repeated && tl_row_judge(&signs) != TL_ROW_SAME_DEBT;
}

/* ---- the questions ---- */

static void row_block(struct tl_list_debt *debt, const char *protection)
{
    struct tl_difference *d = &debt->difference;

    if (d->kind == TL_CHANGE_UNRECORDED)
        return;
    d->protection = protection;
    d->foreign = true;
    if (d->kind == TL_CHANGE_NONE)
        d->kind = TL_CHANGE_REASSIGNED;
}

static struct tl_row_debtor debtor_of_item(const struct tl_reconcile *r,
                                           const struct tl_open_item *item)
{
    struct tl_open_customer row = r->list.customers[item->customer];

    row.street = item->street;
    row.postcode = row.email = row.phone = "";
    return debtor_of_row(&row, item);
}

static bool may_be_namesake(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    return debt->item != NULL && debt->item->street != NULL && debt->item->street[0] != '\0' &&
           row_customer(r, debt)->number[0] == '\0';
}

/* A list without customer numbers has two consumers of one name as one, with the first's address.
 * Each new row is compared with one of that customer's debts, or else with another new row. */
static void namesakes_find(struct tl_reconcile *r)
{
    size_t *first = tl_mem_new(r->list.customer_count + 1u, sizeof *first); /* places, from 1 */

    for (size_t i = 0; i < r->debts; i++) {
        size_t *its;

        if (!may_be_namesake(r, &r->debt[i]))
            continue;
        its = &first[r->debt[i].item->customer];
        if (*its == 0 || (r->debt[i].exists && !r->debt[*its - 1u].exists))
            *its = i + 1u;
    }
    for (const struct tl_list_debt *debt = r->debt; debt < r->debt + r->debts; debt++) {
        struct tl_row_debtor debtor[2];
        struct tl_row_signs signs;

        if (debt->exists || !may_be_namesake(r, debt))
            continue;
        debtor[0] = debtor_of_item(r, r->debt[first[debt->item->customer] - 1u].item);
        debtor[1] = debtor_of_item(r, debt->item);
        signs = tl_row_signs_of(&debtor[0], &debtor[1]);
        signs.consumer = signs.both_exist = true;
        tl_wipe(debtor, sizeof debtor);
        if (tl_row_judge(&signs) != TL_ROW_SAME_DEBT)
            tl_list_any_customer_of(r, debt)->other_person = true;
    }
    tl_mem_free(first);
}

void tl_list_questions_block(struct tl_reconcile *r)
{
    if (r->debt_class == TL_DEBT_CONSUMER && r->debts > 0)
        namesakes_find(r);
    for (size_t i = 0; i < r->debts; i++) {
        struct tl_list_debt *debt = &r->debt[i];
        const bool in_use = debt->verdict == TL_ROW_NUMBER_IN_USE;

        if (debt->item == NULL && in_use && tl_list_debt_differs(debt))
            debt->difference.protection = "its number is used again";
        else if (debt->item != NULL && in_use && debt->difference.kind == TL_CHANGE_NEW)
            row_block(debt, "number of another customer's invoice");
        else if (debt->item != NULL && tl_list_customer_of(r, debt)->other_person)
            row_block(debt, "may be another person");
    }
}

void tl_list_questions_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    const char *first[2] = {NULL, NULL};
    size_t count[2] = {0, 0};

    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].item != NULL && r->debt[i].verdict == TL_ROW_NUMBER_IN_USE &&
            count[0]++ == 0)
            first[0] = r->debt[i].item->number;
    for (size_t i = 0; i < r->list.customer_count + r->list.unlisted_count; i++)
        if (r->customer[i].other_person && count[1]++ == 0)
            first[1] = r->customer[i].key;
    if (count[0] > 0)
        tl_warn(listener, NULL,
                "new invoices with the number of another customer's open invoice: %zu, such as "
                "'%s'; allowing them closes the earlier invoice, which keeps its history",
                count[0], first[0]);
    if (count[1] > 0)
        tl_warn(
            listener, NULL,
            "customers whose number or name stands for two people: %zu, such as '%s'; give each "
            "a customer number of its own, and allow these rows only if it is one customer",
            count[1], first[1]);
}
