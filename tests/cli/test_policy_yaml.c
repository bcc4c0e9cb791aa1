/* Policies as documents: what is shipped compiles and keeps its hash, what is
 * wrong is refused with the place where it is. */
#include "tl/law_yaml.h"
#include "tl/policy_yaml.h"

#include "shared.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct tl_policy policy;
static struct tl_policy again;
static uint8_t bytes[TL_POLICY_BYTES_MAX];

/* The documents and the hash of their canonical bytes.  A change here changes
 * what members agree on: it is meant to be seen in review. */
static const struct {
    const char *file;
    const char *hash;
} shipped[] = {
#include "policies.lock"
};

static void path_of(char *out, size_t cap, const char *file)
{
    const char *source = getenv("TALLY_SOURCE");

    /* The folder is a link, so ".." would lead elsewhere. */
    const bool beside = strncmp(file, "../", 3) == 0;

    (void)snprintf(out, cap, "%s/docs/examples/%s%s", source == NULL ? "." : source,
                   beside ? "" : "policies/", beside ? file + 3 : file);
}

static void hash_text(char out[65], const struct tl_policy *of)
{
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_hash hash;

    assert_true(tl_policy_encode(of, &buf));
    tl_policy_hash(&hash, tl_buf_bytes(&buf));
    tl_hex(out, tl_bytes(hash.b, sizeof hash.b));
}

static void shipped_policies_compile_and_keep_their_hash(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof shipped / sizeof shipped[0]; i++) {
        char path[1024];
        char hash[65];
        struct tl_why why = {0};
        path_of(path, sizeof path, shipped[i].file);
        if (tl_policy_yaml_load(&policy, path, &why) != TL_OK)
            fail_msg("%s", why.text);
        hash_text(hash, &policy);
        if (strcmp(hash, shipped[i].hash) != 0)
            fail_msg("%s now has the hash %s", shipped[i].file, hash);
    }
}

static void shipped_policies_round_trip(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof shipped / sizeof shipped[0]; i++) {
        struct tl_buf buf = tl_buf(bytes, sizeof bytes);
        char path[1024];
        path_of(path, sizeof path, shipped[i].file);
        assert_int_equal(tl_policy_yaml_load(&policy, path, NULL), TL_OK);
        assert_true(tl_policy_encode(&policy, &buf));
        assert_int_equal(tl_policy_decode(&again, tl_buf_bytes(&buf)), TL_OK);
        assert_memory_equal(&policy, &again, sizeof policy);
    }
}

#define HEAD "policy: p\ntitle: t\nversion: 1\n"
#define RULE "rules:\n  - id: r\n    citation: c\n    when: facts\n"

static enum tl_status parse(const char *text, struct tl_why *why)
{
    why->text[0] = '\0';
    return tl_policy_yaml_parse(&policy, "p.yaml", tl_bytes_str(text), why);
}

static void guards_read_as_they_are_said(void **state)
{
    const struct tl_clause *clause = policy.rule[0].guard;
    struct tl_why why;

    (void)state;
    assert_int_equal(parse(HEAD RULE "    do: alert\n"
                                     "    if:\n"
                                     "      - paid - 1_000 < principal_charged + cost\n"
                                     "      - balance - fee >= 5 + 7 - 2\n"
                                     "      - 3 = payments\n"
                                     "      - today > 2012-05-30\n",
                           &why),
                     TL_OK);
    assert_int_equal(policy.rule[0].guard_count, 4);
    assert_int_equal(clause[0].left[0], TL_FEATURE_PAID);
    assert_int_equal(clause[0].right[0], TL_FEATURE_PRINCIPAL_CHARGED);
    assert_int_equal(clause[0].right[1], TL_FEATURE_COST);
    assert_int_equal(clause[0].op, TL_OP_LT);
    assert_int_equal(clause[0].constant, 1000);
    assert_int_equal(clause[1].left_count, 1);
    assert_int_equal(clause[1].right[0], TL_FEATURE_FEE);
    assert_int_equal(clause[1].constant, 10);
    assert_int_equal(clause[2].left_count, 0);
    assert_int_equal(clause[2].right[0], TL_FEATURE_PAYMENTS);
    assert_int_equal(clause[2].constant, -3);
    assert_int_equal(clause[3].constant, 15490);
}

