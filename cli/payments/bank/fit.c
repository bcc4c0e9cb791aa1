/* Finds which of a customer's debts an amount pays. */
#include "items.h"

#include "workspace/payment_sums.h"

/* Any set among so many debts is tried.  Among more, the most debts that a set takes or leaves out,
 * and the most sets. */
#define ALL_SETS  11u
#define SET_MAX   4u
#define SETS_MOST 2600u
/* A set is no accident if the debts' sums can have this many times more values than there are sets
 * like it. */
#define CHANCE 200

/* What a payer may take a debt's amount to be. */
enum view { WHOLE, OPEN, FALLEN, LISTED, PAST_DUE, PART, VIEWS };

static int64_t value_of(const struct tl_bank_debt *debt, enum view view, int32_t on)
{
    const int64_t fall = tl_bank_debt_fall(debt, on);
    const int64_t open = debt->open_minor;

    switch (view) {
    case OPEN:
        return open > 0 ? open : fall;
    case FALLEN:
        return fall > 0 ? fall : open;
    case LISTED:
        return (open > debt->own_minor ? open - debt->own_minor : 0) + fall;
    case PAST_DUE:
        return debt->past_due_minor;
    case PART:
        return debt->part_minor < open ? debt->part_minor : open;
    case WHOLE:
    case VIEWS:
        break;
    }
    return open + fall;
}

int64_t tl_fit_whole(const struct tl_bank_debt *debt, int32_t on)
{
    return value_of(debt, WHOLE, on);
}

int64_t tl_fit_billed(const struct tl_bank_debt *debt, int32_t on)
{
    return value_of(debt, LISTED, on);
}

bool tl_fit_is_discounted(int64_t billed, int64_t paid)
{
    const int64_t off = billed - paid;

    return paid % 100 != 0 && off > 0 && billed <= TL_AMOUNT_MAX &&
           (off == billed / 100 || off == (billed + 99) / 100 || off == billed / 50 ||
            off == (billed + 49) / 50);
}

static bool fits_one(const struct tl_bank_debt *debt, int64_t minor, int32_t on)
{
    bool fits = false;

    for (int view = WHOLE; view < VIEWS; view++)
        fits = fits || value_of(debt, (enum view)view, on) == minor;
    for (size_t i = 0; i < TL_FALLS; i++)
        fits = fits || tl_bank_debt_fall_at(debt, i, on) == minor;
    return fits;
}

static struct tl_choice first_ones(const struct tl_fit *fit, size_t count, enum view view)
{
    struct tl_choice choice = tl_choice_new(fit->all, count, fit->reason, true);

    for (size_t i = 0; i < count; i++)
        tl_choice_give(&choice, fit->all, fit->debt[i], value_of(fit->debt[i], view, fit->on));
    return choice;
}

static struct tl_choice only(const struct tl_fit *fit, const struct tl_bank_debt *debt)
{
    struct tl_choice choice = tl_choice_new(fit->all, 1, fit->reason, true);

    tl_choice_give(&choice, fit->all, debt, fit->minor);
    return choice;
}

bool tl_fit_all(const struct tl_fit *fit, struct tl_choice *out)
{
    if (fit->count == 1 && fits_one(fit->debt[0], fit->minor, fit->on)) {
        *out = only(fit, fit->debt[0]);
        return true;
    }
    for (int view = WHOLE; view < VIEWS; view++) {
        int64_t sum = 0;

        for (size_t i = 0; i < fit->count && sum <= fit->minor; i++)
            sum += value_of(fit->debt[i], (enum view)view, fit->on);
        if (sum == fit->minor) {
            *out = first_ones(fit, fit->count, (enum view)view);
            return true;
        }
    }
    return false;
}

/* ---- sets ---- */

struct search {
    const struct tl_fit *fit;
    struct tl_choice *found;
    size_t count;
    size_t most; /* debts in a set */
    enum view view;
    bool left_out; /* the set is of the debts that are not paid */
    size_t at[ALL_SETS];
    int64_t minor[ALL_SETS];
};

