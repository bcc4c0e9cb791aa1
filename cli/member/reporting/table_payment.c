/* Table payment: each payment that counted, and each that was reversed, with a minus.
 *
 * amount_minor is money collected.  It is 0 where an overpayment pays a later charge, and for what
 * was paid before the debt came to the ledger (earlier_minor).  Refunds are not here. */
#include "posting.h"
#include "receipt_key.h"

#include "base/mem.h"
#include "show/stated.h"

#include "tl/stored_values.h"

/* What a payment's reversal and its restoration have in common with it.  The texts are owned. */
struct origin {
    char *payment;
    char *method;
    char *received_by;
    char *agency;
    struct tl_cell placement;
    int32_t paid_on;
    bool earlier;
};

static char *copy_of(struct tl_cell cell)
{
    return cell.kind == TL_CELL_TEXT ? tl_mem_copy((const char *)cell.bytes.ptr, cell.bytes.len)
                                     : NULL;
}

static void origin_free(struct origin *origin)
{
    tl_mem_free(origin->payment);
    tl_mem_free(origin->method);
    tl_mem_free(origin->received_by);
    tl_mem_free(origin->agency);
}

#define ORIGIN                                                                                     \
    "SELECT payment, method, received_by, agency, placement, paid_day, earlier_minor FROM payment" \
    " WHERE case_id = ? AND leaf < ? AND amount_minor + earlier_minor > 0 AND "

static void origin_find(struct tl_casebook *book, const struct tl_book_leaf *leaf, const char *sql,
                        struct tl_cell key, struct origin *origin)
{
    TL_FIRST_ROW (row, book->db, sql, TL_VALUES(leaf->case_id, leaf->leaf, key)) {
        *origin = (struct origin){
            .payment = copy_of(row->cell[0]),
            .method = copy_of(row->cell[1]),
            .received_by = copy_of(row->cell[2]),
            .agency = copy_of(row->cell[3]),
            .placement = {.kind = row->cell[4].kind, .number = row->cell[4].number},
            .paid_on =
                row->cell[5].kind == TL_CELL_INT ? (int32_t)row->cell[5].number : TL_DATE_NONE,
            .earlier = row->cell[6].number != 0};
    }
}

/* A payment without a name of its own goes by its entry's reference. */
static struct tl_cell name_in(const struct tl_book_entry *entry)
{
    const char *payment = tl_json_get_chars(entry->body, "payment");

    if (payment != NULL && payment[0] != '\0')
        return tl_cell_text(payment);
    return tl_book_entry_is(entry, "UNDO") ? tl_book_word(entry->body, "entry_ref")
                                           : tl_cell_text(entry->ref);
}

/* Without a date, the contract counts it from the day the debt began. */
static int32_t paid_before_on(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                              const struct tl_book_entry *entry)
{
    int32_t on = tl_book_date(tl_book_word(entry->body, "paid_on"), TL_DATE_NONE);

    if (on != TL_DATE_NONE)
        return on;
    return (int32_t)tl_db_number(book->db, "SELECT min(day) FROM posting WHERE case_id = ?",
                                 &leaf->case_id, 1, entry->on);
}

static void origin_new(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                       const struct tl_book_entry *entry, struct origin *origin)
{
    bool earlier = tl_book_entry_is(entry, "TAKEN_OVER");

    *origin = (struct origin){.payment = copy_of(name_in(entry)),
                              .method = copy_of(tl_book_word(entry->body, "method")),
                              .received_by = copy_of(leaf->author),
                              .paid_on = earlier ? paid_before_on(book, leaf, entry) : entry->on,
                              .earlier = earlier};
}

/* ---- rows ---- */

/* It counts for the agency that had the case on the day it was paid, or that received it. */
static void place(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    tl_db_put(book->db,
              "UPDATE payment SET (placement, agency) = (SELECT p.leaf, p.agency FROM placement p"
              " WHERE p.case_id = payment.case_id AND p.leaf < payment.leaf AND (p.agency ="
              " payment.received_by OR (p.placed_on <= payment.paid_on AND (p.ended_leaf IS NULL OR"
              " p.ended_leaf > payment.leaf OR p.ended_on > payment.paid_on))) ORDER BY p.leaf DESC"
              " LIMIT 1) WHERE leaf = ?",
              &leaf->leaf, 1);
}

