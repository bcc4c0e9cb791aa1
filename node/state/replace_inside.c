#include "replace_inside.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPY_BYTES 65536u

static enum tl_status name_in(char out[TL_PATH_MAX], const char *data, const char *ending,
                              struct tl_why *why)
{
    int len = snprintf(out, TL_PATH_MAX, "%s%s", data, ending);

    return len < 0 || len >= (int)TL_PATH_MAX
               ? tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", data)
               : TL_OK;
}

static bool is_link(const char *path)
{
    struct stat info;

    return lstat(path, &info) == 0 && S_ISLNK(info.st_mode);
}

bool tl_replace_is_fixed(const char *data)
{
    char above[TL_PATH_MAX];
    struct stat own;
    struct stat parent;

    if (is_link(data))
        return true;
    return name_in(above, data, "/..", NULL) == TL_OK && stat(data, &own) == 0 &&
           stat(above, &parent) == 0 && own.st_dev != parent.st_dev;
}

/* ---- each file of a directory ------------------------------------------ */

/* False: it has said why. */
typedef bool on_file(const char *from, const char *to, struct tl_why *why);

static enum tl_status one(const char *from, const char *to, const char *name, on_file *act,
                          struct tl_why *why)
{
    char a[TL_PATH_MAX];
    char b[TL_PATH_MAX];
    struct stat info;

    if (!tl_path_join(a, sizeof a, from, name) || !tl_path_join(b, sizeof b, to, name))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", from);
    return lstat(a, &info) != 0 || S_ISDIR(info.st_mode) || act(a, b, why) ? TL_OK : TL_ERR_IO;
}

/* CURRENT comes last: without it a directory is no store yet.  Directories stay. */
static enum tl_status each(const char *from, const char *to, on_file *act, struct tl_why *why)
{
    DIR *dir = opendir(from);
    struct dirent *entry;
    enum tl_status st = TL_OK;

    if (dir == NULL)
        return errno == ENOENT ? TL_OK : tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", from);
    while (st == TL_OK && (entry = readdir(dir)) != NULL) /* NOLINT(concurrency-mt-unsafe) */
        if (strcmp(entry->d_name, "CURRENT") != 0)
            st = one(from, to, entry->d_name, act, why);
    (void)closedir(dir);
    return st == TL_OK ? one(from, to, "CURRENT", act, why) : st;
}

static bool drop(const char *from, const char *to, struct tl_why *why)
{
    (void)to;
    return unlink(from) == 0 || tl_why_errno(why, TL_ERR_IO, "cannot remove \"%s\"", from) == TL_OK;
}

/* A disk's own directory may hold what is not ours: only a store's files go. */
static bool is_stores(const char *name)
{
    static const char *const heads[] = {"CURRENT",   "IDENTITY", "LOCK",        "LOG",
                                        "MANIFEST-", "OPTIONS-", TL_DAMAGE_MARK};
    static const char *const tails[] = {".log", ".sst", ".dbtmp", ".blob"};
    const char *tail = strrchr(name, '.');

    for (size_t i = 0; i < sizeof heads / sizeof heads[0]; i++)
        if (strncmp(name, heads[i], strlen(heads[i])) == 0)
            return true;
    for (size_t i = 0; tail != NULL && i < sizeof tails / sizeof tails[0]; i++)
        if (strcmp(tail, tails[i]) == 0 && name + strspn(name, "0123456789") == tail)
            return true;
    return false;
}

static bool drop_old(const char *from, const char *to, struct tl_why *why)
{
    return is_stores(strrchr(from, '/') + 1) ? drop(from, to, why) : true;
}

static bool move_up(const char *from, const char *to, struct tl_why *why)
{
    return rename(from, to) == 0 ||
           tl_why_errno(why, TL_ERR_IO, "cannot rename \"%s\" to \"%s\"", from, to) == TL_OK;
}

static bool copy_bytes(int from, int to)
{
    uint8_t room[COPY_BYTES];
    ssize_t got;

    while ((got = read(from, room, sizeof room)) > 0)
        for (ssize_t put = 0, more; put < got; put += more)
            if ((more = write(to, room + put, (size_t)(got - put))) <= 0)
                return false;
    return got == 0 && fsync(to) == 0;
}

