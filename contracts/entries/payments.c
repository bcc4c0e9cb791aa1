/* Money as entries tell it: charges, payments and their undoing, adjustments, refunds.
 *
 * Three numbers per bucket move together: owed = charged + adjusted - paid.
 * Every function here that changes one of them posts the same amount. */
#include "balance/balance.h"
#include "balance/placed.h"
#include "balance/refund_line.h"
#include "entries.h"
#include "lifecycle/known_since.h"
#include "lifecycle/lifecycle.h"
#include "refunds.h"

#include "tl/allocation.h"
#include "tl/authority.h"
#include "tl/check.h"

/* Money in the hands of somebody else than the owner is held in trust for it. */
static struct side money_at(const struct work *w, uint32_t receiver)
{
    return receiver == w->c.owner ? (struct side){TL_ACCOUNT_CASH, receiver}
                                  : (struct side){TL_ACCOUNT_DUE_FROM, w->c.owner};
}

static void money_moves(struct run *r, const struct work *w, uint32_t receiver, int64_t amount)
{
    TL_CHECK(tl_is_party(receiver));
    if (receiver != w->c.owner)
        tl_books_post(r, w->c.currency, (struct side){TL_ACCOUNT_CASH, receiver},
                      (struct side){TL_ACCOUNT_TRUST, receiver}, amount);
}

static void receiver_add(struct work *w, uint32_t party)
{
    const struct tl_bytes guests = w->c.guest_holders;

    w->c.receivers |= tl_member_bit(party);
    for (size_t at = 0; at + 4u <= guests.len; at += 4u) {
        const uint32_t word = tl_get_u32be(guests.ptr + at);

        tl_put_u32be(w->guest_holders + at, word == party ? word | TL_GUEST_WAS_PAID : word);
    }
    w->c.guest_holders = tl_bytes(w->guest_holders, guests.len);
}

/* Also in a rerun, which does not apply the limits of that key again. */
static bool is_portals(const struct run *r)
{
    return (r->author.rights & TL_RIGHT_PORTAL) != 0;
}

/* ---- entries ----------------------------------------------------------- */

static bool knew_ended(struct run *r, const struct work *w, const struct tl_entry *e)
{
    const struct tl_act act = tl_act_of_entry(r, w, e);
    struct known_case known;

    return !tl_case_as_known(r, w, &act, &known) || tl_case_ended(&known.c);
}

/* Like a judgment's own awards, it is owed whether or not the owner's lists ever show it. */
static bool is_award(const struct run *r, const struct work *w, const struct tl_body_charge *b)
{
    return tl_run_has(r, FIX_AFTER_JUDGMENT) && w->c.legal == TL_LEGAL_JUDGED &&
           b->authority == TL_AUTHORITY_COURT;
}

void tl_apply_charge(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_charge *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.charge", "");

    TL_CHECK(b->bucket < TL_BUCKETS);
    if ((b->bucket == TL_BUCKET_FEE || b->bucket == TL_BUCKET_INTEREST) && b->clause.len == 0)
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type,
                   "a fee or interest names no clause that allows it (12 CFR 1006.22(b))");
    if (tl_case_ended(&w->c) && w->c.stage != TL_STAGE_PAID && knew_ended(r, w, e))
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "the debt has ended");
    if ((b->bucket == TL_BUCKET_FEE || b->bucket == TL_BUCKET_INTEREST) &&
        w->c.waived_on != TL_DATE_NONE && e->value_date >= w->c.waived_on)
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type,
                   "interest and fees were waived for good (12 CFR 1026.5(b)(2)(i))");
    tl_charge_add(r, w, (enum tl_bucket)b->bucket, b->amount_minor);
    if (!is_award(r, w, b))
        tl_listed_move(r, w, e->value_date, b->amount_minor);
    if (b->bucket == TL_BUCKET_COST)
        tl_commission_advance(r, w, b->amount_minor);
    if (w->c.due_on == TL_DATE_NONE || tl_case_balance(&w->c) == b->amount_minor)
        w->c.due_on = b->due_on;
    if (w->c.stage == TL_STAGE_PAID && !w->c.charged_off && w->c.due_on > r->clock.closed_on)
        w->c.reopen_stage = TL_STAGE_CURRENT; /* a new debt, not late */
    tl_case_settle(r, w, &why);
}

