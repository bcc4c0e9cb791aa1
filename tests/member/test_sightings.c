/* A payment that several routes report counts once, in any order. */
#include "receivables.h"

#include "records/sightings.h"
#include "tables/tables.h"
#include "workspace/inside.h"

#define BOOKS "INV-1 C1 1000; INV-2 C2 482.50; INV-3 C3 309.75; INV-4 C4 660"

#define MAPPING(ref)                                                                               \
    "format: 1\nname: test\ncase: {column: Invoice}\ndate: {column: Day, format: '%Y-%m-%d'}\n"    \
    "ref: {column: " ref "}\nevent: row\nmoney: {unit: major, decimals: 2}\ncalendar: none\n"      \
    "events:\n  row:\n"

static void open_books(const char *rows)
{
    creditor_start(PLAIN_POLICY);
    listed(rows, 40, "--yes");
}

static void pay(int days_ago, const char *words)
{
    tally("pay %s --date %s", words, ago(days_ago));
}

static enum tl_status by_api(const char *json, struct tl_json *candidates)
{
    struct tl_sink *sink = tl_sink_tree();
    const struct tl_arguments in = {
        .operation = &tl_op_pay, .args = parse(json), .by_program = true, .candidates = candidates};
    const enum tl_status status =
        tl_operation_run(member_workspace(), &in, sink, NULL, &(struct tl_why){0});

    tl_sink_free(sink);
    return status;
}

static const char *request(const char *invoice, int minor, int days_ago, const char *more)
{
    return format("{\"case\": \"%s\", \"amount_minor\": %d, \"date\": \"%s\"%s}", invoice, minor,
                  ago(days_ago), more);
}

static struct tl_db *records(void)
{
    struct tl_records *found;

    assert_int_equal(tl_workspace_records(member_workspace(), &found, &(struct tl_why){0}), TL_OK);
    return found->db;
}

static int64_t stored(const char *sql)
{
    return tl_db_number(records(), sql, NULL, 0, 0);
}

static void report(char route, int n, int dollars_paid)
{
    if (route == 'b')
        bank(format("%d %d SHOP C%d INV-%d", 20 + n % 2, dollars_paid, n, n));
    else if (route == 's')
        pay(25, format("C%d %d --ref CHK-%d", n, dollars_paid, n));
    else
        assert_int_equal(
            by_api(request(format("INV-%d", n), 100 * dollars_paid, 23, ", \"ref\": \"erp-7\""),
                   NULL),
            TL_OK);
}

static void three_routes_in_each_order(void **state)
{
    static const char *const orders[] = {"bsa", "bas", "sba", "sab", "abs", "asb"};

    (void)state;
    open_books("INV-11 C11 900; INV-12 C12 900; INV-13 C13 900; INV-14 C14 900; INV-15 C15 900; "
               "INV-16 C16 900");
    for (int i = 0; i < 6; i++) {
        for (int step = 0; step < 3; step++)
            report(orders[i][step], 11 + i, 400 + i);
        report('s', 11 + i, 400 + i);
        report('a', 11 + i, 400 + i);
        same_number(net(format("INV-%d", 11 + i)), 50000 - 100 * i);
    }
    same_number(collected(), 241500);
    same_number(stored("SELECT count(*) FROM sighting"), 18);
    none(inbox());
}

static void a_link_is_said_and_can_be_undone(void **state)
{
    (void)state;
    open_books(BOOKS);
    bank("20 400 ALDER CAFE INV-1");
    has(text(tally("pay INV-1 400 --ref ACH-1 --date %s", ago(22)), "entries.0.same_as"), "bank1-");
    has(said(), "counts once");
    tally_exits(6, "pay INV-1 300 --ref ACH-1 --date %s", ago(22));
    pay(22, "INV-1 400 --ref ACH-1 --again");
    pay(22, "INV-1 400 --ref ACH-1 --again");
    same_number(net("INV-1"), 20000);
    pay(20, "INV-1 400");
    same_number(net("INV-1"), 20000);
    has(text(tally_exits(6, "pay INV-1 400 --date %s", ago(20)), ""), "already has a payment");
}

static void a_doubt_has_candidates_until_it_is_answered(void **state)
{
    struct tl_json *candidates = kept(tl_json_array());
    const char *name;

    (void)state;
    open_books(BOOKS);
    bank("20 375 ALDER CAFE INV-1");
    assert_int_equal(by_api(request("INV-1", 40000, 21, ""), candidates), TL_ERR_CONFLICT);
    same(list(candidates, "amount_minor routes.0"), "37500 bank");
    name = text(candidates, "0.same_as");
    has(text(tally_exits(6, "pay INV-1 400 --date %s", ago(21)), ""), name);
    for (int twice = 0; twice < 2; twice++)
        pay(21, format("INV-1 400 --ref W-1 --same-as %s", name));
    same_number(net("INV-1"), 60000);
    same_number(stored("SELECT sum(fee_minor) FROM sighting WHERE route = 'bank'"), 2500);
    bank("20 375 ALDER CAFE INV-1; 19 25 ALDER CAFE INV-1");
    same_number(net("INV-1"), 57500);
}

