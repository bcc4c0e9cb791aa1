/* Tables of law: published, agreed on, in force from their day on; what waits for a row is said,
 * and happens when it comes. */
#include "rig.h"

#include "tl/law.h"
#include "tl/policy.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { START = 10000 };

/* Decisions about no case. */
static uint32_t of_ledger(const struct rig *rig, enum tl_type type)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < rig->decisions; i++)
        count +=
            rig->decision[i].type == (uint16_t)type && tl_id_is_zero(&rig->decision[i].case_id);
    return count;
}

/* A table with one row: the place was looked up. */
static struct tl_law_table looked_up(const char *area, uint32_t version)
{
    struct tl_law_table table;
    struct tl_table_row *row = &table.row[0];

    memset(&table, 0, sizeof table); /* the padding too, because a test compares the bytes */
    table.version = version;
    table.rows = 1;
    (void)snprintf(table.area, sizeof table.area, "%s", area);
    (void)snprintf(table.title, sizeof table.title, "the law there");
    row->law.rule = TL_LAW_JU_01;
    row->law.until_on = TL_DATE_NONE;
    (void)snprintf(row->law.reviewed, sizeof row->law.reviewed, "for the test");
    (void)snprintf(row->law.area, sizeof row->law.area, "%s", area);
    (void)snprintf(row->source, sizeof row->source, "a statute");
    row->opened_on = START;
    return table;
}

static void agreement_in(struct rig *rig, uint32_t case_no, const char *place)
{
    struct tl_body_agreement body = {.debt_class = TL_DEBT_PUBLIC,
                                     .product = tl_bytes_str("fine"),
                                     .jurisdiction = tl_bytes_str(place),
                                     .currency = 978,
                                     .policy = tl_bytes_str("fines"),
                                     .opened_on = START,
                                     .due_on = START + 60,
                                     .principal_minor = 3600};

    rig_send(rig, CITY, TL_ENTRY_AGREEMENT, case_no, START, "agreement", &body);
    rig_notice(rig, case_no, START + 1, TL_NOTICE_SERVED);
}

static const char *explained(struct rig *rig, uint32_t case_no)
{
    static char text[4096];
    static struct tl_policy policy;
    struct tl_buf out = tl_buf((uint8_t *)text, sizeof text - 1);
    struct tl_case c = rig_case(rig, case_no);

    assert_int_equal(tl_policy_load(&policy, rig->state, &c.policy), TL_OK);
    for (uint32_t i = 0; i < policy.rule_count; i++) {
        if (policy.rule[i].action == TL_ACTION_OFFER_PLACEMENT)
            tl_explain(&out, &policy, i, &c, START);
    }
    text[out.len] = '\0';
    return text;
}

static void what_waits_for_a_row_is_said_and_done(void **state)
{
    struct rig rig;
    struct tl_law_table table = looked_up("FR", 1);

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    agreement_in(&rig, 1, "FR");
    agreement_in(&rig, 2, "IT");
    for (int32_t day = 265; day < 300; day++)
        rig_day(&rig, START + day);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_OFFERED, 1), 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_OFFERED, 2), 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, 1), 1); /* not every day */
    assert_non_null(strstr(explained(&rig, 1), "there is no row of JU-01 for FR"));
    rig_law(&rig, &table, false);
    assert_int_equal(of_ledger(&rig, TL_DECISION_LAW_ADOPTED), 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_OFFERED, 1), 0);
    rig_day(&rig, START + 300);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_OFFERED, 1), 1);
    assert_int_equal(rig_find(&rig, TL_DECISION_PLACEMENT_OFFERED, 1)->date, START + 300);
    assert_null(strstr(explained(&rig, 1), "JU-01"));
    rig_close(&rig);
}

/* The offer came once there was leave, and like any other it is none when the debtor had paid. */
static void what_waited_is_taken_back_for_a_late_fact(void **state)
{
    struct tl_law_table table = looked_up("FR", 1);
    struct tl_policy *policy = malloc(sizeof *policy);
    struct tl_rule *rule;
    struct rig rig;

    (void)state;
    assert_non_null(policy);
    tl_policy_init(policy);
    (void)snprintf(policy->name, sizeof policy->name, "fines");
    (void)snprintf(policy->title, sizeof policy->title, "one offer");
    policy->agency_count = 1;
    policy->agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 1};
    rule = rig_rule(policy, "offer", TL_ACTION_OFFER_PLACEMENT);
    rule->anchor = TL_FEATURE_DUE_ON;
    rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_GE, TL_FEATURE_NONE, 500);
    rig_open(&rig, 0, 1);
    rig_publish(&rig, policy);
    free(policy);
    agreement_in(&rig, 1, "FR");
    rig_day(&rig, START + 70);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
    rig_law(&rig, &table, false);
    rig_day(&rig, START + 80);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_OFFERED);
    rig_pay(&rig, 1, START + 50, "a", 3200);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
    rig_close(&rig);
}

