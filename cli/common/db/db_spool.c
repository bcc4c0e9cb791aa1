/* Keeps rows in a table of a temporary SQLite database. */
#include "db_spool.h"

#include "private.h"

#include "base/mem.h"

static bool is_good(struct tl_db_spool *spool)
{
    if (spool->file->status != TL_OK)
        tl_db_fail(spool->owner, spool->file->status, "cannot keep rows in a temporary file: %s",
                   spool->file->why.text);
    return spool->owner->status == TL_OK;
}

/* Columns without a type keep each value as it is. */
static void open_file(struct tl_db_spool *spool, const struct tl_db_row *row)
{
    char create[48 + 5 * TL_DB_COLUMNS_MAX];
    size_t at = (size_t)snprintf(create, sizeof create, "BEGIN; CREATE TABLE spool (");
    size_t len =
        (size_t)snprintf(spool->insert, sizeof spool->insert, "INSERT INTO spool VALUES (");

    for (size_t i = 0; i < row->count; i++) {
        const char *after = i + 1 == row->count ? ")" : ",";

        spool->name[i] = tl_mem_copy(row->name[i], strlen(row->name[i]));
        at += (size_t)snprintf(create + at, sizeof create - at, "c%zu%s", i, after);
        len += (size_t)snprintf(spool->insert + len, sizeof spool->insert - len, "?%s", after);
    }
    tl_db_open_sqlite(&spool->file, NULL);
    tl_db_script(spool->file, create);
}

bool tl_db_spool_add(void *host, const struct tl_db_row *row)
{
    struct tl_db_spool *spool = host;

    if (spool->file == NULL)
        open_file(spool, row);
    tl_db_put(spool->file, spool->insert, row->cell, row->count);
    return is_good(spool);
}

const struct tl_db_row *tl_db_spool_open(struct tl_db_spool *spool)
{
    return spool->file != NULL && is_good(spool)
               ? tl_db_rows_open(TL_ROWS_ALL, spool->file, "SELECT * FROM spool ORDER BY rowid",
                                 NULL, 0)
               : NULL;
}

void tl_db_spool_show(struct tl_db_spool *spool, const struct tl_db_visitor *visitor)
{
    const struct tl_db_row *row = tl_db_spool_open(spool);

    while (tl_db_rows_next(row) &&
           visitor->visit(
               visitor->host,
               &(struct tl_db_row){row->count, (const char *const *)spool->name, row->cell}) &&
           is_good(spool))
        continue;
    tl_db_rows_close(&row);
    tl_db_spool_free(spool);
}

void tl_db_spool_free(struct tl_db_spool *spool)
{
    if (spool->file != NULL)
        (void)is_good(spool);
    tl_db_close(spool->file);
    for (size_t i = 0; i < TL_DB_COLUMNS_MAX; i++)
        tl_mem_free(spool->name[i]);
    *spool = (struct tl_db_spool){.owner = spool->owner};
}
