/* Table name: the account numbers, which the member's records copy here (records/books.h). */
#include "money_waits.h"
#include "table.h"

void tl_casebook_own(struct tl_casebook *book, struct tl_json *row)
{
    const char *id = tl_json_get_chars(row, "case");

    if (id == NULL)
        return;
    TL_FIRST_ROW (found, book->db, "SELECT number, customer FROM name WHERE case_id = ?",
                  TL_VALUES(id)) {
        tl_json_set(row, "number", tl_json_text(tl_row_bytes(found, "number")));
        if (tl_row_cell(found, "customer")->kind == TL_CELL_TEXT)
            tl_json_set(row, "customer", tl_json_text(tl_row_bytes(found, "customer")));
    }
}

const struct tl_table tl_table_name = {
    .tables = "CREATE TABLE name (case_id TEXT PRIMARY KEY, number TEXT NOT NULL, customer TEXT,"
              " source TEXT NOT NULL, place INTEGER NOT NULL);"
              "CREATE INDEX name_source ON name (source, place);" TL_BOOK_MONEY_WAITS_TABLE};
