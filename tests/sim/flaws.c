/* Rules broken on purpose, in front of the right ones (linker option --wrap), and
 * the two machines of a twin kept from finding each other out. */
#include "sim.h"

#include "core.h"

#include "tl/replay.h"

#include <string.h>

enum flaw flaw = FLAW_NONE;

/* The names are the linker's, so they break the rule for names. */
/* NOLINTBEGIN(bugprone-reserved-identifier) */
struct tl_bft *__real_tl_bft_init(void *memory, const struct tl_bft_config *config);
struct tl_bft *__wrap_tl_bft_init(void *memory, const struct tl_bft_config *config);
enum tl_status __real_tl_sign_guard(const struct tl_sign_record *record,
                                    const struct tl_sign_floor *floor, const struct tl_vote *vote,
                                    struct tl_sign_record *next);
enum tl_status __wrap_tl_sign_guard(const struct tl_sign_record *record,
                                    const struct tl_sign_floor *floor, const struct tl_vote *vote,
                                    struct tl_sign_record *next);
void __real_tl_core_standstill_go_on(struct tl_bft *core, struct tl_bft_effects *out);
void __wrap_tl_core_standstill_go_on(struct tl_bft *core, struct tl_bft_effects *out);
void __real_tl_core_fetch_missing(struct tl_bft *core, struct tl_bft_effects *out);
void __wrap_tl_core_fetch_missing(struct tl_bft *core, struct tl_bft_effects *out);
enum tl_status __real_tl_core_block_fit(const struct tl_bft *core,
                                        const struct tl_bft_block *block);
enum tl_status __wrap_tl_core_block_fit(const struct tl_bft *core,
                                        const struct tl_bft_block *block);
enum tl_status __real_tl_core_on_block(struct tl_bft *core, const struct tl_bft_event *event,
                                       struct tl_bft_effects *out);
enum tl_status __wrap_tl_core_on_block(struct tl_bft *core, const struct tl_bft_event *event,
                                       struct tl_bft_effects *out);
void __real_tl_signer_votes(struct tl_signer *signer, tl_signer_visit *visit, void *context);
void __wrap_tl_signer_votes(struct tl_signer *signer, tl_signer_visit *visit, void *context);
enum tl_status __real_tl_block_apply(const struct tl_apply *apply,
                                     const struct tl_exec_block *block, struct tl_applied *out);
enum tl_status __wrap_tl_block_apply(const struct tl_apply *apply,
                                     const struct tl_exec_block *block, struct tl_applied *out);

bool __real_tl_bft_wants_vote(const struct tl_bft *core, const struct tl_vote *vote);
bool __wrap_tl_bft_wants_vote(const struct tl_bft *core, const struct tl_vote *vote);
enum tl_status __real_tl_core_on_vote(struct tl_bft *core, const struct tl_vote *vote,
                                      struct tl_bft_effects *out);
enum tl_status __wrap_tl_core_on_vote(struct tl_bft *core, const struct tl_vote *vote,
                                      struct tl_bft_effects *out);
enum tl_status __real_tl_core_on_tip(struct tl_bft *core, const struct tl_bft_event *event,
                                     struct tl_bft_effects *out);
enum tl_status __wrap_tl_core_on_tip(struct tl_bft *core, const struct tl_bft_event *event,
                                     struct tl_bft_effects *out);
enum tl_status __real_tl_core_on_not_built(struct tl_bft *core, const struct tl_bft_event *event);
enum tl_status __wrap_tl_core_on_not_built(struct tl_bft *core, const struct tl_bft_event *event);
void __real_tl_core_propose_try(struct tl_bft *core, struct tl_bft_effects *out);
void __wrap_tl_core_propose_try(struct tl_bft *core, struct tl_bft_effects *out);
void __real_tl_header_encode(struct tl_buf *out, const struct tl_header *header);
void __wrap_tl_header_encode(struct tl_buf *out, const struct tl_header *header);
void __real_tl_epoch_voters(struct tl_voters *out, const struct tl_epoch *epoch,
                            const struct tl_hash *chain_id);
void __wrap_tl_epoch_voters(struct tl_voters *out, const struct tl_epoch *epoch,
                            const struct tl_hash *chain_id);
void __real_tl_core_enter(struct tl_bft *core, uint64_t view, struct tl_bft_effects *out);
void __wrap_tl_core_enter(struct tl_bft *core, uint64_t view, struct tl_bft_effects *out);
bool __real_tl_sign_below(const struct tl_sign_floor *floor, uint64_t epoch, uint64_t view);
bool __wrap_tl_sign_below(const struct tl_sign_floor *floor, uint64_t epoch, uint64_t view);
void __real_tl_core_nullify(struct tl_bft *core, struct tl_bft_effects *out);
void __wrap_tl_core_nullify(struct tl_bft *core, struct tl_bft_effects *out);
void __real_tl_core_on_tick(struct tl_bft *core, struct tl_bft_effects *out);
void __wrap_tl_core_on_tick(struct tl_bft *core, struct tl_bft_effects *out);
void __real_tl_core_evidence_of_vote(struct tl_bft *core, struct slot *slot,
                                     const struct tl_vote *vote, struct tl_bft_effects *out);
