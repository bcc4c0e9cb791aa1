/* The payment model beats its baselines where it can, is refused where it cannot, and never sees
 * the future. */
#include "payers.h"

#include "learn/numbers.h"
#include "learn/private.h"
#include "learn/trial.h"
#include "tl/entry.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

enum { DAYS = 308, TODAY = PAYERS_FIRST_DAY + DAYS, INVOICES = 900, FEW = 150 };

#define OPEN(ISSUED, DUE)                                                                          \
    {                                                                                              \
        .amount_minor = 10000, .issued = (ISSUED), .due = (DUE), .closed = TL_LEARN_NEVER          \
    }

struct trained {
    struct tl_learn_history *history;
    struct tl_learn_model *model;
    const struct tl_learn_score *score;
};

static struct trained train_on(const struct tl_learn_debt *debts, size_t count,
                               const struct tl_learn_fact *facts, size_t fact_count)
{
    struct trained t = {.history = tl_learn_history_new(debts, count, facts, fact_count)};

    t.model = tl_learn_train(t.history, TODAY, NULL, NULL);
    t.score = tl_learn_backtest(t.model)->scores;
    return t;
}

static void release(struct trained *t)
{
    tl_learn_model_free(t->model);
    tl_learn_history_free(t->history);
}

static struct tl_learn_debt *invoices(size_t count)
{
    return payers_make(&(struct payers){1, count, (uint32_t)count / 25, DAYS});
}

static void assert_same_outlook(const struct tl_learn_outlook *a, const struct tl_learn_outlook *b)
{
    assert_true(a->expected == b->expected && a->earliest == b->earliest && a->latest == b->latest);
    assert_true(a->risk == b->risk && a->unpaid == b->unpaid && a->reason_count == b->reason_count);
    assert_string_equal(a->reasons[0], b->reasons[0]);
}

static void check_cash(const struct trained *t)
{
    struct tl_learn_cash cash;
    int64_t received[TL_LEARN_WEEKS] = {0};
    int64_t sum = 0;
    double error = 0;

    tl_learn_cash(t->model, t->history, 0, TODAY, &cash);
    for (size_t i = 0; i < t->history->debts; i++)
        if (tl_learn_is_open(t->history, i, TODAY))
            tl_debt_add_cash(t->history, &t->history->debt[i], TODAY, TL_LEARN_NEVER, received);
    for (size_t week = 0; week < TL_LEARN_WEEKS; week++) {
        assert_in_range(cash.weeks[week].expected_minor, cash.weeks[week].low_minor,
                        cash.weeks[week].high_minor);
        sum += cash.weeks[week].expected_minor;
        error += fabs((double)(cash.weeks[week].expected_minor - received[week]));
    }
    assert_true(cash.scaled && sum == cash.total.expected_minor &&
                cash.total.high_minor <= cash.open_minor);
    assert_true(error < 0.4 * (double)sum); /* a hundred debts leave much to chance */
    tl_learn_cash(t->model, t->history, 1, TODAY, &cash);
    assert_true(cash.debts == 0 && cash.total.high_minor == 0);
}

