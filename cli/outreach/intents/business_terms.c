/* Works out which invoices a business has paid, will pay or asks for, and on which days. */
#include "business_clauses.h"

#include "tl/entry.h"

#define M(name)     TL_MARKED(name)
#define ASKING      (M(COPY) | M(LACKS))
#define HOSTS       (M(PROMISE) | M(PAID) | ASKING | M(PO))
#define TOPICS      (HOSTS | M(STATEMENT) | M(W9) | M(AWAY) | M(MOVED) | M(CHECKING) | M(ARRIVAL))
#define CHOOSING    (M(ALL) | M(BOTH) | M(OTHERS) | M(SOME) | M(UNREAD) | M(LONG_AGO))
#define SUBSETS_MAX 12u /* invoices among which an amount is searched */
#define RECENT_DAYS 120

struct terms {
    struct tl_reply_clause *item;
    size_t count;
    struct tl_open_debts debts;
    int32_t today;
    bool unclear;
};

/* ---- sets ---- */

size_t tl_invoice_set_count(const struct tl_invoice_set *set)
{
    size_t count = 0;

    for (size_t i = 0; i < TL_MENTIONS_DEBTS_MAX; i++)
        count += set->has[i];
    return count;
}

static bool names(const struct tl_reply_clause *c)
{
    return tl_invoice_set_count(&c->named) > 0;
}

static void unite(struct tl_invoice_set *into, const struct tl_invoice_set *more)
{
    for (size_t i = 0; i < TL_MENTIONS_DEBTS_MAX; i++)
        into->has[i] |= more->has[i];
}

static struct tl_invoice_set asked_except(const struct terms *t, const struct tl_invoice_set *but)
{
    struct tl_invoice_set set = {{false}};

    for (size_t i = 0; i < t->debts.count; i++)
        set.has[i] = t->debts.item[i].asked && (but == NULL || !but->has[i]);
    return set;
}

static int64_t total_of(const struct terms *t, const struct tl_invoice_set *set)
{
    int64_t sum = 0;

    for (size_t i = 0; i < t->debts.count; i++)
        sum += set->has[i] ? t->debts.item[i].owed_cents : 0;
    return sum;
}

/* Adds the invoices that come to the amount.  False: none or several sets do. */
static bool add_by_amount(const struct terms *t, int64_t cents, struct tl_invoice_set *into)
{
    struct tl_invoice_set found = asked_except(t, NULL);
    const bool few = t->debts.count <= SUBSETS_MAX;
    const uint32_t end = few ? UINT32_C(1) << t->debts.count : (uint32_t)t->debts.count + 1u;
    const bool whole = total_of(t, &found) == cents;
    size_t fits = whole;

    for (uint32_t pick = 1; pick < end && !whole; pick++) {
        struct tl_invoice_set set = {{false}};

        for (size_t i = 0; i < t->debts.count; i++)
            set.has[i] = few ? (pick >> i & 1u) != 0 : i + 1u == pick;
        if (total_of(t, &set) == cents && fits++ == 0)
            found = set;
    }
    if (fits == 1)
        unite(into, &found);
    return fits == 1;
}

/* ---- joining clauses ---- */

static void take_days(struct tl_reply_clause *host, const struct tl_reply_clause *part)
{
    if (part->days > 0 && (host->days == 0 || (host->on != part->on))) {
        host->days += part->days;
        host->on = part->on;
        host->past_on = part->past_on;
    }
    host->windows += part->windows;
    if (part->windows > 0)
        host->window_until_on = part->window_until_on;
}

/* The part then says nothing of its own. */
static void join(struct terms *t, struct tl_reply_clause *host, struct tl_reply_clause *part)
{
    unite(&host->named, &part->named);
    take_days(host, part);
    for (size_t i = 0; i < part->amounts; i++) {
        t->unclear |= host->amounts == TL_CLAUSE_VALUES;
        if (host->amounts < TL_CLAUSE_VALUES)
            host->cents[host->amounts++] = part->cents[i];
    }
    host->marks |= part->marks & CHOOSING;
    *part = (struct tl_reply_clause){.marks = M(EMPTY), .sentence = part->sentence};
}

/* The nearest clause in a direction that has one of the marks; or NULL. */
static struct tl_reply_clause *nearest(const struct terms *t, size_t at, bool ahead, uint64_t marks)
{
    for (at += ahead ? 1u : SIZE_MAX; at < t->count; at += ahead ? 1u : SIZE_MAX)
        if ((t->item[at].marks & marks) != 0)
            return &t->item[at];
    return NULL;
}

static bool is_beside(const struct tl_reply_clause *c, const struct tl_reply_clause *other)
{
    return other != NULL && other->sentence == c->sentence;
}

/* "5001 on Friday, 5002 on the 15th" has two promises.  "Sent 5001 already.  The rest on Friday"
 * has one. */
