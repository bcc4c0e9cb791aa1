/* Finds the book a command is to read, opens it and brings it up to date. */
#include "old_book.h"

#include "call/say.h"
#include "names/folder.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Some of a name that is unique: the book itself holds all of it. */
#define NAME_BYTES 8u

static void name_part(char *out, const uint8_t *bytes)
{
    for (size_t i = 0; i < NAME_BYTES; i++)
        (void)snprintf(out + 2 * i, 3, "%02x", bytes[i]);
}

static enum tl_status own_path(char out[TL_PATH_MAX], const struct tl_connection *connection,
                               struct tl_why *why)
{
    char ledger[2 * NAME_BYTES + 1];
    char key[2 * NAME_BYTES + 1];
    char name[sizeof ledger + sizeof key + 16];
    char where[TL_PATH_MAX];
    enum tl_status status = tl_book_folder(where, why);

    if (status != TL_OK)
        return status;
    name_part(ledger, tl_client_config(connection->client)->genesis->chain_id.b);
    name_part(key, connection->key.pub.b);
    (void)snprintf(name, sizeof name, "book-%s-%s.db", ledger, key);
    return tl_path_join(out, TL_PATH_MAX, where, name)
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "the path of its folder is too long");
}

/* With what SQLite keeps beside it. */
static enum tl_status remove_all(const char *path, struct tl_why *why)
{
    static const char *const ends[] = {"-wal", "-shm", ""};
    char name[TL_PATH_MAX + 8u];
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < sizeof ends / sizeof ends[0] && status == TL_OK; i++) {
        (void)snprintf(name, sizeof name, "%s%s", path, ends[i]);
        status = tl_file_remove(name, why);
    }
    return status;
}

/* One's own that another release made, or that is damaged, is made anew: all of it follows from the
 * ledger. */
static enum tl_status open_own(struct tl_own_book *own, struct tl_why *why)
{
    enum tl_status status = own_path(own->path, &own->connection, why);

    if (status == TL_OK)
        status = tl_casebook_open(&own->book, own->path, own->connection.client, why);
    if (status != TL_ERR_ENCODING && status != TL_ERR_CORRUPT)
        return status;
    status = remove_all(own->path, why);
    return status == TL_OK ? tl_casebook_open(&own->book, own->path, own->connection.client, why)
                           : status;
}

static enum tl_status fail_open(const struct tl_own_book *own, enum tl_status status,
                                const struct tl_why *why)
{
    char title[TL_PATH_MAX];

    tl_db_title(title, sizeof title, own->path);
    (void)tl_fail(status, own->named ? NULL : "name another one: --book FILE",
                  "cannot open the book \"%s\": %s", title, why->text);
    return status;
}

/* Connects, and opens the book: *book_status says how that went. */
static enum tl_status open_any(struct tl_own_book *own, const struct tl_args *args,
                               enum tl_status *book_status, struct tl_why *why)
{
    const char *named = NULL;
    enum tl_status status = tl_connect(&own->connection, args);

    own->book = (struct tl_casebook){0};
    own->path[0] = '\0';
    if (status != TL_OK)
        return status;
    status = tl_told(own->connection.told, TL_CONTEXT_BOOK, &named);
    if (status != TL_OK) {
        tl_disconnect(&own->connection);
        return status;
    }
    own->named = named != NULL;
    if (named != NULL)
        (void)snprintf(own->path, sizeof own->path, "%s", named);
    *book_status = named != NULL
                       ? tl_casebook_open(&own->book, own->path, own->connection.client, why)
                       : open_own(own, why);
    return TL_OK;
}

enum tl_status tl_own_book_open(struct tl_own_book *own, const struct tl_args *args)
{
    struct tl_why why = {0};
    enum tl_status opened = TL_OK;
    enum tl_status status = open_any(own, args, &opened, &why);

    if (status != TL_OK || opened == TL_OK)
        return status;
    tl_disconnect(&own->connection);
    return fail_open(own, opened, &why);
}

/* Damage may lie where only some questions come. */
static void close_book(struct tl_own_book *own)
{
    struct tl_why why = {0};
    bool damaged = own->book.db != NULL && tl_db_status(own->book.db, &why) == TL_ERR_CORRUPT;
    char title[TL_PATH_MAX];

    tl_casebook_close(&own->book);
    if (!damaged)
        return;
    if (!own->named && remove_all(own->path, &why) == TL_OK) {
        tl_note("the damaged book is removed: ask again, and it is made anew");
        return;
    }
    tl_db_title(title, sizeof title, own->path);
    tl_note("%s \"%s\", and the book is made anew",
            tl_db_is_server(own->path) ? "name another schema than that of" : "remove", title);
}

void tl_own_book_warn(const struct tl_own_book *own)
{
    if (own->book.rebuilt)
        tl_note("the book was rebuilt: it did not match the ledger's history, as after a restore "
                "of an older backup");
    if (own->book.ahead)
        tl_note("this node is behind: it has less of the ledger than your book, which answers as "
                "of its last update");
    if (own->book.past_missing)
        tl_note("of cases that came later the node has not the whole past: ask another with --to");
}

static void say_missing(struct tl_own_book *own)
{
    struct tl_why why = {0};

    tl_own_book_warn(own);
    if (tl_casebook_name(&own->book, &why) != TL_OK)
        tl_note("your own numbers are missing: %s", why.text);
}

enum tl_status tl_own_book_read(struct tl_own_book *own, const struct tl_args *args)
{
    struct tl_why why = {0};
    enum tl_status status = tl_own_book_open(own, args);

    if (status != TL_OK)
        return status;
    status = tl_casebook_update(&own->book, &why);
    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot bring the book up to date: %s", why.text);
        tl_own_book_close(own);
        return status;
    }
    say_missing(own);
    return TL_OK;
}

enum tl_status tl_own_book_try(struct tl_own_book *own, const struct tl_args *args,
                               struct tl_why *why)
{
    enum tl_status opened = TL_OK;
    enum tl_status status = open_any(own, args, &opened, why);

    if (status != TL_OK)
        return status;
    if (opened != TL_OK && own->named) {
        tl_disconnect(&own->connection);
        return fail_open(own, opened, why);
    }
    if (opened == TL_OK) {
        opened = tl_casebook_update(&own->book, why);
        if (opened == TL_OK)
            say_missing(own);
        else
            close_book(own);
    }
    if (opened != TL_ERR_UNREACHABLE && opened != TL_ERR_TIMEOUT && opened != TL_ERR_NO_QUORUM)
        return TL_OK;
    tl_disconnect(&own->connection);
    (void)tl_fail(opened, NULL, "cannot bring the book up to date: %s", why->text);
    return opened;
}

void tl_own_book_close(struct tl_own_book *own)
{
    close_book(own);
    tl_disconnect(&own->connection);
}
