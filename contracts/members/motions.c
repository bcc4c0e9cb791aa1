/* Motions: what a member has proposed and others may approve.
 *
 * Each member has one open of each kind; a newer one takes the place of its last.
 * They end with the epoch they were made in. */
#include "members.h"

#include "tl/check.h"

#include <string.h>

TL_DEFINE_RECORD(tl_motion, TL_MOTION_FIELDS)

static_assert(TL_MEMBERS_MAX <= MOTION_LAW, "a motion's place says its kind and its member");

/* The views in *motion borrow k->motion. */
bool tl_motion_load(struct run *r, uint32_t slot, struct tl_motion *motion)
{
    struct tl_contract *k = r->k;
    struct tl_state_key key = tl_key_motion(slot);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    if (status == TL_ERR_NOT_FOUND)
        return false;
    if (status == TL_OK && value.len > sizeof k->motion)
        status = TL_ERR_CORRUPT;
    if (status == TL_OK) {
        memcpy(k->motion, value.ptr, value.len);
        if (tl_record_decode(&tl_motion_record, motion, tl_bytes(k->motion, value.len)) != TL_OK)
            status = TL_ERR_CORRUPT;
    }
    tl_run_fail(r, status);
    return status == TL_OK;
}

void tl_motion_store(struct run *r, uint32_t slot, struct tl_motion *motion)
{
    struct tl_contract *k = r->k;
    struct tl_state_key key = tl_key_motion(slot);
    struct tl_buf out = tl_buf_by(r->rules, k->motion, sizeof k->motion);

    TL_CHECK(motion->plan.len <= sizeof k->plan);
    memmove(k->plan, motion->plan.ptr, motion->plan.len);
    motion->plan.ptr = k->plan;
    tl_record_write(&tl_motion_record, motion, &out);
    TL_CHECK(!out.full);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
}

bool tl_motion_find(struct run *r, uint32_t kind, const struct tl_hash *hash,
                    struct tl_motion *motion, uint32_t *slot)
{
    for (uint32_t i = 0; i < r->k->member_count; i++) {
        *slot = kind | i;
        if (tl_motion_load(r, *slot, motion) && tl_hash_eq(&motion->hash, hash))
            return true;
    }
    return false;
}

/* Votes for one plan are counted together, whoever proposes it once more. */
uint32_t tl_motion_make(struct run *r, uint32_t kind, struct tl_motion *motion)
{
    uint32_t own = kind | r->author.member;
    struct tl_state_key key = tl_key_motion(own);
    struct tl_motion known;
    uint32_t slot;

    if (!tl_motion_find(r, kind, &motion->hash, &known, &slot)) {
        slot = own;
    } else {
        known.approvals |= motion->approvals;
        *motion = known;
    }
    if (slot != own)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), TL_BYTES_NONE));
    tl_motion_store(r, slot, motion);
    return slot;
}

void tl_motions_drop(struct run *r)
{
    const struct tl_state_key agreed = tl_key_motion(MOTION_AGREED);

    if (tl_run_has(r, FIX_WAITING_PLANS))
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&agreed), TL_BYTES_NONE));
    for (uint32_t i = 0; i < r->k->member_count; i++) {
        struct tl_state_key plan = tl_key_motion(MOTION_PLAN | i);
        struct tl_state_key policy = tl_key_motion(MOTION_POLICY | i);

        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&plan), TL_BYTES_NONE));
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&policy), TL_BYTES_NONE));
        if (tl_run_has(r, FIX_LAW_TABLES)) {
            struct tl_state_key law = tl_key_motion(MOTION_LAW | i);

            tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&law), TL_BYTES_NONE));
        }
    }
}

/* Who approves, of those that have a vote now; false: not yet enough. */
bool tl_motion_carried(const struct run *r, const struct tl_motion *motion, uint32_t *approvals)
{
    const struct tl_epoch *epoch = &r->k->epoch;

    *approvals = motion->approvals & ~tl_epoch_silent(epoch);
    return tl_popcount32(*approvals) >= epoch->genesis.quorum;
}