static void weekly_payments_stay_apart(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(30, "INV-1 100 --ref A");
    pay(23, "INV-1 100 --ref B");
    bank("22 100 ALDER CAFE INV-1; 15 100 ALDER CAFE INV-1; 8 100 ALDER CAFE INV-1");
    pay(16, "INV-1 100 --ref C");
    same_number(collected(), 30000);
    none(inbox());
}

static void one_check_for_two_invoices(void **state)
{
    (void)state;
    open_books(
        "INV-1 C1 500; INV-2 C1 300; INV-3 C2 510; INV-4 C2 310; INV-5 C3 520; INV-6 C3 320");
    pay(22, "INV-3 510");
    pay(21, "INV-4 310");
    pay(21, "INV-5 520 --ref CHK-9");
    bank("20 800 ALDER CAFE INV-1 INV-2; 20 820 BIRCH TOOLS; 20 840 CHECK 9 INV-5 INV-6");
    pay(24, "INV-1 500 --ref CHK-5");
    pay(24, "INV-2 300 --ref CHK-5");
    same(balances(), "");
    same_number(collected(), 246000);
    none(inbox());
}

static void deposits_match_checks_typed_before_or_after(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(25, "INV-1 1000 --ref CHK-1");
    pay(23, "INV-3 309.75 --ref CHK-3");
    pay(23, "INV-2 482.50 --ref CHK-2");
    bank("22 1309.75 DEPOSIT 1; 22 1142.50 DEPOSIT 2");
    same_number(count(inbox()), 1);
    pay(21, "INV-4 660 --ref CHK-4");
    none(inbox());
    same_number(collected(), 245225);
    same_number(stored("SELECT count(DISTINCT deposit) FROM sighting WHERE deposit <> ''"), 2);
}

static void a_deposit_collects_what_only_lists_showed(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(26, "INV-1 1000 --ref CHK-1");
    listed("INV-3 C3 309.75; INV-4 C4 660", 25, "--yes --allow-closing");
    bank("24 1792.25 LOCKBOX TOTAL 7");
    listed("INV-4 C4 660", 18, "--yes --allow-closing");
    none(inbox());
    pay(24, "INV-3 309.75 --ref CHK-3");
    same(balances(), "INV-4 660");
    same_number(collected(), 179225);
    tally("bank undo %s", text(tally("bank list"), "0.entry"));
    same_number(collected(), 100000);
    same(balances(), "INV-4 660");
}

static void a_named_credit_takes_its_payment_from_a_deposit(void **state)
{
    (void)state;
    open_books("INV-1 C1 500; INV-2 C2 500");
    pay(25, "INV-1 500");
    pay(24, "INV-2 500");
    bank("23 500 DEPOSIT");
    bank("23 500 DEPOSIT; 21 500 ALDER CAFE INV-1");
    none(inbox());
    same_number(collected(), 100000);
    same_number(stored("SELECT count(DISTINCT case_id) FROM sighting WHERE route = 'bank'"), 2);
}

static void a_person_names_what_a_deposit_holds(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(25, "INV-1 1000 --ref CHK-1");
    pay(25, "INV-2 482.50 --ref CHK-2");
    pay(23, "INV-4 660 --ref CHK-4");
    bank("22 1582.50 DEPOSIT 1; 21 650 DEPOSIT 2");
    tally_exits(2, "bank assign %s --same-as CHK-1", waiting_entry("DEPOSIT 1"));
    tally("bank assign %s --same-as C1:CHK-1 INV-2=482.50 INV-3", waiting_entry("DEPOSIT 1"));
    has(text(only(inbox()), "candidates.0.reason"), "less a fee of");
    tally("bank assign %s --candidate 1", waiting_entry("DEPOSIT 2"));
    same(balances(), "INV-3 209.75");
    same_number(collected(), 224250);
    same_number(stored("SELECT sum(fee_minor) FROM sighting"), 1000);
    pay(15, "INV-3 60 --ref CHK-5");
    bank("14 60 ZETA HOLDINGS");
    tally("bank assign %s INV-3 --again", waiting_entry("ZETA HOLDINGS"));
    same(balances(), "INV-3 89.75");
}

static void a_list_that_showed_a_payment_needs_no_question(void **state)
{
    (void)state;
    open_books(BOOKS);
    listed("INV-1 C1 600; INV-4 C4 660", 25, "--yes --allow-closing");
    pay(27, "INV-1 400");
    pay(20, "C2 482.50");
    bank("23 309.75 CEDAR DENTAL");
    listed("INV-1 C1 600; INV-4 C4 660", 11, "--yes");
    none(inbox());
    same(balances(), "INV-1 600; INV-4 660");
    same_number(collected(), 119225);
}

static void import_payments(int code, const char *rows)
{
    const char *csv = "Invoice,Day,Id,Paid\n";

    EACH (row, table(rows, "ago id invoice amount"))
        append(csv, "%s,%s,%s,%s\n", text(row, "invoice"), ago((int)number(row, "ago")),
               text(row, "id"), text(row, "amount"));
    write_file("paid.yaml", MAPPING("Id") "    - entry: PAYMENT\n"
                                          "      body: {amount_minor: {column: Paid}}\n");
    tally_exits(code, "import %s --map paid.yaml", write_file("paid.csv", csv));
}

