/* A reduction that the books show too counts once, and a parent pays for its jobs. */
#include "receivables.h"

/* Rows of "NUMBER AMOUNT CUSTOMER".  A negative amount is a credit memo. */
static const struct tl_json *books(int days_ago, const char *rows)
{
    const char *lines = "";

    EACH (row, table(rows, "number amount customer"))
        append(lines, "%s,%s,%s,%s,%s,%s\n",
               text(row, "amount")[0] == '-' ? "Credit Memo" : "Invoice", text(row, "number"),
               text(row, "customer"), ago(100), ago(70), text(row, "amount"));
    return reconcile(0, lines, days_ago, "--yes --allow-closing --allow-protected");
}

static int64_t unexplained(void)
{
    return sum(tally("report collected"), "unexplained_decrease_minor");
}

/* ---- reductions ---- */

static void uphold(const char *invoice, const char *amount, int days_ago)
{
    tally("dispute %s %s --date %s", invoice, amount, ago(59));
    tally("dispute resolve %s upheld --date %s", invoice, ago(days_ago));
}

static void a_memo_follows_a_reduction(void **state)
{
    const char *rest = "B1 500 Birch; B2 600 Birch; CM2 -55 Birch; C1 300 Cedar; CM3 -300 Cedar; "
                       "D1 200 Dogwood; CM4 -200 Dogwood; E1 700 Elm; CM5 -70 Elm";

    (void)state;
    creditor_start(PLAIN_POLICY);
    books(60, "A1 1000 Alder; B1 500 Birch; B2 600 Birch; C1 300 Cedar; D1 200 Dogwood; "
              "E1 700 Elm; F1 800 Fir");
    uphold("A1", "40", 58);
    uphold("B1", "25", 58);
    uphold("B2", "30", 58);
    uphold("C1", "", 58);
    tally("void D1 --date %s", ago(58));
    tally("credit E1 70 --date %s", ago(58));
    uphold("F1", "80", 58);
    EACH (row, table("57; 45", "day")) {
        books((int)number(row, "day"),
              format("A1 1000 Alder; CM1 -40 Alder; F1 720 Fir; %s", rest));
        same(balances(), format("A1 960; B1 475; B2 570; E1 700; F1 720; %s -70",
                                text(only(having(balance_rows(), "number", "CM5")), "number")));
    }
    books(40, format("A1 960 Alder; F1 720 Fir; %s", rest));
    same_number(net("A1"), 96000);
    same_number(unexplained(), 0);

    /* Only staff can tell whether a memo of another amount is the same. */
    uphold("F1", "20", 39);
    books(38, format("A1 960 Alder; F1 720 Fir; CM6 -22 Fir; %s", rest));
    has(said(), "20.00 USD was taken off 'F1'", "22.00 USD off on 'CM6'");
}

static void a_reduction_follows_its_memo(void **state)
{
    const char *later = "A1 1000 Alder; CM1 -40 Alder; B1 475 Birch; C1 300 Cedar; CM3 -300 Cedar; "
                        "D1 100 Dogwood; E1 700 Elm; CM5 -700 Elm";

    (void)state;
    creditor_start(PLAIN_POLICY);
    books(60, "A1 1000 Alder; B1 500 Birch; C1 300 Cedar; D1 200 Dogwood; E1 700 Elm");
    books(55, later);
    EACH (row, table("A1 40; B1 25; C1 all", "invoice amount")) {
        uphold(text(row, "invoice"), row_at < 2 ? text(row, "amount") : "", 50);
        has(said(), "takes nothing more off");
    }
    uphold("D1", "100", 50); /* the other half was paid */
    has(said(), "takes off the rest");
    tally_exits(6, "write-off E1");
    has(output(), "credit memo", "--in-list");
    books(40, later);
    same(sorted(tally("customer list --all"), "customer net_minor"),
         "Alder 96000; Birch 47500; Cedar 0; Dogwood 0; Elm 0");
}

static void a_late_fee_stays_beside_a_memo(void **state)
{
    (void)state;
    creditor_start("schedule: us-commercial\nversion: 1\ndebts: commercial\nminimum_balance: 5.00\n"
                   "handoff: none\nremind_before_due: none\nreminders: [5]\ncall: none\n"
                   "demand: none\ndemand_deadline: none\nfollow_up_every: 21\ncharge_off: none\n"
                   "late_fee: {amount: 15.00, grace: 15}\n");
    books(60, "A1 1000 Alder");
    tally("day close --until %s", ago(50));
    same_number(net("A1"), 101500);
    tally("credit A1 40 --date %s", ago(49));
    EACH (row, table("48; 30", "day")) {
        books((int)number(row, "day"), "A1 1000 Alder; CM1 -40 Alder");
        same(balances(), "A1 975");
    }
}

