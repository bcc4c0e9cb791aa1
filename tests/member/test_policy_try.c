/* `policy try` and `policy check` as people use them: what they print, find and refuse. */
#include "placing.h"

#define CARDS   TL_TEST_EXAMPLES "/scenarios/cards.yaml"
#define HEAD    "policy: p\nversion: 1\ntitle: t\n"
#define LAWFUL  HEAD "law: us-consumer\n"
#define NO_LOSS "duty_without_rule charge_off false"
/* clang-format off */
#define RULE(...) "- {citation: c, " #__VA_ARGS__ "}\n"
#define LATE      RULE(id: late, stages: [current], when: {since: due_on, days: 1}, do: {set_stage: overdue})
#define LOSS      RULE(id: loss, when: {since: due_on, days: 180}, do: charge_off)
/* clang-format on */

static const struct tl_json *tried(int code, const char *scenario)
{
    return tally_exits(code, "policy try " CARDS " %s", write_file("s", scenario));
}

static void a_debt_that_is_never_paid_fits_the_screen(void **state)
{
    const char *printed;

    (void)state;
    member_start((struct member_plan){0});
    printed = tally_prints(0, "policy try " TL_TEST_EXAMPLES "/policies/us-consumer.yaml");
    has(printed, "   45  2027-04-15  demand                        consumer.demand-letter\n",
        "held by: the demand's deadline", "consumer.charge-off-small: on day 180, 'balance < 500'");
    lacks(printed, "not permitted", "violation");
    for (const char *line = printed; *line != '\0'; line += strcspn(line, "\n") + 1)
        expect(strcspn(line, "\n") < 80, "too long: %s", line);
}

/* The page's policy, scenarios and output are the files' and the program's. */
static void the_guide_is_true(void **state)
{
    const struct tl_json *scenarios;
    const char *guide;
    size_t lines = 0;

    (void)state;
    member_start((struct member_plan){0});
    guide = read_file(TL_TEST_EXAMPLES "/../guides/write-a-policy.md");
    has(guide, read_file(CARDS), tally_prints(0, "policy try " CARDS));
    scenarios = files(TL_TEST_EXAMPLES "/scenarios/cards/*");
    same_number(count(scenarios), 3);
    EACH (path, scenarios)
        has(guide, read_file(tl_json_chars(path)));
    for (const char *at = read_file(CARDS); *at != '\0'; at++)
        lines += *at == '\n';
    assert_true(lines < 40);
}

static void a_step_says_what_held_it(void **state)
{
    const struct tl_json *steps;

    (void)state;
    member_start((struct member_plan){0});
    steps = at(tried(0, "day 50: hold hardship\nday 70: release hardship"), "steps");
    same(fields(find(where(steps, "rule", "first-tier"), "step", "offer"), "day held"),
         "70 the hold hardship");
    steps = at(tried(0, "state_rules: no\nplace: US-OH"), "steps");
    same(list(where(steps, "step", "held"), "day why"),
         "60 held back: there is no row of US-11 for US-OH");
    steps = at(tried(0, "agencies_accept: no\nday 64: accept"), "steps");
    same(text(tl_json_at(where(steps, "step", "placement"), 0), "day"), "64");
}

static void an_unmet_expectation_names_its_line(void **state)
{
    static const char *const unmet[][2] = {
        {"day 6: expect reminder", "there is only: day 5 (remind), day 15 (remind)"},
        {"expect no placement south", "there is 1: day 157 south (second-tier)"},
        {"expect 2 rule remind", "there are 3"},
        {"expect 2 rule first-tier", "there is 1"},
        {"expect fee", "there is none on any day"},
        {"expect placement north by second-tier", "there is only"},
        {"days 50 to 70: expect holder = creditor", "on day 60, the holder is north"},
        {"expect balance < 2,000.00", "on day 730, balance is 2000.00"},
        {"2027-03-02: expect stage != overdue", "on day 1, stage is overdue"},
        {"expect paid_on >= day 0", "paid_on is not set"},
        {"day 3: return", "the contract denies this"}};

    (void)state;
    member_start((struct member_plan){0});
    for (size_t i = 0; i < sizeof unmet / sizeof unmet[0]; i++) {
        tally_prints(
            8, "policy try " CARDS " %s",
            write_file("s", format("# one\r\n\n%s  # three\nexpect reminder", unmet[i][0])));
        has(said(),
            format("s:3: '%s' failed", strstr(unmet[i][0], "return") ? "return" : unmet[i][0]),
            unmet[i][1]);
    }
    same(fields(tried(0, "day 3: return\nday 3: expect denial"), "passed"), "true");
    write_file("good", "expect reminder");
    write_file("bad", "expect no reminder");
    same(list(tally_exits(8, "policy try " CARDS " good bad"), "scenario passed"),
         "good true; bad false");
}

