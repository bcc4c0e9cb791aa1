/* Decides whether this node can record an entry now, and who may stop.  See health.h. */
#include "api/health.h"

#include "node.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define REFUSED 3u /* connections in a row; one or two may be a node that stops */
/* In rounds of standing.h: how long entries may wait, and how late a heartbeat may be. */
#define QUEUED_STALLS 6u
#define IDLE_GRACE    30u

/* Appends to the finding's text, as far as there is room. */
[[gnu::format(printf, 2, 3)]] static void say(struct tl_health_finding *out, const char *format,
                                              ...)
{
    const size_t len = strlen(out->text);
    va_list args;

    va_start(args, format);
    (void)vsnprintf(out->text + len, sizeof out->text - len, format, args);
    va_end(args);
}

static uint32_t all_voters(const struct tl_node *node)
{
    return (uint32_t)((UINT64_C(1) << node->voters.count) - 1u) & ~node->voters.silent;
}

/* ---- causes, each of which writes its text only if it holds ---- */

/* Nothing that the other members do can end these. */
static enum tl_trouble stopped_for_good(struct tl_node *node, struct tl_health_finding *out)
{
    const enum tl_member_state own = tl_standing_own(node);

    if (own == TL_VOTER_REMOVED) {
        say(out, "nothing: the consortium removed this member; its node keeps its data but "
                 "receives no new blocks");
        return TL_TROUBLE_REMOVED;
    }
    if (own == TL_VOTER_DIVERGED) {
        say(out,
            "its state differs from what was certified at height %llu, so it has stopped voting; "
            "read divergence.txt in the member directory",
            (unsigned long long)node->tripwire.found.height);
        return TL_TROUBLE_DIVERGED;
    }
    if (own != TL_VOTER_ALARM)
        return TL_TROUBLE_NONE;
    if (tl_report_lost(node) != NULL) {
        say(out, "%s", tl_report_lost(node));
        return TL_TROUBLE_BLOCKS_LOST;
    }
    say(out, "an alarm stopped this member from voting; read the node's log");
    return TL_TROUBLE_ALARM;
}

static enum tl_trouble too_few_reachable(struct tl_node *node, struct tl_health_finding *out)
{
    const uint32_t here = tl_popcount32(tl_standing_reaches(node, node->self) & all_voters(node));
    uint32_t refusing = 0;

    if (here >= node->voters.quorum)
        return TL_TROUBLE_NONE;
    for (uint32_t m = 0; m < node->voters.count; m++) {
        struct tl_net_peer peer;

        tl_net_peer(node->net, m, &peer);
        refusing += peer.refused >= REFUSED;
    }
    say(out, "a quorum (%u of %u needed members reachable)", (unsigned)here,
        (unsigned)node->voters.quorum);
    if (refusing != 0)
        say(out,
            "; %u refuse this node's connections: they may have removed this member, or have "
            "different keys for it; get the newest plan from one of them and set \"peers\" in "
            "tallyd.conf",
            (unsigned)refusing);
    return TL_TROUBLE_NO_QUORUM;
}

static enum tl_trouble not_level(struct tl_node *node, struct tl_health_finding *out)
{
    if (node->catchup.active || tl_join_begun(node)) {
        say(out, "catching up with the other members");
        return TL_TROUBLE_CATCHING_UP;
    }
    if (tl_standing_own(node) != TL_VOTER_REJOINING)
        return TL_TROUBLE_NONE;
    /* A restored member that has taken what the others have, and is still not in the epoch of their
     * plan, has a ledger that does not lead there. */
    if (node->catchup.told && node->peers.number > node->epoch.number)
        say(out, "blocks that lead to the plan in \"peers\", which the other members do not offer; "
                 "if this continues, the backup belongs to a history that an earlier restore "
                 "abandoned: see docs/operate/backup.md");
    else if (node->rejoining.due)
        say(out,
            "answers from the other members (%u of %u so far); this member votes again once they "
            "have reported the ledger's height",
            (unsigned)tl_rejoin_answers(node), (unsigned)tl_rejoin_answers_needed(node));
    else
        say(out, "the other members to move past the views in which this member may have voted "
                 "before its restore; it cannot vote until then");
    return TL_TROUBLE_REJOINING;
}

static enum tl_trouble own_trouble(struct tl_node *node, struct tl_health_finding *out)
{
    const enum tl_member_state own = tl_standing_own(node);

    if (own == TL_VOTER_SUSPENDED) {
        say(out, "the end of this member's suspension; until then it can read, but not write");
        return TL_TROUBLE_SUSPENDED;
    }
    if (own == TL_VOTER_DISK_HANGS) {
        say(out, "this node's disk, which has not finished a write for %u seconds",
            (unsigned)node->standings.writing);
        return TL_TROUBLE_DISK_HANGS;
    }
    if (own == TL_VOTER_CLOCK && tl_clock_guard_trouble(node, out->text, sizeof out->text))
        return TL_TROUBLE_CLOCK;
    return TL_TROUBLE_NONE;
}

