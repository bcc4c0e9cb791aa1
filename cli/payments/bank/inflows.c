/* Keeps the receipts that can come back, and which of their shares have. */
#include "private.h"

#include "base/mem.h"

#define CHAINS 4096u
/* The most credits of a range of amounts that are looked at, newest first. */
#define LOOK_MOST 20000u

/* One payment on one case. */
struct facts {
    struct facts *next;
    struct tl_share share;
    uint64_t check;
    bool debit;
    int32_t reversed_on;              /* or TL_DATE_NONE */
    const struct tl_bank_item *by[2]; /* a statement and a return file may both have the reversal */
};

struct part {
    struct part *next;  /* of its chain */
    struct part *older; /* of all */
    struct tl_inflow receipt;
};

struct holder {
    struct holder *next;
    const struct tl_bank_item *credit;
};

struct tl_inflows {
    struct facts *facts[CHAINS]; /* by case */
    struct part *part[CHAINS];   /* by amount */
    struct part *parts;
    struct holder *holders;
    struct tl_inflow *debit;
    size_t debits;
    size_t debit_cap;
    bool sorted;
};

static struct tl_inflows *store_of(struct tl_bank_items *all)
{
    if (all->inflows == NULL)
        all->inflows = tl_texts_room(&all->debts.pool, sizeof *all->inflows);
    return all->inflows;
}

/* ---- facts ---- */

static bool is_same_share(const struct tl_share *a, const struct tl_share *b)
{
    return memcmp(a->id.b, b->id.b, TL_ID_BYTES) == 0 && strcmp(a->payment, b->payment) == 0;
}

static size_t chain_of(const struct tl_share *share)
{
    return (size_t)(share->id.b[0] << 8 | share->id.b[1]) % CHAINS;
}

static struct facts *facts_of(const struct tl_bank_items *all, const struct tl_share *share)
{
    struct facts *facts = all->inflows != NULL ? all->inflows->facts[chain_of(share)] : NULL;

    while (facts != NULL && !is_same_share(&facts->share, share))
        facts = facts->next;
    return facts;
}

static struct facts *facts_for(struct tl_bank_items *all, const struct tl_share *share)
{
    struct facts **chain = &store_of(all)->facts[chain_of(share)];
    struct facts *facts = facts_of(all, share);

    if (facts == NULL) {
        facts = tl_texts_room(&all->debts.pool, sizeof *facts);
        *facts = (struct facts){.next = *chain, .share = *share, .reversed_on = TL_DATE_NONE};
        *chain = facts;
    }
    return facts;
}

void tl_inflows_reversed(struct tl_bank_items *all, const struct tl_share *share, int32_t on,
                         const struct tl_bank_item *by)
{
    struct facts *facts = facts_for(all, share);

    if (facts->reversed_on == TL_DATE_NONE)
        facts->reversed_on = on;
    if (by != NULL && facts->by[0] != by)
        facts->by[facts->by[0] != NULL] = by;
}

void tl_inflows_reference(struct tl_bank_items *all, const struct tl_share *share, const char *text)
{
    const uint64_t check = tl_check_number_of(text, TL_PAY_CHECK);

    if (check != 0)
        facts_for(all, share)->check = check;
}

bool tl_inflow_has_check(const struct tl_bank_items *all, const struct tl_inflow *receipt,
                         uint64_t check)
{
    for (size_t i = 0; i < receipt->paid.count; i++) {
        const struct facts *facts = facts_of(all, &receipt->paid.share[i]);

        if ((facts != NULL && facts->check == check) ||
            tl_check_number_of(receipt->paid.share[i].payment, TL_PAY_CHECK) == check)
            return true;
    }
    return false;
}

bool tl_inflow_is_awaited(const struct tl_bank_items *all, const struct tl_inflow *receipt)
{
    const struct facts *facts = receipt->paid.count > 0 ? facts_of(all, receipt->paid.share) : NULL;

    return facts != NULL && (facts->debit || facts->by[0] != NULL);
}

/* ---- credits and their parts ---- */

bool tl_inflow_of(struct tl_bank_item *credit, struct tl_inflow *out)
{
    *out = (struct tl_inflow){.credit = credit,
                              .paid = credit->chosen,
                              .minor = tl_bank_line_gross(&credit->line),
                              .currency = credit->line.currency,
                              .on = credit->line.booked_on};
    /* The debtors have paid, also if the agency's own transfer comes back. */
    if (strcmp(credit->chosen.reason, tl_item_remitted) == 0)
        out->paid.count = 0;
    return credit->line.amount_minor > 0 && credit->state != TL_ITEM_OUT &&
           credit->state != TL_ITEM_UNDOING &&
           (credit->state != TL_ITEM_RECORDED || credit->chosen.count > 0);
}

