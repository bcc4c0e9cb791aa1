/* What a member learns from: its ledger, its lists and its past invoices, and nothing else. */
#include "fake_books.h"
#include "placing.h"
#include "receivables.h"

#include "records/past_invoices.h"
#include "workspace/inside.h"

#include <stdlib.h>

#define PAST_HEAD "customer,issued,due,paid,amount\n"
#define OPEN_HEAD "Invoice Number,Customer No,Customer,Date,Due Date,Open Balance,Currency\n"

static void wait_days(int days)
{
    go(days_after(today(), days), 9);
}

/* Rows of "NUMBER CUSTOMER DUE AMOUNT", with the day counted from FIRST_DAY. */
static void open_list(const char *rows)
{
    const char *csv = OPEN_HEAD;

    EACH (row, table(rows, "number customer due amount")) {
        const char *due = days_after(FIRST_DAY, (int)strtol(text(row, "due"), NULL, 10));

        append(csv, "%s,%s,Shop %s,%s,%s,%s.00,%s\n", text(row, "number"), text(row, "customer"),
               text(row, "customer"), days_after(due, -30), due, text(row, "amount"),
               text(row, "number")[0] == 'E' ? "EUR" : "USD");
    }
    reconcile_file(0, csv, 0, "--yes --answer number=#1 --allow-closing");
}

/* One invoice every 20 days, until 60 days ago. */
static const char *past_of(const char *customer, int invoices, int late)
{
    const char *csv = "";

    for (int i = 0; i < invoices; i++) {
        const char *due = days_after(FIRST_DAY, -60 - 20 * i);

        append(csv, "%s,%s,%s,%s,%d.00\n", customer, days_after(due, -30), due,
               days_after(due, late), 500 + i);
    }
    return csv;
}

static const struct tl_json *load(const char *rows)
{
    return tally("learn --history %s", write_file("past.csv", format(PAST_HEAD "%s", rows)));
}

static const char *habits(const char *keys)
{
    tally("learn");
    return sorted(tally("learn habits"), format("customer %s", keys));
}

static int64_t past_invoices(void)
{
    struct tl_records *records;

    expect(tl_workspace_records(member_workspace(), &records, &(struct tl_why){0}) == TL_OK,
           "no records");
    return tl_past_invoices_count(records);
}

static void only_money_that_stays_is_a_payment(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    open_list("A paid 0 100; B void 0 100; C credited 0 100; D returned 0 100; F twice 0 100; "
              "G short 0 100; H part 0 100");
    wait_days(5);
    tally("pay A 100");
    tally("void B");
    tally("credit C 100");
    tally("pay D 100 --ref d");
    tally("pay F 100 --ref f");
    tally("pay G 98");
    tally("pay H 40");
    wait_days(3);
    tally("pay reverse D --ref d --reason bounced");
    tally("pay reverse F --ref f --reason bounced");
    tally("write-off G");
    wait_days(4);
    tally("pay F 100 --ref g");
    wait_days(1);
    same(habits("open paid usual_days"), "credited 0 0 -; paid 0 1 5; part 1 0 -; returned 1 0 -; "
                                         "short 0 1 5; twice 0 1 12; void 0 0 -");
    same(sorted(tally("learn scores"), "number owed_minor"), "D 10000; H 6000");
    same(list(at(tally("learn show"), "forecasts"), "debts open_minor"), "2 16000");
}

static void a_payment_that_only_lists_show_has_the_middle_day(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    open_list("A one 0 100; B two 0 100; C three 0 100; K kept 0 900");
    wait_days(10);
    open_list("A one 0 100; B two 0 100; C three 0 100; K kept 0 900");
    wait_days(8);
    open_list("K kept 0 900");
    wait_days(1);
    same(habits("paid usual_days estimated"), "kept 0 - 0; one 1 14 1; three 1 14 1; two 1 14 1");

    /* The bank explains one, and the next list has another again. */
    tally("pay B 100 --date %s", days_after(FIRST_DAY, 11));
    wait_days(5);
    open_list("C three 0 100; K kept 0 900");
    same(habits("paid usual_days estimated"), "kept 0 - 0; one 1 14 1; three 0 - 0; two 1 11 0");
    same_number(number(tally("learn show"), "estimated"), 1);

    /* The accounting system knows the day. */
    load(format("one,%s,%s,%s,100.00\n", days_after(FIRST_DAY, -30), FIRST_DAY,
                days_after(FIRST_DAY, 17)));
    has(habits("paid usual_days estimated"), "one 1 17 0");
}