static void comments_and_order_do_not_reach_the_bytes(void **state)
{
    char one[65];
    char two[65];
    struct tl_why why;

    (void)state;
    assert_int_equal(parse(HEAD RULE "    do: alert\n    if: [paid < 1000]\n", &why), TL_OK);
    hash_text(one, &policy);
    assert_int_equal(parse("# a comment\nversion: 1\n" RULE
                           "    if:\n      - paid  <  1_000   # ten\n"
                           "    do: \"alert\"\ntitle: 't'\npolicy: p\n",
                           &why),
                     TL_OK);
    hash_text(two, &policy);
    assert_string_equal(one, two);
}

static void instalments_are_paid_as_the_policy_says(void **state)
{
    struct tl_why why;

    (void)state;
    assert_int_equal(parse(HEAD "allocation_by: instalment\nrules: []\n", &why), TL_OK);
    assert_true(policy.by_instalment);
    assert_int_equal(parse(HEAD "allocation_by: bucket\nrules: []\n", &why), TL_OK);
    assert_false(policy.by_instalment);
    assert_int_equal(parse(HEAD "rules: []\n", &why), TL_OK);
    assert_false(policy.by_instalment);
}

static void wrong_documents_are_refused_with_their_place(void **state)
{
    static const struct {
        const char *text;
        const char *place;
        const char *word;
    } wrong[] = {
        {"policy: p\nversion: 1\nrules: []\n", "p.yaml:1:1: ", "\"title\" is missing"},
        {HEAD "rules: []\npolcy: x\n", "p.yaml:5:1: ", "\"polcy\" is not recognized here"},
        {HEAD "version: 2\nrules: []\n", "p.yaml:4:1: ", "twice, first on line 3"},
        {"policy: p\ntitle: t\nversion: one\nrules: []\n", "p.yaml:3:10: ", "whole number"},
        {"policy: p\ntitle: t\nversion: 0\nrules: []\n", "p.yaml:3:10: ", "from 1 to"},
        {HEAD "allocation: [fee]\nrules: []\n", "p.yaml:4:13: ", "each of the 5 buckets"},
        {HEAD "allocation: [fee, fee, tax, cost, interest]\nrules: []\n",
         "p.yaml:4:13: ", "every bucket"},
        {HEAD "allocation_by: part\nrules: []\n", "p.yaml:4:16: ", "\"part\" is not one of"},
        {HEAD "holds: {nap: [place]}\nrules: []\n", "p.yaml:4:", "key \"nap\" is not one of"},
        {HEAD "holds: {dispute: [plaice]}\nrules: []\n", "p.yaml:4:", "\"plaice\" is not one of"},
        {HEAD "scra_cap_bp: -1\nrules: []\n", "p.yaml:4:14: ", "from 0 to"},
        {HEAD "commissions: [{name: a}]\nrules: []\n", "p.yaml:4:15: ", "one of \"rate_bp\""},
        {HEAD "commissions: [{name: a, tiers: {9: 1}}]\nrules: []\n", "p.yaml:4:", "\"rest\""},
        {HEAD "commissions: [{name: a, tiers: {9: 1, 8: 1, rest: 1}}]\nrules: []\n",
         "p.yaml:4:14: ", "ascending steps"},
        {HEAD "commissions: [{name: a, rate_bp: 10001}]\nrules: []\n", "p.yaml:4:", "to 10000"},
        {HEAD "commissions: [{name: a, rate_bp: 1, remit: never}]\nrules: []\n",
         "p.yaml:4:", "\"never\" is not one of"},
        {HEAD "agencies: {x: {weight: 1, commission: b}}\nrules: []\n",
         "p.yaml:4:", "\"b\" is not the name"},
        {HEAD "agencies: {x: {commission: b}}\nrules: []\n", "p.yaml:4:", "\"weight\" is missing"},
        {HEAD RULE "    do: sing\n", "p.yaml:8:9: ", "\"sing\" is not one of"},
        {HEAD RULE "    do: {action_due: reminder, set_stage: paid}\n",
         "p.yaml:8:9: ", "exactly one action"},
        {HEAD RULE "    do: alert\n    if: [payed > 0]\n", "p.yaml:9:10: ", "no feature \"payed\""},
        {HEAD RULE "    do: alert\n    if: [paid >]\n", "p.yaml:9:10: ", "is missing"},
        {HEAD RULE "    do: alert\n    if: [paid 5]\n", "p.yaml:9:10: ", "one of < <="},
        {HEAD RULE "    do: alert\n    if: [paid > 5 > 3]\n", "p.yaml:9:10: ", "unexpected text"},
        {HEAD RULE "    do: alert\n    if: [today > 2012-02-30]\n",
         "p.yaml:9:10: ", "this date does not exist"},
        {HEAD RULE "    do: alert\n    if: [paid > 99999999999999999999]\n",
         "p.yaml:9:10: ", "too large"},
        {HEAD RULE "    do: {assess_fee: {bucket: fee}}\n", "p.yaml:8:", "exactly one of"},
        {HEAD RULE "    do: {assess_fee: {tariff: x, basis: paid}}\n",
         "p.yaml:8:", "no tariff \"x\""},
        {HEAD "rules:\n  - id: r\n    citation: c\n    when: {days: 3}\n    do: alert\n",
         "p.yaml:7:11: ", "\"since\""},
        {HEAD "rules:\n  - id: r\n    citation: c\n    when: {since: paid, days: 3}\n"
              "    do: alert\n",
         "p.yaml:5:", "a timer must count from a date"},
        {HEAD "tariffs:\n  - name: t\n    default_bp: 1\n    totals: {10: 20, 5: 20}\n"
              "rules: []\n",
         "p.yaml:7:", "must rise"},
        {HEAD
         "holidays: [{month: 2, day: 29, weekday: 0, nth: 0}, {month: 2, day: 30}]\nrules: []\n",
         "p.yaml:4:", "month 2 has no day 30"},
        {HEAD "holidays: [{month: 1, day: 3, weekday: 0}]\nrules: []\n",
         "p.yaml:4:", "a weekday and nth"},
        {HEAD "rules: &a []\n", "p.yaml:4:8: ", "anchors"},
        {HEAD "rules: [\n", "p.yaml:5:1: ", "did not find"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        struct tl_why why;
        assert_int_not_equal(parse(wrong[i].text, &why), TL_OK);
        if (strncmp(why.text, wrong[i].place, strlen(wrong[i].place)) != 0 ||
            strstr(why.text, wrong[i].word) == NULL)
            fail_msg("wanted %s...%s..., got %s", wrong[i].place, wrong[i].word, why.text);
    }
}

/* The same row in a policy and in a state rule table.  `says` NULL: both accept it. */
static void row_gives(const char *area, const char *row, const char *says)
{
    static struct tl_law_table table;
    struct tl_why why[2] = {0};
    enum tl_status status[2];
    char text[512];

    (void)snprintf(text, sizeof text, HEAD "rules: []\nlaw: [{area: %s, from: 2020-01-01, %s}]",
                   area, row);
    status[0] = parse(text, &why[0]);
    (void)snprintf(text, sizeof text,
                   "law_table: %s\ntitle: t\nversion: 1\nrows: [{source: s, from: 2020-01-01, %s}]",
                   area, row);
    status[1] = tl_law_yaml_parse(&table, "t.yaml", tl_bytes_str(text), &why[1]);
    for (size_t i = 0; i < 2; i++)
        if (says == NULL ? status[i] != TL_OK : strstr(why[i].text, says) == NULL)
            fail_msg("%s, %s gives '%s'", area, row, why[i].text);
}

static void no_is_not_a_reviewer(void **state)
{
    (void)state;
    row_gives("US", "rule: RF-07, reviewed: no", "leave the key out");
    row_gives("US", "rule: RF-07, reviewed: False", "leave the key out");
    row_gives("US", "rule: RF-07, reviewed: ~", "leave the key out");
    row_gives("US", "rule: RF-07, reviewed: Not yet.", "leave the key out");
    row_gives("US", "rule: RF-07, reviewed: Nora Noto", NULL);
    row_gives("US", "rule: RF-07, reviewed: 李", NULL);
}

static void a_row_must_be_able_to_apply(void **state)
{
    (void)state;
    row_gives("CA", "rule: RF-02, days: 9", "like US or US-NY");
    row_gives("USA", "rule: PM-03", "like US or US-NY");
    row_gives("us-ny", "rule: PM-03", "like US or US-NY");
    row_gives("US-ny", "rule: PM-03", "like US or US-NY");
    row_gives("US-NY-NY", "rule: RF-02, days: 9", NULL);
    row_gives("CA", "rule: PM-03", NULL);
    assert_int_equal(parse(HEAD
                           "rules: []\nlaw: [{rules: [RF-28, JU-01], area: CA, from: 2020-01-01}]",
                           &(struct tl_why){0}),
                     TL_OK);
}

static void figures_keep_to_their_unit(void **state)
{
    (void)state;
    row_gives("US", "rule: RF-06, from_min: 800, to_min: 2100", "to 1440");
    row_gives("US", "rule: PM-05, percent: 1000", "to 100");
    row_gives("US-NY", "rule: RF-19, years: 3, revives: 3", "to 2");
}

/* "FROM UNTIL FIGURE; ..." of the rule's rows. */
static const char *spans_of(enum tl_law rule)
{
    static char text[256];
    size_t len = 0;

    text[0] = '\0';
    for (const struct tl_law_row *row = policy.law; row < policy.law + policy.law_count; row++) {
        char days[2][11];

        tl_date_text(days[0], row->from_on);
        tl_date_text(days[1], row->until_on);
        if (row->rule == rule)
            len += (size_t)snprintf(text + len, sizeof text - len, "%s %s %s %d; ", row->area,
                                    days[0], days[1], (int)row->number[0]);
    }
    return text;
}

static void law_is_inherited_whole(void **state)
{
    static const char *const sets[][2] = {{"us-consumer", "us-consumer.yaml"},
                                          {"us-commercial", "us-commercial.yaml"},
                                          {"uk-eu-unreviewed", "uk-eu-unreviewed.yaml"},
                                          {"fines", "fines-conservative.yaml"}};
    struct tl_why why = {0};
    char text[512];

    (void)state;
    for (size_t i = 0; i < sizeof sets / sizeof sets[0]; i++) {
        path_of(text, sizeof text, sets[i][1]);
        assert_int_equal(tl_policy_yaml_load(&again, text, &why), TL_OK);
        (void)snprintf(text, sizeof text, HEAD "rules: []\nlaw: %s\n", sets[i][0]);
        assert_int_equal(parse(text, &why), TL_OK);
        assert_int_not_equal(policy.law_count, 0);
        assert_memory_equal(policy.law, again.law, sizeof policy.law);
        assert_memory_equal(policy.holiday, again.holiday, sizeof policy.holiday);
    }
}

static void an_own_row_replaces_inherited_ones_for_its_days(void **state)
{
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(
        parse(HEAD "rules: []\nholidays: [{month: 7, day: 4}]\nlaw:\n  - us-consumer\n"
                   "  - {rule: PM-05, area: US, from: 2000-01-01, percent: 40}\n"
                   "  - {rule: RF-02, area: US, from: 2028-01-01, until: 2028-12-31, days: 9}\n"
                   "  - {rule: RF-02, area: US, from: 2030-01-01, days: 14}\n"
                   "  - {rule: US-04, area: US, from: 2020-01-01, revoke_days: 1}\n"
                   "  - {rule: RF-19, area: US-TX, from: 2000-01-01, years: 4, revives: 0}\n",
              &why),
        TL_OK);
    assert_string_equal(spans_of(TL_LAW_PM_05), "US 2000-01-01 none 40; ");
    assert_string_equal(spans_of(TL_LAW_RF_02),
                        "US 2021-11-30 2027-12-31 7; US 2028-01-01 2028-12-31 9; "
                        "US 2029-01-01 2029-12-31 7; US 2030-01-01 none 14; ");
    assert_string_equal(spans_of(TL_LAW_US_04),
                        "US 1992-12-20 2019-12-31 30; US 2020-01-01 none 1; ");
    assert_string_equal(spans_of(TL_LAW_RF_19),
                        "US-TX 2000-01-01 none 4; US-XX 2000-01-01 none 3; ");
    assert_int_equal(policy.holiday_count, 1);

    assert_int_not_equal(parse(HEAD "rules: []\nlaw: us-consumers\n", &why), TL_OK);
    assert_non_null(strstr(why.text, "is not one of us-consumer, us-commercial"));
    assert_int_not_equal(parse(HEAD "rules: []\nlaw: [us-consumer, fines]\n", &why), TL_OK);
    assert_non_null(strstr(why.text, "only the first line"));
}

static void refused(const char *text, const char *says)
{
    struct tl_why why;

    if (parse(text, &why) == TL_OK || strstr(why.text, says) == NULL)
        fail_msg("%s gives '%s'", text, why.text);
}

#define IF(comparison) HEAD RULE "    do: alert\n    if: [" comparison "]\n"

static void a_date_is_no_subtraction(void **state)
{
    struct tl_why why;

    (void)state;
    refused(IF("today >= 2027-7-1"), "like 2012-05-30");
    refused(IF("07-01-2027 <= today"), "like 2012-05-30");
    refused(IF("opened_on < 2027-07"), "like 2012-05-30");
    refused(IF("opened_on < 20270701"), "like 2012-05-30");
    refused(IF("today > 2012-05-30-10"), "like 2012-05-30");
    assert_int_equal(
        parse(IF("today > due_on+30-1, paid > 2027-7-1, paid_on > 0, today > 2012-05-30 - 10"),
              &why),
        TL_OK);
    assert_int_equal(policy.rule[0].guard[0].constant, 29);
    assert_int_equal(policy.rule[0].guard[1].constant, 2019);
    assert_int_equal(policy.rule[0].guard[3].constant, 15480);
}

static void a_name_is_given_once(void **state)
{
    (void)state;
    refused(HEAD "rules: []\ncommissions:\n- {name: a, rate_bp: 1}\n- {name: a, rate_bp: 2}",
            "first on line 6");
    refused(HEAD "rules: []\ntariffs:\n- {name: a, default_bp: 1, totals: {}}\n"
                 "- {name: a, default_bp: 2, totals: {}}",
            "first on line 6");
}

/* Cutting a good document anywhere gives a policy or a reason, never neither. */
static void a_cut_document_is_refused_or_whole(void **state)
{
    char path[1024];
    char *text;
    size_t len;

    (void)state;
    path_of(path, sizeof path, "us-commercial.yaml");
    text = test_read_file(path, &len);
    assert_non_null(text);
    for (size_t cut = 0; cut < len; cut += 7) {
        struct tl_why why = {0};
        if (tl_policy_yaml_parse(&policy, "cut", tl_bytes(text, cut), &why) != TL_OK)
            assert_int_not_equal(why.text[0], '\0');
    }
    free(text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(shipped_policies_compile_and_keep_their_hash),
        cmocka_unit_test(shipped_policies_round_trip),
        cmocka_unit_test(guards_read_as_they_are_said),
        cmocka_unit_test(comments_and_order_do_not_reach_the_bytes),
        cmocka_unit_test(instalments_are_paid_as_the_policy_says),
        cmocka_unit_test(wrong_documents_are_refused_with_their_place),
        cmocka_unit_test(no_is_not_a_reviewer),
        cmocka_unit_test(a_row_must_be_able_to_apply),
        cmocka_unit_test(figures_keep_to_their_unit),
        cmocka_unit_test(law_is_inherited_whole),
        cmocka_unit_test(an_own_row_replaces_inherited_ones_for_its_days),
        cmocka_unit_test(a_date_is_no_subtraction),
        cmocka_unit_test(a_name_is_given_once),
        cmocka_unit_test(a_cut_document_is_refused_or_whole),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
