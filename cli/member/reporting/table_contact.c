/* Table contact: every attempt to reach a debtor, every call of theirs, every notice and letter. */
#include "table.h"

static const struct {
    const char *type;
    const char *kind;
    const char *about; /* field of the body that says what it was for */
} entries[] = {
    {"CONTACT_ATTEMPT", "attempt", "purpose"},   {"CONTACT_INBOUND", "inbound", "purpose"},
    {"LOCATION_CALL", "location call", "party"}, {"NOTICE", "notice", "kind"},
    {"DEMAND_LETTER", "demand letter", NULL},    {"VALIDATION_NOTICE", "validation notice", NULL},
    {"LEGAL_NOTICE", "legal notice", NULL},
};

static void put_contact(struct tl_casebook *book, const struct tl_book_leaf *leaf, size_t entry)
{
    const struct tl_cell cells[] = {leaf->leaf,
                                    leaf->case_id,
                                    leaf->date,
                                    tl_book_day(&leaf->date),
                                    tl_cell_text(entries[entry].kind),
                                    entries[entry].about == NULL
                                        ? tl_cell_text(NULL)
                                        : tl_book_word(leaf->body, entries[entry].about),
                                    tl_book_word(leaf->body, "channel"),
                                    tl_book_word(leaf->body, "person"),
                                    tl_book_word(leaf->body, "outcome"),
                                    leaf->ref,
                                    leaf->author};

    TL_BOOK_RUN(book,
                "INSERT INTO contact (leaf, case_id, date, day, kind, about, channel, person,"
                " outcome, ref, author) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
}

/* `item` is the reference of what was sent. */
static void put_delivery(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {
        tl_cell_text(tl_json_get_bool(leaf->body, "delivered") ? "delivered" : "bounced"),
        leaf->case_id, tl_book_word(leaf->body, "item")};

    TL_BOOK_RUN(book, "UPDATE contact SET outcome = ? WHERE case_id = ? AND ref = ?", cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    if (!leaf->entry || leaf->is_void)
        return;
    if (tl_book_type_is(leaf, "DELIVERY_RESULT"))
        put_delivery(book, leaf);
    for (size_t i = 0; i < TL_COUNT(entries); i++)
        if (tl_book_type_is(leaf, entries[i].type))
            put_contact(book, leaf, i);
}

const struct tl_table tl_table_contact = {
    .tables = "CREATE TABLE contact (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT"
              " NULL, day INTEGER NOT NULL, kind TEXT NOT NULL, about TEXT, channel TEXT, person"
              " TEXT, outcome TEXT, ref TEXT, author TEXT);"
              "CREATE INDEX contact_of_case ON contact (case_id);",
    .forget = "DELETE FROM contact WHERE case_id = ?",
    .put = put};
