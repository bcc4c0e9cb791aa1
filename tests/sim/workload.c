/* What the clients write: debts, payments on each other's debts, days and changes, with some
 * entries that the contract must deny.  And the check of what came of them. */
#include "sim.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/contract.h"
#include "tl/law.h"
#include "tl/policy.h"

#include <stdio.h>
#include <stdlib.h>

#define CASES      8u
#define FIRST_DATE 10957
#define TODAY      ((int32_t)(EPOCH_MS / 86400000))

#define GUEST_TURNS 4u /* envelopes in which a guest joins, writes, ends, and writes in vain */

/* A guest's one debt has the guest's number. */
static struct tl_id case_id(uint64_t number)
{
    struct tl_id id = {{0xca, 0x5e}};

    if (number > UINT32_MAX)
        tl_put_u32be(id.b + 4, (uint32_t)(number >> 32));
    id.b[15] = (uint8_t)(1 + number % CASES);
    return id;
}

struct writing {
    struct sim *sim;
    struct tl_list entries;
    struct tl_buf *memory;
    uint32_t guest; /* that the entries are written for; 0: none */
};

static void write_entry(struct writing *w, enum tl_type type, uint64_t number, int32_t date,
                        const char *ref, const void *body)
{
    static uint8_t bytes[TL_ENTRY_BYTES_MAX];
    struct tl_buf one = tl_buf(bytes, sizeof bytes);
    struct tl_entry entry = {.type = (uint16_t)type, .value_date = date, .guest = w->guest};
    struct tl_entry_bytes item;

    if (tl_type_find((uint16_t)type)->about_case)
        entry.case_id = case_id(number);
    if (ref != NULL)
        entry.ext_ref = tl_bytes_str(ref);
    TL_CHECK(tl_entry_encode(&one, &entry, body));
    item.bytes = tl_buf_bytes(&one);
    tl_list_add(&w->entries, w->memory, &tl_entry_bytes_record, &item);
}

static struct tl_rule *add_rule(struct tl_policy *policy, const char *id, enum tl_action action)
{
    struct tl_rule *rule = &policy->rule[policy->rule_count++];

    tl_rule_init(rule, action);
    (void)snprintf(rule->id, sizeof rule->id, "%s", id);
    (void)snprintf(rule->citation, sizeof rule->citation, "by-law, section %s", id);
    return rule;
}

/* The policy is published once, so it can have tiers only if the ledger begins under the newest
 * rules.  In half of those histories nobody is an agency, so that every stranger stays one. */
static bool has_tiers(const struct options *options)
{
    return options->version >= DRAW_TIERS && options->adopts_in == 0 && options->seed % 2 == 0;
}

/* Every member is an agency.  A debt is recalled after ten days, and goes to another one. */
static void add_tiers(struct tl_policy *policy, uint32_t members)
{
    static const struct {
        const char *id;
        enum tl_action action;
        enum tl_feature anchor;
        int32_t days;
    } rules[] = {{"first", TL_ACTION_OFFER_PLACEMENT, TL_FEATURE_DUE_ON, 3},
                 {"recall", TL_ACTION_RECALL_PLACEMENT, TL_FEATURE_OFFERED_ON, 10},
                 {"second", TL_ACTION_OFFER_PLACEMENT, TL_FEATURE_RECALLED_ON, 1}};

    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        struct tl_rule *rule = add_rule(policy, rules[i].id, rules[i].action);
        struct tl_tier *tier = &policy->tier[policy->tier_count];

        rule->anchor = (uint8_t)rules[i].anchor;
        rule->days = rules[i].days;
        if (rules[i].action != TL_ACTION_OFFER_PLACEMENT)
            continue;
        policy->commission[policy->commission_count] =
            (struct tl_commission_terms){.name = {rules[i].id[0]},
                                         .tail_days = 30,
                                         .steps = 1,
                                         .rate_bp = {i == 0 ? 2500 : 4000}};
        *tier = (struct tl_tier){.commission = ++policy->commission_count,
                                 .months = 3,
                                 .min_debts = 1,
                                 .floor_percent = 50,
                                 .ceiling_percent = 200};
        for (; tier->agency_count < members; tier->agency_count++) {
            struct tl_policy_agency *agency = &tier->agency[tier->agency_count];

            (void)snprintf(agency->id, sizeof agency->id, "member-%u",
                           (unsigned)tier->agency_count);
            agency->weight = 1;
        }
        rule->tier = ++policy->tier_count;
    }
}

