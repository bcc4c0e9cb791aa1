/* What a case must owe, worked out the long way. */
#include "naive_money.h"

#include "naive_parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { PAYMENTS_MAX = 512, NEVER = -1 };

__extension__ typedef __int128 huge;

struct paid {
    const char *name;
    int64_t to[TL_BUCKETS];
    int64_t over;
    int64_t whole;
    int32_t day;
    bool reversed;
};

/* The deal that is offered or runs, or the last one. */
struct deal {
    enum tl_deal now;
    struct naive_parts terms;
    int32_t expires_on;
    uint32_t billed;
    uint32_t judged;
    uint32_t since; /* payments before it was accepted */
};

struct life {
    struct naive_owed now;
    int64_t has_paid[TL_BUCKETS];
    int64_t noted;    /* what credit notes left as the customer's credit */
    int64_t billed;   /* principal, in all */
    int64_t short_by; /* forgiven rests that money can still recover */
    int64_t recovered;
    int64_t from_credit[TL_BUCKETS]; /* of that, out of money that was over */
    /* by day since SCRIPT_START */
    int64_t principal[SCRIPT_DAYS];
    int64_t rate[SCRIPT_DAYS];
    bool barred[SCRIPT_DAYS];
    bool terms;
    bool moratorium;
    bool stay;
    int32_t through; /* booked up to this day */
    struct {
        int32_t day;
        int64_t principal;
    } credit[PAYMENTS_MAX]; /* money that was over and paid principal */
    uint32_t credits;
    int32_t begun; /* the first day of terms */
    struct paid paid[PAYMENTS_MAX];
    uint32_t payments;
    struct deal deal;
    bool settled;
    bool bounced; /* the entry at hand took a payment back */
    bool forgiven;
    int32_t forgiven_day;
    int64_t forgave[TL_BUCKETS];
};

static const uint8_t order[TL_BUCKETS] = {TL_BUCKET_COST, TL_BUCKET_FEE, TL_BUCKET_TAX,
                                          TL_BUCKET_INTEREST, TL_BUCKET_PRINCIPAL};

static int64_t smaller(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t total(const struct life *life)
{
    int64_t sum = 0;

    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        sum += life->now.owed[i];
    return sum;
}

static bool ended(const struct life *life)
{
    return life->settled || total(life) == 0;
}

/* ---- interest ---------------------------------------------------------- */

static int64_t interest_to(const struct life *life, int32_t day)
{
    huge parts = 0;

    for (int32_t d = life->begun; d < day; d++) {
        if (!life->barred[d] && life->principal[d] > 0)
            parts += (huge)life->principal[d] * life->rate[d];
    }
    return (int64_t)(parts / 3650000);
}

static void principal_changes(struct life *life, int32_t day, int64_t by)
{
    for (int32_t d = day; d < SCRIPT_DAYS; d++)
        life->principal[d] += by;
}

static void owe(struct life *life, uint32_t bucket, int32_t day, int64_t by)
{
    life->now.owed[bucket] += by;
    if (bucket == TL_BUCKET_PRINCIPAL)
        principal_changes(life, day, by);
}

static void use_noted(struct life *life, uint32_t bucket, int32_t day)
{
    int64_t part = smaller(life->noted, life->now.owed[bucket]);

    owe(life, bucket, day, -part);
    life->noted -= part;
}

/* The customer's credit, and then money that is over, pay what is owed. */
static void use_credit(struct life *life, int32_t day)
{
    use_noted(life, TL_BUCKET_PRINCIPAL, day);
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        use_noted(life, order[i], day);
    if (life->now.unapplied == 0 || total(life) == 0)
        return;
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        int64_t part = smaller(life->now.unapplied, life->now.owed[order[i]]);

        owe(life, order[i], day, -part);
        if (order[i] == TL_BUCKET_PRINCIPAL && part != 0) {
            assert_true(life->credits < PAYMENTS_MAX);
            life->credit[life->credits].day = day;
            life->credit[life->credits++].principal = part;
        }
        life->has_paid[order[i]] += part;
        life->from_credit[order[i]] += part;
        life->now.unapplied -= part;
    }
}

