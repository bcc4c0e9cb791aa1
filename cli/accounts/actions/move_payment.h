/* move_payment.h -- puts a payment on the invoices that a later route has named (ADR 97). */
#ifndef TL_ACTIONS_MOVE_PAYMENT_H
#define TL_ACTIONS_MOVE_PAYMENT_H

#include "tl/entry.h"
#include "tl/workspace.h"

/* The payment has this name on that case, and no route has named its invoices before.  It stays if
 * the invoices cannot take it, or a list or an arrangement has counted on it.  That and any failure
 * is a warning, since the money counts once either way.  Not in a transaction; one thread. */
void tl_move_payment(struct tl_workspace *ws, const struct tl_id *case_id, const char *payment,
                     const struct tl_id *invoice, size_t invoices);

/* After a payment that names this invoice.  If it is overpaid now by one that was typed on the
 * customer, that one moves on to the customer's other invoices, under the same terms. */
void tl_move_payment_aside(struct tl_workspace *ws, const struct tl_id *case_id);

/* Before this invoice goes to another customer.  Payments that named only its customer move to that
 * customer's other debts, as far as the invoice's row of `open_minor` lacks them. */
void tl_move_payments_off(struct tl_workspace *ws, const struct tl_id *case_id, int64_t open_minor);

/* Follows the old name in that of a payment that was moved. */
#define TL_MOVED_SUFFIX "-moved"

#endif
