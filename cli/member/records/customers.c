/* Stores, encrypts and finds the records of customers. */
#include "customers.h"

#include "links.h"
#include "messages.h"
#include "past_invoices.h"
#include "predictions.h"

#include "base/mem.h"
#include "base/words.h"
#include "tables/stored_numbers.h"

/* ---- ids ---- */

static struct tl_customer_id id_of(const struct tl_records *records, const char *kind,
                                   struct tl_bytes source, struct tl_bytes number)
{
    struct tl_customer_id id;
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    tl_hasher_u64(&hasher, source.len);
    tl_hasher_put(&hasher, source);
    tl_hasher_put(&hasher, number);
    tl_hasher_done(&hasher, &hash);
    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), kind,
                      tl_bytes(hash.b, TL_HASH_BYTES));
    tl_hex(id.text, tl_bytes(hash.b, (sizeof id.text - 1u) / 2u));
    return id;
}

struct tl_customer_id tl_customer_id(const struct tl_records *records, const char *source,
                                     const char *number)
{
    return id_of(records, "own customer", tl_bytes_str(source), tl_bytes_str(number));
}

struct tl_customer_id tl_customer_id_of_label(const struct tl_records *records,
                                              const struct tl_label *label)
{
    if (label->erased)
        return (struct tl_customer_id){""};
    if (label->customer.len == 0)
        return id_of(records, "lone customer", tl_bytes_str(""),
                     tl_bytes(label->case_id.b, TL_ID_BYTES));
    return id_of(records, label->learned ? "placed customer" : "own customer", label->source,
                 label->customer);
}

struct tl_customer_id tl_customer_name_mark(const struct tl_records *records, const char *source,
                                            const char *name)
{
    struct tl_bytes rest = tl_bytes_str(name);
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    while (rest.len > 0)
        tl_hasher_u64(&hasher, tl_word_lower(tl_word_next(&rest)));
    tl_hasher_done(&hasher, &hash);
    return id_of(records, "customer's name", tl_bytes_str(source), tl_bytes(hash.b, TL_HASH_BYTES));
}

struct tl_customer_id tl_customer_id_named(struct tl_records *records, const char *source,
                                           const char *name)
{
    const struct tl_customer_id mark = tl_customer_name_mark(records, source, name);
    struct tl_json *found = tl_json_array();
    struct tl_customer_id id = {""};

    TL_FEW_ROWS (row, records->db, "SELECT id FROM customer_record WHERE called = ? LIMIT 2",
                 TL_VALUES(mark.text))
        tl_json_add(found, tl_json_text(tl_row_bytes(row, "id")));
    if (tl_json_count(found) == 1)
        TL_COPY(id.text, tl_json_chars(tl_json_at(found, 0)));
    tl_json_free(found);
    return id;
}

static struct tl_customer_id find_id(struct tl_records *records, const struct tl_id *id,
                                     struct tl_json *about)
{
    struct tl_customer_id found =
        tl_customer_id_of_label(records, &(struct tl_label){.case_id = *id});

    TL_LABEL_OF (label, records, id) {
        struct tl_label filed = *label;
        char *linked = about == NULL && !label->erased
                           ? tl_link_of(records, label->customer, &label->case_id)
                           : NULL;

        if (linked != NULL)
            filed.customer = tl_bytes_str(linked);
        found = tl_customer_id_of_label(records, &filed);
        if (about != NULL && label->customer.len > 0)
            tl_json_set(about, "number", tl_json_text(label->customer));
        if (about != NULL && label->source.len > 0)
            tl_json_set(about, label->learned ? "creditor" : "source", tl_json_text(label->source));
        tl_mem_free(linked);
    }
    return found;
}

struct tl_customer_id tl_customer_id_of_case(struct tl_records *records, const struct tl_id *id)
{
    return find_id(records, id, NULL);
}

/* ---- reading ---- */

#define SELECT                                                                                     \
    "SELECT parent, group_name, staff, id, revision, sealed FROM customer_record r WHERE "

