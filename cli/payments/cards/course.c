/* Derives a payment's entries from its facts. */
#include "private.h"

#include "base/mem.h"

#include "tl/basics.h"
#include "tl/entry.h"

const char *const tl_course_states[] = {"open", "pending", "expired", "failed", "paid"};

/* ---- facts ---- */

struct facts {
    const struct tl_card_fact *item;
    size_t count;
};

/* The first fact of a kind about an object. */
static const struct tl_card_fact *find(const struct facts *all, enum tl_fact_kind kind,
                                       const char *object)
{
    for (size_t i = 0; i < all->count; i++)
        if (all->item[i].kind == kind && strcmp(all->item[i].object, object) == 0)
            return &all->item[i];
    return NULL;
}

int64_t tl_course_asked_minor(const struct tl_course *c)
{
    int64_t sum = 0;

    for (size_t i = 0; i < c->shares; i++)
        sum += c->share[i].amount_minor;
    return sum;
}

static void add_payment(struct tl_course *c, const struct tl_card_fact *fact)
{
    const int64_t first_s = c->at_s[TL_CAUSE_PAYMENT];

    c->by_bank = c->by_bank || fact->kind == TL_FACT_PAID_BY_BANK;
    c->paid_minor += fact->amount_minor;
    c->unexpected = c->unexpected && fact->amount_minor != tl_course_asked_minor(c);
    c->at_s[TL_CAUSE_PAYMENT] = first_s == 0 ? fact->at_s : tl_lesser(first_s, fact->at_s);
    if (strcmp(fact->payment, c->payment) > 0)
        (void)memcpy(c->payment, fact->payment, sizeof c->payment);
}

static void add_back(struct tl_course *c, enum tl_course_cause cause,
                     const struct tl_card_fact *fact, const struct tl_card_fact *undone)
{
    c->back_minor[cause] +=
        tl_greater(0, fact->amount_minor - (undone != NULL ? undone->amount_minor : 0));
    c->at_s[cause] =
        tl_greater(c->at_s[cause], tl_greater(fact->at_s, undone != NULL ? undone->at_s : 0));
}

static enum tl_course_state state_of(enum tl_fact_kind kind)
{
    if (kind == TL_FACT_PAID || kind == TL_FACT_PAID_BY_BANK)
        return TL_COURSE_PAID;
    if (kind == TL_FACT_FAILED)
        return TL_COURSE_FAILED;
    if (kind == TL_FACT_EXPIRED)
        return TL_COURSE_EXPIRED;
    return kind == TL_FACT_PENDING ? TL_COURSE_PENDING : TL_COURSE_OPEN;
}

/* Several facts can tell of one failure.  One without a reason gives only the time. */
static void add_failure(struct tl_course *c, const struct tl_card_fact *facts, size_t count)
{
    const enum tl_fact_kind kind =
        c->state == TL_COURSE_PAID ? TL_FACT_CHARGED_BACK : TL_FACT_FAILED;

    c->failure = TL_FAILURE_NONE;
    c->failed_s = 0;
    for (size_t i = 0; i < count; i++) {
        if (facts[i].kind != kind)
            continue;
        c->failure = facts[i].failure > c->failure ? facts[i].failure : c->failure;
        c->failed_s = tl_greater(c->failed_s, facts[i].at_s);
    }
}

static void add_fact(struct tl_course *c, const struct facts *all, const struct tl_card_fact *fact)
{
    if (state_of(fact->kind) > c->state)
        c->state = state_of(fact->kind);
    if (fact->amount_minor > 0 && fact->currency != c->currency)
        c->foreign = true;
    else if (fact->kind == TL_FACT_PAID_BY_BANK ||
             (fact->kind == TL_FACT_PAID && find(all, TL_FACT_PAID_BY_BANK, fact->object) == NULL))
        add_payment(c, fact);
    else if (fact->kind == TL_FACT_REFUNDED)
        add_back(c, TL_CAUSE_REFUND, fact, find(all, TL_FACT_REFUND_FAILED, fact->object));
    else if (fact->kind == TL_FACT_CHARGED_BACK)
        add_back(c, TL_CAUSE_CHARGEBACK, fact, find(all, TL_FACT_REINSTATED, fact->object));
}

