/* sample.h -- the due steps of a few customers, in a time that does not grow with the ledger.
 * Failures stay in the databases' handles. */
#ifndef TL_MESSAGES_SAMPLE_H
#define TL_MESSAGES_SAMPLE_H

#include "records/records.h"
#include "reporting/table.h"

/* Shows every step of each customer, as a row of kind, customer, case_id and record. */
void tl_sample_steps(struct tl_records *records, struct tl_casebook *book, uint32_t customers,
                     const struct tl_db_visitor *visitor);
/* So many steps may be due that their list takes more than a few seconds. */
bool tl_steps_are_many(struct tl_casebook *book);

#endif
