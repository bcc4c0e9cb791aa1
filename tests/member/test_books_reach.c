/* Fees and agreements wait for the books, wrong fees are waived, and a customer's plan is one. */
#include "listing.h"
#include "receivables.h"
#include "sending.h"

#include "policy/policy_send.h"
#include "workspace/inside.h"

#include "tl/policy_yaml.h"

#define SCHEDULE                                                                                   \
    "schedule: us-commercial\nversion: 7\ndebts: commercial\nminimum_balance: 5.00\n"              \
    "handoff: none\nremind_before_due: none\nreminders: [5, 12, 19, 26]\ncall: none\ndemand: "     \
    "none\n"                                                                                       \
    "demand_deadline: none\nfollow_up_every: 14\ncharge_off: none\n"                               \
    "late_fee: {monthly: 1.5%, grace: 10}\n"
/* The same fee, as a policy without confirm_days charges it. */
#define IMPATIENT                                                                                  \
    "policy: us-commercial\nversion: 7\ntitle: impatient\nallocation: [cost, tax, principal, "     \
    "interest, fee]\nrules:\n"                                                                     \
    "  - {id: fee, citation: test, when: {since: due_on, days: 11}, if: [\"principal > 0\"],\n"    \
    "     do: {assess_fee: {bucket: fee, rate_bp: 150, basis: principal}}}\n"

static void start(const char *policy, const char *max_age)
{
    sending_start(policy);
    settings(format("max_age: {list: %s, bank: 0}\nportal: https://pay.example.com", max_age),
             "nothing");
    (void)pass(ANY_EXIT, "");
}

static const char *fees(void)
{
    const char *all = "";

    EACH (row, table(sorted(tally("query"), "number"), "number"))
        if (number(case_of(text(row, "number")), "fee_minor") > 0)
            append(all, "%s%s %s", all[0] != '\0' ? "; " : "", text(row, "number"),
                   text(case_of(text(row, "number")), "fee_minor"));
    return all;
}

static int64_t confirmations(void)
{
    struct tl_casebook *book;

    assert_int_equal(tl_workspace_book(member_workspace(), &book, NULL), TL_OK);
    return tl_db_number(book->db, "SELECT count(*) FROM leaf WHERE type = 'CONFIRMED'", NULL, 0, 0);
}

/* ---- waiting ---- */

static void with_weekly_lists_only_the_nonpayer_gets_a_fee(void **state)
{
    const char *rest = "B1 Birch 1000 0; C1 Cedar 1000 0; M1 Cedar -400 -5; D1 Dogwood 1000 0; P1 "
                       "Dogwood -1000 -1";
    int64_t before;

    (void)state;
    start(SCHEDULE, "9");
    for (int day = 0; day <= 7; day += 7) {
        morning(day, 11);
        books_list(format("A1 Alder 1000 0; %s", rest), "--lag 2");
    }
    morning(14, 11);
    same(fees(), "");
    books_list(rest, "--lag 2");
    same(fees(), "B1 1500; C1 900");
    none(tally("automation"));

    before = leaves();
    tally("day close --catch-up");
    same_number(leaves(), before);
    morning(21, 11);
    books_list(rest, "--lag 2");
    same(fees(), "B1 1500; C1 900");
}

static void without_lagging_files_nothing_waits_and_nothing_is_confirmed(void **state)
{
    (void)state;
    start(SCHEDULE, "0");
    books_list("A1 Alder 1000 0", "");
    morning(12, 11);
    same(fees(), "A1 1500");
    same_number(confirmations(), 0);
}

static void without_a_list_no_fee_comes_and_today_says_why(void **state)
{
    (void)state;
    start(SCHEDULE, "9");
    books_list("A1 Alder 1000 0", "");
    morning(45, 11);
    same(sorted(tally("automation"), "cause debts"), "deadline_waits 1; source_old 1");
    morning(90, 11);
    same(fees(), "");
}