static void habits_are_learned_and_read_back(void **state)
{
    struct tl_learn_debt *debts = invoices(INVOICES);
    struct trained t = train_on(debts, INVOICES, NULL, 0);
    struct tl_learn_model *back;
    size_t fridays = 0;

    (void)state;
    assert_int_equal(t.score[TL_LEARN_DATE].verdict, TL_LEARN_BETTER);
    assert_int_equal(t.score[TL_LEARN_CASH].verdict, TL_LEARN_BETTER);
    assert_true(t.score[TL_LEARN_RISK].model > t.score[TL_LEARN_RISK].baseline);
    assert_in_range((int)(100 * t.score[TL_LEARN_DATE].held), 70, 92);
    assert_in_range((int)(100 * t.score[TL_LEARN_CASH].held), 70, 92);
    check_cash(&t);
    assert_int_equal(tl_learn_model_read(tl_learn_model_text(t.model), &back), TL_OK);
    for (size_t i = 0; i < INVOICES; i++) {
        struct tl_learn_outlook a;
        struct tl_learn_outlook b;

        if (!tl_learn_is_open(t.history, i, TODAY))
            continue;
        tl_learn_predict(t.model, t.history, i, TODAY, &a);
        tl_learn_predict(back, t.history, i, TODAY, &b);
        assert_same_outlook(&a, &b);
        assert_true(TODAY <= a.earliest && a.earliest <= a.expected && a.expected <= a.latest);
        assert_int_equal(a.reason_count, TL_LEARN_REASONS);
        for (size_t k = 0; k < TL_LEARN_REASONS; k++)
            if (strcmp(a.reasons[k], "usually pays on Fridays") == 0 && debts[i].customer % 4 == 2)
                fridays++;
    }
    assert_true(fridays > 10);
    tl_learn_model_free(back);
    release(&t);
    free(debts);
}

static void shuffled_outcomes_are_refused(void **state)
{
    struct tl_learn_debt *debts = invoices(INVOICES);
    struct trained t;

    (void)state;
    payers_shuffle(debts, INVOICES, 1);
    t = train_on(debts, INVOICES, NULL, 0);
    for (size_t output = 0; output < TL_LEARN_OUTPUTS; output++)
        assert_int_equal(t.score[output].verdict, TL_LEARN_NOT_BETTER);
    release(&t);
    free(debts);
}

/* Later debts, later payments, late entries about earlier days, other customer numbers, and debts
 * that must not train. */
static void only_the_known_past_shapes_a_model(void **state)
{
    struct tl_learn_debt *debts = invoices(FEW);
    struct tl_learn_debt more[3 * FEW];
    struct tl_learn_fact facts[FEW];
    struct trained a;
    struct trained b;

    (void)state;
    for (size_t i = 0; i < FEW; i++) {
        struct tl_learn_debt *three = &more[3 * i];

        three[0] = debts[i];
        three[0].customer = 1000 - debts[i].customer;
        three[1] = three[2] = three[0];
        three[1].recorded = TODAY + 1;
        three[2].no_training = true;
        facts[i] = (struct tl_learn_fact){500, 3 * (uint32_t)i, TL_LEARN_PART_PAYMENT, TODAY,
                                          debts[i].issued};
        if (debts[i].closed >= TODAY) {
            three[0].closed = TODAY - 3;
            three[0].closed_recorded = TODAY;
            three[0].paid = true;
        }
    }
    a = train_on(debts, FEW, NULL, 0);
    b = train_on(more, 3 * FEW, facts, FEW);
    assert_int_equal(a.score[TL_LEARN_DATE].verdict, TL_LEARN_TOO_FEW);
    assert_string_equal(tl_learn_model_text(a.model), tl_learn_model_text(b.model));
    release(&a);
    release(&b);
    free(debts);
}

static void a_trial_uses_only_what_was_known_at_issue(void **state)
{
    const int32_t cutoff = TODAY - 38;
    struct tl_learn_debt *debts = invoices(FEW);
    struct tl_trial_result result[2][FEW];
    size_t compared = 0;

    (void)state;
    for (size_t run = 0; run < 2; run++) {
        struct tl_learn_history *history = tl_learn_history_new(debts, FEW, NULL, 0);

        tl_trial_run(history, TODAY - 80, result[run]);
        tl_learn_history_free(history);
        for (size_t i = 0; i < FEW; i++) {
            debts[i].closed = debts[i].closed >= cutoff ? cutoff + 200 : debts[i].closed;
            debts[i].amount_minor += debts[i].issued > cutoff;
        }
    }
    for (size_t i = 0; i < FEW; i++)
        if (debts[i].issued >= TODAY - 80 && debts[i].issued <= cutoff) {
            assert_true(result[0][i].expected == result[1][i].expected &&
                        result[0][i].risk == result[1][i].risk);
            compared += result[0][i].by_model;
        }
    assert_true(compared > 10);
    free(debts);
}

