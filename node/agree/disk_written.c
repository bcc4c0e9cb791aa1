/* A group of writes is on the disk: frames leave, votes are signed, and the core hears of both
 * and of the room that the chain has again. */
#include "node.h"

static void final_durable(struct tl_node *node, uint64_t height)
{
    uint64_t before = tl_chain_durable_height(node->chain);

    if (height > before)
        tl_checkpoint_durable(node, before + 1, height);
    tl_chain_durable(node->chain, height);
    if (tl_join_settling(node))
        return;
    tl_agree_recheck(node);
    tl_agree_pending(node);
}

/* A view that became final while its vote was on the way: nobody needs it now. */
static bool is_past(struct tl_node *node, const struct tl_vote *vote)
{
    struct tl_bft_status bft;

    tl_bft_status(node->core, &bft);
    return vote->epoch < node->voters.epoch || vote->view <= bft.final_view;
}

static void tell_signed(struct tl_node *node, const struct tl_sync_group *group)
{
    for (uint32_t i = 0; i < group->votes && node->failed == TL_OK; i++) {
        struct tl_vote vote = group->vote[i];
        struct tl_bft_event event = {
            .kind = TL_BFT_SIGNED, .from = TL_BFT_OURSELVES, .vote = &vote};

        if (tl_signer_sign(node->signer, &vote) != TL_OK) {
            if (is_past(node, &vote))
                continue;
            event.kind = TL_BFT_REFUSED;
        } else {
            tl_vote_proven(&vote, &node->voters);
        }
        tl_agree(node, &event);
    }
}

void tl_written(struct tl_node *node, struct tl_job *job, enum tl_status status)
{
    struct tl_sync_group group;

    if (!tl_durable_done(node, job, status, &group))
        return;
    tl_outbox_release(node);
    tl_evidence_durable(node);
    /* A step of the core now would promise what the new ledger does not hold. */
    if (!tl_join_settling(node))
        tell_signed(node, &group);
    if (group.final_height > 0)
        final_durable(node, group.final_height);
}
