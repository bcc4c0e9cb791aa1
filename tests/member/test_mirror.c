/* Whatever the bookkeeper does, and wherever a poll fails, the ledger ends as the books are.
 * TALLY_SEED repeats a run, and TALLY_CASES sets the rounds of the only test that then runs. */
#include "debiting.h"
#include "fake_books.h"
#include "sending.h"

#include "base/today.h"
#include "dry_run/stops_ahead.h"
#include "gen.h"
#include "records/books_reading.h"
#include "records/customers.h"
#include "records/mirror.h"
#include "records/restores.h"
#include "run/private.h"
#include "workspace/inside.h"

#include <stdlib.h>

static void start(const char *policy)
{
    creditor_start(policy);
    books_connect();
}

static const struct tl_json *polled(void)
{
    return tally("connect poll");
}

static void days_pass(int days)
{
    go(days_after(today(), days), 6);
}

static struct tl_records *records(void)
{
    return &member_workspace()->records;
}

static void sql(const char *script)
{
    tl_db_script(records()->db, script);
    assert_int_equal(tl_db_status(records()->db, NULL), TL_OK);
}

static void invoices_payments_and_credits(void **state)
{
    struct fake_record *alder, *one, *two, *three, *check, *memo;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    one = books_invoice(alder, "INV-1", 10000);
    two = books_invoice(alder, "INV-2", 20000);
    three = books_invoice(alder, "INV-3", 30000);
    one->r.po_number = "PO-77";
    same(list(at(polled(), "totals"), "currency books_minor ours_minor"), "USD 60000 60000");

    check = books_pay(one, 12000, 2);
    memo = books_money(TL_BOOKS_CREDIT, alder, 5000, 1);
    polled();
    same_number(collected(), 12000);
    same_number(net("INV-1"), 0);
    books_apply(check, two, 2000);
    books_apply(memo, two, 5000);
    three->r.number = "INV-33";
    books_touch(three);
    none(at(polled(), "differences"));
    same(balances(), "INV-2 130; INV-33 300");
    same_number(collected(), 12000);

    books_end(check, TL_BOOKS_DELETED);
    books_end(three, TL_BOOKS_VOID);
    books_invoice(alder, "INV-2", 700);
    polled();
    same(balances(), "INV-1 100; INV-2 150; INV-2 7");
    same(text(case_of("INV-33"), "stage"), "cancelled");
    same_number(collected(), 0);

    two->r.state = TL_BOOKS_WRITTEN_OFF;
    books_touch(two);
    polled();
    same(balances(), "INV-1 100; INV-2 7");
    go(today(), 8);
    polled();
    same(fields(only(at(polled(), "connections")), "requests changed entries"), "4 0 0");
}

static void the_night_finds_what_the_changes_lack(void **state)
{
    struct fake_record *alder, *one, *two, *check;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    one = books_invoice(alder, "INV-1", 10000);
    two = books_invoice(alder, "INV-2", 20000);
    check = books_pay(one, 4000, 0);
    polled();
    go(today(), 9);
    polled();
    books_end(check, TL_BOOKS_DELETED);
    two->r.state = TL_BOOKS_DELETED;
    one->changed_s = check->changed_s = 0;
    polled();
    same(balances(), "INV-1 60; INV-2 200");
    days_pass(1);
    polled();
    same(balances(), "INV-1 100");
    same_number(collected(), 0);
}

static void a_payment_counts_once(void **state)
{
    struct fake_record *alder, *one, *two, *check;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    one = books_invoice(alder, "INV-1001", 10000);
    two = books_invoice(alder, "INV-1002", 25000);
    polled();
    bank("1 100 ALDER SUPPLY INV-1001");
    same(list(at(polled(), "differences"), "number books_minor ours_minor reason"),
         "INV-1001 10000 0 the books lack a payment, credit or write-off");
    books_pay(one, 10000, 2);
    check = books_pay(two, 7000, 0);
    same(fields(only(at(polled(), "connections")), "payments linked"), "1 1");
    bank("0 70 ALDER SUPPLY INV-1002");
    same(balances(), "INV-1002 180");
    same_number(collected(), 17000);

    /* Records from before the first poll come back, and the books have changed meanwhile. */
    sql("DELETE FROM books_mirror; DELETE FROM books_share; DELETE FROM sighting WHERE route ="
        " 'books'; DELETE FROM connection_slot WHERE slot <> 'settings'");
    assert_int_equal(tl_restores_add(records(), NULL), TL_OK);
    books_unapply(check);
    none(at(polled(), "differences"));
    same_number(net("INV-1002"), 25000);
    same_number(collected(), 17000);
}

