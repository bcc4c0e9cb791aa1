/* Bounds of the engine from both sides: what is just so, and what just not. */
#include "rig.h"

#include "tl/fcra.h"
#include "tl/law.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static const struct tl_body_answer plain; /* no reason given */

/* ---- features, rules, fees: no engine -------------------------------------- */

static struct tl_case bare(void)
{
    struct tl_case c;

    memset(&c, 0, sizeof c);
    c.due_on = c.paid_on = c.stage_on = TL_DATE_NONE;
    return c;
}

static int64_t feature(const struct tl_case *c, enum tl_feature which, int32_t today)
{
    int64_t value = -1;

    assert_true(tl_case_feature(c, which, today, &value));
    return value;
}

static void flags_of_a_case(void **state)
{
    struct tl_case c = bare();

    (void)state;
    for (uint8_t legal = TL_LEGAL_NONE; legal <= TL_LEGAL_DISMISSED; legal++) {
        c.legal = legal;
        assert_int_equal(feature(&c, TL_FEATURE_IS_RELEASED, 0), legal == TL_LEGAL_RELEASED);
        assert_int_equal(feature(&c, TL_FEATURE_IS_JUDGED, 0), legal == TL_LEGAL_JUDGED);
        assert_int_equal(feature(&c, TL_FEATURE_IS_SUED, 0),
                         legal == TL_LEGAL_FILED || legal == TL_LEGAL_JUDGED);
    }
    for (uint8_t deal = TL_DEAL_NONE; deal <= TL_DEAL_PLAN; deal++) {
        c.deal = deal;
        assert_int_equal(feature(&c, TL_FEATURE_IN_DEAL, 0),
                         deal == TL_DEAL_SETTLEMENT || deal == TL_DEAL_PLAN);
    }
    for (uint8_t told = TL_REPORTING_NONE; told <= TL_REPORTING_FURNISHED; told++) {
        c.reporting = told;
        assert_int_equal(feature(&c, TL_FEATURE_IS_FURNISHED, 0), told == TL_REPORTING_FURNISHED);
    }
}

static void days_of_a_case(void **state)
{
    struct tl_case c = bare();

    (void)state;
    assert_int_equal(feature(&c, TL_FEATURE_DAYS_IN_STAGE, 100), 0);
    c.stage_on = 90;
    assert_int_equal(feature(&c, TL_FEATURE_DAYS_IN_STAGE, 100), 10);
    c.due_on = 100;
    c.principal_minor = 1;
    assert_int_equal(feature(&c, TL_FEATURE_DAYS_PAST_DUE, 100), 0);
    assert_int_equal(feature(&c, TL_FEATURE_DAYS_PAST_DUE, 101), 1);
    c.principal_minor = 0;
    assert_int_equal(feature(&c, TL_FEATURE_DAYS_PAST_DUE, 101), 0);
    c.due_on = TL_DATE_NONE;
    c.principal_minor = 1;
    assert_int_equal(feature(&c, TL_FEATURE_DAYS_PAST_DUE, 101), 0);
}

/* Exact while a thousandfold is an int64, to three digits after. */
static void the_share_that_was_paid(void **state)
{
    struct tl_case c = bare();

    (void)state;
    c.paid_minor = 5; /* over, of nothing */
    assert_int_equal(feature(&c, TL_FEATURE_PAID_PERMILLE, 0), 0);
    c.principal_charged_minor = 1500;
    c.paid_minor = INT64_MAX / 1000;
    assert_int_equal(feature(&c, TL_FEATURE_PAID_PERMILLE, 0), INT64_MAX / 1000 * 1000 / 1500);
    c.paid_minor++;
    assert_int_equal(feature(&c, TL_FEATURE_PAID_PERMILLE, 0), c.paid_minor);
    c.principal_charged_minor = 1000;
    assert_int_equal(feature(&c, TL_FEATURE_PAID_PERMILLE, 0), c.paid_minor);
    c.principal_charged_minor = 999;
    assert_int_equal(feature(&c, TL_FEATURE_PAID_PERMILLE, 0), c.paid_minor);
}

static struct tl_policy policy;

static struct tl_rule *only_rule(enum tl_action action)
{
    struct tl_rule *rule;

    tl_policy_init(&policy);
    strcpy(policy.name, "fines");
    strcpy(policy.title, "edges");
    rule = rig_rule(&policy, "only", action);
    rule->anchor = TL_FEATURE_DUE_ON;
    return rule;
}