static void a_fee_that_rests_on_an_undone_list_waits_for_the_right_one(void **state)
{
    const char *all = "A1 Alder 1000 0; B1 Birch 1000 0; C1 Cedar 1000 0";

    (void)state;
    start(SCHEDULE, "30");
    books_list(all, "--lag 2");
    morning(14, 11);
    books_list(all, "--lag 2");
    same(fees(), "A1 1500; B1 1500; C1 1500");
    tally("import undo 2 --yes");
    same(list(tally("automation"), "cause debts"), "deadline_unconfirmed 3");

    books_list("B1 Birch 1000 0; C1 Cedar 1000 0", "--lag 2");
    same(fees(), "B1 1500; C1 1500");
    none(tally("automation"));
}

/* ---- the review ---- */

static void set_review(const char *sql)
{
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_db_script(records->db, sql);
}

static void under_a_policy_that_does_not_wait_wrong_fees_are_waived(void **state)
{
    const char *rest =
        "B1 Birch 1000 0; C1 Cedar 1000 0; M1 Cedar -400 -5; E1 Elm 1000 0; F1 Fir 1000 0";

    (void)state;
    start(IMPATIENT, "30");
    books_list(format("A1 Alder 1000 0; G1 Gum 1000 0; %s", rest), "--lag 1");
    morning(12, 11);
    same(fees(), "A1 1500; B1 1500; C1 900; E1 1500; F1 1500; G1 1500");
    same(list(tally("automation"), "cause debts"), "deadline_unconfirmed 6");
    books_list(format("G1 Gum 1000 0; %s", rest), "--lag 1");
    same_number(net("A1"), 0);
    none(tally("automation"));

    tally("credit E1 1000.00 --reason returned_goods");
    tally("dispute F1 --reason goods");
    tally("dispute resolve F1 upheld");
    morning(13, 11);
    books_list("B1 Birch 1000 0; C1 Cedar 1000 0; M1 Cedar -400 -5",
               "--lag 1"); /* G1 was paid late */
    same(fees(), "B1 1500; C1 900; G1 1500");
}

static void a_later_due_date_takes_back_the_fees_that_came_too_early(void **state)
{
    (void)state;
    start(SCHEDULE, "0");
    books_list(
        "A1 Alder 1000 0; B1 Birch 1000 0; C1 Cedar 1000 0; D1 Dogwood 1000 0; E1 Elm 1000 0", "");
    morning(12, 11);
    morning(20, 11);
    tally("pay E1 1015.00 --ref CHK-1");
    same(fees(), "A1 1500; B1 1500; C1 1500; D1 1500");

    /* Birch is still in its days of grace, and Cedar is late by its new date too. */
    books_list("A1 Alder 1000 30; B1 Birch 1000 15; C1 Cedar 1000 5; D1 Dogwood 1000 0", "");
    same(fees(), "C1 1500; D1 1500");
    tally("due D1 %s", days_after(FIRST_DAY, 30));
    same(fees(), "C1 1500");

    /* A paid fee becomes credit that the books lack, so a person approves that. */
    tally("due E1 %s", days_after(FIRST_DAY, 30));
    same(sorted(tally("fee waive-wrong"), "number waived_minor credited_minor"), "E1 0 1500");
    same_number(net("E1"), -1500);
    morning(21, 11);
    none(tally("automation"));
}

