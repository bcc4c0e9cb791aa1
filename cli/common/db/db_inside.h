/* db_inside.h -- what a library behind db.h gives. */
#ifndef TL_BOOK_DB_INSIDE_H
#define TL_BOOK_DB_INSIDE_H

#include "db.h"
#include "db_watch.h"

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

#endif