static void a_timer_has_a_day_of_the_calendar(void **state)
{
    struct tl_rule *rule = only_rule(TL_ACTION_ACTION_DUE);
    struct tl_case c = bare();

    (void)state;
    assert_int_equal(tl_rule_due(&policy, 0, &c), TL_DATE_NONE); /* nothing is due */
    c.due_on = TL_DATE_MAX - 10;
    rule->days = 10;
    assert_int_equal(tl_rule_due(&policy, 0, &c), TL_DATE_MAX);
    rule->days = 11;
    assert_int_equal(tl_rule_due(&policy, 0, &c), TL_DATE_NONE);
    rule->days = 0;
    rule->trigger = TL_TRIGGER_BOTH;
    assert_int_equal(tl_rule_due(&policy, 0, &c), c.due_on);
    rule->trigger = TL_TRIGGER_FACTS;
    assert_int_equal(tl_rule_due(&policy, 0, &c), TL_DATE_NONE);
    rule->trigger = TL_TRIGGER_ASKED;
    assert_int_equal(tl_rule_due(&policy, 0, &c), TL_DATE_NONE);
}

/* What a case remembers of its rules counts for each by itself. */
static void a_timer_is_due_by_its_own_use(void **state)
{
    struct tl_rule *rule = only_rule(TL_ACTION_ACTION_DUE);
    struct tl_case c;
    struct rig rig;
    int32_t due[TL_RULES_MAX];

    (void)state;
    rule->days = 1;
    rule = rig_rule(&policy, "often", TL_ACTION_ACTION_DUE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 2;
    rule->every_days = 10;
    rule->times = 3;
    rig_open(&rig, 0, 1);
    rig_publish(&rig, &policy);
    rig_agreement(&rig, 1, 10000, 3600); /* due on 10060 */
    rig_day(&rig, 10065);
    c = rig_case(&rig, 1);
    assert_int_equal(tl_rule_due(&policy, 0, &c), TL_DATE_NONE); /* spent */
    assert_int_equal(tl_rule_due(&policy, 1, &c), 10072);
    tl_rules_due(due, &policy, &c);
    assert_int_equal(due[0], TL_DATE_NONE);
    assert_int_equal(due[1], 10072);
    assert_int_equal(c.next_due, 10072);
    rig_close(&rig);
}

static int64_t fee(const struct tl_rule *rule, const struct tl_case *c)
{
    return tl_fee_amount(&policy, rule, c, 0);
}

static void what_a_fee_comes_to(void **state)
{
    struct tl_rule *rule = only_rule(TL_ACTION_ASSESS_FEE);
    struct tl_case c = bare();

    (void)state;
    rule->fee = TL_FEE_PERCENT;
    rule->basis = TL_FEATURE_ADJUSTED;
    rule->rate_bp = 5000;
    c.adjusted_minor = 1;
    assert_int_equal(fee(rule, &c), 1); /* a half is away from nothing */
    c.adjusted_minor = 1000;
    assert_int_equal(fee(rule, &c), 500);
    rule->cap_minor = 500;
    assert_int_equal(fee(rule, &c), 500);
    rule->cap_minor = 499;
    assert_int_equal(fee(rule, &c), 499);
    rule->cap_minor = 0;
    c.adjusted_minor = -1000; /* in the debtor's favour */
    assert_int_equal(fee(rule, &c), 0);
    rule->fee = TL_FEE_TARIFF;
    policy.tariff[0].default_bp = 20000;
    assert_int_equal(fee(rule, &c), 0);
    c.adjusted_minor = 700;
    assert_int_equal(fee(rule, &c), 700); /* twice it, less it */
    rule->fee = TL_FEE_PERCENT;
    rule->rate_bp = 1000000;
    c.adjusted_minor = TL_AMOUNT_MAX;
    assert_int_equal(fee(rule, &c), TL_AMOUNT_MAX); /* no entry may be more */
    c.adjusted_minor = INT64_C(9300000000000);      /* times a million is no int64 */
    assert_int_equal(fee(rule, &c), 0);
    rule->fee = TL_FEE_FLAT;
    rule->basis = TL_FEATURE_NONE;
    rule->amount_minor = 25;
    assert_int_equal(fee(rule, &c), 25);
    rule->basis = TL_FEATURE_PAID_ON; /* an unknown day */
    assert_int_equal(fee(rule, &c), 0);
}

/* Which stages a rule may lead to, said once more. */
static bool may_lead(enum tl_stage from, enum tl_stage to)
{
    if (from == TL_STAGE_RESOLUTION || from == TL_STAGE_PLACED || from >= TL_STAGE_PAID)
        return false;
    if (from == TL_STAGE_CHARGED_OFF)
        return to == TL_STAGE_REACTIVATED || to == TL_STAGE_UNCOLLECTIBLE;
    if (from == TL_STAGE_REACTIVATED)
        return to == TL_STAGE_UNCOLLECTIBLE;
    if (to == TL_STAGE_CURRENT)
        return true;
    return to > from && (to <= TL_STAGE_DEMAND || to == TL_STAGE_INTERNAL);
}

static void every_edge_between_stages(void **state)
{
    static const uint8_t stages[] = {0,  5,  10, 20,  30,  40,  50,  60,  70,
                                     80, 90, 95, 101, 102, 103, 104, 105, 106};
    struct tl_rule *rule = only_rule(TL_ACTION_SET_STAGE);
    struct tl_policy_fault fault;

    (void)state;
    for (uint32_t i = 0; i < sizeof stages; i++) {
        for (uint32_t k = 0; k < sizeof stages; k++) {
            rule->from_stages = tl_stage_bit((enum tl_stage)stages[i]);
            rule->stage = stages[k];
            if (tl_policy_check(&policy, &fault) !=
                may_lead((enum tl_stage)stages[i], (enum tl_stage)stages[k]))
                fail_msg("from %u to %u: %s", stages[i], stages[k], fault.subject);
        }
    }
}

/* ---- terms and rows of law: no engine ---------------------------------------- */

static void law_row(enum tl_law rule, const char *area, int32_t from_on, int64_t number)
{
    struct tl_law_row *row = &policy.law[policy.law_count++];

    *row = (struct tl_law_row){(uint8_t)rule, "", from_on, TL_DATE_NONE, "for the test", {number}};
    strcpy(row->area, area);
}

/* A ledger that takes newer rules up has it on record already. */
static void a_loss_not_taken_is_said_once(void **state)
{
    static struct tl_facets facets;
    const int32_t due_on = 19000;
    struct tl_case c = bare();
    enum tl_law rule = TL_LAW_JU_01;
    int32_t due = 0;

    (void)state;
    tl_policy_init(&policy);
    tl_facets_init(&facets);
    law_row(TL_LAW_US_01, "US", 0, 180);
    c.jurisdiction = tl_bytes_str("US-NY");
    c.lent = true;
    c.principal_minor = 100;
    c.due_on = due_on;
    assert_true(tl_law_next(&policy, &c, &facets, &rule, &due));
    assert_int_equal(due, due_on + 180);
    facets.fixes = tl_law_fixes(14);
    assert_true(tl_law_next(&policy, &c, &facets, &rule, &due));
    assert_int_equal(due, tl_date_month_end(due_on + 180));
    facets.missed[0] = (struct tl_missed){TL_LAW_US_01, due_on + 180};
    facets.f.missed.count = 1;
    assert_false(tl_law_next(&policy, &c, &facets, &rule, &due));
}

static void a_term_ends_within_the_calendar(void **state)
{
    static struct tl_facets facets;
    struct tl_case c = bare();

    (void)state;
    tl_policy_init(&policy);
    tl_facets_init(&facets);
    law_row(TL_LAW_RF_24, "US", 0, 5);
    c.jurisdiction = tl_bytes_str("US-NY");
    assert_int_equal(tl_law_due(TL_LAW_RF_24, &policy, &c, &facets), TL_DATE_NONE);
    facets.f.collector_on = TL_DATE_MAX - 5;
    assert_int_equal(tl_law_due(TL_LAW_RF_24, &policy, &c, &facets), TL_DATE_MAX);
    facets.f.collector_on = TL_DATE_MAX - 4;
    assert_int_equal(tl_law_due(TL_LAW_RF_24, &policy, &c, &facets), TL_DATE_NONE);
    facets.f.collector_on = 100;
    policy.law[0].number[0] = 0; /* no figure, no term */
    assert_int_equal(tl_law_due(TL_LAW_RF_24, &policy, &c, &facets), TL_DATE_NONE);
    assert_int_equal(tl_law_due(TL_LAW_RF_01, &policy, &c, &facets), TL_DATE_NONE);
    c.debt_class = TL_DEBT_COMMERCIAL;
    policy.law[0].number[0] = 5;
    assert_int_equal(tl_law_due(TL_LAW_RF_24, &policy, &c, &facets), TL_DATE_NONE);
}

/* Of rows in force that day the nearest place's, and of one place the latest. */
static void the_row_that_counts(void **state)
{
    struct tl_case c = bare();

    (void)state;
    tl_policy_init(&policy);
    c.jurisdiction = tl_bytes_str("US-NY");
    law_row(TL_LAW_RF_01, "US", 0, 7);
    law_row(TL_LAW_RF_01, "US", 50, 6);
    law_row(TL_LAW_RF_01, "US-NY", 100, 5);
    law_row(TL_LAW_RF_01, "US-NYX", 0, 4);
    assert_int_equal(tl_law_number(&policy, &c, TL_LAW_RF_01, 0, 49), 7);
    assert_int_equal(tl_law_number(&policy, &c, TL_LAW_RF_01, 0, 50), 6);
    assert_int_equal(tl_law_number(&policy, &c, TL_LAW_RF_01, 0, 99), 6);
    assert_int_equal(tl_law_number(&policy, &c, TL_LAW_RF_01, 0, 100), 5);
    c.jurisdiction = tl_bytes_str("US");
    assert_int_equal(tl_law_number(&policy, &c, TL_LAW_RF_01, 0, 100), 6);
    assert_false(tl_law_in_force(&policy, &c, TL_LAW_RF_01, -1));
    c.jurisdiction = tl_bytes_str("USX");
    assert_false(tl_law_in_force(&policy, &c, TL_LAW_RF_01, 100));
    c.jurisdiction = tl_bytes_str("U");
    assert_false(tl_law_in_force(&policy, &c, TL_LAW_RF_01, 100));
}

/* A longer place that comes first still counts. */
static void the_nearest_place_wherever_it_stands(void **state)
{
    struct tl_case c = bare();

    (void)state;
    tl_policy_init(&policy);
    c.jurisdiction = tl_bytes_str("US-NY");
    law_row(TL_LAW_RF_01, "US-NY", 0, 5);
    law_row(TL_LAW_RF_01, "US", 0, 7); /* not in order: nobody publishes that */
    assert_int_equal(tl_law_number(&policy, &c, TL_LAW_RF_01, 0, 1), 5);
}

/* The proof of an answer covers which rules deny, and why. */
static void a_proof_covers_every_rule(void **state)
{
    struct tl_permit_at at = {.height = 7};
    struct tl_id id = rig_id(1);
    struct tl_act act = {.kind = TL_ACT_CONTACT, .on = 100};
    struct tl_judgment judged = {.allowed = false, .count = 2};
    struct tl_hash one;
    struct tl_hash two;

    (void)state;
    judged.broken[0].rule = TL_LAW_RF_01;
    judged.broken[1].rule = TL_LAW_RF_02;
    tl_permit_proof(&one, &at, &id, &act, &judged);
    tl_permit_proof(&two, &at, &id, &act, &judged);
    assert_true(tl_hash_eq(&one, &two));
    judged.broken[1].rule = TL_LAW_RF_06;
    tl_permit_proof(&two, &at, &id, &act, &judged);
    assert_false(tl_hash_eq(&one, &two));
    judged.broken[1] = judged.broken[0];
    judged.count = 1;
    tl_permit_proof(&two, &at, &id, &act, &judged);
    assert_false(tl_hash_eq(&one, &two));
    at.height = 8;
    tl_permit_proof(&one, &at, &id, &act, &judged);
    assert_false(tl_hash_eq(&one, &two));
}

/* ---- the engine --------------------------------------------------------------- */

static void publish(struct rig *rig)
{
    rig_publish(rig, &policy);
}

static void leave_of_whom_and_about_what(void **state)
{
    struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST, .value_date = 10001};
    struct tl_body_act plan = {.act = TL_ACT_CONTACT, .channel = TL_CHANNEL_LETTER};
    struct tl_permit_plan asked = {&entry, &plan, CITY};
    struct tl_judgment judged;
    struct tl_act act;
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 3600);
    entry.case_id = rig_id(1);
    assert_int_equal(tl_contract_permit(rig.contract, rig.state, &asked, &act, &judged), TL_OK);
    assert_true(judged.allowed);
    entry.case_id = rig_id(2);
    assert_int_equal(tl_contract_permit(rig.contract, rig.state, &asked, &act, &judged),
                     TL_ERR_NOT_FOUND);
    assert_false(judged.allowed);
    entry.case_id = rig_id(1);
    asked.member = RIG_MEMBERS - 1;
    assert_int_equal(tl_contract_permit(rig.contract, rig.state, &asked, &act, &judged), TL_OK);
    assert_true(judged.stranger && !judged.allowed); /* it does not hold the case */
    plan.act = TL_ACT_DEBIT;
    assert_int_equal(tl_contract_permit(rig.contract, rig.state, &asked, &act, &judged), TL_OK);
    assert_true(judged.stranger && !judged.allowed);
    asked.member = RIG_MEMBERS;
    assert_int_equal(tl_contract_permit(rig.contract, rig.state, &asked, &act, &judged),
                     TL_ERR_DENIED);
    assert_false(judged.allowed);
    rig_close(&rig);
}

