/* Lists of open items, the customer's credit, new due dates and undone entries, by example. */
#include "rig.h"

#include "tl/listing.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { OPENED = 10000, DUE = 10060, LIST = 10050, NONE = TL_DATE_NONE };

static struct rig rig;

/* Overdue after a day, a reminder after five, a fee after twenty. */
static void open_under(uint32_t rules)
{
    static struct tl_policy policy;
    static const struct {
        const char *id;
        enum tl_action action;
        int32_t days;
    } steps[] = {{"overdue", TL_ACTION_SET_STAGE, 1},
                 {"remind", TL_ACTION_ACTION_DUE, 5},
                 {"fee", TL_ACTION_ASSESS_FEE, 20}};

    tl_policy_init(&policy);
    strcpy(policy.name, "fines");
    strcpy(policy.title, "invoices");
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        struct tl_rule *rule = rig_rule(&policy, steps[i].id, steps[i].action);

        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = steps[i].days;
        rule->times = 5;
        rule->from_stages = tl_stage_bit(i == 0 ? TL_STAGE_CURRENT : TL_STAGE_OVERDUE);
        rule->stage = i == 0 ? TL_STAGE_OVERDUE : 0;
        rule->amount_minor = i == 2 ? 50 : 0;
        rule->bucket = i == 2 ? TL_BUCKET_FEE : 0;
        rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_GT, TL_FEATURE_NONE, 0);
    }
    policy.commission_count = 1;
    policy.commission[0] =
        (struct tl_commission_terms){.name = "tenth", .steps = 1, .rate_bp = {1000}};
    policy.agency_count = 1;
    policy.agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 1, .commission = 1};
    rig_open(&rig, 0, 1);
    rig_rules(&rig, rules);
    rig_publish(&rig, &policy);
    rig_agreement(&rig, 1, OPENED, 1000);
    rig_day(&rig, LIST);
}

static int set_up(void **state)
{
    (void)state;
    open_under(TL_RULES_NEWEST);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    rig_books(&rig);
    rig_close(&rig);
    return 0;
}

static void list(uint32_t no, int32_t on, int64_t open)
{
    rig_send(&rig, CITY, TL_ENTRY_LISTED, no, on, NULL,
             &(struct tl_body_listed){open, NONE, NONE, true});
}

static void reverse(int32_t on, const char *name, enum tl_reversal_reason reason)
{
    rig_send(&rig, CITY, TL_ENTRY_PAYMENT_REVERSAL, 1, on, NULL,
             &(struct tl_body_reversal){tl_bytes_str(name), (uint8_t)reason, 0, TL_BYTES_NONE});
}

static void credit_note(uint32_t no, int32_t on, int64_t amount)
{
    rig_send(&rig, CITY, TL_ENTRY_ADJUSTMENT, no, on, "CM-1",
             &(struct tl_body_adjustment){TL_ADJUST_RETURNED_GOODS, TL_BUCKET_PRINCIPAL, amount,
                                          TL_BYTES_NONE});
}

static void undo(enum tl_type about, const char *ref, int32_t on, int64_t amount)
{
    const struct tl_body_undo body = {.about = (uint16_t)about,
                                      .entry_ref = tl_bytes_str(ref),
                                      .entry_on = on,
                                      .amount_minor = amount};

    rig_send(&rig, CITY, TL_ENTRY_UNDO, 1, LIST + 1, NULL, &body);
}

static void move(uint32_t on_case, uint32_t from, uint32_t to, int64_t amount)
{
    rig_send(&rig, CITY, TL_ENTRY_CREDIT_MOVED, on_case, LIST + 1, "apply",
             &(struct tl_body_credit_moved){rig_id(from), rig_id(to), amount});
}

/* Net balance, money collected, and what is unexplained. */
#define STANDS(no, net, paid, unexplained)                                                         \
    do {                                                                                           \
        const struct tl_case now = rig_case(&rig, no);                                             \
                                                                                                   \
        assert_int_equal(tl_case_net(&now), net);                                                  \
        assert_int_equal(now.paid_minor, paid);                                                    \
        assert_int_equal(now.unexplained_minor, unexplained);                                      \
    } while (0)

