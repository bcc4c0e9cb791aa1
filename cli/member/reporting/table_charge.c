/* Table charge: what was asked of the debtor, and when each part of it was due. */
#include "table.h"

/* An agreement may bring the first charge with it. */
static void put_charge(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    bool first = tl_book_type_is(leaf, "AGREEMENT");
    struct tl_cell due_on = tl_book_word(leaf->body, "due_on");
    const struct tl_cell cells[] = {
        leaf->leaf,
        leaf->case_id,
        leaf->date,
        first ? tl_cell_text("principal") : tl_book_word(leaf->body, "bucket"),
        tl_book_number(leaf->body, first ? "principal_minor" : "amount_minor"),
        due_on,
        tl_book_day(&due_on)};

    TL_BOOK_RUN(book,
                "INSERT INTO charge (leaf, case_id, date, bucket, amount_minor, due_on, due_day)"
                " VALUES (?, ?, ?, ?, ?, ?, ?)",
                cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (!leaf->is_void && (tl_book_type_is(leaf, "AGREEMENT") || tl_book_type_is(leaf, "CHARGE")))
        put_charge(book, leaf);
    if (tl_book_type_is(leaf, "BALANCE_BOUGHT")) /* its AGREEMENT states no amount */
        tl_db_put(book->db, "UPDATE charge SET amount_minor = ? WHERE leaf = ?",
                  TL_VALUES(tl_book_number(leaf->body, "principal_minor"), leaf->cause));
}

const struct tl_table tl_table_charge = {
    .tables = "CREATE TABLE charge (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT"
              " NULL, bucket TEXT, amount_minor INTEGER, due_on TEXT, due_day INTEGER);"
              "CREATE INDEX charge_of_case ON charge (case_id, due_day);",
    .forget = "DELETE FROM charge WHERE case_id = ?",
    .of_debt = true,
    .put = put};
