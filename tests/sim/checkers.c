/* The checkers: what the wire, the answers and the final ledgers must agree on.
 * They know which members lie, and nothing of what a node thinks. */
#include "sim.h"

#include "tl/books.h"
#include "tl/case.h"
#include "tl/check.h"
#include "tl/log.h"

#include <stdlib.h>
#include <string.h>

#define AUTHORS         64u
#define FRAMES_MAX      4000u /* ten times the busiest second ever seen */
#define GUILT_KEY_BYTES 19u   /* prefix, kind, epoch, view, member */

static bool honest_member(const struct sim *sim, uint32_t member)
{
    return ((sim->options.twins | sim->options.liars) >> member & 1u) == 0;
}

/* ---- what honest members sign ---- */

static struct said *said_by(struct sim *sim, uint32_t member, uint64_t epoch, uint64_t view)
{
    for (size_t i = sim->saids; i-- > 0;) {
        if (sim->said[i].epoch == epoch && sim->said[i].view == view &&
            sim->said[i].member == member)
            return &sim->said[i];
    }
    sim->said = grow(sim->said, sim->saids, sizeof *sim->said);
    sim->said[sim->saids] = (struct said){.epoch = epoch, .view = view, .member = member};
    return &sim->said[sim->saids++];
}

static bool other(bool has, const struct tl_hash *held, const struct tl_hash *hash)
{
    return has && !tl_hash_eq(held, hash);
}

void check_forget(struct host *host)
{
    for (size_t i = 0; i < host->sim->saids; i++)
        host->sim->said[i].forgotten |= host->sim->said[i].member == host->member;
}

/* PROTOCOL A.8-4 accepts one contradiction: NULLIFY after a forgotten FINALIZE. */
static bool is_excused(struct sim *sim, const struct said *s)
{
    const struct shape shape = shape_of(&sim->options, s->epoch);

    return s->forgotten && s->has_finalized &&
           shape.quorum == (uint32_t)__builtin_popcount(shape.voters);
}

/* Held against all it said before: an honest member never contradicts itself. */
static void hear_vote(struct host *from, const struct tl_vote *vote)
{
    struct sim *sim = from->sim;
    struct said *s = said_by(sim, vote->member, vote->epoch, vote->view);
    bool bad;

    if ((shape_of(&sim->options, vote->epoch).voters >> vote->member & 1u) == 0)
        fail_history(sim, SIM_DISAGREEMENT,
                     "honest member %u votes in epoch %llu, where it may not", vote->member,
                     (unsigned long long)vote->epoch);
    if (vote->kind == TL_VOTE_NULLIFY) {
        bad = s->has_finalized && !is_excused(sim, s);
        sim->result.excused += s->has_finalized && !bad && !s->nullified;
        s->nullified = true;
    } else {
        bad = other(s->has_notarized, &s->notarized, &vote->hash) ||
              other(s->has_finalized, &s->finalized, &vote->hash) ||
              (vote->kind == TL_VOTE_FINALIZE && s->nullified);
        s->has_finalized |= vote->kind == TL_VOTE_FINALIZE;
        s->has_notarized |= vote->kind == TL_VOTE_NOTARIZE;
        if (vote->kind == TL_VOTE_FINALIZE)
            s->finalized = vote->hash;
        else
            s->notarized = vote->hash;
    }
    if (bad)
        fail_history(sim, SIM_DISAGREEMENT, "honest member %u contradicts itself in view %llu",
                     vote->member, (unsigned long long)vote->view);
}

/* ---- what passes over the wire ---- */

static struct seen_block *block_seen(struct sim *sim, const struct tl_hash *hash)
{
    for (size_t i = sim->blocks; i-- > 0;) {
        if (tl_hash_eq(&sim->block[i].hash, hash))
            return &sim->block[i];
    }
    return NULL;
}

