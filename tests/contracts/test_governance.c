/* Changes of members by entries: proposed, approved by a quorum, in force after
 * the block that ends the epoch; refused whatever a plan may not say. */
#include "tl/contract.h"
#include "tl/epoch.h"
#include "tl/hash.h"
#include "tl/law.h"
#include "tl/policy_choice.h"
#include "tl/vault.h"

#include "consortium.h"
#include "room.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define MEMBERS     4u
#define ARENA_BYTES ((size_t)32 << 20)

static const struct tl_id the_case = {{1}}; /* whatever is about a case is about this one */

struct town {
    struct consortium c;
    struct consortium_draft next; /* the configuration the next plan carries */
    void *memory;
    struct tl_contract *contract;
    struct tl_arena arena;
    struct tl_overlay *state;
    uint64_t sequence[TL_MEMBERS_MAX];
    uint64_t height;
    uint64_t days; /* that blocks are later than the ledger's beginning */
    uint64_t leaves;
    uint16_t last_decision; /* of the last block; 0: none */
    char why[161];
    uint32_t approvals;
    uint8_t plan[TL_EPOCH_PLAN_MAX];
    struct tl_bytes plan_bytes;
    struct tl_hash plan_hash;
};

static int open_town(void **state)
{
    struct town *t = calloc(1, sizeof *t);
    struct tl_contract_config config;
    uint8_t *base;

    assert_non_null(t);
    consortium_init(&t->c, MEMBERS);
    consortium_draft(&t->next, &t->c, MEMBERS);
    config = (struct tl_contract_config){.genesis = &t->c.genesis};
    t->memory = room_new(tl_contract_bytes() + ARENA_BYTES + 64);
    base = t->memory;
    t->contract = tl_contract_init(base, &config);
    tl_arena_init(&t->arena, base + tl_contract_bytes() / 64 * 64 + 64, ARENA_BYTES - 64);
    t->state = tl_overlay_new(&t->arena, NULL, NULL);
    *state = t;
    return 0;
}

static int close_town(void **state)
{
    struct town *t = *state;

    room_free(t->memory);
    free(t);
    return 0;
}

static enum tl_status hear(void *host, uint64_t index, struct tl_bytes bytes)
{
    struct town *t = host;
    struct tl_leaf leaf;
    struct tl_decision decision;
    union tl_body body;

    assert_int_equal(index, t->leaves++);
    assert_int_equal(tl_record_decode(&tl_leaf_record, &leaf, bytes), TL_OK);
    if (leaf.kind != TL_LEAF_DECISION)
        return TL_OK;
    assert_int_equal(tl_decision_decode(&decision, &body, NULL, leaf.bytes), TL_OK);
    t->last_decision = decision.type;
    if (decision.type == TL_DECISION_DENIED) {
        memcpy(t->why, body.finding.why.ptr, body.finding.why.len);
        t->why[body.finding.why.len] = '\0';
    } else if (decision.type == TL_DECISION_EPOCH_SCHEDULED) {
        t->approvals = body.scheduled.approvals;
    }
    return TL_OK;
}

/* One entry in a block of its own. */
static enum tl_status send(struct town *t, uint32_t member, enum tl_type type, const void *body)
{
    static uint8_t scratch[3][1u << 17];
    struct tl_executor executor = tl_contract_executor(t->contract);
    const struct tl_leaf_sink sink = {.leaf = hear, .host = t};
    struct tl_entry entry = {.type = (uint16_t)type, .value_date = 10958};
    struct tl_envelope env = {.author = t->c.author_key[member],
                              .sequence = t->sequence[member] + 1};
    struct tl_buf out = tl_buf(scratch[0], sizeof scratch[0]);
    struct tl_buf list = tl_buf(scratch[1], sizeof scratch[1]);
    struct tl_buf block_list = tl_buf(scratch[2], sizeof scratch[2]);
    struct tl_entry_bytes one;
    struct tl_envelope_bytes item;
    struct tl_exec_block block = {.genesis = &t->c.genesis,
                                  .chain_id = &t->c.chain_id,
                                  .height = ++t->height,
                                  .time_ms = t->c.genesis.created_ms + t->height +
                                             t->days * UINT64_C(86400000),
                                  .first_leaf = t->leaves};
    enum tl_status status;

    if (tl_type_find((uint16_t)type)->about_case)
        entry.case_id = the_case;
    assert_true(tl_entry_encode(&out, &entry, body));
    one.bytes = tl_buf_bytes(&out);
    tl_list_add(&env.entries, &list, &tl_entry_bytes_record, &one);
    tl_envelope_root(&env.root, &env.entries);
    out = tl_buf(scratch[0], sizeof scratch[0]);
    tl_record_write(&tl_envelope_record, &env, &out);
    item.bytes = tl_buf_bytes(&out);
    tl_list_add(&block.envelopes, &block_list, &tl_envelope_bytes_record, &item);
    assert_false(out.full || list.full || block_list.full);
    t->last_decision = 0;
    status = executor.run(executor.host, &block, t->state, &sink);
    t->sequence[member] += status == TL_OK;
    return status;
}

/* Writes the plan of an epoch with t->next's members. */
static void draw_up(struct town *t, struct tl_epoch_plan plan)
{
    static uint8_t config[TL_EPOCH_PLAN_MAX];
    struct tl_buf out = tl_buf(t->plan, sizeof t->plan);

    plan.config = consortium_write(&t->next, config, sizeof config);
    tl_record_write(&tl_epoch_plan_record, &plan, &out);
    assert_false(out.full);
    t->plan_bytes = tl_buf_bytes(&out);
    tl_epoch_plan_hash(&t->plan_hash, t->plan_bytes);
}

static void propose(struct town *t, uint32_t member)
{
    struct tl_body_propose body = {t->plan_bytes};

    assert_int_equal(send(t, member, TL_ENTRY_CHANGE_PROPOSE, &body), TL_OK);
}

