/* The migrations of a user's folder, in the order in which they run (ADR 172). */
#include "migrations.h"

#include "books.h"
#include "copy.h"
#include "labels.h"

#include "tl/file.h"

#include <dirent.h>
#include <fnmatch.h>
#include <sys/file.h>
#include <sys/stat.h>

/* File names hold this much of the ledger's id. */
#define NAME_BYTES 8u

static bool is_same_file(const char *path, const char *other)
{
    struct stat a;
    struct stat b;

    return other != NULL && stat(path, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

/* Release 0.2.0 kept each user's account numbers and exported letters in a file of that user.  Two
 * users may have exported the same letter, and the one who has its result knows more. */
static enum tl_status take_names(const struct tl_home_migration *plan, const char *path,
                                 struct tl_why *why)
{
    struct tl_db *db = plan->records->db;
    struct tl_label_writer labeling;
    struct tl_db *old = NULL;
    enum tl_status status = tl_db_open(&old, path, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(old);
    tl_labels_begin(&labeling, plan->records);
    if (tl_db_has(old, "name"))
        TL_EACH_ROW (row, old, "SELECT case_id, number, customer FROM name ORDER BY place", NULL,
                     0) {
            struct tl_label label = {.number = tl_row_bytes(row, "number"),
                                     .customer = tl_row_bytes(row, "customer")};

            if (!tl_cell_to_case(&label.case_id, tl_row_cell(row, "case_id"))) {
                tl_db_fail(db, TL_ERR_CORRUPT, "a case id in it is damaged");
                break;
            }
            TL_LABEL_OF (known, plan->records, &label.case_id) {
                label.number = known->number.len > 0 ? TL_BYTES_NONE : label.number;
                label.customer = known->customer.len > 0 ? TL_BYTES_NONE : label.customer;
            }
            tl_label_keep(&labeling, &label);
        }
    if (tl_db_has(old, "given")) {
        tl_records_copy_rows(db, "given", old, "SELECT * FROM given ORDER BY rowid");
        TL_EACH_ROW (row, old, "SELECT result, reference, leaf FROM given WHERE result IS NOT NULL",
                     NULL, 0)
            tl_db_put(
                db,
                "UPDATE given SET result = ? WHERE reference = ? AND leaf = ? AND result IS NULL",
                row->cell, row->count);
    }
    if (tl_db_has(old, "given_mark"))
        tl_records_copy_rows(db, "given_mark", old, "SELECT * FROM given_mark");
    if (tl_db_has(old, "given_sent"))
        tl_records_copy_rows(db, "given_sent", old, "SELECT * FROM given_sent");
    tl_db_script(db, "DELETE FROM followed");
    status = tl_db_status(old, why);
    if (status == TL_OK)
        status = tl_records_commit(db, why);
    tl_db_rollback(db);
    tl_db_close(old);
    return status == TL_OK ? tl_records_remove(path, why) : status;
}

/* Release 0.2.0 kept the reporting databases there too.  A node that has pruned cannot rebuild one,
 * so it is moved, without the account numbers that now come from the records.  A database of
 * another member, for which the user also works, stays. */
static enum tl_status take_book(const struct tl_home_migration *plan, const char *path,
                                struct tl_why *why)
{
    const char *name = strrchr(path, '/') + 1;
    char target[TL_PATH_MAX];
    struct tl_db *book = NULL;
    enum tl_status status = TL_OK;
    bool ours = true;

    if (plan->folder == NULL || is_same_file(path, plan->named_book))
        return TL_OK;
    if (tl_books_path(target, plan->home, name)) /* a link is only removed */
        status = tl_db_open(&book, path, why);
    if (status == TL_OK && book != NULL && tl_db_has(book, "progress")) {
        ours = tl_db_number(book, "SELECT count(*) FROM progress WHERE member <> ?",
                            TL_VALUES(plan->owner->member), 0) == 0;
        if (ours &&
            !(tl_path_join(target, sizeof target, plan->folder, name) && tl_file_exists(target))) {
            tl_db_script(book, "DELETE FROM name");
            status = tl_books_clone(book, plan->folder, name, NULL, why);
        }
    }
    tl_db_close(book);
    if (status == TL_ERR_CORRUPT) { /* it is of no use to anybody */
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    return status == TL_OK && ours ? tl_records_remove(path, why) : status;
}

/* Releases 0.3.0 to 0.5.0 gave separate records to a user who could not reach the member's. */
static enum tl_status take_records(const struct tl_home_migration *plan, const char *path,
                                   struct tl_why *why)
{
    if (is_same_file(path, plan->named_records))
        return TL_OK;
    return tl_records_take(plan->records, plan->owner, path, why);
}

/* A file's name is KIND-LEDGER, and then "-MEMBER.db" or anything that ends in ".db". */
static const struct migration {
    const char *kind;
    bool of_member;
    enum tl_status (*take)(const struct tl_home_migration *plan, const char *path,
                           struct tl_why *why);
} migrations[] = {
    {"names", false, take_names}, {"book", false, take_book}, {"records", true, take_records}};

enum tl_status tl_home_migrate(const struct tl_home_migration *plan, struct tl_why *why)
{
    DIR *dir = opendir(plan->home);
    char ledger[2u * NAME_BYTES + 1u];
    enum tl_status status = TL_OK;

    if (dir == NULL)
        return TL_OK;
    tl_hex(ledger, tl_bytes(plan->owner->ledger.b, NAME_BYTES));
    for (const struct migration *m = migrations; m < migrations + TL_COUNT(migrations); m++) {
        const struct dirent *entry;
        char pattern[TL_PATH_MAX];
        char path[TL_PATH_MAX];

        TL_FORMAT(pattern, "%s-%s%s%s.db", m->kind, ledger, m->of_member ? "-" : "*",
                  m->of_member ? plan->owner->member : "");
        rewinddir(dir);
        while (status == TL_OK && (entry = readdir(dir)) != NULL) { /* NOLINT: its own stream */
            if (fnmatch(pattern, entry->d_name, 0) != 0 ||
                !tl_path_join(path, sizeof path, plan->home, entry->d_name))
                continue;
            (void)flock(dirfd(dir), LOCK_EX); /* without it the work is only done twice */
            if (tl_file_exists(path))
                status = m->take(plan, path, why);
            status = tl_why_wrap(why, status, "cannot take over \"%s\"", path);
        }
    }
    (void)closedir(dir);
    return status;
}
