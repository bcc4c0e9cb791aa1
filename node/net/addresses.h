/* addresses.h -- where each member is reached, when that is not where the ledger says.
 *
 * A member announces the `address` of its tallyd.conf.  Every node keeps the newest announcement of
 * each member, passes it on, and has the network try it.  It comes into use when the member's TLS
 * key answers there.  The file `addresses` in the member's directory keeps both over a restart.
 * The rules are PROTOCOL A.13.
 *
 * Threads: the loop's. */
#ifndef TL_NODE_ADDRESSES_H
#define TL_NODE_ADDRESSES_H

#include "tl/address.h"
#include "tl/net.h"

struct tl_node;

struct tl_whereabouts {
    char named[TL_ADDRESS_MAX + 1];     /* by the ledger */
    char announced[TL_ADDRESS_MAX + 1]; /* these three are the newest announcement */
    uint64_t number;                    /* 0: there is none */
    struct tl_sig sig;
    uint32_t owed; /* bitmap: the members whose announcements this one is still to be sent */
};

struct tl_addresses {
    struct tl_whereabouts of[TL_MEMBERS_MAX];
    struct tl_net_route route[TL_MEMBERS_MAX];
    uint32_t rerouted; /* bitmap: routes that the network has not been told yet */
    bool loaded;
    bool unsaved;
    bool unheard;       /* a member that answers us does not reach us */
    uint64_t work_ms;   /* monotonic: nothing is signed, saved or sent before */
    uint64_t remind_ms; /* monotonic: everything is sent again then */
};

/* tl_addresses_open makes the routes for a network that is about to be opened. */
void tl_addresses_open(struct tl_node *node);
void tl_addresses_met(struct tl_node *node, uint32_t member);
void tl_addresses_heard(struct tl_node *node, uint32_t from, struct tl_bytes body);
void tl_addresses_tick(struct tl_node *node, uint64_t now_ms);
/* tl_addresses_close saves what the network has learned since the last tick, before it closes. */
void tl_addresses_close(struct tl_node *node);

#endif
