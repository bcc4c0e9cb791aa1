/* Loads the rows that a poll records, and finds them again. */
#include "private.h"

#include "base/mem.h"
#include "base/words.h"
#include "tables/stored_numbers.h"

#define MERGES_MAX 16u
#define CLEAN_MAX  4096u

/* Indexes the rows from `from` on that have this kind. */
static void rows_index(struct tl_poll_rows *set, size_t from, enum tl_books_kind kind)
{
    if (set->index == NULL)
        set->index = tl_json_object();
    set->extra = tl_mem_grow(set->extra, &set->extra_cap, set->rows.count + 1u, sizeof *set->extra);
    for (size_t i = from; i < set->rows.count; i++) {
        set->extra[i] = (struct tl_poll_extra){.noted = false};
        if (set->rows.at[i].record.kind == kind)
            tl_json_set_int(set->index, set->rows.at[i].record.id, (int64_t)i);
    }
}

static size_t place_of(const struct tl_poll_rows *set, const char *id)
{
    const int64_t place = tl_json_get_int_or(set->index, id, -1);

    return place >= 0 ? (size_t)place : TL_POLL_NONE;
}

void tl_poll_scope_load(struct tl_poll *p)
{
    const struct tl_cell name = tl_cell_text(p->mirror.name);
    struct tl_json *customers = tl_json_object();

    if (p->whole)
        tl_mirror_load(&p->mirror, "kind > " SQL_BOOKS_CUSTOMER, NULL, 0, &p->items.rows);
    else
        TL_EACH_ROW (row, p->mirror.records->db,
                     "SELECT customer FROM books_mirror WHERE name = ? AND dirty = 1", &name, 1)
            tl_json_set_int(customers,
                            tl_row_bytes(row, "customer").len > 0
                                ? (const char *)tl_row_bytes(row, "customer").ptr
                                : "",
                            1);
    TL_EACH_MEMBER (member, customers)
        tl_mirror_load(&p->mirror,
                       "customer = ? AND kind + 0 > " SQL_BOOKS_CUSTOMER
                       " AND (dirty = 1 OR open_minor <> 0)",
                       TL_VALUES(member.key), &p->items.rows);
    tl_json_free(customers);
    rows_index(&p->items, 0, TL_BOOKS_INVOICE);
    tl_mirror_load(&p->mirror,
                   p->whole ? "kind = " SQL_BOOKS_CUSTOMER
                            : "dirty = 1 AND kind + 0 = " SQL_BOOKS_CUSTOMER,
                   NULL, 0, &p->parties.rows);
    rows_index(&p->parties, 0, TL_BOOKS_CUSTOMER);
}

size_t tl_poll_invoice(const struct tl_poll *p, const char *id)
{
    return place_of(&p->items, id);
}

size_t tl_poll_party(struct tl_poll *p, const char *id)
{
    const size_t count = p->parties.rows.count;

    if (id[0] != '\0' && place_of(&p->parties, id) == TL_POLL_NONE) {
        tl_mirror_load(&p->mirror, "kind = " SQL_BOOKS_CUSTOMER " AND id = ?", TL_VALUES(id),
                       &p->parties.rows);
        rows_index(&p->parties, count, TL_BOOKS_CUSTOMER);
    }
    return place_of(&p->parties, id);
}

size_t tl_poll_survivor(struct tl_poll *p, const char *id)
{
    size_t place = tl_poll_party(p, id);

    for (unsigned i = 0; i < MERGES_MAX && place != TL_POLL_NONE; i++) {
        const struct tl_mirror_row *row = &p->parties.rows.at[place];
        const char *into = row->record.merged_into[0] != '\0'
                               ? row->record.merged_into
                               : tl_json_get_str(row->notes, "merged_into");
        const size_t next = tl_poll_party(p, into);

        if (next == TL_POLL_NONE)
            break;
        place = next;
    }
    return place;
}

