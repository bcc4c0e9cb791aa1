/* tl/engagements.h -- which processors, gateways and administrators may record on your debts.
 *
 * Such a member needs an engagement from the debt's owner or holder.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_ENGAGEMENTS_H
#define TL_ENGAGEMENTS_H

#include "tl/result.h"
#include "tl/workspace.h"

struct tl_engagement_request {
    const char *member;
    bool end;
};

/* The result is tl_post's.  TL_ERR_NOT_FOUND: no such member.  TL_ERR_REFUSED: the rules are older,
 * the member has none of those roles, or there is no engagement to end. */
TL_MUST_USE enum tl_status tl_engagement_change(struct tl_workspace *ws,
                                                const struct tl_engagement_request *request,
                                                struct tl_sink *sink, struct tl_why *why);

/* A row for each other member with such a role, and for each member that has engaged yours.  It
 * works under any rules: `needed` is true where a member has recorded on your debts and is not
 * engaged, so that the contract denies its next entries. */
extern const struct tl_shape tl_engagements_shape;
TL_MUST_USE enum tl_status tl_engagements(struct tl_workspace *ws, struct tl_sink *sink,
                                          struct tl_why *why);

#endif
