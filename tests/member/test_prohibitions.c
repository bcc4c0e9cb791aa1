/* What a shipped state rule forbids binds without adoption, and a debt follows its address. */
#include "sending.h"

#define ALBANY    "Albany,NY,12207"
#define AUSTIN    "Austin,TX,78701"
#define BROOKLYN  "Brooklyn,NY,11201"
#define MADISON   "Madison,WI,53703"
#define SPOKANE   "Spokane,WA,99201"
#define WORCESTER "Worcester,MA,01608"

#define YOUNG "2070-03-01"
#define OLD   "2063-09-01"

static void start_as(const char *roles)
{
    member_start((struct member_plan){
        .policy = shipped_policy_named("us-consumer"), .roles = roles, .zone = "America/Chicago"});
    sending_setup();
}

static void start(void)
{
    start_as("creditor,servicer");
}

/* The debt D-n of the consumer Cn, or of C1 if `n` is above 10. */
static const char *debt(int n, const char *place, const char *due, const char *kind)
{
    const int who = n > 10 ? 1 : n;

    return format(
        "D-%d,C%d,Nora Vellan%c,2/14/1980,n%d@example.com,%d Oak Street,%s,%s,%s,900.00,%s,%s\n", n,
        who, 'a' + who, who, who, place, days_after(due, -30), due, kind, due);
}

static void list_of(const char *rows)
{
    tally("reconcile %s --class consumer --yes --as-of %s",
          write_file(
              "list.csv",
              format(
                  "Invoice,Customer No,Name,Date of Birth,Email,Street,City,State,ZIP,Invoice Date,"
                  "Due Date,Balance,Debt Type,Date of First Delinquency\n%s",
                  rows)),
          today());
}

static void contacted(int n, const char *channel, const char *outcome)
{
    tally_exits(ANY_EXIT,
                "submit CONTACT_ATTEMPT --case D-%d --date %s --time %lld --set channel=%s --set "
                "outcome=%s",
                n, today(), (long long)true_time_s(), channel, outcome);
}

/* The rules that forbid it. */
static const char *denying(int n, const char *act)
{
    return text(tally_exits(ANY_EXIT, "permit D-%d --at %sT13:00-05:00 --act %s", n, today(), act),
                "rules");
}

static bool is_banned(int n)
{
    return strstr(denying(n, "furnish"), "FC-17") != NULL;
}

static const char *jurisdiction(int n)
{
    return text(tally("case show D-%d", n), "jurisdiction");
}

static void adopt_own_table(const char *area, const char *rows)
{
    tally(
        "law propose %s",
        write_file(
            "own.yaml",
            format(
                "law_table: %s\nversion: 99\ntitle: Counsel's own\nrows:\n"
                "  - {rule: US-11, from: 2020-01-01, source: x, reviewed: counsel, needed: 0}\n%s",
                area, rows)));
}

static void medical_debt_is_not_reported_where_the_state_bans_it(void **state)
{
    (void)state;
    start();
    list_of(format("%s%s%s", debt(1, ALBANY, "2069-01-05", "medical"),
                   debt(2, AUSTIN, "2069-01-05", "medical"),
                   debt(3, ALBANY, "2069-01-05", "loan")));
    assert_true(is_banned(1));
    assert_false(is_banned(2));
    assert_false(is_banned(3));
    adopt_own_table("US-NY", "");
    assert_false(is_banned(1));
}

/* These rules know no tables at all. */
static void the_ban_binds_a_ledger_under_the_first_rules(void **state)
{
    (void)state;
    member_start((struct member_plan){.policy = PLAIN_POLICY, .rules = 13});
    for (int n = 1; n <= 2; n++) {
        tally("submit AGREEMENT --case %032d --date %s --set policy=us-commercial-plain --set "
              "jurisdiction=%s"
              " --set debt_class=consumer --set product=medical --set currency=USD --set "
              "principal_minor=90000"
              " --set opened_on=%s --set due_on=%s",
              n, today(), n == 1 ? "US-NY" : "US-TX", today(), today());
        assert_int_equal(
            strstr(text(tally_exits(6, "permit %032d --act furnish", n), "rules"), "FC-17") != NULL,
            n == 1);
    }
}

