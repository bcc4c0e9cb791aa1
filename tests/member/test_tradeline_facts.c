/* Credit reporting files obey the facts of a debt, and mend what earlier files said without them.
 */
#include "hosting.h"
#include "sending.h"

#include "tl/bureaus.h"

#include <string.h>

#define PROFILE                                                                                    \
    "reporter: creditor\nreport: all\nvault: standard\n"                                           \
    "header: {ReporterName: Acme, ReporterAddress: Albany}\n"                                      \
    "account: {IdentificationNumber: ACME1, PortfolioType: O, TermsDuration: \"001\", "            \
    "ECOACode: \"1\", AccountType: "
#define CREDITOR PROFILE "\"01\"}\n"
#define AGENCY   PROFILE "\"48\"}\nsegments: {K1: {CreditorClassification: %d}}\n"
#define MAP                                                                                        \
    "format: 1\nname: debts\ncase: {column: number}\nevent: {column: event}\nmoney: major\n"       \
    "date: {column: day, format: \"%%Y-%%m-%%d\"}\nref: \"{amount}\"\ncalendar: none\nevents:\n  " \
    "open:\n"                                                                                      \
    "    - entry: AGREEMENT\n      body: {debt_class: consumer, currency: 840, policy: ours,\n"    \
    "        jurisdiction: {column: state}, opened_on: {column: opened}, due_on: {column: due},\n" \
    "        principal_minor: {column: amount}}\n"
#define POLICY                                                                                     \
    "policy: ours\nversion: 1\ntitle: ours\nrules:\n"                                              \
    "  - {id: late, citation: ours, stages: [current], when: {since: due_on, days: 1},\n"          \
    "     do: {set_stage: overdue}}\n"                                                             \
    "  - {id: report, citation: ours, stages: [overdue, placed], when: {since: due_on, days: "     \
    "30},\n"                                                                                       \
    "     do: furnish_eligible}\n"
#define HOME     "--field street=1-Oak --field city=Austin --field state=TX --field zip=78701"
#define HARMLESS "debt_kind=other due_is_first_missed=yes"

static unsigned exports;
static const char *profile;

static void start(const char *roles)
{
    const char *law = strstr(shipped_policy_named("us-consumer"), "\nlaw:\n");

    exports = 0;
    profile = CREDITOR;
    member_start((struct member_plan){.policy = format(POLICY "%s", law), .roles = roles});
}

/* With a policy from before DF-01, so that only the office holds a report against the facts. */
static void start_without_facts_rule(struct member_plan plan)
{
    const char *law = strstr(shipped_policy_named("us-consumer"), "\nlaw:\n");
    const char *row = strstr(law, "  - {rule: DF-01");

    exports = 0;
    profile = CREDITOR;
    plan.policy = format(POLICY "%.*s%s", (int)(row - law), law, strchr(row, '\n'));
    member_start(plan);
}

/* As an earlier release loaded it: the ledger has no kind, and only the file's due date. */
static void open_debt(const char *number, const char *state, const char *entries)
{
    tally("import %s --map %s",
          write_file("debts.csv", format("number,event,day,state,opened,due,amount\n"
                                         "%s,open,%s,US-%s,2069-01-01,2069-02-01,900.00\n",
                                         number, today(), state)),
          write_file("debts.yaml", format(MAP "%s", entries)));
}

/* Replaces what the vault has.  `facts` has spaces between its fields. */
static void state_facts(const char *number, const char *facts)
{
    const char *options = strstr(facts, "born=") != NULL ? "" : " --field born=1980-02-14";

    for (const char *at = facts; *at != '\0'; at += strspn(at, " ")) {
        append(options, " --field %.*s", (int)strcspn(at, " "), at);
        at += strcspn(at, " ");
    }
    tally("vault put %s --field surname=Vellan --field first_name=Nora " HOME "%s", number,
          options);
}

static void debt(const char *number, const char *state, const char *facts)
{
    open_debt(number, state, "");
    state_facts(number, facts);
}

static void adopt(const char *state)
{
    tally("law adopt %s --accept-unreviewed", state);
}

