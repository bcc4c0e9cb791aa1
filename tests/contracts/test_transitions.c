/* The table of transitions of a case (domain reference, 2.2), row by row, under the shipped
 * policy for US consumer debts: each at its day, and not a day or a cent before.
 * docs/reference/lifecycle.md names these tests by row. */
#include "rig.h"

#include "tl/law.h"
#include "tl/policy_yaml.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define DUE  INT32_C(19800)
#define OPEN (DUE - 30)
#define OWED 150000

static struct rig rig;
static struct tl_body_answer said; /* no reason given */

/* ---- a case ---- */

static void open_under(uint32_t no, int64_t minor, enum tl_debt_class debt_class, const char *name)
{
    const struct tl_body_agreement body = {.debt_class = (uint8_t)debt_class,
                                           .product = tl_bytes_str("credit-card"),
                                           .jurisdiction = tl_bytes_str("US-XX"),
                                           .currency = 978,
                                           .policy = tl_bytes_str(name),
                                           .opened_on = OPEN,
                                           .due_on = DUE,
                                           .principal_minor = minor};

    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, no, OPEN, NULL, &body);
}

static void open_case(uint32_t no, int64_t minor)
{
    open_under(no, minor, TL_DEBT_CONSUMER, "us-consumer");
}

static struct tl_policy published;

static void publish(const char *name)
{
    char path[1024];
    struct tl_why why = {0};

    (void)snprintf(path, sizeof path, "%s/docs/examples/policies/%s.yaml", getenv("TALLY_SOURCE"),
                   name);
    if (tl_policy_yaml_load(&published, path, &why) != TL_OK)
        fail_msg("%s", why.text);
    /* Nobody sends letters here; test_waiting has what waits for them. */
    published.waiting = false;
    published.demand_days = published.call_days = 0;
    for (uint32_t i = 0; i < published.rule_count; i++)
        published.rule[i].never_waits = false;
    rig_publish(&rig, &published);
}

static void licence(const char *member)
{
    const struct tl_body_licence body = {tl_bytes_str(member), tl_bytes_str("US-XX"), OPEN - 1000,
                                         TL_DATE_NONE};
    const uint32_t by = strcmp(member, "agency-a") == 0 ? NORTH : SOUTH;

    rig_send(&rig, by, TL_ENTRY_LICENCE, 0, OPEN, NULL, &body);
}

/* Case 1 of 1,500.00, due on DUE; agencies accept whatever they are offered. */
static int begin(void **state)
{
    const struct tl_body_standing standing = {.accepts = true, .from_on = OPEN};

    (void)state;
    rig_open(&rig, 0, 1);
    rig_day(&rig, OPEN - 1);
    publish("us-consumer");
    licence("agency-a");
    licence("agency-b");
    rig_send(&rig, NORTH, TL_ENTRY_PLACEMENT_STANDING, 0, OPEN, NULL, &standing);
    rig_send(&rig, SOUTH, TL_ENTRY_PLACEMENT_STANDING, 0, OPEN, NULL, &standing);
    open_case(1, OWED);
    return 0;
}

static int end(void **state)
{
    (void)state;
    rig_books(&rig);
    rig_close(&rig);
    return 0;
}

/* The day so many days past due is over. */
static void dpd(int32_t days)
{
    rig_day(&rig, DUE + days);
}

static void is(enum tl_stage stage)
{
    assert_int_equal(rig_case(&rig, 1).stage, stage);
}

static void by(enum tl_type type, int32_t days, const void *body)
{
    rig_send(&rig, CITY, type, 1, DUE + days, NULL, body);
}

static uint32_t due_actions(const char *rule)
{
    uint32_t found = 0;

    for (uint32_t i = 0; i < rig.decisions; i++)
        found += rig.decision[i].type == TL_DECISION_ACTION_DUE &&
                 strcmp(rig.decision[i].rule, rule) == 0;
    return found;
}

static void denied(uint32_t times)
{
    assert_int_equal(rig_count(&rig, TL_DECISION_DENIED, 1), times);
}

/* ---- steps by time ---- */

static void current_to_predue(void **state)
{
    (void)state;
    dpd(-8);
    is(TL_STAGE_CURRENT);
    dpd(-7);
    is(TL_STAGE_PREDUE);
    assert_int_equal(due_actions("consumer.predue"), 1);
}

