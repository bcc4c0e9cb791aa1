/* new_keys.h -- keeps the staff's accounts open when the member replaces its keys.
 *
 * An account keeps its password, its authenticator app and its sign-in link, and loses its
 * sessions.  Only one that the former key proves is moved, so a repeat changes nothing. */
#ifndef TL_STAFF_NEW_KEYS_H
#define TL_STAFF_NEW_KEYS_H

#include "tl/keyfile.h"
#include "tl/workspace.h"

/* Gives a free seat to the account that has the seat `former`, which has left the ledger. */
TL_MUST_USE enum tl_status tl_staff_move_seat(struct tl_workspace *ws,
                                              const struct tl_pubkey *former, struct tl_why *why);
/* The accounts of all guests rest on the server's key. */
TL_MUST_USE enum tl_status tl_staff_move_guests(struct tl_workspace *ws,
                                                const struct tl_keyfile *from,
                                                const struct tl_keyfile *to, struct tl_why *why);

#endif
