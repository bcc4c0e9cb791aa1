/* SQLite behind db.h. */
#include "private.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/pages.h"

#include <errno.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

/* For another program that is writing, to end its transaction. */
#define BUSY_MS 60000

/* Compiled statements that are kept; the one unused for longest gives way. */
#define STATEMENTS_MAX 256u

struct statement {
    const char *sql; /* the last caller's address, which is tried first */
    char *text;      /* and this copy */
    sqlite3_stmt *compiled;
    uint64_t used; /* `uses` when it last was; 0: the place is free */
};

struct sqlite {
    struct tl_db db; /* first: the two are one */
    sqlite3 *handle;
    struct statement statement[STATEMENTS_MAX];
    uint64_t uses;
    enum tl_db_room room;
    struct tl_db_queue *queue; /* with a large cache */
    bool queuing;              /* the queue has the handle and the statements */
    struct tl_db queued;       /* takes its failures meanwhile */
    unsigned walks;            /* visitors at work */
    struct tl_checkpointer *checkpointer;
};

/* ---- failing ---- */

static enum tl_status status_of(int code)
{
    switch (code & 0xff) {
    case SQLITE_NOMEM:
        return TL_ERR_NO_MEMORY;
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
        return TL_ERR_FULL;
    case SQLITE_NOTADB:
    case SQLITE_CORRUPT:
        return TL_ERR_CORRUPT;
    case SQLITE_ERROR: /* a statement that makes no sense */
        return TL_ERR_USAGE;
    default:
        return TL_ERR_STORE;
    }
}

static bool failed(struct sqlite *lite, int code)
{
    struct tl_db *db = lite->queuing ? &lite->queued : &lite->db;
    int cause;

    if (code == SQLITE_OK || code == SQLITE_DONE || code == SQLITE_ROW)
        return false;
    if (db->status != TL_OK)
        return true;
    /* SQLite's words are the same for a quota, a size limit and a broken disk. */
    cause = (code & 0xff) == SQLITE_IOERR ? sqlite3_system_errno(lite->handle) : 0;
    db->status = tl_why_set(&db->why, status_of(code), "%s%s%s", sqlite3_errmsg(lite->handle),
                            cause != 0 ? ": " : "", cause != 0 ? strerror(cause) : "");
    return true;
}

/* Takes the handle back from the queue.  False: the operation has failed. */
static bool catch_up(struct sqlite *lite)
{
    if (lite->queuing) {
        tl_db_queue_drain(lite->queue);
        if (lite->queued.status != TL_OK)
            tl_db_fail(&lite->db, lite->queued.status, "%s", lite->queued.why.text);
        lite->queued.status = TL_OK;
        lite->queuing = false;
    }
    return lite->db.status == TL_OK;
}

/* ---- statements ---- */

static void script(struct tl_db *db, const char *sql)
{
    struct sqlite *lite = (struct sqlite *)db;

    if (catch_up(lite))
        (void)failed(lite, sqlite3_exec(lite->handle, sql, NULL, NULL, NULL));
}

static void evict(struct statement *statement)
{
    (void)sqlite3_finalize(statement->compiled);
    tl_mem_free(statement->text);
    *statement = (struct statement){.sql = NULL};
}

/* A statement whose rows a visitor is reading is neither given out again nor evicted. */
static struct statement *place_for(struct sqlite *lite, const char *sql)
{
    struct statement *oldest = NULL;

    for (struct statement *at = lite->statement; at < lite->statement + STATEMENTS_MAX; at++)
        if (at->sql == sql && sqlite3_stmt_busy(at->compiled) == 0 && strcmp(at->text, sql) == 0)
            return at;
    for (struct statement *at = lite->statement; at < lite->statement + STATEMENTS_MAX; at++) {
        if (sqlite3_stmt_busy(at->compiled) != 0)
            continue;
        /* A text that is put together on the stack has another address for each caller. */
        if (at->text != NULL && strcmp(at->text, sql) == 0) {
            at->sql = sql;
            return at;
        }
        if (oldest == NULL || at->used < oldest->used)
            oldest = at;
    }
    TL_CHECK(oldest != NULL); /* visitors nest a few deep */
    evict(oldest);
    return oldest;
}

/* A failure ends the whole transaction (db.h).  Unless SQLite is told so, it copies each page that
 * a statement of several rows changes, to be able to undo that statement alone. */
