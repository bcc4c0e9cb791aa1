/* Members that contradicted themselves (PROTOCOL A.9).  See evidence.h. */
#include "agree/evidence.h"

#include "node.h"

#include "tl/blame.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

#define HELD_OF_ONE  4u /* of the pairs that wait, of one member */
#define HEADER_BYTES 1024u

static struct tl_accusing *accusing_of(struct tl_node *node)
{
    if (node->accusing == NULL)
        node->accusing = calloc(1, sizeof *node->accusing);
    return node->accusing;
}

void tl_evidence_free(struct tl_node *node)
{
    free(node->accusing);
    node->accusing = NULL;
}

struct tl_bytes tl_evidence_key(uint8_t key[TL_EVIDENCE_KEY_BYTES], uint64_t epoch, uint64_t view,
                                uint8_t member)
{
    key[0] = TL_KEY_HELD_GUILT;
    tl_put_u64be(key + 1, epoch);
    tl_put_u64be(key + 9, view);
    key[17] = member;
    return tl_bytes(key, TL_EVIDENCE_KEY_BYTES);
}

/* ---- what is on record ---- */

bool tl_evidence_is_recorded(struct tl_node *node, const struct accused *a)
{
    struct tl_bytes value;

    for (uint8_t kind = 1; kind <= TL_EVIDENCE_KINDS; kind++) {
        struct tl_state_key key = tl_key_guilt(kind, a->epoch, a->view, a->member);

        if (tl_overlay_get(tl_chain_state(node->chain), tl_state_key_bytes(&key), &value) == TL_OK)
            return true;
    }
    return false;
}

/* ---- finding ---- */

static struct accused *held_for(struct tl_accusing *all, const struct tl_evidence *e)
{
    for (uint32_t i = 0; i < all->count; i++) {
        struct accused *a = &all->held[i];

        if (a->member == e->member && a->epoch == e->epoch && a->view == e->view)
            return a;
    }
    return NULL;
}

static bool has_room(const struct tl_accusing *all, uint32_t member)
{
    uint32_t of_one = 0;

    for (uint32_t i = 0; i < all->count; i++)
        of_one += all->held[i].member == member;
    return all->count < TL_EVIDENCE_HELD_MAX && of_one < HELD_OF_ONE;
}

/* The header of a proposal, copied; empty for a vote.  False: it is not here. */
static bool header_of(struct tl_node *node, uint8_t kind, const struct tl_hash *hash,
                      struct tl_buf *out)
{
    struct tl_block block;
    struct tl_bytes bytes;

    if (kind != 0)
        return true;
    if (tl_body_bytes(node, hash, &bytes) != TL_OK ||
        tl_record_decode(&tl_block_record, &block, bytes) != TL_OK)
        return false;
    tl_buf_put(out, block.header.ptr, block.header.len);
    return !out->full;
}

static bool encode(struct tl_node *node, const struct tl_evidence *e, struct accused *out)
{
    uint8_t a[HEADER_BYTES];
    uint8_t b[HEADER_BYTES];
    struct tl_buf header_a = tl_buf(a, sizeof a);
    struct tl_buf header_b = tl_buf(b, sizeof b);
    struct tl_buf buf = tl_buf(out->body, sizeof out->body);
    struct tl_body_evidence body = {.epoch = e->epoch,
                                    .view = e->view,
                                    .member = (uint8_t)e->member,
                                    .kind_a = e->vote_kind[0],
                                    .hash_a = e->hash[0],
                                    .sig_a = e->sig[0],
                                    .kind_b = e->vote_kind[1],
                                    .hash_b = e->hash[1],
                                    .sig_b = e->sig[1]};

    if (!header_of(node, e->vote_kind[0], &e->hash[0], &header_a) ||
        !header_of(node, e->vote_kind[1], &e->hash[1], &header_b))
        return false;
    body.header_a = tl_buf_bytes(&header_a);
    body.header_b = tl_buf_bytes(&header_b);
    tl_record_write(&tl_body_evidence_record, &body, &buf);
    out->len = buf.len;
    return !buf.full;
}

/* NULL: it is not kept. */
static struct accused *hold(struct tl_node *node, const struct tl_evidence *evidence)
{
    struct tl_accusing *all = accusing_of(node);
    struct accused *a = all != NULL ? held_for(all, evidence) : NULL;
    uint8_t key[TL_EVIDENCE_KEY_BYTES];

    /* Who finds its own signature where it did not put it hears another alarm. */
    if (all == NULL || a != NULL || !has_room(all, evidence->member) ||
        evidence->member == node->self)
        return a;
    a = &all->held[all->count];
    *a = (struct accused){.epoch = evidence->epoch,
                          .view = evidence->view,
                          .member = (uint8_t)evidence->member,
                          .ticket = node->ticket_given + 1};
    if (tl_evidence_is_recorded(node, a) || !encode(node, evidence, a))
        return NULL;
    if (tl_store_put(node->store, tl_evidence_key(key, a->epoch, a->view, a->member),
                     tl_bytes(a->body, a->len)) != TL_OK)
        tl_node_fail(node, TL_ERR_STORE, "storing evidence");
    tl_durable_store(node);
    node->gathering.urgent = true;
    all->count++;
    return a;
}

static void report(struct tl_node *node, uint32_t member, uint64_t view)
{
    node->count.evidence++;
    tl_log(TL_LOG_BROKEN, "double-vote", tl_log_uint("member", member), tl_log_uint("view", view));
}

void tl_evidence_found(struct tl_node *node, const struct tl_evidence *evidence)
{
    struct accused *a = hold(node, evidence);

    if (a != NULL && a->ticket != 0)
        a->found++;
    else
        report(node, evidence->member, evidence->view);
}

void tl_evidence_durable(struct tl_node *node)
{
    for (uint32_t i = 0; node->accusing != NULL && i < node->accusing->count; i++) {
        struct accused *a = &node->accusing->held[i];

        if (a->ticket > node->ticket_durable)
            continue;
        a->ticket = 0;
        for (; a->found > 0; a->found--)
            report(node, a->member, a->view);
    }
}

static bool restore_one(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_accusing *all = context;
    struct accused *a = &all->held[all->count];

    if (key.len != TL_EVIDENCE_KEY_BYTES || value.len > sizeof a->body)
        return true;
    *a = (struct accused){.epoch = tl_get_u64be(key.ptr + 1),
                          .view = tl_get_u64be(key.ptr + 9),
                          .member = key.ptr[17],
                          .len = value.len};
    memcpy(a->body, value.ptr, value.len);
    return ++all->count < TL_EVIDENCE_HELD_MAX;
}

enum tl_status tl_evidence_restore(struct tl_node *node)
{
    static const uint8_t from = TL_KEY_HELD_GUILT;
    static const uint8_t to = TL_KEY_HELD_GUILT + 1;

    if (accusing_of(node) == NULL)
        return TL_ERR_NO_MEMORY;
    node->accusing->count = 0;
    return tl_store_scan(node->store, tl_bytes(&from, 1), tl_bytes(&to, 1), restore_one,
                         node->accusing);
}

void tl_evidence_each(const struct tl_node *node,
                      void (*visit)(void *host, struct tl_bytes key, struct tl_bytes body),
                      void *host)
{
    for (uint32_t i = 0; node->accusing != NULL && i < node->accusing->count; i++) {
        const struct accused *a = &node->accusing->held[i];
        uint8_t key[TL_EVIDENCE_KEY_BYTES];

        if (a->ticket == 0)
            visit(host, tl_evidence_key(key, a->epoch, a->view, a->member),
                  tl_bytes(a->body, a->len));
    }
}
