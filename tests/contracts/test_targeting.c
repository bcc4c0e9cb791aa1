/* Risk bands and experiments: what they may decide, and that they move nothing else. */
#include "script.h"
#include "shipped.h"

#include "tl/experiment.h"
#include "tl/guest.h"
#include "tl/hash.h"

#include "tl/scorecard.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { START = SHIPPED_START, DUE = START + 10 };

static struct tl_policy policy;
static struct rig rig;

static struct tl_rule *rule_named(const char *id)
{
    for (uint32_t i = 0; i < policy.rule_count; i++)
        if (strcmp(policy.rule[i].id, id) == 0)
            return &policy.rule[i];
    fail_msg("no rule %s", id);
    return NULL;
}

static struct tl_rule *targeted(const char *id, enum tl_action_kind kind, int32_t days,
                                enum tl_feature feature, int64_t value)
{
    struct tl_rule *rule = rig_rule(&policy, id, TL_ACTION_ACTION_DUE);

    rule->kind = (uint8_t)kind;
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = days;
    rig_clause(rule, feature, TL_OP_EQ, TL_FEATURE_NONE, value);
    return rule;
}

/* The shipped policy with a fee, in which bands and arms decide four rules. */
static void open_ledger(void)
{
    struct tl_rule *fee;

    shipped_load(&policy, "us-commercial");
    rig_clause(rule_named("commercial.reminder-1"), TL_FEATURE_RISK, TL_OP_NE, TL_FEATURE_NONE,
               TL_RISK_LOW);
    targeted("early", TL_DUE_REMINDER, 1, TL_FEATURE_RISK, TL_RISK_HIGH);
    targeted("early-call", TL_DUE_CALL, 20, TL_FEATURE_RISK, TL_RISK_HIGH)->trigger =
        TL_TRIGGER_BOTH;
    targeted("trial", TL_DUE_REMINDER, 9, TL_FEATURE_TIMING_ARM, 1);
    fee = rig_rule(&policy, "fee", TL_ACTION_ASSESS_FEE);
    fee->anchor = TL_FEATURE_DUE_ON;
    fee->days = 6;
    fee->amount_minor = 2500;
    shipped_open(&rig, 1);
    rig_publish(&rig, &policy);
}

static struct tl_hash subject_of(uint32_t no)
{
    struct tl_hash subject;

    tl_hash_plain(&subject, tl_bytes(&(uint8_t){(uint8_t)no}, 1));
    return subject;
}

static void open_debt(uint32_t no, uint32_t customer, int32_t due_on)
{
    const struct tl_hash subject = subject_of(customer);
    struct tl_body_agreement body = shipped_debt(&policy, due_on, 100000);

    body.subject = tl_bytes(subject.b, sizeof subject.b);
    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, no, START, NULL, &body);
}

static void rate(uint32_t member, uint32_t no, enum tl_risk band, int32_t on)
{
    rig_send(&rig, member, TL_ENTRY_RISK_BAND, no, on, NULL,
             &(struct tl_body_risk_band){(uint8_t)band, {{7}}});
}

static uint32_t fired(uint32_t no, const char *rule)
{
    const struct tl_id id = rig_id(no);
    uint32_t count = 0;

    for (uint32_t i = 0; i < rig.decisions; i++)
        count += rig.decision[i].type == TL_DECISION_ACTION_DUE &&
                 memcmp(&rig.decision[i].case_id, &id, sizeof id) == 0 &&
                 strcmp(rig.decision[i].rule, rule) == 0;
    return count;
}

static uint16_t last_decision(void)
{
    return rig.decision[rig.decisions - 1u].type;
}

/* ---- what a policy may do with them ---- */

static void refused(const char *words)
{
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_policy_fault fault;
    const uint32_t decisions = rig.decisions;

    assert_false(tl_policy_check(&policy, &fault));
    if (strstr(fault.why, words) == NULL)
        fail_msg("%s: %s", policy.rule[fault.rule].id, fault.why);
    assert_true(tl_policy_encode(&policy, &out));
    rig_send(&rig, CITY, TL_ENTRY_POLICY_PUBLISH, 0, START, NULL,
             &(struct tl_body_policy){tl_buf_bytes(&out)});
    assert_int_equal(rig.decisions, decisions + 1u);
    assert_int_equal(last_decision(), TL_DECISION_DENIED);
}

