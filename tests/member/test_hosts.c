/* The host's side of its guests: an agency with clients, and a creditor with agencies. */
#include "hosting.h"
#include "sending.h"

#include "tl/events.h"
#include "tl/file.h"

#include <stdlib.h>

#define MAP                                                                                        \
    "format: 1\nname: debts\ncase: {column: number}\ndate: {column: day, format: "                 \
    "\"%%Y-%%m-%%d\"}\n"                                                                           \
    "ref: \"{amount}\"\nevent: {column: event}\nmoney: major\ncalendar: none\n"                    \
    "vault: {customer_number: {column: customer}, name: {column: name}, email: {column: email}}\n" \
    "events:\n  open:\n    - entry: AGREEMENT\n"                                                   \
    "      body: {debt_class: %s, product: invoice, jurisdiction: US-XX, currency: 840,\n"         \
    "        policy: %s, opened_on: {column: day}, due_on: {column: day},\n"                       \
    "        principal_minor: {column: amount}}\n%s"
#define AND_OFFER "    - {entry: PLACEMENT_OFFER, body: {agency: " MEMBER "}}\n"
#define ERASE_RULE                                                                                 \
    "  - {id: erase, citation: our own rule, stages: [paid], when: asked, if: [\"balance <= "      \
    "0\"], do: permit_erasure}\n"
#define PLACE_RULE                                                                                 \
    "  - {id: place, citation: our own rule, stages: [current, overdue], when: {since: due_on, "   \
    "days: 2}, if: [\"recalls = 0\"], do: offer_placement}\n"
#define REMIND_RULE                                                                                \
    "  - {id: remind, citation: our own rule, stages: [placed], when: {since: due_on, days: 4}, "  \
    "do: {action_due: reminder}}\n"

static const char *debt_class;

static void start(const char *roles, const char *rules)
{
    const char *law = strstr(read_file(TL_TEST_EXAMPLES "/policies/us-consumer.yaml"), "\nlaw:\n");

    debt_class = "commercial";
    member_start((struct member_plan){
        .policy = format("policy: ours\nversion: 1\ntitle: ours\nrules:\n%s%s", rules, law),
        .roles = roles});
}

static void start_agency(const char *rules)
{
    start("agency,admin", rules);
    tally("placement standing --end");
    tally("placement standing");
}

static void import_as(uint32_t owner, const char *number, const char *amount, const char *more)
{
    act_for(owner);
    tally("import %s --map %s",
          write_file("debts.csv", format("number,event,day,amount,customer,name,email\n"
                                         "%s,open,%s,%s,C1,Zebulon Works,ap@example.com\n",
                                         number, today(), amount)),
          write_file("debts.yaml", format(MAP, debt_class, "ours", more)));
    act_for(0);
}

static void place(uint32_t client, const char *number, const char *amount)
{
    import_as(client, number, amount, AND_OFFER);
}

static uint32_t client(uint32_t serial, const char *name)
{
    return guest_add((struct guest_plan){serial, TL_GUEST_CREDITOR, name, .commission_bp = 2500});
}

static void close_until(const char *day)
{
    go(day, 10);
    tally("day close --until %s", ago(1));
}

/* Their numbers are 256 and 512, which would both be the host in a byte. */
static void start_with_two(const char *rules, uint32_t *alder, uint32_t *birch)
{
    start_agency(rules);
    *alder = client(1, "Alder Dental");
    *birch = client(2, "Birch Clinic, P.C.");
    place(*alder, "INV-1001", "100.00");
    place(*birch, "INV-1001", "200.00");
}