static void texts_count(bool adopted)
{
    start();
    if (adopted)
        tally("law adopt MA --accept-unreviewed");
    list_of(format("%s%s", debt(1, WORCESTER, YOUNG, "loan"), debt(2, AUSTIN, YOUNG, "loan")));
    for (int n = 1; n <= 2; n++)
        contacted(n, "sms", "delivered");
    same(denying(1, "contact --set channel=call"), "");
    morning(1, 11);
    for (int n = 1; n <= 2; n++)
        contacted(n, "call", "no_answer");
    same(denying(1, "contact --set channel=call"), "RF-01");
    same(denying(1, "contact --set channel=letter"), "");
    same(denying(2, "contact --set channel=call"), "");
    morning(7, 11);
    same(denying(1, "contact --set channel=call"), "");
}

static void massachusetts_counts_texts_without_a_table(void **state)
{
    (void)state;
    texts_count(false);
}

static void massachusetts_counts_texts_with_its_table(void **state)
{
    (void)state;
    texts_count(true);
}

static void an_adopted_limit_replaces_the_shipped_one(void **state)
{
    (void)state;
    start();
    adopt_own_table("US-MA", "  - {rule: RF-01, creditors: 1, from: 2020-01-01, source: x, "
                             "reviewed: counsel, calls: 3, days: 7}\n");
    list_of(debt(1, WORCESTER, YOUNG, "loan"));
    for (int i = 0; i < 3; i++) {
        same(denying(1, "contact --set channel=call"), "");
        contacted(1, "sms", "delivered");
        morning(i + 1, 11);
    }
    same(denying(1, "contact --set channel=call"), "RF-01");
}

static void the_citys_limit_stops_the_sender(void **state)
{
    (void)state;
    start();
    list_of(format("%s%s", debt(1, BROOKLYN, "2070-05-20", "loan"),
                   debt(2, ALBANY, "2070-05-20", "loan")));
    for (int i = 0; i < 3; i++) {
        for (int n = 1; n <= 2; n++)
            contacted(n, "call", "no_answer");
        morning(i + 1, 11);
    }
    same(denying(1, "contact --set channel=email"), "ST-01");
    same(list(pass(0, ""), "to"), "n2");
    /* Adoption forgets none of them. */
    tally("law adopt NY --accept-unreviewed");
    same(denying(1, "contact --set channel=email"), "ST-01");
}

static void the_limit_of_the_address_binds_beside_that_of_the_debt(void **state)
{
    (void)state;
    start();
    list_of(format("%s%s", debt(1, AUSTIN, "2070-05-20", "loan"),
                   debt(2, AUSTIN, "2070-05-20", "loan")));
    tally("customer change C1 --street '1 Court Street' --city Brooklyn --state NY --zip 11201");
    for (int i = 0; i < 3; i++) {
        for (int n = 1; n <= 2; n++)
            contacted(n, "call", "no_answer");
        morning(i + 1, 11);
    }
    same(jurisdiction(1), "US-TX");
    same(list(pass(0, ""), "to"), "n2");
    same(denying(1, "contact --set channel=call"), "ST-01");
    has(output(), "the address is in New York City");
    same(denying(1, "contact --set channel=letter"), "");
    morning(10, 11);
    same(denying(1, "contact --set channel=call"), "");
}

static void permit_knows_the_ban_of_the_address(void **state)
{
    (void)state;
    start();
    list_of(debt(1, AUSTIN, "2069-01-05", "medical"));
    assert_false(is_banned(1));
    tally("customer change C1 --street '1 State Street' --city Albany --state NY --zip 12207");
    assert_true(is_banned(1));
}

/* Texas gives four years to sue, and Massachusetts six. */
static void a_move_leaves_a_debt_time_barred(void **state)
{
    (void)state;
    start();
    list_of(format("%s%s%s", debt(1, AUSTIN, "2065-06-01", "loan"),
                   debt(11, AUSTIN, "2065-07-01", "loan"), debt(12, AUSTIN, YOUNG, "loan")));
    tally("person match");
    tally("person moved D-12 MA"); /* the contract moves the other two */
    same(jurisdiction(1), "US-MA");
    same(text(tally("case show D-1"), "time_barred"), "yes");
    same(text(tally("case show D-11"), "time_barred"), "yes");
    same(tl_json_get_str(tally("case show D-12"), "time_barred"), "");
    tally("law adopt MA --accept-unreviewed");
    same(text(tally("case show D-1"), "time_barred"), "yes");
}

static void a_move_revives_no_extinguished_debt(void **state)
{
    (void)state;
    start();
    list_of(format("%s%s", debt(1, MADISON, OLD, "loan"), debt(11, MADISON, YOUNG, "loan")));
    tally_prints(6, "person moved C1 TX");
    has(said(), "'D-1' ended with the time to sue in US-WI");
    same(jurisdiction(11), "US-WI");
    tally("write-off D-1");
    tally("person moved C1 TX");
    same(jurisdiction(11), "US-TX");
}