static void say_states(struct tl_node *node, uint32_t members, struct tl_health_finding *out)
{
    struct tl_member member;

    for (uint32_t m = 0; tl_genesis_member(&node->epoch.genesis, m, &member); m++)
        if ((members >> m & 1u) != 0 && out->member[m].state != TL_VOTER_VOTING)
            say(out, "; %.*s %s", (int)member.id.len, (const char *)member.id.ptr,
                tl_member_state_text(out->member[m].state));
}

static enum tl_trouble too_few_able(struct tl_node *node, struct tl_health_finding *out)
{
    const uint32_t able = tl_standing_able(node);

    if (tl_popcount32(able) >= node->voters.quorum)
        return TL_TROUBLE_NONE;
    say(out, "members that can vote (%u of %u needed)", (unsigned)tl_popcount32(able),
        (unsigned)node->voters.quorum);
    say_states(node, all_voters(node) & ~able, out);
    return TL_TROUBLE_TOO_FEW_VOTERS;
}

/* The last resort, for every cause that no member knows of: blocks are due and do not come. */
static enum tl_trouble stalled(struct tl_node *node, struct tl_health_finding *out)
{
    const struct tl_standings *all = &node->standings;
    const uint64_t heartbeat = node->epoch.genesis.heartbeat_ms / TL_STANDING_ROUND_MS;
    struct tl_bft_status bft;

    if (tl_chain_tip(node->chain)->height != all->past[TL_STANDING_PAST - 1u])
        return TL_TROUBLE_NONE;
    tl_bft_status(node->core, &bft);
    if (all->queued >= QUEUED_STALLS && tl_mempool_ready(node->mempool))
        say(out, "batches queued: %u; the leader of view %llu is member %u",
            (unsigned)tl_mempool_count(node->mempool), (unsigned long long)bft.view,
            (unsigned)bft.leader);
    else if (node->epoch.genesis.heartbeat_ms != 0 && all->idle >= 2u * heartbeat + IDLE_GRACE)
        say(out, "a block; none has become final for %u seconds", (unsigned)all->idle);
    else
        return TL_TROUBLE_NONE;
    say_states(node, all_voters(node), out);
    return TL_TROUBLE_STALLED;
}

/* ---- who may stop ---- */

/* Those of `members` that reach a quorum of them. */
static uint32_t well_connected(struct tl_node *node, uint32_t members)
{
    uint32_t connected = 0;

    for (uint32_t m = 0; m < node->voters.count; m++)
        if (tl_popcount32(tl_standing_reaches(node, m) & members) >= node->voters.quorum)
            connected |= 1u << m;
    return connected & members;
}

/* A wrong yes would halt the ledger, so only members that have shown that they vote count here. */
static void judge_stopping(struct tl_node *node, struct tl_health_finding *out)
{
    const uint32_t quorum = node->voters.quorum;
    /* Such a node may not know the present members, or how far each of them is. */
    const bool unsure = out->cause == TL_TROUBLE_CATCHING_UP ||
                        out->cause == TL_TROUBLE_REJOINING || out->cause == TL_TROUBLE_STALLED;
    const bool voteless = out->cause == TL_TROUBLE_REMOVED || out->cause == TL_TROUBLE_SUSPENDED ||
                          out->cause == TL_TROUBLE_DIVERGED || out->cause == TL_TROUBLE_ALARM;
    uint32_t voting = 0;
    uint32_t sure;

    for (uint32_t m = 0; m < node->voters.count; m++)
        voting |= out->member[m].state == TL_VOTER_VOTING ? 1u << m : 0;
    sure = well_connected(node, voting);
    for (uint32_t m = 0; tl_popcount32(sure) >= quorum && m < node->voters.count; m++)
        if (((voting & ~sure) >> m & 1u) != 0)
            out->member[m].state = TL_VOTER_CUT_OFF;
    out->may_stop = !unsure && tl_popcount32(sure) > quorum ? tl_popcount32(sure) - quorum : 0;
    sure = well_connected(node, voting & ~(1u << node->self));
    out->can_stop = voteless || (!unsure && tl_popcount32(sure) >= quorum);
}

void tl_health_judge(struct tl_node *node, struct tl_health_finding *out)
{
    /* The first that holds is the one to mend first. */
    static enum tl_trouble (*const causes[])(struct tl_node *, struct tl_health_finding *) = {
        stopped_for_good, too_few_reachable, not_level, own_trouble, too_few_able, stalled};

    *out = (struct tl_health_finding){.cause = TL_TROUBLE_NONE};
    for (uint32_t m = 0; m < node->voters.count; m++)
        out->member[m] = tl_standing_of(node, m);
    for (size_t i = 0; i < sizeof causes / sizeof causes[0] && out->cause == TL_TROUBLE_NONE; i++)
        out->cause = causes[i](node, out);
    if (out->cause == TL_TROUBLE_NONE)
        (void)tl_clock_guard_trouble(node, out->text, sizeof out->text);
    /* Only the others' heights show that a member is behind, so its own word does not say so. */
    if (out->cause == TL_TROUBLE_CATCHING_UP && out->member[node->self].state == TL_VOTER_VOTING)
        out->member[node->self].state = TL_VOTER_CATCHING_UP;
    judge_stopping(node, out);
}
