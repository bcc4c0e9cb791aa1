/* item_store.h -- a server's way to the items (records/items.h) and turns that it shares with
 * others.
 *
 * Only records in PostgreSQL have other servers.  Thread safe. */
#ifndef TL_WORKSPACE_ITEM_STORE_H
#define TL_WORKSPACE_ITEM_STORE_H

#include "turns.h"

#include "records/items.h"

struct tl_item_store;

/* It opens nothing yet. */
struct tl_item_store *tl_item_store_new(const struct tl_workspace_config *config);
/* Both accept NULL. */
void tl_item_store_free(struct tl_item_store *store);
bool tl_item_store_is_shared(struct tl_item_store *store);

/* It begins a transaction that other writers do not wait for, and lends the records until
 * tl_item_store_end, which commits.  After a failure there is nothing to end. */
TL_MUST_USE enum tl_status tl_item_store_begin(struct tl_item_store *store,
                                               struct tl_records **records, struct tl_why *why);
TL_MUST_USE enum tl_status tl_item_store_end(struct tl_item_store *store, struct tl_why *why);

/* As tl_turn_take.  Not between those two. */
TL_MUST_USE enum tl_status tl_item_store_turn(struct tl_item_store *store,
                                              struct tl_customer_turn *out,
                                              struct tl_turn_name name, uint32_t wait_ms,
                                              struct tl_why *why);

#endif