static void a_fee_waits_until_a_reminder_can_announce_it(void **state)
{
    const char *head = "Invoice,Customer,Email,Date,Due Date,Open Balance\n";
    const char *dates =
        format("%s,%s,1000.00", days_after(FIRST_DAY, -30), days_after(FIRST_DAY, 0));
    const char *rest =
        format("B1,Birch,b@example.com,%s\nC1,Cedar,,%s\nD1,Dogwood,,%s\n", dates, dates, dates);

    (void)state;
    start(SCHEDULE, "0");
    reconcile_file(0, format("%sA1,Alder,,%s\n%s", head, dates, rest), 0, "--yes");
    tally("submit CONTACT_ATTEMPT --case D1 --date %s --set channel=call --set outcome=no_answer",
          today());
    morning(7, 11);
    (void)pass(ANY_EXIT, "");
    morning(14, 11);
    same(fees(), "B1 1500");
    same(list(tally("automation"), "cause debts"), "fee_unannounced 3");

    /* Alder's address comes, and the reminder goes before the fee.  Staff let Cedar's fee through.
     */
    reconcile_file(0, format("%sA1,Alder,a@example.com,%s\n%s", head, dates, rest), 0, "--yes");
    same(fees(), "B1 1500");
    tally("automation allow fee_unannounced --case C1 --until %s", ago(-7));
    same(sorted(pass(ANY_EXIT, ""), "to"), "a; b");
    morning(15, 11);
    same(fees(), "A1 1500; B1 1500; C1 1500");
}

static void an_explanation_names_a_moved_due_date_and_a_wait(void **state)
{
    const char *said;

    (void)state;
    start(SCHEDULE, "9");
    books_list("A1 Alder 1000 0", "");
    tally("due A1 %s", days_after(FIRST_DAY, 1));
    morning(16, 11);
    books_list("A1 Alder 1000 0", "--lag 1");
    said = tally_prints(0, "case why A1 %s",
                        text(find(tally("case history A1"), "type", "FEE_ASSESSED"), "leaf"));
    has(said, "The agreement's due date was " FIRST_DAY, format("It acted later, on %s", today()));
}

static void earlier_wrong_fees_wait_for_one_approval(void **state)
{
    (void)state;
    start(IMPATIENT, "0");
    books_list("A1 Alder 1000 0; B1 Birch 1000 0; C1 Cedar 1000 0", "");
    morning(12, 11);
    tally("pay B1 1015.00 --ref CHK-1");
    set_review("UPDATE fee_review SET leaf = 0"); /* as after an upgrade */
    books_list("A1 Alder 1000 0; C1 Cedar 1000 0; P1 Alder -1000 3; M1 Birch -1000 3", "");
    same(fees(), "A1 1500; C1 1500");
    same(sorted(tally("automation --each"), "cause"), "wrong_fee; wrong_fee");
    same(sorted(tally("fee waive-wrong --dry-run"), "number waived_minor credited_minor"),
         "A1 1500 0; B1 0 1500");
    same(fees(), "A1 1500; C1 1500");

    tally("fee waive-wrong");
    same(fees(), "C1 1500");
    same_number(net("B1"), -1500);
    morning(13, 11);
    none(tally("automation"));
    none(tally("fee waive-wrong --dry-run"));
}

static void a_wrong_fee_is_found_under_a_long_invoice_number(void **state)
{
    const char *invoice = format("A%0150d Alder 1000 0", 1);

    (void)state;
    start(IMPATIENT, "0");
    books_list(invoice, "--answer number=Number");
    morning(12, 11);
    set_review("UPDATE fee_review SET leaf = 0");
    books_list(format("%s; P1 Alder -1000 3", invoice), "--answer number=Number");
    same(sorted(tally("fee waive-wrong --dry-run"), "waived_minor"), "1500");
}

static void the_fee_of_a_missed_move_waits_until_it_is_written_off(void **state)
{
    const char *rest = "B1 Birch 1000 40";

    (void)state;
    start(IMPATIENT, "0");
    books_list(format("A1 Alder 1000 0; %s", rest), "");
    morning(12, 11);
    books_list(format("A1 Alder 1000 0; %s", rest), "");
    morning(13, 11);
    reconcile(8,
              format("%s%s", invoices_due("A1 1000", "Cedar", ago(13)),
                     invoices_due("B1 1000", "Birch", ago(-27))),
              0, "--yes");
    tally("pay A1 1000.00 --ref CHK-1");
    for (int day = 14; day <= 15; day++) {
        morning(day, 11);
        books_list(rest, "");
        same(fees(), "A1 1500");
        same(sorted(tally("automation --each"), "cause"), "books_doubt; change_waits");
    }
    tally("write-off A1 --not-in-list");
    morning(16, 11);
    books_list(rest, "");
    none(tally("automation"));
}