static uint32_t denied(const struct rig *rig)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < rig->decisions; i++)
        count += rig->decision[i].type == TL_DECISION_DENIED;
    return count;
}

static void licences_for_as_many_places_as_there_is_room(void **state)
{
    struct tl_body_licence body = {tl_bytes_str("agency-a"), TL_BYTES_NONE, 10000, TL_DATE_NONE};
    char area[8];
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    for (uint32_t i = 0; i < TL_LICENCES_MAX; i++) {
        (void)snprintf(area, sizeof area, "A-%u", (unsigned)i);
        body.area = tl_bytes_str(area);
        rig_send(&rig, NORTH, TL_ENTRY_LICENCE, 0, 10000, NULL, &body);
    }
    assert_int_equal(denied(&rig), 0);
    rig_send(&rig, NORTH, TL_ENTRY_LICENCE, 0, 10001, NULL, &body); /* in place of its own */
    assert_int_equal(denied(&rig), 0);
    body.area = tl_bytes_str("B");
    rig_send(&rig, NORTH, TL_ENTRY_LICENCE, 0, 10001, NULL, &body);
    assert_int_equal(denied(&rig), 1);
    rig_close(&rig);
}

/* Whatever it counts from begins anew and anew: it rests after a hundred times. */
static void a_timer_without_a_number_rests(void **state)
{
    struct tl_rule *rule = only_rule(TL_ACTION_ACTION_DUE);
    struct rig rig;

    (void)state;
    rule->anchor = TL_FEATURE_SENT_ON;
    rule->times = 0;
    rig_open(&rig, 0, 1);
    publish(&rig);
    rig_agreement(&rig, 1, 10000, 3600);
    for (uint32_t i = 1; i <= TL_RULE_FIRES_MAX + 2; i++) {
        rig_notice(&rig, 1, 10000 + (int32_t)i, TL_NOTICE_SENT);
        rig_day(&rig, 10000 + (int32_t)i);
        assert_int_equal(rig_count(&rig, TL_DECISION_ACTION_DUE, 1),
                         i < TL_RULE_FIRES_MAX ? i : TL_RULE_FIRES_MAX);
    }
    rig_close(&rig);
}

