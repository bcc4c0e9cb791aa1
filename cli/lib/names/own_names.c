/* Keeps what a member has beside the ledger in a file of its own. */
#include "own_names.h"

#include "folder.h"

#include <stdio.h>
#include <time.h>
#include <unistd.h>

/* A book remembers by source and place what it has copied. */
static const char schema[] =
    "PRAGMA synchronous = FULL;"
    "CREATE TABLE IF NOT EXISTS source (source TEXT PRIMARY KEY);"
    "INSERT INTO source SELECT hex(randomblob(8)) WHERE NOT EXISTS (SELECT 1 FROM source);"
    "CREATE TABLE IF NOT EXISTS name (case_id TEXT PRIMARY KEY, number TEXT NOT NULL,"
    " customer TEXT, place INTEGER NOT NULL);"
    "CREATE INDEX IF NOT EXISTS name_place ON name (place);"
    "CREATE TABLE IF NOT EXISTS given (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
    " way TEXT NOT NULL, given_on TEXT NOT NULL, place INTEGER, entry BLOB NOT NULL, result TEXT,"
    " PRIMARY KEY (reference, leaf));"
    "CREATE INDEX IF NOT EXISTS given_leaf ON given (leaf);";

static enum tl_status path_of(char out[TL_PATH_MAX], const struct tl_hash *ledger,
                              struct tl_why *why)
{
    char folder[TL_PATH_MAX];
    char id[2u * TL_HASH_BYTES + 1u];
    char name[32];
    enum tl_status status = tl_book_folder(folder, why);

    if (status != TL_OK)
        return status;
    tl_hex(id, tl_bytes(ledger->b, TL_HASH_BYTES));
    (void)snprintf(name, sizeof name, "names-%.16s.db", id);
    return tl_path_join(out, TL_PATH_MAX, folder, name)
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "the path of their folder is too long");
}

static int64_t keep(struct tl_db *db, const struct tl_own_name *name, int64_t place)
{
    char hex[2u * TL_ID_BYTES + 1u];
    struct tl_cell cells[4] = {tl_cell_text(hex), tl_cell_bytes(name->number),
                               name->customer.len > 0 ? tl_cell_bytes(name->customer)
                                                      : tl_cell_text(NULL),
                               tl_cell_int(place)};

    tl_hex(hex, tl_bytes(name->case_id.b, TL_ID_BYTES));
    cells[0] = tl_cell_text(hex);
    return tl_db_run(db,
                     "INSERT INTO name (case_id, number, customer, place) VALUES (?, ?, ?, ?)"
                     " ON CONFLICT (case_id) DO UPDATE SET number = excluded.number,"
                     " customer = coalesce(excluded.customer, name.customer),"
                     " place = excluded.place WHERE name.number <> excluded.number"
                     " OR coalesce(excluded.customer, name.customer) IS DISTINCT FROM"
                     " name.customer",
                     cells, 4);
}

enum tl_status tl_own_file_open(struct tl_db **out, const struct tl_hash *ledger, bool make,
                                struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = path_of(path, ledger, why);

    *out = NULL;
    if (status == TL_OK && (make || access(path, F_OK) == 0))
        status = tl_db_open(out, path, why);
    if (*out != NULL && make)
        tl_db_script(*out, schema);
    else if (*out != NULL && tl_db_is_empty(*out)) { /* there was no room for more than its name */
        status = tl_db_status(*out, why);
        tl_db_close(*out);
        *out = NULL;
    }
    return status;
}

/* Places grow with the clock: a file that came back from a backup goes on behind every place that a
 * book may have copied since. */
static int64_t last_place(struct tl_db *db)
{
    int64_t last = tl_db_number(db, "SELECT max(place) FROM name", NULL, 0, 0);
    struct timespec time;
    int64_t now;

    (void)clock_gettime(CLOCK_REALTIME, &time);
    now = (int64_t)time.tv_sec * 1000000 + time.tv_nsec / 1000;
    return last > now ? last : now;
}

enum tl_status tl_own_names_keep(const struct tl_hash *ledger, const struct tl_own_name *names,
                                 size_t count, uint64_t *fresh, struct tl_why *why)
{
    struct tl_db *db = NULL;
    enum tl_status status = tl_own_file_open(&db, ledger, true, why);
    int64_t place;

    *fresh = 0;
    if (status != TL_OK)
        return status;
    tl_db_begin(db);
    place = last_place(db);
    for (size_t i = 0; i < count; i++)
        *fresh += (uint64_t)keep(db, &names[i], place + (int64_t)*fresh + 1);
    tl_db_script(db, "COMMIT");
    status = tl_db_status(db, why);
    tl_db_close(db);
    return status;
}