static void equal_numbers_of_two_clients_stay_apart(void **state)
{
    uint32_t alder;
    uint32_t birch;
    const char *others;

    (void)state;
    start_with_two(ERASE_RULE, &alder, &birch);
    same(sorted(tally("customer list"), "creditor customer owed_minor"),
         "guest_256 C1 10000; guest_512 C1 20000");
    has(tally_prints(0, "customer list"), "Alder Dental", "Birch Clinic");
    has(tally_prints(0, "query"), "Alder Dental:INV-1001");
    has(text(tally_exits(2, "pay C1 10.00"), ""), "several creditors");
    has(text(tally_exits(2, "pay INV-1001 10.00"), ""), "client's name");
    tally("pay guest_512:C1 10.00 --ref check-1");
    others = text(tally("case show 'birch clinic, p.c.:INV-1001'"), "case");
    act_for(alder);
    tally("pay INV-1001 5.00 --ref check-1");
    tally("pay INV-1001 5.00 --ref check-1");
    has(text(tally_exits(ANY_EXIT, "pay %s 1.00", others), ""), "holds no debt");
    has(text(tally_exits(ANY_EXIT, "submit DAY_CLOSE --date %s --set date=%s", today(), ago(1)),
             ""),
        "cannot be recorded for this guest");
    act_for(0);
    same(sorted(tally("query"), "holder owed_minor"), "creditor 19000; creditor 9500");
    tally("pay 'Alder Dental:INV-1001' 105.00 --ref check-2");
    /* The excess stays in trust, so the agency keeps that debt. */
    same(sorted(tally("query"), "owed_minor"), "0; 19000");
    tally("book check");
}

/* Every event, read one at a time until the feed says that none follow. */
static const char *all_events(void)
{
    struct tl_event_cursor cursor = {0};
    const char *all = "";

    for (size_t count = 1; count > 0;) {
        struct tl_sink *sink = tl_sink_tree();
        struct tl_why why = {0};

        same_number(tl_events_read(member_workspace(), &cursor, 1, sink, &why), TL_OK);
        count = tl_json_count(tl_sink_tree_value(sink));
        all = format("%s%s", all, text(tl_sink_tree_value(sink), ""));
        tl_sink_free(sink);
    }
    return all;
}

static void a_debt_that_is_not_placed_is_on_no_list(void **state)
{
    static const char *const lists[] = {"query",
                                        "customer list --all",
                                        "work",
                                        "work approvals",
                                        "report aging",
                                        "report aging --by invoice",
                                        "report collection-time",
                                        "report dso",
                                        "report collected",
                                        "report payments",
                                        "report roll-forward",
                                        "report portfolio --by age",
                                        "report portfolio",
                                        "report vintage",
                                        "report productivity",
                                        "remittance --month 2070-06",
                                        "trust --month 2070-06"};
    const char *before[sizeof lists / sizeof lists[0]];
    uint32_t alder;
    uint32_t birch;

    (void)state;
    start_with_two(REMIND_RULE, &alder, &birch);
    close_until("2070-06-10");
    act_for(birch);
    tally("placement recall INV-1001");
    act_for(0);
    same(list(tally("query"), "owed_minor"), "10000");
    same(list(tally("work"), "owed_minor"), "10000");
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        before[i] = text(tally("%s", lists[i]), "");
    import_as(alder, "INV-7777", "777.00", "");
    act_for(alder);
    tally("pay INV-7777 7.00");
    act_for(0);
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        same(text(tally("%s", lists[i]), ""), before[i]);
    has(text(tally_exits(ANY_EXIT, "pay INV-7777 1.00"), ""), "holds no debt");
    has(text(tally("record list"), ""), "INV-1001", "PLACEMENT_RECALL");
    lacks(text(tally("record list"), ""), "INV-7777", "77700");
    tally("pay %s 12.34", text(only(tally("query")), "id"));
    has(all_events(), "INV-1001", "PLACEMENT_RECALL", "1234");
    lacks(all_events(), "INV-7777", "77700");
    tally_exits(ANY_EXIT, "bank %s",
                write_file("bank.csv",
                           format("Date,Description,Amount\n%s,ACH INV-7777,770.00\n", today())));
    none(where(tally("bank list"), "state", "posted"));
    tally("book check");
}

