/* Stores an agency's copies of people, notes and documents, and the days of their review. */
#include "kept_files.h"

#include "labels.h"
#include "messages.h"

#include "base/mem.h"
#include "base/words.h"

#include "tl/basics.h"

#define MARK_TEXT  (2u * TL_HASH_BYTES + 1u)
#define LABEL_TEXT (TL_ID_TEXT_BYTES + MARK_TEXT + 16u)
#define WORD_TEXT  160u
#define WORDS_MAX  8u /* of a name */

/* ---- terms ---- */

/* Takes the next word off `rest`, without case and accents.  False: none is left. */
static bool next_term(const struct tl_records *records, struct tl_bytes *rest, struct tl_alias *out)
{
    char word[WORD_TEXT];
    size_t len = 0;

    while (rest->len > 0) {
        const uint32_t character = tl_word_next(rest);
        const enum tl_letter_kind kind = tl_word_letter(character);
        const bool parts = kind == TL_LETTER_BLANK || character == '-' || character == ',';

        if (parts && len > 0)
            break;
        if (!parts && kind != TL_LETTER_OTHER && kind != TL_LETTER_MARK && len + 10u < WORD_TEXT)
            len += (size_t)snprintf(word + len, sizeof word - len, "%x.",
                                    (unsigned)tl_word_lower(tl_word_base(character)));
    }
    if (len > 0)
        *out = tl_alias_of(records, "kept-word", word);
    return len > 0;
}

struct kept_file_keeper {
    struct tl_records *records;
    char hex[TL_ID_TEXT_BYTES];
    uint32_t version;
    struct tl_json *person;
};

static void term_put(const struct kept_file_keeper *k, const struct tl_alias *term)
{
    if (term->text[0] != '\0')
        tl_db_put(k->records->db, "INSERT INTO kept_term VALUES (?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(term->text, k->hex));
}

static void terms_put(const struct kept_file_keeper *k, const char *name, const char *value)
{
    struct tl_bytes rest = tl_bytes_str(value);
    struct tl_alias term = {""};

    if (strcmp(name, TL_LABEL_NUMBER) == 0 || strcmp(name, TL_LABEL_CUSTOMER) == 0)
        term = tl_alias_of(k->records, "kept-number", value);
    else if (strstr(name, "mail") != NULL || strstr(name, "phone") != NULL)
        term = tl_address_alias(k->records, value);
    term_put(k, &term);
    if (strstr(name, "name") == NULL || strstr(name, "creditor") != NULL ||
        strstr(name, "owner") != NULL)
        return;
    for (size_t i = 0; i < WORDS_MAX && next_term(k->records, &rest, &term); i++)
        term_put(k, &term);
}

struct tl_json *tl_kept_find(struct tl_records *records, const char *text)
{
    const struct tl_alias number = tl_alias_of(records, "kept-number", text);
    const struct tl_alias address = tl_address_alias(records, text);
    struct tl_cell cells[WORDS_MAX + 3u] = {tl_cell_text(number.text), tl_cell_text(address.text)};
    struct tl_alias word[WORDS_MAX];
    struct tl_bytes rest = tl_bytes_str(text);
    struct tl_json *ids = tl_json_array();
    size_t words = 0;

    while (words < WORDS_MAX && next_term(records, &rest, &word[words])) {
        size_t same = 0;

        while (strcmp(word[same].text, word[words].text) != 0)
            same++;
        words += same == words;
    }
    for (size_t i = 0; i < WORDS_MAX; i++)
        cells[2u + i] = tl_cell_text(i < words ? word[i].text : "");
    cells[WORDS_MAX + 2u] = tl_cell_int((int64_t)words);
    TL_EACH_ROW (row, records->db,
                 "SELECT case_id FROM kept_term WHERE term IN (?, ?) UNION SELECT case_id FROM"
                 " kept_term WHERE term IN (?, ?, ?, ?, ?, ?, ?, ?) AND case_id IN (SELECT case_id"
                 " FROM kept_review) GROUP BY case_id HAVING count(*) = ? LIMIT 200",
                 cells, WORDS_MAX + 3u)
        tl_json_add(ids, tl_json_text(tl_row_bytes(row, "case_id")));
    return ids;
}

/* ---- items ---- */

static const char *label_of(char out[LABEL_TEXT], const char *hex, const char *mark, int kind)
{
    TL_FORMAT_INTO(out, LABEL_TEXT, "kept/%s/%d/%s", hex, kind, mark);
    return out;
}

static void item_put(const struct kept_file_keeper *k, enum tl_kept_kind kind, const char *mark,
                     const struct tl_json *value, struct tl_cell content)
{
    char label[LABEL_TEXT];
    TL_SEALED(sealed, k->records, label_of(label, k->hex, mark, (int)kind), value);

    tl_db_put(k->records->db,
              "INSERT INTO kept_item VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(k->hex, kind, mark, k->version, sealed, content));
}

/* Each version has all earlier notes, so a note is stored once, under the version that added it. */
static void notes_put(struct kept_file_keeper k, const struct tl_json *notes)
{
    TL_EACH_ITEM (note, notes) {
        char *text = tl_json_dump(note);
        struct kept_file_keeper own = k;
        int64_t version;

        if (tl_json_number(tl_json_at(note, 2), &version))
            own.version = (uint32_t)version;
        if (tl_json_chars(tl_json_at(note, 1)) != NULL)
            item_put(&own, TL_KEPT_NOTE, tl_alias_of(k.records, k.hex, text).text, note,
                     tl_cell_text(NULL));
        tl_mem_free_secret(text);
    }
}

void tl_kept_person_put(struct tl_records *records, const struct tl_id *id, uint32_t version,
                        const struct tl_json *fields)
{
    struct kept_file_keeper k = {
        .records = records, .version = version, .person = tl_json_object()};
    char mark[16];

    tl_hex(k.hex, tl_bytes(id->b, TL_ID_BYTES));
    TL_FORMAT(mark, "%u", (unsigned)version);
    TL_EACH_MEMBER (member, fields) {
        const char *text = tl_json_chars(member.value);
        struct tl_json *notes = NULL;

        if (text == NULL || text[0] == '\0')
            continue;
        if (strncmp(member.key, "notes_", 6) == 0)
            notes = tl_json_try(tl_bytes_str(text));
        if (tl_json_is_array(notes)) {
            notes_put(k, notes);
        } else {
            tl_json_set_str(k.person, member.key, text);
            terms_put(&k, member.key, text);
        }
        tl_json_free(notes);
    }
    item_put(&k, TL_KEPT_PERSON, mark, k.person, tl_cell_text(NULL));
    tl_json_free(k.person);
}

bool tl_kept_person_has(struct tl_records *records, const struct tl_id *id, uint32_t version)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM kept_item WHERE case_id = ? AND kind = ? AND version >= ?",
                        TL_VALUES(TL_ID_TEXT(id), TL_KEPT_PERSON, version), 0) == 1;
}

