/* Tells the reading side which payments of the books are ours, and which of ours they lack. */
#include "private.h"

#include "base/mem.h"

/* A payment stays ours when the bookkeeper edits its reference.  "": it is not ours. */
static void stem_find(const struct tl_mirror *mirror, const struct tl_books_record *payment,
                      char stem[TL_OUTBOX_STEM_TEXT])
{
    int64_t turn;

    memcpy(stem, "?", 2);
    TL_FIRST_ROW (row, mirror->records->db,
                  "SELECT stem FROM books_marked WHERE name = ? AND id = ?",
                  TL_VALUES(mirror->name, payment->id))
        tl_cell_copy(stem, TL_OUTBOX_STEM_TEXT, tl_row_cell(row, "stem"));
    if (stem[0] != '?')
        return;
    stem[0] = '\0';
    turn = tl_mark_read(mirror->records, payment->mark, stem);
    if (turn >= 0)
        tl_marked_put(mirror, payment->id, stem, turn);
}

/* The row of a payment that the ledger lacks has no amounts, until it is gathered. */
static void lost_describe(const struct tl_mirror *mirror, const struct tl_books_record *payment,
                          struct tl_outbox_row *row)
{
    struct tl_mirror_row invoice;

    if (tl_json_count(payment->shares) > 0 &&
        tl_mirror_get(mirror, TL_BOOKS_INVOICE, tl_books_share_at(payment->shares, 0).invoice_id,
                      &invoice)) {
        row->case_id = invoice.case_id;
        tl_mirror_row_free(&invoice);
    }
    row->day = payment->dated_on;
    row->currency = payment->currency;
    row->cause = TL_WRITE_LOST;
}

struct tl_written_claim tl_written_claim(struct tl_connection *connection,
                                         const struct tl_books_record *payment)
{
    const struct tl_mirror mirror = tl_outbox_mirror(connection);
    const int64_t turn = tl_twin_turn(&mirror, payment);
    struct tl_written_claim claim = {.kind = TL_CLAIM_NONE};
    char stem[TL_OUTBOX_STEM_TEXT];
    struct tl_outbox_row row;

    if (turn == TL_TURN_ASKED || turn == TL_TURN_COPY) {
        claim.kind = TL_CLAIM_TWIN;
        return claim;
    }
    stem_find(&mirror, payment, stem);
    if (stem[0] == '\0')
        return claim;
    if (!tl_books_outbox_get(&mirror, stem, &row)) {
        /* An earlier connection wrote it, and the reading side knows what to do with old ones. */
        if (payment->dated_on < tl_json_get_int(connection->settings, "connected_on")) {
            tl_marked_put(&mirror, payment->id, "", -1);
            return claim;
        }
        lost_describe(&mirror, payment, &row);
    }
    if (row.pending == 0 &&
        (row.most == 0 || (row.account[0] != '\0' && tl_marked_sum(&mirror, &row) != row.want))) {
        row.pending = 1;
        tl_books_outbox_put(&mirror, &row);
    }
    claim.kind = row.most == 0 ? TL_CLAIM_LOST : TL_CLAIM_OURS;
    claim.case_id = row.case_id;
    memcpy(claim.name, row.payment, sizeof claim.name);
    return claim;
}

bool tl_written_is_apart(struct tl_connection *connection, const struct tl_id *case_id,
                         const char *name)
{
    return tl_db_number(connection->records->db,
                        "SELECT 1 FROM books_outbox WHERE case_id = ? AND name = ? AND (sure = 1 "
                        "OR (written > 0 AND (pending = 0 OR cause IN (?, ?))) OR"
                        " (want = 0 AND turn > 0 AND pending = 0)) AND"
                        " (payment = ? OR CAST(? AS TEXT) LIKE payment || '.%') LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(case_id), connection->name, TL_WRITE_COPY,
                                  TL_WRITE_TWICE, name, name),
                        0) != 0;
}

static struct tl_outbox_rows waiting_on(const struct tl_mirror *mirror, const struct tl_id *case_id)
{
    struct tl_outbox_rows rows = {0};

    tl_books_outbox_load(mirror, "case_id = ? AND pending + 0 = 1 AND account <> '' ORDER BY day",
                         TL_VALUES(TL_ID_TEXT(case_id)), &rows);
    return rows;
}

/* The books have the row as they should, and perhaps a second time. */
static bool is_copied(const struct tl_outbox_row *row)
{
    return row->cause == TL_WRITE_COPY || row->cause == TL_WRITE_TWICE;
}

int32_t tl_written_waits_since(struct tl_connection *connection, const struct tl_id *case_id)
{
    const struct tl_mirror mirror = tl_outbox_mirror(connection);
    const struct tl_outbox_rows rows = waiting_on(&mirror, case_id);
    int32_t since = TL_DATE_NONE;

    for (size_t i = 0; i < rows.count && since == TL_DATE_NONE; i++)
        if (rows.at[i].cause != TL_WRITE_FEES && !is_copied(&rows.at[i]) &&
            rows.at[i].agreed != rows.at[i].want)
            since = (int32_t)rows.at[i].day;
    tl_mem_free(rows.at);
    return since;
}

/* A list has shown what was written, so its absence would make the invoice owed again.  So would a
 * paid fee that the bookkeeper adds to the invoice.  Below zero: a reversal is still to come. */
static int64_t lack_of(const struct tl_mirror *mirror, const struct tl_outbox_row *row)
{
    const int64_t shown =
        row->cause == TL_WRITE_FEES || row->want < row->written ? row->want : row->written;
    int64_t have;

    if (row->agreed >= 0)
        return 0;
    have = tl_marked_sum(mirror, row);
    if (have > row->want && have == row->written)
        return row->want - have;
    if (shown == 0 || row->sending < 0)
        return 0;
    if (have == 0 && tl_outbox_is_linked(mirror, row))
        return 0;
    return shown > have ? shown - have : 0;
}

/* A twin on the row's own invoice stands in for the payment that the books lack.  A list may have
 * shown it already, and taking that back would make the invoice owed again. */
static int64_t stand_in_of(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                           const char *invoice_id)
{
    struct tl_mirror_row twin;
    int64_t minor = 0;

    if (!tl_outbox_twin(mirror, row, &twin))
        return 0;
    for (size_t i = 0; i < tl_json_count(twin.record.shares); i++) {
        const struct tl_books_share share = tl_books_share_at(twin.record.shares, i);

        minor += strcmp(share.invoice_id, invoice_id) == 0 ? share.amount_minor : 0;
    }
    tl_mirror_row_free(&twin);
    if (tl_marked_sum(mirror, row) != 0)
        return 0;
    return minor < row->want ? minor : row->want;
}

int64_t tl_written_open(struct tl_connection *connection, const struct tl_id *case_id,
                        const struct tl_books_record *invoice)
{
    const struct tl_mirror mirror = tl_outbox_mirror(connection);
    int64_t open = tl_mirror_open(invoice) - tl_written_aside(connection, invoice);
    struct tl_outbox_rows rows;

    if (invoice->kind != TL_BOOKS_INVOICE || invoice->state != TL_BOOKS_POSTED)
        return open;
    rows = waiting_on(&mirror, case_id);
    for (size_t i = 0; i < rows.count; i++) {
        const int64_t lack = lack_of(&mirror, &rows.at[i]);
        const int64_t stand_in = stand_in_of(&mirror, &rows.at[i], invoice->id);

        open -= stand_in > 0 && stand_in > lack ? stand_in : lack;
    }
    tl_mem_free(rows.at);
    return open > 0 ? open : 0;
}