static void take_care(struct tl_customer_care *care, const struct tl_db_row *row)
{
    tl_cell_copy(care->parent.text, sizeof care->parent.text, &row->cell[0]);
    tl_cell_copy(care->group, sizeof care->group, &row->cell[1]);
    care->staff = row->cell[2].number;
}

struct tl_customer_care tl_customer_care(struct tl_records *records,
                                         const struct tl_customer_id *id)
{
    struct tl_customer_care care = {.staff = 0};

    TL_FEW_ROWS (row, records->db,
                 "SELECT parent, group_name, staff FROM customer_record WHERE id = ?",
                 TL_VALUES(id->text))
        take_care(&care, row);
    return care;
}

struct tl_json *tl_customer_groups(struct tl_records *records)
{
    struct tl_json *groups = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT group_name, count(*) FROM customer_record WHERE group_name <> ''"
                 " GROUP BY group_name ORDER BY group_name",
                 NULL, 0)
        tl_json_add(groups, TL_OBJECT(TL_BYTES("name", tl_row_bytes(row, "group_name")),
                                      TL_INT("customers", row->cell[1].number)));
    return groups;
}

struct tl_json *tl_customer_jobs(struct tl_records *records, const struct tl_customer_id *id)
{
    struct tl_json *jobs = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT id FROM customer_record WHERE parent <> '' AND parent = ?",
                 TL_VALUES(id->text))
        tl_json_add(jobs, tl_json_text(tl_row_bytes(row, "id")));
    return jobs;
}

bool tl_customer_has_debts(struct tl_records *records, const struct tl_customer_id *id)
{
    return tl_db_number(records->db, "SELECT 1 FROM customer_debt WHERE customer = ? LIMIT 1",
                        TL_VALUES(id->text), 0) != 0;
}

static struct tl_json *object_in(const struct tl_json *tree, const char *key)
{
    const struct tl_json *found = tl_json_get(tree, key);

    return tl_json_is_object(found) ? tl_json_keep(found) : tl_json_object();
}

static bool read_record(void *out, void *records, const struct tl_db_row *row)
{
    struct tl_customer_record *record = out;
    struct tl_json *tree;

    take_care(&record->care, row);
    TL_ROW_COPY(record->id.text, row, "id");
    record->revision = tl_row_int(row, "revision");
    record->stored = true;
    record->erased = tl_row_cell(row, "sealed")->kind == TL_CELL_NONE;
    tree = tl_sealed_open(records, record->id.text, tl_row_cell(row, "sealed"));
    record->details = object_in(tree, "details");
    record->about = object_in(tree, "about");
    tl_json_free(tree);
    return true;
}

static void release_record(void *record)
{
    tl_customer_record_free(record);
}

static const struct tl_row_reader reader = {sizeof(struct tl_customer_record), read_record,
                                            release_record};

void tl_customer_record_get(struct tl_records *records, const struct tl_customer_id *id,
                            struct tl_customer_record *out)
{
    struct tl_customer_record record = {.id = *id, .erased = id->text[0] == '\0'};

    TL_FIRST_ROW (row, records->db, SELECT "id = ?", TL_VALUES(id->text))
        (void)read_record(&record, records, row);
    if (!record.stored) {
        record.details = tl_json_object();
        record.about = tl_json_object();
    }
    *out = record;
}

void tl_customer_record_of_case(struct tl_records *records, const struct tl_id *id,
                                struct tl_customer_record *out)
{
    struct tl_json *about = tl_json_object();
    const struct tl_customer_id customer = find_id(records, id, about);

    tl_customer_record_get(records, &customer, out);
    if (out->stored && !out->erased) {
        tl_json_free(about);
        return;
    }
    tl_json_free(out->about);
    out->about = about;
}

