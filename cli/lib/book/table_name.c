/* Table name: the member's own numbers, copied from where its imports keep them. */
#include "names/own_names.h"
#include "table.h"

struct copying {
    struct tl_db *book;
    int64_t place; /* up to which the book has what this file says */
};

static bool take_source(void *host, const struct tl_db_row *row)
{
    struct copying *copying = host;

    copying->place = tl_db_number(copying->book, "SELECT max(place) FROM name WHERE source = ?",
                                  row->cell, 1, 0);
    return false;
}

static bool take_name(void *host, const struct tl_db_row *row)
{
    const struct copying *copying = host;

    tl_db_put(copying->book,
              "INSERT INTO name (case_id, number, customer, source, place) VALUES (?, ?, ?, ?, ?)"
              " ON CONFLICT (case_id) DO UPDATE SET number = excluded.number,"
              " customer = excluded.customer, source = excluded.source, place = excluded.place",
              row->cell, row->count);
    return true;
}

static void copy(struct tl_db *book, struct tl_db *names)
{
    struct copying copying = {.book = book};
    struct tl_cell from;

    tl_db_each(names, "SELECT source FROM source", NULL, 0,
               &(struct tl_db_visitor){take_source, &copying});
    if (tl_db_number(names, "SELECT max(place) FROM name", NULL, 0, 0) <= copying.place)
        return;
    from = tl_cell_int(copying.place);
    tl_db_begin(book);
    tl_db_each(names,
               "SELECT case_id, number, customer, source, place FROM name CROSS JOIN source"
               " WHERE place > ? ORDER BY place",
               &from, 1, &(struct tl_db_visitor){take_name, &copying});
    tl_db_script(book, "COMMIT");
}

enum tl_status tl_casebook_name(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_db *names;
    enum tl_status status =
        tl_own_file_open(&names, &tl_client_config(book->client)->genesis->chain_id, false, why);

    if (status != TL_OK || names == NULL)
        return status;
    tl_db_reset(book->db);
    copy(book->db, names);
    tl_db_rollback(book->db);
    status = tl_db_status(names, why);
    tl_db_close(names);
    return status == TL_OK ? tl_db_status(book->db, why) : status;
}

static bool take_own(void *host, const struct tl_db_row *row)
{
    tl_json_set(host, "number", tl_json_text(row->cell[0].bytes));
    if (row->cell[1].kind == TL_CELL_TEXT)
        tl_json_set(host, "customer", tl_json_text(row->cell[1].bytes));
    return false;
}

void tl_casebook_own(struct tl_casebook *book, struct tl_json *row, bool for_people)
{
    const char *id = tl_json_chars(tl_json_get(row, "case"));
    const struct tl_cell cell = tl_cell_text(id);
    const struct tl_json *number;

    if (id == NULL)
        return;
    tl_db_few(book->db, "SELECT number, customer FROM name WHERE case_id = ?", &cell, 1,
              &(struct tl_db_visitor){take_own, row});
    number = tl_json_get(row, "number");
    if (for_people && number != NULL)
        tl_json_set(row, "case", tl_json_keep(number));
}

const struct tl_table tl_table_name = {
    .tables = "CREATE TABLE name (case_id TEXT PRIMARY KEY, number TEXT NOT NULL, customer TEXT,"
              " source TEXT NOT NULL, place INTEGER NOT NULL);"
              "CREATE INDEX name_source ON name (source, place);"
              "CREATE INDEX name_customer ON name (customer);"};