static bool only_lowers(const struct tl_body_adjustment *b)
{
    return b->reason != TL_ADJUST_ERROR && b->reason != TL_ADJUST_COURT;
}

/* It stands whatever is still owed.  A waiver gives up only what is. */
static bool is_credit_note(const struct run *r, const struct work *w,
                           const struct tl_body_adjustment *b)
{
    return tl_run_has(r, FIX_OPEN_ITEMS) && tl_listing_follows(&w->c) && only_lowers(b) &&
           b->reason != TL_ADJUST_WAIVER && b->bucket == TL_BUCKET_PRINCIPAL;
}

static enum tl_account_no account_of(enum tl_loss_kind loss)
{
    return loss == TL_LOSS_NONE ? TL_ACCOUNT_ADJUSTMENT : TL_ACCOUNT_LOSS;
}

static void credit_note(struct run *r, struct work *w, struct tl_movement entry)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.credit_note",
                                  "what a credit exceeds the debt by is the customer's");
    const enum tl_account_no against = account_of((enum tl_loss_kind)entry.loss);
    const int64_t amount = -entry.amount_minor;
    int64_t over;

    tl_listed_add(r, w, entry);
    over = amount - lesser(amount, w->c.principal_minor);
    tl_bucket_change(r, w, TL_BUCKET_PRINCIPAL, over - amount, against);
    tl_credit_change(r, w, over, against);
    w->c.lost_minor += entry.loss != TL_LOSS_NONE ? amount : 0;
    tl_adjusted_note(r, w, 0, over, &why);
}

static bool waives_own_fee(const struct run *r, const struct tl_body_adjustment *b)
{
    return tl_run_has(r, FIX_OWN_FEE) && b->reason == TL_ADJUST_WAIVER &&
           b->bucket == TL_BUCKET_FEE && tl_bytes_eq(b->note, tl_bytes_str(TL_OWN_FEE_NOTE));
}

static void adjust(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_adjustment *b, enum tl_loss_kind loss)
{
    const int64_t *owed = tl_bucket_owed(&w->c, (enum tl_bucket)b->bucket);
    int64_t amount = b->amount_minor;
    int64_t listed = 0; /* principal that a list took off, and that this entry explains */

    if (amount < 0 && b->bucket == TL_BUCKET_PRINCIPAL)
        listed = tl_listed_would(r, w, e->value_date, amount);
    if (amount < 0 && !waives_own_fee(r, b))
        tl_listed_add(
            r, w,
            (struct tl_movement){e->value_date,
                                 -amount <= *owed + listed ? amount : -lesser(-amount, *owed),
                                 (uint8_t)loss});
    if (-amount > *owed) {
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "more is taken off than is owed");
        amount = -*owed;
    }
    if (amount > 0 && tl_run_has(r, FIX_MONEY) && tl_case_ended(&w->c) &&
        w->c.stage != TL_STAGE_PAID)
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "the debt has ended");
    tl_bucket_change(r, w, (enum tl_bucket)b->bucket, amount, account_of(loss));
    w->c.lost_minor -= loss != TL_LOSS_NONE ? amount : 0;
    if (amount > 0 || b->bucket != TL_BUCKET_PRINCIPAL)
        tl_schedule_besides(r, w, amount);
    if (amount > 0)
        tl_listed_move(r, w, e->value_date, amount);
}

void tl_apply_adjustment(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_adjustment *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.adjustment", "");
    const enum tl_loss_kind loss = tl_loss_kind_of(r, w, e->value_date, b);
    const struct tl_movement entry = {e->value_date, b->amount_minor, (uint8_t)loss};

    TL_CHECK(b->bucket < TL_BUCKETS);
    if (tl_run_has(r, FIX_OPEN_ITEMS) && b->amount_minor > 0 && only_lowers(b)) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "a credit never raises a debt: give the amount a minus, or the reason error");
        tl_work_drop_ref(w, r->author.member, e->type, e->ext_ref); /* the mended entry has it */
        return;
    }
    if (loss == TL_LOSS_WRITE_OFF || loss == TL_LOSS_REST)
        tl_loss_write_off(r, w, entry);
    else if (is_credit_note(r, w, b))
        credit_note(r, w, entry);
    else
        adjust(r, w, e, b, loss);
    tl_case_settle(r, w, &why);
}

static struct tl_bytes payment_name(struct tl_bytes name, const struct tl_entry *e)
{
    return name.len != 0 ? name : e->ext_ref;
}