static void book(struct life *life, int32_t day)
{
    int64_t more;
    int64_t owed;
    int64_t was_paid;

    if (!life->terms)
        return;
    if (day > life->through)
        life->through = day;
    more = interest_to(life, life->through) - life->now.interest_booked;
    if (more >= 0) {
        life->now.owed[TL_BUCKET_INTEREST] += more;
        life->now.interest_booked += more;
        return;
    }
    owed = smaller(-more, life->now.owed[TL_BUCKET_INTEREST]);
    was_paid = smaller(-more - owed, life->has_paid[TL_BUCKET_INTEREST]);
    life->now.owed[TL_BUCKET_INTEREST] -= owed;
    life->has_paid[TL_BUCKET_INTEREST] -= was_paid;
    life->now.unapplied += was_paid;
    life->now.interest_booked -= owed + was_paid;
}

static int32_t rate_since(const struct life *life)
{
    int32_t day = SCRIPT_DAYS - 1;

    while (day > life->begun && life->rate[day] == life->rate[day - 1])
        day--;
    return day;
}

static void set_rate(struct life *life, int32_t day, int64_t rate)
{
    if (ended(life) || !life->terms || day < rate_since(life))
        return;
    for (int32_t d = day; d < SCRIPT_DAYS; d++)
        life->rate[d] = rate;
}

/* The day of the last payment that stands. */
static int32_t last_paid(const struct life *life)
{
    int32_t day = NEVER;

    for (uint32_t i = 0; i < life->payments; i++) {
        if (!life->paid[i].reversed && life->paid[i].day > day)
            day = life->paid[i].day;
    }
    return day;
}

/* Terms that begin: what is owed now, from that day on. */
static void set_terms(struct life *life, const struct tl_body_terms *b)
{
    int32_t from = b->from_on - SCRIPT_START;

    if (life->terms) {
        set_rate(life, from, b->rate_bp);
        return;
    }
    if (ended(life) || from < last_paid(life))
        return;
    if ((life->deal.now == TL_DEAL_PLAN_OFFERED || life->deal.now == TL_DEAL_PLAN) &&
        life->deal.terms.rate_bp != 0)
        return; /* a debt bears interest once */
    life->terms = true;
    life->through = life->begun = from;
    life->now.interest_booked = 0;
    for (int32_t d = from; d < SCRIPT_DAYS; d++) {
        life->principal[d] = life->now.owed[TL_BUCKET_PRINCIPAL];
        life->rate[d] = b->rate_bp;
        life->barred[d] = life->moratorium || life->stay;
    }
}

static void set_hold(struct life *life, int32_t day, const struct script_op *op)
{
    bool set = op->type == TL_ENTRY_HOLD_SET;
    bool before = life->barred[SCRIPT_DAYS - 1];

    if (op->body.hold.hold == TL_HOLD_MORATORIUM_UK)
        life->moratorium = set;
    else
        life->stay = set;
    if ((life->moratorium || life->stay) == before)
        return;
    for (int32_t d = day; d < SCRIPT_DAYS; d++)
        life->barred[d] = !before;
}

/* ---- payments ---------------------------------------------------------- */

static void pay(struct life *life, int32_t day, const struct script_op *op)
{
    struct paid *paid = &life->paid[life->payments++];
    int64_t left = op->body.payment.amount_minor;
    const int64_t recovers = life->settled ? 0 : smaller(left - total(life), life->short_by);

    if (recovers > 0) {
        owe(life, TL_BUCKET_PRINCIPAL, day, recovers);
        life->short_by -= recovers;
        life->recovered += recovers;
    }
    assert_true(life->payments < PAYMENTS_MAX);
    *paid = (struct paid){.name = op->name, .whole = left, .day = day};
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        int64_t part = smaller(left, life->now.owed[order[i]]);

        owe(life, order[i], day, -part);
        life->has_paid[order[i]] += part;
        paid->to[order[i]] = part;
        left -= part;
    }
    paid->over = left;
    life->now.unapplied += left;
}

static void give_back(struct life *life, uint32_t bucket, int32_t day, int64_t part)
{
    owe(life, bucket, day, part);
    life->has_paid[bucket] -= part;
}

static int64_t net(const struct life *life)
{
    return total(life) - life->noted - life->now.unapplied;
}

/* What a payment had recovered is lost again, as if it had never come. */
static void lose_again(struct life *life, int32_t day, int64_t owed_again)
{
    const int64_t amount = smaller(smaller(owed_again, net(life)), life->recovered);
    const int64_t noted = life->noted;

    if (amount <= 0 || life->settled)
        return;
    life->recovered -= amount;
    life->short_by += amount;
    life->noted = amount;
    use_noted(life, TL_BUCKET_PRINCIPAL, day);
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        use_noted(life, order[i], day);
    life->noted = noted;
}