/* The money that came in, or below zero went back.  None does when an overpayment pays a charge. */
static int64_t money_of(const struct tl_book_leaf *leaf)
{
    return -tl_sums_net(tl_stated_by(leaf->type, leaf->rule.bytes, leaf->body).change);
}

/* What is left of a card payment after a refund has the payment's name with a suffix. */
const char *tl_receipt_key(char out[TL_RECEIPT_KEY], int32_t paid_on, struct tl_bytes name,
                           int64_t entry)
{
    const size_t prefix = strlen(TL_CARD_PREFIX);
    const uint8_t *dot = name.len > prefix && memcmp(name.ptr, TL_CARD_PREFIX, prefix) == 0
                             ? memchr(name.ptr, '.', name.len)
                             : NULL;

    if (name.len == 0)
        TL_FORMAT_INTO(out, TL_RECEIPT_KEY, "#%" PRId64, entry);
    else
        tl_shorten(out, TL_RECEIPT_KEY, "%s %.*s", TL_DATE(paid_on),
                   (int)(dot != NULL ? (size_t)(dot - name.ptr) : name.len),
                   (const char *)name.ptr);
    return out;
}

/* An upgrade finds the row there. */
static void insert(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                   const struct origin *origin)
{
    bool reversed = tl_json_get_bool(leaf->body, "reversed");
    const struct tl_stated paid = tl_stated_by(leaf->type, leaf->rule.bytes, leaf->body);
    char text[11];
    const struct tl_cell paid_on = tl_book_date_cell(text, origin->paid_on);
    char receipt[TL_RECEIPT_KEY];
    struct tl_cell cells[16 + TL_BUCKETS] = {leaf->leaf,
                                             leaf->case_id,
                                             leaf->date,
                                             tl_book_day(&leaf->date),
                                             reversed ? leaf->also : leaf->cause,
                                             leaf->author,
                                             tl_cell_text(origin->payment),
                                             tl_cell_text(origin->method),
                                             paid_on,
                                             tl_book_day(&paid_on),
                                             origin->placement,
                                             tl_cell_text(origin->agency),
                                             tl_cell_text(origin->received_by),
                                             tl_cell_int(origin->earlier ? 0 : money_of(leaf)),
                                             tl_cell_int(origin->earlier ? money_of(leaf) : 0)};

    for (size_t i = 0; i < TL_BUCKETS; i++)
        cells[15 + i] = tl_cell_int(-paid.change[i]);
    cells[15 + TL_BUCKETS] =
        tl_cell_text(tl_receipt_key(receipt, origin->paid_on, cells[6].bytes, cells[4].number));
    TL_BOOK_RUN(book,
                "INSERT INTO payment (leaf, case_id, date, day, entry, author, payment, method,"
                " paid_on, paid_day, placement, agency, received_by, amount_minor, earlier_minor,"
                " principal_minor, interest_minor, fee_minor, cost_minor, tax_minor, receipt)"
                " VALUES (?, ?, ?,"
                " ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (leaf) DO"
                " UPDATE SET paid_on = excluded.paid_on, paid_day = excluded.paid_day, placement ="
                " excluded.placement, agency = excluded.agency, received_by = excluded.received_by,"
                " amount_minor = excluded.amount_minor, earlier_minor = excluded.earlier_minor",
                cells);
}

static bool is_by_card(const struct origin *origin)
{
    return origin->payment != NULL &&
           strncmp(origin->payment, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) == 0;
}

/* What is left of a card payment after a reversal is posted again, under its name of 25 characters
 * with a suffix, and with its date.  Until the reversal's day, the whole payment counts. */