static bool is_contact(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_ACTION_DUE &&
           (rule->kind == TL_DUE_REMINDER || rule->kind == TL_DUE_PREDUE_REMINDER ||
            rule->kind == TL_DUE_CALL);
}

static void only_reminders_and_calls_read_them(void **state)
{
    static struct tl_policy shipped;
    struct tl_policy_fault fault;

    (void)state;
    shipped_load(&shipped, "us-consumer");
    shipped_open(&rig, 1);
    for (uint32_t i = 0; i <= shipped.rule_count; i++) {
        const enum tl_feature feature = (enum tl_feature)(TL_FEATURE_RISK + i % 3u);
        struct tl_rule *rule = &policy.rule[i];

        policy = shipped;
        if (i == shipped.rule_count) {
            rig_rule(&policy, "fee", TL_ACTION_ASSESS_FEE)->amount_minor = 100;
            rule->anchor = TL_FEATURE_DUE_ON;
        }
        rule->guard_count = 0;
        memset(rule->guard, 0, sizeof rule->guard);
        rig_clause(rule, i % 2u ? feature : TL_FEATURE_NONE, TL_OP_LT,
                   i % 2u ? TL_FEATURE_NONE : feature, 0);
        if (is_contact(rule))
            assert_true(tl_policy_check(&policy, &fault));
        else
            refused("only reminders and calls");
    }
    policy = shipped;
    targeted("past-holds", TL_DUE_CALL, 1, TL_FEATURE_RISK, 3)->action_class = TL_CLASS_NONE;
    refused("class contact");
    rig_close(&rig);
}

static void no_other_rule_reads_what_they_leave_behind(void **state)
{
    static const enum tl_feature marks[] = {TL_FEATURE_NOTICES,  TL_FEATURE_REMINDED_ON,
                                            TL_FEATURE_CONTACTS, TL_FEATURE_WORKED_ON,
                                            TL_FEATURE_RESPONSE, TL_FEATURE_BAND};
    struct tl_policy_fault fault;

    (void)state;
    shipped_open(&rig, 1);
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
        struct tl_rule *rule;

        shipped_load(&policy, "us-commercial");
        rule = rule_named("commercial.place");
        if (tl_feature_kind(marks[i]) == TL_FEATURE_IS_DATE)
            rule->anchor = (uint8_t)marks[i];
        else
            rig_clause(rule, marks[i], TL_OP_GT, TL_FEATURE_NONE, 1);
        assert_true(tl_policy_check(&policy, &fault));
        targeted("early", TL_DUE_REMINDER, 1, TL_FEATURE_RISK, TL_RISK_HIGH);
        refused("past reminders");
    }
    rig_close(&rig);
}

static void no_scorecard_reads_them(void **state)
{
    static uint8_t bytes[TL_SCORE_BYTES_MAX];
    static struct tl_scorecard card = {
        .name = "one", .version = 1, .features = 1, .feature = {{.bins = 1}}, .bands = 1};
    static const char *const names[] = {"risk", "call_arm", "payments"};

    (void)state;
    open_ledger();
    for (uint32_t i = 0; i < 3; i++) {
        struct tl_buf out = tl_buf(bytes, sizeof bytes);
        const uint32_t decisions = rig.decisions;

        (void)snprintf(card.feature[0].name, sizeof card.feature[0].name, "%s", names[i]);
        assert_true(tl_scorecard_encode(&card, &out));
        rig_send(&rig, CITY, TL_ENTRY_SCORECARD_PUBLISH, 0, START, NULL,
                 &(struct tl_body_scorecard){tl_bytes_str(policy.name), tl_buf_bytes(&out), false});
        assert_int_equal(rig.decisions, decisions + (i < 2));
    }
    rig_close(&rig);
}

static void older_rules_know_none_of_it(void **state)
{
    (void)state;
    shipped_load(&policy, "us-commercial");
    assert_int_equal(tl_rules_for_policy(&policy), 15);
    targeted("early", TL_DUE_REMINDER, 1, TL_FEATURE_RISK, TL_RISK_HIGH);
    assert_int_equal(tl_rules_for_policy(&policy), 16);
    assert_false(tl_rules_have_type(15, TL_ENTRY_RISK_BAND));
    assert_false(tl_rules_have_type(15, TL_ENTRY_EXPERIMENT));
}

