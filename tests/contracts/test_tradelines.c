/* What a furnisher keeps after custody, and for how long; how products are recognized. */
#include "rig.h"

#include "tl/metro2.h"
#include "tl/product.h"
#include "tl/vault.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { DAY = 10002, OWED = 5000 };

static void send(struct rig *rig, uint32_t member, enum tl_type type, const void *body)
{
    rig_send(rig, member, type, 1, DAY, NULL, body);
}

static void place(struct rig *rig, uint32_t agency, const char *name)
{
    send(rig, CITY, TL_ENTRY_PLACEMENT_OFFER,
         &(struct tl_body_offer){.agency = tl_bytes_str(name)});
    send(rig, agency, TL_ENTRY_PLACEMENT_ACCEPT, &(struct tl_body_answer){TL_BYTES_NONE});
}

static void recall(struct rig *rig)
{
    send(rig, CITY, TL_ENTRY_PLACEMENT_RECALL, &(struct tl_body_answer){TL_BYTES_NONE});
}

static void furnish(struct rig *rig, uint8_t status)
{
    const struct tl_body_furnished told = {
        .cycle = 199705, .account_status = status, .balance_minor = status == 93 ? OWED : 0};

    send(rig, NORTH, TL_ENTRY_FURNISHED, &told);
}

static void pay(struct rig *rig)
{
    send(rig, NORTH, TL_ENTRY_PAYMENT,
         &(struct tl_body_payment){.payment = tl_bytes_str("p"), .amount_minor = OWED});
}

/* NORTH holds the debt and has reported it as a collection. */
static void open_furnished(struct rig *rig)
{
    struct tl_policy *policy = malloc(sizeof *policy);

    rig_open(rig, 0, 1);
    tl_policy_init(policy);
    memcpy(policy->name, "fines", sizeof "fines");
    memcpy(policy->title, "plain", sizeof "plain");
    rig_rule(policy, "erase", TL_ACTION_PERMIT_ERASURE)->trigger = TL_TRIGGER_ASKED;
    rig_publish(rig, policy);
    free(policy);
    rig_agreement(rig, 1, 10000, OWED);
    send(rig, CITY, TL_ENTRY_VAULT_PUT, &(struct tl_body_vault){1, {{1, 7}}});
    place(rig, NORTH, "agency-a");
    furnish(rig, 93);
}

enum has { NOTHING, THE_PERSON, PERSON_AND_CASE, CUSTODY };

static enum has north_has(struct rig *rig)
{
    const struct tl_id id = rig_id(1);
    struct tl_vault vault;
    struct tl_case c;
    bool party;

    assert_int_equal(tl_case_load(&c, rig->state, &id), TL_OK);
    party = (tl_case_parties(&c, 0) >> NORTH & 1u) != 0;
    assert_int_equal(tl_vault_load(&vault, rig->state, &id), TL_OK);
    assert_int_equal(vault.furnishers & ~vault.entitled, 0);
    if ((vault.entitled >> NORTH & 1u) == 0) {
        assert_false(party);
        return NOTHING;
    }
    if ((tl_vault_custodians(&vault) >> NORTH & 1u) != 0)
        return CUSTODY;
    return party ? PERSON_AND_CASE : THE_PERSON;
}

static void payment_leaves_access_until_it_is_reported(void **state)
{
    struct rig rig;
    size_t violations;

    (void)state;
    open_furnished(&rig);
    assert_int_equal(north_has(&rig), CUSTODY);
    violations = rig_count(&rig, TL_DECISION_VIOLATION, 1);
    pay(&rig);
    assert_int_equal(north_has(&rig), PERSON_AND_CASE);
    furnish(&rig, 62);
    assert_int_equal(north_has(&rig), NOTHING);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), violations);
    rig_close(&rig);
}

static void a_recall_leaves_the_person_until_the_deletion(void **state)
{
    struct rig rig;
    size_t denials;

    (void)state;
    open_furnished(&rig);
    recall(&rig);
    assert_int_equal(north_has(&rig), THE_PERSON);
    place(&rig, SOUTH, "agency-b");
    assert_int_equal(north_has(&rig), THE_PERSON);
    denials = rig_count(&rig, TL_DECISION_DENIED, 1);
    furnish(&rig, 93); /* it may only delete */
    assert_true(rig_count(&rig, TL_DECISION_DENIED, 1) > denials);
    send(&rig, NORTH, TL_ENTRY_FURNISH_DELETE, &(struct tl_body_furnish_delete){0});
    assert_int_equal(north_has(&rig), NOTHING);
    rig_close(&rig);
}

static void a_new_placement_restores_custody(void **state)
{
    struct rig rig;

    (void)state;
    open_furnished(&rig);
    recall(&rig);
    place(&rig, NORTH, "agency-a");
    assert_int_equal(north_has(&rig), CUSTODY);
    send(&rig, NORTH, TL_ENTRY_FURNISH_DELETE, &(struct tl_body_furnish_delete){0});
    recall(&rig);
    assert_int_equal(north_has(&rig), NOTHING);
    rig_close(&rig);
}