static void an_import_is_a_route(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    write_file("debts.yaml",
               MAPPING("Invoice") "    - entry: AGREEMENT\n"
                                  "      body: {debt_class: commercial, jurisdiction: US-TX, "
                                  "currency: 840, policy: us-commercial-plain, principal_minor: "
                                  "{column: Open Balance}}\n");
    tally("import %s --map debts.yaml",
          write_file("debts.csv", format("Invoice,Day,Amount,Open Balance\nINV-1,%s,1000,1000\n"
                                         "INV-2,%s,1000,600\n",
                                         ago(30), ago(30))));
    pay(12, "INV-1 100 --ref A");
    for (int twice = 0; twice < 2; twice++)
        import_payments(0, "10 x1 INV-1 100; 3 x2 INV-1 100");
    import_payments(8, "5 x3 INV-2 400");
    has(text(tally_exits(6, "pay INV-2 400 --date %s", ago(5)), ""), "partly paid");
    import_payments(0, "0 x4 INV-2 400");
    same(balances(), "INV-1 800; INV-2 200");
}

static void a_deposited_check_is_known_by_its_number(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 150 --ref CHK-3259");
    bank("25 150 REMOTE DEPOSIT CHECK 3258; 22 150 REMOTE DEPOSIT CHECK 3259");
    tally("bank assign %s INV-1", text(only(inbox()), "entry"));
    same_number(collected(), 30000);
    same(text(find(tally("bank list"), "state", "recorded"), "date"), ago(22));
}

static void a_list_has_shown_only_some_checks_of_a_deposit(void **state)
{
    const char *entry;

    (void)state;
    open_books(BOOKS);
    listed("INV-1 C1 600; INV-2 C2 482.50; INV-3 C3 309.75; INV-4 C4 660", 25, "--yes");
    bank("24 500 DEPOSIT");
    entry = waiting_entry("DEPOSIT");
    tally_exits(6, "bank assign %s INV-1=400 INV-4=100", entry);
    tally("bank assign %s INV-1=400 INV-4=100 --in-list", entry);
    same(balances(), "INV-1 600; INV-2 482.50; INV-3 309.75; INV-4 560");
    same_number(collected(), 50000);
}

static void a_short_wire_waits_if_it_is_small_or_a_list_has_closed_its_invoice(void **state)
{
    (void)state;
    open_books("INV-1 C1 300; INV-3 C1 700; INV-2 C2 184.28");
    listed("INV-2 C2 184.28", 14, "--yes");
    bank("17 980 WIRE IN ALDER CAFE INV-1 INV-3; 13 159.28 WIRE IN BIRCH TOOLS INV-2");
    same(list(inbox(), "candidates.1.fee_minor"), "2000; 2500");
    EACH (entry, inbox())
        tally("bank assign %s --candidate 2", text(entry, "entry"));
    same(balances(), "");
    same_number(collected(), 118428);
}

static void a_list_of_yesterday_shows_a_payment_that_is_dated_today(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(20, "INV-2 482.50");
    for (int twice = 0; twice < 2; twice++)
        listed("INV-1 C1 1000; INV-3 C3 309.75; INV-4 C4 660", 21, "--yes");
    same(balances(), "INV-1 1000; INV-3 309.75; INV-4 660");
    same_number(collected(), 48250);
}

static void a_transfer_is_no_part_of_a_deposit(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 100 --method transfer");
    pay(24, "INV-2 275 --method check");
    bank("23 375 DEPOSIT");
    bank("23 375 DEPOSIT; 22 100 ACH CREDIT ALDER CAFE INV-1");
    same_number(collected(), 37500);
    same(text(only(inbox()), "text"), "DEPOSIT");
}

static void the_payer_cites_an_invoice_that_was_reissued(void **state)
{
    (void)state;
    open_books("INV-1 C1 1000; INV-2 C2 500");
    listed("INV-7 C1 1000; INV-2 C2 500", 30, "--yes");
    pay(22, "INV-7 1000");
    bank("23 1000 ALDER CAFE INV-1");
    listed("INV-2 C2 500", 10, "--yes");
    none(inbox());
    same(balances(), "INV-2 500");
    same_number(collected(), 100000);
}

static void an_assigned_deposit_leaves_last_weeks_payment_alone(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(25, "INV-1 200");
    bank("24 200 MOBILE DEPOSIT; 17 200 DEPOSIT");
    tally("bank assign %s INV-1", waiting_entry("DEPOSIT"));
    none(inbox());
    same_number(collected(), 40000);
}

static void a_person_takes_a_payment_that_was_linked_out_of_turn(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 150 --ref A");
    bank("24 135 WIRE IN ALDER CAFE INV-1; 17 150 WIRE IN ALDER CAFE INV-1");
    pay(17, "INV-1 150 --ref B");
    tally("bank assign %s --same-as A", text(only(inbox()), "entry"));
    none(inbox());
    same_number(collected(), 30000);
    same_number(stored("SELECT count(DISTINCT payment) FROM sighting WHERE route = 'bank'"), 2);
}

