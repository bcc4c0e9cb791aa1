/* related.h -- the debts that may share a message with one, and their due steps, in a time that
 * does not grow with the ledger.  Failures stay in the databases' handles.  One thread. */
#ifndef TL_MESSAGES_RELATED_H
#define TL_MESSAGES_RELATED_H

#include "records/records.h"
#include "reporting/table.h"

/* "Acme:Warehouse" may share a message with "Acme".  The result is a part of `customer`. */
struct tl_bytes tl_customer_without_job(struct tl_bytes customer);

/* The caller's array of case ids in hex: this debt, and all that customer numbers, jobs and the
 * ledger's ties lead to from it. */
struct tl_json *tl_related_cases(struct tl_records *records, struct tl_casebook *book,
                                 const struct tl_id *case_id);

/* The order of a pass, for the work list as `w`. */
#define TL_MOST_URGENT_FIRST " ORDER BY w.kind <> 'notice', w.due_on, w.owed_minor DESC, w.leaf"
/* Shows the due steps of such an array in that order, as rows of kind, customer, case_id and
 * record. */
void tl_steps_of_cases(struct tl_casebook *book, const struct tl_json *cases,
                       const struct tl_db_visitor *visitor);

#endif
