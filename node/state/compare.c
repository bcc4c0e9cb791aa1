/* A state kept for a member that compares its own with it (statediff.h).
 *
 * A member whose execution refutes a block says so at once, while the others still
 * vote.  Whoever finds that block to be its tip keeps the state as it is then: the
 * store as a view, and a copy of the tree, up to 140 MiB.  Answers are read from
 * there, whatever the ledger does meanwhile; they prove themselves against the state
 * root in the block's header.  One state is kept, as long as somebody asks for it, and
 * a member can have one kept every ten seconds. */
#include "node.h"

#include "tl/clock.h"
#include "tl/keys.h"
#include "tl/logline.h"
#include "tl/store_rocksdb.h"

#include <stdlib.h>
#include <string.h>

#define IN_USE_MS 10000u
#define KEPT_MS   60000u

struct kept_state {
    struct tl_hash block;
    struct tl_store *view;
    struct tl_statemap *map;
    uint64_t asked_ms; /* when it was kept, or asked for last */
};

struct tl_comparing {
    struct kept_state *kept;
    uint32_t doubting; /* members, one bit each, that wait for their block to be the tip */
    struct tl_hash doubted[TL_MEMBERS_MAX];
    uint64_t kept_ms[TL_MEMBERS_MAX]; /* when a state was last kept for that member */
};

static struct tl_comparing *comparing_of(struct tl_node *node)
{
    if (node->comparing == NULL)
        node->comparing = calloc(1, sizeof *node->comparing);
    return node->comparing;
}

static void kept_free(struct kept_state *kept)
{
    if (kept == NULL)
        return;
    tl_store_rocksdb_view_close(kept->view);
    free(kept->map);
    free(kept);
}

/* ---- keeping ---- */

static struct kept_state *kept_now(struct tl_node *node)
{
    struct kept_state *kept = calloc(1, sizeof *kept);
    uint32_t bits = node->genesis.state_bits;

    if (kept == NULL)
        return NULL;
    kept->block = tl_chain_tip(node->chain)->hash;
    kept->asked_ms = tl_clock_mono_ms();
    kept->map = malloc(tl_statemap_bytes(bits));
    if (kept->map != NULL) {
        tl_statemap_copy(tl_statemap_init(kept->map, bits), tl_chain_map(node->chain));
        if (tl_store_commit(node->store, false) != TL_OK)
            tl_node_fail(node, TL_ERR_STORE, "writing before a state is saved for comparison");
        else if (tl_store_rocksdb_view_tree(&kept->view, node->store) == TL_OK)
            return kept;
    }
    kept_free(kept);
    return NULL;
}

static void keep(struct tl_node *node, uint32_t member)
{
    struct tl_comparing *c = node->comparing;
    const struct tl_hash *tip = &tl_chain_tip(node->chain)->hash;
    uint64_t now_ms = tl_clock_mono_ms();
    struct kept_state *kept;

    c->doubting &= ~(1u << member);
    if (c->kept != NULL &&
        (tl_hash_eq(&c->kept->block, tip) || now_ms < c->kept->asked_ms + IN_USE_MS))
        return;
    if (c->kept_ms[member] != 0 && now_ms < c->kept_ms[member] + IN_USE_MS)
        return;
    kept = kept_now(node);
    if (kept == NULL)
        return;
    kept_free(c->kept);
    c->kept = kept;
    c->kept_ms[member] = now_ms;
    tl_log(TL_LOG_ODD, "state-kept", tl_log_uint("for", member), tl_log_hash("block", tip),
           tl_log_uint("height", tl_chain_tip(node->chain)->height));
}

void tl_compare_doubted(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_comparing *c = comparing_of(node);
    struct tl_doubt doubt;

    if (tl_record_decode(&tl_doubt_record, &doubt, body) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed divergence notice");
        return;
    }
    if (c == NULL || from >= TL_MEMBERS_MAX)
        return;
    c->doubted[from] = doubt.block;
    c->doubting |= 1u << from;
    if (tl_hash_eq(&doubt.block, &tl_chain_tip(node->chain)->hash))
        keep(node, from);
}

void tl_compare_final(struct tl_node *node)
{
    const struct tl_hash *tip = &tl_chain_tip(node->chain)->hash;

    if (node->comparing == NULL || node->comparing->doubting == 0)
        return;
    for (uint32_t m = 0; m < TL_MEMBERS_MAX; m++) {
        if ((node->comparing->doubting >> m & 1u) != 0 &&
            tl_hash_eq(&node->comparing->doubted[m], tip))
            keep(node, m);
    }
}

/* ---- answering ---- */

/* The nodes below one, or the pairs of a bucket; false: the question makes no sense or
 * the answer is too long. */
static bool read_tree(struct tl_node *node, struct kept_state *kept, const struct tl_ask_tree *ask,
                      struct tl_buf *out)
{
    uint32_t bits = node->genesis.state_bits;
    struct tl_hash nodes[TL_STATEDIFF_NODES];
    struct tl_statemap_place place;
    struct tl_key key = tl_key_bucket(ask->index);
    struct tl_bytes pairs;
    enum tl_status st;

    if (ask->depth > bits || (uint64_t)ask->index >> ask->depth != 0)
        return false;
    place =
        (struct tl_statemap_place){ask->depth, ask->index, tl_statediff_levels(bits, ask->depth)};
    if (place.levels != 0) {
        tl_statemap_below(kept->map, NULL, &place, nodes);
        tl_buf_put(out, nodes, sizeof nodes[0] << place.levels);
        return true;
    }
    st = tl_store_get(kept->view, tl_key_bytes(&key), &pairs);
    if (st == TL_OK && pairs.len <= TL_TREE_BYTES_MAX)
        tl_buf_put(out, pairs.ptr, pairs.len);
    return st == TL_ERR_NOT_FOUND || (st == TL_OK && pairs.len <= TL_TREE_BYTES_MAX);
}

void tl_compare_asked(struct tl_node *node, uint32_t to, struct tl_bytes body)
{
    struct kept_state *kept = node->comparing == NULL ? NULL : node->comparing->kept;
    struct tl_buf bytes = tl_buf(node->scratch2, node->scratch_bytes);
    struct tl_buf out = tl_buf(node->scratch, node->scratch_bytes);
    struct tl_ask_tree ask;
    struct tl_tree answer;

    if (tl_record_decode(&tl_ask_tree_record, &ask, body) != TL_OK) {
        tl_net_fault(node->net, to, 25, "malformed state request");
        return;
    }
    answer = (struct tl_tree){.block = ask.block, .depth = ask.depth, .index = ask.index};
    if (kept != NULL && tl_hash_eq(&kept->block, &ask.block)) {
        kept->asked_ms = tl_clock_mono_ms();
        answer.held = read_tree(node, kept, &ask, &bytes);
    }
    if (answer.held)
        answer.bytes = tl_buf_bytes(&bytes);
    tl_record_write(&tl_tree_record, &answer, &out);
    if (!out.full)
        tl_net_send(node->net, to, TL_MSG_TREE, tl_buf_bytes(&out));
}

void tl_compare_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_comparing *c = node->comparing;

    if (c == NULL || c->kept == NULL || now_ms < c->kept->asked_ms + KEPT_MS)
        return;
    kept_free(c->kept);
    c->kept = NULL;
}

void tl_compare_free(struct tl_node *node)
{
    if (node->comparing == NULL)
        return;
    kept_free(node->comparing->kept);
    free(node->comparing);
    node->comparing = NULL;
}
