/* Waiting policies, by example: us-commercial reminds on days 5 and 15, calls on day 25, demands on
 * day 35 and places on day 60.  What holds of every history is in test_next_step. */
#include "shipped.h"

#include "tl/law.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct rig rig;
static struct tl_policy policy;
static int32_t due_on;
static int32_t today;

static void begin_under(const char *name, int32_t days_late, int64_t minor)
{
    struct tl_body_agreement debt;

    shipped_load(&policy, name);
    shipped_open(&rig, 1);
    rig_publish(&rig, &policy);
    today = SHIPPED_START;
    due_on = today - days_late;
    debt = shipped_debt(&policy, due_on, minor);
    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, 1, today, NULL, &debt);
}

/* Too small for an agency. */
static void begin(int32_t days_late)
{
    begin_under("us-commercial", days_late, 20000);
}

static int end(void **state)
{
    (void)state;
    rig_close(&rig);
    return 0;
}

/* It is the morning of that day past due. */
static void morning(int32_t day)
{
    today = due_on + day;
    rig_day(&rig, today - 1);
}

static void enter(enum tl_type type, const void *body)
{
    rig_send(&rig, CITY, type, 1, today, NULL, body);
}

static struct tl_next_step next(void)
{
    const struct tl_case c = rig_case(&rig, 1);

    return tl_next_step(&policy, &c, today);
}

#define assert_task(what, day, is_ready)                                                           \
    do {                                                                                           \
        assert_int_equal(next().step, TL_NEXT_TASK);                                               \
        assert_int_equal(next().kind, TL_DUE_##what);                                              \
        assert_int_equal(next().on - due_on, day);                                                 \
        assert_int_equal(next().ready, is_ready);                                                  \
    } while (0)

static void work(const char *ref)
{
    const struct tl_next_step task = next();

    assert_true(task.ready);
    shipped_do(&rig, &task, 1, today, ref);
}

static uint32_t count(enum tl_type type)
{
    return rig_count(&rig, type, 1);
}

static struct tl_rule *rule(const char *id)
{
    uint32_t i = 0;

    while (strcmp(policy.rule[i].id, id) != 0)
        i++;
    return &policy.rule[i];
}

static void nothing_passes_while_a_letter_is_unsent(void **state)
{
    (void)state;
    begin_under("us-commercial", 0, 2500000);
    morning(400);
    assert_task(REMINDER, 5, true);
    assert_int_equal(next().wait, TL_REASON_TASK);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 1);
    assert_int_equal(count(TL_DECISION_PLACEMENT_OFFERED) + count(TL_DECISION_CHARGED_OFF), 0);
}

static void steps_count_from_the_recorded_letter(void **state)
{
    (void)state;
    begin(0);
    morning(6);
    work(NULL);
    assert_task(REMINDER, 15, false);
    morning(23); /* a week late */
    work(NULL);
    assert_task(CALL, 32, false);
    morning(33);
    work(NULL);
    assert_task(DEMAND, 42, false);
    morning(100);
    assert_task(DEMAND, 42, true);
    work(NULL);
    assert_int_equal(next().wait, TL_REASON_DEADLINE);
    assert_int_equal(next().until_on, due_on + 114);
    assert_task(CALL, 115, false);
    morning(115);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_DEMAND);
    morning(116);
    assert_task(CALL, 115, true);
    work(NULL);
    assert_task(CALL, 130, false);
    morning(2000); /* and is never forgotten */
    assert_int_equal(count(TL_DECISION_CHARGED_OFF), 1);
    assert_task(REMINDER, 270, true);
}

static void a_call_that_nobody_answers_holds_the_demand_for_two_weeks(void **state)
{
    (void)state;
    begin(15);
    work(NULL);
    morning(30);
    enter(TL_ENTRY_CONTACT_ATTEMPT, &(struct tl_body_contact){.outcome = TL_CONTACT_NO_ANSWER});
    morning(39);
    assert_task(CALL, 25, true);
    morning(40);
    assert_task(DEMAND, 39, true);
}

