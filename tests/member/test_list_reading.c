/* The bounds hold for every history of two invoices and a few more events, whatever has arrived.
 *
 * The function sees only which lists and movements have arrived, so each set of them stands for all
 * the orders that lead to it.  The amounts collide on purpose, except an agency's commission. */
#include "workspace/list_reading.h"

#include "tl/basics.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

enum { EVENTS = 3, LAG = 2, LATE = LAG + 2, INVOICES = 2 };
enum { UNIT = 10, BILLED = 2 * UNIT, COMMISSION = 3 };
enum { ACCOUNTS = INVOICES + EVENTS, DAYS = EVENTS + LATE + 2 };

enum kind { CHECK, MISAPPLIED, MEMO, RETURN, REFUND, WRITE_OFF, RECOVERY, COLLECTION, KINDS };

/* Event i is on day i + 1.  What it leaves unapplied is the account INVOICES + i. */
struct event {
    enum kind kind;
    int invoice; /* that we have it on */
    int minor;
    int about; /* the check that is returned or refunded */
};

static struct {
    struct event event[EVENTS];
    int events;
    int booked_on[EVENTS];
    bool late;
    bool gross; /* the bookkeeper credits an agency's commission */
    int64_t row[DAYS][ACCOUNTS];
    size_t states;
    size_t reminded; /* states in which one invoice is asked for while the payer is in doubt */
} h;

/* ---- the truth ---- */

static int booked_invoice(const struct event *e)
{
    if (e->kind == RETURN || e->kind == REFUND)
        e = &h.event[e->about];
    return e->kind == MISAPPLIED ? 1 - e->invoice : e->invoice;
}

/* By the events in the set.  Below zero, the invoice was overpaid. */
static int64_t owed_on(int invoice, unsigned set)
{
    int64_t owed = BILLED;

    for (int i = 0; i < h.events; i++) {
        const struct event *e = &h.event[i];

        if ((set >> i & 1u) != 0 && booked_invoice(e) == invoice && e->kind != RECOVERY)
            owed += e->kind == RETURN || e->kind == REFUND ? e->minor : -e->minor;
    }
    return owed;
}

static bool has(enum kind kind, int invoice)
{
    for (int i = 0; i < h.events; i++)
        if (h.event[i].kind == kind && booked_invoice(&h.event[i]) == invoice)
            return true;
    return false;
}

static bool can_follow(struct event e)
{
    const int64_t owed = owed_on(booked_invoice(&e), ~0u);
    const struct event *paid = &h.event[e.about];

    if (e.kind != RETURN && e.kind != REFUND && e.about != 0)
        return false;
    if (has(WRITE_OFF, booked_invoice(&e)) || has(WRITE_OFF, e.invoice))
        return e.kind == RECOVERY && e.minor == UNIT && !has(RECOVERY, e.invoice);
    for (int i = 0; i < h.events && (e.kind == RETURN || e.kind == REFUND); i++)
        if ((h.event[i].kind == RETURN || h.event[i].kind == REFUND) && h.event[i].about == e.about)
            return false;
    switch ((int)e.kind) {
    case CHECK:
        return true;
    case MISAPPLIED:
    case MEMO:
        return e.minor <= BILLED;
    case RETURN:
        return e.about < h.events && paid->kind <= MISAPPLIED && paid->invoice == e.invoice &&
               paid->minor == e.minor && !has(REFUND, booked_invoice(&e));
    case REFUND:
        return e.about < h.events && paid->kind == CHECK && paid->invoice == e.invoice &&
               e.minor == -owed && !has(RETURN, e.invoice);
    case WRITE_OFF:
        return e.minor == owed && !has(COLLECTION, e.invoice) && !has(MISAPPLIED, 1 - e.invoice);
    case COLLECTION:
        return e.minor == BILLED && owed == BILLED;
    default:
        return false;
    }
}

/* ---- the books ---- */

/* An agency remits on the day after it collects. */
static int first_day(int i)
{
    return i + 1 + (h.event[i].kind == COLLECTION);
}

static void book(int64_t row[ACCOUNTS], int64_t applied[EVENTS], int i)
{
    const struct event *e = &h.event[i];
    int64_t *open = &row[booked_invoice(e)];
    int64_t minor = e->minor - (e->kind == COLLECTION && !h.gross ? COMMISSION : 0);

    if (e->kind == RETURN) {
        *open += applied[e->about];
        row[INVOICES + e->about] = 0;
    } else if (e->kind == REFUND) {
        for (int k = INVOICES; k < ACCOUNTS; k++) {
            const int64_t part = tl_lesser(minor, -row[k]);

            row[k] += part;
            minor -= part;
        }
        *open += minor; /* a commission that the books lack */
    } else {
        applied[i] = tl_lesser(minor, *open);
        *open -= applied[i];
        row[INVOICES + i] = applied[i] - minor;
    }
}

