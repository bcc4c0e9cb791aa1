/* The ledger's word carried out: data goes to who is entitled, and is destroyed
 * where nobody is any more.  See vault.h. */
#include "vault.h"

#include "documents.h"
#include "node.h"

#include "tl/clock.h"
#include "tl/delivery.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

/* Enough to keep up with an import, whose cases are then still in the cache. */
#define EVENTS_A_TICK 512u
#define SWEEP_A_TICK  512u
#define BLOCKS_APART  256u
/* How long a node stands with the others before it looks for what the ledger never heard
 * of, how often then, and what counts as having been away. */
#define CALM_MS   3600000u
#define EXPIRE_MS 86400000u
#define AWAY_MS   10000u

/* ---- what the state says of a case ------------------------------------- */

/* If the state cannot be read, the case may have some. */
static bool has_documents(struct tl_node *node, const struct tl_id *id)
{
    struct tl_documents documents;

    return tl_documents_load(&documents, tl_chain_state(node->chain), id) != TL_ERR_NOT_FOUND;
}

/* False: no room for the job, so the case has to come again. */
static bool follow(struct tl_node *node, const struct tl_id *id)
{
    struct tl_vaults *v = node->vaults;
    struct tl_vault vault = {.entitled = 0};
    struct tl_vault_job *job;
    bool documents;
    enum tl_status st = tl_vault_load(&vault, tl_chain_state(node->chain), id);

    if (st == TL_ERR_NOT_FOUND && tl_id_is_file(id))
        return tl_documents_follow(node, id, v->expiring);
    /* That the ledger has no word of a case is no reason by itself. */
    if (st != TL_OK && (st != TL_ERR_NOT_FOUND || !v->expiring))
        return true;
    /* Data that no entry names expires by its age, which a clock that jumped would overstate. */
    if (st == TL_ERR_NOT_FOUND && !tl_clock_guard_believes(node, tl_clock_wall_ms()))
        return true;
    documents = st == TL_OK && vault.stage == TL_VAULT_OPEN && has_documents(node, id);
    if ((documents || (st == TL_OK && v->expiring)) && !tl_documents_follow(node, id, v->expiring))
        return false;
    job = tl_vault_job_new(v->store, TL_VAULT_TASK_FOLLOW);
    if (job == NULL)
        return false;
    job->case_id = *id;
    job->unheard = st == TL_ERR_NOT_FOUND;
    job->commitment = vault.commitment;
    job->version = vault.version;
    /* Rules 16 revoke a host's right after its last credit report, though its guest is the owner.
     */
    if (st == TL_OK && vault.owner == node->self)
        vault.entitled |= 1u << node->self;
    job->entitled = vault.stage == TL_VAULT_OPEN ? vault.entitled : 0;
    job->member = node->self;
    job->documents = documents;
    job->spare = !v->beyond;
    return tl_vaults_give(v, job);
}

static void sweep_from_start(struct tl_vaults *v)
{
    v->sweep_again = v->sweeping;
    if (v->sweeping)
        return;
    v->swept = 0;
    v->sweeping = true;
}

void tl_vaults_follow_again(struct tl_node *node, const struct tl_id *id)
{
    if (!tl_level(node) || !follow(node, id))
        sweep_from_start(node->vaults);
}

static void sweep_over(struct tl_vaults *v)
{
    v->expiring = false;
    if (v->sweep_again)
        sweep_from_start(v);
}

struct events {
    struct tl_id id[EVENTS_A_TICK];
    uint64_t leaf[EVENTS_A_TICK];
    uint32_t count;
};

static bool visit_event(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct events *e = context;

    if (e->count == EVENTS_A_TICK)
        return false;
    if (key.len != 9 || value.len != TL_ID_BYTES)
        return true;
    /* A job acts on the present state, so one serves a case's events that come in a row. */
    if (e->count > 0 && memcmp(e->id[e->count - 1u].b, value.ptr, TL_ID_BYTES) == 0)
        e->count--;
    e->leaf[e->count] = tl_get_u64be(key.ptr + 1);
    memcpy(e->id[e->count++].b, value.ptr, TL_ID_BYTES);
    return true;
}

