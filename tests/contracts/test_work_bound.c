/* No policy can make a case's timers go on without end, or fill a block: the case is set aside,
 * and everything else goes on. */
#include "people.h"

#include "tl/aside.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { FIRST = 10000, HOSTILE = 1, OTHER = 2 };

static struct tl_policy policy;

static void policy_begin(uint32_t version)
{
    tl_policy_init(&policy);
    (void)snprintf(policy.name, sizeof policy.name, "own");
    (void)snprintf(policy.title, sizeof policy.title, "a member's own");
    policy.version = version;
    policy.law[0] = (struct tl_law_row){TL_LAW_JU_01, "IT", 0, TL_DATE_NONE, "for the test", {0}};
    policy.law_count = 1;
}

static struct tl_rule *daily(enum tl_action action, enum tl_feature anchor, int32_t days)
{
    char id[16];
    struct tl_rule *rule;

    (void)snprintf(id, sizeof id, "daily_%u", (unsigned)policy.rule_count);
    rule = rig_rule(&policy, id, action);
    rule->anchor = (uint8_t)anchor;
    rule->days = days;
    rule->every_days = 1;
    rule->amount_minor = action == TL_ACTION_ASSESS_FEE;
    return rule;
}

static void never_holds(struct tl_rule *rule)
{
    rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_LT, TL_FEATURE_NONE, 0);
}

/* Each fee moves the date that the other rules count from, and they begin their thousand reviews
 * again.  With all the rules that a policy may have, that is thirty million. */
static void restless_policy(void)
{
    policy_begin(1);
    daily(TL_ACTION_ASSESS_FEE, TL_FEATURE_OPENED_ON, 1)->times = 100;
    for (int i = 0; i < 3; i++)
        never_holds(daily(TL_ACTION_ALERT, TL_FEATURE_PENALTY_ON, -1000));
}

static void bound_by(struct rig *rig, uint32_t rounds)
{
    rig->contract = tl_contract_init(
        rig->memory, &(struct tl_contract_config){.genesis = &rig->genesis, .case_rounds = rounds});
}

/* One debt under `policy`, and a fine. */
static void begin(struct rig *rig, uint32_t per_block, uint32_t rounds)
{
    const struct tl_body_agreement debt = {.debt_class = TL_DEBT_PUBLIC,
                                           .product = tl_bytes_str("fine"),
                                           .jurisdiction = tl_bytes_str("IT"),
                                           .currency = 978,
                                           .policy = tl_bytes_str("own"),
                                           .opened_on = FIRST,
                                           .due_on = FIRST + 60,
                                           .principal_minor = 1000000};

    rig_open(rig, 0, per_block);
    bound_by(rig, rounds);
    rig_fines(rig, false);
    rig_publish(rig, &policy);
    rig_send(rig, CITY, TL_ENTRY_AGREEMENT, HOSTILE, FIRST, "agreement", &debt);
    rig_agreement(rig, OTHER, FIRST, 3600);
}

static uint64_t counted(struct rig *rig, uint8_t owner)
{
    uint64_t count;

    assert_int_equal(tl_aside_count(rig->state, owner, &count), TL_OK);
    return count;
}

static bool may_contact(struct rig *rig, int32_t on)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_PERMIT_REQUEST, .case_id = rig_id(HOSTILE), .value_date = on};
    const struct tl_body_act plan = {.act = TL_ACT_CONTACT, .channel = TL_CHANNEL_LETTER};
    struct tl_judgment judgment;
    struct tl_act act;

    assert_int_equal(tl_contract_permit(rig->contract, rig->state,
                                        &(struct tl_permit_plan){&entry, &plan, CITY}, &act,
                                        &judgment),
                     TL_OK);
    return judgment.allowed;
}

static void move(struct rig *rig, int32_t on)
{
    rig_send(rig, CITY, TL_ENTRY_POLICY_MOVE, HOSTILE, on, NULL,
             &(struct tl_body_policy_move){shipped_hash(&policy)});
}

