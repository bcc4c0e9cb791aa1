/* Envelopes from clients and from members: into the mempool, on to the others,
 * and an answer once the ledger has them. */
#include "node.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/inclusion.h"
#include "tl/logline.h"

#include <stdio.h>
#include <string.h>

#define BLOCK_OVERHEAD 2048u
#define DAY_MS         86400000u
/* Blocks an inclusion promise leaves after its deadline: so many of our own turns
 * to lead, so that others who do not hear us are no breach of ours. */
#define PROMISE_TURNS 4u
static_assert(TL_CONFIG_PROMISE_MS_MAX <= TL_PROMISE_MS_MAX,
              "what an operator may choose is what others accept");

static bool fits_block(const struct tl_node *node, size_t bytes)
{
    return bytes + BLOCK_OVERHEAD + 16 <= node->epoch.genesis.block_bytes;
}

/* By the consortium's configuration; a block that held it would not be valid. */
static enum tl_status day_room(struct tl_node *node, const struct tl_verify_job *check)
{
    struct tl_member_day day = {.bytes = check->envelope.entries.raw.len};
    struct tl_author author;
    enum tl_status st = tl_access_author(node, &check->envelope.author, &author);

    return st != TL_OK ? st
                       : tl_member_day_add(&day, tl_chain_state(node->chain), &node->epoch.genesis,
                                           author.member, tl_clock_wall_ms());
}

static enum tl_status put(struct tl_node *node, const struct tl_verify_job *check,
                          uint64_t *recorded)
{
    struct tl_pending w = {.id = check->id,
                           .author = check->envelope.author,
                           .sequence = check->envelope.sequence,
                           .entries = check->envelope.entries.count,
                           .bytes = check->envelope_bytes};
    struct tl_author author;
    enum tl_status st;

    *recorded = 0;
    st = tl_access_author(node, &w.author, &author);
    if (st != TL_OK)
        return st;
    if (!fits_block(node, w.bytes.len))
        return TL_ERR_LIMIT;
    w.member = author.member;
    st = day_room(node, check);
    if (st != TL_OK)
        return st;
    st = tl_author_sequence(tl_chain_state(node->chain), &w.author, recorded);
    if (st == TL_OK)
        st = tl_mempool_put(node->mempool, &w, *recorded);
    if (st == TL_OK)
        node->count.envelopes_admitted++;
    else if (st != TL_ERR_DUPLICATE)
        node->count.envelopes_refused++;
    return st;
}

void tl_submit_gossip(struct tl_node *node, struct tl_verify_job *check, enum tl_status status)
{
    uint64_t recorded;

    if (status == TL_OK) {
        if (put(node, check, &recorded) == TL_OK)
            tl_agree_pending(node);
        return;
    }
    node->count.frames_refused++;
    if (tl_status_fault(status) == TL_FAULT_PEER)
        tl_net_fault(node->net, check->mail->from, 25, tl_status_text(status));
}

void tl_submit_tick(struct tl_node *node, uint64_t now_ms)
{
    uint32_t dropped = tl_mempool_expire(node->mempool, now_ms);

    tl_mempool_day(node->mempool, tl_clock_wall_ms() / DAY_MS);
    if (dropped > 0)
        tl_log(TL_LOG_INFO, "envelopes-given-up", tl_log_uint("count", dropped),
               tl_log_str("reason", "an earlier batch of the same key never arrived"));
}

static struct tl_bytes reason(char *text, size_t cap, struct tl_node *node,
                              const struct tl_verify_job *check, enum tl_status st,
                              uint64_t recorded)
{
    uint64_t sequence = check->envelope.sequence;
    int len;

    if (st == TL_ERR_SEQUENCE && sequence <= recorded)
        len = snprintf(text, cap,
                       "sequence %llu of this key is already recorded; the next one is %llu",
                       (unsigned long long)sequence, (unsigned long long)recorded + 1);
    else if (st == TL_ERR_SEQUENCE)
        len = snprintf(text, cap, "sequence %llu is too far ahead; the last one recorded is %llu",
                       (unsigned long long)sequence, (unsigned long long)recorded);
    else if (st == TL_ERR_CONFLICT)
        len = snprintf(text, cap, "another batch with sequence %llu of this key is already queued",
                       (unsigned long long)sequence);
    else if (st == TL_ERR_FULL)
        len = snprintf(text, cap, "the node's queue is full (%u batches); try again shortly",
                       (unsigned)tl_mempool_count(node->mempool));
    else if (st == TL_ERR_LIMIT && day_room(node, check) == TL_ERR_LIMIT)
        len = tl_allowance_text(node, text, cap);
    else if (st == TL_ERR_LIMIT && fits_block(node, check->envelope_bytes.len))
        len = snprintf(text, cap,
                       "this member has reached this node's daily limit of %u MiB; continue after "
                       "midnight UTC, or raise \"member-mib-a-day\" in tallyd.conf",
                       (unsigned)node->config.member_day_mib);
    else if (st == TL_ERR_LIMIT)
        len = snprintf(text, cap, "a batch of %zu bytes does not fit in a block of %u bytes",
                       check->envelope_bytes.len, (unsigned)node->epoch.genesis.block_bytes);
    else if (st == TL_ERR_DENIED || st == TL_ERR_REFUSED || st == TL_ERR_RANGE)
        len = snprintf(text, cap, "entry %u of the batch: %s", (unsigned)check->position,
                       tl_status_text(st));
    else
        len = snprintf(text, cap, "the node refused the batch: %s", tl_status_text(st));
    return tl_bytes(text, len > 0 && (size_t)len < cap ? (size_t)len : 0);
}