static void follow_events(struct tl_node *node)
{
    struct tl_vaults *v = node->vaults;
    struct tl_state_key from = tl_key_vault_event(v->followed);
    uint8_t end = TL_STATE_VAULT_EVENT + 1;
    struct events e = {.count = 0};
    uint64_t height = tl_chain_tip(node->chain)->height;
    uint32_t done = 0;

    if (height == v->height)
        return;
    /* A ledger that came as a snapshot has no events of before. */
    if (height > v->height + BLOCKS_APART) {
        sweep_from_start(v);
        tl_documents_walk_soon(v->documents);
    }
    if (tl_overlay_scan(tl_chain_state(node->chain), tl_state_key_bytes(&from), tl_bytes(&end, 1),
                        visit_event, &e) != TL_OK)
        return;
    for (uint32_t i = 0; i < e.count; i++)
        tl_state_expect(tl_chain_state(node->chain), tl_key_vault(&e.id[i]));
    while (done < e.count && follow(node, &e.id[done]))
        v->followed = e.leaf[done++] + 1;
    /* One short of it: there is more to follow, and nothing was jumped over. */
    v->height = done == e.count && done < EVENTS_A_TICK ? height : height - 1;
}

/* After a start every key here is held to the state once: what happened while the
 * node was away has no other way of being noticed. */
static void sweep(struct tl_node *node)
{
    struct tl_vaults *v = node->vaults;
    struct tl_vault_slot slot;

    for (uint32_t i = 0; v->sweeping && i < SWEEP_A_TICK; i++) {
        uint32_t at = v->swept;

        v->sweeping = tl_vault_keys_at(tl_vault_store_keys(v->store), &v->swept, &slot);
        if (v->sweeping && !follow(node, &slot.case_id)) {
            v->swept = at;
            return;
        }
        if (!v->sweeping)
            sweep_over(v);
    }
}

/* Data whose VAULT_PUT was never sent does not stay for ever.  But what waits for a quorum to
 * come back is final a moment after it has: only a node that has long stood with the others
 * knows that nothing more is coming. */
static void expire(struct tl_vaults *v, uint64_t now_ms)
{
    if (v->acted_ms == 0 || now_ms > v->acted_ms + AWAY_MS)
        v->expire_ms = now_ms + CALM_MS;
    v->acted_ms = now_ms;
    if (v->sweeping || !v->beyond || v->other_past || now_ms < v->expire_ms)
        return;
    v->expire_ms = now_ms + EXPIRE_MS;
    v->expiring = true;
    sweep_from_start(v);
}

/* ---- deliveries -------------------------------------------------------- */

/* Who stated it sends it, and so does the owner: one of them may be away. */
static void deliver(struct tl_node *node, const struct tl_vault_job *job)
{
    struct tl_vault vault;

    if (!job->held && job->version != 0 && (job->entitled >> node->self & 1u) != 0)
        tl_vaults_expect(node->vaults, &job->case_id, &job->commitment);
    /* A member that became entitled since the job began comes with an event of its own. */
    if (!job->held || (job->entitled & ~job->acked & ~(1u << node->self)) == 0 ||
        tl_vault_load(&vault, tl_chain_state(node->chain), &job->case_id) != TL_OK)
        return;
    if (vault.stage != TL_VAULT_OPEN || !tl_hash_eq(&vault.commitment, &job->commitment) ||
        (node->self != vault.put_by && node->self != vault.owner))
        return;
    for (uint32_t m = 0; m < node->epoch.genesis.members.count; m++) {
        if (m != node->self && m != vault.put_by && tl_vaults_may_have(node, &vault, m) &&
            (job->acked >> m & 1u) == 0)
            tl_vaults_deliver(node, &job->case_id, &job->commitment, m);
    }
}

/* ---- parcels of others ------------------------------------------------- */

