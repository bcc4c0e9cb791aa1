/* Posts settled debits, and reverses returned ones. */
#include "settle.h"

#include "autopay/doubts.h"
#include "autopay/started_payments.h"
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/outcome.h"
#include "post/checked.h"
#include "records/labels.h"
#include "workspace/customer_holds.h"
#include "workspace/locks.h"
#include "workspace/recorded_first.h"

#include "tl/return_codes.h"

/* These are looked at again each time: a restore may have taken their entries off the ledger, or a
 * person may have reversed one. */
#define RECENT_DAYS 14

struct debit_settler {
    struct tl_debit_session *d;
    struct tl_submitter *submitter;
    size_t posted;
    size_t reversed;
    bool *sent; /* of each debit: an entry went out for it */
    const struct tl_debit *debit;
    const struct tl_case *c; /* NULL: the member no longer sees the case */
    size_t at;
    bool is_first; /* among the debts that this debit pays */
};

static bool send(struct debit_settler *s, uint16_t type, int64_t on, const void *body)
{
    struct tl_debit_session *d = s->d;
    const struct tl_typed_entry typed = {.entry = {.type = type,
                                                   .case_id = s->debit->case_id,
                                                   .value_date = (int32_t)on,
                                                   .ext_ref = tl_bytes_str(s->debit->id)},
                                         .body = body,
                                         .given = UINT64_MAX,
                                         .not_personal = true};
    uint8_t memory[512];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    if (d->status != TL_OK || (s->c != NULL && tl_debit_on_ledger(d, s->c, type, s->debit)))
        return false;
    if (s->submitter == NULL)
        d->status =
            tl_submitter_open(&s->submitter, d->ws->client, TL_ENVELOPE_ENTRIES_MAX, d->why);
    if (d->status == TL_OK)
        d->status = tl_post_encode(d->ws->client, &typed, &bytes, d->why);
    if (d->status == TL_OK)
        d->status = tl_submitter_add(s->submitter, tl_buf_bytes(&bytes), d->why);
    s->sent[s->at] = true;
    return true;
}

/* A death, or a debtor's word that a debit was not authorized, counts whatever the account. */
bool tl_debit_code_is_past(const struct tl_debit *debit, const char *code)
{
    const enum tl_return_class kind = tl_return_class(tl_bytes_str(code));

    return debit->former && kind != TL_RETURN_FUNDS && kind != TL_RETURN_DEATH &&
           tl_return_reason(kind) == TL_REVERSAL_BOUNCED;
}

/* The payment cannot take the list's day: the contract judges a debit by its date. */
static void note_posted(struct debit_settler *s)
{
    s->posted += s->is_first;
    if (s->c != NULL && s->debit->state == TL_DEBIT_SENT && tl_debit_listed_early(s->c, s->debit))
        tl_warn(tl_workspace_listener(s->d->ws), NULL,
                "a list may have shown debit %s before it settled; if so, the balance is too low "
                "until a later list, and the plan may end early",
                s->debit->id);
}

/* Staff and programs know a debit that is due (known_payments.h), so this finds only what was
 * entered before its day.  That may well be the debtor's own payment, and the debit
 * must post in any case, for its return's sake. */
static void warn_of_twin(struct debit_settler *s)
{
    const struct tl_debit *debit = s->debit;
    const int64_t made_on = tl_db_number(s->d->db, "SELECT made_on FROM debit_file WHERE name = ?",
                                         TL_VALUES(debit->file), debit->settle_on);

    if (s->c != NULL && debit->state == TL_DEBIT_SENT &&
        tl_recorded_first(s->d->ws,
                          &(struct tl_own_payment){TL_ROUTE_DEBIT, TL_PAY_DIRECT_DEBIT,
                                                   debit->case_id, debit->amount_minor,
                                                   (int32_t)debit->settle_on, made_on * 86400}))
        tl_warn(tl_workspace_listener(s->d->ws), NULL,
                "an equal payment was recorded while debit %s was under way; if that is the debit, "
                "reverse it as an error",
                debit->id);
}