static void a_restless_case_is_set_aside_and_brought_back(void **state)
{
    struct rig rig;
    struct tl_case c;
    struct tl_next_step next;
    uint32_t fees;

    (void)state;
    restless_policy();
    begin(&rig, 1, 0);
    assert_true(may_contact(&rig, FIRST));
    rig_day(&rig, FIRST + 100);
    c = rig_case(&rig, HOSTILE);
    fees = c.fees;
    assert_int_equal(c.aside, TL_ASIDE_POLICY);
    assert_int_equal(c.aside_on, FIRST + 101);
    assert_in_range(c.aside_rule, 2, 4);
    assert_in_range(fees, 1, 99);
    assert_string_equal(rig_find(&rig, TL_DECISION_ALERT, HOSTILE)->rule, "engine.set_aside");
    next = tl_next_step(&policy, &c, FIRST + 101);
    assert_int_equal(next.wait, TL_REASON_SET_ASIDE);
    assert_int_equal(next.step, TL_NEXT_NONE);
    assert_int_equal(next.owner, TL_NEXT_BY_PERSON);
    assert_int_equal(counted(&rig, CITY), 1);
    assert_int_equal(counted(&rig, NORTH), 0);
    assert_false(may_contact(&rig, FIRST + 101));

    rig_pay(&rig, HOSTILE, FIRST + 90, "late", 500);
    rig_send(&rig, CITY, TL_ENTRY_PROMISE_TO_PAY, HOSTILE, FIRST + 101, NULL,
             &(struct tl_body_promise){700, FIRST + 105});
    rig_day(&rig, FIRST + 110);
    c = rig_case(&rig, HOSTILE);
    assert_int_equal(tl_case_balance(&c), 1000000 + fees - 500);
    assert_int_equal(c.promises_broken, 1);
    assert_int_equal(rig_case(&rig, OTHER).stage, TL_STAGE_OVERDUE);

    policy_begin(2);
    daily(TL_ACTION_ALERT, TL_FEATURE_OPENED_ON, 115);
    rig_publish(&rig, &policy);
    move(&rig, FIRST + 111);
    assert_int_equal(rig_case(&rig, HOSTILE).aside, TL_ASIDE_NONE);
    assert_int_equal(counted(&rig, CITY), 0);
    assert_true(may_contact(&rig, FIRST + 111));
    rig_day(&rig, FIRST + 120);
    assert_string_equal(rig_find(&rig, TL_DECISION_ALERT, HOSTILE)->rule, "daily_0");
    rig_books(&rig);
    rig_close(&rig);
}

static void the_cut_of_blocks_changes_nothing(void **state)
{
    struct tl_hash logs[2];
    struct rig rig;

    (void)state;
    restless_policy();
    for (uint32_t i = 0; i < 2; i++) {
        begin(&rig, i == 0 ? 1 : 100, 5000);
        for (int32_t day = 1; day <= 10; day += day < 4 ? 1 : 3)
            rig_day(&rig, FIRST + day);
        rig_pay(&rig, HOSTILE, FIRST + 11, "all", 2000000);
        rig_flush(&rig);
        assert_int_equal(rig_case(&rig, HOSTILE).aside_on, FIRST + 8);
        assert_int_equal(counted(&rig, CITY), 0); /* a paid debt needs nobody */
        logs[i] = rig.log;
        rig_close(&rig);
    }
    assert_memory_equal(logs[0].b, logs[1].b, sizeof logs[0].b);
}

/* Day by day it stays within the bound; a late entry runs all those days at once. */
static void a_rerun_is_bounded_too(void **state)
{
    struct rig rig;
    struct tl_case c;

    (void)state;
    restless_policy();
    begin(&rig, 1, 5000);
    for (int32_t day = 1; day <= 5; day++)
        rig_day(&rig, FIRST + day);
    rig_pay(&rig, HOSTILE, FIRST, "late", 500);
    c = rig_case(&rig, HOSTILE);
    assert_int_equal(c.aside, TL_ASIDE_NONE);
    assert_int_equal(tl_case_balance(&c), 1000000 + 5 - 500);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, HOSTILE), 1); /* not recalculated */
    rig_close(&rig);
}

/* Interest is booked before each try, and a recall of what is not placed never counts as done.
 * That was more leaves than a block has. */
static void a_policy_cannot_fill_a_block_with_leaves(void **state)
{
    struct rig rig;

    (void)state;
    policy_begin(1);
    for (int32_t i = 0; i < 30; i++)
        daily(TL_ACTION_RECALL_PLACEMENT, TL_FEATURE_OPENED_ON, 1000 * i);
    begin(&rig, 1, 0);
    rig_terms(&rig, HOSTILE, FIRST, 1000);
    rig_day(&rig, FIRST + 30000);
    assert_int_equal(rig_case(&rig, HOSTILE).aside, TL_ASIDE_POLICY);
    assert_in_range(rig.leaves, 4000, 5000);
    move(&rig, FIRST + 30001); /* to the same version: the catch-up was all that was wrong */
    assert_int_equal(rig_case(&rig, HOSTILE).aside, TL_ASIDE_NONE);
    rig_books(&rig);
    rig_close(&rig);
}

