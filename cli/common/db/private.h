/* private.h -- what only the files of common/db share. */
#ifndef TL_COMMON_DB_PRIVATE_H
#define TL_COMMON_DB_PRIVATE_H

#include "db.h"
#include "db_watch.h"

#include "tl/why.h"

/* db shared: what a library behind db.h gives. */

/* For a transaction that holds locks: the server ends it half a minute after our machine is gone.
 */
#define TL_DB_NOTICE_DEATH                                                                         \
    "SET LOCAL tcp_keepalives_idle = 15; SET LOCAL tcp_keepalives_interval = 5;"                   \
    "SET LOCAL tcp_keepalives_count = 3;"

struct tl_db_question {
    const char *sql;
    const struct tl_cell *cells;
    size_t count;
    bool few; /* rows in the answer */
};

/* A loop over rows.  Each library's own struct begins with it. */
struct tl_db_cursor {
    struct tl_db_row row; /* first, so that callers need only this */
    struct tl_db *db;
    bool only_first;
    bool begun;
    const char *name[TL_DB_COLUMNS_MAX];
    struct tl_cell cell[TL_DB_COLUMNS_MAX];
};

enum tl_db_room { TL_DB_LITTLE, TL_DB_SORTING, TL_DB_ROOMY, TL_DB_MUCH };

/* After a failure only close, finish, rollback and room are called. */
struct tl_db_library {
    void (*script)(struct tl_db *db, const char *sql);
    void (*put)(struct tl_db *db, const struct tl_db_question *question);
    int64_t (*run)(struct tl_db *db, const struct tl_db_question *question);
    struct tl_db_cursor *(*open)(struct tl_db *db,
                                 const struct tl_db_question *question); /* or NULL */
    bool (*next)(struct tl_db_cursor *cursor);   /* sets row.count, the names and the cells */
    void (*finish)(struct tl_db_cursor *cursor); /* frees it too */
    void (*close)(struct tl_db *db);             /* frees it too */
    void (*begin)(struct tl_db *db);             /* a transaction that no other one writes beside */
    void (*rollback)(struct tl_db *db);
    void (*reconnect)(struct tl_db *db); /* if the connection is lost; may be NULL */
    void (*make)(struct tl_db *db);      /* before the first table is there */
    void (*room)(struct tl_db *db, enum tl_db_room room); /* NULL: nothing to do */
    bool (*knows)(struct tl_db *db, const char *table);   /* without asking; may be NULL */
    /* Questions about what is there, tables and views: how many, a certain one, which views. */
    const char *how_many;
    const char *is_there;
    const char *views;
    const char *tables;
    const char *cascades; /* tables that change when rows of table ? go; NULL: none do */
    const char *keyless;  /* follows ALTER TABLE name; NULL: nothing to do */
    /* All rows of a table of another database at once; NULL: nothing is far away. */
    void (*fill)(struct tl_db *db, struct tl_db *from, const char *table);
};

struct tl_db {
    const struct tl_db_library *library;
    enum tl_status status; /* the first failure */
    struct tl_why why;
    struct tl_db_watch *watch;
    struct tl_db *replaced; /* closed with this one */
    bool durable;
};

/* tl_db_postgres_load loads libpq, once; it must succeed before the other PostgreSQL functions. */
enum tl_status tl_db_postgres_load(struct tl_why *why);
/* *out is set also on failure, and then says why. */
void tl_db_open_sqlite(struct tl_db **out, const char *path); /* NULL: see db.h */
void tl_db_open_postgres(struct tl_db **out, const char *connection);
/* tl_db_postgres_title writes a connection string without what is secret in it. */
void tl_db_postgres_title(char *out, size_t cap, const char *connection);

/* ---- checkpointer.c ----
 * Copies SQLite's write-ahead log into the file.
 *
 * It replaces the connection's automatic checkpoints.  Like theirs, its failures are not reported:
 * the log keeps every commit, and a later checkpoint tries again.  The thread that has the
 * connection calls these, outside a statement. */

struct sqlite3;
struct tl_checkpointer;

/* The connection must outlive the result. */
struct tl_checkpointer *tl_checkpointer_new(struct sqlite3 *handle);
/* Whether a thread does the copying while the writer goes on.  When that ends, only the next commit
 * waits for the thread.  NULL does nothing, here and below. */
