/* Schedules for groups and customers, late fees, and days without messages. */
#include "sending.h"

#define QUIET "max_age: {list: 0}\nletters: {folder: letters, format: csv, mailed: confirm}\n"
#define LATER_STEPS                                                                                \
    "call: none\ndemand: 35\ndemand_deadline: 14\nfollow_up_every: 14\ncharge_off: 180\n"
#define STANDARD_STEPS "remind_before_due: 7\nreminders: [5, 15]\n" LATER_STEPS
#define WITHOUT_DEMAND                                                                             \
    "remind_before_due: none\ncall: none\ndemand: none\ndemand_deadline: none\ncharge_off: none\n"

static void publish(const char *name, int version, const char *steps)
{
    tally("policy publish %s",
          write_file("schedule.yaml", format("schedule: '%s'\nversion: %d\ndebts: commercial\n"
                                             "minimum_balance: 5.00\nhandoff: none\n%s",
                                             name, version, steps)));
}

static void start(void)
{
    sending_start(NULL);
    settings(QUIET, "nothing");
    publish("us-commercial:Gentle", 1, WITHOUT_DEMAND "reminders: [7, 21]\nfollow_up_every: 21\n");
    publish("us-commercial:Silent", 1, WITHOUT_DEMAND "reminders: none\nfollow_up_every: none\n");
}

static const char *day(int days)
{
    return days_after(FIRST_DAY, days);
}

/* Each invoice's number, and what follows the family in the name of its policy. */
static const char *schedules(void)
{
    const char *all = "";

    EACH (row, tally("query")) {
        const char *name =
            text(tally("case show %s", text(row, "case")), "policy_name") + strlen("us-commercial");

        append(all, "%s%s%s", all[0] != '\0' ? "; " : "", text(row, "number"), name);
    }
    return sorted(table(all, "one"), "one");
}

static const char *owed(int n)
{
    return text(find(tally("query"), "number", format("INV-%d", n)), "owed_minor");
}

static const char *work(void)
{
    return sorted(tally("work"), "number kind");
}

/* ---- who follows which ---- */

static void debts_follow_their_customer_by_every_route(void **state)
{
    (void)state;
    start();
    for (int n = 1; n <= 4; n++)
        invoice(n);
    load();
    tally("customer assign K1 K2 --group Cafes");
    tally("customer change K3 --parent K2");
    same_number(number(tally("schedule assign gentle --group cafes"), "moved"), 3);
    tally("schedule assign Silent K2");
    same(schedules(), "INV-1:Gentle; INV-2:Silent; INV-3:Silent; INV-4");
    same(fields(tally("customer record K3"), "schedule schedule_of"), "Silent parent");

    invoice(5, .customer = 1);
    load();
    tally("invoice INV-6 10.00 --due %s --customer K2", day(9));
    tally("customer change K4 --group Cafes");
    tally("schedule assign Standard K1");
    same(schedules(), "INV-1; INV-2:Silent; INV-3:Silent; INV-4:Gentle; INV-5; INV-6:Silent");
    tally("schedule assign '' K1 K2");
    tally("customer assign K4 --group ''");
    same(schedules(),
         "INV-1:Gentle; INV-2:Gentle; INV-3:Gentle; INV-4; INV-5:Gentle; INV-6:Gentle");

    /* A list whose new invoice has moved can still be undone. */
    invoice(7, .customer = 1);
    load();
    has(schedules(), "INV-7:Gentle");
    same_number(number(tally("import undo 3 --yes"), "reversed"), 1);
    tally("import %s --map %s",
          write_file("debts.csv", format("invoice,customer,day\nINV-8,K1,%s\n", today())),
          write_file(
              "debts.yaml",
              "{format: 1, name: debts, case: {column: invoice}, date: {column: day},\n"
              " ref: \"{invoice}\", event: row, money: minor, calendar: none,\n"
              " vault: {customer_number: {column: customer}},\n"
              " events: {row: [{entry: AGREEMENT, body: {policy: us-commercial, currency:"
              " 840,\n debt_class: commercial, principal_minor: 900, due_on: 2070-06-20}}]}}"));
    has(schedules(), "INV-8:Gentle");

    has(text(tally_exits(ANY_EXIT, "schedule assign Firm K1"), ""), "no schedule 'Firm'");
    has(text(tally_exits(ANY_EXIT, "schedule assign Gentle --group Bars"), ""), "in that group");
    has(text(tally_exits(ANY_EXIT, "schedule assign Gentle"), ""), "either a group or");
}

