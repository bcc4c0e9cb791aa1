/* tl/policy_choice.h -- which version of a policy an owner's debts get (ADR 92).
 *
 * From rules 16 on, a policy belongs to its publisher.  Under a name, an owner's new and moved
 * debts get the first of these that exists:
 *
 *   1. the version in force that the members adopted together;
 *   2. the owner's own newest version, or the copy that it took;
 *   3. the last version published under older rules, which no longer changes;
 *   4. another member's version, of which the owner's first debt takes a copy.
 *
 * The contract and its clients decide by the same function.  Pure. */
#ifndef TL_POLICY_CHOICE_H
#define TL_POLICY_CHOICE_H

#include "tl/case.h"

/* Stands for the members together as a publisher, and for nobody as a seller. */
#define TL_PUBLISHER_NONE UINT8_MAX

/* Of a name: who published under it first, and whether an adopted version is in force. */
#define TL_POLICY_HEAD_FIELDS(FIELD, T)                                                            \
    FIELD(T, U8, first, UINT8_MAX, NULL)                                                           \
    FIELD(T, BOOL, adopted, 0, NULL)
TL_DECLARE_RECORD(tl_policy_head, TL_POLICY_HEAD_FIELDS)

/* Of a name and a member: its own version, or a copy if the publisher is another. */
#define TL_POLICY_HELD_FIELDS(FIELD, T)                                                            \
    FIELD(T, HASH, policy, 0, NULL)                                                                \
    FIELD(T, U8, publisher, UINT8_MAX, NULL)
TL_DECLARE_RECORD(tl_policy_held, TL_POLICY_HELD_FIELDS)

/* Of a version and a member that published it. */
#define TL_PUBLICATION_FIELDS(FIELD, T)                                                            \
    FIELD(T, U64, leaf, UINT64_MAX, NULL)                                                          \
    FIELD(T, BOOL, original, 0, NULL) /* the ledger did not have these bytes before */
TL_DECLARE_RECORD(tl_publication, TL_PUBLICATION_FIELDS)

struct tl_state_key tl_key_policy_head(struct tl_bytes name);
struct tl_state_key tl_key_policy_held(struct tl_bytes name, uint32_t member);
struct tl_state_key tl_key_publication(const struct tl_hash *policy, uint32_t publisher);
/* tl_key_publication_read takes such a key apart; false: it is none. */
bool tl_key_publication_read(struct tl_bytes key, struct tl_hash *policy, uint32_t *publisher);
/* A member's scorecard for its debts under that policy; `copied`: taken along with the policy. */
struct tl_state_key tl_key_card_held(struct tl_bytes policy, bool shadow, uint32_t member,
                                     bool copied);

enum tl_policy_source {
    TL_POLICY_MISSING,
    TL_POLICY_SHARED, /* adopted, or from older rules */
    TL_POLICY_OWN,
    TL_POLICY_COPIED,
    TL_POLICY_TO_COPY /* no debt of the owner has taken it yet */
};

struct tl_policy_choice {
    enum tl_policy_source source;
    struct tl_hash policy;
    uint32_t publisher; /* TL_PUBLISHER_NONE if it is shared */
    uint32_t from;      /* TL_POLICY_TO_COPY: the member that has it */
};

/* The state, or what a node listed of it.  `get` fails with TL_ERR_NOT_FOUND for a missing key; a
 * value need only live until the next call. */
struct tl_policy_records {
    enum tl_status (*get)(void *host, struct tl_bytes key, struct tl_bytes *value);
    void *host;
};

/* tl_policy_choose finds what `owner` gets under `name`.  A copy comes from the debt's `seller` if
 * that has the name, and otherwise from the first publisher.  TL_ERR_CORRUPT, or what `get` says.
 */
TL_MUST_USE enum tl_status tl_policy_choose(struct tl_policy_choice *choice,
                                            const struct tl_policy_records *records,
                                            struct tl_bytes name, uint32_t owner, uint32_t seller);

/* tl_rules_have_publishers: under these rules, policies and scorecards are their publisher's. */
bool tl_rules_have_publishers(uint32_t version);

#endif