static void send_entries(struct debit_settler *s)
{
    const struct tl_debit *debit = s->debit;
    const bool paid = debit->posted && debit->amount_minor > 0;
    const struct tl_bytes name = paid ? tl_bytes_str(debit->id) : TL_BYTES_NONE;
    const struct tl_bytes code = tl_bytes_str(debit->code);
    const bool returned = debit->state == TL_DEBIT_RETURNED;
    const int64_t back_on =
        paid && debit->settle_on > debit->returned_on ? debit->settle_on : debit->returned_on;
    const struct tl_body_payment payment = {
        .payment = name, .amount_minor = debit->amount_minor, .method = TL_PAY_DIRECT_DEBIT};
    const struct tl_body_reversal reversal = {
        .payment = name,
        .reason =
            (uint8_t)(returned ? tl_return_reason(tl_return_class(code)) : TL_REVERSAL_ERROR)};

    if (paid && send(s, TL_ENTRY_PAYMENT, debit->settle_on, &payment)) {
        warn_of_twin(s);
        note_posted(s);
    }
    if (paid && debit->state != TL_DEBIT_SENT)
        s->reversed += send(s, TL_ENTRY_PAYMENT_REVERSAL, back_on, &reversal) && s->is_first;
    if (returned && code.len > 0 && !tl_debit_code_is_past(debit, debit->code))
        (void)send(s, TL_ENTRY_RETURN_CODE, back_on,
                   &(struct tl_body_return_code){.payment = name, .code = code});
}

/* The bank's entry for the return is looked for around this day. */
static int32_t reversed_on(const struct debit_settler *s)
{
    int32_t day = s->d->today;

    TL_FEW_ROWS (row, s->d->book->db,
                 "SELECT date FROM leaf WHERE case_id = ? AND ref = ? AND type = 'PAYMENT_REVERSAL'"
                 " AND void = 0 ORDER BY leaf DESC",
                 TL_VALUES(TL_ID_TEXT(&s->debit->case_id), s->debit->id))
        if (tl_date_parse(tl_row_bytes(row, "date"), &day))
            break;
    return day;
}

static void note_reversed_by_hand(struct debit_settler *s)
{
    if (s->debit->state == TL_DEBIT_SENT &&
        tl_debit_on_ledger(s->d, s->c, TL_ENTRY_PAYMENT_REVERSAL, s->debit))
        tl_db_put(s->d->db,
                  "UPDATE debit SET state = ?, returned_on = ? WHERE id = ? AND case_id = ? AND "
                  "state = ?",
                  TL_VALUES(TL_DEBIT_RETURNED, reversed_on(s), s->debit->id,
                            TL_ID_TEXT(&s->debit->case_id), TL_DEBIT_SENT));
}

static void send_all(struct debit_settler *s, const struct tl_debits *list)
{
    for (s->at = 0; s->at < list->count && tl_debiting_ok(s->d); s->at++) {
        struct tl_debit_case debt;

        s->debit = &list->item[s->at];
        s->is_first = s->at == 0 || strcmp(s->debit->id, s->debit[-1].id) != 0;
        s->c = tl_debit_case_load(&debt, s->d, &s->debit->case_id) ? &debt.c : NULL;
        if (s->c != NULL)
            note_reversed_by_hand(s);
        if (s->c != NULL || s->debit->synced != s->debit->version)
            send_entries(s);
        s->c = NULL;
        tl_debit_case_free(&debt);
    }
}

static void flush(struct debit_settler *s)
{
    struct tl_debit_session *d = s->d;
    struct tl_submitted_counts done;
    union tl_body body;
    uint16_t type;

    if (d->status == TL_OK)
        d->status = tl_submitter_flush(s->submitter, d->why);
    done = *tl_submitter_counts(s->submitter);
    tl_submitter_close(s->submitter);
    if (d->status == TL_OK && done.deferred > 0)
        d->status = tl_why_set(d->why, TL_ERR_FULL, "a block was full; try again");
    if (d->status == TL_OK) /* this waits until the node shows the block */
        d->status =
            tl_outcome_at(d->ws->client, done.first_leaf + done.leaves - 1u, &type, &body, d->why);
    (void)tl_why_wrap(d->why, d->status, "cannot post the debits");
    tl_debiting_book(d);
}

