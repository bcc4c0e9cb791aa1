/* What peers ask of us, and a peer that came back. */
#include "core.h"

static void send_tip(const struct tl_bft *core, uint32_t to, uint64_t above,
                     struct tl_bft_effects *out)
{
    const struct tl_cert *cert = tl_bft_cert(core, TL_VOTE_FINALIZE, core->certified_final);

    TL_INVARIANT(to < core->config.members);
    TL_INVARIANT(cert == NULL || cert->view >= core->final_view);
    if (cert != NULL && cert->view > above)
        tl_core_effect_cert(out, TL_BFT_SEND_CERT, cert, to);
}

static void send_certs(const struct tl_bft *core, uint32_t to, uint64_t view,
                       struct tl_bft_effects *out)
{
    const struct slot *slot = tl_core_slot_find(core, view);

    TL_INVARIANT(to < core->config.members && (slot == NULL || slot->view == view));
    for (size_t i = 0; slot != NULL && i < VOTE_KINDS; i++)
        if (slot->cert[i].kind != 0)
            tl_core_effect_cert(out, TL_BFT_SEND_CERT, &slot->cert[i], to);
    if (view <= core->final_view)
        send_tip(core, to, view, out);
}

/* After a long outage the next round would be up to a minute away. */
static void meet(struct tl_bft *core, uint32_t member, struct tl_bft_effects *out)
{
    tl_core_effect_ask_tip(core, out, member);
    /* PROTOCOL R10-6: A member that meets a peer again while it waits for a standstill round MUST
     * run that round within one delta. */
    if (core->retry_at != TL_BFT_NEVER)
        core->retry_at = tl_core_min_u64(core->retry_at, core->now_ms + core->config.delta_ms);
}

/* On an idle ledger, nothing else would end the views that a restored member must sit out. */
static void await(struct tl_bft *core, uint32_t member, uint64_t view)
{
    /* PROTOCOL A.8-6: A member that a voter asks for the certificates of a view that has not ended
     * MUST run its timer until it has, but for at most three views for each request. */
    if ((core->config.silent >> member & 1u) == 0)
        core->awaited = tl_core_max_u64(core->awaited, tl_core_min_u64(view, core->view + 2));
}

enum tl_status tl_core_on_request(struct tl_bft *core, const struct tl_bft_event *event,
                                  struct tl_bft_effects *out)
{
    TL_CHECK(core->started);
    if (event->from >= core->config.members)
        return TL_ERR_RANGE;
    if (event->kind == TL_BFT_MET) {
        meet(core, event->from, out);
    } else if (event->kind == TL_BFT_ASKED_TIP) {
        send_tip(core, event->from, event->view, out);
    } else {
        send_certs(core, event->from, event->view, out);
        await(core, event->from, event->view);
    }
    return TL_OK;
}