static void predue_to_paid(void **state)
{
    (void)state;
    dpd(-7);
    rig_pay(&rig, 1, DUE - 6, "p", OWED - 1);
    is(TL_STAGE_PREDUE);
    rig_pay(&rig, 1, DUE - 6, "q", 1);
    is(TL_STAGE_PAID); /* all there is: it never comes to be overdue */
    dpd(40);
    is(TL_STAGE_PAID);
}

static void current_to_overdue(void **state)
{
    (void)state;
    open_case(2, 499); /* five dollars at least */
    open_case(3, 500);
    dpd(0);
    is(TL_STAGE_PREDUE);
    dpd(1);
    is(TL_STAGE_OVERDUE);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_CURRENT);
    assert_int_equal(rig_case(&rig, 3).stage, TL_STAGE_OVERDUE);
}

static void overdue_to_reminding(void **state)
{
    (void)state;
    dpd(2);
    is(TL_STAGE_OVERDUE);
    dpd(3);
    is(TL_STAGE_REMINDING);
    assert_int_equal(due_actions("consumer.reminder-1"), 1);
    dpd(9);
    assert_int_equal(due_actions("consumer.reminder-2"), 0);
    dpd(10);
    assert_int_equal(due_actions("consumer.reminder-2"), 1);
    dpd(19);
    assert_int_equal(due_actions("consumer.reminder-3"), 0);
    dpd(20);
    assert_int_equal(due_actions("consumer.reminder-3"), 1);
}

static void reminding_to_contact(void **state)
{
    (void)state;
    dpd(29);
    is(TL_STAGE_REMINDING);
    dpd(30);
    is(TL_STAGE_CONTACT);
    assert_int_equal(due_actions("consumer.call"), 1);
}

static void contact_to_demand(void **state)
{
    (void)state;
    dpd(44);
    is(TL_STAGE_CONTACT);
    dpd(45);
    is(TL_STAGE_DEMAND);
    assert_int_equal(due_actions("consumer.demand-letter"), 1);
}

/* The letter's own deadline, and without a letter the policy's. */
static void demand_to_internal(void **state)
{
    const struct tl_body_demand letter = {OWED, DUE + 55};

    (void)state;
    open_case(2, OWED);
    dpd(45);
    by(TL_ENTRY_DEMAND_LETTER, 46, &letter);
    dpd(55);
    is(TL_STAGE_DEMAND);
    dpd(56);
    is(TL_STAGE_INTERNAL);
    dpd(59);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_DEMAND);
    dpd(60);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_INTERNAL);
}

/* Fifty dollars at least go to an agency. */
static void internal_to_placed(void **state)
{
    (void)state;
    open_case(2, 4999);
    open_case(3, 5000);
    dpd(89);
    is(TL_STAGE_INTERNAL);
    dpd(90);
    is(TL_STAGE_PLACED);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_OFFERED, 1), 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_ACCEPTED, 1), 1);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_INTERNAL);
    assert_int_equal(rig_case(&rig, 3).stage, TL_STAGE_PLACED);
}

/* "A formal demand with a deadline of 14 days": of day 35, so day 49 is the debtor's, too. */
static void commercial_demand_leaves_its_last_day(void **state)
{
    (void)state;
    publish("us-commercial");
    open_under(2, OWED, TL_DEBT_COMMERCIAL, "us-commercial");
    dpd(35);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_DEMAND);
    dpd(49);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_DEMAND);
    dpd(50);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_INTERNAL);
}

static void commercial_places_at_60(void **state)
{
    (void)state;
    publish("us-commercial");
    open_under(2, OWED, TL_DEBT_COMMERCIAL, "us-commercial");
    dpd(59);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_INTERNAL);
    dpd(60);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_PLACED);
}

/* Announced, and fifteen days over. */
static void placed_to_internal(void **state)
{
    (void)state;
    dpd(90);
    by(TL_ENTRY_RECALL_NOTICE, 100, &said);
    dpd(114);
    is(TL_STAGE_PLACED);
    dpd(115);
    is(TL_STAGE_INTERNAL);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLACEMENT_RECALLED, 1), 1);
    assert_int_equal(rig_case(&rig, 1).holder, CITY);
}

