/* One person across debts and members, by example.  Ann owes the city debts 1 and 2, which are with
 * agency-a, and the buyer debt 3, which is with agency-b.  Debt 4 is Bob's, with agency-a.
 *
 * Since rules 16 another owner's report waits for an answer (test_rival_reports.c).  The examples
 * in which it has its full effect show that rules 15 still decide as they did. */
#include "people.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

enum { ANN = 1, BOB = 2, NOON = 720, LONG_AGO = SHIPPED_START - 500 };

static struct people p;

static void place(uint32_t owner, uint32_t case_no, const char *agency)
{
    people_send(&p, owner, TL_ENTRY_PLACEMENT_OFFER, case_no,
                &(struct tl_body_offer){.agency = tl_bytes_str(agency)});
}

static int open_by(uint32_t rules)
{
    p.rules = rules;
    shipped_load(&p.policy, "us-consumer-third-party");
    people_open(&p, 1);
    people_debt(&p, CITY, 1, ANN, LONG_AGO);
    people_debt(&p, CITY, 2, ANN, LONG_AGO);
    people_debt(&p, BUYER, 3, ANN, LONG_AGO);
    people_debt(&p, CITY, 4, BOB, LONG_AGO);
    place(CITY, 1, "agency-a");
    place(CITY, 2, "agency-a");
    place(BUYER, 3, "agency-b");
    place(CITY, 4, "agency-a");
    people_morning(&p, p.today + 1);
    return 0;
}

static int begin(void **state)
{
    (void)state;
    return open_by(TL_RULES_NEWEST);
}

static int begin_by_15(void **state)
{
    (void)state;
    return open_by(15);
}

static int end(void **state)
{
    (void)state;
    rig_books(&p.rig);
    rig_close(&p.rig);
    return 0;
}

static bool held(uint32_t case_no, enum tl_hold hold)
{
    return (rig_case(&p.rig, case_no).holds >> hold & 1u) != 0;
}

static struct tl_judgment ask_call(uint32_t case_no, int32_t minute)
{
    return people_ask(&p, rig_case(&p.rig, case_no).holder, case_no, minute,
                      (struct tl_body_act){.channel = TL_CHANNEL_CALL});
}

static bool may_call(uint32_t case_no)
{
    return ask_call(case_no, NOON).allowed;
}

static void call(uint32_t member, uint32_t case_no, enum tl_contact_outcome outcome)
{
    people_send_at(
        &p, member, (struct tl_entry){.type = TL_ENTRY_CONTACT_ATTEMPT, .case_id = rig_id(case_no)},
        NOON, &(struct tl_body_contact){.outcome = (uint8_t)outcome, .marks = TL_MARK_DISCLOSED});
}

static void dies(uint32_t member, uint32_t case_no)
{
    people_send(&p, member, TL_ENTRY_DECEASED, case_no,
                &(struct tl_body_deceased){.died_on = p.today - 3});
}

static void files(uint32_t member, uint32_t case_no)
{
    people_send(&p, member, TL_ENTRY_BANKRUPTCY_FILED, case_no,
                &(struct tl_body_bankruptcy){.chapter = 7});
}

static void ends(uint32_t member, uint32_t case_no, enum tl_protection what,
                 enum tl_end_ground reason)
{
    people_send(
        &p, member, TL_ENTRY_PROTECTION_ENDED, case_no,
        &(struct tl_body_protection_end){.protection = (uint8_t)what, .reason = (uint8_t)reason});
}

static uint32_t count(enum tl_type type, uint32_t case_no)
{
    return rig_count(&p.rig, type, case_no);
}

static void a_death_holds_every_debt_in_the_same_block(void **state)
{
    (void)state;
    assert_true(may_call(3));
    dies(NORTH, 1);
    assert_true(held(2, TL_HOLD_DECEASED) && held(3, TL_HOLD_DECEASED));
    assert_int_equal(rig_case(&p.rig, 3).deceased_on, p.today - 3);
    assert_false(may_call(2) || may_call(3));
    assert_true(may_call(4));
    people_debt(&p, BUYER, 5, ANN, LONG_AGO);
    assert_true(held(5, TL_HOLD_DECEASED));
}

