/* An act that permit allowed is no violation when it is recorded as asked.
 *
 *   test_verdict [HISTORIES [SEED]]
 *
 * A history is one person with one to four debts under the shipped consumer policy.  Random facts
 * happen, members ask for random acts of every kind, and each act that is allowed is recorded by
 * one of the entries that can record it. */
#include "shipped.h"

#include "tl/law.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { PEOPLE = 10, DEBTS = 4, ROUNDS = 8, NAME = 24 };

static uint64_t histories = 400;
static uint64_t first_seed = 1;
static struct tl_policy policy;

static struct {
    struct rig rig;
    uint64_t seed;
    uint64_t state;
    int32_t today;
    uint32_t debts[PEOPLE];
    uint64_t names;
    char name[NAME];
    char violation[256]; /* of the entry at hand */
    bool on_record;      /* the policy has PM-01 */
} w;
static uint64_t allowed[TL_ACTS];
static uint64_t denied[TL_ACTS];

static uint32_t roll(uint32_t sides)
{
    w.state ^= w.state << 13;
    w.state ^= w.state >> 7;
    w.state ^= w.state << 17;
    return (uint32_t)(w.state >> 16) % sides;
}

static struct tl_bytes fresh_name(void)
{
    (void)snprintf(w.name, sizeof w.name, "n%llu", (unsigned long long)++w.names);
    return tl_bytes_str(w.name);
}

static void see(void *host, const struct tl_decision *d, const union tl_body *body)
{
    (void)host;
    if (d->type != TL_DECISION_VIOLATION)
        return;
    assert_int_not_equal(body->violation.member.len, 0);
    if (body->violation.about != 0)
        (void)snprintf(w.violation, sizeof w.violation, "%.*s: %.*s", (int)d->rule.len,
                       (const char *)d->rule.ptr, (int)body->violation.why.len,
                       (const char *)body->violation.why.ptr);
}

static int64_t owed(const struct tl_case *c)
{
    return tl_case_balance(c) + tl_case_pending(c, w.today);
}

/* ---- what happens ---- */

static uint16_t of_person(union tl_body *b)
{
    static const uint16_t types[] = {TL_ENTRY_ATTORNEY_REPRESENTED,
                                     TL_ENTRY_ATTORNEY_ENDED,
                                     TL_ENTRY_BANKRUPTCY_FILED,
                                     TL_ENTRY_BANKRUPTCY_DISMISSED,
                                     TL_ENTRY_IDTHEFT_REPORT,
                                     TL_ENTRY_IDTHEFT_RESCIND,
                                     TL_ENTRY_CEASE_COMMUNICATION,
                                     TL_ENTRY_ACCOUNT_CLOSED,
                                     TL_ENTRY_DECEASED,
                                     TL_ENTRY_HARDSHIP,
                                     TL_ENTRY_HOLD_SET,
                                     TL_ENTRY_SCRA_ACTIVE,
                                     TL_ENTRY_DISPUTE_OPENED,
                                     TL_ENTRY_DISPUTE_RESOLVED,
                                     TL_ENTRY_JOINT_DEBTOR};
    const uint16_t type = types[roll(sizeof types / sizeof types[0])];

    if (type == TL_ENTRY_BANKRUPTCY_FILED)
        b->bankruptcy.chapter = roll(2) == 0 ? 7 : 13;
    else if (type == TL_ENTRY_CEASE_COMMUNICATION)
        b->cease.written = true;
    else if (type == TL_ENTRY_DECEASED)
        b->deceased.died_on = w.today;
    else if (type == TL_ENTRY_HARDSHIP)
        b->hardship.until_on = w.today + (int32_t)roll(20);
    else if (type == TL_ENTRY_HOLD_SET)
        b->hold.hold = (uint8_t)roll(TL_HOLDS);
    else if (type == TL_ENTRY_SCRA_ACTIVE)
        b->service = (struct tl_body_service){.from_on = w.today, .until_on = TL_DATE_NONE};
    else if (type == TL_ENTRY_DISPUTE_OPENED)
        b->dispute = (struct tl_body_dispute){.regime = (uint8_t)roll(TL_REGIME_APPEAL),
                                              .disputed_minor = roll(2) * 5000,
                                              .written = true};
    return type;
}

