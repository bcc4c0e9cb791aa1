/* What lists, connections and outside dates hold back, and that each hold ends with its cause. */
#include "fake_books.h"
#include "receivables.h"
#include "sending.h"

#include "base/today.h"
#include "feeds/private.h"
#include "gate/gate.h"
#include "http/outside_dates.h"
#include "records/books_reading.h"
#include "records/connections.h"
#include "workspace/inside.h"

#include <inttypes.h>

#define DAY_S INT64_C(86400)
#define DUE   "2070-05-12"

static struct fake_record *alder, *birch, *one, *two, *three;

static struct tl_records *records(void)
{
    return &member_workspace()->records;
}

static void hold_add(void *rows, const struct tl_stored_hold *hold)
{
    struct tl_json *row = tl_json_object();

    tl_json_set_str(row, "text", hold->text);
    if (hold->debt != NULL)
        tl_json_set(row, "id", tl_json_hex(tl_bytes(hold->debt->b, TL_ID_BYTES)));
    tl_json_add(rows, row);
}

/* Rows with `text`, and the debt's `number` or "-". */
static const struct tl_json *holds(enum tl_cause cause)
{
    struct tl_json *rows = kept(tl_json_array());
    const struct tl_json *cases = tally("query");

    TL_HOLDS_OF_CAUSE (hold, records(), cause)
        hold_add(rows, hold);
    for (size_t i = 0; i < count(rows); i++) {
        struct tl_json *row = kept(tl_json_keep(tl_json_at(rows, i)));
        const char *id = tl_json_get_chars(row, "id");

        tl_json_set_str(row, "number", id != NULL ? text(find(cases, "id", id), "number") : "-");
    }
    return rows;
}

static const char *waiting(void)
{
    return sorted(holds(TL_CAUSE_CHANGE_WAITS), "number");
}

static const char *unreadable(void)
{
    return sorted(holds(TL_CAUSE_RECORD_UNREADABLE), "number");
}

static const struct tl_json *polled(void)
{
    return tally_exits(ANY_EXIT, "connect poll");
}

static void next_day(void)
{
    go(days_after(today(), 1), 6);
}

static void books_fill(void)
{
    books_connect();
    alder = books_customer("Alder Supply");
    birch = books_customer("Birch Supply");
    one = books_invoice(alder, "INV-1", 10000);
    two = books_invoice(alder, "INV-2", 20000);
    three = books_invoice(birch, "INV-3", 30000);
    polled();
}

static void start(void)
{
    creditor_start(PLAIN_POLICY);
    books_fill();
}

static void spoil(struct fake_record *record, bool odd)
{
    record->r.currency = odd ? 0 : 840;
    books_touch(record);
}

/* ---- changes that wait ---- */

/* A1 to A3 are Alder's, and the first is due on that day. */
static const char *list_of(const char *first, const char *due, const char *others,
                           const char *fourths_customer)
{
    return format("%s%s%s", invoices_due(first, "Alder", due), invoices_due(others, "Alder", DUE),
                  invoices_due("A4 100", fourths_customer, DUE));
}

static const char *last_run(void)
{
    const struct tl_json *runs = tally("import list");

    return text(tl_json_at(runs, count(runs) - 1u), "run");
}

static void a_list_holds_only_what_it_makes_wrong(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    reconcile(0, list_of("A1 100", DUE, "A2 100; A3 100", "Birch"), 6, "--yes");
    for (int n = 1; n <= 3; n++)
        tally("submit DISPUTE_OPENED --set regime=commercial --case A%d --date %s", n, ago(5));
    reconcile(ANY_EXIT, list_of("A1 60", DUE, "A2 300", "Cedar"), 0, "--dry-run");
    same(waiting(), "");
    reconcile(8, list_of("A1 60", DUE, "A2 300", "Cedar"), 0, "--yes");
    same(waiting(), "A1; A3; A4");
    reconcile(0, invoices_due("B1 5", "Dale", DUE), 0, "--yes --source west");
    same(waiting(), "A1; A3; A4");
    next_day();
    reconcile(8, list_of("A1 100", ago(-9), "A2 50; A3 100", "Birch"), 0, "--yes");
    same(waiting(), "A1; A2");
    has(text(holds(TL_CAUSE_CHANGE_WAITS), ""), "later due date", "less as owed");
    tally("import undo %s --yes", last_run());
    same(waiting(), "A1");
    next_day();
    reconcile(0, list_of("A1 60", DUE, "A2 100; A3 100", "Birch"), 0, "--yes --allow-protected");
    same(waiting(), "");
}