static void a_wrong_line_is_refused(void **state)
{
    static const char *const wrong[][2] = {
        {"expect no remnder", "s:1: 'remnder' is no step"},
        {"expect no placement nort", "no agency 'nort'"},
        {"expect no rule remindr", "no rule 'remindr'"},
        {"expect no stage payed", "'payed' is not one of"},
        {"expect balanc = 0", "no feature"},
        {"expect reminder on day 5", "a day goes first"},
        {"day 3: pay 1.005", "not an amount"},
        {"day 3: pay", "needs a value"},
        {"day 3: pay 5 dated 4", "dated after"},
        {"day 3: hold hardshp", "is not one of"},
        {"day 3: payed 5", "is no fact"},
        {"day 3: STAGE_CHANGED", "is no fact"},
        {"day 3: bounce", "no payment"},
        {"day 3: pay all\nday 4: pay all", "s:2: nothing is owed"},
        {"day 9: talk\nday 3: talk", "s:2: this comes before"},
        {"day 3: accept by creditor", "cannot record"},
        {"days 3 to 5: talk", "needs one day"},
        {"pay 5", "needs one day"},
        {"day -31: talk", "only opened on day -30"},
        {"day 3651: talk", "within 3650 days"},
        {"sum: 5", "neither a day nor a setting"},
        {"day 1: talk\namount: 5", "s:2: 'amount' describes the debt"},
        {"amount: 5\ncurrency: JPY\namount: 6", "already set on line 1"},
        {"\namount: 5.50\ncurrency: JPY", "s:2: '5.50' is not an amount"},
        {"place: texas", "in capitals"},
        {"rules: 17", "needs rules 18"}};

    (void)state;
    member_start((struct member_plan){0});
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        has(text(tried(2, wrong[i][0]), "error.text"), wrong[i][1]);
}

static const char *faults_of(int code, const char *policy)
{
    return list(at(tally_exits(code, "policy check %s", write_file("p.yaml", policy)), "faults"),
                "kind subject certain");
}