static void see_block(struct sim *sim, struct tl_bytes body)
{
    struct tl_block_parts parts;
    struct seen_block *block;

    if (tl_block_decode(&parts, body) != TL_OK || block_seen(sim, &parts.hash) != NULL)
        return;
    sim->block = grow(sim->block, sim->blocks, sizeof *sim->block);
    block = &sim->block[sim->blocks++];
    *block = (struct seen_block){parts.hash, parts.header.view, grab(body.len, 1), body.len};
    memcpy(block->bytes, body.ptr, body.len);
}

static void see_cert(struct sim *sim, struct tl_bytes body)
{
    struct tl_cert cert;
    uint8_t *sigs;

    if (tl_record_decode(&tl_cert_record, &cert, body) != TL_OK || cert.kind != TL_VOTE_FINALIZE)
        return;
    for (size_t i = sim->certs; i-- > 0;) {
        if (tl_hash_eq(&sim->cert[i].hash, &cert.hash))
            return;
    }
    sigs = grab(cert.sigs.len, 1);
    memcpy(sigs, cert.sigs.ptr, cert.sigs.len);
    cert.sigs.ptr = sigs;
    sim->cert = grow(sim->cert, sim->certs, sizeof *sim->cert);
    sim->cert[sim->certs++] = cert;
}

/* Whatever happens, nobody floods the others. */
static void count_frame(struct host *from)
{
    struct sim *sim = from->sim;

    if (!host_is_honest(from))
        return;
    if (from->second != sim->now_ms / 1000)
        from->sent = 0;
    from->second = sim->now_ms / 1000;
    if (++from->sent > sim->result.busiest)
        sim->result.busiest = from->sent;
    if (from->sent > FRAMES_MAX)
        fail_history(sim, SIM_DISAGREEMENT, "machine %u sends more than %u frames in a second",
                     from->index, FRAMES_MAX);
}

/* A member can vote only if the view below its floor has ended.  That takes the vote of an honest
 * member, which the wire has shown. */
static void check_can_vote(struct host *host, const char *claim)
{
    struct sim *sim = host->sim;
    const struct tl_sign_floor floor = tl_signer_floor(host->node->signer);
    uint64_t top = 0;

    for (size_t i = 0; i < sim->saids; i++) {
        if (sim->said[i].epoch == floor.epoch && sim->said[i].view > top)
            top = sim->said[i].view;
    }
    if ((top + 1 < floor.view || floor.epoch > host->node->epoch.number ||
         tl_signer_durable_bytes(host->node->signer) == 0) &&
        within_safety(&sim->options) && host->node->voters.quorum > 1)
        fail_history(sim, SIM_DISAGREEMENT, "machine %u says that it %s, and cannot vote",
                     host->index, claim);
}

static void hear_standing(struct host *from, struct tl_bytes body)
{
    struct tl_standing_word word;

    TL_CHECK(tl_record_decode(&tl_standing_word_record, &word, body) == TL_OK);
    from->sim->result.standings++;
    if (word.state == TL_VOTER_VOTING && from->node->failed == TL_OK)
        check_can_vote(from, "is voting");
}

void check_frame(struct host *from, uint32_t number, struct tl_bytes body)
{
    struct tl_vote vote;

    count_frame(from);
    if (number == TL_MSG_BLOCK)
        see_block(from->sim, body);
    if (number == TL_MSG_CERT)
        see_cert(from->sim, body);
    if (number == TL_MSG_STANDING && host_is_honest(from))
        hear_standing(from, body);
    if (number == TL_MSG_VOTE && host_is_honest(from) &&
        tl_record_decode(&tl_vote_record, &vote, body) == TL_OK)
        hear_vote(from, &vote);
}

/* ---- what is final ---- */

