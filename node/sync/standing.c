/* Tells the other members whether this one can vote, and judges what they tell.  See standing.h. */
#include "node.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <string.h>

/* A change is told after at most this long. */
#define LOOK_MS        100u
#define STANDING_LEVEL 4u
/* In rounds: a silent member is first doubted, and then given up. */
#define QUIET_DOUBTED 4u
#define QUIET_HANGING 10u
/* A member that has been behind for less is expected back before an entry's sender gives up. */
#define BEHIND_BRIEFLY 10u
#define WRITE_HANGS    10u
/* A rejoining member asks once a second. */
#define ASKS_ROUNDS 3u
/* A member need not vote in a view whose certificate reaches it first. */
#define UNVOTED_BLOCKS 3u
/* Comparing an older root reads a whole block, so that is done only in every so many rounds. */
#define ROOT_ROUNDS 16u

static bool is_silent(const struct tl_node *node, uint32_t member)
{
    return (node->voters.silent >> member & 1u) != 0;
}

static uint64_t own_height(const struct tl_node *node)
{
    return node->chain != NULL ? tl_chain_tip(node->chain)->height : 0;
}

/* ---- this member ---- */

const char *tl_report_lost(struct tl_node *node)
{
    if (node->lost_view == 0 || node->lost_view <= tl_chain_tip_view(node->chain))
        return NULL;
    return "the node's final blocks are missing from its data folder; put that folder back, or "
           "restore a backup: see docs/operate/repair.md";
}

/* The signer signs nothing below its floor. */
static bool is_below_floor(const struct tl_node *node, uint64_t view)
{
    const struct tl_sign_floor floor = tl_signer_floor(node->signer);

    return tl_sign_below(&floor, node->voters.epoch, view);
}

enum tl_member_state tl_standing_own(struct tl_node *node)
{
    struct tl_bft_status bft;
    char text[TL_API_REASON_MAX];

    if (node->damage.only_repairs)
        return TL_VOTER_REPAIRING;
    tl_bft_status(node->core, &bft);
    if (tl_era_removed(node, node->self))
        return TL_VOTER_REMOVED;
    if (node->tripwire.tripped)
        return TL_VOTER_DIVERGED;
    if (bft.halted || tl_report_lost(node) != NULL)
        return TL_VOTER_ALARM;
    if (node->rejoining.due || node->rejoining.fenced)
        return TL_VOTER_REJOINING;
    /* A newcomer, or a member with new keys, has no vote until its ledger reaches their epoch. */
    if (tl_join_begun(node) || is_below_floor(node, bft.view) ||
        (!tl_identity_votes(node) && node->peers.number > node->epoch.number))
        return TL_VOTER_CATCHING_UP;
    if (is_silent(node, node->self))
        return TL_VOTER_SUSPENDED;
    if (!tl_identity_votes(node))
        return TL_VOTER_KEYS_MISSING;
    if (node->standings.writing >= WRITE_HANGS)
        return TL_VOTER_DISK_HANGS;
    /* A sole voter whose clock is behind goes on by the ledger's later time. */
    if (tl_clock_guard_trouble(node, text, sizeof text) &&
        (node->voters.quorum > 1 || !tl_clock_guard_believes(node, tl_clock_wall_ms())))
        return TL_VOTER_CLOCK;
    return TL_VOTER_VOTING;
}

/* ---- the others ---- */

/* Release 0.5.0 says nothing about itself, so its deeds count: only a vote shows that it can. */
static enum tl_member_state state_by_deeds(const struct tl_node *node, uint32_t member)
{
    const struct tl_standing_of *of = &node->standings.of[member];
    const uint64_t past = node->standings.past[0];

    if (of->asks != 0)
        return TL_VOTER_REJOINING;
    if (node->peer_height[member] < past)
        return TL_VOTER_CATCHING_UP;
    return of->voted != 0 && of->voted + UNVOTED_BLOCKS >= past ? TL_VOTER_VOTING
                                                                : TL_VOTER_UNCONFIRMED;
}

/* A member may not know that it is behind.  It is if it lacks what we had some seconds ago. */
static enum tl_member_state state_by_word(const struct tl_node *node, uint32_t member)
{
    const struct tl_standing_of *of = &node->standings.of[member];
    const bool of_its_epoch = of->state == TL_VOTER_VOTING || of->state == TL_VOTER_SUSPENDED ||
                              of->state == TL_VOTER_KEYS_MISSING;