static int prepare(const struct sqlite *lite, const char *sql, sqlite3_stmt **out)
{
    TL_SCOPED char *told = NULL;

    if (strncmp(sql, "INSERT INTO ", 12) == 0 || strncmp(sql, "UPDATE ", 7) == 0)
        told = tl_text_print("%.6s OR ROLLBACK%s", sql, sql + 6);
    return sqlite3_prepare_v3(lite->handle, told != NULL ? told : sql, -1,
                              SQLITE_PREPARE_PERSISTENT, out, NULL);
}

static sqlite3_stmt *compiled(struct sqlite *lite, const char *sql)
{
    struct statement *place = place_for(lite, sql);

    if (place->sql == NULL) {
        if (failed(lite, prepare(lite, sql, &place->compiled)))
            return NULL;
        place->sql = sql;
        place->text = tl_mem_copy(sql, strlen(sql));
    }
    place->used = ++lite->uses;
    return place->compiled;
}

static int bind(sqlite3_stmt *statement, int at, const struct tl_cell *cell)
{
    int len = (int)cell->bytes.len;

    if (cell->kind == TL_CELL_INT)
        return sqlite3_bind_int64(statement, at, cell->number);
    if (cell->kind == TL_CELL_TEXT)
        return sqlite3_bind_text(statement, at, len == 0 ? "" : (const char *)cell->bytes.ptr, len,
                                 SQLITE_STATIC);
    if (cell->kind == TL_CELL_BLOB)
        return sqlite3_bind_blob(statement, at, cell->bytes.ptr, len, SQLITE_STATIC);
    return sqlite3_bind_null(statement, at);
}

static sqlite3_stmt *begin(struct sqlite *lite, const struct tl_db_question *question)
{
    sqlite3_stmt *statement = compiled(lite, question->sql);

    for (size_t i = 0; statement != NULL && i < question->count; i++) {
        if (failed(lite, bind(statement, (int)i + 1, &question->cells[i])))
            return NULL;
    }
    return statement;
}

static void end(struct sqlite *lite, sqlite3_stmt *statement, int code)
{
    (void)failed(lite, code);
    (void)sqlite3_reset(statement);
    (void)sqlite3_clear_bindings(statement);
}

static int64_t run(struct tl_db *db, const struct tl_db_question *question)
{
    struct sqlite *lite = (struct sqlite *)db;
    sqlite3_stmt *statement = catch_up(lite) ? begin(lite, question) : NULL;

    if (statement == NULL)
        return 0;
    end(lite, statement, sqlite3_step(statement));
    return db->status == TL_OK ? sqlite3_changes(lite->handle) : 0;
}

static void run_queued(void *host, const struct tl_db_question *question)
{
    struct sqlite *lite = host;
    sqlite3_stmt *statement = lite->queued.status == TL_OK ? begin(lite, question) : NULL;

    if (statement != NULL)
        end(lite, statement, sqlite3_step(statement));
}

/* A visitor's walk needs the handle for its next row.  Outside a transaction, no COMMIT would wait
 * for the statement. */
static void put(struct tl_db *db, const struct tl_db_question *question)
{
    struct sqlite *lite = (struct sqlite *)db;

    if (!lite->queuing && lite->queue != NULL && lite->walks == 0 &&
        sqlite3_get_autocommit(lite->handle) == 0)
        lite->queuing = true;
    if (lite->queuing)
        tl_db_queue_add(lite->queue, question);
    else
        (void)run(db, question);
}

/* ---- rows ---- */

static struct tl_cell cell_of(sqlite3_stmt *statement, int at)
{
    int type = sqlite3_column_type(statement, at);

    if (type == SQLITE_NULL)
        return (struct tl_cell){.kind = TL_CELL_NONE};
    if (type == SQLITE_INTEGER)
        return tl_cell_int(sqlite3_column_int64(statement, at));
    /* SQLite gives an empty blob as NULL, and would store that pointer as no value. */
    if (type == SQLITE_BLOB && sqlite3_column_bytes(statement, at) == 0)
        return tl_cell_blob(tl_bytes("", 0));
    if (type == SQLITE_BLOB)
        return tl_cell_blob(tl_bytes(sqlite3_column_blob(statement, at),
                                     (size_t)sqlite3_column_bytes(statement, at)));
    return tl_cell_bytes(
        tl_bytes(sqlite3_column_text(statement, at), (size_t)sqlite3_column_bytes(statement, at)));
}

struct cursor {
    struct tl_db_cursor base;
    sqlite3_stmt *statement;
    int code; /* of the last step */
};

/* The first step keeps the statement from being evicted. */
static struct tl_db_cursor *open_rows(struct tl_db *db, const struct tl_db_question *question)
{
    struct sqlite *lite = (struct sqlite *)db;
    sqlite3_stmt *statement = catch_up(lite) ? begin(lite, question) : NULL;
    struct cursor *cursor;

