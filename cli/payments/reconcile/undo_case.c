/* Finds in a case's history what a run's entries did, and makes the entries that reverse them. */
#include "undo.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/findings.h"
#include "client/requests.h"
#include "import/counterparts.h"

#include "tl/check.h"
#include "tl/listing.h"

/* An entry of the case.  Its body is decoded when it is needed. */
struct past {
    uint64_t leaf;
    uint8_t *bytes;
    size_t len;
    struct tl_entry entry;
    bool ours;
    bool is_void; /* it had no effect */
    bool flagged;
    bool undone;
    uint32_t tries; /* reversals of it that had no effect */
};

struct history {
    struct tl_undo *undo;
    struct tl_id id;
    struct past *past; /* oldest first, from the case's last agreement on */
    size_t count;
    size_t cap;
    struct finding {
        uint64_t leaf;
        bool voids;
    } * finding;
    size_t findings;
    size_t finding_cap;
    struct tl_case c; /* borrows from the client; only its numbers are read */
    struct tl_listing listing;
};

struct tl_undo_step *tl_undo_step_add(struct tl_undo *undo, const struct tl_id *id, uint16_t type,
                                      const char *reason)
{
    undo->step = tl_mem_grow(undo->step, &undo->step_cap, undo->steps + 1u, sizeof *undo->step);
    undo->step[undo->steps] = (struct tl_undo_step){
        .case_id = *id,
        .type = type,
        .on = TL_DATE_NONE,
        .reason = reason != NULL ? tl_mem_copy(reason, strlen(reason)) : NULL};
    return &undo->step[undo->steps++];
}

/* ---- reading ---- */

static bool voids(const struct tl_decision *finding)
{
    struct tl_body_violation body;

    return finding->type != TL_DECISION_VIOLATION ||
           (tl_record_decode(&tl_body_violation_record, &body, finding->body) == TL_OK &&
            tl_finding_voids(body.why));
}

static bool take_decision(struct history *h, struct tl_bytes bytes)
{
    struct tl_decision decision;
    struct tl_input cause;

    if (tl_record_decode(&tl_decision_record, &decision, bytes) != TL_OK)
        return false;
    if ((decision.type == TL_DECISION_DENIED || decision.type == TL_DECISION_DUPLICATE ||
         decision.type == TL_DECISION_DEFERRED || decision.type == TL_DECISION_VIOLATION) &&
        tl_list_next(&decision.inputs, &tl_input_record, &cause))
        TL_APPEND(h->finding, h->findings, h->finding_cap,
                  (struct finding){cause.leaf, voids(&decision)});
    return true;
}

/* The node gives the newest first, so an entry's findings are known when it comes. */
static bool take_leaf(struct history *h, const struct tl_leaf_item *item)
{
    struct tl_leaf leaf;
    struct past *past;

    if (tl_record_decode(&tl_leaf_record, &leaf, item->leaf) != TL_OK)
        return false;
    if (leaf.kind == TL_LEAF_DECISION)
        return take_decision(h, leaf.bytes);
    past = TL_APPENDED(h->past, h->count, h->cap);
    *past =
        (struct past){.leaf = item->index,
                      .bytes = (uint8_t *)tl_mem_copy((const char *)leaf.bytes.ptr, leaf.bytes.len),
                      .len = leaf.bytes.len};
    for (size_t i = 0; i < h->findings; i++)
        if (h->finding[i].leaf == past->leaf)
            *(h->finding[i].voids ? &past->is_void : &past->flagged) = true;
    return tl_entry_decode(&past->entry, NULL, NULL, tl_bytes(past->bytes, past->len)) == TL_OK;
}

static enum tl_status history_read(struct history *h, struct tl_why *why)
{
    struct tl_history_query query = {h->id, UINT64_MAX, TL_API_PAGE_MAX};
    struct tl_leaf_page page = {.more = true};
    struct tl_leaf_item item;

