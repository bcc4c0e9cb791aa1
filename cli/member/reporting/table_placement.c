/* Table placement: each time a case was with an agency. */
#include "table.h"

#include "tl/mandate.h"

static void put_begun(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell begun[] = {leaf->leaf,
                                    leaf->case_id,
                                    leaf->date,
                                    tl_book_day(&leaf->date),
                                    tl_book_word(leaf->body, "agency"),
                                    tl_book_number(leaf->body, "balance_minor")};

    TL_BOOK_RUN(book,
                "INSERT INTO placement (leaf, case_id, placed_on, placed_day, agency,"
                " placed_minor) VALUES (?, ?, ?, ?, ?, ?)",
                begun);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell ended[] = {leaf->leaf, leaf->date, leaf->rule, leaf->case_id};

    if (tl_book_type_is(leaf, "PLACEMENT_ACCEPTED") &&
        tl_bytes_eq(leaf->rule.bytes, tl_bytes_str(TL_RESUME_RULE)))
        tl_db_put(
            book->db,
            "UPDATE placement SET ended_leaf = NULL, ended_on = NULL, ended_by = NULL WHERE leaf"
            " = (SELECT max(leaf) FROM placement WHERE case_id = ?)",
            &leaf->case_id, 1);
    else if (tl_book_type_is(leaf, "PLACEMENT_ACCEPTED"))
        put_begun(book, leaf);
    else if (tl_book_type_is(leaf, "PLACEMENT_RECALLED"))
        TL_BOOK_RUN(book,
                    "UPDATE placement SET ended_leaf = ?, ended_on = ?, ended_by = ? WHERE case_id"
                    " = ? AND ended_leaf IS NULL",
                    ended);
}

const struct tl_table tl_table_placement = {
    /* ended_by: the rule it ended by. */
    .tables = "CREATE TABLE placement (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, agency"
              " TEXT, placed_on TEXT NOT NULL, placed_day INTEGER NOT NULL, placed_minor INTEGER,"
              " ended_on TEXT, ended_by TEXT, ended_leaf INTEGER);"
              "CREATE INDEX placement_of_case ON placement (case_id);",
    .forget = "DELETE FROM placement WHERE case_id = ?",
    .of_debt = true,
    .put = put};
