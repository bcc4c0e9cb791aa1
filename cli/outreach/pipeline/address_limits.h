/* address_limits.h -- what the place of a debtor's address forbids, for whoever asks permission.
 *
 * The ledger has one jurisdiction for a debt, but messages, work lists and credit reports also obey
 * the place that the address in the vault is in (ADR 159).  tl/workspace.h has the rules for
 * errors, ownership and threads. */
#ifndef TL_WORK_ADDRESS_LIMITS_H
#define TL_WORK_ADDRESS_LIMITS_H

#include "people/person.h"
#include "post/state_limits.h"

#include "tl/permit.h"

/* Sets `out` if that place forbids the contact or credit report.  `person` is the debtor whom the
 * question is about. */
TL_MUST_USE enum tl_status tl_address_limit_find(struct tl_workspace *ws,
                                                 const struct tl_limit_question *question,
                                                 const struct tl_work_person *person,
                                                 struct tl_limit_answer *out, struct tl_why *why);

/* tl_permit_check with those limits.  A key that may not read the vault gets a warning, and the
 * answer for the debt's jurisdiction. */
TL_MUST_USE enum tl_status tl_permit_check_at_address(struct tl_workspace *ws,
                                                      const struct tl_permit_request *request,
                                                      struct tl_sink *sink, struct tl_why *why);

#endif
