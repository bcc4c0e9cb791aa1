/* Each act relies on the bound that is safe for it, and the office asks where nothing is certain.
 */
#include "debiting.h"
#include "listing.h"
#include "receivables.h"
#include "sending.h"

#define OTHER "X1 Other 5 300"

static void start(void)
{
    sending_start(NULL);
    settings("max_age: {list: 0, bank: 0}\n", "nothing");
}

static void list_on(int day, const char *rows)
{
    morning(day, 11);
    books_list(format(OTHER "%s%s", rows[0] != '\0' ? "; " : "", rows), "");
}

static void pay_on(int day, const char *payment)
{
    morning(day, 11);
    tally("pay %s --not-in-list", payment);
}

static const char *reminded(void)
{
    return sorted(pass(ANY_EXIT, ""), "to");
}

static const char *questions(void)
{
    return sorted(tally("questions"), "number kind amount_minor balance_minor books_minor");
}

static const char *asked_on_today(void)
{
    return list(where(tally("work tasks"), "what", "books_question"), "page");
}

/* ---- questions ---- */

static void a_payment_that_the_books_lack_ends_in_a_question(void **state)
{
    const char *both = "INV-1 Alder 900 -9; INV-2 Birch 800 -9";

    (void)state;
    start();
    list_on(0, both);
    morning(1, 11);
    bank("0 900 ACH CREDIT ALDER INV-1; 0 800 ACH CREDIT BIRCH INV-2");
    list_on(7, both);
    same(questions(), "");
    list_on(14, both);
    same(reminded(), "");
    same(questions(), "INV-1 payment 90000 0 90000; INV-2 payment 80000 0 80000");
    same(asked_on_today(), "/questions; /questions");

    tally("answer INV-1 no");
    tally("answer INV-2 yes --kind payment");
    same(balances(), "INV-2 800; X1 5");
    list_on(21, both);
    same(questions(), "");
    same(reminded(), "B");
    tally_exits(3, "answer X1 yes");
}

static void a_settlement_whose_check_only_the_books_take_back_is_asked_about(void **state)
{
    (void)state;
    start();
    list_on(0, "A1 Alder 2000 -9");
    tally("settle A1 1300.00 %s", days_after(FIRST_DAY, 8));
    pay_on(1, "A1 1300 --ref check-1");
    list_on(3, "");
    assert_false(tl_json_get_bool(debtor_sees("A1"), "being_checked"));
    list_on(10, "A1 Alder 2000 -9");
    same(list(tally("questions"), "number kind books_minor"), "A1 ended 200000");
    same(asked_on_today(), "/questions");
    assert_true(tl_json_get_bool(debtor_sees("A1"), "being_checked"));

    tally_exits(ANY_EXIT, "answer A1 no");
    has(output(), "reverse the payment");
    tally("pay reverse A1 --ref check-1 --reason bounced --date %s", ago(2));
    list_on(17, "A1 Alder 2000 -9");
    same(questions(), "");
    same(balances(), "A1 2000; X1 5");
    same(text(debtor_sees("A1"), "state"), "open");
}

static void a_habit_is_asked_once_and_a_recovery_is_no_credit(void **state)
{
    (void)state;
    start();
    list_on(0, "A1 Alder 900 -9; B1 Birch 900 -9");
    tally("write-off A1");
    tally("write-off B1");
    list_on(2, "");
    list_on(4, "P1 Alder -400 3");
    assert_null(tl_json_get(debtor_sees(credit_of("Alder")), "refundable_minor"));
    tally("pay A1 400 --date %s --in-list", ago(1));
    same(balances(), "X1 5");
    same(list(tally("questions"), "number kind habit"), "A1 income true");
    tally("answer A1 no");

    pay_on(6, "B1 300");
    list_on(8, "P1 Alder -400 3; P2 Birch -300 6");
    same(questions(), "");
    same(balances(), "X1 5");
    same_number(collected(), 70000);
}

static void an_unapplied_payment_that_equals_a_write_off_is_asked_about(void **state)
{
    const char *both = "P1 Alder -900 3; P2 Birch -800 3";

    (void)state;
    start();
    list_on(0, "A1 Alder 900 -9; B1 Birch 800 -9");
    tally("write-off A1");
    tally("write-off B1");
    list_on(2, "");
    list_on(4, both);
    same(questions(), "A1 recovery 90000 0 0; B1 recovery 80000 0 0");
    tally("answer A1 yes");
    tally("answer B1 no");
    same_number(collected(), 90000);
    tally("answer A1 no --kind income");
    list_on(20, both);
    same(questions(), "");
    same(sorted(tally("report aging --by invoice"), "net_minor"), "-79500; -80000; 500");
}

/* ---- reminders ---- */

