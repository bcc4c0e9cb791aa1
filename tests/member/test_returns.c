/* Money that goes back counts once, by whichever routes and in whatever order it is reported. */
#include "receivables.h"

#include "workspace/inside.h"

#define ALL_OWED "INV-1 1044; INV-2 730; INV-3 250; INV-4 90; INV-5 611"

/* The bank's files reach back far enough for an amount to decide. */
static void begin(void)
{
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 1044; INV-2 C2 730; INV-3 C3 250; INV-4 C3 90; INV-5 C4 611", 40, "--yes");
    bank("39 -15 MONTHLY SERVICE FEE");
}

static struct tl_db *records(void)
{
    struct tl_records *found;
    struct tl_why why = {0};

    assert_int_equal(tl_workspace_records(member_workspace(), &found, &why), TL_OK);
    return found->db;
}

static int64_t return_fees(void)
{
    return tl_db_number(records(), "SELECT sum(fee_minor) FROM sighting WHERE kind = 'reversal'",
                        NULL, 0, 0);
}

static const char *entry_of(const char *bank_text)
{
    return text(find(tally("bank list"), "text", bank_text), "entry");
}

static void money_out_of_a_receipts_amount_waits_whatever_its_words(void **state)
{
    (void)state;
    begin();
    bank("20 1044 CHECK DEPOSIT ALDER CAFE INV-1; 20 730 BIRCH TOOLS INV-2; 20 5000 FROM SAVINGS");
    bank("18 -1044 ADJUSTMENT OF POSTED ITEM; 18 -730 CEDAR DENTAL INV-77; 18 -731 RENT; "
         "18 -5000 TO SAVINGS; 18 -1056 MISC DEBIT; 17 -1056 DEBIT ALDER CAFE");
    same(sorted(having(inbox(), "amount_minor", "-"), "amount_minor"),
         "-104400; -105600; -500000; -73000");
    tally("bank aside %s", waiting_entry("FROM SAVINGS"));
    tally("bank ignore 'CEDAR DENTAL'");
    tally("bank assign %s --candidate 1", waiting_entry("ADJUSTMENT OF POSTED ITEM"));
    none(inbox());
    same_number(collected(), 73000);
}

static void money_out_may_be_known_before_its_receipt(void **state)
{
    (void)state;
    begin();
    bank("38 -730 RETURNED ITEM BIRCH TOOLS; 18 -1044 CORRECTION");
    listed("INV-1 C1 1044; INV-2 C2 730; INV-3 C3 250; INV-4 C3 90; INV-5 C4 611", 28, "--yes");
    none(inbox());
    bank("39 730 BIRCH TOOLS INV-2");
    bank("20 1044 ALDER CAFE INV-1");
    EACH (row, where(inbox(), "amount_minor", "73000"))
        tally("bank assign %s INV-2 --not-in-list", text(row, "entry"));
    bank("18 -1044 CORRECTION");
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    same(balances(), ALL_OWED);
    same_number(collected(), 0);
}

static void a_payment_may_be_typed_after_its_return(void **state)
{
    (void)state;
    begin();
    bank("20 730 DEPOSIT; 17 -730 RETURNED ITEM; 16 -611 CORRECTION; 15 -90 RETURNED ITEM CEDAR "
         "DENTAL");
    tally("pay INV-2 730 --date %s", ago(20));
    tally("pay INV-4 90 --date %s", ago(20));
    none(inbox());
    tally("pay INV-5 611 --date %s", ago(20));
    only(inbox());
    tally("pay reverse INV-5 --reason bounced");
    none(inbox());
    same(balances(), ALL_OWED);
}

