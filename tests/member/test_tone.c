/* What reminders and demands say of fees, credit and jobs, and who gets which tone. */
#include "sending.h"

#define LETTERS "max_age: {list: 0}\nletters: {folder: letters, format: csv, mailed: at-once}\n"

static const char *day(int days)
{
    return days_after(FIRST_DAY, days);
}

static void start(const char *reminders, const char *more)
{
    sending_start(NULL);
    settings(LETTERS, "nothing");
    tally("policy publish %s",
          write_file("schedule.yaml",
                     format("schedule: us-commercial\nversion: 7\ndebts: commercial\n"
                            "minimum_balance: 5.00\nhandoff: none\nremind_before_due: 7\n"
                            "reminders: %s\ncall: none\ndemand: 35\ndemand_deadline: 14\n"
                            "follow_up_every: 14\ncharge_off: 180\n%s",
                            reminders, more)));
}

static void start_with_fees(void)
{
    start("[5, 15]", "late_fee: {monthly: 1.5%, grace: 10}\n");
}

/* With single spaces, because lines break anywhere. */
static const char *flat(const char *words)
{
    while (strchr(words, '\n') != NULL)
        words = replace(words, "\n", " ");
    while (strstr(words, "  ") != NULL)
        words = replace(words, "  ", " ");
    return words;
}

static const char *email_on(int at_day)
{
    morning(at_day, 11);
    return flat(text(only(pass(0, "")), "text"));
}

/* The channel and step of each message of a pass on that day. */
static const char *steps_on(int at_day)
{
    morning(at_day, 11);
    (void)pass(0, "");
    return list(at(pass_result(), "messages"), "channel step");
}

static const char *last_words(void)
{
    return flat(tally_prints(0, "send show %s", text(pass_result(), "messages.0.id")));
}

/* ---- late fees ---- */

static void a_fee_is_named_and_alone_is_never_pressed(void **state)
{
    const struct tl_json *sent;
    const char *words;

    (void)state;
    start_with_fees();
    invoice(1, .amount = "828.80");
    invoice(2, .amount = "828.80", .language = "es");
    invoice(3, .amount = "828.80");
    load();
    lacks(text(find(pass(0, ""), "to", "ap1"), "text"), "Includes");
    morning(7, 11);
    tally("pay INV-3 828.80");
    morning(11, 11);
    sent = pass(0, "");
    has(flat(text(find(sent, "to", "ap1"), "text")), "$841.23", "Includes $12.43 in late fees");
    has(flat(text(find(sent, "to", "ap2"), "text")), "Incluye $12.43 en cargos por mora");
    words = flat(text(find(sent, "to", "ap3"), "text"));
    has(words, "Thank you for your payment. Only $12.43 in fees remains",
        "Paid, except for $12.43 in late fees");
    lacks(words, "reminded you", "Despite");
}

static void a_reminder_announces_the_next_late_fee(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start_with_fees();
    invoice(1, .amount = "828.80", .due = day(-8));
    invoice(2, .amount = "828.80", .due = day(-8), .language = "es");
    invoice(3, .customer = 1, .amount = "4.00", .due = day(-8)); /* too small for one */
    load();
    sent = pass(0, "");
    has(flat(text(find(sent, "to", "ap1"), "text")), "Late fee of $12.43 if unpaid on Jun 5, 2070");
    lacks(flat(text(find(sent, "to", "ap1"), "text")), "$0.06");
    has(flat(text(find(sent, "to", "ap2"), "text")),
        "Cargo por mora de $12.43 si sigue sin pagar el 5");
    morning(3, 11);
    has(flat(tally_prints(0, "send preview INV-1")), "if unpaid on Jun 5, 2070");
    morning(4, 11);
    has(flat(tally_prints(0, "send preview INV-1")), "Includes $12.43", "if unpaid on Jul 5, 2070");
}

