/* Which entries of other members the owner is asked to review, and what is kept to undo them. */
#include "review.h"
#include "lifecycle/lines.h"

#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "refunds.h"
#include "run/mandate_terms.h"

#include "tl/check.h"

#include <string.h>

TL_DEFINE_RECORD(tl_review, TL_REVIEW_FIELDS)
TL_DEFINE_RECORD(tl_claim, TL_CLAIM_FIELDS)

/* ---- state ---- */

static struct tl_state_key key_of(const struct work *w, uint8_t more)
{
    struct tl_state_key key = {{TL_STATE_REVIEW}, (uint8_t)(1u + TL_ID_BYTES + more)};

    memcpy(key.b + 1, w->c.id.b, TL_ID_BYTES);
    return key;
}

static struct tl_state_key review_key(const struct work *w, uint64_t leaf)
{
    struct tl_state_key key = key_of(w, sizeof leaf);

    tl_put_u64be(key.b + 1 + TL_ID_BYTES, leaf);
    return key;
}

static struct tl_state_key claim_key(const struct work *w, uint8_t guard, uint8_t debtor)
{
    struct tl_state_key key = key_of(w, 2);

    key.b[1 + TL_ID_BYTES] = guard;
    key.b[2 + TL_ID_BYTES] = tl_guard_is_personal(guard) ? debtor : 0;
    return key;
}

static bool load(struct run *r, struct tl_state_key key, const struct tl_record *record, void *out,
                 struct tl_buf *room)
{
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status == TL_OK && room != NULL) {
        tl_buf_put(room, value.ptr, value.len);
        value = tl_buf_bytes(room);
    }
    if (status == TL_OK && tl_record_decode(record, out, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return status == TL_OK;
}

static void put(struct run *r, struct tl_state_key key, const struct tl_record *record,
                const void *value)
{
    if (value != NULL)
        tl_run_put(r, &key, record, value);
    else if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), TL_BYTES_NONE));
}

bool tl_review_load(struct run *r, const struct work *w, uint64_t leaf, struct tl_review *out,
                    struct tl_buf *room)
{
    return load(r, review_key(w, leaf), &tl_review_record, out, room);
}

void tl_review_put(struct run *r, const struct work *w, uint64_t leaf, const struct tl_review *one)
{
    put(r, review_key(w, leaf), &tl_review_record, one);
}

bool tl_claim_load(struct run *r, const struct work *w, uint8_t guard, uint8_t debtor,
                   struct tl_claim *out)
{
    return load(r, claim_key(w, guard, debtor), &tl_claim_record, out, NULL);
}

void tl_claim_put(struct run *r, const struct work *w, uint8_t guard, uint8_t debtor,
                  const struct tl_claim *one)
{
    put(r, claim_key(w, guard, debtor), &tl_claim_record, one);
}

/* ---- before an entry ---- */

struct tl_review tl_review_of(const struct work *w, uint8_t debtor)
{
    const struct tl_debtor *d = &w->facets.debtor[debtor].d;

    return (struct tl_review){.chapter = d->chapter,
                              .bankruptcy_on = w->c.bankruptcy_on,
                              .deceased_on = w->c.deceased_on,
                              .ceased_on = w->c.ceased_on,
                              .idtheft_on = w->c.idtheft_on,
                              .service_from_on = d->service_from_on,
                              .service_until_on = d->service_until_on};
}

static int64_t net_today(const struct run *r, const struct work *w)
{
    return tl_case_net(&w->c) + tl_case_pending(&w->c, r->clock.closed_on + 1);
}

