/* tl/link_fault.h -- why a member cannot be reached.
 *
 * The node finds the cause (tl_net_peer), and clients show it.  A cause keeps its number and its
 * name in later releases, so add new ones at the end. */
#ifndef TL_LINK_FAULT_H
#define TL_LINK_FAULT_H

/* X(constant, name for programs, words for people) */
#define TL_LINK_FAULTS(X)                                                                          \
    X(OK, "", "")                                                                                  \
    X(CONNECTING, "connecting", "this node is still connecting to it")                             \
    X(NO_NAME, "name-not-resolved", "its name does not resolve")                                   \
    X(NO_ROUTE, "no-route", "this machine has no route to its address")                            \
    X(REFUSED, "refused", "the connection is refused: no node listens at its address")             \
    X(NO_ANSWER, "no-answer",                                                                      \
      "no answer: its machine is down or hangs, or a firewall is in the way")                      \
    X(FORBIDDEN, "forbidden", "the rules of outbound.yaml do not allow the address it announced")  \
    X(OTHER_KEY, "other-key", "another TLS key than this member's answers at its address")         \
    X(REJECTS_KEY, "rejects-our-key",                                                              \
      "it refuses this member's key: it has removed this member, or has another genesis file")     \
    X(OTHER_LEDGER, "other-genesis", "it has another genesis file")                                \
    X(OTHER_WIRE, "other-wire", "its program is too old or too new to speak with this one")        \
    X(HANGS_UP, "hangs-up",                                                                        \
      "it hangs up at once: it may have another genesis file, or have removed this member")        \
    X(REMOVED, "removed", "it was removed from the ledger")                                        \
    X(REMOVED_US, "removed-us", "it has removed this member")                                      \
    X(NO_CALL, "cannot-reach-us",                                                                  \
      "it answers, but does not reach this node: check this member's address and firewall")        \
    X(IGNORED, "ignored", "it sent faulty messages, and is ignored for half a minute")

enum tl_link_fault {
#define X(constant, name, words) TL_LINK_##constant,
    TL_LINK_FAULTS(X)
#undef X
        TL_LINK_FAULT_COUNT
};

static inline const char *tl_link_fault_name(enum tl_link_fault fault)
{
#define X(constant, name, words) name,
    static const char *const names[] = {TL_LINK_FAULTS(X)};
#undef X

    return fault < TL_LINK_FAULT_COUNT ? names[fault] : "unknown";
}

static inline const char *tl_link_fault_text(enum tl_link_fault fault)
{
#define X(constant, name, words) words,
    static const char *const texts[] = {TL_LINK_FAULTS(X)};
#undef X

    return fault < TL_LINK_FAULT_COUNT ? texts[fault] : "this program does not know the cause";
}

#endif