/* Staff have the check on one invoice, and the books on the other. */
static void a_doubtful_payment_lowers_the_balance_once(void **state)
{
    struct fake_record *alder, *two;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    books_invoice(alder, "INV-1", 10000);
    two = books_invoice(alder, "INV-2", 20000);
    polled();
    tally("pay INV-1 40.00");
    books_pay(two, 4000, 0);
    same(fields(only(at(polled(), "connections")), "payments doubts"), "0 1");
    has(said(), "may be recorded ones");
    same(balances(), "INV-1 100; INV-2 160");
    same_number(collected(), 4000);
}

static void a_returned_check_is_reversed_once(void **state)
{
    struct fake_record *check;

    (void)state;
    start(PLAIN_POLICY);
    check = books_pay(books_invoice(books_customer("Alder Supply"), "INV-1", 10000), 4000, 0);
    polled();
    days_pass(2);
    tally("pay reverse INV-1 40.00 --reason bounced");
    check->r.number = "2041";
    books_touch(check);
    polled();
    same(balances(), "INV-1 100");
    books_end(check, TL_BOOKS_DELETED);
    none(at(polled(), "differences"));
    same(fields(case_of("INV-1"), "principal_minor paid_minor reversals"), "10000 0 1");
}

/* The summary's lines about money. */
static const char *week(void)
{
    struct tl_json *sums = tl_json_array();

    (void)kept(sums);
    EACH (row, tally("report collected --since %s", ago(TL_MONEY_WEEK_DAYS)))
        tl_money_week_collected(sums, "", row);
    EACH (row, tally("report payments --since %s", ago(TL_MONEY_WEEK_DAYS)))
        tl_money_week_payment(sums, "", row);
    return text(kept(tl_money_week_lines(sums, records())), "");
}

static const struct tl_json *taken_back(void)
{
    return where(tally("work tasks"), "what", "taken_back");
}

/* A deposit that was linked by its amount waits again, with its candidates. */
static void unlink_deposit(const char *minor)
{
    tally("bank undo %s", text(find(tally("bank list"), "amount_minor", minor), "entry"));
}

static void a_moved_payment_is_the_same_money(void **state)
{
    struct fake_record *hill, *one, *two, *check, *named;

    (void)state;
    start(PLAIN_POLICY);
    hill = books_customer("Hill Supply");
    one = books_invoice(hill, "INV-1016", 120000);
    two = books_invoice(hill, "INV-1017", 50000);
    polled();
    days_pass(1);
    check = books_pay(two, 50000, 0);
    named = books_pay(one, 7000, 0);
    polled();
    days_pass(1);
    bank("0 500 MOBILE DEPOSIT; 0 70 HILL SUPPLY INV-1016");
    unlink_deposit("50000");
    days_pass(5);
    books_unapply(check);
    books_unapply(named);
    books_apply(check, one, 50000);
    books_apply(named, two, 7000);
    polled();
    has(tally_prints(0, "bank inbox"), "1. INV-1016 of Hill Supply: this payment on the ledger");
    lacks(output(), "list");
    bank("0 -5 SERVICE FEE");
    tally("bank assign %s --candidate 1", waiting_entry("MOBILE DEPOSIT"));
    none(inbox());
    none(at(polled(), "differences"));
    same(balances(), "INV-1016 700; INV-1017 430");
    same_number(collected(), 57000);
    same(week(), "[\"in the last 7 days: 2 payments, net 570.00 USD\"]");
    none(taken_back());
}