static const struct tl_json *export(const char *options)
{
    const char *previous = exports > 0 ? format("--previous %u.txt", exports) : "";

    return tally_exits(ANY_EXIT, "metro2 export %u.txt --profile %s %s %s", ++exports,
                       write_file("profile.yaml", profile), previous, options);
}

static const struct tl_json *furnish(int day)
{
    morning(day, 10);
    return export("--vault --record");
}

static const char *of(const struct tl_json *rows, const char *number, const char *key)
{
    return text(find(rows, "number", number), key);
}

/* The only tradeline's field, from this column on. */
static const char *columns(int from, int count)
{
    return format("%.*s", count, strchr(read_file(format("%u.txt", exports)), '\n') + from);
}

static void no_new_tradeline_goes_against_the_facts(void **state)
{
    static const char *const debts[][4] = {
        {"BANNED", "CT", "debt_kind=medical first_delinquency=2069-03-03", "FC-17"},
        {"YOUNG", "TX", "debt_kind=dental first_delinquency=2070-01-10", "FC-15"},
        {"NEARLY", "TX", "debt_kind=dental first_delinquency=2069-07-15", "FC-15"},
        {"OLD", "TX", "debt_kind=card first_delinquency=2062-05-01", "FC-10"},
        {"CHILD", "TX", HARMLESS " born=2058-05-09", "is under 18"},
        {"GROWN", "TX", HARMLESS " born=2051-06-01", "was under 18"},
        {"KIND", "TX", "first_delinquency=2069-03-03", "kind"},
        {"DATE", "TX", "debt_kind=card", "first delinquency"}};
    const struct tl_json *rows;

    (void)state;
    start_without_facts_rule((struct member_plan){0});
    adopt("CT");
    for (size_t i = 0; i < sizeof debts / sizeof debts[0]; i++)
        debt(debts[i][0], debts[i][1], debts[i][2]);
    debt("CARD", "TX", "debt_kind=card first_delinquency=2066-07-15");
    debt("CHECKED", "TX", HARMLESS " born=2051-06-01 age_checked=yes");
    rows = furnish(3);
    for (size_t i = 0; i < sizeof debts / sizeof debts[0]; i++)
        has(of(rows, debts[i][0], "left_out"), debts[i][3]);
    same(sorted(where(rows, "status", "84"), "number first_delinquency"),
         "CARD 2066-07-15; CHECKED 2069-03-03");
    tally("metro2 check 1.txt");
}

static void a_side_file_does_not_hide_the_facts(void **state)
{
    const char *side =
        "case,segment,Surname,FirstName,DateBirth,FirstLineAddress,City,State,ZipCode\n";
    const struct tl_json *rows;

    (void)state;
    start_without_facts_rule((struct member_plan){0});
    debt("A", "TX", "debt_kind=medical first_delinquency=2070-01-10");
    debt("B", "TX", HARMLESS);
    debt("C", "TX", HARMLESS);
    EACH (row, table("A 1980-02-14; B 2058-05-09; C 1980-02-14", "number born"))
        append(side, "%s,base,Vellan,Nora,%s,1 Oak,Austin,TX,78701\n",
               text(tally("case show %s", text(row, "number")), "case"), text(row, "born"));
    morning(3, 10);
    rows = export(format("--side %s", write_file("side.csv", side)));
    has(of(rows, "A", "left_out"), "FC-15");
    has(of(rows, "B", "left_out"), "under 18");
    same(of(rows, "C", "status"), "84");
}

static void review(void)
{
    assert_int_equal(tl_bureau_unknown_review(member_workspace(), &(struct tl_why){0}), TL_OK);
}

static const char *on_today(void)
{
    review();
    return list(where(tally("automation"), "cause", "tradeline_unknown"), "debts urgent");
}

