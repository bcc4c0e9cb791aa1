/* Write-offs, forgiven amounts and recoveries: by example, and against a naive model over seeded
 * random histories.
 *
 * usage: test_losses [HISTORIES] */
#include "script.h"

#include "tl/listing.h"
#include "tl/loss.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { START = 10000, END = START + 70, PRINCIPAL = 1000, NONE = TL_DATE_NONE, EVENTS_MAX = 5 };

static uint32_t histories = 400;
static struct rig rig;

static void open_under(uint32_t rules)
{
    static struct tl_policy policy;

    script_policy(&policy, SCRIPT_MONEY);
    rig_open(&rig, 0, 1);
    rig_rules(&rig, rules);
    rig_publish(&rig, &policy);
    rig_day(&rig, END);
    rig_agreement(&rig, 1, START, PRINCIPAL);
}

static int set_up(void **state)
{
    (void)state;
    open_under(TL_RULES_NEWEST);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    rig_books(&rig);
    rig_close(&rig);
    return 0;
}

static void write_off(uint32_t no, int32_t day, const char *ref, int64_t amount)
{
    const struct tl_body_adjustment body = tl_write_off_body(amount);

    rig_send(&rig, CITY, TL_ENTRY_ADJUSTMENT, no, START + day, ref, &body);
}

static void forgive(int32_t day, int64_t amount)
{
    rig_send(&rig, CITY, TL_ENTRY_ADJUSTMENT, 1, START + day, "w",
             &(struct tl_body_adjustment){.reason = TL_ADJUST_GOODWILL, .amount_minor = -amount});
}

static void pay(int32_t day, const char *name, int64_t amount)
{
    rig_pay(&rig, 1, START + day, name, amount);
}

static void reverse(uint32_t no, int32_t day, const char *name, enum tl_reversal_reason reason)
{
    rig_send(&rig, CITY, TL_ENTRY_PAYMENT_REVERSAL, no, START + day, NULL,
             &(struct tl_body_reversal){tl_bytes_str(name), (uint8_t)reason, 0, TL_BYTES_NONE});
}

static void list(int32_t day, int64_t open)
{
    rig_send(&rig, CITY, TL_ENTRY_LISTED, 1, START + day, NULL,
             &(struct tl_body_listed){open, NONE, NONE, true});
}

static void undo(enum tl_type about, const char *ref, int32_t day, int64_t amount)
{
    rig_send(&rig, CITY, TL_ENTRY_UNDO, 1, END + 1, NULL,
             &(struct tl_body_undo){.about = (uint16_t)about,
                                    .entry_ref = tl_bytes_str(ref),
                                    .entry_on = START + day,
                                    .amount_minor = amount});
}

#define STANDS(net, loss, recovery)                                                                \
    do {                                                                                           \
        const struct tl_case now = rig_case(&rig, 1);                                              \
                                                                                                   \
        assert_int_equal(tl_case_net(&now), net);                                                  \
        assert_int_equal(rig_account(&rig, TL_ACCOUNT_LOSS, CITY), loss);                          \
        assert_int_equal(-rig_account(&rig, TL_ACCOUNT_RECOVERY, CITY), recovery);                 \
        assert_int_equal(rig_account(&rig, TL_ACCOUNT_ADJUSTMENT, CITY), 0);                       \
    } while (0)

/* ---- examples ---------------------------------------------------------- */

static void later_money_recovers_up_to_the_loss(void **state)
{
    (void)state;
    write_off(1, 5, "w", 400);
    STANDS(600, 400, 0);
    pay(6, "a", 700);
    STANDS(0, 400, 100);
    pay(7, "b", 350);
    STANDS(-50, 400, 400);
    reverse(1, 8, "a", TL_REVERSAL_BOUNCED);
    STANDS(250, 400, 0);
}

static void earlier_money_was_never_lost(void **state)
{
    (void)state;
    write_off(1, 7, "w", 1000);
    list(7, 0);
    pay(3, "a", 600);
    STANDS(0, 400, 0);
    assert_int_equal(rig_case(&rig, 1).unexplained_minor, 0);
    reverse(1, 9, "a", TL_REVERSAL_ERROR);
    STANDS(0, 1000, 0);
    assert_int_equal(rig_case(&rig, 1).unexplained_minor, 0);
}

