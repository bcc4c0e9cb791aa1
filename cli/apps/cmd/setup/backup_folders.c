/* Hands the folders for backups and shipping to a restored member's routine. */
#define _GNU_SOURCE /* O_PATH, AT_EMPTY_PATH, FNM_LEADING_DIR */
#include "backup_folders.h"

#include "machine.h"
#include "private.h"
#include "routine.h"

#include "archive/series.h"
#include "base/among.h"
#include "base/draft.h"
#include "base/mem.h"
#include "fields/fields.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is_within(const char *path, const char *top)
{
    return fnmatch(top, path, FNM_PATHNAME | FNM_LEADING_DIR) == 0;
}

/* Root acts here on settings that the services' user could write, so they must not win it a folder
 * of the system, or a line of its own in the unit. */
static bool may_be_given(const char *path)
{
    static const char *const tops[] = {"",     "/media", "/mnt",        "/opt",
                                       "/srv", "/var",   "/var/backups"};
    static const char *const trees[] = {"/bin",       "/boot",    "/dev",
                                        "/etc",       "/home",    "/lib",
                                        "/lib??",     "/proc",    "/root",
                                        "/run",       "/sbin",    "/sys",
                                        "/tmp",       "/usr",     "/var/cache",
                                        "/var/lib",   "/var/log", "/var/mail",
                                        "/var/spool", "/var/tmp", TL_MACHINE_BACKUPS};

    if (TL_IS_AMONG(path, tops))
        return false;
    for (size_t i = 0; i < TL_COUNT(trees); i++)
        if (is_within(path, trees[i]))
            return false;
    return strpbrk(path, "\"'\\%") == nullptr;
}

