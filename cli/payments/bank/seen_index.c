/* Keeps the payments that the bank has yet to see, by customer, amount and day. */
#include "private.h"

#include "base/mem.h"

#define BANK_BIT    (1u << TL_ROUTE_BANK)
#define PAYOUTS     (TL_NO_DEBT - 1u) /* as a party */
#define COLLECTIONS (TL_NO_DEBT - 2u)
#define SCAN_MOST   (2u * TL_KNOWN_MAX)
#define EQUAL_MOST  20000u

static bool is_same_share(const struct tl_share *a, const struct tl_share *b)
{
    return a->debt == b->debt && a->minor == b->minor && strcmp(a->payment, b->payment) == 0;
}

static bool has_share(const struct tl_share *shares, size_t count, const struct tl_share *share)
{
    for (size_t i = 0; i < count; i++)
        if (is_same_share(&shares[i], share))
            return true;
    return false;
}

/* ---- filling ---- */

/* A part's `host` is its debt. */
TL_POINTER_ORDER(by_party, struct tl_paid_part,
                 TL_COMPARE(((const struct tl_bank_debt *)a->known.host)->party,
                            ((const struct tl_bank_debt *)b->known.host)->party),
                 tl_paid_part_order(&a, &b));

static uint32_t party_of(const struct tl_paid_part *part)
{
    return ((const struct tl_bank_debt *)part->known.host)->party;
}

static void add_payment(struct tl_bank_items *all, struct tl_paid_part *const *part, size_t count)
{
    struct tl_bank_debts *d = &all->debts;
    struct tl_seen_payment *p = &all->seen->payment[all->seen->count++];

    *p = (struct tl_seen_payment){.known = tl_paid_parts_whole(part, count),
                                  .party = party_of(part[0]),
                                  .currency = part[0]->currency,
                                  .share = tl_texts_room(&d->pool, count * sizeof *p->share),
                                  .shares = count};
    for (size_t i = 0; i < count; i++)
        p->share[i] = (struct tl_share){
            part[i]->case_id, (uint32_t)((struct tl_bank_debt *)part[i]->known.host - d->debt),
            part[i]->known.minor, tl_texts_keep(&d->pool, tl_bytes_str(part[i]->name))};
}

static void add_payments(struct tl_bank_items *all, struct tl_paid_parts *parts)
{
    struct tl_paid_part **part =
        (struct tl_paid_part **)tl_mem_new(parts->count + 1u, sizeof(struct tl_paid_part *));
    size_t count = 0;

    for (size_t i = 0; i < parts->count; i++) {
        const uint32_t debt = tl_bank_debt_find(&all->debts, &parts->part[i].case_id);

        if (debt == TL_NO_DEBT)
            continue;
        parts->part[i].known.host = &all->debts.debt[debt];
        part[count++] = &parts->part[i];
    }
    TL_SORT(part, count, by_party);
    for (size_t from = 0, to = 1; from < count; from = to++) {
        while (to < count && party_of(part[to]) == party_of(part[from]) &&
               tl_paid_parts_belong(part[from], part[to]))
            to++;
        add_payment(all, part + from, to - from);
    }
    tl_mem_free((void *)part);
}

static int64_t fall_on(const struct tl_bank_debt *debt, int32_t on)
{
    for (size_t i = 0; i < TL_FALLS; i++)
        if (debt->fall[i].on == on)
            return debt->fall[i].minor;
    return 0;
}

/* A customer pays its invoices less its credit memo, so the list that closes them uses that up.
 * Lists do not say on which invoice: it counts against the largest decrease. */
static int64_t applied_to(const struct tl_bank_debts *d, const struct tl_bank_debt *debt,
                          size_t fall)
{
    const int32_t on = debt->fall[fall].on;
    const int64_t minor = debt->fall[fall].minor;
    int64_t used = 0;

    for (size_t i = 0; i < d->party[debt->party].count && i < SCAN_MOST; i++) {
        const struct tl_bank_debt *other = tl_bank_party_debt(d, debt->party, i);
        const int64_t its = fall_on(other, on);

        if (other->currency != debt->currency)
            continue;
        if (its > minor || (its == minor && other < debt))
            return 0;
        if (other->is_credit && other->used.on == on && !tl_bank_debt_is_unapplied(other))
            used += other->used.minor;
    }
    /* A decrease of just that amount has had it. */
    for (size_t i = 0; used > 0 && i < d->party[debt->party].count && i < SCAN_MOST; i++)
        if (fall_on(tl_bank_party_debt(d, debt->party, i), on) == used)
            return 0;
    return used < minor ? used : 0;
}

