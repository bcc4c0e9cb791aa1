/* Finds money that the ledger has on one debt and the list on another of the same payer.
 *
 * Both would count.  So the movement is taken as shown on its own debt, which goes back to the
 * list's amount.  The payment itself stays, and counts as collected once. */
#include "plan.h"

#include "base/mem.h"
#include "records/payers.h"

/* The most amounts of one customer that are tried in all combinations. */
#define COMBINED_MAX 12u

static struct tl_list_mark with_customer(const struct tl_reconcile *r, struct tl_list_mark mark)
{
    const struct tl_open_item *item = mark.debt->item;

    mark.customer = item != NULL ? tl_list_customer_key(&r->list.customers[item->customer])
                                 : mark.debt->customer;
    mark.customer = tl_payer_of(r->payers, mark.customer);
    mark.currency = item != NULL ? item->currency : mark.debt->currency;
    return mark;
}

void tl_list_mark_add(struct tl_reconcile *r, struct tl_list_mark mark)
{
    mark = with_customer(r, mark);
    if (mark.minor <= 0 || mark.customer[0] == '\0')
        return;
    TL_APPEND(r->mark, r->marks, r->mark_cap, mark);
}

TL_ORDER(by_customer, struct tl_list_mark, TL_ASC(currency), TL_ASC(customer));
TL_ORDER(in_order, struct tl_list_mark, by_customer(a, b), TL_ASC(side), TL_ASC(on),
         tl_list_debt_order(a->debt, b->debt));

/* One customer's marks in one currency. */
struct group {
    struct tl_list_mark *mark;
    size_t count;
    size_t falls; /* they come first */
};

/* A list can show a debt's movements only up to a day, so they are matched oldest first. */
static bool is_free(const struct tl_list_mark *mark)
{
    return !mark->matched &&
           (mark->side != TL_MARK_AHEAD || mark->debt->difference.booked_until == mark->after_on);
}

/* Another invoice that fell by as much was paid; it has not taken this one's loss. */
static bool may_match(const struct tl_list_mark *a, const struct tl_list_mark *b)
{
    const struct tl_list_debt *fell = a->side == TL_MARK_FALL ? a->debt : b->debt;

    return (!a->loss && !b->loss) || (fell->item != NULL && fell->item->open_minor < 0);
}

static void match(struct tl_list_mark *mark, const struct tl_list_mark *other)
{
    struct tl_difference *d = &mark->debt->difference;

    mark->matched = true;
    if (mark->side != TL_MARK_AHEAD)
        return;
    *d = mark->held_minor > 0 && (d->booked_until != mark->after_on || d->booked_beside_held)
             ? mark->beside_held
             : mark->shown;
    d->booked_until = mark->on;
    d->booked_on = other->debt;
}

/* `set` has a bit for each part. */
static bool adds_up(int64_t minor, struct tl_list_mark *const part[], size_t parts, uint32_t set)
{
    for (size_t i = 0; i < parts && minor >= 0; i++)
        minor -= (set >> i & 1u) != 0 ? part[i]->minor : 0;
    return minor == 0;
}

static bool match_some(struct tl_list_mark *one, struct tl_list_mark *const part[], size_t parts)
{
    uint32_t set = 1;

    while (set < 1u << parts && !adds_up(one->minor, part, parts, set))
        set++;
    if (set == 1u << parts)
        return false;
    for (size_t i = 0; i < parts; i++) {
        if ((set >> i & 1u) == 0)
            continue;
        match(part[i], one);
        if (!one->matched || part[i]->debt != one->debt)
            match(one, part[i]);
    }
    return true;
}

/* Matches `one` with marks of the other side that add up to it; `several`: with more than one. */
static bool match_sum(const struct group *g, struct tl_list_mark *one, bool several)
{
    const bool falls = one->side == TL_MARK_FALL;
    struct tl_list_mark *part[COMBINED_MAX];
    size_t parts = 0;

    for (size_t i = falls ? g->falls : 0; i < (falls ? g->count : g->falls); i++) {
        struct tl_list_mark *other = &g->mark[i];

        if (!may_match(one, other))
            continue;
        if (other->minor == one->minor && is_free(other)) {
            match(one, other);
            match(other, one);
            return true;
        }
        if (several && other->minor < one->minor && parts < COMBINED_MAX && is_free(other))
            part[parts++] = other;
    }
    return match_some(one, part, parts);
}

/* Any number of shares against any number of decreases, if the totals are equal. */
static void match_rest(const struct group *g)
{
    const struct tl_list_mark *fall = NULL;
    uint64_t difference = 0;

    for (size_t i = 0; i < g->count; i++) {
        const struct tl_list_mark *mark = &g->mark[i];

        if (!mark->matched && !mark->loss)
            difference += i < g->falls ? (uint64_t)mark->minor : -(uint64_t)mark->minor;
        if (!mark->matched && i < g->falls)
            fall = mark;
    }
    for (size_t i = 0; i < g->count && fall != NULL && difference == 0; i++)
        if (!g->mark[i].matched && !g->mark[i].loss)
            match(&g->mark[i], fall);
}