/* Received after charge-off: it goes back to the allowance. */
static void recovery_note(struct run *r, struct work *w, int64_t amount, const struct why *why)
{
    const struct tl_body_recovery body = {amount, w->c.recovered_minor};

    if (w->c.charged_off && !tl_before_loss(r, w) && amount != 0)
        tl_decide(r, w, TL_DECISION_RECOVERY_POSTED, why, &body);
}

static void payment_book(struct run *r, struct work *w, struct tl_paid *paid, int64_t amount,
                         const struct why *why)
{
    struct side from = money_at(w, paid->receiver);
    int64_t to[TL_PARTS_MAX] = {0};
    struct tl_body_allocation body;

    money_moves(r, w, paid->receiver, amount);
    paid->unapplied_minor = tl_payment_allocate(r, w, amount, from, to);
    tl_books_post(r, w->c.currency, from, (struct side){TL_ACCOUNT_UNAPPLIED, w->c.owner},
                  paid->unapplied_minor);
    w->c.unapplied_minor += paid->unapplied_minor;
    w->c.paid_minor += amount;
    paid->principal_minor = to[TL_BUCKET_PRINCIPAL];
    paid->interest_minor = to[TL_BUCKET_INTEREST];
    paid->fee_minor = to[TL_BUCKET_FEE];
    paid->cost_minor = to[TL_BUCKET_COST];
    paid->tax_minor = to[TL_BUCKET_TAX];
    body = tl_allocation_body(to, paid->unapplied_minor, false);
    tl_decide(r, w, TL_DECISION_ALLOCATION, why, &body);
    recovery_note(r, w, amount - paid->unapplied_minor, why);
    tl_commission_earn(r, w, paid, amount, why);
    TL_INVARIANT(tl_paid_total(paid) == amount);
}

/* `undoes_on`: the day of the reversal that this payment undoes; or none. */
static void pay(struct run *r, struct work *w, const struct tl_entry *e,
                const struct tl_body_payment *b, int32_t undoes_on)
{
    struct tl_bytes name = payment_name(b->payment, e);
    struct tl_hash hash;
    struct tl_state_key key;
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.allocation", "the policy's order of allocation");
    struct tl_paid paid = {0};
    bool due;

    tl_payment_name(&hash, name);
    key = tl_key_payment(&w->c.id, &hash);
    if (name.len != 0 && tl_paid_load(r, &key, &paid) == TL_OK) {
        tl_finding(r, w, TL_DECISION_DUPLICATE, e->type, "a payment of this name is recorded");
        return;
    }
    if (undoes_on != TL_DATE_NONE)
        tl_listed_unmove(r, w, undoes_on, b->amount_minor);
    else if (e->type == TL_ENTRY_TAKEN_OVER) /* every list of the owner knows it already */
        w->c.list_base_minor -= tl_run_has(r, FIX_OPEN_ITEMS) ? b->amount_minor : 0;
    else
        tl_listed_move(r, w, e->value_date, -b->amount_minor);
    paid = (struct tl_paid){.receiver = r->author.member,
                            .after_charge_off = w->c.charged_off && !tl_before_loss(r, w),
                            .leaf = r->entry_leaf,
                            .paid_on = w->on,
                            .dated_on = e->value_date,
                            .not_debit = b->method != TL_PAY_DIRECT_DEBIT,
                            .by_portal = is_portals(r)};
    tl_clearing_begin(r, w, &paid, b->method);
    tl_started_end(w, name);
    due = tl_schedule_reached(r, w);
    w->c.payments++;
    receiver_add(w, r->author.member);
    tl_paid_enter(r, w, &paid, e->value_date, name.len != 0 ? &hash : NULL);
    tl_loss_recover(r, w, e->value_date, b->amount_minor);
    payment_book(r, w, &paid, b->amount_minor, &why);
    if (name.len != 0)
        tl_run_put(r, &key, &tl_paid_record, &paid);
    if (due)
        tl_debit_due(r, w, tl_case_past_due(&w->c), &why);
    tl_case_settle(r, w, &why);
}

void tl_apply_payment(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_payment *b)
{
    pay(r, w, e, b, TL_DATE_NONE);
}

void tl_payment_restore(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_payment *b, int32_t reversed_on)
{
    pay(r, w, e, b, reversed_on);
}

