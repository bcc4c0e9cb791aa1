/* Asking for what a certificate or a child proves to exist. */
#include "core.h"

/* Peers take turns: no randomness in here, and none is needed. */
uint32_t tl_core_pick_peer(struct tl_bft *core, uint32_t among)
{
    for (uint32_t i = 0; i < core->config.members; i++) {
        uint32_t member = core->turn++ % core->config.members;

        if (member != core->config.self && (among & ~core->config.silent) >> member & 1u)
            return member;
        TL_INVARIANT(member < core->config.members);
    }
    return TL_BFT_NOBODY;
}

static bool far_behind(const struct tl_bft *core)
{
    return tl_core_max_u64(core->certified_final, core->far_view) >
           core->final_view + TL_BFT_CATCH_UP_VIEWS;
}

void tl_core_catch_up(struct tl_bft *core, const struct tl_cert *cert, struct tl_bft_effects *out)
{
    /* PROTOCOL A.11-1: A member far behind a FINALIZE certificate fetches final blocks by height;
     * it MUST verify each against its certificate and by replay. */
    if (core->now_ms < core->catch_up_at)
        return;
    TL_INVARIANT(cert->kind == TL_VOTE_FINALIZE && cert->view > core->final_view);
    core->catch_up_at = core->now_ms + tl_core_retry_first_ms(core);
    tl_core_effect_cert(out, TL_BFT_CATCH_UP, cert, tl_core_pick_peer(core, cert->signers));
}

/* The signers come first.  But after a power cut, one of release 0.2.0 may vote for a block that
 * it lost, so the leader may be the only one with the block, and not among the signers. */
static uint32_t likely_holders(const struct tl_bft *core, struct slot *slot)
{
    const struct tl_cert *cert = tl_bft_parent_cert(core, slot->view);

    if (cert == NULL || slot->fetch_round >= core->config.quorum)
        return UINT32_MAX;
    slot->fetch_round++;
    return cert->signers;
}

/* Asks for one block, not before delta passed (a proposal is on its way as a
 * rule) and not more often than every Tretry. */
static void fetch_block(struct tl_bft *core, uint64_t view, const struct tl_hash *hash,
                        struct tl_bft_effects *out)
{
    struct slot *slot = tl_core_slot_open(core, view);
    struct tl_bft_effect *effect;

    TL_INVARIANT(view > core->final_view && tl_core_block_find(core, hash, view) == NULL);
    if (slot->fetch_at == 0)
        slot->fetch_at = core->now_ms + core->config.delta_ms;
    if (core->now_ms >= slot->fetch_at) {
        /* PROTOCOL R10-5: A member asks one peer at a time for a missing block, in turns, at least
         * Tretry apart. */
        slot->fetch_at = core->now_ms + tl_core_retry_first_ms(core);
        effect = tl_core_effect_add(out, TL_BFT_FETCH_BLOCK);
        effect->view = view;
        effect->hash = *hash;
        effect->to = tl_core_pick_peer(core, likely_holders(core, slot));
    }
    core->fetch_next_at = tl_core_min_u64(core->fetch_next_at, slot->fetch_at);
    TL_INVARIANT(core->fetch_next_at > core->now_ms);
}

static void fetch_of_slot(struct tl_bft *core, struct slot *slot, struct tl_bft_effects *out)
{
    const struct tl_cert *cert = tl_bft_parent_cert(core, slot->view);

    TL_INVARIANT(slot->view > core->final_view);
    /* PROTOCOL R5-3: A member that holds a NOTARIZE or FINALIZE certificate without its block MUST
     * fetch the block. */
    if (cert != NULL && tl_core_block_find(core, &cert->hash, slot->view) == NULL)
        fetch_block(core, slot->view, &cert->hash, out);
    for (size_t i = 0; i < TL_BFT_BLOCKS_PER_VIEW; i++) {
        const struct tl_bft_block *block = &slot->block[i].meta;

        /* PROTOCOL R3-3: A member that holds a block without its parent, above the last final one,
         * MUST fetch the parent. */
        if (slot->block[i].state == BLOCK_HELD && block->parent_view > core->final_view &&
            tl_core_block_find(core, &block->parent_hash, block->parent_view) == NULL)
            fetch_block(core, block->parent_view, &block->parent_hash, out);
    }
}

void tl_core_fetch_missing(struct tl_bft *core, struct tl_bft_effects *out)
{
    const struct tl_cert *cert = tl_bft_cert(core, TL_VOTE_FINALIZE, core->certified_final);
    uint64_t top = tl_core_max_u64(core->top_block,
                                   tl_core_max_u64(core->top_notarized, core->certified_final));

    TL_INVARIANT(top >= core->final_view && !core->ended);
    core->fetch_next_at = TL_BFT_NEVER;
    if (far_behind(core)) {
        if (cert != NULL && core->certified_final > core->final_view)
            tl_core_catch_up(core, cert, out);
        /* Of a certificate beyond the window nothing is left to ask with: the next standstill
         * round brings another. */
        core->fetch_next_at = core->catch_up_at > core->now_ms
                                  ? core->catch_up_at
                                  : core->now_ms + tl_core_retry_first_ms(core);
        return;
    }
    for (uint64_t view = core->final_view + 1; view <= top; view++) {
        struct slot *slot = tl_core_slot_find(core, view);

        if (slot == NULL)
            continue;
        if (!tl_core_effects_have_room(core, out))
            return;
        fetch_of_slot(core, slot, out);
    }
}
