/* standing.h -- what members tell each other about their ability to vote (PROTOCOL A.14).
 *
 * A connection shows only that a member's machine is up.  So each node's loop says once a second
 * whether it can vote, how far its ledger is, and whom it reaches.  These words only inform
 * operators, and never change what is valid.  The loop's thread only. */
#ifndef TL_NODE_STANDING_H
#define TL_NODE_STANDING_H

#include "tl/api_health.h"
#include "tl/genesis.h"
#include "tl/mailbox.h"

struct tl_node;

/* Spans are counted in rounds of a second, not read from a clock.  So a pause of this node, as in a
 * suspended machine, is not held against anybody else. */
#define TL_STANDING_ROUND_MS 1000u
#define TL_STANDING_PAST     4u

/* What is known about a member from its present connection. */
struct tl_standing_of {
    bool told;                  /* it has sent STANDING, which the next four are from */
    enum tl_member_state state; /* by its own word */
    uint64_t height;
    uint32_t reaches;
    enum tl_root_match root;
    uint32_t quiet;  /* rounds since then */
    uint32_t behind; /* rounds in a row in which it was catching up */
    /* For a release that does not send STANDING: */
    uint64_t voted; /* our next height when its last vote came; 0: none came */
    uint32_t asks;  /* rounds for which it still counts as rejoining */
};

struct tl_standings {
    struct tl_standing_of of[TL_MEMBERS_MAX];
    uint32_t rules_newest[TL_MEMBERS_MAX]; /* of its program when it was last seen; 0: unknown */
    uint64_t past[TL_STANDING_PAST];       /* our height in the last rounds, oldest first */
    uint64_t rounds;
    uint64_t round_ms; /* monotonic: when the next one begins */
    uint64_t look_ms;
    enum tl_member_state said; /* what we last told the others */
    uint32_t said_reaches;
    uint64_t ticket;  /* that was on the disk in the last round */
    uint32_t writing; /* rounds for which one write has been under way */
    /* While a quorum could vote: the rounds since the last block, and of them those with entries in
     * the queue. */
    uint32_t idle;
    uint32_t queued;
};

/* Whether this member can vote, or why not.  This is the one place that decides it. */
enum tl_member_state tl_standing_own(struct tl_node *node);
/* NULL, unless a sole voter's store lacks blocks that were final. */
const char *tl_report_lost(struct tl_node *node);
/* Any member's state, as far as this node can tell. */
struct tl_member_health tl_standing_of(struct tl_node *node, uint32_t member);
/* The members that a member is connected with both ways, and itself, as a bitmap. */
uint32_t tl_standing_reaches(struct tl_node *node, uint32_t member);
/* The voters that can be expected to vote on an entry that is handed in now, as a bitmap. */
uint32_t tl_standing_able(struct tl_node *node);

/* Looks at each frame from a member, and takes in STANDING. */
void tl_standing_frame(struct tl_node *node, const struct tl_mail *mail);
/* A member came or went, so what it said before no longer counts. */
void tl_standing_met(struct tl_node *node, uint32_t member);
void tl_standing_tick(struct tl_node *node, uint64_t now_ms);

#endif
