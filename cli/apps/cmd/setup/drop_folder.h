/* drop_folder.h -- the folders into which people and programs drop files for the routine.
 *
 * The owner's group can enter the top one and write to those below it. */
#ifndef TL_DROP_FOLDER_H
#define TL_DROP_FOLDER_H

#include "tl/why.h"

/* Both leave a folder that exists as it is. */
TL_MUST_USE enum tl_status tl_drop_folders_make(const char *top, struct tl_why *why);
/* The folder for the files of one mapping: TOP/import/NAME. */
TL_MUST_USE enum tl_status tl_drop_import_make(const char *top, const char *name,
                                               struct tl_why *why);

#endif