static void a_call_of_that_morning_is_no_violation(void **state)
{
    (void)state;
    dies(NORTH, 1);
    call(SOUTH, 3, TL_CONTACT_NO_ANSWER);
    assert_int_equal(count(TL_DECISION_VIOLATION, 3), 0);
    people_morning(&p, p.today + 1);
    call(SOUTH, 3, TL_CONTACT_NO_ANSWER);
    assert_int_not_equal(count(TL_DECISION_VIOLATION, 3), 0);
}

static void a_death_in_error_is_undone_unless_another_reported_it(void **state)
{
    (void)state;
    dies(NORTH, 1);
    ends(SOUTH, 3, TL_PROTECTION_DEATH, TL_GROUND_ERROR);
    assert_int_equal(count(TL_DECISION_DENIED, 3), 1);
    ends(NORTH, 2, TL_PROTECTION_DEATH, TL_GROUND_ERROR);
    assert_true(may_call(1) && may_call(2) && may_call(3));
    assert_int_equal(rig_case(&p.rig, 3).deceased_on, TL_DATE_NONE);

    dies(NORTH, 1);
    dies(SOUTH, 3);
    ends(NORTH, 1, TL_PROTECTION_DEATH, TL_GROUND_ERROR);
    assert_true(held(1, TL_HOLD_DECEASED) && held(3, TL_HOLD_DECEASED));
    ends(CITY, 1, TL_PROTECTION_DEATH, TL_GROUND_DISPROVED);
    assert_true(may_call(1) && may_call(3));
    people_debt(&p, CITY, 5, ANN, LONG_AGO);
    assert_false(held(5, TL_HOLD_DECEASED));
}

static void a_stay_covers_debts_from_before_the_filing(void **state)
{
    (void)state;
    files(NORTH, 1);
    assert_true(held(3, TL_HOLD_BANKRUPTCY_STAY));
    assert_int_equal(rig_case(&p.rig, 3).holder, BUYER);
    people_morning(&p, p.today + 10);
    people_debt(&p, CITY, 5, ANN, LONG_AGO);
    people_debt(&p, CITY, 6, ANN, p.today - 2);
    assert_true(held(5, TL_HOLD_BANKRUPTCY_STAY));
    assert_false(held(6, TL_HOLD_BANKRUPTCY_STAY));
    people_send(&p, BUYER, TL_ENTRY_BANKRUPTCY_DISMISSED, 3, &(struct tl_body_person){0});
    assert_false(held(1, TL_HOLD_BANKRUPTCY_STAY) || held(5, TL_HOLD_BANKRUPTCY_STAY));
}

static void dismissed(uint32_t member, uint32_t case_no, int32_t on)
{
    rig_send(&p.rig, member, TL_ENTRY_BANKRUPTCY_DISMISSED, case_no, on, NULL,
             &(struct tl_body_person){0});
}

static void a_dismissal_frees_a_debt_that_only_the_second_report_covered(void **state)
{
    (void)state;
    files(CITY, 1);
    people_morning(&p, p.today + 20);
    people_debt(&p, CITY, 5, ANN, p.today);
    assert_false(held(5, TL_HOLD_BANKRUPTCY_STAY));
    people_morning(&p, p.today + 1);
    files(BUYER, 3);
    assert_true(held(5, TL_HOLD_BANKRUPTCY_STAY));
    people_morning(&p, p.today + 16);
    dismissed(CITY, 1, p.today);
    for (uint32_t case_no = 1; case_no <= 5; case_no++)
        assert_false(held(case_no, TL_HOLD_BANKRUPTCY_STAY));
}

static void a_late_dismissal_leaves_the_stay_of_a_later_petition(void **state)
{
    const int32_t first_on = p.today;

    (void)state;
    files(CITY, 1);
    people_morning(&p, first_on + 20);
    files(BUYER, 3);
    people_morning(&p, first_on + 25);
    dismissed(CITY, 1, first_on + 10);
    for (uint32_t case_no = 1; case_no <= 3; case_no++)
        assert_true(held(case_no, TL_HOLD_BANKRUPTCY_STAY) && !may_call(case_no));
    dismissed(CITY, 2, p.today);
    for (uint32_t case_no = 1; case_no <= 3; case_no++)
        assert_false(held(case_no, TL_HOLD_BANKRUPTCY_STAY));
}

