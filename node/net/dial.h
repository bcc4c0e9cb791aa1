/* dial.h -- our connection to one member: dialed, greeted, written, dialed again.
 *
 * One thread of its own does it all and waits where it has to; the loop only
 * lays frames down.  What gathers while a write is under way leaves in the next
 * one together.  Nothing is promised: a frame that finds the queue full or
 * nobody connected is dropped and counted.
 *
 * When there is nothing to say for two seconds a PING is said: the other side
 * takes silence for the end (listen.h).
 *
 * A member that hangs up at once is dialed again after 50 ms, then ever later,
 * at most every two seconds, or as soon as it is heard of (tl_dial_wake).  One that takes nothing
 * for fifteen seconds is given up and dialed anew.
 *
 * The other side answers as our bytes arrive.  A connection without an answer for eight seconds is
 * replaced.  A program before wire level 4 never answers, so there the kernel's acknowledgments
 * decide, with the same limit.  Every try resolves the name anew, and goes through its addresses.
 *
 * Bounds: queue_bytes wait, and as much may be on its way. */
#ifndef TL_NODE_DIAL_H
#define TL_NODE_DIAL_H

#include "frames.h"
#include "stream.h"

struct dial;

struct dial_plan {
    struct tl_bytes address; /* host:port, as the ledger names it */
    struct tl_net_route route;
    /* These three outlive the connection. */
    const char *outbound; /* the file of rules for every other address */
    struct nng_tls_config *tls;
    struct nng_tls_config *probe; /* tl_tls_pin_probe */
    size_t queue_bytes;
    struct tl_bytes ping; /* the body of every PING; outlives the connection */
    /* Both from the connection's own thread: what to say first; false: nothing
     * can be said, and that the connection is up or down. */
    bool (*greet)(void *host, struct frames_out *out);
    void (*tell)(void *host, bool up);
    void *host;
};

TL_MUST_USE enum tl_status tl_dial_new(struct dial **out, const struct dial_plan *plan,
                                       struct tl_why *why);
/* tl_dial_free ends the thread; NULL is fine. */
void tl_dial_free(struct dial *dial);
/* tl_dial_queue copies a frame into the queue or drops it.  It may wait there for tl_dial_flush.
 * Any thread. */
void tl_dial_queue(struct dial *dial, enum tl_message number, struct tl_bytes body);
void tl_dial_flush(struct dial *dial);
/* tl_dial_wake ends the rest before the next try.  Any thread. */
void tl_dial_wake(struct dial *dial);
/* tl_dial_try is tl_net_try.  Any thread. */
void tl_dial_try(struct dial *dial, const char *address);
/* tl_dial_tick ends a connection that has had no answer for too long.  Time is counted in these
 * calls, so it stands still when this process does.  `answers`: the member has said that it
 * answers. */
#define DIAL_TICK_MS 500u
void tl_dial_tick(struct dial *dial, bool answers);
/* Whether the connection is up and has been answered. */
bool tl_dial_is_answered(struct dial *dial);
/* tl_dial_seen fills in out, sent, dropped, refused, address, and this direction's fault. */
void tl_dial_seen(struct dial *dial, struct tl_net_peer *seen);

#endif
