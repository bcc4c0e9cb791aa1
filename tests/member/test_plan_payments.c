/* A plan for several debts has one authorization, one debit or charge for each installment, and one
 * stop, whichever of its debts is named. */
#include "carding.h"
#include "debiting.h"
#include "transport.h"

#include "workspace/inside.h"

/* $300 on each of four Tuesdays from June 10: $200 for A and $100 for B. */
static void start_plan(const char *roles, const char *debt_class)
{
    debiting_start(roles);
    carding_start();
    debts("A 80000 Kim Lee; B 40000 Kim Lee",
          (struct debt_kind){.debt_class = debt_class, .customer = "K"});
    plan("K", 4, "06-10", "--every week");
}

static const struct tl_json *debit_on(const char *day, int minor)
{
    return tl_json_get(collect(day, format("A+B %d", minor)), "A+B");
}

static void charge_on(const char *day)
{
    on_closed(day);
    for (int hour = 18; hour < 21; hour++) {
        go(today(), hour);
        follow_cards();
    }
}

static const char *notes(void)
{
    const char *all = "";

    EACH (reply, tally("send replies"))
        append(all, "%s", text(tally("send show %s", text(reply, "id")), ""));
    return all;
}

/* As an import does, with a reference of its own. */
static void authorize_alone(const char *name, int minor)
{
    tally("vault put %s --add --field debit_account=5550123 --field debit_routing=" ROUTING, name);
    tally("submit AUTOPAY_AUTHORISE --case %s --date %s --ref own-%s --set amount_minor=%d", name,
          today(), name, minor);
}

static void one_debit_is_confirmed_returned_and_tried_again_as_one(void **state)
{
    const struct tl_json *debit;

    (void)state;
    start_plan(NULL, NULL);
    authorize("B", "");
    same(list(at(tally("debit authorize A --keep-account"), "entries"), "outcome"),
         "unchanged; unchanged");
    debit = debit_on("06-09", 30000);
    same_number(number(tally("bank debit --out outbox"), "files.0.debits"), 1);
    on("06-10");
    bank_file(statement(today(), "30000 DIRECT DEBIT KIM LEE; -500 SERVICE FEE"));
    owed("A 60000; B 30000");
    same(sorted(at(tally("debit list"), "debits"), "number amount_minor whole_minor state"),
         "A 20000 30000 confirmed; B 10000 30000 confirmed");
    bank_file(returns(ANSWER(debit, "C01", .corrected = "4455667")));
    debit = debit_on("06-16", 30000);
    same(text(debit, "account"), "4455667");
    on("06-18");
    bank_file(statement(today(), "-30000 RETURNED ACH KIM LEE R01"));
    bank_file(returns(ANSWER(debit, "R01", .without_id = true)));
    none(having(inbox(), "text", "KIM"));
    owed("A 60000; B 30000");
    same(text(tally("debit list"), "return_rates.2.debits"), "2");
    same(text(debit_on("06-20", 30000), "description"), "RETRY PYMT");
    on("06-24");
    bank_file(returns(ANSWER(debit_on("06-25", 30000), "R07")));
    collect("07-01", "");
    owed("A 40000; B 20000");
}

static void a_check_on_one_debt_pays_the_installment_of_all(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize("A", "");
    tally("pay A 300.00");
    collect("06-09", "");
    collect("06-10", "");
    debit_on("06-16", 30000);
    debit_on("06-23", 30000);
    /* A has only $100 left, and no more than its share was authorized for B. */
    collect("06-30", "");
    same(notices("06-30"), "A 200.00 2070-07-10");
    debit_on("07-09", 20000);
}

static void a_collectors_one_notice_counts_for_every_debt(void **state)
{
    (void)state;
    start_plan("debt_buyer,creditor,admin", NULL);
    authorize("B", "");
    same(notices("06-03"), "A 300.00 2070-06-10");
    debit_on("06-09", 30000);
    collect("06-10", "");
    owed("A 60000; B 30000");
    none(tally("decisions --type VIOLATION --rule US-05"));
}

static void a_disputed_debt_stays_out_and_the_smaller_debit_is_announced(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize("A", "");
    tally("dispute B");
    same(notices("06-03"), "A 200.00 2070-06-13; A 200.00 2070-06-18");
    collect("06-09", "");
    has(why_waiting("B"), "disputed");
    collect("06-12", "A 20000");
}

