/* After a large commit, a thread with connections of its own runs the checkpoint. */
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
    int copied; /* pages of the log, as last known; the thread's while it runs */
    bool large; /* the log has reached WORTH_PAGES */
};

/* The caller closes *out, also after a failure. */
static bool open_with(sqlite3 **out, const char *path, const char *sql)
{
    return sqlite3_open_v2(path, out, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL) ==
               SQLITE_OK &&
           sqlite3_exec(*out, sql, NULL, NULL, NULL) == SQLITE_OK;
}

/* SQLite before 3.51.3 can lose pages if a writer reuses the log just as a checkpoint begins.  An
 * open read excludes that: it prevents the reuse, or the checkpoint if all is copied already. */
static void *copy_log(void *context)
{
    struct tl_checkpointer *c = context;
    sqlite3 *reader = NULL;
    sqlite3 *copier = NULL;

    /* A connection opens the log with its first read. */
    if (open_with(&reader, c->path, "BEGIN; PRAGMA schema_version") &&
        open_with(&copier, c->path, "PRAGMA schema_version"))
        (void)sqlite3_wal_checkpoint_v2(copier, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, &c->copied);
    (void)sqlite3_close(copier);
    (void)sqlite3_close(reader);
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

static int committed(void *context, sqlite3 *handle, const char *name, int pages)
{
    struct tl_checkpointer *c = context;

    c->large = c->large || pages >= WORTH_PAGES;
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
    if (checkpointer->large) /* so that the next write shrinks it */
        (void)sqlite3_wal_checkpoint(checkpointer->handle, NULL);
    (void)sqlite3_wal_autocheckpoint(checkpointer->handle, USUAL_PAGES);
    tl_mem_free(checkpointer);
}
