/* Values of a leaf's body as the tables take them. */
#include "posting.h"
#include "rows.h"

#include "base/mem.h"

struct tl_cell tl_book_word(const struct tl_json *object, const char *key)
{
    return tl_cell_text(tl_json_get_chars(object, key));
}

struct tl_cell tl_book_number(const struct tl_json *object, const char *key)
{
    int64_t value;

    return tl_json_number(tl_json_get(object, key), &value) ? tl_cell_int(value)
                                                            : tl_cell_text(NULL);
}

/* Members keep their places for ever, and finding one decodes all before it with their keys. */
struct tl_cell tl_book_member(struct tl_casebook *book, uint32_t party)
{
    struct tl_party_name *name;

    if (!tl_is_party(party))
        return tl_cell_text(NULL);
    name = tl_keyed_at(&book->parties, party, sizeof *name);
    return tl_cell_text(name->id[0] != '\0' || tl_party_name(book->names, party, name) ? name->id
                                                                                       : NULL);
}

struct tl_cell tl_book_day(const struct tl_cell *date)
{
    int32_t day;

    return date->kind == TL_CELL_TEXT && tl_date_parse(date->bytes, &day) ? tl_cell_int(day)
                                                                          : tl_cell_text(NULL);
}

int32_t tl_book_date(struct tl_cell date, int32_t unless)
{
    const struct tl_cell day = tl_book_day(&date);

    return day.kind == TL_CELL_INT ? (int32_t)day.number : unless;
}

struct tl_cell tl_book_date_cell(char room[11], int32_t date)
{
    tl_date_text(room, date);
    return tl_cell_text(date == TL_DATE_NONE ? NULL : room);
}

bool tl_book_is(const char *word, const char *const *list)
{
    while (*list != NULL && (**list != word[0] || strcmp(*list, word) != 0))
        list++;
    return *list != NULL;
}

struct tl_bytes tl_book_keep(struct tl_bytes bytes)
{
    return bytes.len == 0 ? TL_BYTES_NONE
                          : tl_bytes(tl_mem_copy((const char *)bytes.ptr, bytes.len), bytes.len);
}

void tl_book_drop(struct tl_bytes kept)
{
    tl_mem_free((void *)kept.ptr);
}

/* ---- the entry behind a decision ---- */

static void entry_set(struct tl_book_entry *entry, struct tl_bytes type, struct tl_cell ref,
                      struct tl_cell date)
{
    entry->type = tl_mem_copy((const char *)type.ptr, type.len);
    if (ref.kind == TL_CELL_TEXT)
        entry->ref =
            tl_mem_copy(ref.bytes.len > 0 ? (const char *)ref.bytes.ptr : "", ref.bytes.len);
    entry->on = tl_book_date(date, TL_DATE_NONE);
}

void tl_book_entry_of(struct tl_casebook *book, const struct tl_book_leaf *decision,
                      struct tl_book_entry *entry)
{
    const struct tl_book_leaf *from = decision->from;

    *entry = (struct tl_book_entry){.on = TL_DATE_NONE};
    if (from == NULL) {
        TL_FIRST_ROW (row, book->db, "SELECT type, ref, date, body, leaf FROM leaf WHERE leaf = ?",
                      &decision->cause, 1) {
            entry_set(entry, tl_row_bytes(row, "type"), *tl_row_cell(row, "ref"),
                      *tl_row_cell(row, "date"));
            entry->body = tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        }
        return;
    }
    entry_set(entry, tl_bytes_str(from->type), from->ref, from->date);
    entry->body = tl_json_keep(from->body);
}

bool tl_book_entry_is(const struct tl_book_entry *entry, const char *type)
{
    return entry->type != NULL && strcmp(entry->type, type) == 0;
}

void tl_book_entry_free(struct tl_book_entry *entry)
{
    tl_mem_free(entry->type);
    tl_mem_free(entry->ref);
    tl_json_free(entry->body);
}

/* ---- what does not decode ---- */

void tl_book_unreadable(struct tl_casebook *book, const char *what, const char *which)
{
    tl_db_fail(book->db, TL_ERR_ENCODING,
               "cannot decode %s %s from the ledger: check that client and node versions match",
               what, which);
}

void tl_book_unreadable_leaf(struct tl_casebook *book, uint64_t index)
{
    char number[24];

    TL_FORMAT(number, "%" PRIu64, index);
    tl_book_unreadable(book, "record", number);
}

void tl_book_damaged(struct tl_casebook *book, const char *what, struct tl_bytes which)
{
    tl_db_fail(book->db, TL_ERR_CORRUPT, "the stored copy of %s %.*s does not decode", what,
               (int)which.len, (const char *)which.ptr);
}

struct tl_json *tl_book_body(struct tl_casebook *book, const struct tl_cell *body, int64_t leaf)
{
    struct tl_json *parsed =
        body->kind == TL_CELL_TEXT ? tl_json_parse(body->bytes, NULL, 0) : NULL;
    char number[24];

    if (parsed != NULL)
        return parsed;
    TL_FORMAT(number, "%" PRId64, leaf);
    tl_book_damaged(book, "record", tl_bytes_str(number));
    return NULL;
}

bool tl_book_case_read(struct tl_casebook *book, const struct tl_db_row *row, const char *column,
                       struct tl_case *c)
{
    if (tl_case_decode(c, tl_row_bytes(row, column)) == TL_OK)
        return true;
    tl_book_damaged(book, "case", tl_row_bytes(row, "case_id"));
    return false;
}

static bool read_case(void *c, void *book, const struct tl_db_row *row)
{
    return tl_book_case_read(book, row, "record", c);
}

const struct tl_row_reader tl_case_reader = {sizeof(struct tl_case), read_case, NULL};
