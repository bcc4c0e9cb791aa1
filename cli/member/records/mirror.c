/* Stores the mirror of the books. */
#include "mirror.h"

#include "books_reading.h"
#include "connections.h"
#include "labels.h"

#include "base/mem.h"
#include "base/today.h"
#include "messages.h"
#include "tables/stored_numbers.h"

#define BOUND_MAX 200u
#define NAME_TEXT 64u
#define KEY       " name = ? AND kind = ? AND id = ?"

int64_t tl_mirror_open(const struct tl_books_record *record)
{
    if (record->state != TL_BOOKS_POSTED || record->kind == TL_BOOKS_CUSTOMER)
        return 0;
    return record->kind == TL_BOOKS_INVOICE ? record->open_minor : -record->open_minor;
}

static int64_t hash_of(const struct tl_records *records, const char *text)
{
    struct tl_hash hash;

    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), "mirror",
                      tl_bytes_str(text));
    return (int64_t)(tl_get_u64be(hash.b) >> 1 | 1u);
}

int64_t tl_mirror_key_mark(const struct tl_records *records, const char *key)
{
    return key[0] != '\0' ? hash_of(records, key) : 0;
}

static void bound_of(char out[BOUND_MAX], const char *name, int64_t kind, const char *id)
{
    TL_FORMAT_INTO(out, BOUND_MAX, "mirror\n%s\n%d\n%s", name, (int)kind, id);
}

/* ---- reading ---- */

void tl_mirror_row_free(struct tl_mirror_row *row)
{
    tl_json_free(row->stored);
    tl_json_free(row->notes);
    *row = (struct tl_mirror_row){.record = tl_books_record_read(NULL)};
}

void tl_mirror_rows_free(struct tl_mirror_rows *rows)
{
    for (size_t i = 0; i < rows->count; i++)
        tl_mirror_row_free(&rows->at[i]);
    tl_mem_free(rows->at);
    *rows = (struct tl_mirror_rows){.count = 0};
}

void tl_mirror_load(const struct tl_mirror *mirror, const char *condition,
                    const struct tl_cell *cells, size_t count, struct tl_mirror_rows *rows)
{
    struct tl_cell all[4] = {tl_cell_text(mirror->name)};

    for (size_t i = 0; i < count && i < 3u; i++)
        all[i + 1u] = cells[i];
    TL_TEXT(sql,
            "SELECT kind, id, case_id, digest, dirty, erased, sealed FROM books_mirror WHERE"
            " name = ? AND %s",
            condition);
    TL_ROWS (from, count > 0 ? TL_ROWS_FEW : TL_ROWS_ALL, mirror->records->db, sql, all,
             count + 1u) {
        struct tl_mirror_row row = {.digest = from->cell[3].number,
                                    .dirty = from->cell[4].number != 0,
                                    .erased = from->cell[5].number != 0};
        char bound[BOUND_MAX];
        char id[BOUND_MAX / 2u + 1u];
        struct tl_json *both;

        tl_cell_copy(id, sizeof id, &from->cell[1]);
        bound_of(bound, mirror->name, from->cell[0].number, id);
        both = tl_connection_unseal(mirror->records, bound, from->cell[6].bytes);
        if (both == NULL)
            break;
        row.stored = tl_json_keep(tl_json_at(both, 0));
        row.notes = tl_json_keep(tl_json_at(both, 1));
        row.record = tl_books_record_read(row.stored);
        row.bound = tl_cell_to_case(&row.case_id, &from->cell[2]);
        tl_json_free(both);
        TL_APPEND(rows->at, rows->count, rows->cap, row);
    }
}

static bool first_take(struct tl_mirror_rows *rows, struct tl_mirror_row *out)
{
    const bool found = rows->count > 0;

    *out = (struct tl_mirror_row){.record = tl_books_record_read(NULL)};
    if (found)
        *out = rows->at[--rows->count];
    tl_mirror_rows_free(rows);
    return found;
}

bool tl_mirror_get(const struct tl_mirror *mirror, enum tl_books_kind kind, const char *id,
                   struct tl_mirror_row *out)
{
    struct tl_mirror_rows rows = {0};