/* A discharge is kept whoever records it: no other entry brings the debt back. */
void tl_review_begin(const struct run *r, const struct work *w, const struct tl_entry *e,
                     const union tl_body *b, struct review_before *before)
{
    before->watched = tl_run_has(r, FIX_OWNER_UNDOES) && !r->rerun && !r->relaying &&
                      (r->author.member != w->c.owner || e->type == TL_ENTRY_BANKRUPTCY_DISCHARGED);
    before->refusals = w->c.denials + w->c.duplicates;
    before->debtor = tl_entry_debtor(w, e, b);
    if (!before->watched)
        return;
    before->holder = r->author.member == w->c.holder || tl_is_counsel(&w->c, r->author.member) ||
                     (w->c.agent_stays && r->author.member == w->c.earner);
    before->in_trust_minor = w->c.in_trust_minor;
    before->settle_percent = w->c.settle_percent != 0 ? w->c.settle_percent : 100;
    before->ended = tl_case_ended(&w->c);
    before->guards = tl_guards_of(w, before->debtor);
    before->net_minor = net_today(r, w);
    before->paid_minor = w->c.paid_minor;
    before->reversals = w->c.reversals;
    before->disputes = w->c.disputes.count;
    memcpy(before->dispute, w->dispute, before->disputes * sizeof w->dispute[0]);
    before->review = tl_review_of(w, before->debtor);
}

/* ---- after it ---- */

/* An answer to an offer, a receipt, or a note: it neither moves money nor binds the owner. */
static bool is_routine(uint16_t type)
{
    static const uint16_t types[] = {
        TL_ENTRY_PLACEMENT_ACCEPT,  TL_ENTRY_PLACEMENT_REJECT,    TL_ENTRY_DEBT_SALE_ACCEPT,
        TL_ENTRY_ERASURE_ATTESTED,  TL_ENTRY_DEBT_BUYBACK_ACCEPT, TL_ENTRY_BUREAU_ACK,
        TL_ENTRY_FURNISHED,         TL_ENTRY_FURNISH_CORRECT,     TL_ENTRY_FURNISH_DELETE,
        TL_ENTRY_CONTACT_ATTEMPT,   TL_ENTRY_CONTACT_INBOUND,     TL_ENTRY_DELIVERY_RESULT,
        TL_ENTRY_ZONES_FOUND,       TL_ENTRY_DEBIT_NOTICE,        TL_ENTRY_RECORD,
        TL_ENTRY_DEBT_SALE_DECLINE, TL_ENTRY_ACDV_OPENED,         TL_ENTRY_ACDV_DOCUMENT,
        TL_ENTRY_ACDV_TOLD};

    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (types[i] == type)
            return true;
    }
    return false;
}

static bool moves_payment(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_SHARE ||
           type == TL_ENTRY_PAYMENT_REVERSAL;
}

static bool decides_bankruptcy(uint16_t type)
{
    return type == TL_ENTRY_BANKRUPTCY_DISCHARGED || type == TL_ENTRY_REAFFIRMED;
}

/* Of the holder's entries, besides those that lift a protection or end the debt.  Any other hold
 * by hand claims a legal state without the fact that would bring it. */
static bool is_weighty(const struct tl_entry *e, const union tl_body *b)
{
    if (e->type == TL_ENTRY_HOLD_SET)
        return b->hold.hold != TL_HOLD_MANUAL && b->hold.hold != TL_HOLD_HARDSHIP &&
               b->hold.hold != TL_HOLD_DISPUTE;
    if (e->type == TL_ENTRY_TRADELINE_CERTIFIED)
        return b->certified.not_fraud;
    if (e->type == TL_ENTRY_ACDV_ANSWER)
        return b->acdv_result.outcome == TL_ACDV_DELETE_FRAUD;
    return decides_bankruptcy(e->type) || e->type == TL_ENTRY_REFUND_PAID ||
           e->type == TL_ENTRY_VAULT_PUT;
}

/* Under a mandate, the agency pays back the debtor's money that it holds without a review. */
static bool is_free_refund(struct run *r, const struct work *w, const struct tl_entry *e,
                           const struct review_before *before)
{
    return e->type == TL_ENTRY_REFUND_PAID && r->author.member == w->c.earner &&
           before->paid_minor - w->c.paid_minor == before->in_trust_minor - w->c.in_trust_minor &&
           tl_mandate_of_case(r, &w->c).refunds;
}

static bool restates_balance(uint16_t type)
{
    return type == TL_ENTRY_ADJUSTMENT || type == TL_ENTRY_JUDGMENT;
}

/* It is judged by its effect: all that a collector takes off without money adds up, and what stays
 * within its limit for settlements is counted in the case. */
