/* Checkers that never fail prove nothing: each known-wrong variant of the node
 * must be caught, within a stated number of seeds.
 *
 * Usage: test_flaws [SEEDS [all|first [NAME]]]   at most SEEDS (default 60) for
 * each; with "all" every seed is run and those that caught it are counted.  Otherwise the
 * search begins at the seed that caught the variant last time (begins_at) and goes round. */
#include "sim.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *const names[] = {
#define X(name, what, seen) #name,
    FLAWS(X)
#undef X
};
static const char *const whats[] = {
#define X(name, what, seen) what,
    FLAWS(X)
#undef X
};

static const char *const seens[] = {
#define X(name, what, seen) seen[0] == '\0' ? "-" : (seen),
    FLAWS(X)
#undef X
};
#define WHY_BYTES 256u

/* Only a shortcut: after a change to the simulator, copy the third column of the output here. */
static const uint8_t begins_at[FLAW_COUNT] = {
    [FLAW_QUORUM] = 2,         [FLAW_FINALIZE_NULLIFIED] = 3, [FLAW_JOURNAL_UNSYNCED] = 3,
    [FLAW_STORE_UNSYNCED] = 6, [FLAW_NO_FENCE] = 6,           [FLAW_STUCK_PROPOSING] = 19,
    [FLAW_EPOCH_IGNORED] = 3,  [FLAW_REPEAT_HEIGHT] = 25,     [FLAW_TIME_UNBOUNDED] = 3,
    [FLAW_NO_FETCH] = 17,      [FLAW_FENCE_NOT_PASSED] = 3,
};

static void traitor(struct options *o, uint32_t twins, uint32_t lies)
{
    o->members = 4;
    o->quorum = 3;
    o->twins = twins;
    o->liars = lies != 0;
    o->lies = lies;
}

static void prepare_epochs(struct options *o)
{
    if (flaw == FLAW_EPOCH_IGNORED || flaw == FLAW_REPEAT_HEIGHT) {
        o->epochs = 3;
        o->envelopes = 15;
        o->chaos_ms = 12000;
    }
    /* Blocks that only a later one can make final, the last of an epoch among them. */
    if (flaw == FLAW_REPEAT_HEIGHT) {
        o->vote_ms = 30 * o->delta_ms;
        o->epochs = 6;
        o->chaos_ms = 30000;
    }
    if (flaw == FLAW_SUSPENDED_COUNT) {
        o->members = 5;
        o->quorum = 4;
        o->epochs = 1;
        o->suspended = 2;
        o->envelopes = 15;
    }
}

/* The conditions under which the rule matters. */
static void prepare(struct options *o)
{
    if (flaw == FLAW_FINALIZE_OTHER || flaw == FLAW_QUORUM)
        traitor(o, 1, 0);
    else if (flaw == FLAW_SIGNATURE_UNCHECKED)
        traitor(o, 0, LIE_FORGE);
    else if (flaw == FLAW_LEADER_UNCHECKED)
        traitor(o, 0, LIE_USURP);
    else if (flaw == FLAW_TIME_UNBOUNDED)
        traitor(o, 0, LIE_FUTURE);
    else if (flaw == FLAW_EVIDENCE_REPEATED)
        traitor(o, 0, LIE_DOUBLE);
    else if (flaw == FLAW_EPOCH_IGNORED)
        traitor(o, 0, LIE_REDRESS);
    else
        traitor(o, 0, 0);
    if (flaw == FLAW_QUORUM) {
        o->members = 5;
        o->partitions = 1;
    }
    o->lost_journal = flaw == FLAW_NO_FENCE || flaw == FLAW_FENCE_NOT_PASSED;
    if (flaw == FLAW_FENCE_NOT_PASSED) {
        o->rests = 1;
        o->envelopes = 1;
        o->epochs = 0;
    }
    prepare_epochs(o);
    if (flaw == FLAW_TIMER_RESET) {
        o->delta_ms = 50;
        o->calm_ms = 40 * o->delta_ms;
    }
    if (o->loss_permille < 50)
        o->loss_permille = 50;
    o->crashes = 2;
}

/* `intact`: under the variant's conditions, with the rule as it should be. */
static void run_child(uint64_t seed, bool intact, int to)
{
    struct options options;
    struct result result;

    if (freopen("/dev/null", "w", stderr) == NULL)
        _exit(1);
    options_draw(&options, seed, DRAW_FIRST);
    prepare(&options);
    if (intact)
        flaw = FLAW_NONE;
    result = sim_run(&options, false);
    if (write(to, result.why, strlen(result.why)) < 0)
        _exit(1);
    _exit((int)result.verdict);
}

/* In a process of its own: a broken rule may well break a check. */
static bool caught_by(uint64_t seed, bool intact, char how[WHY_BYTES])
{
    int tube[2];
    pid_t child = pipe(tube) == 0 ? fork() : -1;
    ssize_t len;
    int status = 0;

    if (child == 0)
        run_child(seed, intact, tube[1]);
    if (child < 0)
        return false;
    (void)close(tube[1]);
    len = read(tube[0], how, WHY_BYTES - 1);
    how[len > 0 ? len : 0] = '\0';
    (void)close(tube[0]);
    if (waitpid(child, &status, 0) != child)
        return false;
    if (WIFSIGNALED(status))
        (void)snprintf(how, WHY_BYTES, "a check of the core");
    return !(WIFEXITED(status) && WEXITSTATUS(status) == 0);
}

static bool try_flaw(enum flaw which, uint64_t seeds, bool all)
{
    uint64_t first = 0;
    uint64_t count = 0;
    bool sound = true;
    char how[WHY_BYTES] = "";
    char first_how[WHY_BYTES] = "";
    uint64_t skipped = all || begins_at[which] == 0 ? 0 : begins_at[which] - 1u;
    uint64_t tried;

    flaw = which;
    for (tried = 0; tried < seeds && (all || count == 0); tried++) {
        uint64_t seed = 1 + (skipped + tried) % seeds;

        if (!caught_by(seed, false, how))
            continue;
        if (first == 0) {
            memcpy(first_how, how, sizeof how);
            sound = which == FLAW_NONE || !caught_by(seed, true, how);
        }
        first = first == 0 ? seed : first;
        count++;
    }
    (void)printf("| %s | %s | %llu | %llu of %llu | %s |\n", whats[which], seens[which],
                 (unsigned long long)first, (unsigned long long)count, (unsigned long long)tried,
                 first_how);
    (void)fflush(stdout);
    if (!sound)
        (void)printf("... and so is the node as it is, by seed %llu: %s\n",
                     (unsigned long long)first, how);
    return which == FLAW_NONE ? count == 0 : count > 0 && sound;
}

int main(int argc, char **argv)
{
    uint64_t seeds = argc > 1 ? strtoull(argv[1], NULL, 10) : 60;
    bool all = argc > 2 && strcmp(argv[2], "all") == 0;
    bool well = try_flaw(FLAW_NONE, all ? seeds : 2, all);

    for (uint32_t i = 1; i < FLAW_COUNT; i++)
        if (argc <= 3 || strcmp(argv[3], names[i]) == 0)
            well &= try_flaw((enum flaw)i, seeds, all);
    return well ? 0 : 1;
}