static void a_move_withdraws_a_demand_and_repeats_no_step(void **state)
{
    const char *batch;

    (void)state;
    start();
    publish("us-commercial:Blunt", 1, "remind_before_due: none\nreminders: none\n" LATER_STEPS);
    invoice(1, .issued = day(-70), .due = day(-40));
    invoice(2);
    invoice(3, .due = day(7));
    invoice(4, .issued = day(-70), .due = day(-40));
    load();
    tally("schedule assign Blunt K1");
    tally("schedule assign Silent K4");
    same(sorted(pass(0, ""), "to"), "ap2");
    morning(1, 10);
    batch = text(find(tally("send status"), "topic", "letters"), "batch");
    tally("schedule assign Gentle K1");
    same(list(tally("send pull %s", batch), "number reason"),
         "INV-1 the customer's schedule no longer has a demand");
    has(work(), "INV-3 predue_reminder");
    tally("schedule assign Silent K2 K3");
    lacks(work(), "demand", "INV-2", "INV-3", "INV-4");
    tally("schedule assign Standard K2");
    morning(3, 10);
    lacks(work(), "INV-2");
    morning(12, 10);
    has(work(), "INV-2 reminder");
    morning(200, 10);
    same(work(), "INV-1 reminder; INV-2 reminder");
}

/* ---- tone and frequency ---- */

/* Twelve invoices fall due three days apart.  Gives "DAY SUBJECT" of each email. */
static const struct tl_json *many_invoices(const char *schedule, int days)
{
    const char *sent = "";

    start();
    for (int n = 1; n <= 12; n++)
        invoice(n, .customer = 1, .due = day(3 * n - 11));
    load();
    tally("schedule assign %s K1", schedule);
    for (int at_day = 0; at_day < days; at_day++) {
        if (at_day % 7 >= 5)
            continue;
        morning(at_day, 11);
        EACH (email, pass(0, ""))
            append(sent, "%s%d %s", sent[0] != '\0' ? "; " : "", at_day, text(email, "subject"));
    }
    return table(sent, "day subject");
}

static void a_gentle_schedule_stays_gentle_and_rare(void **state)
{
    const struct tl_json *sent = many_invoices("Gentle", 44);

    (void)state;
    same(list(sent, "day"), "0; 14; 28; 42");
    same_number(count(having(sent, "subject", "Payment reminder from")), 4);
}

static void many_invoices_do_not_escalate_each_other(void **state)
{
    const struct tl_json *sent = many_invoices("Standard", 26);

    (void)state;
    same(list(sent, "day"), "0; 4; 11; 18; 25");
    none(having(sent, "subject", "Action needed"));
}

/* ---- late fees ---- */

static void a_monthly_fee_is_charged_on_its_days_alone(void **state)
{
    (void)state;
    start();
    invoice(1, .amount = "1000.00");
    invoice(2, .amount = "1000.00", .issued = day(-90), .due = day(-50));
    invoice(3, .amount = "1000.00");
    load();
    publish("us-commercial", 7, STANDARD_STEPS "late_fee: {monthly: 1.5%, grace: 10}\n");
    tally("policy move --yes");
    invoice(4, .amount = "1000.00", .issued = day(-90), .due = day(-50));
    load();
    tally("hold INV-3");
    morning(3, 10);
    same(owed(1), "100000");
    morning(4, 10);
    same(format("%s %s %s %s", owed(1), owed(2), owed(3), owed(4)), "101500 100000 100000 100000");
    tally("hold release INV-3");
    tally("pay INV-1 400.00");
    morning(34, 10);
    /* The second fee is of the unpaid 600.00, and not of the first fee. */
    same(format("%s %s %s %s", owed(1), owed(2), owed(3), owed(4)), "62400 101500 101500 101500");
}

