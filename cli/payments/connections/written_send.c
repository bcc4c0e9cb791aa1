/* Makes the books agree with each row of the outbox, or notes why the row waits.
 *
 * A step compares what the ledger wants with what the mirror has, so it can be repeated after any
 * failure.  What a request shows goes into the mirror, and the next poll records it. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "gate/gate.h"
#include "records/restores.h"

/* No vendor still works on a request after so long. */
#define FLIGHT_S 3600
/* Each try costs requests, which some vendors count by the day. */
#define RETRY_S 21600
/* As a step's status, it ends the row and lets the others go on. */
#define SET_ASIDE TL_ERR_PARTIAL

struct step {
    struct tl_connection *connection;
    struct tl_books_session *session;
    struct tl_mirror mirror;
    struct tl_casebook *book;
    bool restored; /* so lately that a request which the records have lost may be under way */
    struct tl_gate gate;
    bool has_gate;
    bool outdated; /* the ledger has moved since the row was made */
    struct tl_outbox_row row;
    struct tl_outbox_row stored;
    struct tl_mirror_row invoice;
    enum tl_status status; /* the first failure; nothing is sent or stored after it */
    struct tl_why *why;
};

static bool is_within(int64_t then_s, int64_t seconds)
{
    return tl_now_s() - then_s < seconds && then_s - tl_now_s() < seconds;
}

static bool row_differs(const struct tl_outbox_row *a, const struct tl_outbox_row *b)
{
#define DIFFERS(name) a->name != b->name ||
    return TL_OUTBOX_NUMBERS(DIFFERS) false;
}

static void row_keep(struct step *s)
{
    if (s->status != TL_OK || !row_differs(&s->row, &s->stored))
        return;
    tl_db_begin(s->mirror.records->db);
    tl_books_outbox_put(&s->mirror, &s->row);
    s->status = tl_records_commit(s->mirror.records->db, s->why);
    s->stored = s->row;
}

/* The question that a record which is set aside raises; TL_WRITE_DUE: the row has none. */
static enum tl_write_cause question_of(const struct step *s)
{
    struct tl_mirror_row twin;
    enum tl_write_cause cause = TL_WRITE_COPY;

    if (!tl_outbox_twin(&s->mirror, &s->row, &twin))
        cause = TL_WRITE_DUE;
    else if (twin.record.kind == TL_BOOKS_INVOICE)
        cause = TL_WRITE_CHARGED;
    else if (tl_marked_sum(&s->mirror, &s->row) == 0)
        cause = TL_WRITE_TWIN;
    else if (tl_twin_turn(&s->mirror, &twin.record) == TL_TURN_COPY)
        cause = TL_WRITE_TWICE;
    tl_mirror_row_free(&twin);
    return cause;
}

static void settle(struct step *s)
{
    s->row.again = 0;
    s->row.cause = question_of(s);
    s->row.pending = s->row.cause != TL_WRITE_DUE;
}

/* ---- requests ---- */

/* Nothing is decided from a record that cannot be read.  The poll that lists it holds its debt. */
static void readable_check(struct step *s, const struct tl_json *stored)
{
    if (s->status == TL_OK && tl_books_record_read(stored).state == TL_BOOKS_UNREADABLE)
        s->status = SET_ASIDE;
}

static void record_keep(const struct step *s, const struct tl_json *stored)
{
    (void)tl_mirror_put(&s->mirror, stored, (struct tl_mirror_arrival){.early_before = INT32_MIN});
}

static void refresh(struct step *s, enum tl_books_kind kind, const char *id)
{
    struct tl_json *stored = NULL;

    if (s->status == TL_OK)
        s->status = tl_books_get(s->session, kind, id, &stored, s->why);
    readable_check(s, stored);
    if (s->status == TL_OK) {
        tl_db_begin(s->mirror.records->db);
        record_keep(s, stored);
        s->status = tl_records_commit(s->mirror.records->db, s->why);
    }
    tl_json_free(stored);
}

