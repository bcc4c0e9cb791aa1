/* What waits at the gate, how staff see it, and how it ends. */
#include "fake_books.h"
#include "receivables.h"
#include "sending.h"

#include "gate/gate.h"
#include "workspace/inside.h"

#include "tl/bytes.h"

static const char *recipients(int code)
{
    return sorted(pass(code, ""), "to");
}

static const char *holds(const char *keys)
{
    return list(tally("automation"), keys);
}

static void three_customers(void)
{
    invoice(1);
    invoice(2, .amount = "250.00");
    invoice(3);
    load();
}

static void store(enum tl_cause cause, const char *number, bool holds_it)
{
    struct tl_records *records;
    struct tl_id debt;

    assert_true(tl_unhex(debt.b, TL_ID_BYTES, text(case_of(number), "id")));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    if (holds_it)
        tl_stored_hold_put(records, &(struct tl_stored_hold){.cause = cause, .debt = &debt});
    else
        tl_stored_hold_end(records, cause, &debt, NULL);
}

static void one_switch_stops_everything_but_recording(void **state)
{
    (void)state;
    sending_start(NULL);
    three_customers();
    same(holds("cause"), "");
    tally("automation stop");
    same(recipients(8), "");
    none(csv_rows(tally_prints(0, "work --for letters --csv")));
    has(said(), "stopped everything");
    tally("pay INV-3 100.00");
    same(holds("cause debts owed_minor days urgent"), "all_stopped 2 35000 0 false");

    go(days_after(FIRST_DAY, 2), 10);
    tally_exits(8, "run --once --config " SETTINGS);
    same(text(tally("status"), "business_date"), days_after(FIRST_DAY, -1));
    same(list(at(tally("status"), "holds"), "cause days urgent"), "all_stopped 2 true");
    has(tally_prints(0, "run --summary --config " SETTINGS), "On hold for 2 days", "350.00 USD");

    tally("automation start");
    has(tally_prints(0, "run --once --config " SETTINGS), "every job is done");
    same_number(count(files(MEMBER "/sent/new/*")), 2);
    same(recipients(0), "ap1; ap2"); /* those of the routine */
    same(recipients(0), "");
    same(holds("cause"), "");
}

static void shared_start(void)
{
    member_start((struct member_plan){.policy = shipped_policy(),
                                      .roles = "creditor,servicer",
                                      .zone = "America/Chicago",
                                      .with_agency = true});
    sending_setup();
}

static void a_pass_proves_the_node_once_and_only_with_work(void **state)
{
    int64_t before;

    (void)state;
    shared_start();
    three_customers();
    before = leaves();
    same(recipients(0), "ap1; ap2; ap3");
    same_number(leaves(), before + 3 + 1);
    go(FIRST_DAY, 12);
    before = leaves();
    same(recipients(0), "");
    same_number(leaves(), before);
}

static void a_stalled_ledger_sends_nothing_and_says_so(void **state)
{
    (void)state;
    shared_start();
    three_customers();
    member_stall(true);
    same(recipients(8), "");
    has(text(pass_result(), "held"), "node waits for a quorum");
    same(holds("cause urgent"), "ledger_not_current true");
    has(text(tally_exits(ANY_EXIT, "automation allow ledger_not_current --until %s", today()), ""),
        "nobody can override");
    member_stall(false);
    go(FIRST_DAY, 11);
    tally("pay INV-3 100.00");
    same(recipients(0), "ap1; ap2");
    same(holds("cause"), "");
}

static void an_override_lasts_through_its_day(void **state)
{
    (void)state;
    sending_start(NULL);
    settings("max_age: {list: 1}", NULL);
    invoice(1, .due = "2070-06-02");
    invoice(2, .due = "2070-06-03");
    load();
    morning(7, 10);
    same(recipients(8), "");
    same(holds("cause debts page"), "source_old 2 /money");
    tally_exits(2, "automation allow source_old --until %s", days_after(today(), 91));
    tally_exits(2, "automation allow sources_old --until %s", today());
    tally("automation allow source_old --until %s", today());
    same(holds("overridden_until urgent"), format("%s false", today()));
    has(recipients(0), "ap1");
    morning(9, 10);
    same(recipients(8), "");
    same(holds("cause days urgent"), "source_old 2 true");
}

