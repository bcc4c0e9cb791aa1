/* portal_key.h -- finds the key that the portal signs with (ADR 67).  One thread for each
 * workspace. */
#ifndef TL_DEBTOR_PORTAL_KEY_H
#define TL_DEBTOR_PORTAL_KEY_H

#include "tl/file.h"
#include "tl/workspace.h"

/* tl_portal_key_find gives the path of author-portal.key in the folder of the workspace's key.
 * TL_ERR_DENIED: there is none, or the ledger does not restrict it to what a debtor can do.
 * TL_ERR_UNREACHABLE: the key is newer than the genesis file, and the node is down; `path` is set.
 */
TL_MUST_USE enum tl_status tl_portal_key_find(struct tl_workspace *ws, char path[TL_PATH_MAX],
                                              struct tl_why *why);

#endif
