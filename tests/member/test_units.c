/* An act covers its whole unit, whichever invoice is named: a customer, a plan or a payment. */
#include "listing.h"
#include "receivables.h"
#include "sending.h"

#include "base/today.h"
#include "post/waiting.h"
#include "records/gate_holds.h"
#include "workspace/inside.h"

#include "tl/customer_roll.h"
#include "tl/offers.h"
#include "tl/today.h"

#define SCHEDULE(CALL)                                                                             \
    "schedule: us-commercial\nversion: 7\ndebts: commercial\nminimum_balance: 5.00\nhandoff: "     \
    "none\n"                                                                                       \
    "remind_before_due: none\nreminders: [5, 12, 19, 26]\ncall: " CALL "\ndemand: none\n"          \
    "demand_deadline: none\nfollow_up_every: 14\ncharge_off: none\n"
#define THREE   "A1 Alder 400 -3; A2 Alder 500.01 -2; A3 Alder 60.99 -1"
#define STALLED 12

static const char *of_each(const char *numbers, const char *field)
{
    const char *all = "";

    EACH (row, table(numbers, "number"))
        append(all, "%s%s", row_at > 0 ? " " : "", text(case_of(text(row, "number")), field));
    return all;
}

static const struct tl_json *roll(void)
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_json *counted;
    struct tl_json *rows;
    struct tl_why why = {0};

    expect(tl_roll_count(member_workspace(), &counted, &why) == TL_OK, "%s", why.text);
    expect(tl_roll_list(member_workspace(),
                        &(struct tl_roll_request){.roll = kept(counted), .order = TL_ROLL_BY_NAME},
                        sink, &why) == TL_OK,
           "%s", why.text);
    rows = tl_json_keep(tl_json_get(tl_sink_tree_value(sink), "customers"));
    tl_sink_free(sink);
    return kept(rows);
}

/* ---- a plan ---- */

static void start_plan(const char *policy)
{
    sending_start(policy);
    settings("max_age: {list: 0, bank: 0}", "nothing");
    books_list(THREE, "");
    (void)tally_prints(0, "plan Alder --installments 3 --first %s --grace 2",
                       days_after(FIRST_DAY, 8));
    has(said(), "A1, A2 and A3", "961.00");
}

static const char *deals(void)
{
    return of_each("A1; A2; A3", "deal");
}

static void a_plan_ends_for_all_whichever_invoice_is_named(void **state)
{
    (void)state;
    start_plan(SCHEDULE("none"));
    EACH (row, table("A1; A2; A3", "number")) {
        same(list(at(tally("plan end %s --ref end-%zu", text(row, "number"), row_at), "entries"),
                  "number outcome"),
             "A1 recorded; A2 recorded; A3 recorded");
        same(deals(), "none none none");
        same(list(at(tally("plan end A2 --ref end-%zu", row_at), "entries"), "outcome"),
             "unchanged");
        tally("plan Alder --installments 3 --first %s", days_after(FIRST_DAY, 8));
    }
    /* An invoice that is paid still names its plan, and one outside the plan names none. */
    tally("pay A3 60.99 --ref CHK-1");
    books_list("A1 Alder 400 -3; A2 Alder 500.01 -2; A4 Alder 70 9", "");
    tally_exits(6, "plan end A4");
    tally("plan end A3");
    same(deals(), "none none none");
}

static void plans_of_two_customers_with_one_reference_stay_apart(void **state)
{
    (void)state;
    sending_start(SCHEDULE("none"));
    books_list(THREE "; B1 Birch 300 -3; B2 Birch 300 -3", "");
    tally("plan Alder --installments 3 --first %s --ref phone", days_after(FIRST_DAY, 8));
    tally("plan Birch --installments 3 --first %s --ref phone", days_after(FIRST_DAY, 8));
    tally("plan end B2");
    same(of_each("A1; A2; A3; B1; B2", "deal"), "plan plan plan none none");
}

