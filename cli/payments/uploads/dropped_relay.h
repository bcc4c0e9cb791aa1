/* dropped_relay.h -- dropped files for a server that cannot open the routine's folder (ADR 135).
 *
 * The routine lists them in the records, and does what a signed task asks.  A file's content is in
 * the records only on its way.  tl/dropped.h has the errors.  Call these outside a transaction. */
#ifndef TL_UPLOADS_DROPPED_RELAY_H
#define TL_UPLOADS_DROPPED_RELAY_H

#include "office_settings/changes.h"

#include "tl/dropped.h"

/* ---- the server ---- */

/* Adds the routine's files to the array, but for keys that it has. */
TL_MUST_USE enum tl_status tl_dropped_relay_files(struct tl_workspace *ws, struct tl_json *files,
                                                  struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_relay_read(struct tl_workspace *ws, const char *key,
                                                 struct tl_json **about,
                                                 struct tl_file_bytes *content, struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_relay_close(struct tl_workspace *ws, const char *key,
                                                  const char *note, struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_relay_replace(struct tl_workspace *ws, const char *key,
                                                    struct tl_bytes content, struct tl_why *why);

/* ---- the routine, whose folder is `top` ---- */

TL_MUST_USE enum tl_status tl_dropped_relay_publish(struct tl_workspace *ws, const char *top,
                                                    struct tl_why *why);
/* Carries out one of the tasks TL_DROPPED_*_TASK, which tl_change_admit has admitted. */
TL_MUST_USE enum tl_status tl_dropped_relay_task(struct tl_workspace *ws, const char *top,
                                                 const struct tl_setting_change *task,
                                                 struct tl_why *why);

#endif
