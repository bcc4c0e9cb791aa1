/* The rules of agreement under any sequence of events: a host that keeps its
 * word to the core, and peers that say whatever the input says, a lying quorum
 * included.  Bytes are events; whatever they are, no check of the core may
 * trip, and this node
 *   - makes one chain final, each block upon the one before,
 *   - never asks for a signature that the guard must refuse,
 *   - never votes for a block that it did not find valid,
 * and the same bytes give the same effects. */
#include "fuzz.h"

#include "tl/bft.h"
#include "tl/check.h"
#include "tl/hash.h"
#include "tl/signguard.h"

#include <string.h>

#define BLOCKS   64u
#define VIEWS    64u
#define WAITING  64u
#define MEMBERS  7u
#define UNIX_MS  1700000000000u
#define STEP_MAX 400u

struct known_block {
    struct tl_bft_block meta;
    bool valid; /* what replaying it finds, always the same */
};

/* What the host owes the core an answer to. */
struct owed {
    enum tl_bft_effect_kind kind;
    struct tl_vote vote;
    struct tl_hash hash;
    uint64_t view;
    uint32_t parent;
    uint64_t height;
    uint64_t at_ms;
};

struct host {
    struct tl_bft *core;
    struct tl_bft_config config;
    struct tl_bft_effects effects;
    struct known_block block[BLOCKS]; /* [0]: the epoch's genesis */
    uint32_t blocks;
    struct owed owed[WAITING];
    uint32_t owes;
    struct tl_sign_record journal[VIEWS];
    uint32_t final; /* the block this node made final last */
    uint64_t now_ms;
    uint64_t said; /* of every effect so far (FNV-1a) */
};

struct input {
    const uint8_t *at;
    const uint8_t *end;
};

static alignas(64) uint8_t core_memory[1u << 20];
static struct host the_host;

static uint8_t next(struct input *in)
{
    return in->at < in->end ? *in->at++ : 0;
}

static uint32_t find(const struct host *h, const struct tl_hash *hash)
{
    for (uint32_t i = 0; i < h->blocks; i++)
        if (tl_hash_eq(&h->block[i].meta.hash, hash))
            return i;
    return BLOCKS;
}

/* ---- what the core says ------------------------------------------------- */

static void note(struct host *h, const struct tl_bft_effect *e)
{
    const uint64_t words[] = {(uint64_t)e->kind, e->to,        e->view,     e->parent_view,
                              e->height,         e->at_ms,     e->n[0],     (uint64_t)e->alarm,
                              e->vote.view,      e->vote.kind, e->hash.b[0]};

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        h->said = (h->said ^ words[i]) * 0x100000001b3u;
}

static void owe(struct host *h, const struct tl_bft_effect *e)
{
    struct owed *owed = &h->owed[h->owes % WAITING];

    *owed = (struct owed){.kind = e->kind,
                          .vote = e->vote,
                          .hash = e->hash,
                          .view = e->view,
                          .height = e->height,
                          .at_ms = e->at_ms};
    if (e->kind == TL_BFT_BUILD)
        owed->parent = e->parent_view == 0 ? 0 : find(h, &e->hash);
    if (h->owes < WAITING)
        h->owes++; /* a host so slow forgets; it is asked again */
}

static void on_sign(struct host *h, const struct tl_bft_effect *e)
{
    const struct tl_sign_floor floor = {0, 0};
    struct tl_sign_record *record;
    struct tl_sign_record after;
    uint32_t block = find(h, &e->vote.hash);

    TL_CHECK(e->vote.view < VIEWS && e->vote.member == h->config.self);
    record = &h->journal[e->vote.view];
    TL_CHECK(tl_sign_guard(record, &floor, &e->vote, &after) == TL_OK);
    if (e->vote.kind != TL_VOTE_NULLIFY)
        TL_CHECK(block < h->blocks && h->block[block].valid);
    *record = after;
    owe(h, e);
}

static void on_final(struct host *h, const struct tl_bft_effect *e)
{
    uint32_t block = find(h, &e->hash);
    const struct tl_bft_block *meta = &h->block[block].meta;

    TL_CHECK(block < h->blocks && h->block[block].valid && e->cert != NULL);
    TL_CHECK(tl_hash_eq(&meta->parent_hash, &h->block[h->final].meta.hash));
    TL_CHECK(meta->view == e->view && meta->height == e->height);
    TL_CHECK(tl_bft_parent_cert(h->core, meta->view) != NULL);
    h->final = block;
}