static void a_rebilled_invoice_waits_through_partial_polls(void **state)
{
    struct tl_json *reading;

    (void)state;
    start();
    one->r.customer_id = birch->id;
    books_touch(one);
    polled();
    same(waiting(), "INV-1");
    books_invoice(books_customer("Cedar Supply"), "INV-4", 500);
    polled();
    tally("invoice INV-9 5.00 --customer Dale --due %s", today());
    same(waiting(), "INV-1");

    /* As an earlier release left it. */
    tl_db_script(records()->db, "DELETE FROM gate_hold");
    reading = kept(tl_json_object());
    for (const char *const *key =
             (const char *const[]){"source", "read_s", "full_on", "cursor_s", NULL};
         *key != NULL; key++)
        tl_json_set(reading, *key,
                    tl_json_keep(tl_json_get(
                        kept(tl_connection_slot_read(records(), "books", TL_SLOT_READING)), *key)));
    assert_int_equal(tl_connection_slot_write(records(), "books", TL_SLOT_READING, reading, NULL),
                     TL_OK);
    polled();
    same(waiting(), "INV-1");

    one->r.customer_id = alder->id;
    two->r.customer_id = birch->id;
    three->r.currency = 978;
    books_touch(one);
    books_touch(two);
    books_touch(three);
    polled();
    same(waiting(), "INV-2; INV-3");
    tally_exits(ANY_EXIT, "connect poll books --allow-protected");
    same(waiting(), "INV-3");
    tally("pay INV-3 300.00");
    polled();
    same(waiting(), "");

    one->r.customer_id = birch->id;
    books_touch(one);
    polled();
    tally("connect remove books");
    same(waiting(), "");
}

/* ---- records that cannot be read ---- */

static void an_odd_invoice_is_neither_paid_nor_gone(void **state)
{
    struct fake_record *fresh;

    (void)state;
    start();
    fresh = books_invoice(birch, "INV-4", 40000);
    spoil(one, true);
    spoil(fresh, true);
    books_pay(one, 4000, 0);
    books_pay(fresh, 1000, 0);
    books_pay(three, 30000, 0);
    none(at(tally_exits(8, "connect poll"), "differences"));
    same(unreadable(), "-; INV-1");
    has(text(holds(TL_CAUSE_RECORD_UNREADABLE), ""), "invoice INV-1", "invoice INV-4", "currency");
    go(days_after(today(), 10), 6);
    none(at(polled(), "differences"));
    same(balances(), "INV-1 60; INV-2 200");
    same(unreadable(), "-; INV-1");

    spoil(one, false);
    spoil(fresh, false);
    none(at(tally("connect poll"), "differences"));
    same(unreadable(), "");
    same(balances(), "INV-1 60; INV-2 200; INV-4 390");
    same_number(collected(), 35000);
}

static void odd_money_holds_its_invoices_or_its_customer(void **state)
{
    struct fake_record *applied, *unapplied;

    (void)state;
    start();
    applied = books_pay(two, 5000, 0);
    applied->r.number = "Alder's check 1";
    applied->r.total_minor = 4000;
    polled();
    same(unreadable(), "INV-2");
    lacks(text(holds(TL_CAUSE_RECORD_UNREADABLE), ""), "Alder");
    applied->r.total_minor = 5000;
    books_touch(applied);
    unapplied = books_money(TL_BOOKS_CREDIT, alder, 700, 0);
    spoil(unapplied, true);
    polled();
    same(unreadable(), "INV-1; INV-2");
    same_number(collected(), 5000);

    /* No list of changes shows this. */
    books_end(unapplied, TL_BOOKS_DELETED);
    unapplied->changed_s = 0;
    next_day();
    none(at(tally("connect poll"), "differences"));
    same(unreadable(), "");
    same(balances(), "INV-1 100; INV-2 150; INV-3 300");
}

