/* Policies on the ledger: published by one member, or adopted by a quorum.
 *
 * What one member publishes is in force at once, for the cases that open under its name: from rules
 * 16 on only for its own (tl/policy_choice.h).  What is proposed is in force when a quorum has
 * approved it, from a height on that the proposal names and every member can prepare for; from then
 * on nobody publishes that name alone any more.  Old versions stay: a case keeps its own. */
#include "members.h"
#include "run/policy_of.h"

#include "tl/check.h"
#include "tl/hash.h"
#include "tl/tiers.h"

#include <string.h>

static const char motion_domain[] = "tallystick/policy-motion/v1";

void tl_policy_change_hash(struct tl_hash *out, const struct tl_body_policy_propose *body)
{
    struct tl_hash policy;
    struct tl_hasher hasher;

    tl_policy_hash(&policy, body->policy);
    tl_hasher_domain(&hasher, motion_domain);
    tl_hasher_put(&hasher, tl_bytes(policy.b, sizeof policy.b));
    tl_hasher_u64(&hasher, body->from_height);
    tl_hasher_done(&hasher, out);
}

/* ---- what is in force ---- */

static bool is_adopted(struct run *r, const char *name)
{
    struct tl_bytes value;

    if (!tl_run_get(r, tl_key_policy_adopted(tl_bytes_str(name)), &value))
        return false;
    if (value.len != 8)
        tl_run_fail(r, TL_ERR_CORRUPT);
    return true;
}

/* For every member's debts, also those of one that has its own policy of that name. */
static void put_in_force(struct run *r, const char *name, const struct tl_hash *hash)
{
    const struct tl_state_key key = tl_key_policy_name(tl_bytes_str(name));
    const struct tl_state_key head = tl_key_policy_head(tl_bytes_str(name));

    tl_run_fail(
        r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_bytes(hash->b, sizeof hash->b)));
    if (tl_run_has(r, FIX_PUBLISHER))
        tl_run_put(r, &head, &tl_policy_head_record,
                   &(struct tl_policy_head){TL_PUBLISHER_NONE, true});
}

/* For the author's debts. */
static void put_own(struct run *r, const char *name, const struct tl_hash *hash)
{
    const uint8_t author = (uint8_t)r->author.member;
    const struct tl_state_key held = tl_key_policy_held(tl_bytes_str(name), author);
    const struct tl_state_key head = tl_key_policy_head(tl_bytes_str(name));
    struct tl_policy_head known;
    struct tl_bytes value;

    tl_run_put(r, &held, &tl_policy_held_record, &(struct tl_policy_held){*hash, author});
    if (!tl_run_get(r, head, &value))
        tl_run_put(r, &head, &tl_policy_head_record, &(struct tl_policy_head){author, false});
    else if (tl_record_decode(&tl_policy_head_record, &known, value) != TL_OK)
        tl_run_fail(r, TL_ERR_CORRUPT);
}

static void keep(struct run *r, struct tl_bytes bytes, uint32_t publisher, struct tl_hash *hash)
{
    struct tl_state_key key;
    struct tl_bytes value;

    tl_policy_hash(hash, bytes);
    if (tl_run_has(r, FIX_PUBLISHER)) {
        const struct tl_publication publication = {r->entry_leaf,
                                                   !tl_run_get(r, tl_key_policy(hash), &value)};

        if (!publication.original && !tl_bytes_eq(value, bytes))
            tl_run_fail(r, TL_ERR_CORRUPT);
        key = tl_key_publication(hash, publisher);
        tl_run_put(r, &key, &tl_publication_record, &publication);
    }
    key = tl_key_policy(hash);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), bytes));
}

/* The version that the next one of `publisher` must be newer than, or NULL.  One from older rules
 * may be a rival's, which must not block a number, unless the ledger has one member. */
static const struct tl_policy *policy_before(struct run *r, const char *name, uint32_t publisher)
{
    const bool shared_counts =
        !tl_run_has(r, FIX_PUBLISHER) || r->k->member_count == 1 || is_adopted(r, name);
    struct tl_policy_choice last;

    if (!tl_policy_of(r, tl_bytes_str(name), publisher, &last))
        return NULL;
    return last.source == TL_POLICY_OWN || (last.source == TL_POLICY_SHARED && shared_counts)
               ? tl_policy_cached(r, &last.policy)
               : NULL;
}