static void carry_out(struct host *h)
{
    TL_CHECK(h->effects.count <= TL_BFT_EFFECTS_MAX);
    for (uint32_t i = 0; i < h->effects.count; i++) {
        const struct tl_bft_effect *e = &h->effects.at[i];

        note(h, e);
        if (e->kind == TL_BFT_SIGN_VOTE)
            on_sign(h, e);
        else if (e->kind == TL_BFT_FINALIZE)
            on_final(h, e);
        else if (e->kind == TL_BFT_BUILD || e->kind == TL_BFT_CHECK)
            owe(h, e);
    }
}

static void tell(struct host *h, struct tl_bft_event event)
{
    event.unix_ms = UNIX_MS + h->now_ms;
    TL_CHECK(tl_bft_step(h->core, &event, h->now_ms, &h->effects) != TL_ERR_USAGE);
    carry_out(h);
    for (uint32_t i = 0; h->effects.more; i++) {
        TL_CHECK(i < STEP_MAX);
        event.kind = TL_BFT_CONTINUE;
        TL_CHECK(tl_bft_step(h->core, &event, h->now_ms, &h->effects) == TL_OK);
        carry_out(h);
    }
}

/* ---- what peers say ------------------------------------------------------ */

static uint64_t some_view(const struct host *h, struct input *in)
{
    struct tl_bft_status status;
    uint8_t byte = next(in);

    tl_bft_status(h->core, &status);
    if (byte < 128)
        return (status.view + byte % 4) % VIEWS;
    return byte % VIEWS;
}

/* A new block on a known one; the input says where it lies.  None: there are
 * enough. */
static uint32_t make_block(struct host *h, uint64_t view, uint32_t parent, uint8_t lies)
{
    const struct tl_bft_block *on = &h->block[parent].meta;
    struct known_block *block = &h->block[h->blocks];

    if (h->blocks == BLOCKS)
        return BLOCKS;
    *block = (struct known_block){.meta = {.parent_hash = on->hash,
                                           .epoch = h->config.epoch,
                                           .view = view,
                                           .parent_view = on->view,
                                           .height = on->height + 1,
                                           .time_ms = on->time_ms + 1,
                                           .kind = TL_BLOCK_NORMAL}};
    block->meta.hash.b[0] = (uint8_t)h->blocks;
    block->meta.hash.b[1] = 0xb0;
    block->meta.leader = (uint8_t)tl_bft_leader(h->core, view);
    block->valid = h->block[parent].valid && (lies & 1u) == 0;
    block->meta.ends = (lies & 2u) != 0;
    if (on->ends != ((lies & 4u) != 0)) {
        block->meta.kind = TL_BLOCK_REPROPOSE;
        block->meta.height = on->height;
        block->meta.ends = true;
    }
    if ((lies & 8u) != 0)
        block->meta.height++;
    if ((lies & 16u) != 0)
        block->meta.time_ms--;
    if ((lies & 32u) != 0)
        block->meta.parent_view++;
    if ((lies & 64u) != 0)
        block->meta.leader ^= 1u;
    block->valid = block->valid && (lies & 0x78u) == 0;
    return h->blocks++;
}

static struct tl_hash some_hash(struct host *h, struct input *in, uint64_t *view)
{
    uint32_t block = next(in) % h->blocks;

    if (block != 0 && next(in) < 224)
        *view = h->block[block].meta.view;
    return h->block[block].meta.hash;
}

static void justify(struct host *h, enum tl_vote_kind kind, uint64_t view,
                    const struct tl_hash *hash)
{
    uint8_t sigs[MEMBERS * TL_SIG_BYTES] = {0};
    struct tl_cert cert = {.kind = (uint8_t)kind, .epoch = h->config.epoch, .view = view};

    for (uint32_t i = 0; tl_popcount32(cert.signers) < h->config.quorum; i++)
        if (i != h->config.self)
            cert.signers |= 1u << i;
    cert.sigs = tl_bytes(sigs, (size_t)tl_popcount32(cert.signers) * TL_SIG_BYTES);
    if (hash != NULL)
        cert.hash = *hash;
    if (tl_bft_wants_cert(h->core, &cert))
        tell(h, (struct tl_bft_event){.kind = TL_BFT_CERT, .from = 1, .cert = &cert});
}

/* The certificates of a justification come before their block, highest first. */
static void hear_block(struct host *h, struct input *in)
{
    uint64_t view = some_view(h, in);
    uint8_t choice = next(in);
    uint32_t block = choice < 160 ? make_block(h, view, choice % h->blocks, next(in) & next(in))
                                  : choice % h->blocks;
    const struct tl_bft_block *meta = &h->block[block % BLOCKS].meta;

    if (block == BLOCKS || block == 0 || meta->parent_view >= meta->view)
        return;
    for (uint64_t skipped = meta->view - 1; skipped > meta->parent_view; skipped--)
        justify(h, TL_VOTE_NULLIFY, skipped, NULL);
    if (meta->parent_view != 0)
        justify(h, TL_VOTE_NOTARIZE, meta->parent_view, &meta->parent_hash);
    tell(h, (struct tl_bft_event){.kind = TL_BFT_PROPOSAL,
                                  .from = next(in) % h->config.members,
                                  .block = &h->block[block].meta});
}

