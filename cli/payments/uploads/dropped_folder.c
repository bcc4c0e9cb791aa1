/* Finds the dropped files that need a person, reads their notes, and closes them. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "drop_folder/drop_folder.h"
#include "records/routine.h"
#include "workspace/machines.h"

#include "tl/entry.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_BYTES_MAX (64u << 20)
#define NOTE_BYTES_MAX (1u << 20)
#define TREE_TEXT      24u

struct dropped {
    struct tl_inbox_file file;
    char tree[TREE_TEXT];
    char key[TL_DROPPED_KEY_TEXT];
    char *notice; /* NULL: it failed, or is a stray */
};

struct folder {
    const char *top;
    struct tl_workspace *ws;
    struct tl_records *records;
    struct dropped *at;
    size_t count;
    size_t cap;
};

/* ---- finding ---- */

static void folder_free(struct folder *f)
{
    for (size_t i = 0; i < f->count; i++)
        tl_mem_free(f->at[i].notice);
    tl_mem_free(f->at);
}

static void add(struct folder *f, const struct tl_inbox_file *file, const char *tree,
                const char *notice)
{
    struct dropped *d;

    d = TL_APPENDED(f->at, f->count, f->cap);
    *d = (struct dropped){.file = *file,
                          .notice = notice != NULL ? tl_mem_copy(notice, strlen(notice)) : NULL};
    TL_COPY(d->tree, tree);
    TL_FORMAT(d->key, "%" PRIx64 "-%" PRIx64, file->inode, (uint64_t)file->saved_ns);
}

/* `notices` has the texts of the events to review, by their keys. */
static enum tl_status add_tree(struct folder *f, const char *tree, const struct tl_json *notices,
                               struct tl_why *why)
{
    struct tl_inbox_files files = {0};
    const enum tl_status status = tl_inbox_list(&files, f->top, tree, why);

    for (size_t i = 0; i < files.count && status == TL_OK; i++) {
        const struct tl_inbox_file *file = &files.file[i];
        char event[TL_INBOX_EVENT_TEXT];

        tl_inbox_event(event, file, TL_INBOX_TO_REVIEW);
        if (notices != NULL   ? tl_json_get(notices, event) != NULL
            : tree[0] == '\0' ? file->kind == TL_INBOX_STRAY
                              : !tl_inbox_is_note(file) && file->name[0] != '.')
            add(f, file, tree, tl_json_get_chars(notices, event));
    }
    tl_mem_free(files.file);
    return status;
}

struct folder_review {
    struct tl_json *notices;
    int32_t first_on;
};

static void take_event(struct folder_review *r, const struct tl_db_row *row)
{
    const int32_t day = (int32_t)(tl_row_int(row, "at_s") / 86400);
    char event[TL_INBOX_EVENT_TEXT];

    TL_ROW_COPY(event, row, "name");
    tl_json_set(r->notices, event, tl_json_text(tl_row_bytes(row, "words")));
    r->first_on = day < r->first_on ? day : r->first_on;
}

/* A file lies under the day of its event in the member's zone, which is within a day of UTC's. */
static enum tl_status add_reviews(struct folder *f, struct tl_why *why)
{
    struct folder_review r = {tl_json_object(), TL_DATE_MAX};
    enum tl_status status;

    TL_EACH_ROW (row, f->records->db,
                 "SELECT name, words, at_s FROM routine_event WHERE job = '" TL_DROPPED_JOB
                 "' AND topic = ?",
                 TL_VALUES(TL_ROUTINE_TO_REVIEW))
        take_event(&r, row);
    status = tl_db_status(f->records->db, why);
    for (int32_t day = tl_today() + 1; day >= r.first_on - 1 && status == TL_OK; day--) {
        char tree[TREE_TEXT] = "done/";

        tl_date_text(tree + strlen(tree), day);
        status = add_tree(f, tree, r.notices, why);
    }
    tl_json_free(r.notices);
    return status;
}

/* Free it also after a failure. */
static enum tl_status folder_open(struct folder *f, const struct tl_dropped_folder *folder,
                                  struct tl_why *why)
{
    enum tl_status status;

