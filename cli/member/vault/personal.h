/* personal.h -- the vault, for operations that have found their case. */
#ifndef TL_VAULT_PERSONAL_H
#define TL_VAULT_PERSONAL_H

#include "client/client.h"

#include "tl/personal.h"

/* tl_personal_add stores fields and keeps the others, if the case has any.  It does not use the
 * member's records, so a transaction may be open there. */
TL_MUST_USE enum tl_status tl_personal_add(struct tl_client *client, const struct tl_id *id,
                                           const struct tl_named_value *fields, size_t count,
                                           struct tl_why *why);

#endif
