/* A member copies a person's key into a debt of its own, and reports through it (ADR 91).
 *
 * Ann owes the city debts 1 and 2, which are with agency-a.  The buyer's debt 3 has her key.
 *
 * usage: test_rival_reports [HISTORIES [SEED]] */
#include "people.h"

#include "tl/person.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { ANN = 1, BOB = 2, RIVALS = 3, NOON = 720, LONG_AGO = SHIPPED_START - 500 };

static struct people p;
static struct tl_facets facets;
static uint32_t histories = 40;
static uint64_t seed = 1;

static void morning(int32_t days)
{
    p.rig.time_ms = ((uint64_t)(p.today + days) * 24u + 18u) * 3600000u;
    people_morning(&p, p.today + days);
}

static void place(uint32_t owner, uint32_t case_no, const char *agency)
{
    people_send(&p, owner, TL_ENTRY_PLACEMENT_OFFER, case_no,
                &(struct tl_body_offer){.agency = tl_bytes_str(agency)});
}

static void citys_debt(uint32_t case_no, uint32_t person)
{
    people_debt(&p, CITY, case_no, person, LONG_AGO);
    people_send(&p, CITY, TL_ENTRY_AGREEMENT_AMEND, case_no,
                &(struct tl_body_terms){.rate_bp = 2400, .from_on = p.today});
    place(CITY, case_no, "agency-a");
}