static void each_email_names_its_client(void **state)
{
    uint32_t alder;
    uint32_t birch;

    (void)state;
    start_with_two(REMIND_RULE, &alder, &birch);
    close_until("2070-06-10");
    same(sorted(csv_rows(tally_prints(0, "work --for email --csv")), "creditor"),
         "Alder Dental; Birch Clinic, P.C.");
    close_until("2070-06-11");
    place(alder, "INV-1002", "10.00");
    place(birch, "INV-1002", "20.00");
    close_until("2070-06-24");
    EACH (folder, table("tmp; new; cur", "name"))
        assert_int_equal(
            tl_dir_make(format(MEMBER "/replies/%s", text(folder, "name")), TL_FILE_SECRET, NULL),
            TL_OK);
    settings("max_age: {list: 0, bank: 0}", NULL);
    go(today(), 17);
    tally("send");
    assert_int_equal(tl_json_count(files(MEMBER "/sent/new/*")), 2);
    EACH (file, files(MEMBER "/sent/new/*")) {
        const char *email = read_file(text(file, ""));

        assert_true((strstr(email, "Alder Dental") != NULL) !=
                    (strstr(email, "Birch Clinic") != NULL));
    }
}

static void a_tradeline_names_its_client(void **state)
{
    const char *profile;
    const char *side;
    uint32_t alder;

    (void)state;
    start("agency,admin,bureau", ERASE_RULE); /* it receives its own file */
    tally("placement standing --end");
    tally("placement standing");
    debt_class = "consumer";
    alder = client(1, "Alder Dental");
    place(alder, "A-1", "100.00");
    place(client(2, "Birch Clinic of the Upper Hudson Valley"), "A-1", "200.00");
    for (uint32_t n = 1; n <= 2; n++)
        tally_exits(ANY_EXIT,
                    "submit CONTACT_ATTEMPT --case %s:A-1 --date %s --set channel=call --set "
                    "outcome=conversation",
                    id_of(n * 256u), today());
    close_until("2070-08-02");
    profile = replace(read_file(TL_TEST_EXAMPLES "/metro2/agency.yaml"), "agency-a",
                      MEMBER "\nreport: all");
    side = format(
        "case,segment,Surname,FirstName,SocialSecurityNumber,FirstLineAddress,City,State,ZipCode\n"
        "%s,base,Able,Ann,666111234,1 Elm St,Austin,TX,78701\n%s,base,Baker,Bob,666111235,2 Elm "
        "St,Austin,TX,78701\n",
        text(tally("case show guest_256:A-1"), "case"),
        text(tally("case show guest_512:A-1"), "case"));
    tally_exits(8, "metro2 export out.m2 --profile %s --side %s --record",
                write_file("profile.yaml", profile), write_file("side.csv", side));
    has(output(), "OriginalCreditorName");
    has(read_file("out.m2"), "ALDER DENTAL");
    lacks(read_file("out.m2"), "EXAMPLE CREDITOR", "BAKER");
    tally("metro2 receive in.m2");
    same(read_file("in.m2"), read_file("out.m2"));
    tally("metro2 search --name Able --ssn 666-11-1234");
    has(output(), "ANN ABLE");
}

static void month_end_keeps_each_clients_money_apart(void **state)
{
    uint32_t alder;
    uint32_t birch;

    (void)state;
    start_with_two(ERASE_RULE, &alder, &birch);
    place(birch, "INV-2002", "80.00");
    tally_exits(
        ANY_EXIT, "bank %s",
        write_file("bank.csv",
                   format("Date,Description,Amount\n%s,ACH INV-1001,33.00\n%s,ACH INV-2002,80.00\n",
                          today(), today())));
    same(list(where(tally("bank list"), "state", "posted"), "amount_minor"), "8000");
    tally("pay 'Alder Dental:C1' 40.00");
    close_until("2070-07-02");
    same(list(at(tally("remittance"), "statements"), "guest_name collected_minor remitted_minor"),
         "Alder Dental 4000 3000; Birch Clinic, P.C. 8000 6000");
    same(list(at(tally("trust"), "clients"), "creditor held_minor"),
         "guest_256 4000; guest_512 8000");
    has(tally_prints(0, "trust"), "Birch Clinic, P.C., 2070-06");
    tally_exits(2, "remittance --record");
    tally_exits(2, "remittance --with guest_768");
    same(list(at(tally("remittance --with 'Alder Dental' --record"), "statements"), "state"),
         "settled");
    same(list(at(tally("trust --month 2070-07"), "clients"), "opening_minor held_minor"),
         "4000 0; 8000 8000");
    same(list(at(tally("remittance --with all --record"), "statements"), "state"),
         "settled; settled");
}

