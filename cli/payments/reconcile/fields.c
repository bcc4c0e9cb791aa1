/* Takes each invoice's PO number, description, itemization, facts and debtor's identity to its
 * vault.
 *
 * The records hold keyed hashes of what a list last said.  So the vault is read only for news, and
 * a correction by staff stands until the list changes. */
#include "plan.h"

#include "base/tell.h"
#include "import/batch_people.h"
#include "mapping/identity_columns.h"
#include "mapping/opening_mark.h"
#include "vault/invoice_fields.h"

enum { PO_NUMBER, DESCRIPTION, ITEMIZATION, IDENTITY, FACTS, FIELDS };
#define NEW_BILLED (1u << FIELDS) /* billed.c has the hashes */

/* Its own row's, or else that of the file of customers. */
static const char *identity_of(const struct tl_reconcile *r, const struct tl_open_item *item,
                               size_t which)
{
    const char *const *customer = r->list.customers[item->customer].identity;

    if (item->identity != NULL && item->identity[which][0] != '\0')
        return item->identity[which];
    return customer != NULL && item->kind == TL_OPEN_INVOICE ? customer[which] : "";
}

static const char *text_of(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                           size_t field)
{
    const struct tl_open_item *item = debt->item;

    for (size_t i = 0; item != NULL && field == IDENTITY && i < TL_IDENTITY_PARTS; i++)
        if (identity_of(r, item, i)[0] != '\0')
            return identity_of(r, item, i);
    for (size_t i = 0;
         item != NULL && item->facts != NULL && field == FACTS && i < TL_INTAKE_FIELDS; i++)
        if (item->facts[i][0] != '\0')
            return item->facts[i];
    if (field == IDENTITY || field == FACTS)
        return "";
    if (item != NULL && field == ITEMIZATION)
        return item->itemization != NULL ? item->itemization[TL_STATED_DATE] : "";
    return item == NULL ? "" : field == PO_NUMBER ? item->po_number : item->description;
}

/* 0: the row says nothing. */
static int64_t hash_of(const struct tl_reconcile *r, const struct tl_list_debt *debt, size_t field)
{
    const char *text = text_of(r, debt, field);
    const char *identity[TL_IDENTITY_PARTS];

    if (text[0] != '\0' && field == IDENTITY) {
        for (size_t i = 0; i < TL_IDENTITY_PARTS; i++)
            identity[i] = identity_of(r, debt->item, i);
        return tl_person_hash(r->records, identity, TL_IDENTITY_PARTS);
    }
    if (text[0] != '\0' && field == FACTS)
        return tl_person_hash(r->records, debt->item->facts, TL_INTAKE_FIELDS);
    if (text[0] != '\0' && field == ITEMIZATION)
        return tl_person_hash(r->records, debt->item->itemization, TL_STATED_PARTS);
    return text[0] != '\0' ? tl_person_hash(r->records, (const char *[]){text}, 1) : 0;
}

static bool has_texts(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    return (text_of(r, debt, PO_NUMBER)[0] | text_of(r, debt, DESCRIPTION)[0] |
            text_of(r, debt, ITEMIZATION)[0] | text_of(r, debt, IDENTITY)[0] |
            text_of(r, debt, FACTS)[0]) != 0;
}

static void take_hashes(int64_t *hash, const struct tl_db_row *row)
{
    for (size_t field = 0; field < FIELDS; field++)
        hash[field] = row->cell[field].number;
}

static void compare(const struct tl_reconcile *r, struct tl_list_debt *debt)
{
    int64_t stored[FIELDS] = {0};

    if (debt->exists)
        TL_FIRST_ROW (
            row, r->records->db,
            "SELECT po_hash, description_hash, itemization_hash, identity_hash, facts_hash"
            " FROM list_fields WHERE case_id = ?",
            TL_VALUES(TL_ID_TEXT(&debt->id)))
            take_hashes(stored, row);
    for (size_t field = 0; field < FIELDS; field++)
        if (text_of(r, debt, field)[0] != '\0' && hash_of(r, debt, field) != stored[field])
            debt->new_fields |= 1u << field;
}

