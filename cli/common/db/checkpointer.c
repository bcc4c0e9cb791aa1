/* Runs a checkpoint after a commit: at once, or on a thread with connections of its own. */
#include "private.h"

#include "base/mem.h"

#include <pthread.h>
#include <sqlite3.h>
#include <stdatomic.h>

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
    int pages;  /* in the log after the last commit */
    bool behind;
};

/* The caller closes *out, also after a failure. */
static bool open_with(sqlite3 **out, const char *path, const char *sql)
{
    return sqlite3_open_v2(path, out, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL) ==
               SQLITE_OK &&
           sqlite3_exec(*out, sql, NULL, NULL, NULL) == SQLITE_OK;
}

/* SQLite before 3.51.3 can lose pages if a writer reuses the log just as a checkpoint begins.  An
 * open read excludes that: it prevents the reuse, or the checkpoint if all is copied already.
 * Returns how many pages of the log are copied now. */
static int checkpoint(sqlite3 *handle, const char *path)
{
    sqlite3 *reader = NULL;
    int copied = 0;

    if (open_with(&reader, path, "BEGIN; PRAGMA schema_version"))
        (void)sqlite3_wal_checkpoint_v2(handle, "main", SQLITE_CHECKPOINT_PASSIVE, NULL, &copied);
    (void)sqlite3_close(reader);
    return copied;
}

static void *copy_log(void *context)
{
    struct tl_checkpointer *c = context;
    sqlite3 *copier = NULL;

    /* A connection opens the log with its first read. */
    if (open_with(&copier, c->path, "PRAGMA schema_version"))
        c->copied = checkpoint(copier, c->path);
    (void)sqlite3_close(copier);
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

    (void)name;
    c->pages = pages;
    if (c->behind && c->started && !c->done && pages < LOG_PAGES_MAX)
        return SQLITE_OK;
    join(c);
    if (pages < c->copied)
        c->copied = 0;
    if (pages >= (c->behind ? LOG_PAGES_MAX : USUAL_PAGES) ||
        (pages - c->copied >= WORTH_PAGES && !start(c))) {
        (void)checkpoint(handle, c->path);
        c->copied = c->pages = 0;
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

/* The rest of a large log is copied, so that the next write shrinks it. */
void tl_checkpointer_behind(struct tl_checkpointer *checkpointer, bool behind)
{
    if (checkpointer == NULL)
        return;
    if (checkpointer->behind && !behind && checkpointer->pages >= WORTH_PAGES &&
        (!checkpointer->started || checkpointer->done)) {
        join(checkpointer);
        (void)start(checkpointer);
    }
    checkpointer->behind = behind;
}

void tl_checkpointer_free(struct tl_checkpointer *checkpointer)
{
    if (checkpointer == NULL)
        return;
    join(checkpointer);
    (void)sqlite3_wal_hook(checkpointer->handle, NULL, NULL);
    tl_mem_free(checkpointer);
}
