/* OVERRULE: the owner undoes what another member recorded (ADR 90).
 *
 * This is the entry's plain effect, from today.  The undone entry also leaves the case's timeline,
 * so the rerun that follows gives interest, fees and arrangements as if it had never been made. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/lines.h"
#include "refunds.h"
#include "review.h"

#include "tl/check.h"

/* The entry that is undone. */
struct undone {
    uint64_t leaf;
    struct tl_review review;
    struct tl_entry e;
    union tl_body b;
    uint8_t debtor;
    uint8_t guard;
    uint8_t bytes[2u * REVIEW_ENTRY_BYTES];
};

static bool is_payment(uint16_t type)
{
    return type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_SHARE;
}

/* What its author would have said to undo it. */
static struct tl_body_undo as_undo(const struct undone *u)
{
    struct tl_body_undo undo = {.about = u->e.type, .entry_on = u->e.value_date};

    if (u->e.type == TL_ENTRY_PAYMENT) {
        undo.payment = u->b.payment.payment;
        undo.amount_minor = u->b.payment.amount_minor;
    } else if (u->e.type == TL_ENTRY_PAYMENT_SHARE) {
        undo.payment = u->b.share.payment;
        undo.amount_minor = u->b.share.amount_minor;
    } else if (u->e.type == TL_ENTRY_PAYMENT_REVERSAL) {
        undo.payment = u->b.reversal.payment;
        undo.amount_minor = u->b.reversal.fee_minor;
    } else if (u->e.type == TL_ENTRY_REFUND_PAID) {
        undo.amount_minor = u->b.refund.amount_minor;
    }
    if (is_payment(u->e.type) && undo.payment.len == 0)
        undo.payment = u->e.ext_ref;
    return undo;
}

/* ---- whether it can be done ---- */

static const char *undone_find(struct run *r, const struct work *w,
                               const struct tl_body_overrule *b, struct undone *u)
{
    struct tl_buf room = tl_buf(u->bytes, sizeof u->bytes);
    struct tl_party_name name;
    struct tl_body_undo undo;

    u->leaf = b->entry_leaf;
    if (!tl_review_load(r, w, u->leaf, &u->review, &room))
        return "that record is answered already, or is nothing that the owner can undo";
    if (tl_entry_decode(&u->e, &u->b, NULL, u->review.entry) != TL_OK)
        TL_UNREACHABLE(); /* it was decoded when it came */
    u->debtor = tl_entry_debtor(w, &u->e, &u->b);
    u->guard = tl_guard_asked(&u->e, &u->b);
    undo = as_undo(u);
    if (b->about != u->e.type || !tl_bytes_eq(b->member, tl_party_id(r, u->review.member, &name)) ||
        !tl_bytes_eq(b->payment, undo.payment) || b->amount_minor != undo.amount_minor)
        return "it must repeat the type, author, payment and amount of that record";
    return b->note.len == 0 ? "it must give a reason" : NULL;
}

static const struct tl_open_dispute *dispute_of(const struct work *w, uint64_t leaf)
{
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        if (w->dispute[i].leaf == leaf)
            return &w->dispute[i];
    }
    return NULL;
}

static bool decides_bankruptcy(const struct undone *u)
{
    return u->e.type == TL_ENTRY_BANKRUPTCY_DISCHARGED || u->e.type == TL_ENTRY_REAFFIRMED;
}

/* Nothing else is kept for review. */
static bool opened_dispute(const struct undone *u)
{
    return u->guard == GUARD_NONE && u->review.lifted == 0 && u->review.closed.count == 0 &&
           !decides_bankruptcy(u);
}

static const char *obstacle(const struct run *r, const struct work *w, const struct undone *u)
{
    const bool discharged = guards_have(tl_guards_of(w, u->debtor), TL_HOLD_DISCHARGED);

    if (opened_dispute(u) && dispute_of(w, u->leaf) == NULL)
        return "the dispute is answered already";
    if (opened_dispute(u) && tl_acdv_is(r, dispute_of(w, u->leaf)))
        return "a bureau's dispute ends only with the furnisher's answer";
    if (u->review.closed.count != 0 && w->c.disputes.count == TL_CASE_DISPUTES_MAX)
        return "too many disputes are open to take this one up again";
    if (discharged && (u->guard == TL_HOLD_BANKRUPTCY_STAY || u->review.lowered_minor > 0))
        return "a discharge stands: undo that first";
    if (u->guard == TL_HOLD_DISCHARGED && w->c.stage == TL_STAGE_DISCHARGED && !w->c.voided_by_fact)
        return "the ledger no longer knows what was owed before the discharge";
    return NULL;
}

/* ---- doing it ---- */

