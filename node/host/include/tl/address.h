/* tl/address.h -- where a node is reached: host:port.
 *
 * The host is a name, an IPv4 address, or an IPv6 address in brackets.  Genesis files may
 * hold other things, which nobody can listen at: they are split at the last colon, and what
 * they lead to is for the resolver to say. */
#ifndef TL_ADDRESS_H
#define TL_ADDRESS_H

#include "tl/bytes.h"
#include "tl/limits.h"
#include "tl/why.h"

/* In a member's directory: the addresses that members have announced. */
#define TL_ADDRESSES_FILE "addresses"

struct tl_address {
    char host[TL_ADDRESS_MAX + 1]; /* without brackets */
    char port[TL_ADDRESS_MAX + 1];
};

/* tl_address_split: false if there is no host or no port. */
bool tl_address_split(struct tl_address *out, struct tl_bytes text);
/* tl_address_check refuses what no node can listen at, and says how to write it. */
TL_MUST_USE enum tl_status tl_address_check(struct tl_bytes text, struct tl_why *why);

#endif