static const char *june(void)
{
    return format("%s %s",
                  tally_prints(0, "report roll-forward --since 2070-06-01 --until 2070-06-30"),
                  tally_prints(0, "report aging --by invoice --until 2070-06-30"));
}

/* Publishes SCHEDULE as the release of those rules did, without what later rules brought. */
static void publish_schedule_for_rules_16(void)
{
    static struct tl_policy policy;
    struct tl_submitted_counts counts;
    struct tl_why why = {0};

    assert_int_equal(tl_policy_yaml_parse(&policy, "policy.yaml", tl_bytes_str(SCHEDULE), &why),
                     TL_OK);
    policy.confirm_days = 0;
    (void)tl_policy_drop_facts_rule(&policy);
    assert_int_equal(tl_workspace_connect(member_workspace(), &why), TL_OK);
    assert_int_equal(tl_policy_send(member_workspace()->client, &policy, &counts, &why), TL_OK);
}

/* Right: B never paid, and G paid after a list had shown it open.  Wrong: A paid between two lists,
 * C had credit, D was corrected, E credited in full, F rightly disputed, and H had some credit. */
static void plant_fees_under_rules_16(void)
{
    const char *rest =
        "B1 Birch 1000 0; C1 Cedar 1000 0; H1 Hazel 1000 0; P1 Cedar -1000 -5; M1 Hazel -400 -5";
    const char *open =
        format("%s; D1 Dogwood 1000 0; E1 Elm 1000 0; F1 Fir 1000 0; G1 Gum 1000 0", rest);

    member_start(
        (struct member_plan){.roles = "creditor,servicer", .zone = "America/Chicago", .rules = 16});
    publish_schedule_for_rules_16();
    sending_setup();
    settings("max_age: {list: 30, bank: 0}", "nothing");
    (void)pass(ANY_EXIT, "");
    books_list(format("A1 Alder 1000 0; %s", open), "--lag 1");
    set_review("DELETE FROM fee_review"); /* so it waives nothing, like the release of then */
    morning(13, 11);
    books_list(open, "--lag 1");
    tally("credit D1 600.00 --reason returned_goods");
    tally("credit E1 1000.00 --reason returned_goods");
    morning(20, 11);
    books_list(format("%s; D1 Dogwood 400 0; F1 Fir 1000 0", rest), "--lag 1");
    tally("dispute F1 1000.00 --reason goods");
    tally("dispute resolve F1 upheld");
    morning(31, 11);
    tally("month close 2070-06");
    set_review("INSERT INTO fee_review (leaf) VALUES (0)");
}

static void after_the_upgrade_one_approval_waives_every_wrong_fee_and_no_right_one(void **state)
{
    const char *closed;

    (void)state;
    plant_fees_under_rules_16();
    same(fees(), "A1 1500; B1 1500; C1 1500; D1 1500; E1 1500; F1 1500; G1 1500; H1 1500");
    closed = june();
    has(text(tally("rules adopt --yes"), "text"), "now has rules 18",
        "deadlines of the schedule us-commercial wait");
    same(text(find(tally("policy show"), "hash", text(tally("case show B1"), "policy")), "version"),
         "8");
    morning(32, 11);
    same(sorted(tally("fee waive-wrong --dry-run"), "number waived_minor credited_minor"),
         "A1 1500 0; C1 1500 0; D1 900 0; E1 1500 0; F1 1500 0; H1 600 0");
    same(fees(), "A1 1500; B1 1500; C1 1500; D1 1500; E1 1500; F1 1500; G1 1500; H1 1500");

    tally("fee waive-wrong");
    same(fees(), "B1 1500; D1 600; G1 1500; H1 900");
    same_number(net("F1"), 0);
    none(tally("fee waive-wrong --dry-run"));
    morning(33, 11);
    same(june(), closed);
}

