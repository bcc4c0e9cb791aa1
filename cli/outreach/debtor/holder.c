/* Holds a link's recipient and address against what its debts have now. */
#include "addressee.h"
#include "private.h"

#include "base/mem.h"
#include "client/requests.h"
#include "customer/details.h"
#include "db/db_json.h"
#include "people/contacts.h"
#include "people/joint.h"
#include "pipeline/contacts.h"
#include "pipeline/ways.h"
#include "records/addresses.h"
#include "records/customers.h"
#include "records/devices.h"
#include "records/moves.h"
#include "workspace/inside.h"

#include "tl/addresses.h"
#include "tl/basics.h"
#include "tl/facets.h"

/* Each costs a read of the vault, before the visitor has proved anything. */
#define OTHERS_MAX "16"

struct holds {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_debtor_link link;
    int64_t sent_s;
    bool misdirected; /* a debt was read that is not, or no longer, at the link's address */
};

static enum tl_status begin(struct holds *h, struct tl_workspace *ws,
                            const struct tl_debtor_link *link, struct tl_why *why)
{
    enum tl_status status;

    *h = (struct holds){.ws = ws, .link = *link};
    status = tl_workspace_book(ws, &h->book, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &h->records, why);
    if (status == TL_OK && link->message[0] != '\0')
        h->sent_s = tl_db_number(h->records->db, "SELECT time_s FROM message WHERE id = ?",
                                 TL_VALUES(link->message), 0);
    return status;
}

static enum tl_status end(const struct holds *h, struct tl_why *why)
{
    const enum tl_status status = tl_databases_status(h->book, h->records->db, why);
    return status;
}

/* ---- whether the address is marked wrong ---- */

static bool was_disowned(const struct holds *h)
{
    return h->sent_s != 0 &&
           tl_db_number(
               h->records->db,
               "SELECT 1 FROM inbound WHERE kind = ? AND (message = ? OR (address = ? AND"
               " address <> '' AND time_s > ?)) LIMIT 1",
               TL_VALUES(TL_INBOUND_WRONG_PERSON, h->link.message, h->link.address, h->sent_s),
               0) != 0;
}

static bool is_marked_wrong(const struct holds *h, const struct tl_id *id)
{
    const enum tl_address_kind kind = tl_ways[h->link.way].address;
    struct tl_address_key key = {.case_id = *id, .debtor = h->link.debtor};
    bool wrong_number = false;
    uint8_t status;

    if (was_disowned(h))
        return true;
    if (h->link.address[0] == '\0' || kind == TL_AT_STREET)
        return false;
    (void)memcpy(key.address.text, h->link.address, sizeof key.address.text);
    TL_FIRST_ROW (row, h->book->db,
                  "SELECT c.record, n.customer FROM case_now c LEFT JOIN name n ON n.case_id ="
                  " c.case_id WHERE c.case_id = ? AND c.record IS NOT NULL",
                  TL_VALUES(TL_ID_TEXT(id))) {
        struct tl_facets *facets;
        struct tl_case c;

        if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
            tl_db_fail(h->book->db, TL_ERR_CORRUPT, "a case in the reporting database is damaged");
            break;
        }
        facets = tl_mem_new(1, sizeof *facets);
        tl_facets_read(facets, c.facets);
        wrong_number = facets->debtor[key.debtor].d.wrong_number;
        tl_mem_free(facets);
        if (tl_row_cell(row, "customer")->kind == TL_CELL_TEXT)
            key.customer = tl_address_owner(h->records, c.owner, key.debtor,
                                            (const char *)tl_row_bytes(row, "customer").ptr);
    }
    if (kind == TL_AT_DEVICE)
        return tl_address_pin_of(h->records, &key, TL_USE_PUSH, NULL).ended_leaf != 0 ||
               tl_address_pin_of(h->records, &key, TL_USE_SOCIAL, NULL).ended_leaf != 0;
    status = tl_address_status_of(h->records, &key);
    return status == TL_STATUS_WRONG_PERSON || status == TL_STATUS_REASSIGNED ||
           (kind == TL_AT_PHONE && wrong_number);
}

/* ---- whether the debt has the address ---- */

static bool is_links(const struct holds *h, struct tl_alias address)
{
    return strcmp(address.text, h->link.address) == 0;
}

