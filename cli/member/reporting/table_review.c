/* Table review: entries that an owner was asked to review, and those that it undid. */
#include "table.h"

static struct tl_cell type_of(const struct tl_book_leaf *leaf)
{
    const struct tl_type_info *type = tl_type_find((uint16_t)tl_json_get_int(leaf->body, "about"));

    return tl_cell_text(type != NULL ? type->name : "");
}

static void put_asked(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell of_case[] = {leaf->case_id};
    const struct tl_cell cells[] = {leaf->cause,
                                    leaf->case_id,
                                    type_of(leaf),
                                    tl_book_word(leaf->body, "member"),
                                    tl_book_word(leaf->body, "owner"),
                                    tl_cell_int(tl_json_get_bool(leaf->body, "undoable"))};

    /* The vault has only the newest version, so only that one can be checked. */
    if (tl_json_get_int(leaf->body, "about") == TL_ENTRY_VAULT_PUT)
        TL_BOOK_RUN(
            book, "DELETE FROM review WHERE case_id = ? AND type = 'VAULT_PUT' AND answer IS NULL",
            of_case);
    TL_BOOK_RUN(book,
                "INSERT INTO review (leaf, case_id, type, member, owner, undoable) VALUES (?, ?, ?,"
                " ?, ?, ?) ON CONFLICT (leaf) DO NOTHING",
                cells);
}

/* A former agency sees that its entry was undone, but not that the owner was asked. */
static void put_undone(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {tl_book_number(leaf->body, "entry_leaf"),
                                    leaf->case_id,
                                    type_of(leaf),
                                    tl_book_word(leaf->body, "member"),
                                    leaf->author,
                                    leaf->leaf,
                                    leaf->date,
                                    tl_book_word(leaf->body, "note")};

    TL_BOOK_RUN(book,
                "INSERT INTO review (leaf, case_id, type, member, owner, undoable, answer,"
                " answer_leaf, answered_on, reason) VALUES (?, ?, ?, ?, ?, 1, 'undone', ?, ?, ?)"
                " ON CONFLICT (leaf) DO UPDATE SET answer = 'undone', answer_leaf ="
                " excluded.answer_leaf, answered_on = excluded.answered_on, reason ="
                " excluded.reason",
                cells);
}

static void put_accepted(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->leaf, leaf->date,
                                    tl_book_number(leaf->body, "entry_leaf"), leaf->case_id};

    TL_BOOK_RUN(book,
                "UPDATE review SET answer = 'accepted', answer_leaf = ?, answered_on = ? WHERE"
                " leaf = ? AND case_id = ? AND answer IS NULL",
                cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (leaf->is_void)
        return;
    if (tl_book_type_is(leaf, "REVIEW_DUE"))
        put_asked(book, leaf);
    else if (tl_book_type_is(leaf, "OVERRULE"))
        put_undone(book, leaf);
    else if (tl_book_type_is(leaf, "REVIEWED"))
        put_accepted(book, leaf);
}

const struct tl_table tl_table_review = {
    /* leaf, type, member: of the entry.  answer: accepted or undone; none while it waits. */
    .tables = "CREATE TABLE IF NOT EXISTS review (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL,"
              " type TEXT NOT NULL, member TEXT, owner TEXT, undoable INTEGER NOT NULL, answer"
              " TEXT, answer_leaf INTEGER, answered_on TEXT, reason TEXT);"
              "CREATE INDEX IF NOT EXISTS review_of_case ON review (case_id);"
              "CREATE INDEX IF NOT EXISTS review_open ON review (owner, leaf) WHERE answer IS NULL;"
              "CREATE INDEX IF NOT EXISTS review_undone ON review (member, answered_on) WHERE"
              " answer = 'undone';",
    .forget = "DELETE FROM review WHERE case_id = ?",
    .put = put};