    tl_mirror_load(mirror, "kind = ? AND id = ?", TL_VALUES(kind, id), &rows);
    return first_take(&rows, out);
}

bool tl_mirror_of_case(const struct tl_mirror *mirror, const struct tl_id *case_id,
                       struct tl_mirror_row *out)
{
    struct tl_mirror_rows rows = {0};

    tl_mirror_load(mirror, "case_id = ?", TL_VALUES(TL_ID_TEXT(case_id)), &rows);
    return first_take(&rows, out);
}

/* ---- writing ---- */

static struct tl_cell seal(const struct tl_mirror *mirror, const struct tl_mirror_row *row)
{
    struct tl_json *both = tl_json_array();
    char bound[BOUND_MAX];
    struct tl_cell blob;

    tl_json_add(both, tl_json_keep(row->stored));
    tl_json_add(both, tl_json_keep(row->notes));
    bound_of(bound, mirror->name, row->record.kind, row->record.id);
    blob = tl_json_seal(&mirror->records->key, tl_bytes_str(bound), both);
    tl_json_free(both);
    return blob;
}

/* Gives the row another record, which may borrow from the one that it has. */
static void record_set(const struct tl_mirror *mirror, struct tl_mirror_row *row,
                       struct tl_books_record record)
{
    struct tl_json *stored;
    char *text;

    if (row->erased)
        record = (struct tl_books_record){.kind = record.kind,
                                          .state = record.state,
                                          .id = record.id,
                                          .customer_id = record.customer_id,
                                          .merged_into = record.merged_into,
                                          .dated_on = record.dated_on,
                                          .due_on = record.due_on,
                                          .currency = record.currency,
                                          .total_minor = record.total_minor,
                                          .open_minor = record.open_minor,
                                          .shares = record.shares};
    stored = tl_books_record_write(&record);
    text = tl_json_dump_sorted(stored);
    row->digest = hash_of(mirror->records, text);
    tl_mem_free(text);
    tl_json_free(row->stored);
    row->stored = stored;
    row->record = tl_books_record_read(stored);
}

/* The documents of the invoices that are due first are fetched first. */
static int64_t document_turn(const struct tl_mirror_row *row)
{
    if (row->erased || tl_mirror_open(&row->record) <= 0)
        return 0;
    return row->record.due_on > 0 ? row->record.due_on : 1;
}

static void row_store(const struct tl_mirror *mirror, const struct tl_mirror_row *row,
                      int64_t stamp)
{
    const struct tl_books_record *record = &row->record;
    const bool listed = record->kind >= TL_BOOKS_CREDIT && record->state == TL_BOOKS_POSTED;
    const struct tl_cell blob = seal(mirror, row);

    tl_db_put(mirror->records->db,
              "INSERT INTO books_mirror VALUES (?, ?, ?, ?, '', ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON"
              " CONFLICT (name, kind, id) DO UPDATE SET customer = excluded.customer, mark ="
              " excluded.mark, currency = excluded.currency, open_minor = excluded.open_minor,"
              " listed_on = excluded.listed_on, digest = excluded.digest, seen = excluded.seen,"
              " dirty = excluded.dirty, erased = excluded.erased, document_s = excluded.document_s,"
              " sealed = excluded.sealed",
              TL_VALUES(mirror->name, record->kind, record->id,
                        record->kind == TL_BOOKS_CUSTOMER ? record->id : record->customer_id,
                        tl_mirror_key_mark(mirror->records, tl_json_get_str(row->notes, "key")),
                        record->currency, tl_mirror_open(record), listed ? record->dated_on : 0,
                        row->digest, stamp, row->dirty, row->erased, document_turn(row), blob));
    tl_sealed_free(&blob);
}

static void invoices_touch(struct tl_db *db, const struct tl_cell key[3])
{
    tl_db_put(db,
              "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND kind = " SQL_BOOKS_INVOICE
              " AND id IN (SELECT"
              " invoice FROM books_share WHERE" KEY ")",
              TL_VALUES(key[0], key[0], key[1], key[2]));
}