static void a_changed_plan_asks_for_the_agreed_total(void **state)
{
    const char *change = format("300 --first %s --ref new", days_after(FIRST_DAY, 6));
    const struct tl_json *emails;
    struct tl_offers offers;

    (void)state;
    start_plan(SCHEDULE("none"));
    same(list(at(tally("plan change A3 %s", change), "installments"), "amount_minor"),
         "30000; 30000; 30000; 6100");
    EACH (row, table("A1; A2; A3", "number"))
        same(list(at(tally("plan show %s", text(row, "number")), "plan"), "amount_minor"),
             "30000; 30000; 30000; 6100");
    same(list(at(tally("plan change A1 %s", change), "entries"), "outcome"),
         "unchanged; unchanged; unchanged");
    tally_exits(6, "plan change A1 250 --first %s --ref new", days_after(FIRST_DAY, 6));
    morning(1, 11);
    emails = pass(0, "");
    has(flat(only(emails)), "$300.00");

    /* The debtor is offered no change, and the plan is kept to its last cent. */
    struct tl_id id;

    assert_true(tl_unhex(id.b, TL_ID_BYTES, text(tally("plan show A1"), "invoices.0.case")));
    assert_int_equal(tl_offers_of(member_workspace(), &id, &offers, &(struct tl_why){0}), TL_OK);
    same_number(offers.count, 0);
    assert_int_not_equal(offers.closed, TL_MENU_OPEN);
    EACH (row, table("6 300; 36 300; 67 300; 98 61", "day amount")) {
        morning((int)number(row, "day"), 11);
        same(deals(), "plan plan plan");
        tally("pay Alder %s --ref CHK-%zu", text(row, "amount"), row_at);
    }
    same(balances(), "");
    same(of_each("A1; A2; A3", "deals_broken"), "0 0 0");
}

/* The portal takes the total from its form, so the total cannot tell a debtor from staff. */
static void a_debtor_cannot_change_a_joint_plan_with_any_total(void **state)
{
    const char *id;
    int64_t before;

    (void)state;
    start_plan(SCHEDULE("none"));
    id = text(tally("plan show A1"), "invoices.0.case");
    before = leaves();
    EACH (row, table("0; 40000; 96100", "total")) {
        const struct tl_offer_request offer = {
            .target.name = id,
            .change = true,
            .amount.minor = 30000,
            .step = TL_STEP_MONTH,
            .first_on = {.given = true, .days = tl_today() + 300},
            .total_minor = number(row, "total")};
        struct tl_why why = {0};

        assert_int_equal(
            tl_agreement_record(member_workspace(), &(struct tl_agreement){.offer = &offer}, &why),
            TL_ERR_REFUSED);
        has(why.text, "only staff");
    }
    same_number(leaves(), before);
}

static void a_change_that_cannot_cover_all_changes_nothing(void **state)
{
    const char *first = days_after(FIRST_DAY, 6);
    int64_t before;

    (void)state;
    start_plan(SCHEDULE("none"));
    before = leaves();
    has(text(tally_exits(6, "plan change A1 961 --first %s", first), "error.text"), "2 to");
    has(text(tally_exits(6, "plan change A1 320.33 --first %s", first), "error.text"), "too small");
    same_number(leaves(), before);
    tally("hold A2 --kind regulator");
    before = leaves();
    has(text(tally_exits(6, "plan change A1 300 --first %s", first), "error.text"), "'A2'");
    same_number(leaves(), before);
    same(deals(), "plan plan plan");

    tally("plan end A1");
    before = leaves();
    has(text(tally_exits(6, "plan Alder --installments 2 --first %s", first), "error.text"),
        "nothing was recorded", "'A2'");
    same_number(leaves(), before);
}

static int64_t waiting_holds(void)
{
    struct tl_records *records;
    int64_t holds = 0;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_FACT_WAITS)
        holds += hold->debt != NULL;
    return holds;
}

static void a_change_that_is_not_final_holds_the_customer_until_it_is(void **state)
{
    const struct member_plan ledger = {.policy = SCHEDULE("none"),
                                       .zone = "America/Chicago",
                                       .with_agency = true,
                                       .first_day = "2070-04-01"};
    const char *idle = "submit DAY_CLOSE --date 2070-06-01 --set date=2070-06-01 --json";
    struct tl_why why = {0};

    (void)state;
    member_start(ledger);
    sending_setup();
    books_list(THREE, "");
    tally("plan Alder --installments 3 --first %s", days_after(FIRST_DAY, 8));
    same_number(waiting_holds(), 0);
    member_stall(true);
    tally_exits(STALLED, "%s", idle);
    has(text(tally_exits(STALLED, "plan change A2 300 --first %s", days_after(FIRST_DAY, 6)),
             "error.text"),
        "is stored");
    same_number(waiting_holds(), 3);
    member_close();
    member_reopen(member_folder(), ledger);
    await("\"leaf\"", idle);
    await("\"waiting_for\": \"\"", "status --json");
    expect(tl_waiting_entries_resend(member_workspace(), &why) == TL_OK, "%s", why.text);
    same_number(waiting_holds(), 0);
    same(list(at(tally("plan show A1"), "plan"), "amount_minor"), "30000; 30000; 30000; 6100");
}