/* Lists that are complete through the day have shown the payment, if it was for their debt. */
static bool is_shown(const struct tl_fit *fit, const struct tl_choice *choice)
{
    const struct tl_bank_debts *d = &fit->all->debts;

    for (size_t i = 0; i < choice->count && tl_bank_lists_cover(d, fit->on); i++) {
        const struct tl_bank_debt *debt = &d->debt[choice->share[i].debt];

        if (debt->listed &&
            tl_bank_debt_fall(debt, fit->on) + debt->back_minor < choice->share[i].minor)
            return false;
    }
    return true;
}

static void keep(struct search *s, struct tl_choice choice)
{
    for (size_t i = 0; i < s->count; i++)
        if (tl_choice_same(&s->found[i], &choice))
            return;
    if (s->count < TL_CANDIDATES && is_shown(s->fit, &choice))
        s->found[s->count++] = choice;
}

/* Only the debts in multiples of `unit` count. */
static bool is_crowded(const struct search *s, size_t taken, int64_t unit)
{
    int64_t debts = 0;
    int64_t total = 0;
    int64_t divisor = 0;
    int64_t like = 1;
    int64_t sets = 0;

    for (size_t i = 0; i < s->fit->count && total <= TL_AMOUNT_MAX; i++) {
        const int64_t value = value_of(s->fit->debt[i], s->view, s->fit->on);

        if (value == 0 || value % unit != 0)
            continue;
        debts++;
        total += value;
        divisor = tl_common_divisor(divisor, value);
    }
    for (int64_t k = 0;
         k < (int64_t)taken && k < debts - (int64_t)taken && k < (int64_t)ALL_SETS / 2; k++) {
        like = like * (debts - k) / (k + 1);
        sets += like;
    }
    return sets > 0 && sets >= (total / divisor + CHANCE - 1) / CHANCE;
}

static void keep_set(struct search *s, size_t size)
{
    const struct tl_fit *fit = s->fit;
    struct tl_choice choice =
        tl_choice_new(fit->all, s->left_out ? fit->count : size, fit->reason, true);
    bool round = true;

    for (size_t i = 0, k = 0; i < fit->count; i++) {
        const bool in_set = k < size && s->at[k] == i;

        if (in_set != s->left_out)
            tl_choice_give(&choice, fit->all, fit->debt[i],
                           in_set ? s->minor[k] : value_of(fit->debt[i], s->view, fit->on));
        k += in_set;
    }
    for (size_t i = 0; i < choice.count; i++)
        round = round && choice.share[i].minor % 100 == 0;
    /* One invoice with cents must not hide how many sums the others make. */
    choice.by_chance =
        is_crowded(s, choice.count, 1) || (round && is_crowded(s, choice.count, 100));
    keep(s, choice);
}

/* It recurses at most s->most deep. */
static void extend(struct search *s, size_t size, int64_t left) /* NOLINT(misc-no-recursion) */
{
    const struct tl_fit *fit = s->fit;

    for (size_t i = size > 0 ? s->at[size - 1u] + 1u : 0; i < fit->count; i++) {
        const int64_t whole = value_of(fit->debt[i], s->view, fit->on);
        const int64_t fall = tl_bank_debt_fall(fit->debt[i], fit->on);
        const int64_t values[] = {whole, whole - fall, fall};
        const size_t ways = whole > fall && fall > 0 && !s->left_out ? 3u : 1u;

        for (size_t k = 0; k < ways && s->count < TL_CANDIDATES; k++) {
            s->at[size] = i;
            s->minor[size] = values[k];
            if (values[k] == left)
                keep_set(s, size + 1u);
            else if (values[k] > 0 && values[k] < left && size + 1u < s->most)
                extend(s, size + 1u, left - values[k]);
        }
    }
}

/* A payer pays all invoices of a set as billed, or all with our fees. */
static void sets_in(struct search *s, enum view view)
{
    int64_t total = 0;
    bool differs = view == WHOLE;

    for (size_t i = 0; i < s->fit->count && total <= TL_AMOUNT_MAX; i++) {
        total += value_of(s->fit->debt[i], view, s->fit->on);
        differs = differs || s->fit->debt[i]->own_minor > 0;
    }
    s->view = view;
    s->left_out = false;
    if (differs)
        extend(s, 0, s->fit->minor);
    s->left_out = true;
    if (differs && total > s->fit->minor && total <= TL_AMOUNT_MAX)
        extend(s, 0, total - s->fit->minor);
}