static void thanks_come_first_and_once(void **state)
{
    const char *words;

    (void)state;
    start_with_fees();
    tally("outbox thanks on");
    invoice(1, .amount = "828.80");
    invoice(2);
    invoice(3);
    invoice(4, .customer = 3, .due = day(60));
    load();
    (void)pass(0, "");
    morning(11, 11);
    tally("pay INV-1 828.80");
    tally("pay INV-4 100.00");
    same(list(pass(0, ""), "to"), "ap2");
    has(why_unsent(3), "thanks");
    morning(11, 13);
    (void)pass(0, "");
    same(sorted(at(pass_result(), "messages"), "number step"), "INV-1 thanks; INV-4 thanks");
    has(email_on(14), "INV-3", "We reminded you earlier");
    words = flat(tally_prints(0, "send preview INV-1"));
    has(words, "Only $12.43 in fees remains");
    lacks(words, "Thank you for your payment", "if unpaid");
}

static void thanks_count_credit_as_the_reminder_did(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start_with_fees();
    tally("outbox thanks on");
    invoice(1, .amount = "1500.00");
    invoice(2, .customer = 1, .amount = "-225.00");
    invoice(3, .amount = "828.80");
    load();
    has(flat(text(find(pass(0, ""), "to", "ap1"), "text")), "$1,275.00 is past due");
    morning(11, 11);
    tally("pay INV-1 1275.00");
    tally("pay INV-3 828.80");
    (void)pass(0, "");
    morning(11, 13);
    sent = pass(0, "");
    has(flat(text(find(sent, "to", "ap1"), "text")), "$19.13 $1,275.00 Your credit covers $225.00");
    has(flat(text(find(sent, "to", "ap3"), "text")), "$12.43 $828.80 Only late fees are open");
}

static void a_fee_from_before_the_debt_came_is_not_announced(void **state)
{
    (void)state;
    start_with_fees();
    invoice(1, .amount = "3000.00", .due = day(-14));
    load();
    lacks(email_on(0), "may still be added");
}

static void a_demand_is_not_sent_once_only_the_fee_is_left(void **state)
{
    (void)state;
    start_with_fees();
    invoice(1, .amount = "1000.00");
    invoice(2, .customer = 1, .amount = "500.00", .due = day(25));
    load();
    (void)email_on(0);
    (void)email_on(11);
    (void)email_on(21);
    morning(31, 10);
    has(sorted(tally("work"), "number kind"), "INV-1 demand");
    tally("pay INV-1 1000.00");
    same(steps_on(31), "email reminder");
    has(last_words(), "$515.00", "Paid, except for $15.00 in late fees", "Our records show that");
    has(why_unsent(1), "late fee alone");
}

static void paying_a_demand_ends_its_tone(void **state)
{
    (void)state;
    start_with_fees();
    invoice(1, .amount = "1000.00");
    invoice(2, .customer = 1, .amount = "500.00", .due = day(28));
    invoice(3, .customer = 1, .amount = "70.00", .due = day(55));
    load();
    (void)email_on(0);
    (void)email_on(11);
    (void)email_on(22);
    same(steps_on(31), "letter demand");
    has(last_words(), "Pay $1,015.00 by", "Also unpaid, and not part of this total", "$500.00");
    tally("pay INV-1 1000.00");
    lacks(email_on(49), "Despite");
}

/* ---- demands ---- */

static void an_old_invoice_gets_a_reminder_before_its_demand(void **state)
{
    (void)state;
    start("[5, 15]", "");
    invoice(1, .amount = "900.00", .issued = day(-95), .due = day(-65));
    invoice(2, .customer = 1, .amount = "40.00", .due = day(-2));
    load();
    has(email_on(0), "$940.00 is past due for the items below");
    has(why_unsent(1), "10 days after the first reminder");
    none(pass(0, ""));
    lacks(steps_on(9), "demand");
    same(steps_on(10), "letter demand");
    has(last_words(), "Pay $900.00 by", "Also unpaid, and not part of this total", "$40.00");
    lacks(sorted(tally("work"), "number kind"), "demand");
}

