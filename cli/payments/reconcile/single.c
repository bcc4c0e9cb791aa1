/* Opens the case of a single invoice, or compares the invoice with the case that has its number.
 *
 * The order is that of a list: the member's records, the entry, the vault.  Requests for one number
 * can race, and the first label may be a loser's.  So the ledger decides whose invoice it is, and
 * only that request writes the final label, together with the row in list_single. */
#include "plan.h"

#include "base/money_text.h"
#include "base/words.h"
#include "records/labels.h"
#include "reporting/table.h"
#include "workspace/customer_holds.h"

#include <stdarg.h>

/* ---- opening ---- */

static void single_keep(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_list_customer *customer = tl_list_customer_of(r, debt);
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&debt->id)), tl_cell_int(r->as_of),
                                    tl_cell_int(customer->name_hash),
                                    tl_cell_int(customer->address_hash)};

    tl_db_put(r->records->db, "DELETE FROM list_single WHERE case_id = ?", cells, 1);
    tl_db_put(r->records->db, "INSERT INTO list_single VALUES (?, ?, ?, ?)", cells, 4);
}

/* So that the number finds the case after a crash. */
static enum tl_status label_first(struct tl_reconcile *r, const struct tl_list_debt *debt,
                                  struct tl_why *why)
{
    struct tl_label_writer labeling;

    tl_labels_begin(&labeling, r->records);
    if (!tl_label_is_there(r->records, &debt->id))
        tl_list_label_keep(r, &labeling, debt);
    return tl_records_commit(r->records->db, why);
}

static enum tl_status label_final(struct tl_reconcile *r, struct tl_list_debt *debt, bool opener,
                                  bool details, struct tl_why *why)
{
    struct tl_label_writer labeling;

    debt->number[0] = '\0'; /* what the plan read of the label may be outdated */
    tl_labels_begin(&labeling, r->records);
    tl_list_label_keep(r, &labeling, debt);
    tl_list_reassigned_keep(r, &labeling, debt);
    if (opener)
        single_keep(r, debt);
    if (details)
        tl_list_records_keep(r);
    return tl_records_commit(r->records->db, why);
}

enum tl_status tl_list_single_open(struct tl_reconcile *r, const struct tl_list_debt *debt,
                                   bool *opened, struct tl_why *why)
{
    enum tl_status status = tl_list_rows_try(r, why);

    if (status == TL_OK && !debt->denied)
        status = label_first(r, debt, why);
    if (status == TL_OK && !debt->denied)
        status = tl_list_entries_send(r, why);
    *opened = status == TL_OK && (r->entries > 0 || debt->flagged);
    return status;
}

enum tl_status tl_list_single_finish(struct tl_reconcile *r, struct tl_list_debt *debt, bool opened,
                                     struct tl_why *why)
{
    const struct tl_list_customer *customer = tl_list_customer_of(r, debt);
    const bool opener = opened || debt->unfinished;
    const bool lacking = debt->stored.name == 0 || debt->stored.name == TL_NAME_FORMER ||
                         (debt->stored.address == 0 && customer->address_hash != 0);
    enum tl_status status;

    if (!opener && (!lacking || !debt->open || debt->erased))
        return TL_OK;
    /* A repeat must not bring back an address that a later invoice has replaced. */
    status = label_final(r, debt, opener, opened || lacking, why);
    if (status != TL_OK)
        return status;
    /* The hold comes first: without an address, nothing can be sent in between. */
    tl_customer_holds_extend_to(r->ws, &debt->id);
    if (!opened && !lacking)
        return TL_OK;
    return tl_why_wrap(why, tl_list_records_send(r, why),
                       "the invoice is recorded without the customer's details; record it again");
}

/* ---- comparing ---- */

struct invoice_comparison {
    const struct tl_reconcile *r;
    const struct tl_list_debt *debt;
    bool by_invoice;   /* a single invoice opened the case */
    const char *field; /* the first that differs */
    char text[TL_WHY_MAX];
};

TL_PRINTF(3, 4)
static void differs(struct invoice_comparison *k, const char *field, const char *format, ...)
{
    va_list args;

    if (k->field == NULL)
        k->field = field;
    else
        tl_shorten_more(k->text, sizeof k->text, ", ");
    va_start(args, format);
    TL_SCOPED char *difference = tl_text_print_list(format, args);
    va_end(args);
    tl_shorten_more(k->text, sizeof k->text, "%s", difference);
}

static const char *text_of(const struct tl_json *body, const char *key)
{
    const char *text = tl_json_get_chars(body, key);

    return text != NULL ? text : "none";
}

static bool is_day(const char *text, int32_t day)
{
    int32_t read;

    return tl_date_parse(tl_bytes_str(text), &read) && read == day;
}