static void past_invoices_count_once(void **state)
{
    const char *past = format("%s%s", past_of("C1", 6, 12), past_of("Shop C2", 5, 3));
    const char *issued = days_after(FIRST_DAY, -30);
    const char *twin = format("C1,%s,%s,%s,70.00\n", days_after(FIRST_DAY, -90),
                              days_after(FIRST_DAY, -60), days_after(FIRST_DAY, -48));
    int64_t before;

    (void)state;
    creditor_start(PLAIN_POLICY);
    /* Before the first list, no name is known. */
    same(fields(at(load(past), "loaded"), "read added customers matched"), "11 11 2 0");
    open_list("A C1 0 100; B C2 0 60; K C3 0 900");
    before = leaves();
    same(fields(at(load(past), "loaded"), "read added matched"), "11 0 2");
    same(fields(at(load(format("%s%s", twin, twin)), "loaded"), "read added"), "2 2");
    same_number(leaves(), before);
    same(habits("paid usual_days"), "C1 8 12; C2 5 3; C3 0 -");
    same(fields(only(tally("learn scores --case A")), "expected_on"), days_after(FIRST_DAY, 12));
    has(text(only(tally("learn scores --customer C1")), "reasons"), "12 days late");

    /* The ledger has A, and what was left of B.  An open invoice that it lacks brings no cash. */
    wait_days(12);
    tally("pay A 100");
    wait_days(1);
    load(format("C1,%s,%s,%s,100.00\nC2,%s,%s,,80.00\nC9,%s,%s,,5000.00\n", issued, FIRST_DAY,
                ago(1), issued, FIRST_DAY, issued, FIRST_DAY));
    same(habits("open paid"), "C1 0 9; C2 1 5; C3 1 0");
    same(fields(tally("learn show"), "paid_debts past_invoices forecasts.0.open_minor"),
         "14 14 96000");

    tally("customer link C2 C1");
    has(habits("paid"), " 14");
    same_number(number(tally("learn forget --customer C9"), "loaded.deleted"), 1);
    same_number(number(tally("learn forget"), "loaded.deleted"), 15);
    same_number(number(tally("learn"), "paid_debts"), 1);
}

static void a_file_finds_its_customers_in_any_source(void **state)
{
    const char *past = format("%s%s%s", past_of("C1", 2, 4), past_of("Birch Tools Inc", 3, 6),
                              past_of("C3", 4, 8));

    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("OLD-1 C7 50", 0, "--yes --source old");
    load(past);
    listed("INV-1 C1 100; INV-2 C2 100", 0, "--yes --source east");
    listed("INV-3 C3 100", 0, "--yes");
    same(habits("paid usual_days"), "C1 2 4; C2 3 6; C3 4 8; C7 0 -");
    same(fields(at(load(past), "loaded"), "added matched"), "0 3");
    same_number(number(tally("learn forget --customer C2"), "loaded.deleted"), 3);
}

