/* How a case ends, and how it is taken up again: paid, settled, cancelled, charged off. */
#include "balance/balance.h"
#include "lifecycle.h"

#include "tl/check.h"

/* Each round moves the interest of the years since then on what the one before it moved; older
 * rules stopped sooner. */
enum { ROUNDS_MAX = 32, ROUNDS_BEFORE = 8 };
static_assert(2 * ROUNDS_MAX < EFFECT_LEAVES_MAX, "an entry has room for all of them");

/* A late fact changed segments that are booked.  What was paid too much pays
 * principal instead, from that day on, which earned less then, and so on. */
void tl_interest_correct(struct run *r, struct work *w, const struct why *why)
{
    bool fixed = tl_run_has(r, FIX_MONEY);

    for (uint32_t round = 0; round < (fixed ? ROUNDS_MAX : ROUNDS_BEFORE); round++) {
        bool over =
            fixed && w->c.unapplied_minor + w->c.credit_minor != 0 && tl_case_balance(&w->c) != 0;

        if (tl_case_pending(&w->c, w->c.accrued_on) == 0 && !over)
            return;
        tl_interest_book(r, w, w->c.accrued_on, why);
        tl_case_settle(r, w, why);
    }
}

/* Credit first, so that money that is over stays the debtor's to get back. */
static void credit_spend(struct run *r, struct work *w, const struct why *why)
{
    tl_credit_use(r, w, why);
    tl_credit_apply(r, w, why);
}

/* Nothing owed ends a case; something owed again takes the end back. */
void tl_case_settle(struct run *r, struct work *w, const struct why *why)
{
    struct why reason = *why;
    bool owes;

    credit_spend(r, w, why);
    tl_deals_settle(r, w, why);
    credit_spend(r, w, why); /* a settlement undone: what was forgiven is owed again */
    TL_INVARIANT(w->c.unapplied_minor == 0 || tl_case_balance(&w->c) == 0);
    owes = tl_case_balance(&w->c) > 0;
    if (!owes && (!tl_case_ended(&w->c) || w->c.stage == TL_STAGE_UNCOLLECTIBLE)) {
        reason.rule = "engine.paid";
        reason.citation = "a balance of zero ends the case";
        w->c.reopen_stage = w->c.stage;
        w->c.paid_up_on = w->on;
        tl_stage_set(r, w, TL_STAGE_PAID, &reason);
    } else if (owes && w->c.stage == TL_STAGE_PAID) {
        reason.rule = "engine.reopened";
        reason.citation = "a debt that is owed again is where it was";
        tl_case_reopen(r, w, &reason);
    }
    tl_schedule_follow(r, w);
    TL_INVARIANT(tl_work_ok(w));
}

void tl_case_cancel(struct run *r, struct work *w, const struct why *why)
{
    (void)tl_balance_lower(r, w, tl_case_balance(&w->c));
    tl_stage_set(r, w, TL_STAGE_CANCELLED, why);
    TL_INVARIANT(tl_case_balance(&w->c) == 0);
}

bool tl_case_charge_off(struct run *r, struct work *w, const struct why *why)
{
    int64_t balance = tl_case_balance(&w->c);
    struct side loss = {TL_ACCOUNT_LOSS, w->c.owner};
    int64_t lost = tl_run_has(r, FIX_MONEY) ? tl_loss_of(&w->c) : balance;
    struct tl_body_charged body = {lost};

    if (w->c.charged_off || tl_case_ended(&w->c) || balance == 0)
        return false;
    tl_loss_post(r, w);
    w->c.charged_off = true;
    tl_claim_change(r, w, loss, balance);
    TL_INVARIANT(tl_case_balance(&w->c) == balance); /* the claim stands, only the books change */
    w->c.charged_off_on = why->date;
    w->c.charged_off_minor = lost;
    tl_decide(r, w, TL_DECISION_CHARGED_OFF, why, &body);
    if (w->c.stage == TL_STAGE_RESOLUTION)
        w->c.resume_stage = TL_STAGE_CHARGED_OFF;
    else
        tl_stage_set(r, w, TL_STAGE_CHARGED_OFF, why);
    return true;
}