static bool promises_more(const struct terms *t, const struct tl_reply_clause *before,
                          const struct tl_reply_clause *c)
{
    if ((before->marks & M(PROMISE)) != 0)
        return before->days > 0;
    /* After "5001 was paid on Monday", only a day that cannot have passed is a promise. */
    return (before->marks & M(PAID)) != 0 && (c->marks & M(OTHERS)) != 0 && c->days == 1 &&
           c->on >= t->today &&
           (before->days + before->windows == 0 || c->past_on > t->today ||
            c->past_on < t->today - RECENT_DAYS);
}

static void place_bare(struct terms *t, size_t at)
{
    struct tl_reply_clause *c = &t->item[at];
    struct tl_reply_clause *before = nearest(t, at, false, TOPICS);
    struct tl_reply_clause *after = nearest(t, at, true, TOPICS);
    const bool chooses = names(c) || (c->marks & M(OTHERS)) != 0;
    struct tl_reply_clause *host = before != NULL ? before : after;

    if (chooses && c->days + c->windows > 0 && before != NULL && promises_more(t, before, c)) {
        c->marks |= M(PROMISE);
        return;
    }
    t->unclear |= (c->marks & M(OTHERS)) != 0 && c->days + c->windows > 0;
    /* Between two rows of a list, the number may belong to either. */
    t->unclear |= names(c) && before != NULL && names(before) && !is_beside(c, before) &&
                  after != NULL && !names(after) && !is_beside(c, after) &&
                  (after->marks & (M(PAID) | M(PROMISE))) != 0;
    if (is_beside(c, after) && (chooses ? !names(after) : !is_beside(c, before)))
        host = after;
    if (host != NULL && (host->marks & HOSTS) != 0)
        join(t, host, c);
}

static void place_dated(const struct terms *t, struct tl_reply_clause *c)
{
    const bool ahead = c->on >= t->today && c->on - t->today <= RECENT_DAYS;
    const bool others_paid = nearest(t, SIZE_MAX, true, M(PAID)) != NULL;

    if ((c->marks & M(DATED)) == 0 || (c->marks & (M(PROMISE) | M(PAID))) != 0)
        return;
    if (c->days == 0)
        c->marks |= c->windows > 0 && c->window_until_on < t->today ? M(PAID) : M(PROMISE);
    else if (!ahead || (others_paid && !names(c) && (c->marks & M(OTHERS)) == 0 &&
                        c->past_on <= t->today && t->today - c->past_on <= RECENT_DAYS))
        c->marks |= M(PAID);
    else
        c->marks |= M(PROMISE);
}

/* "You should have it by Friday" follows a payment as well as a promise. */
static void place_arrival(const struct terms *t, struct tl_reply_clause *c)
{
    bool told = false;

    if ((c->marks & M(ARRIVAL)) == 0 || (c->marks & HOSTS) != 0)
        return;
    for (size_t i = 0; i < t->count; i++)
        told |= (t->item[i].marks & M(PAID)) != 0 ||
                ((t->item[i].marks & M(PROMISE)) != 0 && t->item[i].days > 0);
    if (!told || names(c) || (c->marks & M(OTHERS)) != 0)
        c->marks |= M(PROMISE);
}

/* All clauses with the marks become one, which it gives; or NULL. */
static struct tl_reply_clause *gather(struct terms *t, uint64_t marks)
{
    struct tl_reply_clause *first = nearest(t, SIZE_MAX, true, marks);

    for (size_t i = 0; i < t->count && first != NULL; i++) {
        struct tl_reply_clause *c = &t->item[i];

        if (c == first || (c->marks & marks) == 0)
            continue;
        if ((c->marks & HOSTS & ~marks) == 0)
            join(t, first, c);
        else
            unite(&first->named, &c->named);
    }
    return first;
}

/* ---- invoices ---- */

static bool has_amount(const struct tl_reply_clause *c, int64_t cents)
{
    for (size_t i = 0; i < c->amounts; i++)
        if (c->cents[i] == cents)
            return true;
    return false;
}

/* Any other amount is a short payment, or a plan. */
static bool is_in_full(const struct terms *t, const struct tl_reply_clause *c)
{
    const int64_t total = total_of(t, &c->named);
    bool each = true;

    for (size_t k = 0; k < c->amounts; k++) {
        bool known = c->cents[k] == total;

        for (size_t i = 0; i < t->debts.count; i++)
            known |= c->named.has[i] && t->debts.item[i].owed_cents == c->cents[k];
        if (!known)
            return false;
    }
    for (size_t i = 0; i < t->debts.count; i++)
        each &= !c->named.has[i] || has_amount(c, t->debts.item[i].owed_cents);
    return c->amounts == 0 || each || has_amount(c, total);
}