void tl_course_add_up(struct tl_course *c, const struct tl_card_fact *facts, size_t count)
{
    const struct facts all = {facts, count};

    c->state = TL_COURSE_OPEN;
    c->by_bank = c->foreign = false;
    c->unexpected = true;
    c->paid_minor = 0;
    c->payment[0] = '\0';
    (void)memset(c->back_minor, 0, sizeof c->back_minor);
    (void)memset(c->at_s, 0, sizeof c->at_s);
    for (size_t i = 0; i < count; i++)
        if (find(&all, facts[i].kind, facts[i].object) == &facts[i])
            add_fact(c, &all, &facts[i]);
    add_failure(c, facts, count);
    c->unexpected = c->unexpected && c->state == TL_COURSE_PAID;
    /* A bank can charge back more than is left, but the debt does not grow by that. */
    c->back_minor[TL_CAUSE_REFUND] = tl_lesser(c->back_minor[TL_CAUSE_REFUND], c->paid_minor);
    c->back_minor[TL_CAUSE_CHARGEBACK] = tl_lesser(c->back_minor[TL_CAUSE_CHARGEBACK],
                                                   c->paid_minor - c->back_minor[TL_CAUSE_REFUND]);
}

int64_t tl_course_back(const struct tl_course *c)
{
    return c->back_minor[TL_CAUSE_REFUND] + c->back_minor[TL_CAUSE_CHARGEBACK];
}

int64_t tl_course_aside(const struct tl_course *c)
{
    return tl_greater(0, c->aside_minor - tl_greater(0, tl_course_back(c) - c->aside_after_minor));
}

int64_t tl_course_target(const struct tl_course *c)
{
    return c->paid_minor - tl_course_back(c) - tl_course_aside(c);
}

/* ---- entries ---- */

static int64_t effect(const struct tl_course_entry *entry)
{
    if (entry->outcome == TL_OUTCOME_DENIED)
        return 0;
    return entry->type == TL_ENTRY_PAYMENT ? entry->amount_minor : -entry->amount_minor;
}

int64_t tl_course_posted(const struct tl_course *c, size_t share)
{
    int64_t sum = 0;

    for (size_t i = 0; i < c->entries; i++)
        if (share == TL_COURSE_ALL || c->entry[i].share == share)
            sum += effect(&c->entry[i]);
    return sum;
}

static int64_t posted_for(const struct tl_course *c, size_t share, enum tl_course_cause cause)
{
    int64_t sum = 0;

    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].cause == cause && (share == TL_COURSE_ALL || c->entry[i].share == share))
            sum += effect(&c->entry[i]);
    return sum;
}

/* What no entry has taken of the money that went back; below zero once that was undone. */
static int64_t left_of(const struct tl_course *c, enum tl_course_cause cause)
{
    return c->back_minor[cause] + posted_for(c, TL_COURSE_ALL, cause);
}

/* Money that returns has room only where its cause took it. */
static int64_t room_of(const struct tl_course *c, size_t share, enum tl_course_cause cause)
{
    const int64_t amount = c->share[share].amount_minor;
    const int64_t room = (cause == TL_CAUSE_PAYMENT ? amount : 0) - posted_for(c, share, cause);

    return tl_greater(0, tl_lesser(room, amount - tl_course_posted(c, share)));
}

/* Divides what the entries lack: failed refunds, won chargebacks, and what was never posted. */
static void divide_lack(const struct tl_course *c, int64_t lacks[TL_COURSE_CAUSES])
{
    int64_t rest = tl_greater(0, tl_course_target(c) - tl_course_posted(c, TL_COURSE_ALL));

    for (enum tl_course_cause cause = TL_CAUSE_REFUND; cause <= TL_CAUSE_CHARGEBACK; cause++) {
        lacks[cause] = tl_lesser(rest, tl_greater(0, -left_of(c, cause)));
        rest -= lacks[cause];
    }
    lacks[TL_CAUSE_PAYMENT] = rest;
}