static const char *policy_fault(struct run *r, const struct tl_policy *policy, uint32_t publisher)
{
    const struct tl_policy *old;
    uint32_t index;

    for (uint32_t i = 0; tl_policy_agency_at(policy, i) != NULL; i++) {
        if (!tl_member_find(r->k, tl_bytes_str(tl_policy_agency_at(policy, i)->id), &index))
            return "the policy names an agency that is not a member";
    }
    old = policy_before(r, policy->name, publisher);
    return old != NULL && old->version >= policy->version ? "a version as new is published" : NULL;
}

/* Into k->published; false: malformed, or by words these rules do not have. */
static bool policy_read(struct run *r, struct tl_bytes bytes)
{
    return tl_policy_decode(&r->k->published, bytes) == TL_OK &&
           tl_rules_have_policy(r->rules, &r->k->published);
}

void tl_apply_policy(struct run *r, const struct tl_body_policy *body)
{
    struct tl_policy *policy = &r->k->published;
    struct tl_hash hash;
    const char *fault = "the policy is malformed";

    if (policy_read(r, body->policy))
        fault = is_adopted(r, policy->name) ? "the members adopt that policy together; propose it"
                                            : policy_fault(r, policy, r->author.member);
    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_POLICY_PUBLISH, fault);
        return;
    }
    keep(r, body->policy, r->author.member, &hash);
    if (tl_run_has(r, FIX_PUBLISHER))
        put_own(r, policy->name, &hash);
    else
        put_in_force(r, policy->name, &hash);
}

/* ---- adopted, not in force yet ---- */