static void start_with_fees_on(const char *rows)
{
    start(SCHEDULE, "0");
    books_list(rows, "");
    morning(13, 11);
}

static void a_fee_that_is_paid_with_a_part_of_the_invoice_is_no_credit(void **state)
{
    (void)state;
    start_with_fees_on("A1 Alder 2000 0; B1 Birch 2000 0");
    tally("pay A1 1030.00 --ref CHK-1");
    tally("pay B1 1030.00 --ref CHK-2");
    /* The books put all of Birch's payment on its invoice, so its row is other money. */
    EACH (row, table("15 1000 100000; 22 1000 100000; 29 400 40000", "day open net")) {
        morning((int)number(row, "day"), 11);
        books_list(format("A1 Alder %s 0; P1 Alder -30 13; B1 Birch 970 0; P2 Birch -30 13",
                          text(row, "open")),
                   "");
        same(sorted(tally("customer list --all"), "customer net_minor"),
             format("Alder %s; Birch 97000", text(row, "net")));
    }
}

static void a_waived_fee_that_was_paid_with_a_part_counts_once(void **state)
{
    const char *rows = "A1 Alder 1000 0; P1 Alder -30 13; B1 Birch 1000 0; P2 Birch -30 13";

    (void)state;
    start_with_fees_on("A1 Alder 2000 0; B1 Birch 2000 0");
    tally("pay A1 1030.00 --ref CHK-1");
    tally("pay B1 1030.00 --ref CHK-2");
    tally("fee waive A1");
    morning(15, 11);
    books_list(rows, "");
    tally("fee waive B1");
    morning(22, 11);
    books_list(rows, "");
    same(sorted(tally("customer list --all"), "customer net_minor"), "Alder 97000; Birch 97000");
}

static void a_memo_for_the_whole_invoice_undoes_its_fee(void **state)
{
    const char *rest = "A1 Alder 520 0; B1 Birch 520 0; C1 Cedar 520 0; D1 Dogwood 520 0; D2 "
                       "Dogwood 520 40; E2 Elm 520 40";
    const char *credit = "M1 Alder -520 14; P1 Birch -520 14; M2 Cedar -500 14; M3 Dogwood -520 14";

    (void)state;
    start_with_fees_on(format("%s; E1 Elm 520 0", rest));
    morning(15, 11);
    books_list(format("%s; %s; E1 Elm 520 0; M4 Elm -520 14", rest, credit), "");
    same(fees(), "B1 780; C1 780; D1 780; E1 780"); /* the last two memos fit two invoices */
    tally("customer apply Birch");
    tally("customer apply Dogwood");
    morning(16, 11);
    books_list(format("%s; %s", rest, credit), "");
    same(fees(), "B1 780; C1 780");
    same_number(number(find(tally("customer list --all"), "customer", "Dogwood"), "net_minor"),
                52000);
}

static void staff_hear_of_every_wrong_fee_that_may_be_paid(void **state)
{
    (void)state;
    start_with_fees_on("A1 Alder 640 0; B1 Birch 1000 0; C1 Cedar 640 0");
    tally("pay A1 9.60 --ref CHK-1");
    tally("credit A1 640.00");
    tally("pay B1 15.00 --ref CHK-2");
    tally("credit B1 400.00 --reason returned_goods");
    tally("credit C1 649.60");
    morning(14, 11);
    same(sorted(tally("automation --each"), "cause"), "wrong_fee; wrong_fee");
    same(sorted(tally("fee waive-wrong"), "number waived_minor credited_minor"),
         "A1 0 960; B1 600 0");
    same(format("%s %s %s", dollars(-net("A1")), dollars(net("B1")), dollars(net("C1"))),
         format("%s %s %s", dollars(960), dollars(59400), dollars(0)));
    none(tally("fee waive-wrong --dry-run"));
}

/* ---- what messages say ---- */