/* ---- bands ---- */

static void a_band_decides_reminders_and_calls(void **state)
{
    (void)state;
    open_ledger();
    for (uint32_t no = 1; no <= 3; no++)
        open_debt(no, no, DUE);
    open_debt(4, 4, START - 7); /* both of its first reminders are over */
    rate(CITY, 1, TL_RISK_LOW, START);
    rate(CITY, 3, TL_RISK_HIGH, START);
    rate(CITY, 4, TL_RISK_HIGH, START);
    rig_day(&rig, DUE + 5);
    for (uint32_t no = 1; no <= 4; no++) {
        assert_int_equal(fired(no, "early"), no == 3);
        assert_int_equal(fired(no, "commercial.reminder-1"), no != 1);
    }
    rig_close(&rig);
}

static void a_new_band_is_a_fact_for_targeted_rules_alone(void **state)
{
    struct tl_rule *each;
    int32_t floor_on;

    (void)state;
    tl_policy_init(&policy);
    strcpy(policy.name, "plain");
    strcpy(policy.title, "plain");
    targeted("call", TL_DUE_CALL, 1, TL_FEATURE_RISK, TL_RISK_HIGH)->trigger = TL_TRIGGER_BOTH;
    each = rig_rule(&policy, "each-fact", TL_ACTION_ALERT);
    each->trigger = TL_TRIGGER_FACTS;
    each->times = 0;
    shipped_open(&rig, 1);
    rig_publish(&rig, &policy);
    open_debt(1, 1, DUE);
    rig_day(&rig, DUE + 5);
    floor_on = rig_case(&rig, 1).floor_on;
    rate(CITY, 1, TL_RISK_HIGH, DUE + 6);
    assert_int_equal(fired(1, "call"), 1);
    assert_int_equal(rig_find(&rig, TL_DECISION_ACTION_DUE, 1)->date, DUE + 6);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, 1), 1);
    assert_int_equal(rig_case(&rig, 1).floor_on, floor_on);
    rig_close(&rig);
}

static void a_band_stays_behind_when_the_debt_changes_hands(void **state)
{
    (void)state;
    open_ledger();
    open_debt(1, 1, DUE);
    rate(SOUTH, 1, TL_RISK_HIGH, START);
    assert_int_equal(last_decision(), TL_DECISION_DENIED);
    rate(CITY, 1, TL_RISK_HIGH, START);
    rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_OFFER, 1, START, NULL,
             &(struct tl_body_offer){.agency = tl_bytes_str("agency-a")});
    assert_int_equal(rig_case(&rig, 1).holder, NORTH);
    assert_int_equal(rig_case(&rig, 1).risk, TL_RISK_NONE);
    rate(NORTH, 1, TL_RISK_LOW, START);
    assert_int_equal(rig_case(&rig, 1).risk, TL_RISK_LOW);
    rig_send(&rig, NORTH, TL_ENTRY_PLACEMENT_RETURN, 1, START, NULL, &(struct tl_body_return){0});
    assert_int_equal(rig_case(&rig, 1).holder, CITY);
    assert_int_equal(rig_case(&rig, 1).risk, TL_RISK_NONE);
    rig_close(&rig);
}

/* All that was decided about a case by rules that read no band, with its days. */
static uint64_t course_of(uint32_t no)
{
    const struct tl_id id = rig_id(no);
    uint64_t sum = 0;

    for (uint32_t i = 0; i < rig.decisions; i++) {
        const struct rig_decision *d = &rig.decision[i];

        if (memcmp(&d->case_id, &id, sizeof id) == 0 && strncmp(d->rule, "early", 5) != 0 &&
            strcmp(d->rule, "commercial.reminder-1") != 0)
            sum =
                ((sum * 31u + d->type) * 31u + (uint64_t)d->date) * 31u + (uint64_t)d->amount_minor;
    }
    return sum;
}

/* Twins have one slow clerk and the same holds.  One is rated at random, and gets what that asks
 * for, unless that would also be the second reminder.  Neither is placed, since a case's id chooses
 * its agency. */
