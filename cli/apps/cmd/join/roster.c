#include "roster.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"
#include "members/genesis_make.h"
#include "members/plan_make.h"
#include "workspace/inside.h"

#include "tl/case.h"

#define BEHIND_BLOCKS 8u /* on a busy ledger, the news of a block comes before the block */

static bool has_bit(uint32_t bits, uint32_t place)
{
    return place != TL_NO_PLACE && (bits >> place & 1u) != 0;
}

static void voters_note(void *host, const struct tl_epoch *epoch, uint64_t from)
{
    struct tl_roster *roster = host;

    (void)from;
    for (uint32_t i = 0; i < epoch->genesis.members.count; i++)
        roster->voted |= ~tl_epoch_silent(epoch) & 1u << i;
}

static enum tl_status epochs_read(struct tl_roster *roster, struct tl_workspace *ws,
                                  struct tl_why *why)
{
    struct tl_epoch_chain chain;
    struct tl_epoch_link link;
    struct tl_bytes file;
    enum tl_status status = tl_epochs_ask(ws->client, &file, why);

    if (status != TL_OK)
        return status;
    roster->chain = tl_mem_copy((const char *)file.ptr, file.len);
    file = tl_bytes(roster->chain, file.len);
    status = tl_epochs_walk(&roster->now, file, &ws->genesis,
                            &(struct tl_epochs_visit){voters_note, roster}, why);
    if (status == TL_OK && tl_record_decode(&tl_epoch_chain_record, &chain, file) == TL_OK)
        while (tl_list_next(&chain.links, &tl_epoch_link_record, &link))
            roster->plan = link.plan;
    return status;
}

/* Any other change in the same plan makes it an ordinary one, which no consent to a member covers.
 */
static bool is_for(const struct tl_roster *roster, struct tl_bytes plan,
                   const struct tl_member *member, uint32_t place)
{
    struct tl_buf own = tl_buf(tl_mem_new(TL_EPOCH_PLAN_MAX, 1), TL_EPOCH_PLAN_MAX);
    struct tl_why ignored = {0};
    const enum tl_status status =
        place < roster->now.genesis.members.count
            ? tl_plan_give_vote(&own, &roster->now, place, &ignored)
            : tl_plan_admit(&own, &roster->now, &(struct tl_plan_newcomer){.member = member},
                            &ignored);
    const bool same = status == TL_OK && tl_bytes_eq(tl_buf_bytes(&own), plan);

    tl_mem_free(own.ptr);
    return same;
}

static void motion_see(struct tl_roster *roster, const struct tl_motion *motion)
{
    struct tl_candidate *to = &roster->candidate[roster->candidates];
    struct tl_epoch next;
    const char *rule;

    if (tl_epoch_decode(&next, motion->plan, &rule) != TL_OK)
        return; /* a policy, or state rule tables */
    roster->backs_a_plan = roster->backs_a_plan || has_bit(motion->approvals, roster->self);
    for (uint32_t i = 0; tl_genesis_member(&next.genesis, i, &to->member); i++) {
        if (tl_roster_has_voted(roster, i) || !is_for(roster, motion->plan, &to->member, i))
            continue;
        TL_FORMAT(to->name, "%.*s", (int)to->member.id.len, (const char *)to->member.id.ptr);
        tl_join_fingerprint(to->fingerprint, &to->member, &roster->chain_id);
        to->approvals = motion->approvals;
        roster->candidates++;
        return;
    }
}

static enum tl_status motions_read(struct tl_roster *roster, struct tl_workspace *ws,
                                   struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_motion motion;
    struct tl_pair pair;
    const enum tl_status status = tl_ask_motions(ws->client, &list, why);

    if (status != TL_OK || list.pairs.count == 0)
        return status;
    roster->motions = tl_mem_copy((const char *)list.pairs.raw.ptr, list.pairs.raw.len);
    list.pairs.raw.ptr = (const uint8_t *)roster->motions;
    while (roster->candidates < TL_MEMBERS_MAX &&
           tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        if (tl_record_decode(&tl_motion_record, &motion, pair.value) != TL_OK)
            return tl_why_set(why, TL_ERR_ENCODING,
                              "cannot decode a proposed change: check that client and node "
                              "versions match");
        motion_see(roster, &motion);
    }
    return TL_OK;
}