static void a_bad_file_loads_nothing(void **state)
{
    const char *good = past_of("C1", 2, 5);

    (void)state;
    creditor_start(PLAIN_POLICY);
    EACH (row, table("C1,2070-01-01,2070-02-01,soon,5.00; C1,2070-01-01,2070-02-01,2071-01-01,5.00;"
                     "C1,2071-01-01,2071-02-01,,5.00",
                     "line")) {
        write_file("past.csv", format(PAST_HEAD "%s%s\n", good, text(row, "line")));
        has(text(tally_exits(ANY_EXIT, "learn --history past.csv"), "error.text"), "line 4");
    }
    same_number(past_invoices(), 0);
    has(text(tally_exits(2, "learn --currency EUR"), "error.text"), "needs a file");
    open_list("A C1 0 100; E C1 0 60");
    write_file("past.csv", format(PAST_HEAD "%s", good));
    has(text(tally_exits(2, "learn --history past.csv"), "error.text"), "several currencies");
    tally("learn --history past.csv --currency EUR");
    write_file("past.csv", "Customer No,Invoice Date,Due Date,Date Paid,Total,Currency\n"
                           "C1,2070-01-01,2070-02-01,2070-02-03,5.00,USD\n");
    has(text(tally_exits(ANY_EXIT, "learn --history past.csv --currency EUR"), "error.text"),
        "line 2 is not in EUR");
    same_number(number(tally("learn --history past.csv --currency USD"), "loaded.added"), 1);
    for (const char *const *end =
             (const char *const[]){"Amount EUR", "5.00", "Total (€)", "5.00", "Amount in Euros",
                                   "5.00", "Amount", "5.00 EUR", NULL};
         *end != NULL; end += 2) {
        write_file("past.csv",
                   format("Customer,Issued,Due,Paid,%s\nC1,2070-01-01,2070-02-01,2070-02-03,%s\n",
                          end[0], end[1]));
        has(text(tally_exits(ANY_EXIT, "learn --history past.csv --currency USD"), "error.text"),
            "line 2 is not in USD");
    }
    tally("learn --history past.csv --currency EUR");
    write_file("past.csv", "Customer,Issued,Due,Paid,Amount "
                           "EUR,Currency\nC1,2070-01-01,2070-02-01,2070-02-03,5.00,USD\n");
    has(text(tally_exits(ANY_EXIT, "learn --history past.csv --currency USD"), "error.text"),
        "different currencies");
}

static void an_erasure_reaches_past_invoices(void **state)
{
    const char *past =
        format("%s%s%s", past_of("C1", 3, 1), past_of("Shop C2", 4, 1), past_of("C3", 5, 1));

    (void)state;
    creditor_start(ERASABLE_POLICY);
    open_list("A C1 0 100; B C2 0 60; K C3 0 900");
    load(past);
    tally("pay A 100");
    tally("pay B 60");
    tally("erasure request A --ground consent");
    tally("erasure request B --ground consent");
    await("copies", "erasure attest --all --json");
    same(list(tally("learn habits"), "customer"), "C3");
    same(list(tally("learn scores"), "number"), "K");
    same_number(past_invoices(), 5);
    same(fields(at(load(past), "loaded"), "added erased"), "0 7");
}

static void forecasts_are_kept_beside_what_happened(void **state)
{
    const struct tl_json *weeks;

    (void)state;
    creditor_start(PLAIN_POLICY);
    open_list("A C1 0 100; B C1 7 200; E C2 0 60");
    tally("learn --currency USD --history %s",
          write_file("past.csv", format(PAST_HEAD "%s", past_of("C1", 12, 3))));
    weeks = tally("report forecast");
    same_number(count(weeks), 26);
    expect(sum(where(weeks, "currency", "USD"), "expected_minor") <= 30000, "more than is owed");
    expect(sum(where(weeks, "currency", "EUR"), "expected_minor") <= 6000, "more than is owed");
    expect(sum(where(weeks, "currency", "USD"), "expected_minor") > 20000, "too little");

    wait_days(3);
    tally("pay A 100");
    open_list("B C1 7 200; E C2 0 60; N C3 9 900");
    tally("pay N 50");
    wait_days(7);
    tally("pay B 80");
    same(text(tally("report forecast"), "0.made_on"), today()); /* without a refresh */
    same(fields(tally("learn show"), "predicted_on"), FIRST_DAY);
    wait_days(5);
    same(sorted(at(tally("learn --if-due"), "past"),
                "currency received_minor weeks received_so_far_minor"),
         "EUR 0 2 0; USD 10000 2 18000");
    same(list(tally("report forecast --until %s", FIRST_DAY), "expected_minor"),
         list(weeks, "expected_minor"));

    wait_days(6);
    tally("learn --if-due");
    same_number(count(tally("learn models")), 2);
    wait_days(3 * 365);
    tally("learn --if-due");
    tally("learn");
    has(list(tally("learn models"), "trained_on"), days_after(FIRST_DAY, 15));
    wait_days(7);
    tally("learn --if-due");
    lacks(list(tally("learn models"), "trained_on"), FIRST_DAY);
}

