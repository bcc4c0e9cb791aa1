/* Copies labels into reporting databases, and erases them there. */
#define _DEFAULT_SOURCE /* realpath */
#include "books.h"

#include "labels.h"
#include "links.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"
#include "db/db_load.h"

#include "tl/file.h"
#include "tl/records_place.h"

#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HOST_BYTES   256u
#define SERVER_TITLE "postgresql: "

struct listed {
    char location[PATH_MAX];
    char host[HOST_BYTES]; /* empty: a server */
};

static void this_host(char out[HOST_BYTES])
{
    if (gethostname(out, HOST_BYTES - 1u) != 0)
        TL_FORMAT_INTO(out, HOST_BYTES, "localhost");
    out[HOST_BYTES - 1u] = '\0';
}

static int64_t last_erased(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT max(place) FROM label WHERE sealed IS NULL", NULL, 0,
                        0);
}

static void note(struct tl_records *records, const struct listed *book, int64_t erased)
{
    tl_db_put(records->db,
              "INSERT INTO book VALUES (?, ?, ?) ON CONFLICT (location, host) DO UPDATE"
              " SET erased = excluded.erased",
              TL_VALUES(book->location, book->host, erased));
}

/* ---- files ---- */

bool tl_books_path(char path[TL_PATH_MAX], const char *folder, const char *name)
{
    struct stat file;

    return fnmatch("book-*.db", name, 0) == 0 && tl_path_join(path, TL_PATH_MAX, folder, name) &&
           lstat(path, &file) == 0 && !S_ISLNK(file.st_mode);
}

enum tl_status tl_books_clone(struct tl_db *book, const char *folder, const char *name,
                              const struct tl_pubkey *owner, struct tl_why *why)
{
    char draft_name[96];
    struct tl_db *clone = NULL;
    enum tl_status status;

    TL_FORMAT(draft_name, "moving-%.80s", name);
    TL_PATH(draft, folder, draft_name);
    TL_PATH(target, folder, name);
    status = tl_records_remove(draft, why);
    if (status == TL_OK)
        status = tl_records_file_make(folder, draft_name, why);
    if (status != TL_OK)
        return status;
    tl_db_script(book, "PRAGMA synchronous = FULL");
    tl_db_put(book, "VACUUM INTO ?", TL_VALUES(draft));
    status = tl_db_status(book, why);
    if (status == TL_OK)
        status = tl_db_open(&clone, draft, why);
    if (status == TL_OK) {
        if (owner != NULL)
            tl_db_put(clone, "UPDATE progress SET key = ?",
                      TL_VALUES(tl_cell_blob(tl_bytes(owner->b, sizeof owner->b))));
        tl_db_make(clone);
        status = tl_db_status(clone, why);
    }
    tl_db_close(clone);
    if (status == TL_OK)
        return tl_file_rename(draft, target, why);
    (void)(tl_records_remove(draft, NULL) == TL_OK);
    return status;
}

/* ---- erasing ---- */

/* Copies of labels that were no case's (strays.h). */
static void delete_strays(struct tl_records *records, struct tl_db *book)
{
    struct tl_id *id = NULL;
    size_t count = 0;
    size_t cap = 0;

    TL_EACH_ROW (row, book,
                 "SELECT case_id FROM name WHERE source = ? AND NOT EXISTS (SELECT 1 FROM case_now "
                 "WHERE case_now.case_id = name.case_id)",
                 TL_VALUES(records->id)) {
        id = tl_mem_grow(id, &cap, count + 1u, sizeof *id);
        if (tl_cell_to_case(&id[count], tl_row_cell(row, "case_id")) &&
            !tl_label_is_there(records, &id[count]))
            count++;
    }
    for (size_t i = 0; i < count && tl_db_status(records->db, NULL) == TL_OK; i++)
        tl_db_put(book, "DELETE FROM name WHERE case_id = ?", TL_VALUES(TL_ID_TEXT(&id[i])));
    tl_mem_free(id);
}

void tl_books_drop_figures(struct tl_db *book)
{
    if (tl_db_has(book, "stored_figure"))
        tl_db_script(book, "DELETE FROM stored_figure");
}

static enum tl_status clean(struct tl_records *records, struct tl_db *book, struct tl_why *why)
{
    enum tl_status status;

    if (!tl_db_has(book, "name") || !tl_db_has(book, "case_now"))
        return tl_db_status(book, why);
    tl_db_begin(book);
    TL_EACH_ROW (row, records->db, "SELECT case_id FROM label WHERE sealed IS NULL", NULL, 0)
        tl_db_put(book, "DELETE FROM name WHERE case_id = ?", row->cell, 1);
    delete_strays(records, book);
    tl_books_drop_figures(book);
    status = tl_records_commit(book, why);
    if (status == TL_OK)
        status = tl_db_status(records->db, why);
    return status == TL_OK ? tl_records_scrub(book, why) : status;
}

static enum tl_status clean_at(struct tl_records *records, const char *location, struct tl_why *why)
{
    struct tl_db *book;
    enum tl_status status = tl_db_open(&book, location, why);

    if (status == TL_OK)
        status = clean(records, book, why);
    tl_db_close(book);
    return status;
}

static enum tl_status clean_folder(struct tl_records *records, const char *folder,
                                   struct tl_why *why)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE_IF_ANY (file, folder, &status, why) {
        char path[TL_PATH_MAX];

        if (!tl_books_path(path, folder, file.name))
            continue;
        status = clean_at(records, path, why);
        if (status == TL_ERR_CORRUPT) /* it can be rebuilt */
            status = tl_records_remove(path, why);
        status = tl_why_wrap(why, status, "cannot erase from \"%s\"", path);
    }
    return status;
}