static int open_by(uint32_t rules)
{
    shipped_load(&p.policy, "us-consumer-third-party");
    p.rules = rules;
    people_open(&p, 1);
    citys_debt(1, ANN);
    citys_debt(2, ANN);
    people_debt(&p, BUYER, RIVALS, ANN, LONG_AGO);
    morning(30);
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

static const struct tl_debtor_facts *debtor(uint32_t case_no)
{
    tl_facets_read(&facets, rig_case(&p.rig, case_no).facets);
    return &facets.debtor[0];
}

static uint32_t waiting(uint32_t case_no)
{
    return debtor(case_no)->d.waiting.count;
}

static bool held(uint32_t case_no, enum tl_hold hold)
{
    return (rig_case(&p.rig, case_no).holds >> hold & 1u) != 0;
}

static int64_t owed(uint32_t case_no)
{
    const struct tl_case c = rig_case(&p.rig, case_no);

    return tl_case_owed(&c, p.today - 1);
}

static bool may(uint32_t case_no, enum tl_channel channel)
{
    return people_ask(&p, rig_case(&p.rig, case_no).holder, case_no, NOON,
                      (struct tl_body_act){.channel = (uint8_t)channel, .marks = TL_MARK_DISCLOSED})
        .allowed;
}

static bool may_call(uint32_t case_no)
{
    return may(case_no, TL_CHANNEL_CALL);
}

static void files(uint32_t member, uint32_t case_no, int32_t on)
{
    rig_send(&p.rig, member, TL_ENTRY_BANKRUPTCY_FILED, case_no, on, NULL,
             &(struct tl_body_bankruptcy){.chapter = 7});
}

static void dies(uint32_t member, uint32_t case_no)
{
    people_send(&p, member, TL_ENTRY_DECEASED, case_no,
                &(struct tl_body_deceased){.died_on = TL_DATE_NONE});
}

static void says(uint32_t member, enum tl_type type, uint32_t case_no)
{
    people_send(&p, member, type, case_no, &(struct tl_body_person){.debtor = 0});
}

static void serves(uint32_t member, uint32_t case_no, int32_t from_on)
{
    people_send(&p, member, TL_ENTRY_SCRA_ACTIVE, case_no,
                &(struct tl_body_service){.from_on = from_on, .until_on = TL_DATE_NONE});
}

static void ends(uint32_t member, uint32_t case_no, enum tl_protection what,
                 enum tl_end_ground reason)
{
    people_send(
        &p, member, TL_ENTRY_PROTECTION_ENDED, case_no,
        &(struct tl_body_protection_end){.protection = (uint8_t)what, .reason = (uint8_t)reason});
}

static void match(uint32_t member, uint32_t case_no, uint32_t person)
{
    people_send(&p, member, TL_ENTRY_PERSON_MATCH, case_no,
                &(struct tl_body_person_match){.key = people_key(person)});
}

/* The first that waits. */
static void answer(uint32_t member, uint32_t case_no, bool confirmed)
{
    assert_int_not_equal(waiting(case_no), 0);
    people_send(&p, member, TL_ENTRY_REPORT_ANSWERED, case_no,
                &(struct tl_body_report_answer){0, debtor(case_no)->waiting[0].number, confirmed});
}

static void call(uint32_t member, uint32_t case_no, int32_t on, enum tl_contact_outcome outcome)
{
    rig_put(&p.rig, member,
            &(struct tl_entry){.type = TL_ENTRY_CONTACT_ATTEMPT,
                               .case_id = rig_id(case_no),
                               .value_date = on,
                               .event_time_s = (int64_t)on * 86400 + NOON * 60},
            &(struct tl_body_contact){.outcome = (uint8_t)outcome, .marks = TL_MARK_DISCLOSED});
}

static void locate(uint32_t member, uint32_t case_no, uint32_t party)
{
    char label[24];

    (void)snprintf(label, sizeof label, "other-%u", (unsigned)party);
    people_send_at(&p, member,
                   (struct tl_entry){.type = TL_ENTRY_LOCATION_CALL, .case_id = rig_id(case_no)},
                   NOON,
                   &(struct tl_body_location_call){.party = tl_bytes_str(label),
                                                   .outcome = TL_CONTACT_CONVERSATION});
}

/* ---- by example ---- */

static void a_report_stops_contact_and_nothing_else(void **state)
{
    const int64_t before = owed(1);

    (void)state;
    citys_debt(4, BOB);
    assert_true(may_call(1) && may(2, TL_CHANNEL_LETTER));
    files(BUYER, RIVALS, p.today - 20);
    serves(BUYER, RIVALS, SHIPPED_START);
    people_send(&p, BUYER, TL_ENTRY_BANKRUPTCY_DISCHARGED, RIVALS,
                &(struct tl_body_discharge){.in_scope = true});
    assert_false(may_call(1) || may(2, TL_CHANNEL_LETTER));
    assert_true(may_call(4));
    assert_int_equal(waiting(1), 3);
    assert_int_equal(rig_case(&p.rig, 1).holder, NORTH);
    assert_int_equal(rig_case(&p.rig, 1).holds, 0);
    assert_int_equal(owed(1), before);
    morning(30);
    assert_true(owed(1) > before + 1700);
    citys_debt(5, ANN);
    assert_false(may_call(5));
}

static void only_a_later_contact_is_a_violation(void **state)
{
    const int32_t reported_on = p.today;

    (void)state;
    files(BUYER, RIVALS, p.today - 20);
    morning(3);
    call(NORTH, 1, reported_on - 2, TL_CONTACT_NO_ANSWER);
    call(NORTH, 1, reported_on, TL_CONTACT_NO_ANSWER);
    assert_int_equal(rig_case(&p.rig, 1).violations, 0);
    call(NORTH, 1, p.today, TL_CONTACT_NO_ANSWER);
    assert_int_equal(rig_case(&p.rig, 1).violations, 1);
}

static void a_confirmed_report_is_the_owners_own(void **state)
{
    const int64_t at_filing = owed(1);
    const int32_t filed_on = p.today;

    (void)state;
    morning(10);
    files(BUYER, RIVALS, filed_on);
    answer(SOUTH, 1, true); /* not its debt */
    assert_int_equal(waiting(1), 1);
    answer(NORTH, 1, true);
    for (uint32_t i = 1; i <= 2; i++) {
        assert_true(held(i, TL_HOLD_BANKRUPTCY_STAY) && !rig_case(&p.rig, i).unconfirmed);
        assert_int_equal(rig_case(&p.rig, i).holder, CITY);
        assert_int_equal(rig_case(&p.rig, i).bankruptcy_on, filed_on);
        assert_in_range(owed(i), at_filing, at_filing + 60);
        assert_int_equal(waiting(i), 0);
    }
    says(BUYER, TL_ENTRY_BANKRUPTCY_DISMISSED, RIVALS);
    assert_true(held(1, TL_HOLD_BANKRUPTCY_STAY) && held(2, TL_HOLD_BANKRUPTCY_STAY));
    says(CITY, TL_ENTRY_BANKRUPTCY_DISMISSED, 2);
    assert_true(may_call(1) && may_call(2));
}

static void a_rejected_report_stays_away_until_it_changes(void **state)
{
    const int32_t filed_on = p.today - 5;

    (void)state;
    files(BUYER, RIVALS, filed_on);
    dies(BUYER, RIVALS);
    answer(CITY, 1, false);
    assert_false(may_call(2));
    answer(CITY, 2, false);
    morning(1);
    ends(BUYER, RIVALS, TL_PROTECTION_BANKRUPTCY, TL_GROUND_ERROR);
    files(BUYER, RIVALS, filed_on);
    dies(BUYER, RIVALS);
    citys_debt(5, ANN);
    assert_true(may_call(1) && may_call(2) && may_call(5));
    files(BUYER, RIVALS, p.today);
    assert_int_equal(waiting(1), 1);
    morning(400);
    dies(BUYER, RIVALS);
    assert_int_equal(waiting(1), 2);
}

static void an_answer_is_to_the_report_as_it_was_seen(void **state)
{
    struct tl_body_report_answer seen = {.confirmed = true};

    (void)state;
    serves(BUYER, RIVALS, p.today);
    seen.report = debtor(1)->waiting[0].number;
    serves(BUYER, RIVALS, SHIPPED_START);
    people_send(&p, CITY, TL_ENTRY_REPORT_ANSWERED, 1, &seen);
    assert_int_equal(rig_count(&p.rig, TL_DECISION_DENIED, 1), 1);
    assert_false(held(1, TL_HOLD_SCRA));
}

static void a_withdrawn_report_frees_the_debt(void **state)
{
    (void)state;
    dies(BUYER, RIVALS);
    serves(BUYER, RIVALS, SHIPPED_START);
    ends(BUYER, RIVALS, TL_PROTECTION_DEATH, TL_GROUND_ERROR);
    assert_false(may_call(1));
    says(BUYER, TL_ENTRY_SCRA_ENDED, RIVALS);
    assert_true(may_call(1));
    assert_int_equal(waiting(1), 1); /* past service may lower the interest */
}

static void rival_ends_all(void)
{
    says(BUYER, TL_ENTRY_BANKRUPTCY_DISMISSED, RIVALS);
    says(BUYER, TL_ENTRY_SCRA_ENDED, RIVALS);
    ends(BUYER, RIVALS, TL_PROTECTION_DEATH, TL_GROUND_DISPROVED);
    ends(BUYER, RIVALS, TL_PROTECTION_BANKRUPTCY, TL_GROUND_DISPROVED);
    ends(BUYER, RIVALS, TL_PROTECTION_IDENTITY_THEFT, TL_GROUND_ERROR);
}

static bool has_all(uint32_t case_no)
{
    return held(case_no, TL_HOLD_DECEASED) && held(case_no, TL_HOLD_SCRA) &&
           held(case_no, TL_HOLD_FRAUD_INVESTIGATION) && held(case_no, TL_HOLD_BANKRUPTCY_STAY);
}

static void reports_all(uint32_t member, uint32_t case_no)
{
    dies(member, case_no);
    serves(member, case_no, SHIPPED_START);
    says(member, TL_ENTRY_IDTHEFT_REPORT, case_no);
    files(member, case_no, p.today);
}

static void a_rival_lifts_nothing(void **state)
{
    (void)state;
    reports_all(NORTH, 1);
    rival_ends_all();
    people_debt(&p, CITY, 5, ANN, LONG_AGO);
    assert_true(has_all(1) && has_all(2) && has_all(5));
}

static void a_shared_agency_has_full_effect_and_its_client_has_not(void **state)
{
    (void)state;
    place(BUYER, RIVALS, "agency-a");
    people_send(&p, BUYER, TL_ENTRY_MOVED, RIVALS,
                &(struct tl_body_moved){.jurisdiction = tl_bytes_str("US-YY")});
    assert_true(tl_bytes_eq(rig_case(&p.rig, 1).jurisdiction, tl_bytes_str("US-XX")));
    people_send(&p, BUYER, TL_ENTRY_OPT_OUT, RIVALS, &(struct tl_body_opt_out){0});
    assert_true(debtor(1)->d.closed == 0 && !may_call(1));
    answer(NORTH, 1, true);
    assert_true(!may_call(2) && may(2, TL_CHANNEL_LETTER));
    ends(BUYER, RIVALS, TL_PROTECTION_OPT_OUT, TL_GROUND_WITHDRAWN);
    assert_false(may_call(1) || may_call(2));
    files(NORTH, RIVALS, p.today);
    assert_true(held(1, TL_HOLD_BANKRUPTCY_STAY) && held(2, TL_HOLD_BANKRUPTCY_STAY));
    says(BUYER, TL_ENTRY_BANKRUPTCY_DISMISSED, RIVALS);
    assert_true(held(1, TL_HOLD_BANKRUPTCY_STAY));
    says(CITY, TL_ENTRY_BANKRUPTCY_DISMISSED, 1);
    assert_false(held(1, TL_HOLD_BANKRUPTCY_STAY) || held(2, TL_HOLD_BANKRUPTCY_STAY));
}

static void a_rival_cannot_make_two_customers_one(void **state)
{
    (void)state;
    citys_debt(4, BOB);
    match(BUYER, RIVALS, BOB);
    files(CITY, 1, p.today);
    assert_true(may_call(4));
    files(CITY, 4, p.today);
    says(CITY, TL_ENTRY_BANKRUPTCY_DISMISSED, 1);
    assert_true(held(4, TL_HOLD_BANKRUPTCY_STAY));
}

static void an_agencys_word_is_not_replayed_under_another_key(void **state)
{
    (void)state;
    people_debt(&p, BUYER, 6, BOB, LONG_AGO);
    place(BUYER, 6, "agency-a");
    call(NORTH, 6, p.today, TL_CONTACT_CONVERSATION);
    dies(NORTH, 6);
    match(BUYER, 6, ANN);
    assert_false(held(1, TL_HOLD_DECEASED));
    answer(CITY, 1, false);
    assert_true(may_call(1));
}

static void an_answer_reaches_the_debts_under_the_owners_other_keys(void **state)
{
    (void)state;
    people_debt(&p, BUYER, 6, 77, LONG_AGO);
    match(CITY, 1, 77);
    dies(BUYER, 6);
    assert_false(may_call(1) || may_call(2));
    assert_int_equal(waiting(1), 1);
    answer(CITY, 2, false);
    assert_true(may_call(1) && may_call(2));
}

static void a_flood_takes_only_the_rivals_room(void **state)
{
    const struct tl_body_act ask = {.person = TL_PERSON_THIRD_PARTY,
                                    .clause = tl_bytes_str("other-1")};

    (void)state;
    locate(NORTH, 1, 1);
    call(NORTH, 1, p.today, TL_CONTACT_CONVERSATION);
    for (uint32_t i = 0; i < 2u * TL_REPORTS_MAX; i++)
        locate(BUYER, RIVALS, i);
    assert_false(may_call(2) || people_ask(&p, NORTH, 2, NOON, ask).allowed);
    morning(8);
    call(BUYER, RIVALS, p.today, TL_CONTACT_CONVERSATION);
    assert_true(may_call(2));
    dies(NORTH, 1);
    assert_true(held(2, TL_HOLD_DECEASED));
}

static void a_rival_cannot_fill_a_debts_history(void **state)
{
    uint32_t leaves = 0;

    (void)state;
    serves(CITY, 1, SHIPPED_START);
    for (int32_t i = 0; i < 60; i++) {
        leaves = i == 30 ? rig_case(&p.rig, 1).leaves : leaves;
        files(BUYER, RIVALS, p.today - i);
        serves(BUYER, RIVALS, p.today);
        rival_ends_all();
    }
    assert_int_equal(rig_case(&p.rig, 1).leaves, leaves);
    dies(BUYER, RIVALS); /* the list is full, and this comes when there is room */
    while (debtor(1)->waiting[0].kind != TL_REPORT_DEATH)
        answer(CITY, 1, false);
    answer(CITY, 1, true);
    assert_true(held(2, TL_HOLD_DECEASED));
}

static void a_late_payment_is_recalculated_across_the_hold(void **state)
{
    const int32_t paid_on = p.today;

    (void)state;
    rig_pay(&p.rig, 2, paid_on, "on time", 40000);
    morning(5);
    dies(BUYER, RIVALS);
    morning(40);
    answer(CITY, 1, false);
    morning(5);
    rig_pay(&p.rig, 1, paid_on, "late", 40000);
    assert_int_equal(owed(1), owed(2));
}

/* The agency calls the rival's report an error.  A true petition of an earlier day comes later. */
static void an_answer_to_a_rival_ends_no_petition_that_comes_late(void **state)
{
    const int32_t filed_on = p.today;
    const int64_t owed_then = owed(1);

    (void)state;
    morning(2);
    files(BUYER, RIVALS, p.today);
    morning(2);
    ends(NORTH, 1, TL_PROTECTION_BANKRUPTCY, TL_GROUND_DISPROVED);
    assert_int_equal(waiting(1), 0);
    morning(10);
    files(CITY, 2, p.today);
    files(CITY, 1, filed_on);
    assert_true(held(1, TL_HOLD_BANKRUPTCY_STAY));
    assert_int_equal(owed(1), owed_then);
}

static void the_owners_reports_of_rules_15_go_on_protecting(void **state)
{
    (void)state;
    reports_all(CITY, 1);
    rig_rules(&p.rig, 16);
    rival_ends_all();
    people_debt(&p, CITY, 5, ANN, LONG_AGO);
    assert_true(has_all(1) && has_all(2) && has_all(5));
    assert_false(held(RIVALS, TL_HOLD_BANKRUPTCY_STAY));
}

static void others_reports_of_rules_15_go_on_protecting(void **state)
{
    (void)state;
    reports_all(BUYER, RIVALS);
    rig_rules(&p.rig, 16);
    people_debt(&p, CITY, 5, ANN, LONG_AGO);
    assert_int_equal(waiting(5), 4);
    rival_ends_all();
    assert_true(has_all(1) && has_all(2));
}

static void the_owner_ends_its_former_agencys_report_of_rules_15(void **state)
{
    (void)state;
    files(NORTH, 1, p.today);
    rig_rules(&p.rig, 16);
    says(CITY, TL_ENTRY_BANKRUPTCY_DISMISSED, 1);
    assert_true(may_call(1) && may_call(2));
    assert_true(held(RIVALS, TL_HOLD_BANKRUPTCY_STAY));
}

/* ---- at random ----
 *
 * The city has two sets of the same debts, and does the same to both.  The rival knows the keys of
 * one set.  Whatever it sends, the sets differ only by the unconfirmed hold. */

enum { PERSONS = 2, DEBTS = 2 * PERSONS, FIRST = 10, TWIN = 100, THEIRS = 200, ROUNDS = 40 };

static uint64_t dice;

static uint32_t below(uint32_t bound)
{
    dice = dice * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(dice >> 33) % bound;
}

static void say_something(uint32_t member, uint32_t case_no)
{
    const int32_t on = p.today - (int32_t)below(3) * 7;
    const uint8_t channel = below(2) == 0 ? TL_CHANNEL_CALL : TL_CHANNEL_LETTER;
    const struct tl_body_protection_end ended = {0, (uint8_t)below(6), (uint8_t)below(3), channel};

    switch (below(14)) {
    case 0:
        dies(member, case_no);
        return;
    case 1:
        files(member, case_no, on);
        return;
    case 2:
        serves(member, case_no, on);
        return;
    case 3:
        says(member, TL_ENTRY_IDTHEFT_REPORT, case_no);
        return;
    case 4:
        says(member, TL_ENTRY_BANKRUPTCY_DISMISSED, case_no);
        return;
    case 5:
        says(member, TL_ENTRY_SCRA_ENDED, case_no);
        return;
    case 6:
        says(member, TL_ENTRY_WRONG_NUMBER, case_no);
        return;
    case 7:
        people_send(&p, member, TL_ENTRY_OPT_OUT, case_no, &(struct tl_body_opt_out){0, channel});
        return;
    case 8:
        people_send(&p, member, TL_ENTRY_CONTACT_INBOUND, case_no,
                    &(struct tl_body_contact){.outcome = TL_CONTACT_CONVERSATION});
        return;
    case 9:
        people_send(&p, member, TL_ENTRY_BANKRUPTCY_DISCHARGED, case_no,
                    &(struct tl_body_discharge){.in_scope = false});
        return;
    default:
        people_send(&p, member, TL_ENTRY_PROTECTION_ENDED, case_no, &ended);
        return;
    }
}

static void rival_acts(void)
{
    const uint32_t case_no = THEIRS + below(2);
    const uint32_t what = below(12);

    if (what == 0)
        people_send(&p, BUYER, TL_ENTRY_PERSON_MATCH, case_no,
                    &(struct tl_body_person_match){.separate = true});
    if (what <= 2)
        match(BUYER, case_no, FIRST + below(PERSONS));
    else if (what == 3)
        place(BUYER, case_no, "agency-a");
    else if (what == 4)
        people_send(&p, BUYER, TL_ENTRY_MOVED, case_no,
                    &(struct tl_body_moved){.jurisdiction = tl_bytes_str("US-YY")});
    else if (what == 5 && waiting(case_no) != 0)
        answer(BUYER, case_no, below(2) == 0);
    else
        say_something(BUYER, case_no);
}

static void city_acts(void)
{
    const uint32_t case_no = FIRST + below(DEBTS);
    const uint32_t member = below(2) == 0 ? CITY : rig_case(&p.rig, case_no).holder;
    const uint64_t before = dice;

    say_something(member, case_no);
    dice = before;
    say_something(member, case_no + TWIN);
}

#define SAME(a, b)                                                                                 \
    if ((a) != (b))                                                                                \
    fail_msg("seed %llu, debt %u: " #a " differs", (unsigned long long)seed, (unsigned)case_no)

static void compare(uint32_t case_no)
{
    const struct tl_debtor twins = debtor(case_no + TWIN)->d;
    const struct tl_debtor d = debtor(case_no)->d;
    const struct tl_case twin = rig_case(&p.rig, case_no + TWIN);
    const struct tl_case c = rig_case(&p.rig, case_no);

    SAME(c.holds, twin.holds);
    SAME(c.holder, twin.holder);
    SAME(c.bankruptcy_on, twin.bankruptcy_on);
    SAME(d.closed, twins.closed);
    SAME(d.wrong_number, twins.wrong_number);
    SAME(d.moved_on, twins.moved_on);
    SAME(d.service_from_on, twins.service_from_on);
    SAME(d.service_until_on, twins.service_until_on);
    SAME(owed(case_no), owed(case_no + TWIN));
    SAME(may_call(case_no), !c.unconfirmed && may_call(case_no + TWIN));
    SAME(c.unconfirmed && d.waiting.count == 0, false);
}

static uint32_t play(void)
{
    uint32_t holds = 0;

    dice = seed * 0x9e3779b97f4a7c15u;
    people_open(&p, 1);
    for (uint32_t i = 0; i < DEBTS; i++) {
        citys_debt(FIRST + i, FIRST + i % PERSONS);
        citys_debt(FIRST + TWIN + i, FIRST + TWIN + i % PERSONS);
    }
    people_debt(&p, BUYER, THEIRS, FIRST, LONG_AGO);
    people_debt(&p, BUYER, THEIRS + 1, 0, LONG_AGO);
    morning(20);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        const uint32_t case_no = FIRST + below(DEBTS);

        rival_acts();
        if (below(3) == 0)
            city_acts();
        if (below(3) == 0 && waiting(case_no) != 0)
            answer(CITY, case_no, false);
        if (below(8) == 0)
            morning(1 + (int32_t)below(3));
        for (uint32_t i = 0; i < DEBTS; i++)
            compare(FIRST + i);
        holds += rig_case(&p.rig, case_no).unconfirmed;
    }
    (void)end(NULL);
    return holds;
}

static void a_copied_key_does_nothing_but_hold_contact(void **state)
{
    uint32_t holds = 0;

    (void)state;
    shipped_load(&p.policy, "us-consumer-third-party");
    p.rules = TL_RULES_NEWEST;
    for (uint32_t i = 0; i < histories; i++, seed++)
        holds += play();
    print_message("%u histories: held in %u of %u looks\n", (unsigned)histories, (unsigned)holds,
                  (unsigned)(histories * ROUNDS));
    assert_in_range(holds, histories, histories * (ROUNDS - 1u));
}

#define TEST(name)       cmocka_unit_test_setup_teardown(name, begin, end)
#define TEST_BY_15(name) cmocka_unit_test_setup_teardown(name, begin_by_15, end)

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        TEST(a_report_stops_contact_and_nothing_else),
        TEST(only_a_later_contact_is_a_violation),
        TEST(a_confirmed_report_is_the_owners_own),
        TEST(a_rejected_report_stays_away_until_it_changes),
        TEST(an_answer_is_to_the_report_as_it_was_seen),
        TEST(a_withdrawn_report_frees_the_debt),
        TEST(a_rival_lifts_nothing),
        TEST(a_shared_agency_has_full_effect_and_its_client_has_not),
        TEST(a_rival_cannot_make_two_customers_one),
        TEST(an_agencys_word_is_not_replayed_under_another_key),
        TEST(an_answer_reaches_the_debts_under_the_owners_other_keys),
        TEST(a_flood_takes_only_the_rivals_room),
        TEST(a_rival_cannot_fill_a_debts_history),
        TEST(a_late_payment_is_recalculated_across_the_hold),
        TEST(an_answer_to_a_rival_ends_no_petition_that_comes_late),
        TEST_BY_15(the_owners_reports_of_rules_15_go_on_protecting),
        TEST_BY_15(others_reports_of_rules_15_go_on_protecting),
        TEST_BY_15(the_owner_ends_its_former_agencys_report_of_rules_15),
        cmocka_unit_test(a_copied_key_does_nothing_but_hold_contact),
    };

    if (argc > 1)
        histories = (uint32_t)strtoul(argv[1], NULL, 10);
    if (argc > 2)
        seed = strtoull(argv[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
