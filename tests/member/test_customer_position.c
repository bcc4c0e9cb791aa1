/* Whatever asks for money, takes it, offers it back or expects it agrees on a customer's credit. */
#include "carding.h"
#include "debiting.h"
#include "fake_books.h"
#include "listing.h"
#include "receivables.h"
#include "sending.h"

#include "workspace/inside.h"

#define FEES                                                                                       \
    "schedule: us-commercial\nversion: 7\ndebts: commercial\nminimum_balance: 5.00\n"              \
    "handoff: none\nremind_before_due: none\nreminders: [5]\ncall: none\ndemand: 18\n"             \
    "demand_deadline: 14\nfollow_up_every: 14\ncharge_off: none\n"                                 \
    "late_fee: {amount: 30.00, grace: 10}\n"

static const char *covered(const char *customer)
{
    const char *all = "";

    EACH (row, at(tally("customer show '%s'", customer), "invoices"))
        if (tl_json_get(row, "covered_minor") != NULL)
            append(all, "%s%s %s", all[0] != '\0' ? "; " : "", text(row, "number"),
                   dollars(number(row, "covered_minor")));
    return all;
}

static void all_readers_count_the_same_credit(void **state)
{
    const struct tl_json *sent;

    (void)state;
    sending_start(NULL);
    books_list("A1 Alder 400 -9; A2 Alder 700 -8; A3 Alder 500 -8 CAD; M1 Alder -600 -3; "
               "M2 Alder -200 -3 CAD; B1 Birch 900 -8; P1 Birch -2000 -1; "
               "C1 Cedar:North 100 -9; C2 Cedar:South 100 -8; M3 Cedar:South -130 -3; "
               "D1 Dogwood 100 -9; D2 Dogwood 100 -8; M4 Dogwood -60 -3",
               "");
    tally("dispute D1 --reason goods");
    same(covered("Alder"), "A3 200; A1 400; A2 200");
    same(covered("Cedar:North"), "C1 100");
    same(covered("Cedar:South"), "C2 30");
    same(covered("Dogwood"), "D2 60");
    same_number(number(debtor_sees("A2"), "covered_minor"), 20000);

    morning(1, 11);
    sent = pass(0, "");
    same(sorted(sent, "to"), "A; C; D");
    has(flat(find(sent, "to", "A")), "-600.00 USD and -200.00 CAD", "500.00 USD and 300.00 CAD");
    has(flat(find(sent, "to", "C")), "Your credit -$130.00", "$70.00");

    tally("learn");
    same(sorted(tally("learn scores"), "number owed_minor"),
         "A2 50000; A3 30000; C2 7000; D1 10000; D2 4000");
    assert_in_range(sum(where(tally("report forecast"), "currency", "USD"), "expected_minor"), 1,
                    71000);

    tally("pay A2 700 --not-in-list");
    tally("pay D2 30 --not-in-list");
    same(sorted(tally("learn scores"), "number owed_minor"),
         "A3 30000; C2 7000; D1 10000; D2 1000");
    assert_in_range(sum(where(tally("report forecast"), "currency", "USD"), "expected_minor"), 1,
                    18000);
    same(list(where(at(tally("learn show"), "forecasts"), "currency", "USD"), "open_minor"),
         "18000");
    assert_in_range(sum(where(tally("report forecast --until %s", today()), "currency", "USD"),
                        "expected_minor"),
                    18001, 71000);
}

static void start_with_fees(void)
{
    sending_start(NULL);
    settings("max_age: {list: 0}\nletters: {folder: letters, format: csv, mailed: at-once}\n",
             "nothing");
    tally("policy publish %s", write_file("schedule.yaml", FEES));
}