static void approve(struct town *t, uint32_t member)
{
    struct tl_body_approve body = {t->plan_hash};

    assert_int_equal(send(t, member, TL_ENTRY_CHANGE_APPROVE, &body), TL_OK);
}

static uint64_t epoch_of(struct town *t)
{
    struct tl_epoch_mark mark;

    assert_int_equal(tl_epoch_mark_load(&mark, t->state), TL_OK);
    return mark.number;
}

static void denied(struct town *t, struct tl_epoch_plan plan, const char *why)
{
    draw_up(t, plan);
    propose(t, 0);
    assert_int_equal(t->last_decision, TL_DECISION_DENIED);
    assert_string_equal(t->why, why);
    assert_int_equal(epoch_of(t), 0);
}

static void test_quorum(void **state)
{
    struct town *t = *state;
    struct tl_epoch_mark mark;

    t->next.genesis.delta_ms = 77;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    assert_int_equal(t->last_decision, 0);
    approve(t, 0); /* nobody counts twice */
    assert_int_equal(t->last_decision, 0);
    approve(t, 2);
    assert_int_equal(t->last_decision, 0);
    assert_int_equal(epoch_of(t), 0);
    approve(t, 3);
    assert_int_equal(t->last_decision, TL_DECISION_EPOCH_SCHEDULED);
    assert_int_equal(t->approvals, 0xd);
    assert_int_equal(tl_epoch_mark_load(&mark, t->state), TL_OK);
    assert_int_equal(mark.number, 1);
    assert_int_equal(mark.first_height, t->height + 1);
    assert_true(tl_hash_eq(&mark.members_hash, &t->plan_hash));
    approve(t, 1); /* its motion is gone */
    assert_int_equal(t->last_decision, TL_DECISION_DENIED);
}

static void test_from_height(void **state)
{
    struct town *t = *state;

    t->next.genesis.delta_ms = 77;
    draw_up(t, (struct tl_epoch_plan){.number = 1, .from_height = 5});
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(t->last_decision, TL_DECISION_EPOCH_SCHEDULED);
    assert_int_equal(epoch_of(t), 0);
    propose(t, 3);
    assert_string_equal(t->why,
                        "a change is agreed on already; propose again when its epoch has begun");
    assert_int_equal(epoch_of(t), 0);
    approve(t, 3);
    assert_int_equal(t->height, 5);
    assert_int_equal(epoch_of(t), 1);
}

static void agree(struct town *t, struct tl_epoch_plan plan)
{
    draw_up(t, plan);
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(t->last_decision, TL_DECISION_EPOCH_SCHEDULED);
}

static void test_a_quorum_replaces_a_waiting_plan(void **state)
{
    struct town *t = *state;
    struct tl_epoch_mark mark;
    struct tl_hash stale;

    denied(t, (struct tl_epoch_plan){.number = 1, .from_height = 20310401},
           "the plan's height is over 100,000 blocks ahead");
    t->next.genesis.delta_ms = 76;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 3);
    approve(t, 2);
    stale = t->plan_hash;
    t->next.genesis.delta_ms = 77;
    agree(t, (struct tl_epoch_plan){.number = 1, .from_height = 90000});
    /* Approvals from before the agreement do not count against it. */
    t->plan_hash = stale;
    approve(t, 1);
    assert_string_equal(t->why, "no change of that name is proposed");
    assert_int_equal(epoch_of(t), 0);
    t->next.genesis.delta_ms = 78;
    agree(t, (struct tl_epoch_plan){.number = 1});
    assert_int_equal(tl_epoch_mark_load(&mark, t->state), TL_OK);
    assert_int_equal(mark.number, 1);
    assert_true(tl_hash_eq(&mark.members_hash, &t->plan_hash));
}

/* A member's newer motion takes the place of its last. */
static void test_motion_replaced(void **state)
{
    struct town *t = *state;
    struct tl_hash first;

    t->next.genesis.delta_ms = 77;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    first = t->plan_hash;
    t->next.genesis.delta_ms = 78;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    t->plan_hash = first;
    approve(t, 1);
    assert_string_equal(t->why, "no change of that name is proposed");
}

/* Two propose the same and a third approves: those are three. */
static void test_proposed_twice(void **state)
{
    struct town *t = *state;

    t->next.genesis.delta_ms = 77;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    approve(t, 2);
    propose(t, 0); /* and takes nothing back by saying it again */
    assert_int_equal(t->last_decision, 0);
    propose(t, 1);
    assert_int_equal(t->last_decision, TL_DECISION_EPOCH_SCHEDULED);
    assert_int_equal(t->approvals, 0x7);
    assert_int_equal(epoch_of(t), 1);
}

/* Who is suspended or removed writes no more; a newcomer and a new key do. */
static void test_members(void **state)
{
    struct town *t = *state;
    struct consortium_draft *next = &t->next;
    struct tl_body_approve body = {{{1}}};

    consortium_draft(next, &t->c, MEMBERS + 1);
    next->genesis.quorum = 3; /* of four that vote */
    draw_up(t, (struct tl_epoch_plan){.number = 1, .suspended = 1u << 1});
    assert_int_equal(send(t, 4, TL_ENTRY_CHANGE_APPROVE, &body), TL_ERR_DENIED);
    propose(t, 1);
    approve(t, 2);
    approve(t, 3);
    assert_int_equal(epoch_of(t), 1);
    assert_int_equal(send(t, 1, TL_ENTRY_CHANGE_APPROVE, &body), TL_ERR_DENIED);
    assert_int_equal(send(t, 4, TL_ENTRY_CHANGE_APPROVE, &body), TL_OK);
    /* and back */
    next->genesis.quorum = 4;
    draw_up(t, (struct tl_epoch_plan){.number = 2, .removed = 1u << 2});
    propose(t, 0);
    assert_int_equal(t->last_decision, 0);
    approve(t, 3);
    approve(t, 4);
    assert_int_equal(epoch_of(t), 2);
    assert_int_equal(send(t, 1, TL_ENTRY_CHANGE_APPROVE, &body), TL_OK);
    assert_int_equal(send(t, 2, TL_ENTRY_CHANGE_APPROVE, &body), TL_ERR_DENIED);
    draw_up(t, (struct tl_epoch_plan){.number = 3});
    propose(t, 0);
    assert_string_equal(t->why, "a member that was removed never comes back");
}