static void what_the_books_take_back_is_told_and_is_not_less_owed(void **state)
{
    struct fake_record *green, *one, *two, *check, *lowered;

    (void)state;
    start(PLAIN_POLICY);
    green = books_customer("Green Supply");
    one = books_invoice(green, "INV-1", 134075);
    two = books_invoice(green, "INV-2", 90000);
    polled();
    days_pass(1);
    check = books_pay(one, 134075, 0);
    lowered = books_pay(two, 30000, 0);
    polled();
    days_pass(1);
    two->r.total_minor -= 20000;
    two->r.open_minor -= 20000;
    books_touch(two);
    polled();
    days_pass(2);
    books_end(check, TL_BOOKS_DELETED);
    books_unapply(lowered);
    lowered->r.total_minor = lowered->r.open_minor = 25000;
    books_apply(lowered, two, 25000);
    polled();
    has(week(), "1 payment, net 250.00 USD; besides, your books show 200.00 USD less owed",
        "took back 1,390.75 USD of 2 payments");
    same(sorted(taken_back(), "text"), "a customer paid 1,340.75 USD that your books took back; a "
                                       "customer paid 50.00 USD that your books took back");
    days_pass(TL_TAKEN_BACK_DAYS + 1);
    none(taken_back());
}

static void a_week_counts_what_went_back_apart(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 100; INV-2 C2 100", 0, "--yes");
    tally("pay INV-1 40.00 --method card");
    tally("pay INV-2 30.00 --method check");
    go("2070-07-02", 12);
    tally("day close --catch-up");
    tally("month close 2070-06");
    tally("pay reverse INV-1 40.00 --reason chargeback");
    tally("pay reverse INV-2 30.00 --reason bounced");
    has(week(), "no payments, 1 returned payment, 1 chargeback, net -70.00 USD");
}

static void only_payments_of_the_books_make_up_a_deposit(void **state)
{
    struct fake_record *baker, *evans, *one, *two;

    (void)state;
    start(PLAIN_POLICY);
    baker = books_customer("Baker Supply");
    evans = books_customer("Evans Supply");
    one = books_invoice(baker, "INV-1", 100000);
    two = books_invoice(evans, "INV-2", 100000);
    polled();
    days_pass(1);
    one->r.total_minor = one->r.open_minor = 80000;
    books_touch(one);
    books_apply(books_money(TL_BOOKS_CREDIT, evans, 30000, 0), two, 30000);
    books_pay(one, 4100, 0);
    books_pay(two, 2300, 0);
    polled();
    days_pass(1);
    bank("0 500 DEPOSIT; 0 200 MOBILE DEPOSIT; 0 64 FROM SOMEBODY ELSE");
    unlink_deposit("6400");
    lacks(text(inbox(), ""), "list");
    has(tally_prints(0, "bank inbox"), "INV-1 (41.00) of Baker Supply",
        "INV-2 (23.00) of Evans Supply");
    same_number(collected(), 6400);
}

static void books_that_are_read_stand_in_for_bank_files(void **state)
{
    (void)state;
    sending_start(NULL);
    books_connect();
    books_invoice(books_customer("Alder Supply"), "INV-1", 10000);
    polled();
    bank("0 -5 SERVICE FEE");
    morning(8, 11);
    polled();
    same_number(count(pass(0, "")), 1);
    none(kept(tl_stops_ahead(records(), tl_today())));

    assert_int_equal(tl_connection_slot_write(
                         records(), "bank", "settings",
                         parse("{\"vendor\": \"sftp\", \"ready\": true, \"signed_in_s\": 1}"),
                         NULL),
                     TL_OK);
    none(pass(ANY_EXIT, ""));
    has(output(), "has not read the bank");
}

/* The routine skips credit reports; an export by hand warns. */
static void stale_books_hold_debits_and_credit_reports(void **state)
{
    const char *profile = TL_TEST_EXAMPLES "/metro2/creditor.yaml";

    (void)state;
    debiting_start(NULL);
    books_connect();
    books_invoice(books_customer("Ann Able"), "A", 20000);
    tally("connect poll --class consumer --jurisdiction US-XX");
    plan("A", 2, "06-10", "");
    authorize("A", "");
    on_closed("06-09");
    tally_exits(8, "bank debit --out outbox");
    has(output(), "debits are on hold", "has not read Fake Books");
    none(files("outbox/*"));
    tally_exits(ANY_EXIT, "metro2 export stale.txt --vault --profile %s", profile);
    has(output(), "balances may be too high", "has not read Fake Books");
    polled();
    collect("06-09", "A 10000");
    tally_exits(ANY_EXIT, "metro2 export fresh.txt --vault --profile %s", profile);
    lacks(output(), "too high");
}

