/* sandbox.h -- a ledger in memory, which has the real contract and no node.
 *
 * Each entry is a block of its own.  Nothing is signed, stored or sent.  One thread. */
#ifndef TL_REHEARSAL_SANDBOX_H
#define TL_REHEARSAL_SANDBOX_H

#include "tl/contract.h"

struct tl_sandbox_member {
    const char *id;
    uint16_t roles;
};

struct tl_sandbox_plan {
    const struct tl_sandbox_member *member; /* with different ids; their number is their place */
    uint32_t members;
    uint32_t rules;
    int32_t first_on; /* the first open day, after 1970 */
    /* Gets each encoded decision, borrowed for the call. */
    void (*decided)(void *host, struct tl_bytes decision);
    void *host;
};

struct tl_sandbox;
struct tl_sandbox *tl_sandbox_new(const struct tl_sandbox_plan *plan);
/* Takes NULL too. */
void tl_sandbox_free(struct tl_sandbox *box);
const struct tl_genesis *tl_sandbox_genesis(const struct tl_sandbox *box);

/* Records an encoded entry.  A denial is a decision, and no failure.  TL_ERR_DENIED: a member with
 * those roles may not write such entries. */
TL_MUST_USE enum tl_status tl_sandbox_write(struct tl_sandbox *box, uint32_t member,
                                            struct tl_bytes entry);
/* Closes the open day, which runs its timers. */
TL_MUST_USE enum tl_status tl_sandbox_close_day(struct tl_sandbox *box);
/* The case borrows from the sandbox until the next entry or day. */
TL_MUST_USE enum tl_status tl_sandbox_case(struct tl_sandbox *box, const struct tl_id *id,
                                           struct tl_case *c);
TL_MUST_USE enum tl_status tl_sandbox_permit(struct tl_sandbox *box,
                                             const struct tl_permit_plan *plan,
                                             struct tl_judgment *judgment);

#endif