static void a_message_announces_the_fee_that_will_be_charged(void **state)
{
    const char *words;

    (void)state;
    start(SCHEDULE, "0");
    books_list("A1 Alder 600 -1; A2 Alder 900 0; P1 Alder -1000 -9", "");
    morning(7, 11);
    words = flat(only(pass(0, "")));
    has(words, "Late fee of $7.50");
    lacks(words, "$9.00");
    lacks(words, "$13.50");
    morning(13, 11);
    same(fees(), "A2 750");
}

static void a_message_mentions_a_fee_that_waits(void **state)
{
    const char *words;

    (void)state;
    start(SCHEDULE, "30");
    books_list("A1 Alder 1200 0", "");
    morning(14, 11);
    words = flat(only(pass(ANY_EXIT, "")));
    has(words, "$18.00 in late fees may still be added", "Late fee of $18.00", "$1,200.00");
    lacks(words, "$1,218.00");
    same(fees(), "");
}

/* ---- one agreement ---- */

static void start_plan(void)
{
    start(SCHEDULE, "0");
    books_list("A1 Alder 400 -3; A2 Alder 500 -2; A3 Alder 600 -1", "");
    same(
        list(at(tally("plan Alder --installments 3 --first %s --grace 2", days_after(FIRST_DAY, 8)),
                "installments"),
             "amount_minor"),
        "50000; 50000; 50000");
}

static const char *plans(void)
{
    return format("%s %s %s", text(case_of("A1"), "deal"), text(case_of("A2"), "deal"),
                  text(case_of("A3"), "deal"));
}

static void a_plan_that_the_books_apply_to_the_oldest_invoice_is_kept(void **state)
{
    (void)state;
    start_plan();
    morning(3, 11);
    has(flat(only(pass(0, ""))), "$500.00", "the plan that includes");
    morning(8, 11);
    books_list("A2 Alder 400 -2; A3 Alder 600 -1", "");
    for (int day = 9; day <= 14; day++) {
        morning(day, 11);
        none(pass(0, ""));
    }
    same(plans(), "none plan plan");
    morning(35, 11);
    has(flat(only(pass(0, ""))), "invoice A2", "$500.00");
    same(fees(), "");
}

static void a_plan_that_is_paid_short_ends_as_one(void **state)
{
    (void)state;
    start_plan();
    morning(8, 11);
    tally("pay Alder 300.00 --ref CHK-1");
    morning(9, 11);
    has(flat(only(pass(0, ""))), "not received", "$200.00");
    morning(11, 11);
    same(plans(), "none none none");
    has(flat(only(where(pass(0, ""), "to", "A"))), "$1,209.00"); /* with A3's fee */
}

static void start_plan_that_the_books_divide_otherwise(void)
{
    start(SCHEDULE, "0");
    books_list("A1 Alder 330 -3; A2 Alder 480 -2; A3 Alder 750 -1", "");
    tally("plan Alder --installments 3 --first %s --every two-weeks --grace 2",
          days_after(FIRST_DAY, 8));
    morning(8, 11);
    tally("pay Alder 520.00 --ref CHK-1");
    morning(13, 11);
    books_list("A2 Alder 290 -2; A3 Alder 750 -1", "--lag 2");
    same(balances(), "A2 290; A3 750");
    same(list(at(tally("plan show A3"), "plan"), "amount_minor open_minor"),
         "52000 0; 52000 52000; 52000 52000");
}

static void a_late_payment_on_one_invoice_does_not_keep_its_share_alone(void **state)
{
    (void)state;
    start(SCHEDULE, "30");
    books_list("A1 Alder 2000 -3; A2 Alder 1200 -2", "");
    tally("plan Alder --installments 4 --first %s --every two-weeks", days_after(FIRST_DAY, 8));
    morning(8, 11);
    tally("pay A1 800.00 --ref CHK-1");
    morning(14, 11);
    books_list("A1 Alder 1200 -3; A2 Alder 1200 -2", "--lag 1");
    for (int day = 21; day <= 27; day++) {
        morning(day, 11);
        (void)pass(0, "");
    }
    tally("pay A1 300.00 --ref CHK-2 --not-in-list --date %s", days_after(FIRST_DAY, 22));
    morning(28, 11);
    books_list("A1 Alder 900 -3; A2 Alder 1200 -2", "--lag 1");
    morning(30, 11);
    (void)pass(0, "");
    same(text(case_of("A1"), "deal"), "none");
    same(text(case_of("A2"), "deal"), "none");
}

