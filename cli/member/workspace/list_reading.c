/* Turns the estimate of list_walk.c into figures, bounds and questions.
 *
 * The bounds rest on windows alone.  Whatever the estimate says of a movement whose window is open
 * may be the other way around. */
#include "list_walk.h"

#include "base/mem.h"

#include "tl/basics.h"

#include <stdlib.h>

static void ask(struct tl_reading_account *a, enum tl_books_ask kind, int64_t minor, int32_t on)
{
    if (a->ask[kind].minor == 0 || on < a->ask[kind].on)
        a->ask[kind].on = on;
    a->ask[kind].minor += llabs(minor);
}

static void lower(struct tl_reading *r, struct tl_reading_account *a, int64_t minor, int32_t on)
{
    r->down_minor += minor;
    r->doubt_on = on < r->doubt_on ? on : r->doubt_on;
    a->down_minor += minor;
    a->doubt_on = on < a->doubt_on ? on : a->doubt_on;
}

static void raise_by(struct tl_reading *r, struct tl_reading_account *a, int64_t minor)
{
    r->up_minor += minor;
    a->up_minor += minor;
}

/* Connected books need not ever have a payment that has come back. */
static bool awaits_id(const struct tl_walk *w, const struct tl_reading_move *m)
{
    return m->lacks_id && tl_walk_twin(w, m) == NULL;
}

static bool is_in_doubt(const struct tl_walk *w, const struct tl_reading_move *m)
{
    const int32_t list_on = w->in->list_on;

    if (m->kind >= TL_MOVE_REDUCTION || m->shown_by <= list_on)
        return false;
    if (!tl_move_is_pending(m))
        return (awaits_id(w, m) && !m->patient) || (!m->certain && m->until_on > list_on);
    if (m->missing && !m->patient)
        return true;
    return (!m->certain && m->from_on <= list_on) || tl_walk_unexplained(w, m) != 0;
}

/* Books that lack a payment lack its return too.  So a payment that they seem to have counts only
 * by its return's doubt.  And if they seem to lack both, having both would change nothing. */
static bool cancels_out(const struct tl_walk *w, const struct tl_reading_move *m)
{
    const struct tl_reading_move *twin = tl_walk_twin(w, m);

    return twin != NULL && (m->minor < 0 ? twin->in_doubt : tl_move_is_pending(twin));
}

static void move_bound(const struct tl_walk *w, const struct tl_reading_move *m)
{
    struct tl_reading *r = w->in;
    struct tl_reading_account *a = &r->account[m->account];
    const bool pending = tl_move_is_pending(m);
    const enum tl_books_ask kind = m->minor < 0 ? TL_ASK_PAYMENT : TL_ASK_RETURN;

    a->special = a->special || m->commission_minor != 0 || m->lacks_id ||
                 (m->from_on != m->on && m->on <= r->list_on);
    /* The books may have one day's money and lack the next one's, so each day is asked by itself.
     */
    if (m->missing && !m->patient && (a->ask[kind].minor == 0 || a->ask[kind].on == m->on))
        ask(a, kind, m->minor, m->on);
    if (m->in_doubt && pending == (m->minor < 0))
        raise_by(r, a, llabs(m->minor));
    else if (m->in_doubt && !cancels_out(w, m))
        lower(r, a, llabs(m->minor), m->on);
}

/* Until the bookkeeper's habit is known, the books may have credited a commission or not.  Gives
 * how much of that doubt exceeds the invoice. */
static int64_t commission_bound(const struct tl_walk *w, size_t place)
{
    struct tl_reading *r = w->in;
    struct tl_reading_account *a = &r->account[place];
    const struct tl_walk_account *walked = &w->account[place];

    if (walked->assumed_minor + a->kept_minor >= 0 || r->commission != TL_HABIT_UNKNOWN)
        return 0;
    if (walked->assumed_minor < 0)
        lower(r, a, -walked->assumed_minor, walked->collected_on);
    raise_by(r, a, -tl_lesser(a->kept_minor, 0));
    ask(a, TL_ASK_COMMISSION, walked->assumed_minor + a->kept_minor, walked->collected_on);
    return tl_greater(-walked->assumed_minor - tl_greater(a->figure_minor, 0), 0);
}

/* Gives the doubtful money that exceeds what the account owed, and so may cover other invoices. */
static int64_t account_bound(const struct tl_walk *w, size_t place)
{
    struct tl_reading *r = w->in;
    struct tl_reading_account *a = &r->account[place];
    const struct tl_walk_account *walked = &w->account[place];
    int64_t owed = 0;
    int64_t lacked = 0;
    int64_t spill;

    a->figure_minor = a->books_minor + a->shift_minor + a->kept_minor + walked->recovered_minor;
    for (struct tl_reading_move *m = r->move + walked->first; m < r->move + walked->end; m++) {
        m->in_doubt = is_in_doubt(w, m);
        m->missing = m->missing || (m->in_doubt && awaits_id(w, m) && m->until_on <= r->list_on);
    }
    for (size_t i = walked->first; i < walked->end; i++) {
        const struct tl_reading_move *m = &r->move[i];
        const bool pending = tl_move_is_pending(m);

        if (pending && m->kind != TL_MOVE_REDUCTION && m->kind != TL_MOVE_CHARGE)
            lacked += m->minor;
        move_bound(w, m);
        owed = m->in_doubt && !pending ? tl_greater(owed, w->move[i].owed_minor) : owed;
    }
    a->figure_minor += lacked;
    if (a->copy_minor != 0) {
        lower(r, a, a->copy_minor, a->copy_on);
        ask(a, TL_ASK_COPY, a->copy_minor, a->copy_on);
    }
    spill = commission_bound(w, place);
    return tl_greater(a->down_minor -
                          tl_greater(owed + tl_lesser(lacked, 0), tl_greater(a->figure_minor, 0)),
                      spill);
}