/* ---- what a timer follows from --------------------------------------------------- */

struct follows {
    uint64_t leaf[4];
    uint32_t count;
    uint64_t entry; /* leaf of the last decision or entry is not known here */
};

static void see_due(void *host, const struct tl_decision *d, const union tl_body *body)
{
    struct tl_list inputs = d->inputs;
    struct follows *follows = host;
    struct tl_input input;

    (void)body;
    if (d->type != TL_DECISION_ACTION_DUE)
        return;
    for (follows->count = 0; tl_list_next(&inputs, &tl_input_record, &input);)
        follows->leaf[follows->count++] = input.leaf;
}

static void anchor_is(enum tl_feature anchor, uint64_t (*leaf)(const struct tl_case *c))
{
    struct tl_body_dispute dispute = {.regime = TL_REGIME_APPEAL};
    struct tl_body_offer offer = {.agency = tl_bytes_str("agency-a")};
    struct follows follows = {.count = 0};
    struct tl_rule *rule = only_rule(TL_ACTION_ACTION_DUE);
    struct tl_case c;
    struct rig rig;

    rule->anchor = (uint8_t)anchor;
    rule->days = 5;
    rule->from_stages = TL_STAGES_ALL;
    rule->action_class = TL_CLASS_NONE;
    rule = rig_rule(&policy, "fee", TL_ACTION_ASSESS_FEE);
    rule->anchor = TL_FEATURE_OPENED_ON;
    rule->days = 1;
    rule->amount_minor = 5;
    rule->bucket = TL_BUCKET_FEE;
    rig_open(&rig, 0, 1);
    rig.watch = (struct rig_watch){.decision = see_due, .host = &follows};
    publish(&rig);
    rig_agreement(&rig, 1, 10000, 3600);
    rig_day(&rig, 10001);
    rig_notice(&rig, 1, 10002, TL_NOTICE_SERVED);
    rig_pay(&rig, 1, 10002, "p", 10);
    rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_OFFER, 1, 10002, NULL, &offer);
    rig_send(&rig, NORTH, TL_ENTRY_PLACEMENT_ACCEPT, 1, 10002, NULL, &plain);
    rig_send(&rig, CITY, TL_ENTRY_DISPUTE_OPENED, 1, 10002, NULL, &dispute);
    rig_day(&rig, 10100);
    c = rig_case(&rig, 1);
    assert_int_equal(rig_count(&rig, TL_DECISION_ACTION_DUE, 1), 1);
    assert_int_equal(follows.count, 2); /* what set its day, and the day's end */
    assert_true(follows.leaf[0] == leaf(&c));
    rig_close(&rig);
}