/* What was a loss, income that was taken back and what came in since make up the claim. */
static void loss_back(struct run *r, struct work *w)
{
    const struct side receivable = {TL_ACCOUNT_RECEIVABLE, w->c.owner};
    const struct side loss = {TL_ACCOUNT_LOSS, w->c.owner};
    const struct side recovery = {TL_ACCOUNT_RECOVERY, w->c.owner};
    const struct side income = {TL_ACCOUNT_INTEREST, w->c.owner};
    int64_t balance = tl_case_balance(&w->c);

    tl_claim_change(r, w, loss, -balance);
    w->c.charged_off = false;
    tl_books_post(r, w->c.currency, receivable, loss, w->c.charged_off_minor);
    tl_books_post(r, w->c.currency, recovery, receivable, w->c.recovered_minor);
    tl_books_post(r, w->c.currency, receivable, income,
                  balance - w->c.charged_off_minor + w->c.recovered_minor);
}

void tl_case_withdraw(struct run *r, struct work *w, const struct why *why)
{
    tl_loss_withdraw(r, w);
    if (w->c.charged_off) {
        loss_back(r, w);
        w->c.charged_off_on = TL_DATE_NONE;
        w->c.charged_off_minor = w->c.recovered_minor = 0;
    }
    tl_case_cancel(r, w, why);
    w->c.undone = true;
}

static bool after_loss(uint8_t stage)
{
    return stage == TL_STAGE_CHARGED_OFF || stage == TL_STAGE_REACTIVATED;
}

void tl_charge_off_undo(struct run *r, struct work *w, enum tl_stage before, const struct why *why)
{
    const struct tl_body_finding body = {
        TL_ENTRY_CHARGE_OFF, tl_bytes_str("the charge-off is taken back: it was paid in time")};
    struct why reason = *why;

    TL_CHECK(w->c.charged_off);
    loss_back(r, w);
    w->c.charged_off_on = TL_DATE_NONE;
    w->c.charged_off_minor = w->c.recovered_minor = 0;
    before = tl_stage_again(w, before);
    reason.rule = "engine.loss_undone";
    tl_decide(r, w, TL_DECISION_ALERT, &reason, &body);
    if (after_loss(w->c.reopen_stage))
        w->c.reopen_stage = (uint8_t)before;
    if (after_loss(w->c.resume_stage))
        w->c.resume_stage = (uint8_t)before;
    if (after_loss(w->c.stage))
        tl_stage_set(r, w, before, &reason);
    TL_INVARIANT(tl_work_ok(w));
}

/* Agreed on, and judged part by part. */
bool tl_deal_in_parts(const struct tl_case *c)
{
    return c->deal == TL_DEAL_PLAN ||
           (c->deal == TL_DEAL_SETTLEMENT && c->deal_step == TL_STEP_LISTED);
}

void tl_deals_rebase(struct work *w, uint64_t paid_leaf, int64_t change)
{
    if (paid_leaf < w->c.deal_leaf)
        w->c.deal_base_minor += change;
    if (paid_leaf < w->c.promise_leaf)
        w->c.promise_base_minor += change;
}

int64_t tl_deal_paid(const struct tl_case *c)
{
    return c->paid_minor - c->deal_base_minor;
}

void tl_deal_end(struct run *r, struct work *w, enum tl_type type, const struct why *why)
{
    const struct tl_body_deal_end body = {w->c.deal_minor, tl_deal_paid(&w->c), 0};
    bool broken = type == TL_DECISION_SETTLEMENT_VOID || type == TL_DECISION_PLAN_BROKEN;

    TL_CHECK(tl_deal_runs(&w->c));
    w->c.deals_broken += broken;
    w->c.broken_deal = broken ? w->c.deal : TL_DEAL_NONE;
    w->c.broken_deal_on = w->c.deal_next_on;
    w->c.deal = TL_DEAL_NONE;
    w->c.deal_next_on = w->c.deal_debit_on = TL_DATE_NONE;
    tl_decide(r, w, type, why, &body);
    tl_stage_resume(r, w, why);
}

