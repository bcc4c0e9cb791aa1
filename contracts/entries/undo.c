/* UNDO: an entry was a mistake.  Its effect on the money is reversed, and the case forgets its
 * reference so that the right entry is no repeat (ADR 44).  Each function here gives NULL when it
 * is done, or changes nothing and says why. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "refunds.h"

#include "tl/check.h"

static struct why why_undo(const struct run *r, const struct work *w)
{
    return tl_why_entry(r, w->c.floor_on, "engine.undo", "the entry was a mistake");
}

/* ---- payments ---------------------------------------------------------- */

struct payment {
    struct tl_bytes name;
    struct tl_hash hash;
    struct tl_state_key key;
    struct tl_paid paid;
};

static const char *payment_find(struct run *r, const struct work *w, const struct tl_body_undo *b,
                                struct payment *p)
{
    p->name = b->payment.len != 0 ? b->payment : b->entry_ref;
    tl_payment_name(&p->hash, p->name);
    p->key = tl_key_payment(&w->c.id, &p->hash);
    if (p->name.len == 0 || tl_paid_load(r, &p->key, &p->paid) != TL_OK)
        return "no payment of this name is recorded";
    return p->paid.receiver == r->author.member ? NULL : "the payment is another member's to undo";
}

static const char *undo_payment(struct run *r, struct work *w, const struct tl_entry *e,
                                const struct tl_body_undo *b)
{
    struct payment p;
    const char *fault = payment_find(r, w, b, &p);
    struct tl_entry then = *e;
    int32_t now = w->on;

    if (fault != NULL)
        return fault;
    if (p.paid.reversed)
        return "the payment is reversed: undo the reversal first";
    if (tl_refund_waits(r, w))
        return "a refund waits for review: the owner undoes or accepts that first";
    w->on = p.paid.paid_on; /* it put off no due date */
    then.value_date = w->on;
    tl_apply_reversal(r, w, &then,
                      &(struct tl_body_reversal){p.name, TL_REVERSAL_ERROR, 0, TL_BYTES_NONE});
    w->on = now;
    p.paid.reversed = true;
    if (!tl_paid_forget(r, w, &p.hash, &p.paid))
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "the payment is undone, but its name stays taken");
    return NULL;
}

static const char *undo_reversal(struct run *r, struct work *w, const struct tl_entry *e,
                                 const struct tl_body_undo *b)
{
    const struct why why = why_undo(r, w);
    struct payment p;
    const char *fault = payment_find(r, w, b, &p);
    struct tl_entry then = *e;
    int64_t before = tl_case_balance(&w->c);
    int32_t now = w->on;

    if (fault != NULL || !p.paid.reversed)
        return fault != NULL ? fault : "the payment is not reversed";
    if (!tl_paid_forget(r, w, &p.hash, &p.paid))
        return "too many payments came after it";
    (void)tl_charge_reverse(r, w, TL_BUCKET_FEE, b->amount_minor);
    tl_adjusted_note(r, w, tl_case_balance(&w->c) - before, 0, &why);
    then.value_date = later(p.paid.paid_on, p.paid.dated_on);
    w->on = p.paid.paid_on;
    tl_payment_restore(
        r, w, &then,
        &(struct tl_body_payment){p.name, tl_paid_total(&p.paid),
                                  p.paid.not_debit ? TL_PAY_OTHER : TL_PAY_DIRECT_DEBIT},
        b->entry_on);
    w->on = now;
    tl_refund_funded(r, w, tl_paid_total(&p.paid));
    return NULL;
}

/* In the name of the payment's receiver, whose trust account and statement it changes. */
const char *tl_undo_money_of(struct run *r, struct work *w, const struct tl_entry *e,
                             const struct tl_body_undo *b, uint32_t member)
{
    const struct tl_author owner = r->author;
    const bool reversal = b->about == TL_ENTRY_PAYMENT_REVERSAL;
    struct payment p = {.paid.receiver = TL_MEMBERS_MAX};
    const char *fault = payment_find(r, w, b, &p);

    if (p.paid.receiver == TL_MEMBERS_MAX)
        return fault;
    if (!reversal && (p.paid.receiver != member || tl_paid_total(&p.paid) != b->amount_minor))
        return "another payment has that name now";
    r->author.member = p.paid.receiver;
    fault = reversal ? undo_reversal(r, w, e, b) : undo_payment(r, w, e, b);
    r->author = owner;
    return fault;
}

