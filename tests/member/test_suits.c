/* A suit from its approval to its satisfaction, and what each day's work list says of it. */
#include "sending.h"

static int day;

static void wait_days(int days)
{
    day += days;
    morning(day, 10);
}

/* INV-1 is for 2,200.00, due 2070-05-25, and in in-house collection.  Suits there have four years.
 */
static void start(const char *class)
{
    day = 0;
    sending_start(shipped_policy_named(format("us-%s", class)));
    write_file("xx.yaml", "law_table: US-TX\nversion: 1\ntitle: For a test\nrows:\n"
                          "  - {rule: RF-19, from: 2000-01-01, source: a test, opened: 2026-01-01, "
                          "years: 4, revives: 0}\n"
                          "  - {rule: US-11, from: 2000-01-01, source: a test, opened: 2026-01-01, "
                          "needed: 0}\n");
    tally("law propose xx.yaml --accept-unreviewed");
    tally("invoice INV-1 2200.00 --date 2070-04-25 --due 2070-05-25 --customer K1 --class %s "
          "--name 'Zed Able' --street '12 Elm Street' --city Austin --state TX --zip 78701 "
          "--email zed@example.com",
          class);
    tally("submit TAKEN_OVER --case INV-1 --date 2070-06-02 --set owed_minor=220000 "
          "--set stage=internal");
    wait_days(1);
}

static void refused(const char *line, const char *words)
{
    has(text(tally_exits(ANY_EXIT, "suit record INV-1 %s", line), ""), words);
}

static const char *duties(void)
{
    return list(tally("work --kind court"), "rule deadline_on");
}

static const char *owed(void)
{
    return text(tally("suit INV-1"), "owed_minor");
}

static void announce(void)
{
    same(list(tally("work --kind notice"), "rule"), "engine.release");
    tally("submit LEGAL_NOTICE --case INV-1 --date %s --set amount_minor=220000 "
          "--set deadline_on=2070-06-20",
          text(only(tally("work --kind notice")), "due_on"));
    none(tally("work --kind notice"));
}

/* The packet takes another PDF as pages and any other file whole, and is made once. */
static void refer(void)
{
    tally("suit packet INV-1 contract.pdf");
    tally("vault attach INV-1 contract.pdf %s --kind contract", write_file("terms.txt", "Net 30"));
    same(list(tally("suit refer"), "number"), "INV-1");
    tally("suit refer");
    same(list(tally("vault list INV-1"), "name"), "contract.pdf; terms.txt; referral-packet.pdf");
}

static void a_suit_runs_to_its_satisfaction(void **state)
{
    (void)state;
    start("commercial");
    same(text(tally("suit INV-1"), "last_day_on"), "2074-05-25");
    refused("served", "no suit is approved");
    refused("approve --rate 5", "does not take");
    tally("suit record INV-1 approve");
    announce();
    same(duties(), "");
    wait_days(19);
    same(duties(), "court.refer 2074-05-25");
    refer();
    tally("suit record INV-1 filed");
    tally("suit record INV-1 costs 185");
    same(owed(), "220000");
    wait_days(31);
    same(duties(), "court.serve 2070-09-20");
    tally("suit record INV-1 served");
    refused("hearing --day 2070-07-01", "not past");
    tally("suit record INV-1 hearing --day 2070-08-01");
    same(duties(), "court.hearing 2070-08-01");
    wait_days(9);
    tally("suit record INV-1 judgment 2,200.00 --interest 40 --costs 185 --day 2071-03-01");
    same(owed(), "242500");
    same(duties(), "");
    tally("suit record INV-1 costs 25");
    tally("suit record INV-1 garnishment 450 --ref G-1");
    tally("suit record INV-1 garnishment 450 --ref G-1");
    same(owed(), "200000");
    same(text(tally("suit INV-1"), "garnished_minor"), "45000");
    wait_days(40);
    same(duties(), "court.renew 2071-03-01");
    tally("suit record INV-1 renewed --day 2081-03-01");
    same(duties(), "");
    refused("satisfied", "still owed");
    tally("suit record INV-1 garnishment 2000 --ref G-2");
    same(list(tally("work --kind court"), "rule"), "court.satisfy");
    tally("suit record INV-1 satisfied");
    same(duties(), "");
    same(text(tally("case show INV-1"), "violations"), "0");
}

