/* Estimates which movements each of a payer's lists shows (ADR 198).
 *
 * Each row takes its own movements by the best fit of ADR 44.  What is then left over on one row
 * may be a movement of another.  All of the payer's credit counts as one pool, so it does not
 * matter for the total in which row the books keep it. */
#include "list_walk.h"

#include "base/mem.h"

#include "tl/basics.h"

#include <stdlib.h>

#define RISE_WEIGHT 4  /* as in ADR 44 */
#define CHOICES_MAX 10 /* older movements of one account count as one */
#define NEAR_DAYS   3  /* between a row's date and its payment's */
#define FAR_DAYS    45 /* the same, if the amounts are equal */

static bool is_open(const struct tl_walk *w, const struct tl_reading_move *m)
{
    return tl_move_is_pending(m) && m->kind < TL_MOVE_CHARGE && m->from_on <= w->on;
}

static bool may_be_early(const struct tl_walk *w, const struct tl_reading_move *m)
{
    return tl_move_is_pending(m) && m->early_on <= w->on && m->from_on > w->on && m->minor < 0 &&
           m->recorded < w->recorded;
}

static bool is_forced(const struct tl_walk *w, const struct tl_reading_move *m)
{
    return tl_move_is_pending(m) && m->kind < TL_MOVE_CHARGE && m->shown_by <= w->on;
}

static void change_add(struct tl_walk *w, size_t account, int64_t minor, bool excess)
{
    if (minor != 0)
        TL_APPEND(w->change, w->changes, w->change_cap,
                  (struct tl_walk_change){account, w->on, minor, excess && minor > 0});
}

/* ---- showing a movement ---- */

/* Marks it, and gives the amount by which it moves a row.  An agency's commission stays apart. */
static int64_t show(struct tl_walk *w, struct tl_reading_move *m, int64_t owed_before)
{
    m->shown_on = w->on;
    m->missing = false;
    w->move[m - w->in->move].owed_minor = owed_before;
    w->in->account[m->account].kept_minor += m->commission_minor;
    if (m->commission_minor != 0)
        w->account[m->account].collected_on = m->on;
    return m->minor - m->commission_minor;
}

static void commission_credit(struct tl_walk *w, size_t account, int64_t minor)
{
    w->in->account[account].kept_minor -= minor;
    w->account[account].assumed_minor += minor;
}

/* Gives what is left of a change once the ledger's own charges have explained it.  If `paid` has
 * paid them, the books may keep that money in a row of credit. */
static int64_t absorb(struct tl_walk *w, size_t account, int64_t rest,
                      const struct tl_reading_move *paid)
{
    struct tl_walk_account *a = &w->account[account];
    const int64_t recovered = part_of(rest, a->recovered_minor);
    const int64_t charges = part_of(rest - recovered, a->charges_minor);

    a->recovered_minor -= recovered;
    a->charges_minor -= charges;
    if (paid != NULL && recovered + charges > 0)
        TL_APPEND(w->income, w->incomes, w->income_cap,
                  (struct tl_walk_income){account, paid->on, -paid->minor, recovered + charges, 0});
    return rest - recovered - charges;
}

/* Shows a movement that its own row does not.  A refund uses up the credit that it was paid from,
 * whichever row the books have taken it off. */
static int64_t show_apart(struct tl_walk *w, struct tl_reading_move *m, bool gross)
{
    struct tl_reading_account *a = &w->in->account[m->account];
    int64_t rest = -show(w, m, a->books_minor);
    const int64_t credit =
        part_of(rest, a->is_credit ? a->books_minor + a->shift_minor : a->shift_minor);

    if (gross) {
        commission_credit(w, m->account, m->commission_minor);
        rest -= m->commission_minor;
    }
    a->special = true;
    a->shift_minor -= rest < 0 ? credit : 0;
    return rest < 0 ? rest - credit : rest;
}

/* ---- one row and its own movements ---- */