static void settlement_complete(struct run *r, struct work *w, struct why *why)
{
    struct tl_body_deal_end body = {w->c.deal_minor, tl_deal_paid(&w->c), 0};

    TL_CHECK(w->c.deal == TL_DEAL_SETTLEMENT && tl_deal_paid(&w->c) >= w->c.deal_minor);
    w->c.reopen_stage = w->c.stage;
    body.forgiven_minor = tl_balance_forgive(r, w);
    tl_decide(r, w, TL_DECISION_SETTLEMENT_COMPLETED, why, &body);
    w->c.paid_up_on = w->on;
    tl_stage_set(r, w, TL_STAGE_SETTLED, why);
    TL_INVARIANT(w->c.stage == TL_STAGE_SETTLED && tl_case_balance(&w->c) == 0);
}

/* A payment that settled the debt was taken back: so is what was forgiven. */
static void settlement_undo(struct run *r, struct work *w, struct why *why)
{
    const struct tl_body_deal_end body = {w->c.deal_minor, tl_deal_paid(&w->c), 0};

    (void)tl_forgiveness_reverse(r, w);
    w->c.deals_broken++;
    /* The debtor has until the agreed day, and may send another check. */
    if (tl_run_has(r, FIX_DEADLINES) && w->c.deal_step != TL_STEP_LISTED) {
        w->c.standing_offer_minor = w->c.deal_minor - tl_deal_paid(&w->c);
        w->c.standing_offer_from_on = w->c.paid_up_on;
        w->c.standing_offer_until_on = w->c.deal_due_on;
    }
    tl_decide(r, w, TL_DECISION_SETTLEMENT_VOID, why, &body);
    if (tl_case_ended(&w->c))
        tl_case_reopen(r, w, why);
    TL_INVARIANT(!tl_case_ended(&w->c));
}

/* All that was agreed on came by the last day for it; the parts before are judged on theirs. */
static bool settlement_paid(struct run *r, const struct work *w)
{
    if (w->provisional || w->c.deal != TL_DEAL_SETTLEMENT || tl_deal_paid(&w->c) < w->c.deal_minor)
        return false;
    if (tl_run_has(r, FIX_STARTED) && w->c.paid_on <= w->c.deal_next_on)
        return true; /* that day may have waited for the payment */
    return w->c.paid_on <= (tl_deal_in_parts(&w->c) ? tl_part_until(r, w, w->c.deal_parts - 1u)
                                                    : w->c.deal_next_on);
}

void tl_deals_settle(struct run *r, struct work *w, const struct why *why)
{
    struct why reason = *why;

    reason.rule = "engine.settlement";
    reason.citation = "paid as agreed, the rest is forgiven";
    tl_why_add(&reason, w->c.deal_leaf);
    if (tl_case_balance(&w->c) > 0 && settlement_paid(r, w)) {
        settlement_complete(r, w, &reason);
    } else if (w->c.deal == TL_DEAL_PLAN && tl_case_balance(&w->c) == 0) {
        reason.rule = "engine.plan";
        reason.citation = "all is paid";
        tl_deal_end(r, w, TL_DECISION_PLAN_COMPLETED, &reason);
    } else if (w->c.forgiven_on != TL_DATE_NONE && w->c.deal == TL_DEAL_NONE &&
               (w->c.stage <= TL_STAGE_PAID || w->c.stage == TL_STAGE_SETTLED) &&
               tl_deal_paid(&w->c) < w->c.deal_minor) {
        reason.citation = "a settlement is undone with its payment";
        settlement_undo(r, w, &reason);
    }
}