static void shares_store(struct tl_db *db, const struct tl_cell key[3],
                         const struct tl_books_record *record)
{
    invoices_touch(db, key);
    tl_db_put(db, "DELETE FROM books_share WHERE" KEY, key, 3);
    for (size_t i = 0; record->state == TL_BOOKS_POSTED && i < tl_json_count(record->shares); i++) {
        const struct tl_books_share share = tl_books_share_at(record->shares, i);

        tl_db_put(db,
                  "INSERT INTO books_share VALUES (?, ?, ?, ?, ?) ON CONFLICT (name, kind, id,"
                  " invoice) DO UPDATE SET minor = books_share.minor + excluded.minor",
                  TL_VALUES(key[0], key[1], key[2], share.invoice_id, share.amount_minor));
    }
    invoices_touch(db, key);
}

static void on_way_store(struct tl_db *db, const struct tl_cell key[3], int64_t minor)
{
    tl_db_put(db, "DELETE FROM books_on_way WHERE" KEY, key, 3);
    if (minor > 0)
        tl_db_put(db, "INSERT INTO books_on_way VALUES (?, ?, ?, ?)",
                  TL_VALUES(key[0], key[1], key[2], minor));
}

bool tl_mirror_put(const struct tl_mirror *mirror, const struct tl_json *stored,
                   struct tl_mirror_arrival arrival)
{
    struct tl_books_record record = tl_books_record_read(stored);
    const struct tl_cell cells[] = {tl_cell_int(arrival.stamp), tl_cell_text(mirror->name),
                                    tl_cell_int(record.kind), tl_cell_text(record.id)};
    struct tl_mirror_row row;
    const bool known = tl_mirror_get(mirror, record.kind, record.id, &row);
    const int64_t digest = row.digest;
    const int64_t was_on_way = row.record.on_way_minor;
    bool news;

    if (!known)
        row.notes = tl_json_object();
    tl_json_set_flag(row.notes, "early",
                     !known && record.kind == TL_BOOKS_PAYMENT && record.state == TL_BOOKS_POSTED &&
                         record.dated_on < arrival.early_before);
    if (record.customer_id[0] == '\0')
        record.customer_id = row.record.customer_id;
    /* It went with its customer, and is a new debt now. */
    row.erased = row.erased && (row.bound || tl_mirror_open(&record) == 0);
    record_set(mirror, &row, record);
    row.dirty = row.digest != digest;
    if (row.dirty)
        row_store(mirror, &row, arrival.stamp);
    else
        tl_db_put(mirror->records->db, "UPDATE books_mirror SET seen = ? WHERE" KEY, cells, 4);
    if (row.dirty && row.record.kind >= TL_BOOKS_CREDIT)
        shares_store(mirror->records->db, cells + 1, &row.record);
    if (row.record.on_way_minor != was_on_way)
        on_way_store(mirror->records->db, cells + 1, row.record.on_way_minor);
    news = row.dirty;
    tl_mirror_row_free(&row);
    return news;
}

void tl_mirror_keep(const struct tl_mirror *mirror, const struct tl_mirror_row *row)
{
    const struct tl_cell blob = seal(mirror, row);

    tl_db_put(mirror->records->db,
              "UPDATE books_mirror SET case_id = ?, mark = ?, sealed = ? WHERE" KEY
              " AND digest = ?",
              TL_VALUES(row->bound ? tl_cell_text(TL_ID_TEXT(&row->case_id)) : tl_cell_text(""),
                        tl_mirror_key_mark(mirror->records, tl_json_get_str(row->notes, "key")),
                        blob, mirror->name, row->record.kind, row->record.id, row->digest));
    tl_sealed_free(&blob);
}

void tl_mirror_drop(const struct tl_mirror *mirror)
{
    struct tl_db *db = mirror->records->db;
    const struct tl_cell name = tl_cell_text(mirror->name);

    tl_db_put(db, "DELETE FROM books_mirror WHERE name = ?", &name, 1);
    tl_db_put(db, "DELETE FROM books_share WHERE name = ?", &name, 1);
    tl_db_put(db, "DELETE FROM books_difference WHERE name = ?", &name, 1);
    tl_db_put(db, "DELETE FROM books_outbox WHERE name = ?", &name, 1);
    tl_db_put(db, "DELETE FROM books_marked WHERE name = ?", &name, 1);
    tl_db_put(db, "DELETE FROM books_on_way WHERE name = ?", &name, 1);
}

