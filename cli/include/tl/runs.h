/* tl/runs.h -- lists a member's imports and reconciled lists, and undoes one
 * (docs/guides/invoices.md).
 *
 * Nothing leaves the ledger: an undo records entries that reverse those of the run.  Threads and
 * errors: tl/workspace.h.  A plan borrows its workspace until it is freed. */
#ifndef TL_RUNS_H
#define TL_RUNS_H

#include "tl/result.h"
#include "tl/workspace.h"

/* Oldest first. */
extern const struct tl_shape tl_runs_shape;
TL_MUST_USE enum tl_status tl_runs(struct tl_workspace *ws, struct tl_sink *sink,
                                   struct tl_why *why);

/* tl_runs_page gives the caller {runs, more}: such rows, newest first and without `entries`. */
TL_MUST_USE enum tl_status tl_runs_page(struct tl_workspace *ws, uint64_t offset, uint32_t limit,
                                        struct tl_json **out, struct tl_why *why);

struct tl_undo_request {
    int64_t run;
    /* Also withdraw cases that have later entries, whose effect ends with them. */
    bool allow_later;
};

struct tl_undo;

/* tl_undo_plan reads what the run's entries did.  It records nothing.  Free *plan also after a
 * failure.  TL_ERR_NOT_FOUND: there is no such run. */
TL_MUST_USE enum tl_status tl_undo_plan(struct tl_workspace *ws,
                                        const struct tl_undo_request *request,
                                        struct tl_undo **plan, struct tl_why *why);
/* How many entries apply would reverse. */
uint64_t tl_undo_count(const struct tl_undo *plan);
/* Call it at most once.  After a failure, a new plan has what is left.  The verdict TL_ERR_PARTIAL:
 * some entry stays in effect, and tl_undo_show says why. */
TL_MUST_USE enum tl_status tl_undo_apply(struct tl_undo *plan, struct tl_why *why);
/* tl_undo_show describes a plan, or after tl_undo_apply what became of it. */
extern const struct tl_shape tl_undo_shape;
TL_MUST_USE enum tl_status tl_undo_show(const struct tl_undo *plan, struct tl_sink *sink,
                                        struct tl_why *why);
/* Accepts NULL. */
void tl_undo_free(struct tl_undo *plan);

#endif
