/* successor.h -- makes, checks, signs and begins a successor ledger (tl/succession.h) in the
 * directory of a stopped member.
 *
 * The remaining members pass one draft around, and each adds its signature.  One thread.  Every
 * failure leaves the ledger as it was, or with the successor's genesis file and without its first
 * block; tl_successor_begin then finishes when it is called again. */
#ifndef TL_MEMBERS_SUCCESSOR_H
#define TL_MEMBERS_SUCCESSOR_H

#include "replay/stopped.h"

#include "tl/config.h"
#include "tl/keyfile.h"

struct tl_successor {
    struct tl_config config;
    struct tl_dirlock lock;
    struct tl_stopped ledger;
    struct tl_keyfile consensus;
    uint32_t self;
    struct tl_epoch now;
    struct tl_genesis_file genesis; /* the successor's */
    struct tl_succession succession;
    struct tl_voters voters; /* of `now`, with the succession */
    struct tl_bytes block;
    struct tl_cert cert;
    uint8_t sigs[TL_MEMBERS_MAX * TL_SIG_BYTES];
    struct tl_arena memory; /* that the views above borrow */
};

/* TL_ERR_CONFLICT: the node runs.  Close it whatever this returns. */
TL_MUST_USE enum tl_status tl_successor_open(struct tl_successor *s, const char *dir,
                                             struct tl_why *why);
void tl_successor_close(struct tl_successor *s);

/* One of these two gives it a draft.  `missing` has members' ids with commas between them, and
 * `author` needs the right to govern.  TL_ERR_REFUSED: the remaining members are a quorum, or the
 * draft does not follow this member's last block. */
TL_MUST_USE enum tl_status tl_successor_make(struct tl_successor *s, const char *missing,
                                             const struct tl_keyfile *author, struct tl_why *why);
TL_MUST_USE enum tl_status tl_successor_read(struct tl_successor *s, const char *path,
                                             struct tl_why *why);

/* Adds this member's signature, and writes the draft to `path`. */
TL_MUST_USE enum tl_status tl_successor_sign(struct tl_successor *s, const char *path,
                                             struct tl_why *why);
/* The remaining members that have not signed, as a bitmap. */
uint32_t tl_successor_unsigned(const struct tl_successor *s);
/* Once all have signed: keeps the old genesis file as `kept`, and makes the first block final. */
TL_MUST_USE enum tl_status tl_successor_begin(struct tl_successor *s, char kept[TL_PATH_MAX],
                                              struct tl_why *why);

#endif