static void placed_objected(void **state)
{
    uint32_t agency;

    (void)state;
    dpd(90);
    agency = rig_case(&rig, 1).agency;
    by(TL_ENTRY_RECALL_NOTICE, 100, &said);
    rig_send(&rig, agency, TL_ENTRY_RECALL_OBJECTION, 1, DUE + 114, NULL, &said);
    dpd(130);
    is(TL_STAGE_PLACED);
}

static void placed_returned(void **state)
{
    const struct tl_body_return body = {TL_RETURN_UNCOLLECTIBLE};
    uint32_t agency;

    (void)state;
    dpd(90);
    agency = rig_case(&rig, 1).agency;
    rig_send(&rig, agency, TL_ENTRY_PLACEMENT_RETURN, 1, DUE + 95, NULL, &body);
    is(TL_STAGE_INTERNAL);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
}

/* Nothing paid in half a year: announced, and back to the owner, charged off on the way. */
static void placed_stale(void **state)
{
    (void)state;
    dpd(90 + 179);
    assert_int_equal(rig_count(&rig, TL_DECISION_RECALL_ANNOUNCED, 1), 0);
    dpd(90 + 180);
    assert_int_equal(rig_count(&rig, TL_DECISION_RECALL_ANNOUNCED, 1), 1);
    dpd(90 + 180 + 14);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_PLACED);
    dpd(90 + 180 + 15);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
    assert_int_equal(rig_count(&rig, TL_DECISION_RECALL_ANNOUNCED, 1), 1);
    is(TL_STAGE_CHARGED_OFF);
}

/* The agency keeps it, and is asked again a month later. */
static void placed_stale_objected(void **state)
{
    (void)state;
    dpd(90 + 180);
    rig_send(&rig, rig_case(&rig, 1).agency, TL_ENTRY_RECALL_OBJECTION, 1, DUE + 280, NULL, &said);
    denied(0);
    dpd(90 + 180 + 29);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_PLACED);
    assert_int_equal(rig_count(&rig, TL_DECISION_RECALL_ANNOUNCED, 1), 1);
    dpd(90 + 180 + 30);
    assert_int_equal(rig_count(&rig, TL_DECISION_RECALL_ANNOUNCED, 1), 2);
    dpd(90 + 180 + 45);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
}

static void charged_off_after_bankruptcy(void **state)
{
    const struct tl_body_bankruptcy filed = {7, TL_BYTES_NONE, 0};

    (void)state;
    dpd(30);
    by(TL_ENTRY_BANKRUPTCY_FILED, 31, &filed);
    dpd(31 + 59);
    assert_false(rig_case(&rig, 1).charged_off);
    dpd(31 + 60);
    assert_true(rig_case(&rig, 1).charged_off);
}

static void charged_off_after_fraud(void **state)
{
    const struct tl_body_person found = {TL_BYTES_NONE, 0};

    (void)state;
    dpd(10);
    by(TL_ENTRY_IDTHEFT_BLOCK, 11, &found);
    dpd(11 + 89);
    assert_false(rig_case(&rig, 1).charged_off);
    dpd(11 + 90);
    assert_true(rig_case(&rig, 1).charged_off);
}

/* The same clocks in every policy for lenders of consumers. */
static void charged_off_whoever_collects(void **state)
{
    static const char *const names[] = {"us-consumer-segments", "us-consumer-third-party"};
    const struct tl_body_bankruptcy filed = {7, TL_BYTES_NONE, 0};
    const struct tl_body_person found = {TL_BYTES_NONE, 0};

    (void)state;
    for (uint32_t i = 0; i < 2; i++) {
        publish(names[i]);
        open_under(2 + 2 * i, OWED, TL_DEBT_CONSUMER, names[i]);
        open_under(3 + 2 * i, OWED, TL_DEBT_CONSUMER, names[i]);
    }
    dpd(10);
    for (uint32_t i = 0; i < 2; i++) {
        rig_send(&rig, CITY, TL_ENTRY_BANKRUPTCY_FILED, 2 + 2 * i, DUE + 11, NULL, &filed);
        rig_send(&rig, CITY, TL_ENTRY_IDTHEFT_BLOCK, 3 + 2 * i, DUE + 11, NULL, &found);
    }
    for (int32_t days = 59; days <= 90; days += days == 60 ? 29 : 1) {
        dpd(11 + days);
        for (uint32_t i = 0; i < 2; i++) {
            assert_int_equal(rig_case(&rig, 2 + 2 * i).charged_off, days >= 60);
            assert_int_equal(rig_case(&rig, 3 + 2 * i).charged_off, days >= 90);
        }
    }
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 2), 0);
}

