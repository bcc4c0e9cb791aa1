/* Keeps the index of shipped blocks, and writes those that have changed. */
#include "series.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "db/db_watch.h"
#include "records/records.h"

#include "tl/backup_stage.h"
#include "tl/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

#define MARK_BYTES  16u /* of a block's hash */
#define ENTRY_BYTES ((size_t)4 << 20)
#define LOCK_WAITS  3000u /* five minutes */
#define KEYS_MAX    ((size_t)1 << 30)

/* ---- the index ---- */

static void load(struct tl_series *s)
{
    tl_db_script(s->db,
                 "CREATE TABLE IF NOT EXISTS series (one INTEGER PRIMARY KEY, folder, key, backup,"
                 " secret, id, sequence, number, made_s);"
                 "CREATE TABLE IF NOT EXISTS file (name TEXT PRIMARY KEY, size, inode, marks)");
    TL_FIRST_ROW (row, s->db, "SELECT * FROM series", NULL, 0) {
        TL_ROW_COPY(s->folder, row, "folder");
        TL_ROW_COPY(s->key, row, "key");
        TL_ROW_COPY(s->backup, row, "backup");
        TL_ROW_COPY(s->secret, row, "secret");
        TL_ROW_COPY(s->id, row, "id");
        s->sequence = tl_row_int(row, "sequence");
        s->number = tl_row_int(row, "number");
        s->made_s = tl_row_int(row, "made_s");
    }
}

/* The shipper may hang at its destination, and the routine's messages wait for a backup. */
static bool lock_take(int fd, bool patient)
{
    for (unsigned waits = 0; flock(fd, patient ? LOCK_EX : LOCK_EX | LOCK_NB) != 0; waits++) {
        if (errno != EWOULDBLOCK || waits == LOCK_WAITS)
            return false;
        tl_clock_sleep_ms(100);
    }
    return true;
}

enum tl_status tl_series_open(struct tl_series *s, const char *dir, bool create, struct tl_why *why)
{
    char folder[TL_PATH_MAX];
    char index[TL_PATH_MAX];
    enum tl_status status;

    *s = (struct tl_series){.lock = {-1}};
    if (!tl_path_join(folder, sizeof folder, dir, TL_SERIES_FOLDER) ||
        !tl_path_join(index, sizeof index, folder, "index.db") ||
        !tl_path_join(s->waiting, sizeof s->waiting, folder, "waiting"))
        return tl_why_set(why, TL_ERR_LIMIT, "the path \"%s\" is too long", dir);
    if (!create && !tl_file_exists(index))
        return TL_OK;
    status = tl_dir_make(folder, TL_FILE_SECRET, why);
    if (status != TL_OK)
        return status;
    s->lock.fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (s->lock.fd < 0 || !lock_take(s->lock.fd, create))
        return tl_why_errno(why, TL_ERR_IO, "cannot lock \"%s\"", folder);
    status = tl_db_open(&s->db, index, why);
    if (status == TL_OK) {
        tl_db_durable(s->db);
        load(s);
        status = tl_db_status(s->db, why);
    }
    return tl_why_wrap(why, status, "cannot read \"%s\"; remove that folder to begin again",
                       folder);
}

static void forget_file(struct tl_series *s)
{
    tl_json_free(s->seen);
    s->seen = NULL;
    tl_file_bytes_free(&s->keys);
}

void tl_series_close(struct tl_series *s)
{
    forget_file(s);
    tl_db_close(s->db);
    tl_dir_unlock(&s->lock);
    tl_wipe(s->secret, sizeof s->secret);
}

enum tl_status tl_series_commit(struct tl_series *s, struct tl_why *why)
{
    forget_file(s);
    tl_db_put(s->db, "INSERT OR REPLACE INTO series VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)",
              TL_VALUES(s->folder, s->key, s->backup, s->secret, s->id, s->sequence, s->number,
                        s->made_s));
    return tl_records_commit(s->db, why);
}