static void customers_have_records_and_jobs(void **state)
{
    struct fake_record *alder, *job, *idle;
    struct tl_customer_id id;
    struct tl_mirror_row row;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    job = books_customer("Warehouse");
    idle = books_customer("Birch Supply");
    job->r.parent_id = alder->id;
    books_invoice(job, "INV-1", 10000)->r.po_number = "PO-77";
    polled();
    id = tl_customer_id(records(), "books", "Alder Supply:Warehouse");
    same(tl_customer_care(records(), &id).parent.text,
         tl_customer_id(records(), "books", "Alder Supply").text);
    job->r.email = "new@example.com";
    books_touch(job);
    polled();
    has(text(tally("vault get INV-1 --purpose test"), ""), "new@example.com", "PO-77");

    tally("customer remove %s", tl_customer_id(records(), "books", "Birch Supply").text);
    tally("connect poll books --full");
    assert_true(
        tl_mirror_get(&(struct tl_mirror){records(), "books"}, TL_BOOKS_CUSTOMER, idle->id, &row));
    same(row.record.name, "");
    tl_mirror_row_free(&row);
}

static void files_come_before(void **state)
{
    struct fake_record *alder, *one, *two, *three;
    const char *head = "Number,Customer,Date,Due Date,Open Balance\n";
    const char *dates = NULL;
    const char *id;

    (void)state;
    creditor_start(PLAIN_POLICY);
    dates = format("Alder Supply,%s,%s", ago(40), ago(10));
    reconcile_file(0,
                   format("%sA1,%s,60.00\nA2,%s,200.00\nA3,%s,300.00\nA4,%s,1.00\nA5,%s,1.00\n"
                          "A6,%s,1.00\nA7,%s,1.00\n",
                          head, dates, dates, dates, dates, dates, dates, dates),
                   3, "--yes --source east");
    tally("hold 'Alder Supply'");
    id = text(case_of("A1"), "id");
    books_connect();
    alder = books_customer("Alder Supply");
    alder->r.number = "C-1";
    one = books_invoice(alder, "A1", 10000);
    two = books_invoice(alder, "A2", 20000);
    three = books_invoice(alder, "A3", 30000);
    books_pay(one, 4000, 8);
    books_pay(two, 20000, 1);
    books_pay(three, 5000, 1);
    books_invoice(alder, "A8", 800);
    tally_exits(6, "connect poll");
    has(output(), "allow-closing");
    none(at(tally("connect poll books --allow-closing"), "differences"));
    same(balances(), "A1 60; A3 250; A8 8");
    same_number(collected(), 25000);
    same(text(case_of("A1"), "id"), id);
    has(text(case_of("A8"), ""), "manual");
}

static void merged_customers_keep_their_holds(void **state)
{
    struct fake_record *alder, *birch, *cedar, *one, *three;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    birch = books_customer("Birch Supply");
    cedar = books_customer("Cedar Supply");
    one = books_invoice(alder, "INV-1", 10000);
    books_invoice(birch, "INV-2", 20000);
    three = books_invoice(cedar, "INV-3", 30000);
    polled();
    tally("hold 'Alder Supply'");
    alder->r.state = TL_BOOKS_DELETED;
    one->r.customer_id = birch->id;
    birch->r.name = "Birch and Alder";
    books_touch(birch);
    books_touch(one);
    polled();
    has(text(case_of("INV-2"), ""), "manual");
    same(sorted(tally("query"), "number customer"),
         "INV-1 Birch Supply; INV-2 Birch Supply; INV-3 Cedar Supply");

    /* This one is billed to another customer, and that takes consent. */
    three->r.customer_id = birch->id;
    books_touch(three);
    tally_exits(8, "connect poll");
    tally("connect poll books --allow-protected");
    same(text(find(tally("query"), "number", "INV-3"), "customer"), "Birch Supply");
}

