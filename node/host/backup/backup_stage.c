/* Links, and a sealed copy of the vault's keys.  See tl/backup_stage.h. */
#define _XOPEN_SOURCE 700 /* nftw */
#include "tl/backup_stage.h"

#include "tl/backup_file.h"
#include "tl/store_rocksdb.h"

#include <dirent.h>
#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define OPEN_DIRS 8

static enum tl_status join(char out[TL_PATH_MAX], const char *dir, const char *name,
                           struct tl_why *why)
{
    return tl_path_join(out, TL_PATH_MAX, dir, name)
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
}

/* ---- removing ---- */

static int drop(const char *path, const struct stat *info, int kind, struct FTW *at)
{
    (void)info;
    (void)kind;
    (void)at;
    return remove(path);
}

/* An interrupted backup by root under 0.2.0 left a stage that only root can empty.  The owner of
 * the directory above can still rename it. */
static bool move_aside(const char *path)
{
    char aside[TL_PATH_MAX];
    uint32_t salt;

    tl_random(&salt, sizeof salt);
    return snprintf(aside, sizeof aside, "%s.stale-%08x", path, salt) < (int)sizeof aside &&
           rename(path, aside) == 0;
}

static enum tl_status drop_stage(const char *dir, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = join(path, dir, TL_BACKUP_STAGE, why);

    if (status != TL_OK || !tl_file_exists(path))
        return status;
    if (nftw(path, drop, OPEN_DIRS, FTW_DEPTH | FTW_PHYS) == 0)
        return TL_OK;
    status = tl_why_errno(why, TL_ERR_IO, "cannot remove \"%s\"", path);
    return move_aside(path) ? TL_OK : status;
}

enum tl_status tl_backup_unstage(const struct tl_backup_places *places, struct tl_why *why)
{
    const enum tl_status status = drop_stage(places->data, why);

    return status != TL_OK || places->vault[0] == '\0' ? status : drop_stage(places->vault, why);
}

/* ---- the vault ---- */

/* What is there already is the same, since a blob never changes; what has gone since its name was
 * read is gone from the vault. */
static enum tl_status link_one(const char *from, const char *to, const char *name,
                               struct tl_why *why)
{
    char source[TL_PATH_MAX];
    char target[TL_PATH_MAX];
    enum tl_status status = join(source, from, name, why);

    if (status == TL_OK)
        status = join(target, to, name, why);
    if (status != TL_OK || link(source, target) == 0 || errno == EEXIST || errno == ENOENT)
        return status;
    return tl_why_errno(why, TL_ERR_IO, "cannot link \"%s\" to \"%s\"", source, target);
}

/* The files of a directory whose names begin so. */
static enum tl_status link_all(const char *from, const char *to, const char *begin,
                               struct tl_why *why)
{
    DIR *dir = opendir(from);
    const struct dirent *entry;
    enum tl_status status;

    if (dir == NULL)
        return errno == ENOENT ? TL_OK : tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", from);
    status = tl_dir_make(to, TL_FILE_SECRET, why);
    while (status == TL_OK && (entry = readdir(dir)) != NULL) { /* NOLINT: its own stream */
        if (entry->d_name[0] != '.' && strncmp(entry->d_name, begin, strlen(begin)) == 0)
            status = link_one(from, to, entry->d_name, why);
    }
    (void)closedir(dir);
    return status;
}

static enum tl_status link_blobs(const char *vault, const char *stage, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (unsigned i = 0; i < 256 && status == TL_OK; i++) {
        char name[16];
        char from[TL_PATH_MAX];
        char to[TL_PATH_MAX];

        (void)snprintf(name, sizeof name, "blobs/%02x", i);
        status = join(from, vault, name, why);
        if (status == TL_OK)
            status = join(to, stage, name, why);
        if (status == TL_OK)
            status = link_all(from, to, "", why);
    }
    return status;
}

static enum tl_status seal_keys(const char *keys, const char *stage, const struct tl_pubkey *to,
                                struct tl_why *why)
{
    struct tl_backup_writer *writer = NULL;
    char from[TL_PATH_MAX];
    char path[TL_PATH_MAX];
    uint64_t bytes;
    enum tl_status status = join(from, keys, TL_BACKUP_KEYS, why);

    if (status == TL_OK)
        status = join(path, stage, TL_BACKUP_KEYS, why);
    if (status == TL_OK)
        status = tl_backup_create(&writer, path, to, NULL, why);
    if (status == TL_OK)
        status = tl_backup_add(writer, TL_BACKUP_KEYS, from, why);
    if (status == TL_OK)
        return tl_backup_finish(writer, &bytes, why);
    tl_backup_drop(writer);
    return status;
}

static enum tl_status stage_vault(const struct tl_backup_places *places, const struct tl_pubkey *to,
                                  struct tl_why *why)
{
    char stage[TL_PATH_MAX];
    enum tl_status status = join(stage, places->vault, TL_BACKUP_STAGE, why);

    if (status == TL_OK)
        status = link_all(places->vault, stage, "reads.log", why);
    if (status == TL_OK)
        status = link_blobs(places->vault, stage, why);
    return status == TL_OK ? seal_keys(places->vault_keys, stage, to, why) : status;
}

enum tl_status tl_backup_prepare(const struct tl_backup_places *places, struct tl_why *why)
{
    char stage[TL_PATH_MAX];
    enum tl_status status = tl_backup_unstage(places, why);

    if (status != TL_OK || places->vault[0] == '\0')
        return status;
    status = join(stage, places->vault, TL_BACKUP_STAGE, why);
    return status == TL_OK ? link_blobs(places->vault, stage, why) : status;
}

enum tl_status tl_backup_stage(const struct tl_backup_places *places, struct tl_store *store,
                               const struct tl_pubkey *to, struct tl_why *why)
{
    char ledger[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (store != NULL)
        status = join(ledger, places->data, TL_BACKUP_STAGE, why);
    if (status == TL_OK && store != NULL)
        status = tl_store_rocksdb_copy(store, ledger, why);
    return status == TL_OK && places->vault[0] != '\0' ? stage_vault(places, to, why) : status;
}
