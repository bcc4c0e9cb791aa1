/* Takes over files from a user's folder. */
#include "takeover.h"

#include "books.h"

#include "copy.h"
#include "exported.h"
#include "labels.h"

#include "tl/records_place.h"

#include <dirent.h>
#include <sys/file.h>
#include <sys/stat.h>

/* File names hold this much of the ledger's id. */
#define NAME_BYTES 8u

struct ledger_name {
    char text[2u * NAME_BYTES + 1u];
};

static struct ledger_name name_of(const struct tl_hash *ledger)
{
    struct ledger_name name;

    tl_hex(name.text, tl_bytes(ledger->b, NAME_BYTES));
    return name;
}

bool tl_takeover_apart_path(char out[TL_PATH_MAX], const char *home,
                            const struct tl_records_owner *owner)
{
    const struct ledger_name ledger = name_of(&owner->ledger);

    return snprintf(out, TL_PATH_MAX, "%s/records-%s-%s.db", home, ledger.text, owner->member) <
           (int)TL_PATH_MAX;
}

static bool is_named(const char *file, const char *kind, const struct tl_hash *ledger)
{
    const struct ledger_name name = name_of(ledger);
    const char *ending = strrchr(file, '.');
    char begin[48];

    TL_FORMAT(begin, "%s-%s", kind, name.text);
    return strncmp(file, begin, strlen(begin)) == 0 && ending != NULL && strcmp(ending, ".db") == 0;
}

bool tl_takeover_is_due(const char *home, const struct tl_hash *ledger)
{
    DIR *dir = opendir(home);
    const struct dirent *entry;
    bool due = false;

    if (dir == NULL)
        return false;
    while (!due && (entry = readdir(dir)) != NULL) /* NOLINT: its own stream */
        due = is_named(entry->d_name, "names", ledger) || is_named(entry->d_name, "book", ledger) ||
              is_named(entry->d_name, "records", ledger);
    (void)closedir(dir);
    return due;
}

enum tl_status tl_takeover_file(const struct tl_takeover *plan, const char *path,
                                struct tl_why *why)
{
    struct tl_records from;
    enum tl_status status;

    if (!tl_file_exists(path))
        return TL_OK;
    status = tl_records_open(&from, path, plan->owner, why);
    if (status == TL_OK)
        status = tl_records_merge(plan->records, &from, why);
    if (status == TL_OK)
        status = tl_records_remove(path, why);
    tl_records_close(&from);
    return status;
}

/* ---- release 0.2.0 ---- */

static enum tl_status take_names(struct tl_records *records, const char *path, struct tl_why *why)
{
    struct tl_label_writer labeling;
    struct tl_db *old = NULL;
    enum tl_status status;

    status = tl_db_open(&old, path, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(old);
    tl_labels_begin(&labeling, records);
    if (tl_db_has(old, "name"))
        TL_EACH_ROW (row, old, "SELECT case_id, number, customer FROM name ORDER BY place", NULL,
                     0) {
            struct tl_label label = {.number = tl_row_bytes(row, "number"),
                                     .customer = tl_row_bytes(row, "customer")};

            if (!tl_cell_to_case(&label.case_id, tl_row_cell(row, "case_id"))) {
                tl_db_fail(labeling.records->db, TL_ERR_CORRUPT, "a case id in it is damaged");
                break;
            }
            TL_LABEL_OF (known, labeling.records, &label.case_id) {
                if (known->number.len > 0)
                    label.number = TL_BYTES_NONE;
                if (known->customer.len > 0)
                    label.customer = TL_BYTES_NONE;
            }
            tl_label_keep(&labeling, &label);
        }
    tl_exported_take(records, old);
    tl_db_script(records->db, "DELETE FROM followed");
    status = tl_db_status(old, why);
    if (status == TL_OK)
        status = tl_records_commit(records->db, why);
    tl_db_rollback(records->db);
    tl_db_close(old);
    return status == TL_OK ? tl_records_remove(path, why) : status;
}

/* A node that has pruned cannot rebuild it, so it is moved.  Its labels come from the records. */
static enum tl_status move_book(const struct tl_takeover *plan, struct tl_db *book,
                                const char *name, struct tl_why *why)
{
    char target[TL_PATH_MAX];

    if (tl_path_join(target, sizeof target, plan->folder, name) && tl_file_exists(target))
        return TL_OK;
    tl_db_script(book, "DELETE FROM name");
    return tl_books_clone(book, plan->folder, name, NULL, why);
}

static bool is_same_file(const char *a, const char *b)
{
    struct stat x;
    struct stat y;

    return b != NULL && stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev &&
           x.st_ino == y.st_ino;
}

/* One user may work for several members of a ledger. */
static enum tl_status take_book(const struct tl_takeover *plan, const char *path, const char *name,
                                struct tl_why *why)
{
    struct tl_db *book = NULL;
    enum tl_status status = tl_books_path((char[TL_PATH_MAX]){0}, plan->home, name)
                                ? tl_db_open(&book, path, why)
                                : TL_OK;
    bool ours = true;

    if (status == TL_OK && book != NULL && tl_db_has(book, "progress")) {
        ours = tl_db_number(book, "SELECT count(*) FROM progress WHERE member <> ?",
                            TL_VALUES(plan->owner->member), 0) == 0;
        status = ours ? move_book(plan, book, name, why) : TL_OK;
    }
    tl_db_close(book);
    if (status == TL_ERR_CORRUPT) { /* it is of no use to anybody */
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    return status == TL_OK && ours ? tl_records_remove(path, why) : status;
}

static enum tl_status take(const struct tl_takeover *plan, const char *name, struct tl_why *why)
{
    const struct tl_hash *ledger = &plan->owner->ledger;
    char path[TL_PATH_MAX];
    char apart[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (!tl_path_join(path, sizeof path, plan->home, name) || !tl_file_exists(path))
        return TL_OK;
    if (is_named(name, "names", ledger))
        status = take_names(plan->records, path, why);
    else if (is_named(name, "book", ledger) && plan->folder != NULL &&
             !is_same_file(path, plan->spare))
        status = take_book(plan, path, name, why);
    else if (!plan->records->apart && tl_takeover_apart_path(apart, plan->home, plan->owner) &&
             strcmp(path, apart) == 0)
        status = tl_takeover_file(plan, path, why);
    return tl_why_wrap(why, status, "cannot take over \"%s\"", path);
}

enum tl_status tl_takeover_home(const struct tl_takeover *plan, struct tl_why *why)
{
    DIR *dir = opendir(plan->home);
    const struct dirent *entry;
    enum tl_status status = TL_OK;

    if (dir == NULL)
        return TL_OK;
    (void)flock(dirfd(dir), LOCK_EX); /* without it the work is only done twice */
    while (status == TL_OK && (entry = readdir(dir)) != NULL) /* NOLINT: its own stream */
        status = take(plan, entry->d_name, why);
    (void)closedir(dir);
    return status;
}