enum tl_status tl_series_reset(struct tl_series *s, const char *folder, const struct tl_pubkey *to,
                               struct tl_why *why)
{
    TL_COPY(s->folder, folder);
    tl_hex(s->key, tl_bytes(to->b, sizeof to->b));
    s->backup[0] = '\0';
    tl_db_begin(s->db);
    return tl_series_commit(s, why);
}

bool tl_series_is_for(const struct tl_series *s, const char *folder, const struct tl_pubkey *to)
{
    char key[sizeof s->key];
    struct stat ours;
    struct stat given;

    tl_hex(key, tl_bytes(to->b, sizeof to->b));
    return s->db != NULL && strcmp(key, s->key) == 0 && stat(s->folder, &ours) == 0 &&
           stat(folder, &given) == 0 && ours.st_dev == given.st_dev && ours.st_ino == given.st_ino;
}

/* ---- one file of the series ---- */

void tl_series_begin(struct tl_series *s, bool is_backup, const char *keys)
{
    forget_file(s);
    s->seen = tl_json_object();
    s->made_s = tl_now_s();
    s->number = is_backup ? 0 : s->number + 1;
    if (keys != NULL)
        (void)!tl_file_read(keys, KEYS_MAX, &s->keys, NULL); /* or they are shipped whole */
    tl_db_begin(s->db);
    if (!is_backup)
        return;
    tl_random_hex(s->secret, TL_HASH_BYTES);
    s->id[0] = '\0';
    tl_db_script(s->db, "DELETE FROM file");
}

void tl_series_about(struct tl_series *s, char out[TL_SERIES_ABOUT_TEXT])
{
    char after[TL_SERIES_ID_TEXT];
    char made[TL_MOMENT_TEXT];

    if (s->number == 0) {
        TL_FORMAT_INTO(out, TL_SERIES_ABOUT_TEXT, "series %s\n", s->secret);
        return;
    }
    TL_COPY(after, s->id);
    tl_random_hex(s->id, TL_SERIES_ID_TEXT / 2u);
    tl_moment_text(made, s->made_s, 0);
    TL_FORMAT_INTO(out, TL_SERIES_ABOUT_TEXT,
                   "tallystick changes v1\nseries %s\n"
                   "number %" PRId64 "\nid %s\nafter %s\nmade %s\n",
                   s->secret, s->number, s->id, after, made);
}

/* By it the member knows its own file without the secret backup key. */
struct tl_backup_label tl_series_label(const struct tl_series *s)
{
    struct tl_backup_label label = {.sequence = (uint64_t)s->number};
    uint8_t number[8];

    tl_put_u64be(number, label.sequence);
    tl_records_derive(&label.member, tl_bytes_str(s->secret), "label",
                      tl_bytes(number, sizeof number));
    return label;
}

/* ---- blocks ---- */

struct block_scan {
    struct tl_series *series;
    struct tl_backup_writer *writer; /* NULL: it only notes the blocks */
    const char *name;
    struct stat info;
    struct tl_draft before; /* the marks in the index */
    int64_t size_before;    /* -1: it has none */
    struct tl_draft entry;
};

static enum tl_status entry_put(struct block_scan *scan, struct tl_why *why)
{
    const size_t len = scan->entry.len;
    TL_TEXT(name, "+%s", scan->name);

    scan->entry.len = 8;
    return scan->writer != NULL
               ? tl_backup_put(scan->writer, name, tl_bytes(scan->entry.text, len), why)
               : TL_OK;
}

static void number_put(struct tl_draft *to, uint64_t number)
{
    uint8_t bytes[8];

    tl_put_u64be(bytes, number);
    tl_draft_put(to, bytes, sizeof bytes);
}

/* Each block is read once, so the index has exactly what was written. */
static enum tl_status scan_blocks(struct block_scan *scan, FILE *from, struct tl_why *why)
{
    const uint64_t size = (uint64_t)scan->info.st_size;
    struct tl_draft marks = {0};
    enum tl_status status = TL_OK;