static void test_refused(void **state)
{
    struct town *t = *state;
    struct tl_epoch_plan plan = {.number = 1};

    denied(t, (struct tl_epoch_plan){.number = 0}, "an epoch's number must not be 0");
    denied(t, (struct tl_epoch_plan){.number = 2}, "the plan is not for the next epoch");
    denied(t, (struct tl_epoch_plan){.number = 1, .suspended = 1, .removed = 1},
           "a member is suspended or removed, not both");
    denied(t, (struct tl_epoch_plan){.number = 1, .suspended = 1u << 9},
           "only members can be suspended or removed");
    denied(t, (struct tl_epoch_plan){.number = 1, .removed = 3},
           "quorum must not exceed the number of members");
    t->next.genesis.state_bits = 9;
    denied(t, plan, "the size of the state never changes");
    t->next.genesis.state_bits = 8;
    t->next.genesis.name = tl_bytes_str("ledger.example/other");
    denied(t, plan, "a ledger's name and creation never change");
    t->next.genesis.name = tl_bytes_str("ledger.example/test");
    t->next.genesis.time_source = TL_TIME_BLOCK;
    denied(t, plan, "a ledger's business calendar never changes");
    t->next.genesis.time_source = TL_TIME_CALENDAR;
    t->next.member[1].id = tl_bytes_str("else");
    denied(t, plan, "members keep their ids and places; new ones come last");
    t->next.member[1].consensus_key = t->next.member[0].consensus_key;
    denied(t, plan, "keys must differ, also between purposes");
}

/* A version of the rules begins with an epoch; one the program does not know is not
 * executed, and none is left for an earlier one. */
static void test_rules(void **state)
{
    struct town *t = *state;
    struct tl_body_approve nothing = {{{1}}};
    struct tl_epoch_mark mark;

    t->next.genesis.rules = TL_RULES_NEWEST - 1;
    denied(t, (struct tl_epoch_plan){.number = 1}, "the contract never goes back to earlier rules");
    t->next.genesis.rules = 0;
    denied(t, (struct tl_epoch_plan){.number = 1},
           "rules must not be 0: the version the contract begins by");
    t->next.genesis.rules = TL_RULES_NEWEST + 1;
    draw_up(t, (struct tl_epoch_plan){.number = 1, .from_height = 6});
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(t->last_decision, TL_DECISION_EPOCH_SCHEDULED);
    /* Until its height is reached the version before it goes on. */
    assert_int_equal(t->height, 5);
    assert_int_equal(epoch_of(t), 0);
    assert_int_equal(send(t, 3, TL_ENTRY_CHANGE_APPROVE, &nothing), TL_OK);
    assert_int_equal(tl_epoch_mark_load(&mark, t->state), TL_OK);
    assert_int_equal(mark.number, 1);
    assert_int_equal(mark.rules, TL_RULES_NEWEST + 1);
    assert_int_equal(send(t, 3, TL_ENTRY_CHANGE_APPROVE, &nothing), TL_ERR_REFUSED);
    assert_true(tl_rules_known(TL_RULES_OLDEST) && tl_rules_known(TL_RULES_NEWEST));
    assert_false(tl_rules_known(TL_RULES_OLDEST - 1) || tl_rules_known(TL_RULES_NEWEST + 1));
    assert_true(tl_rules_within(12, 12, 13) && tl_rules_within(13, 12, 13));
    assert_false(tl_rules_within(11, 12, 13) || tl_rules_within(14, 12, 13));
    assert_true(tl_rules_raised(13, 14));
    assert_false(tl_rules_raised(13, 13) || tl_rules_raised(14, 13));
}

/* ---- policies ---- */

static struct tl_policy made;

static struct tl_body_policy_propose write_policy(uint64_t from_height)
{
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    assert_true(tl_policy_encode(&made, &out));
    return (struct tl_body_policy_propose){tl_buf_bytes(&out), from_height};
}

/* A policy of that name with nothing in it but its version. */
static struct tl_body_policy_propose named(const char *name, uint32_t version, uint64_t from_height)
{
    tl_policy_init(&made);
    strcpy(made.name, name);
    strcpy(made.title, "dues");
    made.version = version;
    return write_policy(from_height);
}

static struct tl_body_policy_propose policy_of(uint32_t version, uint64_t from_height)
{
    return named("dues", version, from_height);
}

/* One that places with an agency. */
static struct tl_body_policy_propose policy_with(const char *agency, uint32_t version)
{
    (void)named("dues", version, 0);
    made.agency_count = 1;
    strcpy(made.agency[0].id, agency);
    made.agency[0].weight = 1;
    return write_policy(0);
}

/* One that has a rule of law, and compares a number, of rules 13. */
static struct tl_body_policy_propose policy_ruled(enum tl_law rule, int64_t one, int64_t two,
                                                  int64_t three)
{
    (void)named("dues", 1, 0);
    made.law_count = 1;
    made.law[0] = (struct tl_law_row){(uint8_t)rule, "US",           0,
                                      TL_DATE_NONE,  "for the test", {one, two, three}};
    return write_policy(0);
}

