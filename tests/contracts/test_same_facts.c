/* Entries that come late or out of order, kind by kind; where the contract cannot follow them; and
 * what comes after a sale.  test_any_order.c tries the same at random. */
#include "rig.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { START = 10000 }; /* a Monday */

static const struct tl_body_answer yes;
static char alerts[2048];
static int64_t forgiven;

static void hear(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    size_t at = strlen(alerts);

    (void)host;
    if (decision->type == TL_DECISION_ALERT)
        (void)snprintf(alerts + at, sizeof alerts - at, "%.*s\n", (int)body->finding.why.len,
                       (const char *)body->finding.why.ptr);
    if (decision->type == TL_DECISION_SETTLEMENT_COMPLETED)
        forgiven = body->deal_end.forgiven_minor;
}

/* 1,000.00; at 3650 basis points it earns 1.00 a day. */
static void begin(struct rig *rig, uint32_t rate_bp)
{
    rig_open(rig, 0, 1);
    rig->watch.decision = hear;
    alerts[0] = '\0';
    rig_fines(rig, false);
    rig_agreement(rig, 1, START, 100000);
    if (rate_bp != 0)
        rig_terms(rig, 1, START, rate_bp);
}

static void end(struct rig *rig)
{
    rig_books(rig);
    rig_close(rig);
}

static void send(struct rig *rig, enum tl_type type, int32_t day, const void *body)
{
    rig_send(rig, CITY, type, 1, START + day, NULL, body);
}

static void bounce(struct rig *rig, int32_t day, const char *name, int64_t fee)
{
    const struct tl_body_reversal back = {tl_bytes_str(name), TL_REVERSAL_BOUNCED, fee,
                                          tl_bytes_str("7")};

    rig_send(rig, CITY, TL_ENTRY_PAYMENT_REVERSAL, 1, START + day, "back", &back);
}

static int64_t owed_on(struct rig *rig, int32_t day)
{
    struct tl_case c = rig_case(rig, 1);

    return tl_case_owed(&c, START + day - 1);
}

/* ---- interest ------------------------------------------------------------ */

static void payments_count_in_the_order_of_their_dates(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    rig_day(&rig, START + 29);
    rig_pay(&rig, 1, START + 30, "second", 11000);
    rig_pay(&rig, 1, START + 10, "first", 51000);
    /* 10.00 and 500.00; then 20 days of 0.50, and 100.00 */
    assert_int_equal(rig_case(&rig, 1).principal_minor, 40000);
    assert_int_equal(rig_case(&rig, 1).interest_paid_minor, 2000);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_INTEREST, CITY), -2000);
    bounce(&rig, 30, "second", 0); /* what it goes to now, not what it first went to */
    assert_int_equal(rig_case(&rig, 1).principal_minor, 50000);
    assert_int_equal(rig_case(&rig, 1).interest_minor, 1000);
    assert_string_equal(alerts, "");
    end(&rig);
}

static void a_request_before_the_notice_is_not_called_late(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 0);
    rig_send(&rig, CITY, TL_ENTRY_CREDITOR_REQUEST, 1, START, "asked",
             &(struct tl_body_person){.debtor = 0});
    rig_flush(&rig);
    assert_string_equal(alerts, "requested before any validation notice\n");
    end(&rig);
}

static void a_payoff_entered_late_pays_it_off(void **state)
{
    const struct tl_body_charge_off off = {TL_CHARGE_OFF_AGE};
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    rig_day(&rig, START + 199);
    send(&rig, TL_ENTRY_CHARGE_OFF, 200, &off);
    rig_pay(&rig, 1, START + 10, "all", 101000);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_PAID);
    assert_int_equal(rig_case(&rig, 1).unapplied_minor, 0);
    assert_false(rig_case(&rig, 1).charged_off);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_LOSS, CITY), 0);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_RECOVERY, CITY), 0);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_INTEREST, CITY), -1000);
    end(&rig);
}

