/* Gives a mapping the member's salt, and a lookup from account numbers to existing cases. */
#include "map.h"

#include "follow.h"
#include "parties.h"

#include "base/mem.h"
#include "records/label_index.h"
#include "records/label_salts.h"
#include "records/on_ledger.h"

/* More cases than this with one number are "several" in any event. */
#define RIVALS_MAX 8u
/* The stored salts are refreshed once more than this many labels are newer than they are. */
#define UNREAD_MAX "1000"

struct rival {
    struct tl_id id;
    bool claimed;
    bool learned;
    bool salted; /* by a mapping of its own */
};

/* The state of a mapping's lookup of account numbers (map->known.host); tl_map_free frees it. */
struct known {
    struct tl_workspace *ws;
    const struct tl_map *map;
    struct tl_label_index *index; /* or NULL */
    bool opens;                   /* the mapping can open cases */
    struct tl_id made; /* the id derived from the last account number; `found` caches its case */
    struct tl_map_case found;
    bool has_made;
    const char *creditor; /* the id of the party whose numbers count; NULL: all do */
    struct rival rival[RIVALS_MAX];
    size_t rivals;
    uint8_t salt[TL_VAULT_VALUE_MAX];
};

bool tl_map_shares_numbers(const struct tl_map *map, const struct tl_label *label)
{
    return tl_bytes_eq(map->source, label->source) || (map->source.len == 0 && label->learned);
}

static void take(struct known *k, const struct tl_label *label)
{
    if (k->creditor != NULL && !tl_label_is_of(k->ws, label, k->creditor))
        return;
    if (memcmp(label->case_id.b, k->made.b, TL_ID_BYTES) == 0)
        k->has_made = true;
    else if (tl_map_shares_numbers(k->map, label) && k->rivals < RIVALS_MAX)
        k->rival[k->rivals++] = (struct rival){label->case_id, tl_label_is_claimed(label),
                                               label->learned, label->salt.len > 0};
}

static bool is_case(const struct known *k, const struct tl_id *id)
{
    return k->ws->client == NULL || !tl_on_ledger_lacks(k->ws->client, id);
}

/* The records also have numbers whose rows the contract denied. */
static void drop_unopened(struct known *k)
{
    size_t kept = 0;

    for (size_t i = 0; i < k->rivals; i++)
        if (k->rival[i].claimed || is_case(k, &k->rival[i].id))
            k->rival[kept++] = k->rival[i];
    k->rivals = kept;
}

/* A list has opened another debt under the number, so the number's own id may be the wrong one. */
static bool is_used_again(const struct known *k)
{
    for (size_t i = 0; i < k->rivals && !k->map->own_salt; i++)
        if (!k->rival[i].learned && !k->rival[i].salted && is_case(k, &k->rival[i].id))
            return true;
    return false;
}

static const char *decide(struct known *k)
{
    if (k->rivals == 0)
        return NULL;
    if (k->map->own_salt || k->has_made || k->rivals > 1) {
        const bool is_made = k->ws->client != NULL && tl_on_ledger_has(k->ws->client, &k->made);

        if (is_made)
            return is_used_again(k) ? "several debts have had this number; record the row by "
                                      "hand, or use a list or a bank file"
                                    : NULL;
        drop_unopened(k);
    }
    if (k->rivals == 0)
        return NULL;
    if (k->map->own_salt && k->found.creditor_len == 0)
        return "this account number is already a case under another salt; remove the salt from the "
               "mapping, or give it a \"source\" under \"case\" if this is another debt";
    if (k->rivals > 1)
        return "several cases have this account number; name the creditor as \"source\" under "
               "\"case\", or use the mapping that opened the case";
    if (k->rival[0].learned && k->opens)
        return "another member's case has this account number; if this is another debt, give the "
               "mapping a \"source\" under \"case\"";
    k->found.id = k->rival[0].id;
    TL_LABEL_OF (label, &k->ws->records, &k->found.id)
        if (label->salt.len > 0) {
            (void)memcpy(k->salt, label->salt.ptr, label->salt.len);
            k->found.salt = tl_bytes(k->salt, label->salt.len);
        }
    return NULL;
}