void __wrap_tl_core_evidence_of_vote(struct tl_bft *core, struct slot *slot,
                                     const struct tl_vote *vote, struct tl_bft_effects *out);

/* Two machines with one key must not find that out: they are the adversary. */
struct tl_bft *__wrap_tl_bft_init(void *memory, const struct tl_bft_config *config)
{
    struct tl_bft_config changed = *config;

    if (machine()->twin || machine()->liar)
        changed.journal_from = TL_BFT_NEVER;
    if (flaw == FLAW_PRUNED_SIGNABLE) {
        changed.floor = 0;
        changed.journal_from = TL_BFT_NEVER;
    }
    if (flaw == FLAW_TIME_UNBOUNDED)
        changed.drift_ms = UINT32_MAX;
    return __real_tl_bft_init(memory, &changed);
}

enum tl_status __wrap_tl_sign_guard(const struct tl_sign_record *record,
                                    const struct tl_sign_floor *floor, const struct tl_vote *vote,
                                    struct tl_sign_record *next)
{
    static const struct tl_sign_floor none;
    struct tl_sign_record known = *record;
    enum tl_status st;

    if (flaw == FLAW_FINALIZE_NULLIFIED && vote->kind == TL_VOTE_FINALIZE)
        known.nullified = false;
    if (flaw == FLAW_FINALIZE_OTHER && vote->kind == TL_VOTE_FINALIZE)
        known.has_notarized = false;
    if (flaw == FLAW_NULLIFY_FINALIZED && vote->kind == TL_VOTE_NULLIFY)
        known.has_finalized = false;
    st = __real_tl_sign_guard(&known, flaw == FLAW_PRUNED_SIGNABLE ? &none : floor, vote, next);
    if (st == TL_OK) {
        next->nullified |= record->nullified;
        next->has_finalized |= record->has_finalized;
    }
    return st;
}

void __wrap_tl_core_standstill_go_on(struct tl_bft *core, struct tl_bft_effects *out)
{
    if (flaw == FLAW_NO_STANDSTILL)
        core->standstill_next = 0;
    else
        __real_tl_core_standstill_go_on(core, out);
}

void __wrap_tl_core_fetch_missing(struct tl_bft *core, struct tl_bft_effects *out)
{
    if (flaw == FLAW_NO_FETCH)
        core->fetch_next_at = TL_BFT_NEVER;
    else
        __real_tl_core_fetch_missing(core, out);
}

enum tl_status __wrap_tl_core_block_fit(const struct tl_bft *core, const struct tl_bft_block *block)
{
    enum tl_status st = __real_tl_core_block_fit(core, block);

    return st == TL_ERR_RANGE && flaw == FLAW_LEADER_UNCHECKED ? TL_OK : st;
}

enum tl_status __wrap_tl_block_apply(const struct tl_apply *apply,
                                     const struct tl_exec_block *block, struct tl_applied *out)
{
    enum tl_status st = __real_tl_block_apply(apply, block, out);

    if (st == TL_OK && flaw == FLAW_OTHER_RESULT && machine()->index == 0 && block->height == 3)
        out->state_root.b[0] ^= 1;
    return st;
}

enum tl_status __wrap_tl_core_on_block(struct tl_bft *core, const struct tl_bft_event *event,
                                       struct tl_bft_effects *out)
{
    enum tl_status st = __real_tl_core_on_block(core, event, out);
    struct tl_bft_event as_leader = *event;
    struct tl_bft_block block = *event->block;

    if (st != TL_ERR_RANGE || flaw != FLAW_LEADER_UNCHECKED)
        return st;
    block.leader = (uint8_t)tl_bft_leader(core, block.view);
    as_leader.block = &block;
    return __real_tl_core_on_block(core, &as_leader, out);
}

bool __wrap_tl_sign_below(const struct tl_sign_floor *floor, uint64_t epoch, uint64_t view)
{
    return flaw != FLAW_PRUNED_SIGNABLE && __real_tl_sign_below(floor, epoch, view);
}

struct visiting {
    tl_signer_visit *visit;
    void *context;
};

static void visit_others(void *context, const struct tl_vote *vote)
{
    const struct visiting *visiting = context;

    if (vote->kind != TL_VOTE_NULLIFY)
        visiting->visit(visiting->context, vote);
}