static uint32_t count(enum tl_type type)
{
    return rig_count(&rig, type, 1);
}

/* ---- lists ------------------------------------------------------------- */

static void a_decrease_is_not_money(void **state)
{
    (void)state;
    list(1, LIST, 700);
    STANDS(1, 700, 0, -300);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_UNEXPLAINED, CITY), 300);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_CASH, CITY), 0);
    assert_int_equal(count(TL_DECISION_ALLOCATION), 0);
    list(1, LIST + 1, 0);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_PAID);
    list(1, LIST + 8, 1025);
    STANDS(1, 1025, 0, 25);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_CURRENT);
}

static void a_payment_explains_the_list_that_closed_the_invoice(void **state)
{
    (void)state;
    list(1, LIST, 0);
    rig_pay(&rig, 1, LIST - 2, "p", 1000);
    STANDS(1, 0, 1000, 0);
    assert_int_equal(rig_case(&rig, 1).principal_paid_minor, 1000);
    assert_int_equal(count(TL_DECISION_REFUND_DUE), 0);
    assert_int_equal(count(TL_DECISION_STAGE_CHANGED), 1);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_UNEXPLAINED, CITY), 0);
    rig_pay(&rig, 1, LIST - 1, "twice", 1000);
    STANDS(1, -1000, 2000, 0);
}

static void a_later_payment_explains_nothing(void **state)
{
    (void)state;
    list(1, LIST, 500);
    rig_pay(&rig, 1, LIST + 1, "p", 500);
    STANDS(1, 0, 500, -500);
}

/* The list has a credit of 50 that the ledger lacks, and lacks the payment that the ledger has. */
static void a_list_that_lags_does_not_reopen(void **state)
{
    (void)state;
    rig_pay(&rig, 1, LIST - 1, "p", 950);
    list(1, LIST, 950);
    STANDS(1, 0, 950, -50);
    list(1, LIST + 7, 0);
    STANDS(1, 0, 950, -50);
}

static void a_list_that_never_catches_up_wins_in_the_end(void **state)
{
    struct tl_body_listed row = {1000, DUE, LIST - 2, true};
    struct tl_listing_plan plan;
    struct tl_case c;

    (void)state;
    rig_pay(&rig, 1, LIST - 1, "p", 1000);
    c = rig_case(&rig, 1);
    plan = tl_listing_plan(&c, LIST, row);
    assert_int_equal(plan.what, TL_LISTING_SAME);
    assert_int_equal(plan.after.ahead_minor, -1000);
    row.complete_on = LIST + 4;
    plan = tl_listing_plan(&c, LIST + 14, row);
    assert_int_equal(plan.what, TL_LISTING_SEND);
    assert_int_equal(plan.change_minor, 1000);
    rig_send(&rig, CITY, TL_ENTRY_LISTED, 1, LIST + 14, NULL, &plan.body);
    STANDS(1, 1000, 1000, 1000);
}

static void a_bounce_counts_once(void **state)
{
    for (int list_first = 0; list_first < 2; list_first++) {
        list(1, LIST, 0);
        rig_pay(&rig, 1, LIST - 2, "p", 1000);
        rig_day(&rig, LIST + 7);
        if (list_first)
            list(1, LIST + 7, 1000);
        reverse(LIST + 4, "p", TL_REVERSAL_BOUNCED);
        STANDS(1, 1000, 0, 0);
        if (!list_first)
            list(1, LIST + 7, 1000);
        STANDS(1, 1000, 0, 0);
        assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_CURRENT);
        (void)tear_down(state);
        (void)set_up(state);
    }
}

static void a_wrong_match_leaves_the_list_unexplained(void **state)
{
    (void)state;
    list(1, LIST, 0);
    rig_pay(&rig, 1, LIST - 2, "p", 1000);
    reverse(LIST + 1, "p", TL_REVERSAL_ERROR);
    STANDS(1, 0, 0, -1000);
    assert_int_equal(count(TL_DECISION_STAGE_CHANGED), 1);
}