static void a_discharge_ends_no_other_debt_and_keeps_it_stayed(void **state)
{
    (void)state;
    files(CITY, 1);
    people_morning(&p, p.today + 40);
    people_send(&p, CITY, TL_ENTRY_BANKRUPTCY_DISCHARGED, 2, &(struct tl_body_discharge){0});
    people_send(&p, CITY, TL_ENTRY_BANKRUPTCY_DISCHARGED, 1,
                &(struct tl_body_discharge){.in_scope = true});
    assert_int_equal(rig_case(&p.rig, 1).stage, TL_STAGE_DISCHARGED);
    assert_false(held(2, TL_HOLD_BANKRUPTCY_STAY)); /* it survived the bankruptcy */
    assert_true(held(3, TL_HOLD_BANKRUPTCY_STAY));
    assert_int_equal(rig_case(&p.rig, 3).principal_minor, 90000);
    people_debt(&p, BUYER, 5, ANN, LONG_AGO);
    people_debt(&p, BUYER, 6, ANN, p.today - 10);
    assert_true(held(5, TL_HOLD_BANKRUPTCY_STAY));
    assert_false(held(6, TL_HOLD_BANKRUPTCY_STAY));
}

static void service_caps_the_interest_of_another_members_debt(void **state)
{
    const struct tl_body_terms terms = {.rate_bp = 2400, .from_on = p.today};
    const int32_t from_on = p.today;
    struct tl_case c;

    (void)state;
    people_send(&p, BUYER, TL_ENTRY_AGREEMENT_AMEND, 3, &terms);
    people_morning(&p, p.today + 73);
    people_send(&p, CITY, TL_ENTRY_SCRA_ACTIVE, 1,
                &(struct tl_body_service){.from_on = from_on, .until_on = TL_DATE_NONE});
    c = rig_case(&p.rig, 3);
    assert_true(held(3, TL_HOLD_SCRA));
    assert_int_equal(tl_case_owed(&c, p.today - 1), 90000 + 1080); /* 6% for a fifth of a year */
    people_send(&p, CITY, TL_ENTRY_SCRA_ENDED, 2, &(struct tl_body_person){0});
    assert_false(held(1, TL_HOLD_SCRA) || held(3, TL_HOLD_SCRA));
}

static void identity_theft_holds_each_debt_until_it_is_checked(void **state)
{
    (void)state;
    people_send(&p, CITY, TL_ENTRY_FURNISHED, 1, &(struct tl_body_furnished){.account_status = 11});
    people_send(&p, BUREAU, TL_ENTRY_IDTHEFT_BLOCK, 1, &(struct tl_body_person){0});
    assert_true(held(2, TL_HOLD_FRAUD_INVESTIGATION) && held(3, TL_HOLD_FRAUD_INVESTIGATION));
    assert_false(held(3, TL_HOLD_IDTHEFT_BLOCK));
    assert_int_equal(rig_case(&p.rig, 3).idtheft_on, TL_DATE_NONE);
    ends(BUYER, 3, TL_PROTECTION_IDENTITY_THEFT, TL_GROUND_DISPROVED);
    people_morning(&p, p.today + 1);
    assert_true(may_call(3));
    assert_false(may_call(2));
    people_send(&p, BUREAU, TL_ENTRY_IDTHEFT_RESCIND, 1, &(struct tl_body_person){0});
    assert_true(may_call(2));
}

static void an_opt_out_binds_that_collector_on_every_debt(void **state)
{
    (void)state;
    people_send(&p, NORTH, TL_ENTRY_OPT_OUT, 1, &(struct tl_body_opt_out){0});
    assert_false(may_call(2));
    assert_true(may_call(3) && may_call(4));
    people_debt(&p, BUYER, 5, ANN, LONG_AGO);
    assert_true(may_call(5));
    place(BUYER, 5, "agency-a");
    assert_false(may_call(5));
    ends(NORTH, 2, TL_PROTECTION_OPT_OUT, TL_GROUND_WITHDRAWN);
    assert_true(may_call(1) && may_call(2) && may_call(5));
}