static void any_to_charged_off(void **state)
{
    (void)state;
    dpd(179);
    assert_false(rig_case(&rig, 1).charged_off);
    dpd(180);
    assert_true(rig_case(&rig, 1).charged_off);
    assert_int_equal(rig_case(&rig, 1).charged_off_minor, OWED);
    assert_int_equal(rig_count(&rig, TL_DECISION_CHARGED_OFF, 1), 1);
}

/* A year after charge-off, once no agency has it. */
static void charged_off_to_reactivated(void **state)
{
    const struct tl_body_return body = {TL_RETURN_UNCOLLECTIBLE};

    (void)state;
    dpd(180);
    rig_send(&rig, rig_case(&rig, 1).agency, TL_ENTRY_PLACEMENT_RETURN, 1, DUE + 200, NULL, &body);
    is(TL_STAGE_CHARGED_OFF);
    dpd(180 + 364);
    is(TL_STAGE_CHARGED_OFF);
    dpd(180 + 365);
    is(TL_STAGE_REACTIVATED);
    assert_int_equal(due_actions("consumer.campaign"), 1);
}

/* ---- disputes and deals ---- */

static void dispute(int32_t days)
{
    const struct tl_body_dispute body = {tl_bytes_str("d"), TL_REGIME_CONTRACT, TL_DISPUTE_AMOUNT,
                                         0, true};

    by(TL_ENTRY_DISPUTE_OPENED, days, &body);
}

static void resolve(int32_t days, enum tl_outcome outcome, int64_t less)
{
    const struct tl_body_resolution body = {tl_bytes_str("d"), (uint8_t)outcome, less};

    by(TL_ENTRY_DISPUTE_RESOLVED, days, &body);
}

static void disputed_to_resolution(void **state)
{
    (void)state;
    dpd(30);
    dispute(31);
    is(TL_STAGE_RESOLUTION);
    assert_int_equal(rig_case(&rig, 1).resume_stage, TL_STAGE_CONTACT);
    assert_true((rig_case(&rig, 1).holds >> TL_HOLD_DISPUTE & 1u) != 0);
    dpd(100);
    is(TL_STAGE_RESOLUTION); /* time does not escalate it */
}

static void resolution_upheld_full(void **state)
{
    (void)state;
    dpd(30);
    dispute(31);
    resolve(40, TL_OUTCOME_UPHELD_FULL, 0);
    is(TL_STAGE_CANCELLED);
    assert_int_equal(rig_case(&rig, 1).principal_minor, 0);
}

static void resolution_upheld_part(void **state)
{
    (void)state;
    dpd(30);
    dispute(31);
    resolve(40, TL_OUTCOME_UPHELD_PART, 50000);
    is(TL_STAGE_CONTACT);
    assert_int_equal(rig_case(&rig, 1).principal_minor, OWED - 50000);
}

static void resolution_rejected(void **state)
{
    (void)state;
    dpd(30);
    dispute(31);
    dpd(50);
    resolve(51, TL_OUTCOME_REJECTED, 0);
    is(TL_STAGE_DEMAND); /* what was due meanwhile is done now */
    assert_int_equal(rig_case(&rig, 1).holds, 0);
}

static void offer_accepted(void **state)
{
    const struct tl_body_plan plan = {50000, 3, TL_STEP_MONTH, 5, DUE + 40, DUE + 35};

    (void)state;
    dpd(30);
    by(TL_ENTRY_PLAN_OFFER, 31, &plan);
    by(TL_ENTRY_PLAN_ACCEPT, 32, &said);
    is(TL_STAGE_RESOLUTION);
    assert_int_equal(rig_case(&rig, 1).deal, TL_DEAL_PLAN);
    dpd(44);
    is(TL_STAGE_RESOLUTION);
}