static bool copy_file(const char *from, const char *to, struct tl_why *why)
{
    int a = open(from, O_RDONLY | O_CLOEXEC);
    int b = open(to, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    bool good = a >= 0 && b >= 0 && copy_bytes(a, b);

    if (!good)
        (void)tl_why_errno(why, TL_ERR_IO, "cannot copy \"%s\" to \"%s\"", from, to);
    if (a >= 0)
        (void)close(a);
    if (b >= 0)
        good = close(b) == 0 && good;
    return good;
}

enum tl_status tl_replace_remove(const char *path, struct tl_why *why)
{
    enum tl_status st = each(path, path, drop, why);

    if (st != TL_OK || rmdir(path) == 0 || errno == ENOENT)
        return st;
    return tl_why_errno(why, TL_ERR_IO, "cannot remove \"%s\"", path);
}

/* ---- the steps --------------------------------------------------------- */

/* The copy gets the name that counts when all of it is on the disk. */
static enum tl_status bring_in(const char *data, const char *beside, const char *joined,
                               struct tl_why *why)
{
    char joining[TL_PATH_MAX];
    enum tl_status st = name_in(joining, data, "/joining", why);

    if (st != TL_OK || rename(beside, joined) == 0)
        return st == TL_OK ? tl_dir_sync(data, why) : st;
    if (errno != EXDEV)
        return tl_why_errno(why, TL_ERR_IO, "cannot rename \"%s\" to \"%s\"", beside, joined);
    st = tl_replace_remove(joining, why);
    if (st == TL_OK)
        st = tl_dir_make(joining, TL_FILE_SECRET, why);
    if (st == TL_OK)
        st = each(beside, joining, copy_file, why);
    if (st == TL_OK)
        st = tl_dir_sync(joining, why);
    return st == TL_OK ? tl_file_rename(joining, joined, why) : st;
}

static enum tl_status take_up(const char *data, const char *moving, struct tl_why *why)
{
    enum tl_status st = each(moving, data, move_up, why);

    if (st == TL_OK)
        st = tl_dir_sync(data, why);
    return st == TL_OK ? tl_replace_remove(moving, why) : st;
}

enum tl_status tl_replace_inside(const char *data, bool *replaced, struct tl_why *why)
{
    char beside[TL_PATH_MAX];
    char joined[TL_PATH_MAX];
    char moving[TL_PATH_MAX];
    enum tl_status st = name_in(beside, data, TL_REPLACE_READY, why);

    *replaced = false;
    if (st == TL_OK)
        st = name_in(joined, data, "/joined", why);
    if (st == TL_OK)
        st = name_in(moving, data, "/moving", why);
    if (st == TL_OK && tl_file_exists(beside) && !tl_file_exists(joined) && !tl_file_exists(moving))
        st = bring_in(data, beside, joined, why);
    if (st == TL_OK) /* before the new one counts: it must not come again */
        st = tl_replace_remove(beside, why);
    if (st == TL_OK && tl_file_exists(joined)) {
        st = each(data, data, drop_old, why);
        if (st == TL_OK)
            st = tl_file_rename(joined, moving, why);
    }
    if (st != TL_OK || !tl_file_exists(moving))
        return st;
    st = take_up(data, moving, why);
    *replaced = st == TL_OK;
    return st;
}

enum tl_status tl_replace_give_link_back(const char *data, struct tl_why *why)
{
    char old[TL_PATH_MAX];
    char ready[TL_PATH_MAX];
    char current[TL_PATH_MAX];
    enum tl_status st = name_in(old, data, TL_REPLACE_OLD, why);

    if (st == TL_OK)
        st = name_in(ready, data, TL_REPLACE_READY, why);
    if (st == TL_OK)
        st = name_in(current, data, "/CURRENT", why);
    if (st != TL_OK || !is_link(old) || is_link(data))
        return st;
    if (!tl_file_exists(current)) /* what has the name is empty: made by this start */
        st = rmdir(data) == 0 || errno == ENOENT
                 ? TL_OK
                 : tl_why_errno(why, TL_ERR_IO, "cannot remove \"%s\"", data);
    else
        st = tl_file_rename(data, ready, why);
    return st == TL_OK ? tl_file_rename(old, data, why) : st;
}