static uint16_t of_reach(union tl_body *b)
{
    switch (roll(8)) {
    case 6:
        b->hours_consent = (struct tl_body_hours_consent){
            .from_min = 300, .to_min = 480, .until_on = TL_DATE_NONE};
        return TL_ENTRY_HOURS_CONSENT;
    case 7:
        b->protection_end = (struct tl_body_protection_end){.protection = (uint8_t)roll(6),
                                                            .channel = (uint8_t)roll(4)};
        return TL_ENTRY_PROTECTION_ENDED;
    case 0:
        b->opt_out.channel = (uint8_t)roll(4);
        return TL_ENTRY_OPT_OUT;
    case 1:
        b->preferences = (struct tl_body_preferences){
            .quiet_from_min = 600, .quiet_to_min = 720, .no_work = roll(2) == 0};
        return TL_ENTRY_PREFERENCES;
    case 2:
        b->contact = (struct tl_body_contact){.channel = (uint8_t)roll(4),
                                              .outcome = (uint8_t)(3 + roll(4))};
        return TL_ENTRY_CONTACT_INBOUND;
    default:
        b->consent = (struct tl_body_consent){.scope = (uint8_t)roll(TL_CONSENT_DATA),
                                              .from_on = TL_DATE_NONE,
                                              .until_on = TL_DATE_NONE};
        return roll(5) == 0 ? TL_ENTRY_CONSENT_REVOKE : TL_ENTRY_CONSENT;
    }
}

static uint16_t of_debt(const struct tl_case *c, union tl_body *b, uint32_t *who)
{
    switch (roll(10)) {
    case 0:
    case 1:
        b->payment = (struct tl_body_payment){.payment = fresh_name(),
                                              .amount_minor = roll(8) == 0 ? owed(c) + 1 : 5000};
        return TL_ENTRY_PAYMENT;
    case 2:
    case 3:
        b->autopay = (struct tl_body_autopay){5000, TL_DATE_NONE, roll(3) == 0};
        return TL_ENTRY_AUTOPAY_AUTHORISE;
    case 4:
        *who = CITY;
        b->terms = (struct tl_body_terms){.rate_bp = 1800, .from_on = w.today};
        return TL_ENTRY_AGREEMENT_AMEND;
    case 5:
        *who = CITY;
        b->waiver.from_on = w.today;
        return roll(2) == 0 ? TL_ENTRY_INTEREST_WAIVED : TL_ENTRY_PLACEMENT_RECALL;
    case 6:
        *who = CITY;
        return roll(3) == 0 ? TL_ENTRY_CANCEL_DEBT : TL_ENTRY_CHARGE_OFF;
    case 7:
        b->postdated = (struct tl_body_postdated){tl_bytes_str("check"), 5000, w.today + 2};
        return TL_ENTRY_POSTDATED;
    default:
        b->scra.result = TL_SCRA_NOT_ON_DUTY;
        rig_put(&w.rig, CITY,
                &(struct tl_entry){
                    .type = TL_ENTRY_SCRA_CHECK, .case_id = c->id, .value_date = w.today},
                b);
        *who = CITY;
        b->release = (struct tl_body_release){tl_bytes_str("counsel"), tl_bytes_str("kings"),
                                              w.today + (int32_t)roll(60)};
        return TL_ENTRY_LEGAL_RELEASE;
    }
}