static void name_by_amounts(struct terms *t, struct tl_reply_clause *c)
{
    const bool named = names(c);

    for (size_t k = 0; k < c->amounts && !named; k++)
        t->unclear |= !add_by_amount(t, c->cents[k], &c->named);
}

static struct tl_invoice_set named_elsewhere(const struct terms *t, uint64_t marks)
{
    struct tl_invoice_set set = {{false}};

    for (size_t i = 0; i < t->count; i++)
        if ((t->item[i].marks & marks) != 0)
            unite(&set, &t->item[i].named);
    return set;
}

/* "The big one", if only one is that. */
static void name_by_size(const struct terms *t, struct tl_reply_clause *c)
{
    const int64_t sign = (c->marks & M(LARGEST)) != 0 ? 1 : -1;
    int64_t best = INT64_MIN;
    size_t place = 0;
    size_t ties = 0;

    if (names(c) || ((c->marks & M(LARGEST)) != 0) == ((c->marks & M(SMALLEST)) != 0))
        return;
    for (size_t i = 0; i < t->debts.count; i++) {
        const int64_t size = sign * t->debts.item[i].owed_cents;

        if (!t->debts.item[i].asked || size < best)
            continue;
        ties = size == best ? ties + 1u : 1u;
        best = size;
        place = i;
    }
    c->named.has[place] = ties == 1 && best != 0;
}

/* A clause without numbers means those that were named last, or else all. */
static struct tl_invoice_set implied_by(struct terms *t, const struct tl_reply_clause *c)
{
    const struct tl_invoice_set others = named_elsewhere(t, UINT64_MAX);
    const struct tl_invoice_set paid = named_elsewhere(t, M(PAID));
    const struct tl_reply_clause *last = c;

    t->unclear |= (c->marks & M(SOME)) != 0;
    if ((c->marks & M(OTHERS)) != 0) {
        t->unclear |= tl_invoice_set_count(&others) == 0;
        return asked_except(t, &others);
    }
    while (last > t->item && !names(last))
        last--;
    if ((c->marks & M(ALL)) != 0 || !names(last))
        return asked_except(t, (c->marks & M(PROMISE)) != 0 ? &paid : NULL);
    t->unclear |= (last->marks & HOSTS) != 0 && (c->marks & (M(PROMISE) | M(PAID))) != 0 &&
                  ((c->marks & M(IT)) == 0 || (last->marks & (M(PAID) | M(PROMISE))) != 0);
    return last->named;
}

static void settle_invoices(struct terms *t)
{
    struct tl_invoice_set implied[TL_REPLY_CLAUSES_MAX];

    for (size_t i = 0; i < t->count; i++)
        if ((t->item[i].marks & HOSTS) != 0)
            name_by_amounts(t, &t->item[i]);
    for (size_t i = 0; i < t->count; i++)
        implied[i] = (t->item[i].marks & HOSTS) == 0 || names(&t->item[i])
                         ? t->item[i].named
                         : implied_by(t, &t->item[i]);
    for (size_t i = 0; i < t->count; i++) {
        struct tl_reply_clause *c = &t->item[i];

        c->named = implied[i];
        if ((c->marks & HOSTS) == 0)
            continue;
        t->unclear |= !names(c) || !is_in_full(t, c) || (c->marks & M(UNREAD)) != 0 ||
                      ((c->marks & M(BOTH)) != 0 && tl_invoice_set_count(&c->named) != 2);
    }
}

/* ---- days ---- */

static bool is_loose_day(const struct terms *t, const struct tl_reply_clause *c)
{
    return c->days > 0 && c->on >= t->today && (c->marks & (TOPICS | M(EMPTY))) == 0;
}

/* "She signs on the 9th.  The check goes out that day." */
static void repeat_day(const struct terms *t, struct tl_reply_clause *promise)
{
    const struct tl_reply_clause *c = promise;

    while (c > t->item && c->days + c->windows == 0)
        c--;
    if (c != promise && c->days == 1 && (c->marks & (M(PAID) | M(UNREAD))) == 0)
        take_days(promise, c);
}

/* "We cut checks on Thursdays, so these go out then." */
static void borrow_day(struct terms *t, struct tl_reply_clause *promise)
{
    for (size_t i = 0; i < t->count; i++) {
        const struct tl_reply_clause *c = &t->item[i];

        if (c == promise || !(is_loose_day(t, c) || ((c->marks & M(AWAY)) != 0 && c->days > 0)))
            continue;
        t->unclear |= promise->windows > 0 || (c->marks & M(AWAY)) != 0 ||
                      !(is_beside(promise, c) || (c->marks & (M(HABIT) | M(BARE))) != 0);
        take_days(promise, c);
    }
}

