/* checkpointer.h -- copies SQLite's write-ahead log into the file while the writer goes on.
 *
 * It replaces the connection's automatic checkpoints.  Like theirs, its failures are not reported:
 * the log keeps every commit, and a later checkpoint tries again.  The thread that has the
 * connection calls these, outside a statement. */
#ifndef TL_DB_CHECKPOINTER_H
#define TL_DB_CHECKPOINTER_H

struct sqlite3;
struct tl_checkpointer;

/* The connection must outlive the result. */
struct tl_checkpointer *tl_checkpointer_new(struct sqlite3 *handle);
/* Copies the rest of a large log, and restores the automatic checkpoints.  NULL does nothing. */
void tl_checkpointer_free(struct tl_checkpointer *checkpointer);

#endif