static void compare_money(struct invoice_comparison *k, const struct tl_json *agreement)
{
    const struct tl_open_item *item = k->debt->item;
    char money[TL_MONEY_TEXT];
    int64_t principal = 0;

    (void)tl_json_number(tl_json_get(agreement, "principal_minor"), &principal);
    (void)tl_money_text(money, principal, k->debt->currency, TL_MONEY_FULL);
    if (item->currency != k->debt->currency)
        differs(k, "currency", "another currency (%s)", money);
    else if (item->open_minor != principal)
        differs(k, "amount", "another amount (%s)", money);
}

/* Terms that the request leaves open may have had another default then. */
static void compare_terms(struct invoice_comparison *k, const struct tl_json *agreement)
{
    const struct tl_reconcile_request *asked = k->r->request;
    const struct tl_open_item *item = k->debt->item;
    const char *due = text_of(agreement, "due_on");
    const char *issued = text_of(agreement, "opened_on");
    const char *policy = text_of(agreement, "policy");
    const char *debt_class = text_of(agreement, "debt_class");
    const char *jurisdiction = text_of(agreement, "jurisdiction");

    if (!is_day(due, item->due_on) && item->due_on != k->debt->due_on)
        differs(k, "due_on", "another due date (%s)", due);
    if (item->issued_on != TL_DATE_NONE && !is_day(issued, item->issued_on))
        differs(k, "issued_on", "another invoice date (%s)", issued);
    if (asked->policy != NULL && strcmp(asked->policy, policy) != 0)
        differs(k, "policy", "another policy (%s)", policy);
    if (asked->debt_class != NULL && strcmp(k->r->terms.debt_class, debt_class) != 0)
        differs(k, "debt_class", "another class (%s)", debt_class);
    if (asked->jurisdiction != NULL && strcmp(asked->jurisdiction, jurisdiction) != 0)
        differs(k, "jurisdiction", "another jurisdiction (%s)", jurisdiction);
}

/* What the invoice first came with counts, and so does what the customer has now. */
static bool is_other(int64_t given, int64_t first, int64_t now)
{
    return given != first && given != now && (first != 0 || now != 0);
}

static bool is_customer(const struct invoice_comparison *k, const struct tl_json *agreement,
                        const char *key)
{
    const struct tl_map *map = k->r->map;
    const char *known = k->debt->customer;
    struct tl_hash subject;
    struct tl_hash recorded;

    if (!k->by_invoice)
        return known[0] == '\0' || tl_word_same(tl_bytes_str(known), tl_bytes_str(key));
    tl_map_commit(&subject, tl_bytes(map->salt, map->salt_len), "subject", tl_bytes_str(key));
    return tl_unhex(recorded.b, TL_HASH_BYTES, text_of(agreement, "subject")) &&
           tl_hash_eq(&subject, &recorded);
}

/* The message may be logged, so it shows no personal data. */
static void compare_customer(struct invoice_comparison *k, const struct tl_json *agreement)
{
    const struct tl_list_debt *debt = k->debt;
    const struct tl_list_customer *customer = tl_list_customer_of(k->r, debt);

    if (!is_customer(k, agreement, customer->key) ||
        (!k->by_invoice && debt->verdict != TL_ROW_SAME_DEBT)) {
        differs(k, "customer", "another customer");
        return;
    }
    if (k->by_invoice && debt->single_on == TL_DATE_NONE)
        return;
    if (customer->row->name[0] != '\0' &&
        (is_other(customer->name_hash, debt->first.name, debt->stored.name) ||
         (customer->other_person && debt->first.name == 0 && debt->stored.name == 0)))
        differs(k, "name", "another name");
    if (customer->address_hash != 0 &&
        is_other(customer->address_hash, debt->first.address, debt->stored.address))
        differs(k, "street", "another postal address, email, phone or language");
}

enum tl_status tl_list_single_check(const struct tl_reconcile *r, struct tl_list_debt *debt,
                                    struct tl_why *why)
{
    const struct tl_cell leaf = tl_cell_int((int64_t)debt->opened_leaf);
    struct invoice_comparison k = {.r = r, .debt = debt};
    enum tl_status status;

    if (!debt->exists ||
        tl_db_number(r->book->db, "SELECT 1 FROM leaf WHERE leaf = ?", &leaf, 1, 0) == 0)
        differs(&k, "number", "a debt that was sold, or whose first record is pruned");
    else
        TL_FIRST_ROW (
            row, r->book->db,
            "SELECT body, leaf, CASE WHEN ref LIKE 'invoice/%' THEN 1 ELSE 0 END FROM leaf "
            "WHERE leaf = ?",
            &leaf, 1) {
            struct tl_json *agreement =
                tl_book_body(k.r->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

            compare_money(&k, agreement);
            compare_terms(&k, agreement);
            k.by_invoice = row->cell[2].number != 0;
            if (!k.debt->erased)
                compare_customer(&k, agreement);
            tl_json_free(agreement);
        }
    debt->unfinished = k.by_invoice && debt->single_on == TL_DATE_NONE && !debt->erased;
    status = tl_casebook_status(r->book, why);
    if (status != TL_OK || k.field == NULL)
        return status;
    return tl_why_field(why, TL_ERR_CONFLICT, k.field, "this number is already recorded with %s",
                        k.text);
}