static struct tl_clock clock_of(const struct rig *rig)
{
    struct tl_clock clock;

    assert_int_equal(tl_clock_load(&clock, rig->state, &rig->genesis), TL_OK);
    return clock;
}

/* Many cases wait: that takes no slice of the day from others, and all go on when the row comes. */
static void cases_that_wait_cost_the_day_little(void **state)
{
    enum { CASES = 40, STEPS = 16, LATER = 300 };
    struct tl_law_table table = looked_up("FR", 1);
    struct rig rig;

    (void)state;
    rig_open(&rig, STEPS, 1);
    rig_fines(&rig, false);
    for (uint32_t i = 1; i <= CASES; i++)
        agreement_in(&rig, i, "FR");
    for (int32_t day = 240; day < LATER; day++)
        rig_day(&rig, START + day);
    for (uint32_t i = 1; i <= CASES; i++)
        assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, i), 1);
    for (int32_t day = LATER; day < LATER + 30; day++) {
        rig_day(&rig, START + day);
        assert_false(clock_of(&rig).work_left);
    }
    rig_law(&rig, &table, false);
    rig_day(&rig, START + LATER + 30);
    assert_true(clock_of(&rig).work_left); /* all at once */
    for (uint32_t i = 0; i <= CASES / STEPS && clock_of(&rig).work_left; i++)
        rig_day(&rig, START + LATER + 30);
    assert_false(clock_of(&rig).work_left);
    for (uint32_t i = 1; i <= CASES; i++) {
        assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_OFFERED, i), 1);
        assert_int_equal(rig_find(&rig, TL_DECISION_PLACEMENT_OFFERED, i)->date,
                         START + LATER + 30);
    }
    rig_close(&rig);
}

struct citations {
    char offered[TL_CITATION_MAX + 1];
    char broken[TL_CITATION_MAX + 1];
};

static void see_citation(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    struct citations *seen = host;
    char *to = decision->type == TL_DECISION_PLACEMENT_OFFERED ? seen->offered
               : decision->type == TL_DECISION_PROMISE_BROKEN  ? seen->broken
                                                               : NULL;

    (void)body;
    if (to != NULL)
        (void)snprintf(to, TL_CITATION_MAX + 1, "%.*s", (int)decision->citation.len,
                       (const char *)decision->citation.ptr);
}

static void a_decision_says_that_nobody_reviewed_its_row(void **state)
{
    const struct tl_body_promise promise = {.amount_minor = 3600, .pay_by_on = START + 290};
    struct citations seen = {"", ""};
    struct tl_law_table table = looked_up("FR", 1);
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig.watch = (struct rig_watch){NULL, see_citation, NULL, &seen};
    rig_fines(&rig, false);
    table.row[0].law.reviewed[0] = '\0';
    rig_law(&rig, &table, true);
    agreement_in(&rig, 1, "FR");
    rig_send(&rig, CITY, TL_ENTRY_PROMISE_TO_PAY, 1, START + 2, NULL, &promise);
    rig_day(&rig, START + 300);
    assert_string_equal(seen.offered,
                        "by rows nobody reviewed: JU-01; test order, section hand_off");
    assert_int_not_equal(strncmp(seen.broken, "by rows", 7), 0); /* it asked no law */
    assert_int_equal(rig_count(&rig, TL_DECISION_PROMISE_BROKEN, 1), 1);
    rig_close(&rig);
}

/* Every rule that has rows, and nobody reviewed one of them. */
static void whole_law(struct tl_law_table *table, const char *area)
{
    *table = looked_up(area, 1);
    table->rows = 0;
    for (uint32_t i = 0; i < TL_LAW_COUNT; i++) {
        const struct tl_law_rule *law = tl_law_rule((enum tl_law)i);
        struct tl_table_row *row = &table->row[table->rows];

        if ((law->modes & TL_LAW_OWN) != 0)
            continue;
        *row = table->row[0];
        row->law.rule = (uint8_t)i;
        row->law.reviewed[0] = '\0';
        for (uint32_t n = 0; n < TL_LAW_NUMBERS_MAX; n++)
            row->law.number[n] = law->number[n] != NULL;
        table->rows++;
    }
}