/* What is owed again after a charge-off never came back, or was lost with the rest. */
static struct side gone_to(const struct run *r, struct work *w, enum tl_bucket bucket,
                           int64_t amount, const struct tl_paid *paid)
{
    struct side gone = {paid->after_charge_off ? TL_ACCOUNT_RECOVERY : TL_ACCOUNT_LOSS, w->c.owner};

    if (paid->after_charge_off || !w->c.charged_off || !tl_run_has(r, FIX_MONEY))
        return gone;
    if (bucket == TL_BUCKET_INTEREST || bucket == TL_BUCKET_FEE)
        gone.account = bucket == TL_BUCKET_FEE ? TL_ACCOUNT_FEE : TL_ACCOUNT_INTEREST;
    else
        w->c.charged_off_minor += amount;
    return gone;
}

/* Takes `amount` back out of a bucket: it is owed again. */
static void take_back(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount,
                      const struct tl_paid *paid)
{
    struct side cash = money_at(w, paid->receiver);
    struct side receivable = {TL_ACCOUNT_RECEIVABLE, w->c.owner};
    struct side gone = gone_to(r, w, bucket, amount, paid);

    TL_CHECK(amount >= 0 && amount <= *tl_bucket_paid(&w->c, bucket));
    *tl_bucket_owed(&w->c, bucket) += amount;
    *tl_bucket_paid(&w->c, bucket) -= amount;
    if (bucket == TL_BUCKET_PRINCIPAL)
        tl_interest_principal(w, amount);
    else
        tl_judged_follow(w, amount);
    if (!w->c.charged_off) {
        tl_books_post(r, w->c.currency, receivable, cash, amount);
        return;
    }
    if (paid->after_charge_off)
        w->c.recovered_minor -= lesser(amount, w->c.recovered_minor);
    tl_books_post(r, w->c.currency, gone, cash, amount);
    tl_claim_change(r, w, gone, amount);
}

static int64_t take_unapplied(struct run *r, struct work *w, int64_t wanted,
                              const struct tl_paid *paid)
{
    int64_t part = lesser(wanted, w->c.unapplied_minor);

    w->c.unapplied_minor -= part;
    tl_books_post(r, w->c.currency, (struct side){TL_ACCOUNT_UNAPPLIED, w->c.owner},
                  money_at(w, paid->receiver), part);
    TL_CHECK(part >= 0 && w->c.unapplied_minor >= 0);
    return part;
}

static void take_from(struct run *r, struct work *w, enum tl_bucket bucket, int64_t part,
                      const struct tl_paid *paid, int64_t back[TL_BUCKETS])
{
    int64_t *credited = tl_bucket_credited(&w->c, bucket);

    TL_CHECK(part >= 0);
    take_back(r, w, bucket, part, paid);
    *credited -= lesser(part, *credited);
    back[bucket] += part;
    TL_INVARIANT(tl_owed_ok(&w->c));
}

/* What money that was over has paid, the last bucket first; gives what is still
 * to be found. */
static int64_t take_credited(struct run *r, struct work *w, const struct tl_paid *paid,
                             int64_t left, int64_t back[TL_BUCKETS])
{
    for (uint32_t i = TL_BUCKETS; i-- > 0;) {
        enum tl_bucket bucket = (enum tl_bucket)w->policy->allocation[i];
        int64_t limit = lesser(left, *tl_bucket_credited(&w->c, bucket));
        int64_t part = lesser(limit, *tl_bucket_paid(&w->c, bucket));

        left -= part;
        while (bucket == TL_BUCKET_PRINCIPAL) {
            int64_t dated = tl_credit_back(w, part, &w->on);

            if (dated == 0)
                break;
            take_from(r, w, bucket, dated, paid, back);
            part -= dated;
        }
        take_from(r, w, bucket, part, paid, back);
    }
    return left;
}

/* Out of any bucket, what was paid last first; gives what is still to be found. */
static int64_t take_any(struct run *r, struct work *w, const struct tl_paid *paid, int64_t left,
                        int64_t back[TL_BUCKETS])
{
    for (uint32_t i = TL_BUCKETS; i-- > 0;) {
        enum tl_bucket bucket = (enum tl_bucket)w->policy->allocation[i];
        int64_t part = lesser(left, *tl_bucket_paid(&w->c, bucket));

        take_from(r, w, bucket, part, paid, back);
        left -= part;
    }
    return left;
}

/* What was paid back to the debtor out of a payment that never came: it is owed, since
 * nothing is left to take it from. */