/* One-time debtors: a third promise and pay then, a third pay in parts, and the rest are recalled.
 */
static void promises_and_part_payments_count(void **state)
{
    enum { DEBTS = 2100 };
    struct tl_learn_debt *debts = calloc(DEBTS, sizeof *debts);
    struct tl_learn_fact *facts = calloc(DEBTS, sizeof *facts);
    struct gen gen = gen_seed(1);
    struct trained t;
    size_t count = 0;
    size_t seen = 0;

    (void)state;
    for (uint32_t i = 0; i < DEBTS; i++) {
        int32_t placed = PAYERS_FIRST_DAY + payers_below(&gen, DAYS);
        int32_t day = placed + 15 + payers_below(&gen, 40);

        debts[i] = (struct tl_learn_debt){.amount_minor = 10000,
                                          .customer = i,
                                          .issued = placed - 400,
                                          .due = placed - 370,
                                          .recorded = placed,
                                          .closed = i % 3 == 0 ? day : placed + 60,
                                          .paid = i % 3 == 0};
        if (i % 3 < 2)
            facts[count++] = (struct tl_learn_fact){
                4000, i, i % 3 == 0 ? TL_LEARN_PROMISE : TL_LEARN_PART_PAYMENT,
                i % 3 == 0 ? placed : day, day};
    }
    t = train_on(debts, DEBTS, facts, count);
    assert_int_equal(t.score[TL_LEARN_UNPAID].verdict, TL_LEARN_BETTER);
    assert_int_equal(t.score[TL_LEARN_CASH].verdict, TL_LEARN_BETTER);
    assert_int_equal(t.score[TL_LEARN_RISK].tested, 0);
    for (uint32_t i = 0; i < DEBTS; i++) {
        struct tl_learn_outlook outlook;

        if (!tl_learn_is_open(t.history, i, TODAY) || debts[i].recorded > TODAY - 25)
            continue;
        tl_learn_predict(t.model, t.history, i, TODAY, &outlook);
        assert_true(outlook.risk == 1 && (outlook.unpaid < 0.5) == debts[i].paid);
        seen++;
    }
    assert_true(seen > 50);
    release(&t);
    free(facts);
    free(debts);
}

/* Every third debt gets a plan and every third a dispute, on its second day.  One of the two delays
 * payment by 20 days, and the other hastens it by 10. */
static void check_direction(enum tl_learn_fact_kind slow, enum tl_learn_fact_kind fast)
{
    enum { DEBTS = 450, ALL = DEBTS + 3 };
    static const int32_t delay[] = {-10, 0, 20};
    struct tl_learn_debt debts[ALL];
    struct tl_learn_fact facts[ALL];
    struct tl_learn_outlook outlook[3];
    struct tl_learn_fit *fit = calloc(1, sizeof *fit);
    struct tl_learn_history *history;
    struct gen gen = gen_seed(1);
    size_t count = 0;

    for (uint32_t i = 0; i < ALL; i++) {
        int32_t issued = i < DEBTS ? PAYERS_FIRST_DAY + payers_below(&gen, DAYS - 70) : TODAY - 3;

        debts[i] = (struct tl_learn_debt)OPEN(issued, issued + 30);
        debts[i].customer = i < DEBTS ? (uint32_t)payers_below(&gen, 20) : 0;
        debts[i].closed = issued + 26 + delay[i % 3] + payers_below(&gen, 16);
        debts[i].paid = true;
        if (i % 3 != 1)
            facts[count++] =
                (struct tl_learn_fact){0, i, i % 3 == 0 ? fast : slow, issued + 1, issued + 1};
    }
    history = tl_learn_history_new(debts, ALL, facts, count);
    tl_learn_fit_make(history, TODAY, fit);
    for (size_t i = 0; i < 3; i++) {
        const struct tl_vantage at = {history, &history->debt[DEBTS + i], TODAY, false};
        struct tl_situation situation;

        tl_situation_read(&at, &fit->crowd, TL_WHOLE_CURVE, &situation);
        tl_situation_study(&situation);
        tl_curve_outlook(fit, TL_BY_MODEL, &situation, &outlook[i]);
    }
    for (size_t i = 1; i < 3; i++)
        assert_true(outlook[i - 1].expected + 2 < outlook[i].expected &&
                    outlook[i - 1].risk + 0.1 < outlook[i].risk);
    tl_learn_history_free(history);
    free(fit);
}