static void part_add(struct tl_bank_items *all, struct tl_inflow receipt)
{
    struct tl_inflows *store = store_of(all);
    struct part **chain = &store->part[(uint64_t)receipt.minor % CHAINS];
    struct part *part = tl_texts_room(&all->debts.pool, sizeof *part);

    *part = (struct part){*chain, store->parts, receipt};
    *chain = store->parts = part;
}

static void shares_add(struct tl_bank_items *all, struct tl_inflow part, struct tl_share *share,
                       size_t count, enum tl_extent extent)
{
    part.paid.share = share;
    part.paid.count = count;
    part.minor = tl_choice_sum(&part.paid);
    part.extent = extent;
    part_add(all, part);
}

struct placed {
    uint32_t party;
    struct tl_share share;
};

TL_ORDER(by_payment, struct placed, TL_ASC(party), TL_ASC(share.payment));

static uint32_t party_of(const struct tl_bank_items *all, const struct tl_share *share)
{
    return share->debt != TL_NO_DEBT ? all->debts.debt[share->debt].party : TL_NO_DEBT;
}

/* A deposit that posted by itself has one name, so only the customer tells its payments apart.
 * And one check may have been typed as a payment for each of its invoices. */
static void divide(struct tl_bank_items *all, const struct tl_inflow *whole)
{
    const size_t count = whole->paid.count;
    struct placed *placed = tl_mem_new(count, sizeof *placed);
    struct tl_share *share = tl_texts_room(&all->debts.pool, count * sizeof *share);

    for (size_t i = 0; i < count; i++)
        placed[i] = (struct placed){party_of(all, &whole->paid.share[i]), whole->paid.share[i]};
    TL_SORT(placed, count, by_payment);
    for (size_t i = 0; i < count; i++)
        share[i] = placed[i].share;
    for (size_t from = 0, to = 1; from < count; from = to++) {
        while (to < count && by_payment(&placed[from], &placed[to]) == 0)
            to++;
        if (to - from < count)
            shares_add(all, *whole, &share[from], to - from, TL_EXTENT_PAYMENT);
        for (size_t i = from; i < to && to - from > 1; i++)
            shares_add(all, *whole, &share[i], 1, TL_EXTENT_SHARE);
    }
    for (size_t from = 0, to = 1; from < count; from = to++) {
        while (to < count && placed[from].party == placed[to].party)
            to++;
        if (to - from < count && by_payment(&placed[from], &placed[to - 1u]) != 0)
            shares_add(all, *whole, &share[from], to - from, TL_EXTENT_PAYMENT);
    }
    tl_mem_free(placed);
}

/* A credit goes by its gross amount, but may also come back as it was credited or posted. */
static void parts_add(struct tl_bank_items *all, struct tl_bank_item *credit)
{
    struct tl_inflow whole;

    if (!tl_inflow_of(credit, &whole))
        return;
    if (credit->line.amount_minor != whole.minor) {
        struct tl_inflow net = whole;

        net.minor = credit->line.amount_minor;
        part_add(all, net);
    }
    if (whole.paid.count == 0 ||
        (whole.paid.currency != 0 && whole.paid.currency != whole.currency))
        return;
    if (tl_choice_sum(&whole.paid) != whole.minor)
        shares_add(all, whole, whole.paid.share, whole.paid.count, TL_EXTENT_PAYMENT);
    if (whole.paid.count > 1)
        divide(all, &whole);
}

void tl_inflows_note(struct tl_bank_items *all, struct tl_bank_item *credit,
                     const struct tl_clues *clues)
{
    struct tl_inflows *store = store_of(all);
    struct holder *holder;

    parts_add(all, credit);
    if (credit->state != TL_ITEM_WAITING || !clues->nameless)
        return;
    holder = tl_texts_room(&all->debts.pool, sizeof *holder);
    *holder = (struct holder){store->holders, credit};
    store->holders = holder;
}

bool tl_item_is_known_refund(const struct tl_bank_item *item)
{
    return item->state == TL_ITEM_RECORDED &&
           strcmp(item->chosen.reason, tl_item_known_refund) == 0;
}

/* A refund that the bank has posted has the entry's own name, which no returned payment has. */
bool tl_item_is_refund(const struct tl_bank_item *item)
{
    return item->line.amount_minor < 0 &&
           (tl_item_is_known_refund(item) ||
            (item->chosen.count > 0 && tl_item_owns(item, item->chosen.share)));
}