static void take_refunded(struct run *r, struct work *w, const struct tl_paid *paid, int64_t left,
                          int64_t back[TL_BUCKETS])
{
    TL_CHECK(left >= 0);
    w->c.principal_paid_minor += left;
    w->c.adjusted_minor += left;
    w->c.paid_minor += left;
    tl_deals_rebase(w, 0, left);
    tl_refund_unfunded(r, w, left);
    take_from(r, w, TL_BUCKET_PRINCIPAL, left, paid, back);
}

/* First exactly what the payment went to; what has moved on since (an excess
 * that has paid a later charge) from where it went. */
static void unwind(struct run *r, struct work *w, const struct tl_paid *paid,
                   int64_t back[TL_BUCKETS], int64_t *unapplied)
{
    int32_t now = w->on;
    const int64_t went[TL_BUCKETS] = {paid->principal_minor, paid->interest_minor, paid->fee_minor,
                                      paid->cost_minor, paid->tax_minor};
    int64_t left = paid->unapplied_minor;

    w->on = paid->paid_on; /* as if it had never been paid */
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        back[i] = lesser(went[i], *tl_bucket_paid(&w->c, (enum tl_bucket)i));
        take_back(r, w, (enum tl_bucket)i, back[i], paid);
        left += went[i] - back[i];
    }
    *unapplied = take_unapplied(r, w, left, paid);
    left -= *unapplied;
    left = take_credited(r, w, paid, left, back);
    w->on = paid->paid_on;
    left = take_any(r, w, paid, left, back);
    w->on = now;
    take_refunded(r, w, paid, left, back);
}

/* Who received it, whom it was for, or who moved the money: nobody else can tell. */
static bool may_reverse(const struct run *r, const struct work *w, const struct tl_paid *paid)
{
    return r->author.member == paid->receiver || r->author.member == w->c.owner ||
           (r->author.roles & TL_ROLE_PROCESSOR) != 0;
}

/* 11 USC 524(a)(2): nobody owes again what was discharged, though it had been paid by then. */
static void stays_discharged(struct run *r, struct work *w, const struct why *why)
{
    struct why reason = *why;

    if (!tl_run_has(r, FIX_PERSON_LAW) || (w->c.fact_holds >> TL_HOLD_DISCHARGED & 1u) == 0 ||
        tl_case_balance(&w->c) == 0)
        return;
    reason.rule = "engine.discharge";
    reason.citation = "11 USC 524(a)";
    tl_void_note_fact(r, w);
    (void)tl_balance_lower(r, w, tl_case_balance(&w->c));
    if (!tl_case_ended(&w->c))
        tl_stage_set(r, w, TL_STAGE_DISCHARGED, &reason);
}

/* A mistake explains nothing: it was never this debt's.  The portal's error is a refund. */
static void lists_and_losses_follow(struct run *r, struct work *w, const struct tl_paid *paid,
                                    struct loss_return back)
{
    if (back.mistake)
        tl_listed_unmove(r, w, back.paid_on, -tl_paid_total(paid));
    else
        tl_listed_move(r, w, back.on, tl_paid_total(paid));
    tl_loss_return(r, w, &back);
}