/* Rule A.3-2, worked out anew. */
static uint32_t leader_of(struct sim *sim, const struct tl_header *header)
{
    struct tl_hash *genesis = &sim->epoch_genesis[header->epoch];
    uint32_t voters = shape_of(&sim->options, header->epoch).voters;
    struct tl_hash seed;
    uint64_t nth;
    uint32_t member = 0;

    TL_CHECK(header->epoch <= sim->options.epochs);
    if (tl_hash_is_zero(genesis)) /* the first final block of an epoch: what it stands on */
        *genesis = header->parent_hash;
    tl_hash_plain(&seed, tl_bytes(genesis->b, TL_HASH_BYTES));
    nth = (header->view + tl_get_u64be(seed.b)) % (uint64_t)__builtin_popcount(voters);
    for (; (voters >> member & 1u) == 0 || nth > 0; member++)
        nth -= voters >> member & 1u;
    return member;
}

/* All machines stand on one chain: the first to say a height is held against the rest. */
static void note_final(struct host *host, uint64_t height, const struct tl_hash *hash,
                       const struct tl_hash *state_root)
{
    struct sim *sim = host->sim;

    while (sim->finals <= height) {
        sim->final_hash = grow(sim->final_hash, sim->finals, sizeof *sim->final_hash);
        sim->final_root = grow(sim->final_root, sim->finals, sizeof *sim->final_root);
        memset(&sim->final_hash[sim->finals], 0, sizeof *sim->final_hash);
        sim->finals++;
    }
    if (tl_hash_is_zero(&sim->final_hash[height])) {
        sim->final_hash[height] = *hash;
        sim->final_root[height] = *state_root;
        record(sim, "final", height, host->index, tl_bytes(hash->b, TL_HASH_BYTES));
    }
    if (!tl_hash_eq(&sim->final_root[height], state_root) && within_safety(&sim->options))
        fail_history(sim, SIM_DISAGREEMENT, "machine %u has another state at height %llu",
                     host->index, (unsigned long long)height);
    if (tl_hash_eq(&sim->final_hash[height], hash))
        return;
    sim->result.forked = true;
    if (within_safety(&sim->options))
        fail_history(sim, SIM_DISAGREEMENT, "machine %u has another final block at height %llu",
                     host->index, (unsigned long long)height);
}

/* Blocks before a snapshot are with the others. */
void check_base(struct host *host)
{
    host->sim->result.snapshots_taken++;
    host->base_height = UINT64_MAX;
}

static void settle_base(struct host *host)
{
    const struct tl_tip *tip = tl_chain_tip(host->node->chain);

    if (host->base_height != UINT64_MAX)
        return;
    host->base_height = tip->height;
    if (tip->height < host->seen_height && within_safety(&host->sim->options))
        fail_history(host->sim, SIM_DISAGREEMENT, "machine %u took a snapshot of the past",
                     host->index);
    if (tip->height > 0)
        note_final(host, tip->height, &tip->hash, &tip->state_root);
    host->seen_height = tip->height;
}

/* Leader and entries of evidence, when a height is seen first. */
static void count_block(struct sim *sim, uint64_t height, const struct tl_block_parts *parts)
{
    struct tl_list envelopes = parts->block.envelopes;
    struct tl_envelope_bytes item;
    struct tl_envelope envelope;
    struct tl_entry_bytes one;
    struct tl_entry entry;

    if (height < sim->finals && !tl_hash_is_zero(&sim->final_hash[height]))
        return;
    sim->result.led[parts->header.leader]++;
    while (tl_list_next(&envelopes, &tl_envelope_bytes_record, &item)) {
        if (tl_record_decode(&tl_envelope_record, &envelope, item.bytes) != TL_OK)
            continue;
        while (tl_list_next(&envelope.entries, &tl_entry_bytes_record, &one)) {
            if (tl_record_decode(&tl_entry_record, &entry, one.bytes) == TL_OK)
                sim->result.evidence_entries += entry.type == TL_ENTRY_EVIDENCE;
        }
    }
}

/* A final block is not of the future, by the world's clock: an honest quorum let it
 * pass, by clocks that drift and are set up to ten seconds forward. */