enum tl_status tl_list_fields_compare(struct tl_reconcile *r, struct tl_why *why)
{
    size_t first = 0;

    tl_list_billed_begin(r);
    for (size_t i = 0; i < r->debts; i++)
        if (tl_list_billed_is_due(r, &r->debt[i]))
            r->debt[i].new_fields |= NEW_BILLED;
    while (first < r->debts && !has_texts(r, &r->debt[first]))
        first++;
    if (first == r->debts)
        return TL_OK;
    if (!r->has_records) {
        tl_warn(
            tl_workspace_listener(r->ws), NULL,
            "PO numbers, descriptions, itemizations and birth dates are not stored, because the "
            "key lacks the vault right");
        return TL_OK;
    }
    for (size_t i = first; i < r->debts; i++)
        if (has_texts(r, &r->debt[i]))
            compare(r, &r->debt[i]);
    return tl_db_status(r->records->db, why);
}

/* The vault has lost them, or drops them with the debt's former customer. */
static bool lacks_all(const struct tl_list_debt *debt)
{
    return debt->lost || debt->stored.name == TL_NAME_FORMER;
}

static bool is_stored(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    return r->has_records && tl_list_debt_is_named(debt) && !debt->erased &&
           (debt->exists ||
            (debt->difference.kind == TL_CHANGE_NEW && (debt->fault == NULL || debt->flagged)));
}

bool tl_list_fields_are_due(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    return (debt->new_fields != 0 ||
            (lacks_all(debt) && (has_texts(r, debt) || tl_list_billed_is_due(r, debt)))) &&
           is_stored(r, debt);
}

/* An amount that the row lacks is zero, and replaces an earlier one. */
static void add_itemization(struct tl_people *people, const struct tl_list_debt *debt)
{
    static const char *const names[TL_STATED_PARTS] = {TL_STATED_FIELD_NAMES};

    for (size_t i = 0; i < TL_STATED_PARTS; i++) {
        const char *text = debt->item->itemization[i];

        if (text[0] == '\0')
            text = i > TL_STATED_BALANCE ? "0" : "?";
        tl_people_add(people, &debt->id,
                      &(struct tl_vault_text){tl_bytes_str(names[i]), tl_bytes_str(text)});
    }
}

static void add_identity(const struct tl_reconcile *r, struct tl_people *people,
                         const struct tl_list_debt *debt)
{
    for (size_t i = 0; i < TL_IDENTITY_PARTS; i++)
        if (identity_of(r, debt->item, i)[0] != '\0')
            tl_people_add(people, &debt->id,
                          &(struct tl_vault_text){tl_bytes_str(tl_identity_fields[i]),
                                                  tl_bytes_str(identity_of(r, debt->item, i))});
}

struct tl_stated_facts tl_list_stated_facts(const struct tl_reconcile *r,
                                            const struct tl_open_item *item)
{
    struct tl_stated_facts row = tl_stated_facts_none();

    for (enum tl_intake_field i = 0; item->facts != NULL && i < TL_INTAKE_FIELDS; i++)
        tl_stated_facts_take(&row, tl_bytes_str(tl_intake_field_name(i)),
                             tl_bytes_str(item->facts[i]), r->run.list_on);
    return row;
}

