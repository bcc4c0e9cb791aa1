/* tl/bureau_view.h -- what a credit bureau may read of a case (rules 18, ADR 179).
 *
 * Collection is none of a bureau's business.  It reads the reports that were made to it, its own
 * entries and disputes, blocks and erasures, and the contract's findings about those.  Its feed and
 * its lists have no case's record.  One thread. */
#ifndef TL_BUREAU_VIEW_H
#define TL_BUREAU_VIEW_H

#include "tl/case.h"
#include "tl/readable.h"

/* Whether this is all that the key gets: its member has no other work with debts, and it is no
 * auditor's key. */
bool tl_reads_as_bureau(uint32_t rules, const struct tl_author *author);

/* Whether the bureau may read a leaf about a case: TL_ERR_DENIED.  Any other leaf passes.  It
 * reads the chain, so bytes that were borrowed from there are gone afterward. */
TL_MUST_USE enum tl_status tl_bureau_sees(const struct tl_readable *ledger, uint32_t bureau,
                                          uint64_t index);
/* Whether a decision of this type tells a bureau only about the entry that caused it. */
bool tl_bureau_hears(uint16_t type);
/* Keeps of a case only what names it, and whose it is. */
void tl_bureau_case(struct tl_case *c);

#endif
