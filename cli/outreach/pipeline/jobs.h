/* jobs.h -- a business and its jobs get one total, where they share an address. */
#ifndef TL_WORK_JOBS_H
#define TL_WORK_JOBS_H

#include "outgoing.h"

#include "records/payers.h"

/* As tl_jobs_numbers, but NULL for a consumer's debt. */
struct tl_json *tl_jobs_customers(struct tl_records *records, struct tl_casebook *book,
                                  const struct tl_due *due);
/* Adds the open debts of this debt's customer, and then those of its parent and the parent's jobs,
 * where their records have the same email address. */
void tl_jobs_debts(struct tl_due_list *list, struct tl_outgoing *o, const struct tl_id *case_id);
/* Whether the debt's customer is a job with its parent's email address. */
bool tl_job_is_at_parent(struct tl_records *records, const struct tl_id *case_id);
/* The caller gets the name of the job whose debt it is: "Warehouse" for "Acme:Warehouse".  NULL: it
 * is no job's, or the reader is `greeted` by that job's name already. */
struct tl_json *tl_job_name(struct tl_records *records, const struct tl_due *due,
                            const char *greeted);
/* The caller gets the name of the business that the debt's `person` is, or is a job of. */
struct tl_json *tl_jobs_parent_name(struct tl_records *records, const struct tl_id *case_id,
                                    const struct tl_work_person *person);
/* Whether another job's debt is a business's, and is owed to the first debt's creditor. */
bool tl_jobs_one_creditor(const struct tl_due *first, const struct tl_due *other);
/* Whether a message to `to` reaches the debt's `person`: it is the same one, or, in an automatic
 * message, another job of the business at the same address. */
bool tl_is_addressee(const struct tl_outgoing *o, const struct tl_due *due,
                     const struct tl_work_person *person, const struct tl_work_person *to);

#endif
