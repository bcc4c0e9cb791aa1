/* Reads the node's status, and waits for its queue. */
#include "node_view.h"

#include "inside.h"

#include "client/requests.h"

#include "client/business_date.h"
#include "tl/api_health.h"
#include "tl/clock.h"

#define FIRST_PAUSE_MS 10u
#define PAUSE_MS_MAX   50u

static enum tl_status ask(struct tl_workspace *ws, struct tl_node_view *view, struct tl_why *why)
{
    struct tl_node_status node;
    struct tl_peer peer;
    const enum tl_status status = tl_ask_status(ws->client, &node, why);

    if (status != TL_OK)
        return status;
    *view = (struct tl_node_view){node.height, node.business_date, node.members.count == 1,
                                  tl_counter_of(node.counters, "mempool_envelopes", 0) > 0};
    while (tl_list_next(&node.members, &tl_peer_record, &peer))
        view->lags = view->lags || (peer.up && peer.height > node.height);
    if (tl_counter_of(node.counters, TL_COUNTER_TROUBLE, node.waiting_for.len) != TL_TROUBLE_NONE)
        return tl_why_set(why, TL_ERR_NO_QUORUM, "this member's node waits for %.*s",
                          (int)node.waiting_for.len, (const char *)node.waiting_for.ptr);
    return TL_OK;
}

enum tl_status tl_node_view_ask(struct tl_workspace *ws, struct tl_node_view *view,
                                struct tl_why *why)
{
    const enum tl_status status = tl_workspace_reach(ws, why);

    return status == TL_OK ? ask(ws, view, why) : status;
}

/* A busy queue is never empty, but two more blocks have taken what it had at the question.  A stall
 * may only be a change of the leader, so it is waited out. */
enum tl_status tl_node_view_await(struct tl_workspace *ws, struct tl_node_view view,
                                  struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + ws->config.timeout_ms;
    const uint64_t enough = view.height + 2u;

    for (uint32_t pause_ms = FIRST_PAUSE_MS; view.lags && view.height < enough;
         pause_ms += FIRST_PAUSE_MS) {
        struct tl_why cause = {0};
        enum tl_status status;

        tl_clock_sleep_ms(pause_ms < PAUSE_MS_MAX ? pause_ms : PAUSE_MS_MAX);
        status = ask(ws, &view, &cause);
        if (status != TL_OK && (status != TL_ERR_NO_QUORUM || tl_clock_mono_ms() > until_ms))
            return tl_why_set(why, status, "%s", cause.text);
        if (view.lags && tl_clock_mono_ms() > until_ms)
            return tl_why_set(why, TL_ERR_NO_QUORUM, "entries wait, and do not become final");
    }
    return TL_OK;
}

enum tl_status tl_node_queue_await(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_node_view view = {.lags = false};
    struct tl_why cause = {0};
    enum tl_status status = tl_workspace_connect(ws, &cause);

    if (status == TL_OK)
        status = ask(ws, &view, &cause);
    return status == TL_OK || status == TL_ERR_NO_QUORUM
               ? tl_node_view_await(ws, view, why)
               : tl_why_set(why, status, "%s", cause.text);
}