/* A penalty after two days. */
static void write_policy(struct writing *w)
{
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_policy *policy = grab(1, sizeof *policy);
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_body_policy body;
    struct tl_rule *rule;

    tl_policy_init(policy);
    policy->law[0] = (struct tl_law_row){TL_LAW_JU_01, "IT", 0, TL_DATE_NONE, "for the test", {0}};
    policy->law_count = 1;
    (void)snprintf(policy->name, sizeof policy->name, "short");
    (void)snprintf(policy->title, sizeof policy->title, "short terms");
    policy->agency_count = 1;
    policy->agency[0] = (struct tl_policy_agency){.id = "member-1", .weight = 100};
    rule = add_rule(policy, "penalty", TL_ACTION_ASSESS_FEE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 2;
    rule->from_stages = TL_STAGES_ALL;
    rule->fee = TL_FEE_FLAT;
    rule->bucket = TL_BUCKET_FEE;
    rule->amount_minor = 700;
    rule = add_rule(policy, "overdue", TL_ACTION_SET_STAGE);
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 1;
    rule->from_stages = tl_stage_bit(TL_STAGE_CURRENT);
    rule->stage = TL_STAGE_OVERDUE;
    if (has_tiers(&w->sim->options))
        add_tiers(policy, w->sim->options.members);
    TL_CHECK(tl_policy_encode(policy, &out));
    body.policy = tl_buf_bytes(&out);
    write_entry(w, TL_ENTRY_POLICY_PUBLISH, 0, FIRST_DATE, NULL, &body);
    free(policy);
}

static void write_agreement(struct writing *w, uint64_t number, int32_t date)
{
    struct tl_body_agreement body = {.debt_class = TL_DEBT_PUBLIC,
                                     .product = tl_bytes_str("fine"),
                                     .jurisdiction = tl_bytes_str("IT"),
                                     .currency = 978,
                                     .policy = tl_bytes_str("short"),
                                     .opened_on = date,
                                     .due_on = date + 1,
                                     .principal_minor = 5000 + (int64_t)(uint32_t)number};

    write_entry(w, TL_ENTRY_AGREEMENT, number, date, "agreement", &body);
}

static void write_payment(struct writing *w, uint64_t number, int32_t date, uint32_t client,
                          uint64_t sequence, int64_t amount_minor)
{
    struct tl_body_payment body = {.amount_minor = amount_minor, .method = TL_PAY_TRANSFER};
    char name[48];

    (void)snprintf(name, sizeof name, "pay-%u-%llu", client, (unsigned long long)sequence);
    body.payment = tl_bytes_str(name);
    write_entry(w, TL_ENTRY_PAYMENT, number, date, name, &body);
}

/* Mostly on another member's debt, as its processor. */
static void write_any_payment(struct writing *w, int32_t date, uint32_t client, uint64_t sequence)
{
    const uint64_t number = chance(w->sim, CASES);

    write_payment(w, number, date, client, sequence, 100 + (int64_t)chance(w->sim, 4000));
}

/* Every second owner never engages its neighbor, who pays on its debts all the same. */
static bool is_stranger(const struct sim *sim, uint32_t owner, uint32_t member)
{
    return owner % 2 == 1 && member == (owner + 1) % sim->options.members;
}

/* The members that have joined since the client last looked. */
static void write_engagements(struct writing *w, uint32_t client, int32_t date)
{
    struct sim *sim = w->sim;
    uint32_t *next = &sim->client[client].engaged;

    for (; *next < shape_of(&sim->options, sim->epoch).count; ++*next) {
        struct tl_member member;
        struct tl_body_engagement body = {.active = true};

        if (*next == client || is_stranger(sim, client, *next))
            continue;
        TL_CHECK(tl_genesis_member(&sim->everyone, *next, &member));
        body.member = member.id;
        write_entry(w, TL_ENTRY_ENGAGEMENT, 0, date, NULL, &body);
    }
}

static uint32_t guest_of(uint32_t client, uint64_t sequence)
{
    return tl_guest_number(1u + (uint32_t)(sequence / GUEST_TURNS), TL_GUEST_CREDITOR, client);
}

static void write_guest(struct writing *w, uint32_t client, uint64_t sequence, int32_t date)
{
    const uint32_t guest = guest_of(client, sequence);
    const uint64_t turn = sequence % GUEST_TURNS;
    const uint64_t debt = (uint64_t)guest << 32;

    if (turn % 2u == 0) {
        write_entry(w, TL_ENTRY_GUEST, 0, date, NULL,
                    &(struct tl_body_guest){guest, turn == 0, .settle_percent = 100});
        return;
    }
    w->guest = guest;
    if (turn == 1)
        write_agreement(w, debt, date);
    write_payment(w, debt, date, client, sequence, turn == 1 ? 100 : 7);
    w->guest = 0;
}

/* Whether a plan takes effect depends on its block's leader, and the state on that block's hash. */
static void write_trial(struct writing *w, uint32_t client, uint64_t sequence, int32_t date)
{
    uint8_t room[32];
    struct tl_buf arms = tl_buf(room, sizeof room);
    struct tl_body_experiment body = {.name = tl_bytes_str("trial"),
                                      .varies = TL_VARIES_TIMING,
                                      .size = CASES,
                                      .measure_days = 30,
                                      .ends_on = date + 1};

    for (int i = 0; i < 2; i++)
        tl_list_add(&body.arms, &arms, &tl_arm_record, &(struct tl_arm){body.name, 5000});
    if (sequence % 3 == 2)
        write_entry(w, TL_ENTRY_RISK_BAND, client + sequence - 1, date, NULL,
                    &(struct tl_body_risk_band){.band = (uint8_t)(sequence % 4)});
    else
        write_entry(w, TL_ENTRY_EXPERIMENT, 0, date, NULL, &body);
}

static void write_day(struct writing *w, int32_t date)
{
    struct tl_body_day body = {date};

    write_entry(w, TL_ENTRY_DAY_CLOSE, 0, date, NULL, &body);
}

/* Whoever writes moves the next change on: what is not its turn is denied. */
static void write_change(struct writing *w, int32_t date)
{
    uint64_t epoch = 1 + chance(w->sim, w->sim->options.epochs);
    struct tl_body_approve approve;
    struct tl_body_propose propose = {sim_plan(w->sim, epoch, &approve.plan)};

    /* No history reaches the first height, and the second is refused.  Older rules would freeze. */
    if (w->sim->options.version >= DRAW_DETOURS &&
        rules_of(&w->sim->options, epoch - 1) > RULES_UNGUARDED && chance(w->sim, 2) == 0) {
        const uint64_t height = chance(w->sim, 8) != 0 ? TL_EPOCH_AHEAD_MAX : 20310401;

        propose.plan = sim_plan_from(
            w->sim, (struct tl_epoch_plan){.number = epoch, .from_height = height}, &approve.plan);
        write_entry(w, TL_ENTRY_CHANGE_PROPOSE, 0, date, NULL, &propose);
        propose.plan = sim_plan(w->sim, epoch, &approve.plan);
    }
    if (chance(w->sim, 3) == 0)
        write_entry(w, TL_ENTRY_CHANGE_PROPOSE, 0, date, NULL, &propose);
    else
        write_entry(w, TL_ENTRY_CHANGE_APPROVE, 0, date, NULL, &approve);
}

struct tl_list workload_write(struct sim *sim, uint32_t client, struct tl_buf *memory)
{
    const uint64_t sequence = sim->client[client].sequence;
    const int32_t date = FIRST_DATE + (int32_t)(sequence / 2) * (has_tiers(&sim->options) ? 15 : 1);
    const bool guarded = rules_of(&sim->options, sim->epoch) > RULES_UNGUARDED;
    struct writing w = {.sim = sim, .memory = memory};

    if (guarded)
        write_engagements(&w, client, date);
    if (has_tiers(&sim->options) && sequence == 1)
        write_entry(&w, TL_ENTRY_PLACEMENT_STANDING, 0, date, NULL,
                    &(struct tl_body_standing){.accepts = true, .from_on = date});
    if (client == 0 && sequence == 1)
        write_policy(&w);
    else if (client == 0 && sequence % 2 == 0)
        write_day(&w, date);
    else if (sequence % 3 == 1)
        write_agreement(&w, client + sequence, date);
    else
        write_any_payment(&w, date, client, sequence);
    if (client != 0 && chance(sim, 3) == 0)
        write_any_payment(&w, date, client, sequence + 1000);
    if (client != 0 && sequence % 3 == 2) /* on the debt that it has just opened */
        write_payment(&w, client + sequence - 1, date, client, sequence + 2000, 100);
    if (guarded && sim->options.version >= DRAW_GUESTS)
        write_guest(&w, client, sequence, date);
    if (guarded && sim->options.version >= DRAW_TRIALS)
        write_trial(&w, client, sequence, date);
    if (guarded && sequence == 3 && shape_of(&sim->options, sim->epoch).count > 1)
        write_day(&w, TODAY); /* too early */
    if (sim->options.epochs != 0)
        write_change(&w, date);
    return w.entries;
}

/* ---- what came of it ---- */

static void count_decisions(struct host *host)
{
    struct tl_chain *chain = host->node->chain;
    struct result *result = &host->sim->result;
    uint64_t agreed = 0; /* the last epoch with a plan */

    result->payments = result->turned_away = result->replaced = result->second_tier =
        0; /* as the last machine has it */
    for (uint64_t at = 0; at < tl_chain_tip(chain)->log_size; at++) {
        struct tl_decision decision;
        struct tl_bytes bytes;
        struct tl_leaf leaf;

        TL_CHECK(tl_chain_leaf(chain, at, &bytes) == TL_OK);
        TL_CHECK(tl_record_decode(&tl_leaf_record, &leaf, bytes) == TL_OK);
        if (leaf.kind != TL_LEAF_DECISION)
            continue;
        TL_CHECK(tl_record_decode(&tl_decision_record, &decision, leaf.bytes) == TL_OK);
        if (decision.type == TL_DECISION_EPOCH_SCHEDULED) {
            union tl_body body;

            TL_CHECK(tl_decision_decode(&decision, &body, NULL, leaf.bytes) == TL_OK);
            result->replaced += body.scheduled.epoch == agreed;
            agreed = body.scheduled.epoch;
        }
        result->second_tier += decision.type == TL_DECISION_PLACEMENT_OFFERED &&
                               tl_bytes_eq(decision.rule, tl_bytes_str("second"));
        result->payments += decision.type == TL_DECISION_ALLOCATION;
        result->turned_away += decision.type == TL_DECISION_DENIED &&
                               tl_bytes_eq(decision.rule, tl_bytes_str(TL_AUTHORITY_RULE));
    }
}

/* An agency that has had the debt may take money on it, and so may the processors that it engaged.
 */
static bool is_of_an_agency(const struct sim *sim, const struct tl_case *c, uint32_t member)
{
    for (uint32_t agency = 0; agency < sim->options.members; agency++) {
        if (tl_case_was_held_by(c, agency) && !is_stranger(sim, agency, member))
            return true;
    }
    return false;
}

static void check_receivers(struct host *host, uint64_t number)
{
    const struct tl_id id = case_id(number);
    struct tl_case c;

    if (tl_case_load(&c, tl_chain_state(host->node->chain), &id) != TL_OK)
        return;
    for (uint32_t member = 0; member < host->sim->options.members; member++) {
        if ((c.receivers >> member & 1u) != 0 && is_stranger(host->sim, c.owner, member) &&
            !is_of_an_agency(host->sim, &c, member))
            fail_history(host->sim, SIM_DISAGREEMENT, "machine %u has taken a stranger's payment",
                         host->index);
    }
    if (c.placements != tl_popcount32(c.holders))
        fail_history(host->sim, SIM_DISAGREEMENT,
                     "machine %u has placed a debt twice with one agency", host->index);
}

static void check_guests(struct host *host, uint32_t client)
{
    for (uint64_t at = 0; at <= host->sim->client[client].sequence; at += GUEST_TURNS) {
        const struct tl_id id = case_id((uint64_t)guest_of(client, at) << 32);
        struct tl_case c;

        if (tl_case_load(&c, tl_chain_state(host->node->chain), &id) == TL_OK &&
            (c.owner != guest_of(client, at) || c.paid_minor != 100))
            fail_history(host->sim, SIM_DISAGREEMENT, "machine %u has a guest's debt wrong",
                         host->index);
    }
}

void workload_check(struct host *host)
{
    struct sim *sim = host->sim;
    struct tl_clock clock;

    if (host->base_height == 0)
        count_decisions(host);
    for (uint64_t number = 0; number < CASES && sim->options.adopts_in == 0; number++)
        check_receivers(host, number);
    for (uint32_t client = 0; client < sim->options.members; client++)
        check_guests(host, client);
    if (tl_clock_load(&clock, tl_chain_state(host->node->chain), &sim->consortium.genesis) ==
            TL_OK &&
        clock.closed_on >= TODAY)
        fail_history(sim, SIM_DISAGREEMENT, "machine %u has closed a day that is not over",
                     host->index);
}