static void invoice_refresh(struct step *s)
{
    refresh(s, TL_BOOKS_INVOICE, s->invoice.record.id);
    tl_mirror_row_free(&s->invoice);
    if (!tl_mirror_of_case(&s->mirror, &s->row.case_id, &s->invoice) && s->status == TL_OK)
        s->status = tl_why_set(s->why, TL_ERR_IO, "cannot read an invoice of the books again");
}

/* Reads the row's standing payments again, and gives their sum. */
static int64_t marked_refresh(struct step *s)
{
    struct tl_mirror_rows rows = {0};

    (void)tl_marked_load(&s->mirror, &s->row, &rows);
    for (size_t i = 0; i < rows.count; i++)
        refresh(s, TL_BOOKS_PAYMENT, rows.at[i].record.id);
    tl_mirror_rows_free(&rows);
    return tl_marked_sum(&s->mirror, &s->row);
}

static struct tl_books_payment payment_of(const struct step *s, int64_t minor,
                                          char mark[TL_BOOKS_MARK_TEXT])
{
    tl_mark_make(s->mirror.records, s->row.stem, s->row.turn, mark);
    return (struct tl_books_payment){.mark = mark,
                                     .customer_id = s->invoice.record.customer_id,
                                     .invoice_id = s->invoice.record.id,
                                     .account_id = s->row.account,
                                     .paid_on = s->row.late != 0 ? tl_today() : (int32_t)s->row.day,
                                     .currency = (uint32_t)s->row.currency,
                                     .amount_minor = minor};
}

/* True: the books have the row's next mark. */
static bool mark_find(struct step *s, int64_t minor)
{
    char mark[TL_BOOKS_MARK_TEXT];
    const struct tl_books_payment payment = payment_of(s, minor, mark);
    struct tl_json *found = NULL;
    size_t count;

    if (s->status == TL_OK)
        s->status = tl_books_find(s->session, &payment, &found, s->why);
    TL_EACH_ITEM (item, found)
        readable_check(s, item);
    count = s->status == TL_OK ? tl_json_count(found) : 0;
    if (count > 0) {
        tl_db_begin(s->mirror.records->db);
        for (size_t i = 0; i < count; i++) {
            record_keep(s, tl_json_at(found, i));
            tl_marked_put(&s->mirror, tl_books_record_read(tl_json_at(found, i)).id, s->row.stem,
                          s->row.turn);
        }
        s->status = tl_records_commit(s->mirror.records->db, s->why);
        invoice_refresh(s);
    }
    tl_json_free(found);
    return count > 0;
}

/* The row is on disk before the request leaves. */
static void sending_begin(struct step *s, int64_t minor)
{
    s->row.sending = minor;
    s->row.accepted = 0;
    s->row.tried_s = tl_now_s();
    s->row.cause = TL_WRITE_UNANSWERED;
    row_keep(s);
}

/* False: the books refused, or did not answer. */
static bool sending_answered(struct step *s, enum tl_books_refusal refusal)
{
    static const enum tl_write_cause causes[] = {[TL_BOOKS_LOCKED_PERIOD] = TL_WRITE_LOCKED,
                                                 [TL_BOOKS_MORE_THAN_OWED] = TL_WRITE_OVERPAID,
                                                 [TL_BOOKS_OTHER_CURRENCY] = TL_WRITE_CURRENCY,
                                                 [TL_BOOKS_WRONG_ACCOUNT] = TL_WRITE_ACCOUNT,
                                                 [TL_BOOKS_RECONCILED] = TL_WRITE_RECONCILED,
                                                 [TL_BOOKS_OTHER_REFUSAL] = TL_WRITE_REFUSED};

    s->row.accepted = refusal == TL_BOOKS_ACCEPTED;
    if (refusal != TL_BOOKS_ACCEPTED) {
        s->row.cause = causes[refusal];
        /* Another date helps only a payment, and only once. */
        if (refusal == TL_BOOKS_LOCKED_PERIOD && s->row.sending < 0)
            s->row.cause = TL_WRITE_LOCKED_RETURN;
        else if (refusal == TL_BOOKS_LOCKED_PERIOD && s->row.late != 0)
            s->row.cause = TL_WRITE_REFUSED;
        s->row.sending = 0;
    }
    row_keep(s);
    return s->status == TL_OK && refusal == TL_BOOKS_ACCEPTED;
}

