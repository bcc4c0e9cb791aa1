/* bureau_work.h -- what a member that is only a credit bureau can use (ADR 180).
 *
 * One list has a bureau's pages, paths of the API and commands.  Whatever the list lacks is about
 * collection, so a new feature stays out of a bureau's way until somebody adds it.  This only
 * spares people a wrong turn: the node decides what a bureau may read and write. tl/workspace.h has
 * the rules for threads. */
#ifndef TL_WORKSPACE_BUREAU_WORK_H
#define TL_WORKSPACE_BUREAU_WORK_H

#include "tl/workspace.h"

enum tl_bureau_role {
    TL_NO_BUREAU,
    TL_ALSO_BUREAU, /* it has another job too, so nothing is hidden from it */
    TL_ONLY_BUREAU
};
/* The role of the key's member.  It asks the node only if the genesis file does not rule a bureau
 * out.  A member whose roles cannot be found counts as no bureau. */
enum tl_bureau_role tl_member_bureau_role(struct tl_workspace *ws);
static inline bool tl_member_is_bureau(struct tl_workspace *ws)
{
    return tl_member_bureau_role(ws) == TL_ONLY_BUREAU;
}

enum tl_work_door { TL_WORK_PAGE, TL_WORK_API, TL_WORK_COMMAND };
/* `name` is a path, with or without a query, or a command's name. */
bool tl_bureau_has(enum tl_work_door door, const char *name);
/* TL_ERR_DENIED: the member is only a bureau, and this is not its job. */
TL_MUST_USE enum tl_status tl_bureau_admit(struct tl_workspace *ws, enum tl_work_door door,
                                           const char *name, struct tl_why *why);

#endif
