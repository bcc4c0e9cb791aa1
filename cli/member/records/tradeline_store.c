/* Stores the Metro 2 records that a member has sent or received, and the terms that find them. */
#include "tradeline_store.h"

#include "labels.h"
#include "messages.h"

#include "base/mem.h"

#include "tl/basics.h"

/* ---- files ---- */

void tl_stored_file_put(struct tl_records *records, const struct tl_stored_file *file)
{
    tl_db_put(records->db,
              "INSERT INTO tradeline_file VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT"
              " (file) DO UPDATE SET pending = excluded.pending, made_s = excluded.made_s",
              TL_VALUES(TL_ID_TEXT(&file->id), file->furnisher, file->cycle, file->number,
                        file->own, file->correction, file->bureaus, file->pending, file->refused,
                        file->made_s, tl_cell_blob(tl_bytes(file->header, file->header_bytes))));
}

void tl_stored_file_done(struct tl_records *records, const struct tl_id *file)
{
    tl_db_put(records->db, "UPDATE tradeline_file SET pending = 0 WHERE file = ?",
              TL_VALUES(TL_ID_TEXT(file)));
}

struct tl_stored_file *tl_stored_files(struct tl_records *records, size_t *count)
{
    struct tl_stored_file *files = NULL;
    size_t cap = 0;

    *count = 0;
    TL_EACH_ROW (row, records->db, "SELECT * FROM tradeline_file ORDER BY cycle, furnisher, number",
                 NULL, 0) {
        const struct tl_bytes header = tl_row_bytes(row, "header");
        struct tl_stored_file file = {.cycle = (uint32_t)tl_row_int(row, "cycle"),
                                      .number = (uint32_t)tl_row_int(row, "number"),
                                      .own = tl_row_int(row, "own") != 0,
                                      .correction = tl_row_int(row, "correction") != 0,
                                      .bureaus = (uint32_t)tl_row_int(row, "bureaus"),
                                      .pending = tl_row_int(row, "pending") != 0,
                                      .refused = tl_row_int(row, "refused"),
                                      .made_s = tl_row_int(row, "made_s"),
                                      .header_bytes = header.len};

        if (!tl_cell_to_case(&file.id, tl_row_cell(row, "file")) ||
            header.len > sizeof file.header) {
            tl_db_fail(records->db, TL_ERR_CORRUPT, "a Metro 2 file in the records is damaged");
            break;
        }
        TL_ROW_COPY(file.furnisher, row, "furnisher");
        if (header.len > 0)
            memcpy(file.header, header.ptr, header.len);
        TL_APPEND(files, *count, cap, file);
    }
    return files;
}

int64_t tl_stored_file_count(struct tl_records *records, const struct tl_id *file)
{
    return tl_db_number(
        records->db, "SELECT count(*) FROM tradeline_record WHERE file = ? AND sealed IS NOT NULL",
        TL_VALUES(TL_ID_TEXT(file)), 0);
}

/* ---- records ---- */

static bool is_text(struct tl_bytes bytes)
{
    for (size_t i = 0; i < bytes.len; i++)
        if ((bytes.ptr[i] < ' ' || bytes.ptr[i] > '~') && bytes.ptr[i] != '\n')
            return false;
    return true;
}

/* A record in characters stays readable, because a person's export shows this tree. */
void tl_stored_record_put(struct tl_records *records, const struct tl_id *file, int64_t place,
                          const struct tl_stored_record *record)
{
    const struct tl_bytes bytes = tl_bytes(record->bytes, record->len);
    struct tl_json *plain = NULL;
    TL_TEXT(label, "tradeline/%s", TL_ID_TEXT(&record->case_id));

    if (!tl_label_is_erased(records, &record->case_id))
        plain = TL_OBJECT(TL_TREE("salt", tl_json_hex(tl_bytes(record->salt.b, TL_HASH_BYTES))),
                          TL_TREE("record", is_text(bytes) ? tl_json_text(bytes) : NULL),
                          TL_TREE("packed", is_text(bytes) ? NULL : tl_json_hex(bytes)));
    TL_SEALED(sealed, records, label, plain);
    tl_db_put(records->db,
              "INSERT INTO tradeline_record VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(TL_ID_TEXT(file), place, TL_ID_TEXT(&record->case_id),
                        tl_cell_blob(tl_bytes(record->hash.b, TL_HASH_BYTES)), record->leaf,
                        sealed));
    tl_json_free(plain);
}