static void an_earlier_rate_holds_until_the_later_one(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    rig_day(&rig, START + 29);
    send(&rig, TL_ENTRY_RATE_CHANGE, 20,
         &(struct tl_body_rate){.rate_bp = 0, .from_on = START + 20});
    send(&rig, TL_ENTRY_RATE_CHANGE, 10,
         &(struct tl_body_rate){.rate_bp = 1825, .from_on = START + 10});
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 0);
    assert_int_equal(owed_on(&rig, 30), 100000 + 10 * 100 + 10 * 50);
    end(&rig);
}

static void a_release_entered_before_its_hold_ends_it(void **state)
{
    const struct tl_body_hold hold = {.hold = TL_HOLD_MORATORIUM_UK};
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    rig_day(&rig, START + 29);
    send(&rig, TL_ENTRY_HOLD_RELEASE, 20, &hold);
    send(&rig, TL_ENTRY_HOLD_SET, 5, &hold);
    assert_int_equal(rig_case(&rig, 1).holds, 0);
    assert_int_equal(owed_on(&rig, 30), 100000 + 15 * 100);
    assert_non_null(strstr(alerts, "a release with a later date ends this hold"));
    end(&rig);
}

static void an_undone_payment_was_never_made(void **state)
{
    const struct tl_body_undo undo = {.about = TL_ENTRY_PAYMENT,
                                      .entry_ref = tl_bytes_str("a"),
                                      .entry_on = START + 10,
                                      .amount_minor = 51000};
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    rig_day(&rig, START + 29);
    rig_pay(&rig, 1, START + 10, "a", 51000);
    rig_pay(&rig, 1, START + 30, "b", 13000);
    send(&rig, TL_ENTRY_UNDO, 30, &undo);
    assert_int_equal(rig_case(&rig, 1).principal_minor, 90000);
    assert_int_equal(rig_case(&rig, 1).interest_minor, 0);
    rig_pay(&rig, 1, START + 10, "a", 1000); /* the right one */
    assert_int_equal(rig_case(&rig, 1).principal_minor, 89000);
    assert_string_equal(alerts, "");
    end(&rig);
}

static void a_reversal_can_be_sent_again_after_its_payment(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    rig_day(&rig, START + 29);
    bounce(&rig, 15, "a", 0);
    assert_int_equal(rig_case(&rig, 1).violations, 1);
    rig_pay(&rig, 1, START + 10, "a", 51000);
    bounce(&rig, 15, "a", 0);
    assert_int_equal(owed_on(&rig, 30), 103000);
    end(&rig);
}

static void a_payment_before_a_judgment_is_pointed_out(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 0);
    rig_day(&rig, START + 29);
    send(&rig, TL_ENTRY_SUIT_FILED, 20, &(struct tl_body_suit){tl_bytes_str("IT"), 100000});
    send(&rig, TL_ENTRY_JUDGMENT, 25, &(struct tl_body_judgment){.principal_minor = 90000});
    rig_pay(&rig, 1, START + 10, "a", 10000);
    assert_int_equal(owed_on(&rig, 30), 90000);
    assert_non_null(strstr(alerts, "paid before the judgment"));
    end(&rig);
}

/* ---- arrangements -------------------------------------------------------- */

static void plan_begin(struct rig *rig)
{
    begin(rig, 0);
    send(rig, TL_ENTRY_PLAN_OFFER, 0,
         &(struct tl_body_plan){10000, 10, TL_STEP_WEEK, 1, START + 7, TL_DATE_NONE});
    send(rig, TL_ENTRY_PLAN_ACCEPT, 0, &yes);
    rig_day(rig, START + 16);
    assert_int_equal(rig_case(rig, 1).deal, TL_DEAL_NONE);
}

static void a_plan_paid_in_time_goes_on(void **state)
{
    struct rig rig;

    (void)state;
    plan_begin(&rig);
    rig_pay(&rig, 1, START + 14, "second", 10000);
    assert_int_equal(rig_case(&rig, 1).deal, TL_DEAL_NONE);
    rig_pay(&rig, 1, START + 7, "first", 10000);
    assert_int_equal(rig_case(&rig, 1).deal, TL_DEAL_PLAN);
    assert_int_equal(rig_case(&rig, 1).deals_broken, 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_INSTALMENT_KEPT, 1), 2);
    assert_int_equal(rig_case(&rig, 1).deal_next_on, START + 22);
    end(&rig);
}

