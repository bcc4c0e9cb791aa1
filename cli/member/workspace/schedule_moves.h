/* schedule_moves.h -- moves open debts to the schedule that their customer follows (ADR 105).
 *
 * It compares the ledger with records/schedules.h, so it can be interrupted and repeated.  A member
 * that never assigned a schedule pays one lookup; otherwise it reads each open debt.  Call it
 * outside a transaction, except for the plan.  One thread. */
#ifndef TL_WORKSPACE_SCHEDULE_MOVES_H
#define TL_WORKSPACE_SCHEDULE_MOVES_H

#include "inside.h"

#include "client/catalog.h"

struct tl_schedule_move {
    struct tl_id case_id;
    uint64_t last_leaf;
    const struct tl_catalog_version *to; /* borrowed from the catalog */
};
struct tl_schedule_moves {
    struct tl_schedule_move *at; /* tl_mem_free */
    size_t count;
    size_t cap;
    /* Debts that stay as they are: an agency has them or an offer of them; their policy has no
     * schedule of that name; the contract denied the move. */
    size_t placed;
    size_t lacking;
    size_t denied;
};

/* Adds what must move.  Failures stay in the two databases. */
void tl_schedule_moves_plan(struct tl_schedule_moves *moves, struct tl_records *records,
                            struct tl_casebook *book, const struct tl_catalog *catalog,
                            const char *member);
/* Makes the moves, and warns of denials.  `done` is optional, and gets the counts alone.  It does
 * nothing for a key that may not read and submit, or cannot open the member's records. */
TL_MUST_USE enum tl_status tl_schedules_follow(struct tl_workspace *ws,
                                               struct tl_schedule_moves *done, struct tl_why *why);
/* After work that stands in any case, a failure is only a warning.  No day closes and no message
 * goes out before tl_schedules_follow has succeeded. */
void tl_schedules_catch_up(struct tl_workspace *ws);

#endif
