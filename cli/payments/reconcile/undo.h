/* undo.h -- the plan of an undo (tl/runs.h, ADR 44). */
#ifndef TL_RECONCILE_UNDO_H
#define TL_RECONCILE_UNDO_H

#include "import/runs.h"
#include "workspace/inside.h"

#include "tl/runs.h"

/* An entry of the run that is in effect. */
struct tl_undo_step {
    struct tl_id case_id;
    uint64_t leaf;
    uint16_t type;
    uint16_t currency;
    int32_t on;
    bool has_amount;
    int64_t amount_minor;
    uint8_t *entry; /* that reverses it, encoded; NULL: it stays */
    size_t entry_len;
    char *reason; /* why it stays, or NULL */
    bool waits;   /* for allow_later */
    bool idle;    /* a list's row without which the balance is the same */
};

struct tl_undo {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_undo_request request;
    struct tl_json *run;       /* a row of tl_runs_shape */
    struct tl_undo_step *step; /* newest first */
    size_t steps;
    size_t step_cap;
    bool planned;
    bool begun;
    bool applied;
};

/* tl_undo_case adds the steps of one case; `hash` has those of the run's entries on it. */
TL_MUST_USE enum tl_status tl_undo_case(struct tl_undo *undo, const struct tl_id *id,
                                        const struct tl_hash *hash, size_t count,
                                        struct tl_why *why);
struct tl_undo_step *tl_undo_step_add(struct tl_undo *undo, const struct tl_id *id, uint16_t type,
                                      const char *reason);

#endif
