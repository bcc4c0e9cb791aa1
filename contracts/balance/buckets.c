/* What is owed, by kind: charged, paid, adjusted, forgiven, sold, written off;
 * each change is posted to the books. */
#include "balance.h"

#include "tl/allocation.h"
#include "tl/check.h"

#include <string.h>

static const struct {
    uint16_t owed, charged, paid, forgiven, credited;
    uint8_t income;
} buckets[TL_BUCKETS] = {
#define B(name, field)                                                                             \
    [TL_BUCKET_##name] = {offsetof(struct tl_case, field##_minor),                                 \
                          offsetof(struct tl_case, field##_charged_minor),                         \
                          offsetof(struct tl_case, field##_paid_minor),                            \
                          offsetof(struct tl_case, field##_forgiven_minor),                        \
                          offsetof(struct tl_case, field##_credited_minor),                        \
                          TL_ACCOUNT_##name}
    B(PRINCIPAL, principal), B(INTEREST, interest), B(FEE, fee), B(COST, cost), B(TAX, tax),
};

static int64_t *amount_at(struct tl_case *c, uint16_t offset)
{
    return (int64_t *)(void *)((uint8_t *)c + offset);
}

int64_t *tl_bucket_owed(struct tl_case *c, enum tl_bucket bucket)
{
    return amount_at(c, buckets[bucket].owed);
}

int64_t *tl_bucket_charged(struct tl_case *c, enum tl_bucket bucket)
{
    return amount_at(c, buckets[bucket].charged);
}

int64_t *tl_bucket_paid(struct tl_case *c, enum tl_bucket bucket)
{
    return amount_at(c, buckets[bucket].paid);
}

int64_t *tl_bucket_credited(struct tl_case *c, enum tl_bucket bucket)
{
    return amount_at(c, buckets[bucket].credited);
}

/* No total of a case may come near the end of int64: beyond this, money is
 * recorded as evidence and not posted. */
#define CASE_AMOUNT_MAX INT64_C(100000000000000000)
static_assert(CASE_AMOUNT_MAX <= INT64_MAX / 16 - 4 * TL_AMOUNT_MAX,
              "sums of totals, and one entry more, are int64");

bool tl_amount_out_of_range(const struct tl_case *c)
{
    int64_t charged = c->principal_charged_minor + c->interest_charged_minor +
                      c->fee_charged_minor + c->cost_charged_minor + c->tax_charged_minor;

    return charged > CASE_AMOUNT_MAX || c->paid_minor > CASE_AMOUNT_MAX ||
           c->adjusted_minor > CASE_AMOUNT_MAX || c->adjusted_minor < -CASE_AMOUNT_MAX ||
           c->credit_minor > CASE_AMOUNT_MAX || c->written_spare_minor > CASE_AMOUNT_MAX ||
           c->lost_minor > CASE_AMOUNT_MAX;
}

/* What is owed in all is what was charged, adjusted and not paid; no part of it is
 * below nothing.  It holds after every single movement. */
bool tl_owed_ok(const struct tl_case *c)
{
    int64_t rest = c->adjusted_minor;
    bool sound = c->unapplied_minor >= 0;

    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        const uint8_t *at = (const uint8_t *)c;
        int64_t owed;
        int64_t charged;
        int64_t paid;

        memcpy(&owed, at + buckets[i].owed, sizeof owed);
        memcpy(&charged, at + buckets[i].charged, sizeof charged);
        memcpy(&paid, at + buckets[i].paid, sizeof paid);
        sound = sound && owed >= 0 && paid >= 0;
        rest += charged - paid - owed;
    }
    return sound && rest == 0;
}

/* The owner's claim rises by `amount` (falls, if negative) against `against`.
 * After charge-off the claim is only remembered. */
void tl_claim_change(struct run *r, struct work *w, struct side against, int64_t amount)
{
    struct side receivable = {TL_ACCOUNT_RECEIVABLE, w->c.owner};
    struct side memo = {TL_ACCOUNT_MEMO, w->c.owner};
    struct side contra = {TL_ACCOUNT_MEMO_CONTRA, w->c.owner};

    TL_CHECK(against.member == w->c.owner);
    if (w->c.charged_off)
        tl_books_post(r, w->c.currency, memo, contra, amount);
    else
        tl_books_post(r, w->c.currency, receivable, against, amount);
}

void tl_charge_add(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount)
{
    TL_CHECK(amount >= 0 && amount <= TL_AMOUNT_MAX);
    *tl_bucket_owed(&w->c, bucket) += amount;
    *amount_at(&w->c, buckets[bucket].charged) += amount;
    tl_claim_change(r, w, (struct side){(enum tl_account_no)buckets[bucket].income, w->c.owner},
                    amount);
    if (bucket == TL_BUCKET_PRINCIPAL)
        tl_interest_principal(w, amount);
    tl_schedule_besides(r, w, amount);
    TL_INVARIANT(tl_owed_ok(&w->c));
}

bool tl_charge_waived(const struct run *r, const struct work *w, enum tl_bucket bucket, int32_t on)
{
    return tl_run_has(r, FIX_MONEY) && w->c.waived_on != TL_DATE_NONE && w->c.waived_on <= on &&
           (bucket == TL_BUCKET_INTEREST || bucket == TL_BUCKET_FEE);
}

/* Paid already: what comes back is money that is over. */
static int64_t payment_reverse(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount)
{
    struct side unapplied = {TL_ACCOUNT_UNAPPLIED, w->c.owner};
    struct side against = {(enum tl_account_no)buckets[bucket].income, w->c.owner};
    int64_t part = lesser(amount, *amount_at(&w->c, buckets[bucket].paid));

    TL_CHECK(amount >= 0);
    if (w->c.charged_off && w->c.recovered_minor >= part) {
        w->c.recovered_minor -= part;
        against.account = TL_ACCOUNT_RECOVERY;
    }
    *amount_at(&w->c, buckets[bucket].paid) -= part;
    w->c.unapplied_minor += part;
    tl_books_post(r, w->c.currency, against, unapplied, part);
    return part;
}

int64_t tl_credit_lower(struct run *r, struct work *w, int64_t amount)
{
    int64_t left = amount;
    int32_t now = w->on;

    for (uint32_t i = TL_BUCKETS; i-- > 0;) {
        enum tl_bucket bucket = (enum tl_bucket)w->policy->allocation[i];
        int64_t part = payment_reverse(r, w, bucket, left);

        w->c.adjusted_minor -= part;
        left -= part;
        if (bucket != TL_BUCKET_PRINCIPAL)
            continue;
        w->on = w->c.opened_on; /* it never bore interest, until it was paid */
        tl_interest_principal(w, -part);
        w->on = w->c.paid_on == TL_DATE_NONE ? now : w->c.paid_on;
        tl_interest_principal(w, part);
        w->on = now;
    }
    TL_INVARIANT(tl_owed_ok(&w->c));
    return amount - left;
}

int64_t tl_charge_reverse(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount)
{
    struct side income = {(enum tl_account_no)buckets[bucket].income, w->c.owner};
    int64_t owed = lesser(amount, *tl_bucket_owed(&w->c, bucket));
    int64_t paid = payment_reverse(r, w, bucket, amount - owed);

    TL_CHECK(amount >= 0 && bucket != TL_BUCKET_PRINCIPAL);
    *tl_bucket_owed(&w->c, bucket) -= owed;
    *amount_at(&w->c, buckets[bucket].charged) -= owed + paid;
    tl_claim_change(r, w, income, -owed);
    tl_schedule_besides(r, w, -(owed + paid));
    TL_INVARIANT(tl_owed_ok(&w->c));
    return owed + paid;
}

void tl_bucket_change(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount,
                      enum tl_account_no against)
{
    *tl_bucket_owed(&w->c, bucket) += amount;
    w->c.adjusted_minor += amount;
    TL_CHECK(*tl_bucket_owed(&w->c, bucket) >= 0);
    tl_claim_change(r, w, (struct side){against, w->c.owner}, amount);
    if (bucket == TL_BUCKET_PRINCIPAL)
        tl_interest_principal(w, amount);
    else
        tl_judged_follow(w, 0);
    TL_INVARIANT(tl_owed_ok(&w->c));
}

void tl_bucket_adjust(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount)
{
    tl_bucket_change(r, w, bucket, amount, TL_ACCOUNT_ADJUSTMENT);
}

int64_t tl_balance_lower(struct run *r, struct work *w, int64_t amount)
{
    int64_t left = amount;

    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        enum tl_bucket bucket = (enum tl_bucket)w->policy->allocation[i];
        int64_t part = lesser(left, *tl_bucket_owed(&w->c, bucket));

        tl_bucket_adjust(r, w, bucket, -part);
        left -= part;
    }
    TL_CHECK(left >= 0 && left <= amount);
    return amount - left;
}

int64_t tl_balance_forgive(struct run *r, struct work *w)
{
    int64_t total = tl_case_balance(&w->c);

    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        int64_t left = *tl_bucket_owed(&w->c, (enum tl_bucket)i);

        *amount_at(&w->c, buckets[i].forgiven) = left;
        tl_bucket_adjust(r, w, (enum tl_bucket)i, -left);
    }
    w->c.forgiven_on = w->on;
    TL_CHECK(tl_case_balance(&w->c) == 0);
    return total;
}

void tl_balance_sell(struct run *r, struct work *w)
{
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        tl_bucket_change(r, w, (enum tl_bucket)i, -*tl_bucket_owed(&w->c, (enum tl_bucket)i),
                         TL_ACCOUNT_SOLD);
    TL_CHECK(tl_case_balance(&w->c) == 0);
}

int64_t tl_forgiveness_reverse(struct run *r, struct work *w)
{
    int64_t total = 0;
    int32_t on = w->on;

    if (w->c.forgiven_on != TL_DATE_NONE)
        w->on = w->c.forgiven_on;
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        int64_t *forgiven = amount_at(&w->c, buckets[i].forgiven);

        tl_bucket_adjust(r, w, (enum tl_bucket)i, *forgiven);
        total += *forgiven;
        *forgiven = 0;
    }
    w->c.forgiven_on = TL_DATE_NONE;
    w->on = on;
    return total;
}

void tl_bucket_restate(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount)
{
    int64_t rise = amount - *tl_bucket_owed(&w->c, bucket);

    if (rise > 0)
        tl_charge_add(r, w, bucket, rise);
    else
        tl_bucket_adjust(r, w, bucket, rise);
    TL_CHECK(*tl_bucket_owed(&w->c, bucket) == amount);
}

bool tl_before_loss(const struct run *r, const struct work *w)
{
    return tl_run_has(r, FIX_LATE_FACTS) && w->c.charged_off && w->on <= w->c.charged_off_on &&
           w->on <= r->clock.closed_on;
}

/* What was written off of a bucket, and should not have been. */
static void loss_lower(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount,
                       struct side from)
{
    bool income = bucket == TL_BUCKET_INTEREST || bucket == TL_BUCKET_FEE;
    struct side against = {income ? (enum tl_account_no)buckets[bucket].income : TL_ACCOUNT_LOSS,
                           w->c.owner};

    TL_CHECK(w->c.charged_off && amount >= 0);
    if (!income)
        w->c.charged_off_minor -= lesser(amount, w->c.charged_off_minor);
    tl_books_post(r, w->c.currency, from, against, amount);
}

/* Money out of `from` settles what is owed in `bucket`. */
static void pay_bucket(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount,
                       struct side from)
{
    struct side receivable = {TL_ACCOUNT_RECEIVABLE, w->c.owner};
    struct side recovery = {TL_ACCOUNT_RECOVERY, w->c.owner};

    TL_CHECK(amount >= 0 && amount <= *tl_bucket_owed(&w->c, bucket));
    *tl_bucket_owed(&w->c, bucket) -= amount;
    *amount_at(&w->c, buckets[bucket].paid) += amount;
    if (tl_before_loss(r, w)) {
        loss_lower(r, w, bucket, amount, from);
        tl_claim_change(r, w, receivable, -amount);
    } else if (w->c.charged_off) {
        w->c.recovered_minor += amount;
        tl_books_post(r, w->c.currency, from, recovery, amount);
        tl_claim_change(r, w, receivable, -amount);
    } else {
        tl_books_post(r, w->c.currency, from, receivable, amount);
    }
    if (bucket == TL_BUCKET_PRINCIPAL)
        tl_interest_principal(w, -amount);
    else
        tl_judged_follow(w, 0);
    TL_INVARIANT(tl_owed_ok(&w->c));
}

/* Fills buckets in the policy's order; gives what is left. */
int64_t tl_payment_allocate(struct run *r, struct work *w, int64_t amount, struct side from,
                            int64_t to[TL_PARTS_MAX])
{
    struct tl_part_order order = {.count = TL_BUCKETS};
    int64_t owed[TL_PARTS_MAX] = {0};
    int64_t left;
    enum tl_status status = TL_OK;

    memcpy(order.part, w->policy->allocation, TL_BUCKETS);
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        owed[i] = *tl_bucket_owed(&w->c, (enum tl_bucket)i);
    left = tl_schedule_pay(r, w, &order, amount, owed, to);
    if (left < 0)
        status = tl_allocate_parts(&order, amount, owed, to, &left);
    TL_CHECK(status == TL_OK);
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        pay_bucket(r, w, (enum tl_bucket)i, to[i], from);
    TL_CHECK(left >= 0 &&
             (left == 0 || tl_case_balance(&w->c) == 0)); /* over is only what is over */
    return left;
}

struct tl_body_allocation tl_allocation_body(const int64_t *to, int64_t unapplied, bool reversed)
{
    return (struct tl_body_allocation){to[TL_BUCKET_PRINCIPAL],
                                       to[TL_BUCKET_INTEREST],
                                       to[TL_BUCKET_FEE],
                                       to[TL_BUCKET_COST],
                                       to[TL_BUCKET_TAX],
                                       unapplied,
                                       reversed};
}

/* Money that was over pays what is owed now. */
void tl_credit_apply(struct run *r, struct work *w, const struct why *why)
{
    struct side unapplied = {TL_ACCOUNT_UNAPPLIED, w->c.owner};
    int64_t to[TL_PARTS_MAX] = {0};
    int64_t before = w->c.unapplied_minor;
    struct tl_body_allocation body;
    struct why reason = *why;

    if (before == 0 || tl_case_balance(&w->c) == 0)
        return;
    TL_CHECK(before > 0);
    w->c.unapplied_minor = tl_payment_allocate(r, w, before, unapplied, to);
    tl_credit_note(w, to[TL_BUCKET_PRINCIPAL]);
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        *amount_at(&w->c, buckets[i].credited) += to[i];
    body = tl_allocation_body(to, 0, false);
    reason.rule = "engine.credit";
    reason.citation = "money over pays what falls due";
    tl_why_add(&reason, w->c.paid_leaf);
    tl_decide(r, w, TL_DECISION_ALLOCATION, &reason, &body);
}

int64_t tl_loss_of(const struct tl_case *c)
{
    return c->principal_minor + c->cost_minor + c->tax_minor;
}

/* Against the allowance, and out of income what was never received. */
void tl_loss_post(struct run *r, const struct work *w)
{
    const struct tl_case *c = &w->c;
    const struct {
        enum tl_account_no account;
        int64_t amount_minor;
    } lines[] = {{TL_ACCOUNT_LOSS, tl_loss_of(c)},
                 {TL_ACCOUNT_INTEREST, c->interest_minor},
                 {TL_ACCOUNT_FEE, c->fee_minor}};
    struct side receivable = {TL_ACCOUNT_RECEIVABLE, c->owner};
    int64_t sum = 0;

    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        TL_CHECK(lines[i].amount_minor >= 0);
        tl_books_post(r, c->currency, (struct side){lines[i].account, c->owner}, receivable,
                      lines[i].amount_minor);
        sum += lines[i].amount_minor;
    }
    TL_CHECK(sum == tl_case_balance(c));
}