static void an_odd_invoice_of_an_earlier_file_stays_open(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    reconcile(0, invoices_due("INV-1 100; INV-2 200", "Alder Supply", ago(10)), 3, "--yes");
    books_connect();
    alder = books_customer("Alder Supply");
    one = books_invoice(alder, "INV-1", 10000);
    books_invoice(alder, "INV-2", 20000);
    spoil(one, true);
    none(at(polled(), "differences"));
    same(unreadable(), "INV-1");
    same(balances(), "INV-1 100; INV-2 200");
    spoil(one, false);
    none(at(tally("connect poll"), "differences"));
    same(unreadable(), "");
    same(balances(), "INV-1 100; INV-2 200");
}

static void other_customers_are_reminded_on_time(void **state)
{
    (void)state;
    sending_start(NULL);
    books_fill();
    spoil(one, true);
    spoil(two, true);
    morning(1, 11);
    polled();
    same(list(pass(ANY_EXIT, ""), "to"), birch->id);
    spoil(one, false);
    spoil(two, false);
    polled();
    same(list(pass(ANY_EXIT, ""), "to"), alder->id);
    none(pass(ANY_EXIT, ""));
}

static void send_set(struct fake_record *invoice, bool sent)
{
    invoice->r.unsent = !sent;
    books_touch(invoice);
}

static void an_unsent_invoice_is_not_reminded(void **state)
{
    (void)state;
    sending_start(NULL);
    books_fill();
    send_set(one, false);
    send_set(two, false);
    morning(1, 11);
    polled();
    same(list(pass(ANY_EXIT, ""), "to"), birch->id);
    send_set(one, true);
    polled();
    same(sorted(holds(TL_CAUSE_INVOICE_UNSENT), "number"), "INV-2");
    same(list(pass(ANY_EXIT, ""), "to"), alder->id);
    tally("connect poll books --unsent remind");
    next_day();
    polled();
    none(holds(TL_CAUSE_INVOICE_UNSENT));
    tally("connect poll books --unsent hold");
    same(sorted(holds(TL_CAUSE_INVOICE_UNSENT), "number"), "INV-2");
    tally("connect remove books");
    none(holds(TL_CAUSE_INVOICE_UNSENT));
}

static void an_earlier_connection_keeps_reminding_and_is_asked_once(void **state)
{
    struct tl_json *reading = kept(tl_json_object());

    (void)state;
    start();
    TL_EACH_MEMBER (member, kept(tl_connection_slot_read(records(), "books", TL_SLOT_READING)))
        if (strstr(member.key, "unsent") == NULL)
            tl_json_set(reading, member.key, tl_json_keep(member.value));
    assert_int_equal(tl_connection_slot_write(records(), "books", TL_SLOT_READING, reading, NULL),
                     TL_OK);
    polled();
    same(fields(tally("connect show books"), "state unsent"), "working undecided");
    send_set(one, false);
    polled();
    none(holds(TL_CAUSE_INVOICE_UNSENT));
    has(fields(tally("connect show books"), "state question"),
        "question invoices that the books have not sent");
    tally("connect poll books --unsent remind");
    next_day();
    polled();
    none(holds(TL_CAUSE_INVOICE_UNSENT));
    same(fields(tally("connect show books"), "state unsent"), "working remind");
}

/* ---- writing ---- */

static void a_held_write_happens_once_later(void **state)
{
    (void)state;
    start();
    tally("connect write books --typed checking");
    one->r.customer_id = birch->id;
    books_touch(one);
    tally("pay INV-1 10.00");
    tally("pay INV-3 30.00");
    polled();
    same_number(books.writes, 1);
    same_number(one->r.open_minor, 10000);
    one->r.customer_id = alder->id;
    books_touch(one);
    polled();
    same_number(one->r.open_minor, 9000);
    none(at(polled(), "differences"));
    same_number(books.writes, 2);

    next_day();
    polled();
    const int64_t before = leaves();

    polled();
    same_number(leaves(), before);
}

/* ---- dates ---- */

static bool is_doubted(void)
{
    struct tl_gate_verdict verdict;
    struct tl_gate gate;

    assert_int_equal(tl_gate_open(&gate, member_workspace(), NULL, &(struct tl_why){0}), TL_OK);
    return tl_gate_check(&gate, TL_GATE_CLOSE, NULL, &verdict) &&
           verdict.first == TL_CAUSE_CLOCK_DOUBTED;
}

