/* Lists of open items over seeded random histories.  A naive accounting system books each event
 * some days late and prints a list each week; the ledger hears of events and lists in any order.
 *
 * usage: test_list_order [HISTORIES] */
#include "script.h"

#include "tl/listing.h"
#include "tl/loss.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { START = 10000, WEEKS = 6, LAG_DAYS = 4, EVENTS_MAX = 8, PER_LEDGER = 100 };
enum { PRINCIPAL = 100000, END = START + 7 * WEEKS, FACTS_MAX = EVENTS_MAX + WEEKS };

static uint32_t histories = 1000;

/* An event, or a list. */
struct fact {
    enum tl_type type; /* 0: only the accounting system knows */
    int32_t on;
    int32_t booked_on;
    int64_t amount_minor; /* the change, or what the list has open */
    uint32_t payment;     /* its own place; of a reversal, the payment's */
};

struct history {
    struct fact at[FACTS_MAX];
    uint32_t events;
    uint32_t count; /* the lists follow the events */
    int64_t owed_minor;
    int64_t paid_minor;
    int64_t hidden_minor;
};

#define ROLL(sides) ((int32_t)script_roll(seed, (uint64_t)(sides)))

static void event_add(struct history *h, uint64_t *seed, enum tl_type type, int32_t on,
                      int64_t amount)
{
    h->at[h->events] = (struct fact){type, on, on + ROLL(LAG_DAYS + 1), amount, h->events};
    h->events++;
    h->owed_minor += amount;
    h->hidden_minor += type == 0 ? amount : 0;
    h->paid_minor -= type == TL_ENTRY_PAYMENT || type == TL_ENTRY_PAYMENT_REVERSAL ? amount : 0;
}

static void some_event(struct history *h, uint64_t *seed, bool hidden)
{
    int32_t on = START + 1 + ROLL(7 * (WEEKS - 3));
    int64_t amount = h->owed_minor > 0 && ROLL(2) == 0 ? h->owed_minor : 1 + ROLL(PRINCIPAL / 2);
    int32_t what = ROLL(8);

    if (what < 2 && hidden) {
        event_add(h, seed, 0, on, what == 0 ? -amount / 3 : 2500);
    } else if (what == 2) {
        event_add(h, seed, TL_ENTRY_ADJUSTMENT, on, -amount);
    } else if (what == 3) {
        event_add(h, seed, TL_ENTRY_CHARGE, on, amount);
    } else {
        event_add(h, seed, TL_ENTRY_PAYMENT, on, -amount);
        if (what == 4) {
            event_add(h, seed, TL_ENTRY_PAYMENT_REVERSAL, on + 1 + ROLL(6), amount);
            h->at[h->events - 1].payment = h->events - 2;
        }
    }
}

static void history_init(struct history *h, uint64_t *seed, bool hidden)
{
    *h = (struct history){.owed_minor = PRINCIPAL};
    for (int32_t n = 1 + ROLL(EVENTS_MAX / 2); n > 0; n--)
        some_event(h, seed, hidden);
    h->count = h->events;
    for (int32_t on = START + 7; on <= END; on += 7) {
        int64_t open = PRINCIPAL;

        for (uint32_t i = 0; i < h->events; i++)
            open += h->at[i].booked_on <= on ? h->at[i].amount_minor : 0;
        h->at[h->count++] = (struct fact){TL_ENTRY_LISTED, on, on, open, 0};
    }
}

static void send(struct rig *rig, uint32_t no, const struct history *h, uint32_t i, bool undo)
{
    const struct fact *f = &h->at[i];
    union tl_body body = {.listed = {f->amount_minor, TL_DATE_NONE, TL_DATE_NONE, true}};
    char ref[16];
    char payment[16];

    (void)snprintf(ref, sizeof ref, "%u", (unsigned)i);
    (void)snprintf(payment, sizeof payment, "%u", (unsigned)f->payment);
    if (undo)
        body.undo = (struct tl_body_undo){
            (uint16_t)f->type,
            tl_bytes_str(ref),
            f->on,
            tl_bytes_str(payment),
            0,
            f->type == TL_ENTRY_PAYMENT || f->type == TL_ENTRY_PAYMENT_REVERSAL ? 0
                                                                                : f->amount_minor};
    else if (f->type == TL_ENTRY_PAYMENT)
        body.payment = (struct tl_body_payment){tl_bytes_str(payment), -f->amount_minor, 0};
    else if (f->type == TL_ENTRY_PAYMENT_REVERSAL)
        body.reversal =
            (struct tl_body_reversal){tl_bytes_str(payment), TL_REVERSAL_BOUNCED, 0, TL_BYTES_NONE};
    else if (f->type == TL_ENTRY_ADJUSTMENT)
        body.adjustment = (struct tl_body_adjustment){TL_ADJUST_RETURNED_GOODS, 0, f->amount_minor,
                                                      TL_BYTES_NONE};
    else if (f->type == TL_ENTRY_CHARGE)
        body.charge = (struct tl_body_charge){0, f->amount_minor, END, 0, TL_BYTES_NONE};
    if (f->type != 0)
        rig_send(rig, CITY, undo ? TL_ENTRY_UNDO : f->type, no, undo ? END + 1 : f->on,
                 undo ? NULL : ref, &body);
}