static void messages_hold_and_link_to_the_books(void **state)
{
    struct fake_record *one;
    const struct tl_json *email;

    (void)state;
    sending_start(NULL);
    books_connect();
    books.link = "https://books.example.com/pay";
    one = books_invoice(books_customer("Alder Supply"), "INV-1", 10000);
    same_number(number(only(at(polled(), "connections")), "documents"), 1);
    has(text(tally("vault get INV-1 --purpose test"), ""), "forbids training");
    books.failure = TL_ERR_REFUSED;
    morning(1, 11);
    tally_exits(6, "connect poll");
    none(pass(ANY_EXIT, ""));
    has(output(), "has not read Fake Books", "signing in again");
    same(text(kept(tl_books_readings_due(records())), ""), "[]");
    books.failure = TL_OK;
    go(today(), 12);
    same_number(count(kept(tl_books_readings_due(records()))), 1);
    polled();
    email = only(pass(0, ""));
    has(text(email, "text"), format("%s/%s", books.link, one->id));
}

static void an_opt_out_survives_a_merge(void **state)
{
    struct fake_record *alder, *birch, *one;

    (void)state;
    sending_start(NULL);
    books_connect();
    alder = books_customer("Alder Supply");
    birch = books_customer("Birch Supply");
    one = books_invoice(alder, "INV-1", 10000);
    books_invoice(books_customer("Cedar Supply"), "INV-2", 10000);
    polled();
    tally("person report INV-1 stop-email");
    alder->r.merged_into = one->r.customer_id = birch->id;
    books_touch(alder);
    books_touch(one);
    morning(1, 11);
    polled();
    same(list(pass(ANY_EXIT, ""), "to"), "id4");
}

static void a_demand_reads_its_invoice_again(void **state)
{
    struct fake_record *one;

    (void)state;
    sending_start("policy: us-commercial\nversion: 1\ntitle: stern\nrules:\n"
                  "  - {id: demand, citation: our own rule, stages: [current], when: {since: "
                  "due_on, days: 11},"
                  " do: {action_due: demand}}\n");
    books_connect();
    one = books_invoice(books_customer("Alder Supply"), "INV-1", 10000);
    polled();
    morning(3, 11);
    polled();
    same(list(tally("work"), "kind"), "demand");
    books.failure = TL_ERR_UNREACHABLE;
    none(pass(ANY_EXIT, ""));
    has(output(), "must be read again");
    books.failure = TL_OK;
    polled();
    books_pay(one, 10000, 0)->changed_s = 0;
    one->changed_s = 0;
    none(pass(ANY_EXIT, ""));
    same(balances(), "");
}

static void terms_are_remembered(void **state)
{
    struct fake_record *alder;

    (void)state;
    start(PLAIN_POLICY);
    alder = books_customer("Alder Supply");
    tally_exits(2, "connect poll --policy other");
    tally("connect poll --policy us-commercial-plain --class public --jurisdiction US-NY --lag 2");
    books_invoice(alder, "INV-1", 10000);
    polled();
    same(fields(case_of("INV-1"), "debt_class jurisdiction"), "public US-NY");
    tally("pay INV-1 40.00");
    tally("credit INV-1 5.00 --reason returned_goods");
    days_pass(3);
    polled();
    same(balances(), "INV-1 60"); /* the lag ends a credit that the books lack, but no payment */
}

static void a_placement_reads_its_invoice_again(void **state)
{
    struct fake_record *one;

    (void)state;
    member_start((struct member_plan){.policy = PLAIN_POLICY, .with_agency = true});
    books_connect();
    one = books_invoice(books_customer("Alder Supply"), "INV-1", 10000);
    polled();
    one->r.state = TL_BOOKS_VOID;
    one->changed_s = 0;
    tally_exits(ANY_EXIT, "placement offer INV-1 agency");
    has(output(), "is not an open debt");
}

