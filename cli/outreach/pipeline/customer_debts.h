/* customer_debts.h -- the open debts of one customer.  Failures stay in the book's handle. */
#ifndef TL_WORK_CUSTOMER_DEBTS_H
#define TL_WORK_CUSTOMER_DEBTS_H

#include "due.h"

/* Adds the open debts that the member holds of this debt's customer, also itself. */
void tl_customer_debts(struct tl_due_list *list, struct tl_casebook *book,
                       const struct tl_id *case_id);

#endif