/* ---- by case ---- */

/* `name` gets that of the case's connection. */
static bool case_find(struct tl_records *records, const struct tl_id *case_id, char name[NAME_TEXT],
                      struct tl_mirror_row *out)
{
    name[0] = '\0';
    TL_FIRST_ROW (row, records->db, "SELECT name FROM books_mirror WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(case_id)))
        tl_cell_copy(name, NAME_TEXT, tl_row_cell(row, "name"));
    return name[0] != '\0' && tl_mirror_of_case(&(struct tl_mirror){records, name}, case_id, out);
}

static void row_erase(const struct tl_mirror *mirror, struct tl_mirror_row *row)
{
    static const char *const texts[] = {"key", "link"};

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        tl_json_set_str(row->notes, texts[i], "");
    row->erased = true;
    record_set(mirror, row, row->record);
    row_store(mirror, row, 0);
}

void tl_mirror_erase_customer(const struct tl_mirror *mirror, const char *id)
{
    const struct tl_cell cells[] = {tl_cell_text(mirror->name), tl_cell_text(id)};
    struct tl_mirror_rows rows = {0};

    if (id[0] == '\0' ||
        tl_db_number(mirror->records->db,
                     "SELECT 1 FROM books_mirror WHERE name = ? AND customer = ? AND erased = 0 AND"
                     " (case_id <> '' OR open_minor <> 0) LIMIT 1",
                     cells, 2, 0) != 0)
        return;
    tl_mirror_load(mirror, "customer = ? AND erased = 0", cells + 1, 1, &rows);
    for (size_t i = 0; i < rows.count; i++)
        row_erase(mirror, &rows.at[i]);
    tl_mirror_rows_free(&rows);
}

void tl_mirror_erase(struct tl_records *records, const struct tl_id *case_id)
{
    char name[NAME_TEXT];
    const struct tl_mirror mirror = {records, name};
    struct tl_mirror_row row;

    if (!case_find(records, case_id, name, &row))
        return;
    row_erase(&mirror, &row);
    tl_mirror_erase_customer(&mirror, row.record.customer_id);
    tl_mirror_erase_customer(&mirror, tl_json_get_str(row.notes, "customer"));
    tl_mirror_row_free(&row);
}

static bool has_doubt(const struct tl_mirror *mirror, const char *customer)
{
    struct tl_json *reading =
        tl_connection_slot_read(mirror->records, mirror->name, TL_SLOT_READING);
    struct tl_mirror_rows rows = {0};
    bool doubt = false;

    if (tl_json_get_int(reading, "doubts") > 0)
        tl_mirror_load(mirror, "customer = ? AND kind + 0 = ?",
                       TL_VALUES(customer, TL_BOOKS_PAYMENT), &rows);
    for (size_t i = 0; i < rows.count; i++)
        doubt = doubt || tl_json_get_bool(rows.at[i].notes, "doubt");
    tl_mirror_rows_free(&rows);
    tl_json_free(reading);
    return doubt;
}

bool tl_mirror_states_all_money(struct tl_records *records, const struct tl_id *case_id)
{
    char name[NAME_TEXT];
    struct tl_mirror_row row;
    bool stated;

    if (!case_find(records, case_id, name, &row))
        return false;
    stated = tl_json_get_int(row.notes, "rest") <= 0 &&
             !has_doubt(&(struct tl_mirror){records, name}, row.record.customer_id);
    tl_mirror_row_free(&row);
    return stated;
}

char *tl_mirror_link(struct tl_records *records, const struct tl_id *case_id)
{
    char name[NAME_TEXT];
    struct tl_mirror_row row;
    const char *link;
    char *copy = NULL;

    if (!case_find(records, case_id, name, &row))
        return NULL;
    link = tl_json_get_str(row.notes, "link");
    if (link[0] != '\0' && tl_mirror_open(&row.record) > 0 &&
        tl_now_s() - tl_json_get_int(row.notes, "link_s") < TL_MIRROR_LINK_DAYS * INT64_C(86400))
        copy = tl_mem_copy(link, strlen(link));
    tl_mirror_row_free(&row);
    return copy;
}
