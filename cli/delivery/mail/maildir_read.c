/* Reads a Maildir and its Maildir++ subfolders.  The position of `new` or `cur` is the set of its
 * files that were dealt with, so it depends on no clock. */
#include "base/mem.h"
#include "private.h"
#include "server.h"

#include "tl/basics.h"
#include "tl/file.h"
#include "tl/hash.h"

#include <dirent.h>
#include <errno.h>
#include <sys/stat.h>

#define LONG_PATH (TL_PATH_MAX + 600u)

/* The numbers of a position.  A change within one tick of the file system's clock leaves the stamp
 * as it is, so a directory is SETTLED only once two readings have found the same stamp. */
enum { STAMP, SETTLED, FIRST_FILE };

/* The reading of one directory. */
struct scan {
    struct tl_mailbox_visit *visit;
    const struct tl_mail_folder *folder;
    char directory[LONG_PATH];
    char file[LONG_PATH + 300u];
    struct tl_mail_position before;
    struct tl_mail_position after;
    bool is_new; /* and not cur */
    bool latest; /* the file in hand is among the last by name, which begins with a time */
    bool complete;
};

/* Behind the colon are the flags, which staff change. */
static uint64_t number_of(const struct dirent *entry)
{
    struct tl_hash hash;
    uint64_t number = 0;

    tl_hash_plain(&hash, tl_bytes(entry->d_name, strcspn(entry->d_name, ":")));
    for (size_t i = 0; i < sizeof number; i++)
        number = number << 8 | hash.b[i];
    return number ^ entry->d_ino;
}

static bool is_known(const struct tl_mail_position *position, uint64_t number)
{
    return position->count > FIRST_FILE &&
           TL_FIND(position->number + FIRST_FILE, position->count - FIRST_FILE, tl_u64_order,
                   &number) != NULL;
}

static bool is_draft(const char *name)
{
    const char *flags = strstr(name, ":2,");

    return flags != NULL && strchr(flags, 'D') != NULL;
}

/* TL_ERR_NOT_FOUND: a mail program has just renamed it, and the next reading finds it. */
static enum tl_status file_failure(const struct scan *scan, struct tl_why *why)
{
    if (errno == ENOENT)
        return TL_ERR_NOT_FOUND;
    return tl_why_errno(why, TL_ERR_IO, "cannot read '%s'",
                        scan->folder->inner ? scan->folder->label : scan->file);
}

static enum tl_status fetch(void *host, size_t most, struct tl_bytes *out, struct tl_why *why)
{
    const struct scan *scan = host;
    FILE *file = fopen(scan->file, "rbe");
    bool whole;

    if (file == NULL)
        return file_failure(scan, why);
    *out = tl_bytes(scan->visit->bytes, fread(scan->visit->bytes, 1, most, file));
    whole = ferror(file) == 0;
    return fclose(file) == 0 && whole ? TL_OK : file_failure(scan, why);
}

static enum tl_status read_file(struct scan *scan, const char *name, struct tl_why *why)
{
    struct tl_mail_arrival arrival = {.folder = scan->folder,
                                      .first_reading = scan->before.count == 0,
                                      .fetch = fetch,
                                      .host = scan};
    struct stat about;

    TL_FORMAT(scan->file, "%s/%s", scan->directory, name);
    if (stat(scan->file, &about) != 0)
        return file_failure(scan, why);
    if (!S_ISREG(about.st_mode) || is_draft(name) ||
        (arrival.first_reading && !scan->latest &&
         about.st_mtime < tl_visit_start_s(scan->visit) - TL_VISIT_SKEW_S))
        return TL_OK;
    arrival.delivered = scan->is_new && !arrival.first_reading;
    arrival.time_s = about.st_mtime;
    arrival.size = (size_t)about.st_size;
    return tl_visit_take(scan->visit, &arrival, why);
}

/* After a failure of the keeper, it only carries over what was known. */
static void read_entry(struct scan *scan, const struct dirent *entry, enum tl_status *status,
                       struct tl_why *why)
{
    const uint64_t number = number_of(entry);
    struct tl_why cause = {0};
    enum tl_status read = TL_OK;

    if (!is_known(&scan->before, number))
        read = *status == TL_OK ? read_file(scan, entry->d_name, &cause) : *status;
    if (read == TL_OK) {
        tl_mail_position_add(&scan->after, number);
        return;
    }
    scan->complete = false;
    if (*status == TL_OK && scan->visit->keeper_failed)
        *status = tl_why_set(why, read, "%s", cause.text);
    else if (*status == TL_OK && read != TL_ERR_NOT_FOUND)
        tl_visit_note_trouble(scan->visit, read, "%s", cause.text);
}