/* Any order in which a reversal follows its payment. */
static void shuffle(const struct history *h, uint64_t *seed, uint32_t order[FACTS_MAX])
{
    bool sent[FACTS_MAX] = {false};

    for (uint32_t n = 0; n < h->count;) {
        uint32_t i = (uint32_t)ROLL(h->count);

        if (sent[i] || (h->at[i].type == TL_ENTRY_PAYMENT_REVERSAL && !sent[h->at[i].payment]))
            continue;
        sent[i] = true;
        order[n++] = i;
    }
}

static void stands(struct rig *rig, uint32_t no, int64_t net, int64_t paid, int64_t unexplained)
{
    const struct tl_case c = rig_case(rig, no);

    assert_int_equal(tl_case_net(&c), net);
    assert_int_equal(c.paid_minor, paid);
    assert_int_equal(c.unexplained_minor, unexplained);
    assert_int_equal(c.stage == TL_STAGE_PAID, net <= 0);
    assert_int_equal(c.denials + c.violations + c.duplicates, 0);
}

static void for_each(void (*try)(struct rig *rig, uint32_t no, uint64_t *seed))
{
    static struct tl_policy policy;
    struct rig rig;

    script_policy(&policy, SCRIPT_MONEY);
    for (uint32_t first = 0; first < histories; first += PER_LEDGER) {
        rig_open(&rig, 0, 1);
        rig_publish(&rig, &policy);
        rig_day(&rig, END);
        for (uint32_t i = first; i < first + PER_LEDGER; i++) {
            uint64_t seed = (i + 1) * UINT64_C(0x9e3779b97f4a7c15) | 1;

            rig_agreement(&rig, 2 * i, START, PRINCIPAL);
            rig_agreement(&rig, 2 * i + 1, START, PRINCIPAL);
            try(&rig, 2 * i, &seed);
        }
        rig_books(&rig);
        rig_close(&rig);
    }
}

/* Twice, in two orders; then the second is undone, last entry first. */
static void two_orders(struct rig *rig, uint32_t no, uint64_t *seed)
{
    uint32_t order[FACTS_MAX];
    struct history h;
    struct tl_case c;

    history_init(&h, seed, true);
    for (uint32_t twin = 0; twin < 2; twin++) {
        shuffle(&h, seed, order);
        for (uint32_t i = 0; i < h.count; i++)
            send(rig, no + twin, &h, order[i], false);
    }
    c = rig_case(rig, no);
    stands(rig, no + 1, tl_case_net(&c), h.paid_minor, c.unexplained_minor);
    for (uint32_t i = h.count; i-- > 0;)
        send(rig, no + 1, &h, order[i], true);
    stands(rig, no + 1, PRINCIPAL, 0, 0);
}

static void the_order_of_entry_changes_nothing(void **state)
{
    (void)state;
    for_each(two_orders);
}

/* As ADR 44 has a client do it: the plan says what is sent, and what comes of it. */
static void reconcile(struct rig *rig, uint32_t no, const struct fact *list)
{
    const struct tl_body_listed row = {list->amount_minor, TL_DATE_NONE, list->on - 7, true};
    struct tl_case c = rig_case(rig, no);
    struct tl_listing_plan plan = tl_listing_plan(&c, list->on, row);
    int64_t before = tl_case_net(&c);

    if (plan.what == TL_LISTING_SEND)
        rig_send(rig, CITY, TL_ENTRY_LISTED, no, list->on, NULL, &plan.body);
    c = rig_case(rig, no);
    assert_int_equal(tl_case_net(&c), before + plan.change_minor);
    assert_int_equal(tl_case_net(&c), list->amount_minor + plan.after.ahead_minor);
    assert_int_equal(tl_listing_plan(&c, list->on, row).what, TL_LISTING_SAME);
}

/* The first case hears of each event on its day, the second only after the next list. */
static void weekly(struct rig *rig, uint32_t no, uint64_t *seed, bool hidden)
{
    int64_t owed = PRINCIPAL;
    struct history h;

    history_init(&h, seed, hidden);
    for (const struct fact *list = &h.at[h.events]; list < &h.at[h.count]; list++) {
        reconcile(rig, no + 1, list);
        for (uint32_t i = 0; i < h.events; i++) {
            if (h.at[i].on > list->on || h.at[i].on <= list->on - 7)
                continue;
            send(rig, no, &h, i, false);
            send(rig, no + 1, &h, i, false);
            owed += h.at[i].amount_minor;
        }
        reconcile(rig, no, list);
        for (uint32_t twin = 0; twin < 2 && !hidden; twin++) {
            const struct tl_case c = rig_case(rig, no + twin);

            assert_int_equal(tl_case_net(&c), owed);
        }
    }
    stands(rig, no, h.owed_minor, h.paid_minor, h.hidden_minor);
    stands(rig, no + 1, h.owed_minor, h.paid_minor, h.hidden_minor);
}

