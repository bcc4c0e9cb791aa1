/* Whether the machine's clock can be believed (PROTOCOL R2-5, tl/clock_mark.h).
 *
 * Other members refuse a block from the future, but nobody refuses the blocks of a sole voter, or
 * of members that share one wrong time server.  So a node doubts a clock that has jumped, and
 * proposes nothing until the clock comes back, a final block confirms it, or the operator does. */
#include "node.h"

#include "tl/clock.h"
#include "tl/clock_mark.h"
#include "tl/logline.h"

#include <stdio.h>

#define MINUTE_MS UINT64_C(60000)
#define HOUR_MS   (60u * MINUTE_MS)
#define DAY_MS    (24u * HOUR_MS)
/* How often a node that doubts its clock looks for the operator's confirmation. */
#define REREAD_MS 1000u

static uint64_t believed_ms(const struct tl_node *node)
{
    const uint64_t tip_ms = tl_chain_tip(node->chain)->time_ms;

    return node->clock.mark_ms > tip_ms ? node->clock.mark_ms : tip_ms;
}

bool tl_clock_guard_believes(const struct tl_node *node, uint64_t wall_ms)
{
    return wall_ms <= believed_ms(node) + TL_CLOCK_JUMP_DAYS * DAY_MS;
}

/* A full disk must not stop the node here; the mark on disk is then only older. */
static void advance_mark(struct tl_node *node, uint64_t wall_ms)
{
    struct tl_why why = {0};

    node->clock.mark_ms = wall_ms;
    if (tl_clock_mark_write(node->config.dir, wall_ms, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "clock-mark-not-written", tl_log_str("reason", why.text));
}

enum tl_status tl_clock_guard_open(struct tl_node *node, struct tl_why *why)
{
    const enum tl_status st = tl_clock_mark_read(node->config.dir, &node->clock.mark_ms, why);

    if (st == TL_OK && node->clock.mark_ms == 0)
        advance_mark(node, tl_clock_wall_ms());
    return st;
}

static void look_for_confirmation(struct tl_node *node, uint64_t now_ms)
{
    uint64_t mark_ms;

    if (now_ms < node->clock.reread_ms)
        return;
    node->clock.reread_ms = now_ms + REREAD_MS;
    if (tl_clock_mark_read(node->config.dir, &mark_ms, NULL) == TL_OK &&
        mark_ms > node->clock.mark_ms)
        node->clock.mark_ms = mark_ms;
}

/* Logs the trouble once when it begins, and once when it ends. */
static void log_change(struct tl_node *node)
{
    char text[TL_API_REASON_MAX];
    const bool wrong = tl_clock_guard_trouble(node, text, sizeof text);

    if (wrong && !node->clock.logged)
        tl_log(TL_LOG_BROKEN, "clock-wrong", tl_log_str("reason", text));
    else if (!wrong && node->clock.logged)
        tl_log_event(TL_LOG_INFO, "clock-right");
    node->clock.logged = wrong;
}

void tl_clock_guard_tick(struct tl_node *node, uint64_t now_ms)
{
    const uint64_t wall_ms = tl_clock_wall_ms();

    if (!tl_clock_guard_believes(node, wall_ms))
        look_for_confirmation(node, now_ms);
    else if (wall_ms > node->clock.mark_ms + HOUR_MS)
        advance_mark(node, wall_ms);
    log_change(node);
}

static void span_text(char *text, size_t cap, uint64_t span_ms)
{
    const uint64_t unit_ms = span_ms >= 2u * DAY_MS      ? DAY_MS
                             : span_ms >= 2u * HOUR_MS   ? HOUR_MS
                             : span_ms >= 2u * MINUTE_MS ? MINUTE_MS
                                                         : 1000u;
    const char *unit = unit_ms == DAY_MS      ? "days"
                       : unit_ms == HOUR_MS   ? "hours"
                       : unit_ms == MINUTE_MS ? "minutes"
                                              : "seconds";

    (void)snprintf(text, cap, "%llu %s", (unsigned long long)((span_ms + unit_ms / 2u) / unit_ms),
                   unit);
}

bool tl_clock_guard_trouble(const struct tl_node *node, char *text, size_t cap)
{
    const uint64_t wall_ms = tl_clock_wall_ms();
    const uint64_t tip_ms = tl_chain_tip(node->chain)->time_ms;
    char span[32];

    if (!tl_clock_guard_believes(node, wall_ms)) {
        span_text(span, sizeof span, wall_ms - believed_ms(node));
        (void)snprintf(text, cap,
                       "the clock: it has jumped %s ahead, so this node proposes no blocks; "
                       "correct the clock or, if it is right, run: tally clock accept DIR",
                       span);
        return true;
    }
    if (tip_ms <= wall_ms + node->epoch.genesis.drift_ms)
        return false;
    span_text(span, sizeof span, tip_ms - wall_ms);
    (void)snprintf(text, cap,
                   "the clock: the ledger's time is %s ahead of it, so %s; check the clock", span,
                   node->voters.quorum == 1 ? "new blocks use the ledger's later time"
                                            : "this node does not vote for other members' blocks");
    return true;
}
