/* tl/vault_parts.h -- whether all parts of a vault are there, and how far its ledger was.
 *
 * A vault lies in three directories, which may be on three disks.  A disk that was not
 * mounted looks like an empty directory, and an empty copy of the keys made in its place
 * would let a member attest that a key is destroyed which lies on that disk.  So each part
 * bears the vault's name, and what is not there, or bears another, is a reason to stop:
 *
 *   DIR/vault-name  KEYS-A/vault-name  KEYS-B/vault-name    32 hex digits
 *   DIR/begun-anew     there may be keys of this member that this vault knows nothing of
 *   DIR/followed       the highest block whose word was carried out: tl_vault_followed
 *
 * The name in DIR is written last: without it a crash has cut short the first start, or a
 * version that gave no names has kept the vault, and the parts are named once all are there.
 *
 * One thread; failures as in tl/file.h. */
#ifndef TL_VAULT_PARTS_H
#define TL_VAULT_PARTS_H

#include "tl/file.h"
#include "tl/record.h"

struct tl_vault_places {
    const char *home; /* the member's directory, as an operator names it */
    const char *dir;
    const char *keys_a;
    const char *keys_b;
};

/* tl_vault_parts_check finds all parts, or makes them where none ever was.  `first`: this
 * member never had a vault before.  TL_ERR_IO: one is missing; *why names it and the
 * ways to mend it. */
TL_MUST_USE enum tl_status tl_vault_parts_check(const struct tl_vault_places *places, bool first,
                                                struct tl_why *why);
/* tl_vault_parts_present changes nothing.  TL_ERR_IO: the vault or the first copy of its keys,
 * which are what a backup reads, is missing. */
TL_MUST_USE enum tl_status tl_vault_parts_present(const struct tl_vault_places *places,
                                                  struct tl_why *why);
/* tl_vault_parts_heal makes anew what is missing, because somebody has said that it is lost
 * for good; *made counts the parts.  A copy of the keys is filled from the other at the next
 * start.  TL_ERR_CONFLICT: there is a part of another vault in the place. */
TL_MUST_USE enum tl_status tl_vault_parts_heal(const struct tl_vault_places *places, uint32_t *made,
                                               struct tl_why *why);
/* Whether keys may be left of which nobody has said that they are lost: no destruction can
 * be attested. */
bool tl_vault_parts_doubtful(const struct tl_vault_places *places);

#define TL_VAULT_FOLLOWED_FIELDS(FIELD, T)                                                         \
    FIELD(T, HASH, chain_id, 0, NULL)                                                              \
    FIELD(T, U64, height, UINT64_MAX, NULL)                                                        \
    FIELD(T, HASH, block, 0, NULL)
TL_DECLARE_RECORD(tl_vault_followed, TL_VAULT_FOLLOWED_FIELDS)
/* All zero where none was ever written. */
TL_MUST_USE enum tl_status tl_vault_followed_read(const char *dir, struct tl_vault_followed *out,
                                                  struct tl_why *why);
TL_MUST_USE enum tl_status tl_vault_followed_write(const char *dir,
                                                   const struct tl_vault_followed *followed);

#endif