static void an_amount_is_the_limit_of_the_whole_debit(void **state)
{
    (void)state;
    start_plan(NULL, "commercial");
    authorize("B", "100.00");
    has(said(), "all debts of the plan");
    debit_on("06-09", 10000);
    tally("debit revoke A");
    collect("06-16", "");
    authorize("A", "--first 2070-06-17");
    debit_on("06-16", 30000);
}

static void a_changed_plan_needs_new_consent(void **state)
{
    (void)state;
    start_plan(NULL, "commercial");
    authorize("A", "");
    tally("plan change B 600.00 --first 2070-06-10");
    collect("06-09", "");
    has(why_waiting("A"), "authorized again");
    authorize("B", "");
    debit_on("06-09", 60000);
}

static void separate_authorizations_take_no_more_than_the_plan_and_stop_as_one(void **state)
{
    (void)state;
    start_plan(NULL, "commercial");
    authorize_alone("A", 20000);
    authorize_alone("B", 10000);
    collect("06-09", "A 20000; B 10000");
    collect("06-10", "");
    tally("pay A 250.00");
    collect("06-16", "B 5000");
    collect("06-17", "");
    tally("submit AUTOPAY_REVOKE --case A --date %s", today());
    collect("06-23", "");
    has(why_waiting("B"), "stopped on another debt");
}

static void nobody_authorizes_debits_for_another_person(void **state)
{
    (void)state;
    debiting_start(NULL);
    debts("A 80000 Kim Lee; B 40000 Pat Roe", (struct debt_kind){.customer = "K"});
    plan("K", 4, "06-10", "");
    authorize("A", "");
    has(said(), "'B'", "its own authorization");
    collect("06-09", "A 20000");
}

static void a_separate_authorization_never_pays_another_persons_share(void **state)
{
    (void)state;
    debiting_start(NULL);
    debts("A 80000 Kim Lee; B 40000 Pat Roe", (struct debt_kind){.customer = "K"});
    plan("K", 4, "06-10", "--every week");
    authorize("A", "100.00");
    authorize("B", "--varies");
    same(notices("06-03"), "");
    collect("06-09", "A 10000; B 10000");
}

static void a_share_that_was_paid_ahead_is_not_debited_for_anothers_arrears(void **state)
{
    (void)state;
    debiting_start(NULL);
    debts("A 80000 Kim Lee; B 40000 Pat Roe", (struct debt_kind){.customer = "K"});
    plan("K", 4, "06-10", "--every week");
    authorize("A", "");
    authorize("B", "--first 2070-06-17");
    collect("06-09", "A 20000");
    collect("06-10", "");
    tally("pay A 200.00 --method check --again");
    collect("06-16", "B 10000");
    collect("06-17", "");
    collect("06-23", "A 20000; B 10000");
}

static void a_joint_debit_does_not_make_up_for_a_separate_authorization(void **state)
{
    (void)state;
    debiting_start(NULL);
    debts("A 80000 Kim Lee; B 40000 Kim Lee; C 40000 Pat Roe", (struct debt_kind){.customer = "K"});
    plan("K", 4, "06-10", "--every week");
    authorize("A", "");
    authorize("C", "--first 2070-06-17");
    debit_on("06-09", 30000);
    collect("06-10", "");
    tally("pay A 200.00 --method check --again");
    tally("pay B 100.00 --method check --again");
    same(notices("06-11"), "");
    collect("06-16", "C 10000");
}

static struct {
    struct tl_records *records;
    const char *debt;
    int done;
} stop;

/* The portal leaves this row before it asks the node. */
static void keep_stop(void)
{
    tl_db_put(stop.records->db, "INSERT INTO card_stop VALUES ('stop', ?, ?, 0, ?, 1)",
              TL_VALUES(stop.debt, true_time_s(), stop.done));
}

static void start_stoppable_plan(void)
{
    start_plan(NULL, NULL);
    authorize("A", "");
    assert_int_equal(tl_workspace_records(member_workspace(), &stop.records, NULL), TL_OK);
    stop.debt = text(find(tally("query"), "number", "B"), "id");
    stop.done = 0;
}

static void a_stop_holds_the_debits_before_the_ledger_has_it(void **state)
{
    (void)state;
    start_stoppable_plan();
    keep_stop();
    collect("06-09", "");
    has(why_waiting("A"), "the ledger does not show that yet");
    follow_cards();
    collect("06-10", "");
}