static void twins_live(uint64_t seed)
{
    const struct tl_body_hold hold = {.hold = TL_HOLD_MANUAL};
    const int32_t due_on = START + 10 - (int32_t)script_roll(&seed, 30);
    uint32_t asked = 0;

    open_ledger();
    rule_named("commercial.place")->guard[0].constant = TL_AMOUNT_MAX;
    policy.version++;
    rig_publish(&rig, &policy);
    open_debt(1, 1, due_on);
    open_debt(2, 2, due_on);
    for (int32_t on = START; on < START + 90; on++) {
        const bool works = script_roll(&seed, 4) == 0;
        const uint64_t holds = script_roll(&seed, 25);

        if (script_roll(&seed, 5) == 0)
            rate(CITY, 2, (enum tl_risk)script_roll(&seed, 4), on);
        if (fired(2, "early") + fired(2, "commercial.reminder-1") > asked && on < due_on + 15)
            rig_notice(&rig, 2, on, TL_NOTICE_REMINDER);
        asked = fired(2, "early") + fired(2, "commercial.reminder-1");
        for (uint32_t no = 1; no <= 2; no++) {
            const struct tl_case c = rig_case(&rig, no);
            const struct tl_next_step next = tl_next_step(&policy, &c, on);

            if (works && c.task_open && next.ready)
                shipped_do(&rig, &next, no, on, NULL);
            if (holds == 0 || (holds < 6 && c.holds != 0))
                rig_send(&rig, CITY, holds == 0 ? TL_ENTRY_HOLD_SET : TL_ENTRY_HOLD_RELEASE, no, on,
                         NULL, &hold);
        }
        rig_day(&rig, on);
    }
    for (uint32_t i = 0; i < rig.decisions && course_of(1) != course_of(2); i++)
        print_message("%02x day %d: %s\n", rig.decision[i].case_id.b[0],
                      (int)(rig.decision[i].date - due_on), rig.decision[i].rule);
    assert_int_equal(course_of(1), course_of(2));
    rig_close(&rig);
}

static void bands_move_no_fee_stage_or_demand(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 40; seed++)
        twins_live(seed);
}

/* ---- experiments ---- */

static uint64_t plan(uint32_t member, enum tl_varies varies, uint16_t second_bp, int32_t ends_on)
{
    uint8_t room[64];
    struct tl_buf buf = tl_buf(room, sizeof room);
    struct tl_body_experiment body = {.name = tl_bytes_str("earlier"),
                                      .varies = (uint8_t)varies,
                                      .size = 40,
                                      .measure_days = 30,
                                      .ends_on = ends_on};
    const uint64_t leaf = rig.leaves;

    tl_list_add(&body.arms, &buf, &tl_arm_record, &(struct tl_arm){tl_bytes_str("now"), 5000});
    tl_list_add(&body.arms, &buf, &tl_arm_record, &(struct tl_arm){tl_bytes_str("new"), second_bp});
    rig_send(&rig, member, TL_ENTRY_EXPERIMENT, 0, START, NULL, &body);
    return leaf;
}

static void the_plans_block_draws_the_arms(void **state)
{
    const uint16_t shares[] = {5000, 5000};
    const struct tl_hash block = {{42}};
    uint32_t tried = 0;

    (void)state;
    open_ledger();
    for (uint32_t no = 1; no <= 40; no++)
        open_debt(no, (no + 1u) / 2u, DUE);
    (void)plan(CITY, TL_VARIES_TIMING, 5000, START + 60);
    rig.parent_hash = block;
    rig_flush(&rig);
    rig.parent_hash = (struct tl_hash){{43}};
    for (uint32_t no = 41; no <= 60; no++)
        open_debt(no, no, DUE);
    for (uint32_t no = 1; no <= 40; no++) /* too late to choose another key */
        rig_send(&rig, CITY, TL_ENTRY_PERSON_MATCH, no, START, NULL,
                 &(struct tl_body_person_match){.key = {{(uint8_t)no}}, .separate = true});
    rig_day(&rig, DUE + 9);
    for (uint32_t no = 1; no <= 60; no++) {
        const struct tl_hash subject = subject_of((no + 1u) / 2u);
        const uint32_t arm = no <= 40 ? tl_experiment_arm(&block, &subject, shares, 2) : 0u;
        const struct tl_case c = rig_case(&rig, no);

        assert_int_equal(fired(no, "trial"), arm);
        assert_int_equal(tl_case_arm(&c, TL_VARIES_TIMING, START + 60), arm);
        assert_int_equal(tl_case_arm(&c, TL_VARIES_TIMING, START + 61), 0);
        assert_int_equal(tl_case_arm(&c, TL_VARIES_CALLS, DUE), 0);
        tried += arm;
    }
    assert_in_range(tried, 6, 34);
    rig_close(&rig);
}