static void a_first_reminder_takes_any_channel(void **state)
{
    (void)state;
    start("[5, 15]", "");
    invoice(1, .issued = day(-95), .due = day(-65), .email = "");
    load();
    same(steps_on(0), "letter reminder");
    same(steps_on(7), "");
    same(steps_on(10), "letter demand");
}

static void a_schedule_without_reminders_begins_with_its_demand(void **state)
{
    (void)state;
    start("none", "");
    invoice(1, .issued = day(-95), .due = day(-65));
    load();
    same(steps_on(0), "letter demand");
}

static void a_demand_that_waited_for_the_mail_is_outdated(void **state)
{
    const char *batch;

    (void)state;
    start("none", "");
    settings("max_age: {list: 0}\nletters: {folder: letters, format: csv, mailed: confirm}\n",
             "nothing");
    invoice(1, .issued = day(-95), .due = day(-65));
    load();
    same(steps_on(0), "letter demand");
    batch = text(find(tally("send status"), "topic", "letters"), "batch");
    morning(5, 11);
    none(tally("send pull %s", batch));
    morning(8, 11);
    tally_prints(6, "send mailed %s", batch);
    has(list(tally("send pull %s", batch), "reason"), "shortens its deadline");
    same(steps_on(8), "letter demand");
    has(last_words(), "by June 24, 2070");
    batch = text(find(tally("send status"), "topic", "letters"), "batch");
    morning(16, 11);
    has(tally_prints(0, "send mailed %s --date %s", batch, day(9)), "mailed: 1");
}

/* ---- promises ---- */

static void a_promise_says_which_invoices_it_leaves_out(void **state)
{
    const char *words;

    (void)state;
    start("[5, 15]", "");
    invoice(1, .due = day(-10));
    invoice(2, .customer = 1, .due = day(-8));
    load();
    tally_prints(0, "promise K1 100.00 %s", day(9));
    has(flat(said()), "does not reach 'INV-2'");
    words = email_on(0);
    has(words, "INV-2");
    lacks(words, "INV-1", "fee");
    tally_prints(0, "promise K1 150.00 %s", day(20));
    lacks(said(), "does not reach");
}

/* ---- subjects ---- */

static void no_subject_comes_twice(void **state)
{
    (void)state;
    start("[5, 15]", "");
    for (int n = 1; n <= 4; n++)
        invoice(n, .customer = 1, .due = day(5 * n - 13));
    load();
    for (int at_day = 0; at_day <= 21; at_day += 7)
        (void)email_on(at_day);
    same(list(all_emails(), "subject"),
         "Payment reminder from Acme Supply; Payment reminder from Acme Supply, June 9, 2070; "
         "Second payment reminder from Acme Supply; "
         "Payment follow-up from Acme Supply, June 23, 2070");
}

/* ---- totals ---- */

static void a_parents_total_has_all_jobs_at_its_address(void **state)
{
    const char *words;

    (void)state;
    start("[5, 15]", "");
    invoice(1, .name = "Capital:Saratoga", .email = "ap@example.com");
    invoice(2, .name = "Capital:Troy", .email = "AP@example.com", .due = day(-2),
            .amount = "20.00");
    invoice(3, .name = "Capital", .email = "ap@example.com", .due = day(-2), .amount = "3.00");
    invoice(4, .name = "Capital:Utica", .email = "utica@example.com", .due = day(-2));
    invoice(5, .name = "Other", .email = "ap@example.com", .due = day(-2));
    load();
    load(); /* links the jobs that came before their parent */
    words = flat(tally_prints(0, "send preview INV-1 --by letter"));
    lacks(words, "INV-2"); /* each has its own street */
    words = email_on(0);
    has(words, "Dear Capital,", "$123.00 is past due for the items below", "INV-2", "INV-3",
        "Saratoga", "Troy");
    lacks(words, "INV-4", "INV-5", "Capital:");
}

