/* Guests: a host signs for them, and the contract treats them as it treats members. */
#include "people.h"
#include "script.h"
#include "valid_entries.h"

#include "tl/authority.h"
#include "tl/guest.h"
#include "tl/statement_line.h"
#include "tl/vault.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define DEBT                                                                                       \
    "AGREEMENT debt_class=public jurisdiction=IT currency=978 policy=fines opened_on=-90 "         \
    "due_on=-60 principal_minor=9000"
#define NO_GUEST "there is no such guest, or it has ended"

static struct rig rig;
static struct tl_policy policy;
static int32_t today;
static char refusal[200]; /* of the last entry; empty: it took effect */
static char blamed[TL_MEMBER_ID_MAX + 1];

static uint32_t agency_of(uint32_t serial)
{
    return tl_guest_number(serial, TL_GUEST_AGENCY, CITY);
}

static uint32_t client_of(uint32_t serial)
{
    return tl_guest_number(serial, TL_GUEST_CREDITOR, NORTH);
}

static void hear(void *host, const struct tl_decision *decision, const union tl_body *body)
{
    (void)host;
    if (decision->type == TL_DECISION_DENIED)
        (void)snprintf(refusal, sizeof refusal, "%.*s", (int)body->finding.why.len,
                       (const char *)body->finding.why.ptr);
    if (decision->type == TL_DECISION_VIOLATION && body->violation.member.len != 0)
        (void)snprintf(blamed, sizeof blamed, "%.*s", (int)body->violation.member.len,
                       (const char *)body->violation.member.ptr);
}

/* Both agencies earn a quarter, as guests do. */
static void policy_make(void)
{
    static const enum tl_action gates[] = {TL_ACTION_PERMIT_SUIT, TL_ACTION_PERMIT_SETTLEMENT,
                                           TL_ACTION_PERMIT_PLAN};
    static const char *const ids[] = {"sue", "settle", "plan"};

    script_policy(&policy, SCRIPT_MONEY);
    for (size_t i = 0; i < sizeof gates / sizeof gates[0]; i++)
        rig_rule(&policy, ids[i], gates[i])->trigger = TL_TRIGGER_ASKED;
    policy.rule[0].from_stages = tl_stage_bit(TL_STAGE_INTERNAL) | tl_stage_bit(TL_STAGE_PLACED);
    policy.commission[0] = (struct tl_commission_terms){.name = "quarter",
                                                        .kind = TL_COMMISSION_FLAT,
                                                        .steps = 1,
                                                        .rate_bp = {2500},
                                                        .costs_first = true,
                                                        .tail_days = 20};
    policy.agency[1].commission = 1;
}

static struct tl_body_guest terms_of(uint32_t guest)
{
    return (struct tl_body_guest){guest, true, 2500, TL_REMIT_NET, 20, 0, 1};
}

static const char *send_terms(uint32_t host, struct tl_body_guest body)
{
    refusal[0] = '\0';
    rig_send(&rig, host, TL_ENTRY_GUEST, 0, today, NULL, &body);
    return refusal;
}

static void host(uint32_t guest)
{
    assert_string_equal(send_terms(tl_host_of(guest), terms_of(guest)), "");
}

static void accept_all(uint32_t agency)
{
    rig_send(&rig, agency, TL_ENTRY_PLACEMENT_STANDING, 0, today, NULL,
             &(struct tl_body_standing){.accepts = true, .from_on = today});
}

static void wait_days(int32_t days)
{
    today += days;
    rig_day(&rig, today - 1);
}

static void begin(void)
{
    rig_open(&rig, 0, 1);
    rig_roles(&rig, NORTH, TL_ROLE_AGENCY);
    rig.watch.decision = hear;
    today = VALID_DAY;
    wait_days(0);
    rig_publish(&rig, &policy);
    rig_publish_by(&rig, NORTH, &policy);
}

static void end(void)
{
    rig_books(&rig);
    rig_close(&rig);
}

static const char *says(uint32_t party, uint32_t case_no, const char *text)
{
    struct spelled entry;

    valid_spell(&entry, text, case_no);
    entry.head.value_date = today;
    refusal[0] = '\0';
    rig_put(&rig, party, &entry.head, &entry.body);
    return refusal;
}

#define DONE(party, case_no, text) assert_string_equal(says(party, case_no, text), "")