static void the_host_erases_for_a_client_that_has_left(void **state)
{
    uint32_t alder;
    uint32_t birch;
    const char *id;

    (void)state;
    start_with_two(ERASE_RULE, &alder, &birch);
    id = text(tally("case show guest_256:INV-1001"), "case");
    tally("pay %s 100.00", id);
    tally("submit GUEST --date %s --set guest=%u --set active=false", today(), alder);
    tally("erasure request %s --ground consent", id);
    await("copies", "erasure attest --all --json");
    tally_exits(ANY_EXIT, "vault get %s --purpose test", id);
    lacks(output(), "Zebulon");
    has(text(tally("vault get guest_512:INV-1001 --purpose test"), ""), "Zebulon");
}

static void a_creditor_places_with_guests_by_name_and_by_share(void **state)
{
    uint32_t north;
    uint32_t south;

    (void)state;
    start(NULL, PLACE_RULE REMIND_RULE);
    north =
        guest_add((struct guest_plan){1, TL_GUEST_AGENCY, "North Recovery", .commission_bp = 2000});
    south = guest_add(
        (struct guest_plan){2, TL_GUEST_LAW_FIRM, "South Law", .commission_bp = 3000, .share = 1});
    import_as(0, "A-1", "100.00", "");
    import_as(0, "A-2", "200.00", "");
    tally_exits(2, "placement offer A-1 'North Recovery' --terms flat");
    tally("placement offer A-1 'North Recovery'");
    lacks(said(), "no commission");
    act_for(north);
    tally("placement accept A-1");
    tally("pay A-1 10.00 --ref check-1");
    act_for(0);
    close_until("2070-06-05");
    act_for(south);
    has(text(tally_exits(ANY_EXIT, "pay A-1 10.00"), ""), "holds no debt");
    tally("placement accept A-2");
    act_for(0);
    same(list(tally("query --holder 'South Law'"), "holder owed_minor"),
         format("%s 20000", id_of(south)));
    has(tally_prints(0, "report agencies"), "North Recovery", "South Law");
    close_until("2070-07-02");
    none(tally("work"));
    same(list(at(tally("remittance --with 'North Recovery' --record"), "statements"),
              "remitted_minor state"),
         "800 settled");
    tally("placement recall A-1");
    same(list(tally("query --holder " MEMBER), "owed_minor"), "9000");
}

/* The host's key gets the figures of all its guests, so the workspace must keep them apart. */
static void a_guest_agency_sees_only_its_own_score(void **state)
{
    uint32_t agency[2];

    (void)state;
    start(
        NULL,
        "  - {id: first, citation: ours, when: {since: due_on, days: 2}, do: {offer_placement: "
        "{by_recovery: true}}}\n"
        "  - {id: back, citation: ours, when: {since: placed_on, days: 1}, do: recall_placement}\n"
        "  - {id: second, citation: ours, when: {since: recalled_on, days: 1}, do: "
        "offer_placement}\n");
    for (uint32_t i = 0; i < 2; i++) {
        agency[i] =
            guest_add((struct guest_plan){i + 1u, TL_GUEST_AGENCY, i == 0 ? "North" : "South",
                                          .commission_bp = 2000, .share = 1});
        act_for(agency[i]);
        tally("placement standing");
        act_for(0);
    }
    import_as(0, "A-1", "100.00", "");
    close_until("2070-06-12");
    same(list(tally("placement scores --month 2070-08"), "debts placed_minor"), "1 10000; 1 10000");
    for (uint32_t i = 0; i < 2; i++) {
        act_for(agency[i]);
        same(list(tally("placement scores --month 2070-08"), "agency debts"),
             format("%s 1", id_of(agency[i])));
    }
}