/* The first file is made as if every debt were harmless.  Then the clients' files come again. */
static void report_as_harmless(void)
{
    static const char *const truth[][3] = {
        {"BANNED", "CT", "debt_kind=medical first_delinquency=2069-03-03"},
        {"CHILD", "TX", HARMLESS " born=2058-05-09"},
        {"OLD", "TX", "debt_kind=card first_delinquency=2062-05-01"},
        {"EARLIER", "TX", "debt_kind=card first_delinquency=2066-07-15"},
        {"RIGHT", "TX", "debt_kind=rent first_delinquency=2069-03-03"},
        {"SILENT", "TX", ""},
        {"SLOW", "TX", ""},
        {"SLOWER", "TX", ""}};

    start_without_facts_rule((struct member_plan){0});
    adopt("CT");
    for (size_t i = 0; i < sizeof truth / sizeof truth[0]; i++)
        debt(truth[i][0], truth[i][1], HARMLESS);
    same_number(count(where(furnish(3), "first_delinquency", "2069-03-03")), 8);
    for (size_t i = 0; i < sizeof truth / sizeof truth[0]; i++) {
        tally("submit NOTICE --case %s --date %s --set kind=negative --set channel=post",
              truth[i][0], today());
        state_facts(truth[i][0], truth[i][2]);
    }
}

static void the_next_file_mends_what_was_reported(void **state)
{
    const struct tl_json *rows;

    (void)state;
    report_as_harmless();
    tally("pay SILENT 100.00");
    rows = furnish(10);
    same(sorted(rows, "number status balance first_delinquency unknown for_counsel"),
         "BANNED DA 0 - - true; CHILD DA 0 - - -; EARLIER 84 900 2066-07-15 - -; OLD DA 0 - - -; "
         "RIGHT 84 900 2069-03-03 - -; SILENT 84 800 2069-03-03 kind -; "
         "SLOW 84 900 2069-03-03 kind -; SLOWER 84 900 2069-03-03 kind -");
    has(said(), "ask counsel");
    tally("metro2 check 2.txt");

    morning(39, 10);
    same(on_today(), "");
    none(tally("metro2 delete-unknown"));
    morning(40, 10);
    same(on_today(), "3 true");
    state_facts("SLOW", HARMLESS);
    same(sorted(tally("metro2 delete-unknown --dry-run"), "number fact"),
         "SILENT kind; SLOWER kind");
    none(where(furnish(41), "status", "DA"));
    same(on_today(), "2 true");

    same_number(count(tally("metro2 delete-unknown")), 2);
    same(on_today(), "");
    state_facts("SLOWER", HARMLESS);
    rows = furnish(42);
    same(list(where(rows, "status", "DA"), "number"), "SILENT");
    same(sorted(where(rows, "status", "84"), "number"), "EARLIER; RIGHT; SLOW; SLOWER");
    (void)furnish(43);
    same(sorted(where(furnish(44), "status", "84"), "number"), "EARLIER; RIGHT; SLOW; SLOWER");
    same(text(tally("case show SILENT"), "violations"), "0");
}

static void an_extinguished_debt_is_deleted(void **state)
{
    const struct tl_json *row;

    (void)state;
    start(NULL);
    debt("A", "WI", HARMLESS);
    tally("submit DEBT_FACTS --case A --date %s --set kind=other --set kind_by=answer --set"
          " delinquent_on=2069-03-03 --set delinquent_by=row",
          today());
    same(text(only(furnish(3)), "status"), "84");
    tally("law propose %s",
          write_file(
              "wi.yaml",
              "law_table: US-WI\nversion: 1\ntitle: ours\nrows:\n  - {rule: RF-19, from:"
              " 2000-01-01, reviewed: us, source: ours, years: 1, revives: 0, extinguishes: 1}\n"));
    row = only(furnish(5));
    same(text(row, "status"), "DA");
    has(text(row, "deleted"), "DF-02");
}

/* ---- the entry ---- */

static const struct tl_json *entries_of(const char *number)
{
    tally("facts");
    return where(tally("case history %s", number), "type", "DEBT_FACTS");
}

#define SAID "body.kind body.kind_by body.delinquent_on body.delinquent_by"

