/* Among several members a day closes only when it is over, at the ledger's offset from UTC. */
#include "rig.h"

#include "tl/days.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

enum { TODAY = 10010 };

static uint64_t midnight_ms(int32_t day, int32_t offset_min)
{
    return (uint64_t)((int64_t)day * 1440 - offset_min) * 60000u;
}

/* At noon UTC, with a promise that falls due today. */
static void begin(struct rig *rig, uint32_t rules, int32_t offset_min)
{
    rig_open(rig, 0, 1);
    rig->genesis.utc_offset_min = offset_min;
    rig_rules(rig, rules);
    rig->time_ms = midnight_ms(TODAY, offset_min) + 43200000u;
    rig_fines(rig, false);
    rig_agreement(rig, 1, 10000, 3600);
    rig_day(rig, TODAY - 1);
    rig_send(rig, CITY, TL_ENTRY_PROMISE_TO_PAY, 1, TODAY, NULL,
             &(struct tl_body_promise){1000, TODAY});
}

static int32_t close_as(struct rig *rig, uint32_t member, int32_t day)
{
    struct tl_clock clock;

    rig_send(rig, member, TL_ENTRY_DAY_CLOSE, 0, day, NULL, &(struct tl_body_day){day});
    assert_int_equal(tl_clock_load(&clock, rig->state, &rig->genesis), TL_OK);
    return clock.closed_on;
}

static void a_day_closes_at_its_end_and_no_sooner(void **state)
{
    static const int32_t offsets[] = {0, -480, TL_UTC_OFFSET_MIN, 330, TL_UTC_OFFSET_MAX};
    struct rig rig;

    (void)state;
    for (size_t i = 0; i < sizeof offsets / sizeof offsets[0]; i++) {
        begin(&rig, TL_RULES_NEWEST, offsets[i]);
        rig.time_ms = midnight_ms(TODAY + 1, offsets[i]) - 1u;
        assert_int_equal(close_as(&rig, BUREAU, TODAY + 1), TODAY - 1);
        assert_int_equal(close_as(&rig, BUREAU, TODAY), TODAY - 1);
        assert_int_equal(close_as(&rig, CITY, TODAY), TODAY - 1);
        assert_int_equal(rig.decision[rig.decisions - 1u].type, TL_DECISION_DENIED);
        assert_int_equal(rig_case(&rig, 1).promises_broken, 0);
        assert_int_equal(tl_day_end_s(&rig.genesis, TODAY) * 1000, ++rig.time_ms);
        assert_int_equal(close_as(&rig, BUREAU, TODAY), TODAY);
        assert_int_equal(rig_case(&rig, 1).promises_broken, 1);
        rig_close(&rig);
    }
}

static void older_rules_let_anybody_close_tomorrow(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 15, 0);
    assert_int_equal(close_as(&rig, BUREAU, TODAY + 1), TODAY + 1);
    rig_close(&rig);
}

/* Its work must go on after the rules were raised, or a second member has joined. */
static void a_day_that_was_closed_early_can_be_closed_again(void **state)
{
    struct rig rig;
    uint32_t decisions;

    (void)state;
    begin(&rig, 15, 0);
    assert_int_equal(close_as(&rig, CITY, TODAY), TODAY);
    rig_rules(&rig, TL_RULES_NEWEST);
    decisions = rig.decisions;
    assert_int_equal(close_as(&rig, CITY, TODAY), TODAY);
    assert_int_equal(rig.decisions, decisions);
    assert_int_equal(close_as(&rig, CITY, TODAY + 1), TODAY);
    rig_close(&rig);
}

static void a_suspended_member_counts_and_a_removed_one_does_not(void **state)
{
    struct tl_epoch epoch = {.genesis = {.rules = TL_RULES_NEWEST, .members.count = 1}};

    (void)state;
    assert_false(tl_days_must_be_over(&epoch));
    epoch.genesis.members.count = 2;
    epoch.suspended = 2;
    assert_true(tl_days_must_be_over(&epoch));
    epoch.suspended = 0;
    epoch.removed = 2;
    assert_false(tl_days_must_be_over(&epoch));
}