static void erasure_reaches_the_mirror(void **state)
{
    struct fake_record *alder, *one;
    struct tl_mirror_rows rows = {0};

    (void)state;
    member_start((struct member_plan){.policy = ERASABLE_POLICY});
    books_connect();
    alder = books_customer("Alder Supply");
    one = books_invoice(alder, "INV-1", 10000);
    polled();
    books_pay(one, 10000, 0)->r.number = "Alder's check";
    polled();
    tally("erasure request INV-1 --ground consent");
    await("copies", "erasure attest --all --json");
    tally("connect poll books --full");
    tl_mirror_load(&(struct tl_mirror){records(), "books"}, "1 = 1", NULL, 0, &rows);
    same_number(rows.count, 3);
    for (size_t i = 0; i < rows.count; i++)
        lacks(format("%s %s", text(rows.at[i].stored, ""), text(rows.at[i].notes, "")), "Alder",
              "INV-1", "example.com");
    tl_mirror_rows_free(&rows);
    books_invoice(alder, "INV-2", 500);
    polled();
    same(text(find(tally("query"), "principal_minor", "500"), "customer"), "Alder Supply");
}

/* ---- any bookkeeping ---- */

static struct gen dice;

static int64_t roll(int64_t sides)
{
    return (int64_t)gen_below(&dice, (uint64_t)sides);
}

/* A standing record, of that customer if one is given; or NULL. */
static struct fake_record *any(enum tl_books_kind kind, const char *customer, bool open)
{
    const size_t from = (size_t)roll((int64_t)books.count);

    for (size_t i = 0; i < books.count; i++) {
        struct fake_record *record = &books.record[(from + i) % books.count];

        if (record->r.kind == kind && record->r.state == TL_BOOKS_POSTED &&
            (!open || record->r.open_minor > 0) &&
            (customer == NULL || strcmp(record->r.customer_id, customer) == 0))
            return record;
    }
    return NULL;
}

/* Few amounts, so that changes often cancel out. */
static int64_t amount(void)
{
    return (roll(4) + 1) * 2500;
}

static void apply_some(struct fake_record *money)
{
    struct fake_record *invoice =
        money != NULL ? any(TL_BOOKS_INVOICE, money->r.customer_id, true) : NULL;

    if (invoice != NULL && money->r.open_minor > 0 && money->shares < FAKE_SHARES_MAX)
        books_apply(money, invoice,
                    money->r.open_minor < invoice->r.open_minor ? money->r.open_minor
                                                                : invoice->r.open_minor);
}

static void money_change(struct fake_record *money)
{
    if (money == NULL)
        return;
    switch (roll(4)) {
    case 0:
        books_end(money, TL_BOOKS_DELETED);
        break;
    case 1:
        money->r.dated_on = tl_today() - (int32_t)roll(5);
        break;
    case 2:
        books_unapply(money);
        money->r.total_minor = money->r.open_minor = amount();
        apply_some(money);
        break;
    default:
        books_unapply(money);
        apply_some(money);
    }
    books_touch(money);
}

static void invoice_change(struct fake_record *invoice)
{
    const int64_t more = amount();

    if (invoice == NULL)
        return;
    switch (roll(4)) {
    case 0:
        books_end(invoice, roll(2) == 0 ? TL_BOOKS_VOID : TL_BOOKS_DELETED);
        break;
    case 1:
        invoice->r.number = format("N-%d", (int)roll(6));
        break;
    case 2:
        invoice->r.due_on += 5;
        break;
    default:
        invoice->r.total_minor += more;
        invoice->r.open_minor += more;
    }
    books_touch(invoice);
}

static void keep_books(void)
{
    const struct fake_record *customer = any(TL_BOOKS_CUSTOMER, NULL, false);
    const enum tl_books_kind kind = roll(4) == 0 ? TL_BOOKS_CREDIT : TL_BOOKS_PAYMENT;
    const int64_t what = roll(10);

    if (what < 3)
        books_invoice(customer, format("N-%d", (int)roll(30)), amount() * 2);
    else if (what < 6)
        apply_some(books_money(kind, customer, amount(), (int)roll(4)));
    else if (what < 7)
        apply_some(any(kind, NULL, true));
    else if (what < 9)
        money_change(any(kind, NULL, false));
    else
        invoice_change(any(TL_BOOKS_INVOICE, NULL, false));
}

