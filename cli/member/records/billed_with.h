/* billed_with.h -- finds the parent whose address a job shares, and whose pause covers it (ADR
 * 193).
 *
 * Failures stay in records->db. */
#ifndef TL_RECORDS_BILLED_WITH_H
#define TL_RECORDS_BILLED_WITH_H

#include "records.h"

#include "tl/entry.h"

/* The caller gets the parent's number if the debt's customer is a job whose messages reach the
 * parent: it has the parent's email address, or has none and no street of its own.  Else NULL. */
char *tl_billed_with(struct tl_records *records, const struct tl_id *case_id);
/* The bits of enum tl_hold that are stored for that parent, or 0. */
uint32_t tl_billed_with_holds(struct tl_records *records, const struct tl_id *case_id);

#endif
