/* client_address.h -- which client a request comes from, also behind a proxy (ADR 138).  Pure. */
#ifndef TL_SERVE_CLIENT_ADDRESS_H
#define TL_SERVE_CLIENT_ADDRESS_H

#include <stdint.h>

struct sockaddr;

/* An IPv4 address in its IPv6 form, or the /64 network of an IPv6 address, since one customer of a
 * provider has all of that. */
struct tl_client_address {
    bool known;
    uint8_t bytes[16];
};

/* A peer on this machine or on a private network may be a proxy.  Its client is the last address in
 * `forwarded_for`, and is unknown without one.  Any other peer is the client, whatever it says.
 * Both arguments may be NULL. */
struct tl_client_address tl_client_address_of(const struct sockaddr *peer,
                                              const char *forwarded_for);

/* For a log; "" if it is not known. */
#define TL_CLIENT_ADDRESS_TEXT 48u
void tl_client_address_text(char out[TL_CLIENT_ADDRESS_TEXT], struct tl_client_address address);

#endif