static void equals_the_books(const struct tl_json *result)
{
    const struct tl_json *cases = tally("query");
    int64_t cash = 0;
    int64_t open = 0;
    int64_t ours = 0;

    for (size_t i = 0; i < books.count; i++) {
        const struct tl_books_record *r = &books.record[i].r;
        struct tl_mirror_row row;
        char hex[2u * TL_ID_BYTES + 1u];

        cash += r->kind == TL_BOOKS_PAYMENT && r->state == TL_BOOKS_POSTED ? r->total_minor : 0;
        open += tl_mirror_open(r);
        (void)tl_mirror_get(&(struct tl_mirror){records(), "books"}, r->kind, r->id, &row);
        tl_hex(hex, tl_bytes(row.case_id.b, TL_ID_BYTES));
        ours = count(where(cases, "id", hex)) > 0 ? net_of(find(cases, "id", hex)) : 0;
        tl_mirror_row_free(&row);
        expect(ours == tl_mirror_open(r), "%s %s has %" PRId64 ", and its case %s %" PRId64,
               tl_books_kind_word(r->kind), r->id, tl_mirror_open(r), hex, ours);
    }
    same_number(sum(cases, "paid_minor"), cash);
    none(at(result, "differences"));
    same_number(sum(at(result, "totals"), "ours_minor"), open);
}

/* Whatever was edited, credited, moved or deleted, no credit is offered a decrease to explain. */
static void leaves_no_money_to_find(void)
{
    const char *rows = "0 25 DEPOSIT";

    for (int whole = 50; whole <= 200; whole += 25)
        rows = format("%s; 0 %d DEPOSIT", rows, whole);
    bank(rows);
    lacks(text(tally("bank list"), ""), "list");
    lacks(text(inbox(), ""), "list");
}

static void any_bookkeeping(void **state)
{
    const char *seed = getenv("TALLY_SEED");
    const char *cases = getenv("TALLY_CASES");
    const long rounds = cases != NULL ? strtol(cases, NULL, 10) : 12;

    (void)state;
    dice = gen_seed(seed != NULL ? strtoull(seed, NULL, 10) : 1);
    start(PLAIN_POLICY);
    books_customer("Alder Supply");
    books_customer("Birch Supply");
    books_customer("Birch Supply");
    polled();
    for (long round = 0; round < rounds && books.count < FAKE_RECORDS_MAX - 10u; round++) {
        for (int64_t left = roll(5); left >= 0; left--)
            keep_books();
        if (roll(3) == 0)
            days_pass((int)roll(6) + 1);
        books.event_at = books.requests + (unsigned)roll(12) + 1u;
        books.meanwhile = roll(2) == 0 ? keep_books : NULL;
        if (roll(2) == 0)
            tally_exits(ANY_EXIT, "connect poll");
        books.event_at = 0;
        equals_the_books(polled());
    }
    leaves_no_money_to_find();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(invoices_payments_and_credits),
        MEMBER_TEST(the_night_finds_what_the_changes_lack),
        MEMBER_TEST(a_payment_counts_once),
        MEMBER_TEST(a_doubtful_payment_lowers_the_balance_once),
        MEMBER_TEST(a_returned_check_is_reversed_once),
        MEMBER_TEST(a_moved_payment_is_the_same_money),
        MEMBER_TEST(what_the_books_take_back_is_told_and_is_not_less_owed),
        MEMBER_TEST(a_week_counts_what_went_back_apart),
        MEMBER_TEST(only_payments_of_the_books_make_up_a_deposit),
        MEMBER_TEST(books_that_are_read_stand_in_for_bank_files),
        MEMBER_TEST(stale_books_hold_debits_and_credit_reports),
        MEMBER_TEST(customers_have_records_and_jobs),
        MEMBER_TEST(files_come_before),
        MEMBER_TEST(merged_customers_keep_their_holds),
        MEMBER_TEST(messages_hold_and_link_to_the_books),
        MEMBER_TEST(an_opt_out_survives_a_merge),
        MEMBER_TEST(a_demand_reads_its_invoice_again),
        MEMBER_TEST(terms_are_remembered),
        MEMBER_TEST(a_placement_reads_its_invoice_again),
        MEMBER_TEST(erasure_reaches_the_mirror),
        MEMBER_TEST(any_bookkeeping)};

    if (getenv("TALLY_CASES") != NULL)
        cmocka_set_test_filter("any_bookkeeping");
    return cmocka_run_group_tests(tests, NULL, NULL);
}