    if (of->quiet >= QUIET_HANGING)
        return TL_VOTER_HANGING;
    if (of->root == TL_ROOT_DIFFERS)
        return TL_VOTER_DIVERGED;
    if (of->state == TL_VOTER_VOTING && of->quiet >= QUIET_DOUBTED)
        return TL_VOTER_UNCONFIRMED;
    return of_its_epoch && of->height < node->standings.past[0] ? TL_VOTER_CATCHING_UP : of->state;
}

struct tl_member_health tl_standing_of(struct tl_node *node, uint32_t member)
{
    const struct tl_standing_of *of = &node->standings.of[member];
    const uint32_t rules_newest = node->standings.rules_newest[member];
    struct tl_member_health health = {.root = of->root};
    struct tl_net_peer peer;

    if (member == node->self)
        return (struct tl_member_health){.state = tl_standing_own(node),
                                         .root = node->tripwire.tripped ? TL_ROOT_DIFFERS
                                                                        : TL_ROOT_AGREES};
    tl_net_peer(node->net, member, &peer);
    health.fault = peer.fault;
    if (tl_era_removed(node, member))
        health.state = TL_VOTER_REMOVED;
    else if (is_silent(node, member))
        health.state = TL_VOTER_SUSPENDED;
    else if (rules_newest != 0 && !tl_rules_within(node->epoch.genesis.rules, 0, rules_newest))
        health.state = TL_VOTER_OUTDATED;
    else if (!peer.in || !peer.out)
        health.state = TL_VOTER_DOWN;
    else
        health.state = of->told ? state_by_word(node, member) : state_by_deeds(node, member);
    return health;
}

uint32_t tl_standing_reaches(struct tl_node *node, uint32_t member)
{
    uint32_t reaches = 1u << member;

    if (member != node->self)
        return node->standings.of[member].told ? node->standings.of[member].reaches | reaches
                                               : UINT32_MAX;
    for (uint32_t m = 0; m < node->net_genesis.members.count; m++) {
        struct tl_net_peer peer;

        tl_net_peer(node->net, m, &peer);
        reaches |= peer.in && peer.out ? 1u << m : 0;
    }
    return reaches;
}

uint32_t tl_standing_able(struct tl_node *node)
{
    uint32_t able = 0;

    for (uint32_t m = 0; m < node->voters.count; m++) {
        const enum tl_member_state state = tl_standing_of(node, m).state;

        /* Another member with a wrong clock still votes for some blocks, which is often enough. */
        if (state == TL_VOTER_VOTING || state == TL_VOTER_UNCONFIRMED ||
            (state == TL_VOTER_CLOCK && m != node->self) ||
            (state == TL_VOTER_CATCHING_UP && node->standings.of[m].behind < BEHIND_BRIEFLY))
            able |= 1u << m;
    }
    return able & ~node->voters.silent;
}

/* ---- hearing ---- */

/* Where the two roots cannot be compared now, the last result stands. */
static enum tl_root_match compare_root(struct tl_node *node, const struct tl_standing_word *word,
                                       enum tl_root_match last)
{
    const struct tl_tip *tip = tl_chain_tip(node->chain);
    const bool due = last == TL_ROOT_UNKNOWN || node->standings.rounds % ROOT_ROUNDS == 0;
    struct tl_header header = {.state_root = tip->state_root};
    struct tl_seal seal;

    if (word->height > tip->height || word->state == TL_VOTER_REPAIRING)
        return last;
    if (word->height < tip->height &&
        (!due || word->height == 0 || tl_chain_header(node->chain, word->height, &seal) != TL_OK ||
         tl_header_decode(&header, seal.header) != TL_OK))
        return last;
    return tl_hash_eq(&header.state_root, &word->state_root) ? TL_ROOT_AGREES : TL_ROOT_DIFFERS;
}

