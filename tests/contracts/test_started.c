/* Deadlines and steps wait for a payment that was started in time (ADR 99).
 *
 * usage: test_started [HISTORIES [SEED]] */
#include "shipped.h"

#include "tl/started.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* Days count from a Monday. */
enum { FRIDAY = 4, OWED = 80000, AGREED = 60000 };
enum kind { SETTLEMENT, PLAN, PROMISE, KINDS };

static struct rig rig;
static struct tl_policy policy;
static int32_t today;
static uint32_t histories = 60;
static uint64_t seed = 1;

static void enter(int32_t day, enum tl_type type, const void *body)
{
    rig_send(&rig, CITY, type, 1, SHIPPED_START + day, NULL, body);
}

static void begin(int32_t days_late)
{
    const struct tl_body_agreement debt = shipped_debt(&policy, SHIPPED_START - days_late, OWED);

    shipped_open(&rig, 1);
    rig_publish(&rig, &policy);
    today = 0;
    enter(0, TL_ENTRY_AGREEMENT, &debt);
}

static int load(void **state)
{
    (void)state;
    shipped_load(&policy, "us-commercial");
    return 0;
}

static int end(void **state)
{
    (void)state;
    rig_books(&rig);
    rig_close(&rig);
    return 0;
}

static void morning(int32_t day)
{
    today = day;
    rig_day(&rig, SHIPPED_START + day - 1);
}

static void start(int32_t day, const char *name, int64_t minor)
{
    enter(day, TL_ENTRY_PAYMENT_STARTED,
          &(struct tl_body_started){tl_bytes_str(name), minor, SHIPPED_START + day + 20});
}

static void fails(const char *name)
{
    start(today, name, 0);
}

static void arrives(const char *name, int64_t minor)
{
    rig_pay(&rig, 1, SHIPPED_START + today, name, minor);
}

static uint32_t count(enum tl_type type)
{
    return rig_count(&rig, type, 1);
}

/* AGREED is due on Friday. */
static void agree(enum kind kind)
{
    const int32_t on = SHIPPED_START + FRIDAY;

    if (kind == PROMISE) {
        enter(0, TL_ENTRY_PROMISE_TO_PAY, &(struct tl_body_promise){AGREED, on});
    } else if (kind == PLAN) {
        enter(0, TL_ENTRY_PLAN_OFFER, &(struct tl_body_plan){AGREED, 1, TL_STEP_WEEK, 0, on, on});
        enter(0, TL_ENTRY_PLAN_ACCEPT, &(union tl_body){0});
    } else {
        enter(0, TL_ENTRY_SETTLEMENT_OFFER, &(struct tl_body_settlement){AGREED, on, on});
        enter(0, TL_ENTRY_SETTLEMENT_ACCEPT, &(union tl_body){0});
    }
    assert_int_equal(count(TL_DECISION_DENIED), 0);
}

static uint32_t broken(void)
{
    return rig_case(&rig, 1).deals_broken + rig_case(&rig, 1).promises_broken;
}

static void a_settlement_waits_for_its_bank_payment(void **state)
{
    (void)state;
    begin(10);
    agree(SETTLEMENT);
    morning(2);
    start(2, "a", AGREED);
    morning(8);
    arrives("a", AGREED);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_SETTLED);
    assert_int_equal(rig_case(&rig, 1).paid_on, SHIPPED_START + 8);
    assert_int_equal(rig_case(&rig, 1).started.count, 0);
    assert_int_equal(count(TL_DECISION_SETTLEMENT_VOID), 0);
}

static void a_start_that_is_told_late_brings_the_settlement_back(void **state)
{
    (void)state;
    begin(10);
    agree(SETTLEMENT);
    morning(7);
    assert_int_equal(broken(), 1);
    start(2, "a", AGREED);
    assert_int_equal(broken(), 0);
    morning(9);
    arrives("a", AGREED);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_SETTLED);
}

static void payments_that_keep_failing_hold_no_deadline(void **state)
{
    (void)state;
    begin(10);
    agree(PLAN);
    start(0, "a", AGREED);
    morning(7);
    fails("a");
    start(7, "b", AGREED);
    morning(8);
    assert_int_equal(count(TL_DECISION_PLAN_BROKEN), 1);
}

static void a_payment_that_never_comes_is_given_up(void **state)
{
    (void)state;
    begin(10);
    agree(PROMISE);
    start(0, "a", AGREED);
    morning(20);
    assert_int_equal(broken(), 0);
    morning(21);
    assert_int_equal(broken(), 1);
    assert_int_equal(rig_case(&rig, 1).started.count, 0);
}

static void an_installment_waits_past_the_next_ones_day(void **state)
{
    const int32_t on = SHIPPED_START + FRIDAY;

    (void)state;
    begin(10);
    enter(0, TL_ENTRY_PLAN_OFFER, &(struct tl_body_plan){20000, 4, TL_STEP_WEEK, 0, on, on});
    enter(0, TL_ENTRY_PLAN_ACCEPT, &(union tl_body){0});
    start(0, "a", 20000);
    morning(11);
    start(11, "b", 20000);
    morning(14);
    arrives("a", 20000);
    morning(16);
    assert_int_equal(count(TL_DECISION_INSTALMENT_KEPT), 1);
    arrives("b", 20000);
    morning(18);
    assert_int_equal(count(TL_DECISION_INSTALMENT_KEPT), 2);
    assert_int_equal(count(TL_DECISION_INSTALMENT_MISSED), 0);
}

