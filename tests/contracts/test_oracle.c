/* Whatever leave is given, and whatever is done by itself, an independent opinion
 * goes through all rules and finds none that forbids it; and what is denied is
 * denied by just the rules it finds.
 *
 *   test_oracle [CASES [SEED]]
 *
 * Random lives of consumer debts: people are called, object, dispute, pay, are
 * sued, and at every turn somebody asks for leave. */
#include "naive_permit.h"
#include "script.h"

#include "tl/facets.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { LOT = 20, ROUNDS = 40, START = 10000 };

static uint64_t cases_wanted = 320;
static uint64_t first_seed = 1;

static struct tl_policy policy;

struct life {
    struct naive_history h;
    uint64_t items;
    uint32_t held_by; /* a bit for each agency that has had the debt */
    char name[24];    /* of the last letter or payment */
    char paid[24];
    char back[24]; /* of the payment that is taken back */
};

struct world {
    struct rig rig;
    uint64_t seed;
    int32_t today;
    int missing; /* the rule whose row nobody wrote; -1: none */
    struct life life[LOT];
    struct tl_body_permitted answer;
    char rules[256];
    bool answered;
    uint64_t asked;
    uint64_t given;
    uint64_t found[TL_LAW_COUNT]; /* how often each rule forbade something */
};

#define ROLL(sides) script_roll(&w->seed, (sides))

/* The oracle knows the rules that deny an act.  test_verdict checks the others. */
static void keep_denying(char *out, struct tl_bytes ids)
{
    out[0] = '\0';
    for (size_t at = 0; at < ids.len; at += sizeof "RF-01") {
        uint8_t rule;

        assert_true(tl_law_find(tl_bytes(ids.ptr + at, strlen("RF-01")), &rule));
        if ((tl_law_rule((enum tl_law)rule)->modes & TL_LAW_DENY) == 0)
            continue;
        (void)strcat(out, out[0] == '\0' ? "" : ",");
        (void)strcat(out, tl_law_rule((enum tl_law)rule)->id);
    }
}

/* Only the second tier may offer a debt to an agency that has had it. */
static void see_placement(struct world *w, const struct tl_decision *d, uint32_t agency)
{
    struct life *life = w->life;

    while (memcmp(rig_id((uint32_t)(life - w->life)).b, d->case_id.b, TL_ID_BYTES) != 0)
        life++;
    if (d->type == TL_DECISION_PLACEMENT_ACCEPTED)
        life->held_by |= 1u << agency;
    else if (tl_bytes_eq(d->rule, tl_bytes_str("hand-over")))
        assert_int_equal(life->held_by >> agency & 1u, 0);
}

static void see_answer(void *host, const struct tl_decision *d, const union tl_body *body)
{
    struct world *w = host;

    if (d->type == TL_DECISION_PLACEMENT_OFFERED || d->type == TL_DECISION_PLACEMENT_ACCEPTED)
        see_placement(w, d, body->placement.agency);
    if (d->type != TL_DECISION_PERMIT_RESULT)
        return;
    w->answered = true;
    w->answer = body->permitted;
    assert_int_equal(w->answer.allowed, w->answer.rules.len == 0);
    keep_denying(w->rules, w->answer.rules);
}

/* What nobody looked up is not allowed: such a rule denies what it is about. */
static void opinion(const struct world *w, bool broken[TL_LAW_COUNT], uint32_t no,
                    const struct tl_case *c, uint32_t who, int64_t time_s,
                    const struct tl_body_act *act)
{
    naive_forbids(broken, &w->life[no].h, c, who, w->today, time_s, act);
    broken[TL_LAW_AM_01] = (act->act == TL_ACT_CONTACT || act->act == TL_ACT_NOTICE) &&
                           act->amount_minor > tl_case_balance(c);
    broken[TL_LAW_JU_01] = w->missing == TL_LAW_JU_01;
    broken[TL_LAW_FC_13] = w->missing == TL_LAW_FC_13 && act->act == TL_ACT_FURNISH;
    broken[TL_LAW_US_10] =
        w->missing == TL_LAW_US_10 && (act->act == TL_ACT_PLACE || act->act == TL_ACT_SELL);
}

static int missing_in(uint64_t seed)
{
    return seed % 8 == 5   ? TL_LAW_JU_01
           : seed % 8 == 6 ? TL_LAW_FC_13
           : seed % 8 == 7 ? TL_LAW_US_10
                           : -1;
}