static void check_time(struct host *host, const struct tl_header *header)
{
    uint64_t now_ms = EPOCH_MS + 60000 + host->sim->now_ms;
    uint64_t drift_ms = host->sim->now_ms * host->sim->options.drift_permille / 1000;

    if (within_safety(&host->sim->options) && header->time_ms > now_ms + drift_ms + 30000)
        fail_history(host->sim, SIM_DISAGREEMENT, "final block %llu is of the future",
                     (unsigned long long)header->height);
}

static void check_height(struct host *host, uint64_t height)
{
    struct sim *sim = host->sim;
    struct tl_block_parts parts;
    struct tl_bytes bytes;

    if (tl_chain_block(host->node->chain, height, &bytes) != TL_OK ||
        tl_block_decode(&parts, bytes) != TL_OK) {
        /* A read that fails is the disk's fault while disks fail. */
        if (host->disk.overwritten == 0 && (sim->healed || sim->options.disk_permille == 0))
            fail_history(sim, SIM_CRASHED, "machine %u cannot read its final block %llu",
                         host->index, (unsigned long long)height);
        return;
    }
    see_block(sim, bytes);
    if (parts.header.leader != leader_of(sim, &parts.header))
        fail_history(sim, SIM_DISAGREEMENT, "final block %llu is not by the leader of its view",
                     (unsigned long long)height);
    check_time(host, &parts.header);
    if (parts.header.epoch > sim->epoch)
        sim->epoch = parts.header.epoch;
    count_block(sim, height, &parts);
    note_final(host, height, &parts.hash, &parts.header.state_root);
}

void check_host(struct host *host)
{
    struct sim *sim = host->sim;
    const struct tl_tip *tip;
    struct tl_bft_status bft;

    if (!host_is_honest(host) || host->node->damage.only_repairs)
        return;
    tip = tl_chain_tip(host->node->chain);
    settle_base(host);
    if (tip->height < host->seen_height && tip->height < tl_chain_durable_height(host->node->chain))
        fail_history(sim, SIM_DISAGREEMENT, "machine %u is below its disk", host->index);
    for (uint64_t h = host->seen_height + 1; h <= tip->height; h++)
        check_height(host, h);
    host->seen_height = tip->height;
    if (tip->height > sim->result.height)
        sim->result.height = tip->height;
    tl_bft_status(host->node->core, &bft);
    if (bft.halted && within_safety(&sim->options))
        fail_history(sim, SIM_DISAGREEMENT, "machine %u has stopped voting", host->index);
    for (uint32_t m = 0; m < sim->options.members; m++) {
        if (host->node->standings.of[m].root == TL_ROOT_DIFFERS && honest_member(sim, m) &&
            within_safety(&sim->options))
            fail_history(sim, SIM_DISAGREEMENT, "machine %u says that honest member %u differs",
                         host->index, m);
    }
}

/* Of a vote in the journal: the store has the certificate that the vote rests on. */
static void check_vote_has_grounds(void *context, const struct tl_vote *vote)
{
    struct host *host = context;
    const struct tl_bft *core = host->node->core;
    /* A rejoin's journal begins with NULLIFY for two views (A.8-4). */
    const uint64_t reach = vote->kind == TL_VOTE_NULLIFY && host->was_fenced ? 2 : 1;
    struct tl_bft_status bft;
    uint64_t top;

    tl_bft_status(core, &bft);
    if (vote->epoch != host->node->voters.epoch || vote->view <= bft.certified_final_view)
        return;
    (void)tl_bft_top_cert(core, &top);
    if (vote->view > top + reach ||
        (vote->kind == TL_VOTE_FINALIZE && tl_bft_cert(core, TL_VOTE_NOTARIZE, vote->view) == NULL))
        fail_history(host->sim, SIM_STUCK, "machine %u kept a vote and lost its certificate",
                     host->index);
}

/* PROTOCOL A.3-4.  A stall follows only if the other copies of the certificate are gone too,
 * which few histories bring about. */
