/* Finds out where a customer's key came from. */
#include "customer_keys.h"

#include "labels.h"

#include "tl/records_place.h"

int64_t tl_person_hash(const struct tl_records *records, const char *const *texts, size_t count)
{
    struct tl_hash hash = {{0}};
    struct tl_hasher hasher;
    size_t len = 0;

    tl_hasher_init(&hasher);
    for (size_t i = 0; i < count; i++) {
        len += strlen(texts[i]);
        tl_hasher_put(&hasher, tl_bytes(texts[i], strlen(texts[i]) + 1u));
    }
    tl_hasher_done(&hasher, &hash);
    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), "person",
                      tl_bytes(hash.b, TL_HASH_BYTES));
    return len > 0 ? (int64_t)(tl_get_u64be(hash.b) >> 1 | 1u) : 0;
}

/* A language alone is not an address. */
int64_t tl_listed_address_hash(const struct tl_records *records,
                               const char *const texts[TL_LISTED_ADDRESS_TEXTS])
{
    const size_t last = TL_LISTED_ADDRESS_TEXTS - 1u;
    const int64_t hash = tl_person_hash(records, texts, last);

    return hash != 0 && texts[last][0] != '\0' ? tl_person_hash(records, texts, last + 1u) : hash;
}

static int64_t listed_hash(struct tl_records *records, const char *sql, const struct tl_id *id)
{
    return tl_db_number(records->db, sql, TL_VALUES(TL_ID_TEXT(id)), 0);
}

bool tl_listed_name_is(struct tl_records *records, const struct tl_id *id, const char *key,
                       const char *name)
{
    const int64_t hash =
        listed_hash(records, "SELECT name_hash FROM list_case WHERE case_id = ?", id);

    return hash != 0 && (hash == tl_person_hash(records, (const char *[]){key, name}, 2) ||
                         hash == tl_person_hash(records, (const char *[]){"", name}, 2));
}

bool tl_listed_address_is(struct tl_records *records, const struct tl_id *id,
                          const char *const texts[TL_LISTED_ADDRESS_TEXTS])
{
    const int64_t hash =
        listed_hash(records, "SELECT address_hash FROM list_case WHERE case_id = ?", id);

    return hash != 0 && hash == tl_listed_address_hash(records, texts);
}

enum origin { UNKNOWN, IMPORTED, BESIDE_A_NAME, FROM_A_NAME };

struct inquiry {
    struct tl_records *records;
    const char *key;
    enum origin origin;
    bool own; /* the member itself gave the key to a case, as in an import */
};

static int64_t hash_of(const struct inquiry *q, const char *number, const char *name)
{
    return tl_person_hash(q->records, (const char *[]){number, name}, 2);
}

static int64_t stored_hash(const struct inquiry *q, const char *table,
                           const struct tl_cell *case_id)
{
    const bool single = strcmp(table, "list_single") == 0;

    return tl_db_number(q->records->db,
                        single ? "SELECT name_hash FROM list_single WHERE case_id = ?"
                               : "SELECT name_hash FROM list_case WHERE case_id = ?",
                        case_id, 1, 0);
}

static void ask_case(struct inquiry *q, const struct tl_cell *case_id)
{
    const int64_t listed = stored_hash(q, "list_case", case_id);
    const int64_t hash = listed != 0 ? listed : stored_hash(q, "list_single", case_id);
    bool own = false;
    struct tl_id id;

    if (hash == hash_of(q, "", q->key) || hash == hash_of(q, q->key, q->key))
        q->origin = FROM_A_NAME;
    else if (tl_cell_to_case(&id, case_id))
        TL_LABEL_OF (label, q->records, &id)

            /* A linked case is filed under another customer's key, and says nothing about it. */
            own = !label->learned && tl_bytes_eq(label->customer, tl_bytes_str(q->key));
    if (own && hash % 2 != 0 && hash != hash_of(q, q->key, ""))
        q->origin = BESIDE_A_NAME;
    q->own = q->own || own;
}

static enum origin origin_of(struct tl_records *records, struct tl_db *book, const char *key,
                             const char *case_id)
{
    struct inquiry q = {records, key, UNKNOWN, false};
    const struct tl_cell cells[] = {tl_cell_text(key), tl_cell_text(case_id)};

    if (case_id != NULL)
        ask_case(&q, &cells[1]);
    if (q.origin == UNKNOWN)
        TL_FEW_ROWS (row, book, "SELECT case_id FROM name WHERE customer = ? LIMIT 16", cells, 1) {
            ask_case(&q, tl_row_cell(row, "case_id"));
            if (q.origin != UNKNOWN)
                break;
        }
    return q.origin == UNKNOWN && q.own ? IMPORTED : q.origin;
}

bool tl_customer_key_is_name(struct tl_records *records, struct tl_db *book, const char *key,
                             const char *case_id)
{
    const enum origin origin = origin_of(records, book, key, case_id);
    const bool digit = strpbrk(key, "0123456789") != NULL;
    const bool one_word = strchr(key, ' ') == NULL;
    struct tl_why why = {0};

    if (origin == FROM_A_NAME || tl_db_status(records->db, &why) != TL_OK ||
        tl_db_status(book, &why) != TL_OK)
        return true;
    if (origin == IMPORTED)
        return !one_word;
    return origin == BESIDE_A_NAME ? !digit && !one_word : !digit || !one_word;
}