    number_put(&scan->entry, size);
    for (uint64_t at = 0; at < size && status == TL_OK; at += TL_SERIES_BLOCK) {
        const size_t len = size - at < TL_SERIES_BLOCK ? (size_t)(size - at) : TL_SERIES_BLOCK;
        uint8_t block[TL_SERIES_BLOCK];
        struct tl_hash hash;

        if (fread(block, 1, len, from) != len) {
            status = tl_why_set(why, TL_ERR_IO, "cannot read all of \"%s\"", scan->name);
            break;
        }
        tl_hash_plain(&hash, tl_bytes(block, len));
        if (scan->writer != NULL &&
            (marks.len >= scan->before.len ||
             memcmp(scan->before.text + marks.len, hash.b, MARK_BYTES) != 0)) {
            number_put(&scan->entry, at);
            tl_draft_put(&scan->entry, block, len);
        }
        tl_draft_put(&marks, hash.b, MARK_BYTES);
        if (scan->entry.len >= ENTRY_BYTES)
            status = entry_put(scan, why);
    }
    if (status == TL_OK && (scan->entry.len > 8 || (int64_t)size != scan->size_before))
        status = entry_put(scan, why);
    tl_db_put(scan->series->db, "INSERT OR REPLACE INTO file VALUES (?, ?, ?, ?)",
              TL_VALUES(scan->name, (int64_t)size, (int64_t)scan->info.st_ino,
                        tl_cell_blob(tl_bytes(marks.text, marks.len))));
    tl_mem_free(marks.text);
    return status;
}

/* These stay as they were written, or only grow. */
static bool is_lasting(const char *name)
{
    return tl_begins_with(name, "vault/blobs/") ||
           (tl_begins_with(name, "data/") && tl_ends_with(name, ".sst"));
}

/* Closes the file. */
static enum tl_status scan_file(struct block_scan scan, FILE *from, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    bool same = false;

    scan.size_before = -1;
    TL_FIRST_ROW (row, scan.series->db, "SELECT * FROM file WHERE name = ?", TL_VALUES(scan.name)) {
        scan.size_before = tl_row_int(row, "size");
        same = is_lasting(scan.name) && scan.size_before == scan.info.st_size &&
               tl_row_int(row, "inode") == (int64_t)scan.info.st_ino;
        if (!same && tl_row_bytes(row, "marks").len > 0)
            tl_draft_put(&scan.before, tl_row_bytes(row, "marks").ptr,
                         tl_row_bytes(row, "marks").len);
    }
    if (!same)
        status = scan_blocks(&scan, from, why);
    (void)fclose(from);
    tl_mem_free(scan.before.text);
    tl_mem_free_wiped(scan.entry.text, scan.entry.cap);
    return status;
}

/* The next changes then have all of that file. */
static void doubt(struct tl_series *s, const char *name)
{
    tl_db_put(s->db, "INSERT OR REPLACE INTO file VALUES (?, -1, 0, NULL)", TL_VALUES(name));
}

static bool is_unchanged(const char *path, const struct stat *before)
{
    struct stat now;

    return stat(path, &now) == 0 && now.st_ino == before->st_ino &&
           now.st_size == before->st_size && now.st_mtim.tv_sec == before->st_mtim.tv_sec &&
           now.st_mtim.tv_nsec == before->st_mtim.tv_nsec;
}