static void instalment_missed(void **state)
{
    const struct tl_body_plan plan = {50000, 3, TL_STEP_MONTH, 5, DUE + 40, DUE + 35};

    (void)state;
    dpd(30);
    by(TL_ENTRY_PLAN_OFFER, 31, &plan);
    by(TL_ENTRY_PLAN_ACCEPT, 32, &said);
    dpd(44); /* the grace has a day left */
    assert_int_equal(rig_count(&rig, TL_DECISION_PLAN_BROKEN, 1), 0);
    dpd(45);
    assert_int_equal(rig_count(&rig, TL_DECISION_INSTALMENT_MISSED, 1), 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_PLAN_BROKEN, 1), 1);
    is(TL_STAGE_DEMAND); /* back where it was, and on */
}

static void settlement(int32_t days, int32_t until)
{
    const struct tl_body_settlement offer = {90000, DUE + until, DUE + until};

    by(TL_ENTRY_SETTLEMENT_OFFER, days, &offer);
    by(TL_ENTRY_SETTLEMENT_ACCEPT, days, &said);
}

static void settlement_paid(void **state)
{
    (void)state;
    dpd(30);
    settlement(31, 40);
    rig_pay(&rig, 1, DUE + 39, "p", 89999);
    is(TL_STAGE_RESOLUTION);
    rig_pay(&rig, 1, DUE + 40, "q", 1);
    is(TL_STAGE_SETTLED);
    assert_int_equal(rig_count(&rig, TL_DECISION_SETTLEMENT_COMPLETED, 1), 1);
}

/* ---- suits ---- */

static void released(int32_t days)
{
    const struct tl_body_release body = {tl_bytes_str("J. Doe"), tl_bytes_str("kings"), DUE + 1000};

    by(TL_ENTRY_LEGAL_RELEASE, days, &body);
}

static void checked(int32_t days)
{
    const struct tl_body_scra body = {TL_SCRA_NOT_ON_DUTY};
    const struct tl_body_preferences lives = {.residence = tl_bytes_str("kings")};

    by(TL_ENTRY_PREFERENCES, days, &lives);
    by(TL_ENTRY_SCRA_CHECK, days, &body);
}

static void released_to_legal(void **state)
{
    (void)state;
    dpd(60);
    released(61); /* the register was not asked */
    denied(1);
    checked(30);
    dpd(61);
    released(61);
    denied(2); /* thirty-two days ago */
    checked(32);
    released(62);
    is(TL_STAGE_LEGAL);
    denied(2);
    assert_int_equal(due_actions("consumer.release-suit"), 1); /* the legal notice */
}

static void judged(void **state)
{
    const struct tl_body_suit suit = {tl_bytes_str("kings"), OWED};
    const struct tl_body_judgment found = {OWED, 0, 0, 5000, 0, 900};

    (void)state;
    dpd(60);
    checked(61);
    released(61);
    by(TL_ENTRY_SUIT_FILED, 62, &suit);
    by(TL_ENTRY_JUDGMENT, 70, &found);
    is(TL_STAGE_LEGAL);
    assert_int_equal(rig_case(&rig, 1).legal, TL_LEGAL_JUDGED);
    assert_int_equal(rig_case(&rig, 1).judgment_rate_bp, 900);
    assert_int_equal(rig_case(&rig, 1).cost_minor, 5000);
}

/* ---- from anywhere ---- */

static void charged_off_is_placed(void **state)
{
    const struct tl_body_offer offer = {tl_bytes_str("agency-b"), tl_bytes_str("")};
    const struct tl_body_return body = {TL_RETURN_UNCOLLECTIBLE};

    (void)state;
    dpd(180);
    rig_send(&rig, rig_case(&rig, 1).agency, TL_ENTRY_PLACEMENT_RETURN, 1, DUE + 181, NULL, &body);
    is(TL_STAGE_CHARGED_OFF);
    by(TL_ENTRY_PLACEMENT_OFFER, 182, &offer);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_PLACED);
    assert_true(rig_case(&rig, 1).charged_off);
}

static void sold(void **state)
{
    const struct tl_body_sale offer = {tl_bytes_str("buyer"), TL_BYTES_NONE, false};

    (void)state;
    dpd(30);
    by(TL_ENTRY_DEBT_SALE, 31, &offer);
    is(TL_STAGE_CONTACT);
    rig_send(&rig, BUYER, TL_ENTRY_DEBT_SALE_ACCEPT, 1, DUE + 32, NULL, &said);
    is(TL_STAGE_SOLD);
    denied(0);
}