static bool is_return(const struct tl_bank_item *item)
{
    return item->line.amount_minor < 0 && !tl_item_is_refund(item) &&
           (item->state == TL_ITEM_POSTING || item->state == TL_ITEM_POSTED ||
            item->state == TL_ITEM_RECORDED);
}

void tl_inflows_index(struct tl_bank_items *all)
{
    struct tl_inflows *store = store_of(all);

    (void)memset((void *)store->part, 0, sizeof store->part);
    store->parts = NULL;
    store->holders = NULL;
    for (size_t i = 0; i < all->count; i++) {
        struct tl_bank_item *item = all->item[i];

        if (item->state != TL_ITEM_WAITING)
            parts_add(all, item);
        for (size_t k = 0; k < item->chosen.count && is_return(item); k++)
            tl_inflows_reversed(all, &item->chosen.share[k], item->line.booked_on, item);
    }
}

static void show(const struct tl_inflow_query *q, const struct tl_inflow *r)
{
    if (r->currency == q->currency && r->minor >= q->least_minor && r->minor <= q->most_minor &&
        r->on >= q->from_on && r->on <= q->to_on)
        q->visit(q->host, r);
}

void tl_inflows_each(const struct tl_bank_items *all, const struct tl_inflow_query *q)
{
    const struct tl_bank_line like = {.currency = q->currency};
    const bool exact = q->least_minor == q->most_minor;
    const size_t from = tl_items_credits(all, &like, q->least_minor, q->from_on, q->to_on).from;
    const size_t to = tl_items_credits(all, &like, q->most_minor, q->from_on, q->to_on).to;
    const struct tl_inflows *store = all->inflows;
    struct tl_inflow whole;

    for (size_t i = to; i > from && (!exact || to - i < LOOK_MOST); i--)
        if (tl_inflow_of(all->credit[i - 1u], &whole))
            show(q, &whole);
    for (const struct part *part = exact ? store->part[(uint64_t)q->most_minor % CHAINS]
                                         : store->parts;
         part != NULL; part = exact ? part->next : part->older)
        show(q, &part->receipt);
}

static bool is_among(const struct tl_bank_item *credit, const struct tl_inflow *receipt,
                     size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (receipt[i].credit == credit)
            return true;
    return false;
}

const struct tl_bank_item *tl_inflows_holder(const struct tl_bank_items *all,
                                             const struct tl_bank_line *line,
                                             const struct tl_inflow *except, size_t count)
{
    const int32_t days = TL_SOON_DAYS;
    const int64_t minor = -tl_bank_line_gross(line);
    const struct tl_places span =
        tl_items_credits(all, line, minor, line->booked_on - days, line->booked_on);

    for (size_t i = span.from; i < span.to && i - span.from < LOOK_MOST; i++)
        if (all->credit[i]->state == TL_ITEM_WAITING && !is_among(all->credit[i], except, count))
            return all->credit[i];
    /* A check does not come back on the day of its deposit. */
    for (const struct holder *h = all->inflows->holders; h != NULL; h = h->next) {
        const struct tl_bank_line *deposit = &h->credit->line;

        if (h->credit->state == TL_ITEM_WAITING && deposit->currency == line->currency &&
            deposit->amount_minor > minor && deposit->booked_on < line->booked_on &&
            deposit->booked_on >= line->booked_on - days)
            return h->credit;
    }
    return NULL;
}

/* ---- several payments ---- */

void tl_inflows_debit(struct tl_bank_items *all, const struct tl_share *share, int32_t on)
{
    struct tl_inflows *store = store_of(all);
    struct tl_choice paid = tl_choice_new(all, 1, "", true);

    paid.share[paid.count++] = *share;
    facts_for(all, share)->debit = true;
    if (store->debits == store->debit_cap) {
        const struct tl_inflow *full = store->debit;

        store->debit_cap = 2u * store->debits + 16u;
        store->debit = tl_texts_room(&all->debts.pool, store->debit_cap * sizeof *full);
        for (size_t i = 0; i < store->debits; i++)
            store->debit[i] = full[i];
    }
    store->debit[store->debits++] =
        (struct tl_inflow){.paid = paid,
                           .minor = share->minor,
                           .currency = all->debts.debt[share->debt].currency,
                           .on = on};
}

TL_ORDER(by_day, struct tl_inflow, TL_ASC(on), TL_ASC(paid.share->payment));

const struct tl_inflow *tl_inflows_debits(struct tl_bank_items *all, size_t *count)
{
    struct tl_inflows *store = store_of(all);

    if (!store->sorted)
        TL_SORT(store->debit, store->debits, by_day);
    store->sorted = true;
    *count = store->debits;
    return store->debit;
}