static void a_wrong_number_stops_calls_until_the_debt_has_a_right_one(void **state)
{
    (void)state;
    people_send(&p, NORTH, TL_ENTRY_ADDRESS, 1,
                &(struct tl_body_address){.basis = TL_ADDRESS_WRONG});
    assert_true(may_call(1) && may_call(2)); /* that only takes calls out of the count */
    people_send(&p, NORTH, TL_ENTRY_WRONG_NUMBER, 1, &(struct tl_body_person){.debtor = 0});
    assert_false(may_call(1) || may_call(2));
    assert_true(may_call(3));
    ends(NORTH, 1, TL_PROTECTION_WRONG_NUMBER, TL_GROUND_DISPROVED);
    assert_true(may_call(1));
    assert_false(may_call(2));
    ends(NORTH, 2, TL_PROTECTION_WRONG_NUMBER, TL_GROUND_ERROR);
    assert_true(may_call(2));
}

static void a_conversation_pauses_calls_about_the_other_debts(void **state)
{
    struct tl_judgment judgment;

    (void)state;
    call(NORTH, 1, TL_CONTACT_CONVERSATION);
    assert_true(may_call(3));
    people_morning(&p, p.today + 6);
    judgment = ask_call(2, NOON);
    assert_true(people_broke(&judgment, TL_LAW_RF_02));
    call(NORTH, 2, TL_CONTACT_NO_ANSWER); /* the law counts by debt: comment 14(b)(4)-1 */
    assert_int_equal(count(TL_DECISION_VIOLATION, 2), 0);
    people_morning(&p, p.today + 1);
    assert_true(may_call(2));
}

static void a_cease_is_for_one_debt_and_can_be_withdrawn(void **state)
{
    (void)state;
    people_send(&p, NORTH, TL_ENTRY_CEASE_COMMUNICATION, 1,
                &(struct tl_body_cease){.written = true});
    assert_false(may_call(1));
    assert_true(may_call(2));
    ends(SOUTH, 1, TL_PROTECTION_CEASE, TL_GROUND_WITHDRAWN); /* not its case */
    assert_true(held(1, TL_HOLD_CEASE));
    ends(NORTH, 1, TL_PROTECTION_CEASE, TL_GROUND_WITHDRAWN);
    assert_false(held(1, TL_HOLD_CEASE));
    assert_int_equal(rig_case(&p.rig, 1).ceased_on, TL_DATE_NONE);
}

static void a_match_joins_debts_of_different_salts_both_ways(void **state)
{
    const struct tl_body_person_match match = {.key = people_key(77)};

    (void)state;
    people_debt(&p, BUYER, 5, 0, LONG_AGO);
    people_debt(&p, CITY, 6, 9, LONG_AGO);
    dies(BUYER, 5);
    people_debt(&p, CITY, 7, 9, LONG_AGO);
    people_send(&p, CITY, TL_ENTRY_PERSON_MATCH, 6, &match);
    assert_false(held(6, TL_HOLD_DECEASED));
    people_send(&p, BUYER, TL_ENTRY_PERSON_MATCH, 5, &match);
    assert_true(held(6, TL_HOLD_DECEASED) && held(7, TL_HOLD_DECEASED));
    ends(BUYER, 5, TL_PROTECTION_DEATH, TL_GROUND_ERROR);
    assert_false(held(6, TL_HOLD_DECEASED) || held(7, TL_HOLD_DECEASED));

    people_send(&p, CITY, TL_ENTRY_PERSON_MATCH, 2,
                &(struct tl_body_person_match){.separate = true});
    dies(NORTH, 1);
    assert_false(held(2, TL_HOLD_DECEASED));
}