    *f = (struct folder){.top = folder->top, .ws = folder->ws};
    if (f->top[0] == '\0')
        return TL_OK;
    status = tl_workspace_records(f->ws, &f->records, why);
    if (status == TL_OK)
        status = add_tree(f, TL_INBOX_FAILED, NULL, why);
    if (status == TL_OK)
        status = add_tree(f, "", NULL, why);
    return status == TL_OK ? add_reviews(f, why) : status;
}

/* NULL: *status says why. */
static struct dropped *find(struct folder *f, const struct tl_dropped_folder *folder,
                            const char *key, enum tl_status *status, struct tl_why *why)
{
    *status = folder_open(f, folder, why);
    if (*status != TL_OK)
        return NULL;
    for (size_t i = 0; i < f->count; i++)
        if (strcmp(f->at[i].key, key) == 0)
            return &f->at[i];
    *status = tl_why_set(why, TL_ERR_NOT_FOUND, "this file no longer needs a person");
    return NULL;
}

/* ---- reading ---- */

/* A user who drops files can also replace one, or its note, with a link. */
static enum tl_status plain_read(const char *path, size_t max, struct tl_file_bytes *out,
                                 struct tl_why *why)
{
    const int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    char opened[40];
    struct stat about;
    enum tl_status status;

    if (fd < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot read '%s'", path);
    TL_FORMAT(opened, "/proc/self/fd/%d", fd);
    if (fstat(fd, &about) != 0 || !S_ISREG(about.st_mode))
        status = tl_why_set(why, TL_ERR_USAGE, "it is not a plain file");
    else if ((uint64_t)about.st_size > max)
        status = tl_why_set(why, TL_ERR_LIMIT, "it is larger than %zu MiB", max >> 20);
    else
        status = tl_file_read(opened, max, out, why);
    (void)close(fd);
    return status;
}

static struct tl_json *about_of(const struct dropped *d)
{
    static const char *const kinds[] = {"import", "list", "bank", "results", "customers", "stray"};
    struct tl_json *about =
        TL_OBJECT(TL_STR("key", d->key), TL_STR("name", d->file.name),
                  TL_STR("group", d->file.group), TL_STR("kind", kinds[d->file.kind]),
                  TL_STR("state", d->notice != NULL    ? "partly"
                                  : d->tree[0] == '\0' ? "stray"
                                                       : "failed"));

    tl_json_set_given(about, "notice", d->notice);
    return about;
}

/* A note has a row as "LIST: {JSON}".  NULL: the line is a sentence. */
static struct tl_json *row_of(struct tl_bytes line)
{
    static const char *const same[] = {"case", "number", "name", "line"};
    static const char *const reasons[] = {"note", "reason", "why", "text", "what"};
    const uint8_t *colon = memchr(line.ptr, ':', line.len);
    const size_t at = colon != NULL ? (size_t)(colon - line.ptr) + 1u : line.len;
    struct tl_json *noted = at < line.len ? tl_json_try(tl_bytes(colon + 1, line.len - at)) : NULL;
    struct tl_json *row = tl_json_is_object(noted) ? tl_json_object() : NULL;

    for (size_t i = 0; row != NULL && i < TL_COUNT(same); i++)
        if (!tl_json_is_null(tl_json_get(noted, same[i])))
            tl_json_set(row, same[i], tl_json_keep(tl_json_get(noted, same[i])));
    for (size_t i = TL_COUNT(reasons); row != NULL && i-- > 0;)
        if (tl_json_get_str(noted, reasons[i])[0] != '\0')
            tl_json_set_str(row, "reason", tl_json_get_str(noted, reasons[i]));
    tl_json_free(noted);
    return row;
}

static void note_add(struct tl_json *about, const struct folder *f, const struct dropped *d)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *reasons = tl_json_array();
    struct tl_file_bytes note = {NULL, 0};
    char file[TL_PATH_MAX];

