/* Sets aside the records that cannot be read, and holds the debts that they can affect (ADR 140).
 *
 * The mirror keeps such a record as it was last read, or lacks it.  The slot "unreadable" has each
 * in its stored form, under a key such as "invoice 17". */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/connection_holds.h"
#include "records/labels.h"
#include "tables/stored_numbers.h"

#define SLOT       "unreadable"
#define KEY_TEXT   120u
#define NUMBER_MAX 200u
#define SHOWN_MAX  40u
#define DIGITS     "0123456789"

static const char *key_of(char out[KEY_TEXT], const struct tl_books_record *record)
{
    TL_FORMAT_INTO(out, KEY_TEXT, "%s %s", tl_books_kind_word(record->kind), record->id);
    return out;
}

void tl_poll_unreadable_load(struct tl_poll *p)
{
    p->unreadable = tl_connection_slot_read(p->mirror.records, p->mirror.name, SLOT);
    p->had_unreadable = p->unreadable != NULL;
    if (p->unreadable == NULL)
        p->unreadable = tl_json_object();
}

/* What was recorded without it must be recorded again: its customer's rows, and its payments. */
static void dependents_touch(const struct tl_poll *p, const struct tl_books_record *record)
{
    const struct tl_cell cells[] = {tl_cell_text(p->mirror.name), tl_cell_int(record->kind),
                                    tl_cell_text(record->id)};

    tl_db_put(p->mirror.records->db,
              "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND kind = ? AND id = ?", cells, 3);
    if (record->kind == TL_BOOKS_INVOICE)
        tl_db_put(
            p->mirror.records->db,
            "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND kind = " SQL_BOOKS_PAYMENT
            " AND id IN (SELECT"
            " id FROM books_share WHERE name = ? AND invoice = ? AND kind + 0 = " SQL_BOOKS_PAYMENT
            ")",
            TL_VALUES(cells[0], cells[0], cells[2]));
}

void tl_poll_unreadable_drop(struct tl_poll *p, const struct tl_books_record *record)
{
    char key[KEY_TEXT];

    if (!tl_json_is_object(tl_json_get(p->unreadable, key_of(key, record))))
        return;
    dependents_touch(p, record);
    tl_json_set(p->unreadable, key, tl_json_null());
}

void tl_poll_unreadable_add(struct tl_poll *p, const struct tl_json *stored)
{
    const struct tl_books_record record = tl_books_record_read(stored);
    char key[KEY_TEXT];

    tl_json_set(p->unreadable, key_of(key, &record), tl_json_keep(stored));
    p->had_unreadable = p->partly = true;
}

bool tl_poll_is_unreadable(const struct tl_poll *p, const struct tl_books_record *record)
{
    char key[KEY_TEXT];

    return p->had_unreadable && tl_json_is_object(tl_json_get(p->unreadable, key_of(key, record)));
}

struct tl_json *tl_poll_unreadable_all(const struct tl_poll *p)
{
    struct tl_json *all = tl_json_array();

    TL_EACH_MEMBER (member, p->unreadable)
        if (tl_json_is_object(member.value))
            tl_json_add(all, tl_json_keep(member.value));
    return all;
}

/* ---- their debts ---- */

struct search {
    struct tl_poll *p;
    struct tl_json *debts;
};

static void debt_add(const struct search *s, const struct tl_id *id)
{
    const struct tl_poll_case found = tl_poll_case_of(s->p->book, id);

    if (found.record != NULL)
        tl_json_add(s->debts, tl_json_hex(tl_bytes(id->b, TL_ID_BYTES)));
    tl_mem_free(found.record);
}

/* An earlier file has opened it, and no readable record has taken it. */
static void label_take(const struct search *s, const struct tl_label *label)
{
    if (!label->learned &&
        tl_db_number(s->p->mirror.records->db, "SELECT 1 FROM books_mirror WHERE case_id = ?",
                     TL_VALUES(TL_ID_TEXT(&label->case_id)), 0) == 0)
        debt_add(s, &label->case_id);
}

static void own_add(struct search *s, const struct tl_books_record *record)
{
    const size_t before = tl_json_count(s->debts);
    struct tl_mirror_row row;
    const bool bound = tl_mirror_get(&s->p->mirror, record->kind, record->id, &row) && row.bound;
    const struct tl_id id = bound ? row.case_id : tl_poll_own_case(s->p, record);

    tl_mirror_row_free(&row);
    debt_add(s, &id);
    if (!bound && tl_json_count(s->debts) == before && record->kind != TL_BOOKS_PAYMENT &&
        record->number[0] != '\0')
        TL_LABELS_NUMBERED (label, s->p->mirror.records,
                            tl_bytes_str(tl_poll_text(s->p, record->number, NUMBER_MAX)))
            label_take(s, label);
}

struct tl_json *tl_poll_unreadable_cases(struct tl_poll *p)
{
    struct search s = {p, tl_json_array()};
    struct tl_json *all = tl_poll_unreadable_all(p);