/* Overdue on day 61, and a fee 14 days after that. */
static void fee_policy(struct tl_policy *policy)
{
    struct tl_rule *rule;

    tl_policy_init(policy);
    (void)snprintf(policy->name, sizeof policy->name, "fines");
    (void)snprintf(policy->title, sizeof policy->title, "a late fee");
    rule = rig_rule(policy, "overdue", TL_ACTION_SET_STAGE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 1;
    rule->stage = TL_STAGE_OVERDUE;
    rule->from_stages = tl_stage_bit(TL_STAGE_CURRENT);
    rule = rig_rule(policy, "fee", TL_ACTION_ASSESS_FEE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 15;
    rule->bucket = TL_BUCKET_FEE;
    rule->amount_minor = 700;
}

static void begin_under(struct rig *rig, struct tl_policy *policy)
{
    rig_open(rig, 0, 1);
    rig->watch.decision = hear;
    alerts[0] = '\0';
    rig_publish(rig, policy);
    rig_agreement(rig, 1, START, 100000);
}

static void fee_begin(struct rig *rig)
{
    static struct tl_policy policy;

    fee_policy(&policy);
    begin_under(rig, &policy);
}

static void a_late_hold_puts_off_the_fee_of_a_debt_with_a_plan(void **state)
{
    const struct tl_body_hold hold = {.hold = TL_HOLD_MORATORIUM_UK};
    struct rig rig;

    (void)state;
    fee_begin(&rig);
    send(&rig, TL_ENTRY_PLAN_OFFER, 0,
         &(struct tl_body_plan){10000, 10, TL_STEP_WEEK, 1, START + 120, TL_DATE_NONE});
    send(&rig, TL_ENTRY_PLAN_ACCEPT, 0, &yes);
    rig_day(&rig, START + 63);
    send(&rig, TL_ENTRY_HOLD_SET, 55, &hold);
    rig_day(&rig, START + 82);
    send(&rig, TL_ENTRY_HOLD_RELEASE, 80, &hold);
    rig_day(&rig, START + 93);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_RESOLUTION);
    assert_int_equal(rig_case(&rig, 1).fee_minor, 0);
    rig_day(&rig, START + 94);
    assert_int_equal(rig_case(&rig, 1).fee_minor, 700);
    end(&rig);
}

static void hold_enter(struct rig *rig, enum tl_type type, int32_t day, int32_t entered)
{
    rig_day(rig, START + entered - 1);
    send(rig, type, day, &(struct tl_body_hold){.hold = TL_HOLD_MORATORIUM_UK});
}

/* Overdue on day 65, between the holds; so the fee is due from day 79 on, and waits for day 90. */
static void a_stage_reached_between_two_holds_counts(void **state)
{
    struct rig rig;

    (void)state;
    fee_begin(&rig);
    hold_enter(&rig, TL_ENTRY_HOLD_SET, 55, 55);
    hold_enter(&rig, TL_ENTRY_HOLD_SET, 70, 70);
    hold_enter(&rig, TL_ENTRY_HOLD_RELEASE, 65, 75);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_OVERDUE);
    assert_int_equal(rig_case(&rig, 1).fee_minor, 0);
    hold_enter(&rig, TL_ENTRY_HOLD_RELEASE, 90, 90);
    assert_int_equal(rig_case(&rig, 1).fee_minor, 700);
    end(&rig);
}

static void a_late_hold_takes_back_no_stage_from_before_it(void **state)
{
    struct rig rig;

    (void)state;
    fee_begin(&rig);
    hold_enter(&rig, TL_ENTRY_HOLD_SET, 55, 55);
    hold_enter(&rig, TL_ENTRY_HOLD_RELEASE, 65, 75);
    hold_enter(&rig, TL_ENTRY_HOLD_SET, 70, 77);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_OVERDUE);
    hold_enter(&rig, TL_ENTRY_HOLD_RELEASE, 90, 90);
    assert_int_equal(rig_case(&rig, 1).fee_minor, 700);
    end(&rig);
}

