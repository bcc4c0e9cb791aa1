/* Gives each of a case's postings the window in which its books enter it. */
#include "list_moves.h"

#include "bounds.h"
#include "same_payment.h"

#include "base/among.h"
#include "base/mem.h"
#include "records/books_outbox.h"
#include "records/run_states.h"
#include "reporting/commissions.h"
#include "reporting/posting.h"
#include "reporting/receipt_key.h"

#include "tl/loss.h"
#include "tl/stored_values.h"

#include <stdlib.h>

#define CARD_NAME 25u /* what is left of a card payment after a refund has a suffix after that */

#define POSTINGS                                                                                   \
    "SELECT p.leaf, p.kind, p.day, coalesce(p.ref, '') AS ref, p.amount_minor, coalesce(l.type,"   \
    " '') AS type, coalesce(l.recorded, '') AS recorded, CASE WHEN l.type = 'ADJUSTMENT' AND"      \
    " l.body LIKE '%" TL_OWN_FEE_NOTE "%' THEN 1 ELSE 0 END AS own, CASE WHEN m.received_by ="     \
    " m.agency AND m.agency <> (SELECT member FROM progress) THEN m.agency ELSE '' END AS agency"  \
    " FROM posting p LEFT JOIN leaf l ON l.leaf = p.leaf LEFT JOIN payment m ON m.leaf = p.leaf"   \
    " WHERE p.case_id = ? AND p.leaf >= ? AND p.amount_minor <> 0 AND p.kind <> 'unexplained'"     \
    " ORDER BY p.day, p.leaf"

struct move_loader {
    struct tl_payer_books *books;
    const struct tl_case *c;
    const struct tl_case_rows *rows;
    size_t first; /* of the case's movements */
};

bool tl_case_has_moves(const struct tl_case *c)
{
    return c->payments > 0 || c->movements.count > 0 || c->list_base_on != TL_DATE_NONE ||
           c->paid_minor > 0 || c->disputes_upheld > 0 || !tl_listing_follows(c);
}

static const char *text_of(const struct tl_db_row *row, const char *column)
{
    return tl_cell_chars(tl_row_cell(row, column));
}

static enum tl_move_kind kind_of(const struct tl_db_row *row)
{
    static const char *const cash[] = {"payment", "returned_payment", "refunded_payment", "refund"};
    static const char *const entries[] = {"credit_note", "adjustment", "correction", "tax",
                                          "credit_applied"};
    static const char *const reductions[] = {"void", "cancellation", "dispute", "settlement",
                                             "discharge"};
    const char *kind = text_of(row, "kind");
    const bool falls = tl_row_int(row, "amount_minor") < 0;

    if (TL_IS_AMONG(kind, cash))
        return TL_MOVE_CASH;
    if (strcmp(kind, "recovery") == 0)
        return TL_MOVE_RECOVERY;
    if (tl_row_int(row, "own") != 0 || strcmp(text_of(row, "type"), "INTEREST_WAIVED") == 0)
        return TL_MOVE_CHARGE;
    if (strcmp(kind, "write_off") == 0 || strcmp(text_of(row, "ref"), TL_POSTING_FORGIVEN) == 0)
        return TL_MOVE_LOSS;
    if (TL_IS_AMONG(kind, entries) || strcmp(text_of(row, "type"), "CHARGE") == 0)
        return TL_MOVE_ENTRY;
    return TL_IS_AMONG(kind, reductions) && falls ? TL_MOVE_REDUCTION : TL_MOVE_CHARGE;
}

static uint64_t name_of(const char *name)
{
    const bool card = strncmp(name, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) == 0;
    struct tl_hash hash;
    uint64_t number;

    tl_hash_plain(&hash, tl_bytes(name, card ? strnlen(name, CARD_NAME) : strlen(name)));
    (void)memcpy(&number, hash.b, sizeof number);
    return name[0] != '\0' ? number | 1u : 0;
}

/* ---- windows ---- */

