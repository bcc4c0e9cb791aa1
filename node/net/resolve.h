/* resolve.h -- the IP addresses that a member's host:port leads to.
 *
 * A name may have several, of both kinds: its node listens at each, and who dials tries one
 * after the other.  A machine may also know its own name by a loopback address alone (the
 * installer of Debian writes such a line into /etc/hosts): at that address nobody
 * else would reach it, so it listens at every address it has. */
#ifndef TL_NODE_RESOLVE_H
#define TL_NODE_RESOLVE_H

#include "tl/bytes.h"

#include <stdatomic.h>
#include <stdint.h>

#define RESOLVE_MAX  8u
#define RESOLVE_TEXT 80u

struct resolved {
    uint32_t count;
    bool numeric; /* for listening: it had no name */
    bool any;     /* for listening: every address of the machine, said in `count` ways */
    char at[RESOLVE_MAX][RESOLVE_TEXT]; /* "192.0.2.1:7001", "[2001:db8::1]:7001" */
};

/* resolve waits for the system's resolver, which may take many seconds, at most until *given_up.
 * False: it leads nowhere. */
bool tl_resolve(struct resolved *out, struct tl_bytes address, const atomic_bool *given_up);
/* tl_resolve_own is for listening; it waits as long as it takes.  "*:7001" leads nowhere. */
bool tl_resolve_own(struct resolved *out, struct tl_bytes address);

/* tl_lookup_own begins tl_resolve_own on a thread of its own; NULL: it cannot.  tl_lookup_done
 * gives the result once there is one.  tl_lookup_free does not wait for it; NULL is fine. */
struct lookup;
struct lookup *tl_lookup_own(struct tl_bytes address);
bool tl_lookup_done(struct lookup *lookup, struct resolved *out);
void tl_lookup_free(struct lookup *lookup);

#endif