void tl_customer_credit_show(struct tl_json *row, const struct tl_customer_record *record)
{
    const int64_t currency = tl_json_get_int(record->about, "credit_currency");
    const int64_t minor = tl_json_get_int(record->about, "credit_limit_minor");

    if (minor > 0 &&
        (tl_json_get(row, "currency") == NULL || tl_json_get_int(row, "currency") == currency))
        TL_SET(row, TL_INT("currency", currency), TL_INT("credit_limit_minor", minor));
    if (tl_json_get_bool(record->about, "credit_hold"))
        tl_json_set_bool(row, "credit_hold", true);
}

void tl_customer_record_free(struct tl_customer_record *record)
{
    tl_json_free(record->details);
    tl_json_free(record->about);
    record->details = record->about = NULL;
}

const void *tl_customer_records_open(struct tl_records *records, struct tl_customer_query *query)
{
    const struct tl_customer_filter *filter = &query->filter;
    size_t count = 0;

    if (filter->group != NULL)
        query->cells[count++] = tl_cell_text(filter->group);
    if (filter->staff != 0)
        query->cells[count++] = tl_cell_int(filter->staff > 0 ? filter->staff : 0);
    if (filter->parent != NULL)
        query->cells[count++] = tl_cell_text(filter->parent->text);
    TL_FORMAT(query->sql, SELECT "sealed IS NOT NULL%s%s%s%s%s%s%s ORDER BY id",
              filter->group != NULL && filter->group[0] != '\0' ? " AND group_name <> ''" : "",
              filter->staff > 0 ? " AND staff <> 0" : "",
              filter->without_debts ? " AND id IN (SELECT id FROM customer_lone)" : "",
              filter->group != NULL ? " AND group_name = ?" : "",
              filter->staff > 0 ? " AND staff = ?"
              : filter->staff < 0
                  ? " AND (staff = ? OR staff IN (SELECT id FROM staff WHERE removed_s <> 0))"
                  : "",
              filter->parent != NULL ? " AND parent <> '' AND parent = ?" : "",
              filter->without_debts
                  ? " AND NOT EXISTS (SELECT 1 FROM customer_debt d WHERE d.customer = r.id)"
                  : "");
    return tl_db_records_open(
        &reader, records,
        tl_db_rows_open(TL_ROWS_ALL, records->db, query->sql, query->cells, count));
}

/* ---- writing ---- */

#define UPSERT                                                                                     \
    " ON CONFLICT (id) DO UPDATE SET parent = excluded.parent, group_name = excluded.group_name,"  \
    " staff = excluded.staff, revision = excluded.revision, sealed = excluded.sealed,"             \
    " called = excluded.called"

void tl_customer_record_put(struct tl_records *records, const struct tl_customer_record *record)
{
    const char *name = tl_json_get_str(record->details, "name");
    const struct tl_customer_id called =
        name[0] != '\0' && tl_json_get(record->about, "creditor") == NULL
            ? tl_customer_name_mark(records, tl_json_get_str(record->about, "source"), name)
            : (struct tl_customer_id){""};
    struct tl_json *tree = TL_OBJECT(TL_TREE("details", tl_json_keep(record->details)),
                                     TL_TREE("about", tl_json_keep(record->about)));

    TL_SEALED(sealed, records, record->id.text, tree);
    tl_db_put(records->db, "INSERT INTO customer_record VALUES (?, ?, ?, ?, ?, ?, ?)" UPSERT,
              TL_VALUES(record->id.text, record->care.parent.text, record->care.group,
                        record->care.staff, record->revision, sealed, called.text));
    tl_db_put(records->db,
              "UPDATE customer_debt SET behind = 1 WHERE customer = ? AND revision < ?"
              " AND behind = 0",
              TL_VALUES(record->id.text, record->revision));
    tl_db_put(records->db,
              "INSERT INTO customer_lone SELECT CAST(? AS TEXT) WHERE NOT EXISTS (SELECT 1 FROM"
              " customer_debt WHERE customer = ?) ON CONFLICT DO NOTHING",
              TL_VALUES(record->id.text, record->id.text));
    tl_json_free(tree);
}