static void a_dispute_reopens_a_paid_tradeline(void **state)
{
    const struct tl_bytes control = tl_bytes_str("c");
    struct rig rig;
    size_t violations;

    (void)state;
    open_furnished(&rig);
    pay(&rig);
    furnish(&rig, 62);
    violations = rig_count(&rig, TL_DECISION_VIOLATION, 1);
    send(&rig, BUREAU, TL_ENTRY_ACDV_REQUEST, &(struct tl_body_acdv){.control = control});
    assert_int_equal(north_has(&rig), PERSON_AND_CASE);
    send(&rig, NORTH, TL_ENTRY_ACDV_RESPONSE, &(struct tl_body_acdv_answer){.control = control});
    assert_int_equal(north_has(&rig), PERSON_AND_CASE);
    furnish(&rig, 62);
    assert_int_equal(north_has(&rig), NOTHING);
    assert_int_equal(rig_count(&rig, TL_DECISION_VIOLATION, 1), violations);
    rig_close(&rig);
}

static void a_returned_payment_reopens_a_paid_tradeline(void **state)
{
    struct rig rig;

    (void)state;
    open_furnished(&rig);
    pay(&rig);
    furnish(&rig, 62);
    send(&rig, CITY, TL_ENTRY_PAYMENT_REVERSAL,
         &(struct tl_body_reversal){.payment = tl_bytes_str("p")});
    assert_true(north_has(&rig) >= PERSON_AND_CASE);
    rig_close(&rig);
}

static void check_indicators(struct rig *rig, char first, char second)
{
    const struct tl_id id = rig_id(1);
    struct tl_metro2_debtors debtors;
    struct tl_case c;

    assert_int_equal(tl_case_load(&c, rig->state, &id), TL_OK);
    tl_metro2_debtors(&debtors, &c, NULL, true);
    assert_int_equal(debtors.indicator[0], first);
    assert_int_equal(debtors.indicator[1], second);
}

static void only_the_debtor_who_filed_is_bankrupt(void **state)
{
    struct rig rig;

    (void)state;
    open_furnished(&rig);
    send(&rig, CITY, TL_ENTRY_JOINT_DEBTOR, &(struct tl_body_joint){.ecoa = 2});
    send(&rig, CITY, TL_ENTRY_BANKRUPTCY_FILED,
         &(struct tl_body_bankruptcy){.chapter = 13, .debtor = 1});
    check_indicators(&rig, 0, 'D'); /* the stay protects both */
    send(&rig, CITY, TL_ENTRY_BANKRUPTCY_DISCHARGED,
         &(struct tl_body_discharge){.in_scope = true, .debtor = 1});
    check_indicators(&rig, 0, 'H');
    send(&rig, CITY, TL_ENTRY_BANKRUPTCY_FILED, &(struct tl_body_bankruptcy){.chapter = 7});
    check_indicators(&rig, 'A', TL_METRO2_UNCLEAR); /* without the previous file */
    rig_close(&rig);
}

static void medical_debt_is_known_in_any_spelling(void **state)
{
    static const char *const medical[] = {
        "medical",     "Medical",   " MEDICAL DEBT", "medicaldebt", "debt-medical",
        "Médical",     "Med",       "MED.",          "med2024",     "Health Care",
        "healthcare",  "HOSPITAL",  "StJoHospital",  "Dental",      "Rx",
        "urgent_care", "Paramedic", "PatientAR",     "Ambulance",   "Nursing-Home",
        "co-pay"};
    static const char *const other[] = {"",          "telecom",    "credit-card", "hospitality",
                                        "Media",     "incidental", "health club", "non-medical",
                                        "immediate", "systems",    "\xc3"};

    (void)state;
    for (size_t i = 0; i < sizeof medical / sizeof medical[0]; i++) {
        if (!tl_product_is(tl_bytes_str(medical[i]), "medical"))
            fail_msg("'%s' is medical", medical[i]);
    }
    for (size_t i = 0; i < sizeof other / sizeof other[0]; i++) {
        if (tl_product_is_medical(tl_bytes_str(other[i])))
            fail_msg("'%s' is not medical", other[i]);
    }
    assert_true(tl_product_is(tl_bytes_str("Credit Card"), "credit-card"));
    assert_true(tl_product_is(tl_bytes_str("CREDITCARD"), "credit-card"));
    assert_false(tl_product_is(tl_bytes_str("credit"), "credit-card"));
    assert_false(tl_product_is(tl_bytes_str(""), "-"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(payment_leaves_access_until_it_is_reported),
        cmocka_unit_test(a_recall_leaves_the_person_until_the_deletion),
        cmocka_unit_test(a_new_placement_restores_custody),
        cmocka_unit_test(a_dispute_reopens_a_paid_tradeline),
        cmocka_unit_test(a_returned_payment_reopens_a_paid_tradeline),
        cmocka_unit_test(only_the_debtor_who_filed_is_bankrupt),
        cmocka_unit_test(medical_debt_is_known_in_any_spelling),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
