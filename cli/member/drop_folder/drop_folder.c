/* Lists and moves the dropped files. */
#define _GNU_SOURCE /* renameat2, F_SETLEASE */

#include "drop_folder.h"

#include "base/mem.h"
#include "base/tree.h"

#include "tl/entry.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

/* Leaves room for a number in front of a name and for the note's ending behind it. */
#define NAME_KEPT 200u

static void path_of(char out[TL_PATH_MAX], const char *const parts[], size_t count)
{
    size_t len = 0;

    out[0] = '\0';
    for (size_t i = 0; i < count && len < TL_PATH_MAX; i++)
        if (parts[i][0] != '\0')
            len += (size_t)snprintf(out + len, TL_PATH_MAX - len, "%s%s", len > 0 ? "/" : "",
                                    parts[i]);
    if (len >= TL_PATH_MAX)
        out[0] = '\0';
}

void tl_inbox_path(char out[TL_PATH_MAX], const char *top, const char *tree,
                   const struct tl_inbox_file *file)
{
    path_of(out, (const char *const[]){top, tree, file->folder, file->group, file->name}, 5);
}

void tl_inbox_event(char out[TL_INBOX_EVENT_TEXT], const struct tl_inbox_file *file,
                    enum tl_inbox_told told)
{
    TL_FORMAT_INTO(out, TL_INBOX_EVENT_TEXT, "file %" PRIu64 " %" PRId64 " %d", file->inode,
                   file->saved_ns, (int)told);
}

/* ---- listing ---- */

static bool ends_with(const char *name, const char *end)
{
    return strlen(name) >= strlen(end) && strcasecmp(name + strlen(name) - strlen(end), end) == 0;
}

/* What browsers, upload programs, office programs and file managers leave. */
bool tl_inbox_is_temporary(const char *name)
{
    static const char *const ends[] = {".part",       ".partial",  ".filepart",  ".tmp",
                                       ".crdownload", "Thumbs.db", "desktop.ini"};

    for (size_t i = 0; i < TL_COUNT(ends); i++)
        if (ends_with(name, ends[i]))
            return true;
    return name[0] == '.' || strncmp(name, "~$", 2) == 0;
}

static enum tl_inbox_kind kind_of(const char *folder)
{
    static const char *const names[] = {"import", "lists", "bank", "results", "customers"};
    size_t kind = 0;

    while (kind < TL_INBOX_STRAY && strcmp(folder, names[kind]) != 0)
        kind++;
    return (enum tl_inbox_kind)kind;
}

struct walk {
    struct tl_inbox_files *out;
    const char *top;
    const char *tree;
    struct tl_why *why;
};

static enum tl_status add(const struct walk *walk, struct tl_inbox_file *file,
                          const struct stat *about)
{
    struct tl_inbox_files *out = walk->out;

    if (out->count == TL_INBOX_FILES_MAX)
        return tl_why_set(walk->why, TL_ERR_LIMIT, "'%s/%s' has more than %u files", walk->top,
                          walk->tree, TL_INBOX_FILES_MAX);
    file->kind = S_ISREG(about->st_mode) ? kind_of(file->folder) : TL_INBOX_STRAY;
    file->inode = about->st_ino;
    file->saved_ns =
        (int64_t)((uint64_t)about->st_mtim.tv_sec * 1000000000u + (uint64_t)about->st_mtim.tv_nsec);
    file->changed_s = about->st_ctime;
    TL_APPEND(out->file, out->count, out->cap, *file);
    return TL_OK;
}

static bool is_passed_over(const struct walk *walk, const struct tl_inbox_file *file)
{
    if (walk->tree[0] != '\0')
        return strcmp(file->name, ".") == 0 || strcmp(file->name, "..") == 0;
    return tl_inbox_is_temporary(file->name) ||
           (file->folder[0] == '\0' &&
            (strcmp(file->name, "done") == 0 || strcmp(file->name, TL_INBOX_FAILED) == 0 ||
             strcmp(file->name, "lost+found") == 0));
}

/* NOLINTNEXTLINE(misc-no-recursion): a folder, then a group, and no deeper */
static enum tl_status list(const struct walk *walk, const struct tl_inbox_file *place)
{
    char path[TL_PATH_MAX];
    const struct dirent *item;
    enum tl_status status = TL_OK;
    DIR *dir;

    tl_inbox_path(path, walk->top, walk->tree, place);
    dir = opendir(path);
    if (dir == NULL)
        return errno == ENOENT && path[0] != '\0'
                   ? TL_OK
                   : tl_why_errno(walk->why, TL_ERR_IO, "cannot list '%s'", path);
    while (status == TL_OK && (item = readdir(dir)) != NULL) {
        struct tl_inbox_file file = *place;
        struct stat about;

        TL_COPY(file.name, item->d_name);
        if (is_passed_over(walk, &file))
            continue;
        if (fstatat(dirfd(dir), file.name, &about, AT_SYMLINK_NOFOLLOW) != 0) {
            if (errno != ENOENT)
                status = tl_why_errno(walk->why, TL_ERR_IO, "cannot list '%s'", path);
        } else if (S_ISDIR(about.st_mode) && place->group[0] == '\0') {
            memcpy(place->folder[0] == '\0' ? file.folder : file.group, file.name, TL_INBOX_NAME);
            file.name[0] = '\0';
            status = list(walk, &file);
        } else {
            status = add(walk, &file, &about);
        }
    }
    (void)closedir(dir);
    return status;
}