/* What every report says of a customer, without its name, and with its fees taken out. */
static const char *figures_of(const char *customer, int64_t fees_minor)
{
    const struct tl_json *listed = find(tally("customer list"), "customer", customer);
    const struct tl_json *aged = find(tally("report aging --by customer"), "customer", customer);
    const struct tl_json *shown = only(at(tally("customer show %s", customer), "balances"));
    const char *all = "";

    EACH (row, table("net_minor; net_owed_minor; past_due_minor", "key"))
        append(all, "%" PRId64 " %" PRId64 " ", number(listed, text(row, "key")) - fees_minor,
               number(shown, text(row, "key")) - fees_minor);
    append(all, "%s %" PRId64,
           fields(listed, "credit_left_minor disputed_minor not_due_minor days_past_due"),
           number(aged, "net_minor") - fees_minor);
    TL_EACH_MEMBER (column, aged)
        if (fees_minor == 0 && strstr(column.key, "_minor") != NULL)
            append(all, " %s", text(column.value, ""));
    return all;
}

/* Alder has one invoice, and Birch the same amount in three. */
static void splitting_an_invoice_changes_no_figure_but_its_fees(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start_with_fees();
    books_list("A1 Alder 900 -3; M1 Alder -50 -3; "
               "B1 Birch 100 -3; B2 Birch 299.99 -3; B3 Birch 500.01 -3; M2 Birch -50 -3",
               "");
    same(figures_of("Alder", 0), figures_of("Birch", 0));
    tally("pay Alder 120 --ref CHK-1 --not-in-list");
    tally("pay Birch 120 --ref CHK-2 --not-in-list");
    tally("pay Alder 10 --ref CHK-3 --not-in-list");
    tally("pay Birch 10 --ref CHK-4 --not-in-list");
    same(figures_of("Alder", 0), figures_of("Birch", 0));
    same(list(tally("report collected"), "payments collected_minor"), "4 26000");
    tally("pay reverse Alder --ref CHK-1 --reason error");
    tally("pay reverse Birch --ref CHK-2 --reason error");
    same(list(tally("report collected"), "payments collected_minor"), "2 2000");

    morning(3, 11);
    sent = pass(0, "");
    same(sorted(sent, "to"), "A; B");
    EACH (email, sent)
        has(flat(email), "$840.00");
    same(figures_of("Alder", 0), figures_of("Birch", 0));
    same(list(tally("report call-first"), "past_due_minor"), "84000; 84000");

    morning(14, 11);
    books_list("A1 Alder 890 -3; M1 Alder -50 -3; "
               "B1 Birch 100 -3; B2 Birch 289.99 -3; B3 Birch 500.01 -3; M2 Birch -50 -3",
               "");
    morning(15, 11);
    has(balances(), "A1 920; B1 130; B2 319.99; B3 530.01");
    same(figures_of("Alder", 3000), figures_of("Birch", 9000));
    tally("dispute A1 80 --reason amount");
    tally("dispute B3 80 --reason amount");
    same(figures_of("Alder", 3000), figures_of("Birch", 9000));
}

/* Goodwill under a deduction's reference is how such a credit was once recorded. */
static void a_closed_month_keeps_a_deduction_as_it_stored_it(void **state)
{
    struct tl_records *records;
    const char *months;

    (void)state;
    sending_start(NULL);
    books_list("A1 Alder 400 -9", "");
    tally("credit A1 50 --reason goodwill --ref deduction-1 --not-in-list");
    same_number(sum(tally("report roll-forward --until %s", today()), "credits_minor"), -5000);
    none(tally("report forgiven"));
    morning(35, 11);
    tally("month close %.7s", ago(35));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, &(struct tl_why){0}),
                     TL_OK);
    tl_db_script(records->db, "UPDATE closed_line SET posting = 'forgiven', kind = 8 WHERE posting"
                              " = 'credit_note'");
    months =
        text(where(tally("report roll-forward --until %s", today()), "write_offs_minor", "-5000"),
             "0.since");
    same(format("%.7s", months), format("%.7s", ago(35)));
    same_number(sum(tally("report roll-forward --until %s", today()), "credits_minor"), 0);
    same(list(tally("report payments --until %s", today()), "kind written_off_minor"),
         "forgiven 5000");
}

