/* Notices a credit that a list has shown where its payment would not explain it: before the bank's
 * booking day, or on another row of the customer.  Both would lower the balance (ADR 44).
 *
 * A decrease holds each credit that it may be until a payment explains it or it is too old.  The
 * oldest is explained first, which leaves the newer ones for the credits that are still to come. */
#include "items.h"

#define DEBTS_MOST 1000u
#define FALLS_MOST 64u
/* The most decreases of one list that are tried in all combinations. */
#define COMBINED_MAX 10u

struct fall {
    const struct tl_bank_debt *debt;
    int32_t on;
    int64_t minor;
    bool own; /* the choice pays that debt */
    bool gone;
};

struct search {
    struct tl_bank_items *all;
    const struct tl_bank_item *item;
    const struct tl_choice *choice;
    int64_t minor;
    int32_t on;
    int32_t from_on;                 /* the oldest day that may have had this money */
    bool shown;                      /* lists from the booking day on have taken off each share */
    bool told;                       /* a person says that a list has shown it */
    const struct tl_choice *deposit; /* of which the choice is one check; or NULL */
    struct fall fall[FALLS_MOST];
    size_t falls;
};

static const struct tl_bank_debt *debt_of(const struct search *s, size_t share)
{
    return &s->all->debts.debt[s->choice->share[share].debt];
}

static bool is_own(const struct search *s, const struct tl_bank_debt *debt)
{
    const struct tl_choice *whole = s->deposit != NULL ? s->deposit : s->choice;

    for (size_t i = 0; i < whole->count; i++)
        if (&s->all->debts.debt[whole->share[i].debt] == debt)
            return true;
    return false;
}

/* ---- the decreases in doubt ---- */

static bool is_shown(const struct search *s)
{
    for (size_t i = 0; i < s->choice->count; i++)
        if (tl_bank_debt_fall(debt_of(s, i), s->on) < s->choice->share[i].minor)
            return false;
    return true;
}

static bool is_in_doubt(const struct search *s, const struct fall *fall)
{
    const struct tl_bank_debt *debt = fall->debt;
    const bool first = fall->on == debt->known_on && fall->on <= s->all->debts.first_list_on;

    if (fall->minor == 0 || fall->on < s->from_on || !tl_list_may_show(fall->on, s->on, s->told))
        return false;
    if (fall->own)
        return fall->on < s->on;
    /* Nobody is asked about each check, so one that no list showed must not take a later one's row.
     */
    if (s->deposit != NULL && fall->on > s->on + TL_LAG_DAYS &&
        fall->on > s->on + s->all->debts.shown_days)
        return false;
    /* A first list has all that ever came, and only a credit row tells when. */
    return !s->shown && !(first && (!debt->is_credit || debt->opened_on < s->from_on));
}

/* Credit that was applied is as old as its row, and no new money if a payment explains that. */
static bool is_old_credit(const struct search *s, const struct tl_bank_debt *debt, size_t place)
{
    const struct tl_bank_debt *source = tl_bank_fall_source(&s->all->debts, debt, place);

    return source != NULL && source->used.since_on < s->from_on;
}

/* If the choice pays the invoice's new number, which came with less, only the difference was paid.
 */
static int64_t paid_of(const struct search *s, const struct tl_bank_debt *old, size_t place)
{
    const int64_t minor = old->fall[place].minor;

    for (size_t i = 0; i < s->choice->count && old->fall[place].gone; i++) {
        const struct tl_bank_debt *debt = debt_of(s, i);

        if (debt != old && debt->opened_on == old->opened_on &&
            debt->known_on == old->fall[place].on &&
            minor - debt->billed_minor == s->choice->share[i].minor)
            return s->choice->share[i].minor;
    }
    return minor;
}

static void gather_from(struct search *s, const struct tl_bank_debt *debt, bool own)
{
    for (size_t i = TL_FALLS; i-- > 0 && s->falls < FALLS_MOST;) {
        const struct fall fall = {debt, debt->fall[i].on, paid_of(s, debt, i), own,
                                  debt->fall[i].gone};

        if (debt->currency == debt_of(s, 0)->currency && is_in_doubt(s, &fall) &&
            !is_old_credit(s, debt, i))
            s->fall[s->falls++] = fall;
    }
}