/* False: the books would have an event before one that it depends on. */
static bool keep_books(void)
{
    int64_t row[ACCOUNTS] = {BILLED, BILLED};
    int64_t applied[EVENTS] = {0};

    for (int i = 0; i < h.events; i++)
        for (int k = 0; k < i; k++)
            if (h.event[i].kind >= RETURN && h.event[i].kind != COLLECTION &&
                booked_invoice(&h.event[k]) == booked_invoice(&h.event[i]) &&
                h.booked_on[k] > h.booked_on[i])
                return false;
    for (int day = 0; day < DAYS; day++) {
        for (int i = 0; i < h.events; i++)
            if (h.booked_on[i] == day)
                book(row, applied, i);
        for (int k = 0; k < ACCOUNTS; k++)
            h.row[day][k] = row[k];
    }
    return true;
}

/* ---- what has arrived ---- */

struct state {
    unsigned lists;    /* by day */
    unsigned recorded; /* by event */
    bool habits;       /* are known */
    struct tl_reading_account account[ACCOUNTS];
    struct tl_reading_row row[DAYS * ACCOUNTS];
    struct tl_reading_move move[2 * EVENTS];
    struct tl_reading reading;
};

static void move_add(struct state *s, int i)
{
    const struct event *e = &h.event[i];
    const bool back = e->kind == RETURN || e->kind == REFUND;
    struct tl_reading_move m = {.account = (size_t)e->invoice,
                                .kind = e->kind == WRITE_OFF ? TL_MOVE_LOSS : TL_MOVE_CASH,
                                .minor = back ? e->minor : -e->minor,
                                .name = (uint64_t)(e->kind == RETURN ? e->about : i) + 1u,
                                .on = i + 1,
                                .from_on = first_day(i),
                                .until_on = first_day(i) + LAG,
                                .shown_by = TL_READING_NEVER,
                                .early_on = TL_READING_NEVER};

    while (m.until_on < s->reading.list_on && (s->lists >> m.until_on & 1u) == 0)
        m.until_on++;
    if (e->kind == COLLECTION && !(s->habits && h.gross))
        m.commission_minor = -COMMISSION;
    s->account[e->invoice].keeps |= back || e->kind == COLLECTION;
    s->move[s->reading.moves++] = m;
    m.kind = TL_MOVE_RECOVERY;
    m.minor = e->minor;
    m.name = 0;
    if (e->kind == RECOVERY)
        s->move[s->reading.moves++] = m;
}

static void rows_add(struct state *s)
{
    struct tl_reading *r = &s->reading;

    for (int day = 1; day < DAYS; day++) {
        for (int k = 0; k < ACCOUNTS && (s->lists >> day & 1u) != 0; k++)
            if (h.row[day][k] != h.row[r->list_on][k])
                s->row[r->rows++] =
                    (struct tl_reading_row){(size_t)k, day, h.row[day][k], .recorded = 0};
        r->list_on = (s->lists >> day & 1u) != 0 ? day : r->list_on;
    }
}

static void work_out(struct state *s)
{
    struct tl_reading *r = &s->reading;

    *r = (struct tl_reading){s->account, ACCOUNTS, s->row, 0, s->move, .with_credits = true};
    r->income = s->habits ? TL_HABIT_NO : TL_HABIT_UNKNOWN;
    r->commission = !s->habits ? TL_HABIT_UNKNOWN : h.gross ? TL_HABIT_YES : TL_HABIT_NO;
    for (int k = 0; k < ACCOUNTS; k++)
        s->account[k] = (struct tl_reading_account){
            k < INVOICES ? BILLED : 0, k - INVOICES + 1, .is_credit = k >= INVOICES,
            .is_memo = k >= INVOICES && h.event[k - INVOICES].kind == MEMO};
    rows_add(s);
    for (int invoice = 0; invoice < INVOICES; invoice++)
        for (int i = 0; i < h.events; i++)
            if ((s->recorded >> i & 1u) != 0 && h.event[i].invoice == invoice)
                move_add(s, i);
    tl_reading_work_out(r);
}