static void a_check_comes_out_of_a_sum(void **state)
{
    (void)state;
    begin();
    EACH (row,
          table("INV-1 1044 --ref CHK-11; INV-2 730 --ref CHK-12; C3 340 --ref CHK-13", "words"))
        tally("pay %s --method check --date %s", text(row, "words"), ago(21));
    bank("20 2114 DEPOSIT; 17 -352 RETURNED CHECK 13; 16 -730 RETURNED DEPOSITED ITEM; 14 730 "
         "DEPOSIT CHECK 12");
    none(inbox());
    same(balances(), "INV-3 250; INV-4 90; INV-5 611");
    same(sorted(where(tally("report payments --since %s", ago(30)), "kind", "return"),
                "gross_minor"),
         "-25000; -73000; -9000");
    same_number(sum(tally("report payments --since %s", ago(30)), "fee_minor"), 1200);
}

static void a_fee_in_a_return_is_our_cost(void **state)
{
    (void)state;
    begin();
    bank("20 1044 ALDER CAFE INV-1; 20 730 BIRCH TOOLS INV-2; 20 611 MULLER SOHNE INV-5");
    bank("16 -1056 RETURNED ITEM ALDER CAFE INV-1; 16 -745 RETURNED ITEM BIRCH TOOLS; "
         "16 -711 RETURNED ITEM");
    same_number(return_fees(), 1200);
    has(text(find(inbox(), "amount_minor", "-74500"), "candidates.0.reason"), "fee of 15.00");
    tally("bank assign %s --candidate 1", waiting_entry("RETURNED ITEM BIRCH TOOLS"));
    tally_exits(2, "bank assign %s INV-5 --fee 99", waiting_entry("RETURNED ITEM"));
    tally("bank assign %s INV-5 --fee 100", waiting_entry("RETURNED ITEM"));
    same(balances(), ALL_OWED);
    same_number(return_fees(), 12700);
    tally("bank undo %s", entry_of("RETURNED ITEM"));
    same_number(return_fees(), 2700);
}

static void checks_come_out_of_their_deposit(void **state)
{
    (void)state;
    begin();
    bank("20 2725 DEPOSIT; 17 -730 RETURNED DEPOSITED ITEM; 17 -611 ADJUSTMENT");
    has(text(find(inbox(), "amount_minor", "-73000"), "reason"), "deposit that waits");
    tally("bank assign %s INV-1 INV-2 INV-3 INV-4 INV-5", waiting_entry("DEPOSIT"));
    same(balances(), "INV-2 730");
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    bank("15 -340 RETURNED ITEM CEDAR DENTAL; 14 -730 RETURNED ITEM");
    same(balances(), "INV-2 730; INV-3 250; INV-4 90; INV-5 611");
    same(list(inbox(), "reason"), "no payment fits this return");
    tally("bank undo %s", entry_of("RETURNED DEPOSITED ITEM"));
    tally_exits(6, "bank undo %s", entry_of("DEPOSIT"));
}

static void one_return_covers_several_payments(void **state)
{
    (void)state;
    begin();
    bank("20 1044 ALDER CAFE INV-1; 19 730 BIRCH TOOLS INV-2; 16 -1794 ACH RETURNS RETURNED");
    tally_exits(2, "bank assign %s INV-1 C1", text(only(inbox()), "entry"));
    tally("bank assign %s INV-1 C2", text(only(inbox()), "entry"));
    same(balances(), ALL_OWED);
    same_number(return_fees(), 2000);
}

/* Weekly equal payments: each report finds the other route's reversal, and no second payment. */
static void staff_and_the_bank_report_one_bounce(void **state)
{
    (void)state;
    begin();
    for (int week = 0; week < 3; week++)
        tally("pay INV-1 100 --ref CHK-%d --date %s", 501 + week, ago(30 - 7 * week));
    tally("pay reverse INV-1 --ref CHK-502 --reason bounced --date %s", ago(15));
    bank("14 -100 RETURNED ITEM ALDER CAFE");
    same_number(collected(), 20000);
    bank("12 -100 RETURNED CHECK 503");
    tally("pay reverse INV-1 --ref CHK-503 --reason bounced");
    same_number(collected(), 10000);
    none(inbox());
    /* Staff reversed one invoice's share, and the bank returns the whole check. */
    bank("10 340 CHECK 77 CEDAR DENTAL INV-3 INV-4");
    tally("pay reverse INV-3 --ref 77 --reason bounced --date %s", ago(8));
    bank("7 -340 RETURNED ITEM CEDAR DENTAL");
    same_number(collected(), 10000);
}