static void lists_go_on_without_the_fee_and_its_waiver(void **state)
{
    (void)state;
    start();
    publish("us-commercial", 7, STANDARD_STEPS "late_fee: {amount: 25.00, grace: 10}\n");
    for (int n = 1; n <= 9; n++)
        invoice(n, .due = n <= 4 ? NULL : day(300));
    load();
    morning(4, 10);
    tally("fee waive INV-1");
    tally("fee waive INV-2 10.00");
    has(text(tally_exits(ANY_EXIT, "fee waive INV-1"), ""), "no fee is owed");
    has(text(tally_exits(ANY_EXIT, "fee waive INV-2 20.00"), ""), "only");
    invoice(3, .amount = "60.00");
    load();
    lacks(said(), "blocked", "written off");
    same(format("%s %s %s %s", owed(1), owed(2), owed(3), owed(4)), "10000 11500 8500 12500");
    pass(0, "");
    morning(14, 10);
    drop_invoice(1);
    drop_invoice(4);
    load();
    same(format("%s %s %s", owed(1), owed(2), owed(4)), "0 11500 2500");
    pass(0, "");
    morning(40, 10);
    has(work(), "INV-2 demand");
    lacks(work(), "INV-4 demand");
    tally("fee waive INV-4");
    same(owed(4), "0");
}

/* ---- days without messages ---- */

static void messages_wait_for_holidays_and_days_off(void **state)
{
    (void)state;
    start();
    invoice(1, .due = "2070-06-13");
    invoice(2, .due = "2070-06-17");
    invoice(3, .issued = "2071-06-01", .due = "2071-07-09");
    load();
    tally("schedule assign Silent K3");
    tally("days-off set 2070-06-23 2070-06-27");
    same(list(at(tally("days-off set 2070-06-26 --remove"), "days_off"), "from_on until_on"),
         "2070-06-23 2070-06-25; 2070-06-27 2070-06-27");
    has(text(tally_exits(ANY_EXIT, "days-off set 2069-06-23"), ""), "in the past");
    morning(17, 10); /* Juneteenth */
    none(pass(0, ""));
    has(why_unsent(1), "holiday");
    morning(18, 10);
    same(sorted(pass(0, ""), "to"), "ap1");
    morning(21, 10);
    none(pass(0, ""));
    has(why_unsent(2), "days off");
    morning(24, 10);
    same(sorted(pass(0, ""), "to"), "ap2");

    morning(390, 10);
    tally("schedule assign '' K3");
    morning(396, 10); /* July 4 is a Saturday */
    has(list(at(tally("days-off"), "holidays"), "date name"),
        "2071-07-03 Independence Day, observed");
    none(pass(0, ""));
    has(why_unsent(3), "holiday");
    settings(QUIET "days: [fri, holidays]\n", "nothing");
    has(sorted(pass(0, ""), "to"), "ap3");
}

static void what_days_off_kept_back_is_no_surge(void **state)
{
    (void)state;
    start();
    for (int n = 1; n <= 116; n++)
        invoice(n, .due = n <= 15 ? NULL : day(10));
    load();
    tally("days-off set %s %s", day(1), day(8));
    same_number(count(pass(0, "")), 15);
    morning(9, 10);
    same(tl_json_get_str(tally("send --dry-run"), "held"), "");
    tally("days-off set %s %s --remove", day(1), day(9));
    has(text(tally("send --dry-run"), "held"), "messages are due today");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(debts_follow_their_customer_by_every_route),
        MEMBER_TEST(a_move_withdraws_a_demand_and_repeats_no_step),
        MEMBER_TEST(a_gentle_schedule_stays_gentle_and_rare),
        MEMBER_TEST(many_invoices_do_not_escalate_each_other),
        MEMBER_TEST(a_monthly_fee_is_charged_on_its_days_alone),
        MEMBER_TEST(lists_go_on_without_the_fee_and_its_waiver),
        MEMBER_TEST(messages_wait_for_holidays_and_days_off),
        MEMBER_TEST(what_days_off_kept_back_is_no_surge),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
