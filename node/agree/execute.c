/* Blocks laid into the chain, which executes them, with those of their ancestors it has dropped. */
#include "node.h"

/* The parent may have made room for others in the chain: lay it in again. */
/* NOLINTNEXTLINE(misc-no-recursion): no deeper than `depth`, which counts down */
static enum tl_status execute(struct tl_node *node, const struct tl_hash *hash, uint32_t depth,
                              const char **why)
{
    const struct tl_held *body = tl_body_find(node, hash);
    enum tl_status st;

    if (body == NULL)
        return TL_ERR_NOT_FOUND;
    st = tl_chain_check_known(node->chain, body->bytes, why);
    if (st != TL_ERR_NOT_FOUND || depth == 0)
        return st;
    /* NOLINTNEXTLINE(misc-no-recursion): at most as deep as the chain has slots */
    st = execute(node, &body->block.parent_hash, depth - 1, why);
    return st == TL_OK ? tl_chain_check_known(node->chain, body->bytes, why) : st;
}

enum tl_status tl_agree_execute(struct tl_node *node, const struct tl_hash *hash, const char **why)
{
    return execute(node, hash, TL_CHAIN_SLOTS_MAX, why);
}
