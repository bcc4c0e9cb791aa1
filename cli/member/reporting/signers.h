/* signers.h -- table signer: which of the member's keys recorded each call and promise.
 *
 * The feed names only the member, so the key comes from the record's receipt.  `key` is in hex, or
 * "(not known)" if the case had left the member by then or the node has pruned the block.  Table
 * self_service has those of them that the portal's key signed, and the choices from a policy's menu
 * that it signed.  One thread. */
#ifndef TL_BOOK_SIGNERS_H
#define TL_BOOK_SIGNERS_H

#include "casebook.h"

#define TL_BOOK_SIGNER_TABLE                                                                       \
    "CREATE TABLE IF NOT EXISTS signer (leaf INTEGER PRIMARY KEY, key TEXT NOT NULL);"             \
    "CREATE TABLE IF NOT EXISTS self_service (leaf INTEGER PRIMARY KEY);"

/* A condition on a contact `t`: it takes a person, unlike a letter, an email or a recorded call. */
#define TL_BOOK_BY_A_PERSON                                                                        \
    "(t.kind IN ('inbound', 'location call') OR (t.kind = 'attempt' AND t.channel IN ('call',"     \
    " 'visit')))"

/* tl_book_signers adds the rows that are missing, with a few requests for each batch of entries.
 * After a failure, the next call continues. */
TL_MUST_USE enum tl_status tl_book_signers(struct tl_casebook *book, struct tl_why *why);
/* tl_book_self_service does that only if the member's portal has written anything. */
TL_MUST_USE enum tl_status tl_book_self_service(struct tl_casebook *book, struct tl_why *why);
/* tl_book_signers for a few hundred records after the last call's; quick if nothing is new. */
TL_MUST_USE enum tl_status tl_book_signers_step(struct tl_casebook *book, bool *more,
                                                struct tl_why *why);

#endif
