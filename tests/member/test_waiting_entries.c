/* A protective fact that is entered during a stall is not lost, and never counts twice. */
#include "hosting.h"
#include "receivables.h"
#include "sending.h"

#include "post/waiting.h"
#include "records/copy.h"
#include "records/gate_holds.h"
#include "workspace/inside.h"

#include <stdio.h>

#define RECORDS MEMBER "/records/records.db"
#define STALLED 12

static struct member_plan ledger;

static void start(void)
{
    ledger = (struct member_plan){.policy = shipped_policy(),
                                  .zone = "America/Chicago",
                                  .with_agency = true,
                                  .roles = "creditor,agency,admin",
                                  .first_day = "2070-04-01"};
    member_start(ledger);
    sending_setup();
    invoice(1);
    invoice(2);
    load();
}

static const char *holds(void)
{
    struct tl_json *texts = kept(tl_json_array());
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_FACT_WAITS)
        tl_json_add(texts, tl_json_str(hold->text[0] != '\0' ? hold->text : "waits"));
    return sorted(texts, "");
}

static void enter(const char *line)
{
    has(text(tally_exits(STALLED, "%s", line), "error.text"), "is stored", "do not enter it twice");
}

static const char *idle_entry(void)
{
    return format("submit DAY_CLOSE --date %s --set date=%s --json", ago(1), ago(1));
}

/* An envelope that a leader has proposed outlives its node.  Those behind it are never sent. */
static void stall_behind_an_envelope(void)
{
    member_stall(true);
    tally_exits(STALLED, "%s", idle_entry());
}

/* The members need a moment to agree again, which a resend does not wait for. */
static void agree(void)
{
    await("\"leaf\"", idle_entry());
    await("\"waiting_for\": \"\"", "status --json");
}

/* The node forgets its queue, and both members come back. */
static void lose_the_queue(void)
{
    member_close();
    member_reopen(member_folder(), ledger);
    agree();
}

static void resend(void)
{
    struct tl_why why = {0};

    expect(tl_waiting_entries_resend(member_workspace(), &why) == TL_OK, "%s", why.text);
}

static enum tl_status dismiss(const char *name)
{
    size_t dismissed = 0;

    return tl_waiting_entries_dismiss(member_workspace(), &(struct tl_case_name){.name = name},
                                      &dismissed, &(struct tl_why){0});
}

static void a_bankruptcy_survives_the_node(void **state)
{
    (void)state;
    start();
    stall_behind_an_envelope();
    enter("person report INV-2 bankrupt --chapter 11");
    same(holds(), "waits");
    assert_int_equal(dismiss("INV-2"), TL_ERR_REFUSED);
    assert_int_not_equal(tl_waiting_entries_resend(member_workspace(), &(struct tl_why){0}), TL_OK);
    none(pass(ANY_EXIT, ""));
    lose_the_queue();
    same(list(pass(0, ""), "to"), "ap1");
    same_number(number(case_of("INV-2"), "holds"), 1u << TL_HOLD_BANKRUPTCY_STAY);
    same(holds(), "");
}

static void a_payment_counts_once(void **state)
{
    int64_t size;

    (void)state;
    start();
    tally("pay INV-1 1.00");
    same(holds(), "");
    size = leaves();
    resend();
    same_number(leaves(), size);

    /* The first stays in the queue, and the others never reach it. */
    member_stall(true);
    enter("pay INV-1 10.00");
    enter("pay INV-1 10.00");
    tally_exits(3, "pay reverse INV-1 --ref 77 --reason bounced");
    has(output(), "waits for the ledger");
    enter(format("payment split INV-1 INV-2 --amount 500 --date %s --ref split-1", today()));
    enter(format("submit HOLD_SET --case INV-2 --date %s --set hold=manual --set reason=audit",
                 today()));
    assert_int_equal(tl_records_copy(RECORDS, "older.db", NULL), TL_OK);
    member_stall(false);
    agree();
    resend();
    same(holds(), "");
    same_number(net("INV-1") + net("INV-2"), 18400);

    /* A backup brings the stored entries back, after the hold has ended. */
    tally("submit HOLD_RELEASE --case INV-2 --date %s --set hold=manual", today());
    member_close();
    assert_int_equal(tl_records_remove(RECORDS, NULL), TL_OK);
    assert_int_equal(rename("older.db", RECORDS), 0);
    member_reopen(member_folder(), ledger);
    tally("records recover --yes");
    agree();
    resend();
    same(holds(), "");
    same_number(net("INV-1") + net("INV-2"), 18400);
    same_number(number(case_of("INV-2"), "holds"), 0);
}

static void a_doubtful_entry_goes_to_a_person(void **state)
{
    (void)state;
    start();
    invoice(3);
    load();
    stall_behind_an_envelope();
    enter("pay INV-1 40.00");
    enter(format("submit PAYMENT --case INV-2 --date %s --set amount_minor=500 --set method=check",
                 today()));
    enter(format("submit PAYMENT --case INV-3 --date %s --ref early --set amount_minor=700 --set "
                 "method=check",
                 days_after(today(), 20)));
    lose_the_queue();
    tally("pay INV-1 40.00 --ref CHK-7");
    none(pass(ANY_EXIT, ""));
    has(holds(), "may be the same one", "without a reference", "that day has not come yet");
    resend();
    same(balances(), "INV-1 60; INV-2 100; INV-3 100");
    assert_int_equal(dismiss("INV-1"), TL_OK);
    assert_int_equal(dismiss("INV-1"), TL_ERR_NOT_FOUND);
    assert_int_equal(dismiss("INV-3"), TL_OK);
    tally("submit PAYMENT --case INV-2 --date %s --set amount_minor=500 --set method=check",
          today());
    same(holds(), "");
    same(balances(), "INV-1 60; INV-2 95; INV-3 100");
}

static void a_guests_entry_stays_the_guests(void **state)
{
    struct tl_casebook *book;
    uint32_t client;

    (void)state;
    start();
    client =
        guest_add((struct guest_plan){1, TL_GUEST_CREDITOR, "Alder Dental", .commission_bp = 2500});
    act_for(client);
    tally("submit AGREEMENT --case %032x --date %s --set debt_class=commercial --set "
          "jurisdiction=US-TX"
          " --set currency=USD --set policy=us-commercial --set opened_on=%s --set due_on=%s --set"
          " principal_minor=9000",
          7, today(), today(), today());
    act_for(0);
    stall_behind_an_envelope();
    act_for(client);
    enter(format(
        "submit PAYMENT --case %032x --date %s --ref g1 --set amount_minor=500 --set method=check",
        7, today()));
    lose_the_queue();
    resend();
    same(holds(), "");
    assert_int_equal(tl_workspace_book(member_workspace(), &book, NULL), TL_OK);
    same_number(
        tl_db_number(book->db,
                     "SELECT count(*) FROM leaf WHERE ref = 'g1' AND void = 0 AND author = ?",
                     (const struct tl_cell[]){tl_cell_text(id_of(client))}, 1, 0),
        1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(a_bankruptcy_survives_the_node),
                                       MEMBER_TEST(a_payment_counts_once),
                                       MEMBER_TEST(a_doubtful_entry_goes_to_a_person),
                                       MEMBER_TEST(a_guests_entry_stays_the_guests)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