    while (page.more) {
        const enum tl_status status = tl_ask_history(h->undo->ws->client, &query, &page, why);

        if (status != TL_OK)
            return status;
        while (tl_list_next(&page.leaves, &tl_leaf_item_record, &item)) {
            if (item.index < h->c.opened_leaf)
                return TL_OK;
            if (!take_leaf(h, &item))
                return tl_undecodable("HISTORY", why);
        }
        query.from = page.next;
    }
    return TL_OK;
}

static void history_turn(struct history *h)
{
    for (size_t i = 0; i < h->count / 2u; i++) {
        const struct past other = h->past[i];

        h->past[i] = h->past[h->count - 1u - i];
        h->past[h->count - 1u - i] = other;
    }
}

static union tl_body body_of(const struct past *past)
{
    union tl_body body;
    struct tl_entry entry;

    (void)!tl_entry_decode(&entry, &body, NULL, tl_bytes(past->bytes, past->len));
    return body;
}

static bool begins_with(struct tl_bytes ref, const char *start)
{
    return ref.len > strlen(start) && memcmp(ref.ptr, start, strlen(start)) == 0;
}

static bool is_reversal(const struct past *past)
{
    const struct tl_bytes ref = past->entry.ext_ref;

    return past->entry.type == TL_ENTRY_UNDO || begins_with(ref, TL_UNDO_REF);
}

static bool reverses(const struct past *reversal, const struct past *past)
{
    char ref[TL_EXT_REF_MAX];
    union tl_body body;

    TL_FORMAT(ref, TL_UNDO_REF "%" PRIu64 "/", past->leaf);
    if (reversal->entry.type != TL_ENTRY_UNDO)
        return begins_with(reversal->entry.ext_ref, ref) ||
               begins_with(reversal->entry.ext_ref, tl_counterpart_refs(&past->entry).undo);
    body = body_of(reversal);
    return body.undo.about == past->entry.type &&
           tl_bytes_eq(body.undo.entry_ref, past->entry.ext_ref);
}

static void mark_reversed(struct history *h, size_t reversal)
{
    for (size_t i = reversal; i-- > 0;) {
        struct past *past = &h->past[i];

        if (past->is_void || !reverses(&h->past[reversal], past))
            continue;
        past->tries += h->past[reversal].is_void;
        past->undone = past->undone || !h->past[reversal].is_void;
        return;
    }
}

static void history_mark(struct history *h, const struct tl_hash *hash, size_t count)
{
    for (size_t i = 0; i < h->count; i++) {
        struct tl_hash own;

        tl_hash_plain(&own, tl_bytes(h->past[i].bytes, h->past[i].len));
        for (size_t k = 0; k < count && !h->past[i].ours; k++)
            h->past[i].ours = tl_hash_eq(&own, &hash[k]);
        if (is_reversal(&h->past[i]))
            mark_reversed(h, i);
    }
}

static bool stands(const struct past *past)
{
    return !past->is_void && !past->undone;
}

/* ---- one entry ---- */

struct reversal {
    uint16_t type;
    union tl_body body;
};

static const char *by_undo(const struct past *past, const union tl_body *was, struct reversal *out)
{
    struct tl_body_undo *undo = &out->body.undo;

    out->type = TL_ENTRY_UNDO;
    *undo = (struct tl_body_undo){.about = past->entry.type,
                                  .entry_ref = past->entry.ext_ref,
                                  .entry_on = past->entry.value_date};
    switch (past->entry.type) {
    case TL_ENTRY_AGREEMENT:
        return NULL;
    case TL_ENTRY_CANCEL_DEBT:
        return was->cancel.reason == TL_CANCEL_ERROR ? NULL : "only a void can be undone";
    case TL_ENTRY_PAYMENT:
        undo->payment = was->payment.payment;
        return NULL;
    case TL_ENTRY_PAYMENT_SHARE:
        undo->payment = was->share.payment;
        return NULL;
    case TL_ENTRY_PAYMENT_REVERSAL:
        undo->payment = was->reversal.payment;
        undo->amount_minor = was->reversal.fee_minor;
        return past->flagged ? "it was flagged, so its effect is not certain" : NULL;
    case TL_ENTRY_LISTED:
        undo->amount_minor = was->listed.open_minor;
        return NULL;
    case TL_ENTRY_TAKEN_OVER:
        undo->amount_minor = was->taken_over.paid_minor;
        return NULL;
    case TL_ENTRY_CHARGE:
        undo->bucket = was->charge.bucket;
        undo->amount_minor = was->charge.amount_minor;
        return NULL;
    case TL_ENTRY_ADJUSTMENT:
        undo->bucket = was->adjustment.bucket;
        undo->amount_minor = was->adjustment.amount_minor;
        return past->flagged && undo->amount_minor < 0 ? "it counted only in part" : NULL;
    case TL_ENTRY_REFUND_PAID:
        undo->amount_minor = was->refund.amount_minor;
        return past->flagged ? "it counted only in part" : NULL;
    default:
        return "this type of entry stays on record";
    }
}

