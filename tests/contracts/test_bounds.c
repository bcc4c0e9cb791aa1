/* How much one envelope can cause, and facts that come late. */
#include "rig.h"

#include "tl/facets.h"

#include "tl/person.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define BUSY_CASES 80u

/* Five rules that each fire a hundred times: 500 leaves a case. */
static void publish_busy(struct rig *rig, uint16_t times, bool guarded)
{
    struct tl_policy *policy = malloc(sizeof *policy);
    char id[16];

    tl_policy_init(policy);
    strcpy(policy->name, "fines");
    strcpy(policy->title, "busy");
    for (uint32_t i = 0; i < 5; i++) {
        struct tl_rule *rule;

        (void)snprintf(id, sizeof id, "busy%u", i);
        rule = rig_rule(policy, id, TL_ACTION_ACTION_DUE);
        rule->kind = TL_DUE_REVIEW; /* reminders would keep a day for each */
        rule->anchor = TL_FEATURE_DUE_ON;
        rule->every_days = 1;
        rule->times = times;
        if (guarded)
            rig_clause(rule, TL_FEATURE_BALANCE, TL_OP_LT, TL_FEATURE_NONE, 0);
    }
    rig_publish(rig, policy);
    free(policy);
}

static void an_envelope_fits_into_a_block(void **state)
{
    uint32_t deferred = 0;
    uint64_t leaves;
    struct rig rig;
    char name[16];

    (void)state;
    rig_open(&rig, 1, 1); /* a slice is one case: touching does the work */
    publish_busy(&rig, 100, false);
    for (uint32_t i = 0; i < BUSY_CASES; i++)
        rig_agreement(&rig, i, 10000, 1000);
    rig_day(&rig, 10300);
    leaves = rig.leaves;
    rig_bundle(&rig);
    for (uint32_t i = 0; i < BUSY_CASES; i++) {
        (void)snprintf(name, sizeof name, "p%u", i);
        rig_pay(&rig, i, 10300, name, 10);
    }
    rig_seal(&rig, CITY);
    assert_true(rig.leaves - leaves <= TL_BLOCK_LEAVES_MAX);
    for (uint32_t i = 0; i < rig.decisions; i++)
        deferred += rig.decision[i].type == TL_DECISION_DEFERRED;
    assert_true(deferred > 5 && deferred < 30);
    assert_int_equal(rig_case(&rig, BUSY_CASES - 1).paid_minor, 0);
    /* What was deferred is no repeat when it comes again. */
    rig_pay(&rig, BUSY_CASES - 1, 10300, name, 10);
    assert_int_equal(rig_case(&rig, BUSY_CASES - 1).paid_minor, 10);
    assert_int_equal(rig_count(&rig, TL_DECISION_DUPLICATE, BUSY_CASES - 1), 0);
    rig_books(&rig);
    rig_close(&rig);
}

static void pay_many(struct rig *rig, uint32_t first_case, uint32_t cases, uint32_t each)
{
    char name[16];

    rig_bundle(rig);
    for (uint32_t i = 0; i < cases * each; i++) {
        (void)snprintf(name, sizeof name, "p%05u", (unsigned)i);
        rig_pay(rig, first_case + i % cases, 10000, name, 1);
    }
    rig_seal(rig, CITY);
}

/* Each entry writes its case and its timeline anew, and older rules kept every copy. */
static void many_entries_on_one_case_take_little_room(void **state)
{
    size_t used[2];

    (void)state;
    for (uint32_t i = 0; i < 2; i++) {
        struct rig rig;

        rig_open(&rig, 0, 1);
        rig_rules(&rig, 17 + i);
        rig_fines(&rig, false);
        rig_agreement(&rig, 1, 10000, 100000);
        used[i] = rig.arena.used;
        pay_many(&rig, 1, 1, 1000);
        used[i] = rig.arena.used - used[i];
        assert_int_equal(rig_case(&rig, 1).paid_minor, 1000);
        rig_close(&rig);
    }
    assert_true(used[0] > (5u << 20) && used[1] < (1u << 20));
}

