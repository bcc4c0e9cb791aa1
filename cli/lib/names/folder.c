/* Finds the folder of a member's books, by the XDG base directories. */
#include "folder.h"

#include <stdio.h>
#include <stdlib.h>

enum tl_status tl_book_folder(char out[TL_PATH_MAX], struct tl_why *why)
{
    const char *data = getenv("XDG_DATA_HOME");
    const char *home = getenv("HOME");
    int len = -1;

    if (data != NULL && data[0] == '/') /* the standard: a relative one is none */
        len = snprintf(out, TL_PATH_MAX, "%s/tallystick", data);
    else if (home != NULL && home[0] == '/')
        len = snprintf(out, TL_PATH_MAX, "%s/.local/share/tallystick", home);
    if (len < 0)
        return tl_why_set(why, TL_ERR_USAGE, "there is no folder for it: HOME is not set");
    if (len >= (int)TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of its folder is too long");
    return tl_dir_make(out, TL_FILE_SECRET, why);
}
