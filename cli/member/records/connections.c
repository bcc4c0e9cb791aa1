/* Stores the settings, tokens and positions of connections, encrypted. */
#include "connections.h"

#include "base/among.h"
#include "base/mem.h"
#include "messages.h"

#define BOUND_MAX 200u
#define LOCKED    "locked" /* the member that stands for the secrets */

struct tl_json *tl_connection_unseal(struct tl_records *records, const char *bound,
                                     struct tl_bytes blob)
{
    struct tl_json *value = tl_json_unseal(&records->key, tl_bytes_str(bound), blob);

    if (value == NULL)
        tl_db_fail(records->db, TL_ERR_ENCODING,
                   "a connection's data in the member's records is damaged; restore a backup");
    return value;
}

static void bound_of(char out[BOUND_MAX], const char *name, const char *slot)
{
    TL_FORMAT_INTO(out, BOUND_MAX, "connection\n%s\n%s", name, slot);
}

static struct tl_json *read_locked(struct tl_records *records, const char *name, const char *slot)
{
    char bound[BOUND_MAX] = "";
    struct tl_json *value = NULL;

    bound_of(bound, name, slot);
    TL_FIRST_ROW (row, records->db,
                  "SELECT sealed FROM connection_slot WHERE name = ? AND slot = ?",
                  TL_VALUES(name, slot))
        value = tl_connection_unseal(records, bound, tl_row_bytes(row, "sealed"));
    return value;
}

/* ---- secrets ---- */

/* The slot whose addresses this one's secrets go to; NULL: it has none. */
static const char *settings_slot_of(const char *slot)
{
    if (strcmp(slot, TL_SLOT_SETTINGS) == 0 || tl_begins_with(slot, TL_SLOT_TOKENS))
        return TL_SLOT_SETTINGS;
    return tl_begins_with(slot, TL_SLOT_DRAFT) ? TL_SLOT_DRAFT : NULL;
}

static struct tl_hash binding_of(struct tl_records *records, const char *name, const char *slot,
                                 const struct tl_json *value)
{
    static const char *const places[] = {"vendor",    "address", "authorize_url",
                                         "token_url", "ca_file", "fingerprint"};
    struct tl_json *settings = strcmp(slot, settings_slot_of(slot)) == 0
                                   ? tl_json_keep(value)
                                   : read_locked(records, name, settings_slot_of(slot));
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/connection-secrets/v1");
    tl_hasher_put(&hasher, tl_bytes(name, strlen(name) + 1u));
    for (size_t i = 0; i < TL_COUNT(places); i++) {
        const char *place = tl_json_get_str(settings, places[i]);

        tl_hasher_put(&hasher, tl_bytes(place, strlen(place) + 1u));
    }
    tl_hasher_done(&hasher, &hash);
    tl_json_free(settings);
    return hash;
}

static bool is_secret(const char *key)
{
    static const char *const keys[] = {"secret", "private_key", "access", "refresh", "verifier"};

    return TL_IS_AMONG(key, keys);
}

static bool has_secrets(const struct tl_json *value)
{
    TL_EACH_MEMBER (member, value)
        if (is_secret(member.key))
            return true;
    return false;
}

static struct tl_json *locked(struct tl_records *records, struct tl_hash binding,
                              const struct tl_json *value)
{
    struct tl_json *secrets = tl_json_object();
    struct tl_json *rest = tl_json_object();
    struct tl_cell blob;

    TL_EACH_MEMBER (member, value)
        tl_json_set(is_secret(member.key) ? secrets : rest, member.key, tl_json_keep(member.value));
    if (!records->has_secrets_key)
        tl_db_fail(records->db, TL_ERR_DENIED, "this key may not store a connection's secrets");
    blob = tl_json_seal(&records->secrets_key, tl_bytes(binding.b, sizeof binding.b), secrets);
    tl_json_set(rest, LOCKED, tl_json_hex(blob.bytes));
    tl_sealed_free(&blob);
    tl_json_free(secrets);
    return rest;
}