static const char *offer(uint32_t owner, uint32_t case_no, uint32_t agency)
{
    struct tl_party_name name;

    assert_true(tl_party_name(&rig.genesis, agency, &name));
    refusal[0] = '\0';
    rig_send(&rig, owner, TL_ENTRY_PLACEMENT_OFFER, case_no, today, NULL,
             &(struct tl_body_offer){.agency = tl_bytes_str(name.id)});
    return refusal;
}

static struct tl_statement statement_of(uint32_t agency, uint32_t owner)
{
    const struct tl_civil day = tl_date_to_civil(VALID_DAY);
    const struct tl_state_key key =
        tl_key_statement(978, agency, owner, TL_REMIT_NET, (uint32_t)(day.year * 100 + day.month));
    struct tl_statement statement = {0};
    struct tl_statement_name name;
    struct tl_bytes value;

    assert_true(tl_statement_name_read(&name, tl_state_key_bytes(&key)));
    assert_true(name.receiver == agency && name.owner == owner);
    if (tl_overlay_get(rig.state, tl_state_key_bytes(&key), &value) == TL_OK)
        assert_int_equal(tl_record_decode(&tl_statement_record, &statement, value), TL_OK);
    return statement;
}

/* ---- numbers ---- */

static void a_guests_id_and_bytes_read_back(void **state)
{
    static const char *const wrong[] = {"guest_",    "guest_31",         "guest_0256", "guest_384",
                                        "guest_25x", "guest_4294967552", "guest-256"};
    const uint32_t guests[] = {256, 512, agency_of(7), TL_PARTY_LAST};
    uint32_t found = 0;

    (void)state;
    for (size_t i = 0; i < sizeof guests / sizeof guests[0]; i++) {
        uint8_t bytes[TL_PARTY_BYTES_MAX];
        struct tl_bytes rest = tl_bytes(bytes, tl_party_put(bytes, guests[i]));
        struct tl_party_name name;

        tl_guest_name(guests[i], &name);
        assert_true(tl_guest_find(tl_bytes_str(name.id), &found) && found == guests[i]);
        assert_true(tl_party_take(&rest, &found) && found == guests[i] && rest.len == 0);
        assert_false(tl_party_set_has(tl_party_set_of(guests[i]), tl_host_of(guests[i])));
    }
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        assert_false(tl_guest_find(tl_bytes_str(wrong[i]), &found));
}

/* Older programs refuse an entry with a ninth field, so that must not pass as one without. */
static void an_entry_has_one_encoding(void **state)
{
    uint8_t bytes[128];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_entry entry = {.type = TL_ENTRY_DAY_CLOSE, .value_date = 1};

    (void)state;
    assert_true(tl_entry_encode(&out, &entry, &(struct tl_body_day){1}));
    assert_int_equal(tl_entry_decode(&entry, NULL, NULL, tl_buf_bytes(&out)), TL_OK);
    bytes[0]++;
    tl_write_uint(&out, 0);
    assert_int_equal(tl_entry_decode(&entry, NULL, NULL, tl_buf_bytes(&out)), TL_ERR_RANGE);
}

/* ---- who may sign ---- */

static enum tl_status block_of(uint32_t signer, uint32_t guest, const char *text)
{
    struct spelled entry;

    valid_spell(&entry, text, 1);
    entry.head.guest = guest;
    rig.per_block = 2;
    rig_put(&rig, signer, &entry.head, &entry.body);
    rig_flush(&rig);
    return rig.last;
}

static void only_its_host_signs_for_a_guest(void **state)
{
    static const struct {
        uint32_t rules;
        uint32_t signer;
        const char *entry;
        enum tl_status status;
    } rows[] = {{16, NORTH, DEBT, TL_OK},
                {15, NORTH, DEBT, TL_ERR_REFUSED},
                {16, CITY, DEBT, TL_ERR_DENIED},
                {16, NORTH, "PLACEMENT_ACCEPT", TL_ERR_DENIED},
                {16, NORTH, "DAY_CLOSE date=0", TL_ERR_DENIED},
                {16, NORTH, "GUEST guest=513 active=1 settle_percent=1", TL_ERR_DENIED},
                {16, NORTH, "DEBT_SALE buyer=buyer", TL_ERR_DENIED},
                {16, NORTH, "FURNISHED account_status=62", TL_ERR_DENIED}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        rig_open(&rig, 0, 1);
        rig_rules(&rig, rows[i].rules);
        assert_int_equal(block_of(rows[i].signer, client_of(1), rows[i].entry), rows[i].status);
        rig_close(&rig);
    }
}