static void paid_and_reversed(void **state)
{
    const struct tl_body_reversal back = {tl_bytes_str("p"), TL_REVERSAL_BOUNCED, 0, TL_BYTES_NONE};

    (void)state;
    dpd(30);
    rig_pay(&rig, 1, DUE + 31, "p", OWED);
    is(TL_STAGE_PAID);
    by(TL_ENTRY_PAYMENT_REVERSAL, 33, &back);
    is(TL_STAGE_CONTACT);
    assert_int_equal(rig_case(&rig, 1).principal_minor, OWED);
}

static void bankrupt(void **state)
{
    const struct tl_body_bankruptcy filed = {7, TL_BYTES_NONE, 0};
    const struct tl_body_discharge other = {false, 0};
    const struct tl_body_discharge scope = {true, 0};

    (void)state;
    dpd(90);
    by(TL_ENTRY_BANKRUPTCY_FILED, 91, &filed);
    assert_true((rig_case(&rig, 1).holds >> TL_HOLD_BANKRUPTCY_STAY & 1u) != 0);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE); /* called back */
    by(TL_ENTRY_BANKRUPTCY_DISCHARGED, 120, &other);
    assert_int_not_equal(rig_case(&rig, 1).stage, TL_STAGE_DISCHARGED);
    by(TL_ENTRY_BANKRUPTCY_DISCHARGED, 121, &scope);
    is(TL_STAGE_DISCHARGED);
}

static void deceased(void **state)
{
    const struct tl_body_deceased died = {DUE + 20, 0};

    (void)state;
    dpd(30);
    by(TL_ENTRY_DECEASED, 31, &died);
    is(TL_STAGE_CONTACT);
    assert_true((rig_case(&rig, 1).holds >> TL_HOLD_DECEASED & 1u) != 0);
}

static void given_up(void **state)
{
    (void)state;
    dpd(30);
    by(TL_ENTRY_UNCOLLECTIBLE, 31, &said); /* not charged off yet */
    denied(1);
    dpd(180);
    by(TL_ENTRY_UNCOLLECTIBLE, 181, &said);
    assert_int_equal(rig_case(&rig, 1).stage, TL_STAGE_UNCOLLECTIBLE);
}

/* ---- holds ---- */

/* Each hold keeps back what the policy's mask says, and nothing else (2.1). */
static bool blocked(enum tl_hold hold, enum tl_class class)
{
    static struct tl_policy policy;
    struct tl_case c = rig_case(&rig, 1);
    struct tl_hash hash = c.policy;

    assert_int_equal(tl_policy_load(&policy, rig.state, &hash), TL_OK);
    c.holds = 1u << hold;
    return tl_policy_blocked(&policy, &c, class);
}

static void holds_have_masks(void **state)
{
    static const struct {
        enum tl_hold hold;
        const char
            *blocks; /* C contact, E escalate, P place, S sell, U sue, F furnish, I interest */
    } row[] = {
        {TL_HOLD_CEASE, "C"},
        {TL_HOLD_DISPUTE_VALIDATION, "CEPUF"},
        {TL_HOLD_BANKRUPTCY_STAY, "CEUP"},
        {TL_HOLD_IDTHEFT_BLOCK, "SPF"},
        {TL_HOLD_DISASTER, "EF"},
    };
    static const struct {
        char letter;
        enum tl_class class;
    } letters[] = {{'C', TL_CLASS_CONTACT}, {'E', TL_CLASS_ESCALATE}, {'P', TL_CLASS_PLACE},
                   {'S', TL_CLASS_SELL},    {'U', TL_CLASS_SUE},      {'F', TL_CLASS_FURNISH}};

    (void)state;
    for (uint32_t i = 0; i < sizeof row / sizeof row[0]; i++) {
        for (uint32_t j = 0; j < sizeof letters / sizeof letters[0]; j++) {
            bool wanted = strchr(row[i].blocks, letters[j].letter) != NULL;

            if (wanted && !blocked(row[i].hold, letters[j].class))
                fail_msg("hold %s lets '%c' pass", tl_name_of(&tl_hold_names, row[i].hold),
                         letters[j].letter);
        }
    }
    assert_false(blocked(TL_HOLD_CEASE, TL_CLASS_ESCALATE)); /* contact only */
    assert_false(blocked(TL_HOLD_CEASE, TL_CLASS_SUE));
}

#define ROW(test) cmocka_unit_test_setup_teardown(test, begin, end)