/* The list that closed it brought the customer another invoice of its date or amount. */
static bool may_be_reissued(const struct tl_bank_debts *d, const struct tl_bank_debt *debt,
                            size_t fall)
{
    const int32_t on = debt->fall[fall].on;

    for (size_t i = 0; debt->fall[fall].gone && i < d->party[debt->party].count && i < SCAN_MOST;
         i++) {
        const struct tl_bank_debt *other = tl_bank_party_debt(d, debt->party, i);

        if (other != debt && other->known_on == on && !other->is_credit &&
            (other->opened_on == debt->opened_on ||
             tl_fit_whole(other, on) == debt->fall[fall].minor))
            return true;
    }
    return false;
}

static bool is_replaced(const struct tl_bank_debts *d, const struct tl_bank_debt *debt, size_t fall)
{
    for (size_t i = 0; debt->fall[fall].gone && i < d->party[debt->party].count && i < SCAN_MOST;
         i++)
        if (tl_bank_debt_replaces(tl_bank_party_debt(d, debt->party, i), debt))
            return true;
    return false;
}

/* A first list has all that ever came, a decrease that was moved is another payment's, and a new
 * number or a credit memo is no payment. */
static void add_decrease(struct tl_bank_items *all, uint32_t place, size_t fall)
{
    struct tl_bank_debts *d = &all->debts;
    const struct tl_bank_debt *debt = &d->debt[place];
    const int32_t on = debt->fall[fall].on;
    struct tl_share *share;
    int64_t applied;

    if (debt->fall[fall].minor == 0 || debt->rose || debt->disputed ||
        (debt->is_credit && !tl_bank_debt_is_unapplied(debt)) ||
        (on == debt->known_on && on <= d->first_list_on) ||
        tl_bank_fall_source(d, debt, fall) != NULL || is_replaced(d, debt, fall))
        return;
    share = tl_texts_room(&d->pool, sizeof *share);
    applied = applied_to(d, debt, fall);
    *share = (struct tl_share){debt->id, place, debt->fall[fall].minor - applied, ""};
    all->seen->payment[all->seen->count++] =
        (struct tl_seen_payment){.known = {.kind = TL_KNOWN_DECREASE,
                                           .minor = share->minor,
                                           .on = on,
                                           .order = debt->party,
                                           .reissued = may_be_reissued(d, debt, fall)},
                                 .party = debt->party,
                                 .currency = debt->currency,
                                 .share = share,
                                 .shares = 1,
                                 .fall = fall,
                                 .applied_minor = applied};
}

void tl_seen_fill(struct tl_bank_items *all, struct tl_paid_parts *parts, size_t payouts)
{
    struct tl_bank_debts *d = &all->debts;
    size_t room = payouts + (parts != NULL ? parts->count : 0);

    for (size_t i = 0; i < d->count * TL_FALLS; i++)
        room += d->debt[i / TL_FALLS].fall[i % TL_FALLS].minor > 0;
    all->seen = tl_texts_room(&d->pool, sizeof *all->seen);
    all->seen->payment = tl_texts_room(&d->pool, room * sizeof *all->seen->payment);
    if (parts != NULL)
        add_payments(all, parts);
    for (size_t i = 0; i < d->count * TL_FALLS; i++)
        add_decrease(all, (uint32_t)(i / TL_FALLS), i % TL_FALLS);
}

/* ---- the index ---- */

TL_ORDER(by_key, struct tl_seen_key, TL_ASC(party), TL_ASC(minor), TL_ASC(on));
TL_ORDER(by_key_and_place, struct tl_seen_key, by_key(a, b),
         TL_COMPARE_PLACES(a->payment, b->payment));

/* The keys like `key`, within some days of its own. */
static struct tl_places around(const struct tl_seen_payments *seen, struct tl_seen_key key,
                               int32_t days)
{
    struct tl_places span;

    key.on -= days;
    span.from = TL_FIRST_FROM(seen->key, seen->keys, by_key, &key);
    key.on += 2 * days + 1;
    span.to = TL_FIRST_FROM(seen->key, seen->keys, by_key, &key);
    return span;
}