#define LEAF(name)                                                                                 \
    static uint64_t name##_leaf(const struct tl_case *c)                                           \
    {                                                                                              \
        return c->name##_leaf;                                                                     \
    }
LEAF(notified)
LEAF(paid)
LEAF(disputed)
LEAF(penalty)
LEAF(placed)
LEAF(opened)

static void a_timer_names_the_leaf_that_set_its_day(void **state)
{
    (void)state;
    anchor_is(TL_FEATURE_NOTIFIED_ON, notified_leaf);
    anchor_is(TL_FEATURE_PAID_ON, paid_leaf);
    anchor_is(TL_FEATURE_DISPUTED_ON, disputed_leaf);
    anchor_is(TL_FEATURE_PENALTY_ON, penalty_leaf);
    anchor_is(TL_FEATURE_PLACED_ON, placed_leaf);
    anchor_is(TL_FEATURE_DUE_ON, opened_leaf);
}

/* ---- what looks at the balance ----------------------------------------------------- */

static void looks(enum tl_type type, const void *body, bool books)
{
    struct rig rig;

    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 100000);
    rig_terms(&rig, 1, 10000, 3650); /* ten a day of a thousand */
    rig_day(&rig, 10009);
    rig_send(&rig, CITY, type, 1, 10010, NULL, body);
    if (rig_count(&rig, TL_DECISION_INTEREST_ACCRUED, 1) != books)
        fail_msg("%s %s interest", tl_type_find((uint16_t)type)->name,
                 books ? "does not book" : "books");
    assert_int_equal(rig_case(&rig, 1).interest_booked_minor, books ? 1000 : 0);
    rig_close(&rig);
}