void tl_customer_record_erase(struct tl_records *records, const struct tl_customer_id *id)
{
    tl_past_invoices_erase(records, id);
    tl_pay_habit_erase(records, id);
    tl_db_put(records->db, "INSERT INTO customer_record VALUES (?, '', '', 0, 0, NULL, '')" UPSERT,
              TL_VALUES(id->text));
    tl_db_put(records->db,
              "UPDATE customer_record SET parent = '' WHERE parent <> '' AND parent = ?",
              TL_VALUES(id->text));
    tl_db_put(records->db,
              "UPDATE customer_debt SET state = " SQL_COPY_UNREAD
              ", revision = -1, seen = 0, behind = 0 WHERE"
              " customer = ?",
              TL_VALUES(id->text));
    tl_db_put(records->db,
              "DELETE FROM schedule_follower WHERE kind = " SQL_FOLLOWER_CUSTOMER " AND who = ?",
              TL_VALUES(id->text));
}

/* A debt that names another person, or nobody, must not keep an erased person's record.  Nor does a
 * job without debts. */
static bool is_in_use(struct tl_records *records, const struct tl_customer_id *id)
{
    static const uint8_t nothing[8u * TL_CUSTOMER_PARTS] = {0};

    return tl_db_number(
               records->db,
               "SELECT 1 FROM customer_debt WHERE customer IN (SELECT CAST(? AS TEXT) UNION"
               " SELECT id FROM customer_record WHERE parent <> '' AND parent = ?) AND"
               " (held <> ? OR state = ?) LIMIT 1",
               TL_VALUES(id->text, id->text, tl_cell_blob(tl_bytes(nothing, sizeof nothing)),
                         TL_COPY_PENDING),
               0) != 0;
}

/* A job shows its customer's details. */
static void erase_with_jobs(struct tl_records *records, const struct tl_customer_id *id)
{
    struct tl_json *jobs = tl_customer_jobs(records, id);

    TL_EACH_ITEM (item, jobs) {
        struct tl_customer_id job;

        TL_COPY(job.text, tl_json_chars(item));
        tl_customer_record_erase(records, &job);
    }
    tl_json_free(jobs);
    tl_customer_record_erase(records, id);
}

void tl_customer_record_erase_unused(struct tl_records *records, const struct tl_customer_id *id)
{
    struct tl_customer_id parent;

    if (id->text[0] == '\0' || is_in_use(records, id))
        return;
    parent = tl_customer_care(records, id).parent;
    erase_with_jobs(records, id);
    if (parent.text[0] != '\0' && !is_in_use(records, &parent))
        erase_with_jobs(records, &parent);
}

void tl_customer_record_leave(struct tl_records *records, const struct tl_customer_id *id,
                              const struct tl_customer_id *to)
{
    const struct tl_cell cells[] = {tl_cell_text(to->text), tl_cell_text(id->text)};

    tl_db_put(records->db,
              "UPDATE customer_record SET parent = ? WHERE parent <> '' AND parent = ?", cells, 2);
    tl_db_put(records->db,
              "INSERT INTO schedule_follower SELECT kind, CAST(? AS TEXT), schedule FROM"
              " schedule_follower WHERE kind = " SQL_FOLLOWER_CUSTOMER
              " AND who = ? ON CONFLICT DO NOTHING",
              cells, 2);
    tl_past_invoices_move(records, id, to);
    if (!tl_customer_has_debts(records, id))
        tl_db_put(records->db, "DELETE FROM customer_record WHERE id = ?", &cells[1], 1);
}

void tl_customer_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    struct tl_customer_record labeled;
    struct tl_customer_id filed;

    filed = tl_customer_copy_of(records, id).customer;
    tl_customer_copy_drop(records, id);
    tl_customer_record_erase_unused(records, &filed);
    tl_customer_record_of_case(records, id, &labeled);
    if (!labeled.erased && (labeled.stored || tl_json_get(labeled.about, "number") != NULL))
        tl_customer_record_erase_unused(records, &labeled.id);
    tl_customer_record_free(&labeled);
}