/* ---- an outcome that is not known ---- */

static bool payment_confirm(struct step *s)
{
    struct tl_outbox_row *row = &s->row;
    const int64_t sent = row->sending;
    const bool found = mark_find(s, sent);

    if (!found && is_within(row->tried_s, FLIGHT_S))
        return false;
    if (found || row->accepted != 0) {
        const int64_t have = tl_marked_sum(&s->mirror, row);

        row->written = row->again != 0 && found ? have : row->written + sent;
        row->turn++;
        row->again = 0;
    }
    return true;
}

static bool reversal_confirm(struct step *s)
{
    const int64_t have = marked_refresh(s);

    if (have >= s->row.written && is_within(s->row.tried_s, FLIGHT_S))
        return false;
    invoice_refresh(s);
    s->row.written = have < s->row.written ? have : s->row.written;
    return true;
}

/* False: the request may still be under way. */
static bool sending_confirm(struct step *s)
{
    if (!(s->row.sending > 0 ? payment_confirm(s) : reversal_confirm(s)))
        return false;
    s->row.sending = s->row.accepted = 0;
    s->row.cause = TL_WRITE_DUE;
    row_keep(s);
    return s->status == TL_OK;
}

/* ---- the gate ---- */

/* It comes before a write's first request, so that a held row costs none. */
static bool is_held(struct step *s)
{
    struct tl_gate_verdict verdict;

    if (s->status == TL_OK)
        s->status = tl_db_status(s->mirror.records->db, s->why);
    if (s->status == TL_OK && !s->has_gate)
        s->status = tl_gate_open(&s->gate, s->connection->ws, NULL, s->why);
    s->has_gate = true;
    return s->status != TL_OK || tl_gate_check(&s->gate, TL_GATE_WRITE, &s->row.case_id, &verdict);
}

/* NULL: the row waits, or must be looked at again. */
static const struct tl_clearance *clearance_of(struct step *s)
{
    struct tl_gate_verdict verdict;

    if (s->status != TL_OK || s->restored)
        return NULL;
    s->outdated = tl_gate_prove(&s->gate);
    return s->outdated ? NULL : tl_gate_clear(&s->gate, TL_GATE_WRITE, &s->row.case_id, &verdict);
}

/* These two give false as sending_answered does. */
static bool payment_send(struct step *s, const struct tl_clearance *clearance, int64_t minor)
{
    enum tl_books_refusal refusal = TL_BOOKS_OTHER_REFUSAL;
    char mark[TL_BOOKS_MARK_TEXT];
    const struct tl_books_payment payment = payment_of(s, minor, mark);

    tl_clearance_require(clearance, TL_GATE_WRITE);
    sending_begin(s, minor);
    if (s->status == TL_OK)
        s->status = s->session->connector->pay(s->session, &payment, &refusal, s->why);
    return sending_answered(s, refusal);
}

static bool reversal_send(struct step *s, const struct tl_clearance *clearance, int64_t have)
{
    struct tl_mirror_rows rows = {0};
    enum tl_books_refusal refusal = TL_BOOKS_OTHER_REFUSAL;

    tl_clearance_require(clearance, TL_GATE_WRITE);
    (void)tl_marked_load(&s->mirror, &s->row, &rows);
    s->row.written = have;
    sending_begin(s, -have);
    if (s->status == TL_OK && rows.count > 0)
        s->status = s->session->connector->reverse(s->session, rows.at[0].record.id, tl_today(),
                                                   &refusal, s->why);
    tl_mirror_rows_free(&rows);
    return sending_answered(s, refusal);
}

/* ---- writing ---- */

