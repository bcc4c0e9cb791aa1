/* Works out which invoices a business has paid, will pay or asks for, and on which days.  It takes
 * the likeliest reading, because the writer confirms what would be recorded. */
#include "business_clauses.h"

#include "tl/entry.h"

#define M(name)     TL_MARKED(name)
#define PAYS        (M(PROMISE) | M(PAID))
#define HOSTS       (PAYS | M(COPY) | M(PO) | M(DUE))
#define TOPICS      (HOSTS | M(STATEMENT) | M(W9) | M(AWAY) | M(MOVED) | M(CHECKING) | M(ARRIVAL))
#define CHOOSING    (M(ALL) | M(BOTH) | M(OTHERS) | M(SOME) | M(UNREAD) | M(ELSEWHERE))
#define SUBSETS_MAX 12u /* invoices among which an amount is searched */
#define RECENT_DAYS 120

struct terms {
    struct tl_reply_clause *item;
    size_t count;
    struct tl_open_debts debts;
    int32_t today;
    bool unclear;
};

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

static bool chooses(const struct tl_reply_clause *c)
{
    return names(c) || (c->marks & M(OTHERS)) != 0;
}

static void unite(struct tl_invoice_set *into, const struct tl_invoice_set *more)
{
    for (size_t i = 0; i < TL_MENTIONS_DEBTS_MAX; i++)
        into->has[i] |= more->has[i];
}

/* ---- one clause for each promise, and one for each other topic ---- */

/* The nearest clause in a direction that has one of the marks; or NULL. */
static struct tl_reply_clause *nearest(const struct terms *t, size_t at, bool ahead, uint64_t marks)
{
    for (at += ahead ? 1u : SIZE_MAX; at < t->count; at += ahead ? 1u : SIZE_MAX)
        if ((t->item[at].marks & marks) != 0)
            return &t->item[at];
    return NULL;
}

static bool is_ahead(const struct terms *t, const struct tl_reply_clause *c)
{
    return c->days > 0 && c->on >= t->today && c->on <= t->today + RECENT_DAYS;
}

static bool is_behind(const struct terms *t, const struct tl_reply_clause *c)
{
    return c->days > 0 && c->past_on <= t->today && c->past_on >= t->today - RECENT_DAYS;
}

/* After "5001 was paid on Monday", only a day that cannot have passed is a promise. */
static bool continues_list(const struct terms *t, const struct tl_reply_clause *c, bool paid)
{
    return (c->marks & M(OTHERS)) != 0 ||
           (names(c) && (!paid || (c->marks & M(FUTURE)) != 0 || !is_behind(t, c)));
}

/* Decides whether a clause about paying looks ahead or back. */
static void set_tense(const struct terms *t, struct tl_reply_clause *c, bool day_asked)
{
    const bool paid = nearest(t, SIZE_MAX, true, M(PAID)) != NULL;
    const bool told = paid || nearest(t, SIZE_MAX, true, M(PROMISE) | M(DATED)) != NULL;
    const uint64_t own = c->marks & (TOPICS | M(DATED) | M(EMPTY));

    if ((own & PAYS) == M(PAID) && is_ahead(t, c) && !is_behind(t, c))
        c->marks ^= PAYS;
    if ((own & (PAYS | M(DATED))) == M(DATED)) {
        const bool back =
            (c->days > 0 && !is_ahead(t, c)) || (paid && !chooses(c) && is_behind(t, c));

        /* "Our check run was yesterday" says that nothing was paid. */
        c->marks |=
            (back ? M(PAID) : M(PROMISE)) |
            ((c->marks & (M(PAST) | M(FUTURE))) == M(PAST) && is_behind(t, c) ? M(UNREAD) : 0);
    }
    /* "You should have it by Friday" also follows a payment that was sent. */
    if (own == M(ARRIVAL) && (!told || chooses(c)))
        c->marks |= M(PROMISE);
    /* A day is no promise by itself, unless we asked for one, or it goes on with a list. */
    if (own == 0 && is_ahead(t, c) && (c->marks & M(PAST)) == 0 && c->loose == 0 &&
        (told ? continues_list(t, c, paid) : day_asked))
        c->marks |= M(PROMISE);
}