static void a_joint_debtor_is_a_person_of_their_own(void **state)
{
    const struct tl_hash ann = people_key(ANN);

    (void)state;
    people_send(&p, CITY, TL_ENTRY_JOINT_DEBTOR, 4,
                &(struct tl_body_joint){.subject = tl_bytes(ann.b, sizeof ann.b), .ecoa = 2});
    dies(SOUTH, 3);
    assert_true(may_call(4));
    assert_false(people_ask(&p, NORTH, 4, NOON, (struct tl_body_act){.debtor = 1}).allowed);
}

static void consent_opens_an_hour_to_one_collector(void **state)
{
    const struct tl_body_hours_consent early = {
        .from_min = 360, .to_min = 420, .until_on = p.today + 1};

    (void)state;
    people_send(&p, CITY, TL_ENTRY_HOURS_CONSENT, 1, &early);
    assert_false(ask_call(1, 390).allowed);
    people_send(&p, NORTH, TL_ENTRY_HOURS_CONSENT, 1, &early);
    assert_true(ask_call(1, 360).allowed && ask_call(1, 419).allowed && may_call(1));
    assert_false(ask_call(1, 359).allowed || ask_call(1, 420).allowed);
    people_send_at(&p, NORTH,
                   (struct tl_entry){.type = TL_ENTRY_CONTACT_ATTEMPT, .case_id = rig_id(1)}, 390,
                   &(struct tl_body_contact){0});
    assert_int_equal(count(TL_DECISION_VIOLATION, 1), 0);
    people_morning(&p, p.today + 2);
    assert_false(ask_call(1, 390).allowed);
}

static bool may_ask(uint32_t case_no, const char *party)
{
    const struct tl_body_act plan = {.person = TL_PERSON_THIRD_PARTY,
                                     .clause = tl_bytes_str(party)};

    return people_ask(&p, rig_case(&p.rig, case_no).holder, case_no, NOON, plan).allowed;
}

static void locate(uint32_t case_no, const char *party)
{
    people_send_at(&p, NORTH,
                   (struct tl_entry){.type = TL_ENTRY_LOCATION_CALL, .case_id = rig_id(case_no)},
                   NOON,
                   &(struct tl_body_location_call){.party = tl_bytes_str(party),
                                                   .outcome = TL_CONTACT_CONVERSATION});
}

static void each_third_party_is_asked_once(void **state)
{
    (void)state;
    locate(1, "neighbor-1");
    assert_true(may_ask(1, "neighbor-2") && may_ask(3, "neighbor-1") && may_ask(4, "neighbor-1"));
    locate(1, "neighbor-2");
    assert_int_equal(count(TL_DECISION_VIOLATION, 1), 0);
    people_morning(&p, p.today + 8);
    assert_false(may_ask(1, "neighbor-1") || may_ask(2, "neighbor-1") || may_ask(1, ""));
    locate(2, "neighbor-1");
    assert_string_equal(rig_find(&p.rig, TL_DECISION_VIOLATION, 2)->rule, "RF-11");
}

static bool is_in(uint32_t case_no, const char *place)
{
    return tl_bytes_eq(rig_case(&p.rig, case_no).jurisdiction, tl_bytes_str(place));
}

static void a_move_brings_the_new_states_law(void **state)
{
    static struct tl_law_table table = {.area = "US-YY", .title = "Y", .version = 1, .rows = 2};
    static const uint8_t utc[2] = {0, 0};
    const struct tl_body_moved moved = {.jurisdiction = tl_bytes_str("US-YY"),
                                        .zones = tl_bytes(utc, sizeof utc)};

    (void)state;
    table.row[0].law =
        (struct tl_law_row){TL_LAW_RF_06, "US-YY", 0, TL_DATE_NONE, "a", {600, 1020}};
    table.row[1].law = (struct tl_law_row){TL_LAW_US_11, "US-YY", 0, TL_DATE_NONE, "a", {0}};
    for (uint32_t i = 0; i < table.rows; i++) {
        (void)strcpy(table.row[i].source, "a statute"); /* discouraged: a short constant */
        table.row[i].opened_on = TL_DATE_NONE;
    }
    rig_law(&p.rig, &table, false);
    people_morning(&p, p.today + 2);
    people_send(&p, NORTH, TL_ENTRY_MOVED, 1,
                &(struct tl_body_moved){.jurisdiction = tl_bytes_str("CA-ON")});
    assert_true(is_in(1, "US-XX") && ask_call(2, 540).allowed);
    people_send(&p, NORTH, TL_ENTRY_MOVED, 1, &moved);
    assert_true(is_in(1, "US-YY") && is_in(2, "US-YY") && is_in(3, "US-XX"));
    assert_false(ask_call(2, 540).allowed);
    assert_true(may_call(2));
}