struct row_fit {
    uint32_t set;
    int members;
    int64_t commission_minor; /* that the row shows as credited */
    int64_t own_minor;
    int64_t misfit;
    int needless; /* movements that cancel out or had a place, and an unusual commission */
    int late; /* payments that it leaves out, though this list is the first that should have them */
    int early; /* refunds and returns that it takes before their windows have ended */
    bool unlikely;
    bool pooled; /* the excess is in this list's new credit */
    bool exact;  /* and is all of one row */
};

struct row_fitter {
    struct tl_walk *w;
    size_t account;
    int64_t change_minor;
    size_t choices;
    int64_t minor[CHOICES_MAX];
    int64_t commission_minor[CHOICES_MAX];
    bool recalled[CHOICES_MAX];
    bool due[CHOICES_MAX];  /* its window has ended */
    bool ends[CHOICES_MAX]; /* it is a payment whose window ends with this list */
    size_t surplus;         /* of the oldest movements, which share the first choice */
};

static void fit_pool(const struct tl_walk *w, struct row_fit *fit, int64_t excess)
{
    int64_t fallen = 0;

    for (const struct tl_walk_change *c = w->change + w->today; c < w->change + w->changes; c++)
        if (w->in->account[c->account].is_credit && c->minor < 0) {
            fallen -= c->minor;
            fit->exact = fit->exact || c->minor == -excess;
        }
    fit->pooled = excess <= fallen;
}

/* Books that credit only the remittance enter the commission later, as a fall by just that amount
 * or with the invoice's end. */
static int64_t commission_shown(const struct row_fitter *f, int64_t rest, int64_t fresh)
{
    const struct tl_reading_account *a = &f->w->in->account[f->account];

    if (f->change_minor < 0 && is_gone(a) && f->w->in->commission != TL_HABIT_NO)
        return a->kept_minor + fresh;
    if (f->change_minor < 0 && (is_gone(a) || rest == a->kept_minor + fresh))
        return part_of(rest, a->kept_minor + fresh);
    return rest != 0 && f->w->in->commission != TL_HABIT_NO ? fresh : 0;
}

static struct row_fit fit_of(const struct row_fitter *f, uint32_t set)
{
    const struct tl_walk_account *a = &f->w->account[f->account];
    const bool gone = is_gone(&f->w->in->account[f->account]);
    struct row_fit fit = {.set = set};
    int64_t rest = f->change_minor;
    int64_t fresh = 0;
    bool payment_left = false;

    for (size_t i = 0; i < f->choices; i++) {
        const bool shown = (set >> i & 1u) != 0;

        rest -= shown ? f->minor[i] - f->commission_minor[i] : 0;
        fresh += shown ? f->commission_minor[i] : 0;
        fit.members += shown;
        fit.needless += shown && f->recalled[i];
        for (size_t k = 0; k < i && shown && !f->due[i]; k++)
            fit.needless += (set >> k & 1u) != 0 && f->minor[k] == -f->minor[i];
        fit.late += !shown && f->ends[i];
        fit.early += shown && !f->due[i] && f->minor[i] > 0;
        payment_left = payment_left || (!shown && f->minor[i] < 0);
    }
    fit.commission_minor = commission_shown(f, rest, fresh);
    fit.needless += fit.commission_minor != 0 && f->w->in->commission == TL_HABIT_NO;
    rest -= fit.commission_minor;
    fit.own_minor = part_of(rest, a->recovered_minor + a->charges_minor);
    rest -= fit.own_minor;
    if (gone && rest > 0)
        fit_pool(f->w, &fit, rest);
    fit.misfit = fit.pooled ? 0 : tl_greater(rest * RISE_WEIGHT, -rest);
    fit.unlikely = gone && rest < 0 && payment_left;
    return fit;
}

/* New credit likely holds an excess whose refund the list lacks, and payments only once due. */
static bool fits_better(const struct row_fit *a, const struct row_fit *b)
{
    if (a->unlikely != b->unlikely)
        return b->unlikely;
    if (a->misfit != b->misfit)
        return a->misfit < b->misfit;
    if (a->exact != b->exact)
        return a->exact;
    if ((a->pooled || b->pooled) && a->late != b->late)
        return a->late < b->late;
    if (a->pooled && b->pooled && a->early != b->early)
        return a->early < b->early;
    if (a->pooled != b->pooled)
        return a->members < b->members || (b->pooled && a->members == b->members);
    if (a->needless != b->needless)
        return a->needless < b->needless;
    if (llabs(a->own_minor) != llabs(b->own_minor))
        return llabs(a->own_minor) < llabs(b->own_minor);
    return a->members != b->members ? a->members > b->members : a->set < b->set;
}