/* The last due date that an entry stated before the one at `at`; none, if one of others follows. */
static int32_t due_before(const struct history *h, size_t at)
{
    int32_t due_on = TL_DATE_NONE;

    for (size_t i = 0; i < h->count; i++) {
        const uint16_t type = h->past[i].entry.type;
        const union tl_body body = body_of(&h->past[i]);

        if (!stands(&h->past[i]) || i == at)
            continue;
        if (i > at && !h->past[i].ours && (type == TL_ENTRY_DUE_DATE || type == TL_ENTRY_REAGE))
            return TL_DATE_NONE;
        if (i < at && type == TL_ENTRY_AGREEMENT)
            due_on = body.agreement.due_on;
        else if (i < at && (type == TL_ENTRY_DUE_DATE || type == TL_ENTRY_REAGE))
            due_on = body.reage.due_on;
        else if (i < at && type == TL_ENTRY_LISTED && body.listed.due_on != TL_DATE_NONE)
            due_on = body.listed.due_on;
    }
    return due_on;
}

static bool is_followed_by(const struct history *h, size_t at, uint16_t type)
{
    for (size_t i = at + 1u; i < h->count; i++)
        if (h->past[i].entry.type == type && stands(&h->past[i]) && !is_reversal(&h->past[i]))
            return true;
    return false;
}

/* A release would also end a hold that somebody else wants. */
static bool is_only_hold(const struct history *h, size_t at, uint8_t hold)
{
    bool only = true;

    for (size_t i = 0; i < h->count; i++) {
        const struct past *past = &h->past[i];
        const bool sets = past->entry.type == TL_ENTRY_HOLD_SET;

        if (i == at || !stands(past) || is_reversal(past) ||
            (!sets && past->entry.type != TL_ENTRY_HOLD_RELEASE) || body_of(past).hold.hold != hold)
            continue;
        only = i < at && !sets;
    }
    return only;
}

/* NULL: *out reverses the entry. */
static const char *reversal_of(const struct history *h, size_t at, const union tl_body *was,
                               struct reversal *out)
{
    switch (h->past[at].entry.type) {
    case TL_ENTRY_DUE_DATE:
        *out = (struct reversal){TL_ENTRY_DUE_DATE, {.reage = {due_before(h, at)}}};
        return out->body.reage.due_on != TL_DATE_NONE ? NULL : "another due date replaced it";
    case TL_ENTRY_CREDIT_MOVED:
        *out = (struct reversal){TL_ENTRY_CREDIT_MOVED, *was};
        out->body.credit_moved.from_case = was->credit_moved.to_case;
        out->body.credit_moved.to_case = was->credit_moved.from_case;
        return NULL;
    case TL_ENTRY_HOLD_SET:
        *out = (struct reversal){TL_ENTRY_HOLD_RELEASE, {.hold = {.hold = was->hold.hold}}};
        return is_only_hold(h, at, was->hold.hold) ? NULL
                                                   : "other entries set or released that hold";
    case TL_ENTRY_DISPUTE_OPENED:
        *out = (struct reversal){TL_ENTRY_DISPUTE_RESOLVED,
                                 {.resolution = {was->dispute.dispute, TL_OUTCOME_WITHDRAWN, 0}}};
        return is_followed_by(h, at, TL_ENTRY_DISPUTE_RESOLVED) ||
                       (was->dispute.dispute.len == 0 && h->c.disputes.count != 1)
                   ? "the case has had other disputes or resolutions"
                   : NULL;
    case TL_ENTRY_PLACEMENT_OFFER:
        *out = (struct reversal){TL_ENTRY_PLACEMENT_RECALL, {.answer = {TL_BYTES_NONE}}};
        return h->c.placement == TL_PLACEMENT_NONE ||
                       is_followed_by(h, at, TL_ENTRY_PLACEMENT_OFFER)
                   ? "that placement has ended"
                   : NULL;
    default:
        return by_undo(&h->past[at], was, out);
    }
}

