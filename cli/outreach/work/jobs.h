/* jobs.h -- a business and its jobs get one total, where they share an address. */
#ifndef TL_WORK_JOBS_H
#define TL_WORK_JOBS_H

#include "outgoing.h"

/* The caller gets an array of the customer numbers of the debt's parent and of all its jobs, or
 * NULL if its customer is neither.  Failures stay in the databases' handles. */
struct tl_json *tl_jobs_customers(struct tl_outgoing *o, const struct tl_due *due);
/* Whether another job's debt is a business's, and is owed to the first debt's creditor. */
bool tl_jobs_one_creditor(const struct tl_due *first, const struct tl_due *other);
/* Whether a message to `to` reaches the debt's `person`: it is the same one, or, in an automatic
 * message, another job of the business at the same address. */
bool tl_is_addressee(const struct tl_outgoing *o, const struct tl_due *due,
                     const struct tl_work_person *person, const struct tl_work_person *to);

#endif