enum tl_status tl_roster_read(struct tl_roster **out, struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_roster *roster = tl_mem_new(1, sizeof *roster);
    enum tl_status status = tl_workspace_connect(ws, why);

    *out = roster;
    if (status != TL_OK)
        return status;
    roster->chain_id = ws->genesis.chain_id;
    status = epochs_read(roster, ws, why);
    roster->self = tl_roster_place(roster, ws->key.member, NULL);
    if (status == TL_OK)
        status = motions_read(roster, ws, why);
    return tl_why_wrap(why, status, "cannot get the ledger's members");
}

void tl_roster_free(struct tl_roster *roster)
{
    if (roster == NULL)
        return;
    tl_mem_free(roster->chain);
    tl_mem_free(roster->motions);
    tl_mem_free(roster);
}

uint32_t tl_roster_place(const struct tl_roster *roster, const char *name, struct tl_member *out)
{
    struct tl_member member;
    const int place =
        tl_genesis_find(&roster->now.genesis, tl_bytes_str(name), out != NULL ? out : &member);

    return place < 0 ? TL_NO_PLACE : (uint32_t)place;
}

const struct tl_candidate *tl_roster_candidate(const struct tl_roster *roster, const char *name,
                                               const char *fingerprint)
{
    for (size_t i = 0; i < roster->candidates; i++)
        if (strcmp(roster->candidate[i].name, name) == 0 &&
            tl_join_fingerprint_is(roster->candidate[i].fingerprint, fingerprint))
            return &roster->candidate[i];
    return NULL;
}

bool tl_roster_has(const struct tl_roster *roster, const char *name, const char *fingerprint)
{
    char own[TL_FINGERPRINT_TEXT];
    struct tl_member member;

    if (tl_roster_place(roster, name, &member) == TL_NO_PLACE)
        return false;
    tl_join_fingerprint(own, &member, &roster->chain_id);
    return tl_join_fingerprint_is(own, fingerprint);
}

bool tl_roster_has_voted(const struct tl_roster *roster, uint32_t place)
{
    return has_bit(roster->voted, place);
}

bool tl_roster_is_approved(const struct tl_roster *roster, const struct tl_candidate *candidate)
{
    return candidate != NULL && has_bit(candidate->approvals, roster->self);
}

uint32_t tl_roster_voters(const struct tl_roster *roster)
{
    return roster->now.genesis.members.count - tl_popcount32(tl_epoch_silent(&roster->now));
}

bool tl_roster_is_alone(const struct tl_roster *roster)
{
    return roster->now.genesis.members.count - tl_popcount32(roster->now.removed) == 1;
}

void tl_roster_quorum_text(char out[TL_ROSTER_QUORUM_TEXT], const struct tl_roster *roster)
{
    const uint32_t voters = tl_roster_voters(roster);
    const uint32_t quorum = tl_plan_quorum(voters + 1u);
    char failures[TL_GENESIS_FAILURES_TEXT];

    tl_genesis_failures(voters + 1u, quorum, failures, sizeof failures);
    TL_FORMAT_INTO(out, TL_ROSTER_QUORUM_TEXT,
                   "Every record will need %u of %u members, instead of %u of %u. From then on %s. "
                   "It gets its vote only once its machine runs and has caught up.",
                   (unsigned)quorum, (unsigned)voters + 1u, (unsigned)roster->now.genesis.quorum,
                   (unsigned)voters, failures);
}

enum tl_status tl_roster_would_run(bool *out, struct tl_workspace *ws,
                                   const struct tl_roster *roster, uint32_t place,
                                   struct tl_why *why)
{
    const uint32_t silent = tl_epoch_silent(&roster->now) & ~(1u << place);
    struct tl_node_status node;
    struct tl_peer peer;
    uint32_t up = 0;
    const enum tl_status status = tl_ask_status(ws->client, &node, why);

    if (status != TL_OK)
        return status;
    while (tl_list_next(&node.members, &tl_peer_record, &peer)) {
        struct tl_member member;
        const int at = tl_genesis_find(&roster->now.genesis, peer.id, &member);

        if (at >= 0 && peer.up && peer.height <= node.height + BEHIND_BLOCKS)
            up |= 1u << at;
    }
    *out = has_bit(up, place) &&
           tl_popcount32(up & ~silent) >= tl_plan_quorum(tl_roster_voters(roster) + 1u);
    return TL_OK;
}