static void a_reissued_invoice_is_no_sure_part_of_a_deposit(void **state)
{
    (void)state;
    open_books(BOOKS);
    listed("INV-1 C1 1000; INV-7 C2 482.50; INV-4 C4 660", 25, "--yes --allow-closing");
    bank("26 792.25 DEPOSIT");
    same_number(count(inbox()), 1);
    same_number(collected(), 0);
}

static void an_invoice_is_reissued_and_partly_paid_between_two_lists(void **state)
{
    (void)state;
    open_books("INV-1 C1 1000; INV-2 C2 482.50");
    listed("INV-7 C1 20; INV-8 C2 82.50", 20, "--yes --allow-closing");
    bank("22 980 ALDER CAFE INV-7");
    tally("bank assign %s INV-7 --in-list", text(only(inbox()), "entry"));
    has(text(tally_exits(6, "pay INV-8 400 --date %s", ago(22)), ""), "was that this payment");
    pay(22, "INV-8 400 --in-list");
    same(balances(), "INV-7 20; INV-8 82.50");
    same_number(collected(), 138000);
}

static void a_part_that_the_payer_never_meant_is_no_sure_link(void **state)
{
    (void)state;
    open_books("INV-1 C1 173.59; INV-2 C1 581");
    pay(20, "C1 581");
    assert_int_equal(by_api(request("INV-1", 17359, 20, ""), NULL), TL_ERR_CONFLICT);
    assert_int_equal(by_api(request("INV-1", 17359, 20, ", \"again\": true"), NULL), TL_OK);
    assert_int_equal(by_api(request("INV-2", 58100, 18, ""), NULL), TL_OK);
    same(balances(), "");
    same_number(collected(), 75459);
}

static void a_late_report_beside_an_equal_invoice_may_be_a_second_payment(void **state)
{
    (void)state;
    open_books("INV-1 C1 875; INV-2 C1 875");
    bank("30 875 ALDER CAFE INV-1");
    assert_int_equal(by_api(request("INV-1", 87500, 22, ""), NULL), TL_ERR_CONFLICT);
    assert_int_equal(by_api(request("INV-1", 87500, 28, ""), NULL), TL_OK);
    same_number(collected(), 87500);
}

static void a_round_installment_is_not_known_by_its_amount(void **state)
{
    (void)state;
    open_books("INV-1 C1 1500; INV-2 C2 1750");
    listed("INV-1 C1 1250; INV-2 C2 1250", 20, "--yes");
    bank("26 250 DEPOSIT");
    same_number(count(inbox()), 1);
    same_number(collected(), 0);
}

static void a_later_credit_does_not_take_the_payment_that_an_earlier_one_asks_about(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 250 --ref A");
    bank("30 250 ALDER CAFE INV-1; 22 250 ACH ALDER CAFE INV-1");
    same_number(count(inbox()), 2);
    tally("bank assign %s --same-as A", waiting_entry("ALDER CAFE INV-1"));
    none(inbox());
    same_number(collected(), 50000);
}

static void a_list_has_shown_one_of_a_customers_two_checks(void **state)
{
    (void)state;
    open_books("INV-1 C1 650; INV-2 C1 650; INV-3 C2 500");
    listed("INV-2 C1 650; INV-3 C2 500", 30, "--yes");
    bank("28 1300 DEPOSIT");
    tally_exits(6, "bank assign %s INV-1=650 INV-2=650", waiting_entry("DEPOSIT"));
    tally("bank assign %s INV-1=650 INV-2=650 --in-list", waiting_entry("DEPOSIT"));
    same(balances(), "INV-3 500");
}

static void a_check_that_no_list_showed_leaves_a_much_later_row_alone(void **state)
{
    (void)state;
    open_books("INV-1 C1 900; INV-2 C2 500");
    listed("INV-1 C1 900; INV-2 C2 400", 33, "--yes");
    listed("INV-1 C1 900; INV-2 C2 400", 26, "--yes");
    listed("INV-1 C1 900; INV-2 C2 400", 19, "--yes");
    listed("PMT-1 C1 -900; INV-1 C1 900; INV-2 C2 400", 12, "--yes");
    bank("31 1000 DEPOSIT");
    tally("bank assign %s INV-1=900 INV-2=100 --in-list", waiting_entry("DEPOSIT"));
    same_number(net("INV-1"), 0);
}

static void a_payout_asks_about_a_card_payment_of_a_later_day(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(20, "INV-1 200 --method card");
    bank("24 193.90 BANKCARD DEP");
    same_number(count(inbox()), 1);
}

static void a_credit_row_is_the_overpayment_that_was_not_refunded(void **state)
{
    (void)state;
    open_books("INV-1 C1 500; INV-2 C1 500; INV-3 C2 500; INV-4 C2 500; INV-5 C3 100");
    for (int i = 1; i <= 4; i++)
        pay(35, format("INV-%d 600 --again", i));
    listed("PMT-1 C1 -100; PMT-2 C1 -100; PMT-3 C2 -100; PMT-4 C2 -100; INV-5 C3 100", 30,
           "--yes --allow-closing");
    tally("customer refund INV-1 100 --date %s", ago(25));
    tally("customer refund INV-4 100 --date %s", ago(25));
    listed("PMT-2 C1 -100; PMT-3 C2 -100; INV-5 C3 100", 15, "--yes");
    same(balances(), "INV-2 -100; INV-3 -100; INV-5 100");
}