static void a_report_waits_for_its_facts_and_no_longer(void **state)
{
    (void)state;
    start(NULL);
    report_notices_on();
    debt("A", "TX", "");
    morning(3, 10);
    none(entries_of("A"));
    none(where(tally("case history A"), "type", "FURNISH_ELIGIBLE"));
    same(list(tally("facts"), "fact owed_minor reports_wait"), "delinquency 90000 1; kind 90000 1");
    morning(50, 10);
    tally("facts answer --kind loan");
    tally("vault put A --add --field first_delinquency=2066-07-15");
    same(list(entries_of("A"), SAID), "loan answer - none; unknown none 2066-07-15 row");
    same(fields(only(furnish(51)), "status first_delinquency"), "84 2066-07-15");
    same_number(count(entries_of("A")), 2);
    has(text(tally("case timeline A"), ""), "Kind of debt recorded: loan",
        "First delinquent on Jul 15, 2066.");
    same(text(tally("case show A"), "violations"), "0");
}

/* The bill's due date must not count while the file's own date is on its way. */
static void no_report_is_raised_before_the_vault_is_stored(void **state)
{
    (void)state;
    start(NULL);
    tally("import %s --map %s",
          write_file("debts.csv", format("number,event,day,state,opened,due,amount\n"
                                         "A,open,%s,US-TX,2069-01-01,2069-02-01,900.00\n",
                                         today())),
          write_file("debts.yaml",
                     replace(format(MAP), "policy: ours,", "policy: ours, product: rent,")));
    none(entries_of("A"));
    state_facts("A", "first_delinquency=2062-05-01");
    same(list(entries_of("A"), SAID), "unknown none 2062-05-01 row");
    morning(9, 10);
    none(where(tally("case history A"), "type", "FURNISH_ELIGIBLE"));
}

static void a_presumption_ends_with_its_grounds(void **state)
{
    (void)state;
    start(NULL);
    debt("A", "TX", "debt_kind=rent");
    debt("B", "TX", "");
    tally("submit DEBT_FACTS --case B --date %s --set kind=loan --set kind_by=answer --set"
          " delinquent_on=2069-03-03 --set delinquent_by=row",
          today());
    same(list(entries_of("A"), SAID), "rent row 2069-03-03 row");
    state_facts("A", "debt_kind=card");
    same(fields(last_of(entries_of("A")), SAID), "card row - row");
    same(list(tally("facts --each"), "number fact"), "A delinquency");
    state_facts("A", "debt_kind=rent");
    same(fields(last_of(entries_of("A")), SAID), "rent row 2069-03-03 row");
    same_number(count(entries_of("B")), 1);
}

static void older_debts_get_the_entry_with_rules_17(void **state)
{
    (void)state;
    start_without_facts_rule((struct member_plan){.rules = 16});
    debt("A", "TX", "debt_kind=card first_delinquency=2066-07-15");
    none(entries_of("A"));
    tally("rules adopt --yes");
    same(list(entries_of("A"), SAID), "card row 2066-07-15 row");
}

static void a_denied_entry_is_not_repeated(void **state)
{
    (void)state;
    start(NULL);
    debt("A", "TX", "debt_kind=card first_delinquency=1970-01-15");
    debt("B", "TX", HARMLESS);
    same(list(entries_of("B"), SAID), "other row 2069-03-03 answer");
    same(list(unless(furnish(3), "status", "-"), "number"), "B");
    same_number(count(entries_of("A")), 1);
    same_number(count(where(tally("case history A"), "type", "DENIED")), 1);
}

#define DATE_LAST_PAYMENT 206, 8

static void an_earlier_payment_without_a_date_gets_none(void **state)
{
    (void)state;
    start_without_facts_rule((struct member_plan){0});
    open_debt(
        "A", "TX",
        "    - {entry: TAKEN_OVER, body: {paid_minor: 100, owed_minor: 800, stage: overdue}}\n");
    state_facts("A", HARMLESS);
    same(text(only(furnish(3)), "balance"), "800");
    same(columns(DATE_LAST_PAYMENT), "00000000");
    state_facts("A", HARMLESS " last_payment_on=2069-01-20");
    (void)furnish(4);
    same(columns(DATE_LAST_PAYMENT), "01202069");
    tally("pay A 5.00");
    (void)furnish(5);
    same(columns(DATE_LAST_PAYMENT), "06062070");
}

