/* tl/rotation.h -- the files of a replacement of keys that `tally key rotate` has begun (ADR 191).
 *
 * They lie among the keys, so that backups have them.  The first two have the form of member.txt:
 *
 *   rotation.txt         the member with its new keys; there from the moment that all of them are
 *                        on disk, until the rotation is finished
 *   rotation.former.txt  the member before; missing if its keys are not to be trusted any more
 *   rotation.plan        the plan that was last proposed
 *   rotation.peers       the node's copy of it, while it connects by that plan (stranded.h)
 *
 * While the first exists, the node moves signing keys into place like its own.  The key that was
 * there stays as NAME.key.old.  One process at a time may make a rotation's keys. */
#ifndef TL_ROTATION_H
#define TL_ROTATION_H

#include "tl/config.h"
#include "tl/genesis.h"

#define TL_ROTATION_FILE   "rotation.txt"
#define TL_ROTATION_FORMER "rotation.former.txt"
#define TL_ROTATION_PLAN   "rotation.plan"
#define TL_ROTATION_PEERS  "rotation.peers"

struct tl_rotation_plan {
    const struct tl_config *config;
    const struct tl_member *member; /* as the ledger has it */
    uint16_t what;                  /* of enum tl_rotate */
    const bool *stays;              /* for each of its signing keys: it gets no successor */
};

/* Makes the successors, and then writes rotation.txt.  It uses those that an interrupted call has
 * left. */
TL_MUST_USE enum tl_status tl_rotation_make(const struct tl_rotation_plan *plan,
                                            struct tl_why *why);

/* Writes the path of a signing key or a seat in the folder `keys`.  False: it is too long. */
TL_MUST_USE bool tl_rotation_key_path(char out[TL_PATH_MAX], const char *keys,
                                      struct tl_bytes name);

/* Moves each successor that `member` lists into place, if a rotation is under way.  A key's own
 * name is never empty meanwhile, and a repeat finishes what a crash has left. */
TL_MUST_USE enum tl_status tl_rotation_move_authors(const char *keys,
                                                    const struct tl_member *member,
                                                    struct tl_why *why);

#endif