/* Those of the choice's own debts come first, and each debt's oldest. */
static void gather(struct search *s)
{
    const struct tl_bank_debts *d = &s->all->debts;
    const struct tl_payer payer = {debt_of(s, 0)->party, debt_of(s, 0)->called};

    for (size_t i = 0; i < s->choice->count; i++)
        gather_from(s, debt_of(s, i), true);
    for (size_t i = 0; d->last_list_on != TL_DATE_NONE && d->party[payer.party].live > i &&
                       d->party[payer.party].live <= DEBTS_MOST;
         i++) {
        const struct tl_bank_debt *debt = tl_bank_party_debt(d, payer.party, i);

        if (debt->fall[0].on >= s->from_on && !is_own(s, debt) && tl_payer_has(&payer, debt))
            gather_from(s, debt, false);
    }
}

/* ---- those that fit ---- */

static struct tl_choice choice_of_list(const struct search *s, size_t shares, int32_t list_on)
{
    char text[80];
    struct tl_choice choice;

    TL_FORMAT(text, "the list of %s shows it; the balance stays", TL_DATE(list_on));
    choice = tl_choice_new(s->all, shares, tl_texts_keep(&s->all->debts.pool, tl_bytes_str(text)),
                           s->choice->named);
    choice.listed_on = list_on;
    return choice;
}

/* `set` has a bit for each part. */
static bool adds_up(const struct search *s, const struct fall *const part[], size_t parts,
                    uint64_t set)
{
    int64_t left = s->minor;

    for (size_t i = 0; i < parts && left >= 0; i++)
        left -= (set >> i & 1u) != 0 ? part[i]->minor : 0;
    return left == 0;
}

/* Some of the first parts, or the first so many; or 0. */
static uint64_t set_of(const struct search *s, const struct fall *const part[], size_t parts)
{
    const size_t few = parts < COMBINED_MAX ? parts : COMBINED_MAX;

    for (uint64_t set = 1; set < UINT64_C(1) << few; set++)
        if (adds_up(s, part, few, set))
            return set;
    for (size_t count = few + 1u; count <= parts; count++)
        if (adds_up(s, part, count, UINT64_MAX))
            return UINT64_MAX >> (64u - count);
    return 0;
}

/* One payment is entered at once, so one list has all of its parts. */
static bool fits_list(const struct search *s, int32_t list_on, struct tl_choice *out)
{
    const struct fall *part[FALLS_MOST];
    size_t parts = 0;
    uint64_t set;

    for (int equal = 1; equal >= 0; equal--)
        for (size_t i = 0; i < s->falls; i++)
            if (s->fall[i].on == list_on && s->fall[i].minor <= s->minor &&
                (s->fall[i].minor == s->minor) == equal)
                part[parts++] = &s->fall[i];
    set = set_of(s, part, parts);
    if (set == 0)
        return false;
    *out = choice_of_list(s, parts, list_on);
    for (size_t i = 0; i < parts; i++)
        if ((set >> i & 1u) != 0)
            tl_choice_give(out, s->all, part[i]->debt, part[i]->minor);
    return true;
}

/* It makes up for a returned payment, and the two cancel out in a list that has both. */
static bool replaces_return(const struct search *s, size_t share)
{
    return debt_of(s, share)->back_minor == s->choice->share[share].minor;
}

/* The decrease may hold a discount or a second check too.  A closed invoice hides any excess. */
static bool holds(const struct search *s, const struct fall *fall, size_t share)
{
    const int64_t minor = s->choice->share[share].minor;

    return fall->debt == debt_of(s, share) && !replaces_return(s, share) &&
           (fall->gone || (fall->minor >= minor && (fall->on != fall->debt->known_on || s->told)));
}

static struct tl_choice same_shares_on(const struct search *s, int32_t list_on)
{
    struct tl_choice choice = choice_of_list(s, s->choice->count, list_on);

    for (size_t i = 0; i < s->choice->count; i++)
        tl_choice_give(&choice, s->all, debt_of(s, i), s->choice->share[i].minor);
    return choice;
}

static bool fits_within(const struct search *s, struct tl_choice *out)
{
    int32_t list_on = s->on;

    for (size_t share = 0; share < s->choice->count; share++) {
        size_t at = 0;

        while (at < s->falls && !holds(s, &s->fall[at], share))
            at++;
        if (at == s->falls)
            return false;
        list_on = s->fall[at].on < list_on ? s->fall[at].on : list_on;
    }
    *out = same_shares_on(s, list_on);
    return true;
}

static bool is_first_of_its_list(const struct search *s, size_t place)
{
    for (size_t i = 0; i < place; i++)
        if (s->fall[i].on == s->fall[place].on)
            return false;
    return true;
}

static bool has_debts(const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++)
        if (choice->share[i].debt == TL_NO_DEBT)
            return false;
    return choice->count > 0;
}

