/* flaws.h -- known-wrong variants of the node, to prove that the checkers can
 * fail.  Each is one rule broken in one place, by a function put in front of the
 * right one at link time (flaws.c); FLAW_NONE is the node as it is. */
#ifndef TL_SIM_FLAWS_H
#define TL_SIM_FLAWS_H

#include <stdint.h>

/* X(name, what is wrong, where it was seen) */
#define FLAWS(X)                                                                                   \
    X(NONE, "nothing", "")                                                                         \
    X(QUORUM, "q=3 of n=5 and one twin", "commonware PR 733, fabric-x-orderer 1069")               \
    X(FINALIZE_NULLIFIED, "FINALIZE after NULLIFY", "ava-labs/Simplex 280")                        \
    X(NULLIFY_FINALIZED, "NULLIFY after FINALIZE", "commonware 2284")                              \
    X(PRUNED_SIGNABLE, "a pruned view is signable again", "ava-labs/Simplex 280")                  \
    X(FINALIZE_OTHER, "FINALIZE of another block than notarized", "amnesia")                       \
    X(JOURNAL_UNSYNCED, "a vote leaves before its record is safe", "aptos-core 18298")             \
    X(JOURNAL_FORGOTTEN, "a crash empties the journal", "ava-labs/Simplex 566")                    \
    X(STORE_UNSYNCED, "blocks and certificates are never synced", "cometbft 6031")                 \
    X(NO_FENCE, "a lost journal starts over as if nothing was signed", "PROTOCOL A.8")             \
    X(FENCE_NOT_PASSED, "an idle ledger stays below a restored member's floor", "PROTOCOL A.8")    \
    X(NULLIFY_FORGOTTEN, "a restart forgets its own NULLIFY", "commonware PR 4275")                \
    X(DUPLICATE_COUNTED, "a vote said twice counts twice", "commonware 2043, 2050")                \
    X(SYNC_FORGETS, "who catches up forgets what it signed", "SmartBFT 663")                       \
    X(STUCK_PROPOSING, "a leader that had nothing to build never builds again", "SmartBFT 561")    \
    X(EPOCH_IGNORED, "a vote holds in every epoch", "ava-labs/Simplex 551")                        \
    X(REPEAT_HEIGHT, "the repeat of an epoch's last block has a height", "ava-labs/Simplex 545")   \
    X(SUSPENDED_COUNT, "members without a vote are counted", "PROTOCOL A.10")                      \
    X(TIMER_RESET, "every view's timer starts over", "TON 4.2")                                    \
    X(STORM, "everything is said again without pause", "TON 4.3")                                  \
    X(EVIDENCE_REPEATED, "evidence without a mark that it was reported", "cometbft 6030")          \
    X(TIME_UNBOUNDED, "a block may be of any time", "cometbft 5901")                               \
    X(VOTES_FORGOTTEN, "a restart forgets certificates and its own votes", "ava-labs/Simplex 328") \
    X(NO_STANDSTILL, "nothing is ever said again", "ava-labs/Simplex 328")                         \
    X(NO_FETCH, "nothing missing is asked for", "commonware PR 2192")                              \
    X(LEADER_UNCHECKED, "blocks of whoever proposes", "TON 2557")                                  \
    X(SIGNATURE_UNCHECKED, "any signature will do", "")                                            \
    X(OTHER_RESULT, "one machine computes another result", "")

enum flaw {
#define X(name, what, seen) FLAW_##name,
    FLAWS(X)
#undef X
        FLAW_COUNT
};

extern enum flaw flaw; /* the one in force */

#endif