/* What else a take-over said goes with the AGREEMENT. */
static const char *undo_take_over(struct run *r, struct work *w, const struct tl_entry *e,
                                  const struct tl_body_undo *b)
{
    return b->amount_minor == 0 ? NULL : undo_payment(r, w, e, b);
}

/* ---- charges, adjustments, refunds ------------------------------------- */

static void bucket_back(struct run *r, struct work *w, const struct tl_body_undo *b,
                        enum tl_account_no against)
{
    const struct why why = why_undo(r, w);
    enum tl_bucket bucket = (enum tl_bucket)b->bucket;
    int64_t before = tl_case_balance(&w->c);
    int64_t left = -b->amount_minor;

    if (bucket != TL_BUCKET_PRINCIPAL && b->about == TL_ENTRY_CHARGE) {
        left += tl_charge_reverse(r, w, bucket, b->amount_minor);
    } else if (bucket != TL_BUCKET_PRINCIPAL) {
        int64_t part = -lesser(b->amount_minor, *tl_bucket_owed(&w->c, bucket));

        tl_bucket_change(r, w, bucket, part, against);
        tl_schedule_besides(r, w, part);
        left -= part;
    } else if (left < 0) {
        tl_schedule_besides(r, w, left);
    }
    tl_adjusted_note(r, w, tl_case_balance(&w->c) - before, 0, &why);
    tl_net_change(r, w, left, against, &why);
}

static const char *undo_amount(struct run *r, struct work *w, const struct tl_body_undo *b)
{
    const enum tl_loss_kind loss = tl_loss_undone(w, b);
    const struct why why = why_undo(r, w);
    const bool forgiven = loss == TL_LOSS_FORGIVEN && -b->amount_minor <= w->c.lost_minor;
    int32_t now = w->on;

    if (loss == TL_LOSS_WRITE_OFF || loss == TL_LOSS_REST)
        return tl_loss_undo(r, w, b, &why);
    if (b->amount_minor > 0)
        tl_listed_unmove(r, w, b->entry_on, b->amount_minor);
    if (b->about == TL_ENTRY_REFUND_PAID)
        tl_books_post(r, w->c.currency, (struct side){TL_ACCOUNT_CASH, w->c.owner},
                      (struct side){TL_ACCOUNT_ADJUSTMENT, w->c.owner}, b->amount_minor);
    w->on = sooner(now, b->entry_on);
    bucket_back(r, w, b, forgiven ? TL_ACCOUNT_LOSS : TL_ACCOUNT_ADJUSTMENT);
    w->c.lost_minor += forgiven ? b->amount_minor : 0;
    w->on = now;
    if (b->amount_minor < 0)
        tl_listed_unmove(r, w, b->entry_on, b->amount_minor);
    return NULL;
}

/* ---- a void, and the debt itself --------------------------------------- */

void tl_void_restore(struct run *r, struct work *w)
{
    const struct why why = why_undo(r, w);
    struct tl_list voided = w->c.voided;
    struct tl_body_fee part;
    int64_t sum = 0;

    while (tl_list_next(&voided, &tl_body_fee_record, &part)) {
        tl_bucket_adjust(r, w, (enum tl_bucket)part.bucket, part.amount_minor);
        sum += part.amount_minor;
    }
    w->c.voided = (struct tl_list){TL_BYTES_NONE, 0};
    w->c.voided_by_fact = false;
    tl_adjusted_note(r, w, sum, 0, &why);
    if (tl_case_balance(&w->c) == 0)
        tl_stage_set(r, w, TL_STAGE_PAID, &why);
    else
        tl_case_reopen(r, w, &why);
}

static const char *undo_void(struct run *r, struct work *w)
{
    if (w->c.stage != TL_STAGE_CANCELLED || w->c.voided.count == 0 || w->c.voided_by_fact ||
        w->c.undone || (w->c.fact_holds >> TL_HOLD_DISCHARGED & 1u) != 0)
        return "only a cancellation for the reason error is undone, and none of a discharged debt";
    tl_void_restore(r, w);
    return NULL;
}