void check_boot(struct host *host)
{
    host->was_fenced = host->was_fenced || host->node->rejoining.due;
    if (host_is_honest(host) && host->node->voters.quorum > 1 && !host->forgetful &&
        !host->node->damage.only_repairs)
        tl_signer_votes(host->node->signer, check_vote_has_grounds, host);
}

void check_divergence(struct host *host)
{
    if (host_is_honest(host) && within_safety(&host->sim->options))
        fail_history(host->sim, SIM_DISAGREEMENT, "machine %u says that its state differs",
                     host->index);
}

/* ---- what is logged: evidence and alarms ---- */

/* In how many ways a member can contradict itself in one view. */
static uint32_t ways(const struct options *o, uint64_t member)
{
    bool two_blocks = (o->twins >> member & 1u) != 0 ||
                      (o->lies & (LIE_EQUIVOCATE | LIE_INVALID | LIE_USURP | LIE_FUTURE)) != 0;

    return two_blocks ? TL_EVIDENCE_KINDS : 1;
}

/* Reported once for each kind (A.9-2), as long as the machine runs. */
static void accused(struct host *host, uint64_t member, uint64_t view)
{
    struct sim *sim = host->sim;
    uint64_t epoch = host->node->epoch.number;
    struct accusation *a;
    size_t i = sim->accusations;

    for (; i > 0; i--) {
        a = &sim->accusation[i - 1];
        if (a->host == host->index && a->life == host->life && a->member == member &&
            a->view == view && a->epoch == epoch)
            break;
    }
    if (i == 0) {
        sim->accusation = grow(sim->accusation, sim->accusations, sizeof *sim->accusation);
        i = ++sim->accusations;
        sim->accusation[i - 1] =
            (struct accusation){host->index, host->life, member, view, epoch, 0};
    }
    if (++sim->accusation[i - 1].count > ways(&sim->options, member))
        fail_history(sim, SIM_DISAGREEMENT, "machine %u accuses member %llu again and again",
                     host->index, (unsigned long long)member);
}

static bool is_framed(struct sim *sim, uint32_t member, uint64_t epoch, uint64_t view)
{
    return honest_member(sim, member) && !is_excused(sim, said_by(sim, member, epoch, view));
}

void check_log(struct host *host, const char *event, const struct tl_log_field *fields)
{
    struct sim *sim = host->sim;

    if (!host_is_honest(host))
        return;
    if (strcmp(event, "double-vote") == 0) {
        sim->result.evidence++;
        accused(host, fields[0].number, fields[1].number);
        if (is_framed(sim, (uint32_t)fields[0].number, host->node->epoch.number, fields[1].number))
            fail_history(sim, SIM_DISAGREEMENT, "machine %u accuses honest member %llu",
                         host->index, (unsigned long long)fields[0].number);
    }
    if (strcmp(event, "rejoined") == 0)
        check_can_vote(host, "has rejoined");
    if (strcmp(event, "vote-refused") == 0)
        fail_history(sim, SIM_DISAGREEMENT, "machine %u: the journal refuses what the core asks",
                     host->index);
}

/* ---- what clients were told ---- */

void check_ack(struct sim *sim, const struct host *host, const struct tl_submitted *submitted)
{
    if (!submitted->final || !host_is_honest(host))
        return;
    for (size_t i = 0; i < sim->acks; i++) {
        if (!tl_hash_eq(&sim->ack[i].id, &submitted->envelope))
            continue;
        if (sim->ack[i].height != submitted->height ||
            sim->ack[i].first_leaf != submitted->first_leaf ||
            sim->ack[i].leaves != submitted->leaves)
            fail_history(sim, SIM_DISAGREEMENT, "an envelope was acknowledged at two places");
        return;
    }
    sim->ack = grow(sim->ack, sim->acks, sizeof *sim->ack);
    sim->ack[sim->acks++] = (struct ack){submitted->envelope, submitted->height,
                                         submitted->first_leaf, submitted->leaves};
    sim->result.acked = sim->acks;
}

/* The acknowledged leaves have no other envelope's entry, and reach to one or to the block's end.
 */