/* Only an exact amount can stand for a payment whose id connected books have not given. */
static bool is_choice(const struct tl_walk *w, const struct tl_reading_move *m)
{
    return is_open(w, m) && !m->lacks_id;
}

static size_t choice_of(const struct row_fitter *f, size_t place)
{
    return place > f->surplus ? place - f->surplus : 0;
}

static struct row_fit best_fit(struct row_fitter *f)
{
    const struct tl_walk_account *a = &f->w->account[f->account];
    const struct tl_reading_move *move = f->w->in->move;
    struct row_fit best;
    size_t count = 0;

    for (size_t i = a->first; i < a->end; i++)
        count += is_choice(f->w, &move[i]);
    f->surplus = count > CHOICES_MAX ? count - CHOICES_MAX : 0;
    f->choices = count - f->surplus;
    count = 0;
    for (size_t i = a->first; i < a->end; i++)
        if (is_choice(f->w, &move[i])) {
            f->due[choice_of(f, count)] = move[i].until_on <= f->w->on;
            f->ends[choice_of(f, count)] = is_payment(&move[i]) && move[i].until_on == f->w->on;
            f->recalled[choice_of(f, count)] = f->w->move[i].recalled;
            f->minor[choice_of(f, count)] += move[i].minor;
            f->commission_minor[choice_of(f, count++)] += move[i].commission_minor;
        }
    best = fit_of(f, 0);
    for (uint32_t set = 1; set < 1u << f->choices; set++) {
        const struct row_fit other = fit_of(f, set);

        if (fits_better(&other, &best))
            best = other;
    }
    return best;
}

static bool is_early(const struct tl_walk *w, const struct tl_reading_move *m, int64_t rest)
{
    if (!may_be_early(w, m) || rest >= 0)
        return false;
    return (m->typed && rest % m->minor == 0) ||
           (is_gone(&w->in->account[m->account]) && (m->on > w->on || rest == m->minor));
}

/* Its own row has changed too, so that may be the better place for it. */
static void stray_recall(struct tl_walk *w, struct tl_reading_move *m)
{
    struct tl_walk_move *walked = &w->move[m - w->in->move];

    if (walked->strayed_to == 0)
        return;
    change_add(w, walked->strayed_to - 1u, m->minor, false);
    walked->strayed_to = 0;
    walked->recalled = true;
    m->shown_on = TL_READING_NEVER;
}

static void row_read(struct tl_walk *w, const struct tl_reading_row *row)
{
    struct tl_reading_account *a = &w->in->account[row->account];
    struct tl_reading_move *const first = w->in->move + w->account[row->account].first;
    struct tl_reading_move *const end = w->in->move + w->account[row->account].end;
    const int64_t before = a->books_minor;
    struct row_fitter f = {w, row->account, .change_minor = row->open_minor - before};
    const struct tl_reading_move *paid = NULL;
    size_t place = 0;

    if (f.change_minor == 0)
        return;
    a->books_minor = row->open_minor;
    w->recorded = tl_greater(w->recorded, row->recorded);
    for (struct tl_reading_move *m = first; m < end; m++)
        stray_recall(w, m);
    for (struct tl_reading_move *m = first; m < end; m++) {
        if (!is_forced(w, m))
            continue;
        f.change_minor -= show(w, m, before);
        a->special = true;
        paid = is_payment(m) ? m : paid;
    }
    const struct row_fit fit = best_fit(&f);
    int64_t rest = f.change_minor - fit.commission_minor;
    for (struct tl_reading_move *m = first; m < end; m++) {
        if (!is_choice(w, m) || (fit.set >> choice_of(&f, place++) & 1u) == 0)
            continue;
        rest -= show(w, m, before);
        paid = is_payment(m) ? m : paid;
    }
    commission_credit(w, row->account, fit.commission_minor);
    for (struct tl_reading_move *m = first; m < end; m++)
        if (is_early(w, m, rest)) {
            rest += show_apart(w, m, true);
            w->move[m - w->in->move].owed_minor = before;
        }
    rest = absorb(w, row->account, rest, paid);
    if (a->is_credit && a->shift_minor > 0)
        a->shift_minor = tl_within(tl_lesser(a->shift_minor - tl_greater(rest, 0), -a->books_minor),
                                   a->shift_minor);
    if (!row->explained || rest > 0)
        change_add(w, row->account, rest, is_gone(a));
}

