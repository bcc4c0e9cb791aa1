/* Stores each debt's keys as codes when it changes, and finds debts by them. */
#include "stored_keys.h"

#include "private.h"

#include "base/mem.h"
#include "db/db_load.h"
#include "records/register.h"
#include "workspace/follow.h"

#include <sodium.h>

/* A code has a short hash of each of a text's first 4, 8, 12 and 16 characters, and then one of all
 * of it.  So the names that begin alike are one range of codes. */
#define LEVELS      4u
#define LEVEL_CHARS 4u
#define LEVEL_BITS  12u
#define CODE_BITS   63u
/* Codes of no text.  The tag of CODE_ALWAYS, and of a customer's code, is the last day from which
 * an operation needs the debt. */
#define CODE_OUTDATED "-1"
#define CODE_ALWAYS   "-2"

#define FOLLOWED       "bank keys"
#define FOLLOWED_NAMES "bank keys of labels"
/* Debts whose keys are written in one transaction. */
#define PAGE 65536u

/* ---- codes ---- */

static uint64_t hash_of(const struct tl_bank_session *b, const char *text, size_t len)
{
    uint8_t hash[crypto_shorthash_BYTES];

    (void)crypto_shorthash(hash, (const uint8_t *)text, len, b->code_key.b);
    return tl_get_u64be(hash) >> (64u - CODE_BITS);
}

static uint64_t bits_after(size_t levels)
{
    return (UINT64_C(1) << (CODE_BITS - levels * LEVEL_BITS)) - 1u;
}

/* A key's kind is left out, so that one code serves all kinds. */
static int64_t code_of(const struct tl_bank_session *b, const char *key)
{
    const char *text = key + 1;
    const size_t len = strlen(text);
    uint64_t code = hash_of(b, text, len);

    if (key[0] == TL_KEY_PREFIX[0]) /* all debts may have it, and no other key should find them */
        return (int64_t)hash_of(b, key, len + 2u);
    for (size_t level = LEVELS; level > 0; level--)
        if (level * LEVEL_CHARS <= len)
            code = (code & bits_after(level)) |
                   (hash_of(b, text, level * LEVEL_CHARS) & ~bits_after(level));
    return (int64_t)code;
}

/* What makes a party in debts.c.  It needs `called`. */
static int64_t party_code(const struct tl_bank_session *b, const struct tl_bank_debt *debt)
{
    TL_EMPTY_TEXT(text);

    if (debt->customer[0] != '\0')
        tl_text_set(&text, "%" PRIu32 " %.*s", debt->owner, (int)TL_TOKEN_KEY,
                    debt->parent != NULL ? debt->parent : debt->customer);
    else
        tl_text_set(&text, "%" PRIu32 "/%s/%s", debt->owner, debt->place,
                    debt->called[0] != '\0' ? debt->called : TL_ID_TEXT(&debt->id));
    return (int64_t)hash_of(b, text, strlen(text));
}

/* ---- storing ---- */

static int64_t later_of(int64_t until, int32_t on)
{
    return on != TL_DATE_NONE && (int64_t)on + TL_FAR_DAYS > until ? (int64_t)on + TL_FAR_DAYS
                                                                   : until;
}

/* A deposit may have any decrease, and money out may refund any credit. */
static int64_t always_until(const struct tl_bank_debt *debt)
{
    if (debt->credit_minor > 0)
        return INT32_MAX;
    return later_of(debt->fell_on != TL_DATE_NONE ? debt->fell_on + TL_LAG_DAYS : INT32_MIN,
                    debt->taken.minor > 0 ? debt->taken.on : TL_DATE_NONE);
}

static int64_t party_until(const struct tl_bank_debt *debt)
{
    if (debt->open_minor > 0 || debt->lost_minor > 0 || debt->back_minor > 0 || debt->is_void)
        return INT32_MAX;
    return later_of(later_of(INT32_MIN, debt->listed_on), debt->known_on);
}