void tl_apply_reversal(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_reversal *b)
{
    struct tl_state_key key;
    struct tl_hash name;
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.reversal", "a reversal undoes its payment exactly");
    int64_t back[TL_BUCKETS] = {0};
    struct tl_body_allocation body;
    struct standing was;
    struct tl_paid paid;
    int64_t unapplied;

    tl_payment_name(&name, b->payment);
    key = tl_key_payment(&w->c.id, &name);
    if (b->payment.len == 0 || tl_paid_load(r, &key, &paid) != TL_OK) {
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "no payment of this name is recorded");
        if (tl_run_has(r, FIX_SAME_FACTS)) /* it may be sent again after the payment */
            tl_work_drop_ref(w, r->author.member, e->type, e->ext_ref);
        return;
    }
    if (paid.reversed || !may_reverse(r, w, &paid)) {
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type,
                   paid.reversed ? "the payment is reversed already"
                                 : "the payment is another member's to take back");
        return;
    }
    if (tl_run_by_portal(r) && !paid.by_portal) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "the portal takes back only payments that it recorded");
        return;
    }
    tl_why_add(&why, paid.leaf);
    was = tl_standing(w, &paid);
    unwind(r, w, &paid, back, &unapplied);
    tl_schedule_unpaid(r, w, tl_paid_total(&paid), back);
    money_moves(r, w, paid.receiver, -tl_paid_total(&paid));
    paid.reversed = true;
    tl_recovery_count(r, w, &paid, 0);
    tl_run_put(r, &key, &tl_paid_record, &paid);
    tl_paid_last(r, w);
    TL_CHECK(tl_paid_total(&paid) >= 0);
    w->c.paid_minor -= tl_paid_total(&paid);
    tl_deals_rebase(w, paid.leaf, -tl_paid_total(&paid));
    w->c.reversals++;
    body = tl_allocation_body(back, unapplied, true);
    tl_decide(r, w, TL_DECISION_ALLOCATION, &why, &body);
    tl_commission_back(r, w, &paid, tl_paid_total(&paid), &why);
    lists_and_losses_follow(
        r, w, &paid,
        (struct loss_return){.on = e->value_date,
                             .paid_on = later(paid.paid_on, paid.dated_on),
                             .owed_minor = tl_paid_total(&paid) - unapplied,
                             .mistake = b->reason == TL_REVERSAL_ERROR && !is_portals(r)});
    tl_charge_add(r, w, TL_BUCKET_FEE, b->fee_minor);
    tl_sold_clear(r, w, e); /* before money that came since the sale could pay it */
    tl_case_settle(r, w, &why);
    if (w->c.stage == TL_STAGE_SETTLED && tl_case_balance(&w->c) > 0)
        tl_case_reopen(r, w, &why); /* what was forgiven stays so */
    stays_discharged(r, w, &why);
    tl_standing_resume(r, w, &was);
    tl_promise_bounced(r, w, &paid, &why);
    tl_placement_resume(r, w, &why);
}

/* The owner may also pay out credit that is not money received. */
static int64_t refundable(const struct run *r, const struct work *w)
{
    return w->c.unapplied_minor + (r->author.member == w->c.owner ? w->c.credit_minor : 0);
}

static void refund_credit(struct run *r, struct work *w, int64_t amount)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.credit_refunded", "");

    tl_credit_change(r, w, -amount, TL_ACCOUNT_CASH);
    tl_adjusted_note(r, w, 0, -amount, &why);
}

void tl_apply_refund(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_refund *b)
{
    const struct side unapplied = {TL_ACCOUNT_UNAPPLIED, w->c.owner};
    uint32_t member = r->author.member;
    struct tl_paid back = {.receiver = member, .earner = w->c.owner};
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.refund", "");
    int64_t amount;

    /* A rerun may lack the placement by which a guest has its mark. */
    if (!tl_case_was_paid_to(&w->c, member) && !(r->rerun && tl_is_guest(member)) &&
        member != w->c.owner && (r->author.roles & TL_ROLE_PROCESSOR) == 0) {
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type,
                   "this member never had the debtor's money");
        return;
    }
    if (tl_run_by_portal(r) && b->amount_minor > w->c.unapplied_minor) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the portal refunds only money that is over");
        return;
    }
    tl_listed_move(r, w, e->value_date,
                   member == w->c.owner && tl_credit_covers(r, w, e->value_date, b->amount_minor)
                       ? b->amount_minor
                       : lesser(b->amount_minor, refundable(r, w)));
    if (refundable(r, w) < b->amount_minor)
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "more is paid back than was over");
    amount = lesser(b->amount_minor, w->c.unapplied_minor);
    refund_credit(r, w, lesser(b->amount_minor, refundable(r, w)) - amount);
    w->c.unapplied_minor -= amount;
    w->c.paid_minor -= amount;
    tl_deals_rebase(w, 0, -amount);
    tl_books_post(r, w->c.currency, unapplied, money_at(w, member), amount);
    money_moves(r, w, member, -amount);
    tl_commission_back(r, w, &back, amount, &why);
    if (w->relisted_count != 0)
        tl_case_settle(r, w, &why);
}

void tl_refund_take_back(struct run *r, struct work *w, uint32_t member, int64_t amount)
{
    w->c.unapplied_minor += amount;
    w->c.paid_minor += amount;
    tl_deals_rebase(w, 0, amount);
    tl_books_post(r, w->c.currency, money_at(w, member),
                  (struct side){TL_ACCOUNT_UNAPPLIED, w->c.owner}, amount);
    money_moves(r, w, member, amount);
    tl_refund_line_undo(r, w, member, amount);
}