/* ---- the pool of credit ---- */

/* Takes up to `minor` of a row's new credit away from that row.  Gives how much it took. */
static int64_t borrow(struct tl_walk *w, struct tl_walk_change *fall, int64_t minor)
{
    struct tl_reading_account *row = &w->in->account[fall->account];
    const int64_t part =
        row->is_credit
            ? tl_within(tl_lesser(-fall->minor, -row->books_minor - row->shift_minor), minor)
            : 0;

    fall->minor += part;
    row->shift_minor += part;
    row->special = row->special || part > 0;
    return part;
}

bool tl_walk_may_hold(const struct tl_reading_account *row, const struct tl_walk_income *income)
{
    return row->is_credit && !row->is_memo && abs(row->opened_on - income->on) <= FAR_DAYS;
}

/* A row that has the income's amount and date is tried first, and one with either of them next. */
static void income_find(struct tl_walk *w, struct tl_walk_income *income, int signs)
{
    for (size_t i = 0; i < w->changes && income->left_minor + income->guessed_minor > 0; i++) {
        struct tl_walk_change *c = &w->change[i];
        const struct tl_reading_account *row = &w->in->account[c->account];
        const bool equal = c->minor == -income->left_minor || c->minor == -income->paid_minor;
        const bool near = abs(row->opened_on - income->on) <= NEAR_DAYS;
        int64_t part;

        if (!tl_walk_may_hold(row, income) || equal + near < signs)
            continue;
        if (near && c->minor == -income->paid_minor) { /* this row is better than a guess */
            w->income_minor -= tl_lesser(income->guessed_minor, w->income_minor);
            income->left_minor += income->guessed_minor;
            income->guessed_minor = 0;
        }
        part = borrow(w, c, income->left_minor);
        income->left_minor -= part;
        income->guessed_minor += equal ? 0 : part;
        w->income_minor += part;
        w->income_account = part > 0 ? income->account : w->income_account;
        w->income_on = part > 0 ? income->on : w->income_on;
    }
}

static void excess_find(struct tl_walk *w, struct tl_walk_change *rise, bool equal)
{
    struct tl_reading_account *a = &w->in->account[rise->account];

    for (size_t i = w->today; i < w->changes && rise->excess && rise->minor > 0; i++) {
        const int64_t part = !equal || w->change[i].minor == -rise->minor
                                 ? borrow(w, &w->change[i], rise->minor)
                                 : 0;

        rise->minor -= part;
        a->shift_minor -= part;
        a->special = a->special || part > 0;
    }
}

static void pool_fill(struct tl_walk *w)
{
    for (size_t i = w->today; i < w->changes; i++)
        excess_find(w, &w->change[i], true);
    /* A refund on a debt that has ended was paid from credit, which the books may list only now. */
    for (const struct tl_reading_move *m = w->in->move; m < w->in->move + w->in->moves; m++) {
        const struct tl_reading_account *a = &w->in->account[m->account];

        if (a->ended && is_gone(a) && a->shift_minor == 0 && is_open(w, m) &&
            m->kind == TL_MOVE_CASH && m->name == 0)
            excess_find(w, &(struct tl_walk_change){m->account, w->on, m->minor, true}, true);
    }
    for (int signs = 2; signs >= (w->in->income == TL_HABIT_YES ? 2 : 1); signs--)
        for (size_t i = 0; i < w->incomes; i++)
            income_find(w, &w->income[i], signs);
    for (size_t i = w->today; i < w->changes; i++)
        excess_find(w, &w->change[i], false);
}

/* Credit that the books have used up without applying it was refunded, if such refunds fit it.
 * Gives how much of `lack` that is. */