static void happen(uint32_t no)
{
    const struct tl_case c = rig_case(&w.rig, no);
    const uint32_t kind = roll(8);
    uint32_t who = roll(3) == 0 || kind == 0 ? CITY : c.holder;
    union tl_body body;
    uint16_t type;

    memset(&body, 0, sizeof body);
    type = kind == 0 ? of_person(&body) : kind < 4 ? of_reach(&body) : of_debt(&c, &body, &who);
    if (type == TL_ENTRY_PLACEMENT_RECALL)
        memset(&body, 0, sizeof body);
    if (type == TL_ENTRY_IDTHEFT_RESCIND)
        who = BUREAU;
    rig_send(&w.rig, who, (enum tl_type)type, no, w.today, NULL, &body);
}

/* ---- what is asked ---- */

static bool spoken(uint8_t channel)
{
    return channel == TL_CHANNEL_CALL || channel == TL_CHANNEL_VOICE || channel == TL_CHANNEL_VISIT;
}

static struct tl_body_act contact_plan(const struct tl_case *c)
{
    struct tl_body_act plan = {.act = TL_ACT_CONTACT,
                               .debtor = (uint8_t)(roll(8) == 0),
                               .channel = (uint8_t)(roll(2) == 0 ? roll(4) : roll(TL_CHANNELS)),
                               .person = (uint8_t)(roll(4) == 0 ? roll(5) : 0),
                               .purpose = (uint8_t)(roll(6) == 0 ? roll(4) : 0),
                               .place = (uint8_t)(roll(4) == 0 ? roll(3) : 0),
                               .marks = roll(3) == 0 ? 1u << roll(18) : 0};

    plan.marks |= (roll(6) != 0 ? TL_MARK_DISCLOSED : 0u) | (roll(6) != 0 ? TL_MARK_OPT_OUT : 0u);
    if (plan.person == TL_PERSON_THIRD_PARTY && roll(4) != 0)
        plan.marks &= ~(uint32_t)TL_MARK_DISCLOSED;
    if (plan.person == TL_PERSON_THIRD_PARTY && plan.purpose == 0 && plan.place == 0)
        plan.clause = tl_bytes_str(roll(2) == 0 ? "neighbor" : "employer");
    if (roll(5) != 0)
        return plan;
    return (struct tl_body_act){.act = TL_ACT_CONTACT,
                                .channel = TL_CHANNEL_LETTER,
                                .marks = TL_MARK_DISCLOSED | TL_MARK_DEADLINE |
                                         (roll(2) == 0 ? TL_MARK_THREATENS : 0u),
                                .amount_minor = owed(c) + (roll(3) == 0)};
}

static struct tl_body_act some_plan(const struct tl_case *c)
{
    struct tl_body_act plan = {.act = (uint8_t)roll(TL_ACTS)};

    if (plan.act == TL_ACT_CONTACT || roll(3) == 0)
        return contact_plan(c);
    if (plan.act == TL_ACT_FURNISH || plan.act == TL_ACT_NOTICE)
        plan.amount_minor = owed(c) + (roll(4) == 0);
    else if (plan.act == TL_ACT_DEBIT || plan.act == TL_ACT_CHARGE)
        plan.amount_minor = roll(3) == 0 ? 6000 : 5000;
    if (plan.act == TL_ACT_FURNISH && roll(2) == 0)
        plan.marks = TL_MARK_DISPUTED;
    else if (plan.act == TL_ACT_DEBIT && roll(4) == 0)
        plan.marks = TL_MARK_OTHER_DEBT;
    else if (roll(10) == 0)
        plan.marks = TL_MARK_RETURNS;
    plan.channel = roll(3) == 0 ? TL_CHANNEL_EMAIL : TL_CHANNEL_LETTER;
    plan.bucket = (uint8_t)roll(TL_BUCKETS);
    plan.clause = tl_bytes_str(roll(3) == 0 ? "" : "section-2");
    plan.venue = tl_bytes_str(roll(5) == 0 ? "bronx" : "kings");
    return plan;
}

/* ---- how it is recorded ---- */

/* Permission is for the person asked about, so a caller tells nobody else of the debt. */
static uint32_t said(uint32_t marks, uint8_t outcome)
{
    return outcome == TL_CONTACT_WRONG_PERSON ? marks & ~(uint32_t)TL_MARK_DEBT_NAMED : marks;
}

