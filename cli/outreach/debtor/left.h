/* left.h -- what a member still knows of a debt that has left it. */
#ifndef TL_DEBTOR_LEFT_H
#define TL_DEBTOR_LEFT_H

#include "workspace/inside.h"

/* The money that was over, by the last records that the member saw.  The debt's owner may have
 * refunded or applied it since.  A failure stays in the reporting database's handle. */
int64_t tl_left_credit(struct tl_casebook *book, const struct tl_id *case_id);
/* What an entry paid of the debt itself; below zero if it made that owed again. */
int64_t tl_left_applied(struct tl_casebook *book, const struct tl_id *case_id, uint64_t entry);

#endif
