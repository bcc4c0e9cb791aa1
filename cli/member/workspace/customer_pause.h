/* customer_pause.h -- whether a customer is paused as a whole (ADR 193).  See customer_holds.h. */
#ifndef TL_WORKSPACE_CUSTOMER_PAUSE_H
#define TL_WORKSPACE_CUSTOMER_PAUSE_H

#include "records/records.h"
#include "reporting/casebook.h"

/* The bits of enum tl_hold that are stored for the debt's customer, or for the parent whose address
 * it shares.  Failures stay in the two databases. */
uint32_t tl_customer_pause_of(struct tl_records *records, struct tl_casebook *book,
                              const struct tl_id *case_id);

#endif
