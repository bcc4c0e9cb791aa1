/* How far another's snapshot is on its way to take this ledger's place (sync/snapshot_fetch.c). */
#include "state/snapshot_progress.h"

#include "node.h"

#include "tl/clock.h"

#define PATIENCE_MS 5000u /* without an offer; then blocks are caught up meanwhile */

bool tl_join_active(const struct tl_node *node)
{
    return node->joining != NULL && node->joining->stage != RESTING;
}

bool tl_join_begun(const struct tl_node *node)
{
    const struct tl_joining *j = node->joining;

    return tl_join_active(node) &&
           (j->stage != ASKING || (!j->outdone && tl_clock_mono_ms() < j->began_ms + PATIENCE_MS));
}

bool tl_join_settling(const struct tl_node *node)
{
    return node->damage.settling || (node->joining != NULL && node->joining->stage == SETTLING);
}
