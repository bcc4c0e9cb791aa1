/* rows.h -- a debit as a row of a result. */
#ifndef TL_DEBITS_ROWS_H
#define TL_DEBITS_ROWS_H

#include "autopay/store.h"

#include "tl/result.h"

extern const struct tl_column tl_debit_columns[];
/* A debit without an id is a planned one. */
struct tl_json *tl_debit_row(struct tl_debit_session *d, const struct tl_debit *debit);
/* Only the case, the installment and the amount. */
struct tl_json *tl_debit_row_begin(struct tl_debit_session *d, const struct tl_debit *debit);

#endif
