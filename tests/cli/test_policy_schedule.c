/* Schedules, percentages and waiting, as the policy reader takes them. */
#include "tl/contract.h"
#include "tl/policy_yaml.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct tl_policy policy;
static struct tl_policy other;
static struct tl_why why;

static const char *const lines[] = {
    "schedule: acme",
    "version: 3",
    "debts: consumer",
    "remind_before_due: none",
    "reminders: [2, 9, 30, 33]",
    "call: 20",
    "demand: 40",
    "demand_deadline: 21",
    "follow_up_every: 10",
    "minimum_balance: $12.5",
    "handoff: {day: 75, minimum_balance: 300, agencies: [north, south], commission: 22.5%}",
    "charge_off: 150"};

/* The schedule above with one line, counted from 1, replaced. */
static enum tl_status schedule(size_t line, const char *instead)
{
    char text[1024];
    size_t len = 0;

    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        len += (size_t)snprintf(text + len, sizeof text - len, "%s\n",
                                i + 1 == line ? instead : lines[i]);
    return tl_policy_yaml_parse(&policy, "s.yaml", tl_bytes(text, len), &why);
}

static void load(struct tl_policy *to, const char *file)
{
    char path[1024];

    (void)snprintf(path, sizeof path, "%s/docs/examples/%s", getenv("TALLY_SOURCE"), file);
    if (tl_policy_yaml_load(to, path, &why) != TL_OK)
        fail_msg("%s", why.text);
}

static const struct tl_rule *rule(const struct tl_policy *of, const char *id)
{
    for (uint32_t i = 0; i < of->rule_count; i++) {
        if (strcmp(of->rule[i].id, id) == 0)
            return &of->rule[i];
    }
    return NULL;
}

static void round_trip(void)
{
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    assert_true(tl_policy_encode(&policy, &out));
    assert_int_equal(tl_policy_decode(&other, tl_buf_bytes(&out)), TL_OK);
    assert_memory_equal(&policy, &other, sizeof policy);
}

static void a_schedule_sets_every_figure(void **state)
{
    static const struct {
        const char *id;
        int32_t days;
        int64_t minimum;
    } steps[] = {{"consumer.reminder-1", 2, 1250},     {"consumer.reminder-4", 33, 1250},
                 {"consumer.call", 20, 1250},          {"consumer.demand-letter", 40, 1250},
                 {"consumer.internal", 62, 1250},      {"consumer.follow-up", 10, 1250},
                 {"consumer.place", 75, 30000},        {"consumer.charge-off", 150, 1250},
                 {"consumer.charge-off-small", 150, 0}};

    (void)state;
    assert_int_equal(schedule(0, NULL), TL_OK);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        assert_int_equal(rule(&policy, steps[i].id)->days, steps[i].days);
        assert_int_equal(rule(&policy, steps[i].id)->guard[0].constant, steps[i].minimum);
    }
    assert_null(rule(&policy, "consumer.predue"));
    assert_string_equal(policy.name, "acme");
    assert_int_equal(policy.version, 3);
    assert_int_equal(policy.demand_days, 21);
    assert_string_equal(policy.agency[1].id, "south");
    assert_int_equal(policy.commission[policy.agency[1].commission - 1].rate_bp[0], 2250);
    round_trip();
    load(&other, "policies/us-consumer.yaml");
    assert_true(policy.law_count > 50);
    assert_memory_equal(policy.law, other.law, sizeof policy.law);
}

static void the_minimum_binds_offers_but_not_recalls(void **state)
{
    (void)state;
    assert_int_equal(schedule(10, "minimum_balance: 200"), TL_OK);
    assert_int_equal(rule(&policy, "consumer.agency-offer-1")->guard[0].constant, 20000);
    assert_int_equal(rule(&policy, "consumer.recall-stale")->guard[0].constant, 500);
    assert_int_equal(schedule(10, "minimum_balance: 1"), TL_OK);
    assert_int_equal(rule(&policy, "consumer.agency-offer-1")->guard[0].constant, 5000);
    assert_int_equal(rule(&policy, "consumer.recall-stale")->guard[0].constant, 100);
}

static void the_example_is_the_shipped_policy_without_agencies(void **state)
{
    (void)state;
    load(&policy, "schedules/invoices.yaml");
    load(&other, "policies/us-commercial.yaml");
    assert_int_equal(policy.rule_count, other.rule_count - 1);
    assert_int_equal(policy.agency_count, 0);
    for (uint32_t i = 0; i < policy.rule_count; i++) {
        const struct tl_rule *same = rule(&other, policy.rule[i].id);

        assert_true(policy.rule[i].days == same->days ||
                    strstr(same->id, "keep-reminding") != NULL);
        assert_memory_equal(policy.rule[i].guard, same->guard, sizeof same->guard);
    }
}

