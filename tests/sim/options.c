/* What a seed means. */
#include "sim.h"

#include <stdio.h>
#include <stdlib.h>

static uint32_t pick(struct sim *sim, uint32_t below)
{
    return (uint32_t)chance(sim, below);
}

static void draw_members(struct sim *sim, struct options *o)
{
    static const uint8_t shapes[][2] = {{4, 3}, {4, 3}, {4, 3}, {3, 2}, {5, 4}, {3, 3}, {7, 5}};
    uint32_t shape = pick(sim, sizeof shapes / sizeof shapes[0]);

    o->members = shapes[shape][0];
    o->quorum = shapes[shape][1];
}

/* Mostly as many traitors as the consortium bears, now and then one more. */
static void draw_traitors(struct sim *sim, struct options *o)
{
    uint32_t bound = 2 * o->quorum - o->members - 1;
    uint32_t count = pick(sim, 3) == 0 ? 0 : pick(sim, bound + 1);

    if (pick(sim, 10) == 0)
        count = bound + 1;
    for (uint32_t i = 0; i < count && i < o->members; i++) {
        if (pick(sim, 2) == 0)
            o->twins |= 1u << i;
        else
            o->liars |= 1u << i;
    }
    if (o->liars != 0)
        o->lies = 1 + pick(sim, (1u << LIES) - 1);
}

static void draw_network(struct sim *sim, struct options *o)
{
    static const uint16_t loss[] = {0, 0, 10, 50, 150, 300};

    o->loss_permille = loss[pick(sim, 6)];
    o->twice_permille = pick(sim, 2) * pick(sim, 100);
    o->replay_permille = pick(sim, 3) == 0 ? pick(sim, 20) : 0;
    o->delay_ms = 1 + pick(sim, 40);
    o->late_permille = pick(sim, 2) * pick(sim, 150);
    o->late_ms = 100 + pick(sim, 3000);
    o->partitions = pick(sim, 3);
}

static void draw_machines(struct sim *sim, struct options *o)
{
    o->crashes = pick(sim, 3);
    o->sync_ms = 1 + pick(sim, 20);
    o->disk_permille = pick(sim, 3) == 0 ? pick(sim, 20) : 0;
    o->full_disk = pick(sim, 6) == 0;
    o->torn_permille = pick(sim, 2) * (800 + pick(sim, 200));
    o->lost_journal = 0;
    o->drift_permille = pick(sim, 2) * pick(sim, 50);
    o->jumps = pick(sim, 3) == 0;
    o->slow_ms = pick(sim, 4) == 0 ? 10 + pick(sim, 200) : 0;
}

/* Up to a tenth of reads and writes, halves with a twin in each, snapshots. */
static void draw_harder(struct sim *sim, struct options *o)
{
    if (o->disk_permille != 0 && pick(sim, 2) == 0)
        o->disk_permille = 1 + pick(sim, 100);
    if (o->twins != 0 && pick(sim, 4) == 0)
        o->partitions = 3;
    o->snapshot_after = pick(sim, 2) == 0 ? 0 : 1 + pick(sim, 12);
    if (o->liars != 0 && pick(sim, 4) == 0)
        o->lies |= LIE_FUTURE;
}

/* One disk whose writes go astray: its machine will need the others. */
static void draw_misdirected(struct sim *sim, struct options *o)
{
    uint32_t kind = 1 + pick(sim, 2);
    uint32_t how_many = 1 + pick(sim, 100);

    if (pick(sim, 4) != 0 || o->quorum == o->members || !within_safety(o))
        return;
    o->misdirected = kind;
    o->misdirected_permille = how_many;
}

/* Members come, go and are suspended, unless that would leave too few. */
static void draw_membership(struct sim *sim, struct options *o)
{
    bool lived = within_liveness(o);
    struct options before;

    if (!within_safety(o))
        return;
    if (o->epochs == 0 && pick(sim, 2) == 0)
        o->epochs = 1 + pick(sim, 3);
    if (o->epochs == 0)
        return;
    before = *o;
    o->newcomers = pick(sim, 3) == 0;
    o->suspended = pick(sim, 3) == 0 ? 1u << pick(sim, o->members) : 0;
    if (o->epochs >= 2 && pick(sim, 3) == 0)
        o->removed = 1u << pick(sim, o->members);
    if (o->members < 4 || !within_safety(o) || (lived && !within_liveness(o)))
        *o = before;
}

/* Two or three voters who all must vote, some of them grown from one.  A machine that is lost
 * counts as one traitor, so only three can have a liar beside it. */
static void draw_small(struct sim *sim, struct options *o)
{
    o->members = o->quorum = 2 + pick(sim, 2);
    o->twins = o->suspended = o->removed = o->misdirected = o->misdirected_permille = 0;
    o->liars = o->members == 3 && o->lies != 0 && pick(sim, 2) == 0 ? 1u << pick(sim, 3) : 0;
    o->lies = o->liars == 0 ? 0 : o->lies;
    o->partitions %= 3;
    o->newcomers = o->liars == 0 && pick(sim, 3) == 0 ? 1 + pick(sim, o->members - 1) : 0;
    o->epochs += o->newcomers != 0 && o->epochs == 0;
    o->crashes = 1 + pick(sim, 2);
    o->lost_journal = 1;
}

static void draw_losses(struct sim *sim, struct options *o)
{
    if (pick(sim, 4) == 0)
        draw_small(sim, o);
    if (o->lost_journal != 0 && o->misdirected == 0 && pick(sim, 3) != 0)
        o->lost_journal = 2;
    /* A liar's block from the future would pass clocks that are all wrong. */
    o->leap = (o->lies & LIE_FUTURE) == 0 && pick(sim, 8) == 0;
}