/* ---- a broken plan ---- */

static const char *needs(void)
{
    struct tl_json *survey;
    struct tl_json *found;
    struct tl_why why = {0};

    expect(tl_today_survey(member_workspace(), &survey, &why) == TL_OK, "%s", why.text);
    expect(tl_today_needs(member_workspace(), kept(survey), 8, &found, &why) == TL_OK, "%s",
           why.text);
    return format("%s: %s", text(kept(found), "total"),
                  list(at(found, "rows"), "rule plan_numbers owed_minor"));
}

static void break_plan(const char *policy)
{
    start_plan(policy);
    morning(10, 11);
    same(needs(), "0: ");
    morning(12, 11);
    books_list(THREE, "");
    morning(13, 11);
    same(deals(), "none none none");
    same(needs(), "1: work.broken_plan A1, A2 and A3 96100");
}

static void a_broken_plan_is_one_row_until_it_is_answered(void **state)
{
    (void)state;
    break_plan(SCHEDULE("none"));
    same(list(where(tally("work tasks"), "what", "broken_plan"), "text"),
         "a customer has broken a payment plan");
    same(list(roll(), "plan_broken"), "true");
    morning(80, 11);
    tally("pay A1 400 --ref CHK-1");
    same(needs(), "1: work.broken_plan A2 and A3 56100");
    tally("promise A3 10 %s", days_after(today(), 3));
    same(needs(), "0: ");
}

static void a_call_that_falls_due_joins_that_row(void **state)
{
    (void)state;
    break_plan(SCHEDULE("20"));
    for (int day = 14; count(where(tally("work"), "kind", "call")) < 2; day++) {
        expect(day < 60, "no call fell due");
        morning(day, 11);
        (void)pass(ANY_EXIT, "");
    }
    same(needs(), "1: work.broken_plan A1, A2 and A3 96100");
    tally("submit CONTACT_ATTEMPT --case A2 --date %s --set channel=call --set outcome=no_answer",
          today());
    lacks(needs(), "broken_plan");
}

static void a_calls_row_asks_for_what_the_email_did(void **state)
{
    const char *rows = "A1 Alder 600 -9; M1 Alder -100 -3";
    const char *emailed_on = NULL;

    (void)state;
    sending_start(SCHEDULE("14"));
    books_list(rows, "");
    for (int day = 1; count(where(tally("work"), "kind", "call")) == 0; day++) {
        expect(day < 30, "no call fell due");
        morning(day, 11);
        EACH (email, pass(ANY_EXIT, "")) {
            has(flat(email), "$500.00");
            emailed_on = today();
        }
    }
    has(needs(), "1: ", " 50000");
    assert_non_null(emailed_on);
    same(list(tally("report call-first"), "past_due_minor contacted_on"),
         format("50000 %s", emailed_on));
}

/* ---- a customer ---- */

static void start_family(void)
{
    sending_start(NULL);
    invoice(1, .name = "Acme");
    invoice(2, .name = "Acme:Yard", .email = "ap1@example.com");
    invoice(3, .name = "Acme:Mill", .street = "3 Mill Road");
    invoice(4);
    load();
}

static const char *held(const char *numbers)
{
    return replace(format(" %s", of_each(numbers, "manual_holds")), " ", "");
}

