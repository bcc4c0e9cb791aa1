/* The key of the debtor's page, and what a member may do after a debtor's report.  Debt 1 is the
 * city's own; debt 2 is with agency-a. */
#include "people.h"

#include "tl/listing.h"
#include "tl/portal_key.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

enum {
    OWN = 1,
    PLACED = 2,
    NOON = 720,
    NIGHT = 23 * 60,
    WRITTEN = TL_MARK_OPT_OUT | TL_MARK_DISCLOSED
};

static struct people p;
static struct tl_pubkey portal[RIG_MEMBERS];
static uint64_t portal_sequence[RIG_MEMBERS];

static void portal_keys_add(void)
{
    static uint8_t memory[4096];
    struct tl_buf members = tl_buf(memory, sizeof memory);
    struct tl_list before = p.rig.genesis.members;
    struct tl_member member;

    p.rig.genesis.members = (struct tl_list){.count = 0};
    for (uint8_t i = 0; tl_list_next(&before, &tl_member_record, &member); i++) {
        const uint8_t seed[TL_SEED_BYTES] = {i, 1};
        uint8_t scratch[256];
        struct tl_buf keys = tl_buf(scratch, sizeof scratch);
        struct tl_member_key key;
        struct tl_seckey secret;

        assert_true(tl_list_next(&member.keys, &tl_member_key_record, &key));
        member.keys = (struct tl_list){.count = 0};
        tl_list_add(&member.keys, &keys, &tl_member_key_record, &key);
        tl_keypair(&portal[i], &secret, seed);
        key = (struct tl_member_key){
            .name = tl_bytes_str("portal"), .key = portal[i], .rights = TL_RIGHTS_PORTAL};
        tl_list_add(&member.keys, &keys, &tl_member_key_record, &key);
        tl_list_add(&p.rig.genesis.members, &members, &tl_member_record, &member);
        portal_sequence[i] = 0;
    }
    rig_rules(&p.rig, TL_RULES_NEWEST);
}

/* The member signs with its other key from now on. */
static void keys_swap(uint32_t member)
{
    const struct tl_pubkey key = p.rig.pub[member];
    const uint64_t sequence = p.rig.sequence[member];

    p.rig.pub[member] = portal[member];
    p.rig.sequence[member] = portal_sequence[member];
    portal[member] = key;
    portal_sequence[member] = sequence;
}

static void debtor_does(uint32_t case_no, enum tl_type type, const void *body)
{
    const uint32_t holder = rig_case(&p.rig, case_no).holder;

    keys_swap(holder);
    people_send(&p, holder, type, case_no, body);
    keys_swap(holder);
}

static int begin(void **state)
{
    (void)state;
    shipped_load(&p.policy, "us-consumer-third-party");
    people_open(&p, 1);
    portal_keys_add();
    people_debt(&p, CITY, OWN, 1, SHIPPED_START - 500);
    people_debt(&p, CITY, PLACED, 2, SHIPPED_START - 500);
    people_send(&p, CITY, TL_ENTRY_PLACEMENT_OFFER, PLACED,
                &(struct tl_body_offer){.agency = tl_bytes_str("agency-a")});
    people_morning(&p, p.today + 1);
    assert_int_equal(rig_case(&p.rig, PLACED).holder, NORTH);
    return 0;
}

static int end(void **state)
{
    (void)state;
    rig_books(&p.rig);
    rig_close(&p.rig);
    return 0;
}

static bool held(uint32_t case_no, enum tl_hold hold)
{
    return (rig_case(&p.rig, case_no).holds >> hold & 1u) != 0;
}

static bool may(uint32_t case_no, int32_t minute, enum tl_channel channel, uint32_t marks)
{
    return people_ask(&p, rig_case(&p.rig, case_no).holder, case_no, minute,
                      (struct tl_body_act){.channel = (uint8_t)channel, .marks = WRITTEN | marks})
        .allowed;
}

static void writes(uint32_t case_no, enum tl_channel channel)
{
    debtor_does(
        case_no, TL_ENTRY_CONTACT_INBOUND,
        &(struct tl_body_contact){.channel = (uint8_t)channel, .outcome = TL_CONTACT_DELIVERED});
}