/* The first blocks must stay somewhere, and with somebody whom the machine can ask from the start.
 * What its votes rest on may be lost only if the others can do without it. */
static void draw_rot(struct sim *sim, struct options *o)
{
    if (o->misdirected != 0 || o->members - o->newcomers < 2 || !within_liveness(o) ||
        pick(sim, o->lost_journal != 0 ? 4 : 2) != 0)
        return;
    o->snapshot_after = 0;
    o->lost_journal = 1;
    o->rot = o->quorum < o->members && o->epochs == 0 && within_liveness(o) ? ROT_ALL : 1;
    o->lost_journal = 0;
}

/* The clients are done early, so the member that rejoins must have its views ended by itself. */
static void draw_rest(struct sim *sim, struct options *o)
{
    if (o->lost_journal == 0 || o->epochs != 0 || pick(sim, 2) == 0)
        return;
    o->rests = 1;
    o->envelopes = 1;
}

void options_draw(struct options *options, uint64_t seed, uint32_t version)
{
    struct sim *sim = grab(1, sizeof *sim);

    *options = (struct options){.seed = seed, .version = version};
    sim->random = seed;
    draw_members(sim, options);
    draw_traitors(sim, options);
    draw_network(sim, options);
    draw_machines(sim, options);
    options->delta_ms = 50 + 50 * pick(sim, 4);
    options->envelopes = 4 + pick(sim, 12);
    options->chaos_ms = 2000 + pick(sim, 10000);
    /* What came later is drawn later, so that old seeds mean what they meant. */
    options->patience_s = 400; /* view timers may have grown to a minute */
    options->calm_ms = options->delta_ms / 2;
    if (pick(sim, 5) == 0)
        options->calm_ms = options->delta_ms * (1 + pick(sim, 6));
    if (options->liars != 0 && pick(sim, 3) == 0)
        options->lies |= pick(sim, 2) == 0 ? LIE_FORGE : LIE_USURP;
    if (pick(sim, 3) == 0 && within_safety(options))
        options->epochs = 1 + pick(sim, 3);
    /* With more traitors than the bound the fence promises nothing. */
    options->lost_journal = options->crashes != 0 && options->quorum < options->members &&
                            within_safety(options) && pick(sim, 4) == 0;
    if (version > DRAW_FIRST) {
        draw_harder(sim, options);
        draw_misdirected(sim, options);
        draw_membership(sim, options);
    }
    if (version >= DRAW_SMALL)
        draw_losses(sim, options);
    if (version >= DRAW_RULES && options->epochs != 0 && pick(sim, 2) == 0)
        options->adopts_in = 1 + pick(sim, options->epochs);
    if (version >= DRAW_ROT)
        draw_rot(sim, options);
    if (version >= DRAW_MOVES)
        options->moves = options->crashes != 0 && pick(sim, 2) == 0;
    if (version >= DRAW_RESTS)
        draw_rest(sim, options);
    free(sim);
}

void options_print(const struct options *options)
{
    (void)printf("  seed %llu@%u\n", (unsigned long long)options->seed, options->version);
#define X(name, what) (void)printf("  %-20s %6u  %s\n", #name, options->name, what);
    SIM_OPTIONS(X)
#undef X
}

/* The quorum of a smaller set is the least that its traitors cannot outwit. */
struct shape shape_of(const struct options *o, uint64_t epoch)
{
    struct shape s = {.count = epoch == 0 ? o->members - o->newcomers : o->members,
                      .suspended = epoch % 2 == 1 ? o->suspended : 0,
                      .removed = epoch >= 2 ? o->removed : 0};
    uint32_t voting;

    s.suspended &= ~s.removed;
    s.voters = ((1u << s.count) - 1u) & ~(s.suspended | s.removed);
    voting = (uint32_t)__builtin_popcount(s.voters);
    s.quorum = o->quorum;
    if (voting != o->members)
        s.quorum =
            ((uint32_t)__builtin_popcount(s.voters & (o->twins | o->liars)) + voting) / 2 + 1;
    return s;
}

uint32_t rules_of(const struct options *o, uint64_t epoch)
{
    return epoch < o->adopts_in ? RULES_UNGUARDED : TL_RULES_NEWEST;
}

bool within_safety(const struct options *o)
{
    bool safe = true;

    for (uint64_t e = 0; e <= o->epochs; e++) {
        struct shape s = shape_of(o, e);
        uint32_t voting = (uint32_t)__builtin_popcount(s.voters);
        uint32_t lying = (uint32_t)__builtin_popcount(s.voters & (o->twins | o->liars));

        safe &= s.quorum <= voting && lying + voting < 2 * s.quorum;
    }
    return flaw == FLAW_QUORUM || safe;
}

/* Machines that lost their memory do not count until the others have answered. */
bool within_liveness(const struct options *o)
{
    uint32_t lost = (o->lost_journal != 0 ? 1u : 0u) + (o->misdirected != 0 ? 1u : 0u);
    bool live = within_safety(o);

    for (uint64_t e = 0; e <= o->epochs; e++) {
        struct shape s = shape_of(o, e);
        uint32_t voting = (uint32_t)__builtin_popcount(s.voters);
        uint32_t lying = (uint32_t)__builtin_popcount(s.voters & (o->twins | o->liars));
        /* Where every voter is needed, the one that lost its memory asks all the others. */
        const uint32_t out = o->version >= DRAW_SMALL && s.quorum == voting && lost == 1 ? 0 : lost;

        live &= lying + out + s.quorum <= voting;
    }
    return live;
}
