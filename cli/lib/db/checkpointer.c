/* After a large commit, a thread with a connection of its own runs the checkpoint. */
#include "checkpointer.h"

#include "base/mem.h"

#include <pthread.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdbool.h>

#define USUAL_PAGES 1000 /* SQLite's default */
#define WORTH_PAGES 8192
/* SQLite reuses the log only if all of it is copied when a transaction begins.  So from this length
 * on, which is 2 GiB of a reporting database, the writer waits. */
#define LOG_PAGES_MAX 262144

struct tl_checkpointer {
    sqlite3 *handle;
    const char *path;
    pthread_t thread;
    bool started; /* and not joined yet */
    atomic_bool done;
    int copied; /* pages of the log; the thread's while it runs */
};

static void *copy_log(void *context)
{
    struct tl_checkpointer *c = context;
    sqlite3 *own = NULL;

    /* A connection opens the log with its first read. */
    if (sqlite3_open_v2(c->path, &own, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL) ==
            SQLITE_OK &&
        sqlite3_exec(own, "PRAGMA schema_version", NULL, NULL, NULL) == SQLITE_OK)
        (void)sqlite3_wal_checkpoint_v2(own, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, &c->copied);
    (void)sqlite3_close(own);
    c->done = true;
    return NULL;
}

static void join(struct tl_checkpointer *c)
{
    if (c->started)
        (void)pthread_join(c->thread, NULL);
    c->started = false;
}

static bool start(struct tl_checkpointer *c)
{
    c->done = false;
    c->started = pthread_create(&c->thread, NULL, copy_log, c) == 0;
    return c->started;
}

/* No thread starts on a log that is all copied: the writer is about to reuse that one, and
 * SQLite before 3.51.3 can lose pages if a checkpoint begins just then. */
static int committed(void *context, sqlite3 *handle, const char *name, int pages)
{
    struct tl_checkpointer *c = context;

    if (c->started && !c->done && pages < LOG_PAGES_MAX)
        return SQLITE_OK;
    join(c);
    if (pages < c->copied)
        c->copied = 0;
    if (pages >= LOG_PAGES_MAX || (pages - c->copied >= WORTH_PAGES && !start(c))) {
        (void)sqlite3_wal_checkpoint(handle, name);
        c->copied = 0;
    }
    return SQLITE_OK;
}

struct tl_checkpointer *tl_checkpointer_new(sqlite3 *handle)
{
    struct tl_checkpointer *c = tl_mem_new(1, sizeof *c);

    c->handle = handle;
    c->path = sqlite3_db_filename(handle, "main");
    (void)sqlite3_wal_hook(handle, committed, c);
    return c;
}

void tl_checkpointer_free(struct tl_checkpointer *checkpointer)
{
    if (checkpointer == NULL)
        return;
    join(checkpointer);
    (void)sqlite3_wal_autocheckpoint(checkpointer->handle, USUAL_PAGES);
    tl_mem_free(checkpointer);
}
