/* Table leaf: every entry and decision that the member was a party to, in full. */
#include "table.h"

#include "base/mem.h"

static const char insert[] =
    "INSERT INTO leaf (leaf, case_id, date, kind, type, ref, rule, cause, also, void, author,"
    " height, recorded, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (leaf)"
    " DO NOTHING";

/* Thousands of leaves share a block's time. */
static struct tl_cell recorded_cell(struct tl_casebook *book, const struct tl_feed_leaf *leaf)
{
    if (book->recorded[0] == '\0' || book->recorded_ms != leaf->time_ms)
        tl_moment_text(book->recorded, (int64_t)(leaf->time_ms / 1000u), 0);
    book->recorded_ms = leaf->time_ms;
    return tl_cell_text(book->recorded);
}

bool tl_table_leaf_put(struct tl_casebook *book, const struct tl_feed_leaf *leaf,
                       const struct tl_book_leaf *shown)
{
    char *text = tl_json_dump(shown->body);
    bool is_new = true;
    struct tl_cell cells[14] = {shown->leaf,
                                shown->case_id,
                                shown->date,
                                tl_cell_text(shown->entry ? "entry" : "decision"),
                                tl_cell_text(shown->type),
                                shown->ref,
                                shown->rule,
                                shown->cause,
                                shown->also,
                                tl_cell_int(shown->is_void),
                                shown->author};

    if (leaf->height != 0) {
        cells[11] = tl_cell_int((int64_t)leaf->height);
        cells[12] = recorded_cell(book, leaf);
    }
    cells[13] = tl_cell_text(text);
    /* What the feed gives the book has not; a past that is read again may be there. */
    if (leaf->height != 0)
        tl_db_put(book->db, insert, cells, TL_COUNT(cells));
    else
        is_new = tl_db_run(book->db, insert, cells, TL_COUNT(cells)) == 1;
    tl_mem_free(text);
    return is_new;
}

bool tl_table_leaf_has(struct tl_casebook *book, const struct tl_feed_leaf *leaf,
                       const struct tl_book_leaf *shown)
{
    char *text = tl_json_dump(shown->body);
    struct tl_cell cells[8] = {shown->leaf,
                               tl_cell_int((int64_t)leaf->height),
                               tl_cell_text(shown->type),
                               tl_cell_text(text),
                               shown->case_id,
                               shown->date,
                               shown->ref};
    bool has;

    cells[7] = recorded_cell(book, leaf);
    has = tl_db_number(book->db,
                       "SELECT 1 FROM leaf WHERE leaf = ? AND height = ? AND type = ? AND body = ?"
                       " AND case_id IS NOT DISTINCT FROM ? AND date IS NOT DISTINCT FROM ?"
                       " AND ref IS NOT DISTINCT FROM ? AND recorded = ?",
                       cells, TL_COUNT(cells), 0) == 1;
    tl_mem_free(text);
    return has;
}

const struct tl_table tl_table_leaf = {
    /* cause, also: what a decision follows from.  void: an entry that was denied, a repeat or
     * deferred.  author: of a decision, who wrote the entry that led to it at once.  author,
     * height, recorded: not known of what was before a case came to its member. */
    .tables = "CREATE TABLE leaf (leaf INTEGER PRIMARY KEY, case_id TEXT, date TEXT, kind TEXT NOT"
              " NULL, type TEXT NOT NULL, ref TEXT, rule TEXT, cause INTEGER, also INTEGER, void"
              " INTEGER NOT NULL, author TEXT, height INTEGER, recorded TEXT, body TEXT);"
              "CREATE INDEX leaf_void ON leaf (case_id, void, leaf) WHERE void = 1;"};