/* A migrated link knows a letter's address only as one hash with the name (tables/migrations.c). */
static bool is_links_with_name(const struct holds *h, const struct tl_work_person *person,
                               const char *street)
{
    const struct tl_alias where = tl_address_alias(h->records, street);
    char key[2u * TL_HASH_BYTES + sizeof where.text];

    tl_hex(key, tl_bytes(person->family.b, TL_HASH_BYTES));
    (void)memcpy(key + (size_t)2 * TL_HASH_BYTES, where.text, sizeof where.text);
    return is_links(h, tl_alias_of(h->records, "person", key));
}

static bool has_email(const struct holds *h, const struct tl_json *details)
{
    struct tl_contact_list *list = tl_mem_new(1, sizeof *list);
    bool found = false;

    tl_details_contacts(details, list);
    tl_contacts_add_cell(list, tl_json_get_str(details, "email"));
    for (size_t i = 0; i < list->count && !found; i++)
        found = is_links(h, tl_address_alias(h->records, list->at[i].email));
    tl_mem_free_wiped(list, sizeof *list);
    return found;
}

/* A closed debt gets no more copies of its customer's record, so its vault may be outdated. */
static struct tl_json *details_now(const struct holds *h, const struct tl_id *id,
                                   const struct tl_personal *data,
                                   const struct tl_work_person *person)
{
    const enum tl_address_kind kind = tl_ways[h->link.way].address;
    struct tl_customer_record record;
    struct tl_customer_copy copy;
    struct tl_json *details;

    if (h->link.debtor != 0) {
        details = TL_OBJECT(TL_STR("email", person->email), TL_STR("phone", person->phone),
                            TL_STR("street", person->street));
        return details;
    }
    if ((kind == TL_AT_EMAIL && person->billed_email) ||
        (kind == TL_AT_STREET && person->billed_postal))
        return tl_reached_details(data, person);
    copy = tl_customer_copy_of(h->records, id);
    tl_customer_record_get(h->records, &copy.customer, &record);
    details = record.stored && copy.state == TL_COPY_KNOWN && copy.revision < record.revision
                  ? tl_json_keep(record.details)
                  : tl_reached_details(data, person);
    tl_customer_record_free(&record);
    return details;
}

static bool has_address(const struct holds *h, const struct tl_id *id,
                        const struct tl_personal *data, const struct tl_work_person *person)
{
    const enum tl_address_kind kind = tl_ways[h->link.way].address;
    struct tl_json *details;
    const char *street;
    bool found;

    if (h->link.address[0] == '\0' || kind == TL_AT_DEVICE)
        return true;
    details = details_now(h, id, data, person);
    street = tl_json_get_str(details, "street");
    if (kind == TL_AT_EMAIL)
        found = has_email(h, details);
    else if (kind == TL_AT_PHONE)
        found = is_links(h, tl_address_alias(h->records, tl_json_get_str(details, "phone")));
    else
        found = is_links(h, tl_street_alias(h->records, street)) ||
                is_links_with_name(h, person, street);
    tl_json_free(details);
    return found;
}

/* ---- following ---- */

/* A message names the debts of several jobs, and its link notes the first one's recipient. */
enum kinship { OF_RECIPIENT, NAMED };

/* TL_ERR_NOT_FOUND: it is not the holder's, or cannot be read. */
static enum tl_status try_debt(struct holds *h, const struct tl_id *id, enum kinship kinship,
                               struct tl_known_identity *known, struct tl_why *why)
{
    const struct tl_vault_query query = {*id, tl_bytes_str("portal")};
    struct tl_work_person person;
    struct tl_personal data;
    enum tl_status status = tl_ask_vault_get(h->ws->client, &query, &data, why);

    if (status != TL_OK)
        return status == TL_ERR_DENIED ? TL_ERR_NOT_FOUND : status;
    tl_work_debtor_take(&person, &data, h->link.debtor);
    if (h->link.debtor != 0 && person.name[0] == '\0') {
        status = TL_ERR_NOT_FOUND;
    } else if ((kinship == OF_RECIPIENT && h->link.recipient[0] != '\0' &&
                strcmp(tl_link_recipient(h->records, id, &person).text, h->link.recipient) != 0) ||
               !has_address(h, id, &data, &person) || is_marked_wrong(h, id)) {
        h->misdirected = true;
        status = TL_ERR_NOT_FOUND;
    } else {
        *known = tl_known_of(h->records, &person);
        h->link.case_id = *id;
    }
    tl_wipe(&person, sizeof person);
    return status;
}

/* It takes the rows. */
static enum tl_status try_debts(struct holds *h, struct tl_json *rows, enum kinship kinship,
                                struct tl_known_identity *known, struct tl_why *why)
{
    enum tl_status status = TL_ERR_NOT_FOUND;
    struct tl_id id;