/* The name fits last week's check, but this week's is in the deposit. */
static void a_return_waits_for_the_deposit_that_may_hold_it(void **state)
{
    (void)state;
    begin();
    bank("20 90 CEDAR DENTAL INV-3; 13 701 DEPOSIT; 10 -90 RETURNED ITEM CEDAR DENTAL");
    has(text(find(inbox(), "amount_minor", "-9000"), "reason"), "leave it");
    tally("bank assign %s INV-4 INV-5", waiting_entry("DEPOSIT"));
    same(list(at(only(inbox()), "candidates"), "shares.0.number"), "INV-4; INV-3");
}

static void a_check_that_was_typed_in_parts_comes_back_whole(void **state)
{
    (void)state;
    begin();
    EACH (row, table("INV-3 250; INV-4 90; INV-5 611", "words"))
        tally("pay %s --method check --date %s", text(row, "words"), ago(21));
    bank("20 951 DEPOSIT; 17 -340 RETURNED ITEM CEDAR DENTAL");
    none(inbox());
    same_number(collected(), 61100);
}

static void weekly_checks(void)
{
    begin();
    for (int week = 0; week < 5; week++)
        tally("pay INV-1 100 --ref CHK-%d --date %s", 501 + week, ago(35 - 7 * week));
}

static const char *returned(void)
{
    return sorted(where(tally("report payments --since %s", ago(60)), "kind", "return"),
                  "reference");
}

static void a_person_names_the_payment_that_came_back(void **state)
{
    const char *entry;

    (void)state;
    weekly_checks();
    bank("3 -112 RETURNED ITEM");
    entry = text(only(inbox()), "entry");
    has(text(tally_exits(2, "bank assign %s C1", entry), ""), "CHK-505");
    tally_exits(ANY_EXIT, "bank assign %s C2 --same-as CHK-501", entry);
    has(output(), "no payment 'CHK-501'");
    tally("bank assign %s --same-as CHK-501", entry);
    same(returned(), "CHK-501");
    same_number(return_fees(), 1200);
    tally("bank undo %s", entry);
    same_number(collected(), 50000);
}

static void a_customer_means_the_payment_that_staff_have_reversed(void **state)
{
    (void)state;
    weekly_checks();
    tally("pay reverse INV-1 --ref CHK-501 --reason bounced --date %s", ago(2));
    bank("3 -100 RETURNED ITEM");
    has(text(only(inbox()), "candidates.0.reason"), "reversed already");
    tally("bank assign %s C1", text(only(inbox()), "entry"));
    same(returned(), "CHK-501");
}

static void a_check_bounces_on_every_invoice_that_it_paid(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 100; INV-2 C1 250; INV-3 C2 70", 60, "--yes");
    tally("pay C1 300 --ref CHK-9 --date %s", ago(5));
    tally("pay C2 70 --ref CHK-9 --date %s", ago(5));
    tally("pay INV-2 20 --ref CHK-10 --date %s", ago(5));
    for (int i = 0; i < 2; i++) {
        tally("pay reverse INV-2 --ref CHK-9 --reason bounced");
        same(balances(), "INV-1 100; INV-2 230");
    }
}

/* Equal payments may have been linked crosswise. */
static void two_routes_may_name_one_return_differently(void **state)
{
    (void)state;
    weekly_checks();
    bank("5 -100 RETURNED CHECK 505");
    has(text(tally_exits(6, "pay reverse INV-1 --ref CHK-504 --reason bounced"), ""), "CHK-505");
    same_number(collected(), 40000);
    tally("pay reverse INV-1 --ref CHK-504 --reason bounced --again");
    bank("1 -100 RETURNED CHECK 503");
    same(list(at(only(inbox()), "candidates"), "shares.0.payment"), "CHK-503; CHK-504");
}

