/* Asks a node for decisions block by block, and hands each to a visitor. */
#include "decisions.h"

#include "base/tell.h"
#include "requests.h"

#include <inttypes.h>

#define BLOCKS_PER_PAGE 64u

struct walk {
    tl_decision_visit *visit;
    void *context;
    uint64_t last; /* height */
    bool over;
};

/* One block's decisions, each behind its length. */
static enum tl_status block_walk(struct walk *walk, uint64_t height, struct tl_bytes rest)
{
    struct tl_leaf leaf;
    struct tl_decision decision;

    while (!walk->over && rest.len >= 4u) {
        uint32_t len = tl_get_u32be(rest.ptr);

        if (len > rest.len - 4u)
            return TL_ERR_ENCODING;
        if (tl_record_decode(&tl_leaf_record, &leaf, tl_bytes(rest.ptr + 4, len)) != TL_OK ||
            tl_record_decode(&tl_decision_record, &decision, leaf.bytes) != TL_OK)
            return TL_ERR_ENCODING;
        walk->over = !walk->visit(walk->context, height, &decision);
        rest = tl_bytes(rest.ptr + 4u + len, rest.len - 4u - len);
    }
    return rest.len > 0 && !walk->over ? TL_ERR_ENCODING : TL_OK;
}

static enum tl_status page_walk(struct walk *walk, struct tl_client *client, uint64_t *next,
                                uint64_t *tip, struct tl_why *why)
{
    uint64_t left = walk->last - *next;
    uint16_t most = left < BLOCKS_PER_PAGE ? (uint16_t)(left + 1u) : BLOCKS_PER_PAGE;
    struct tl_block_query query = {*next, most};
    struct tl_block_page page;
    struct tl_block_item item;
    enum tl_status status = tl_ask_block(client, &query, &page, why);

    if (status != TL_OK)
        return status;
    *tip = page.tip;
    if (page.blocks.count == 0 && *next <= page.tip)
        return tl_why_set(why, TL_ERR_ENCODING, "the node has no block %" PRIu64, *next);
    while (status == TL_OK && tl_list_next(&page.blocks, &tl_block_item_record, &item) &&
           item.height <= walk->last) {
        status = block_walk(walk, item.height, item.decisions);
        *next = item.height + 1u;
    }
    return status == TL_OK ? TL_OK : tl_undecodable(NULL, why);
}

static enum tl_status walk_until(struct walk *walk, struct tl_client *client, uint64_t next,
                                 struct tl_why *why)
{
    struct tl_progress progress;
    uint64_t tip = walk->last;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_client_listener(client), "reading decisions", 0);
    while (status == TL_OK && !walk->over && next <= tip && next <= walk->last) {
        status = page_walk(walk, client, &next, &tip, why);
        progress.total = tip < walk->last ? tip : walk->last;
        tl_progress_step(&progress, next);
    }
    tl_progress_end(&progress);
    return status;
}

enum tl_status tl_decisions_between(struct tl_client *client, const struct tl_heights *heights,
                                    tl_decision_visit *visit, void *context, struct tl_why *why)
{
    struct walk walk = {visit, context, heights->to, false};

    return walk_until(&walk, client, heights->from, why);
}

enum tl_status tl_decisions_walk(struct tl_client *client, tl_decision_visit *visit, void *context,
                                 struct tl_why *why)
{
    return tl_decisions_between(client, &(struct tl_heights){1, UINT64_MAX}, visit, context, why);
}