/* clang-format off */
static void a_rule_that_cannot_fire_is_found(void **state)
{
    static const char *const dead[][2] = {
        {RULE(id: x, when: facts, if: ["balance > 100", "balance <= 100"], do: alert), "together with"},
        {RULE(id: x, when: facts, if: ["paid < charged", "charged <= paid"], do: alert), "together with"},
        {RULE(id: x, when: facts, if: ["is_placed + is_offered > 0", "is_placed = 0", "is_offered = 0"], do: alert), "cannot be true"},
        {RULE(id: x, when: facts, if: ["arm > 99"], do: alert), "'arm > 99' cannot be true"},
        {RULE(id: x, when: facts, if: ["band = 0"], do: alert), "cannot be true"},
        {RULE(id: x, when: {since: penalty_on, days: 1}, do: alert), "only a rule with assess_fee"},
        {RULE(id: x, stages: [demand], when: facts, do: alert), "to the stage demand"},
        {RULE(id: x, stages: [current], when: {since: due_on, days: 5}, do: alert), "'late' moves the debt"},
        {RULE(id: x, stages: [paid], when: facts, do: charge_off), "does nothing in its stages"},
        {RULE(id: x, when: {since: due_on, days: 60}, do: offer_placement), "has no agency"},
        {RULE(id: w, when: {since: due_on, days: 60}, do: {offer_placement: {agencies: [agency]}})
         RULE(id: v, when: {since: placed_on, days: 1}, do: {action_due: notice})
         RULE(id: x, when: {since: recalled_on, days: 1}, do: {offer_placement: {agencies: [agency]}}), "already had the debt"}};
    static const char *const alive[] = {
        RULE(id: x, when: facts, if: ["balance > 100", "balance < 102", "paid >= 50% of charged"], do: alert),
        RULE(id: x, stages: [current], when: {since: due_on, days: -3}, do: alert),
        RULE(id: x, stages: [placed, charged_off], when: facts, if: ["adjusted < 0"], do: alert),
        /* A small debt stays behind, and gets this step. */
        RULE(id: w, stages: [overdue], when: {since: due_on, days: 9}, if: ["balance >= 500"], do: {set_stage: demand})
        RULE(id: x, stages: [overdue], when: {since: due_on, days: 30}, do: alert)};

    (void)state;
    member_start((struct member_plan){.with_agency = true});
    for (size_t i = 0; i < sizeof dead / sizeof dead[0]; i++) {
        same(faults_of(8, format(LAWFUL "rules:\n" LATE LOSS "%s", dead[i][0])), "rule_never_fires x true");
        has(output(), dead[i][1]);
    }
    for (size_t i = 0; i < sizeof alive / sizeof alive[0]; i++)
        same(faults_of(0, format(LAWFUL "rules:\n" LATE LOSS "%s", alive[i])), "");
    same(faults_of(0, LAWFUL "rules:\n" RULE(id: x, when: {since: due_on, days: 9}, if: ["days_past_due > 30"], do: alert)),
         "rule_never_fires x false; " NO_LOSS);
}

static void a_second_tier_that_no_debt_reaches_is_found(void **state)
{
    const char *cards = replace(replace(read_file(CARDS), "north", "agency"), "[south]", "[agency], again: true");
    const char *early = replace(cards, "id: second-tier,", "id: second-tier, stages: [overdue],");

    (void)state;
    member_start((struct member_plan){.with_agency = true});
    same(faults_of(8, early), "rule_never_fires second-tier true");
    has(output(), "stage is internal");
    same(faults_of(0, replace(cards, "id: second-tier,", "id: second-tier, stages: [overdue, internal],")), "");
    same(faults_of(0, replace(early, "since: placed_on, days: 90", "since: offered_on, days: 90")), "");
    same(faults_of(0, replace(cards, "do: recall_placement", "do: alert")), "rule_never_fires second-tier false");
    has(output(), "add a rule with recall_placement");
}

static void a_missing_charge_off_or_validation_notice_is_found(void **state)
{
    const char *cards = replace(replace(read_file(CARDS), "north", "agency"), "[south]", "[agency], again: true");

    (void)state;
    member_start((struct member_plan){.with_agency = true});
    same(faults_of(0, replace(cards, "action_due: notice", "action_due: review")), "duty_without_rule validation_notice false");
    has(faults_of(0, replace(cards, "do: charge_off", "do: alert")), NO_LOSS);
    has(output(), "180 days");
    lacks(faults_of(0, HEAD "law: us-commercial\nrules:\n" LATE), "duty_without_rule");
}

static void a_stage_without_a_way_on_is_found(void **state)
{
    (void)state;
    member_start((struct member_plan){0});
    same(faults_of(0, LAWFUL "rules:\n" LATE), "stage_never_left overdue false; " NO_LOSS);
    same(faults_of(0, LAWFUL "rules:\n" LATE RULE(id: x, when: {since: due_on, days: 5, every: 9}, times: 9, do: {action_due: call})), NO_LOSS);
    same(faults_of(8, LAWFUL "rules:\n" LATE RULE(id: x, stages: [internal], when: {since: due_on, days: 90}, do: charge_off)),
         "rule_never_fires x true; stage_never_left overdue true");
}