static void an_overpayment_is_the_customers_once(void **state)
{
    (void)state;
    rig_agreement(&rig, 2, LIST, 0);
    rig_agreement(&rig, 3, LIST, 1000);
    list(1, LIST, 0);
    list(2, LIST, -100);
    rig_pay(&rig, 1, LIST - 2, "p", 1100);
    STANDS(1, 0, 1100, 100);
    STANDS(2, -100, 0, -100);
    rig_send(&rig, CITY, TL_ENTRY_LISTED, 3, LIST, NULL,
             &(struct tl_body_listed){0, NONE, NONE, false});
    rig_pay(&rig, 3, LIST - 2, "p", 1100);
    STANDS(3, -100, 1100, 0);
}

static void our_own_fee_stays_and_counts_once(void **state)
{
    struct tl_case c;

    (void)state;
    rig_day(&rig, DUE + 25);
    list(1, DUE + 25, 600);
    c = rig_case(&rig, 1);
    assert_int_equal(tl_listing_sums(&c).own_minor, 50);
    STANDS(1, 650, 0, -400);
    rig_pay(&rig, 1, DUE + 26, "p", 650);
    list(1, DUE + 32, 0);
    STANDS(1, 0, 650, -400);
}

static void a_late_list_takes_back_the_fee(void **state)
{
    (void)state;
    rig_day(&rig, DUE + 25);
    list(1, DUE + 10, 0);
    STANDS(1, 0, 0, -1000);
    rig_pay(&rig, 1, DUE + 8, "p", 1000);
    STANDS(1, 0, 1000, 0);
}

static void only_money_earns_commission(void **state)
{
    (void)state;
    rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_OFFER, 1, LIST + 1, NULL,
             &(struct tl_body_offer){tl_bytes_str("agency-a"), TL_BYTES_NONE});
    rig_send(&rig, NORTH, TL_ENTRY_PLACEMENT_ACCEPT, 1, LIST + 1, NULL,
             &(struct tl_body_answer){TL_BYTES_NONE});
    rig_day(&rig, LIST + 7);
    list(1, LIST + 7, 0);
    assert_int_equal(count(TL_DECISION_COMMISSION_DUE), 0);
    rig_send(&rig, NORTH, TL_ENTRY_PAYMENT, 1, LIST + 3, "p",
             &(struct tl_body_payment){TL_BYTES_NONE, 1000, 0});
    assert_int_equal(rig_find(&rig, TL_DECISION_COMMISSION_DUE, 1)->amount_minor, 100);
}

static void only_money_is_a_recovery(void **state)
{
    (void)state;
    list(1, LIST, 700);
    rig_day(&rig, LIST + 1);
    rig_send(&rig, CITY, TL_ENTRY_CHARGE_OFF, 1, LIST + 2, NULL, &(struct tl_body_charge_off){0});
    rig_day(&rig, LIST + 7);
    rig_pay(&rig, 1, LIST - 1, "before", 300);
    list(1, LIST + 7, 500);
    assert_int_equal(rig_case(&rig, 1).charged_off_minor, 700);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_LOSS, CITY), 700);
    assert_int_equal(rig_case(&rig, 1).recovered_minor, 0);
    rig_pay(&rig, 1, LIST + 5, "after", 200);
    assert_int_equal(rig_case(&rig, 1).recovered_minor, 200);
    STANDS(1, 500, 500, 0);
}

static void a_case_of_older_rules_takes_lists(void **state)
{
    (void)tear_down(state);
    open_under(14);
    rig_pay(&rig, 1, LIST - 20, "p", 400);
    credit_note(1, LIST, 100); /* as those rules had it */
    rig_rules(&rig, TL_RULES_NEWEST);
    list(1, LIST, 650);
    STANDS(1, 650, 400, -50);
}

/* ---- credit ------------------------------------------------------------ */

