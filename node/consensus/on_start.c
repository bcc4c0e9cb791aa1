/* Coming back: the final tip, and the start after everything is restored. */
#include "core.h"

void tl_core_tip_moved(struct tl_bft *core, const struct tl_bft_block *block)
{
    TL_CHECK(block->view > core->final_view && block->epoch == core->config.epoch);
    TL_INVARIANT(block->height >= core->final_height &&
                 !tl_hash_eq(&block->hash, &core->final_hash));
    core->final_view = block->view;
    core->final_hash = block->hash;
    core->final_height = block->height;
    core->final_time_ms = block->time_ms;
    core->ended |= block->ends;
    core->certified_final = tl_core_max_u64(core->certified_final, block->view);
    /* PROTOCOL R1-3: The exponent k MUST be reset only by a finalization. */
    core->entered = 1;
    core->retry_round = 0;
    core->window_alarm = false;
    core->retry_ms = tl_core_retry_first_ms(core);
    core->retry_at = TL_BFT_NEVER;
    if (core->config.heartbeat_ms != 0)
        core->heartbeat_at = core->now_ms + core->config.heartbeat_ms;
    TL_CHECK(core->certified_final >= core->final_view);
}

/* The block's own certificate, or a FINALIZE certificate of a descendant. */
static bool proves_tip(const struct tl_bft *core, const struct tl_bft_block *block,
                       const struct tl_cert *cert)
{
    if (block->epoch != core->config.epoch || cert->epoch != core->config.epoch)
        return false;
    if (cert->view == block->view)
        return (cert->kind == TL_VOTE_NOTARIZE || cert->kind == TL_VOTE_FINALIZE) &&
               tl_hash_eq(&cert->hash, &block->hash);
    return cert->kind == TL_VOTE_FINALIZE && cert->view > block->view;
}

enum tl_status tl_core_on_tip(struct tl_bft *core, const struct tl_bft_event *event,
                              struct tl_bft_effects *out)
{
    const struct tl_bft_block *block = event->block;
    const struct tl_cert *cert = event->cert;
    const struct tl_cert *held;
    struct slot *slot;

    if (core->forked || !proves_tip(core, block, cert))
        return TL_ERR_USAGE;
    if (block->view <= core->final_view)
        return TL_ERR_STALE;
    tl_core_tip_moved(core, block);
    if (tl_core_window_has(core, cert->view)) {
        slot = tl_core_slot_open(core, cert->view);
        held = tl_core_slot_cert(slot, (enum tl_vote_kind)cert->kind);
        if (held == NULL || !tl_hash_eq(&held->hash, &cert->hash))
            (void)tl_core_certificate_keep(core, slot, cert, out);
    }
    if (core->started)
        tl_core_enter(core, tl_core_max_u64(block->view, core->certified_final) + 1, out);
    TL_CHECK(core->final_view == block->view && (!core->started || core->view > block->view));
    return TL_OK;
}

/* A crash may have come between a sole voter's vote and its certificate.  No other member's vote
 * will ever have that view counted again. */
static void certify_own_votes(struct tl_bft *core, struct slot *slot, struct tl_bft_effects *out)
{
    for (uint32_t i = TL_VOTE_NOTARIZE; i <= TL_VOTE_FINALIZE; i++) {
        const enum tl_vote_kind kind = (enum tl_vote_kind)i;
        struct tl_hash hash;

        if (!tl_core_slot_voted(slot, kind, core->config.self) ||
            !tl_core_effects_have_room(core, out))
            continue;
        hash = tl_core_slot_seat(core, slot, kind, core->config.self)->hash;
        /* The journal may have reached its disk before the block did. */
        if (kind == TL_VOTE_NULLIFY || tl_core_block_find(core, &hash, slot->view) != NULL)
            tl_core_certificate_form(core, slot, kind, &hash, out);
    }
}

static void certify_as_sole_voter(struct tl_bft *core, struct tl_bft_effects *out)
{
    /* PROTOCOL A.3-5: On restart a sole voter MUST form the certificates of its journal's votes,
     * as far as it holds their blocks. */
    if (core->config.quorum != 1 || core->config.self == TL_BFT_NOBODY)
        return;
    for (uint64_t view = core->final_view + 1;
         view <= core->top_signed && tl_core_window_has(core, view); view++) {
        struct slot *slot = tl_core_slot_find(core, view);

        if (slot != NULL)
            certify_own_votes(core, slot, out);
    }
}

enum tl_status tl_core_on_start(struct tl_bft *core, struct tl_bft_effects *out)
{
    uint64_t view =
        tl_core_max_u64(tl_core_max_u64(core->top_cert, core->final_view) + 1, core->top_signed);

    TL_CHECK(!core->started && core->view == 0);
    core->started = true;
    core->catch_up_at = core->now_ms;
    if (core->config.heartbeat_ms != 0)
        core->heartbeat_at = core->now_ms + core->config.heartbeat_ms;
    /* PROTOCOL A.3-3: On restart a member MUST enter the higher of the highest certified view + 1
     * and the highest view in its signer journal, and run its retained certificates through
     * R5 to R9 again. */
    tl_core_enter(core, view, out);
    certify_as_sole_voter(core, out);
    /* PROTOCOL R10-4: A member that starts, or meets a peer again, MUST ask for a higher FINALIZE
     * certificate than its own. */
    tl_core_effect_ask_tip(core, out, TL_BFT_EVERYBODY);
    if (core->foreign_view > core->final_view && !core->halted)
        tl_core_effect_alarm(core, out, TL_BFT_ALARM_JOURNAL, core->foreign_view);
    if (core->fork_view > 0)
        tl_core_effect_alarm(core, out, TL_BFT_ALARM_FORK, core->fork_view);
    TL_CHECK(core->view > core->final_view && core->view > core->top_cert);
    TL_CHECK(core->view >= core->top_signed);
    return TL_OK;
}