static void acts_that_the_rows_deny_are_found_and_shown_in_the_status(void **state)
{
    const char *cards = replace(replace(read_file(CARDS), "north", "agency"), "[south]", "[agency], again: true");
    const char *lawless = replace(cards, "law: us-consumer\n", "");

    (void)state;
    member_start((struct member_plan){.with_agency = true});
    same(faults_of(0, cards), "");
    same(faults_of(8, replace(cards, "us-consumer", "us-commercial")),
         "act_always_denied letter true; act_always_denied place true; act_always_denied furnish true");
    has(output(), "no row of RF-21");
    same(faults_of(8, replace(cards, "us-consumer", "[us-consumer, {rule: FC-13, area: US, from: 1970-01-01}]")),
         "act_always_denied furnish true");
    has(output(), "nobody reviewed the row of FC-13");
    same(faults_of(8, lawless), "act_always_denied letter true; act_always_denied place true; act_always_denied furnish true");
    has(tally_prints(0, "policy try p.yaml"), "the reminder is not permitted: there is no row of JU-01");

    tally("policy publish p.yaml");
    has(said(), "deny every letter", "law: us-consumer");
    has(text(tally("status"), "contract_problems"), "the policy 'cards' cannot work");
    open_debt(1, "cards", "US-TX", today());
    close_through(days_after(today(), 70));
    same(fields(perform(&tl_op_ledger_figures, "{}"), "denied blocked_steps"), "0 2");
    tally("policy publish %s", write_file("p.yaml", replace(cards, "version: 1", "version: 2")));
    lacks(text(tally("status"), ""), "cannot work");
}
/* clang-format on */

static void a_schedule_has_no_faults_that_its_writer_cannot_mend(void **state)
{
    const char *schedule;

    (void)state;
    member_start((struct member_plan){0});
    schedule = read_file(TL_TEST_EXAMPLES "/schedules/invoices.yaml");
    same(faults_of(0, replace(schedule, "call: 25", "call: 3")), "");
    same(faults_of(0, replace(schedule, "charge_off: 180", "charge_off: none")), "");
    same(faults_of(0, read_file(TL_TEST_EXAMPLES "/schedules/pledges.yaml")), "");
}

static void an_agency_must_be_a_member(void **state)
{
    (void)state;
    member_start((struct member_plan){.with_agency = true});
    same(faults_of(8, replace(read_file(CARDS), "north", "agency")),
         "agency_not_member south true");
    same(faults_of(8, replace(replace(read_file(CARDS), "north", "agency"), "south", MEMBER)),
         "agency_not_member creditor true");
    has(output(), "without the role of an agency");
}

static void a_policy_is_tried_from_the_ledger_before_it_is_approved(void **state)
{
    const char *cards = replace(replace(read_file(CARDS), "north", "agency"), "south", "agency");
    const char *change;

    (void)state;
    member_start((struct member_plan){.policy = cards, .with_agency = true});
    write_file("p.yaml",
               replace(replace(cards, "days: 60", "days: 45"), "version: 1", "version: 2"));
    change = text(tally("policy propose p.yaml"), "change");
    has(said(), "the rule 'second-tier' can never fire");
    write_file("s", "day 45: expect placement agency");
    same(fields(tally("policy try %s s", change), "version passed"), "2 true");
    same(fields(tally_exits(8, "policy try cards s"), "version passed"), "1 false");
    has(text(tally_exits(3, "policy try card"), "error.text"), "no policy 'card'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_debt_that_is_never_paid_fits_the_screen),
        MEMBER_TEST(the_guide_is_true),
        MEMBER_TEST(a_step_says_what_held_it),
        MEMBER_TEST(an_unmet_expectation_names_its_line),
        MEMBER_TEST(a_wrong_line_is_refused),
        MEMBER_TEST(a_rule_that_cannot_fire_is_found),
        MEMBER_TEST(a_second_tier_that_no_debt_reaches_is_found),
        MEMBER_TEST(a_missing_charge_off_or_validation_notice_is_found),
        MEMBER_TEST(a_stage_without_a_way_on_is_found),
        MEMBER_TEST(acts_that_the_rows_deny_are_found_and_shown_in_the_status),
        MEMBER_TEST(a_schedule_has_no_faults_that_its_writer_cannot_mend),
        MEMBER_TEST(an_agency_must_be_a_member),
        MEMBER_TEST(a_policy_is_tried_from_the_ledger_before_it_is_approved),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