static void a_credit_never_raises_a_debt(void **state)
{
    (void)state;
    credit_note(1, LIST, 100);
    assert_int_equal(count(TL_DECISION_DENIED), 1);
    rig_pay(&rig, 1, LIST, "p", 950);
    credit_note(1, LIST, -100);
    STANDS(1, -50, 950, 0);
    assert_int_equal(count(TL_DECISION_VIOLATION), 0);
    reverse(LIST + 1, "p", TL_REVERSAL_BOUNCED);
    STANDS(1, 900, 0, 0);
    assert_int_equal(rig_case(&rig, 1).credit_minor, 0);
}

static void a_credit_memo_is_applied_and_refunded(void **state)
{
    (void)state;
    rig_agreement(&rig, 2, LIST, 0);
    list(2, LIST, -400);
    move(1, 2, 1, 300); /* not given yet */
    move(2, 2, 1, 401);
    move(2, 2, 9, 300);
    STANDS(1, 1000, 0, 0);
    STANDS(2, -400, 0, -400);
    move(2, 2, 1, 300);
    rig_books(&rig);
    move(1, 2, 1, 300);
    list(1, LIST + 7, 700);
    list(2, LIST + 7, 0);
    rig_send(&rig, CITY, TL_ENTRY_REFUND_PAID, 2, LIST + 2, NULL, &(struct tl_body_refund){100});
    STANDS(1, 700, 0, 0);
    STANDS(2, 0, 0, -400);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_CASH, CITY), -100);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_CREDIT_IN_TRANSIT, CITY), 0);
    rig_day(&rig, DUE + 100);
    assert_int_equal(rig_count(&rig, TL_DECISION_ACTION_DUE, 2), 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 2), 0);
}

static void an_overpayment_pays_another_invoice(void **state)
{
    (void)state;
    rig_agreement(&rig, 2, LIST, 500);
    rig_pay(&rig, 1, LIST, "p", 1200);
    move(1, 1, 2, 200);
    move(2, 1, 2, 200);
    STANDS(1, 0, 1200, 0);
    STANDS(2, 300, 0, 0);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_CASH, CITY), 1200);
}

/* ---- due dates --------------------------------------------------------- */

static void timers_follow_a_new_due_date(void **state)
{
    const struct tl_body_listed row = {1000, DUE + 30, NONE, true};

    (void)state;
    rig_day(&rig, DUE + 6);
    rig_send(&rig, CITY, TL_ENTRY_DUE_DATE, 1, DUE + 7, NULL, &(struct tl_body_reage){DUE - 1});
    rig_day(&rig, DUE + 7);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 1); /* still late: not reminded twice */
    assert_int_equal(rig_case(&rig, 1).next_due, DUE + 19);
    rig_send(&rig, CITY, TL_ENTRY_LISTED, 1, DUE + 7, NULL, &row);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_CURRENT);
    rig_day(&rig, DUE + 34);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 1);
    rig_day(&rig, DUE + 35);
    assert_int_equal(count(TL_DECISION_ACTION_DUE), 2);
    undo(TL_ENTRY_LISTED, "", DUE + 7, 1000);
    assert_int_equal(rig_case(&rig, 1).due_on, DUE);
}

/* ---- undo -------------------------------------------------------------- */

static void a_void_stands_until_it_is_undone(void **state)
{
    (void)state;
    rig_day(&rig, DUE + 25);
    rig_send(&rig, CITY, TL_ENTRY_CANCEL_DEBT, 1, DUE + 26, "void",
             &(struct tl_body_cancel){TL_CANCEL_ERROR});
    list(1, DUE + 26, 1200);
    STANDS(1, 0, 0, 0);
    undo(TL_ENTRY_CANCEL_DEBT, "void", DUE + 26, 0);
    STANDS(1, 1050, 0, 0);
    assert_int_equal(rig_case(&rig, 1).fee_minor, 50);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_OVERDUE);
}