/* ---- the table ---- */

static enum tl_status admitted(enum tl_type type, const void *body)
{
    uint8_t bytes[2][2048];
    struct tl_buf one = tl_buf(bytes[0], sizeof bytes[0]);
    struct tl_buf list = tl_buf(bytes[1], sizeof bytes[1]);
    struct tl_envelope envelope = {.author = portal[CITY]};
    const struct tl_entry entry = {
        .type = (uint16_t)type, .case_id = rig_id(OWN), .value_date = p.today};
    uint32_t position;

    assert_true(tl_entry_encode(&one, &entry, body));
    tl_list_add(&envelope.entries, &list, &tl_entry_bytes_record,
                &(struct tl_entry_bytes){tl_buf_bytes(&one)});
    return tl_contract_admit(p.rig.contract, &envelope, &position);
}

static void the_key_writes_nothing_that_only_staff_may(void **state)
{
    static const char *const never[] = {"AGREEMENT",
                                        "CHARGE",
                                        "ADJUSTMENT",
                                        "LISTED",
                                        "CREDIT_MOVED",
                                        "UNDO",
                                        "CANCEL_DEBT",
                                        "CHARGE_OFF",
                                        "UNCOLLECTIBLE",
                                        "INTEREST_WAIVED",
                                        "HOLD_RELEASE",
                                        "FORBEARANCE_ENDED",
                                        "ATTORNEY_ENDED",
                                        "DISPUTE_RESOLVED",
                                        "VERIFICATION_SENT",
                                        "PLACEMENT_OFFER",
                                        "PLACEMENT_RECALL",
                                        "PLACEMENT_RETURN",
                                        "BANKRUPTCY_FILED",
                                        "BANKRUPTCY_DISCHARGED",
                                        "DECEASED",
                                        "SCRA_ACTIVE",
                                        "IDTHEFT_BLOCK",
                                        "ERASURE_REQUEST",
                                        "DOCUMENT_WITHDRAWN",
                                        "CONTACT_ATTEMPT",
                                        "NOTICE",
                                        "FURNISHED",
                                        "SUIT_FILED",
                                        "DEBT_SALE",
                                        "PERSON_MATCH",
                                        "PLAN_OFFER",
                                        "PLAN_END",
                                        "SETTLEMENT_OFFER"};
    const struct tl_type_info *info;
    static const union tl_body blank;

    (void)state;
    for (size_t i = 0; i < sizeof never / sizeof never[0]; i++) {
        info = tl_type_named(tl_bytes_str(never[i]));
        assert_non_null(info);
        assert_false(tl_portal_may_write(&(struct tl_entry){.type = info->code}, &blank));
    }
    for (size_t i = 0; (info = tl_type_at(i)) != NULL; i++) {
        if (!info->about_case || info->derived)
            assert_false(tl_portal_may_write(&(struct tl_entry){.type = info->code}, &blank));
    }
    assert_int_equal(admitted(TL_ENTRY_CHARGE_OFF, &blank), TL_ERR_DENIED);
    assert_int_equal(admitted(TL_ENTRY_OPT_OUT, &blank), TL_OK);
}

