/* Lists, reads, writes and expires the files in the folder that a member ships to. */
#include "destination.h"

#include "backup_retention.h"
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/tree.h"

#include <dirent.h>
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define FETCH_MAX ((size_t)128 << 10)
#define SIZE_WORD 4 /* of a line as `ls -l` prints it */

static_assert(sizeof(struct tl_file_head) == 240);

/* The folder is never made: on a disk that is not mounted, that would ship nothing away. */
static enum tl_status path_of(char path[TL_PATH_MAX], const struct tl_destination_folder *to,
                              const char *name, struct tl_why *why)
{
    return tl_path_join(path, TL_PATH_MAX, to->path, name) && tl_file_exists(to->path)
               ? TL_OK
               : tl_why_set(why, TL_ERR_IO, "there is no folder \"%s\"; mount or create it",
                            to->path);
}

static int64_t stamp_of(const struct stat *info)
{
    return (int64_t)((uint64_t)info->st_mtim.tv_sec * 1000000000u +
                     (uint64_t)info->st_mtim.tv_nsec);
}

/* ---- what is there ---- */

/* Ours are plain ASCII, and any other name might not be text at all. */
static bool may_be_ours(const char *name, const char *member)
{
    return tl_is_printable(name) && strchr(name, ' ') == NULL && tl_begins_with(name, member);
}

