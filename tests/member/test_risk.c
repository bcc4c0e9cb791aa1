/* What stored predictions do: bands on the ledger, reminders by them, and the order of calls. */
#include "sending.h"

#include "office_settings/schedule_form.h"
#include "records/predictions.h"
#include "workspace/inside.h"
#include "workspace/risk_bands.h"

#include "tl/policy_yaml.h"
#include "tl/today.h"

#define SCHEDULE                                                                                   \
    "schedule: us-commercial\nversion: 99\nminimum_balance: 5.00\nhandoff: none\ncall: 25\n"       \
    "demand: 35\ndemand_deadline: 14\nfollow_up_every: 14\ncharge_off: 180\n"
#define USUAL   SCHEDULE "debts: commercial\nremind_before_due: 7\nreminders: [5, 15]\n"
#define BY_RISK "risky_before_due: 14\nrisky_reminder: 1\nspare_reliable: true\n"

static int32_t day_number(const char *day)
{
    int32_t date;

    assert_true(tl_date_parse(tl_bytes_str(day), &date));
    return date;
}

struct guess {
    uint16_t chance;
    int64_t paid;
    int worse_ago; /* from 1; 0: it is not */
};

/* One refresh, with a guess for each invoice from INV-1 on. */
static void predict(const struct guess *guesses, size_t count)
{
    const struct tl_json *cases = tally("query");
    const int32_t now = day_number(today());
    struct tl_why why = {0};
    struct tl_records *records;
    int64_t refresh;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, &why), TL_OK);
    refresh = tl_predictions_begin(records);
    tl_db_begin(records->db);
    for (size_t i = 0; i < count; i++) {
        struct tl_prediction one = {.made_on = now,
                                    .model = {{9}},
                                    .currency = 840,
                                    .risk_permille = guesses[i].chance,
                                    .unpaid_permille = guesses[i].chance};

        assert_true(tl_unhex(one.case_id.b, TL_ID_BYTES,
                             text(find(cases, "number", format("INV-%zu", i + 1u)), "case")));
        one.customer = tl_customer_id_of_case(records, &one.case_id);
        tl_prediction_put(records, &one, refresh);
        tl_pay_habit_put(records,
                         &(struct tl_pay_habit){.customer = one.customer,
                                                .case_id = one.case_id,
                                                .open = 1,
                                                .paid = guesses[i].paid,
                                                .worse_on = guesses[i].worse_ago != 0
                                                                ? now + 1 - guesses[i].worse_ago
                                                                : TL_DATE_NONE,
                                                .recent_days = 19},
                         refresh);
    }
    assert_int_equal(tl_records_commit(records->db, &why), TL_OK);
    tl_predictions_end(records, refresh, now);
}
#define PREDICT(...)                                                                               \
    predict((const struct guess[]){__VA_ARGS__},                                                   \
            sizeof((const struct guess[]){__VA_ARGS__}) / sizeof(struct guess))

static bool record(size_t most)
{
    struct tl_why why = {0};
    bool more = false;

    expect(tl_risk_bands_record(member_workspace(), most, &more, &why) == TL_OK, "%s", why.text);
    return more;
}

static const char *bands(int count)
{
    const char *all = "";

    for (int n = 1; n <= count; n++)
        append(all, "%s%s", n > 1 ? " " : "", text(tally("case show INV-%d", n), "risk"));
    return all;
}

static const char *work(void)
{
    return sorted(tally("work"), "number kind");
}

static void start(const char *schedule)
{
    sending_start(NULL);
    settings("max_age: {list: 0}\n", "nothing");
    tally("policy publish %s", write_file("schedule.yaml", schedule));
}

static void bands_change_who_is_reminded(void **state)
{
    (void)state;
    start(USUAL BY_RISK);
    for (int n = 1; n <= 4; n++)
        invoice(n, .due = days_after(FIRST_DAY, 15));
    invoice(5, .issued = ago(90), .due = ago(60));
    load();
    morning(1, 10);
    PREDICT({50, 9, 0}, {700, 9, 0}, {300, 9, 0}, {50, 2, 0}, {900, 9, 0});
    assert_true(record(1));
    assert_false(record(1));
    same(bands(5), "low high none none none");
    PREDICT({240, 9, 0}, {410, 9, 0}, {490, 9, 0}, {900, 2, 0}, {900, 9, 0});
    assert_false(record(0));
    tally("pay INV-5 100.00");

    morning(2, 10);
    same(work(), "INV-2 predue_reminder");
    same(list(pass(0, ""), "to"), "ap2");
    morning(9, 10);
    same(sorted(pass(0, ""), "to"), "ap2; ap3; ap4");
    morning(17, 10);
    same(work(), "INV-2 reminder");
    tally("promise INV-2 100.00 %s", days_after(FIRST_DAY, 18));
    same(work(), "");
    tally("pay INV-2 100.00");
    morning(21, 10);
    same(sorted(pass(0, ""), "to"), "ap3; ap4");
    same(work(), "");
    morning(31, 10);
    same(sorted(pass(0, ""), "to"), "ap1; ap3; ap4");
}

static void no_band_is_recorded_unless_a_policy_reads_it(void **state)
{
    (void)state;
    start(USUAL);
    invoice(1, .due = days_after(FIRST_DAY, 15));
    load();
    PREDICT({900, 9, 0});
    assert_false(record(0));
}