/* A newer version, under which collectors need a licence in US-XX. */
static void publish_licensed(void)
{
    published.version++;
    for (uint32_t i = 0; i < published.law_count; i++) {
        if (published.law[i].rule == TL_LAW_US_11)
            published.law[i].number[0] = 1;
    }
    rig_publish(&rig, &published);
}

/* The agency that may not collect there is passed over, not the debt.  Which day a timer
 * gets to run is nobody's business: the licence counts of the day it was due. */
static void placed_where_it_may_be(void **state)
{
    struct tl_body_licence ends = {tl_bytes_str("agency-a"), tl_bytes_str("US-XX"), OPEN - 1000,
                                   OPEN};
    const struct tl_body_record anything = {.act = tl_bytes_str("look")};

    (void)state;
    publish_licensed();
    rig_send(&rig, NORTH, TL_ENTRY_LICENCE, 0, OPEN, NULL, &ends);
    ends.member = tl_bytes_str("agency-b");
    ends.until_on = DUE + 91;
    rig_send(&rig, SOUTH, TL_ENTRY_LICENCE, 0, OPEN, NULL, &ends);
    for (uint32_t no = 2; no < 14; no++)
        open_case(no, OWED);
    dpd(100);
    for (uint32_t no = 2; no < 14; no++) {
        rig_send(&rig, CITY, TL_ENTRY_RECORD, no, DUE + 100, NULL, &anything);
        assert_int_equal(rig_case(&rig, no).holder, SOUTH);
        assert_int_equal(rig_case(&rig, no).placed_on, DUE + 90);
    }
}

/* ---- more than once, and across the steps ---- */

/* A little was paid, and then nothing for half a year. */
static void placed_stale_after_a_payment(void **state)
{
    (void)state;
    dpd(94);
    rig_pay(&rig, 1, DUE + 95, "p", 2000);
    dpd(95 + 179);
    assert_int_equal(rig_case(&rig, 1).recall_notice_on, TL_DATE_NONE);
    dpd(90 + 180 + 30); /* looked at every thirty days */
    assert_int_equal(rig_case(&rig, 1).recall_notice_on, DUE + 300);
    dpd(90 + 180 + 30 + 15);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
}

/* What was made current is late again some day, and its cadence begins anew. */
static void reaged_and_late_again(void **state)
{
    const struct tl_body_reage anew = {.due_on = DUE + 70};
    const struct tl_body_agreement old = {.debt_class = TL_DEBT_CONSUMER,
                                          .product = tl_bytes_str("credit-card"),
                                          .jurisdiction = tl_bytes_str("US-XX"),
                                          .currency = 978,
                                          .policy = tl_bytes_str("us-consumer"),
                                          .opened_on = DUE - 400,
                                          .due_on = DUE,
                                          .principal_minor = OWED};

    (void)state;
    rig_send(&rig, CITY, TL_ENTRY_AGREEMENT, 2, OPEN, NULL, &old);
    dpd(1);
    rig_pay(&rig, 2, DUE + 2, "a", 10000);
    rig_pay(&rig, 2, DUE + 21, "b", 10000);
    dpd(35);
    rig_pay(&rig, 2, DUE + 36, "c", 10000);
    rig_send(&rig, CITY, TL_ENTRY_REAGE, 2, DUE + 41, NULL, &anew);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_CURRENT);
    dpd(70 + 30);
    assert_int_equal(rig_case(&rig, 2).stage, TL_STAGE_CONTACT);
    dpd(70 + 180);
    assert_true(rig_case(&rig, 2).charged_off);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 2), 0);
}

static void recall_announced_again(void **state)
{
    struct tl_body_offer offer = {tl_bytes_str("agency-a"), tl_bytes_str("")};

    (void)state;
    dpd(90);
    if (rig_case(&rig, 1).holder == NORTH)
        offer.agency = tl_bytes_str("agency-b");
    by(TL_ENTRY_RECALL_NOTICE, 91, &said);
    dpd(106);
    by(TL_ENTRY_PLACEMENT_OFFER, 107, &offer);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_PLACED);
    by(TL_ENTRY_RECALL_NOTICE, 110, &said);
    dpd(125);
    assert_int_equal(rig_case(&rig, 1).placement, TL_PLACEMENT_NONE);
}