/* Each job's number lies between, or before, those of the customers that may be its parent. */
static void a_job_shares_no_credit_with_a_namesake_of_its_parent(void **state)
{
    const char *rows = "Type,Number,Customer No,Customer,Date,Due Date,Open Balance\n";
    const char *days = format("%s,%s", ago(40), ago(10));

    (void)state;
    creditor_start(PLAIN_POLICY);
    append(rows, "Invoice,E1,1,Elm,%s,100\nCredit Memo,M1,2,Elm:Yard,%s,-60\n", days, days);
    append(rows, "Invoice,E3,3,Elm,%s,100\nCredit Memo,M2,4,Fir:Yard,%s,-70\n", days, days);
    append(rows, "Invoice,F5,5,Fir,%s,100\n", days);
    reconcile_file(0, rows, 0, "--yes");
    same(covered("1"), "");
    same(covered("3"), "");
    same(covered("5"), "F5 70");
}

static void one_number_in_two_sources_is_two_customers(void **state)
{
    const char *head = "Type,Number,Customer No,Customer,Date,Due Date,Open Balance\n";

    (void)state;
    creditor_start(PLAIN_POLICY);
    reconcile_file(0, format("%sInvoice,E1,7,Elm Ltd,%s,%s,100\n", head, ago(40), ago(10)), 0,
                   "--yes --source east");
    reconcile_file(0, format("%sCredit Memo,M1,7,Fir Inc,%s,,-80\n", head, ago(5)), 0,
                   "--yes --source west");
    assert_null(tl_json_get(debtor_sees("E1"), "covered_minor"));
}

static void autopay_takes_nothing_that_credit_covers(void **state)
{
    (void)state;
    debiting_start(NULL);
    carding_start();
    EACH (row, table("A 310; B 300; C 310; D 300", "name credit")) {
        const char *name = text(row, "name");

        debts(format("%s 40000", name),
              (struct debt_kind){.debt_class = "commercial", .customer = format("K%s", name)});
        plan(name, 4, "06-10", "");
        tally("credit K%s %s --ref CM-%s", name, text(row, "credit"), name);
    }
    authorize("A", "");
    authorize("B", "");
    authorize_card("C", 0);
    authorize_card("D", 0);
    follow_cards();
    collect("06-09", "B 10000");
    has(why_waiting("A"), "credit");
    on("06-10");
    go(today(), 13);
    follow_cards();
    follow_cards();
    same(sorted(card_charges(), "number minor"), "D 10000");
    has(text(tally("send show %s", text(find(tally("send replies"), "number", "C"), "id")), ""),
        "apply or refund that credit");
}

static void only_money_makes_a_debt_paid(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books_list("A1 Alder 100 -9; B1 Birch 100 -9; C1 Cedar 100 -9; D1 Dogwood 100 -9; "
               "E1 Elm 100 -9",
               "");
    tally("write-off A1");
    tally("pay B1 60");
    tally("write-off B1");
    tally("credit C1 100 --reason returned_goods");
    tally("pay D1 100");
    tally("write-off E1");
    tally("pay E1 100");
    EACH (row, table("A1 closed; B1 closed; C1 closed; D1 paid; E1 paid", "number state"))
        same(text(debtor_sees(text(row, "number")), "state"), text(row, "state"));
}

/* A list drops a voided invoice just as it drops a paid one. */
static void only_recorded_money_is_called_payment_in_full(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books_list("A1 Alder 100 -9; B1 Birch 100 -9; C1 Cedar 100 -9; D1 Dogwood 100 -9", "");
    go(days_after(FIRST_DAY, 1), 9);
    books_list("A1 Alder 100 -9; B1 Birch 100 -9; C1 Cedar 100 -9; D1 Dogwood 70 -9", "");
    go(days_after(FIRST_DAY, 2), 9);
    EACH (row, table("B1 40; C1 100; D1 70", "number amount"))
        tally("pay %s %s --not-in-list", text(row, "number"), text(row, "amount"));
    go(days_after(FIRST_DAY, 3), 9);
    books_list("X1 Other 5 0", "");
    EACH (row, table("A1 1; B1 1; C1 0; D1 0", "number cleared"))
        same_number(tl_json_get_bool(debtor_sees(text(row, "number")), "cleared"),
                    number(row, "cleared"));
}

