/* A write-off or a forgiven amount is a loss once, whoever tells it, and later money recovers it.
 */
#include "receivables.h"

/* Rows of "NUMBER CUSTOMER OPEN WRITTEN_OFF STATUS", each for an invoice of 100.00. */
static const struct tl_json *books(const char *rows, int days_ago)
{
    const char *csv = "Number,Customer,Date,Due Date,Amount,Open Balance,Write-off Amount,Status\n";

    EACH (row, table(rows, "number customer open written status"))
        append(csv, "%s,%s Supply,2070-01-15,2070-02-15,100.00,%s.00,%s.00,%s\n",
               text(row, "number"), text(row, "customer"), text(row, "open"), text(row, "written"),
               text(row, "status"));
    return reconcile_file(0, csv, days_ago, "--yes --allow-closing");
}

static int64_t account(const char *name)
{
    int64_t balance = 0;

    EACH (row, tally("totals"))
        if (strcmp(text(row, "account"), name) == 0)
            balance += number(row, "debit_minor") - number(row, "credit_minor");
    return balance / 100;
}

static void stands(int64_t loss, int64_t recovery, int64_t unexplained)
{
    same_number(account("loss"), loss);
    same_number(-account("recovery"), recovery);
    same_number(sum(tally("report collected"), "unexplained_decrease_minor"), unexplained * 100);
}

/* How many invoices Today reminds staff to book. */
static int64_t to_book(void)
{
    return (int64_t)count(where(tally("work tasks"), "what", "unbooked"));
}

static void a_list_writes_off(void **state)
{
    const char *later = "INV-1001 Alder 0 0 written off; INV-1002 Birch 70 30 open; "
                        "INV-1003 Cedar 0 5 paid; INV-1004 Dogwood 60 0 partly written off";

    (void)state;
    creditor_start(PLAIN_POLICY);
    books("INV-1001 Alder 100 0 open; INV-1002 Birch 100 0 open; INV-1003 Cedar 100 0 open; "
          "INV-1004 Dogwood 100 0 open",
          60);
    books(later, 50);
    stands(175, 0, 95);
    same(changes(books(later, 45)), "");
    same(balances(), "INV-1002 70; INV-1004 60");

    tally("write-off INV-1001");
    tally_exits(ANY_EXIT, "write-off INV-1002 30");
    has(output(), "already written off");
    stands(175, 0, 95);

    bank("3 40 ALDER SUPPLY INV-1001; 2 60 ALDER SUPPLY");
    stands(175, 100, 95);
    same_number(collected(), 10000);
    tally("pay reverse INV-1001 40 --reason bounced");
    stands(175, 60, 95);
    tally("pay 'Alder Supply' 45");
    stands(175, 100, 95);
    same(balances(), "INV-1001 -5; INV-1002 70; INV-1004 60");
}

static void lists_explain_reopen_and_are_undone(void **state)
{
    int64_t run;

    (void)state;
    creditor_start(PLAIN_POLICY);
    books("A1 Alder 100 0 open; B1 Birch 100 0 open; C1 Cedar 80 20 open", 60);
    stands(20, 0, 0);
    books("C1 Cedar 80 20 open", 50);
    stands(20, 0, 200);
    tally("write-off B1");
    run =
        number(books("A1 Alder 0 0 written off; B1 Birch 0 0 written off; C1 Cedar 80 20 open", 40),
               "run");
    stands(220, 0, 0);
    tally("import undo %d --yes", (int)run);
    stands(120, 0, 100);
    books("B1 Birch 100 0 open; C1 Cedar 80 20 open", 30);
    stands(20, 0, 100);
    same(balances(), "B1 100; C1 80");
    same_number(sum(tally("report collected"), "unexplained_increase_minor"), 0);
}

static void a_loss_stands_until_it_is_booked(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("A1 C1 100; A2 C1 100; B1 C2 100; D1 C3 100", 60, "--yes");
    tally("write-off A1 --date %s", ago(55));
    has(said(), "accounting system");
    tally("pay B1 95 --date %s", ago(55));
    tally("credit B1 5 --date %s", ago(54));
    has(said(), "accounting system");
    tally("credit D1 10 --date %s", ago(54));

    /* A2 was paid, which is not A1's write-off.  The books have D1's credit as a row. */
    listed("A1 C1 100; B1 C2 5; D1 C3 100; CM-1 C3 -10", 52, "--yes");
    listed("A1 C1 100; B1 C2 5; D1 C3 100; CM-1 C3 -10", 30, "--yes");
    has(said(), "5.00 USD on 'B1'");
    same_number(net("A1") + net("B1"), 0);
    same_number(net("D1"), 10000);
    same_number(to_book(), 2);

    listed("A1 C1 100; D1 C3 100; CM-1 C3 -10", 20, "--yes");
    same_number(to_book(), 1);
    same_number(account("loss"), 115);
    tally("write-off undo A1");
    same_number(net("A1"), 10000);
    same_number(account("loss"), 15);
    same_number(to_book(), 0);
}

