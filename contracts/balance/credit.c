/* The customer's credit that is not money received, and changes of the net balance without money.
 */
#include "balance.h"

#include "tl/check.h"

void tl_adjusted_note(struct run *r, struct work *w, int64_t owed, int64_t credit,
                      const struct why *why)
{
    const struct tl_body_adjusted body = {w->on, owed, credit};

    if (owed != 0 || credit != 0)
        tl_decide(r, w, TL_DECISION_BALANCE_ADJUSTED, why, &body);
}

void tl_credit_change(struct run *r, struct work *w, int64_t amount, enum tl_account_no against)
{
    w->c.credit_minor += amount;
    TL_CHECK(w->c.credit_minor >= 0);
    tl_books_post(r, w->c.currency, (struct side){against, w->c.owner},
                  (struct side){TL_ACCOUNT_CUSTOMER_CREDIT, w->c.owner}, amount);
}

/* What counts from before the charge-off changes the loss; it is no recovery. */
static void principal_change(struct run *r, struct work *w, int64_t amount,
                             enum tl_account_no against)
{
    int64_t loss = -lesser(-amount, w->c.charged_off_minor);

    tl_bucket_change(r, w, TL_BUCKET_PRINCIPAL, amount, against);
    if (!tl_before_loss(r, w))
        return;
    w->c.charged_off_minor += loss;
    tl_books_post(r, w->c.currency, (struct side){TL_ACCOUNT_LOSS, w->c.owner},
                  (struct side){against, w->c.owner}, loss);
}

/* Gives what the debt was too small for. */
static int64_t debt_lower(struct run *r, struct work *w, int64_t amount, enum tl_account_no against)
{
    int64_t part = lesser(amount, w->c.principal_minor);

    principal_change(r, w, -part, against);
    amount -= part;
    for (uint32_t i = 0; i < TL_BUCKETS && amount != 0; i++) {
        enum tl_bucket bucket = (enum tl_bucket)w->policy->allocation[i];

        part = lesser(amount, *tl_bucket_owed(&w->c, bucket));
        tl_bucket_change(r, w, bucket, -part, against);
        amount -= part;
    }
    return amount;
}

int64_t tl_net_move(struct run *r, struct work *w, int64_t amount, enum tl_account_no against)
{
    int64_t credit;

    if (amount < 0) {
        credit = debt_lower(r, w, -amount, against);
    } else {
        credit = -lesser(amount, w->c.credit_minor);
        principal_change(r, w, amount + credit, against);
    }
    tl_credit_change(r, w, credit, against);
    return amount + credit;
}

void tl_net_change(struct run *r, struct work *w, int64_t amount, enum tl_account_no against,
                   const struct why *why)
{
    const int64_t owed = tl_net_move(r, w, amount, against);

    tl_adjusted_note(r, w, owed, owed - amount, why);
}

void tl_credit_use(struct run *r, struct work *w, const struct why *why)
{
    int64_t amount = lesser(w->c.credit_minor, tl_case_balance(&w->c));
    struct why reason = *why;

    if (amount == 0)
        return;
    reason.rule = "engine.credit_used";
    reason.citation = "the customer's credit pays what is owed";
    tl_credit_change(r, w, -amount, TL_ACCOUNT_ADJUSTMENT);
    (void)debt_lower(r, w, amount, TL_ACCOUNT_ADJUSTMENT);
    tl_adjusted_note(r, w, -amount, -amount, &reason);
}