/* The day on which the agency's remittance for that month was recorded; or never. */
static int32_t remitted_on(const struct move_loader *l, const struct tl_db_row *posting, int32_t on)
{
    const struct tl_civil paid = tl_date_to_civil(on);

    TL_FEW_ROWS (
        row, l->books->book->db,
        "SELECT l.body, l.leaf, coalesce(e.date, l.date) FROM leaf l LEFT JOIN leaf e ON e.leaf = "
        "l.cause"
        " WHERE l.case_id IS NULL AND l.type = 'REMITTANCE_SETTLED' AND l.leaf > ? ORDER BY l.leaf",
        tl_row_cell(posting, "leaf"), 1) {
        struct tl_json *body = tl_book_body(l->books->book, &row->cell[0], row->cell[1].number);
        const bool has = tl_json_has_str(body, "agency", text_of(posting, "agency")) &&
                         tl_json_get_int(body, "period") >= paid.year * 100 + paid.month;

        tl_json_free(body);
        if (has)
            return tl_book_date(row->cell[2], on);
    }
    return TL_READING_NEVER;
}

/* The books learn of a collection from its remittance.  One that is recorded after a day's close
 * has the next day's date. */
static void as_collection(const struct move_loader *l, const struct tl_db_row *row,
                          struct tl_reading_move *m)
{
    const int32_t sent_on = remitted_on(l, row, m->on);
    const int64_t commission = tl_within(
        tl_commission_of_payment(l->books->book, tl_row_int(row, "leaf")), llabs(m->minor));

    m->early_on = m->on;
    m->from_on = sent_on != TL_READING_NEVER ? (int32_t)tl_greater(sent_on - 1, m->on) : sent_on;
    m->until_on = sent_on != TL_READING_NEVER ? sent_on + l->books->list.lag_days : sent_on;
    if (l->books->reading.commission != TL_HABIT_YES)
        m->commission_minor = m->minor < 0 ? -commission : commission;
}

/* A payment often has the day on which it was entered or reached the bank.  A list of an earlier
 * day may have it, if that list was recorded later.  Otherwise its route has asked about that list.
 */
static void allow_early(const struct move_loader *l, const struct tl_db_row *row,
                        struct tl_reading_move *m)
{
    if (m->kind != TL_MOVE_CASH && l->c->principal_charged_minor != 0)
        return;
    m->early_on = m->kind == TL_MOVE_CASH ? m->on - TL_LAG_DAYS : TL_DATE_MIN;
    m->recorded = tl_row_int(row, "leaf");
    m->typed = m->kind != TL_MOVE_CASH ||
               (strncmp(text_of(row, "recorded"), TL_DATE(m->on), 10) <= 0 &&
                tl_db_number(l->books->records->db,
                             "SELECT 1 FROM sighting WHERE case_id = ? AND day = ? AND"
                             " gross_minor = ? AND route = 'staff' AND linked = 0",
                             TL_VALUES(TL_ID_TEXT(&l->c->id), m->on, -m->minor), 0) != 0);
}

/* What the outbox (records/books_outbox.h) says of a payment that we write to the books. */
enum written { NOT_WRITTEN, WRITE_WAITS, REVERSAL_WAITS, WRITTEN };

static enum written written_of(const struct move_loader *l, const char *name)
{
    TL_FIRST_ROW (row, l->books->records->db,
                  "SELECT * FROM books_outbox WHERE case_id = ? AND (payment = ? OR CAST(? AS TEXT)"
                  " LIKE payment || '.%')",
                  TL_VALUES(TL_ID_TEXT(&l->c->id), name, name)) {
        const int64_t want = tl_row_int(row, "want");
        const int64_t cause = tl_row_int(row, "cause");
        const bool waits = tl_row_int(row, "pending") != 0 && cause != TL_WRITE_COPY &&
                           cause != TL_WRITE_TWICE && cause != TL_WRITE_FEES;

        if (tl_row_int(row, "agreed") == want || (!waits && tl_row_int(row, "written") == want))
            return WRITTEN;
        if (waits && text_of(row, "account")[0] != '\0')
            return tl_row_int(row, "written") > want ? REVERSAL_WAITS : WRITE_WAITS;
    }
    return NOT_WRITTEN;
}