/* 65 FR 36903 makes no exception for what is disputed, or too small to ask for. */
static void charged_off_whatever_the_stage(void **state)
{
    (void)state;
    open_case(2, 400);
    open_case(3, OWED); /* who has paid all but a dollar has paid */
    rig_pay(&rig, 3, DUE, "p", OWED - 100);
    dpd(170);
    dispute(171);
    is(TL_STAGE_RESOLUTION);
    dpd(181);
    assert_true(rig_case(&rig, 1).charged_off);
    assert_true(rig_case(&rig, 2).charged_off);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), 0);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 2), 0);
    assert_false(rig_case(&rig, 3).charged_off);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 3), 0);
}

static void charged_off_and_agreed(void **state)
{
    const struct tl_body_settlement part = {120000, DUE + 200, DUE + 195};
    uint32_t agency;

    (void)state;
    dpd(184);
    agency = rig_case(&rig, 1).holder;
    assert_int_not_equal(agency, CITY);
    rig_send(&rig, agency, TL_ENTRY_SETTLEMENT_OFFER, 1, DUE + 185, NULL, &part);
    rig_send(&rig, agency, TL_ENTRY_SETTLEMENT_ACCEPT, 1, DUE + 185, NULL, &said);
    denied(0);
    assert_int_equal(rig_case(&rig, 1).deal, TL_DEAL_SETTLEMENT);
}

/* Step 8: nothing was paid, the agency gave it back, somebody looks at a suit. */
static void recalled_to_review(void **state)
{
    (void)state;
    dpd(90 + 180 + 15 + 14);
    assert_int_equal(due_actions("consumer.legal-review"), 0);
    dpd(90 + 180 + 15 + 15);
    assert_int_equal(due_actions("consumer.legal-review"), 1);
}

/* Codice della Strada art. 204: nothing becomes enforceable of a report that is void. */
static void dismissed_under(const char *shipped)
{
    const struct tl_body_cancel dismissed = {0};
    struct tl_case c;

    publish(shipped);
    rig_agreement(&rig, 2, OPEN, 3600);
    rig_notice(&rig, 2, DUE, TL_NOTICE_SERVED);
    rig_send(&rig, CITY, TL_ENTRY_CANCEL_DEBT, 2, DUE + 20, NULL, &dismissed);
    dpd(100);
    c = rig_case(&rig, 2);
    assert_int_equal(c.stage, TL_STAGE_CANCELLED);
    assert_int_equal(tl_case_balance(&c), 0);
}

static void dismissed_strict(void **state)
{
    (void)state;
    dismissed_under("fines-strict");
}

static void dismissed_conservative(void **state)
{
    (void)state;
    dismissed_under("fines-conservative");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ROW(current_to_predue),
        ROW(predue_to_paid),
        ROW(current_to_overdue),
        ROW(overdue_to_reminding),
        ROW(reminding_to_contact),
        ROW(contact_to_demand),
        ROW(demand_to_internal),
        ROW(internal_to_placed),
        ROW(placed_where_it_may_be),
        ROW(commercial_demand_leaves_its_last_day),
        ROW(commercial_places_at_60),
        ROW(placed_to_internal),
        ROW(placed_objected),
        ROW(placed_returned),
        ROW(any_to_charged_off),
        ROW(placed_stale),
        ROW(placed_stale_objected),
        ROW(charged_off_after_bankruptcy),
        ROW(charged_off_after_fraud),
        ROW(charged_off_whoever_collects),
        ROW(charged_off_to_reactivated),
        ROW(disputed_to_resolution),
        ROW(resolution_upheld_full),
        ROW(resolution_upheld_part),
        ROW(resolution_rejected),
        ROW(offer_accepted),
        ROW(instalment_missed),
        ROW(settlement_paid),
        ROW(released_to_legal),
        ROW(judged),
        ROW(charged_off_is_placed),
        ROW(sold),
        ROW(paid_and_reversed),
        ROW(bankrupt),
        ROW(deceased),
        ROW(given_up),
        ROW(holds_have_masks),
        ROW(placed_stale_after_a_payment),
        ROW(reaged_and_late_again),
        ROW(recall_announced_again),
        ROW(charged_off_whatever_the_stage),
        ROW(charged_off_and_agreed),
        ROW(recalled_to_review),
        ROW(dismissed_strict),
        ROW(dismissed_conservative),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