/* A stop that is done may have reached the ledger after the run last read it. */
static void a_stop_during_a_run_holds_its_file(void **state)
{
    (void)state;
    start_stoppable_plan();
    for (stop.done = 0; stop.done < 2; stop.done++) {
        transport_before_permit(keep_stop);
        collect("06-09", "");
        has(why_waiting("A"), "has just stopped");
        tl_db_script(stop.records->db, "DELETE FROM card_stop");
    }
    debit_on("06-09", 30000);

    /* A file that is stored, but not written yet, waits as well. */
    assert_int_equal(remove(text(only(files("outbox/debits-*")), "")), 0);
    tl_db_script(stop.records->db, "UPDATE debit_file SET written = 0");
    stop.done = 0;
    keep_stop();
    collect("06-09", "");
    has(said(), "is not finished", "cancel the file");
}

static void one_charge_takes_what_the_plan_lacks_until_either_debt_is_stopped(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize_card("B", 0);
    charge_on("06-10");
    owed("A 60000; B 30000");
    on("06-13");
    tally("pay B 300.00 --method check --again");
    charge_on("06-17");
    charge_on("06-24"); /* B is paid off, and A makes up for it */
    owed("A 30000; B 0");
    stop_on_portal("A");
    charge_on("07-01");
    same(list(card_charges(), "day minor"), "2070-06-10 30000; 2070-06-24 30000");
}

static void a_card_ends_on_a_paid_debt_and_goes_on_for_the_others(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize_card("A", 0);
    charge_on("06-03");
    tally("pay B 400.00 --ref check-1");
    charge_on("06-04");
    (void)only(where(tally("case history B"), "type", "AUTOPAY_REVOKE"));
    tally("pay reverse B --ref check-1 --reason bounced");
    owed("A 80000; B 40000");
    charge_on("06-10");
    same(list(card_charges(), "day minor"), "2070-06-10 20000");
}

static void staff_hear_of_a_debt_that_a_charge_left_out(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize_card("A", 0);
    charge_on("06-03");
    tally("hold B");
    charge_on("06-10");
    same(notes(), "");
    tally("hold release B");
    charge_on("06-11");
    has(notes(), "2070-06-10 was charged only in part");
    charge_on("06-16");
    charge_on("06-17");
    same(list(card_charges(), "day minor"), "2070-06-10 20000; 2070-06-17 30000");
    (void)only(tally("send replies"));
}

static void separate_cards_take_no_more_than_the_plan_and_stop_as_one(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize_card_alone("A");
    authorize_card_alone("B");
    charge_on("06-03");
    tally("pay A 250.00");
    charge_on("06-10");
    stop_on_portal("B");
    charge_on("06-17");
    same(list(card_charges(), "number minor"), "B 5000");
}

static void staff_stop_a_plans_card_and_a_change_ends_it(void **state)
{
    (void)state;
    start_plan(NULL, NULL);
    authorize_card("A", 0);
    charge_on("06-03");
    tally("debit revoke B");
    charge_on("06-10");
    on("06-11");
    authorize_card("A", 0);
    charge_on("06-14");
    tally("plan change A 200.00 --first 2070-06-17");
    charge_on("06-17");
    none(card_charges());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(one_debit_is_confirmed_returned_and_tried_again_as_one),
        MEMBER_TEST(a_check_on_one_debt_pays_the_installment_of_all),
        MEMBER_TEST(a_collectors_one_notice_counts_for_every_debt),
        MEMBER_TEST(a_disputed_debt_stays_out_and_the_smaller_debit_is_announced),
        MEMBER_TEST(an_amount_is_the_limit_of_the_whole_debit),
        MEMBER_TEST(a_changed_plan_needs_new_consent),
        MEMBER_TEST(separate_authorizations_take_no_more_than_the_plan_and_stop_as_one),
        MEMBER_TEST(nobody_authorizes_debits_for_another_person),
        MEMBER_TEST(a_separate_authorization_never_pays_another_persons_share),
        MEMBER_TEST(a_share_that_was_paid_ahead_is_not_debited_for_anothers_arrears),
        MEMBER_TEST(a_joint_debit_does_not_make_up_for_a_separate_authorization),
        MEMBER_TEST(a_stop_holds_the_debits_before_the_ledger_has_it),
        MEMBER_TEST(a_stop_during_a_run_holds_its_file),
        MEMBER_TEST(one_charge_takes_what_the_plan_lacks_until_either_debt_is_stopped),
        MEMBER_TEST(a_card_ends_on_a_paid_debt_and_goes_on_for_the_others),
        MEMBER_TEST(staff_hear_of_a_debt_that_a_charge_left_out),
        MEMBER_TEST(separate_cards_take_no_more_than_the_plan_and_stop_as_one),
        MEMBER_TEST(staff_stop_a_plans_card_and_a_change_ends_it)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
