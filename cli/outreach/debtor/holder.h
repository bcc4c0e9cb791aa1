/* holder.h -- whether a link or session still leads to a debt of the one whom it was sent to.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_DEBTOR_HOLDER_H
#define TL_DEBTOR_HOLDER_H

#include "known.h"

/* Makes `case_id` a debt that still has the link's recipient and address, and gives the facts that
 * its debtor must know.  It reads the vault.  TL_ERR_EXPIRED: the address is no longer theirs, so a
 * new link may help.  TL_ERR_NOT_FOUND: the member has no such debt or data now. */
TL_MUST_USE enum tl_status tl_link_follow(struct tl_workspace *ws, struct tl_debtor_link *link,
                                          struct tl_known_identity *known, struct tl_why *why);

/* A number that changes with whatever tl_link_follow and tl_debtor_find would see anew.  It does
 * not read the vault. */
TL_MUST_USE enum tl_status tl_link_stamp(struct tl_workspace *ws, const struct tl_debtor_link *link,
                                         const struct tl_debtor_visitor *who, int64_t *out,
                                         struct tl_why *why);

#endif