static void a_stop_or_another_members_plan_gives_no_arm(void **state)
{
    uint64_t leaf;

    (void)state;
    open_ledger();
    for (uint32_t no = 1; no <= 20; no++)
        open_debt(no, no, DUE);
    (void)plan(NORTH, TL_VARIES_TIMING, 5000, START + 60);
    leaf = plan(CITY, TL_VARIES_TIMING, 5000, START + 60);
    rig_day(&rig, DUE + 5);
    rig_send(&rig, NORTH, TL_ENTRY_EXPERIMENT_END, 0, START, NULL,
             &(struct tl_body_experiment_end){leaf});
    assert_int_equal(last_decision(), TL_DECISION_DENIED);
    rig_send(&rig, CITY, TL_ENTRY_EXPERIMENT_END, 0, START, NULL,
             &(struct tl_body_experiment_end){leaf});
    rig_day(&rig, DUE + 12);
    for (uint32_t no = 1; no <= 20; no++)
        assert_int_equal(fired(no, "trial"), 0);
    rig_close(&rig);
}

static void a_plan_is_sound_alone_and_in_anothers_block(void **state)
{
    uint32_t decisions;

    (void)state;
    open_ledger();
    decisions = rig.decisions;
    rig.time_ms = (uint64_t)(START + 32) * 86400000u;
    (void)plan(CITY, TL_VARIES_HOUR, 4999, START + 30);
    (void)plan(CITY, TL_VARIES_HOUR, 5000, START - 1);
    (void)plan(CITY, TL_VARIES_HOUR, 5000, START + 400);
    assert_int_equal(rig.decisions, decisions + 3u);
    assert_int_equal(last_decision(), TL_DECISION_DENIED);
    rig.leader_bit = 1u << CITY;
    (void)plan(CITY, TL_VARIES_HOUR, 5000, START + 30);
    assert_int_equal(last_decision(), TL_DECISION_DEFERRED);
    rig.leader_bit = 1u << NORTH;
    (void)plan(CITY, TL_VARIES_HOUR, 5000, START + 30);
    assert_int_equal(rig.decisions, decisions + 4u);
    (void)plan(CITY, TL_VARIES_CALLS, 5000, START + 30);
    assert_int_equal(last_decision(), TL_DECISION_DENIED);
    rig_day(&rig, START + 30);
    decisions = rig.decisions;
    (void)plan(CITY, TL_VARIES_CALLS, 5000, START + 60);
    assert_int_equal(rig.decisions, decisions);
    assert_false(tl_guest_may_write(TL_ENTRY_EXPERIMENT));
    rig_close(&rig);
}

static void arms_get_their_shares(void **state)
{
    const uint16_t shares[] = {7000, 2000, 1000};
    const struct tl_hash block = {{1}};
    uint32_t count[3] = {0};

    (void)state;
    for (uint32_t i = 0; i < 10000; i++)
        count[tl_experiment_arm(&block, &(struct tl_hash){{(uint8_t)i, (uint8_t)(i >> 8)}}, shares,
                                3)]++;
    for (uint32_t i = 0; i < 3; i++)
        assert_in_range(count[i], shares[i] - 150u, shares[i] + 150u);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_reminders_and_calls_read_them),
        cmocka_unit_test(no_other_rule_reads_what_they_leave_behind),
        cmocka_unit_test(no_scorecard_reads_them),
        cmocka_unit_test(older_rules_know_none_of_it),
        cmocka_unit_test(a_band_decides_reminders_and_calls),
        cmocka_unit_test(a_new_band_is_a_fact_for_targeted_rules_alone),
        cmocka_unit_test(a_band_stays_behind_when_the_debt_changes_hands),
        cmocka_unit_test(bands_move_no_fee_stage_or_demand),
        cmocka_unit_test(the_plans_block_draws_the_arms),
        cmocka_unit_test(a_stop_or_another_members_plan_gives_no_arm),
        cmocka_unit_test(a_plan_is_sound_alone_and_in_anothers_block),
        cmocka_unit_test(arms_get_their_shares),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
