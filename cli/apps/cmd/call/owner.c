/* Root becomes the owner of a member's directory, and root again. */
#define _DEFAULT_SOURCE /* setgroups, syscall */

#include "owner.h"

#include "base/path.h"
#include "base/tree.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/file.h"

#include <grp.h>
#include <libgen.h>
#include <linux/capability.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

void tl_owner_system(struct tl_owner *owner)
{
    const struct passwd *user = geteuid() == 0 ? getpwnam(TL_SYSTEM_USER) : NULL;

    *owner = (struct tl_owner){.other = false};
    if (user != NULL && user->pw_uid != 0)
        *owner = (struct tl_owner){true, user->pw_uid, user->pw_gid};
}

void tl_owner_of(struct tl_owner *owner, const char *path)
{
    struct stat info;

    *owner = (struct tl_owner){.other = false};
    if (geteuid() == 0 && stat(path, &info) == 0 && info.st_uid != 0)
        *owner = (struct tl_owner){true, info.st_uid, info.st_gid};
}

void tl_owner_of_new(struct tl_owner *owner, const char *dir)
{
    char path[TL_PATH_MAX];
    char *above = path;

    tl_owner_of(owner, dir);
    if (owner->other)
        return;
    if (tl_file_exists(dir)) {
        if (tl_path_join(path, sizeof path, dir, ".."))
            tl_owner_of(owner, path);
        return;
    }
    if (!TL_FITS(path, "%s", dir))
        return;
    do
        above = dirname(above);
    while (!tl_file_exists(above) && strlen(above) > 1);
    tl_owner_of(owner, above);
}

/* All of the owner's groups: files of the records may belong to a clerk, or to the portal. */
static bool groups_take(const struct tl_owner *owner)
{
    const struct passwd *user = getpwuid(owner->user);

    return (user != NULL ? initgroups(user->pw_name, owner->group) : setgroups(1, &owner->group)) ==
           0;
}

enum tl_status tl_owner_begin(const struct tl_owner *owner, struct tl_why *why)
{
    if (!owner->other)
        return TL_OK;
    if (!groups_take(owner) || setegid(owner->group) != 0 || seteuid(owner->user) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot work as user %ld", (long)owner->user);
    return TL_OK;
}

/* Changing the effective user clears the effective capabilities; this takes one of them back. */
enum tl_status tl_owner_begin_making(const struct tl_owner *owner, struct tl_why *why)
{
    struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
    struct __user_cap_data_struct caps[_LINUX_CAPABILITY_U32S_3] = {{0}};
    const enum tl_status status = tl_owner_begin(owner, why);

    if (status != TL_OK || !owner->other)
        return status;
    if (syscall(SYS_capget, &header, caps) == 0) {
        caps[0].effective |= caps[0].permitted & (1u << CAP_DAC_OVERRIDE);
        if (syscall(SYS_capset, &header, caps) == 0)
            return TL_OK;
    }
    return tl_why_errno(why, TL_ERR_IO, "cannot work as user %ld", (long)owner->user);
}

void tl_owner_end(const struct tl_owner *owner)
{
    gid_t group = getgid();

    if (owner->other)
        TL_CHECK(seteuid(getuid()) == 0 && setegid(group) == 0 && setgroups(1, &group) == 0);
}

enum tl_status tl_owner_follow(const char *dir, struct tl_why *why)
{
    struct tl_owner owner;

    if (!tl_file_exists(dir)) {
        tl_owner_of_new(&owner, dir);
        return tl_owner_begin_making(&owner, why);
    }
    tl_owner_of(&owner, dir);
    return tl_owner_begin(&owner, why);
}

/* What is below first: nobody else gets in while root still has the directory itself. */
/* NOLINTNEXTLINE(misc-no-recursion): a member's directory is four levels deep */
static bool give(const char *path, const struct tl_owner *owner, uint32_t levels)
{
    struct stat info;
    char below[TL_PATH_MAX];
    bool good = lstat(path, &info) == 0;

    if (good && S_ISDIR(info.st_mode) && levels > 0)
        TL_EACH_FILE (file, path, NULL, NULL)
            good = good && tl_path_join(below, sizeof below, path, file.name) &&
                   give(below, owner, levels - 1u);
    return good && lchown(path, owner->user, owner->group) == 0;
}

enum tl_status tl_owner_give(const char *dir, struct tl_why *why)
{
    struct tl_owner owner;

    tl_owner_of(&owner, dir);
    if (owner.other)
        return TL_OK;
    TL_PATH(above, dir, "..");
    tl_owner_of(&owner, above);
    if (owner.other && !give(dir, &owner, 6))
        return tl_why_errno(why, TL_ERR_IO, "cannot give \"%s\" to user %ld", dir,
                            (long)owner.user);
    return TL_OK;
}
