/* Each payment that we collect is in the books once, whatever is lost, refused or restored.
 * TALLY_SEED repeats a run. */
#include "fake_books.h"
#include "receivables.h"

#include "base/today.h"
#include "connections/private.h"
#include "gen.h"
#include "import/import.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include "tl/messages.h"

#include <stdlib.h>

#define ROUNDS   25
#define INVOICES 3
#define CARDS    (3 * ROUNDS)

static struct fake_record *alder, *one, *two;

static const struct tl_json *polled(void)
{
    return tally("connect poll");
}

static void days_pass(int days)
{
    go(days_after(today(), days), 6);
    polled();
}

static void start(void)
{
    creditor_start(PLAIN_POLICY);
    books_connect();
    alder = books_customer("Alder Supply");
    one = books_invoice(alder, "INV-1", 10000);
    two = books_invoice(alder, "INV-2", 20000);
    polled();
    tally("connect write books --account clearing");
}

/* ---- the processor ---- */

static const char *card(int id, int entry)
{
    return format(entry == 0 ? "card-%020d" : "card-%020d.%d", id, entry);
}

static void enter(const char *number, uint16_t type, const char *name, const void *body)
{
    struct tl_entry entry = {.type = type, .value_date = tl_today(), .ext_ref = tl_bytes_str(name)};
    struct tl_batch batch = {0};
    struct tl_import_result result;
    struct tl_why why = {0};

    assert_true(tl_unhex(entry.case_id.b, TL_ID_BYTES, text(case_of(number), "id")));
    assert_true(tl_batch_add_entry(&batch, &entry, body, 1));
    assert_int_equal(
        tl_import_run(&result, &batch,
                      &(struct tl_import_plan){.client = member_workspace()->client, .batch = 1},
                      &why),
        TL_OK);
    expect(result.faults.count == 0, "%s", result.faults.item[0].why);
    tl_faults_free(&result.faults);
    tl_batch_free(&batch);
}

static void paid(const char *number, const char *name, int64_t minor)
{
    enter(number, TL_ENTRY_PAYMENT, name,
          &(struct tl_body_payment){.amount_minor = minor, .method = TL_PAY_CARD});
}

/* The ledger has a refund with the reason `error`. */
static void taken_back(const char *number, const char *name, bool refund)
{
    enter(
        number, TL_ENTRY_PAYMENT_REVERSAL, name,
        &(struct tl_body_reversal){.payment = tl_bytes_str(name),
                                   .reason = refund ? TL_REVERSAL_ERROR : TL_REVERSAL_CHARGEBACK});
}

/* ---- what is so ---- */

static const char *written(void)
{
    const char *all = "";

    for (size_t i = 0; i < books.count; i++) {
        const struct tl_books_record *r = &books.record[i].r;

        if (r->state == TL_BOOKS_POSTED && r->mark != NULL)
            append(all, "%s%s", all[0] != '\0' ? " " : "", dollars(r->total_minor));
    }
    return all;
}

static struct fake_record *newest(void)
{
    return &books.record[books.count - 1u];
}

static const struct tl_json *waiting(void)
{
    return at(tally("connect write books"), "waiting");
}

static void answer(const char *cause, const char *word)
{
    same(list(waiting(), "waits_for"), cause);
    tally("connect answer books %s %s", text(only(waiting()), "mark"), word);
    polled();
    polled();
}

/* Records from before the first poll come back, with the member's choice of accounts. */
static void restore(void)
{
    struct tl_records *records = &member_workspace()->records;

    tl_db_script(records->db,
                 "DELETE FROM books_mirror; DELETE FROM books_share; DELETE FROM books_outbox;"
                 " DELETE FROM books_marked; DELETE FROM sighting WHERE route = 'books';"
                 " DELETE FROM connection_slot WHERE slot NOT IN ('settings', 'writing')");
    assert_int_equal(tl_restores_add(records, NULL), TL_OK);
    assert_int_equal(tl_send_switch(member_workspace(), true, &(struct tl_why){0}), TL_OK);
}

/* ---- examples ---- */

static void only_what_has_an_account_is_written(void **state)
{
    (void)state;
    start();
    same(list(at(tally("connect write books"), "accounts"), "id takes"),
         "10 cards and debits; 20 ");
    tally_exits(ANY_EXIT, "connect write books --account Savings");
    has(output(), "no account");
    books_invoice(alder, "INV-1003", 7300);
    polled();
    paid("INV-1", card(1, 0), 4000);
    tally("pay INV-1 11.00");
    bank("0 73 ALDER SUPPLY INV-1003");
    books_pay(two, 500, 0);
    polled();
    same(written(), "40");
    same_number(strlen(newest()->r.mark), 20);
    tally("connect write books --receipts 20 --typed Checking --agency none");
    tally("pay INV-2 3.00 --date %s", ago(2));
    polled();
    has(written(), "40", "11", "73");
    same(newest()->r.account_id, "20");
    tally("connect write books --off");
    paid("INV-1", card(2, 0), 100);
    days_pass(1);
    same_number(books.writes, 3);
    same_number(collected(), 13300);
}