static uint16_t as_contact(const struct tl_act *act, enum tl_law condition, union tl_body *b)
{
    const struct tl_body_act *p = &act->plan;
    const bool plain = p->debtor == 0 && p->person == 0 && p->purpose == 0 && p->place == 0 &&
                       p->marks == (TL_MARK_DISCLOSED | TL_MARK_OPT_OUT);

    if (p->amount_minor != 0 && (p->marks & TL_MARK_THREATENS) != 0) {
        b->legal_notice =
            (struct tl_body_legal_notice){p->amount_minor, w.today + 3, TL_BYTES_NONE};
        return TL_ENTRY_LEGAL_NOTICE;
    }
    if (p->amount_minor != 0) {
        b->demand = (struct tl_body_demand){p->amount_minor, w.today + 14};
        return TL_ENTRY_DEMAND_LETTER;
    }
    if (p->clause.len != 0) {
        b->location_call = (struct tl_body_location_call){p->debtor, p->clause, p->channel,
                                                          (uint8_t)roll(8), p->marks};
        b->location_call.marks = said(p->marks, b->location_call.outcome);
        return TL_ENTRY_LOCATION_CALL;
    }
    if (plain && (p->channel == TL_CHANNEL_LETTER || p->channel == TL_CHANNEL_EMAIL) &&
        roll(2) == 0) {
        b->notice.kind = TL_NOTICE_REMINDER;
        b->notice.channel = tl_bytes_str(tl_name_of(&tl_channel_names, p->channel));
        return TL_ENTRY_NOTICE;
    }
    b->contact = (struct tl_body_contact){
        .channel = p->channel,
        .person = p->person,
        .purpose = p->purpose,
        .debtor = p->debtor,
        .outcome = (uint8_t)(spoken(p->channel) ? roll(TL_CONTACT_DELIVERED)
                                                : TL_CONTACT_DELIVERED + (roll(5) == 0)),
        .place = p->place,
        .marks = p->marks};
    b->contact.marks = said(p->marks, b->contact.outcome);
    if (condition == TL_LAW_RF_15 && b->contact.outcome == TL_CONTACT_CONVERSATION)
        b->contact.marks |= TL_MARK_DISCLOSED;
    return TL_ENTRY_CONTACT_ATTEMPT;
}

static uint16_t as_debit(const struct tl_body_act *p, union tl_body *b)
{
    if ((p->marks & TL_MARK_OTHER_DEBT) == 0) {
        b->payment = (struct tl_body_payment){fresh_name(), p->amount_minor, TL_PAY_DIRECT_DEBIT};
        return TL_ENTRY_PAYMENT;
    }
    b->share = (struct tl_body_share){fresh_name(), p->amount_minor, TL_PAY_DIRECT_DEBIT,
                                      2 * p->amount_minor, false};
    return TL_ENTRY_PAYMENT_SHARE;
}