enum tl_status tl_inbox_list(struct tl_inbox_files *out, const char *top, const char *tree,
                             struct tl_why *why)
{
    enum tl_status status;

    out->count = 0;
    status = list(&(struct walk){out, top, tree, why}, &(struct tl_inbox_file){.inode = 0});
    tl_inbox_sort(out);
    return status;
}

TL_ORDER(compare, struct tl_inbox_file, TL_ASC(kind), TL_ASC(rank), TL_ASC(saved_ns),
         strverscmp(a->name, b->name));

void tl_inbox_sort(struct tl_inbox_files *files)
{
    TL_SORT(files->file, files->count, compare);
}

/* ---- whether anything may go out ---- */

const char *tl_inbox_top(struct tl_fields *fields)
{
    const struct tl_yaml_node *root = fields->doc.root;
    const char *in = "in";

    if (fields->status == TL_OK && root != NULL)
        tl_fields_path(fields, tl_yaml_get(root, "run"), "in", &in);
    return in;
}

enum tl_status tl_inbox_top_read(char out[TL_PATH_MAX], const char *settings, struct tl_why *why)
{
    struct tl_fields fields;
    enum tl_status status = tl_fields_open(&fields, settings, why);

    if (status != TL_OK)
        return status;
    TL_FORMAT_INTO(out, TL_PATH_MAX, "%s", tl_inbox_top(&fields));
    status = fields.status;
    if (status != TL_OK)
        *why = fields.why;
    tl_fields_close(&fields);
    return status;
}

bool tl_inbox_is_note(const struct tl_inbox_file *file)
{
    const size_t len = strlen(file->name);

    return len > strlen(TL_INBOX_NOTE) &&
           strcmp(file->name + len - strlen(TL_INBOX_NOTE), TL_INBOX_NOTE) == 0;
}

static bool counts(const struct tl_inbox_file *file, const char *tree)
{
    if (strcmp(tree, TL_INBOX_FAILED) == 0)
        return !tl_inbox_is_note(file) && file->name[0] != '.';
    return file->kind != TL_INBOX_CUSTOMERS;
}

bool tl_inbox_holds(const char *top, struct tl_why *why)
{
    /* In the order in which a file moves, and back, so that one that moves meanwhile is seen. */
    static const char *const trees[] = {"", TL_INBOX_TAKING, TL_INBOX_FAILED, ""};
    struct tl_inbox_files files = {0};
    enum tl_status status = TL_OK;

    for (size_t t = 0; t < TL_COUNT(trees) && status == TL_OK; t++) {
        const bool failed = strcmp(trees[t], TL_INBOX_FAILED) == 0;

        status = tl_inbox_list(&files, top, trees[t], why);
        for (size_t i = 0; i < files.count && status == TL_OK; i++)
            if (counts(&files.file[i], trees[t]))
                status = tl_why_set(why, TL_ERR_PARTIAL,
                                    "a dropped file %s, so payments may be missing; see '%s%s'",
                                    failed ? "has failed" : "waits for the routine", top,
                                    failed ? "/" TL_INBOX_FAILED : "");
    }
    tl_mem_free(files.file);
    return status != TL_OK;
}

/* ---- whether a file is complete ---- */

/* A file server's clock may differ from this machine's. */
enum tl_status tl_inbox_now_s(int64_t *now_s, const char *top, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct stat about;

    path_of(path, (const char *const[]){top, TL_INBOX_TAKING}, 2);
    if ((mkdir(path, 0700) != 0 && errno != EEXIST) || utimensat(AT_FDCWD, path, NULL, 0) != 0 ||
        stat(path, &about) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot write to '%s'", top);
    *now_s = about.st_ctime;
    return TL_OK;
}

/* The kernel refuses a read lease while there is a writer.  It grants leases only on a user's own
 * files; for the others, the time since the last change has to do. */
bool tl_inbox_is_open(const char *top, const struct tl_inbox_file *file)
{
    char path[TL_PATH_MAX];
    bool written;
    int fd;

    tl_inbox_path(path, top, "", file);
    fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0)
        return false;
    /* A writer that comes during the lease raises a signal: make it a harmless one. */
    written =
        fcntl(fd, F_SETSIG, SIGURG) == 0 && fcntl(fd, F_SETLEASE, F_RDLCK) != 0 && errno == EAGAIN;
    (void)close(fd);
    return written;
}

/* ---- moving ---- */

/* Whoever drops files can also put a link in the place of a group's folder. */
static int folder_open(char path[TL_PATH_MAX], const char *top, const char *tree,
                       const struct tl_inbox_file *file)
{
    path_of(path, (const char *const[]){top, tree, file->folder, file->group}, 4);
    return tl_dir_make(path, TL_FILE_SECRET, NULL) == TL_OK
               ? open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
               : -1;
}