static bool record_open(struct tl_stored_record *record, const struct tl_json *plain)
{
    const char *text = tl_json_get_chars(plain, "record");
    const char *packed = tl_json_get_str(plain, "packed");

    record->len = text != NULL ? strlen(text) : strlen(packed) / 2u;
    if (record->len > sizeof record->bytes ||
        !tl_unhex(record->salt.b, TL_HASH_BYTES, tl_json_get_str(plain, "salt")))
        return false;
    if (text == NULL)
        return tl_unhex(record->bytes, record->len, packed);
    memcpy(record->bytes, text, record->len);
    return true;
}

static bool record_read(void *out, void *host, const struct tl_db_row *row)
{
    struct tl_records *records = host;
    struct tl_stored_record *record = out;
    const struct tl_bytes hash = tl_row_bytes(row, "hash");
    TL_TEXT(label, "tradeline/%s", tl_cell_chars(tl_row_cell(row, "case_id")));
    struct tl_json *plain = tl_sealed_open(records, label, tl_row_cell(row, "sealed"));
    const bool whole = tl_cell_to_case(&record->case_id, tl_row_cell(row, "case_id")) &&
                       hash.len == TL_HASH_BYTES && record_open(record, plain);

    tl_json_free(plain);
    if (!whole) {
        tl_db_fail(records->db, TL_ERR_CORRUPT, "a tradeline in the records is damaged");
        return false;
    }
    memcpy(record->hash.b, hash.ptr, hash.len);
    record->leaf = tl_row_int(row, "leaf");
    record->cycle = (uint32_t)tl_row_int(row, "cycle");
    return true;
}

const struct tl_row_reader tl_stored_record_reader = {.bytes = sizeof(struct tl_stored_record),
                                                      .read = record_read};

#define LEAVES(condition)                                                                          \
    "SELECT leaf FROM tradeline_record WHERE " condition                                           \
    " AND leaf > 0 AND file IN (SELECT file FROM tradeline_file) ORDER BY leaf"

int64_t *tl_stored_leaves(struct tl_records *records, const struct tl_id *only, size_t *count)
{
    const char *id = only != NULL ? TL_ID_TEXT(only) : "";
    int64_t *leaves = NULL;
    size_t cap = 0;

    *count = 0;
    TL_EACH_ROW (row, records->db, only != NULL ? LEAVES("case_id = ?") : LEAVES("case_id <> ?"),
                 TL_VALUES(id))
        TL_APPEND(leaves, *count, cap, tl_row_int(row, "leaf"));
    return leaves;
}

void tl_stored_seed(struct tl_records *records, uint32_t cycle, struct tl_hash *out)
{
    char seed[2u * TL_HASH_BYTES + 1u];

    tl_random_hex(seed, TL_HASH_BYTES);
    tl_db_put(records->db, "DELETE FROM tradeline_seed WHERE cycle < ?", TL_VALUES(cycle));
    tl_db_put(records->db, "INSERT INTO tradeline_seed VALUES (?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(cycle, seed));
    TL_FIRST_ROW (row, records->db, "SELECT seed FROM tradeline_seed WHERE cycle = ?",
                  TL_VALUES(cycle))
        TL_ROW_COPY(seed, row, "seed");
    tl_records_derive(out, tl_bytes(records->key.b, sizeof records->key.b), "tradeline-salts",
                      tl_bytes_str(seed));
}

/* ---- searching ---- */

static struct tl_alias alias_of(const struct tl_records *records, struct tl_stored_term term)
{
    TL_TEXT(text, "%s %.*s", term.kind, (int)term.text.len, (const char *)term.text.ptr);

    return tl_alias_of(records, "tradeline", text);
}

void tl_stored_term_put(struct tl_records *records, struct tl_stored_term term,
                        const struct tl_id *id, const char *furnisher)
{
    const struct tl_alias alias = alias_of(records, term);

    tl_db_put(records->db,
              "INSERT INTO tradeline_term SELECT ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM label"
              " WHERE case_id = ? AND sealed IS NULL) ON CONFLICT DO NOTHING",
              TL_VALUES(alias.text, TL_ID_TEXT(id), furnisher, TL_ID_TEXT(id)));
}

struct tl_json *tl_stored_term_find(struct tl_records *records, struct tl_stored_term term)
{
    const struct tl_alias alias = alias_of(records, term);
    struct tl_json *found = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT case_id, furnisher FROM tradeline_term WHERE term = ? ORDER BY furnisher,"
                 " case_id",
                 TL_VALUES(alias.text))
        tl_json_add(found, TL_OBJECT(TL_BYTES("case", tl_row_bytes(row, "case_id")),
                                     TL_BYTES("furnisher", tl_row_bytes(row, "furnisher"))));
    return found;
}
