/* Stores the settings, tokens and positions of connections, encrypted. */
#include "connections.h"

#include "base/mem.h"

#define BOUND_MAX 200u

struct tl_buf tl_connection_seal(const struct tl_records *records, const char *bound,
                                 const struct tl_json *value)
{
    char *text = tl_json_dump(value);
    const size_t len = strlen(text);
    struct tl_buf blob = tl_buf(tl_mem_new(len + TL_VAULT_OVERHEAD, 1), len + TL_VAULT_OVERHEAD);

    tl_vault_encrypt(&blob, &records->key, tl_bytes_str(bound), tl_bytes(text, len));
    tl_mem_free_wiped(text, len);
    return blob;
}

struct tl_json *tl_connection_unseal(struct tl_records *records, const char *bound,
                                     struct tl_bytes blob)
{
    struct tl_buf plain = tl_buf(tl_mem_new(blob.len + 1u, 1), blob.len);
    struct tl_json *value = NULL;

    if (tl_vault_decrypt(&plain, &records->key, tl_bytes_str(bound), blob) == TL_OK)
        value = tl_json_try(tl_buf_bytes(&plain));
    if (value == NULL)
        tl_db_fail(records->db, TL_ERR_ENCODING,
                   "a connection's data in the member's records is damaged; restore a backup");
    tl_mem_free_wiped(plain.ptr, blob.len);
    return value;
}

static void bound_of(char out[BOUND_MAX], const char *name, const char *slot)
{
    (void)snprintf(out, BOUND_MAX, "connection\n%s\n%s", name, slot);
}

struct tl_json *tl_connection_slot_read(struct tl_records *records, const char *name,
                                        const char *slot)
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

void tl_connection_slot_put(struct tl_records *records, const char *name, const char *slot,
                            const struct tl_json *value)
{
    struct tl_cell cells[3] = {tl_cell_text(name), tl_cell_text(slot)};
    char bound[BOUND_MAX];
    struct tl_buf blob;

    if (value == NULL) {
        (void)tl_db_run(records->db, "DELETE FROM connection_slot WHERE name = ? AND slot = ?",
                        cells, 2);
        return;
    }
    bound_of(bound, name, slot);
    blob = tl_connection_seal(records, bound, value);
    cells[2] = tl_cell_blob(tl_buf_bytes(&blob));
    (void)tl_db_run(records->db,
                    "INSERT INTO connection_slot VALUES (?, ?, ?)"
                    " ON CONFLICT (name, slot) DO UPDATE SET sealed = excluded.sealed",
                    cells, 3);
    tl_mem_free(blob.ptr);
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