/* The ending stays, because it may tell the format. */
static void name_choose(char out[TL_INBOX_NAME], int folder, const char *name)
{
    const char *kept = strlen(name) > NAME_KEPT ? name + strlen(name) - NAME_KEPT : name;
    struct stat about;

    TL_FORMAT_INTO(out, TL_INBOX_NAME, "%.200s", kept);
    for (unsigned n = 2; fstatat(folder, out, &about, AT_SYMLINK_NOFOLLOW) == 0; n++)
        TL_FORMAT_INTO(out, TL_INBOX_NAME, "%u_%.200s", n, kept);
}

void tl_inbox_path_after(char out[TL_PATH_MAX], const char *top, const char *tree,
                         const struct tl_inbox_file *file)
{
    struct tl_inbox_file moved = *file;
    const int folder = folder_open(out, top, tree, file);

    name_choose(moved.name, folder, file->name);
    tl_inbox_path(out, top, tree, &moved);
    if (folder >= 0)
        (void)close(folder);
}

static bool rename_new(int from, const char *name, int to, const char *new_name)
{
    /* Network file systems lack the flag. */
    return (renameat2(from, name, to, new_name, RENAME_NOREPLACE) == 0 ||
            (errno == EINVAL && renameat(from, name, to, new_name) == 0)) &&
           fsync(to) == 0 && fsync(from) == 0;
}

static enum tl_status note_write(const char *folder, const char *name, const char *note,
                                 struct tl_why *why)
{
    char path[TL_PATH_MAX];

    if (snprintf(path, sizeof path, "%s/%s" TL_INBOX_NOTE, folder, name) >= (int)sizeof path)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of '%s' is too long", folder);
    return tl_file_write(path, tl_bytes_str(note), TL_FILE_SECRET, why);
}

enum tl_status tl_inbox_move(const char *top, struct tl_inbox_file *file,
                             const struct tl_inbox_move *move, struct tl_why *why)
{
    char from_path[TL_PATH_MAX];
    char to_path[TL_PATH_MAX];
    char name[TL_INBOX_NAME];
    const int from = folder_open(from_path, top, move->from, file);
    const int to = from < 0 ? -1 : folder_open(to_path, top, move->to, file);
    enum tl_status status = TL_OK;

    if (to < 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", from < 0 ? from_path : to_path);
    else
        name_choose(name, to, file->name);
    if (to >= 0 && move->note != NULL)
        status = note_write(to_path, name, move->note, why);
    if (to >= 0 && status == TL_OK) {
        if (rename_new(from, file->name, to, name))
            memcpy(file->name, name, sizeof name);
        else
            status = tl_why_errno(why, TL_ERR_IO, "cannot move '%s/%s' to '%s'", from_path,
                                  file->name, to_path);
    }
    if (from >= 0)
        (void)close(from);
    if (to >= 0)
        (void)close(to);
    return status;
}

/* It is written in a hidden tree first, so that the routine never sees half of it. */
static enum tl_status put(const char *top, const struct tl_inbox_file *like,
                          struct tl_bytes content, const char *refusal, struct tl_why *why)
{
    static const char tree[] = ".arriving";
    const struct tl_inbox_move move = {tree, refusal != NULL ? TL_INBOX_FAILED : "", refusal};
    struct tl_inbox_file file = *like;
    char path[TL_PATH_MAX];
    const int folder = folder_open(path, top, tree, &file);
    enum tl_status status;

    if (folder < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", path);
    (void)close(folder);
    tl_inbox_path(path, top, tree, &file);
    status = tl_file_write(path, content, TL_FILE_SECRET, why);
    return status == TL_OK ? tl_inbox_move(top, &file, &move, why) : status;
}

enum tl_status tl_inbox_put(const char *top, const struct tl_inbox_file *like,
                            struct tl_bytes content, struct tl_why *why)
{
    return put(top, like, content, NULL, why);
}

enum tl_status tl_inbox_put_failed(const char *top, const struct tl_inbox_file *like,
                                   struct tl_bytes content, const char *note, struct tl_why *why)
{
    return put(top, like, content, note, why);
}

enum tl_status tl_inbox_release(const char *top, struct tl_why *why)
{
    struct tl_inbox_files files = {0};
    enum tl_status status = tl_inbox_list(&files, top, TL_INBOX_TAKING, why);

    for (size_t i = 0; i < files.count && status == TL_OK; i++)
        status = tl_inbox_move(top, &files.file[i],
                               &(struct tl_inbox_move){TL_INBOX_TAKING, "", NULL}, why);
    tl_mem_free(files.file);
    return status;
}

void tl_inbox_prune(const char *top, int32_t before)
{
    char done[TL_PATH_MAX];
    char path[TL_PATH_MAX];

    path_of(done, (const char *const[]){top, "done"}, 2);
    TL_EACH_FILE (file, done, NULL, NULL) {
        int32_t day;

        path_of(path, (const char *const[]){top, "done", file.name}, 3);
        if (tl_date_parse(tl_bytes_str(file.name), &day) && day < before)
            tl_tree_remove(path);
    }
}