static void see_violation(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    (void)body;
    if (decision->type == TL_DECISION_VIOLATION)
        (void)snprintf(host, TL_CITATION_MAX + 1, "%.*s", (int)decision->citation.len,
                       (const char *)decision->citation.ptr);
}

/* A call by a collector rests on more of them than a citation has room for. */
static void a_long_list_of_rows_has_an_end(void **state)
{
    static struct tl_law_table table;
    const struct tl_body_agreement debt = {.debt_class = TL_DEBT_CONSUMER,
                                           .product = tl_bytes_str("card"),
                                           .jurisdiction = tl_bytes_str("US"),
                                           .currency = 978,
                                           .policy = tl_bytes_str("fines"),
                                           .opened_on = START,
                                           .due_on = START + 60,
                                           .principal_minor = 3600};
    const struct tl_body_contact threat = {.channel = TL_CHANNEL_EMAIL, .marks = TL_MARK_THREATENS};
    char seen[TL_CITATION_MAX + 1] = "";
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig.watch = (struct rig_watch){NULL, see_violation, NULL, seen};
    rig_fines(&rig, false);
    whole_law(&table, "US");
    rig_law(&rig, &table, true);
    rig_day(&rig, START);
    rig_send(&rig, BUYER, TL_ENTRY_AGREEMENT, 1, START + 1, NULL, &debt);
    rig_send(&rig, BUYER, TL_ENTRY_CONTACT_ATTEMPT, 1, START + 1, NULL, &threat);
    assert_int_equal(strncmp(seen, "by rows nobody reviewed: JU-01, PM-01, RF-01,", 45), 0);
    assert_non_null(strstr(seen, " and others; "));
    rig_close(&rig);
}

/* A leaf with half a character in it could not be read by anybody. */
static void a_clause_is_cut_between_characters(void **state)
{
    struct tl_law_table table = looked_up("IT", 1);
    struct tl_policy *policy = malloc(sizeof *policy);
    struct citations seen = {"", ""};
    struct tl_rule *rule;
    struct rig rig;

    (void)state;
    assert_non_null(policy);
    tl_policy_init(policy);
    (void)snprintf(policy->name, sizeof policy->name, "fines");
    (void)snprintf(policy->title, sizeof policy->title, "a long clause");
    policy->agency_count = 1;
    policy->agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 1};
    rule = rig_rule(policy, "offer", TL_ACTION_OFFER_PLACEMENT);
    rule->anchor = TL_FEATURE_DUE_ON;
    memset(rule->citation, 0, sizeof rule->citation);
    rule->citation[0] = 'x';
    for (size_t i = 1; i + 2 <= TL_CITATION_MAX; i += 2)
        memcpy(rule->citation + i, "\xc2\xa7", 2);
    rig_open(&rig, 0, 1);
    rig.watch = (struct rig_watch){NULL, see_citation, NULL, &seen};
    rig_publish(&rig, policy);
    free(policy);
    table.row[0].law.reviewed[0] = '\0';
    rig_law(&rig, &table, true);
    agreement_in(&rig, 1, "IT");
    rig_day(&rig, START + 70);
    assert_int_equal(strlen(seen.offered), TL_CITATION_MAX - 1);
    rig_close(&rig);
}

/* ---- agreeing on them ------------------------------------------------------- */

static struct tl_hash published(struct rig *rig, const char *area, uint32_t version)
{
    static uint8_t bytes[4096];
    struct tl_law_table table = looked_up(area, version);
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_body_law_table body;
    struct tl_hash hash;

    assert_true(tl_law_table_encode(&table, &out));
    body.table = tl_buf_bytes(&out);
    tl_law_table_hash(&hash, body.table);
    rig_send(rig, NORTH, TL_ENTRY_LAW_PUBLISH, 0, START, NULL, &body);
    return hash;
}

static struct tl_body_approve propose(struct rig *rig, struct tl_hash *hash, uint32_t count)
{
    struct tl_body_law_propose body = {tl_bytes(hash[0].b, count * sizeof *hash), false};
    struct tl_body_approve change;

    tl_law_change_hash(&change.plan, &body);
    rig_send(rig, CITY, TL_ENTRY_LAW_PROPOSE, 0, START, NULL, &body);
    return change;
}

