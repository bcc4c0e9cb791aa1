/* Table violation: what broke a rule, by whom. */
#include "table.h"

#include "client/findings.h"

/* Rules before 15 name nobody.  The author of an entry broke the rule; whoever closed the day on
 * which a deadline passed did not. */
static struct tl_cell party_of(const struct tl_book_leaf *leaf, bool of_entry)
{
    const struct tl_cell named = tl_book_word(leaf->body, "member");

    if (named.kind == TL_CELL_TEXT && named.bytes.len != 0)
        return named;
    return of_entry ? leaf->author : tl_cell_text(NULL);
}

static struct tl_cell kind_of(const struct tl_book_leaf *leaf)
{
    const char *breach = tl_finding_breach(tl_book_word(leaf->body, "why").bytes);

    return breach != NULL ? tl_cell_text(breach) : leaf->rule;
}

static void put_violation(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_type_info *about = tl_type_find((uint16_t)tl_json_get_int(leaf->body, "about"));
    const struct tl_cell cells[] = {leaf->leaf,
                                    leaf->case_id,
                                    leaf->date,
                                    leaf->rule,
                                    tl_book_word(leaf->body, "why"),
                                    tl_cell_text(about == NULL ? "" : about->name),
                                    party_of(leaf, about != NULL),
                                    leaf->cause,
                                    kind_of(leaf)};

    TL_BOOK_RUN(book,
                "INSERT INTO violation (leaf, case_id, date, rule, why, about, party, cause, kind)"
                " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (tl_book_type_is(leaf, "VIOLATION"))
        put_violation(book, leaf);
}

const struct tl_table tl_table_violation = {
    /* about: the type of entry; cause: that entry; party: the member that had the duty; kind:
     * the rule, or the id of a breach that the contract files under engine.entry. */
    .tables = "CREATE TABLE violation (leaf INTEGER PRIMARY KEY, case_id TEXT, date TEXT NOT NULL,"
              " rule TEXT NOT NULL, why TEXT, about TEXT, party TEXT, cause INTEGER, kind TEXT);"
              "CREATE INDEX violation_of_case ON violation (case_id);",
    .forget = "DELETE FROM violation WHERE case_id = ?",
    .put = put};