static void a_guest_joins_writes_and_ends_in_consecutive_blocks(void **state)
{
    const uint32_t client = client_of(1);
    const struct tl_body_guest ended = {.guest = client};

    (void)state;
    policy_make();
    begin();
    assert_string_equal(says(client, 1, DEBT), NO_GUEST);
    assert_string_equal(send_terms(NORTH, ended), NO_GUEST);
    assert_string_not_equal(send_terms(SOUTH, terms_of(client)), "");
    assert_string_not_equal(send_terms(CITY, terms_of(256)), ""); /* a creditor has no clients */
    host(client);
    DONE(client, 1, DEBT);
    assert_string_equal(send_terms(NORTH, ended), "");
    assert_string_equal(says(client, 1, "PAYMENT payment=p amount_minor=100"), NO_GUEST);
    assert_string_equal(send_terms(NORTH, terms_of(client)), NO_GUEST);
    assert_int_equal(rig_case(&rig, 1).owner, client);
    assert_int_equal(rig_case(&rig, 1).paid_minor, 0);
    end();
}

static void a_guest_deals_only_with_its_host(void **state)
{
    (void)state;
    policy_make();
    begin();
    host(client_of(1));
    host(agency_of(1));
    DONE(client_of(1), 1, DEBT);
    DONE(BUYER, 2, DEBT);
    DONE(CITY, 3, DEBT);
    assert_string_not_equal(offer(client_of(1), 1, SOUTH), "");
    assert_string_not_equal(offer(client_of(1), 1, agency_of(1)), "");
    assert_string_not_equal(offer(BUYER, 2, agency_of(1)), "");
    assert_string_not_equal(offer(CITY, 3, agency_of(2)), "");
    assert_string_equal(says(NORTH, 1, "PAYMENT payment=p amount_minor=1"), TL_NO_PARTY_SAYS);
    assert_string_equal(offer(client_of(1), 1, NORTH), "");
    assert_string_equal(offer(CITY, 3, agency_of(1)), "");
    end();
}

/* The numbers 256 and 512 have member 0 as their lowest byte. */
static void a_thousand_clients_stay_apart(void **state)
{
    enum { CLIENTS = 1000 };
    char text[80];

    (void)state;
    policy_make();
    begin();
    rig_roles(&rig, CITY, TL_ROLE_CREDITOR | TL_ROLE_AGENCY);
    accept_all(CITY);
    for (uint32_t i = 1; i <= CLIENTS; i++) {
        host(i * 256u);
        DONE(i * 256u, i, DEBT);
        assert_string_equal(offer(i * 256u, i, CITY), "");
        (void)snprintf(text, sizeof text, "PAYMENT payment=p amount_minor=%u ref=p", 4u * i);
        DONE(CITY, i, text);
        DONE(i * 256u, i, "PAYMENT payment=q amount_minor=400 ref=p");
        if (i > 1)
            assert_string_equal(says(i * 256u, i - 1u, "PLACEMENT_RECALL"), TL_NO_PARTY_SAYS);
    }
    for (uint32_t i = 1; i <= CLIENTS; i++) {
        const struct tl_statement month = statement_of(CITY, i * 256u);
        const struct tl_case c = rig_case(&rig, i);

        assert_true(c.owner == i * 256u && c.holder == CITY);
        assert_int_equal(tl_case_balance(&c), 9000 - 400 - 4 * (int64_t)i);
        assert_true(month.held_minor == 4 * (int64_t)i && month.held_commission_minor == i);
        assert_true(month.direct_minor == 400 && month.direct_commission_minor == 100);
    }
    assert_int_equal(rig_account(&rig, TL_ACCOUNT_RECEIVABLE, CITY), 0);
    end();
}

/* ---- terms ---- */