static void a_quorum_adopts_many_at_once(void **state)
{
    struct rig rig;
    struct tl_hash hash[2];
    struct tl_body_approve change;

    (void)state;
    rig_open(&rig, 0, 1);
    rig.genesis.quorum = 2;
    rig_rules(&rig, TL_RULES_NEWEST);
    hash[0] = published(&rig, "FR", 3);
    hash[1] = published(&rig, "DE", 1);
    change = propose(&rig, hash, 2);
    assert_int_equal(of_ledger(&rig, TL_DECISION_LAW_ADOPTED), 0);
    rig_send(&rig, SOUTH, TL_ENTRY_LAW_APPROVE, 0, START, NULL, &change);
    assert_int_equal(of_ledger(&rig, TL_DECISION_LAW_ADOPTED), 1);
    assert_int_equal(of_ledger(&rig, TL_DECISION_DENIED), 0);
    /* once is enough, and no older one takes its place */
    rig_send(&rig, SOUTH, TL_ENTRY_LAW_APPROVE, 0, START, NULL, &change);
    hash[0] = published(&rig, "FR", 2);
    (void)propose(&rig, hash, 1);
    hash[0].b[0] ^= 1; /* of nothing that was published */
    (void)propose(&rig, hash, 1);
    assert_int_equal(of_ledger(&rig, TL_DECISION_DENIED), 3);
    rig_close(&rig);
}

/* ---- what a table must be ----------------------------------------------------- */

static void a_table_is_checked(void **state)
{
    static const char *const nowhere[] = {"-", "US-", "-TX", "US--TX"};
    static uint8_t bytes[4096];
    struct tl_law_table table = looked_up("US-TX", 1);
    struct tl_law_table read;
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    uint32_t row;

    (void)state;
    assert_null(tl_law_table_check(&table, &row));
    assert_true(tl_law_table_encode(&table, &out));
    assert_int_equal(tl_law_table_decode(&read, tl_buf_bytes(&out)), TL_OK);
    assert_memory_equal(&read, &table, sizeof read);
    table.rows = 2;
    table.row[1] = table.row[0];
    assert_non_null(tl_law_table_check(&table, &row));
    assert_int_equal(row, 1);
    table.row[1].law.from_on = 1;
    assert_null(tl_law_table_check(&table, &row));
    table.row[1].source[0] = '\0';
    assert_non_null(tl_law_table_check(&table, &row));
    table.rows = 1;
    table.row[0].law.rule = TL_LAW_HO_01;
    assert_non_null(tl_law_table_check(&table, &row));
    table.rows = 0; /* a place has four parts at most, and each is something */
    assert_null(tl_law_table_check(&table, &row));
    for (size_t i = 0; i < sizeof nowhere / sizeof nowhere[0]; i++) {
        (void)snprintf(table.area, sizeof table.area, "%s", nowhere[i]);
        assert_non_null(tl_law_table_check(&table, &row));
    }
    (void)snprintf(table.area, sizeof table.area, "US-TX");
    table.version = 0;
    assert_non_null(tl_law_table_check(&table, &row));
    assert_int_equal(row, UINT32_MAX);
}

static void a_products_row_replaces_the_general_one_on_its_days(void **state)
{
    static const int64_t wanted[2][3] = {{0, 45, 0}, {20, 45, 20}}; /* before rules 15, and since */
    static struct tl_policy policy;
    static struct tl_law_table table;
    static struct tl_law_here here = {.count = 1, .at = {{.table = &table}}};
    const struct tl_case c = {.jurisdiction = tl_bytes_str("US-TX"),
                              .product = tl_bytes_str("medical")};

    (void)state;
    table = looked_up("US-TX", 1);
    table.row[0].law.rule = TL_LAW_FC_08;
    table.row[0].law.number[0] = 20;
    table.row[table.rows++] = table.row[0];
    table.row[1].law.number[0] = 45;
    table.row[1].law.from_on = table.row[1].law.until_on = START + 1;
    (void)snprintf(table.row[1].product, sizeof table.row[1].product, "medical");
    policy.here = &here;
    for (int32_t i = 0; i < 6; i++) {
        here.dated_kinds = i >= 3;
        assert_int_equal(tl_law_number(&policy, &c, TL_LAW_FC_08, 0, START + i % 3),
                         wanted[i / 3][i % 3]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_waits_for_a_row_is_said_and_done),
        cmocka_unit_test(what_waited_is_taken_back_for_a_late_fact),
        cmocka_unit_test(cases_that_wait_cost_the_day_little),
        cmocka_unit_test(a_decision_says_that_nobody_reviewed_its_row),
        cmocka_unit_test(a_long_list_of_rows_has_an_end),
        cmocka_unit_test(a_clause_is_cut_between_characters),
        cmocka_unit_test(a_quorum_adopts_many_at_once),
        cmocka_unit_test(a_products_row_replaces_the_general_one_on_its_days),
        cmocka_unit_test(a_table_is_checked)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