static void plans_and_disputes_count_as_the_history_shows(void **state)
{
    (void)state;
    check_direction(TL_LEARN_DISPUTE, TL_LEARN_PLAN);
    check_direction(TL_LEARN_PLAN, TL_LEARN_DISPUTE);
}

/* Even where the hazards take no notice of the customer.  Of two customers, one pays 12 days late.
 */
static void the_customers_record_steadies_the_risk(void **state)
{
    enum { DEBTS = 22 };
    struct tl_learn_debt debts[DEBTS];
    struct tl_learn_outlook outlook[2];
    struct tl_learn_fit *fit = calloc(1, sizeof *fit);
    struct tl_learn_history *history;

    (void)state;
    for (int32_t i = 0; i < DEBTS; i++) {
        const int32_t issued = TODAY - i / 2 * 25;

        debts[i] = (struct tl_learn_debt)OPEN(issued, issued + 10);
        debts[i].customer = (uint32_t)i % 2;
        debts[i].closed = debts[i].due + i % 2 * 12;
        debts[i].paid = true;
    }
    history = tl_learn_history_new(debts, DEBTS, NULL, 0);
    tl_learn_fit_make(history, TODAY, fit);
    (void)memset(fit->weight, 0, sizeof fit->weight);
    fit->weight[TL_LEARN_FEATURE_CONSTANT][0] = -1;
    for (size_t i = 0; i < 2; i++) {
        const struct tl_vantage at = {history, &history->debt[i], TODAY, false};
        struct tl_situation situation;

        tl_situation_read(&at, &fit->crowd, TL_WHOLE_CURVE, &situation);
        tl_situation_study(&situation);
        tl_curve_outlook(fit, TL_BY_MODEL, &situation, &outlook[i]);
    }
    assert_true(outlook[0].risk < 0.3 && outlook[1].risk > 0.5);
    tl_learn_history_free(history);
    free(fit);
}

static void a_new_member_gets_the_due_day(void **state)
{
    const struct tl_learn_debt debts[] = {OPEN(TODAY, TODAY + 30), OPEN(TODAY - 800, TODAY - 770)};
    const struct tl_learn_fact facts[] = {{2500, 0, TL_LEARN_PART_PAYMENT, TODAY, TODAY},
                                          {0, 0, TL_LEARN_DUE_MOVED, TODAY, TODAY + 40}};
    struct trained t = train_on(NULL, 0, NULL, 0);
    struct tl_learn_history *history = tl_learn_history_new(debts, 2, facts, 2);
    struct tl_learn_outlook outlook;

    (void)state;
    tl_learn_predict(t.model, history, 0, TODAY, &outlook);
    assert_true(!outlook.unlikely && outlook.expected == TODAY + 30 &&
                outlook.balance_minor == 10000);
    assert_string_equal(outlook.reasons[0], "has no payment history yet");
    assert_string_equal(outlook.reasons[1], "is due in 30 days");
    tl_learn_predict(t.model, history, 0, TODAY + 1, &outlook);
    assert_true(outlook.expected == TODAY + 40 && outlook.balance_minor == 7500);
    tl_learn_predict(t.model, history, 1, TODAY, &outlook);
    assert_true(outlook.unlikely && outlook.risk == 1);
    tl_learn_history_free(history);
    release(&t);
}