static void a_slow_request_is_not_doubled(void **state)
{
    (void)state;
    start();
    paid("INV-1", card(1, 0), 4000);
    books.next_write = FAKE_SLOW;
    tally_exits(ANY_EXIT, "connect poll");
    polled();
    same(list(waiting(), "waits_for"), "unanswered");
    books_catch_up();
    days_pass(1);
    restore();
    days_pass(1);
    same(written(), "40");
    same(balances(), "INV-1 60; INV-2 200");
    same_number(collected(), 4000);
}

static void a_refused_payment_waits_beyond_the_lag(void **state)
{
    (void)state;
    start();
    books.locked_until = tl_today();
    paid("INV-1", card(1, 0), 10000);
    for (int i = 0; i < 3; i++) {
        days_pass(6);
        same(balances(), "INV-2 200");
    }
    answer("locked", "write");
    same(written(), "100");
    same_number(newest()->r.dated_on, tl_today());
    same(balances(), "INV-2 200");
}

static void an_overpayment_waits_whole(void **state)
{
    struct fake_record *check;

    (void)state;
    start();
    check = books_pay(one, 7000, 0);
    polled();
    paid("INV-1", card(1, 0), 10000);
    days_pass(10);
    same(list(waiting(), "waits_for"), "overpaid");
    same_number(net("INV-1"), -7000);
    books_end(check, TL_BOOKS_DELETED);
    days_pass(1);
    days_pass(1);
    same(written(), "100");
    same(balances(), "INV-2 200");
}

static void a_twin_waits_for_a_person(void **state)
{
    (void)state;
    start();
    paid("INV-1", card(1, 0), 4000);
    books_pay(one, 4000, 0)->r.method = "check";
    days_pass(10);
    same(balances(), "INV-1 60; INV-2 200");
    same_number(collected(), 4000);
    answer("twin", "same");
    same_number(collected(), 4000);
    none(waiting());

    paid("INV-2", card(2, 0), 2500);
    books_pay(two, 2500, 0);
    polled();
    same_number(collected(), 6500);
    answer("twin", "write");
    same(written(), "25");
    same(balances(), "INV-1 60; INV-2 150");
    same_number(collected(), 9000);

    /* The bookkeeper's copy is on the ledger before ours. */
    books_pay(two, 1200, 0);
    polled();
    paid("INV-2", card(3, 0), 1200);
    polled();
    answer("twin", "same");
    same(balances(), "INV-1 60; INV-2 138");
    same_number(collected(), 10200);
}

/* Whichever comes first, and wherever the bookkeeper puts the copy. */
static void a_copy_counts_once(void **state)
{
    int64_t total = 0;

    (void)state;
    start();
    for (int i = 0; i < 12; i++) {
        const bool ours_first = i % 2 == 0;
        const bool copy = i < 6;
        const char *a = format("A-%d", i);
        const char *b = format("B-%d", i);
        struct fake_record *customer = books_customer(format("Customer %d", i));
        struct fake_record *on[] = {books_invoice(customer, a, 10000),
                                    books_invoice(customer, b, 10000), NULL};
        struct fake_record *theirs;

        polled();
        if (ours_first) {
            paid(a, card(i, 0), 4000);
            polled();
        }
        theirs = books_money(TL_BOOKS_PAYMENT, customer, 4000, 0);
        if (on[i / 2 % 3] != NULL)
            books_apply(theirs, on[i / 2 % 3], 4000);
        if (!ours_first) {
            polled();
            paid(a, card(i, 0), 4000);
        }
        polled();
        total += 4000;
        same(format("%d: %s %s", i, dollars(net(a)), dollars(net(b))), format("%d: 60 100", i));
        same_number(collected(), total);
        if (i == 1 || i == 2) { /* beyond the lag */
            days_pass(9);
            same(format("%d: %s %s", i, dollars(net(a)), dollars(net(b))), format("%d: 60 100", i));
        }
        none(where(tally("overpaid"), "customer", format("Customer %d", i)));
        same(list(waiting(), "books_minor"), ours_first ? "8000" : "4000");
        same(list(tally("questions"), "number kind amount_minor"), format("%s copy 4000", a));
        if (i % 3 == 0)
            answer(ours_first ? "copy" : "twin", copy ? "same" : "write");
        else
            tally("answer %s %s", a, copy ? "yes" : "no");
        none(tally("questions"));
        if (copy && ours_first) {
            same(list(waiting(), "waits_for"), "twice");
            same_number(collected(), total);
            books_end(theirs, TL_BOOKS_DELETED);
        }
        total += copy ? 0 : 4000;
        same(format("%d: %s", i, list(at(polled(), "differences"), "number ours_minor reason")),
             format("%d: ", i));
        same_number(collected(), total);
        none(waiting());
    }
}