/* Either the list has the check, or it has a credit memo and the check is still to be booked. */
static void an_invoice_that_may_be_paid_waits_until_the_window_ends(void **state)
{
    const char *lower = "A1 Alder 100 -3; B1 Birch 100 -3";
    const struct tl_json *balance;

    (void)state;
    start();
    list_on(0, "A1 Alder 200 -3; B1 Birch 200 -3");
    pay_on(1, "A1 100");
    pay_on(1, "B1 100");
    list_on(4, lower);
    balance = only(at(tally("customer show Alder"), "balances"));
    same(fields(balance, "least_minor net_minor most_minor pending_minor"), "0 10000 10000 10000");
    same_number(sum(tally("report aging"), "pending_minor"), 20000);
    same(reminded(), "");
    same(questions(), "");

    tally("answer B1 yes");
    same(reminded(), "B");
    list_on(8, lower);
    same(reminded(), "A");
    none(tally("automation"));
}

static void a_doubt_of_two_weeks_becomes_a_question(void **state)
{
    (void)state;
    start();
    list_on(0, "A1 Alder 1000 10");
    for (int week = 0; week < 3; week++) {
        same(questions(), "");
        pay_on(week * 7 + 1, format("A1 %d", 100 + week));
        list_on(week * 7 + 3, format("A1 Alder %d 10", 900 - 100 * week - week * (week + 1) / 2));
    }
    same(questions(), "A1 payment 10200 69700 69700");
    same(asked_on_today(), "/questions");
    tally("answer A1 yes");
    same(questions(), "");
    morning(18, 11); /* the day before is a holiday */
    same(reminded(), "A");
}

/* Alder always has a payment whose window is open.  Birch has the same invoice and never pays. */
static void a_steady_payers_forgotten_invoice_is_reminded_on_its_day(void **state)
{
    const char *forgotten = "A0 Alder 300 12; B0 Birch 300 12";
    const char *first = "";

    (void)state;
    start();
    for (int day = 0; day < 21 && first[0] == '\0'; day++) {
        morning(day, 11);
        if (day % 7 == 0)
            list_on(day, format("%s; A%d Alder 300 %d", forgotten, day / 7 + 1, day + 30));
        if (day % 7 == 3)
            pay_on(day, format("A%d 300", day / 7 + 1));
        first = day > 12 ? reminded() : "";
    }
    same(first, "A; B");
    same(questions(), "");
}

/* ---- money that is taken or given back ---- */

/* A's list fell by another amount than its check, so that may be a credit memo. */
static void a_debit_takes_no_more_than_is_surely_owed(void **state)
{
    (void)state;
    debiting_start(NULL);
    reconcile(0, format("%s%s", invoices("A1 400", "Alder"), invoices("B1 400", "Birch")), 0,
              "--yes --class commercial --policy plain --currency USD --jurisdiction US-XX");
    EACH (row, table("A1; B1", "name")) {
        plan(text(row, "name"), 2, "06-05", "--every week");
        authorize(text(row, "name"), "");
    }
    on("06-03");
    tally("pay A1 200 --not-in-list");
    tally("pay B1 200 --not-in-list");
    on("06-06");
    reconcile(0, format("%s%s", invoices("A1 210", "Alder"), invoices("B1 200", "Birch")), 0,
              "--yes");
    collect("06-11", "B1 20000");
    has(why_waiting("A1"), "less may be owed");
}

static void a_paid_invoice_that_is_billed_again_brings_no_offer_of_a_refund(void **state)
{
    (void)state;
    start();
    list_on(0, "A1 Alder 6069 20");
    pay_on(1, "A1 6069");
    list_on(3, "");
    EACH (row, table("10 0; 17 1; 24 1", "day rebilled")) {
        list_on((int)number(row, "day"), number(row, "rebilled") != 0
                                             ? "P1 Alder -6069 1; A2 Alder 6119 50"
                                             : "P1 Alder -6069 1");
        EACH (debt, tally("query")) {
            assert_null(tl_json_get(debtor_sees(text(debt, "number")), "refundable_minor"));
        }
        none(tally("overpaid"));
    }
    same(sorted(tally("customer list --all"), "customer net_minor"), "Alder 5000; Other 500");
}

static void only_credit_that_no_other_invoice_needs_is_offered_back(void **state)
{
    (void)state;
    start();
    list_on(0, "A1 Alder 100 20; A2 Alder 30 20");
    pay_on(1, "A1 150");
    same_number(number(debtor_sees("A1"), "refundable_minor"), 2000);
    same(list(tally("overpaid"), "number overpaid_minor other_debts_minor"), "A1 5000 3000");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_payment_that_the_books_lack_ends_in_a_question),
        MEMBER_TEST(a_settlement_whose_check_only_the_books_take_back_is_asked_about),
        MEMBER_TEST(an_unapplied_payment_that_equals_a_write_off_is_asked_about),
        MEMBER_TEST(a_habit_is_asked_once_and_a_recovery_is_no_credit),
        MEMBER_TEST(an_invoice_that_may_be_paid_waits_until_the_window_ends),
        MEMBER_TEST(a_doubt_of_two_weeks_becomes_a_question),
        MEMBER_TEST(a_steady_payers_forgotten_invoice_is_reminded_on_its_day),
        MEMBER_TEST(a_debit_takes_no_more_than_is_surely_owed),
        MEMBER_TEST(a_paid_invoice_that_is_billed_again_brings_no_offer_of_a_refund),
        MEMBER_TEST(only_credit_that_no_other_invoice_needs_is_offered_back)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