static void a_fee_that_a_list_may_show_as_paid_is_not_waived_unasked(void **state)
{
    (void)state;
    start_with_fees();
    books_list("A1 Alder 200 0; B1 Birch 200 0; X1 Other 5 40", "");
    morning(13, 11);
    same(balances(), "A1 230; B1 230; X1 5");
    morning(15, 11);
    books_list("P1 Alder -30 14; X1 Other 5 40", "");
    same(sorted(tally("customer list --all"), "customer net_minor"), "Alder 0; Birch 0; Other 500");
    same(list(tally("fee waive-wrong --dry-run"), "number waived_minor"), "A1 3000");
    same(list(where(tally("work tasks"), "what", "wrong_fee"), "page"), "/forms/wrong-fees");
}

static void a_recovery_is_no_credit(void **state)
{
    const char *unapplied = "X1 Other 5 0; P1 Alder -470 5; P2 Birch -500 5; P3 Cedar -40 -20; "
                            "P4 Dogwood -470 5";

    (void)state;
    creditor_start(PLAIN_POLICY);
    books_list("A1 Alder 470 -9; B1 Birch 470 -9; C1 Cedar 470 -9; D1 Dogwood 470 -9; X1 Other 5 0",
               "");
    EACH (row, table("A1; B1; C1; D1", "number"))
        tally("write-off %s", text(row, "number"));
    go(days_after(FIRST_DAY, 2), 9);
    books_list("X1 Other 5 0", "");
    go(days_after(FIRST_DAY, 5), 9);
    tally("pay A1 470");
    tally("pay B1 500");
    tally("pay C1 470"); /* the books take it as income, and have older credit */
    EACH (row, table("6; 20", "day")) {
        go(days_after(FIRST_DAY, (int)number(row, "day")), 9);
        books_list(unapplied, "");
        has(said(), "book it as income");
        same(sorted(tally("customer list --all"), "customer net_minor"),
             "Alder 0; Birch -3000; Cedar -4000; Dogwood -47000; Other 500");
        none(tally("overpaid")); /* until the bookkeeper's habit is known */
    }
    tally("answer B1 no");
    same(list(tally("overpaid"), "number amount_minor"), "B1 3000");
    /* Credit that only a list shows is not offered back, because it may be such a payment. */
    assert_null(tl_json_get(debtor_sees(credit_of("Dogwood")), "refundable_minor"));
    assert_null(tl_json_get(debtor_sees(credit_of("Cedar")), "refundable_minor"));
    same_number(number(debtor_sees("B1"), "refundable_minor"), 3000);
}

static void a_paid_fee_is_no_credit(void **state)
{
    (void)state;
    start_with_fees();
    books_list("A1 Alder 200 0; B1 Birch 200 0; C1 Cedar 200 0; D1 Dogwood 200 0", "");
    morning(13, 11);
    books_list("A1 Alder 200 0; B1 Birch 200 0; C1 Cedar 200 0; D1 Dogwood 230 0", "");
    morning(14, 11);
    EACH (row, table("A1 230; B1 280; C1 280; D1 230", "number amount"))
        tally("pay %s %s", text(row, "number"), text(row, "amount"));
    /* The books took Cedar's fee as income, and Dogwood's row is other money. */
    EACH (row, table("15; 30", "day")) {
        morning((int)number(row, "day"), 11);
        books_list("P1 Alder -30 14; P2 Birch -80 14; P3 Cedar -50 14; P4 Dogwood -30 14", "");
        same(sorted(tally("customer list --all"), "customer net_minor"),
             "Alder 0; Birch -5000; Cedar -5000; Dogwood -3000");
    }
}

static void a_fee_alone_gets_no_demand(void **state)
{
    (void)state;
    start_with_fees();
    books_list("A1 Alder 200 0; B1 Birch 200 0; C1 Cedar 200 0", "");
    morning(7, 11);
    (void)pass(0, "");
    morning(21, 11);
    same(sorted(tally("work"), "number kind"), "A1 demand; B1 demand; C1 demand");
    books_list("B1 Birch 200 0; P1 Birch -200 20; C1 Cedar 200 0", "");
    (void)pass(0, "");
    same(list(at(pass_result(), "messages"), "number step"), "C1 demand");
}