    TL_EACH_ITEM (item, all) {
        const struct tl_books_record record = tl_books_record_read(item);

        own_add(&s, &record);
    }
    tl_json_free(all);
    return s.debts;
}

static void invoices_add(struct search *s, const struct tl_json *shares)
{
    for (size_t i = 0; i < tl_json_count(shares); i++) {
        struct tl_books_record invoice = tl_books_record_read(NULL);

        invoice.kind = TL_BOOKS_INVOICE;
        invoice.id = tl_books_share_at(shares, i).invoice_id;
        own_add(s, &invoice);
    }
}

static void customers_add(struct search *s, const char *customer)
{
    TL_EACH_ROW (row, s->p->mirror.records->db,
                 "SELECT case_id FROM books_mirror WHERE name = ? AND customer = ? AND kind + 0 "
                 "= " SQL_BOOKS_INVOICE " AND open_minor + 0 > 0",
                 TL_VALUES(s->p->mirror.name, customer)) {
        struct tl_id id;

        if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
            debt_add(s, &id);
    }
}

static bool names_invoices(const struct tl_json *shares)
{
    for (size_t i = 0; i < tl_json_count(shares); i++)
        if (!tl_books_is_id(tl_books_share_at(shares, i).invoice_id))
            return false;
    return tl_json_count(shares) > 0;
}

/* Money affects its invoices, also those that it had when it was last read. */
struct tl_json *tl_poll_unreadable_debts(struct tl_poll *p, const struct tl_books_record *record)
{
    struct search s = {p, tl_json_array()};
    struct tl_mirror_row last;

    own_add(&s, record);
    if (record->kind == TL_BOOKS_INVOICE)
        return s.debts;
    (void)tl_mirror_get(&p->mirror, record->kind, record->id, &last);
    invoices_add(&s, record->shares);
    invoices_add(&s, last.record.shares);
    if (!names_invoices(record->shares))
        customers_add(&s, record->customer_id[0] != '\0' ? record->customer_id
                                                         : last.record.customer_id);
    tl_mirror_row_free(&last);
    return s.debts;
}

/* ---- their holds ---- */

/* People also write names where a number belongs. */
static bool is_shown(const struct tl_books_record *record)
{
    const char *number = record->number;

    if (strlen(number) > SHOWN_MAX || strpbrk(number, DIGITS) == NULL)
        return false;
    return record->kind == TL_BOOKS_PAYMENT ? number[strspn(number, DIGITS)] == '\0'
                                            : strpbrk(number, " \t\r\n@") == NULL;
}

static const char *text_of(struct tl_poll *p, const struct tl_books_record *record)
{
    const bool shown = is_shown(record);

    return tl_texts_print(&p->texts, "%s has %s%s %s%s with %s, so it is set aside",
                          p->connection->session.connector->title, shown ? "" : "a record, the ",
                          tl_books_kind_word(record->kind), shown ? "" : "of the id ",
                          shown ? tl_poll_text(p, record->number, SHOWN_MAX) : record->id,
                          record->fault);
}

static void number_forget(struct tl_poll *p, struct tl_books_record *record)
{
    struct tl_mirror_row row;

    if (tl_mirror_get(&p->mirror, record->kind, record->id, &row) && row.erased)
        record->number = "";
    tl_mirror_row_free(&row);
}

enum tl_status tl_poll_unreadable_keep(struct tl_poll *p, struct tl_why *why)
{
    struct tl_records *records = p->mirror.records;

    if (!p->had_unreadable)
        return TL_OK;

    struct tl_json *all = tl_poll_unreadable_all(p);
    struct tl_json *kept = tl_json_object();
    struct tl_json *holds = tl_json_object();

    for (size_t i = 0; i < tl_json_count(all); i++) {
        struct tl_books_record record = tl_books_record_read(tl_json_at(all, i));
        struct tl_json *hold = tl_json_object();
        char key[KEY_TEXT];

        number_forget(p, &record);
        tl_json_set_str(hold, "text", text_of(p, &record));
        tl_json_set(hold, "debts", tl_poll_unreadable_debts(p, &record));
        if (i == 0)
            tl_warn(tl_workspace_listener(p->connection->ws), NULL,
                    "records that cannot be read, and hold their debts: %zu, such as: %s",
                    tl_json_count(all), tl_json_get_str(hold, "text"));
        tl_json_set(holds, key_of(key, &record), hold);
        tl_json_set(kept, key, tl_books_record_write(&record));
    }
    tl_db_begin(records->db);
    if (tl_casebook_status(p->book, why) != TL_OK)
        tl_db_fail(records->db, TL_ERR_IO, "cannot read the debts: %s", why->text);
    tl_unreadable_holds_set(records, p->mirror.name, holds);
    tl_connection_slot_put(records, p->mirror.name, SLOT, tl_json_count(all) > 0 ? kept : NULL);
    tl_json_free(all);
    tl_json_free(kept);
    tl_json_free(holds);
    return tl_records_commit(records->db, why);
}