static void a_late_release_skips_no_letter(void **state)
{
    static struct tl_policy policy;
    struct tl_rule *rule;
    struct rig rig;

    (void)state;
    fee_policy(&policy);
    rule = rig_rule(&policy, "reminder", TL_ACTION_ACTION_DUE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 2;
    rule->kind = TL_DUE_REMINDER;
    rule->from_stages = tl_stage_bit(TL_STAGE_OVERDUE);
    rule = rig_rule(&policy, "demand", TL_ACTION_SET_STAGE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 4;
    rule->stage = TL_STAGE_DEMAND;
    rule->from_stages = tl_stage_bit(TL_STAGE_OVERDUE);
    begin_under(&rig, &policy);
    hold_enter(&rig, TL_ENTRY_HOLD_SET, 55, 55);
    hold_enter(&rig, TL_ENTRY_HOLD_SET, 70, 70);
    hold_enter(&rig, TL_ENTRY_HOLD_RELEASE, 65, 75);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_OVERDUE);
    assert_int_equal(rig_count(&rig, TL_DECISION_ACTION_DUE, 1), 0);
    hold_enter(&rig, TL_ENTRY_HOLD_RELEASE, 90, 90);
    rig_day(&rig, START + 95);
    assert_int_equal(rig_count(&rig, TL_DECISION_ACTION_DUE, 1), 1);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_DEMAND);
    end(&rig);
}

static void a_plan_paid_late_stays_broken(void **state)
{
    struct rig rig;

    (void)state;
    plan_begin(&rig);
    rig_pay(&rig, 1, START + 16, "second", 10000); /* a day after its grace */
    rig_pay(&rig, 1, START + 7, "first", 10000);
    assert_int_equal(rig_case(&rig, 1).deal, TL_DEAL_NONE);
    assert_int_equal(rig_case(&rig, 1).deals_broken, 1);
    assert_int_equal(rig_case(&rig, 1).broken_deal_on, START + 15);
    end(&rig);
}

static void a_newer_arrangement_stands(void **state)
{
    struct rig rig;

    (void)state;
    plan_begin(&rig);
    send(&rig, TL_ENTRY_SETTLEMENT_OFFER, 17,
         &(struct tl_body_settlement){50000, START + 30, TL_DATE_NONE});
    send(&rig, TL_ENTRY_SETTLEMENT_ACCEPT, 17, &yes);
    rig_pay(&rig, 1, START + 7, "plan", 20000); /* no payment on the settlement */
    assert_int_equal(rig_case(&rig, 1).deal, TL_DEAL_SETTLEMENT);
    rig_pay(&rig, 1, START + 17, "part", 30000);
    assert_int_equal(owed_on(&rig, 17), 50000);
    end(&rig);
}

static void a_settlement_paid_in_time_is_complete(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 3650);
    send(&rig, TL_ENTRY_SETTLEMENT_OFFER, 0,
         &(struct tl_body_settlement){60000, START + 14, TL_DATE_NONE});
    send(&rig, TL_ENTRY_SETTLEMENT_ACCEPT, 0, &yes);
    rig_day(&rig, START + 39);
    rig_pay(&rig, 1, START + 40, "more", 500);
    rig_pay(&rig, 1, START + 10, "agreed", 60000);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_SETTLED);
    assert_int_equal(forgiven, 41000); /* with ten days of interest, not forty */
    assert_int_equal(rig_case(&rig, 1).unapplied_minor, 500);
    assert_int_equal(rig_count(&rig, TL_DECISION_REFUND_DUE, 1), 1);
    end(&rig);
}

static void a_promise_paid_in_time_is_kept(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 0);
    send(&rig, TL_ENTRY_PROMISE_TO_PAY, 0, &(struct tl_body_promise){5000, START + 7});
    rig_day(&rig, START + 19);
    rig_pay(&rig, 1, START + 20, "more", 5000);
    assert_int_equal(rig_case(&rig, 1).promises_broken, 1);
    rig_pay(&rig, 1, START + 7, "promised", 5000);
    assert_int_equal(rig_case(&rig, 1).promises_broken, 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_PROMISE_KEPT, 1), 1);
    end(&rig);
}