static void records_without_sightings_migrate(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(22, "INV-2 100 --ref A");
    pay(22, "INV-3 100 --ref B");
    bank("20 400 ALDER CAFE INV-1; 20 100 BIRCH TOOLS INV-2");
    tl_db_script(records(), "DROP TABLE sighting; DELETE FROM step WHERE part LIKE 'sightings%'");
    assert_int_equal(tl_tables_upgrade(records(), NULL), TL_OK);
    pay(21, "INV-1 400 --ref C");
    same_number(stored("SELECT count(*) FROM sighting WHERE route = 'bank'"), 2);
    has(text(tally_exits(6, "pay INV-3 100 --ref D --date %s", ago(21)), ""), "'B'");
    bank("19 100 BIRCH TOOLS INV-2; 19 100 CEDAR DENTAL INV-3");
    same_number(collected(), 70000);
    none(inbox());
}

static void a_payment_goes_to_the_invoice_that_any_route_names(void **state)
{
    (void)state;
    open_books("INV-11 C11 300; INV-21 C11 900; INV-12 C12 300; INV-22 C12 900; INV-13 C13 300; "
               "INV-23 C13 900; INV-14 C14 300; INV-24 C14 900");
    pay(22, "C11 401 --ref CHK-1");
    pay(22, "C13 403.10 --ref CHK-3");
    pay(22, "C14 403.90 --ref CHK-4");
    for (int twice = 0; twice < 2; twice++)
        bank("20 401 SHOP C11 INV-21; 20 402 SHOP C12 INV-22; 20 807 DEPOSIT");
    pay(22, "C12 402 --ref CHK-2");
    for (int twice = 0; twice < 2; twice++) {
        assert_int_equal(by_api(request("INV-23", 40310, 21, ", \"ref\": \"erp-7\""), NULL), TL_OK);
        pay(22, "C11 401 --ref CHK-1");
    }
    same(balances(), "INV-11 300; INV-12 300; INV-13 300; INV-21 499; INV-22 498; INV-23 496.90; "
                     "INV-24 796.10");
    same_number(collected(), 161000);
    none(inbox());
    tally("pay reverse C11 --ref CHK-1 --reason bounced");
    same_number(net("INV-21"), 90000);
    /* The deposit still has its payments. */
    bank("20 401 SHOP C11 INV-21; 20 402 SHOP C12 INV-22; 20 807 DEPOSIT; 19 403.10 SHOP C13 "
         "INV-23");
    same_number(net("INV-23"), 9380);
}

static void round_amounts_hold_a_deposit_only_loosely(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 200");
    pay(24, "INV-2 50");
    bank("23 250 DEPOSIT");
    none(inbox());
    bank("23 250 DEPOSIT; 22 200 ACH CREDIT ALDER CAFE INV-1");
    same_number(collected(), 25000);
    same(text(only(inbox()), "text"), "DEPOSIT");
}

static void round_decreases_post_once_the_lists_have_the_whole_deposit(void **state)
{
    (void)state;
    open_books("INV-1 C1 201; INV-2 C2 99; INV-3 C3 126; INV-4 C4 174; INV-5 C5 999");
    listed("INV-3 C3 126; INV-4 C4 174; INV-5 C5 999", 25, "--yes --allow-closing");
    bank("24 300 DEPOSIT");
    has(text(only(inbox()), "reason"), "leave it");
    listed("INV-5 C5 999", 15, "--yes --allow-closing");
    same_number(count(at(only(inbox()), "candidates")), 2);
    same_number(collected(), 0);
}

static void without_a_bank_an_equal_installment_is_a_question(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 100");
    assert_int_equal(by_api(request("INV-1", 10000, 21, ""), NULL), TL_ERR_CONFLICT);
    assert_int_equal(by_api(request("INV-1", 10000, 24, ""), NULL), TL_ERR_CONFLICT);
    assert_int_equal(by_api(request("INV-1", 10000, 24, ", \"again\": true"), NULL), TL_OK);
    same_number(collected(), 20000);
    /* In a series, one route's late entry may fall on the day of the next payment. */
    pay(17, "INV-1 100 --again");
    assert_int_equal(by_api(request("INV-1", 10000, 17, ""), NULL), TL_ERR_CONFLICT);
}

static void a_wire_for_a_part_may_have_lost_a_large_share(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 50");
    bank("24 30 WIRE IN ALDER CAFE INV-1; 24 80 WIRE IN BIRCH TOOLS INV-2");
    same_number(count(inbox()), 2);
    tally("bank assign %s --candidate 1", waiting_entry("WIRE IN ALDER CAFE INV-1"));
    same_number(stored("SELECT sum(fee_minor) FROM sighting"), 2000);
    same_number(collected(), 5000);
}