static void outdate(struct tl_bank_session *b, const struct tl_id *id)
{
    tl_db_put(b->records->db,
              "INSERT INTO bank_key VALUES (" CODE_OUTDATED ", 0, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(TL_ID_TEXT(id)));
}

void tl_bank_session_keep_payer(struct tl_bank_session *b, const struct tl_bank_item *item,
                                const char *words)
{
    const struct tl_bytes sealed =
        tl_bank_session_seal(b, item->id, (const char *[]){words, item->line.payer_account}, 2);

    tl_db_put(b->records->db, "INSERT INTO bank_payer VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(TL_ID_TEXT(&item->chosen.share[0].id), item->id, tl_cell_blob(sealed)));
    outdate(b, &item->chosen.share[0].id);
    tl_mem_free((void *)sealed.ptr);
}

/* `keys` are the debt's in the index.  A name's tag is its party, so that a search can skip the
 * party's other debts. */
static void debt_store(struct tl_bank_session *b, const struct tl_bank_debt *debt,
                       struct tl_places keys)
{
    static const char put[] = "INSERT INTO bank_key VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    struct tl_db *db = b->records->db;
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&debt->id));
    const int64_t party = party_code(b, debt);

    for (size_t i = keys.from; i < keys.to; i++) {
        const char *key = b->all.debts.index.key[i].text;

        tl_db_put(db, put,
                  TL_VALUES(code_of(b, key),
                            strchr(TL_KEYS_OF_PARTY, key[0]) != NULL ? party % INT32_MAX + 1 : 0,
                            id));
    }
    if (party_until(debt) > INT32_MIN)
        tl_db_put(db, put, TL_VALUES(party, party_until(debt), id));
    if (always_until(debt) > INT32_MIN)
        tl_db_put(db, "INSERT INTO bank_key VALUES (" CODE_ALWAYS ", ?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(always_until(debt), id));
    if (debt->open_minor > 0 && debt->name_leaf < debt->vault_leaf)
        outdate(b, &debt->id);
}

TL_ORDER(by_debt, struct tl_index_key, TL_ASC(debt));

/* An agency keeps no name for a debt that has left it, and an erasure may have come since the debt
 * was loaded. */
static void page_clear(struct tl_bank_session *b, const struct tl_case_ids *ids,
                       struct tl_case_ids *erased)
{
    for (struct tl_case_batch batch = {.ids = ids}; tl_case_batch_next(&batch);) {
        tl_db_put(b->records->db, "DELETE FROM bank_key WHERE case_id IN " TL_DB_LIST, batch.cell,
                  TL_DB_LIST_COUNT);
        tl_case_ids_select(
            erased, b->records->db,
            "SELECT case_id FROM label WHERE sealed IS NULL AND case_id IN " TL_DB_LIST, batch.cell,
            TL_DB_LIST_COUNT);
    }
    for (size_t i = 0; i < ids->count; i++) {
        const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&ids->at[i]));

        if (tl_bank_session_debt(b, &id) == NULL)
            tl_register_forget(b->records, &id);
    }
}

static void page_store(struct tl_bank_session *b, const struct tl_case_ids *ids)
{
    struct tl_bank_debts *d = &b->all.debts;
    struct tl_case_ids erased = {.count = 0};

    page_clear(b, ids, &erased);
    for (size_t i = 0; i < erased.count; i++)
        if (tl_bank_debt_find(d, &erased.at[i]) != TL_NO_DEBT) {
            struct tl_bank_debt *debt = &d->debt[tl_bank_debt_find(d, &erased.at[i])];

            debt->number = debt->customer = debt->name = debt->place = "";
            debt->parent = NULL;
        }
    tl_bank_session_load_payers(b, ids);
    for (size_t i = 0; i < ids->count; i++)
        if (tl_bank_debt_find(d, &ids->at[i]) != TL_NO_DEBT)
            tl_bank_debt_keys(d, tl_bank_debt_find(d, &ids->at[i]));
    TL_SORT(d->index.key, d->index.count, by_debt);
    for (struct tl_places keys = {0, 0}; keys.from < d->index.count; keys.from = keys.to) {
        while (keys.to < d->index.count &&
               d->index.key[keys.to].debt == d->index.key[keys.from].debt)
            keys.to++;
        debt_store(b, &d->debt[d->index.key[keys.from].debt], keys);
    }
    d->index.count = 0;
    tl_mem_free(erased.at);
}

/* ---- following ---- */

struct stored_extent {
    struct tl_followed leaves;
    int64_t label;          /* the last place */
    struct tl_hash parents; /* they give keys to debts that have not changed themselves */
};

static struct tl_hash parents_hash(const struct tl_bank_session *b)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(b->code_key.b, sizeof b->code_key.b));
    TL_EACH_MEMBER (job, b->parents) {
        const char *parent = tl_json_chars(job.value);

        tl_hasher_put(&hasher, tl_bytes(job.key, strlen(job.key) + 1u));
        tl_hasher_put(&hasher, tl_bytes(parent, strlen(parent) + 1u));
    }
    tl_hasher_done(&hasher, &hash);
    return hash;
}