static void a_statement_of_several_jobs_has_no_jobs_number(void **state)
{
    const char *words;

    (void)state;
    start("[5, 15]", "");
    tally("reconcile %s --yes --as-of %s",
          write_file("list.csv",
                     "Invoice,Customer,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n"
                     "INV-1,Capital:Saratoga,1 A St,Austin,TX,78701,2070-04-20,2070-05-25,100.00\n"
                     "INV-2,Capital:Troy,1 A St,Austin,TX,78701,2070-04-20,2070-05-31,100.00\n"),
          today());
    same(steps_on(0), "letter reminder");
    words = last_words();
    has(words, "Dear Capital,", "$200.00");
    lacks(words, "Customer Capital:");
}

static void a_credit_is_deducted_from_the_oldest_invoice_only(void **state)
{
    const char *words;

    (void)state;
    start("[5, 15]", "");
    invoice(1, .amount = "1000.00");
    invoice(2, .customer = 1, .amount = "900.00", .due = day(13));
    invoice(3, .customer = 1, .amount = "-120.00");
    invoice(4, .customer = 2, .amount = "100.00", .due = day(6));
    invoice(5, .customer = 2, .amount = "900.00", .due = day(13));
    invoice(6, .customer = 2, .amount = "-120.00");
    load();
    has(email_on(0), "Your credit -$120.00", "$880.00");
    tally("promise INV-1 880.00 %s", day(20));
    tally("hold INV-4");
    morning(7, 11);
    (void)pass(0, "");
    words = flat(text(last_of(where(all_emails(), "to", "ap1")), "text"));
    has(words, "The amount to pay on it is $900.00");
    lacks(words, "credit");
    has(flat(text(only(where(all_emails(), "to", "ap2")), "text")), "Your credit -$20.00");
}

static void a_reminder_names_what_a_dispute_leaves_out(void **state)
{
    (void)state;
    start("[5, 15]", "");
    invoice(1, .amount = "1975.00");
    load();
    tally("dispute INV-1 400.00 --reason goods");
    has(flat(tally_prints(0, "send preview INV-1")), "$1,575.00 is past due",
        "Not included: $400.00 that you dispute");
}

static void the_first_reminder_after_a_dispute_names_its_end(void **state)
{
    (void)state;
    start("[5, 15]", "");
    invoice(1, .due = day(-5));
    load();
    tally("dispute INV-1 --reason goods");
    morning(1, 11);
    tally("dispute resolve INV-1 rejected --told");
    has(email_on(2), "Your dispute was closed on June 3, 2070");
    lacks(email_on(14), "dispute was closed");
}

static void a_total_says_that_it_leaves_out_a_paused_invoice(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start("[5, 15]", "");
    invoice(1);
    invoice(2, .customer = 1);
    invoice(3);
    invoice(4, .customer = 3);
    load();
    tally("promise INV-2 100.00 %s", day(20));
    sent = pass(0, "");
    has(flat(text(find(sent, "to", "ap1"), "text")), "not your whole account");
    lacks(flat(text(find(sent, "to", "ap3"), "text")), "not your whole account");
}

/* After a hold, the follow-up comes between the schedule's two reminders. */
static void a_late_reminder_moves_the_next(void **state)
{
    const char *days = "";

    (void)state;
    sending_start(NULL);
    settings(LETTERS, "nothing");
    tally("policy publish %s",
          write_file("schedule.yaml",
                     "schedule: us-commercial\nversion: 7\ndebts: commercial\n"
                     "minimum_balance: 5.00\nhandoff: none\nremind_before_due: 7\n"
                     "reminders: [7, 28]\ncall: none\ndemand: none\ndemand_deadline: none\n"
                     "follow_up_every: 14\ncharge_off: none\n"));
    invoice(1, .due = day(-3));
    load();
    tally("hold INV-1");
    morning(21, 11);
    tally("hold release INV-1");
    for (int at_day = 21; at_day < 55; at_day++)
        if (steps_on(at_day)[0] != '\0')
            append(days, "%d ", at_day);
    same(days, "22 37 49 ");
}