    for (size_t i = 0; i < tl_json_count(rows) && status == TL_ERR_NOT_FOUND; i++)
        if (tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(tl_json_at(rows, i), "case_id")))
            status = try_debt(h, &id, kinship, known, why);
    tl_json_free(rows);
    return status;
}

static struct tl_json *others(const struct holds *h, const char *sql, const char *of)
{
    return of[0] == '\0'
               ? NULL
               : tl_db_json_rows(h->records->db, sql, TL_VALUES(of, TL_ID_TEXT(&h->link.case_id)));
}

/* On another debt, a joint debtor's number may be another person's. */
static enum tl_status try_others(struct holds *h, const struct tl_customer_id *former,
                                 struct tl_known_identity *known, struct tl_why *why)
{
    enum tl_status status = TL_ERR_NOT_FOUND;

    if (h->link.debtor != 0)
        return status;
    status = try_debts(h,
                       others(h,
                              "SELECT case_id FROM message_case WHERE message = ? AND case_id"
                              " <> ? ORDER BY 1",
                              h->link.message),
                       NAMED, known, why);
    if (status == TL_ERR_NOT_FOUND)
        status = try_debts(h,
                           others(h,
                                  "SELECT case_id FROM customer_debt WHERE customer = ? AND case_id"
                                  " <> ? ORDER BY 1 LIMIT " OTHERS_MAX,
                                  former->text),
                           OF_RECIPIENT, known, why);
    return status;
}

enum tl_status tl_link_follow(struct tl_workspace *ws, struct tl_debtor_link *link,
                              struct tl_known_identity *known, struct tl_why *why)
{
    struct tl_customer_id former = {""};
    struct holds h;
    enum tl_status status = begin(&h, ws, link, why);
    bool moved;

    if (status != TL_OK)
        return status;
    moved = tl_moved_from(h.records, link->id, &link->case_id, &former);
    status = moved ? TL_ERR_NOT_FOUND : try_debt(&h, &link->case_id, OF_RECIPIENT, known, why);
    if (status == TL_ERR_NOT_FOUND)
        status = try_others(&h, &former, known, why);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        return status;
    /* An agency loses a paid debt's data, and its debtor still comes for the receipt. */
    if (status == TL_ERR_NOT_FOUND && !moved && !h.misdirected && !was_disowned(&h) &&
        tl_known_kept(h.records, &link->case_id, link->debtor, known))
        status = TL_OK;
    *why = (struct tl_why){0};
    if (end(&h, why) != TL_OK)
        return end(&h, why);
    link->case_id = h.link.case_id;
    if (status == TL_OK)
        return TL_OK;
    return h.misdirected ? tl_why_set(why, TL_ERR_EXPIRED, "the link's address is not the debt's")
                         : tl_why_set(why, TL_ERR_NOT_FOUND, "the link has no debt now");
}

/* ---- sessions ---- */

enum tl_status tl_link_stamp(struct tl_workspace *ws, const struct tl_debtor_link *link,
                             const struct tl_debtor_visitor *who, int64_t *out, struct tl_why *why)
{
    struct tl_customer_record record;
    struct tl_hasher hasher;
    struct tl_hash hash;
    struct holds h;
    const enum tl_status status = begin(&h, ws, link, why);

    if (status != TL_OK)
        return status;
    tl_hasher_domain(&hasher, "session");
    tl_hasher_u64(&hasher, is_marked_wrong(&h, &who->case_id));
    tl_customer_record_of_case(h.records, &who->case_id, &record);
    tl_hasher_u64(&hasher, (uint64_t)record.revision);
    tl_customer_record_free(&record);
    for (uint32_t i = 0; i < who->debts; i++) {
        const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&who->debt[i]));

        TL_FIRST_ROW (
            row, h.book->db,
            "SELECT coalesce((SELECT customer FROM name WHERE case_id = ?), '') AS customer,"
            " coalesce(max(leaf), 0) AS stored FROM leaf WHERE case_id = ? AND type ="
            " 'VAULT_PUT'",
            TL_VALUES(id, id)) {
            tl_hasher_put(&hasher, tl_row_bytes(row, "customer"));
            tl_hasher_u64(&hasher, (uint64_t)tl_row_int(row, "stored"));
        }
    }
    tl_hasher_done(&hasher, &hash);
    *out = (int64_t)tl_get_u32be(hash.b) << 16 | hash.b[4] << 8 | hash.b[5];
    return end(&h, why);
}