static void a_wrong_schedule_names_line_and_cure(void **state)
{
    static const struct {
        size_t line;
        const char *instead, *place, *says;
    } wrong[] = {
        {3, "debts: retail", "s.yaml:3:", "commercial, consumer"},
        {5, "reminders: 5, 15", "s.yaml:5:", "like \"reminders: [5, 15]\""},
        {5, "reminders: [15, 5]", "s.yaml:5:", "rising order"},
        {5, "reminders: [5, 45]", "s.yaml:7:", "make it 46 or later"},
        {6, "call: 20 days", "s.yaml:6:", "like \"call: 25\""},
        {6, "calls: 20", "s.yaml:6:", "call"},
        {8, "", "s.yaml:1:", "add \"demand_deadline: 14\""},
        {10, "minimum_balance: 1,250", "s.yaml:10:", "without a comma"},
        {10, "minimum_balance: 5.001", "s.yaml:10:", "like 1250.00"},
        {11, "handoff: 60", "s.yaml:11:", "{day: 60"},
        {11, "handoff: {day: 61, minimum_balance: 1, agencies: [a], commission: 5%}",
         "s.yaml:11:", "make it 62 or later"},
        {11, "handoff: {day: 70, minimum_balance: 1, agencies: [a], commission: 0.25}",
         "s.yaml:11:", "25%"},
        {11, "handoff: {day: 70, minimum_balance: 1, agencies: [a, a], commission: 5%}",
         "s.yaml:11:", "twice"},
        {12, "charge_off: none", "s.yaml:12:", "by day 180"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        if (schedule(wrong[i].line, wrong[i].instead) == TL_OK ||
            strstr(why.text, wrong[i].place) == NULL || strstr(why.text, wrong[i].says) == NULL)
            fail_msg("'%s' gives: %s", wrong[i].instead, why.text);
    }
}

static enum tl_status condition(const char *text)
{
    char doc[512];

    (void)snprintf(doc, sizeof doc,
                   "policy: p\ntitle: t\nversion: 1\nrules:\n  - {id: r, citation: c, when: facts, "
                   "do: alert, if: [\"%s\"]}\n",
                   text);
    return tl_policy_yaml_parse(&policy, "p.yaml", tl_bytes_str(doc), &why);
}

static bool holds(int64_t offered, int64_t owed)
{
    const struct tl_case c = {.deal_minor = offered, .principal_minor = owed};

    return tl_clause_holds(&policy.rule[0].guard[0], &c, 0);
}

static void percentages_are_exact(void **state)
{
    static const char *const wrong[] = {"paid > 75%",
                                        "paid > 0% of balance",
                                        "paid > 1.234% of balance",
                                        "paid > 601% of balance",
                                        "paid > 5% of 100",
                                        "today > 5% of due_on",
                                        "paid > 1 2% of balance"};
    const int64_t large = INT64_C(100000000000000000);
    uint8_t text[128];
    struct tl_buf out = tl_buf(text, sizeof text);

    (void)state;
    assert_int_equal(condition("deal_amount >= 75% of balance"), TL_OK);
    for (int64_t owed = 0; owed < 200; owed++) {
        for (int64_t offered = 0; offered < 200; offered++)
            assert_int_equal(holds(offered, owed), 4 * offered >= 3 * owed);
    }
    assert_true(holds(large / 4 * 3, large));
    assert_false(holds(large / 4 * 3, large + 1));
    assert_int_equal(condition("deal_amount - 0.05% of fee >= 62.5 % of balance + 100% of tax + 1"),
                     TL_OK);
    tl_clause_text(&out, &policy.rule[0].guard[0]);
    assert_true(
        tl_bytes_eq(tl_buf_bytes(&out),
                    tl_bytes_str("deal_amount >= 0.05% of fee + 62.5% of balance + tax + 1")));
    round_trip();
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_int_not_equal(condition(wrong[i]), TL_OK);
        assert_non_null(strstr(why.text, "75% of balance"));
    }
}

/* Otherwise a policy would have two hashes, and rules 14 one that their programs cannot read. */
static void new_fields_are_written_only_when_used(void **state)
{
    static const uint8_t unused[] = {0, 0, 0, 0, 0x90, 0x90};
    uint8_t bytes[1024];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    (void)state;
    assert_int_equal(condition("paid > 0"), TL_OK);
    assert_int_equal(tl_rules_for_policy(&policy), TL_RULES_OLDEST);
    tl_buf_put(&out, "\xdc\x00", 2);
    assert_true(tl_policy_encode(&policy, &out));
    assert_int_equal(bytes[2], 0x9e);
    bytes[2] = 20;
    tl_buf_put(&out, unused, sizeof unused);
    assert_int_equal(tl_policy_decode(&other, tl_buf_bytes(&out)), TL_ERR_RANGE);
    assert_int_equal(condition("paid > 1% of balance"), TL_OK);
    assert_int_equal(tl_rules_for_policy(&policy), 15);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_schedule_sets_every_figure),
        cmocka_unit_test(the_minimum_binds_offers_but_not_recalls),
        cmocka_unit_test(the_example_is_the_shipped_policy_without_agencies),
        cmocka_unit_test(a_wrong_schedule_names_line_and_cure),
        cmocka_unit_test(percentages_are_exact),
        cmocka_unit_test(new_fields_are_written_only_when_used),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
