/* Looks for a block's hash at a node. */
#include "history.h"

#include "block_heads.h"
#include "requests.h"

#include "business_date.h"
#include "tl/clock.h"

#include <inttypes.h>

#define PAUSE_MS  20u
#define BEHIND_MS 1000u
/* A node that has seen no block for so long has heard how far the others are. */
#define SETTLED_MS 5000u

bool tl_block_mark_eq(const struct tl_block_mark *a, const struct tl_block_mark *b)
{
    return a->height == b->height && (a->height == 0 || tl_hash_eq(&a->hash, &b->hash));
}

static bool nobody_has_more(const struct tl_node_status *node)
{
    struct tl_list members = node->members;
    struct tl_peer peer;

    while (tl_list_next(&members, &tl_peer_record, &peer))
        if (!peer.self &&
            (!peer.up || peer.height != node->height || node->final_age_ms < SETTLED_MS))
            return false;
    return true;
}

/* TL_ERR_EARLY: the node gives a header only once it is on its disk. */
static enum tl_status compare_header(struct tl_client *client, const struct tl_block_mark *mark,
                                     enum tl_history_is *is, struct tl_why *why)
{
    struct tl_block_head head;
    const enum tl_status status = tl_block_heads(client, mark->height, 1, &head, why);

    *is = TL_HISTORY_UNKNOWN;
    if (status == TL_OK)
        *is = tl_hash_eq(&head.hash, &mark->hash) ? TL_HISTORY_SAME : TL_HISTORY_OTHER;
    return status == TL_ERR_PRUNED ? TL_OK : status;
}

static enum tl_status look(struct tl_client *client, const struct tl_block_mark *mark,
                           struct tl_history *out, struct tl_why *why)
{
    struct tl_node_status node;
    enum tl_status status = tl_ask_status(client, &node, why);

    if (status != TL_OK)
        return status;
    *out = (struct tl_history){
        TL_HISTORY_SAME,    {node.height, node.block_hash},
        node.log_size,      node.leaves_from,
        node.business_date, tl_counter_of(node.counters, TL_COUNTER_REJOINING, 0) != 0};
    if (mark->height == 0 || tl_block_mark_eq(mark, &out->tip))
        return TL_OK;
    if (node.height > mark->height)
        return compare_header(client, mark, &out->is, why);
    if (node.height == mark->height)
        out->is = TL_HISTORY_OTHER;
    else
        out->is = nobody_has_more(&node) ? TL_HISTORY_LOST : TL_HISTORY_BEHIND;
    return TL_OK;
}

enum tl_status tl_history_find(struct tl_client *client, const struct tl_block_mark *mark,
                               struct tl_history *out, struct tl_why *why)
{
    uint64_t began_ms = tl_clock_mono_ms();

    for (;;) {
        enum tl_status status = look(client, mark, out, why);
        uint64_t patience_ms = 0;

        if (status == TL_ERR_EARLY)
            patience_ms = tl_client_config(client)->timeout_ms;
        else if (status == TL_OK && out->is == TL_HISTORY_BEHIND)
            patience_ms = BEHIND_MS;
        if (tl_clock_mono_ms() - began_ms >= patience_ms)
            return status;
        tl_clock_sleep_ms(PAUSE_MS);
    }
}