static void a_list_of_yesterday_shows_a_part_that_was_typed_without_a_date(void **state)
{
    (void)state;
    open_books(BOOKS);
    tally("pay INV-1 150");
    for (int twice = 0; twice < 2; twice++)
        listed("INV-1 C1 850; INV-2 C2 482.50; INV-3 C3 309.75; INV-4 C4 660", 1, "--yes");
    same_number(net("INV-1"), 85000);
}

static void a_list_of_yesterday_shows_such_an_overpayment_as_a_credit_row(void **state)
{
    (void)state;
    open_books("INV-1 C1 400; INV-2 C2 500");
    pay(20, "INV-1 400");
    listed("INV-2 C2 500", 15, "--yes");
    tally("pay INV-1 400");
    for (int twice = 0; twice < 2; twice++)
        listed("PMT-1 C1 -400; INV-2 C2 500", 1, "--yes");
    same(balances(), "INV-1 -400; INV-2 500");
}

static void a_list_of_yesterday_shows_such_a_part_with_another_one(void **state)
{
    (void)state;
    open_books(BOOKS);
    tally("pay INV-1 150");
    listed("INV-1 C1 700; INV-2 C2 482.50; INV-3 C3 309.75; INV-4 C4 660", 1, "--yes");
    same_number(net("INV-1"), 70000);
}

static void a_payment_on_the_customer_makes_room_for_one_that_names_the_invoice(void **state)
{
    (void)state;
    open_books("INV-1 C1 250; INV-2 C1 250; INV-3 C2 300; INV-4 C2 400");
    pay(20, "C1 250 --ref CHK-2");
    assert_int_equal(by_api(request("INV-2", 25000, 17, ""), NULL), TL_ERR_CONFLICT);
    pay(24, "INV-1 250 --ref CHK-1");
    pay(20, "C2 400 --ref CHK-4");
    bank("24 300 DEPOSIT");
    tally("bank assign %s INV-3", waiting_entry("DEPOSIT"));
    same(balances(), "");
    same_number(collected(), 120000);
}

static void a_converted_receipt_may_be_a_typed_payment(void **state)
{
    const char *csv = "Date,Description,Amount,Currency\n";

    (void)state;
    open_books(BOOKS);
    EACH (row, table("INV-1 1000; INV-2 482.50; INV-3 309.75; INV-4 660", "invoice paid")) {
        pay(21, format("%s %s --method transfer --ref W%s", text(row, "invoice"), text(row, "paid"),
                       text(row, "paid")));
        append(csv, "%s,SEPA %s,500.00,EUR\n", ago(20), text(row, "invoice"));
    }
    bank_file(csv);
    tally("bank assign %s INV-1 --rate 2", waiting_entry("SEPA INV-1"));
    has(text(tally_exits(6, "bank assign %s INV-2 --rate 0.99", waiting_entry("SEPA INV-2")), ""),
        "W482.50");
    tally("bank assign %s INV-2 --rate 0.99 --same-as W482.50", waiting_entry("SEPA INV-2"));
    tally("bank assign %s --same-as W309.75", waiting_entry("SEPA INV-3"));
    tally_exits(2, "bank assign %s --same-as W660 --rate 2", waiting_entry("SEPA INV-4"));
    tally("bank assign %s --same-as W660 --rate 1.31", waiting_entry("SEPA INV-4"));
    none(inbox());
    same_number(collected(), 245225);
    same_number(stored("SELECT sum(received_minor) FROM sighting"), 200000);
    same_number(stored("SELECT sum(fee_minor) FROM sighting"), 500);
}

static void a_check_on_the_wrong_invoice_is_typed_again(void **state)
{
    const char *again = format("INV-2 500 --ref CHK-9b --method check --date %s", ago(30));

    (void)state;
    open_books("INV-1 C1 610; INV-2 C1 745");
    pay(30, "INV-1 500 --ref CHK-9 --method check");
    bank("29 500 DEPOSIT");
    listed("INV-1 C1 110; INV-2 C1 745", 26, "--yes");
    tally("pay reverse INV-1 --ref CHK-9 --reason error");
    has(text(tally_exits(6, "pay %s", again), ""), "in your books");
    has(text(tally_exits(6, "pay %s --in-list", again), ""), "in your books");
    has(text(tally_exits(6, "pay %s --not-in-list", again), ""), "still shows this check");
    listed("INV-1 C1 610; INV-2 C1 245", 5, "--yes");
    tally("pay %s --in-list", again);
    bank("29 500 DEPOSIT");
    same(balances(), "INV-1 610; INV-2 245");
    same(list(tally("report payments"), "invoice routes"), "INV-2 bank staff");
    same_number(collected(), 50000);
    bank("2 -500 RETURNED ITEM CHECK 9");
    same(balances(), "INV-1 610; INV-2 745");
}

