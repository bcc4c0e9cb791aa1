/* Sends stored operations again, so that each counts once.
 *
 * The first envelope may be final, still in some node's queue, or lost.  The contract drops a
 * second entry with its reference, whichever of the member's keys signs it.  What a reference
 * cannot rule out is looked for on the ledger: the same fact, entered anew or brought by another
 * route. */
#include "waiting.h"
#include "waiting_rows.h"

#include "base/mem.h"
#include "client/findings.h"
#include "client/outcome.h"
#include "client/repeats.h"
#include "client/requests.h"
#include "records/gate_holds.h"
#include "workspace/locks.h"
#include "workspace/node_view.h"

#include "tl/check.h"

/* A node that has just started does not know yet that the ledger is stalled. */
#define PATIENCE_MS 3000u

struct resend {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_client *client; /* with little patience; NULL until something is sent */
    uint32_t guest;           /* that it writes for */
    enum tl_status status;
    struct tl_why *why;
    char reason[TL_HOLD_TEXT]; /* for a person, about the row at hand; or "" */
};

struct fact {
    struct tl_bytes bytes;
    const struct tl_type_info *type;
    struct tl_entry head;
    union tl_body body;
};

static bool fact_read(struct fact *fact, struct tl_bytes bytes)
{
    fact->bytes = bytes;
    return tl_entry_decode(&fact->head, &fact->body, &fact->type, bytes) == TL_OK;
}

/* 0: it is no payment. */
static int64_t paid_minor(const struct fact *fact)
{
    return fact->head.type == TL_ENTRY_PAYMENT         ? fact->body.payment.amount_minor
           : fact->head.type == TL_ENTRY_PAYMENT_SHARE ? fact->body.share.amount_minor
                                                       : 0;
}

static void refer(struct resend *r, const struct fact *fact, const char *reason)
{
    if (r->reason[0] == '\0')
        TL_SHORTEN(r->reason, "the stored %s of %s is not recorded: %s", fact->type->name,
                   TL_DATE(fact->head.value_date), reason);
}

/* ---- what the ledger has ---- */

struct search {
    struct resend *r;
    const struct fact *ours;
    bool ordered; /* it is known which records came after it was stored */
    bool recorded;
    bool other_payment;
    bool equal_payment;
};

/* A dispute is named after its reference, and a second one would need its own answer. */
static bool is_same_dispute(const struct tl_body_dispute *a, const struct tl_body_dispute *b)
{
    return a->regime == b->regime && a->reason == b->reason && a->written == b->written &&
           a->disputed_minor == b->disputed_minor;
}

static bool is_same(const struct search *s, const struct fact *theirs)
{
    const struct fact *ours = s->ours;
    const bool same_ref = tl_bytes_eq(ours->head.ext_ref, theirs->head.ext_ref);
    char what[TL_REPEAT_TEXT];

    if ((paid_minor(ours) != 0 && !same_ref) ||
        (!s->ordered && (!same_ref || ours->head.ext_ref.len == 0)))
        return false;
    return ours->head.type == TL_ENTRY_DISPUTE_OPENED
               ? is_same_dispute(&ours->body.dispute, &theirs->body.dispute)
               : !tl_repeat_differs(theirs->bytes, ours->bytes, TL_REPEAT_OF_FILE, what);
}

/* A record that this key may not read, or that is pruned, is left to the reference. */
static bool take_leaf(struct search *s, const struct tl_db_row *row)
{
    struct tl_why why = {0};
    struct tl_leaf leaf;
    struct fact theirs;
    const enum tl_status status =
        tl_outcome_leaf(s->r->ws->client, (uint64_t)tl_row_int(row, "leaf"), &leaf, &why);

    if (tl_failure_passes(status))
        s->r->status = tl_why_set(s->r->why, status, "%s", why.text);
    if (status != TL_OK || leaf.kind != TL_LEAF_ENTRY || !fact_read(&theirs, leaf.bytes))
        return s->r->status == TL_OK;
    s->recorded = is_same(s, &theirs);
    s->other_payment = paid_minor(&theirs) != 0;
    s->equal_payment =
        s->equal_payment || (s->other_payment && paid_minor(&theirs) == paid_minor(s->ours));
    return !s->recorded;
}