    if (statement == NULL)
        return NULL;
    lite->walks++;
    cursor = tl_mem_new(1, sizeof *cursor);
    cursor->statement = statement;
    cursor->code = sqlite3_step(statement);
    return &cursor->base;
}

static bool next_row(struct tl_db_cursor *base)
{
    struct cursor *cursor = (struct cursor *)base;
    size_t count = (size_t)sqlite3_column_count(cursor->statement);

    if (base->begun && cursor->code == SQLITE_ROW)
        cursor->code = sqlite3_step(cursor->statement);
    if (cursor->code != SQLITE_ROW)
        return false;
    base->row.count = count = count < TL_DB_COLUMNS_MAX ? count : TL_DB_COLUMNS_MAX;
    for (size_t i = 0; i < count; i++) {
        if (!base->begun)
            base->name[i] = sqlite3_column_name(cursor->statement, (int)i);
        base->cell[i] = cell_of(cursor->statement, (int)i);
    }
    return true;
}

static void finish_rows(struct tl_db_cursor *base)
{
    struct cursor *cursor = (struct cursor *)base;
    struct sqlite *lite = (struct sqlite *)base->db;

    lite->walks--;
    end(lite, cursor->statement, cursor->code);
    tl_mem_free(cursor);
}

/* ---- transactions ---- */

/* Another number whenever another connection has committed. */
static int64_t commits_of_others(struct tl_db *db)
{
    return tl_db_number(db, "PRAGMA data_version", NULL, 0, 0);
}

/* SQLite keeps no queue: who makes a large book begins his next transaction before those who wait
 * have looked again.  They wait as long as he gets on. */
static void begin_writing(struct tl_db *db)
{
    struct sqlite *lite = (struct sqlite *)db;
    int64_t seen = commits_of_others(db); /* catches up with the queue */
    int code;

    while ((code = sqlite3_exec(lite->handle, "BEGIN IMMEDIATE", NULL, NULL, NULL)) ==
           SQLITE_BUSY) {
        int64_t now = commits_of_others(db);

        if (now == seen) {
            db->status = tl_why_set(&db->why, TL_ERR_FULL,
                                    "another program has locked it and is not making progress; "
                                    "stop that program and try again");
            return;
        }
        seen = now;
    }
    (void)failed(lite, code);
}

static void rollback(struct tl_db *db)
{
    struct sqlite *lite = (struct sqlite *)db;

    (void)catch_up(lite);
    if (sqlite3_get_autocommit(lite->handle) == 0)
        (void)failed(lite, sqlite3_exec(lite->handle, "ROLLBACK", NULL, NULL, NULL));
}

/* ---- writing much ---- */

/* Rows of a case lie all over its tables' indexes: without room for these, each page of them is
 * read and written again and again. */
static const char *const settings[] = {
    [TL_DB_LITTLE] = "PRAGMA cache_size = -2000; PRAGMA threads = 0; PRAGMA shrink_memory",
    [TL_DB_SORTING] = "PRAGMA cache_size = -2000; PRAGMA threads = 1; PRAGMA shrink_memory",
    [TL_DB_ROOMY] = "PRAGMA cache_size = -32768; PRAGMA threads = 1",
    [TL_DB_MUCH] = "PRAGMA cache_size = -262144; PRAGMA threads = 0"};

static bool has_large_cache(enum tl_db_room room)
{
    return room == TL_DB_ROOMY || room == TL_DB_MUCH;
}

static void set_room(struct tl_db *db, enum tl_db_room room)
{
    struct sqlite *lite = (struct sqlite *)db;

    (void)catch_up(lite);
    tl_db_queue_free(lite->queue);
    lite->queue = has_large_cache(room) ? tl_db_queue_new(run_queued, lite) : NULL;
    (void)failed(lite, sqlite3_exec(lite->handle, settings[room], NULL, NULL, NULL));
    if (has_large_cache(lite->room))
        tl_page_pool_leave();
    if (has_large_cache(room))
        tl_page_pool_join();
    /* Neither the pool nor another thread can use what a thread's heap has freed. */
    if (room == TL_DB_MUCH || lite->room == TL_DB_MUCH)
        tl_pages_trim_heap();
    tl_checkpointer_behind(lite->checkpointer, room == TL_DB_MUCH || room == TL_DB_SORTING);
    lite->room = room;
}

/* ---- opening ---- */