enum tl_status tl_series_add(struct tl_series *s, struct tl_backup_writer *writer, const char *name,
                             const char *path, struct tl_why *why)
{
    struct block_scan scan = {.series = s, .name = name};
    enum tl_status status;
    FILE *from;

    if (s == NULL)
        return tl_backup_add(writer, name, path, why);
    tl_json_set_bool(s->seen, name, true);
    scan.writer = s->number > 0 ? writer : NULL;
    from = stat(path, &scan.info) == 0 ? fopen(path, "rbe") : NULL;
    if (from == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    status = scan_file(scan, from, why);
    if (status != TL_OK || s->number > 0)
        return status;
    status = tl_backup_add(writer, name, path, why);
    if (!is_unchanged(path, &scan.info))
        doubt(s, name);
    return status;
}

/* Keys that are the same before and after are those of the ledger's moment.  The node lets them out
 * only sealed, which would ship all of them each time. */
enum tl_status tl_series_add_keys(struct tl_series *s, struct tl_backup_writer *writer,
                                  struct tl_series_keys keys, struct tl_why *why)
{
    struct tl_file_bytes now = {NULL, 0};
    const bool same = s != NULL && s->keys.len > 0 &&
                      tl_file_read(keys.plain, KEYS_MAX, &now, NULL) == TL_OK &&
                      now.len == s->keys.len && memcmp(now.text, s->keys.text, now.len) == 0;
    FILE *from = same ? fmemopen(now.text, now.len, "r") : NULL;
    enum tl_status status = TL_OK;

    if (from != NULL)
        status = scan_file((struct block_scan){.series = s,
                                               .writer = s->number > 0 ? writer : NULL,
                                               .name = TL_BACKUP_KEYS,
                                               .info.st_size = (off_t)now.len},
                           from, why);
    else if (s != NULL)
        doubt(s, TL_BACKUP_KEYS);
    tl_file_bytes_free(&now);
    return status == TL_OK && (from == NULL || s->number == 0)
               ? tl_backup_add(writer, TL_BACKUP_KEYS, keys.sealed, why)
               : status;
}

/* Changes leave out the records of a server, and a pruned ledger's reporting databases. */
enum tl_status tl_series_add_removals(struct tl_series *s, struct tl_backup_writer *writer,
                                      struct tl_why *why)
{
    struct tl_json *gone = tl_json_array();
    enum tl_status status = TL_OK;

    TL_EACH_ROW (row, s->db,
                 "SELECT '-' || name AS name FROM file WHERE name NOT LIKE 'records/%'"
                 " AND name <> '" TL_BACKUP_KEYS "'",
                 NULL, 0) {
        char name[TL_BACKUP_NAME_MAX + 2u];

        TL_ROW_COPY(name, row, "name");
        if (tl_json_get(s->seen, name + 1) == NULL)
            tl_json_add(gone, tl_json_str(name));
    }
    TL_EACH_ITEM (name, gone) {
        tl_db_put(s->db, "DELETE FROM file WHERE name = ?", TL_VALUES(tl_json_chars(name) + 1));
        if (status == TL_OK)
            status = tl_backup_put(writer, tl_json_chars(name), TL_BYTES_NONE, why);
    }
    tl_json_free(gone);
    return status == TL_OK ? tl_db_status(s->db, why) : status;
}

/* ---- names ---- */

void tl_series_name(char out[TL_SERIES_NAME_TEXT], const char *member, int64_t sequence,
                    int64_t number)
{
    TL_FORMAT_INTO(out, TL_SERIES_NAME_TEXT, "%s-%" PRId64 "-%06" PRId64 TL_SERIES_ENDING, member,
                   sequence, number);
}

bool tl_series_name_read(const char *name, const char *member, int64_t *sequence, int64_t *number)
{
    char own[TL_SERIES_NAME_TEXT];
    char *end;

    if (!tl_begins_with(name, member) || name[strlen(member)] != '-')
        return false;
    *sequence = strtoll(name + strlen(member) + 1, &end, 10);
    *number = *end == '-' ? strtoll(end + 1, NULL, 10) : 0;
    tl_series_name(own, member, *sequence, *number);
    return strcmp(own, name) == 0;
}

void tl_about_line(char *out, size_t cap, const char *about, const char *word)
{
    const char *at;
    TL_TEXT(start, "\n%s ", word);

    at = strstr(about, start) != NULL ? strstr(about, start) + strlen(start) : "";
    TL_FORMAT_INTO(out, cap, "%.*s", (int)strcspn(at, "\n"), at);
}