static bool has_name(const struct fact *fact)
{
    return fact->head.ext_ref.len > 0 ||
           (fact->head.type == TL_ENTRY_PAYMENT ? fact->body.payment.payment
                                                : fact->body.share.payment)
                   .len > 0;
}

/* If it is not, and is a payment that might count twice, it goes to a person. */
static bool is_recorded(struct resend *r, const struct fact *fact, uint64_t from_leaf)
{
    const int64_t paid = paid_minor(fact);
    struct search s = {.r = r, .ours = fact, .ordered = from_leaf != 0};
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&fact->head.case_id)),
                                    tl_cell_text(paid != 0 ? "PAYMENT" : fact->type->name),
                                    tl_cell_text(paid != 0 ? "PAYMENT_SHARE" : fact->type->name),
                                    tl_cell_int((int64_t)from_leaf),
                                    tl_cell_bytes(fact->head.ext_ref)};

    TL_FEW_ROWS (row, r->book->db,
                 "SELECT leaf FROM leaf WHERE case_id = ? AND type IN (?, ?) AND void = 0 AND (leaf"
                 " >= ? OR (ref = ? AND ref <> '')) ORDER BY leaf",
                 cells, 5)
        if (!take_leaf(&s, row))
            break;
    if (s.recorded || paid == 0)
        return s.recorded;
    if (s.equal_payment ||
        (s.other_payment &&
         tl_db_number(r->book->db, "SELECT owed_minor FROM case_now WHERE case_id = ?", cells, 1,
                      0) < paid))
        refer(r, fact, "a payment that was recorded meanwhile may be the same one");
    else if (!has_name(fact))
        refer(r, fact, "without a reference, it might count twice if it were sent again");
    return false;
}

/* ---- sending ---- */

static void client_open(struct resend *r)
{
    struct tl_client_config config = *tl_client_config(r->ws->client);

    config.guest = &r->guest;
    config.timeout_ms = config.timeout_ms < PATIENCE_MS ? config.timeout_ms : PATIENCE_MS;
    if (r->client == NULL)
        r->status = tl_client_open(&r->client, &config, r->why);
}

/* The contract cannot deny most facts, but some findings leave one without effect. */
static const char *denial_of(const struct tl_write *write)
{
    const struct tl_json *decisions = tl_json_get(write->row, "decisions");

    for (size_t i = 0; i < tl_json_count(decisions) && !write->found.dropped; i++) {
        const struct tl_json *one = tl_json_at(decisions, i);
        const char *why = tl_json_get_str(tl_json_get(one, "body"), "why");

        if (tl_json_has_str(one, "type", "DENIED") || tl_finding_voids(tl_bytes_str(why)))
            return why;
    }
    return write->status != TL_OK ? write->why.text
           : write->verdict == TL_ERR_REFUSED || (write->verdict != TL_OK && write->found.unseen)
               ? "the member is not a party to the debt"
               : NULL;
}

static void judge(struct resend *r, const struct tl_write *write)
{
    const char *denial = denial_of(write);
    struct fact fact;

    TL_CHECK(fact_read(&fact, write->entry));
    if (tl_failure_passes(write->status) || write->status == TL_ERR_REVOKED)
        r->status = tl_why_set(r->why, write->status, "%s", write->why.text);
    else if (denial != NULL && tl_type_is_awaited(fact.head.type))
        refer(r, &fact, denial);
}

/* The next row is compared with these entries, so the reporting database must have them. */
static void send(struct resend *r, struct tl_write **writes, size_t count)
{
    union tl_body body;
    uint16_t type;

    client_open(r);
    if (r->status != TL_OK)
        return;
    writes[0]->joined = false;
    tl_writes_submit(r->client, writes, count, TL_ENVELOPE_ENTRIES_MAX);
    for (size_t i = 0; i < count && r->status == TL_OK; i++)
        judge(r, writes[i]);
    if (r->status == TL_OK && writes[count - 1u]->found.end > 0)
        r->status =
            tl_outcome_at(r->client, writes[count - 1u]->found.end - 1u, &type, &body, r->why);
    if (r->status == TL_OK)
        r->status = tl_casebook_update(r->book, r->why);
}