static int64_t refunds_show(struct tl_walk *w, int64_t lack)
{
    int64_t risen = 0;
    int64_t used = 0;

    for (size_t i = w->today; i < w->changes; i++)
        risen +=
            w->in->account[w->change[i].account].is_credit ? tl_greater(w->change[i].minor, 0) : 0;
    for (struct tl_reading_move *m = w->in->move; m < w->in->move + w->in->moves; m++)
        if (is_open(w, m) && m->minor > 0 && used + m->minor <= tl_lesser(risen, lack) &&
            m->minor <= -w->in->account[m->account].shift_minor) {
            (void)show_apart(w, m, false);
            used += m->minor;
        }
    return used;
}

/* The books may take a refund off the row that has the income, which stays income all the same.
 * Other credit makes up for it, or else the refund's invoice.  Gives how much of `lack` that is. */
static int64_t income_restore(struct tl_walk *w, int64_t lack)
{
    struct tl_reading_account *refunded = NULL;
    int64_t left;

    for (size_t i = w->today; i < w->changes; i++)
        if (w->in->account[w->change[i].account].is_credit)
            lack -= tl_greater(w->change[i].minor, 0);
    for (const struct tl_reading_move *m = w->in->move; m < w->in->move + w->in->moves; m++)
        if (m->kind == TL_MOVE_CASH && m->minor > 0 && m->shown_on == w->on &&
            tl_walk_twin(w, m) == NULL && (refunded == NULL || refunded->is_credit))
            refunded = &w->in->account[m->account];
    if (refunded == NULL || lack <= 0)
        return 0;
    left = lack;
    for (size_t i = 0; i < w->in->accounts; i++)
        left -= borrow(w, &(struct tl_walk_change){i, .minor = -left}, left);
    refunded->shift_minor += refunded->is_credit ? 0 : left;
    return refunded->is_credit ? lack - left : lack;
}

/* The rows of credit give just what the other accounts and the income take.  Where the books have
 * used credit up, an invoice that fell has had its own applied.  Else it was paid out or applied to
 * another, unless it was just the income. */
static void pool_balance(struct tl_walk *w)
{
    struct tl_reading_account *const account = w->in->account;
    int64_t lack = w->income_minor;

    for (size_t i = 0; i < w->in->accounts; i++)
        lack -= account[i].shift_minor;
    lack -= lack > 0 ? refunds_show(w, lack) : 0;
    for (size_t i = w->today; i < w->changes && lack > 0; i++) {
        struct tl_reading_account *a = &account[w->change[i].account];
        const int64_t part = tl_within(tl_lesser(-w->change[i].minor, -a->shift_minor), lack);

        a->shift_minor += part;
        lack -= part;
    }
    for (size_t i = 0; i < w->in->accounts && lack != w->income_minor; i++) {
        const int64_t part = part_of(lack, -account[i].shift_minor);

        account[i].shift_minor += part;
        lack -= part;
    }
    w->income_minor -= lack - income_restore(w, lack);
}

/* ---- movements that the books have on another row ---- */

/* The books may put it on another invoice.  Anything else can only be left as credit. */
static bool may_stray(const struct tl_reading_move *m)
{
    return m->kind < TL_MOVE_LOSS && m->commission_minor == 0;
}

/* Once a list has lacked cash after its window, only staff can say that another row has it. */
static bool may_match(const struct tl_walk *w, const struct tl_reading_move *m,
                      const struct tl_walk_change *c)
{
    /* Without its id, connected books have never had a payment that came back. */
    if (m->lacks_id && tl_walk_twin(w, m) != NULL)
        return false;
    /* Applied credit leaves a row of credit and lowers an invoice.  It is never the new credit. */
    if (m->applied && w->in->account[c->account].is_credit != (m->minor > 0))
        return false;
    return c->minor != 0 && (c->minor < 0) == (m->minor < 0) &&
           (m->kind != TL_MOVE_CASH || m->until_on >= w->on || m->patient ||
            c->account == m->account) &&
           (may_stray(m) || w->in->account[c->account].is_credit);
}