static void a_promise_entered_after_the_payoff_is_kept(void **state)
{
    struct rig rig;

    (void)state;
    begin(&rig, 0);
    rig_day(&rig, START + 4);
    rig_pay(&rig, 1, START + 5, "all", 100000);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_PAID);
    send(&rig, TL_ENTRY_PROMISE_TO_PAY, 2, &(struct tl_body_promise){5000, START + 7});
    assert_int_equal(rig_count(&rig, TL_DECISION_PROMISE_KEPT, 1), 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, 1), 0);
    send(&rig, TL_ENTRY_PROMISE_TO_PAY, 5, &(struct tl_body_promise){5000, START + 7});
    assert_int_equal(rig_case(&rig, 1).promises, 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_ALERT, 1), 1);
    end(&rig);
}

/* ---- the bound ----------------------------------------------------------- */

/* 130 daily payments of 2.00, but for that of one day, which comes last. */
static int64_t owed_with_late(int32_t late)
{
    struct rig rig;
    char name[16];
    int64_t owed;

    begin(&rig, 3650);
    for (int32_t day = 1; day <= 130; day++) {
        (void)snprintf(name, sizeof name, "%d", (int)day);
        rig_day(&rig, START + day - 1);
        if (day != late)
            rig_pay(&rig, 1, START + day, name, 200);
    }
    if (late != 0)
        rig_pay(&rig, 1, START + late, "late", 200);
    owed = owed_on(&rig, 130);
    assert_int_equal(rig_case(&rig, 1).paid_minor, 130 * 200);
    end(&rig);
    return owed;
}

static void beyond_the_last_64_entries_it_says_so(void **state)
{
    int64_t on_time = owed_with_late(0);

    (void)state;
    assert_int_equal(owed_with_late(66), on_time);
    assert_string_equal(alerts, "");
    (void)owed_with_late(5);
    assert_non_null(strstr(alerts, "dated before the history that the case keeps"));
}

static void entries_that_contradict_each_other_say_so(void **state)
{
    const struct tl_body_charge cost = {TL_BUCKET_COST, 5000, START, TL_AUTHORITY_COURT,
                                        TL_BYTES_NONE};
    struct rig rig;

    (void)state;
    begin(&rig, 0);
    rig_day(&rig, START + 29);
    rig_pay(&rig, 1, START + 10, "too much", 105000);
    send(&rig, TL_ENTRY_REFUND_PAID, 20, &(struct tl_body_refund){5000});
    send(&rig, TL_ENTRY_CHARGE, 5, &cost); /* with it there was nothing to refund */
    assert_int_equal(owed_on(&rig, 30), 5000);
    assert_non_null(strstr(alerts, "do not fit with this one in date order"));
    end(&rig);
}

static void a_paid_debt_hears_of_an_earlier_bankruptcy(void **state)
{
    const struct tl_body_bankruptcy filed = {.chapter = 7};
    const struct tl_body_agreement debt = {.product = tl_bytes_str("loan"),
                                           .jurisdiction = tl_bytes_str("IT"),
                                           .currency = 978,
                                           .policy = tl_bytes_str("fines"),
                                           .opened_on = START,
                                           .due_on = START + 60,
                                           .principal_minor = 100000,
                                           .subject =
                                               tl_bytes_str("the same person, in all 32 bytes")};
    struct rig rig;

    (void)state;
    begin(&rig, 0);
    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, 2, START, NULL, &debt);
    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, 3, START, NULL, &debt);
    rig_terms(&rig, 2, START, 3650);
    rig_day(&rig, START + 29);
    rig_pay(&rig, 2, START + 30, "all", 103000);
    rig_send(&rig, CITY, TL_ENTRY_BANKRUPTCY_FILED, 3, START + 10, NULL, &filed);
    assert_non_null(strstr(alerts, "began before this debt was paid"));
    rig_send(&rig, CITY, TL_ENTRY_BANKRUPTCY_FILED, 2, START + 10, NULL, &filed);
    assert_int_equal(rig_case(&rig, 2).unapplied_minor, 2000);
    end(&rig);
}

/* ---- after a sale -------------------------------------------------------- */