/* One key does not take all seats. */
static bool has_seat(const struct tl_node *node, const struct tl_pubkey *key)
{
    size_t own = 0;

    for (size_t i = 0; i < node->waiters; i++)
        own += memcmp(node->waiter[i].key.b, key->b, sizeof key->b) == 0;
    return node->waiters < TL_NODE_WAITERS && own < TL_NODE_WAITERS / 2u && tl_requests_room(node);
}

static bool wait_for(struct tl_node *node, const struct tl_verify_job *check)
{
    if (!has_seat(node, &check->request.key))
        return false;
    node->waiter[node->waiters++] =
        (struct tl_waiter){.key = check->request.key,
                           .conversation = check->mail->number,
                           .nonce = check->request.nonce,
                           .envelope = check->id,
                           .deadline_ms = tl_clock_mono_ms() + check->submit.timeout_ms};
    return true;
}

/* Whether the epoch in force knows our log key: a newcomer's epoch is still ahead,
 * and a node whose new keys are missing has only what it used to sign with. */
static bool may_promise(const struct tl_node *node)
{
    struct tl_member member;

    return tl_genesis_member(&node->epoch.genesis, node->self, &member) &&
           memcmp(member.log_key.b, node->log_key.pub.b, sizeof member.log_key.b) == 0;
}

/* Our word that the envelope will be recorded.  None while one before it is
 * missing here: that one may never come. */
static struct tl_bytes promise(struct tl_node *node, const struct tl_verify_job *check,
                               uint64_t recorded, uint8_t bytes[TL_PROMISE_BYTES_MAX])
{
    const struct tl_envelope *envelope = &check->envelope;
    struct tl_buf buf = tl_buf(bytes, TL_PROMISE_BYTES_MAX);
    struct tl_inclusion_promise word = {.format = TL_PROMISE_FORMAT,
                                        .chain_id = node->chain_id,
                                        .epoch = node->epoch.number,
                                        .member = node->log_key.pub,
                                        .author = envelope->author,
                                        .sequence = envelope->sequence,
                                        .envelope = check->id,
                                        .made_ms = tl_clock_wall_ms(),
                                        .blocks = PROMISE_TURNS * node->voters.count};

    if (!may_promise(node) ||
        tl_mempool_pending(node->mempool, &envelope->author, recorded) < envelope->sequence)
        return TL_BYTES_NONE;
    word.by_ms = word.made_ms + node->config.promise_time_ms;
    tl_promise_seal(&word, &node->log_key.sec);
    tl_record_write(&tl_inclusion_promise_record, &word, &buf);
    TL_CHECK(!buf.full);
    return tl_buf_bytes(&buf);
}

/* Waits here already, or was recorded before: the same answer as for the first. */
static void answer_admitted(struct tl_node *node, struct tl_verify_job *check,
                            struct tl_reply *reply, uint64_t recorded)
{
    uint8_t word[TL_PROMISE_BYTES_MAX];
    uint8_t bytes[128 + TL_PROMISE_BYTES_MAX];

    if (check->submit.wait == TL_WAIT_FINAL) {
        if (wait_for(node, check))
            return;
        /* The envelope is taken; who asks again with it may find a seat, or the place. */
        reply->status = TL_ERR_FULL;
        reply->retry_ms = 10 * TL_API_RETRY_MS;
        reply->reason = tl_bytes_str(
            "too many clients are waiting for entries to become final; try again shortly");
        tl_answer(node, check->mail->number, reply);
        return;
    }
    reply->body = tl_submitted_encode(bytes, sizeof bytes, &check->id, NULL,
                                      promise(node, check, recorded, word));
    tl_answer(node, check->mail->number, reply);
}

/* Nobody else could record the envelope, so the client learns why at once. */
static bool is_refused_for_clock(struct tl_node *node, const struct tl_verify_job *check,
                                 struct tl_reply *reply)
{
    char trouble[TL_API_REASON_MAX - 32];
    char text[TL_API_REASON_MAX];

    if (node->voters.quorum != 1 || tl_clock_guard_believes(node, tl_clock_wall_ms()) ||
        !tl_clock_guard_trouble(node, trouble, sizeof trouble))
        return false;
    (void)snprintf(text, sizeof text, "the node is waiting for %s", trouble);
    reply->status = TL_ERR_EARLY; /* not one that clients try again */
    reply->reason = tl_bytes_str(text);
    tl_answer(node, check->mail->number, reply);
    return true;
}

void tl_submit_request(struct tl_node *node, struct tl_verify_job *check, struct tl_reply *reply)
{
    enum tl_status st = check->envelope_status;
    const struct tl_place *place = NULL;
    uint64_t recorded = 0;
    char text[TL_API_REASON_MAX];

    if (st == TL_OK) {
        place = tl_place_find(node, &check->id);
        if (place != NULL) {
            tl_answer_place(node, check->mail->number, reply->nonce, place);
            return;
        }
        if (is_refused_for_clock(node, check, reply))
            return;
        st = put(node, check, &recorded);
    }
    if (st == TL_OK || st == TL_ERR_DUPLICATE) {
        answer_admitted(node, check, reply, recorded);
        if (st == TL_OK) {
            tl_net_broadcast(node->net, TL_MSG_ENVELOPE, check->envelope_bytes);
            tl_agree_pending(node);
        }
        return;
    }
    reply->status = (uint8_t)st;
    reply->retry_ms = st == TL_ERR_FULL ? TL_API_RETRY_MS : 0;
    reply->reason = reason(text, sizeof text, node, check, st, recorded);
    tl_answer(node, check->mail->number, reply);
    reply->reason = TL_BYTES_NONE; /* it pointed into this frame */
}

bool tl_requests_room(const struct tl_node *node)
{
    return node->turns.count + node->waiters + node->followers + TL_NODE_SPARE <
           TL_API_CONVERSATIONS;
}