static void a_late_debt_has_one_step_on_its_first_day(void **state)
{
    static const struct {
        int32_t late, kind, then_kind, then_in;
    } rows[] = {{5, TL_DUE_REMINDER, TL_DUE_REMINDER, 10},
                {20, TL_DUE_REMINDER, TL_DUE_CALL, 10},
                {30, TL_DUE_REMINDER, TL_DUE_CALL, 10},
                {85, TL_DUE_DEMAND, TL_DUE_CALL, 15}};

    for (size_t i = 0; i < 2 * sizeof rows / sizeof rows[0]; i++) {
        const bool at_once = i % 2 == 0;

        if (i > 0)
            end(state);
        begin(rows[i / 2].late);
        assert_int_equal(next().kind, rows[i / 2].kind);
        assert_int_equal(next().on, SHIPPED_START);
        assert_true(next().ready);
        if (at_once)
            work(NULL);
        assert_int_equal(next().ready, !at_once);
        morning(rows[i / 2].late + 1);
        assert_in_range(count(TL_DECISION_ACTION_DUE), !at_once, 1);
        if (!at_once)
            work(NULL);
        assert_int_equal(next().kind, rows[i / 2].then_kind);
        assert_int_equal(next().on - SHIPPED_START,
                         rows[i / 2].then_in + (!at_once && rows[i / 2].kind == TL_DUE_DEMAND));
    }
}

static void a_late_debt_goes_on_from_its_stated_past(void **state)
{
    (void)state;
    begin(85);
    enter(TL_ENTRY_TAKEN_OVER,
          &(struct tl_body_taken_over){0, 20000, TL_DATE_NONE, TL_DATE_NONE, TL_STAGE_DEMAND, 2,
                                       today - 4, today + 10, TL_BYTES_NONE, TL_DATE_NONE});
    assert_task(CALL, 96, false);
}

static void a_returned_demand_has_no_deadline(void **state)
{
    (void)state;
    begin(85);
    work("first");
    morning(90);
    enter(TL_ENTRY_DELIVERY_RESULT, &(struct tl_body_delivery){tl_bytes_str("first"), false});
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 1);
    morning(150);
    assert_task(DEMAND, 90, true);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_DEMAND);
    /* No address is found.  The owner goes on without the letter; nobody else can. */
    rig_send(&rig, BUREAU, TL_ENTRY_RECORD, 1, today, NULL,
             &(struct tl_body_record){.act = tl_bytes_str("demand")});
    assert_task(DEMAND, 90, true);
    enter(TL_ENTRY_RECORD, &(struct tl_body_record){.act = tl_bytes_str("demand")});
    assert_int_equal(next().until_on, due_on + 164);
}

static void a_hold_past_the_due_date_drops_the_early_reminder(void **state)
{
    static const char *const names[] = {"us-commercial", "us-consumer"};
    static const int32_t reminded_on[] = {24, 22}; /* days 5 and 3, if the release is day 1 */
    const struct tl_body_hold hold = {TL_HOLD_MANUAL, TL_BYTES_NONE};

    for (size_t i = 0; i < 2; i++) {
        if (i > 0)
            (void)end(state);
        begin_under(names[i], -10, 100000);
        enter(TL_ENTRY_HOLD_SET, &hold);
        morning(20);
        enter(TL_ENTRY_HOLD_RELEASE, &hold);
        assert_task(REMINDER, reminded_on[i], false);
        morning(25);
        assert_task(REMINDER, reminded_on[i], true);
        assert_int_equal(count(TL_DECISION_ACTION_DUE), 1);
    }
}

static void a_late_early_reminder_delays_nothing(void **state)
{
    static const char *const names[] = {"us-commercial", "us-consumer"};
    static const int32_t reminded_on[] = {5, 3};
    const struct tl_body_hold hold = {TL_HOLD_MANUAL, TL_BYTES_NONE};

    for (size_t i = 0; i < 2; i++) {
        if (i > 0)
            (void)end(state);
        begin_under(names[i], -10, 100000);
        enter(TL_ENTRY_HOLD_SET, &hold);
        morning(0);
        enter(TL_ENTRY_HOLD_RELEASE, &hold);
        morning(1);
        assert_int_equal(count(TL_DECISION_ACTION_DUE), 1);
        morning(6);
        assert_task(REMINDER, reminded_on[i], true);
    }
}