static void a_demand_is_recorded_with_what_it_asked_for(void **state)
{
    (void)state;
    start_with_fees();
    books_list("A1 Alder 100 -1; A2 Alder 1000 0; M1 Alder -400 -5", "");
    morning(7, 11);
    (void)pass(0, "");
    morning(21, 11);
    (void)pass(0, "");
    has(tally_prints(0, "case timeline A2"), "It asks for $730.00");
    lacks(tally_prints(0, "case timeline A1"), "It asks for $100.00");
}

static void a_fee_that_the_books_bill_too_is_a_doubt(void **state)
{
    const char *before = "A1 Alder 200 0; B1 Birch 200 0; B2 Birch 30 25";

    (void)state;
    start_with_fees();
    books_list(before, "");
    morning(14, 11);
    books_list(format("%s; F1 Alder 30 43; B3 Birch 30 43", before), "");
    has(said(), "'F1' bills 30.00 USD", "'A1'");
    lacks(said(), "'B1'");
    same(sorted(pass(ANY_EXIT, ""), "to"), "B");
    tally("fee waive A1");
    morning(15, 11);
    same(sorted(pass(0, ""), "to"), "A");
    none(tally("automation"));
}

static void the_position_is_known_as_far_as_its_sources(void **state)
{
    (void)state;
    sending_start(NULL);
    settings("max_age: {list: 30, bank: 30}\n", "nothing");
    books_list("A1 Alder 200 20", "--lag 3");
    morning(5, 11);
    (void)pass(ANY_EXIT, "");
    same(text(only(at(tally("customer show Alder"), "invoices")), "known_on"), ago(8));
    bank("9 11.00 INTEREST");
    same(text(only(at(tally("customer show Alder"), "invoices")), "known_on"), ago(9));
    settings("max_age: {list: 0, bank: 0}\n", "nothing");
    (void)pass(ANY_EXIT, "");
    same(text(only(at(tally("customer show Alder"), "invoices")), "known_on"), ago(1));
}

static void a_payment_that_the_vendor_processes_is_on_its_way(void **state)
{
    struct fake_record *alder;
    struct fake_record *bill;

    (void)state;
    sending_start(NULL);
    books_connect();
    alder = books_customer("Alder");
    alder->r.email = "A@example.com";
    bill = books_invoice(alder, "A1", 50000);
    bill->r.on_way_minor = 50000;
    tally("connect poll books");
    same(list(at(tally("customer show Alder"), "invoices"), "on_way_minor known_on"),
         format("50000 %s", ago(1)));
    morning(1, 11);
    tally("connect poll books");
    none(pass(0, ""));

    bill->r.on_way_minor = 0; /* it failed */
    books_touch(bill);
    tally("connect poll books");
    morning(3, 11);
    tally("connect poll books");
    same(sorted(pass(0, ""), "to"), "A");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(all_readers_count_the_same_credit),
        MEMBER_TEST(splitting_an_invoice_changes_no_figure_but_its_fees),
        MEMBER_TEST(a_closed_month_keeps_a_deduction_as_it_stored_it),
        MEMBER_TEST(a_job_shares_no_credit_with_a_namesake_of_its_parent),
        MEMBER_TEST(one_number_in_two_sources_is_two_customers),
        MEMBER_TEST(autopay_takes_nothing_that_credit_covers),
        MEMBER_TEST(only_money_makes_a_debt_paid),
        MEMBER_TEST(only_recorded_money_is_called_payment_in_full),
        MEMBER_TEST(a_fee_that_a_list_may_show_as_paid_is_not_waived_unasked),
        MEMBER_TEST(a_recovery_is_no_credit),
        MEMBER_TEST(a_paid_fee_is_no_credit),
        MEMBER_TEST(a_fee_alone_gets_no_demand),
        MEMBER_TEST(a_demand_is_recorded_with_what_it_asked_for),
        MEMBER_TEST(a_fee_that_the_books_bill_too_is_a_doubt),
        MEMBER_TEST(the_position_is_known_as_far_as_its_sources),
        MEMBER_TEST(a_payment_that_the_vendor_processes_is_on_its_way)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