static void a_pause_covers_the_jobs_at_the_address_and_later_ones(void **state)
{
    const char *on = format("%u", 1u << TL_HOLD_MANUAL);

    (void)state;
    start_family();
    same(sorted(at(tally("hold K1"), "entries"), "number"), "INV-1; INV-2");
    has(said(), "address of their own: 'K3'");
    invoice(5, .customer = 2, .name = "Acme:Yard", .email = "ap1@example.com");
    invoice(6, .name = "Acme:Dock", .email = "ap1@example.com");
    load();
    same(held("INV-5; INV-6; INV-3; INV-4"), format("%s %s 0 0", on, on));
    same(sorted(pass(0, ""), "to"), "ap3; ap4");
    same(sorted(where(roll(), "paused", "true"), "customer"), "K1; K2; K6");

    has(text(tally_exits(6, "hold release K2"), "error.text"), "belongs to");
    tally_exits(6, "hold release INV-6");
    tally("hold K6");
    tally("hold release K1");
    same(held("INV-1; INV-2; INV-5; INV-6"), format("0 0 0 %s", on));
}

static void a_pause_follows_a_jobs_address(void **state)
{
    const char *on = format("%u", 1u << TL_HOLD_MANUAL);
    const char *jobs = "INV-2; INV-5; INV-3; INV-6";

    (void)state;
    start_family();
    invoice(5, .customer = 2, .name = "Acme:Yard", .email = "ap1@example.com");
    invoice(6, .customer = 3, .name = "Acme:Mill", .email = "ap3@example.com",
            .street = "3 Mill Road");
    load();
    tally("hold INV-5");
    tally("hold K1");
    tally("hold INV-6");
    same(held(jobs), format("%s %s 0 %s", on, on, on));
    tally("vault put INV-2 --add --field email=yard@example.com");
    tally("customer change K3 --email ap1@example.com");
    same(held(jobs), format("0 %s %s %s", on, on, on));
    same(sorted(where(roll(), "paused", "true"), "customer"), "K1; K3");
    same(sorted(pass(0, ""), "to"), "ap4; yard");

    /* A job goes along when its parent moves, and leaves the pause with its parent. */
    tally("customer change K1 --email new@example.com");
    tally("customer change K2 --email new@example.com");
    same(held(jobs), format("%s %s %s %s", on, on, on, on));
    tally("customer change K2 --parent ''");
    same(held(jobs), format("0 %s %s %s", on, on, on));
    tally("hold release K1");
    same(held(jobs), format("0 %s 0 %s", on, on));
    same(held("INV-1"), "0");
}

static void a_pause_on_a_job_holds_no_other_customer(void **state)
{
    (void)state;
    start_family();
    same(list(at(tally("hold K2"), "entries"), "number"), "INV-2");
    same(sorted(pass(0, ""), "to"), "ap1; ap3; ap4");
}

static void resuming_leaves_an_invoices_own_hold(void **state)
{
    const char *on = format("%u", 1u << TL_HOLD_MANUAL);

    (void)state;
    sending_start(NULL);
    for (int n = 1; n <= 3; n++)
        invoice(n, .customer = 1);
    load();
    tally("hold INV-1");
    same(list(roll(), "paused held_invoices"), "- 1");
    tally("hold K1");
    tally("hold K1");
    tally("hold INV-2");
    same(list(roll(), "paused held_invoices"), "true -");
    for (int twice = 0; twice < 2; twice++) {
        tally("hold release K1 --ref resume");
        has(said(), "'INV-1' stays on hold");
        same(held("INV-1; INV-2; INV-3"), format("%s %s 0", on, on));
    }
    same(list(roll(), "paused held_invoices"), "- 2");
    tally("hold release INV-1");
    tally("hold K1");
    tally("hold release K1");
    same(held("INV-1; INV-2; INV-3"), format("0 %s 0", on));
}

/* ---- a payment ---- */

static void a_reversal_covers_the_receipt_whichever_invoice_is_named(void **state)
{
    (void)state;
    start_family();
    EACH (row, table("INV-1 error; INV-2 chargeback; INV-3 bounced; K1 error", "name reason")) {
        tally("pay K1 250 --ref CHK-%zu --again", row_at);
        same(balances(), format("%s; INV-4 100", "INV-3 50"));
        tally("pay reverse %s --ref CHK-%zu --reason %s", text(row, "name"), row_at,
              text(row, "reason"));
        same(balances(), "INV-1 100; INV-2 100; INV-3 100; INV-4 100");
    }
}

/* ---- a list ---- */