void tl_inflow_join(struct tl_bank_items *all, struct tl_inflow *to, const struct tl_inflow *more)
{
    struct tl_choice both = tl_choice_new(all, to->paid.count + more->paid.count, "", true);

    for (size_t i = 0; i < to->paid.count; i++)
        both.share[both.count++] = to->paid.share[i];
    for (size_t i = 0; i < more->paid.count; i++)
        both.share[both.count++] = more->paid.share[i];
    *to = (struct tl_inflow){.paid = both,
                             .minor = to->minor + more->minor,
                             .currency = more->currency,
                             .on = to->paid.count > 0 && to->on > more->on ? to->on : more->on,
                             .extent = TL_EXTENT_SEVERAL};
}

bool tl_inflow_same(const struct tl_inflow *a, const struct tl_inflow *b)
{
    if (a->paid.count != b->paid.count)
        return false;
    if (a->paid.count == 0 || a->paid.share[0].payment[0] == '\0')
        return a->credit == b->credit;
    for (size_t i = 0; i < a->paid.count; i++) {
        size_t k = 0;

        while (k < b->paid.count &&
               !is_same_share(&a->paid.share[i], &b->paid.share[(i + k) % b->paid.count]))
            k++;
        if (k == b->paid.count)
            return false;
    }
    return true;
}

bool tl_choices_overlap(const struct tl_choice *a, const struct tl_choice *b)
{
    for (size_t i = 0; i < a->count; i++)
        for (size_t k = 0; k < b->count; k++)
            if (is_same_share(&a->share[i], &b->share[k]))
                return true;
    return false;
}

/* ---- taking back ---- */

static bool is_near(int32_t a, int32_t b, int32_t days)
{
    return a - b <= days && b - a <= days;
}

/* Each kind of file reports a reversal once. */
static bool has_reported(const struct tl_bank_item *by, const struct tl_bank_item *back)
{
    return by != NULL && (strcmp(by->format, back->format) == 0 ||
                          !is_near(by->line.booked_on, back->line.booked_on, TL_SOON_DAYS));
}

/* A credit that was never posted has only the entry that returned it. */
static enum tl_inflow_state unposted_state(const struct tl_bank_item *credit,
                                           const struct tl_bank_item *back, int32_t *reversed_on)
{
    if (credit->chosen.other[0] == '\0')
        return TL_INFLOW_STANDS;
    if (credit->returned_by == NULL || has_reported(credit->returned_by, back))
        return TL_INFLOW_GONE;
    *reversed_on = credit->returned_by->line.booked_on;
    return TL_INFLOW_REPORTED;
}

enum tl_inflow_state tl_inflow_state(const struct tl_bank_items *all,
                                     const struct tl_inflow *receipt,
                                     const struct tl_bank_item *back, int32_t *reversed_on)
{
    int32_t unwanted;
    size_t standing = 0;
    bool reported = false;

    reversed_on = reversed_on != NULL ? reversed_on : &unwanted;
    if (receipt->paid.count == 0)
        return unposted_state(receipt->credit, back, reversed_on);
    for (size_t i = 0; i < receipt->paid.count; i++) {
        const struct facts *facts = facts_of(all, &receipt->paid.share[i]);

        if (facts == NULL || facts->reversed_on == TL_DATE_NONE) {
            standing++;
            continue;
        }
        *reversed_on = facts->reversed_on;
        reported = reported || has_reported(facts->by[0], back) ||
                   has_reported(facts->by[1], back) ||
                   !is_near(facts->reversed_on, back->line.booked_on, TL_RECENT_DAYS);
    }
    if (standing > 0)
        return reported ? TL_INFLOW_CHIPPED : TL_INFLOW_STANDS;
    return reported ? TL_INFLOW_GONE : TL_INFLOW_REPORTED;
}

static struct tl_choice standing_of(struct tl_bank_items *all, const struct tl_choice *paid)
{
    struct tl_choice standing = tl_choice_new(all, paid->count, "", paid->named);

    for (size_t i = 0; i < paid->count; i++) {
        const struct facts *facts = facts_of(all, &paid->share[i]);

        if (facts == NULL || facts->reversed_on == TL_DATE_NONE)
            standing.share[standing.count++] = paid->share[i];
    }
    return standing;
}

/* What left the account beyond the payments.  Below zero, the bank gave its own fee back. */
static int64_t fee_of(const struct tl_bank_item *back, const struct tl_inflow *receipt)
{
    const struct tl_choice *paid = &receipt->paid;
    const int64_t sum = tl_choice_sum(paid);
    const int64_t more = -back->line.amount_minor - receipt->minor;

    if (paid->currency == 0 || paid->currency == receipt->currency)
        return sum > receipt->minor ? more + receipt->minor - sum : more;
    /* A choice's fee is in the currency of its shares. */
    return more > 0 ? tl_fee_part(more, sum, receipt->minor) : 0;
}