static void row_drop(int rule)
{
    uint8_t kept = 0;

    for (uint8_t i = 0; i < policy.law_count; i++) {
        if (policy.law[i].rule != rule)
            policy.law[kept++] = policy.law[i];
    }
    policy.law_count = kept;
}

/* A debt that comes back goes to a second tier, which prefers an agency that has not had it. */
static void second_tier(void)
{
    struct tl_rule *rule = rig_rule(&policy, "second", TL_ACTION_OFFER_PLACEMENT);

    rule->anchor = TL_FEATURE_RECALLED_ON;
    rule->days = 2;
    rule->times = 5;
    rule->tier = policy.tier_count = 1;
    policy.tier[0] = (struct tl_tier){.agency_count = 2,
                                      .agency = {{"agency-b", 3, 0}, {"agency-a", 1, 0}},
                                      .again = TL_AGAIN_LAST,
                                      .months = 2,
                                      .min_debts = 1,
                                      .floor_percent = 50,
                                      .ceiling_percent = 200};
}

static void policy_ready(int missing)
{
    struct tl_rule *rule;

    tl_policy_init(&policy);
    (void)strcpy(policy.name, "fines");
    (void)strcpy(policy.title, "consumers");
    naive_policy(&policy);
    row_drop(missing);
    policy.agency_count = 2;
    policy.agency[0] = (struct tl_policy_agency){.id = "agency-a", .weight = 1};
    policy.agency[1] = (struct tl_policy_agency){.id = "agency-b", .weight = 1};
    rule = rig_rule(&policy, "late", TL_ACTION_SET_STAGE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 1;
    rule->from_stages = tl_stage_bit(TL_STAGE_CURRENT);
    rule->stage = TL_STAGE_OVERDUE;
    rule = rig_rule(&policy, "hand-over", TL_ACTION_OFFER_PLACEMENT);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 60;
    rule->every_days = 7;
    rule->times = 5;
    rule = rig_rule(&policy, "tell", TL_ACTION_FURNISH_ELIGIBLE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 30;
    rule->every_days = 7;
    rule->times = 5;
}

/* ---- what happens ------------------------------------------------------------------ */

static void agreement(struct world *w, uint32_t no)
{
    static const int64_t sums[] = {49999, 50000, 150000};
    struct tl_body_agreement body = {.debt_class = TL_DEBT_CONSUMER,
                                     .product = tl_bytes_str(ROLL(3) == 0 ? "medical" : "card"),
                                     .jurisdiction = tl_bytes_str("US-XX"),
                                     .currency = 978,
                                     .policy = tl_bytes_str("fines"),
                                     .principal_minor = sums[ROLL(3)]};

    body.due_on = w->today - (int32_t)ROLL(3) * 1400 - (int32_t)ROLL(120) + 20;
    body.opened_on = body.due_on - (int32_t)ROLL(400);
    if (ROLL(6) == 0)
        body.due_on = TL_DATE_NONE;
    rig_send(&w->rig, CITY, TL_ENTRY_AGREEMENT, no, w->today, NULL, &body);
}

static uint32_t party(struct world *w, uint32_t no)
{
    return ROLL(3) == 0 ? (uint32_t)CITY : rig_case(&w->rig, no).holder;
}

static uint32_t some_marks(struct world *w)
{
    return ROLL(2) == 0 ? 0 : 1u << ROLL(18);
}

static void a_contact(struct world *w, struct tl_body_contact *b)
{
    *b = (struct tl_body_contact){.channel = (uint8_t)(ROLL(2) == 0 ? 0 : ROLL(TL_CHANNELS)),
                                  .person = (uint8_t)(ROLL(2) == 0 ? 0 : ROLL(5)),
                                  .purpose = (uint8_t)(ROLL(4) == 0 ? ROLL(4) : 0),
                                  .outcome = (uint8_t)ROLL(8),
                                  .place = (uint8_t)ROLL(3),
                                  .marks = some_marks(w)};
}

static int32_t some_day(struct world *w)
{
    return ROLL(3) == 0 ? TL_DATE_NONE : w->today + (int32_t)ROLL(40) - 5;
}

static void preferred(struct world *w, struct tl_body_preferences *b)
{
    static const uint8_t zones[] = {0xfe, 0xd4, 0xfe, 0x98, 0x00, 0x3c,
                                    0x40, 0x00, 0x40, 0x03, 0x40, 0x04};
    size_t from = 2 * ROLL(4);
    static const uint16_t hours[] = {0, 540, 600, 660, 1200};

    *b = (struct tl_body_preferences){.zones = tl_bytes(zones + from, 2 * ROLL(4)),
                                      .quiet_from_min = hours[ROLL(5)],
                                      .quiet_to_min = hours[ROLL(5)],
                                      .no_work = ROLL(2) == 0,
                                      .residence = tl_bytes_str(ROLL(2) == 0 ? "kings" : "bronx")};
    if (ROLL(3) == 0)
        b->signed_in = tl_bytes_str("queens");
}

/* What was said is taken back, or members look for the place themselves. */
static uint16_t looked_for(struct world *w, struct naive_entry *e)
{
    static const uint8_t zones[] = {0x40, 0x01, 0x40, 0x02, 0x40, 0x07};

    if (ROLL(2) == 0) {
        e->body.zones_found.zones = tl_bytes(zones, 2 * ROLL(4));
        return TL_ENTRY_ZONES_FOUND;
    }
    e->body.preferences_end =
        (struct tl_body_preferences_end){0, ROLL(2) == 0, ROLL(2) == 0, ROLL(2) == 0, ROLL(2) == 0};
    return TL_ENTRY_PREFERENCES_END;
}

/* Fills in one entry of a kind, and says who writes it; 0: none this time. */
static uint16_t person_event(struct world *w, struct naive_entry *e)
{
    static const uint16_t types[] = {TL_ENTRY_ATTORNEY_REPRESENTED,
                                     TL_ENTRY_ATTORNEY_ENDED,
                                     TL_ENTRY_BANKRUPTCY_FILED,
                                     TL_ENTRY_BANKRUPTCY_DISMISSED,
                                     TL_ENTRY_BANKRUPTCY_DISMISSED,
                                     TL_ENTRY_REAFFIRMED,
                                     TL_ENTRY_DECEASED,
                                     TL_ENTRY_IDTHEFT_REPORT,
                                     TL_ENTRY_IDTHEFT_BLOCK,
                                     TL_ENTRY_IDTHEFT_RESCIND,
                                     TL_ENTRY_IDTHEFT_RESCIND,
                                     TL_ENTRY_TRAFFICKING_BLOCK,
                                     TL_ENTRY_TRAFFICKING_ENDED,
                                     TL_ENTRY_SCRA_ACTIVE,
                                     TL_ENTRY_SCRA_ENDED,
                                     TL_ENTRY_ACCOUNT_CLOSED,
                                     TL_ENTRY_HARDSHIP,
                                     TL_ENTRY_FORBEARANCE_ENDED,
                                     TL_ENTRY_CEASE_COMMUNICATION};
    uint16_t type = types[ROLL(sizeof types / sizeof types[0])];

    if (type == TL_ENTRY_DECEASED && ROLL(4) != 0)
        return 0; /* nothing ends it */
    if (type == TL_ENTRY_CEASE_COMMUNICATION) {
        if (ROLL(3) != 0)
            return 0;
        e->body.cease.written = ROLL(2) == 0;
    }
    if (type == TL_ENTRY_HARDSHIP)
        e->body.hardship.until_on = e->body.hardship.from_on = TL_DATE_NONE;
    if (type == TL_ENTRY_SCRA_ACTIVE)
        e->body.service.until_on = e->body.service.from_on = TL_DATE_NONE;
    if (type == TL_ENTRY_DECEASED)
        e->body.deceased.died_on = w->today;
    e->who = tl_type_find(type)->roles == TL_ROLE_BUREAU ||
                     (type == TL_ENTRY_IDTHEFT_REPORT && w->today % 4 != 0)
                 ? (uint32_t)BUREAU
                 : (uint32_t)CITY;
    return type;
}

static uint16_t of_reach(struct world *w, uint32_t no, struct naive_entry *e)
{
    e->who = party(w, no);
    switch (ROLL(9)) {
    case 0:
        preferred(w, &e->body.preferences);
        return TL_ENTRY_PREFERENCES;
    case 8:
        return looked_for(w, e);
    case 1:
    case 2:
        e->body.consent =
            (struct tl_body_consent){0, (uint8_t)ROLL(TL_CONSENTS), some_day(w), some_day(w)};
        return ROLL(4) == 0 ? TL_ENTRY_CONSENT_REVOKE : TL_ENTRY_CONSENT;
    case 3:
        e->body.opt_out.channel = (uint8_t)ROLL(4);
        return TL_ENTRY_OPT_OUT;
    case 4:
    case 5:
        e->body.address = (struct tl_body_address){0, (uint8_t)(1 + ROLL(3)), (uint8_t)ROLL(4)};
        return TL_ENTRY_ADDRESS;
    default:
        a_contact(w, &e->body.contact);
        return ROLL(3) == 0 ? TL_ENTRY_CONTACT_INBOUND : TL_ENTRY_CONTACT_ATTEMPT;
    }
}

static void name_it(struct life *life, uint32_t no, char *name)
{
    (void)snprintf(name, sizeof life->name, "c%u-%llu", (unsigned)no,
                   (unsigned long long)++life->items);
}

static uint16_t of_letters(struct world *w, uint32_t no, struct naive_entry *e)
{
    struct life *life = &w->life[no];
    struct tl_body_validation *b = &e->body.validation;

    e->who = rig_case(&w->rig, no).holder;
    switch (ROLL(5)) {
    case 0:
        *b = (struct tl_body_validation){
            .itemised_on = w->today - 10, .itemised_minor = 5, .now_minor = 5, .channel = 1};
        name_it(life, no, life->name);
        e->item = life->items;
        return TL_ENTRY_VALIDATION_NOTICE;
    case 1:
        if (life->name[0] == '\0')
            return 0;
        e->body.delivery = (struct tl_body_delivery){tl_bytes_str(life->name), ROLL(3) == 0};
        e->item = life->h.at[life->h.count - 1].item;
        return e->item == 0 ? 0 : TL_ENTRY_DELIVERY_RESULT; /* of the very last thing sent */
    case 2:
        a_contact(w, &e->body.contact);
        e->body.contact.channel = TL_CHANNEL_LETTER;
        name_it(life, no, life->name);
        e->item = life->items;
        return TL_ENTRY_CONTACT_ATTEMPT;
    default:
        e->body.notice = (struct tl_body_notice){.kind = (uint8_t)ROLL(TL_NOTICE_TRANSFER + 1),
                                                 .channel = tl_bytes_str("post")};
        return TL_ENTRY_NOTICE;
    }
}

static uint16_t of_bureaus(struct world *w, struct naive_entry *e)
{
    switch (ROLL(5)) {
    case 0:
    case 1:
        e->who = BUREAU;
        e->body.acdv_opened = (struct tl_body_acdv_opened){.control = tl_bytes_str("c")};
        return TL_ENTRY_ACDV_OPENED;
    case 2:
        e->body.certified.not_fraud = ROLL(3) != 0;
        return TL_ENTRY_TRADELINE_CERTIFIED;
    default:
        e->body.acdv_result =
            (struct tl_body_acdv_result){.control = tl_bytes_str("c"), .outcome = (uint8_t)ROLL(4)};
        return TL_ENTRY_ACDV_ANSWER;
    }
}

static uint16_t of_disputes(struct world *w, struct naive_entry *e)
{
    e->who = CITY;
    if (ROLL(2) == 0)
        return of_bureaus(w, e);
    if (ROLL(2) == 0) {
        e->body.resolution = (struct tl_body_resolution){
            tl_bytes_str(ROLL(3) == 0 ? "billing" : "d"), TL_OUTCOME_REJECTED, 0};
        return TL_ENTRY_DISPUTE_RESOLVED;
    }
    e->body.dispute = (struct tl_body_dispute){
        tl_bytes_str(ROLL(2) == 0 ? "d" : "e"), (uint8_t)ROLL(TL_REGIME_APPEAL + 1), 0,
        ROLL(3) == 0 ? 1 + (int64_t)ROLL(150000) : 0, ROLL(3) != 0};
    if (e->body.dispute.regime == TL_REGIME_FCBA)
        e->body.dispute.dispute = tl_bytes_str("billing");
    return TL_ENTRY_DISPUTE_OPENED;
}

static uint16_t of_money(struct world *w, uint32_t no, struct naive_entry *e)
{
    static const char *const codes[] = {"R01", "R02", "R10"};
    struct life *life = &w->life[no];

    e->who = CITY;
    switch (ROLL(10)) {
    case 8:
        e->body.debit_notice =
            (struct tl_body_debit_notice){.amount_minor = 4000 + 1000 * (int64_t)ROLL(3),
                                          .debit_on = w->today + (int32_t)ROLL(20)};
        return TL_ENTRY_DEBIT_NOTICE;
    case 9:
        e->body.return_code = (struct tl_body_return_code){.code = tl_bytes_str(codes[ROLL(3)])};
        return TL_ENTRY_RETURN_CODE;
    case 0:
        e->body.postdated =
            (struct tl_body_postdated){tl_bytes_str("c"), 100, w->today + (int32_t)ROLL(20)};
        return TL_ENTRY_POSTDATED;
    case 1:
    case 2:
        e->body.autopay = (struct tl_body_autopay){5000, TL_DATE_NONE, ROLL(2) == 0};
        return TL_ENTRY_AUTOPAY_AUTHORISE;
    case 3:
        memset(&e->body, 0, sizeof e->body);
        return TL_ENTRY_AUTOPAY_REVOKE;
    case 4:
        if (life->paid[0] == '\0')
            return 0;
        (void)strcpy(life->back, life->paid);
        e->body.reversal =
            (struct tl_body_reversal){tl_bytes_str(life->back), (uint8_t)ROLL(4), 0, TL_BYTES_NONE};
        life->paid[0] = '\0';
        return TL_ENTRY_PAYMENT_REVERSAL;
    case 5:
        if (ROLL(4) != 0)
            return 0;
        e->body.waiver.from_on = w->today + (int32_t)ROLL(10);
        return TL_ENTRY_INTEREST_WAIVED;
    default:
        name_it(life, no, life->paid);
        e->body.payment = (struct tl_body_payment){tl_bytes_str(life->paid),
                                                   ROLL(12) == 0 ? 150000 : 1 + (int64_t)ROLL(4000),
                                                   TL_PAY_TRANSFER};
        if (ROLL(2) == 0) {
            e->body.payment.amount_minor = 4000 + 1000 * (int64_t)ROLL(3);
            e->body.payment.method = TL_PAY_DIRECT_DEBIT;
        }
        return TL_ENTRY_PAYMENT;
    }
}

static uint16_t of_custody(struct world *w, uint32_t no, struct naive_entry *e)
{
    struct tl_case c = rig_case(&w->rig, no);

    memset(&e->body, 0, sizeof e->body);
    e->who = CITY;
    switch (ROLL(7)) {
    case 0:
        if (ROLL(3) != 0)
            return 0;
        return TL_ENTRY_PLACEMENT_RECALL;
    case 1:
        e->body.furnished = (struct tl_body_furnished){
            202401, ROLL(3) == 0 ? 11 : 71,         tl_case_balance(&c), false,
            false,  ROLL(2) == 0 ? 0 : 1u << BUREAU};
        return ROLL(2) == 0 ? TL_ENTRY_FURNISHED : TL_ENTRY_FURNISH_CORRECT;
    case 2:
        e->body.scra.result = ROLL(3) == 0 ? TL_SCRA_UNKNOWN : TL_SCRA_NOT_ON_DUTY;
        return TL_ENTRY_SCRA_CHECK;
    case 3:
        e->body.hold = (struct tl_body_hold){(uint8_t)ROLL(TL_HOLDS), TL_BYTES_NONE};
        return ROLL(3) == 0 ? TL_ENTRY_HOLD_SET : TL_ENTRY_HOLD_RELEASE;
    case 4:
        e->body.reage.due_on = w->today + 30;
        return TL_ENTRY_REAGE;
    case 5:
        if (ROLL(6) != 0)
            return 0;
        return TL_ENTRY_CHARGE_OFF;
    default:
        if (c.placement == TL_PLACEMENT_OFFERED) {
            e->who = c.agency;
            return TL_ENTRY_PLACEMENT_ACCEPT;
        }
        e->body.offer.agency = tl_bytes_str(ROLL(2) == 0 ? "agency-a" : "agency-b");
        return TL_ENTRY_PLACEMENT_OFFER;
    }
}

/* ---- what is asked ------------------------------------------------------------------- */

static const char *ids_of(const bool broken[TL_LAW_COUNT])
{
    static char text[256];

    text[0] = '\0';
    for (uint32_t i = 0; i < TL_LAW_COUNT; i++) {
        if (!broken[i])
            continue;
        (void)strcat(text, text[0] == '\0' ? "" : ",");
        (void)strcat(text, tl_law_rule((enum tl_law)i)->id);
    }
    return text;
}

static void ask(struct world *w, uint32_t no)
{
    static const char *const places[] = {"", "kings", "queens", "bronx"};
    struct tl_case c = rig_case(&w->rig, no);
    struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST, .value_date = w->today};
    uint32_t who = party(w, no);
    bool broken[TL_LAW_COUNT];
    struct tl_body_act act = {.act = (uint8_t)ROLL(TL_ACTS),
                              .channel = (uint8_t)ROLL(TL_CHANNELS),
                              .person = (uint8_t)(ROLL(2) == 0 ? 0 : ROLL(5)),
                              .purpose = (uint8_t)(ROLL(3) == 0 ? ROLL(4) : 0),
                              .place = (uint8_t)ROLL(3),
                              .marks = some_marks(w),
                              .bucket = (uint8_t)ROLL(5),
                              .clause = tl_bytes_str(ROLL(2) == 0 ? "" : "section-2"),
                              .venue = tl_bytes_str(places[ROLL(4)])};

    if (ROLL(2) == 0)
        act.act = TL_ACT_CONTACT;
    if (act.act == TL_ACT_CONTACT)
        act.clause = TL_BYTES_NONE; /* it would name a third party */
    if (act.act == TL_ACT_DEBIT && ROLL(2) == 0)
        act.marks |= TL_MARK_INSTRUMENT;
    if ((act.act == TL_ACT_CONTACT || act.act == TL_ACT_SUE) && ROLL(3) == 0)
        act.amount_minor = 1 + (int64_t)ROLL(150000);
    if (act.act == TL_ACT_DEBIT)
        act.amount_minor = 4000 + 1000 * (int64_t)ROLL(3);
    else if (act.act == TL_ACT_FURNISH && ROLL(2) == 0)
        act.amount_minor = tl_case_balance(&c) + (int64_t)ROLL(2);
    entry.case_id = rig_id(no);
    if (ROLL(6) != 0)
        entry.event_time_s = (int64_t)w->today * 86400 + (int64_t)ROLL(1440) * 60;
    opinion(w, broken, no, &c, who, entry.event_time_s, &act);
    w->answered = false;
    rig_put(&w->rig, who, &entry, &act);
    assert_true(w->answered);
    if (strcmp(w->rules, ids_of(broken)) != 0)
        fail_msg("case %u, day %d, %s by member %u, channel %u, person %u, marks %x: the engine "
                 "says \"%s\", the oracle \"%s\"",
                 (unsigned)no, (int)w->today, tl_name_of(&tl_act_kind_names, act.act),
                 (unsigned)who, act.channel, act.person, (unsigned)act.marks, w->rules,
                 ids_of(broken));
    w->asked++;
    w->given += w->answer.allowed;
    for (uint32_t i = 0; i < TL_LAW_COUNT; i++)
        w->found[i] += broken[i];
}

/* ---- what is done --------------------------------------------------------------------- */

static bool lawful(const struct world *w, uint32_t no, const struct tl_case *c, uint32_t who,
                   enum tl_act_kind kind, uint32_t licensee)
{
    const struct tl_body_act act = {.act = (uint8_t)kind};
    bool broken[TL_LAW_COUNT];
    bool unlicensed[TL_LAW_COUNT];

    opinion(w, broken, no, c, who, 0, &act);
    opinion(w, unlicensed, no, c, licensee, 0, &act);
    broken[TL_LAW_US_11] = unlicensed[TL_LAW_US_11]; /* his, whom it is placed with */
    return ids_of(broken)[0] == '\0';
}

/* Which act an entry is, that is denied when a rule forbids it. */
static bool act_of(const struct naive_entry *e, enum tl_act_kind *kind)
{
    *kind = e->type == TL_ENTRY_REAGE ? TL_ACT_REAGE : TL_ACT_PLACE;
    return e->type == TL_ENTRY_REAGE || e->type == TL_ENTRY_PLACEMENT_OFFER ||
           e->type == TL_ENTRY_PLACEMENT_ACCEPT;
}

static bool has_billing_error(const struct tl_case *c)
{
    struct tl_list list = c->disputes;
    struct tl_open_dispute dispute;
    bool found = false;

    while (tl_list_next(&list, &tl_open_dispute_record, &dispute))
        found = found || dispute.regime == TL_REGIME_FCBA;
    return found;
}

static void happen(struct world *w, uint32_t no, struct naive_entry *e)
{
    struct life *life = &w->life[no];
    struct tl_case c = rig_case(&w->rig, no);
    uint32_t denied = rig_count(&w->rig, TL_DECISION_DENIED, no);
    uint32_t licensee = e->who;
    enum tl_act_kind kind;
    bool done;
    uint8_t disputes[TL_CASE_DISPUTES_MAX * 64u];

    /* The case borrows from the state, which the entry changes. */
    if (c.disputes.count != 0)
        c.disputes.raw.ptr = memcpy(disputes, c.disputes.raw.ptr, c.disputes.raw.len);
    e->on = w->today;
    e->billing = e->type == TL_ENTRY_DISPUTE_RESOLVED &&
                 tl_bytes_eq(e->body.resolution.dispute, tl_bytes_str("billing")) &&
                 has_billing_error(&c);
    e->unreported = c.reporting != TL_REPORTING_FURNISHED;
    e->agency = c.placement == TL_PLACEMENT_NONE ? -1 : (int)c.agency;
    if (e->type == TL_ENTRY_PLACEMENT_OFFER)
        licensee = e->body.offer.agency.ptr[7] == 'a' ? NORTH : SOUTH;
    rig_send(&w->rig, e->who, (enum tl_type)e->type, no, w->today,
             e->item != 0 && e->type != TL_ENTRY_DELIVERY_RESULT ? life->name : NULL, &e->body);
    done = rig_count(&w->rig, TL_DECISION_DENIED, no) == denied;
    if (done && act_of(e, &kind) && !lawful(w, no, &c, e->who, kind, licensee))
        fail_msg("case %u, day %d: an entry of type %u is let through", (unsigned)no, (int)w->today,
                 (unsigned)e->type);
    if (e->type == TL_ENTRY_CONTACT_INBOUND && e->body.contact.outcome == TL_CONTACT_WRONG_PERSON &&
        (e->body.contact.person == TL_PERSON_DEBTOR ||
         e->body.contact.person == TL_PERSON_FAMILY)) {
        e->type = TL_ENTRY_ADDRESS; /* that is all it tells */
        e->body.address = (struct tl_body_address){0, e->body.contact.channel, TL_ADDRESS_WRONG};
    }
    if (done)
        life->h.at[life->h.count++] = *e;
}

static void licence(struct world *w)
{
    struct tl_body_licence body = {tl_bytes_str("agency-a"), tl_bytes_str("US-XX"), w->today - 5,
                                   ROLL(2) == 0 ? TL_DATE_NONE : w->today + (int32_t)ROLL(60)};
    struct naive_entry e = {.type = TL_ENTRY_LICENCE, .who = NORTH, .on = w->today};

    if (ROLL(2) == 0) {
        body.member = tl_bytes_str("agency-b");
        e.who = SOUTH;
    }
    e.body.licence = body;
    rig_send(&w->rig, e.who, TL_ENTRY_LICENCE, 0, w->today, NULL, &body);
    for (uint32_t no = 0; no < LOT; no++) {
        if (w->life[no].h.count < NAIVE_ENTRIES)
            w->life[no].h.at[w->life[no].h.count++] = e;
    }
}

static void turn(struct world *w, uint32_t no)
{
    struct naive_entry e = {.who = CITY};

    if (w->life[no].h.count + 2 >= NAIVE_ENTRIES)
        return;
    switch (ROLL(8)) {
    case 0:
        e.type = person_event(w, &e);
        break;
    case 1:
        e.type = of_disputes(w, &e);
        break;
    case 2:
        e.type = of_money(w, no, &e);
        break;
    case 3:
    case 4:
        e.type = of_custody(w, no, &e);
        break;
    case 5:
        e.type = of_letters(w, no, &e);
        break;
    default:
        e.type = of_reach(w, no, &e);
        break;
    }
    if (e.type != 0)
        happen(w, no, &e);
}

/* Somebody rings and rings. */
static void ring(struct world *w, uint32_t no)
{
    for (uint32_t i = 0; i < 3; i++) {
        struct naive_entry e = {.who = rig_case(&w->rig, no).holder,
                                .type = TL_ENTRY_CONTACT_ATTEMPT};

        if (w->life[no].h.count + 2 >= NAIVE_ENTRIES)
            return;
        e.body.contact = (struct tl_body_contact){.outcome = (uint8_t)ROLL(5)};
        happen(w, no, &e);
    }
}

/* What timers did on days that are over. */
static void by_itself(struct world *w, uint32_t first)
{
    for (uint32_t i = first; i < w->rig.decisions; i++) {
        const struct rig_decision *d = &w->rig.decision[i];
        bool offered = d->type == TL_DECISION_PLACEMENT_OFFERED;

        for (uint32_t no = 0; no < LOT; no++) {
            struct tl_id id = rig_id(no);
            int32_t today = w->today;
            struct tl_case c;
            bool may;

            if ((!offered && d->type != TL_DECISION_FURNISH_ELIGIBLE) ||
                memcmp(id.b, d->case_id.b, sizeof id.b) != 0)
                continue;
            c = rig_case(&w->rig, no);
            w->today = d->date; /* a timer acts on its day, whenever it gets to run */
            may = lawful(w, no, &c, c.holder, offered ? TL_ACT_PLACE : TL_ACT_FURNISH,
                         offered ? c.agency : c.holder);
            w->today = today;
            if (!may)
                fail_msg("case %u, day %d: rule %s does what a rule of law forbids", (unsigned)no,
                         (int)w->today, d->rule);
        }
    }
}

/* Two of three are placed with an agency from the start, licensed as both are. */
static void begin(struct world *w, uint32_t no)
{
    struct naive_entry e = {.who = CITY, .type = TL_ENTRY_PLACEMENT_OFFER};

    agreement(w, no);
    if (ROLL(3) == 0)
        return;
    e.body.offer.agency = tl_bytes_str(ROLL(2) == 0 ? "agency-a" : "agency-b");
    happen(w, no, &e);
    e = (struct naive_entry){.who = rig_case(&w->rig, no).agency,
                             .type = TL_ENTRY_PLACEMENT_ACCEPT};
    if (rig_case(&w->rig, no).placement == TL_PLACEMENT_OFFERED)
        happen(w, no, &e);
}

static void lot(uint64_t seed, uint64_t found[TL_LAW_COUNT])
{
    struct world *w = calloc(1, sizeof *w);

    assert_non_null(w);
    w->seed = seed * 2654435761u + 88172645463325252u;
    w->today = START + 1;
    w->missing = missing_in(seed);
    policy_ready(w->missing);
    if (seed % 2 == 0)
        second_tier();
    rig_open(&w->rig, 0, 1);
    w->rig.watch = (struct rig_watch){.decision = see_answer, .host = w};
    rig_publish(&w->rig, &policy);
    rig_day(&w->rig, START);
    for (uint32_t i = 0; i < 8; i++)
        licence(w);
    for (uint32_t no = 0; no < LOT; no++)
        begin(w, no);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        uint32_t first;

        if (ROLL(8) == 0)
            licence(w);
        for (uint32_t no = 0; no < LOT; no++) {
            turn(w, no);
            turn(w, no);
            if (ROLL(20) == 0)
                ring(w, no);
            ask(w, no);
            ask(w, no);
        }
        w->today += 1 + (int32_t)(ROLL(3) == 0 ? ROLL(30) : ROLL(4));
        first = w->rig.decisions;
        rig_day(&w->rig, w->today - 1);
        by_itself(w, first);
    }
    assert_true((w->given > 0) == (w->missing != TL_LAW_JU_01) && w->given < w->asked);
    for (uint32_t i = 0; i < TL_LAW_COUNT; i++)
        found[i] += w->found[i];
    rig_books(&w->rig);
    rig_close(&w->rig);
    free(w);
}

/* Of the rules that can deny leave every one does, RF-25 apart: it is about what a
 * notice says, and leave is asked for before there is one. */
static void leave_is_given_where_no_rule_forbids_it(void **state)
{
    uint64_t found[TL_LAW_COUNT] = {0};
    uint32_t denying = 0;

    (void)state;
    for (uint64_t done = 0; done < cases_wanted; done += LOT) {
        print_message("           seed %llu\r", (unsigned long long)(first_seed + done / LOT));
        lot(first_seed + done / LOT, found);
    }
    for (uint32_t i = 0; i < TL_LAW_COUNT; i++) {
        denying += found[i] != 0;
        if (found[i] == 0 && (tl_law_rule((enum tl_law)i)->modes & TL_LAW_DENY) != 0)
            print_message("never denied by %s\n", tl_law_rule((enum tl_law)i)->id);
    }
    print_message("%u rules denied something\n", (unsigned)denying);
    if (cases_wanted >= 320)
        assert_true(denying >= 49);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(leave_is_given_where_no_rule_forbids_it),
    };

    if (argc > 1)
        cases_wanted = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    (void)printf("oracle: %llu cases, seeds from %llu\n", (unsigned long long)cases_wanted,
                 (unsigned long long)first_seed);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