static void a_copy_counts_once_without_writing(void **state)
{
    (void)state;
    start();
    tally("connect write books --off");
    paid("INV-1", card(1, 0), 10000);
    polled();
    books_money(TL_BOOKS_PAYMENT, alder, 10000, 0)->r.method = "Visa";
    polled();
    same_number(collected(), 10000);
    none(tally("overpaid"));
}

static void a_return_in_a_locked_period_is_booked_by_hand(void **state)
{
    (void)state;
    start();
    paid("INV-1", card(1, 0), 10000);
    polled();
    books.locked_until = tl_today();
    days_pass(2);
    taken_back("INV-1", card(1, 0), false);
    polled();
    same(list(waiting(), "waits_for"), "locked_return");
    tally_exits(ANY_EXIT, "connect answer books %s write", text(only(waiting()), "mark"));
    has(output(), "does not fit", "charge the customer");

    books_invoice(alder, "INV-3", 10000)->r.dated_on = tl_today();
    polled();
    answer("charged", "write");
    same(balances(), "INV-1 100; INV-2 200; INV-3 100");

    books_invoice(alder, "", 10000)->r.dated_on = tl_today();
    polled();
    same(balances(), "INV-1 100; INV-2 200; INV-3 100");
    answer("charged", "same");
    same(balances(), format("INV-2 200; INV-3 100; Returned payment of %s 100", today()));
    none(waiting());
    none(at(polled(), "differences"));
}

static void an_import_file_warns_of_connected_books(void **state)
{
    (void)state;
    start();
    books_pay(one, 4000, 0);
    polled();
    (void)tally_prints(0, "report payments --for quickbooks --since %s --until %s", ago(1),
                       today());
    has(format("%s %s", output(), said()), "counts those twice");
}

static void refunds_and_chargebacks_do_not_echo(void **state)
{
    (void)state;
    start();
    paid("INV-1", card(1, 0), 10000);
    polled();
    days_pass(1);
    newest()->deposited = true;
    taken_back("INV-1", card(1, 0), true);
    paid("INV-1", card(1, 2), 8000);
    days_pass(12);
    same(list(waiting(), "waits_for"), "reconciled");
    same_number(net("INV-1"), 2000);
    newest()->deposited = false;
    days_pass(1);
    same(written(), "80");
    taken_back("INV-1", card(1, 2), false);
    days_pass(1);
    same(written(), "");
    paid("INV-1", card(1, 4), 8000);
    days_pass(1);
    days_pass(10);
    same(written(), "80");
    same(fields(case_of("INV-1"), "principal_minor paid_minor reversals"), "2000 8000 2");
    same_number(books.writes, 5);
}

static void a_deleted_payment_is_still_ours(void **state)
{
    (void)state;
    start();
    paid("INV-1", card(1, 0), 10000);
    polled();
    days_pass(1);
    books_end(newest(), TL_BOOKS_DELETED);
    days_pass(10);
    same(written(), "");
    same(balances(), "INV-2 200");
    answer("deleted", "write");
    same(written(), "100");
    same(balances(), "INV-2 200");

    books_unapply(newest());
    newest()->r.total_minor = newest()->r.open_minor = 9700;
    books_apply(newest(), one, 9700);
    days_pass(1);
    same(balances(), "INV-2 200");
    answer("changed", "same");
    same(balances(), "INV-1 3; INV-2 200");
    none(waiting());
}

static void our_fee_waits_beside_the_payment(void **state)
{
    (void)state;
    creditor_start("schedule: us-commercial\nversion: 1\ndebts: commercial\nminimum_balance: 5.00\n"
                   "handoff: none\nremind_before_due: none\nreminders: [5]\ncall: none\n"
                   "demand: none\ndemand_deadline: none\nfollow_up_every: 21\ncharge_off: none\n"
                   "late_fee: {amount: 15.00, grace: 12}\n");
    books_connect();
    one = books_invoice(books_customer("Alder Supply"), "INV-1", 10000);
    polled();
    tally("connect write books --account 10");
    days_pass(5);
    tally("day close --until %s", ago(1));
    same_number(net("INV-1"), 11500);
    paid("INV-1", card(1, 0), 11500);
    polled();
    days_pass(10);
    same(written(), "100");
    same(list(waiting(), "waits_for ours_minor books_minor"), "fees 11500 10000");
    one->r.total_minor += 1500;
    one->r.open_minor += 1500;
    books_touch(one);
    for (int i = 0; i < 2; i++) {
        polled();
        same_number(net("INV-1"), 0);
    }
    same(written(), "100 15");
}