/* ---- a parent and its jobs ---- */

#define PAID_OFF "P2 895.81 Capital Dining; T2 411.07 Capital Dining:Troy; X1 50.00 Other Shop"
#define LEFT     "P2 895.81; T2 411.07; X1 50"

static void open_family(void)
{
    creditor_start(PLAIN_POLICY);
    books(30, "P1 130.71 Capital Dining; T1 296.51 Capital Dining:Troy; "
              "S1 1707.41 Capital Dining:Saratoga; S2 1132.98 Capital Dining:Saratoga; " PAID_OFF);
}

static void counts_once(void)
{
    same(balances(), LEFT);
    same_number(collected(), 326761);
    same_number(unexplained(), 0);
    none(inbox());
}

static void the_bank_comes_first(void **state)
{
    (void)state;
    open_family();
    bank("5 3267.61 ORIG CO NAME:CAPITAL DINING CO ENTRY DESCR:VENDOR PAY");
    counts_once();
    tally("pay 'Capital Dining' 3267.61 --date %s", ago(6));
    books(2, PAID_OFF);
    counts_once();
}

static void the_list_comes_first(void **state)
{
    (void)state;
    open_family();
    books(2, PAID_OFF);
    bank("5 3267.61 CAPITAL DINING TROY");
    counts_once();
}

static void staff_come_first(void **state)
{
    (void)state;
    open_family();
    tally("pay 'Capital Dining' 3267.61 --date %s --ref 7001", ago(6));
    bank("5 3267.61 CAPITAL DINING");
    books(2, PAID_OFF);
    same(balances(), LEFT);
    same_number(collected(), 326761);
    none(inbox());
}

static void staff_follow_the_list(void **state)
{
    (void)state;
    open_family();
    books(4, PAID_OFF);
    tally("pay 'Capital Dining' 3267.61 --date %s --ref 7001", ago(6));
    counts_once();
    tally("pay reverse 'Capital Dining' --reason bounced");
    same_number(net("S1") + net("P1"), 183812);
}

static void a_match_warns(void **state)
{
    (void)state;
    open_family();
    books(2, PAID_OFF);
    bank("5 3200.00 CDG HOLDINGS");
    tally("bank assign %s P2", waiting_entry("CDG HOLDINGS"));
    has(said(), "other invoices of this payer by 3,267.61 USD");
}

static void a_job_pays_its_own(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books(30, "N1 250.00 Acme Foods:North; N2 77.10 Acme Foods:North; S1 250.00 Acme Foods:South; "
              "S2 31.15 Acme Foods:South; S3 12.00 Acme Foods:South");
    bank("5 250.00 ACME FOODS SOUTH; 4 108.25 ACME FOODS");
    same(balances(), "N1 250; S3 12");
    tally("pay 'Acme Foods' 262 --again");
    same(balances(), "");
}

/* ---- what the bank says ---- */

static void a_check_is_less_a_credit_memo(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books(30, "A1 1362.44 Alder; A2 1586.35 Alder; CM1 -120.00 Alder; B1 1688.68 Birch; "
              "B2 823.03 Birch; C1 450.92 Cedar; D1 50.00 Dogwood");
    books(10, "D1 50.00 Dogwood");
    books(1, "D1 50.00 Dogwood");
    bank("14 5791.42 REMOTE ONLINE DEPOSIT # 1");
    none(inbox());
    same_number(collected(), 579142);
    same(balances(), "D1 50");
}

static void a_return_names_a_serial_number(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    books(30, "A1 1136.13 Alder; B1 77.21 Birch");
    tally("pay Alder 1136.13 --ref 7001 --method check --date %s", ago(9));
    tally("pay Birch 77.21 --ref 311 --method check --date %s", ago(9));
    bank("8 1213.34 DEPOSIT ID NUMBER 88213; 3 -1136.13 DEPOSITED ITEM RETURNED NSF 1ST CHK SER# "
         "7001");
    none(inbox());
    same(balances(), "A1 1136.13");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_memo_follows_a_reduction),
        MEMBER_TEST(a_reduction_follows_its_memo),
        MEMBER_TEST(a_late_fee_stays_beside_a_memo),
        MEMBER_TEST(the_bank_comes_first),
        MEMBER_TEST(the_list_comes_first),
        MEMBER_TEST(staff_come_first),
        MEMBER_TEST(staff_follow_the_list),
        MEMBER_TEST(a_match_warns),
        MEMBER_TEST(a_job_pays_its_own),
        MEMBER_TEST(a_check_is_less_a_credit_memo),
        MEMBER_TEST(a_return_names_a_serial_number),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
