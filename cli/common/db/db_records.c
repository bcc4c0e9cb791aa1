/* Loops over the structs that a reader makes of rows. */
#include "db.h"

#include "base/mem.h"

#include "tl/file.h"

struct record_cursor {
    const struct tl_row_reader *reader;
    void *host;
    const struct tl_db_row *row;
    max_align_t record[];
};

static struct record_cursor *cursor_of(const void *record)
{
    return (void *)((char *)record - offsetof(struct record_cursor, record));
}

const void *tl_db_records_open(const struct tl_row_reader *reader, void *host,
                               const struct tl_db_row *rows)
{
    struct record_cursor *cursor = tl_mem_new(1, sizeof *cursor + reader->bytes);

    cursor->reader = reader;
    cursor->host = host;
    cursor->row = rows;
    return cursor->record;
}

static void release(struct record_cursor *cursor)
{
    if (cursor->reader->release != NULL)
        cursor->reader->release(cursor->record);
    tl_wipe(cursor->record, cursor->reader->bytes);
}

bool tl_db_records_next(const void *record)
{
    struct record_cursor *cursor = cursor_of(record);

    if (cursor->reader->release != NULL)
        release(cursor);
    while (tl_db_rows_next(cursor->row))
        if (cursor->reader->read(cursor->record, cursor->host, cursor->row))
            return true;
    return false;
}

void tl_db_records_close(const void *variable)
{
    const void *record;
    struct record_cursor *cursor;

    memcpy((void *)&record, variable, sizeof record);
    cursor = cursor_of(record);
    tl_db_rows_close(&cursor->row);
    release(cursor);
    tl_mem_free(cursor);
}
