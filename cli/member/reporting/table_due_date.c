/* Table due_date: each new due date that an invoice got, by an entry of its own or from a list.
 *
 * The table `day` cannot tell: it has one row for a business day, whatever dates its entries have.
 * The contract records no decision for a move, so this follows contracts/entries/open_items.c. */
#include "table.h"

#include "client/findings.h"

static struct tl_cell day_of(const struct tl_book_leaf *leaf, const char *key)
{
    const struct tl_cell date = tl_book_word(leaf->body, key);

    return tl_book_day(&date);
}

static void put_entry(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->leaf, leaf->case_id, tl_book_day(&leaf->date),
                                    day_of(leaf, "due_on")};

    TL_BOOK_RUN(book, "INSERT INTO due_date (leaf, case_id, day, due_day) VALUES (?, ?, ?, ?)",
                cells);
}

/* Only the newest list moves the date, and only if it differs from the list before. */
static void put_listed(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell due = day_of(leaf, "due_on");
    const int64_t open = tl_json_get_int(leaf->body, "open_minor");
    const struct tl_cell cells[] = {leaf->leaf, leaf->case_id, tl_book_day(&leaf->date), due,
                                    tl_cell_int(open)};

    if (due.kind != TL_CELL_INT || open <= 0)
        return;
    TL_BOOK_RUN(
        book,
        "INSERT INTO due_date (leaf, case_id, day, due_day, listed_day, was_day, open_minor)"
        " SELECT leaf, case_id, day, due, due, was, open_minor FROM (SELECT a.*, coalesce("
        "(SELECT m.listed_day FROM due_date m WHERE m.case_id = a.case_id AND m.listed_day IS NOT"
        " NULL ORDER BY m.leaf DESC LIMIT 1),"
        " (SELECT h.due_day FROM charge h WHERE h.case_id = a.case_id ORDER BY h.leaf LIMIT 1))"
        " AS was FROM (SELECT CAST(? AS BIGINT) AS leaf, CAST(? AS TEXT) AS case_id, CAST(? AS"
        " BIGINT) AS day, CAST(? AS BIGINT) AS due, CAST(? AS BIGINT) AS open_minor) a) t"
        " WHERE due IS DISTINCT FROM was AND NOT EXISTS (SELECT 1 FROM due_date m WHERE m.case_id ="
        " t.case_id AND m.day > t.day AND m.open_minor IS NOT NULL)",
        cells);
}

/* The date of the list before holds again, as if the undone list had stated it. */
static void put_undo(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->leaf, leaf->case_id, day_of(leaf, "entry_on"),
                                    tl_cell_int(tl_json_get_int(leaf->body, "amount_minor"))};

    if (tl_json_get_int(leaf->body, "about") == TL_ENTRY_LISTED)
        TL_BOOK_RUN(book,
                    "UPDATE due_date SET leaf = ?, due_day = was_day, listed_day = was_day,"
                    " open_minor = NULL WHERE leaf = (SELECT max(leaf) FROM due_date WHERE case_id"
                    " = ? AND day = ? AND open_minor = ? AND was_day IS NOT NULL)",
                    cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (leaf->is_void || leaf->case_id.kind != TL_CELL_TEXT || leaf->date.kind != TL_CELL_TEXT)
        return;
    if (tl_book_type_is(leaf, "DUE_DATE"))
        put_entry(book, leaf);
    else if (tl_book_type_is(leaf, "LISTED"))
        put_listed(book, leaf);
    else if (tl_book_type_is(leaf, "UNDO"))
        put_undo(book, leaf);
    else if (tl_book_type_is(leaf, "ALERT") && leaf->cause.kind == TL_CELL_INT &&
             tl_contract_says(tl_json_get_chars(leaf->body, "why"), TL_SAYS_DUE_DATE_STAYS))
        tl_db_put(book->db, "UPDATE due_date SET due_day = NULL WHERE leaf = ?", &leaf->cause, 1);
}

const struct tl_table tl_table_due_date = {
    /* day: the entry's date.  due_day: NULL where the contract kept the date.  Of a list only:
     * listed_day is what it says, was_day what the one before said, and open_minor its amount. */
    .tables =
        "CREATE TABLE IF NOT EXISTS due_date (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL,"
        " day INTEGER NOT NULL, due_day INTEGER, listed_day INTEGER, was_day INTEGER,"
        " open_minor INTEGER);"
        "CREATE INDEX IF NOT EXISTS due_date_of_case ON due_date (case_id);",
    .forget = "DELETE FROM due_date WHERE case_id = ?",
    .of_debt = true,
    .put = put};
