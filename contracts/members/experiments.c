/* A member's experiment: its plan, its draw and its end (tl/experiment.h). */
#include "members.h"

#include "tl/check.h"
#include "tl/experiment.h"

/* ---- the state ----------------------------------------------------------- */

static void experiment_read(struct experiment *to, const struct tl_experiment_state *from)
{
    *to = (struct experiment){.leaf = from->leaf,
                              .from_on = from->from_on,
                              .until_on = from->until_on,
                              .arms = (uint8_t)(from->shares.len / 2u),
                              .varies = from->varies,
                              .drawn = from->drawn,
                              .block = from->block};
    for (size_t i = 0; i < to->arms; i++)
        to->share_bp[i] = (uint16_t)(from->shares.ptr[2u * i] << 8 | from->shares.ptr[2u * i + 1u]);
}

static void experiments_store(struct run *r)
{
    enum { BYTES = TL_MEMBERS_MAX * 80u };
    const struct tl_state_key key = tl_key_experiments();
    uint8_t list_bytes[BYTES];
    uint8_t bytes[BYTES];
    struct tl_buf list = tl_buf_by(r->rules, list_bytes, sizeof list_bytes);
    struct tl_buf out = tl_buf_by(r->rules, bytes, sizeof bytes);
    struct tl_experiment_states all = {{TL_BYTES_NONE, 0}};

    for (uint8_t member = 0; member < TL_MEMBERS_MAX; member++) {
        const struct experiment *e = &r->experiment[member];
        uint8_t shares[TL_ARMS_MAX * 2u] = {0};
        const struct tl_experiment_state one = {
            member,     e->leaf,     e->varies, tl_bytes(shares, (size_t)e->arms * 2u),
            e->from_on, e->until_on, e->drawn,  e->block};

        for (size_t i = 0; i < e->arms; i++)
            tl_put_u16be(shares + 2u * i, e->share_bp[i]);
        if (e->arms != 0)
            tl_list_add(&all.experiments, &list, &tl_experiment_state_record, &one);
    }
    tl_record_write(&tl_experiment_states_record, &all, &out);
    TL_CHECK(!list.full && !out.full);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_buf_bytes(&out)));
}

/* A block cannot know its own hash, so the next one draws.  If the plan's block closed a day, some
 * of that day's timers ran without arms, and so must the rest. */
void tl_experiments_start(struct run *r)
{
    const struct tl_state_key key = tl_key_experiments();
    struct tl_experiment_states all;
    struct tl_experiment_state one;
    struct tl_bytes value;
    enum tl_status status;
    bool drew = false;

    if (r->status != TL_OK || !tl_rules_have_type(r->rules, TL_ENTRY_EXPERIMENT))
        return;
    status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);
    if (status == TL_ERR_NOT_FOUND)
        return;
    if (status == TL_OK && tl_record_decode(&tl_experiment_states_record, &all, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    tl_run_fail(r, status);
    while (status == TL_OK && tl_list_next(&all.experiments, &tl_experiment_state_record, &one)) {
        if (!one.drawn) {
            one.block = r->block->parent_hash;
            one.from_on = later(one.from_on, r->clock.closed_on + 1);
            one.drawn = drew = true;
        }
        experiment_read(&r->experiment[one.member], &one);
    }
    if (drew)
        experiments_store(r);
}

/* ---- the entries --------------------------------------------------------- */

static bool is_running(const struct run *r, const struct experiment *e)
{
    return e->arms != 0 && e->until_on > r->clock.closed_on;
}

static bool shares_read(struct experiment *e, struct tl_list arms)
{
    struct tl_arm arm;
    uint32_t sum = 0;

    while (tl_list_next(&arms, &tl_arm_record, &arm)) {
        if (arm.share_bp == 0)
            return false;
        e->share_bp[e->arms++] = arm.share_bp;
        sum += arm.share_bp;
    }
    return e->arms >= 2 && sum == 10000u;
}

static const char *plan_fault(const struct run *r, const struct tl_body_experiment *b,
                              struct experiment *e)
{
    /* The ledger's calendar may lag behind the clock. */
    const int32_t today = later(e->from_on, tl_day_before(r->block->time_ms) + 1);

    if (b->name.len == 0 || b->size == 0 || b->measure_days == 0)
        return "an experiment needs a name, customers and days to measure";
    if (!shares_read(e, b->arms))
        return "an experiment needs 2 to 4 arms, whose shares add up to 10000";
    if (b->ends_on < e->from_on || b->ends_on > today + TL_EXPERIMENT_DAYS_MAX)
        return "an experiment must end between today and a year from now";
    if (is_running(r, &r->experiment[r->author.member]))
        return "another experiment of the member is running; wait for its end, or stop it";
    return NULL;
}

/* A leader can try hashes for its block until it likes the arms.  Timers that are left from a
 * closed day must all see the same experiment. */
static const char *plan_wait(const struct run *r)
{
    const struct tl_epoch *epoch = &r->k->epoch;

    if ((r->block->leader_bit >> r->author.member & 1u) != 0 &&
        epoch->genesis.members.count - tl_popcount32(epoch->removed) > 1)
        return "its author leads this block, and could choose the arms; send it again";
    return r->clock.work_left ? "a closed day's timers are still running; send it again" : NULL;
}

void tl_apply_experiment(struct run *r, const struct tl_body_experiment *b)
{
    struct experiment e = {.leaf = r->entry_leaf,
                           .from_on = r->clock.closed_on + 1,
                           .until_on = b->ends_on,
                           .varies = b->varies};
    const char *fault;

    TL_CHECK(r->author.member < TL_MEMBERS_MAX); /* no guest writes it */
    fault = plan_fault(r, b, &e);
    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_EXPERIMENT, fault);
    } else if (plan_wait(r) != NULL) {
        tl_finding(r, NULL, TL_DECISION_DEFERRED, TL_ENTRY_EXPERIMENT, plan_wait(r));
    } else {
        r->experiment[r->author.member] = e;
        experiments_store(r);
    }
}

void tl_apply_experiment_end(struct run *r, const struct tl_body_experiment_end *b)
{
    struct experiment *e;

    TL_CHECK(r->author.member < TL_MEMBERS_MAX);
    e = &r->experiment[r->author.member];
    if (!is_running(r, e) || e->leaf != b->entry_leaf) {
        tl_finding(r, NULL, TL_DECISION_DENIED, TL_ENTRY_EXPERIMENT_END,
                   "that record is no running experiment of the member");
        return;
    }
    e->until_on = r->clock.closed_on;
    experiments_store(r);
}