/* A debt that was late before its invoice was made has a later balance for its first amount. */
static void add_facts(const struct tl_reconcile *r, struct tl_people *people,
                      const struct tl_list_debt *debt)
{
    const int32_t missed_on = tl_list_stated_facts(r, debt->item).missed_on;

    for (enum tl_intake_field i = 0; i < TL_INTAKE_FIELDS; i++)
        if (debt->item->facts[i][0] != '\0')
            tl_people_add(people, &debt->id,
                          &(struct tl_vault_text){tl_bytes_str(tl_intake_field_name(i)),
                                                  tl_bytes_str(debt->item->facts[i])});
    if (missed_on != TL_DATE_NONE && missed_on + TL_DELINQUENT_AFTER_DAYS < debt->item->due_on &&
        (debt->item->issued_on == TL_DATE_NONE || missed_on < debt->item->issued_on))
        tl_people_add(people, &debt->id,
                      &(struct tl_vault_text){tl_bytes_str(TL_FIELD_OPENING),
                                              tl_bytes_str(TL_OPENING_UNKNOWN)});
}

void tl_list_fields_add(const struct tl_reconcile *r, struct tl_people *people,
                        struct tl_list_debt *debt)
{
    static const char *const names[ITEMIZATION] = {TL_FIELD_PO_NUMBER, TL_FIELD_DESCRIPTION};

    if (debt->fields_sent || !tl_list_fields_are_due(r, debt))
        return;
    debt->fields_sent = true;
    tl_list_billed_add(r, people, debt);
    for (size_t field = 0; field < FIELDS; field++) {
        if (text_of(r, debt, field)[0] == '\0' ||
            (!lacks_all(debt) && (debt->new_fields >> field & 1u) == 0))
            continue;
        if (field == ITEMIZATION)
            add_itemization(people, debt);
        else if (field == IDENTITY)
            add_identity(r, people, debt);
        else if (field == FACTS)
            add_facts(r, people, debt);
        else
            tl_people_add(people, &debt->id,
                          &(struct tl_vault_text){tl_bytes_str(names[field]),
                                                  tl_bytes_str(text_of(r, debt, field))});
    }
}

static void note(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    tl_db_put(
        r->records->db,
        "INSERT INTO list_fields VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET"
        " facts_hash = coalesce(nullif(excluded.facts_hash, 0), list_fields.facts_hash),"
        " po_hash = coalesce(nullif(excluded.po_hash, 0), list_fields.po_hash),"
        " description_hash = coalesce(nullif(excluded.description_hash, 0),"
        " list_fields.description_hash), itemization_hash ="
        " coalesce(nullif(excluded.itemization_hash, 0), list_fields.itemization_hash),"
        " identity_hash = coalesce(nullif(excluded.identity_hash, 0),"
        " list_fields.identity_hash)",
        TL_VALUES(TL_ID_TEXT(&debt->id), hash_of(r, debt, PO_NUMBER), hash_of(r, debt, DESCRIPTION),
                  hash_of(r, debt, ITEMIZATION), hash_of(r, debt, IDENTITY),
                  hash_of(r, debt, FACTS)));
}

enum tl_status tl_list_fields_send(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_people people = {.count = 0};
    enum tl_status status = TL_OK;
    uint64_t put = 0;
    bool any = false;

    for (size_t i = 0; i < r->debts; i++) {
        tl_list_fields_add(r, &people, &r->debt[i]);
        any = any || (r->debt[i].fields_sent && has_texts(r, &r->debt[i]));
    }
    if (people.count > 0)
        status = tl_people_send(&people, r->ws->client, &put, why);
    tl_people_free(&people);
    r->people += put;
    if (status != TL_OK || !(any || r->has_billed))
        return status;
    tl_db_begin(r->records->db);
    for (size_t i = 0; i < r->debts; i++) {
        if (r->debt[i].fields_sent && has_texts(r, &r->debt[i]))
            note(r, &r->debt[i]);
        if (is_stored(r, &r->debt[i]))
            tl_list_billed_note(r, &r->debt[i]);
    }
    if (any && !tl_list_is_partial(r)) /* an erasure may have come in between */
        tl_db_script(r->records->db, "DELETE FROM list_fields WHERE case_id IN"
                                     " (SELECT case_id FROM label WHERE sealed IS NULL)");
    return tl_records_commit(r->records->db, why);
}