static void a_mistyped_check_is_pointed_out_and_keeps_its_number(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(25, "INV-1 601 --ref CHK-11 --method check");
    pay(25, "INV-4 433 --ref CHK-77 --method check");
    bank("24 1043 DEPOSIT");
    has(text(only(inbox()), ""), "601.00 USD", "610.00 USD");
    tally("pay reverse INV-1 --ref CHK-11 --reason error");
    pay(25, "INV-1 610 --ref CHK-11b --method check");
    bank("17 -610 RETURNED ITEM CHECK 11");
    none(inbox());
    same_number(collected(), 43300);
}

static void a_wire_for_more_or_less_waits_until_its_gross_amount_is_known(void **state)
{
    (void)state;
    open_books(BOOKS);
    bank("24 400 WIRE IN ALDER CAFE INV-1; 24 300 WIRE IN DOGWOOD PRINT INV-4; 24 500 WIRE IN "
         "BIRCH TOOLS INV-2");
    same_number(count(inbox()), 3);
    tally("bank aside %s", waiting_entry("WIRE IN BIRCH TOOLS INV-2"));
    pay(24, "INV-4 300");
    tally("bank assign %s INV-1 --fee 25", text(only(inbox()), "entry"));
    same_number(collected(), 72500);
}

static void a_wire_that_lacks_a_flat_fee_is_the_payment_that_closed_the_invoice(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-2 482.50");
    bank("24 457.50 WIRE IN BIRCH TOOLS");
    none(inbox());
    same_number(collected(), 48250);
    same_number(stored("SELECT sum(fee_minor) FROM sighting"), 2500);
}

static void a_stranger_may_bring_a_recorded_payment_of_an_odd_amount(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 1000");
    pay(24, "INV-3 309.75");
    bank("23 1000 ACH CREDIT ZETA BILL PAY; 22 309.75 ACH CREDIT ZETA BILL PAY");
    same_number(number(only(inbox()), "amount_minor"), 100000);
    same_number(collected(), 130975);
}

/* At 2.6% and 0.10, the first payout is of 482.50 and 309.75, and the second is of 660.00. */
static void a_tariff_explains_a_terminals_payout(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(26, "INV-2 482.50 --method card");
    pay(26, "INV-3 309.75");
    pay(26, "INV-1 1000 --method card");
    listed("INV-5 C5 999", 25, "--yes --allow-closing");
    bank("24 771.45 BANKCARD DEP 1; 24 642.74 BANKCARD DEP 2; 24 981.07 BANKCARD DEP 3");
    same_number(count(inbox()), 2);
    listed("INV-5 C5 999", 15, "--yes");
    same(fields(only(inbox()), "text candidates.0.fee_minor"), "BANKCARD DEP 3 1893");
    same(balances(), "INV-5 999");
    same_number(collected(), 245225);
    same_number(stored("SELECT sum(fee_minor) FROM sighting"), 2080 + 1726);
}

static void a_deposit_explains_each_customers_oldest_decrease(void **state)
{
    (void)state;
    open_books("INV-1 C1 750; INV-2 C2 500");
    listed("INV-1 C1 600; INV-2 C2 500", 30, "--yes");
    listed("INV-1 C1 300; INV-2 C2 300", 16, "--yes");
    bank("28 273 DEPOSIT 1; 21 150 DEPOSIT 2; 14 150 DEPOSIT 3");
    tally("bank assign %s INV-1=150 INV-2=123", waiting_entry("DEPOSIT 1"));
    tally("bank assign %s INV-1", waiting_entry("DEPOSIT 2"));
    tally("bank assign %s INV-1 --in-list", waiting_entry("DEPOSIT 3"));
    same(balances(), "INV-1 300; INV-2 300");
    same_number(collected(), 57300);
}

static void a_check_of_a_deposit_explains_a_lists_credit_row(void **state)
{
    (void)state;
    open_books("INV-1 C1 875; INV-2 C1 910; INV-3 C2 500");
    pay(38, "INV-1 875");
    bank("37 875 DEPOSIT 1");
    listed("INV-2 C1 910; INV-3 C2 500", 30, "--yes");
    listed("PMT-1 C1 -875; INV-2 C1 910; INV-3 C2 500", 23, "--yes");
    bank("21 975 DEPOSIT 2");
    tally("bank assign %s INV-1=875 INV-3=100 --in-list", waiting_entry("DEPOSIT 2"));
    same_number(net("INV-1"), 0);
    same_number(collected(), 185000);
}

static void a_share_of_a_deposit_may_hold_an_entered_check_and_its_like(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 100 --ref CHK-7");
    bank("22 275 DEPOSIT");
    tally_exits(6, "bank assign %s INV-1=200 INV-2=75", waiting_entry("DEPOSIT"));
    tally("bank assign %s INV-1=100 INV-2=75 --same-as CHK-7", waiting_entry("DEPOSIT"));
    same_number(collected(), 27500);
}

static void a_person_states_a_fee_that_is_most_of_a_wire(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(24, "INV-1 47.81 --ref W-1");
    bank("24 22.81 WIRE IN ALDER CAFE");
    tally_exits(2, "bank assign %s --same-as W-1", text(only(inbox()), "entry"));
    tally("bank assign %s --same-as W-1 --fee 25", text(only(inbox()), "entry"));
    same_number(stored("SELECT sum(fee_minor) FROM sighting"), 2500);
    same_number(collected(), 4781);
}

