/* tree.h -- paths and folders: their parts, their files, and deleting them. */
#ifndef TL_TREE_H
#define TL_TREE_H

#include "tl/file.h"

/* What follows the last slash, or all of a path without one. */
const char *tl_file_name(const char *path);
/* The length of what precedes that, with the slash.  So "%.*sNAME" is the path of a file beside it.
 */
int tl_folder_len(const char *path);

/* These loop over a folder's entries in the order of their names, without "." and "..":
 *
 *     TL_EACH_FILE (file, folder, &status, why)
 *         status = take(folder, file.name, why);
 *
 * The loop runs while `status` is TL_OK, and sets TL_ERR_IO if the folder cannot be read.  With
 * NULL for it, such a folder counts as empty.  For TL_EACH_FILE_IF_ANY, so does one that is not
 * there. The body may break, return, and change the folder. */
#define TL_EACH_FILE(file, folder, ...)        TL_FILES(file, folder, false, __VA_ARGS__)
#define TL_EACH_FILE_IF_ANY(file, folder, ...) TL_FILES(file, folder, true, __VA_ARGS__)
#define TL_FILES(file, ...)                                                                        \
    for (struct tl_folder_walk file                                                                \
         __attribute__((cleanup(tl_folder_end))) = tl_folder_begin(__VA_ARGS__);                   \
         tl_folder_next(&(file));)
struct tl_folder_walk {
    const char *name;
    const enum tl_status *status;
    struct dirent **entries;
    int count;
    int next;
};
struct tl_folder_walk tl_folder_begin(const char *folder, bool may_lack, enum tl_status *status,
                                      struct tl_why *why);
bool tl_folder_next(struct tl_folder_walk *walk);
void tl_folder_end(struct tl_folder_walk *walk);

/* tl_path_whole writes `path` as it is from the root on, whether anything is there or not. */
TL_MUST_USE enum tl_status tl_path_whole(char out[TL_PATH_MAX], const char *path,
                                         struct tl_why *why);

/* tl_tree_remove deletes a directory of our own making with what is below it, at most seven
 * levels; links are not followed. */
void tl_tree_remove(const char *dir);

#endif