/* A is listed as paid before the forecast, and the bank confirms it later.  B is paid just before
 * it.  A list shows INV-77's payment and then its return, before the bank does.  Only D counts. */
static void a_forecast_gets_only_the_money_that_it_covered(void **state)
{
    const char *made_on = days_after(FIRST_DAY, 6);

    (void)state;
    creditor_start(PLAIN_POLICY);
    open_list("A C1 0 100; B C2 0 200; INV-77 C3 0 400; D C4 0 800; E1 C5 0 9; F C6 0 1600");
    wait_days(2);
    open_list("B C2 0 200; INV-77 C3 0 400; D C4 0 800; E1 C5 0 9; F C6 0 1600");
    wait_days(4);
    open_list("B C2 0 200; INV-77 C3 0 400; D C4 0 800; E1 C5 0 9");
    tally("pay B 200 --not-in-list");
    same(list(where(at(tally("learn"), "forecasts"), "currency", "USD"), "debts open_minor"),
         "2 120000");
    wait_days(1);
    tally("pay A 100 --date %s --in-list", days_after(FIRST_DAY, 2));
    open_list("D C4 0 800; E1 C5 0 9");
    wait_days(2);
    open_list("INV-77 C3 0 400; D C4 0 800; E1 C5 0 9");
    tally("pay D 800 --not-in-list");
    wait_days(1);
    tally("bank %s --currency USD",
          write_file("bank.csv", format("Date,Description,Amount\n"
                                        "%s,ACH Shop C3 INV-77,400.00\n"
                                        "%s,RETURNED ITEM NSF Shop C3 INV-77,-400.00\n",
                                        ago(3), ago(1))));
    same_number(count(tally("bank inbox")), 0);
    wait_days(3);
    tally("learn");
    same_number(number(tally("report forecast --until %s", made_on), "0.received_minor"), 80000);
}

/* All on the forecast's day, A's payment is returned before it, and B's and C's after it. */
static void a_forecast_does_not_cover_what_seemed_paid(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    open_list("A C1 0 100; B C2 0 200; C C3 0 400");
    tally("pay A 100 --ref a --not-in-list");
    tally("pay B 200 --ref b --not-in-list");
    tally("pay C 390 --ref c --not-in-list");
    wait_days(2);
    tally("pay reverse A --ref a --reason bounced");
    same(list(at(tally("learn"), "forecasts"), "debts open_minor"), "2 11000");
    tally("pay reverse B --ref b --reason bounced");
    tally("pay reverse C --ref c --reason bounced");
    wait_days(3);
    tally("pay A 100 --ref d");
    tally("pay B 200 --ref e");
    tally("pay C 400 --ref f");
    wait_days(5);
    same(list(at(tally("learn"), "past"), "received_minor"), "11000");
}

static void what_a_vendor_excludes_never_trains(void **state)
{
    struct fake_record *customer;
    struct fake_record *invoice;

    (void)state;
    creditor_start(PLAIN_POLICY);
    books_connect();
    customer = books_customer("Alder");
    invoice = books_invoice(customer, "INV-1", 10000);
    books_invoice(customer, "INV-2", 20000);
    tally("connect poll books");
    wait_days(3);
    books_pay(invoice, 10000, 1);
    tally("connect poll books");
    wait_days(1);
    same(fields(tally("learn"), "paid_debts excluded"), "0 2");
    same(list(tally("learn scores"), "number"), "INV-2");
    has(text(tally_exits(ANY_EXIT, "learn --connection books"), "error.text"), "forbid");
    tally("connect remove books");
    same(fields(tally("learn"), "paid_debts excluded"), "0 2");
}