static size_t largest_set(size_t debts)
{
    size_t sets = debts;
    size_t size = 1;

    if (debts <= ALL_SETS)
        return ALL_SETS / 2u;
    while (size < SET_MAX && sets * (debts - size) / (size + 1u) <= SETS_MOST) {
        sets = sets * (debts - size) / (size + 1u);
        size++;
    }
    return size;
}

static void oldest_ones(struct search *s, enum view view)
{
    const struct tl_fit *fit = s->fit;
    int64_t sum = 0;
    size_t count = 0;

    while (count < fit->count && sum < fit->minor)
        sum += value_of(fit->debt[count++], view, fit->on);
    if (sum == fit->minor)
        keep(s, first_ones(fit, count, view));
}

size_t tl_fit_sets(const struct tl_fit *fit, struct tl_choice out[TL_CANDIDATES])
{
    struct search s = {.fit = fit, .found = out, .most = largest_set(fit->count)};

    for (size_t i = 0; i < fit->count && s.count < TL_CANDIDATES; i++)
        if (fits_one(fit->debt[i], fit->minor, fit->on))
            keep(&s, only(fit, fit->debt[i]));
    for (int view = WHOLE; view < VIEWS; view++)
        oldest_ones(&s, (enum view)view);
    sets_in(&s, WHOLE);
    sets_in(&s, LISTED);
    for (size_t i = 0; i < fit->count && fit->discounts; i++)
        if (!fit->debt[i]->consumer &&
            tl_fit_is_discounted(tl_fit_billed(fit->debt[i], fit->on), fit->minor))
            keep(&s, only(fit, fit->debt[i]));
    return s.count;
}

/* ---- any amount ---- */

struct fit_spread {
    const struct tl_fit *fit;
    struct tl_choice choice;
    int64_t left;
};

/* Raises the debt's share toward `most`. */
static void give(struct fit_spread *s, const struct tl_bank_debt *debt, int64_t most)
{
    const struct tl_bank_items *all = s->fit->all;

    for (size_t i = 0; i < s->choice.count && s->left > 0; i++)
        if (&all->debts.debt[s->choice.share[i].debt] == debt)
            most -= s->choice.share[i].minor;
    most = most < s->left ? most : s->left;
    if (most > 0) {
        tl_choice_give(&s->choice, all, debt, most);
        s->left -= most;
    }
}

struct tl_choice tl_fit_spread(const struct tl_fit *fit, const struct tl_bank_debt *first)
{
    struct fit_spread s = {fit, tl_choice_new(fit->all, fit->count + 1u, fit->reason, true),
                           fit->minor};
    int64_t fallen = 0;
    bool shown;

    for (size_t i = 0; i < fit->count; i++)
        fallen += tl_bank_debt_fall(fit->debt[i], fit->on);
    shown = fallen == fit->minor || tl_payment_is_fee(fallen, fit->minor) ||
            tl_bank_lists_cover(&fit->all->debts, fit->on);
    if (first != NULL && !first->in_plan)
        give(&s, first, tl_fit_whole(first, fit->on));
    for (size_t i = 0; i < fit->count && shown; i++)
        give(&s, fit->debt[i], tl_bank_debt_fall(fit->debt[i], fit->on));
    /* To pay off the oldest debt of a plan first would break the plan on the others. */
    for (size_t i = 0; i < fit->count; i++)
        if (fit->debt[i]->in_plan && !fit->debt[i]->disputed)
            give(&s, fit->debt[i], value_of(fit->debt[i], PART, fit->on));
    for (size_t i = 0; i < fit->count; i++)
        if (!fit->debt[i]->disputed || fit->debt[i] == first)
            give(&s, fit->debt[i],
                 shown ? tl_fit_whole(fit->debt[i], fit->on) : fit->debt[i]->open_minor);
    if (first == NULL && s.choice.count > 0)
        first = &fit->all->debts.debt[s.choice.share[s.choice.count - 1u].debt];
    if (first != NULL)
        tl_choice_give(&s.choice, fit->all, first, s.left);
    return s.choice;
}