static void a_move_revives_no_barred_debt(void **state)
{
    struct tl_body_agreement old = shipped_debt(&p.policy, p.today - 6000, 90000);

    (void)state;
    old.opened_on = old.due_on;
    people_send(&p, BUYER, TL_ENTRY_AGREEMENT, 5, &old);
    people_morning(&p, p.today + 1);
    people_send(&p, BUYER, TL_ENTRY_MOVED, 5,
                &(struct tl_body_moved){.jurisdiction = tl_bytes_str("US-YY")});
    assert_int_equal(rig_case(&p.rig, 5).sue_until_on, p.today - 1);
}

/* The contract visits 4,096 debts under a key; the rest take the report over when they are used. */
static void a_debt_that_was_not_visited_is_protected_too(void **state)
{
    const uint32_t last = 4200;
    uint32_t behind = 0;

    (void)state;
    for (uint32_t i = 10; i <= last; i++) {
        struct tl_body_agreement debt = shipped_debt(&p.policy, p.today + 100, 90000);
        const struct tl_hash ann = people_key(ANN);

        debt.subject = tl_bytes(ann.b, sizeof ann.b);
        if (i % 1000 == 10)
            rig_bundle(&p.rig);
        people_send(&p, CITY, TL_ENTRY_AGREEMENT, i, &debt);
        if (i % 1000 == 9 || i == last)
            rig_seal(&p.rig, CITY);
    }
    dies(NORTH, 1);
    for (uint32_t i = 10; i <= last; i++) {
        if (held(i, TL_HOLD_DECEASED))
            continue;
        behind++;
        assert_false(
            people_ask(&p, CITY, i, NOON, (struct tl_body_act){.channel = TL_CHANNEL_LETTER})
                .allowed);
    }
    assert_in_range(behind, 1, 100);
}

#define TEST(name)       cmocka_unit_test_setup_teardown(name, begin, end)
#define TEST_BY_15(name) cmocka_unit_test_setup_teardown(name, begin_by_15, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_BY_15(a_death_holds_every_debt_in_the_same_block),
        TEST_BY_15(a_call_of_that_morning_is_no_violation),
        TEST_BY_15(a_death_in_error_is_undone_unless_another_reported_it),
        TEST_BY_15(a_stay_covers_debts_from_before_the_filing),
        TEST_BY_15(a_dismissal_frees_a_debt_that_only_the_second_report_covered),
        TEST_BY_15(a_late_dismissal_leaves_the_stay_of_a_later_petition),
        TEST_BY_15(a_discharge_ends_no_other_debt_and_keeps_it_stayed),
        TEST_BY_15(service_caps_the_interest_of_another_members_debt),
        TEST_BY_15(identity_theft_holds_each_debt_until_it_is_checked),
        TEST(an_opt_out_binds_that_collector_on_every_debt),
        TEST(a_wrong_number_stops_calls_until_the_debt_has_a_right_one),
        TEST(a_conversation_pauses_calls_about_the_other_debts),
        TEST(a_cease_is_for_one_debt_and_can_be_withdrawn),
        TEST_BY_15(a_match_joins_debts_of_different_salts_both_ways),
        TEST_BY_15(a_joint_debtor_is_a_person_of_their_own),
        TEST(consent_opens_an_hour_to_one_collector),
        TEST(each_third_party_is_asked_once),
        TEST(a_move_brings_the_new_states_law),
        TEST(a_move_revives_no_barred_debt),
        TEST(a_debt_that_was_not_visited_is_protected_too),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
