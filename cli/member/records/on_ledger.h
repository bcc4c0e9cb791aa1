/* on_ledger.h -- which ids are those of cases.
 *
 * An id is made of a number and a mapping's salt, so any file gives ids; only a node knows whether
 * they name something.  Failure: the statuses of tl_client_call. */
#ifndef TL_ON_LEDGER_H
#define TL_ON_LEDGER_H

#include "client/client.h"

/* tl_on_ledger_lacks: the node says that there is no such case.  False also if it does not say. */
bool tl_on_ledger_lacks(struct tl_client *client, const struct tl_id *id);
/* tl_on_ledger_has: the node shows that case. */
bool tl_on_ledger_has(struct tl_client *client, const struct tl_id *id);
/* tl_on_ledger_imported says of each id whether the key sees a case with references under it. */
TL_MUST_USE enum tl_status tl_on_ledger_imported(struct tl_client *client, const struct tl_id *ids,
                                                 size_t count, bool *imported, struct tl_why *why);
/* tl_on_ledger_begun gives up to two of the key's cases whose ids begin with `begin`, which is
 * shorter than an id. */
TL_MUST_USE enum tl_status tl_on_ledger_begun(struct tl_client *client, struct tl_bytes begin,
                                              struct tl_id id[2], size_t *count,
                                              struct tl_why *why);

#endif