static void interest_is_booked_for_whatever_looks_at_it(void **state)
{
    static const union tl_body empty;
    static const uint16_t lookers[] = {
        TL_ENTRY_DISPUTE_RESOLVED, TL_ENTRY_PLAN_ACCEPT,      TL_ENTRY_SETTLEMENT_OFFER,
        TL_ENTRY_PLACEMENT_OFFER,  TL_ENTRY_PLACEMENT_RECALL, TL_ENTRY_SUIT_FILED,
        TL_ENTRY_JUDGMENT,         TL_ENTRY_DISMISSED,        TL_ENTRY_DEBT_SALE,
        TL_ENTRY_DEBT_BUYBACK,     TL_ENTRY_CANCEL_DEBT,      TL_ENTRY_CHARGE_OFF,
    };
    static const uint16_t others[] = {TL_ENTRY_NOTICE,          TL_ENTRY_DISPUTE_OPENED,
                                      TL_ENTRY_CONTACT_INBOUND, TL_ENTRY_SCRA_CHECK,
                                      TL_ENTRY_RECORD,          TL_ENTRY_ACCOUNT_CLOSED};

    (void)state;
    for (uint32_t i = 0; i < sizeof lookers / sizeof lookers[0]; i++)
        looks((enum tl_type)lookers[i], &empty, true);
    for (uint32_t i = 0; i < sizeof others / sizeof others[0]; i++)
        looks((enum tl_type)others[i], &empty, false);
}

/* ---- placement ------------------------------------------------------------------------ */

static void tiers_are_counted_as_far_as_they_go(void **state)
{
    struct tl_body_offer offer = {.agency = tl_bytes_str("agency-b")};
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 3600);
    for (uint32_t i = 1; i <= 260; i++) {
        rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_OFFER, 1, 10000, NULL, &offer);
        assert_int_equal(rig_case(&rig, 1).tier, i < UINT8_MAX ? i : UINT8_MAX);
        rig_send(&rig, CITY, TL_ENTRY_PLACEMENT_RECALL, 1, 10000, NULL, &plain);
    }
    rig_close(&rig);
}

/* One share in two hundred goes to an agency of weight one beside one of 199; and
 * all to the only one. */
static void weights_share_the_cases(void **state)
{
    uint32_t placed[2] = {0, 0};
    struct tl_rule *rule = only_rule(TL_ACTION_OFFER_PLACEMENT);
    struct rig rig;

    (void)state;
    rule->days = 1;
    policy.agency_count = 2;
    policy.agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 1};
    policy.agency[1] = (struct tl_policy_agency){.id = "agency-b", .weight = 3};
    rig_open(&rig, 0, 1);
    publish(&rig);
    for (uint32_t i = 1; i <= 200; i++)
        rig_agreement(&rig, i, 10000, 1000);
    rig_day(&rig, 10061);
    for (uint32_t i = 1; i <= 200; i++) {
        assert_int_equal(rig_case(&rig, i).placement, TL_PLACEMENT_OFFERED);
        placed[rig_case(&rig, i).agency == SOUTH]++;
    }
    assert_in_range(placed[0], 30, 70); /* a quarter */
    assert_int_equal(placed[0] + placed[1], 200);
    rig_close(&rig);
}