static void reverse(struct tl_bank_items *all, struct tl_bank_item *back,
                    const struct tl_choice *standing, const char *reason)
{
    back->chosen.share = standing->share;
    back->chosen.count = standing->count;
    tl_item_end(back, TL_ITEM_POSTING, reason);
    for (size_t i = 0; i < standing->count; i++) {
        const struct tl_share *share = &standing->share[i];
        struct tl_seen_payment *unseen;

        if (share->debt == TL_NO_DEBT)
            continue;
        tl_bank_debt_pay(&all->debts, share->debt, -share->minor, back->line.booked_on);
        /* A later credit of this run is then new money, and no report of that payment. */
        unseen = all->seen != NULL ? tl_seen_find(all, &back->line, share) : NULL;
        if (unseen != NULL)
            unseen->known.returned_on = back->line.booked_on;
    }
}

void tl_inflow_take(struct tl_bank_items *all, struct tl_bank_item *back,
                    const struct tl_inflow *receipt, const char *reason)
{
    const struct tl_choice standing = standing_of(all, &receipt->paid);
    struct tl_bank_item *credit = receipt->credit;
    const bool first = credit != NULL && credit->chosen.other[0] == '\0';

    back->chosen = receipt->paid;
    back->chosen.other = credit != NULL ? credit->id : "";
    back->chosen.fee_minor = fee_of(back, receipt);
    back->candidates = 0;
    if (standing.count > 0) {
        reverse(all, back, &standing, reason);
    } else if (receipt->paid.count == 0 && first) {
        tl_item_end(back, TL_ITEM_ASIDE, "it takes back money that was never posted");
        tl_item_end(credit, TL_ITEM_ASIDE, tl_item_was_returned);
    } else {
        tl_item_end(back, TL_ITEM_RECORDED, "its payment is reversed already");
    }
    for (size_t i = 0; i < receipt->paid.count; i++)
        tl_inflows_reversed(all, &receipt->paid.share[i], back->line.booked_on, back);
    if (credit != NULL && standing.count > 0)
        credit->reversed = true;
    if (first) {
        credit->chosen.other = back->id;
        credit->returned_by = back;
        credit->dirty = true;
    }
}

static bool may_be_recorded(const struct tl_bank_items *all, const struct tl_bank_item *credit,
                            const struct tl_bank_item *back)
{
    const struct tl_places span =
        tl_items_credits(all, &credit->line, tl_bank_line_gross(&credit->line),
                         credit->line.booked_on - TL_LAG_DAYS, back->line.booked_on);

    for (size_t i = span.from; i < span.to && i - span.from < LOOK_MOST; i++)
        if (all->credit[i]->state == TL_ITEM_FOREIGN && !all->credit[i]->reversed)
            return true;
    return false;
}

/* Staff found no payment for a return, because the file with that payment had yet to load. */
static void reopen_early_return(struct tl_bank_items *all, struct tl_bank_item *back)
{
    const struct tl_bank_line *line = &back->line;
    struct tl_places span;

    if (back->state != TL_ITEM_ASIDE || line->kind != TL_LINE_RETURN || line->amount_minor >= 0 ||
        strcmp(back->chosen.reason, tl_item_no_customers) != 0)
        return;
    span = tl_items_credits(all, line, -tl_bank_line_gross(line), line->booked_on - TL_SOON_DAYS,
                            line->booked_on);
    for (size_t i = span.from; i < span.to; i++)
        if (all->credit[i]->seen && !all->credit[i]->stored) {
            back->decided_by = "";
            tl_item_end(back, TL_ITEM_WAITING, "");
        }
}

void tl_inflows_reopen(struct tl_bank_items *all)
{
    for (size_t i = 0; i < all->count; i++) {
        struct tl_bank_item *credit = all->item[i];
        struct tl_bank_item *back = credit->returned_by;

        reopen_early_return(all, all->item[i]);
        if (back == NULL || credit->state != TL_ITEM_ASIDE || back->state != TL_ITEM_ASIDE ||
            strcmp(credit->chosen.reason, tl_item_was_returned) != 0 ||
            back->decided_by[0] != '\0' || !may_be_recorded(all, credit, back))
            continue;
        credit->chosen.other = back->chosen.other = "";
        credit->returned_by = NULL;
        tl_item_end(credit, TL_ITEM_WAITING, "");
        tl_item_end(back, TL_ITEM_WAITING, "");
    }
}