/* One whose only rule does that after every fact. */
static struct tl_body_policy_propose policy_doing(enum tl_action action)
{
    (void)named("dues", 1, 0);
    made.rule_count = 1;
    tl_rule_init(&made.rule[0], action);
    strcpy(made.rule[0].id, "one");
    strcpy(made.rule[0].citation, "for the test");
    made.rule[0].trigger = TL_TRIGGER_FACTS;
    return write_policy(0);
}

static void put_policy(struct town *t, uint32_t member, const struct tl_body_policy_propose *body)
{
    assert_int_equal(send(t, member, TL_ENTRY_POLICY_PROPOSE, body), TL_OK);
}

static void approve_policy(struct town *t, uint32_t member,
                           const struct tl_body_policy_propose *body)
{
    struct tl_body_approve change;

    tl_policy_change_hash(&change.plan, body);
    assert_int_equal(send(t, member, TL_ENTRY_POLICY_APPROVE, &change), TL_OK);
}

/* The version new cases follow; 0: none. */
static uint32_t in_force(struct town *t)
{
    static struct tl_policy policy;
    struct tl_state_key key = tl_key_policy_name(tl_bytes_str("dues"));
    struct tl_bytes value;
    struct tl_hash hash;

    if (tl_overlay_get(t->state, tl_state_key_bytes(&key), &value) != TL_OK)
        return 0;
    assert_int_equal(value.len, sizeof hash.b);
    memcpy(hash.b, value.ptr, sizeof hash.b);
    assert_int_equal(tl_policy_load(&policy, t->state, &hash), TL_OK);
    return policy.version;
}

/* How many are adopted and not in force yet. */
static uint32_t waiting(struct town *t)
{
    struct tl_state_key key = tl_key_policies_coming();
    struct tl_coming coming;
    struct tl_bytes value;

    assert_int_equal(tl_overlay_get(t->state, tl_state_key_bytes(&key), &value), TL_OK);
    assert_int_equal(tl_record_decode(&tl_coming_record, &coming, value), TL_OK);
    return coming.policies.count;
}

static void said(struct town *t, const char *why)
{
    assert_int_equal(t->last_decision, TL_DECISION_DENIED);
    assert_string_equal(t->why, why);
}

/* A block in which nothing of it happens. */
static void pass(struct town *t)
{
    const struct tl_body_approve nothing = {{{1}}};

    assert_int_equal(send(t, 0, TL_ENTRY_CHANGE_APPROVE, &nothing), TL_OK);
}

/* Three of four adopt a policy; it is in force from its height on, not before. */
static void test_policy_adopted(void **state)
{
    struct town *t = *state;
    struct tl_body_policy_propose first = policy_of(1, 6);

    put_policy(t, 0, &first);
    approve_policy(t, 0, &first); /* nobody counts twice */
    approve_policy(t, 1, &first);
    assert_int_equal(t->last_decision, 0);
    approve_policy(t, 2, &first); /* block 4 */
    assert_int_equal(t->last_decision, TL_DECISION_POLICY_ADOPTED);
    assert_int_equal(in_force(t), 0);
    approve_policy(t, 3, &first);
    said(t, "no policy is proposed under that hash");
    assert_int_equal(in_force(t), 0); /* block 5 */
    pass(t);
    assert_int_equal(in_force(t), 1);
}

/* Without a height, or with one that is over, it is the next block. */
static void test_policy_next_block(void **state)
{
    struct town *t = *state;
    struct tl_body_policy_propose first = policy_of(1, 0);
    struct tl_body_policy body = {TL_BYTES_NONE};

    put_policy(t, 1, &first);
    approve_policy(t, 2, &first);
    approve_policy(t, 3, &first);
    assert_int_equal(t->last_decision, TL_DECISION_POLICY_ADOPTED);
    assert_int_equal(in_force(t), 0);
    pass(t);
    assert_int_equal(in_force(t), 1);
    /* Its name is everybody's now. */
    body.policy = policy_of(2, 0).policy;
    assert_int_equal(send(t, 0, TL_ENTRY_POLICY_PUBLISH, &body), TL_OK);
    said(t, "the members adopt that policy together; propose it");
    assert_int_equal(in_force(t), 1);
    first = policy_of(1, 0);
    put_policy(t, 0, &first);
    said(t, "a version as new is published");
}

/* Versions that wait: newer ones later, never beside one another. */
static void test_policies_in_turn(void **state)
{
    struct town *t = *state;
    struct tl_body_policy_propose one = policy_of(2, 20);

    put_policy(t, 0, &one);
    approve_policy(t, 1, &one);
    approve_policy(t, 2, &one);
    assert_int_equal(t->last_decision, TL_DECISION_POLICY_ADOPTED);
    one = policy_of(2, 21);
    put_policy(t, 0, &one);
    said(t, "a version as new is adopted");
    one = named("rent", 1, 20); /* another name's turn is its own */
    put_policy(t, 1, &one);
    assert_int_equal(t->last_decision, 0);
    one = policy_of(3, 20);
    put_policy(t, 0, &one);
    said(t, "the version before it is not in force by then");
    one = policy_of(3, 21);
    put_policy(t, 0, &one);
    assert_int_equal(t->last_decision, 0);
    approve_policy(t, 3, &one);
    approve_policy(t, 2, &one);
    assert_int_equal(t->last_decision, TL_DECISION_POLICY_ADOPTED);
    while (t->height < 19)
        pass(t);
    assert_int_equal(in_force(t), 0);
    assert_int_equal(waiting(t), 2);
    pass(t);
    assert_int_equal(in_force(t), 2);
    assert_int_equal(waiting(t), 1);
    pass(t);
    assert_int_equal(in_force(t), 3);
    assert_int_equal(waiting(t), 0);
}

/* What was sound when it was proposed may not be when the quorum is there: under rules 15, one
 * member's publication is enough for that. */