static void stand(struct rig *rig, int32_t date, bool accepts, int32_t from_on)
{
    struct tl_body_standing body = {.accepts = accepts, .from_on = from_on};

    rig_send(rig, SOUTH, TL_ENTRY_PLACEMENT_STANDING, 0, date, NULL, &body);
}

static bool offered(struct rig *rig, uint32_t no, int32_t date)
{
    struct tl_body_offer offer = {.agency = tl_bytes_str("agency-b")};

    rig_send(rig, CITY, TL_ENTRY_PLACEMENT_OFFER, no, date, NULL, &offer);
    return rig_case(rig, no).placement == TL_PLACEMENT_PLACED;
}

static bool taken(struct rig *rig, uint32_t no, int32_t date)
{
    rig_agreement(rig, no, date, 3600);
    return offered(rig, no, date);
}

/* From the day it names, but not before tomorrow's; to the day it is withdrawn on. */
static void an_acceptance_stands_from_day_to_day(void **state)
{
    struct rig rig;

    (void)state;
    only_rule(TL_ACTION_ACTION_DUE);
    rig_open(&rig, 0, 1);
    publish(&rig);
    rig_day(&rig, 10009);
    rig_agreement(&rig, 6, 10010, 3600);
    assert_false(taken(&rig, 1, 10010));
    stand(&rig, 10010, true, 10012);
    stand(&rig, 10010, true, 10012);
    assert_int_equal(denied(&rig), 1); /* it stands already */
    rig_day(&rig, 10010);
    assert_false(taken(&rig, 2, 10011));
    rig_day(&rig, 10011);
    assert_true(taken(&rig, 3, 10012));
    rig_agreement(&rig, 5, 10012, 3600);
    rig_day(&rig, 10012);
    stand(&rig, 10013, false, TL_DATE_NONE);
    assert_int_equal(denied(&rig), 1);
    assert_false(taken(&rig, 4, 10013));
    assert_true(offered(&rig, 5, 10012)); /* dated on its last day */
    stand(&rig, 10013, true, 9000);       /* binds from today, not from 9000 */
    assert_false(offered(&rig, 6, 9500));
    assert_true(taken(&rig, 7, 10013));
    rig_close(&rig);
}

/* Thirty-two spells of accepting are remembered, and no more begun. */
static void spells_of_accepting_are_bounded(void **state)
{
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    for (int32_t i = 0; i < 32; i++) {
        rig_day(&rig, 10000 + i);
        stand(&rig, 10001 + i, true, TL_DATE_NONE);
        stand(&rig, 10001 + i, false, TL_DATE_NONE);
    }
    assert_int_equal(denied(&rig), 0);
    stand(&rig, 10032, true, TL_DATE_NONE);
    assert_int_equal(denied(&rig), 1);
    rig_close(&rig);
}

/* ---- totals ------------------------------------------------------------------------------ */

#define CASE_AMOUNT_MAX INT64_C(100000000000000000)

static bool takes_a_charge(int64_t charged, int64_t adjusted, int64_t paid)
{
    static uint8_t bytes[TL_CASE_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_body_charge body = {.bucket = TL_BUCKET_COST, .amount_minor = 1};
    struct tl_state_key key;
    struct tl_case c;
    struct rig rig;
    bool took;

    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 3600);
    c = rig_case(&rig, 1);
    c.principal_charged_minor = charged;
    c.adjusted_minor = adjusted;
    c.principal_paid_minor = c.paid_minor = paid;
    c.principal_minor = charged + adjusted - paid;
    assert_true(c.principal_minor >= 0);
    key = tl_key_case(&c.id);
    tl_record_write(&tl_case_record, &c, &out);
    assert_int_equal(tl_overlay_put(rig.state, tl_state_key_bytes(&key), tl_buf_bytes(&out)),
                     TL_OK);
    rig_send(&rig, CITY, TL_ENTRY_CHARGE, 1, 10001, NULL, &body);
    took = rig_case(&rig, 1).cost_minor == 1;
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), !took);
    rig_close(&rig);
    return took;
}

static void totals_of_a_case_have_a_bound(void **state)
{
    const int64_t max = CASE_AMOUNT_MAX;

    (void)state;
    assert_true(takes_a_charge(max, 0, 5));
    assert_false(takes_a_charge(max + 1, 0, 5));
    assert_true(takes_a_charge(max, 5, max));
    assert_false(takes_a_charge(max, 5, max + 1));
    assert_true(takes_a_charge(5, max, 5));
    assert_false(takes_a_charge(5, max + 1, 5));
    assert_true(takes_a_charge(max, -max + 100, 5));
    assert_true(takes_a_charge(max, -max, 0));
}

