/* Drops a table's indexes, and makes them again from their texts in SQLite's catalog. */
#include "db_load.h"

#include "base/mem.h"

struct tl_db_load_index {
    char *drop;
    char *create;
};

static bool pays(struct tl_db *db, const char *table, uint64_t rows)
{
    if (rows < TL_DB_LOAD_ROWS_MIN || tl_db_is_far(db))
        return false;
    TL_TEXT(sql, "SELECT max(rowid) FROM \"%s\"", table);
    return rows > (uint64_t)tl_db_number(db, sql, NULL, 0, 0);
}

struct tl_db_load tl_db_load_begin(struct tl_db *db, const char *table, uint64_t rows)
{
    struct tl_db_load load = {.db = db};

    if (pays(db, table, rows))
        TL_EACH_ROW (row, db,
                     "SELECT printf('DROP INDEX \"%w\"', name), sql FROM sqlite_master WHERE"
                     " tbl_name = ? AND sql LIKE 'CREATE INDEX %' ORDER BY rowid",
                     TL_VALUES(table))
            TL_APPEND(load.index, load.count, load.cap,
                      (struct tl_db_load_index){tl_cell_dup(&row->cell[0]),
                                                tl_cell_dup(tl_row_cell(row, "sql"))});
    for (size_t i = 0; i < load.count; i++)
        tl_db_script(db, load.index[i].drop);
    return load;
}

/* Sorting takes as much memory again as the cache may have, so that is small meanwhile. */
void tl_db_load_end(struct tl_db_load *load)
{
    char restore[64];

    if (load->count == 0)
        return;
    TL_FORMAT(restore, "PRAGMA cache_size = %" PRId64,
              tl_db_number(load->db, "PRAGMA cache_size", NULL, 0, 0));
    tl_db_script(load->db, "PRAGMA cache_size = -4000");
    for (size_t i = 0; i < load->count; i++) {
        tl_db_script(load->db, load->index[i].create);
        tl_mem_free(load->index[i].create);
        tl_mem_free(load->index[i].drop);
    }
    tl_db_script(load->db, restore);
    tl_mem_free(load->index);
    *load = (struct tl_db_load){0};
}