static void an_agency_observes_a_debt_until_its_recall(void **state)
{
    const char *id[3];

    (void)state;
    placing_start(TL_TEST_EXAMPLES "/policies/us-commercial.yaml");
    for (int i = 0; i < 3; i++) {
        id[i] = open_debt(i + 1, "us-commercial", "US-TX", today());
        tally("placement offer %s agency", id[i]);
    }
    close_through(days_after(today(), 2));
    same_number(count(at(agency("learn"), "forecasts")), 1);
    same_number(count(agency("learn scores")), 3);
    tally("pay %s 2000", id[0]);
    tally("placement recall %s", id[1]);
    close_through(days_after(today(), 20));
    tally("pay %s 2000", id[1]);
    wait_days(1);
    same_number(number(agency("learn"), "paid_debts"), 1);
    same(list(agency("learn scores"), "case"), id[2]);
    same_number(number(tally("learn"), "paid_debts"), 2);
}

/* ---- fairness ---- */

#define PEOPLE 24

/* The same money, with other people, numbers, places, kinds of debt, holds and disputes. */
static const char *scores_of(bool other)
{
    const char *csv = "Number,Customer No,Customer,Email,Phone,Street,City,State,ZIP,Language,Date,"
                      "Due Date,Open Balance\n";
    const char *past = "";
    const char *prefix = other ? "ZZ" : "A";
    const struct tl_json *learned;

    creditor_start(PLAIN_POLICY);
    for (int i = 0; i < PEOPLE; i++) {
        const int n = other ? 900 - 7 * i : i + 1;

        append(csv, "%s%d,K%d,%s %d,p%d@example.com,512-555-01%02d,%d %s,%s,%s,%s,%d.00\n", prefix,
               i, n, other ? "Maria Garcia" : "Oak Works", n, n, n % 100, n,
               other ? "Calle Sol,Fresno,CA,93701" : "Elm St,Austin,TX,78701", other ? "es" : "en",
               ago(35 - i), ago(5 - i), 100 + 40 * (i % 7));
        for (int k = 0; k < 24; k++) {
            const int due = 30 + 14 * k + i % 5;
            const int paid = due - i % 4 * 6 - (i * 7 + k * k) % 5;

            /* Each customer pays on Fridays, which only the model can learn. */
            append(past, "K%d,%s,%s,%s,%d.00\n", n, ago(due + 30), ago(due),
                   ago(paid - (paid + 4) % 7), 100 + k);
        }
    }
    reconcile_file(0, csv, 0, other ? "--yes --class consumer" : "--yes");
    tally("pay %s1 140", prefix);
    tally("pay %s2 30", prefix);
    tally("promise %s3 220 %s", prefix, days_after(today(), 9));
    if (other) {
        tally("dispute ZZ4 --reason amount");
        tally("complaint ZZ5");
        tally("hold ZZ6 --kind hardship");
        tally("hold ZZ7 --kind scra");
        tally("hold ZZ8 --kind bankruptcy_stay");
    }
    wait_days(2);
    learned = load(past);
    has(list(at(learned, "methods"), "method"), "model");
    return format("%s\n%s\n%s", text(learned, "model"),
                  list(tally("report forecast"), "expected_minor low_minor high_minor"),
                  sorted(tally("learn scores"),
                         "owed_minor expected_on earliest_on latest_on risk_bp unpaid_bp reasons"));
}

static void personal_data_changes_no_score(void **state)
{
    char *first = strdup(scores_of(false));
    const char *second;

    member_teardown(state);
    second = scores_of(true);
    same(second, format("%s", first));
    free(first);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(only_money_that_stays_is_a_payment),
        MEMBER_TEST(a_payment_that_only_lists_show_has_the_middle_day),
        MEMBER_TEST(past_invoices_count_once),
        MEMBER_TEST(a_file_finds_its_customers_in_any_source),
        MEMBER_TEST(a_bad_file_loads_nothing),
        MEMBER_TEST(an_erasure_reaches_past_invoices),
        MEMBER_TEST(forecasts_are_kept_beside_what_happened),
        MEMBER_TEST(a_forecast_gets_only_the_money_that_it_covered),
        MEMBER_TEST(a_forecast_does_not_cover_what_seemed_paid),
        MEMBER_TEST(what_a_vendor_excludes_never_trains),
        MEMBER_TEST(an_agency_observes_a_debt_until_its_recall),
        MEMBER_TEST(personal_data_changes_no_score),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
