/* Table payment: each payment that counted, and each that was taken back, with a minus.
 *
 * Where money that was over pays a later charge, amount_minor is 0: it came in before.  What was
 * paid out to debtors is not here. */
#include "table.h"

#include <string.h>

#define PARTS 5u

/* ---- what was paid ---- */

static void name_it(struct tl_casebook *book, const struct tl_cell *leaf,
                    const struct tl_book_leaf *entry)
{
    const char *payment = tl_json_chars(tl_json_get(entry->body, "payment"));
    const struct tl_cell cells[] = {
        payment == NULL || payment[0] == '\0' ? entry->ref : tl_cell_text(payment),
        tl_book_word(entry->body, "method"), entry->date, tl_book_day(&entry->date), *leaf};

    TL_BOOK_RUN(book,
                "UPDATE payment SET payment = ?, method = ?, paid_on = ?, paid_day = ? WHERE leaf ="
                " ?",
                cells);
}

struct naming {
    struct tl_casebook *book;
    const struct tl_cell *leaf;
};

static bool name_from_row(void *host, const struct tl_db_row *row)
{
    const struct naming *naming = host;
    struct tl_json *body = tl_book_body(naming->book, &row->cell[2], row->cell[3].number);
    const struct tl_book_leaf entry = {.body = body, .date = row->cell[0], .ref = row->cell[1]};

    if (body != NULL)
        name_it(naming->book, naming->leaf, &entry);
    tl_json_free(body);
    return false;
}

static void name_payment(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    struct naming naming = {book, &leaf->leaf};

    if (leaf->from != NULL)
        name_it(book, &leaf->leaf, leaf->from);
    else
        tl_db_few(book->db, "SELECT date, ref, body, leaf FROM leaf WHERE leaf = ?", &leaf->cause,
                  1, &(struct tl_db_visitor){name_from_row, &naming});
}

/* ---- rows ---- */

/* What was paid earlier and was over pays what falls due now. */
static bool is_credit(const struct tl_book_leaf *leaf)
{
    return tl_bytes_eq(leaf->rule.bytes, tl_bytes_str("engine.credit"));
}

static void place(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->case_id, leaf->leaf};

    TL_BOOK_RUN(book,
                "UPDATE payment SET (placement, agency) = (SELECT p.leaf, p.agency FROM placement p"
                " WHERE p.case_id = ? AND p.ended_leaf IS NULL) WHERE leaf = ?",
                cells);
}

/* It counts where its payment did. */
static void take_back(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    const struct tl_cell cells[] = {leaf->case_id, leaf->also, leaf->leaf};

    TL_BOOK_RUN(book,
                "UPDATE payment SET (payment, method, paid_on, paid_day, placement, agency) ="
                " (SELECT p.payment, p.method, p.paid_on, p.paid_day, p.placement, p.agency FROM"
                " payment p WHERE p.case_id = ? AND p.entry = ? AND p.amount_minor > 0 ORDER BY"
                " p.leaf LIMIT 1) WHERE leaf = ?",
                cells);
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    static const char *const parts[PARTS] = {"principal_minor", "interest_minor", "fee_minor",
                                             "cost_minor", "tax_minor"};
    bool reversed = tl_book_truth(leaf->body, "reversed");
    int64_t sign = reversed ? -1 : 1;
    int64_t sum = tl_book_amount(leaf->body, "unapplied_minor");
    struct tl_cell cells[7 + PARTS] = {leaf->leaf,
                                       leaf->case_id,
                                       leaf->date,
                                       tl_book_day(&leaf->date),
                                       reversed ? leaf->also : leaf->cause,
                                       leaf->author};

    if (strcmp(leaf->type, "ALLOCATION") != 0)
        return;
    for (size_t i = 0; i < PARTS; i++) {
        cells[7 + i] = tl_cell_int(sign * tl_book_amount(leaf->body, parts[i]));
        sum += tl_book_amount(leaf->body, parts[i]);
    }
    cells[6] = tl_cell_int(is_credit(leaf) ? 0 : sign * sum);
    TL_BOOK_RUN(book,
                "INSERT INTO payment (leaf, case_id, date, day, entry, author, amount_minor,"
                " principal_minor, interest_minor, fee_minor, cost_minor, tax_minor) VALUES (?, ?,"
                " ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                cells);
    if (reversed) {
        take_back(book, leaf);
    } else {
        name_payment(book, leaf);
        place(book, leaf);
    }
}

const struct tl_table tl_table_payment = {
    /* entry: the payment's, also of one that was taken back; paid_on: its day.  placement, agency:
     * who had the case then, unless its owner did.  author: who wrote it. */
    .tables = "CREATE TABLE payment (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT"
              " NULL, day INTEGER NOT NULL, entry INTEGER, payment TEXT, method TEXT, paid_on TEXT,"
              " paid_day INTEGER, amount_minor INTEGER NOT NULL, principal_minor INTEGER NOT NULL,"
              " interest_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL, cost_minor INTEGER NOT"
              " NULL, tax_minor INTEGER NOT NULL, placement INTEGER, agency TEXT, author TEXT);"
              "CREATE INDEX payment_of_case ON payment (case_id);"
              "CREATE INDEX payment_placed ON payment (placement) WHERE placement IS NOT NULL;",
    .forget = "DELETE FROM payment WHERE case_id = ?",
    .put = put};
