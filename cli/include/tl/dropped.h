/* tl/dropped.h -- the files of the daily routine's folder that need a person.
 *
 * A file is named by a key, never by a path, and keeps its key when the routine moves it.  A key
 * that is not in the list gives TL_ERR_NOT_FOUND.  A member without a routine has no such files.
 * If this program cannot open the folder, the routine acts for it.  TL_ERR_TIMEOUT then means that
 * the request waits for the routine's next round.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_DROPPED_H
#define TL_DROPPED_H

#include "tl/file.h"
#include "tl/json.h"
#include "tl/workspace.h"

/* tl_dropped_files gives the caller an array of objects, those that hold messages first:
 *   key, name, group   the group is a source, account or mapping, or ""
 *   kind      import, list, bank, results, customers or stray
 *   state     failed or stray, which hold messages; or partly, if it is recorded but for some rows
 *   notice    of one that is partly recorded: its text among the routine's problems
 *   rows      [{case, number, name, line, reason}], each with what is known of it
 *   reasons   the command's other sentences
 * Rows and reasons may be personal data. */
TL_MUST_USE enum tl_status tl_dropped_files(struct tl_workspace *ws, struct tl_json **out,
                                            struct tl_why *why);
/* True if none of those `files` holds messages, but another does, such as one on a second machine.
 * `why` then says which. */
bool tl_dropped_out_of_reach(struct tl_workspace *ws, const struct tl_json *files,
                             struct tl_why *why);
/* Gives the caller that object, perhaps without rows and reasons, and the file's content. */
TL_MUST_USE enum tl_status tl_dropped_read(struct tl_workspace *ws, const char *key,
                                           struct tl_json **about, struct tl_file_bytes *content,
                                           struct tl_why *why);
/* Ends the file's notice and its hold on messages.  It then lies with the files that were taken,
 * and `note` says why. */
TL_MUST_USE enum tl_status tl_dropped_close(struct tl_workspace *ws, const char *key,
                                            const char *note, struct tl_why *why);
/* Drops a corrected file under the name of one that failed.  The routine's next round takes it. */
TL_MUST_USE enum tl_status tl_dropped_replace(struct tl_workspace *ws, const char *key,
                                              struct tl_bytes content, struct tl_why *why);

#endif