/* Debt 1 is a member's own, 2 is placed by a client, and 3 is a client's that is not placed. */
static void a_hosts_policy_keeps_no_books_for_a_client(void **state)
{
    static const enum tl_action actions[] = {TL_ACTION_ASSESS_FEE, TL_ACTION_CHARGE_OFF,
                                             TL_ACTION_SET_STAGE};
    static const char *const ids[] = {"fee", "loss", "give-up"};
    const uint32_t client = client_of(1);

    (void)state;
    policy_make();
    policy.rule_count = 0;
    for (int32_t i = 0; i < 3; i++) {
        struct tl_rule *rule = rig_rule(&policy, ids[i], actions[i]);

        rule->anchor = TL_FEATURE_DUE_ON;
        rule->days = 100 + 10 * i;
        rule->from_stages =
            i == 2 ? tl_stage_bit(TL_STAGE_CHARGED_OFF) : tl_stage_bit(TL_STAGE_PAID) - 1u;
    }
    policy.rule[0].bucket = TL_BUCKET_FEE;
    policy.rule[0].amount_minor = 500;
    policy.rule[0].times = 1;
    policy.rule[2].stage = TL_STAGE_UNCOLLECTIBLE;
    begin();
    host(client);
    accept_all(NORTH);
    DONE(CITY, 1, DEBT);
    DONE(client, 2, DEBT);
    DONE(client, 3, DEBT);
    assert_string_equal(offer(client, 2, NORTH), "");
    wait_days(400);
    assert_true(rig_case(&rig, 1).charged_off && rig_case(&rig, 1).stage == TL_STAGE_UNCOLLECTIBLE);
    assert_true(!rig_case(&rig, 2).charged_off && rig_case(&rig, 2).fee_minor == 500);
    assert_true(!rig_case(&rig, 3).charged_off && rig_case(&rig, 3).fee_minor == 0);
    DONE(client, 3, "CHARGE_OFF");
    wait_days(30);
    assert_int_equal(rig_case(&rig, 3).stage, TL_STAGE_CHARGED_OFF);
    end();
}

static void new_terms_apply_to_later_placements(void **state)
{
    const uint32_t agency = agency_of(1);
    struct tl_body_guest terms = terms_of(agency);

    (void)state;
    policy_make();
    begin();
    host(agency);
    accept_all(agency);
    terms.commission_bp = 4000;
    terms.settle_percent = 80;
    assert_string_equal(send_terms(CITY, terms), "");
    for (uint32_t no = 1; no <= 2; no++) {
        DONE(CITY, no, DEBT);
        assert_string_equal(offer(CITY, no, agency), "");
        wait_days(1);
    }
    DONE(agency, 1, "SETTLEMENT_OFFER amount_minor=900 pay_by_on=30");
    assert_non_null(
        strstr(says(agency, 2, "SETTLEMENT_OFFER amount_minor=7199 pay_by_on=30"), "authority"));
    DONE(agency, 2, "SETTLEMENT_OFFER amount_minor=7200 pay_by_on=30");
    DONE(CITY, 2, "SETTLEMENT_OFFER amount_minor=900 pay_by_on=30");
    DONE(agency, 1, "PAYMENT payment=p amount_minor=100");
    DONE(agency, 2, "PAYMENT payment=p amount_minor=100");
    assert_int_equal(statement_of(agency, CITY).held_commission_minor, 25 + 40);
    end();
}

static void the_menu_keeps_within_a_clients_authority(void **state)
{
    struct tl_body_guest terms = terms_of(client_of(1));

    (void)state;
    policy_make();
    policy.has_menu = true;
    policy.menu = (struct tl_menu){.installments = {2},
                                   .installment_count = 1,
                                   .steps = 1u << TL_STEP_MONTH,
                                   .smallest_minor = 100,
                                   .first_within_days = 30,
                                   .misses = 1,
                                   .tries = 2,
                                   .pause_days = 1,
                                   .settle_percent = 50};
    begin();
    accept_all(NORTH);
    terms.settle_percent = 90;
    assert_string_equal(send_terms(NORTH, terms), "");
    DONE(client_of(1), 1, DEBT);
    DONE(client_of(1), 1, "TAKEN_OVER owed_minor=9000 stage=internal agency=agency-a");
    assert_string_not_equal(says(NORTH, 1, "SETTLEMENT_CHOSEN amount_minor=4500 pay_by_on=9"), "");
    DONE(NORTH, 1, "SETTLEMENT_CHOSEN amount_minor=8100 pay_by_on=9");
    end();
}