static void an_offer_is_accepted_by_starting_its_payment(void **state)
{
    const int32_t on = SHIPPED_START + FRIDAY;

    (void)state;
    begin(10);
    enter(0, TL_ENTRY_SETTLEMENT_OFFER, &(struct tl_body_settlement){AGREED, on, on});
    morning(3);
    start(3, "a", AGREED);
    morning(9);
    arrives("a", AGREED);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_SETTLED);
}

static struct tl_next_step next(void)
{
    const struct tl_case c = rig_case(&rig, 1);

    return tl_next_step(&policy, &c, SHIPPED_START + today);
}

static void steps_wait_only_while_all_that_is_due_is_covered(void **state)
{
    struct tl_rule *fee = rig_rule(&policy, "fee", TL_ACTION_ASSESS_FEE);

    (void)state;
    fee->anchor = TL_FEATURE_DUE_ON;
    fee->days = 10;
    fee->bucket = TL_BUCKET_FEE;
    fee->amount_minor = 2500;
    (void)snprintf(fee->citation, sizeof fee->citation, "clause 7");
    begin(3);
    morning(3);
    start(3, "a", OWED - 1);
    assert_true(next().ready);
    start(3, "b", 1);
    assert_false(next().ready);
    assert_int_equal(next().wait, TL_REASON_PAYMENT);
    morning(15);
    assert_int_equal(count(TL_DECISION_FEE_ASSESSED), 0);
    fails("a");
    assert_true(next().ready);
    shipped_do(&rig, &(struct tl_next_step){.kind = TL_DUE_REMINDER}, 1, SHIPPED_START + 15, NULL);
    morning(40);
    assert_int_equal(count(TL_DECISION_FEE_ASSESSED), 1);
}

static void bad_starts_are_denied(void **state)
{
    char name[2] = "a";

    (void)state;
    begin(10);
    start(0, "", 100);
    enter(0, TL_ENTRY_PAYMENT_STARTED,
          &(struct tl_body_started){tl_bytes_str("z"), 100, SHIPPED_START + TL_STARTED_DAYS + 1});
    rig_send(&rig, NORTH, TL_ENTRY_PAYMENT_STARTED, 1, SHIPPED_START, NULL,
             &(struct tl_body_started){tl_bytes_str("z"), 100, SHIPPED_START});
    arrives("paid", 100);
    start(0, "paid", 100);
    assert_int_equal(rig_case(&rig, 1).started.count, 0);
    for (uint32_t i = 0; i <= TL_STARTED_MAX; i++, name[0]++)
        start(0, name, 100);
    assert_int_equal(rig_case(&rig, 1).started.count, TL_STARTED_MAX);
    assert_int_equal(count(TL_DECISION_DENIED), 4);
}

/* ---- the property ---- */

static int32_t roll(uint32_t sides)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (int32_t)((seed >> 33) % sides);
}

struct payment {
    char name[2];
    int32_t started, told, ends;
    bool fails;
};

/* Two halves make up what was agreed. */
static void one_history(void)
{
    struct payment half[2];
    bool in_time = true;
    bool told_in_time = true;

    begin(10);
    agree((enum kind)roll(KINDS));
    for (int32_t i = 0; i < 2; i++) {
        struct payment *p = &half[i];

        *p = (struct payment){{(char)('a' + i)}, .started = roll(FRIDAY + 2)};
        p->told = p->started + (roll(4) == 0 ? roll(5) : 0);
        p->ends = p->told + roll(9);
        p->fails = roll(5) == 0;
        in_time = in_time && p->started <= FRIDAY && !p->fails;
        told_in_time = told_in_time && p->told <= FRIDAY;
    }
    for (int32_t day = 0; day < 20; morning(++day)) {
        for (const struct payment *p = half; p < half + 2; p++) {
            if (day == p->told)
                start(p->started, p->name, AGREED / 2);
            if (day == p->ends && p->fails)
                fails(p->name);
            else if (day == p->ends)
                arrives(p->name, AGREED / 2);
        }
        assert_true(broken() == 0 || !in_time || !told_in_time);
    }
    assert_int_equal(broken(), !in_time);
    assert_int_equal(rig_case(&rig, 1).started.count, 0);
    assert_int_equal(count(TL_DECISION_DENIED), 0);
    (void)end(NULL);
}

static void a_deadline_is_kept_exactly_if_its_money_was_started_in_time_and_came(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < histories; i++)
        one_history();
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, load, end)

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        TEST(a_settlement_waits_for_its_bank_payment),
        TEST(a_start_that_is_told_late_brings_the_settlement_back),
        TEST(payments_that_keep_failing_hold_no_deadline),
        TEST(a_payment_that_never_comes_is_given_up),
        TEST(an_installment_waits_past_the_next_ones_day),
        TEST(an_offer_is_accepted_by_starting_its_payment),
        TEST(steps_wait_only_while_all_that_is_due_is_covered),
        TEST(bad_starts_are_denied),
        cmocka_unit_test_setup(a_deadline_is_kept_exactly_if_its_money_was_started_in_time_and_came,
                               load),
    };

    if (argc > 1)
        histories = (uint32_t)strtoul(argv[1], NULL, 10);
    if (argc > 2)
        seed = strtoull(argv[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