static void hear_vote(struct host *h, struct input *in)
{
    struct tl_vote vote = {.kind = (uint8_t)(1 + next(in) % 3), .epoch = h->config.epoch};

    vote.member = (uint8_t)(next(in) % h->config.members);
    vote.view = some_view(h, in);
    if (vote.kind != TL_VOTE_NULLIFY)
        vote.hash = some_hash(h, in, &vote.view);
    memset(vote.sig.b, vote.member + 1, sizeof vote.sig.b);
    if (tl_bft_wants_vote(h->core, &vote))
        tell(h, (struct tl_bft_event){.kind = TL_BFT_VOTE, .from = vote.member, .vote = &vote});
}

static struct tl_cert some_cert(struct host *h, struct input *in, uint8_t *sigs)
{
    struct tl_cert cert = {.kind = (uint8_t)(1 + next(in) % 3), .epoch = h->config.epoch};
    uint32_t signers = next(in) & ((1u << h->config.members) - 1u);

    for (uint32_t i = 0; tl_popcount32(signers) < h->config.quorum; i++)
        signers |= 1u << i;
    cert.signers = signers;
    cert.view = some_view(h, in);
    if (cert.kind != TL_VOTE_NULLIFY)
        cert.hash = some_hash(h, in, &cert.view);
    memset(sigs, 0x5a, (size_t)MEMBERS * TL_SIG_BYTES);
    cert.sigs = tl_bytes(sigs, (size_t)tl_popcount32(signers) * TL_SIG_BYTES);
    return cert;
}

/* Of a block that there is, a certificate of a kind for blocks. */
static bool makes_sense(const struct host *h, const struct tl_cert *cert)
{
    uint32_t block = find(h, &cert->hash);

    return cert->view != 0 &&
           (cert->kind == TL_VOTE_NULLIFY ||
            (block != 0 && block < h->blocks && h->block[block].meta.view == cert->view));
}

static void hear_cert(struct host *h, struct input *in)
{
    uint8_t sigs[MEMBERS * TL_SIG_BYTES];
    struct tl_cert cert = some_cert(h, in, sigs);

    if (tl_bft_wants_cert(h->core, &cert))
        tell(h, (struct tl_bft_event){
                    .kind = TL_BFT_CERT, .from = next(in) % h->config.members, .cert = &cert});
}

/* Blocks got by height: the host has replayed each upon the tip. */
static void catch_up(struct host *h, struct input *in)
{
    uint8_t sigs[MEMBERS * TL_SIG_BYTES];
    struct tl_cert cert = some_cert(h, in, sigs);
    uint32_t block = find(h, &cert.hash);
    const struct tl_bft_block *meta = &h->block[block % BLOCKS].meta;
    struct tl_bft_status before;
    struct tl_bft_status after;

    if (!makes_sense(h, &cert) || cert.kind == TL_VOTE_NULLIFY || !h->block[block].valid ||
        !tl_hash_eq(&meta->parent_hash, &h->block[h->final].meta.hash))
        return;
    tl_bft_status(h->core, &before);
    if (before.forked)
        return;
    tell(h, (struct tl_bft_event){
                .kind = TL_BFT_TIP, .from = TL_BFT_OURSELVES, .block = meta, .cert = &cert});
    tl_bft_status(h->core, &after);
    if (after.final_view > before.final_view && before.final_view < meta->view &&
        tl_hash_eq(&h->block[h->final].meta.hash, &meta->parent_hash))
        h->final = block;
}

/* ---- what the host answers ------------------------------------------------ */

static void built(struct host *h, const struct owed *owed, struct input *in)
{
    uint8_t choice = next(in);
    uint32_t block = owed->parent >= h->blocks || (choice & 1u) != 0
                         ? BLOCKS
                         : make_block(h, owed->view, owed->parent,
                                      h->block[owed->parent].meta.ends ? 0 : choice & 2u);

    if (block == BLOCKS || !h->block[block].valid)
        tell(h, (struct tl_bft_event){
                    .kind = TL_BFT_NOT_BUILT, .from = TL_BFT_OURSELVES, .view = owed->view});
    else
        tell(h, (struct tl_bft_event){.kind = TL_BFT_BUILT,
                                      .from = TL_BFT_OURSELVES,
                                      .block = &h->block[block].meta});
}