static void all_is_told(struct rig *rig, uint32_t no, uint64_t *seed)
{
    weekly(rig, no, seed, false);
}

static void some_is_hidden(struct rig *rig, uint32_t no, uint64_t *seed)
{
    weekly(rig, no, seed, true);
}

static void lagging_lists_never_move_a_right_balance(void **state)
{
    (void)state;
    for_each(all_is_told);
}

static void in_the_end_only_what_nobody_told_is_unexplained(void **state)
{
    (void)state;
    for_each(some_is_hidden);
}

/* More lists and payments than a case keeps. */
static void many_weeks(struct rig *rig, uint32_t no, uint64_t *seed)
{
    int64_t paid = 0;
    int32_t every = 1 + ROLL(30);

    for (int32_t on = START + 1; on <= END; on++) {
        int64_t amount = 1 + ROLL(2000);
        char name[16];

        (void)snprintf(name, sizeof name, "%d", (int)on);
        if (on % every == 0)
            reconcile(rig, no, &(struct fact){TL_ENTRY_LISTED, on, on, PRINCIPAL - paid, 0});
        rig_pay(rig, no, on, name, amount);
        paid += amount;
    }
    stands(rig, no, PRINCIPAL - paid, paid, 0);
}

static void a_long_history_fits(void **state)
{
    (void)state;
    histories = (histories + 9) / 10;
    for_each(many_weeks);
}

/* Makes an entry of a script a new AGREEMENT, or one half of a credit that moves. */
static void mix_in(struct script *script, uint32_t at, uint64_t *seed)
{
    struct script_op *op = &script->op[at];
    const struct script_op *before = op - 1;

    op->member = CITY;
    if (before->type == TL_ENTRY_CREDIT_MOVED) {
        op->type = before->type;
        op->body = before->body;
        op->case_no = (before->case_no + 1) % script->cases;
    } else if (before->type == TL_ENTRY_UNDO) {
        op->type = TL_ENTRY_AGREEMENT;
        op->case_no = before->case_no;
        op->body.agreement = (struct tl_body_agreement){.jurisdiction = tl_bytes_str("IT"),
                                                        .currency = 978,
                                                        .policy = tl_bytes_str("fines"),
                                                        .opened_on = START,
                                                        .due_on = op->date,
                                                        .principal_minor = ROLL(5000)};
    } else {
        op->type = TL_ENTRY_CREDIT_MOVED;
        op->body.credit_moved = (struct tl_body_credit_moved){
            rig_id(op->case_no), rig_id((op->case_no + 1) % script->cases), ROLL(500)};
    }
}

/* Among everything else a case can meet, with the entries that reach beyond one record. */
static void the_books_hold(void **state)
{
    uint32_t again = 0;
    uint32_t moved = 0;

    (void)state;
    for (uint64_t seed = 1; seed * PER_LEDGER <= histories; seed++) {
        uint64_t dice = seed * UINT64_C(0x9e3779b97f4a7c15) | 1;
        struct script script;
        struct rig rig;

        script_init(&script, SCRIPT_LISTS, seed, PER_LEDGER, 20 * PER_LEDGER);
        for (uint32_t i = 1; i < script.ops; i++) {
            if (script_roll(&dice, script.op[i - 1].type == TL_ENTRY_UNDO ||
                                           script.op[i - 1].type == TL_ENTRY_CREDIT_MOVED
                                       ? 2
                                       : 10) == 0)
                mix_in(&script, i, &dice);
            else if (script.op[i].type == TL_ENTRY_ADJUSTMENT && i % 2 == 0)
                script.op[i].body.adjustment = tl_write_off_body(1 + (int64_t)(i * 37u % 9000u));
        }
        rig_open(&rig, 0, 50);
        script_play(&script, &rig, false, 0);
        rig_books(&rig);
        for (uint32_t no = 0; no < PER_LEDGER; no++)
            again += rig_case(&rig, no).came_on > START + 1;
        for (uint32_t i = 0; i < rig.decisions; i++)
            moved += strcmp(rig.decision[i].rule, "engine.credit_moved") == 0;
        rig_close(&rig);
        script_fini(&script);
    }
    assert_true(again > 0 && moved > 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_order_of_entry_changes_nothing),
        cmocka_unit_test(lagging_lists_never_move_a_right_balance),
        cmocka_unit_test(in_the_end_only_what_nobody_told_is_unexplained),
        cmocka_unit_test(the_books_hold),
        cmocka_unit_test(a_long_history_fits),
    };

    if (argc > 1)
        histories = (uint32_t)strtoul(argv[1], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
