/* Keeps the differences between the mirror and the ledger, and shows them with the totals.
 *
 * A difference begins with a dirty row or a new record on the ledger, so only those are looked at.
 * The slot "balance" has the next such record, and the books' totals. */
#include "private.h"

#include "base/mem.h"
#include "records/gate_holds.h"
#include "records/labels.h"

#define SLOT      "balance"
#define UNWRITTEN "a payment or its reversal waits to be written to the books"
/* The code that a stored reason begins with.  Changing it takes a migration. */
#define LACK       "[lack]"
#define LACK_WORDS "the books lack" /* what people read in its place */

const struct tl_column tl_balance_total_columns[] = {
    TL_COLUMN("name", "connection", TEXT),           TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("books_minor", "books", MONEY),        TL_COLUMN("ours_minor", "ours", MONEY),
    TL_COLUMN("differences", "differences", NUMBER), TL_COLUMN_END};
const struct tl_column tl_balance_difference_columns[] = {
    TL_COLUMN("name", "connection", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "number", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("books_minor", "books", MONEY, .rank = 2),
    TL_COLUMN("ours_minor", "ours", MONEY, .rank = 3),
    TL_COLUMN("currency", "cur.", CURRENCY),
    TL_COLUMN("reason", "reason", TEXT, .rank = 4),
    TL_COLUMN_END};

struct balance_comparison {
    struct tl_connection *connection;
    struct tl_db *db;
    struct tl_casebook *book;
    uint32_t self;
    const char *source; /* NULL: nothing was read yet */
    bool recorded;      /* the dirty rows are on the ledger */
};

/* What the books have of a case. */
struct side {
    bool known;
    bool dirty;
    uint32_t currency;
    int64_t minor;
};

/* ---- one case ---- */

static bool has_hold(const struct balance_comparison *k, const struct tl_id *id,
                     enum tl_cause cause)
{
    bool found = false;

    TL_HOLDS_OF_DEBT (hold, k->connection->records, id)
        found = found || hold->cause == cause;
    return found;
}

static const char *reason_of(const struct balance_comparison *k, const struct side *books,
                             const struct tl_case *c)
{
    const struct tl_listing_sums sums = tl_listing_sums(c);

    if (!books->known)
        return "the books do not have it";
    if (c->currency != books->currency)
        return "the books have it in another currency";
    if (c->owner != k->self || !tl_listing_follows(c))
        return books->minor != 0 ? "it has ended here, and is still open in the books"
                                 : "it has ended here with credit";
    if (sums.listed_minor < 0 && books->minor == 0)
        return "it is overpaid, and the books have that as the customer's credit";
    if (tl_written_waits_since(k->connection, &c->id) != TL_DATE_NONE)
        return UNWRITTEN;
    if (sums.listed_minor < books->minor && c->placements != 0 && c->payments > 0 &&
        !has_hold(k, &c->id, TL_CAUSE_CHANGE_WAITS))
        return LACK " an agency's commission or remittance";
    if (sums.listed_minor > books->minor && books->minor < 0)
        return "this credit stands on an overpaid invoice here, or is income";
    if (sums.listed_minor < books->minor && c->payments > 0 &&
        !has_hold(k, &c->id, TL_CAUSE_CHANGE_WAITS))
        return LACK " a payment, credit or write-off";
    if (sums.listed_minor != books->minor)
        return "the change in the books waits for consent";
    if (sums.ahead_minor != 0)
        return sums.ahead_minor < 0 ? LACK " a payment, credit or write-off"
                                    : LACK " a refund, a returned payment or a charge";
    return sums.own_minor > 0 ? LACK " our fees or interest"
                              : LACK " a reduction, such as for a dispute";
}

/* Without a source's name, other imported debts are none of the books' business. */
static bool is_stray(const struct balance_comparison *k, const struct tl_cell *id)
{
    const bool listed = k->source[0] == '\0';

    return tl_db_number(k->db,
                        listed ? "SELECT 1 FROM label l JOIN list_case c ON c.case_id = l.case_id"
                                 " WHERE l.case_id = ? AND l.source = ?"
                               : "SELECT 1 FROM label WHERE case_id = ? AND source = ? AND learned"
                                 " = 0",
                        TL_VALUES(*id, k->source), 0) != 0;
}

static bool has_aside(const struct balance_comparison *k, const struct tl_cell *case_id)
{
    const struct tl_mirror mirror = {k->connection->records, k->connection->name};
    struct tl_mirror_row row;
    struct tl_id id;
    bool has;

    if (!tl_cell_to_case(&id, case_id) || !tl_mirror_of_case(&mirror, &id, &row))
        return false;
    has = tl_written_aside(k->connection, &row.record) != 0;
    tl_mirror_row_free(&row);
    return has;
}

static void difference_put(const struct balance_comparison *k, const struct tl_cell key[2],
                           const struct side *books, const struct tl_poll_case *found)
{
    const struct tl_case *c = &found->c;
    const uint32_t currency = books->currency != 0 ? books->currency : c->currency;
    const bool counts = found->record != NULL && c->owner == k->self && c->currency == currency;
    const int64_t ours = counts ? tl_case_net(c) : 0;
    const char *reason = books->minor < 0 ? "this credit stands on an overpaid invoice here"
                                          : "the ledger has no case for it";

    /* The mirror has an old figure for a record that cannot be read, and the hold tells of it. */
    if (ours == books->minor ||
        (found->record != NULL && has_hold(k, &c->id, TL_CAUSE_RECORD_UNREADABLE)))
        return;
    if (books->dirty && !k->recorded)
        reason = "the change in the books is not recorded yet";
    else if (has_aside(k, &key[1]))
        reason = "the books may have a payment or its return twice; see the payments that wait";
    else if (found->record != NULL)
        reason = reason_of(k, &(struct side){books->known, false, currency, books->minor}, c);
    tl_db_put(k->db, "INSERT INTO books_difference VALUES (?, ?, ?, ?, ?, ?)",
              TL_VALUES(key[0], key[1], currency, books->minor, ours, reason));
}

/* ---- all that may differ ---- */

static void cases_compare(struct balance_comparison *k, int64_t from_leaf)
{
    const struct tl_cell name = tl_cell_text(k->connection->name);
    struct tl_json *cases = tl_json_object();

    if (from_leaf < 0) {
        tl_db_put(k->db, "DELETE FROM books_difference WHERE name = ?", &name, 1);
        TL_EACH_ROW (row, k->db, "SELECT case_id FROM books_mirror WHERE name = ?", &name, 1)
            if (row->cell[0].bytes.len > 0)
                tl_json_set_int(cases, tl_cell_chars(row->cell), 1);
        TL_EACH_ROW (row, k->db, "SELECT case_id FROM label WHERE source = ?", TL_VALUES(k->source))
            if (row->cell[0].bytes.len > 0)
                tl_json_set_int(cases, tl_cell_chars(row->cell), 1);
    } else {
        TL_EACH_ROW (row, k->db, "SELECT case_id FROM books_mirror WHERE name = ? AND dirty = 1",
                     &name, 1)
            if (row->cell[0].bytes.len > 0)
                tl_json_set_int(cases, tl_cell_chars(row->cell), 1);
        TL_EACH_ROW (row, k->book->db, "SELECT case_id FROM leaf WHERE leaf >= ?",
                     TL_VALUES(from_leaf))
            if (row->cell[0].bytes.len > 0)
                tl_json_set_int(cases, tl_cell_chars(row->cell), 1);
    }
    TL_EACH_MEMBER (member, cases) {
        const struct tl_cell key[] = {tl_cell_text(k->connection->name), tl_cell_text(member.key)};
        struct side books = {.known = false};
        struct tl_poll_case found;
        struct tl_id id;

        TL_FIRST_ROW (
            row, k->db,
            "SELECT dirty, currency, open_minor FROM books_mirror WHERE name = ? AND case_id = ?",
            key, 2)
            books =
                (struct side){true, tl_row_int(row, "dirty") != 0,
                              (uint32_t)tl_row_int(row, "currency"), tl_row_int(row, "open_minor")};
        tl_db_put(k->db, "DELETE FROM books_difference WHERE name = ? AND case_id = ?", key, 2);
        if (!tl_cell_to_case(&id, &key[1]) || (!books.known && !is_stray(k, &key[1])))
            continue;
        found = tl_poll_case_of(k->book, &id);
        difference_put(k, key, &books, &found);
        tl_mem_free(found.record);
    }
    tl_json_free(cases);
}

static void state_update(struct balance_comparison *k, const struct tl_json *before, bool all)
{
    const struct tl_cell name = tl_cell_text(k->connection->name);
    const int64_t next = (int64_t)k->book->next;
    const int64_t from = tl_json_get_int_or(before, "next", -1);
    const bool changed =
        all || before == NULL ||
        tl_db_number(k->db, "SELECT 1 FROM books_mirror WHERE name = ? AND dirty = 1 LIMIT 1",
                     &name, 1, 0) != 0;
    struct tl_json *state;
    struct tl_json *totals;

    if (!changed && from == next)
        return;
    cases_compare(k, all || from > next ? -1 : from);
    totals = changed ? tl_json_array() : tl_json_keep(tl_json_get(before, "totals"));
    if (changed)
        TL_FEW_ROWS (
            row, k->db,
            "SELECT currency, CAST(sum(open_minor) AS BIGINT) FROM books_mirror WHERE name ="
            " ? AND currency <> 0 AND case_id || '' <> '' GROUP BY currency",
            &name, 1) {
            tl_json_add(totals, TL_OBJECT(TL_INT("currency", tl_row_int(row, "currency")),
                                          TL_INT("minor", row->cell[1].number)));
        }
    state = TL_OBJECT(TL_INT("next", next), TL_TREE("totals", totals));
    tl_connection_slot_put(k->connection->records, k->connection->name, SLOT, state);
    tl_json_free(state);
}

static enum tl_status update(struct balance_comparison *k, bool all, struct tl_why *why)
{
    struct tl_connection *connection = k->connection;
    struct tl_json *reading;
    struct tl_json *before;
    enum tl_status status;

    status = tl_workspace_book(connection->ws, &k->book, why);
    if (status == TL_OK)
        status = tl_client_place(connection->ws->client, &k->self, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(k->db);
    reading = tl_connection_slot_read(connection->records, connection->name, TL_SLOT_READING);
    before = tl_connection_slot_read(connection->records, connection->name, SLOT);
    k->source = tl_json_get_chars(reading, "source");
    if (k->source != NULL)
        state_update(k, before, all);
    tl_json_free(reading);
    tl_json_free(before);
    if (tl_casebook_status(k->book, why) != TL_OK)
        tl_db_fail(k->db, TL_ERR_IO, "cannot compare the books with the ledger: %s", why->text);
    return tl_records_commit(k->db, why);
}

enum tl_status tl_balance_update(struct tl_connection *connection, bool all, struct tl_why *why)
{
    struct balance_comparison k = {
        .connection = connection, .db = connection->records->db, .recorded = true};

    return update(&k, all, why);
}

/* ---- showing ---- */

static struct tl_json *row_of(const struct tl_connection *connection, int64_t currency,
                              int64_t books_minor, int64_t ours_minor)
{
    return TL_OBJECT(TL_STR("name", connection->name), TL_INT("currency", currency),
                     TL_INT("books_minor", books_minor), TL_INT("ours_minor", ours_minor));
}

struct balance_view {
    struct tl_connection *connection;
    const struct tl_json *books; /* their totals */
    struct tl_json *shown;       /* the currencies that have their row */
    struct tl_json *rows;
};

static void total_add(const struct balance_view *s, int64_t currency, int64_t more, int64_t count)
{
    char key[24];
    int64_t books = 0;
    struct tl_json *row;

    TL_FORMAT(key, "%d", (int)currency);
    if (tl_json_get(s->shown, key) != NULL)
        return;
    tl_json_set_int(s->shown, key, 1);
    TL_EACH_ITEM (book, s->books)
        if (tl_json_get_int(book, "currency") == currency)
            books = tl_json_get_int(book, "minor");
    row = row_of(s->connection, currency, books, books + more);
    tl_json_set_int(row, "differences", count);
    tl_json_add(s->rows, row);
}

static void difference_take(const struct balance_view *s, const struct tl_db_row *from)
{
    const struct tl_mirror mirror = {s->connection->records, s->connection->name};
    struct tl_json *row = row_of(s->connection, tl_row_int(from, "currency"),
                                 tl_row_int(from, "books_minor"), tl_row_int(from, "ours_minor"));
    struct tl_mirror_row mirrored;
    struct tl_id id;
    char stored[200];
    bool lacks;

    tl_json_set(row, "case", tl_json_text(tl_row_bytes(from, "case_id")));
    TL_SHORTEN(stored, "%s", tl_cell_chars(tl_row_cell(from, "reason")));
    lacks = strncmp(stored, LACK, strlen(LACK)) == 0;
    TL_TEXT(reason, "%s%s", lacks ? LACK_WORDS : "", stored + (lacks ? strlen(LACK) : 0));
    tl_json_set_str(row, "reason", reason);
    if (tl_cell_to_case(&id, tl_row_cell(from, "case_id"))) {
        /* A page can compare a case before a poll has put its payment in the outbox. */
        if (lacks && tl_written_waits_since(s->connection, &id) != TL_DATE_NONE)
            tl_json_set_str(row, "reason", UNWRITTEN);
        if (tl_mirror_of_case(&mirror, &id, &mirrored))
            tl_json_set_str(row, "number",
                            mirrored.record.number[0] != '\0'
                                ? mirrored.record.number
                                : tl_books_kind_word(mirrored.record.kind));
        tl_mirror_row_free(&mirrored);
        TL_LABEL_OF (label, mirror.records, &id)
            if (!label->erased)
                tl_json_set(row, "number", tl_json_text(label->number));
    }
    tl_json_add(s->rows, row);
}

enum tl_status tl_balance_show(struct tl_connection *connection, struct tl_json *totals,
                               struct tl_json *differences, struct tl_why *why)
{
    struct balance_comparison k = {.connection = connection, .db = connection->records->db};
    const struct tl_cell cells[] = {tl_cell_text(connection->name),
                                    tl_cell_int(TL_BALANCE_DIFFERENCES_MAX)};
    const enum tl_status status = update(&k, false, why);
    struct balance_view s = {.connection = connection, .rows = totals};
    struct tl_json *state;

    if (status != TL_OK)
        return status;
    state = tl_connection_slot_read(connection->records, connection->name, SLOT);
    s.books = tl_json_get(state, "totals");
    s.shown = tl_json_object();
    TL_FEW_ROWS (row, k.db,
                 "SELECT currency, CAST(sum(ours_minor - books_minor) AS BIGINT), count(*) FROM"
                 " books_difference WHERE name = ? GROUP BY currency ORDER BY currency",
                 cells, 1)
        total_add(&s, tl_row_int(row, "currency"), row->cell[1].number, row->cell[2].number);
    TL_EACH_ITEM (book, s.books)
        total_add(&s, tl_json_get_int(book, "currency"), 0, 0);
    s.rows = differences;
    TL_FEW_ROWS (
        from, k.db,
        "SELECT case_id, currency, books_minor, ours_minor, reason FROM books_difference WHERE"
        " name = ? ORDER BY abs(ours_minor - books_minor) DESC, case_id LIMIT ?",
        cells, 2)
        difference_take(&s, from);
    tl_json_free(s.shown);
    tl_json_free(state);
    return tl_db_status(k.db, why);
}