static void test_policy_overtaken(void **state)
{
    struct town *t = *state;
    struct tl_body_policy_propose slow = policy_of(1, 0);
    struct tl_genesis old = t->c.genesis;
    struct tl_body_policy body;

    old.rules = 15;
    t->contract = tl_contract_init(t->memory, &(struct tl_contract_config){.genesis = &old});
    put_policy(t, 0, &slow);
    approve_policy(t, 1, &slow);
    body.policy = policy_of(1, 0).policy;
    assert_int_equal(send(t, 2, TL_ENTRY_POLICY_PUBLISH, &body), TL_OK);
    assert_int_equal(t->last_decision, 0);
    slow = policy_of(1, 0);
    approve_policy(t, 2, &slow);
    said(t, "a version as new is published");
    approve_policy(t, 3, &slow);
    said(t, "no policy is proposed under that hash");
    slow = policy_with("agency-z", 9);
    put_policy(t, 0, &slow);
    said(t, "the policy names an agency that is not a member");
    slow.policy = tl_bytes_str("no policy");
    put_policy(t, 0, &slow);
    said(t, "the policy is malformed");
}

static enum tl_status state_get(void *state, struct tl_bytes key, struct tl_bytes *value)
{
    return tl_overlay_get(state, key, value);
}

static uint32_t version_of(struct town *t, uint32_t owner)
{
    static struct tl_policy policy;
    const struct tl_policy_records records = {state_get, t->state};
    struct tl_policy_choice choice;

    assert_int_equal(
        tl_policy_choose(&choice, &records, tl_bytes_str("dues"), owner, TL_PUBLISHER_NONE), TL_OK);
    assert_int_equal(tl_policy_load(&policy, t->state, &choice.policy), TL_OK);
    return policy.version;
}

/* A high version of one member stops no quorum, and gives way when the adopted one is in force. */
static void test_adoption_outranks_own(void **state)
{
    struct town *t = *state;
    const struct tl_body_policy own = {policy_of(900, 0).policy};
    struct tl_body_policy_propose joint;

    assert_int_equal(send(t, 3, TL_ENTRY_POLICY_PUBLISH, &own), TL_OK);
    joint = policy_of(1, 9);
    put_policy(t, 3, &joint);
    said(t, "a version as new is published");
    put_policy(t, 0, &joint);
    approve_policy(t, 1, &joint);
    approve_policy(t, 2, &joint);
    assert_int_equal(t->last_decision, TL_DECISION_POLICY_ADOPTED);
    while (t->height < 8)
        pass(t);
    assert_int_equal(version_of(t, 3), 900);
    pass(t);
    assert_int_equal(version_of(t, 3), 1);
    assert_int_equal(version_of(t, 0), 1);
}

/* The key is in a plan for all to see before it writes. */
static void test_no_member_voids_a_rivals_new_key(void **state)
{
    struct town *t = *state;
    const struct tl_body_approve nothing = {{{1}}};
    struct tl_body_key_grant grant = {.rights = TL_RIGHT_READ};
    struct tl_body_key_revoke revoke;

    consortium_draft(&t->next, &t->c, MEMBERS + 1);
    t->next.genesis.quorum = 4;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    grant.key = revoke.key = t->c.author_key[MEMBERS];
    assert_int_equal(send(t, 3, TL_ENTRY_KEY_GRANT, &grant), TL_OK);
    assert_int_equal(t->last_decision, 0);
    assert_int_equal(send(t, 3, TL_ENTRY_KEY_REVOKE, &revoke), TL_OK);
    assert_int_equal(send(t, 2, TL_ENTRY_KEY_GRANT, &grant), TL_OK);
    said(t, "the key is another member's, or one that writes");
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(epoch_of(t), 1);
    assert_int_equal(send(t, MEMBERS, TL_ENTRY_POLICY_APPROVE, &nothing), TL_OK);
    said(t, "no policy is proposed under that hash");
    assert_int_equal(send(t, MEMBERS, TL_ENTRY_KEY_REVOKE, &revoke), TL_OK);
    assert_int_equal(send(t, MEMBERS, TL_ENTRY_POLICY_APPROVE, &nothing), TL_OK);
    said(t, "the key was revoked");
}

/* 32 may wait, and as many motions of both kinds stand beside each other. */
static void test_policies_bounded(void **state)
{
    struct town *t = *state;
    struct tl_body_policy_propose one;

    for (uint32_t i = 0; i < TL_COMING_MAX; i++) {
        one = policy_of(1 + i, 1000 + i);
        put_policy(t, 0, &one);
        approve_policy(t, 1, &one);
        approve_policy(t, 2, &one);
        assert_int_equal(t->last_decision, TL_DECISION_POLICY_ADOPTED);
    }
    one = policy_of(100, 2000);
    put_policy(t, 0, &one);
    said(t, "too many policies wait for their height");
}