static bool is_on_hold(const struct step *s)
{
    return ((s->row.cause >= TL_WRITE_LOCKED && s->row.cause <= TL_WRITE_REFUSED) ||
            s->row.cause == TL_WRITE_LOCKED_RETURN) &&
           is_within(s->row.tried_s, RETRY_S);
}

/* True: the books have changed, so the row needs another look. */
static bool reverse_one(struct step *s, int64_t have)
{
    const struct tl_clearance *clearance;

    if (is_on_hold(s) || is_held(s))
        return false;
    if (marked_refresh(s) != have)
        return true;
    clearance = clearance_of(s);
    return clearance != NULL && reversal_send(s, clearance, have);
}

static int64_t turn_next(const struct step *s)
{
    const int64_t unused = tl_db_number(
        s->mirror.records->db,
        "SELECT coalesce(max(turn), -1) + 1 FROM books_marked WHERE name = ? AND stem = ?",
        TL_VALUES(s->mirror.name, s->row.stem), 0);

    return unused > s->row.turn ? unused : s->row.turn;
}

/* True as above. */
static bool pay(struct step *s, int64_t minor)
{
    const struct tl_clearance *clearance;

    if (is_on_hold(s))
        return false;
    s->row.turn = turn_next(s);
    s->row.cause = s->row.turn < TL_OUTBOX_TURNS ? TL_WRITE_DUE : TL_WRITE_REFUSED;
    if (s->row.cause != TL_WRITE_DUE || is_held(s))
        return false;
    if (mark_find(s, minor))
        return true;
    clearance = clearance_of(s);
    return clearance != NULL && payment_send(s, clearance, minor);
}

/* ---- deciding ---- */

static int64_t charges_paid(const struct step *s)
{
    return tl_db_number(s->book->db,
                        "SELECT CAST(coalesce(sum(interest_minor + fee_minor + cost_minor), 0) AS"
                        " BIGINT) FROM payment WHERE case_id = ?",
                        TL_VALUES(TL_ID_TEXT(&s->row.case_id)), 0);
}

static int64_t charges_unlisted(const struct step *s)
{
    const struct tl_poll_case found = tl_poll_case_of(s->book, &s->row.case_id);
    const int64_t own = found.record != NULL ? tl_listing_sums(&found.c).own_minor : 0;

    tl_mem_free(found.record);
    return own;
}

static bool wait_for(struct step *s, enum tl_write_cause cause)
{
    s->row.cause = cause;
    return false;
}

/* An overpayment waits whole, because a list that showed a part of it would lose the customer's
 * credit.  Of a payment with our own charges, the invoice gets what it can take. */
static bool rest_write(struct step *s, int64_t have)
{
    const int64_t rest = s->row.want - have;
    const int64_t open = tl_mirror_open(&s->invoice.record);
    const bool fees = rest > open && rest - open <= charges_paid(s);

    if (s->invoice.record.state == TL_BOOKS_POSTED && s->invoice.record.currency != s->row.currency)
        return wait_for(s, TL_WRITE_CURRENCY);
    if (fees && open == 0 && have >= s->row.written) {
        s->row.written = have;
        return wait_for(s, TL_WRITE_FEES);
    }
    if (have != s->row.written && s->row.again == 0)
        return wait_for(s, have == 0 ? TL_WRITE_DELETED : TL_WRITE_CHANGED);
    if (rest <= open)
        return pay(s, rest);
    if (fees && open > 0 && (rest - open <= charges_unlisted(s) || s->row.written > 0))
        return pay(s, open);
    return wait_for(s, TL_WRITE_OVERPAID);
}