/* The money has moved either way, so the entry stands and a person must look at it. */
static bool warn_flagged(struct tl_debit_session *d, const struct tl_debit *debit, uint64_t since)
{
    char hex[TL_ID_TEXT_BYTES];

    if (tl_db_number(d->book->db,
                     "SELECT count(*) FROM leaf v JOIN leaf e ON e.leaf = v.cause WHERE v.case_id ="
                     " ? AND v.leaf >= ? AND v.type IN ('VIOLATION', 'DENIED') AND e.ref = ?",
                     TL_VALUES(tl_cell_case(hex, &debit->case_id), (int64_t)since, debit->id),
                     0) == 0)
        return false;
    tl_warn(tl_workspace_listener(d->ws), NULL,
            "the contract flagged debit %s; see the history of case %s", debit->id, hex);
    return true;
}

static void note_synced(struct tl_debit_session *d, const struct tl_debits *list)
{
    tl_db_begin(d->db);
    for (const struct tl_debit *debit = list->item; debit < list->item + list->count; debit++)
        if (debit->synced != debit->version)
            tl_db_put(d->db, "UPDATE debit SET synced = ? WHERE id = ? AND case_id = ?",
                      TL_VALUES(debit->version, debit->id, TL_ID_TEXT(&debit->case_id)));
    tl_debiting_commit(d);
}

static void note_due(struct tl_debit_session *d)
{
    tl_db_begin(d->db);
    tl_db_put(
        d->db,
        "UPDATE debit SET posted = 1, version = version + 1 WHERE posted = 0 AND state = ? AND"
        " settle_on <= ? AND file IN (SELECT name FROM debit_file WHERE written = 1)",
        TL_VALUES(TL_DEBIT_SENT, d->today));
    tl_debiting_commit(d);
}

/* With nothing new to post, nobody must wait for a large file.  False: the session has failed. */
static bool lock_if_needed(struct tl_debit_session *d, struct tl_payments_lock *lock)
{
    if (tl_db_number(d->db,
                     "SELECT 1 FROM debit WHERE synced <> version OR (posted = 0 AND state = ? AND"
                     " settle_on <= ?) LIMIT 1",
                     TL_VALUES(TL_DEBIT_SENT, d->today), 0) != 0)
        d->status = tl_payments_lock_all(lock, d->ws, TL_LOCK_PATIENTLY, d->why);
    if (d->status == TL_ERR_FULL)
        (void)tl_why_set(d->why, d->status,
                         "other payments are being recorded, so the ledger does not have the "
                         "latest debits and their reversals yet; try again in a few minutes");
    if (d->status != TL_OK)
        tl_payments_unlock(lock);
    return d->status == TL_OK;
}

void tl_debits_settle(struct tl_debit_session *d, struct tl_settled *sum)
{
    const struct tl_cell recent = tl_cell_int(d->today - RECENT_DAYS);
    struct debit_settler s = {.d = d};
    struct tl_payments_lock lock = {.ws = NULL};
    struct tl_debits list;
    uint64_t since;

    if (!tl_debiting_ok(d) || !tl_debits_in_use(d->db))
        return;
    if (!lock_if_needed(d, &lock))
        return;
    tl_debit_files_find(d);
    note_due(d);
    list = tl_debits_where(d, "(synced <> version OR (posted = 1 AND settle_on >= ?))", &recent, 1);
    tl_debiting_book(d);
    since = d->status == TL_OK ? d->book->next : 0;
    s.sent = tl_mem_new(list.count + 1u, sizeof *s.sent);
    send_all(&s, &list);
    if (s.submitter != NULL)
        flush(&s);
    for (size_t i = 0; i < list.count && tl_debiting_ok(d); i++)
        if (s.sent[i])
            sum->flagged += warn_flagged(d, &list.item[i], since);
    if (tl_debiting_ok(d) && list.count > 0)
        note_synced(d, &list);
    tl_payments_unlock(&lock);
    if (d->status == TL_OK && s.reversed > 0) /* a paid invoice may be open again */
        tl_customer_holds_extend(d->ws);
    if (d->status == TL_OK) {
        tl_started_payments_try(d->ws, TL_ON_WAY_DEBIT);
        sum->posted += s.posted;
        sum->reversed += s.reversed;
    }
    tl_mem_free(s.sent);
    tl_mem_free(list.item);
}

enum tl_status tl_settled_tell(struct tl_workspace *ws, const struct tl_settled *sum,
                               enum tl_status status)
{
    if (sum->posted + sum->reversed > 0)
        tl_inform(tl_workspace_listener(ws), NULL, "debits posted: %zu; reversed: %zu", sum->posted,
                  sum->reversed);
    return status == TL_OK && sum->flagged > 0 ? TL_ERR_PARTIAL : status;
}