static void a_late_or_slowing_customer_is_not_reliable(void **state)
{
    const struct tl_prediction soon = {.risk_permille = 1000, .unpaid_permille = 20};
    const struct tl_prediction safe = {.risk_permille = 20};
    const struct tl_pay_habit behind = {.paid = 9, .risk_permille = 1000, .worse_on = TL_DATE_NONE};
    const struct tl_pay_habit steady = {.paid = 9, .worse_on = TL_DATE_NONE};
    const struct tl_pay_habit slower = {.paid = 9, .worse_on = 1};

    (void)state;
    assert_int_equal(tl_risk_band_next(TL_RISK_LOW, &soon, &steady, 8), TL_RISK_MEDIUM);
    assert_int_equal(tl_risk_band_next(TL_RISK_HIGH, &soon, &steady, 8), TL_RISK_HIGH);
    assert_int_equal(tl_risk_band_next(TL_RISK_NONE, &soon, &steady, 7), TL_RISK_HIGH);
    assert_int_equal(tl_risk_band_next(TL_RISK_NONE, &safe, &steady, 0), TL_RISK_LOW);
    assert_int_equal(tl_risk_band_next(TL_RISK_LOW, &safe, &slower, 0), TL_RISK_MEDIUM);
    assert_int_equal(tl_risk_band_next(TL_RISK_LOW, &safe, &behind, 0), TL_RISK_MEDIUM);
}

static const char *fault_of(const char *schedule)
{
    static struct tl_policy policy;
    struct tl_why why = {0};

    return tl_policy_yaml_parse(&policy, "s", tl_bytes_str(schedule), &why) == TL_OK
               ? ""
               : format("%s", why.text);
}

static void the_form_shows_what_a_schedule_says(void **state)
{
    static const char *const kinds[] = {"debts: consumer\n",
                                        "debts: commercial\nlate_fee: {monthly: 1%, grace: 3}\n"};
    static struct tl_policy policy;
    struct tl_why why = {0};

    (void)state;
    for (size_t i = 0; i < 2; i++) {
        const char *schedule =
            format(SCHEDULE BY_RISK "%sremind_before_due: 7\nreminders: [2, 3, 4, 5, 6, 7, 8, 9]\n",
                   kinds[i]);

        expect(tl_policy_yaml_parse(&policy, "s", tl_bytes_str(schedule), &why) == TL_OK, "%s",
               why.text);
        same(fields(kept(tl_schedule_values(&policy)),
                    "risky_before_due risky_reminder spare_reliable"),
             "14 1 yes");
    }
    has(fault_of(USUAL "risky_before_due: 7\n"), "risky_before_due", "more days");
    has(fault_of(USUAL "risky_reminder: 5\n"), "risky_reminder", "fewer days");
    has(fault_of(SCHEDULE "debts: commercial\nremind_before_due: none\nreminders: [5]\n"
                          "spare_reliable: true\n"),
        "nothing to leave out");
    has(fault_of("policy: p\nversion: 1\ntitle: t\nrules:\n  - {id: a, citation: c, when: {since: "
                 "due_on, days: 9}, if: [\"risk = 3\"], do: charge_off}\n"),
        "only reminders and calls");
}

static const char *calls_of_today(void)
{
    struct tl_json *survey;
    struct tl_json *needs;
    struct tl_why why = {0};

    assert_int_equal(tl_today_survey(member_workspace(), &survey, &why), TL_OK);
    assert_int_equal(tl_today_needs(member_workspace(), kept(survey), 5, &needs, &why), TL_OK);
    return format("%s, %zu slower", list(at(kept(needs), "rows"), "customer"),
                  count(where(tally("work tasks"), "what", "slower")));
}

static void calls_go_by_the_money_at_risk(void **state)
{
    static const char *const amounts[] = {"900.00", "500.00", "200.00", "200.00"};

    (void)state;
    start(SCHEDULE "debts: commercial\nremind_before_due: none\nreminders: none\n");
    for (int n = 1; n <= 4; n++)
        invoice(n, .customer = n < 4 ? n : 3, .amount = amounts[n - 1], .due = ago(25),
                .phone = format("512-555-100%d", n < 4 ? n : 3));
    load();
    morning(1, 12);
    same(calls_of_today(), "K1; K2; K3, 0 slower");
    same(list(tally("report call-first"), "customer at_risk_minor"), "K1 -; K2 -; K3 -");
    PREDICT({100, 9, 15}, {500, 9, 14}, {800, 9, 0}, {800, 9, 0});
    same(calls_of_today(), "K3; K2; K1, 1 slower");
    same(list(tally("report call-first"), "customer at_risk_minor expected_gain_minor"),
         "K3 32000 -; K2 25000 -; K1 9000 -");
    same(list(at(tally("work --for calls"), "calls"), "customer"), "K3; K2; K1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(bands_change_who_is_reminded),
        MEMBER_TEST(no_band_is_recorded_unless_a_policy_reads_it),
        cmocka_unit_test(a_late_or_slowing_customer_is_not_reliable),
        MEMBER_TEST(the_form_shows_what_a_schedule_says),
        MEMBER_TEST(calls_go_by_the_money_at_risk),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
