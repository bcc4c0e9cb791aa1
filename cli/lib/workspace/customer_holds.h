/* customer_holds.h -- puts a customer's holds and protections on the debts that came later. */
#ifndef TL_WORKSPACE_CUSTOMER_HOLDS_H
#define TL_WORKSPACE_CUSTOMER_HOLDS_H

#include "tl/workspace.h"

/* Call it after opening or reopening cases, or releasing a hold.  It asks the node nothing if no
 * customer is protected.  It only warns of a failure; the next call tries again. */
void tl_customer_holds_extend(struct tl_workspace *ws);
/* The same for the customer of one case, or for all if `id` is NULL. */
struct tl_id;
void tl_customer_holds_extend_to(struct tl_workspace *ws, const struct tl_id *id);

#endif