static void days_that_close_by_the_clock_follow_the_offset(void **state)
{
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig.genesis.time_source = TL_TIME_BLOCK;
    rig.genesis.utc_offset_min = -480;
    rig.genesis.created_ms = rig.time_ms = midnight_ms(TODAY + 1, 0); /* 4 pm there */
    rig_rules(&rig, TL_RULES_NEWEST);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, TODAY, 3600);
    rig_send(&rig, CITY, TL_ENTRY_PROMISE_TO_PAY, 1, TODAY, NULL,
             &(struct tl_body_promise){1000, TODAY});
    rig.time_ms = midnight_ms(TODAY + 1, -480) - 1u;
    rig_agreement(&rig, 2, TODAY, 3600);
    assert_int_equal(rig_case(&rig, 1).promise_on, TODAY);
    rig.time_ms++;
    rig_agreement(&rig, 3, TODAY, 3600);
    assert_int_equal(rig_case(&rig, 1).promises_broken, 1);
    rig_close(&rig);
}

static void nodes_close_only_shared_ledgers_and_no_history(void **state)
{
    const uint64_t now_ms = midnight_ms(TODAY + 5, 0);
    struct tl_epoch epoch = {.genesis = {.rules = TL_RULES_NEWEST,
                                         .time_source = TL_TIME_CALENDAR,
                                         .created_ms = midnight_ms(TODAY, 0),
                                         .nodes_close_days = true,
                                         .members.count = 2}};

    (void)state;
    assert_int_equal(tl_day_due_to_close(&epoch, TODAY - 1, now_ms), TODAY + 4);
    assert_int_equal(tl_day_due_to_close(&epoch, TODAY - 1, now_ms - 1u), TODAY + 3);
    assert_int_equal(tl_day_due_to_close(&epoch, TODAY + 5, now_ms), TODAY + 5);
    assert_int_equal(tl_day_due_to_close(&epoch, TODAY - 2, now_ms), TODAY - 2);
    epoch.removed = 2;
    assert_false(tl_nodes_close_days(&epoch));
    epoch.removed = 0;
    epoch.genesis.nodes_close_days = false;
    assert_false(tl_nodes_close_days(&epoch));
    epoch.genesis.time_source = TL_TIME_BLOCK;
    assert_true(tl_nodes_close_days(&epoch));
    epoch.genesis.rules = 17;
    assert_false(tl_nodes_close_days(&epoch));
}

/* The bureau's one key is made a node's. */
static void a_node_closes_a_day_only_if_the_members_let_it(void **state)
{
    struct rig rig;

    (void)state;
    for (int allowed = 0; allowed <= 1; allowed++) {
        rig_open(&rig, 0, 1);
        rig.node_keys = 1u << BUREAU;
        rig_roles(&rig, BUREAU, TL_ROLE_BUREAU);
        rig.genesis.nodes_close_days = allowed;
        rig.genesis.created_ms = rig.time_ms = midnight_ms(TODAY, 0);
        rig_rules(&rig, TL_RULES_NEWEST);
        rig_day(&rig, TODAY - 2);
        assert_int_equal(close_as(&rig, BUREAU, TODAY - 1), TODAY - 2); /* that is history */
        rig_day(&rig, TODAY - 1);
        assert_int_equal(close_as(&rig, BUREAU, TODAY), TODAY - 1);
        rig.time_ms = midnight_ms(TODAY + 1, 0);
        assert_int_equal(close_as(&rig, BUREAU, TODAY), TODAY - 1 + allowed);
        rig_close(&rig);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_day_closes_at_its_end_and_no_sooner),
        cmocka_unit_test(older_rules_let_anybody_close_tomorrow),
        cmocka_unit_test(a_day_that_was_closed_early_can_be_closed_again),
        cmocka_unit_test(a_suspended_member_counts_and_a_removed_one_does_not),
        cmocka_unit_test(days_that_close_by_the_clock_follow_the_offset),
        cmocka_unit_test(nodes_close_only_shared_ledgers_and_no_history),
        cmocka_unit_test(a_node_closes_a_day_only_if_the_members_let_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