/* Records from a backup do not know what was written after it. */
static bool ledger_had(const struct step *s, int64_t minor)
{
    const struct tl_cell name = tl_cell_text(s->row.payment);

    return minor == s->row.most ||
           tl_db_number(s->book->db,
                        "SELECT 1 FROM (SELECT sum(amount_minor) OVER (ORDER BY leaf) AS stood FROM"
                        " payment WHERE " TL_OUTBOX_ENTRIES ") p WHERE stood = ? LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&s->row.case_id), name, name, minor), 0) != 0;
}

/* `linked`: the bookkeeper has entered it.  True: the row needs another look. */
static bool row_decide(struct step *s, bool linked)
{
    struct tl_outbox_row *row = &s->row;
    const int64_t have = tl_marked_sum(&s->mirror, row);
    const enum tl_write_cause question = question_of(s);

    if (row->agreed == row->want || (linked && row->want == row->most)) {
        settle(s);
        return false;
    }
    if (linked || (row->agreed >= 0 && have <= row->want && have < row->agreed))
        return wait_for(s, TL_WRITE_BY_HAND);
    if (have == row->want) {
        row->written = have;
        row->agreed = -1;
        settle(s);
        return false;
    }
    if ((have > row->want || have > row->written) && ledger_had(s, have))
        row->written = have;
    if (question == TL_WRITE_CHARGED || question == TL_WRITE_TWIN)
        return wait_for(s, question);
    if (have > row->want)
        return have == row->written || row->again != 0 ? reverse_one(s, have)
                                                       : wait_for(s, TL_WRITE_CHANGED);
    return rest_write(s, have);
}

static void row_follow(struct step *s)
{
    const bool held = tl_marked_sum(&s->mirror, &s->row) > 0;
    const bool linked = !held && tl_outbox_is_linked(&s->mirror, &s->row);

    if (s->row.most == 0) {
        s->row.pending = held;
        s->row.cause = TL_WRITE_LOST;
    } else if (s->row.account[0] == '\0' ||
               !tl_mirror_of_case(&s->mirror, &s->row.case_id, &s->invoice)) {
        settle(s);
    } else {
        /* Each look but the last ends with a request; books that never settle get no more. */
        for (unsigned look = 0; look < 16u && s->status == TL_OK; look++)
            if ((s->row.sending != 0 && !sending_confirm(s)) || !row_decide(s, linked))
                break;
        tl_mirror_row_free(&s->invoice);
    }
    if (s->status == TL_OK)
        s->status = tl_casebook_status(s->book, s->why);
    row_keep(s);
}

/* The proof that the node is current may bring a reversal of this row, or of a later one. */
static void stem_follow(struct step *s, const char *stem)
{
    for (unsigned look = 0; look < 3u && s->status == TL_OK; look++) {
        if (!tl_books_outbox_get(&s->mirror, stem, &s->row) || s->row.pending == 0)
            return;
        s->stored = s->row;
        s->outdated = false;
        row_follow(s);
        if (s->status == SET_ASIDE)
            s->status = TL_OK;
        if (!s->outdated || s->status != TL_OK)
            return;
        s->status = tl_written_gather(s->connection, false, s->why);
    }
}

enum tl_status tl_written_send(struct tl_connection *connection, struct tl_why *why)
{
    struct step s = {.connection = connection,
                     .session = &connection->session,
                     .mirror = tl_outbox_mirror(connection),
                     .status = tl_written_gather(connection, false, why),
                     .why = why};
    struct tl_outbox_rows rows = {0};
    int64_t restored_s = 0;

    /* One that makes its request fail goes last, and a reversal makes room for a payment. */
    if (s.status == TL_OK)
        tl_books_outbox_load(&s.mirror,
                             "pending = 1 ORDER BY abs(sending), CASE WHEN want < written THEN 0"
                             " ELSE 1 END, day, stem",
                             NULL, 0, &rows);
    if (rows.count > 0)
        s.status = tl_restores_last(connection->records, &restored_s, why);
    if (rows.count > 0 && s.status == TL_OK)
        s.status = tl_workspace_book(connection->ws, &s.book, why);
    s.restored = restored_s != 0 && is_within(restored_s, FLIGHT_S);
    for (size_t i = 0; i < rows.count && s.status == TL_OK; i++)
        stem_follow(&s, rows.at[i].stem);
    tl_mem_free(rows.at);
    return s.status == TL_OK ? tl_db_status(connection->records->db, why) : s.status;
}