int64_t tl_course_waiting(const struct tl_course *c, int64_t parts[TL_CARD_DEBTS_MAX])
{
    int64_t lacks[TL_COURSE_CAUSES];

    divide_lack(c, lacks);
    for (size_t i = 0; i < c->shares; i++) {
        parts[i] = 0;
        for (enum tl_course_cause cause = TL_CAUSE_PAYMENT; cause <= TL_CAUSE_CHARGEBACK; cause++) {
            const int64_t part = tl_lesser(lacks[cause], room_of(c, i, cause));

            parts[i] += part;
            lacks[cause] -= part;
        }
    }
    return lacks[TL_CAUSE_PAYMENT] + lacks[TL_CAUSE_REFUND] + lacks[TL_CAUSE_CHARGEBACK];
}

bool tl_course_is_stuck(const struct tl_course *c, size_t share)
{
    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].share == share && c->entry[i].outcome == TL_OUTCOME_DENIED)
            return true;
    return false;
}

static bool stands(const struct tl_course *c, size_t at)
{
    for (size_t i = at + 1u; i < c->entries; i++)
        if (c->entry[i].type == TL_ENTRY_PAYMENT_REVERSAL && c->entry[i].undoes == at)
            return false;
    return c->entry[at].type == TL_ENTRY_PAYMENT;
}

void tl_course_append(struct tl_course *c, struct tl_course_entry entry)
{
    TL_APPEND(c->entry, c->entries, c->cap, entry);
}

static void add(struct tl_course *c, struct tl_course_entry entry)
{
    entry.at_s = tl_greater(entry.at_s, c->at_s[TL_CAUSE_PAYMENT]);
    if (entry.amount_minor > 0)
        tl_course_append(c, entry);
}

/* A share that was held counts from the day of the payment.  So does money that returns after an
 * arrangement was missed for want of it. */
static void give(struct tl_course *c, int64_t amount, enum tl_course_cause cause)
{
    for (size_t i = 0; i < c->shares && amount > 0 && !c->unexpected; i++) {
        const int64_t part = tl_lesser(amount, room_of(c, i, cause));

        if (c->share[i].held != NULL || tl_course_is_stuck(c, i))
            continue;
        add(c,
            (struct tl_course_entry){.share = i,
                                     .type = TL_ENTRY_PAYMENT,
                                     .amount_minor = part,
                                     .at_s = c->at_s[c->share[i].missed ? TL_CAUSE_PAYMENT : cause],
                                     .cause = cause});
        amount -= part;
    }
}

/* A reversal has no amount, so it takes whole payments and the rest is paid again.  The rest keeps
 * its day, so that it costs no interest; but a list would take that for a second payment.
 * Still, a later day must not void a settlement. */
static void reverse(struct tl_course *c, size_t share, int64_t amount, enum tl_course_cause cause)
{
    struct tl_course_entry entry = {.share = share, .cause = cause};
    int64_t paid_s = 0;

    for (size_t i = c->entries; i-- > 0 && amount > 0;) {
        if (c->entry[i].share != share || !stands(c, i))
            continue;
        paid_s = c->entry[i].at_s;
        entry.type = TL_ENTRY_PAYMENT_REVERSAL;
        entry.undoes = i;
        entry.amount_minor = c->entry[i].amount_minor;
        entry.at_s = tl_greater(c->at_s[cause], paid_s);
        add(c, entry);
        amount -= entry.amount_minor;
    }
    entry.type = TL_ENTRY_PAYMENT;
    entry.amount_minor = -amount;
    entry.at_s = c->share[share].listed && !c->share[share].settled ? entry.at_s : paid_s;
    add(c, entry);
}

/* With `covered`, only so far as the debts' credit pays what would be owed again.  Gives the rest.
 */
static int64_t reverse_some(struct tl_course *c, int64_t amount, enum tl_course_cause cause,
                            bool covered)
{
    for (size_t i = c->shares; i-- > 0;) {
        const int64_t most = covered ? tl_lesser(amount, c->share[i].spare_minor) : amount;
        const int64_t part = tl_course_is_stuck(c, i) ? 0 : tl_lesser(most, tl_course_posted(c, i));

        if (part > 0)
            reverse(c, i, part, cause);
        amount -= part;
    }
    return amount;
}