static int is_visible(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

static void note_unlisted(const struct scan *scan)
{
    struct tl_why cause;

    (void)tl_why_errno(&cause, TL_ERR_IO, "cannot read the mailbox '%s'",
                       scan->folder->inner ? scan->folder->label : scan->directory);
    tl_visit_note_trouble(scan->visit, TL_ERR_IO, "%s", cause.text);
}

static enum tl_status read_entries(struct scan *scan, uint64_t stamp, struct tl_why *why)
{
    struct tl_mail_position *after = &scan->after;
    struct dirent **entries;
    const int count = scandir(scan->directory, &entries, is_visible, alphasort);
    enum tl_status status = TL_OK;
    enum tl_status stored;

    if (count < 0) {
        note_unlisted(scan);
        return TL_OK;
    }
    tl_mail_position_add(after, stamp);
    tl_mail_position_add(after, false);
    for (int i = 0; i < count; i++) {
        scan->latest = (unsigned)(count - i) <= TL_VISIT_LATEST;
        read_entry(scan, entries[i], &status, why);
        free(entries[i]);
    }
    free((void *)entries);
    TL_SORT(after->number + FIRST_FILE, after->count - FIRST_FILE, tl_u64_order);
    after->number[SETTLED] =
        scan->complete && scan->before.count > 0 && scan->before.number[STAMP] == stamp;
    stored = tl_visit_store(scan->visit, scan->directory, after, status == TL_OK ? why : NULL);
    return status != TL_OK ? status : stored;
}

static enum tl_status read_part(struct tl_mailbox_visit *visit, const struct tl_mail_folder *folder,
                                const char *part, struct tl_why *why)
{
    struct scan scan = {
        .visit = visit, .folder = folder, .is_new = strcmp(part, "new") == 0, .complete = true};
    struct stat about;
    uint64_t stamp;
    enum tl_status status;

    TL_FORMAT(scan.directory, "%s/%s%s%s%s", tl_maildir_of(visit->settings->mailbox),
              folder->aside ? "." : "", folder->aside ? folder->name : "", folder->aside ? "/" : "",
              part);
    if (stat(scan.directory, &about) != 0) {
        if ((errno != ENOENT && errno != ENOTDIR) || (!folder->aside && scan.is_new))
            note_unlisted(&scan);
        return TL_OK;
    }
    stamp = (uint64_t)about.st_ctim.tv_sec * 1000000000u + (uint64_t)about.st_ctim.tv_nsec;
    status = tl_visit_load(visit, scan.directory, &scan.before, why);
    if (status == TL_OK && (scan.before.count < FIRST_FILE || scan.before.number[STAMP] != stamp ||
                            scan.before.number[SETTLED] == 0))
        status = read_entries(&scan, stamp, why);
    tl_mem_free(scan.before.number);
    tl_mem_free(scan.after.number);
    return status;
}

/* Earlier releases moved what they had read into .Recorded. */
static int is_subfolder(const struct dirent *entry)
{
    return entry->d_name[0] == '.' && entry->d_name[1] != '.' && entry->d_name[1] != '\0' &&
           strcmp(entry->d_name, ".Recorded") != 0;
}

static enum tl_status list_folders(const char *root, struct tl_mail_folders *folders,
                                   struct tl_why *why)
{
    struct dirent **entries;
    const int count = scandir(root, &entries, is_subfolder, alphasort);

    if (count < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot read the mailbox '%s'", root);
    tl_mail_folders_add(folders, tl_bytes_str("INBOX"), '.');
    for (int i = 0; i < count; i++) {
        tl_mail_folders_add(folders, tl_bytes_str(entries[i]->d_name + 1), '.');
        free(entries[i]);
    }
    free((void *)entries);
    tl_mail_folders_pick(folders);
    return TL_OK;
}

enum tl_status tl_maildir_read(struct tl_mailbox_visit *visit, struct tl_why *why)
{
    struct tl_mail_folders folders = {0};
    enum tl_status status = list_folders(tl_maildir_of(visit->settings->mailbox), &folders, why);

    for (size_t i = 0; i < folders.count && status == TL_OK; i++) {
        status = read_part(visit, &folders.item[i], "new", why);
        if (status == TL_OK)
            status = read_part(visit, &folders.item[i], "cur", why);
        tl_visit_note_folder(visit, &folders.item[i]);
    }
    tl_mail_folders_fini(&folders);
    return status;
}