static struct tl_json *unlocked(const struct tl_records *records, struct tl_hash binding,
                                const struct tl_json *value)
{
    const char *hex = tl_json_get_str(value, LOCKED);
    const size_t len = strlen(hex) / 2u;
    uint8_t *blob = tl_mem_new(len + 1u, 1);
    struct tl_json *whole =
        tl_unhex(blob, len, hex)
            ? tl_json_unseal(&records->secrets_key, tl_bytes(binding.b, sizeof binding.b),
                             tl_bytes(blob, len))
            : NULL;

    if (whole == NULL)
        whole = tl_json_object();
    TL_EACH_MEMBER (member, value)
        if (strcmp(member.key, LOCKED) != 0)
            tl_json_set(whole, member.key, tl_json_keep(member.value));
    tl_mem_free(blob);
    return whole;
}

enum tl_status tl_connection_secrets_lock(struct tl_records *records, struct tl_why *why)
{
    struct tl_json *slots = tl_json_array();

    TL_FEW_ROWS (row, records->db, "SELECT name, slot FROM connection_slot", NULL, 0)
        tl_json_add(slots, TL_OBJECT(TL_BYTES("name", tl_row_bytes(row, "name")),
                                     TL_BYTES("slot", tl_row_bytes(row, "slot"))));
    tl_db_begin(records->db);
    TL_EACH_ITEM (item, slots) {
        const char *name = tl_json_get_str(item, "name");
        const char *slot = tl_json_get_str(item, "slot");
        struct tl_json *value =
            settings_slot_of(slot) != NULL ? read_locked(records, name, slot) : NULL;

        if (has_secrets(value))
            tl_connection_slot_put(records, name, slot, value);
        tl_json_free(value);
    }
    tl_json_free(slots);
    return tl_records_commit(records->db, why);
}

/* ---- slots ---- */

struct tl_json *tl_connection_slot_read(struct tl_records *records, const char *name,
                                        const char *slot)
{
    struct tl_json *stored = read_locked(records, name, slot);
    struct tl_json *value;

    if (!records->has_secrets_key || settings_slot_of(slot) == NULL ||
        tl_json_get(stored, LOCKED) == NULL)
        return stored;
    value = unlocked(records, binding_of(records, name, slot, stored), stored);
    tl_json_free(stored);
    return value;
}

void tl_connection_slot_put(struct tl_records *records, const char *name, const char *slot,
                            const struct tl_json *value)
{
    char bound[BOUND_MAX];
    struct tl_json *stored;

    if (value == NULL) {
        (void)tl_db_run(records->db, "DELETE FROM connection_slot WHERE name = ? AND slot = ?",
                        TL_VALUES(name, slot));
        return;
    }
    bound_of(bound, name, slot);
    stored = settings_slot_of(slot) != NULL && has_secrets(value)
                 ? locked(records, binding_of(records, name, slot, value), value)
                 : tl_json_keep(value);
    TL_SEALED(sealed, records, bound, stored);
    tl_json_free(stored);
    (void)tl_db_run(records->db,
                    "INSERT INTO connection_slot VALUES (?, ?, ?)"
                    " ON CONFLICT (name, slot) DO UPDATE SET sealed = excluded.sealed",
                    TL_VALUES(name, slot, sealed));
}

enum tl_status tl_connection_slot_write(struct tl_records *records, const char *name,
                                        const char *slot, const struct tl_json *value,
                                        struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_connection_slot_put(records, name, slot, value);
    return tl_records_commit(records->db, why);
}

bool tl_connection_has_slot(struct tl_records *records, const char *name, const char *slot)
{
    return tl_db_number(records->db, "SELECT 1 FROM connection_slot WHERE name = ? AND slot = ?",
                        TL_VALUES(name, slot), 0) != 0;
}

struct tl_json *tl_connection_names(struct tl_records *records, const char *slot)
{
    struct tl_json *names = tl_json_array();

    TL_FEW_ROWS (row, records->db, "SELECT name FROM connection_slot WHERE slot = ? ORDER BY name",
                 TL_VALUES(slot))
        tl_json_add(names, tl_json_text(tl_row_bytes(row, "name")));
    return names;
}