/* TL_ERR_NOT_FOUND: the file was deleted. */
static enum tl_status clean_listed(struct tl_records *records, const struct listed *book,
                                   struct tl_why *why)
{
    char host[HOST_BYTES];

    this_host(host);
    if (book->host[0] != '\0' && strcmp(book->host, host) != 0)
        return tl_why_set(why, TL_ERR_UNREACHABLE, "it is on the machine %s", book->host);
    if (book->host[0] != '\0' && access(book->location, F_OK) != 0 && errno == ENOENT)
        return TL_ERR_NOT_FOUND;
    /* A server's title is "postgresql: " and its settings without the password. */
    return clean_at(records, book->location + (book->host[0] == '\0' ? strlen(SERVER_TITLE) : 0u),
                    why);
}

enum tl_status tl_books_erase(struct tl_records *records, const char *folder, bool give_up,
                              struct tl_why *why)
{
    const struct tl_cell erased = tl_cell_int(last_erased(records));
    enum tl_status status = folder != NULL ? clean_folder(records, folder, why) : TL_OK;

    while (status == TL_OK) {
        struct listed book = {.location = ""};
        struct tl_why cause = {0};

        TL_FIRST_ROW (row, records->db, "SELECT location, host FROM book WHERE erased < ? LIMIT 1",
                      &erased, 1) {
            TL_ROW_COPY(book.location, row, "location");
            TL_ROW_COPY(book.host, row, "host");
        }
        if (book.location[0] == '\0')
            return tl_db_status(records->db, why);
        status = clean_listed(records, &book, &cause);
        if (status == TL_OK) {
            note(records, &book, erased.number);
        } else if (status == TL_ERR_NOT_FOUND || give_up) {
            tl_db_put(records->db, "DELETE FROM book WHERE location = ? AND host = ?",
                      TL_VALUES(book.location, book.host));
            status = TL_OK;
        } else {
            return tl_why_field(why, status, "unreachable",
                                "cannot erase from the reporting database \"%s\": %s",
                                TL_BRIEF(200, book.location), cause.text);
        }
    }
    return status;
}

/* ---- copying ---- */

struct book_copier {
    struct tl_db *book;
    const char *source;
    bool deleted;
    struct tl_records *links; /* NULL: there are none */
};

/* Gives the last erasure that it has carried out. */
static int64_t enlist(struct tl_records *records, const char *named, struct listed *book)
{
    int64_t erased;

    *book = (struct listed){.host = ""};
    if (tl_db_is_server(named) || realpath(named, book->location) == NULL)
        tl_db_title(book->location, sizeof book->location, named);
    if (!tl_db_is_server(named))
        this_host(book->host);
    erased = tl_db_number(records->db, "SELECT erased FROM book WHERE location = ? AND host = ?",
                          TL_VALUES(book->location, book->host), -1);
    if (erased < 0)
        note(records, book, 0);
    return erased < 0 ? 0 : erased;
}

static void copy_after(struct tl_records *records, struct book_copier *c, int64_t place)
{
    const int64_t rows = tl_db_number(records->db, "SELECT count(*) FROM label WHERE place > ?",
                                      TL_VALUES(place), 0);
    struct tl_db_load load;

    c->links = tl_links_any(records) ? records : NULL;
    if (rows >= TL_DB_LOAD_ROWS_MIN)
        tl_db_much(c->book, true);
    tl_db_begin(c->book);
    load = tl_db_load_begin(c->book, "name", (uint64_t)rows);
    TL_LABELS_AFTER (label, records, place) {
        char *linked =
            c->links != NULL ? tl_link_of(c->links, label->customer, &label->case_id) : NULL;
        const struct tl_cell cells[] = {
            tl_cell_text(TL_ID_TEXT(&label->case_id)), tl_cell_bytes(label->number),
            linked == NULL && label->customer.len > 0 ? tl_cell_bytes(label->customer)
                                                      : tl_cell_text(linked),
            tl_cell_text(c->source), tl_cell_int(label->place)};

        if (label->erased)
            c->deleted = tl_db_run(c->book, "DELETE FROM name WHERE case_id = ?", cells, 1) > 0 ||
                         c->deleted;
        else
            tl_db_put(c->book,
                      "INSERT INTO name (case_id, number, customer, source, place)"
                      " VALUES (?, ?, ?, ?, ?) ON CONFLICT (case_id) DO UPDATE"
                      " SET number = excluded.number, customer = excluded.customer,"
                      " source = excluded.source, place = excluded.place",
                      cells, 5);
        tl_mem_free(linked);
    }
    tl_db_load_end(&load);
    tl_db_script(c->book, "COMMIT");
    tl_db_rollback(c->book);
    if (rows >= TL_DB_LOAD_ROWS_MIN)
        tl_db_much(c->book, false);
}

static enum tl_status copy(struct tl_records *records, struct book_copier *c, struct tl_why *why)
{
    const int64_t place = tl_db_number(c->book, "SELECT max(place) FROM name WHERE source = ?",
                                       TL_VALUES(c->source), 0);
    enum tl_status status;

    if (tl_labels_last(records) > place)
        copy_after(records, c, place);
    status = tl_db_status(records->db, why);
    return status == TL_OK ? tl_db_status(c->book, why) : status;
}

enum tl_status tl_books_copy(struct tl_records *records, struct tl_db *book, const char *named,
                             struct tl_why *why)
{
    struct book_copier c = {book, records->id, false, NULL};
    const int64_t erased = last_erased(records);
    struct listed listed;
    const bool behind = named != NULL && enlist(records, named, &listed) < erased;
    enum tl_status status = copy(records, &c, why);

    if (status != TL_OK || !(behind || c.deleted))
        return status;
    status = clean(records, book, why);
    if (status == TL_OK && behind)
        note(records, &listed, erased);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}