/* Twelve monthly invoices, each paid two days late, except that the last `changed` take `late`. */
static struct tl_learn_record record_after(size_t changed, int32_t late)
{
    struct tl_learn_debt debts[12];
    struct tl_learn_history *history;
    struct tl_learn_record record;

    for (size_t i = 0; i < 12; i++) {
        int32_t due = TODAY - 25 - 30 * (int32_t)i;

        debts[i] = (struct tl_learn_debt){
            .issued = due - 30, .due = due, .closed = due + (i < changed ? late : 2), .paid = true};
    }
    history = tl_learn_history_new(debts, 12, NULL, 0);
    tl_learn_record(history, 0, TODAY, &record);
    tl_learn_history_free(history);
    return record;
}

static void worse_habits_need_more_than_one_slip(void **state)
{
    struct tl_learn_record record = record_after(3, 20);

    (void)state;
    assert_true(record.worse && record.before_days == 2 && record.lately_days == 20 &&
                record.paid == 12);
    assert_string_equal(record.text, "usually pays 2 days late");
    assert_true(record_after(2, 500).worse); /* they are still open */
    assert_false(record_after(1, 20).worse);
    assert_false(record_after(3, 6).worse);
    assert_false(record_after(3, -20).worse);
}

/* The outlook of a new invoice, after 20 with that lateness, newest first, at intervals of 15 days.
 * Those that would be paid after today are open. */
static struct tl_learn_outlook outlook_after(const int32_t late[20], bool disputed,
                                             struct tl_learn_record *record)
{
    const struct tl_learn_fact dispute = {0, 20, TL_LEARN_DISPUTE, TODAY - 1, TODAY - 1};
    struct tl_learn_debt debts[21] = {[20] = OPEN(TODAY - 5, TODAY + 25)};
    struct trained t = train_on(NULL, 0, NULL, 0);
    struct tl_learn_history *history;
    struct tl_learn_outlook outlook;

    for (int32_t i = 0; i < 20; i++) {
        const int32_t due = TODAY - 25 - 15 * i;

        debts[i] = (struct tl_learn_debt){
            .issued = due - 30, .due = due, .closed = due + late[i], .paid = true};
    }
    history = tl_learn_history_new(debts, 21, &dispute, disputed);
    tl_learn_predict(t.model, history, 20, TODAY, &outlook);
    tl_learn_record(history, 20, TODAY, record);
    tl_learn_history_free(history);
    release(&t);
    return outlook;
}

static void the_median_gives_way_to_what_the_customer_does_now(void **state)
{
    static const int32_t stopped[20] = {999, 999, 999, 999, 999, 999};
    static const int32_t one_left[20] = {0, 0, 0, 0, 999};
    static const int32_t slowed[20] = {20, 20, 20};
    static const int32_t erratic[20] = {9,  20, 0, 40, 5,  35, 20, 45, 1,  30,
                                        12, 25, 3, 44, 18, 8,  38, 22, 15, 28};
    struct tl_learn_record record;
    struct tl_learn_outlook outlook = outlook_after(stopped, false, &record);

    (void)state;
    assert_true(outlook.unlikely && outlook.risk > 0.8 && record.worse);
    assert_string_equal(outlook.reasons[0], "has paid no invoice in full for 115 days");
    assert_int_equal(record.lately_days, 100);
    outlook = outlook_after(one_left, true, &record);
    assert_true(outlook.expected == TODAY + 25 && !record.worse);
    assert_string_equal(outlook.reasons[2], "has a dispute, which this estimate leaves out");
    outlook = outlook_after(slowed, false, &record);
    assert_true(outlook.expected == TODAY + 45 && outlook.risk > 0.5);
    assert_string_equal(outlook.reasons[0], "has lately been 20 days late");
    outlook = outlook_after(erratic, false, &record);
    assert_true(outlook.earliest <= TODAY + 25 + 3 && outlook.latest >= TODAY + 25 + 40);
}

