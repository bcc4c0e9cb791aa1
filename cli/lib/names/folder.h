/* folder.h -- where a member's books and names lie: $XDG_DATA_HOME/tallystick, or
 * ~/.local/share/tallystick. */
#ifndef TL_BOOK_FOLDER_H
#define TL_BOOK_FOLDER_H

#include "tl/file.h"

/* tl_book_folder gives it, and makes it, for its owner alone. */
TL_MUST_USE enum tl_status tl_book_folder(char out[TL_PATH_MAX], struct tl_why *why);

#endif
