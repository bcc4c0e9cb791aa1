/* Stands in for db_postgres.c in a program that was built without libpq. */
#include "private.h"

#include "base/mem.h"

static void close_none(struct tl_db *db)
{
    tl_mem_free(db);
}

static const struct tl_db_library library = {.close = close_none};

enum tl_status tl_db_postgres_load(struct tl_why *why)
{
    (void)why;
    return TL_OK;
}

void tl_db_open_postgres(struct tl_db **out, const char *connection)
{
    (void)connection;
    *out = tl_mem_new(1, sizeof **out);
    (*out)->library = &library;
    (*out)->status = tl_why_set(
        &(*out)->why, TL_ERR_USAGE,
        "this program was built without PostgreSQL: install libpq-dev and build it again,"
        " or name a file");
}

void tl_db_postgres_title(char *out, size_t cap, const char *connection)
{
    (void)connection;
    TL_FORMAT_INTO(out, cap, "postgresql:");
}