static void a_payment_that_the_books_divide_otherwise_counts_once(void **state)
{
    (void)state;
    start_plan_that_the_books_divide_otherwise();
    morning(18, 11);
    has(flat(only(pass(0, ""))), "$520.00");
    morning(22, 11);
    tally("pay Alder 520.00 --ref CHK-2");
    morning(26, 11);
    same(text(case_of("A3"), "deal"), "plan");
    same(list(at(tally("plan show A3"), "plan"), "open_minor"), "0; 0; 52000");
}

static void a_payment_divided_otherwise_keeps_no_short_plan_and_is_no_question(void **state)
{
    (void)state;
    start_plan_that_the_books_divide_otherwise();
    morning(22, 11);
    tally("pay Alder 270.00 --ref CHK-2 --not-in-list");
    morning(26, 11);
    same(plans(), "none none none");
    morning(27, 11);
    none(tally("automation"));
}

static void a_plan_that_is_missed_after_another_division_is_no_question(void **state)
{
    (void)state;
    start_plan_that_the_books_divide_otherwise();
    morning(26, 11);
    same(plans(), "none none none");
    morning(27, 11);
    none(tally("automation"));
}

static void a_deposit_is_one_decrease_before_a_sum_and_never_a_credit_memo(void **state)
{
    const char *rest = "E1 Elm 900 0";
    const struct tl_json *candidates;

    (void)state;
    start(SCHEDULE, "0");
    books_list(format("A1 Alder 330 0; B1 Birch 400 0; C1 Cedar 730 0; %s", rest), "");
    morning(7, 11);
    books_list(format("M1 Elm -330 5; %s", rest), "");
    bank("3 730 MOBILE DEPOSIT 7");
    candidates = at(only(inbox()), "candidates");
    same(list(at(candidates, "0.shares"), "number"), "C1");
    same(sorted(at(candidates, "1.shares"), "number"), "A1; B1");
    same_number((int64_t)tl_json_count(candidates), 2);
}

static void a_plan_is_shown_as_one(void **state)
{
    const struct tl_json *shown;

    (void)state;
    start_plan();
    tally("pay A1 300.00 --ref CHK-1");
    shown = tally("plan show A2");
    same(list(at(shown, "plan"), "amount_minor open_minor"),
         "50000 20000; 50000 50000; 50000 50000");
    same(list(at(shown, "invoices"), "number owed_minor"), "A1 10000; A2 50000; A3 60000");
    same_number(sum(at(shown, "invoices"), "next_minor"), 20000);
    same_number(number(shown, "invoices.0.next_minor"), 0);
    same_number(sum(at(shown, "payments"), "amount_minor"), 50000);
    lacks(tally_prints(0, "plan show A2"), "166.66 USD  coming");
    same(list(at(tally("customer show Alder"), "arrangements"), "share whole_minor whole_numbers"),
         "true 50000 A1, A2 and A3; true - -; true - -");
}

static void a_kept_promise_is_not_broken_because_a_newer_one_followed(void **state)
{
    (void)state;
    start(SCHEDULE, "0");
    books_list("A1 Alder 1000 -3", "");
    tally("promise A1 300.00 %s", days_after(FIRST_DAY, 2));
    morning(4, 11);
    same(fields(find(tally("report promises"), "kind", "promise"), "kept broken"), "0 1");
    tally("promise A1 700.00 %s", days_after(FIRST_DAY, 9));
    tally("pay A1 300.00 --ref CHK-1 --date %s", days_after(FIRST_DAY, 2));
    same_number(number(case_of("A1"), "promises_broken"), 0);
    same(fields(find(tally("report promises"), "kind", "promise"), "kept broken"), "1 0");
}