static void sold_begin(struct rig *rig)
{
    begin(rig, 3650);
    rig_pay(rig, 1, START, "before", 10000);
    send(rig, TL_ENTRY_SUIT_FILED, 0, &(struct tl_body_suit){tl_bytes_str("IT"), 90000});
    rig_day(rig, START + 9);
    send(rig, TL_ENTRY_DEBT_SALE, 10, &(struct tl_body_sale){.buyer = tl_bytes_str("buyer")});
    rig_send(rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, START + 10, NULL, &yes);
    rig_day(rig, START + 29);
    assert_int_equal(rig_case(rig, 1).stage, TL_STAGE_SOLD);
}

static void a_sold_case_takes_no_new_amount(void **state)
{
    const struct tl_body_judgment found = {.principal_minor = 90000, .rate_bp = 500};
    struct rig rig;

    (void)state;
    sold_begin(&rig);
    for (int32_t day = 5; day <= 20; day += 15) { /* dated before the sale, and after it */
        send(&rig, TL_ENTRY_JUDGMENT, day, &found);
        send(&rig, TL_ENTRY_VACATED, day, &found);
        send(&rig, TL_ENTRY_CHARGE, day,
             &(struct tl_body_charge){.bucket = TL_BUCKET_COST, .amount_minor = 5000});
        send(&rig, TL_ENTRY_ADJUSTMENT, day,
             &(struct tl_body_adjustment){.reason = TL_ADJUST_ERROR, .amount_minor = 5000});
    }
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), 8);
    rig_notice(&rig, 1, START + 1, TL_NOTICE_SERVED); /* the policy's penalty would follow */
    rig_day(&rig, START + 99);
    assert_int_equal(owed_on(&rig, 100), 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_FEE_ASSESSED, 1), 0);
    end(&rig);
}

static void a_sold_case_owes_no_returned_payment(void **state)
{
    struct rig rig;

    (void)state;
    sold_begin(&rig);
    rig_pay(&rig, 1, START + 20, "after", 3000);
    assert_non_null(strstr(alerts, "until the buyer records it"));
    bounce(&rig, 25, "before", 1500);
    assert_non_null(strstr(alerts, "tell the buyer"));
    assert_int_equal(owed_on(&rig, 30), 0);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_SOLD);
    assert_int_equal(rig_case(&rig, 1).unapplied_minor, 3000);
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_CASH, CITY), 3000);
    end(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(payments_count_in_the_order_of_their_dates),
        cmocka_unit_test(a_request_before_the_notice_is_not_called_late),
        cmocka_unit_test(a_payoff_entered_late_pays_it_off),
        cmocka_unit_test(an_earlier_rate_holds_until_the_later_one),
        cmocka_unit_test(a_release_entered_before_its_hold_ends_it),
        cmocka_unit_test(an_undone_payment_was_never_made),
        cmocka_unit_test(a_reversal_can_be_sent_again_after_its_payment),
        cmocka_unit_test(a_payment_before_a_judgment_is_pointed_out),
        cmocka_unit_test(a_plan_paid_in_time_goes_on),
        cmocka_unit_test(a_late_hold_puts_off_the_fee_of_a_debt_with_a_plan),
        cmocka_unit_test(a_stage_reached_between_two_holds_counts),
        cmocka_unit_test(a_late_hold_takes_back_no_stage_from_before_it),
        cmocka_unit_test(a_late_release_skips_no_letter),
        cmocka_unit_test(a_plan_paid_late_stays_broken),
        cmocka_unit_test(a_newer_arrangement_stands),
        cmocka_unit_test(a_settlement_paid_in_time_is_complete),
        cmocka_unit_test(a_promise_paid_in_time_is_kept),
        cmocka_unit_test(a_promise_entered_after_the_payoff_is_kept),
        cmocka_unit_test(beyond_the_last_64_entries_it_says_so),
        cmocka_unit_test(entries_that_contradict_each_other_say_so),
        cmocka_unit_test(a_paid_debt_hears_of_an_earlier_bankruptcy),
        cmocka_unit_test(a_sold_case_takes_no_new_amount),
        cmocka_unit_test(a_sold_case_owes_no_returned_payment),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