static void a_later_deposit_may_hold_the_payment_that_came_back(void **state)
{
    (void)state;
    begin();
    tally("pay INV-1 100 --ref FIRST --date %s", ago(21));
    tally("pay INV-1 100 --ref SECOND --date %s", ago(20));
    bank("19 100 ALDER CAFE INV-1; 14 100 ALDER CAFE INV-1");
    tally("pay reverse INV-1 --ref SECOND --reason bounced --date %s", ago(13));
    bank("16 -100 RETURNED ITEM ALDER CAFE");
    none(inbox());
    same_number(collected(), 10000);
}

static void one_of_two_checks_for_an_invoice_comes_back(void **state)
{
    (void)state;
    begin();
    bank("30 200 DEPOSIT; 23 500 DEPOSIT");
    tally("bank assign %s INV-2", text(find(inbox(), "amount_minor", "20000"), "entry"));
    tally("bank assign %s INV-1=400 INV-5=100", text(only(inbox()), "entry"));
    bank("20 -200 RETURNED DEPOSITED ITEM");
    same(list(at(only(inbox()), "candidates"), "shares.0.number shares.0.amount_minor"),
         "INV-2 20000; INV-1 20000");
    tally("bank assign %s --candidate 2", text(only(inbox()), "entry"));
    same(balances(), "INV-1 844; INV-2 530; INV-3 250; INV-4 90; INV-5 511");
    same_number(collected(), 50000);
    /* The other check is a payment of its own now, and the files change nothing. */
    bank("23 500 DEPOSIT; 20 -200 RETURNED DEPOSITED ITEM; 19 -200 RETURNED ITEM ALDER CAFE");
    none(inbox());
    same_number(collected(), 30000);
    tally("bank undo %s", entry_of("RETURNED ITEM ALDER CAFE"));
    tally("bank undo %s", entry_of("RETURNED DEPOSITED ITEM"));
    same_number(collected(), 70000);
    tally("bank undo %s", text(find(tally("bank list"), "amount_minor", "50000"), "entry"));
    same_number(collected(), 20000);
}

static void unequal_checks_come_back_out_of_a_share_that_a_list_showed(void **state)
{
    (void)state;
    begin();
    bank("23 600 DEPOSIT");
    tally("bank assign %s INV-1", text(only(inbox()), "entry"));
    listed("INV-1 C1 444; INV-2 C2 730; INV-3 C3 250; INV-4 C3 90; INV-5 C4 611", 22, "--yes");
    bank("20 -162 RETURNED ITEM; 19 -130 RETURNED ITEM ALDER CAFE");
    tally("bank assign %s --same-as %s --fee 12",
          text(find(inbox(), "amount_minor", "-16200"), "entry"),
          text(find(tally("bank list"), "text", "DEPOSIT"), "shares.0.payment"));
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    listed("INV-1 C1 724; INV-2 C2 730; INV-3 C3 250; INV-4 C3 90; INV-5 C4 611", 5, "--yes");
    same(balances(), "INV-1 724; INV-2 730; INV-3 250; INV-4 90; INV-5 611");
    same_number(collected(), 32000);
    same_number(return_fees(), 1200);
}

static void a_check_in_a_share_with_a_fee_rivals_a_payment_of_the_amount(void **state)
{
    (void)state;
    begin();
    bank("45 90 DEPOSIT; 24 162 DEPOSIT; 23 300 DEPOSIT");
    tally("bank assign %s INV-2", text(find(inbox(), "amount_minor", "16200"), "entry"));
    tally("bank assign %s INV-1", text(find(inbox(), "amount_minor", "30000"), "entry"));
    bank("20 -162 RETURNED DEPOSITED ITEM");
    has(text(find(inbox(), "amount_minor", "-16200"), ""), "smaller check out of a deposit");
    same_number(return_fees(), 0);
    has(balances(), "INV-1 744; INV-2 568");
}

