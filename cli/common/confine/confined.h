/* confined.h -- runs a parser of outside files in a process that has no key (ADR 149).
 *
 * The program tally-parse, beside this one, is started once.  It forks a new process for each job,
 * which has one socket to the caller, limits on time and memory, and no right to open a file
 * outside /usr/lib, a connection or a program.  Where tally-parse is missing, as in unit tests and
 * fuzzers, the job runs in the caller's process.
 *
 * A job may have been taken over by its input, so a taker checks each record.  Any thread. */
#ifndef TL_CONFINE_CONFINED_H
#define TL_CONFINE_CONFINED_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_CONFINED_PROGRAM    "tally-parse"
#define TL_CONFINED_RECORD_MAX ((size_t)1 << 30)

/* A job answers with records, whose kinds, from 1, are its own.  The bytes last for the call. */
struct tl_confined_taker {
    enum tl_status (*take)(void *host, uint8_t kind, struct tl_bytes bytes);
    void *host;
};

struct tl_confined_input {
    const struct tl_bytes *part;
    size_t parts;
};

struct tl_confined_job {
    const char *name;    /* apps/parse/main.c lists all jobs */
    uint32_t seconds;    /* of the processor */
    uint32_t memory_mib; /* beside its input */
    /* It ends at the first record that is not taken, with that status. */
    enum tl_status (*run)(struct tl_confined_input input, const struct tl_confined_taker *to,
                          struct tl_why *why);
    void (*prepare)(void); /* optional: what all runs share, done once before the walls */
    bool streams;          /* it waits while the taker works, so it gets hours on the clock */
};

/* Gives the status of the job or of the taker.  TL_ERR_CORRUPT: the job died, as at one of its
 * limits.  TL_ERR_IO: no process could be started, which says nothing about the input. */
TL_MUST_USE enum tl_status tl_confined_run(const struct tl_confined_job *job,
                                           struct tl_confined_input input,
                                           const struct tl_confined_taker *taker,
                                           struct tl_why *why);

/* For tally-parse: serves the jobs, a list that ends with NULL, until its parent is gone. */
int tl_confined_serve(const struct tl_confined_job *const *jobs);

/* What a job could do that it should not, found by trying it. */
struct tl_confinement {
    bool has_program;
    bool opens_file;
    bool opens_socket;
};
extern const struct tl_confined_job tl_confinement_job;
TL_MUST_USE enum tl_status tl_confinement_try(const char *file, struct tl_confinement *out,
                                              struct tl_why *why);

/* Before the first job: where the operator keeps libraries, as in LD_LIBRARY_PATH; or NULL. */
void tl_confined_libraries_set(const char *folders);

#endif