static void take_back(struct life *life, int32_t day, struct paid *paid)
{
    const int64_t before = total(life);
    int64_t left = paid->over;
    int64_t part;

    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        part = smaller(paid->to[i], life->has_paid[i]);
        give_back(life, i, paid->day, part);
        left += paid->to[i] - part;
    }
    part = smaller(left, life->now.unapplied);
    life->now.unapplied -= part;
    left -= part;
    /* What was over and has paid something since: from there. */
    for (uint32_t i = TL_BUCKETS; i-- > 0;) {
        part = smaller(smaller(left, life->has_paid[order[i]]), life->from_credit[order[i]]);
        left -= part;
        life->from_credit[order[i]] -= part;
        while (order[i] == TL_BUCKET_PRINCIPAL && part > 0 && life->credits > 0) {
            int64_t *last = &life->credit[life->credits - 1].principal;
            int64_t some = smaller(part, *last);

            give_back(life, order[i], life->credit[life->credits - 1].day, some);
            part -= some;
            *last -= some;
            life->credits -= *last == 0;
        }
        give_back(life, order[i], paid->day, part);
    }
    for (uint32_t i = TL_BUCKETS; i-- > 0;) {
        part = smaller(left, life->has_paid[order[i]]);
        give_back(life, order[i], paid->day, part);
        life->from_credit[order[i]] -= smaller(part, life->from_credit[order[i]]);
        left -= part;
    }
    /* Paid back to the debtor, who never paid it: he owes it. */
    owe(life, TL_BUCKET_PRINCIPAL, day, left);
    lose_again(life, paid->day, total(life) - before);
    paid->reversed = true;
}

static void reverse(struct life *life, int32_t day, const struct script_op *op)
{
    for (uint32_t i = 0; i < life->payments; i++) {
        if (strcmp(life->paid[i].name, op->name) != 0 || life->paid[i].reversed)
            continue;
        take_back(life, day, &life->paid[i]);
        life->bounced = true;
        owe(life, TL_BUCKET_FEE, day, op->body.reversal.fee_minor);
        return;
    }
}

/* ---- deals in parts ---------------------------------------------------- */

static int64_t paid_for_deal(const struct life *life)
{
    int64_t sum = 0;

    for (uint32_t i = life->deal.since; i < life->payments; i++)
        sum += life->paid[i].reversed ? 0 : life->paid[i].whole;
    return sum;
}

static void offer(struct life *life, const struct script_op *op)
{
    bool plan = op->type == TL_ENTRY_PLAN_OFFER_INTEREST;
    struct deal deal = {.now = plan ? TL_DEAL_PLAN_OFFERED : TL_DEAL_SETTLEMENT_OFFERED};

    if (ended(life) || life->deal.now == TL_DEAL_PLAN || life->deal.now == TL_DEAL_SETTLEMENT)
        return;
    if (plan) {
        if (op->body.plan_interest.principal_minor > total(life) || life->terms)
            return;
        deal.terms = naive_plan(&op->body.plan_interest);
        deal.expires_on = op->body.plan_interest.expires_on;
    } else {
        deal.terms = naive_settlement(&op->body.settlement_parts, total(life));
        deal.expires_on = op->body.settlement_parts.expires_on;
        if (deal.terms.whole >= total(life))
            return;
    }
    life->deal = deal;
    life->forgiven = false;
}

static void accept(struct life *life, const struct script_op *op)
{
    bool plan = op->type == TL_ENTRY_PLAN_ACCEPT;

    if (life->deal.now != (plan ? TL_DEAL_PLAN_OFFERED : TL_DEAL_SETTLEMENT_OFFERED) ||
        (life->deal.expires_on != TL_DATE_NONE && op->date > life->deal.expires_on))
        return;
    life->deal.now = plan ? TL_DEAL_PLAN : TL_DEAL_SETTLEMENT;
    life->deal.since = life->payments;
}

/* The rest is forgiven once all that was agreed on came in time, and owed from that day
 * again when it turns out not to have come. */
static void forgive(struct life *life, int32_t day)
{
    for (uint32_t i = 0; i < TL_BUCKETS; i++) {
        life->forgave[i] = life->now.owed[i];
        owe(life, i, day, -life->forgave[i]);
    }
    life->forgiven_day = day;
    life->forgiven = life->settled = true;
    life->deal.now = TL_DEAL_NONE;
}