/* It also pins what a mark derives from, since the books keep marks for good. */
static void a_payment_that_the_ledger_lost_is_only_linked(void **state)
{
    struct tl_records *records;
    struct tl_outbox_row row;
    static char mark[TL_BOOKS_MARK_TEXT];

    (void)state;
    start();
    records = &member_workspace()->records;
    tl_mark_stem(records,
                 format("%s\n0\n0\n" MEMBER "\n%s", text(case_of("INV-1"), "id"), card(1, 0)),
                 row.stem);
    tl_mark_make(records, row.stem, 0, mark);
    books_pay(one, 4000, 0)->r.mark = mark;
    polled();
    same(list(waiting(), "waits_for"), "lost");
    same_number(collected(), 0);
    paid("INV-1", card(1, 0), 4000);
    days_pass(1);
    none(waiting());
    same(balances(), "INV-1 60; INV-2 200");
    same_number(collected(), 4000);
    same_number(books.writes, 0);
}

/* ---- any history ---- */

static struct gen dice;
static struct {
    const char *number;
    int entry;
    int64_t minor;
    bool stands;
} cards[CARDS];
static int card_count;

static int roll(int sides)
{
    return (int)gen_below(&dice, (uint64_t)sides);
}

static void customer_acts(void)
{
    static const char *const numbers[INVOICES] = {"BIG-1", "BIG-2", "BIG-3"};
    const int id = card_count == 0 || roll(2) == 0 ? card_count++ : roll(card_count);
    const bool stood = cards[id].stands;

    if (cards[id].number == NULL) {
        cards[id].number = numbers[roll(INVOICES)];
        cards[id].minor = (int64_t)(roll(4) + 1) * 2500;
    }
    if (stood) {
        taken_back(cards[id].number, card(id, cards[id].entry), roll(2) == 0);
        cards[id].entry += 2;
        cards[id].minor -= cards[id].minor / 3;
    }
    cards[id].stands = !stood || roll(2) == 0;
    if (cards[id].stands)
        paid(cards[id].number, card(id, cards[id].entry), cards[id].minor);
}

static void something_fails(void)
{
    books.next_write = (unsigned)roll(3);
    books.event_at = roll(2) == 0 ? books.requests + (unsigned)roll(16) + 1u : 0;
    tally_exits(ANY_EXIT, "connect poll");
    books.next_write = FAKE_ANSWERED;
    books.event_at = 0;
}

static void all_agree(void)
{
    const struct tl_json *result = polled();
    int64_t ours = 0;
    int64_t theirs = 0;

    for (int id = 0; id < card_count; id++)
        ours += cards[id].stands ? cards[id].minor : 0;
    for (size_t i = 0; i < books.count; i++)
        if (books.record[i].r.kind == TL_BOOKS_PAYMENT &&
            books.record[i].r.state == TL_BOOKS_POSTED)
            theirs += books.record[i].r.total_minor;
    none(waiting());
    same_number(theirs, ours);
    same_number(collected(), ours);
    none(at(result, "differences"));
}

static void any_failures(void **state)
{
    const char *seed = getenv("TALLY_SEED");

    (void)state;
    dice = gen_seed(seed != NULL ? strtoull(seed, NULL, 10) : 1);
    start();
    for (int i = 1; i <= INVOICES; i++)
        books_invoice(alder, format("BIG-%d", i), 10000000);
    polled();
    for (int round = 0; round < ROUNDS; round++) {
        for (int left = roll(3); left >= 0; left--) {
            customer_acts();
            if (roll(2) == 0)
                something_fails();
        }
        if (roll(6) == 0) {
            restore();
            something_fails();
        }
        books_catch_up();
        days_pass(roll(3) + 1);
        all_agree();
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(only_what_has_an_account_is_written),
                                       MEMBER_TEST(a_slow_request_is_not_doubled),
                                       MEMBER_TEST(a_refused_payment_waits_beyond_the_lag),
                                       MEMBER_TEST(an_overpayment_waits_whole),
                                       MEMBER_TEST(a_twin_waits_for_a_person),
                                       MEMBER_TEST(a_copy_counts_once),
                                       MEMBER_TEST(a_copy_counts_once_without_writing),
                                       MEMBER_TEST(an_import_file_warns_of_connected_books),
                                       MEMBER_TEST(a_return_in_a_locked_period_is_booked_by_hand),
                                       MEMBER_TEST(refunds_and_chargebacks_do_not_echo),
                                       MEMBER_TEST(a_deleted_payment_is_still_ours),
                                       MEMBER_TEST(our_fee_waits_beside_the_payment),
                                       MEMBER_TEST(a_payment_that_the_ledger_lost_is_only_linked),
                                       MEMBER_TEST(any_failures)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
