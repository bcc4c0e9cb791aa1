/* checkpointer.h -- copies SQLite's write-ahead log into the file.
 *
 * It replaces the connection's automatic checkpoints.  Like theirs, its failures are not reported:
 * the log keeps every commit, and a later checkpoint tries again.  The thread that has the
 * connection calls these, outside a statement. */
#ifndef TL_DB_CHECKPOINTER_H
#define TL_DB_CHECKPOINTER_H

#include <stdbool.h>

struct sqlite3;
struct tl_checkpointer;

/* The connection must outlive the result. */
struct tl_checkpointer *tl_checkpointer_new(struct sqlite3 *handle);
/* Whether a thread does the copying while the writer goes on.  When that ends, only the next commit
 * waits for the thread.  NULL does nothing, here and below. */
void tl_checkpointer_behind(struct tl_checkpointer *checkpointer, bool behind);
/* Just before the connection is closed. */
void tl_checkpointer_free(struct tl_checkpointer *checkpointer);

#endif