static void checked(struct host *h, const struct owed *owed)
{
    uint32_t block = find(h, &owed->hash);

    TL_CHECK(block < h->blocks);
    tell(h,
         (struct tl_bft_event){.kind = TL_BFT_CHECKED,
                               .from = TL_BFT_OURSELVES,
                               .hash = owed->hash,
                               .view = owed->view,
                               .verdict = h->block[block].valid ? TL_BFT_VALID : TL_BFT_INVALID});
}

static void answer(struct host *h, struct input *in)
{
    uint32_t place;
    struct owed owed;

    if (h->owes == 0)
        return;
    place = next(in) % h->owes;
    owed = h->owed[place];
    h->owed[place] = h->owed[--h->owes];
    if (owed.kind == TL_BFT_BUILD)
        built(h, &owed, in);
    else if (owed.kind == TL_BFT_CHECK)
        checked(h, &owed);
    else
        tell(h, (struct tl_bft_event){
                    .kind = TL_BFT_SIGNED, .from = TL_BFT_OURSELVES, .vote = &owed.vote});
}

static void ask(struct host *h, struct input *in, enum tl_bft_event_kind kind)
{
    tell(h, (struct tl_bft_event){
                .kind = kind, .from = next(in) % h->config.members, .view = some_view(h, in)});
}

static void one(struct host *h, struct input *in)
{
    uint8_t what = next(in);

    h->now_ms += what / 16u;
    switch (what % 16) {
    case 0:
    case 1:
    case 2:
    case 3:
        answer(h, in);
        return;
    case 4:
    case 5:
    case 6:
        hear_vote(h, in);
        return;
    case 7:
    case 8:
        hear_block(h, in);
        return;
    case 9:
    case 10:
        hear_cert(h, in);
        return;
    case 11:
        h->now_ms += (uint64_t)next(in) * 16u;
        tell(h, (struct tl_bft_event){.kind = TL_BFT_TICK, .from = TL_BFT_OURSELVES});
        return;
    case 12:
        tell(h, (struct tl_bft_event){
                    .kind = TL_BFT_PENDING, .from = TL_BFT_OURSELVES, .pending = what < 192});
        return;
    case 13:
        catch_up(h, in);
        return;
    case 14:
        ask(h, in, next(in) % 2 == 0 ? TL_BFT_ASKED_TIP : TL_BFT_ASKED_CERT);
        return;
    default:
        ask(h, in, TL_BFT_MET);
        return;
    }
}

static void begin(struct host *h, struct input *in)
{
    static const uint8_t quorums[][2] = {{3, 2}, {4, 3}, {5, 4}, {7, 5}};
    uint8_t size = next(in) % 4;
    uint8_t self = next(in);

    memset(h, 0, sizeof *h);
    h->config = (struct tl_bft_config){.members = quorums[size][0],
                                       .quorum = quorums[size][1],
                                       .window = TL_BFT_WINDOW_MIN,
                                       .genesis_time_ms = UNIX_MS - 1000,
                                       .delta_ms = 50,
                                       .heartbeat_ms = (self & 64u) != 0 ? 1000 : 0,
                                       .drift_ms = 1000};
    h->config.self = self >= 240 ? TL_BFT_NOBODY : self % h->config.members;
    h->config.epoch_genesis.b[1] = 0xb0;
    h->block[0] = (struct known_block){
        .meta = {.hash = h->config.epoch_genesis, .time_ms = h->config.genesis_time_ms},
        .valid = true};
    h->blocks = 1;
    for (uint32_t i = 0; i < VIEWS; i++)
        h->journal[i].view = i;
    h->said = 0xcbf29ce484222325u;
    TL_CHECK(tl_bft_bytes(h->config.members, h->config.window) <= sizeof core_memory);
    h->core = tl_bft_init(core_memory, &h->config);
    TL_CHECK(h->core != NULL);
    tell(h, (struct tl_bft_event){.kind = TL_BFT_START, .from = TL_BFT_OURSELVES});
}

/* Views stay within the journal: then the input has said enough. */
static bool has_room(const struct host *h)
{
    struct tl_bft_status status;

    tl_bft_status(h->core, &status);
    return status.view + 8 < VIEWS;
}

static uint64_t run(struct host *h, const uint8_t *data, size_t size)
{
    struct input in = {data, data + size};

    begin(h, &in);
    while (in.at < in.end && has_room(h))
        one(h, &in);
    return h->said;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    uint64_t first;

    if (size > 4096)
        return 0;
    first = run(&the_host, data, size);
    TL_CHECK(run(&the_host, data, size) == first);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    size_t len = cap < 1024 ? cap : 64 + (size_t)gen_below(gen, 960);

    gen_bytes(gen, out, len);
    return len;
}