struct tl_json *tl_kept_items(struct tl_records *records, const struct tl_id *id,
                              enum tl_kept_kind kind)
{
    const char *hex = TL_ID_TEXT(id);
    struct tl_json *items = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT mark, version, sealed FROM kept_item WHERE case_id = ? AND kind = ?"
                 " ORDER BY version DESC, mark",
                 TL_VALUES(hex, kind)) {
        struct tl_json *item = tl_json_object();
        char label[LABEL_TEXT];
        char mark[MARK_TEXT];

        TL_ROW_COPY(mark, row, "mark");
        tl_json_set_str(item, "mark", mark);
        tl_json_set_int(item, "version", tl_row_int(row, "version"));
        tl_json_set(item, "value",
                    tl_sealed_open(records, label_of(label, hex, mark, (int)kind),
                                   tl_row_cell(row, "sealed")));
        tl_json_add(items, item);
    }
    return items;
}

void tl_kept_drop(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    tl_db_put(records->db, "DELETE FROM kept_item WHERE case_id = ?", &cell, 1);
    tl_db_put(records->db, "DELETE FROM kept_term WHERE case_id = ?", &cell, 1);
}

/* ---- documents ---- */

#define CONTENT (-1) /* in a label, in place of a kind */

void tl_kept_document_put(struct tl_records *records, const struct tl_id *id,
                          const struct tl_hash *commitment, const struct tl_json *about,
                          struct tl_bytes content)
{
    struct kept_file_keeper k = {.records = records};
    char label[LABEL_TEXT];
    char mark[MARK_TEXT];

    tl_hex(k.hex, tl_bytes(id->b, TL_ID_BYTES));
    tl_hex(mark, tl_bytes(commitment->b, TL_HASH_BYTES));
    TL_SEALED_BYTES(sealed, &records->key, tl_bytes_str(label_of(label, k.hex, mark, CONTENT)),
                    content);
    item_put(&k, TL_KEPT_DOCUMENT, mark, about, sealed);
}