/* With `whole`, the movement is all of that row's change and nothing else rests on it. */
static void stray_note(struct tl_walk *w, const struct tl_reading_move *m, size_t to, bool whole)
{
    if (whole && !w->in->account[to].is_credit)
        w->move[m - w->in->move].strayed_to = to + 1u;
    if (w->on == w->in->list_on && !w->move[m - w->in->move].recalled)
        w->in->account[m->account].booked_on = to;
}

/* Uses up the list's changes from `from` on for one movement. */
static void match(struct tl_walk *w, struct tl_reading_move *m, size_t from, bool gross)
{
    struct tl_reading_account *a = &w->in->account[m->account];
    const bool keeps = a->keeps || is_gone(a) || m->kind == TL_MOVE_REDUCTION;
    int64_t left = m->minor - (gross ? 0 : m->commission_minor);
    int64_t rest = show_apart(w, m, gross);
    const bool plain = rest == -m->minor && w->account[m->account].recovered_minor == 0;

    if (is_gone(a) && !a->ended && rest > 0 && w->in->account[w->change[from].account].is_credit) {
        change_add(w, m->account, absorb(w, m->account, rest, m), true);
        pool_fill(w);
        return;
    }
    for (size_t i = from; i < w->changes && left != 0; i++) {
        struct tl_walk_change *c = &w->change[i];
        const int64_t part = may_match(w, m, c) ? part_of(left, c->minor) : 0;
        const int64_t kept = keeps && part < 0 ? borrow(w, c, -part) : 0;

        c->minor -= part + kept;
        left -= part;
        rest -= kept;
        a->shift_minor -= kept;
        a->moved = a->moved || (part != -kept && a->books_minor == 0);
        if (part != 0 && c->account != m->account)
            stray_note(w, m, c->account, plain && part == m->minor);
    }
    (void)absorb(w, m->account, rest, w->account[m->account].recovered_minor > 0 ? m : NULL);
}

/* Some of the open movements that have one sign. */
struct selection {
    const struct tl_reading_move *like;
    enum selected { ALONE, SAME_DAY, UP_TO_DAY } which;
};

static bool is_selected(const struct tl_walk *w, struct selection s,
                        const struct tl_reading_move *m)
{
    if (s.which == ALONE || m == s.like)
        return m == s.like;
    return is_open(w, m) && may_stray(m) == may_stray(s.like) &&
           (m->minor < 0) == (s.like->minor < 0) &&
           (s.which == SAME_DAY ? m->on == s.like->on : m->on <= s.like->on);
}

/* The selection must add up to one of the list's changes, or to all of them. */
static void selection_match(struct tl_walk *w, struct selection s)
{
    const size_t from = s.which == ALONE ? (size_t)(s.like - w->in->move) : 0;
    const size_t end = s.which == ALONE ? from + 1u : w->in->moves;
    size_t found = TL_READING_NOWHERE;
    size_t first = TL_READING_NOWHERE;
    int64_t gross = 0;
    int64_t net = 0;
    int64_t all = 0;

    for (const struct tl_reading_move *m = w->in->move + from; m < w->in->move + end; m++)
        if (is_selected(w, s, m)) {
            gross += m->minor;
            net += m->minor - m->commission_minor;
        }
    gross = w->in->commission == TL_HABIT_NO ? net : gross;
    for (size_t i = w->changes; i-- > w->today;)
        if (may_match(w, s.like, &w->change[i])) {
            found = w->change[i].minor == gross || w->change[i].minor == net ? i : found;
            all += w->change[i].minor;
            first = i;
        }
    if (found != TL_READING_NOWHERE)
        all = w->change[found].minor;
    else if (all == gross)
        found = first;
    for (size_t i = from; i < end && found != TL_READING_NOWHERE; i++)
        if (is_selected(w, s, &w->in->move[i]))
            match(w, &w->in->move[i], found, all != net);
}