static bool ack_has_its_leaves(struct tl_chain *chain, const struct ack *ack)
{
    const uint64_t end = ack->first_leaf + ack->leaves;
    struct tl_bytes bytes;
    struct tl_leaf leaf;
    uint64_t height;

    for (uint64_t at = ack->first_leaf; at < tl_chain_tip(chain)->log_size; at++) {
        if (tl_chain_height_of_leaf(chain, at, &height) != TL_OK ||
            tl_chain_leaf(chain, at, &bytes) != TL_OK ||
            tl_record_decode(&tl_leaf_record, &leaf, bytes) != TL_OK)
            return false;
        if (height != ack->height ||
            (leaf.kind == TL_LEAF_ENTRY && !tl_hash_eq(&leaf.envelope, &ack->id)))
            return at == end;
    }
    return tl_chain_tip(chain)->log_size == end;
}

static bool ack_holds(struct host *host, const struct ack *ack)
{
    struct tl_overlay *state = tl_chain_state(host->node->chain);
    struct tl_bytes bytes;
    struct tl_leaf leaf;
    uint64_t height;

    return tl_log_leaf(state, ack->first_leaf, &bytes) == TL_OK &&
           tl_record_decode(&tl_leaf_record, &leaf, bytes) == TL_OK && leaf.kind == TL_LEAF_ENTRY &&
           leaf.position == 0 && tl_hash_eq(&leaf.envelope, &ack->id) &&
           tl_chain_height_of_leaf(host->node->chain, ack->first_leaf, &height) == TL_OK &&
           height == ack->height && ack_has_its_leaves(host->node->chain, ack);
}

struct author_seen {
    struct tl_pubkey key;
    uint64_t last;
};

static struct author_seen *author_of(struct author_seen seen[AUTHORS], const struct tl_pubkey *key)
{
    uint32_t i = 0;

    while (i < AUTHORS - 1 && seen[i].last != 0 &&
           memcmp(seen[i].key.b, key->b, sizeof key->b) != 0)
        i++;
    seen[i].key = *key;
    return &seen[i];
}

/* Each envelope of the chain once.  Where a snapshot stands in for the first blocks
 * an author's first envelope may have any number. */
static void check_once(struct host *host)
{
    struct sim *sim = host->sim;
    struct author_seen seen[AUTHORS] = {{.last = 0}};

    for (uint64_t h = host->base_height + 1; h <= tl_chain_tip(host->node->chain)->height; h++) {
        struct tl_block_parts parts;
        struct tl_envelope_bytes item;
        struct tl_envelope envelope;
        struct tl_bytes bytes;

        TL_CHECK(tl_chain_block(host->node->chain, h, &bytes) == TL_OK);
        TL_CHECK(tl_block_decode(&parts, bytes) == TL_OK);
        while (tl_list_next(&parts.block.envelopes, &tl_envelope_bytes_record, &item)) {
            struct author_seen *author;

            TL_CHECK(tl_record_decode(&tl_envelope_record, &envelope, item.bytes) == TL_OK);
            author = author_of(seen, &envelope.author);
            if (envelope.sequence != author->last + 1 &&
                (host->base_height == 0 || author->last != 0))
                fail_history(sim, SIM_DISAGREEMENT,
                             "machine %u has an envelope twice or not at all, after number %llu",
                             host->index, (unsigned long long)author->last);
            author->last = envelope.sequence;
        }
    }
}

/* ---- forks ---- */

#define CHAIN_MAX 4096u

static uint32_t ancestry(struct sim *sim, const struct tl_hash *hash, struct tl_ancestor *chain,
                         struct tl_cert *parents, uint64_t down_to)
{
    struct tl_hash at = *hash;
    uint32_t count = 0;

