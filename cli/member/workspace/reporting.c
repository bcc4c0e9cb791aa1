/* Opens a workspace's reporting database, and brings it up to date. */
#include "inside.h"

#include "base/tell.h"
#include "client/names.h"
#include "follow.h"
#include "records/books.h"
#include "records/on_way.h"
#include "records/register.h"
#include "replay/verified.h"

static enum tl_status find_default(struct tl_workspace *ws, struct tl_why *why)
{
    if (ws->config.ledger == NULL)
        return tl_workspace_book_path(ws, tl_names(ws->client), why);
    TL_FORMAT(ws->book_path, "%s/book.db", tl_verified_folder(ws->config.ledger));
    return TL_OK;
}

/* All of it follows from the ledger, so one that is damaged or of another release is replaced. */
static enum tl_status open_default(struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = find_default(ws, why);

    if (status == TL_OK)
        status = tl_casebook_open(&ws->book, ws->book_path, ws->client, &ws->book_key, true, why);
    if (status != TL_ERR_ENCODING && status != TL_ERR_CORRUPT)
        return status;
    *why = (struct tl_why){0};
    status = tl_records_remove(ws->book_path, why);
    if (status == TL_OK)
        status = find_default(ws, why);
    return status == TL_OK
               ? tl_casebook_open(&ws->book, ws->book_path, ws->client, &ws->book_key, true, why)
               : status;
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
    if (ws->config.book == NULL && tl_records_remove(ws->book_path, NULL) == TL_OK)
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
    TL_COPY(ws->book_path, ws->config.book);
    return tl_casebook_open(&ws->book, ws->book_path, ws->client, &ws->book_key, false, why);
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

    if (ws->book.unconfirmed)
        tl_warn(listener, NULL,
                "this node was restored, and the other members have not confirmed its history yet: "
                "these figures may be outdated or wrong");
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

/* tl_workspace_book_name gives it the account numbers that it lacks, and warns if it cannot. */
static void tl_workspace_book_name(struct tl_workspace *ws, struct tl_casebook *book)
{
    /* On a machine without the folder, an erasure finds a default one only by the list. */
    const char *named =
        ws->config.book != NULL || ws->place.folder[0] != '\0' ? ws->config.book : ws->book_path;
    struct tl_why why = {0};
    enum tl_status status = tl_workspace_learn(ws, &why);

    tl_db_reset(book->db);
    if (status == TL_OK)
        status = tl_workspace_review_files(ws, book, &why);
    if (status == TL_OK)
        status = tl_books_copy(&ws->records, book->db, named, &why);
    if (status == TL_OK) {
        tl_register_copy_pauses(&ws->records, book->db);
        tl_on_way_copy(&ws->records, book->db);
    }
    if (status != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "client account numbers are missing: %s",
                why.text);
}

static enum tl_status update(struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = tl_casebook_update(&ws->book, why);

    if (ws->book.foreign && ws->config.book == NULL) { /* a member has joined, or rights changed */
        tl_casebook_close(&ws->book);
        *why = (struct tl_why){0};
        status = open_default(ws, why);
        if (status == TL_OK)
            status = tl_casebook_update(&ws->book, why);
    }
    if (status != TL_OK)
        return status;
    tl_workspace_book_warn(ws);
    if (ws->config.ledger == NULL)
        tl_workspace_book_name(ws, &ws->book);
    return TL_OK;
}

enum tl_status tl_workspace_book(struct tl_workspace *ws, struct tl_casebook **book,
                                 struct tl_why *why)
{
    enum tl_status status = tl_workspace_book_as_is(ws, book, why);

    if (status != TL_OK || ws->book.supposed != NULL)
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

enum tl_status tl_workspace_databases(struct tl_workspace *ws, struct tl_records **records,
                                      struct tl_casebook **book, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_records(ws, records, why);

    return status == TL_OK ? tl_workspace_book(ws, book, why) : status;
}