static void unforgive(struct life *life)
{
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        owe(life, i, life->forgiven_day, life->forgave[i]);
    life->forgiven = life->settled = false;
}

static void conclude(struct life *life, int32_t day)
{
    const struct deal *deal = &life->deal;

    use_credit(life, day);
    if (deal->now == TL_DEAL_SETTLEMENT && total(life) > 0 &&
        paid_for_deal(life) >= deal->terms.whole &&
        last_paid(life) + SCRIPT_START <= deal->terms.part[deal->terms.count - 1].until_on)
        forgive(life, day);
    else if (deal->now == TL_DEAL_NONE && life->forgiven && paid_for_deal(life) < deal->terms.whole)
        unforgive(life);
    if (total(life) == 0)
        life->deal.now = TL_DEAL_NONE;
}

/* The day before a part of a plan is due, on what is owed then at most. */
static void bill(struct life *life)
{
    const struct naive_part *part = &life->deal.terms.part[life->deal.billed++];

    if (!life->moratorium && !life->stay)
        life->now.owed[TL_BUCKET_INTEREST] +=
            smaller(part->interest, naive_period(&life->deal.terms, total(life)));
}

static void judge(struct life *life)
{
    struct deal *deal = &life->deal;
    int64_t wanted = 0;

    deal->judged++;
    for (uint32_t i = 0; i < deal->judged; i++)
        wanted += deal->terms.part[i].amount;
    if (paid_for_deal(life) < wanted || deal->judged == deal->terms.count)
        deal->now = TL_DEAL_NONE;
}

/* All days that are over; what was done on them before is not done again. */
static void deal_days(struct life *life, int32_t closed_on)
{
    struct deal *deal = &life->deal;

    for (int32_t day = SCRIPT_START - 1; day <= closed_on; day++) {
        while (deal->now == TL_DEAL_PLAN && deal->billed < deal->terms.count &&
               deal->terms.part[deal->billed].due_on - 1 <= day)
            bill(life);
        while ((deal->now == TL_DEAL_PLAN || deal->now == TL_DEAL_SETTLEMENT) &&
               deal->terms.part[deal->judged].until_on <= day)
            judge(life);
    }
}

/* False: the entry is of another kind. */
static bool arrange(struct life *life, const struct script_op *op)
{
    if (op->type == TL_ENTRY_PLAN_OFFER_INTEREST || op->type == TL_ENTRY_SETTLEMENT_OFFER_PARTS)
        offer(life, op);
    else if (op->type == TL_ENTRY_PLAN_ACCEPT || op->type == TL_ENTRY_SETTLEMENT_ACCEPT)
        accept(life, op);
    else if (op->type != TL_ENTRY_SETTLEMENT_WITHDRAW)
        return op->type == TL_ENTRY_AUTOPAY_AUTHORISE;
    else if (life->deal.now == TL_DEAL_PLAN_OFFERED || life->deal.now == TL_DEAL_SETTLEMENT_OFFERED)
        life->deal.now = TL_DEAL_NONE;
    return true;
}

/* ---- a life ------------------------------------------------------------ */

static void adjust(struct life *life, int32_t day, const struct tl_body_adjustment *b)
{
    int64_t by = b->amount_minor;

    if (by > 0 && b->reason == TL_ADJUST_GOODWILL)
        return;
    if (b->reason == TL_ADJUST_GOODWILL && b->bucket == TL_BUCKET_PRINCIPAL && !life->settled &&
        -by == net(life) && -by < life->billed)
        life->short_by -= by;
    if (-by > life->now.owed[b->bucket])
        by = -life->now.owed[b->bucket];
    owe(life, b->bucket, day, by);
    if (b->reason == TL_ADJUST_GOODWILL && b->bucket == TL_BUCKET_PRINCIPAL && !life->settled)
        life->noted += by - b->amount_minor;
}

static void refund(struct life *life, int64_t amount)
{
    int64_t money = smaller(amount, life->now.unapplied);

    life->now.unapplied -= money;
    life->noted -= smaller(amount - money, life->noted);
}

/* Of these nobody has to know what is owed on their day. */
static bool books_nothing(enum tl_type type)
{
    return type == TL_ENTRY_HOLD_SET || type == TL_ENTRY_HOLD_RELEASE ||
           type == TL_ENTRY_PLAN_OFFER_INTEREST || type == TL_ENTRY_AUTOPAY_AUTHORISE;
}