static void a_plan_has_notices_without_a_portal(void **state)
{
    const char *words;

    (void)state;
    start("[5, 15]", "");
    invoice(1, .amount = "900.00");
    load();
    tally("plan INV-1 --installments 3 --first %s --every week --grace 10", day(3));
    words = email_on(0);
    has(words, "Your next agreed payment on invoice INV-1 is $300.00, due on June 5");
    lacks(words, "not yet seen");
    has(email_on(4), "We have not received your agreed payment");
    has(email_on(8), "due on June 12", "not yet seen $300.00 that was due on June 5");
}

static void a_second_demand_waits_for_the_first_deadline(void **state)
{
    int demands[2];
    int sent = 0;

    (void)state;
    start("[5, 15]", "");
    invoice(1, .due = day(-2));
    invoice(2, .customer = 1, .due = day(-1));
    load();
    for (int at_day = 3; at_day < 60 && sent < 2; at_day++)
        if (strstr(steps_on(at_day), "demand") != NULL)
            demands[sent++] = at_day;
    expect(sent > 0, "no demand went out");
    expect(sent == 1 || demands[1] - demands[0] > 14, "demands on days %d and %d", demands[0],
           demands[1]);
}

static void a_plan_for_two_invoices_ends_once(void **state)
{
    const char *words = "";

    (void)state;
    start("[5, 15]", "");
    invoice(1, .amount = "2000.00");
    invoice(2, .customer = 1, .amount = "1200.00");
    load();
    tally("plan K1 --installments 4 --first %s --every two-weeks", day(1));
    morning(1, 11);
    tally("pay INV-1 1100.00");
    for (int at_day = 14; at_day < 45; at_day++) {
        morning(at_day, 11);
        EACH (email, pass(0, ""))
            append(words, "%s", flat(text(email, "text")));
    }
    words = strstr(words, "and the other invoices in your plan ended on June 17");
    assert_non_null(words);
    has(words, "The balance is $2,100.00");
    lacks(words + 50, "agreed payment", "ended on");
}

static void an_old_invoice_is_asked_for_now(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start("[5, 15]", "");
    invoice(1, .issued = day(-70), .due = day(-40));
    invoice(2);
    load();
    sent = pass(0, "");
    lacks(flat(text(find(sent, "to", "ap1"), "text")), "when you can");
    has(flat(text(find(sent, "to", "ap2"), "text")), "when you can");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_fee_is_named_and_alone_is_never_pressed),
        MEMBER_TEST(a_reminder_announces_the_next_late_fee),
        MEMBER_TEST(thanks_come_first_and_once),
        MEMBER_TEST(thanks_count_credit_as_the_reminder_did),
        MEMBER_TEST(a_fee_from_before_the_debt_came_is_not_announced),
        MEMBER_TEST(a_demand_is_not_sent_once_only_the_fee_is_left),
        MEMBER_TEST(paying_a_demand_ends_its_tone),
        MEMBER_TEST(an_old_invoice_gets_a_reminder_before_its_demand),
        MEMBER_TEST(a_first_reminder_takes_any_channel),
        MEMBER_TEST(a_schedule_without_reminders_begins_with_its_demand),
        MEMBER_TEST(a_demand_that_waited_for_the_mail_is_outdated),
        MEMBER_TEST(a_promise_says_which_invoices_it_leaves_out),
        MEMBER_TEST(no_subject_comes_twice),
        MEMBER_TEST(a_plan_for_two_invoices_ends_once),
        MEMBER_TEST(an_old_invoice_is_asked_for_now),
        MEMBER_TEST(a_reminder_names_what_a_dispute_leaves_out),
        MEMBER_TEST(the_first_reminder_after_a_dispute_names_its_end),
        MEMBER_TEST(a_total_says_that_it_leaves_out_a_paused_invoice),
        MEMBER_TEST(a_late_reminder_moves_the_next),
        MEMBER_TEST(a_plan_has_notices_without_a_portal),
        MEMBER_TEST(a_second_demand_waits_for_the_first_deadline),
        MEMBER_TEST(a_parents_total_has_all_jobs_at_its_address),
        MEMBER_TEST(a_statement_of_several_jobs_has_no_jobs_number),
        MEMBER_TEST(a_credit_is_deducted_from_the_oldest_invoice_only)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