/* A proposal ends with its epoch; entries of a later version need its rules. */
static void test_policies_and_epochs(void **state)
{
    struct town *t = *state;
    struct tl_body_policy_propose one = policy_of(1, 0);

    put_policy(t, 0, &one);
    t->next.genesis.delta_ms = 77;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    approve_policy(t, 1, &one);
    assert_int_equal(t->last_decision, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(epoch_of(t), 1);
    approve_policy(t, 2, &one);
    said(t, "no policy is proposed under that hash");
}

/* To rules 12 a policy that compares what came with 13 is malformed, as it is to a
 * program that is older than 13. */
static void test_policies_of_older_rules(void **state)
{
    struct town *t = *state;
    struct tl_genesis old = t->c.genesis;
    struct tl_contract_config config = {.genesis = &old};
    struct tl_body_policy_propose one = policy_ruled(TL_LAW_FC_08, 30, 5, 15);

    old.rules = 12;
    t->contract = tl_contract_init(t->memory, &config);
    put_policy(t, 0, &one);
    said(t, "the policy is malformed");
    one = policy_ruled(TL_LAW_FC_09, 30, 15, 0);
    put_policy(t, 0, &one);
    said(t, "the policy is malformed");
    one = policy_ruled(TL_LAW_FC_08, 30, 5, 0);
    put_policy(t, 0, &one);
    assert_int_equal(t->last_decision, 0);
    one = policy_doing(TL_ACTION_RECALL_PLACEMENT);
    put_policy(t, 0, &one);
    assert_int_equal(t->last_decision, 0);
    one = policy_doing(TL_ACTION_ANNOUNCE_RECALL);
    put_policy(t, 0, &one);
    said(t, "the policy is malformed");
    one = policy_ruled(TL_LAW_US_15, 90, 0, 0);
    put_policy(t, 0, &one);
    said(t, "the policy is malformed");
    t->next.genesis.rules = 13;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(epoch_of(t), 1);
    put_policy(t, 0, &one);
    assert_int_equal(t->last_decision, 0);
}

/* ---- what removed members had ---- */

/* A case whose personal data members 0, 2 and 3 have had; its erasure is ordered, and the
 * first attested it. */
static void erase_case_of(struct town *t, enum tl_debt_class debt_class, const char *place)
{
    static const enum tl_law placed_by[] = {TL_LAW_JU_01, TL_LAW_RF_21, TL_LAW_RF_28,
                                            TL_LAW_FC_08, TL_LAW_FC_11, TL_LAW_US_03,
                                            TL_LAW_US_06, TL_LAW_US_10, TL_LAW_US_11};
    const struct tl_body_agreement debt = {.debt_class = (uint8_t)debt_class,
                                           .product = tl_bytes_str("fine"),
                                           .jurisdiction = tl_bytes_str(place),
                                           .currency = 978,
                                           .policy = tl_bytes_str("dues"),
                                           .opened_on = 10958,
                                           .due_on = 10958,
                                           .principal_minor = 100};
    const struct tl_body_vault data = {1, {{7}}};
    const struct tl_body_answer answer = {TL_BYTES_NONE};
    const struct tl_body_erasure erasure = {TL_ERASURE_NOT_NEEDED};
    const struct tl_body_attestation gone = {{{7}}, 1, 2};
    struct tl_body_policy policy;

    (void)policy_doing(TL_ACTION_PERMIT_ERASURE);
    made.rule[0].trigger = TL_TRIGGER_ASKED;
    made.rule[0].from_stages = TL_STAGES_ALL;
    made.law_count = 1;
    made.law[0] = (struct tl_law_row){TL_LAW_JU_01, "IT", 0, TL_DATE_NONE, "for the test", {0}};
    for (uint32_t i = 0; i < sizeof placed_by / sizeof placed_by[0]; i++) {
        struct tl_law_row *row = &made.law[made.law_count++];

        *row =
            (struct tl_law_row){(uint8_t)placed_by[i], "US", 0, TL_DATE_NONE, "for the test", {0}};
        row->number[0] = placed_by[i] == TL_LAW_FC_08 ? 30 : 0;
    }
    policy.policy = write_policy(0).policy;
    assert_int_equal(send(t, 0, TL_ENTRY_POLICY_PUBLISH, &policy), TL_OK);
    assert_int_equal(send(t, 0, TL_ENTRY_AGREEMENT, &debt), TL_OK);
    assert_int_equal(send(t, 0, TL_ENTRY_VAULT_PUT, &data), TL_OK);
    for (uint32_t agency = 2; agency < 4; agency++) {
        const struct tl_body_offer offer = {tl_bytes_str(t->next.text[agency][0]), TL_BYTES_NONE};

        assert_int_equal(send(t, 0, TL_ENTRY_PLACEMENT_OFFER, &offer), TL_OK);
        assert_int_equal(send(t, agency, TL_ENTRY_PLACEMENT_ACCEPT, &answer), TL_OK);
        assert_int_equal(send(t, 0, TL_ENTRY_PLACEMENT_RECALL, &answer), TL_OK);
    }
    assert_int_equal(send(t, 0, TL_ENTRY_ERASURE_REQUEST, &erasure), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_ERASURE_ORDERED);
    assert_int_equal(send(t, 0, TL_ENTRY_ERASURE_ATTESTED, &gone), TL_OK);
}

static void erase_a_case(struct town *t)
{
    erase_case_of(t, TL_DEBT_PUBLIC, "IT");
}

static uint32_t awaited(struct town *t, uint32_t *removed)
{
    struct tl_vault vault;

    assert_int_equal(tl_vault_load(&vault, t->state, &the_case), TL_OK);
    *removed = vault.removed;
    return tl_vault_missing(&vault);
}

static void remove_member(struct town *t, uint64_t epoch, uint32_t removed)
{
    t->next.genesis.delta_ms = 77 + (uint32_t)epoch;
    draw_up(t, (struct tl_epoch_plan){.number = epoch, .removed = removed});
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(epoch_of(t), epoch);
}

/* An erasure waits for every holder but those who can no longer say anything. */
static void test_erasure_without_the_removed(void **state)
{
    const struct tl_body_attestation gone = {{{7}}, 1, 2};
    struct town *t = *state;
    uint32_t removed;

    erase_a_case(t);
    assert_int_equal(awaited(t, &removed), 1u << 2 | 1u << 3);
    remove_member(t, 1, 1u << 3);
    assert_int_equal(awaited(t, &removed), 1u << 2 | 1u << 3);
    assert_int_equal(send(t, 2, TL_ENTRY_ERASURE_ATTESTED, &gone), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_ERASED);
    assert_int_equal(awaited(t, &removed), 0);
    assert_int_equal(removed, 1u << 3);
}

/* Nobody has to do anything when it was the last one waited for. */
static void test_erasure_ends_with_the_epoch(void **state)
{
    const struct tl_body_attestation gone = {{{7}}, 1, 2};
    const struct tl_body_day day = {10958};
    struct town *t = *state;
    uint32_t removed;

    erase_a_case(t);
    assert_int_equal(send(t, 2, TL_ENTRY_ERASURE_ATTESTED, &gone), TL_OK);
    remove_member(t, 1, 1u << 3);
    assert_int_equal(send(t, 0, TL_ENTRY_DAY_CLOSE, &day), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_ERASED);
    assert_int_equal(awaited(t, &removed), 0);
    assert_int_equal(removed, 1u << 3);
}

/* As 0.1.0 decided. */
static void test_erasure_by_rules_13(void **state)
{
    struct town *t = *state;
    struct tl_genesis old = t->c.genesis;
    struct tl_contract_config config = {.genesis = &old};
    const struct tl_body_day day = {10958};
    uint32_t removed;

    old.rules = t->next.genesis.rules = t->next.form = 13;
    t->contract = tl_contract_init(t->memory, &config);
    erase_a_case(t);
    remove_member(t, 1, 1u << 3);
    assert_int_equal(send(t, 0, TL_ENTRY_DAY_CLOSE, &day), TL_OK);
    assert_int_equal(awaited(t, &removed), 1u << 2 | 1u << 3);
    t->next.genesis.rules = 14; /* taken up by a plan, the removal counts at once */
    remove_member(t, 2, 1u << 3);
    assert_int_equal(send(t, 0, TL_ENTRY_DAY_CLOSE, &day), TL_OK);
    assert_int_equal(awaited(t, &removed), 1u << 2);
}

/* Rules that are taken up may have a term end a day that is over: so may a table of law.  An
 * erasure that goes on then leaves the case to the next day. */
static void test_erasure_of_a_case_with_a_term(void **state)
{
    const struct tl_body_dispute dispute = {.dispute = tl_bytes_str("d"),
                                            .regime = TL_REGIME_FCRA_DIRECT};
    const struct tl_body_day day = {10958 + 29};
    struct town *t = *state;
    struct tl_genesis old = t->c.genesis;
    struct tl_contract_config config = {.genesis = &old};
    uint32_t removed;

    old.rules = t->next.genesis.rules = t->next.form = 13;
    t->contract = tl_contract_init(t->memory, &config);
    erase_case_of(t, TL_DEBT_CONSUMER, "US");
    assert_int_equal(send(t, 0, TL_ENTRY_DISPUTE_OPENED, &dispute), TL_OK);
    t->days = 60;
    assert_int_equal(send(t, 0, TL_ENTRY_DAY_CLOSE, &day), TL_OK);
    t->next.genesis.rules = 14; /* the answer is due a day sooner */
    remove_member(t, 1, 1u << 3);
    assert_int_equal(send(t, 0, TL_ENTRY_DAY_CLOSE, &day), TL_OK);
    assert_int_equal(awaited(t, &removed), 1u << 2);
}

/* ---- how much a member may add ---- */

static enum tl_status add_bytes(struct town *t, uint32_t member)
{
    static const uint8_t junk[60000];
    const struct tl_body_policy body = {tl_bytes(junk, sizeof junk)};
    struct tl_overlay *before = t->state;
    enum tl_status status;

    t->state = tl_overlay_new(&t->arena, before, NULL);
    assert_non_null(t->state);
    status = send(t, member, TL_ENTRY_POLICY_PUBLISH, &body);
    if (status != TL_OK) { /* no such block: its state is dropped */
        t->state = before;
        t->height--;
    }
    return status;
}

static void test_a_day_has_room(void **state)
{
    struct town *t = *state;

    t->next.genesis.member_day_mib = 1;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    for (uint32_t i = 0; i < 40; i++)
        assert_int_equal(add_bytes(t, 1), TL_OK); /* epoch 0 has no limit */
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(epoch_of(t), 1);
    for (uint32_t i = 0; i < 17; i++)
        assert_int_equal(add_bytes(t, 1), TL_OK);
    assert_int_equal(add_bytes(t, 1), TL_ERR_REFUSED);
    assert_int_equal(add_bytes(t, 2), TL_OK);
    assert_int_equal(add_bytes(t, 1), TL_ERR_REFUSED);
    t->days = 1;
    assert_int_equal(add_bytes(t, 1), TL_OK);
}

/* A program of 0.1.0 cannot read a plan that has the limit, so under its rules none can. */
static void test_the_limit_waits_for_its_rules(void **state)
{
    struct town *t = *state;
    struct tl_genesis old = t->c.genesis;
    struct tl_contract_config config = {.genesis = &old};

    old.rules = 13;
    t->contract = tl_contract_init(t->memory, &config);
    t->next.genesis.member_day_mib = 1;
    t->next.genesis.quorum = 1; /* another fault, which 0.1.0 does not come to */
    denied(t, (struct tl_epoch_plan){.number = 1}, "file is not one canonical genesis record");
    for (uint32_t i = 0; i < 20; i++)
        assert_int_equal(add_bytes(t, 1), TL_OK);
    t->next.genesis.quorum = 3;
    t->next.form = 13;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 0);
    approve(t, 1);
    approve(t, 2);
    assert_int_equal(epoch_of(t), 1);
}