static bool exceeds_powers(const struct run *r, struct work *w, const struct tl_entry *e,
                           const union tl_body *b, const struct review_before *before, bool paid)
{
    const int64_t lowered = paid ? 0 : before->net_minor - net_today(r, w);
    const int64_t limit = w->c.placed_minor / 100 * (100 - before->settle_percent);

    if (!tl_run_has(r, FIX_MANDATES) || r->author.member == w->c.owner)
        return false;
    if (e->type == TL_ENTRY_ADJUSTMENT || e->type == TL_ENTRY_CHARGE ||
        e->type == TL_ENTRY_COST_ADVANCED ||
        (e->type == TL_ENTRY_DISMISSED && b->dismissal.with_prejudice))
        return true;
    if (lowered <= 0 || !before->holder)
        return false;
    if (lowered > limit - w->c.taken_off_minor)
        return true;
    w->c.taken_off_minor += lowered;
    return false;
}

/* An entry closes one at most. */
static const struct tl_open_dispute *dispute_closed(const struct work *w,
                                                    const struct review_before *before)
{
    uint32_t at = 0;

    if (w->c.disputes.count >= before->disputes)
        return NULL;
    while (at < w->c.disputes.count && w->dispute[at].leaf == before->dispute[at].leaf)
        at++;
    return &before->dispute[at];
}

/* A bureau's dispute is between the bureau and the furnisher, and the owner has no say in it. */
static bool opens_for_bureau(const struct run *r, const struct work *w,
                             const struct review_before *before)
{
    return w->c.disputes.count > before->disputes && tl_acdv_is(r, &w->dispute[before->disputes]);
}

/* Only the bureau can end its block (15 USC 1681c-2(c)).  An undo would let the owner collect and
 * sell the debt while the bureau still keeps it blocked. */
static bool is_bureaus_block(const struct run *r, uint16_t type)
{
    return (type == TL_ENTRY_IDTHEFT_BLOCK || type == TL_ENTRY_TRAFFICKING_BLOCK) &&
           (r->author.roles & TL_ROLE_BUREAU) != 0 && tl_run_has(r, FIX_BUREAU_DISPUTES);
}

/* Service that is over protects nobody, but has lowered the interest. */
static bool stood(const struct review_before *before, uint8_t guard)
{
    return guard == TL_HOLD_SCRA ? before->review.service_from_on != TL_DATE_NONE
                                 : guards_have(before->guards, guard);
}

/* `before` NULL: the entry cannot be undone, so nothing lifts the protection along with it. */
static void claim_note(struct run *r, const struct work *w, uint8_t guard, uint8_t debtor,
                       const struct review_before *before)
{
    struct tl_claim claim;
    const bool claimed = tl_claim_load(r, w, guard, debtor, &claim);

    if (before == NULL) {
        if (claimed)
            tl_claim_put(r, w, guard, debtor, NULL);
        return;
    }
    if (!stood(before, guard))
        claim = (struct tl_claim){.first_leaf = r->entry_leaf};
    else if (!claimed)
        return;
    claim.entries++;
    claim.members = tl_party_set_add(claim.members, r->author.member);
    tl_claim_put(r, w, guard, debtor, &claim);
}

/* False: it is too large, as only an entry with a list is. */
static bool keep(struct run *r, const struct work *w, const struct tl_entry *e,
                 const union tl_body *b, struct tl_review review)
{
    uint8_t memory[REVIEW_ENTRY_BYTES];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    if (!tl_entry_encode(&bytes, e, b))
        return false;
    review.member = r->author.member;
    review.entry = tl_buf_bytes(&bytes);
    tl_review_put(r, w, r->entry_leaf, &review);
    if (e->type == TL_ENTRY_REFUND_PAID)
        tl_refund_kept(r, w);
    return true;
}

/* The author needs its own entry to understand an undo of it, but none of what follows it. */
static void show_author(struct run *r)
{
    const uint32_t witnesses = r->witnesses;

    tl_notes_witness(r, r->author.member);
    r->witnesses = witnesses;
}