static enum tl_status changes_find(struct tl_bank_session *b, struct stored_extent *extent,
                                   struct tl_case_ids *ids, struct tl_why *why)
{
    struct tl_db *db = b->records->db;
    const enum tl_status status = tl_followed_read(b->ws, FOLLOWED, &extent->leaves, why);
    int64_t label;

    extent->leaves.now.log_size = b->book->next;
    extent->parents = parents_hash(b);
    extent->label = tl_db_number(b->book->db, "SELECT max(place) FROM name WHERE source = ?",
                                 TL_VALUES(b->records->id), 0);
    label = tl_db_number(
        db, "SELECT next FROM followed WHERE what = ? AND block_hash = ?",
        TL_VALUES(FOLLOWED_NAMES, tl_cell_blob(tl_bytes(extent->parents.b, TL_HASH_BYTES))), -1);
    if (label < 0 || extent->leaves.from == 0) {
        tl_case_ids_select(ids, b->book->db, "SELECT case_id FROM case_now", NULL, 0);
        tl_case_ids_select(ids, db, "SELECT DISTINCT case_id FROM bank_key", NULL, 0);
        tl_case_ids_select(ids, db, "SELECT case_id FROM bank_name", NULL, 0);
        return status;
    }
    tl_case_ids_select(ids, b->book->db, "SELECT case_id FROM leaf WHERE leaf >= ?",
                       TL_VALUES((int64_t)extent->leaves.from));
    tl_case_ids_select(ids, b->book->db, "SELECT case_id FROM name WHERE source = ? AND place > ?",
                       TL_VALUES(b->records->id, label));
    tl_case_ids_select(ids, db, "SELECT case_id FROM bank_key WHERE code = " CODE_OUTDATED, NULL,
                       0);
    return status;
}

/* Another program may have stored newer keys meanwhile.  Without a mark, the next one starts over.
 */
static enum tl_status extent_write(struct tl_bank_session *b, const struct stored_extent *extent,
                                   bool whole, struct tl_why *why)
{
    tl_db_put(b->records->db, "DELETE FROM followed WHERE what = ?", TL_VALUES(FOLLOWED_NAMES));
    if (!whole)
        return TL_OK;
    tl_db_put(b->records->db, "INSERT INTO followed VALUES (?, ?, 0, ?)",
              TL_VALUES(FOLLOWED_NAMES, extent->label,
                        tl_cell_blob(tl_bytes(extent->parents.b, TL_HASH_BYTES))));
    return tl_followed_write(b->ws, FOLLOWED, &extent->leaves, why);
}

static enum tl_status changes_store(struct tl_bank_session *b, const struct stored_extent *extent,
                                    const struct tl_case_ids *ids, struct tl_why *why)
{
    struct tl_db *db = b->records->db;
    enum tl_status status = TL_OK;

    if (ids->count >= TL_DB_LOAD_ROWS_MIN)
        tl_db_much(db, true);
    for (size_t at = 0; at < ids->count && status == TL_OK; at += PAGE) {
        const size_t left = ids->count - at;

        tl_db_begin(db);
        page_store(b, &(struct tl_case_ids){ids->at + at, left < PAGE ? left : PAGE, 0});
        status = extent_write(b, extent, left <= PAGE, why);
        if (status == TL_OK)
            status = tl_records_commit(db, why);
    }
    if (ids->count >= TL_DB_LOAD_ROWS_MIN)
        tl_db_much(db, false);
    return status;
}

enum tl_status tl_stored_keys_update(struct tl_bank_session *b, struct tl_case_ids *ids,
                                     struct tl_why *why)
{
    struct tl_bank_debts *d = &b->all.debts;
    struct tl_case_ids changed = {.count = 0};
    struct stored_extent extent;
    enum tl_status status;

