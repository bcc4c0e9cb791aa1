/* tl/succession.h -- a ledger that follows one whose quorum is lost (ADR 148).
 *
 * The genesis file of a successor is that of its predecessor with one tl_succession record
 * appended.  The record names the predecessor's last final block, the voters that are missing,
 * and the block that follows without them.  That block ends the epoch with a plan that removes the
 * missing.  Every other voter signs its certificate, under
 *
 *   signing id = SHA-256("tallystick/succession/v1\0" ‖ chain_id ‖ record)
 *
 * in place of the chain id, so that no such signature is a vote on the predecessor.  Nobody
 * accepts that block unless the genesis file that they trust has the record, and then they accept
 * no other at its height.
 *
 * Pure.  Decoded views borrow the file's bytes. */
#ifndef TL_SUCCESSION_H
#define TL_SUCCESSION_H

#include "tl/block.h"
#include "tl/genesis_schema.h"
#include "tl/vote.h"

#define TL_SUCCESSIONS_MAX 16u

#define TL_MISSING_MEMBER_FIELDS(FIELD, T) FIELD(T, STR, id, TL_MEMBER_ID_MAX, NULL)
#define TL_SUCCESSION_FIELDS(FIELD, T)                                                             \
    FIELD(T, U64, epoch, UINT64_MAX, NULL)  /* whose quorum is lost */                             \
    FIELD(T, U64, height, UINT64_MAX, NULL) /* of the predecessor's last final block */            \
    FIELD(T, HASH, hash, 0, NULL)           /* of that block */                                    \
    FIELD(T, U64, log_size, UINT64_MAX, NULL)                                                      \
    FIELD(T, HASH, log_root, 0, NULL)                                                              \
    FIELD(T, LIST, missing, TL_MEMBERS_MAX, &tl_missing_member_record)                             \
    FIELD(T, HASH, block, 0, NULL) /* the successor's first */

TL_DECLARE_RECORD(tl_missing_member, TL_MISSING_MEMBER_FIELDS)
TL_DECLARE_RECORD(tl_succession, TL_SUCCESSION_FIELDS)

/* The file that the remaining members pass around to sign. */
#define TL_SUCCESSOR_DRAFT_MAX (2u << 20)
#define TL_SUCCESSOR_DRAFT_FIELDS(FIELD, T)                                                        \
    FIELD(T, BIN, genesis, TL_GENESIS_BYTES_MAX, NULL) /* the successor's file */                  \
    FIELD(T, BIN, block, TL_SUCCESSOR_DRAFT_MAX, NULL)                                             \
    FIELD(T, RAW, cert, TL_CERT_BYTES_MAX, NULL) /* with the signatures so far */
TL_DECLARE_RECORD(tl_successor_draft, TL_SUCCESSOR_DRAFT_FIELDS)

/* tl_successions_read takes what follows the genesis record in a file.  TL_ERR_ENCODING: the
 * records are malformed, too many, or out of order. */
TL_MUST_USE enum tl_status tl_successions_read(struct tl_list *out, struct tl_bytes bytes);
/* These find the succession that ends an epoch, or that follows a height.  `out` may be NULL. */
bool tl_succession_of_epoch(const struct tl_genesis *genesis, uint64_t epoch,
                            struct tl_succession *out);
bool tl_succession_after(const struct tl_genesis *genesis, uint64_t height,
                         struct tl_succession *out);
/* The missing members' places in `members`, as a bitmap. */
uint32_t tl_succession_missing(const struct tl_succession *succession,
                               const struct tl_genesis *members);
void tl_succession_signing_id(struct tl_hash *out, const struct tl_succession *succession,
                              const struct tl_hash *chain_id);
/* Why a block cannot be part of the ledger with that genesis file (static text), or NULL. */
const char *tl_succession_fault(const struct tl_genesis *genesis, const struct tl_header *header,
                                const struct tl_hash *hash);
/* Why evidence that brings its own genesis file is not of the trusted one's ledger, or NULL.  Both
 * have the same chain id.  A predecessor's evidence passes, and is then judged by `trusted`. */
const char *tl_succession_distrust(const struct tl_genesis *given,
                                   const struct tl_genesis *trusted);

#endif