static void load_east(void)
{
    tally("reconcile %s --yes --as-of %s --source east --policy us-commercial --class commercial "
          "--currency USD --jurisdiction US-TX",
          write_file("east.csv", "Invoice,Customer,Email,Invoice Date,Due Date,Balance\n"
                                 "E-1,East Mill,east@example.com,2070-04-20,2070-06-02,400.00\n"),
          today());
}

static void a_fresh_list_hides_no_other_sources_old_one(void **state)
{
    (void)state;
    sending_start(NULL);
    settings("max_age: {list: 1}", NULL);
    invoice(1, .due = "2070-06-02");
    load();
    load_east();
    morning(7, 10);
    load();
    same(recipients(8), "ap1");
    same(holds("cause debts owed_minor"), "source_old 1 40000");
    tally("pay E-1 400.00");
    same(holds("cause"), "");
    same(recipients(0), "");
}

static void a_held_debt_is_neither_asked_for_nor_named(void **state)
{
    (void)state;
    sending_start(NULL);
    invoice(1);
    invoice(2, .customer = 1, .amount = "777.00");
    invoice(3);
    load();
    store(TL_CAUSE_CHANGE_WAITS, "INV-2", true);
    same(recipients(0), "ap1; ap3");
    lacks(list(all_emails(), "text"), "INV-2", "777.00");
    has(why_unsent(2), tl_causes[TL_CAUSE_CHANGE_WAITS].sentence);
    same(holds("cause debts owed_minor"), "change_waits 1 77700");
    has(tally_prints(0, "automation --each --book other.db"), "INV-2, 777.00 USD");
    tally("automation allow change_waits --case INV-3 --until %s", today());
    same(holds("overridden_until"), "-");
    tally("automation allow change_waits --case INV-2 --until %s", today());
    same(holds("overridden_until"), today());
}

static void a_fact_that_waits_holds_its_whole_customer(void **state)
{
    (void)state;
    sending_start(NULL);
    invoice(1);
    invoice(2, .customer = 1);
    invoice(3);
    load();
    store(TL_CAUSE_FACT_WAITS, "INV-2", true);
    same(recipients(0), "ap3");
    store(TL_CAUSE_FACT_WAITS, "INV-2", false);
    same(recipients(0), "ap1");
}

/* The packaged portal, which charges cards, sees neither the settings nor their folder. */
static void a_failed_file_holds_programs_that_cannot_see_it(void **state)
{
    const char *failed = "office/in/failed/bank/june.csv";
    const struct tl_clearance *clearance;
    struct tl_why why = {0};

    (void)state;
    sending_start(NULL);
    three_customers();
    write_file("office/send.yaml", "live: false\n");
    assert_int_equal(remove(SETTINGS), 0);
    write_file(failed, "Date,Description,Amount\n");
    tally_exits(ANY_EXIT, "run --once --config office/send.yaml");
    assert_int_equal(tl_gate_pass(member_workspace(), TL_GATE_TAKE, NULL, &clearance, &why),
                     TL_ERR_PARTIAL);
    has(why.text, "a dropped file has failed");
    assert_int_equal(remove(failed), 0);
    tally("run --once --config office/send.yaml");
    same(holds("cause"), "");
}

static void books_that_stall_hold_only_their_own_invoices(void **state)
{
    struct fake_record *alder;

    (void)state;
    sending_start(NULL);
    books_connect();
    alder = books_customer("Alder Supply");
    alder->r.email = "alder@example.com";
    books_invoice(alder, "B-1", 40000);
    tally("connect poll");
    invoice(1);
    load();
    morning(1, 12);
    same(recipients(8), "ap1");
    same(holds("cause debts owed_minor page"), "payments_missing 1 40000 /settings/connections");
    tally("connect poll");
    same(recipients(0), "alder");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(one_switch_stops_everything_but_recording),
                                       MEMBER_TEST(a_pass_proves_the_node_once_and_only_with_work),
                                       MEMBER_TEST(a_stalled_ledger_sends_nothing_and_says_so),
                                       MEMBER_TEST(an_override_lasts_through_its_day),
                                       MEMBER_TEST(a_fresh_list_hides_no_other_sources_old_one),
                                       MEMBER_TEST(a_held_debt_is_neither_asked_for_nor_named),
                                       MEMBER_TEST(a_fact_that_waits_holds_its_whole_customer),
                                       MEMBER_TEST(a_failed_file_holds_programs_that_cannot_see_it),
                                       MEMBER_TEST(books_that_stall_hold_only_their_own_invoices)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