static void an_undone_payment_may_come_again(void **state)
{
    const struct tl_body_payment body = {TL_BYTES_NONE, 300, 0};

    (void)state;
    for (int round = 0; round < 2; round++) {
        rig_send(&rig, CITY, TL_ENTRY_PAYMENT, 1, LIST, "a", &body);
        rig_send(&rig, CITY, TL_ENTRY_PAYMENT, 1, LIST, "b", &body);
        reverse(LIST + 1, "b", TL_REVERSAL_BOUNCED);
        STANDS(1, 700, 300, 0);
        undo(TL_ENTRY_PAYMENT, "a", LIST, 300);
        rig_send(&rig, CITY, TL_ENTRY_UNDO, 1, LIST + 1, NULL,
                 &(struct tl_body_undo){.about = TL_ENTRY_PAYMENT_REVERSAL,
                                        .entry_on = LIST + 1,
                                        .payment = tl_bytes_str("b")});
        STANDS(1, 700, 300, 0);
        undo(TL_ENTRY_PAYMENT, "b", LIST, 300);
        STANDS(1, 1000, 0, 0);
        assert_int_equal(rig_case(&rig, 1).paid_on, NONE);
    }
    assert_int_equal(count(TL_DECISION_DENIED) + count(TL_DECISION_DUPLICATE), 0);
    undo(TL_ENTRY_PAYMENT, "b", LIST, 300);
    assert_int_equal(count(TL_DECISION_DENIED), 1);
}

static void an_undone_invoice_may_come_again(void **state)
{
    const struct tl_body_taken_over past = {400, 600,  NONE, NONE,          TL_STAGE_OVERDUE,
                                            0,   NONE, NONE, TL_BYTES_NONE, LIST};

    (void)state;
    rig_send(&rig, CITY, TL_ENTRY_TAKEN_OVER, 1, LIST + 1, "past", &past);
    rig_send(&rig, CITY, TL_ENTRY_CEASE_COMMUNICATION, 1, LIST + 1, NULL,
             &(struct tl_body_cease){.written = true});
    undo(TL_ENTRY_AGREEMENT, "", OPENED, 0);
    assert_int_equal(count(TL_DECISION_DENIED), 1); /* the payment stands */
    undo(TL_ENTRY_TAKEN_OVER, "past", LIST + 1, 400);
    undo(TL_ENTRY_AGREEMENT, "", OPENED, 0);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_CANCELLED);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_LOSS, CITY), 0);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_CASH, CITY), 0);
    rig_agreement(&rig, 1, OPENED, 1000);
    rig_send(&rig, CITY, TL_ENTRY_TAKEN_OVER, 1, LIST + 1, "past", &past);
    list(1, LIST + 1, 600);
    STANDS(1, 600, 400, 0);
    assert_false(rig_case(&rig, 1).undone);
    assert_int_equal(rig_case(&rig, 1).ceased_on, LIST + 1);
    assert_int_equal(count(TL_DECISION_DENIED) + count(TL_DECISION_DUPLICATE), 1);
}

static void only_the_owner_undoes_a_debt(void **state)
{
    const struct tl_body_undo body = {.about = TL_ENTRY_AGREEMENT, .entry_on = OPENED};

    (void)state;
    rig_send(&rig, BUYER, TL_ENTRY_UNDO, 1, LIST + 1, NULL, &body);
    STANDS(1, 1000, 0, 0);
    assert_int_equal(count(TL_DECISION_DENIED), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_decrease_is_not_money),
        TEST(a_payment_explains_the_list_that_closed_the_invoice),
        TEST(a_later_payment_explains_nothing),
        TEST(a_list_that_lags_does_not_reopen),
        TEST(a_list_that_never_catches_up_wins_in_the_end),
        TEST(a_bounce_counts_once),
        TEST(a_wrong_match_leaves_the_list_unexplained),
        TEST(an_overpayment_is_the_customers_once),
        TEST(our_own_fee_stays_and_counts_once),
        TEST(a_late_list_takes_back_the_fee),
        TEST(only_money_earns_commission),
        TEST(only_money_is_a_recovery),
        TEST(a_case_of_older_rules_takes_lists),
        TEST(a_credit_never_raises_a_debt),
        TEST(a_credit_memo_is_applied_and_refunded),
        TEST(an_overpayment_pays_another_invoice),
        TEST(timers_follow_a_new_due_date),
        TEST(a_void_stands_until_it_is_undone),
        TEST(an_undone_payment_may_come_again),
        TEST(an_undone_invoice_may_come_again),
        TEST(only_the_owner_undoes_a_debt),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
