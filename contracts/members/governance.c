/* Changes of members, keys and limits: proposed by one member, approved by a
 * quorum, and in force from the block after the one that ends the epoch.
 *
 * What the members agree on is a plan (epoch.h), named by its hash, so that nobody
 * approves what he has not seen (motions.c).  One plan at most is agreed on at a time. */
#include "members.h"

#include "tl/check.h"

#include <string.h>

/* ---- the epoch of a block ---- */

void tl_run_members_load(struct tl_contract *k)
{
    struct tl_member member;

    k->member_count = 0;
    for (uint32_t i = 0; tl_genesis_member(&k->epoch.genesis, i, &member); i++) {
        bool silent = (tl_epoch_silent(&k->epoch) >> i & 1u) != 0;

        k->member[i] = (struct member){member.id, silent ? 0 : member.roles};
        k->member_count = i + 1;
    }
    tl_authors_load(k->author, &k->epoch);
}

/* What was agreed on was checked when it was proposed. */
static void plan_adopt(struct run *r, struct tl_bytes plan)
{
    struct tl_contract *k = r->k;
    const char *why;

    if (plan.len > sizeof k->epoch_plan) {
        tl_run_fail(r, TL_ERR_CORRUPT);
        return;
    }
    memcpy(k->epoch_plan, plan.ptr, plan.len);
    if (tl_epoch_decode(&k->epoch, tl_bytes(k->epoch_plan, plan.len), &why) != TL_OK)
        tl_run_fail(r, TL_ERR_CORRUPT);
}

void tl_run_epoch_load(struct run *r)
{
    struct tl_contract *k = r->k;
    struct tl_bytes plan;
    enum tl_status status = tl_epoch_mark_load(&r->mark, r->state);

    tl_run_fail(r, status);
    if (status != TL_OK || tl_hash_eq(&r->mark.members_hash, &k->epoch_hash))
        return;
    /* Until it is whole nothing is loaded: the next block tries again. */
    k->epoch_hash = (struct tl_hash){{0xff}};
    if (r->mark.number == 0) {
        tl_epoch_first(&k->epoch, k->genesis);
    } else {
        status = tl_epoch_plan_load(r->state, r->mark.number, &plan);
        tl_run_fail(r, status == TL_ERR_NOT_FOUND ? TL_ERR_CORRUPT : status);
        if (status == TL_OK)
            plan_adopt(r, plan);
    }
    if (r->status != TL_OK)
        return;
    tl_run_members_load(k);
    k->epoch_hash = r->mark.members_hash;
}

void tl_run_epoch_start(struct run *r)
{
    tl_run_epoch_load(r);
    /* Everything that consensus reads is in the state: also what it stands on. */
    if (r->status == TL_OK && r->mark.number != 0 && r->block->height == r->mark.first_height) {
        r->mark.genesis = r->block->parent_hash;
        r->mark.genesis_time_ms = r->block->parent_time_ms;
        r->mark_dirty = true;
    }
}

/* PROTOCOL A.10-3: A plan that a quorum of the epoch's members approved MUST end the epoch with the
 * first block at or above its from_height that also holds or follows the last approval. */
void tl_run_epoch_finish(struct run *r)
{
    struct tl_bytes plan;
    const char *why;

    if (r->mark.scheduled && r->block->height >= r->mark.scheduled_from) {
        tl_run_fail(r, tl_epoch_plan_load(r->state, r->mark.number + 1, &plan));
        if (r->status == TL_OK)
            tl_run_fail(r, tl_epoch_decode(&r->k->proposed, plan, &why));
        if (r->status != TL_OK)
            return;
        r->mark = (struct tl_epoch_mark){.number = r->mark.number + 1,
                                         .first_height = r->block->height + 1,
                                         .members_hash = r->k->proposed.members_hash,
                                         .block_bytes = r->k->proposed.genesis.block_bytes,
                                         .rules = r->k->proposed.genesis.rules};
        r->mark_dirty = true;
        tl_motions_drop(r);
    }
    if (r->mark_dirty && r->status == TL_OK)
        tl_run_fail(r, tl_epoch_mark_put(r->state, &r->mark, r->rules));
}

/* ---- motions ---- */

/* The others' approvals are older than the agreement, so one more must not overturn it. */
static void agreed_keep(struct run *r, uint32_t slot)
{
    struct tl_motion motion;

    if (tl_motion_load(r, slot, &motion))
        tl_motion_store(r, MOTION_AGREED, &motion);
    for (uint32_t i = 0; i < r->k->member_count; i++) {
        const struct tl_state_key key = tl_key_motion(MOTION_PLAN | i);

        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), TL_BYTES_NONE));
    }
}