/* ---- late facts ------------------------------------------------------------------------------ */

/* Of today is not late; rules that fired on the fact's own day did not know it. */
static void a_fact_of_the_day_a_rule_fired(void **state)
{
    const struct rig_decision *restated;
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 3600); /* overdue from 10061 */
    rig_day(&rig, 10070);
    rig_pay(&rig, 1, 10071, "today", 100);
    assert_int_equal(rig_count(&rig, TL_DECISION_RESTATEMENT, 1), 0);
    rig_pay(&rig, 1, 10070, "yesterday", 100);
    restated = rig_find(&rig, TL_DECISION_RESTATEMENT, 1);
    assert_non_null(restated);
    assert_int_equal(restated->unaware, 0);
    rig_pay(&rig, 1, 10061, "that day", 100);
    assert_int_equal(rig_find(&rig, TL_DECISION_RESTATEMENT, 1)->unaware, 1);
    rig_pay(&rig, 1, 10062, "after", 100);
    assert_int_equal(rig_find(&rig, TL_DECISION_RESTATEMENT, 1)->unaware, 0);
    rig_close(&rig);
}

static uint32_t named; /* rules a restatement names */

static void see_restated(void *host, const struct tl_decision *d, const union tl_body *body)
{
    (void)host;
    if (d->type == TL_DECISION_RESTATEMENT)
        named = body->restatement.unaware.count;
}

/* As many rules are named as there is room for; all are counted. */
static void more_rules_than_a_restatement_names(void **state)
{
    struct tl_rule *rule;
    struct rig rig;

    (void)state;
    tl_policy_init(&policy);
    strcpy(policy.name, "fines");
    strcpy(policy.title, "many");
    for (uint32_t i = 0; i < TL_UNAWARE_MAX + 2; i++) {
        char id[16];

        (void)snprintf(id, sizeof id, "rule-%u", (unsigned)i);
        rule = rig_rule(&policy, id, TL_ACTION_ACTION_DUE);
        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = i == 0 ? -5 : 1;
    }
    rig_open(&rig, 0, 1);
    rig.watch = (struct rig_watch){.decision = see_restated};
    publish(&rig);
    rig_agreement(&rig, 1, 10000, 3600);
    rig_day(&rig, 10100);
    rig_pay(&rig, 1, 10060, "late", 100);
    assert_int_equal(rig_find(&rig, TL_DECISION_RESTATEMENT, 1)->unaware, TL_UNAWARE_MAX + 1);
    assert_int_equal(named, TL_UNAWARE_MAX);
    rig_pay(&rig, 1, 10050, "later", 100);
    assert_int_equal(rig_find(&rig, TL_DECISION_RESTATEMENT, 1)->unaware, TL_UNAWARE_MAX + 2);
    assert_int_equal(named, TL_UNAWARE_MAX);
    rig_close(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(flags_of_a_case),
        cmocka_unit_test(days_of_a_case),
        cmocka_unit_test(the_share_that_was_paid),
        cmocka_unit_test(a_timer_has_a_day_of_the_calendar),
        cmocka_unit_test(a_timer_is_due_by_its_own_use),
        cmocka_unit_test(what_a_fee_comes_to),
        cmocka_unit_test(every_edge_between_stages),
        cmocka_unit_test(a_term_ends_within_the_calendar),
        cmocka_unit_test(a_loss_not_taken_is_said_once),
        cmocka_unit_test(the_row_that_counts),
        cmocka_unit_test(the_nearest_place_wherever_it_stands),
        cmocka_unit_test(a_proof_covers_every_rule),
        cmocka_unit_test(leave_of_whom_and_about_what),
        cmocka_unit_test(licences_for_as_many_places_as_there_is_room),
        cmocka_unit_test(a_timer_without_a_number_rests),
        cmocka_unit_test(a_timer_names_the_leaf_that_set_its_day),
        cmocka_unit_test(interest_is_booked_for_whatever_looks_at_it),
        cmocka_unit_test(tiers_are_counted_as_far_as_they_go),
        cmocka_unit_test(weights_share_the_cases),
        cmocka_unit_test(an_acceptance_stands_from_day_to_day),
        cmocka_unit_test(spells_of_accepting_are_bounded),
        cmocka_unit_test(totals_of_a_case_have_a_bound),
        cmocka_unit_test(a_fact_of_the_day_a_rule_fired),
        cmocka_unit_test(more_rules_than_a_restatement_names),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
