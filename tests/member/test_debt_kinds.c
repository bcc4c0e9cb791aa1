/* Pledges get two kind reminders, and loans are asked only for what was missed. */
#include "sending.h"

#define LETTERS "max_age: {list: 0}\nletters: {folder: letters, format: csv, mailed: at-once}\n"

static const char *day(int days)
{
    return days_after(FIRST_DAY, days);
}

static void a_pledge_gets_two_reminders_in_400_days(void **state)
{
    const char *steps = "";

    (void)state;
    sending_start(replace(read_file(TL_TEST_EXAMPLES "/schedules/pledges.yaml"),
                          "schedule: pledges", "schedule: us-commercial"));
    settings(LETTERS, "nothing");
    invoice(1, .amount = "5000.00", .issued = day(-30), .due = day(0));
    load();
    for (int at_day = 1; at_day <= 400; at_day += at_day < 60 ? 2 : 21) {
        morning(at_day, 11);
        (void)pass(0, "");
        append(steps, "%s", list(at(pass_result(), "messages"), "step"));
    }
    same(steps, "reminderreminder");
    EACH (email, all_emails()) {
        has(text(email, "subject"), "Your pledge");
        has(text(email, "text"), "Thank you for your pledge", "$5,000.00");
        lacks(text(email, "text"), "past due", "demand");
    }
    none(tally("work"));
    same(fields(tally("case show INV-1"), "owed_minor"), "500000");
}

static void a_pledge_takes_no_demand(void **state)
{
    (void)state;
    sending_start(NULL);
    (void)tally_exits(
        ANY_EXIT, "policy publish %s",
        write_file("pledges.yaml", replace(read_file(TL_TEST_EXAMPLES "/schedules/pledges.yaml"),
                                           "call: none", "call: 60")));
    has(output(), "a pledge gets only reminders");
}

static void start_loan(void)
{
    sending_start(NULL);
    settings(LETTERS, "nothing");
    tally(
        "invoice L-1 1200.00 --due %s --customer K1 --name 'Zebulon Works' --email ap1@example.com "
        "--street '1 Elm Street' --city Austin --state TX --zip 78701",
        day(30));
}

static void a_loan_asks_only_for_its_missed_installment(void **state)
{
    const struct tl_json *rows;

    (void)state;
    start_loan();
    rows = at(tally("loan L-1 --rate 12%% --installments 12 --first %s", day(30)), "installments");
    same(fields(at(rows, "0"), "due_on amount_minor"), "2070-07-02 10662");
    same_number(count(rows), 12);
    same_number(sum(rows, "amount_minor"), 127942);
    morning(30, 11);
    tally("pay L-1 106.62");
    morning(67, 11);
    has(text(only(pass(0, "")), "text"), "$106.62 is past due");
}

static void what_is_paid_ahead_counts_toward_the_next_installment(void **state)
{
    (void)state;
    start_loan();
    tally("loan L-1 --rate 0 --installments 12 --first %s", day(30));
    tally("pay L-1 30.00");
    tally("invoice L-2 1200.00 --due %s --customer K2 --name Yarrow --email ap2@example.com",
          day(30));
    tally("loan L-2 --rate 0 --installments 12 --first %s", day(30));
    tally("pay L-2 130.00");
    for (int at_day = 20; at_day < 30; at_day++) {
        morning(at_day, 11);
        (void)pass(0, "");
    }
    has(text(only(all_emails()), "text"), "L-1", "$70.00");
}

static void a_loan_refuses_what_is_likely_a_slip(void **state)
{
    static const char *const slips[][2] = {{"0.12", "less than one percent"},
                                           {"12,5", "percent a year"},
                                           {"-3", "percent a year"},
                                           {"5%x", "percent a year"}};

    (void)state;
    start_loan();
    for (size_t i = 0; i < sizeof slips / sizeof slips[0]; i++)
        has(text(tally_exits(2, "loan L-1 --rate=%s --installments 3 --first %s", slips[i][0],
                             day(30)),
                 "error.text"),
            slips[i][1]);
    tally("loan L-1 --rate 0.5%% --installments 360 --first %s --ref first", day(30));
    same(text(tally("loan L-1 --rate 0.5%% --installments 360 --first %s --ref first", day(30)),
              "entries.0.outcome"),
         "unchanged");
    has(text(tally_exits(ANY_EXIT, "loan L-1 --rate 3 --installments 3 --first %s", day(30)),
             "error.text"),
        "already has installments");
    invoice(2);
    load();
    has(text(tally_exits(ANY_EXIT, "loan INV-2 --rate 3 --installments 3 --first %s", day(30)),
             "error.text"),
        "your books keep this balance");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_pledge_gets_two_reminders_in_400_days), MEMBER_TEST(a_pledge_takes_no_demand),
        MEMBER_TEST(a_loan_asks_only_for_its_missed_installment),
        MEMBER_TEST(what_is_paid_ahead_counts_toward_the_next_installment),
        MEMBER_TEST(a_loan_refuses_what_is_likely_a_slip)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