static bool amount_of(const struct past *past, const union tl_body *body, int64_t *out)
{
    static const char *const names[] = {"amount_minor", "open_minor", "principal_minor"};
    const struct tl_record *record = tl_type_find(past->entry.type)->body;

    for (size_t i = 0; i < record->count; i++)
        for (size_t k = 0; k < TL_COUNT(names); k++)
            if (strcmp(record->fields[i].name, names[k]) == 0) {
                (void)memcpy(out, (const uint8_t *)body + record->fields[i].offset, sizeof *out);
                return true;
            }
    return false;
}

static void step_encode(struct tl_undo_step *step, const struct past *past,
                        const struct reversal *reversal)
{
    uint8_t memory[1024];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    TL_EMPTY_TEXT(ref);
    struct tl_entry entry = {
        .type = reversal->type, .case_id = step->case_id, .value_date = tl_today()};

    if (reversal->type == TL_ENTRY_UNDO)
        tl_text_set(&ref, TL_UNDO_REF "%" PRIu64 "/%" PRIu32, past->leaf, past->tries);
    else
        tl_text_set(&ref, "%s%" PRIu32, tl_counterpart_refs(&past->entry).undo, past->tries);
    entry.ext_ref = tl_bytes_str(ref);
    TL_CHECK(tl_entry_encode(&buf, &entry, &reversal->body));
    step->entry = (uint8_t *)tl_mem_copy((const char *)memory, buf.len);
    step->entry_len = buf.len;
}

/* ---- the case ---- */

static const char later_entries[] = "the case has later entries";

/* Storing an address also records its time zones and its state, a match follows from the vault, a
 * change of policy from the customer's schedule, and a confirmation and a debt's facts from the
 * load. */
static bool follows_by_itself(uint16_t type)
{
    return type == TL_ENTRY_ZONES_FOUND || type == TL_ENTRY_PERSON_MATCH ||
           type == TL_ENTRY_POLICY_MOVE || type == TL_ENTRY_CONFIRMED ||
           type == TL_ENTRY_DEBT_FACTS || type == TL_ENTRY_MOVED ||
           (type >= TL_ENTRY_VAULT_PUT && type <= TL_ENTRY_ERASURE_ATTESTED);
}

static bool keeps_case(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_SHARE ||
           type == TL_ENTRY_CREDIT_MOVED;
}

static bool concerns_others(const struct tl_case *c)
{
    return c->reporting == TL_REPORTING_FURNISHED || c->legal != TL_LEGAL_NONE || c->for_sale;
}

static bool has_money(const struct tl_case *c)
{
    return c->paid_minor != 0 || c->credit_minor != 0;
}

/* Where the run opened the case and it cannot go, its other entries stay too: undoing only those
 * could leave a debt that was never owed. */