static enum tl_status list_folder(const struct tl_destination_folder *to, const char *member,
                                  struct tl_json *files, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    const struct dirent *entry;
    enum tl_status status = path_of(path, to, ".", why);
    DIR *dir = status == TL_OK ? opendir(path) : NULL;

    if (dir == NULL)
        return status != TL_OK ? status
                               : tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", to->path);
    for (errno = 0; (entry = readdir(dir)) != NULL; errno = 0) { /* NOLINT: one thread */
        struct stat info;

        if (!may_be_ours(entry->d_name, member))
            continue;
        if (fstatat(dirfd(dir), entry->d_name, &info, 0) == 0)
            tl_json_set(files, entry->d_name,
                        TL_OBJECT(TL_INT("size", info.st_size), TL_INT("stamp", stamp_of(&info))));
        else if (errno != ENOENT)
            break;
    }
    if (errno != 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", to->path);
    (void)closedir(dir);
    return status;
}

/* Our names have no spaces, so such a name is the last word of its line. */
static enum tl_status list_server(struct tl_sftp *sftp, const char *member, struct tl_json *files,
                                  struct tl_why *why)
{
    struct tl_buf text;
    const enum tl_status status = tl_sftp_list(sftp, true, &text, why);
    char *rest = NULL;

    for (char *line = strtok_r((char *)text.ptr, "\r\n", &rest); line != NULL && status == TL_OK;
         line = strtok_r(NULL, "\r\n", &rest)) {
        const char *name = strrchr(line, ' ') != NULL ? strrchr(line, ' ') + 1 : line;
        const char *size = line;

        for (int word = 0; word < SIZE_WORD; word++) {
            size += strcspn(size, " ");
            size += strspn(size, " ");
        }
        if (may_be_ours(name, member))
            tl_json_set(files, name, TL_OBJECT(TL_INT("size", strtoll(size, NULL, 10))));
    }
    tl_mem_free(text.ptr);
    return tl_why_wrap(why, status, "cannot list the server's folder");
}

enum tl_status tl_destination_list(struct tl_destination_folder *to, const char *member,
                                   struct tl_json **files, struct tl_why *why)
{
    *files = tl_json_object();
    return to->path != NULL ? list_folder(to, member, *files, why)
                            : list_server(&to->sftp, member, *files, why);
}

enum tl_status tl_file_head_read(const char *path, struct tl_file_head *head, struct tl_why *why)
{
    FILE *file = fopen(path, "rbe");
    enum tl_status status = TL_OK;

    *head = (struct tl_file_head){};
    if (file == NULL)
        return tl_why_errno(why, errno == ENOENT ? TL_ERR_NOT_FOUND : TL_ERR_IO,
                            "cannot read \"%s\"", path);
    if (fread(head, 1, sizeof *head, file) < sizeof *head && ferror(file))
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    (void)fclose(file);
    return status;
}

enum tl_status tl_destination_head(struct tl_destination_folder *to, const char *name,
                                   struct tl_file_head *head, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_why cause = {0};
    struct tl_buf start;
    enum tl_status status;

    *head = (struct tl_file_head){};
    if (to->path != NULL) {
        status = path_of(path, to, name, why);
        return status == TL_OK ? tl_file_head_read(path, head, why) : status;
    }
    status = tl_sftp_get(&to->sftp, name, FETCH_MAX, &start, &cause);
    if (start.len >= sizeof *head)
        (void)memcpy(head, start.ptr, sizeof *head);
    tl_mem_free(start.ptr);
    if (status == TL_ERR_LIMIT) /* libcurl has given up in the middle of the file */
        tl_sftp_close(&to->sftp);
    return status == TL_OK || status == TL_ERR_LIMIT
               ? TL_OK
               : tl_why_set(why, status, "cannot read \"%s\": %s", name, cause.text);
}

enum tl_status tl_destination_check(struct tl_destination_folder *to, struct tl_shipment copy,
                                    struct tl_file_head *head, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_pubkey key;
    enum tl_status status;

    if (to->path != NULL) {
        status = path_of(path, to, copy.name, why);
    } else {
        FILE *file = tl_file_open(copy.file, TL_FILE_SECRET, true);

        if (file == NULL)
            return tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", copy.file);
        TL_COPY(path, copy.file);
        status = tl_sftp_save(&to->sftp, copy.name, file, why);
        (void)fclose(file);
    }
    if (status == TL_OK)
        status = tl_file_head_read(path, head, why);
    if (status == TL_OK)
        status = tl_backup_check(path, &key, why);
    if (to->path == NULL)
        (void)unlink(path);
    return status == TL_ERR_ENCODING || status == TL_ERR_PROOF ? TL_ERR_CORRUPT : status;
}

/* ---- putting it there ---- */

static enum tl_status put_in_folder(const struct tl_destination_folder *to,
                                    struct tl_shipment shipment, int64_t *stamp, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct stat info;
    enum tl_status status = path_of(path, to, shipment.name, why);

    if (status != TL_OK)
        return status;
    TL_TEXT(part, "%s.part", path);
    status = tl_file_remove(part, why);
    if (status == TL_OK)
        status = tl_copy_file(shipment.file, part, why);
    /* Another copy of this member may have been quicker. */
    if (status == TL_OK && tl_file_exists(path))
        status = tl_why_set(why, TL_ERR_IO, "\"%s\" has just appeared", path);
    if (status == TL_OK)
        status = tl_file_rename(part, path, why);
    if (status == TL_OK && stat(path, &info) == 0)
        *stamp = stamp_of(&info);
    return status == TL_OK ? tl_dir_sync(to->path, why) : status;
}

enum tl_status tl_destination_put(struct tl_destination_folder *to, struct tl_shipment shipment,
                                  int64_t *stamp, struct tl_why *why)
{
    enum tl_status status;
    FILE *from;

    if (to->path != NULL)
        return put_in_folder(to, shipment, stamp, why);
    from = fopen(shipment.file, "rbe");
    if (from == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", shipment.file);
    status = tl_sftp_put_new(&to->sftp, shipment.name, from, why);
    (void)fclose(from);
    return status;
}

/* ---- a test ---- */

enum tl_status tl_destination_probe(struct tl_destination_folder *to, struct tl_why *why)
{
    struct tl_file_head ours;
    struct tl_file_head theirs;
    char name[32] = "test-";
    char path[TL_PATH_MAX];
    enum tl_status status;

    tl_random(&ours, sizeof ours);
    tl_random_hex(name + strlen(name), 8);
    if (to->path == NULL) {
        FILE *from = fmemopen(&ours, sizeof ours, "r");

        if (from == NULL)
            tl_mem_out();
        status = tl_sftp_put_new(&to->sftp, name, from, why);
        (void)fclose(from);
    } else {
        status = path_of(path, to, name, why);
        if (status == TL_OK)
            status = tl_file_create(path, tl_bytes(&ours, sizeof ours), TL_FILE_SECRET, why);
    }
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot write a test file");
    status = tl_destination_head(to, name, &theirs, why);
    if (status == TL_OK && memcmp(&ours, &theirs, sizeof ours) != 0)
        status = tl_why_set(why, TL_ERR_CORRUPT, "the test file came back changed");
    /* Shipping deletes nothing on a server, so the server may forbid that. */
    if (to->path == NULL)
        (void)!tl_sftp_remove(&to->sftp, name, NULL);
    else if (tl_file_remove(path, status == TL_OK ? why : NULL) != TL_OK && status == TL_OK)
        return TL_ERR_IO;
    return status;
}

/* ---- expiry ---- */

static struct tl_json *names_in(const char *folder)
{
    struct tl_json *names = tl_json_array();

    TL_EACH_FILE (file, folder, NULL, NULL)
        tl_json_add(names, tl_json_str(file.name));
    return names;
}

/* The lowest sequence among the member's backups; 0 if one of them cannot be read. */
static int64_t oldest_backup(const struct tl_backup_target *target, const struct tl_json *names)
{
    uint64_t oldest = target->label.sequence;

    TL_EACH_ITEM (name, names) {
        struct tl_backup_label label;
        char path[TL_PATH_MAX];
        bool labeled;

        if (!tl_ends_with(tl_json_chars(name), ".backup") ||
            !tl_path_join(path, sizeof path, target->dir, tl_json_chars(name)))
            continue;
        if (tl_backup_label_read(path, &label, &labeled, NULL) == TL_ERR_IO)
            return 0;
        if (labeled && tl_hash_eq(&label.member, &target->label.member) && label.sequence < oldest)
            oldest = label.sequence;
    }
    return (int64_t)oldest;
}

enum tl_status tl_destination_expire(const struct tl_destination_folder *to,
                                     struct tl_shipment newest, const char *member, uint32_t keep,
                                     struct tl_why *why)
{
    struct tl_backup_target target = {.given = to->path, .member = member, .is_dir = true};
    struct tl_backup_retention removed;
    struct tl_json *names;
    int64_t oldest;
    bool labeled;
    enum tl_status status = tl_backup_label_read(newest.file, &target.label, &labeled, why);

    if (status != TL_OK || to->path == NULL || strstr(newest.name, "Z-incomplete") != NULL)
        return status;
    TL_COPY(target.dir, to->path);
    status = tl_backup_retain(&target, keep, &removed, why);
    names = names_in(to->path);
    oldest = oldest_backup(&target, names);
    TL_EACH_ITEM (name, names) {
        char path[TL_PATH_MAX];
        int64_t sequence;
        int64_t number;

        if (status == TL_OK &&
            tl_series_name_read(tl_json_chars(name), member, &sequence, &number) &&
            sequence < oldest && tl_path_join(path, sizeof path, to->path, tl_json_chars(name)))
            status = tl_file_remove(path, why);
    }
    tl_json_free(names);
    return status;
}