/* The views borrow the state: until the next call on it. */
static void coming_load(struct run *r, struct tl_coming *coming)
{
    struct tl_state_key key = tl_key_policies_coming();
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    *coming = (struct tl_coming){{TL_BYTES_NONE, 0}};
    if (status == TL_ERR_NOT_FOUND)
        return;
    if (status == TL_OK && tl_record_decode(&tl_coming_record, coming, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    tl_run_fail(r, status);
}

static_assert(TL_COMING_MAX * (TL_HASH_BYTES + 12u) + 8u <= sizeof((struct tl_contract *)0)->value,
              "every policy that waits fits into one value");

static uint32_t coming_take(struct run *r, struct tl_coming_policy at[TL_COMING_MAX])
{
    struct tl_coming coming;
    uint32_t count = 0;

    coming_load(r, &coming);
    while (tl_list_next(&coming.policies, &tl_coming_policy_record, &at[count]))
        count++;
    return count;
}

static void coming_put(struct run *r, const struct tl_coming_policy *at, uint32_t count)
{
    uint8_t bytes[TL_COMING_MAX * (TL_HASH_BYTES + 16u)];
    struct tl_buf list = tl_buf_by(r->rules, bytes, sizeof bytes);
    struct tl_state_key key = tl_key_policies_coming();
    struct tl_coming coming = {{TL_BYTES_NONE, 0}};

    TL_CHECK(count <= TL_COMING_MAX);
    for (uint32_t i = 0; i < count; i++)
        tl_list_add(&coming.policies, &list, &tl_coming_policy_record, &at[i]);
    TL_CHECK(!list.full);
    tl_run_put(r, &key, &tl_coming_record, &coming);
}

void tl_policies_start(struct run *r)
{
    struct tl_coming_policy at[TL_COMING_MAX];
    uint32_t count = r->status == TL_OK ? coming_take(r, at) : 0;
    uint32_t left = 0;

    for (uint32_t i = 0; i < count; i++) {
        const struct tl_policy *policy;

        if (at[i].from_height > r->block->height) {
            at[left++] = at[i];
            continue;
        }
        policy = tl_policy_cached(r, &at[i].policy);
        if (policy != NULL)
            put_in_force(r, policy->name, &at[i].policy);
    }
    if (left != count)
        coming_put(r, at, left);
}

/* A version that waits counts like one in force: the next is newer, and not sooner. */
static const char *coming_fault(struct run *r, const struct tl_policy *policy, uint64_t from_height)
{
    struct tl_coming_policy at[TL_COMING_MAX];
    uint32_t count = coming_take(r, at);

    if (count == TL_COMING_MAX)
        return "too many policies wait for their height";
    for (uint32_t i = 0; i < count; i++) {
        const struct tl_policy *other = tl_policy_cached(r, &at[i].policy);

        if (other == NULL || strcmp(other->name, policy->name) != 0)
            continue;
        if (other->version >= policy->version)
            return "a version as new is adopted";
        if (at[i].from_height >= from_height)
            return "the version before it is not in force by then";
    }
    return NULL;
}

/* ---- adopting ---- */

static uint64_t from_of(const struct run *r, const struct tl_body_policy_propose *body)
{
    uint64_t next = r->block->height + 1;

    return body->from_height > next ? body->from_height : next;
}

/* The policy is in k->published then.  `proposer` is TL_PUBLISHER_NONE once votes are counted: what
 * one member has published meanwhile does not stop a quorum. */
static const char *proposal_fault(struct run *r, const struct tl_body_policy_propose *body,
                                  uint32_t proposer)
{
    struct tl_policy *policy = &r->k->published;
    const char *fault;

    if (!policy_read(r, body->policy))
        return "the policy is malformed";
    fault = policy_fault(r, policy, proposer);
    return fault != NULL ? fault : coming_fault(r, policy, from_of(r, body));
}

static void adopt(struct run *r, const struct tl_motion *motion,
                  const struct tl_body_policy_propose *proposal, uint32_t approvals)
{
    const struct tl_policy *policy = &r->k->published;
    struct tl_state_key adopted = tl_key_policy_adopted(tl_bytes_str(policy->name));
    struct why why = tl_why_entry(r, r->clock.closed_on + 1, "engine.policy", "");
    struct tl_body_policy_adopted body = {.name = tl_bytes_str(policy->name),
                                          .version = policy->version,
                                          .from_height = from_of(r, proposal),
                                          .approvals = approvals};
    struct tl_coming_policy at[TL_COMING_MAX];
    uint32_t count = coming_take(r, at);
    uint8_t leaf[8];

    TL_CHECK(count < TL_COMING_MAX);
    keep(r, proposal->policy, TL_PUBLISHER_NONE, &body.policy);
    at[count] = (struct tl_coming_policy){body.policy, body.from_height};
    coming_put(r, at, count + 1);
    tl_why_add(&why, motion->leaf);
    tl_put_u64be(leaf, tl_decide(r, NULL, TL_DECISION_POLICY_ADOPTED, &why, &body));
    tl_run_fail(
        r, tl_overlay_put(r->state, tl_state_key_bytes(&adopted), tl_bytes(leaf, sizeof leaf)));
}

/* What was sound when it was proposed may have been overtaken since. */
static void policy_count(struct run *r, uint32_t slot, const struct tl_motion *motion,
                         enum tl_type type)
{
    struct tl_state_key key = tl_key_motion(slot);
    struct tl_body_policy_propose body;
    uint32_t approvals;
    const char *fault;

    if (r->status != TL_OK || !tl_motion_carried(r, motion, &approvals))
        return;
    if (tl_record_decode(&tl_body_policy_propose_record, &body, motion->plan) != TL_OK) {
        tl_run_fail(r, TL_ERR_CORRUPT);
        return;
    }
    fault = proposal_fault(r, &body, TL_PUBLISHER_NONE);
    if (fault != NULL)
        tl_finding(r, NULL, TL_DECISION_DENIED, (uint16_t)type, fault);
    else
        adopt(r, motion, &body, approvals);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), TL_BYTES_NONE));
}

void tl_apply_policy_propose(struct run *r, const struct tl_entry *e,
                             const struct tl_body_policy_propose *body)
{
    const char *fault = proposal_fault(r, body, r->author.member);
    struct tl_motion motion = {
        .leaf = r->entry_leaf, .approvals = 1u << r->author.member, .plan = e->body};
    uint32_t slot;

    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_POLICY_PROPOSE, fault);
        return;
    }
    tl_policy_change_hash(&motion.hash, body);
    slot = tl_motion_make(r, MOTION_POLICY, &motion);
    policy_count(r, slot, &motion, TL_ENTRY_POLICY_PROPOSE);
}

void tl_apply_policy_approve(struct run *r, const struct tl_body_approve *body)
{
    struct tl_motion motion;
    uint32_t slot;

    if (!tl_motion_find(r, MOTION_POLICY, &body->plan, &motion, &slot)) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_POLICY_APPROVE,
                   "no policy is proposed under that hash");
        return;
    }
    motion.approvals |= 1u << r->author.member;
    tl_motion_store(r, slot, &motion);
    policy_count(r, slot, &motion, TL_ENTRY_POLICY_APPROVE);
}
