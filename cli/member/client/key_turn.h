/* key_turn.h -- programs that write with one key take turns.
 *
 * A key numbers its envelopes, so only one program at a time can have envelopes under way.  On one
 * machine a lock on the key file decides whose turn it is; the kernel releases it when a program
 * dies.  Programs with copies of the key see each other only through the node's queue.
 *
 * One thread.  A turn that was taken is ended with tl_key_turn_end. */
#ifndef TL_KEY_TURN_H
#define TL_KEY_TURN_H

#include "client.h"

#define TL_KEY_IN_USE "another program is writing with this key"

struct tl_key_turn {
    int fd; /* of the locked key file, or -1 */
};

/* tl_key_turn_take waits while the other writer makes progress, then gives the key's last recorded
 * sequence number.  TL_ERR_SEQUENCE: another program keeps the turn and writes nothing.
 * TL_ERR_NO_QUORUM: envelopes wait and do not become final. */
TL_MUST_USE enum tl_status tl_key_turn_take(struct tl_key_turn *turn, struct tl_client *client,
                                            uint64_t *recorded, struct tl_why *why);
void tl_key_turn_end(struct tl_key_turn *turn);

/* tl_key_sequence asks the node where the key stands.  Fails as tl_client_call does. */
TL_MUST_USE enum tl_status tl_key_sequence(struct tl_client *client,
                                           struct tl_sequence_reply *reply, struct tl_why *why);

#endif