/* A case is large once it has had many entries.  These get their references directly. */
static void entries_on_many_large_cases_are_deferred(void **state)
{
    enum { CASES = 500 };
    static uint8_t refs[TL_CASE_ENTRIES_MAX * TL_CASE_REF_BYTES];
    static uint8_t bytes[TL_CASE_BYTES_MAX];
    uint32_t deferred = 0;
    struct rig rig;
    size_t used;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    for (uint32_t no = 1; no <= CASES; no++) {
        struct tl_buf out = tl_buf(bytes, sizeof bytes);
        struct tl_state_key key;
        struct tl_case c;

        rig_agreement(&rig, no, 10000, 100000);
        c = rig_case(&rig, no);
        c.refs = tl_bytes(refs, sizeof refs);
        key = tl_key_case(&c.id);
        tl_record_write(&tl_case_record, &c, &out);
        assert_int_equal(tl_overlay_put(rig.state, tl_state_key_bytes(&key), tl_buf_bytes(&out)),
                         TL_OK);
    }
    used = rig.arena.used;
    pay_many(&rig, 1, CASES, 1);
    for (uint32_t i = 0; i < rig.decisions; i++)
        deferred += rig.decision[i].type == TL_DECISION_DEFERRED;
    assert_true(deferred > 0 && deferred < CASES / 2 &&
                rig.arena.used - used < TL_BLOCK_FILL_BYTES);
    assert_int_equal(rig_case(&rig, CASES - deferred).paid_minor, 1);
    assert_int_equal(rig_case(&rig, CASES - deferred + 1u).paid_minor, 0);
    rig_close(&rig);
}

/* Each report writes a trail anew for every bureau. */
static void many_reports_of_one_debt_are_deferred(void **state)
{
    const struct tl_body_furnished report = {.cycle = 199705, .account_status = 71};
    struct rig rig;
    size_t used;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 100000);
    used = rig.arena.used;
    rig_bundle(&rig);
    for (uint32_t i = 0; i < 2500; i++)
        rig_send(&rig, CITY, TL_ENTRY_FURNISHED, 1, 10000, NULL, &report);
    rig_seal(&rig, CITY);
    assert_int_equal(rig.last, TL_OK);
    assert_true(rig.arena.used - used < TL_BLOCK_FILL_BYTES);
    assert_int_equal(rig.decision[rig.decisions - 1u].type, TL_DECISION_DEFERRED);
    rig_close(&rig);
}

static void a_policy_cannot_fire_without_end(void **state)
{
    struct rig rig;
    uint32_t denied = 0;

    (void)state;
    rig_open(&rig, 0, 1);
    publish_busy(&rig, 0, false);
    for (uint32_t i = 0; i < rig.decisions; i++)
        denied += rig.decision[i].type == TL_DECISION_DENIED;
    assert_int_equal(denied, 1);
    rig_close(&rig);
}

/* Nobody looks every day for ever: a thousand reviews, then the timer rests. */
static void reviews_come_to_an_end(void **state)
{
    struct tl_rule_use use;
    struct tl_case c;
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    publish_busy(&rig, 100, true);
    rig_agreement(&rig, 1, -20000, 1000); /* in 1915 */
    rig_day(&rig, 10300);
    c = rig_case(&rig, 1);
    assert_true(tl_list_next(&c.rules, &tl_rule_use_record, &use));
    assert_int_equal(use.reviews, TL_RULE_REVIEWS_MAX);
    assert_int_equal(use.fires, 0);
    assert_int_equal(c.next_due, TL_DATE_NONE);
    rig_close(&rig);
}

static void open_fine(struct rig *rig)
{
    rig_open(rig, 0, 1);
    rig_fines(rig, true);
    rig_agreement(rig, 1, 10000, 3600); /* due on 10060 */
    rig_notice(rig, 1, 10010, TL_NOTICE_SERVED);
}

/* A payment of day 10050 arrives when the penalty of day 10070 is assessed. */
static void a_late_fact_is_restated(void **state)
{
    const struct rig_decision *restated;
    struct rig rig;

    (void)state;
    open_fine(&rig);
    rig_day(&rig, 10080);
    assert_int_equal(rig_count(&rig, TL_DECISION_FEE_ASSESSED, 1), 1);
    rig_pay(&rig, 1, 10081, "today", 100);
    assert_int_equal(rig_count(&rig, TL_DECISION_RESTATEMENT, 1), 0);
    rig_pay(&rig, 1, 10050, "late", 100);
    restated = rig_find(&rig, TL_DECISION_RESTATEMENT, 1);
    assert_non_null(restated);
    assert_int_equal(restated->changes, 1); /* the balance */
    assert_int_equal(restated->unaware, 2); /* overdue, penalty */
    assert_int_equal(restated->date, 10081);
    rig_pay(&rig, 1, 10065, "all", 10000);
    restated = rig_find(&rig, TL_DECISION_RESTATEMENT, 1);
    assert_int_equal(restated->changes, 4); /* balance, days past due, stage, unapplied */
    assert_int_equal(restated->unaware, 0);
    /* It was paid before the penalty, which is taken back. */
    assert_int_equal(rig_find(&rig, TL_DECISION_FEE_ASSESSED, 1)->amount_minor, -3800);
    assert_int_equal(rig_case(&rig, 1).fees, 0);
    rig_books(&rig);
    rig_close(&rig);
}