static void the_stated_delinquency_stays_from_file_to_file(void **state)
{
    (void)state;
    start_without_facts_rule((struct member_plan){0});
    debt("A", "TX", "debt_kind=card first_delinquency=2069-09-01 born=5/19/30");
    same(text(only(furnish(3)), "first_delinquency"), "2069-09-01");
    same(columns(307, 8), "05192030");
    same(text(only(furnish(4)), "first_delinquency"), "2069-09-01");
    state_facts("A", "debt_kind=card first_delinquency=2070-01-01");
    same(text(only(furnish(5)), "first_delinquency"), "2069-09-01");
}

#define K1 427, 34

static void a_collector_names_and_classifies_the_creditor(void **state)
{
    static const char *const kinds[] = {"other 1 01", "medical 1 02", "rent 2 09",    "card 2 12",
                                        "loan 13 13", "utility 1 10", "utility 11 11"};
    uint32_t client;

    (void)state;
    start_without_facts_rule((struct member_plan){.roles = "agency,admin"});
    client = guest_add(
        (struct guest_plan){1, TL_GUEST_CREDITOR, "Prairie Fiber", .commission_bp = 2500});
    tally("placement standing --end");
    tally("placement standing");
    act_for(client);
    open_debt("A", "XX", "    - {entry: PLACEMENT_OFFER, body: {agency: creditor}}\n");
    act_for(0);
    tally_exits(ANY_EXIT,
                "submit CONTACT_ATTEMPT --case guest_256:A --date %s --set channel=call"
                " --set outcome=conversation",
                today());
    morning(3, 10);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        const struct tl_json *row = only(table(kinds[i], "kind profile reported"));

        state_facts("guest_256:A",
                    format("creditor_name=guest_256 debt_kind=%s first_delinquency=2069-03-03",
                           text(row, "kind")));
        profile = replace(AGENCY, "%d", text(row, "profile"));
        same(text(only(export("--vault")), "status"), "93");
        same(columns(K1), format("K1%-30s%s", "PRAIRIE FIBER", text(row, "reported")));
    }
}

/* The check was received on July 10, but recorded after the files of August and September. */
static void a_late_payoff_replaces_the_reports_since(void **state)
{
    const struct tl_json *rows;

    (void)state;
    start("creditor,servicer");
    debt("LATE", "TX", "debt_kind=other first_delinquency=2069-03-03");
    tally("submit NOTICE --case LATE --date %s --set kind=negative --set channel=post", today());
    for (int month = 0; month < 4; month++)
        (void)furnish(1 + 30 * month);
    morning(100, 10);
    tally("pay LATE 900.00 --date 2070-07-10");
    rows = furnish(123);
    same(of(rows, "LATE", "status"), "13");
    same(of(rows, "LATE", "check_history"), "207007");
    same(columns(182, 8), "10022070"); /* the date of account information */
    same(columns(198, 8), "07102070"); /* closed */
    same(columns(127, 5), "DDD6B");
    rows = furnish(154);
    same(tl_json_get_str(only(rows), "check_history"), "");
    same(columns(182, 8), "10022070");
    same(columns(127, 5), "DDD6B");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(no_new_tradeline_goes_against_the_facts),
                                       MEMBER_TEST(a_late_payoff_replaces_the_reports_since),
                                       MEMBER_TEST(a_side_file_does_not_hide_the_facts),
                                       MEMBER_TEST(the_next_file_mends_what_was_reported),
                                       MEMBER_TEST(an_extinguished_debt_is_deleted),
                                       MEMBER_TEST(a_report_waits_for_its_facts_and_no_longer),
                                       MEMBER_TEST(no_report_is_raised_before_the_vault_is_stored),
                                       MEMBER_TEST(a_presumption_ends_with_its_grounds),
                                       MEMBER_TEST(older_debts_get_the_entry_with_rules_17),
                                       MEMBER_TEST(a_denied_entry_is_not_repeated),
                                       MEMBER_TEST(an_earlier_payment_without_a_date_gets_none),
                                       MEMBER_TEST(the_stated_delinquency_stays_from_file_to_file),
                                       MEMBER_TEST(a_collector_names_and_classifies_the_creditor)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
