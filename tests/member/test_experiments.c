/* Experiments: who is in which arm, what each arm gets, and what counts as paid. */
#include "placing.h"
#include "sending.h"

#include "base/mem.h"
#include "dry_run/rules.h"
#include "office_settings/checks.h"
#include "records/experiments.h"
#include "settings/settings.h"
#include "workspace/inside.h"

#include "tl/experiment.h"
#include "tl/experiments.h"

#define CUSTOMERS 24
#define LETTERS   "max_age: {list: 0}\nletters: {folder: letters, format: csv, mailed: confirm}\n"

/* Writes the settings, and leaves the copy that the routine would. */
static void configure(const char *lines)
{
    struct tl_json *copy = kept(tl_json_object());
    struct tl_send_settings read;
    struct tl_records *records;
    struct tl_why why = {0};

    settings(format(LETTERS "%s", lines), "nothing");
    expect(tl_send_settings_open(&read, SETTINGS, &why) == TL_OK, "%s", why.text);
    tl_json_set(copy, "rules", tl_send_rules_copy(&read.rules));
    tl_json_set_str(copy, "mode", "live");
    tl_send_settings_close(&read);
    assert_int_equal(tl_workspace_records(member_workspace(), &records, &why), TL_OK);
    tl_settings_copy_keep(records, TL_COPY_SENDING, copy);
}

static void start(void)
{
    sending_start(NULL);
    configure("");
    for (int n = 1; n <= CUSTOMERS; n++)
        invoice(n);
}

static const struct tl_json *follow(void)
{
    struct tl_why why = {0};

    expect(tl_experiments_follow(member_workspace(), true, &why) == TL_OK, "%s", why.text);
    return at(tally("experiment list"), "experiments.0");
}

static bool tries(int n)
{
    char hex[2u * TL_ID_BYTES + 1u];
    struct tl_records *records = &member_workspace()->records;
    struct tl_id id;

    (void)snprintf(hex, sizeof hex, "%s", text(tally("case show INV-%d", n), "case"));
    assert_true(tl_unhex(id.b, TL_ID_BYTES, hex));
    return tl_experiment_enrolled(
               records, tl_db_number(records->db, "SELECT max(id) FROM experiment", NULL, 0, 0),
               &id)
               .arm == TL_ARM_TRIAL;
}

/* The first customer from `from` on that is in that arm. */
static int customer_in(bool trial, int from)
{
    while (tries(from) != trial)
        from++;
    return from;
}

static const char *readers(bool trial)
{
    const char *all = "";

    for (int n = 1; n <= CUSTOMERS; n++)
        if (tries(n) == trial)
            append(all, "%sap%d", all[0] != '\0' ? "; " : "", n);
    return sorted(table(all, "to"), "to");
}

static const char *refusal(const char *line)
{
    const struct tl_json *result = tally_exits(ANY_EXIT, "experiment %s", line);

    return text(result, "error.text");
}

/* Two dozen customers could, very rarely, all fall into one arm. */
static const struct tl_json *begin(const char *line)
{
    for (;;) {
        const struct tl_json *one = tally("experiment start %s", line);

        if (number(one, "trial_customers") > 3 && number(one, "usual_customers") > 3)
            return one;
        tally("experiment stop %s", text(one, "experiment"));
    }
}

static void the_trial_arm_waits_for_its_hour(void **state)
{
    const struct tl_json *one;
    int trial;

    (void)state;
    start();
    invoice(101, .customer = 1, .amount = "50.00");
    load();
    has(text(tally("experiment plan hour 17"), "outlook"), "With 24 customers", "Cannot tell");
    has(refusal("plan hour 19"), "from 9 to 18");
    has(refusal("plan hour 9"), "get that already");
    has(refusal("plan hour 17 --share 20"), "each arm needs 10");
    has(refusal("plan hour 17 --sentence Hello"), "only a trial of wording");
    has(refusal("plan channel text"), "(email, letter)");
    same(fields(at(tally("experiment list"), "suggestion"), "varies value"), "hour 17");

    one = begin("hour 17:00");
    same_number(number(one, "trial_customers") + number(one, "usual_customers"), CUSTOMERS);
    same_number(sum(tally("experiment arms %s", text(one, "experiment")), "arm"),
                number(one, "trial_customers"));
    has(refusal("start channel letter"), "has no verdict yet");
    has(refusal(format("adopt %s", text(one, "experiment"))), "no verdict");
    trial = customer_in(true, 2);
    invoice(102, .customer = trial);
    load();
    assert_true(tries(102) && tries(101) == tries(1));

    same(sorted(pass(0, ""), "to"), readers(false));
    has(why_unsent(trial), "hour of reminders");
    go(today(), 17);
    same(sorted(pass(0, ""), "to"), readers(true));
    same(fields(follow(), "state trial_reminded trial_paid_bp"),
         format("running %s -", text(one, "trial_customers")));

    configure("reminder_hour: 11");
    has(fields(follow(), "state outcome"), "stopped", "was changed");
    same(fields(at(tally("experiment list"), "suggestion"), "varies"), "wording");
    same(text(tally("experiment start hour 9"), "what"), "Reminders from 09:00 instead of 11:00");
}