/* Client n owes the same number as all others, for n + 100 dollars, and is paid n dollars. */
static void every_balance_of_many_clients_is_right(void **state)
{
    const char *size = getenv("TALLY_GUESTS");
    const uint32_t clients = size != NULL ? (uint32_t)strtoul(size, NULL, 10) : 5;
    const struct tl_json *customers;
    const struct tl_json *statements;
    const struct tl_json *held;

    (void)state;
    start_agency(ERASE_RULE);
    for (uint32_t n = 1; n <= clients; n++) {
        place(client(n, format("Clinic %u", n)), "A-1", format("%u", n + 100u));
        tally("pay 'Clinic %u:A-1' %u --ref check-1", n, n);
        forget();
    }
    close_until("2070-07-02");
    customers = tally("customer list");
    statements = at(tally("remittance --with all --record"), "statements");
    held = at(tally("trust"), "clients");
    same_number(count(customers) + count(statements) + count(held), 3u * clients);
    for (uint32_t n = 1; n <= clients; n++) {
        const char *id = id_of(n * 256u);

        same(fields(tl_json_at(customers, n - 1u), "creditor owed_minor"), format("%s 10000", id));
        same(fields(tl_json_at(statements, n - 1u),
                    "creditor guest_name commission_minor remitted_minor state"),
             format("%s Clinic %u %u %u settled", id, n, n * 25u, n * 75u));
        same(fields(tl_json_at(held, n - 1u), "creditor held_minor"),
             format("%s %u", id, n * 100u));
    }
    tally("book check");
}

static void a_clients_name_before_a_number_keeps_to_that_client(void **state)
{
    static const char map[] =
        "format: 1\nname: paid\ncase: {column: number}\nref: \"{ref}\"\nevent: {column: event}\n"
        "date: {column: day, format: \"%Y-%m-%d\"}\nmoney: major\ncalendar: none\nevents:\n  pay:\n"
        "    - {entry: PAYMENT, body: {amount_minor: {column: amount}}}\n";
    uint32_t alder;
    uint32_t birch;

    (void)state;
    start_with_two(ERASE_RULE, &alder, &birch);
    place(alder, "77", "300.00");
    place(birch, "Alder Dental:77", "400.00");
    place(birch, "Alder Dental:88", "500.00");
    tally("pay 'Alder Dental:77' 1.00");
    has(said(), "also a whole number");
    tally("pay 'Birch Clinic, P.C.:Alder Dental:77' 2.00");
    has(text(tally_exits(2, "pay 'Alder Dental:88' 4.00"), ""), "its creditor's name");
    same(text(tally("case show 'Alder Dental:77'"), "number"), "77");
    has(tally_prints(0, "customer show 'Alder Dental:77'"), "INV-1001");
    tally_exits(3, "customer show 'Alder Dental:88'");
    tally_exits(
        ANY_EXIT, "import %s --map %s",
        write_file("paid.csv", format("number,event,day,ref,amount\nAlder Dental:77,pay,%s,a,8.00\n"
                                      "Alder Dental:88,pay,%s,b,16.00\n",
                                      today(), today())),
        write_file("paid.yaml", map));
    tally_exits(
        ANY_EXIT, "bank %s",
        write_file("bank.csv",
                   format("Date,Description,Amount\n%s,ACH Alder Dental:77,291.00\n"
                          "%s,ACH Alder Dental:88,500.00\n%s,ACH Alder Dental:INV-1001,100.00\n",
                          today(), today(), today())));
    same(list(where(tally("bank list"), "state", "posted"), "amount_minor"), "29100; 10000");
    same(sorted(tally("query"), "number owed_minor"),
         "Alder Dental:77 39800; Alder Dental:88 50000; INV-1001 20000");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(equal_numbers_of_two_clients_stay_apart),
        MEMBER_TEST(a_clients_name_before_a_number_keeps_to_that_client),
        MEMBER_TEST(a_debt_that_is_not_placed_is_on_no_list),
        MEMBER_TEST(each_email_names_its_client),
        MEMBER_TEST(a_tradeline_names_its_client),
        MEMBER_TEST(month_end_keeps_each_clients_money_apart),
        MEMBER_TEST(the_host_erases_for_a_client_that_has_left),
        MEMBER_TEST(a_creditor_places_with_guests_by_name_and_by_share),
        MEMBER_TEST(a_guest_agency_sees_only_its_own_score),
        MEMBER_TEST(every_balance_of_many_clients_is_right),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