static void a_promise_is_kept_whichever_invoice_is_paid(void **state)
{
    (void)state;
    start(SCHEDULE, "0");
    books_list("A1 Alder 400 -3; A2 Alder 500 -2", "");
    tally("promise Alder 500.00 %s", days_after(FIRST_DAY, 3));
    tally("pay A2 500.00 --ref CHK-1");
    morning(5, 11);
    same_number(number(case_of("A1"), "promises_kept"), 1);
    same_number(number(case_of("A1"), "promises_broken"), 0);
}

static void a_decrease_that_makes_up_a_settlement_is_a_question(void **state)
{
    (void)state;
    start(SCHEDULE, "0");
    books_list("A1 Alder 1000 -3", "");
    tally("settle A1 400.00 %s", days_after(FIRST_DAY, 3));
    morning(2, 11);
    books_list("A1 Alder 600 -3", "");
    morning(9, 11);
    same(list(tally("automation"), "cause"), "position_question");
    tally("pay A1 400.00 --ref CHK-1 --date %s", days_after(FIRST_DAY, 1));
    morning(10, 11);
    same(text(case_of("A1"), "stage"), "settled");
    none(tally("automation"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(with_weekly_lists_only_the_nonpayer_gets_a_fee),
        MEMBER_TEST(without_lagging_files_nothing_waits_and_nothing_is_confirmed),
        MEMBER_TEST(without_a_list_no_fee_comes_and_today_says_why),
        MEMBER_TEST(a_fee_that_rests_on_an_undone_list_waits_for_the_right_one),
        MEMBER_TEST(under_a_policy_that_does_not_wait_wrong_fees_are_waived),
        MEMBER_TEST(a_later_due_date_takes_back_the_fees_that_came_too_early),
        MEMBER_TEST(a_fee_waits_until_a_reminder_can_announce_it),
        MEMBER_TEST(an_explanation_names_a_moved_due_date_and_a_wait),
        MEMBER_TEST(earlier_wrong_fees_wait_for_one_approval),
        MEMBER_TEST(a_wrong_fee_is_found_under_a_long_invoice_number),
        MEMBER_TEST(the_fee_of_a_missed_move_waits_until_it_is_written_off),
        MEMBER_TEST(after_the_upgrade_one_approval_waives_every_wrong_fee_and_no_right_one),
        MEMBER_TEST(a_fee_that_is_paid_with_a_part_of_the_invoice_is_no_credit),
        MEMBER_TEST(a_waived_fee_that_was_paid_with_a_part_counts_once),
        MEMBER_TEST(a_memo_for_the_whole_invoice_undoes_its_fee),
        MEMBER_TEST(staff_hear_of_every_wrong_fee_that_may_be_paid),
        MEMBER_TEST(a_message_announces_the_fee_that_will_be_charged),
        MEMBER_TEST(a_message_mentions_a_fee_that_waits),
        MEMBER_TEST(a_plan_is_shown_as_one),
        MEMBER_TEST(a_late_payment_on_one_invoice_does_not_keep_its_share_alone),
        MEMBER_TEST(a_payment_that_the_books_divide_otherwise_counts_once),
        MEMBER_TEST(a_payment_divided_otherwise_keeps_no_short_plan_and_is_no_question),
        MEMBER_TEST(a_plan_that_is_missed_after_another_division_is_no_question),
        MEMBER_TEST(a_deposit_is_one_decrease_before_a_sum_and_never_a_credit_memo),
        MEMBER_TEST(a_kept_promise_is_not_broken_because_a_newer_one_followed),
        MEMBER_TEST(a_plan_that_the_books_apply_to_the_oldest_invoice_is_kept),
        MEMBER_TEST(a_plan_that_is_paid_short_ends_as_one),
        MEMBER_TEST(a_promise_is_kept_whichever_invoice_is_paid),
        MEMBER_TEST(a_decrease_that_makes_up_a_settlement_is_a_question)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