static void moves_match(struct tl_walk *w, bool rises)
{
    bool any = false;

    for (size_t i = w->today; i < w->changes; i++)
        any = any || (rises ? w->change[i].minor > 0 : w->change[i].minor < 0);
    for (enum selected which = ALONE; which <= UP_TO_DAY && any; which++)
        for (const struct tl_reading_move *m = w->in->move; m < w->in->move + w->in->moves; m++)
            if ((is_open(w, m) ||
                 (m->typed && may_be_early(w, m) && is_gone(&w->in->account[m->account]))) &&
                (m->minor > 0) == rises)
                selection_match(w, (struct selection){m, which});
}

/* The books have applied credit, or moved a payment, so neither change is new money. */
static void changes_cancel(struct tl_walk *w, bool equal)
{
    for (struct tl_walk_change *rise = w->change + w->today; rise < w->change + w->changes; rise++)
        for (size_t i = w->today; i < w->changes && rise->minor > 0; i++) {
            const int64_t part = tl_within(-w->change[i].minor, rise->minor);

            if (w->in->account[rise->account].ended ||
                (equal && w->change[i].minor != -rise->minor))
                continue;
            w->change[i].minor += part;
            rise->minor -= part;
        }
}

/* ---- the end of a window ---- */

static bool may_be(const struct tl_walk_change *c, const struct tl_reading_move *m)
{
    return c->account == m->account && c->on >= m->on - (m->minor > 0 ? TL_WALK_EARLY_DAYS : 0);
}

int64_t tl_walk_unexplained(const struct tl_walk *w, const struct tl_reading_move *m)
{
    int64_t left = m->minor;

    for (size_t i = 0; i < w->changes; i++)
        left -= may_be(&w->change[i], m) ? part_of(left, w->change[i].minor) : 0;
    return m->minor - left;
}

/* The books have no row on which such money could show. */
static bool is_invisible(const struct tl_walk *w, const struct tl_reading_move *m)
{
    const struct tl_walk_account *a = &w->account[m->account];

    if (w->in->account[m->account].books_minor != 0)
        return false;
    return part_of(-m->minor, a->recovered_minor + a->charges_minor) == -m->minor ||
           (!w->in->with_credits && m->until_on <= w->on &&
            (m->minor < 0 || tl_walk_twin(w, m) == NULL));
}

static void lapse(struct tl_walk *w, struct tl_reading_move *m)
{
    int64_t rest = absorb(w, m->account, show_apart(w, m, false), is_payment(m) ? m : NULL);

    for (size_t i = 0; i < w->changes; i++) {
        const int64_t part = may_be(&w->change[i], m) ? part_of(-rest, w->change[i].minor) : 0;

        w->change[i].minor -= part;
        rest += part;
    }
    if (m->kind == TL_MOVE_ENTRY && m->shown_by > w->on)
        w->in->account[m->account].lapsed_minor -= rest;
    if (rest > 0 && is_gone(&w->in->account[m->account]))
        change_add(w, m->account, rest, true);
}

/* Cash of the opposite amount that no list has shown either; or NULL.  The two leave the row as it
 * is, like a payment and its return, or a return and the check that replaces it. */
static struct tl_reading_move *opposite_of(const struct tl_walk *w, const struct tl_reading_move *m)
{
    struct tl_reading_move *found = NULL;

    for (size_t i = w->account[m->account].first; i < w->account[m->account].end; i++) {
        struct tl_reading_move *other = &w->in->move[i];

        if (other->kind == TL_MOVE_CASH && tl_move_is_pending(other) && other->minor == -m->minor &&
            (other->name == m->name || (found == NULL && other->from_on <= w->on)))
            found = other;
    }
    return found;
}

/* A list never overrules cash. */
static void cash_expire(struct tl_walk *w, struct tl_reading_move *m)
{
    struct tl_reading_move *opposite = opposite_of(w, m);

    if (opposite != NULL) {
        m->missing = opposite->missing = false;
        if (opposite->until_on <= w->on)
            m->shown_on = opposite->shown_on = w->on;
    } else if (m->from_on <= w->on && !m->lacks_id &&
               llabs(tl_walk_unexplained(w, m)) >= llabs(m->minor - m->commission_minor)) {
        lapse(w, m);
    } else {
        m->missing = true;
    }
    w->in->account[m->account].special = true;
}

/* The row has fallen by as much as an agency has yet to remit, so the remittance may have come
 * without being recorded. */