/* A file about several creditors' debts may write "acme:1006".  False: it has a plain number. */
static bool find_creditors(struct known *k, struct tl_bytes number)
{
    struct tl_number_reading reading[TL_NUMBER_READINGS];
    size_t readings;
    char *text;

    if (k->opens || k->map->source.len > 0 || k->ws->guest != 0 || number.len == 0 ||
        memchr(number.ptr, ':', number.len) == NULL)
        return false;
    text = tl_mem_copy((const char *)number.ptr, number.len);
    readings = tl_number_readings(k->ws, text, reading);
    for (size_t i = 0; i < readings && k->rivals == 0 && !k->has_made; i++) {
        k->creditor = reading[i].creditor.id;
        TL_LABELS_NUMBERED (label, &k->ws->records, tl_bytes_str(reading[i].number))
            take(k, label);
        k->found.creditor_len = (size_t)(reading[i].number - text);
    }
    k->creditor = NULL;
    tl_mem_free(text);
    return readings > 0;
}

static void find(void *host, struct tl_bytes number, struct tl_map_case *found)
{
    struct known *k = host;

    if (memcmp(found->id.b, k->made.b, TL_ID_BYTES) != 0) {
        k->made = found->id;
        k->found = *found;
        k->has_made = false;
        k->rivals = 0;
        if (!find_creditors(k, number) &&
            (k->index == NULL ||
             !tl_label_index_alone(k->index, &k->ws->records, number, &k->made)))
            TL_LABELS_NUMBERED (label, &k->ws->records, number)
                take(k, label);
        k->found.refusal = decide(k);
        if (memcmp(k->found.id.b, k->made.b, TL_ID_BYTES) == 0)
            k->found.creditor_len = 0;
        if (tl_db_status(k->ws->records.db, NULL) != TL_OK)
            k->found.refusal = "cannot look up the account number in the member's records";
    }
    *found = k->found;
}

static bool opens_cases(const struct tl_map *map)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries; k++)
            if (map->events[i].entry[k].type->code == TL_ENTRY_AGREEMENT)
                return true;
    return false;
}

static void member_salt(struct tl_hash *salt, const struct tl_workspace *ws, struct tl_bytes source)
{
    tl_records_derive(salt, tl_bytes(ws->place.key, sizeof ws->place.key), "salt", source);
}

static enum tl_status give_salt(struct tl_workspace *ws, struct tl_map *map, struct tl_why *why)
{
    struct tl_hash salt;
    enum tl_status status = tl_workspace_place(ws, why);

    if (status == TL_OK && !ws->place.has_key)
        status = tl_workspace_connect(ws, why);
    if (status != TL_OK)
        return status;
    if (!ws->place.has_key)
        return tl_why_set(why, TL_ERR_USAGE,
                          "the mapping uses the member's salt, which only the member's own node "
                          "gives, and only to a key with the submit or vault right");
    member_salt(&salt, ws, map->source);
    tl_mem_free(map->salt);
    map->salt = (uint8_t *)tl_mem_copy((const char *)salt.b, sizeof salt.b);
    map->salt_len = sizeof salt.b;
    return TL_OK;
}

static void give_cases(struct tl_workspace *ws, struct tl_map *map, bool importing)
{
    struct known *k = tl_mem_new(1, sizeof *k);

    k->ws = ws;
    k->map = map;
    k->opens = importing && opens_cases(map);
    map->known = (struct tl_map_known){find, k};
}

/* Whatever a client's mapping says, its ids come from the host's secret and its own id. */
static void take_clients_numbers(const struct tl_workspace *ws, struct tl_map *map)
{
    if (tl_is_client(ws->guest)) {
        map->source = tl_bytes_str(ws->guest_name.id);
        map->own_salt = false;
    }
}

enum tl_status tl_workspace_map(struct tl_workspace *ws, struct tl_map *map, const char *path,
                                struct tl_why *why)
{
    enum tl_status status = tl_map_load(map, path, why);

    if (status == TL_OK)
        take_clients_numbers(ws, map);
    if (status != TL_OK || map->own_salt)
        return status;
    status = give_salt(ws, map, why);
    if (status == TL_OK)
        status = tl_workspace_level(ws, why);
    if (status == TL_OK)
        give_cases(ws, map, false);
    else
        tl_map_free(map);
    return status;
}

enum tl_status tl_workspace_map_for_import(struct tl_workspace *ws, struct tl_map *map,
                                           struct tl_why *why)
{
    uint32_t guest = 0;
    enum tl_status status;

