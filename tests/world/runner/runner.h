/* runner.h -- plays worlds in processes of their own, shrinks their tapes, and sums them up. */
#ifndef WORLD_RUNNER_H
#define WORLD_RUNNER_H

#include "events.h"

#include <sys/types.h>

/* ---- play.c ---- */

#define NAME_BYTES 96

/* One world.  It is shared with the office's processes, which come and go. */
struct run {
    char name[NAME_BYTES]; /* of its trace's file */
    struct tape tape;
    bool generates; /* or else it plays the tape */
    bool is_twin;
    int next_moment;
    int next_event;
    bool idle[EVENTS_MAX];                /* that event of the tape came to nothing */
    uint64_t first_steps[PEOPLE_MAX + 1]; /* by the first route */
    struct generator generator;
    struct world world;
    struct verdict verdict;
    struct actors actors;

    pid_t office; /* 0: the run is over */
    bool broken;  /* a command that must work did not, or the office died by itself */
    int64_t processor_ms;
};

/* If it is set, each world traces into NAME.txt there. */
extern const char *trace_folder;

/* The run is the caller's, and under way. */
struct run *run_seed(const char *name, struct setup setup, const struct wanted *wanted);
struct run *run_tape(const char *name, const struct tape *tape);
/* Waits until one of these runs is over, and gives its index.  NULL entries are skipped. */
int run_await(struct run *const *runs, int count);
/* It also stops the run, and removes its files. */
void run_free(struct run *run);

/* ---- known.c ---- */

struct known_breach {
    bool finds[FINDINGS];
    bool needs[CONDITIONS]; /* what the person must have */
    int issue;
    char tape[64];
    int seen; /* in so many worlds */
    int first_seed;
};
#define KNOWN_MAX 128
extern struct known_breach known_breaches[KNOWN_MAX];
extern int known_count;

/* False, after a message. */
bool known_read(const char *path);
/* The first line that fits, or NULL. */
struct known_breach *known_as(const struct breach *breach);
/* The line that names the tape in this file, or NULL. */
const struct known_breach *known_shown_by(const char *file);
void breach_print(const struct breach *breach, const char *source);

/* ---- shrink.c ---- */

/* Leaves in `tape` the shortest that it finds in about so many tries, and that still has a breach
 * like this one.  Gives the number of tries.  The result does not depend on the machine. */
int shrink(struct tape *tape, struct breach breach, int tries);

/* ---- tables.c ---- */

void tables_add(const struct run *run);
/* The pairs that no world has had yet, and that can happen.  It lives until the next call. */
const struct wanted *tables_wanted(void);
/* Gives the number of cells with too few hits and no reason. */
int tables_print(void);

#endif
