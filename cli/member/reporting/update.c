/* Brings a book up to date, and rebuilds one that follows another history than the ledger.
 *
 * On a server, leaf by leaf, every statement is a round trip.  So a whole ledger is first put into
 * a temporary file, and then moved over in one transaction: readers see the old book or the new. */
#include "private.h"
#include "rebuild.h"
#include "schema.h"

#include "client/names.h"

/* Once for the history that changed, and once more for a program that was still on the old one. */
#define TRIES 3

/* Client account numbers do not come from the ledger, and may be from another clerk's machine. */
static void replace_table(struct tl_db *to, struct tl_db *from, const char *name)
{
    if (strcmp(name, "name") == 0 || (!tl_db_is_far(to) && strcmp(name, "progress") == 0))
        return;
    tl_db_clear(to, name);
    if (tl_db_is_far(to))
        tl_db_fill(to, from, name);
}

/* A server gets the rows of `made`; a file is emptied.  Unless another program was quicker. */
static enum tl_status replace(struct tl_casebook *book, struct tl_casebook *made,
                              struct tl_why *why)
{
    const struct tl_block_mark was = book->stored;
    uint64_t next = book->next;
    enum tl_status status;

    tl_db_begin(book->db);
    tl_book_read_progress(book);
    if (tl_block_mark_eq(&book->stored, &was) && book->next == next) {
        /* `made` has the book's tables and no others. */
        TL_EACH_ROW (row, made->db, tl_db_tables(made->db), NULL, 0)
            replace_table(book->db, made->db, tl_cell_chars(&row->cell[0]));
        if (!tl_db_is_far(book->db))
            tl_book_restart(book->db);
    }
    status = tl_db_status(made->db, why);
    if (status != TL_OK)
        return status;
    tl_db_script(book->db, "COMMIT");
    return tl_db_status(book->db, why);
}

enum tl_status tl_casebook_rebuild(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_casebook made;
    enum tl_status status = tl_casebook_open(&made, NULL, book->client, &book->key, false, why);

    if (status != TL_OK)
        return status;
    made.owner = book->owner;
    tl_db_put(made.db, "UPDATE progress SET key = ?",
              TL_VALUES(tl_cell_blob(tl_bytes(made.owner.b, sizeof made.owner.b))));
    made.seen = book->seen;
    made.closed_on = book->closed_on;
    if (tl_db_is_far(book->db))
        status = tl_book_follow(&made, why);
    if (status == TL_OK)
        status = replace(book, &made, why);
    book->past_missing = made.past_missing;
    tl_casebook_close(&made);
    return status;
}

static enum tl_status update_once(struct tl_casebook *book, struct tl_why *why)
{
    enum tl_book_is is = TL_BOOK_FOLLOWS;
    enum tl_status status = tl_book_compare(book, &is, why);
    bool astray = is == TL_BOOK_ASTRAY;

    if (status == TL_OK &&
        (astray || (is == TL_BOOK_FOLLOWS && tl_db_is_far(book->db) && book->next == 0))) {
        status = tl_casebook_rebuild(book, why);
        book->rebuilt = book->rebuilt || (astray && status == TL_OK);
        if (status == TL_OK)
            status = tl_book_compare(book, &is, why);
    }
    if (status != TL_OK || is == TL_BOOK_AHEAD)
        return status;
    if (is == TL_BOOK_ASTRAY)
        return tl_why_set(
            why, TL_ERR_FORK,
            "another program updates this database from a node with a different history");
    return tl_book_follow(book, why);
}

enum tl_status tl_casebook_update(struct tl_casebook *book, struct tl_why *why)
{
    enum tl_status status = TL_ERR_FORK;

    book->rebuilt = book->past_missing = false;
    book->names = tl_names(book->client);
    if (tl_book_sight_check(book, why) != TL_OK)
        return TL_ERR_WRONG_CHAIN;
    for (int tries = 0; tries < TRIES && status == TL_ERR_FORK; tries++) {
        tl_db_reset(book->db);
        status = update_once(book, why);
    }
    tl_db_rollback(book->db);
    return status;
}
