/* upgrade_finding.h -- the kinds of rows in the table upgrade_finding. */
#ifndef TL_BOOK_UPGRADE_FINDING_H
#define TL_BOOK_UPGRADE_FINDING_H

#include "table.h"

#define TL_UPGRADE_DAY    "upgrade"        /* one row without a case, for the day */
#define TL_UPGRADE_PAUSED "paused_invoice" /* it may have been meant for the whole customer */
#define TL_UPGRADE_SPLIT  "split_plan"     /* it is on a plan that another invoice has left */

extern const struct tl_table tl_table_upgrade_finding;

/* Makes the table and fills it, once agreement_share is filled. */
void tl_upgrade_findings_make(struct tl_casebook *book);

#endif