static void the_trial_arm_gets_its_channel(void **state)
{
    const struct tl_json *one;

    (void)state;
    start();
    load();
    one = begin("channel letter");
    same(sorted(pass(0, ""), "to"), readers(false));
    same_number(number(pass_result(), "letters"), number(one, "trial_customers"));
}

static void the_trial_arm_follows_the_response(void **state)
{
    const struct tl_json *sent;
    int tried;
    int usual;

    (void)state;
    start();
    load();
    (void)begin("channel response");
    tried = customer_in(true, 1);
    usual = customer_in(false, 1);
    (void)pass(0, "");
    tally("pay INV-%d 10.00", tried);
    tally("pay INV-%d 10.00", usual);
    morning(11, 11);
    sent = pass(ANY_EXIT, "");
    has(text(find(sent, "to", format("ap%d", tried)), "text"), "Thank you for your payment");
    has(text(find(sent, "to", format("ap%d", usual)), "text"), "We reminded you earlier");
}

static void the_trial_arm_gets_its_wording(void **state)
{
    const struct tl_json *emails;

    (void)state;
    start();
    load();
    has(refusal("plan wording"), "differs from today's");
    has(refusal("plan wording --text '@subject Hi {{nonsense}}'"), "nonsense");
    has(refusal("plan wording --template text_reminder --text Hi"), "no channel");
    tally_exits(2, "experiment plan wording --template validation --text Hi");
    begin("wording 'A small favor' --sentence 'We value your business.'");
    emails = pass(0, "");
    same_number(count(emails), CUSTOMERS);
    same(sorted(where(emails, "subject", "A small favor"), "to"), readers(true));
    same(sorted(having(emails, "text", "We value your business."), "to"), readers(true));
}

static void the_verdict_counts_what_stayed_paid_in_time(void **state)
{
    const struct tl_json *one;
    int who[4] = {0};
    int64_t trial;

    (void)state;
    start();
    load();
    tally("pay INV-1 20.00");
    one = begin("hour 17");
    trial = number(one, "trial_customers");
    for (int i = 0; i < 3; i++)
        who[i] = customer_in(true, i == 0 ? 2 : who[i - 1] + 1);
    who[3] = customer_in(false, 2);
    morning(30, 10);
    tally("pay INV-%d 150.00", who[0]);
    tally("pay INV-%d 100.00", who[1]);
    tally("pay INV-%d 25.00", who[2]);
    reply(find(pass(0, ""), "to", format("ap%d", who[3])), "STOP", NULL);
    pass(0, "");
    tally("complaint INV-%d --from cfpb", who[2]);
    morning(31, 10);
    tally("pay INV-%d 100.00", who[3]);
    tally("pay reverse INV-%d 100.00 --reason bounced", who[1]);
    same(fields(follow(), "state verdict"), "waits_for_payments -");

    /* The last list is older than the end, so payments may be missing. */
    morning(38, 10);
    same(text(follow(), "state"), "waits_for_payments");
    morning(59, 10);
    one = follow();
    same(fields(one, "state verdict usual_paid_bp"), "decided cannot_tell 0");
    same(fields(one, "trial_complaints usual_complaints trial_opt_outs usual_opt_outs"), "1 0 0 1");
    same_number(number(one, "trial_paid_bp"), (12500 + trial / 2) / trial);
    has(refusal(format("adopt %s", text(one, "experiment"))), "not shown to work better");
    has(refusal(format("stop %s", text(one, "experiment"))), "has its verdict");
    tally("pay reverse INV-%d 25.00 --reason bounced", who[2]);
    same(text(follow(), "outcome"), text(one, "outcome"));
}

static void a_customer_counts_once_with_its_jobs_and_currencies(void **state)
{
    const struct tl_json *one;
    const char *arm;
    int64_t size;

    (void)state;
    start();
    load();
    tally("customer change K2 --parent K1");
    tally("invoice INV-101 9000.00 --currency EUR --due %s --customer K1", ago(3));
    one = begin("hour 17");
    same_number(number(one, "trial_customers") + number(one, "usual_customers"), CUSTOMERS - 1);
    assert_true(tries(2) == tries(1) && tries(101) == tries(1));
    arm = tries(1) ? "trial" : "usual";
    size = number(one, format("%s_customers", arm));
    tally("pay INV-2 100.00");
    morning(59, 10);
    same_number(number(follow(), format("%s_paid_bp", arm)), (2500 + size / 2) / size);

    tl_workspace_act_for(member_workspace(), UINT32_C(1) << 16);
    assert_int_equal(tl_experiments_follow(member_workspace(), true, NULL), TL_ERR_DENIED);
    tl_workspace_act_for(member_workspace(), 0);
}