static void a_consumer_is_checked_first_and_sued_at_home(void **state)
{
    (void)state;
    start("consumer");
    refused("approve", "the kind of debt is not known");
    tally("facts answer --case INV-1 --kind rent");
    refused("approve", "military status");
    tally("suit record INV-1 military --result not_on_duty");
    refused("approve", "where the debtor lives");
    refused("residence --state Texas", "two letters");
    tally("suit record INV-1 residence --state tx");
    refused("approve --state NY", "where they live");
    tally("suit record INV-1 approve");
    same(text(tally("suit INV-1"), "suit"), "released");
    announce();
    wait_days(31);
    has(text(tally("suit INV-1"), "next_step"), "military status again");
    tally("suit record INV-1 military --result not_on_duty");
    tally("suit record INV-1 filed");
    tally("suit record INV-1 judgment 2200");
    same(text(tally("case show INV-1"), "violations"), "0");
}

static void upload(const char *balance)
{
    tally("reconcile %s --yes --allow-protected --as-of %s",
          write_file(format("%d.csv", day),
                     format("Invoice,Customer No,Customer,Invoice Date,Due Date,Balance\n"
                            "INV-1,K1,Zed Able,2070-04-25,2070-05-25,%s\n",
                            balance)),
          today());
}

/* The judgment cuts the debt to `principal`, and the books then show only that. */
static void book_a_cut(int principal, const char *awards)
{
    const char *before;

    start("commercial");
    upload("2200.00");
    tally("suit record INV-1 approve");
    announce();
    wait_days(19);
    tally("suit record INV-1 filed");
    tally("suit record INV-1 judgment %d --rate 10 %s", principal, awards);
    wait_days(30);
    before = owed();
    upload(format("%d.00", principal));
    same(owed(), before);
    wait_days(1);
    before = format("%d", (int)number(tally("suit INV-1"), "owed_minor") - 500);
    upload(format("%d.00", principal - 5));
    same(owed(), before);
}

static void a_list_keeps_a_judgments_interest(void **state)
{
    (void)state;
    book_a_cut(1800, "");
}

static void a_list_keeps_awards_that_exceed_the_cut(void **state)
{
    (void)state;
    book_a_cut(2190, "--costs 185 --interest 40");
}

static void a_list_keeps_later_costs_and_counts_them_once(void **state)
{
    (void)state;
    start("commercial");
    upload("2200.00");
    tally("suit record INV-1 approve");
    announce();
    wait_days(19);
    tally("suit record INV-1 filed");
    tally("suit record INV-1 judgment 2200");
    tally("suit record INV-1 costs 25");
    for (int i = 0; i < 4; i++) {
        wait_days(10);
        upload(i < 2 ? "2200.00" : "2225.00");
        same(owed(), "222500");
    }
}

static void a_debt_is_sued_after_its_campaign(void **state)
{
    (void)state;
    start("commercial");
    tally("invoice INV-2 5000 --due 2070-07-01 --customer K2 --name 'Yan Baker' --state TX");
    has(text(tally_exits(ANY_EXIT, "suit record INV-2 approve"), ""), "demand's deadline");
    tally("submit CHARGE_OFF --case INV-1 --date %s", today());
    tally("campaign start 50");
    tally("submit SETTLEMENT_OFFER --case INV-1 --date %s --set amount_minor=110000 "
          "--set pay_by_on=2070-06-05 --set expires_on=2070-06-05",
          today());
    refused("approve", "offer to settle is still open");
    wait_days(4);
    tally("suit record INV-1 approve");
    same(text(tally("case show INV-1"), "stage"), "legal");
}

static void a_later_message_names_the_judgment(void **state)
{
    (void)state;
    start("commercial");
    tally("suit record INV-1 approve");
    announce();
    wait_days(19);
    tally("suit record INV-1 filed");
    tally("suit record INV-1 judgment 2200");
    wait_days(1);
    same(list(tally("work --kind court"), "rule"), "court.expiry");
    has(text(tally("send preview INV-1 --step reminder"), ""), "A court entered a judgment on");
}

static void a_judged_loss_returns_to_its_schedule(void **state)
{
    (void)state;
    start("commercial");
    tally("submit CHARGE_OFF --case INV-1 --date %s", today());
    tally("suit record INV-1 approve");
    announce();
    wait_days(19);
    tally("suit record INV-1 filed");
    tally("suit record INV-1 judgment 2200");
    same(text(tally("case show INV-1"), "stage"), "charged_off");
    wait_days(2);
    same(list(tally("work --kind call"), "rule"), "commercial.after-demand");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(a_list_keeps_a_judgments_interest),
                                       MEMBER_TEST(a_list_keeps_awards_that_exceed_the_cut),
                                       MEMBER_TEST(a_list_keeps_later_costs_and_counts_them_once),
                                       MEMBER_TEST(a_debt_is_sued_after_its_campaign),
                                       MEMBER_TEST(a_suit_runs_to_its_satisfaction),
                                       MEMBER_TEST(a_consumer_is_checked_first_and_sued_at_home),
                                       MEMBER_TEST(a_later_message_names_the_judgment),
                                       MEMBER_TEST(a_judged_loss_returns_to_its_schedule)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