static const char *undo_agreement(struct run *r, struct work *w, const struct tl_entry *e)
{
    const struct why why = why_undo(r, w);
    const struct tl_case *c = &w->c;
    uint8_t ref[TL_CASE_REF_BYTES];

    if (c->undone || (!tl_listing_follows(c) && (c->voided.count == 0 || c->voided_by_fact)))
        return "the debt has ended";
    if (c->paid_minor != 0 || c->credit_minor != 0)
        return "the case holds payments or credit: undo those first";
    if (c->disputes.count != 0 || c->reporting == TL_REPORTING_FURNISHED ||
        c->legal != TL_LEGAL_NONE || c->for_sale ||
        !tl_bytes_eq(tl_bytes(c->debt_id.b, TL_ID_BYTES), tl_bytes(c->id.b, TL_ID_BYTES)))
        return "the debt is disputed, reported, in court, bought or for sale: cancel it instead";
    tl_case_withdraw(r, w, &why);
    w->c.refs = TL_BYTES_NONE;
    if (e->ext_ref.len != 0) { /* sent again, it must not undo the next AGREEMENT */
        tl_case_ref(ref, r->author.member, e->type, e->ext_ref);
        tl_work_add_ref(w, ref);
    }
    return NULL;
}

/* ---- the entry --------------------------------------------------------- */

static const char *undo_of_owner(struct run *r, struct work *w, const struct tl_entry *e,
                                 const struct tl_body_undo *b)
{
    bool amount = b->about == TL_ENTRY_CHARGE || b->about == TL_ENTRY_ADJUSTMENT ||
                  b->about == TL_ENTRY_REFUND_PAID;

    if (!amount && b->about != TL_ENTRY_LISTED && b->about != TL_ENTRY_AGREEMENT &&
        b->about != TL_ENTRY_CANCEL_DEBT)
        return "no entry of that type is undone: record the entry that ends its effect";
    if (r->author.member != w->c.owner)
        return "only the debt's owner undoes that";
    if (b->about == TL_ENTRY_REFUND_PAID && b->entry_ref.len == 0 && tl_refund_stands(r, w))
        return "undo another member's refund in its review, and your own by its reference";
    if (b->about == TL_ENTRY_AGREEMENT)
        return undo_agreement(r, w, e);
    if (b->about == TL_ENTRY_CANCEL_DEBT)
        return undo_void(r, w);
    if (!tl_listing_follows(&w->c))
        return "the debt has ended";
    return amount ? undo_amount(r, w, b) : tl_listed_undo(r, w, b->entry_on, b->amount_minor);
}

static const char *undo(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_undo *b)
{
    uint8_t ref[TL_CASE_REF_BYTES];

    tl_case_ref(ref, r->author.member, b->about, b->entry_ref);
    if (b->entry_ref.len != 0 && !tl_case_has_ref(&w->c, ref))
        return "this member has no entry of that type and reference on the case";
    if (b->entry_on == TL_DATE_NONE ||
        (b->amount_minor < 0 && b->about != TL_ENTRY_ADJUSTMENT && b->about != TL_ENTRY_LISTED))
        return "an undo repeats the day and the amount of its entry";
    if (b->about == TL_ENTRY_PAYMENT || b->about == TL_ENTRY_PAYMENT_SHARE)
        return undo_payment(r, w, e, b);
    if (b->about == TL_ENTRY_PAYMENT_REVERSAL)
        return undo_reversal(r, w, e, b);
    if (b->about == TL_ENTRY_TAKEN_OVER)
        return undo_take_over(r, w, e, b);
    return undo_of_owner(r, w, e, b);
}

void tl_apply_undo(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_undo *b)
{
    const struct why why = why_undo(r, w);
    const char *fault = undo(r, w, e, b);

    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        tl_work_drop_ref(w, r->author.member, e->type, e->ext_ref); /* it may be tried again */
        return;
    }
    tl_work_drop_ref(w, r->author.member, b->about, b->entry_ref);
    tl_case_settle(r, w, &why);
}
