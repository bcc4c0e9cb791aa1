/* private.h -- what only the files of apps/cmd/call share. */
#ifndef TL_CMD_CALL_PRIVATE_H
#define TL_CMD_CALL_PRIVATE_H

#include "tl/result.h"

/* screen.c: how wide people read, and talk that fits there. */

/* tl_screen_width is COLUMNS, or the width of the terminal at `fd`; SIZE_MAX: a file or pipe. */
size_t tl_screen_width(int fd);
/* tl_screen_say prints `lead` and a text on stderr, which goes on below itself.  Words stay whole,
 * so that a path or a hash can be copied. */
void tl_screen_say(const char *lead, const char *text);

/* ---- table.c ----
 * The writer for people at a terminal (tl/result.h).
 *
 * A list becomes a table that fits the screen (grid.h), and a record becomes pairs of heading and
 * value.  Characters that act on a terminal are written out (base/shown.h). */

/* It writes to standard output.  Column widths are known only after the last row, so a long list
 * waits in a nameless file in `temp_dir`; with NULL it waits in memory. */
struct tl_sink *tl_sink_table(const char *temp_dir);

/* People then read a guest's name in place of its id, if *ws has its records open. */
struct tl_workspace;
void tl_sink_table_names(struct tl_sink *table, struct tl_workspace *const *ws);

#endif