bool tl_kept_document_get(struct tl_records *records, const struct tl_id *id,
                          const char *commitment, struct tl_bytes *out)
{
    const char *hex = TL_ID_TEXT(id);
    char label[LABEL_TEXT];

    *out = TL_BYTES_NONE;
    TL_FIRST_ROW (row, records->db,
                  "SELECT content FROM kept_item WHERE case_id = ? AND kind = ? AND mark = ?",
                  TL_VALUES(hex, TL_KEPT_DOCUMENT, commitment)) {
        const struct tl_buf plain =
            tl_bytes_unseal(&records->key, tl_bytes_str(label_of(label, hex, commitment, CONTENT)),
                            tl_row_bytes(row, "content"));

        *out = (struct tl_bytes){plain.ptr, plain.len};
        if (plain.ptr == NULL)
            tl_db_fail(records->db, TL_ERR_CORRUPT, "a document in the records is damaged");
    }
    return out->ptr != NULL;
}

void tl_kept_document_drop(struct tl_records *records, const struct tl_id *id,
                           const char *commitment)
{
    tl_db_put(records->db, "DELETE FROM kept_item WHERE case_id = ? AND kind = ? AND mark = ?",
              TL_VALUES(TL_ID_TEXT(id), TL_KEPT_DOCUMENT, commitment));
}

/* ---- reviews ---- */

#define REVIEWS "SELECT case_id, after_leaf, due_day, erasure, confirmed FROM kept_review WHERE "

static bool take_review(struct tl_kept_review *review, const struct tl_db_row *row)
{
    *review = (struct tl_kept_review){.after_leaf = (uint64_t)row->cell[1].number,
                                      .due_on = (int32_t)row->cell[2].number,
                                      .erasure = (enum tl_kept_erasure)row->cell[3].number,
                                      .confirmed = row->cell[4].number != 0};
    return tl_cell_to_case(&review->case_id, &row->cell[0]);
}

bool tl_kept_review_of(struct tl_records *records, const struct tl_id *id,
                       struct tl_kept_review *out)
{
    *out = (struct tl_kept_review){.case_id = *id, .after_leaf = UINT64_MAX};
    TL_FEW_ROWS (row, records->db, REVIEWS "case_id = ?", TL_VALUES(TL_ID_TEXT(id)))
        if (!take_review(out, row))
            break;
    return out->after_leaf != UINT64_MAX;
}

void tl_kept_review_put(struct tl_records *records, const struct tl_kept_review *review)
{
    tl_db_put(records->db,
              "INSERT INTO kept_review VALUES (?, ?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET"
              " after_leaf = excluded.after_leaf, due_day = excluded.due_day,"
              " erasure = excluded.erasure, confirmed = excluded.confirmed",
              TL_VALUES(TL_ID_TEXT(&review->case_id), (int64_t)review->after_leaf, review->due_on,
                        review->erasure, review->confirmed));
}

void tl_kept_review_drop(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db, "DELETE FROM kept_review WHERE case_id = ?", TL_VALUES(TL_ID_TEXT(id)));
}

void tl_kept_reviews_due(struct tl_records *records, int32_t today, uint64_t next,
                         struct tl_kept_reviews *out)
{
    out->count = 0;
    TL_FEW_ROWS (row, records->db,
                 REVIEWS "erasure IN (0, 1) AND due_day <= ? AND after_leaf < ? LIMIT 256",
                 TL_VALUES(today, (int64_t)next)) {
        out->count += take_review(&out->item[out->count], row);
        if (out->count >= TL_KEPT_REVIEWS_A_PAGE)
            break;
    }
}

bool tl_kept_review_is_due(struct tl_records *records, int32_t today)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM kept_review WHERE erasure IN (0, 1, 2) AND due_day <= ? AND"
                        " (erasure <> 2 OR confirmed <> 0) LIMIT 1",
                        TL_VALUES(today), 0) == 1;
}

void tl_kept_reviews_to_attest(struct tl_records *records, int32_t today,
                               struct tl_kept_reviews *out)
{
    out->count = 0;
    TL_FEW_ROWS (row, records->db,
                 REVIEWS "erasure IN (1, 2) AND due_day <= ? AND confirmed <> 0 LIMIT 256",
                 TL_VALUES(today)) {
        out->count += take_review(&out->item[out->count], row);
        if (out->count >= TL_KEPT_REVIEWS_A_PAGE)
            break;
    }
}