    while (count < CHAIN_MAX) {
        struct seen_block *seen = block_seen(sim, &at);
        struct tl_ancestor *a = &chain[count];
        struct tl_block_parts parts;
        struct tl_cert *skips;

        if (seen == NULL || tl_block_decode(&parts, tl_bytes(seen->bytes, seen->len)) != TL_OK)
            return count;
        skips = grab(parts.just.skips.count, sizeof *skips);
        *a = (struct tl_ancestor){.view = parts.header.view,
                                  .hash = parts.hash,
                                  .parent_view = parts.header.parent_view,
                                  .parent_hash = parts.header.parent_hash,
                                  .skips = skips,
                                  .skip_count = parts.just.skips.count};
        for (uint32_t i = 0; i < a->skip_count; i++)
            TL_CHECK(tl_list_next(&parts.just.skips, &tl_cert_record, &skips[i]));
        if (tl_list_next(&parts.just.parent, &tl_cert_record, &parents[count]))
            a->parent = &parents[count];
        count++;
        if (parts.header.parent_view == 0 || parts.header.view < down_to)
            return count;
        at = parts.header.parent_hash;
    }
    return count;
}

static void judge_pair(struct sim *sim, const struct tl_cert *x, const struct tl_cert *y)
{
    struct tl_ancestor *chain = grab(CHAIN_MAX, sizeof *chain);
    struct tl_cert *parents = grab(CHAIN_MAX, sizeof *parents);
    struct tl_blame_final a = {x->view, x->hash, *x};
    struct tl_blame_final b = {y->view, y->hash, *y};
    uint32_t count = ancestry(sim, &y->hash, chain, parents, x->view);
    uint32_t culprits = 0;
    const struct tl_cert *c1;
    const struct tl_cert *c2;
    enum tl_status st = tl_blame(&a, &b, chain, count, &culprits, &c1, &c2);
    uint32_t named = (uint32_t)__builtin_popcount(culprits);

    if (st == TL_OK) {
        sim->result.forked = true;
        sim->result.culprits |= culprits;
        if (named < 2 * sim->options.quorum - sim->options.members)
            fail_history(sim, SIM_DISAGREEMENT, "a fork names only %u members", named);
        if ((culprits & ~(sim->options.twins | sim->options.liars)) != 0)
            fail_history(sim, SIM_DISAGREEMENT, "a fork names honest members: %x", culprits);
        if (within_safety(&sim->options))
            fail_history(sim, SIM_DISAGREEMENT, "two certificates contradict each other");
    } else if (st == TL_ERR_BROKEN_LINK && count > 0 && chain[count - 1].view <= x->view) {
        fail_history(sim, SIM_DISAGREEMENT, "no ancestry between two final blocks");
    }
    for (uint32_t i = 0; i < count; i++)
        free((void *)(uintptr_t)chain[i].skips);
    free(parents);
    free(chain);
}

static void check_certs(struct sim *sim)
{
    for (size_t i = 0; i < sim->certs; i++) {
        for (size_t j = 0; j < sim->certs; j++) {
            const struct tl_cert *x = &sim->cert[i];
            const struct tl_cert *y = &sim->cert[j];

            if (i != j && x->epoch == y->epoch && x->view <= y->view && y->view - x->view <= 4)
                judge_pair(sim, x, y);
        }
    }
}

/* ---- the end ---- */

/* Newcomers before their time and members that were removed need not have it all. */
static bool follows_in_the_end(const struct host *host)
{
    struct shape shape = shape_of(&host->sim->options, host->sim->epoch);

    return host->member < shape.count && (shape.removed >> host->member & 1u) == 0;
}

/* Whether the machine has heard from every other honest voter that it is voting. */
static bool knows_who_votes(const struct host *host)
{
    const struct sim *sim = host->sim;
    const uint32_t voters = shape_of(&sim->options, host->node->epoch.number).voters;

    for (uint32_t m = 0; sim->options.version >= DRAW_RESTS && m < sim->options.members; m++) {
        const struct tl_standing_of *of = &host->node->standings.of[m];

        if (m != host->member && (voters >> m & 1u) != 0 && honest_member(sim, m) &&
            !(of->told && of->state == TL_VOTER_VOTING))
            return false;
    }
    return true;
}