static void placements_follow_the_shares(void **state)
{
    struct tl_rule *rule;
    uint32_t held[3] = {0};

    (void)state;
    policy_make();
    policy.agency_count = 0;
    rule = rig_rule(&policy, "place", TL_ACTION_OFFER_PLACEMENT);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 62;
    rule->from_stages = TL_STAGES_ALL;
    assert_int_equal(tl_rules_for_policy(&policy), 16);
    begin();
    for (uint32_t i = 0; i < 3; i++) {
        struct tl_body_guest terms = terms_of(agency_of(1 + i));

        terms.share = i == 0 ? 75 : 25;
        assert_string_equal(send_terms(CITY, terms), "");
        accept_all(terms.guest);
    }
    assert_string_equal(send_terms(CITY, (struct tl_body_guest){.guest = agency_of(3)}), "");
    for (uint32_t no = 1; no <= 200; no++)
        DONE(CITY, no, DEBT);
    host(client_of(1));
    DONE(client_of(1), 201, DEBT);
    wait_days(5);
    for (uint32_t no = 1; no <= 200; no++) {
        assert_true(tl_is_guest(rig_case(&rig, no).holder));
        held[(rig_case(&rig, no).holder >> 8) - 1u]++;
    }
    assert_in_range(held[0], 130, 170);
    assert_int_equal(held[2], 0);
    assert_int_equal(rig_case(&rig, 201).placement, TL_PLACEMENT_NONE);
    end();
}

/* ---- people ---- */

static bool is_stayed(struct people *p, uint32_t case_no)
{
    return (rig_case(&p->rig, case_no).holds >> TL_HOLD_BANKRUPTCY_STAY & 1u) != 0;
}

/* Debts 1 to 3 are placed by three clients, 4 is a fourth client's own, and 5 a member's. */
static void a_clients_report_reaches_only_its_hosts_other_placements(void **state)
{
    static struct people p;
    const struct tl_body_offer to_host = {.agency = tl_bytes_str("agency-a")};

    (void)state;
    shipped_load(&p.policy, "us-consumer-third-party");
    people_open(&p, 1);
    people_morning(&p, p.today + 1);
    for (uint32_t no = 1; no <= 4; no++) {
        const struct tl_body_guest terms = terms_of(client_of(no));

        people_send(&p, NORTH, TL_ENTRY_GUEST, 0, &terms);
        people_debt(&p, client_of(no), no, 7, p.today - 200);
        if (no < 4)
            people_send(&p, client_of(no), TL_ENTRY_PLACEMENT_OFFER, no, &to_host);
    }
    people_debt(&p, CITY, 5, 7, p.today - 200);
    people_send(&p, client_of(1), TL_ENTRY_BANKRUPTCY_FILED, 1,
                &(struct tl_body_bankruptcy){.chapter = 7});
    assert_true(is_stayed(&p, 1));
    for (uint32_t no = 2; no <= 5; no++) {
        assert_false(is_stayed(&p, no));
        assert_int_equal(rig_case(&p.rig, no).unconfirmed, no < 4);
    }
    people_send(&p, client_of(2), TL_ENTRY_REPORT_ANSWERED, 2,
                &(struct tl_body_report_answer){.report = 1});
    people_morning(&p, p.today + 1);
    assert_false(rig_case(&p.rig, 2).unconfirmed);
    assert_true(rig_case(&p.rig, 3).unconfirmed && is_stayed(&p, 1));
    rig_books(&p.rig);
    rig_close(&p.rig);
}

/* ---- the same history, with members and with guests ---- */

enum { CASES = 12, STEPS = 700 };

/* An owner and the agencies that it places with. */
struct cast {
    uint32_t owner;
    uint32_t agency[2];
};

static bool suits_a_guest(const struct tl_type_info *type)
{
    /* These name a member, or act on the personal data, which only the host has. */
    return type->about_case && tl_guest_may_write(type->code) && type->code != TL_ENTRY_OVERRULE &&
           type->code != TL_ENTRY_PLACEMENT_OFFER && type->code != TL_ENTRY_ERASURE_REQUEST;
}

static const struct tl_type_info *any_type(uint64_t *seed)
{
    size_t count = 0;

    while (tl_type_at(count) != NULL)
        count++;
    for (;;) {
        const struct tl_type_info *type = tl_type_at(script_roll(seed, count));

        if (suits_a_guest(type))
            return type;
    }
}

