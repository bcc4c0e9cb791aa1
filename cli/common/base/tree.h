/* tree.h -- directories a command makes: their whole names, and taking them away again. */
#ifndef TL_TREE_H
#define TL_TREE_H

#include "tl/file.h"

/* tl_path_whole writes `path` as it is from the root on, whether anything is there or not. */
TL_MUST_USE enum tl_status tl_path_whole(char out[TL_PATH_MAX], const char *path,
                                         struct tl_why *why);

/* tl_tree_remove deletes a directory of our own making with what is below it, at most seven
 * levels; links are not followed. */
void tl_tree_remove(const char *dir);

#endif