static void a_list_reopens_the_loss(void **state)
{
    (void)state;
    list(7, 0);
    write_off(1, 7, "w", 1000);
    STANDS(0, 1000, 0);
    list(14, 1000);
    STANDS(1000, 0, 0);
    assert_int_equal(rig_case(&rig, 1).unexplained_minor, 0);
    undo(TL_ENTRY_ADJUSTMENT, "w", 7, -1000);
    assert_int_equal(rig_case(&rig, 1).denials, 1);
    undo(TL_ENTRY_LISTED, "", 14, 1000);
    STANDS(0, 1000, 0);
}

static void a_bounce_that_a_list_showed_first_reopens_no_loss(void **state)
{
    (void)state;
    pay(2, "a", 600);
    write_off(1, 7, "w", 400);
    list(7, 0);
    list(14, 600);
    reverse(1, 12, "a", TL_REVERSAL_BOUNCED);
    STANDS(600, 400, 0);
    assert_int_equal(rig_case(&rig, 1).unexplained_minor, 0);
}

static void an_undo_makes_the_recovery_a_payment(void **state)
{
    (void)state;
    write_off(1, 5, "w", 1000);
    list(7, 1000);
    pay(8, "a", 300);
    undo(TL_ENTRY_ADJUSTMENT, "w", 5, -1000);
    STANDS(700, 0, 0);
}

static void a_charged_off_debt_is_lost_once(void **state)
{
    (void)state;
    rig_send(&rig, CITY, TL_ENTRY_CHARGE_OFF, 1, END + 1, NULL,
             &(struct tl_body_charge_off){TL_CHARGE_OFF_OTHER});
    write_off(1, 71, "w", 1000);
    STANDS(0, 1000, 0);
    pay(71, "a", 300);
    STANDS(0, 1000, 300);
    reverse(1, 71, "a", TL_REVERSAL_BOUNCED);
    STANDS(0, 1000, 0);
}

static void a_forgiven_short_payment_is_recovered(void **state)
{
    (void)state;
    pay(2, "a", 950);
    forgive(3, 50);
    STANDS(0, 50, 0);
    pay(9, "b", 50);
    STANDS(0, 50, 50);
}

static void other_goodwill_stays_the_customers(void **state)
{
    (void)state;
    forgive(3, 50);
    pay(9, "a", 1000);
    STANDS(-50, 50, 0);
    undo(TL_ENTRY_ADJUSTMENT, "w", 3, -50);
    STANDS(0, 0, 0);
}

static void older_rules_take_it_as_a_waiver(void **state)
{
    (void)state;
    open_under(15);
    write_off(1, 5, "w", 1000);
    pay(6, "a", 300);
    assert_int_equal(rig_case(&rig, 1).unapplied_minor, 300);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_LOSS, CITY), 0);
}

/* ---- histories --------------------------------------------------------- */

struct event {
    enum { PAYS, WRITES_OFF, BOUNCES } what;
    int32_t day;
    int64_t amount;
    uint32_t payment;   /* of a bounce */
    int32_t booked_day; /* by the accounting system */
    int64_t change;     /* in the net balance */
};

/* The naive model: three numbers, moved in the order of the days. */
struct history {
    struct event at[EVENTS_MAX];
    uint32_t count;
    int64_t net, lost, recovered;
};

#define ROLL(sides) ((int32_t)script_roll(seed, (uint64_t)(sides)))

static int64_t between(int64_t least, int64_t amount, int64_t most)
{
    amount = amount < most ? amount : most;
    return amount > least ? amount : least;
}

static void happen(struct history *h, struct event *e)
{
    const int64_t before = h->net;
    int64_t part = 0;

    h->net += e->what == BOUNCES ? e->amount : -e->amount;
    if (e->what == WRITES_OFF)
        h->lost += e->amount;
    else if (e->what == PAYS)
        part = between(0, -h->net, h->lost - h->recovered);
    else
        part = -between(0, h->net < e->amount ? h->net : e->amount, h->recovered);
    h->recovered += part;
    h->net += part;
    e->change = h->net - before;
}

static void history_init(struct history *h, uint64_t *seed)
{
    const uint32_t count = 2u + (uint32_t)ROLL(EVENTS_MAX - 1);
    int32_t day = 0;

    *h = (struct history){.net = PRINCIPAL};
    for (; h->count < count; h->count++) {
        struct event *e = &h->at[h->count];

        day += 1 + ROLL(9);
        *e = (struct event){.day = day, .amount = 1 + ROLL(700), .booked_day = day + ROLL(4)};
        if (h->net > 0 && ROLL(2) == 0) {
            e->what = WRITES_OFF;
            e->amount = ROLL(2) == 0 ? h->net : 1 + ROLL(h->net);
        } else if (h->count > 0 && e[-1].what == PAYS && ROLL(2) == 0) {
            e->what = BOUNCES;
            e->payment = h->count - 1u;
            e->amount = e[-1].amount;
        }
        happen(h, e);
    }
}