/* Opens a folder without following a link anywhere in its path.  Null comes with errno. */
static DIR *open_plainly(const char *path)
{
    char *rest = nullptr;
    int fd = open("/", O_PATH | O_CLOEXEC);
    TL_SCOPED char *parts = tl_text_copy(path);

    for (const char *part = strtok_r(parts, "/", &rest); part != nullptr && fd >= 0;
         part = strtok_r(nullptr, "/", &rest)) {
        const int above = fd;

        fd = openat(above, part, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        (void)close(above);
    }
    return fd >= 0 ? fdopendir(fd) : nullptr;
}

static bool is_members(const char *name, const char *member)
{
    int64_t sequence;
    int64_t number;

    return tl_series_name_read(name, member, &sequence, &number) ||
           (tl_begins_with(name, member) &&
            fnmatch("-[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]T*Z*.backup", name + strlen(member),
                    0) == 0);
}

/* A link is left alone, and a file with a second name is refused: either may lead out of the
 * folder.  The name "." is the folder itself. */
static enum tl_status give_one(DIR *dir, const char *name, const struct tl_owner *owner,
                               struct tl_why *why)
{
    const int fd = openat(dirfd(dir), name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
    enum tl_status status = TL_OK;
    struct stat info;

    if (fd < 0 || fstat(fd, &info) != 0) {
        status = tl_why_errno(why, TL_ERR_IO, "cannot examine '%s' there", name);
    } else if (info.st_uid != owner->user && (S_ISREG(info.st_mode) || strcmp(name, ".") == 0)) {
        if (S_ISREG(info.st_mode) && info.st_nlink > 1)
            status = tl_why_set(why, TL_ERR_DENIED, "'%s' has a second name", name);
        else if (fchownat(fd, "", owner->user, owner->group, AT_EMPTY_PATH) != 0)
            status = tl_why_errno(why, TL_ERR_IO, "cannot change an owner there");
    }
    if (fd >= 0)
        (void)close(fd);
    return status;
}

/* A folder that has files, but none of the member's, is taken to be someone else's. */
static enum tl_status give(DIR *dir, const char *member, const struct tl_owner *owner,
                           struct tl_why *why)
{
    const struct dirent *entry;
    enum tl_status status = TL_OK;
    struct stat info;
    bool ours = fstat(dirfd(dir), &info) == 0 && info.st_uid == owner->user;
    bool others = false;

    while (status == TL_OK && (entry = readdir(dir)) != nullptr) { /* NOLINT: its own stream */
        const char *name = entry->d_name;

        if (is_members(name, member)) {
            ours = true;
            status = give_one(dir, name, owner, why);
        } else if (strcmp(name, ".") != 0 && strcmp(name, "..") != 0 &&
                   strcmp(name, "lost+found") != 0) {
            others = true;
        }
    }
    if (status == TL_OK && others && !ours)
        return tl_why_set(why, TL_ERR_DENIED, "it has only other files");
    return status == TL_OK ? give_one(dir, ".", owner, why) : status;
}

/* True: the unit may write to `path`, even if that is yet to be mounted or given. */
static bool admit(const char *path, const char *member, const struct tl_owner *owner)
{
    const bool allowed = may_be_given(path) && strstr(path, "/..") == nullptr;
    DIR *dir = allowed ? open_plainly(path) : nullptr;
    struct tl_why why = {0};
    enum tl_status status;

    if (!allowed || (dir == nullptr && (errno == ELOOP || errno == ENOTDIR))) {
        tl_warning("'%s' is left as it is, because it is a system folder, or its path has a link "
                   "or unusual characters; name another in " TL_ROUTINE_SETTINGS
                   ", or let the routine write there, as docs/operate/backup.md shows",
                   path[0] != '\0' ? path : "/");
        return false;
    }
    status = dir != nullptr ? give(dir, member, owner, &why)
                            : tl_why_errno(&why, TL_ERR_IO, "cannot open it");
    if (dir != nullptr)
        (void)closedir(dir);
    if (status != TL_OK)
        tl_warning("backups may not reach '%s': %s; mount or create it, and give it and this "
                   "member's files to user %ld (on NFS, do so at the server):\n"
                   "  sudo find '%s' -maxdepth 1 '(' -path '%s' -o -name '%s-*' ')' -exec chown "
                   "-h " TL_SYSTEM_USER ": {} +\n"
                   "  sudo systemctl restart " TL_UNIT_ROUTINE "@%s",
                   path, why.text, (long)owner->user, path, path, member, member);
    return true;
}

/* Writes the path without "." and spare slashes, so that it can be compared. */
static void tidy(char out[TL_PATH_MAX], const char *path)
{
    size_t len = 0;

    for (const char *at = path; *at != '\0' && len + 1 < TL_PATH_MAX; at++)
        if (at[0] == '/' && at[1] == '.' && (at[2] == '/' || at[2] == '\0'))
            at++;
        else if (at[0] != '/' || (at[1] != '/' && at[1] != '\0'))
            out[len++] = *at;
    out[len] = '\0';
}

void tl_backup_folders_admit(const char *member, const struct tl_owner *owner)
{
    static const char *const sections[] = {"run.backup", "run.backup.ship"};
    struct tl_draft unit = {0};
    struct tl_fields fields;
    struct tl_why why = {0};
    char path[TL_PATH_MAX];
    TL_EMPTY_TEXT(file);

    TL_TEXT(home, TL_MACHINE_MEMBERS "/%s", member);
    TL_TEXT(usual, TL_MACHINE_BACKUPS "/%s", member);
    tl_text_set(&file, "%s/" TL_ROUTINE_SETTINGS, home);
    if (tl_fields_open(&fields, file, &why) != TL_OK)
        return; /* the routine reports settings that it cannot read */
    for (size_t i = 0; i < TL_COUNT(sections); i++) {
        const char *named = nullptr;

        tl_fields_path(&fields, tl_fields_at(fields.doc.root, sections[i]), "folder", &named);
        if (named == nullptr)
            continue;
        tidy(path, named);
        if (is_within(path, home) || is_within(path, usual) || !admit(path, member, owner))
            continue;
        /* With the minus, the routine also starts while the folder is missing. */
        tl_draft_add(&unit, unit.len == 0 ? "[Service]\n" : "");
        tl_draft_print(&unit, "ReadWritePaths=\"-%s\"\n", path);
    }
    tl_fields_close(&fields);
    TL_FORMAT(path, "/etc/systemd/system/" TL_UNIT_ROUTINE "@%s.service.d", member);
    tl_text_set(&file, "%s/backups.conf", path);
    if (unit.len > 0 &&
        (tl_dir_make(path, TL_FILE_PUBLIC, &why) != TL_OK ||
         tl_file_write(file, tl_bytes_str(unit.text), TL_FILE_PUBLIC, &why) != TL_OK))
        tl_warning("%s; run `sudo systemctl edit " TL_UNIT_ROUTINE "@%s`, and add:\n%s", why.text,
                   member, unit.text);
    tl_mem_free(unit.text);
}