/* The books know nothing of the ledger's interest, and still nothing may be left to ask for. */
static void interest_goes_with_the_invoice(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books("A1 Alder 100 0 open; B1 Birch 100 0 open", 60);
    for (const char *id = "AB"; *id != '\0'; id++)
        tally("submit AGREEMENT_AMEND --case %c1 --set rate_bp=1200 --set from_on=%s --date %s",
              *id, ago(60), ago(60));
    tally("day close --until %s", ago(1));
    tally("write-off B1");
    reconcile_file(0,
                   "Number,Customer,Date,Due Date,Open Balance,Status\n"
                   "A1,Alder Supply,2070-01-15,2070-02-15,0.00,Bad debt\n"
                   "B1,Birch Supply,2070-01-15,2070-02-15,100.00,Open\n",
                   5, "--yes --allow-closing --allow-protected");
    same(balances(), "");
    assert_true(number(case_of("A1"), "written_off_minor") > 10000);
    stands(203, 0, 0);
    same_number(to_book(), 1);
}

static void a_payment_for_a_disputed_invoice_recovers_nothing(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books("A1 Alder 100 0 open; A2 Alder 100 0 open", 60);
    tally("write-off A1");
    tally("dispute A2");
    tally("pay 'Alder Supply' 60.00 --ref CHK-1");
    stands(100, 0, 0);
    tally("dispute resolve A2 rejected");
    tally("pay 'Alder Supply' 130.00 --ref CHK-2");
    stands(100, 30, 0);
}

static void a_receipt_for_a_written_off_invoice_is_called_a_recovery(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books("INV-1001 Alder 100 0 open; INV-11001 Birch 50 0 open; X-7 Birch 5 0 open; Y-7 Birch 5 0 "
          "open",
          60);
    tally("write-off INV-1001 --date %s", ago(5));
    tally("write-off INV-11001");
    bank("3 130 DEPOSIT; 3 20 COUNTER");
    has(text(tally_exits(2, "bank assign %s 7", waiting_entry("DEPOSIT")), "error.text"),
        "'X-7' or 'Y-7'");
    (void)tally_prints(0, "bank assign %s 1001", waiting_entry("DEPOSIT"));
    has(said(), "100.00 USD counts as a recovery, and the rest becomes");
    lacks(said(), "is closed");
    stands(150, 100, 0);
    (void)tally_prints(0, "bank assign %s inv-11001", waiting_entry("COUNTER"));
    has(said(), "20.00 USD comes off the loss");
    stands(130, 100, 0);
}

static void credits_and_refunds_are_undone(void **state)
{
    const char *before;

    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("A1 C1 100; A2 C1 200", 60, "--yes");
    before = balances();
    tally("credit A1 30 --reason goodwill --ref one");
    tally("credit C1 75 --reason returned_goods --ref CM-17");
    tally("credit undo C1 --credit one");
    tally("credit undo C1");
    same(balances(), before);
    stands(0, 0, 0);
    has(text(tally_exits(6, "credit undo C1"), "error.text"), "no credit to undo");
    tally("credit C1 57 --reason returned_goods --ref CM-17");
    same(balances(), "A1 100; A2 200; CM-17 -57");
    tally("customer apply C1");
    has(text(tally_exits(6, "credit undo CM-17"), "error.text"), "applied or refunded");

    tally("pay A1 53 --date %s", ago(9));
    tally("pay A2 220 --date %s", ago(5));
    has(text(tally_exits(2, "customer refund C1 --date %s", ago(6)), "error.text"), ago(5));
    tally("customer refund C1 --date %s", ago(5));
    same(balances(), "");
    same(sorted(at(tally("customer refund-undo A1"), "entries"), "number amount_minor"),
         "A1 1000; A2 2000");
    same(balances(), "A1 -10; A2 -20");
    same_number(sum(tally("report collected"), "refunded_minor"), 0);

    tally("customer refund A2 --date %s", ago(2));
    bank("1 -20 REFUND ALDER CAFE A2");
    has(text(tally_exits(6, "customer refund-undo A2"), "error.text"),
        "a bank file has this refund");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_list_writes_off),
        MEMBER_TEST(lists_explain_reopen_and_are_undone),
        MEMBER_TEST(a_loss_stands_until_it_is_booked),
        MEMBER_TEST(interest_goes_with_the_invoice),
        MEMBER_TEST(a_payment_for_a_disputed_invoice_recovers_nothing),
        MEMBER_TEST(a_receipt_for_a_written_off_invoice_is_called_a_recovery),
        MEMBER_TEST(credits_and_refunds_are_undone)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