static void a_person_decides_when_contact_is_forbidden(void **state)
{
    (void)state;
    begin_under("us-consumer", 0, 100000);
    enter(TL_ENTRY_CEASE_COMMUNICATION, &(struct tl_body_cease){.written = true});
    assert_int_equal(next().wait, TL_REASON_HOLD);
    assert_int_equal(next().hold, TL_HOLD_CEASE);
    morning(120);
    assert_task(REVIEW, 60, true);
    assert_int_equal(next().owner, TL_NEXT_BY_PERSON);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 1);
    work(NULL);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_INTERNAL);
    assert_int_equal(next().step, TL_NEXT_PLACEMENT);
}

static void the_regulators_charge_off_keeps_its_day_and_the_letter(void **state)
{
    (void)state;
    begin_under("us-consumer", 85, 100000);
    morning(200);
    assert_int_equal(rig_case(&rig, 1).charged_off_on, due_on + 180);
    assert_int_equal(count(TL_DECISION_VIOLATION), 0);
    assert_task(DEMAND, 85, true);
}

static void a_promise_pauses_reminders_and_is_followed_up(void **state)
{
    (void)state;
    begin(5);
    work(NULL);
    enter(TL_ENTRY_PROMISE_TO_PAY, &(struct tl_body_promise){20000, due_on + 30});
    morning(30);
    assert_int_equal(next().wait, TL_REASON_PROMISE);
    assert_int_equal(next().until_on, due_on + 30);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 0);
    morning(32);
    assert_task(CALL, 31, true);
    work(NULL);
    assert_task(REMINDER, 42, false);
    assert_string_equal(policy.rule[next().rule].id, "commercial.reminder-2");
}

static void small_and_sued_debts_say_why_they_wait(void **state)
{
    begin_under("us-commercial", 85, 499);
    assert_int_equal(next().step, TL_NEXT_NONE);
    assert_int_equal(next().wait, TL_REASON_BELOW_MINIMUM);
    end(state);
    begin_under("us-commercial", 85, 100000);
    work(NULL);
    morning(101);
    enter(TL_ENTRY_LEGAL_RELEASE,
          &(struct tl_body_release){tl_bytes_str("counsel"), tl_bytes_str("US-XX"), today + 100});
    assert_int_equal(next().wait, TL_REASON_SUIT);
}

static void older_rules_deny_a_waiting_policy(void **state)
{
    (void)state;
    shipped_load(&policy, "us-commercial");
    assert_int_equal(tl_rules_for_policy(&policy), 15);
    rig_open(&rig, 0, 1);
    rig_rules(&rig, 14);
    rig_publish(&rig, &policy);
    assert_int_equal(rig.decisions, 1);
    assert_int_equal(rig.decision[0].type, TL_DECISION_DENIED);
}

/* ---- moving to another version ---- */

/* Publishes `policy` as the next version; false: the case's move to it is denied. */
static bool moved(void)
{
    const uint32_t denied = count(TL_DECISION_DENIED);

    policy.version++;
    rig_publish(&rig, &policy);
    enter(TL_ENTRY_POLICY_MOVE, &(struct tl_body_policy_move){shipped_hash(&policy)});
    return count(TL_DECISION_DENIED) == denied;
}

static void a_moved_case_keeps_its_place(void **state)
{
    (void)state;
    begin(0);
    morning(6);
    work(NULL);
    morning(16);
    /* Every index shifts, and a new reminder lies between the two that were asked for. */
    policy.rule[0] = *rule("commercial.reminder-1");
    (void)snprintf(policy.rule[0].id, sizeof policy.rule[0].id, "between");
    policy.rule[0].days = 10;
    memmove(policy.rule + 1, policy.rule, policy.rule_count++ * sizeof policy.rule[0]);
    (void)snprintf(policy.rule[0].id, sizeof policy.rule[0].id, "fee");
    policy.rule[0].action = TL_ACTION_ASSESS_FEE;
    policy.rule[0].amount_minor = 2500;
    rule("commercial.contact")->days = rule("commercial.call")->days = 20;
    assert_true(moved());
    assert_task(REMINDER, 15, true);
    assert_string_equal(policy.rule[next().rule].id, "commercial.reminder-2");
    work(NULL);
    morning(21);
    assert_task(CALL, 20, true);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 3);
    assert_int_equal(count(TL_DECISION_FEE_ASSESSED), 0);
    enter(TL_ENTRY_POLICY_MOVE, &(struct tl_body_policy_move){shipped_hash(&policy)});
    enter(TL_ENTRY_POLICY_MOVE, &(struct tl_body_policy_move){{{1}}});
    assert_int_equal(count(TL_DECISION_DENIED), 2);
}