#define EDGE(type, body, good, bad, ...)                                                           \
    assert_int_equal(admitted(TL_ENTRY_##type, &(struct tl_body_##body){__VA_ARGS__ good}),        \
                     TL_OK);                                                                       \
    assert_int_equal(admitted(TL_ENTRY_##type, &(struct tl_body_##body){__VA_ARGS__ bad}),         \
                     TL_ERR_DENIED)

static void the_key_writes_only_a_debtors_values(void **state)
{
    const struct tl_bytes name = tl_bytes_str("pi_1");

    (void)state;
    EDGE(PAYMENT, payment, TL_PAY_CARD, TL_PAY_CASH, .payment = name, .amount_minor = 1, .method =);
    EDGE(PAYMENT, payment, name, TL_BYTES_NONE, .method = TL_PAY_CARD, .amount_minor = 1,
         .payment =);
    EDGE(PAYMENT_SHARE, share, TL_PAY_TRANSFER, TL_PAY_CHECK, .payment = name, .amount_minor = 1,
         .total_minor = 2, .method =);
    EDGE(PAYMENT_REVERSAL, reversal, 0, 1, .payment = name, .fee_minor =);
    EDGE(PREFERENCES, preferences, TL_BYTES_NONE, name, .signed_in =);
    EDGE(PREFERENCES, preferences, TL_BYTES_NONE, name, .residence =);
    EDGE(CONSENT, consent, TL_CONSENT_ESIGN, TL_CONSENT_THIRD_PARTY, .scope =);
    EDGE(ADDRESS, address, TL_ADDRESS_WRONG, TL_ADDRESS_CONFIRMED, .basis =);
    EDGE(DISPUTE_OPENED, dispute, TL_REGIME_FDCPA, TL_REGIME_FCRA_ACDV, .regime =);
    EDGE(HARDSHIP, hardship, p.today + 90, p.today + 91, .until_on =);
    EDGE(HARDSHIP, hardship, p.today, TL_DATE_NONE, .until_on =);
    EDGE(HARDSHIP, hardship, TL_HARDSHIP_OTHER, TL_HARDSHIP_ILLNESS, .until_on = p.today,
         .reason =);
    EDGE(HOLD_SET, hold, TL_HOLD_BANKRUPTCY_STAY, TL_HOLD_DISCHARGED, .hold =);
    EDGE(PROTECTION_ENDED, protection_end, TL_PROTECTION_OPT_OUT, TL_PROTECTION_CEASE,
         .reason = TL_GROUND_WITHDRAWN, .protection =);
    EDGE(RECORD, record, tl_bytes_str("complaint"), tl_bytes_str("demand"), .act =);
    EDGE(DOCUMENT_ATTACHED, document, TL_DOCUMENT_OTHER, TL_DOCUMENT_CONTRACT, .bytes = 1, .kind =);
}

static void a_block_with_another_entry_of_the_key_is_invalid(void **state)
{
    (void)state;
    p.rig.per_block = 2;
    debtor_does(OWN, TL_ENTRY_CANCEL_DEBT, &(struct tl_body_cancel){.reason = TL_CANCEL_FORGIVEN});
    rig_flush(&p.rig);
    assert_int_equal(p.rig.last, TL_ERR_DENIED);
}

/* ---- what depends on the case ---- */

static int64_t owed(uint32_t case_no)
{
    const struct tl_case c = rig_case(&p.rig, case_no);

    return tl_case_balance(&c);
}

static void the_key_takes_back_only_its_own_payments(void **state)
{
    struct tl_body_payment payment = {
        .payment = tl_bytes_str("desk"), .amount_minor = 1000, .method = TL_PAY_CARD};

    (void)state;
    people_send(&p, CITY, TL_ENTRY_PAYMENT, OWN, &payment);
    payment.payment = tl_bytes_str("page");
    debtor_does(OWN, TL_ENTRY_PAYMENT, &payment);
    debtor_does(OWN, TL_ENTRY_PAYMENT_REVERSAL,
                &(struct tl_body_reversal){.payment = tl_bytes_str("desk")});
    assert_int_equal(rig_count(&p.rig, TL_DECISION_DENIED, OWN), 1);
    assert_int_equal(owed(OWN), 88000);
    payment.payment = tl_bytes_str("late"); /* the case is worked out again */
    rig_send(&p.rig, CITY, TL_ENTRY_PAYMENT, OWN, p.today - 1, NULL, &payment);
    debtor_does(OWN, TL_ENTRY_PAYMENT_REVERSAL,
                &(struct tl_body_reversal){.payment = tl_bytes_str("page")});
    assert_int_equal(rig_count(&p.rig, TL_DECISION_DENIED, OWN), 1);
    assert_int_equal(owed(OWN), 88000);
}

static void a_list_that_lags_does_not_undo_the_keys_reversal(void **state)
{
    const struct tl_bytes name = tl_bytes_str("page");
    const struct tl_bytes rest = tl_bytes_str("rest");
    struct tl_listing_plan plan;
    struct tl_case c;

    (void)state;
    debtor_does(
        OWN, TL_ENTRY_PAYMENT,
        &(struct tl_body_payment){.payment = name, .amount_minor = 90000, .method = TL_PAY_CARD});
    people_morning(&p, p.today + 2);
    debtor_does(OWN, TL_ENTRY_PAYMENT_REVERSAL,
                &(struct tl_body_reversal){.payment = name, .reason = TL_REVERSAL_ERROR});
    keys_swap(CITY); /* the rest keeps its day, so the case is worked out again */
    rig_send(
        &p.rig, CITY, TL_ENTRY_PAYMENT, OWN, p.today - 2, NULL,
        &(struct tl_body_payment){.payment = rest, .amount_minor = 70000, .method = TL_PAY_CARD});
    keys_swap(CITY);
    c = rig_case(&p.rig, OWN);
    plan = tl_listing_plan(
        &c, p.today, (struct tl_body_listed){.due_on = TL_DATE_NONE, .complete_on = p.today - 1});
    people_send(&p, CITY, TL_ENTRY_LISTED, OWN, &plan.body);
    assert_int_equal(owed(OWN), 20000);
    debtor_does(OWN, TL_ENTRY_PAYMENT_REVERSAL, &(struct tl_body_reversal){.payment = rest});
    assert_int_equal(owed(OWN), 90000);
}

static void the_key_refunds_only_what_is_over(void **state)
{
    (void)state;
    debtor_does(OWN, TL_ENTRY_PAYMENT,
                &(struct tl_body_payment){
                    .payment = tl_bytes_str("page"), .amount_minor = 90500, .method = TL_PAY_CARD});
    debtor_does(OWN, TL_ENTRY_REFUND_PAID, &(struct tl_body_refund){.amount_minor = 501});
    assert_int_equal(rig_case(&p.rig, OWN).unapplied_minor, 500);
    debtor_does(OWN, TL_ENTRY_REFUND_PAID, &(struct tl_body_refund){.amount_minor = 500});
    assert_int_equal(rig_case(&p.rig, OWN).unapplied_minor, 0);
    assert_int_equal(rig_count(&p.rig, TL_DECISION_VIOLATION, OWN), 0);
}

static void the_key_never_shortens_a_hardship(void **state)
{
    (void)state;
    people_send(&p, CITY, TL_ENTRY_HARDSHIP, OWN,
                &(struct tl_body_hardship){.until_on = p.today + 60});
    debtor_does(OWN, TL_ENTRY_HARDSHIP, &(struct tl_body_hardship){.until_on = p.today});
    assert_int_equal(rig_count(&p.rig, TL_DECISION_DENIED, OWN), 1);
    people_morning(&p, p.today + 60);
    assert_true(held(OWN, TL_HOLD_HARDSHIP));
}

/* ---- after a debtor's report ---- */

static void a_reported_bankruptcy_or_death_protects_until_it_is_released(void **state)
{
    static const uint8_t holds[] = {TL_HOLD_BANKRUPTCY_STAY, TL_HOLD_DECEASED};

    (void)state;
    for (size_t i = 0; i < sizeof holds; i++) {
        const struct tl_body_hold hold = {.hold = holds[i]};
        struct tl_case c;

        assert_true(may(PLACED, NOON, TL_CHANNEL_LETTER, 0));
        debtor_does(PLACED, TL_ENTRY_HOLD_SET, &hold);
        assert_false(may(PLACED, NOON, TL_CHANNEL_LETTER, 0));
        c = rig_case(&p.rig, PLACED);
        assert_int_equal(c.holder, NORTH);
        assert_true(c.bankruptcy_on == TL_DATE_NONE && c.deceased_on == TL_DATE_NONE);
        people_send(&p, NORTH, TL_ENTRY_HOLD_RELEASE, PLACED, &hold);
        assert_true(may(PLACED, NOON, TL_CHANNEL_LETTER, 0));
    }
}

static void answer(uint32_t case_no, enum tl_channel channel, uint32_t marks)
{
    const struct tl_entry head = {.type = TL_ENTRY_CONTACT_ATTEMPT, .case_id = rig_id(case_no)};

    assert_true(may(case_no, NOON, channel, marks));
    people_send_at(&p, rig_case(&p.rig, case_no).holder, head, NOON,
                   &(struct tl_body_contact){.channel = (uint8_t)channel,
                                             .outcome = TL_CONTACT_DELIVERED,
                                             .marks = WRITTEN | marks});
    assert_false(may(case_no, NOON, channel, marks));
    assert_int_equal(rig_count(&p.rig, TL_DECISION_VIOLATION, case_no), 0);
}

static void every_report_leaves_one_acknowledgment_and_one_confirmation(void **state)
{
    static const uint8_t holds[] = {
        TL_HOLD_CEASE, TL_HOLD_BANKRUPTCY_STAY,     TL_HOLD_DECEASED, TL_HOLD_ATTORNEY,
        TL_HOLD_SCRA,  TL_HOLD_FRAUD_INVESTIGATION, TL_HOLD_MANUAL};

    (void)state;
    for (uint32_t case_no = OWN; case_no <= PLACED; case_no++) {
        writes(case_no, TL_CHANNEL_EMAIL);
        for (size_t i = 0; i < sizeof holds; i++)
            debtor_does(case_no, TL_ENTRY_HOLD_SET, &(struct tl_body_hold){.hold = holds[i]});
        debtor_does(case_no, TL_ENTRY_HARDSHIP,
                    &(struct tl_body_hardship){.until_on = p.today + 30});
        debtor_does(case_no, TL_ENTRY_IDTHEFT_REPORT, &(struct tl_body_person){.debtor = 0});
        debtor_does(case_no, TL_ENTRY_DISPUTE_OPENED,
                    &(struct tl_body_dispute){.regime = TL_REGIME_FDCPA, .written = true});
        debtor_does(case_no, TL_ENTRY_OPT_OUT,
                    &(struct tl_body_opt_out){.channel = TL_CHANNEL_SMS});
        assert_false(may(case_no, NOON, TL_CHANNEL_EMAIL, 0));
        assert_false(may(case_no, NOON, TL_CHANNEL_EMAIL, TL_MARK_REPLY));
        assert_false(may(case_no, NOON, TL_CHANNEL_EMAIL, TL_MARK_CONFIRMS));
        assert_false(may(case_no, NIGHT, TL_CHANNEL_EMAIL, TL_MARKS_ACKNOWLEDGES));
        assert_false(may(case_no, NIGHT, TL_CHANNEL_SMS, TL_MARK_CONFIRMS));
        answer(case_no, TL_CHANNEL_EMAIL, TL_MARKS_ACKNOWLEDGES);
        answer(case_no, TL_CHANNEL_SMS, TL_MARK_CONFIRMS);
    }
}

static void a_courts_stay_leaves_no_acknowledgment(void **state)
{
    (void)state;
    writes(OWN, TL_CHANNEL_EMAIL);
    debtor_does(OWN, TL_ENTRY_HOLD_SET, &(struct tl_body_hold){.hold = TL_HOLD_BANKRUPTCY_STAY});
    assert_true(may(OWN, NOON, TL_CHANNEL_EMAIL, TL_MARKS_ACKNOWLEDGES));
    people_send(&p, CITY, TL_ENTRY_BANKRUPTCY_FILED, OWN,
                &(struct tl_body_bankruptcy){.chapter = 7});
    assert_false(may(OWN, NOON, TL_CHANNEL_EMAIL, TL_MARKS_ACKNOWLEDGES));
}

static void a_hardship_stops_calls(void **state)
{
    (void)state;
    for (uint32_t case_no = OWN; case_no <= PLACED; case_no++) {
        assert_true(may(case_no, NOON, TL_CHANNEL_CALL, 0));
        debtor_does(case_no, TL_ENTRY_HARDSHIP,
                    &(struct tl_body_hardship){.until_on = p.today + 30});
        assert_false(may(case_no, NOON, TL_CHANNEL_CALL, 0));
    }
}

static void a_creditor_keeps_hours_opt_outs_and_revocations(void **state)
{
    const struct tl_body_consent autodial = {.scope = TL_CONSENT_AUTODIAL,
                                             .until_on = TL_DATE_NONE};

    (void)state;
    debtor_does(OWN, TL_ENTRY_CONSENT, &autodial);
    assert_true(may(OWN, NOON, TL_CHANNEL_SMS, TL_MARK_AUTODIALLED));
    assert_false(may(OWN, 3 * 60, TL_CHANNEL_SMS, 0));
    debtor_does(OWN, TL_ENTRY_CONSENT_REVOKE, &autodial);
    assert_false(may(OWN, NOON, TL_CHANNEL_SMS, TL_MARK_AUTODIALLED));
    assert_true(may(OWN, NOON, TL_CHANNEL_SMS, 0));
    debtor_does(OWN, TL_ENTRY_OPT_OUT, &(struct tl_body_opt_out){.channel = TL_CHANNEL_SMS});
    assert_false(may(OWN, NOON, TL_CHANNEL_SMS, 0));
}

static void a_text_from_the_wrong_person_opens_no_channel(void **state)
{
    (void)state;
    debtor_does(
        PLACED, TL_ENTRY_CONTACT_INBOUND,
        &(struct tl_body_contact){.channel = TL_CHANNEL_SMS, .outcome = TL_CONTACT_WRONG_PERSON});
    assert_false(may(PLACED, NOON, TL_CHANNEL_SMS, 0));
    writes(PLACED, TL_CHANNEL_SMS);
    assert_true(may(PLACED, NOON, TL_CHANNEL_SMS, 0));
}

/* ---- weekdays ---- */

static void quiet_days_bind_creditors_and_collectors(void **state)
{
    (void)state;
    for (uint32_t case_no = OWN; case_no <= PLACED; case_no++)
        debtor_does(case_no, TL_ENTRY_QUIET_DAYS,
                    &(struct tl_body_quiet_days){.wednesday = true, .sunday = true});
    for (uint32_t day = 0; day < 7; day++) {
        const bool quiet = tl_weekday(p.today) == 2 || tl_weekday(p.today) == 6;

        for (uint32_t case_no = OWN; case_no <= PLACED; case_no++) {
            assert_int_equal(may(case_no, NOON, TL_CHANNEL_CALL, 0), !quiet);
            assert_true(may(case_no, NOON, TL_CHANNEL_LETTER, 0));
        }
        people_morning(&p, p.today + 1);
    }
}

static void a_quiet_day_is_the_debtors_own_day(void **state)
{
    static const uint8_t honolulu[2] = {0xfd, 0xa8}; /* 600 minutes behind UTC */

    (void)state;
    while (tl_weekday(p.today) != 0)
        people_morning(&p, p.today + 1);
    debtor_does(PLACED, TL_ENTRY_PREFERENCES,
                &(struct tl_body_preferences){.zones = tl_bytes(honolulu, 2)});
    debtor_does(PLACED, TL_ENTRY_QUIET_DAYS, &(struct tl_body_quiet_days){.sunday = true});
    assert_false(may(PLACED, 60, TL_CHANNEL_CALL, 0));
    assert_true(may(PLACED, 20 * 60, TL_CHANNEL_CALL, 0));
    debtor_does(PLACED, TL_ENTRY_QUIET_DAYS, &(struct tl_body_quiet_days){.debtor = 0});
    assert_true(may(PLACED, 60, TL_CHANNEL_CALL, 0));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_key_writes_nothing_that_only_staff_may),
        TEST(the_key_writes_only_a_debtors_values),
        TEST(a_block_with_another_entry_of_the_key_is_invalid),
        TEST(the_key_takes_back_only_its_own_payments),
        TEST(a_list_that_lags_does_not_undo_the_keys_reversal),
        TEST(the_key_refunds_only_what_is_over),
        TEST(the_key_never_shortens_a_hardship),
        TEST(a_reported_bankruptcy_or_death_protects_until_it_is_released),
        TEST(every_report_leaves_one_acknowledgment_and_one_confirmation),
        TEST(a_courts_stay_leaves_no_acknowledgment),
        TEST(a_hardship_stops_calls),
        TEST(a_creditor_keeps_hours_opt_outs_and_revocations),
        TEST(a_text_from_the_wrong_person_opens_no_channel),
        TEST(quiet_days_bind_creditors_and_collectors),
        TEST(a_quiet_day_is_the_debtors_own_day),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