static void send(uint32_t no, const struct history *h, uint32_t i)
{
    const struct event *e = &h->at[i];
    char name[16];

    (void)snprintf(name, sizeof name, "%u", (unsigned)(e->what == BOUNCES ? e->payment : i));
    if (e->what == PAYS)
        rig_pay(&rig, no, START + e->day, name, e->amount);
    else if (e->what == WRITES_OFF)
        write_off(no, e->day, name, e->amount);
    else
        reverse(no, e->day, name, TL_REVERSAL_BOUNCED);
}

static void for_each(void (*play)(uint32_t no, const struct history *h, uint64_t *seed))
{
    int64_t lost = 0;
    int64_t recovered = 0;

    for (uint32_t no = 2; no < 2u + histories; no++) {
        uint64_t seed = no * UINT64_C(0x9e3779b97f4a7c15) | 1;
        struct history h;
        struct tl_case c;

        history_init(&h, &seed);
        rig_agreement(&rig, no, START, PRINCIPAL);
        play(no, &h, &seed);
        c = rig_case(&rig, no);
        if (tl_case_net(&c) != h.net || c.lost_minor != h.lost ||
            c.written_back_minor != h.recovered || c.unexplained_minor != 0)
            fail_msg("history %u", (unsigned)no);
        lost += h.lost;
        recovered += h.recovered;
        assert_int_equal(rig_account(&rig, TL_ACCOUNT_LOSS, CITY), lost);
        assert_int_equal(rig_account(&rig, TL_ACCOUNT_RECOVERY, CITY), -recovered);
        if (no % 100u != 0)
            continue;
        (void)tear_down(NULL);
        (void)set_up(NULL);
        lost = recovered = 0;
    }
}

static void shuffled(uint32_t no, const struct history *h, uint64_t *seed)
{
    bool sent[EVENTS_MAX] = {false};

    for (uint32_t n = 0; n < h->count;) {
        const uint32_t i = (uint32_t)ROLL(h->count);

        if (sent[i] || (h->at[i].what == BOUNCES && !sent[h->at[i].payment]))
            continue;
        send(no, h, i);
        sent[i] = true;
        n++;
    }
}

static void the_order_of_entry_changes_nothing(void **state)
{
    (void)state;
    for_each(shuffled);
}

/* Weekly lists of books that lag some days, and keep recoveries off the invoice. */
static void listed_weekly(uint32_t no, const struct history *h, uint64_t *seed)
{
    (void)seed;
    for (int32_t day = 7; START + day <= END; day += 7) {
        struct tl_body_listed row = {PRINCIPAL, NONE, START + day - 7, true};
        struct tl_listing_plan plan;
        struct tl_case c;

        for (uint32_t i = 0; i < h->count; i++) {
            if (h->at[i].day <= day && h->at[i].day > day - 7)
                send(no, h, i);
            row.open_minor += h->at[i].booked_day <= day ? h->at[i].change : 0;
        }
        c = rig_case(&rig, no);
        plan = tl_listing_plan(&c, START + day, row);
        if (plan.what == TL_LISTING_SEND)
            rig_send(&rig, CITY, TL_ENTRY_LISTED, no, START + day, NULL, &plan.body);
    }
}

static void lists_count_each_loss_once(void **state)
{
    (void)state;
    for_each(listed_weekly);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        TEST(later_money_recovers_up_to_the_loss),
        TEST(earlier_money_was_never_lost),
        TEST(a_list_reopens_the_loss),
        TEST(a_bounce_that_a_list_showed_first_reopens_no_loss),
        TEST(an_undo_makes_the_recovery_a_payment),
        TEST(a_charged_off_debt_is_lost_once),
        TEST(a_forgiven_short_payment_is_recovered),
        TEST(other_goodwill_stays_the_customers),
        cmocka_unit_test_teardown(older_rules_take_it_as_a_waiver, tear_down),
        TEST(the_order_of_entry_changes_nothing),
        TEST(lists_count_each_loss_once),
    };

    if (argc > 1)
        histories = (uint32_t)strtoul(argv[1], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