static bool has_same_shares(const struct tl_choice *a, const struct tl_choice *b)
{
    size_t same = 0;

    for (size_t i = 0; i < a->count; i++)
        for (size_t k = 0; k < b->count; k++)
            same += a->share[i].debt == b->share[k].debt && a->share[i].minor == b->share[k].minor;
    return same == a->count && same == b->count;
}

static struct search search_of(struct tl_bank_items *all, const struct tl_bank_item *item,
                               const struct tl_choice *choice, int32_t days)
{
    return (struct search){.all = all,
                           .item = item,
                           .choice = choice,
                           .minor = tl_choice_sum(choice),
                           .on = item->line.booked_on,
                           .from_on = item->line.booked_on - days};
}

/* The books have no invoice for a debt that was written off, so they list its money as unapplied.
 * The next list takes that row for the recovery (workspace/list_walk.c). */
static bool is_listed_recovery(const struct search *s, const struct tl_choice *listed)
{
    for (size_t i = 0; i < s->choice->count; i++)
        if (debt_of(s, i)->open_minor > 0 || debt_of(s, i)->lost_minor < s->choice->share[i].minor)
            return false;
    for (size_t i = 0; i < listed->count; i++)
        if (!tl_bank_debt_is_unapplied(&s->all->debts.debt[listed->share[i].debt]))
            return false;
    return true;
}

static enum tl_listed find_payment(struct search *s, struct tl_choice *out)
{
    s->shown = is_shown(s);
    gather(s);
    for (size_t i = 0; i < s->falls; i++) {
        if (!is_first_of_its_list(s, i) || !fits_list(s, s->fall[i].on, out))
            continue;
        if (is_listed_recovery(s, out)) {
            *out = same_shares_on(s, s->fall[i].on);
            return TL_LISTED_EITHER;
        }
        if (!s->shown)
            return TL_LISTED_EXACTLY;
        return has_same_shares(out, s->choice) ? TL_LISTED_EITHER : TL_LISTED_PERHAPS;
    }
    return !s->shown && fits_within(s, out) ? TL_LISTED_PERHAPS : TL_LISTED_NOWHERE;
}

/* ---- deposits ---- */

struct deposit {
    const struct search *whole;
    struct tl_choice choice; /* as the lists have it */
    size_t room;
    enum tl_listed found;
};

static void add_shares(struct deposit *d, const struct tl_choice *more)
{
    struct tl_bank_items *all = d->whole->all;

    if (d->choice.count + more->count > d->room) {
        const struct tl_share *old = d->choice.share;

        d->room = 2u * (d->choice.count + more->count);
        d->choice.share = tl_texts_room(&all->debts.pool, d->room * sizeof *old);
        for (size_t i = 0; i < d->choice.count; i++)
            d->choice.share[i] = old[i];
    }
    for (size_t i = 0; i < more->count; i++)
        tl_choice_give(&d->choice, all, &all->debts.debt[more->share[i].debt],
                       more->share[i].minor);
}

/* False: no list has shown it, and it was not added. */
static bool add_check(struct deposit *d, const struct tl_choice *check)
{
    const struct search *whole = d->whole;
    struct search s = search_of(whole->all, whole->item, check, whole->on - whole->from_on);
    struct tl_choice listed;
    enum tl_listed found;

    s.told = whole->told;
    s.deposit = whole->choice;
    found = find_payment(&s, &listed);
    if (found == TL_LISTED_NOWHERE)
        return false;
    add_shares(d, &listed);
    if (d->found == TL_LISTED_NOWHERE || listed.listed_on < d->choice.listed_on)
        d->choice.listed_on = listed.listed_on;
    if (d->found != TL_LISTED_PERHAPS)
        d->found = found == TL_LISTED_EITHER ? found : TL_LISTED_PERHAPS;
    return true;
}

/* A customer's shares may be one check, or one each. */
static void add_customer(struct deposit *d, const struct tl_choice *shares)
{
    if (shares->count > 1 && add_check(d, shares))
        return;
    for (size_t i = 0; i < shares->count; i++) {
        const struct tl_choice one = {.share = &shares->share[i], .count = 1};

        if (!add_check(d, &one))
            add_shares(d, &one);
    }
}

static size_t end_of_customer(const struct search *s, size_t from)
{
    size_t to = from + 1u;

    while (to < s->choice->count && debt_of(s, to)->party == debt_of(s, from)->party)
        to++;
    return to;
}

/* Its checks are booked one by one, so each is looked for by itself.  All get the day of the first
 * list that has one, which does the others no harm: a list need not show a payment at once. */
static enum tl_listed find_deposit(const struct search *s, struct tl_choice *out)
{
    struct deposit d = {.whole = s, .found = TL_LISTED_NOWHERE};