/* The rest of the payment, or a chargeback that was won, could still go to this share. */
static bool may_get_more(const struct tl_course *c, size_t share)
{
    return posted_for(c, share, TL_CAUSE_PAYMENT) < c->share[share].amount_minor ||
           posted_for(c, share, TL_CAUSE_CHARGEBACK) < 0;
}

/* With `full`, only from shares that can get no more.  Gives the rest. */
static int64_t take_credit(struct tl_course *c, int64_t amount, bool full)
{
    for (size_t i = c->shares; i-- > 0;) {
        const int64_t room = tl_lesser(c->share[i].credit_minor, tl_course_posted(c, i));
        const bool left_out = tl_course_is_stuck(c, i) || (full && may_get_more(c, i));
        const int64_t part = left_out ? 0 : tl_greater(0, tl_lesser(amount, room));

        add(c, (struct tl_course_entry){.share = i,
                                        .type = TL_ENTRY_REFUND_PAID,
                                        .amount_minor = part,
                                        .at_s = c->at_s[TL_CAUSE_REFUND],
                                        .cause = TL_CAUSE_REFUND});
        amount -= part;
    }
    return amount;
}

static void take_refund(struct tl_course *c, int64_t amount)
{
    amount = take_credit(c, amount, false);
    /* What is left after that waits for the next plan, so that no entry is reversed as it comes. */
    if (reverse_some(c, amount, TL_CAUSE_REFUND, true) == amount)
        (void)reverse_some(c, amount, TL_CAUSE_REFUND, false);
}

/* Money that was never posted covers whichever went back first, so entries are for the later. */
static void take(struct tl_course *c, int64_t amount)
{
    const int64_t charged = c->at_s[TL_CAUSE_CHARGEBACK] >= c->at_s[TL_CAUSE_REFUND]
                                ? tl_greater(0, left_of(c, TL_CAUSE_CHARGEBACK))
                                : 0;
    const int64_t refunded = tl_lesser(amount - charged, left_of(c, TL_CAUSE_REFUND));

    if (refunded > 0)
        take_refund(c, refunded);
    else
        (void)reverse_some(c, amount, TL_CAUSE_CHARGEBACK, false);
}

/* A new refund takes credit before a held share, unless it has just the amount that waited.  A
 * share with room keeps its credit: the next plan would pay it again.  True: it added entries. */
static bool spare_held(struct tl_course *c, int64_t lacks)
{
    const size_t before = c->entries;
    const int64_t fresh = c->back_minor[TL_CAUSE_REFUND] - c->seen_refunded_minor;
    const int64_t taken = tl_greater(0, c->seen_posted_minor - tl_course_posted(c, TL_COURSE_ALL));
    const int64_t left = tl_lesser(fresh - taken, left_of(c, TL_CAUSE_REFUND));
    bool held = false;

    for (size_t i = 0; i < c->shares; i++)
        held = held || c->share[i].held != NULL;
    if (held && left > 0 && lacks + left != fresh)
        (void)take_credit(c, left, true);
    return c->entries > before;
}

bool tl_course_plan(struct tl_course *c)
{
    const size_t before = c->entries;
    const int64_t lacks = tl_course_target(c) - tl_course_posted(c, TL_COURSE_ALL);
    int64_t by_cause[TL_COURSE_CAUSES];

    divide_lack(c, by_cause);
    /* The payment is recorded even if it has been taken back by now. */
    if (before == 0 && c->aside_minor == 0)
        by_cause[TL_CAUSE_PAYMENT] = c->paid_minor;
    else if (spare_held(c, lacks))
        return true;
    else if (lacks < 0)
        take(c, -lacks);
    for (enum tl_course_cause cause = TL_CAUSE_PAYMENT; cause <= TL_CAUSE_CHARGEBACK; cause++)
        give(c, by_cause[cause], cause);
    return c->entries > before;
}