/* "5002 is open, will pay on Friday": each row of such a list has its own promise. */
static void name_by_row(struct tl_reply_clause *c, const struct tl_reply_clause *before)
{
    if ((c->marks & (HOSTS | M(ALL) | M(BOTH) | M(OTHERS) | M(SOME))) == M(PROMISE) && !names(c) &&
        c->amounts == 0 && is_beside(c, before) && (before->marks & TOPICS) == 0)
        c->named = before->named;
}

/* Two promises are one if they do not differ in their invoices or days. */
static void join_promises(struct terms *t)
{
    struct tl_reply_clause *last = NULL;

    for (size_t i = 0; i < t->count; i++) {
        struct tl_reply_clause *c = &t->item[i];
        /* An amount without a day is the total of the promise before it, or else is unclear. */
        const bool chooses =
            names(c) || (c->amounts > 0 && c->days + c->windows > 0) || (c->marks & M(OTHERS)) != 0;

        if ((c->marks & M(PROMISE)) == 0)
            continue;
        if (last == NULL || (c->marks & HOSTS) != M(PROMISE) ||
            (chooses && (names(last) || (last->days > 0 && c->days > 0))))
            last = c;
        else
            join(t, last, c);
    }
}

/* For "next week", its last business day. */
static int32_t day_promised(struct terms *t, struct tl_reply_clause *c)
{
    int32_t day;

    if (c->days + c->windows == 0 && (c->marks & M(SAME_DAY)) != 0)
        repeat_day(t, c);
    if (c->days == 0)
        borrow_day(t, c);
    if (c->days + c->windows == 0)
        return TL_DATE_NONE;
    day = c->days > 0 ? c->on : c->window_until_on;
    t->unclear |= c->days != 1 || c->windows > 0 || day < t->today ||
                  day > t->today + TL_BUSINESS_PROMISE_DAYS;
    return day;
}

static void take_promises(struct terms *t, struct tl_business_reply *out)
{
    for (size_t at = 0; at < t->count; at++) {
        struct tl_reply_clause *c = &t->item[at];
        int32_t day;

        if ((c->marks & M(PROMISE)) == 0)
            continue;
        day = day_promised(t, c);
        out->topics |= TL_ABOUT(PROMISE);
        out->names_amount |= c->amounts > 0;
        t->unclear |= (c->marks & M(PAID)) != 0;
        for (size_t i = 0; i < t->debts.count; i++) {
            if (!c->named.has[i])
                continue;
            t->unclear |= out->paid.has[i] || (out->promised.has[i] && out->promised_on[i] != day);
            out->promised.has[i] = true;
            out->promised_on[i] = day;
        }
    }
}

static void take_payment(struct terms *t, const struct tl_reply_clause *c,
                         struct tl_business_reply *out)
{
    const int32_t oldest = t->today - TL_BUSINESS_TRANSIT_DAYS;

    out->topics |= TL_ABOUT(PAID);
    out->paid = c->named;
    out->names_amount |= c->amounts > 0;
    out->paid_on = c->days == 1 ? c->past_on : TL_DATE_NONE;
    out->paid_long_ago = (c->days > 0 && c->past_on < oldest) ||
                         (c->windows > 0 && c->window_until_on > t->today + RECENT_DAYS) ||
                         (c->windows > 0 && c->window_until_on < oldest) ||
                         nearest(t, SIZE_MAX, true, M(LONG_AGO)) != NULL;
    /* "Paid on 3/10" may be a payment that is only scheduled. */
    t->unclear |= c->days > 0 && (c->past_on > t->today ||
                                  (c->past_on < t->today - RECENT_DAYS && c->on >= t->today));
}

bool tl_business_terms(struct tl_business_reply *out, struct tl_clauses *clauses,
                       struct tl_open_debts debts, int32_t today)
{
    struct terms t = {clauses->item, clauses->count, debts, today, false};
    const struct tl_reply_clause *paid;
    const struct tl_reply_clause *copy;
    const struct tl_reply_clause *po;

    for (size_t i = 0; i < t.count; i++) {
        name_by_size(&t, &t.item[i]);
        place_dated(&t, &t.item[i]);
    }
    for (size_t i = 0; i < t.count; i++)
        place_arrival(&t, &t.item[i]);
    for (size_t i = 0; i < t.count; i++)
        if ((t.item[i].marks & (TOPICS | M(BARE) | M(EMPTY))) == M(BARE))
            place_bare(&t, i);
    for (size_t i = 1; i < t.count; i++)
        name_by_row(&t.item[i], &t.item[i - 1u]);
    join_promises(&t);
    paid = gather(&t, M(PAID));
    copy = gather(&t, ASKING);
    po = gather(&t, M(PO));
    settle_invoices(&t);
    if (paid != NULL)
        take_payment(&t, paid, out);
    take_promises(&t, out);
    if (copy != NULL)
        out->copies = copy->named;
    if (po != NULL)
        out->lacking_po = po->named;
    return !t.unclear;
}