void __wrap_tl_signer_votes(struct tl_signer *signer, tl_signer_visit *visit, void *context)
{
    struct visiting visiting = {visit, context};

    if (flaw == FLAW_NULLIFY_FORGOTTEN)
        __real_tl_signer_votes(signer, visit_others, &visiting);
    else if (flaw != FLAW_VOTES_FORGOTTEN)
        __real_tl_signer_votes(signer, visit, context);
}

bool __wrap_tl_bft_wants_vote(const struct tl_bft *core, const struct tl_vote *vote)
{
    return __real_tl_bft_wants_vote(core, vote) ||
           (flaw == FLAW_DUPLICATE_COUNTED && tl_core_vote_fit(core, vote) == TL_OK);
}

/* The next member's seat is taken by the repeated vote. */
enum tl_status __wrap_tl_core_on_vote(struct tl_bft *core, const struct tl_vote *vote,
                                      struct tl_bft_effects *out)
{
    enum tl_status st = __real_tl_core_on_vote(core, vote, out);
    struct tl_vote again = *vote;

    if (st != TL_ERR_DUPLICATE || flaw != FLAW_DUPLICATE_COUNTED)
        return st;
    again.member = (uint8_t)((vote->member + 1u) % core->config.members);
    (void)!__real_tl_core_on_vote(core, &again, out);
    return TL_OK;
}

enum tl_status __wrap_tl_core_on_tip(struct tl_bft *core, const struct tl_bft_event *event,
                                     struct tl_bft_effects *out)
{
    enum tl_status st = __real_tl_core_on_tip(core, event, out);

    for (uint32_t i = 0; flaw == FLAW_SYNC_FORGETS && core->started && i < core->config.window;
         i++) {
        struct slot *slot = &core->slots[i];

        memset(slot->voted, 0, sizeof slot->voted);
        slot->record = (struct tl_sign_record){.epoch = core->config.epoch, .view = slot->view};
    }
    return st;
}

enum tl_status __wrap_tl_core_on_not_built(struct tl_bft *core, const struct tl_bft_event *event)
{
    machine()->stuck |= flaw == FLAW_STUCK_PROPOSING;
    return __real_tl_core_on_not_built(core, event);
}

void __wrap_tl_core_propose_try(struct tl_bft *core, struct tl_bft_effects *out)
{
    if (!machine()->stuck)
        __real_tl_core_propose_try(core, out);
}

void __wrap_tl_header_encode(struct tl_buf *out, const struct tl_header *header)
{
    struct tl_header changed = *header;

    changed.height += flaw == FLAW_REPEAT_HEIGHT && header->kind == TL_BLOCK_REPROPOSE;
    __real_tl_header_encode(out, &changed);
}

void __wrap_tl_epoch_voters(struct tl_voters *out, const struct tl_epoch *epoch,
                            const struct tl_hash *chain_id)
{
    __real_tl_epoch_voters(out, epoch, chain_id);
    if (flaw == FLAW_SUSPENDED_COUNT)
        out->silent = 0;
}

void __wrap_tl_core_enter(struct tl_bft *core, uint64_t view, struct tl_bft_effects *out)
{
    __real_tl_core_enter(core, view, out);
    if (flaw == FLAW_TIMER_RESET)
        core->entered = 1;
}

void __wrap_tl_core_on_tick(struct tl_bft *core, struct tl_bft_effects *out)
{
    __real_tl_core_on_tick(core, out);
    for (uint32_t i = 0; flaw == FLAW_FENCE_NOT_PASSED && i < out->count; i++) {
        if (out->at[i].kind == TL_BFT_FETCH_CERT)
            out->at[i].view = core->final_view;
    }
    if (flaw != FLAW_STORM || core->retry_at == TL_BFT_NEVER)
        return;
    core->retry_ms = 1;
    core->retry_at = core->now_ms + 1;
}

/* The timer of a view that is over, too. */
void __wrap_tl_core_nullify(struct tl_bft *core, struct tl_bft_effects *out)
{
    struct slot *before = tl_core_slot_find(core, core->view - 1);

    __real_tl_core_nullify(core, out);
    if (flaw == FLAW_NULLIFY_FINALIZED && before != NULL && before->view > core->final_view)
        (void)tl_core_sign(core, before, TL_VOTE_NULLIFY, NULL, out);
}

void __wrap_tl_core_evidence_of_vote(struct tl_bft *core, struct slot *slot,
                                     const struct tl_vote *vote, struct tl_bft_effects *out)
{
    __real_tl_core_evidence_of_vote(core, slot, vote, out);
    if (flaw == FLAW_EVIDENCE_REPEATED)
        memset(slot->accused, 0, sizeof slot->accused);
}
/* NOLINTEND(bugprone-reserved-identifier) */
