/* creditor.h -- what debtors call the creditor of a case.
 *
 * A member's id is never such a name, though imports store it where a file names no creditor.  The
 * caller frees the results.  Failures stay in ws->records.db, which must be open.  One thread. */
#ifndef TL_WORKSPACE_CREDITOR_H
#define TL_WORKSPACE_CREDITOR_H

#include "inside.h"

#include "tl/json.h"

/* In the vault of a case that another member is a party to: what its owner is called. */
#define TL_FIELD_OWNER_NAME "owner_name"

/* The member's name (records/wording.h), or else what its staff call it; NULL: it has none. */
struct tl_json *tl_own_name(struct tl_workspace *ws);
/* The case's own name for its creditor; or else `own` if the member owns it, and what staff call
 * its owner if not.  NULL: there is none.  It needs a connection. */
struct tl_json *tl_creditor_name(struct tl_workspace *ws, const struct tl_id *id, uint32_t owner,
                                 const struct tl_json *own);

#endif
