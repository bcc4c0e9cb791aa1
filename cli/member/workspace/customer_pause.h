/* customer_pause.h -- whether a customer is paused as a whole (ADR 193).  See customer_holds.h. */
#ifndef TL_WORKSPACE_CUSTOMER_PAUSE_H
#define TL_WORKSPACE_CUSTOMER_PAUSE_H

#include "records/records.h"
#include "reporting/casebook.h"

/* The bits of enum tl_hold that are stored for the debt's customer, or for the parent whose address
 * it shares.  Failures stay in the two databases. */
uint32_t tl_customer_pause_of(struct tl_records *records, struct tl_casebook *book,
                              const struct tl_id *case_id);

/* A debt has one bit for each kind of hold, whoever set it.  So the records note which holds an
 * invoice has on its own while its customer is on hold, and which ones a job's invoices have from
 * the parent.  Give either the debt or the job's number. */
struct tl_hold_note {
    const struct tl_id *own_of;
    const char *inherited_by;
};
uint32_t tl_hold_note_get(struct tl_records *records, struct tl_hold_note note);
/* Gives the bits of `mask` the values that they have in `holds`. */
TL_MUST_USE enum tl_status tl_hold_note_put(struct tl_records *records, struct tl_hold_note note,
                                            uint32_t mask, uint32_t holds, struct tl_why *why);

#endif
