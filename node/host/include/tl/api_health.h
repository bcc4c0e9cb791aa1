/* tl/api_health.h -- whether a node can record an entry now, and the state of each member.
 *
 * The node decides both (node/api/health.c) and reports them as counters of STATUS.  Clients only
 * show them.  A cause or a state keeps its number and its name in later releases, so add new ones
 * at the end. */
#ifndef TL_API_HEALTH_H
#define TL_API_HEALTH_H

#include "tl/link_fault.h"

#include <stdint.h>

/* An enum tl_trouble. */
#define TL_COUNTER_TROUBLE "health"
/* How many more voters may stop while the ledger goes on. */
#define TL_COUNTER_MAY_STOP "may_stop"
/* 1 if this member may stop now without halting the ledger. */
#define TL_COUNTER_CAN_STOP "can_stop"
/* With a member's place appended: its tl_member_health, as tl_member_health_pack gives it. */
#define TL_COUNTER_MEMBER "member_"

/* Why a node cannot record.  X(constant, name for programs, remedy) */
#define TL_TROUBLES(X)                                                                             \
    X(NONE, "healthy", "")                                                                         \
    X(NO_QUORUM, "no_quorum",                                                                      \
      "run 'tally members' to see why, and tell the operators of the members that are down")       \
    X(TOO_FEW_VOTERS, "too_few_voters",                                                            \
      "tell the operators of the members that cannot vote; 'tally members' names them")            \
    X(CATCHING_UP, "catching_up", "wait; if the height does not rise, see docs/operate/repair.md") \
    X(REJOINING, "rejoining", "keep the other members running: see docs/operate/repair.md")        \
    X(CLOCK, "clock_wrong", "correct this machine's clock: see docs/operate/repair.md")            \
    X(DISK_HANGS, "disk_hangs", "check the node's disks: see docs/operate/repair.md")              \
    X(STALLED, "stalled", "compare the members' clocks, and read their logs")                      \
    X(SUSPENDED, "suspended", "ask the other members to resume this one")                          \
    X(REMOVED, "removed", "export what you need, and stop this node")                              \
    X(DIVERGED, "diverged", "find the cause, then run 'tally resume': see docs/operate/repair.md") \
    X(ALARM, "alarm", "read the node's log, and see docs/operate/repair.md")                       \
    X(BLOCKS_LOST, "blocks_lost", "put the data folder back, or restore a backup")                 \
    X(DISK_FULL, "disk_full", "free some space, and the node goes on by itself")                   \
    X(REPAIRING, "repairing", "keep the other members running, and the node goes on by itself")    \
    X(DAMAGED, "damaged", "restore a backup: see docs/operate/repair.md")                          \
    X(NO_ANSWER, "no_answer", "check the machine's load; if this lasts, restart the node")         \
    X(DOWN, "down", "start the node; if it stops again, its log says why")

enum tl_trouble {
#define X(constant, name, remedy) TL_TROUBLE_##constant,
    TL_TROUBLES(X)
#undef X
        TL_TROUBLE_COUNT
};

/* A node with a full disk or a ledger that it cannot open knows no client's rights.  So it refuses
 * STATUS, with a reason that begins with one of these or is that of tl_damage_remedy. */
#define TL_REFUSAL_DISK_FULL "the node's disk is full"
#define TL_REFUSAL_REPAIRING "the node's ledger is damaged; the node is repairing it"

static inline const char *tl_trouble_name(enum tl_trouble cause)
{
#define X(constant, name, remedy) name,
    static const char *const names[] = {TL_TROUBLES(X)};
#undef X

    return cause < TL_TROUBLE_COUNT ? names[cause] : "unknown";
}

static inline const char *tl_trouble_remedy(enum tl_trouble cause)
{
#define X(constant, name, remedy) remedy,
    static const char *const remedies[] = {TL_TROUBLES(X)};
#undef X

    return cause < TL_TROUBLE_COUNT ? remedies[cause] : "read the node's log";
}

/* X(constant, name for programs, words that follow the member's name) */
#define TL_MEMBER_STATES(X)                                                                        \
    X(UNCONFIRMED, "unconfirmed", "is connected, but has not shown that it can vote")              \
    X(VOTING, "voting", "votes")                                                                   \
    X(CATCHING_UP, "catching_up", "is catching up")                                                \
    X(REJOINING, "rejoining", "is rejoining, and cannot vote yet")                                 \
    X(SUSPENDED, "suspended", "is suspended")                                                      \
    X(REMOVED, "removed", "was removed")                                                           \
    X(DOWN, "down", "cannot be reached")                                                           \
    X(HANGING, "hanging", "is connected, but its node has gone silent")                            \
    X(CUT_OFF, "cut_off", "reaches too few of the other voters")                                   \
    X(DIVERGED, "diverged", "has stopped voting because its state differs")                        \
    X(ALARM, "alarm", "has stopped voting because of an alarm")                                    \
    X(REPAIRING, "repairing", "cannot vote until its damaged ledger is repaired")                  \
    X(DISK_HANGS, "disk_hangs", "has a disk that does not finish its writes")                      \
    X(CLOCK, "clock_wrong", "has a wrong clock")                                                   \
    X(KEYS_MISSING, "keys_missing", "lacks the keys that the ledger names for it")                 \
    X(OUTDATED, "outdated", "last ran a release that does not support the ledger's rules")

enum tl_member_state {
#define X(constant, name, words) TL_VOTER_##constant,
    TL_MEMBER_STATES(X)
#undef X
        TL_MEMBER_STATE_COUNT
};

static inline const char *tl_member_state_name(enum tl_member_state state)
{
#define X(constant, name, words) name,
    static const char *const names[] = {TL_MEMBER_STATES(X)};
#undef X

    return state < TL_MEMBER_STATE_COUNT ? names[state] : "unknown";
}

static inline const char *tl_member_state_text(enum tl_member_state state)
{
#define X(constant, name, words) words,
    static const char *const texts[] = {TL_MEMBER_STATES(X)};
#undef X

    return state < TL_MEMBER_STATE_COUNT ? texts[state] : "cannot vote";
}

/* How a member's state root compares with this node's at the same height. */
enum tl_root_match { TL_ROOT_UNKNOWN, TL_ROOT_AGREES, TL_ROOT_DIFFERS };

struct tl_member_health {
    enum tl_member_state state;
    enum tl_root_match root;
    enum tl_link_fault fault;
};

static inline uint64_t tl_member_health_pack(struct tl_member_health member)
{
    return (uint64_t)member.state | (uint64_t)member.root << 8 | (uint64_t)member.fault << 16;
}

static inline struct tl_member_health tl_member_health_unpack(uint64_t packed)
{
    return (struct tl_member_health){(enum tl_member_state)(packed & 0xffu),
                                     (enum tl_root_match)(packed >> 8 & 0xffu),
                                     (enum tl_link_fault)(packed >> 16 & 0xffu)};
}

#endif