static uint16_t as_entry(const struct tl_case *c, const struct tl_act *act, union tl_body *b)
{
    static struct tl_facets facets;
    const struct tl_body_act *p = &act->plan;
    enum tl_law condition;

    tl_facets_read(&facets, c->facets);
    condition = tl_law_condition(c, &facets, act);
    switch ((enum tl_act_kind)p->act) {
    case TL_ACT_CONTACT:
        return as_contact(act, condition, b);
    case TL_ACT_PLACE:
        b->offer.agency = tl_bytes_str("agency-a");
        return act->member == CITY ? TL_ENTRY_PLACEMENT_OFFER : 0;
    case TL_ACT_SUE:
        b->suit = (struct tl_body_suit){p->venue, owed(c)};
        return act->member == SOUTH ? 0 : TL_ENTRY_SUIT_FILED;
    case TL_ACT_SELL:
        b->sale.buyer = tl_bytes_str("buyer");
        return act->member == CITY && roll(4) == 0 ? TL_ENTRY_DEBT_SALE : 0;
    case TL_ACT_FURNISH:
        b->furnished = (struct tl_body_furnished){202501,
                                                  c->due_on < w.today ? 71 : 11,
                                                  p->amount_minor,
                                                  (p->marks & TL_MARK_DISPUTED) != 0,
                                                  condition == TL_LAW_FC_04,
                                                  0};
        return TL_ENTRY_FURNISHED;
    case TL_ACT_CHARGE:
        b->charge = (struct tl_body_charge){.bucket = p->bucket,
                                            .amount_minor = p->amount_minor,
                                            .due_on = w.today,
                                            .clause = p->clause};
        return act->member == SOUTH ? 0 : TL_ENTRY_CHARGE;
    case TL_ACT_DEBIT:
        return as_debit(p, b);
    case TL_ACT_NOTICE:
        b->validation = (struct tl_body_validation){.itemised_by = TL_ITEMISED_TRANSACTION,
                                                    .itemised_on = c->opened_on,
                                                    .itemised_minor = p->amount_minor,
                                                    .now_minor = p->amount_minor,
                                                    .channel = p->channel,
                                                    .marks = p->marks};
        return TL_ENTRY_VALIDATION_NOTICE;
    case TL_ACT_REAGE:
        b->reage.due_on = w.today + 30;
        return act->member == CITY ? TL_ENTRY_REAGE : 0;
    case TL_ACT_ERASE:
        b->record.act = tl_bytes_str("erased");
        return TL_ENTRY_RECORD;
    }
    return 0;
}

static void ask(uint32_t no, uint32_t who, const struct tl_body_act *plan)
{
    struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST,
                             .case_id = rig_id(no),
                             .value_date = w.today,
                             .event_time_s = (int64_t)w.today * 86400 + (10 + roll(14)) * 3600};
    struct tl_judgment judgment;
    struct tl_case c;
    struct tl_act act;
    union tl_body body;

    if (w.on_record && roll(4) != 0)
        rig_put(&w.rig, who, &entry, plan);
    assert_int_equal(tl_contract_permit(w.rig.contract, w.rig.state,
                                        &(struct tl_permit_plan){&entry, plan, who}, &act,
                                        &judgment),
                     TL_OK);
    (judgment.allowed ? allowed : denied)[plan->act]++;
    if (!judgment.allowed)
        return;
    c = rig_case(&w.rig, no);
    memset(&body, 0, sizeof body);
    entry.type = as_entry(&c, &act, &body);
    w.violation[0] = '\0';
    if (entry.type != 0)
        rig_put(&w.rig, who, &entry, &body);
    if (w.violation[0] != '\0')
        fail_msg("seed %llu, case %u, day %d: %s by member %u (channel %u, marks %x) was allowed, "
                 "and broke %s",
                 (unsigned long long)w.seed, (unsigned)no, (int)w.today,
                 tl_type_find(entry.type)->name, (unsigned)who, plan->channel,
                 (unsigned)plan->marks, w.violation);
}

/* Some acts are tried several times in a day, which is what caps are about. */
static void ask_some(uint32_t no)
{
    const struct tl_case c = rig_case(&w.rig, no);
    const struct tl_body_act plan = some_plan(&c);
    const uint32_t who = roll(12) == 0 ? SOUTH : roll(4) == 0 ? CITY : c.holder;

    for (uint32_t i = roll(4) == 0 ? 4 : 1; i > 0; i--)
        ask(no, who, &plan);
}

/* ---- histories ---- */

static void row_add(enum tl_law rule, int64_t first, int64_t second, int64_t third, int64_t fourth)
{
    uint32_t at = policy.law_count++;

    for (; at > 0 && policy.law[at - 1].rule > rule; at--)
        policy.law[at] = policy.law[at - 1];
    policy.law[at] = (struct tl_law_row){
        (uint8_t)rule, "US-XX", 0, TL_DATE_NONE, "for the test", {first, second, third, fourth}};
}