/* ---- copies ---- */

struct tl_customer_copy tl_customer_copy_read(const struct tl_db_row *row)
{
    const struct tl_bytes held = row->cell[5].bytes;
    struct tl_customer_copy copy = {
        .state = (enum tl_copy_state)((uint64_t)row->cell[2].number % (TL_COPY_PENDING + 1u)),
        .revision = row->cell[3].number,
        .seen = row->cell[4].number};

    if (!tl_cell_to_case(&copy.case_id, &row->cell[0]))
        return copy;
    tl_cell_copy(copy.customer.text, sizeof copy.customer.text, &row->cell[1]);
    for (size_t i = 0; i < TL_CUSTOMER_PARTS && 8u * (i + 1u) <= held.len; i++)
        copy.held[i] = (int64_t)tl_get_u64be(held.ptr + 8u * i);
    return copy;
}

struct tl_customer_copy tl_customer_copy_of(struct tl_records *records, const struct tl_id *id)
{
    struct tl_customer_copy copy = {.case_id = *id, .state = TL_COPY_UNREAD, .revision = -1};

    TL_FIRST_ROW (row, records->db, TL_COPY_SELECT "WHERE d.case_id = ?", TL_VALUES(TL_ID_TEXT(id)))
        copy = tl_customer_copy_read(row);
    return copy;
}

/* `cells` are a debt and its next customer.  The present one may have no other. */
static void note_leaving(struct tl_records *records, const struct tl_cell cells[2])
{
    tl_db_put(records->db,
              "INSERT INTO customer_lone SELECT customer FROM customer_debt WHERE case_id = ? AND"
              " customer <> ? ON CONFLICT DO NOTHING",
              cells, 2);
}

void tl_customer_copy_put(struct tl_records *records, const struct tl_customer_copy *copy)
{
    uint8_t held[8u * TL_CUSTOMER_PARTS];
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&copy->case_id)),
                                    tl_cell_text(copy->customer.text),
                                    tl_cell_int(copy->state),
                                    tl_cell_int(copy->revision),
                                    tl_cell_int(copy->seen),
                                    tl_cell_blob(tl_bytes(held, sizeof held)),
                                    tl_cell_text(copy->customer.text),
                                    tl_cell_int(copy->revision)};

    for (size_t i = 0; i < sizeof held; i++)
        held[i] = (uint8_t)((uint64_t)copy->held[i / 8u] >> (56u - 8u * (i % 8u)));
    note_leaving(records, cells);
    tl_db_put(records->db, "DELETE FROM customer_lone WHERE id = ?", &cells[1], 1);
    tl_db_put(records->db,
              "INSERT INTO customer_debt VALUES (?, ?, ?, ?, ?, ?, (SELECT count(*) FROM"
              " customer_record WHERE id = ? AND revision > ?)) ON CONFLICT (case_id) DO UPDATE SET"
              " customer = excluded.customer, state = excluded.state, revision = excluded.revision,"
              " seen = excluded.seen, held = excluded.held, behind = excluded.behind",
              cells, TL_COUNT(cells));
}

void tl_customer_copy_drop(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(id)), tl_cell_text("")};

    note_leaving(records, cells);
    tl_db_put(records->db, "DELETE FROM customer_debt WHERE case_id = ?", cells, 1);
}

void tl_customer_copy_outdate(struct tl_records *records, const struct tl_id *id, uint64_t leaf)
{
    tl_db_put(records->db,
              "UPDATE customer_debt SET state = " SQL_COPY_UNREAD
              " WHERE case_id = ? AND seen <= ? AND state IN (" SQL_COPY_KNOWN ", " SQL_COPY_APART
              ")",
              TL_VALUES(TL_ID_TEXT(id), (int64_t)leaf));
}