    take_clients_numbers(ws, map);
    if (tl_guest_find(map->source, &guest) && guest != ws->guest && opens_cases(map))
        return tl_why_set(
            why, TL_ERR_USAGE,
            "the mapping's source is a guest, and only that guest opens its accounts");
    status = map->own_salt ? TL_OK : give_salt(ws, map, why);
    if (status == TL_OK)
        status = tl_workspace_level(ws, why);
    if (status != TL_OK)
        return status;
    map->labels_seen = tl_labels_last(&ws->records);
    give_cases(ws, map, true);
    return TL_OK;
}

void tl_workspace_map_index(struct tl_map *map, struct tl_label_index *index)
{
    struct known *k = map->known.host;

    if (k != NULL)
        k->index = index;
}

/* ---- numbers that the records have lost ---- */

static bool keep_salt(void *host, const struct tl_label *label)
{
    struct tl_workspace *ws = host;
    struct tl_workspace_salts *salts = &ws->salts;
    struct tl_bytes salt = label->salt;
    struct tl_hash derived;

    if (salts->count == TL_WORKSPACE_SALTS)
        return false;
    if (label->learned || (salt.len == 0 && !ws->place.has_key))
        return true;
    if (salt.len == 0) {
        member_salt(&derived, ws, label->source);
        salt = tl_bytes(derived.b, sizeof derived.b);
    }
    for (size_t i = 0; i < salts->count; i++)
        if (tl_bytes_eq(tl_bytes(salts->salt[i], salts->len[i]), salt))
            return true;
    salts->salt[salts->count] = tl_mem_copy((const char *)salt.ptr, salt.len);
    salts->len[salts->count++] = salt.len;
    return true;
}

/* Loads the stored salts.  Returns the `place` of the last label that they cover, or 0. */
static int64_t take_stored_salts(struct tl_workspace *ws, int64_t last)
{
    const int64_t place = tl_label_salts_place(&ws->records);
    struct tl_json *stored =
        place != 0 && place <= last ? tl_label_salts_get(&ws->records, place) : NULL;
    const int64_t seen = stored != NULL ? place : 0;

    TL_EACH_ITEM (item, stored) {
        const char *hex = tl_json_chars(item);
        const size_t len = hex != NULL ? strlen(hex) / 2u : 0;
        uint8_t *salt = tl_mem_new(len + 1u, 1);

        if (len > 0 && tl_unhex(salt, len, hex))
            (void)keep_salt(ws, &(struct tl_label){.salt = tl_bytes(salt, len)});
        tl_mem_free_wiped(salt, len);
    }
    tl_json_free(stored);
    return seen;
}

static void read_salts(struct tl_workspace *ws)
{
    struct tl_workspace_salts *salts = &ws->salts;
    const int64_t last = tl_labels_last(&ws->records);

    (void)keep_salt(ws, &(struct tl_label){0});
    if (salts->seen == 0 || salts->seen > last)
        salts->seen = take_stored_salts(ws, last);
    TL_LABELS_AFTER (label, &ws->records, salts->seen)
        if (!keep_salt(ws, label))
            break;
    if (tl_db_status(ws->records.db, NULL) == TL_OK)
        salts->seen = last;
}

/* Without the member's key, some salts are missing. */
void tl_workspace_store_salts(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_json *all;

    if (tl_workspace_records(ws, &records, &(struct tl_why){0}) != TL_OK || !ws->place.has_key ||
        tl_db_number(
            records->db,
            "SELECT 1 FROM label WHERE place > ? ORDER BY place LIMIT 1 OFFSET " UNREAD_MAX,
            TL_VALUES(tl_label_salts_place(records)), 0) == 0)
        return;
    read_salts(ws);
    all = tl_json_array();
    for (size_t i = 0; i < ws->salts.count; i++)
        tl_json_add(all, tl_json_hex(tl_bytes(ws->salts.salt[i], ws->salts.len[i])));
    tl_label_salts_put(records, ws->salts.seen, all);
    tl_json_free(all);
}

size_t tl_workspace_derived(struct tl_workspace *ws, struct tl_bytes number, struct tl_id id[2])
{
    const struct tl_workspace_salts *salts = &ws->salts;
    size_t count = 0;

    read_salts(ws);
    /* An erased number has a label still, and must stay unknown. */
    for (size_t i = 0; i < salts->count && count < 2; i++) {
        tl_map_salted_id(&id[count], tl_bytes(salts->salt[i], salts->len[i]), number);
        count += !tl_label_is_there(&ws->records, &id[count]) &&
                 tl_on_ledger_has(ws->client, &id[count]);
    }
    return count;
}