static struct tl_seen_payment *with_share(const struct tl_bank_items *all,
                                          const struct tl_share *share, struct tl_seen_key key,
                                          int32_t days,
                                          bool (*wanted)(const struct tl_seen_payment *))
{
    struct tl_places span;

    if (share->debt == TL_NO_DEBT)
        return NULL;
    key.party = all->debts.debt[share->debt].party;
    span = around(all->seen, key, days);
    for (size_t i = span.from; i < span.to; i++) {
        struct tl_seen_payment *p = all->seen->key[i].payment;

        if (p->known.kind != TL_KNOWN_DECREASE && wanted(p) &&
            has_share(p->share, p->shares, share))
            return p;
    }
    return NULL;
}

static bool is_unclaimed(const struct tl_seen_payment *p)
{
    return p->foreign == NULL && p->holder == NULL;
}

static bool is_open(const struct tl_seen_payment *p)
{
    return (p->known.routes & BANK_BIT) == 0 || p->known.loose;
}

/* Equal payments may have been linked out of turn, which only a person can know. */
static bool is_held(const struct tl_seen_payment *p)
{
    return p->holder != NULL && p->share[0].payment[0] != '\0';
}

/* The register decides what the bank has seen, because the sightings may lack an entry. */
static void note_item(struct tl_bank_items *all, struct tl_bank_item *item)
{
    const struct tl_seen_key key = {.on = item->line.booked_on};
    const bool linked = item->state == TL_ITEM_RECORDED && item->line.amount_minor > 0 &&
                        item->decided_by[0] == '\0';

    for (size_t i = 0; i < item->chosen.count && (linked || item->state == TL_ITEM_FOREIGN); i++) {
        struct tl_seen_payment *p =
            with_share(all, &item->chosen.share[i], key, linked ? TL_FAR_DAYS : 0, is_unclaimed);

        if (p != NULL)
            *(linked ? &p->holder : &p->foreign) = item;
    }
}

/* A payment that no entry holds is unseen, also if the register has lost its entry.  So is a debit:
 * a bank may show it in a sum, and again by itself. */
static void note_routes(struct tl_seen_payment *p)
{
    p->known.loose =
        p->holder != NULL && strcmp(p->holder->chosen.reason, tl_item_known_by_amount) == 0;
    if (p->foreign != NULL)
        p->known.routes &= ~BANK_BIT;
    else if ((p->known.routes >> TL_ROUTE_CARD & 1u) == 0)
        p->known.routes |= BANK_BIT;
}

static void add_keys(struct tl_seen_payments *seen, struct tl_seen_payment *p, uint32_t party)
{
    seen->key[seen->keys++] = (struct tl_seen_key){party, p->known.on, p->known.minor, p};
    seen->key[seen->keys++] = (struct tl_seen_key){party, p->known.on, 0, p};
}

static bool is_posted_by_bank(const struct tl_seen_payment *p)
{
    return p->shares > 0 && tl_route_of_name(p->share[0].payment) == TL_ROUTE_BANK;
}

void tl_seen_index(struct tl_bank_items *all)
{
    struct tl_seen_payments *seen = all->seen;

    seen->key = tl_texts_room(&all->debts.pool, (4u * seen->count) * sizeof *seen->key);
    for (struct tl_seen_payment *p = seen->payment; p < seen->payment + seen->count; p++)
        add_keys(seen, p, p->known.kind == TL_KNOWN_PAYOUT ? PAYOUTS : p->party);
    TL_SORT(seen->key, seen->keys, by_key_and_place);
    for (size_t i = 0; i < all->count; i++)
        note_item(all, all->item[i]);
    seen->keys = 0;
    for (struct tl_seen_payment *p = seen->payment; p < seen->payment + seen->count; p++) {
        p->known.host = p;
        p->known.payer = p->party;
        if (p->known.kind == TL_KNOWN_RECORDED)
            note_routes(p);
        seen->recorded = seen->recorded || (is_open(p) && p->known.kind != TL_KNOWN_DECREASE);
        if (is_open(p) || !is_posted_by_bank(p))
            add_keys(seen, p, p->known.kind == TL_KNOWN_PAYOUT ? PAYOUTS : p->party);
        if (is_open(p) && p->known.kind < TL_KNOWN_MEMBER)
            add_keys(seen, p, TL_NO_DEBT);
        else if (is_open(p) && tl_known_is_collection(&p->known))
            add_keys(seen, p, COLLECTIONS);
    }
    TL_SORT(seen->key, seen->keys, by_key_and_place);
}

