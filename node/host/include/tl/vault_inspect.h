/* tl/vault_inspect.h -- looks for lost data in a vault that a node may be using, and writes
 * nothing.
 *
 * The store knows the keys that were there when it was opened, and reads blobs only when asked.
 * Close it with tl_vault_store_close, and pass it to no other function.  One thread. */
#ifndef TL_VAULT_INSPECT_H
#define TL_VAULT_INSPECT_H

#include "tl/document_store.h"

enum tl_vault_finding {
    TL_VAULT_INTACT,
    TL_VAULT_NO_KEY, /* never stored here, destroyed, or lost with its key */
    TL_VAULT_LOST    /* the key is here, and the blob is missing or damaged */
};

/* tl_vault_inspect_open uses `dir`, `keys_a` and `key` of the plan.  `dir` need not exist yet.
 * TL_ERR_IO, TL_ERR_LIMIT, TL_ERR_NO_MEMORY. */
TL_MUST_USE enum tl_status tl_vault_inspect_open(struct tl_vault_store **out,
                                                 const struct tl_vault_store_plan *plan,
                                                 struct tl_why *why);
/* Both decrypt the blob.  If its key has changed since the store was opened, or is sealed to
 * another vault key, they check only that the blob is there in its full length. */
enum tl_vault_finding tl_vault_inspect_person(struct tl_vault_store *store,
                                              const struct tl_id *case_id,
                                              const struct tl_hash *commitment);
/* `room` has place->bytes, and is wiped. */
enum tl_vault_finding tl_vault_inspect_document(struct tl_vault_store *store,
                                                const struct tl_document_place *place,
                                                struct tl_buf room);

#endif