static void bankruptcy_reopen(struct run *r, struct work *w, const struct undone *u)
{
    tl_work_debtor(w, u->debtor)->d.bankruptcy_over_on = TL_DATE_NONE;
    if (u->e.type == TL_ENTRY_REAFFIRMED)
        w->facets.f.reaffirmed = false;
    else if (u->guard == GUARD_NONE)
        tl_discharge_unreport(r, w, u->debtor, tl_party_set_of(u->review.member));
    if (w->c.stage == TL_STAGE_DISCHARGED && (w->c.fact_holds & BIT(DISCHARGED)) == 0)
        tl_void_restore(r, w);
}

/* The consumer gets an answer after all, and the owner has time to give it. */
static void answer_undo(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct undone *u, const struct why *why)
{
    struct tl_list closed = u->review.closed;
    struct tl_open_dispute dispute;

    if (!tl_list_next(&closed, &tl_open_dispute_record, &dispute))
        return;
    if (u->review.ended && w->c.stage == TL_STAGE_CANCELLED && w->c.voided_by_fact)
        tl_void_restore(r, w);
    else if (u->review.lowered_minor > 0 && tl_listing_follows(&w->c))
        tl_net_change(r, w, u->review.lowered_minor, TL_ACCOUNT_ADJUSTMENT, why);
    tl_case_settle(r, w, why);
    if (u->review.lowered_minor > 0 && w->c.disputes_upheld > 0)
        w->c.disputes_upheld--;
    if (!tl_acdv_is(r, &dispute)) /* the bureau has the answer, and has told the consumer */
        tl_dispute_reopen(r, w, e, dispute);
}

static void undo_fact(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct undone *u, const struct why *why)
{
    const bool gone =
        u->guard == GUARD_NONE || tl_guard_withdraw(r, w, u->leaf, u->guard, u->debtor);

    if (opened_dispute(u))
        tl_dispute_drop(r, w, dispute_of(w, u->leaf), why);
    if (!gone)
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "the protection stays, because another record asks for it too");
    if (gone && decides_bankruptcy(u))
        bankruptcy_reopen(r, w, u);
    /* An outcome ends no report of the filing. */
    tl_guards_restore(r, w, &u->review, &u->e, u->debtor, !decides_bankruptcy(u));
    if (decides_bankruptcy(u))
        tl_bankruptcy_clock(w, w->on);
    answer_undo(r, w, e, u, why);
}

static void undo_refund(struct run *r, struct work *w, const struct undone *u,
                        const struct why *why)
{
    const int64_t counted = u->review.lowered_minor;

    if (counted != 0) {
        tl_listed_unmove(r, w, u->e.value_date, counted);
        tl_refund_take_back(r, w, u->review.member, counted);
        tl_case_settle(r, w, why);
        tl_refund_funded(r, w, counted);
    }
    tl_refund_undone(r, w);
}

/* A correction or a judgment that lowered the balance. */
static const char *undo_lowering(struct run *r, struct work *w, const struct undone *u,
                                 const struct why *why)
{
    if (!tl_listing_follows(&w->c))
        return "the debt has ended since";
    if (u->e.type == TL_ENTRY_JUDGMENT && w->c.legal_leaf != u->leaf)
        return "the suit has gone on since that judgment";
    if (u->e.type == TL_ENTRY_JUDGMENT) {
        tl_interest_dismissed(r, w);
        w->c.legal = TL_LEGAL_FILED;
        w->c.judged_on = TL_DATE_NONE;
    } else {
        tl_listed_unmove(r, w, u->e.value_date, -u->review.lowered_minor);
    }
    tl_net_change(r, w, u->review.lowered_minor, TL_ACCOUNT_ADJUSTMENT, why);
    return NULL;
}

static const char *overrule(struct run *r, struct work *w, const struct tl_entry *e,
                            const struct undone *u, const struct why *why)
{
    const struct tl_body_undo undo = as_undo(u);
    const char *fault;

    if (is_payment(u->e.type) || u->e.type == TL_ENTRY_PAYMENT_REVERSAL)
        return tl_undo_money_of(r, w, e, &undo, u->review.member);
    if (u->e.type == TL_ENTRY_REFUND_PAID) {
        undo_refund(r, w, u, why);
        return NULL;
    }
    if (u->e.type == TL_ENTRY_ADJUSTMENT || u->e.type == TL_ENTRY_JUDGMENT)
        return undo_lowering(r, w, u, why);
    fault = obstacle(r, w, u);
    if (fault == NULL)
        undo_fact(r, w, e, u, why);
    return fault;
}

void tl_apply_overrule(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_overrule *b)
{
    const struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.undo", "the owner undoes another party's entry");
    struct undone u;
    const char *fault = undone_find(r, w, b, &u);

    if (fault == NULL) {
        tl_notes_witness(r, u.review.member);
        fault = overrule(r, w, e, &u, &why);
    }
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    tl_review_put(r, w, u.leaf, NULL);
    /* Its author may say it again; but a file that is read twice must not pay again. */
    if (!is_payment(u.e.type) && u.e.type != TL_ENTRY_REFUND_PAID)
        tl_work_drop_ref(w, u.review.member, u.e.type, u.e.ext_ref);
    tl_case_settle(r, w, &why);
}