static bool looks_remitted(const struct tl_walk *w, const struct tl_reading_move *m)
{
    return m->early_on == m->on && m->from_on > w->on && m->minor < 0 &&
           tl_walk_unexplained(w, m) <= m->minor - m->commission_minor;
}

static void windows_end(struct tl_walk *w)
{
    for (struct tl_reading_move *m = w->in->move; m < w->in->move + w->in->moves; m++) {
        const bool cash = m->kind == TL_MOVE_CASH;
        const bool lapses =
            m->kind == TL_MOVE_ENTRY ||
            (m->kind == TL_MOVE_LOSS && w->in->account[m->account].books_minor <= 0);

        if (m->until_on <= w->on)
            w->move[m - w->in->move].strayed_to = 0;
        if (!tl_move_is_pending(m) || m->on > w->on)
            continue;
        if (is_forced(w, m) || (cash && is_invisible(w, m) && opposite_of(w, m) == NULL) ||
            (lapses && m->until_on <= w->on))
            lapse(w, m);
        else if (cash && m->until_on <= w->on)
            cash_expire(w, m);
        else
            m->missing = looks_remitted(w, m);
    }
}

/* ---- from list to list ---- */

static void charges_add(struct tl_walk *w)
{
    for (struct tl_reading_move *m = w->in->move; m < w->in->move + w->in->moves; m++)
        if (m->kind >= TL_MOVE_CHARGE && tl_move_is_pending(m) && m->on <= w->on) {
            struct tl_walk_account *a = &w->account[m->account];

            *(m->kind == TL_MOVE_CHARGE ? &a->charges_minor : &a->recovered_minor) += m->minor;
            m->shown_on = w->on;
        }
}

/* Credit comes first, since an invoice that is gone may have left its excess there. */
static void list_read(struct tl_walk *w, size_t from, size_t to)
{
    w->today = w->changes;
    w->recorded = 0;
    charges_add(w);
    for (int credit = 1; credit >= 0; credit--)
        for (size_t i = from; i < to; i++)
            if (w->in->account[w->in->row[i].account].is_credit == credit)
                row_read(w, &w->in->row[i]);
    if (w->changes > w->today) {
        pool_fill(w);
        moves_match(w, true);
        changes_cancel(w, true);
        moves_match(w, false);
        changes_cancel(w, false);
        moves_match(w, false);
    }
    windows_end(w);
    pool_fill(w);
    pool_balance(w);
}

void tl_walk_lists(struct tl_walk *w, struct tl_reading *reading)
{
    *w = (struct tl_walk){.in = reading,
                          .on = INT32_MIN,
                          .account = tl_mem_new(reading->accounts + 1u, sizeof *w->account),
                          .move = tl_mem_new(reading->moves + 1u, sizeof *w->move)};
    w->change = tl_mem_grow(NULL, &w->change_cap, 1, sizeof *w->change);
    for (struct tl_reading_account *a = reading->account; a < reading->account + reading->accounts;
         a++)
        *a = (struct tl_reading_account){a->billed_minor,
                                         a->opened_on,
                                         a->is_credit,
                                         a->is_memo,
                                         a->ended,
                                         a->keeps,
                                         a->voided,
                                         a->left_minor,
                                         a->copy_minor,
                                         a->copy_on,
                                         a->is_placed,
                                         .books_minor = a->billed_minor,
                                         .doubt_on = TL_READING_NEVER,
                                         .booked_on = TL_READING_NOWHERE};
    for (size_t i = reading->moves; i-- > 0;) {
        struct tl_walk_account *a = &w->account[reading->move[i].account];

        a->end = a->end != 0 ? a->end : i + 1u;
        a->first = i;
        reading->move[i].shown_on = TL_READING_NEVER;
        reading->move[i].missing = reading->move[i].in_doubt = false;
    }
    for (size_t from = 0, to = 0; from < reading->rows; from = to) {
        w->on = reading->row[from].on;
        while (to < reading->rows && reading->row[to].on == w->on)
            to++;
        list_read(w, from, to);
    }
    if (w->on < reading->list_on) {
        w->on = reading->list_on;
        list_read(w, 0, 0);
    }
}
