/* policies.h -- the policies that cases follow, as a book needs them to say what falls due. */
#ifndef TL_BOOK_POLICIES_H
#define TL_BOOK_POLICIES_H

#include "tl/policy.h"

#include "casebook.h"

/* tl_book_policies_add keeps one. */
void tl_book_policies_add(struct tl_casebook *book, struct tl_bytes policy);
/* tl_book_policies_publication notes who published a kept one, if the state's pair says so. */
void tl_book_policies_publication(struct tl_casebook *book, struct tl_bytes key,
                                  struct tl_bytes value);
/* tl_book_policy_namesake: an earlier policy has the same name and version, so this one needs its
 * publisher to tell them apart.  The answer never changes.  For the member's `own` debts, what a
 * rival published does not count. */
bool tl_book_policy_namesake(const struct tl_casebook *book, const struct tl_hash *hash, bool own,
                             uint32_t *publisher);
/* tl_book_policy_known: it is kept, or the hash is zero. */
bool tl_book_policy_known(const struct tl_casebook *book, const struct tl_hash *hash);
/* tl_book_policies_read keeps all that the node has. */
TL_MUST_USE enum tl_status tl_book_policies_read(struct tl_casebook *book, struct tl_why *why);
/* tl_book_policy finds a kept one, which lives as long as the book is open.  NULL: the hash is
 * zero, or it is missing or does not decode, which fails the operation. */
const struct tl_policy *tl_book_policy(struct tl_casebook *book, const struct tl_hash *hash);
/* The same outside an update, where it may have to ask the node first. */
const struct tl_policy *tl_book_policy_fetch(struct tl_casebook *book, const struct tl_hash *hash);
void tl_book_policies_free(struct tl_casebook *book);

#endif