    for (size_t from = 0, to; from < s->choice->count; from = to) {
        to = end_of_customer(s, from);
        add_customer(&d, &(struct tl_choice){.share = &s->choice->share[from], .count = to - from});
    }
    if (d.found == TL_LISTED_NOWHERE)
        return d.found;
    *out = choice_of_list(s, 0, d.choice.listed_on);
    out->share = d.choice.share;
    out->count = d.choice.count;
    return d.found;
}

static enum tl_listed find(struct search *s, struct tl_choice *out)
{
    enum tl_listed found = TL_LISTED_NOWHERE;

    if (!has_debts(s->choice) || s->choice->listed_on != 0)
        return found;
    if (end_of_customer(s, 0) == s->choice->count)
        found = find_payment(s, out);
    return found == TL_LISTED_NOWHERE && s->choice->count > 1 ? find_deposit(s, out) : found;
}

enum tl_listed tl_listed_find(struct tl_bank_items *all, const struct tl_bank_item *item,
                              const struct tl_choice *choice, struct tl_choice *out)
{
    struct search s = search_of(all, item, choice, TL_LAG_DAYS);

    return find(&s, out);
}

/* Lists from the booking day on have taken off each share, or all that there was of it. */
static bool is_taken_off(const struct search *s)
{
    for (size_t i = 0; i < s->choice->count; i++) {
        const struct tl_bank_debt *debt = debt_of(s, i);
        const int64_t fall = tl_bank_debt_fall(debt, s->on);

        if (fall < s->choice->share[i].minor && !replaces_return(s, i) &&
            (fall == 0 || debt->open_minor > 0))
            return false;
    }
    return true;
}

bool tl_listed_find_told(struct tl_bank_items *all, const struct tl_bank_item *item,
                         const struct tl_choice *choice, struct tl_choice *out)
{
    struct search s = search_of(all, item, choice, TL_FAR_DAYS);

    s.told = true;
    if (tl_listed_find(all, item, choice, out) != TL_LISTED_NOWHERE)
        return true;
    *out = *choice;
    return (has_debts(choice) && is_taken_off(&s)) || find(&s, out) != TL_LISTED_NOWHERE;
}

const struct tl_bank_debt *tl_listed_absorber(const struct tl_bank_debts *d,
                                              const struct tl_share *share, int32_t on)
{
    const struct tl_bank_debt *debt = &d->debt[share->debt];
    const struct tl_bank_debt *found = NULL;
    int64_t free_minor = 0;

    for (size_t i = 0; i < TL_FALLS; i++) {
        const int64_t fall = tl_bank_debt_fall_at(debt, i, on);
        const struct tl_bank_debt *source = fall > 0 ? tl_bank_fall_source(d, debt, i) : NULL;

        if (source == NULL)
            free_minor += fall;
        else if (fall == share->minor)
            found = source;
    }
    return free_minor < share->minor ? found : NULL;
}

/* ---- the inbox ---- */

const struct tl_choice *tl_listed_offered(const struct tl_bank_item *item)
{
    for (size_t i = 0; i < item->candidates; i++)
        if (item->candidate[i].listed_on != 0)
            return &item->candidate[i];
    return NULL;
}

void tl_listed_offer(struct tl_bank_item *item, struct tl_choice listed)
{
    const size_t count = item->candidates;
    struct tl_choice other[TL_CANDIDATES];

    (void)memcpy(other, item->candidate, sizeof other);
    item->candidates = 0;
    tl_item_suggest(item, listed);
    /* A list from the booking day on needs no other date, so its choice may be here already. */
    if (listed.listed_on >= item->line.booked_on)
        listed.listed_on = 0;
    for (size_t i = 0; i < count; i++)
        if (!tl_choice_same(&other[i], &listed))
            tl_item_suggest(item, other[i]);
}

size_t tl_listed_recall(struct tl_bank_items *all, int32_t list_on)
{
    size_t count = 0;

    for (size_t i = all->count; i-- > 0 && all->item[i]->line.booked_on > list_on;) {
        struct tl_bank_item *item = all->item[i];
        struct search s = search_of(all, item, &item->chosen, TL_LAG_DAYS);
        struct tl_choice listed;

        s.from_on = s.from_on < list_on ? list_on : s.from_on;
        if (item->state != TL_ITEM_POSTED || item->line.amount_minor <= 0 || item->reversed ||
            item->chosen.other[0] != '\0' || strcmp(item->chosen.reason, tl_item_not_listed) == 0 ||
            find(&s, &listed) == TL_LISTED_NOWHERE || listed.listed_on != list_on)
            continue;
        tl_item_end(item, TL_ITEM_UNDOING, tl_item_maybe_listed);
        count++;
    }
    return count;
}
