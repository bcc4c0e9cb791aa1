/* doors.h -- listening wherever a name leads, also after it has changed.
 *
 * A door is a listener at one IP address.  The name is resolved again every few seconds, beside
 * the caller's thread.  A door opens for each of its addresses that this machine has, and the other
 * addresses are passed over.  An old door closes only when a new one is open, so a name that fails
 * to resolve, or leads elsewhere for a while, costs nothing.
 *
 * Threads: one at a time. */
#ifndef TL_NODE_DOORS_H
#define TL_NODE_DOORS_H

#include "resolve.h"
#include "tl/limits.h"
#include "tl/why.h"

#define DOORS_MAX (2u * RESOLVE_MAX)

struct doors_plan {
    const char *setting; /* of tallyd.conf, which an error message names as the remedy */
    /* `door` is below DOORS_MAX.  TL_ERR_NOT_FOUND: this machine has no such address. */
    enum tl_status (*open)(void *host, uint32_t door, const char *at, struct tl_why *why);
    void (*close)(void *host, uint32_t door);
    void *host;
};

/* Zeroed: there are none. */
struct doors {
    struct doors_plan plan;
    char address[TL_ADDRESS_MAX + 1];
    char at[DOORS_MAX][RESOLVE_TEXT]; /* empty: closed */
    bool follows;                     /* the address has a name, which is resolved again */
    bool any;                         /* the open door is for every address of the machine */
    bool complained;
    struct lookup *lookup;
    uint64_t look_ms;
};

/* tl_doors_open waits for the resolver, and fails unless a door opens. */
TL_MUST_USE enum tl_status tl_doors_open(struct doors *doors, const struct doors_plan *plan,
                                         struct tl_bytes address, struct tl_why *why);
/* tl_doors_tick never waits for the resolver. */
void tl_doors_tick(struct doors *doors, uint64_t now_ms);
void tl_doors_close(struct doors *doors);

#endif