static const char *obstacle_of(const struct history *h)
{
    const struct tl_case *c = &h->c;
    const char *obstacle = NULL;
    int64_t disputes = c->disputes.count;
    bool later_lists = false;

    if (h->count == 0 || !h->past[0].ours || h->past[0].entry.type != TL_ENTRY_AGREEMENT)
        return NULL;
    for (size_t i = 1; i < h->count; i++) {
        const struct past *past = &h->past[i];

        if (!stands(past) || is_reversal(past) || follows_by_itself(past->entry.type))
            continue;
        disputes -= past->ours && past->entry.type == TL_ENTRY_DISPUTE_OPENED;
        if (past->ours)
            continue;
        if (keeps_case(past->entry.type) && has_money(c))
            return "the case holds later payments or credit; undo those first";
        later_lists = later_lists || past->entry.type == TL_ENTRY_LISTED;
        obstacle = later_entries;
    }
    if (later_lists)
        return "a later list changed the case; undo that first";
    if (disputes > 0 || concerns_others(c))
        return "the debt is disputed, reported, in court or for sale";
    if (!tl_listing_follows(c) && (c->voided.count == 0 || c->voided_by_fact))
        return "the debt has ended";
    return h->undo->request.allow_later ? NULL : obstacle;
}

/* A payment or a later list may have closed the invoice as well. */
static bool is_idle_row(const struct history *h, int32_t on, int64_t open_minor)
{
    struct tl_listing without = h->listing;
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];

    for (uint32_t i = h->listing.rows; i-- > 0;) {
        const struct tl_list_row *row = &h->listing.row[i];

        if (row->on != on || row->open_minor != open_minor)
            continue;
        tl_listing_remove_row(&without, i);
        return tl_listing_solve(&without, unexplained) == row->unexplained_minor;
    }
    return false;
}

static void steps_add(const struct history *h)
{
    const char *obstacle = obstacle_of(h);

    for (size_t i = 0; i < h->count; i++) {
        const struct past *past = &h->past[i];
        const union tl_body was = body_of(past);
        struct reversal reversal;
        struct tl_undo_step *step;
        const char *reason;

        if (!past->ours || !stands(past))
            continue;
        reason = reversal_of(h, i, &was, &reversal);
        step =
            tl_undo_step_add(h->undo, &h->id, past->entry.type, reason != NULL ? reason : obstacle);
        step->leaf = past->leaf;
        step->on = past->entry.value_date;
        step->currency = h->c.currency;
        step->has_amount = amount_of(past, &was, &step->amount_minor);
        step->idle = step->type == TL_ENTRY_LISTED && is_idle_row(h, step->on, step->amount_minor);
        step->waits = reason == NULL && obstacle == later_entries;
        if (step->reason == NULL)
            step_encode(step, past, &reversal);
    }
}

/* TL_ERR_NOT_FOUND: the run's entries found no case, or it has been undone. */
static enum tl_status case_read(struct history *h, struct tl_why *why)
{
    struct tl_case_reply reply;
    const enum tl_status status =
        tl_ask_case(h->undo->ws->client, &(struct tl_case_query){h->id, false}, &reply, why);

    if (status != TL_OK || reply.value.len == 0)
        return status != TL_OK ? status : TL_ERR_NOT_FOUND;
    if (tl_case_decode(&h->c, reply.value) != TL_OK)
        return tl_undecodable("CASE", why);
    tl_listing_read(&h->listing, &h->c);
    return h->c.undone ? TL_ERR_NOT_FOUND : history_read(h, why);
}

enum tl_status tl_undo_case(struct tl_undo *undo, const struct tl_id *id,
                            const struct tl_hash *hash, size_t count, struct tl_why *why)
{
    struct history h = {.undo = undo, .id = *id};
    const enum tl_status status = case_read(&h, why);

    if (status == TL_OK) {
        history_turn(&h);
        history_mark(&h, hash, count);
        steps_add(&h);
    }
    for (size_t i = 0; i < h.count; i++)
        tl_mem_free(h.past[i].bytes);
    tl_mem_free(h.past);
    tl_mem_free(h.finding);
    if (status != TL_ERR_DENIED && status != TL_ERR_NOT_FOUND)
        return status;
    if (status == TL_ERR_DENIED)
        (void)tl_undo_step_add(undo, id, 0, "this key cannot read the case");
    *why = (struct tl_why){0};
    return TL_OK;
}