/* ---- a row ---- */

/* Gives how many writes are left to send; 0: the ledger has every fact. */
static size_t missing_of(struct resend *r, const struct tl_waiting_row *row,
                         struct tl_write **missing)
{
    size_t count = 0;
    bool any = false;

    for (size_t i = 0; i < row->count && r->status == TL_OK; i++) {
        struct fact fact;

        if (!fact_read(&fact, row->write[i].entry))
            r->status = tl_why_set(r->why, TL_ERR_ENCODING, "a later release stored an entry");
        else if (!tl_type_is_awaited(fact.head.type) || !is_recorded(r, &fact, row->from_leaf))
            missing[count++] = &row->write[i];
        else
            continue;
        any = any || tl_type_is_awaited(fact.head.type);
    }
    if (r->status == TL_OK)
        r->status = tl_casebook_status(r->book, r->why);
    return any ? count : 0;
}

static bool may_send(struct resend *r, const struct tl_waiting_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (!tl_key_may_send(r->ws, row->write[i].entry))
            return false;
    return !row->busy && !row->for_person;
}

static void conclude(struct resend *r, const struct tl_waiting_row *row, bool done)
{
    tl_db_begin(r->records->db);
    if (done)
        tl_waiting_row_drop(r->records, row->id);
    else
        tl_waiting_row_refer(r->records, row, r->reason);
    r->status = tl_records_commit(r->records->db, r->why);
}

static void resend(struct resend *r, const struct tl_waiting_row *row)
{
    struct tl_write **missing = tl_mem_new(row->count, sizeof(struct tl_write *));
    size_t count;
    bool ours;

    r->reason[0] = '\0';
    r->guest = row->guest;
    count = missing_of(r, row, missing);
    ours = r->status == TL_OK && count > 0 && may_send(r, row);
    if (ours && r->reason[0] == '\0')
        send(r, missing, count);
    if (r->status == TL_OK && (count == 0 || ours))
        conclude(r, row, count == 0 || r->reason[0] == '\0');
    tl_mem_free(missing);
}

static enum tl_status node_reach(struct resend *r)
{
    struct tl_node_view view;
    const enum tl_status status = tl_node_view_ask(r->ws, &view, r->why);

    return status == TL_OK ? tl_workspace_book(r->ws, &r->book, r->why) : status;
}

static bool has_payment(const struct tl_waiting_row *row)
{
    struct fact fact;

    for (size_t i = 0; i < row->count; i++)
        if (fact_read(&fact, row->write[i].entry) && paid_minor(&fact) != 0)
            return true;
    return false;
}

/* The search for an equal payment and the sending are one step. */
static void resend_locked(struct resend *r, const struct tl_waiting_row *row)
{
    struct tl_payments_lock lock = {.ws = NULL};
    const bool locks = has_payment(row) && may_send(r, row);

    if (locks)
        r->status = tl_payments_lock_all(&lock, r->ws, TL_LOCK_BRIEFLY, r->why);
    if (locks && r->status == TL_OK)
        r->status = tl_casebook_update(r->book, r->why);
    if (r->status == TL_OK)
        resend(r, row);
    tl_payments_unlock(&lock);
}

enum tl_status tl_waiting_entries_resend(struct tl_workspace *ws, struct tl_why *why)
{
    struct resend r = {.ws = ws, .records = tl_waiting_records(ws), .why = why};
    struct tl_json *ids;

    if (r.records == NULL)
        return TL_OK;
    ids = tl_waiting_ids(r.records);
    if (tl_json_count(ids) > 0)
        r.status = node_reach(&r);
    for (size_t i = 0; i < tl_json_count(ids) && r.status == TL_OK && r.book != NULL; i++) {
        struct tl_waiting_row row;

        if (tl_waiting_row_load(&row, r.records, tl_json_chars(tl_json_at(ids, i))))
            resend_locked(&r, &row);
        tl_waiting_row_free(&row);
        tl_db_reset(r.records->db); /* a damaged row keeps its hold, and must not stop the others */
    }
    if (r.client != NULL)
        tl_client_close(r.client);
    tl_json_free(ids);
    return tl_why_wrap(why, r.status, "stored entries are not final yet");
}