static void an_amount_does_not_return_a_check_that_was_never_deposited(void **state)
{
    (void)state;
    begin();
    tally("pay INV-2 150 --ref 4827 --date %s", ago(24));
    bank("23 150 DEPOSIT");
    tally("pay INV-1 162 --ref 2628 --date %s", ago(21));
    bank("20 -162 RETURNED DEPOSITED ITEM");
    same_number(collected(), 31200);
    tally("bank assign %s --same-as 4827", text(only(inbox()), "entry"));
    same_number(collected(), 16200);
}

static void a_fresh_reversal_with_a_fee_rivals_a_payment_of_the_amount(void **state)
{
    (void)state;
    begin();
    tally("pay INV-2 150 --ref 4829 --date %s", ago(24));
    bank("23 150 BIRCH TOOLS INV-2; 23 162 ALDER CAFE INV-1");
    tally("pay reverse INV-2 --ref 4829 --reason bounced --date %s", ago(19));
    bank("20 -162 RETURNED DEPOSITED ITEM");
    has(text(only(inbox()), "candidates.1.reason"), "with a fee of 12.00");
    tally("bank assign %s --candidate 2", text(only(inbox()), "entry"));
    same_number(collected(), 16200);
    same_number(return_fees(), 1200);
}

static void a_replacement_may_be_dated_on_the_day_of_a_list(void **state)
{
    static const char others[] = "INV-1 C1 1044; INV-3 C3 250; INV-4 C3 90; INV-5 C4 611";

    (void)state;
    begin();
    listed(others, 30, "--yes");
    tally("pay INV-2 730 --ref 4193 --method check --date %s", ago(30));
    bank("29 730 MOBILE DEPOSIT");
    listed(format("%s; INV-2 C2 730", others), 23, "--yes");
    listed(others, 16, "--yes");
    tally("pay INV-2 730 --date %s --again", ago(16));
    bank("23 -730 RETURNED DEPOSITED ITEM");
    same(balances(), "INV-1 1044; INV-3 250; INV-4 90; INV-5 611");
    same_number(collected(), 73000);
}

static void a_check_is_deposited_again(void **state)
{
    (void)state;
    begin();
    tally("pay INV-2 730 --ref CHK-88 --date %s", ago(20));
    bank("20 730 CHECK 88 BIRCH TOOLS; 17 -730 RETURNED CHECK 88; 15 730 CHECK 88 BIRCH TOOLS");
    none(inbox());
    same_number(collected(), 73000);
    bank("12 -730 RETURNED CHECK 88");
    same_number(collected(), 0);
    bank("10 730 REDEPOSIT CHECK 88");
    same_number(collected(), 73000);
    same_number(net("INV-2"), 0);
    none(inbox());
}

static void a_refund_counts_once(void **state)
{
    (void)state;
    begin();
    tally("pay INV-1 1044 --date %s", ago(30));
    tally("pay INV-1 1044 --date %s --again", ago(29));
    tally("pay INV-2 800 --date %s", ago(30));
    tally("pay INV-5 711 --date %s", ago(30));
    tally("customer refund C1 1044 --date %s", ago(20));
    bank("15 -1044 CHECK 3001; 15 -70 REFUND BIRCH TOOLS; 15 -40 REFUND MULLER SOHNE");
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    for (int twice = 0; twice < 2; twice++)
        tally("customer refund C2 70 --ref R-1");
    has(text(tally_exits(6, "customer refund C4 40"), ""), "already has a refund");
    same(balances(), "INV-3 250; INV-4 90; INV-5 -60");
    tally("customer refund C4 40 --again --ref R-2");
    tally("bank undo %s", entry_of("REFUND BIRCH TOOLS"));
    same(balances(), "INV-2 -70; INV-3 250; INV-4 90; INV-5 -20");
}