static void step(const struct cast *cast, uint64_t *seed)
{
    static const char *const usual[] = {"PAYMENT payment=a amount_minor=700",
                                        "PAYMENT payment=b amount_minor=4300",
                                        "PAYMENT payment=c amount_minor=4500",
                                        "PAYMENT_REVERSAL payment=b reason=bounced",
                                        "REFUND_PAID amount_minor=100",
                                        "PLACEMENT_RECALL",
                                        "PLACEMENT_ACCEPT"};
    const uint32_t no = 1u + (uint32_t)script_roll(seed, CASES);
    const uint32_t who = (uint32_t)script_roll(seed, 3);
    const uint32_t party = who == 2 ? cast->owner : cast->agency[who];
    const uint64_t what = script_roll(seed, 16);
    struct spelled entry;

    if (what == 15) {
        wait_days(1 + (int32_t)script_roll(seed, 2));
        return;
    }
    if (what == 14) {
        (void)offer(cast->owner, no, cast->agency[who % 2u]);
        return;
    }
    valid_spell(&entry, what < 7 ? usual[what] : valid_entry(any_type(seed))->entry, no);
    entry.head.value_date = today - (script_roll(seed, 4) == 0 ? 3 : 0);
    /* A refund dated before its author had any money raises an alert only about a member. */
    if (entry.head.type == TL_ENTRY_REFUND_PAID)
        entry.head.value_date = today;
    if ((tl_type_find(entry.head.type)->roles & (who == 2 ? TL_ROLE_CREDITOR : TL_ROLE_AGENCY)) !=
        0)
        rig_put(&rig, party, &entry.head, &entry.body);
}

/* Only a host is granted personal data.  A guest's terms let it lower a debt by a late fact, for
 * which a member without a mandate is reviewed. */
static bool may_differ(const struct tl_decision *d, const union tl_body *body)
{
    if (d->type == TL_DECISION_REVIEW_DUE)
        return body->review_due.about != TL_ENTRY_PAYMENT &&
               body->review_due.about != TL_ENTRY_PAYMENT_REVERSAL &&
               body->review_due.about != TL_ENTRY_REFUND_PAID;
    return d->type == TL_DECISION_VAULT_GRANTED || d->type == TL_DECISION_VAULT_REVOKED;
}

static void write_down(void *out, const struct tl_decision *d, const union tl_body *body)
{
    const bool finding = d->type == TL_DECISION_DENIED || d->type == TL_DECISION_ALERT ||
                         d->type == TL_DECISION_VIOLATION;
    const struct tl_bytes why = finding ? body->finding.why : tl_bytes_str("");
    const int64_t earned =
        d->type == TL_DECISION_COMMISSION_DUE ? body->commission.commission_minor : 0;

    if (!may_differ(d, body))
        (void)fprintf(out, "%s %d %x %.*s %lld %u %.*s\n", tl_type_find(d->type)->name, d->date,
                      d->case_id.b[15], (int)d->rule.len, (const char *)d->rule.ptr,
                      (long long)earned, finding ? body->finding.about : 0u, (int)why.len,
                      (const char *)why.ptr);
}

/* The decisions and each case's money; the caller frees it. */
static char *history_of(const struct cast *cast, uint64_t seed)
{
    const uint32_t parties[] = {cast->owner, cast->agency[0], cast->agency[1]};
    char *text = NULL;
    size_t len = 0;
    FILE *out = open_memstream(&text, &len);

    begin();
    for (size_t i = 0; i < sizeof parties / sizeof parties[0]; i++)
        if (tl_is_guest(parties[i]))
            host(parties[i]);
    accept_all(cast->agency[0]);
    for (uint32_t no = 1; no <= CASES; no++) {
        DONE(cast->owner, no, DEBT);
        assert_string_equal(offer(cast->owner, no, cast->agency[0]), "");
    }
    rig.watch = (struct rig_watch){.decision = write_down, .host = out};
    for (uint32_t i = 0; i < STEPS; i++)
        step(cast, &seed);
    for (uint32_t no = 1; no <= CASES; no++) {
        const struct tl_case c = rig_case(&rig, no);

        (void)fprintf(out, "%lld %u %x\n", (long long)tl_case_net(&c), c.stage, c.holds);
    }
    for (size_t i = 0; i < 2; i++) {
        const struct tl_statement month = statement_of(cast->agency[i], cast->owner);

        (void)fprintf(out, "%lld %lld\n", (long long)month.held_minor,
                      (long long)(month.held_commission_minor + month.direct_commission_minor));
    }
    end();
    assert_int_equal(fclose(out), 0);
    return text;
}

