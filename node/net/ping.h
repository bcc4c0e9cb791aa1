/* ping.h -- what a program says of itself in the body of PING (tl/net.h), and since which level of
 * the wire each message is known. */
#ifndef TL_NODE_PING_H
#define TL_NODE_PING_H

#include "tl/net.h"

#define TL_PING_BYTES 96u
/* From this level on, a listener answers its callers, and a dialer reads the answers. */
#define TL_LEVEL_ANSWERS 4u

/* tl_ping_write gives the body of our PINGs and says how long it is. */
size_t tl_ping_write(uint8_t out[TL_PING_BYTES]);

/* tl_ping_read: false for the empty body of the first release, and for what makes no sense. */
bool tl_ping_read(struct tl_bytes body, struct tl_net_said *said);

/* tl_message_level is the level a member must have said before it is sent the message. */
uint32_t tl_message_level(enum tl_message number);

#endif