static void outside_dates_check_the_clock(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    assert_false(is_doubted());
    tl_outside_date_heard("texts", tl_now_s() - DAY_S + 60);
    tl_outside_date_heard("books", tl_now_s() + 400 * DAY_S);
    assert_false(is_doubted());
    tl_outside_date_heard("books", tl_now_s() - 400 * DAY_S);
    assert_false(is_doubted());

    /* What agreed before the jump has no vote, and time lifts nothing. */
    go(days_after(today(), 3), 6);
    tl_outside_date_heard("books", tl_now_s() - 3 * DAY_S);
    assert_true(is_doubted());
    go(days_after(today(), 5), 6);
    assert_true(is_doubted());
    tl_outside_date_heard("texts", tl_now_s());
    assert_false(is_doubted());
    go(days_after(today(), 2), 6);
    assert_false(is_doubted());

    /* The clock was three days ahead and has been set back; then it is set back too far. */
    tl_db_put(
        records()->db, "UPDATE outside_date SET their_s = ?, our_s = ?",
        (const struct tl_cell[]){tl_cell_int(tl_now_s()), tl_cell_int(tl_now_s() + 3 * DAY_S)}, 2);
    assert_false(is_doubted());
    tl_db_script(records()->db, "UPDATE outside_date SET their_s = our_s");
    assert_true(is_doubted());
}

static void this_machine_is_no_evidence(void **state)
{
    (void)state;
    assert_true(tl_address_is_own("127.0.0.1") && tl_address_is_own("127.8.9.1"));
    assert_true(tl_address_is_own("::1") && tl_address_is_own("::ffff:127.0.0.1"));
    assert_false(tl_address_is_own("203.0.113.77") || tl_address_is_own("2001:db8::77"));
}

static void a_clock_that_was_set_back_ends_a_vendors_pause(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    assert_true(tl_books_reading_must_wait(parse(format(
        "{\"tried_s\": %" PRId64 ", \"resume_s\": %" PRId64 "}", tl_now_s(), tl_now_s() + 60))));
    assert_false(tl_books_reading_must_wait(
        parse(format("{\"tried_s\": %" PRId64 ", \"resume_s\": %" PRId64 "}", tl_now_s() + DAY_S,
                     tl_now_s() + DAY_S + 60))));
}

/* Whether a bank has stalled that sent `files`, each so many days apart, until some days ago. */
static bool has_stalled(int files, int apart, int days_ago)
{
    struct tl_bank_feed feed = {.taken = kept(tl_json_object())};
    struct tl_json *listed_files = kept(tl_json_object());

    for (int i = 0; i < files; i++)
        tl_json_set(listed_files, format("%d", i),
                    tl_json_keep(parse(format("{\"changed_s\": %" PRId64 "}",
                                              tl_now_s() - (days_ago + i * apart) * DAY_S))));
    if (tl_bank_files_check(&feed, listed_files, &(struct tl_why){0}) == TL_OK)
        return false;
    /* Some banks remove a file once it is read. */
    return tl_bank_files_check(&feed, NULL, &(struct tl_why){0}) == TL_ERR_STALE && feed.lacks;
}

static void a_bank_has_stalled_when_it_breaks_its_own_rhythm(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    go("2070-07-08", 9); /* the Tuesday after a holiday on Friday */
    same_number(tl_bank_days_missed(tl_today() - 5, tl_today()), 1);
    assert_false(has_stalled(40, 1, 6));
    assert_true(has_stalled(40, 1, 7));
    assert_false(has_stalled(12, 7, 14));
    assert_true(has_stalled(12, 7, 21));
    assert_false(has_stalled(5, 1, 60));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_list_holds_only_what_it_makes_wrong),
        MEMBER_TEST(a_rebilled_invoice_waits_through_partial_polls),
        MEMBER_TEST(an_odd_invoice_is_neither_paid_nor_gone),
        MEMBER_TEST(odd_money_holds_its_invoices_or_its_customer),
        MEMBER_TEST(an_odd_invoice_of_an_earlier_file_stays_open),
        MEMBER_TEST(other_customers_are_reminded_on_time),
        MEMBER_TEST(an_unsent_invoice_is_not_reminded),
        MEMBER_TEST(an_earlier_connection_keeps_reminding_and_is_asked_once),
        MEMBER_TEST(a_held_write_happens_once_later),
        MEMBER_TEST(outside_dates_check_the_clock),
        cmocka_unit_test(this_machine_is_no_evidence),
        MEMBER_TEST(a_clock_that_was_set_back_ends_a_vendors_pause),
        MEMBER_TEST(a_bank_has_stalled_when_it_breaks_its_own_rhythm)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