static void compare(const struct cast *members, const struct cast *guests, uint64_t seed)
{
    char *expected = history_of(members, seed);
    char *got = history_of(guests, seed);
    size_t at = 0;

    while (expected[at] != '\0' && expected[at] == got[at])
        at++;
    if (expected[at] != got[at]) {
        at = at > 120 ? at - 120 : 0;
        fail_msg("members:\n%.300s\nguests:\n%.300s", expected + at, got + at);
    }
    assert_non_null(strstr(got, "COMMISSION_DUE"));
    free(expected);
    free(got);
}

static void guests_fare_as_members_do(void **state)
{
    const char *given = getenv("SEED");
    const uint64_t first = given != NULL ? strtoull(given, NULL, 10) : 1u;

    (void)state;
    print_message("seed %llu\n", (unsigned long long)first);
    policy_make();
    for (uint64_t i = 0; i < 4; i++) {
        const uint64_t seed = (first * 4u + i) * UINT64_C(0x9e3779b97f4a7c15) | 1u;

        compare(&(struct cast){CITY, {NORTH, SOUTH}},
                &(struct cast){CITY, {agency_of(1), agency_of(2)}}, seed);
        compare(&(struct cast){CITY, {NORTH, NORTH}}, &(struct cast){client_of(1), {NORTH, NORTH}},
                seed);
    }
}

static void a_violation_names_the_guest(void **state)
{
    struct tl_party_name name;

    (void)state;
    policy_make();
    begin();
    host(agency_of(1));
    accept_all(agency_of(1));
    DONE(CITY, 1, DEBT);
    assert_string_equal(offer(CITY, 1, agency_of(1)), "");
    DONE(CITY, 1, "PLACEMENT_RECALL");
    wait_days(5);
    (void)says(agency_of(1), 1, "CONTACT_ATTEMPT channel=letter outcome=delivered");
    tl_guest_name(agency_of(1), &name);
    assert_string_equal(blamed, name.id);
    end();
}

static void a_host_keeps_its_clients_data_after_its_last_credit_report(void **state)
{
    const struct tl_id id = rig_id(1);
    struct tl_vault vault;

    (void)state;
    begin();
    host(client_of(1));
    accept_all(NORTH);
    DONE(client_of(1), 1, DEBT);
    rig_send(&rig, client_of(1), TL_ENTRY_VAULT_PUT, 1, today, NULL,
             &(struct tl_body_vault){1, {{1, 7}}});
    assert_string_equal(offer(client_of(1), 1, NORTH), "");
    (void)says(NORTH, 1, "FURNISHED cycle=199705 account_status=93 balance_minor=9000");
    DONE(NORTH, 1, "PAYMENT payment=p amount_minor=9000");
    (void)says(NORTH, 1, "FURNISHED cycle=199706 account_status=62 balance_minor=0");
    assert_int_equal(rig_case(&rig, 1).tradelines_closed, 1u << NORTH);
    assert_int_equal(tl_vault_load(&vault, rig.state, &id), TL_OK);
    assert_true((tl_vault_custodians(&vault) >> NORTH & 1u) != 0);
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_guests_id_and_bytes_read_back),
        cmocka_unit_test(an_entry_has_one_encoding),
        cmocka_unit_test(only_its_host_signs_for_a_guest),
        cmocka_unit_test(a_guest_joins_writes_and_ends_in_consecutive_blocks),
        cmocka_unit_test(a_guest_deals_only_with_its_host),
        cmocka_unit_test(a_thousand_clients_stay_apart),
        cmocka_unit_test(a_hosts_policy_keeps_no_books_for_a_client),
        cmocka_unit_test(new_terms_apply_to_later_placements),
        cmocka_unit_test(the_menu_keeps_within_a_clients_authority),
        cmocka_unit_test(placements_follow_the_shares),
        cmocka_unit_test(a_clients_report_reaches_only_its_hosts_other_placements),
        cmocka_unit_test(guests_fare_as_members_do),
        cmocka_unit_test(a_violation_names_the_guest),
        cmocka_unit_test(a_host_keeps_its_clients_data_after_its_last_credit_report),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