static void an_undone_list_leaves_the_inbox_and_the_customers(void **state)
{
    const char *right = "A1 C1 400; A2 C1 300; B1 C2 500";

    (void)state;
    creditor_start(PLAIN_POLICY);
    listed(right, 20, "--yes");
    listed("A1 C1 150; A2 C1 300; B1 C2 500; Z1 C3 70", 6, "--yes");
    bank("4 250 ALDER CAFE A1");
    has(text(only(inbox()), "candidates"), "list");
    same(sorted(roll(), "customer"), "C1; C2; C3");
    tally("import undo 2 --yes");
    none(inbox());
    same(list(tally("report payments --until %s", today()), "day invoice"),
         format("%s A1", ago(4)));
    same(sorted(roll(), "customer"), "C1; C2");
    listed("A1 C1 150; A2 C1 300; B1 C2 500; Z1 C3 70", 1, "--yes");
    same(sorted(roll(), "customer"), "C1; C2; C3");
}

/* ---- the upgrade ---- */

static const char *half_done(void)
{
    const struct tl_json *tasks = tally("work tasks");

    return format("%zu %zu %zu", count(where(tasks, "what", "split_plan")),
                  count(where(tasks, "what", "paused_invoice")),
                  count(where(tasks, "what", "broken_plan")));
}

static void an_upgrade_fills_the_keys_and_lists_what_is_half_done(void **state)
{
    const char *all = THREE "; B1 Birch 100 0; C1 Cedar 100 0; C2 Cedar 100 0; D1 Dogwood 90 0";
    const struct member_plan ledger = {.zone = "America/Chicago"};
    struct tl_casebook *book;

    (void)state;
    sending_start(SCHEDULE("none"));
    books_list(all, "");
    tally("plan D1 --installments 2 --first %s --grace 0", days_after(FIRST_DAY, 1));
    morning(4, 11);
    books_list(all, "");
    morning(40, 11);
    tally("plan Alder --installments 3 --first %s", days_after(today(), 20));
    tally("submit PLAN_END --case A1 --date %s", today());
    tally("hold B1");
    tally("hold C1");
    tally("pay Cedar 150 --ref CHK-1");
    same(half_done(), "0 0 1");

    assert_int_equal(tl_workspace_book(member_workspace(), &book, NULL), TL_OK);
    tl_db_script(book->db, "DROP TABLE agreement_share; DROP TABLE upgrade_finding; ALTER TABLE"
                           " payment DROP COLUMN receipt; UPDATE progress SET format = 34");
    assert_int_equal(tl_db_status(book->db, NULL), TL_OK);
    member_close();
    member_reopen(member_folder(), ledger);
    same(half_done(), "1 1 0");
    assert_int_equal(tl_workspace_book(member_workspace(), &book, NULL), TL_OK);
    same_number(tl_db_number(book->db, "SELECT count(*) FROM payment WHERE receipt = ?",
                             TL_VALUES(format("%s CHK-1", today())), 0),
                2);
    tally("plan end A1");
    same(deals(), "none none none");
    same(half_done(), "0 1 0");
    morning(54, 11);
    same(half_done(), "0 0 0");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_plan_ends_for_all_whichever_invoice_is_named),
        MEMBER_TEST(plans_of_two_customers_with_one_reference_stay_apart),
        MEMBER_TEST(a_changed_plan_asks_for_the_agreed_total),
        MEMBER_TEST(a_debtor_cannot_change_a_joint_plan_with_any_total),
        MEMBER_TEST(a_change_that_cannot_cover_all_changes_nothing),
        MEMBER_TEST(a_change_that_is_not_final_holds_the_customer_until_it_is),
        MEMBER_TEST(a_broken_plan_is_one_row_until_it_is_answered),
        MEMBER_TEST(a_call_that_falls_due_joins_that_row),
        MEMBER_TEST(a_calls_row_asks_for_what_the_email_did),
        MEMBER_TEST(a_pause_covers_the_jobs_at_the_address_and_later_ones),
        MEMBER_TEST(a_pause_follows_a_jobs_address),
        MEMBER_TEST(a_pause_on_a_job_holds_no_other_customer),
        MEMBER_TEST(resuming_leaves_an_invoices_own_hold),
        MEMBER_TEST(a_reversal_covers_the_receipt_whichever_invoice_is_named),
        MEMBER_TEST(an_undone_list_leaves_the_inbox_and_the_customers),
        MEMBER_TEST(an_upgrade_fills_the_keys_and_lists_what_is_half_done),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