static void disconnect(struct sqlite *lite)
{
    tl_db_queue_free(lite->queue);
    tl_checkpointer_free(lite->checkpointer);
    for (size_t i = 0; i < STATEMENTS_MAX; i++)
        evict(&lite->statement[i]);
    (void)sqlite3_close(lite->handle);
    if (has_large_cache(lite->room))
        tl_page_pool_leave();
}

static void close_file(struct tl_db *db)
{
    disconnect((struct sqlite *)db);
    tl_mem_free(db);
}

static void make(struct tl_db *db)
{
    static const char wal[] = "PRAGMA journal_mode = WAL"; /* others read while it is written */
    sqlite3 *handle = ((struct sqlite *)db)->handle;

    /* SQLite does not wait for another program that makes the same change. */
    for (int i = 0; i < 100 && (sqlite3_exec(handle, wal, NULL, NULL, NULL) & 0xff) == SQLITE_BUSY;
         i++)
        (void)sqlite3_sleep(10);
    script(db, wal);
}

/* The query reads the whole schema, and some callers ask for each debt.  What the connection has
 * parsed can lack another program's new table, but no program drops one. */
static bool knows(struct tl_db *db, const char *table)
{
    struct sqlite *lite = (struct sqlite *)db;

    return catch_up(lite) && sqlite3_table_column_metadata(lite->handle, "main", table, NULL, NULL,
                                                           NULL, NULL, NULL, NULL) == SQLITE_OK;
}

static const struct tl_db_library library = {
    .script = script,
    .put = put,
    .run = run,
    .open = open_rows,
    .next = next_row,
    .finish = finish_rows,
    .close = close_file,
    .begin = begin_writing,
    .rollback = rollback,
    .make = make,
    .room = set_room,
    .knows = knows,
    .how_many = "SELECT count(*) FROM sqlite_master",
    .is_there = "SELECT count(*) FROM sqlite_master WHERE name = ?",
    .views = "SELECT name FROM sqlite_master WHERE type = 'view' ORDER BY name",
    .tables = "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name"};

/* SQLite would make the file readable for everybody. */
static enum tl_status make_private(const char *path, struct tl_why *why)
{
    /* Closing a file that exists would drop the locks of this process's other connections. */
    int fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

    if (fd >= 0)
        (void)close(fd);
    else if (errno != EEXIST || faccessat(AT_FDCWD, path, R_OK | W_OK, AT_EACCESS) != 0)
        return tl_why_set(why, errno == ENOENT ? TL_ERR_USAGE : TL_ERR_IO, "%s", strerror(errno));
    return TL_OK;
}

/* "" is a temporary database. */
static void connect_to(struct sqlite *lite, const char *path)
{
    if (failed(lite, sqlite3_open_v2(path, &lite->handle,
                                     SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL)))
        return;
    lite->checkpointer = tl_checkpointer_new(lite->handle);
    (void)failed(lite, sqlite3_busy_timeout(lite->handle, BUSY_MS));
    /* A power cut may take the last transactions, whole: who wrote them has lost his place in the
     * same ones, so nobody waits for the disk. */
    tl_db_script(&lite->db, "PRAGMA synchronous = NORMAL");
    /* A server never closes the database, so the log would stay as large as it ever was. */
    tl_db_script(&lite->db, "PRAGMA journal_size_limit = 134217728");
}

void tl_db_open_sqlite(struct tl_db **out, const char *path)
{
    struct sqlite *lite = tl_mem_new(1, sizeof *lite);

    *out = &lite->db;
    lite->db.library = &library;
    tl_sqlite_start();
    if (path != NULL)
        lite->db.status = make_private(path, &lite->db.why);
    if (lite->db.status == TL_OK)
        connect_to(lite, path != NULL ? path : "");
}

static void start_over(struct sqlite *lite, const char *path)
{
    disconnect(lite);
    *lite = (struct sqlite){.db = {.library = &library, .watch = lite->db.watch}};
    connect_to(lite, path);
}

void tl_db_reopen(struct tl_db *db, const char *path)
{
    struct sqlite *lite = (struct sqlite *)db;
    struct tl_why cause;
    enum tl_status status;

    TL_CHECK(db->library == &library);
    if (lite->walks > 0) {
        tl_db_fail(db, TL_ERR_STORE, "the file was replaced while it was being read");
        return;
    }
    start_over(lite, path);
    status = tl_db_status(db, &cause);
    if (status == TL_OK)
        return;
    start_over(lite, "");
    tl_db_script(db, "PRAGMA query_only = 1");
    tl_db_fail(db, status, "%s", cause.text);
}