    tl_inbox_path(file, f->top, d->tree, &d->file);
    TL_TEXT(path, "%s" TL_INBOX_NOTE, file);
    if (plain_read(path, NOTE_BYTES_MAX, &note, &(struct tl_why){0}) != TL_OK)
        note = (struct tl_file_bytes){NULL, 0};
    for (size_t at = 0; at < note.len;) {
        const char *end = memchr(note.text + at, '\n', note.len - at);
        const struct tl_bytes line =
            tl_bytes(note.text + at, end != NULL ? (size_t)(end - note.text) - at : note.len - at);
        struct tl_json *row = row_of(line);

        if (row != NULL)
            tl_json_add(rows, row);
        else if (line.len > 0)
            tl_json_add(reasons, tl_json_text(line));
        at += line.len + 1u;
    }
    tl_file_bytes_free(&note);
    tl_json_set(about, "rows", rows);
    tl_json_set(about, "reasons", reasons);
}

enum tl_status tl_dropped_folder_files(const struct tl_dropped_folder *folder, struct tl_json **out,
                                       struct tl_why *why)
{
    struct folder f;
    const enum tl_status status = folder_open(&f, folder, why);

    *out = status == TL_OK ? tl_json_array() : NULL;
    for (size_t i = 0; i < f.count && status == TL_OK; i++) {
        struct tl_json *about = about_of(&f.at[i]);

        note_add(about, &f, &f.at[i]);
        tl_json_add(*out, about);
    }
    folder_free(&f);
    return status;
}

enum tl_status tl_dropped_folder_read(const struct tl_dropped_folder *folder, const char *key,
                                      struct tl_json **about, struct tl_file_bytes *content,
                                      struct tl_why *why)
{
    struct folder f;
    enum tl_status status;
    const struct dropped *d = find(&f, folder, key, &status, why);
    char path[TL_PATH_MAX];

    if (d != NULL) {
        tl_inbox_path(path, f.top, d->tree, &d->file);
        status = plain_read(path, FILE_BYTES_MAX, content, why);
    }
    *about = d != NULL && status == TL_OK ? about_of(d) : NULL;
    folder_free(&f);
    return status;
}

/* ---- resolving ---- */

static enum tl_status set_aside(struct folder *f, struct dropped *d, const char *note,
                                struct tl_why *why)
{
    char tree[TREE_TEXT] = "done/";
    struct tl_routine_job job;
    enum tl_status status;

    tl_date_text(tree + strlen(tree), tl_today());
    status = tl_inbox_move(f->top, &d->file, &(struct tl_inbox_move){d->tree, tree, note}, why);
    /* The notice must not outlast its cause until the routine's next round. */
    tl_routine_job_read(f->records, TL_DROPPED_JOB, &job);
    if (status == TL_OK && !tl_machines_files_hold(f->ws, f->top, &(struct tl_why){0}) &&
        job.state == TL_ROUTINE_PERSON)
        tl_routine_job_write(f->records, TL_DROPPED_JOB,
                             &(struct tl_routine_job){.at_s = job.at_s});
    return status;
}

enum tl_status tl_dropped_folder_close(const struct tl_dropped_folder *folder, const char *key,
                                       const char *note, struct tl_why *why)
{
    struct folder f;
    enum tl_status status;
    struct dropped *d = find(&f, folder, key, &status, why);
    char event[TL_INBOX_EVENT_TEXT];

    if (d != NULL && d->notice != NULL) {
        tl_inbox_event(event, &d->file, TL_INBOX_TO_REVIEW);
        (void)tl_db_run(f.records->db, "DELETE FROM routine_event WHERE name = ?",
                        TL_VALUES(event));
    } else if (d != NULL) {
        status = set_aside(&f, d, note, why);
    }
    if (status == TL_OK)
        status = tl_db_status(f.records->db, why);
    folder_free(&f);
    return status;
}

enum tl_status tl_dropped_folder_replace(const struct tl_dropped_folder *folder, const char *key,
                                         struct tl_bytes content, struct tl_why *why)
{
    struct folder f;
    enum tl_status status;
    const struct dropped *d = find(&f, folder, key, &status, why);

    if (d != NULL && (d->file.kind == TL_INBOX_STRAY || strcmp(d->tree, TL_INBOX_FAILED) != 0))
        status = tl_why_set(why, TL_ERR_USAGE, "only a file that failed can be replaced");
    else if (d != NULL)
        status = tl_inbox_put(f.top, &d->file, content, why);
    folder_free(&f);
    return status;
}