static void rows_keep(const struct tl_mirror *mirror, struct tl_poll_rows *set)
{
    for (size_t i = 0; i < set->rows.count; i++) {
        if (set->extra[i].noted)
            tl_mirror_keep(mirror, &set->rows.at[i]);
        set->extra[i].noted = false;
    }
}

void tl_poll_scope_keep(struct tl_poll *p)
{
    rows_keep(&p->mirror, &p->items);
    rows_keep(&p->mirror, &p->parties);
}

static void rows_free(struct tl_poll_rows *set)
{
    tl_mirror_rows_free(&set->rows);
    tl_mem_free(set->extra);
    tl_json_free(set->index);
}

void tl_poll_scope_free(struct tl_poll *p)
{
    rows_free(&p->items);
    rows_free(&p->parties);
    tl_json_free(p->keys);
    tl_json_free(p->unreadable);
    tl_texts_free(p->texts);
}

static size_t whole_characters(const uint8_t *text, size_t len, size_t max)
{
    if (len <= max)
        return len;
    while (max > 0 && (text[max] & 0xc0u) == 0x80u)
        max--;
    return max;
}

const char *tl_poll_text(struct tl_poll *p, const char *text, size_t max)
{
    uint8_t memory[CLEAN_MAX];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    const size_t len = whole_characters((const uint8_t *)text, strlen(text), CLEAN_MAX / 4u);
    const struct tl_bytes clean = tl_word_clean(&buf, tl_bytes(text, len));

    if (clean.len == 0)
        return "";
    return tl_texts_copy(&p->texts, (const char *)clean.ptr,
                         whole_characters(clean.ptr, clean.len, max));
}

void tl_poll_digest(const struct tl_poll *p, const struct tl_books_record *record,
                    const char *purpose, struct tl_hash *out)
{
    const struct tl_books_session *session = &p->connection->session;
    const struct tl_records *records = p->mirror.records;
    TL_TEXT(text, "%s\n%d\n%s\n%s", session->connector->name, (int)record->kind, record->id,
            session->company_id);

    tl_records_derive(out, tl_bytes(records->key.b, sizeof records->key.b), purpose,
                      tl_bytes_str(text));
}

struct tl_id tl_poll_own_case(const struct tl_poll *p, const struct tl_books_record *record)
{
    struct tl_hash hash;
    struct tl_id id;

    tl_poll_digest(p, record, "books case", &hash);
    (void)memcpy(id.b, hash.b, TL_ID_BYTES);
    return id;
}

void tl_poll_payment_stem(const struct tl_poll *p, const struct tl_books_record *payment,
                          char out[TL_POLL_STEM_TEXT])
{
    struct tl_hash hash;

    tl_poll_digest(p, payment, "books payment", &hash);
    (void)memcpy(out, TL_BOOKS_PREFIX, sizeof TL_BOOKS_PREFIX);
    tl_hex(out + strlen(TL_BOOKS_PREFIX), tl_bytes(hash.b, TL_POLL_STEM_BYTES));
}

/* ---- cases ---- */

struct tl_poll_case tl_poll_case_of(struct tl_casebook *book, const struct tl_id *id)
{
    struct tl_poll_case found = {.record = NULL};

    TL_FIRST_ROW (row, book->db, "SELECT record FROM case_now WHERE party <> 0 AND case_id = ?",
                  TL_VALUES(TL_ID_TEXT(id))) {
        const struct tl_bytes bytes = tl_row_bytes(row, "record");

        found.record = tl_mem_copy((const char *)bytes.ptr, bytes.len);
        found.c.undone =
            tl_case_decode(&found.c, tl_bytes(found.record, bytes.len)) != TL_OK || found.c.undone;
    }
    if (found.c.undone) {
        tl_mem_free(found.record);
        found.record = NULL;
    }
    return found;
}

bool tl_poll_has_case(const struct tl_poll *p, const struct tl_mirror_row *row)
{
    struct tl_poll_case found = {.record = NULL};
    bool has;

    if (row->bound)
        found = tl_poll_case_of(p->book, &row->case_id);
    has = found.record != NULL && found.c.owner == p->self;
    tl_mem_free(found.record);
    return has;
}
