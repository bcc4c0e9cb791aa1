/* Finds a workspace's reporting database, opens it and brings it up to date. */
#include "inside.h"

#include "base/tell.h"

#include <stdio.h>

/* Enough of the ledger's and the key's hash to tell files apart; the database holds all of both. */
#define NAME_BYTES 8u

static enum tl_status default_path(struct tl_workspace *ws, struct tl_why *why)
{
    char ledger[2 * NAME_BYTES + 1];
    char key[2 * NAME_BYTES + 1];
    char name[sizeof ledger + sizeof key + 16];

    if (ws->config.data_dir == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "data_dir", "there is no folder for it");
    tl_hex(ledger, tl_bytes(ws->genesis.chain_id.b, NAME_BYTES));
    tl_hex(key, tl_bytes(ws->key.pub.b, NAME_BYTES));
    (void)snprintf(name, sizeof name, "book-%s-%s.db", ledger, key);
    if (!tl_path_join(ws->book_path, sizeof ws->book_path, ws->config.data_dir, name))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of its folder is too long");
    return tl_dir_make(ws->config.data_dir, TL_FILE_SECRET, why);
}

/* With the files that SQLite keeps beside it. */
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

/* All of it follows from the ledger, so one that is damaged or of another release is replaced. */
static enum tl_status open_default(struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = default_path(ws, why);

    if (status == TL_OK)
        status = tl_casebook_open(&ws->book, ws->book_path, ws->client, why);
    if (status != TL_ERR_ENCODING && status != TL_ERR_CORRUPT)
        return status;
    *why = (struct tl_why){0};
    status = remove_all(ws->book_path, why);
    return status == TL_OK ? tl_casebook_open(&ws->book, ws->book_path, ws->client, why) : status;
}

static bool is_damaged(const struct tl_workspace *ws)
{
    return ws->book.db != NULL && tl_db_status(ws->book.db, NULL) == TL_ERR_CORRUPT;
}

/* Only some queries may reach the damage, so it is dealt with after the operation that met it. */
void tl_workspace_book_close(struct tl_workspace *ws)
{
    const struct tl_listener *listener = tl_workspace_listener(ws);
    bool damaged = is_damaged(ws);
    char title[TL_PATH_MAX];

    tl_casebook_close(&ws->book);
    if (!damaged)
        return;
    tl_db_title(title, sizeof title, ws->book_path);
    if (ws->config.book == NULL && remove_all(ws->book_path, NULL) == TL_OK)
        tl_warn(listener, NULL,
                "the reporting database was damaged and is removed; try again to rebuild it");
    else
        tl_warn(listener, NULL, "the reporting database is damaged; to rebuild it, %s \"%s\"",
                tl_db_is_server(ws->book_path) ? "name a new schema in place of that of" : "remove",
                title);
}

static enum tl_status open_book(struct tl_workspace *ws, struct tl_why *why)
{
    if (is_damaged(ws))
        tl_workspace_book_close(ws);
    if (ws->book.db != NULL)
        return TL_OK;
    if (ws->config.book == NULL)
        return open_default(ws, why);
    (void)snprintf(ws->book_path, sizeof ws->book_path, "%s", ws->config.book);
    return tl_casebook_open(&ws->book, ws->book_path, ws->client, why);
}

enum tl_status tl_workspace_book_as_is(struct tl_workspace *ws, struct tl_casebook **book,
                                       struct tl_why *why)
{
    char title[TL_PATH_MAX];
    enum tl_status status = tl_workspace_connect(ws, why);

    *book = &ws->book;
    if (status != TL_OK)
        return status;
    status = open_book(ws, why);
    if (status == TL_OK)
        return TL_OK;
    if (ws->config.book == NULL && why->field == NULL)
        why->field = "book";
    tl_db_title(title, sizeof title, ws->book_path);
    return tl_why_wrap(why, status, "cannot open the reporting database \"%s\"", title);
}

void tl_workspace_book_warn(const struct tl_workspace *ws)
{
    const struct tl_listener *listener = tl_workspace_listener(ws);

    if (ws->book.rebuilt)
        tl_warn(listener, NULL,
                "the reporting database was rebuilt: it did not match the ledger's history, as "
                "after a restore of an older backup");
    if (ws->book.ahead)
        tl_warn(listener, NULL,
                "this node is behind your reporting database; the answer is as of the database's "
                "last update");
    if (ws->book.past_missing)
        tl_warn(
            listener, "member",
            "history is incomplete for cases transferred to you: this node lacks older records");
}

static enum tl_status update(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_why names = {0};
    enum tl_status status = tl_casebook_update(&ws->book, why);

    if (status != TL_OK)
        return status;
    tl_workspace_book_warn(ws);
    if (tl_casebook_name(&ws->book, &names) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "client account numbers are missing: %s",
                names.text);
    return TL_OK;
}

enum tl_status tl_workspace_book(struct tl_workspace *ws, struct tl_casebook **book,
                                 struct tl_why *why)
{
    enum tl_status status = tl_workspace_book_as_is(ws, book, why);

    if (status != TL_OK)
        return status;
    return tl_why_wrap(why, update(ws, why), "cannot update the reporting database");
}

enum tl_status tl_workspace_book_if_any(struct tl_workspace *ws, struct tl_casebook **book,
                                        struct tl_why *absent, struct tl_why *why)
{
    enum tl_status status = ws->config.book != NULL ? tl_workspace_book_as_is(ws, book, why)
                                                    : tl_workspace_connect(ws, why);

    if (status != TL_OK)
        return status;
    status = open_book(ws, absent);
    if (status == TL_OK)
        status = update(ws, absent);
    *book = status == TL_OK ? &ws->book : NULL;
    if (status == TL_OK)
        return TL_OK;
    tl_workspace_book_close(ws);
    /* No other way works without the node either. */
    if (status != TL_ERR_UNREACHABLE && status != TL_ERR_TIMEOUT && status != TL_ERR_NO_QUORUM)
        return TL_OK;
    *why = *absent;
    return tl_why_wrap(why, status, "cannot update the reporting database");
}