/* A fact that comes late may set a timer in the past: it runs at once. */
static void a_late_fact_leaves_nothing_due(void **state)
{
    struct rig rig;

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 3600);
    rig_day(&rig, 10200);
    assert_int_equal(rig_count(&rig, TL_DECISION_FEE_ASSESSED, 1), 0);
    rig_notice(&rig, 1, 10010, TL_NOTICE_SERVED);
    assert_int_equal(rig_find(&rig, TL_DECISION_FEE_ASSESSED, 1)->date, 10070);
    assert_int_equal(rig_case(&rig, 1).next_due, 10280);
    rig_day(&rig, 10280);
    assert_int_equal(rig_case(&rig, 1).placed_on, 10280);
    rig_close(&rig);
}

/* ---- the largest case ------------------------------------------------------ */

/* The most bytes a record can take, by its table. */
static size_t most(const struct tl_record *record)
{
    static const uint8_t scalar[] = {
        [TL_FIELD_U8] = 2,    [TL_FIELD_ENUM] = 2, [TL_FIELD_BOOL] = 1, [TL_FIELD_U16] = 3,
        [TL_FIELD_U32] = 5,   [TL_FIELD_I32] = 5,  [TL_FIELD_U64] = 9,  [TL_FIELD_I64] = 9,
        [TL_FIELD_HASH] = 34, [TL_FIELD_ID] = 18};
    size_t bytes = 3;

    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];

        if (field->kind == TL_FIELD_LIST)
            bytes += 3 + (size_t)field->max * most(field->aux);
        else if (field->kind == TL_FIELD_STR || field->kind == TL_FIELD_BIN)
            bytes += 3 + (size_t)field->max;
        else
            bytes += scalar[field->kind];
    }
    return bytes;
}

/* What a case's record can hold, and the lists it is packed from, have room. */
static void the_fullest_case_has_room(void **state)
{
    size_t of_debtor =
        TL_CALLS_MAX * most(&tl_phoned_record) + TL_CONSENTS * most(&tl_consent_end_record) +
        TL_DEALINGS_MAX * most(&tl_dealing_record) + TL_TIES_MAX * most(&tl_tie_record) +
        TL_CONTACTS_MAX * most(&tl_contacted_record) + TL_WAITING_MAX * most(&tl_waiting_record);

    (void)state;
    print_message("a case has at most %zu bytes\n", most(&tl_case_record));
    assert_true(most(&tl_case_record) <= TL_CASE_BYTES_MAX);
    assert_true(most(&tl_facet_record) + TL_DEBTORS_MAX * of_debtor <= TL_FACETS_BYTES_MAX);
    assert_true(most(&tl_person_report_record) <= TL_REPORT_BYTES_MAX);
}

/* Four debtors, each with every call that is kept, all of the farthest days: nobody can
 * fill a case until it no longer fits. */
static void a_case_is_filled(void **state)
{
    struct tl_body_joint joint = {TL_BYTES_NONE, 2};
    struct rig rig;
    char name[16];

    (void)state;
    rig_open(&rig, 0, 1);
    rig_fines(&rig, false);
    rig_agreement(&rig, 1, 10000, 3600);
    for (uint32_t i = 1; i < TL_DEBTORS_MAX; i++)
        rig_send(&rig, CITY, TL_ENTRY_JOINT_DEBTOR, 1, 10000, NULL, &joint);
    for (uint32_t i = 0; i < TL_DEBTORS_MAX * (TL_CALLS_MAX + 1); i++) {
        struct tl_body_contact call = {.outcome = TL_CONTACT_CONVERSATION,
                                       .debtor = (uint8_t)(i % TL_DEBTORS_MAX)};
        struct tl_body_act leave = {.act = (uint8_t)(i % TL_ACTS),
                                    .debtor = (uint8_t)(i % TL_DEBTORS_MAX)};

        (void)snprintf(name, sizeof name, "c%u", i);
        rig_send(&rig, CITY, TL_ENTRY_CONTACT_INBOUND, 1, TL_DATE_MAX, name, &call);
        rig_send(&rig, CITY, TL_ENTRY_PERMIT_REQUEST, 1, TL_DATE_MAX, name, &leave);
    }
    assert_int_equal(rig_case(&rig, 1).inbound, TL_DEBTORS_MAX * (TL_CALLS_MAX + 1));
    rig_close(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_envelope_fits_into_a_block),
        cmocka_unit_test(many_entries_on_one_case_take_little_room),
        cmocka_unit_test(entries_on_many_large_cases_are_deferred),
        cmocka_unit_test(many_reports_of_one_debt_are_deferred),
        cmocka_unit_test(a_policy_cannot_fire_without_end),
        cmocka_unit_test(reviews_come_to_an_end),
        cmocka_unit_test(a_late_fact_is_restated),
        cmocka_unit_test(a_late_fact_leaves_nothing_due),
        cmocka_unit_test(the_fullest_case_has_room),
        cmocka_unit_test(a_case_is_filled),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