static void take_days(struct tl_reply_clause *host, const struct tl_reply_clause *part)
{
    if (part->days > 0 && (host->days == 0 || host->on != part->on)) {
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
    t->unclear |= host->amounts + part->amounts > TL_CLAUSE_VALUES;
    for (size_t i = 0; i < part->amounts && host->amounts < TL_CLAUSE_VALUES; i++)
        host->cents[host->amounts++] = part->cents[i];
    host->marks |= part->marks & CHOOSING;
    *part = (struct tl_reply_clause){.marks = M(EMPTY), .sentence = part->sentence};
}

/* Bare numbers and days go to a topic of their sentence, or else to the one before them. */
static void join_bare(struct terms *t, size_t at)
{
    struct tl_reply_clause *c = &t->item[at];
    struct tl_reply_clause *before = nearest(t, at, false, TOPICS);
    struct tl_reply_clause *after = nearest(t, at, true, TOPICS);
    const bool ahead =
        before == NULL || (after != NULL && after->sentence == c->sentence &&
                           (chooses(c) ? !names(after) : before->sentence != c->sentence));
    struct tl_reply_clause *host = ahead ? after : before;

    if (host != NULL && (host->marks & HOSTS) != 0)
        join(t, host, c);
}

/* A promise stays apart from the one before it if it has invoices of its own. */
static void join_repeat(struct terms *t, size_t at)
{
    struct tl_reply_clause *c = &t->item[at];
    struct tl_reply_clause *before = nearest(t, at, false, c->marks & HOSTS);
    const bool apart = (c->marks & M(PROMISE)) != 0 && (chooses(c) || c->amounts * c->days > 0);

    /* "5002 is open, will pay on Friday" */
    if (at > 0 && !chooses(c) && (c->marks & (M(ALL) | M(BOTH))) == 0 &&
        c[-1].sentence == c->sentence && (c[-1].marks & TOPICS) == 0)
        c->named = c[-1].named;
    if (before != NULL && (c->marks & HOSTS & ~before->marks) == 0 &&
        !((apart || (names(c) && (c->marks & M(PROMISE)) != 0)) &&
          (names(before) || before->days * c->days > 0)))
        join(t, before, c);
}

/* ---- invoices ---- */

static int64_t total_of(const struct terms *t, const struct tl_invoice_set *set)
{
    int64_t sum = 0;

    for (size_t i = 0; i < t->debts.count; i++)
        sum += set->has[i] ? t->debts.item[i].owed_cents : 0;
    return sum;
}

/* Those that we asked for, except the ones that clauses with these marks name. */
static struct tl_invoice_set asked_except(const struct terms *t, uint64_t marks)
{
    struct tl_invoice_set set = {{false}};

    for (size_t at = 0; at < t->count; at++)
        if ((t->item[at].marks & marks) != 0)
            unite(&set, &t->item[at].named);
    for (size_t i = 0; i < t->debts.count; i++)
        set.has[i] = t->debts.item[i].asked && !set.has[i];
    return set;
}

/* Adds the invoices that come to the amount.  False: none or several sets do. */
static bool add_by_amount(const struct terms *t, int64_t cents, struct tl_invoice_set *into)
{
    struct tl_invoice_set found = asked_except(t, 0);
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

/* The amounts must be the total, or the parts that make it.  Anything else is a short payment. */
static bool is_in_full(const struct terms *t, const struct tl_reply_clause *c)
{
    const int64_t total = total_of(t, &c->named);
    int64_t parts = 0;

    for (size_t k = 0; k < c->amounts; k++)
        parts += c->cents[k] != total ? c->cents[k] : 0;
    return parts == 0 || parts == total;
}

/* A clause without numbers means those that were named last, or else all that are not paid. */
static struct tl_invoice_set meant_by(struct terms *t, const struct tl_reply_clause *c)
{
    struct tl_invoice_set set = c->named;
    const struct tl_reply_clause *last = c;

    for (size_t k = 0; k < c->amounts && !names(c); k++)
        t->unclear |= !add_by_amount(t, c->cents[k], &set);
    if (tl_invoice_set_count(&set) > 0)
        return set;
    while (last > t->item && !names(last))
        last--;
    t->unclear |= (c->marks & M(SOME)) != 0;
    if ((c->marks & M(OTHERS)) != 0) {
        t->unclear |= !names(last);
        return asked_except(t, UINT64_MAX);
    }
    if ((c->marks & M(ALL)) != 0 || !names(last))
        return asked_except(t, (c->marks & M(PROMISE)) != 0 ? M(PAID) : 0);
    return last->named;
}

/* ---- days ---- */

/* "Jo signs on the 9th, and the check goes out then."  For "next week", the answer asks the day. */
static int32_t day_promised(struct terms *t, size_t at)
{
    struct tl_reply_clause *c = &t->item[at];

    for (size_t i = 0; i < t->count && c->days + c->windows == 0; i++) {
        const struct tl_reply_clause *other = &t->item[(at + t->count - i) % t->count];

        if (is_ahead(t, other) && (other->marks & (HOSTS | M(PAST))) == 0)
            take_days(c, other);
    }
    t->unclear |= c->days > 1 || (c->days == 1 && c->on < t->today) ||
                  (c->days == 1 ? c->on : c->window_until_on) > t->today + TL_BUSINESS_PROMISE_DAYS;
    return c->days == 1 ? c->on : TL_DATE_NONE;
}

static void take_promise(struct terms *t, size_t at, struct tl_business_reply *out)
{
    const int32_t day = day_promised(t, at);

    out->topics |= TL_ABOUT(PROMISE);
    for (size_t i = 0; i < t->debts.count; i++) {
        if (!t->item[at].named.has[i])
            continue;
        t->unclear |= out->promised.has[i] && out->promised_on[i] != day;
        out->promised.has[i] = true;
        out->promised_on[i] = day;
    }
}

static void take_payment(struct terms *t, const struct tl_reply_clause *c,
                         struct tl_business_reply *out)
{
    const int32_t oldest = t->today - TL_BUSINESS_TRANSIT_DAYS;

    out->topics |= TL_ABOUT(PAID);
    unite(&out->paid, &c->named);
    out->paid_on = c->days == 1 ? c->past_on : TL_DATE_NONE;
    out->paid_long_ago = (c->days > 0 && c->past_on < oldest) ||
                         (c->windows > 0 && c->window_until_on > t->today + RECENT_DAYS) ||
                         (c->windows > 0 && c->window_until_on < oldest) ||
                         nearest(t, SIZE_MAX, true, M(LONG_AGO)) != NULL;
}

static void take(struct terms *t, size_t at, struct tl_business_reply *out)
{
    const struct tl_reply_clause *c = &t->item[at];

    t->unclear |= !names(c) || !is_in_full(t, c) || (c->marks & M(UNREAD)) != 0 ||
                  ((c->marks & PAYS) != 0 && (c->marks & M(ELSEWHERE)) != 0) ||
                  ((c->marks & M(BOTH)) != 0 && tl_invoice_set_count(&c->named) != 2);
    out->names_amount |= (c->marks & PAYS) != 0 && c->amounts > 0;
    if ((c->marks & M(PROMISE)) != 0)
        take_promise(t, at, out);
    if ((c->marks & M(PAID)) != 0)
        take_payment(t, c, out);
    if ((c->marks & M(COPY)) != 0)
        unite(&out->copies, &c->named);
    if ((c->marks & M(PO)) != 0)
        unite(&out->lacking_po, &c->named);
    if ((c->marks & M(DUE)) != 0)
        unite(&out->due, &c->named);
}

bool tl_business_terms(struct tl_business_reply *out, struct tl_clauses *clauses,
                       const struct tl_business_request *request)
{
    struct terms t = {clauses->item, clauses->count, request->debts, request->today, false};
    struct tl_invoice_set meant[TL_REPLY_CLAUSES_MAX];

    for (size_t i = 0; i < t.count; i++)
        set_tense(&t, &t.item[i], request->follows_answer);
    for (size_t i = 0; i < t.count; i++)
        if ((t.item[i].marks & (TOPICS | M(BARE) | M(EMPTY))) == M(BARE))
            join_bare(&t, i);
    for (size_t i = 0; i < t.count; i++)
        if ((t.item[i].marks & HOSTS) != 0)
            join_repeat(&t, i);
    for (size_t i = 0; i < t.count; i++)
        meant[i] = (t.item[i].marks & HOSTS) != 0 ? meant_by(&t, &t.item[i]) : t.item[i].named;
    for (size_t i = 0; i < t.count; i++) {
        t.item[i].named = meant[i];
        if ((t.item[i].marks & HOSTS) != 0)
            take(&t, i, out);
    }
    for (size_t i = 0; i < t.debts.count; i++)
        t.unclear |= out->paid.has[i] && out->promised.has[i];
    return !t.unclear;
}