static void rename_policy(void)
{
    memset(policy.name, 0, sizeof policy.name);
    (void)snprintf(policy.name, sizeof policy.name, "us-commercial:Other");
}

static void rules_16_move_a_case_to_another_policy(void **state)
{
    (void)state;
    begin(0);
    rig_rules(&rig, 16);
    morning(6);
    rename_policy();
    rule("commercial.reminder-1")->kind = TL_DUE_REVIEW;
    assert_true(moved());
    assert_true(tl_bytes_eq(rig_case(&rig, 1).policy_name, tl_bytes_str(policy.name)));
    assert_false(rig_case(&rig, 1).task_open && rig_case(&rig, 1).task == TL_DUE_REMINDER);
    enter(TL_ENTRY_POLICY_MOVE, &(struct tl_body_policy_move){{{1}}});
    assert_int_equal(count(TL_DECISION_DENIED), 1);
}

static void rules_15_do_not(void **state)
{
    (void)state;
    begin(0);
    rig_rules(&rig, 15);
    rename_policy();
    assert_false(moved());
}

static void a_move_to_waiting_asks_for_the_demand_that_was_never_sent(void **state)
{
    (void)state;
    begin(0);
    policy.waiting = false;
    policy.demand_days = policy.call_days = 0;
    assert_true(moved());
    morning(55);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_INTERNAL);
    policy.waiting = true;
    policy.demand_days = 14;
    assert_true(moved());
    assert_task(DEMAND, 55, true);
}

static void a_move_keeps_the_agencys_terms(void **state)
{
    (void)state;
    begin(0);
    enter(TL_ENTRY_PLACEMENT_OFFER,
          &(struct tl_body_offer){tl_bytes_str("agency-a"), TL_BYTES_NONE});
    policy.commission[1] = policy.commission[0];
    policy.commission[0].rate_bp[0] = 1000;
    assert_false(moved());
    policy.commission_count = 2;
    policy.commission[1].name[0] = 'x';
    assert_true(moved());
    rig_pay(&rig, 1, today, "p", 10000);
    assert_int_equal(rig_find(&rig, TL_DECISION_COMMISSION_DUE, 1)->amount_minor, 5000);
    assert_int_equal(rig_case(&rig, 1).holder, NORTH);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, end)
    const struct CMUnitTest tests[] = {
        TEST(nothing_passes_while_a_letter_is_unsent),
        TEST(steps_count_from_the_recorded_letter),
        TEST(a_call_that_nobody_answers_holds_the_demand_for_two_weeks),
        TEST(a_late_debt_has_one_step_on_its_first_day),
        TEST(a_late_debt_goes_on_from_its_stated_past),
        TEST(a_returned_demand_has_no_deadline),
        TEST(a_hold_past_the_due_date_drops_the_early_reminder),
        TEST(a_late_early_reminder_delays_nothing),
        TEST(a_person_decides_when_contact_is_forbidden),
        TEST(the_regulators_charge_off_keeps_its_day_and_the_letter),
        TEST(a_promise_pauses_reminders_and_is_followed_up),
        TEST(small_and_sued_debts_say_why_they_wait),
        TEST(older_rules_deny_a_waiting_policy),
        TEST(a_moved_case_keeps_its_place),
        TEST(rules_16_move_a_case_to_another_policy),
        TEST(rules_15_do_not),
        TEST(a_move_to_waiting_asks_for_the_demand_that_was_never_sent),
        TEST(a_move_keeps_the_agencys_terms),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