static void ask(struct run *r, struct work *w, uint16_t type, bool undoable)
{
    const struct why why = tl_why_entry(r, r->clock.closed_on + 1, "engine.review",
                                        "the owner accepts or undoes what another party records");
    struct tl_party_name author;
    struct tl_party_name owner;

    tl_decide(r, w, TL_DECISION_REVIEW_DUE, &why,
              &(struct tl_body_review_due){type, tl_party_id(r, r->author.member, &author),
                                           tl_party_id(r, w->c.owner, &owner), undoable});
}

/* Of an answer to a bureau, the owner can undo only what it took off the balance. */
static const struct tl_open_dispute *undoable_close(struct run *r, struct work *w,
                                                    const struct tl_open_dispute *closed,
                                                    const struct review_before *before)
{
    return tl_acdv_is(r, closed) && net_today(r, w) >= before->net_minor ? NULL : closed;
}

/* True: the entry is kept, so that it can be undone. */
static bool review(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                   const struct review_before *before)
{
    const struct tl_open_dispute *closed = dispute_closed(w, before);
    const bool refund = e->type == TL_ENTRY_REFUND_PAID;
    /* The reversal of a payment that was refunded leaves the sum as it is. */
    const bool paid = w->c.paid_minor != before->paid_minor || w->c.reversals != before->reversals;
    const bool restated = tl_run_has(r, FIX_MANDATES) && restates_balance(e->type) &&
                          net_today(r, w) < before->net_minor;
    uint8_t memory[64];
    struct tl_buf room = tl_buf_by(r->rules, memory, sizeof memory);
    struct tl_review one = before->review;
    bool undoable;

    one.lifted = before->guards & ~tl_guards_of(w, before->debtor);
    one.ended = !before->ended && tl_case_ended(&w->c) && !paid;
    if (is_free_refund(r, w, e, before) ||
        (!exceeds_powers(r, w, e, b, before, paid) && one.lifted == 0 && !one.ended &&
         !is_weighty(e, b) && before->holder))
        return false;
    if (!before->holder && (is_routine(e->type) || (moves_payment(e->type) && !paid)))
        return false;
    if (opens_for_bureau(r, w, before))
        return false;
    closed = undoable_close(r, w, closed, before);
    if (closed != NULL)
        tl_list_add(&one.closed, &room, &tl_open_dispute_record, closed);
    if (closed != NULL || restated)
        one.lowered_minor = before->net_minor - net_today(r, w);
    if (refund)
        one.lowered_minor = before->paid_minor - w->c.paid_minor;
    TL_CHECK(!room.full);
    undoable = refund || restated || moves_payment(e->type) || decides_bankruptcy(e->type) ||
               one.lifted != 0 || closed != NULL || w->c.disputes.count > before->disputes ||
               tl_guard_asked(e, b) != GUARD_NONE;
    undoable = undoable && !is_bureaus_block(r, e->type) && keep(r, w, e, b, one);
    if (undoable)
        show_author(r);
    if (r->author.member != w->c.owner)
        ask(r, w, e->type, undoable);
    return undoable;
}

void tl_review_end(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                   const struct review_before *before)
{
    const uint8_t guard = tl_guard_asked(e, b);
    bool kept;

    if (!tl_run_has(r, FIX_OWNER_UNDOES) || r->rerun ||
        w->c.denials + w->c.duplicates != before->refusals)
        return;
    kept = before->watched && review(r, w, e, b, before);
    if (guard != GUARD_NONE)
        claim_note(r, w, guard, before->debtor, kept ? before : NULL);
}

/* Its claim is never counted down, so the protection stays when a like entry is undone. */
void tl_apply_reviewed(struct run *r, struct work *w, const struct tl_body_reviewed *b)
{
    struct tl_review one;
    struct tl_entry was;

    if (b->entry_leaf >= r->entry_leaf) {
        tl_finding(r, w, TL_DECISION_DENIED, TL_ENTRY_REVIEWED, "there is no such record yet");
        return;
    }
    if (!tl_review_load(r, w, b->entry_leaf, &one, NULL))
        return;
    if (tl_entry_decode(&was, NULL, NULL, one.entry) == TL_OK && was.type == TL_ENTRY_REFUND_PAID)
        tl_refund_accepted(r, w);
    tl_review_put(r, w, b->entry_leaf, NULL);
}
