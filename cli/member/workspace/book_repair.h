/* book_repair.h -- keeps a workspace's reporting database equal to the ledger. */
#ifndef TL_WORKSPACE_BOOK_REPAIR_H
#define TL_WORKSPACE_BOOK_REPAIR_H

#include "tl/workspace.h"

/* tl_workspace_book_repair checks the database's file, compares its cases and payments with the
 * node's, and rebuilds it if it is damaged or differs.  Differences that a rebuild leaves are no
 * damage: *left takes their number, and that many cause no rebuild.  TL_ERR_PRUNED: the node lacks
 * the records to rebuild it. */
TL_MUST_USE enum tl_status tl_workspace_book_repair(struct tl_workspace *ws, int64_t *left,
                                                    bool *rebuilt, struct tl_why *why);

#endif