/* Ours by our own state, under that commitment, from one who may have it. */
static bool is_for_us(struct tl_node *node, uint32_t from, const struct tl_vault_delivery *body)
{
    struct tl_vault vault;

    return tl_vault_load(&vault, tl_chain_state(node->chain), &body->case_id) == TL_OK &&
           vault.stage == TL_VAULT_OPEN && (vault.entitled >> node->self & 1u) != 0 &&
           (vault.reached >> from & 1u) != 0 && tl_hash_eq(&vault.commitment, &body->commitment);
}

void tl_vaults_parcel(struct tl_node *node, uint32_t from, struct tl_bytes bytes)
{
    struct tl_vault_delivery body;
    struct tl_vault_job *job;

    if (tl_record_decode(&tl_vault_delivery_record, &body, bytes) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed delivery of personal data");
        return;
    }
    if (node->vaults == NULL || !is_for_us(node, from, &body))
        return; /* it may be ahead of us: it comes again */
    job = tl_vault_job_new(node->vaults->store, TL_VAULT_TASK_TAKE);
    if (job == NULL || !tl_vault_job_input(job, body.parcel)) {
        tl_vault_job_free(job);
        return;
    }
    job->case_id = body.case_id;
    job->commitment = body.commitment;
    job->member = from;
    job->extract = tl_vaults_gets_extracts(node, node->self);
    job->packing = tl_rules_have_packs(node->epoch.genesis.rules);
    (void)tl_vaults_give(node->vaults, job);
}

static void parcel_taken(struct tl_node *node, const struct tl_vault_job *job,
                         enum tl_status status)
{
    struct tl_vault_ack ack = {job->case_id, job->commitment};
    uint8_t room[128];
    struct tl_buf out = tl_buf(room, sizeof room);

    if (status == TL_OK) {
        tl_vaults_came(node->vaults, &job->case_id);
        tl_record_write(&tl_vault_ack_record, &ack, &out);
        tl_net_queue(node->net, job->member, TL_MSG_VAULT_ACK, tl_buf_bytes(&out));
        /* It may have been revoked meanwhile, and it replaces an older one. */
        tl_vaults_follow_again(node, &job->case_id);
    } else if (tl_status_fault(status) == TL_FAULT_PEER) {
        tl_net_fault(node->net, job->member, 25, "delivered personal data does not verify");
    }
}

/* ---- after a job, and by the clock ------------------------------------- */

void tl_vaults_followed(struct tl_node *node, struct tl_vault_job *job, enum tl_status status)
{
    if (job->task == TL_VAULT_TASK_WRAP)
        tl_vaults_send_parcel(node, job, status);
    else if (job->task == TL_VAULT_TASK_TAKE)
        parcel_taken(node, job, status);
    else if (job->task == TL_VAULT_TASK_FOLLOW && status == TL_OK)
        deliver(node, job);
    else if (job->task == TL_VAULT_TASK_LOOK)
        tl_vaults_looked(node, job, status);
    else if (job->task == TL_VAULT_TASK_RESEAL)
        tl_vaults_resealed(node, job, status);
    if (job->gone > 0)
        tl_log(TL_LOG_INFO, "vault-keys-destroyed", tl_log_uint("keys", job->gone));
}

void tl_vaults_tick(struct tl_node *node, uint64_t now_ms)
{
    if (node->vaults == NULL)
        return;
    tl_vaults_turn_tick(node);
    tl_documents_uploads_expire(node->vaults->documents, now_ms);
    if (!tl_level(node))
        return;
    if (!node->vaults->beyond && tl_vaults_may_destroy(node) && node->vaults->swept != 0)
        sweep_from_start(node->vaults); /* what was spared until now */
    expire(node->vaults, now_ms);
    sweep(node);
    follow_events(node);
    tl_vaults_send_due(node, now_ms);
    tl_vaults_ask_tick(node, now_ms);
    tl_documents_tick(node, now_ms);
    tl_vaults_past_tick(node, now_ms);
}
