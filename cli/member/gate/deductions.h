/* deductions.h -- the holds about what a payer left off an invoice.
 *
 * A deduction is nothing but its hold, whose subject is the bank entry and the amount.  Failures
 * stay in the handles of the two databases.  One thread. */
#ifndef TL_GATE_DEDUCTIONS_H
#define TL_GATE_DEDUCTIONS_H

#include "own_holds.h"

#include "reporting/casebook.h"

/* It replaces the debt's earlier one. */
void tl_deduction_put(struct tl_records *records, const struct tl_id *debt, const char *entry,
                      int64_t minor);
/* What is still owed of it.  0: it is paid or credited, or its receipt was taken back. */
int64_t tl_deduction_left(struct tl_records *records, struct tl_casebook *book,
                          const struct tl_debt_hold *hold);
/* Ends the deductions of which nothing is left, and the answered questions about advice. */
void tl_deductions_review(struct tl_records *records, struct tl_casebook *book);

#endif