/* Whether all honest machines that are to come back stand at one place. */
bool check_all_equal(struct sim *sim)
{
    const struct tl_tip *first = NULL;

    for (uint32_t i = 0; i < sim->hosts; i++) {
        const struct host *host = &sim->host[i];
        const struct tl_tip *tip;

        if (!host_is_honest(host) || !follows_in_the_end(host))
            continue;
        if (host->node == NULL || host->node->rejoining.due || host->node->rejoining.fenced ||
            host->node->damage.only_repairs ||
            (host == sim->rotting && host->disk.overwritten != 0) || !knows_who_votes(host))
            return false;
        tip = tl_chain_tip(host->node->chain);
        if (tl_chain_durable_height(host->node->chain) != tip->height ||
            tip->height < sim->result.height)
            return false;
        first = first == NULL ? tip : first;
        if (!tl_hash_eq(&tip->hash, &first->hash))
            return false;
        if (!tl_hash_eq(&tip->state_root, &first->state_root) ||
            !tl_hash_eq(&tip->log_root, &first->log_root))
            fail_history(sim, SIM_DISAGREEMENT, "machine %u has other roots for one block", i);
    }
    return true;
}

/* Nobody is framed: what is on record about an honest member would be. */
static bool check_named(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct host *host = context;

    (void)value;
    host->sim->result.named++;
    if (key.len != GUILT_KEY_BYTES ||
        is_framed(host->sim, key.ptr[GUILT_KEY_BYTES - 1], tl_get_u64be(key.ptr + 2),
                  tl_get_u64be(key.ptr + 10)))
        fail_history(host->sim, SIM_DISAGREEMENT, "machine %u has an honest member on record",
                     host->index);
    return true;
}

static void check_guilt(struct host *host)
{
    static const uint8_t from = TL_STATE_GUILT;
    static const uint8_t to = TL_STATE_GUILT + 1;

    host->sim->result.named = 0; /* as the last machine has it */
    if (tl_overlay_scan(tl_chain_state(host->node->chain), tl_bytes(&from, 1), tl_bytes(&to, 1),
                        check_named, host) != TL_OK)
        fail_history(host->sim, SIM_CRASHED, "machine %u cannot read its state", host->index);
}

static void check_ledger(struct host *host)
{
    static struct tl_books books;
    struct sim *sim = host->sim;
    const char *why = "";

    for (size_t i = 0; i < sim->acks; i++) {
        /* Where nothing need go on, the end may come before a machine has all. */
        if (sim->ack[i].height <= host->base_height)
            continue; /* the blocks are with the others, the state is checked below */
        if ((!within_liveness(&sim->options) || !follows_in_the_end(host)) &&
            sim->ack[i].height > tl_chain_tip(host->node->chain)->height)
            continue;
        if (!ack_holds(host, &sim->ack[i]))
            fail_history(sim, SIM_DISAGREEMENT, "machine %u lacks an acknowledged envelope",
                         host->index);
    }
    check_once(host);
    check_guilt(host);
    workload_check(host);
    if (tl_books_check(&books, tl_chain_state(host->node->chain), &why) != TL_OK)
        fail_history(sim, SIM_DISAGREEMENT, "machine %u: the books: %.100s", host->index, why);
    sim->result.leaves = tl_chain_tip(host->node->chain)->log_size;
}

void check_end(struct sim *sim)
{
    check_certs(sim);
    for (uint32_t i = 0; i < sim->hosts; i++) {
        struct host *host = &sim->host[i];

        machine_is(host);
        /* What cannot be read cannot be checked. */
        if (host->disk.overwritten != 0 || host->base_height == UINT64_MAX)
            continue;
        if (host->node != NULL && host->node->chain != NULL && host_is_honest(host) &&
            within_safety(&sim->options) && sim->result.verdict == SIM_OK)
            check_ledger(host);
    }
}