/* ---- for one credit ---- */

static void add_known(struct tl_bank_items *all, const struct tl_bank_line *line,
                      const struct tl_seen_payment *p)
{
    struct tl_seen_payments *seen = all->seen;

    if (p->currency != line->currency || seen->knowns == TL_KNOWN_MAX ||
        (!is_open(p) && p->known.check == 0))
        return;
    seen->known[seen->knowns] = p->known;
    if (p->known.kind == TL_KNOWN_DECREASE) /* a credit of this run may have explained it */
        seen->known[seen->knowns].minor =
            all->debts.debt[p->share[0].debt].fall[p->fall].minor - p->applied_minor;
    seen->knowns += seen->known[seen->knowns].minor > 0;
}

/* It leaves out those of the last `but_days`. */
static void add_collections(struct tl_bank_items *all, const struct tl_bank_line *line,
                            uint32_t party, int32_t but_days)
{
    const struct tl_places span =
        around(all->seen, (struct tl_seen_key){party, line->booked_on, 0, NULL}, TL_REMIT_DAYS);

    for (size_t i = span.from; i < span.to && all->seen->key[i].on <= line->booked_on - but_days;
         i++)
        if (tl_known_is_collection(&all->seen->key[i].payment->known))
            add_known(all, line, all->seen->key[i].payment);
}

/* All of the amount come first.  Of the others it takes fewer days where there are too many. */
void tl_seen_gather(struct tl_bank_items *all, const struct tl_bank_line *line, uint32_t party,
                    int64_t minor)
{
    const struct tl_seen_payments *seen = all->seen;
    struct tl_seen_key key = {party, line->booked_on, minor, NULL};
    struct tl_places span = around(seen, key, TL_FAR_DAYS);
    const size_t room = seen->knowns + TL_KNOWN_MAX / 4u;

    for (size_t i = span.from; i < span.to && i - span.from < EQUAL_MOST && seen->knowns < room;
         i++)
        add_known(all, line, seen->key[i].payment);
    key.minor = 0;
    span = around(seen, key, TL_FAR_DAYS);
    for (int32_t days = TL_LAG_DAYS; days > 0 && span.to - span.from > TL_KNOWN_MAX; days /= 2)
        span = around(seen, key, days);
    for (size_t i = span.from; i < span.to && span.to - span.from <= SCAN_MOST; i++)
        if (seen->key[i].payment->known.minor != minor)
            add_known(all, line, seen->key[i].payment);
    if (party != TL_NO_DEBT)
        add_collections(all, line, party, TL_FAR_DAYS + 1);
}

void tl_seen_gather_collections(struct tl_bank_items *all, const struct tl_bank_line *line)
{
    add_collections(all, line, COLLECTIONS, 0);
}

void tl_seen_gather_payouts(struct tl_bank_items *all, const struct tl_bank_line *line)
{
    const struct tl_places span =
        around(all->seen, (struct tl_seen_key){PAYOUTS, line->booked_on, line->amount_minor, NULL},
               TL_LAG_DAYS);

    for (size_t i = span.from; i < span.to; i++)
        add_known(all, line, all->seen->key[i].payment);
}

struct tl_seen_payment *tl_seen_find(const struct tl_bank_items *all,
                                     const struct tl_bank_line *line, const struct tl_share *share)
{
    const struct tl_seen_key key = {.on = line->booked_on, .minor = share->minor};
    struct tl_seen_payment *p = with_share(all, share, key, TL_RETURN_DAYS, is_open);
    const struct tl_seen_key any = {.on = key.on};

    if (p == NULL)
        p = with_share(all, share, any, TL_RETURN_DAYS, is_open);
    return p != NULL ? p : with_share(all, share, any, TL_RETURN_DAYS, is_held);
}