/* A memo is only in the books.  Nothing is recorded before the entry that it depends on. */
static bool can_be_recorded(unsigned set)
{
    for (int i = 0; i < h.events; i++) {
        const struct event *e = &h.event[i];

        if ((set >> i & 1u) == 0)
            continue;
        if (e->kind == MEMO || (e->kind == RETURN && (set >> e->about & 1u) == 0))
            return false;
        for (int k = 0; k < i && (e->kind == REFUND || e->kind == RECOVERY); k++)
            if (h.event[k].kind != MEMO && (set >> k & 1u) == 0)
                return false;
    }
    return true;
}

/* ---- the promises ---- */

static void demand(bool holds, const char *promise, const struct state *s)
{
    for (int i = 0; i < h.events && !holds; i++)
        print_error("kind %d of %d on invoice %d, booked on day %d\n", (int)h.event[i].kind,
                    h.event[i].minor, h.event[i].invoice, h.booked_on[i]);
    if (!holds)
        fail_msg("%s: lists %#x, recorded %#x, habits %d, gross %d", promise, s->lists, s->recorded,
                 s->habits, h.gross);
}

/* Credit covers the invoices that wait first, which is the worst order. */
static int64_t asked_for(const struct state *s)
{
    int64_t asked = 0;
    int64_t credit = 0;

    for (int k = 0; k < ACCOUNTS; k++) {
        const struct tl_reading_account *a = &s->account[k];

        if (a->figure_minor > 0 && a->down_minor == 0)
            asked += a->figure_minor;
        else
            credit -= a->figure_minor;
    }
    return tl_greater(asked - tl_greater(credit, 0), 0);
}

/* The books have lowered the invoice by something that we do not have on it. */
static bool has_stranger(int invoice, unsigned told, unsigned recorded)
{
    for (int i = 0; i < h.events; i++)
        if ((told >> i & 1u) != 0 && booked_invoice(&h.event[i]) == invoice &&
            ((recorded >> i & 1u) == 0 || h.event[i].kind == MISAPPLIED))
            return true;
    return false;
}

/* Credit that no list has yet, because a stranger and a payment both covered one invoice.  A
 * reminder for another invoice cannot wait for it, as the last test shows. */
static int64_t hidden_credit(const struct state *s, unsigned told)
{
    int64_t hidden = 0;

    for (int k = 0; k < INVOICES; k++) {
        int64_t owed = owed_on(k, told);

        for (int i = 0; i < h.events; i++)
            if ((s->recorded >> i & 1u) != 0 && h.event[i].kind == MISAPPLIED &&
                h.event[i].invoice == k)
                owed -= h.event[i].minor;
        hidden -= has_stranger(k, told, s->recorded) ? tl_lesser(owed, 0) : 0;
    }
    return tl_lesser(hidden, s->reading.down_minor);
}

/* Books that credit only the remittance enter the commission by a memo that ends the invoice.  A
 * stranger that ends it gives the same row, so the customer may lack that much credit. */
static int64_t mistaken_commission(const struct state *s, unsigned told)
{
    for (size_t i = 0; i < s->reading.rows && s->habits && !h.gross; i++)
        if (s->row[i].account < INVOICES && s->row[i].open_minor == 0 &&
            has_stranger((int)s->row[i].account, told, s->recorded))
            return COMMISSION * (has(COLLECTION, 0) + has(COLLECTION, 1));
    return 0;
}

static void judge(struct state *s)
{
    const struct tl_reading *r = &s->reading;
    unsigned told = s->recorded;
    bool whole = true;
    bool unreported = false;
    int64_t likely = 0;
    int64_t owed;
    int64_t slack;

    work_out(s);
    for (int i = 0; i < h.events; i++) {
        const bool recorded = (s->recorded >> i & 1u) != 0;

        told |= (unsigned)(h.booked_on[i] <= r->list_on) << i;
        whole = whole && (recorded || h.event[i].kind == MEMO) &&
                r->list_on >= tl_greater(first_day(i) + LAG, h.booked_on[i]);
        unreported |= !recorded && (told >> i & 1u) != 0 &&
                      (h.event[i].kind == COLLECTION ||
                       (h.event[i].kind == WRITE_OFF && has(RECOVERY, h.event[i].invoice)));
    }
    /* An agency reports before it remits, and only a write-off that we know can be recovered. */
    if (unreported)
        return;
    for (int k = 0; k < ACCOUNTS; k++)
        likely += s->account[k].figure_minor;
    owed = owed_on(0, told) + owed_on(1, told);
    slack = mistaken_commission(s, told);
    demand(likely - r->down_minor <= owed + slack, "less is owed than the least", s);
    demand(likely + r->up_minor >= owed, "more is owed than the most, so a refund may be false", s);
    demand(asked_for(s) <= tl_greater(owed + slack, 0) + hidden_credit(s, told),
           "a reminder asks for too much", s);
    if (whole && s->habits && r->down_minor + r->up_minor == 0)
        demand(likely >= owed && likely <= owed + slack, "it is wrong although all has arrived", s);
    for (size_t i = 0; i < r->moves && whole && s->habits; i++)
        demand(!s->move[i].in_doubt || s->move[i].missing || s->move[i].kind == TL_MOVE_LOSS,
               "a doubt stays without a question", s);
    h.states++;
    h.reminded += r->down_minor > 0 && asked_for(s) > 0;
}

