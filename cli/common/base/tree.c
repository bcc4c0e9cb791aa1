/* Whole names of directories, and deleting one with all that is below it. */
#include "tree.h"

#include <dirent.h>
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
    DIR *open_dir = opendir(dir);
    const struct dirent *item;
    char path[TL_PATH_MAX];
    struct stat info;

    if (open_dir == NULL)
        return;
    while ((item = readdir(open_dir)) != NULL) {
        if (strcmp(item->d_name, ".") == 0 || strcmp(item->d_name, "..") == 0 ||
            !tl_path_join(path, sizeof path, dir, item->d_name) || lstat(path, &info) != 0)
            continue;
        if (S_ISDIR(info.st_mode) && levels > 0)
            remove_below(path, levels - 1u);
        else
            (void)unlink(path);
    }
    (void)closedir(open_dir);
    (void)rmdir(dir);
}

void tl_tree_remove(const char *dir)
{
    remove_below(dir, 6);
}
