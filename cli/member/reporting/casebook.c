/* Opens a book: makes it, migrates it, or refuses one that is not this key's. */
#include "casebook.h"

#include "client/names.h"
#include "migrations.h"
#include "policies.h"
#include "private.h"
#include "schema.h"
#include "sight.h"

#include "base/mem.h"
#include "base/today.h"

static void owner_of(const struct tl_casebook *book, struct tl_cell cells[3])
{
    const struct tl_client_config *config = tl_client_config(book->client);

    cells[0] =
        tl_cell_blob(tl_bytes(config->genesis->chain_id.b, sizeof config->genesis->chain_id.b));
    cells[1] = tl_cell_blob(tl_bytes(book->owner.b, sizeof book->owner.b));
    cells[2] = tl_cell_text(config->key->member);
}

/* Two programs may make it at the same time: one finds it made. */
static void make(struct tl_casebook *book)
{
    struct tl_cell cells[4];

    if (!tl_db_is_empty(book->db))
        return;
    owner_of(book, cells);
    cells[3] = tl_cell_int(TL_BOOK_FORMAT);
    /* Twice the usual size halves the system calls of a large update. */
    if (!tl_db_is_far(book->db))
        tl_db_script(book->db, "PRAGMA page_size = 8192");
    tl_db_make(book->db);
    tl_db_begin(book->db);
    if (tl_db_is_empty(book->db)) {
        tl_book_tables_make(book->db);
        tl_db_put(book->db,
                  "INSERT INTO progress (ledger, key, member, format, next, height, entry, author)"
                  " VALUES (?, ?, ?, ?, 0, 0, -1, 0)",
                  cells, 4);
    }
    tl_db_script(book->db, "COMMIT");
}

static enum tl_status format_ok(struct tl_casebook *book, int64_t *format, struct tl_why *why)
{
    bool book_is_there = tl_db_has(book->db, "progress") && tl_db_has(book->db, "case_now");
    enum tl_status status;

    if (book_is_there)
        TL_FIRST_ROW (row, book->db, "SELECT * FROM progress", NULL, 0) {
            /* Other formats may have it elsewhere, or not at all. */
            for (size_t i = 0; i < row->count; i++)
                if (strcmp(row->name[i], "format") == 0)
                    *format = row->cell[i].number;
        }
    status = tl_db_status(book->db, why);
    if (status != TL_OK)
        return status;
    if (!book_is_there)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "it belongs to another program; use a different database");
    if (*format > TL_BOOK_FORMAT || *format < TL_BOOK_FORMAT_OLDEST)
        return tl_why_set(why, TL_ERR_ENCODING, "another release created it; to rebuild it, %s",
                          tl_db_is_far(book->db) ? "use a new schema" : "remove it");
    return TL_OK;
}

static struct tl_pubkey sight_of(const struct tl_casebook *book)
{
    return tl_sight_of(book->names, &book->key, tl_client_config(book->client)->key->member);
}

enum tl_status tl_book_sight_check(struct tl_casebook *book, struct tl_why *why)
{
    book->foreign = memcmp(book->owner.b, book->key.b, sizeof book->key.b) != 0 &&
                    memcmp(book->owner.b, sight_of(book).b, sizeof book->key.b) != 0;
    return book->foreign
               ? tl_why_set(why, TL_ERR_WRONG_CHAIN,
                            "your key now sees other cases than it has; use a different database")
               : TL_OK;
}

static bool is_owned_by(struct tl_casebook *book, struct tl_pubkey owner)
{
    struct tl_cell cells[3];

    book->owner = owner;
    owner_of(book, cells);
    return tl_db_number(book->db, "SELECT count(*) FROM progress WHERE ledger = ? AND key = ?",
                        cells, 2, 0) == 1;
}

static enum tl_status is_ours(struct tl_casebook *book, int64_t *format, struct tl_why *why)
{
    enum tl_status status = format_ok(book, format, why);
    bool ours;

    if (status != TL_OK)
        return status;
    ours = is_owned_by(book, sight_of(book)) || is_owned_by(book, book->key);
    status = tl_db_status(book->db, why);
    if (status == TL_OK && !ours)
        status = tl_why_set(
            why, TL_ERR_WRONG_CHAIN,
            "it was created with another key or for another ledger; use a different database");
    return status;
}

enum tl_status tl_casebook_open(struct tl_casebook *book, const char *path,
                                struct tl_client *client, const struct tl_pubkey *key, bool shared,
                                struct tl_why *why)
{
    int64_t format = 0;
    enum tl_status status;

    *book = (struct tl_casebook){.client = client, .key = *key, .names = tl_names(client)};
    book->owner = shared ? sight_of(book) : *key;
    status = tl_db_open(&book->db, path, why);
    if (status != TL_OK)
        return status;
    make(book);
    status = is_ours(book, &format, why);
    if (status == TL_OK && format != TL_BOOK_FORMAT)
        status = tl_book_migrate(book, why);
    if (status != TL_OK)
        tl_casebook_close(book);
    return status;
}

enum tl_status tl_casebook_status(const struct tl_casebook *book, struct tl_why *why)
{
    return tl_why_wrap(why, tl_db_status(book->db, why), "cannot read the reporting database");
}

int64_t tl_casebook_lag(const struct tl_casebook *book)
{
    const int32_t today = tl_today();

    return book->closed_on != TL_DATE_NONE && book->closed_on < today ? today - book->closed_on : 0;
}

void tl_casebook_close(struct tl_casebook *book)
{
    tl_book_policies_free(book);
    tl_keyed_free(&book->parties);
    tl_mem_free(book->records);
    tl_db_close(book->db);
    book->records = NULL;
    book->db = NULL;
}

uint64_t tl_casebook_stored_height(struct tl_casebook *book)
{
    return (uint64_t)tl_db_number(book->db, "SELECT height FROM progress", NULL, 0, 0);
}

enum tl_status tl_databases_status(const struct tl_casebook *book, const struct tl_db *records,
                                   struct tl_why *why)
{
    const enum tl_status status = tl_casebook_status(book, why);

    return status == TL_OK && records != NULL ? tl_db_status(records, why) : status;
}
