/* dropped_folder.h -- the functions of tl/dropped.h, for a folder that this program can open. */
#ifndef TL_UPLOADS_DROPPED_FOLDER_H
#define TL_UPLOADS_DROPPED_FOLDER_H

#include "tl/dropped.h"

#define TL_DROPPED_KEY_TEXT 48u
#define TL_DROPPED_JOB      "files"

struct tl_dropped_folder {
    struct tl_workspace *ws;
    char top[TL_PATH_MAX]; /* empty without a folder */
};

TL_MUST_USE enum tl_status tl_dropped_folder_files(const struct tl_dropped_folder *folder,
                                                   struct tl_json **out, struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_folder_read(const struct tl_dropped_folder *folder,
                                                  const char *key, struct tl_json **about,
                                                  struct tl_file_bytes *content,
                                                  struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_folder_close(const struct tl_dropped_folder *folder,
                                                   const char *key, const char *note,
                                                   struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_folder_replace(const struct tl_dropped_folder *folder,
                                                     const char *key, struct tl_bytes content,
                                                     struct tl_why *why);

#endif