/* With the shipped figures no history is long enough for an erasure or a re-age. */
static void shorten_waits(void)
{
    for (uint32_t i = 0; i < policy.law_count; i++) {
        if (policy.law[i].rule == TL_LAW_RF_30)
            policy.law[i].number[0] = 0;
        else if (policy.law[i].rule == TL_LAW_US_01)
            policy.law[i].number[3] = 0;
    }
}

static void open_debt(uint32_t person, uint32_t no)
{
    static const uint8_t zones[] = {0x40, 0x00, 0x40, 0x01};
    const uint8_t subject[TL_HASH_BYTES] = {1, (uint8_t)person};
    struct tl_body_agreement debt =
        shipped_debt(&policy, w.today - (int32_t)roll(roll(6) == 0 ? 1300 : 150), 150000);
    const struct tl_body_preferences home = {.zones = tl_bytes(zones, 2 + 2 * (size_t)roll(2)),
                                             .residence = tl_bytes_str("kings")};

    debt.subject = tl_bytes(subject, sizeof subject);
    debt.opened_on = debt.due_on - 300;
    rig_send(&w.rig, CITY, TL_ENTRY_AGREEMENT, no, w.today, NULL, &debt);
    rig_send(&w.rig, CITY, TL_ENTRY_PREFERENCES, no, w.today, NULL, &home);
    if (roll(3) != 0)
        rig_send(&w.rig, CITY, TL_ENTRY_PLACEMENT_OFFER, no, w.today, NULL,
                 &(struct tl_body_offer){.agency = tl_bytes_str("agency-a")});
}

static void lot(const struct tl_policy *shipped, uint64_t seed)
{
    memset(&w, 0, sizeof w);
    w.seed = seed;
    w.state = seed * 2654435761u + 88172645463325252u;
    w.today = SHIPPED_START;
    w.on_record = seed % 8 == 0;
    policy = *shipped;
    if (seed % 4 == 1)
        shorten_waits();
    if (w.on_record)
        row_add(TL_LAW_PM_01, 1, 0, 0, 0);
    if (seed % 3 != 0) {
        row_add(TL_LAW_ST_01, 3, 7, seed % 3 == 1, seed % 3 == 2);
        row_add(TL_LAW_ST_02, 1, 7, 0, 0);
    }
    shipped_open(&w.rig, 1);
    w.rig.watch.decision = see;
    rig_publish(&w.rig, &policy);
    for (uint32_t person = 0; person < PEOPLE; person++) {
        w.debts[person] = 1 + roll(DEBTS);
        for (uint32_t i = 0; i < w.debts[person]; i++)
            open_debt(person, person * DEBTS + i);
    }
    for (uint32_t round = 0; round < ROUNDS; round++) {
        for (uint32_t person = 0; person < PEOPLE; person++) {
            happen(person * DEBTS + roll(w.debts[person]));
            ask_some(person * DEBTS + roll(w.debts[person]));
            ask_some(person * DEBTS + roll(w.debts[person]));
        }
        w.today += 1 + (int32_t)(roll(4) == 0 ? roll(40) : roll(3));
        rig_day(&w.rig, w.today - 1);
    }
    rig_close(&w.rig);
}

static void what_is_allowed_is_no_violation(void **state)
{
    static struct tl_policy shipped;

    (void)state;
    shipped_load(&shipped, "us-consumer");
    for (uint64_t done = 0; done < histories; done += PEOPLE)
        lot(&shipped, first_seed + done / PEOPLE);
    for (uint32_t i = 0; i < TL_ACTS; i++) {
        print_message("%-10s %9llu allowed %9llu denied\n", tl_name_of(&tl_act_kind_names, i),
                      (unsigned long long)allowed[i], (unsigned long long)denied[i]);
        assert_true(histories < 400 || (allowed[i] > 0 && denied[i] > 0));
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_is_allowed_is_no_violation)};

    if (argc > 1)
        histories = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    (void)printf("%llu histories, seeds from %llu\n", (unsigned long long)histories,
                 (unsigned long long)first_seed);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
