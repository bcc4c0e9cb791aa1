/* path.h -- paths of any length.  The functions that open them refuse one that is too long. */
#ifndef TL_BASE_PATH_H
#define TL_BASE_PATH_H

#include "tl/basics.h"

/* Declares `const char *path`, the file `name` in the folder `dir`, until the end of its block. */
#define TL_PATH(path, dir, name) TL_TEXT(path, tl_ends_with(dir, "/") ? "%s%s" : "%s/%s", dir, name)

#endif