static void hear(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_standing_of *of = &node->standings.of[from];
    struct tl_standing_word word;

    if (tl_record_decode_grown(&tl_standing_word_record, &word, body) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed standing");
        return;
    }
    /* A member that has diverged stays at the last root that agreed.  An older root is compared at
     * most once a round, so that no member can keep this node reading blocks. */
    if (word.state == TL_VOTER_DIVERGED)
        of->root = TL_ROOT_DIFFERS;
    else if (!of->told || of->quiet != 0 || word.height == own_height(node))
        of->root = compare_root(node, &word, of->root);
    of->told = true;
    of->quiet = 0;
    of->state = (enum tl_member_state)word.state;
    of->height = word.height;
    of->reaches = word.reaches;
}

void tl_standing_frame(struct tl_node *node, const struct tl_mail *mail)
{
    struct tl_standing_of *of = &node->standings.of[mail->from];

    if (mail->number == TL_MSG_STANDING)
        hear(node, mail->from, tl_bytes(mail->bytes, mail->len));
    else if (mail->number == TL_MSG_VOTE)
        of->voted = own_height(node) + 1u;
    else if (mail->number == TL_MSG_ASK_STATUS)
        of->asks = ASKS_ROUNDS;
}

void tl_standing_met(struct tl_node *node, uint32_t member)
{
    /* PROTOCOL A.14-1: What a member said in STANDING MUST NOT count after its connection has
     * ended. */
    node->standings.of[member] = (struct tl_standing_of){.told = false};
    node->standings.said_reaches = 0;
}

/* ---- time ---- */

static void count_round(struct tl_node *node)
{
    struct tl_standings *all = &node->standings;
    const uint64_t height = own_height(node);
    const bool stands = height == all->past[TL_STANDING_PAST - 1u] &&
                        tl_popcount32(tl_standing_able(node)) >= node->voters.quorum;

    all->idle = stands ? all->idle + 1u : 0;
    all->queued = stands && tl_mempool_ready(node->mempool) ? all->queued + 1u : 0;
    all->writing = node->writing && all->ticket == node->ticket_durable ? all->writing + 1u : 0;
    all->ticket = node->ticket_durable;
    memmove(all->past, all->past + 1, sizeof all->past - sizeof all->past[0]);
    all->past[TL_STANDING_PAST - 1u] = height;
    /* A node that has just started must not take everybody for up to date. */
    for (uint32_t i = 0; all->rounds == 0 && i < TL_STANDING_PAST; i++)
        all->past[i] = height;
    all->rounds++;
    for (uint32_t m = 0; m < node->voters.count; m++) {
        struct tl_standing_of *of = &all->of[m];

        of->behind = tl_standing_of(node, m).state == TL_VOTER_CATCHING_UP ? of->behind + 1u : 0;
        of->quiet++;
        of->asks -= of->asks != 0;
    }
}

static void tell(struct tl_node *node)
{
    struct tl_standings *all = &node->standings;
    struct tl_standing_word word = {
        .state = (uint8_t)all->said, .height = own_height(node), .reaches = all->said_reaches};
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    if (node->chain != NULL)
        word.state_root = tl_chain_tip(node->chain)->state_root;
    tl_record_write(&tl_standing_word_record, &word, &buf);
    TL_CHECK(!buf.full);
    for (uint32_t m = 0; m < node->net_genesis.members.count; m++) {
        struct tl_net_peer peer;

        tl_net_peer(node->net, m, &peer);
        if (peer.said.known)
            all->rules_newest[m] = peer.said.rules_newest;
        if (peer.out && peer.said.wire >= STANDING_LEVEL)
            tl_net_send(node->net, m, TL_MSG_STANDING, tl_buf_bytes(&buf));
    }
}

void tl_standing_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_standings *all = &node->standings;
    const bool new_round = now_ms >= all->round_ms;
    enum tl_member_state state;
    uint32_t reaches;

    if (now_ms < all->look_ms)
        return;
    all->look_ms = now_ms + LOOK_MS;
    if (new_round)
        all->round_ms = now_ms + TL_STANDING_ROUND_MS;
    if (new_round && !node->damage.only_repairs)
        count_round(node);
    state = tl_standing_own(node);
    reaches = tl_standing_reaches(node, node->self);
    if (!new_round && state == all->said && reaches == all->said_reaches)
        return;
    all->said = state;
    all->said_reaches = reaches;
    tell(node);
}