/* Until the bookkeeper's habit is known, a row that is taken for income may be the customer's
 * credit, and the other way around.  Gives how much more credit there may be. */
static int64_t income_bound(const struct tl_walk *w)
{
    struct tl_reading *r = w->in;

    for (size_t i = 0; i < w->incomes && r->income == TL_HABIT_UNKNOWN; i++) {
        const struct tl_walk_income *income = &w->income[i];

        for (struct tl_reading_account *row = r->account; row < r->account + r->accounts; row++) {
            const int64_t part = tl_within(-row->figure_minor, income->left_minor);

            if (part == 0 || !tl_walk_may_hold(row, income) ||
                row->opened_on < income->on - TL_WALK_EARLY_DAYS)
                continue;
            raise_by(r, row, part);
            ask(&r->account[income->account], TL_ASK_INCOME, part, income->on);
        }
    }
    if (w->income_minor > 0)
        r->account[w->income_account].income_minor = w->income_minor;
    if (w->income_minor == 0 || r->income != TL_HABIT_UNKNOWN)
        return 0;
    lower(r, &r->account[w->income_account], w->income_minor, w->income_on);
    ask(&r->account[w->income_account], TL_ASK_INCOME, w->income_minor, w->income_on);
    return w->income_minor;
}

/* The books have no invoice for a write-off, so they list its recovery as credit before we know.
 * Staff are asked about a row that has just its amount, unless another route has placed that. */
static void recovery_bound(const struct tl_walk *w, size_t place)
{
    struct tl_reading *r = w->in;
    int32_t lost_on = TL_READING_NEVER;
    int64_t lost = 0;

    for (size_t i = w->account[place].first; i < w->account[place].end; i++)
        if (r->move[i].kind == TL_MOVE_LOSS || r->move[i].kind == TL_MOVE_RECOVERY) {
            lost -= r->move[i].minor;
            lost_on = r->move[i].on < lost_on ? r->move[i].on : lost_on;
        }
    for (size_t i = 0; i < r->accounts && lost > 0 && r->account[place].books_minor == 0; i++) {
        struct tl_reading_account *row = &r->account[i];
        const int64_t part = row->is_credit && !row->is_memo && row->opened_on >= lost_on
                                 ? tl_within(-row->books_minor - row->shift_minor, lost)
                                 : 0;

        if (part > 0 && !row->is_placed && row->figure_minor == -part &&
            (part == lost || part == r->account[place].billed_minor))
            ask(&r->account[place], TL_ASK_RECOVERY, part, row->opened_on);
        raise_by(r, row, part);
        lost -= part;
    }
}

/* The payment that settled such a debt may have come back. */
static void ended_bound(const struct tl_walk *w)
{
    for (const struct tl_walk_change *c = w->change; c < w->change + w->changes; c++) {
        struct tl_reading_account *a = &w->in->account[c->account];

        if (!a->ended || a->books_minor <= 0 || c->minor <= 0 || c->excess)
            continue;
        raise_by(w->in, a, a->ask[TL_ASK_ENDED].minor == 0 ? a->books_minor : 0);
        ask(a, TL_ASK_ENDED, c->minor, c->on);
    }
}

/* Books may cancel an invoice by a memo, and leave both open.  The memo may predate our void. */
static void void_find(struct tl_reading *r, struct tl_reading_account *a)
{
    for (struct tl_reading_account *memo = r->account; memo < r->account + r->accounts; memo++) {
        const int64_t credit = memo->books_minor + memo->shift_minor;

        if (a->shift_minor == 0 && memo->is_memo &&
            (credit == -a->books_minor || credit == a->left_minor - a->books_minor)) {
            a->shift_minor = credit;
            memo->shift_minor -= credit;
            memo->special = true;
        }
    }
}

void tl_reading_work_out(struct tl_reading *reading)
{
    struct tl_walk w;
    int64_t *spill = tl_mem_new(reading->accounts + 1u, sizeof *spill);
    int64_t spilled = 0;
    int64_t credit = 0;

    reading->down_minor = reading->up_minor = 0;
    reading->doubt_on = TL_READING_NEVER;
    tl_walk_lists(&w, reading);
    for (size_t i = 0; i < reading->accounts; i++)
        if (reading->account[i].voided && reading->account[i].books_minor > 0)
            void_find(reading, &reading->account[i]);
    for (size_t i = 0; i < reading->accounts; i++)
        spilled += spill[i] = account_bound(&w, i);
    for (size_t i = 0; i < reading->accounts; i++)
        credit -= tl_lesser(reading->account[i].figure_minor, 0);
    /* Credit that covers a doubtful balance may be left over for the others. */
    for (size_t i = 0; i < reading->accounts; i++) {
        const struct tl_reading_account *a = &reading->account[i];
        const int64_t freed = tl_within(tl_lesser(a->down_minor, a->figure_minor), credit);

        spill[i] += freed;
        spilled += freed;
    }
    spilled += income_bound(&w);
    ended_bound(&w);
    for (size_t i = 0; i < reading->accounts; i++)
        recovery_bound(&w, i);
    for (size_t i = 0; i < reading->accounts; i++) {
        struct tl_reading_account *a = &reading->account[i];

        if (spilled == spill[i] || a->is_credit)
            continue;
        a->down_minor += spilled - spill[i];
        a->doubt_on = reading->doubt_on;
    }
    tl_mem_free(spill);
    tl_mem_free(w.account);
    tl_mem_free(w.move);
    tl_mem_free(w.change);
    tl_mem_free(w.income);
}
