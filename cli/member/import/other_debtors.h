/* other_debtors.h -- keeps a file from putting one person's debt under another's name.
 *
 * If two agreements for one account number name different debtors, only the first is recorded.
 * Nobody can tell which of them the file's name and address belong to. */
#ifndef TL_IMPORT_OTHER_DEBTORS_H
#define TL_IMPORT_OTHER_DEBTORS_H

#include "batch.h"

/* tl_other_debtors_drop takes the personal data and the customer numbers of such cases out of the
 * batch.  Call it after the comparison with the ledger. */
void tl_other_debtors_drop(struct tl_batch *batch);

#endif