static void washington_counts_a_persons_debts_together(void **state)
{
    (void)state;
    start_as("creditor,debt_buyer,admin");
    tally("law adopt WA --accept-unreviewed");
    tally("license set WA --number 7 --until 2079-12-31");
    list_of(format("%s%s", debt(1, SPOKANE, YOUNG, "loan"), debt(11, SPOKANE, YOUNG, "loan")));
    contacted(1, "letter", "delivered");
    contacted(11, "letter", "delivered"); /* in the same envelope */
    morning(1, 11);
    contacted(11, "letter", "delivered");
    same(denying(1, "contact --set channel=letter --set marks=disclosed"), "");
    morning(2, 11);
    contacted(11, "letter", "delivered");
    same(denying(1, "contact --set channel=letter --set marks=disclosed"), "ST-01");
}

static void the_time_to_sue_ends_without_a_table_but_is_never_granted(void **state)
{
    (void)state;
    start();
    list_of(format("%s%s%s", debt(1, MADISON, OLD, "loan"), debt(2, AUSTIN, OLD, "loan"),
                   debt(3, AUSTIN, "2068-09-01", "loan")));
    same(text(tally("case show D-2"), "time_barred"), "yes");
    same(text(tally("case show D-3"), "time_barred"), "unknown");
    has(denying(3, "suit"), "RF-19");
    same(denying(1, "contact --set channel=letter"), "DF-02");
    same(denying(2, "contact --set channel=letter"), "");
}

static void a_lists_new_address_brings_its_states_rules(void **state)
{
    (void)state;
    start();
    list_of(
        format("%s%s", debt(1, AUSTIN, "2069-01-05", "medical"), debt(2, MADISON, OLD, "loan")));
    assert_false(is_banned(1));
    morning(1, 11);
    list_of(format("%s%s", debt(1, ALBANY, "2069-01-05", "medical"), debt(2, AUSTIN, OLD, "loan")));
    has(said(), "outside their jurisdiction: 1, of 'C2'");
    same(jurisdiction(1), "US-NY");
    assert_true(is_banned(1));
    same(jurisdiction(2), "US-WI"); /* or the debt would be alive again */

    /* The same address again does not overrule the staff. */
    tally("person moved C1 TX");
    morning(2, 11);
    list_of(format("%s%s", debt(1, ALBANY, "2069-01-05", "medical"), debt(2, AUSTIN, OLD, "loan")));
    same(jurisdiction(1), "US-TX");
}

static void a_later_address_counts_beside_the_zones_of_a_move(void **state)
{
    (void)state;
    start();
    list_of(debt(1, AUSTIN, "2070-05-20", "loan"));
    tally("person moved C1 TX");
    tally("customer change C1 --street '1 Pine Street' --city Spokane --state WA --zip 99201");
    same(list(pass(0, ""), "to"), ""); /* 8 am in Spokane */
    for (int hour = 9; hour <= 10; hour++)
        same(text(tally_exits(ANY_EXIT,
                              "permit D-1 --act contact --set channel=call --at %sT%02d:30-05:00",
                              today(), hour),
                  "rules"),
             hour == 9 ? "PM-02" : "");
    go(today(), 11);
    same(list(pass(0, ""), "to"), "n1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(medical_debt_is_not_reported_where_the_state_bans_it),
        MEMBER_TEST(the_ban_binds_a_ledger_under_the_first_rules),
        MEMBER_TEST(massachusetts_counts_texts_without_a_table),
        MEMBER_TEST(massachusetts_counts_texts_with_its_table),
        MEMBER_TEST(an_adopted_limit_replaces_the_shipped_one),
        MEMBER_TEST(the_citys_limit_stops_the_sender),
        MEMBER_TEST(the_limit_of_the_address_binds_beside_that_of_the_debt),
        MEMBER_TEST(permit_knows_the_ban_of_the_address),
        MEMBER_TEST(a_move_leaves_a_debt_time_barred),
        MEMBER_TEST(a_move_revives_no_extinguished_debt),
        MEMBER_TEST(washington_counts_a_persons_debts_together),
        MEMBER_TEST(the_time_to_sue_ends_without_a_table_but_is_never_granted),
        MEMBER_TEST(a_lists_new_address_brings_its_states_rules),
        MEMBER_TEST(a_later_address_counts_beside_the_zones_of_a_move)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