/* ---- all histories ---- */

static bool is_full_size(void)
{
    return getenv("TALLY_FULL_SIZE") != NULL;
}

static void try_arrivals(void)
{
    const int days = h.events + (h.late ? LATE : LAG) + 2;
    bool named = false;
    struct state s;

    for (int i = 0; i < h.events; i++)
        named = named || h.event[i].kind >= RECOVERY;
    for (s.recorded = 0; s.recorded < 1u << h.events; s.recorded++)
        for (s.lists = 0; s.lists < 1u << days && can_be_recorded(s.recorded); s.lists += 2)
            for (int habits = !named; habits <= 1; habits++) {
                s.habits = habits != 0;
                judge(&s);
            }
}

/* A single check may also be entered long after the lag. */
/* NOLINTNEXTLINE(misc-no-recursion): once for each event */
static void try_bookings(int i)
{
    h.late = h.events == 1 && h.event[0].kind == CHECK;
    if (i == h.events && keep_books())
        try_arrivals();
    for (int delay = 0; i < h.events && delay <= (h.late ? LATE : LAG); delay++) {
        h.booked_on[i] = first_day(i) + delay;
        try_bookings(i + 1);
    }
}

/* The two invoices are alike, so the first event is on the first. */
/* NOLINTNEXTLINE(misc-no-recursion): once for each event */
static void try_histories(int more)
{
    for (int gross = 0; gross <= (has(COLLECTION, 0) || has(COLLECTION, 1)); gross++) {
        h.gross = gross != 0;
        try_bookings(0);
    }
    for (int code = 0; code < KINDS * INVOICES * 3 * (EVENTS - 1) && more > 0; code++) {
        const struct event e = {(enum kind)(code % KINDS), code / KINDS % INVOICES,
                                (code / (KINDS * INVOICES) % 3 + 1) * UNIT,
                                code / (KINDS * INVOICES * 3)};

        if ((h.events == 0 && e.invoice != 0) || !can_follow(e))
            continue;
        h.event[h.events++] = e;
        try_histories(more - 1);
        h.event[--h.events] = (struct event){0};
    }
}

static void the_bounds_hold_in_every_history(void **state)
{
    (void)state;
    try_histories(is_full_size() ? EVENTS : EVENTS - 1);
    print_message("%zu states\n", h.states);
    assert_true(h.reminded > h.states / 100u);
}

/* Gives the state once the check of day 1 is recorded and the list of day 2 has come. */
static void tell(struct state *s, int events, int check_booked_on)
{
    h.events = events;
    h.event[0] = (struct event){CHECK, .minor = BILLED};
    h.event[1] = (struct event){MEMO, .minor = BILLED};
    h.booked_on[0] = check_booked_on;
    h.booked_on[1] = 2;
    assert_true(keep_books());
    *s = (struct state){.lists = 1u << 2, .recorded = 1};
    work_out(s);
}

/* One customer paid the first invoice and forgot the second.  The other has a memo for the first,
 * and paid it too.  No function can remind the one without reminding the other. */
static void a_steady_payer_has_the_files_of_one_with_hidden_credit(void **state)
{
    struct state steady;
    struct state credited;

    (void)state;
    tell(&steady, 1, 1);
    assert_int_equal(owed_on(0, ~0u) + owed_on(1, ~0u), BILLED);
    tell(&credited, 2, 1 + LAG);
    assert_int_equal(owed_on(0, ~0u) + owed_on(1, ~0u), 0);
    assert_int_equal(steady.reading.rows, credited.reading.rows);
    for (size_t i = 0; i < steady.reading.rows; i++)
        assert_true(steady.row[i].account == credited.row[i].account &&
                    steady.row[i].open_minor == credited.row[i].open_minor);
    assert_int_equal(asked_for(&steady), BILLED);
    assert_int_equal(credited.reading.down_minor, BILLED); /* so no charge or debit takes it */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_bounds_hold_in_every_history),
        cmocka_unit_test(a_steady_payer_has_the_files_of_one_with_hidden_credit)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