static void a_trial_of_timing_leaves_a_reminder_before_the_call(void **state)
{
    (void)state;
    start();
    load();
    has(refusal("plan timing none"), "must get a reminder");
    has(refusal("plan timing 25,30"), "before the call on day 25");
    has(refusal("plan timing 3,10"), "yet to reach day 3 ");
    same(text(tally("experiment plan timing 5,15,20"), "customers"), "24");
    has(text(tally("experiment plan calls none"), "caution"), "delays the demand");
}

static void the_arms_show_their_calls_and_demands(void **state)
{
    (void)state;
    start();
    load();
    begin("hour 17");
    tally("submit DEMAND_LETTER --case INV-%d --date %s", customer_in(false, 1), today());
    tally(
        "submit CONTACT_ATTEMPT --case INV-%d --date %s --set channel=call --set outcome=no_answer",
        customer_in(true, 1), today());
    same(fields(follow(), "trial_called usual_called trial_demands usual_demands"), "1 0 0 1");
}

/* An open call also delays the demand, which can make a difference by itself. */
static void calls_that_nobody_made_have_no_effect(void **state)
{
    struct tl_experiment_row *row = tl_mem_new(1, sizeof *row);
    struct tl_records *records;

    (void)state;
    start();
    records = &member_workspace()->records;
    *row = (struct tl_experiment_row){.state = TL_EXPERIMENT_DECIDED,
                                      .varies = TL_VARIES_CALLS,
                                      .usual = "25",
                                      .gain_bp = -2000,
                                      .low_bp = -3000,
                                      .high_bp = -1000,
                                      .arm = {{.customers = 50}, {.customers = 50}}};
    assert_true(tl_experiment_add(records, row));
    assert_false(tl_experiment_call_effect(records).measured);
    row->arm[TL_ARM_USUAL].called = 30;
    assert_true(tl_experiment_save(records, row, TL_EXPERIMENT_DECIDED));
    assert_true(tl_experiment_call_effect(records).measured);
    same_number(tl_experiment_call_effect(records).gain_bp, 2000);
    tl_mem_free(row);
}

static void an_interrupted_start_keeps_its_draw(void **state)
{
    const struct tl_json *one;
    struct tl_records *records;
    struct tl_experiment_row *row;

    (void)state;
    start();
    load();
    one = tally("experiment start hour 17");
    records = &member_workspace()->records;
    row = tl_experiment_numbered(records, 1);
    row->state = TL_EXPERIMENT_STARTING;
    row->leaf = row->arm[0].customers = row->arm[1].customers = 0;
    assert_true(tl_experiment_save(records, row, TL_EXPERIMENT_RUNNING));
    tl_mem_free(row);
    same(text(follow(), "state"), "starting");
    go(today(), 11);
    same(fields(follow(), "state leaf block trial_customers"),
         fields(one, "state leaf block trial_customers"));
}

/* The contract defers a plan in a block that its author leads. */
static void a_plan_gets_onto_a_shared_ledger(void **state)
{
    (void)state;
    placing_start(TL_TEST_EXAMPLES "/policies/us-commercial.yaml");
    configure("");
    for (int n = 1; n <= CUSTOMERS; n++)
        tally("invoice INV-%d 100.00 --due %s --customer K%d", n, ago(3), n);
    for (int n = 1; n <= 4; n++) {
        same(text(tally("experiment start hour 17"), "state"), "running");
        lacks(said(), "deferred");
        tally("experiment stop %d", n);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(the_verdict_counts_what_stayed_paid_in_time),
        MEMBER_TEST(the_trial_arm_gets_its_channel),
        MEMBER_TEST(the_trial_arm_follows_the_response),
        MEMBER_TEST(the_trial_arm_gets_its_wording),
        MEMBER_TEST(the_trial_arm_waits_for_its_hour),
        MEMBER_TEST(a_customer_counts_once_with_its_jobs_and_currencies),
        MEMBER_TEST(a_trial_of_timing_leaves_a_reminder_before_the_call),
        MEMBER_TEST(the_arms_show_their_calls_and_demands),
        MEMBER_TEST(calls_that_nobody_made_have_no_effect),
        MEMBER_TEST(an_interrupted_start_keeps_its_draw),
        MEMBER_TEST(a_plan_gets_onto_a_shared_ledger)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