    tl_records_derive(&b->code_key, tl_bytes(b->records->key.b, sizeof b->records->key.b),
                      "bank-keys", TL_BYTES_NONE);
    status = changes_find(b, &extent, &changed, why);
    for (size_t i = 0; i < changed.count; i++)
        tl_case_ids_add(ids, &changed.at[i]);
    tl_case_ids_select(ids, b->records->db,
                       "SELECT case_id FROM bank_key WHERE code = " CODE_ALWAYS " AND tag >= ?",
                       TL_VALUES(b->from_on - (b->told_listed ? TL_FAR_DAYS - TL_LAG_DAYS : 0)));
    if (status == TL_OK) {
        tl_bank_session_load_debts(b, ids);
        status = tl_bank_session_status(b, why);
    }
    if (status == TL_OK)
        status = tl_bank_session_name_debts(b, why);
    for (size_t i = 0; i < d->count; i++)
        if (d->debt[i].changed)
            tl_case_ids_add(&changed, &d->debt[i].id);
    tl_case_ids_sort(&changed);
    if (status == TL_OK)
        status = changes_store(b, &extent, &changed, why);
    tl_mem_free(changed.at);
    return status;
}

/* ---- finding ---- */

struct code_search {
    struct tl_bank_session *b;
    struct tl_case_ids *ids;
    const char *sql; /* with a list of codes */
    struct tl_cell code[TL_DB_LIST_COUNT];
    size_t count;
};

static void search_flush(struct code_search *s)
{
    for (size_t i = s->count; i < TL_DB_LIST_COUNT; i++)
        s->code[i] = s->code[0];
    if (s->count > 0)
        tl_case_ids_select(s->ids, s->b->records->db, s->sql, s->code, TL_DB_LIST_COUNT);
    s->count = 0;
}

static void search_add(struct code_search *s, int64_t code)
{
    for (size_t i = 0; i < s->count; i++)
        if (s->code[i].number == code)
            return;
    s->code[s->count++] = tl_cell_int(code);
    if (s->count == TL_DB_LIST_COUNT)
        search_flush(s);
}

#define ONE_FOR_A_PARTY(where)                                                                     \
    "SELECT min(case_id) FROM bank_key WHERE " where                                               \
    " GROUP BY code, tag, CASE WHEN tag = 0 THEN case_id END"

static void take_key(void *host, const char *key, bool cut)
{
    struct code_search *s = host;
    struct tl_db *db = s->b->records->db;
    const size_t len = strlen(key + 1);

    if (key[0] == TL_KEY_PREFIX[0]) {
        tl_case_ids_select(s->ids, db, "SELECT case_id FROM bank_key WHERE code = ? LIMIT 1",
                           TL_VALUES(code_of(s->b, key)));
    } else if (cut && len >= LEVEL_CHARS) {
        const uint64_t free_bits =
            bits_after(len / LEVEL_CHARS < LEVELS ? len / LEVEL_CHARS : LEVELS);
        const uint64_t code = (uint64_t)code_of(s->b, key);

        tl_case_ids_select(s->ids, db, ONE_FOR_A_PARTY("code BETWEEN ? AND ?"),
                           TL_VALUES((int64_t)(code & ~free_bits), (int64_t)(code | free_bits)));
    } else {
        search_add(s, code_of(s->b, key));
    }
}

void tl_stored_keys_find(struct tl_bank_session *b, const struct tl_bank_line *line,
                         struct tl_case_ids *ids)
{
    struct code_search search = {.b = b, .ids = ids, .sql = ONE_FOR_A_PARTY("code IN " TL_DB_LIST)};

    tl_clues_keys(line, &(struct tl_key_visitor){take_key, &search});
    search_flush(&search);
}

TL_ORDER(by_code, int64_t, TL_COMPARE(*a, *b));

void tl_stored_keys_find_parties(struct tl_bank_session *b, struct tl_case_ids *ids)
{
    struct tl_bank_debts *d = &b->all.debts;
    int64_t *code = tl_mem_new(d->count + 1u, sizeof *code);
    char sql[192];
    struct code_search search = {.b = b, .ids = ids, .sql = sql};

    TL_FORMAT(sql, "SELECT case_id FROM bank_key WHERE tag >= %" PRId32 " AND code IN " TL_DB_LIST,
              b->from_on);
    for (uint32_t i = 0; i < d->count; i++) {
        if (d->debt[i].customer[0] == '\0')
            tl_bank_debt_keys(d, i);
        d->index.count = 0;
        code[i] = party_code(b, &d->debt[i]);
    }
    TL_SORT(code, d->count, by_code);
    for (size_t i = 0; i < d->count; i++)
        if (i == 0 || code[i] != code[i - 1u])
            search_add(&search, code[i]);
    search_flush(&search);
    tl_mem_free(code);
}
