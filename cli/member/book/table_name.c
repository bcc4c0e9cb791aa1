/* Table name: the account numbers, which the member's records copy here (records/books.h). */
#include "money_waits.h"
#include "table.h"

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
              "CREATE INDEX name_source ON name (source, place);" TL_BOOK_MONEY_WAITS_TABLE};