static const char *refunds(void)
{
    return list(where(tally("report payments --since %s", ago(60)), "kind", "refund"),
                "invoice gross_minor");
}

static void a_refund_by_check_names_nobody_and_waits(void **state)
{
    (void)state;
    begin();
    tally("pay INV-3 329 --date %s", ago(35));
    tally("pay INV-4 151 --date %s", ago(34));
    bank("2 -61 CHECK 3001; 2 -62 CHECK 3002");
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    same(refunds(), "INV-4 -6100");
    same_number(net("INV-3"), -7900);
}

static void a_list_may_show_a_refund_first(void **state)
{
    static const char rest[] = "INV-3 C3 250; INV-4 C3 90";

    (void)state;
    begin();
    tally("pay INV-1 1111 --date %s", ago(35));
    tally("pay INV-2 773 --date %s", ago(35));
    tally("pay INV-5 700 --date %s", ago(35));
    listed(format("%s; PMT-1 C1 -67; PMT-2 C2 -43; PMT-3 C4 -89", rest), 30,
           "--yes --allow-closing");
    listed(rest, 10, "--yes --allow-closing");
    tally_exits(6, "customer refund C1 60");
    tally("customer refund C1 67");
    bank("5 -67 CHECK 3001; 5 -43 ACH REFUND BIRCH TOOLS; 5 -89 CHECK 3002");
    tally("bank assign %s --candidate 1", text(only(inbox()), "entry"));
    same_number(
        sum(where(tally("report payments --since %s", ago(60)), "kind", "refund"), "gross_minor"),
        -19900);
    same(balances(), "INV-3 250; INV-4 90");
    tally("bank undo %s", entry_of("CHECK 3002"));
    same(balances(), "INV-3 250; INV-4 90");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(money_out_of_a_receipts_amount_waits_whatever_its_words),
        MEMBER_TEST(money_out_may_be_known_before_its_receipt),
        MEMBER_TEST(a_payment_may_be_typed_after_its_return),
        MEMBER_TEST(a_check_comes_out_of_a_sum),
        MEMBER_TEST(a_fee_in_a_return_is_our_cost),
        MEMBER_TEST(checks_come_out_of_their_deposit),
        MEMBER_TEST(one_return_covers_several_payments),
        MEMBER_TEST(staff_and_the_bank_report_one_bounce),
        MEMBER_TEST(a_return_waits_for_the_deposit_that_may_hold_it),
        MEMBER_TEST(a_check_that_was_typed_in_parts_comes_back_whole),
        MEMBER_TEST(a_person_names_the_payment_that_came_back),
        MEMBER_TEST(a_customer_means_the_payment_that_staff_have_reversed),
        MEMBER_TEST(a_check_bounces_on_every_invoice_that_it_paid),
        MEMBER_TEST(two_routes_may_name_one_return_differently),
        MEMBER_TEST(a_later_deposit_may_hold_the_payment_that_came_back),
        MEMBER_TEST(one_of_two_checks_for_an_invoice_comes_back),
        MEMBER_TEST(unequal_checks_come_back_out_of_a_share_that_a_list_showed),
        MEMBER_TEST(a_replacement_may_be_dated_on_the_day_of_a_list),
        MEMBER_TEST(a_check_in_a_share_with_a_fee_rivals_a_payment_of_the_amount),
        MEMBER_TEST(an_amount_does_not_return_a_check_that_was_never_deposited),
        MEMBER_TEST(a_fresh_reversal_with_a_fee_rivals_a_payment_of_the_amount),
        MEMBER_TEST(a_check_is_deposited_again),
        MEMBER_TEST(a_refund_counts_once),
        MEMBER_TEST(a_refund_by_check_names_nobody_and_waits),
        MEMBER_TEST(a_list_may_show_a_refund_first)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