static void plan_schedule(struct run *r, const struct tl_motion *motion, uint32_t approvals,
                          const char *rule)
{
    struct why why = tl_why_entry(r, r->clock.closed_on + 1, rule, "");
    struct tl_body_scheduled body = {
        .epoch = r->mark.number + 1, .plan = motion->hash, .approvals = approvals};
    const char *fault;

    tl_run_fail(r, tl_epoch_decode(&r->k->proposed, motion->plan, &fault));
    tl_run_fail(r, tl_epoch_plan_put(r->state, r->mark.number + 1, motion->plan));
    if (r->status != TL_OK)
        return;
    body.from_height = r->k->proposed.from_height > r->block->height ? r->k->proposed.from_height
                                                                     : r->block->height;
    r->mark.scheduled = true;
    r->mark.scheduled_from = body.from_height;
    r->mark_dirty = true;
    tl_why_add(&why, motion->leaf);
    tl_decide(r, NULL, TL_DECISION_EPOCH_SCHEDULED, &why, &body);
}

/* PROTOCOL A.10-4: A plan is agreed on when members with a vote, at least q of its epoch's, have
 * approved it by its hash; to propose it is to approve it, also when somebody else has proposed it
 * before. */
static void motion_count(struct run *r, const struct tl_motion *motion, uint32_t slot)
{
    uint32_t approvals;

    if (r->status != TL_OK || !tl_motion_carried(r, motion, &approvals))
        return;
    plan_schedule(r, motion, approvals, "engine.epoch");
    if (tl_run_has(r, FIX_WAITING_PLANS))
        agreed_keep(r, slot);
}

/* PROTOCOL A.10-5: An epoch has at most one plan agreed on at a time.  Before rules 17 no other is
 * heard; since then a later one that is agreed on takes its place. */
static bool is_agreed(struct run *r, const struct tl_hash *hash)
{
    struct tl_bytes plan = TL_BYTES_NONE;
    struct tl_hash agreed;

    if (!r->mark.scheduled || !tl_run_has(r, FIX_WAITING_PLANS))
        return r->mark.scheduled;
    tl_run_fail(r, tl_epoch_plan_load(r->state, r->mark.number + 1, &plan));
    tl_epoch_plan_hash(&agreed, plan);
    return tl_hash_eq(&agreed, hash);
}

static const char *plan_fault(struct run *r, struct tl_bytes plan)
{
    const char *why;

    if (tl_epoch_decode_by(&r->k->proposed, plan, r->rules, &why) != TL_OK)
        return why;
    if (tl_run_has(r, FIX_WAITING_PLANS) &&
        r->k->proposed.from_height > r->block->height + TL_EPOCH_AHEAD_MAX)
        return "the plan's height is over 100,000 blocks ahead";
    return tl_epoch_follows(&r->k->proposed, &r->k->epoch);
}

/* In a successor's first block, the block's certificate stands for the remaining voters'
 * approvals.  Its plan takes the place of any that waits. */
static const char *succeed(struct run *r, const struct tl_succession *succession,
                           const struct tl_motion *motion)
{
    const struct tl_epoch *now = &r->k->epoch;
    const uint32_t missing = tl_succession_missing(succession, &now->genesis);
    const uint32_t all = (uint32_t)((UINT64_C(1) << now->genesis.members.count) - 1u);

    if ((missing & ~r->k->proposed.removed) != 0 || r->k->proposed.from_height != 0)
        return "a successor's plan must remove the missing members at once";
    plan_schedule(r, motion, all & ~(missing | tl_epoch_silent(now)), "engine.succession");
    return NULL;
}

void tl_plan_propose(struct run *r, const struct tl_body_propose *body)
{
    struct tl_motion motion = {
        .leaf = r->entry_leaf, .approvals = 1u << r->author.member, .plan = body->plan};
    struct tl_succession succession;
    const bool succeeds = tl_succession_after(r->block->genesis, r->block->height - 1, &succession);
    const char *fault;

    tl_epoch_plan_hash(&motion.hash, body->plan);
    fault = !succeeds && is_agreed(r, &motion.hash)
                ? "a change is agreed on already; propose again when its epoch has begun"
                : plan_fault(r, body->plan);
    if (fault == NULL && succeeds)
        fault = succeed(r, &succession, &motion);
    else if (fault == NULL)
        motion_count(r, &motion, tl_motion_make(r, MOTION_PLAN, &motion));
    if (fault != NULL)
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_CHANGE_PROPOSE, fault);
}

void tl_plan_approve(struct run *r, const struct tl_body_approve *body)
{
    const bool agreed = is_agreed(r, &body->plan);
    struct tl_motion motion;
    uint32_t slot;

    if (agreed || !tl_motion_find(r, MOTION_PLAN, &body->plan, &motion, &slot)) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_CHANGE_APPROVE,
                   agreed ? "a change is agreed on already" : "no change of that name is proposed");
        return;
    }
    motion.approvals |= 1u << r->author.member;
    tl_motion_store(r, slot, &motion);
    motion_count(r, &motion, slot);
}
