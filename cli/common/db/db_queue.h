/* db_queue.h -- statements that a second thread runs while their caller goes on.
 *
 * The result is that of running them in order, although rows are joined (db_bundle.h).
 * One thread calls these functions.  `run` is called on that one or on the queue's own, never on
 * both at once, and not after tl_db_queue_drain until the next tl_db_queue_add.  The queue knows no
 * failures: `run` keeps its own, for the caller to read after a drain. */
#ifndef TL_BOOK_DB_QUEUE_H
#define TL_BOOK_DB_QUEUE_H

#include "db_inside.h"

struct tl_db_queue;
typedef void tl_db_queue_run(void *host, const struct tl_db_question *question);

/* NULL: no thread could be started. */
struct tl_db_queue *tl_db_queue_new(tl_db_queue_run *run, void *host);
/* tl_db_queue_add copies the statement and its values.  It waits while 8 MiB are queued. */
void tl_db_queue_add(struct tl_db_queue *queue, const struct tl_db_question *question);
/* tl_db_queue_drain returns when all statements have run. */
void tl_db_queue_drain(struct tl_db_queue *queue);
/* tl_db_queue_free drains it first.  It takes NULL too. */
void tl_db_queue_free(struct tl_db_queue *queue);

#endif