static void five_prompt_payments_in_a_row_clear_a_late_payer(void **state)
{
    struct tl_learn_record record;
    struct tl_learn_outlook outlook;
    int32_t late[20];

    (void)state;
    for (size_t i = 0; i < 20; i++)
        late[i] = i < 7 ? 1 : 30;
    outlook = outlook_after(late, false, &record);
    assert_true(outlook.expected == TODAY + 26 && outlook.risk < 0.5);
    assert_string_equal(outlook.reasons[0], "has lately been 1 day late");
    late[2] = 30;
    assert_int_equal(outlook_after(late, false, &record).expected, TODAY + 55);
    late[2] = 999; /* it is still open */
    assert_int_equal(outlook_after(late, false, &record).expected, TODAY + 55);
}

static bool stop_at_once(void *context)
{
    (void)context;
    return true;
}

static void extreme_values_are_survived(void **state)
{
    static const int32_t days[] = {INT32_MIN, 0, TODAY - 100, TODAY - 9, TODAY + 2000, INT32_MAX};
    static const int64_t amounts[] = {INT64_MIN, -1, 0, 100, INT64_MAX};
    struct tl_learn_debt debts[FEW];
    struct tl_learn_fact facts[FEW];
    struct gen gen = gen_seed(1);
    struct tl_learn_cash cash;
    struct trained t;

    (void)state;
    for (uint32_t i = 0; i < FEW; i++) {
        debts[i] = (struct tl_learn_debt){
            .amount_minor = amounts[i % 5], .customer = i % 3 - 1, .paid = i % 7 != 0};
        debts[i].issued = days[gen_below(&gen, 6)];
        debts[i].due = days[gen_below(&gen, 6)];
        debts[i].closed = days[gen_below(&gen, 6)];
        facts[i] =
            (struct tl_learn_fact){amounts[i / 8 % 5], i / 2, (enum tl_learn_fact_kind)(i % 8),
                                   days[i % 6], days[i / 6 % 6]};
    }
    t = train_on(debts, FEW, facts, FEW);
    for (size_t i = 0; i < FEW; i++) {
        struct tl_learn_outlook outlook;
        struct tl_learn_record record;

        tl_learn_predict(t.model, t.history, i, days[i % 6], &outlook);
        tl_learn_record(t.history, i, days[i % 6], &record);
        assert_true(outlook.risk >= 0 && outlook.risk <= 1 && outlook.earliest <= outlook.latest);
    }
    tl_learn_cash(t.model, t.history, 0, TODAY, &cash);
    assert_in_range(cash.total.expected_minor, 0, cash.open_minor);
    assert_null(tl_learn_train(t.history, TODAY, stop_at_once, NULL));
    release(&t);
}

static void the_day_of_the_month_follows_the_calendar(void **state)
{
    (void)state;
    for (int32_t day = 0; day < 50000; day++) {
        char today[11];
        char tomorrow[11];

        tl_date_text(today, day);
        tl_date_text(tomorrow, day + 1);
        assert_int_equal(tl_month_day_of(day),
                         today[6] != tomorrow[6] ? 30 : strtol(today + 8, NULL, 10) - 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(habits_are_learned_and_read_back),
        cmocka_unit_test(shuffled_outcomes_are_refused),
        cmocka_unit_test(only_the_known_past_shapes_a_model),
        cmocka_unit_test(a_trial_uses_only_what_was_known_at_issue),
        cmocka_unit_test(promises_and_part_payments_count),
        cmocka_unit_test(plans_and_disputes_count_as_the_history_shows),
        cmocka_unit_test(the_customers_record_steadies_the_risk),
        cmocka_unit_test(a_new_member_gets_the_due_day),
        cmocka_unit_test(worse_habits_need_more_than_one_slip),
        cmocka_unit_test(the_median_gives_way_to_what_the_customer_does_now),
        cmocka_unit_test(five_prompt_payments_in_a_row_clear_a_late_payer),
        cmocka_unit_test(extreme_values_are_survived),
        cmocka_unit_test(the_day_of_the_month_follows_the_calendar),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