/* Connected books have stated the payment or its return. */
static bool has_id(const struct move_loader *l, const char *name, const struct tl_reading_move *m)
{
    return (m->minor < 0 && strncmp(name, TL_BOOKS_PREFIX, strlen(TL_BOOKS_PREFIX)) == 0) ||
           tl_db_number(l->books->records->db,
                        "SELECT 1 FROM sighting WHERE case_id = ? AND route || '' = 'books' AND"
                        " payment = ? AND (kind = 'reversal' OR ? < 0) LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&l->c->id), name, m->minor), 0) != 0;
}

/* Connected books state each payment, so they lack one whose id they have not given. */
static void as_connected(const struct move_loader *l, const char *name, struct tl_reading_move *m)
{
    const struct tl_case_rows *rows = l->rows;
    size_t first = rows->count;
    enum written written;

    while (first > 0 && rows->item[first - 1u].live)
        first--;
    if (first == rows->count)
        return;
    m->certain = true;
    if (m->kind != TL_MOVE_CASH)
        return;
    written = written_of(l, name);
    if (written == WRITTEN || (written != REVERSAL_WAITS && has_id(l, name, m))) {
        m->from_on = m->on;
        m->new_id = rows->is_polled && m->on <= l->books->list.list_on;
        m->shown_by = m->new_id ? l->books->list.list_on : m->shown_by;
        m->patient = true;
    } else if (written != NOT_WRITTEN) {
        m->until_on = TL_READING_NEVER;
    } else if (m->minor < 0 && m->on >= rows->item[first].on) {
        m->lacks_id = true;
    }
}

/* The day of the source's first list from that day on, or else the day itself. */
static int32_t first_list_from(const struct tl_payer_books *b, int32_t on)
{
    if (on >= b->list.list_on)
        return on;
    return (int32_t)tl_db_number(
        b->records->db,
        "SELECT list_on FROM run WHERE kind = 'reconcile' AND source = ? AND"
        " list_on >= ? AND " TL_RUN_STANDS " ORDER BY list_on LIMIT 1",
        TL_VALUES(b->source, on), b->list.list_on);
}

static void window_set(const struct move_loader *l, const struct tl_db_row *row,
                       struct tl_reading_move *m)
{
    const bool collected = m->kind == TL_MOVE_CASH && text_of(row, "agency")[0] != '\0';

    if (collected)
        as_collection(l, row, m);
    else if (m->minor < 0 && m->kind <= TL_MOVE_ENTRY)
        allow_early(l, row, m);
    as_connected(l, text_of(row, "ref"), m);
    if (m->kind == TL_MOVE_CASH)
        m->until_on = first_list_from(l->books, m->until_on);
    /* Applied credit leaves the payer's total as it is, so only the invoice's side is in doubt. */
    m->certain =
        m->certain || (m->minor > 0 && strcmp(text_of(row, "kind"), "credit_applied") == 0);
    for (const struct tl_case_row *r = l->rows->item; r < l->rows->item + l->rows->count; r++)
        if (m->on <= r->settled_on && r->next_leaf > tl_row_int(row, "leaf") &&
            r->on < m->shown_by && m->kind <= TL_MOVE_LOSS && !collected)
            m->shown_by = r->on;
}

/* ---- the case ---- */

/* A mistake is taken back on its own day, and so is the part of a write-off that money has paid. */
static bool merge(const struct move_loader *l, const struct tl_reading_move *m)
{
    struct tl_reading *r = &l->books->reading;
    struct tl_reading_move *found = NULL;

    for (size_t i = r->moves; i-- > l->first && r->move[i].on == m->on;) {
        struct tl_reading_move *other = &r->move[i];

        if (other->kind == m->kind && other->name == m->name &&
            (m->kind >= TL_MOVE_CHARGE || (other->minor < 0) != (m->minor < 0)) &&
            (found == NULL || other->minor == -m->minor))
            found = other;
    }
    if (found == NULL)
        return false;
    found->minor += m->minor;
    if (found->minor == 0)
        (void)memmove(found, found + 1, (size_t)(r->move + --r->moves - found) * sizeof *found);
    return true;
}

static void posting_take(const struct move_loader *l, const struct tl_db_row *row)
{
    struct tl_reading *r = &l->books->reading;
    const int32_t on = (int32_t)tl_row_int(row, "day");
    struct tl_reading_move m = {.account = r->accounts,
                                .kind = kind_of(row),
                                .minor = tl_row_int(row, "amount_minor"),
                                .on = on,
                                .from_on = on,
                                .until_on = on + l->books->list.lag_days,
                                .shown_by = TL_READING_NEVER,
                                .early_on = TL_READING_NEVER};

    if (m.kind == TL_MOVE_LOSS && l->c->principal_charged_minor == 0)
        m.kind = TL_MOVE_ENTRY;
    m.applied = strcmp(text_of(row, "kind"), "credit_applied") == 0;
    m.name = m.kind == TL_MOVE_CASH ? name_of(text_of(row, "ref")) : 0;
    if (merge(l, &m))
        return;
    if (m.kind == TL_MOVE_LOSS && m.minor > 0)
        m.kind = TL_MOVE_RECOVERY;
    if (m.kind < TL_MOVE_CHARGE)
        window_set(l, row, &m);
    TL_APPEND(r->move, r->moves, l->books->move_cap, m);
}

static void answer_take(struct tl_reading_move *m, const struct tl_db_row *row)
{
    const int32_t list_on = (int32_t)tl_row_int(row, "list_on");
    const int64_t says = tl_row_int(row, "answer");

    if (m->on != tl_row_int(row, "day") || m->minor != tl_row_int(row, "amount_minor"))
        return;
    if (says == TL_BOOKS_HAVE || (says == TL_BOOKS_HAVE_BY_ID && m->patient && m->certain)) {
        m->shown_by = list_on < m->shown_by ? list_on : m->shown_by;
        m->new_id = false;
    } else if (says == TL_BOOKS_LACK && !m->patient) {
        m->from_on = m->from_on > list_on ? m->from_on : list_on + 1;
        m->patient = true;
    }
}

/* What other routes and the outbox say of the case's payments. */
static void payments_weigh(const struct move_loader *l, struct tl_reading_account *account)
{
    struct tl_db *db = l->books->records->db;

    account->is_placed =
        account->is_credit &&
        tl_db_number(db,
                     "SELECT 1 FROM sighting WHERE case_id = ? AND route || '' <> 'books' LIMIT 1",
                     TL_VALUES(TL_ID_TEXT(&l->c->id)), 0) != 0;
    TL_FIRST_ROW (row, db, TL_BOOKS_COPY_OF_CASE, TL_VALUES(TL_ID_TEXT(&l->c->id))) {
        account->copy_minor = tl_row_int(row, "most");
        account->copy_on = (int32_t)tl_row_int(row, "day");
    }
}

void tl_list_moves_load(struct tl_payer_books *books, const struct tl_case *c,
                        const struct tl_case_rows *rows, struct tl_reading_account *account)
{
    struct tl_reading *r = &books->reading;
    const struct move_loader l = {books, c, rows, r->moves};

    account->billed_minor = c->list_base_minor;
    if (!tl_case_has_moves(c) && c->list_begun && tl_listing_sums(c).own_minor == 0)
        return;
    account->billed_minor = 0;
    TL_FEW_ROWS (row, books->book->db, POSTINGS,
                 TL_VALUES(TL_ID_TEXT(&c->id), (int64_t)c->opened_leaf)) {
        if (strcmp(text_of(row, "kind"), "invoice") == 0 &&
            strcmp(text_of(row, "type"), "CHARGE") != 0)
            account->billed_minor += tl_row_int(row, "amount_minor");
        else
            posting_take(&l, row);
    }
    if (r->moves > l.first)
        payments_weigh(&l, account);
    for (size_t i = l.first; i < r->moves; i++)
        account->keeps = account->keeps || r->move[i].commission_minor != 0 ||
                         (r->move[i].kind == TL_MOVE_CASH && r->move[i].minor > 0);
    if (r->moves > l.first)
        TL_FEW_ROWS (row, books->records->db,
                     "SELECT * FROM list_answer WHERE case_id = ? ORDER BY answer DESC",
                     TL_VALUES(TL_ID_TEXT(&c->id)))
            for (size_t i = l.first; i < r->moves; i++)
                answer_take(&r->move[i], row);
}
