/* Others are ahead: final blocks are asked for by height, of one member after the other.  What
 * comes is applied by sync/catchup.c. */
#include "node.h"

#include "tl/clock.h"

/* A page is up to four megabytes, which are for nothing where a snapshot is wanted.  So
 * the first question is for a height no ledger reaches: its answer is the tip alone. */
#define HOW_FAR UINT64_MAX

bool tl_agree_is_forked(const struct tl_node *node)
{
    struct tl_bft_status bft;

    tl_bft_status(node->core, &bft);
    return bft.forked;
}

static bool can_answer(const struct tl_node *node, uint32_t member)
{
    return member != node->self && !tl_era_removed(node, member);
}

/* A removed member's last messages can arrive after its removal, and it answers nothing more. */
void tl_catchup_ask(struct tl_node *node, uint32_t from)
{
    uint64_t next = tl_chain_tip(node->chain)->height + 1;
    struct tl_ask_blocks question = {.height = node->catchup.told ? next : HOW_FAR};
    uint8_t bytes[16];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    if (!can_answer(node, from))
        from = tl_catchup_next(node, from);
    node->catchup.active = can_answer(node, from);
    if (!node->catchup.active)
        return;
    tl_record_write(&tl_ask_blocks_record, &question, &buf);
    node->catchup.from = from;
    node->catchup.height = question.height;
    node->catchup.asked_ms = tl_clock_mono_ms();
    tl_net_send(node->net, from, TL_MSG_ASK_BLOCKS, tl_buf_bytes(&buf));
}

/* Those of later epochs than ours too: they hold what leads to theirs. */
uint32_t tl_catchup_next(const struct tl_node *node, uint32_t after)
{
    uint32_t places = node->net_genesis.members.count;
    uint32_t next = after;

    for (uint32_t i = 0; i < places; i++) {
        next = (next + 1) % places;
        if (can_answer(node, next))
            break;
    }
    return next;
}

/* Nothing becomes final by height that may not become final by votes. */
bool tl_catchup_has_stopped(const struct tl_node *node)
{
    return node->tripwire.tripped || tl_agree_is_forked(node);
}

void tl_catchup_start(struct tl_node *node, uint32_t from)
{
    if (node->catchup.active || tl_catchup_has_stopped(node) || tl_join_begun(node))
        return;
    tl_catchup_ask(node, from < node->net_genesis.members.count && from != node->self
                             ? from
                             : tl_catchup_next(node, node->catchup.from));
}
