/* Closes the business days that are over, so that debts escalate with only the nodes running.
 *
 * The node writes the same DAY_CLOSE entries as a member's routine, and the contract refuses a day
 * that is not over (ADR 186).  One node is enough, so they take turns: each waits for its place
 * in a line that changes daily, and starts waiting again whenever somebody else makes progress. */
#include "agree/own_entries.h"

#include "node.h"

#include "tl/case.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/days.h"
#include "tl/logline.h"

#include <string.h>

#define LOOK_MS     250u
#define TURN_MS     2000u
#define WAIT_MAX_MS 3600000u
#define DAYS_MAX    32u /* in one envelope */
#define ENTRY_BYTES 64u

/* Sends the days from `first_on` to `last_on`, or as many as fit.  Each gets its own entry, so that
 * a ledger that stood still for a week ends as one that never did. */
static enum tl_status days_submit(struct tl_node *node, int32_t first_on, int32_t last_on)
{
    uint8_t list_bytes[DAYS_MAX * (ENTRY_BYTES + 8u)];
    struct tl_buf list = tl_buf(list_bytes, sizeof list_bytes);
    struct tl_list entries = {0};

    for (int32_t day = first_on; day <= last_on && entries.count < DAYS_MAX; day++) {
        const struct tl_entry entry = {.type = TL_ENTRY_DAY_CLOSE, .value_date = day};
        uint8_t entry_bytes[ENTRY_BYTES];
        struct tl_buf one = tl_buf(entry_bytes, sizeof entry_bytes);

        if (!tl_entry_encode(&one, &entry, &(struct tl_body_day){.date = day}))
            return TL_ERR_RANGE;
        tl_list_add(&entries, &list, &tl_entry_bytes_record,
                    &(struct tl_entry_bytes){tl_buf_bytes(&one)});
    }
    TL_CHECK(!list.full);
    return tl_own_entries_submit(node, entries);
}

static bool has_moved(const struct tl_clock *was, const struct tl_clock *is)
{
    return was->closed_on != is->closed_on || was->work_left != is->work_left ||
           was->slice_on != is->slice_on || was->wake_on != is->wake_on ||
           memcmp(&was->slice_case, &is->slice_case, sizeof is->slice_case) != 0 ||
           memcmp(&was->wake_case, &is->wake_case, sizeof is->wake_case) != 0;
}

void tl_closing_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_closing *c = &node->closing;
    const uint64_t wall_ms = tl_clock_wall_ms();
    struct tl_clock clock;
    int32_t due_on;

    if (now_ms < c->looked_ms + LOOK_MS || !tl_nodes_close_days(&node->epoch))
        return;
    c->looked_ms = now_ms;
    if (node->failed != TL_OK || node->tripwire.tripped || !tl_identity_votes(node) ||
        !tl_clock_guard_believes(node, wall_ms) ||
        tl_clock_load(&clock, tl_chain_state(node->chain), &node->genesis) != TL_OK)
        return;
    due_on = tl_day_due_to_close(&node->epoch, clock.closed_on, wall_ms);
    if (due_on == clock.closed_on && !clock.work_left) {
        *c = (struct tl_closing){.looked_ms = now_ms};
        return;
    }

    /* The node that began goes on at once.  The others wait until progress has stopped. */
    if (c->turn_ms == 0 || has_moved(&c->seen, &clock)) {
        const uint32_t place = (node->self + (uint32_t)due_on) % node->voters.count;

        c->turn_ms = now_ms + (c->tries > 0 ? 0 : (1u + place) * TURN_MS);
        c->tries = 0;
        c->seen = clock;
    }
    if (now_ms < c->turn_ms)
        return;

    /* Closing the last day again goes on with its work.  A refusal is a record on the ledger, so
     * the pause doubles while nothing comes of the entries, as when this clock is ahead. */
    const int32_t first_on = clock.closed_on + (clock.work_left ? 0 : 1);
    const enum tl_status status =
        days_submit(node, first_on, clock.work_left ? clock.closed_on : due_on);
    const uint64_t pause_ms = (uint64_t)TURN_MS << (c->tries < 11u ? c->tries + 1u : 11u);

    c->turn_ms = now_ms + (status == TL_ERR_CONFLICT ? TURN_MS
                           : pause_ms < WAIT_MAX_MS  ? pause_ms
                                                     : WAIT_MAX_MS);
    c->tries += status != TL_ERR_CONFLICT;
    if (status != TL_OK && status != TL_ERR_CONFLICT && c->tries == 1)
        tl_log(TL_LOG_ODD, "day-not-closed",
               tl_log_str("reason",
                          status == TL_ERR_NOT_FOUND
                              ? "the current epoch does not list this member's author-node.key"
                              : tl_status_text(status)));
}