static void happen(struct life *life, int32_t day, const struct script_op *op)
{
    if (arrange(life, op))
        return;
    if (op->type == TL_ENTRY_CHARGE && op->body.charge.bucket == TL_BUCKET_PRINCIPAL)
        life->billed += op->body.charge.amount_minor;
    if (op->type == TL_ENTRY_CHARGE)
        owe(life, op->body.charge.bucket, day, op->body.charge.amount_minor);
    else if (op->type == TL_ENTRY_ADJUSTMENT)
        adjust(life, day, &op->body.adjustment);
    else if (op->type == TL_ENTRY_PAYMENT)
        pay(life, day, op);
    else if (op->type == TL_ENTRY_PAYMENT_REVERSAL)
        reverse(life, day, op);
    else if (op->type == TL_ENTRY_RATE_CHANGE)
        set_rate(life, op->body.rate.from_on - SCRIPT_START, op->body.rate.rate_bp);
    else if (op->type == TL_ENTRY_AGREEMENT_AMEND)
        set_terms(life, &op->body.terms);
    else if (op->type == TL_ENTRY_REFUND_PAID)
        refund(life, op->body.refund.amount_minor);
    else
        set_hold(life, day, op);
}

static void follow(struct life *life, int32_t day, const struct script_op *op)
{
    if (!books_nothing(op->type))
        book(life, day);
    life->bounced = false;
    happen(life, day, op);
    conclude(life, day);
    if (life->bounced && total(life) > 0)
        life->settled = false; /* what was forgiven stays so, the rest is collected */
    /* What is corrected changes what has to be corrected, less each time. */
    for (int round = 0; round < 8; round++) {
        book(life, life->through);
        conclude(life, day);
    }
}

/* Within a day: fees and costs, payments by name, then new principal.  0: as it was entered. */
static int rank(const struct script_op *op)
{
    if (op->type == TL_ENTRY_CHARGE)
        return op->body.charge.bucket == TL_BUCKET_PRINCIPAL ? 3 : 1;
    return op->type == TL_ENTRY_PAYMENT ? 2 : 0;
}

static bool counts_before(const struct script_op *a, const struct script_op *b)
{
    if (a->date != b->date)
        return a->date < b->date;
    if (rank(a) != 2 || rank(b) != 2)
        return rank(a) != 0 && rank(a) < rank(b);
    if (strlen(a->name) != strlen(b->name))
        return strlen(a->name) < strlen(b->name);
    return strcmp(a->name, b->name) < 0;
}

static uint32_t by_date(const struct script *script, uint32_t case_no, const bool *refused,
                        const struct script_op *out[PAYMENTS_MAX])
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < script->ops; i++) {
        const struct script_op *op = &script->op[i];
        uint32_t at = count;

        if (op->case_no != case_no || refused[i])
            continue;
        assert_true(++count < PAYMENTS_MAX);
        for (; at > 0 && counts_before(op, out[at - 1]); at--)
            out[at] = out[at - 1];
        out[at] = op;
    }
    return count;
}

struct naive_owed naive_money(const struct script *script, uint32_t case_no, const bool *refused)
{
    const struct script_op *op[PAYMENTS_MAX];
    uint32_t count = by_date(script, case_no, refused, op);
    struct life *life = calloc(1, sizeof *life);
    int64_t rate = script_rate(case_no);
    struct naive_owed result;

    assert_non_null(life);
    life->terms = rate != 0;
    for (int32_t d = 0; d < SCRIPT_DAYS; d++)
        life->rate[d] = rate;
    life->billed = 100 + (int64_t)case_no * 97;
    owe(life, TL_BUCKET_PRINCIPAL, 0, life->billed);
    for (uint32_t i = 0; i < count; i++) {
        int32_t today = op[i]->date > SCRIPT_START ? op[i]->date : SCRIPT_START + 1;

        deal_days(life, today - 1);
        follow(life, op[i]->date - SCRIPT_START, op[i]);
        deal_days(life, today - 1);
    }
    deal_days(life, script->day[SCRIPT_ROUNDS]);
    book(life, script->day[SCRIPT_ROUNDS] + 1 - SCRIPT_START);
    result = life->now;
    result.deal = life->deal.now;
    free(life);
    return result;
}