void tl_checkpointer_behind(struct tl_checkpointer *checkpointer, bool behind);
/* Just before the connection is closed. */
void tl_checkpointer_free(struct tl_checkpointer *checkpointer);

/* ---- db_bundle.c ----
 * Joins queued rows of a table into one INSERT, which SQLite runs much faster.
 *
 * Only an INSERT of one row of plain values waits for more.  It reads no other table, so rows of
 * different tables may pass each other.  A table's rows keep their order, and any other statement
 * comes after all that wait.  Keywords must be in capitals.  One thread at a time. */

/* The rows that wait for one statement. */
struct tl_db_bundle;

/* NULL: the statement is no such INSERT.  It borrows `sql`. */
struct tl_db_bundle *tl_db_bundle_new(const char *sql);
/* No row may wait in it.  It takes NULL too. */
void tl_db_bundle_free(struct tl_db_bundle *bundle);

/* The caller sets `run` and `host` in one that is zeroed. */
struct tl_db_bundles {
    void (*run)(void *host, const struct tl_db_question *question);
    void *host;
    struct tl_db_bundle *waiting;
};
/* tl_db_bundles_put runs the statement now, or by the next flush.  The bytes of its values must
 * live until then.  `bundle` is what tl_db_bundle_new gave for its text. */
void tl_db_bundles_put(struct tl_db_bundles *all, struct tl_db_bundle *bundle,
                       const struct tl_db_question *question);
void tl_db_bundles_flush(struct tl_db_bundles *all);

/* ---- db_postgres_text.c ----
 * Statements and rows as PostgreSQL reads them.
 *
 * No connection and no failure; any thread.  The caller frees each text with tl_mem_free. */

/* tl_pg_sql gives `before` as it is, then `sql` with PostgreSQL's types, `?` as $1, $2 and so on,
 * and the word OUR_SCHEMA as `schema`, a literal. */
char *tl_pg_sql(const char *schema, const char *before, const char *sql);
char *tl_pg_literal(const char *name);

/* A line of COPY's text format; begin with zeros. */
struct tl_pg_line {
    char *text;
    size_t len;
    size_t cap;
};
void tl_pg_line_set(struct tl_pg_line *line, const struct tl_db_row *row);

/* ---- db_queue.c ----
 * Statements that a second thread runs while their caller goes on.
 *
 * The result is that of running them in order, although rows are joined (db_bundle.h).
 * One thread calls these functions.  `run` is called on that one or on the queue's own, never on
 * both at once, and not after tl_db_queue_drain until the next tl_db_queue_add.  The queue knows no
 * failures: `run` keeps its own, for the caller to read after a drain. */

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

/* ---- db_schema_name.c ----
 * Which PostgreSQL schema a connection's `options` name.
 *
 * The client reads search_path itself and does not send it: a transaction pooler refuses or drops
 * startup options.  Pure; any thread. */

/* The server cuts names at 63 bytes. */
#define TL_DB_SCHEMA_MAX 256u

/* tl_db_schema_take removes search_path from `options` and writes its first name to `schema`, which
 * stays as it is if there is none.  TL_ERR_USAGE: the name is malformed or too long. */
TL_MUST_USE enum tl_status tl_db_schema_take(char *options, char schema[TL_DB_SCHEMA_MAX],
                                             struct tl_why *why);

/* ---- page_pool.c ----
 * Memory for the pages in SQLite's large caches.
 *
 * Those are read at random, so the pool has huge pages (tl/pages.h), which the C library's heap
 * lacks.  It lends memory only while somebody has joined it.  There is one for the process, as
 * SQLite has one allocator.  Thread safe. */

void tl_page_pool_join(void);
/* tl_page_pool_leave also returns unused memory to the system.  What is lent stays valid. */
void tl_page_pool_leave(void);

/* NULL: that is not the size of a cached page, or the pool has nothing to lend. */
void *tl_page_pool_take(size_t bytes);
/* 0: that memory is not the pool's. */
size_t tl_page_pool_size(const void *memory);
void tl_page_pool_give(void *memory);

/* sqlite_start.c: sets SQLite up once for the process. */

/* Any thread calls it before it opens a database.  Afterward SQLite reads and writes its files
 * ahead in long jobs. */
void tl_sqlite_start(void);

#endif