/* A fee that only the balance prevents leaves a trace at each review. */
static void daily_rules_catch_up_on_years_in_little_room(void **state)
{
    struct rig rig;
    size_t used;

    (void)state;
    policy_begin(1);
    for (int i = 0; i < 8; i++)
        never_holds(daily(TL_ACTION_ASSESS_FEE, TL_FEATURE_OPENED_ON, 1));
    begin(&rig, 1, 0);
    used = rig.arena.used;
    rig_day(&rig, FIRST + 3650);
    assert_int_equal(rig_case(&rig, HOSTILE).aside, TL_ASIDE_NONE);
    assert_in_range(rig.arena.used - used, 0, 100000);
    rig_close(&rig);
}

static void shipped_policies_stay_far_below_the_bound(void **state)
{
    static const char *const names[] = {"us-commercial", "us-consumer-segments",
                                        "us-consumer-third-party", "us-consumer"};
    struct rig rig;

    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct tl_body_agreement debt;

        shipped_load(&policy, names[i]);
        shipped_open(&rig, 1);
        bound_by(&rig, TL_CASE_ROUNDS_MAX / 64u);
        rig_publish(&rig, &policy);
        debt = shipped_debt(&policy, SHIPPED_START + 10, 500000);
        rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, 1, SHIPPED_START, NULL, &debt);
        rig_terms(&rig, 1, SHIPPED_START, 1000);
        rig_day(&rig, SHIPPED_START + 30 * 365);
        assert_int_not_equal(rig_case(&rig, 1).stage, TL_STAGE_CURRENT);
        assert_int_equal(rig_case(&rig, 1).aside, TL_ASIDE_NONE);
        rig_close(&rig);
    }
}

/* No data makes installments endless, so a low bound stands in for a fault of the contract. */
static void all_timers_rest_if_the_calendar_does_not_end(void **state)
{
    const struct tl_body_plan plan = {100, 20, TL_STEP_WEEK, 3, FIRST + 7, TL_DATE_NONE};
    struct rig rig;

    (void)state;
    policy_begin(1);
    rig_rule(&policy, "plan", TL_ACTION_PERMIT_PLAN)->trigger = TL_TRIGGER_ASKED;
    begin(&rig, 1, 5);
    rig_send(&rig, CITY, TL_ENTRY_PLAN_OFFER, HOSTILE, FIRST, NULL, &plan);
    rig_send(&rig, CITY, TL_ENTRY_PLAN_ACCEPT, HOSTILE, FIRST, NULL,
             &(struct tl_body_answer){TL_BYTES_NONE});
    rig_pay(&rig, HOSTILE, FIRST + 1, "ahead", 1500);
    rig_day(&rig, FIRST + 100);
    assert_int_equal(rig_case(&rig, HOSTILE).aside, TL_ASIDE_ALL);
    assert_int_equal(rig_case(&rig, HOSTILE).next_due, TL_DATE_NONE);
    rig_pay(&rig, HOSTILE, FIRST + 101, "p", 500);
    assert_int_equal(rig_case(&rig, HOSTILE).paid_minor, 2000);
    bound_by(&rig, 0);
    move(&rig, FIRST + 101);
    rig_day(&rig, FIRST + 400);
    assert_int_equal(rig_case(&rig, HOSTILE).aside, TL_ASIDE_NONE);
    assert_int_equal(rig_case(&rig, HOSTILE).deals_broken, 0);
    rig_books(&rig);
    rig_close(&rig);
}

static void a_persons_protection_reaches_a_case_that_is_set_aside(void **state)
{
    static struct people p;

    (void)state;
    shipped_load(&p.policy, "us-consumer-third-party");
    people_open(&p, 1);
    people_debt(&p, CITY, 1, 7, p.today - 100);
    bound_by(&p.rig, 1);
    people_morning(&p, p.today + 100);
    assert_int_not_equal(rig_case(&p.rig, 1).aside, TL_ASIDE_NONE);
    bound_by(&p.rig, 0);
    people_debt(&p, CITY, 2, 7, p.today - 100);
    people_send(&p, CITY, TL_ENTRY_BANKRUPTCY_FILED, 2, &(struct tl_body_bankruptcy){.chapter = 7});
    assert_int_not_equal(rig_case(&p.rig, 1).holds & 1u << TL_HOLD_BANKRUPTCY_STAY, 0);
    rig_close(&p.rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_restless_case_is_set_aside_and_brought_back),
        cmocka_unit_test(the_cut_of_blocks_changes_nothing),
        cmocka_unit_test(a_rerun_is_bounded_too),
        cmocka_unit_test(a_policy_cannot_fill_a_block_with_leaves),
        cmocka_unit_test(daily_rules_catch_up_on_years_in_little_room),
        cmocka_unit_test(shipped_policies_stay_far_below_the_bound),
        cmocka_unit_test(all_timers_rest_if_the_calendar_does_not_end),
        cmocka_unit_test(a_persons_protection_reaches_a_case_that_is_set_aside),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