static void an_assigned_deposit_asks_before_it_takes_anothers_payment(void **state)
{
    (void)state;
    open_books(BOOKS);
    pay(21, "INV-1 50");
    bank("25 50 DEPOSIT 1; 20 50 DEPOSIT 2");
    has(text(tally_exits(6, "bank assign %s INV-1", waiting_entry("DEPOSIT 2")), ""),
        "another entry");
    tally("bank assign %s INV-1 --again", waiting_entry("DEPOSIT 2"));
    none(inbox());
    same_number(collected(), 10000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_wire_for_more_or_less_waits_until_its_gross_amount_is_known),
        MEMBER_TEST(a_wire_that_lacks_a_flat_fee_is_the_payment_that_closed_the_invoice),
        MEMBER_TEST(a_stranger_may_bring_a_recorded_payment_of_an_odd_amount),
        MEMBER_TEST(a_list_of_yesterday_shows_such_a_part_with_another_one),
        MEMBER_TEST(a_list_of_yesterday_shows_such_an_overpayment_as_a_credit_row),
        MEMBER_TEST(a_share_of_a_deposit_may_hold_an_entered_check_and_its_like),
        MEMBER_TEST(a_person_states_a_fee_that_is_most_of_a_wire),
        MEMBER_TEST(an_assigned_deposit_asks_before_it_takes_anothers_payment),
        MEMBER_TEST(a_tariff_explains_a_terminals_payout),
        MEMBER_TEST(a_deposit_explains_each_customers_oldest_decrease),
        MEMBER_TEST(a_check_of_a_deposit_explains_a_lists_credit_row),
        MEMBER_TEST(a_mistyped_check_is_pointed_out_and_keeps_its_number),
        MEMBER_TEST(a_check_on_the_wrong_invoice_is_typed_again),
        MEMBER_TEST(a_converted_receipt_may_be_a_typed_payment),
        MEMBER_TEST(three_routes_in_each_order),
        MEMBER_TEST(a_link_is_said_and_can_be_undone),
        MEMBER_TEST(a_doubt_has_candidates_until_it_is_answered),
        MEMBER_TEST(weekly_payments_stay_apart),
        MEMBER_TEST(one_check_for_two_invoices),
        MEMBER_TEST(deposits_match_checks_typed_before_or_after),
        MEMBER_TEST(a_deposit_collects_what_only_lists_showed),
        MEMBER_TEST(a_named_credit_takes_its_payment_from_a_deposit),
        MEMBER_TEST(a_person_names_what_a_deposit_holds),
        MEMBER_TEST(a_list_that_showed_a_payment_needs_no_question),
        MEMBER_TEST(an_import_is_a_route),
        MEMBER_TEST(a_deposited_check_is_known_by_its_number),
        MEMBER_TEST(a_list_has_shown_only_some_checks_of_a_deposit),
        MEMBER_TEST(a_short_wire_waits_if_it_is_small_or_a_list_has_closed_its_invoice),
        MEMBER_TEST(a_list_of_yesterday_shows_a_payment_that_is_dated_today),
        MEMBER_TEST(a_transfer_is_no_part_of_a_deposit),
        MEMBER_TEST(the_payer_cites_an_invoice_that_was_reissued),
        MEMBER_TEST(an_assigned_deposit_leaves_last_weeks_payment_alone),
        MEMBER_TEST(a_payment_goes_to_the_invoice_that_any_route_names),
        MEMBER_TEST(round_amounts_hold_a_deposit_only_loosely),
        MEMBER_TEST(round_decreases_post_once_the_lists_have_the_whole_deposit),
        MEMBER_TEST(without_a_bank_an_equal_installment_is_a_question),
        MEMBER_TEST(a_wire_for_a_part_may_have_lost_a_large_share),
        MEMBER_TEST(a_list_of_yesterday_shows_a_part_that_was_typed_without_a_date),
        MEMBER_TEST(a_payment_on_the_customer_makes_room_for_one_that_names_the_invoice),
        MEMBER_TEST(a_person_takes_a_payment_that_was_linked_out_of_turn),
        MEMBER_TEST(a_reissued_invoice_is_no_sure_part_of_a_deposit),
        MEMBER_TEST(an_invoice_is_reissued_and_partly_paid_between_two_lists),
        MEMBER_TEST(a_part_that_the_payer_never_meant_is_no_sure_link),
        MEMBER_TEST(a_late_report_beside_an_equal_invoice_may_be_a_second_payment),
        MEMBER_TEST(a_round_installment_is_not_known_by_its_amount),
        MEMBER_TEST(a_later_credit_does_not_take_the_payment_that_an_earlier_one_asks_about),
        MEMBER_TEST(a_list_has_shown_one_of_a_customers_two_checks),
        MEMBER_TEST(a_check_that_no_list_showed_leaves_a_much_later_row_alone),
        MEMBER_TEST(a_payout_asks_about_a_card_payment_of_a_later_day),
        MEMBER_TEST(a_credit_row_is_the_overpayment_that_was_not_refunded),
        MEMBER_TEST(records_without_sightings_migrate)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