static void note_rest(const struct group *g)
{
    bool fall_left = false;

    for (size_t i = 0; i < g->count; i++) {
        const struct tl_list_mark *mark = &g->mark[i];
        struct tl_difference *d = &mark->debt->difference;

        fall_left = fall_left || (mark->side == TL_MARK_FALL && !mark->matched);
        if (mark->side == TL_MARK_AHEAD && !mark->matched && !mark->loss && d->ahead_minor < 0)
            d->in_doubt = fall_left;
    }
}

/* False: nothing matched. */
static bool match_each(const struct group *g, bool several)
{
    bool any = false;

    for (size_t i = 0; i < g->count; i++) {
        /* What an earlier attempt at this list has matched goes first. */
        struct tl_list_mark *one = &g->mark[(g->falls + i) % g->count];

        any = (is_free(one) && match_sum(g, one, several)) || any;
    }
    return any;
}

static void match_group(const struct group *g)
{
    struct group listed = {g->mark, g->falls, g->falls};

    if (g->falls == 0 || g->falls == g->count)
        return;
    while (listed.count < g->count && g->mark[listed.count].side == TL_MARK_RISE)
        listed.count++;
    match_rest(&listed);
    match_rest(g);
    /* A match frees the later movements of its debt. */
    for (uint32_t round = 0; round <= TL_MOVEMENTS_MAX; round++)
        if (!match_each(g, false) && !match_each(g, true))
            break;
    match_rest(g);
    note_rest(g);
}

/* Credit is used up and lowers nothing, so it may be what was taken for a payment. */
static void note_hidden(const struct group *g, size_t shown)
{
    for (size_t i = g->falls; i < g->count; i++) {
        const struct tl_list_mark *rise = &g->mark[i];

        if (rise->side != TL_MARK_RISE || rise->matched || !rise->debt->is_credit)
            continue;
        for (size_t k = g->count; k < g->count + shown; k++)
            if (g->mark[k].minor == rise->minor && g->mark[k].debt != rise->debt)
                g->mark[k].debt->difference.may_hide = true;
    }
}

/* ---- refunds ---- */

/* Each mark of a debt includes its earlier ones. */
static bool is_last_until(const struct tl_list_mark *mark, const struct tl_list_mark *end,
                          int32_t on)
{
    for (const struct tl_list_mark *later = mark + 1; later < end; later++)
        if (later->debt == mark->debt && later->on <= on)
            return false;
    return mark->on <= on;
}

static uint64_t refunded_until(const struct tl_list_mark *first, const struct tl_list_mark *end,
                               int32_t on)
{
    uint64_t refunded = 0;

    for (const struct tl_list_mark *mark = first; mark < end; mark++)
        refunded += is_last_until(mark, end, on) ? (uint64_t)mark->minor : 0;
    return refunded;
}

/* The books may take a refund from other credit than we did.  They book refunds in turn, so the
 * credit that they take back must be all of ours up to some day. */
static void match_refunds(const struct group *g, const struct tl_list_mark *first, size_t count)
{
    const struct tl_list_mark *end = first + count;
    uint64_t risen = 0;

    for (size_t i = g->falls; i < g->count; i++)
        if (g->mark[i].side == TL_MARK_RISE && !g->mark[i].matched)
            risen += (uint64_t)g->mark[i].minor;
    for (const struct tl_list_mark *last = first; last < end && risen > 0; last++) {
        if (refunded_until(first, end, last->on) != risen)
            continue;
        for (const struct tl_list_mark *mark = first; mark < end; mark++)
            if (is_last_until(mark, end, last->on))
                mark->debt->difference = mark->shown;
        for (size_t i = g->falls; i < g->count; i++)
            g->mark[i].matched = g->mark[i].matched || g->mark[i].side == TL_MARK_RISE;
        return;
    }
}

const struct tl_list_mark *tl_list_marks_of(const struct tl_reconcile *r, struct tl_list_debt *debt,
                                            size_t *count)
{
    const struct tl_list_mark key = with_customer(r, (struct tl_list_mark){.debt = debt});
    const struct tl_list_mark *first = TL_FIND(r->mark, r->marks, by_customer, &key);

    *count = 0;
    if (first == NULL)
        return NULL;
    while (first + *count < r->mark + r->marks && by_customer(first + *count, &key) == 0)
        ++*count;
    return first;
}

void tl_list_marks_match(struct tl_reconcile *r)
{
    TL_SORT(r->mark, r->marks, in_order);
    for (size_t from = 0; from < r->marks;) {
        struct group g = {.mark = &r->mark[from]};
        size_t shown = 0;
        size_t refunds = 0;

        for (; from < r->marks && by_customer(g.mark, &r->mark[from]) == 0; from++) {
            g.falls += r->mark[from].side == TL_MARK_FALL;
            g.count += r->mark[from].side < TL_MARK_SHOWN;
            shown += r->mark[from].side == TL_MARK_SHOWN;
            refunds += r->mark[from].side == TL_MARK_REFUND;
        }
        match_group(&g);
        match_refunds(&g, g.mark + g.count + shown, refunds);
        note_hidden(&g, shown);
        for (size_t i = g.falls; i < g.count; i++)
            g.mark[i].debt->difference.may_be_applied =
                g.falls > 0 && g.mark[i].debt->difference.holds_credit;
    }
}
