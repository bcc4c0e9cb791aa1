/* Opens a member's records, and checks whose they are. */
#include "records.h"

#include "lineage.h"

#include "db/db_watch.h"
#include "tables/tables.h"

#include "tl/file.h"

void tl_records_derive(struct tl_hash *out, struct tl_bytes key, const char *purpose,
                       struct tl_bytes value)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/records/v1");
    tl_hasher_put(&hasher, key);
    tl_hasher_put(&hasher, tl_bytes(purpose, strlen(purpose) + 1u));
    tl_hasher_u64(&hasher, value.len);
    tl_hasher_put(&hasher, value);
    tl_hasher_done(&hasher, out);
}

enum tl_status tl_records_commit(struct tl_db *db, struct tl_why *why)
{
    struct tl_db_watch *watch = tl_db_watch_of(db);

    if (watch != NULL && tl_db_status(db, NULL) == TL_OK)
        watch->before(watch, db);
    if (tl_db_is_far(db)) /* the adapter's default suits a database that can be rebuilt */
        tl_db_script(db, "SET LOCAL synchronous_commit TO on");
    tl_db_script(db, "COMMIT");
    tl_db_rollback(db);
    if (watch != NULL && tl_db_status(db, NULL) == TL_OK)
        watch->after(watch);
    return tl_db_status(db, why);
}

enum tl_status tl_records_connect(struct tl_db **db, const char *location, struct tl_why *why)
{
    TL_EMPTY_TEXT(named);
    enum tl_status status;

    /* The default schema is the reporting database's. */
    if (tl_db_is_server(location) && strstr(location, "search_path") == NULL) {
        if (strstr(location, "://") == NULL)
            tl_text_set(&named, "%s options=-csearch_path=tallystick_records", location);
        else
            tl_text_set(&named, "%s%coptions=-csearch_path%%3Dtallystick_records", location,
                        strchr(location, '?') != NULL ? '&' : '?');
        location = named;
    }
    status = tl_db_open(db, location, why);
    /* What was exported cannot be rebuilt, so a power cut must not undo it. */
    if (status == TL_OK)
        tl_db_durable(*db);
    return status;
}

/* Two programs may begin at the same time: one finds it done. */
static void sign(struct tl_db *db, const struct tl_records_owner *owner)
{
    uint8_t own[TL_VAULT_KEY_BYTES];
    char id[2u * 8 + 1u];
    struct tl_hash check;
    struct tl_cell cells[5] = {{.kind = TL_CELL_NONE},
                               tl_cell_blob(tl_bytes(owner->ledger.b, TL_HASH_BYTES)),
                               tl_cell_text(owner->member),
                               tl_cell_blob(tl_bytes(check.b, TL_HASH_BYTES))};

    tl_random(own, sizeof own);
    tl_random_hex(id, 8);
    cells[0] = tl_cell_text(id);
    if (owner->key.len == 0)
        cells[4] = tl_cell_blob(tl_bytes(own, sizeof own));
    tl_records_derive(&check, owner->key.len != 0 ? owner->key : cells[4].bytes, "check",
                      TL_BYTES_NONE);
    tl_db_begin(db);
    if (tl_db_number(db, "SELECT count(*) FROM about", NULL, 0, 0) == 0)
        tl_db_put(db, "INSERT INTO about VALUES (?, ?, ?, ?, ?)", cells, 5);
    tl_db_script(db, "COMMIT");
    tl_wipe(own, sizeof own);
}

static void take_about(struct tl_records *records, const struct tl_records_owner *owner,
                       const struct tl_db_row *row)
{
    struct tl_db *db = records->db;
    const struct tl_bytes key = row->cell[4].kind == TL_CELL_BLOB ? row->cell[4].bytes : owner->key;
    struct tl_hash hash;

    tl_records_derive(&hash, key, "check", TL_BYTES_NONE);
    if (!tl_bytes_eq(row->cell[1].bytes, tl_bytes(owner->ledger.b, TL_HASH_BYTES)) ||
        !tl_bytes_eq(row->cell[2].bytes, tl_bytes_str(owner->member)))
        tl_db_fail(db, TL_ERR_WRONG_CHAIN, "they belong to another ledger or member");
    else if (key.len == 0)
        tl_db_fail(db, TL_ERR_DENIED,
                   "they need the member's records key, which its node gives to keys with the "
                   "submit or vault right");
    else if (!tl_bytes_eq(row->cell[3].bytes, tl_bytes(hash.b, TL_HASH_BYTES)))
        tl_db_fail(db, TL_ERR_WRONG_CHAIN,
                   "they were made with another records key; restore keys/records.key from a "
                   "backup and restart the node");
    tl_records_derive(&hash, key, "data", TL_BYTES_NONE);
    (void)memcpy(records->key.b, hash.b, sizeof records->key.b);
    TL_ROW_COPY(records->id, row, "id");
}

enum tl_status tl_records_prepare(struct tl_records *records, const struct tl_records_owner *owner,
                                  struct tl_why *why)
{
    struct tl_db *db = records->db;
    enum tl_status status;

    if (tl_db_is_empty(db))
        tl_db_make(db);
    else if (!tl_db_has(db, "step") && tl_db_status(db, NULL) == TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, "that database holds something else");
    status = tl_tables_upgrade(db, why);
    if (status != TL_OK)
        return status;
    if (tl_db_number(db, "SELECT count(*) FROM about", NULL, 0, 0) == 0)
        sign(db, owner);
    TL_FIRST_ROW (row, db, "SELECT id, ledger, member, key_check, own_key FROM about", NULL, 0)
        take_about(records, owner, row);
    return tl_db_status(db, why);
}

enum tl_status tl_records_open(struct tl_records *records, const char *location,
                               const struct tl_records_owner *owner, struct tl_why *why)
{
    enum tl_status status;

    *records = (struct tl_records){0};
    status = tl_records_connect(&records->db, location, why);
    if (status == TL_OK)
        status = tl_records_prepare(records, owner, why);
    if (status != TL_OK)
        tl_records_close(records);
    return status;
}

void tl_records_close(struct tl_records *records)
{
    tl_db_close(records->db);
    tl_wipe(records, sizeof *records);
}

enum tl_status tl_records_scrub(struct tl_db *db, struct tl_why *why)
{
    if (tl_db_is_far(db))
        return tl_db_status(db, why);
    tl_db_script(db, "VACUUM");
    if (tl_db_number(db, "PRAGMA wal_checkpoint(TRUNCATE)", NULL, 0, 0) != 0)
        return tl_why_set(why, TL_ERR_FULL, "another program is reading it; try again later");
    return tl_db_status(db, why);
}

enum tl_status tl_records_remove(const char *path, struct tl_why *why)
{
    static const char *const ends[] = {"-wal", "-shm", "-journal", ""};
    TL_EMPTY_TEXT(name);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < TL_COUNT(ends) && status == TL_OK; i++) {
        tl_text_set(&name, "%s%s", path, ends[i]);
        status = tl_file_remove(name, why);
    }
    return status;
}
