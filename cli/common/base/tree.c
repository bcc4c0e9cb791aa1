/* Takes paths apart, lists folders, and deletes one with all that is below it. */
#include "tree.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum tl_status tl_path_whole(char out[TL_PATH_MAX], const char *path, struct tl_why *why)
{
    char here[TL_PATH_MAX] = "/";

    if (path[0] != '/' && getcwd(here, sizeof here) == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot find the current directory");
    return tl_path_join(out, TL_PATH_MAX, here, path + strspn(path, "/"))
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
}

/* NOLINTNEXTLINE(misc-no-recursion): a member's directory is four levels deep */
static void remove_below(const char *dir, uint32_t levels)
{
    char path[TL_PATH_MAX];
    struct stat info;

    TL_EACH_FILE (file, dir, NULL, NULL) {
        if (!tl_path_join(path, sizeof path, dir, file.name) || lstat(path, &info) != 0)
            continue;
        if (S_ISDIR(info.st_mode) && levels > 0)
            remove_below(path, levels - 1u);
        else
            (void)unlink(path);
    }
    (void)rmdir(dir);
}

void tl_tree_remove(const char *dir)
{
    remove_below(dir, 6);
}

const char *tl_file_name(const char *path)
{
    return path + tl_folder_len(path);
}

int tl_folder_len(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? (int)(slash - path) + 1 : 0;
}

static int is_inside(const struct dirent *entry)
{
    return strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
}

struct tl_folder_walk tl_folder_begin(const char *folder, bool may_lack, enum tl_status *status,
                                      struct tl_why *why)
{
    struct tl_folder_walk walk = {.status = status};

    if (status != NULL && *status != TL_OK)
        return walk;
    walk.count = scandir(folder, &walk.entries, is_inside, alphasort);
    if (walk.count < 0 && status != NULL && !(may_lack && errno == ENOENT))
        *status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", folder);
    return walk;
}

bool tl_folder_next(struct tl_folder_walk *walk)
{
    if (walk->next >= walk->count || (walk->status != NULL && *walk->status != TL_OK))
        return false;
    walk->name = walk->entries[walk->next++]->d_name;
    return true;
}

void tl_folder_end(struct tl_folder_walk *walk)
{
    for (int i = 0; i < walk->count; i++)
        free(walk->entries[i]);
    free((void *)walk->entries);
}