/* ---- evidence ---- */

static struct tl_body_evidence pair_of(struct town *t, uint32_t member, uint64_t epoch)
{
    const struct tl_hash one = {{1}};
    const struct tl_hash two = {{2}};
    struct tl_vote a = consortium_vote(&t->c, member, TL_VOTE_FINALIZE, 7, &one);
    struct tl_vote b = consortium_vote(&t->c, member, TL_VOTE_FINALIZE, 7, &two);

    return (struct tl_body_evidence){.epoch = epoch,
                                     .view = 7,
                                     .member = (uint8_t)member,
                                     .kind_a = TL_VOTE_FINALIZE,
                                     .hash_a = one,
                                     .sig_a = a.sig,
                                     .kind_b = TL_VOTE_FINALIZE,
                                     .hash_b = two,
                                     .sig_b = b.sig};
}

static void evidence_denied(struct town *t, const struct tl_body_evidence *body, const char *why)
{
    assert_int_equal(send(t, 0, TL_ENTRY_EVIDENCE, body), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_DENIED);
    assert_string_equal(t->why, why);
}

static void test_evidence(void **state)
{
    struct town *t = *state;
    struct tl_body_evidence body = pair_of(t, 2, 0);

    assert_int_equal(send(t, 1, TL_ENTRY_EVIDENCE, &body), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_MEMBER_NAMED);
    evidence_denied(t, &body, "it is on record already");
    body.member = 1; /* framed: the signatures are another's */
    evidence_denied(t, &body, "the member did not sign both in that epoch and view");
    body = pair_of(t, 3, 1);
    evidence_denied(t, &body, "there is no such epoch yet");
    body = pair_of(t, 3, 0);
    body.hash_b = body.hash_a;
    evidence_denied(t, &body, "an honest member may have said both");
    body = pair_of(t, 3, 0);
    body.view = 8;
    evidence_denied(t, &body, "the member did not sign both in that epoch and view");
    body = pair_of(t, 3, 0);
    body.sig_b.b[5] ^= 1;
    evidence_denied(t, &body, "the member did not sign both in that epoch and view");
    /* What was signed in an epoch that is over counts still. */
    t->next.genesis.delta_ms = 77;
    draw_up(t, (struct tl_epoch_plan){.number = 1, .suspended = 1u << 2});
    t->next.genesis.quorum = 3;
    draw_up(t, (struct tl_epoch_plan){.number = 1, .suspended = 1u << 2});
    propose(t, 0);
    approve(t, 1);
    approve(t, 3);
    assert_int_equal(epoch_of(t), 1);
    body = pair_of(t, 3, 0);
    assert_int_equal(send(t, 1, TL_ENTRY_EVIDENCE, &body), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_MEMBER_NAMED);
}