static int32_t counts_from(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                           const struct origin *origin)
{
    if (!is_by_card(origin) || strchr(origin->payment, '.') == NULL)
        return origin->paid_on;
    return (int32_t)tl_db_number(
        book->db,
        "SELECT day FROM posting WHERE case_id = ? AND day > ? AND kind IN ('refunded_payment',"
        " 'returned_payment') AND substr(ref, 1, 25) = substr(CAST(? AS TEXT), 1, 25) ORDER BY leaf"
        " DESC LIMIT 1",
        TL_VALUES(leaf->case_id, origin->paid_on, origin->payment), origin->paid_on);
}

/* A payment that was a mistake is canceled on its own day; one that came back, on that day.  The
 * refund of a card payment has the reason `error`, but its money did come. */
static struct tl_posting posting_of(const struct tl_book_leaf *leaf,
                                    const struct tl_book_entry *entry, const struct origin *origin)
{
    const char *reason = tl_json_get_chars(entry->body, "reason");
    struct tl_posting posting = {.kind = "payment",
                                 .on = origin->paid_on,
                                 .ref = origin->payment,
                                 .amount_minor = -money_of(leaf)};

    if (money_of(leaf) >= 0 || reason == NULL ||
        (!is_by_card(origin) && strcmp(reason, "error") == 0))
        return posting;
    posting.kind = strcmp(reason, "error") == 0 ? "refunded_payment" : "returned_payment";
    posting.on = entry->on;
    return posting;
}

static void put(struct tl_casebook *book, const struct tl_book_leaf *leaf)
{
    struct origin origin = {.paid_on = TL_DATE_NONE};
    struct tl_book_entry entry;
    struct tl_posting posting;
    bool reversed;
    bool restored;

    if (!tl_book_type_is(leaf, "ALLOCATION"))
        return;
    tl_book_entry_of(book, leaf, &entry);
    reversed = tl_json_get_bool(leaf->body, "reversed");
    restored = money_of(leaf) > 0 &&
               (tl_book_entry_is(&entry, "UNDO") || tl_book_entry_is(&entry, "OVERRULE"));
    if (reversed)
        origin_find(book, leaf, ORIGIN "entry = ? ORDER BY leaf LIMIT 1", leaf->also, &origin);
    else if (restored)
        origin_find(book, leaf, ORIGIN "payment = ? ORDER BY leaf DESC LIMIT 1", name_in(&entry),
                    &origin);
    else
        origin_new(book, leaf, &entry, &origin);
    if (origin.paid_on == TL_DATE_NONE) /* the node lacks the case's older records */
        origin.paid_on = tl_book_date(leaf->date, TL_DATE_NONE);
    insert(book, leaf, &origin);
    if (!reversed && !restored)
        place(book, leaf);
    posting = posting_of(leaf, &entry, &origin);
    if (!reversed && !restored)
        posting.on = counts_from(book, leaf, &origin);
    if (restored)
        tl_book_post_against(book, leaf, &posting);
    else
        tl_book_post(book, leaf, &posting);
    origin_free(&origin);
    tl_book_entry_free(&entry);
}

const struct tl_table tl_table_payment = {
    /* A reversal has the entry, paid_on, placement, agency and received_by of its payment.  date,
     * author: of the row's own record.  placement, agency: who had the case, unless its owner did.
     * receipt: see receipt_key.h. */
    .tables = "CREATE TABLE payment (leaf INTEGER PRIMARY KEY, case_id TEXT NOT NULL, date TEXT NOT"
              " NULL, day INTEGER NOT NULL, entry INTEGER, payment TEXT, method TEXT, paid_on TEXT,"
              " paid_day INTEGER, amount_minor INTEGER NOT NULL, principal_minor INTEGER NOT NULL,"
              " interest_minor INTEGER NOT NULL, fee_minor INTEGER NOT NULL, cost_minor INTEGER NOT"
              " NULL, tax_minor INTEGER NOT NULL, placement INTEGER, agency TEXT, author TEXT,"
              " received_by TEXT, earlier_minor INTEGER NOT NULL DEFAULT 0, receipt TEXT);"
              "CREATE INDEX payment_of_case ON payment (case_id);"
              "CREATE INDEX payment_placed ON payment (placement) WHERE placement IS NOT NULL;",
    .forget = "DELETE FROM payment WHERE case_id = ?",
    .of_debt = true,
    .put = put};