static void test_evidence_of_proposals(void **state)
{
    struct town *t = *state;
    struct tl_body_evidence body = {.view = 9, .member = 1};
    struct tl_header header = {.chain_id = t->c.chain_id, .view = 9, .height = 3, .leader = 1};
    uint8_t bytes[2][1024];
    struct tl_buf out[2] = {tl_buf(bytes[0], 1024), tl_buf(bytes[1], 1024)};

    tl_header_encode(&out[0], &header);
    header.time_ms = 1;
    tl_header_encode(&out[1], &header);
    body.header_a = tl_buf_bytes(&out[0]);
    body.header_b = tl_buf_bytes(&out[1]);
    tl_header_hash(&body.hash_a, body.header_a);
    tl_header_hash(&body.hash_b, body.header_b);
    tl_proposal_sign(&body.sig_a, &body.hash_a, &t->c.consensus[1]);
    tl_proposal_sign(&body.sig_b, &body.hash_b, &t->c.consensus[1]);
    body.view = 10;
    evidence_denied(t, &body, "the member did not sign both in that epoch and view");
    body.view = 9;
    assert_int_equal(send(t, 0, TL_ENTRY_EVIDENCE, &body), TL_OK);
    assert_int_equal(t->last_decision, TL_DECISION_MEMBER_NAMED);
}

/* There is no case, which a member is told and a stranger is not. */
static enum tl_status ask_leave(struct town *t, uint32_t member)
{
    const struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST, .case_id = the_case};
    const struct tl_body_act plan = {.act = TL_ACT_SELL};
    const struct tl_permit_plan asked = {&entry, &plan, member};
    struct tl_judgment judgment;
    struct tl_act act;

    return tl_contract_permit(t->contract, t->state, &asked, &act, &judgment);
}

/* Before the epoch's first block, and before the first one after a start. */
static void test_answers_know_the_epoch(void **state)
{
    struct town *t = *state;
    const struct tl_contract_config config = {.genesis = &t->c.genesis};

    assert_int_equal(ask_leave(t, MEMBERS), TL_ERR_DENIED);
    consortium_draft(&t->next, &t->c, MEMBERS + 1);
    t->next.genesis.quorum = 4;
    draw_up(t, (struct tl_epoch_plan){.number = 1});
    propose(t, 1);
    approve(t, 2);
    approve(t, 3);
    assert_int_equal(epoch_of(t), 1);
    assert_int_equal(ask_leave(t, MEMBERS), TL_ERR_NOT_FOUND);
    t->contract = tl_contract_init(t->memory, &config);
    assert_int_equal(ask_leave(t, MEMBERS), TL_ERR_NOT_FOUND);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_quorum, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_from_height, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_a_quorum_replaces_a_waiting_plan, open_town,
                                        close_town),
        cmocka_unit_test_setup_teardown(test_motion_replaced, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_proposed_twice, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_members, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_refused, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_rules, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_policy_adopted, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_policy_next_block, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_policies_in_turn, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_policy_overtaken, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_adoption_outranks_own, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_no_member_voids_a_rivals_new_key, open_town,
                                        close_town),
        cmocka_unit_test_setup_teardown(test_policies_bounded, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_policies_and_epochs, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_policies_of_older_rules, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_erasure_without_the_removed, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_erasure_ends_with_the_epoch, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_erasure_by_rules_13, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_erasure_of_a_case_with_a_term, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_a_day_has_room, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_the_limit_waits_for_its_rules, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_evidence, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_evidence_of_proposals, open_town, close_town),
        cmocka_unit_test_setup_teardown(test_answers_know_the_epoch, open_town, close_town),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
